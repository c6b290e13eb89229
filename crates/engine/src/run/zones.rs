//! Own zones and the ledger: a zone that was measured keeps its name and its sectors for ever.
//!
//! A zone is removed only under the ledger's lock, and a question checks its zones under the same lock.

use std::collections::BTreeMap;

use error::Code;
use ledger::disk::Machine;
use ledger::{History, Record, State};
use publication::dimension;
use reference::OwnZone;

use crate::publish;
use error::{Error, Result};
use planning::plan::PrivatePlan;
use planning::product;
use vault::Snapshot;
use vault::instance::Instance;
use vault::own_zones::AddedZone;

/// The id of the first answer or release that may have figures of a zone; `None` if there is none.
///
/// What was withdrawn or lost counts too, because somebody may have read it.
///
/// # Errors
/// A fault when an answer since the zone was added is lost, or differs from what was published.
pub fn measurement_of(
    instance: &Instance,
    history: &History,
    added: &AddedZone,
) -> Result<Option<String>> {
    let written = history.entries().iter().filter_map(|it| match &it.record {
        Record::Publication(of) | Record::Hold(of) => Some((&of.charge, of)),
        _ => None,
    });
    let written: BTreeMap<_, _> = written.collect();
    for charged in history.charges().into_iter().skip(added.charges_before) {
        let Some(of) = written.get(&charged.charge.id) else { continue };
        let subject = &charged.charge.subject;
        let has_zone = if subject.is_question() && matches!(charged.state, State::Abandoned) {
            // Its filters can no longer be read.
            true
        } else if crate::governance::own_releases::is_own(&charged.charge, &of.release) {
            added.zone.partner.as_ref() == Some(&charged.charge.partner)
        } else if subject.is_question() {
            let folder = instance.answers_dir().join(&of.release);
            let question = publish::read_manifest(&Machine, &folder, &of.manifest_hash)?.question;
            let mut filters = question.into_iter().flat_map(|it| {
                let of_cohorts = it.selection.cohorts.into_iter().flat_map(|it| it.filters);
                it.filters.into_iter().chain(of_cohorts)
            });
            filters.any(|it| it.dimension.is_zone() && it.bins.contains(&added.zone.name))
        } else {
            let mut rows = product::named(subject.name())?.rows.iter().copied().flatten();
            added.zone.partner.is_none() && rows.any(|it| it.is_zone())
        };
        if has_zone {
            return Ok(Some(of.release.clone()));
        }
    }
    Ok(None)
}

/// Refuses a question about a zone that was removed since it was planned.
pub(super) fn check_current(plan: &PrivatePlan, snapshot: &Snapshot) -> Result<()> {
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
        .remedy("ask it again; nothing was charged"))
}
