//! Prices a question: the private plan that answers it, known before any row is read.
//!
//! (1) A condition on one bin of a person attribute becomes a table by that attribute: it has the same cost and noise,
//! and also answers every other bin; for a home place, the bins that are charged to the same areas. (2) If rows fall
//! into many cells, three twentieths of one table's price are spent on measuring the contribution bound.
//! (3) Each grouping set is a marginal of one family; sets for which joint complementary suppression is impossible are
//! refused. Source: privacy model §8 (canonical), §9 (sets).

pub(crate) mod explain;
pub(crate) mod priced_question;

use std::collections::{BTreeMap, BTreeSet};
use std::num::NonZeroU32;
use std::sync::Arc;

use error::Code;
use planning::plan::{
    BiasAtMost, Family, Marginal, PrivatePlan, QUESTION_CELLS_MAX, Quality, Quantiles, Selected,
    Sum, Weights, strata, untied,
};
use planning::policy::{Policy, Within, clip};
use privacy::{Budget, CellLimit, Delta, OutOfRange, Rho, Strata};
use publication::dimension::{self, Codes, Dimension, UNKNOWN};
use publication::{Days, Filter, Measure};
use vault::Snapshot;

use reference::Geography;

use crate::analyse::question::Question;
use crate::analyse::statement_inputs::Asking;
use crate::error::{Error, Result};
use crate::refusal::rule::{cells, grouping};
use crate::schema::bins::Filters;
use crate::schema::view;

/// A question with its plan.
#[derive(Clone, Debug)]
pub struct Priced {
    /// What is charged, drawn and stored.
    pub plan: PrivatePlan,
    /// The table of each grouping set, and the rows of it that are the answer.
    pub readings: BTreeMap<Vec<Dimension>, Reading>,
    /// The strata that are charged; everybody when absent.
    pub strata: Option<Strata>,
    /// The accuracy that was stated, which then holds for large cells too.
    pub within: Option<Within>,
}

impl Priced {
    /// The condition on the home, if it restricts a table by place from which the answer is read.
    #[must_use]
    pub fn place(&self) -> Option<&Filter> {
        let is_read =
            |it: &&Filter| self.readings.values().any(|own| own.only.contains_key(&it.dimension));
        self.plan.filters.iter().filter(|it| it.dimension.is_home()).find(is_read)
    }

    /// The same plan with [`Self::place`] replaced by a wider condition, or removed; `all` are the complete code lists.
    #[must_use]
    pub fn over(&self, wider: Option<&Filter>, all: &Codes, snapshot: &Snapshot) -> Self {
        let mut plan = self.plan.clone();
        let filters = self.plan.filters.iter();
        plan.filters = filters
            .filter_map(|it| if it.dimension.is_home() { wider } else { Some(it) })
            .cloned()
            .collect();
        let grouped = self.plan.codes_hash();
        let confined = plan.filters.iter().filter(|it| grouped.contains_key(it.dimension.name()));
        plan.codes = confined.fold(all.clone().with_days(plan.period), |codes, it| {
            codes.confined(it.dimension, &it.bins.iter().cloned().collect())
        });
        Self { strata: plan.strata(snapshot), plan, ..self.clone() }
    }
}

/// Where to find the answer of a grouping set.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Reading {
    /// The marginal.
    pub table: String,
    /// The bins of its dimensions that were asked for; all where a dimension is not named.
    pub only: BTreeMap<Dimension, BTreeSet<String>>,
}

/// Where to find the answer of each grouping set.
pub type Readings = BTreeMap<Vec<Dimension>, Reading>;

/// The maximum assumed contribution bound, whatever the dimensions.
const CELLS_PER_PERSON_MAX: u32 = 64;

/// A tenth of one table's price measures the cells per person, and half as much again pays for the gate over everybody.
const MEASURED: u64 = 10;

/// The plan of a question over a snapshot. Unless an accuracy is stated, it gets one of `shares` parts of the price.
///
/// # Errors
/// `Q12` for sets that cannot be suppressed jointly, `Q14` for too many cells, `P05` for a policy whose price allows no
/// mechanism.
pub fn price(
    (question, shares): (&Question, usize),
    snapshot: &Snapshot,
    policy: &Policy,
    asking: &Asking<'_>,
) -> Result<Priced> {
    let codes = asking.lists.codes.clone().with_days(question.period);
    let asked = Lifted::of(question, &codes, Some(&snapshot.geography));
    let selection = Some(question.selection.clone()).filter(|it| !it.is_empty());
    let selected =
        selection.map(|selection| Arc::new(Selected { selection, codes: codes.clone() }));
    // Bins that a condition excludes are publicly known to be empty, so they are not cells of a table.
    let grouped = |it: &Dimension| asked.sets.iter().any(|set| set.contains(it));
    let confined = asked.filters.iter().filter(|it| grouped(it.0));
    let codes = confined.fold(codes, |codes, (dimension, bins)| codes.confined(*dimension, bins));
    let codes = question.selection.merges.iter().fold(codes, Codes::merged);
    let rows = rows(&asked.sets, asking)?;
    let about = snapshot.about(question.view, asked.filters.get(&Dimension::Day));
    let days = Days::of(&about, &question.period.to_string()).map_or(1, |it| it.loaded);
    // Nobody is counted on a day that is not loaded, and which days are loaded is public.
    let bins = |it: &Dimension| match (it, question.selection.merge(*it)) {
        (Dimension::Day, merge) => merge.map_or(days, |it| it.groups.len().min(days)),
        _ => codes.list(*it).labels().len(),
    };
    let cells = |bins: &dyn Fn(&Dimension) -> usize| {
        // A person has one routine, however many there are.
        rows.iter()
            .filter(|it| !it.is_of_routine())
            .map(|it| u64::try_from(bins(it)).unwrap_or(u64::MAX))
            .fold(1, u64::saturating_mul)
    };
    // The code lists decide whether people are clipped, so that a question has one form all month.
    let (most, may_clip) = clip::kept(question.view, cells(&|it| codes.list(*it).labels().len()));
    let limit = if may_clip { most } else { clip::kept(question.view, cells(&bins)).0 };
    let supposed = supposed(&rows, bins, policy)?;
    let norm = if may_clip { supposed } else { limit };
    let shares = if asking.within.is_some() { 1 } else { shares };
    let cost = |limit| part(policy.questions.price(asking.within, limit, policy.reserve)?, shares);
    let of_sums = cost(CellLimit::ONE)?.rho;
    let sum = |measure: &Measure| {
        let most = Some(view::of(question.view).most(*measure, days));
        Sum { measure: *measure, cap: None, most, rho: of_sums, days: None }
    };
    let sums: Vec<Sum> = question.sums.iter().map(sum).collect();
    let on_rows = |set: &[Dimension]| set.iter().any(|it| rows.contains(it));
    let marginal = |set: &Vec<Dimension>| {
        let norm = if on_rows(set) { norm } else { CellLimit::ONE };
        let cost = cost(norm)?;
        let quantiles = question.quantiles.map(|measure| Quantiles {
            measure,
            edges: view::quantile_edges(question.view, measure),
            rho: cost.rho,
        });
        Ok(Marginal {
            name: name(set),
            rows: on_rows(set),
            by: set.iter().copied().filter(|it| it.partitions_people()).collect(),
            rho: cost.rho,
            delta: cost.delta,
            weights: may_clip.then(|| Weights::full(norm)),
            sums: sums.clone(),
            quantiles,
        })
    };
    let marginals = asked.sets.iter().map(marginal).collect::<Result<_>>()?;
    let family = Family { rows, limit, quality: None, marginals, remainders: Vec::new() };
    let families = vec![if may_clip {
        measured(family, asking.within.is_some(), policy.bias_at_most)?
    } else {
        family
    }];
    if let Some(wrong) = untied(&families) {
        return Err(grouping::not_registered(wrong.what, wrong.allowed, asking.sql));
    }
    let plan = PrivatePlan {
        subject: ledger::Subject::Question,
        edition: NonZeroU32::MIN,
        period: question.period,
        snapshot: about,
        floor: policy.floor,
        view: question.view,
        filters: asked.filters(),
        families,
        policy_hash: policy.hash.clone(),
        rules: planning::plan::Rules::default(),
        extends: None,
        tops_up: None,
        selected,
        codes,
    }
    .overlapping();
    let all =
        plan.marginals().map(|(family, it)| plan.cells(family, it)).fold(0, u64::saturating_add);
    if all > plan.cells_max() {
        return Err(cells::too_many(all).allowed(format!("{} cells", plan.cells_max())));
    }
    plan.check()?;
    let strata = plan.strata(snapshot);
    Ok(Priced { readings: asked.readings(), plan, strata, within: asking.within })
}

/// One of several equal parts of a price, rounded down.
fn part(price: Budget, shares: usize) -> Result<Budget> {
    let shares = u64::try_from(shares.max(1)).unwrap_or(u64::MAX);
    let wrong = |cause: OutOfRange| Error::policy(Code::P05, cause.to_string());
    Ok(Budget {
        rho: Rho::from_nano(price.rho.nano() / shares).map_err(wrong)?,
        delta: Delta::from_atto(price.delta.atto() / shares).map_err(wrong)?,
    })
}

/// The request after conditions on people have become dimensions.
pub struct Lifted {
    sets: BTreeSet<Vec<Dimension>>,
    filters: Filters,
    /// For each requested set, the set that contains it and the bins to read from that set.
    readings: BTreeMap<Vec<Dimension>, (Vec<Dimension>, Filters)>,
}

impl Lifted {
    /// Its conditions as a plan has them.
    pub fn filters(&self) -> Vec<Filter> {
        let all = self.filters.clone().into_iter();
        all.map(|(dimension, bins)| Filter { dimension, bins: bins.into_iter().collect() })
            .collect()
    }

    /// Where to find the answer of each requested set.
    pub fn readings(&self) -> Readings {
        let all = self.readings.clone().into_iter();
        all.map(|(set, (of, only))| (set, Reading { table: name(&of), only })).collect()
    }

    /// A table by home has the places that are charged to the same areas of `geography`; without that, all places.
    pub fn of(question: &Question, codes: &Codes, geography: Option<&Geography>) -> Self {
        let plain = || Self {
            sets: question.sets.clone(),
            filters: question.filters.clone(),
            readings: question
                .sets
                .iter()
                .map(|it| (it.clone(), (it.clone(), BTreeMap::new())))
                .collect(),
        };
        let (Some(set), 1) = (question.sets.first(), question.sets.len()) else { return plain() };
        // Groups of bins are made of the bins that the conditions leave.
        if !question.selection.merges.is_empty() {
            return plain();
        }
        let (lifted, mut filters): (BTreeMap<_, _>, BTreeMap<_, _>) =
            question.filters.clone().into_iter().partition(|(dimension, bins)| {
                dimension.partitions_people() && (bins.len() == 1 || set.contains(dimension))
            });
        let with: BTreeSet<Dimension> = set.iter().chain(lifted.keys()).copied().collect();
        let length =
            |it: &Dimension| u64::try_from(codes.list(*it).labels().len()).unwrap_or(u64::MAX);
        let places = with.iter().filter(|it| it.is_home()).count();
        // Two levels of home place are not crossed; a table that would be too long is asked as it was written.
        if places > 1 || with.iter().map(length).fold(1, u64::saturating_mul) > QUESTION_CELLS_MAX {
            return plain();
        }
        for ((dimension, bins), geography) in
            lifted.iter().filter(|it| it.0.is_home()).zip(geography)
        {
            let beside = strata::beside(*dimension, bins, codes, geography);
            if beside.len() < codes.list(*dimension).labels().len() {
                filters.insert(*dimension, beside);
            }
        }
        let of: Vec<Dimension> =
            dimension::ALL.into_iter().filter(|it| with.contains(it)).collect();
        let readings = BTreeMap::from([(set.clone(), (of.clone(), lifted))]);
        Self { sets: BTreeSet::from([of]), filters, readings }
    }
}

/// The row dimensions of all sets: each set has all of them or none.
fn rows(sets: &BTreeSet<Vec<Dimension>>, asking: &Asking<'_>) -> Result<Vec<Dimension>> {
    let own = |set: &[Dimension]| -> Vec<Dimension> {
        set.iter().copied().filter(|it| !it.partitions_people()).collect()
    };
    let mut all = sets.iter().map(|it| own(it)).filter(|it| !it.is_empty());
    let rows = all.next().unwrap_or_default();
    if let Some(empty) = sets.iter().flatten().find(|it| has_no_value(**it, asking)) {
        let found = format!("`{empty}` has no value: the operator's list of places has none");
        return Err(grouping::not_registered(
            found,
            "columns with values, as DESCRIBE shows",
            asking.sql,
        )
        .remedy("leave the column out; nothing was charged"));
    }
    if rows.iter().any(|key| key.is_of_brands())
        && rows.iter().filter(|it| it.is_of_sites()).count() > 1
    {
        let found = "a question groups by brand or owner, and by another column of sites too";
        return Err(grouping::not_registered(found, "one of site, brand, owner and category", asking.sql)
            .remedy("group by one of them, and restrict the other with WHERE; dim_site lists the brands of each site"));
    }
    if all.any(|it| it != rows) {
        let found = "the grouping sets use different columns of the view";
        let allowed = "the same choice of site, category, area, day and hour in each set, or none of them; any columns of \
                       subscriber";
        return Err(grouping::not_registered(found, allowed, asking.sql));
    }
    Ok(rows)
}

/// Whether nobody has a known value of a dimension, as where a list of places has no authorities.
fn has_no_value(dimension: Dimension, asking: &Asking<'_>) -> bool {
    asking.lists.codes.list(dimension).labels().iter().all(|it| it == UNKNOWN)
        && dimension != Dimension::Day
}

/// Adds a measurement of the cells per person to the family. It is paid from the price of the first table, or in
/// addition if that table must keep its accuracy.
fn measured(mut family: Family, is_beside: bool, bias_at_most: BiasAtMost) -> Result<Family> {
    let Some(first) = family.marginals.first_mut() else { return Ok(family) };
    let wrong = |cause: OutOfRange| Error::policy(Code::P05, cause.to_string());
    if is_beside {
        // Three twentieths are for the measurement.
        first.rho = Rho::from_nano((first.rho.nano() * 20).div_ceil(17)).map_err(wrong)?;
    }
    let (rho, delta) = (first.rho.nano() / MEASURED, first.delta.atto() / MEASURED);
    let gate = rho / 2;
    first.rho = Rho::from_nano(first.rho.nano() - rho - gate).map_err(wrong)?;
    first.delta = Delta::from_atto(first.delta.atto() - delta).map_err(wrong)?;
    family.quality = Some(Quality {
        cap: CellLimit::ONE,
        gate_rho: Rho::from_nano(gate).map_err(wrong)?,
        delta: Delta::from_atto(delta).map_err(wrong)?,
        cells_rho: Some(Rho::from_nano(rho).map_err(wrong)?),
        coverage_rho: None,
        frame_rho: None,
        visibility_rho: None,
        weighed_by: None,
        bias_at_most,
    });
    Ok(family)
}

/// The assumed L: the product of the policy's figures, each capped by the number of available bins.
fn supposed(
    rows: &[Dimension],
    bins: impl Fn(&Dimension) -> usize,
    policy: &Policy,
) -> Result<CellLimit> {
    let own = |dimension: &Dimension| {
        let bins = u32::try_from(bins(dimension)).ok();
        policy.questions.cells(*dimension).min(bins.unwrap_or(u32::MAX)).max(1)
    };
    let cells = rows.iter().map(own).fold(1, u32::saturating_mul).min(CELLS_PER_PERSON_MAX);
    CellLimit::new(cells).map_err(|cause| Error::policy(Code::P05, cause.to_string()))
}

fn name(set: &[Dimension]) -> String {
    let names: Vec<&str> = set.iter().map(|it| it.name()).collect();
    if names.is_empty() { "all".to_owned() } else { names.join("_") }
}
