//! Sites and hosts that an operator adds: what is refused, and what a month that has begun keeps.

use std::fs;

use error::Result;
use vault::Vault;

use super::fixture::{CUSTOMERS, WEB, World, adult, web};

fn add(world: &World, lines: &str) -> Result<bool> {
    let path = world.instance.mapping_dir().join("more.csv");
    fs::write(&path, format!("site,category,sensitive,hosts\n{lines}")).unwrap();
    ingest::sites::update(&world.instance, Some(&path))
}

/// Loads a day with one call to each host, and returns how many were use.
fn load(world: &World, day: u8, hosts: &[&str]) -> u64 {
    let row = |(hour, host): (usize, &&str)| {
        web("test-000001", &format!("2026-10-0{day}T1{hour}:00:00Z"), host, 60)
    };
    world.write("customers.csv", CUSTOMERS, &[adult("test-000001")]);
    world.write(
        &format!("web/2026-10-0{day}.csv"),
        WEB,
        &hosts.iter().enumerate().map(row).collect::<Vec<_>>(),
    );
    world.ingest().unwrap().rows["web"].kept
}

#[test]
fn additions_count_at_once_in_an_empty_vault_and_else_from_the_next_month() {
    let world = World::new();
    let lines = "one.example,Shopping,false,api.one-app.example\ntesco.com,,,till.example\nvote.example,Politics,false,\n";
    assert!(add(&world, lines).unwrap());
    let hosts = ["api.one-app.example", "till.example", "vote.example", "two.example"];
    assert_eq!(load(&world, 2, &hosts), 2);
    assert!(!ingest::sites::update(&world.instance, None).unwrap());

    assert!(add(&world, "two.example,Shopping,false,\n").unwrap());
    assert!(add(&world, "three.example,Pets,false,\n").unwrap());
    assert_eq!(load(&world, 3, &hosts), 2);
    let vault = Vault::open(&world.instance).unwrap();
    let first_months: Vec<_> =
        vault.list_versions().into_iter().map(|version| version.from).collect();
    assert_eq!(first_months, [None, Some("2026-11".to_owned())]);
    let next = vault.sites_of("2026-11".parse().unwrap()).unwrap();
    assert!(
        ["one.example", "two.example", "three.example"]
            .iter()
            .all(|site| next.index_of(site).is_some())
    );
}

#[test]
fn a_site_shows_origin_outside_its_own_country_whatever_the_operator_lists() {
    for (country, ordinary, foreign) in
        [("GB", "scotsman.com", "line.me"), ("JP", "line.me", "scotsman.com")]
    {
        for is_listed_as_open in [false, true] {
            let mut world = World::new();
            world.instance.config.numbering = reference::Numbering::of(country);
            if is_listed_as_open {
                add(&world, &format!("{foreign},News,false,app.example\n")).unwrap();
            }
            assert_eq!(load(&world, 2, &[ordinary]), 1, "{country}");
            let hosts = ["bbc.co.uk", foreign, "app.example", "wechat.com", "spectator.co.uk"];
            assert_eq!(load(&world, 3, &hosts), 1, "{country}");
            assert!(
                Vault::open(&world.instance).unwrap().newly_sensitive_sites().unwrap().is_empty()
            );
        }
    }
}

#[test]
fn an_addition_that_cannot_be_used_changes_nothing() {
    let world = World::new();
    for (lines, words) in [
        ("", "no site"),
        ("one.example,Shopping,,\n", "column `sensitive`"),
        ("one.example,,false,\n", "column `category`"),
        ("one.example,Shoping,false,\n", "`Shopping`"),
        ("co.uk,Shopping,false,\n", "not the domain of a site"),
        ("tesco.com,,,\n", "adds nothing"),
        ("tesco.com,,,asda.com\n", "a site itself"),
        ("tesco.com,,,a.example\nasda.com,,,a.example\n", "line 3: `a.example` appears twice"),
    ] {
        let said = add(&world, lines).unwrap_err().to_string();
        assert!(said.contains("[I34]") && said.contains(words), "{said}");
    }
    assert!(world.vault_files().is_empty());
}
