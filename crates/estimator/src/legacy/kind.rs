//! What decides the error of a cell of stays or trips: its kind, and its bands and places. All follows from its labels.

use std::ops::Range;

use jiff::civil::Date;
use publication::dimension::bands::{DWELL, STAYERS};
use publication::dimension::{DAY_TYPES, Dimension, dayparts};
use publication::model::Role;
use publication::product::Rows;
use publication::{DAYS_TO_FIND_WORKPLACES, Manifest, Measure, View};
use reference::DayKind;
use serde::Deserialize;

use super::PARTS;
use super::borders::follows_towns;
use crate::model::{Origin, is_place};
use crate::published::Cell;
use crate::quantity::Source;

/// Figures that the method misses in the same way.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Kind {
    /// People of an average instant, their minutes, and people at home: nobody is missed, though some are misplaced.
    Present,
    /// Residents at an instant of one date. A silent phone stays where it was last seen, which is mostly at home.
    DatedHome,
    /// The others at that instant.
    DatedAway,
    /// People at their workplace, or in a place so often or so long that nearly all are seen.
    Anchors,
    /// People who were seen in a place, with its residents.
    AllSeen,
    /// People who were seen away from home, of whom all may be missed.
    AwaySeen,
    /// Stays, which are weighted for silences.
    Stays,
    /// Trips, likewise.
    Trips,
    /// Their kilometres.
    Kilometres,
    /// The weighted visitors of a day.
    DailyVisitors,
    /// The weighted different visitors of a month, and the stays of visitors.
    DifferentVisitors,
    /// Weighted commuters.
    Commuters,
}

/// All that the model needs to know of a cell.
#[derive(Clone, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "a cell may have any of them")]
pub(super) struct Traits {
    /// Its kind.
    pub kind: Kind,
    /// The release's share of trips that left no trace.
    pub unseen: f64,
    /// The customers who were seen in it.
    pub customers: f64,
    /// The source of each part of its error.
    pub sources: [Source; PARTS],
    /// How much of an own zone lies at its border: one over the root of its masts. Zero in other places.
    pub(super) border_share: f64,
    /// That of the people present at an instant (`daytime`); zero for all other figures.
    pub(super) share_of_gain: f64,
    pub(super) is_banded: bool,
    /// Whether it counts people with a stay of under two hours, most of which no event shows.
    pub(super) is_of_brief_stays: bool,
    pub(super) is_at_midday: bool,
    pub(super) is_in_evening: bool,
    /// Whether it counts trips that stay in one district, of which a half may be under 2 km.
    pub(super) is_within_district: bool,
    pub(super) is_dated: bool,
    /// Whether it counts the different visitors of all days, whenever they were there.
    pub(super) is_of_different_visitors: bool,
    pub(super) is_timed: bool,
    pub(super) is_in_district: bool,
    pub(super) cuts_through_town: bool,
    pub(super) is_in_daytime: bool,
    pub(super) is_at_fringe: bool,
    pub(super) is_at_weekend: bool,
    pub(super) is_at_night: bool,
    pub(super) is_in_small_place: bool,
    pub(super) is_present_by_day: bool,
    pub(super) is_of_pair: bool,
    pub(super) is_of_group: bool,
    pub(super) has_short_trips: bool,
}

/// The keys that divide time, length or purpose.
const BANDS: [Dimension; 9] = {
    use Dimension as D;
    [
        D::Hour,
        D::Daypart,
        D::Dwell,
        D::VisitFrequency,
        D::Purpose,
        D::DistanceBand,
        D::HomeDistance,
        D::OriginActivity,
        D::DestinationActivity,
    ]
};

/// The hour from which the night has ended.
const MORNING: u8 = 6;

/// The hours in which many people are out, and those in which most stays are brief.
const BUSY_HOURS: Range<u8> = 8..20;
const DAYTIME: Range<u8> = 10..20;

/// The hours between the commutes.
const MIDDAY: Range<u8> = 10..16;

/// Figures of earlier versions of the method err in other ways, and keep their released ranges.
const FIRST_FITTED_METHOD: u32 = 3;

/// No smaller zone was fitted, and corrections grow no further.
const ZONE_MASTS_MIN: f64 = 2.0;

/// Most stays of fewer minutes show in no event.
const BRIEF_MINUTES: u32 = 120;

const WORKING_DAYS: &str = "working days";

/// The labels of a cell.
struct Labels<'cell> {
    keys: &'cell [Dimension],
    labels: &'cell [String],
}

impl Labels<'_> {
    fn of(&self, key: Dimension) -> Option<&str> {
        Some(&self.labels[self.keys.iter().position(|other| *other == key)?])
    }

    fn segment(&self) -> Option<&str> {
        self.of(Dimension::Segment).or_else(|| self.of(Dimension::ZoneSegment))
    }

    fn hour(&self) -> Option<u8> {
        let of_daypart = || dayparts::middle(self.of(Dimension::Daypart)?);
        self.of(Dimension::Hour).map_or_else(of_daypart, |hour| hour.parse().ok())
    }

    fn places(&self) -> impl Iterator<Item = (Dimension, &String)> {
        self.keys.iter().copied().zip(self.labels).filter(|(key, _)| is_place(*key))
    }

    /// The masts of the smallest zone that it names, or else of those that its question counts as one place.
    fn zone_masts(&self, release: &Manifest) -> Option<f64> {
        let zones = self.places().filter(|(key, _)| key.is_zone());
        let masts = release.facts().masts_of_zones();
        let of_named = zones.filter_map(|(_, zone)| masts.get(zone).copied()).reduce(f64::min);
        of_named.or_else(|| masts.values().copied().reduce(|sum, masts| sum + masts))
    }

    /// Of two places of one level, whether they are the same.
    fn is_one_place_twice(&self) -> Option<bool> {
        let mut places = self.places();
        let ((first_key, first), (second_key, second)) = (places.next()?, places.next()?);
        (first_key.level() == second_key.level()).then(|| first == second)
    }
}

impl Traits {
    /// Those of a published cell; none where no error was fitted, or the release does not say how well phones were seen.
    pub fn of(origin: &Origin<'_>, cell: &Cell) -> Option<Self> {
        let (release, labels) =
            (origin.release, Labels { keys: origin.keys, labels: &cell.labels });
        let inference =
            release.inference.as_ref().filter(|_| release.method.get() >= FIRST_FITTED_METHOD)?;
        let unseen = inference.density()?.unseen;
        // A lower bound has no error that could be fitted.
        cell.measured?.range_high?;
        let kind = Kind::of(inference.view, origin, &labels)?;
        let is_of_movement = inference.view != View::Present && kind != Kind::Present;
        let hour = labels.hour().filter(|_| is_of_movement);
        // Footfall has the people who are there at an hour, whose stays fill their silences. Other tables of stays have
        // those who arrive then, and miss them as a band does.
        let is_of_arrivals = hour.is_some()
            && !kind.is_weighted()
            && matches!(inference.view, View::Stay | View::ZonePresence)
            && !release.properties().counts_non_residents();
        let is_by_mast =
            (is_of_movement || kind == Kind::DatedAway) && labels.segment() != Some(STAYERS[0]);
        let is_district = |key: Dimension| key.is_by_district() && !key.is_home();
        let is_in_district = is_by_mast && labels.places().any(|(key, _)| is_district(key));
        let has_hexagons = release.levels.get("lad").is_some_and(|name| name.starts_with("h3_"));
        let is_in_zone = labels.places().any(|(key, _)| key.is_zone());
        let zone_masts = labels.zone_masts(release).filter(|_| is_by_mast);
        let method = Source::named("method").of(kind.family());
        let is_band = |key: Dimension| BANDS.contains(&key);
        let is_where_seen = |key: Dimension| is_place(key) && !key.is_home();
        let is_group = |key: Dimension| key.partitions_people() && !key.is_home();
        let day = labels.of(Dimension::Day).and_then(|day| day.parse::<Date>().ok());
        let kind_of_day =
            match day.map(|day| release.facts().week().unwrap_or_default().kind(day.weekday())) {
                Some(DayKind::EarlyWeekend) => "saturdays",
                Some(DayKind::LateWeekend) => "sundays",
                _ => WORKING_DAYS,
            };
        Some(Self {
            kind,
            unseen,
            customers: cell
                .people
                .map_or(f64::INFINITY, |people| people.value / cell.weight.unwrap_or(1.0)),
            sources: [
                method,
                origin.source(method.of("place"), cell, is_where_seen),
                origin.source(method.of("band"), cell, is_band),
                origin.source(method.of(kind_of_day), cell, |key| {
                    key != Dimension::Day && !is_group(key)
                }),
                origin.source(method.of("passing").of(&release.period), cell, |key| !is_group(key)),
                origin.source(method.of("group"), cell, |key| key != Dimension::Day),
            ],
            border_share: zone_masts.map_or(0.0, |masts| masts.max(ZONE_MASTS_MIN).sqrt().recip()),
            is_banded: is_of_arrivals
                || is_of_movement
                    && origin.keys.iter().any(|key| {
                        is_band(*key) && !matches!(key, Dimension::Hour | Dimension::Daypart)
                    }),
            share_of_gain: if kind == Kind::Present { cell.share_of_gain } else { 0.0 },
            is_of_brief_stays: !kind.is_weighted()
                && labels.of(Dimension::Dwell).is_some_and(is_brief),
            is_at_midday: hour.is_some_and(|hour| MIDDAY.contains(&hour)),
            is_in_evening: hour.is_some_and(|hour| hour >= BUSY_HOURS.end),
            is_within_district: kind == Kind::Trips
                && is_in_district
                && labels.is_one_place_twice() == Some(true),
            is_dated: day.is_some(),
            is_of_different_visitors: kind.counts_different_visitors()
                && day.is_none()
                && (hour.is_none() || is_of_arrivals),
            is_timed: hour.is_some() && !is_of_arrivals,
            is_in_district,
            cuts_through_town: is_in_district
                && labels.places().any(|(key, code)| {
                    is_district(key) && !(release.levels.is_empty() && follows_towns(code))
                }),
            is_in_daytime: labels
                .of(Dimension::Daypart)
                .and(hour)
                .is_some_and(|hour| DAYTIME.contains(&hour)),
            is_at_fringe: hour.is_some_and(|hour| hour >= MORNING && !BUSY_HOURS.contains(&hour)),
            is_at_weekend: is_of_movement
                && (kind_of_day != WORKING_DAYS
                    || labels.of(Dimension::DayType) == Some(DAY_TYPES[1])),
            is_at_night: hour.is_some_and(|hour| hour < MORNING),
            is_present_by_day: inference.view == View::Present
                && labels.of(Dimension::PresentIn).is_some()
                && labels.hour().is_some_and(|hour| BUSY_HOURS.contains(&hour)),
            // Census areas and hexagons are hardly larger than what a mast serves, and so may be a zone of unknown size.
            // Zones are drawn around venues, so one date or hour of any zone is as unsure.
            is_in_small_place: is_by_mast && zone_masts.is_none() && (has_hexagons || is_in_zone)
                || is_by_mast && is_in_zone && (day.is_some() || hour.is_some())
                || is_in_district && !release.levels.is_empty(),
            // A home and a workplace are each found from many days.
            is_of_pair: is_in_district
                && inference.view != View::Routine
                && labels.is_one_place_twice().is_some()
                // One home has a zone's residents, who are all seen, and the next its neighbours, who are missed most.
                || is_in_zone && labels.places().any(|(key, _)| key.is_home()),
            is_of_group: is_of_movement && origin.keys.iter().copied().any(is_group),
            has_short_trips: kind == Kind::Trips
                && labels.of(Dimension::DistanceBand).is_none()
                && labels.is_one_place_twice() != Some(false)
                && counts_trips_of_all_lengths(release),
        })
    }
}

fn is_brief(band: &str) -> bool {
    DWELL
        .edges()
        .iter()
        .any(|(label, from_minutes)| *label == band && *from_minutes < BRIEF_MINUTES)
}

/// A question's condition may leave the short ones out.
fn counts_trips_of_all_lengths(release: &Manifest) -> bool {
    release.question.as_ref().is_none_or(|question| {
        let mut conditions = question.filters.iter().map(|filter| filter.dimension);
        question.selection.is_empty()
            && conditions.all(|key| key != Dimension::DistanceBand && !is_place(key))
    })
}

impl Kind {
    fn of(view: View, origin: &Origin<'_>, labels: &Labels<'_>) -> Option<Self> {
        let rows = origin.release.properties().rows;
        let [resident, worker, visitor] = STAYERS.map(|segment| labels.segment() == Some(segment));
        let is_dated = labels.of(Dimension::Day).is_some();
        let is_of_work = origin.keys.iter().any(|key| key.role() == Some(Role::Workplace));
        let finds_workplaces =
            origin.release.days().is_some_and(|days| days.loaded >= DAYS_TO_FIND_WORKPLACES);
        let Some(sum) = Measure::named(origin.column) else {
            return match view {
                View::Present if is_dated && resident => Some(Self::DatedHome),
                View::Present if is_dated && labels.segment().is_some() => Some(Self::DatedAway),
                View::Present if is_dated || labels.hour().is_some_and(|hour| hour < MORNING) => {
                    Some(Self::Present)
                }
                View::Present => Some(Self::Anchors),
                View::Routine => (is_of_work && finds_workplaces).then_some(Self::Anchors),
                View::Trip if labels.of(Dimension::Purpose) == Some("home_work") => {
                    Some(Self::Anchors)
                }
                // Nearly all who live in an authority travel within it on some day.
                View::Trip
                    if origin.keys.len() == 2
                        && labels.of(Dimension::OriginLad).is_some()
                        && labels.is_one_place_twice() == Some(true) =>
                {
                    Some(Self::Anchors)
                }
                View::Trip => Some(Self::AwaySeen),
                View::Stay | View::ZonePresence | View::Pair => {
                    Some(Self::of_people_with_a_stay(rows, labels))
                }
                _ => None,
            };
        };
        match (view, sum) {
            (View::Present, _) | (View::Stay | View::ZonePresence, Measure::Minutes) => {
                Some(Self::Present)
            }
            (View::Trip, Measure::Kilometres) => Some(Self::Kilometres),
            (View::Trip, _) => Some(Self::Trips),
            (View::Routine, _) => (is_of_work && finds_workplaces).then_some(Self::Commuters),
            (View::Stay | View::ZonePresence, _) => Some(match rows {
                Rows::NonResidents if is_dated || sum == Measure::AverageDay => Self::DailyVisitors,
                Rows::NonResidents => Self::DifferentVisitors,
                _ if worker || visitor => Self::DifferentVisitors,
                _ => Self::Stays,
            }),
            _ => None,
        }
    }

    fn of_people_with_a_stay(rows: Rows, labels: &Labels<'_>) -> Self {
        let [resident, worker, visitor] = STAYERS.map(|segment| labels.segment() == Some(segment));
        let has_home = labels.keys.iter().any(|key| key.is_home());
        let is_anywhere = labels.places().all(|(key, _)| key.is_home());
        let frequency = labels.of(Dimension::VisitFrequency);
        let is_regular = frequency == Some("5 days or more")
            || labels.of(Dimension::Dwell) == Some("8 h or more");
        let is_everybody = is_anywhere && labels.keys.iter().all(|key| key.partitions_people());
        if resident || is_everybody || has_home && labels.is_one_place_twice() == Some(true) {
            Self::Present
        } else if worker || is_regular {
            Self::Anchors
        } else if rows == Rows::NonResidents
            || visitor
            || frequency.is_some()
            || labels.is_one_place_twice() == Some(false)
        {
            Self::AwaySeen
        } else {
            Self::AllSeen
        }
    }

    /// Whether its figures were weighted for silences when they were measured.
    pub(super) const fn is_weighted(self) -> bool {
        matches!(
            self,
            Self::Stays
                | Self::Trips
                | Self::Kilometres
                | Self::DailyVisitors
                | Self::DifferentVisitors
                | Self::Commuters
        )
    }

    /// Whether its figures are different people who need not live or work in the place.
    const fn counts_different_visitors(self) -> bool {
        matches!(self, Self::AllSeen | Self::AwaySeen | Self::DifferentVisitors)
    }

    /// Kinds of one family err together: kilometres are those of the trips that were found.
    const fn family(self) -> &'static str {
        match self {
            Self::Present => "present",
            Self::DatedHome => "dated home",
            Self::DatedAway => "dated away",
            Self::Anchors | Self::Commuters => "anchors",
            Self::AllSeen | Self::AwaySeen => "seen",
            Self::Stays => "stays",
            Self::Trips | Self::Kilometres => "trips",
            Self::DailyVisitors | Self::DifferentVisitors => "visitors",
        }
    }
}
