//! The accounts of a customer record: which values mean no account, and how many SIMs one person can have.

use serde::Deserialize;

/// 10: what laws with a limit allow one person, and the size of a family tariff.
const SIMS_MAX: u16 = 10;

/// `[accounts]` of a mapping of customers.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Accounts {
    /// What the source writes where there is no account, in addition to `0`, `-`, `N/A` and the like.
    pub none: Vec<String>,
    /// A holder with more SIMs is not treated as a person.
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
