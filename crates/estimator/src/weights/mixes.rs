//! Moves the weight of a cell by what finer tables publish of its people.
//!
//! Example: a customer stands for 3.4 adults if young and else for 4, and a site's users are mostly young. Its table by
//! age gives the site 3.5 in the place of the usual 3.8. Its women and men have no table by age. They take the site's
//! factor of 3.5 / 3.8, or they would add up to more than the site. If its old people are too few to publish, the rest of its
//! total takes their weight of 4, and not the usual one.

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
    tilts: BTreeMap<Vec<&'sheet str>, Tilt>,
}

/// What the published parts of one cell say.
struct Tilt {
    factor: f64,
    hidden_share: f64,
}

/// The published parts of one cell.
#[derive(Default)]
struct Parts {
    people: Mass,
    /// All customers of their groups.
    groups: Mass,
}

/// A smaller rest of the customers has no weight that a subtraction could tell.
const REST_MIN: f64 = 0.02;

/// Nor is it taken to be over so many times as large or small as that of the whole.
const REST_TIMES_MAX: f64 = 3.0;

impl<'sheet> Mix<'sheet> {
    /// That of a cell of the coarser table, or of a part of such a cell.
    pub fn factor(&self, row: &'sheet Row) -> f64 {
        self.tilts.get(&labels(row, &self.by)).map_or(1.0, |tilt| tilt.factor)
    }

    /// The share of that cell's people who are in no published part.
    pub fn hidden_share(&self, row: &'sheet Row) -> f64 {
        self.tilts.get(&labels(row, &self.by)).map_or(1.0, |tilt| tilt.hidden_share)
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
    let mut mixes = of_parts(table, tables, &mut known, inherits);
    let undivided = table.by.iter().filter(|(_, key)| !key.partitions_people());
    let is_whole = |other: &&Table<'_>| {
        !other.is_remainder && other.by != table.by && other.by.iter().eq(undivided.clone())
    };
    if let Some(whole) = tables.iter().find(is_whole).filter(|_| inherits) {
        mixes.extend(of_parts(whole, tables, &mut known, inherits));
    }
    mixes
}

/// Those of the finer tables whose attributes are not `known` yet, the table with most cells first. Stored answers
/// that are of an earlier version keep the usual weight for their hidden parts.
fn of_parts<'sheet>(
    whole: &Table<'sheet>,
    tables: &[Table<'sheet>],
    known: &mut BTreeSet<Dimension>,
    is_current: bool,
) -> Vec<Mix<'sheet>> {
    let is_finer = |table: &&Table<'_>| {
        !table.is_remainder
            && !table.rows.is_empty()
            && whole.by.iter().all(|key| table.by.contains(key))
    };
    let mut finer: Vec<&Table<'_>> = tables.iter().filter(is_finer).collect();
    // A table by two attributes hides more than one by each.
    finer.sort_by_key(|table| {
        (is_current.then_some(table.by.len()), std::cmp::Reverse(table.rows.len()))
    });
    let mut mixes = Vec::new();
    for table in finer {
        let added: Vec<Dimension> =
            table.by.iter().filter(|key| !whole.by.contains(key)).map(|(_, key)| *key).collect();
        let is_new = |key: &Dimension| key.partitions_people() && !known.contains(&attribute(*key));
        if added.is_empty() || !added.iter().all(is_new) {
            continue;
        }
        known.extend(added.iter().copied().map(attribute));
        let mut parts = BTreeMap::<_, Parts>::new();
        for (_, row, weight) in &table.rows {
            if let Some((people, weight)) = row.people.map(Ratio::from).zip(*weight) {
                let parts = parts.entry(labels(row, &whole.by)).or_default();
                parts.people += Mass::of(people.value, people.value * weight.value);
                parts.groups += Mass::of(weight.customers, weight.customers * weight.value);
            }
        }
        // The hidden homes of a place's visitors are not the rest of its own customers.
        let knows_rest = is_current && !added.iter().any(|key| key.is_home());
        let tilts = whole.rows.iter().filter_map(|(_, row, weight)| {
            let (labels, Parts { people, groups }) = parts.remove_entry(&labels(row, &whole.by))?;
            let (weight, all) = ((*weight)?, Ratio::from(row.people?).value);
            let (hidden, others) =
                ((all - people.customers).max(0.0), weight.customers - groups.customers);
            let of_hidden = if knows_rest && others > REST_MIN * weight.customers {
                ((weight.customers - groups.adults / weight.value) / others)
                    .clamp(REST_TIMES_MAX.recip(), REST_TIMES_MAX)
            } else {
                1.0
            };
            let factor =
                (people.adults / weight.value + of_hidden * hidden) / (people.customers + hidden);
            Some((labels, Tilt { factor, hidden_share: hidden / all }))
        });
        mixes.push(Mix { added, by: whole.by.clone(), tilts: tilts.collect() });
    }
    mixes
}

#[cfg(test)]
mod tests {
    use publication::Estimate;

    use super::super::Weight;
    use super::*;

    #[test]
    fn the_people_of_hidden_ages_have_the_weight_of_those_ages() {
        // 6,000 young customers stand for 2 adults each, and 2,000 old ones for 6. A site has 900 and 100 of them.
        let row = |age: &str, value: i64| Row {
            labels: ["a.example".into(), age.into()].into(),
            people: Some(Estimate { value, lo: value, hi: value, near_threshold: false }),
            level: "table".into(),
            sums: [].into(),
            quantiles: [].into(),
            shares: publication::Shares::default(),
            bias: 0,
        };
        let rows = [row("all", 1_000), row("18-24", 900)];
        let table = |position: usize, value, customers| Table {
            by: [Dimension::Site, Dimension::AgeBand]
                .into_iter()
                .enumerate()
                .take(position + 1)
                .collect(),
            is_remainder: false,
            rows: vec![(
                position,
                &rows[position],
                Some(Weight {
                    value,
                    noise: 0.0,
                    spread: 0.0,
                    guess_error: 0.0,
                    customers,
                    unserved: 0.0,
                }),
            )],
        };
        let tables = [table(0, 3.0, 8_000.0), table(1, 2.0, 6_000.0)];
        let adults = |is_current| {
            format!("{:.0}", 3_000.0 * of(&tables[0], &tables, is_current)[0].factor(&rows[0]))
        };
        assert_eq!([adults(true), adults(false)], ["2400", "2100"]);
    }
}
