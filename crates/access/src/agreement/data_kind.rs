//! The kinds of data that an agreement lets questions read: its key `ask_about`.

use std::collections::BTreeSet;
use std::fmt;
use std::str::FromStr;

use error::Code;
use serde::{Deserialize, Serialize};

use crate::error::{AccessError, Result};
use crate::name::excerpt;

/// A kind of data about people.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum DataKind {
    /// The customer record: age, gender and home. Every view can be grouped by these, so all questions may read it.
    Customers,
    /// Where people were.
    Location,
    /// Which sites and apps they used.
    Browsing,
}

impl DataKind {
    /// What an agreement without `ask_about` allows.
    pub(super) const ALL: [Self; 3] = [Self::Customers, Self::Location, Self::Browsing];

    /// Its word in an agreement.
    #[must_use]
    pub const fn word(self) -> &'static str {
        match self {
            Self::Customers => "customers",
            Self::Location => "location",
            Self::Browsing => "browsing",
        }
    }

    /// Several kinds in words, such as "customers and location".
    #[doc(hidden)]
    #[must_use]
    pub fn listed(kinds: &BTreeSet<Self>) -> String {
        let words: Vec<&str> = kinds.iter().map(|kind| kind.word()).collect();
        match words.split_last() {
            Some((last, others)) if !others.is_empty() => {
                format!("{} and {last}", others.join(", "))
            }
            _ => words.concat(),
        }
    }
}

impl fmt::Display for DataKind {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(self.word())
    }
}

impl FromStr for DataKind {
    type Err = AccessError;

    fn from_str(text: &str) -> Result<Self> {
        Self::ALL.into_iter().find(|kind| kind.word() == text).ok_or_else(|| {
            AccessError::input(Code::A06, format!("{} is not a kind of data", excerpt(text)))
                .allowed("customers, location or browsing")
        })
    }
}
