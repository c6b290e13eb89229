//! Nights with allocated prices: a start in mid-month, a restore, and months that are alike.

use std::num::NonZeroU64;

use publication::{Manifest, Period};

use super::*;

/// Releases every month with the days that it has.
const ANY_DAYS: &str = "release_from = \"2026-01\"\nskip_days = [\"2026-01-01..2026-12-31\"]";

const PRODUCTS: [&str; 3] = ["residents", "visitors", "daily_presence"];

fn allocated(settings: &str) -> (TempDir, Site) {
    let (root, site) = new(settings);
    let folder = site.instance().policy_dir();
    fs::remove_dir_all(&folder).unwrap();
    fs::create_dir(&folder).unwrap();
    planning::product::write_catalogue(&folder, NonZeroU64::MIN).unwrap();
    site.edit("policy/policy.toml", "coverage = []", "coverage = [\"BL\"]");
    site.lists(&PRODUCTS);
    (root, site)
}

fn manifest(site: &Site, product: &str, month: &str) -> Manifest {
    let instance = site.instance();
    let earlier = engine::run::Earlier::of(&instance, &read_ledger(&instance).unwrap(), product);
    let manifest = earlier.newest(month.parse().unwrap()).unwrap().unwrap().manifest;
    assert_eq!(manifest.period, month);
    manifest
}

#[test]
fn only_the_days_before_the_first_delivery_are_not_waited_for() {
    let (_root, site) = new("release_from = \"2026-10\"");
    site.arrives("11-04", &["10-30", "10-31", "11-02"], 0);
    site.night("11-04", 5, &["load done", "release done"]);
    assert_eq!(site.paid(), ["presence 2026-10"]);
    let november = site.night("12-04", 5, &["release waiting"]).releases.pop().unwrap();
    assert!(november.standing().contains("2026-11-01"), "{november:?}");
}

#[test]
fn after_a_restore_the_products_share_what_is_certainly_left() {
    let (_root, site) = allocated(ANY_DAYS);
    let october: Period = "2026-10".parse().unwrap();
    site.arrives("10-31", &["10-30"], 0);
    site.night("10-31", 0, &["load done", "release done"]);
    site.loses_a_charge(october, "0.025", &at("11-04"));
    site.arrives("11-04", &["10-31"], 0);
    let status =
        site.night("11-04", 5, &["load done", "release done", "release done", "release waiting"]);
    assert_eq!(status.waiting.len(), 1);
    site.follows(&status, "release run daily_presence", &at("11-04"));
    site.night("11-05", 0, &[]);
    assert_eq!(site.drawn(october).len(), 2);
    let spent = read_ledger(&site.instance()).unwrap().spent("2026-10").rho.nano();
    assert!((40_000_000..=50_000_000).contains(&spent), "{spent}");
}

#[test]
fn later_months_are_like_the_second_and_their_series_has_population_figures() {
    let (root, site) = allocated(ANY_DAYS);
    for month in ["08", "09", "10", "11"] {
        let [first, second, fourth] = ["01", "02", "04"].map(|day| format!("{month}-{day}"));
        site.arrives(&second, &[&first], 0);
        let census = root.path().join(format!("incoming/{second}/population.csv"));
        fs::write(&census, "zone,people\nBL0 0,1000\n").unwrap();
        site::touch(&census, at(&second).0);
        for night in [second, fourth] {
            let report = run(&site.instance(), &at(&night), Mode::Act).unwrap();
            assert_eq!(report.exit_code, 0, "{:?}", report.steps);
        }
    }
    for product in PRODUCTS {
        let [second, third] = ["2026-09", "2026-10"].map(|month| {
            let tables = manifest(&site, product, month).marginals.into_iter();
            tables.map(|table| (table.name, table.rho)).collect::<Vec<_>>()
        });
        assert_eq!(second, third, "{product}");
    }
    let weights = manifest(&site, "daily_presence", "2026-11").weights.unwrap();
    assert_eq!(weights.residents_release, manifest(&site, "residents", "2026-09").id);
}

#[test]
fn the_days_of_a_series_store_what_they_share_once_and_each_is_whole() {
    use std::os::unix::fs::MetadataExt;

    let (_root, site) = allocated(ANY_DAYS);
    for (night, day) in [("08-02", "08-01"), ("08-03", "08-02")] {
        site.arrives(night, &[day], 0);
        run(&site.instance(), &at(night), Mode::Act).unwrap();
    }
    let folders =
        fs::read_dir(site.instance().releases_dir()).unwrap().map(|entry| entry.unwrap().path());
    let [one, other]: [_; 2] = folders.collect::<Vec<_>>().try_into().unwrap();
    let file = |folder: &std::path::Path, name: &str| folder.join(name).metadata().unwrap();
    assert_eq!(file(&one, "report.js").ino(), file(&other, "report.js").ino());
    assert_eq!(file(&one, "report.js.tlog-proof").ino(), file(&one, "data.csv.tlog-proof").ino());
    assert!(file(&one, "report.html").len() < file(&one, "report.js").len() / 2);
    fs::remove_dir_all(one).unwrap();
    assert!(
        publication::Publication::read(&other).unwrap().manifest.files.contains_key("report.js")
    );
}

#[test]
fn each_date_of_a_series_keeps_the_days_that_it_was_drawn_from() {
    let (_root, site) = allocated(ANY_DAYS);
    for (night, day) in [("08-02", "08-01"), ("08-03", "08-02")] {
        site.arrives(night, &[day], 0);
        run(&site.instance(), &at(night), Mode::Act).unwrap();
    }
    let folders = fs::read_dir(site.instance().releases_dir()).unwrap();
    let read = |folder: fs::DirEntry| publication::Publication::read(&folder.path()).unwrap();
    let parts: Vec<_> = folders.map(|folder| read(folder.unwrap()).manifest).collect();
    let month = engine::publish::month::joined_manifest(&[&parts[0], &parts[1]]).unwrap();
    let dates = month.period.parse::<publication::Period>().unwrap().days();
    let factors: Vec<f64> =
        dates.take(3).map(|date| publication::first_days::factor(&month, date, false)).collect();
    assert!(factors[0] > factors[1] && factors[1] > 1.1 && factors[2] <= 1.0, "{factors:?}");
}
