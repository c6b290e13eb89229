//! The guard of structural zeros: two tables divide the people of a district, and some of their cells have nobody in common.
//!
//! A home lies in one ring, and a worker or resident stays on 2 days or more, most workers on 5. So some bands, less the cells that lie wholly in them, are a
//! group of people. Each such group must be empty by public facts, or hold a quorum. Until then the smallest cell of its
//! difference is hidden. A ring within one home area is hidden if the people from there are nearly its base.
//! Proof: ../../release.md. Source: privacy model §4, §6; Gale 1957 (supply and demand in a network).

use error::Result;
use privacy::residual::CellId;
use publication::dimension::Dimension::{self, HomeDistance, PresentIn, Segment, VisitFrequency};
use publication::dimension::{NOWHERE, bands};

use super::bases::Bases;
use super::guard::{self, Draw, Drawn, Guard, Judge, Stays};
use planning::plan::{Family, Marginal, PrivatePlan};

/// A set of the bands of one table, as bits.
type Bits = u8;

/// The people of one district in two tables.
struct Crossing {
    total: Draw,
    bands: Vec<Draw>,
    /// The cells of the other table that passed their gates, each with the bands that its people can be in.
    parts: Vec<(Draw, Bits)>,
    /// The bands that the people of its other cells can be in.
    of_failed: Bits,
    /// How much more a subtracted number may have been before it was cut to whole people.
    cut: u64,
}

/// The published cells whose sum and difference is a group of people.
#[derive(Default)]
struct Difference {
    added: Vec<Draw>,
    taken: Vec<Draw>,
}

/// Each district that has a published band, with each pair of its tables that have structural zeros.
pub(in crate::release) struct StructuralZeros<'all> {
    crossings: Vec<Crossing>,
    /// Rings of which no place of homes is known to keep a quorum of its base outside the district.
    near_bases: Vec<CellId>,
    judge: Judge<'all>,
}

impl Guard for StructuralZeros<'_> {
    fn further(&self, stays: Stays<'_>) -> Result<Vec<CellId>> {
        let crossed = self.crossings.iter().filter_map(|it| it.further(self.judge, stays));
        Ok(crossed.chain(self.near_bases.iter().copied().filter(stays)).collect())
    }
}

impl<'all> StructuralZeros<'all> {
    pub(in crate::release) fn new(drawn: &Drawn<'all>, bases: &Bases<'_>) -> Self {
        let plan = drawn.index.plan;
        let of_districts = |(_, (family, it)): &(usize, (&Family, &Marginal))| {
            family.rows == [PresentIn] && family.is_on_rows(it) && !family.is_non_nested(it)
        };
        let tables = plan.marginals().enumerate().filter(of_districts);
        let tables: Vec<(usize, &[Dimension])> = tables.map(|it| (it.0, &it.1.1.by[..])).collect();
        let find = |by: &[Dimension]| tables.iter().find(|it| it.1 == by).map(|it| it.0);
        let (mut crossings, mut near_bases) = (Vec::new(), Vec::new());
        let ways =
            |by: &[Dimension]| if by == [Segment] { &OF_SEGMENTS[..] } else { &OF_SEGMENTS[..1] };
        let tables_and_ways =
            tables.iter().flat_map(|it| ways(it.1).iter().map(move |way| (it, way)));
        for (&(table, by), of_segments) in tables_and_ways {
            let home = by.iter().copied().find(|it| it.is_home());
            let band = match home {
                Some(_) => HomeDistance,
                None if by == [Segment] => VisitFrequency,
                None => continue,
            };
            let Some((totals, banded)) = find(&[]).zip(find(&[band])) else { continue };
            let (count, groups) = (plan.cells_of(&[band]), plan.cells_of(by));
            let districts = plan.codes.list(PresentIn).positions().iter().enumerate();
            for (district, &place) in districts.filter(|it| *it.1 != NOWHERE) {
                let place = u64::from(place);
                let cells = place * count..(place + 1) * count;
                if cells.clone().all(|it| drawn.tables[banded].people(it).is_none()) {
                    continue;
                }
                let mut own = Crossing {
                    total: drawn.draw(totals, place),
                    bands: cells.map(|it| drawn.draw(banded, it)).collect(),
                    parts: Vec::new(),
                    of_failed: 0,
                    cut: drawn.tables[table].mechanism.cut(),
                };
                let possible =
                    home.map_or_else(|| of_segments.to_vec(), |it| of_homes(plan, it, district));
                // The bands of parts that fail the guard beside their bases, and those of all other parts.
                let (mut near, mut apart) = (0, 0);
                for group in 0..groups {
                    let value = plan.position(by, home.unwrap_or(Segment), group);
                    let bits = value.and_then(|it| possible.get(usize::try_from(it).ok()?));
                    // Passers are no part of a district.
                    let Some(&bits) = bits else { continue };
                    let cell = place * groups + group;
                    // The guard is slow, and one part that passes it is enough for a band.
                    if bits & !apart != 0 {
                        match bases.leaves_a_quorum(drawn.index.cell(table, cell)) {
                            Some(false) => near |= bits,
                            _ => apart |= bits,
                        }
                    }
                    match drawn.tables[table].people(cell) {
                        Some(_) => own.parts.push((drawn.draw(table, cell), bits)),
                        None => own.of_failed |= bits,
                    }
                }
                near_bases.extend(
                    own.numbered().filter(|it| it.0 & near & !apart != 0).map(|it| it.1.id),
                );
                crossings.push(own);
            }
        }
        Self { crossings, near_bases, judge: drawn.judge }
    }
}

/// The frequencies that residents, workers and visitors can have, in each way that an attacker may suppose: workers
/// stay on 5 days or more, workers return, or residents return too.
const OF_SEGMENTS: [[Bits; bands::STAYERS.len()]; 3] =
    [[0b111, 0b100, 0b111], [0b111, 0b110, 0b111], [0b110, 0b110, 0b111]];

/// For each place of a level of homes: the rings around a district that it has a sector in.
fn of_homes(plan: &PrivatePlan, home: Dimension, district: usize) -> Vec<Bits> {
    let list = plan.codes.list(home);
    let mut rings = vec![0; list.labels().len()];
    for (sector, place) in list.positions().iter().enumerate() {
        if let Some(own) = usize::try_from(*place).ok().and_then(|it| rings.get_mut(it)) {
            *own |= plan.codes.ring(sector, district).map_or(0, |it| 1 << it);
        }
    }
    rings
}

impl Crossing {
    /// The smallest cell of the shortest difference that may be a small group.
    fn further(&self, judge: Judge<'_>, stays: Stays<'_>) -> Option<CellId> {
        // The argument needs the people of the hidden cells of each table together.
        if !stays(&self.total.id) {
            return guard::smallest(&self.bands, stays);
        }
        let hidden = self.numbered().filter(|it| !stays(&it.1.id)).fold(0, |all, it| all | it.0);
        let known = (1..1 << self.bands.len()).filter(|it| [0, hidden].contains(&(it & hidden)));
        let unsure = known.filter_map(|it| self.difference(it, hidden, stays));
        let failing = unsure.filter(|it| !it.passes(judge, self.cut));
        let shortest = failing.min_by_key(|it| it.draws().count())?;
        guard::smallest(shortest.draws().filter(|it| it.id != self.total.id), stays)
    }

    /// The people of some bands less the cells that lie wholly in them; `None` if they are nobody, or hold a quorum whatever the noise was.
    ///
    /// `within` has all of the `hidden` bands or none of them.
    fn difference(&self, within: Bits, hidden: Bits, stays: Stays<'_>) -> Option<Difference> {
        let is_within = |bits: Bits| bits & !within == 0;
        let union = |of: &[(Draw, Bits)]| of.iter().fold(0, |all, it| all | it.1);
        let (shown, withdrawn): (Vec<(Draw, Bits)>, Vec<_>) =
            self.parts.iter().partition(|it| stays(&it.0.id));
        let (inside, outside): (Vec<_>, Vec<_>) = shown.into_iter().partition(|it| is_within(it.1));
        // The hidden parts are known together, and so can be subtracted together.
        let rest = self.of_failed | union(&withdrawn);
        let takes_rest = rest != 0 && is_within(rest);
        let (taken, left) = if takes_rest {
            (union(&inside) | rest, union(&outside))
        } else {
            (union(&inside), union(&outside) | rest)
        };
        let is_whole = |bits: Bits| bits != 0 && is_within(bits) && bits & taken == 0;
        let has_quorum = is_whole(hidden)
            || self.numbered().any(|it| it.1.people.is_some() && is_whole(it.0))
            || !takes_rest && withdrawn.iter().any(|it| is_within(it.1));
        if has_quorum || left & within == 0 {
            return None;
        }
        // Each side is a sum of published cells, or the total less such a sum.
        let has_hidden = within & hidden != 0;
        let bands = self.numbered().filter(|it| is_within(it.0) != has_hidden).map(|it| *it.1);
        let parts = if takes_rest { outside } else { inside }.into_iter().map(|it| it.0);
        let mut own = Difference::default();
        if has_hidden { &mut own.taken } else { &mut own.added }.extend(bands);
        if takes_rest { &mut own.added } else { &mut own.taken }.extend(parts);
        if has_hidden != takes_rest {
            if has_hidden { &mut own.added } else { &mut own.taken }.push(self.total);
        }
        Some(own)
    }

    fn numbered(&self) -> impl Iterator<Item = (Bits, &Draw)> {
        self.bands.iter().enumerate().map(|(at, it)| (1 << at, it))
    }
}

impl Difference {
    fn draws(&self) -> impl Iterator<Item = &Draw> {
        self.added.iter().chain(&self.taken)
    }

    /// Whether its sides differ by a quorum and the margin of all draws. Not every worker has 5 days,
    /// so either side may be the larger one.
    fn passes(&self, judge: Judge<'_>, cut: u64) -> bool {
        let sum = |of: &[Draw], cut| of.iter().filter_map(|it| it.people).map(|it| it + cut).sum();
        let margin = guard::margin(self.draws());
        let exceeds = |one, other| judge.leaves(sum(one, 0), sum(other, cut), margin);
        exceeds(&self.added, &self.taken)
            || exceeds(&self.taken, &self.added)
            || judge.is_noisy(guard::ids(&self.added), guard::ids(&self.taken))
    }
}

#[cfg(test)]
mod tests;
