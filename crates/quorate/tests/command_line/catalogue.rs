//! A new folder as it is: every product that its data allows, in two months, and the commands that choose among them.

use super::World;

fn rho(of: &serde_json::Value) -> f64 {
    of["rho"].as_str().unwrap().parse().unwrap()
}

#[test]
fn a_new_folder_releases_what_its_data_allows_each_month_and_says_what_it_leaves_out() {
    let world = World::new();
    world.json(&["init", "data"]);
    world.keep_everything();
    // Short lists of places keep the test quick.
    world.edit("data/policy/policy.toml", "coverage = []", "coverage = [\"BL\"]");
    let mut spent = Vec::new();
    for (month, day) in [("2026-10", "2026-10-05"), ("2026-11", "2026-11-02")] {
        let size = ["--subscribers", "4000", "--days", "1", "--seed", "7", "--first-day", day];
        world.json(&[&["simulate", "--dir", month][..], &size].concat());
        world.data(&["ingest", &format!("{month}/raw")]);
        let all = [
            "--config",
            "data/quorate.toml",
            "release",
            "run",
            "--all",
            "--period",
            month,
            "--json",
        ];
        let planned = rho(&world.data(&["release", "plan", "--period", month])["cost"]);
        let output = world.run(&all);
        let notes = String::from_utf8(output.stderr).unwrap();
        assert_eq!(output.status.code(), Some(0), "{notes}");
        let manifests: Vec<serde_json::Value> = serde_json::from_slice(&output.stdout).unwrap();
        let released: Vec<&str> =
            manifests.iter().map(|it| it["product"].as_str().unwrap()).collect();
        let absent = [
            "inbound",
            "migration",
            "activity",
            "zone_visitors",
            "zone_footfall",
            "zone_footfall_week",
            "displacement",
        ];
        let expected = planning::product::all().map(|it| it.name).filter(|it| !absent.contains(it));
        assert_eq!(released, expected.collect::<Vec<_>>(), "{notes}");
        for name in ["inbound", "activity", "zone_visitors", "zone_footfall", "zone_footfall_week"]
        {
            assert_eq!(
                notes.lines().filter(|line| line.contains(&format!("{name} "))).count(),
                1,
                "{name}: {notes}"
            );
        }
        let charged: f64 = manifests.iter().map(rho).sum();
        // Only the prices of the first month depend on a step of the same run.
        let as_planned =
            if spent.is_empty() { charged <= planned } else { (charged - planned).abs() < 1e-10 };
        assert!(as_planned, "{month}: {charged} for {planned}");
        spent.push(charged);
        let charges = || world.data(&["ledger", "list"]);
        let before = charges();
        let again = world.run(all.strip_suffix(&["--json"]).unwrap());
        assert_eq!(again.status.code(), Some(0));
        let table = String::from_utf8(again.stdout).unwrap();
        assert_eq!(table.matches("already published").count(), manifests.len(), "{table}");
        assert!(table.split_whitespace().rev().take(2).eq(["0", "total"]), "{table}");
        assert!(notes.split_whitespace().count() < 400, "{notes}");
        assert_eq!(charges(), before, "a second run charges nothing");
    }
    assert!(spent[0] <= 0.0455 && (0.041..=0.0455).contains(&spent[1]), "{spent:?}");
    world.data(&[
        "release",
        "run",
        "trips",
        "--period",
        "2026-11",
        "--correct",
        "--reason",
        "a late file",
    ]);

    let removed = world.data(&["policy", "remove", "trips"]);
    assert_eq!(removed["from"], "2026-12");
    let count = |key: &str| removed[key].as_array().unwrap().len();
    assert_eq!(count("after") + 1, count("before"));
    world.refused(&["release", "run", "trips", "--period", "2026-11"], 3, "P03");
    world.data(&["policy", "add", "trips", "--dry-run"]);
    world.refused(&["policy", "remove", "trips"], 3, "P03");
    world.data(&["policy", "add", "trips", "--importance", "5"]);
    let shares = world.data(&["policy", "shares"]);
    let trips =
        shares["products"].as_array().unwrap().iter().find(|it| it["product"] == "trips").unwrap();
    assert_eq!(trips["importance"], 5.0);
    let total: f64 = shares["products"].as_array().unwrap().iter().map(rho).sum();
    assert!(total <= 0.0455 && (total - rho(&shares)).abs() < 1e-10, "{shares}");
}

#[test]
fn a_product_can_be_switched_on_by_hand_after_another_got_an_importance() {
    let world = World::new();
    world.json(&["init", "data", "--fixed-prices"]);
    world.data(&["policy", "add", "presence", "--importance", "1"]);
    world.edit("data/policy/policy.toml", "# trips = ", "trips = ");
    // Only a listed product can be removed.
    world.data(&["policy", "remove", "trips"]);
}

#[test]
fn a_refused_product_stops_no_later_one() {
    let world = World::loaded();
    world.edit("data/policy/policy.toml", "coverage = []", "coverage = [\"BL\"]");
    world.edit("data/policy/presence.toml", "product = ", "days_at_least = 20\nproduct = ");
    let said = world.refused(&["release", "run", "--all", "--period", "2026-10"], 1, "I53");
    assert!(said.contains("for presence, ") && said.contains("web_audience-2026-10-"), "{said}");
    assert_eq!(world.data(&["ledger", "list"]).as_array().unwrap().len(), 2);
}

#[test]
fn a_command_that_fails_under_another_home_ties_the_folder_to_no_key() {
    let world = World::operator();
    world.keep_everything();
    world.edit("data/policy/policy.toml", "coverage = []", "coverage = [\"BL\"]");
    let fails_under = |home: &str, arguments: &[&str]| {
        let mut command = world.command(&[&["--config", "data/quorate.toml"], arguments].concat());
        let output = command.env("XDG_STATE_HOME", world.path(home)).output().unwrap();
        assert!(!output.status.success(), "{arguments:?}");
    };
    let release = ["release", "run", "residents", "--period", "2026-10"];
    let add_user = ["user", "add", "ada", "--role", "analyst", "--partner", "uni"];
    fails_under("state", &release);
    fails_under("early", &release);
    world.data(&["ingest", "operator/raw"]);
    for arguments in [&release[..], &add_user, &["backup", "copy"]] {
        fails_under("early", arguments);
        fails_under("late", arguments);
    }
    let entries = |folder| std::fs::read_dir(folder).unwrap().map(|it| it.unwrap().path());
    let left: Vec<_> = entries(world.path("late/quorate")).flat_map(entries).collect();
    assert!(left.iter().all(|it| it.extension().is_none_or(|it| it != "key")), "{left:?}");
    world.data(&release);
    world.data(&add_user);
}

#[test]
fn a_folder_with_fixed_prices_takes_the_default_products_in_one_command() {
    let world = World::new();
    world.json(&["init", "data", "--keys", "keys", "--fixed-prices"]);
    let priced = std::fs::read(world.path("data/policy/residents.toml")).unwrap();
    let lacking = || world.data(&["upgrade"])["news"]["products"].as_array().unwrap().len();
    assert!(lacking() > 10);
    world.data(&["upgrade", "--take-new", "--drop-prices"]);
    assert_eq!(lacking(), 0);
    assert_eq!(std::fs::read(world.path("data/policy/residents.toml.priced")).unwrap(), priced);
}

#[test]
fn an_upgrade_offers_tourism_and_adds_it_only_when_asked_with_its_default_importance() {
    let world = World::new();
    world.json(&["init", "data", "--keys", "keys"]);
    let policy = "data/policy/policy.toml";
    world.edit(policy, "tourism = 5\n", "");
    world.edit(policy, "tourism = \"tourism.toml\"\n", "");
    std::fs::remove_file(world.path("data/policy/tourism.toml")).unwrap();
    let text = || std::fs::read_to_string(world.path(policy)).unwrap();
    assert_eq!(world.data(&["upgrade"])["news"]["products"][0]["product"], "tourism");
    assert!(!text().contains("tourism"));
    world.data(&["upgrade", "--take-new"]);
    assert!(text().contains("tourism = 5") && text().contains("rho = \"0.05\""), "{}", text());
}
