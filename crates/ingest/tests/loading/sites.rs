//! Lists of sites of an operator's own: hosts below a domain, categories, and how many there may be.

use std::fs;

use error::Result;
use ingest::IngestReport;

use super::fixture::{CUSTOMERS, WEB, World, adult, web};

const KEYS: &str =
    "list = \"shops.csv\"\nkey = \"domain\"\nlabel = \"name\"\nnone_sensitive = \"the officer\"\n";

/// Loads one record of each host under a list, with further keys of `[sites]`.
fn load(list: &str, keys: &str, hosts: &[&str]) -> (World, Result<IngestReport>) {
    load_with(&[], list, keys, hosts)
}

/// The same with further files next to the mapping.
fn load_with(
    files: &[(&str, &str)],
    list: &str,
    keys: &str,
    hosts: &[&str],
) -> (World, Result<IngestReport>) {
    let world = World::new();
    for (name, text) in files {
        fs::write(world.instance.mapping_dir().join(name), text).unwrap();
    }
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
    visits.iter().map(|it| list.site(it.2).unwrap().domain.clone()).collect()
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
    let twice = format!("{SHOPS}WWW.xn--bcher-kva.example,Again,Books\n");
    check(&twice, "", ["[I34]", "line 5", "appears twice, first in line 4"]);
    check(
        SHOPS,
        "category = \"kind\"\ncategories = \"iab\"\n",
        ["[I34]", "line 2", "`Fashion` is not in the tree"],
    );
    check(SHOPS, "tier = 2\n", ["[I30]", "tier", "categories"]);
    let most = ingest::SITES_MAX;
    let many = (0..=most).map(|it| format!("s{it}.example,,\n")).collect::<Vec<_>>().concat();
    check(
        &format!("{head}{many}"),
        "",
        ["[I46]", &(most + 1).to_string(), &format!("at most {most}")],
    );
}

#[test]
fn sites_are_counted_at_a_tier_of_the_iab_taxonomy_which_knows_what_is_sensitive() {
    let list = "domain,name,kind\nbar.example,,179\nshop.example,,473\nvote.example,,387\n";
    let check = |tier: u8, category: &str, code: &str| {
        let keys = format!("category = \"kind\"\ncategories = \"iab\"\ntier = {tier}\n");
        let (world, report) = load(list, &keys, &["bar.example", "vote.example"]);
        assert_eq!(report.unwrap().rows["web"].dropped["sensitive_site"], 1);
        let list = world.snapshot().sites;
        assert_eq!((&*list.sites[0].category, &*list.sites[1].category), (category, "Shopping"));
        assert_eq!(list.iab_code(category), Some(code));
    };
    check(1, "Attractions", "150");
    check(2, "Bars & Restaurants", "179");
}

#[test]
fn an_own_tree_of_categories_is_a_tree_or_is_refused() {
    let with = |tree: &str| {
        let keys = "category = \"kind\"\ncategories = \"tree.csv\"\n";
        let tree =
            format!("category,parent,iab_code\nTravel,,\nFashion,Retail,\nBooks,Retail,\n{tree}");
        load_with(&[("tree.csv", &tree)], SHOPS, keys, &["shop.example"])
    };
    let (world, report) = with("Retail,,473\n");
    report.unwrap();
    let list = world.snapshot().sites;
    assert_eq!(list.categories, ["Retail", "Travel"]);
    assert_eq!(list.iab_code("Retail"), Some("473"));
    for (tree, words) in [
        ("Retail,Books,\n", "cycle: Books > Retail > Books"),
        ("", "the parent `Retail` of `Books` is not a category"),
        ("Retail,,\nBooks,Travel,\n", "line 6: the category `Books` is empty or appears twice"),
        ("Retail,,IAB22\n", "line 5: `IAB22` is not an id"),
    ] {
        let (world, report) = with(tree);
        let text = report.unwrap_err().to_string();
        assert!(["[I34]", "tree.csv", words].iter().all(|it| text.contains(it)), "{text}");
        assert!(world.vault_files().is_empty());
    }
}

#[test]
fn a_list_of_twenty_thousand_sites_keeps_sites_apart_whose_low_bits_are_equal() {
    let list = (0..20_000).map(|it| format!("s{it}.example,,\n")).collect::<Vec<_>>().concat();
    let hosts =
        ["s16389.example", "s5.example", "s16383.example", "s19999.example", "s12288.example"];
    let (world, report) =
        load(&format!("domain,name,kind\n{list}"), "", &[&hosts[..], &["-"]].concat());
    report.unwrap();
    assert_eq!(sites(&world), hosts);
    assert_eq!(world.records(), (5, 1));
    assert!(world.web_rows().iter().map(|it| it.2).is_sorted());
}

#[test]
fn a_section_that_a_later_list_adds_under_a_marked_site_is_marked_too() {
    let (world, _) = load(SHOPS, "", &["shop.example"]);
    let marks = world.instance.mapping_dir().join("marks.csv");
    fs::write(&marks, "site,sensitive\nshop.example,true\n").unwrap();
    ingest::sites::update(&world.instance, Some(&marks)).unwrap();

    let longer = format!("{SHOPS}tv.shop.example,TV,Books\nother.example,Other,Books\n");
    fs::write(world.instance.mapping_dir().join("shops.csv"), longer).unwrap();
    ingest::sites::update(&world.instance, None).unwrap();

    let vault = vault::Vault::open(&world.instance).unwrap();
    let next = vault.sites_of("2026-11".parse().unwrap()).unwrap();
    let is_sensitive = |domain| next.site(next.index_of(domain).unwrap()).unwrap().sensitive;
    let domains = ["tv.shop.example", "maps.shop.example", "other.example"];
    assert_eq!(domains.map(is_sensitive), [true, false, false]);
}
