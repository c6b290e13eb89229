//! Tables by a non-nested geography, such as authorities that cut across districts.
//!
//! (1) A cell of such a table is a sum of sectors. (2) The rest of a published total of the lattice is that total minus
//! its published sectors and subtotals; each unpublished sector is in the rest of the finest published total that
//! contains it. (3) A cell that holds all or none of every rest follows from what the lattice publishes. Any other is
//! *telling*, and stays only for its noise. (4) It is suppressed if it nearly equals one of its parts, or a cell that contains it.
//! Proof: ../../release.md.

use std::collections::{BTreeMap, BTreeSet};

use privacy::residual::CellId;
use publication::dimension::Dimension;

use super::guard::Drawn;
use crate::release::structure::cell_index::{CellIndex, wide};
use planning::plan::Marginal;

/// Each non-nested table, with the nested ones that have its other groups: that by sector first, or none without it.
pub(in crate::release) fn tables(
    index: &CellIndex<'_>,
) -> impl Iterator<Item = (usize, Vec<usize>)> {
    let groups =
        |it: &Marginal| it.by.iter().copied().filter(|it| !it.is_home()).collect::<BTreeSet<_>>();
    let all = index.tables.iter().enumerate();
    all.clone().filter(|(_, it)| it.0.is_non_nested(it.1)).map(move |(at, (family, own))| {
        let alike = all.clone().filter(|(_, (of, it))| {
            std::ptr::eq(*of, *family)
                && family.is_on_rows(it) == family.is_on_rows(own)
                && !family.is_non_nested(it)
                && groups(it) == groups(own)
        });
        let home = |it: &Marginal| it.by.iter().copied().find(|it| it.is_home());
        let mut places: Vec<_> = alike.filter_map(|it| Some((it.0, home(it.1.1)?))).collect();
        // The finest first: nothing else lies inside it.
        let levels: Vec<Dimension> = places.iter().map(|it| it.1).collect();
        places.sort_by_key(|it| levels.iter().filter(|of| of.is_within(it.1)).count());
        let has_sectors = levels.contains(&Dimension::Sector);
        (at, places.into_iter().filter(|_| has_sectors).map(|it| it.0).collect())
    })
}

/// The non-nested cells that do not follow from cells of the lattice, once some are `gone`.
pub(in crate::release) fn telling(drawn: &Drawn<'_>, gone: &BTreeSet<CellId>) -> BTreeSet<CellId> {
    let (index, mut telling) = (drawn.index, BTreeSet::new());
    let stays = |id: &CellId| drawn.people(*id).is_some() && !gone.contains(id);
    for (at, nested) in tables(index).filter(|it| !drawn.tables[it.0].cells.is_empty()) {
        let Some((&sectors, wholes)) = nested.split_first() else {
            telling.extend(drawn.shown(at));
            continue;
        };
        let around = |table: usize| {
            let nesting = index.nesting(table, sectors);
            move |sector| Some(index.cell(table, nesting.whole_of(sector)?))
        };
        let (own, wholes) = (around(at), wholes.iter().map(|it| around(*it)).collect::<Vec<_>>());
        let mut rests = BTreeMap::<CellId, BTreeSet<CellId>>::new();
        let all = 0..wide(index.ids[sectors].len());
        for sector in all.filter(|it| !stays(&index.cell(sectors, *it))) {
            match wholes.iter().filter_map(|it| it(sector)).find(stays) {
                Some(whole) => rests.entry(whole).or_default().extend(own(sector)),
                None => telling.extend(own(sector)),
            }
        }
        telling.extend(rests.into_values().filter(|it| it.len() > 1).flatten());
    }
    telling.retain(stays);
    telling
}

/// The non-nested cells that differ too little from one of their parts, or from a cell that contains them.
pub(in crate::release) fn nearly_another(
    drawn: &Drawn<'_>,
    gone: &BTreeSet<CellId>,
) -> Vec<CellId> {
    let across: Vec<usize> = tables(drawn.index).map(|it| it.0).collect();
    let is_across = |id: &CellId| across.contains(&drawn.index.place(*id).0);
    let pairs = (!across.is_empty()).then(|| drawn.index.containments(drawn.tables));
    let pairs =
        pairs.into_iter().flatten().filter(|it| !gone.contains(&it.0) && !gone.contains(&it.1));
    let failing = pairs.filter_map(|(whole, part)| {
        [part, whole].into_iter().find(is_across).filter(|_| !drawn.are_apart(whole, part))
    });
    failing.collect()
}
