//! Small districts, and an attacker's linear program over the pairs of cells that can have people.

use std::collections::BTreeSet;

use microlp::{ComparisonOp, OptimizationDirection, Problem, SolveOutcome};

use super::*;

/// People by part and band; a pair that is not listed is a structural zero.
struct District {
    pairs: Vec<(usize, usize, u32)>,
    bands: usize,
    parts: usize,
}

impl District {
    fn of(pairs: &[(usize, usize, u32)], bands: usize) -> Self {
        let parts = pairs.iter().map(|it| it.0 + 1).max().unwrap();
        Self { pairs: pairs.to_vec(), bands, parts }
    }

    /// Cell 0 is the total; the bands follow, and then the parts.
    fn pairs_in(&self, cell: usize) -> impl Iterator<Item = usize> {
        let has =
            move |it: &(usize, usize, u32)| [0, 1 + it.1, 1 + self.bands + it.0].contains(&cell);
        (0..self.pairs.len()).filter(move |it| has(&self.pairs[*it]))
    }

    fn people(&self, cell: usize) -> u32 {
        self.pairs_in(cell).map(|it| self.pairs[it].2).sum()
    }

    fn tables(&self) -> [std::ops::Range<usize>; 2] {
        [1..1 + self.bands, 1 + self.bands..1 + self.bands + self.parts]
    }

    /// The published cells, where 100 people pass a gate and the noise happens to be zero.
    fn published(&self, is_guarded: bool) -> BTreeSet<usize> {
        let draw = |cell: usize| {
            let people = Some(self.people(cell).into()).filter(|it| *it >= 100);
            Draw { id: CellId(cell), people, margin: 20 }
        };
        let bits = |cell| self.pairs_in(cell).fold(0, |all, it| all | 1 << self.pairs[it].1);
        let [bands, parts] = self.tables();
        let (passed, failed): (Vec<_>, Vec<_>) =
            parts.clone().map(|it| (draw(it), bits(it))).partition(|it| it.0.people.is_some());
        let crossing = Crossing {
            total: draw(0),
            bands: bands.map(draw).collect(),
            parts: passed,
            of_failed: failed.iter().fold(0, |all, it| all | it.1),
            cut: 0,
        };
        let mut shown: BTreeSet<usize> =
            (0..parts.end).filter(|it| self.people(*it) >= 100).collect();
        loop {
            // As in the lattice: the hidden cells of a table are none, or several that hold a quorum.
            let complement = self.tables().into_iter().find_map(|table| {
                let (own, hidden): (Vec<_>, Vec<_>) = table.partition(|it| shown.contains(it));
                let rest: u32 = hidden.iter().map(|it| self.people(*it)).sum();
                let is_safe = hidden.is_empty() || hidden.len() > 1 && rest >= 50;
                own.into_iter().filter(|_| !is_safe).min_by_key(|it| self.people(*it))
            });
            let further = || crossing.further(Judge::BY_RANGE, &|it| shown.contains(&it.0));
            match complement.or_else(|| further().filter(|_| is_guarded).map(|it| it.0)) {
                Some(cell) => shown.remove(&cell),
                None => return shown,
            };
        }
    }

    /// The most people that these pairs can have together, given the true people of the published cells.
    fn most(&self, shown: &BTreeSet<usize>, pairs: &[usize]) -> f64 {
        let mut problem = Problem::new(OptimizationDirection::Maximize);
        let add = |it| problem.add_var(f64::from(u8::from(pairs.contains(&it))), (0.0, 1e6));
        let variables: Vec<_> = (0..self.pairs.len()).map(add).collect();
        for &cell in shown {
            let terms: Vec<_> = self.pairs_in(cell).map(|it| (variables[it], 1.0)).collect();
            problem.add_constraint(&terms[..], ComparisonOp::Eq, f64::from(self.people(cell)));
        }
        let SolveOutcome::Solution(found) = problem.solve().unwrap() else { panic!("no solution") };
        found.objective()
    }

    /// How many cells, and pairs of cells, the attacker knows to have fewer than 50 people.
    fn broken(&self, shown: &BTreeSet<usize>) -> usize {
        let cells = (1..self.tables()[1].end).map(|it| self.pairs_in(it).collect::<Vec<_>>());
        let groups = cells.chain((0..self.pairs.len()).map(|it| vec![it]));
        groups.filter(|it| !it.is_empty() && self.most(shown, it) < 50.0 - 1e-6).count()
    }
}

#[test]
fn no_small_group_follows_from_cells_that_cannot_meet() {
    let (mut rng, mut before, mut kept, mut all) = (fastrand::Rng::with_seed(8412), 0, 0, 0);
    for _ in 0..300 {
        let mut pairs = Vec::new();
        for part in 0..rng.usize(2..7) {
            let first = rng.usize(0..5);
            for band in first..(first + rng.usize(1..4)).min(5) {
                let people = if rng.u8(0..3) == 0 { rng.u32(0..30) } else { rng.u32(100..900) };
                pairs.push((part, band, people));
            }
        }
        let district = District::of(&pairs, 5);
        let (unguarded, shown) = (district.published(false), district.published(true));
        assert_eq!(district.broken(&shown), 0, "{pairs:?} leaves {shown:?}");
        let broken = district.broken(&unguarded);
        before += broken;
        if broken == 0 {
            (kept, all) = (kept + shown.len(), all + unguarded.len());
        }
    }
    assert!(before > 50, "the attacker finds {before} groups without the guard");
    assert!(100 * kept > 95 * all, "safe districts keep {kept} of {all} cells");
}

#[test]
fn workers_do_not_bound_a_hidden_frequency() {
    // Residents, workers and visitors; 8 visitors come on 2 to 4 days, and only workers on more.
    let mut pairs =
        [(0, 0, 1_200), (0, 1, 0), (0, 2, 0), (1, 2, 700), (2, 0, 1_200), (2, 1, 8), (2, 2, 0)];
    let district = District::of(&pairs, 3);
    assert!(district.broken(&district.published(false)) > 0);
    assert_eq!(district.broken(&district.published(true)), 0);
    pairs[2].2 = 300;
    let district = District::of(&pairs, 3);
    assert_eq!(district.published(true), district.published(false));
}
