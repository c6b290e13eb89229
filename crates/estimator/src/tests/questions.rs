//! Paid questions beside footfall. Each district has 10,000 people of each segment who were seen, and two in five trips
//! leave no trace.

use publication::dimension::Dimension as D;
use publication::dimension::bands::STAYERS;
use publication::{Manifest, Ratio, Weighted};
use serde_json::{Value, json};

use super::operator::{DISTRICTS, Operator, Release};
use crate::Estimator;
use crate::questions::QuestionEstimator;

/// The visitors of a district for each one who was seen. Half are workers, who are all seen; each of the others stands for
/// 1 / √((1 − 0.4²)(1 − 0.4)).
const FOR_EACH_SEEN: f64 = f64::midpoint(1.0, 1.4086);

fn filters(places: &[&str]) -> Value {
    json!([
        { "dimension": "present_in", "bins": places },
        { "dimension": "segment", "bins": &STAYERS[1..] },
    ])
}

/// The estimate of a question that saw so many visitors of some places.
fn estimate(places: &[&str], cohorts: &Value, seen: f64) -> Option<f64> {
    let keys = [(D::PresentIn, &DISTRICTS[..]), (D::Segment, &STAYERS[..])];
    let mut release = Release::new("visitors", "2026-10", "1-28").with(&keys, &[], |_| 10_000.0);
    release.manifest.files.insert(Weighted::PARQUET.into(), String::new());
    let question =
        json!({ "view": "stay", "filters": filters(places), "selection": { "cohorts": cohorts } });
    let mut answer: Manifest = release.manifest.clone();
    answer.question = Some(serde_json::from_value(question).unwrap());
    let operator = Operator::of([release]).modelled();
    let estimator = Estimator::new(&operator).unwrap();
    let seen = Ratio { value: seen, lo: seen - 100.0, hi: seen + 100.0 };
    let people = QuestionEstimator::new(&estimator, &answer).people(&[], seen).unwrap();
    people.map(|people| people.value())
}

fn assert_near(found: Option<f64>, right: f64) {
    assert!(found.is_some_and(|found| (found / right - 1.0).abs() < 0.001), "{found:?} {right}");
}

#[test]
fn the_visitors_of_two_places_lie_between_those_of_the_larger_and_their_sum() {
    let of_one = 20_000.0 * FOR_EACH_SEEN;
    let of_union = |seen| estimate(&["LU5", "LU6"], &json!([]), seen);
    assert_near(of_union(30_000.0), 30_000.0 * FOR_EACH_SEEN);
    // Only noise can give these.
    assert_near(of_union(15_000.0), of_one);
    assert_near(of_union(45_000.0), 2.0 * of_one);
}

#[test]
fn a_visitor_of_both_places_must_be_seen_in_each() {
    let cohort = |negated: bool| json!([{ "view": "stay", "snapshot": "", "filters": filters(&["LU6"]), "joint": null, "negated": negated }]);
    assert_near(estimate(&["LU5"], &cohort(false), 5_000.0), 5_000.0 * FOR_EACH_SEEN.powi(2));
    // Whoever was not seen in LU6 may have been there.
    assert_eq!(estimate(&["LU5"], &cohort(true), 5_000.0), None);
}
