//! Pools on a square of places 1.1 km apart.

use publication::dimension::Dimension;

use super::*;

#[test]
fn every_pair_has_one_slot_and_no_pool_is_expected_to_be_small() {
    let places = (0..144_u8).map(|at| {
        let mut place =
            PlacePools::at(&at.to_string(), f64::from(at / 12) / 100.0, f64::from(at % 12) / 100.0);
        (place.singles, place.pools) = (vec![at.into()], vec![Pool::default()]);
        place
    });
    let plain = Pools::new(Dimension::Origin, Dimension::Destination, true, places.collect());
    // Place 70 is a centre, and the last row is nearly empty.
    let people = |near: usize, far: usize| match (near, far) {
        (132.., _) => 1.0,
        (_, 70) => 600.0,
        _ => 400.0 / (1.0 + plain.places()[near].bearing_of(&plain.places()[far]).km),
    };
    let forecast = |near| (0..144).map(|far| (far, people(near, far))).collect();
    let pools = choose(&plain, forecast, LeastPeople { single: 500.0, pool: 900.0 });
    let mut sums = vec![0.0; pools.slots()];
    for (near, far) in (0..144).flat_map(|near| (0..144).map(move |far| (near, far))) {
        sums[pools.slot(near, far).unwrap()] += people(near, far);
    }
    for place in pools.places().iter().filter(|place| place.pools.len() > 1) {
        assert!(
            sums[place.slots()][place.singles.len()..].iter().all(|sum| *sum >= 900.0),
            "{place:?}"
        );
    }
    assert!(pools.places()[65].pools.len() > 5);
    assert_eq!(pools.places()[140].pools, [Pool::default()]);
    assert_eq!(pools.counted_in(70, 3), pools.counted_in(3, 70));
    assert_eq!(pools.labels(pools.slot(70, 3).unwrap()).unwrap(), ["70", "3"]);
}
