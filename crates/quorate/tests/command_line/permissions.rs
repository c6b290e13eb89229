//! Withdrawals of consent as a count sees them, and an officer's decision on a mass change.

use std::fs;

use serde_json::Value;

use super::World;
use super::officers::found;

/// Loads a day on which 4,000 customers visit a site; the first `refusing` of them do not consent.
fn load_day(world: &World, day: u8, refusing: u32) -> Value {
    let folder = world.path(&format!("day-{day}"));
    fs::create_dir_all(folder.join("web")).unwrap();
    let midnight = format!("2026-10-{day:02}T00:00:00Z").parse::<jiff::Timestamp>().unwrap();
    let mut customers =
        "subscriber_id,account_id,gender,birth_year,postcode,start_date,end_date,user_is_holder,\
                         opt_out,consent_vas,sim_role\n"
            .to_owned();
    let mut visits = "subscriber_id,time,host,duration_s\n".to_owned();
    for person in 0..4_000 {
        let consents = person >= refusing;
        customers += &format!(
            "s{person},a{person},F,1980,LU1 3AA,2020-01-01,,true,false,{consents},phone\n"
        );
        let time = midnight.as_millisecond() + 21_600_000 + 13_007 * i64::from(person);
        visits += &format!("s{person},{time},www.bbc.co.uk,120\n");
    }
    fs::write(folder.join("customers.csv"), customers).unwrap();
    fs::write(folder.join(format!("web/2026-10-{day:02}.csv")), visits).unwrap();
    fs::write(folder.join("_SUCCESS"), "").unwrap();
    world.data(&["ingest", &format!("day-{day}")])
}

#[track_caller]
fn assert_counts(world: &World, from: &str, truth: i64) {
    let sql = format!("SELECT COUNT(DISTINCT subscriber_id) AS n FROM {from}");
    let counted = world.data(&["query", "--within", "100", &sql])["rows"][0]["n"].as_i64().unwrap();
    // Six standard deviations.
    assert!((counted - truth).abs() <= 306, "{from}: {counted} for {truth}");
}

#[test]
fn withdrawn_visits_are_in_no_count_until_an_officer_rejects_the_change() {
    let world = World::new();
    world.json(&["init", "data"]);
    world.keep_everything();
    found(&world);
    load_day(&world, 1, 0);
    load_day(&world, 2, 0);
    let warnings = load_day(&world, 3, 1_500)["warnings"].to_string();
    assert!(warnings.contains("1500 of 4000 people who consented no longer do"), "{warnings}");
    world.data(&["purge", "--clock-is-right"]);
    assert_counts(&world, "visit WHERE day = '2026-10-01'", 2_500);
    assert_counts(
        &world,
        "subscriber WHERE subscriber_id IN (SELECT subscriber_id FROM visit)",
        2_500,
    );
    assert_counts(&world, "subscriber", 4_000);

    let shown = world.data(&["exclusions", "show"]);
    let id = shown["mass_changes"][0]["id"].as_str().unwrap();
    let reject = |password| {
        world
            .decide(
                &["exclusions", "reject", id, "--by", "ada", "--reason", "a faulty export"],
                password,
            )
            .0
    };
    assert_eq!(reject("password of ada"), Some(1), "the right file is not loaded yet");
    load_day(&world, 4, 0);
    assert_eq!([reject("another password"), reject("password of ada")], [Some(3), Some(0)]);
    assert_counts(&world, "visit WHERE day = '2026-10-02'", 4_000);
    let ledger = fs::read_to_string(world.path("data/ledger/entries.log")).unwrap();
    assert_eq!(ledger.matches("a faulty export").count(), 1);
    assert!(!ledger.contains(id));
}
