//! The geographies that `init` offers, from their files to their figures.

use std::fmt::Write;
use std::fs;

use reference::Point;
use serde_json::{Value, json};

use crate::World;

/// The middle of the hexagons; those around it have numbers above 65,535.
const CENTRE: (f64, f64) = (53.4794, -2.2453);

/// 5 October 2026, 00:00 UTC, in milliseconds.
const MONDAY: u64 = 1_791_158_400_000;

/// The place so many metres east and north of another.
fn beside((lat, lon): (f64, f64), east: f64, north: f64) -> (f64, f64) {
    (lat + north / 111_195.0, lon + east / 111_195.0 / lat.to_radians().cos())
}

fn metres(one: (f64, f64), other: (f64, f64)) -> f64 {
    Point::new(one.0, one.1).distance_m(Point::new(other.0, other.1))
}

/// `side`² places around a centre, in rows that are shifted against each other.
fn grid(centre: (f64, f64), side: i32, step: f64) -> Vec<(f64, f64)> {
    let place = |it: i32| {
        let (column, row) = (f64::from(it % side - side / 2), it / side - side / 2);
        beside(centre, step * (column + f64::from(row % 2) / 2.0), step * f64::from(row) * 0.866)
    };
    (0..side * side).map(place).collect()
}

/// Loads a day on which each person lives at a postcode of their own and stays at a place, seen by its nearest mast.
fn load(
    world: &World,
    masts: &[(f64, f64)],
    people: &[[(f64, f64); 2]],
    more: &[(&str, String)],
) -> serde_json::Value {
    let mut cells = "cell_id,latitude,longitude,valid_date_start,valid_date_end\n".to_owned();
    for (at, (lat, lon)) in masts.iter().enumerate() {
        writeln!(cells, "c{at},{lat},{lon},2019-01-01,").unwrap();
    }
    let mut postcodes = "pcds,lat,long\n".to_owned();
    let mut events = "subscriber_id,event_time,cell_id,type,volume_down,mcc\n".to_owned();
    let mut record = "subscriber_id,account_id,gender,birth_year,postcode,start_date,end_date,user_is_holder,opt_out,\
                      consent_vas,sim_role\n"
        .to_owned();
    for (it, [home, place]) in (0_u64..).zip(people) {
        writeln!(postcodes, "P{it},{},{}", home.0, home.1).unwrap();
        writeln!(record, "00101{it:010},A{it},F,1970,P{it},2018-03-01,,true,false,true,phone")
            .unwrap();
        let near = masts.iter().map(|it| metres(*it, *place)).enumerate();
        let mast = near.min_by(|one, other| one.1.total_cmp(&other.1)).unwrap().0;
        for hour in [10, 11] {
            writeln!(
                events,
                "00101{it:010},{},c{mast},data_start,0,1",
                MONDAY + 3_600_000 * hour + it % 60_000
            )
            .unwrap();
        }
    }
    let files = [
        ("cells.csv", cells),
        ("postcodes.csv", postcodes),
        ("customers.csv", record),
        ("events/2026-10-05.csv", events),
        ("_SUCCESS", String::new()),
    ];
    fs::create_dir_all(world.path("raw/events")).unwrap();
    for (name, text) in files.iter().chain(more) {
        fs::write(world.path("raw").join(name), text).unwrap();
    }
    world.keep_everything();
    world.data(&["ingest", "raw"])
}

fn rows(world: &World, sql: &str) -> Vec<Value> {
    world.data(&["query", sql])["rows"].as_array().unwrap().clone()
}

/// Whether a figure is within a fifth of the truth.
fn is_near(figure: &Value, truth: usize) -> bool {
    (figure.as_f64().unwrap() / f64::from(u32::try_from(truth).unwrap()) - 1.0).abs() < 0.2
}

#[test]
fn a_retail_park_is_counted_among_more_hexagons_than_sixteen_bits_number() {
    let world = World::new();
    world.json(&[
        "init",
        "data",
        "--fixed-prices",
        "--geography",
        "h3",
        "--circle",
        "53.4794,-2.2453,50000",
    ]);
    let land = vault::Vault::open(&vault::instance::Instance::open(&world.path("data")).unwrap())
        .unwrap()
        .geography()
        .unwrap();
    let centre = land.sectors[70_021..]
        .iter()
        .map(|it| (it.lat, it.lon))
        .find(|it| metres(*it, CENTRE) < 45_000.0)
        .unwrap();
    let atlas = reference::Atlas::new(&land);
    // Everybody lives in one hexagon outside the park; the crowd thins out around it.
    let home = beside(centre, 1_500.0, 0.0);
    let crowd = grid(centre, 60, 20.0).into_iter().filter(|it| metres(*it, centre) < 500.0);
    let people: Vec<_> = crowd.chain(grid(centre, 80, 25.0)).map(|it| [home, it]).collect();
    let hexagon = |it: (f64, f64)| &land.sectors[atlas.position(it.0, it.1).unwrap()].code;
    let census = grid(centre, 30, 300.0).into_iter().filter(|it| metres(*it, centre) > 800.0);
    let census: std::collections::BTreeSet<String> =
        census.map(|it| format!("{},200\n", hexagon(it))).collect();
    let census = "h3_9,people\n".to_owned() + &census.into_iter().collect::<String>();
    load(&world, &grid(centre, 9, 400.0), &people, &[("population.csv", census)]);

    let homes = rows(
        &world,
        "SELECT h3_9, COUNT(DISTINCT subscriber_id) AS n FROM subscriber GROUP BY h3_9",
    );
    assert_eq!((homes.len(), &homes[0]["h3_9"]), (1, &json!(hexagon(home))));
    assert!(is_near(&homes[0]["n"], people.len()), "{homes:?}");
    let stays = rows(
        &world,
        "SELECT h3_6, COUNT(DISTINCT subscriber_id) AS n FROM stay WHERE segment <> 'resident' GROUP BY h3_6 ORDER BY n DESC",
    );
    let own =
        land.number(atlas.position(centre.0, centre.1).unwrap(), reference::Level::Lad).unwrap();
    assert_eq!(stays[0]["h3_6"], json!(land.lads[own].code));

    let circle = format!("{},{},500", centre.0, centre.1);
    let refusal = world.refused(&["zones", "add", "park", "--circle", &circle], 3, "P40");
    assert!(refusal.contains("--venue"), "{refusal}");
    let added = world.data(&["zones", "add", "park", "--circle", &circle, "--venue"]);
    assert!((0.55..0.85).contains(&added[0]["resolved"]["of_crowd"].as_f64().unwrap()), "{added}");
    let counted = rows(
        &world,
        "SELECT COUNT(DISTINCT subscriber_id) AS n FROM zone_presence WHERE zone = 'park'",
    );
    let truth = people.iter().filter(|it| metres(it[1], centre) < 500.0).count();
    // Each group is counted about as `zones add` said, which knows the masts' areas and not the model of places.
    let dense = people.len() - 80 * 80;
    let said = [("of_crowd", dense), ("of_even", truth - dense)].map(|it| {
        added[0]["resolved"][it.0].as_f64().unwrap() * f64::from(u32::try_from(it.1).unwrap())
    });
    assert!(
        (counted[0]["n"].as_f64().unwrap() / (said[0] + said[1]) - 1.0).abs() < 0.15,
        "{counted:?} {said:?}"
    );

    let (lat, lon) = beside(centre, 2_500.0, 0.0);
    world.data(&["zones", "add", "town", "--circle", &format!("{lat},{lon},900"), "--snap"]);
    for together in ["", "WHERE zone IN ('park', 'town')", "GROUP BY ROLLUP (zone)"] {
        let sql = format!("SELECT COUNT(DISTINCT subscriber_id) FROM zone_presence {together}");
        assert!(world.refused(&["query", &sql], 3, "P40").contains("`park` is a venue"));
    }
    assert!(
        !rows(
            &world,
            "SELECT zone, COUNT(DISTINCT subscriber_id) FROM zone_presence GROUP BY zone"
        )
        .is_empty()
    );
}

/// Files with the columns of the ONS's lookup and centroids, and of Scotland's lookup.
fn offices(world: &World) -> [&'static str; 4] {
    let files = [
        (
            "lookup.csv",
            "\u{feff}OA21CD,LSOA11CD,LSOA21CD,LSOA21NM,MSOA21CD,MSOA21NM,LAD22CD,LAD22NM\n\
             E00000001,E01999991,E01000001,Manchester 1A,E02000001,Manchester 1,E08000003,Manchester\n\
             E00000002,E01999991,E01000001,Manchester 1A,E02000001,Manchester 1,E08000003,Manchester\n\
             E00000003,E01999991,E01000002,Manchester 2A,E02000002,Manchester 2,E08000003,Manchester\n",
        ),
        (
            "centroids.csv",
            "FID,LSOA21CD,age_16_24,x,y\n1,E01000001,a,383819,398052\n2,E01000002,b,386000,398052\n",
        ),
        (
            "scotland.csv",
            "DZ2011_Code,DZ2011_Name,IZ2011_Code,IZ2011_Name,LA_Code\nS01000001,Leith - 01,S02000001,Leith,S12000036\n",
        ),
        (
            "zones.geojson",
            r#"{"type":"FeatureCollection","features":[{"type":"Feature","properties":{"DataZone":"S01000001"},
            "geometry":{"type":"Polygon","coordinates":[[[-3.18,55.97],[-3.17,55.97],[-3.17,55.98],[-3.18,55.97]]]}}]}"#,
        ),
    ];
    for (name, text) in files {
        fs::write(world.path(name), text).unwrap();
    }
    files.map(|it| it.0)
}

#[test]
fn census_areas_come_from_their_offices_files_and_name_the_columns() {
    let world = World::new();
    let (files, init) =
        (offices(&world), ["init", "data", "--fixed-prices", "--geography", "census", "--zones"]);
    let gap = world.refused(&[&init[..], &files[..3]].concat(), 1, "I58");
    assert!(
        gap.contains("where the LSOA `S01000001` lies") && !world.path("data").exists(),
        "{gap}"
    );
    world.json(&[&init[..], &files].concat());
    assert!(
        fs::read_to_string(world.path("data/policy/residents.toml"))
            .unwrap()
            .contains("by = [\"lsoa\"")
    );
    let east = beside(CENTRE, 2_200.0, 0.0);
    load(
        &world,
        &[CENTRE, east],
        &[vec![[CENTRE; 2]; 2_000], vec![[east; 2]; 1_000]].concat(),
        &[],
    );
    let released = world.data(&["release", "run", "residents", "--period", "2026-10"]);
    let folder = world.path("data/releases").join(released[0]["id"].as_str().unwrap());
    assert!(fs::read_to_string(folder.join("data.csv")).unwrap().starts_with("level,lsoa,msoa,"));
    let own =
        rows(&world, "SELECT msoa, msoa_name, people FROM released.residents__msoa ORDER BY 1");
    assert_eq!(
        (&own[0]["msoa"], &own[1]["msoa_name"]),
        (&json!("E02000001"), &json!("Manchester 2"))
    );
    assert!(is_near(&own[0]["people"], 2_000) && is_near(&own[1]["people"], 1_000), "{own:?}");
    let leith = rows(&world, "SELECT level, parent, region FROM dim_area WHERE name = 'Leith'");
    assert_eq!(leith, [json!({ "level": "msoa", "parent": "S12000036", "region": "S92000003" })]);
    // The file's ranges allow for more than the noise.
    let policy = world.path("data/policy/policy.toml");
    let text = fs::read_to_string(&policy).unwrap();
    fs::write(
        policy,
        text.replace("\npresence = \"presence.toml\"", "\nvisitors = \"visitors.toml\""),
    )
    .unwrap();
    let product = "product = 'visitors'\npurpose = 'A test'\n[[family]]\nrows = ['present_in', 'segment']\ncontribution_bound = 1\n\
                   quality_rho = '0.001'\ndelta = '1e-13'\ntables = [{ name = 'segments', rho = '0.005' }]";
    fs::write(world.path("data/policy/visitors.toml"), product).unwrap();
    world.data(&["release", "run", "visitors", "--period", "2026-10"]);
    let largest = &rows(
        &world,
        "SELECT people, people_lo, people_range_lo AS lo FROM released.visitors WHERE segment = 'resident' ORDER BY 1 DESC LIMIT 1",
    )[0];
    assert!(largest["lo"].as_f64().unwrap() < largest["people_lo"].as_f64().unwrap(), "{largest}");
    // A folder has one system.
    world.refused(
        &["zones", "geography", "zones.geojson", "--sector", "DataZone", "--country", "DataZone:1"],
        1,
        "I45",
    );
}

#[test]
fn a_hierarchy_names_its_own_levels_unless_columns_have_those_names() {
    let world = World::new();
    fs::write(
        world.path("tracts.csv"),
        "GEOID;lat;lon\n35001000107;35,13;-106,53\n35043010503;35,31;-106,55\n",
    )
    .unwrap();
    let init = ["init", "data", "--geography", "hierarchy", "--zones", "tracts.csv", "--levels"];
    for levels in ["day=GEOID", "tract=GEOID,tract=GEOID:5", "home=GEOID", "tract=NONE"] {
        world.refused(&[&init[..], &[levels]].concat(), 1, "I58");
    }
    world.json(&[&init[..], &["tract=GEOID,county=GEOID:5,state=GEOID:2"]].concat());
    let list =
        String::from_utf8(world.run(&["--config", "data/quorate.toml", "zones", "export"]).stdout)
            .unwrap();
    assert!(list.contains("35043010503,sector,35043010503,35043,35,35.31,-106.55\n"), "{list}");
}

#[test]
fn centroids_may_be_points_and_tables_have_no_role_in_their_names() {
    let world = World::new();
    let [lookup, ..] = offices(&world);
    let points = r#"{"type":"FeatureCollection","crs":{"type":"name","properties":{"name":"EPSG:27700"}},"features":[
        {"type":"Feature","properties":{"LSOA21CD":"E01000001"},"geometry":{"type":"Point","coordinates":[383819,398052]}},
        {"type":"Feature","properties":{"LSOA21CD":"E01000002"},"geometry":{"type":"Point","coordinates":[386000,398052]}}]}"#;
    fs::write(world.path("points.geojson"), points).unwrap();
    world.json(&["init", "data", "--geography", "census", "--zones", lookup, "points.geojson"]);
    let instance = vault::instance::Instance::open(&world.path("data")).unwrap();
    let land = vault::Vault::open(&instance).unwrap().geography().unwrap();
    assert!(metres((land.sectors[0].lat, land.sectors[0].lon), CENTRE) < 200.0);
    let catchment = fs::read_to_string(world.path("data/policy/catchment.toml")).unwrap();
    assert!(catchment.contains(r#"name = "msoa_home_msoa""#), "{catchment}");
}

#[test]
fn a_national_list_loads_without_the_postcodes_of_other_regions_and_nations() {
    let world = World::new();
    let init = ["init", "data", "--fixed-prices", "--geography", "census", "--zones"];
    world.json(&[&init[..], &offices(&world)].concat());
    let mut list = "pcds , lsoa21cd, lat, long\nBT1 1AA,N21000001,55.9,-3.2\n".to_owned();
    for it in 0..100 {
        writeln!(list, "TR{it},E01999992,50.26,-5.05").unwrap();
        // A code of another year leaves it to the point.
        writeln!(list, "P{it},E01999991,53.4794,-2.2453").unwrap();
    }
    let report = load(&world, &[CENTRE], &[[CENTRE; 2]; 100], &[("postcodes.csv", list)]);
    let rows = &report["rows"]["postcodes"];
    assert_eq!([&rows["kept"], &rows["dropped"]["postcode_elsewhere"]], [100, 101]);
}
