//! Aborted counts: a question is counted once more, and a second failure becomes its answer.
//!
//! Whether a count aborts may depend on the data, so its consequences must not: the question is charged as usual, the
//! outcome is published and returned to everybody who asks it, and only the operator learns the cause.
//! Source: privacy model §8 (failures are answers).

use std::fs::{self, OpenOptions};
use std::io::Write;

use serde_json::json;

use crate::run::Run;
use error::{Error, Result, io_error};
use measurement::count::{STOPPED, Sealed};
use planning::plan::PrivatePlan;

/// Does `count`, once more if counting stops; `None` when it stops twice.
///
/// # Errors
/// Any other error of `count`; a fault when the operator cannot be notified.
pub(crate) fn patient(
    run: &Run<'_>,
    plan: &PrivatePlan,
    count: impl Fn() -> Result<Sealed>,
) -> Result<Option<Sealed>> {
    let stopped = |outcome: &Result<Sealed>| outcome.as_ref().is_err_and(|it| it.code() == STOPPED);
    let first = count();
    let last = if stopped(&first) { count() } else { first };
    match last {
        Err(cause) if cause.code() == STOPPED => note(run, plan, &cause).map(|()| None),
        outcome => outcome.map(Some),
    }
}

/// Appends a line to the operator's own list.
fn note(run: &Run<'_>, plan: &PrivatePlan, cause: &Error) -> Result<()> {
    let folder = run.instance.reports_dir();
    let path = folder.join("incidents.jsonl");
    let line = json!({ "at": run.clock.now().to_string(), "plan": plan.canonical()?, "cause": cause.to_json() });
    let written = fs::create_dir_all(&folder)
        .and_then(|()| OpenOptions::new().create(true).append(true).open(&path))
        .and_then(|mut file| writeln!(file, "{line}"));
    written.map_err(|cause| io_error("write", &path, &cause))
}
