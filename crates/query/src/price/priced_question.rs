//! One question of a statement after pricing, with its stored answer if the session finds one.

use std::sync::OnceLock;

use planning::forecast::{Forecast, PublicFigures};
use publication::Publication;

use crate::analyse::question::{Answered, Asked, Output, Question};
use crate::error::Result;
use crate::price::{Priced, Readings};

/// A question of a statement.
pub struct Planned {
    pub asked: Asked,
    pub priced: Priced,
    /// The position of the slot that its answer goes into.
    pub slot: usize,
    /// What was priced: the question with its conditions in their canonical form.
    pub canonical: Question,
    /// The notices that accompany its answer, whatever the answer is.
    pub about: Vec<String>,
    /// Whether no group is expected to be published at its default price.
    pub is_hopeless: bool,
    /// How it may be measured again; none unless it is to be paid for at the default price.
    pub steps: Option<Steps>,
    /// What a session recognises its repeats by.
    pub identity: Option<blake3::Hash>,
    /// Its stored answer, once found; it does not change afterwards.
    pub stands: OnceLock<(Publication, Readings)>,
}

/// Where a default question stands among its prices, each of which is the policy's, halved so often.
#[derive(Clone, Copy, Debug)]
pub struct Steps {
    pub halvings: u32,
    /// A cheaper price that is tried first, because the forecast is a guess.
    pub pilot: Option<u32>,
    /// The price that the forecast asks for.
    pub expected: u32,
    /// The dearest price for narrower intervals, and that for any figure at all.
    pub least_for_accuracy: u32,
    pub least_for_a_figure: u32,
    /// The error, in people, above which this step has gained less than half of what it should have.
    pub stalls_at: f64,
    /// The ρ of its steps up to this one, and the most for all of them, in billionths.
    pub spent: u64,
    pub allowance: u64,
}

impl Planned {
    pub fn forecast(&self, figures: &PublicFigures<'_>) -> Forecast {
        let read = |table: &str| {
            Some(&self.priced.readings.values().find(|reading| reading.table == table)?.only)
        };
        Forecast::of(&self.priced.plan, read, figures)
    }

    /// The expected people of its largest group, over those that a figure needs at its price.
    pub fn headroom(&self, forecast: &Forecast) -> Result<f64> {
        let needs_sum = !self.asked.outputs.contains(&Output::Answer(Answered::People));
        forecast.headroom(&forecast.bounded(&self.priced.plan), needs_sum)
    }

    /// The one rule by which a dry run expects no figure, and a question at the default price is refused.
    pub fn is_expected_empty(&self, forecast: &Forecast) -> Result<bool> {
        Ok(!forecast.is_lower_bound && forecast.doubt() * self.headroom(forecast)? < 1.0)
    }
}
