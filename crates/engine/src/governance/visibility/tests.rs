//! The declarations are complete and true: checked on generated cells of every product.

use planning::plan::PrivatePlan;
use planning::policy::Policy;
use publication::{ALL, Estimate, Manifest, Measure, Metric, Row, SHARE_COLUMNS, Sheet, Weighted};
use serde_json::{Value, json};

use super::*;
use crate::publish::{derived_from, metrics};

fn sight_of(place: &str) -> Sight {
    let places = Places::new(Geography::built_in(), &[place.to_owned()]).unwrap();
    Sight { is_partner: true, places: Some(Arc::new(places)), ..Sight::default() }
}

fn manifest(snapshot: &str, files: &Value) -> Manifest {
    serde_json::from_value(json!({
        "id": "", "product": "", "period": "2026-10", "snapshot": snapshot, "unit": "", "floor": 50, "rho": "", "delta": "",
        "epsilon": 0.0, "epsilon_delta": 0.0, "marginals": [], "cells_released": 0, "cells_in_code_list": 0,
        "plan_hash": "", "policy_hash": "", "code_hash": "", "ledger_entry": "", "created": "", "files": files,
    }))
    .unwrap()
}

fn draw_figures(row: &mut Row, random: &mut fastrand::Rng) {
    // A place beside itself has all of its people, and so more than any pair: the guard of shares asks for that.
    let is_whole = row.labels.windows(2).any(|pair| pair[0] == pair[1] && pair[0].as_str() != ALL);
    let mut figure = || {
        let value = random.i64(1_000..9_000) + if is_whole { 10_000 } else { 0 };
        Some(Estimate { value, lo: value - 10, hi: value + 10, near_threshold: false })
    };
    row.people = figure();
    row.sums = Measure::ALL.iter().map(|_| figure()).collect();
}

/// All tables of a plan with random figures. Of places and of long lists it has only the first two, the last two and one of a reader's.
fn sheet(plan: &PrivatePlan, random: &mut fastrand::Rng) -> Sheet {
    let mut sheet =
        Sheet::from_csv(b"level,people,people_lo,people_hi,status\ntotal,1,1,1,A\n").unwrap();
    let blank = sheet.rows.remove(0);
    let tables =
        || plan.marginals().map(|(family, table)| (table, PrivatePlan::dimensions(family, table)));
    sheet.keys =
        Dimension::ALL.into_iter().filter(|key| tables().any(|(_, by)| by.contains(key))).collect();
    sheet.measures = Measure::ALL.to_vec();
    for (table, by) in tables() {
        let mut cells: Vec<Vec<&str>> = vec![Vec::new()];
        for key in &sheet.keys {
            let mut labels: Vec<&str> =
                plan.codes.list(*key).labels().iter().map(String::as_str).collect();
            if !by.contains(key) {
                labels = vec![ALL];
            } else if labels.len() > if key.level().is_some() { 4 } else { 31 } {
                let (count, reader) = (labels.len(), sight_of("ZE"));
                let own = labels.iter().copied().find(|label| reader.is_own(*key, label));
                labels.drain(2..count - 2);
                labels.extend(own.filter(|label| !labels.contains(label)));
            }
            cells = cells
                .iter()
                .flat_map(|cell| labels.iter().map(move |label| [&cell[..], &[label]].concat()))
                .collect();
        }
        for cell in cells {
            let labels = cell.into_iter().map(Into::into).collect();
            let mut row = Row { level: table.name.as_str().into(), labels, ..blank.clone() };
            draw_figures(&mut row, random);
            sheet.rows.push(row);
        }
    }
    sheet
}

#[test]
fn no_metric_that_a_partner_sees_changes_with_the_cells_of_other_places() {
    let folder = tempfile::TempDir::new().unwrap();
    product::write_templates(folder.path()).unwrap();
    let mut policy = Policy::read_folder(folder.path(), Geography::built_in()).unwrap();
    policy.coverage = vec!["HS".to_owned(), "ZE".to_owned()];
    let (policy, manifest) = (policy.with_unlisted().unwrap(), manifest("", &json!({})));
    let (mut random, mut compared) = (fastrand::Rng::with_seed(1), BTreeSet::new());
    // These products have no plan without a zone or a listed place.
    let has_plan = |product: &&product::Product| {
        !product.name.starts_with("zone_") && !product.view.is_of_nights_away()
    };
    for product in product::all().filter(has_plan) {
        let plan = policy.outline(product.name, "2026-10".parse().unwrap(), None).unwrap();
        let sheet = sheet(&plan, &mut random);
        let before = metrics(&plan, &sheet, &manifest).rows;
        let announced =
            plan.marginals().flat_map(|(family, table)| derived_from(&plan, family, table));
        for name in
            announced.map(str::to_owned).chain(before.iter().map(|metric| metric.name.to_string()))
        {
            assert!(sources::of_metric(&name).is_some(), "declare {name} in sources.rs");
        }
        for sight in ["HS1", "ZE"].map(sight_of) {
            let mut changed = sheet.clone();
            for row in &mut changed.rows {
                if !sheet.keys.iter().zip(&row.labels).any(|(key, label)| sight.is_own(*key, label))
                {
                    draw_figures(row, &mut random);
                }
            }
            let after = metrics(&plan, &changed, &manifest).rows;
            let is_shown = |metric: &&Metric| sight.shows_metric(metric, &BTreeSet::new());
            assert!(
                before.iter().filter(is_shown).eq(after.iter().filter(is_shown)),
                "{}",
                product.name
            );
            compared.extend(before.iter().filter(is_shown).map(|metric| metric.name.to_string()));
        }
    }
    assert!(compared.len() >= 12 && compared.contains("cross_visit_share"), "{compared:?}");
}

#[test]
fn a_share_is_open_only_to_a_partner_who_has_the_place_of_its_base() {
    let leeds = sight_of("LS");
    let is_open = |name: &str, place: &str, home: &str| {
        let metric = Metric::new(name, "table", [("present_in", place), ("area", home)], None, "");
        leeds.shows_metric(&metric, &BTreeSet::new())
    };
    assert!(is_open("catchment_share", "LS1", "M") && !is_open("catchment_share", "M1", "LS"));
    assert!(is_open("penetration", "M1", "LS") && !is_open("penetration", "LS1", "M"));
}

#[test]
fn what_is_not_declared_is_closed_to_partners() {
    let manifest = manifest("", &json!({ "data.csv": "", "new.csv": "" }));
    for is_partner in [false, true] {
        let sight = Sight { is_partner, ..Sight::default() };
        assert_eq!(sight.hides("people_last_year"), is_partner);
        assert_eq!(
            sight.shows_metric(&Metric::new("growth", "total", [], None, ""), &BTreeSet::new()),
            !is_partner
        );
        assert_eq!(
            sight.closed_files("".as_ref(), &manifest).unwrap(),
            Vec::from_iter(is_partner.then_some("new.csv"))
        );
        let columns =
            SHARE_COLUMNS.map(str::to_owned).into_iter().chain(Weighted::columns(&Measure::ALL));
        assert_eq!(columns.filter(|column| sight.hides(column)).count(), 0);
    }
}

#[test]
fn a_baseline_that_does_not_name_its_days_may_have_any_of_eight_weeks() {
    let manifest = manifest("stays 1-31", &json!({ "metrics.csv": "" }));
    let sight = Sight { barred_days: ["2026-08-11".parse().unwrap()].into(), ..Sight::default() };
    let is_open = sight.metric_test("".as_ref(), &manifest).unwrap();
    let days = ["2026-10-06", "2026-10-07", "2026-10-13"];
    assert_eq!(
        days.map(|day| is_open(&Metric::new("uplift", "day", [("day", day)], None, ""))),
        [false, true, true]
    );
}

#[test]
fn a_product_that_counts_earlier_months_needs_them_all() {
    let month = |text: &str| text.parse::<Period>().unwrap();
    let reader =
        Partner { months: Some(Months { from: month("2026-01"), to: None }), ..Partner::nobody() };
    assert!(has_months_of(&reader, "residents", month("2026-01")));
    assert!(has_months_of(&reader, "migration", month("2026-12")));
    assert!(!has_months_of(&reader, "migration", month("2026-11")));
}
