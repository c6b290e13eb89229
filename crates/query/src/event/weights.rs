//! For how many adults a customer in a crowd stands: that depends on where the crowd lives, and not on where it meets.

use std::collections::BTreeMap;

use publication::Ratio;

/// Adults for each customer, by home authority.
pub struct HomeWeights {
    by_home: BTreeMap<String, f64>,
    /// Of all homes together.
    usual: f64,
}

impl HomeWeights {
    /// Each customer counts once.
    pub const fn of_customers() -> Self {
        Self { by_home: BTreeMap::new(), usual: 1.0 }
    }

    /// From the same people by home, with and without weights; none if no home has both.
    pub fn new(
        adults: &BTreeMap<String, Ratio>,
        customers: &BTreeMap<String, Ratio>,
    ) -> Option<Self> {
        let (mut by_home, mut all_adults, mut all_customers) = (BTreeMap::new(), 0.0, 0.0);
        for (home, adults) in adults {
            let Some(customers) = customers.get(home) else { continue };
            by_home.insert(home.clone(), adults.value / customers.value);
            all_adults += adults.value;
            all_customers += customers.value;
        }
        (!by_home.is_empty()).then(|| Self { by_home, usual: all_adults / all_customers })
    }

    pub fn of_home(&self, home: &str) -> f64 {
        self.by_home.get(home).copied().unwrap_or(self.usual)
    }

    /// The mean weight of `seen` customers, of whom some have known origins.
    pub fn of_crowd(&self, seen: f64, origins: &BTreeMap<String, Ratio>) -> f64 {
        let known: f64 = origins.values().map(|it| it.value).sum();
        let adults: f64 =
            origins.iter().map(|(home, people)| people.value * self.of_home(home)).sum();
        // With their noise, the origins may exceed the whole.
        let others = (seen - known).max(0.0);
        (adults + others * self.usual) / (known + others)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_crowd_weighs_as_its_homes_do_and_the_rest_as_everybody() {
        let homes = |people: &[f64]| {
            ["near", "far"]
                .map(str::to_owned)
                .into_iter()
                .zip(people.iter().copied().map(Ratio::exact))
                .collect()
        };
        let weights =
            HomeWeights::new(&homes(&[2_000.0, 6_000.0]), &homes(&[1_000.0, 1_000.0])).unwrap();
        for (origins, expected) in [(&[][..], 4.0), (&[50.0], 3.0), (&[30.0, 90.0], 5.0)] {
            assert!(
                (weights.of_crowd(100.0, &homes(origins)) - expected).abs() < 1e-9,
                "{origins:?}"
            );
        }
    }
}
