//! Headcounts raise a sum, and leave the people of a cell and everybody else's amounts as they are.

use planning::plan::Sum;
use publication::Measure;

use super::*;
use crate::count::rows::derived_row::{DerivedRow, VISITOR};
use crate::count::rows::layout;

/// The people and the person-days of some visitors of one district. Each is seen on one day, and weighs 16.
fn footfall(visitors: u32) -> (u64, u64) {
    let mut plan = plan(View::Stay, &[Dimension::PresentIn], 1, &[&[]]);
    plan.subject = "footfall".into();
    let table = &mut plan.families[0].marginals[0];
    table.sums = vec![Sum {
        measure: Measure::AverageDay,
        cap: Some(100),
        most: None,
        rho: table.rho,
        days: None,
    }];
    let scale = stays::UnseenScale { visits: 1.0, ..stays::Learned::default().unseen_scale };
    let spec = TallySpec::of(&plan).unwrap().weighted(View::Stay, scale);
    let mut tally = Tally::new(spec, BoundingKey::from_bytes([7; 16])).unwrap();
    for (token, day) in (0..visitors).zip((0..31_u8).cycle()) {
        let person = Person { token, ..Person::FIRST };
        let row = DerivedRow::default()
            .with(Dimension::Day, day)
            .with(Dimension::Segment, VISITOR)
            .standing_for(15.0, &layout::UNSEEN_OF_STAY);
        tally.add(person, &[row.pack(); 3].into_iter());
    }
    let counts = tally.into_counters().tables.remove(0).whole();
    (counts.at(0).people(), counts.sum(0, 0))
}

#[test]
fn a_headcount_reads_one_person_and_never_reaches_the_gate() {
    assert_eq!(footfall(49), (49, 784));
    assert_eq!(footfall(9_000), (9_000, 144_000), "those who are counted later inherit no days");
}
