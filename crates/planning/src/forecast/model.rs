//! Puts any cell of a month into the round figures of `cell.rs`, from where customers live and the public lists.
//!
//! A cell is some bins of each of some dimensions.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use super::census::Expected;
use jiff::civil::Date;
use publication::amounts::{LENGTH, Ranges};
use publication::dimension::{Codes, DAY_TYPES, Dimension, Role, UNKNOWN};
use publication::{Filter, View};
use reference::Level;
use support::float;
use vault::Snapshot;

use super::cell::{Cell, Leg};
use super::habits::{self, HOURS_SEEN, STAYS_AT_HOME, Share, reach};
use super::homes::{Homes, Place};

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
        float(self.days_in(cell).count())
    }

    /// Their numbers in the month.
    pub fn days_of_month(&self, cell: &[&Part]) -> Vec<u32> {
        self.days_in(cell).filter_map(|[day, _]| day.rsplit('-').next()?.parse().ok()).collect()
    }

    fn days_in(&self, cell: &[&Part]) -> impl Iterator<Item = &[String; 2]> {
        let has = |[day, kind]: &&[String; 2]| {
            cell.iter().all(|part| match part.dimension {
                Dimension::Day => part.labels.contains(day),
                Dimension::DayType => part.labels.contains(kind),
                _ => true,
            })
        };
        self.days.iter().filter(has)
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
        let (from, to) = (place(Role::Origin), place(Role::Destination));
        let leg = |at_home: Option<&Place>, away: Option<&Place>| Leg {
            residents: homes.living_in_both(home, at_home),
            of_outings: homes.going(at_home.or(home), away)
                / homes.living_in(at_home.or(home)).max(f64::MIN_POSITIVE),
        };
        let is_of_rows = |key: Dimension| {
            !key.partitions_people() && !key.is_of_sites() && !key.divides_districts()
        };
        Cell {
            view: scope.view,
            residents: homes.living_in(home),
            of_people: Self::share_where(cell, Dimension::partitions_people).elsewhere,
            days: scope.days_of(cell),
            kinds: Self::share_where(cell, Dimension::divides_districts),
            rows: scope.share.times(Self::share_where(cell, is_of_rows)),
            visits_a_day: self.visits_a_day * Self::share_of_sites(cell),
            living_there: homes.living_in_both(home, present),
            going_there: homes.going(home, present),
            going_to_work: place(Role::Workplace).map(|work| homes.going(home, Some(work))),
            legs: [leg(from, to), leg(to, from)],
        }
        .people()
    }

    /// Whether a condition selects what the model has no figure for: people of an unknown age, home or gender, whom the census
    /// lacks, or a place that customers may visit although none lives there.
    pub fn is_blind_to(&self, view: View, filter: &Filter) -> bool {
        let Filter { dimension, bins } = filter;
        let parts = self.parts(view, *dimension, [bins.clone()]);
        let is_near = |sector: usize| self.homes.are_near(&self.snapshot.geography.sectors[sector]);
        bins.iter().any(|bin| bin == UNKNOWN)
            || match &parts[0].place {
                None => dimension.partitions_people() && parts[0].share.elsewhere <= 0.0,
                Some(place) => {
                    place.customers <= 0.0
                        && !dimension.is_home()
                        && bins.iter().flat_map(|bin| self.sectors(*dimension, bin)).any(is_near)
                }
            }
    }
}
