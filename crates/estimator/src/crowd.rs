//! The crowd at a venue, from the published answers about the day of an event and an ordinary day.
//!
//! 1. The [`excess`] of a group is its people on the day, less those of the ordinary day.
//! 2. How often the excess was seen again says how many were never seen ([`publication::crowd`]).
//! 3. Each part of the [`Crowd`] is scaled as the whole is, and weighted by where its people live.
//! 4. Fans whose homes the venue's masts serve were subtracted with the ordinary day, and are added back.
//!
//! Guarantee: a hidden group stands for a number only if it is known to be too small, and no figure is given unless
//! the lower end of its excess reaches the floor.

use std::collections::BTreeMap;

use publication::Ratio;

/// The people of each group, by its label; a total has the empty label.
pub type Groups = BTreeMap<String, Ratio>;

/// A group that is hidden for being under a threshold; `likely` is a guess from other figures.
#[must_use]
pub fn too_small(threshold: f64, likely: f64) -> Ratio {
    Ratio { value: likely.min(threshold / 2.0), lo: 0.0, hi: threshold }
}

/// How many more people were seen than on the ordinary day.
#[must_use]
pub fn excess(event: Ratio, ordinary: Ratio) -> Ratio {
    Ratio::sum([event, Ratio { value: -ordinary.value, lo: -ordinary.hi, hi: -ordinary.lo }])
}

/// Scales parts that exceed their `whole`, or that are all of it, so that they add up to it.
pub fn fit_to(parts: &mut Groups, whole: Ratio, are_all: bool) {
    let factor = whole.value / parts.values().map(|part| part.value).sum::<f64>();
    if are_all || factor < 1.0 {
        for part in parts.values_mut() {
            *part = part.times(factor).at_most(whole.hi).rounded(0);
        }
    }
}

/// Adults for each customer, by home authority: the weight of a crowd depends on where it lives, and not on where it meets.
///
/// Only customers with an address have a home here. Where a third have one, each stands for three customers of that home,
/// and these three are then no longer among the crowd's people of unknown origin.
#[derive(Clone, Debug)]
pub struct HomeWeights {
    by_home: BTreeMap<String, f64>,
    /// Of all homes together.
    usual: f64,
    /// The share of each home's customers who have an address, and that of any other home.
    with_address: BTreeMap<String, f64>,
    usual_with_address: f64,
    counts_customers: bool,
}

/// Those without an address may be this share more or fewer in a crowd than in its home towns.
const PREPAID_ERROR: f64 = 0.3;

/// Noise must not leave less than this share of customers with an address.
const WITH_ADDRESS_MIN: f64 = 0.02;

impl HomeWeights {
    /// Each customer counts once.
    #[must_use]
    pub const fn of_customers() -> Self {
        Self {
            by_home: BTreeMap::new(),
            usual: 1.0,
            with_address: BTreeMap::new(),
            usual_with_address: 1.0,
            counts_customers: true,
        }
    }

    /// The same where only these `shares` of each home's customers have an address; `customers` are those who have.
    #[must_use]
    pub fn with_addresses(self, mut shares: BTreeMap<String, f64>, customers: &Groups) -> Self {
        for share in shares.values_mut() {
            *share = share.max(WITH_ADDRESS_MIN);
        }
        let (mut with_address, mut all) = (0.0, 0.0);
        for (home, customers) in customers {
            with_address += customers.value;
            all += customers.value / shares.get(home).unwrap_or(&1.0);
        }
        let usual_with_address = if all > 0.0 { with_address / all } else { 1.0 };
        Self { with_address: shares, usual_with_address, ..self }
    }

    fn share_with_address(&self, home: &str) -> f64 {
        self.with_address.get(home).copied().unwrap_or(self.usual_with_address)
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
        (!by_home.is_empty()).then(|| Self {
            by_home,
            usual: all_adults / all_customers,
            counts_customers: false,
            ..Self::of_customers()
        })
    }

    /// For each of its customers with an address.
    fn of_home(&self, home: &str) -> f64 {
        if self.counts_customers {
            return self.share_with_address(home).recip();
        }
        self.by_home.get(home).copied().unwrap_or(self.usual)
    }

    /// The mean weight of `seen` customers, of whom some have known origins.
    fn of_crowd(&self, seen: f64, origins: &Groups) -> f64 {
        let known: f64 =
            origins.iter().map(|(home, people)| people.value / self.share_with_address(home)).sum();
        let of_others =
            if self.counts_customers { 1.0 } else { self.usual * self.usual_with_address };
        let adults: f64 =
            origins.iter().map(|(home, people)| people.value * self.of_home(home)).sum();
        // With their noise, the origins may exceed the whole.
        let others = (seen - known).max(0.0);
        (adults + others * of_others) / (known + others)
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
    /// Those of it who were seen, for each one of its excess.
    over_excess: f64,
}

/// A third: where more of a town counts as at the venue on any day, they are mostly out there and not at home.
const LOST_SHARE_MAX: f64 = 1.0 / 3.0;

impl Crowd {
    /// A crowd of so many `customers`, with this share of the network's active phones.
    #[must_use]
    pub const fn new(seen: Seen, customers: Ratio, share_of_network: f64) -> Self {
        Self { seen, customers, share_of_network, over_excess: 1.0 }
    }

    /// The same with the fans who counted as there on the ordinary day, because the venue's masts serve their homes.
    /// `counted_at_home` is the share of each home's customers who did.
    ///
    /// Say that half of the crowd is seen, and a tenth of a town counts as there on any evening. Then 1,000 fans from it add
    /// 500 sightings and take 100 away, so its excess of 400 is raised by a quarter.
    #[must_use]
    pub fn with_neighbours(mut self, counted_at_home: &BTreeMap<String, f64>) -> Self {
        let (for_each_seen, mut added) = (self.for_each_seen().value, 0.0);
        for (home, people) in &mut self.seen.origins {
            let lost = counted_at_home
                .get(home)
                .map_or(0.0, |share| (share * for_each_seen).min(LOST_SHARE_MAX));
            let more = people.value * lost / (1.0 - lost);
            // Neighbours may be keener than the rest of their town, or less keen.
            *people = Ratio::sum([*people, Ratio { value: more, lo: more / 2.0, hi: 1.5 * more }]);
            added += more / self.seen.weights.share_with_address(home);
        }
        self.over_excess = 1.0 + added / self.seen.customers.value;
        self.seen.customers = self.seen.customers.times(self.over_excess);
        self.customers = self.customers.times(self.over_excess);
        self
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
            let error = PREPAID_ERROR * (1.0 - self.seen.weights.share_with_address(home));
            let Ratio { value, lo, hi } = self.for_each_seen().times(weight);
            let [below, above] = [value - lo, hi - value].map(|side| side.hypot(error * value));
            let factor = if error > 0.0 {
                Ratio { value, lo: value - below, hi: value + above }
            } else {
                Ratio { value, lo, hi }
            };
            Some((home.clone(), self.scaled(*people, factor)?))
        };
        self.seen.origins.iter().filter_map(of_home).collect()
    }

    /// Its people in groups such as ages, from their excess.
    #[must_use]
    pub fn parts(&self, excess: &Groups) -> Groups {
        self.all_scaled(excess, self.for_each_seen().times(self.over_excess))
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
    fn a_crowd_has_the_same_size_and_homes_however_many_customers_have_an_address() {
        // Two towns have 4,000 adults and 1,000 customers each, and send 600 and 200 of these.
        for shares in [[1.0, 1.0], [0.35, 0.35], [0.2, 0.8]] {
            let with_address = |[near, far]: [f64; 2]| homes(&[near * shares[0], far * shares[1]]);
            let network = with_address([1_000.0; 2]);
            let of_adults = HomeWeights::new(&homes(&[4_000.0; 2]), &network).unwrap();
            for (weights, weight) in [(HomeWeights::of_customers(), 1.0), (of_adults, 4.0)] {
                let shares = homes(&shares).into_iter().map(|(home, share)| (home, share.value));
                let weights = weights.with_addresses(shares.collect(), &network);
                let seen = Seen::new(Ratio::exact(1_000.0), weights, 10.0).unwrap();
                let crowd = Crowd::new(seen, Ratio::exact(1_000.0), 0.1)
                    .with_origins(with_address([600.0, 200.0]));
                let found = [crowd.origins()["near"], crowd.origins()["far"], crowd.attendance()];
                for (found, customers) in found.into_iter().zip([600.0, 200.0, 1_000.0]) {
                    assert!((found.value - weight * customers).abs() < 1.0, "{found:?}");
                }
            }
        }
    }

    #[test]
    fn fans_who_count_as_there_from_their_homes_are_added_back() {
        // 1,000 fans from each town, half of whom are seen.
        let seen = Seen::new(Ratio::exact(900.0), HomeWeights::of_customers(), 50.0).unwrap();
        let crowd =
            Crowd::new(seen, Ratio::exact(1_800.0), 0.1).with_origins(homes(&[400.0, 500.0]));
        let crowd = crowd.with_neighbours(&[("near".to_owned(), 0.1)].into());
        let found = [crowd.origins()["near"], crowd.origins()["far"], crowd.attendance()];
        assert_eq!(found.map(|people| people.value.to_string()), ["1000", "1000", "2000"]);
    }
}
