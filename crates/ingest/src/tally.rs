//! What became of the rows: counted by reason, with a few places to look at.
//!
//! An example is a file, a row number and a column: never a value, since a wrongly mapped column
//! may hold ids. The row itself stays in the operator's file.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use roaring::RoaringTreemap;

use crate::calendar::DaySet;
use crate::missed::Missed;
use crate::report::Examples;
use crate::rows::{BEYOND, NO_HOUR, shape};
use crate::schema::{Class, Column, Kind};
use engine::vault::manifest::Share;
use error::{Error, Result, io_error};

/// 1,000 places a reason: enough to find the cause.
const EXAMPLES_MAX: usize = 1_000;

/// Why a row is not in the vault.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Reason {
    /// The subscriber id is empty.
    NullId,
    /// The id is a number of which a spreadsheet lost the last digits.
    RoundedId,
    /// The account has more SIMs than one person can have.
    CrowdedAccount,
    /// Holders of one account who were born in different years: a placeholder, or users who are no holders.
    SeveralHolders,
    /// The subscriber's account is of no one person, or the number was rounded.
    CrowdedSubscriber,
    /// No customer record has this subscriber.
    UnknownSubscriber,
    /// The subscriber is known and out: objected, a child, a machine.
    ExcludedSubscriber,
    /// The instant cannot be read.
    BadTime,
    /// The instant lies outside the period.
    OutsidePeriod,
    /// The number was nobody's on that day: between two contracts.
    NoContract,
    /// No customer record, and of a network abroad.
    VisitorFromAbroad,
    /// The day was sealed by an earlier batch.
    LateRow,
    /// Of a day that this load is not about: another one is replaced, or the month of this day reads the file too.
    OtherDay,
    /// Of a day whose rows were replaced after this one began to wait.
    ReplacedDay,
    /// No topology has this cell.
    UnknownCell,
    /// The cell did not stand there on that day.
    CellNotValid,
    /// The topology has the cell at a place that cannot be.
    MisplacedCell,
    /// A place cannot be read or is not on the globe.
    BadPlace,
    /// A place of latitude 0 and longitude 0: what an empty value becomes on its way.
    ZeroPlace,
    /// A place that is in the geography once latitude and longitude change places.
    SwappedPlace,
    /// A cell in no zone, and over 50 km from the nearest.
    OutsideGeography,
    /// The cell stands at two places on one day: an id that several areas use.
    AmbiguousCell,
    /// A place that reaches less than 10 m, or more than 100 km.
    BadRadius,
    /// The cell sees a place where nobody is to be counted.
    SensitivePlace,
    /// In the same second at places over 10 km apart.
    SameTimeElsewhere,
    /// Away over 10 km and back at over 55 m/s.
    SuspiciousJump,
    /// A column that was never there has a value.
    OffContract,
    /// The same row again.
    Duplicate,
    /// A newer row of the same number says something else of its user.
    Superseded,
    /// The number has a contract of another account on the same days: both accounts are of one person.
    TwoAccounts,
    /// The host carries a path or a query.
    HostWithPath,
    /// The host is not the name of a site.
    BadHost,
    /// The record shows no host: its name was encrypted. What is stored is that there was one.
    HostNotVisible,
    /// The site is not on the public list.
    UnlistedSite,
    /// The site is on the list as sensitive.
    SensitiveSite,
    /// The person did not consent.
    NoConsent,
    /// A line of a list of objections that says that somebody does not object.
    NoObjection,
    /// No zone of the geography has this code.
    UnknownZone,
    /// No country has this code.
    UnknownCountry,
    /// Not a number of people, or of no age band.
    BadCount,
    /// Residents under 18.
    UnderAge,
    /// A value is there and cannot be read.
    UnreadableValue,
    /// A line with another number of fields, or without an object.
    MalformedRow,
    /// A line without any value.
    EmptyRow,
    /// The postcode is in another zone by a row before.
    TwoZones,
    /// A birth after the month that is loaded.
    BornLater,
    /// An end before the beginning, or before there were mobile phones.
    EndsTooEarly,
}

impl Reason {
    /// All, in the order of reports.
    pub const ALL: [Self; 47] = [
        Self::NullId,
        Self::RoundedId,
        Self::CrowdedAccount,
        Self::SeveralHolders,
        Self::CrowdedSubscriber,
        Self::UnknownSubscriber,
        Self::ExcludedSubscriber,
        Self::NoContract,
        Self::VisitorFromAbroad,
        Self::BadTime,
        Self::OutsidePeriod,
        Self::LateRow,
        Self::OtherDay,
        Self::ReplacedDay,
        Self::UnknownCell,
        Self::CellNotValid,
        Self::MisplacedCell,
        Self::BadPlace,
        Self::ZeroPlace,
        Self::SwappedPlace,
        Self::OutsideGeography,
        Self::AmbiguousCell,
        Self::BadRadius,
        Self::SensitivePlace,
        Self::SameTimeElsewhere,
        Self::SuspiciousJump,
        Self::OffContract,
        Self::Duplicate,
        Self::Superseded,
        Self::TwoAccounts,
        Self::HostWithPath,
        Self::BadHost,
        Self::HostNotVisible,
        Self::UnlistedSite,
        Self::SensitiveSite,
        Self::NoConsent,
        Self::NoObjection,
        Self::UnknownZone,
        Self::UnknownCountry,
        Self::BadCount,
        Self::UnderAge,
        Self::UnreadableValue,
        Self::MalformedRow,
        Self::EmptyRow,
        Self::TwoZones,
        Self::BornLater,
        Self::EndsTooEarly,
    ];

    /// Why an event has no place though it names a cell.
    pub const PLACELESS: [Self; 4] =
        [Self::UnknownCell, Self::CellNotValid, Self::MisplacedCell, Self::AmbiguousCell];

    /// Its name in reports.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::NullId => "null_id",
            Self::RoundedId => "rounded_id",
            Self::CrowdedAccount => "crowded_account",
            Self::SeveralHolders => "several_holders",
            Self::CrowdedSubscriber => "crowded_subscriber",
            Self::UnknownSubscriber => "unknown_subscriber",
            Self::ExcludedSubscriber => "excluded_subscriber",
            Self::BadTime => "bad_time",
            Self::OutsidePeriod => "outside_period",
            Self::NoContract => "no_contract",
            Self::VisitorFromAbroad => "visitor_from_abroad",
            Self::LateRow => "late_row",
            Self::OtherDay => "other_day",
            Self::ReplacedDay => "replaced_day",
            Self::UnknownCell => "unknown_cell",
            Self::CellNotValid => "cell_not_valid",
            Self::MisplacedCell => "misplaced_cell",
            Self::BadPlace => "bad_place",
            Self::ZeroPlace => "zero_coordinates",
            Self::SwappedPlace => "swapped_coordinates",
            Self::OutsideGeography => "outside_geography",
            Self::AmbiguousCell => "ambiguous_cell",
            Self::BadRadius => "bad_radius",
            Self::SensitivePlace => "sensitive_place",
            Self::SameTimeElsewhere => "same_time_elsewhere",
            Self::SuspiciousJump => "suspicious_jump",
            Self::OffContract => "off_contract",
            Self::Duplicate => "duplicate",
            Self::Superseded => "superseded",
            Self::TwoAccounts => "two_accounts",
            Self::HostWithPath => "host_with_path",
            Self::BadHost => "bad_host",
            Self::HostNotVisible => "host_not_visible",
            Self::UnlistedSite => "unlisted_site",
            Self::SensitiveSite => "sensitive_site",
            Self::NoConsent => "no_consent",
            Self::NoObjection => "no_objection",
            Self::UnknownZone => "unknown_zone",
            Self::UnknownCountry => "unknown_country",
            Self::BadCount => "bad_count",
            Self::UnderAge => "under_age",
            Self::UnreadableValue => "unreadable_value",
            Self::MalformedRow => "malformed_row",
            Self::EmptyRow => "empty_row",
            Self::TwoZones => "two_zones",
            Self::BornLater => "born_later",
            Self::EndsTooEarly => "ends_too_early",
        }
    }

    /// Whether the row is wrong, and so quarantined; the others are dropped by rule.
    #[must_use]
    pub const fn is_quarantined(self) -> bool {
        !matches!(
            self,
            Self::ExcludedSubscriber
                | Self::NoContract
                | Self::VisitorFromAbroad
                | Self::LateRow
                | Self::OtherDay
                | Self::ReplacedDay
                | Self::SensitivePlace
                | Self::SameTimeElsewhere
                | Self::SuspiciousJump
                | Self::OffContract
                | Self::Duplicate
                | Self::Superseded
                | Self::TwoAccounts
                | Self::HostNotVisible
                | Self::UnlistedSite
                | Self::SensitiveSite
                | Self::NoConsent
                | Self::NoObjection
                | Self::UnderAge
                | Self::EmptyRow
        )
    }

    /// Whether the row may get in later: when something was mended, or into the next period.
    #[must_use]
    pub const fn waits(self) -> bool {
        self.is_quarantined() || matches!(self, Self::LateRow)
    }

    /// The column that shows it.
    const fn column(self) -> &'static str {
        match self {
            Self::NullId | Self::RoundedId | Self::CrowdedSubscriber | Self::UnknownSubscriber => {
                "subscriber_id"
            }
            Self::CrowdedAccount | Self::SeveralHolders => "account_id",
            Self::BadTime | Self::OutsidePeriod => "time",
            Self::UnknownCell | Self::CellNotValid | Self::MisplacedCell | Self::AmbiguousCell => {
                "cell_id"
            }
            Self::BadPlace | Self::ZeroPlace | Self::SwappedPlace | Self::OutsideGeography => {
                "latitude, longitude"
            }
            Self::HostWithPath | Self::BadHost => "host",
            Self::UnknownCountry => "mcc",
            Self::BadCount => "people, age_band",
            Self::BornLater => "birth_year",
            Self::BadRadius => "radius_m",
            Self::TwoZones => "postcode",
            Self::EndsTooEarly => "start and end",
            _ => "",
        }
    }
}

/// 64 different words or shapes of a column are kept apart.
const LOOKS_MAX: usize = 64;

/// Values of a column that are there and cannot be read.
#[derive(Clone, Debug, Default)]
pub struct Unreadable {
    /// How many.
    pub count: u64,
    /// The numbers of the first rows, from 1.
    pub rows: Vec<u64>,
    /// How they look, and how often.
    looks: BTreeMap<String, u64>,
}

impl Unreadable {
    fn add(&mut self, kind: Kind, row: u64, value: &str) {
        self.count += 1;
        if self.rows.len() < EXAMPLES_MAX {
            self.rows.push(row);
        }
        let digits = value.chars().filter(char::is_ascii_digit).count();
        let is_word = matches!(kind, Kind::Code(_) | Kind::Flag)
            && value.chars().count() <= 16
            && digits <= 2;
        let look = match value {
            // Said in words of ours.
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

    fn join(&mut self, other: &Self) {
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

/// What became of the rows of one file.
#[derive(Clone, Debug, Default)]
pub struct Tally {
    /// Rows read.
    pub read: u64,
    /// Rows that went on.
    pub kept: u64,
    /// Rows that earlier batches held back and that come in with this one.
    pub waited: u64,
    /// Events whose cell has no place.
    pub missed: Missed,
    counts: BTreeMap<Reason, u64>,
    waiting: BTreeMap<Reason, RoaringTreemap>,
    nulls: BTreeMap<&'static str, u64>,
    visitors: BTreeMap<i64, u64>,
    unreadable: BTreeMap<&'static str, Unreadable>,
    /// Instants that name no zone, where the mapping says none either.
    pub without_zone: u64,
    /// Durations that are plain numbers, where neither the mapping nor the column's name says a unit.
    pub without_unit: u64,
    /// The hours that clocks without a zone showed, bit by bit.
    pub hours: u32,
    /// Phone numbers among the first ids of customers, and how many of them are of the country that ids are read for.
    pub phone_numbers: Share,
    /// Customers with a postcode that lies in no zone.
    pub homes_unknown: u64,
    /// How many digits such a postcode would have with its noughts in front, where that would find its zone.
    pub postcode_digits: Option<usize>,
    /// Customers by the digits of their postcodes, where zones are numbers that postcodes begin with: of two lengths one has
    /// lost its noughts, or is of another country.
    pub postcode_lengths: BTreeMap<usize, u64>,
    /// Kept events and web records at midnight, of UTC or where the operator is.
    pub midnights: u64,
    /// Events of the operator's own country.
    pub at_home: u64,
    /// Kept events and web records by the number of their day.
    pub by_day: BTreeMap<u8, u64>,
    /// The first and the last instant of them, epoch milliseconds.
    pub span: Option<(i64, i64)>,
    /// Kept events and web records by the hour of UTC.
    pub by_hour: [u64; 24],
    /// How long visits lasted: how many seconds by the number of their binary digits.
    pub lasted: BTreeMap<u32, u64>,
}

impl Tally {
    /// Counts a row that goes on, or one that does not.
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

    /// The days of kept events and web records.
    #[must_use]
    pub fn days(&self) -> DaySet {
        self.by_day.keys().fold(0, |set, day| set | 1 << day)
    }

    /// Notes kept rows of a day.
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
        let quietest = (0..24).min_by_key(around);
        quietest.filter(|it| all >= least && 16 * around(it) < all)
    }

    /// The middle of how long visits lasted, by binary digits of their seconds; `None` below `least` visits.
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

    /// The counts of one fate, by name.
    #[must_use]
    pub fn counts(&self, quarantined: bool) -> BTreeMap<&'static str, u64> {
        let chosen = self.counts.iter().filter(|it| it.0.is_quarantined() == quarantined);
        chosen.map(|(reason, count)| (reason.name(), *count)).collect()
    }

    /// The numbers of rows that may get in later, by reason.
    #[must_use]
    pub const fn waiting(&self) -> &BTreeMap<Reason, RoaringTreemap> {
        &self.waiting
    }

    /// Notes a value that is there and cannot be read.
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

    /// Notes how many values of a column are absent.
    pub fn add_nulls(&mut self, column: &'static str, nulls: u64) {
        *self.nulls.entry(column).or_default() += nulls;
    }

    /// Values that are absent, by column.
    #[must_use]
    pub const fn nulls(&self) -> &BTreeMap<&'static str, u64> {
        &self.nulls
    }

    /// Notes a row of a visitor from the country with this network code.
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
                "write one object per line, with each mapped key once and in the capitals of the mapping; the way to a key \
                 such as `a.b` leads through objects only"
            }
            Some(Reason::NullId | Reason::RoundedId) if class == Class::OptOut => {
                "put the lost ids back into these lines, otherwise these people would be counted"
            }
            Some(Reason::UnreadableValue) if is_json && self.unreadable().is_empty() => {
                "write each id as one text or number, and not as a list or an object"
            }
            Some(Reason::OutsidePeriod) => {
                "check that the month is right, and that times have the unit that `time` says (milliseconds by \
                 default)"
            }
            Some(Reason::BadTime) => {
                "say in the mapping how times and dates are written (`time`, `date`)"
            }
            Some(Reason::UnreadableValue) => {
                "say in the mapping what these words or numbers mean ([values], where \"*\" is any other value, `date`, `decimal`), or which column is meant"
            }
            Some(Reason::MalformedRow) => {
                "check that [csv] delimiter and quote match the file, and that quotes inside fields are doubled; where they are \
                 written \\\", say csv = { escape = \"\\\\\" }"
            }
            Some(Reason::UnknownSubscriber) => {
                "load the customer record with these numbers first, and check that [numbers] country in quorate.toml \
                 is right and that both mappings use the same kind of id: phone numbers, or SIM numbers. If they are of visitors \
                 from abroad, say so in the mapping: visitors = \"by_number\", or mcc with home_mcc"
            }
            Some(Reason::EndsTooEarly) => {
                "say in the mapping which date stands for no end, as the file writes it: [values] end_date = { absent = [\"01.01.1900\"] }"
            }
            Some(Reason::MisplacedCell | Reason::AmbiguousCell) => {
                "correct the places of these cells in the topology; its quality report lists the errors"
            }
            Some(Reason::SeveralHolders) => {
                "map start_date and end_date where numbers change hands, say which accounts are placeholders ([accounts] none = \
                 [\"CASH\"] in the mapping of customers), and see that user_is_holder is false of whoever uses the SIM of \
                 somebody else"
            }
            Some(Reason::CrowdedSubscriber) => {
                "see which accounts are placeholders, and say so: [accounts] none in the mapping of customers"
            }
            Some(Reason::UnknownCell | Reason::CellNotValid) => {
                "load the topology of the month, and map all parts of a cell's id, in events as in the topology"
            }
            Some(Reason::NullId) => {
                "see which column has the ids; if so many rows have none, as those of fixed lines, raise max_bad_share in the mapping"
            }
            Some(Reason::BadPlace) => {
                "see which columns have the places; if so many rows have none, as planned masts, raise max_bad_share in the mapping"
            }
            _ => "correct the file or its mapping; docs/mapping.md explains each reason",
        }
    }

    /// How many rows are out for a reason.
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

/// Writes the places of wrong rows, `<reason>.csv` each.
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
            Error::fault("F01", format!("cannot write: {cause}")).at(path.display())
        })?;
    }
    Ok(())
}
