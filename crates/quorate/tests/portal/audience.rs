//! A media planner's pages against a town whose every visit is known; barred searches; the file of a street map.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use tempfile::TempDir;

use crate::one_number::every_table_has_the_numbers_of_the_route;
use crate::served::{Browser, MARKUP, PASSWORD, SERVE, Served, edit, encoded, run};

const PEOPLE: u32 = 16_800;

/// Five standard deviations at the accuracy that is asked for: a 95 % interval would fail by chance.
const NOISE: f64 = 130.0;

const fn is_woman(who: u32) -> bool {
    who.is_multiple_of(2)
}

const fn age(who: u32) -> u32 {
    20 + 10 * (who % 7)
}

const fn is_young_woman(who: u32) -> bool {
    is_woman(who) && age(who) == 30
}

fn uses(who: u32, site: &str) -> bool {
    match site {
        "tesco.com" => who % 5 < if is_young_woman(who) { 3 } else { 1 },
        "sainsburys.co.uk" => who % 3 == 1,
        _ => true,
    }
}

fn count(is_counted: impl Fn(u32) -> bool) -> f64 {
    (0..PEOPLE).filter(|it| is_counted(*it)).map(|_| 1.0).sum()
}

/// The parts share one server, because it takes seconds to make.
#[test]
fn a_planner_gets_true_audiences_and_pays_only_by_the_button() {
    let served = &town();
    released_age_bands_add_up(served);
    assert!(every_table_has_the_numbers_of_the_route(served, "bea", "/site?domain=tesco.com") >= 5);
    a_crossing_is_priced_and_then_free(served);
    the_explorer_has_an_audience_and_asks_for_its_dates(served);
    joint_reach_counts_each_person_once(served);
    wrong_choices_and_barred_searches_say_why(served);
    let part = served.signed_in("bea").send("GET /map.pmtiles", "Range: bytes=2-6\r\n", "");
    assert_eq!((part.status, part.body.as_str()), (206, "Tiles"));
    assert_eq!(served.stranger().get("/map.pmtiles").status, 303);
}

/// The rows of a page's file, by their sites.
fn rows(browser: &mut Browser<'_>, address: &str) -> BTreeMap<String, BTreeMap<String, String>> {
    let file = browser.get(&format!("{address}&csv=1")).body;
    let rows = csv::Reader::from_reader(file.as_bytes()).into_deserialize().map(Result::unwrap);
    rows.map(|it: BTreeMap<String, String>| (it["site"].clone(), it)).collect()
}

#[track_caller]
fn assert_near(row: &BTreeMap<String, String>, column: &str, truth: f64, within: f64) {
    let is_near = row[column].parse().is_ok_and(|it: f64| (it - truth).abs() <= within);
    assert!(is_near, "{column} is truly {truth}: {row:?}");
}

fn answers(served: &Served) -> usize {
    fs::read_dir(served.data.join("answers")).map_or(0, Iterator::count)
}

fn released_age_bands_add_up(served: &Served) {
    let tesco =
        &rows(&mut served.signed_in("bea"), "/audience?youngest=25-34&oldest=35-44")["tesco.com"];
    assert_near(
        tesco,
        "people",
        count(|it| (25..45).contains(&age(it)) && uses(it, "tesco.com")),
        NOISE,
    );
    assert_near(tesco, "reach_percent", 30.0, 1.5);
    assert_near(tesco, "index", 131.25, 6.0);
}

fn a_crossing_is_priced_and_then_free(served: &Served) {
    let [mut ada, mut bea] = ["ada", "bea"].map(|it| served.signed_in(it));
    let address = "/audience?youngest=25-34&oldest=25-34&gender=F&ask=people&within=50";
    let form = [
        ("youngest", "25-34"),
        ("oldest", "25-34"),
        ("gender", "F"),
        ("ask", "people"),
        ("within", "50"),
    ];
    let page = ada.get(address).body;
    assert!(page.contains("Ask at this price"), "{page}");
    assert!(bea.get(address).body.contains("needs an analyst"));
    assert_eq!((bea.submit("/audience", &form).status, answers(served)), (403, 0));
    let sent = ada.submit("/audience", &form);
    assert_eq!(sent.status, 303, "{}", sent.body);
    let (paid, sites) = (answers(served), rows(&mut ada, address));
    let tesco = &sites["tesco.com"];
    assert_near(tesco, "people", count(|it| is_young_woman(it) && uses(it, "tesco.com")), NOISE);
    assert_near(tesco, "reach_percent", 60.0, 14.0);
    assert_near(tesco, "index", 262.5, 60.0);
    assert_eq!(sites["bbc.co.uk"]["reach_percent"], "", "all of them use it");
    assert_eq!(answers(served), paid);

    let sent = ada.submit("/audience", &[("gender", "F"), ("ask", "time"), ("within", "50")]);
    assert_near(
        &rows(&mut ada, sent.header("location"))["bbc.co.uk"],
        "minutes_per_user",
        10.0,
        1.5,
    );
}

fn the_explorer_has_an_audience_and_asks_for_its_dates(served: &Served) {
    let mut ada = served.signed_in("ada");
    let explored = |browser: &mut Browser<'_>, address: &str, panel: &str| {
        let file = browser.get(&format!("{address}&csv={panel}")).body;
        let rows = csv::Reader::from_reader(file.as_bytes()).into_deserialize().map(Result::unwrap);
        rows.map(|row: BTreeMap<String, String>| (row["site"].clone(), row))
            .collect::<BTreeMap<_, _>>()
    };
    let address = "/audience?youngest=25-34&oldest=35-44";
    let page = ada.get(address).body;
    let link =
        page.split("explore?").nth(1).unwrap().split('"').next().unwrap().replace("&amp;", "&");
    assert_eq!(
        explored(&mut ada, &format!("/explore?{link}"), "view")["tesco.com"]["audience"],
        rows(&mut ada, address)["tesco.com"]["people"]
    );

    // No release has dates. The form offers them, and the question has a span of ages and both sides of a comparison.
    assert!(ada.get("/explore?measure=audience&of=tesco.com").body.contains("value=\"dates\""));
    let form = [
        ("measure", "audience"),
        ("of", "tesco.com"),
        ("period", "2026-10-05"),
        ("age_band", "25-34"),
        ("age_band_to", "35-44"),
        ("against", "place"),
        ("rival", "sainsburys.co.uk"),
        ("within", "50"),
    ];
    let sent = ada.submit("/explore", &form);
    assert_eq!(sent.status, 303, "{}", sent.body);
    let answer = explored(&mut ada, sent.header("location"), "question");
    for site in ["tesco.com", "sainsburys.co.uk"] {
        assert_near(
            &answer[site],
            "audience",
            count(|who| (25..45).contains(&age(who)) && uses(who, site)),
            NOISE,
        );
    }
}

fn joint_reach_counts_each_person_once(served: &Served) {
    // The agreement of `ian` is for HS1, where the first half lives.
    let mut ian = served.signed_in("ian");
    let sent = ian.submit(
        "/audience/joint",
        &[("site1", "Tesco"), ("with.sainsburys.co.uk", "on"), ("within", "50")],
    );
    assert_eq!(sent.status, 303, "{}", sent.body);
    let answer = rows(&mut ian, sent.header("location"));
    let used = |who| ["tesco.com", "sainsburys.co.uk"].iter().filter(|it| uses(who, it)).count();
    for (code, least) in [("at least one", 1), ("at least two", 2)] {
        assert_near(
            &answer[code],
            "people",
            count(|it| it < PEOPLE / 2 && used(it) >= least),
            NOISE,
        );
    }
}

fn wrong_choices_and_barred_searches_say_why(served: &Served) {
    let mut ian = served.signed_in("ian");
    for (address, said) in [
        ("/audience?gender=F%27--", "you cannot choose"),
        ("/audience?home=S12000013", "you cannot choose"),
        ("/audience/joint?site1=tesco&site2=tesco.com", "two to five different"),
        ("/audience/joint?site1=tesco&site2=www.nhs.uk", "no site or app that is counted"),
        (&format!("/audience/joint?site1={}", encoded(MARKUP)), "“&lt;img"),
        ("/places?q=HS9+5AA", "beyond the places of your agreement"),
        ("/places?q=Hitchin", "outside the part of the country"),
        ("/places?q=www.nhs.uk", "counted for nobody"),
        ("/places?q=hs1+2", "Has HS1 2"),
    ] {
        let page = ian.get(address).body;
        assert!(page.contains(said) && !page.contains(MARKUP), "{address}");
    }
}

fn town() -> Served {
    let folder = TempDir::new().unwrap();
    let data = folder.path().join("data");
    run(folder.path(), "init data --fixed-prices", "");
    let keys = format!("keys_dir = \"{}\"", folder.path().join("keys").display());
    edit(&data.join("quorate.toml"), "numbers = { country = \"GB\" }", &keys);
    // A budget so large that the noise is a few people.
    for (file, old, new) in [
        ("policy", "rho = \"0.05\"", "rho = \"0.5\""),
        ("policy", "rho = \"0.0045\"", "rho = \"0.3\""),
        ("policy", "site = 16", "site = 3"),
        ("policy", "coverage = []", "coverage = [\"HS\"]"),
        ("web_audience", "\"0.0023\"", "\"0.03\""),
        ("web_audience", "\"0.0003\"", "\"0.006\""),
    ] {
        edit(&data.join(format!("policy/{file}.toml")), old, new);
    }
    write_raw(&folder.path().join("raw"));
    run(&data, "ingest ../raw", "");
    run(&data, "release run web_audience --period 2026-10", "");
    fs::create_dir_all(data.join("agreements")).unwrap();
    for (partner, areas) in [("agency", ""), ("isle", "\"HS1\"")] {
        let terms = "purposes = [\"media\"]\nproducts = [\"web_audience\"]\nquestions = true\nshare = \"1\"\nexpires = 2099-12-31";
        let text = format!("{terms}\nareas = [{areas}]\n[periods]\nfrom = \"2026-10\"\n");
        fs::write(data.join(format!("agreements/{partner}.toml")), text).unwrap();
    }
    for (name, role, partner) in
        [("bea", "buyer", "agency"), ("ada", "analyst", "agency"), ("ian", "analyst", "isle")]
    {
        run(
            &data,
            &format!("user add {name} --role {role} --partner {partner} --password-stdin"),
            PASSWORD,
        );
    }
    // The header of an empty archive of the Hebrides.
    let bounds = [-8, 56, -6, 59].map(|degrees: i32| (degrees * 10_000_000).to_le_bytes()).concat();
    let header = [&b"PMTiles\x03"[..], &[0; 88], &[1, 1, 1, 1, 0, 0], &bounds, &[0; 9]].concat();
    fs::write(folder.path().join("isles.pmtiles"), header).unwrap();
    Served::serving(folder, data, &format!("{SERVE} --map ../isles.pmtiles"))
}

fn write_raw(folder: &Path) {
    let mut customers = "subscriber_id,account_id,gender,birth_year,postcode,start_date,end_date,user_is_holder,opt_out,consent_vas,sim_role\n".to_owned();
    let mut web = "subscriber_id,time,host,duration_s\n".to_owned();
    for who in 0..PEOPLE {
        let (gender, born) = (if is_woman(who) { "F" } else { "M" }, 2026 - age(who));
        let postcode = if who < PEOPLE / 2 { "HS1 2AA" } else { "HS9 5AA" };
        customers += &format!(
            "s{who},a{who},{gender},{born},{postcode},2020-01-01,,true,false,true,phone\n"
        );
        for (hour, site) in (0_u64..)
            .zip(["tesco.com", "sainsburys.co.uk", "bbc.co.uk"])
            .filter(|(_, site)| uses(who, site))
        {
            let seconds = if is_woman(who) { 600 } else { 180 };
            web +=
                &format!("s{who},{},www.{site},{seconds}\n", 1_791_220_200_000 + 3_600_000 * hour);
        }
    }
    fs::create_dir_all(folder.join("web")).unwrap();
    for (name, text) in
        [("customers.csv", customers), ("web/2026-10-05.csv", web), ("_SUCCESS", String::new())]
    {
        fs::write(folder.join(name), text).unwrap();
    }
}
