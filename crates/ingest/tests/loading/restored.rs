//! A vault that is set back to an older copy gets every later exclusion from the list in the key folder.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use ingest::exclusions::apply;
use ingest::rights::{self, Request, SubjectState};
use vault::Vault;
use vault::clock::SystemClock;
use vault::exclusions::{self, ListState};

use super::fixture::{CUSTOMERS, WEB, World, adult, files_below, web};

const PEOPLE: [&str; 5] =
    ["test-000001", "test-000002", "test-000003", "test-000004", "test-000005"];

/// The files of a vault at one moment.
struct VaultCopy(Vec<(PathBuf, Vec<u8>)>);

impl VaultCopy {
    fn of(world: &World) -> Self {
        let files = files_below(&world.instance.vault_dir()).into_iter();
        Self(files.map(|path| (path.clone(), fs::read(path).unwrap())).collect())
    }

    fn put_back(&self, world: &World) {
        fs::remove_dir_all(world.instance.vault_dir()).unwrap();
        for (path, bytes) in &self.0 {
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, bytes).unwrap();
        }
    }
}

fn load_day(world: &World, day: u8) {
    let visits = PEOPLE.into_iter().flat_map(|id| {
        [(10, "www.boots.com"), (12, "www.tesco.com")]
            .map(|(hour, host)| web(id, &format!("2026-10-0{day}T{hour}:00:00Z"), host, 60))
    });
    world.write(&format!("web/2026-10-0{day}.csv"), WEB, &visits.collect::<Vec<_>>());
    world.ingest().unwrap();
}

fn loaded() -> World {
    let world = World::new();
    world.write("customers.csv", CUSTOMERS, &PEOPLE.map(adult));
    load_day(&world, 2);
    world
}

fn request(world: &World, id: &str, request: Request) {
    rights::leave_out(&world.instance, id, request, &SystemClock).unwrap();
}

/// Loads a file that no later load sees.
fn deliver_once(world: &World, name: &str, header: &str, rows: &[String]) {
    let path = world.write(name, header, rows);
    world.ingest().unwrap();
    fs::remove_file(path).unwrap();
}

fn counted(world: &World) -> [bool; 5] {
    PEOPLE.map(|id| {
        let months = rights::status(&world.instance, id).unwrap().remove(0).periods;
        months.last().unwrap().1 == SubjectState::Counted
    })
}

fn state(world: &World) -> ListState {
    let vault = Vault::open(&world.instance).unwrap();
    assert_eq!(vault.check_exclusions().is_ok(), vault.list_state() == ListState::Applied);
    vault.list_state()
}

fn list(world: &World) -> PathBuf {
    world.instance.config.keys_dir.join("exclusions")
}

#[test]
fn every_way_of_objecting_outlives_the_vault() {
    let world = loaded();
    let copy = VaultCopy::of(&world);
    request(&world, PEOPLE[0], Request::Object);
    request(&world, PEOPLE[1], Request::Erase);
    let customer = |id: &str, account: &str, objects: bool| {
        let line = adult(account);
        let mut fields: Vec<&str> = line.split(',').collect();
        (fields[0], fields[9]) = (id, if objects { "true" } else { "false" });
        fields.join(",")
    };
    // The fourth objects with a number that the copy does not have.
    let mut customers = PEOPLE.map(|id| customer(id, id, id == PEOPLE[2])).to_vec();
    customers.push(customer("test-000006", PEOPLE[3], false));
    deliver_once(&world, "customers.csv", CUSTOMERS, &customers);
    deliver_once(&world, "opt_out.csv", "subscriber_id", &["test-000006".to_owned()]);
    let only_the_last = [false, false, false, false, true];
    assert_eq!(counted(&world), only_the_last);
    assert!(!String::from_utf8_lossy(&fs::read(list(&world)).unwrap()).contains("test-0"));

    copy.put_back(&world);
    assert_eq!(state(&world), ListState::Unapplied);
    apply(&world.instance).unwrap();
    assert_eq!(
        (state(&world), counted(&world), world.visits().len()),
        (ListState::Applied, only_the_last, 2)
    );

    // A copy from before the month, which is loaded again from its first delivery.
    VaultCopy(Vec::new()).put_back(&world);
    world.write("customers.csv", CUSTOMERS, &PEOPLE.map(adult));
    world.ingest().unwrap();
    assert_eq!((counted(&world), world.visits().len()), (only_the_last, 2));

    // A later month's file ends the objections of its column. No list has ended the fourth one's.
    fs::remove_dir_all(world.raw.join("web")).unwrap();
    world.ingest_as("2026-11", None).unwrap();
    assert_eq!(counted(&world), [false, false, true, false, true]);
}

#[test]
fn a_request_reaches_a_month_that_only_a_copy_has() {
    let world = loaded();
    request(&world, PEOPLE[0], Request::Object);
    let copy = VaultCopy::of(&world);
    VaultCopy(Vec::new()).put_back(&world);
    request(&world, PEOPLE[1], Request::Erase);
    copy.put_back(&world);
    apply(&world.instance).unwrap();
    assert_eq!((counted(&world), world.visits().len()), ([false, false, true, true, true], 6));
}

#[test]
fn a_list_that_is_missing_damaged_or_old_stops_counts_until_it_is_confirmed() {
    let losses: [fn(&Path, &[u8]); 3] = [
        |path, _| fs::remove_file(path).unwrap(),
        |path, _| fs::write(path, [fs::read(path).unwrap(), vec![0]].concat()).unwrap(),
        |path, old| fs::write(path, old).unwrap(),
    ];
    for lose in losses {
        let world = loaded();
        let old = fs::read(list(&world)).unwrap();
        request(&world, PEOPLE[0], Request::Object);
        request(&world, PEOPLE[1], Request::Object);
        lose(&list(&world), &old);
        load_day(&world, 3);
        request(&world, PEOPLE[2], Request::Object);
        assert_eq!(state(&world), ListState::Lost);
        exclusions::confirm(&world.instance, || Ok(())).unwrap();
        assert_eq!(
            (state(&world), counted(&world)),
            (ListState::Applied, [false, false, false, true, true])
        );
    }
}

#[test]
fn a_list_that_a_crash_left_unwritten_is_no_loss() {
    let world = loaded();
    let (copy, before) = (VaultCopy::of(&world), fs::read(list(&world)).unwrap());
    request(&world, PEOPLE[0], Request::Object);
    fs::write(list(&world), before).unwrap();
    assert_eq!(state(&world), ListState::Applied);
    load_day(&world, 3);
    copy.put_back(&world);
    apply(&world.instance).unwrap();
    assert_eq!(
        (state(&world), counted(&world)),
        (ListState::Applied, [false, true, true, true, true])
    );
}

#[test]
fn a_marked_site_and_a_delivered_place_hold_at_once_and_outlive_the_vault() {
    let world = loaded();
    let copy = VaultCopy::of(&world);
    let mark = |sensitive: bool| {
        let path = world.instance.mapping_dir().join("more.csv");
        fs::write(&path, format!("site,sensitive\nboots.com,{sensitive}\n")).unwrap();
        ingest::sites::update(&world.instance, Some(&path)).unwrap();
    };
    let is_withheld =
        || *world.snapshot().sites.withheld() == BTreeSet::from(["boots.com".to_owned()]);
    mark(true);
    assert!(is_withheld());
    mark(false);
    assert!(!is_withheld(), "no record was dropped");
    mark(true);
    deliver_once(
        &world,
        "sensitive_places.csv",
        "latitude,longitude,radius_m",
        &["53.8016,-1.5519,150".to_owned()],
    );

    copy.put_back(&world);
    ingest::sites::update(&world.instance, None).unwrap();
    assert!(is_withheld());
    assert_eq!(Vault::open(&world.instance).unwrap().sensitive_places().unwrap().len(), 1);
    load_day(&world, 3);
    assert_eq!(world.visits().len(), 10 + 5);
    mark(false);
    assert!(is_withheld(), "the month lacks a day of it");
}

#[test]
fn an_objection_in_the_files_of_a_later_month_reaches_this_one() {
    let world = loaded();
    let copy = VaultCopy::of(&world);
    fs::remove_dir_all(world.raw.join("web")).unwrap();
    let objecting = |id: &str| adult(id).replace(",true,false,", ",true,true,");
    // The third number has gone to somebody else, who objects.
    let next_holder =
        objecting(PEOPLE[2]).replace("-account", "-other").replace("2020-01-01", "2026-11-02");
    world.write(
        "customers.csv",
        CUSTOMERS,
        &[adult(PEOPLE[0]), objecting(PEOPLE[1]), next_holder, adult(PEOPLE[3])],
    );
    world.write("opt_out.csv", "subscriber_id", &[PEOPLE[0].to_owned()]);
    world.ingest_as("2026-11", None).unwrap();
    let october =
        Vault::open(&world.instance).unwrap().snapshot("2026-10".parse().unwrap()).unwrap();
    assert_eq!(october.excluded.len(), 2);
    copy.put_back(&world);
    apply(&world.instance).unwrap();
    assert_eq!(counted(&world), [false, false, true, true, true]);
}
