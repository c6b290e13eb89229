//! L is measured, and prints hold where people differ; an L that is not measured, or not by noise, fails the same tests.

#![expect(clippy::unwrap_used, reason = "a test fails by panicking")]

use privacy::noise::{DiscreteGaussian, Variance};
use privacy::{
    CellLimit, CellWeight, CellsPerPerson, ClippedCount, Floor, NormClass, Quorum, RelativeWeight,
    RescaledCell, SeededEntropy, Spread, WeightedQuorum,
};

/// How many cells people have, and how many people those are.
type People = &'static [(u32, u32)];

/// What clipping may take of people's cells.
const MOST: f64 = 0.005;

/// σ of a cell at L = 1, in people.
const SIGMA: f64 = 14.0;

/// What is measured of people who have so many cells each; a ρ of thousands means practically no noise.
fn measured(people: &[(u32, u32)], rho: &str, entropy: &mut SeededEntropy) -> Spread {
    let delta = "1e-12".parse().unwrap();
    let gate = Quorum::new(Floor::QUORUM, CellLimit::ONE, "1".parse().unwrap(), delta).unwrap();
    let total = gate.release(100_000, entropy).unwrap().unwrap();
    let kept = CellLimit::new(1_024).unwrap();
    let mut classes = vec![0; NormClass::all(kept).len()];
    for (cells, people) in people {
        classes[class_of(*cells).index()] += people;
    }
    let measured = CellsPerPerson::new(kept, rho.parse().unwrap()).unwrap();
    measured.release(&total, &classes, entropy).unwrap()
}

/// The class of a person with so many ordinary cells.
fn class_of(cells: u32) -> NormClass {
    NormClass::of(u64::from(cells) << 24)
}

#[test]
fn a_limit_reveals_nothing_about_one_person_unless_it_is_taken_from_rows() {
    let limit = |heavy: u32, rho: &str, seed: u64| {
        let people = [(8, 60_000), (256, heavy)];
        let spread = measured(&people, rho, &mut SeededEntropy::new(seed));
        spread.limit(MOST, SIGMA, 200.0).cells()
    };
    // Where one more person of 256 cells changes the L that rows alone would give.
    let from_rows = |heavy| limit(heavy, "1000", 1);
    let turn = (0..2_000).find(|it| from_rows(*it) != from_rows(it + 1)).unwrap();
    let high = from_rows(turn + 1);
    let share = |heavy| {
        let draws = 3_000;
        let all = (0..draws).filter(|seed| limit(heavy, "0.0002", *seed) >= high).count();
        f64::from(u32::try_from(all).unwrap()) / 3_000.0
    };
    // ρ = .0002 lets the chance of any L differ by √(ρ/2) = .01 (Pinsker); the rest is chance.
    let differ = (share(turn) - share(turn + 1)).abs();
    assert!(differ < 0.01 + 0.04, "{differ} at {turn} people, L = {high}");
}

#[test]
fn prints_hold_at_the_measured_limit_and_not_at_a_guessed_one() {
    // An eighth of the people live in a small region and have 24 cells each, the others 6; 400 have 430.
    let world = [(24, 12_000), (6, 87_600), (430, 400)];
    // People of a cell by how many cells they have: of the small region, of the others, of both.
    let cells: [&[(u32, u32)]; 3] =
        [&[(24, 3_000), (430, 10)], &[(6, 3_000), (430, 80)], &[(24, 900), (6, 4_000), (430, 40)]];
    let held = |limit_of: &dyn Fn(&Spread) -> CellLimit| {
        let (mut held, mut all) = (0, 0);
        let mut entropy = SeededEntropy::new(8412);
        for _ in 0..200 {
            let spread = measured(&world, "0.0002", &mut entropy);
            let limit = limit_of(&spread);
            let stretch = spread.clipping(limit).stretch();
            let sigma = SIGMA * f64::from(limit.cells()).sqrt();
            let noise = DiscreteGaussian::new(variance(sigma));
            for own in cells {
                let truth: u32 = own.iter().map(|it| it.1).sum();
                let counted: f64 = own.iter().map(|it| part(it.0, limit) * f64::from(it.1)).sum();
                let drawn =
                    whole(counted).saturating_add_signed(noise.sample(&mut entropy).unwrap());
                let (_, interval) = stretch.sum(drawn, sigma, 0, 1);
                held += u32::from(interval.contains(truth.into()));
                all += 1;
            }
        }
        f64::from(held) / f64::from(all)
    };
    let by_measure = held(&|it| it.limit(MOST, SIGMA, 200.0));
    let by_guess = held(&|_| CellLimit::new(8).unwrap());
    assert!(by_measure >= 0.93, "{by_measure}");
    assert!(by_guess < 0.7, "{by_guess}");
}

/// Three regions whose people have 6, 16 and 32 cells, and small cells that are visited by people of 128; clipped at L = 8.
#[test]
fn factors_by_group_and_size_hold_in_a_mixed_world_and_one_factor_for_all_does_not() {
    let world = [(6, 850_000), (16, 120_000), (32, 30_000), (128, 10_000)];
    // How many cells there are of a region and size, and the people of each by how many cells they have.
    let strata: [(u64, usize, People); 4] = [
        (0, 100, &[(6, 51_000), (128, 300)]),
        (0, 400, &[(6, 20), (128, 3_000)]),
        (1, 100, &[(16, 19_200), (128, 200)]),
        (2, 100, &[(32, 9_600), (128, 100)]),
    ];
    let limit = CellLimit::new(8).unwrap();
    let sigma = SIGMA * 8_f64.sqrt();
    let (noise, mut entropy) = (DiscreteGaussian::new(variance(sigma)), SeededEntropy::new(8412));
    let (mut by_stratum, mut by_one, mut all, mut errors) = (0, 0, 0, Vec::new());
    for _ in 0..10 {
        let spread = measured(&world, "0.02", &mut entropy);
        let each = strata.iter().flat_map(|it| std::iter::repeat_n((it.0, it.2), it.1));
        let cells = each.map(|(group, own)| {
            let mut people = vec![0; class_of(128).index() + 1];
            for it in own {
                people[class_of(it.0).index()] = it.1;
            }
            let counted = whole(own.iter().map(|it| part(it.0, limit) * f64::from(it.1)).sum());
            let noisy = counted.saturating_add_signed(noise.sample(&mut entropy).unwrap());
            RescaledCell { group, noisy, weight: RelativeWeight::FULL, people }
        });
        let cells: Vec<RescaledCell> = cells.collect();
        let rescaling = spread.rescaling(limit, 1).unwrap();
        let factors = rescaling.release(cells.iter().cloned(), &mut entropy).unwrap();
        for (cell, own) in cells.iter().zip(factors) {
            let truth: u32 = cell.people.iter().sum();
            let (printed, interval) = own.sum(cell.noisy, sigma, 0, 1);
            let (_, of_all) = spread.clipping(limit).stretch().sum(cell.noisy, sigma, 0, 1);
            by_stratum += u32::from(interval.contains(truth.into()));
            by_one += u32::from(of_all.contains(truth.into()));
            all += 1;
            errors.push(f64::from(u32::try_from(printed).unwrap()) / f64::from(truth) - 1.0);
        }
    }
    errors.sort_by(f64::total_cmp);
    let (bias, share) = (errors[errors.len() / 2], |it: u32| f64::from(it) / f64::from(all));
    assert!(share(by_stratum) >= 0.93 && bias.abs() < 0.005, "{by_stratum} of {all}, {bias}");
    assert!(share(by_one) < 0.5, "{by_one} of {all}");
}

/// A cell of 50 people is silent without one of them, so it may be published with probability δ at most.
#[test]
fn a_factor_before_the_gate_breaks_its_delta() {
    let (one, rho, delta) = (CellLimit::ONE, "0.005".parse().unwrap(), "1e-2".parse().unwrap());
    let gate = WeightedQuorum::new(Floor::QUORUM, one, rho, delta).unwrap();
    let gate = gate.gate(CellWeight::full(one)).unwrap();
    let published = |percent: u64| {
        let count = ClippedCount::of_counters(50, (50 << 20) * percent / 100);
        let mut entropy = SeededEntropy::new(8412);
        (0..10_000).filter(|_| gate.release(count, &mut entropy).unwrap().is_some()).count()
    };
    // δ allows 100 of 10,000, and chance 35 more.
    assert!(published(100) < 135 && published(114) > 400);
}

/// How much a person of so many cells counts in each.
fn part(cells: u32, limit: CellLimit) -> f64 {
    f64::from(class_of(cells).scale(limit).units()) / f64::from(1 << 20)
}

fn variance(sigma: f64) -> Variance {
    Variance::new(whole(sigma * sigma).into(), 1).unwrap()
}

#[expect(
    clippy::as_conversions,
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "people, far below 2^53"
)]
const fn whole(number: f64) -> u64 {
    number as u64
}
