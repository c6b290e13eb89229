//! Holds estimates against the operator's independent counts: door counters, attendances, headcounts and cordons.
//!
//! A counter does not count what a measure does. So each count declares [what it is](What), and is turned into the adults or
//! trips of one request. Where many counts agree better or worse than the ranges say, they rescale these ([`Calibration`]).
//! Counts are not subscribers' data, and estimates are published, so nothing here costs budget. Manual: docs/counts.md.

mod calibration;
mod check;

use std::collections::BTreeMap;
use std::hash::Hash;

use error::Result;
use jiff::ToSpan;
use jiff::civil::Date;
use publication::Period;
use publication::dimension::dayparts::{self, Dayparts};
use publication::dimension::{DAY_TYPES, Dimension};
use publication::uncertainty::Family;
use serde::{Deserialize, Serialize};
use support::float;

pub use self::calibration::Calibration;
pub use self::check::{COUNTS_MIN, Check, Comparison, KindSummary};
use crate::estimate::Estimate;
use crate::estimator::Estimator;
use crate::measure::{DAILY_TRIPS, PRESENT, VISITS};
use crate::quantity::Quantity;
use crate::request::{Request, When, far_end_of, refusal};

/// An event is held against the same day of so many weeks before and after it.
const WEEKS_AROUND: i32 = 4;

/// What a count counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum What {
    /// The different people who came on each day, added over the days.
    Visitors,
    /// Passages of a door, of which one visitor makes several.
    Entries,
    /// The people of an event, beyond those of an ordinary day.
    Attendance,
    /// The people who were there at an hour, residents included.
    Present,
    /// People's trips that end in the place and begin outside it.
    Trips,
    /// The vehicles of such trips.
    Vehicles,
}

impl What {
    /// Each with its name in files.
    pub const ALL: [(&str, Self); 6] = [
        ("visitors", Self::Visitors),
        ("entries", Self::Entries),
        ("attendance", Self::Attendance),
        ("present", Self::Present),
        ("trips", Self::Trips),
        ("vehicles", Self::Vehicles),
    ];

    /// The figures whose error it measures.
    const fn family(self) -> Family {
        match self {
            Self::Visitors | Self::Entries | Self::Attendance => Family::Stays,
            Self::Present => Family::Present,
            Self::Trips | Self::Vehicles => Family::Trips,
        }
    }
}

/// One independent count.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[expect(clippy::exhaustive_structs, reason = "the reader of files builds it")]
pub struct Count {
    /// That of its counter or source.
    pub name: String,
    /// What it counts.
    pub what: What,
    /// The code of a district or an authority, or the name of an own zone.
    pub place: String,
    /// Where its trips begin; none for anywhere outside the place.
    pub from: Option<String>,
    /// A date, a span, a week or a month, as in a request.
    pub period: String,
    /// That of a headcount.
    pub hour: Option<u8>,
    /// As it was counted.
    pub count: f64,
    /// The adults or trips of the whole place that one counted unit stands for.
    pub people_per_unit: f64,
}

impl Count {
    /// What its estimate should be.
    #[must_use]
    pub fn people(&self) -> f64 {
        self.count * self.people_per_unit
    }

    /// Its counter, place and time. A later count with the same ones replaces it.
    #[must_use]
    pub fn key(&self) -> impl Eq + Hash + use<> {
        let Self { name, what, place, from, period, hour, .. } = self.clone();
        (name, what, place, from, period, hour)
    }

    /// The request for its place and days.
    ///
    /// # Errors
    /// `I52` for a place or a period that cannot be one, and for a count that lacks what its kind needs.
    pub fn request(&self, geography: &reference::Geography) -> Result<Request> {
        let measure = match self.what.family() {
            Family::Present => &PRESENT,
            Family::Trips => &DAILY_TRIPS,
            _ => &VISITS,
        };
        let mut fields = vec![("measure", measure.name), ("period", &self.period)];
        match &self.from {
            Some(from) => fields.extend([("place", from.as_str()), ("to", self.place.as_str())]),
            None => fields.push(("place", &self.place)),
        }
        let fields: Vec<_> =
            fields.into_iter().map(|(name, text)| (name.to_owned(), text.to_owned())).collect();
        let mut request = Request::from_fields(&fields, geography)?;
        if let When::Month(month) = request.when {
            request.when = When::Days(month.days().collect());
        }
        let is_of_one_day = days_of(&request).len() == 1;
        let fault = match self.what {
            _ if days_of(&request).is_empty() => "a count needs a period",
            What::Attendance | What::Present if !is_of_one_day => {
                "an attendance or a headcount is of one date"
            }
            _ if self.hour.is_some() != (self.what == What::Present) => {
                "a headcount has an hour, and a count of different people has none"
            }
            _ if self.from.is_some() && self.what.family() != Family::Trips => {
                "only trips and vehicles come `from` a place"
            }
            _ => return Ok(request),
        };
        Err(refusal(fault))
    }
}

fn days_of(request: &Request) -> &[Date] {
    if let When::Days(days) = &request.when { days } else { &[] }
}

impl Estimator<'_> {
    /// What the releases give for a count; none unless they have it whole.
    fn estimate_for(&self, count: &Count) -> Result<Option<Quantity>> {
        // Its place may have left the geography since it was loaded.
        let Ok(request) = count.request(self.published.geography()) else { return Ok(None) };
        let estimate = match (count.what, count.hour) {
            (What::Attendance, _) => self.attendance(&request)?,
            (What::Present, Some(hour)) => self.headcount(&request, hour)?,
            (What::Trips | What::Vehicles, _) => self.trips_into(&request)?,
            _ => self.whole(&request)?,
        };
        Ok(estimate.filter(|estimate| estimate.value() > 0.0))
    }

    /// The one figure of a request, unless it is hidden or a lower bound.
    fn whole(&self, request: &Request) -> Result<Option<Quantity>> {
        let estimates = self.estimate(request)?.map_or_default(|answer| answer.estimates);
        let is_whole = |estimate: &&Estimate| !estimate.lacks_parts && !estimate.is_lower_bound;
        Ok(estimates.first().filter(is_whole).and_then(Estimate::published).cloned())
    }

    /// A date's visitors, less the median of the same day in other weeks.
    fn attendance(&self, request: &Request) -> Result<Option<Quantity>> {
        let mut ordinary = Vec::new();
        for weeks in (-WEEKS_AROUND..=WEEKS_AROUND).filter(|weeks| *weeks != 0) {
            let days = days_of(request).iter().map(|day| day.saturating_add(weeks.weeks()));
            ordinary.extend(self.whole(&request.clone().during(When::Days(days.collect())))?);
        }
        ordinary.sort_by(|first, second| first.value().total_cmp(&second.value()));
        let both = self.whole(request)?.zip(ordinary.get(ordinary.len().saturating_sub(1) / 2));
        Ok(both.map(|(event, usual)| event.combine(usual, |event, usual| event - usual)))
    }

    /// That of the date if the daily series has this hour, and else that of an average day of its kind.
    fn headcount(&self, request: &Request, hour: u8) -> Result<Option<Quantity>> {
        let parts = Dayparts::default();
        let part = parts.labels().iter().find(|label| dayparts::middle(label) == Some(hour));
        if let Some(part) = part
            && let Some(of_date) = self.whole(&request.clone().only(Dimension::Daypart, [part]))?
        {
            return Ok(Some(of_date));
        }
        self.on_average_days(&request.clone().only(Dimension::Hour, [hour.to_string()]))
    }

    /// A request with one place has the trips that end there, without those that begin there too.
    fn trips_into(&self, request: &Request) -> Result<Option<Quantity>> {
        let [place] = &request.filters[..] else { return self.on_average_days(request) };
        let Some(end) = far_end_of(place.key) else { return Ok(None) };
        let arriving = self.on_average_days(&request.without(|_| true).only(end, &place.labels))?;
        let within = self.on_average_days(&request.clone().only(end, &place.labels))?;
        Ok(arriving
            .zip(within)
            .map(|(arriving, within)| arriving.combine(&within, |all, within| all - within)))
    }

    /// The sum over a request's dates, each as an average day of its month and kind.
    fn on_average_days(&self, request: &Request) -> Result<Option<Quantity>> {
        let mut dates = BTreeMap::<(Period, bool), usize>::new();
        for day in days_of(request) {
            *dates
                .entry((Period::of(*day), self.published.calendar().is_free(*day)))
                .or_default() += 1;
        }
        let mut parts = Vec::new();
        for ((month, is_free), days) in dates {
            let of_kind = request
                .clone()
                .during(When::Month(month))
                .only(Dimension::DayType, [DAY_TYPES[usize::from(is_free)]]);
            let Some(average_day) = self.whole(&of_kind)? else { return Ok(None) };
            parts.push(average_day.times(float(days)));
        }
        Ok(Some(Quantity::sum(&parts)))
    }
}
