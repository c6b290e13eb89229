//! The guard of cross-visits: the people of two places are published only if each place keeps a quorum without them.
//!
//! A place that is paired with itself has all of its people. Its people less those of two of its pairs, plus those of the pair of the
//! other two places, are a group too, and must hold a quorum. The decision uses only numbers that passed their gates.
//! Proof: ../release.md. Source: privacy model §4 (derived-count guard); Padberg 1989, The Boolean quadric polytope (triangle inequalities).

use std::collections::{BTreeMap, BTreeSet};

use privacy::derived;
use privacy::residual::CellId;
use publication::View;

use super::Table;
use super::cell_index::CellIndex;
use super::draws::{self, Draw};
use planning::plan::PrivatePlan;

/// The shown pairs of different places that fail the guard against either place, or in a triangle.
pub(super) fn cells(
    plan: &PrivatePlan,
    cell_index: &CellIndex<'_>,
    shown: &[Table],
) -> Vec<CellId> {
    let tables = plan.marginals().zip(shown).enumerate().filter(|_| plan.view == View::Pair);
    let unguarded = tables.flat_map(|(at, ((family, _), table))| {
        let places = plan.cells_of(&family.rows).isqrt().max(1);
        let hidden = unguarded(table, places).collect();
        let hidden =
            with_triangles(table, places, hidden, |it| Draw::of(cell_index, shown, at, it));
        hidden.into_iter().map(move |cell| cell_index.cell(at, cell))
    });
    unguarded.collect()
}

/// The same in one table of `places` times `places` cells.
fn unguarded(table: &Table, places: u64) -> impl Iterator<Item = u64> {
    let fails = move |&&(cell, both): &&(u64, u64)| {
        let leaves_quorum = |place: u64| {
            let whole = place * places + place;
            let gates = [whole, cell].map(|it| table.mechanism.gate(it));
            let margin = derived::margin(gates[0].variance, gates[1].variance);
            let both = both + table.mechanism.cut();
            table
                .people(whole)
                .is_some_and(|all| derived::share_allowed(all, both, gates[0].floor, margin))
        };
        let (one, other) = (cell / places, cell % places);
        one != other && !(leaves_quorum(one) && leaves_quorum(other))
    };
    table.cells.iter().filter(fails).map(|it| it.0)
}

/// Adds to `hidden` the smallest pair of each triangle that may leave less than a quorum, in both of its orders.
fn with_triangles(
    table: &Table,
    places: u64,
    mut hidden: BTreeSet<u64>,
    draw: impl Fn(u64) -> Draw,
) -> BTreeSet<u64> {
    let drawn: BTreeMap<u64, Draw> = table.cells.iter().map(|it| (it.0, draw(it.0))).collect();
    let orders = |one: u64, other: u64| [one * places + other, other * places + one];
    for apex in 0..places {
        let Some(all) = drawn.get(&(apex * places + apex)) else { continue };
        let floor = table.mechanism.gate(apex * places + apex).floor;
        let is_paired = |it: &u64| orders(apex, *it).iter().any(|it| drawn.contains_key(it));
        let others: Vec<u64> = (0..places).filter(|it| *it != apex).filter(is_paired).collect();
        for (at, &one) in others.iter().enumerate() {
            for &other in &others[..at] {
                let sides = [orders(apex, one), orders(apex, other), orders(one, other)];
                let shown = |side: [u64; 2]| {
                    side.iter().filter(|it| !hidden.contains(it)).find_map(|it| drawn.get(it))
                };
                let [Some(first), Some(second), Some(third)] = sides.map(shown) else { continue };
                let people = [first, second, third].map(|it| it.people.unwrap_or_default());
                let added = all.people.unwrap_or_default() + people[2];
                let taken = people[0] + people[1] + 2 * table.mechanism.cut();
                let margin = draws::margin([all, first, second, third].into_iter());
                if !derived::share_allowed(added, taken, floor, margin) {
                    let smallest = people.into_iter().zip(sides).min().into_iter();
                    hidden.extend(smallest.flat_map(|it| it.1).filter(|it| drawn.contains_key(it)));
                }
            }
        }
    }
    hidden
}

#[cfg(test)]
mod tests {
    use privacy::{Budget, CellLimit, Floor};

    use super::*;
    use planning::plan::Mechanism;

    /// σ = 10, so the margin of two draws is 92.
    fn table(cells: &[(u64, u64)]) -> Table {
        let cost = Budget { rho: "0.005".parse().unwrap(), delta: "1e-12".parse().unwrap() };
        let mechanism = Mechanism::new(Floor::QUORUM, CellLimit::ONE, cost, None).unwrap();
        Table::drawn(mechanism, cells.to_vec())
    }

    #[test]
    fn two_pairs_that_cover_a_place_hide_the_smallest_side_of_their_triangle() {
        // 6,500 people of the first place stay in the second, 6,500 in the third, and 2,500 of these in both.
        let hidden = |first: u64, before: &[u64]| {
            let people = [first, 6_500, 6_500, 6_500, 10_500, 2_500, 6_500, 2_500, 10_500];
            let table = table(&(0..).zip(people).collect::<Vec<_>>());
            let draw = |it| Draw { id: CellId(0), people: table.people(it), margin: 92 };
            Vec::from_iter(with_triangles(&table, 3, before.iter().copied().collect(), draw))
        };
        assert_eq!(hidden(10_520, &[]), [5, 7]);
        assert_eq!(hidden(10_520, &[1]), [1, 5, 7], "the other order tells the same");
        assert_eq!(hidden(10_520, &[1, 3]), [1, 3]);
        // Four draws have a margin of 131.
        assert_eq!(hidden(10_680, &[]), [5, 7]);
        assert!(hidden(10_681, &[]).is_empty());
    }

    #[test]
    fn a_pair_that_is_nearly_all_of_either_place_is_suppressed() {
        let check = |cells: &[(u64, u64)], expected: &[u64]| {
            assert_eq!(unguarded(&table(cells), 2).collect::<Vec<_>>(), expected);
        };
        check(&[(0, 9_000), (1, 858), (2, 850), (3, 1_000)], &[]);
        check(&[(0, 9_000), (1, 859), (2, 850), (3, 1_000)], &[1]);
        check(&[(0, 9_000), (1, 300), (2, 300)], &[1, 2]);
    }
}
