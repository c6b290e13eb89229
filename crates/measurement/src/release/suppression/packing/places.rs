//! Districts by ring and authorities by home: what is known of each place, and where those people live.
//!
//! Proof: ../../../release.md. Source: privacy model §6.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use privacy::residual::CellId;
use publication::dimension::Dimension::{self, HomeDistance, PresentIn, PresentLad, Sector};
use publication::dimension::NOWHERE;

use crate::release::suppression::guard;
use crate::release::suppression::guard::{Draw, Drawn, Stays};
use planning::plan::PrivatePlan;

/// The homes in which some people can live.
#[derive(Clone, Default)]
pub(super) struct Homes {
    /// Positions in the table of bases.
    pub(super) all: BTreeSet<usize>,
    /// The sectors in order; empty if there are several homes.
    pub(super) sectors: Vec<usize>,
}

/// People whose number is known, rounded up to what a base counts.
pub(super) struct Known {
    pub(super) homes: Homes,
    pub(super) draw: Draw,
    /// The cells that are added to know it, and those that are taken away.
    pub(super) cells: [Vec<CellId>; 2],
}

impl Homes {
    /// The home, if there is only one.
    pub(super) fn only(&self) -> Option<usize> {
        self.all.first().filter(|_| self.all.len() == 1).copied()
    }

    fn add(&mut self, homes: impl IntoIterator<Item = usize>, sectors: &[usize]) {
        self.all.extend(homes);
        if self.all.len() == 1 {
            self.sectors.extend(sectors);
        } else {
            self.sectors = Vec::new();
        }
    }
}

/// The people of one district or authority, divided by where they live.
pub(super) struct Place {
    total: Option<Draw>,
    /// The parts that passed their gates, by group.
    parts: BTreeMap<u64, Draw>,
    /// The people from each home of the bases that passed their gates, if the family has that table.
    from_homes: BTreeMap<u64, Draw>,
    /// The homes of each group that has a sector.
    homes: Rc<BTreeMap<u64, Homes>>,
    /// How much more a number may have been before it was cut to whole people.
    cut: u64,
    /// Whether the bases are in the same clip family.
    is_with_bases: bool,
}

/// The places of a plan of which something passed its gate; `home` is the level of the bases.
pub(super) fn all(drawn: &Drawn<'_>, home: Dimension) -> Vec<Place> {
    let (plan, mut all) = (drawn.index.plan, Vec::new());
    for (table, (family, it)) in plan.marginals().enumerate() {
        let (&[rows], &[by], true) = (&family.rows[..], &it.by[..], family.is_on_rows(it)) else {
            continue;
        };
        let of_authorities = match (rows, by) {
            (PresentIn, HomeDistance) => None,
            (PresentLad, _) if by.is_home() => {
                let groups = plan.codes.list(by).positions();
                let group = |sector: usize| Some(groups[sector]).filter(|it| *it != NOWHERE);
                Some(by_group(plan, home, group))
            }
            _ => continue,
        };
        let sibling = |by: &[Dimension]| {
            plan.marginals().position(|(theirs, other)| {
                std::ptr::eq(theirs, family) && other.by == by && family.is_on_rows(other)
            })
        };
        let (totals, by_home) = (sibling(&[]), sibling(&[home]).filter(|_| rows == PresentIn));
        for place in 0..plan.cells_of(&[rows]) {
            let passed = |table: usize, by| -> BTreeMap<u64, Draw> {
                let groups = plan.cells_of(&[by]);
                let cells = (0..groups).map(|it| (it, place * groups + it));
                let cells = cells.filter(|it| drawn.tables[table].people(it.1).is_some());
                cells.map(|it| (it.0, drawn.draw(table, it.1))).collect()
            };
            let parts = passed(table, by);
            let total = totals.map(|it| drawn.draw(it, place));
            let homes = match &of_authorities {
                _ if parts.is_empty() && total.is_none_or(|it| it.people.is_none()) => continue,
                Some(homes) => Rc::clone(homes),
                None if parts.is_empty() => continue,
                None => {
                    let mut districts = plan.codes.list(PresentIn).positions().iter();
                    let district = districts.position(|it| u64::from(*it) == place);
                    by_group(plan, home, |sector| plan.codes.ring(sector, district?).map(u32::from))
                }
            };
            all.push(Place {
                total,
                parts,
                from_homes: by_home.map_or_default(|it| passed(it, home)),
                homes,
                cut: drawn.tables[table].mechanism.cut(),
                is_with_bases: rows == PresentIn,
            });
        }
    }
    all
}

/// The homes of the covered sectors, by the group of each sector.
fn by_group(
    plan: &PrivatePlan,
    home: Dimension,
    group: impl Fn(usize) -> Option<u32>,
) -> Rc<BTreeMap<u64, Homes>> {
    let [sectors, homes] = [Sector, home].map(|it| plan.codes.list(it).positions());
    let mut all = BTreeMap::<u64, Homes>::new();
    for sector in (0..sectors.len()).filter(|it| sectors[*it] != NOWHERE && homes[*it] != NOWHERE) {
        if let Some(group) = group(sector) {
            all.entry(group.into()).or_default().add(usize::try_from(homes[sector]), &[sector]);
        }
    }
    Rc::new(all)
}

impl Place {
    /// The parts that stay, and the sum of the others if the total stays.
    ///
    /// The sum has the id of the cell that changes it: the smallest part that stays, or else the total.
    pub(super) fn known(&self, stays: Stays<'_>) -> Vec<Known> {
        let (mut known, mut hidden) = (Vec::new(), Homes::default());
        for (group, homes) in self.homes.iter() {
            match self.parts.get(group).filter(|it| stays(&it.id)) {
                Some(&draw) => {
                    known.push(Known {
                        homes: homes.clone(),
                        draw,
                        cells: [vec![draw.id], Vec::new()],
                    });
                }
                None => hidden.add(homes.all.iter().copied(), &homes.sectors),
            }
        }
        hidden.sectors.sort_unstable();
        // A total alone is tried beside the bases of its own family like any other part of them.
        let is_new = !(hidden.all.is_empty() || known.is_empty() && self.is_with_bases);
        if let Some(total) = self.total.filter(|it| is_new && stays(&it.id)) {
            let shown = || known.iter().map(|it| &it.draw);
            let taken: u64 = shown().filter_map(|it| it.people).sum();
            let draw = Draw {
                id: guard::smallest(shown(), stays).unwrap_or(total.id),
                people: total.people.map(|it| it.saturating_sub(taken)),
                margin: guard::squares(shown().chain([&total])).isqrt() + 1,
            };
            known.push(Known { homes: hidden, draw, cells: [vec![total.id], guard::ids(shown())] });
        }
        for Known { draw, .. } in &mut known {
            // Two families clip the same people differently: a quarter more does not distinguish them.
            let more = |people: u64| if self.is_with_bases { 1 } else { people.div_ceil(4) };
            draw.people = draw.people.map(|it| it + self.cut * more(it));
        }
        known
    }

    /// Its people from one home of the bases, if they passed their gate.
    pub(super) fn from(&self, home: usize) -> Option<Draw> {
        self.from_homes.get(&u64::try_from(home).ok()?).copied()
    }
}
