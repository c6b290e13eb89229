//! Was this person among those whose web sites were counted?
//!
//! The attacker knows the person's sites and how popular each site is. (1) For m − 1 others, site s has a mean of
//! (m − 1)·p_s people and a variance of (m − 1)·p_s·(1 − p_s) + σ². (2) Each of the person's sites moves its count by
//! one: the score adds up how far each count is on the way there, by its variance.
//! Source: Homer et al. 2008 and Sankararaman et al. 2009, equation 1 (the likelihood ratio over many frequencies),
//! for counts with noise.

use std::path::Path;

use fastrand::Rng;
use privacy::{BoundingKey, CellLimit, keep};
use support::float;

use super::definition::Attack;
use crate::curve::Curve;
use crate::engine::survey::{Layout, Pool};
use crate::game::{Game, Measure, coins};
use crate::noise::{Lab, LabError, Noise};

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

#[derive(Clone, Copy)]
enum Release {
    Exact,
    /// Exact counts of others: the person is in neither world.
    OfOthers,
    Noise(Noise),
}

fn play(lab: &mut Lab<'_>) -> Result<Vec<Game>, LabError> {
    let world =
        format!("{PEOPLE} people on {SITES} sites; the person is absent in one of two scenarios");
    let question = "Was this person in the group?";
    let mut game = Game::new(question, world, Measure::ToldApart, 1_000);
    let exact = rounds(lab, Release::Exact, lab.rounds(200, 50))?;
    game.unprotected("exact counts of a group of 60", exact, 0.97);
    game.control(
        "the same, without the person",
        rounds(lab, Release::OfOthers, lab.rounds(100, 10))?,
    );
    for rho in ["0.5", "0.05"] {
        let noise = Noise::new(LIMIT, rho)?;
        let reached = rounds(lab, Release::Noise(noise), lab.rounds(200, 20))?;
        game.protected(&format!("noise at ρ {rho}"), reached, noise.guarantee(LIMIT));
    }
    let engine = lab.program.map(|it| on_program(lab, it)).transpose()?;
    Ok([game].into_iter().chain(engine).collect())
}

/// The attacker knows the sites of 16 people, each of whom is in the files with a probability of a half.
fn on_program(lab: &Lab<'_>, program: &Path) -> Result<Game, LabError> {
    let (layout, mut rng) = (Layout::Sites(32), lab.rng(ATTACK.name));
    let somebody =
        |_| (0..32).zip(12..).filter(|it| rng.f64() < popularity(it.1)).map(|it| it.0).collect();
    let people: Vec<Vec<usize>> = (0..16).map(somebody).collect();
    let all = layout.count(&people);
    let (rounds, at_least) = (lab.rounds(150, 8), lab.at_least(0.75, 0.6));
    Pool { layout, people: &people, rounds, at_least }.play(
        program,
        &mut rng,
        |tables, variance| {
            let scores = |table: &Vec<f64>| {
                let moved = |site: &usize| {
                    let others = all[*site] - 1.0;
                    on_the_way(table[*site], others / 2.0, others / 4.0, variance)
                };
                people.iter().map(|own| own.iter().map(moved).sum()).collect()
            };
            Ok(tables.iter().map(scores).collect())
        },
    )
}

/// What one count says, where the others have this mean and spread and the noise has this variance.
fn on_the_way(read: f64, mean: f64, spread: f64, variance: f64) -> f64 {
    // At least a tenth of a person: a site that nobody known went to proves nothing.
    (read - mean - 0.5) / (spread.max(0.1) + variance)
}

/// Which share of people goes to a site: a few go to most, by Zipf's law.
fn popularity(site: u32) -> f64 {
    (6.8 / f64::from(site + 1)).min(0.9)
}

fn somebody(rng: &mut Rng) -> Vec<u64> {
    (0..SITES).filter(|site| rng.f64() < popularity(*site)).map(u64::from).collect()
}

/// Plays with exact counts of all sites, or with noise and the kernel's bounding.
fn rounds(lab: &mut Lab<'_>, release: Release, each: usize) -> Result<Curve, LabError> {
    let noise = if let Release::Noise(noise) = release { Some(noise) } else { None };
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
        counted(known, &mut rng).for_each(|site| expected[site] += float(PEOPLE - 1) / 2_000.0);
    }
    let variance = noise.map_or(0.0, |it| it.sigma().powi(2));
    let targets: Vec<Vec<u64>> = (0..20).map(|_| somebody(&mut rng)).collect();
    coins(targets.len(), each, |target, inside| {
        let mut counts = counts();
        for at in 0..PEOPLE {
            let sites = if at > 0 { somebody(&mut rng) } else { targets[target].clone() };
            if at > 0 || inside && !matches!(release, Release::OfOthers) {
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
            on_the_way(published[site], people, people * (1.0 - people / float(PEOPLE)), variance)
        };
        Ok(targets[target].iter().map(moved).sum())
    })
}

fn counts() -> Vec<u32> {
    (0..SITES).map(|_| 0).collect()
}
