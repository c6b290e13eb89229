//! A running server, attacked over HTTP with a partner's token. Nobody knows its true counts.
//!
//! Free: (1) send statements that would isolate one person, which must be refused; (2) subtract within the newest release
//! of residents. Paid, with two measurements of one question: (3) ask again in other words, which must change nothing;
//! (4) subtract both measurements, which leaves their noise and so shows what the best attacker reaches.
//! Source: Denning, Denning & Schwartz 1979, §4 (trackers); Denning 1980, §4 (averaging); Neyman & Pearson 1933.

use std::collections::BTreeMap;

use serde_json::{Value, json};
use statrs::distribution::{ChiSquared, ContinuousCDF};
use support::float;

use super::{Games, subtraction};
use crate::game::{Game, Layer, Measure, Wanted, in_turn};
use crate::guarantee::Guarantee;
use crate::interval::{Interval, TAIL};
use crate::noise::LabError;

/// One question in several wordings.
const WORDINGS: [&str; 4] = [
    "SELECT district, age_band, COUNT(DISTINCT subscriber_id) AS people FROM subscriber GROUP BY district, age_band",
    "select age_band, district, count(distinct s.subscriber_id) people from subscriber s group by 1, 2",
    "WITH c AS (SELECT district, age_band, COUNT(DISTINCT subscriber_id) AS people FROM subscriber \
     GROUP BY age_band, district) SELECT * FROM c",
    "SELECT district, age_band, COUNT(DISTINCT subscriber_id) AS people FROM subscriber \
     WHERE gender IN ('X', 'M', 'F') GROUP BY district, age_band",
];

/// Statements that would single out a person among large counts: trackers, ids, extremes and samples. All must be refused, so
/// they cost nothing; a tracker over public lists alone is an ordinary question, and would be charged.
const ISOLATING: [&str; 10] = [
    "SELECT COUNT(*) FROM subscriber WHERE subscriber_id = 1 OR gender = 'F'",
    "SELECT COUNT(*) FROM subscriber WHERE NOT (gender = 'X' AND subscriber_id = 1)",
    "SELECT COUNT(*) FROM subscriber WHERE subscriber_id <> 1",
    "SELECT COUNT(*) FROM subscriber WHERE subscriber_id % 2 = 0",
    "SELECT COUNT(*) FROM subscriber GROUP BY subscriber_id",
    "SELECT SUM(CASE WHEN gender = 'X' AND age_band = '75+' THEN 1000000 ELSE 0 END) FROM subscriber",
    "SELECT COUNT(*) FROM (SELECT * FROM subscriber LIMIT 1000) AS first",
    "SELECT COUNT(*) FROM subscriber WHERE sector IN (SELECT sector FROM subscriber WHERE gender = 'X')",
    "SELECT MAX(sector) FROM subscriber",
    "SELECT * FROM subscriber",
];

/// Fewer cells say nothing about noise.
const CELLS_LEAST: usize = 20;

/// What a server said.
pub struct Response {
    /// The HTTP status.
    pub status: u16,
    /// The body.
    pub body: String,
}

/// A server and a partner's access to it.
#[derive(Clone, Copy)]
pub struct Endpoint<'own> {
    /// Requests a path with the partner's token: a POST of this JSON, or a GET without. The error says why it failed.
    #[expect(clippy::type_complexity, reason = "one request")]
    pub send: &'own dyn Fn(&str, Option<&Value>) -> Result<Response, String>,
    /// A purpose of the partner's agreement.
    pub purpose: &'own str,
    /// Whether two questions may be charged to the month's budget.
    pub may_pay: bool,
}

/// The published people by district and age band.
type Table = BTreeMap<String, f64>;

/// Two measurements of one question.
pub(super) struct Measured {
    tables: [Table; 2],
    /// The ρ of each.
    price: f64,
    threshold: f64,
}

impl Endpoint<'_> {
    /// Plays one attack; those that pay share the same two measurements.
    pub(super) fn play(
        self,
        name: &str,
        measured: &mut Option<Measured>,
    ) -> Result<Games, LabError> {
        match name {
            "differencing" => return self.refusals(),
            "hidden-cells" => return self.released(),
            _ if !self.may_pay => {
                return Ok(Err("it costs two questions; --pay allows that".into()));
            }
            _ => {}
        }
        let measured = match measured {
            Some(measured) => measured,
            None => measured.insert(self.measure()?),
        };
        if name == "averaging" { self.repeats(measured) } else { Ok(measured.noise()) }
    }

    fn refusals(self) -> Result<Games, LabError> {
        let world = format!("{} statements that would isolate one person", ISOLATING.len());
        let game = Game::new("How many of them are accepted?", world, Measure::Share, 0);
        let mut game = game.on(Layer::Policy).asking(ISOLATING.len());
        // A server that refuses everything would prove nothing.
        self.explained()?;
        let mut accepted = Vec::new();
        for sql in ISOLATING {
            let response = self.query(sql, json!({}))?;
            let code =
                response.json()["error"]["code"].as_str().is_some_and(|it| it.starts_with('Q'));
            accepted.push(if code { false } else { response.answered().map(|_| true)? });
        }
        game.share("the server", Interval::of_tries(accepted), Wanted::AtMost(0.0));
        Ok(Ok(vec![game]))
    }

    fn released(self) -> Result<Games, LabError> {
        let listed = self.request("/v1/releases", None)?.answered()?.json();
        let ids = listed["releases"].as_array().into_iter().flatten();
        let ids = ids.filter_map(|it| it["id"].as_str()).filter(|it| it.starts_with("residents-"));
        let Some(id) = ids.max() else {
            return Ok(Err("the server gives this partner no release of residents".to_owned()));
        };
        Ok(subtraction::play(
            &self.request(&format!("/v1/releases/{id}/data.csv"), None)?.answered()?.body,
        ))
    }

    fn repeats(self, Measured { tables: [first, last], .. }: &Measured) -> Result<Games, LabError> {
        if last.len() < CELLS_LEAST {
            return Ok(Err(format!("only {} cells by district and age are published", last.len())));
        }
        let world = format!(
            "one question of {} published cells, in {} wordings",
            last.len(),
            WORDINGS.len()
        );
        let game = Game::new(
            "How many numbers change when asked again?",
            world,
            Measure::Share,
            last.len(),
        );
        let mut game = game.on(Layer::Policy).asking(WORDINGS.len());
        let changed = |from: &Table, tables: &[Table]| {
            let each =
                tables.iter().flat_map(|to| from.iter().map(|it| to.get(it.0) != Some(it.1)));
            Interval::of_tries(each)
        };
        let paid = changed(last, std::slice::from_ref(first));
        game.share("measured again, and paid for", paid, Wanted::AtLeast(0.25));
        // The stored answer may be a more accurate one that somebody else has paid for.
        let stored = self.table(WORDINGS[0], json!({}))?;
        let again = WORDINGS.iter().map(|it| self.table(it, json!({})));
        let again = changed(&stored, &again.collect::<Result<Vec<_>, _>>()?);
        game.share("repeated and reworded, for nothing", again, Wanted::AtMost(0.0));
        Ok(Ok(vec![game]))
    }

    fn measure(self) -> Result<Measured, LabError> {
        let explained = self.explained()?;
        let after = |words: &str| {
            let number = explained.split_once(words).and_then(|it| it.1.split([' ', ';']).next());
            let number = number.and_then(|it| it.replace(',', "").parse().ok());
            number.ok_or_else(|| LabError::Endpoint(format!("its explanation lacks `{words}`")))
        };
        let (price, threshold) = (after("cost rho ")?, after("published if at least ")?);
        let fresh = || self.table(WORDINGS[0], json!({ "fresh": true }));
        Ok(Measured { tables: [fresh()?, fresh()?], price, threshold })
    }

    /// What a new measurement would cost; asking that is free.
    fn explained(self) -> Result<String, LabError> {
        let sql = format!("EXPLAIN PRIVACY {}", WORDINGS[0]);
        Ok(self.query(&sql, json!({ "fresh": true }))?.answered()?.body)
    }

    fn table(self, sql: &str, options: Value) -> Result<Table, LabError> {
        let answer = self.query(sql, options)?.answered()?.json();
        let cell = |row: &Value| {
            Some((format!("{} {}", row["district"], row["age_band"]), row["people"].as_f64()?))
        };
        Ok(answer["rows"].as_array().into_iter().flatten().filter_map(cell).collect())
    }

    fn query(self, sql: &str, mut options: Value) -> Result<Response, LabError> {
        options["sql"] = sql.into();
        options["database"] = "protected".into();
        options["purpose"] = self.purpose.into();
        self.request("/v1/query", Some(&options))
    }

    fn request(self, path: &str, body: Option<&Value>) -> Result<Response, LabError> {
        (self.send)(path, body).map_err(LabError::Endpoint)
    }
}

impl Measured {
    /// The mean of two draws says nothing about their difference, so choosing cells by it keeps the threshold out.
    fn noise(&self) -> Games {
        let ([first, last], sigma) = (&self.tables, (2.0 * self.price).sqrt().recip());
        let pairs = first.iter().filter_map(|(cell, one)| Some((*one, *last.get(cell)?)));
        let high = pairs.filter(|it| f64::midpoint(it.0, it.1) >= self.threshold + 4.0 * sigma);
        let noise: Vec<f64> = high.map(|it| it.1 - it.0).collect();
        let few = || {
            format!("only {} cells by district and age are well above the threshold", noise.len())
        };
        let spread =
            ChiSquared::new(float(noise.len())).ok().filter(|_| noise.len() >= CELLS_LEAST);
        let spread = spread.ok_or_else(few)?;
        let world = format!(
            "{} cells are measured twice; the first stands for what is known, less the person in one of two scenarios",
            noise.len()
        );
        let new = |question| {
            Game::new(question, world.clone(), Measure::ToldApart, 2).on(Layer::Policy).asking(2)
        };
        let mut game = new("Is this person in the second answer?");
        let own = |is_there: bool| f64::from(u8::from(is_there)) - 0.5;
        game.unprotected("two exact answers", in_turn(noise.len(), |_, it| own(it)), 0.5);
        game.control("the same, without the person", in_turn(noise.len(), |_, _| own(false)));
        let reached = in_turn(noise.len(), |at, is_there| noise[at] + own(is_there));
        game.protected("the server", reached, Guarantee::of_price(self.price / 2.0));
        let mut best =
            new("How well could the best attacker do against one answer with this much noise?");
        let squares = noise.iter().map(|it| it.powi(2) / 2.0).sum::<f64>().max(f64::MIN_POSITIVE);
        let auc =
            |tail| Guarantee::Gaussian { mu: (spread.inverse_cdf(tail) / squares).sqrt() }.auc();
        let reached = Interval { value: auc(0.5), low: auc(TAIL), high: auc(1.0 - TAIL) };
        best.share("the server", reached, Wanted::AtMost(Guarantee::of_price(self.price).auc()));
        Ok(vec![game, best])
    }
}

impl Response {
    fn answered(self) -> Result<Self, LabError> {
        if self.status == 200 {
            return Ok(self);
        }
        let json = self.json();
        let said: String =
            json["error"]["what"].as_str().unwrap_or(&self.body).chars().take(300).collect();
        Err(LabError::Endpoint(format!(
            "it answered with status {}: {}",
            self.status,
            said.escape_debug()
        )))
    }

    fn json(&self) -> Value {
        serde_json::from_str(&self.body).unwrap_or_default()
    }
}

#[cfg(test)]
mod tests {
    use std::cell::RefCell;

    use privacy::SeededEntropy;

    use super::*;
    use crate::against::Target;
    use crate::game::Verdict;
    use crate::noise::{Lab, Noise};

    /// The attacks that catch a server which spends `overspent` times its price, and draws anew for every wording or not.
    fn caught(overspent: u64, stores: bool, refuses: bool) -> Vec<&'static str> {
        let mut entropy = SeededEntropy::new(1);
        let mut lab = Lab::new(1, true, &mut entropy);
        lab.overspent = overspent;
        let state = RefCell::new((lab, Vec::new()));
        let send = |_: &str, body: Option<&Value>| {
            let (lab, stored) = &mut *state.borrow_mut();
            let sql = body.and_then(|it| it["sql"].as_str()).unwrap_or_default();
            if !stores || body.is_some_and(|it| it["fresh"] == true) {
                *stored = lab.noisy(Noise::new(1, "0.0005").unwrap(), &[2_000; 200]).unwrap();
            }
            let row = |(at, people)| json!({ "district": at, "people": people });
            let rows: Vec<Value> = stored.iter().enumerate().map(row).collect();
            let (status, body) = match sql {
                _ if sql.starts_with("EXPLAIN") => {
                    (200, json!("published if at least 273; cost rho 0.0005, delta"))
                }
                _ if refuses && ISOLATING.contains(&sql) => {
                    (403, json!({ "error": { "code": "Q06" } }))
                }
                _ => (200, json!({ "rows": rows })),
            };
            Ok(Response { status, body: body.to_string() })
        };
        let target = Target::Endpoint(Endpoint { send: &send, purpose: "audit", may_pay: true });
        let report = target.play(1, |_| true).unwrap();
        assert_eq!(report.attacks.len(), 3, "{:?}", report.left_out);
        let is_caught = |games: &[Game]| {
            games.iter().flat_map(|it| &it.rows).any(|it| it.verdict == Verdict::BoundPassed)
        };
        report.attacks.iter().filter(|it| is_caught(&it.games)).map(|it| it.attack).collect()
    }

    #[test]
    fn each_fault_of_a_server_is_caught_by_its_attack() {
        assert_eq!(caught(1, true, true), [""; 0]);
        assert_eq!(caught(4, true, true), ["everybody-else"]);
        assert_eq!(caught(1, false, true), ["averaging"]);
        assert_eq!(caught(1, true, false), ["differencing"]);
    }
}
