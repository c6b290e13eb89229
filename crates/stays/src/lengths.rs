//! How long a run lasted, given its sightings and the silences around them.
//!
//! A run spans w minutes, and can have begun up to a minutes earlier and ended up to b minutes later. A stay of d minutes
//! fits there in room(d) = max(0, min(d − w, a, b, a + b + w − d)) ways, so its posterior is f(d) · room(d), where f is
//! the distribution of lengths of its kind. One sighting between two silences of an hour has five times as much room for
//! a stay of 15 minutes as for a pass of 3. Between sightings 5 minutes away it has room for the pass alone.

use crate::kind::Kind;
use crate::parameters::LENGTH_EDGES;

/// The classes of length.
pub const CLASSES: usize = LENGTH_EDGES.len() - 1;

/// A number for each class of length.
pub type ByLength = [f32; CLASSES];

/// The minutes in the middle of a class.
#[inline]
pub fn middle(class: usize) -> f32 {
    LENGTH_EDGES[class].midpoint(LENGTH_EDGES[class + 1])
}

pub fn width(class: usize) -> f32 {
    LENGTH_EDGES[class + 1] - LENGTH_EDGES[class]
}

/// The bounds that sightings put on a length, in minutes.
#[derive(Clone, Copy)]
pub struct Censoring {
    pub span: f32,
    pub slack: [f32; 2],
}

impl Censoring {
    /// The integral of room(d) up to a length.
    #[inline]
    pub fn room_up_to(&self, minutes: f32) -> f32 {
        let [one, other] = self.slack;
        let (short, long) = (one.min(other), one.max(other));
        let beyond = minutes - self.span;
        // The room rises, stays level and falls again: a trapezium.
        let rising = beyond.max(0.0).min(short);
        let level = (beyond - short).max(0.0).min(long - short);
        let falling = (beyond - long).max(0.0).min(short);
        0.5 * rising * rising + short * (level + falling) - 0.5 * falling * falling
    }

    /// The integral of room(d) over each class.
    #[inline]
    pub fn room(&self) -> ByLength {
        let up_to = LENGTH_EDGES.map(|edge| self.room_up_to(edge));
        std::array::from_fn(|class| (up_to[class + 1] - up_to[class]).max(0.0))
    }

    /// The least and the greatest length.
    pub fn range(&self) -> [f32; 2] {
        [self.span, self.span + self.slack[0] + self.slack[1]]
    }
}

/// For each kind of run, the chance of each class of length for each of its minutes.
pub struct Densities([ByLength; Kind::COUNT]);

impl Densities {
    pub fn new(chances: &[ByLength; Kind::COUNT]) -> Self {
        Self(chances.map(|chances| std::array::from_fn(|class| chances[class] / width(class))))
    }

    /// The posterior of each class, up to a factor.
    #[inline]
    pub fn posterior(&self, kind: Kind, censoring: &Censoring) -> ByLength {
        let (room, density) = (censoring.room(), &self.0[kind.position()]);
        std::array::from_fn(|class| density[class] * room[class])
    }
}

/// The posterior distribution of one run's length. Within a class, it is even over the lengths that the sightings allow.
pub struct Lengths {
    /// The edges of the classes, moved into the possible range.
    edges: [f32; CLASSES + 1],
    /// The chance of a length below each.
    below: [f32; CLASSES + 1],
}

impl Lengths {
    #[inline]
    pub fn new(posterior: &ByLength, censoring: &Censoring) -> Self {
        let [least, most] = censoring.range();
        let mut below = [0.0; CLASSES + 1];
        for class in 0..CLASSES {
            below[class + 1] = below[class] + posterior[class];
        }
        let all = below[CLASSES].max(f32::MIN_POSITIVE);
        Self {
            edges: LENGTH_EDGES.map(|edge| edge.max(least).min(most)),
            below: below.map(|chance| chance / all),
        }
    }

    /// The chance of a length under so many minutes.
    #[inline]
    pub fn share_below(&self, minutes: f32) -> f32 {
        interpolated(minutes, &self.edges, &self.below)
    }

    /// The minutes that a share of the lengths lies below.
    #[inline]
    pub fn quantile(&self, share: f32) -> f32 {
        interpolated(share, &self.below, &self.edges)
    }
}

/// The value at `x` of the broken line through some points, whose `xs` ascend.
#[inline]
fn interpolated(x: f32, xs: &[f32; CLASSES + 1], ys: &[f32; CLASSES + 1]) -> f32 {
    let next = xs.iter().filter(|point| **point <= x).count();
    if next == 0 || next > CLASSES {
        return ys[next.min(CLASSES)];
    }
    ys[next - 1] + (ys[next] - ys[next - 1]) * (x - xs[next - 1]) / (xs[next] - xs[next - 1])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_room_is_the_number_of_ways_in_which_a_length_fits() {
        let censoring = Censoring { span: 10.0, slack: [40.0, 7.0] };
        // Count the pairs of an earlier start and a later end, in tenths of a minute.
        let mut counted = [0.0; CLASSES];
        for before in 0..400_u16 {
            for after in 0..70_u16 {
                let minutes = 10.0 + (f32::from(before) + f32::from(after) + 1.0) / 10.0;
                counted[LENGTH_EDGES.partition_point(|edge| *edge <= minutes) - 1] += 0.01;
            }
        }
        for (room, counted) in censoring.room().into_iter().zip(counted) {
            assert!((room - counted).abs() < 0.5, "{room} for {counted}");
        }
    }
}
