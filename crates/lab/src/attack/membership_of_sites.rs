//! Was this person among those whose web sites were counted?
//!
//! The attacker knows the person's sites and how popular each site is. (1) For m − 1 others, site s has a mean of
//! (m − 1)·p_s people and a variance of (m − 1)·p_s·(1 − p_s) + σ². (2) Each of the person's sites moves its count by
//! one: the score adds up how far each count is on the way there, by its variance.
//! Source: Homer et al. 2008 and Sankararaman et al. 2009, equation 1 (the likelihood ratio over many frequencies),
//! for counts with noise.

use fastrand::Rng;
use privacy::{BoundingKey, CellLimit, keep};

use super::definition::Attack;
use crate::curve::Curve;
use crate::game::{Game, Measure, coins};
use crate::noise::{Lab, LabError, Noise};
use crate::number::real;

pub(super) const ATTACK: Attack = Attack {
    name: "membership-of-sites",
    about: "was this person among those whose web sites were counted?",
    source: "Homer et al. 2008; Sankararaman et al. 2009",
    play,
};

const SITES: u32 = 1_000;
const PEOPLE: usize = 60;

/// 40: as many sites as a person has on average, and the most that count where there is noise.
const LIMIT: u32 = 40;

fn play(lab: &mut Lab<'_>) -> Result<Vec<Game>, LabError> {
    let world =
        format!("{PEOPLE} people on {SITES} sites; the person is absent in one of two scenarios");
    let question = "Was this person in the group?";
    let mut game = Game::new(question, world, Measure::ToldApart, 1_000);
    let exact = rounds(lab, None, lab.rounds(100, 50))?;
    game.unprotected("exact counts of a group of 60", exact, 0.97);
    for rho in ["0.5", "0.05"] {
        let noise = Noise::new(LIMIT, rho)?;
        let reached = rounds(lab, Some(noise), lab.rounds(200, 50))?;
        game.protected(&format!("noise at ρ {rho}"), reached, noise.guarantee(LIMIT));
    }
    Ok(vec![game])
}

/// Which share of people goes to a site: a few go to most, by Zipf's law.
fn popularity(site: u32) -> f64 {
    (6.8 / f64::from(site + 1)).min(0.9)
}

fn somebody(rng: &mut Rng) -> Vec<u64> {
    (0..SITES).filter(|site| rng.f64() < popularity(*site)).map(u64::from).collect()
}

/// Plays with exact counts of all sites, or with noise and the kernel's bounding.
fn rounds(lab: &mut Lab<'_>, noise: Option<Noise>, each: usize) -> Result<Curve, LabError> {
    let mut rng = lab.rng(ATTACK.name);
    let key = BoundingKey::from_bytes(std::array::from_fn(|_| rng.u8(..)));
    let limit = CellLimit::new(LIMIT)?;
    let counted = |mut sites: Vec<u64>, rng: &mut Rng| {
        if noise.is_some() {
            keep(&mut sites, limit, &key, rng.u32(..));
        }
        sites.into_iter().map(|site| usize::try_from(site).unwrap_or(usize::MAX))
    };
    // What the attacker expects, from people like those.
    let mut expected = vec![0.0; counts().len()];
    for _ in 0..2_000 {
        let known = somebody(&mut rng);
        counted(known, &mut rng).for_each(|site| expected[site] += real(PEOPLE - 1) / 2_000.0);
    }
    let variance = noise.map_or(0.0, |it| it.sigma().powi(2));
    let targets: Vec<Vec<u64>> = (0..20).map(|_| somebody(&mut rng)).collect();
    coins(targets.len(), each, |target, inside| {
        let mut counts = counts();
        for at in 0..PEOPLE {
            let sites = if at > 0 { somebody(&mut rng) } else { targets[target].clone() };
            if at > 0 || inside {
                counted(sites, &mut rng).for_each(|site| counts[site] += 1);
            }
        }
        let published = match noise {
            Some(noise) => lab.noisy(noise, &counts)?,
            None => counts.iter().map(|it| f64::from(*it)).collect(),
        };
        let moved = |site: &u64| {
            let site = usize::try_from(*site).unwrap_or(usize::MAX);
            let people = expected[site];
            // At least a tenth of a person: a site that nobody known went to proves nothing.
            let spread = (people * (1.0 - people / real(PEOPLE))).max(0.1) + variance;
            (published[site] - people - 0.5) / spread
        };
        Ok(targets[target].iter().map(moved).sum())
    })
}

fn counts() -> Vec<u32> {
    (0..SITES).map(|_| 0).collect()
}
