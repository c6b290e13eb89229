//! The truth is what a reader of the raw files finds.

use std::collections::{BTreeMap, BTreeSet};

use jiff::civil::Date;
use jiff::tz::TimeZone;
use reference::roles::{BUILT_IN, HostFact, facts};
use reference::{Geography, HostKind, SiteList};
use simulator::truth::Counts;
use simulator::{Summary, Truth, World};

use super::fixture::{local, made, small, table};
use super::reader::{Contract, cells, contract, devices, people, possible};

/// Distinct people by cell, with a set of people for each.
#[derive(Default)]
struct Sets(BTreeMap<Vec<String>, BTreeSet<usize>>);

impl Sets {
    fn add(&mut self, cell: &[&str], person: usize) {
        let cell = cell.iter().map(|&it| it.to_owned()).collect();
        self.0.entry(cell).or_default().insert(person);
    }

    fn counts(self) -> Counts {
        self.0.into_iter().map(|(cell, people)| (cell, people.len().try_into().unwrap())).collect()
    }
}

/// Compares two tables, and shows where they differ alone.
fn same(found: &Counts, truth: &Counts) {
    let cells: BTreeSet<_> = found.keys().chain(truth.keys()).collect();
    let differ: Vec<_> = cells.into_iter().filter(|it| found.get(*it) != truth.get(*it)).collect();
    assert!(differ.is_empty(), "{differ:?}");
}

#[test]
fn the_truth_is_what_a_slow_reader_of_the_raw_files_finds() {
    check_truth(&small());
    // Every tenth number changes hands, and so many contracts ended.
    let mut restless = World { subscribers: 1_000, days: 5, seed: 3, ..small() };
    // The clocks go back on the third of these days.
    restless.first_day = Date::constant(2026, 10, 23);
    (restless.events_per_day, restless.web_per_day) = (8.0, 3.0);
    restless.rates.scale("recycled", 50.0).unwrap();
    restless.rates.scale("ended", 25.0).unwrap();
    let summary = check_truth(&restless);
    assert!(summary.customers > 1_050, "{summary:?}");
}

#[test]
fn everybody_is_a_resident_once_and_every_trip_has_its_way_back() {
    let world = World { events_per_day: 0.0, web_per_day: 0.0, is_varied: true, ..small() };
    let (folder, summary) = made(&world);
    let rows = |name: &str| -> Vec<(Vec<String>, u64)> {
        let text = std::fs::read_to_string(folder.path().join("truth").join(name)).unwrap();
        let row = |line: &str| {
            let (labels, count) = line.rsplit_once(',').unwrap();
            (labels.split(',').map(str::to_owned).collect(), count.parse().unwrap())
        };
        text.lines().skip(1).map(row).collect()
    };
    let sum = |name: &str, at: usize, label: &str| -> u64 {
        rows(name).iter().filter(|it| it.0[at] == label).map(|it| it.1).sum()
    };
    // A few per cent of a varied world's customers do not live in it with a phone in use.
    let residents = sum("stays.csv", 1, "resident");
    assert!((summary.people * 94 / 100..summary.people).contains(&residents), "{residents}");
    let commuters: u64 = rows("commutes.csv").iter().map(|it| it.1).sum();
    assert!((1..commuters).contains(&sum("stays.csv", 1, "worker")) && commuters < summary.people);
    assert!(sum("trips.csv", 3, "home_work") >= 2 * commuters);
    for (labels, _) in rows("trips.csv") {
        // A night shift may begin before the first day, or end after the last.
        let [out, back] = [0, 1].map(|end| sum("trips.csv", end, &labels[0]));
        assert!(out.abs_diff(back) <= 5 + out / 50, "{labels:?}: {out} and {back}");
    }
    let total = |name: &str| rows(name).iter().map(|it| it.1).sum::<u64>();
    assert_eq!(sum("lengths.csv", 0, "home_work"), sum("trips.csv", 3, "home_work"));
    assert_eq!(total("lengths.csv"), total("trips.csv"));
    assert!((residents * 9 / 10..=residents).contains(&total("radii.csv")));
    assert!((1..total("trips.csv")).contains(&total("passers.csv")));
    // Stays fill the days, but for the ways, the days abroad and those without a contract.
    let minutes = rows("dwell.csv").into_iter().map(|it| it.0[1].parse::<u64>().unwrap() * it.1);
    let all = residents * u64::from(world.days) * 24 * 60;
    assert!((all * 9 / 10..all).contains(&minutes.sum()));
}

fn check_truth(world: &World) -> Summary {
    let (folder, summary) = made(world);
    let (raw, land) = (folder.path().join("raw"), Geography::built_in());
    let truth = Truth::read(&folder.path().join("truth")).unwrap();
    let zone = TimeZone::get("Europe/London").unwrap();
    let people = people(&raw);
    let (mut residents, mut presence, mut web) =
        (Sets::default(), Sets::default(), Sets::default());
    for Contract { number, person, .. } in people.values().flatten() {
        let sector = &land.sectors[usize::from(person.sector)].code;
        residents.add(&[sector, &person.gender, &person.band], *number);
    }
    let distinct: BTreeSet<usize> = people.values().flatten().map(|it| it.number).collect();
    assert_eq!(distinct.len(), usize::try_from(summary.people).unwrap());
    same(&residents.counts(), &truth.residents);

    let cells = cells(&raw);
    for ((id, day), events) in devices(&raw, &people, &cells, &zone) {
        let weekend =
            matches!(day.weekday(), jiff::civil::Weekday::Saturday | jiff::civil::Weekday::Sunday);
        let kind = if weekend { "weekend" } else { "weekday" };
        let number = contract(&people, &id, day).unwrap().number;
        for (_, hour, cell) in possible(&events) {
            presence.add(&[&cell.district, &hour.to_string(), kind], number);
        }
    }
    same(&presence.counts(), &truth.presence);

    let list = SiteList::built_in();
    let kinds = facts(BUILT_IN).filter_map(|(host, fact)| match fact {
        HostFact::Kind(kind) => Some((host, kind)),
        _ => None,
    });
    let known: BTreeMap<_, _> = kinds.collect();
    let entry = |name: &str| match known.get(name) {
        Some(HostKind::Site(site)) => Some(list.index_of(site)),
        Some(_) => Some(None),
        None => list.index_of(name).map(Some),
    };
    let site = |host: &str| {
        let suffixes = host.match_indices('.').map(|(at, _)| &host[at + 1..]);
        let number = std::iter::once(host).chain(suffixes).find_map(entry)??;
        list.sites.get(usize::try_from(number).unwrap()).filter(|it| !it.sensitive)
    };
    for row in table(&raw, "web") {
        let own = local(&row["time"], &zone)
            .and_then(|at| contract(&people, &row["subscriber_id"], at.date()));
        let (Some(Contract { number, person, .. }), Some(site)) = (own, site(&row["host"])) else {
            continue;
        };
        // What a simulated page embeds is small.
        if !person.consent || row["bytes"].parse::<u32>().unwrap() < 10_000 {
            continue;
        }
        let sector = &land.sectors[usize::from(person.sector)];
        let region = &land.regions[usize::from(sector.region)].code;
        for (level, name) in
            [("base", ""), ("site", site.domain.as_str()), ("category", site.category.as_str())]
        {
            web.add(&[level, name, &person.gender, &person.band, region], *number);
        }
    }
    same(&web.counts(), &truth.web);
    summary
}
