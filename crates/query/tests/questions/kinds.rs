//! An agreement limits questions to kinds of data, however a statement reaches them.

use access::{Name, Role};
use engine::run::{Partner, Party, Run, read_ledger};
use query::{Database, QuerySession, SnapshotCache};

use super::world::Operator;

const CUSTOMERS: &[&str] = &["SELECT gender, COUNT(*) FROM subscriber GROUP BY 1"];
const LOCATION: &[&str] = &[
    "SELECT gender, COUNT(DISTINCT subscriber_id) FROM presence JOIN subscriber USING (subscriber_id) GROUP BY 1",
    "SELECT COUNT(*) FROM subscriber WHERE subscriber_id IN (SELECT subscriber_id FROM presence)",
];
const BROWSING: &[&str] = &[
    "SELECT site, COUNT(DISTINCT subscriber_id) FROM visit GROUP BY 1",
    "SELECT COUNT(*) FROM subscriber WHERE subscriber_id NOT IN (SELECT subscriber_id FROM visit)",
    "SELECT COUNT(*) FROM subscriber UNION ALL SELECT COUNT(*) FROM visit",
    "SELECT (SELECT COUNT(DISTINCT subscriber_id) FROM visit) + 1",
    "EXPLAIN PRIVACY SELECT COUNT(*) FROM visit",
];
const BOTH: &[&str] = &[
    "SELECT COUNT(DISTINCT subscriber_id) FROM presence WHERE subscriber_id IN (SELECT subscriber_id FROM visit)",
    "SELECT COUNT(DISTINCT subscriber_id) FROM visit WHERE subscriber_id IN (SELECT subscriber_id FROM presence)",
    "SELECT COUNT(DISTINCT subscriber_id) FROM located_visit",
    "SELECT COUNT(DISTINCT subscriber_id) FROM stay_site",
];

/// An analyst under an agreement with this further line.
pub fn analyst(run: &Run<'_>, line: &str) -> Partner {
    let folder = run.instance.root.join("agreements");
    let terms = "purposes = ['study']\nproducts = []\nquestions = true\nareas = []\nshare = '1'\n\
                 periods.from = '2026-10'\nexpires = 2099-12-31";
    std::fs::create_dir_all(&folder).unwrap();
    std::fs::write(folder.join("buses.toml"), format!("{terms}\n{line}")).unwrap();
    let partner = Name::new("buses").ok();
    let party =
        Party { role: Role::Analyst, partner, purpose: "study".to_owned(), questions: true };
    Partner::of(run.instance, run.policy, party).unwrap()
}

fn session<'run>(run: &'run Run<'run>, partner: Partner) -> QuerySession<'run> {
    QuerySession::open(run, &SnapshotCache::default(), (Database::Protected, None), partner)
        .unwrap()
}

#[test]
fn a_statement_needs_every_kind_of_data_that_it_reads() {
    let operator = Operator::fresh();
    let run = operator.run();
    for (line, allowed) in [
        ("", [true, true, true, true]),
        ("ask_about = ['location', 'browsing']", [true, true, true, true]),
        ("ask_about = ['location']", [true, true, false, false]),
        ("ask_about = ['browsing']", [true, false, true, false]),
        ("ask_about = ['customers']", [true, false, false, false]),
    ] {
        let session = session(&run, analyst(&run, line));
        for (statements, is_allowed) in [CUSTOMERS, LOCATION, BROWSING, BOTH].iter().zip(allowed) {
            for sql in *statements {
                let refusal = session.decide(sql).err().map(|cause| cause.code().as_str());
                assert_eq!(refusal, (!is_allowed).then_some("A07"), "{line}: {sql}");
            }
        }
    }
}

#[test]
fn neither_a_stored_answer_nor_a_plan_passes_the_limit() {
    let operator = Operator::fresh();
    let run = operator.run();
    let unlimited = session(&run, analyst(&run, ""));
    let decision = unlimited.decide(BROWSING[0]).unwrap();
    unlimited.answer(&decision).unwrap();
    let limited = analyst(&run, "ask_about = ['customers']");
    assert_eq!(session(&run, limited.clone()).decide(BROWSING[0]).err().unwrap().code(), "A07");
    let plan = decision.plans().next().unwrap();
    assert_eq!(run.question(plan, (&limited, false)).unwrap_err().code(), "A07");
    assert_eq!(read_ledger(&operator.instance).unwrap().charges().len(), 1);
}
