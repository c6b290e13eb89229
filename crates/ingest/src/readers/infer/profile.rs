//! What the values of a column look like: numbers, dates, instants, words.

use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};

use arrow::array::{Array, StringArray};
use jiff::tz::TimeZone;

use super::words;
use crate::mapping::{MonthNames, TimeFormat, Written};
use crate::record::characters::in_plain_letters;

/// Dates as operators write them; the day before the month first.
const DATES: [&str; 23] = [
    "%Y-%m-%d",
    "%Y%m%d",
    "%d/%m/%Y",
    "%m/%d/%Y",
    "%d.%m.%Y",
    "%d-%m-%Y",
    "%m-%d-%Y",
    "%Y/%m/%d",
    "%Y.%m.%d",
    "%Y.%m.%d.",
    "%d.%m.%Y.",
    "%d.%m.%y.",
    "%d. %m. %Y",
    "%d/%m/%y",
    "%m/%d/%y",
    "%d.%m.%y",
    "%d-%m-%y",
    "%d-%b-%y",
    "%d-%b-%Y",
    "%d %b %Y",
    "%d %B %Y",
    "%b %d, %Y",
    "%Y年%m月%d日",
];

/// Times of day after a date.
const HOURS: [&str; 11] = [
    "%H:%M:%S",
    "%H:%M:%S%.f",
    "%H:%M:%S,%f",
    "%H:%M",
    "%I:%M:%S %p",
    "%I:%M %p",
    "%H.%M.%S",
    "%H.%M",
    "%H%M%S",
    "%I.%M.%S %p",
    "%I.%M.%S.%f %p",
];

/// The values of a column in the first rows of a file.
pub struct Profile {
    /// What the file calls it.
    pub name: String,
    /// Rows that were sampled.
    pub rows: usize,
    /// Those with a value.
    pub values: Vec<String>,
    /// The row of each value.
    pub value_rows: Vec<usize>,
    /// The source's month names, if they are not English.
    pub months: Option<&'static [String]>,
    instants: OnceCell<Option<Instants>>,
    dates: OnceCell<Option<(&'static str, bool)>>,
}

/// How instants are written.
#[derive(Clone)]
pub struct Instants {
    /// As a mapping says it.
    pub format: String,
    /// Whether they include their time zone.
    pub with_zone: bool,
    /// Whether the month may come before the day instead.
    pub is_ambiguous: bool,
}

impl Profile {
    /// The profile of a column.
    #[must_use]
    pub fn new(name: String, column: &StringArray) -> Self {
        let values = column.iter().map(|it| in_plain_letters(it.unwrap_or_default()));
        let values =
            values.map(|it| it.trim().to_owned()).enumerate().filter(|(_, it)| !it.is_empty());
        let (instants, dates) = (OnceCell::new(), OnceCell::new());
        let (value_rows, values): (Vec<usize>, Vec<String>) = values.unzip();
        // A few rows of real signalling have 0 or -1 for a time; they go to quarantine, and say nothing of the column.
        let is_placeholder = |it: &String| ["0", "-1"].contains(&it.as_str());
        let placeholders = values.iter().filter(|it| is_placeholder(it)).count();
        let are_strays = 100 * placeholders <= values.len()
            && values.iter().all(|it| is_placeholder(it) || it.len() >= 8);
        let (value_rows, values): (Vec<usize>, Vec<String>) = value_rows
            .into_iter()
            .zip(values)
            .filter(|(_, it)| !(are_strays && is_placeholder(it)))
            .unzip();
        let months = month_words(&values).and_then(|it| words::months_of(&it));
        Self { name, rows: column.len(), values, value_rows, months, instants, dates }
    }

    /// Whether it has values, all of which `are` so.
    pub fn all(&self, are: impl Fn(&str) -> bool) -> bool {
        !self.values.is_empty() && self.values.iter().all(|it| are(it))
    }

    /// Whether its values may identify accounts: they are not names, dates or categories.
    #[must_use]
    pub fn has_ids(&self) -> bool {
        let is_id = |it: &&String| it.contains(|it: char| it.is_ascii_digit()) && !it.contains(' ');
        let is_date = self.dates().is_some()
            || self.instants().is_some_and(|it| !it.format.starts_with("epoch"));
        !is_date
            && 10 * self.values.iter().filter(is_id).count() >= 9 * self.values.len()
            && self.different() > 1
    }

    /// How many different values it has.
    #[must_use]
    pub fn different(&self) -> usize {
        self.values.iter().collect::<BTreeSet<_>>().len()
    }

    /// The median of its numbers, rounded down.
    #[must_use]
    pub fn median(&self) -> String {
        let mut all: Vec<f64> = self.numbers().collect();
        all.sort_by(f64::total_cmp);
        all.get(all.len() / 2).map_or_else(String::new, |it| format!("{:.0}", it.floor()))
    }

    /// Its words and how often each comes, the most frequent first; none when there are too many for codes.
    #[must_use]
    pub fn words(&self) -> Vec<(&str, usize)> {
        let mut counts = BTreeMap::<&str, usize>::new();
        for value in &self.values {
            *counts.entry(value).or_default() += 1;
            if counts.len() > 24 {
                return Vec::new();
            }
        }
        let mut words: Vec<_> = counts.into_iter().collect();
        words.sort_by_key(|it| std::cmp::Reverse(it.1));
        words
    }

    /// Whether the values are numbers, and whether with a comma before their fraction.
    #[must_use]
    pub fn decimal(&self) -> Option<char> {
        let number = |mark: char| {
            self.all(|it| {
                !it.contains(if mark == ',' { '.' } else { ',' })
                    && it.replace(mark, ".").parse::<f64>().is_ok_and(f64::is_finite)
            })
        };
        ['.', ','].into_iter().find(|it| number(*it))
    }

    /// The numbers, whatever mark they have.
    pub fn numbers(&self) -> impl Iterator<Item = f64> {
        self.values.iter().filter_map(|it| it.replace(',', ".").parse().ok())
    }

    /// The pattern of its dates, and whether the month may be first.
    #[must_use]
    pub fn dates(&self) -> Option<(&'static str, bool)> {
        *self.dates.get_or_init(|| {
            let pattern = *DATES.iter().find(|it| self.fits(it, ""))?;
            let is_ambiguous = month_first(pattern).is_some_and(|it| self.fits(&it, ""));
            Some((pattern, is_ambiguous))
        })
    }

    /// The pattern of its times of day.
    #[must_use]
    pub fn hours(&self) -> Option<&'static str> {
        // Four digits are hours and minutes, and more have seconds.
        let is_short = self.all(|it| it.len() <= 4);
        let digits = if is_short { "%H%M" } else { "%H%M%S" };
        let patterns = HOURS.iter().filter(|it| **it != "%H%M%S").chain([&digits]);
        patterns.copied().find(|it| self.fits(&format!("%Y-%m-%d {it}"), "2005-03-04 "))
    }

    /// Whether all values, each prefixed with `before`, are in a pattern.
    fn fits(&self, pattern: &str, before: &str) -> bool {
        let months = self.months.and_then(|it| MonthNames::new(it).ok()).unwrap_or_default();
        let format = TimeFormat::pattern(pattern).with_months(&months);
        self.all(|it| format.read(&format!("{before}{it}"), '.').is_some())
    }

    /// How its instants are written, if it has any; a date alone is not an instant.
    #[must_use]
    pub fn instants(&self) -> Option<Instants> {
        self.instants.get_or_init(|| self.find_instants()).clone()
    }

    fn find_instants(&self) -> Option<Instants> {
        let told = |format: &str, with_zone| Instants {
            format: format.to_owned(),
            with_zone,
            is_ambiguous: false,
        };
        let is_number = |it: &str| it.parse::<f64>().is_ok_and(f64::is_finite);
        if self.all(is_number) {
            // From 2000 to 2100.
            let epochs =
                [("epoch_s", 1.0), ("epoch_ms", 1e3), ("epoch_us", 1e6), ("epoch_ns", 1e9)];
            let since = |unit: f64| {
                self.numbers().all(|it| (946_684_800.0..4_102_444_800.0).contains(&(it / unit)))
            };
            if let Some((format, _)) = epochs.into_iter().find(|it| since(it.1)) {
                return Some(told(format, true));
            }
        }
        let iso = |it: &str| TimeFormat::Rfc3339.read(it, '.');
        if self.all(|it| matches!(iso(it), Some(Written::Instant(_) | Written::Clock(_)))) {
            return Some(told(
                "rfc3339",
                self.all(|it| matches!(iso(it), Some(Written::Instant(_)))),
            ));
        }
        let of_each = |pattern: fn(&str, &str) -> String| {
            DATES.iter().flat_map(move |date| HOURS.map(|hour| (*date, pattern(date, hour))))
        };
        let parted = of_each(|date, hour| format!("{date} {hour}"));
        let parted = parted.chain(of_each(|date, hour| format!("{hour} {date}")));
        let is_minutes = self.all(|it| it.len() == 12 && it.starts_with("20"));
        let digits = if is_minutes { "%Y%m%d%H%M" } else { "%Y%m%d%H%M%S" };
        for (date, pattern) in parted.chain([("%Y%m%d", digits.to_owned())]) {
            if self.fits(&pattern, "") {
                let other = month_first(date).map(|it| pattern.replace(date, &it));
                let is_ambiguous = other.is_some_and(|it| self.fits(&it, ""));
                return Some(Instants { format: pattern, with_zone: false, is_ambiguous });
            }
        }
        None
    }

    /// Its instants by row, in milliseconds since 1970; those without a zone are read as UTC.
    pub fn milliseconds(&self) -> Option<BTreeMap<usize, i64>> {
        let format: TimeFormat = toml::Value::String(self.instants()?.format).try_into().ok()?;
        let instant = |text: &String| match format.read(text, '.')? {
            Written::Instant(at) => Some(at),
            Written::Clock(at) => TimeZone::UTC.to_timestamp(at).ok(),
            Written::Day(_) => None,
        };
        let rows = self.value_rows.iter().zip(&self.values);
        rows.map(|(row, text)| Some((*row, instant(text)?.as_millisecond()))).collect()
    }

    /// Whether its instants are cut to the hour: of twenty or more, at several hours.
    #[must_use]
    pub fn is_hourly(&self) -> bool {
        let Some(instants) = self.instants() else { return false };
        let format = toml::Value::String(instants.format).try_into::<TimeFormat>();
        let Some(format) = format.ok().filter(|_| self.values.len() >= 20) else { return false };
        let second = |text: &String| match format.read(text, '.')? {
            Written::Instant(at) => Some(at.as_second().rem_euclid(86_400)),
            Written::Clock(at) => Some(
                i64::from(at.hour()) * 3_600 + i64::from(at.minute()) * 60 + i64::from(at.second()),
            ),
            Written::Day(_) => None,
        };
        let seconds: BTreeSet<Option<i64>> = self.values.iter().map(second).collect();
        seconds.len() > 1 && seconds.iter().all(|it| it.is_some_and(|it| it % 3_600 == 0))
    }

    /// A description of the column that contains nobody's value.
    #[must_use]
    pub fn describe(&self) -> String {
        let filled = if self.values.len() == self.rows {
            String::new()
        } else {
            format!(", {} of {} rows", self.values.len(), self.rows)
        };
        let kind = if self.values.is_empty() {
            "empty".to_owned()
        } else if let Some(instants) = self.instants() {
            format!("timestamps ({})", instants.format)
        } else if self.dates().is_some_and(|it| it.0 != "%Y%m%d") {
            "dates".to_owned()
        } else if self.decimal().is_some() {
            "numbers".to_owned()
        } else {
            match self.words().len() {
                0 => "texts".to_owned(),
                count => format!("{count} different words"),
            }
        };
        kind + &filled
    }
}

/// The words of dates such as 01-DIC-26; `None` where some value has no digits, or more words than months and parts of them.
fn month_words(values: &[String]) -> Option<BTreeSet<&str>> {
    let mut all = BTreeSet::new();
    for value in values {
        let words =
            value.split(|it: char| !it.is_alphabetic()).filter(|it| it.chars().count() >= 3);
        all.extend(words);
        if all.len() > 12 || !value.starts_with(|it: char| it.is_ascii_digit()) {
            return None;
        }
    }
    Some(all).filter(|it| !it.is_empty())
}

/// The pattern with the month in place of the day, if nothing else distinguishes them.
fn month_first(pattern: &str) -> Option<String> {
    let is_doubtful = pattern.starts_with("%d/%m") || pattern.starts_with("%d-%m");
    is_doubtful.then(|| pattern.replace("%d", "%_").replace("%m", "%d").replace("%_", "%m"))
}
