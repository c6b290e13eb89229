//! The segments of a dated series add up to its people at 13:00.

use super::*;
use crate::count::Sealed;
use crate::release::{Released, drawn_on};
use Dimension::{Day, Daypart, Hour, PresentIn, Segment};

/// Releases a day of districts with 4,000 residents, 2,000 workers and some visitors. The first table is by segment,
/// and one follows for each of `times`.
fn released(times: &[&[Dimension]], subtraction: Subtraction, visitors: u32) -> Released {
    let mut all = products::plans(&["ZE"]).into_iter();
    let mut plan = all.find(PrivatePlan::is_series).unwrap();
    let family = |last: &&[Dimension]| {
        let mut own =
            Family { rows: [&[PresentIn, Day], *last].concat(), ..plan.families[0].clone() };
        own.limit = own.cells_of_series(plan.period).unwrap();
        own.marginals[0].rho = "0.0056".parse().unwrap();
        own
    };
    plan.families = [&[Segment][..]].iter().chain(times).map(family).collect();
    plan.rules.subtraction = subtraction;
    let counts = plan.marginals().map(|(family, table)| {
        let people = |cell| match plan.labels(&family.rows, cell).last().copied() {
            Some("resident") => 4_000,
            Some("worker") => 2_000,
            Some("visitor") => visitors,
            Some("10-16" | "13" | "2026-10-02") => 6_000 + visitors,
            _ => 0,
        };
        (0..plan.cells(family, table)).map(people).collect()
    });
    let sealed = Sealed::of(counts.collect());
    drawn_on(
        plan,
        sealed,
        (serde_json::from_str("\"c1\"").unwrap(), &[2].into()),
        &mut SeededEntropy::new(1),
    )
    .unwrap()
}

#[test]
fn a_small_segment_is_never_the_only_hidden_part_of_a_total() {
    let layouts: [&[&[Dimension]]; 4] =
        [&[&[Daypart]], &[&[Hour]], &[&[]], &[&[Hour], &[Daypart], &[]]];
    for times in layouts {
        for (subtraction, visitors, segments) in [
            (Subtraction::Range, 10, 1),
            (Subtraction::Range, 1_500, 3),
            (Subtraction::RangeOrNoise, 10, 2),
        ] {
            let release = released(times, subtraction, visitors);
            let districts = narrow(release.plan.cells_of(&[PresentIn]));
            let shown: Vec<usize> = release.tables.iter().map(|it| it.cells.len()).collect();
            let expected = [vec![segments * districts], vec![districts; times.len()]].concat();
            assert_eq!(shown, expected, "{times:?}, {subtraction:?}, {visitors} visitors");
            let is_left_alone = release.left_alone.is_some_and(|error| error >= 50.0);
            assert_eq!(is_left_alone, subtraction == Subtraction::RangeOrNoise);
        }
    }
}

publication::with_additions! {
    #[test]
    fn a_small_refuge_is_never_the_only_hidden_part_of_the_displaced() {
        let folder = tempfile::tempdir().unwrap();
        planning::product::write_templates(folder.path()).unwrap();
        std::fs::write(folder.path().join("policy.toml"), "floor = 50\ndpia = 'a'\ncaps = { rho = '0.05', delta = '1e-10' }\n\
            reserve = { rho = '0.001', delta = '1e-12' }\n[products]\n").unwrap();
        let policy = planning::policy::Policy::read_folder(folder.path(), Geography::built_in()).unwrap();
        let policy = policy.with_places(folder.path(), "displacement", &["M1".to_owned()]).unwrap().policy;
        // The smallest refuge with a crowd is hidden too, since the rest might otherwise be a handful.
        for (few, refuges) in [(10, 0), (1_500, 1)] {
            let plan = policy.outline("displacement", "2026-10".parse().unwrap(), None).unwrap();
            let counts = plan.marginals().map(|(family, table)| {
                let people = |cell| match plan.labels(&PrivatePlan::dimensions(family, table), cell)[0] {
                    "E08000035" => 4_000,
                    publication::dimension::UNKNOWN => few,
                    "2026-10-02" => 4_000 + few,
                    _ => 0,
                };
                (0..plan.cells(family, table)).map(people).collect()
            });
            let sealed = Sealed::of(counts.collect());
            let days = (serde_json::from_str("\"c1\"").unwrap(), &[2].into());
            let release = drawn_on(plan, sealed, days, &mut SeededEntropy::new(1)).unwrap();
            assert_eq!([0, 1].map(|table| release.tables[table].cells.len()), [1, refuges], "{few} elsewhere");
        }
    }
}
