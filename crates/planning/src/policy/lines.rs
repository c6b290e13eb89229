//! A plan line by line: what each table costs, how exact it is, and how much of it will show.

use privacy::Budget;
use publication::Publication;

use crate::forecast::census::{self, Expected, Forecast};
use crate::plan::{Family, Mechanism, PrivatePlan, coarse_totals};
use error::Result;
use pages::terminal::Table;

/// One measured table, or the remainders of one.
#[derive(Clone, Debug)]
pub struct Line {
    /// Its name.
    pub name: String,
    /// Cells on its code list.
    pub cells: u64,
    /// What it costs each person.
    pub cost: Budget,
    /// How it is drawn; `None` for shares, coarse totals and sums.
    pub mechanism: Option<Mechanism>,
    /// How much of it is expected to show; `None` when nothing public tells.
    pub forecast: Option<Forecast>,
}

impl Line {
    /// The standard deviation of an ordinary cell's noise, people; no cell has less.
    #[must_use]
    pub fn sigma(&self) -> Option<f64> {
        Some(self.mechanism.as_ref()?.ordinary().variance.to_f64().sqrt())
    }

    /// Half of a 95 % interval of an ordinary cell, people.
    #[must_use]
    pub fn half_width(&self) -> Option<f64> {
        Some(1.96 * self.sigma()?)
    }

    /// The half-width of the cells with the most noise, which are the largest; `None` while their weights are unknown.
    #[must_use]
    pub fn half_width_most(&self) -> Option<f64> {
        let known = self.mechanism.as_ref().filter(|it| !it.awaits_weights())?;
        Some(1.96 * known.widest().variance.to_f64().sqrt())
    }

    /// The smallest number of an ordinary cell that is ever published.
    #[must_use]
    pub fn threshold(&self) -> Option<u64> {
        Some(self.mechanism.as_ref()?.ordinary().threshold)
    }

    /// The most cells that one person changes.
    #[must_use]
    pub fn limit(&self) -> Option<u32> {
        Some(self.mechanism.as_ref()?.limit().cells())
    }
}

/// The tables of a plan in release order, then its remainders, quality figures, coarse totals and sums. Their costs add up
/// to that of the plan.
///
/// # Errors
/// As [`PrivatePlan::mechanism`].
pub fn lines(
    plan: &PrivatePlan,
    earlier: Option<&Publication>,
    expected: Option<&Expected<'_>>,
) -> Result<Vec<Line>> {
    let by_release =
        |name: &str, mechanism: &Mechanism| census::by_release(name, mechanism, earlier?);
    let tables = plan.marginals().map(|(family, it)| {
        // A table that repeats another has its noise.
        let original = family.bias_spent().and_then(|_| family.original_of(it, &plan.codes));
        let mechanism =
            plan.mechanism(family, original.map_or(it, |of| &family.marginals[of.table]))?;
        let forecast = by_release(&it.name, &mechanism)
            .or_else(|| census::by_census(plan, (family, it), &mechanism, expected?))
            .filter(|_| !mechanism.awaits_weights());
        let cells = plan.cells(family, it);
        Ok(drawn(&it.name, cells, it.gate_cost(), mechanism, forecast))
    });
    let others = plan.remainders().map(|(family, it)| {
        let mechanism = plan.remainder_mechanism(family, it)?;
        let whole = family.marginals.get(it.refinement.whole);
        let cells = whole.map_or(0, |whole| plan.cells(family, whole));
        let forecast = by_release(&it.name, &mechanism);
        Ok(drawn(&it.name, cells, it.cost(), mechanism, forecast))
    });
    let quality = plan.families.iter().filter_map(quality).map(Ok);
    let totals = plan.families.iter().filter_map(Family::coarse_totals).map(|cost| {
        let (place, time) = coarse_totals::ROWS.split_at(1);
        let name = "coarse totals that weight the cells".to_owned();
        let cells = plan.cells_of(place) + plan.cells_of(time);
        Ok(Line { name, cells, cost, mechanism: None, forecast: None })
    });
    let amounts = plan.marginals().flat_map(|(family, table)| {
        let sums = table.sums.iter().map(|it| (it.measure.name().to_owned(), it.rho));
        let quantiles = table.quantiles.iter();
        let quantiles = quantiles.map(|it| (format!("quantiles of {}", it.measure.name()), it.rho));
        sums.chain(quantiles).map(move |(what, rho)| {
            let (name, cells) = (format!("{}: {what}", table.name), plan.cells(family, table));
            let cost = Budget { rho, ..Budget::ZERO };
            Ok(Line { name, cells, cost, mechanism: None, forecast: None })
        })
    });
    tables.chain(others).chain(quality).chain(totals).chain(amounts).collect()
}

/// A line of what has cells.
fn drawn(
    name: &str,
    cells: u64,
    cost: Budget,
    mechanism: Mechanism,
    forecast: Option<Forecast>,
) -> Line {
    Line { name: name.to_owned(), cells, cost, mechanism: Some(mechanism), forecast }
}

/// The quality figures of a family.
fn quality(family: &Family) -> Option<Line> {
    let own = family.quality.as_ref()?;
    let shares = [
        (own.cells_rho, "cells a person"),
        (own.coverage_rho, "coverage"),
        (own.frame_rho, "outside"),
        (own.visibility_rho, "visibility"),
    ];
    let names: Vec<&str> = shares.iter().filter(|it| it.0.is_some()).map(|it| it.1).collect();
    let rows: Vec<&str> = match &family.rows[..] {
        [] => vec!["people"],
        rows => rows.iter().map(|it| it.name()).collect(),
    };
    Some(Line {
        name: format!("{}: {}", rows.join(" "), names.join(", ")),
        cells: u64::try_from(names.len()).unwrap_or(u64::MAX),
        cost: own.cost()?,
        mechanism: None,
        forecast: None,
    })
}

/// The lines as a table for people.
#[must_use]
pub fn figures(lines: &[Line]) -> String {
    let has_forecast = lines.iter().any(|line| line.forecast.is_some());
    let will_show = if has_forecast { "will show" } else { "" };
    let headings =
        ["table", "cells", "L", "rho", "delta", "sigma", "95% +-", "shown from", will_show];
    let mut table = Table::new(headings, 1..9).indented();
    let whole = |number: Option<f64>| number.map_or("-".to_owned(), |it| format!("{it:.0}"));
    for line in lines {
        table.row([
            line.name.clone(),
            line.cells.to_string(),
            line.limit().map_or("-".to_owned(), |it| it.to_string()),
            line.cost.rho.to_string(),
            line.cost.delta.to_string(),
            line.sigma().map_or("-".to_owned(), |it| format!("{it:.1}")),
            match (whole(line.half_width()), whole(line.half_width_most())) {
                (least, most) if least == most => least,
                (least, most) if most == "-" => format!("{least}+"),
                (least, most) => format!("{least}-{most}"),
            },
            line.threshold().map_or("-".to_owned(), |it| it.to_string()),
            match &line.forecast {
                Some(forecast) => format!("{:.1} %", 100.0 * forecast.shown),
                None if has_forecast && line.mechanism.is_some() => "unknown".to_owned(),
                None => String::new(),
            },
        ]);
    }
    table.to_string()
}
