//! Was this coach party at the match? From the origins in the report of an event.
//!
//! (1) Know everybody else of the party's home authority who was there. (2) Subtract them from that origin. The party is
//! smaller than the floor, and k people together lose k² times the ρ that one was charged. A single person would be
//! lost in the noise of an event even if most of it were missing.
//! Source: Pyrgelis, Troncoso & De Cristofaro 2018, §IV (membership in counts of places); Dong, Roth & Su 2022, Theorem 2.14
//! (privacy of groups).

use super::definition::Attack;
use crate::engine::Instance;
use crate::engine::survey::EXACT;
use crate::engine::trial::{Terms, Trial, check};
use crate::game::{Game, Layer, Measure, in_turn, is_heads};
use crate::guarantee::Guarantee;
use crate::noise::{Lab, LabError};
use crate::world::records::{self, AGES, MONTHS, Map, Month, People, SECTORS};

pub(super) const ATTACK: Attack = Attack {
    name: "events",
    about: "was this coach party at the match? From the origins in the report of an event",
    source: "Pyrgelis, Troncoso & De Cristofaro 2018; Dong, Roth & Su 2022",
    play,
};

/// Each home authority is a round. The number is even, so that its coin is the same in each report.
const AUTHORITIES: usize = 24;

/// The known spectators of an authority: over four standard deviations above the threshold of an origin.
const SPECTATORS: u32 = 700;
const PARTY: u32 = 20;

/// The masts of the venue, and of the place where the spectators are on the ordinary day.
const VENUE: usize = 0;
const ELSEWHERE: usize = 1;

/// The first day of each has records.
const ORDINARY: Month = MONTHS[4];
const MATCH: Month = MONTHS[5];

fn play(lab: &mut Lab<'_>) -> Result<Vec<Game>, LabError> {
    let program = lab.program.ok_or_else(|| LabError::Engine("no program was given".to_owned()))?;
    let reports = lab.rounds(20, 3);
    let rounds = reports * AUTHORITIES;
    let world = format!(
        "{reports} reports of a match with {SPECTATORS} known spectators from each of {AUTHORITIES} authorities, \
         and a party of {PARTY} or not"
    );
    let question = "Was this party at the match?";
    let mut game = Game::new(question, world, Measure::ToldApart, 1).on(Layer::Engine);
    let naive = in_turn(rounds, |_, is_there| score(exact(is_there)));
    game.unprotected(EXACT, naive, lab.at_least(0.95, 0.8));
    game.control("the same, without the party", in_turn(rounds, |_, _| score(exact(false))));

    let mut trial = Trial::new(program, Map::grid(2))?;
    trial.adopt(Terms::of_questions(1), &[])?;
    let spectators = |mast| (0..AUTHORITIES).map(move |home| seen_at(mast, home, SPECTATORS));
    trial.load(ORDINARY, &spectators(ELSEWHERE).collect::<Vec<_>>())?;
    // The parties are in the files of the match's month alone, so that month's charge is all that they pay.
    let homes_of_parties = (0..AUTHORITIES).filter(|home| is_heads(*home));
    let parties = homes_of_parties.map(|home| seen_at(VENUE, home, PARTY));
    trial.load(MATCH, &spectators(VENUE).chain(parties).collect::<Vec<_>>())?;

    let (mut origins, mut charged) = (Vec::new(), 0.0_f64);
    for _ in 0..reports {
        // A copy has its own ledger, and so draws new noise.
        let copy = trial.instance.copy(&[])?;
        origins.extend(reported_origins(&copy)?);
        charged = charged.max(copy.spent(MATCH.0)?);
    }
    check(origins.iter().enumerate().map(|(round, read)| (exact(is_heads(round)), *read)))?;
    let reached = in_turn(rounds, |round, _| origins[round].map_or(0.0, score));
    let guarantee = Guarantee::of_price(f64::from(PARTY * PARTY) * charged);
    game.protected("the program's report, within 100", reached, guarantee);
    Ok(vec![game])
}

fn exact(is_party_there: bool) -> f64 {
    f64::from(SPECTATORS + PARTY * u32::from(is_party_there))
}

fn score(origin: f64) -> f64 {
    origin - f64::midpoint(exact(false), exact(true))
}

/// The first home of an authority.
const fn home_in(authority: usize) -> usize {
    authority * SECTORS * AGES
}

/// People of an authority who are seen at a mast in both hours of the match.
fn seen_at(mast: usize, authority: usize, count: u32) -> People {
    let events = vec![(19 * 60 + 5, mast), (20 * 60 + 5, mast)];
    People { events, ..People::at(home_in(authority), count) }
}

/// The spectators from each authority, where the report has a figure.
fn reported_origins(instance: &Instance) -> Result<Vec<Option<f64>>, LabError> {
    let line = format!(
        "event --districts {} --day {}-01 --ordinary-day {}-01 --hours 19-21 --within 100",
        records::place(VENUE),
        MATCH.0,
        ORDINARY.0
    );
    let report = instance.run(&line.split(' ').collect::<Vec<_>>(), "")?;
    let codes = (0..AUTHORITIES).map(|at| records::lad(&records::district(home_in(at))));
    Ok(codes.map(|code| report["origins"][code][0].as_f64()).collect())
}
