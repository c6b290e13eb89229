//! The time limit of a question, which applies to the work that its statement decides: filtering rows and tallying them.
//!
//! Reading a month and inferring its stays take as long whatever is asked, and may take hours for a whole country. If
//! they ran against the limit, the first question after a load would be charged and get no answer.

use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use error::Result;

use crate::count::stopped;

/// One limit for all threads and attempts of a count.
pub struct TimeLimit {
    limit: Option<Duration>,
    /// The longest time that one thread has tallied so far.
    longest: Mutex<Duration>,
}

impl TimeLimit {
    pub const fn new(limit: Option<Duration>) -> Self {
        Self { limit, longest: Mutex::new(Duration::ZERO) }
    }

    /// Notes for how long a thread has tallied.
    pub fn record(&self, tallied: Duration) {
        let mut longest = self.longest.lock().unwrap_or_else(PoisonError::into_inner);
        *longest = tallied.max(*longest);
    }

    /// Whether the count may go on.
    ///
    /// # Errors
    /// `F04` once any thread has passed the limit.
    pub fn check(&self) -> Result<()> {
        let longest = *self.longest.lock().unwrap_or_else(PoisonError::into_inner);
        match self.limit {
            Some(limit) if longest > limit => {
                Err(stopped(&format!("it took more than {} s", limit.as_secs())))
            }
            _ => Ok(()),
        }
    }
}
