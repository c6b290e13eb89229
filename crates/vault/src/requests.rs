//! People's requests: what they are told, how they prove that a number is theirs, and how they find their receipt.
//!
//! The crate `ingest` carries a request out. Nothing here holds an identifier: a receipt is a random name, and the ledger
//! gets one root a day, whether or not anybody asked. Source: UK GDPR articles 17, 21; governance §4.

mod batches;
mod desk;

use serde::{Deserialize, Serialize};

pub use batches::{Found, Logged, Proof, find, list, log};
pub use batches::{close, root};
pub use desk::{Desk, Objections};

/// What is asked for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Request {
    /// To be left out from now on (article 21); the rows go with the next purge.
    Object,
    /// To be left out, and to have the rows deleted at once (article 17).
    Erase,
}

impl Request {
    /// Its word in commands and receipts.
    #[must_use]
    pub const fn word(self) -> &'static str {
        match self {
            Self::Object => "object",
            Self::Erase => "erase",
        }
    }
}

/// What was done for somebody who made a request; it identifies nobody.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct SubjectReceipt {
    /// Whether anything was ever held about this number.
    pub held: bool,
    /// A random name, proof that the request was done; none when there was no data to apply it to.
    pub receipt: Option<String>,
    /// What was asked for.
    pub request: Request,
    /// When it took effect.
    pub at: String,
    /// The periods in which every later scan excludes the person.
    pub periods: Vec<String>,
    /// Periods whose key is destroyed: nobody's rows can be identified there any more, so none were left out or
    /// removed.
    pub unlinkable: Vec<String>,
    /// What remains to be done, or what becomes of the request.
    pub remaining: String,
    /// What changes for the person and what cannot be taken back, in sentences for the person.
    pub effect: Vec<String>,
}
