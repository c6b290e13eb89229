//! The crowd at a venue, from the published answers about the day of an event and an ordinary day.
//!
//! 1. The [`excess`] of a group is its people on the day, less those of the ordinary day.
//! 2. How often the excess was seen again says how many were never seen ([`publication::crowd`]).
//! 3. Each part of the [`Crowd`] is scaled as the whole is, and weighted by where its people live.
//!
//! Guarantee: a hidden group stands for a number only if it is known to be too small, and no figure is given unless
//! the lower end of its excess reaches the floor.

use std::collections::BTreeMap;

use publication::Ratio;
use publication::crowd::{OrdinaryUse, Sightings};

/// The people of each group, by its label; a total has the empty label.
pub type Groups = BTreeMap<String, Ratio>;

/// What one answer says of its groups.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Counts {
    /// Those that are published.
    pub published: Groups,
    /// The most people that any other has; none if one may be withheld, and so have any size.
    pub hidden_at_most: Option<f64>,
}

impl Counts {
    /// The published groups, and what bounds the others.
    #[must_use]
    pub const fn new(published: Groups, hidden_at_most: Option<f64>) -> Self {
        Self { published, hidden_at_most }
    }

    /// Whether a group is published, or known to be too small.
    #[must_use]
    pub fn knows(&self, label: &str) -> bool {
        self.people(label).is_some()
    }

    fn people(&self, label: &str) -> Option<Ratio> {
        let too_small =
            self.hidden_at_most.map(|most| Ratio { value: most / 2.0, lo: 0.0, hi: most });
        self.published.get(label).copied().or(too_small)
    }
}

/// How many more people were seen than on the ordinary day, in each group that the event publishes and the ordinary day knows.
#[must_use]
pub fn excess(event: &Groups, ordinary: &Counts) -> Groups {
    let beyond_usual = |(label, people): (&String, &Ratio)| {
        let usual = ordinary.people(label)?;
        let taken = Ratio { value: -usual.value, lo: -usual.hi, hi: -usual.lo };
        Some((label.clone(), Ratio::sum([*people, taken])))
    };
    event.iter().filter_map(beyond_usual).collect()
}

/// The sightings of some people in so many hours; none unless each hour has a figure.
#[must_use]
pub fn sightings(people: Ratio, by_hour: &Groups, hours: usize) -> Option<Sightings> {
    (by_hour.len() == hours)
        .then(|| Sightings { people, person_hours: Ratio::sum(by_hour.values().copied()) })
}

/// Adults for each customer, by home authority: the weight of a crowd depends on where it lives, and not on where it meets.
#[derive(Clone, Debug)]
pub struct HomeWeights {
    by_home: BTreeMap<String, f64>,
    /// Of all homes together.
    usual: f64,
}

impl HomeWeights {
    /// Each customer counts once.
    #[must_use]
    pub const fn of_customers() -> Self {
        Self { by_home: BTreeMap::new(), usual: 1.0 }
    }

    /// From the same people by home, with and without weights; none if no home has both.
    #[must_use]
    pub fn new(adults: &Groups, customers: &Groups) -> Option<Self> {
        let (mut by_home, mut all_adults, mut all_customers) = (BTreeMap::new(), 0.0, 0.0);
        for (home, adults) in adults {
            let Some(customers) = customers.get(home) else { continue };
            by_home.insert(home.clone(), adults.value / customers.value);
            all_adults += adults.value;
            all_customers += customers.value;
        }
        (!by_home.is_empty()).then(|| Self { by_home, usual: all_adults / all_customers })
    }

    fn of_home(&self, home: &str) -> f64 {
        self.by_home.get(home).copied().unwrap_or(self.usual)
    }

    /// The mean weight of `seen` customers, of whom some have known origins.
    fn of_crowd(&self, seen: f64, origins: &Groups) -> f64 {
        let known: f64 = origins.values().map(|people| people.value).sum();
        let adults: f64 =
            origins.iter().map(|(home, people)| people.value * self.of_home(home)).sum();
        // With their noise, the origins may exceed the whole.
        let others = (seen - known).max(0.0);
        (adults + others * self.usual) / (known + others)
    }
}

/// The customers who were seen at a venue beyond those of an ordinary day.
#[derive(Clone, Debug)]
pub struct Seen {
    customers: Ratio,
    /// The excess of those homes that stand out.
    origins: Groups,
    weights: HomeWeights,
    floor: f64,
}

impl Seen {
    /// From the excess of everybody; none unless it stands out from the noise and the floor.
    #[must_use]
    pub fn new(customers: Ratio, weights: HomeWeights, floor: f64) -> Option<Self> {
        (customers.lo >= floor).then(|| Self { customers, origins: Groups::new(), weights, floor })
    }

    /// Those for whom they stand.
    #[must_use]
    pub fn people(&self) -> Ratio {
        self.customers.times(self.weight()).rounded(0)
    }

    /// Their sightings, from the excess of each of so many hours; none unless each has one.
    #[must_use]
    pub fn sightings(&self, by_hour: &Groups, hours: usize) -> Option<Sightings> {
        sightings(self.customers, by_hour, hours)
    }

    fn weight(&self) -> f64 {
        self.weights.of_crowd(self.customers.value, &self.origins)
    }
}

/// Everybody who came, seen or not.
#[derive(Clone, Debug)]
pub struct Crowd {
    seen: Seen,
    customers: Ratio,
    /// The crowd's share of the network's active phones, during the event.
    share_of_network: f64,
}

impl Crowd {
    /// None if too few were seen again to tell how many were missed.
    #[must_use]
    pub fn new(seen: Seen, at_venue: Sightings, usual: &OrdinaryUse) -> Option<Self> {
        let share_of_network = at_venue.person_hours.value / usual.sightings.person_hours.value;
        Some(Self { seen, customers: usual.crowd(at_venue)?, share_of_network })
    }

    /// The same, weighted by the excess of each home.
    #[must_use]
    pub fn with_origins(mut self, mut by_home: Groups) -> Self {
        by_home.retain(|_, people| people.lo >= self.seen.floor);
        self.seen.origins = by_home;
        self
    }

    /// Those of it whose phones were seen.
    #[must_use]
    pub fn seen(&self) -> Ratio {
        self.seen.people()
    }

    /// All of it.
    #[must_use]
    pub fn attendance(&self) -> Ratio {
        self.customers.times(self.seen.weight()).rounded(0)
    }

    /// Its people from each home that stands out.
    #[must_use]
    pub fn origins(&self) -> Groups {
        let of_home = |(home, people): (&String, &Ratio)| {
            let weight = self.seen.weights.of_home(home) / self.seen.weight();
            Some((home.clone(), self.scaled(*people, self.for_each_seen().times(weight))?))
        };
        self.seen.origins.iter().filter_map(of_home).collect()
    }

    /// Its people in groups such as ages, from their excess.
    #[must_use]
    pub fn parts(&self, excess: &Groups) -> Groups {
        self.all_scaled(excess, self.for_each_seen())
    }

    /// Its active phones in each hour, from their excess.
    #[must_use]
    pub fn active_phones(&self, excess: &Groups) -> Groups {
        self.all_scaled(excess, Ratio::exact(1.0))
    }

    /// Its people in an hour, from that hour's excess and the active phones of the whole network on the ordinary day.
    ///
    /// Phones fall silent at night, in a crowd as elsewhere. So an hour's crowd follows its share of the network's
    /// active phones: if that is 10 % during the event and 5 % an hour before, half of the crowd had come.
    #[must_use]
    pub fn in_hour(&self, excess: Ratio, anywhere: Ratio) -> Option<Ratio> {
        let for_each_phone = self.customers.over(anywhere.times(self.share_of_network))?;
        self.scaled(excess, for_each_phone.at_least(1.0))
    }

    fn for_each_seen(&self) -> Ratio {
        self.customers.times(1.0 / self.seen.customers.value)
    }

    fn scaled(&self, excess: Ratio, factor: Ratio) -> Option<Ratio> {
        let weight = self.seen.weight();
        let people = Ratio::of([excess, factor], |[excess, factor]| excess * factor * weight)?;
        (excess.lo >= self.seen.floor).then(|| people.rounded(0))
    }

    fn all_scaled(&self, excess: &Groups, factor: Ratio) -> Groups {
        excess
            .iter()
            .filter_map(|(label, people)| Some((label.clone(), self.scaled(*people, factor)?)))
            .collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn homes(people: &[f64]) -> Groups {
        ["near", "far"]
            .map(str::to_owned)
            .into_iter()
            .zip(people.iter().copied().map(Ratio::exact))
            .collect()
    }

    #[test]
    fn a_crowd_weighs_as_its_homes_do_and_the_rest_as_everybody() {
        let weights =
            HomeWeights::new(&homes(&[2_000.0, 6_000.0]), &homes(&[1_000.0, 1_000.0])).unwrap();
        for (origins, expected) in [(&[][..], 4.0), (&[50.0], 3.0), (&[30.0, 90.0], 5.0)] {
            assert!(
                (weights.of_crowd(100.0, &homes(origins)) - expected).abs() < 1e-9,
                "{origins:?}"
            );
        }
    }

    #[test]
    fn a_hidden_group_is_subtracted_only_if_it_is_known_to_be_small() {
        let found = |hidden_at_most| {
            let groups =
                excess(&homes(&[900.0, 4_000.0]), &Counts::new(homes(&[600.0]), hidden_at_most));
            format!(
                "{:?}",
                groups
                    .values()
                    .map(|people| [people.value, people.lo, people.hi])
                    .collect::<Vec<_>>()
            )
        };
        assert_eq!(found(Some(400.0)), "[[3800.0, 3600.0, 4000.0], [300.0, 300.0, 300.0]]");
        assert_eq!(found(None), "[[300.0, 300.0, 300.0]]");
    }
}
