//! The ledger itself refuses what officers did not approve.

use ledger::{Agreed, Done, Ledger, PlanHash, Publication, State, Step, Withdrawal};

use super::fixture::{AT, Place, budget, place, request};

fn approve(ledger: &mut Ledger, (of, hash): (&str, &str), by: &str) {
    let [of, hash, by, role, reason] = [of, hash, by, "officer", "seen"].map(str::to_owned);
    ledger
        .note(Step { done: Done::Approved, of, hash, by, role, reason, signature: None }, AT)
        .unwrap();
}

fn held() -> (Place, Publication) {
    let place = place();
    let mut ledger = place.open();
    let receipt = ledger.charge(request(1, budget("0.01", "0")), AT).unwrap();
    let charge = receipt.open(&PlanHash([1; 32])).unwrap();
    let (release, manifest_hash) = ("r".to_owned(), "ab".to_owned());
    let held = Publication { charge, release, manifest_hash, supersedes: None };
    ledger.hold(held.clone(), AT).unwrap();
    (place, held)
}

#[test]
fn a_held_release_is_published_only_as_an_officer_saw_it() {
    let (place, held) = held();
    assert!(place.open().announce(held.clone(), AT).is_err());
    approve(&mut place.open(), ("a-proposal", "ab"), "ada");
    assert!(place.open().announce(held.clone(), AT).is_err(), "approved as something else");
    approve(&mut place.open(), ("r", "ab"), "ada");
    approve(&mut place.open(), ("r", "cd"), "ada");
    assert!(place.open().publish(&held.charge, "r", "cd", AT).is_err(), "other values");
    assert_eq!(place.history().charges()[0].state, State::Held(held.clone()));
    place.open().announce(held.clone(), AT).unwrap();
    let history = place.history();
    assert_eq!(history.charges()[0].state, State::Published(held));
    let schemas: Vec<_> = history.entries().iter().filter_map(|it| it.schema).collect();
    assert_eq!(schemas, [1, 2, 1, 1, 1, 1]);
}

#[test]
fn a_held_release_that_was_withdrawn_stays_charged_and_is_never_published() {
    let (place, held) = held();
    approve(&mut place.open(), ("r", "ab"), "ada");
    let [release, by, reason] = ["r", "ada", "wrong month"].map(str::to_owned);
    let charge = held.charge.clone();
    place.open().withdraw(Withdrawal { charge, release, by, reason }, AT).unwrap();
    assert!(place.open().announce(held, AT).is_err());
    assert_eq!(place.history().spent("2026-10"), budget("0.01", "0"));
}

#[test]
fn the_approval_of_an_agreement_counts_once_and_for_one_partner() {
    let place = place();
    let agree = |partner: &str, hash: &str| {
        let [partner, hash, class, by] = [partner, hash, "public authority", ""].map(str::to_owned);
        let agreed = Agreed { partner, hash, class, authority: true, changes: Vec::new(), by };
        place.open().agree(agreed, AT).is_ok()
    };
    for officer in ["ada", "dan"] {
        assert!(!agree("police", "wide"));
        approve(&mut place.open(), ("agreement police", "wide"), officer);
    }
    assert!(!agree("customs", "wide"), "a copy of the file");
    assert!(agree("police", "wide"));
    for officer in ["ada", "dan"] {
        approve(&mut place.open(), ("agreement police", "narrow"), officer);
    }
    assert!(agree("police", "narrow"));
    assert!(!agree("police", "wide"), "the old file, put back");
}
