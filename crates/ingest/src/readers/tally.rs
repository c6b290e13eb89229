//! Counts the rows of a file by outcome, and keeps examples of the wrong ones.
//!
//! An example is a file, a row number and a column. It never holds a value, because a wrongly mapped column may
//! contain identifiers. The row itself remains in the operator's file.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use error::{Code, Error, Result, io_error};
use roaring::{RoaringBitmap, RoaringTreemap};
use serde::{Deserialize, Serialize};

use crate::readers::unlocated_cells::Missed;
use crate::readers::unreadable_values::{EXAMPLES_MAX, Unreadable};
use crate::record::calendar::DaySet;
use crate::record::rejection::Reason;
use crate::record::schema::{Class, Column};
use vault::manifest::Share;

/// Where to look for the cause of one reason.
#[derive(Clone, Debug, Serialize)]
pub struct Examples {
    /// The column that shows it, empty when no single column does.
    pub column: &'static str,
    /// Row numbers, from 1.
    pub rows: Vec<u64>,
}

/// What became of the rows of one file.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Tally {
    /// Rows read.
    pub read: u64,
    /// Rows that were accepted.
    pub kept: u64,
    /// Rows that earlier batches held back and that come in with this one.
    pub waited: u64,
    /// Events whose cell has no place.
    pub missed: Missed,
    counts: BTreeMap<Reason, u64>,
    waiting: BTreeMap<Reason, RoaringTreemap>,
    #[serde(deserialize_with = "crate::mapping::for_workers::by_column")]
    nulls: BTreeMap<&'static str, u64>,
    visitors: BTreeMap<i64, u64>,
    #[serde(deserialize_with = "crate::mapping::for_workers::by_column")]
    unreadable: BTreeMap<&'static str, Unreadable>,
    /// Instants that name no zone, where the mapping gives none either.
    pub without_zone: u64,
    /// Durations that are plain numbers, where neither the mapping nor the column's name says a unit.
    pub without_unit: u64,
    /// The hours that clocks without a zone showed, bit by bit.
    pub hours: u32,
    /// Phone numbers among the first ids of customers, and how many of them belong to the country that ids are read
    /// for.
    pub phone_numbers: Share,
    /// Customers with a postcode that lies in no zone.
    pub homes_unknown: u64,
    /// How many digits such a postcode would have with its leading zeros, where that would find its zone.
    pub postcode_digits: Option<usize>,
    /// Customers by the digits of their postcodes, where zones are numbers that postcodes begin with: if there are two
    /// lengths, one has lost its leading zeros or is foreign.
    pub postcode_lengths: BTreeMap<usize, u64>,
    /// Kept events and web records at midnight, of UTC or where the operator is.
    pub midnights: u64,
    /// Kept web records whose time is no whole minute.
    pub with_seconds: u64,
    /// Events of the operator's own country.
    pub at_home: u64,
    /// Kept events and web records by the number of their day.
    pub by_day: BTreeMap<u8, u64>,
    /// The days of the rows that the lists of customers and cells kept out.
    pub lost: LostDays,
    /// The rows that came after their day was sealed, by the number of that day.
    pub late: BTreeMap<u8, RowsOfPeople>,
    /// Those whose cell no list places.
    pub unplaced: BTreeMap<u8, RowsOfPeople>,
    /// The first and the last instant of them, epoch milliseconds.
    pub span: Option<(i64, i64)>,
    /// Kept events and web records by the hour of UTC.
    pub by_hour: [u64; 24],
    /// How long visits lasted: how many seconds by the number of their binary digits.
    pub lasted: BTreeMap<u32, u64>,
}

/// Some rejected rows, and whose they are.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct RowsOfPeople {
    rows: u64,
    people: RoaringBitmap,
}

impl RowsOfPeople {
    /// Its people count for no more rows on average, which limits what a very busy one adds.
    const OF_ONE_PERSON_MAX: u64 = 1_000;

    /// Counts a row.
    pub fn add(&mut self, person: u32) {
        self.rows += 1;
        self.people.insert(person);
    }

    fn join(&mut self, other: &Self) {
        self.rows += other.rows;
        self.people |= &other.people;
    }

    /// The rows of some parts together; none if they are of fewer people than a quorum.
    pub fn of_a_quorum<'part>(parts: impl Iterator<Item = &'part Self>) -> u64 {
        let mut all = Self::default();
        parts.for_each(|part| all.join(part));
        if all.people.len() < privacy::QUORUM.into() {
            0
        } else {
            all.rows.min(Self::OF_ONE_PERSON_MAX * all.people.len())
        }
    }
}

/// The days that might have more rows under other lists.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub struct LostDays {
    /// Any row came in time, and was not kept.
    pub any: DaySet,
    /// No list had its subscriber.
    pub by_number: DaySet,
    /// No list placed its cell.
    pub by_cell: DaySet,
}

impl LostDays {
    /// Records a row of a day that came in time.
    pub fn add(&mut self, day: u8, reason: Reason) {
        self.any |= 1 << day;
        self.by_number |= u64::from(reason == Reason::UnknownSubscriber) << day;
        self.by_cell |=
            u64::from(reason == Reason::Elsewhere || Reason::PLACELESS.contains(&reason)) << day;
    }
}

impl Tally {
    /// Counts an accepted or a rejected row.
    pub fn add<T>(&mut self, row: u64, outcome: Result<T, Reason>) -> Option<T> {
        self.read += 1;
        match outcome {
            Ok(kept) => {
                self.kept += 1;
                Some(kept)
            }
            Err(reason) => {
                *self.counts.entry(reason).or_default() += 1;
                if reason.waits() {
                    self.waiting.entry(reason).or_default().insert(row);
                }
                None
            }
        }
    }

    /// Counts rows that an earlier batch read and held back.
    pub fn readmit(&mut self, rows: u64) {
        self.waited += rows;
        self.kept += rows;
    }

    /// Takes `count` kept rows back for a reason that shows later.
    pub fn take_back(&mut self, reason: Reason, count: u64) {
        self.kept = self.kept.saturating_sub(count);
        if count > 0 {
            *self.counts.entry(reason).or_default() += count;
        }
    }

    /// Takes kept rows back for a reason that shows later, by their numbers.
    pub fn refuse(&mut self, reason: Reason, rows: &RoaringTreemap) {
        self.take_back(reason, rows.len());
        if reason.waits() && !rows.is_empty() {
            *self.waiting.entry(reason).or_default() |= rows;
        }
    }

    /// Takes a kept row back for a reason that a later row showed.
    pub fn withdraw(&mut self, row: u64, reason: Reason) {
        self.take_back(reason, 1);
        self.waiting.entry(reason).or_default().insert(row);
    }

    /// Counts the late rows as those of another load, which reads their day again from this file.
    pub fn pass_over_late_rows(&mut self) {
        self.waiting.remove(&Reason::LateRow);
        self.late.clear();
        if let Some(rows) = self.counts.remove(&Reason::LateRow) {
            *self.counts.entry(Reason::OtherDay).or_default() += rows;
        }
    }

    /// The days of kept events and web records.
    #[must_use]
    pub fn days(&self) -> DaySet {
        self.by_day.keys().fold(0, |set, day| set | 1 << day)
    }

    /// Records kept rows of a day.
    pub fn add_day(&mut self, day: u8, rows: u64) {
        *self.by_day.entry(day).or_default() += rows;
    }

    /// Widens the span of instants.
    pub fn add_span(&mut self, (first, last): (i64, i64)) {
        let (from, to) = self.span.unwrap_or((first, last));
        self.span = Some((from.min(first), to.max(last)));
    }

    /// The hour of UTC around which the fewest rows are: deep night where people are. `None` below `least` rows, and where
    /// three hours have half as many as others.
    #[must_use]
    pub fn quiet_hour(&self, least: u64) -> Option<usize> {
        let all: u64 = self.by_hour.iter().sum();
        let around = |hour: &usize| -> u64 {
            [23, 0, 1].iter().filter_map(|it| self.by_hour.get((hour + it) % 24)).sum()
        };
        // In a long, even night chance would pick any hour, also one at its edge. Seven hours find its middle.
        let of_night = |hour: &usize| -> u64 {
            let weighted = (hour + 21..).zip([1, 2, 3, 4, 3, 2, 1]);
            weighted.map(|(other, weight)| weight * self.by_hour[other % 24]).sum()
        };
        let quietest = (0..24).min_by_key(of_night);
        quietest.filter(|it| all >= least && 16 * around(it) < all)
    }

    /// The median duration of visits, by binary digits of their seconds; `None` below `least` visits.
    #[must_use]
    pub fn usual_length(&self, least: u64) -> Option<u32> {
        let all: u64 = self.lasted.values().sum();
        let mut behind = 0;
        let mut reaches = self.lasted.iter().map(|(digits, visits)| {
            behind += visits;
            (*digits, behind)
        });
        reaches.find(|it| 2 * it.1 >= all).map(|it| it.0).filter(|_| all >= least)
    }

    /// The counts of one outcome, by name.
    #[must_use]
    pub fn counts(&self, quarantined: bool) -> BTreeMap<&'static str, u64> {
        let chosen = self.counts.iter().filter(|it| it.0.is_quarantined() == quarantined);
        chosen.map(|(reason, count)| (reason.name(), *count)).collect()
    }

    /// The numbers of rows that may be loaded later, by reason.
    #[must_use]
    pub const fn waiting(&self) -> &BTreeMap<Reason, RoaringTreemap> {
        &self.waiting
    }

    /// Records a value that is there and cannot be read.
    pub fn add_unreadable(&mut self, column: &'static Column, row: u64, value: &str) {
        self.unreadable.entry(column.name).or_default().add(column.kind, row, value);
    }

    /// Values that are there and cannot be read, by column.
    #[must_use]
    pub const fn unreadable(&self) -> &BTreeMap<&'static str, Unreadable> {
        &self.unreadable
    }

    /// The column that shows why a row is not taken.
    fn column(&self, reason: Reason, row: u64) -> &'static str {
        let by_value =
            matches!(reason, Reason::UnreadableValue | Reason::BadTime | Reason::BadPlace);
        let own =
            self.unreadable.iter().find(|it| by_value && it.1.rows.binary_search(&row).is_ok());
        own.map_or(reason.column(), |it| it.0)
    }

    /// Records how many values of a column are absent.
    pub fn add_nulls(&mut self, column: &'static str, nulls: u64) {
        *self.nulls.entry(column).or_default() += nulls;
    }

    /// Values that are absent, by column.
    #[must_use]
    pub const fn nulls(&self) -> &BTreeMap<&'static str, u64> {
        &self.nulls
    }

    /// Records a row of a visitor from the country with this network code.
    pub fn add_visitor(&mut self, mcc: i64) {
        *self.visitors.entry(mcc).or_default() += 1;
    }

    /// Rows of visitors, by network code of their country.
    #[must_use]
    pub const fn visitors(&self) -> &BTreeMap<i64, u64> {
        &self.visitors
    }

    /// What to do about the reason that most wrong rows have, in files of a class that are JSON lines or not.
    #[must_use]
    pub fn remedy(&self, class: Class, is_json: bool) -> &'static str {
        let wrong = self.counts.iter().filter(|it| it.0.is_quarantined());
        match wrong.max_by_key(|it| it.1).map(|it| it.0) {
            Some(Reason::MalformedRow) if is_json => {
                "write one object per line, with each mapped key once and in the same case as in the mapping; a \
                 path such as `a.b` may lead only through objects"
            }
            Some(Reason::NullId | Reason::RoundedId) if class == Class::OptOut => {
                "put the lost ids back into these lines, otherwise these people would be counted"
            }
            Some(Reason::UnreadableValue) if is_json && self.unreadable().is_empty() => {
                "write each id as one text or number, and not as a list or an object"
            }
            Some(Reason::OutsidePeriod) => {
                "check that the month is right, and that times have the unit set by `time` (milliseconds by default)"
            }
            Some(Reason::BadTime) => {
                "set the format of times and dates in the mapping (`time`, `date`)"
            }
            Some(Reason::UnreadableValue) => {
                "define in the mapping what these words or numbers mean ([values], where \"*\" is any other value, \
                 `date`, `decimal`), or map another column"
            }
            Some(Reason::MalformedRow) => {
                "check that [csv] delimiter and quote match the file, and that quotes inside fields are doubled; if \
                 they are written \\\", set csv = { escape = \"\\\\\" }"
            }
            Some(Reason::UnknownSubscriber) => {
                "load the customer record with these numbers first, and check that [numbers] country in \
                 quorate.toml is right and that both mappings use the same kind of id: phone numbers, or SIM \
                 numbers. If they belong to visitors from abroad, set this in the mapping: visitors = \
                 \"by_number\", or mcc with home_mcc"
            }
            Some(Reason::EndsTooEarly) => {
                "declare in the mapping which date means that there is no end, exactly as it appears in the file: \
                 [values] end_date = { absent = [\"01.01.1900\"] }"
            }
            Some(Reason::MisplacedCell | Reason::AmbiguousCell) => {
                "correct the locations of these cells in the topology; its quality report lists the errors"
            }
            Some(Reason::SeveralHolders) => {
                "map start_date and end_date if numbers change hands, declare which accounts are placeholders \
                 ([accounts] none = [\"CASH\"] in the mapping of customers), and check that user_is_holder is false \
                 for people who use somebody else's SIM"
            }
            Some(Reason::CrowdedSubscriber) => {
                "check which accounts are placeholders, and list them under [accounts] none in the mapping of \
                 customers"
            }
            Some(Reason::UnknownCell | Reason::CellNotValid) => {
                "load the topology of the month, and map all parts of a cell's id, in events as in the topology"
            }
            Some(Reason::NullId) => {
                "check which column has the ids; if this many rows really have none (fixed lines, for example), \
                 raise max_bad_share in the mapping"
            }
            Some(Reason::OutsideGeography) => {
                "check the coordinates, and that the geography of `quorate init` covers them; if this many rows really \
                 lie outside it, raise max_bad_share in the mapping"
            }
            Some(Reason::BadPlace) => {
                "check which columns have the coordinates; if this many rows really have none (planned masts, for \
                 example), raise max_bad_share in the mapping"
            }
            Some(Reason::BadAngle) => {
                "give azimuth_angle and horizontal_beam_width in degrees from 0 to 360; if a value such as -1 means \
                 none, add azimuth_angle = { absent = [\"-1\"] } under [values] in the mapping"
            }
            _ => "correct the file or its mapping; docs/mapping.md explains each reason",
        }
    }

    /// How many rows are rejected for a reason.
    #[must_use]
    pub fn count(&self, reason: Reason) -> u64 {
        self.counts.get(&reason).copied().unwrap_or_default()
    }

    /// The share of rows that are wrong.
    #[must_use]
    #[expect(clippy::cast_precision_loss, clippy::as_conversions, reason = "a share, not a count")]
    pub fn quarantined_share(&self, is_cut: bool) -> f64 {
        let mut wrong: u64 = self.counts(true).values().sum();
        let outside = self.count(Reason::OutsidePeriod);
        if is_cut && 2 * outside <= self.read {
            wrong -= outside;
        }
        wrong as f64 / self.read.max(1) as f64
    }

    /// Adds what became of the rows of another part of the same file.
    pub fn join(&mut self, other: &Self) {
        self.count_in(other);
        self.lost.any |= other.lost.any;
        self.lost.by_number |= other.lost.by_number;
        self.lost.by_cell |= other.lost.by_cell;
        for (days, more) in [(&mut self.late, &other.late), (&mut self.unplaced, &other.unplaced)] {
            for (day, rows) in more {
                days.entry(*day).or_default().join(rows);
            }
        }
        self.missed.join(&other.missed, 0);
        other.by_day.iter().for_each(|(day, rows)| self.add_day(*day, *rows));
        other.span.into_iter().for_each(|it| self.add_span(it));
        self.by_hour.iter_mut().zip(other.by_hour).for_each(|(all, rows)| *all += rows);
        for (digits, visits) in &other.lasted {
            *self.lasted.entry(*digits).or_default() += visits;
        }
        for (reason, rows) in &other.waiting {
            *self.waiting.entry(*reason).or_default() |= rows;
        }
    }

    /// Adds the counts of another file; examples stay with their file.
    pub fn count_in(&mut self, other: &Self) {
        self.read += other.read;
        self.kept += other.kept;
        self.with_seconds += other.with_seconds;
        self.without_zone += other.without_zone;
        self.without_unit += other.without_unit;
        self.hours |= other.hours;
        self.phone_numbers.part += other.phone_numbers.part;
        self.phone_numbers.of += other.phone_numbers.of;
        self.homes_unknown += other.homes_unknown;
        self.midnights += other.midnights;
        self.at_home += other.at_home;
        self.postcode_digits = self.postcode_digits.or(other.postcode_digits);
        for (digits, customers) in &other.postcode_lengths {
            *self.postcode_lengths.entry(*digits).or_default() += customers;
        }
        for (column, values) in &other.unreadable {
            self.unreadable.entry(column).or_default().join(values);
        }
        self.waited += other.waited;
        for (column, nulls) in &other.nulls {
            self.add_nulls(column, *nulls);
        }
        for (mcc, rows) in &other.visitors {
            *self.visitors.entry(*mcc).or_default() += rows;
        }
        for (reason, count) in &other.counts {
            *self.counts.entry(*reason).or_default() += count;
        }
    }

    /// The first `most` wrong rows of each reason.
    #[must_use]
    pub fn examples(&self, most: usize) -> BTreeMap<&'static str, Examples> {
        let of = |(reason, rows): (&Reason, &RoaringTreemap)| {
            let rows: Vec<u64> = rows.iter().take(most).collect();
            let column = rows.first().map_or("", |it| self.column(*reason, *it));
            (reason.name(), Examples { column, rows })
        };
        self.waiting.iter().filter(|it| it.0.is_quarantined()).map(of).collect()
    }

    /// The first wrong row and why, for an error.
    #[must_use]
    pub fn first_example(&self) -> Option<(u64, Reason)> {
        let wrong = self.waiting.iter().filter(|it| it.0.is_quarantined());
        wrong.filter_map(|(reason, rows)| Some((rows.min()?, *reason))).min()
    }
}

/// Writes the locations of invalid rows, `<reason>.csv` each.
///
/// # Errors
/// A fault when the folder cannot be written.
pub fn write_quarantine(folder: &Path, files: &[(&str, &Tally)]) -> Result<()> {
    for reason in Reason::ALL.into_iter().filter(|it| it.is_quarantined()) {
        let places = files.iter().flat_map(|(file, tally)| {
            let rows = tally.waiting.get(&reason).into_iter().flatten();
            rows.map(move |row| (*file, row, tally.column(reason, row)))
        });
        let places: Vec<_> = places.take(EXAMPLES_MAX).collect();
        if places.is_empty() {
            continue;
        }
        fs::create_dir_all(folder).map_err(|cause| io_error("create", folder, &cause))?;
        let path = folder.join(format!("{}.csv", reason.name()));
        let write = || -> Result<(), csv::Error> {
            let mut out = csv::Writer::from_path(&path)?;
            out.write_record(["file", "row", "column"])?;
            for (file, row, column) in &places {
                out.write_record([file, row.to_string().as_str(), column])?;
            }
            Ok(out.flush()?)
        };
        write().map_err(|cause| {
            Error::fault(Code::F01, format!("cannot write: {cause}"))
                .caused_by(cause)
                .at(path.display())
        })?;
    }
    Ok(())
}
