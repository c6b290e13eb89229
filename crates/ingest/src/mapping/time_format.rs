//! How a source writes instants and dates, and how one is read.
//!
//! Guarantee: a value is read in full or not at all. Two formats of one mapping never read one value as two moments,
//! and numbers get back the leading zeros that a program stripped: 83000 is 08:30:00.

use std::borrow::Cow;

use error::Code;
use jiff::civil::{Date, DateTime};
use jiff::fmt::strtime;
use jiff::tz::{Offset, TimeZone};
use jiff::{SignedDuration, Timestamp};
use serde::{Deserialize, Deserializer};

use super::month_names::MonthNames;
use error::{Error, Result};

/// No contract, mast or birth is earlier; `%Y` reads 55 as the year 55.
pub const EARLIEST: i16 = 1880;

/// How instants or dates are written.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TimeFormat {
    /// Units since 1970, of this many nanoseconds each: 1, 1,000, 1,000,000 or 1,000,000,000.
    Epoch(i64),
    /// Whole days since 1970, as Avro and Kafka write dates.
    EpochDays,
    /// RFC 3339, with a space or a `T`; a date alone is one of ISO 8601.
    Rfc3339,
    /// Days since 30 December 1899, as spreadsheets count them.
    Excel,
    /// A pattern of `strftime`.
    Pattern(Pattern),
}

/// What a value says.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Written {
    /// An instant with its zone.
    Instant(Timestamp),
    /// A local time without a zone.
    Clock(DateTime),
    /// A day without an hour.
    Day(Date),
}

/// A pattern such as `%d/%m/%Y %H:%M:%S`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pattern {
    text: String,
    /// Its runs of digits, in order.
    runs: Vec<Run>,
    /// How its values end.
    end: End,
    /// Whether it has the half of the day: AM or PM.
    has_halves: bool,
    /// The names of the months, if it has them.
    months: Option<MonthNames>,
}

/// What a pattern has for AM and PM.
const HALVES: [&str; 2] = ["%p", "%P"];

/// What a pattern ends with.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum End {
    /// Z, UTC or GMT, letter by letter.
    Utc,
    /// An offset such as +0200, +02:00 or -03.
    Offset,
    /// A literal offset, which matches only values of one zone and season.
    OneOffset,
    /// Anything else.
    Other,
}

/// Digits without anything between them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Run {
    /// How many there are, of all parts.
    width: usize,
    /// How many parts they contain: day, month, hour.
    parts: usize,
    /// Whether the year comes first, which has no leading zero to lose.
    is_of_year: bool,
}

impl Run {
    /// Whether a number that lost its leading zeros may be read: the year no longer shows which part is missing.
    const fn may_be_short(&self) -> bool {
        self.parts > 1 && !self.is_of_year
    }
}

impl<'de> Deserialize<'de> for TimeFormat {
    fn deserialize<D: Deserializer<'de>>(from: D) -> std::result::Result<Self, D::Error> {
        let text = String::deserialize(from)?;
        Ok(match text.as_str() {
            "epoch_s" => Self::Epoch(1_000_000_000),
            "epoch_ms" => Self::Epoch(1_000_000),
            "epoch_us" => Self::Epoch(1_000),
            "epoch_ns" => Self::Epoch(1),
            "epoch_days" => Self::EpochDays,
            "rfc3339" => Self::Rfc3339,
            "excel" => Self::Excel,
            pattern if pattern.contains('%') => Self::pattern(pattern),
            _ => {
                let what = format!(
                    "\"{text}\" is not known: use epoch_s, epoch_ms, epoch_us, epoch_ns, epoch_days, rfc3339, excel \
                     or a pattern such as %d/%m/%Y %H:%M:%S"
                );
                return Err(serde::de::Error::custom(what));
            }
        })
    }
}

impl TimeFormat {
    /// A pattern of `strftime`.
    #[must_use]
    pub fn pattern(text: &str) -> Self {
        Self::Pattern(Pattern::new(text))
    }

    /// The same where a source has its own names of months.
    #[must_use]
    pub fn with_months(self, months: &MonthNames) -> Self {
        match self {
            Self::Pattern(it) => {
                Self::Pattern(Pattern { months: it.months.map(|_| months.clone()), ..it })
            }
            other => other,
        }
    }

    /// What `text` says in this format, with `decimal` before fractions; `None` when it is not in it.
    #[must_use]
    pub fn read(&self, text: &str, decimal: char) -> Option<Written> {
        match self {
            Self::Epoch(unit) => since_1970(text, decimal, *unit).map(Written::Instant),
            Self::EpochDays => day_since_1970(text).map(Written::Day),
            Self::Rfc3339 => iso(text),
            Self::Excel => of_spreadsheet(text, decimal).map(Written::Clock),
            Self::Pattern(pattern) => pattern.read(text),
        }
    }

    /// Whether it has digits of several parts together, of which a program may strip the leading zeros.
    #[must_use]
    pub fn may_lose_noughts(&self) -> bool {
        matches!(self, Self::Pattern(it) if it.runs.iter().any(Run::may_be_short))
    }

    /// Whether `text` has a leading zero in such digits (`true`) or lost some (`false`); `None` when it shows neither.
    #[must_use]
    pub fn noughts(&self, text: &str) -> Option<bool> {
        let Self::Pattern(pattern) = self else { return None };
        let mut digits = text.split(|it: char| !it.is_ascii_digit()).filter(|it| !it.is_empty());
        pattern.runs.iter().find_map(|run| {
            let own = digits.next()?;
            let is_short = own.len() < run.width;
            (run.may_be_short() && (is_short || own.starts_with('0'))).then_some(!is_short)
        })
    }

    /// Whether years may have their last two digits alone.
    #[must_use]
    pub fn has_short_years(&self) -> bool {
        matches!(self, Self::Pattern(it) if it.text.contains("%y") || it.text.contains("%D"))
    }

    fn name(&self) -> &str {
        match self {
            Self::Epoch(1_000_000_000) => "epoch_s",
            Self::Epoch(1_000_000) => "epoch_ms",
            Self::Epoch(1_000) => "epoch_us",
            Self::Epoch(_) => "epoch_ns",
            Self::EpochDays => "epoch_days",
            Self::Rfc3339 => "rfc3339",
            Self::Excel => "excel",
            Self::Pattern(it) => &it.text,
        }
    }

    /// The fourth of March 2005, 6:07:08, as a file would write it.
    fn sample(&self) -> String {
        const THEN: Timestamp = Timestamp::constant(1_109_916_428, 0);
        match self {
            Self::Epoch(unit) => (THEN.as_nanosecond() / i128::from(*unit)).to_string(),
            Self::EpochDays => (THEN.as_second() / 86_400).to_string(),
            Self::Rfc3339 => THEN.to_string(),
            Self::Excel => "38415.2549537".to_owned(),
            Self::Pattern(it) => strtime::format(&it.text, &THEN.to_zoned_datetime(TimeZone::UTC))
                .unwrap_or_default(),
        }
    }
}

/// Checks that the formats of a mapping's `key` are readable and unambiguous.
///
/// # Errors
/// `I30` when one is not a valid pattern, has twelve hours and no AM or PM, or reads a value differently from another
/// format.
pub fn check(key: &str, formats: &[TimeFormat]) -> Result<()> {
    for format in formats {
        let name = format.name();
        let TimeFormat::Pattern(pattern) = format else { continue };
        if pattern.end == End::OneOffset {
            return Err(Error::input(
                Code::I30,
                format!("{key} = \"{name}\" ends with an offset written as literal text"),
            )
            .allowed("%z for an offset, such as +0530, +05:30 or -03")
            .remedy("write %z instead"));
        }
        if pattern.read(&format.sample()).is_none() {
            let what = if key == "time" { "time" } else { "date" };
            return Err(Error::input(Code::I30, format!("{key} = \"{name}\" is not a pattern for a {what}"))
                .allowed("%d day, %m month, %b its name, %Y year, %y its last digits, %H hour, %M minute, %S second, %.f its fraction, %z offset; e.g. %d/%m/%Y %H:%M:%S"));
        }
        let has = |of: &[&str]| of.iter().any(|it| name.contains(it));
        if has(&["%I", "%l"]) && !has(&HALVES) {
            return Err(Error::input(
                Code::I30,
                format!("{key} = \"{name}\" has 12-hour times without AM or PM"),
            )
            .allowed("%I with %p (AM, PM, a. m., p. m.), or %H for 24-hour times"));
        }
        let says_half = HALVES.iter().fold(name.to_owned(), |all, it| all.replace(it, ""));
        if has(&["%H", "%k", "%T", "%R"]) && (has(&HALVES) || plain_halves(&says_half) != says_half)
        {
            let what = format!("{key} = \"{name}\" has 24-hour times together with AM or PM");
            return Err(Error::input(Code::I30, what)
                .allowed("%I with %p (AM, PM, a. m., p. m.), or %H alone")
                .remedy("write %I instead of %H, and %p for AM or PM"));
        }
    }
    for (one, other) in formats.iter().flat_map(|one| formats.iter().map(move |it| (one, it))) {
        let sample = one.sample();
        let (meant, read) = (one.read(&sample, '.'), other.read(&sample, '.'));
        let day = |it: Option<Written>| it.map(Written::day);
        if read.is_some() && day(meant) != day(read) {
            let what = format!(
                "{key}: \"{}\" and \"{}\" read `{sample}` as two different days",
                one.name(),
                other.name()
            );
            return Err(Error::input(Code::I30, what)
                .allowed("formats such that only one matches each value")
                .remedy(
                    "name the one that the file uses; write one mapping for each kind of file",
                ));
        }
    }
    Ok(())
}

impl Written {
    /// The day, in UTC where there is a zone.
    fn day(self) -> Date {
        match self {
            Self::Instant(at) => TimeZone::UTC.to_datetime(at).date(),
            Self::Clock(at) => at.date(),
            Self::Day(day) => day,
        }
    }
}

impl Pattern {
    fn new(text: &str) -> Self {
        let long = [("%F", "%Y-%m-%d"), ("%T", "%H:%M:%S"), ("%D", "%m/%d/%y"), ("%R", "%H:%M")];
        let long = long.iter().fold(text.to_owned(), |all, (short, it)| all.replace(short, it));
        let (mut runs, mut open, mut letters) = (Vec::new(), Run::default(), long.chars());
        while let Some(letter) = letters.next() {
            let part = if letter == '%' { letters.next() } else { None };
            let width = match part {
                Some('Y') => 4,
                Some('j') => 3,
                Some('d' | 'm' | 'y' | 'H' | 'I' | 'M' | 'S') => 2,
                None | Some('a' | 'A' | 'b' | 'B' | 'h' | 'p' | 'P') => 0,
                // The length of other parts is unknown, and so is what follows them.
                Some(_) => break,
            };
            if width > 0 {
                open.is_of_year |= open.parts == 0 && matches!(part, Some('Y' | 'y'));
                (open.width, open.parts) = (open.width + width, open.parts + 1);
            } else if open.parts > 0 {
                runs.push(std::mem::take(&mut open));
            }
        }
        runs.extend((open.parts > 0).then_some(open));
        if runs.iter().all(|it| it.parts == 1) {
            runs.clear();
        }
        let has = |parts: &[&str]| parts.iter().any(|it| text.contains(it));
        let (has_halves, has_months) = (has(&HALVES), has(&["%b", "%B", "%h"]));
        let months = has_months.then(MonthNames::default);
        // A month is read by its first letters, however long its name is.
        let text = text.replace("%B", "%b").replace("%h", "%b").replace("%b.", "%b");
        Self { end: End::of(&text), text, runs, has_halves, months }
    }

    fn read(&self, text: &str) -> Option<Written> {
        let plain = if self.has_halves { plain_halves(text) } else { Cow::Borrowed(text) };
        let plain = match &self.months {
            Some(months) => Cow::Owned(months.in_english(&plain).into_owned()),
            None => plain,
        };
        let text = self.with_noughts(&plain)?;
        let (pattern, text, offset) = match self.end {
            End::Offset => {
                let (clock, offset) = text.split_at(text.rfind(['+', '-', 'Z', 'z'])?);
                let pattern = self.text.trim_end_matches('z').trim_end_matches(':');
                (pattern.trim_end_matches('%'), clock, Some(offset_of(offset)?))
            }
            End::Utc => (&*self.text, &*text, Some(Offset::UTC)),
            End::OneOffset | End::Other => (&*self.text, &*text, None),
        };
        let parsed = strtime::parse(pattern, text).ok()?;
        if let Ok(at) = parsed.to_timestamp() {
            return Some(Written::Instant(at));
        }
        let date = parsed.to_date().ok().filter(|it| it.year() >= EARLIEST)?;
        if parsed.hour().is_none() {
            return Some(Written::Day(date));
        }
        let clock = parsed.to_datetime().ok()?;
        match offset {
            Some(offset) => offset.to_timestamp(clock).ok().map(Written::Instant),
            None => Some(Written::Clock(clock)),
        }
    }

    /// The text with its leading zeros restored: without separators, one missing zero would shift all other parts.
    fn with_noughts<'text>(&self, text: &'text str) -> Option<Cow<'text, str>> {
        if self.runs.is_empty() {
            return Some(Cow::Borrowed(text));
        }
        let (mut whole, mut rest) = (String::new(), text);
        for run in &self.runs {
            let (before, digits) = rest.split_at(rest.find(|it: char| it.is_ascii_digit())?);
            let end = digits.find(|it: char| !it.is_ascii_digit()).unwrap_or(digits.len());
            let (own, behind) = digits.split_at(end);
            let lost = if run.parts > 1 { run.width.saturating_sub(own.len()) } else { 0 };
            // A number that lost its leading zeros does not begin with one.
            if lost > 0 && (run.is_of_year || own.starts_with('0') && own.len() > 1) {
                return None;
            }
            whole += before;
            whole.extend(std::iter::repeat_n('0', lost));
            whole += own;
            rest = behind;
        }
        Some(Cow::Owned(whole + rest))
    }
}

impl End {
    /// The end of a pattern.
    fn of(text: &str) -> Self {
        let behind = text.rsplit_once('%').map_or(text, |it| it.1);
        if matches!(behind, "z" | ":z") {
            return Self::Offset;
        }
        let letter = behind.find(|it: char| it.is_ascii_alphabetic()).map_or(0, |it| it + 1);
        let literal = behind.get(letter..).unwrap_or_default().trim();
        let word = literal.trim_matches(|it: char| !it.is_alphabetic());
        let offset = literal.rfind(['+', '-']).and_then(|at| literal.get(at..));
        if ["Z", "UTC", "GMT"].iter().any(|it| it.eq_ignore_ascii_case(word)) {
            Self::Utc
        } else if offset.and_then(offset_of).is_some() {
            Self::OneOffset
        } else {
            Self::Other
        }
    }
}

/// AM and PM in Korean, Chinese and Japanese, which have them in front of the hour.
const HALVES_IN_FRONT: [(&str, &str); 6] = [
    ("오전", "AM"),
    ("오후", "PM"),
    ("上午", "AM"),
    ("下午", "PM"),
    ("午前", "AM"),
    ("午後", "PM"),
];

/// A text with AM and PM where it has them in other spellings, such as `p. m.` or `pm`.
fn plain_halves(text: &str) -> Cow<'_, str> {
    if let Some((word, half)) = HALVES_IN_FRONT.iter().find(|it| text.contains(it.0)) {
        return Cow::Owned(text.replace(word, half));
    }
    let is_mark = |it: char| it == '.' || it.is_whitespace();
    let end = text.trim_end_matches(is_mark);
    let letters = end.char_indices().rev().filter(|it| !is_mark(it.1));
    let last: Vec<(usize, char)> = letters.take(2).collect();
    let [(_, 'm' | 'M'), (at, half)] = &last[..] else { return Cow::Borrowed(text) };
    let half = match half {
        'a' | 'A' => "AM",
        'p' | 'P' => "PM",
        _ => return Cow::Borrowed(text),
    };
    let clock = text.get(..*at).unwrap_or_default();
    // A letter in front makes it another word.
    let is_word = !clock.ends_with(char::is_alphabetic);
    if is_word { Cow::Owned(format!("{} {half}", clock.trim_end())) } else { Cow::Borrowed(text) }
}

/// An offset such as +0530, +05:30, -03 or Z.
pub fn offset_of(text: &str) -> Option<Offset> {
    if text.eq_ignore_ascii_case("z") {
        return Some(Offset::UTC);
    }
    let sign = if text.starts_with('-') { -1 } else { 1 };
    let digits = text.strip_prefix(['+', '-'])?;
    let (hours, minutes) = digits.split_at_checked(2)?;
    let minutes = minutes.strip_prefix(':').unwrap_or(minutes);
    let is_whole = matches!(minutes.len(), 0 | 2) && (minutes.len() == 2 || digits.len() == 2);
    if !is_whole {
        return None;
    }
    let number =
        |it: &str| it.bytes().all(|it| it.is_ascii_digit()).then(|| it.parse::<i32>().ok());
    let minutes = if minutes.is_empty() { 0 } else { number(minutes)?? };
    let seconds = sign * (number(hours)?? * 3_600 + minutes * 60);
    // Clocks are 14 hours from UTC at most, in Kiribati.
    let is_known = minutes < 60 && seconds.abs() <= 14 * 3_600;
    Offset::from_seconds(seconds).ok().filter(|_| is_known)
}

/// A number of units of `unit` nanoseconds since 1970, with a fraction or without.
fn since_1970(text: &str, decimal: char, unit: i64) -> Option<Timestamp> {
    let (whole, fraction) = text.split_once(decimal).unwrap_or((text, "0"));
    if fraction.is_empty() || !fraction.bytes().all(|it| it.is_ascii_digit()) {
        return None;
    }
    // Nine digits of a second are nanoseconds.
    let digits = fraction.get(..fraction.len().min(9))?;
    let part = i128::from(digits.parse::<i64>().ok()?) * i128::from(unit);
    let part = part / 10_i128.pow(u32::try_from(digits.len()).ok()?);
    let whole = i128::from(whole.parse::<i64>().ok()?) * i128::from(unit);
    Timestamp::from_nanosecond(whole + part).ok()
}

/// A whole number of days since 1970, which is negative before.
fn day_since_1970(text: &str) -> Option<Date> {
    let days: i32 = text.strip_suffix(".0").unwrap_or(text).parse().ok()?;
    let since = SignedDuration::from_hours(24 * i64::from(days));
    Date::constant(1970, 1, 1).checked_add(since).ok().filter(|day| day.year() >= EARLIEST)
}

/// What a cell of a spreadsheet shows once its format is lost.
fn of_spreadsheet(text: &str, decimal: char) -> Option<DateTime> {
    let days: f64 = text.replace(decimal, ".").parse().ok()?;
    // From 1900 to 9999.
    let is_day = (61.0..2_958_466.0).contains(&days);
    let seconds = (days * 86_400.0).round();
    let since = SignedDuration::try_from_secs_f64(seconds).ok().filter(|_| is_day)?;
    DateTime::constant(1899, 12, 30, 0, 0, 0, 0).checked_add(since).ok()
}

/// A date or an instant of ISO 8601, whose zone may be missing.
fn iso(text: &str) -> Option<Written> {
    let Some((date, time)) = text.split_once(['T', 't', ' ']) else {
        return text.parse().ok().map(Written::Day);
    };
    if time.contains('[') {
        // RFC 9557: the zone by its name.
        let at = text.parse::<jiff::ZonedDateTime>().ok()?;
        return Some(Written::Instant(at.timestamp()));
    }
    // As databases write it.
    if let Some(clock) = text.strip_suffix(" UTC").or_else(|| text.strip_suffix(" GMT")) {
        let at = TimeZone::UTC.to_ambiguous_timestamp(clock.parse().ok()?).compatible().ok()?;
        return Some(Written::Instant(at));
    }
    if time.contains(['Z', 'z', '+', '-']) {
        // An open end is often the last day of the calendar, which is beyond the range of instants.
        let last = || date.parse().ok().filter(|it: &Date| it.year() == 9999).map(Written::Day);
        text.parse().ok().map(Written::Instant).or_else(last)
    } else {
        text.parse().ok().filter(|_| !time.is_empty()).map(Written::Clock)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn format(name: &str) -> TimeFormat {
        TimeFormat::deserialize(serde::de::value::StrDeserializer::<serde::de::value::Error>::new(
            name,
        ))
        .unwrap()
    }

    /// What a format reads of a text; `-` for nothing.
    fn check(name: &str, text: &str, expected: &str) {
        let read = format(name).read(text, '.').map(|it| match it {
            Written::Instant(at) => at.to_string(),
            Written::Clock(at) => at.to_string(),
            Written::Day(day) => day.to_string(),
        });
        assert_eq!(read.as_deref().unwrap_or("-"), expected, "{name} {text:?}");
    }

    #[test]
    fn numbers_get_their_noughts_back_and_nothing_else_moves() {
        check("%Y%m%d %H%M%S", "20261005 11500", "2026-10-05T01:15:00");
        check("%Y%m%d %H%M%S", "20261005 0", "2026-10-05T00:00:00");
        check("%Y%m%d %H%M%S", "20261005 234500", "2026-10-05T23:45:00");
        check("%Y%m%d%H%M%S", "20261005083000", "2026-10-05T08:30:00");
        check("%Y%m%d%H%M%S", "2026105083000", "-");
        check("%m%d%y", "10185", "1985-01-01");
        check("%d%m%Y", "5102026", "2026-10-05");
        check("%d.%m.%y%H%M%S", "01.10.2026", "-");
        check("%d/%m/%Y", "5/1/2026", "2026-01-05");
        check("%d/%m/%Y %H:%M", "5/1/2026 8:05", "2026-01-05T08:05:00");
        check("%d/%m/%Y", "05/10/26", "-");
        check("%d-%b-%y", "05-OCT-26", "2026-10-05");
        check("%d %B %Y", "30 Sept 2026", "2026-09-30");
        check("%Y-%m-%d %p %I:%M:%S", "2026-11-29 오후 8:05:10", "2026-11-29T20:05:10");
        for half in ["PM", "pm", "p.m.", "p. m.", "P.M."] {
            let text = format!("10/05/2026 3:15 {half}");
            check("%m/%d/%Y %I:%M %p", &text, "2026-10-05T15:15:00");
        }
    }

    #[test]
    fn an_offset_has_two_or_four_digits() {
        let seconds = |text| offset_of(text).map(Offset::seconds);
        assert_eq!(["+05:30", "-03"].map(seconds), [Some(19_800), Some(-10_800)]);
        assert_eq!(["+053", "+05:", "+001111111110"].map(seconds), [None; 3]);
    }

    #[test]
    fn a_zone_at_the_end_of_a_pattern_is_the_zone_of_its_values() {
        for (pattern, text) in [
            ("%Y-%m-%dT%H:%M:%SZ", "2026-10-05T08:30:00Z"),
            ("%d/%m/%Y %H:%M UTC", "05/10/2026 08:30 UTC"),
            ("%Y-%m-%dT%H:%M:%S.000Z", "2026-10-05T08:30:00.000Z"),
            ("%d/%m/%Y %H:%M (GMT)", "05/10/2026 08:30 (GMT)"),
            ("%Y%m%d%H%M%S%z", "20261005053000-03"),
            ("%Y%m%d%H%M%S%z", "20261005140000+05:30"),
            ("%Y-%m-%d %H:%M:%S %:z", "2026-10-05 14:00:00 +0530"),
            ("%Y-%m-%d %H:%M:%S%z", "2026-10-05 08:30:00Z"),
        ] {
            check(pattern, text, "2026-10-05T08:30:00Z");
        }
        check("%Y-%m-%d %H:%M:%S%z", "2026-10-05 08:30:00", "-");
        check("%Y-%m-%d %H:%M:%S%z", "2026-10-05 08:30:00+1", "-");
    }

    #[test]
    fn instants_are_read_as_databases_programs_and_spreadsheets_write_them() {
        for text in ["2026-10-05 08:30:00 UTC", "2026-10-05T08:30:00Z", "2026-10-05T10:30:00+0200"]
        {
            check("rfc3339", text, "2026-10-05T08:30:00Z");
        }
        check("rfc3339", "2026-10-05 08:30:00", "2026-10-05T08:30:00");
        check("rfc3339", "2026-10-05", "2026-10-05");
        check("rfc3339", "9999-12-31T00:00:00Z", "9999-12-31");
        check("rfc3339", "2026-10-05 ", "-");
        check("epoch_s", "1791189000.25", "2026-10-05T08:30:00.25Z");
        check("epoch_ms", "1791189000000", "2026-10-05T08:30:00Z");
        check("epoch_s", "1.791189E+09", "-");
        check("excel", "46300.354166667", "2026-10-05T08:30:00");
        check("excel", "2026", "1905-07-18T00:00:00");
        check("excel", "20261005", "-");
    }

    #[test]
    fn no_value_may_be_two_days_in_one_mapping_nor_half_a_day() {
        let check = |formats: &[&str], words: Option<&str>| {
            let all: Vec<TimeFormat> = formats.iter().map(|it| format(it)).collect();
            let refused = super::check("time", &all).err().map(|it| it.to_string());
            assert_eq!(refused.is_some(), words.is_some(), "{formats:?} {refused:?}");
            let told = refused.unwrap_or_default();
            assert!(told.contains(words.unwrap_or_default()), "{formats:?} {told}");
        };
        check(&["%d/%m/%Y %H:%M", "%Y-%m-%d %H:%M", "rfc3339", "epoch_s"], None);
        check(&["%d/%m/%Y", "%d/%m/%y", "%d-%b-%y"], None);
        check(&["%Y-%m-%dT%H:%M:%S+05:30"], Some("%z"));
        check(&["%Y-%m-%d %H:%M:%S -0300"], Some("%z"));
        check(&["%Y-%m-%d %H:%M:%S.000+0000"], Some("%z"));
        check(&["%d/%m/%Y", "%m/%d/%Y"], Some("as two different days"));
        check(&["%d/%m/%y", "%y/%m/%d"], Some("as two different days"));
        check(&["epoch_s", "epoch_ms"], Some("as two different days"));
        check(&["%d/%m/%Y %I:%M"], Some("12-hour times without AM or PM"));
        check(&["%d/%m/%Y %H:%M %p"], Some("together with AM or PM"));
        check(&["%d/%m/%Y %H:%M a. m.", "%d/%m/%Y %H:%M p. m."], Some("together with AM or PM"));
        check(&["%q"], Some("not a pattern"));
    }
}
