//! Segments, frequencies and rings beside the people of their district.

use super::*;
use crate::release::consistency::figures;
use Dimension::{HomeDistance, PresentIn, Segment, VisitFrequency};

/// The districts of an area, and their people by segment, frequency and ring.
fn banded() -> PrivatePlan {
    let mut plan = plan("web_audience", &["HS"], "0.004", false);
    let table = |by: &[Dimension]| Marginal {
        name: format!("{by:?}"),
        rows: true,
        by: by.to_vec(),
        ..plan.families[0].marginals[0].clone()
    };
    let marginals = [&[][..], &[Segment], &[VisitFrequency], &[HomeDistance]].map(table).into();
    plan.families = vec![Family { rows: vec![PresentIn], marginals, ..plan.families[0].clone() }];
    PrivatePlan { view: View::Stay, ..plan }
}

/// Each district's people, cut into bands of very different sizes; passers come on top.
fn counts(plan: &PrivatePlan, seed: u64) -> Vec<Vec<u32>> {
    let (mut rng, mut tables) = (fastrand::Rng::with_seed(seed), vec![Vec::new(); 4]);
    for _ in 0..plan.cells_of(&[PresentIn]) {
        let all = rng.u32(3_000..4_000);
        tables[0].push(all);
        for (table, bands) in [(1, 3), (2, 3), (3, 6)] {
            let part = |_| if rng.u8(0..6) == 0 { rng.u32(0..45) } else { rng.u32(300..600) };
            let parts: Vec<u32> = (1..bands).map(part).collect();
            tables[table].push(all - parts.iter().sum::<u32>());
            tables[table].extend(parts);
        }
        tables[1].push([20, 9_000][rng.usize(0..2)]);
    }
    tables
}

#[test]
fn no_hidden_band_follows_from_its_district_or_from_other_bands() {
    let (plan, mut before, mut complete) = (banded(), 0, 0);
    for seed in 0..3 {
        let counts = counts(&plan, seed);
        let drawn = drawn(&plan, &counts, seed);
        let mut own = drawn.clone();
        tables(&plan, &mut own, &whole_of(&counts), &mut SeededEntropy::new(1)).unwrap();
        let passers = |it: &[Table]| it[1].cells.iter().filter(|it| it.0 % 4 == 3).count();
        assert_eq!(passers(&own), passers(&drawn), "passers are no part of a district");
        let cells = |it: &[Table]| it.iter().map(|it| it.cells.len()).sum::<usize>();
        assert!(2 * cells(&own) > cells(&drawn), "{} of {}", cells(&own), cells(&drawn));
        figures::add(&plan, &mut own, &mut []).unwrap();
        for (table, bands, parts) in [(1, 4, 3), (2, 3, 3), (3, 6, 6)] {
            for (district, _) in &own[0].cells {
                let people = |table: usize, cell| Some(own[table].figure(cell)?.people);
                let sum: Option<u64> =
                    (0..parts).map(|it| people(table, district * bands + it)).sum();
                assert!(sum.is_none() || sum == people(0, *district), "{seed} {table} {district}");
                complete += usize::from(table > 1 && sum.is_some());
            }
        }
        let (plan, others) = (plan.clone(), Vec::new());
        let world = Suppression { plan, counts, drawn, tables: own, others, suppressed: 0 };
        before += world.broken(&world.drawn, &[]);
        assert_eq!(world.broken(&world.tables, &[]), 0, "{seed}");
    }
    assert!(before > 0 && complete > 0);
}

#[test]
fn a_district_is_the_sum_of_its_bands_without_passers() {
    let plan = banded();
    let sums = true_sums(&plan, &counts(&plan, 0));
    assert_eq!(u64::try_from(sums.len()), Ok(3 * plan.cells_of(&[PresentIn])));
}

/// HX1, and its people by home area and ring; then the bases, if any.
///
/// Around Halifax, all of HX is within 25 km, M is from 25 km on, and B is beyond 50 km.
fn of_halifax(counts: &[Vec<u32>]) -> Vec<Table> {
    let mut plan = plan("web_audience", &["B", "HX", "M"], "0.1", false);
    let table = |(rows, by): &(bool, &[Dimension])| Marginal {
        rows: *rows,
        by: by.to_vec(),
        ..plan.families[0].marginals[0].clone()
    };
    let all: [(bool, &[Dimension]); 5] =
        [(true, &[]), (true, &[Area]), (true, &[HomeDistance]), (false, &[]), (false, &[Area])];
    let marginals = all[..counts.len()].iter().map(table).collect();
    plan.families = vec![Family { rows: vec![PresentIn], marginals, ..plan.families[0].clone() }];
    let codes = plan.codes.confined(PresentIn, &["HX1".to_owned()].into());
    let plan = PrivatePlan { view: View::Stay, codes, ..plan };
    assert_eq!(plan.codes.list(Area).labels(), ["B", "HX", "M"]);
    let mut own = drawn(&plan, counts, 1);
    tables(&plan, &mut own, &whole_of(counts), &mut SeededEntropy::new(1)).unwrap();
    own
}

#[test]
fn a_ring_does_not_reveal_the_home_area_that_it_consists_of() {
    let published = |from_manchester: u32| {
        let own = of_halifax(&[
            vec![4_500 + from_manchester],
            vec![1_500, 3_000, from_manchester],
            vec![600, 700, 800, 900, from_manchester, 1_500],
        ]);
        [own[0].people(0), own[1].people(1), own[2].people(5)].map(|it| it.is_some())
    };
    // The district less HX less the outer ring would be the 7.
    assert_eq!(published(7), [true, true, false]);
    assert_eq!(published(2_000), [true; 3]);
}

#[test]
fn a_ring_is_not_nearly_the_base_of_the_home_area_that_it_lies_in() {
    let is_published = |elsewhere: u32| {
        let own = of_halifax(&[
            vec![5_300],
            vec![1_500, 1_800, 2_000],
            vec![900, 300, 300, 300, 2_000, 1_500],
            vec![19_800 + elsewhere],
            vec![9_000, 1_800 + elsewhere, 9_000],
        ]);
        own[2].people(0).is_some()
    };
    assert_eq!([7, 1_000].map(is_published), [false, true]);
}
