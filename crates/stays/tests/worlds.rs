//! The model on generated lives and networks, whose truth is known.

#[path = "worlds/town.rs"]
mod town;

use stays::learning::{NoisySum, Round};
use stays::{Learned, Month};
use town::{DAY, Radio, Town};

/// Estimate over truth for visits, their hours, different visitors, trips and commuters.
fn ratios(town: &Town, radio: Radio) -> [f32; 5] {
    let (found, truth) = (town.estimate(&town.sightings(radio)).totals, town.truth().totals);
    std::array::from_fn(|measure| found[measure] / truth[measure])
}

#[test]
fn perfect_data_give_exact_figures() {
    for seed in 0..4 {
        let ratios = ratios(&Town::new(seed, 150), Radio::PERFECT);
        assert!(ratios.iter().all(|ratio| (ratio - 1.0).abs() < 0.02), "{seed}: {ratios:?}");
    }
}

#[test]
fn more_events_never_make_a_total_much_worse() {
    let town = Town::new(4, 1_000);
    let mut errors = [0.3_f32; 5];
    for events_a_day in [12.0, 48.0, 200.0] {
        let ratios = ratios(&town, Radio { events_a_day, ..Radio::USUAL });
        for (error, ratio) in errors.iter_mut().zip(ratios) {
            assert!(ratio.ln().abs() < *error + 0.07, "{events_a_day} events: {ratios:?}");
            *error = ratio.ln().abs();
        }
    }
    assert!(errors.iter().all(|error| *error < 0.1), "{errors:?}");
}

#[test]
fn motionless_people_make_no_trips() {
    let town = Town::new(5, 400).at_rest();
    for events_a_day in [24.0, 250.0] {
        let radio = Radio { events_a_day, at_nearest: 1.0 / 3.0, ..Radio::USUAL };
        let [.., trips, commuters] = town.estimate(&town.sightings(radio)).totals;
        let person_days = 400.0 * 7.0;
        assert!(trips < 0.05 * person_days && commuters < 4.0, "{trips}, {commuters}");
    }
}

#[test]
fn motionless_people_make_no_trips_where_masts_reach_over_a_hundred_others() {
    let town = Town::new(5, 400).at_rest();
    let radio = Radio { reach: 6, ..Radio::USUAL };
    let [.., trips, _] = town.estimate(&town.sightings(radio)).totals;
    let person_days = 400.0 * 7.0;
    assert!(trips < 0.05 * person_days, "{trips}");
}

#[test]
fn the_blur_grows_with_the_distance_of_the_masts_that_serve_a_place() {
    let town = Town::new(5, 1_000).at_rest();
    let blur = |radio| town.learn(&town.sightings(radio)).blur();
    assert!((blur(Radio { at_nearest: 1.0, ..Radio::USUAL }) - 1.0).abs() < 0.02);
    // Of all pairs of nights, 3/8 have the nearest mast once, and 1/32 both of the others, which lie diagonally.
    // A circle of radius r holds π r² masts, and somewhat fewer at the town's edge.
    let root_of_masts = 3.0 * std::f32::consts::PI.sqrt();
    let truth = 19.0 / 32.0 + root_of_masts * (3.0 / 8.0 + std::f32::consts::SQRT_2 / 32.0);
    let found = blur(Radio { reach: 3, ..Radio::USUAL });
    assert!((found / truth - 1.0).abs() < 0.1, "{found} for {truth}");
}

#[test]
fn phone_use_alone_is_no_change() {
    let town = Town::new(6, 3_000);
    let radio = Radio { events_a_day: 20.0, quiet_day: Some(2), ..Radio::USUAL };
    let (found, truth) = (town.estimate(&town.sightings(radio)), town.truth());
    let ratio = |day: usize| found.visits_by_day[day] / truth.visits_by_day[day];
    let change = ratio(2) / ratio(1).midpoint(ratio(3));
    assert!((change - 1.0).abs() < 0.08, "{change}");
}

#[test]
fn a_holiday_does_not_swap_home_and_destination() {
    // Four of seven nights are spent 200 km away, and the phone is silent from 22:00 to 08:00.
    let town = Town::new(7, 100).on_holiday(3 * DAY + 600);
    let radio = Radio { events_a_day: 24.0, is_silent_at_night: true, ..Radio::USUAL };
    let (mut model, mut at_address, mut trips) = (town.model(&Learned::default()), 0, 0);
    for (person, sightings) in town.sightings(radio).iter().enumerate() {
        let month = model.infer(town.phone(person, sightings));
        let home = month.places[Month::HOME].mean.unwrap();
        at_address += usize::from(home.distance_m(town.address(person)) < 5_000.0);
        trips += month.trips.iter().filter(|trip| trip.metres > 100_000.0).count();
    }
    assert!(at_address >= 95, "{at_address}");
    assert!(
        (100..105).contains(&trips),
        "each goes there once, and not home for the nights: {trips}"
    );
}

#[test]
fn a_month_does_not_depend_on_who_was_inferred_before() {
    let town = Town::new(8, 30);
    let (all, mut model) = (town.sightings(Radio::USUAL), town.model(&Learned::default()));
    for (person, sightings) in all.iter().enumerate() {
        let mut alone = town.model(&Learned::default());
        let phone = town.phone(person, sightings);
        let (month, alone) = (model.infer(phone), alone.infer(phone));
        assert_eq!(
            (&month.places, &month.stays, &month.trips),
            (&alone.places, &alone.stays, &alone.trips)
        );
        assert!(month.stays.windows(2).all(|pair| pair[0].end <= pair[1].start));
    }
}

#[test]
fn noise_alone_leaves_the_figures_near_those_of_the_prior() {
    let town = Town::new(9, 300);
    let sightings = town.sightings(Radio::USUAL);
    let of_prior = town.figures(&sightings, &Learned::default()).totals;
    let mut random = fastrand::Rng::with_seed(9);
    // A large draw in a class of very quiet phones raises the weights, so a few draws in twenty move a figure by a tenth.
    let mut errors = Vec::new();
    for sigma in [100.0, 1e4].repeat(5) {
        let mut learned = Learned::default();
        for aggregate in Round::ALL.iter().flat_map(|round| round.aggregates()) {
            let noise =
                (0..aggregate.coordinates(town.masts())).map(|_| sigma * town::normal(&mut random));
            learned.update(*aggregate, &NoisySum { values: noise.collect(), sigma }, 50);
        }
        let found = town.figures(&sightings, &learned).totals;
        let error = |(found, prior): (&f32, f32)| (found / prior).ln().abs();
        errors.push(found.iter().zip(of_prior).map(error).fold(0.0, f32::max));
        assert_eq!(learned.share_of_trips_unseen(), None);
    }
    errors.sort_by(f32::total_cmp);
    assert!(errors[5] < 0.05 && errors[9] < 0.25, "{errors:?}");
}
