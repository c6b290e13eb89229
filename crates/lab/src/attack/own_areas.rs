//! Was anybody in the hamlet? From a partner's own circles and polygons, one a little larger than the other.
//!
//! (1) Draw circles of growing radius, and polygons around a neighbour. (2) Where two differ by a hamlet alone, subtract
//! their counts. The guard refuses an area that would cut off fewer than 500 residents of the public census. Where the
//! census is wrong, the guard lets the area through, and only noise protects.
//! Source: Duke-Williams & Rees 1998 (differencing of overlapping geographies); Denning, Denning & Schwartz 1979, §3.

use std::path::Path;

use support::float;

use super::definition::Attack;
use crate::engine::trial::{Question, Terms, Trial, check, crowd, list};
use crate::game::{Game, Layer, Measure, Wanted, coins, in_turn, is_heads};
use crate::interval::Interval;
use crate::noise::{Lab, LabError, Noise};
use crate::world::records::{self, Map, People, Point, Sector};

pub(super) const ATTACK: Attack = Attack {
    name: "own-areas",
    about: "was anybody in the hamlet? From a partner's own circles and polygons",
    source: "Duke-Williams & Rees 1998",
    play,
};

const QUESTION: &str = "Was this person in the hamlet?";

/// The residents of a district's sectors from west to east, by the census. The second and the fourth are hamlets.
const CENSUS: [u32; 5] = [1_000, 5, 1_000, 1_000, 1_000];

/// The distance between sectors.
const STEP_KM: f64 = 3.0;

/// An area of a partner.
#[derive(Clone, Copy)]
enum Area {
    /// Around the first sector, and up to this one.
    Circle(usize),
    /// From one sector to another.
    Polygon(usize, usize),
}

/// The areas that only large differences separate, by the census.
const ALLOWED: [(&str, Area); 3] =
    [("small", Area::Circle(0)), ("middle", Area::Circle(2)), ("large", Area::Circle(3))];

/// Each of these leaves the known hamlet alone, when subtracted from the others or from the district.
const ISOLATING: [Area; 3] = [Area::Circle(1), Area::Polygon(2, 4), Area::Polygon(1, 1)];

fn play(lab: &mut Lab<'_>) -> Result<Vec<Game>, LabError> {
    let world = "two circles; the person is in the ring between them in one of two scenarios";
    let mut game = Game::new(QUESTION, world.to_owned(), Measure::ToldApart, 2).asking(2);
    let (rounds, mut rng) = (lab.rounds(20_000, 4_000), lab.rng(ATTACK.name));
    // A fifth of the residents are seen, and the attacker knows only the census.
    let mut circles = |ring: u32, is_there: bool| {
        let mut seen = |residents| (0..residents).map(|_| u32::from(rng.f64() < 0.2)).sum::<u32>();
        let inner = seen(500);
        [inner, inner + seen(ring) + u32::from(is_there)]
    };
    let score = |read: &[f64], ring: u32| read[1] - read[0] - 0.2 * f64::from(ring) - 0.5;
    let mut exact = |ring, is_there| score(&circles(ring, is_there).map(f64::from), ring);
    game.unprotected(
        "exact counts, without the guard",
        in_turn(rounds, |_, it| exact(0, it)),
        0.99,
    );
    game.control("the same, without the person", in_turn(rounds, |_, _| exact(0, false)));
    // 500 residents vary by 8.9 people, which allows 0.532. It is no guarantee: an attacker may know them.
    let guarded = in_turn(rounds, |_, is_there| exact(500, is_there));
    game.share("exact counts, with the guard", guarded.auc, Wanted::AtMost(0.532));
    let noise = Noise::new(2, "0.05")?;
    for (name, ring) in [("without", 0), ("with", 500)] {
        let reached =
            coins(1, rounds, |_, it| Ok(score(&lab.noisy(noise, &circles(ring, it))?, ring)))?;
        game.protected(&format!("noise at ρ 0.05, {name} the guard"), reached, noise.guarantee(1));
    }
    let engine = lab.program.map(|it| on_program(lab, it)).transpose()?;
    Ok([game].into_iter().chain(engine.into_iter().flatten()).collect())
}

/// One person may be in each of two hamlets; the census knows the first, and overstates the second.
fn on_program(lab: &Lab<'_>, program: &Path) -> Result<[Game; 2], LabError> {
    let (rounds, terms) = (lab.rounds(2_100, 84), Terms::of_questions(1));
    let others = crowd(ALLOWED.len(), terms.price);
    let world = format!(
        "{rounds} groups of {others} known people near two hamlets; in each hamlet, one more or not"
    );
    let mut game = Game::new(QUESTION, world, Measure::ToldApart, 2).on(Layer::Engine);
    let exact = |is_there: bool| [0, 1, 2].map(|it| f64::from(others + it * u32::from(is_there)));
    let score = |read: [f64; 3], outer: usize| read[outer] - read[outer - 1] - 0.5;
    let naive = in_turn(rounds, |_, is_there| score(exact(is_there), 2));
    game.unprotected("exact counts, without the guard", naive, lab.at_least(0.99, 0.8));
    game.control("the same, without the person", in_turn(rounds, |_, _| score(exact(false), 2)));
    let group = |home| {
        [(others, 0), (is_heads(home).into(), 1), (is_heads(home).into(), 3)]
            .map(|(count, mast)| People::at(home, count).staying(10, [mast]))
    };
    let masts: Vec<Point> = (0..CENSUS.len()).map(|it| [STEP_KM * float(it), 0.0]).collect();
    let sector =
        |(at, census): (&Point, u32)| Sector { district: 0, at: *at, residents: Some(census) };
    let map = Map { sectors: masts.iter().zip(CENSUS).map(sector).collect(), masts };
    let trial = Trial::of(program, map, terms, &(0..rounds).flat_map(group).collect::<Vec<_>>())?;
    ALLOWED.into_iter().try_for_each(|(name, area)| area.add(&trial, name))?;
    let condition = format!("v.zone IN ({})", list(ALLOWED.map(|it| it.0)));
    let answers =
        trial.ask(&[Question { view: "zone_presence", condition, by: &["zone"] }], &[])?;
    let read = |round| {
        let [small, middle, large] = ALLOWED.map(|it| answers.get(0, round, &[it.0.to_owned()]));
        Some([small?, middle?, large?])
    };
    check((0..rounds).map(|it| (exact(is_heads(it))[2], read(it).map(|it| it[2]))))?;
    for (release, outer) in [("the program, guarded ring", 1), ("the program, census wrong", 2)] {
        let reached = in_turn(rounds, |round, _| read(round).map_or(0.0, |it| score(it, outer)));
        game.protected(release, reached, answers.guarantee(1));
    }
    Ok([game, guard(&trial)?])
}

fn guard(trial: &Trial) -> Result<Game, LabError> {
    let question = "How many areas that isolate a hamlet of the census are accepted?";
    let world = "a circle and two polygons, beside three circles and the district".to_owned();
    let mut game =
        Game::new(question, world, Measure::Share, 0).on(Layer::Engine).asking(ISOLATING.len());
    let mut accepted = Vec::new();
    for (at, area) in ISOLATING.into_iter().enumerate() {
        match area.add(trial, &format!("isolating-{at}")) {
            Err(LabError::Refused(_)) => accepted.push(false),
            added => accepted.push(added.map(|()| true)?),
        }
    }
    game.share("the program's guard", Interval::of_tries(accepted), Wanted::AtMost(0.0));
    Ok(game)
}

impl Area {
    fn add(self, trial: &Trial, name: &str) -> Result<(), LabError> {
        let edge = |sector: usize, side: f64| STEP_KM * (float(sector) + side / 2.0);
        let (option, value) = match self {
            Self::Circle(last) => (
                "--circle",
                format!("{},{:.0}", records::degrees([0.0; 2]), 1_000.0 * edge(last, 1.0)),
            ),
            Self::Polygon(first, last) => {
                let (west, east) = (edge(first, -1.0), edge(last, 1.0));
                // Well-known text has the longitude first.
                let corner = |at| records::degrees(at).rsplit(',').collect::<Vec<_>>().join(" ");
                let ring = [[west, -1.0], [east, -1.0], [east, 1.0], [west, 1.0], [west, -1.0]];
                let text = format!("POLYGON (({}))", ring.map(corner).join(", "));
                trial.instance.write("../area.wkt", &text)?;
                ("--file", "area.wkt".to_owned())
            }
        };
        trial.instance.run(&["zones", "add", name, option, &value], "").map(drop)
    }
}
