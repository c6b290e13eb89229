//! What the vault holds, day by day and class by class, for the operator to see what is missing.
//!
//! Counts are exact, like those of the quality reports, but counts below a quorum are withheld. The hours are those in
//! which a quorum was seen among the first people of a day: ordinals are unrelated to who people are, so this sample is
//! representative.

use std::collections::BTreeMap;

use arrow::array::{UInt8Array, UInt32Array};
use jiff::civil::Date;
use privacy::QUORUM;
use publication::Period;
use serde::Serialize;

use crate::vault::manifest::{PeriodRecord, TableRecord};
use crate::vault::table::{Source, Table};
use crate::vault::{Vault, table};
use error::Result;

/// 131,072 rows of a day are sampled for its hours.
const ROWS_SEEN: usize = 1 << 17;

/// What is held of one period.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Holding {
    /// The period, `2026-10`.
    pub period: String,
    /// People of the period; none when fewer than a quorum.
    pub people: Option<u64>,
    /// Files that were loaded, by mapping.
    pub files: BTreeMap<String, usize>,
    /// What people did, by class of source.
    pub classes: Vec<ClassDays>,
    /// Days that have events but no stays, as `--replace` takes them.
    pub without_stays: Vec<String>,
}

/// The days that are loaded of one class.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ClassDays {
    /// `events` or `web`.
    pub class: &'static str,
    /// Days of the month.
    pub days_in_period: usize,
    /// Days that are sealed, ascending.
    pub days: Vec<DayHeld>,
    /// Days that are not, as `--days` takes them.
    pub missing: Vec<String>,
    /// Rows that wait for their day; none when fewer than a quorum, or none at all.
    pub waiting: Option<u64>,
}

/// One sealed day.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct DayHeld {
    /// ISO date.
    pub day: String,
    /// Rows sealed; none when fewer than a quorum.
    pub rows: Option<u64>,
    /// The first local hour in which a quorum was seen.
    pub first_hour: Option<u8>,
    /// The last.
    pub last_hour: Option<u8>,
}

impl Vault {
    /// What is held of every period, ascending.
    ///
    /// # Errors
    /// `F10` when the vault is damaged.
    pub fn holdings(&self) -> Result<Vec<Holding>> {
        let periods = self.manifest.periods.iter();
        periods.map(|(period, record)| self.holding(period.parse()?, record)).collect()
    }

    fn holding(&self, period: Period, record: &PeriodRecord) -> Result<Holding> {
        let mut files = BTreeMap::new();
        for loaded in &record.loaded {
            *files.entry(loaded.mapping.clone()).or_default() += 1;
        }
        let lacks_stays = |day: &Date| {
            let day = day.to_string();
            record.presence.days.contains_key(&day) && !record.stay.days.contains_key(&day)
        };
        Ok(Holding {
            period: period.to_string(),
            people: quorum(record.customers().into()),
            files,
            classes: vec![
                self.class(period, "events", &record.presence)?,
                self.class(period, "web", &record.visit)?,
            ],
            without_stays: spans(period.days().filter(lacks_stays)),
        })
    }

    fn class(&self, period: Period, class: &'static str, held: &TableRecord) -> Result<ClassDays> {
        let day = |(day, stored)| {
            let path = self.table(stored)?;
            let (first_hour, last_hour) = hours(&path)?.unzip();
            let rows = quorum(table::row_count(&path)?);
            Ok(DayHeld { day: String::clone(day), rows, first_hour, last_hour })
        };
        let waiting =
            held.held.as_ref().map(|it| table::row_count(&self.table(it)?)).transpose()?;
        Ok(ClassDays {
            class,
            days_in_period: period.days().count(),
            days: held.days.iter().map(day).collect::<Result<_>>()?,
            missing: spans(period.days().filter(|it| !held.days.contains_key(&it.to_string()))),
            waiting: waiting.and_then(quorum),
        })
    }
}

/// A count, unless it is below a quorum.
fn quorum(count: u64) -> Option<u64> {
    (count >= QUORUM.into()).then_some(count)
}

/// The first and last hour in which a quorum of the first people of a day was seen.
fn hours(path: &Table) -> Result<Option<(u8, u8)>> {
    // Rows are sorted by person: a person who recurs in an hour is the last one seen in it.
    let mut seen = [(0_u32, None); 24];
    Source::from(path).read_first(ROWS_SEEN, |batch| {
        let persons: &UInt32Array = table::column(batch, 0, path)?;
        let hours: &UInt8Array = table::column(batch, 2, path)?;
        // Counts of other web records have the hour 24.
        for (person, hour) in persons.values().iter().zip(hours.values()) {
            if let Some((people, last)) = seen.get_mut(usize::from(*hour))
                && *last != Some(*person)
            {
                (*people, *last) = (*people + 1, Some(*person));
            }
        }
        Ok(())
    })?;
    let mut full = (0_u8..).zip(seen).filter(|it| it.1.0 >= QUORUM).map(|it| it.0);
    let first = full.next();
    Ok(first.map(|first| (first, full.last().unwrap_or(first))))
}

/// Days as `2026-10-08..2026-10-31`, one alone as `2026-10-08`.
pub fn spans(days: impl Iterator<Item = Date>) -> Vec<String> {
    let mut spans: Vec<(Date, Date)> = Vec::new();
    for day in days {
        match spans.last_mut() {
            Some(span) if span.1.tomorrow().is_ok_and(|it| it == day) => span.1 = day,
            _ => spans.push((day, day)),
        }
    }
    let text = |(first, last): (Date, Date)| {
        if first == last { first.to_string() } else { format!("{first}..{last}") }
    };
    spans.into_iter().map(text).collect()
}
