//! The price of a statement at each accuracy, and what the remaining budget pays for, as data for pages.
//!
//! Both follow from the statement, the policy, the ledger and published releases; nothing is counted or charged.

use engine::run::Use;
use planning::policy::{Within, questions};
use privacy::{Budget, CellLimit};
use serde::Serialize;

use super::QuerySession;
use crate::error::Result;
use crate::parse::statement::Parsed;
use crate::price::explain::Offer;
use crate::session::planner::Decision;

/// What a statement would cost now.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Quote {
    /// Its price at each accuracy, the most accurate first; none if it asks no question.
    pub prices: Vec<Price>,
    /// The text of `EXPLAIN PRIVACY`.
    pub explanation: String,
}

/// The price of all questions of a statement at one accuracy.
#[derive(Clone, Debug, Serialize)]
pub struct Price {
    /// The half-width of the 95 % interval, in people; `None` for the policy's default.
    pub within: Option<u32>,
    /// The smallest number that is published; the largest of these if there are several questions.
    pub threshold: Option<u64>,
    /// The expected share of published groups, 0 to 1; the smallest if there are several questions.
    pub shown: Option<f64>,
    /// The ρ that would be charged; `None` if the answer is stored.
    pub rho: Option<String>,
    /// How many statements of this price the remaining budget pays for; `None` if the answer is stored.
    pub times: Option<u64>,
}

/// What a partner may still spend on questions about everybody in the newest month.
#[derive(Clone, Debug, Serialize)]
pub struct Remaining {
    /// The month.
    pub period: String,
    /// The ρ that is left.
    pub rho: String,
    /// The ρ of the partner's whole share.
    pub of: String,
    /// Half-widths in people, each with the number of simple counts that are left at that accuracy.
    pub counts: Vec<(u32, u64)>,
}

impl QuerySession<'_> {
    /// The price of a statement at each accuracy that may be requested.
    ///
    /// # Errors
    /// As [`Self::decide`].
    pub fn quote(mut self, parsed: &Parsed) -> Result<Quote> {
        self.planner.within = None;
        let decision = self.decide_parsed(parsed)?;
        if decision.is_free() {
            return Ok(Quote::default());
        }

        let mut offers: Vec<Offer> = Vec::new();
        for planned in decision.paid_questions() {
            let figures = self.figures(planned.priced.plan.period)?;
            offers.extend(self.planner.menu(planned, figures.as_ref()).offers);
        }
        let (explanation, default) = (self.explain(&decision)?, self.price(&decision)?);
        let mut prices = Vec::new();
        for within in Within::all() {
            let own: Vec<&Offer> = offers.iter().filter(|it| it.within == within).collect();
            if own.len() != decision.paid_questions().count() {
                continue;
            }
            self.planner.within = Some(within);
            let shown = own.iter().try_fold(1.0_f64, |least, it| Some(least.min(it.shown?)));
            let threshold = own.iter().map(|it| it.least).max();
            let price = self.price(&self.decide_parsed(parsed)?)?;
            prices.push(Price { within: Some(within.people()), threshold, shown, ..price });
        }
        if prices.is_empty() || default.rho.is_none() {
            prices.push(default);
        }
        Ok(Quote { prices, explanation })
    }

    /// For each accuracy, the widest half of an interval that a statement can expect where its people have several cells.
    ///
    /// # Errors
    /// As [`Self::decide`].
    #[doc(hidden)]
    pub fn expected_half_widths(&self, sql: &str) -> Result<Vec<(u32, f64)>> {
        let mut widest = std::collections::BTreeMap::<u32, f64>::new();
        for planned in self.decide(sql)?.paid_questions() {
            let figures = self.figures(planned.priced.plan.period)?;
            for offer in self.planner.menu(planned, figures.as_ref()).offers {
                let Some(half_width) = offer.half_width else { continue };
                let known = widest.entry(offer.within.people()).or_default();
                *known = known.max(half_width);
            }
        }
        Ok(widest.into_iter().collect())
    }

    /// What is due for a decided statement, and how often that could be paid.
    fn price(&self, decision: &Decision) -> Result<Price> {
        let due = Some(self.cost(decision)?.due).filter(|it| *it != Budget::ZERO);
        let mut left = Budget::MAX;
        for planned in decision.paid_questions() {
            left = left.least(self.left(&planned.priced)?);
        }
        let (rho, times) = due.map(|it| (it.rho.to_string(), questions(left, it))).unzip();
        Ok(Price { within: None, threshold: None, shown: None, rho, times })
    }

    /// What the partner may still spend.
    ///
    /// # Errors
    /// `A…` as [`engine::run::Run::allow`] for a question; `Q13` when no month is loaded.
    pub fn remaining(&self) -> Result<Remaining> {
        self.run.allow(&self.partner, &Use { question: true, ..Use::default() })?;
        let (period, policy) = (self.planner.asking("").month()?, self.run.policy);
        let left = self.run.left((period, None), &self.partner)?;
        let count = |within: Within| {
            let cost = policy.questions.price(Some(within), CellLimit::ONE, policy.reserve).ok()?;
            Some((within.people(), questions(left, cost)))
        };
        Ok(Remaining {
            period: period.to_string(),
            rho: left.rho.to_string(),
            of: self.partner.allowance.unwrap_or(policy.reserve).rho.to_string(),
            counts: Within::all().filter_map(count).collect(),
        })
    }
}
