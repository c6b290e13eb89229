//! Refuses a wide census whose missing adults may be in a column that is not understood.
//!
//! A table may leave ages out, and may have numbers that count no residents. Both together are refused if those numbers
//! could fill the gap to the total, or if no total tells.

use error::{Code, Error, Result};
use reference::Gender;

use super::Figure;
use super::age_profile::british;
use super::ages::{ADULT, Ages, ByYear};
use super::heading::Count;
use super::totals::DIFFERENCE_MAX;

/// 85: tables end their ages in many ways above it, and few people are older.
const OLD: u8 = 85;

/// A column of numbers that is not read.
pub struct UnreadColumn<'header> {
    pub name: &'header str,
    /// Over the rows that are checked.
    pub sum: f64,
}

/// Whether a table has columns by age, but none for some age of adults.
pub fn lacks_adults(counts: &[Count]) -> bool {
    let by_age = || counts.iter().filter(|count| count.is_by_age());
    let has = |gender, year| {
        let of_gender = by_age().filter(|count| count.gender.is_none() || count.gender == gender);
        of_gender.filter_map(|count| count.ages).any(|ages| ages.contains(year))
    };
    by_age().any(|count| (ADULT..=OLD).any(|year| !has(count.gender, year)))
}

/// Checks the figures of some rows of a table that [`lacks_adults`].
///
/// # Errors
/// `I32` naming the columns that may have them.
pub fn check(rows: &[Vec<Figure>], mut unread: Vec<UnreadColumn<'_>>) -> Result<()> {
    let profile = british();
    let people = |is_wanted: fn(Ages) -> bool| -> f64 {
        rows.iter().map(|row| people_in(row, is_wanted, &profile)).sum()
    };
    let total = people(|ages| ages == Ages::ALL);
    let gap = total - people(|ages| ages != Ages::ALL);
    let mut lack = "has no column for some ages of adults".to_owned();
    if total > 0.0 {
        let margin = DIFFERENCE_MAX * gap;
        unread.retain(|column| column.sum <= gap + margin);
        let could_fill = unread.iter().map(|column| column.sum).sum::<f64>() >= gap - margin;
        if gap <= DIFFERENCE_MAX * total || !could_fill {
            return Ok(());
        }
        if unread.iter().any(|column| column.sum >= gap - margin) {
            unread.retain(|column| column.sum >= gap - margin);
        }
        lack = format!("has ages that fall {:.0} % short of its totals", 100.0 * gap / total);
    }
    if unread.is_empty() {
        return Ok(());
    }
    let names: Vec<String> = unread.iter().map(|column| format!("`{:.80}`", column.name)).collect();
    let what = format!(
        "the census {lack}, and numbers under a name that is not understood: {:.300}",
        names.join(", ")
    );
    Err(Error::input(Code::I32, what)
        .allowed("names such as `Aged 16 to 24` and `f_65+`, with any note in brackets")
        .remedy("rename each such column if it counts residents of some ages, and else remove it; nothing of this batch was loaded"))
}

/// The people of a row's newest year in the figures of some ages, whether it gives them by gender or for all.
fn people_in(row: &[Figure], is_wanted: fn(Ages) -> bool, profile: &[f64]) -> f64 {
    let newest = row.iter().map(|figure| figure.key.year).max().flatten();
    let of = |gender: Option<Gender>| {
        let figures = row.iter().filter(|Figure { key, .. }| {
            key.year == newest && key.gender == gender && is_wanted(key.ages)
        });
        ByYear::of(figures, profile).people()
    };
    of(None).max(Gender::ALL.into_iter().map(|gender| of(Some(gender))).sum())
}
