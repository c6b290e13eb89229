//! Own zones and the ledger: a zone that was measured keeps its name and its sectors for ever.
//!
//! A zone is removed only under the ledger's lock, and a question checks its zones under the same lock.

use error::{Code, Error, Reason, Result};
use planning::plan::PrivatePlan;
use publication::dimension;
use reference::OwnZone;
use vault::Snapshot;

/// Refuses a question about a zone that was removed since it was planned.
pub(crate) fn check_current(plan: &PrivatePlan, snapshot: &Snapshot) -> Result<()> {
    let dimensions = || dimension::ALL.into_iter().filter(|it| it.is_zone());
    if !dimensions().any(|it| plan.names(it)) {
        return Ok(());
    }
    let all = dimension::Codes::new(&snapshot.geography, &snapshot.sites, plan.codes.coverage());
    let all = all.with_zones(&snapshot.zones);
    let now: Vec<&OwnZone> = all.zones(dimension::Dimension::Zone).map(|it| it.1).collect();
    if dimensions().flat_map(|it| plan.zones(it)).all(|it| now.contains(&it.1)) {
        return Ok(());
    }
    Err(Error::policy(Code::Q16, "a zone was removed while the question waited")
        .with_reason(Reason::ChangedWhileWaiting)
        .remedy("ask it again; nothing was charged"))
}
