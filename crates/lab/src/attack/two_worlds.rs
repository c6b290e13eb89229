//! How far does one person move a published number, compared with its noise? Measured between two worlds.
//!
//! (1) The program loads the town twice, the second time with 50 more planted people in each group, of three SIMs each.
//! (2) Subtract the releases cell by cell: the mean is what 50 people move, and the spread is the noise of both.
//! (3) One person's shift over the noise is μ, and the best attacker on that cell reaches Φ(μ/√2). This assumes normal
//! noise, and needs a hundred cells to detect half the noise where guessing coins needs tens of thousands.
//! The bound is that of the whole release, so it is tight only where one table takes most of the price, as in a question.
//! Source: Jagielski, Ullman & Oprea 2020, §3 (many planted people); Dong, Roth & Su 2022, Theorem 2.14 (groups).

use std::f64::consts::SQRT_2;

use support::float;

use super::definition::Attack;
use crate::game::{Game, Layer, Measure, Wanted};
use crate::guarantee::{Guarantee, quantile};
use crate::interval::{Interval, TAIL, chi_squared};
use crate::noise::{Lab, LabError};
use crate::world::planted::SIMS;

pub(super) const ATTACK: Attack = Attack {
    name: "two-worlds",
    about: "how far does one person move a published number, compared with its noise?",
    source: "Jagielski, Ullman & Oprea 2020; Dong, Roth & Su 2022",
    play,
};

/// The planted people that each group has in the second world alone.
const MORE: u32 = 50;

fn play(lab: &mut Lab<'_>) -> Result<Vec<Game>, LabError> {
    let engine = lab.engine()?;
    let world = format!("two towns that differ by {MORE} people with {SIMS} SIMs in each group");
    let question = "How well could the best attacker tell whether one person is in a cell?";
    let mut game = Game::new(question, world, Measure::Estimated, 1).on(Layer::Policy);
    let exact = engine.town.exact();
    let more: Vec<_> = exact.iter().map(|it| it.map(|it| it + f64::from(MORE))).collect();
    let moved = differences(&exact, &more).collect::<Vec<_>>();
    game.share("exact counts, none under 50", told_apart(&moved), Wanted::AtLeast(0.99));
    let crowded = engine.load_town(&engine.town, MORE)?;
    let mut same = Vec::new();
    for (source, sheets) in &engine.released {
        let mut moved = Vec::new();
        for sheet in sheets {
            moved.extend(differences(&sheet.own, &engine.release(&crowded, source)?.own));
        }
        let bound = sheets[0].guarantee().auc();
        game.share(&source.name(), told_apart(&moved), Wanted::AtMost(bound));
        if same.is_empty() {
            same.extend(
                sheets.as_chunks::<2>().0.iter().flat_map(|it| differences(&it[0].own, &it[1].own)),
            );
        }
    }
    game.share("two releases of the same town", told_apart(&same), Wanted::Chance(0.5));
    Ok(vec![game])
}

/// How much larger each cell is in the second world, where both publish it.
fn differences(one: &[Option<f64>], other: &[Option<f64>]) -> impl Iterator<Item = f64> {
    one.iter().zip(other).filter_map(|(one, other)| Some((*other)? - (*one)?))
}

/// The AUC that follows from these differences. Its limits give half of their risk to the spread and half to the mean.
fn told_apart(moved: &[f64]) -> Interval {
    if moved.len() < 2 {
        return Interval::of_share(0.0, 0.0);
    }
    let cells = float(moved.len());
    let mean = moved.iter().sum::<f64>() / cells;
    let squares: f64 = moved.iter().map(|it| (it - mean).powi(2)).sum();
    let auc = |tail: f64| {
        let spread = (squares / chi_squared(cells - 1.0, tail)).sqrt().max(f64::MIN_POSITIVE);
        let distance = mean / spread + quantile(tail) / cells.sqrt();
        Guarantee::Gaussian { mu: distance * SQRT_2 / f64::from(MORE) }.auc()
    };
    Interval { value: auc(0.5), low: auc(TAIL / 2.0), high: auc(1.0 - TAIL / 2.0) }
}

#[cfg(test)]
mod tests {
    use privacy::SeededEntropy;

    use super::*;
    use crate::noise::Noise;

    /// In how many of 100 audits of 168 cells the bound is exceeded.
    fn alarms(overspent: u64, counted: u32) -> usize {
        let mut entropy = SeededEntropy::new(3);
        let mut lab = Lab::new(1, true, &mut entropy);
        lab.overspent = overspent;
        let noise = Noise::new(1, "0.0005").unwrap();
        let is_exceeded = |_: &usize| {
            let one = lab.noisy(noise, &[400; 168]).unwrap();
            let other = lab.noisy(noise, &[400 + counted * MORE; 168]).unwrap();
            let moved: Vec<f64> = one.iter().zip(other).map(|it| it.1 - it.0).collect();
            told_apart(&moved).low > noise.guarantee(1).auc()
        };
        (0..100).filter(is_exceeded).count()
    }

    #[test]
    fn half_the_noise_and_a_person_who_counts_twice_are_caught() {
        assert_eq!([alarms(1, 1), alarms(4, 1), alarms(1, 2)], [0, 100, 100]);
    }
}
