//! Visits from raw files to answers: against the simulator's truth, and by brand.

use std::collections::BTreeMap;
use std::fs;
use std::num::NonZeroU64;

use planning::policy::Policy;
use planning::product;
use simulator::Format;

use super::super::loading::{CUSTOMERS, WEB, World, adult, postcode, web};
use super::replay::without_noise;
use super::wire::rows;
use super::world::{Operator, generous};

/// Numbers by the first field of a line.
type Table = BTreeMap<String, Vec<u64>>;

/// Loads a simulated world under the keys of `[visits]`: its vault, and its true visits and records.
fn simulated(idle_per_day: f64, keys: &str) -> (World, [Table; 2]) {
    let (world, folder) = (World::new(), tempfile::tempdir().unwrap());
    let settings = simulator::World {
        subscribers: 1_000,
        days: 2,
        // The clocks go back on the second day.
        first_day: jiff::civil::date(2026, 10, 24),
        format: Format::Csv,
        events_per_day: 0.5,
        web_per_day: 8.0,
        idle_per_day,
        ..simulator::World::default()
    };
    simulator::simulate(&settings, folder.path(), &|_| ()).unwrap();
    let raw = folder.path().join("raw");
    fs::remove_dir_all(raw.join("events")).unwrap();
    world.map("web", "[columns]", &format!("[visits]\n{keys}\n[columns]\nbytes = \"bytes\""));
    world.ingest_from(&[raw]).unwrap();
    let truth = ["visits.csv", "records.csv"].map(|name| {
        let text = fs::read_to_string(folder.path().join("truth").join(name)).unwrap();
        let line = |line: &str| {
            let mut fields = line.split(',');
            (
                fields.next().unwrap().to_owned(),
                fields.take(2).map(|it| it.parse().unwrap()).collect(),
            )
        };
        text.lines().skip(1).map(line).collect()
    });
    (world, truth)
}

/// Visits and minutes by site.
fn stored(world: &World) -> Table {
    let (list, mut all) = (world.snapshot().sites, Table::new());
    for (_, _, site, _, minutes) in world.visits() {
        let own = all.entry(list.site(site).unwrap().domain.clone()).or_insert_with(|| vec![0, 0]);
        own[0] += 1;
        own[1] += u64::from(minutes);
    }
    all
}

#[test]
fn visits_minutes_and_records_in_the_vault_are_the_true_ones() {
    let floors = "seconds_at_least = 2\nbytes_at_least = 2000\nbackground_hours = [1, 2, 3, 4]\nbackground_seconds = 10";
    let (world, [visits, records]) = simulated(0.0, "");
    // Two uses within seconds of each other can hide one, and so can a sensitive site.
    let error = |world: &World, visits: &Table, measure: usize| {
        let found = stored(world);
        assert!(found.keys().all(|site| visits.contains_key(site)));
        let off = visits.iter().map(|(site, real)| {
            found.get(site).map_or(0, |own| own[measure]).abs_diff(real[measure])
        });
        1_000 * off.sum::<u64>() / visits.values().map(|real| real[measure]).sum::<u64>()
    };
    let thousandths = [0, 1].map(|measure| error(&world, &visits, measure));
    // The truth adds up seconds, and the vault whole minutes.
    assert!(thousandths[0] < 3 && thousandths[1] < 10, "{thousandths:?}");
    let readable =
        records["page"][0] + records["third_party_or_background"][0] + records["unlisted"][0];
    let (found, unreadable) = world.records();
    assert!(found.abs_diff(readable) < readable / 500, "{found} of {readable}");
    assert!(unreadable.abs_diff(records["unreadable"][0]) <= 3, "{unreadable}");

    // The floors remove all idle traffic, and with it the few short pages of the night.
    let (world, [visits, records]) = simulated(4.0, floors);
    let total = |table: &Table| table.values().map(|it| it[0]).sum::<u64>();
    let (found, real) = (total(&stored(&world)), total(&visits));
    assert!(found <= real && real - found < real / 250, "{found} of {real}");
    assert!(records["idle"][0] > real / 4);
}

#[test]
fn a_site_that_changes_its_brand_counts_for_each_brand_on_its_days() {
    let world = World::new();
    let brands = "site,brand,from\nitv.com,Sky,2026-10-06\n";
    fs::write(world.instance.mapping_dir().join("brands.csv"), brands).unwrap();
    world.map("web", "[columns]", "[visits]\nbrands = \"brands.csv\"\n[columns]");
    let ids: Vec<String> = (0..2_500).map(|it| format!("one-{it:06}")).collect();
    world.write("customers.csv", CUSTOMERS, &ids.iter().map(|it| adult(it)).collect::<Vec<_>>());
    let mut records = Vec::new();
    for (people, day, host) in
        [(0..1_000, 5, "itv.com"), (500..2_000, 6, "itv.com"), (1_500..2_500, 5, "sky.com")]
    {
        let time = format!("2026-10-0{day}T07:10:00Z");
        records.extend(ids[people].iter().map(|id| web(id, &time, host, 60)));
    }
    world.write("web/2026-10-05..2026-10-06.csv", WEB, &records);
    world.ingest().unwrap();
    product::write_templates(&world.instance.policy_dir()).unwrap();
    generous(&world.instance.policy_dir().join("policy.toml"));
    Operator::copy(&world.instance).in_session(|session| {
        let ask = |sql: &str| -> Vec<Vec<String>> {
            let answer = session.answer(&session.decide(sql).unwrap()).unwrap();
            answer.rows.iter().flat_map(rows).collect()
        };
        // The noise has a standard deviation of 32 people: the chance of 249 is below 1e-13.
        let check = |rest: &str, expected: &[u64]| {
            let found = ask(&format!("SELECT COUNT(DISTINCT subscriber_id) FROM visit {rest}"));
            let mut found: Vec<u64> = found.iter().filter_map(|it| it[0].parse().ok()).collect();
            found.sort_unstable();
            assert_eq!(found.len(), expected.len(), "{rest}: {found:?}");
            assert!(
                found.iter().zip(expected).all(|it| it.0.abs_diff(*it.1) < 249),
                "{rest}: {found:?}"
            );
        };
        check("WHERE brand = 'ITV'", &[1_000]);
        check("WHERE brand = 'Sky'", &[2_000]);
        check("WHERE site = 'itv.com'", &[2_000]);
        check("WHERE site = 'itv.com' AND brand = 'Sky'", &[1_500]);
        let both = "SELECT COUNT(*) FROM visit GROUP BY site, brand";
        assert!(
            session
                .decide(both)
                .err()
                .unwrap()
                .to_string()
                .contains("one of site, brand, owner and category")
        );
        let listed = ask("SELECT iab_code, brands FROM dim_site WHERE site = 'itv.com'");
        assert_eq!(listed, [["640", "ITV; Sky from 2026-10-06"]]);
    });
}

#[test]
fn a_release_has_brands_of_several_sites_and_the_true_visibility_of_each_region() {
    let world = World::new();
    let (mut customers, mut records) = (Vec::new(), Vec::new());
    for person in 0..900 {
        // Of 80 records, 36 have no host in Aberdeen and 48 in Manchester.
        let (id, (sector, hidden)) =
            (format!("one-{person:06}"), [("AB10 1", 36), ("M1 1", 48)][person % 2]);
        customers.push(adult(&id).replace(&postcode(0), &format!("{sector}AA")));
        let site = ["sky.com", "skysports.com", "itv.com"][person % 3];
        let host = |at: usize| {
            if at < hidden {
                "-"
            } else if at < 79 {
                "unlisted.org"
            } else {
                site
            }
        };
        records.extend((0..80).map(|at| web(&id, "2026-10-05T07:10:00Z", host(at), 60)));
    }
    world.write("customers.csv", CUSTOMERS, &customers);
    world.write("web/2026-10-05.csv", WEB, &records);
    world.ingest().unwrap();
    let folder = world.instance.policy_dir();
    product::write_preset(&folder, NonZeroU64::new(10).unwrap()).unwrap();
    let main = fs::read_to_string(folder.join("policy.toml")).unwrap();
    let head = main.split_once("\n[products]").unwrap().0;
    fs::write(
        folder.join("policy.toml"),
        format!("{head}\n[products]\nweb_audience = \"web_audience.toml\"\n"),
    )
    .unwrap();
    let family = |rows: &str, more: &str| {
        format!(
            "[[family]]\nrows = [\"{rows}\"]\ncontribution_bound = 1\ndelta = \"1e-12\"\n{more}\
             tables = [{{ name = \"{rows}\", rho = \"0.05\" }}]\n"
        )
    };
    let families = family("site", "quality_rho = \"0.3\"\n") + &family("brand", "");
    let text = format!("product = \"web_audience\"\npurpose = \"A test\"\n{families}");
    fs::write(folder.join("web_audience.toml"), text).unwrap();
    let (policy, snapshot) = (Policy::read(&world.instance).unwrap(), world.snapshot());
    let release = without_noise(&policy.plan("web_audience", &snapshot, None).unwrap(), &snapshot);

    // ITV is its one site again, and so is suppressed.
    let brands = release.sheet.rows.iter().filter(|it| it.level == "brand");
    let brands: Vec<i64> = brands.filter_map(|it| Some(it.people?.value)).collect();
    assert_eq!(brands, [600]);
    let quality = &release.manifest.quality[0];
    let shares = quality.visible.iter().chain(quality.visible_by_region.values());
    let shares: Vec<String> = shares.map(|it| format!("{:.3}", it.value)).collect();
    assert_eq!(shares, ["0.475", "0.400", "0.550"], "{:?}", quality.visible_by_region);
}
