//! Where the policy requires evidence, nothing is charged without valid evidence for that policy and program.

use std::fs;

use engine::evidence::{day, store};
use engine::run::RegisterReader;
use ledger::evidence::{Evidence, HTML, JSON, Outcome, Problem, Wanted};
use planning::policy::{EvidenceRule, Policy};
use vault::clock::{Clock, SystemClock};

use super::world::{Operator, partner};

const PEOPLE: &str = "SELECT COUNT(DISTINCT subscriber_id) FROM subscriber";

/// Evidence of today for the operator's policy and program.
fn evidence(operator: &Operator, passed: bool) -> Evidence {
    let (text, today) = (String::new, day(SystemClock.now()));
    let result = Outcome {
        attack: "<canaries>".to_owned(),
        against_program: true,
        under_policy: true,
        source: text(),
        question: text(),
        world: text(),
        release: text(),
        measure: text(),
        value: 0.5,
        low: 0.4,
        high: None,
        wanted: Wanted::AtMost(0.6),
        passed,
        verdict: text(),
        true_alarms_at_1_percent: None,
        true_alarms_at_01_percent: None,
        bound_at_1_percent: None,
        worst_target: None,
        queries: 1,
        answers: 1,
        seconds: 1.0,
    };
    Evidence {
        schema: Evidence::SCHEMA,
        instance: text(),
        issued: today.to_string(),
        expires: today.tomorrow().unwrap().to_string(),
        policy_hash: operator.policy.hash.clone(),
        code_hash: "test".to_owned(),
        program: text(),
        seed: 1,
        quick: true,
        summary: text(),
        losses: Vec::new(),
        products: None,
        coverage: Vec::new(),
        results: vec![result],
        sections: Vec::new(),
        not_shown: Vec::new(),
    }
}

#[test]
fn nothing_is_charged_without_valid_evidence() {
    let mut operator = Operator::fresh().with_products();
    let path = operator.instance.policy_dir().join("policy.toml");
    let text = fs::read_to_string(&path).unwrap();
    fs::write(&path, text.replace("evidence = \"optional\"", "evidence = \"required\"")).unwrap();
    operator.policy = Policy::read(&operator.instance).unwrap();
    assert_eq!(operator.policy.evidence, EvidenceRule::Required);
    let (run, period) = (operator.run(), "2026-10".parse().unwrap());
    let plan = operator.in_session(|it| it.decide(PEOPLE).unwrap().plans().next().unwrap().clone());
    let refused = |expected: Problem| {
        let entries = run.history().unwrap().entries().len();
        for outcome in
            [run.correct("residents", period, "late rows"), run.question(&plan, (&partner(), true))]
        {
            let cause = outcome.unwrap_err();
            assert!(
                cause.code() == "P30" && cause.to_string().contains(&expected.to_string()),
                "{cause}"
            );
        }
        assert_eq!(run.history().unwrap().entries().len(), entries, "nothing was charged");
        assert!(run.evidence().unwrap().unmet(&operator.policy, true).is_some(), "G5 is not met");
    };
    let keep = |evidence: Evidence| store(&operator.instance, &evidence).unwrap();
    let good = evidence(&operator, true);
    refused(Problem::Missing);
    keep(Evidence { policy_hash: "other".to_owned(), ..good.clone() });
    refused(Problem::OtherPolicy);
    keep(Evidence { code_hash: "other".to_owned(), ..good.clone() });
    refused(Problem::OtherProgram);
    let [issued, expires] = ["2020-01-01", "2020-02-01"].map(str::to_owned);
    keep(Evidence { issued, expires: expires.clone(), ..good.clone() });
    refused(Problem::Expired(expires));

    let folder = keep(good.clone());
    assert!(fs::read_to_string(folder.join(HTML)).unwrap().contains("&lt;canaries&gt;"));
    // Evidence for the next version does not stop the one that still runs.
    keep(Evidence { code_hash: "next".to_owned(), ..good.clone() });
    assert_eq!(run.evidence().unwrap().unmet(&operator.policy, false), None);
    assert!(!run.question(&plan, (&partner(), false)).unwrap().existed());
    // A release carries its evidence, and the public's check reads it.
    let released = run.product("residents", period).unwrap().publication.path;
    assert_eq!(fs::read(released.join(JSON)).unwrap(), fs::read(folder.join(JSON)).unwrap());
    let (files, own) = (
        register::Files::read(&released).unwrap(),
        RegisterReader::new(&operator.instance).unwrap(),
    );
    let key = own.read().unwrap().key().clone();
    let report = register::check_release(
        &files,
        register::Trust { key: &key, witnesses: &[], register: None },
    );
    assert!(
        report.holds()
            && report.uncovered.is_empty()
            && report.to_string().contains("passed   evidence"),
        "{report}"
    );

    let folder = keep(evidence(&operator, false));
    refused(Problem::Failed);
    let json = fs::read_to_string(folder.join(JSON)).unwrap();
    fs::write(folder.join(JSON), json.replace("\"passed\": false", "\"passed\": true")).unwrap();
    refused(Problem::Damaged("a file was changed after it was signed".to_owned()));
    assert!(run.question(&plan, (&partner(), false)).unwrap().existed(), "stored answers stand");
}
