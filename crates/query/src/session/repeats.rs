//! A repeated question gets the figures that it got before, whatever was published or asked in between.
//!
//! Several releases and answers may contain a question, and which of them is best changes as more are stored. So the
//! choice is made once, and noted in `repeats/MONTH/` under a digest of the question before any figure leaves. The first
//! stored answer is noted for everybody. A release is noted for the one partner, since others may not read it, and so is a
//! measurement that the partner asked for with `--fresh`, since the others did not.
//!
//! A note lapses when its source is withdrawn, corrected or closed to the partner. It follows from questions and published
//! figures alone. Source: privacy model §8 (order of answers).

use std::fs;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use engine::publish;
use error::{Code, io_error};
use ledger::disk::Machine;
use publication::dimension::Dimension;
use publication::{Manifest, Period, Publication};
use serde::{Deserialize, Serialize};
use support::replace_file;
use vault::instance::private_folder;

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
        for note in [&notes.of_partner, &notes.of_everybody] {
            if let Some(source) = Source::read(note)?
                && let Some(found) = self.read_source(planned, &source.id)?
            {
                planned.stands = OnceLock::from((found, source.readings.into_iter().collect()));
                break;
            }
        }
        Ok(())
    }

    /// The release or answer with a noted id; none if its note has lapsed.
    fn read_source(&self, planned: &mut Planned, id: &str) -> Result<Option<Publication>> {
        if let Some(release) = self.readable_release(planned.priced.plan.period, id)? {
            return Ok(Some(release));
        }
        let answers = self.run.shared_answers(&planned.priced.plan)?;
        let Some(position) = answers.iter().position(|(answer, _)| answer.id == id) else {
            return Ok(None);
        };
        // If this partner had the answer measured again, whatever it read from that answer follows.
        let noted = &answers[position];
        let mut newest = noted;
        for later in &answers[position + 1..] {
            let (answer, _) = later;
            if publication::about(&answer.snapshot) != answer.snapshot
                && asks_the_same(answer, &noted.0)
                && self.has_paid_for(answer)?
            {
                newest = later;
            }
        }
        let (manifest, (path, digest)) = newest;
        Ok(Some(match planned.stands.take() {
            Some((found, _)) if found.manifest.id == manifest.id => found,
            _ => publish::read(&Machine, path, digest)?,
        }))
    }

    fn has_paid_for(&self, answer: &Manifest) -> Result<bool> {
        let history = self.run.history()?;
        let mut charges = history.charged().iter().rev().map(|charged| &charged.charge);
        let charge = charges.find(|charge| charge.id.as_str() == answer.ledger_entry);
        Ok(charge.is_some_and(|charge| charge.partner == self.partner.name))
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
        let source = Source::of(from, readings);
        let is_release = from.manifest.question.is_none()
            || from.manifest.id.starts_with(engine::run::OWN_PRODUCT);
        if is_release || !self.note_for_everybody(planned, &source, &notes)? {
            return source.write(&notes.of_partner);
        }
        match fs::remove_file(&notes.of_partner) {
            Err(cause) if cause.kind() != ErrorKind::NotFound => {
                Err(io_error("remove", &notes.of_partner, &cause))
            }
            _ => Ok(()),
        }
    }

    /// Keeps a question's stored answer for the other partners, before it is measured again. An answer of an early
    /// version has no note.
    pub(super) fn note_earlier_answer(&self, planned: &Planned) -> Result<()> {
        let earlier = self.run.answered(&planned.priced.plan)?;
        let earlier = earlier.filter(|answer| !answer.manifest.unanswered);
        let Some((earlier, notes)) = earlier.zip(self.notes(planned)) else { return Ok(()) };
        let source = Source::of(&earlier, &planned.priced.readings);
        self.note_for_everybody(planned, &source, &notes).map(drop)
    }

    /// Notes an answer for everybody, unless another one is noted and still stands. Returns whether it is the noted one.
    fn note_for_everybody(
        &self,
        planned: &Planned,
        source: &Source,
        notes: &Notes,
    ) -> Result<bool> {
        if let Some(noted) = Source::read(&notes.of_everybody)? {
            if noted == *source {
                return Ok(true);
            }
            let answers = self.run.shared_answers(&planned.priced.plan)?;
            if answers.iter().any(|(answer, _)| answer.id == noted.id) {
                return Ok(false);
            }
        }
        source.write(&notes.of_everybody).map(|()| true)
    }
}

impl Source {
    fn of(from: &Publication, readings: &Readings) -> Self {
        Self { id: from.manifest.id.clone(), readings: readings.clone().into_iter().collect() }
    }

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

        let json =
            serde_json::to_string(self).map_err(|cause| Error::fault_from(Code::F20, cause))?;
        private_folder(&path.with_file_name(""))?;
        replace_file(path, json).map_err(|cause| io_error("write", path, &cause))
    }
}
