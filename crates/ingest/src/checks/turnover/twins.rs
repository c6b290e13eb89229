//! The turnover of a customer list: known people are missing, and their twins are new.
//!
//! A list may come in parts, so missing and new people alone mean nothing. But other people differ by chance: where 40
//! missing women of one age live in a sector, 33 or 48 new ones do. Under a new key they are 40 again, and so in every
//! group. Pearson's χ² of the two sets is then near 0, where chance makes it about the number of groups.

use std::collections::BTreeMap;

use arrow::array::UInt32Array;
use error::Result;
use roaring::RoaringBitmap;
use vault::people::Attributes;
use vault::table::{self, Table, column};

/// With 12 groups, chance gives less than a sixth of the expected χ² about once in a thousand lists; with more, less often.
const GROUPS_MIN: f64 = 12.0;
const SHARE_OF_CHANCE_MAX: f64 = 1.0 / 6.0;

/// 25 people under two ids each make a group.
const PEOPLE_MIN: u64 = 25;

#[derive(Default)]
struct Counts {
    missing: f64,
    new: f64,
}

/// Whether the `new` persons are the `missing` ones again; `people` are the tables of all of them.
///
/// # Errors
/// `F10` when a table is damaged.
pub fn renamed_customers(
    people: &[Table],
    missing: &RoaringBitmap,
    new: &RoaringBitmap,
) -> Result<bool> {
    let (fewer, more) = (missing.len().min(new.len()), missing.len().max(new.len()));
    // Churn may add a quarter to either.
    if fewer < PEOPLE_MIN || 4 * more > 5 * fewer {
        return Ok(false);
    }
    let (mut groups, mut all) = (BTreeMap::<_, Counts>::new(), Counts::default());
    for file in people {
        table::read(file, |rows| {
            let persons: &UInt32Array = column(rows, 0, file)?;
            for (person, traits) in persons.values().iter().zip(Attributes::of(rows, file)?) {
                let (is_missing, is_new) = (missing.contains(*person), new.contains(*person));
                if is_missing || is_new {
                    for counts in
                        [groups.entry((traits.sector, traits.bins)).or_default(), &mut all]
                    {
                        counts.missing += f64::from(is_missing);
                        counts.new += f64::from(is_new);
                    }
                }
            }
            Ok(())
        })?;
    }
    let (mut chi_squared, mut group_count) = (0.0, 0.0);
    for group in groups.values() {
        let difference = group.missing / all.missing - group.new / all.new;
        chi_squared += difference.powi(2) * all.missing * all.new / (group.missing + group.new);
        group_count += 1.0;
    }
    Ok(group_count >= GROUPS_MIN && chi_squared < SHARE_OF_CHANCE_MAX * (group_count - 1.0))
}
