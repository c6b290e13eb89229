//! Whether files are cut in UTC: the day or hour in a file's name is held against the times of its rows.

use std::path::Path;

use jiff::Timestamp;
use jiff::tz::TimeZone;

use super::file_patterns::{folders, name};
use super::profile::Profile;
use crate::store::name_dates::dates;

/// 2026-01-15 and 2026-07-15, in seconds since 1970: one of them is in summer time, where there is any.
const SEASONS: [i64; 2] = [1_768_435_200, 1_784_073_600];

/// Counts of sampled rows.
#[derive(Default)]
pub struct Agreement {
    rows: usize,
    /// Those of the day or hour that their file names, read in UTC.
    in_utc: usize,
    /// The same in local time.
    at_home: usize,
    /// Those of hourly files that write their times or their names with a `Z`.
    hourly_in_utc: usize,
}

impl Agreement {
    /// That of one file; none unless its name has a day, and its times have a zone or are said to be in UTC.
    pub fn of(path: &Path, time: &Profile, home: &TimeZone) -> Option<Self> {
        let is_declared = is_named_in_utc(path);
        time.instants()
            .filter(|instants| instants.with_zone || is_declared || says_utc(&time.name))?;
        let mut parts = folders(path);
        parts.retain(|folder| folder.contains('='));
        parts.push(name(path));
        let label = parts.join("/");
        let day = *dates(&label).first()?;
        let hour = hour_after(&label, &day.strftime("%Y%m%d").to_string());
        let instants: Vec<Timestamp> = time
            .milliseconds()?
            .into_values()
            .filter_map(|milliseconds| Timestamp::from_millisecond(milliseconds).ok())
            .collect();
        let agreeing = |zone: &TimeZone| {
            let clocks = instants.iter().map(|instant| zone.to_datetime(*instant));
            clocks
                .filter(|clock| clock.date() == day && hour.is_none_or(|hour| hour == clock.hour()))
                .count()
        };
        let is_hourly_in_utc =
            hour.is_some() && (is_declared || time.all(|text| text.ends_with('Z')));
        Some(Self {
            rows: instants.len(),
            in_utc: agreeing(&TimeZone::UTC),
            at_home: agreeing(home),
            hourly_in_utc: if is_hourly_in_utc { instants.len() } else { 0 },
        })
    }

    /// Adds the counts of other files.
    pub fn add(&mut self, other: &Self) {
        self.rows += other.rows;
        self.in_utc += other.in_utc;
        self.at_home += other.at_home;
        self.hourly_in_utc += other.hourly_in_utc;
    }

    /// The key `cut`, if the rows call for it. A tenth of them may have been written late.
    pub fn key(&self, home: &TimeZone) -> Option<String> {
        let mut seasons = SEASONS.iter().filter_map(|second| Timestamp::from_second(*second).ok());
        let ever_differs = seasons.any(|instant| home.to_offset(instant).seconds() != 0);
        if !ever_differs || self.rows == 0 || 10 * self.in_utc < 9 * self.rows {
            return None;
        }
        let reason = if 10 * self.in_utc.saturating_sub(self.at_home) >= self.rows {
            "the names of the files agree with their rows in UTC, and not in local time"
        } else if self.hourly_in_utc == self.rows {
            // In a British winter both clocks agree, and the difference would show only in spring.
            "the rows are written in UTC, and the hours in the names agree: remove it if names follow summer time"
        } else {
            return None;
        };
        Some(format!("cut = \"UTC\"   # {reason}"))
    }
}

/// Whether a column's name says UTC.
pub fn says_utc(column: &str) -> bool {
    let name = column.to_lowercase();
    name.split(|character: char| !character.is_alphanumeric())
        .any(|word| ["utc", "gmt", "zulu"].contains(&word))
}

/// Whether a file's name says UTC, as a word or as the `Z` of `T0600Z`.
pub fn is_named_in_utc(path: &Path) -> bool {
    let name = name(path).to_lowercase();
    let is_zulu = |word: &str| {
        let time = word.strip_suffix('z').and_then(|stamp| stamp.rsplit('t').next());
        time.is_some_and(|time| time.len() >= 2 && time.bytes().all(|byte| byte.is_ascii_digit()))
    };
    name.split(|character: char| !character.is_alphanumeric())
        .any(|word| word == "utc" || is_zulu(word))
}

/// The hour that follows a day in a name, whatever stands between their digits.
fn hour_after(label: &str, day: &str) -> Option<i8> {
    let digits: String = label.chars().filter(char::is_ascii_digit).collect();
    let (_, rest) = digits.split_once(day)?;
    rest.get(..2)?.parse().ok().filter(|hour| *hour < 24)
}
