//! Evidence is valid for one policy, one program and at most a year, and only as it was signed.

use ledger::evidence::{Evidence, Files, Problem, Subject};
use ledger::{CheckpointSigner, Limits};
use serde_json::json;

const SUBJECT: Subject<'_> = Subject { policy_hash: "policy", code_hash: "program" };

fn evidence() -> Evidence {
    let result = json!({
        "attack": "canaries", "against_program": true, "source": "", "question": "", "world": "", "release": "",
        "measure": "told apart", "value": 0.55, "low": 0.5, "high": 0.6, "wanted": { "at_most": 0.588 },
        "passed": true, "verdict": "holds", "true_alarms_at_1_percent": null, "answers": 1, "seconds": 1.0,
    });
    let evidence = json!({
        "schema": 1, "instance": "test", "issued": "2026-10-31", "expires": "2027-01-31", "policy_hash": "policy",
        "code_hash": "program", "program": "", "seed": 1, "quick": false, "summary": "", "losses": [],
        "results": [result], "sections": [], "not_shown": [],
    });
    serde_json::from_value(evidence).unwrap()
}

#[test]
fn evidence_is_valid_for_its_policy_its_program_and_its_days() {
    let check = |change: fn(&mut Evidence), today: &str, expected: Result<(), Problem>| {
        let mut evidence = evidence();
        change(&mut evidence);
        assert_eq!(evidence.check(SUBJECT, today), expected, "{today}");
    };
    let day = str::to_owned;
    check(|_| (), "2026-10-30", Err(Problem::NotYetIssued(day("2026-10-31"))));
    check(|_| (), "2026-10-31", Ok(()));
    check(|_| (), "2027-01-31", Ok(()));
    check(|_| (), "2027-02-01", Err(Problem::Expired(day("2027-01-31"))));
    let for_ever = |it: &mut Evidence| it.expires = "2999-01-01".to_owned();
    check(for_ever, "2027-10-31", Ok(()));
    check(for_ever, "2027-11-01", Err(Problem::Expired(day("2027-10-31"))));
    check(|it| it.policy_hash.push('2'), "2026-11-01", Err(Problem::OtherPolicy));
    check(|it| it.code_hash.push('2'), "2026-11-01", Err(Problem::OtherProgram));
    check(|it| it.results[0].passed = false, "2026-11-01", Err(Problem::Failed));
    check(|it| it.results.clear(), "2026-11-01", Err(Problem::Failed));
}

#[test]
fn evidence_opens_only_as_it_was_signed() {
    let [own, other] = [1, 2].map(|it| CheckpointSigner::new("test", &[it; 32]).unwrap());
    let files = Files::sign(&evidence(), "<p>holds".to_owned(), &own).unwrap();
    let key = own.verifier();
    assert_eq!(files.open(&key), Ok(evidence()));
    assert!(files.open(&other.verifier()).is_err());
    let longer = Files { json: files.json.replace("2027-01-31", "2027-03-31"), ..files.clone() };
    assert!(longer.open(&key).is_err());
    assert!(Files { html: "<p>fine".to_owned(), ..files.clone() }.open(&key).is_err());
    let signed_by_another = Files::sign(&evidence(), files.html.clone(), &other).unwrap();
    assert!(signed_by_another.open(&key).is_err());
    assert!(key.open(&files.note).is_err(), "evidence is not a checkpoint");
}

#[test]
fn a_policy_that_stops_requiring_evidence_needs_an_officer() {
    let limits = json!({
        "floor": 50, "cap_rho": "0.05", "cap_delta": "1e-10", "reserve_rho": "0.01", "reserve_delta": "1e-11",
        "approved": false,
    });
    let optional: Limits = serde_json::from_value(limits).unwrap();
    let required = Limits { evidence: true, ..optional.clone() };
    assert_eq!(
        [optional.approvals_needed(&required), required.approvals_needed(&optional)],
        [1, 0]
    );
    // So does one that begins to link months, where officers approve.
    let approved = Limits { approved: true, ..optional };
    let linking = Limits { links_months: true, ..approved.clone() };
    assert_eq!([linking.approvals_needed(&approved), approved.approvals_needed(&linking)], [1, 0]);
}
