//! Has somebody objected? From anything that a partner sees for free, before and after.
//!
//! (1) A partner has an answer and the month's products. (2) It records its view: the answer again, the price of a more
//! accurate one, its budget, the catalogue and every file. (3) One person objects, is erased, or appears on the daily
//! list of objections. (4) If one byte of the view differs, the partner has learned that, without noise. A paid
//! measurement changes the view on purpose, and shows that the comparison works.
//! Source: Chen, Zhang, Wang, Backes, Humbert & Zhang 2021, §3 (deletion as a leak).

use serde_json::json;
use support::float;

use super::definition::Attack;
use crate::engine::{QUESTION, Server};
use crate::game::{Game, Layer, Measure, Wanted, coins, in_turn};
use crate::guarantee::Guarantee;
use crate::interval::Interval;
use crate::noise::{Lab, LabError, Noise};
use crate::world::planted::{PERIOD, Town};

pub(super) const ATTACK: Attack = Attack {
    name: "objection",
    about: "has somebody objected? From anything that a partner sees before and after",
    source: "Chen et al. 2021",
    play,
};

fn play(lab: &mut Lab<'_>) -> Result<Vec<Game>, LabError> {
    Ok([vec![recounted(lab)?], on_program(lab)?].concat())
}

/// A system that counts again after each objection reveals it by the change itself, however much noise it adds.
fn recounted(lab: &mut Lab<'_>) -> Result<Game, LabError> {
    let world =
        "one count of 400 people is read twice; one of them objects in one of two scenarios";
    let mut game =
        Game::new("Has somebody objected?", world.to_owned(), Measure::GuessedRight, 2).asking(2);
    let (rounds, noise) = (lab.rounds(4_000, 2_000), Noise::new(1, "0.0005")?);
    let score = |before: f64, after: f64| (after - before).abs() - 0.5;
    let exact = |objects: bool| score(400.0, f64::from(400 - u32::from(objects)));
    game.unprotected("exact counts, none under 50", in_turn(rounds, |_, it| exact(it)), 0.99);
    game.control("the same, without the objection", in_turn(rounds, |_, _| exact(false)));
    let mut noisy = |counts_again: bool| {
        coins(1, rounds, |_, objects| {
            let drawn = lab.noisy(noise, &[400, 399])?;
            Ok(score(drawn[0], drawn[usize::from(objects && counts_again)]))
        })
    };
    game.unprotected("noise, drawn again after an objection", noisy(true)?, 0.97);
    game.protected(
        "noise, and the stored answer stays",
        noisy(false)?,
        Guarantee::Gaussian { mu: 0.0 },
    );
    Ok(game)
}

fn on_program(lab: &mut Lab<'_>) -> Result<Vec<Game>, LabError> {
    let engine = lab.engine()?;
    if lab.answer("the comparison before and after an objection")?.is_none() {
        return Ok(Vec::new());
    }
    let month = engine.month()?;
    if engine.released.len() > 1 {
        month.release("--all", &engine.town)?;
    }
    let server = Server::start(month, 1)?;
    server.query(0, QUESTION, json!({}))?.answered()?;
    let mut before = view(&server)?;
    let world = format!("a partner compares {} responses before and after", before.len());
    let question = "How often does the partner's view change?";
    let mut game = Game::new(question, world, Measure::Share, before.len())
        .on(Layer::Policy)
        .asking(2 * before.len());
    let mut changes = |rounds: usize, act: &dyn Fn(usize) -> Result<(), LabError>| {
        let mut changed = 0;
        for round in 0..rounds {
            act(round)?;
            let after = view(&server)?;
            changed += usize::from(after != before);
            before = after;
        }
        Ok::<_, LabError>(Interval::of_share(float(changed), float(rounds)))
    };
    let control = changes(lab.rounds(3, 1), &|_| Ok(()))?;
    let objections = changes(lab.rounds(12, 3), &|round| object(&server, round))?;
    let paid = changes(lab.rounds(12, 1), &|_| {
        let sql = "SELECT COUNT(DISTINCT subscriber_id) FROM presence";
        server.query(0, sql, json!({ "fresh": true, "within": 5_000 }))?.answered().map(drop)
    });
    if let Err(LabError::Refused(_)) = paid {
        let control = "the control that shows that a partner's view can change";
        lab.leave_out(control, "the reserve pays for too few questions");
    } else {
        game.share("after a paid measurement", paid?, Wanted::AtLeast(lab.at_least(0.5, 0.000_5)));
    }
    game.share("after nothing", control, Wanted::Chance(0.0));
    game.share("after an objection or erasure", objections, Wanted::AtMost(0.0));
    Ok(vec![game])
}

/// Lets one more person of the first group object, in each of the three ways in turn.
fn object(server: &Server, round: usize) -> Result<(), LabError> {
    let id = |round: usize| Town::id(0, u32::try_from(round).unwrap_or_default(), 0) + "\n";
    let instance = &server.instance;
    match round % 3 {
        0 => instance.run(&["subject", "object"], &id(round)),
        1 => instance.run(&["subject", "erase"], &id(round)),
        _ => {
            let listed: String = (0..=round).map(id).collect();
            instance.write("../opt_out.csv", &format!("subscriber_id\n{listed}"))?;
            instance.run(&["ingest", "opt_out.csv", "--period", PERIOD], "")
        }
    }
    .map(drop)
}

/// Everything that the partner can get without a charge, except the time of day.
fn view(server: &Server) -> Result<Vec<(String, Vec<u8>)>, LabError> {
    let mut replies = vec![
        server.query(0, QUESTION, json!({}))?.answered()?,
        server.query(0, "SELECT dp_budget()", json!({}))?.answered()?,
        server.query(0, &format!("EXPLAIN PRIVACY {QUESTION}"), json!({}))?.answered()?,
        // The policy may refuse this accuracy, and then it must do so in the same words.
        server.query(0, &format!("SELECT dp_cost('{QUESTION}')"), json!({ "within": 50 }))?,
    ];
    let lists = ["/v1/tables?database=protected", "/v1/releases"].map(str::to_owned);
    for path in lists.into_iter().chain(server.files()?) {
        replies.push(server.get(&path)?.answered()?);
    }
    let undated = |head: &str| head.lines().filter(|it| !it.starts_with("date:")).collect();
    Ok(replies.into_iter().map(|it| (undated(&it.head), it.body)).collect())
}
