//! Moves the weight of a cell by what finer tables publish of its people.
//!
//! Example: a customer stands for 3.4 adults if young and else for 4, and a site's users are mostly young. Its table by
//! age gives the site 3.5 in the place of the usual 3.8. Its women and men have no table by age. They take the site's
//! factor of 3.5 / 3.8, or they would add up to more than the site.

use std::collections::{BTreeMap, BTreeSet};

use publication::dimension::Dimension;
use publication::{Ratio, Row};

use super::homes::Mass;
use super::{Table, labels};

/// What one finer table does to the weights of a coarser one.
pub(super) struct Mix<'sheet> {
    /// The attributes that it adds.
    pub added: Vec<Dimension>,
    /// The keys of the coarser table, with their positions in a row.
    by: Vec<(usize, Dimension)>,
    /// By the labels in those keys.
    factors: BTreeMap<Vec<&'sheet str>, f64>,
}

impl<'sheet> Mix<'sheet> {
    /// That of a cell of the coarser table, or of a part of such a cell.
    pub fn factor(&self, row: &'sheet Row) -> f64 {
        self.factors.get(&labels(row, &self.by)).copied().unwrap_or(1.0)
    }
}

/// All levels of home are one attribute, and so are both lists of genders.
fn attribute(key: Dimension) -> Dimension {
    match key {
        Dimension::GenderPlus => Dimension::Gender,
        home if home.is_home() => Dimension::Sector,
        other => other,
    }
}

/// The mixes of a table: at most one for each of home, gender and age band. With `inherits`, one that divides the people
/// of another table also gets the mixes of that whole.
pub(super) fn of<'sheet>(
    table: &Table<'sheet>,
    tables: &[Table<'sheet>],
    inherits: bool,
) -> Vec<Mix<'sheet>> {
    if table.is_remainder {
        return Vec::new();
    }
    let mut known = table.by.iter().map(|(_, key)| attribute(*key)).collect();
    let mut mixes = of_parts(table, tables, &mut known);
    let undivided = table.by.iter().filter(|(_, key)| !key.partitions_people());
    let is_whole = |other: &&Table<'_>| {
        !other.is_remainder && other.by != table.by && other.by.iter().eq(undivided.clone())
    };
    if let Some(whole) = tables.iter().find(is_whole).filter(|_| inherits) {
        mixes.extend(of_parts(whole, tables, &mut known));
    }
    mixes
}

/// Those of the finer tables whose attributes are not `known` yet, the table with most cells first.
fn of_parts<'sheet>(
    whole: &Table<'sheet>,
    tables: &[Table<'sheet>],
    known: &mut BTreeSet<Dimension>,
) -> Vec<Mix<'sheet>> {
    let is_finer = |table: &&Table<'_>| {
        !table.is_remainder
            && !table.rows.is_empty()
            && whole.by.iter().all(|key| table.by.contains(key))
    };
    let mut finer: Vec<&Table<'_>> = tables.iter().filter(is_finer).collect();
    finer.sort_by_key(|table| std::cmp::Reverse(table.rows.len()));
    let mut mixes = Vec::new();
    for table in finer {
        let added: Vec<Dimension> =
            table.by.iter().filter(|key| !whole.by.contains(key)).map(|(_, key)| *key).collect();
        let is_new = |key: &Dimension| key.partitions_people() && !known.contains(&attribute(*key));
        if added.is_empty() || !added.iter().all(is_new) {
            continue;
        }
        known.extend(added.iter().copied().map(attribute));
        let mut parts = BTreeMap::<_, Mass>::new();
        for (_, row, weight) in &table.rows {
            if let Some((people, weight)) = row.people.map(Ratio::from).zip(*weight) {
                *parts.entry(labels(row, &whole.by)).or_default() +=
                    Mass::of(people.value, people.value * weight.value);
            }
        }
        let factors = whole.rows.iter().filter_map(|(_, row, weight)| {
            let (labels, parts) = parts.remove_entry(&labels(row, &whole.by))?;
            // People of hidden parts keep the assumed mix.
            let rest = (Ratio::from(row.people?).value - parts.customers).max(0.0);
            Some((labels, (parts.adults / (*weight)?.value + rest) / (parts.customers + rest)))
        });
        mixes.push(Mix { added, by: whole.by.clone(), factors: factors.collect() });
    }
    mixes
}
