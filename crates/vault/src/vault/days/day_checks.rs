//! What a load found when it held a day against usual ones, and what the operator decided. Nothing here names a person.
//!
//! The rules are in `ingest/src/checks/usual_days.rs`, and `doubts.rs` says which days are counted.

use std::collections::BTreeMap;
use std::fmt;

use jiff::civil::Date;
use serde::{Deserialize, Serialize};

/// A place is judged in spans of three hours.
pub const SPAN_HOURS: u8 = 3;

/// A sentence names so many places, sources or times.
const PLACES_NAMED: usize = 5;

/// One sealed day of events or of web records.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct DayCheck {
    /// The rows of its files that were kept, in whole hundreds.
    pub hundreds_of_rows: u64,
    /// The thousandths of its rows whose cell no list places; zero unless they are of a quorum of people.
    pub unplaced_permille: u64,
    pub basis: Basis,
    pub delivery: Delivery,
    /// Whether files came late or were corrected, with which it is still to be read again.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub has_new_parts: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub doubt: Option<Doubt>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub decision: Option<Decision>,
    /// What the operator declared with [`Decision::Mark`]. It is never taken from `doubt`, which follows from exact counts.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub outage: DeclaredOutage,
}

/// By the code of a district, a bit for each local hour in which its masts were out of service.
pub type DeclaredOutage = BTreeMap<String, u32>;

/// What a day was held against.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Basis {
    /// Enough days of its kind; or it was loaded before days were judged.
    #[default]
    Settled,
    /// Too few, so it is judged again when more have come.
    Provisional,
    /// A day before it that the operator accepted, or one that followed that day.
    AcceptedDay,
}

/// When the rows of a day come.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Delivery {
    #[default]
    InTime,
    /// It lacks usual files, or the days before it were completed by the next day's files. So it waits for those.
    Arriving,
    /// Later files had many of them.
    CompletedLate,
}

/// Why a day is probably not whole.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Doubt {
    FewPeople {
        percent: u8,
    },
    LittleActivity {
        percent: u8,
    },
    /// A bit for each local hour.
    Hours(u32),
    /// By the code of a district, a bit for each local hour.
    Places(BTreeMap<String, u32>),
    /// Its times are so many hours later than usual.
    Shifted {
        hours: i8,
    },
    UnknownCells {
        permille: u64,
    },
    /// By the pattern of a source's names, the minute at which each absent file begins; none for a file of the whole day.
    AbsentParts(BTreeMap<String, Vec<u16>>),
}

/// What the operator chose for a sealed day.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Decision {
    /// It counts as it is.
    Accept,
    /// It counts, with an outage that the operator declared or listed.
    Mark,
    /// It is left out of everything.
    Skip,
}

/// How a warning ends if its day waits for files, and if it waits for the operator.
const WAITS_FOR_FILES: &str = "; it counts once they have come";
const WAITS_FOR_DECISION: &str =
    "; nothing counts it until you decide: `quorate status` has the choices";

impl Doubt {
    /// What a load says of a day with this doubt.
    #[must_use]
    pub fn warning(&self, class: &str, day: Date, delivery: Delivery) -> String {
        let waits =
            if delivery == Delivery::Arriving { WAITS_FOR_FILES } else { WAITS_FOR_DECISION };
        format!("{class}: {day} {self}{waits}")
    }

    /// Whether a text ends as such a warning does.
    #[must_use]
    pub fn is_warning(text: &str) -> bool {
        text.ends_with(WAITS_FOR_FILES) || text.ends_with(WAITS_FOR_DECISION)
    }
}

impl fmt::Display for Doubt {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::FewPeople { percent } => write!(
                out,
                "has {percent} % of the usual people, so a part of its files may be missing"
            ),
            Self::LittleActivity { percent } => {
                write!(out, "has {percent} % of the usual activity, so its files may be incomplete")
            }
            Self::Hours(hours) => write!(
                out,
                "lacks rows {}, so a probe may have been down, or the rows may come later",
                times(*hours)
            ),
            Self::Places(places) => {
                let mut named: Vec<String> = places
                    .iter()
                    .take(PLACES_NAMED)
                    .map(|(code, hours)| format!("{code} {}", times(*hours)))
                    .collect();
                named.extend(
                    (places.len() > PLACES_NAMED)
                        .then(|| format!("{} more places", places.len() - PLACES_NAMED)),
                );
                write!(
                    out,
                    "lacks the usual people of {}, so masts or a probe may have been down",
                    named.join(", ")
                )
            }
            Self::Shifted { hours } => write!(
                out,
                "has its usual course {} h {}, so a clock or time zone may be wrong",
                hours.abs(),
                if *hours < 0 { "early" } else { "late" }
            ),
            Self::AbsentParts(sources) => {
                let named = sources.iter().map(|(source, minutes)| parts(source, minutes));
                write!(out, "lacks its usual files of {}", first_few(named, " and "))
            }
            Self::UnknownCells { permille } => {
                write!(
                    out,
                    "has {}.{} % of its rows in unknown cells, so the list of cells may be out of date",
                    permille / 10,
                    permille % 10
                )
            }
        }
    }
}

/// Such as `mme1_*.csv (09:00, 10:00)`.
fn parts(source: &str, minutes: &[u16]) -> String {
    let times = minutes.iter().map(|minute| format!("{:02}:{:02}", minute / 60, minute % 60));
    if minutes.is_empty() {
        source.to_owned()
    } else {
        format!("{source} ({})", first_few(times, ", "))
    }
}

fn first_few(names: impl ExactSizeIterator<Item = String>, separator: &str) -> String {
    let more = names.len().saturating_sub(PLACES_NAMED);
    let mut named: Vec<String> = names.take(PLACES_NAMED).collect();
    named.extend((more > 0).then(|| format!("{more} more")));
    named.join(separator)
}

/// Such as `from 09:00 to 12:00 and from 15:00 to 16:00`.
fn times(hours: u32) -> String {
    let hours: Vec<u8> = (0..24).filter(|hour| hours >> hour & 1 == 1).collect();
    let runs = hours.chunk_by(|hour, next| hour + 1 == *next);
    let runs: Vec<String> = runs
        .map(|run| format!("from {:02}:00 to {:02}:00", run[0], run[run.len() - 1] + 1))
        .collect();
    runs.join(" and ")
}
