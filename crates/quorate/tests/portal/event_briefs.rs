//! The brief of a match for the police, where officers approve everything: from a policy without venues to its withdrawal.

use std::fmt::Write;
use std::fs;
use std::path::Path;

use serde_json::Value;
use tempfile::TempDir;

use crate::served::{Browser, PASSWORD, Reply, SERVE, Served, edit, run};

const VENUE: &str = "[[event_venues]]\nname = \"Castle Ground\"\nkind = \"sports\"\nlatitude = 56.97\nlongitude = -7.47\nwithin = 50\n[caps]";

#[test]
fn two_officers_release_one_past_event_at_a_listed_venue_to_one_authority() {
    let folder = TempDir::new().unwrap();
    let data = folder.path().join("data");
    operator(folder.path(), &data);
    let serve = || Served::serving(TempDir::new().unwrap(), data.clone(), SERVE);
    let without_venues = serve();
    let mut before = without_venues.signed_in("police");
    assert!(ask(&mut before, &[]).body.contains("P03"));

    edit(&data.join("policy/policy.toml"), "[caps]", VENUE);
    let served = serve();
    let [mut police, mut other, mut first, mut second] =
        ["police", "other", "olu", "dan"].map(|it| served.signed_in(it));
    assert!(ask(&mut police, &[]).body.contains("P12"));
    assert!(first.get("/policy").body.contains("People are protected less"));
    assert_eq!(first.decide("policy", "").status, 303);
    for (field, code) in [
        (("venue", "Town Square"), "P03"),
        (("day", "2099-01-01"), "I52"),
        (("day", "2026-03-12"), "I53"),
        (("to", "20"), "I52"),
    ] {
        assert!(ask(&mut police, &[field]).body.contains(code), "{field:?}");
    }
    assert!(ask(&mut other, &[("authority", "police")]).body.contains("outside the places"));
    let page = ask(&mut police, &[]).header("location").to_owned();
    let id = page.trim_start_matches("/event-briefs/");
    assert!(ask(&mut police, &[("from", "18")]).body.contains("I86"));

    assert_eq!(police.decide("brief", id).status, 403);
    assert_eq!([(); 2].map(|()| first.decide("brief", id).status), [303, 400]);
    assert!(attendance(&mut police, &page).is_none() && crate::questions(&served) == 0);
    let released = second.decide("brief", id);
    assert_eq!(released.status, 303, "{}", released.body);
    assert!(attendance(&mut police, &page).is_some_and(|it| (4_700..7_700).contains(&it)));
    assert!(police.get(&page).body.contains("<li>About "), "the main origin is named");
    assert_eq!(other.get(&page).status, 404);
    assert_eq!(before.get(&page).status, 403, "under a policy without the venue");
    for public in ["/transparency", "/register?release=event-briefs"] {
        let text = served.stranger().get(public).body;
        let is_listed = text.contains("Castle Ground on 11 March 2026")
            || text.contains("the release to a public authority of the event brief of 2026-03-11 at Castle Ground");
        assert!(is_listed && !text.contains("Derby"), "{text}");
    }
    served.run("ledger verify", "");

    let file = data.join(format!("event-briefs/{id}.json"));
    let stored = fs::read_to_string(&file).unwrap();
    let brief: Value = serde_json::from_str(&stored).unwrap();
    let report: Value = serde_json::from_str(brief["figures"]["report"].as_str().unwrap()).unwrap();
    assert!(
        report["origins"]["S12000013"].is_array() && report["crowd_by_hour"]["20:00"].is_array(),
        "{report}"
    );
    assert!(
        report.get("ages").or(report.get("genders")).is_none() && report["is_incomplete"] == false,
        "{report}"
    );
    edit(&file, "customers", "adults");
    assert_eq!(attendance(&mut police, &page), None, "no officer signed these figures");
    fs::write(&file, &stored).unwrap();

    assert_eq!(first.decide("stop_brief", id).status, 303);
    fs::write(&file, &stored).unwrap();
    assert_eq!(attendance(&mut police, &page), None);
    assert!(served.stranger().get("/transparency").body.contains("(Withdrawn)"));

    // A new request needs both officers again, and reads the stored answers. It goes when one of these is withdrawn.
    let (asked, again) =
        (crate::questions(&served), ask(&mut police, &[]).header("location").to_owned());
    for officer in [&mut first, &mut second] {
        assert_eq!(attendance(&mut police, &again), None);
        officer.decide("brief", again.trim_start_matches("/event-briefs/"));
    }
    assert!(attendance(&mut police, &again).is_some() && crate::questions(&served) == asked);
    first.decide("withdraw", brief["figures"]["answers"][0].as_str().unwrap());
    assert_eq!(attendance(&mut police, &again), None);
}

fn ask(authority: &mut Browser<'_>, changed: &[(&str, &str)]) -> Reply {
    let usual = [
        ("venue", "Castle Ground"),
        ("occasion", "Derby"),
        ("day", "2026-03-11"),
        ("from", "19"),
        ("to", "22"),
    ];
    authority.submit("/event-briefs", &[&usual, changed].concat())
}

fn attendance(authority: &mut Browser<'_>, page: &str) -> Option<u32> {
    let reply = authority.get(page);
    assert_eq!(reply.status, 200);
    reply.body.split("class=\"big\">").nth(1)?.split('<').next()?.replace(',', "").parse().ok()
}

/// Two loaded Wednesdays, two officers, and two approved authorities, of which `other` has a place elsewhere.
fn operator(root: &Path, data: &Path) {
    run(root, "init data --fixed-prices", "");
    let settings = data.join("quorate.toml");
    edit(
        &settings,
        "numbers = { country = \"GB\" }",
        &format!("keys_dir = \"{}\"", root.join("keys").display()),
    );
    edit(
        &settings,
        "rows = 92, stays = 40, people = 92",
        "rows = 36500, stays = 36500, people = 36500",
    );
    for (usual, own) in [
        ("rho = \"0.0045\"", "rho = \"0.03\""),
        ("rho = \"0.05\"", "rho = \"0.1\""),
        ("coverage = []", "coverage = [\"HS\"]"),
        ("approval = \"none\"", "approval = \"officers\""),
    ] {
        edit(&data.join("policy/policy.toml"), usual, own);
    }
    write_raw(&root.join("raw"));
    run(data, "ingest ../raw", "");
    run(data, "user add olu --role officer --password-stdin", PASSWORD);
    run(
        data,
        "user add dan --role officer --password-stdin --by olu",
        &format!("{PASSWORD}\n{PASSWORD}"),
    );
    run(data, "policy approve --by olu --reason first", PASSWORD);
    fs::create_dir_all(data.join("agreements")).unwrap();
    for (name, place) in [("police", "HS"), ("other", "HS1")] {
        let text = format!(
            "purposes = [\"safety\"]\nproducts = []\nquestions = false\nareas = [\"{place}\"]\nauthority = true\n\
             twin_evaluated = 2020-01-01\nexpires = 2099-12-31\nperiods.from = \"2026-01\"\n"
        );
        fs::write(data.join(format!("agreements/{name}.toml")), text).unwrap();
        run(
            data,
            &format!("user add {name} --role buyer --partner {name} --password-stdin"),
            PASSWORD,
        );
        for officer in ["olu", "dan"] {
            run(data, &format!("agreement approve {name} --by {officer} --reason tried"), PASSWORD);
        }
    }
}

/// Of 12,000 people, 2,000 are near the venue on any evening and 6,000 more at the match. Three phones in eight are silent then.
fn write_raw(raw: &Path) {
    const HABITS: [&[u64]; 8] = [&[], &[], &[], &[19], &[20], &[21], &[19, 21], &[19, 20, 21]];
    fs::create_dir_all(raw.join("events")).unwrap();
    for (day, midnight, near) in
        [("2026-03-04", 1_772_582_400, 2_000), ("2026-03-11", 1_773_187_200, 8_000)]
    {
        let mut events = "subscriber_id,event_time,cell_id,mcc\n".to_owned();
        for (person, hours) in (0..12_000).zip(HABITS.into_iter().cycle()) {
            for hour in hours.iter().chain(&[9]) {
                let cell = u8::from(person < near && *hour > 9);
                writeln!(
                    events,
                    "sim-{person},{},c{cell},1",
                    (midnight + 3_600 * hour + 60) * 1_000
                )
                .unwrap();
            }
        }
        fs::write(raw.join(format!("events/{day}.csv")), events).unwrap();
    }
    let mut customers = "subscriber_id,account_id,gender,birth_year,postcode,start_date,end_date,user_is_holder,opt_out,consent_vas,sim_role\n".to_owned();
    for person in 0..12_000 {
        writeln!(
            customers,
            "sim-{person},a{person},F,1980,HS1 2AA,2020-01-01,,true,false,true,phone"
        )
        .unwrap();
    }
    let cells = "cell_id,latitude,longitude,valid_date_start,valid_date_end\nc0,58.212,-6.383,2020-01-01,\nc1,56.97,-7.47,2020-01-01,\n";
    for (name, text) in
        [("customers.csv", customers.as_str()), ("cells.csv", cells), ("_SUCCESS", "")]
    {
        fs::write(raw.join(name), text).unwrap();
    }
}
