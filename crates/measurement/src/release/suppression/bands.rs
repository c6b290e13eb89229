//! The guard of bands: two families that divide the people of one place add up to the same number.
//!
//! Tables of one family are in the lattice; this guard is for bands that are the rows of several.
//! Segments, frequencies and rings each give a person one band in a place. If one such table is published whole, the hidden
//! bands of another are the difference. So these must be two or more, and hold a quorum: one of them passed its gate, or the
//! difference passes the guard. Until then the smallest published band is hidden.
//! Proof: ../../release.md. Source: privacy model §6.

use std::collections::BTreeMap;

use error::Result;
use privacy::residual::CellId;
use publication::dimension::Dimension;

use super::guard::{self, Draw, Drawn, Guard, Judge, Stays};
use planning::plan::PrivatePlan;

/// The cells of one table that add up to the people of one place.
struct Division {
    family: usize,
    /// Whether it is by attributes of people, whose sums the lattice protects.
    is_in_lattice: bool,
    cells: Vec<Draw>,
}

/// The divisions of each place that has bands in a plan of several families.
pub(in crate::release) struct Bands<'all> {
    places: Vec<Vec<Division>>,
    judge: Judge<'all>,
}

impl Guard for Bands<'_> {
    fn further(&self, stays: Stays<'_>) -> Result<Vec<CellId>> {
        Ok(self.places.iter().filter_map(|it| further(it, self.judge, stays)).collect())
    }
}

impl<'all> Bands<'all> {
    pub(in crate::release) fn new(drawn: &Drawn<'all>) -> Self {
        let plan = drawn.index.plan;
        let is_band = |it: &Dimension| it.is_band_of_place();
        let mut places = BTreeMap::<(Vec<Dimension>, u64), Vec<Division>>::new();
        let families = plan.families.iter().enumerate();
        let tables =
            families.flat_map(|(at, own)| own.marginals.iter().map(move |it| (at, own, it)));
        for (table, (family, own, marginal)) in tables.enumerate().filter(|it| it.1.2.rows) {
            let place: Vec<Dimension> =
                own.rows.iter().copied().filter(|it| !is_band(it)).collect();
            let mut others = plan.families.iter().filter(|it| it.rows != own.rows);
            if !others.any(|it| it.rows.iter().filter(|it| !is_band(it)).eq(&place)) {
                continue;
            }
            let dimensions = PrivatePlan::dimensions(own, marginal);
            let mut of_table = BTreeMap::<u64, Vec<_>>::new();
            let cells = 0..plan.cells(own, marginal);
            for cell in cells.filter(|it| !plan.is_of_passers(&dimensions, *it)) {
                let position = |of| plan.position(&dimensions, of, cell).unwrap_or_default();
                let number =
                    place.iter().fold(0, |all, &it| all * plan.cells_of(&[it]) + position(it));
                of_table.entry(number).or_default().push(drawn.draw(table, cell));
            }
            for (number, cells) in of_table {
                let division = Division { family, is_in_lattice: !marginal.by.is_empty(), cells };
                places.entry((place.clone(), number)).or_default().push(division);
            }
        }
        Self { places: places.into_values().collect(), judge: drawn.judge }
    }
}

/// The cell that must go next in one place.
fn further(divisions: &[Division], judge: Judge<'_>, stays: Stays<'_>) -> Option<CellId> {
    let smallest = |of: &Division| guard::smallest(&of.cells, stays);
    divisions.iter().filter(|it| !it.is_in_lattice).find_map(|own| {
        let (shown, hidden): (Vec<&Draw>, Vec<&Draw>) =
            own.cells.iter().partition(|it| stays(&it.id));
        let mut others = divisions.iter().filter(|it| it.family != own.family);
        let whole = others.find(|it| it.cells.iter().all(|it| stays(&it.id)))?;
        let is_all = shown.is_empty();
        match hidden.len() {
            0 => None,
            _ if judge.is_noisy(guard::ids(&whole.cells), shown.iter().map(|it| it.id)) => None,
            // A hidden total must stay unknown, since the lattice relies on it.
            1 if is_all => smallest(whole),
            2.. if is_all || hidden.iter().any(|it| it.people.is_some()) => None,
            2.. if leaves_a_quorum(whole, &shown, judge) => None,
            _ => smallest(own),
        }
    })
}

/// Whether the people of a whole table exceed some parts by a quorum and the margin of all their draws.
fn leaves_a_quorum(whole: &Division, parts: &[&Draw], judge: Judge<'_>) -> bool {
    let all = whole.cells.iter().filter_map(|it| it.people).sum();
    // Two families clip the same people differently: a quarter more does not distinguish them.
    let taken = parts.iter().filter_map(|it| it.people).map(|it| it + it.div_ceil(4)).sum();
    judge.leaves(all, taken, guard::margin(whole.cells.iter().chain(parts.iter().copied())))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A total and two tables of three bands, for every outcome of their gates.
    #[test]
    fn no_hidden_band_is_the_difference_of_two_tables() {
        let tables = [0..1, 1..4, 4..7];
        for passed in 0_u32..1 << 7 {
            let noisy =
                |at: usize| (passed >> at & 1 == 1).then(|| 900 - 10 * u64::try_from(at).unwrap());
            let division = |(family, cells): (usize, std::ops::Range<usize>)| Division {
                family,
                is_in_lattice: false,
                cells: cells
                    .map(|it| Draw { id: CellId(it), people: noisy(it), margin: 2_000 })
                    .collect(),
            };
            let place = [0, 1, 2].map(|at| division((at, tables[at].clone())));
            let mut shown = passed;
            while let Some(cell) = further(&place, Judge::BY_RANGE, &|it| shown >> it.0 & 1 == 1) {
                shown &= !(1 << cell.0);
            }
            let masks = [0b1, 0b1110, 0b111_0000];
            let is_known = masks.iter().any(|it| shown & it == *it);
            for mask in masks.into_iter().filter(|it| is_known && shown & it != *it) {
                let hidden = mask & !shown;
                let has_quorum = hidden == mask || hidden & passed != 0;
                assert!(hidden.count_ones() >= 2 && has_quorum, "{passed:07b} leaves {shown:07b}");
            }
            if passed == 0b111_1111 || masks.iter().all(|it| passed & it != *it) {
                assert_eq!(shown, passed, "nothing is hidden without need");
            }
        }
    }

    #[test]
    fn a_band_that_leaves_enough_of_its_total_stays() {
        let hides = |all: u64| {
            let cell = |(at, people)| Draw { id: CellId(at), people, margin: 100 };
            let of = |family, cells| Division { family, is_in_lattice: false, cells };
            let bands = [(1, Some(800)), (2, None), (3, None)].map(cell).into();
            further(&[of(0, vec![cell((0, Some(all)))]), of(1, bands)], Judge::BY_RANGE, &|it| {
                it.0 < 2
            })
        };
        // 800 and a quarter, the floor, and a margin of 101.
        assert_eq!([807, 1_150, 1_151].map(hides), [Some(CellId(1)), Some(CellId(1)), None]);
    }
}
