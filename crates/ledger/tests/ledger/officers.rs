//! Somebody who writes the ledger directly, with its key and one officer's, gets no second approval.

use ed25519_dalek::{Signer, SigningKey};
use ledger::{Appointment, Change, Done, Step};

use super::fixture::{AT, Place, place};

fn key(name: &str) -> SigningKey {
    SigningKey::from_bytes(blake3::hash(name.as_bytes()).as_bytes())
}

/// Whether the ledger takes a change of `officer`, whose key is that of `holder`.
fn change(place: &Place, change: Change, (officer, holder): (&str, &str), at: &str) -> bool {
    let key = Appointment::spelt(key(holder).verifying_key().as_bytes());
    let [officer, by, reason] = [officer, "", ""].map(str::to_owned);
    place.open().appoint(Appointment { change, officer, key, by, reason }, at).is_ok()
}

fn step(hash: &str, by: &str) -> Step {
    let [of, hash, by, role, reason] = ["policy", hash, by, "officer", "seen"].map(str::to_owned);
    Step { done: Done::Approved, of, hash, by, role, reason, signature: None }
}

/// Whether the ledger takes an approval in the name of `by`, signed with the key of `holder`.
fn approve(place: &Place, hash: &str, signer: (&str, &str)) -> bool {
    let history = place.history();
    let nomination = history.decisions().officers.nominations().find(|it| it.hash == hash);
    let of = nomination.map_or_else(Step::of_policy, |it| Step::of_nomination(&it.officer));
    approve_as(place, (&of, hash), signer)
}

fn approve_as(place: &Place, (of, hash): (&str, &str), (by, holder): (&str, &str)) -> bool {
    let mut ledger = place.open();
    let step = Step { of: of.to_owned(), ..step(hash, by) };
    let step = step.signed(ledger.next_place(), |it| key(holder).sign(it).to_bytes());
    ledger.note(step, AT).is_ok()
}

fn founded() -> Place {
    let place = place();
    assert!(["ada", "dan"].iter().all(|it| change(&place, Change::Appointed, (it, it), AT)));
    place
}

/// Nominates somebody, and returns the digest that officers approve.
fn nominate(place: &Place, who: (&str, &str)) -> String {
    assert!(change(place, Change::Nominated, who, AT));
    place.history().decisions().officers.nomination(who.0).unwrap().hash.clone()
}

#[test]
fn an_approval_needs_the_signature_of_an_officer_for_its_position_and_content() {
    let place = founded();
    assert!(approve(&place, "a", ("ada", "ada")));
    assert!(!approve(&place, "a", ("dan", "ada")), "in the name of another");
    assert!(!approve(&place, "a", ("eve", "eve")), "by somebody who is not appointed");
    for by in ["dan", "eve"] {
        assert!(place.open().note(step("a", by), AT).is_err(), "{by}, unsigned");
    }
    let next = place.open().next_place();
    let signed = step("b", "dan").signed(next, |it| key("dan").sign(it).to_bytes());
    assert!(place.open().note(Step { hash: "a".to_owned(), ..signed.clone() }, AT).is_err());
    place.open().note(signed.clone(), AT).unwrap();
    assert!(place.open().note(signed, AT).is_err(), "the same signature again");
    assert_eq!(place.history().decisions().approvals_of_policy("a"), 1);
}

/// Anybody on the machine can write a freeze, and so choose the digest that officers sign when they end it.
#[test]
fn the_end_of_a_freeze_approves_nothing_else_that_has_its_digest() {
    let (place, eve) = (founded(), ("eve", "eve"));
    let hash = nominate(&place, eve);
    let [all, one] = [None, Some("shop")].map(Step::of_freeze);
    for of in [&all, &one] {
        let frozen = Step { done: Done::Frozen, of: of.clone(), ..step(&hash, "engineer") };
        place.open().note(frozen, AT).unwrap();
    }
    for (of, still_frozen) in [(&one, 1), (&all, 0)] {
        assert!(["ada", "dan"].iter().all(|it| approve_as(&place, (of, &hash), (it, it))));
        let history = place.history();
        let decisions = history.decisions();
        assert_eq!(decisions.frozen().count(), still_frozen);
        assert_eq!((decisions.approvals(&hash), decisions.approvals_of_policy(&hash)), (0, 0));
        assert!(!change(&place, Change::Appointed, eve, AT));
    }
}

#[test]
fn one_officer_appoints_nobody_and_replaces_no_key_but_their_own() {
    for who in [("eve", "eve"), ("dan", "eve")] {
        let place = founded();
        assert!(!change(&place, Change::Appointed, who, AT));
        let hash = nominate(&place, who);
        assert!(approve(&place, &hash, ("ada", "ada")) && approve(&place, &hash, ("ada", "ada")));
        assert!(!approve(&place, &hash, who) && !change(&place, Change::Appointed, who, AT));
        assert!(change(&place, Change::Removed, ("dan", "dan"), AT));
        assert!(!change(&place, Change::Appointed, who, AT), "a removal starts no new founding");
        assert!(!approve(&place, "a", ("dan", "dan")));
    }
    let place = founded();
    assert!(approve(&place, &nominate(&place, ("ada", "new")), ("ada", "ada")));
    assert!(change(&place, Change::Appointed, ("ada", "new"), AT));
    assert!(approve(&place, "a", ("ada", "new")) && !approve(&place, "b", ("ada", "ada")));
}

#[test]
fn two_officers_appoint_the_key_that_they_approved() {
    let (place, eve) = (founded(), ("eve", "eve"));
    let earlier = nominate(&place, eve);
    assert!(approve(&place, &earlier, ("dan", "dan")));
    let hash = nominate(&place, eve);
    assert!(approve(&place, &hash, ("ada", "ada")));
    assert!(!change(&place, Change::Appointed, eve, AT), "dan approved an earlier nomination");
    assert!(approve(&place, &hash, ("dan", "dan")));
    assert!(!change(&place, Change::Appointed, ("eve", "ada"), AT), "another key");
    assert!(change(&place, Change::Appointed, eve, AT) && approve(&place, "a", eve));
}

#[test]
fn a_nomination_that_nobody_rejects_for_fourteen_days_needs_no_approval() {
    let (place, eve, fay) = (founded(), ("eve", "eve"), ("fay", "fay"));
    nominate(&place, eve);
    nominate(&place, fay);
    assert!(change(&place, Change::Rejected, fay, AT));
    assert!(!change(&place, Change::Appointed, eve, "2026-11-14T23:59:00Z"));
    assert!(!change(&place, Change::Appointed, fay, "2026-11-15T00:00:00Z"));
    assert!(change(&place, Change::Appointed, eve, "2026-11-15T00:00:00Z"));
}
