//! Runs the tasks of loads and counts on several machines, with Apache DataFusion Ballista. No other crate knows Ballista.
//!
//! Three kinds of node take part. The coordinator is whichever command has the data folder: it submits tasks, and alone
//! holds ledger, noise and gates. The scheduler queues them. Workers fetch them, and open no port. Tables and results pass
//! through the shared storage, never through the scheduler. Source: docs/design/scale.md.

mod certificate;
mod coordinator;
mod link;
mod operator;
mod scheduler;
mod worker;

pub use certificate::{Identity, Role, issue};
pub use coordinator::{Checked, check, dispatch};
pub use scheduler::Scheduler;
pub use worker::Worker;

use error::{Code, Error, Result};

/// The threads of a node that wait for the network.
fn runtime() -> Result<tokio::runtime::Runtime> {
    let mut builder = tokio::runtime::Builder::new_multi_thread();
    builder.worker_threads(2).enable_all().build().map_err(|it| Error::fault_from(Code::F03, it))
}
