//! What each price buys in one table. A sum is published only where its people are, so both are priced together.
//!
//! Say that ρ 0.0002 publishes a table's people in cells from 1,400, and its trips need ρ 0.0005 for the same cells. One
//! offer then costs 0.0007. No offer pays for the people and leaves the trips hidden. Source: privacy model §13.

use super::demand::{Demand, SumBound};

/// Prices of people that are tried, as parts of the budget: from 1/8192 to 1/4, each a fourth root of two above the one before.
const STEPS: i32 = 45;

/// A table's first sum costs at most so many times its people, and each further one half of that.
const SUM_TIMES_MOST: f64 = 2.5;

/// A sum that would be accurate for under a hundredth of the published people gets only that part of their price.
const HOPELESS: f64 = 0.01;

/// Where the policy demands a low threshold, minutes get so many times what that costs. Their noise follows the people who
/// watch films for hours, while a small site has a few minutes of each.
const MINUTES_TIMES_LEAST: f64 = 3.0;

/// A factor is measured on all cells together, so a quarter of their price is enough.
const ONE_FACTOR: f64 = 0.25;

/// The prices of a table, in billionths, and what they buy.
pub(super) struct Offer {
    pub people: f64,
    pub sums: Vec<f64>,
    /// Of all of them.
    pub price: f64,
    worth: f64,
}

/// What the offers of a table follow from.
pub(super) struct Terms<'own> {
    pub demand: &'own Demand,
    pub floor: f64,
    /// The ρ that is allocated, in billionths.
    pub budget: f64,
    /// The least and the most that its people may cost.
    pub least: f64,
    pub most: f64,
    /// The worth of all its people, and of its first sum.
    pub worth_of_people: f64,
    pub worth_of_sum: f64,
    pub sums: &'own [SumBound],
    /// The position of minutes among them.
    pub minutes: Option<usize>,
    /// Whether a sum is its cell's people times a factor that is measured once for the table.
    pub sums_by_one_factor: bool,
}

/// The offers of a table, the cheapest first; one at least.
pub(super) struct Offers(Vec<Offer>);

impl Offers {
    pub fn new(terms: &Terms<'_>) -> Self {
        let tried = (0..STEPS).map(|step| terms.budget * libm::exp2(f64::from(step) / 4.0 - 13.0));
        Self(tried.map(|price| terms.offer(price)).collect())
    }

    /// Drops the offers below a price, except the dearest of all; says whether there were any.
    pub fn drop_below(&mut self, least: f64) -> bool {
        let cheaper = self.0.partition_point(|offer| offer.price < least);
        self.0.drain(..cheaper.min(self.0.len() - 1)).count() > 0
    }

    /// The offer beyond which more would buy less than `rate` for each unit.
    pub fn at(&self, rate: f64) -> &Offer {
        let gain = |offer: &Offer| offer.worth - rate * offer.price;
        self.0
            .iter()
            .fold(&self.0[0], |best, offer| if gain(offer) > gain(best) { offer } else { best })
    }
}

impl Terms<'_> {
    fn offer(&self, tried: f64) -> Offer {
        let people = tried.max(self.least).min(self.most);
        let needed = self.demand.needed(self.floor, people / 1e9);
        let (mut worth, mut sums) = (self.worth_of_people * self.demand.worth(needed), Vec::new());
        for bound in self.sums {
            if self.sums_by_one_factor {
                worth += self.worth_of_sum * self.demand.worth(needed);
                sums.push(ONE_FACTOR * people);
                continue;
            }
            let rank = if sums.is_empty() { 1.0 } else { 0.5 };
            // Where the policy demands a low threshold, the sums get at least half of what that costs.
            let most = rank * (SUM_TIMES_MOST * tried).max(people / 2.0);
            let mut price = (1e9 * bound.price_for(needed)).min(most);
            if self.demand.accurate(bound.needed(price / 1e9))
                < HOPELESS * self.demand.accurate(needed)
            {
                price = HOPELESS * people;
            }
            if self.minutes == Some(sums.len()) {
                price = price.max(MINUTES_TIMES_LEAST * self.least);
            }
            worth +=
                rank * self.worth_of_sum * self.demand.worth(bound.needed(price / 1e9).max(needed));
            sums.push(price);
        }
        Offer { people, price: people + sums.iter().sum::<f64>(), sums, worth }
    }
}
