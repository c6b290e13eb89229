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

use crate::language::estimate::Ratio;

/// The share by which the method may be off, beside noise. Measurements: docs/footfall.md.
const METHOD_ERROR: f64 = 0.15;
const METHOD: Ratio = Ratio { value: 1.0, lo: 1.0 - METHOD_ERROR, hi: 1.0 + METHOD_ERROR };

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
        let figures =
            [seen.people, seen.person_hours, all.people, all.person_hours, self.customers, METHOD];
        let crowd = Ratio::of(
            figures,
            |[people, person_hours, all_seen, all_hours, customers, method]| {
                let usual =
                    Usual { seen_share: all_seen / customers, activity: all_hours / all_seen };
                method * people
                    / usual.seen_share_at(person_hours / people, hours, Phones::hours_each)
            },
        )?;
        credible(crowd, seen.people)
    }
}

/// Some people by how many of some clock hours they were seen in.
#[doc(hidden)]
#[derive(Clone, Copy, Debug)]
pub struct Recaptures {
    /// In exactly one.
    pub once: Ratio,
    /// In two or more.
    pub again: Ratio,
}

impl Recaptures {
    /// Everybody who was seen.
    #[must_use]
    pub fn seen(self) -> Ratio {
        Ratio::sum([self.once, self.again])
    }

    /// As [`OrdinaryUse::crowd`], from the share that was seen again. The `network` has so many `silent` phones besides.
    #[must_use]
    pub fn crowd(self, hours: u8, network: Self, silent: Ratio) -> Option<Ratio> {
        let figures = [self.once, self.again, network.once, network.again, silent, METHOD];
        let crowd = Ratio::of(figures, |[once, again, all_once, all_again, silent, method]| {
            let (seen, all_seen) = (once + again, all_once + all_again);
            let usual = Usual {
                seen_share: all_seen / (all_seen + silent),
                activity: all_again / all_seen,
            };
            method * seen
                / usual.seen_share_at(again / seen, hours.into(), Phones::share_seen_again)
        })?;
        credible(crowd, self.seen())
    }
}

fn credible(crowd: Ratio, seen: Ratio) -> Option<Ratio> {
    (seen.value >= SEEN_SHARE_MIN * crowd.value).then(|| crowd.at_least(seen.lo))
}

/// All phones on the ordinary day.
struct Usual {
    seen_share: f64,
    /// A measure of how often the seen ones were seen.
    activity: f64,
}

impl Usual {
    /// The share that is seen of phones with another `activity`, by the same `measure`.
    fn seen_share_at(&self, activity: f64, hours: f64, measure: fn(Phones, f64) -> f64) -> f64 {
        let seen_share = |activity: f64, spread: f64| {
            let log_rate = bisect(-12.0..12.0, |log_rate| {
                measure(Phones { log_rate, spread }, hours) > activity
            });
            Phones { log_rate, spread }.seen_within(hours)
        };
        let spread = bisect(0.0..2.0, |spread| seen_share(self.activity, spread) < self.seen_share);
        seen_share(activity, spread).max(SEEN_SHARE_MIN / 2.0)
    }
}

/// Phones by the mean and the deviation of the logarithms of their hourly rates.
#[derive(Clone, Copy)]
struct Phones {
    log_rate: f64,
    spread: f64,
}

impl Phones {
    fn seen_within(self, hours: f64) -> f64 {
        let sigmas = (-16..=16).map(|step| f64::from(step) / 4.0);
        let density = |sigma: f64| (-sigma * sigma / 2.0).exp();
        let chance = |sigma: f64| -(-hours * (self.log_rate + self.spread * sigma).exp()).exp_m1();
        sigmas.clone().map(|sigma| density(sigma) * chance(sigma)).sum::<f64>()
            / sigmas.map(density).sum::<f64>()
    }

    /// In how many of the hours a seen phone is seen.
    fn hours_each(self, hours: f64) -> f64 {
        hours * self.seen_within(1.0) / self.seen_within(hours)
    }

    /// Whoever is seen in one given hour alone is missed by the other hours together.
    fn share_seen_again(self, hours: f64) -> f64 {
        1.0 - hours * (1.0 - self.seen_within(hours - 1.0) / self.seen_within(hours))
    }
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
    fn the_share_that_was_seen_again_gives_the_size_too() {
        let recaptures = |people: f64, busy: f64| {
            let chances = [0.05, 0.12, 0.3, 0.7].map(|rate: f64| -(-busy * rate).exp_m1());
            let once: f64 =
                chances.iter().map(|hour| people / 4.0 * 3.0 * hour * (1.0 - hour).powi(2)).sum();
            Recaptures {
                once: Ratio::exact(once),
                again: Ratio::exact(sightings(people, busy).people.value - once),
            }
        };
        let network = recaptures(1e6, 1.0);
        for busy in [0.7, 1.0, 2.0, 4.0, 100.0] {
            let crowd = recaptures(10_000.0, busy)
                .crowd(3, network, Ratio::exact(1e6 - network.seen().value))
                .unwrap();
            assert!((9_300.0..10_700.0).contains(&crowd.value), "{busy}: {crowd:?}");
        }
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
