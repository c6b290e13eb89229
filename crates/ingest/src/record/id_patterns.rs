//! Tells ids of people from times and from numbers of rows, with which one phone would count as a group.
//!
//! No single sign suffices: customers are numbered in sequence too, and on a sparse day nobody comes twice. So the first
//! rows only raise a [`Suspicion`], and ids that come again in later rows clear it ([`Returns`]).
//!
//! | ids | their times | result |
//! |---|---|---|
//! | 1, 2, 3, … | 08:00, 08:01, 08:05, … | suspected: people do not turn up in the order of their numbers |
//! | 1, 2, 3, …, 1, 2 | 08:00, 08:01, 08:05, … | cleared: people were numbered as they turned up |
//! | 1, 2, 3, … in a column `user` | 17:20, 08:01, 12:45, … | not suspected: a sparse day, sorted by customer |

use std::collections::BTreeMap;

use hashbrown::HashMap;
use jiff::Timestamp;

/// 50, the least quorum: fewer ids make no group, and show no pattern.
pub const IDS_MIN: usize = 50;

/// 100,000 ids are watched for their return, in about 15 MB.
const WATCHED_MAX: usize = 100_000;

/// Phone numbers with their country, and IMSIs, have 10 digits or more.
const PHONE_NUMBER_MIN: u64 = 1_000_000_000;

const HOUR_MS: u64 = 3_600_000;
const DAY_S: i64 = 86_400;

/// One row of events or web records.
pub struct Sighting {
    /// The value that is mapped as its subscriber.
    pub id: String,
    /// Milliseconds since 1970.
    pub time_ms: i64,
    /// Its cell or host.
    pub place: String,
}

/// What a file's header says that the column of ids identifies.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Heading {
    /// `msisdn`, `customer`.
    People,
    /// `row`, `event_id`.
    Records,
    /// Nothing; but another column is named for people, and has far fewer values.
    Contradicted,
    /// Nothing.
    Unknown,
}

/// What ids seem to be instead of people.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Suspicion {
    /// Each spells the time of its row.
    Times,
    /// They count up, and the header confirms what they count. They may begin anew within a file.
    RowNumbers,
    /// Their order is the order of time.
    Sequence,
    /// They count up, or the header says that they are no people.
    RecordIds,
}

impl Suspicion {
    /// What the first rows suggest, where every id would become a person.
    pub fn of(rows: &[Sighting], heading: Heading) -> Option<Self> {
        let ids = in_order_of_ids(rows);
        if ids.len() < IDS_MIN {
            return None;
        }
        if are_times(rows) {
            return Some(Self::Times);
        }
        let counts_up = counts_up(&ids);
        // Neighbours show a file that is sorted by person and then by time; distant ids show one that is roughly sorted.
        let follows_time = follows_time(&ids, 1) || follows_time(&ids, ids.len() / 8);
        let is_phone_number = |it: &&Sighting| last_number(&it.id) >= Some(PHONE_NUMBER_MIN);
        match heading {
            Heading::Records if counts_up => Some(Self::RowNumbers),
            Heading::Contradicted if counts_up && follows_time => Some(Self::RowNumbers),
            Heading::People if counts_up && ids.iter().all(is_phone_number) => None,
            _ if follows_time => Some(Self::Sequence),
            Heading::Records | Heading::Contradicted => Some(Self::RecordIds),
            Heading::Unknown if counts_up => Some(Self::RecordIds),
            Heading::People | Heading::Unknown => None,
        }
    }

    /// The same where only ids of the customer record count. A wrong column then matches nobody, unless rows and
    /// customers both have plain numbers.
    pub fn among_customers(rows: &[Sighting], heading: Heading) -> Option<Self> {
        let least = rows.iter().filter_map(|it| it.id.parse::<u64>().ok()).min();
        // Rows are numbered from 0, from 1, or from 2 below a header.
        let may_number_rows = least.is_some_and(|least| {
            least <= 2 || matches!(heading, Heading::Records | Heading::Contradicted)
        });
        if may_number_rows || are_times(rows) { Self::of(rows, heading) } else { None }
    }

    /// Completes "its values …".
    pub const fn evidence(self) -> &'static str {
        match self {
            Self::Times => "are the times of their rows",
            Self::RowNumbers => "number the rows",
            Self::Sequence => "advance with time and do not come again, like row numbers or times",
            Self::RecordIds => "are new in every row, like the numbers of records",
        }
    }
}

/// Counts the ids that come again in a way that a [`Suspicion`] cannot explain.
pub struct Returns {
    suspicion: Suspicion,
    watched: HashMap<String, FirstSighting>,
    returned: usize,
}

struct FirstSighting {
    time_ms: i64,
    place: String,
    has_returned: bool,
}

impl Returns {
    /// Before any row.
    pub fn new(suspicion: Suspicion) -> Self {
        Self { suspicion, watched: HashMap::new(), returned: 0 }
    }

    /// Takes further rows; returns whether the suspicion is cleared, which takes the return of one id in a hundred.
    pub fn clear(&mut self, rows: Vec<Sighting>) -> bool {
        for Sighting { id, time_ms, place } in rows {
            if let Some(first) = self.watched.get_mut(&id) {
                // A row that was exported twice is no return.
                let is_return = match self.suspicion {
                    // The id may be the row's minute, or the end of its call.
                    Suspicion::Times => time_ms.abs_diff(first.time_ms) > HOUR_MS,
                    Suspicion::RowNumbers => false,
                    Suspicion::Sequence => time_ms.abs_diff(first.time_ms) >= 1_000,
                    Suspicion::RecordIds => time_ms != first.time_ms || place != first.place,
                };
                self.returned += usize::from(is_return && !first.has_returned);
                first.has_returned |= is_return;
            } else if self.watched.len() < WATCHED_MAX {
                self.watched.insert(id, FirstSighting { time_ms, place, has_returned: false });
            }
        }
        100 * self.returned > self.watched.len()
    }
}

/// The first row of each id; numbers are ordered by value, and `r9` comes before `r10`.
fn in_order_of_ids(rows: &[Sighting]) -> Vec<&Sighting> {
    let mut first = BTreeMap::new();
    for row in rows {
        let before_fraction = row.id.find('.').unwrap_or(row.id.len());
        first.entry((before_fraction, &row.id)).or_insert(row);
    }
    first.into_values().collect()
}

/// Nine in ten: a few odd rows hide no pattern.
const fn is_nearly_all(some: usize, all: usize) -> bool {
    10 * some >= 9 * all
}

fn runs_of_digits(id: &str) -> impl DoubleEndedIterator<Item = &str> {
    id.split(|it: char| !it.is_ascii_digit()).filter(|it| !it.is_empty())
}

fn last_number(id: &str) -> Option<u64> {
    runs_of_digits(id).next_back()?.parse().ok()
}

/// Whether ordered ids rise in equal steps.
fn counts_up(ids: &[&Sighting]) -> bool {
    let mut steps = BTreeMap::<u64, usize>::new();
    let numbers: Vec<u64> = ids.iter().filter_map(|it| last_number(&it.id)).collect();
    for [one, next] in numbers.array_windows().filter(|[one, next]| one < next) {
        *steps.entry(next - one).or_default() += 1;
    }
    steps.into_values().any(|times| is_nearly_all(times, ids.len()))
}

/// Whether time moves one way between ordered ids that are `distance` apart: in most pairs, and four times as often as
/// the other way. For people, both ways are equally likely.
fn follows_time(ids: &[&Sighting], distance: usize) -> bool {
    let pairs = || ids.iter().zip(ids.iter().skip(distance));
    let later = pairs().filter(|(one, next)| next.time_ms > one.time_ms).count();
    let earlier = pairs().filter(|(one, next)| next.time_ms < one.time_ms).count();
    let (most, fewest) = (later.max(earlier), later.min(earlier));
    2 * most > pairs().len() && most >= 4 * fewest
}

fn are_times(rows: &[Sighting]) -> bool {
    // Stops early on honest files, which is after a tenth of the rows.
    rows.iter().filter(|it| !spells_its_time(it)).nth(rows.len() / 10).is_none()
}

/// Whether an id has its row's time in it, in any time zone: as `1793602800`, `20261102070000` or `07:00`.
fn spells_its_time(row: &Sighting) -> bool {
    let second = row.time_ms.div_euclid(1_000);
    // In every unit, the first ten digits are the seconds.
    let mut epochs = runs_of_digits(&row.id).filter_map(|it| it.get(..10)?.parse::<i64>().ok());
    let has_epoch = epochs.any(|it| (it - second).abs() <= DAY_S);

    let digits: String = runs_of_digits(&row.id).collect();
    let days = [-DAY_S, 0, DAY_S].into_iter().flat_map(|it| Timestamp::from_second(second + it));
    let mut dates = days.map(|it| it.strftime("%Y%m%d").to_string());
    let has_date_and_more =
        dates.any(|date| digits.split_once(&date).is_some_and(|(_, rest)| rest.len() >= 4));

    // Time zones differ by quarters of an hour. Network addresses have more colons than a time with its offset.
    let minute = row.id.split(':').nth(1).and_then(|it| runs_of_digits(it).next());
    let minute = minute.filter(|it| it.len() == 2).and_then(|it| it.parse::<i64>().ok());
    let has_clock =
        minute.is_some_and(|it| (it - second / 60) % 15 == 0) && row.id.matches(':').count() <= 3;

    has_epoch || has_date_and_more || has_clock
}
