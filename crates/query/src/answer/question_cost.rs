//! What a question of a statement cost, and how much of it is published.

use privacy::Budget;

use crate::error::Error;

/// What was done for one question of a statement.
#[derive(Clone, Debug)]
pub struct Paid {
    /// The id of the answer in the ledger.
    pub id: String,
    /// The day on which it was measured.
    pub measured_on: String,
    /// The amount charged; zero for a stored answer.
    pub charged: Budget,
    /// The groups that were asked for.
    pub asked: usize,
    /// Those of them that are published.
    pub shown: usize,
    /// The cells of the whole stored answer.
    pub listed: u64,
    /// Those of them that are published.
    pub published: u64,
    /// What its numbers describe, and why some are missing.
    pub notes: Vec<String>,
}

impl Paid {
    /// Whether the answer was read from the release of a product.
    #[doc(hidden)]
    #[must_use]
    pub fn is_of_release(&self) -> bool {
        !self.id.starts_with(ledger::Subject::Question.name())
    }

    /// Several questions as one, for the notice of their statement.
    pub(crate) fn together(all: &[Self]) -> Option<Self> {
        let (first, others) = all.split_first()?;
        let mut sum = first.clone();
        for other in others {
            sum.charged = sum.charged.checked_add(other.charged).unwrap_or(Budget::MAX);
            sum.asked += other.asked;
            sum.shown += other.shown;
        }
        if !others.is_empty() {
            sum.id += &format!(" and {} more", others.len());
        }
        Some(sum)
    }

    /// Adds the charge to a failure of the free part: the answers to the paid questions remain stored.
    #[must_use]
    pub fn told_with(cause: Error, paid: &[Self]) -> Error {
        let charged = paid.iter().filter(|it| it.charged != Budget::ZERO);
        let charged: Vec<String> =
            charged.map(|it| format!("{} (rho {})", it.id, it.charged.rho)).collect();
        if charged.is_empty() {
            return cause;
        }
        cause.remedy(format!(
            "the question was charged, and its answer is stored: {}. Ask it again at no cost, without the part that \
             fails",
            charged.join(", ")
        ))
    }
}
