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
    /// The part of a product's price that an earlier month pays, because the product reads it. Nothing is published under it.
    LookBack,
}

impl Subject {
    /// The name of the product, or else `question` or `look_back`.
    #[must_use]
    pub fn name(&self) -> &str {
        match self {
            Self::Product(name) => name,
            Self::Question => "question",
            Self::LookBack => "look_back",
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
        let own = [Self::Question, Self::LookBack].into_iter().find(|it| it.name() == name);
        own.unwrap_or_else(|| Self::Product(name.to_owned()))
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
