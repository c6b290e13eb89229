//! What ε do guesses about many planted people refute? After one run.
//!
//! (1) Plant m people, each with a cell of its own, or leave each out, by a coin. (2) Release once. (3) Say "in" of the
//! highest cells and "out" of the lowest, r in all. (4) If v are right, every ε is refuted at which so many would be
//! right with a probability of 0.1 % at most.
//! A lower limit of ε, never an upper one. Here the claim is the ε that the ledger states for this ρ at δ = 10⁻⁷.
//! That test is weak for Gaussian noise, so the same run is also compared with the Gaussian trade-off curve.
//! Source: Steinke, Nasr & Jagielski 2023, Theorem 5.2 and its appendix (p-value).

use privacy::{Budget, conversion};
use statrs::function::factorial::ln_binomial;
use support::float;

use super::definition::Attack;
use crate::curve::{Curve, Guess};
use crate::game::{Game, Measure, Wanted};
use crate::interval::{Interval, TAIL};
use crate::noise::{Lab, LabError, Noise};

pub(super) const ATTACK: Attack = Attack {
    name: "one-run",
    about: "which values of ε can be refuted by guessing which planted people are included?",
    source: "Steinke, Nasr & Jagielski 2023",
    play,
};

const PLANTED: usize = 4_000;
/// How many are guessed to be in, and how many to be out.
pub(super) const GUESSED: usize = 150;
pub(super) const DELTA: f64 = 1e-7;
const RHO: &str = "0.5";

fn play(lab: &mut Lab<'_>) -> Result<Vec<Game>, LabError> {
    let question = "Which ε is refuted?";
    let world = format!("{PLANTED} planted people, each included or not at random");
    let mut game = Game::new(question, world.clone(), Measure::Epsilon, PLANTED);
    let mut rng = lab.rng(ATTACK.name);
    let planted: Vec<u32> = (0..PLANTED).map(|_| u32::from(rng.bool())).collect();
    let exact: Vec<f64> = planted.iter().map(|it| f64::from(*it)).collect();
    game.share("exact counts", refuted(&planted, &exact, GUESSED), Wanted::AtLeast(3.5));
    let noise = Noise::new(1, RHO)?;
    let published = lab.noisy(noise, &planted)?;
    let spent = Budget { rho: RHO.parse()?, ..Budget::ZERO };
    let claimed = conversion::epsilon(spent, DELTA).unwrap_or(f64::INFINITY);
    let reached = refuted(&planted, &published, GUESSED);
    game.share("noise at ρ 0.5", reached, Wanted::AtMost(claimed));
    let curve = |read: &[f64], coins: &[u32]| {
        let guess = |it: (&f64, &u32)| Guess { target: 0, heads: *it.1 == 1, score: it.0 - 0.5 };
        Curve::of(&read.iter().zip(coins).map(guess).collect::<Vec<_>>())
    };
    let others: Vec<u32> = (0..PLANTED).map(|_| u32::from(rng.bool())).collect();
    let mut coins = Game::new("Is this person included?", world, Measure::ToldApart, 1);
    coins.unprotected("exact counts", curve(&exact, &planted), 0.99);
    coins.protected("noise at ρ 0.5", curve(&published, &planted), noise.guarantee(1));
    coins.control("the same, about other coins", curve(&published, &others));
    Ok(vec![game, coins])
}

/// Guesses the `each` highest and the `each` lowest cells.
pub(super) fn refuted(planted: &[u32], published: &[f64], each: usize) -> Interval {
    let mut order: Vec<usize> = (0..planted.len()).collect();
    order.sort_by(|one, other| published[*one].total_cmp(&published[*other]));
    let (low, high) = (&order[..each], &order[order.len() - each..]);
    let right = low.iter().filter(|it| planted[**it] == 0).count()
        + high.iter().filter(|it| planted[**it] == 1).count();
    let audit = Audit { planted: planted.len(), guessed: 2 * each, right, delta: DELTA };
    let at = |tail| audit.refutes(tail);
    Interval { value: at(0.5), low: at(TAIL), high: f64::INFINITY }
}

/// What came of one run.
struct Audit {
    planted: usize,
    guessed: usize,
    right: usize,
    delta: f64,
}

impl Audit {
    /// The largest ε at which so many right guesses have a probability below `tail`.
    fn refutes(&self, tail: f64) -> f64 {
        let (mut low, mut high) = (0.0, 20.0);
        for _ in 0..50 {
            let middle = f64::midpoint(low, high);
            if self.probability(middle) < tail { low = middle } else { high = middle }
        }
        low
    }

    /// An upper bound of the probability of as many right guesses under (ε, δ).
    fn probability(&self, epsilon: f64) -> f64 {
        let right = 1.0 / (1.0 + (-epsilon).exp());
        let exactly = |hits: usize| {
            let ways = ln_binomial(wide(self.guessed), wide(hits));
            let others = float(self.guessed - hits) * (1.0 - right).ln();
            (ways + float(hits) * right.ln() + others).exp()
        };
        let as_many: f64 = (self.right..=self.guessed).map(exactly).sum();
        let (mut fewer, mut worst) = (0.0, 0.0_f64);
        for less in 1..=self.right {
            fewer += exactly(self.right - less);
            worst = worst.max(fewer / float(less));
        }
        (as_many + 2.0 * float(self.planted) * self.delta * worst).min(1.0)
    }
}

fn wide(count: usize) -> u64 {
    u64::try_from(count).unwrap_or(u64::MAX)
}

#[cfg(test)]
mod tests {
    use privacy::SeededEntropy;

    use super::*;
    use crate::game::Verdict;

    #[test]
    fn half_the_noise_is_flagged_in_twenty_of_twenty_runs_and_the_right_noise_in_none() {
        let flagged = |overspent| {
            let is_flagged = |seed: &u64| {
                let mut entropy = SeededEntropy::new(*seed);
                let mut lab = Lab::new(*seed, true, &mut entropy);
                lab.overspent = overspent;
                let games = play(&mut lab).unwrap();
                games.iter().flat_map(|it| &it.rows).any(|it| it.verdict == Verdict::BoundPassed)
            };
            (0..20).filter(is_flagged).count()
        };
        assert_eq!([flagged(1), flagged(4)], [0, 20]);
    }

    #[test]
    fn the_published_limits_are_found() {
        let check = |planted, guessed, right, delta, expected: f64| {
            let found = Audit { planted, guessed, right, delta }.refutes(0.05);
            assert!((found - expected).abs() < 1e-4, "{found}");
        };
        check(1_000, 100, 75, 1e-4, 0.672_98);
        check(100_000, 1_510, 1_439, 1e-5, 2.675_85);
    }
}
