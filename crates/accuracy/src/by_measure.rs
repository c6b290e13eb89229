//! Scores each measure that a buyer can ask for, on the published figures of some worlds.
//!
//! A counted measure is scored on the cells of its best column, and a quotient on the estimator's answers.

use std::collections::BTreeMap;

use estimator::measure::{self, Quotient, Unit};
use estimator::{Basis, Estimator, Measure, Request};
use publication::ANY;
use publication::dimension::Dimension;
use serde::{Deserialize, Serialize};
use support::float;

use crate::score::{FLOOR, weighted_median};
use crate::world::Figure;
use crate::{Result, World};

/// The scores of each measure, by its name.
pub type MeasureScores = BTreeMap<String, MeasureScore>;

/// How near the figures of one measure are to their truth.
#[derive(Clone, Copy, Serialize, Deserialize)]
#[non_exhaustive]
pub struct MeasureScore {
    /// How many were scored.
    pub figures: usize,
    /// The median of their distances from the truth, as shares of it.
    pub error: f64,
    /// The median of value over truth.
    pub found_over_true: f64,
    /// The median of (high − low) / value.
    pub width: f64,
    /// The share of ranges that hold the truth.
    pub hold: f64,
    /// The share of an average table's true total that lies in published cells; a quotient has no cells.
    pub published: Option<f64>,
}

/// An estimate beside its truth.
struct Scored {
    value: f64,
    low: f64,
    high: f64,
    truth: f64,
}

/// What the worlds have of one measure.
#[derive(Default)]
struct Evidence {
    estimates: Vec<Scored>,
    /// One for each table.
    shares_published: Vec<f64>,
}

pub(crate) fn scores(worlds: &[&World]) -> Result<MeasureScores> {
    let mut scores = MeasureScores::new();
    // A column of tourism holds both overnight journeys and days out, and a figure here is a whole column.
    for measure in measure::ALL.iter().filter(|measure| !measure.products().contains(&"tourism")) {
        let mut evidence = Evidence::default();
        for world in worlds {
            match measure.quotient() {
                Some(quotient) => evidence.add_quotients(world, measure, quotient)?,
                None => evidence.add_cells(world, measure)?,
            }
        }
        scores.extend(evidence.score().map(|score| (measure.name.to_owned(), score)));
    }
    Ok(scores)
}

impl Evidence {
    fn add_cells(&mut self, world: &World, measure: &Measure) -> Result<()> {
        let cells = world.cells()?;
        for (figure, keys) in world.figures_as_shown() {
            if !measure.is_best_read_from(&figure.product, &figure.column, keys) {
                continue;
            }
            let is_part = |labels: &[String]| labels.iter().all(|label| label != ANY);
            let published = cells
                .iter()
                .filter(|judged| judged.figure == figure && is_part(&judged.cell.labels));
            let total = world.true_total(figure, None);
            if total > 0.0 {
                let truths = published.clone().map(|judged| judged.truth);
                self.shares_published.push(truths.sum::<f64>() / total);
            }
            // A lower bound has no width, and a few cells of hardly anybody would have any error.
            let bounded = published.filter(|judged| {
                judged.truth >= FLOOR
                    && judged.cell.measured.is_some_and(|measured| measured.range_high.is_some())
            });
            let model = estimator::Model::built_in()?;
            self.estimates.extend(bounded.filter_map(|judged| {
                let quantity = model.estimate(&judged.origin, &judged.cell)?;
                let [low, high] = quantity.range();
                Some(Scored { value: quantity.value(), low, high, truth: judged.truth })
            }));
        }
        Ok(())
    }

    /// Of each site, or else of the whole world.
    fn add_quotients(
        &mut self,
        world: &World,
        measure: &'static Measure,
        quotient: &Quotient,
    ) -> Result<()> {
        let estimator = Estimator::new(&world.published)?;
        let site = measure.subjects.contains(&Dimension::Site).then_some(Dimension::Site);
        let mut request = site.into_iter().fold(Request::new(measure), Request::by);
        request.basis = if world.knows(Basis::Adults) { Basis::Adults } else { Basis::Customers };
        let (Some(answer), Some(dividend), Some(divisor)) = (
            estimator.estimate(&request)?,
            estimator.estimate(&request.clone().of(quotient.of))?,
            estimator.estimate(&request.without(|_| quotient.over_all_sites).of(quotient.over))?,
        ) else {
            return Ok(());
        };
        let days = answer.releases[0].days().filter(|_| quotient.is_daily);
        let days = days.map_or(1.0, |days| float(days.loaded));
        for estimate in &answer.estimates {
            let label = estimate.labels.first().map(String::as_str);
            let true_dividend = world.true_total(&Figure::of(&dividend), site.zip(label));
            let of_divisor = site.zip(label).filter(|_| !quotient.over_all_sites);
            let whole = if measure.unit == Unit::Percent { 100.0 } else { 1.0 };
            let truth =
                whole * true_dividend / world.true_total(&Figure::of(&divisor), of_divisor) / days;
            let figure = estimate.figure().filter(|_| truth.is_normal());
            self.estimates.extend(figure.and_then(|figure| {
                Some(Scored { value: figure.value, low: figure.low, high: figure.high?, truth })
            }));
        }
        Ok(())
    }

    fn score(&self) -> Option<MeasureScore> {
        let Self { estimates, shares_published } = self;
        let rounded = |number: f64| (number * 1e3).round() / 1e3;
        let median = |term: fn(&Scored) -> f64| {
            weighted_median(estimates.iter().map(|scored| (term(scored), 1.0))).map(rounded)
        };
        let holding =
            estimates.iter().filter(|scored| (scored.low..=scored.high).contains(&scored.truth));
        Some(MeasureScore {
            figures: estimates.len(),
            error: median(|scored| (scored.value / scored.truth - 1.0).abs())?,
            found_over_true: median(|scored| scored.value / scored.truth)?,
            width: median(|scored| (scored.high - scored.low) / scored.value)?,
            hold: rounded(float(holding.count()) / float(estimates.len())),
            published: (!shares_published.is_empty()).then(|| {
                rounded(shares_published.iter().sum::<f64>() / float(shares_published.len()))
            }),
        })
    }
}
