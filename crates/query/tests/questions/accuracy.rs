//! The default accuracy of a new policy: prices by expected size, releases as answers, and questions that are stopped.

use std::fs;

use engine::run::Run;
use engine::status::Status;
use planning::policy::Policy;
use privacy::Budget;
use query::Paid;

use super::towns::TOWNS;
use super::wire::rows;
use super::world::Operator;

const BY_GENDER: &str = "SELECT gender, COUNT(*) FROM subscriber GROUP BY 1";

pub fn with_percent(mut operator: Operator, people: Option<u32>) -> Operator {
    operator.policy.questions.within_percent = 10.try_into().ok();
    operator.policy.people = people;
    operator
}

pub fn ask(operator: &Operator, sql: &str) -> (Paid, Vec<Vec<String>>) {
    let answer = operator.in_session(|it| it.answer(&it.decide(sql).unwrap()).unwrap());
    (answer.paid[0].clone(), answer.rows.iter().flat_map(rows).collect())
}

fn due(operator: &Operator, sql: &str) -> u64 {
    operator.in_session(|it| it.cost(&it.decide(sql).unwrap()).unwrap().due.rho.nano())
}

#[test]
fn the_price_follows_the_stated_customers_and_never_the_loaded_ones() {
    let price = |people| due(&with_percent(Operator::fresh(), people), BY_GENDER);
    assert_eq!(
        [None, Some(1_000), Some(9_000), Some(27_000_000)].map(price),
        [3_906, 500_000, 15_625, 122]
    );
    // The first answer says how many customers there are.
    let operator = with_percent(Operator::fresh(), None);
    ask(&operator, "SELECT COUNT(*) FROM subscriber");
    assert_eq!(due(&operator, BY_GENDER), 15_625);
}

#[test]
fn a_stored_answer_stays_free_and_the_same_whatever_is_expected_later() {
    let rollup = "SELECT gender_plus, COUNT(*) FROM subscriber GROUP BY ROLLUP (gender_plus)";
    for (sql, first) in
        [(BY_GENDER, None), (BY_GENDER, Some(9_000)), (rollup, None), (rollup, Some(9_000))]
    {
        let mut operator = with_percent(Operator::fresh(), first);
        let (_, stored) = ask(&operator, sql);
        for later in [100, 2_000, 27_000_000] {
            operator.policy.people = Some(later);
            let (paid, again) = ask(&operator, sql);
            assert_eq!((paid.charged, &again), (Budget::ZERO, &stored), "{sql}: {later}");
        }
    }
}

#[test]
fn a_release_answers_its_own_groups_for_nothing() {
    let released = |says_who_is_left_out: bool| {
        let mut operator = Operator::fresh().with_products();
        // Beside the table of areas, the only inhabited district of one would be suppressed.
        let quality = if says_who_is_left_out { "quality_rho = '0.01'" } else { "" };
        let product = format!(
            "product = 'residents'\npurpose = 'planning'\n[[family]]\nrows = []\ncontribution_bound = 1\n{quality}\n\
             delta = '1e-12'\ntables = [{{ name = 'district', by = ['district'], rho = '0.001' }}]"
        );
        fs::write(operator.instance.policy_dir().join("residents.toml"), product).unwrap();
        operator.policy = Policy::read(&operator.instance).unwrap();
        let operator = with_percent(operator, None);
        operator.run().product("residents", "2026-10".parse().unwrap()).unwrap();
        operator
    };
    let sql = "SELECT COUNT(*) FROM subscriber WHERE district = 'AB10'";
    // A ninth of these people have no home: a release that says so stands for no question.
    assert!(due(&released(true), sql) > 0);
    let operator = released(false);
    let (paid, found) = ask(&operator, sql);
    assert!(paid.is_of_release() && paid.charged == Budget::ZERO, "{paid:?}");
    assert!(found[0][0].parse::<u32>().unwrap().abs_diff(6_000) < 300, "{found:?}");
    assert!(due(&operator, &format!("{sql} AND gender = 'F'")) > 0);
    operator.in_session(|session| {
        session.planner.within = "200".parse().ok();
        let explained = session.explain(&session.decide(sql).unwrap()).unwrap();
        assert!(
            explained.contains("cost rho") && explained.contains("free of charge"),
            "{explained}"
        );
    });
}

#[test]
fn a_question_that_is_expected_to_publish_nothing_is_charged_only_with_a_stated_accuracy() {
    let operator = with_percent(Operator::fresh(), Some(9_000));
    let sql = "SELECT age_band, COUNT(*) FROM subscriber WHERE area = 'M' GROUP BY 1";
    operator.in_session(|session| {
        let decision = session.decide(sql).unwrap();
        assert!(session.explain(&decision).unwrap().contains("no group is published"));
        let refusal = session.answer(&decision).err().unwrap();
        assert_eq!(refusal.code(), "Q16");
        assert_eq!(refusal.reason(), Some(error::Reason::GroupsTooSmall));
        assert!(operator.run().history().unwrap().charges().is_empty());
        session.planner.within = "100".parse().ok();
        assert_eq!(session.answer(&session.decide(sql).unwrap()).unwrap().paid[0].shown, 2);
    });
}

#[test]
fn exactly_what_a_dry_run_expects_to_be_empty_is_refused_and_the_offer_is_not() {
    let (mut rng, mut offers) = (fastrand::Rng::with_seed(103), 0);
    let mut operator = with_percent(Operator::fresh(), None);
    for _ in 0..16 {
        operator.policy.people = rng.choice([20_000, 200_000, 27_000_000]);
        let mut one = |all: [&'static str; 3]| rng.choice(all).unwrap();
        let sql = format!(
            "SELECT {}, {} FROM presence p JOIN subscriber s USING (subscriber_id) WHERE {} GROUP BY 1",
            one(["age_band", "hour", "gender"]),
            one(["COUNT(*)", "COUNT(DISTINCT subscriber_id)", "COUNT(DISTINCT subscriber_id)"]),
            one(["p.area = 'M1'", "s.sector = 'AB10 1'", "s.area = 'M' AND hour = 8"])
        );
        operator.in_session(|session| {
            let decision = session.decide(&sql).unwrap();
            let is_empty = session.explain(&decision).unwrap().contains("expected: no group");
            let refusal = session.affords(&[decision]).err().map(|refusal| refusal.to_string());
            assert_eq!(refusal.is_some(), is_empty, "{sql}");
            if let Some(refusal) = refusal {
                let (_, offer) = refusal.split_once("coarser question: ").expect(&sql);
                session.affords(&[session.decide(offer).unwrap()]).unwrap();
                offers += 1;
            }
        });
    }
    assert!((3..14).contains(&offers), "{offers}");
}

#[test]
fn a_total_by_gender_names_the_grouping_that_keeps_women_and_men_before_any_charge() {
    let mut operator = with_percent(Operator::fresh(), Some(9_000));
    operator.policy.questions.keep_genders = true;
    let sql = "SELECT gender, COUNT(*) FROM subscriber GROUP BY ROLLUP (gender) ORDER BY 1";
    let refusal =
        operator.in_session(|session| session.answer(&session.decide(sql).unwrap()).err().unwrap());
    assert!(refusal.to_string().contains("gender_plus"), "{refusal}");
    assert!(operator.run().history().unwrap().charges().is_empty());
    let (_, found) = ask(&operator, &sql.replace("gender", "gender_plus"));
    assert_eq!(found.len(), 3, "{found:?}");
    for (row, truth) in found.iter().zip([5_099, 4_000, 9_099]) {
        assert!(row[1].parse::<u32>().unwrap().abs_diff(truth) < 900, "{found:?}");
    }
    let both = "SELECT COUNT(*) FILTER (WHERE gender = 'F'), COUNT(*) FROM subscriber WHERE gender_plus = 'F+'";
    assert_eq!(operator.decide(both).unwrap_err().code(), "Q12");

    // Programs keep their statement under a policy that was written without the key.
    operator.policy.questions.keep_genders = false;
    assert!(ask(&operator, sql).1.len() >= 2);
}

#[test]
fn the_status_counts_questions_at_their_usual_price() {
    let left = |operator: Operator| {
        let budget =
            Status::read(&operator.with_reserve("0.0045").run()).unwrap().budgets.remove(0);
        (budget.questions_left, budget.within)
    };
    assert_eq!(left(Operator::fresh()), (9, 62));
    for (people, expected) in [
        (None, (18, 88)),
        (Some(30_000), (18, 88)),
        (Some(500_000), (72, 175)),
        (Some(1_000_000), (288, 351)),
    ] {
        assert_eq!(left(with_percent(Operator::fresh(), people)), expected, "{people:?}");
    }
}

#[test]
fn footfall_lacks_the_residents_and_so_answers_no_question_about_stays() {
    let mut operator = Operator::copy(&TOWNS.instance);
    let folder = operator.instance.policy_dir();
    let policy = fs::read_to_string(folder.join("policy.toml")).unwrap();
    let (head, _) = policy.split_once("\n[products]").unwrap();
    // The reserve takes all of the caps, and comes after them.
    let (caps, rest) = head.split_once("\n[reserve]").unwrap();
    let head = format!("{caps}\n[reserve]{}", rest.replace("0.4", "0.1").replace("5e-9", "1e-9"));
    fs::write(
        folder.join("policy.toml"),
        format!("{head}\n[products]\nfootfall = 'footfall.toml'"),
    )
    .unwrap();
    let product = "product = 'footfall'\npurpose = 'retail'\n[[family]]\nrows = ['present_in']\n\
                   contribution_bound = 2\ndelta = '1e-12'\ntables = [{ name = 'district', rho = '0.01' }]";
    fs::write(folder.join("footfall.toml"), product).unwrap();
    operator.policy = Policy::read(&operator.instance).unwrap();
    let operator = with_percent(operator, Some(30_000));
    let release =
        Run { partial: true, ..operator.run() }.product("footfall", "2026-11".parse().unwrap());
    assert!(release.unwrap().publication.manifest.cells_released > 0);
    let sql = "SELECT district, COUNT(DISTINCT subscriber_id) FROM stay GROUP BY 1";
    let explained = operator.in_session(|it| it.explain(&it.decide(sql).unwrap()).unwrap());
    assert!(
        due(&operator, sql) > 0 && !explained.contains("FROM released.footfall"),
        "{explained}"
    );
}

#[test]
fn a_site_is_expected_in_its_own_category_alone() {
    let sql = "SELECT category, COUNT(DISTINCT subscriber_id) FROM visit WHERE site = 'bbc.co.uk' GROUP BY 1";
    let operator = with_percent(Operator::fresh(), Some(27_000_000));
    let explained = operator.in_session(|it| it.explain(&it.decide(sql).unwrap()).unwrap());
    assert!(explained.contains("expected: 3 % of the groups"), "{explained}");
}

#[test]
fn an_added_sum_keeps_the_groups_of_an_answer_that_lists_no_hidden_cells() {
    let mut operator = Operator::copy(&TOWNS.instance);
    let file = operator.instance.policy_dir().join("policy.toml");
    let text = fs::read_to_string(&file).unwrap().replace("list_cells", "# list_cells");
    fs::write(file, format!("list_cells = 'published'\n{text}")).unwrap();
    operator.policy = Policy::read(&operator.instance).unwrap();
    operator.policy.questions.rho = "0.05".parse().unwrap();
    let by_hour = |more: &str| {
        let (paid, rows) = ask(
            &operator,
            &format!(
                "SELECT hour, COUNT(DISTINCT subscriber_id){more} FROM visit GROUP BY 1 ORDER BY 1"
            ),
        );
        (paid, rows.iter().map(|it| it[..2].join(" ")).collect::<Vec<_>>())
    };
    let ((first, people), (second, again)) = (by_hour(""), by_hour(", COUNT(*)"));
    assert!(people.len() > 2 && second.notes.concat().contains(&first.id), "{second:?}");
    assert_eq!(people, again);
}
