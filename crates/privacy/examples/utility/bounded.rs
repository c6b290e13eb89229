//! One release of a table by the quorum mechanism, with a limit that is set and with one that is measured.

use std::error::Error;
use std::num::NonZeroU64;

use privacy::{
    BoundingKey, Budget, CellLimit, CellsPerPerson, ClippedCount, Delta, Floor, NormClass, Quorum,
    RelativeWeight, Rho, SeededEntropy, WeightedQuorum, keep,
};

use super::pairs::Pairs;
use super::score::{Said, Score, score};

/// How people are bounded.
#[derive(Clone, Copy)]
pub(crate) enum Setting {
    /// At most `limit` cells, each counted whole.
    Hard { limit: CellLimit },
    /// At most `kept` cells, clipped at an L that follows from how many cells people have, which is measured first.
    Measured {
        kept: CellLimit,
        /// What the weights follow; uniform when absent.
        prior: Option<Prior>,
    },
}

/// An earlier release of the same table, since when every cell has changed by up to a half either way.
#[derive(Clone, Copy)]
pub(crate) struct Prior {
    /// Its hard limit.
    pub(crate) limit: CellLimit,
    /// Cells of so many people or fewer, and those that it hid, have the full weight.
    pub(crate) ordinary_people: NonZeroU64,
}

/// Thousandths of ρ that a question pays for the histogram of cells per person, and for the accompanying total.
const MEASURED_RHO: [u64; 2] = [100, 50];

/// Parts in a thousand of δ for that total.
const TOTAL_DELTA: u64 = 100;

/// The most that clipping may take of people's cells.
const TAKEN_MOST: f64 = 0.005;

/// Releases the table once and scores it.
pub(crate) fn release(
    pairs: &Pairs,
    setting: Setting,
    cost: Budget,
    seed: u64,
) -> Result<Score, Box<dyn Error>> {
    match setting {
        Setting::Hard { limit } => {
            let hard = hard(pairs, limit, cost, seed)?;
            let mut score = score(&pairs.truth, &hard.said, Some(&hard.kept));
            score.lost = lost(pairs, hard.kept.iter().map(|&it| it as f64).sum());
            Ok(score)
        }
        Setting::Measured { kept, prior } => {
            let weights = match prior {
                None => vec![RelativeWeight::FULL; pairs.truth.len()],
                Some(prior) => {
                    let earlier = hard(pairs, prior.limit, cost, seed ^ (1 << 40))?;
                    let mut change = fastrand::Rng::with_seed(seed);
                    let mut weight = |it: &Option<Said>| {
                        let since = 1.5_f64.powf(2.0 * change.f64() - 1.0);
                        let people = it.map_or(0.0, |it| it.people * since);
                        RelativeWeight::of_prior(people as u64, prior.ordinary_people)
                    };
                    earlier.said.iter().map(&mut weight).collect()
                }
            };
            measured(pairs, kept, &weights, cost, seed)
        }
    }
}

struct Hard {
    said: Vec<Option<Said>>,
    kept: Vec<u64>,
}

fn hard(pairs: &Pairs, limit: CellLimit, cost: Budget, seed: u64) -> Result<Hard, Box<dyn Error>> {
    let key = key(seed);
    let mut kept = vec![0_u64; pairs.truth.len()];
    let mut cells = Vec::new();
    for (token, of_person) in (0..).zip(pairs.people()) {
        cells.clear();
        cells.extend(of_person.iter().map(|&cell| u64::from(cell)));
        keep(&mut cells, limit, &key, token);
        for &cell in &cells {
            kept[cell as usize] += 1;
        }
    }
    let quorum = Quorum::new(Floor::QUORUM, limit, cost.rho, cost.delta)?;
    let mut entropy = SeededEntropy::new(seed);
    let mut said = Vec::with_capacity(kept.len());
    for &people in &kept {
        let shown = quorum.release(people, &mut entropy)?;
        said.push(
            shown.map(|it| Said { people: it.people() as f64, half_width: quorum.half_width_95() }),
        );
    }
    Ok(Hard { said, kept })
}

fn measured(
    pairs: &Pairs,
    kept: CellLimit,
    weights: &[RelativeWeight],
    cost: Budget,
    seed: u64,
) -> Result<Score, Box<dyn Error>> {
    let [classes_rho, total_rho] = MEASURED_RHO.map(|part| cost.rho.nano() * part / 1000);
    let cells_rho = Rho::from_nano(cost.rho.nano() - classes_rho - total_rho)?;
    let total_delta = cost.delta.atto() * TOTAL_DELTA / 1000;
    let cells_delta = Delta::from_atto(cost.delta.atto() - total_delta)?;
    let classes = NormClass::all(kept).len();
    let (mut people, mut counts) =
        (vec![0_u32; classes], vec![vec![0_u64; pairs.truth.len()]; classes]);
    let (key, mut cells) = (key(seed), Vec::new());
    for (token, of_person) in (0..).zip(pairs.people()) {
        cells.clear();
        cells.extend(of_person.iter().map(|&cell| u64::from(cell)));
        keep(&mut cells, kept, &key, token);
        let norm = cells.iter().map(|&cell| weights[cell as usize].square()).sum();
        let class = NormClass::of(norm).index();
        people[class] += 1;
        for &cell in &cells {
            counts[class][cell as usize] += 1;
        }
    }
    let mut entropy = SeededEntropy::new(seed);
    let [total_rho, classes_rho] = [total_rho, classes_rho].map(Rho::from_nano);
    let total_delta = Delta::from_atto(total_delta)?;
    let total = Quorum::new(Floor::QUORUM, CellLimit::ONE, total_rho?, total_delta)?;
    let total = total.release(pairs.persons() as u64, &mut entropy)?.ok_or("nobody is there")?;
    let spread = CellsPerPerson::new(kept, classes_rho?)?.release(&total, &people, &mut entropy)?;
    let sigma = (0.5 / cells_rho.to_string().parse::<f64>()?).sqrt();
    let limit = spread.limit(TAKEN_MOST, sigma, pairs.truth.len() as f64);
    let stretch = spread.clipping(limit).stretch();
    let mechanism = WeightedQuorum::new(Floor::QUORUM, kept, cells_rho, cells_delta)?;
    let (mut said, mut left) = (Vec::with_capacity(weights.len()), 0.0);
    for (cell, weight) in weights.iter().enumerate() {
        let of_classes = || NormClass::all(kept).zip(counts.iter().map(|it| it[cell]));
        let units = of_classes().map(|(class, it)| it * u64::from(class.scale(limit).units()));
        let count = ClippedCount::of_counters(of_classes().map(|it| it.1).sum(), units.sum());
        left += count.units() as f64 / UNIT;
        let gate = mechanism.gate(weight.within(limit))?;
        let shown = gate.release(count, &mut entropy)?;
        said.push(shown.map(|it| {
            let people = stretch.factor * it.units() as f64 / UNIT;
            let half_width = 1.96 * (stretch.factor * gate.sigma()).hypot(people * stretch.error);
            Said { people, half_width }
        }));
    }
    let mut score = score(&pairs.truth, &said, None);
    score.lost = lost(pairs, left);
    score.limit = f64::from(limit.cells());
    Ok(score)
}

/// Units of one whole person.
const UNIT: f64 = (1_u32 << privacy::clip::LATTICE_BITS) as f64;

fn lost(pairs: &Pairs, left: f64) -> f64 {
    1.0 - left / pairs.truth.iter().sum::<u64>() as f64
}

fn key(seed: u64) -> BoundingKey {
    BoundingKey::from_bytes(u128::from(seed).to_le_bytes())
}
