//! Different sets of rows never share an answer: not as it is, nor in part, extended or topped up.
//!
//! A seeded walk changes one thing of a question at a time, since near misses are what reuse gets wrong. The model knows
//! nothing of plans: a question is a set of values for each column, and a further condition.

use std::collections::{BTreeMap, BTreeSet};

use fastrand::Rng;
use privacy::Budget;
use publication::Manifest;
use publication::dimension::Dimension;
use query::view::{self, Meaning, ViewSpec};

use super::towns::TOWNS;
use super::world::Operator;

/// Conditions that no set of values of a column states.
const FURTHER: [&str; 5] = [
    "true",
    "v.subscriber_id IN (SELECT subscriber_id FROM visit WHERE site = 'bbc.co.uk')",
    "v.subscriber_id NOT IN (SELECT subscriber_id FROM visit WHERE site = 'bbc.co.uk')",
    "v.subscriber_id IN (SELECT subscriber_id FROM visit WHERE site = 'bbc.co.uk' AND day = '2026-11-01')",
    "v.subscriber_id IN (SELECT subscriber_id FROM visit WHERE site = 'bbc.co.uk' OR hour = 5)",
];

#[derive(Clone, Debug, Default)]
struct Question {
    /// The value that a column must have.
    filters: BTreeMap<&'static str, String>,
    further: usize,
    by: Option<&'static str>,
    has_rows: bool,
}

impl Question {
    fn sql(&self, view: &str) -> String {
        let filters = self.filters.iter().map(|(column, value)| format!("v.{column} = '{value}'"));
        let conditions: Vec<String> = filters.chain([FURTHER[self.further].to_owned()]).collect();
        let rows = if self.has_rows && view != "stay_site" { ", COUNT(*)" } else { "" };
        let by = self.by.map_or_default(|it| format!(" GROUP BY {it}"));
        format!(
            "SELECT COUNT(DISTINCT subscriber_id){rows} FROM {view} v WHERE {}{by}",
            conditions.join(" AND ")
        )
    }

    /// Whether the rows of another question are those of this one, or of one of its groups.
    fn has_the_rows_of(&self, other: &Self) -> bool {
        let mut filters = other.filters.clone();
        filters.retain(|it, _| self.by != Some(it) || self.filters.contains_key(it));
        (self.further, &self.filters) == (other.further, &filters)
    }
}

/// The columns of a view, each with two of its values.
fn columns(view: &ViewSpec, operator: &Operator) -> Vec<(&'static str, Vec<String>)> {
    let mut seen = BTreeSet::new();
    let values = |name: &str, dimension| {
        let sql =
            format!("SELECT COUNT(DISTINCT subscriber_id) FROM {} GROUP BY {name}", view.name);
        let decision = operator.in_session(|it| it.decide(&sql).unwrap());
        let labels = decision.plans().next().unwrap().codes.list(dimension).labels().to_vec();
        labels.into_iter().filter(|it| !it.is_empty()).take(2).collect::<Vec<String>>()
    };
    let all = view.columns.iter().filter_map(|it| match it.meaning {
        // A type of day is a set of days.
        Meaning::Bin(own) if own != Dimension::DayType && seen.insert(own) => {
            Some((it.name, values(it.name, own)))
        }
        _ => None,
    });
    all.filter(|it| it.1.len() == 2).collect()
}

/// Walks over a view; returns the kinds of reuse that occurred.
fn walk(view: &ViewSpec, steps: usize, random: &mut Rng) -> BTreeSet<&'static str> {
    let mut operator = Operator::copy(&TOWNS.instance);
    let mut columns = columns(view, &operator);
    // The day, and one other column: two others may lie within each other.
    random.shuffle(&mut columns);
    let other = columns.iter().find(|it| it.0 != "day").unwrap().0;
    columns.retain(|it| it.0 == "day" || it.0 == other);
    let (mut question, mut price, mut kinds) = (Question::default(), 1, BTreeSet::new());
    let mut measured = BTreeMap::<String, Question>::new();
    for _ in 0..steps {
        let (column, values) = random.choice(&columns).unwrap();
        match random.usize(..8) {
            0..=2 => drop(question.filters.insert(column, random.choice(values).unwrap().clone())),
            3 => drop(question.filters.remove(column)),
            4 => question.by = question.by.xor(Some(column)),
            5 => question.further = random.usize(..FURTHER.len()),
            6 => question.has_rows ^= true,
            _ => price += 1,
        }
        operator.policy.questions.rho = format!("0.{:04}", 5 * price).parse().unwrap();
        let sql = question.sql(view.name);
        let answer = operator.in_session(|it| it.answer(&it.decide(&sql)?));
        for paid in answer.unwrap_or_else(|cause| panic!("{sql}: {cause}")).paid {
            let path = operator.instance.answers_dir().join(&paid.id).join("manifest.json");
            let manifest: Manifest = serde_json::from_slice(&std::fs::read(path).unwrap()).unwrap();
            let stored = (paid.charged == Budget::ZERO).then(|| paid.id.clone());
            let mut own = question.clone();
            // A condition on an attribute of people is measured with a cell for each value.
            if view.name == "subscriber"
                && !manifest.facts().code_lists().is_empty()
                && own.filters.remove(other).is_some()
            {
                own.by = Some(other);
            }
            for (kind, id) in [
                ("stored", stored),
                ("extended", manifest.extends),
                ("topped up", manifest.tops_up),
            ] {
                let Some(earlier) = id.map(|it| &measured[&it]) else { continue };
                assert!(
                    earlier.has_the_rows_of(&question),
                    "{kind}: {sql}\nfrom {}",
                    earlier.sql(view.name)
                );
                kinds.insert(if earlier.filters == question.filters { kind } else { "in part" });
                own.clone_from(earlier);
            }
            measured.entry(paid.id).or_insert(own);
        }
    }
    kinds
}

fn check(rounds: u64) {
    let walks = (0..rounds).flat_map(|seed| {
        let mut random = Rng::with_seed(seed);
        view::ALL.map(|view| walk(view, 16, &mut random))
    });
    let kinds: BTreeSet<_> = walks.flatten().collect();
    assert_eq!(kinds, ["extended", "in part", "stored", "topped up"].into());
}

#[test]
fn different_rows_never_share_an_answer() {
    check(1);
}

#[test]
#[ignore = "slow: forty walks over each view"]
fn different_rows_never_share_an_answer_in_many_walks() {
    check(40);
}

#[test]
fn no_view_answers_one_day_with_another_or_with_the_month() {
    let operator = Operator::copy(&TOWNS.instance);
    for view in view::ALL.into_iter().filter(|it| it.columns.iter().any(|it| it.name == "day")) {
        let ids = ["day = '2026-11-01'", "day = '2026-11-03'", "true", "day > '2026-11-02'"].map(
            |days| {
                let sql =
                    format!("SELECT COUNT(DISTINCT subscriber_id) FROM {} WHERE {days}", view.name);
                operator.in_session(|it| {
                    it.answer(&it.decide(&sql).unwrap()).unwrap().paid.remove(0).id
                })
            },
        );
        assert!(BTreeSet::from_iter(&ids).len() == 3 && ids[1] == ids[3], "{}: {ids:?}", view.name);
    }
}
