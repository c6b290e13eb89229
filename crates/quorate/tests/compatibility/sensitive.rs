//! The monthly lists of sensitive places of format 6 become one.
//!
//! The archive has a mast in each of BS1, EH1, LS1 and M1, and four days. 30 September came without a list. With
//! 2 October came a place at the mast of LS1 and one 450 m from that of BS1, and with 3 October one at that of M1.

use std::fs;

use jiff::civil::date;
use publication::Period;
use vault::Vault;
use vault::instance::Instance;

use super::World;

const ARCHIVE: &str = "deb6cd6b-sensitive-places";

/// Upgrades the folder; returns the districts whose presence is withheld on each day.
fn withheld(world: &World) -> [String; 4] {
    world.data(&["upgrade"]);
    let vault = Vault::open(&Instance::open(&world.path("data")).unwrap()).unwrap();
    let geography = vault.geography().unwrap();
    [date(2026, 9, 30), date(2026, 10, 2), date(2026, 10, 3), date(2026, 10, 4)].map(|day| {
        let masts = vault.month_masts(Period::of(day)).unwrap();
        assert_eq!(masts.counted.masts().iter().filter(|it| it.shares.is_empty()).count(), 3);
        let districts = masts.withheld_districts(day).into_iter();
        districts
            .map(|it| &*geography.districts[usize::from(it)].code)
            .collect::<Vec<_>>()
            .join(" ")
    })
}

#[test]
fn an_upgrade_withholds_the_days_that_may_hold_people_at_a_sensitive_place() {
    assert_eq!(withheld(&World::older(ARCHIVE)), ["BS1 LS1 M1", "BS1 M1", "BS1", "BS1"]);
    let without_reports = World::older(ARCHIVE);
    fs::remove_dir_all(without_reports.path("data/reports")).unwrap();
    assert_eq!(withheld(&without_reports), ["BS1 LS1 M1"; 4]);
}
