//! L is measured, and prints hold where people differ; an L that is not measured, or not by noise, fails the same tests.

#![expect(clippy::unwrap_used, reason = "a test fails by panicking")]

use privacy::noise::{DiscreteGaussian, Variance};
use privacy::{CellLimit, CellsPerPerson, Floor, NormClass, Quorum, SeededEntropy, Spread};

/// What clipping may take of people's cells.
const MOST: f64 = 0.005;

/// σ of a cell at L = 1, in people.
const SIGMA: f64 = 14.0;

/// What is measured of people who have so many cells each; a ρ of thousands stands for no noise at all.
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
fn a_limit_tells_nothing_of_one_person_unless_it_is_taken_from_rows() {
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
fn prints_hold_where_people_differ_and_one_factor_for_all_does_not() {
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
