//! Several independent measurements of one cell as one figure.
//!
//! The mean is weighted by precision. Its distance from each draw is independent of it, so given these distances it is a normal
//! number that is seen from a threshold on. Proof: ../consistency.md. Source: privacy model §15 (topping up).

use super::figure::Figure;
use super::interval::Seen;
use super::lean::Lean;
use super::least_squares::Estimate;
use super::measured::{Measured, Reliability, people, whole_people};

/// A draw counts where the most precise one is 3 of its standard deviations above its threshold.
const CLEAR: f64 = 3.0;

/// The figure of a cell from those of its draws that passed their gates; `None` without any.
///
/// A less precise draw is left out where the cell is near its threshold: it would widen the interval.
/// Guarantee: the interval holds the people in 95 % of all cases in which exactly these gates open; where a draw is only just left out, this is measured.
#[must_use]
pub fn pool(draws: &[Measured]) -> Option<Figure> {
    let variance = |it: &Measured| it.gate.variance.to_f64();
    let best = draws.iter().min_by(|one, other| variance(one).total_cmp(&variance(other)))?;
    let is_clear = |it: &&Measured| {
        variance(it) <= variance(best)
            || people(best.noisy) >= people(it.gate.threshold) + CLEAR * variance(it).sqrt()
    };
    mean(&draws.iter().filter(is_clear).copied().collect::<Vec<_>>())
}

/// The weighted mean of all of these draws.
fn mean(draws: &[Measured]) -> Option<Figure> {
    let margin = |it: &Measured| it.noisy.saturating_sub(it.gate.threshold);
    let nearest = draws.iter().min_by_key(|it| margin(it))?;
    let precision = |it: &Measured| it.gate.variance.to_f64().recip();
    let variance = draws.iter().map(precision).sum::<f64>().recip();
    let value = variance * draws.iter().map(|it| precision(it) * people(it.noisy)).sum::<f64>();
    let floor = nearest.gate.floor.people().into();
    let interval =
        Seen::new(nearest, Estimate { value, variance }, Lean::default()).interval(floor);
    let printed = whole_people(value.round()).max(floor);
    let is_far = people(margin(nearest)).powi(2) >= 4.0 * variance;
    Some(Figure {
        people: printed,
        estimate: value,
        variance,
        interval: interval.with(printed),
        reliability: if is_far { Reliability::Reliable } else { Reliability::NearThreshold },
        bias: 0.0,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::consistency::reconcile;
    use crate::mechanism::Quorum;
    use crate::noise::SeededEntropy;
    use crate::residual::Lattice;
    use crate::unit::{CellLimit, Floor};

    fn quorum(rho: &str, delta: &str) -> Quorum {
        Quorum::new(Floor::QUORUM, CellLimit::ONE, rho.parse().unwrap(), delta.parse().unwrap())
            .unwrap()
    }

    /// ± 200, and what makes ± 100 of it.
    fn steps() -> [Quorum; 2] {
        [quorum("0.00004802", "4e-13"), quorum("0.00014406", "1.2e-12")]
    }

    fn drawn(gates: &[Quorum], truth: u64, entropy: &mut SeededEntropy) -> Vec<Measured> {
        let draw = |it: &Quorum| {
            let shown = it.release(truth, entropy).unwrap()?;
            Some(Measured { noisy: shown.people(), gate: it.into() })
        };
        gates.iter().filter_map(draw).collect()
    }

    /// The share of intervals that hold, of cells that are shown.
    fn coverage(truth: u64, figure: impl Fn(&[Measured]) -> Option<Figure>) -> f64 {
        let (gates, mut entropy) = (steps(), SeededEntropy::new(truth));
        let figures = std::iter::repeat_with(|| figure(&drawn(&gates, truth, &mut entropy)));
        let held = figures.flatten().take(3_000).filter(|it| it.interval.contains(truth));
        f64::from(u32::try_from(held.count()).unwrap()) / 3_000.0
    }

    #[test]
    fn intervals_hold_around_both_thresholds() {
        for (at, gate) in steps().iter().enumerate() {
            for sigmas in [-2.0, -1.0, 0.0, 1.0, 2.0, 2.5, 3.0, 3.5, 50.0] {
                let truth = whole_people(people(gate.threshold()) + sigmas * gate.sigma());
                // An interval also holds what is printed, so it holds more near the lower threshold.
                let most = if at == 1 && sigmas < 2.0 { 0.99 } else { 0.97 };
                let held = coverage(truth, pool);
                assert!((0.93..=most).contains(&held), "gate {at}, T + {sigmas} σ: {held}");
            }
        }
    }

    #[test]
    fn a_first_draw_at_its_threshold_does_not_widen_the_interval() {
        let [first, second] = steps();
        let draws =
            [&first, &second].map(|it| Measured { noisy: first.threshold() + 5, gate: it.into() });
        let interval = pool(&draws).unwrap().interval;
        assert!(people(interval.high - interval.low) < 4.0 * second.sigma(), "{interval:?}");
    }

    #[test]
    fn the_gate_that_was_nearest_to_staying_shut_decides_the_interval() {
        let [first, second] = steps();
        let far = first.threshold() + whole_people(3.5 * first.sigma());
        let draws = [(first.threshold() + 1, &first), (far, &second)];
        let figure = pool(&draws.map(|(noisy, it)| Measured { noisy, gate: it.into() })).unwrap();
        assert!(people(figure.people - figure.interval.low) > 4.0 * figure.variance.sqrt());
    }

    #[test]
    fn a_mean_that_forgets_its_gates_misses_the_truth() {
        let forgetful = |draws: &[Measured]| {
            let mut draws = draws.to_vec();
            for it in &mut draws {
                it.gate.threshold = 0;
            }
            pool(&draws)
        };
        let [_, second] = steps();
        let truth = whole_people(people(second.threshold()) - 1.5 * second.sigma());
        assert!(coverage(truth, forgetful) < 0.8);
    }

    #[test]
    fn a_topped_up_number_is_as_good_as_one_that_was_measured_at_once() {
        let error = |gates: &[Quorum]| {
            let squares = (0..2_000).map(|seed| {
                let draws = drawn(gates, 10_000, &mut SeededEntropy::new(seed));
                (people(pool(&draws).unwrap().people) - 10_000.0).powi(2)
            });
            (squares.sum::<f64>() / 2_000.0).sqrt()
        };
        let ratio = error(&steps()) / error(&[quorum("0.00019208", "1.6e-12")]);
        assert!((0.94..1.06).contains(&ratio), "{ratio}");
    }

    #[test]
    fn a_single_draw_keeps_the_figure_that_it_had() {
        let ([gate, _], lattice) = (steps(), Lattice::new(1, &[]).unwrap());
        for above in [0, 30, 150, 5_000] {
            let draw = Measured { noisy: gate.threshold() + above, gate: (&gate).into() };
            let [before, now] =
                [reconcile(&lattice, &[Some(draw)]).unwrap().cells[0], pool(&[draw])]
                    .map(|it| it.map(|it| (it.people, it.interval, it.reliability)));
            assert_eq!(before, now);
        }
    }
}
