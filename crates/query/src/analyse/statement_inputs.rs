//! The inputs that the readers of one statement share: its text, the public lists and its settings.

use std::collections::{BTreeMap, BTreeSet};

use datafusion::execution::session_state::SessionState;
use planning::partner::Months;
use planning::policy::Within;
use publication::{Period, View};
use vault::Snapshot;

use super::expression::Effort;
use crate::error::Result;
use crate::refusal::rule::period;
use crate::schema::bins::Lists;

/// The context in which a statement is read: its text, the public lists, and the month it asks about.
pub struct Asking<'ask> {
    pub sql: &'ask str,
    pub lists: &'ask Lists,
    /// The months in the vault, for their loaded days.
    pub snapshots: &'ask BTreeMap<Period, Snapshot>,
    /// What expressions are evaluated with, and what they have taken.
    pub state: &'ask SessionState,
    pub effort: Effort,
    /// Whether the aggregate that is being read is grouped by days, so that its rows show which days it has.
    pub is_by_day: std::cell::Cell<bool>,
    pub period: Option<Period>,
    /// The months of the caller's agreement; all when absent.
    pub agreed: Option<Months>,
    /// The operator's local time, for `current_date` and `now()`.
    pub now: jiff::civil::DateTime,
    /// The operator's time zone, in which days begin.
    pub zone: Option<&'ask jiff::tz::TimeZone>,
    /// The requested accuracy; the policy's default when absent.
    pub within: Option<Within>,
    /// Whether conditions on parameters are accepted for any value: the columns are described, but no question is
    /// asked.
    pub is_open: bool,
}

impl Asking<'_> {
    /// The month of questions that name no day.
    ///
    /// # Errors
    /// `Q13` when the vault contains no month.
    pub fn month(&self) -> Result<Period> {
        let held = &self.lists.held;
        let newest = held.iter().rfind(|month| self.is_agreed(**month)).or(held.last());
        self.period.or(newest.copied()).ok_or_else(period::none_held)
    }

    /// Whether a month may be among those that a statement gets without naming them.
    pub fn is_agreed(&self, month: Period) -> bool {
        self.agreed.is_none_or(|months| months.contains(month))
    }

    /// The labels of the days of a month that are loaded for a view.
    ///
    /// # Errors
    /// As [`Self::snapshot`].
    pub fn loaded(&self, month: Period, view: View) -> Result<BTreeSet<String>> {
        Ok(self.snapshot(month)?.days(view).iter().map(ToString::to_string).collect())
    }

    /// What is loaded of a month.
    ///
    /// # Errors
    /// `Q13` when nothing is.
    pub fn snapshot(&self, month: Period) -> Result<&Snapshot> {
        self.snapshots.get(&month).ok_or_else(|| period::not_held(month, &self.lists.held))
    }
}
