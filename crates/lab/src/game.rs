//! A game: one question, asked of releases without protection, with it, and with nothing to find.
//!
//! An attack that does not break what is unprotected is too weak to say anything about protection. One whose lower
//! limit exceeds the bound has refuted it.

use std::time::Instant;

use fastrand::Rng;
pub use ledger::evidence::Wanted;
use serde::Serialize;

use crate::curve::{Curve, Guess};
use crate::guarantee::Guarantee;
use crate::interval::Interval;
use crate::noise::LabError;

/// What makes the protected releases of a game.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Layer {
    /// The kernel's noise alone, where theory is tight.
    Mechanism,
    /// The program, at a price that the game states.
    Engine,
    /// The program, under the operator's policy.
    Policy,
}

/// What `reached` of a row is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Measure {
    /// How often, shown both worlds, the attacker says which is which: half by chance (AUC).
    ToldApart,
    /// The AUC of the best attacker on one number, computed from the noise that was measured.
    Estimated,
    /// How many guesses about a coin are right: half by chance.
    GuessedRight,
    /// The share of what the question asks for.
    Share,
    /// The largest ε that is refuted.
    Epsilon,
}

impl Measure {
    /// Its name in reports.
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::ToldApart => "told apart",
            Self::Estimated => "estimated AUC",
            Self::GuessedRight => "guessed right",
            Self::Share => "share",
            Self::Epsilon => "ε",
        }
    }
}

/// What a row shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Verdict {
    /// The attack breaks what is unprotected, as it must.
    Breaks,
    /// The attack does not break what is unprotected: the game says nothing.
    TooWeak,
    /// Nothing speaks against the bound.
    Holds,
    /// More was reached than theory allows: a protection is broken.
    BoundPassed,
    /// Nothing was found where there is nothing.
    NothingFound,
    /// The attack finds what is not there: its own fault.
    FalseFinding,
}

/// How the attack fared against one release.
#[derive(Clone, Debug, Serialize)]
pub struct Row {
    /// What the release was like.
    pub release: String,
    /// What was reached.
    pub reached: Interval,
    /// What is wanted.
    pub wanted: Wanted,
    /// What it shows.
    pub verdict: Verdict,
    /// All figures of a game about a coin.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub curve: Option<Curve>,
    /// What theory allows for each of those figures, if the release is protected.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub bounds: Option<Bounds>,
}

/// The most that any attack can reach in one game, each 0 to 1.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Bounds {
    /// True alarms less false ones.
    pub advantage: f64,
    /// The AUC, also that of the worst target.
    pub auc: f64,
    /// The share of true alarms where one in a hundred is false.
    pub true_alarms_at_1_percent: f64,
    /// The share of true alarms where one in a thousand is false.
    pub true_alarms_at_01_percent: f64,
}

/// One question with its rows.
#[derive(Clone, Debug, Serialize)]
pub struct Game {
    /// What the attacker wants to know.
    pub question: String,
    /// Who is in the world, and in what its two versions differ.
    pub world: String,
    /// What makes the protected releases.
    pub layer: Layer,
    /// What is measured.
    pub measure: Measure,
    /// How many questions or releases the attacker needs for one guess.
    pub queries: usize,
    /// How many published numbers the attacker reads for one guess.
    pub answers: usize,
    /// One for each release.
    pub rows: Vec<Row>,
    /// How long all rows took.
    pub seconds: f64,
    #[serde(skip)]
    begun: Instant,
}

impl Game {
    /// A mechanism game of one query; its clock starts now.
    pub(crate) fn new(question: &str, world: String, measure: Measure, answers: usize) -> Self {
        Self {
            question: question.to_owned(),
            world,
            layer: Layer::Mechanism,
            measure,
            queries: 1,
            answers,
            rows: Vec::new(),
            seconds: 0.0,
            begun: Instant::now(),
        }
    }

    /// The same game in another layer.
    pub(crate) fn on(self, layer: Layer) -> Self {
        Self { layer, ..self }
    }

    /// The same game with so many queries for one guess.
    pub(crate) fn asking(self, queries: usize) -> Self {
        Self { queries, ..self }
    }

    /// What an attack reached without protection, and has to.
    pub(crate) fn unprotected(&mut self, release: &str, curve: Curve, at_least: f64) {
        self.coin(release, curve, Wanted::AtLeast(at_least));
    }

    /// What it reached against protection.
    pub(crate) fn protected(&mut self, release: &str, curve: Curve, guarantee: Guarantee) {
        let bound = match self.measure {
            Measure::ToldApart => guarantee.auc(),
            _ => guarantee.accuracy(),
        };
        self.coin(release, curve, Wanted::AtMost(bound));
        if let Some(row) = self.rows.last_mut() {
            row.bounds = Some(Bounds {
                advantage: guarantee.advantage(),
                auc: guarantee.auc(),
                true_alarms_at_1_percent: guarantee.true_alarms(0.01),
                true_alarms_at_01_percent: guarantee.true_alarms(0.001),
            });
        }
    }

    /// What it reached where the release is of nobody whom it asks about.
    pub(crate) fn control(&mut self, release: &str, curve: Curve) {
        self.coin(release, curve, Wanted::Chance(0.5));
    }

    fn coin(&mut self, release: &str, curve: Curve, wanted: Wanted) {
        let reached = match self.measure {
            Measure::ToldApart => curve.auc,
            _ => curve.accuracy,
        };
        self.share(release, reached, wanted);
        if let Some(row) = self.rows.last_mut() {
            row.curve = Some(curve);
        }
    }

    /// A row of any share.
    pub(crate) fn share(&mut self, release: &str, reached: Interval, wanted: Wanted) {
        let verdict = Verdict::of(reached, wanted);
        let release = release.to_owned();
        self.rows.push(Row { release, reached, wanted, verdict, curve: None, bounds: None });
        self.seconds = self.begun.elapsed().as_secs_f64();
    }
}

impl Verdict {
    fn of(reached: Interval, wanted: Wanted) -> Self {
        match wanted {
            Wanted::AtLeast(least) if reached.low >= least => Self::Breaks,
            Wanted::AtLeast(_) => Self::TooWeak,
            Wanted::AtMost(most) if reached.low > most => Self::BoundPassed,
            Wanted::AtMost(_) => Self::Holds,
            Wanted::Chance(chance) if reached.holds(chance) => Self::NothingFound,
            Wanted::Chance(_) => Self::FalseFinding,
        }
    }

    /// Whether nothing is wrong with it.
    #[must_use]
    pub const fn is_good(self) -> bool {
        matches!(self, Self::Breaks | Self::Holds | Self::NothingFound)
    }
}

/// Plays `rounds` rounds against each of `targets` people, heads and tails in turn; `guess` makes the release of a
/// round, receives the coin's result for that purpose alone, and returns the attacker's score.
pub(crate) fn coins(
    targets: usize,
    rounds: usize,
    mut guess: impl FnMut(usize, bool) -> Result<f64, LabError>,
) -> Result<Curve, LabError> {
    let mut guesses = Vec::with_capacity(targets * rounds);
    for round in 0..rounds {
        for target in 0..targets {
            let heads = is_heads(round);
            guesses.push(Guess { target, heads, score: guess(target, heads)? });
        }
    }
    Ok(Curve::of(&guesses))
}

/// Scores one person in `rounds` rounds whose releases exist already; `score` receives the round and its coin.
pub(crate) fn in_turn(rounds: usize, mut score: impl FnMut(usize, bool) -> f64) -> Curve {
    let guess = |round| {
        let heads = is_heads(round);
        Guess { target: 0, heads, score: score(round, heads) }
    };
    Curve::of(&(0..rounds).map(guess).collect::<Vec<_>>())
}

/// A control: the same scores, taken as guesses about people whose coins have nothing to do with the release.
pub(crate) fn of_others(guesses: &[Guess], rng: &mut Rng) -> Curve {
    Curve::of(&guesses.iter().map(|it| Guess { heads: rng.bool(), ..*it }).collect::<Vec<_>>())
}

/// Heads and tails take turns.
pub(crate) const fn is_heads(round: usize) -> bool {
    round.is_multiple_of(2)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_limit_decides_and_not_what_was_measured() {
        let check = |low, high, wanted, expected: Verdict| {
            let reached = Interval { value: 0.7, low, high };
            assert_eq!(Verdict::of(reached, wanted), expected, "{reached:?} {wanted:?}");
        };
        check(0.65, 0.75, Wanted::AtLeast(0.6), Verdict::Breaks);
        check(0.65, 0.75, Wanted::AtLeast(0.69), Verdict::TooWeak);
        check(0.65, 0.75, Wanted::AtMost(0.66), Verdict::Holds);
        check(0.65, 0.75, Wanted::AtMost(0.64), Verdict::BoundPassed);
        check(0.65, 0.75, Wanted::Chance(0.66), Verdict::NothingFound);
        check(0.65, 0.75, Wanted::Chance(0.5), Verdict::FalseFinding);
    }
}
