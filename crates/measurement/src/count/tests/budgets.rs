//! Every product of the catalogue, released for the same generated people at two budgets.

use std::collections::BTreeMap;
use std::num::NonZeroU64;

use fastrand::Rng;
use planning::plan::PrivatePlan;
use planning::policy::{Facts, Policy, Size};
use privacy::{BoundingKey, SeededEntropy};
use publication::View;
use publication::dimension::{Dimension, Field, NOWHERE, Role};
use reference::Geography;
use tempfile::TempDir;

use crate::count::rows::derived_row::DerivedRow;
use crate::count::rows::layout;
use crate::count::rows::row_map::{Detail, RowMap, numbered, presence_cell};
use crate::count::{Person, Sealed, Tally, TallySpec};
use crate::release::tests::receipt;
use crate::release::{Released, release};

/// The plans of a new folder with so many times the default budget, for an operator in one postcode area.
fn plans(times: u64, people: u32) -> Vec<PrivatePlan> {
    let (folder, month) = (TempDir::new().unwrap(), "2026-10".parse().unwrap());
    planning::product::write_catalogue(folder.path(), NonZeroU64::new(times).unwrap()).unwrap();
    let mut policy = Policy::read_folder(folder.path(), Geography::built_in()).unwrap();
    policy.coverage = vec!["SG".to_owned()];
    let policy =
        policy.allocated(month, &Facts { size: Some(Size::stated(people)), ..Facts::default() });
    policy
        .products
        .iter()
        .map(|product| policy.outline(product.product.name, month, None).unwrap())
        .collect()
}

/// One of the first `count` numbers, the early ones more often.
fn skewed(count: usize, rng: &mut Rng) -> u16 {
    rng.usize(..count.max(1)).min(rng.usize(..count.max(1))).try_into().unwrap()
}

/// A row at two sectors in the form that a family reads.
fn row(plan: &PrivatePlan, map: &RowMap, sectors: [u16; 2], rng: &mut Rng) -> u64 {
    let district = Geography::built_in().sectors[usize::from(sectors[0])].district;
    let (place, hour) =
        (if plan.view.is_of_web() { skewed(30, rng) } else { district }, [13, 18][rng.usize(..2)]);
    match map {
        RowMap::Dense(_) if plan.view == View::Subscriber => 0,
        RowMap::Dense(_) if plan.view == View::Presence => presence_cell(place, hour, false).into(),
        RowMap::Dense(_) => place.into(),
        RowMap::Detailed(_) if plan.view == View::Activity => {
            Detail { place, hour, ..Detail::default() }
                .of_activity([1, 1, 1_000])
                .nth(rng.usize(..3))
                .unwrap()
        }
        RowMap::Detailed(_) => Detail { place, hour, minutes: 5, ..Detail::default() }.pack(),
        RowMap::Numbered(family) => numbered(*family, skewed(2, rng).into(), 5),
        RowMap::Derived(_) => {
            let row = DerivedRow::default()
                .at(Role::Origin, sectors[0])
                .at(Role::Destination, sectors[1])
                .with(Dimension::Hour, hour);
            let bands = plan.view.dimensions().filter(|key| key.field() == Field::Band);
            bands
                .fold(row.adding(1), |row, band| {
                    row.with(band, if band == Dimension::Mcc { 208 } else { skewed(3, rng) })
                })
                .pack()
        }
    }
}

fn counted(plan: &PrivatePlan, people: u32, seed: u64) -> Sealed {
    let covered = (0_u16..).zip(plan.codes.list(Dimension::Sector).positions());
    let sectors: Vec<u16> =
        covered.filter(|(_, position)| **position != NOWHERE).map(|(sector, _)| sector).collect();
    let mut maps: Vec<RowMap> =
        plan.families.iter().map(|family| RowMap::of(plan, family).unwrap()).collect();
    maps.dedup_by(|next, _| !matches!(next, RowMap::Numbered(_)));
    let mut tally =
        Tally::new(TallySpec::of(plan).unwrap(), BoundingKey::from_bytes(*b"a key for tests."))
            .unwrap();
    for token in 0..people {
        let mut rng = Rng::with_seed(reference::coin(token, seed.try_into().unwrap()));
        let [home, one, other] =
            [(); 3].map(|()| sectors[usize::from(skewed(sectors.len(), &mut rng))]);
        let person = Person {
            token,
            gender: rng.u8(..2),
            age_band: rng.u8(..7),
            sector: home.into(),
            ..Person::FIRST
        };
        let ways = [[home, one], [one, other], [other, home]];
        let ways = &ways[..if plan.view == View::Routine { 1 } else { rng.usize(1..=3) }];
        let rows: Vec<u64> = maps
            .iter()
            .flat_map(|map| ways.iter().map(move |way| (map, *way)))
            .map(|(map, way)| row(plan, map, way, &mut rng))
            .collect();
        // A third of commuters stand for one more.
        let unseen = if token % 3 == 0 { 1.0 } else { 0.0 };
        let weighted = |row: &u64| match plan.view {
            View::Routine => {
                DerivedRow::unpack(*row).standing_for(unseen, &layout::UNSEEN_OF_ROUTINE).pack()
            }
            _ => *row,
        };
        tally.add(person, &rows.iter().map(weighted));
    }
    Sealed::of_counters(tally.into_counters())
}

fn released(plan: &PrivatePlan, people: u32, seed: u64) -> Released {
    let root = TempDir::new().unwrap();
    let receipt = receipt(&root, plan, plan.hash().unwrap());
    release(plan.clone(), counted(plan, people, seed), receipt, &mut SeededEntropy::new(seed))
        .unwrap()
}

/// The published cells of each table.
fn cells(released: &Released) -> BTreeMap<String, usize> {
    released
        .plan
        .marginals()
        .zip(&released.tables)
        .map(|((_, table), drawn)| (table.name.clone(), drawn.cells.len()))
        .collect()
}

#[test]
fn more_budget_never_publishes_much_less() {
    let mut losses = Vec::new();
    for (seed, people) in [(1, 25_000), (2, 40_000)] {
        for (usual, wide) in plans(1, people).iter().zip(&plans(4, people)) {
            let [before, after] = [usual, wide].map(|plan| cells(&released(plan, people, seed)));
            let in_all = ("all tables", before.values().sum(), after.values().sum());
            let of_both = before
                .iter()
                .filter_map(|(table, cells)| Some((table.as_str(), *cells, *after.get(table)?)));
            for (table, before, after) in of_both.chain([in_all]) {
                if 4 * (after + 1) < 3 * before {
                    losses.push(format!(
                        "{people}: {} {table}: {before} to {after}",
                        usual.subject.name()
                    ));
                }
            }
        }
    }
    assert!(losses.is_empty(), "{losses:#?}");
}

#[test]
fn every_published_cell_of_commuters_has_its_headcount() {
    let plan =
        plans(1, 30_000).into_iter().find(|plan| plan.subject.name() == "commuting").unwrap();
    let mut factors = Vec::new();
    for seed in 0..8 {
        let table = released(&plan, 30_000, seed).tables.swap_remove(0);
        assert!(table.cells.len() > 3 && table.sums[0].edges.iter().all(Option::is_some));
        factors.push(
            1_000 * table.sums[0].values.iter().sum::<u64>()
                / table.figures.iter().map(|figure| figure.people).sum::<u64>(),
        );
    }
    assert!(factors.iter().all(|factor| factor.abs_diff(1_333) < 60), "{factors:?}");
}
