//! What the accounts of a customer record are: which of them are none, and how many SIMs one person can have.

use serde::Deserialize;

/// 10: what laws that limit it allow one person, and a family's tariff.
const SIMS_MAX: u16 = 10;

/// `[accounts]` of a mapping of customers.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Accounts {
    /// What the source writes where there is no account, beside `0`, `-`, `N/A` and the like.
    pub none: Vec<String>,
    /// More SIMs of one holder are of no person.
    pub max_sims: u16,
}

impl Default for Accounts {
    fn default() -> Self {
        Self { none: Vec::new(), max_sims: SIMS_MAX }
    }
}

impl Accounts {
    /// Whether `text` stands for no account, in either case.
    #[must_use]
    pub fn is_none(&self, text: &str) -> bool {
        !self.none.is_empty()
            && self.none.iter().any(|it| it.trim().eq_ignore_ascii_case(text.trim()))
    }
}
