//! Generated months, judged night by night: sound ones are never held, and those with changing keys are.

use std::collections::BTreeMap;
use std::ops::Range;

use fastrand::Rng;

use super::trace::{DAY, Trace};
use super::{Origin, find};

const DAYS: usize = 16;

/// People of like habits.
#[derive(Clone)]
struct People {
    count: usize,
    /// The days on which one of them is there.
    stay: fn(&mut Rng) -> Range<usize>,
    /// The chance of any event on such a day.
    active: f64,
    /// The events of an active day; each person has a number of their own.
    events: Range<usize>,
    hours: Range<usize>,
    district: u16,
    /// The key of a person in an hour.
    key: fn(usize, usize) -> usize,
}

fn residents(count: usize) -> People {
    let (events, hours) = (8..25, 0..DAY);
    People { count, stay: |_| 0..99, active: 1.0, events, hours, district: 0, key: |_, _| 0 }
}

fn callers(count: usize, active: f64) -> People {
    People { active, events: 1..5, hours: 7..23, ..residents(count) }
}

fn staying(count: usize, stay: fn(&mut Rng) -> Range<usize>) -> People {
    People { stay, ..residents(count) }
}

fn trip(rng: &mut Rng, days_max: usize) -> Range<usize> {
    let first = rng.usize(0..=DAYS);
    first..first + rng.usize(1..=days_max)
}

fn day_trippers(count: usize) -> People {
    People { hours: 9..19, ..staying(count, |rng| trip(rng, 1)) }
}

/// After how many nights the feed is held; odd seeds load its days in any order.
fn held_after(groups: &[People], origin: Origin, seed: u64) -> Option<usize> {
    let mut rng = Rng::with_seed(seed);
    let each = groups.iter().flat_map(|group| std::iter::repeat_n(group, group.count));
    let people: Vec<_> = each
        .map(|group| (group, (group.stay)(&mut rng), rng.usize(group.events.clone())))
        .collect();
    let mut days: Vec<usize> = (1..=DAYS).collect();
    if seed % 2 == 1 {
        rng.shuffle(&mut days);
    }
    let mut ids = BTreeMap::<_, Trace>::new();
    (1..=DAYS).find(|night| {
        let day = days[night - 1];
        for (person, (group, stay, events)) in people.iter().enumerate() {
            let is_seen = stay.contains(&day) && rng.f64() < group.active;
            for _ in 0..if is_seen { *events } else { 0 } {
                let hour = day * DAY + rng.usize(group.hours.clone());
                let id = ids.entry((person, (group.key)(person, hour))).or_default();
                id.see(hour, Some(group.district));
            }
        }
        // The sample judges a large feed only when least and when most is known.
        let is_judged = testkit::cases(people.len() < 100 || [2, 3, 4, DAYS].contains(night), true);
        is_judged && find(&ids.values().cloned().collect::<Vec<_>>(), origin, 0).is_some()
    })
}

/// Fails with the cases whose nights until a hold are not as `expected`.
#[track_caller]
fn check(origin: Origin, cases: &[(&str, Vec<People>)], expected: fn(Option<usize>) -> bool) {
    let mut wrong = Vec::new();
    for (name, groups) in cases {
        for seed in 0..testkit::cases(2, 40) {
            let nights = held_after(groups, origin, seed);
            wrong.extend((!expected(nights)).then(|| format!("{name}, seed {seed}: {nights:?}")));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

/// Each way of changing the keys of some people, beside `others`.
fn with_changing_keys(people: &People, others: &[People]) -> Vec<(&'static str, Vec<People>)> {
    let case = |name, key| (name, [others, &[People { key, ..people.clone() }]].concat());
    vec![
        case("every 6 hours", |_, hour| hour / 6),
        case("daily", |_, hour| hour / DAY),
        case("daily at 01:00", |_, hour| (hour - 1) / DAY),
        case("daily at 10:00", |_, hour| (hour - 10) / DAY),
        case("every 3 days", |_, hour| hour / (3 * DAY)),
        case("weekly", |_, hour| hour / (7 * DAY)),
        case("once", |_, hour| usize::from(hour >= 9 * DAY + 14)),
        case("for one day", |_, hour| usize::from(hour / DAY == 6)),
    ]
}

#[test]
fn sound_feeds_pass() {
    let beside_residents = |others: &[People]| [&[residents(300)], others].concat();
    let leavers = staying(100, |rng| 0..rng.usize(2..DAYS));
    let joiners = |count| staying(count, |rng| rng.usize(2..DAYS)..99);
    let cases = [
        ("a village", vec![residents(55)]),
        ("calls on half of all days", vec![callers(100, 0.5)]),
        ("calls on one day in ten", vec![callers(1_000, 0.1)]),
        ("mostly rare callers", vec![callers(2_000, 0.03), callers(100, 0.8)]),
        ("phones that are off for days", vec![People { active: 0.4, ..residents(300) }]),
        ("churn", beside_residents(&[leavers, joiners(100)])),
        ("growth", beside_residents(&[joiners(900)])),
        ("a merger", beside_residents(&[staying(900, |_| 6..99)])),
        ("a sale", beside_residents(&[staying(900, |_| 0..6)])),
        ("a crowd", beside_residents(&[staying(900, |_| 6..7)])),
        ("a resort", beside_residents(&[staying(1_000, |rng| trip(rng, 8))])),
        ("day trips", beside_residents(&[day_trippers(3_000)])),
        ("a theme park", beside_residents(&[People { district: 1, ..day_trippers(900) }])),
    ];
    check(Origin::Open, &cases, |nights| nights.is_none());
}

#[test]
fn one_crowd_may_follow_another() {
    let festival = [residents(300), staying(900, |_| 6..7), staying(900, |_| 7..8)];
    assert_eq!(held_after(&festival, Origin::Open, 0), None);
}

#[test]
fn tourists_from_abroad_pass() {
    let cases = [
        ("holidays", vec![staying(900, |rng| trip(rng, 8))]),
        ("a few short trips", vec![staying(70, |rng| trip(rng, 2))]),
        ("day trips", vec![day_trippers(900)]),
    ];
    check(Origin::Abroad, &cases, |nights| nights.is_none());
}

#[test]
fn a_feed_whose_keys_change_is_held() {
    for origin in [Origin::Open, Origin::OneList, Origin::Abroad] {
        check(origin, &with_changing_keys(&residents(40), &[]), |nights| nights.is_some());
    }
    check(Origin::Open, &with_changing_keys(&callers(600, 0.3), &[]), |nights| nights.is_some());
}

#[test]
fn so_is_one_in_which_only_some_change_at_a_time() {
    let mut cases = with_changing_keys(&residents(150), &[residents(200)]);
    let keyed = |count, key| People { key, ..residents(count) };
    cases.extend([
        ("a quarter, once", vec![residents(600), keyed(200, |_, hour| hour / (9 * DAY))]),
        ("each after 3 days", vec![keyed(100, |person, hour| (hour + person) / (3 * DAY))]),
        (
            "a district",
            vec![residents(900), People { district: 1, ..keyed(30, |_, hour| hour / DAY) }],
        ),
    ]);
    check(Origin::Open, &cases, |nights| nights.is_some());
}

#[test]
fn few_people_are_held_as_soon_as_they_are_fifty_ids() {
    for count in [4, 7, 12, 25, 30, 49] {
        let people = People { key: |_, hour| hour / DAY, ..residents(count) };
        for seed in 0..4 {
            let nights = held_after(std::slice::from_ref(&people), Origin::Open, seed);
            assert_eq!(nights, Some(50_usize.div_ceil(count)), "{count} people, seed {seed}");
        }
    }
}
