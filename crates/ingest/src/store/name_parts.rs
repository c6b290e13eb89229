//! Reads from a file's name which part of its day it is: of which source, and of which interval.
//!
//! Example: `signalling/MME1/MME1_20261109_0900_000417.csv.gz` is the part of 9 November from 09:00 of the source
//! `signalling/MME1/MME1_*.csv.gz`. The same part of the next day differs only where the star is.

use jiff::civil::Date;

use super::name_dates::{dates, first_id, minute_of};

/// A number of so many digits counts files. A shorter one names a probe.
const SERIAL_DIGITS: usize = 4;

/// Which of a day's files one is.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct PartName {
    /// Its name and folders, with a star for dates, times, serial numbers and random ids.
    pub source: String,
    /// When its interval begins, in the clock of its name; none if it is of the whole day.
    pub minute: Option<u16>,
}

/// Some digits of a name, and the text before them.
struct Number<'name> {
    before: &'name str,
    digits: &'name str,
}

impl PartName {
    /// That of a name with one date, and this date.
    #[must_use]
    pub fn of(label: &str) -> Option<(Date, Self)> {
        let mut named = dates(label);
        named.dedup();
        let [date] = named[..] else { return None };
        let name = without_ids(label);
        let (numbers, ending) = numbers_of(&name);
        let (mut source, mut minute, mut rest) = (String::new(), None, &numbers[..]);
        while let [first, ..] = rest {
            let (length, time) = date_and_time(rest, date).unwrap_or((0, None));
            minute = minute.or(time);
            source.push_str(first.before);
            let is_of_source = length == 0 && first.digits.len() < SERIAL_DIGITS;
            source.push_str(if is_of_source { first.digits } else { "*" });
            rest = &rest[length.max(1)..];
        }
        source.push_str(ending);
        for stars in ["*_*", "*-*", "**"] {
            while source.contains(stars) {
                source = source.replace(stars, "*");
            }
        }
        Some((date, Self { source, minute }))
    }

    /// Whether a name has a date and a time of day, as that of an hourly file has.
    #[must_use]
    pub fn has_interval(label: &str) -> bool {
        Self::of(label).is_some_and(|(_, part)| part.minute.is_some())
    }
}

fn without_ids(label: &str) -> String {
    let mut name = label.to_owned();
    while let Some(id) = first_id(&name) {
        name.replace_range(id, "*");
    }
    name
}

/// The numbers of a name, and the text after the last.
fn numbers_of(mut name: &str) -> (Vec<Number<'_>>, &str) {
    let mut numbers = Vec::new();
    while let Some(start) = name.find(|character: char| character.is_ascii_digit()) {
        let (before, rest) = name.split_at(start);
        let length = rest.bytes().take_while(u8::is_ascii_digit).count();
        numbers.push(Number { before, digits: &rest[..length] });
        name = &rest[length..];
    }
    (numbers, name)
}

/// If some numbers begin with this date: how many of them are the date and its time, and the minute of that time.
fn date_and_time(numbers: &[Number<'_>], date: Date) -> Option<(usize, Option<u16>)> {
    let of_date = [date.year(), date.month().into(), date.day().into()].map(Ok);
    let length = match numbers.first()?.digits.strip_prefix(&date.strftime("%Y%m%d").to_string()) {
        Some("") => 1,
        Some(time) => return Some((1, minute_of(time))),
        None if numbers.iter().take(3).map(|number| number.digits.parse()).eq(of_date) => 3,
        None => return None,
    };
    let is_of_time = |number: &&Number<'_>| {
        let key = number.before.strip_suffix('=').map(|key| key.trim_start_matches('/'));
        ["_", "-", "T", " ", ".", "/", ":"].contains(&number.before)
            || key.is_some_and(|key| ["hour", "hr", "h", "minute", "min"].contains(&key))
    };
    let mut following = numbers[length..].iter().take_while(is_of_time);
    let Some(first) = following.next() else { return Some((length, None)) };
    // The hour, the minute and the second may be numbers of their own, and a folder's hour may have one digit.
    let width = if first.before.ends_with('=') { 2 } else { 0 };
    let mut time = format!("{:0>width$}", first.digits);
    let pairs = following.take_while(|number| number.digits.len() == 2);
    let pairs: Vec<&str> =
        pairs.take(if time.len() == 2 { 2 } else { 0 }).map(|number| number.digits).collect();
    time.extend(pairs.iter().copied());
    Some(minute_of(&time).map_or((length, None), |minute| (length + 1 + pairs.len(), Some(minute))))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_gives_its_source_and_its_interval() {
        for (label, source, minute) in [
            (
                "signalling/MME1/MME1_20261109_0905.csv.gz",
                "signalling/MME1/MME1_*.csv.gz",
                Some(545),
            ),
            ("cdr/PGW01_20261109130000_00013.csv", "cdr/PGW01_*.csv", Some(780)),
            ("events/2026-11-09_23.csv", "events/*.csv", Some(1_380)),
            ("amf2/2026-11-09T07-15-00Z.csv", "amf2/*Z.csv", Some(435)),
            ("year=2026/month=11/day=9/hour=7/s+0+0000000412.csv", "year=*/s+0+*.csv", Some(420)),
            ("signalling/mme0/2026-11-09.csv", "signalling/mme0/*.csv", None),
            ("dt=2026-11-09/part-00017.csv", "dt=*/part-*.csv", None),
            ("events/2026-11-09_2.csv", "events/*_2.csv", None),
        ] {
            let part = PartName { source: source.to_owned(), minute };
            assert_eq!(PartName::of(label), Some((jiff::civil::date(2026, 11, 9), part)));
        }
        assert_eq!(PartName::of("events/2026-11-09..2026-11-10.csv"), None);
    }
}
