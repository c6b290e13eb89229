//! What was measured for one figure, and so decides its error. All follows from its labels and its release's facts.

mod of_release;

use super::{ErrorModel, Term};
use crate::dimension::bands::{DWELL, JOURNEYS, STAYERS};
use crate::dimension::{ALL, Bin, Dimension, Role, dayparts};
use crate::facts::MastCounts;
use crate::language::marker::ANY;
use crate::language::view::{Measure, View};
use crate::pools::is_pool;
use crate::records::inference::Density;
use reference::Level;

/// The share of unseen trips that ranges assume until it is measured: that of sparse call records.
const UNSEEN_UNKNOWN: f64 = 0.6;

/// The blur that ranges assume until it is measured: that of the model's prior.
const BLUR_UNKNOWN: f64 = 1.4;

/// No world of the fit has a greater share of unseen trips.
const UNSEEN_MAX: f64 = 0.8;

/// How far each hour's outings fall short of the busiest hour's, in travel surveys.
const QUIETNESS: [f64; 24] = [
    0.9, 0.95, 1., 1., 1., 0.9, 0.7, 0.4, 0., 0., 0., 0., 0., 0., 0., 0., 0., 0., 0., 0.2, 0.4,
    0.6, 0.7, 0.8,
];

/// The hours in which many people are away from home.
const DAYTIME: std::ops::Range<u8> = 6..22;

/// What the errors of one release's figures follow from.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ReleaseErrors {
    /// The numbers that it recorded.
    pub model: ErrorModel,
    view: View,
    density: Option<Density>,
    counts_non_residents: bool,
    /// Whether a question's conditions choose people by where they were, although its labels may name no place.
    has_conditions_on_places: bool,
    web_deviation: f64,
    blur: f64,
    places: &'static MastCounts,
    zones: &'static MastCounts,
}

/// Figures whose errors go together: kilometres are those of the trips that were found.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Family {
    /// People at an instant or at home, and their minutes. Nobody is missed, though some are misplaced.
    Present,
    /// Stays and visitors.
    Stays,
    /// Trips, their kilometres and their people.
    Trips,
    /// People by their workplaces and habits.
    Routines,
}

/// How the people of a count without weights may have been missed.
#[derive(Clone, Copy, PartialEq, Eq)]
enum People {
    /// They are there so often or so long that hardly anybody is.
    Regulars,
    /// Some are regulars, and others came once.
    Mixed,
    /// None of them lives there.
    Visitors,
    /// They stay for a night or more, and so had several chances to be seen.
    Guests,
}

/// All that the model needs to know of a figure.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
#[expect(clippy::struct_excessive_bools, reason = "a figure may have any of them")]
pub struct Traits {
    /// Its family.
    pub family: Family,
    /// What it is multiplied by for the people whom no event shows; 1 for a weighted sum.
    pub unseen_people: f64,
    /// The logarithm by which the truth may be higher still, while the share of unseen trips is not measured.
    pub unmeasured: f64,
    /// Those of its smallest place, apart from homes; none if it names no place.
    pub masts: Option<f64>,
    /// That of telling use from other traffic, for a figure of places and sites.
    pub(super) web_deviation: f64,
    blur: f64,
    unseen: f64,
    customers: f64,
    hour: Option<u8>,
    is_of_people_seen: bool,
    is_of_residents_of_date: bool,
    is_in_zone: bool,
    is_banded: bool,
    is_of_pair: bool,
}

/// The labels of a figure.
struct Labels<'cell>(Vec<(Dimension, &'cell str)>);

impl Labels<'_> {
    fn of(&self, key: Dimension) -> Option<&str> {
        self.0.iter().find(|(other, _)| *other == key).map(|(_, label)| *label)
    }

    fn segment(&self) -> Option<&str> {
        self.of(Dimension::Segment).or_else(|| self.of(Dimension::ZoneSegment))
    }

    fn hour(&self) -> Option<u8> {
        let of_daypart = || dayparts::middle(self.of(Dimension::Daypart)?);
        self.of(Dimension::Hour).map_or_else(of_daypart, |hour| hour.parse().ok())
    }

    fn places(&self) -> impl Iterator<Item = (Dimension, &str)> {
        self.0.iter().copied().filter(|(key, _)| is_place(*key))
    }

    /// Of two places, whether they are the same.
    fn is_one_place_twice(&self) -> Option<bool> {
        let mut places = self.places();
        Some(places.next()?.1 == places.next()?.1)
    }
}

fn is_place(key: Dimension) -> bool {
    key.level().is_some() || key.is_zone()
}

fn is_home(key: Dimension) -> bool {
    matches!(key.role(), Some(Role::Home | Role::NightHome))
}

/// Whether a key divides length, frequency, distance or purpose.
#[must_use]
pub fn is_band(key: Dimension) -> bool {
    use Dimension as D;
    [
        D::Dwell,
        D::VisitFrequency,
        D::Purpose,
        D::DistanceBand,
        D::HomeDistance,
        D::OriginActivity,
        D::DestinationActivity,
        D::TripsADay,
        D::DaysAway,
        D::Radius,
    ]
    .contains(&key)
        || Some(key) == D::LENGTH_OF_STAY
}

impl ReleaseErrors {
    /// The same on the basis of a release that it is compared with.
    ///
    /// Each release measures its share of unseen trips anew, with noise and on other days, which would read as a change. The
    /// half-hours in which phones are seen are measured far better, and the odds of missing a trip fall in step with them.
    #[must_use]
    pub fn on_basis(self, basis: Density) -> Self {
        let restated = self.density.map(|density| {
            let odds = basis.unseen / (1.0 - basis.unseen) * basis.spells / density.spells;
            Density { unseen: odds / (1.0 + odds), ..density }
        });
        Self { density: restated, ..self }
    }

    /// Those of a cell's people or of one of its sums, in which so many `customers` were seen.
    #[must_use]
    pub fn traits(&self, measure: Option<Measure>, customers: f64, bin: Bin<'_>) -> Traits {
        // The row `any` is the whole of the others, and names no place.
        let labels = ALL.into_iter().filter_map(|key| Some((key, bin(key)?)));
        let labels = Labels(labels.filter(|(_, label)| *label != ANY).collect());
        let family = self.family(measure, &labels);
        let is_of_people_seen = measure.is_none() && family != Family::Present;
        let unseen = self.density.map_or(UNSEEN_UNKNOWN, |density| density.unseen.min(UNSEEN_MAX));
        let people = if is_of_people_seen { self.people(&labels) } else { People::Regulars };
        let [least, most] = people.missed(unseen);
        let is_measured = self.density.is_some();
        Traits {
            family,
            unseen_people: if is_measured { (least * most).sqrt() } else { 1.0 },
            unmeasured: if is_measured { 0.0 } else { most.ln() },
            masts: self.masts(&labels),
            web_deviation: self.web_deviation,
            blur: self.blur,
            unseen,
            customers: customers.max(1.0),
            hour: labels.hour(),
            is_of_people_seen,
            is_of_residents_of_date: self.view == View::Present && labels.segment().is_some(),
            is_in_zone: self.view == View::ZonePresence,
            is_banded: labels.0.iter().any(|(key, _)| is_band(*key)),
            is_of_pair: labels.is_one_place_twice().is_some(),
        }
    }

    fn family(&self, measure: Option<Measure>, labels: &Labels<'_>) -> Family {
        let is_resident = labels.segment() == Some(STAYERS[0]);
        match self.view {
            View::Trip => Family::Trips,
            View::Routine => Family::Routines,
            // The people of an hour on any day are different people, and not those of an instant.
            View::Present => {
                let is_instant = measure.is_some() || labels.of(Dimension::Day).is_some();
                let has_everybody = is_resident || labels.segment().is_none();
                if is_instant && has_everybody { Family::Present } else { Family::Stays }
            }
            View::Stay | View::ZonePresence | View::StaySite => {
                let is_everybody = !self.has_conditions_on_places
                    && self.view != View::ZonePresence
                    && labels.0.iter().all(|(key, _)| key.partitions_people() || key.is_of_sites());
                let is_at_home = labels.is_one_place_twice() == Some(true)
                    && labels.places().any(|(key, _)| is_home(key));
                let is_always_seen =
                    measure.is_none() && (is_resident || is_everybody || is_at_home);
                if is_always_seen || measure == Some(Measure::Minutes) {
                    Family::Present
                } else {
                    Family::Stays
                }
            }
            _ => Family::Stays,
        }
    }

    fn people(&self, labels: &Labels<'_>) -> People {
        let [_, worker, visitor] = STAYERS.map(|segment| labels.segment() == Some(segment));
        match self.view {
            View::Present if worker || visitor => People::Visitors,
            View::Trip => People::Mixed,
            view if view.has_domestic_journeys() => {
                let is_day_out = labels.of(Dimension::Journey) == Some(JOURNEYS[0]);
                if is_day_out { People::Mixed } else { People::Guests }
            }
            View::Stay | View::ZonePresence | View::StaySite | View::Pair => {
                let frequency = labels.of(Dimension::VisitFrequency);
                let longest = DWELL.edges().last().map(|(label, _)| *label);
                let is_regular = worker
                    || frequency == Some("5 days or more")
                    || labels.of(Dimension::Dwell) == longest;
                let lives_elsewhere = self.counts_non_residents
                    || visitor
                    || frequency.is_some()
                    || labels.is_one_place_twice() == Some(false);
                // Whoever is missed at one hour may be counted at another instead.
                match (is_regular, lives_elsewhere && labels.hour().is_none()) {
                    (true, _) => People::Regulars,
                    (false, true) => People::Visitors,
                    (false, false) => People::Mixed,
                }
            }
            _ => People::Regulars,
        }
    }

    fn masts(&self, labels: &Labels<'_>) -> Option<f64> {
        let seen_in = labels.places().filter(|(key, code)| !is_home(*key) && !is_pool(code));
        let masts = seen_in.filter_map(|(key, code)| match key.level() {
            None => Some(self.zones.get(code)),
            Some(Level::Sector | Level::District | Level::Lad) => Some(self.places.get(code)),
            Some(_) => None,
        });
        let fewest = masts.map(|masts| masts.copied().unwrap_or_default()).reduce(f64::min);
        // A question may count several zones as one place.
        fewest.or_else(|| (self.view == View::ZonePresence).then(|| self.zones.values().sum()))
    }
}

impl People {
    /// The least and the most people for each one who was seen, where the share `unseen` of trips leaves no trace.
    ///
    /// Somebody with one chance to be seen is missed as often as a trip is. Somebody who came and left again had two, and a
    /// regular has many. The estimate is the geometric mean of the two bounds, so nothing in it is fitted.
    fn missed(self, unseen: f64) -> [f64; 2] {
        let with_chances = |chances: i32| (1.0 - unseen.powi(chances)).recip();
        match self {
            Self::Regulars => [1.0, 1.0],
            Self::Mixed => [1.0, with_chances(1)],
            Self::Visitors => [with_chances(2), with_chances(1)],
            Self::Guests => [1.0, with_chances(2)],
        }
    }
}

impl Traits {
    /// How large a term is for this figure; zero if it does not apply.
    #[must_use]
    pub fn size(&self, term: Term) -> f64 {
        let is_present = self.family == Family::Present;
        let border = self.masts.map_or(0.0, |masts| self.blur / masts.max(1.0).sqrt());
        let quietness = self.hour.and_then(|hour| QUIETNESS.get(usize::from(hour)).copied());
        let (applies, size) = match term {
            Term::Present => (is_present, 1.0),
            Term::PresentBorder => (is_present, border),
            Term::PresentByDay => {
                (is_present && self.hour.is_none_or(|hour| DAYTIME.contains(&hour)), self.unseen)
            }
            Term::ResidentsOfDate => (is_present && self.is_of_residents_of_date, self.unseen),
            Term::Zone => (self.is_in_zone, border),
            _ if is_present => (false, 0.0),
            Term::Method => (true, 1.0),
            Term::PeopleSeen => (self.is_of_people_seen, self.unseen),
            Term::Workplace => (self.family == Family::Routines, self.unseen),
            Term::Border => (true, border),
            Term::Band => (self.is_banded, self.unseen),
            Term::Hour => (self.hour.is_some(), self.unseen),
            Term::QuietHour => (true, self.unseen * quietness.unwrap_or_default()),
            Term::Pair => (self.is_of_pair, self.unseen),
            Term::Chance => (true, self.unseen * (100.0 / self.customers).sqrt()),
        };
        if applies { size } else { 0.0 }
    }
}
