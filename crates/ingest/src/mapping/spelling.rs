//! How a source writes its values: instants, dates, numbers, and its own words for codes.

use std::collections::BTreeMap;

use error::{Code, Error, Result, choices};
use jiff::tz::TimeZone;
use serde::de::{DeserializeOwned, Error as _};
use serde::{Deserialize, Deserializer};

use super::cell_numbers::CellNumbers;
use super::month_names::MonthNames;
use super::time_format::{self, TimeFormat};
use crate::record::characters::is_same_word;
use crate::record::schema::{Class, Column, Kind};

/// The key of `[values]` for words that mean no value.
const ABSENT: &str = "absent";

/// How values are written.
#[derive(Clone, Debug)]
pub struct Spelling {
    /// How instants are written; the first that fits counts.
    pub times: Vec<TimeFormat>,
    /// The time zone of instants that state none; `None` when the mapping does not say.
    pub zone: Option<TimeZone>,
    /// Where the operator's days begin.
    pub home: TimeZone,
    /// How dates are written; the first that fits counts.
    pub dates: Vec<TimeFormat>,
    /// How dates of birth are written, if the mapping says that `birth_year` has nothing else.
    pub birth_date: Option<TimeFormat>,
    /// The base of cell ids, if they are read as numbers.
    pub cell_numbers: Option<CellNumbers>,
    /// The decimal separator.
    pub decimal: char,
    /// The thousands separator; `None` when there is none.
    pub thousands: Option<char>,
    /// Whether the mapping sets either: otherwise 1.200 may be twelve hundred.
    pub says_marks: bool,
    /// The unit of durations that are plain numbers; seconds when nothing says so.
    pub duration: Option<DurationUnit>,
    /// Whether the column of durations has a name that implies seconds.
    pub has_seconds: bool,
    /// The source's words, by canonical column.
    words: BTreeMap<String, Vec<Word>>,
}

/// A word of the source.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Word {
    /// As the file writes it.
    word: String,
    /// What it means; `None` for no value.
    meaning: Option<String>,
}

/// The unit of a duration.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DurationUnit {
    /// Thousandths of a second.
    Milliseconds,
    /// Seconds.
    #[default]
    Seconds,
    /// Minutes.
    Minutes,
    /// 05:30 is five minutes and a half.
    #[serde(rename = "mm:ss")]
    MinutesAndSeconds,
    /// 05:30 is five hours and a half.
    #[serde(rename = "hh:mm")]
    HoursAndMinutes,
}

impl DurationUnit {
    /// The unit that the name of a column ends with, as `call_ms` does.
    #[must_use]
    pub fn of_name(name: &str) -> Option<Self> {
        let is_mark = |it: char| !it.is_alphanumeric();
        // As in `Duration (s)`.
        let name = name.trim_end_matches(is_mark);
        let last = name.rsplit(is_mark).next().unwrap_or_default();
        // As in `callMs`.
        let last = last.rfind(char::is_uppercase).map_or(last, |at| match last.get(at..) {
            Some(word) if word.chars().any(char::is_lowercase) => word,
            _ => last,
        });
        match last.to_lowercase().as_str() {
            "ms" | "msec" | "msecs" | "millis" | "milliseconds" | "milisegundos"
            | "millisekunden" | "millisecondes" | "millisecondi" | "milisekundy" => {
                Some(Self::Milliseconds)
            }
            "min" | "mins" | "minutes" | "perc" | "minuty" | "minuta" | "minut" | "minuter"
            | "dakika" | "minutos" | "minuten" | "minuti" => Some(Self::Minutes),
            "s" | "sec" | "secs" | "second" | "seconds" | "seg" | "segundos" | "sekunden"
            | "secondes" | "secondi" | "sekundy" | "sek" | "sekunder" | "saniye" => {
                Some(Self::Seconds)
            }
            _ => None,
        }
    }

    /// Its name in mappings.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Milliseconds => "milliseconds",
            Self::Seconds => "seconds",
            Self::Minutes => "minutes",
            Self::MinutesAndSeconds => "mm:ss",
            Self::HoursAndMinutes => "hh:mm",
        }
    }

    /// The length of a plain number in seconds: where there are two parts, that of the last.
    #[must_use]
    pub const fn seconds(self) -> f64 {
        match self {
            Self::Milliseconds => 0.001,
            Self::Seconds | Self::MinutesAndSeconds => 1.0,
            Self::Minutes | Self::HoursAndMinutes => 60.0,
        }
    }

    /// The lengths of the two parts of a duration such as 05:30, in seconds.
    #[must_use]
    pub const fn parts(self) -> Option<(f64, f64)> {
        match self {
            Self::MinutesAndSeconds => Some((60.0, 1.0)),
            Self::HoursAndMinutes => Some((3_600.0, 60.0)),
            _ => None,
        }
    }
}

/// The keys of a mapping that say how values are written.
pub struct SpellingKeys {
    /// `time`.
    pub time: Option<OneOrMore<TimeFormat>>,
    /// `zone`.
    pub zone: Option<String>,
    /// `date`.
    pub date: Option<OneOrMore<TimeFormat>>,
    /// `birth_date`.
    pub birth_date: Option<TimeFormat>,
    /// `cell_numbers`.
    pub cell_numbers: Option<CellNumbers>,
    /// `months`.
    pub months: Vec<String>,
    /// `decimal`.
    pub decimal: Option<char>,
    /// `thousands`.
    pub thousands: Option<char>,
    /// `duration`.
    pub duration: Option<DurationUnit>,
    /// Whether the column of durations has a name that implies seconds.
    pub has_seconds: bool,
    /// `[values]`.
    pub values: Values,
}

/// The source's words by canonical column and meaning.
pub type Values = BTreeMap<String, BTreeMap<String, Vec<toml::Value>>>;

/// A value or a list of them.
#[derive(Clone, Debug)]
pub enum OneOrMore<T> {
    /// One.
    One(T),
    /// A list.
    More(Vec<T>),
}

impl<T> OneOrMore<T> {
    /// All of them.
    #[must_use]
    pub fn all(self) -> Vec<T> {
        match self {
            Self::One(one) => vec![one],
            Self::More(all) => all,
        }
    }
}

impl<'de, T: DeserializeOwned> Deserialize<'de> for OneOrMore<T> {
    fn deserialize<D: Deserializer<'de>>(from: D) -> std::result::Result<Self, D::Error> {
        // The error says what is wrong with the value.
        let read = |it: toml::Value| {
            it.try_into().map_err(|it: toml::de::Error| D::Error::custom(it.message()))
        };
        match toml::Value::deserialize(from)? {
            toml::Value::Array(all) => {
                all.into_iter().map(read).collect::<std::result::Result<_, _>>().map(Self::More)
            }
            one => read(one).map(Self::One),
        }
    }
}

impl SpellingKeys {
    /// The spelling that they say, for an operator whose days begin in `home`.
    ///
    /// # Errors
    /// `I30` when one is invalid.
    pub fn read(self, class: Class, home: &TimeZone) -> Result<Spelling> {
        let times = self.time.map_or_else(|| vec![TimeFormat::Epoch(1_000_000)], OneOrMore::all);
        let dates = self.date.map_or_else(|| vec![TimeFormat::Rfc3339], OneOrMore::all);
        let months = if self.months.is_empty() {
            MonthNames::default()
        } else {
            MonthNames::new(&self.months)?
        };
        let [times, dates] = [times, dates].map(|all| -> Vec<TimeFormat> {
            all.into_iter().map(|it| it.with_months(&months)).collect()
        });
        time_format::check("time", &times)?;
        time_format::check("date", &dates)?;
        let birth_date = self.birth_date.map(|format| format.with_months(&months));
        time_format::check("birth_date", birth_date.as_slice())?;
        let zone = match self.zone.as_deref() {
            None => None,
            Some("local") => Some(home.clone()),
            Some(name) => Some(zone_of(name)?),
        };
        let decimal = self.decimal.unwrap_or('.');
        if !['.', ','].contains(&decimal) {
            return Err(
                wrong(format!("decimal = \"{decimal}\" is not known")).allowed("\".\" or \",\"")
            );
        }
        let thousands = self.thousands;
        if thousands.is_some_and(|it| it == decimal || !['.', ',', ' ', '\''].contains(&it)) {
            return Err(wrong("thousands cannot be used".to_owned())
                .allowed("\".\", \",\", \" \" or \"'\", and different from `decimal`"));
        }
        let words = self.values.into_iter().map(|(name, words)| {
            let column = class.column(&name).ok_or_else(|| {
                let known = class.columns().iter().map(|it| it.name);
                wrong(format!("[values] {name} is not a column of class \"{}\"", class.name()))
                    .allowed(choices(&name, known))
            })?;
            Ok((name, read_words(column, words)?))
        });
        Ok(Spelling {
            times,
            zone,
            home: home.clone(),
            dates,
            birth_date,
            cell_numbers: self.cell_numbers,
            decimal,
            thousands,
            says_marks: self.decimal.is_some() || thousands.is_some(),
            duration: self.duration,
            has_seconds: self.has_seconds,
            words: words.collect::<Result<_>>()?,
        })
    }
}

/// A time zone by its place, or by its offset such as +01:00.
fn zone_of(name: &str) -> Result<TimeZone> {
    if let Some(offset) = time_format::offset_of(name).filter(|_| name.len() > 1) {
        return Ok(TimeZone::fixed(offset));
    }
    // CET keeps summer time and EST does not, and Etc/GMT+1 is an hour behind Greenwich.
    let letters = name.chars().take_while(char::is_ascii_uppercase).count();
    let is_short = letters >= 3 && !["UTC", "GMT"].contains(&name);
    let known =
        vault::clock::time_zone(name).ok().filter(|_| !is_short && !name.starts_with("Etc/GMT"));
    known.ok_or_else(|| {
        wrong(format!("zone = \"{name}\" is not a time zone, or is ambiguous")).allowed(
            "\"local\" (the operator's), a place such as \"Europe/Madrid\", \"UTC\", or \"+01:00\" for an offset \
             that is fixed all year",
        )
    })
}

impl Spelling {
    /// Accepts dates and times of ISO 8601 too, as the typed cells of a sheet are read.
    pub(crate) fn accept_iso(&mut self) {
        for formats in [&mut self.times, &mut self.dates] {
            if !formats.contains(&TimeFormat::Rfc3339) {
                formats.insert(0, TimeFormat::Rfc3339);
            }
        }
    }

    /// Whether dates may have the last two digits of their year alone.
    #[must_use]
    pub fn has_short_years(&self) -> bool {
        self.dates.iter().chain(&self.birth_date).any(TimeFormat::has_short_years)
    }

    /// The words of a column in addition to the built-in ones: each with what it means, `None` for no value.
    pub(crate) fn words<'it>(
        &'it self,
        column: &str,
    ) -> impl Iterator<Item = (&'it str, Option<&'it str>)> {
        let own = self.words.get(column).into_iter().flatten();
        own.map(|it| (it.word.as_str(), it.meaning.as_deref()))
    }
}

fn read_words(column: &Column, words: BTreeMap<String, Vec<toml::Value>>) -> Result<Vec<Word>> {
    let known = column.kind.meanings();
    let mut all = Vec::new();
    for (meaning, own) in words {
        let is_absent = meaning == ABSENT;
        if !is_absent && known.as_ref().is_some_and(|it| !it.contains(&meaning.as_str())) {
            let known = known.into_iter().flatten().chain([ABSENT]);
            return Err(wrong(format!(
                "[values] {} = {{ {meaning} = … }} is not one of its values",
                column.name
            ))
            .allowed(choices(&meaning, known)));
        }
        for word in own {
            let word = match word {
                toml::Value::String(text) => text.trim().to_owned(),
                other => other.to_string(),
            };
            let known = all.iter().find(|it: &&Word| is_same_word(&it.word, &word));
            if let Some(known) = known {
                // The same word in another case means the same.
                if known.word != word && known.meaning.as_ref() == Some(&meaning) {
                    continue;
                }
                return Err(wrong(format!(
                    "[values] {}: the word \"{word}\" appears twice",
                    column.name
                ))
                .allowed("one meaning for each word"));
            }
            all.push(Word { word, meaning: (!is_absent).then(|| meaning.clone()) });
        }
    }
    Ok(all)
}

fn wrong(what: String) -> Error {
    Error::input(Code::I30, what)
}

impl Kind {
    /// What a value can mean, where that is a short list.
    #[must_use]
    pub fn meanings(self) -> Option<Vec<&'static str>> {
        match self {
            Self::Code(codes) => Some(codes.iter().map(|it| it.name).collect()),
            Self::Flag => Some(vec!["true", "false"]),
            _ => None,
        }
    }
}
