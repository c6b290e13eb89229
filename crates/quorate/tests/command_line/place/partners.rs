//! The releases of partners' own zones.

use jiff::ToSpan;

use super::{BTreeMap, World, check, date, fs, load, night, release, world};

#[test]
fn a_partner_pays_for_the_release_of_its_zones_and_nobody_else_sees_it() {
    let world = world("zone_visitors");
    world.edit("data/policy/policy.toml", "rho = \"0.0045\"", "rho = \"0.04\"");
    for (partner, terms) in [
        ("shop", "questions = false\nshare = \"0.25\""),
        ("bank", "questions = true\nshare = \"0.125\""),
        ("town", "questions = false"),
    ] {
        world.agree(partner, terms);
        world.edit(
            &format!("data/agreements/{partner}.toml"),
            "products = []",
            "products = [\"zone_visitors\"]",
        );
    }
    // A third spend both nights in Leeds.
    let day = |person| {
        [0, 5, 13, 22].map(|hour| (person, hour, usize::from(person >= 2_000), "data_start,0,1"))
    };
    load(&world, date(2026, 10, 5), 3_000, (0..3_000).flat_map(day));
    world.data(&[
        "zones",
        "add",
        "arndale",
        "--circle",
        "53.4808,-2.2374,5000",
        "--snap",
        "--partner",
        "shop",
    ]);
    world.data(&[
        "zones",
        "add",
        "briggate",
        "--circle",
        "53.7965,-1.5478,5000",
        "--snap",
        "--partner",
        "bank",
    ]);
    world.data(&["zones", "add", "harbour", "--circle", "51.4520,-2.5970,5000", "--snap"]);
    let run =
        |partner| ["release", "run", "zone_visitors", "--period", "2026-10", "--for", partner];
    let refused = |arguments: &[&str], code: &str| {
        let reply = world.run(&[&["--config", "data/quorate.toml"], arguments].concat());
        let said = String::from_utf8(reply.stderr).unwrap();
        assert!(!reply.status.success() && said.contains(code), "{said}");
    };
    refused(&run("town"), "A07");
    let [shop, bank] = ["shop", "bank"].map(|it| world.data(&run(it))[0].clone());
    // The whole share of one, and half of the other's; prices are rounded down.
    for (release, price) in [(&shop, 0.01), (&bank, 0.0025)] {
        let rho: f64 = release["rho"].as_str().unwrap().parse().unwrap();
        assert!((price - 1e-7..=price).contains(&rho), "{rho}");
    }
    let id = shop["id"].as_str().unwrap();
    assert_eq!(world.data(&run("shop"))[0]["id"], id);
    refused(&[&run("shop")[..], &["--correct", "--reason", "again"]].concat(), "L07");
    let file = world.path("data/answers").join(id).join("data.csv");
    let rows: Vec<BTreeMap<String, String>> =
        csv::Reader::from_path(file).unwrap().deserialize().map(Result::unwrap).collect();
    assert!(rows.iter().all(|it| it["zone"] == "arndale"));
    check(rows.iter().find(|it| it["level"] == "zone").unwrap(), "people", 2_000.0);
    assert!(
        release(&world, ("zone_visitors", "2026-10"), "data.csv")
            .iter()
            .all(|it| it["zone"] == "harbour")
    );
    assert_eq!(fs::read_dir(world.path("data/releases")).unwrap().count(), 1);
    refused(&["zones", "remove", "arndale"], "P40");

    for (name, zones) in
        [("shop", "arndale harbour"), ("bank", "briggate harbour"), ("town", "harbour")]
    {
        let sql = "SELECT DISTINCT zone FROM released.zone_visitors_all";
        let told = world.data(&["query", "--as", name, "--released", sql]).to_string();
        let seen = ["arndale", "briggate", "harbour"].into_iter().filter(|it| told.contains(it));
        assert_eq!(seen.collect::<Vec<_>>().join(" "), zones);
        let licence = ["--licence", "own", "--licence-url", "https://example.org"];
        let export =
            [&["release", "export", id, "--to", name, "--for", name][..], &licence].concat();
        if name == "shop" {
            world.data(&export);
        } else {
            refused(&export, "I64");
        }
    }
}

#[test]
fn the_nightly_run_releases_a_partners_zones_once_under_the_default_policy() {
    let world = World::new();
    world.json(&["init", "data"]);
    world.keep_everything();
    world.edit("data/policy/policy.toml", "coverage = []", "coverage = [\"M\"]");
    // The run reads the machine's clock.
    let month =
        jiff::Timestamp::now().in_tz("Europe/London").unwrap().date().first_of_month() - 2.months();
    let (period, config) = (month.strftime("%Y-%m").to_string(), world.path("data/quorate.toml"));
    world.agree("shop", "questions = false\nshare = \"1\"");
    world.edit("data/agreements/shop.toml", "products = []", "products = [\"zone_visitors\"]");
    world.edit("data/agreements/shop.toml", "2026-10", &period);
    load(&world, month, 3_000, (0..3_000).flat_map(|it| night(it, 0)));
    let zone = ["zones", "add", "arndale", "--circle", "53.4808,-2.2374,5000", "--snap"];
    world.data(&[&zone[..], &["--partner", "shop"]].concat());
    let policy = fs::read_to_string(world.path("data/policy/policy.toml")).unwrap();
    let is_other = |it: &&str| it.ends_with(".toml\"") && !it.starts_with("zone_visitors");
    let alone: Vec<&str> = policy.lines().filter(|it| !is_other(it)).collect();
    fs::write(world.path("data/policy/policy.toml"), alone.join("\n")).unwrap();
    let settings =
        format!("{}\n[run]\nrelease_from = \"{period}\"\n", fs::read_to_string(&config).unwrap());
    let run =
        || String::from_utf8(world.run(&["--config", "data/quorate.toml", "run"]).stdout).unwrap();
    fs::write(&config, &settings).unwrap();
    assert!(!run().contains("zones of shop"), "the month lacks days");
    fs::write(&config, settings + "skip_days = [\"2000-01-01..2999-12-31\"]\n").unwrap();
    let said = run();
    assert!(said.contains(&format!("zones of shop {period}: charged rho 0.004")), "{said}");
    assert!(!run().contains("zones of shop"));
    let sql = "SELECT zone FROM released.zone_visitors WHERE level = 'zone' AND people > 2000";
    assert!(
        world.data(&["query", "--as", "shop", "--released", sql]).to_string().contains("arndale")
    );
}

#[test]
fn withdrawing_a_partners_correction_takes_the_wrong_release_and_tells_that_partner_alone() {
    let world = world("zone_visitors");
    world.edit("data/policy/policy.toml", "rho = \"0.0045\"", "rho = \"0.04\"");
    load(&world, date(2026, 10, 5), 600, (0..600).flat_map(|it| night(it, usize::from(it >= 300))));
    for (partner, circle) in [("shop", "53.4808,-2.2374,5000"), ("bank", "53.7965,-1.5478,5000")] {
        world.agree(partner, "questions = true\nshare = \"0.25\"");
        let agreement = format!("data/agreements/{partner}.toml");
        world.edit(&agreement, "products = []", "products = [\"zone_visitors\"]");
        world.data(&["zones", "add", partner, "--circle", circle, "--snap", "--partner", partner]);
    }
    let [wrong, correction, of_bank] =
        [&["shop"][..], &["shop", "--correct", "--reason", "late rows"], &["bank"]].map(|rest| {
            let run = ["release", "run", "zone_visitors", "--period", "2026-10", "--for"];
            world.data(&[&run, rest].concat())[0]["id"].as_str().unwrap().to_owned()
        });
    for words in [
        &["user", "add", "olga", "--role", "officer", "--password-stdin"][..],
        &["release", "withdraw", &correction, "--by", "olga", "--reason", "a misplaced mast"],
    ] {
        assert_eq!(world.decide(words, "one that nobody guesses").0, Some(0));
    }

    let read = |partner| {
        ["query", "--as", partner, "SELECT DISTINCT release FROM released.zone_visitors_all"]
    };
    assert!(world.refused(&read("shop"), 3, "Q02").contains("a misplaced mast"));
    let told = world.data(&read("bank")).to_string();
    assert!(told.contains(&of_bank) && !told.contains(&correction), "{told}");
    let notices = world.data(&["release", "notices"]);
    let expected =
        [(&wrong, "late rows"), (&wrong, "a misplaced mast"), (&correction, "a misplaced mast")];
    assert_eq!(notices.as_array().unwrap().len(), expected.len());
    for (at, (release, reason)) in expected.into_iter().enumerate() {
        let (notice, to) = (&notices[at]["notice"], &notices[at]["to"]);
        assert!(notice["release"] == **release && notice["reason"] == reason, "{notice}");
        assert!(to[0]["partner"] == "shop" && to[1].is_null(), "{to}");
    }
}
