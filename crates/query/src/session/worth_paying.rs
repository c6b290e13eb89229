//! Stops a question at the default price that would be charged for less than it asks. A stated accuracy overrides this.

use error::{Code, Reason};
use pages::report::thousands;
use publication::dimension::Dimension;
use reference::Gender;

use super::QuerySession;
use super::accuracy::threshold;
use super::planner::Decision;
use crate::error::{Error, Result};
use crate::price::priced_question::Planned;

pub(super) const HIDES_A_GENDER: &str =
    "beside their total, women or men are hidden to protect the few people of gender X";
pub(super) const GENDER_PLUS: &str =
    "group by gender_plus, as releases do: it spreads X over F+ and M+, and keeps both";

const ASK_ANYWAY: &str = "state an accuracy (quorate.within) to ask anyway, which may take over a tenth of the month's reserve";

impl QuerySession<'_> {
    pub(super) fn check_worth_paying(&self, decision: &Decision) -> Result<()> {
        let questions: Vec<&Planned> = decision.paid_questions().collect();
        for aggregate in questions.chunk_by(|one, other| one.slot == other.slot) {
            let is_hopeless = aggregate.iter().all(|planned| planned.is_hopeless);
            if is_hopeless && let Some(first) = self.first_due(aggregate.iter().copied())? {
                let coarser = self.coarser(first)?.map_or_else(
                    || "about larger groups or more days".to_owned(),
                    |sql| format!("this coarser question: {sql}"),
                );
                return Err(Error::policy(
                    Code::Q16,
                    "no group of this question is expected to be published",
                )
                .with_reason(Reason::GroupsTooSmall)
                .allowed(format!(
                    "groups of about {} people or more, and larger ones for sums",
                    thousands(threshold(&first.priced.plan)?)
                ))
                .remedy(format!("nothing was charged; {ASK_ANYWAY}, or ask {coarser}")));
            }
            let hiding = aggregate
                .iter()
                .copied()
                .filter(|planned| planned.priced.within.is_none() && may_hide_a_gender(planned));
            if self.run.policy.questions.keep_genders && self.first_due(hiding)?.is_some() {
                return Err(Error::policy(Code::Q12, HIDES_A_GENDER)
                    .allowed("totals over gender_plus, or over gender IN ('F', 'M')")
                    .remedy(format!("{GENDER_PLUS}; or {ASK_ANYWAY}; nothing was charged")));
            }
        }
        Ok(())
    }

    /// The first of some questions that no stored answer has, such as a month that was loaded since.
    fn first_due<'plan>(
        &self,
        questions: impl Iterator<Item = &'plan Planned>,
    ) -> Result<Option<&'plan Planned>> {
        for planned in questions {
            if self.due(planned)?.is_some() {
                return Ok(Some(planned));
            }
        }
        Ok(None)
    }
}

/// Whether a table by gender stands beside its total, from which a hidden X would follow.
pub(super) fn may_hide_a_gender(planned: &Planned) -> bool {
    let question = &planned.canonical;
    let has_total = |set: &Vec<Dimension>| {
        let rest: Vec<Dimension> =
            set.iter().copied().filter(|key| *key != Dimension::Gender).collect();
        rest.len() < set.len() && question.sets.contains(&rest)
    };
    question.sets.iter().any(has_total)
        && question.selection.merge(Dimension::Gender).is_none()
        && question
            .filters
            .get(&Dimension::Gender)
            .is_none_or(|genders| genders.len() == Gender::ALL.len())
}
