//! Tables by bands of districts in one family: by hand, and for people whose rows contradict each other.

use publication::Measure;
use reference::Level;

use super::*;
use crate::count::bounding::counters::Counters;
use crate::count::rows::derived_row::DerivedRow;
use Dimension::{HomeDistance, PresentIn, Segment, VisitFrequency};
use planning::plan::Sum;

/// A stay: its district, and the positions of its segment, frequency and ring.
type Stay = (u16, u8, u8, u16);

/// Districts, then by each band, then the base; all of them sum stays.
fn banded(limit: u32) -> PrivatePlan {
    let by: [&[Dimension]; 4] = [&[], &[Segment], &[VisitFrequency], &[HomeDistance]];
    let mut plan = plan(View::Stay, &[PresentIn], limit, &by);
    let rho = "0.01".parse().unwrap();
    for table in &mut plan.families[0].marginals {
        table.sums.push(Sum { measure: Measure::Rows, cap: Some(9), most: None, rho, days: None });
    }
    plan
}

fn counters(spec: &TallySpec, people: &[&[Stay]]) -> Counters {
    let row = |&(district, segment, frequency, ring): &Stay| {
        let sector = Geography::built_in().sectors_of(Level::District, district).next().unwrap().0;
        let row = DerivedRow::default().with(PresentIn, sector).with(Segment, segment);
        row.with(VisitFrequency, frequency).with(HomeDistance, ring).pack()
    };
    let mut tally = Tally::new(spec.clone(), BoundingKey::from_bytes(KEY)).unwrap();
    for (token, stays) in (0..).zip(people) {
        tally.add(Person { token, ..Person::FIRST }, &stays.iter().map(row));
    }
    tally.into_counters()
}

/// The cell, people and stays of each cell with people, table by table.
fn counted(spec: &TallySpec, people: &[&[Stay]]) -> Vec<Vec<(u64, u32, u64)>> {
    let cells = |it: &Counts| {
        let cell = |(at, people)| (u64::try_from(at).unwrap(), people, it.sums[0].get(at));
        it.people.some().map(cell).collect()
    };
    counters(spec, people).tables.iter().map(cells).collect()
}

#[test]
fn each_band_has_its_people_and_passers_count_by_segment_alone() {
    let resident: &[Stay] = &[(0, 0, 2, 0), (0, 0, 2, 0), (1, 2, 0, 3), (2, 3, 0, 4)];
    let (visitor, passer): (&[Stay], &[Stay]) = (&[(0, 2, 1, 5)], &[(1, 3, 0, 1)]);
    // A district has 4 segments, 3 frequencies and 6 rings.
    let expected = [
        vec![(0, 2, 3), (1, 1, 1)],
        vec![(0, 1, 2), (2, 1, 1), (4 + 2, 1, 1), (4 + 3, 1, 1), (8 + 3, 1, 1)],
        vec![(1, 1, 1), (2, 1, 2), (3, 1, 1)],
        vec![(0, 1, 2), (5, 1, 1), (6 + 3, 1, 1)],
        vec![(0, 2, 4)],
    ];
    let spec = TallySpec::of(&banded(8)).unwrap();
    assert_eq!(counted(&spec, &[resident, visitor, passer]), expected);
}

#[test]
fn the_share_of_people_with_a_cell_leaves_out_who_only_passes() {
    let mut plan = banded(8);
    plan.families[0].quality = clipped::clipped().families.remove(0).quality;
    plan.families[0].quality.iter_mut().for_each(|it| it.visibility_rho = None);
    let spec = TallySpec::of(&plan).unwrap();
    let coverage = |stays: &[Stay]| counters(&spec, &[stays]).quality[0].coverage.parts();
    assert_eq!(coverage(&[(1, 3, 0, 1)]), coverage(&[]));
    assert_ne!(coverage(&[(1, 2, 0, 1)]), coverage(&[]));
}

#[test]
fn whatever_their_rows_a_person_has_one_band_in_each_of_few_districts() {
    let (spec, mut rng) = (TallySpec::of(&banded(3)).unwrap(), fastrand::Rng::with_seed(1));
    for _ in 0..40 {
        let stay = |_| (rng.u16(0..5), rng.u8(0..4), rng.u8(0..3), rng.u16(0..6));
        let stays: Vec<Stay> = (0..12).map(stay).collect();
        let tables = counted(&spec, &[&stays]);
        assert!(tables.iter().all(|it| it.len() <= 3 && it.iter().all(|it| it.1 == 1)));
        let districts = |table: usize, bands: u64| {
            let stayers = tables[table].iter().filter(|it| bands != 4 || it.0 % 4 != 3);
            stayers.map(|it| (it.0 / bands, it.2)).collect::<Vec<_>>()
        };
        for (table, bands) in [(1, 4), (2, 3), (3, 6)] {
            assert_eq!(districts(table, bands), districts(0, 1), "{stays:?}");
        }
    }
}
