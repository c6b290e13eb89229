//! `EXPLAIN PRIVACY`: what would be measured, how, and at what cost. None of it depends on rows.

use std::fmt::Write;
use std::sync::Arc;

use arrow::array::{ArrayRef, RecordBatch, StringArray};
use arrow::datatypes::{DataType, Field, Schema, SchemaRef};
use error::Code;
use planning::plan::{Family, Marginal, PrivatePlan};
use planning::policy::{Within, questions};
use privacy::{AmountClass, Budget, OutOfRange, Strata};
use publication::amounts::{TOTAL, total_of};
use publication::{Filter, JointFilter};

use crate::error::{Error, Result};
use crate::price::priced_question::Planned;
use crate::schema::view;
use planning::forecast::{Forecast, half_width};
use support::thousands;

/// The cost of a question at one accuracy.
#[derive(Clone, Copy, Debug)]
pub struct Offer {
    /// The accuracy.
    pub within: Within,
    cost: Budget,
    /// The smallest number that is shown.
    pub least: u64,
    /// The expected share of published cells, if public data allow a forecast.
    pub shown: Option<f64>,
    /// The expected half of an interval, where the bound on a person's cells is measured after the charge.
    pub(crate) half_width: Option<f64>,
}

/// The prices of a question at several accuracies, and its forecast if there is one.
pub struct Menu {
    /// The most accurate first.
    pub offers: Vec<Offer>,
    pub forecast: Option<Forecast>,
}

impl Offer {
    /// The offer for a plan priced at this accuracy; `None` if a table has no mechanism.
    #[must_use]
    pub fn of(within: Within, plan: &PrivatePlan, forecast: Option<&Forecast>) -> Option<Self> {
        let plan = &forecast.map_or_else(|| plan.clone(), |it| it.bounded(plan));
        let mut least = 0;
        for (family, marginal) in plan.marginals() {
            least = least.max(plan.mechanism(family, marginal).ok()?.ordinary().threshold);
        }
        let shown = forecast.and_then(|it| it.shown(plan).ok());
        Some(Self {
            within,
            cost: plan.cost().ok()?,
            least,
            shown,
            half_width: widest(plan).filter(|_| is_clipped(plan)),
        })
    }

    /// One line of the menu, with how many such questions are left.
    fn line(&self, left: Budget) -> String {
        let [people, least, more] =
            [self.within.people().into(), self.least, questions(left, self.cost)].map(thousands);
        let shown = self.shown.map_or("unknown".to_owned(), |it| format!("{:.0} %", 100.0 * it));
        line([&format!("± {people}"), &least, &shown, &self.cost.rho.to_string(), &more])
            + &self.half_width.map_or_default(|it| format!(" {:>14}", format!("± {it:.0}")))
    }
}

/// The unpaid plan of a question, its prices at other accuracies, and the remaining budget; `None` if it has a stored
/// answer.
pub type Offers<'session> =
    dyn Fn(&Planned) -> Result<Option<(PrivatePlan, Menu, Budget)>> + 'session;

fn is_clipped(plan: &PrivatePlan) -> bool {
    plan.marginals().any(|(_, it)| it.weights.is_some())
}

/// Half of the widest interval of a plan's people.
fn widest(plan: &PrivatePlan) -> Option<f64> {
    plan.marginals().filter_map(|(family, it)| half_width(plan, family, it).ok()).reduce(f64::max)
}

/// What a plan is expected to publish at its own price.
fn expected(planned: &Planned, forecast: &Forecast) -> Result<String> {
    if planned.is_expected_empty(forecast)? {
        return Ok("no group is published".to_owned());
    }
    let plan = forecast.bounded(&planned.priced.plan);
    let share = match 100.0 * forecast.shown(&plan)? {
        ..1.0 if forecast.is_lower_bound || forecast.doubt() > 1.0 => "an unknown share".to_owned(),
        ..1.0 => "under 1 %".to_owned(),
        percent => format!("{percent:.0} %"),
    };
    Ok(format!(
        "{share} of the groups are published, with people within {:.0}",
        widest(&plan).unwrap_or_default()
    ))
}

/// A line of the menu, with aligned columns.
fn line(columns: [&str; 5]) -> String {
    columns.iter().fold(" ".to_owned(), |line, it| line + &format!(" {it:>14}"))
}

/// The explanation as rows of one column.
///
/// # Errors
/// None known.
pub fn rows(text: &str) -> Result<RecordBatch> {
    let lines: ArrayRef = Arc::new(text.lines().map(Some).collect::<StringArray>());
    let wrong = |cause: arrow::error::ArrowError| Error::fault_from(Code::F03, cause);
    RecordBatch::try_new(columns(), vec![lines]).map_err(wrong)
}

/// The only column of an explanation.
#[must_use]
pub fn columns() -> SchemaRef {
    Arc::new(Schema::new(vec![Field::new("plan", DataType::Utf8, true)]))
}

/// One paragraph for each question, with its cost at higher and lower accuracy.
///
/// # Errors
/// [`Error`] `P05` when a table has no mechanism.
pub fn text(questions: &[Planned], offers: &Offers<'_>) -> Result<String> {
    let mut out = String::new();
    for (at, planned) in (1..).zip(questions) {
        let plan = &planned.priced.plan;
        let _ = writeln!(out, "question {at}: `{}` of {}", view::of(plan.view).name, plan.period);
        if planned.asked.question.nothing {
            let _ = writeln!(out, "  no row can match: free");
            continue;
        }
        out += &selected(plan);
        for (family, marginal) in plan.marginals() {
            let mechanism = plan.mechanism(family, marginal)?.ordinary();
            let cells = plan.cells(family, marginal);
            let limit = marginal.cells_of_norm(family).cells();
            let supposed =
                if marginal.weights.is_some() { " (expected; measured first)" } else { "" };
            let _ = writeln!(
                out,
                "  table {}: {cells} cells, {limit} per person{supposed}; people ± {:.0}, published if at least {}; \
                 rho {}, delta {}",
                marginal.name,
                Z95 * mechanism.variance.to_f64().sqrt(),
                mechanism.threshold,
                marginal.rho,
                marginal.delta
            );
            for sum in &marginal.sums {
                let lightest = AmountClass::holding(1);
                let mechanism = plan.clipped_sum(marginal, sum)?;
                let wrong = |cause: OutOfRange| Error::policy(Code::P05, cause.to_string());
                let _ = writeln!(
                    out,
                    "    sum of {}: ± {:.0} × B, published if at least {} × B, where B is the per-person clipping \
                     bound (measured first); rho {}",
                    sum.measure.name(),
                    Z95 * mechanism.sigma(lightest).map_err(wrong)?,
                    mechanism.least(lightest).map_err(wrong)?,
                    sum.rho
                );
            }
            out += &quantiles(plan, family, marginal)?;
        }
        let Some((due, Menu { offers, forecast }, left)) = offers(planned)? else {
            out.push_str("  free: the answer is stored, or follows from stored answers\n");
            continue;
        };
        if let Some(forecast) = &forecast {
            let _ = writeln!(out, "  expected: {}", expected(planned, forecast)?);
        }
        let paid_by =
            planned.priced.strata.as_ref().map(|it| format!("; charged only to {}", payers(it)));
        let _ = writeln!(out, "  {}{}", cost(&due)?, paid_by.unwrap_or_default());
        if offers.is_empty() {
            continue;
        }
        let heads = ["quorate.within", "threshold", "groups shown", "rho", "questions left"];
        let interval = if is_clipped(plan) { "       interval" } else { "" };
        let _ = writeln!(out, "{}{interval}", line(heads));
        for offer in offers {
            let _ = writeln!(out, "{}", offer.line(left));
        }
        let source = forecast.map_or_else(
            || {
                "unknown, because nothing that you can read says how many customers there are"
                    .to_owned()
            },
            |it| format!("expected from {}", it.source),
        );
        let _ = writeln!(out, "  groups shown: {source}");
    }
    if questions.is_empty() {
        out.push_str("free: the statement does not ask about people\n");
    }
    Ok(out)
}

/// The line of a table's quantiles, if it has any.
fn quantiles(plan: &PrivatePlan, family: &Family, marginal: &Marginal) -> Result<String> {
    let Some(own) = &marginal.quantiles else { return Ok(String::new()) };
    let (bins, rho) = (own.edges.len(), own.rho);
    if own.are_of_rows() {
        return Ok(format!(
            "    quantiles of minutes: rows in {bins} bins, each a sum with a measured bound; rho {rho}\n"
        ));
    }
    Ok(format!(
        "    quantiles of {}: {bins} bins, up to {} per person and cell; people below a bin ± {}; rho {rho}\n",
        own.measure.name(),
        own.greatest(bins),
        plan.quantile_mechanism(family, marginal, own)?.half_width()
    ))
}

/// A line for each condition, cohort and grouping of bins.
fn selected(plan: &PrivatePlan) -> String {
    let conditions = |filters: &[Filter], joint: Option<&JointFilter>| -> Vec<String> {
        let joint = joint.map(|it| match &it.axes[..] {
            [only] => {
                format!("{} in {}", view::column(only.dimension), bins(&only.groups.concat()))
            }
            _ => format!(
                "some combinations of {}",
                it.dimensions().map(view::column).collect::<Vec<_>>().join(", ")
            ),
        });
        let filter = |it: &Filter| format!("{} in {}", view::column(it.dimension), bins(&it.bins));
        filters.iter().filter(|it| it.dimension != TOTAL).map(filter).chain(joint).collect()
    };
    let (own, mut out) = (plan.selection(), String::new());
    for condition in conditions(&plan.filters, own.joint.as_ref()) {
        let _ = writeln!(out, "  only {condition}");
    }
    for cohort in &own.cohorts {
        let with = if cohort.negated { "without" } else { "with" };
        let _ = writeln!(out, "  only people {with} a row of `{}`", view::of(cohort.view).name);
        for condition in conditions(&cohort.filters, cohort.joint.as_ref()) {
            let _ = writeln!(out, "    that has {condition}");
        }
        if let Some((total, ranges)) = total_of(cohort) {
            let _ = writeln!(
                out,
                "    and a total of `{}` in {}",
                total.name(),
                bins(&ranges.labels())
            );
        }
    }
    for merge in &own.merges {
        let _ =
            writeln!(out, "  {} in {} groups", view::column(merge.dimension), merge.groups.len());
    }
    out
}

const Z95: f64 = 1.96;

fn cost(plan: &PrivatePlan) -> Result<String> {
    let cost = plan.cost()?;
    let stored = plan.extends.as_ref().map_or_else(String::new, |it| {
        format!(", for the new aggregates only; the others are stored in {}", it.manifest.id)
    });
    let topped_up = match plan.tops_up.as_ref().zip(plan.marginals().next()) {
        Some((earlier, (family, table))) => {
            let gate = plan.mechanism(family, table)?.ordinary();
            format!(
                ", the extra cost of topping up {}; groups hidden in that answer are ± {:.0}, published if at least {}",
                earlier.answer,
                Z95 * gate.variance.to_f64().sqrt(),
                gate.threshold
            )
        }
        None => String::new(),
    };
    Ok(format!("cost rho {}, delta {}{stored}{topped_up}", cost.rho, cost.delta))
}

/// Describes the people of some strata.
#[must_use]
pub fn payers(strata: &Strata) -> String {
    format!("people whose home is in {}", bins(&strata.codes.iter().cloned().collect::<Vec<_>>()))
}

fn bins(all: &[String]) -> String {
    let shown: Vec<String> = all
        .iter()
        .take(3)
        .map(|it| if it.is_empty() { "NULL".to_owned() } else { format!("'{it}'") })
        .collect();
    match all.len() {
        more if more > 3 => format!("({}, … {more} in all)", shown.join(", ")),
        _ => format!("({})", shown.join(", ")),
    }
}
