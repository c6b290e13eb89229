//! The rule that leaves noisy sums alone, against least squares over the finest groups of people.

use privacy::Rho;

use super::products::plans;
use super::*;

/// The noise of the tables at fixed prices, and about what a new policy gives them at 27 million people.
const FIXED: [u64; 11] = [8, 14, 12, 18, 22, 32, 35, 41, 41, 50, 71];
const ALLOCATED: [u64; 11] = [16, 90, 55, 90, 90, 42, 46, 71, 80, 80, 119];

/// Residents of real sectors, as many as their postcodes suggest, in the default tables.
struct World {
    plan: PrivatePlan,
    /// For each table: the cell of each group by sector, gender and age band.
    cells: Vec<Vec<u64>>,
    counts: Vec<Vec<u32>>,
    drawn: Vec<Table>,
}

impl World {
    /// The tables have these standard deviations, in the order of the policy.
    fn new(coverage: &[&str], sigmas: [u64; 11], seed: u64) -> Self {
        let mut plan = plans(coverage).into_iter().find(|it| it.view == View::Subscriber).unwrap();
        for (table, sigma) in plan.families[0].marginals.iter_mut().zip(sigmas) {
            table.rho = Rho::from_nano(500_000_000 / sigma.pow(2)).unwrap();
        }
        let (mut wider, mut rng) = (plan.clone(), fastrand::Rng::with_seed(seed));
        let tables = &mut wider.families[0].marginals;
        tables.push(Marginal { by: vec![Sector, GenderPlus, AgeBand], ..tables[0].clone() });
        let (index, finest) = (CellIndex::new(&wider), plan.marginals().count());
        let cells: Vec<Vec<u64>> = (0..finest).map(|it| lies_in(&index, it, finest)).collect();
        let sectors = Geography::built_in().sectors.iter().zip(plan.codes.list(Sector).positions());
        let mut people = vec![0; index.ids[finest].len()];
        for (sector, &at) in sectors.filter(|it| *it.1 != u32::MAX) {
            let own = people.iter_mut().skip(14 * narrow(at.into())).take(14);
            for (people, share) in own.zip([11, 17, 17, 17, 16, 12, 10].into_iter().cycle()) {
                *people = sector.postcodes * share * rng.u32(60..95) / 1_000;
            }
        }
        let counts = cells.iter().zip(&index.ids).map(|(cells, ids)| {
            let mut counts = vec![0; ids.len()];
            for (cell, people) in cells.iter().zip(&people) {
                counts[narrow(*cell)] += people;
            }
            counts
        });
        let counts: Vec<Vec<u32>> = counts.collect();
        Self { drawn: drawn(&plan, &counts, seed), plan, cells, counts }
    }

    fn released(&self, subtraction: Subtraction) -> (Vec<Table>, Option<f64>) {
        let (mut plan, mut own) = (self.plan.clone(), self.drawn.clone());
        plan.rules.subtraction = subtraction;
        let outcome = tables(&plan, &mut own, &whole_of(&self.counts), &mut SeededEntropy::new(1));
        (own, outcome.unwrap().left_alone)
    }

    /// The groups of a cell.
    fn groups(&self, table: usize, cell: u64) -> Vec<usize> {
        (0..self.cells[table].len()).filter(|it| self.cells[table][*it] == cell).collect()
    }

    /// The standard error of the best estimate of some groups together: √(gᵀ(AᵀΣ⁻¹A)⁺g), and very large if there is none.
    fn attacker(&self, shown: &[Table]) -> impl Fn(&[usize]) -> f64 + use<> {
        let size = self.cells[0].len();
        let mut known = vec![vec![0.0; size]; size];
        for (at, table) in shown.iter().enumerate() {
            let weight = table.mechanism.ordinary().variance.to_f64().recip();
            for groups in table.cells.iter().map(|it| self.groups(at, it.0)) {
                for &one in &groups {
                    for &other in &groups {
                        known[one][other] += weight;
                    }
                }
            }
        }
        let dot =
            |one: &[f64], other: &[f64]| one.iter().zip(other).map(|it| it.0 * it.1).sum::<f64>();
        for row in 0..size {
            for at in 0..=row {
                let rest = known[row][at] - dot(&known[row][..at], &known[at][..at]);
                known[row][at] =
                    if at == row { (rest + 1e-10).sqrt() } else { rest / known[at][at] };
            }
        }
        move |groups| {
            let mut solved = vec![0.0; size];
            for &group in groups {
                solved[group] = 1.0;
            }
            for at in 0..size {
                solved[at] = (solved[at] - dot(&known[at][..at], &solved[..at])) / known[at][at];
            }
            dot(&solved, &solved).sqrt()
        }
    }

    /// The least standard error of a hidden cell, or of a total less its published parts, that has fewer than 50 people.
    fn least_of_small(&self, shown: &[Table]) -> f64 {
        let (index, error) = (CellIndex::new(&self.plan), self.attacker(shown));
        let (family, mut least) = (&self.plan.families[0], f64::INFINITY);
        for (parts, own) in
            family.marginals.iter().enumerate().filter(|it| !shown[it.0].is_left_out)
        {
            let hidden = (0..)
                .take(self.counts[parts].len())
                .filter(|it| shown[parts].people(*it).is_none());
            let mut sets: Vec<Vec<u64>> = hidden.clone().map(|it| vec![it]).collect();
            for whole in (0..shown.len()).filter(|it| family.contains(&family.marginals[*it], own))
            {
                let around = lies_in(&index, whole, parts);
                let rest =
                    |total: u64| hidden.clone().filter(|it| around[narrow(*it)] == total).collect();
                sets.extend(shown[whole].cells.iter().map(|it| rest(it.0)));
            }
            let people =
                |set: &[u64]| set.iter().map(|it| self.counts[parts][narrow(*it)]).sum::<u32>();
            for set in sets
                .iter()
                .filter(|it| !it.is_empty() && people(it) < 50 && !family.is_non_nested(own))
            {
                let groups: Vec<usize> =
                    set.iter().flat_map(|it| self.groups(parts, *it)).collect();
                least = least.min(error(&groups));
            }
        }
        least
    }

    /// The share of the people in cells that passed their gates whose cells were withdrawn, by table.
    fn losses(&self, shown: &[Table]) -> Vec<(&str, f64)> {
        let people = |tables: &[Table], at: usize| -> f64 {
            tables[at].cells.iter().map(|it| f64::from(self.counts[at][narrow(it.0)])).sum()
        };
        let names = self.plan.marginals().map(|it| it.1.name.as_str()).enumerate();
        names.map(|(at, name)| (name, 1.0 - people(shown, at) / people(&self.drawn, at))).collect()
    }
}

#[test]
fn the_audit_finds_the_errors_of_least_squares_and_never_more() {
    let world = World::new(&["WN"], FIXED, 0);
    let (index, error) = (CellIndex::new(&world.plan), world.attacker(&world.drawn));
    let kept: Vec<bool> = index.tables.iter().map(|it| !it.0.is_non_nested(it.1)).collect();
    let partitions: Vec<_> = index.partitions().into_iter().chain(beside(&index, &kept)).collect();
    let (sums, all) =
        (index.sums(&partitions, &world.drawn), Drawn::new(&index, &world.drawn, None));
    let shown =
        sums.cells.iter().map(|it| all.people(*it).map(|_| all.gate(*it).variance.to_f64()));
    let audit =
        Audit::new(&sums, (&shown.collect::<Vec<_>>(), &BTreeMap::new()), Floor::QUORUM).unwrap();
    let groups = |id: &CellId| world.groups(index.place(*id).0, index.place(*id).1);
    let check = |variance: f64, groups: &[usize]| {
        let (found, exact) = (variance.sqrt(), error(groups));
        assert!(found <= exact && found > 0.95 * exact.min(150.0), "{found} for {exact}");
    };
    let (cells, rests) = audit.variances();
    for (id, variance) in sums.cells.iter().zip(cells) {
        check(variance, &groups(id));
        check(audit.variance(&[(*id, 1.0)], 0.0), &groups(id));
    }
    assert!(rests.iter().flatten().count() > 10);
    for (sum, variance) in sums.all.iter().zip(rests).filter_map(|it| Some((it.0, it.1?))) {
        let hidden = sum.relation.children.iter().filter(|it| all.people(**it).is_none());
        check(variance, &hidden.flat_map(groups).collect::<Vec<_>>());
    }
}

#[test]
fn no_small_group_is_estimated_with_less_noise_than_the_floor() {
    let (mut left_alone, mut broken) = (0, 0);
    let worlds = ["WN", "HX", "BL", "LU", "HS"].map(|area| {
        [FIXED, FIXED.map(|it| 2 * it), ALLOCATED].map(|it| (area, World::new(&[area], it, 1)))
    });
    // In these, the first choice of cells leaves a sum too precise, and only the review finds that.
    let reviewed = [("ZE", FIXED, 2), ("LU", FIXED.map(|sigma| 3 * sigma / 2), 0)]
        .map(|(area, sigmas, seed)| (area, World::new(&[area], sigmas, seed)));
    for (area, world) in worlds.into_iter().flatten().chain(reviewed) {
        let (shown, printed) = world.released(Subtraction::RangeOrNoise);
        let least = world.least_of_small(&shown);
        assert!(printed.is_none_or(|it| it >= 50.0), "{area}: {printed:?} is printed");
        assert!(least >= printed.unwrap_or(50.0), "{area}: {least}, and {printed:?} is printed");
        left_alone += usize::from(least < 1_000.0);
        broken += usize::from(world.least_of_small(&world.drawn) < 50.0);
    }
    assert!(left_alone > 0 && broken > 0, "{left_alone} worlds rely on noise, {broken} on hiding");
}

#[test]
fn a_part_that_is_nearly_its_whole_stays_only_for_its_noise() {
    let stays = |rho: &str| {
        let mut plan = plan("web_audience", &["HS"], rho, false);
        plan.rules.subtraction = Subtraction::RangeOrNoise;
        plan.families.truncate(1);
        plan.families[0].marginals.retain(|it| it.by.is_empty());
        let counts = [vec![9_007], vec![9_000, 0, 0]];
        let mut own = drawn(&plan, &counts, 1);
        let outcome =
            tables(&plan, &mut own, &whole_of(&counts), &mut SeededEntropy::new(2)).unwrap();
        (own[1].cells.len(), outcome.left_alone.map(f64::floor))
    };
    // The difference of two draws has the variance 1 / ρ.
    assert_eq!(["0.0005", "0.00025"].map(stays), [(0, None), (1, Some(62.0))]);
}

#[test]
fn a_part_stays_beside_its_total_if_another_part_has_a_quorum() {
    let stay = |subtraction, others: u32| {
        let mut plan = plan("web_audience", &["HS"], "0.005", false);
        plan.rules.subtraction = subtraction;
        plan.families.truncate(1);
        plan.families[0]
            .marginals
            .retain(|it| !it.rows && it.by.iter().all(|it| *it == GenderPlus));
        let counts = [vec![9_000 + others], vec![9_000, others]];
        let mut own = drawn(&plan, &counts, 1);
        own[0].cells = vec![(0, 9_000 + u64::from(others))];
        own[1].cells =
            [(0, 9_000), (1, u64::from(others))].into_iter().filter(|it| it.1 > 120).collect();
        tables(&plan, &mut own, &whole_of(&counts), &mut SeededEntropy::new(2)).unwrap();
        own[1].cells.len()
    };
    // 130 is above the threshold of 120, and below the floor and margin of 142.
    assert_eq!([130, 7].map(|it| stay(Subtraction::RangeOrNoise, it)), [2, 0]);
    assert_eq!(stay(Subtraction::Range, 130), 0);
}

/// Regions, areas and large authorities are published, and nearly all large districts.
fn check_large_groups(coverage: &[&str]) {
    let world = World::new(coverage, ALLOCATED, 0);
    let (shown, _) = world.released(Subtraction::RangeOrNoise);
    let hidden = |name: &str, from: u32| {
        let at = world.plan.marginals().position(|it| it.1.name == name).unwrap();
        let large: Vec<_> = (0..).zip(&world.counts[at]).filter(|it| *it.1 >= from).collect();
        (large.iter().filter(|it| shown[at].people(it.0).is_none()).count(), large.len())
    };
    let found = [("region", 5_000), ("area", 5_000), ("lad", 5_000), ("district", 1_000)]
        .map(|it| hidden(it.0, it.1));
    let losses = world.losses(&shown);
    let told = format!("{found:?} are hidden; withdrawn: {losses:.3?}");
    assert!(found[..3].iter().all(|it| it.0 == 0) && 100 * found[3].0 <= found[3].1, "{told}");
    assert!(losses.iter().all(|it| it.1 <= 0.03), "{told}");
}

#[test]
fn large_groups_are_published_around_birmingham() {
    check_large_groups(&["B", "CV", "DY", "WS", "WV"]);
}

#[test]
#[ignore = "takes minutes: cargo xtask check --slow --step large-groups"]
fn large_groups_are_published_in_the_whole_country() {
    check_large_groups(&[]);
}
