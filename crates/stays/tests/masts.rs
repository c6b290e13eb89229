//! Which districts and masts get a level of their own in what is learned, and so in a manifest.

use stays::Learned;
use stays::learning::{Aggregate, NoisySum};

const FLOOR: u32 = 50;

/// The noise on each coordinate, in people.
const SIGMA: f32 = 10.0;

/// What is learned of 200 busy districts with a mast each, and of one more district and mast with so many who only pass.
fn learned_with([in_district, at_mast]: [f32; 2]) -> Learned {
    let mut values = Vec::new();
    for passers in [in_district, at_mast] {
        values.extend([300.0; 2 * 200]);
        values.extend([0.0, passers]);
    }
    let mut learned = Learned::default();
    learned.update(Aggregate::Stopping, &NoisySum { values, sigma: SIGMA }, FLOOR);
    learned
}

#[test]
fn a_place_of_fewer_people_than_the_floor_gets_no_level() {
    // Noise on a place's two coordinates adds this much less than once in a million times.
    let too_few = 49.0 + 5.0 * std::f32::consts::SQRT_2 * SIGMA;
    let without = learned_with([0.0, 0.0]);
    assert_eq!(learned_with([too_few, too_few]), without);
    assert_ne!(learned_with([600.0, 0.0]), without, "a busy district gets one");
    assert_ne!(learned_with([0.0, 600.0]), without, "and so does a busy mast");
}
