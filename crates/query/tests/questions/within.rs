//! Less accurate numbers cost less, and a more accurate stored answer supplies them for free.

use engine::run::{Partner, Party};
use privacy::Budget;
use query::{Cost, Database, QuerySession, SnapshotCache};
use reference::{Site, SiteList};

use super::wire::rows;
use super::world::{Operator, partner};

const BY_GENDER: &str = "SELECT gender, COUNT(DISTINCT subscriber_id) AS n, lo(COUNT(DISTINCT subscriber_id)) AS low \
                         FROM subscriber GROUP BY gender ORDER BY n DESC";

/// A session whose numbers are `within` so many people, where that is said.
pub fn in_session<T>(
    operator: &Operator,
    within: &str,
    ask: impl FnOnce(&QuerySession<'_>) -> T,
) -> T {
    let run = operator.run();
    let database = (Database::Protected, None);
    let mut session =
        QuerySession::open(&run, &SnapshotCache::default(), database, partner()).unwrap();
    session.planner.intervals = false;
    session.planner.within = Some(within).filter(|it| !it.is_empty()).map(|it| it.parse().unwrap());
    ask(&session)
}

fn cost(operator: &Operator, within: &str, sql: &str) -> Cost {
    in_session(operator, within, |session| session.cost(&session.decide(sql).unwrap()).unwrap())
}

/// The answer, and whether anything was charged for it.
fn ask(operator: &Operator, within: &str) -> (Vec<Vec<String>>, bool, String) {
    in_session(operator, within, |session| {
        let answer = session.answer(&session.decide(BY_GENDER).unwrap()).unwrap();
        let charged = answer.paid.iter().any(|it| it.charged != Budget::ZERO);
        let notes = answer.paid.iter().flat_map(|it| it.notes.clone()).collect::<Vec<_>>();
        (answer.rows.iter().flat_map(rows).collect(), charged, notes.join("\n"))
    })
}

/// The sites that questions may name.
fn listed() -> impl Iterator<Item = &'static Site> {
    SiteList::built_in().sites.iter().filter(|it| !it.sensitive)
}

#[test]
fn the_price_follows_from_how_sure_numbers_are_to_be() {
    let operator = Operator::fresh().with_reserve("0.0045");
    let rho = |within: &str, sql: &str| cost(&operator, within, sql).whole.rho.to_string();
    // L·1.96²/2w².
    assert_eq!(rho("200", BY_GENDER), "0.00004802");
    assert_eq!(rho("2% of 10000", BY_GENDER), "0.00004802");
    assert_eq!(rho("", BY_GENDER), "0.0005");
    // Everybody may be in all of 24 hours.
    let by_hour = "SELECT hour, COUNT(DISTINCT subscriber_id) FROM visit GROUP BY hour";
    assert_eq!(rho("1000", by_hour), "0.0000461");
    let refused = in_session(&operator, "20", |session| session.decide(BY_GENDER).err().unwrap());
    assert_eq!(refused.code(), "P10");
}

#[test]
fn what_is_surer_answers_for_nothing_and_what_is_less_sure_does_not() {
    let operator = Operator::fresh().with_reserve("0.0045");
    let (rough, charged, notes) = ask(&operator, "500");
    assert!(
        charged && notes.contains("the budget of 2026-10 allows 584 more questions at this price"),
        "{notes}"
    );
    let (again, charged, _) = ask(&operator, "500");
    assert_eq!((&again, charged), (&rough, false));
    let (sure, charged, _) = ask(&operator, "100");
    assert!(charged);
    let half = |rows: &[Vec<String>]| {
        let [n, low] = [1, 2].map(|at| rows[0][at].parse::<i64>().unwrap());
        n - low
    };
    assert!((90..=101).contains(&half(&sure)), "{sure:?}");
    assert!((400..=501).contains(&half(&rough)), "{rough:?}");
    let (coarser, charged, _) = ask(&operator, "200");
    assert_eq!((&coarser, charged), (&sure, false));
    // A published answer is returned to everybody who asks for it.
    assert_eq!(ask(&operator, "500").0, rough);
}

#[test]
fn grouping_sets_are_answered_by_surer_ones_too() {
    let operator = Operator::fresh().with_reserve("0.0045");
    let sql = BY_GENDER.replace("GROUP BY gender", "GROUP BY ROLLUP (gender)");
    let ask = |within: &str| {
        in_session(&operator, within, |session| {
            let answer = session.answer(&session.decide(&sql).unwrap()).unwrap();
            let charged = answer.paid.iter().any(|it| it.charged != Budget::ZERO);
            (answer.rows.iter().flat_map(rows).collect::<Vec<_>>(), charged)
        })
    };
    let (sure, charged) = ask("200");
    assert!(charged);
    for within in ["500", "5000", "200"] {
        assert_eq!(ask(within), (sure.clone(), false), "{within}");
    }
    assert!(ask("").1);
    assert!(!ask("100").1, "what the policy sells is surer");
}

#[test]
fn the_menu_says_what_each_step_costs_before_anything_is_paid() {
    let operator = Operator::fresh().with_reserve("0.0045");
    let explained = in_session(&operator, "", |session| {
        session.explain(&session.decide(&format!("EXPLAIN PRIVACY {BY_GENDER}")).unwrap()).unwrap()
    });
    let words = |line: &str| line.split_whitespace().map(str::to_owned).collect::<Vec<_>>();
    let lines: Vec<Vec<String>> = explained.lines().map(words).collect();
    let offer =
        |people: &str| lines.iter().find(|it| it[..2] == ["±", people]).unwrap()[2..].to_vec();
    assert_eq!(offer("500")[1..], ["unknown", "0.000007684", "585"]);
    assert_eq!(offer("5,000")[3], "58,441");
    assert!(!explained.contains("± 20 "), "{explained}");
    ask(&operator, "");
    let explained = in_session(&operator, "", |session| {
        session.explain(&session.decide(&format!("EXPLAIN PRIVACY {BY_GENDER}")).unwrap()).unwrap()
    });
    assert!(
        explained.contains("free: the answer is stored") && !explained.contains("cost rho"),
        "{explained}"
    );
}

/// Asks other questions of the shipped policy until its reserve refuses; how many were answered.
fn ask_until_refused(within: &str) -> u32 {
    let operator = Operator::fresh().with_products();
    let sites: Vec<&str> = listed().map(|it| it.domain.as_str()).take(40).collect();
    let pairs = (0..sites.len()).flat_map(|at| (0..at).map(move |other| [at, other]));
    let mut questions = pairs.map(|pair| {
        let [one, other] = pair.map(|it| sites[it]);
        format!(
            "SELECT COUNT(DISTINCT subscriber_id) FROM visit WHERE site IN ('{one}', '{other}')"
        )
    });
    let asked = |session: &QuerySession<'_>, sql: &str| -> error::Result<bool> {
        let answer = session.answer(&session.decide(sql)?)?;
        Ok(answer.paid.iter().any(|it| it.charged != Budget::ZERO))
    };
    let first = questions.next().unwrap();
    let (answered, refused) = in_session(&operator, within, |session| {
        assert!(asked(session, &first).unwrap());
        let mut answered = 1;
        let refused = questions.find_map(|sql| {
            let refused = asked(session, &sql).map(|charged| assert!(charged, "{sql}")).err();
            answered += u32::from(refused.is_none());
            refused
        });
        assert!(!asked(session, &first).unwrap(), "what was asked stays free");
        (answered, refused.unwrap())
    });
    assert_eq!(refused.code(), "L06");
    assert!(refused.to_string().contains("The month still pays for: "), "{refused}");
    // Less accurate numbers are still affordable.
    let sql = questions.next().unwrap();
    assert!(in_session(&operator, "5000", |session| asked(session, &sql)).unwrap());
    answered
}

#[test]
fn a_month_answers_more_questions_at_a_lower_accuracy() {
    let (within, questions) = testkit::cases(("100", 23), ("200", 93));
    assert_eq!(ask_until_refused(within), questions);
}

#[test]
#[ignore = "two minutes: a step of the slow check"]
fn a_month_answers_five_hundred_questions_where_it_answered_nine() {
    assert_eq!(ask_until_refused("500"), 585);
}

#[test]
fn a_policy_may_say_how_sure_numbers_are_where_nobody_does() {
    let mut operator = Operator::fresh().with_reserve("0.0045");
    operator.policy.questions.within = Some("200".parse().unwrap());
    assert_eq!(cost(&operator, "", BY_GENDER).whole.rho.to_string(), "0.00004802");
    assert_eq!(cost(&operator, "100", BY_GENDER).whole.rho.to_string(), "0.00019208");
}

#[test]
fn what_is_left_is_told_in_questions() {
    let operator = Operator::fresh().with_products();
    let told = || {
        in_session(&operator, "", |session| {
            let answer = session.answer(&session.decide("SELECT dp_budget()").unwrap()).unwrap();
            answer.rows.iter().flat_map(rows).flatten().collect::<String>()
        })
    };
    assert!(
        told().starts_with("2026-10: 5 of ± 50, 23 of ± 100, 93 of ± 200, 585 of ± 500"),
        "{}",
        told()
    );
    ask(&operator, "100");
    assert!(told().starts_with("2026-10: 5 of ± 50, 22 of ± 100"), "{}", told());
}

#[test]
fn how_much_would_be_published_is_expected_from_releases() {
    let operator = Operator::fresh().with_products();
    let explained = |sql: &str| {
        in_session(&operator, "", |session| {
            session.explain(&session.decide(&format!("EXPLAIN PRIVACY {sql}")).unwrap()).unwrap()
        })
    };
    let shown = |explained: &str, people: &str| -> String {
        let line = explained.lines().find(|it| it.contains(&format!("± {people} "))).unwrap();
        line.split_whitespace().nth(3).unwrap().to_owned()
    };
    let by_gender = "SELECT gender, COUNT(DISTINCT subscriber_id) FROM subscriber GROUP BY gender";
    assert!(explained(by_gender).contains("groups shown: unknown"));
    operator.run().product("residents", "2026-10".parse().unwrap()).unwrap();
    // 8,000 people have a home that is published; half of them are women, half men, and nobody else is in the census.
    let told = explained(by_gender);
    assert!(
        told.contains("expected from released.residents of 2026-10 and the population"),
        "{told}"
    );
    assert_eq!(["100", "500", "5,000"].map(|it| shown(&told, it)), ["67", "67", "0"], "{told}");
    // No release has hours, so usual habits stand in.
    let by_hour = "SELECT hour, COUNT(DISTINCT subscriber_id) FROM visit GROUP BY hour";
    assert_eq!(["50", "5,000"].map(|it| shown(&explained(by_hour), it)), ["100", "0"]);
}

#[test]
fn nothing_is_forecast_or_suggested_from_a_product_that_the_agreement_leaves_out() {
    let operator = Operator::fresh().with_products();
    let run = operator.run();
    run.product("residents", "2026-10".parse().unwrap()).unwrap();
    let folder = operator.instance.root.join("agreements");
    std::fs::create_dir_all(&folder).unwrap();
    let told = |product: &str| {
        let agreement = format!(
            "purposes = [\"transport\"]\nproducts = [\"{product}\"]\nquestions = true\nareas = []\nshare = \"1\"\n\
             expires = 2999-12-31\nauthority = false\n[periods]\nfrom = \"2026-01\"\n"
        );
        std::fs::write(folder.join("leeds.toml"), agreement).unwrap();
        let (role, partner) = ("analyst".parse().unwrap(), access::Name::new("leeds").ok());
        let party = Party { role, partner, purpose: "transport".to_owned(), questions: true };
        let partner = Partner::of(&operator.instance, &operator.policy, party).unwrap();
        let session = QuerySession::open(
            &run,
            &SnapshotCache::default(),
            (Database::Protected, None),
            partner,
        )
        .unwrap();
        let decision = session
            .decide("EXPLAIN PRIVACY SELECT area, COUNT(*) FROM subscriber GROUP BY area")
            .unwrap();
        [session.explain(&decision).unwrap(), decision.notes.concat()]
            .map(|it| it.contains("released.residents"))
    };
    assert_eq!([told("residents"), told("presence")], [[true; 2], [false; 2]]);
}
