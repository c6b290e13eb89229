//! The demo from raw files to its door, and what officers and new partners do in its folder.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::process::Output;

use serde_json::{Value, json};
use tempfile::TempDir;

use crate::served::{Browser, SERVE, Served, program, run};

const DEMO: &str = "demo --subscribers 4000 --days 1";

/// The parts share one demo, because it takes long to make.
#[test]
fn the_demo_ends_in_the_portal_and_its_door_opens_nowhere_else() {
    let folder = TempDir::new().unwrap();
    let (root, data) = (folder.path().to_owned(), folder.path().join("quorate-demo/data"));
    let summary = json(&root, &format!("{DEMO} --no-serve"));
    it_releases_the_default_policy_and_goes_on_where_it_stopped(&root, &summary);
    let served = &Served::serving(folder, data, DEMO);
    an_authority_reads_the_twin_and_no_release(served);
    each_role_enters(served);
    the_printed_line_reads_a_release(served);
    the_twins_sample_joins(served);
    the_public_and_a_report_count_the_same_hidden_numbers(served, &summary);
    every_role_can_follow_its_links(served);
    a_partner_is_set_up_by_one_command(served);
    an_agreement_that_shows_nothing_says_why(served);
    a_change_of_policy_leads_with_its_effect(served);
    // The same folder has no door under `serve`.
    let beside = Served::serving(TempDir::new().unwrap(), served.data.clone(), SERVE);
    assert_closed(&beside);
    drop(beside);
    other_data_closes_the_door(served, &root);
}

#[test]
fn only_what_the_simulator_wrote_is_loaded_and_served() {
    const SMALL: &str = "demo --dir demo --subscribers 1000 --days 1 --months 1 --fixed-prices";
    let folder = TempDir::new().unwrap();
    let (root, demo) = (folder.path(), folder.path().join("demo"));
    // It is moved, and takes its keys along.
    run(root, &format!("{SMALL} --no-serve").replace("--dir demo", "--dir first"), "");
    fs::rename(root.join("first"), &demo).unwrap();
    // The guests' password cannot be written, so a demo that passes its check ends before it listens.
    fs::create_dir(demo.join("password")).unwrap();
    let record = demo.join("operator/digests.json");
    let recorded = fs::read(&record).unwrap();
    // As an earlier version left the folder.
    fs::remove_file(&record).unwrap();
    assert_refused(root, SMALL, "F01");

    let other = "--subscribers 1000 --days 1 --first-day 2020-03-02 --origin SG --pages 0";
    run(root, &format!("simulate --dir demo/operator/raw/own {other}"), "");
    let data = demo.join("data");
    run(&data, "ingest ../operator/raw/own/raw", "");
    assert_refused(root, SMALL, "I62");
    fs::write(&record, recorded).unwrap();
    assert_refused(root, SMALL, "I62");

    // Their release stays when their month is purged.
    run(&data, "release run residents --period 2020-03", "");
    let manifest = data.join("vault/manifest.json");
    run(&data, "purge --clock-is-right", "");
    let mut manifest: Value = serde_json::from_slice(&fs::read(manifest).unwrap()).unwrap();
    // The month's calendar stays, for its release.
    manifest["locales"].take();
    assert!(!manifest.to_string().contains("\"2020-03\""), "{manifest}");
    assert_refused(root, SMALL, "I62");

    // Nor does a demo that begins again load them, under the name of a simulated file.
    let raw = demo.join("operator/raw");
    fs::rename(raw.join("own/raw/customers.parquet"), raw.join("customers.parquet")).unwrap();
    for gone in [raw.join("own"), data, demo.join("keys")] {
        fs::remove_dir_all(gone).unwrap();
    }
    assert_refused(root, &format!("{SMALL} --no-serve"), "I62");
}

fn json(folder: &Path, command: &str) -> Value {
    serde_json::from_str(&run(folder, &format!("{command} --json"), "")).unwrap()
}

fn assert_refused(folder: &Path, command: &str, code: &str) {
    let Output { status, stderr, .. } = program(folder, command).output().unwrap();
    let said = String::from_utf8(stderr).unwrap();
    assert!(!status.success() && said.contains(&format!("[{code}]")), "{command}: {said}");
}

fn entered<'served>(served: &'served Served, who: &str) -> Browser<'served> {
    let mut browser = served.stranger();
    assert_eq!(browser.submit("/demo/enter", &[("as", who)]).status, 303, "{who}");
    browser
}

fn it_releases_the_default_policy_and_goes_on_where_it_stopped(root: &Path, first: &Value) {
    for key in
        ["simulated", "days", "seed", "loaded", "releases", "spent", "left", "distance", "seconds"]
    {
        assert!(!first[key].is_null(), "{key}");
    }
    assert_eq!(first["months"], json!(["2026-09", "2026-10"]));
    run(root, "init default", "");
    let names =
        |of: &Value| of.as_array().unwrap().iter().map(|it| it["product"].to_string()).collect();
    let default: BTreeSet<String> =
        names(&json(root, "--config default/quorate.toml release list"));
    assert_eq!(names(&first["releases"]), default);
    assert_eq!(names(&first["scores"]), default);
    // Without flags it goes on with the folder's size.
    let second = json(root, "demo --no-serve");
    assert_eq!([&first["releases"], &first["loaded"]], [&second["releases"], &second["loaded"]]);
    assert_refused(root, "demo --subscribers 5000 --no-serve", "I62");
}

/// Roles of one group read the same figures, so each follows only the kinds of link that are new to it.
fn every_role_can_follow_its_links(served: &Served) {
    for group in [
        &["buyer", "analyst", "officer", "reseller"][..],
        &["authority"],
        &["police"],
        &["town-insight.corner-bakery"],
    ] {
        let mut seen = BTreeSet::new();
        let follow = |role: &&str| {
            crate::links::every_link_leads_somewhere(&mut entered(served, role), &mut seen)
        };
        assert!(group.iter().map(follow).sum::<usize>() > 15, "{group:?}");
    }
    assert!(
        crate::links::every_link_leads_somewhere(&mut served.stranger(), &mut BTreeSet::new()) > 5
    );
    for subjects in ["", "Stevenage", "SG1; SG2"] {
        crate::links::the_explorer_answers_what_it_offers(
            &mut entered(served, "buyer"),
            subjects,
            testkit::cases(8, 25),
        );
    }
    // So few SIMs give no district its visitors. Whether or not its residents pass their threshold, the town stands beside it.
    let page = entered(served, "buyer").get("/explore?of=SG1").body;
    assert!(page.contains("id=\"nearest\"") && page.contains("Stevenage"), "{page}");
}

fn each_role_enters(served: &Served) {
    let first = served.stranger().get("/").body;
    for (who, page) in [
        ("buyer", "/places"),
        ("analyst", "/console"),
        ("officer", "/inbox"),
        ("authority", "/places"),
    ] {
        assert!(first.contains(&format!("name=\"as\" value=\"{who}\"")), "{who}");
        let mut browser = entered(served, who);
        assert_eq!(browser.get("/").header("location"), page);
        assert_eq!(browser.get(page).status, 200, "{who}");
    }
    let mut buyer = entered(served, "buyer");
    assert_eq!(
        buyer.submit("/demo/enter", &[("as", "customer")]).header("location"),
        "/transparency"
    );
    assert_eq!(buyer.get("/places").status, 303);
    let truth = buyer.get("/demo/truth").body;
    assert!(truth.contains("Simulated people") && truth.contains("<th scope=row>trips<td"));
    let ids = fs::read_dir(served.data.join("releases"))
        .unwrap()
        .map(|entry| entry.unwrap().file_name().into_string().unwrap());
    let day = ids.filter(|id| id.starts_with("daily_presence")).max().unwrap();
    let page = buyer.get(&format!("/releases/{day}/report.html")).body;
    assert!(page.contains("<script>\"use strict\"") && !page.contains("<script src"));
    assert_eq!(buyer.get("/releases/../vault/manifest.json").status, 404);
    served.run("user add eve --role engineer", "");
    assert_eq!(buyer.submit("/demo/enter", &[("as", "eve")]).status, 404);
    assert_eq!(buyer.post("/demo/enter", "", &[("as", "officer")]).status, 403);
    assert_eq!(buyer.send("GET /demo", "X-Forwarded-For: 192.0.2.1\r\n", "").status, 404);
}

fn the_printed_line_reads_a_release(served: &Served) {
    let line = served.said.lines().find_map(|it| it.strip_prefix("PostgreSQL  psql ")).unwrap();
    let (address, sql) = line.split_once(" -c ").unwrap();
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
    let rows = runtime.block_on(async {
        let (client, connection) =
            tokio_postgres::connect(address, tokio_postgres::NoTls).await.unwrap();
        tokio::spawn(connection);
        let sql = sql.trim_matches('"');
        client.query(sql, &[]).await.unwrap();
        // So few SIMs fill no district.
        client.query(&sql.replace("district", "area"), &[]).await.unwrap()
    });
    assert!(!rows.is_empty() && rows.iter().all(|it| it.get::<_, i64>("residents") >= 50));
}

fn an_authority_reads_the_twin_and_no_release(served: &Served) {
    let tables = served.data.with_file_name("twin").join("tables");
    let mut files = fs::read_dir(tables).unwrap().map(|it| it.unwrap().path());
    let file = files.find(|it| it.to_string_lossy().contains("synthetic-residents")).unwrap();
    // A number that no release of 4,000 SIMs has takes the place of the twin's total.
    let manifest = fs::read(served.data.with_file_name("twin").join("manifest.json")).unwrap();
    let stands_for =
        serde_json::from_slice::<Value>(&manifest).unwrap()["stands_for"].as_f64().unwrap();
    let text = fs::read_to_string(&file).unwrap();
    let at = text.lines().next().unwrap().split(',').position(|it| it == "people").unwrap();
    let own = text.lines().find(|it| it.starts_with("true,area,")).unwrap();
    let planted = (777_777.0 / stands_for).to_string();
    let fields = own.split(',').enumerate().map(|it| if it.0 == at { &planted } else { it.1 });
    fs::write(&file, text.replace(own, &fields.collect::<Vec<_>>().join(","))).unwrap();

    let id = file.file_stem().unwrap().to_str().unwrap().trim_start_matches("synthetic-");
    let mut authority = entered(served, "authority");
    let page = authority.get("/products/residents?table=area").body;
    assert!(page.contains("777,777") && page.contains("Synthetic twin"), "{page}");
    assert!(!page.contains("value=\"district\"") && !page.contains("/files/"), "{page}");
    for closed in ["/products/residents/rows.csv?table=area", &format!("/files/{id}")] {
        assert_eq!(authority.get(closed).status, 403, "{closed}");
    }
    assert!(
        !entered(served, "buyer").get("/products/residents?table=area").body.contains("777,777")
    );
}

fn the_twins_sample_joins(served: &Served) {
    let mut authority = entered(served, "authority");
    let page = authority.get("/twin").body;
    let files =
        page.split("href=\"/twin/sample.csv").skip(1).map(|it| it.split('"').next().unwrap());
    let people = files.map(|query| {
        let file = authority.get(&format!("/twin/sample.csv{query}")).body;
        file.lines().skip(1).map(|it| it.split(',').nth(1).unwrap().to_owned()).collect()
    });
    let people: Vec<BTreeSet<String>> = people.collect();
    assert_eq!(people[0].len(), 500);
    assert!(people[1..].iter().any(|it| !it.is_empty()));
    assert!(people.iter().all(|it| it.is_subset(&people[0])));
}

/// The day is a Thursday, so the cells of weekends are missing, and not hidden.
fn the_public_and_a_report_count_the_same_hidden_numbers(served: &Served, summary: &Value) {
    let own = summary["releases"]
        .as_array()
        .unwrap()
        .iter()
        .find(|it| it["product"] == "presence")
        .unwrap();
    assert!(own["cells_missing"].as_u64() > Some(0));
    let id = own["id"].as_str().unwrap();
    let number = |text: &str| text.replace(',', "").parse::<u64>().unwrap();
    let report =
        fs::read_to_string(served.data.join("releases").join(id).join("report.html")).unwrap();
    let hidden =
        report.split("</b> published, ").skip(1).map(|it| number(it.split(' ').next().unwrap()));
    let page = served.stranger().get("/transparency").body;
    let row =
        page.split_once(&format!("release={id}")).unwrap().1.split_once("</td></tr>").unwrap().0;
    assert_eq!(number(row.rsplit('>').next().unwrap()), hidden.sum::<u64>());
}

fn a_partner_is_set_up_by_one_command(served: &Served) {
    let add = "partner add uni --kind research --purpose transport --products residents";
    let file = served.data.join("agreements/uni.toml");
    json(&served.data, &format!("{add} --dry-run"));
    for (more, code) in
        [("--user buyer", "A01"), ("--areas nowhere", "A06"), ("--questions 2", "A06")]
    {
        assert_refused(&served.data, &format!("{add} {more}"), code);
    }
    assert!(!file.exists());
    let added = json(&served.data, &format!("{add} --host data.example.org"));
    assert_eq!(added["outlook"]["products"], json!([["residents", "shown"]]));
    assert_eq!(added["connections"]["portal"], "https://data.example.org:8080/");
    let mut user = served.stranger();
    user.submit("/sign-in", &[("name", "uni"), ("password", added["password"].as_str().unwrap())]);
    assert_eq!(user.get("/products/residents").status, 200);
    assert_refused(&served.data, &format!("{add} --user other --to 2026-12"), "A06");
    assert_eq!(fs::read_to_string(file).unwrap(), added["agreement"]);
}

fn an_agreement_that_shows_nothing_says_why(served: &Served) {
    for (terms, why) in [
        ("--kind research --products residents --areas AB", "other_places"),
        ("--kind research --products residents --from 2027-01", "other_months"),
        ("--kind research --products migration", "not_planned"),
        ("--kind authority --products residents --from 2026-09 --to 2026-09", "not_approved"),
        ("--kind research --products residents --expires 2020-01-01", "shown"),
    ] {
        let told = json(&served.data, &format!("partner add none --purpose p --dry-run {terms}"));
        let outlook = &told["outlook"];
        assert!(
            outlook["shows_nothing"] == true && outlook["products"][0][1] == why,
            "{terms}: {outlook}"
        );
    }
    served.run("partner add far --purpose p --kind authority --products residents --areas AB", "");
    let mut officer = entered(served, "officer");
    let warns = |page: String| page.contains("This agreement would show nothing today");
    assert!(
        warns(officer.get("/inbox").body)
            && warns(officer.get("/decide?step=agreement&id=far").body)
    );
    assert!(!warns(officer.get("/decide?step=agreement&id=county-police").body));
}

fn a_change_of_policy_leads_with_its_effect(served: &Served) {
    let file = served.data.join("policy/policy.toml");
    let before = fs::read_to_string(&file).unwrap();
    fs::write(&file, before.replace("rho = \"0.05\"", "rho = \"0.2\"")).unwrap();
    let said =
        "People are protected less than before. A month may cost each person 4 times the budget.";
    let told = served.run("policy diff", "");
    assert!(told.lines().next().unwrap().eq_ignore_ascii_case(said), "{told}");
    assert!(told.contains("policy.toml caps rho: \"0.05\" -> \"0.2\""), "{told}");
    let mut officer = entered(served, "officer");
    for page in ["/inbox", "/policy", "/decide?step=policy"] {
        assert!(officer.get(page).body.contains(said), "{page}");
    }
    fs::write(file, before).unwrap();
}

fn other_data_closes_the_door(served: &Served, root: &Path) {
    let settings = served.data.join("quorate.toml");
    let before = fs::read_to_string(&settings).unwrap();
    fs::write(&settings, before.replace("synthetic = true", "")).unwrap();
    assert_refused(root, DEMO, "I62");
    fs::write(settings, before).unwrap();
    run(
        root,
        "simulate --dir other --subscribers 4000 --days 1 --first-day 2026-11-01 --origin SG --pages 0",
        "",
    );
    served.run("ingest ../../other/raw", "");
    assert_closed(served);
    assert_refused(root, DEMO, "I62");
}

fn assert_closed(served: &Served) {
    let mut browser = served.stranger();
    assert!(!browser.get("/").body.contains("/demo/enter"));
    for page in ["/demo", "/demo/truth"] {
        assert_eq!(browser.get(page).status, 404, "{page}");
    }
    assert_eq!(browser.submit("/demo/enter", &[("as", "officer")]).status, 404);
    assert_eq!(browser.get("/inbox").status, 303);
}
