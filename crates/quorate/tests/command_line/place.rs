//! Products of place on records that are written by hand, so that every figure is known.

#[path = "place/counts.rs"]
mod counts;
#[path = "place/crowds.rs"]
mod crowds;
#[path = "place/network.rs"]
mod network;
#[path = "place/partners.rs"]
mod partners;
#[path = "place/pools.rs"]
mod pools;
#[path = "place/tourism.rs"]
mod tourism;
#[path = "place/week.rs"]
mod week;

use std::collections::BTreeMap;
use std::fmt::Write;
use std::fs;
use std::path::PathBuf;

use jiff::ToSpan;
use jiff::civil::{Date, date};
use serde_json::json;

use crate::World;

/// A postcode and a cell in each of Manchester (E08000003), Leeds (E08000035) and Bristol (E06000023).
const TOWNS: [(&str, &str); 3] =
    [("M1 1AE", "53.4808,-2.2374"), ("LS1 4AP", "53.7965,-1.5478"), ("BS1 4DJ", "51.4520,-2.5970")];

/// A data folder that keeps everything and lists one product.
fn world(product: &str) -> World {
    let world = World::new();
    world.json(&["init", "data", "--fixed-prices"]);
    world.keep_everything();
    let listed = "residents = \"residents.toml\"\npresence = \"presence.toml\"\nweb_audience = \"web_audience.toml\"\n";
    world.edit("data/policy/policy.toml", listed, &format!("{product} = \"{product}.toml\"\n"));
    world
}

/// An event: the person, the hour in UTC, the town, and `type,volume_down,mcc`.
type Event = (u32, i64, usize, &'static str);

/// Loads one day; all customers have their address in the first town.
fn load(world: &World, day: Date, customers: u32, events: impl Iterator<Item = Event>) {
    world.data(&["ingest", write(world, day, customers, events).to_str().unwrap()]);
}

/// Writes the files of that day; returns their folder.
fn write(world: &World, day: Date, customers: u32, events: impl Iterator<Item = Event>) -> PathBuf {
    let folder = world.path(&format!("raw-{day}"));
    fs::create_dir_all(folder.join("events")).unwrap();
    let mut cells = "cell_id,latitude,longitude,valid_date_start,valid_date_end\n".to_owned();
    TOWNS
        .iter()
        .enumerate()
        .for_each(|(at, it)| writeln!(cells, "c{at},{},2019-01-01,", it.1).unwrap());
    let mut record = "subscriber_id,account_id,gender,birth_year,postcode,start_date,end_date,user_is_holder,opt_out,\
                      consent_vas,sim_role\n"
        .to_owned();
    for it in 0..customers {
        writeln!(
            record,
            "00101{it:010},A{it},F,1970,{},2018-03-01,,true,false,true,phone",
            TOWNS[0].0
        )
        .unwrap();
    }
    let midnight =
        day.to_datetime(jiff::civil::Time::MIN).duration_since(date(1970, 1, 1).into()).as_secs();
    let mut rows = "subscriber_id,event_time,cell_id,type,volume_down,mcc\n".to_owned();
    for (person, hour, town, rest) in events {
        let time = (midnight + 3_600 * hour + i64::from(person % 60)) * 1_000;
        writeln!(rows, "00101{person:010},{time},c{town},{rest}").unwrap();
    }
    let names = "name,latitude,longitude\nPiccadilly Gardens,53.4808,-2.2374\n".to_owned();
    let files = [
        ("cells.csv", cells),
        ("customers.csv", record),
        ("names.csv", names),
        ("_SUCCESS", String::new()),
    ];
    for (name, text) in files.into_iter().chain([(format!("events/{day}.csv").as_str(), rows)]) {
        fs::write(folder.join(name), text).unwrap();
    }
    folder
}

/// A night in a town.
fn night(person: u32, town: usize) -> [Event; 2] {
    [0, 5].map(|hour| (person, hour, town, "data_start,0,1"))
}

/// Releases a product; returns the rows of one of its files.
fn release(
    world: &World,
    (product, period): (&str, &str),
    file: &str,
) -> Vec<BTreeMap<String, String>> {
    let released = world.data(&["release", "run", product, "--period", period]);
    let path = world.path("data/releases").join(released[0]["id"].as_str().unwrap()).join(file);
    csv::Reader::from_path(path).unwrap().deserialize().map(Result::unwrap).collect()
}

/// Checks a published figure against the truth, by three times its interval: the noise is the system's.
fn check(row: &BTreeMap<String, String>, column: &str, truth: f64) {
    let [value, low, high] =
        ["", "_lo", "_hi"].map(|it| row[&format!("{column}{it}")].parse::<f64>().unwrap());
    // A sum that was raised to its people lies off the middle of its interval.
    assert!((2.0 * low - high..=2.0 * high - low).contains(&truth), "{truth}: {row:?}");
    assert!((value - truth).abs() < truth / 2.0, "{truth}: {row:?}");
}

fn published(rows: Vec<BTreeMap<String, String>>) -> Vec<BTreeMap<String, String>> {
    rows.into_iter().filter(|it| it["people"].parse::<u32>().is_ok()).collect()
}

#[test]
fn migration_counts_who_moved_between_two_half_years_and_charges_all_twelve_months() {
    let world = world("migration");
    let arguments = ["release", "run", "migration", "--period", "2026-06"];
    assert!(world.refused(&["policy", "check"], 3, "P03").contains("link_months"));
    world.edit("data/policy/policy.toml", "# link_months", "link_months");
    for month in 0..12 {
        // 900 move to Leeds at the turn of the year, 900 spend two months in Bristol, and 30 move there.
        let town = move |person| match (person, month) {
            (0..900, 6..) => 1,
            (900..1_800, 7..=8) | (1_800..1_830, 6..) => 2,
            _ => 0,
        };
        let day = date(2025, 7, 15) + month.months();
        load(&world, day, 2_000, (0..2_000).flat_map(|it| night(it, town(it))));
        if month == 5 {
            let early =
                world.refused(&["release", "run", "migration", "--period", "2025-12"], 1, "I53");
            assert!(early.contains("has those of 5"), "{early}");
        }
    }
    // Somebody who comes late, when the stays of May are gone, changes nothing for the others.
    let late = fs::read_to_string(world.path("raw-2026-06-15/customers.csv")).unwrap()
        + "001019999999999,B1,F,1970,M1 1AE,2018-03-01,,true,false,true,phone\n";
    fs::write(world.path("customers.csv"), late).unwrap();
    world.data(&["keys", "destroy", "2026-05", "--yes", "--clock-is-right"]);
    world.data(&["ingest", "--period", "2026-06", "customers.csv"]);
    assert!(
        String::from_utf8(world.run(&["--config", "data/quorate.toml", "text", "dpia"]).stdout)
            .unwrap()
            .contains("for 13 months")
    );
    let [moved] = &published(release(&world, ("migration", "2026-06"), "data.csv"))[..] else {
        panic!()
    };
    assert_eq!([&moved["origin_lad"], &moved["destination_lad"]], ["E08000003", "E08000035"]);
    check(moved, "people", 900.0);
    world.data(&arguments);
    assert_eq!(spent_by_month(&world), ["0.001"; 12], "once, although it was run twice");
    assert_eq!(world.data(&["ledger", "verify"])["holds"], true);
    let is_restored = testkit::has("strace");
    if is_restored {
        restore_a_backup_with_unused_look_backs(&world);
    }
    // The homes that they left turn out to be a prison.
    world.data(&["sensitive", "add", TOWNS[0].1]);
    world.data(&[&arguments[..], &["--correct", "--reason", "a prison"]].concat());
    assert!(published(release(&world, ("migration", "2026-06"), "data.csv")).is_empty());
    // This correction has the plan of the killed run, whose look-backs in the backup have paid for a release already.
    let spent = if is_restored { "0.004" } else { "0.002" };
    assert_eq!(spent_by_month(&world), [spent; 12], "each release is charged to each month");
}

fn spent_by_month(world: &World) -> Vec<String> {
    let budget = world.data(&["ledger", "budget"]);
    let months = budget.as_array().unwrap().iter();
    months.map(|month| month["spent"]["rho"].as_str().unwrap().to_owned()).collect()
}

/// A run is killed among its look-back charges, backed up and finished; then the backup is restored, and it runs again.
fn restore_a_backup_with_unused_look_backs(world: &World) {
    let again =
        ["release", "run", "migration", "--period", "2026-06", "--correct", "--reason", "a drill"];
    let months_at = |rho: &str| spent_by_month(world).iter().filter(|spent| *spent == rho).count();
    let mut killed = std::process::Command::new("strace");
    killed
        .args(["-f", "-e", "inject=write,pwrite64:signal=KILL:when=7", "-P"])
        .arg(world.path("data/ledger/entries.log"));
    killed.arg(env!("CARGO_BIN_EXE_quorate")).args(again).current_dir(world.path("data"));
    assert!(!killed.env("XDG_STATE_HOME", world.path("state")).output().unwrap().status.success());
    assert!((1..11).contains(&months_at("0.002")));
    world.data(&["backup", "copy"]);
    world.data(&again);
    assert_eq!(months_at("0.002"), 12);
    fs::remove_dir_all(world.path("data")).unwrap();
    let keys = fs::read_dir(world.path("state/quorate")).unwrap().next().unwrap().unwrap().path();
    world.data(&[
        "restore",
        "copy",
        "data",
        "--keys",
        keys.to_str().unwrap(),
        "--reason",
        "a drill",
        "--anchor-is-newest",
    ]);
    world.data(&again);
    assert_eq!(months_at("0.003"), 12, "three releases stand");
}

#[test]
fn a_series_without_a_new_day_stands_whatever_its_price_is_now() {
    let world = world("daily_presence");
    world.edit("data/policy/policy.toml", "coverage = []", "coverage = [\"M\"]");
    load(&world, date(2026, 3, 1), 100, (0..100).flat_map(|it| night(it, 0)));
    let run = || {
        let id = world.data(&["release", "run", "daily_presence", "--period", "2026-03"])[0]["id"]
            .take();
        (id, world.data(&["ledger", "budget"])[0]["spent"].take())
    };
    let first = run();
    world.edit("data/policy/daily_presence.toml", "0.012", "0.011");
    assert_eq!(run(), first);
}

#[test]
fn homes_follow_no_recycled_number_and_a_request_says_which_months_it_missed() {
    let world = world("migration");
    world.edit("data/policy/policy.toml", "# link_months", "link_months");
    for day in [date(2026, 3, 15), date(2026, 4, 15)] {
        let folder = write(&world, day, 200, (0..200).flat_map(|it| night(it, 1)));
        let path = folder.join("customers.csv");
        // Without an account, the first number is new since 10 March. The second one changes with the month.
        let record = fs::read_to_string(&path).unwrap();
        let record = record.replace(",A0,F,1970,M1 1AE,2018-03-01", ",,F,1970,M1 1AE,2026-03-10");
        let second = format!("00101{:010},A1,", if day.month() == 3 { 1 } else { 999 });
        fs::write(path, record.replace("001010000000001,A1,", &second)).unwrap();
        world.data(&["ingest", folder.to_str().unwrap()]);
    }
    let request = |kind: &str, person: u32| {
        fs::write(world.path("id.txt"), format!("00101{person:010}")).unwrap();
        let mut command =
            world.command(&["--json", "--config", "data/quorate.toml", "subject", kind]);
        let output = command.stdin(fs::File::open(world.path("id.txt")).unwrap()).output().unwrap();
        serde_json::from_slice::<serde_json::Value>(&output.stdout).unwrap()
    };
    let homes = |person| request("export", person)["periods"][1][1]["earlier_homes"].take();
    assert_eq!(
        [0, 2].map(|it| homes(it).as_object().is_some_and(|it| !it.is_empty())),
        [false, true]
    );
    let receipt = request("erase", 1);
    assert_eq!(receipt["periods"], json!(["2026-03"]));
    assert!(receipt["effect"].to_string().contains("not in the records of 2026-04"));
    fs::write(world.path("opt_out.csv"), "subscriber_id\n001010000000002\n").unwrap();
    world.data(&["ingest", "--period", "2026-03", "opt_out.csv"]);
    // April holds March's homes, so both objections must reach it: the first by the account.
    for person in [999, 2] {
        assert_eq!(request("status", person)["periods"][1], json!(["2026-04", "left_out"]));
    }
}

#[test]
fn sums_that_are_hidden_in_most_cells_are_named() {
    let world = world("activity");
    world.edit("data/mapping/events.toml", "# type = ", "type = ");
    world.edit("data/mapping/events.toml", "# bytes = ", "bytes = ");
    world.edit("data/policy/activity.toml", "calls_rho = \"0.002\"", "calls_rho = \"0.000001\"");
    load(&world, date(2026, 1, 15), 3_000, (0..3_000).map(|it| (it, 10, 0, "voice,0,1")));
    let release = ["release", "run", "activity", "--period", "2026-01"];
    let said = world.run(&[&["--config", "data/quorate.toml"][..], &release].concat()).stderr;
    assert!(String::from_utf8(said).unwrap().contains("`calls` is hidden in 1 of the 1 published"));
    // Another name would silently stand for quorate.toml.
    assert!(!world.run(&["--config", "data/other.toml", "config", "check"]).status.success());
}

#[test]
fn activity_sums_calls_texts_and_megabytes_with_the_people_who_used_each() {
    let world = world("activity");
    world.edit("data/mapping/events.toml", "# type = ", "type = ");
    world.edit("data/mapping/events.toml", "# bytes = ", "bytes = ");
    let day = |person| {
        let events =
            [(10, "voice,0,1"), (10, "voice,0,1"), (12, "sms,0,1"), (14, "data_start,3000000,1")];
        // Two calls in one second would be one event.
        events
            .into_iter()
            .enumerate()
            .map(move |(at, it)| (person, it.0 + i64::from(at == 1), 0, it.1))
    };
    load(&world, date(2026, 1, 15), 8_000, (0..8_000).flat_map(day));
    let rows = published(release(&world, ("activity", "2026-01"), "data.csv"));
    let cells: Vec<_> = rows
        .iter()
        .map(|it| format!("{} {} {}", it["level"], it["present_in"], it["hour"]))
        .collect();
    assert_eq!(cells, ["calls M1 10", "calls M1 11", "texts M1 12", "data M1 14"]);
    for (row, (column, truth)) in
        rows.iter().zip([("calls", 8e3), ("calls", 8e3), ("texts", 8e3), ("megabytes", 24e3)])
    {
        check(row, "people", 8e3);
        check(row, column, truth);
    }
    let released = world.data(&["release", "run", "activity", "--period", "2026-01"]);
    let page =
        world.path("data/releases").join(released[0]["id"].as_str().unwrap()).join("report.html");
    let page = fs::read_to_string(page).unwrap();
    assert!(page.contains("Piccadilly Gardens") && page.contains("Sums limit very active people"));
}

/// 9,000 people sleep in Manchester on two days. 4,000 of them are in Leeds on the first, 3,000 on both.
fn visitors_of_leeds(world: &World) {
    for (day, visitors) in [(14, 7_000), (15, 3_000)] {
        let in_leeds = |it| [12, 13].map(|hour| (it, hour, 1, "data_start,0,1"));
        let events = (0..9_000).flat_map(|it| night(it, 0)).chain((0..visitors).flat_map(in_leeds));
        load(world, date(2026, 2, day), 9_000, events);
    }
}

#[test]
fn a_single_district_has_its_people_and_their_frequencies_from_one_family() {
    let world = world("visitors");
    world.edit("data/policy/visitors.toml", "starts = 2", "starts = 2\nplaces = [\"LS1\"]");
    let listed = "visitors = \"visitors.toml\"\ncatchment = \"catchment.toml\"\n# Products of aud";
    world.edit(
        "data/policy/policy.toml",
        "visitors = \"visitors.toml\"\n# Products of aud",
        listed,
    );
    let menu = world.data(&["policy", "menu"]);
    let family = &menu["products"][0]["families"][0];
    assert_eq!(family["tables"], json!(["district", "district_segment", "district_frequency"]));
    let again = json!([{ "product": "catchment", "tables": ["district"], "rho": "0.0005" }]);
    assert_eq!(family["also_measured_by"], again);
    visitors_of_leeds(&world);
    let mut rows = published(release(&world, ("visitors", "2026-02"), "data.csv"));
    rows.retain(|it| it["level"] != "district_dwell");
    // Everybody is a visitor, so that segment would repeat its district. An empty frequency takes the smallest with it.
    let [all, new] = &rows[..] else { panic!("{rows:?}") };
    assert_eq!([&all["level"], &new["visit_frequency"]], ["district", "new"]);
    // The mast's tile gives some of them to other districts.
    let [all, new] = [all, new].map(|it| it["people"].parse::<f64>().unwrap());
    assert!(all > 3_500.0 && (new / all - 4.0 / 7.0).abs() < 0.05, "{new} of {all}");
}

#[test]
fn pairs_of_authorities_need_a_coverage_with_two_of_them() {
    let world = world("cross_visit");
    world.edit("data/policy/policy.toml", "coverage = []", "coverage = [\"ZE\"]");
    load(&world, date(2026, 2, 14), 100, (0..100).flat_map(|it| night(it, 0)));
    let plan = ["release", "plan", "cross_visit", "--period", "2026-02"];
    let refusal = world.refused(&plan, 3, "P03");
    assert!(refusal.contains("one value of also_in_lad, present_lad"), "{refusal}");
    assert!(refusal.contains("`coverage`"), "{refusal}");
}

#[test]
fn a_catchment_of_some_districts_has_no_base_and_says_whom_it_leaves_out() {
    let world = world("catchment");
    let path = world.path("data/policy/catchment.toml");
    let text = format!("places = [\"LS1\", \"M1\"]\n{}", fs::read_to_string(&path).unwrap());
    fs::write(&path, &text).unwrap();
    assert!(world.refused(&["policy", "check"], 3, "P03").contains("table `lad`"));
    fs::write(&path, text.rsplit_once("[[family]]").unwrap().0).unwrap();
    // The first 3,000 have no address, and no event that would show a home.
    let events = (3_000..9_000).flat_map(|person| night(person, 0));
    let folder = write(&world, date(2026, 2, 14), 9_000, events);
    let record = fs::read_to_string(folder.join("customers.csv")).unwrap();
    fs::write(folder.join("customers.csv"), record.replacen(TOWNS[0].0, "", 3_000)).unwrap();
    world.data(&["ingest", folder.to_str().unwrap()]);
    let said = |arguments: &[&str]| {
        let output = world.run(&[&["--config", "data/quorate.toml"], arguments].concat());
        String::from_utf8([output.stdout, output.stderr].concat()).unwrap()
    };
    assert!(said(&["policy", "check"]).contains("there is no penetration"));
    let notes = said(&["release", "run", "catchment", "--period", "2026-02"]);
    assert!(notes.contains("% of customers are in no table"), "{notes}");
    assert!(notes.contains("not measured and not charged: base"), "{notes}");
    let rows = release(&world, ("catchment", "2026-02"), "data.csv");
    assert!(rows.iter().all(|it| it["level"].starts_with("district")));
}

#[test]
fn a_table_of_pairs_lists_only_its_figures_and_every_reader_copes() {
    let world = world("trips");
    let rules = "floor = 50\nsubtraction = \"range_or_noise\"\nlist_pairs = \"published\"\n";
    world.edit("data/policy/policy.toml", "floor = 50\n", rules);
    // 3,000 go from Manchester to Leeds and stay there; 9 go to Bristol.
    let day = |person: u32| {
        let town = if person < 9 { 2 } else { 1 };
        [(0, 0), (5, 0), (7, 0), (11, town), (15, town), (23, town)]
            .map(|it| (person, it.0, it.1, "data_start,0,1"))
    };
    load(&world, date(2026, 3, 2), 3_009, (0..3_009).flat_map(day));
    let mut rows = release(&world, ("trips", "2026-03"), "data.csv");
    assert!(rows.iter().any(|it| it["level"] == "outflow" && it["status"] == "[c]"));
    rows.retain(|it| it["level"].starts_with("flow"));
    assert_eq!(published(rows.clone()), rows);
    let flow = rows
        .iter()
        .find(|it| it["origin_lad"] == "E08000003" && it["destination_lad"] == "E08000035");
    check(flow.unwrap(), "people", 3e3);
    let manifest = &world.data(&["release", "run", "trips", "--period", "2026-03"])[0];
    let table = &manifest["marginals"][0];
    assert_eq!(table["absent"]["by"], json!(["origin_lad", "destination_lad"]));
    assert!(table["cells_in_code_list"].as_u64() > Some(100_000));
    assert!(manifest["least_standard_error"]["any_group"].as_f64() > Some(3.0), "{manifest}");
    let asked = world.data(&["query", "SELECT COUNT(*) AS n FROM released.trips__flow"]);
    assert_eq!(asked["rows"][0]["n"], table["cells_released"]);
    let id = manifest["id"].as_str().unwrap();
    let licence = ["--licence", "CC0", "--licence-url", "https://example.org/licence"];
    world.data(&[&["release", "export", id, "--to", "out"][..], &licence].concat());
    let cube: serde_json::Value =
        serde_json::from_slice(&fs::read(world.path("out/json-stat/flow.json")).unwrap()).unwrap();
    let place = |key: &str| {
        let mut codes = cube["dimension"][key]["category"]["index"].as_array().unwrap().iter();
        u64::try_from(codes.position(|it| *it == *flow.unwrap()[key]).unwrap()).unwrap()
    };
    let size = |at: usize| cube["size"][at].as_u64().unwrap();
    let at = (place("origin_lad") * size(1) + place("destination_lad")) * size(2);
    assert_eq!(cube["value"][at.to_string()].to_string(), flow.unwrap()["people"]);
}

#[test]
fn home_agreement_counts_who_sleeps_at_the_address() {
    let world = world("home_agreement");
    load(
        &world,
        date(2026, 2, 15),
        6_000,
        (0..6_000).flat_map(|it| night(it, usize::from(it >= 4_000))),
    );
    let rows = published(release(&world, ("home_agreement", "2026-02"), "data.csv"));
    assert_eq!(
        rows.iter().map(|it| &it["home_agreement"]).collect::<Vec<_>>(),
        ["same sector", "elsewhere"]
    );
    check(&rows[0], "people", 4e3);
    check(&rows[1], "people", 2e3);
}

#[test]
fn a_market_share_scales_visitors_from_abroad_once() {
    let world = world("inbound");
    world.edit("data/mapping/events.toml", "[columns]", "keep_visitors = true\n[columns]");
    world.edit("data/policy/inbound.toml", "# market_share = 0.3", "market_share = 0.25");
    world.edit(
        "data/policy/inbound.toml",
        "# market_share_by_country = { 208 = 0.45 }",
        "market_share_by_country = { 208 = 0.5 }",
    );
    let guest = |it: u32| {
        [0, 6].map(|hour| {
            (10_000 + it, hour, 0, if it < 3_000 { "data_start,0,208" } else { "data_start,0,262" })
        })
    };
    load(
        &world,
        date(2026, 1, 15),
        1_000,
        (0..1_000).flat_map(|it| night(it, 0)).chain((0..6_000).flat_map(guest)),
    );
    let (table, metrics) =
        ["data.csv", "metrics.csv"].map(|it| release(&world, ("inbound", "2026-01"), it)).into();
    let scaled: Vec<_> =
        metrics.iter().filter(|it| it["metric"] == "sims_on_all_networks").collect();
    let table = published(table);
    assert!(table.len() >= 2 && scaled.len() == table.len());
    for (own, all) in table.iter().zip(scaled) {
        let factor = if own["mcc"] == "208" { 2 } else { 4 };
        assert_eq!(
            all["value"],
            (own["people"].parse::<u32>().unwrap() * factor).to_string(),
            "{own:?}"
        );
    }
}

#[test]
fn one_table_has_excursions_and_overnight_journeys_and_nights_only_of_the_latter() {
    let world = world("inbound");
    world.edit("data/mapping/events.toml", "[columns]", "keep_visitors = true\n[columns]");
    let guest = |it: u32| {
        let hours = if it < 6_000 { [0, 3, 6, 12] } else { [10, 11, 12, 14] };
        hours.map(|hour| (10_000 + it, hour, 0, "data_start,0,208"))
    };
    let customers = (0..1_000).flat_map(|it| night(it, 0));
    load(&world, date(2026, 1, 15), 1_000, customers.chain((0..15_000).flat_map(guest)));
    let mut rows = published(release(&world, ("inbound", "2026-01"), "data.csv"));
    rows.retain(|it| it["level"] == "country_journey");
    let [excursions, overnight] = &rows[..] else { panic!("{rows:?}") };
    assert_eq!([&excursions["journey"], &excursions["nights"]], ["excursion", "[c]"]);
    check(excursions, "rows", 9e3);
    check(overnight, "rows", 6e3);
    check(overnight, "nights", 6e3);
    // Each has one journey, so noise alone would often print fewer journeys than people.
    let number = |it: &String| it.parse::<u32>().unwrap();
    assert!(rows.iter().all(|it| number(&it["rows"]) >= number(&it["people"])), "{rows:?}");
}

#[test]
fn a_validation_reads_what_is_published_and_costs_nothing() {
    let world = world("commuting");
    world.edit(
        "data/policy/policy.toml",
        "coverage = []",
        "coverage = [\"M\", \"LS\", \"BS\", \"WF\", \"BD\"]",
    );
    // All live in Manchester. Half work there too, and so do not commute; the others work in Leeds.
    let day = |person: u32| {
        let town = usize::from(person.is_multiple_of(2));
        let hours = [
            (0, 0),
            (3, 0),
            (6, 0),
            (9, town),
            (11, town),
            (13, town),
            (15, town),
            (17, town),
            (21, 0),
            (23, 0),
        ];
        hours.map(|(hour, town)| (person, hour, town, "data_start,0,1"))
    };
    (2..=4).for_each(|it| load(&world, date(2026, 3, it), 1_200, (0..1_200).flat_map(day)));
    let validate = ["release", "validate", "--period", "2026-03", "--commuting", "census.csv"];
    assert!(world.refused(&validate, 1, "I24").contains("census.csv"));
    fs::write(world.path("census.csv"), "Home;Work;People\nManchester;Leeds;1800\n").unwrap();
    let checks = |told: &serde_json::Value| [0, 5].map(|it| told["checks"][it]["not_made"].clone());
    let lacking = |product: &str| json!(format!("`{product}` is not released for 2026-03."));
    assert_eq!(checks(&world.data(&validate)), ["trips", "commuting"].map(lacking));
    let rows = published(release(&world, ("commuting", "2026-03"), "data.csv"));
    let flow = rows.iter().find(|it| it["workplace_lad"] == "E08000035").unwrap();
    let (budget, told) = (world.data(&["ledger", "budget"]), world.data(&validate));
    assert_eq!(checks(&told), [lacking("trips"), json!(null)]);
    let point = &told["checks"][5]["comparisons"][0]["points"][0];
    assert_eq!(
        [&point["x"], &point["y"]],
        [&json!(1_800.0), &json!(flow["people"].parse::<f64>().unwrap())]
    );
    let page = fs::read_to_string(world.path("data/reports/validation-2026-03.html")).unwrap();
    assert!(page.contains("Manchester → Leeds: 1,800"));
    assert_eq!(world.data(&["ledger", "budget"]), budget);
}
