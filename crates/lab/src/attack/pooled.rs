//! Is this person in the month's data? Asked by partners who put together all that each of them gets.
//!
//! (1) The month's products are released. (2) Three partners, each allowed the whole reserve, measure one question again
//! in turn until all are refused, and reword it in the hope of new noise for nothing. (3) They add up every distinct
//! number about a person's group, weighted by its price. The bound is that of those products and the reserve. (4) The noise of
//! the answers shows what they are worth together, whatever the program says that it charged.
//! Source: Denning 1980, §4 (averaging); Ganta, Kasiviswanathan & Smith 2008, §3 (independent releases together).

use privacy::Budget;
use serde_json::json;
use support::float;

use super::definition::Attack;
use crate::curve::{Curve, Guess};
use crate::engine::{Engine, PARTNERS, QUESTION, Server, Sheet, Source};
use crate::game::{Game, Layer, Measure, Wanted, of_others};
use crate::guarantee::Guarantee;
use crate::interval::{Interval, TAIL, chi_squared};
use crate::noise::{Lab, LabError};
use crate::number::rho;

pub(super) const ATTACK: Attack = Attack {
    name: "pooled",
    about: "is this person in the month's data? Partners pool all products and answers",
    source: "Denning 1980; Ganta, Kasiviswanathan & Smith 2008",
    play,
};

/// The same question in other words.
const WORDINGS: [&str; PARTNERS] = [
    "select age_band, sector, count(distinct s.subscriber_id) people from subscriber s group by 1, 2",
    "WITH c AS (SELECT sector, age_band, COUNT(DISTINCT subscriber_id) AS people FROM subscriber \
     GROUP BY age_band, sector) SELECT * FROM c",
    "SELECT sector, age_band, COUNT(DISTINCT subscriber_id) AS people FROM subscriber \
     WHERE gender IN ('X', 'M', 'F') GROUP BY sector, age_band",
];

/// The most turns: ten times what the default reserve pays for.
const TURNS_MOST: usize = 90;

fn play(lab: &mut Lab<'_>) -> Result<Vec<Game>, LabError> {
    let engine = lab.engine()?;
    let (town, month) = (&engine.town, engine.month()?);
    let has_products = engine.released.iter().any(|it| it.0 != Source::Question);
    let mut sheets = if has_products { month.release("--all", town)? } else { Vec::new() };
    let products = sheets.len();
    let mut games = Vec::new();
    if let Some(one) = lab.answer("the pooling of answers")? {
        sheets.extend(answers(engine, &Server::start(month, PARTNERS)?, one)?);
        let answers = &sheets[products..];
        let world = format!("{PARTNERS} partners measure and reword one question in turn");
        let question = "What are their distinct answers worth, as a share of the month's reserve?";
        let mut game = Game::new(question, world, Measure::Share, answers.len())
            .on(Layer::Policy)
            .asking(answers.len());
        // The price is exact, but the program's own word; the noise is independent, but measured.
        let paid = answers.iter().fold(Budget::ZERO, |sum, it| sum.saturating_add(it.cost));
        let value = rho(paid.rho) / rho(engine.policy.reserve);
        let by_price = Interval { value, low: value, high: value };
        game.share("the server, by their price", by_price, Wanted::AtMost(1.0));
        game.share("the server, by their noise", worth(engine, answers), Wanted::AtMost(1.0));
        games.push(game);
    }
    let mut pooled: Vec<Option<Guess>> = vec![None; town.groups.len()];
    for sheet in &sheets {
        for guess in town.guesses(&sheet.own) {
            let own = pooled[guess.target].get_or_insert(Guess { score: 0.0, ..guess });
            own.score += guess.score * rho(sheet.cost.rho);
        }
    }
    let world = format!(
        "{products} products and {} answers of one month; everybody else is known",
        sheets.len() - products
    );
    let question = "Is this person in the month's data?";
    let mut game = Game::new(question, world, Measure::ToldApart, sheets.len())
        .on(Layer::Policy)
        .asking(sheets.len());
    game.unprotected("exact counts, none under 50", town.unprotected(), 0.7);
    let guesses: Vec<Guess> = pooled.into_iter().flatten().collect();
    game.control(
        "the same, about other people",
        of_others(&town.guesses(&town.exact()), &mut lab.rng(ATTACK.name)),
    );
    let prices = sheets[..products].iter().map(|it| it.cost);
    let reserve = Budget { rho: engine.policy.reserve, ..Budget::ZERO };
    let most = prices.fold(reserve, Budget::saturating_add).rho.min(engine.policy.cap);
    game.protected(
        &format!("{products} products and all answers"),
        Curve::of(&guesses),
        Guarantee::of(most),
    );
    games.push(game);
    Ok(games)
}

/// What answers are worth as a share of the reserve: ρ = 1/2σ² each, by the noise that they have and not by what they cost.
fn worth(engine: &Engine, answers: &[Sheet]) -> Interval {
    let exact = engine.town.exact();
    let cells = answers.iter().flat_map(|it| it.own.iter().zip(&exact));
    let errors: Vec<f64> = cells.filter_map(|(read, exact)| Some((*read)? - (*exact)?)).collect();
    let squares = errors.iter().map(|it| it * it).sum::<f64>().max(1.0);
    let [value, low, high] = [0.5, TAIL, 1.0 - TAIL].map(|tail| {
        let variance = squares / chi_squared(float(errors.len().max(1)), tail);
        float(answers.len()) / (2.0 * variance) / rho(engine.policy.reserve)
    });
    Interval { value, low, high }
}

/// Every distinct answer that the partners get; each is worth as much as `one`.
fn answers(engine: &Engine, server: &Server, one: &Sheet) -> Result<Vec<Sheet>, LabError> {
    let (mut answers, mut refused) = (Vec::<Sheet>::new(), 0);
    for partner in (0..PARTNERS).cycle().take(TURNS_MOST) {
        let measured = server.query(partner, QUESTION, json!({ "fresh": true }))?;
        refused = if measured.is_over_budget() { refused + 1 } else { 0 };
        let reworded = server.query((partner + 1) % PARTNERS, WORDINGS[partner], json!({}))?;
        for reply in [measured, reworded].into_iter().filter(|it| !it.is_over_budget()) {
            let sheet = Sheet::of_rows(one.cost, &reply.answered()?.json()["rows"], &engine.town);
            if answers.iter().all(|it| it.own != sheet.own) {
                answers.push(sheet);
            }
        }
        if refused == PARTNERS {
            break;
        }
    }
    Ok(answers)
}
