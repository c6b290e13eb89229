//! The estimates of releases that earlier programs published. `estimates.txt` has what those programs gave, and never changes.

use std::fmt::Write;

use publication::dimension::Dimension as D;
use publication::facts::Fact;
use publication::{Density, Manifest, Ratio, View};
use serde_json::json;

use crate::model::Origin;
use crate::{Cell, Measured, Model, Quantity};

const LUTON: &str = "E06000032";

/// The product, its view, a column, and the labels of a cell.
type Case = (&'static str, View, &'static str, &'static [(D, &'static str)]);

#[rustfmt::skip]
const CASES: &[Case] = &[
    ("footfall", View::Stay, "rows", &[(D::PresentIn, "LU1")]),
    ("footfall", View::Stay, "people", &[(D::PresentIn, "LU1")]),
    ("footfall", View::Stay, "average_day", &[(D::PresentIn, "LU1")]),
    ("footfall", View::Stay, "average_day", &[(D::PresentIn, "LS1")]),
    ("footfall", View::Stay, "rows", &[(D::PresentIn, "LS1"), (D::Day, "2026-10-06")]),
    ("footfall", View::Stay, "rows", &[(D::PresentIn, "LS1"), (D::Day, "2026-10-10")]),
    ("footfall", View::Stay, "average_day", &[(D::PresentIn, "LU1"), (D::Hour, "4"), (D::DayType, "weekday")]),
    ("footfall", View::Stay, "average_day", &[(D::PresentIn, "LU1"), (D::Hour, "21"), (D::DayType, "weekend")]),
    ("footfall", View::Stay, "people", &[(D::PresentIn, "LU1"), (D::Daypart, "10-16"), (D::DayType, "weekend")]),
    ("footfall_profiles", View::Stay, "rows", &[(D::PresentIn, "LU1"), (D::Gender, "F")]),
    ("zone_footfall", View::ZonePresence, "rows", &[(D::Zone, "Centre")]),
    ("zone_footfall", View::ZonePresence, "rows", &[(D::Zone, "Centre"), (D::Day, "2026-10-06")]),
    ("zone_visitors", View::ZonePresence, "people", &[(D::Zone, "Unlisted"), (D::Daypart, "20-24")]),
    ("visitors", View::Stay, "people", &[(D::PresentIn, "LU1")]),
    ("visitors", View::Stay, "rows", &[(D::PresentIn, "LU1")]),
    ("visitors", View::Stay, "people", &[(D::PresentIn, "LU1"), (D::Segment, "resident")]),
    ("visitors", View::Stay, "people", &[(D::PresentIn, "LU1"), (D::Segment, "worker")]),
    ("visitors", View::Stay, "people", &[(D::PresentIn, "LU1"), (D::Dwell, "30-60 min")]),
    ("catchment", View::Stay, "people", &[(D::PresentLad, LUTON)]),
    ("catchment", View::Stay, "people", &[(D::PresentIn, "LU1"), (D::District, "LU2")]),
    ("trips", View::Trip, "rows", &[(D::OriginLad, LUTON)]),
    ("trips", View::Trip, "kilometres", &[(D::OriginLad, LUTON)]),
    ("trips", View::Trip, "people", &[(D::OriginLad, LUTON)]),
    ("trips", View::Trip, "rows", &[(D::Origin, "LU1"), (D::Destination, "LU1")]),
    ("trips", View::Trip, "rows", &[(D::Origin, "LU1"), (D::Destination, "LU2")]),
    ("trips", View::Trip, "rows", &[(D::Daypart, "10-16"), (D::Purpose, "other")]),
    ("trips", View::Trip, "rows", &[(D::Daypart, "20-24"), (D::Purpose, "other")]),
    ("commuting", View::Routine, "rows", &[(D::NightHome, "LU1"), (D::Workplace, "LU2")]),
    ("commuting", View::Routine, "people", &[(D::NightHome, "LU1"), (D::Workplace, "LU2")]),
    ("present_population", View::Present, "average_day", &[(D::PresentIn, "LU1"), (D::Hour, "13")]),
    ("daily_presence", View::Present, "people", &[(D::PresentIn, "LU1"), (D::Day, "2026-10-06")]),
    ("daily_presence", View::Present, "people", &[(D::PresentIn, "LU1"), (D::Day, "2026-10-06"), (D::Segment, "resident")]),
    ("daily_presence", View::Present, "people", &[(D::PresentIn, "LU1"), (D::Day, "2026-10-06"), (D::Segment, "visitor")]),
    ("mobility", View::Routine, "people", &[(D::TripsADay, "none")]),
    ("web_usage", View::Visit, "people", &[(D::Site, "bbc")]),
    ("web_usage", View::Visit, "minutes", &[(D::Site, "bbc")]),
];

fn release(product: &str, view: View, method: u32, unseen: f64) -> Manifest {
    let is_of_web = view == View::Visit;
    let calibration = json!({
        "period": "2026-10", "days": 14, "rho": "0", "of_everybody": true, "trips": [], "stays": [],
        "density": { "spells": 6.0, "unseen": unseen },
    });
    let manifest = json!({
        "id": product, "product": product, "method": if is_of_web { 2 } else { method }, "period": "2026-10",
        "snapshot": if is_of_web { "web 1-14" } else { "stays 1-14" }, "unit": "person", "floor": 50,
        "rho": "0", "delta": "0", "epsilon": 0.0, "epsilon_delta": 0.0, "marginals": [], "cells_released": 0,
        "cells_in_code_list": 0, "inference": (!is_of_web).then(|| json!({ "view": view, "calibration": calibration })),
        "plan_hash": "", "policy_hash": "", "code_hash": "", "ledger_entry": "", "created": "", "files": {},
    });
    let mut manifest: Manifest = serde_json::from_value(manifest).unwrap();
    if view == View::ZonePresence {
        manifest.record(Fact::MastsOfZones(&[("Centre".to_owned(), 6.0)].into()));
    }
    manifest
}

/// That of 10,000 ± 300 adults.
fn estimate(case: &Case, method: u32, unseen: f64, compared_with: Option<Density>) -> Quantity {
    let &(product, view, column, labels) = case;
    let interval = Ratio { value: 10_000.0, lo: 9_700.0, hi: 10_400.0 };
    let cell = Cell {
        labels: labels.iter().map(|(_, label)| (*label).to_owned()).collect(),
        measured: Some(Measured::new(interval, Some(8_000.0), Some(25_000.0))),
        people: Some(interval),
        weight: Some(4.0),
        weight_error: 0.05,
        share_of_gain: 0.3,
        ..Cell::default()
    };
    let keys: Vec<D> = labels.iter().map(|(key, _)| *key).collect();
    let release = release(product, view, method, unseen);
    let mut origin = Origin::new(&release, "table", &keys, column);
    origin.compared_with = compared_with;
    Model::built_in().unwrap().estimate(&origin, &cell).unwrap()
}

/// Each line has the estimates of one case, and the range of its quotient by the one before, which shows what they share.
#[test]
fn the_estimates_of_earlier_methods_do_not_move() {
    let other_month = Some(Density { spells: 7.0, unseen: 0.3 });
    let settings =
        [(2, 0.4, None), (3, 0.4, None), (4, 0.4, None), (4, 0.65, None), (4, 0.4, other_month)];
    let mut found = String::new();
    for [before, case] in [&CASES[..1], CASES].concat().array_windows() {
        let (product, _, column, labels) = case;
        let labels: Vec<&str> = labels.iter().map(|(_, label)| *label).collect();
        write!(found, "{product} {column} {}:", labels.join(" ")).unwrap();
        for (method, unseen, compared_with) in settings {
            let quantity = estimate(case, method, unseen, compared_with);
            write!(found, " {:.0} {:.0?}", quantity.value(), quantity.range()).unwrap();
        }
        let quotient = estimate(case, 4, 0.4, None).over(&estimate(before, 4, 0.4, None));
        writeln!(found, " {:.3?}", quotient.range()).unwrap();
    }
    for (found, published) in found.lines().zip(include_str!("estimates.txt").lines()) {
        assert_eq!(found, published);
    }
    assert_eq!(include_str!("estimates.txt").lines().count(), CASES.len());
}
