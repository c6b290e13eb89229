//! People who move about a town, hour by hour.
//!
//! Each has a home, most have work, all have a few places where they go; days are alike and never the same.

use fastrand::Rng;
use support::float;

use crate::number::whole;

/// A town of `width` × `height` places.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Town {
    pub width: usize,
    pub height: usize,
}

/// Where somebody is in each hour, from a Monday on.
pub(crate) type Trace = Vec<usize>;

/// What somebody does.
struct Habits {
    home: usize,
    work: Option<usize>,
    leaves: usize,
    hours: usize,
    haunts: [usize; 4],
    restless: f64,
}

const DAY: usize = 24;

impl Town {
    /// How many places there are.
    pub const fn places(self) -> usize {
        self.width * self.height
    }

    /// The distance between two places, in places.
    pub fn distance(self, one: usize, other: usize) -> f64 {
        let across = float((one % self.width).abs_diff(other % self.width));
        let down = float((one / self.width).abs_diff(other / self.width));
        across.hypot(down)
    }

    /// Somebody new, for so many days.
    pub fn somebody(self, days: usize, rng: &mut Rng) -> Trace {
        let habits = self.habits(rng);
        let mut trace = vec![habits.home; days * DAY];
        for (day, hours) in trace.chunks_mut(DAY).enumerate() {
            habits.live(hours, day % 7 < 5, rng);
        }
        trace
    }

    fn habits(self, rng: &mut Rng) -> Habits {
        let home = self.near(rng.usize(..self.places()), 1.0, rng);
        let employed = rng.f64() < 0.65;
        let reach = 0.25 * float(self.width.max(self.height));
        Habits {
            home,
            work: employed.then(|| self.near(home, reach, rng)),
            leaves: 6 + rng.usize(..4),
            hours: 7 + rng.usize(..4),
            haunts: std::array::from_fn(|_| self.near(home, reach, rng)),
            restless: 0.1 + 0.6 * rng.f64(),
        }
    }

    /// A place whose distance from `from` is about `reach`, cut at the border of the town.
    fn near(self, from: usize, reach: f64, rng: &mut Rng) -> usize {
        let mut moved = |at: usize, size: usize| {
            // The sum of three is near enough to a bell.
            let away = (rng.f64() + rng.f64() + rng.f64() - 1.5) * 2.0 * reach;
            whole(float(at) + 0.5 + away).min(size - 1)
        };
        let across = moved(from % self.width, self.width);
        moved(from / self.width, self.height) * self.width + across
    }
}

impl Habits {
    /// Fills a day that began at home.
    fn live(&self, hours: &mut [usize], weekday: bool, rng: &mut Rng) {
        let works = weekday && rng.f64() < 0.9;
        let mut free_from = 9 + rng.usize(..6);
        if let Some(work) = self.work.filter(|_| works) {
            let from = self.leaves + rng.usize(..2);
            free_from = (from + self.hours).min(DAY);
            hours[from..free_from].fill(work);
        }
        if rng.f64() < self.restless {
            let until = (free_from + 1 + rng.usize(..4)).min(DAY);
            hours[free_from.min(until)..until].fill(self.haunts[rng.usize(..self.haunts.len())]);
        }
    }
}
