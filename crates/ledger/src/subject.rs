//! What a charge pays for: a product of the policy, or the question of a partner.

use std::fmt;

use serde::{Deserialize, Serialize};

/// What is planned, charged and published; files and the ledger name it by [`Self::name`].
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(from = "String", into = "String")]
pub enum Subject {
    /// A registered product, by its name.
    Product(String),
    /// A question, which the reserve pays for.
    Question,
}

impl Subject {
    /// The name of the product, or `question`.
    #[must_use]
    pub fn name(&self) -> &str {
        match self {
            Self::Product(name) => name,
            Self::Question => "question",
        }
    }

    /// Whether it is a question.
    #[must_use]
    pub const fn is_question(&self) -> bool {
        matches!(self, Self::Question)
    }
}

impl From<&str> for Subject {
    fn from(name: &str) -> Self {
        if name == Self::Question.name() { Self::Question } else { Self::Product(name.to_owned()) }
    }
}

impl From<String> for Subject {
    fn from(name: String) -> Self {
        name.as_str().into()
    }
}

impl From<Subject> for String {
    fn from(subject: Subject) -> Self {
        subject.name().to_owned()
    }
}

impl PartialEq<&str> for Subject {
    fn eq(&self, name: &&str) -> bool {
        self.name() == *name
    }
}

impl fmt::Display for Subject {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.pad(self.name())
    }
}
