//! The numbers nearest to some measurements that overlapping sets can have: a quadratic program, solved by Clarabel.
//!
//! Minimises Σ ((x − measured) / σ)² subject to x ≥ least and to inequalities between sums. Post-processing.
//! Source: products §12; the noise correction of the WFA's cross-media measurement.

use clarabel::algebra::CscMatrix;
use clarabel::solver::{DefaultSettings, DefaultSolver, IPSolver, SolverStatus, SupportedConeT};

/// 200σ: noise never moves a set so far, so a rule with more room is left out. Numbers in the millions would otherwise
/// stall the solver.
const FAR: f64 = 200.0;

/// The measured size of a set.
#[derive(Clone, Copy, Debug)]
pub(in crate::release) struct Measurement {
    pub value: f64,
    /// The standard deviation of its noise; zero if it must not move.
    pub sigma: f64,
}

/// A set that lies within the union of others, each by its position among the measurements.
#[derive(Clone, Debug)]
pub(in crate::release) struct Within {
    pub part: usize,
    pub wholes: Vec<usize>,
}

/// The nearest sizes of `least` or more that keep every rule; `None` if the solver finds none.
pub(in crate::release) fn nearest(
    sets: &[Measurement],
    least: f64,
    rules: &[Within],
) -> Option<Vec<f64>> {
    // The unknowns are the moves in units of σ, and each rule is divided by its own σ: all are small whatever the sizes.
    let of_rules = rules.iter().map(|rule| {
        (rule.wholes.iter().map(|it| (*it, -1.0)).chain([(rule.part, 1.0)]).collect(), 0.0)
    });
    let of_least = (0..sets.len()).map(|set| (vec![(set, -1.0)], -least));
    let (mut rows, mut columns, mut factors) = (Vec::new(), Vec::new(), Vec::new());
    let mut slack = Vec::new();
    for (terms, most) in of_rules.chain(of_least) {
        let sum: f64 = terms.iter().map(|&(set, sign)| sign * sets[set].value).sum();
        let sigma = terms.iter().fold(0.0_f64, |all, it| all.hypot(sets[it.0].sigma));
        if most - sum >= FAR * sigma {
            continue;
        }
        if sigma <= 0.0 {
            return None;
        }
        for (set, sign) in terms {
            rows.push(slack.len());
            columns.push(set);
            factors.push(sign * sets[set].sigma / sigma);
        }
        slack.push((most - sum) / sigma);
    }
    if slack.iter().all(|it| *it >= 0.0) {
        return Some(sets.iter().map(|it| it.value).collect());
    }
    let matrix = CscMatrix::new_from_triplets(slack.len(), sets.len(), rows, columns, factors);
    let cones = [SupportedConeT::NonnegativeConeT(slack.len())];
    let settings = DefaultSettings { verbose: false, ..DefaultSettings::default() };
    let (squares, linear) = (CscMatrix::identity(sets.len()), vec![0.0; sets.len()]);
    let mut solver =
        DefaultSolver::new(&squares, &linear, &matrix, &slack, &cones, settings).ok()?;
    solver.solve();
    let moved = sets.iter().zip(&solver.solution.x).map(|(it, by)| it.value + it.sigma * by);
    matches!(solver.solution.status, SolverStatus::Solved | SolverStatus::AlmostSolved)
        .then(|| moved.collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(sets: &[(f64, f64)], rules: &[(usize, &[usize])], expected: Option<&[f64]>) {
        let sets: Vec<_> =
            sets.iter().map(|&(value, sigma)| Measurement { value, sigma }).collect();
        let rules = rules.iter().map(|it| Within { part: it.0, wholes: it.1.to_vec() });
        let found = nearest(&sets, 0.0, &rules.collect::<Vec<_>>());
        let found = found.map(|all| all.iter().map(|it| (it * 100.0).round() / 100.0).collect());
        assert_eq!(found, expected.map(<[f64]>::to_vec));
    }

    #[test]
    fn the_worked_cases_of_cross_media_measurement_are_reproduced() {
        // A cumulative series that falls.
        let series = [(0.0, 1.0), (3.3, 1.0), (0.0, 1.0)];
        check(&series, &[(0, &[1]), (1, &[2])], Some(&[0.0, 1.65, 1.65]));
        // A union, its two parts of which one is exact, and a subset of the union.
        let sets = [(50.0, 1.0), (48.0, 0.0), (1.0, 1.0), (51.0, 1.0)];
        let rules: [(usize, &[usize]); 4] = [(1, &[0]), (2, &[0]), (3, &[0]), (0, &[1, 2])];
        check(&sets, &rules, Some(&[50.0, 48.0, 2.0, 50.0]));
    }

    #[test]
    fn a_flat_month_is_put_in_order_at_any_size() {
        let mut noise = fastrand::Rng::with_seed(1);
        // 31 months to date that rise, then the exact audience, which the last one equals.
        let pairs = (0..31).map(|it| (it, it + 1)).chain([(31, 30)]);
        let rules: Vec<_> =
            pairs.map(|(part, whole)| Within { part, wholes: vec![whole] }).collect();
        for value in [3e3, 1e5, 2.7e7] {
            let day = |_| Measurement { value: value + 700.0 * (noise.f64() - 0.5), sigma: 200.0 };
            let sets: Vec<_> =
                (0..31).map(day).chain([Measurement { value, sigma: 0.0 }]).collect();
            let found = nearest(&sets, 50.0, &rules).unwrap();
            assert!(
                rules.iter().all(|it| found[it.part] < found[it.wholes[0]] + 0.01),
                "{found:?}"
            );
        }
    }

    #[test]
    fn the_noisier_number_moves_more_and_exact_ones_never_move() {
        check(&[(110.0, 3.0), (100.0, 1.0)], &[(0, &[1])], Some(&[101.0, 101.0]));
        let nation = [(27_000_010.0, 300.0), (27_000_000.0, 100.0)];
        check(&nation, &[(0, &[1])], Some(&[27_000_001.0, 27_000_001.0]));
        check(&[(110.0, 0.0), (100.0, 0.0)], &[(0, &[1])], None);
    }
}
