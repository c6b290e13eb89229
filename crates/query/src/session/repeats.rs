//! A repeated question gets the figures that it got before, whatever was published or asked in between.
//!
//! Several releases and answers may contain a question, and which of them is best changes as more are stored. So the
//! choice is made once, and noted in `repeats/MONTH/` under a digest of the question before any figure leaves. A stored
//! answer is noted for everybody, and a release for the one partner, since others may not read it.
//!
//! A note lapses when its source is withdrawn, corrected or closed to the partner, and `--fresh` replaces it. It follows
//! from questions and published figures alone. Source: privacy model §8 (order of answers).

use std::fs::{self, File};
use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use engine::publish;
use error::{Code, io_error};
use ledger::disk::Machine;
use publication::dimension::Dimension;
use publication::{Period, Publication};
use serde::{Deserialize, Serialize};
use vault::instance::{private_folder, write_new};
use vault::keys::random_name;

use super::QuerySession;
use crate::answer::reuse::asks_the_same;
use crate::error::{Error, Result};
use crate::price::priced_question::Planned;
use crate::price::{Priced, Reading, Readings};

/// Where a question got its figures.
#[derive(PartialEq, Serialize, Deserialize)]
struct Source {
    /// The release or answer.
    id: String,
    /// The cells of each grouping set.
    readings: Vec<(Vec<Dimension>, Reading)>,
}

/// The digest of a question as the planner prices it, before anything that is stored has a say.
pub(super) fn identity(priced: &Priced) -> Result<blake3::Hash> {
    let cells: Vec<_> = priced.readings.iter().collect();
    let question = (priced.plan.hash()?, cells, priced.within.is_some());
    let json =
        serde_json::to_vec(&question).map_err(|cause| Error::fault_from(Code::F20, cause))?;
    Ok(blake3::hash(&json))
}

/// The two files in which a question's source may be noted.
struct Notes {
    of_partner: PathBuf,
    of_everybody: PathBuf,
}

impl QuerySession<'_> {
    fn notes(&self, planned: &Planned) -> Option<Notes> {
        let identity = planned.identity?;
        let folder = self.run.instance.repeats_dir(&planned.priced.plan.period.to_string());
        let of_partner = blake3::keyed_hash(identity.as_bytes(), self.partner.name.as_bytes());
        Some(Notes {
            of_partner: folder.join(of_partner.to_string()),
            of_everybody: folder.join(identity.to_string()),
        })
    }

    /// Gives a question that was answered before the same figures again.
    pub(super) fn repeat(&self, planned: &mut Planned) -> Result<()> {
        let Some(notes) = self.notes(planned) else { return Ok(()) };
        if let Some(source) = Source::read(&notes.of_partner)?
            && let Some(release) = self.readable_release(planned.priced.plan.period, &source.id)?
        {
            planned.stands = OnceLock::from((release, source.readings.into_iter().collect()));
            return Ok(());
        }
        let Some(source) = Source::read(&notes.of_everybody)? else { return Ok(()) };
        let answers = self.run.shared_answers(&planned.priced.plan)?;
        let Some(noted) = answers.iter().find(|(answer, _)| answer.id == source.id) else {
            return Ok(());
        };
        // Only `--fresh` measures an answer again, and whatever was read from it follows.
        let mut later = answers.iter().rev().take_while(|(answer, _)| answer.id != source.id);
        let is_measured_again = |answer: &publication::Manifest| {
            publication::about(&answer.snapshot) != answer.snapshot
                && asks_the_same(answer, &noted.0)
        };
        let (manifest, (path, digest)) =
            later.find(|(answer, _)| is_measured_again(answer)).unwrap_or(noted);
        let answer = match planned.stands.take() {
            Some((found, _)) if found.manifest.id == manifest.id => found,
            _ => publish::read(&Machine, path, digest)?,
        };
        planned.stands = OnceLock::from((answer, source.readings.into_iter().collect()));
        Ok(())
    }

    /// A release, while it is current and the partner may read all of it.
    fn readable_release(&self, period: Period, id: &str) -> Result<Option<Publication>> {
        let tables = self.planner.released.newest_tables(period);
        let Some(table) = tables.iter().find(|table| table.manifest().id == id) else {
            return Ok(None);
        };
        table.release.publication()
    }

    /// Notes, durably, that a question gets these cells.
    pub(super) fn note_source(
        &self,
        planned: &Planned,
        from: &Publication,
        readings: &Readings,
    ) -> Result<()> {
        let Some(notes) = self.notes(planned).filter(|_| !from.manifest.unanswered) else {
            return Ok(());
        };
        let source = Source {
            id: from.manifest.id.clone(),
            readings: readings.clone().into_iter().collect(),
        };
        if from.manifest.question.is_none()
            || from.manifest.id.starts_with(engine::run::OWN_PRODUCT)
        {
            return source.write(&notes.of_partner);
        }
        source.write(&notes.of_everybody)?;
        match fs::remove_file(&notes.of_partner) {
            Err(cause) if cause.kind() != ErrorKind::NotFound => {
                Err(io_error("remove", &notes.of_partner, &cause))
            }
            _ => Ok(()),
        }
    }
}

impl Source {
    fn read(path: &Path) -> Result<Option<Self>> {
        let json = match fs::read(path) {
            Err(cause) if cause.kind() == ErrorKind::NotFound => return Ok(None),
            json => json.map_err(|cause| io_error("read", path, &cause))?,
        };
        serde_json::from_slice(&json).map(Some).map_err(|cause| {
            Error::fault(Code::F03, format!("the note of an earlier question is damaged: {cause}"))
                .at(path.display())
                .remedy("restore the file, or delete it; the question may then get other figures")
        })
    }

    fn write(&self, path: &Path) -> Result<()> {
        if Self::read(path)?.as_ref() == Some(self) {
            return Ok(());
        }
        let (folder, draft) = (path.with_file_name(""), path.with_extension(random_name()?));
        let json =
            serde_json::to_string(self).map_err(|cause| Error::fault_from(Code::F20, cause))?;
        private_folder(&folder)?;
        write_new(&draft, &json)?;
        let place = || {
            File::open(&draft)?.sync_all()?;
            fs::rename(&draft, path)?;
            File::open(&folder)?.sync_all()
        };
        place().map_err(|cause| io_error("write", path, &cause))
    }
}
