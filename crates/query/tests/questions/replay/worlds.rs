//! A simulated operator, and its neighbours that lack one person each.

use std::fmt::Write;
use std::fs;
use std::num::NonZeroU64;
use std::path::Path;
use std::sync::{Arc, LazyLock};

use arrow::array::{ArrayRef, UInt8Array, UInt16Array, UInt32Array};
use ingest::IngestOptions;
use ingest::own_zones::{self, Adding};
use planning::policy::Policy;
use planning::product;
use publication::Period;
use publication::dimension::Dimension;
use reference::{Shape, SiteList};
use simulator::{Format, World};
use tempfile::TempDir;
use vault::clock::SystemClock;
use vault::homes::{self, EarlierHome};
use vault::instance::Instance;
use vault::table::TableWriter;
use vault::{Snapshot, Vault};

const DAYS: u16 = 4;
/// The first minute of the month in London, in milliseconds since 1970.
const START_MS: usize = 1_790_809_200_000;

const FAR_CELL: &str = "far";

/// A simulated operator with two extreme people, and its neighbours.
pub struct Worlds {
    _folder: TempDir,
    pub instance: Instance,
    pub policy: Policy,
    pub whole: Snapshot,
    /// Loaded without the person who is everywhere, and without the one who is always in the fullest cells.
    pub neighbours: [Snapshot; 2],
}

pub static WORLDS: LazyLock<Worlds> = LazyLock::new(|| {
    let folder = TempDir::new().unwrap();
    let (format, web_per_day, events_per_day) = (Format::Csv, 3.0, 8.0);
    let world = World {
        subscribers: 1_000,
        days: DAYS,
        format,
        web_per_day,
        events_per_day,
        ..World::default()
    };
    let mut areas =
        simulator::simulate(&world, &folder.path().join("operator"), &|_| ()).unwrap().areas;
    areas.push("HX".to_owned());
    let period = Period::of(world.first_day);
    let raw = folder.path().join("operator/raw");
    crowd(&raw.join("customers.csv"), &[4]);
    crowd(&raw.join("cells.csv"), &[1, 2]);
    add_far_cell(&raw.join("cells.csv"));
    let load = |name: &str| {
        let mut instance = Instance::init(&folder.path().join(name)).unwrap();
        // With the same keys, everybody else has the same pseudonym in both.
        instance.config.keys_dir = folder.path().join("keys");
        instance.config.threads = 1;
        for column in ["type = ", "bytes = "] {
            edit(&instance.root.join("mapping/events.toml"), &format!("# {column}"), column);
        }
        let options = IngestOptions { period: Some(period), ..IngestOptions::default() };
        ingest::ingest(&instance, std::slice::from_ref(&raw), &options, &SystemClock, &mut |_| ())
            .unwrap();
        (widened(&instance, period), instance)
    };
    add_extreme_person(&raw, "steady", 0);
    let (without_roaming, _) = load("without-roaming");
    add_extreme_person(&raw, "roaming", 1);
    let (whole, instance) = load("with");
    for file in ["events", "web"].into_iter().flat_map(|it| fs::read_dir(raw.join(it)).unwrap()) {
        remove_steady(&file.unwrap().path());
    }
    remove_steady(&raw.join("customers.csv"));
    let neighbours = [without_roaming, load("without-steady").0];
    assert_eq!(neighbours.each_ref().map(|it| it.persons + 1), [whole.persons; 2]);
    // The last load has written the list of exclusions in the shared key folder.
    ingest::exclusions::apply(&instance).unwrap();
    // Ten times the default budget, so that a small world publishes cells, and their sums are drawn.
    product::write_preset(&instance.policy_dir(), NonZeroU64::new(10).unwrap()).unwrap();
    let main = instance.policy_dir().join("policy.toml");
    edit(&main, "coverage = []", &format!("coverage = {areas:?}"));
    edit(&main, "# link_months", "link_months");
    edit(&main, "rho = \"0.0005\"", "rho = \"0.01\"");
    // Two zones, one within the other, around the fullest cell.
    let cells = fs::read_to_string(raw.join("cells.csv")).unwrap();
    let place = |at| cells.lines().nth(1).unwrap().split(',').nth(at).unwrap().parse().unwrap();
    let zones = [8_000.0, 60_000.0]
        .map(|it| (format!("{it} m"), Shape::circle((place(1), place(2)), it).unwrap()));
    own_zones::add(&instance, &zones, Adding { snaps: true, ..Adding::default() }).unwrap();
    let whole = widened(&instance, period);
    Worlds {
        _folder: folder,
        policy: Policy::read(&instance).unwrap(),
        instance,
        whole,
        neighbours,
    }
});

/// The snapshot of a month. Everybody is a visitor from abroad as well, which only `inbound` reads; and moved from Bolton to Bury
/// six months ago, which only `migration` reads.
fn widened(instance: &Instance, period: Period) -> Snapshot {
    let mut snapshot = Vault::open(instance).unwrap().snapshot(period).unwrap();
    snapshot.stays.guests = (0..snapshot.persons).map(|it| (it, 208)).collect();
    let first_of =
        |district| snapshot.geography.sectors.iter().position(|it| it.code.starts_with(district));
    let towns = ["BL9 ", "BL1 "].map(|it| u16::try_from(first_of(it).unwrap()).unwrap());
    let home = |months_ago| EarlierHome {
        months_ago,
        rank: 0,
        sector: towns[usize::from(months_ago / 6)],
    };
    let rows =
        || (0..snapshot.persons).flat_map(|person| (1..12).map(move |it| (person, home(it))));
    let path = tempfile::tempdir_in(&instance.root).unwrap().keep().join("homes.parquet");
    let mut table =
        TableWriter::with_key("homes.parquet", path.clone(), &homes::COLUMNS, None).unwrap();
    let columns: Vec<ArrayRef> = vec![
        Arc::new(UInt32Array::from_iter_values(rows().map(|it| it.0))),
        Arc::new(UInt16Array::from_iter_values(rows().map(|it| it.1.sector))),
        Arc::new(UInt8Array::from_iter_values(rows().map(|it| it.1.slot()))),
    ];
    table.write(columns).and_then(|()| table.finish()).unwrap();
    snapshot.stays.earlier_homes = vec![path];
    snapshot
}

fn edit(path: &Path, from: &str, to: &str) {
    let text = fs::read_to_string(path).unwrap();
    assert!(text.contains(from), "{from}");
    fs::write(path, text.replace(from, to)).unwrap();
}

/// Gives two rows in three the place of the first row, so that some cells are published and others are suppressed.
fn crowd(path: &Path, columns: &[usize]) {
    let text = fs::read_to_string(path).unwrap();
    let mut rows: Vec<Vec<&str>> = text.lines().map(|it| it.split(',').collect()).collect();
    let first = rows[1].clone();
    for (_, row) in rows.iter_mut().enumerate().filter(|it| it.0 % 3 > 0) {
        for &column in columns {
            row[column] = first[column];
        }
    }
    fs::write(path, rows.iter().map(|it| it.join(",") + "\n").collect::<String>()).unwrap();
}

/// Adds a cell in Halifax, which is a journey away from Bolton.
fn add_far_cell(path: &Path) {
    let text = fs::read_to_string(path).unwrap();
    let rest = text.lines().nth(1).unwrap().splitn(4, ',').last().unwrap();
    fs::write(path, format!("{text}{FAR_CELL},53.72,-1.86,{rest}\n")).unwrap();
}

/// The policy with one product alone, after a change to its file.
pub fn policy_of(product: &str, change: impl Fn(String) -> String) -> Policy {
    let folder = TempDir::new().unwrap();
    let read = |name: &str| fs::read_to_string(WORLDS.instance.policy_dir().join(name)).unwrap();
    let (main, file) = (read("policy.toml"), format!("{product}.toml"));
    let head = main.split_once("\n[products]").unwrap().0;
    fs::write(
        folder.path().join("policy.toml"),
        format!("{head}\n[products]\n{product} = {file:?}\n"),
    )
    .unwrap();
    // `displacement` has no tables without places.
    let homes = WORLDS.policy.outline("residents", WORLDS.whole.period, None).unwrap().codes;
    let districts: Vec<_> = homes.list(Dimension::District).labels().iter().take(50).collect();
    let text = read(&file);
    let listed = text.replace("places = []", &format!("places = {districts:?}"));
    let text = if product == "displacement" { listed } else { text };
    fs::write(folder.path().join(&file), change(text)).unwrap();
    Policy::read_folder(folder.path(), &WORLDS.whole.geography).unwrap()
}

/// Removes the rows of the extreme person who never moves.
fn remove_steady(path: &Path) {
    let text = fs::read_to_string(path).unwrap();
    let others = text.split_inclusive('\n').filter(|it| !it.contains("0010199999990"));
    fs::write(path, others.collect::<String>()).unwrap();
}

/// Adds a person with two SIMs and a record every ten minutes. With `moves` 0 all are at the busiest mast and three sites.
/// With 1 each is at another site, and by day every fourth is at another mast: a stay each.
fn add_extreme_person(raw: &Path, name: &str, moves: usize) {
    let read = |name: &str| fs::read_to_string(raw.join(name)).unwrap();
    let append = |name: &str, rows: &str| fs::write(raw.join(name), read(name) + rows).unwrap();
    let (customers, cells) = (read("customers.csv"), read("cells.csv"));
    let home = customers.lines().nth(1).unwrap().split(',').nth(4).unwrap();
    let masts = cells.lines().skip(1).filter_map(|it| it.split(',').next());
    let masts: Vec<&str> = masts.filter(|cell| *cell != FAR_CELL).collect();
    let sites = &SiteList::built_in().sites;
    let ids = [1, 2].map(|it| format!("001019999999{moves}0{it}"));
    for id in &ids {
        append(
            "customers.csv",
            &format!("{id},{name},F,1990,{home},contract,2014-01-01,,true,false,true,phone\n"),
        );
    }
    for day in 0..usize::from(DAYS) {
        let (mut events, mut web) = (String::new(), String::new());
        for step in (0..144).map(|it| day * 144 + it) {
            let (id, time) = (&ids[step % 2], START_MS + step * 600_000);
            let mast =
                masts[if step % 144 < 36 { 0 } else { moves * (step / 4) * 7 % masts.len() }];
            // The one who moves has a day out, and spends the second night abroad.
            let (cell, country) = match (moves, step) {
                (1, 72..102) => (FAR_CELL, 1),
                (1, 144..180) => ("", 208),
                _ => (mast, 1),
            };
            let kind = ["call_mt", "sms_mo", "data_start"][step % 3];
            writeln!(events, "{id},{time},{kind},{cell},60,900000000,{country},1").unwrap();
            let site = &sites[step % if moves == 0 { 3 } else { sites.len() }].domain;
            writeln!(web, "{time},{id},{site},sni,100000,3000,{mast}").unwrap();
        }
        append(&format!("events/2026-10-{:02}.csv", day + 1), &events);
        append(&format!("web/2026-10-{:02}.csv", day + 1), &web);
    }
}
