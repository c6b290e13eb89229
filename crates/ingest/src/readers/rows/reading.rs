//! Interprets a single value of a file according to its mapping.
//!
//! Guarantee: a value is absent, is read as the owner of the file meant it, or is unreadable. An unreadable value is
//! never treated as absent.

use std::borrow::Cow;

use jiff::civil::{Date, DateTime};
use jiff::tz::{AmbiguousOffset, TimeZone};
use jiff::{SignedDuration, Timestamp, ToSpan};

use super::without_nought;
use crate::mapping::{CellNumbers, Spelling, TimeFormat, Written};
use crate::record::characters::{in_plain_letters, is_same_word};
use crate::record::schema::{Column, Kind};

/// What databases write for no value, other than an empty field.
const ABSENT: [&str; 2] = ["\\N", "NULL"];

/// What the mapping says about all values that it does not name.
const ANY_OTHER: &str = "*";

/// Years in which somebody may have been born.
const BIRTH_YEARS: std::ops::RangeInclusive<i16> = 1880..=2100;

/// How the values of one column are read.
#[derive(Clone)]
pub struct Reading<'mapping> {
    /// What the values are.
    pub kind: Kind,
    /// The canonical name of the column.
    name: &'static str,
    spelling: &'mapping Spelling,
    /// Words with their meanings; `None` for no value.
    words: Vec<(&'mapping str, Option<&'mapping str>)>,
    /// Whether some come from the mapping.
    has_own_words: bool,
    /// Whether all are ASCII, so that most differ from a value by their length alone.
    are_words_ascii: bool,
    /// Whether the texts being read have leading zeros: then none has lost any, and a value that is too short is not an
    /// earlier hour.
    has_noughts: bool,
}

/// What a value is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Value<T> {
    /// There is none.
    Absent,
    /// This.
    Read(T),
    /// Something that is not understood.
    Unreadable,
}

impl<'mapping> Reading<'mapping> {
    /// How `column` is read under a mapping.
    #[must_use]
    pub fn new(column: &Column, spelling: &'mapping Spelling) -> Self {
        let mut words: Vec<_> = spelling.words(column.name).collect();
        let has_own_words = !words.is_empty();
        if column.kind == Kind::Flag {
            // T is "no" in Indonesian, and N is "yes" in Greek: a mapping with its own words must list these too, and
            // if one of its letters means yes or no, no other letter does.
            let is_letter =
                |it: &str| it.chars().count() == 1 && it.chars().all(char::is_alphabetic);
            let own = words.iter().filter(|it| is_letter(it.0)).map(|it| it.1).collect::<Vec<_>>();
            let is_doubtful = |it: &(&str, Option<&str>)| {
                (has_own_words && ["t", "f"].contains(&it.0))
                    || (is_letter(it.0) && own.contains(&it.1))
            };
            words.extend(FLAGS.iter().filter(|it| !is_doubtful(it)));
        }
        if let Kind::Code(codes) = column.kind {
            for code in codes {
                // A single letter means different things in different languages: F is a man in Hungarian.
                if !has_own_words || code.name.len() > 1 {
                    words.push((code.name, Some(code.name)));
                }
                words.extend(code.words.iter().map(|it| (*it, Some(code.name))));
            }
        }
        Self {
            kind: column.kind,
            name: column.name,
            spelling,
            are_words_ascii: words.iter().all(|(word, _)| word.is_ascii()),
            words,
            has_own_words,
            has_noughts: false,
        }
    }

    /// Whether words have a meaning here, so that no value can be read without looking at them.
    #[must_use]
    pub const fn has_words(&self) -> bool {
        !self.words.is_empty()
    }

    /// Whether the mapping gives a meaning to a missing value.
    #[must_use]
    pub fn has_word_for_nothing(&self) -> bool {
        self.has_own_words && self.words.iter().any(|it| it.0.is_empty() && it.1.is_some())
    }

    /// Whether the mapping says what words mean here: then it holds for values of all types.
    #[must_use]
    pub const fn has_own_words(&self) -> bool {
        self.has_own_words
    }

    /// The same for texts of one column that are read together.
    #[must_use]
    pub fn beside<'text>(&self, mut texts: impl Iterator<Item = &'text str>) -> Self {
        let formats = match self.kind {
            Kind::Time => &self.spelling.times,
            _ => &self.spelling.dates,
        };
        let formats = || formats.iter().filter(|it| it.may_lose_noughts());
        let has_noughts = formats().next().is_some()
            && texts.any(|text| formats().any(|it| it.noughts(text.trim()) == Some(true)));
        Self { has_noughts, ..self.clone() }
    }

    /// What a text says in a format, with or without leading zeros, like all the others.
    fn written(&self, format: &TimeFormat, text: &str) -> Option<Written> {
        let is_short = self.has_noughts && format.noughts(text) == Some(false);
        format.read(text, self.spelling.decimal).filter(|_| !is_short)
    }

    /// The base of the values, if they are cell ids that the mapping reads as numbers.
    #[must_use]
    pub fn cell_numbers(&self) -> Option<CellNumbers> {
        self.spelling.cell_numbers.filter(|_| self.name == "cell_id")
    }

    /// The decimal separator.
    #[must_use]
    pub const fn decimal(&self) -> char {
        self.spelling.decimal
    }

    /// Whether numbers are written as computers write them.
    #[must_use]
    pub const fn has_plain_numbers(&self) -> bool {
        self.spelling.decimal == '.' && self.spelling.thousands.is_none()
    }

    /// How instants are written.
    #[must_use]
    pub fn times(&self) -> &[TimeFormat] {
        &self.spelling.times
    }

    /// The time zone of instants that state none: UTC unless the mapping gives one.
    #[must_use]
    pub fn zone(&self) -> TimeZone {
        self.spelling.zone.clone().unwrap_or(TimeZone::UTC)
    }

    /// Whether the mapping gives that time zone.
    #[must_use]
    pub const fn says_zone(&self) -> bool {
        self.spelling.zone.is_some()
    }

    /// Whether the mapping or the name of the column says in which unit durations are.
    #[must_use]
    pub const fn says_unit(&self) -> bool {
        self.spelling.duration.is_some() || self.spelling.has_seconds
    }

    /// Whether dates are as ISO 8601 has them.
    #[must_use]
    pub fn has_plain_dates(&self) -> bool {
        self.spelling.dates == [TimeFormat::Rfc3339]
    }

    /// A text as it is meant: blanks around it are ignored, and some words mean no value.
    #[must_use]
    pub fn text<'text>(&'text self, text: &'text str) -> Value<&'text str> {
        let text = text.trim();
        // A formula that keeps a spreadsheet from changing its value.
        let formula = text.strip_prefix("=\"").and_then(|it| it.strip_suffix('"'));
        let text = formula.unwrap_or(text);
        if text.is_empty() || ABSENT.iter().any(|it| it.eq_ignore_ascii_case(text)) {
            // An operator may have a word for nothing too.
            return self.meaning("").unwrap_or(Value::Absent);
        }
        // A whole number is the same word whatever a program made of it: 1.0 is 1.
        let known = self.meaning(text).or_else(|| self.meaning(without_nought(text)));
        match known.or_else(|| self.meaning(ANY_OTHER)) {
            Some(meaning) => meaning,
            None if matches!(self.kind, Kind::Flag | Kind::Code(_)) => Value::Unreadable,
            None => Value::Read(text),
        }
    }

    /// The meaning of a word that the mapping or the program knows.
    fn meaning(&self, text: &str) -> Option<Value<&'mapping str>> {
        let mut words = self.words.iter();
        let known = if self.are_words_ascii && text.is_ascii() {
            words.find(|(word, _)| word.eq_ignore_ascii_case(text))
        } else {
            words.find(|(word, _)| is_same_word(word, text))
        };
        known.map(|it| it.1.map_or(Value::Absent, Value::Read))
    }

    /// Reads a text that means something by `read`.
    pub fn value<T>(&self, text: &str, read: impl Fn(&Self, &str) -> Option<T>) -> Value<T> {
        match self.text(text) {
            Value::Absent => Value::Absent,
            Value::Unreadable => Value::Unreadable,
            Value::Read(text) => {
                read(self, &in_plain_letters(text)).map_or(Value::Unreadable, Value::Read)
            }
        }
    }

    /// True or false, by the words that mean so.
    pub fn flag(text: &str) -> Option<bool> {
        text.parse().ok()
    }

    /// A whole number; a zero fraction is ignored.
    pub fn integer(&self, text: &str) -> Option<i64> {
        if self.name == "bytes" && text.ends_with(['M', 'G', 'T']) {
            return scaled_bytes(text);
        }
        let text = self.without_thousands(text)?;
        let (whole, fraction) = text.split_once(self.spelling.decimal).unwrap_or((&text, ""));
        // If the mapping gives no thousands separator, 12.000 may be twelve thousand.
        let may_be_thousands = fraction.len() == 3
            && self.spelling.thousands.is_none()
            && (1..=3).contains(&whole.trim_start_matches(['-', '0']).len());
        let is_whole = fraction.bytes().all(|it| it == b'0') && !may_be_thousands;
        is_whole.then(|| whole.parse().ok()).flatten()
    }

    /// A finite number.
    pub fn real(&self, text: &str) -> Option<f64> {
        let text = self.without_thousands(text)?;
        let number: f64 = match self.spelling.decimal {
            '.' => text.parse().ok()?,
            _ if text.contains('.') => return None,
            mark => text.replace(mark, ".").parse().ok()?,
        };
        number.is_finite().then_some(number)
    }

    /// A number without its thousands separators; `None` when they are misplaced.
    fn without_thousands<'text>(&self, text: &'text str) -> Option<Cow<'text, str>> {
        let Some(mark) = self.spelling.thousands.filter(|it| text.contains(*it)) else {
            return Some(Cow::Borrowed(text));
        };
        let whole = text.split(self.spelling.decimal).next().unwrap_or_default();
        let mut groups = whole.trim_start_matches('-').rsplit(mark).map(str::len);
        // In India there are two digits in front of the last three.
        let is_grouped = groups.next() == Some(3) && groups.all(|it| (1..=3).contains(&it));
        let is_whole = whole.matches(mark).count() == text.matches(mark).count();
        (is_grouped && is_whole).then(|| Cow::Owned(text.replace(mark, "")))
    }

    /// Whether a separator could mark either thousands or a fraction: 1.200 may be twelve hundred.
    fn is_doubtful(&self, text: &str) -> bool {
        let Some((whole, fraction)) = text.split_once(self.spelling.decimal) else { return false };
        let digits = |it: &str| it.bytes().all(|it| it.is_ascii_digit());
        !self.spelling.says_marks
            && (fraction.len(), digits(fraction), digits(whole)) == (3, true, true)
            && (1..=3).contains(&whole.trim_start_matches('0').len())
    }

    /// Metres, as a text writes them.
    pub fn length(&self, text: &str) -> Option<f64> {
        if self.is_doubtful(text) { None } else { self.real(text) }
    }

    /// Whole seconds of a length of time that is not negative, as a text writes it.
    pub fn duration(&self, text: &str) -> Option<i64> {
        if self.is_doubtful(text) { None } else { self.seconds(text) }
    }

    /// The same where a point can only be a decimal separator.
    pub fn seconds(&self, text: &str) -> Option<i64> {
        let seconds = match text.split(':').collect::<Vec<_>>().as_slice() {
            [hours, minutes, seconds] => {
                let part = |it: &str| it.parse::<u32>().ok().map(f64::from);
                let seconds = self.real(seconds)?;
                let minutes = part(minutes).filter(|it| *it < 60.0)?;
                part(hours)? * 3_600.0 + minutes * 60.0 + seconds
            }
            [_] => match self.real(text) {
                Some(number) => number * self.seconds_a_unit(),
                None => {
                    text.strip_prefix('P').and(text.parse::<SignedDuration>().ok())?.as_secs_f64()
                }
            },
            [first, last] => {
                let (of_first, of_last) = self.spelling.duration?.parts()?;
                let part = |it: &str| it.parse::<u32>().ok().map(f64::from);
                part(first)? * of_first + part(last).filter(|it| *it < 60.0)? * of_last
            }
            _ => return None,
        };
        Self::whole_seconds(seconds)
    }

    /// How many seconds a duration of 1 is.
    #[must_use]
    pub fn seconds_a_unit(&self) -> f64 {
        self.spelling.duration.unwrap_or_default().seconds()
    }

    /// A length of time in whole seconds; `None` beyond a day, which no visit lasts, and below zero.
    #[must_use]
    pub fn whole_seconds(seconds: f64) -> Option<i64> {
        // A placeholder such as -1 is not a duration that rounds to zero.
        let whole = if seconds < 0.0 { seconds.floor() } else { seconds.round() };
        #[expect(
            clippy::cast_possible_truncation,
            clippy::as_conversions,
            reason = "between 0 and a day"
        )]
        (0.0..=86_400.0).contains(&whole).then_some(whole as i64)
    }

    /// The year of a birth, or of the date of one.
    pub fn birth_year(&self, text: &str) -> Option<i64> {
        let is_birth = |year: &i16| BIRTH_YEARS.contains(year);
        let year = if let Some(format) = &self.spelling.birth_date {
            self.date_in(format, text).map(Date::year)
        } else {
            // 2015 may be a child's year or a day of 1975, so only `birth_date` makes numbers days.
            let mut formats =
                self.spelling.dates.iter().filter(|format| **format != TimeFormat::EpochDays);
            let of_date = || formats.find_map(|format| self.date_in(format, text)).map(Date::year);
            let number = self.integer(text).and_then(|number| i16::try_from(number).ok());
            number.filter(is_birth).or_else(of_date)
        };
        year.filter(is_birth).map(i64::from)
    }

    /// The year of a birth on a day, counted from 1970.
    #[must_use]
    pub fn year_of_birth(day: i32) -> Option<i64> {
        let birth = Date::new(1970, 1, 1).ok()?.checked_add(day.days()).ok()?;
        Some(birth.year()).filter(|it| BIRTH_YEARS.contains(it)).map(i64::from)
    }

    /// Days since 1970 of a date.
    pub fn day(&self, text: &str) -> Option<i32> {
        self.date(text).and_then(days_since_1970)
    }

    fn date(&self, text: &str) -> Option<Date> {
        self.spelling.dates.iter().find_map(|format| self.date_in(format, text))
    }

    fn date_in(&self, format: &TimeFormat, text: &str) -> Option<Date> {
        Some(match self.written(format, text)? {
            // Midnight means the date that is written, whatever offset follows it.
            Written::Instant(at) => match text.parse::<jiff::civil::DateTime>() {
                Ok(clock) if clock.time() == jiff::civil::Time::midnight() => clock.date(),
                _ => self.date_of(at),
            },
            Written::Clock(at) => at.date(),
            Written::Day(day) => day,
        })
    }

    /// The date that an instant stands for in a column of dates: systems write them as midnight, of UTC or of the
    /// operator's own clocks.
    #[must_use]
    pub fn date_of(&self, at: Timestamp) -> Date {
        let of_utc = TimeZone::UTC.to_datetime(at);
        if of_utc.time() == jiff::civil::Time::midnight() {
            return of_utc.date();
        }
        self.spelling.home.to_datetime(at).date()
    }

    /// Milliseconds since 1970 of an instant, and the hour that its clock showed when it names no zone. 24:00 is the
    /// beginning of the next day (ISO 8601-1:2019/Amd 1:2022).
    pub fn time(&self, text: &str) -> Option<(i64, Option<i8>)> {
        self.time_on(text, 0).or_else(|| self.time_on(&without_24(text)?, 1))
    }

    /// Whether a text is a time that no clock of the zone showed, since summer time began.
    pub fn was_left_out(&self, text: &str) -> bool {
        let clocks = self.spelling.times.iter().filter_map(|it| match self.written(it, text)? {
            Written::Clock(at) => Some(at),
            _ => None,
        });
        let zone = self.zone();
        // The last day of the calendar has no instant either, since it lies beyond their range.
        clocks.into_iter().any(|it| it.year() < Date::MAX.year() && shown_in(&zone, it).is_none())
    }

    /// The same, the given number of days later.
    fn time_on(&self, text: &str, later: i64) -> Option<(i64, Option<i8>)> {
        let read = |format: &TimeFormat| match self.written(format, text)? {
            Written::Instant(at) => Some((at.as_millisecond() + later * DAY_MS, None)),
            Written::Clock(at) => {
                let at = at.checked_add(later.days()).ok()?;
                let hour = at.hour();
                let at = shown_in(&self.zone(), at)?;
                Some((at.as_millisecond(), Some(hour)))
            }
            // Without hours it is not an instant.
            Written::Day(_) => None,
        };
        self.spelling.times.iter().find_map(read)
    }
}

const DAY_MS: i64 = 86_400_000;

/// Bytes as nfdump writes them from a million on: `6.9 M`, in powers of 1,000 and with one decimal.
fn scaled_bytes(text: &str) -> Option<i64> {
    let units = [('M', 1_000_000), ('G', 1_000_000_000), ('T', 1_000_000_000_000_i64)];
    let (number, unit) =
        units.into_iter().find_map(|(letter, unit)| Some((text.strip_suffix(letter)?, unit)))?;
    let (whole, tenth) = number.trim_end().split_once('.').filter(|(_, tenth)| tenth.len() == 1)?;
    let tenths: u32 = [whole, tenth].concat().parse().ok()?;
    i64::from(tenths).checked_mul(unit / 10)
}

/// A text whose time of day is 24:00, with 00:00 in its place.
fn without_24(text: &str) -> Option<String> {
    let (before, behind) = text.rsplit_once("24:00")?;
    let is_hour = !before.ends_with(|it: char| it.is_ascii_digit() || it == ':');
    let seconds = behind.strip_prefix(":00").unwrap_or(behind);
    (is_hour && !seconds.starts_with([':', '.', ','])).then(|| format!("{before}00:00{behind}"))
}

/// Whether a date is plausible in this calendar: 2568 is 2025 in Thailand, and would otherwise mean no end, as
/// 9999-12-31 does. Years that are written for "never" are round, or end with their last days.
#[must_use]
pub fn is_of_calendar(date: Date) -> bool {
    let is_last = date.month() == 12 && date.day() >= 30 || date.month() == 1 && date.day() == 1;
    !(2_200..2_900).contains(&date.year()) || is_last
}

/// The instant at which a zone's clocks showed a time, the first if there are two; none if they skipped it, since it
/// then belongs to another zone.
#[must_use]
pub fn shown_in(zone: &TimeZone, clock: DateTime) -> Option<Timestamp> {
    let at = zone.to_ambiguous_timestamp(clock);
    let is_left_out = matches!(at.offset(), AmbiguousOffset::Gap { .. });
    at.compatible().ok().filter(|_| !is_left_out)
}

/// The built-in words for true and false.
const FLAGS: [(&str, Option<&str>); 10] = [
    ("true", Some("true")),
    ("t", Some("true")),
    ("yes", Some("true")),
    ("y", Some("true")),
    ("1", Some("true")),
    ("false", Some("false")),
    ("f", Some("false")),
    ("no", Some("false")),
    ("n", Some("false")),
    ("0", Some("false")),
];

/// Days since 1970.
#[must_use]
pub fn days_since_1970(date: Date) -> Option<i32> {
    date.since(Date::new(1970, 1, 1).ok()?).ok().map(|it| it.get_days())
}

#[cfg(test)]
mod tests;
