//! The table of visits, and how sorted web records become its rows, one person and day at a time.

use std::path::Path;
use std::sync::Arc;

use arrow::array::{ArrayRef, RecordBatch, UInt8Array, UInt16Array, UInt32Array};
use arrow::datatypes::DataType;
use reference::SiteList;

use super::SealedRows;
use super::attention::{Attention, Hit, settle_durations};
use super::burst::Attribution;
use super::day::DayTable;
use super::session::{Visit, append_visits};
use crate::record::calendar::Calendar;
use crate::record::sort_key::{Key, Row, person_of};
use crate::web::call::{Call, Role};
use error::Result;
use vault::table::column;
use vault::visit::{NO_HOUR, Records};

/// Visits of people to sites, and the counts of their other records.
pub struct VisitTable;

impl DayTable for VisitTable {
    const NAME: &'static str = "visit";
    const COLUMNS: &'static [(&'static str, DataType)] = &[
        ("person", DataType::UInt32),
        ("site", DataType::UInt32),
        ("hour", DataType::UInt8),
        ("minutes", DataType::UInt16),
    ];
    type Row = Visit;

    fn columns(rows: &[Visit]) -> impl Iterator<Item = ArrayRef> {
        let all: [ArrayRef; _] = [
            Arc::new(UInt32Array::from_iter_values(rows.iter().map(|it| it.person))),
            Arc::new(UInt32Array::from_iter_values(rows.iter().map(|it| it.site))),
            Arc::new(UInt8Array::from_iter_values(rows.iter().map(|it| it.hour))),
            Arc::new(UInt16Array::from_iter_values(rows.iter().map(|it| it.minutes))),
        ];
        all.into_iter()
    }

    fn rows(batch: &RecordBatch, path: &Path) -> Result<Vec<Visit>> {
        let (persons, sites): (&UInt32Array, &UInt32Array) =
            (column(batch, 0, path)?, column(batch, 1, path)?);
        let (hours, minutes): (&UInt8Array, &UInt16Array) =
            (column(batch, 2, path)?, column(batch, 3, path)?);
        let people = persons.values().iter().zip(sites.values());
        let rows = people.zip(hours.values().iter().zip(minutes.values()));
        let row = |((&person, &site), (&hour, &minutes))| Visit { person, site, hour, minutes };
        Ok(rows.map(row).collect())
    }

    fn order(row: &Visit) -> (u32, u32, u8) {
        (row.person, row.site, row.hour)
    }

    /// A file that grew has longer visits, and one that was delivered again has the same.
    fn join(known: &mut Visit, other: &Visit) {
        known.minutes = known.minutes.max(other.minutes);
    }

    /// Counts of records add up.
    fn is_joined(row: &Visit) -> bool {
        row.hour != NO_HOUR
    }
}

/// The records of one person after another, once their bursts are decided.
#[derive(Default)]
struct Decided {
    attribution: Attribution,
    calls: Vec<Call>,
    /// The records of visits, and rows that were decided before.
    rows: Vec<Row>,
}

impl Decided {
    /// Takes the rows of one person's day, and returns the counts of the calls that belong to no visit.
    fn take(&mut self, own: &[Row], out: &mut SealedRows) -> Records {
        self.calls.clear();
        self.rows.clear();
        for row in own {
            match Call::unpack(row) {
                Some(call) => self.calls.push(call),
                None => self.rows.push(*row),
            }
        }
        out.not_used += self.calls.iter().map(|call| u64::from(call.qualifies)).sum::<u64>();
        self.attribution.decide(&mut self.calls);
        settle_durations(&mut self.calls);
        let (day, mut others) = (Key::unpack(own[0].key), Records::default());
        for call in &self.calls {
            if call.qualifies {
                out.not_used -= 1;
                let hit = Key { what: call.party.0, second: call.millisecond / 1_000, ..day };
                self.rows.push(hit.row_of_hit(call.lasted));
            } else if call.role == Role::Unreadable {
                others.unreadable += 1;
            } else {
                others.readable += 1;
            }
        }
        others
    }
}

/// Holds back the sorted web records of a day that is not declared yet. They are decided first, because held rows are
/// stored, and may show neither unlisted nor sensitive sites.
pub(super) fn hold(rows: &[Row], out: &mut SealedRows) {
    let mut decided = Decided::default();
    for own in rows.chunk_by(|one, other| person_of(one.key) == person_of(other.key)) {
        let counts = decided.take(own, out).numbers();
        let day = Key::unpack(own[0].key);
        decided.rows.extend(counts.map(|what| Key { what, second: 0, ..day }.row_of_hit(0)));
        decided.rows.sort_unstable();
        out.held.append(&mut decided.rows);
    }
}

/// Seals a day's sorted web records, each visit under the number of its site's brand on that day.
pub(super) fn seal(rows: &[Row], (calendar, sites): (&Calendar, &SiteList), out: &mut SealedRows) {
    let date =
        calendar.date(out.day).filter(|_| !sites.changes().is_empty()).map(|it| it.to_string());
    let (mut decided, mut attention, mut hits) =
        (Decided::default(), Attention::default(), Vec::new());
    for own in rows.chunk_by(|one, other| person_of(one.key) == person_of(other.key)) {
        // The records that begin no visit.
        let (mut others, first) = (decided.take(own, out), out.visits.len());
        hits.clear();
        for row in &decided.rows {
            let (Key { what: site, second, .. }, lasted) = Key::unpack_hit(row.key, row.beside);
            match Records::of_row(site, sites.number_count()) {
                Some(more) => others = others.and(more),
                None => hits.push(Hit { second, site, lasted, attention: 0 }),
            }
        }
        let (person, records) = (person_of(own[0].key), hits.len());
        hits.sort_unstable_by_key(|hit| (hit.second, hit.site, std::cmp::Reverse(hit.lasted)));
        hits.dedup_by_key(|hit| (hit.second, hit.site));
        out.dropped.duplicates += u64::try_from(records - hits.len()).unwrap_or_default();
        attention.share_out(&mut hits, calendar.seconds(out.day));
        append_visits(&mut hits, person, out.day, calendar, &mut out.visits);
        let later_records = records - (out.visits.len() - first);
        others = others
            .and(Records { readable: later_records.try_into().unwrap_or_default(), unreadable: 0 });
        let visits = &mut out.visits[first..];
        if let Some(date) = &date {
            for it in visits.iter_mut() {
                it.site = sites.number_on(it.site, date);
            }
        }
        visits.sort_by_key(|it| it.site);
        out.visits.extend(others.numbers().map(|site| Visit {
            person,
            site,
            hour: NO_HOUR,
            minutes: 0,
        }));
    }
}
