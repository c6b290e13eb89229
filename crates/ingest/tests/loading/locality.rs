//! Row locality (privacy model §1): without any one person, every other person's rows are the same bit for bit, in
//! every registered view; and an excluded person is equivalent to one who never existed.

use std::collections::{BTreeMap, BTreeSet};

use arrow::array::AsArray;
use arrow::datatypes::UInt32Type;
use fastrand::Rng;
use ingest::rights::{self, Request};
use vault::clock::SystemClock;

use super::fixture::{CELLS, CUSTOMERS, EVENTS, WEB, World, cell, event, postcode, web};

const PEOPLE: usize = 24;

/// One person's rows in every file of an operator.
struct Person {
    customers: Vec<String>,
    events: Vec<String>,
    web: Vec<String>,
    ids: Vec<String>,
}

/// A person with one to three SIMs and everything that goes wrong with some.
fn person(number: usize, rng: &mut Rng) -> Person {
    let mut person = Person { customers: vec![], events: vec![], web: vec![], ids: vec![] };
    let sites = &reference::SiteList::built_in().sites;
    for sim in 0..rng.usize(1..4) {
        let id = format!("test-{number:03}{sim:03}");
        let ends = ["", "", "2026-10-02"][rng.usize(0..3)];
        let role = ["phone", "phone", "tablet"][rng.usize(0..3)];
        let (sector, consent) = (postcode(number * 7), rng.u8(0..4) > 0);
        // Neighbours are of one year, so that they may share an account; a few are of a year for each SIM.
        let (any, own) = (rng.u8(30..99), 30 + u8::try_from(number / 3 * 8).unwrap());
        let born = if number % 8 == 7 { any } else { own };
        person.customers.push(format!(
            "{id},home-{number},F,19{born},{sector},consumer,2020-01-01,{ends},true,false,{consent},{role}"
        ));
        for _ in 0..rng.usize(0..40) {
            let instant = format!(
                "2026-10-{:02}T{:02}:{:02}:{:02}Z",
                rng.u8(1..4),
                rng.u8(0..24),
                rng.u8(0..4),
                rng.u8(0..3)
            );
            let place = ["near-1", "near-2", "far", "gone", ""][rng.usize(0..5)];
            person.events.push(event(&id, &instant, place));
            let at = rng.usize(0..40);
            let site = ["", "mtalk.google.com", "unlisted.org", "www.nhs.uk", "graph.facebook.com"]
                .get(at)
                .copied()
                .unwrap_or(&sites[at].domain);
            person.web.push(web(&id, &instant, site, rng.u32(0..600)));
        }
        person.ids.push(id);
    }
    person
}

fn load(people: &[Person], without: &[usize]) -> World {
    let world = World::new();
    world.tolerate_wrong_rows();
    // The same keys, so that people can be matched.
    let keys = world.instance.config.keys_dir.clone();
    std::fs::create_dir_all(&keys).unwrap();
    for name in ["pseudonym-2026-10.key", "objectors.key"] {
        std::fs::write(keys.join(name), [7; 32]).unwrap();
    }
    let cells = [
        cell("near-1", 0, "", "") + ",120",
        cell("near-2", 1, "", "") + ",",
        cell("far", 4_000, "", "") + ",",
        cell("gone", 0, "2020-01-01", "2026-10-01") + ",0",
    ];
    world.write("cells.csv", &format!("{CELLS},azimuth_angle"), &cells);
    let kept = |at: &usize| !without.contains(at);
    let all = |rows: fn(&Person) -> &Vec<String>| {
        let own = (0..people.len()).filter(kept).flat_map(|at| rows(&people[at]).clone());
        own.collect::<Vec<_>>()
    };
    world.write("customers.csv", CUSTOMERS, &all(|it| &it.customers));
    world.write("events/part.csv", EVENTS, &all(|it| &it.events));
    world.write("web/part.csv", WEB, &all(|it| &it.web));
    world.ingest_as("2026-10", Some("2026-10-01..2026-10-02")).unwrap();
    world
}

/// Every row of every view that a scan reads, by the token of its person.
fn views(world: &World) -> BTreeMap<u32, BTreeSet<String>> {
    let snapshot = world.snapshot();
    let mut tokens = BTreeMap::new();
    for batch in snapshot.people.iter().flat_map(|it| world.batches(it)) {
        let column = |at: usize| batch.column(at).as_primitive::<UInt32Type>().values().to_vec();
        tokens.extend(column(0).into_iter().zip(column(1)));
    }
    let mut views = BTreeMap::<u32, BTreeSet<String>>::new();
    let mut add = |person: u32, row: String| {
        if !snapshot.excluded.contains(&person) {
            views.entry(tokens[&person]).or_default().insert(row);
        }
    };
    for (person, gender, band, sector) in world.people() {
        add(person, format!("subscriber {gender} {band} {sector}"));
    }
    for (day, person, district, hour) in world.presence() {
        add(person, format!("presence {day} {district} {hour}"));
    }
    for (day, person, site, hour, minutes) in world.web_rows() {
        add(person, format!("visit {day} {site} {hour} {minutes}"));
    }
    for (day, row) in world.stays() {
        add(
            row.person,
            format!("stay {day} {} {} {} antenna {}", row.first, row.last, row.mast, row.antenna),
        );
    }
    views
}

#[test]
fn without_any_one_person_all_others_rows_are_the_same_bit_for_bit() {
    let mut rng = Rng::with_seed(11);
    let people: Vec<Person> = (0..PEOPLE).map(|it| person(it, &mut rng)).collect();
    let whole = load(&people, &[]);
    let all = views(&whole);
    assert!(all.len() > PEOPLE / 2 && all.values().map(BTreeSet::len).sum::<usize>() > 500);
    assert!(all.values().flatten().filter(|row| row.ends_with("antenna 2")).count() > PEOPLE / 2);
    let mut gone = 0;
    for without in 0..PEOPLE {
        let rest = views(&load(&people, &[without]));
        let missing: Vec<_> = all.keys().filter(|it| !rest.contains_key(it)).collect();
        assert!(missing.len() <= 1 && rest.keys().all(|it| all.contains_key(it)));
        for (token, rows) in &rest {
            assert_eq!(all[token], *rows, "without {without}");
        }
        gone += missing.len();
    }
    assert_eq!(gone, all.len(), "everybody was taken out once");
}

/// Lets every third person share a number with the one before, or an account: such two are one unit.
fn share(people: &mut [Person]) -> Vec<Vec<usize>> {
    let mut units: Vec<Vec<usize>> = Vec::new();
    for at in 0..people.len() {
        if at % 3 != 1 {
            units.push(vec![at]);
            continue;
        }
        units.last_mut().unwrap().push(at);
        let (other, own) = (format!(",home-{},", at - 1), format!(",home-{at},"));
        if at % 2 == 0 {
            let row = people[at - 1].customers[0].replace(&other, &own);
            people[at].customers.push(row);
        } else {
            people[at].customers.iter_mut().for_each(|row| *row = row.replace(&own, &other));
        }
    }
    units
}

#[test]
fn without_people_who_share_a_number_or_an_account_all_others_rows_are_the_same() {
    let mut rng = Rng::with_seed(13);
    let mut people: Vec<Person> = (0..PEOPLE).map(|it| person(it, &mut rng)).collect();
    let units = share(&mut people);
    let all = views(&load(&people, &[]));
    let (mut gone, mut shared) = (0, 0);
    for unit in &units {
        let rest = views(&load(&people, unit));
        let missing = all.keys().filter(|it| !rest.contains_key(it)).count();
        assert!(missing <= 1, "{unit:?} are one person");
        assert!(rest.iter().all(|(token, rows)| all.get(token) == Some(rows)), "without {unit:?}");
        gone += missing;
        shared += usize::from(unit.len() > 1 && missing == 1);
    }
    assert!(gone == all.len() && shared > 4, "{gone} of {}, {shared}", all.len());
}

#[test]
fn an_excluded_person_is_as_good_as_one_who_never_was() {
    let mut rng = Rng::with_seed(12);
    let people: Vec<Person> = (0..PEOPLE).map(|it| person(it, &mut rng)).collect();
    for without in [0, 5, 11, 17] {
        let world = load(&people, &[]);
        let id = &people[without].ids[0];
        rights::leave_out(&world.instance, id, Request::Object, &SystemClock).unwrap();
        assert_eq!(views(&world), views(&load(&people, &[without])), "without {without}");
    }
}
