//! The ledger: what was charged to every person, and what was published for it.
//!
//! Append-only and hash-chained; a charge is durable before its [`Receipt`] exists, and without a receipt nothing is
//! drawn. `verify` names the first invalid byte. The proof is in charge.md.
//!
//! Opening the ledger writes its entries again and rebuilds the tree, because after a failed sync entries can be
//! visible without being on the disk. A ledger has thousands of entries, so this is cheap.

mod anchor;
mod books;
mod charge;
mod checkpoint;
mod decisions;
pub mod disk;
mod entry;
mod error;
mod event_brief;
pub mod evidence;
mod history;
mod officers;
mod proof;
mod reader;
mod receipts;
mod recipients;
mod register;
mod restore;
mod series;
mod storage;
mod subject;
mod tree;
mod verify;

#[doc(hidden)]
pub use charge::JointCharge;
pub use charge::{ChargeRequest, Ledger, Receipt, WrongPlan};
pub use checkpoint::{Checkpoint, CheckpointError, CheckpointSigner, CheckpointVerifier};
pub use decisions::Decisions;
pub use entry::{
    Appointment, Change, Charge, ChargeId, Confined, Done, Entry, Instalment, Limits, Loss, Paid,
    PlanHash, Publication, Record, Restoration, Rules, Step, Withdrawal,
};
pub use error::{ChargeError, LedgerError};
#[doc(hidden)]
pub use event_brief::{BriefAct, BriefName};
pub use history::{Charged, History, State};
pub use officers::{BOTH, Nomination, Officers, WAIT_DAYS};
pub use proof::{ConsistencyProof, InclusionProof, ProofError};
pub use reader::Reader;
pub use receipts::{ReceiptBatch, ReceiptPath, Receipts};
pub use recipients::{Agreed, Correction, Download};
pub use register::{Register, Resource, check_disclosure};
pub use restore::Restored;
pub use subject::Subject;
pub use verify::{Verified, audit, verify};
