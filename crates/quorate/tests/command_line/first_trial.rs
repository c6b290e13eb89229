//! From one file of events to figures by home, as docs/first-trial.md has it.

use std::collections::BTreeMap;
use std::fs;

use crate::World;

/// The published people of the newest release of a product, by table and the label in a column.
fn people(world: &World, product: &str, column: &str) -> BTreeMap<(String, String), u32> {
    world.data(&["release", "run", product, "--period", "2026-10", "--partial"]);
    let mut folders =
        fs::read_dir(world.path("data/releases")).unwrap().map(|it| it.unwrap().path());
    let folder =
        folders.find(|it| it.file_name().unwrap().to_string_lossy().starts_with(product)).unwrap();
    let rows = csv::Reader::from_path(folder.join("data.csv")).unwrap().into_deserialize();
    let cell = |row: BTreeMap<String, String>| {
        Some(((row["level"].clone(), row[column].clone()), row["people"].parse().ok()?))
    };
    rows.map(Result::unwrap).filter_map(cell).collect()
}

#[test]
fn events_alone_give_residents_by_their_night_homes_and_everybody_pays() {
    let world = World::new();
    fs::write(world.path("zones.csv"), "id,lat,lon\nhome,30.2,120.1\nwork,30.32,120.1\n").unwrap();
    let init = "init data --keys keys --geography hierarchy --zones zones.csv --levels tract=id --country China";
    world.json(&init.split(' ').collect::<Vec<_>>());
    let zone = vault::instance::Instance::open(&world.path("data")).unwrap().zone();
    assert_eq!(zone.to_offset(jiff::Timestamp::UNIX_EPOCH).seconds(), 8 * 3_600);
    world.keep_everything();
    let mut events = "UID,DAYS,TIMES,CELLLAT,CELLLNG\n".to_owned();
    for person in 0..4_000 {
        for (hour, lat) in [(1, 30.2013), (5, 30.2013), (10, 30.3187), (15, 30.3187), (22, 30.2013)]
        {
            events += &format!("{person},20261005,{hour}{:02}18,{lat},120.1021\n", person % 60);
        }
    }
    fs::write(world.path("day-2026-10-05.csv"), events).unwrap();
    world.data(&["mapping", "infer", "--write", "day-2026-10-05.csv"]);
    world.edit("data/mapping/events.toml", "# people", "people");
    world.edit("data/mapping/events.toml", "only = \"\"", "only = \"the test\"");
    world.data(&["ingest", "day-2026-10-05.csv"]);

    let residents = people(&world, "residents", "tract");
    let of = |tract: &str| residents.get(&("tract".to_owned(), tract.to_owned()));
    assert!(
        of("home").is_some_and(|it| it.abs_diff(4_000) < 700) && of("work").is_none(),
        "{residents:?}"
    );

    // A night home is no stratum: it can change without a new version of the homes.
    world.data(&[
        "query",
        "--fresh",
        "SELECT COUNT(DISTINCT subscriber_id) FROM subscriber WHERE tract = 'home'",
    ]);
    let instance = vault::instance::Instance::open(&world.path("data")).unwrap();
    let history = engine::run::read_ledger(&instance).unwrap();
    assert_eq!(history.charges().len(), 2);
    assert!(history.charges().iter().all(|it| it.charge.payers().is_none()));
}
