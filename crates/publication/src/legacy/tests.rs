use std::fmt::Write;

use crate::accuracy::range::{Allowance, Scope};
use crate::dimension::Dimension as D;
use crate::{Estimate, Measure, View};

const CELLS: [&[(D, &str)]; 12] = [
    &[],
    &[(D::PresentIn, "LU1")],
    &[(D::PresentIn, "LU1"), (D::District, "LU1")],
    &[(D::PresentIn, "LU1"), (D::Day, "2026-10-06")],
    &[(D::Segment, "resident"), (D::Day, "2026-10-06")],
    &[(D::Segment, "visitor")],
    &[(D::Dwell, "1-2 h")],
    &[(D::Daypart, "00-06")],
    &[(D::Daypart, "10-16"), (D::Purpose, "other")],
    &[(D::Origin, "LU1"), (D::Destination, "LU2")],
    &[(D::TripsADay, "none")],
    &[(D::WorkplaceLad, "E1")],
];

/// The range of 10,000 in each of the cells.
fn ranges(allowance: &Allowance, measure: Option<Measure>) -> String {
    let figure = Estimate { value: 10_000, lo: 9_700, hi: 10_400, near_threshold: false };
    let mut ranges = String::new();
    for labels in CELLS {
        let bin = |wanted| labels.iter().find(|(key, _)| *key == wanted).map(|(_, label)| *label);
        let [low, high] = allowance.range(figure, measure, &bin).map(Option::unwrap_or_default);
        write!(ranges, " {low}-{high}").unwrap();
    }
    ranges
}

#[test]
fn the_ranges_of_earlier_methods_do_not_move() {
    let mut found = String::new();
    for (method, scope) in [
        (2, Scope::Unknown),
        (3, Scope::Everybody),
        (4, Scope::NonResidents),
        (4, Scope::Everybody),
    ] {
        for view in [View::Stay, View::Present, View::Trip, View::Routine] {
            let mut allowance = Allowance::of_view(view, 0.4);
            (allowance.method, allowance.scope) = (method, scope);
            for measure in [None, Some(Measure::Rows)] {
                writeln!(found, "{method} {scope:?} {view:?}:{}", ranges(&allowance, measure))
                    .unwrap();
            }
        }
    }
    assert_eq!(found, include_str!("ranges.txt"));
}
