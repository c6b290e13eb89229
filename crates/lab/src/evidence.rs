//! Evidence for a data protection officer: the results of a run, with what theory allows and what was not shown.
//!
//! Every figure comes from the run or from the policy's caps. Source: governance §6.

mod sections;

use ledger::evidence::{Coverage, Evidence, Outcome, PrivacyLoss, ProductLoss, Subject, Wanted};
use privacy::{Budget, accounting, conversion};
use support::float;

use crate::engine::{Engine, Sheet, Source};
use crate::game::{Layer, Measure, Row};
use crate::guarantee::Guarantee;
use crate::interval::Interval;
use crate::report::{Played, Report};

/// What evidence says about the instance that it is for.
#[derive(Clone, Copy, Debug)]
pub struct Facts<'own> {
    /// The name of the instance.
    pub instance: &'own str,
    /// The policy and the program that were attacked.
    pub subject: Subject<'own>,
    /// Name and version of the program.
    pub program: &'own str,
    /// The first day on which the evidence is valid.
    pub issued: &'own str,
    /// The last such day.
    pub expires: &'own str,
    /// The smallest group that may be published.
    pub floor: u32,
    /// What a month may cost each person, and the δ at which its ε is stated.
    pub month: (Budget, f64),
    /// The same for twelve consecutive months.
    pub year: (Budget, f64),
    /// The price of each mechanism of the products of the most expensive month.
    pub products: &'own [Budget],
    /// Whether officers approve releases.
    pub is_approved: bool,
}

/// The sizes of household that are stated.
const HOUSEHOLDS: [u32; 3] = [1, 2, 4];

/// What no run shows.
const NOT_SHOWN: [&str; 7] = [
    "An attack that fails proves nothing. The guarantee rests on the proofs and on the program following them; attacks can \
     refute it, never confirm it.",
    "All people were simulated. Your own records, mappings, geography and releases were not examined, and neither was \
     whether your customer file links the SIMs of one person correctly.",
    "Only the games marked “under your policy” use your floor, budgets and tables, for one month with one day of records. \
     All others, among them those on stays, trips and several months, use the prices that they state. Attacks on the \
     program read counts of people only: not sums, quantiles or shares.",
    "The loss adds up over months without limit. It is larger for households, and for a person with several accounts. \
     Releases of other companies add to it.",
    "Facts about groups are not hidden: if most people of a kind do something, the statistics say so.",
    "The stopwatch runs on one machine, without TLS, in a small town. Response times are rounded up to steps of 250 ms. \
     With more records a count takes several steps; their number can depend on the records and is outside the guarantee.",
    "Insiders, stolen keys and a compromised computer are outside the guarantee. This document is not legal advice, and \
     not a certificate under any standard.",
];

impl Report {
    /// The evidence of this run against `engine`.
    #[must_use]
    pub fn evidence(&self, engine: &Engine, facts: Facts<'_>) -> Evidence {
        let results: Vec<Outcome> = self.attacks.iter().flat_map(outcomes).collect();
        let times = [(1, facts.month), (12, facts.year)];
        let losses = times.into_iter().flat_map(|it| HOUSEHOLDS.map(|people| loss(people, it)));
        let losses: Vec<PrivacyLoss> = losses.flatten().collect();
        let fewer = self.quick.then_some("This was a quick run: fewer rounds give wider limits.");
        let general = fewer.into_iter().chain(NOT_SHOWN).map(str::to_owned);
        let coverage = engine.released.iter().map(|it| coverage(engine, it));
        let coverage: Vec<Coverage> = coverage.filter(|it| it.intervals > 0).collect();
        Evidence {
            schema: Evidence::SCHEMA,
            instance: facts.instance.to_owned(),
            issued: facts.issued.to_owned(),
            expires: facts.expires.to_owned(),
            policy_hash: facts.subject.policy_hash.to_owned(),
            code_hash: facts.subject.code_hash.to_owned(),
            program: facts.program.to_owned(),
            seed: self.seed,
            quick: self.quick,
            summary: summary(
                &results,
                &self.scope(engine),
                [facts.month, facts.year].map(|it| Guarantee::of(it.0.rho)),
            ),
            sections: sections::all(facts, (&losses, &coverage), &results),
            not_shown: self.left_out.iter().cloned().chain(general).collect(),
            losses,
            products: product_loss(facts.products, facts.month.1),
            coverage,
            results,
        }
    }

    /// What a reader of the summary must know about how far this run went.
    fn scope(&self, engine: &Engine) -> String {
        let is_missed = |it: &String| engine.first(&Source::Product(it.clone())).is_none();
        let missed: Vec<String> = engine.policy.products().filter(is_missed).collect();
        let all = engine.policy.products().count();
        let mut text =
            format!("The attacks read {} of the policy's {all} products", all - missed.len());
        if !missed.is_empty() {
            text += &format!(", and NOT {}", missed.join(", "));
        }
        text + if self.quick {
            ". This was a quick run, which finds only large faults."
        } else {
            "."
        }
    }
}

fn outcomes(played: &Played) -> Vec<Outcome> {
    let of_game = |game: &crate::game::Game| {
        let outcome = |row: &Row| Outcome {
            attack: played.attack.to_owned(),
            against_program: game.layer != Layer::Mechanism,
            under_policy: game.layer == Layer::Policy,
            source: played.source.to_owned(),
            question: game.question.clone(),
            world: game.world.clone(),
            release: row.release.clone(),
            measure: game.measure.name().to_owned(),
            value: row.reached.value,
            low: row.reached.low,
            high: Some(row.reached.high).filter(|it| it.is_finite()),
            wanted: row.wanted,
            passed: row.verdict.is_good(),
            verdict: row.verdict.told().to_owned(),
            true_alarms_at_1_percent: row
                .curve
                .and_then(|it| Some(it.true_alarms_at_1_percent?.value)),
            true_alarms_at_01_percent: row
                .curve
                .and_then(|it| Some(it.true_alarms_at_01_percent?.value)),
            bound_at_1_percent: row.bounds.map(|it| it.true_alarms_at_1_percent),
            worst_target: row.curve.and_then(|it| Some(it.worst_target?.value)),
            queries: game.queries,
            answers: game.answers,
            seconds: played.seconds,
        };
        game.rows.iter().map(outcome).collect::<Vec<_>>()
    };
    played.games.iter().flat_map(of_game).collect()
}

/// The loss of `people` people together: (ε, δ) for one is (jε, δ·(1 + e^ε + … + e^((j − 1)ε))) for j, and μ is jμ.
///
/// None where δ reaches one, so that nothing is guaranteed.
/// Source: Vadhan 2017, Lemma 2.2 and its proof; Dong, Roth & Su 2022, Theorem 2.14.
fn loss(people: u32, (months, (budget, delta)): (u32, (Budget, f64))) -> Option<PrivacyLoss> {
    let epsilon = conversion::epsilon(budget, delta).ok()?;
    let delta = delta * (0..people).map(|it| (f64::from(it) * epsilon).exp()).sum::<f64>();
    let mu = f64::from(people) * (2.0 * crate::number::rho(budget.rho)).sqrt();
    let (epsilon, told_apart) = (f64::from(people) * epsilon, Guarantee::Gaussian { mu }.auc());
    // Both are rounded up, to the digits that are printed.
    let (epsilon, digit) = (rounded_up(epsilon), 10_f64.powf(delta.log10().floor() - 2.0));
    let delta = (delta / digit - 1e-9).ceil() * digit;
    (delta < 1.0).then_some(PrivacyLoss { people, months, epsilon, delta, told_apart })
}

/// What mechanisms with these prices cost together at `delta`; none if there is none.
fn product_loss(parts: &[Budget], delta: f64) -> Option<ProductLoss> {
    let whole = parts.iter().copied().reduce(Budget::saturating_add)?;
    Some(ProductLoss {
        rho: whole.rho.to_string(),
        delta,
        epsilon: rounded_up(conversion::epsilon(whole, delta).ok()?),
        epsilon_by_distribution: accounting::epsilon(parts.iter().copied(), delta).map(rounded_up),
    })
}

fn rounded_up(epsilon: f64) -> f64 {
    (100.0 * epsilon).ceil() / 100.0
}

fn coverage(engine: &Engine, (source, sheets): &(Source, Vec<Sheet>)) -> Coverage {
    let [contained, intervals] = engine.intervals(sheets);
    let Interval { low, high, .. } = Interval::of_share(float(contained), float(intervals));
    Coverage { release: source.name(), intervals, contained, low, high }
}

/// The strongest of these results against a protected release, its bound, and the same game without protection.
///
/// It is the one with the highest lower limit: the largest of many measured values would mostly be chance. A game whose
/// bound is chance, such as the stopwatch, says nothing about how much can be learned.
fn strongest<'all>(
    results: impl Iterator<Item = &'all Outcome> + Clone,
) -> Option<(&'all Outcome, f64, Option<&'all Outcome>)> {
    let measures = [Measure::ToldApart, Measure::GuessedRight].map(Measure::name);
    let coins = results.filter(|it| measures.contains(&it.measure.as_str()));
    let protected = coins.clone().filter_map(|it| match it.wanted {
        Wanted::AtMost(bound) if bound > 0.5 + 1e-9 => Some((it, bound)),
        _ => None,
    });
    let (best, bound) = protected.max_by(|one, other| one.0.low.total_cmp(&other.0.low))?;
    let mut same = coins.filter(|it| (&it.attack, &it.world) == (&best.attack, &best.world));
    Some((best, bound, same.find(|it| matches!(it.wanted, Wanted::AtLeast(_)))))
}

fn summary(results: &[Outcome], scope: &str, [month, year]: [Guarantee; 2]) -> String {
    let wrong = results.iter().filter(|it| !it.passed).count();
    let mut text = match wrong {
        0 => format!("All {} results are as they must be. {scope}", results.len()),
        _ => format!("{wrong} of {} results are NOT as they must be. {scope}", results.len()),
    };
    if let Some((best, _, naive)) = strongest(results.iter().filter(|it| it.under_policy)) {
        text += &format!(
            " In the strongest result against the program under this policy, the attacker is right \
             {} of the time (99.9 % limits: {} to {}; {} against {}). Guessing reaches 50 %{}.",
            percent(best.value),
            percent(best.low),
            percent(best.high.unwrap_or(1.0)),
            best.attack,
            best.release,
            naive.map_or_else(String::new, |it| format!(
                ", and unprotected counts give {}",
                percent(it.value)
            ))
        );
    }
    let estimated = results.iter().filter(|it| {
        it.measure == Measure::Estimated.name() && matches!(it.wanted, Wanted::AtMost(_))
    });
    if let Some(most) = estimated.filter_map(|it| it.high).reduce(f64::max) {
        text += &format!(
            " By the noise that was measured, a single published number gives at most {}; several give more.",
            percent(most)
        );
    }
    text + &format!(
        " Theory limits any attack on everything of one month together to {}, for one person; of twelve months, to {}.",
        percent(month.auc()),
        percent(year.auc())
    )
}

fn percent(share: f64) -> String {
    format!("{:.1} %", 100.0 * share)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A result under the policy that was 1 point uncertain, and has a bound.
    pub(super) fn result(attack: &str, measure: Measure, value: f64, bound: f64) -> Outcome {
        let mut game = crate::Game::new("", String::new(), measure, 1).on(Layer::Policy);
        let reached = Interval { value, low: value - 0.01, high: value + 0.01 };
        game.share("a release", reached, Wanted::AtMost(bound));
        let played = Played { attack: "", about: "", source: "", seconds: 0.0, games: vec![game] };
        Outcome { attack: attack.to_owned(), ..outcomes(&played).remove(0) }
    }

    #[test]
    fn the_summary_names_a_guess_that_was_made_and_counts_what_failed() {
        let results = [
            result("stopwatch", Measure::ToldApart, 0.7, 0.5),
            result("two-worlds", Measure::Estimated, 0.55, 0.56),
            result("pooled", Measure::ToldApart, 0.54, 0.588),
        ];
        let text =
            summary(&results, "", [Guarantee::of(Budget::USUAL.rho), Guarantee::of_price(0.6)]);
        for part in [
            "1 of 3 results are NOT",
            "right 54.0 % of the time (99.9 % limits: 53.0 % to 55.0 %; pooled",
            "a single published number gives at most 56.0 %",
            "together to 58.8 %, for one person; of twelve months, to 78.1 %",
        ] {
            assert!(text.contains(part), "{part}: {text}");
        }
    }

    /// dp-accounting gives 0.98223 for the discrete noise, and OpenDP's conversion 1.03524 (`privacy::accounting`).
    #[test]
    fn the_products_have_both_bounds() {
        let price = |rho: &str| Budget { rho: rho.parse().unwrap(), ..Budget::ZERO };
        let parts = ["0.0075", "0.0025", "0.0035", "0.0015", "0.001"].map(price);
        let found = product_loss(&parts, 1e-9).unwrap();
        let figures =
            format!("{} {} {:?}", found.rho, found.epsilon, found.epsilon_by_distribution);
        assert_eq!(figures, "0.016 1.04 Some(1.0)");
        assert_eq!(product_loss(&[], 1e-9), None);
    }

    #[test]
    fn a_household_loses_as_much_as_its_people_together() {
        let month = (1, (Budget::USUAL, 1.1e-9));
        // By hand from ε = 1.886: δ·(1 + 6.59 + 43.5 + 286.5), and Φ(j·√0.05).
        for (people, epsilon, delta, told_apart) in
            [(1, 1.89, 1.1e-9, 0.5885), (2, 3.78, 8.35e-9, 0.6726), (4, 7.55, 3.71e-7, 0.8145)]
        {
            let found = loss(people, month).unwrap();
            assert!((found.epsilon - epsilon).abs() < 0.021, "{found:?}");
            assert!((found.delta / delta - 1.0).abs() < 0.02, "{found:?}");
            assert!((found.told_apart - told_apart).abs() < 1e-4, "{found:?}");
        }
        let year = Budget { rho: "0.6".parse().unwrap(), delta: "1.2e-9".parse().unwrap() };
        assert_eq!(loss(4, (12, (year, 2.2e-9))), None, "e^21.5 times δ is above one");
    }
}
