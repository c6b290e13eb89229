//! Which masts get a level of their own in what is learned, and so in a manifest.

use stays::Learned;
use stays::learning::{Aggregate, NoisySum};

const FLOOR: u32 = 50;

/// The noise on each coordinate, in people.
const SIGMA: f32 = 10.0;

/// What is learned of 200 masts at which every other person stops, and of one more that `passers` only pass.
fn learned_with(passers: f32) -> Learned {
    let mut values = vec![300.0; 2 * 200];
    values.extend([0.0, passers]);
    let mut learned = Learned::default();
    learned.update(Aggregate::Stopping, &NoisySum { values, sigma: SIGMA }, FLOOR);
    learned
}

#[test]
fn a_mast_of_fewer_people_than_the_floor_gets_no_level() {
    // Noise on a mast's two coordinates adds this much less than once in a million times.
    let noise = 5.0 * std::f32::consts::SQRT_2 * SIGMA;
    assert_eq!(learned_with(49.0 + noise), Learned::default());
    assert_ne!(learned_with(600.0), Learned::default(), "a busy mast gets one");
}
