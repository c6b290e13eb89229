//! Ledgers whose chain is intact but whose entries no writer could have made.

use std::path::Path;

use super::check;
use crate::anchor::{Anchor, Head};
use crate::checkpoint::CheckpointSigner;
use crate::entry::{
    Charge, ChargeId, Entry, Instalment, Publication, Record, digest, genesis, line,
};
use crate::error::LedgerError;
use crate::storage::{Image, Place};
use crate::tree::Tree;

fn charge(place: u64, rho: &str) -> Record {
    Record::Charge(Charge {
        id: ChargeId::numbered(place),
        plan_hash: "00".to_owned(),
        subject: "residents".into(),
        period: "2026-10".to_owned(),
        snapshot: "s".to_owned(),
        partner: "operator".to_owned(),
        rho: rho.to_owned(),
        delta: "0".to_owned(),
        cap_rho: "0.05".to_owned(),
        cap_delta: "0".to_owned(),
        strata: None,
        instalment: None,
    })
}

fn under_cap(cap: &str, record: Record) -> Record {
    match record {
        Record::Charge(charge) => Record::Charge(Charge { cap_rho: cap.to_owned(), ..charge }),
        other => other,
    }
}

fn publication(place: u64) -> Record {
    let charge = ChargeId::numbered(place);
    let (release, manifest_hash) = ("r".to_owned(), "00".to_owned());
    Record::Publication(Publication { charge, release, manifest_hash, supersedes: None })
}

fn signer() -> CheckpointSigner {
    CheckpointSigner::new("forged", &[3; 32]).unwrap()
}

/// Chains `records`, anchors the first `anchored` of them, and says what is wrong and where.
fn lie(records: Vec<Record>, anchored: u64) -> Option<(u64, String)> {
    let signer = signer();
    let sign = |anchor: &Anchor| Some(signer.sign(&anchor.head).unwrap().note().to_owned());
    let genesis_anchor = Anchor::genesis();
    let checkpoint = sign(&genesis_anchor);
    let mut image = Image { entries: Vec::new(), anchor: Some(genesis_anchor), checkpoint };
    let mut tree = Tree::default();
    let mut head = genesis();
    for (place, record) in (0..).zip(records) {
        let at = "2026-11-01T00:00:00Z".to_owned();
        let json = serde_json::to_vec(&Entry { schema: None, place, at, record }).unwrap();
        head = digest(&head, &json);
        image.entries.extend(line(&head, &json));
        tree.push(&json);
        if place + 1 == anchored {
            let head = Head { size: anchored, root: tree.root(anchored).unwrap() };
            let anchor = Anchor { head, sums: None };
            image.checkpoint = sign(&anchor);
            image.anchor = Some(anchor);
        }
    }
    match check(&image, &Place::new(Path::new("d"), Path::new("a")), &signer.verifier()) {
        Ok(_) => None,
        Err(LedgerError::Lie { line, what, .. }) => Some((line, what)),
        Err(other) => panic!("{other}"),
    }
}

fn refused(records: Vec<Record>, line: u64, what: &str) {
    let anchored = u64::try_from(records.len()).unwrap();
    let (found, why) = lie(records, anchored).unwrap();
    assert!(found == line && why.contains(what), "line {found}: {why}");
}

#[test]
fn what_the_writer_makes_is_accepted() {
    assert_eq!(lie(vec![charge(0, "0.02"), publication(0), charge(2, "0.03")], 3), None);
}

#[test]
fn an_entry_that_no_writer_could_have_made_is_refused() {
    refused(vec![charge(0, "0.02"), charge(1, "0.030000001")], 2, "rho cap");
    let raised = under_cap("0.06", charge(1, "0.01"));
    refused(vec![charge(0, "0.02"), raised], 2, "were raised");
    refused(vec![charge(0, "-1")], 1, "not a number");
    refused(vec![charge(7, "0.02")], 1, "is at the wrong position, 0");
    refused(vec![publication(0)], 1, "not open");
    refused(vec![charge(0, "0.02"), publication(0), publication(0)], 3, "not open");
}

#[test]
fn an_instalment_that_no_charge_paid_for_is_refused() {
    let of = |first: u64, days: &[u8], record: Record| {
        let Record::Charge(charge) = record else { unreachable!() };
        let (of, days) = (ChargeId::numbered(first), days.iter().copied().collect());
        Record::Charge(Charge { instalment: Some(Instalment { of, days }), ..charge })
    };
    let first = || of(0, &[1, 2], charge(0, "0.02"));
    assert_eq!(lie(vec![first(), of(0, &[4], charge(1, "0"))], 2), None);
    refused(vec![first(), of(0, &[2, 3], charge(1, "0"))], 2, "drawn before");
    refused(vec![first(), of(1, &[3], charge(1, "0"))], 2, "differs from its series");
    refused(vec![charge(0, "0.02"), of(0, &[3], charge(1, "0"))], 2, "no open series");
    refused(vec![of(0, &[32], charge(0, "0.02"))], 1, "days of a month");
}

#[test]
fn an_entry_that_is_dated_before_the_one_before_it_is_reported() {
    let (mut bytes, mut head) = (Vec::new(), genesis());
    for (place, at) in (0..).zip(["2026-11-02", "2026-11-01", "2026-11-03", "2026-11-02"]) {
        let entry = Entry { schema: None, place, at: at.to_owned(), record: charge(place, "0.01") };
        let json = serde_json::to_vec(&entry).unwrap();
        head = digest(&head, &json);
        bytes.extend(line(&head, &json));
    }
    let place = Place::new(Path::new("d"), Path::new("a"));
    assert_eq!(super::check_entries(&bytes, None, &place).unwrap().backdated, [1, 3]);
}

#[test]
fn at_most_one_entry_may_be_ahead_of_the_anchor() {
    let three = || (0..3).map(|place| charge(place, "0.01")).collect();
    assert_eq!(lie(three(), 2), None);
    assert_eq!(lie(three(), 1).unwrap().0, 3);
}

#[test]
fn an_entry_in_another_spelling_is_refused() {
    let spelled = |json: &str| {
        let head = digest(&genesis(), json.as_bytes());
        super::entry(format!("{head} {json}").as_bytes(), 0, &genesis()).unwrap_err()
    };
    let json = serde_json::to_string(&Entry {
        schema: None,
        place: 0,
        at: "a".to_owned(),
        record: charge(0, "0.02"),
    });
    let spaced = json.unwrap().replacen("\"place\":0", "\"place\": 0", 1);
    assert!(spelled(&spaced).contains("canonical format"));
}

#[test]
fn an_entry_of_a_newer_layout_asks_for_an_upgrade() {
    let refused = Entry::read(br#"{"schema":99,"place":0,"something":"new"}"#).unwrap_err();
    assert!(refused.contains("schema 99") && refused.contains("upgrade"), "{refused}");
}
