//! The last steps of a run: the root of receipts, the copy in PostgreSQL, the purge and the keys.

use engine::run::Run;
use error::{Code, Result};
use ingest::retention::{self, purge};
use publication::Period;
use vault::keys::life::{self, Early, KeyState, Rotation};
use vault::keys::{PseudonymKey, Today};

use super::{Mode, Night, Step};
use crate::command::mirror;

impl Night<'_> {
    /// Records the day's root over the receipts of people's requests; it happens every day, so only a failure is reported.
    pub(super) fn receipts(&mut self, run: &Run<'_>) {
        if self.mode == Mode::Act {
            self.step("receipts", |_| run.seal_receipts().map(|_| None));
        }
    }

    /// Brings the copy in PostgreSQL up to date, if there is one.
    pub(super) fn mirror(&mut self, run: &Run<'_>) {
        let Some(address) = &run.instance.config.run.mirror else { return };
        self.step("mirror", |night| {
            let (copied, left_out) = mirror::update(run, address, night.mode == Mode::Plan)?;
            let notes: Vec<String> =
                copied.into_iter().filter(|it| it.differs).map(|it| it.name).collect();
            let step = match left_out {
                Some(cause) if cause.code() != Code::P14 => {
                    Step::failed("a partner has no tables in the copy", cause)
                }
                _ if notes.is_empty() => return Ok(None),
                _ => night.did(night.tense("updated the copy", "would update the copy")),
            };
            Ok(Some(Step { notes, ..step }))
        });
    }

    /// Removes what is past its time, and then rotates the keys.
    pub(super) fn purge(&mut self, today: Result<Today>) {
        let trusted = today.as_ref().ok().copied();
        self.step("purge", |night| {
            let today = today?;
            let mode = if night.mode == Mode::Act {
                retention::Mode::Remove
            } else {
                retention::Mode::DryRun
            };
            let purged = purge(night.instance, today, mode)?;
            let mut notes = purged.lines();
            let changed = purged.rows.iter().filter(|(_, rows)| **rows > 0);
            let months: Vec<&str> = changed.map(|(month, _)| month.as_str()).collect();
            if !months.is_empty() {
                let applied = night.tense("applied", "would apply");
                notes.push(format!(
                    "{applied} the newest list of exclusions to {}",
                    months.join(", ")
                ));
            }
            Ok((!notes.is_empty())
                .then(|| Step { notes, ..night.did(night.tense("removed", "would remove")) }))
        });
        let Some(today) = trusted else { return };
        self.step("keys", |night| {
            let rotation = night.rotate(today)?;
            let made = rotation.made.iter().map(|it| (night.tense("created", "would create"), it));
            let gone =
                rotation.destroyed.iter().map(|it| (night.tense("destroyed", "would destroy"), it));
            let all: Vec<String> =
                made.chain(gone).map(|(did, it)| format!("{did} the key of {it}")).collect();
            Ok((!all.is_empty()).then(|| night.did(all.join("; "))))
        });
    }

    /// Creates the key of this month, and destroys those whose people are past their retention.
    fn rotate(&self, today: Today) -> Result<Rotation> {
        let (instance, present) = (self.instance, Period::of(today.day()));
        let keys = life::list(instance)?;
        let made = Some(present.to_string()).filter(|own| keys.iter().all(|it| it.period != *own));
        if self.mode == Mode::Act && made.is_some() {
            PseudonymKey::of(instance, present)?;
        }
        let mut destroyed = Vec::new();
        for key in keys {
            let period: Period = key.period.parse()?;
            if period.days_after(instance.config.retention.people)? < today.day() {
                // Also one that counts as destroyed: a kill may have left its bytes.
                if self.mode == Mode::Act {
                    life::destroy(instance, period, today, Early::Refused)?;
                }
                destroyed.extend((key.state == KeyState::Live).then_some(key.period));
            }
        }
        if self.mode == Mode::Act {
            vault::keys::sweep(instance)?;
        }
        Ok(Rotation { made, destroyed })
    }
}
