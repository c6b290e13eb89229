//! The inputs that the readers of one statement share: its text, the public lists and its settings.

use engine::policy::Within;
use publication::Period;

use super::bins::{Bins, Lists};
use super::view::Source;

/// What a statement is read against: its words, the public lists, and the month it asks about.
pub struct Asking<'ask> {
    pub sql: &'ask str,
    pub lists: &'ask Lists,
    pub period: Option<Period>,
    /// How sure numbers are to be; as the policy says when absent.
    pub within: Option<Within>,
    /// Whether conditions on parameters hold for whatever they will be: columns are described, and nothing is asked.
    pub is_open: bool,
}

impl Asking<'_> {
    /// The bins of the column that comes from `source`.
    pub fn bins(&self, source: Source) -> Bins {
        self.lists.of(source)
    }
}
