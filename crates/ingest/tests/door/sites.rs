//! Lists of sites of an operator's own: hosts below a domain, categories, and how many there may be.

use std::fs;

use engine::Result;
use ingest::IngestReport;

use super::fixture::{CUSTOMERS, WEB, World, adult, web};

const KEYS: &str =
    "list = \"shops.csv\"\nkey = \"domain\"\nlabel = \"name\"\nnone_sensitive = \"the officer\"\n";

/// Loads one record of each host under a list, with further keys of `[sites]`.
fn load(list: &str, keys: &str, hosts: &[&str]) -> (World, Result<IngestReport>) {
    let world = World::new();
    world.tolerate_wrong_rows();
    world.map("web", "[columns]", &format!("[sites]\n{KEYS}{keys}\n[columns]"));
    fs::write(world.instance.mapping_dir().join("shops.csv"), list).unwrap();
    world.write("customers.csv", CUSTOMERS, &[adult("test-000001")]);
    let row = |(hour, host): (usize, &&str)| {
        web("test-000001", &format!("2026-10-02T{hour:02}:00:00Z"), host, 1)
    };
    let rows: Vec<String> = hosts.iter().enumerate().map(row).collect();
    world.write("web/2026-10-02.csv", WEB, &rows);
    let report = world.ingest();
    (world, report)
}

fn sites(world: &World) -> Vec<String> {
    let list = world.snapshot().sites;
    let mut visits = world.visits();
    visits.sort_by_key(|it| it.3);
    visits.iter().map(|it| list.sites[usize::try_from(it.2).unwrap()].domain.clone()).collect()
}

const SHOPS: &str = "domain,name,kind\nShop.example,Shop,Fashion\nmaps.shop.example,Maps,Travel\n\
                     b\u{fc}cher.example,Books,Books\n";

#[test]
fn hosts_below_a_domain_are_of_the_longest_one_listed() {
    let hosts = [
        "shop.example",
        "M.shop.example",
        "old.maps.shop.example",
        "workshop.example",
        "www.xn--bcher-kva.example",
    ];
    let (world, report) = load(SHOPS, "", &hosts);
    assert_eq!(report.unwrap().rows["web"].dropped["unlisted_site"], 1);
    let expected = ["shop.example", "shop.example", "maps.shop.example", "xn--bcher-kva.example"];
    assert_eq!(sites(&world), expected);

    let (world, report) = load(SHOPS, "match = \"exact\"\n", &["Shop.example", "m.shop.example"]);
    assert_eq!(report.unwrap().rows["web"].dropped["unlisted_site"], 1);
    assert_eq!(sites(&world), ["Shop.example"]);
}

#[test]
fn sites_of_an_own_list_have_its_categories() {
    let (world, report) = load(SHOPS, "category = \"kind\"\n", &["shop.example"]);
    report.unwrap();
    let list = world.snapshot().sites;
    assert_eq!(list.categories, ["Books", "Fashion", "Travel"]);
    assert_eq!(list.sites[0].category, "Fashion");
    let (world, report) = load(SHOPS, "", &["shop.example"]);
    report.unwrap();
    assert_eq!(world.snapshot().sites.categories, ["All"]);
}

#[test]
fn a_list_that_cannot_be_used_says_what_could() {
    let check = |list: &str, keys: &str, words: [&str; 3]| {
        let (_, report) = load(list, keys, &["shop.example"]);
        let text = report.unwrap_err().to_string();
        assert!(words.iter().all(|it| text.contains(it)), "{text}");
    };
    let head = "domain,name,kind\n";
    let kind = "category = \"kind\"\n";
    check(
        &format!("{head}shop.example/sale,Sale,x\n"),
        "",
        ["[I34]", "line 2", "match = \"exact\""],
    );
    check(&format!("{head}shop.example,Shop,\n"), kind, ["[I34]", "line 2", "category"]);
    check(SHOPS, "category = \"knd\"\n", ["[I34]", "`knd`", "did you mean `kind`"]);
    let most = ingest::SITES_MAX;
    let many = (0..=most).map(|it| format!("s{it}.example,,\n")).collect::<Vec<_>>().concat();
    check(
        &format!("{head}{many}"),
        "",
        ["[I46]", &(most + 1).to_string(), &format!("at most {most}")],
    );
}
