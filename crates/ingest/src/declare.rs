//! Which month and which days a batch is for: said by the caller or by the names of its files.
//!
//! Never by the rows: one person's row must not seal a day for everybody (privacy model §1, row
//! locality). Days that a batch declares are sealed by it, also when nobody was there.

use std::collections::{BTreeMap, BTreeSet};
use std::str::FromStr;

use jiff::Timestamp;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use publication::Period;

use crate::IngestOptions;
use crate::schema::Class;
use crate::source::SourceFile;
use error::{Error, Result};

/// Days from one to another, both in, written `2026-10-01..2026-10-07` or `2026-10-01`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DayRange {
    /// The first.
    pub first: Date,
    /// The last.
    pub last: Date,
}

impl FromStr for DayRange {
    type Err = Error;

    fn from_str(text: &str) -> Result<Self> {
        let (first, last) = text.split_once("..").unwrap_or((text, text));
        match (first.trim().parse(), last.trim().parse()) {
            (Ok(first), Ok(last)) if first <= last => Ok(Self { first, last }),
            _ => Err(Error::input("I52", format!("`{text}` is not a valid range of days"))
                .allowed("a day such as 2026-10-01, or days such as 2026-10-01..2026-10-07")),
        }
    }
}

/// What a batch is for.
#[derive(Clone, Debug)]
pub struct Declaration {
    /// The month.
    pub period: Period,
    /// The days that the caller says.
    pub days: Option<DayRange>,
    /// Whether their rows take the place of those that are there.
    pub replaces: bool,
}

impl Declaration {
    /// The declaration of `files` under `options`.
    ///
    /// # Errors
    /// `I40` when nothing says which month it is, `I52` when the days do not lie in it, or nobody can tell which a name
    /// says: without a word the whole month would be sealed.
    pub fn of(files: &[SourceFile], options: &IngestOptions) -> Result<Self> {
        let (days, replaces) = (options.replace.or(options.days), options.replace.is_some());
        let of_days = |it: &&SourceFile| it.mapping.class.is_of_days();
        let backwards =
            |it: &&SourceFile| dates(&it.label).is_empty() && has_date_backwards(&it.label);
        let doubtful = files.iter().filter(of_days).find(backwards);
        if let Some(file) = doubtful.filter(|it| days.is_none() && it.only.is_none()) {
            return Err(Error::input(
                "I52",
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
                Err(Error::input("I52", format!("some of the days are outside {period}"))
                    .allowed("days of one month")
                    .remedy("load each month separately"))
            }
            days => Ok(Self { period, days, replaces }),
        }
    }

    /// The days that the files of a class are declared to hold: those said, else those that their names
    /// say, else the whole month.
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
    // `2026-10-02..2026-10-03` says that it is of both.
    let several = named.filter(|it| it.1.len() > 1 && !it.0.contains(".."));
    several.flat_map(|(name, days)| days.into_iter().map(|it| (it, name.clone()))).collect()
}

fn named_period(files: &[SourceFile]) -> Result<Period> {
    let of_days = Class::is_of_days;
    let has_days = files.iter().any(|it| of_days(it.mapping.class));
    // A record or a list alone is of the month in its name.
    let named = named_days(files, |it| of_days(it) || !has_days);
    let periods: BTreeSet<Period> = named.into_iter().map(Period::of).collect();
    let periods: Vec<Period> = periods.into_iter().collect();
    match periods.as_slice() {
        [period] => Ok(*period),
        [] => Err(Error::input("I40", "the month is not stated")
            .allowed(
                "a date such as 2026-10-01 in the names of the files of events and web records",
            )
            .remedy("state it: --period 2026-10, or --days 2026-10-01..2026-10-07")),
        [first, ..] => {
            let names: Vec<String> = periods.iter().map(Period::to_string).collect();
            Err(Error::input(
                "I40",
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
        // A source without times says when all its rows are.
        let constant = it.mapping.constants.get("time").and_then(|it| it.parse::<Timestamp>().ok());
        let constant = constant.map(|it| TimeZone::UTC.to_datetime(it).date());
        dates(&it.label).into_iter().chain(constant).collect::<Vec<_>>()
    };
    own.flat_map(of_file).collect()
}

/// The dates in the name of a file and its folders: `2026-10-01`, `20261001`, `2026_10_01`, `2026/10/01`,
/// `year=2026/month=10/day=1`; none is part of a longer number.
#[must_use]
pub fn dates(text: &str) -> Vec<Date> {
    let lower = text.to_ascii_lowercase();
    let cut = OF_EXPORTS.iter().filter_map(|it| text.get(..lower.find(it)?));
    // A date behind such a word is that of the export, when the rows have one of their own.
    let own = cut.map(dates_in).find(|it| !it.is_empty());
    own.unwrap_or_else(|| dates_in(text))
}

/// What stands in names before the day on which a file was written.
const OF_EXPORTS: [&str; 10] = [
    "created",
    "made",
    "export",
    "generated",
    "written",
    "delivered",
    "run",
    "erstellt",
    "creado",
    "genere",
];

/// The same, whatever words stand between.
fn dates_in(text: &str) -> Vec<Date> {
    let numbers = numbers(text);
    let plain = numbers.iter().filter(|it| it.1.len() == 8).map(|it| {
        let (year, rest) = it.1.split_at(4);
        (year, &rest[..2], &rest[2..])
    });
    let parted = numbers.windows(3).filter_map(|it| {
        let [(_, year), (before, month), (between, day)] = it else { return None };
        let is_date = year.len() == 4 && month.len() <= 2 && day.len() <= 2 && before == between;
        is_date.then_some((*year, *month, *day))
    });
    let date = |(year, month, day): (&str, &str, &str)| {
        let year = year.parse().ok().filter(|it| YEARS.contains(it))?;
        Date::new(year, month.parse().ok()?, day.parse().ok()?).ok()
    };
    let mut dates: Vec<Date> = plain.chain(parted).filter_map(date).collect();
    // A span holds the days between as well.
    if let ([first, last], true) = (&dates[..], text.contains(".."))
        && first < last
    {
        dates = first.series(jiff::Span::new().days(1)).take_while(|it| it <= last).collect();
    }
    dates
}

/// Whether a name has a date whose year stands last, `05102026` or `05-10-2026`: of which nobody knows which is the month.
fn has_date_backwards(text: &str) -> bool {
    let is_year = |it: &str| it.parse().is_ok_and(|it: i16| YEARS.contains(&it));
    let is_part = |it: &str| it.len() == 2 && it.parse().is_ok_and(|it: u8| (1..=31).contains(&it));
    let numbers = numbers(text);
    let plain =
        |it: &str| it.len() == 8 && is_part(&it[..2]) && is_part(&it[2..4]) && is_year(&it[4..]);
    numbers.iter().any(|it| plain(it.1))
        || numbers.windows(3).any(|it| is_part(it[0].1) && is_part(it[1].1) && is_year(it[2].1))
}

/// Years that files are of.
const YEARS: std::ops::RangeInclusive<i16> = 1990..=2100;

/// The numbers in a name, each with the mark that parts it from the one before: none when something else stands there.
fn numbers(text: &str) -> Vec<(Option<char>, &str)> {
    let mut numbers = Vec::new();
    let mut rest = text;
    while let Some(start) = rest.find(|it: char| it.is_ascii_digit()) {
        let (before, own) = rest.split_at(start);
        let end = own.find(|it: char| !it.is_ascii_digit()).unwrap_or(own.len());
        let (number, behind) = own.split_at(end);
        // Folders may say what their numbers are.
        let keys = ["month=", "day=", "m=", "d="];
        let before = keys.iter().find_map(|it| before.strip_suffix(it)).unwrap_or(before);
        let mut marks = before.chars();
        let mark = marks.next().filter(|it| marks.next().is_none() && "-_./".contains(*it));
        numbers.push((mark, number));
        rest = behind;
    }
    numbers
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_tell_dates_and_nothing_else_does() {
        let check = |name: &str, expected: &[&str]| {
            let found: Vec<String> = dates(name).iter().map(Date::to_string).collect();
            assert_eq!(found, expected, "{name}");
        };
        check("events/2026-10-01.csv", &["2026-10-01"]);
        check("events/day=2026-10-01/part-00017.parquet", &["2026-10-01"]);
        check("events_20261001_2026-10-02-7.csv", &["2026-10-01", "2026-10-02"]);
        check("events/202610011.csv", &[]);
        check("events/2026-13-01.csv", &[]);
        check("2026/10/01.csv", &["2026-10-01"]);
        check("events/year=2026/month=10/day=5/hour=13/part-0.parquet", &["2026-10-05"]);
        check("events_2026_10_05_1130.csv", &["2026-10-05"]);
        check("cdr.2026.10.05.gz", &["2026-10-05"]);
        check("events/2026-10-05..2026-10-07.csv", &["2026-10-05", "2026-10-06", "2026-10-07"]);
        check("events/05102026.csv", &[]);
        check("node-2026-7/cells-10-05.csv", &[]);
        check("1234-10-05.csv", &[]);
        for name in ["events/05102026.csv", "cdr-05-10-2026.csv", "cdr_10_05_2026.csv"] {
            assert!(has_date_backwards(name), "{name}");
        }
        for name in ["events/2026-10-05.csv", "part-00017.csv", "events_20261005_2.csv"] {
            assert!(!has_date_backwards(name), "{name}");
        }
    }

    #[test]
    fn days_are_read_as_they_are_written() {
        let days: DayRange = "2026-10-01..2026-10-07".parse().unwrap();
        assert_eq!((days.first.day(), days.last.day()), (1, 7));
        assert_eq!("2026-10-03".parse::<DayRange>().unwrap().last.day(), 3);
        for text in ["2026-10-07..2026-10-01", "october", "..", "2026-10-01.."] {
            assert_eq!(text.parse::<DayRange>().unwrap_err().code(), "I52", "{text}");
        }
    }
}
