//! Answers of the adult population: the stored answer is weighted after it is read, so the price is the same.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;

use engine::publish::Weigher;
use error::Code;
use publication::{Period, View};

use super::QuerySession;
use crate::error::{Error, Result};
use crate::session::planner::Decision;

impl QuerySession<'_> {
    /// What weighs the answers of each month of a statement; nothing unless the session asks for it.
    ///
    /// # Errors
    /// `I53` without a census or a release of residents, and for visitors from abroad.
    pub(super) fn weighers(&self, decision: &Decision) -> Result<BTreeMap<Period, Weigher>> {
        let mut all = BTreeMap::new();
        for plan in decision.paid_questions().filter(|_| self.weighted).map(|it| &it.priced.plan) {
            if plan.view == View::Inbound {
                return Err(Error::input(
                    Code::I53,
                    "a census says nothing of visitors from abroad",
                )
                .remedy("ask for unweighted figures; nothing was charged"));
            }
            if let Entry::Vacant(own) = all.entry(plan.period) {
                own.insert(self.run.weigher(plan.period, &self.context.lists.codes)?);
            }
        }
        Ok(all)
    }
}
