//! Rings and authorities of a real map, and an attacker's linear program over the people of each sector.

use std::collections::BTreeSet;

use privacy::{Budget, CellLimit, Floor};
use publication::View;
use publication::dimension::Codes;
use publication::dimension::Dimension::{self, Area, HomeDistance, Lad, PresentLad};
use reference::{Geography, SiteList};

use super::*;
use crate::release::Table;
use crate::release::structure::cell_index::CellIndex;
use planning::plan::{Family, Marginal, Mechanism, PrivatePlan};

const BASES: usize = 0;
const DISTRICTS: usize = 1;
const RINGS: usize = 2;
const FROM_AREAS: usize = 3;
const AUTHORITIES: usize = 4;
const FROM_AUTHORITIES: usize = 5;

/// Bases by area, districts by ring and area, and authorities by home, in Oldham, Shetland and the Outer Hebrides.
fn catchment() -> PrivatePlan {
    let table = |rows, by: &[Dimension]| Marginal {
        name: format!("{by:?}"),
        rows,
        by: by.to_vec(),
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
            family(
                PresentIn,
                vec![
                    table(false, &[Area]),
                    table(true, &[]),
                    table(true, &[HomeDistance]),
                    table(true, &[Area]),
                ],
            ),
            family(PresentLad, vec![table(true, &[]), table(true, &[Lad])]),
        ],
        policy_hash: String::new(),
        rules: planning::plan::Rules::default(),
        extends: None,
        tops_up: None,
        selected: None,
        codes: Codes::new(
            Geography::built_in(),
            SiteList::built_in(),
            &["HS", "OL", "ZE"].map(String::from),
        ),
    }
}

fn position(plan: &PrivatePlan, of: Dimension, label: &str) -> u64 {
    (0..).zip(plan.codes.list(of).labels()).find(|it| it.1 == label).unwrap().0
}

/// The position of the authority of the first sector of an area.
fn authority(plan: &PrivatePlan, area: &str) -> u64 {
    let mut areas = plan.codes.list(Area).positions().iter();
    let sector = areas.position(|it| u64::from(*it) == position(plan, Area, area)).unwrap();
    plan.codes.list(Lad).positions()[sector].into()
}

/// The cell of a district's ring, from the innermost.
fn ring(plan: &PrivatePlan, district: &str, ring: u64) -> u64 {
    position(plan, PresentIn, district) * plan.cells_of(&[HomeDistance]) + ring
}

/// The table and number of each cell that goes next; `cells` are table, number and people, and all stay but `gone`.
fn hidden(
    plan: &PrivatePlan,
    bases: &[(&str, u64)],
    cells: &[(usize, u64, u64)],
    gone: &[(usize, u64)],
) -> Vec<(usize, u64)> {
    let cost = Budget { rho: "0.005".parse().unwrap(), delta: "1e-12".parse().unwrap() };
    let mechanism = Mechanism::new(Floor::QUORUM, CellLimit::ONE, cost, None).unwrap();
    let bases = bases.iter().map(|it| (BASES, position(plan, Area, it.0), it.1));
    let all: BTreeSet<_> = bases.chain(cells.iter().copied()).collect();
    let drawn = [BASES, DISTRICTS, RINGS, FROM_AREAS, AUTHORITIES, FROM_AUTHORITIES].map(|table| {
        let own = all.iter().filter(|it| it.0 == table).map(|it| (it.1, it.2));
        Table::drawn(mechanism.clone(), own.collect())
    });
    let cell_index = CellIndex::new(plan);
    let stays = |it: &CellId| {
        let (table, cell) = cell_index.place(*it);
        drawn[table].people(cell).is_some() && !gone.contains(&(table, cell))
    };
    let further = Packing::all(&Drawn::new(&cell_index, &drawn, None)).further(&stays).unwrap();
    further.into_iter().map(|it| cell_index.place(it)).collect()
}

#[test]
fn rings_that_lie_apart_leave_a_quorum_of_their_home_area() {
    let plan = catchment();
    let inner = |district| ring(&plan, district, 0);
    let rings = [(RINGS, inner("OL12"), 2_400), (RINGS, inner("OL14"), 2_600)];
    assert_eq!(hidden(&plan, &[("OL", 5_007)], &rings, &[]), [(RINGS, inner("OL12"))]);
    assert_eq!(hidden(&plan, &[("OL", 5_500)], &rings, &[]), []);
}

#[test]
fn the_people_from_an_authority_leave_a_quorum_of_their_home_area() {
    let plan = catchment();
    let shetland = authority(&plan, "ZE");
    let from = [(shetland, 3_000), (plan.cells_of(&[Lad]) + shetland, 400)];
    let beside = |base| hidden(&plan, base, &from.map(|it| (FROM_AUTHORITIES, it.0, it.1)), &[]);
    assert_eq!(beside(&[("ZE", 3_007)]), [(FROM_AUTHORITIES, shetland)]);
    assert_eq!(beside(&[("ZE", 4_500)]), []);
    assert_eq!(beside(&[]).len(), 2, "a base that failed its gate has no published part");
}

#[test]
fn the_sum_of_hidden_rings_leaves_a_quorum_of_their_home_area() {
    let plan = catchment();
    let [inner, outer] = [0, 5].map(|it| ring(&plan, "OL12", it));
    let total = (DISTRICTS, position(&plan, PresentIn, "OL12"), 10_000);
    let cells = [total, (RINGS, inner, 3_000), (RINGS, outer, 6_000)];
    let beside = |base, gone: &[_]| hidden(&plan, &[("OL", base), ("ZE", 9_000)], &cells, gone);
    assert_eq!(beside(4_020, &[(RINGS, inner)]), [(RINGS, outer)]);
    assert_eq!(beside(4_500, &[(RINGS, inner)]), []);
    assert_eq!(beside(4_020, &[(RINGS, inner), (DISTRICTS, total.1)]), [], "no sum is known");
}

#[test]
fn the_hidden_homes_of_an_authority_leave_a_quorum_of_their_areas() {
    let plan = catchment();
    let oldham = authority(&plan, "OL");
    let from = |area| oldham * plan.cells_of(&[Lad]) + authority(&plan, area);
    let [shetland, hebrides] = ["ZE", "HS"].map(from);
    let cells = [
        (AUTHORITIES, oldham, 14_000),
        (FROM_AUTHORITIES, shetland, 6_000),
        (FROM_AUTHORITIES, hebrides, 3_000),
    ];
    let beside = |[own, other]: [u64; 2], gone| {
        hidden(&plan, &[("OL", own), ("HS", other), ("ZE", 20_000)], &cells, gone)
    };
    assert_eq!(beside([5_020, 9_000], &[]), [(FROM_AUTHORITIES, hebrides)]);
    assert_eq!(beside([7_000, 9_000], &[]), []);
    let gone = [(FROM_AUTHORITIES, hebrides)];
    assert_eq!(beside([5_010, 3_010], &gone), [(FROM_AUTHORITIES, shetland)]);
    assert_eq!(beside([5_010, 9_000], &gone), []);
}

#[test]
fn a_ring_in_two_home_areas_leaves_a_quorum_of_both_together() {
    let plan = catchment();
    let outer = ring(&plan, "OL12", 5);
    let beside =
        |base| hidden(&plan, &[("ZE", 4_000), ("HS", base)], &[(RINGS, outer, 7_000)], &[]);
    assert_eq!(beside(3_020), [(RINGS, outer)]);
    assert_eq!(beside(3_500), []);
}

#[test]
fn a_ring_less_the_people_from_one_area_leaves_a_quorum_of_the_other() {
    let plan = catchment();
    let outer = ring(&plan, "OL12", 5);
    let first = position(&plan, PresentIn, "OL12") * plan.cells_of(&[Area]);
    let [shetland, hebrides] = ["ZE", "HS"].map(|it| first + position(&plan, Area, it));
    let cells =
        [(RINGS, outer, 7_000), (FROM_AREAS, shetland, 4_000), (FROM_AREAS, hebrides, 3_000)];
    let beside = |base, gone: &[_]| hidden(&plan, &[("ZE", 9_000), ("HS", base)], &cells, gone);
    assert_eq!(beside(3_008, &[(FROM_AREAS, hebrides)]), [(RINGS, outer)]);
    assert_eq!(beside(3_500, &[(FROM_AREAS, hebrides)]), []);
    assert_eq!(beside(3_500, &[]), [], "the ring is the two areas, and nobody is left");
}

#[test]
fn an_authority_leaves_a_quorum_of_all_bases() {
    let plan = catchment();
    let oldham = authority(&plan, "OL");
    let beside = |base| hidden(&plan, &[("OL", base)], &[(AUTHORITIES, oldham, 9_000)], &[]);
    assert_eq!(beside(9_020), [(AUTHORITIES, oldham)]);
    assert_eq!(beside(12_000), []);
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
        let hidden = exhausting(base, within.clone(), Judge::BY_RANGE).unwrap();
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
