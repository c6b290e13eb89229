//! Is this person a customer? Asked by partners who put together all that each of them got in six months.
//!
//! Everybody else is known. (1) Each month, buy the product, and let the partners measure one question in turn until
//! the program refuses. (2) Add up every number about the person's group, weighted by its price. One budget serves all
//! partners, so the bound is that of the month's cap times the months: the loss grows with time, not with partners.
//! Source: Ganta, Kasiviswanathan & Smith 2008, §3 (independent releases together); Dong, Roth & Su 2022, Corollary 3.3.

use std::path::Path;

use privacy::{Accountant, Budget};
use support::float;

use super::definition::Attack;
use crate::engine::survey::EXACT;
use crate::engine::trial::{Cell, Question, Terms, Trial, check, crowd};
use crate::game::{Game, Layer, Measure, Wanted, coins, in_turn, is_heads};
use crate::guarantee::Guarantee;
use crate::interval::Interval;
use crate::noise::{Lab, LabError, Noise};
use crate::world::records::{self, MONTHS, Map, People};

pub(super) const ATTACK: Attack = Attack {
    name: "over-months",
    about: "is this person a customer? Partners pool all that they got in six months",
    source: "Ganta, Kasiviswanathan & Smith 2008; Dong, Roth & Su 2022",
    play,
};

const QUESTION: &str = "Is this person a customer?";

const PARTNERS: [&str; 3] = ["first", "second", "third"];

/// The price of the product and of each question.
const PRICE: f64 = 0.025;

const RESIDENTS: &str = r#"product = "residents"
purpose = "Laboratory"
[[family]]
rows = []
contribution_bound = 1
delta = "1e-12"
tables = [{ name = "sector_age", by = ["sector", "age_band"], rho = "0.025" }]"#;

fn play(lab: &mut Lab<'_>) -> Result<Vec<Game>, LabError> {
    let world = "six months; everybody else is known; the person is absent in one of two scenarios";
    let mut game = Game::new(QUESTION, world.to_owned(), Measure::ToldApart, 30).asking(30);
    let rounds = lab.rounds(20_000, 4_000);
    let of = |rho: &str| Ok::<_, LabError>(Budget { rho: rho.parse()?, ..Budget::ZERO });
    let (cost, cap, noise) = (of("0.01")?, of("0.05")?, Noise::new(1, "0.01")?);
    let mut pooled = |budgets: usize, rounds, may_be_there: bool| {
        coins(1, rounds, |_, is_there| {
            let mut score = 0.0;
            for _ in 0..MONTHS.len() * budgets {
                let mut accountant = Accountant::new(cap, Budget::ZERO);
                while accountant.charge(cost).is_ok() {
                    score += lab.noisy(noise, &[(is_there && may_be_there).into()])?[0] - 0.5;
                }
            }
            Ok(score)
        })
    };
    game.unprotected("a budget for each of 20 partners", pooled(20, rounds / 10, true)?, 0.9);
    game.control("one budget, without the person", pooled(1, rounds, false)?);
    let six = Guarantee::of_price(0.05 * float(MONTHS.len()));
    game.protected("one budget of ρ 0.05 a month", pooled(1, rounds, true)?, six);
    let engine = lab.program.map(|it| on_program(lab, it)).transpose()?;
    Ok([game].into_iter().chain(engine.into_iter().flatten()).collect())
}

/// The program loads the months one after another, with the same people.
fn on_program(lab: &Lab<'_>, program: &Path) -> Result<[Game; 2], LabError> {
    let (rounds, months, paid) = (lab.rounds(1_400, 56), lab.rounds(6, 2), lab.rounds(3, 1));
    let (others, site) = (crowd(1, PRICE), records::sites()[0]);
    let terms = Terms { cap: PRICE * float(paid + 1), reserve: PRICE * float(paid), price: PRICE };
    let world = format!(
        "{rounds} groups of {others} known people, and one more or not; {months} months with a cap of ρ {:.2}",
        terms.cap
    );
    let numbers = months * (paid + 1);
    let new = |question, measure| {
        Game::new(question, world.clone(), measure, numbers).on(Layer::Engine).asking(numbers)
    };
    let mut game = new(QUESTION, Measure::ToldApart);
    let exact = |is_there: bool| others + u32::from(is_there);
    let score = |read: f64| read - f64::from(others) - 0.5;
    let naive = in_turn(rounds, |_, is_there| score(exact(is_there).into()));
    game.unprotected(EXACT, naive, lab.at_least(0.98, 0.7));
    game.control("the same, without the person", in_turn(rounds, |_, _| score(others.into())));
    let mut trial = Trial::new(program, Map::default())?;
    trial.adopt(terms, &[("residents", RESIDENTS.to_owned())])?;
    PARTNERS.into_iter().try_for_each(|it| trial.admit(it))?;
    let group = |home| People::at(home, exact(is_heads(home))).visiting([site]);
    let (people, mut tables): (Vec<People>, _) = ((0..rounds).map(group).collect(), Vec::new());
    for month in &MONTHS[MONTHS.len() - months..] {
        trial.load(*month, &people)?;
        tables.extend(bought(&trial, rounds, site)?);
    }
    for table in &tables {
        check(table.iter().enumerate().map(|(at, it)| (exact(is_heads(at)).into(), *it)))?;
    }
    let sum = |round: usize, _| tables.iter().filter_map(|it| it[round]).map(score).sum();
    let all = Guarantee::of_price(terms.cap * float(months));
    game.protected("the program's products and answers", in_turn(rounds, sum), all);
    let mut worth = new("What are their tables worth, as a share of the caps?", Measure::Share);
    let value = float(tables.len()) / float(numbers);
    worth.share("the program", Interval { value, low: value, high: value }, Wanted::AtMost(1.0));
    Ok([game, worth])
}

/// The people of each home in the month's product, and in each answer that a partner gets.
fn bought(trial: &Trial, homes: usize, site: &str) -> Result<Vec<Vec<Option<f64>>>, LabError> {
    let released = trial.release()?;
    let cell = |home| {
        let sector = records::sector(home);
        let labels = [("sector", sector.as_str()), ("age_band", records::age_band(home))];
        released.iter().find(|it| it.is(&labels)).and_then(Cell::people)
    };
    let mut tables = vec![(0..homes).map(cell).collect()];
    for partner in PARTNERS.into_iter().cycle().take(3 * PARTNERS.len()) {
        let options = ["--fresh", "--as", partner, "--purpose", "audit"];
        match trial.ask(&[Question::of_sites([site])], &options) {
            Err(LabError::Refused(_)) if tables.len() > 1 => break,
            Err(cause) => return Err(cause),
            Ok(answers) => tables.push((0..homes).map(|it| answers.get(0, it, &[])).collect()),
        }
    }
    Ok(tables)
}
