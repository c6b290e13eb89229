//! Fills `manifest.json` from what was released: what it is, what it cost, and how to check it.

use std::collections::BTreeMap;
use std::num::NonZeroU32;

use error::Code;
use privacy::{Budget, CellLimit, Variance, conversion, subtraction};
use publication::{
    Absent, Days, Inference, LeastError, Manifest, MarginalRecord, Measure, QuantilesRecord,
    QuestionRecord, SumRecord, View,
};

use super::quality;
use crate::release::{Released, Summed, Table};
use error::{Error, Result};
use planning::plan::{Family, Marginal, PrivatePlan, Sum, TopUp, UNIT};
use planning::policy;

/// The facts of `released`; files are added when they are written.
///
/// # Errors
/// As [`PrivatePlan::cost`].
pub fn manifest(released: &Released, id: &str, code_hash: &str, created: &str) -> Result<Manifest> {
    let plan = &released.plan;
    let cost = plan.cost()?;
    let epsilon_delta = policy::at(cost);
    let epsilon = conversion::epsilon(cost, epsilon_delta)
        .map_err(|cause| Error::fault_from(Code::F03, cause))?;
    let count = |cells: usize| u64::try_from(cells).unwrap_or(u64::MAX);
    let record =
        |name: &str, cost: Budget, cells: usize, in_list: u64, table: &Table| MarginalRecord {
            name: name.to_owned(),
            l0: table.mechanism.limit().cells(),
            rho: cost.rho.to_string(),
            delta: cost.delta.to_string(),
            sigma: shortened(table.mechanism.ordinary().variance.to_f64().sqrt()),
            threshold: table.mechanism.ordinary().threshold,
            cells_released: count(cells),
            cells_in_code_list: in_list,
            cells_missing: 0,
            left_out: table.is_left_out,
            absent: None,
            sums: Vec::new(),
            quantiles: None,
        };
    let tables = plan.marginals().zip(&released.tables);
    let tables = tables.map(|((family, it), table)| {
        // A clipped count of people appears in no file: it is only the denominator of shares.
        let printed = !family.is_twin(it);
        let cells = if printed { (table.cells.len(), plan.cells(family, it)) } else { (0, 0) };
        let record = record(&it.name, it.gate_cost(), cells.0, cells.1, table);
        let absent = plan
            .lists_only_published(family, it)
            .then(|| Absent::of(PrivatePlan::dimensions(family, it)));
        MarginalRecord { absent, sums: sums(it, table), quantiles: quantiles(table), ..record }
    });
    let others = plan.remainders().zip(&released.others);
    let others = others.map(|((family, it), table)| {
        let whole = family.marginals.get(it.refinement.whole);
        let cells = whole.map_or(0, |whole| plan.cells(family, whole));
        record(&it.name, it.cost(), table.cells.len(), cells, table)
    });
    let mut marginals: Vec<MarginalRecord> = tables.chain(others).collect();
    if let Some((earlier, record)) = plan.tops_up.as_ref().zip(marginals.first_mut()) {
        pooled(record, earlier, cost)?;
    }
    let days = Days::of(&plan.snapshot, &plan.period.to_string());
    Ok(Manifest {
        schema: Manifest::SCHEMA,
        levels: plan.codes.levels().by_role(),
        id: id.to_owned(),
        product: plan.subject.to_string(),
        edition: plan.edition,
        method: if plan.view.is_of_stays() { Inference::METHOD } else { NonZeroU32::MIN },
        synthetic: false,
        period: plan.period.to_string(),
        snapshot: plan.snapshot.clone(),
        days_loaded: days.as_ref().map(|it| it.loaded),
        days_in_period: days.as_ref().map(|it| it.of),
        coverage: plan.codes.coverage().to_vec(),
        partly_covered: plan.codes.partly_covered().to_vec(),
        unit: if plan.view == View::Inbound { "SIM-month" } else { UNIT }.to_owned(),
        floor: plan.floor.people(),
        rho: cost.rho.to_string(),
        delta: cost.delta.to_string(),
        epsilon: (epsilon * 1e4).ceil() / 1e4,
        epsilon_delta,
        cells_released: marginals.iter().map(|it| it.cells_released).sum(),
        cells_withdrawn: count(released.suppressed),
        least_standard_error: Some(least_error(released)),
        cells_in_code_list: marginals.iter().map(|it| it.cells_in_code_list).sum(),
        marginals,
        quality: quality::records(released),
        cells_missing: 0,
        codes_hash: plan.codes_hash(),
        weights: None,
        inference: Inference::of(plan.view, released.calibration.clone()),
        question: plan.is_question().then(|| question(plan)),
        extends: plan.extends.as_ref().map(|it| it.manifest.id.clone()),
        tops_up: plan.tops_up.as_ref().map(|it| it.answer.clone()),
        series: None,
        unanswered: released.unanswered,
        plan_hash: ledger::PlanHash(plan.hash()?).to_string(),
        policy_hash: plan.policy_hash.clone(),
        code_hash: code_hash.to_owned(),
        ledger_entry: released.charge.to_string(),
        created: created.to_owned(),
        files: BTreeMap::new(),
    })
}

fn sums(marginal: &Marginal, table: &Table) -> Vec<SumRecord> {
    let of = |(sum, drawn): (&Sum, &Summed)| SumRecord {
        measure: sum.measure,
        cap: sum.cap,
        clipped_at: drawn.bound.map(|it| it.class.edge()),
        bounding_loss: drawn.bound.map(|it| shortened(it.allowed_loss())),
        rho: sum.rho.to_string(),
        sigma: shortened(drawn.sigma),
    };
    let mut records: Vec<SumRecord> = marginal.sums.iter().zip(&table.sums).map(of).collect();
    let of_trips =
        marginal.sums.iter().position(|it| it.measure == Measure::Rows && it.days.is_some());
    // Their average day is the same draw, and costs nothing more.
    let average = of_trips.and_then(|at| records.get(at).cloned());
    records.extend(average.map(|it| SumRecord {
        measure: Measure::AverageDay,
        rho: "0".to_owned(),
        ..it
    }));
    records
}

fn quantiles(table: &Table) -> Option<QuantilesRecord> {
    table.quantiles.as_ref().map(|it| QuantilesRecord {
        measure: it.quantiles.measure,
        edges: it.quantiles.edges.to_vec(),
        rho: it.quantiles.rho.to_string(),
        sigma: if it.quantiles.are_of_rows() { 0.0 } else { shortened(it.mechanism.sigma()) },
    })
}

/// An answer that extends or tops up another has the figures of that one too.
fn least_error(released: &Released) -> LeastError {
    let plan = &released.plan;
    let earlier = plan.extends.iter().flat_map(|it| &it.manifest.marginals);
    let earlier = earlier
        .filter_map(|it| Some(Budget { rho: it.rho.parse().ok()?, delta: it.delta.parse().ok()? }));
    let own = plan.families.iter().flat_map(Family::parts);
    let spent = own.chain(earlier).chain(plan.tops_up.as_ref().map(|it| it.paid));
    let spent = spent.fold(Budget::ZERO, Budget::saturating_add);
    LeastError {
        any_group: (subtraction::least_standard_error(spent) * 10.0).floor() / 10.0,
        left_alone: released.left_alone.map(f64::floor),
    }
}

fn question(plan: &PrivatePlan) -> QuestionRecord {
    let (filters, selection) = (plan.filters.clone(), plan.selection().clone());
    QuestionRecord { view: plan.view, filters, selection, records: String::new() }
}

/// Makes the facts of a table those of both measurements: the earlier ones, and this one for `cost`.
fn pooled(record: &mut MarginalRecord, earlier: &TopUp, cost: Budget) -> Result<()> {
    let both = earlier.paid.saturating_add(cost);
    let variance = CellLimit::new(record.l0).and_then(|it| Variance::of_people(it, both.rho));
    let variance = variance.map_err(|cause| Error::fault_from(Code::F03, cause))?;
    (record.rho, record.delta) = (both.rho.to_string(), both.delta.to_string());
    record.sigma = shortened(variance.to_f64().sqrt());
    record.threshold = record.threshold.min(earlier.threshold);
    Ok(())
}

fn shortened(figure: f64) -> f64 {
    (figure * 1e4).round() / 1e4
}
