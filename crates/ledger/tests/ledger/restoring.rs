//! A copy that was restored is gone on from, and gives back nothing that was paid since.

use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use ledger::disk::Machine;
use ledger::{
    Checkpoint, Ledger, LedgerError, PlanHash, Record, Restoration, Restored, State, audit, verify,
};
use privacy::Budget;
use tempfile::TempDir;

use super::fixture::{AT, Place, budget, filled, filled_with, request, signer, within};

const WHY: Restored<'_> = Restored { reason: "the disk broke", month: "2026-11", count_all: false };

fn go_on(place: &Place, why: Restored<'_>) -> Result<Ledger, LedgerError> {
    let disk = Arc::new(Machine);
    Ledger::restore_on(disk, (&place.dir, &place.anchor), signer(), why, AT)
}

/// Copies the files of a folder.
fn copy(from: &Path, to: &Path) {
    for entry in fs::read_dir(from).unwrap() {
        let path = entry.unwrap().path();
        fs::copy(&path, to.join(path.file_name().unwrap())).unwrap();
    }
}

/// A ledger of 0.03 that was copied and then paid 0.01 more.
fn older() -> (Place, TempDir) {
    let (place, kept) = (filled(), TempDir::new().unwrap());
    copy(&place.dir, kept.path());
    charge(&mut place.open(), 7, "0.01").unwrap();
    (place, kept)
}

fn charge(ledger: &mut Ledger, plan: u8, rho: &str) -> Result<String, ledger::ChargeError> {
    let receipt = ledger.charge(request(plan, budget(rho, "1e-12")), AT)?;
    Ok(receipt.open(&PlanHash([plan; 32])).unwrap().to_string())
}

fn restoration(place: &Place) -> Restoration {
    let history = place.history();
    let recorded = history.entries().iter().rev().find_map(|it| match &it.record {
        Record::Restoration(it) => Some(it.clone()),
        _ => None,
    });
    recorded.unwrap()
}

#[test]
fn what_was_paid_after_the_copy_was_made_stays_paid_and_the_reason_is_recorded() {
    let (place, kept) = older();
    let seen = Checkpoint::read(&place.dir, &signer().verifier()).unwrap();
    copy(kept.path(), &place.dir);
    assert!(matches!(place.try_open(), Err(LedgerError::RolledBack { .. })));
    let mut ledger = go_on(&place, WHY).unwrap();
    // 0.04 of 0.05 was paid: what is left is 0.01, and the name of the lost charge is not given again.
    assert_eq!(ledger.history().spent("2026-10"), budget("0.04", "4e-12"));
    assert!(charge(&mut ledger, 8, "0.011").is_err());
    assert_eq!(charge(&mut ledger, 8, "0.01").unwrap(), "c000007");
    drop(ledger);
    let recorded = restoration(&place);
    assert_eq!(
        (recorded.reason.as_str(), recorded.seen, recorded.closed),
        ("the disk broke", Some(6), None)
    );
    assert_eq!(recorded.lost["2026-10"].cost(), Some(budget("0.01", "1e-12")));
    // It may have been for any product.
    assert_eq!(place.history().spent_on_questions("2026-10"), budget("0.01", "1e-12"));
    verify(&place.dir, &place.anchor, &signer().verifier()).unwrap();
    // An auditor who kept a checkpoint of the lost entries learns why they are missing.
    let found = audit(&place.dir, &signer().verifier(), Some(&seen)).unwrap_err().to_string();
    assert!(found.contains("an older copy was restored: the disk broke"), "{found}");
}

#[test]
fn a_longer_copy_is_restored_after_a_shorter_one_and_only_under_the_newest_anchor() {
    let (place, longer) = (filled(), TempDir::new().unwrap());
    copy(&place.dir, longer.path());
    let anchor_of_longer = fs::read(&place.anchor).unwrap();
    fs::remove_dir_all(&place.dir).unwrap();
    let charge_between = charge(&mut go_on(&place, WHY).unwrap(), 7, "0.01").unwrap();
    let shorter = TempDir::new().unwrap();
    copy(&place.dir, shorter.path());

    copy(longer.path(), &place.dir);
    let mut ledger = go_on(&place, WHY).unwrap();
    assert_eq!(ledger.history().spent("2026-10"), budget("0.04", "4e-12"));
    assert!(charge(&mut ledger, 8, "0.01").unwrap() > charge_between);
    drop(ledger);

    // This anchor has seen more entries than the copy, and yet is older.
    copy(shorter.path(), &place.dir);
    fs::write(&place.anchor, anchor_of_longer).unwrap();
    assert!(matches!(go_on(&place, WHY), Err(LedgerError::Unbounded(_))));
}

/// A way to lose what is known of charges, and what it does.
type Lost = (&'static str, fn(&Place));

#[test]
fn where_nobody_knows_what_was_paid_all_of_every_month_up_to_now_counts_as_paid() {
    let lost: [Lost; 3] = [
        ("the anchor is lost", |place| {
            fs::remove_file(&place.anchor).unwrap();
        }),
        ("the anchor is an older one", |place| {
            let newest = fs::read(&place.anchor).unwrap();
            charge(&mut place.open(), 9, "0.001").unwrap();
            charge(&mut place.open(), 9, "0.001").unwrap();
            fs::write(&place.anchor, newest).unwrap();
        }),
        ("the anchor is of an earlier version", |place| {
            let text = fs::read_to_string(&place.anchor).unwrap();
            let head = text.split(",\"sums\"").next().unwrap().to_owned();
            fs::write(&place.anchor, head + "}\n").unwrap();
            fs::write(place.file(), "").unwrap();
        }),
    ];
    for (what, lose) in lost {
        let place = filled();
        lose(&place);
        assert!(matches!(go_on(&place, WHY), Err(LedgerError::Unbounded(_))), "{what}");
        let mut ledger = go_on(&place, Restored { count_all: true, ..WHY }).unwrap();
        assert!(charge(&mut ledger, 8, "0.000000001").is_err(), "{what}");
        // A month that begins later has its own budget.
        let mut later = request(8, budget("0.05", "1e-10"));
        later.period = "2026-12".to_owned();
        drop(ledger.charge(later, AT).unwrap());
        assert_eq!(ledger.history().spent_on_questions("2026-10"), Budget::MAX, "{what}");
        drop(ledger);
        assert_eq!(restoration(&place).closed.as_deref(), Some("2026-11"), "{what}");
        place.open();
    }
}

#[test]
fn an_anchor_that_was_restored_with_the_ledger_knows_nothing_so_all_can_be_counted() {
    let place = filled();
    place.open();
    let mut ledger = go_on(&place, Restored { count_all: true, ..WHY }).unwrap();
    assert!(charge(&mut ledger, 8, "0.000000001").is_err());
}

#[test]
fn a_release_that_is_lost_may_be_charged_again_and_its_charge_stays() {
    let place = filled();
    let mut ledger = place.open();
    let charges = ledger.history().charges();
    let lost = charges.iter().find(|it| it.state != State::Abandoned).unwrap().charge.id.clone();
    ledger.lose(&lost, "no backup", AT).unwrap();
    let refused = ledger.lose(&lost, "no backup", AT).unwrap_err();
    assert!(matches!(refused, LedgerError::NotPublished(_)), "{refused}");
    drop(ledger);
    let history = place.history();
    let now = history.charges().into_iter().find(|it| it.charge.id == lost).unwrap();
    assert_eq!((now.state, history.spent("2026-10")), (State::Abandoned, budget("0.03", "3e-12")));
}

#[test]
fn a_ledger_whose_entries_are_all_gone_is_gone_on_from_as_well() {
    let (place, _) = older();
    fs::remove_dir_all(&place.dir).unwrap();
    let ledger = go_on(&place, WHY).unwrap();
    assert_eq!(ledger.history().spent("2026-10"), budget("0.04", "4e-12"));
    assert_eq!(ledger.history().periods(), ["2026-10"]);
}

#[test]
fn the_newest_ledger_is_not_gone_on_from_and_a_copy_that_lies_neither() {
    let (place, kept) = older();
    assert!(matches!(go_on(&place, WHY), Err(LedgerError::Newest(_))));
    copy(kept.path(), &place.dir);
    let mut bytes = fs::read(place.file()).unwrap();
    bytes[90] ^= 1;
    fs::write(place.file(), bytes).unwrap();
    assert!(matches!(go_on(&place, WHY), Err(LedgerError::Lie { .. })));
}

#[test]
fn who_can_read_the_data_folder_cannot_hold_up_its_writer() {
    let place = filled();
    let files: Vec<PathBuf> =
        fs::read_dir(&place.dir).unwrap().map(|it| it.unwrap().path()).collect();
    let held: Vec<File> = files.iter().map(|it| File::open(it).unwrap()).collect();
    for file in &held {
        file.lock().unwrap();
    }
    place.open();
}

#[test]
fn a_clock_that_was_set_back_does_not_turn_the_entries_round() {
    let place = filled();
    let mut ledger = place.open();
    drop(ledger.charge(request(8, budget("0.001", "1e-12")), "1970-01-01T00:00:00Z").unwrap());
    assert!(ledger.history().entries().iter().all(|it| it.at == AT));
    drop(ledger);
    let verified = verify(&place.dir, &place.anchor, &signer().verifier()).unwrap();
    assert!(verified.backdated.is_empty());
}

#[test]
fn a_stratum_gets_nothing_back_that_it_paid_after_the_copy_was_made() {
    for (lost, spent) in
        [(within(("one", &["M"]), "0.01"), "0.04"), (request(9, budget("0.005", "0")), "0.035")]
    {
        let (place, kept) = (filled(), TempDir::new().unwrap());
        drop(place.open().charge(within(("one", &["LS"]), "0.01"), AT).unwrap());
        copy(&place.dir, kept.path());
        drop(place.open().charge(lost, AT).unwrap());
        copy(kept.path(), &place.dir);
        let ledger = go_on(&place, WHY).unwrap();
        let manchester = within(("one", &["M"]), "0").strata;
        let accountant = ledger.history().accountant("2026-10", Budget::MAX, manchester.as_ref());
        assert_eq!(accountant.spent().rho.to_string(), spent);
    }
}

#[test]
fn what_a_stratum_paid_before_the_copy_was_made_counts_once_however_often_it_is_restored() {
    for (later_stratum, later_rho, most) in
        [("LS", "0.004", "0.044"), ("M", "0.004", "0.04"), ("M", "0.015", "0.045")]
    {
        let (place, kept) = (filled(), TempDir::new().unwrap());
        drop(place.open().charge(within(("one", &["LS"]), "0.01"), AT).unwrap());
        copy(&place.dir, kept.path());
        drop(place.open().charge(within(("one", &[later_stratum]), later_rho), AT).unwrap());
        for _restore in 0..2 {
            copy(kept.path(), &place.dir);
            let ledger = go_on(&place, WHY).unwrap();
            for stratum in ["LS", "M"] {
                let strata = within(("one", &[stratum]), "0").strata;
                let books = ledger.history().accountant("2026-10", Budget::MAX, strata.as_ref());
                let summed = ledger.history().spending("2026-10", |_| true).most(strata.as_ref());
                assert_eq!([books.spent().rho, summed.rho].map(|rho| rho.to_string()), [most; 2]);
            }
        }
    }
}

#[test]
fn a_closed_month_counts_in_the_year_with_its_own_caps() {
    let place = filled();
    let ledger = go_on(&place, Restored { month: "2026-10", count_all: true, ..WHY }).unwrap();
    // Ten more closed months of which nothing is known, at the lower caps of now.
    let year = ledger.history().year("2026-11", [budget("0.001", "0"), Budget::MAX], None);
    assert_eq!(year.spent().rho.to_string(), "0.06");
}

#[test]
fn a_series_is_charged_once_draws_no_day_twice_and_ends_with_a_restoration() {
    let (place, kept) = (filled_with("0.001"), TempDir::new().unwrap());
    let days = |ledger: &mut Ledger, days: &[u8]| {
        ledger.charge_days(request(9, budget("0.01", "1e-12")), days.iter().copied().collect(), AT)
    };
    let (mut ledger, plan) = (place.open(), PlanHash([9; 32]));
    let first = days(&mut ledger, &[1, 2]).unwrap().open_days(&plan).unwrap();
    assert_eq!(first.1, Some([1, 2].into()));
    copy(&place.dir, kept.path());
    assert!(days(&mut ledger, &[2, 3]).unwrap_err().to_string().contains("drawn before"));
    assert!(days(&mut ledger, &[3]).unwrap().open(&plan).is_err(), "it opens no whole plan");
    assert_eq!(ledger.history().spent("2026-10"), budget("0.013", "4e-12"));
    drop(ledger);
    // The copy does not know that day 3 was drawn.
    copy(kept.path(), &place.dir);
    drop(days(&mut go_on(&place, WHY).unwrap(), &[3]).unwrap());
    assert_eq!(place.history().spent("2026-10"), budget("0.023", "5e-12"));
}
