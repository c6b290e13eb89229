//! The columns of released tables that hold a day or a period as a text.
//!
//! They compare as a column of dates would, a month as its first day. A text in another spelling would sort wrongly:
//! `2026-10-05 00:00:00` after `2026-10-05`, and `2026-09-01` after `2026-09`. So it is first written as the column's
//! own values are, which is called its *label*. `server/src/time_texts.rs` has the same rule for PostgreSQL.

use crate::schema::dates::date_part_of;

/// The words that PostgreSQL takes for dates.
#[doc(hidden)]
pub const DAYS_IN_WORDS: [&str; 7] =
    ["now", "today", "tomorrow", "yesterday", "epoch", "infinity", "-infinity"];

/// What such a column holds.
#[doc(hidden)]
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum TimeText {
    /// `2026-10-05`, or `all` where a level is not by day.
    Day,
    /// `2026-10`.
    Month,
    /// Periods of several lengths, such as `2026-W41` and `2026-Q4`, which no date can stand for.
    Span,
}

impl TimeText {
    /// All three.
    pub const ALL: [Self; 3] = [Self::Day, Self::Month, Self::Span];

    /// What a column of text holds, in a released table or a view of estimates.
    #[must_use]
    pub fn of(table: &str, column: &str) -> Option<Self> {
        match column {
            "day" => Some(Self::Day),
            "period" if !table.ends_with("_combined") => Some(Self::Month),
            "period" | "against" => Some(Self::Span),
            _ => None,
        }
    }

    /// How the names of its functions in PostgreSQL begin.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Day => "day",
            Self::Month => "month",
            Self::Span => "span",
        }
    }

    /// The label of a text; `None` if the comparison must be refused.
    pub(crate) fn label(self, text: &str) -> Option<&str> {
        let Some(date) = date_part_of(text) else {
            return (self == Self::Span || sorts_as_written(text)).then_some(text);
        };
        match self {
            Self::Day => Some(date),
            // Any later day sorts between its month and the next.
            Self::Month => Some(date.strip_suffix("-01").unwrap_or(date)),
            Self::Span => None,
        }
    }
}

/// Whether a text is no date at all, or a year, a month, a week or a quarter.
fn sorts_as_written(text: &str) -> bool {
    let shape = text.replace(|letter: char| letter.is_ascii_digit(), "0");
    let names_day = DAYS_IN_WORDS.contains(&text.trim().to_ascii_lowercase().as_str());
    !shape.contains('0') && !names_day
        || ["0000", "0000-", "0000-00", "0000-W00", "0000-Q0"].contains(&&*shape)
}
