//! Nothing of an expired period can be read.

use ingest::retention::{self, Mode, Purged};
use ingest::rights::{self, SubjectState};
use vault::Vault;
use vault::clock::{Clock, SystemClock};
use vault::keys::Today;

use super::fixture::{EVENTS, World, event, files_below};

/// A day that the operator vouches for.
fn on(day: &str) -> Today {
    Today::said(day.parse().unwrap())
}

fn world() -> World {
    let mut world = World::with_one_of_each();
    world.instance.config.retention.rows = 30;
    let rows = [event("test-000001", "2026-10-02T12:00:00Z", "north-1")];
    world.write("events/2026-10-02.csv", EVENTS, &rows);
    world.ingest().unwrap();
    world
}

fn purge(world: &World, day: &str) -> Purged {
    let mut purged = retention::purge(&world.instance, on(day), Mode::Remove).unwrap();
    purged.files.clear();
    purged
}

#[test]
fn rows_go_first_then_everything_and_the_key() {
    let world = world();
    assert_eq!(purge(&world, "2026-11-30"), Purged::default());
    let rows = purge(&world, "2026-12-01");
    assert_eq!(rows.tables["2026-10"], ["presence", "stay"]);
    assert!(world.presence().is_empty() && world.people().len() == 1);
    let tables: Vec<_> = files_below(&world.instance.vault_dir());
    assert!(!tables.iter().any(|it| it.to_string_lossy().contains("presence")), "{tables:?}");

    let all = purge(&world, "2027-02-01");
    assert_eq!(all.periods, ["2026-10"]);
    let vault = Vault::open(&world.instance).unwrap();
    assert!(vault.periods().unwrap().is_empty());
    assert_eq!(vault.snapshot("2026-10".parse().unwrap()).unwrap_err().code(), "I50");
    let left: Vec<_> = files_below(&world.instance.vault_dir())
        .into_iter()
        .filter(|it| it.extension().is_some_and(|it| it == "enc"))
        .collect();
    assert!(left.is_empty(), "{left:?}");
    assert_eq!(world.ingest().unwrap_err().code(), "I48", "no second key for the period");
    assert!(rights::status(&world.instance, "test-000001").unwrap()[0].periods.is_empty());
}

#[test]
fn reports_and_places_of_wrong_rows_go_when_they_are_old() {
    let world = world();
    let reports = || std::fs::read_dir(world.instance.reports_dir()).unwrap().count();
    assert!(reports() > 0);
    let now = world.instance.zone().to_datetime(SystemClock.now()).date();
    let purged = retention::purge(&world.instance, Today::said(now), Mode::Remove).unwrap();
    assert!(purged.files.is_empty() && reports() > 0, "{purged:?} at {now}");
    retention::purge(&world.instance, on("2099-01-01"), Mode::Remove).unwrap();
    assert_eq!(reports(), 0);
}

#[test]
fn nobody_can_tell_who_was_there_once_the_key_is_gone() {
    let world = world();
    let october = "2026-10".parse().unwrap();
    vault::keys::life::destroy(
        &world.instance,
        october,
        on("2026-12-24"),
        vault::keys::life::Early::Refused,
    )
    .unwrap();
    let status = rights::status(&world.instance, "test-000001").unwrap().remove(0);
    assert_eq!(status.periods, [("2026-10".to_owned(), SubjectState::Unlinkable)]);
    let receipt =
        rights::leave_out(&world.instance, "test-000001", rights::Request::Object, &SystemClock);
    let receipt = receipt.unwrap().remove(0);
    assert!(receipt.periods.is_empty() && receipt.unlinkable == ["2026-10"]);
    let told = receipt.remaining;
    assert!(
        told.contains("neither excluded nor deleted separately") && told.contains("2027-01-31"),
        "{told}"
    );
}

#[test]
fn a_purge_leaves_no_secret_of_a_month_that_is_gone_whichever_purge_took_it() {
    let world = world();
    let keys = world.instance.keys_dir().unwrap();
    let october = "2026-10".parse().unwrap();
    vault::keys::BoundingSecret::of(&world.instance, october).unwrap();
    // Of a month that an earlier version purged.
    vault::keys::BoundingSecret::of(&world.instance, "2025-03".parse().unwrap()).unwrap();
    let left = || {
        let names = std::fs::read_dir(&keys).unwrap().map(|it| it.unwrap().file_name());
        let names = names.map(|it| it.into_string().unwrap());
        names.filter(|it| it.starts_with("bounding-")).collect::<Vec<_>>()
    };
    assert_eq!(purge(&world, "2026-12-01").secrets, ["2025-03"]);
    assert_eq!(left(), ["bounding-2026-10.key"], "questions of it are still counted");
    assert_eq!(purge(&world, "2027-02-01").secrets, ["2026-10"]);
    assert!(left().is_empty());
}

#[test]
fn a_clock_that_jumped_far_past_the_newest_month_is_not_believed() {
    struct At(&'static str);
    impl Clock for At {
        fn now(&self) -> jiff::Timestamp {
            self.0.parse().unwrap()
        }
    }
    let world = world();
    let day = |at| Today::of(&world.instance, &At(at)).map(|it| it.day().to_string());
    assert_eq!(day("2026-12-31T12:00:00Z").unwrap(), "2026-12-31");
    for at in ["2027-01-02T12:00:00Z", "2036-11-01T00:00:00Z", "9998-01-01T00:00:00Z"] {
        let refused = day(at).unwrap_err();
        assert_eq!(refused.code(), "I82");
        assert!(refused.to_string().contains("--clock-is-right"), "{refused}");
    }
    // Nothing was loaded: there is nothing to lose.
    let empty = World::with_one_of_each();
    assert!(Today::of(&empty.instance, &At("2036-11-01T00:00:00Z")).is_ok());
}
