//! The guard of cross-visits: the people of two places, or sites, are published only if each keeps a quorum without them.
//!
//! A place that is paired with itself has all of its people. Its people less those of two of its pairs, plus those of the pair of the
//! other two places, are a group too, and must hold a quorum.
//! Proof: ../../release.md. Source: privacy model §4 (derived-count guard); Padberg 1989, The Boolean quadric polytope (triangle inequalities).

use std::collections::BTreeSet;

use privacy::residual::CellId;
use publication::View;

use super::guard::{self, Drawn, Guard};

pub(in crate::release) struct Pairs<'all>(pub(in crate::release) &'all Drawn<'all>);

impl Guard for Pairs<'_> {
    /// The shown pairs of different places that fail the guard against either place, or in a triangle.
    fn at_once(&self) -> Vec<CellId> {
        let (drawn, index) = (self.0, self.0.index);
        let tables = index
            .tables
            .iter()
            .enumerate()
            .filter(|(_, (family, _))| index.plan.view == View::Pair || family.pairs_sites());
        let hidden = tables.flat_map(|(at, (family, _))| {
            let places = index.plan.cells_of(&family.rows).isqrt().max(1);
            let pair = |one: u64, other: u64| index.cell(at, one * places + other);
            let unguarded = drawn.shown(at).filter(|id| {
                let cell = index.place(*id).1;
                let ends = [cell / places, cell % places];
                ends[0] != ends[1] && !ends.iter().all(|it| drawn.are_apart(pair(*it, *it), *id))
            });
            with_triangles(drawn, places, &pair, unguarded.collect())
        });
        hidden.collect()
    }
}

/// Adds to `hidden` the smallest pair of each triangle that may leave less than a quorum, in both of its orders.
fn with_triangles(
    drawn: &Drawn<'_>,
    places: u64,
    pair: &dyn Fn(u64, u64) -> CellId,
    mut hidden: BTreeSet<CellId>,
) -> BTreeSet<CellId> {
    let orders = |one: u64, other: u64| [pair(one, other), pair(other, one)];
    let has_passed = |it: &CellId| drawn.people(*it).is_some();
    for apex in (0..places).filter(|it| has_passed(&pair(*it, *it))) {
        let all = drawn.of(pair(apex, apex));
        let is_paired = |it: &u64| *it != apex && orders(apex, *it).iter().any(has_passed);
        let others: Vec<u64> = (0..places).filter(is_paired).collect();
        for (at, &one) in others.iter().enumerate() {
            for &other in &others[..at] {
                let sides = [orders(apex, one), orders(apex, other), orders(one, other)];
                let shown = sides.map(|side| {
                    side.into_iter()
                        .find(|it| !hidden.contains(it) && has_passed(it))
                        .map(|it| drawn.of(it))
                });
                let [Some(first), Some(second), Some(third)] = shown else { continue };
                let people = [first, second, third].map(|it| it.people.unwrap_or_default());
                let added = all.people.unwrap_or_default() + people[2];
                let taken = people[0] + people[1] + 2 * drawn.cut(all.id);
                let margin = guard::margin([all, first, second, third].iter());
                if !drawn.judge.leaves(added, taken, margin)
                    && !drawn.judge.is_noisy([all.id, third.id], [first.id, second.id])
                {
                    let smallest = people.into_iter().zip(sides).min().into_iter();
                    hidden.extend(smallest.flat_map(|it| it.1).filter(has_passed));
                }
            }
        }
    }
    hidden
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::release::Table;
    use crate::release::structure::cell_index::CellIndex;
    use crate::release::suppression::suppress::tests::products::plans;
    use planning::plan::Mechanism;

    /// The cells that go of a table of three places; σ = 10, so the margin of two draws is 92.
    fn hidden(people: [u64; 9]) -> Vec<u64> {
        let mut plans = plans(&["BL", "OL"]);
        plans.retain(|plan| plan.view == View::Pair || plan.families[0].pairs_sites());
        assert_eq!(plans.len(), 1 + publication::dimension::Dimension::ALSO_SITE.iter().count());
        let mut found: Vec<_> = plans.iter().map(|plan| hidden_in(plan, people)).collect();
        found.dedup();
        assert_eq!(found.len(), 1, "sites are guarded as places are");
        found.remove(0)
    }

    fn hidden_in(plan: &planning::plan::PrivatePlan, people: [u64; 9]) -> Vec<u64> {
        let cost =
            privacy::Budget { rho: "0.005".parse().unwrap(), delta: "1e-12".parse().unwrap() };
        let mechanism = Mechanism::new(plan.floor, privacy::CellLimit::ONE, cost, None).unwrap();
        let places = plan.cells_of(&plan.families[0].rows[..1]);
        let cells = (0..).zip(people).map(|(at, it)| (at / 3 * places + at % 3, it));
        let tables = [Table::drawn(mechanism, cells.filter(|it| it.1 > 0).collect())];
        let index = CellIndex::new(plan);
        let hidden = Pairs(&Drawn::new(&index, &tables, None)).at_once().into_iter();
        hidden.map(|it| index.place(it).1).map(|it| it / places * 3 + it % places).collect()
    }

    #[test]
    fn two_pairs_that_cover_a_place_hide_the_smallest_side_of_their_triangle() {
        // 6,500 people of the first place stay in the second, 6,500 in the third, and 2,500 of these in both.
        let of = |first, one, other| {
            hidden([first, one, 6_500, other, 10_500, 2_500, 6_500, 2_500, 10_500])
        };
        assert_eq!(of(10_520, 6_500, 6_500), [5, 7]);
        assert_eq!(of(10_520, 10_490, 6_500), [1, 5, 7], "the other order tells the same");
        assert_eq!(of(10_520, 10_490, 10_490), [1, 3]);
        // Four draws have a margin of 131.
        assert_eq!(of(10_680, 6_500, 6_500), [5, 7]);
        assert!(of(10_681, 6_500, 6_500).is_empty());
    }

    #[test]
    fn a_pair_that_is_nearly_all_of_either_place_is_suppressed() {
        assert!(hidden([9_000, 858, 0, 850, 1_000, 0, 0, 0, 0]).is_empty());
        assert_eq!(hidden([9_000, 859, 0, 850, 1_000, 0, 0, 0, 0]), [1]);
        assert_eq!(hidden([9_000, 300, 0, 300, 0, 0, 0, 0, 0]), [1, 3]);
    }
}
