//! The people that any cell is expected to have, from where customers live and what people usually do.
//!
//! A cell is some bins of each of some dimensions. Its people are those who could be there, times the chance that one of
//! their rows has these bins: of 8,000 residents with 12 visits each, a site with a hundredth of all visits has about 880.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use jiff::civil::Date;
use planning::policy::Expected;
use publication::View;
use publication::amounts::{LENGTH, Ranges};
use publication::dimension::{Codes, DAY_TYPES, Dimension, Role, UNKNOWN};
use reference::Level;
use vault::Snapshot;

use super::habits::{self, Share, reach};
use super::homes::{Homes, Place};
use super::sample::float;

/// What people do on a day: stays in their own district, outings, and hours in which their phone is seen.
const STAYS_AT_HOME: f64 = 1.5;
const OUTINGS: f64 = 0.6;
const HOURS_SEEN: f64 = 4.0;

/// The share of people whose place of work or study shows.
const WORKING: f64 = 0.35;

/// People return to the same sites and places, so n days reach as many of them as n^0.75 unrelated days would.
const RETURNING: f64 = 0.75;

/// Some bins of one dimension.
#[derive(Clone)]
pub struct Part {
    pub dimension: Dimension,
    pub labels: Vec<String>,
    share: Share,
    place: Option<Place>,
    /// The positions of its sites, if its dimension is one of sites.
    sites: BTreeSet<usize>,
}

/// The rows that cells are made of.
#[derive(Clone)]
pub struct Scope {
    pub view: View,
    /// The label of each day, and that of its kind.
    days: Vec<[String; 2]>,
    /// The share of them that further conditions leave.
    pub share: Share,
}

/// Public figures of one month.
pub struct Model<'month> {
    pub snapshot: &'month Snapshot,
    pub codes: &'month Codes,
    /// The census, for one person.
    pub census: Expected<'month>,
    pub homes: Homes,
    /// The sectors of each place.
    pub members: BTreeMap<Level, Vec<Vec<usize>>>,
    pub visits_a_day: f64,
}

impl Scope {
    /// How many of its days a cell has.
    pub fn days_of(&self, cell: &[&Part]) -> f64 {
        let has = |[day, kind]: &&[String; 2]| {
            cell.iter().all(|part| match part.dimension {
                Dimension::Day => part.labels.contains(day),
                Dimension::DayType => part.labels.contains(kind),
                _ => true,
            })
        };
        float(self.days.iter().filter(has).count())
    }
}

impl Model<'_> {
    pub fn scope(&self, view: View, days: impl IntoIterator<Item = Date>) -> Scope {
        let labels = |day: Date| {
            [day.to_string(), DAY_TYPES[usize::from(self.snapshot.is_free(day))].to_owned()]
        };
        Scope { view, days: days.into_iter().map(labels).collect(), share: Share::all(1.0) }
    }

    /// A part for each group of bins.
    pub fn parts(
        &self,
        view: View,
        dimension: Dimension,
        groups: impl IntoIterator<Item = Vec<String>>,
    ) -> Vec<Part> {
        let is_place = dimension.level().is_some() || dimension.is_zone();
        let shares = if is_place { HashMap::new() } else { self.shares(dimension) };
        let sites = self.sites_by_label(dimension);
        let part = |labels: Vec<String>| {
            let place = is_place.then(|| {
                self.homes.place(labels.iter().flat_map(|it| self.sectors(dimension, it)))
            });
            let share = match &place {
                Some(place) => Share::all(place.customers / self.homes.customers),
                None if dimension == LENGTH => habits::of_lengths(view, &Ranges::read(&labels)),
                None => labels
                    .iter()
                    .filter_map(|it| shares.get(it).copied())
                    .fold(Share::default(), Share::plus),
            };
            let sites = labels.iter().filter_map(|it| sites.get(it)).flatten().copied().collect();
            Part { dimension, labels, share, place, sites }
        };
        groups.into_iter().map(part).collect()
    }

    fn sites_by_label(&self, dimension: Dimension) -> HashMap<&String, Vec<usize>> {
        let mut sites = HashMap::<_, Vec<_>>::new();
        if dimension.is_of_sites() {
            let list = self.codes.list(dimension);
            for (site, position) in list.positions().iter().enumerate() {
                if let Some(label) =
                    usize::try_from(*position).ok().and_then(|at| list.labels().get(at))
                {
                    sites.entry(label).or_default().push(site);
                }
            }
        }
        sites
    }

    /// The share of all visits that go to the sites of a cell. A site has all its visits in its category, and none in another.
    fn share_of_sites(cell: &[&Part]) -> f64 {
        let parts = || cell.iter().filter(|it| it.dimension.is_of_sites());
        let Some(fewest) = parts().min_by_key(|it| it.sites.len()) else { return 1.0 };
        let is_apart = |other: &&Part| {
            other.dimension != fewest.dimension && other.sites.is_disjoint(&fewest.sites)
        };
        if parts().any(is_apart) { 0.0 } else { fewest.share.elsewhere }
    }

    fn sectors(&self, dimension: Dimension, label: &str) -> Vec<usize> {
        let Some(level) = dimension.level() else {
            return self
                .snapshot
                .zones
                .iter()
                .filter(|it| it.name == label)
                .flat_map(reference::OwnZone::members)
                .collect();
        };
        let place = self.snapshot.geography.position(level, label);
        place.and_then(|at| self.members[&level].get(at).cloned()).unwrap_or_default()
    }

    /// The share of people, or of rows, that has each label.
    fn shares(&self, dimension: Dimension) -> HashMap<&String, Share> {
        let list = self.codes.list(dimension);
        let mut weights = vec![0.0; list.labels().len()];
        for (site, position) in self.snapshot.sites.sites.iter().zip(list.positions()) {
            if let Some(own) = usize::try_from(*position).ok().and_then(|at| weights.get_mut(at)) {
                *own += site.weight;
            }
        }
        let all_sites: f64 = weights.iter().sum();
        let share = |at: usize, label: &str| match dimension {
            _ if label == UNKNOWN => Share::default(),
            _ if dimension.is_of_sites() && all_sites > 0.0 => Share::all(weights[at] / all_sites),
            _ if dimension.partitions_people() => {
                Share::all(self.census.people(&[dimension], &[label]).unwrap_or_default())
            }
            _ => habits::share(dimension, at, label)
                .unwrap_or(Share::all(1.0 / float(weights.len()))),
        };
        list.labels().iter().enumerate().map(|(at, label)| (label, share(at, label))).collect()
    }

    /// The share of all rows that have one bin of each part, if these are unrelated.
    pub fn share_of<'cell>(parts: impl IntoIterator<Item = &'cell Part>) -> Share {
        parts.into_iter().fold(Share::all(1.0), |all, it| all.times(it.share))
    }

    /// The mean number of rows of the people who have any in a cell.
    pub fn rows_each(&self, scope: &Scope, cell: &[&Part]) -> f64 {
        let a_day = match scope.view {
            View::Visit | View::LocatedVisit => self.visits_a_day,
            View::Presence => HOURS_SEEN,
            _ => STAYS_AT_HOME,
        };
        let rows = a_day
            * scope.days_of(cell)
            * scope.share.times(Self::share_where(cell, |it| !it.partitions_people())).elsewhere;
        (rows / reach(rows)).max(1.0)
    }

    /// The share of those parts of a cell that are neither places nor days, and whose dimension is wanted.
    fn share_where(cell: &[&Part], is_wanted: fn(Dimension) -> bool) -> Share {
        let is_share = |it: &&Part| {
            it.place.is_none() && !matches!(it.dimension, Dimension::Day | Dimension::DayType)
        };
        Self::share_of(cell.iter().copied().filter(is_share).filter(|it| is_wanted(it.dimension)))
    }

    /// The expected people of a cell.
    pub fn people(&self, scope: &Scope, cell: &[&Part]) -> f64 {
        let homes = &self.homes;
        let place = |role: Role| {
            let all = cell
                .iter()
                .filter(|it| it.dimension.role() == Some(role))
                .filter_map(|it| it.place.as_ref());
            // Of a district within an area, the district counts.
            all.reduce(|one, other| match homes.living_in_both(Some(one), Some(other)) {
                ..=0.0 => Place::nowhere(),
                _ if one.customers < other.customers => one,
                _ => other,
            })
        };
        let (home, present) =
            (place(Role::Home).or_else(|| place(Role::NightHome)), place(Role::Present));
        let residents = homes.living_in(home).max(f64::MIN_POSITIVE);
        let days = scope.days_of(cell).powf(RETURNING);
        let kinds = Self::share_where(cell, Dimension::divides_districts);
        let rows = scope.share.times(Self::share_where(cell, |it| {
            !it.partitions_people() && !it.is_of_sites() && !it.divides_districts()
        }));
        let visits = self.visits_a_day * days * Self::share_of_sites(cell);
        // Those who live in a place and have so many rows there, and the others, who have rows on some of their outings.
        let there = |at_home: f64, of_outings: f64| {
            let own = homes.living_in_both(home, present) * kinds.at_home * at_home;
            let outings = OUTINGS * days * homes.going(home, present) / residents;
            own + (residents - own) * reach(outings * kinds.elsewhere * of_outings)
        };
        let staying = || {
            there(
                1.0 - (-2.0 * STAYS_AT_HOME * days * rows.at_home.powf(1.2)).exp(),
                rows.elsewhere,
            )
        };
        let people = match scope.view {
            View::Subscriber => residents * rows.elsewhere,
            View::Routine => {
                rows.elsewhere
                    * place(Role::Workplace)
                        .map_or(residents, |work| WORKING * homes.going(home, Some(work)))
            }
            View::Visit => residents * reach(visits * rows.elsewhere),
            View::Presence => {
                there(reach(HOURS_SEEN * days * rows.elsewhere), (2.0 * rows.elsewhere).min(1.0))
            }
            View::LocatedVisit => there(
                reach(visits * rows.elsewhere),
                reach(0.2 * visits / days.max(1.0) * rows.elsewhere),
            ),
            View::StaySite => staying() * reach(visits),
            View::Trip => {
                let (from, to) = (place(Role::Origin), place(Role::Destination));
                // Most trips leave home or return to it.
                let with_home_at = |own: Option<&Place>, other: Option<&Place>| {
                    let share = homes.going(own.or(home), other)
                        / homes.living_in(own.or(home)).max(f64::MIN_POSITIVE);
                    homes.living_in_both(home, own) * reach(OUTINGS * days * share * rows.elsewhere)
                };
                let (out, back) = (with_home_at(from, to), with_home_at(to, from));
                out + back - out * back / residents
            }
            _ => staying(),
        };
        people * Self::share_where(cell, Dimension::partitions_people).elsewhere
    }
}
