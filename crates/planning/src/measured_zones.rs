//! Whether an own zone has ever been measured, as the ledger tells.

use std::collections::BTreeMap;

use error::Result;
use ledger::{Charge, History, Publication, Record, State};
use publication::Manifest;
use vault::instance::{DRAFT, Instance, SEALED};
use vault::own_zones::AddedZone;

use crate::product;

/// The product whose tables a partner's own release has.
pub const OWN_PRODUCT: &str = publication::product::ZONE_VISITORS;

/// Whether a release that was charged as a question is a partner's own.
#[must_use]
pub fn is_own(charge: &Charge, release: &str) -> bool {
    charge.subject.is_question() && release.starts_with(OWN_PRODUCT)
}

/// The id of the first answer or release that may have figures of a zone; `None` if there is none.
///
/// What was withdrawn or lost counts too, because somebody may have read it.
///
/// # Errors
/// A fault when an answer since the zone was added is lost, or differs from what was published; `P40` while a paid result
/// waits for its folder, since that may have the zone.
pub fn measurement_of(
    instance: &Instance,
    history: &History,
    added: &AddedZone,
) -> Result<Option<String>> {
    if instance.root.join(SEALED).exists() {
        return Err(error::Error::policy(
            error::Code::P40,
            "a paid result still lacks its folder, and may have this zone",
        )
        .remedy("free some disk space, let `quorate run` publish it, and try again"));
    }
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
        } else if is_own(&charged.charge, &of.release) {
            added.zone.partner.as_ref() == Some(&charged.charge.partner)
        } else if subject.is_question() {
            let question = manifest_of_answer(instance, of)?.question;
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

/// The manifest that the ledger has recorded: published, still a draft after a crash, or held for review.
fn manifest_of_answer(instance: &Instance, answer: &Publication) -> Result<Manifest> {
    let read = |folder: std::path::PathBuf| {
        Manifest::read(&|file| std::fs::read(file), &folder, Some(&answer.manifest_hash))
    };
    let (answers, id) = (instance.answers_dir(), &answer.release);
    read(answers.join(id)).or_else(|missing| {
        let elsewhere = [answers.join(format!("{DRAFT}{id}")), instance.held_dir().join(id)];
        elsewhere.into_iter().find_map(|folder| read(folder).ok()).ok_or(missing)
    })
}
