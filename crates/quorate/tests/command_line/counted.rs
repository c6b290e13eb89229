//! A city of two wards with 20,000 adults each, whose customers are of every kind, and people from outside it.

use std::collections::BTreeMap;
use std::fs;

use serde_json::json;

use crate::World;

/// Some customers who are alike. A SIM without a mast is dormant.
struct Group {
    people: u32,
    postcode: &'static str,
    born: &'static str,
    mast: &'static str,
}

const GROUPS: [Group; 9] = [
    Group { people: 5_000, postcode: "PW", born: "1980", mast: "west" },
    Group { people: 2_000, postcode: "PW", born: "1980", mast: "" },
    Group { people: 1_000, postcode: "PW", born: "2015", mast: "west" },
    Group { people: 2_500, postcode: "PE", born: "1980", mast: "east" },
    Group { people: 1_500, postcode: "", born: "1980", mast: "east" },
    Group { people: 2_000, postcode: "", born: "", mast: "east" },
    Group { people: 1_000, postcode: "", born: "", mast: "" },
    Group { people: 1_500, postcode: "", born: "1980", mast: "fringe" },
    Group { people: 1_500, postcode: "", born: "1980", mast: "village" },
];

fn city() -> World {
    let world = World::new();
    let ward = |code: &str, west: f64| {
        let ring =
            [[west, 53.77], [west + 0.1, 53.77], [west + 0.1, 53.83], [west, 53.83], [west, 53.77]];
        json!({ "type": "Feature", "properties": { "id": code, "town": "T" }, "geometry": { "type": "Polygon", "coordinates": [ring] } })
    };
    fs::create_dir_all(world.path("raw/events")).unwrap();
    let write = |file: &str, text: &str| fs::write(world.path(file), text).unwrap();
    write(
        "city.geojson",
        &json!({ "type": "FeatureCollection", "features": [ward("W", -1.6), ward("E", -1.5)] })
            .to_string(),
    );
    let init = "init data --keys keys --geography hierarchy --zones city.geojson --levels block=id,ward=id,town=town --country GB --preset wide";
    world.json(&init.split(' ').collect::<Vec<_>>());
    world.keep_everything();
    world.edit("data/mapping/customers.toml", "# adults_only", "adults_only");
    write("raw/postcodes.csv", "postcode,sector\nPW,W\nPE,E\n");
    write("raw/population.csv", "zone,people\nW,20000\nE,20000\n");
    // The fringe is 2 km beyond the border, and the village 25.
    write(
        "raw/cells.csv",
        "cell_id,latitude,longitude,valid_date_start,valid_date_end\nwest,53.8,-1.58,,\neast,53.8,-1.41,,\nfringe,53.8,-1.37,,\nvillage,54.05,-1.55,,\n",
    );
    let mut customers = "subscriber_id,account_id,gender,birth_year,postcode,start_date,end_date,user_is_holder,opt_out,consent_vas,sim_role\n".to_owned();
    let mut events = "subscriber_id,event_time,cell_id,mcc\n".to_owned();
    for (number, Group { postcode, born, mast, .. }) in
        (0_u64..).zip(GROUPS.iter().flat_map(|group| (0..group.people).map(move |_| group)))
    {
        customers += &format!(
            "sim{number},a{number},F,{born},{postcode},2020-01-01,,true,false,true,phone\n"
        );
        for hour in [2, 6, 11, 12, 14, 19, 22].into_iter().filter(|_| !mast.is_empty()) {
            let mast = if ["fringe", "village"].contains(mast) && (11..=14).contains(&hour) {
                "west"
            } else {
                mast
            };
            // Monday, 5 October 2026, from local midnight.
            events += &format!(
                "sim{number},{},{mast},1\n",
                1_000 * (1_791_154_800 + 3_600 * hour + number % 1_800)
            );
        }
    }
    write("raw/customers.csv", &customers);
    write("raw/events/2026-10-05.csv", &events);
    write("raw/_SUCCESS", "");
    world.data(&["ingest", "raw"]);
    world
}

/// The second column of an answer by its first.
fn ask(world: &World, flags: &[&str], sql: &str) -> BTreeMap<String, f64> {
    let output =
        world.run(&[&["--config", "data/quorate.toml", "query", "--csv"], flags, &[sql]].concat());
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let rows = csv::Reader::from_reader(&output.stdout[..]).into_records().map(Result::unwrap);
    rows.filter_map(|row| Some((row[0].to_owned(), row[1].parse().ok()?))).collect()
}

#[test]
fn every_table_is_weighted_by_the_people_whom_it_counts_and_outsiders_only_visit() {
    let world = city();
    let release =
        |product| world.data(&["release", "run", product, "--period", "2026-10", "--partial"]);
    release("residents");
    let check = |flags: &[&str], sql: &str, expected: [f64; 2], within: f64| {
        let found = ask(&world, flags, sql);
        for (ward, expected) in ["W", "E"].into_iter().zip(expected) {
            assert!(
                (found.get(ward).unwrap_or(&0.0) - expected).abs() < within,
                "{sql}: {found:?}"
            );
        }
    };
    check(
        &[],
        "SELECT ward, people FROM released.residents WHERE level = 'ward'",
        [7_000.0, 4_000.0],
        450.0,
    );
    // The estimate has the 2,000 of unknown age too, in the ward where they live.
    let residents = world.data(&[
        "estimate",
        "residents",
        "--place",
        "W,E",
        "--by",
        "place",
        "--basis",
        "customers",
    ]);
    let estimates = residents["estimates"].as_array().unwrap();
    let found: Vec<f64> =
        estimates.iter().map(|estimate| estimate["value"].as_f64().unwrap()).collect();
    assert!(
        (found[0] - 6_000.0).abs() < 600.0 && (found[1] - 7_000.0).abs() < 600.0,
        "{residents}"
    );
    // A question about one gender uses the model's prior. What so few people teach it is noisy, and can lose a third of these.
    let people = "SELECT v.district, COUNT(DISTINCT subscriber_id) FROM stay v JOIN subscriber USING (subscriber_id) \
                  WHERE gender = 'F' AND segment";
    check(&[], &format!("{people} <> 'resident' GROUP BY 1"), [3_000.0, 0.0], 800.0);
    // The children are not among them, whatever is attested.
    check(&[], &format!("{people} = 'resident' GROUP BY 1"), [5_000.0, 6_000.0], 800.0);
    release("visitors");
    // Noise is the same in an answer and in its weighted form, so their quotient is the weight.
    for (sql, counted) in [
        ("SELECT home_district, COUNT(*) FROM routine GROUP BY 1", [5_000.0, 6_000.0]),
        (
            "SELECT district, COUNT(*) FROM subscriber WHERE gender = 'F' GROUP BY 1",
            [7_000.0, 2_500.0],
        ),
    ] {
        let [customers, adults] = [&[][..], &["--weighted"]].map(|flags| ask(&world, flags, sql));
        for (ward, counted) in ["W", "E"].into_iter().zip(counted) {
            let found = 20_000.0 * customers[ward] / adults[ward];
            assert!(
                (found - counted).abs() < 450.0,
                "{sql}: {ward} is weighted as {found} customers"
            );
        }
    }
}
