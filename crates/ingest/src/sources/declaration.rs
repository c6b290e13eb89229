//! Determines the month and the days of a batch from the caller's options or from the file names.
//!
//! The rows never decide this: one person's row must not seal a day for everybody (privacy model §1, row
//! locality). A batch seals every day that it declares, even a day without rows.

use std::collections::{BTreeMap, BTreeSet};

use error::Code;
use jiff::Timestamp;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use publication::Period;

use crate::record::schema::Class;
use crate::sources::discovery::SourceFile;
use crate::sources::load_options::{DayRange, IngestOptions};
use crate::store::name_dates::{dates, has_date_backwards};
use error::{Error, Result};

/// What a batch is for.
#[derive(Clone, Debug)]
pub struct Declaration {
    /// The month.
    pub period: Period,
    /// The days that the caller declares.
    pub days: Option<DayRange>,
    /// Whether their rows take the place of those that are there.
    pub replaces: bool,
}

impl Declaration {
    /// The declaration of `files` under `options`.
    ///
    /// # Errors
    /// `I40` when nothing says which month it is, `I52` when the days do not lie in it, or a file name is ambiguous:
    /// the whole month would otherwise be sealed silently.
    pub fn of(files: &[SourceFile], options: &IngestOptions) -> Result<Self> {
        let (days, replaces) = (options.replace.or(options.days), options.replace.is_some());
        let of_days = |it: &&SourceFile| it.mapping.class.is_of_days();
        let backwards =
            |it: &&SourceFile| dates(&it.label).is_empty() && has_date_backwards(&it.label);
        let doubtful = files.iter().filter(of_days).find(backwards);
        if let Some(file) = doubtful.filter(|it| days.is_none() && it.only.is_none()) {
            return Err(Error::input(
                Code::I52,
                format!("`{}` has a date that ends with the year", file.label),
            )
            .at(file.path.display())
            .allowed("dates such as 2026-10-05 or 20261005 in the names of files")
            .remedy("state the days of the rows: --days 2026-10-05, or a range"));
        }
        let period = match (options.period, days) {
            (Some(period), _) => period,
            (None, Some(days)) => Period::of(days.first),
            (None, None) => named_period(files)?,
        };
        match days {
            Some(days) if !period.contains(days.first) || !period.contains(days.last) => {
                Err(Error::input(Code::I52, format!("some of the days are outside {period}"))
                    .allowed("days of one month")
                    .remedy("load each month separately"))
            }
            days => Ok(Self { period, days, replaces }),
        }
    }

    /// The days that the files of a class are declared to hold: those that the caller gives, or those in their names,
    /// or the whole month.
    #[must_use]
    pub fn days(&self, files: &[SourceFile], class: Class) -> BTreeSet<Date> {
        let month = || self.period.first_day().series(jiff::Span::new().days(1));
        let all = || month().take_while(|it| self.period.contains(*it));
        if let Some(DayRange { first, last }) = self.days {
            return all().filter(|it| (first..=last).contains(it)).collect();
        }
        // Rows that are read again seal nothing by themselves.
        if files.iter().any(|it| it.only.is_some()) {
            return BTreeSet::new();
        }
        let named = named_days(files, |it| it == class);
        if named.is_empty() {
            return all().collect();
        }
        named.into_iter().filter(|it| self.period.contains(*it)).collect()
    }
}

/// Days that a file is declared to hold by a name with several dates, each with that name: one of them may be the
/// day of the export.
pub fn doubtful_days(files: &[SourceFile], class: Class) -> BTreeMap<Date, String> {
    let own = files.iter().filter(|it| it.mapping.class == class && it.only.is_none());
    let named = own.map(|it| (&it.label, dates(&it.label).into_iter().collect::<BTreeSet<Date>>()));
    // `2026-10-02..2026-10-03` declares both days.
    let several = named.filter(|it| it.1.len() > 1 && !it.0.contains(".."));
    several.flat_map(|(name, days)| days.into_iter().map(|it| (it, name.clone()))).collect()
}

fn named_period(files: &[SourceFile]) -> Result<Period> {
    let of_days = Class::is_of_days;
    let has_days = files.iter().any(|it| of_days(it.mapping.class));
    // A record or a list alone belongs to the month in its name.
    let named = named_days(files, |it| of_days(it) || !has_days);
    let periods: BTreeSet<Period> = named.into_iter().map(Period::of).collect();
    let periods: Vec<Period> = periods.into_iter().collect();
    match periods.as_slice() {
        [period] => Ok(*period),
        [] => Err(Error::input(Code::I40, "the month is not stated")
            .allowed(
                "a date such as 2026-10-01 in the names of the files of events and web records",
            )
            .remedy("state it: --period 2026-10, or --days 2026-10-01..2026-10-07")),
        [first, ..] => {
            let names: Vec<String> = periods.iter().map(Period::to_string).collect();
            Err(Error::input(
                Code::I40,
                format!("the files cover several months: {}", names.join(", ")),
            )
            .allowed("one month per batch; it may contain late rows of the month before")
            .remedy(format!("state the month of the batch, e.g. --period {first}")))
        }
    }
}

/// The dates in the names of files of some classes.
fn named_days(files: &[SourceFile], of: impl Fn(Class) -> bool) -> BTreeSet<Date> {
    let own = files.iter().filter(|it| of(it.mapping.class));
    let of_file = |it: &SourceFile| {
        // A source without times declares one time for all its rows.
        let constant = it.mapping.constants.get("time").and_then(|it| it.parse::<Timestamp>().ok());
        let constant = constant.map(|it| TimeZone::UTC.to_datetime(it).date());
        dates(&it.label).into_iter().chain(constant).collect::<Vec<_>>()
    };
    own.flat_map(of_file).collect()
}
