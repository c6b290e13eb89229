//! No file of a loaded folder shows a person without a key, and each key ends with its tables.

use std::collections::BTreeSet;
use std::fs;

use arrow::array::AsArray;
use ingest::retention::{self, Mode};
use ingest::rights::{self, Request};
use parquet::arrow::arrow_reader::ParquetRecordBatchReaderBuilder;
use vault::Vault;
use vault::clock::SystemClock;
use vault::keys::Today;

use super::fixture::{CUSTOMERS, EVENTS, WEB, World, adult, event, files_below, web};

/// A folder with every table that one month can have.
fn loaded() -> World {
    let mut world = World::with_one_of_each();
    world.instance.config.retention.rows = 60;
    world.map(
        "events",
        "[columns]",
        "home_mcc = [234]\nkeep_visitors = true\n[columns]\nmcc = \"mcc\"",
    );
    let ids: Vec<String> = (1..=9).map(|it| format!("test-{it:06}")).collect();
    world.write("customers.csv", CUSTOMERS, &ids.iter().map(|it| adult(it)).collect::<Vec<_>>());
    // The second time belongs to the next local day, and waits.
    let times = ["2026-10-02T12:00:00Z", "2026-10-02T23:30:00Z"];
    let all = || ids.iter().flat_map(|id| times.map(|at| (id, at)));
    let mut events: Vec<_> = all().map(|(id, at)| event(id, at, "north-1") + ",234").collect();
    events.push(event("guest-1", times[0], "north-1") + ",208");
    world.write("events/2026-10-02.csv", &format!("{EVENTS},mcc"), &events);
    let site =
        &reference::SiteList::built_in().sites.iter().find(|it| !it.sensitive).unwrap().domain;
    world.write(
        "web/2026-10-02.csv",
        WEB,
        &all().map(|(id, at)| web(id, at, site, 60)).collect::<Vec<_>>(),
    );
    world.ingest_as("2026-10", Some("2026-10-02")).unwrap();
    rights::leave_out(&world.instance, "test-000009", Request::Object, &SystemClock).unwrap();
    world
}

fn purge(world: &World, day: &str) {
    retention::purge(&world.instance, Today::said(day.parse().unwrap()), Mode::Remove).unwrap();
}

/// Holds every file of the folder against the pseudonyms that the keys yield; returns the kinds of encrypted tables.
fn check_closed(world: &World) -> BTreeSet<String> {
    let files = files_below(&world.instance.root);
    let (mut secrets, mut kinds) = (Vec::new(), BTreeSet::new());
    for file in files.iter().filter(|it| it.extension().is_some_and(|it| it == "enc")) {
        let name = file.strip_prefix(world.instance.vault_dir()).unwrap().to_str().unwrap();
        kinds.insert(
            name.trim_start_matches("2026-10/").split(['-', '/']).next().unwrap().to_owned(),
        );
        for batch in world.batches(file) {
            let Some(names) = batch.column(0).as_fixed_size_binary_opt() else { continue };
            for name in names.iter().flatten() {
                let hex = format!("{:032x}", u128::from_be_bytes(name.try_into().unwrap()));
                secrets.extend([name.to_vec(), hex.into_bytes()]);
            }
        }
    }
    assert!(secrets.len() >= 2 * 19, "{}", secrets.len());
    let shows =
        |bytes: &[u8]| secrets.iter().any(|it| bytes.windows(it.len()).any(|own| own == it));
    assert!(
        world.vault_files().values().any(|it| shows(it)),
        "the search finds them once they are decrypted"
    );
    for file in files {
        let opened = ParquetRecordBatchReaderBuilder::try_new(fs::File::open(&file).unwrap());
        assert!(opened.is_err() && !shows(&fs::read(&file).unwrap()), "{}", file.display());
    }
    kinds
}

#[test]
fn no_file_opens_as_parquet_or_shows_a_pseudonym_after_a_load_a_correction_or_an_erasure() {
    let world = loaded();
    let all = [
        "guests",
        "held",
        "holders",
        "objectors",
        "people",
        "presence",
        "pseudonyms",
        "stay",
        "suppressed",
        "visit",
    ];
    let all = BTreeSet::from(all.map(str::to_owned));
    assert_eq!(check_closed(&world), all);
    world.write("customers.csv", CUSTOMERS, &[adult("test-000001").replace("1980", "1950")]);
    assert_eq!(world.ingest().unwrap().people.corrected, 1);
    assert_eq!(check_closed(&world), all);
    rights::leave_out(&world.instance, "test-000002", Request::Erase, &SystemClock).unwrap();
    assert_eq!((check_closed(&world), world.visits().len()), (all, 7));
}

#[test]
fn a_copy_of_a_table_is_unreadable_once_the_table_has_expired() {
    let world = loaded();
    let period = world.snapshot().period;
    // A copy of the vault, which no purge reaches, beside the same keys.
    let copy = world.twin();
    for file in files_below(&world.instance.vault_dir()) {
        let to = copy.instance.root.join(file.strip_prefix(&world.instance.root).unwrap());
        fs::create_dir_all(to.parent().unwrap()).unwrap();
        fs::copy(file, to).unwrap();
    }
    let vault = Vault::open(&copy.instance).unwrap();
    let record = vault.record(period);
    let tables = [
        record.stay.files().collect::<Vec<_>>(),
        record.presence.files().chain(record.visit.files()).collect(),
        [&record.people, &record.pseudonyms, &record.holders, &record.guests]
            .into_iter()
            .flatten()
            .chain(&record.excluded)
            .collect(),
    ];
    // 40, 60 and 92 days after the end of October, and the day after each.
    let days = ["2026-12-10", "2026-12-11", "2026-12-30", "2026-12-31", "2027-01-31", "2027-02-01"];
    for (day, ended) in days.into_iter().zip([0, 1, 1, 2, 2, 3]) {
        purge(&world, day);
        for (at, own) in tables.iter().enumerate() {
            assert!(
                !own.is_empty() && own.iter().all(|it| vault.table(it).is_err() == (at < ended)),
                "{day} {at}"
            );
        }
    }
    let left = files_below(&world.instance.config.keys_dir);
    assert!(!left.iter().any(|it| it.to_str().unwrap().ends_with("2026-10.key")), "{left:?}");
}

#[test]
fn a_lost_or_replaced_key_of_people_or_rows_is_named_and_no_second_one_is_made() {
    let world = loaded();
    world.write("customers.csv", CUSTOMERS, &[adult("test-000010")]);
    for name in ["people-2026-10.key", "rows-2026-10.key"] {
        let key = world.instance.config.keys_dir.join(name);
        let own = fs::read(&key).unwrap();
        let check = || {
            let faults = [
                world.ingest().map(drop),
                Vault::open(&world.instance).unwrap().check(),
                rights::export(&world.instance, "test-000001").map(drop),
            ];
            for fault in faults.map(Result::unwrap_err) {
                assert!(fault.code() == "F19" && fault.to_string().contains(name), "{fault}");
            }
        };
        fs::remove_file(&key).unwrap();
        check();
        assert!(!key.exists());
        fs::write(&key, [1; 32]).unwrap();
        check();
        fs::write(&key, own).unwrap();
    }
    assert_eq!(world.ingest().unwrap().people.new, 1);
}
