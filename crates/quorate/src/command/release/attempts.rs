//! What became of the products of one `quorate release run`: a failure is reported once all were tried.

use engine::run::Outcome;
use error::{Error, Result};

use super::summary;
use crate::output::Output;

/// The releases and the failures so far.
#[derive(Default)]
pub(super) struct Attempts {
    pub outcomes: Vec<Outcome>,
    failures: Vec<Failure>,
}

/// One cause, such as a freeze, with all products that it stopped.
struct Failure {
    cause: Error,
    products: Vec<String>,
}

impl Attempts {
    pub fn failed(&mut self, product: &str, cause: Error) {
        match self.failures.iter_mut().find(|it| it.cause.to_string() == cause.to_string()) {
            Some(same) => same.products.push(product.to_owned()),
            None => self.failures.push(Failure { cause, products: vec![product.to_owned()] }),
        }
    }

    /// The releases; or the first failure, after notes on the releases and on the other failures.
    pub fn finish(self) -> Result<Vec<Outcome>> {
        let has_one_result = self.outcomes.is_empty() && self.failures.len() == 1;
        let mut errors = self.failures.into_iter().map(|Failure { cause, products }| {
            if has_one_result {
                cause
            } else {
                cause.within(format!("for {}", products.join(", ")))
            }
        });
        let Some(first) = errors.next() else { return Ok(self.outcomes) };
        if !self.outcomes.is_empty() {
            Output::note(summary::of(&self.outcomes).trim_end());
        }
        errors.for_each(|other| Output::note(&other.to_string()));
        Err(first)
    }
}
