//! The inputs that the readers of one statement share: its text, the public lists and its settings.

use engine::policy::Within;
use publication::Period;

use super::bins::{Bins, Lists};
use super::view::Source;

/// The context in which a statement is read: its text, the public lists, and the month it asks about.
pub struct Asking<'ask> {
    pub sql: &'ask str,
    pub lists: &'ask Lists,
    pub period: Option<Period>,
    /// The requested accuracy; the policy's default when absent.
    pub within: Option<Within>,
    /// Whether conditions on parameters are accepted for any value: the columns are described, but no question is
    /// asked.
    pub is_open: bool,
}

impl Asking<'_> {
    /// The bins of the column that comes from `source`.
    pub fn bins(&self, source: Source) -> Bins {
        self.lists.of(source)
    }
}
