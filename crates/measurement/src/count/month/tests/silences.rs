//! Generated people with known trips: a weight adds what the silences hid, and nothing else.

use fastrand::Rng;

use super::*;
use crate::count::weighting::prior_weight_of_trip;

/// The weighted trips of each hour, for each of 400 people who live at mast 0 and have these days from Monday, 5 October.
fn trips_by_hour(days: i8, mut day_of: impl FnMut(bool, &mut Rng) -> String) -> [f64; 24] {
    let (ground, mut rng, mut hours) = (ground(5..5 + days), Rng::with_seed(3), [0.0; 24]);
    let mut month = Month::new(Arc::clone(&ground));
    for token in 0..400 {
        let days: Vec<_> =
            ground.days.iter().map(|day| segments(&day_of(day.is_free, &mut rng))).collect();
        let days: Vec<&[StayRow]> = days.iter().map(Vec::as_slice).collect();
        let mut lived =
            month.of(Person { token, sector: sector(0).into(), ..Person::FIRST }, &days);
        let ([trips, _], seen) = lived.trips_and_stays(false);
        for trip in trips {
            hours[time(*trip).1] += prior_weight_of_trip(*trip, seen.silence) / 400.0;
        }
    }
    hours
}

fn glimpse(hour: u8, mast: u8) -> String {
    format!("?{hour}:20-{hour}:30@{mast} ")
}

#[test]
fn a_habit_that_is_seen_on_every_day_gets_no_weight() {
    // At work, and at an evening class that is no workplace.
    for hours in [9..17, 18..20] {
        let trips = trips_by_hour(12, |is_free, rng| {
            glimpse(rng.u8(hours.clone()), if is_free { 0 } else { 6 }) + &glimpse(22, 0)
        });
        assert!((trips.iter().sum::<f64>() - 20.0).abs() < 1e-6, "{hours:?}: {trips:?}");
    }
}

#[test]
fn silent_working_days_are_added_and_days_seen_at_home_are_not() {
    for (attendance, seen) in [(1.0, 0.5), (0.7, 0.5), (0.7, 0.9), (0.9, 0.35)] {
        let trips = trips_by_hour(26, |is_free, rng| {
            let mast = if !is_free && rng.f64() < attendance { 6 } else { 0 };
            glimpse(rng.u8(10..16), mast).repeat((rng.f64() < seen).into()) + &glimpse(22, 0)
        });
        let found = trips.iter().sum::<f64>() / (40.0 * attendance);
        assert!((0.9..1.07).contains(&found), "{attendance}, {seen}: {found}");
    }
}

#[test]
fn a_busy_phone_that_is_off_on_some_days_has_the_trips_of_all() {
    for on in [1.0, 0.7, 0.5] {
        let trips = trips_by_hour(26, |_, rng| {
            format!("0:00-14:00@0 15:00-18:00@{} 19:00-24:00@0", 19 + 3 * rng.u8(0..9))
                .repeat((rng.f64() < on).into())
        });
        let found = trips.iter().sum::<f64>() / 52.0;
        assert!((0.93..1.05).contains(&found), "{on}: {found}");
    }
}

#[test]
fn nobody_travels_at_night_unless_a_sighting_suggests_it() {
    let by_night =
        |day: &'static str| trips_by_hour(5, |_, _| day.to_owned())[..6].iter().sum::<f64>();
    assert!(by_night("8:00-16:00@6 18:00-21:00@0") <= 0.0, "an office");
    assert!(by_night("7:00-21:00@0 ?22:30-22:40@6") <= 0.0, "an evening out");
    assert!(
        by_night("?6:20-6:30@6 8:00-21:00@0 ?22:20-22:30@6") <= 1.0,
        "a night shift, but for the first morning"
    );
    assert!((by_night("5:40-14:00@6 15:00-23:00@0") - 5.0).abs() < 1e-6, "an early shift");
}

#[test]
fn commutes_are_found_at_the_hours_of_their_own_town() {
    // Each town is at work for eight hours, and its phones are used in a quarter of all hours from 07:00.
    for start in [7, 9, 12] {
        let trips = trips_by_hour(26, |is_free, rng| {
            let mast =
                |hour| if !is_free && (start + 1..start + 8).contains(&hour) { 6 } else { 0 };
            let hours = (7..23).filter(|hour| ![start, start + 8].contains(hour));
            hours.filter(|_| rng.u8(..4) == 0).map(|hour| glimpse(hour, mast(hour))).collect()
        });
        let around = |hour: u8| trips[usize::from(hour) - 1..=usize::from(hour) + 1].iter().sum();
        let [there, back]: [f64; 2] = [around(start), around(start + 8)];
        let on_time = (there + back) / trips.iter().sum::<f64>();
        assert!(on_time > 0.9, "from {start}:00: {on_time} of {trips:?}");
    }
}

#[test]
fn a_long_outing_near_the_workplace_on_a_day_off_stands_for_no_other() {
    // Mast 7 is a neighbour of the workplace, which serves this phone at other hours. Mast 12 is far from both anchors.
    let trips_with_outing_to = |mast: u8| {
        let day = |is_free, _: &mut Rng| {
            if is_free {
                format!("8:00-9:00@0 13:00-15:00@{mast} 19:00-20:00@0")
            } else {
                "7:00-7:30@0 10:00-11:00@6 14:00-15:00@6 19:00-20:00@0".to_owned()
            }
        };
        trips_by_hour(7, day).iter().sum::<f64>()
    };
    let [near_work, far_away] = [7, 12].map(trips_with_outing_to);
    assert!((near_work - 14.0).abs() < 0.01 && (far_away - 14.0).abs() < 0.01, "{near_work}");
}
