//! Counts the values of a column that cannot be read, and describes them without disclosing them.
//!
//! A wrongly mapped column may hold identifiers, so a report shows only the shape of a value. The exception is a short
//! word in a column of codes or flags that occurs at least three times.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::record::schema::Kind;

/// 1,000 locations per reason: enough to find the cause.
pub const EXAMPLES_MAX: usize = 1_000;

/// The description of a date or time outside the plausible range.
pub const BEYOND: &str = "a time outside the calendar's range";

/// The description of a time that no clock of the zone showed.
pub const NO_HOUR: &str = "an hour skipped by summer time";

/// 64 different words or shapes of a column are kept apart.
const LOOKS_MAX: usize = 64;

/// Values of a column that are there and cannot be read.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Unreadable {
    /// How many.
    pub count: u64,
    /// The numbers of the first rows, from 1.
    pub rows: Vec<u64>,
    /// How they look, and how often.
    looks: BTreeMap<String, u64>,
}

impl Unreadable {
    /// Counts a value in the row with this number.
    pub fn add(&mut self, kind: Kind, row: u64, value: &str) {
        self.count += 1;
        if self.rows.len() < EXAMPLES_MAX {
            self.rows.push(row);
        }
        let digits = value.chars().filter(char::is_ascii_digit).count();
        let is_word = matches!(kind, Kind::Code(_) | Kind::Flag)
            && value.chars().count() <= 16
            && digits <= 2;
        let look = match value {
            // Described in our own words.
            NO_HOUR | BEYOND => value.to_owned(),
            value if is_word => format!("\"{}\"", value.trim()),
            value => shape(value),
        };
        self.look(look, 1);
    }

    /// Whether a word is among them.
    #[must_use]
    pub fn has_word(&self, word: &str) -> bool {
        self.looks.keys().any(|it| it.trim_matches('"').eq_ignore_ascii_case(word))
    }

    fn look(&mut self, look: String, count: u64) {
        if self.looks.len() < LOOKS_MAX || self.looks.contains_key(&look) {
            *self.looks.entry(look).or_default() += count;
        }
    }

    /// Adds the values of another part or file.
    pub fn join(&mut self, other: &Self) {
        self.count += other.count;
        self.rows.extend(&other.rows);
        self.rows.sort_unstable();
        self.rows.truncate(EXAMPLES_MAX);
        for (look, count) in &other.looks {
            self.look(look.clone(), *count);
        }
    }

    /// How the most frequent ones look: words that come three times or more as they are, since a rare one may be
    /// somebody's name in the wrong column; else with 9 for a digit and a for a letter.
    #[must_use]
    pub fn looks_like(&self, most: usize) -> Vec<String> {
        let mut looks: BTreeMap<String, u64> = BTreeMap::new();
        for (look, count) in &self.looks {
            let is_rare = look.starts_with('"') && *count < 3;
            *looks
                .entry(if is_rare { shape(look.trim_matches('"')) } else { look.clone() })
                .or_default() += count;
        }
        let mut looks: Vec<(String, u64)> = looks.into_iter().collect();
        looks.sort_by_key(|it| std::cmp::Reverse(it.1));
        looks.into_iter().take(most).map(|it| it.0).collect()
    }
}

/// How a value looks, without what it says: digits become 9, letters a and A.
#[must_use]
pub fn shape(text: &str) -> String {
    let sign = |it: char| match it {
        _ if it.is_numeric() => '9',
        _ if it.is_uppercase() => 'A',
        _ if it.is_alphabetic() => 'a',
        _ if it.is_control() => ' ',
        other => other,
    };
    let shape: String = text.trim().chars().take(24).map(sign).collect();
    if text.trim().chars().count() > 24 { shape + "…" } else { shape }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_shape_shows_how_a_value_looks_and_not_what_it_says() {
        assert_eq!(shape("30/09/2026"), "99/99/9999");
        assert_eq!(shape(" 30-Sep-26 "), "99-Aaa-99");
        assert_eq!(shape("ana.garcía@example.org and more"), "aaa.aaaaaa@aaaaaaa.aaa a…");
    }
}
