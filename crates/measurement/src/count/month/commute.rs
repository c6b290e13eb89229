//! Whether the way to work is long enough for a commute.
//!
//! A place is known by its leading mast, and the home takes all masts around it first. So a near workplace is led by a mast
//! on its far side: where masts stand 600 m apart, one at 700 m often seems to be at 1,200 m. The middle of all masts that
//! serve the person there has no such lean. Proof: ../tally.md. Source: products §10.

use reference::{Network, Point};

use super::Sighting;
use super::places::{RADIUS_M, are_within};

/// 1 km: masts cannot tell a nearer workplace from the home, so commuters are those who go further.
const COMMUTE_M: f64 = 1_000.0;

/// Whether the places that two masts lead are a commute apart. A place outside the network always is.
pub(super) fn is_commute(home: u32, work: u32, sightings: &[Sighting], network: &Network) -> bool {
    if !are_within(home, work, COMMUTE_M + 2.0 * RADIUS_M, network) {
        return true;
    }
    let middle = |leader: u32, in_working_hours: bool| {
        let around = sightings.iter().filter(|sighting| {
            sighting.is_in_working_hours == in_working_hours
                && are_within(leader, sighting.mast, RADIUS_M, network)
        });
        let masts = around.map(|sighting| sighting.mast).chain([leader]);
        middle_m(masts.filter_map(|mast| network.point(mast)))
    };
    let axes = middle(home, false).into_iter().zip(middle(work, true));
    axes.map(|(home, work)| (home - work).powi(2)).sum::<f64>() > COMMUTE_M.powi(2)
}

/// The mean of some points, in metres from the centre of the earth.
fn middle_m(points: impl Iterator<Item = Point>) -> [f64; 3] {
    let (mut sums, mut count) = ([0.0; 3], 0.0);
    for point in points {
        sums.iter_mut().zip(point.metres()).for_each(|(sum, metres)| *sum += metres);
        count += 1.0;
    }
    sums.map(|sum| sum / count)
}
