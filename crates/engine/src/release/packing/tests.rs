//! Rings and authorities of a real map, and an attacker's linear program over the people of each sector.

use privacy::{Budget, CellLimit};
use publication::View;
use publication::dimension::Codes;
use publication::dimension::Dimension::{self, Area, Lad};
use reference::{Geography, SiteList};

use super::*;
use crate::plan::{Family, Marginal, Mechanism};

const RINGS: usize = 1;
const FROM_AUTHORITIES: usize = 2;

/// Bases by area, rings, and authorities by home, in Oldham and Shetland.
fn catchment() -> PrivatePlan {
    let table = |rows, by: Dimension| Marginal {
        name: format!("{by:?}"),
        rows,
        by: vec![by],
        rho: "0.005".parse().unwrap(),
        delta: "1e-12".parse().unwrap(),
        weights: None,
        sums: Vec::new(),
        quantiles: None,
    };
    let family = |rows, marginals| Family {
        rows: vec![rows],
        limit: CellLimit::ONE,
        quality: None,
        marginals,
        remainders: Vec::new(),
    };
    PrivatePlan {
        subject: "catchment".into(),
        edition: std::num::NonZeroU32::MIN,
        period: "2026-10".parse().unwrap(),
        snapshot: "test".to_owned(),
        floor: Floor::QUORUM,
        view: View::Stay,
        filters: Vec::new(),
        families: vec![
            family(PresentIn, vec![table(false, Area), table(true, HomeDistance)]),
            family(PresentLad, vec![table(true, Lad)]),
        ],
        policy_hash: String::new(),
        extends: None,
        tops_up: None,
        codes: Codes::new(
            Geography::built_in(),
            SiteList::built_in(),
            &["OL", "ZE"].map(String::from),
        ),
    }
}

fn position(plan: &PrivatePlan, of: Dimension, label: &str) -> u64 {
    (0..).zip(plan.codes.list(of).labels()).find(|it| it.1 == label).unwrap().0
}

/// The table and number of each cell that goes.
fn hidden(plan: &PrivatePlan, shown: [Vec<(u64, u64)>; 3]) -> Vec<(usize, u64)> {
    let cost = Budget { rho: "0.005".parse().unwrap(), delta: "1e-12".parse().unwrap() };
    let mechanism = Mechanism::new(Floor::QUORUM, CellLimit::ONE, cost, None).unwrap();
    let (cell_index, drawn) =
        (CellIndex::new(plan), shown.map(|it| Table::drawn(mechanism.clone(), it)));
    cells(plan, &cell_index, &drawn).unwrap().into_iter().map(|it| cell_index.place(it)).collect()
}

#[test]
fn rings_that_lie_apart_leave_a_quorum_of_their_home_area() {
    let plan = catchment();
    let inner = |district| position(&plan, PresentIn, district) * plan.cells_of(&[HomeDistance]);
    let rings = vec![(inner("OL12"), 2_400), (inner("OL14"), 2_600)];
    let beside = |base| {
        hidden(&plan, [vec![(position(&plan, Area, "OL"), base)], rings.clone(), Vec::new()])
    };
    assert_eq!(beside(5_007), [(RINGS, inner("OL12"))]);
    assert_eq!(beside(5_500), []);
}

#[test]
fn the_people_from_an_authority_leave_a_quorum_of_their_home_area() {
    let plan = catchment();
    let sector = plan.codes.list(Area).positions().iter();
    let sector = sector.map(|it| u64::from(*it)).position(|it| it == position(&plan, Area, "ZE"));
    let shetland = u64::from(plan.codes.list(Lad).positions()[sector.unwrap()]);
    let from = vec![(shetland, 3_000), (plan.cells_of(&[Lad]) + shetland, 400)];
    let beside = |base| hidden(&plan, [base, Vec::new(), from.clone()]);
    let base = |people| vec![(position(&plan, Area, "ZE"), people)];
    assert_eq!(beside(base(3_007)), [(FROM_AUTHORITIES, shetland)]);
    assert_eq!(beside(base(4_500)), []);
    assert_eq!(beside(Vec::new()).len(), 2, "a base that failed its gate has no published part");
}

/// The fewest people that the sectors can have, given these cells.
fn fewest(cells: &BySectors, hidden: &[CellId]) -> f64 {
    let mut problem = Problem::new(OptimizationDirection::Minimize);
    let people: Vec<_> = (0..8).map(|_| problem.add_var(1.0, (0.0, 1e6))).collect();
    for (sectors, own) in cells {
        let terms: Vec<_> = sectors.iter().map(|it| (people[*it], 1.0)).collect();
        for it in own.iter().filter(|it| !hidden.contains(&it.id)) {
            let least = u32::try_from(it.people.unwrap()).unwrap();
            problem.add_constraint(&terms[..], ComparisonOp::Ge, least.into());
        }
    }
    let SolveOutcome::Solution(found) = problem.solve().unwrap() else { panic!("no solution") };
    found.objective()
}

#[test]
fn no_lower_bound_from_sectors_is_within_a_quorum_of_the_base() {
    let (mut rng, mut broken, mut safe) = (fastrand::Rng::with_seed(5127), 0, 0);
    for _ in 0..300 {
        let people: Vec<u32> = (0..8).map(|_| rng.u32(100..900)).collect();
        let mut within = BySectors::new();
        for cell in 1..rng.usize(2..14) {
            let first = rng.usize(0..8);
            let sectors: Vec<usize> = (first..first + rng.usize(1..5)).map(|it| it % 8).collect();
            let own = sectors.iter().map(|it| people[*it]).sum::<u32>() - rng.u32(0..9);
            let own = Draw { id: CellId(cell), people: Some(own.into()), margin: 20 };
            within.entry(sectors).or_default().push(own);
        }
        let all: u32 = people.iter().sum();
        let base = Draw { id: CellId(0), people: Some(all.into()), margin: 20 };
        let hidden = exhausting(base, within.clone(), Floor::QUORUM).unwrap();
        let left = |hidden| f64::from(all) - fewest(&within, hidden);
        assert!(left(&hidden) >= 50.0, "{people:?} hides {hidden:?}");
        broken += usize::from(left(&[]) < 50.0);
        if left(&[]) > 120.0 {
            assert_eq!(hidden, []);
            safe += 1;
        }
    }
    assert!(broken > 20 && safe > 20, "{broken} homes are broken without the guard, {safe} safe");
}
