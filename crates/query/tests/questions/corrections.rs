//! Weighted questions have the estimator's figures, unless they were answered before there were any.
//!
//! `uncorrected.py` made the folder with the program of that time, and describes its people.

use std::path::Path;
use std::process::Command;

use estimator::Model;
use publication::Manifest;
use publication::facts::CORRECTIONS_VERSION;
use serde_json::Value;
use tempfile::TempDir;
use vault::instance::Instance;

use super::world::Operator;

const BY_DISTRICT: &str =
    "SELECT district, COUNT(DISTINCT subscriber_id) AS people FROM stay GROUP BY 1 ORDER BY 1 DESC";
const VISITORS: &str = "SELECT COUNT(DISTINCT subscriber_id) AS people FROM stay \
    WHERE district = 'LS17' AND segment = 'visitor'";
/// The same people come first.
const GROUPED: &str = "SELECT district, segment, COUNT(DISTINCT subscriber_id) AS people FROM stay \
    GROUP BY 1, 2 ORDER BY segment <> 'visitor', people DESC";

/// The operator, and what the earlier program printed for [`BY_DISTRICT`]: with intervals, and with ranges.
fn earlier() -> (Operator, [Value; 2]) {
    let archive = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/questions/uncorrected.tar.xz");
    let (folder, mut tar) = (TempDir::new().unwrap(), Command::new("tar"));
    assert!(tar.arg("-xJf").arg(archive).current_dir(&folder).status().unwrap().success());
    let mut instance = Instance::open_older(&folder.path().join("data")).unwrap();
    instance.config.keys_dir = folder.path().join("keys");
    vault::instance::format::state_current(&instance).unwrap();
    let printed = std::fs::read(folder.path().join("answers.json")).unwrap();
    (Operator::copy(&instance), serde_json::from_slice(&printed).unwrap())
}

#[derive(Clone, Copy)]
enum Shown {
    Customers,
    Intervals,
    Ranges,
}

struct Asked {
    rows: Value,
    is_free: bool,
    manifest: Manifest,
}

fn ask(operator: &Operator, sql: &str, within: &str, shown: Shown) -> Asked {
    operator.in_session(|session| {
        session.planner.within = Some(within.parse().unwrap());
        session.weighted = !matches!(shown, Shown::Customers);
        session.ranges = matches!(shown, Shown::Ranges);
        let answer = session.answer(&session.decide(sql).unwrap()).unwrap();
        let folder = operator.instance.answers_dir().join(&answer.paid[0].id);
        Asked {
            rows: answer.to_json().unwrap(),
            is_free: answer.paid[0].charged == privacy::Budget::ZERO,
            manifest: Manifest::read(&|path| std::fs::read(path), &folder, None).unwrap(),
        }
    })
}

/// The adults of the first row with their range, for each of its customers; two measurements differ in their noise.
fn for_each_customer(operator: &Operator, sql: &str) -> [f64; 3] {
    let first = |shown| ask(operator, sql, "50", shown).rows[0].clone();
    let (customers, adults) = (first(Shown::Customers), first(Shown::Ranges));
    ["people", "people_lo", "people_hi"]
        .map(|column| adults[column].as_f64().unwrap() / customers["people"].as_f64().unwrap())
}

#[test]
fn manifests_name_the_constants_that_correct_them() {
    assert_eq!(
        CORRECTIONS_VERSION,
        Model::built_in().unwrap().version,
        "raise both, and keep the earlier constants for the stored answers that name them"
    );
}

#[test]
fn an_earlier_answer_stays_free_and_identical_and_gets_no_sums_of_another_method() {
    let (operator, printed) = earlier();
    for (shown, expected) in [Shown::Intervals, Shown::Ranges].into_iter().zip(&printed) {
        let again = ask(&operator, BY_DISTRICT, "50", shown);
        assert_eq!((&again.rows, again.is_free), (expected, true));
    }
    let with_sum = BY_DISTRICT.replace(" FROM", ", COUNT(*) AS stays FROM");
    // Its method found other stays, so the question with a sum is measured anew.
    assert!(ask(&operator, &with_sum, "50", Shown::Intervals).manifest.extends.is_none());
    let again = ask(&operator, BY_DISTRICT, "50", Shown::Intervals);
    assert_eq!((&again.rows, again.is_free), (&printed[0], true));
}

#[test]
fn a_new_answer_is_corrected_alike_whether_it_is_grouped_or_filtered() {
    let (mut operator, _) = earlier();
    // The stored calibration is of an earlier method, and the first sum pays for a new one.
    operator.policy.questions.rho = "0.05".parse().unwrap();
    operator.in_session(|session| {
        session.answer(&session.decide("SELECT COUNT(*) FROM stay").unwrap()).unwrap();
    });
    let filtered = for_each_customer(&operator, VISITORS);
    let grouped = for_each_customer(&operator, GROUPED);
    let is_near = |found: f64, expected: f64, share: f64| (found / expected - 1.0).abs() < share;
    assert!(is_near(filtered[0], grouped[0], 0.002), "{filtered:?} {grouped:?}");
    assert!(
        (1..3).all(|end| is_near(filtered[end], grouped[end], 0.05)),
        "{filtered:?} {grouped:?}"
    );

    // The earlier answer has the weight alone.
    let weight = for_each_customer(&operator, BY_DISTRICT)[0];
    let new = ask(&operator, VISITORS, "50", Shown::Intervals);
    let unseen = new.manifest.inference.unwrap().density().unwrap().unseen;
    // The geometric mean of one chance to be seen and of two.
    let factor = ((1.0 - unseen) * (1.0 - unseen * unseen)).sqrt().recip();
    // Nearly all visits of these people are seen, so their factor is close to 1.
    assert!(is_near(filtered[0], weight * factor, 0.02), "{filtered:?} {weight} {factor}");
    let [value, low, high] =
        ["people", "people_lo", "people_hi"].map(|column| new.rows[0][column].as_f64().unwrap());
    assert!(low < value && value < high && high - low < 0.3 * value, "{}", new.rows);

    // All who live elsewhere are missed as visitors are.
    let others = for_each_customer(&operator, &VISITORS.replace("= 'visitor'", "<> 'resident'"));
    assert!(is_near(others[0], filtered[0], 0.02), "{others:?} {filtered:?}");

    // So are the visitors of a town of several districts. Their range is the estimator's, and no longer that of a release.
    let of_town = VISITORS.replace("= 'LS17'", "IN ('LS17', 'LS16')");
    let of_town = for_each_customer(&operator, &of_town);
    assert!(is_near(of_town[0], filtered[0], 0.02), "{of_town:?} {filtered:?}");
    assert!(of_town[2] < 1.02 * filtered[2], "{of_town:?} {filtered:?}");

    // Residents and visitors together are of no kind.
    let mixed = for_each_customer(&operator, &VISITORS.replace("= 'visitor'", "<> 'worker'"));
    assert!(is_near(mixed[0], weight, 0.02), "{mixed:?} {weight}");
}

#[test]
fn a_corrected_answer_is_topped_up_and_extended_and_stays_corrected() {
    let (operator, _) = earlier();
    ask(&operator, VISITORS, "100", Shown::Intervals);
    let topped_up = ask(&operator, VISITORS, "50", Shown::Intervals);
    let extended = ask(
        &operator,
        &VISITORS.replace(" FROM", ", COUNT(*) AS stays FROM"),
        "50",
        Shown::Intervals,
    );
    assert!(topped_up.manifest.tops_up.is_some() && extended.manifest.extends.is_some());
    assert_eq!(extended.manifest.facts().corrections(), Some(CORRECTIONS_VERSION));
    assert_eq!(extended.rows[0]["people"].as_i64().unwrap(), topped_up.rows[0]["people"]);
}
