//! What a change of the policy means for people: its limits first, in old and new values, and then every other value.

use std::fmt;

use ledger::{Limits, Record};
use privacy::{Budget, conversion};
use serde::Serialize;

use crate::run::Run;
use error::Result;
use pages::report::bound;
use planning::policy::{self, ChangedValue, EventVenue, Policy};

/// How the policy of a run differs from the one in the ledger, for an officer.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct PolicyEffect {
    /// Whether any limit protects people less.
    pub is_weaker: bool,
    /// The new monthly cap as a multiple of the old one, where it differs.
    pub times: Option<String>,
    /// The limits that differ, the weakened ones first.
    pub limits: Vec<ChangedLimit>,
    /// Every value of the files that differs, those of `policy.toml` first.
    pub values: Vec<ChangedValue>,
}

/// A limit that protects people, before and now.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ChangedLimit {
    /// Its key, e.g. `told_apart_month`.
    pub name: &'static str,
    /// What it is, in words.
    #[serde(skip)]
    words: &'static str,
    /// Its value in the ledger.
    pub before: String,
    /// Its new value.
    pub now: String,
    /// Whether it protects people less now.
    pub is_weaker: bool,
}

/// A limit's key, its words, its value as it is shown, and a number that grows as protection falls.
type Figure = (&'static str, &'static str, String, f64);

impl Run<'_> {
    /// What the policy of this run changes for people; `None` unless the ledger has recorded the limits of the one before.
    ///
    /// # Errors
    /// As [`Run::history`].
    pub fn policy_effect(&self) -> Result<Option<PolicyEffect>> {
        let history = self.history()?;
        let before = history.entries().iter().rev().find_map(|it| match &it.record {
            Record::Rules(it) => Some(it),
            _ => None,
        });
        let before = before.filter(|it| history.decisions().policy() == Some(it.hash.as_str()));
        Ok(before.map(|before| PolicyEffect {
            values: self.policy.changed_values(self.instance, &before.hash),
            ..PolicyEffect::between(&before.limits, &self.policy.limits()).with_venues(
                &Policy::event_venues_of(self.instance, &before.hash),
                &self.policy.event_venues(),
            )
        }))
    }
}

impl PolicyEffect {
    /// The same with a change of the venues for event briefs.
    fn with_venues(mut self, before: &[EventVenue], now: &[EventVenue]) -> Self {
        let is_weaker = now.iter().any(|it| !before.contains(it));
        if is_weaker || now.len() < before.len() {
            self.is_weaker |= is_weaker;
            self.limits.push(ChangedLimit {
                name: "event_venues",
                words: "venues about whose events a public authority may be briefed",
                before: before.len().to_string(),
                now: now.len().to_string(),
                is_weaker,
            });
            self.limits.sort_by_key(|it| !it.is_weaker);
        }
        self
    }

    fn between(before: &Limits, now: &Limits) -> Self {
        let pairs = figures(before).into_iter().zip(figures(now)).filter(|it| it.0.2 != it.1.2);
        let changed = pairs.map(|(before, (name, words, now, loss))| ChangedLimit {
            name,
            words,
            before: before.2,
            now,
            is_weaker: loss > before.3,
        });
        let mut limits: Vec<ChangedLimit> = changed.collect();
        limits.sort_by_key(|it| !it.is_weaker);
        let times = (before.cap_rho != now.cap_rho).then(|| {
            let times = format!("{:.2}", number(&now.cap_rho) / number(&before.cap_rho));
            times.trim_end_matches('0').trim_end_matches('.').to_owned()
        });
        Self { is_weaker: limits.iter().any(|it| it.is_weaker), times, limits, values: Vec::new() }
    }
}

fn figures(of: &Limits) -> [Figure; 13] {
    let caps = of.cap_rho.parse().ok().zip(of.cap_delta.parse().ok());
    let month = caps.map_or(Budget::MAX, |(rho, delta)| Budget { rho, delta });
    let year = policy::times(month, 12).unwrap_or(Budget::MAX);
    let year = year.least(of.caps_of_year().unwrap_or(Budget::MAX));
    let told = |name, words, budget: Budget| {
        let share = told_apart(number(&budget.rho.to_string()));
        (name, words, format!("{:.1} %", 100.0 * share), share)
    };
    let epsilon = |name, words, budget: Budget| {
        let own = conversion::epsilon(budget, policy::at(budget)).unwrap_or(f64::INFINITY);
        (name, words, bound(own), own)
    };
    let amount = |name, words, text: &str| (name, words, text.to_owned(), number(text));
    let switch = |name, words, is_on: bool, is_safer: bool| {
        (
            name,
            words,
            if is_on { "yes" } else { "no" }.to_owned(),
            f64::from(u8::from(is_on != is_safer)),
        )
    };
    [
        told(
            "told_apart_month",
            "an attacker can tell if a person is in a month's data (a coin: 50 %)",
            month,
        ),
        told("told_apart_year", "the same with twelve months", year),
        (
            "floor",
            "the smallest group that is published",
            of.floor.to_string(),
            -f64::from(of.floor),
        ),
        switch("approval", "officers approve releases", of.approved, true),
        switch("evidence", "releases need evidence from attacks", of.evidence, true),
        switch("links_months", "homes are carried from month to month", of.links_months, false),
        amount("cap", "each person's budget of a month, rho", &of.cap_rho),
        amount("cap_year", "the same of twelve months", &year.rho.to_string()),
        epsilon("epsilon_month", "privacy loss of a month, epsilon", month),
        epsilon("epsilon_year", "privacy loss of twelve months, epsilon", year),
        amount("cap_delta", "chance that this bound fails in a month, delta", &of.cap_delta),
        amount("reserve", "the budget's part for questions, rho", &of.reserve_rho),
        amount("reserve_delta", "the budget's part for questions, delta", &of.reserve_delta),
    ]
}

/// How often anybody can say which of two sets of releases has a person: Φ(μ/√2) with μ = √(2ρ), as evidence states it.
///
/// Source: Dong, Roth & Su 2022, Definition 2.6.
fn told_apart(rho: f64) -> f64 {
    libm::erfc(-(rho / 2.0).sqrt()) / 2.0
}

fn number(text: &str) -> f64 {
    text.parse().unwrap_or(f64::INFINITY)
}

impl fmt::Display for PolicyEffect {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(match (self.is_weaker, self.limits.is_empty()) {
            (true, _) => "People are protected LESS than before.",
            (_, false) => "People are protected more than before.",
            (_, true) => "The limits that protect people stay as they are.",
        })?;
        if let Some(times) = &self.times {
            write!(out, " A month may cost each person {times} times the budget.")?;
        }
        for ChangedLimit { words, before, now, is_weaker, .. } in &self.limits {
            let mark = if *is_weaker { "weaker  " } else { "stronger" };
            write!(out, "\n  {mark}  {words}: {before} -> {now}")?;
        }
        if !self.values.is_empty() {
            write!(out, "\n\nValues that changed:")?;
        }
        self.values.iter().try_for_each(|ChangedValue { key, before, now }| {
            let [before, now] = [before, now].map(|it| it.as_deref().unwrap_or("(none)"));
            write!(out, "\n  {key}: {before} -> {now}")
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn limits(cap: &str) -> Limits {
        Limits {
            floor: 50,
            cap_rho: cap.to_owned(),
            cap_delta: "1e-10".to_owned(),
            reserve_rho: "0.0045".to_owned(),
            reserve_delta: "4e-11".to_owned(),
            approved: true,
            caps_year: None,
            evidence: false,
            links_months: false,
        }
    }

    fn rows(effect: &PolicyEffect) -> Vec<(&str, &str, &str, bool)> {
        effect.limits.iter().map(|it| (it.name, &*it.before, &*it.now, it.is_weaker)).collect()
    }

    #[test]
    fn a_fourfold_cap_is_the_first_thing_said() {
        let effect = PolicyEffect::between(&limits("0.05"), &limits("0.2"));
        let text = effect.to_string();
        assert!(
            text.starts_with(
                "People are protected LESS than before. A month may cost each person 4 times"
            ),
            "{text}"
        );
        // The normal distribution at the roots of 0.05, 0.2, 0.6 and 2.4.
        let first = [
            ("told_apart_month", "58.8 %", "67.3 %", true),
            ("told_apart_year", "78.1 %", "93.9 %", true),
        ];
        assert_eq!(rows(&effect)[..2], first);
        assert!(!PolicyEffect::between(&limits("0.2"), &limits("0.05")).is_weaker);
        assert_eq!(PolicyEffect::between(&limits("0.2"), &limits("0.2")), PolicyEffect::default());
    }

    #[test]
    fn what_is_weakened_comes_before_what_is_strengthened() {
        let now = Limits { floor: 60, approved: false, ..limits("0.05") };
        let effect = PolicyEffect::between(&limits("0.05"), &now);
        assert!(effect.is_weaker && effect.times.is_none());
        assert_eq!(rows(&effect), [("approval", "yes", "no", true), ("floor", "50", "60", false)]);
    }
}
