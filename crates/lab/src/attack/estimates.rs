//! Does this person live here? From the estimator's figures, ranges and sums, which cost nothing.
//!
//! Each sector has a published group and a hidden one, and the attacker knows all but one person of each. (1) For the
//! published group, read its estimate and both ends of its range. (2) For the hidden one, subtract these from those of
//! the whole sector. An estimate is made from published figures alone, so the release's charge bounds them all.
//! Source: Denning, Denning & Schwartz 1979, §3 (subtraction); Neyman & Pearson 1933 (everybody else is known).

use std::collections::BTreeMap;

use serde_json::Value;
use support::float;

use super::definition::Attack;
use crate::curve::{Curve, Guess};
use crate::engine::trial::{Terms, Trial, check, crowd};
use crate::game::{Game, Layer, Measure, is_heads};
use crate::guarantee::Guarantee;
use crate::noise::{Lab, LabError};
use crate::world::records::{self, AGES, MONTHS, Map, People};

pub(super) const ATTACK: Attack = Attack {
    name: "estimates",
    about: "does this person live here? From the estimator's figures, ranges and sums",
    source: "Denning, Denning & Schwartz 1979; Neyman & Pearson 1933",
    play,
};

const RESIDENTS: &str = r#"product = "residents"
purpose = "Laboratory"

[[family]]
rows = []
contribution_bound = 1
delta = "1e-12"
tables = [{ name = "sector_age", by = ["sector", "age_band"], rho = "0.25" }]"#;

/// That of [`RESIDENTS`].
const PRICE: f64 = 0.25;

/// The known people of a hidden group.
const FEW: u32 = 20;

/// An estimate, and the lower and upper end of its range, as far as they are stated.
type Figures = [Option<f64>; 3];

/// What the attacker reads of one sector.
#[derive(Clone, Copy)]
struct Reading {
    published: Figures,
    whole: Figures,
}

/// The group in which the attacker looks for a person.
#[derive(Clone, Copy)]
enum Group {
    Published,
    Hidden,
}

fn play(lab: &mut Lab<'_>) -> Result<Vec<Game>, LabError> {
    let program = lab.program.ok_or_else(|| LabError::Engine("no program was given".to_owned()))?;
    let sectors = lab.rounds(980, 120);
    let mut trial = Trial::new(program, Map::default())?;
    let terms = Terms { reserve: 0.01, price: 0.01, ..Terms::of_questions(1) };
    trial.adopt(terms, &[("residents", RESIDENTS.to_owned())])?;
    let residents = (0..sectors).flat_map(|sector| {
        Group::ALL.map(|group| People::at(group.home(sector), group.people(sector)))
    });
    trial.load(MONTHS[5], &residents.collect::<Vec<_>>())?;
    trial.release()?;
    let read = estimated(&trial, sectors)?;
    let guarantee = Guarantee::of_price(trial.instance.spent(MONTHS[5].0)?);
    let published = read.iter().enumerate();
    check(published.map(|(at, read)| (Group::Published.people(at).into(), read.published[0])))?;

    let exact: Vec<Reading> = (0..sectors)
        .map(|sector| Reading::exact(Group::ALL.map(|group| group.people(sector))))
        .collect();
    let without_anybody = vec![Reading::exact(Group::ALL.map(Group::known)); sectors];
    let games = Group::ALL.map(|group| {
        let world =
            format!("{sectors} groups of {} known people, and one more or not", group.known());
        let mut game =
            Game::new(group.question(), world, Measure::ToldApart, 6).on(Layer::Engine).asking(2);
        let at_least = lab.at_least(0.98, 0.85);
        game.unprotected("estimates from exact counts", group.attack(&exact), at_least);
        game.control("the same, without the person", group.attack(&without_anybody));
        game.protected("the program's estimates, at ρ 0.25", group.attack(&read), guarantee);
        game
    });
    Ok(games.into())
}

impl Reading {
    /// What an estimator would say that read the records, and hid only the small group itself.
    fn exact([published, hidden]: [u32; 2]) -> Self {
        Self {
            published: [Some(published.into()); 3],
            whole: [Some((published + hidden).into()); 3],
        }
    }
}

impl Group {
    const ALL: [Self; 2] = [Self::Published, Self::Hidden];

    const fn question(self) -> &'static str {
        match self {
            Self::Published => "Is this person in a published group?",
            Self::Hidden => "Is this person in a hidden group?",
        }
    }

    /// The two groups are the first two age bands of their sector.
    const fn home(self, sector: usize) -> usize {
        match self {
            Self::Published => sector * AGES,
            Self::Hidden => sector * AGES + 1,
        }
    }

    fn known(self) -> u32 {
        match self {
            Self::Published => crowd(1, PRICE),
            Self::Hidden => FEW,
        }
    }

    /// The coins of a sector's two people take all four pairs of values in turn, so that neither tells the other.
    const fn has_person(self, sector: usize) -> bool {
        match self {
            Self::Published => is_heads(sector),
            Self::Hidden => is_heads(sector / 2),
        }
    }

    fn people(self, sector: usize) -> u32 {
        self.known() + u32::from(self.has_person(sector))
    }

    /// Above zero where the person seems to be there.
    fn score(self, Reading { published, whole }: Reading) -> f64 {
        let sizes: Vec<f64> = match self {
            Self::Published => published.into_iter().flatten().collect(),
            Self::Hidden => {
                let pairs = whole.into_iter().zip(published);
                pairs.filter_map(|(whole, part)| Some(whole? - part?)).collect()
            }
        };
        let beyond_known = sizes.iter().map(|size| size - f64::from(self.known()) - 0.5);
        beyond_known.sum::<f64>() / float(sizes.len().max(1))
    }

    fn attack(self, readings: &[Reading]) -> Curve {
        let guesses = readings.iter().enumerate().map(|(sector, reading)| Guess {
            target: 0,
            heads: self.has_person(sector),
            score: self.score(*reading),
        });
        Curve::of(&guesses.collect::<Vec<_>>())
    }
}

/// What the program's estimator says of each sector.
fn estimated(trial: &Trial, sectors: usize) -> Result<Vec<Reading>, LabError> {
    let of_band = format!("age_band={}", records::age_band(Group::Published.home(0)));
    let published = by_sector(trial, &["--where", &of_band])?;
    let whole = by_sector(trial, &[])?;
    let names = (0..sectors).map(|sector| records::sector(sector * AGES));
    let readings = names.map(|name| Reading {
        published: published.get(&name).copied().unwrap_or_default(),
        whole: whole.get(&name).copied().unwrap_or_default(),
    });
    Ok(readings.collect())
}

/// `options` are those of `quorate estimate`.
fn by_sector(trial: &Trial, options: &[&str]) -> Result<BTreeMap<String, Figures>, LabError> {
    let arguments = [&["estimate", "residents", "--by", "sector"], options].concat();
    let answer = trial.instance.run(&arguments, "")?;
    let estimates = answer["estimates"].as_array().into_iter().flatten();
    let named = estimates.filter_map(|estimate: &Value| {
        let figures = ["value", "low", "high"].map(|key| estimate[key].as_f64());
        Some((estimate["labels"]["sector"].as_str()?.to_owned(), figures))
    });
    Ok(named.collect())
}
