//! The results of guesses about a coin.
//!
//! In each round a coin decides which of two worlds a release is made of, and the attacker says by a score how sure it
//! is of heads. Rounds are independent of each other.
//! Source: Hanley & McNeil 1982 (AUC as the share of pairs that are ranked correctly, ties counting half).

use serde::Serialize;
use statrs::function::beta::beta_reg;
use support::float;

use crate::interval::{Interval, TAIL};
use crate::number::whole;

/// One round: whom it was about, how the coin fell, and how sure of heads the attacker was.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Guess {
    pub target: usize,
    pub heads: bool,
    /// Above zero where heads is likelier.
    pub score: f64,
}

impl Guess {
    /// The guesses about several people at once.
    pub fn each<'all>(coins: &'all [bool], scores: &'all [f64]) -> impl Iterator<Item = Self> {
        let all = coins.iter().zip(scores).enumerate();
        all.map(|(target, (&heads, &score))| Self { target, heads, score })
    }
}

/// What many rounds come to.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Curve {
    /// How many rounds were played.
    pub rounds: usize,
    /// The share of guesses that were right; a coin alone gets half.
    pub accuracy: Interval,
    /// How often, shown both worlds, the attacker says which is which.
    pub auc: Interval,
    /// True alarms less false ones.
    pub advantage: Interval,
    /// The share of true alarms where one in a hundred is false; none with too few rounds to say.
    pub true_alarms_at_1_percent: Option<Interval>,
    /// The share of true alarms where one in a thousand is false; none with too few rounds to say.
    pub true_alarms_at_01_percent: Option<Interval>,
    /// The AUC of the person who did worst in the first half of the rounds, measured in the second half.
    pub worst_target: Option<Interval>,
}

/// A person with fewer rounds than this has no figure of its own.
const ROUNDS_OF_ONE: usize = 40;

impl Curve {
    pub(crate) fn of(guesses: &[Guess]) -> Self {
        let scores = Scores::of(guesses.iter());
        let right = guesses.iter().filter(|it| (it.score > 0.0) == it.heads).count();
        let alarms = |scores: &[f64]| {
            [scores.iter().filter(|it| **it > 0.0).count(), scores.len()].map(float)
        };
        Self {
            rounds: guesses.len(),
            accuracy: Interval::of_share(float(right), float(guesses.len())),
            auc: scores.auc(),
            advantage: Interval::of_difference(alarms(&scores.heads), alarms(&scores.tails)),
            true_alarms_at_1_percent: scores.true_alarms(100),
            true_alarms_at_01_percent: scores.true_alarms(1_000),
            worst_target: worst(guesses),
        }
    }
}

/// The worst is looked for in one half and measured in the other: the greatest of many measurements is too great.
fn worst(guesses: &[Guess]) -> Option<Interval> {
    let mut sorted: Vec<&Guess> = guesses.iter().collect();
    sorted.sort_by_key(|it| it.target);
    let halves = |own: &[&Guess]| {
        let (first, second) = own.split_at(own.len() / 2);
        let auc = |half: &[&Guess]| Scores::of(half.iter().copied()).auc();
        (own.len() >= ROUNDS_OF_ONE).then(|| (auc(first), auc(second)))
    };
    let all = sorted.chunk_by(|one, other| one.target == other.target).filter_map(halves);
    all.max_by(|left, right| left.0.value.total_cmp(&right.0.value)).map(|it| it.1)
}

/// Scores by how the coin fell, ascending.
struct Scores {
    heads: Vec<f64>,
    tails: Vec<f64>,
}

impl Scores {
    fn of<'guess>(guesses: impl Iterator<Item = &'guess Guess>) -> Self {
        let (mut heads, mut tails) = (Vec::new(), Vec::new());
        for guess in guesses {
            if guess.heads { heads.push(guess.score) } else { tails.push(guess.score) }
        }
        heads.sort_by(f64::total_cmp);
        tails.sort_by(f64::total_cmp);
        Self { heads, tails }
    }

    /// Its limits are those of as many pairs as can be formed without using a round twice; an average over all
    /// pairings varies less than one pairing does (Hoeffding 1963, §5).
    fn auc(&self) -> Interval {
        let won = |score: &f64| {
            let below = self.tails.partition_point(|it| it < score);
            let tied = self.tails.partition_point(|it| it <= score) - below;
            float(below) + float(tied) / 2.0
        };
        let won: f64 = self.heads.iter().map(won).sum();
        let pairs = float(self.heads.len().min(self.tails.len()));
        let share = won / (float(self.heads.len()) * float(self.tails.len())).max(1.0);
        Interval::of_share(share * pairs, pairs)
    }

    /// The share of true alarms where one in `of` is false.
    ///
    /// The threshold is a score of tails, and so uncertain itself. Each limit gives half of its risk to the rank of that
    /// score, which is binomial, and half to the share of heads above it.
    fn true_alarms(&self, of: usize) -> Option<Interval> {
        let tails = self.tails.len();
        let allowed = Some(whole(float(tails) / float(of))).filter(|it| *it > 0)?;
        let above = |rank: usize| {
            let missed = self.heads.partition_point(|it| *it <= self.tails[tails - 1 - rank]);
            Interval::with_tail(
                float(self.heads.len() - missed),
                float(self.heads.len()),
                TAIL / 2.0,
            )
        };
        // How often the score of this rank lets more false alarms through than are allowed.
        let too_low =
            |rank: &usize| beta_reg(float(tails - rank), float(rank + 1), 1.0 - 1.0 / float(of));
        let strict = (0..allowed).rev().find(|it| too_low(it) <= TAIL / 2.0);
        let lax = (allowed..tails).find(|it| too_low(it) >= 1.0 - TAIL / 2.0);
        Some(Interval {
            value: above(allowed).value,
            low: strict.map_or(0.0, |it| above(it).low),
            high: lax.map_or(1.0, |it| above(it).high),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::guarantee::Guarantee;
    use crate::world::chance::normal;

    fn curve(scores: &[(bool, f64)]) -> Curve {
        let guess = |&(heads, score): &(bool, f64)| Guess { target: 0, heads, score };
        Curve::of(&scores.iter().map(guess).collect::<Vec<_>>())
    }

    #[test]
    fn pairs_are_counted_and_ties_are_half() {
        let found = curve(&[(true, 2.0), (true, -1.0), (false, -1.0), (false, -3.0)]);
        // Pairs: 2 > −1, 2 > −3, −1 = −1, −1 > −3.
        assert!((found.auc.value - 3.5 / 4.0).abs() < 1e-12);
        assert!((found.accuracy.value - 0.75).abs() < 1e-12);
        assert!((found.advantage.value - 0.5).abs() < 1e-12);
    }

    #[test]
    fn true_alarms_are_those_above_all_but_one_in_a_hundred() {
        let mut scores: Vec<(bool, f64)> = (0..200).map(|at| (false, f64::from(at))).collect();
        scores.extend([(true, 197.5), (true, 300.0), (true, 5.0), (true, 198.0)]);
        let found = curve(&scores);
        // Two of 200 may lie above the threshold, 197.
        assert_eq!(found.true_alarms_at_1_percent.map(|it| it.value), Some(0.75));
        assert_eq!(found.true_alarms_at_01_percent, None, "200 rounds cannot tell one in 1,000");
    }

    #[test]
    fn the_limits_of_every_figure_contain_what_theory_says() {
        let (mut rng, theory) = (fastrand::Rng::with_seed(7), Guarantee::Gaussian { mu: 1.0 });
        let mut round = |heads| (heads, normal(&mut rng) + if heads { 0.5 } else { -0.5 });
        let found = curve(&(0..100_000).map(|it| round(it % 2 == 0)).collect::<Vec<_>>());
        for (found, expected) in [
            (found.auc, theory.auc()),
            (found.advantage, theory.advantage()),
            (found.true_alarms_at_1_percent.unwrap(), theory.true_alarms(0.01)),
            (found.true_alarms_at_01_percent.unwrap(), theory.true_alarms(0.001)),
        ] {
            assert!(found.holds(expected) && found.high - found.low < 0.035, "{found:?}");
        }
    }

    #[test]
    fn the_worst_of_many_who_are_alike_is_not_worse() {
        let mut rng = fastrand::Rng::with_seed(7);
        let guesses: Vec<Guess> = (0..8_000)
            .map(|at| Guess { target: at % 40, heads: rng.bool(), score: rng.f64() - 0.5 })
            .collect();
        let worst = Curve::of(&guesses).worst_target.unwrap();
        assert!(worst.holds(0.5), "{worst:?}");
    }
}
