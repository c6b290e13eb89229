//! The size of a crowd, from how often its phones were seen again. It reads published figures alone.
//!
//! In three hours, half of all phones may be silent, and those at a match are busier than usual. Both show in the hours in
//! which a phone is seen: the more of them a seen phone has, the fewer phones were missed.
//!
//! 1. Each phone is seen at a steady rate of its own, and the logarithms of these rates are normal.
//! 2. Their spread is that with which an ordinary day's sightings, over the whole network, add up to all customers.
//! 3. The crowd has that spread too. Its own median rate is the one that gives its hours for each seen phone.
//!
//! Say that 46 % of all phones are seen in three hours, in 1.5 of them each: the spread is 1.13. A crowd with 6,200 phones
//! that are seen in 1.72 hours each was seen to about 62 %, and has about 10,000 people.

use std::ops::Range;

use crate::estimate::Ratio;

/// The share by which the method may be off, beside noise. Measurements: docs/footfall.md.
const METHOD_ERROR: f64 = 0.15;

/// If fewer phones than this seem to be seen, people came and went, or the figures are mostly noise.
const SEEN_SHARE_MIN: f64 = 0.1;

/// The sightings of some people within some clock hours.
#[derive(Clone, Copy, Debug)]
pub struct Sightings {
    /// Those who were seen in any of the hours.
    pub people: Ratio,
    /// The sum of those who were seen in each.
    pub person_hours: Ratio,
}

/// How the phones of a whole network are seen in some hours of an ordinary day.
#[derive(Clone, Copy, Debug)]
pub struct OrdinaryUse {
    /// How many hours; two or more.
    pub hours: u8,
    /// Everybody who uses the network.
    pub customers: Ratio,
    /// Their sightings.
    pub sightings: Sightings,
}

impl OrdinaryUse {
    /// The people of a crowd that stayed throughout the hours, with their range; none if too few were seen again.
    #[must_use]
    pub fn crowd(&self, seen: Sightings) -> Option<Ratio> {
        let (hours, all) = (f64::from(self.hours), self.sightings);
        let method = Ratio { value: 1.0, lo: 1.0 - METHOD_ERROR, hi: 1.0 + METHOD_ERROR };
        let figures =
            [seen.people, seen.person_hours, all.people, all.person_hours, self.customers, method];
        let crowd = Ratio::of(
            figures,
            |[people, person_hours, all_seen, all_hours, customers, method]| {
                let spread = bisect(0.0..2.0, |spread| {
                    seen_share(all_hours / all_seen, spread, hours) < all_seen / customers
                });
                method * people
                    / seen_share(person_hours / people, spread, hours).max(SEEN_SHARE_MIN / 2.0)
            },
        )?;
        (seen.people.value >= SEEN_SHARE_MIN * crowd.value).then(|| crowd.at_least(seen.people.lo))
    }
}

/// The share of phones that are seen within `hours`, if a seen one is seen in `hours_each` of them.
fn seen_share(hours_each: f64, spread: f64, hours: f64) -> f64 {
    let seen_within = |log_rate: f64, hours: f64| {
        let sigmas = (-16..=16).map(|step| f64::from(step) / 4.0);
        let density = |sigma: f64| (-sigma * sigma / 2.0).exp();
        let chance = |sigma: f64| -(-hours * (log_rate + spread * sigma).exp()).exp_m1();
        sigmas.clone().map(|sigma| density(sigma) * chance(sigma)).sum::<f64>()
            / sigmas.map(density).sum::<f64>()
    };
    let log_rate = bisect(-12.0..12.0, |rate| {
        hours * seen_within(rate, 1.0) > hours_each * seen_within(rate, hours)
    });
    seen_within(log_rate, hours)
}

/// The value from which `is_above` holds, or the nearer end.
fn bisect(mut values: Range<f64>, is_above: impl Fn(f64) -> bool) -> f64 {
    for _ in 0..20 {
        let middle = values.start.midpoint(values.end);
        values = if is_above(middle) { values.start..middle } else { middle..values.end };
    }
    values.end
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Three hours of people in four equal groups, whose rates are not log-normal.
    fn sightings(people: f64, busy: f64) -> Sightings {
        let seen = |hours: f64| {
            [0.05, 0.12, 0.3, 0.7]
                .map(|rate| people / 4.0 * -(-busy * rate * hours).exp_m1())
                .iter()
                .sum::<f64>()
        };
        Sightings { people: Ratio::exact(seen(3.0)), person_hours: Ratio::exact(3.0 * seen(1.0)) }
    }

    #[test]
    fn a_crowd_has_its_size_however_busy_its_phones_are_and_passers_have_none() {
        let ordinary =
            OrdinaryUse { hours: 3, customers: Ratio::exact(1e6), sightings: sightings(1e6, 1.0) };
        for busy in [0.7, 1.0, 2.0, 4.0, 100.0] {
            let crowd = ordinary.crowd(sightings(10_000.0, busy)).unwrap();
            assert!((9_300.0..10_700.0).contains(&crowd.value), "{busy}: {crowd:?}");
        }
        let once = Ratio::exact(5_000.0);
        assert_eq!(ordinary.crowd(Sightings { people: once, person_hours: once }), None);
    }
}
