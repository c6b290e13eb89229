//! The canonical form of conditions: all ways to select the same people and rows give the same question.
//!
//! Home places select sectors; sites, brands and categories select sites. For each of the two, the intersection of the
//! conditions is expressed once: by a grouped dimension if that can express it, otherwise by the dimension that needs
//! the fewest bins (the coarsest on a tie). Selecting a whole list is the same as no condition; selecting none of it
//! matches nobody. Reads only public lists. Source: privacy model §8 (canonical).

use std::collections::BTreeSet;

use publication::JointFilter;
use publication::dimension::{CodeList, Codes, Dimension, NOWHERE};

use super::question::Question;

/// Dimensions whose bins group the same underlying values of the vault, the coarsest first; brands cut across the others.
fn alike() -> [Vec<Dimension>; 2] {
    let homes = Dimension::homes().into_iter().rev().collect();
    [
        homes,
        [&[Dimension::Category, Dimension::Site, Dimension::Brand], Dimension::OWNER.as_slice()]
            .concat(),
    ]
}

/// The question with its conditions in their canonical form.
#[must_use]
pub fn canonical(question: &Question, codes: &Codes) -> Question {
    let mut own = confined(question, codes);
    fix(&mut own);
    // A dimension that is no longer a column can also be expressed by the fewest bins.
    if own.constants.is_empty() { own } else { confined(&own, codes) }
}

/// The question with its conditions merged.
pub fn confined(question: &Question, codes: &Codes) -> Question {
    let mut own = question.clone();
    for alike in alike() {
        let conditions: Vec<_> = alike
            .iter()
            .filter_map(|it| Some((codes.list(*it), own.filters.get(it)?.clone())))
            .collect();
        let joint = own.selection.joint.as_ref();
        let joint = joint.filter(|it| it.dimensions().all(|it| alike.contains(&it)));
        if conditions.is_empty() && joint.is_none() {
            continue;
        }
        let mut chosen = chosen(&conditions, codes.list(alike[0]).positions().len());
        let is_joint = joint.inspect(|it| restrict(&mut chosen, it, codes)).is_some();
        let is_grouped = |it: &Dimension| question.sets.iter().any(|set| set.contains(it));
        let named = |it: &Dimension| Some((*it, named(codes.list(*it), &chosen)?));
        let grouped = alike.iter().filter(|it| is_grouped(it)).find_map(named);
        // Lists outside the hash come last, so that a question keeps its form when brands change or a level is added.
        let size = |it: &(Dimension, Named)| (!it.0.facts().is_hashed, it.1.bins.len());
        let fewest = || alike.iter().filter_map(named).min_by_key(size);
        // Only conditions on both a brand and a site that changes its brand need two dimensions; they remain.
        let Some((dimension, Named { bins, is_all })) = grouped.or_else(fewest) else { continue };
        own.filters.retain(|it, _| !alike.contains(it));
        own.selection.joint.take_if(|_| is_joint);
        own.nothing |= bins.is_empty();
        if !is_all {
            own.filters.insert(dimension, bins);
        }
    }
    own
}

/// Removes from the only grouping set each dimension that the conditions fix to one bin; the question stays equivalent.
fn fix(question: &mut Question) {
    if question.sets.len() != 1 {
        return;
    }
    let Some(set) = question.sets.pop_first() else { return };
    let constant = |it: &Dimension| {
        let bins = question.filters.get(it).filter(|_| !it.partitions_people())?;
        let (Some(bin), 1) = (bins.first(), bins.len()) else { return None };
        Some((*it, bin.clone()))
    };
    question.constants = set.iter().filter_map(constant).collect();
    let rest = set.into_iter().filter(|it| !question.constants.contains_key(it)).collect();
    question.sets.insert(rest);
}

/// For each value of the vault, whether all conditions hold for it.
fn chosen(confined: &[(&CodeList, BTreeSet<String>)], length: usize) -> Vec<bool> {
    let mut chosen = vec![true; length];
    for (list, bins) in confined {
        let holds: Vec<bool> = list.labels().iter().map(|it| bins.contains(it)).collect();
        for (value, position) in chosen.iter_mut().zip(list.positions()) {
            *value &= at(*position).and_then(|it| holds.get(it)).copied().unwrap_or(false);
        }
    }
    chosen
}

/// Leaves the values of the vault for which a joint filter holds, whose dimensions all group these values.
fn restrict(chosen: &mut [bool], joint: &JointFilter, codes: &Codes) {
    let lists: Vec<_> = joint.axes.iter().map(|it| codes.list(it.dimension).merged(it)).collect();
    for (value, chosen) in chosen.iter_mut().enumerate() {
        let combination = lists.iter().try_fold(0, |before, list| {
            Some(before * list.labels().len() + at(*list.positions().get(value)?)?)
        });
        let combination = combination.and_then(|it| u64::try_from(it).ok());
        *chosen &= combination.is_some_and(|it| JointFilter::holds(&joint.edges, it));
    }
}

/// Values as bins of one dimension.
struct Named {
    bins: BTreeSet<String>,
    is_all: bool,
}

/// The bins that contain exactly the selected values; `None` if a bin contains both selected and other values.
fn named(list: &CodeList, chosen: &[bool]) -> Option<Named> {
    let mut holds: Vec<Option<bool>> = vec![None; list.labels().len()];
    for (position, chosen) in list.positions().iter().zip(chosen) {
        // A value that is not on a list appears in no row of an answer.
        let Some(bin) = at(*position).and_then(|it| holds.get_mut(it)) else { continue };
        if *bin.get_or_insert(*chosen) != *chosen {
            return None;
        }
    }
    let bins = list.labels().iter().zip(&holds).filter(|it| *it.1 == Some(true));
    let bins = bins.map(|it| it.0.clone()).collect();
    Some(Named { bins, is_all: !holds.contains(&Some(false)) })
}

fn at(position: u32) -> Option<usize> {
    usize::try_from(position).ok().filter(|_| position != NOWHERE)
}
