//! Proposes and runs the releases that [`engine::status::releases`] finds due; it decides nothing itself.

use access::{Happened, Trail};
use engine::run::{Batch, Partner, Program, Run, left_for_products, of_access};
use engine::status::{Loads, Release, ReleaseState, partners_due, releases};
use error::{Code, Result};
use privacy::Budget;
use publication::Period;

use super::{Mode, Night, Step};
use crate::command::release::series_notes;
use crate::command::{PROGRAM, code_hash};
use crate::signals::Postponed;

impl Night<'_> {
    /// Finishes what a killed release left, and takes each open release one step further.
    pub(super) fn release(&mut self, run: &Run<'_>, loads: &Loads) {
        let mut all = Vec::new();
        self.step("calendar", |night| {
            let mut is_changed = false;
            if night.mode == Mode::Act {
                run.recover()?;
                is_changed = run.record_calendar()?;
            }
            all = releases(run, loads)?;
            let later = all.iter().filter(|it| it.state == ReleaseState::Unscheduled);
            let notes =
                later.map(|it| format!("{} {}: {}", it.product, it.period, it.state)).collect();
            Ok(is_changed.then(|| Step { notes, ..night.did("recorded the changed calendar") }))
        });
        self.price_corrections(run, &all);
        let due = all.iter().filter(|it| it.state == ReleaseState::Due);
        let batch =
            Batch::of(due.filter_map(|it| Some((it.product, it.period.parse().ok()?))), &|_, _| ());
        for release in &all {
            let Release { product, period, state, .. } = release;
            if state.is_settled() || matches!(state, ReleaseState::NotYet { .. }) {
                continue;
            }
            self.step("release", |night| {
                tracing::Span::current()
                    .record("product", product)
                    .record("period", period.as_str());
                let name = format!("{product} {period}");
                let step = night
                    .advance((run, &batch), release)
                    .unwrap_or_else(|it| Step::failed("not released", it));
                Ok(Some(Step { what: format!("{name}: {}", step.what), ..step }))
            });
        }
        let mut due = Vec::new();
        self.step("release", |_| partners_due(run, loads).map(|it| due = it).map(|()| None));
        if self.mode == Mode::Act {
            self.step("release", |night| {
                // After a failed round, nobody is charged for a worse release of their own.
                night.rounds(run, &mut due).inspect_err(|_| due.clear())
            });
        }
        for (partner, period) in due {
            self.step("release", |night| {
                let step = night
                    .for_partner(run, &partner, period)
                    .unwrap_or_else(|it| Step::failed("not released", it));
                Ok(Some(Step {
                    what: format!("zones of {} {period}: {}", partner.name, step.what),
                    ..step
                }))
            });
        }
    }

    /// Finishes a round that was interrupted, and measures a new one for each month. Its members leave `due`.
    fn rounds(&self, run: &Run<'_>, due: &mut Vec<(Partner, Period)>) -> Result<Option<Step>> {
        let mut released = run.finish_rounds()?;
        for of_month in due.chunk_by(|(_, first), (_, second)| first == second) {
            let (partners, months): (Vec<Partner>, Vec<Period>) = of_month.iter().cloned().unzip();
            let (digest, _postponed) = (code_hash()?, Postponed::begin());
            released
                .extend(Run { partial: true, ..again(run, &digest)? }.round(&partners, months[0])?);
        }
        for release in &released {
            let manifest = &release.outcome.publication.manifest;
            due.retain(|(partner, period)| {
                partner.name != release.partner || period.to_string() != manifest.period
            });
            Trail::of(&self.instance.root)
                .note(Happened::Charged, None, None, Some(&manifest.id))
                .map_err(of_access)?;
        }
        let members = released.len();
        Ok((members > 0)
            .then(|| self.did(format!("zones of {members} partners: released in one round"))))
    }

    fn for_partner(&self, run: &Run<'_>, partner: &Partner, period: Period) -> Result<Step> {
        if self.mode == Mode::Plan {
            return Ok(self.did("would charge its share and release"));
        }
        let digest = code_hash()?;
        // Its days were judged when it became due.
        let (run, _postponed) = (Run { partial: true, ..again(run, &digest)? }, Postponed::begin());
        let manifest = match run.for_partner(partner, period, None) {
            // Only a larger share mends that, and no engineer.
            Err(cause) if [Code::L06, Code::L07].contains(&cause.code()) => {
                return Ok(Step::waiting(
                    "questions have left too little of its share or of the reserve",
                ));
            }
            outcome => outcome?.publication.manifest,
        };
        Trail::of(&self.instance.root)
            .note(Happened::Charged, None, None, Some(&manifest.id))
            .map_err(of_access)?;
        Ok(self.did(format!("charged rho {} and released as {}", manifest.rho, manifest.id)))
    }

    fn advance(&self, (run, batch): (&Run<'_>, &Batch<'_>), release: &Release) -> Result<Step> {
        let (product, rho) = (release.product, &release.rho);
        let period: Period = release.period.parse()?;
        match (&release.state, self.mode) {
            // An allocated price follows from the loads and releases that come before it in the same night.
            (ReleaseState::Due, Mode::Plan)
                if rho != "0" && run.policy.product(product)?.is_allocated() =>
            {
                let left = left_for_products(&*run.history()?, period, run.policy).rho;
                Ok(self.did(format!("would charge about rho {rho} and release; all products of the month together at most rho {left}")))
            }
            (ReleaseState::Due, Mode::Plan) => {
                Ok(self.did(format!("would charge at most rho {rho} and release")))
            }
            (ReleaseState::Propose, Mode::Plan) => Ok(self.did("would propose it to the officers")),
            (ReleaseState::Due, Mode::Act) => self.measure((run, batch), release, period),
            (ReleaseState::Propose, Mode::Act) => {
                // Its days were judged when it became due.
                let proposed = Run { partial: true, ..again(run, run.code_hash)? }
                    .propose(product, period, false)?;
                Ok(self.did(format!("proposed as {}", proposed.0.of)))
            }
            (ReleaseState::Refused { code }, _) => Err(code.clone()),
            _ => Ok(Step::waiting(release.standing())),
        }
    }

    fn measure(
        &self,
        (run, batch): (&Run<'_>, &Batch<'_>),
        release: &Release,
        period: Period,
    ) -> Result<Step> {
        // The digest takes a while, and only a charge needs it.
        let digest = code_hash()?;
        let run = again(run, &digest)?;
        // A stop between the charge and the publication would waste the charge.
        let _postponed = Postponed::begin();
        let outcome = match run.product_in(batch, release.product, period) {
            Err(cause) if cause.code() == Code::P16 => {
                return Ok(Step::waiting("waits for the decision on a held release"));
            }
            outcome => outcome?,
        };
        let id = &outcome.publication.manifest.id;
        let Some(Budget { rho, .. }) = outcome.charged else {
            return Ok(self.did(format!("released meanwhile as {id}")));
        };
        Trail::of(&self.instance.root)
            .note(Happened::Charged, None, None, Some(id))
            .map_err(of_access)?;
        if outcome.held {
            return Ok(self.did(format!("charged rho {rho} and held for an officer as {id}")));
        }
        let series = series_notes(&outcome.publication.manifest);
        let notes = outcome.unweighted.iter().cloned().chain(series).collect();
        Ok(Step { notes, ..self.did(format!("charged rho {rho} and published as {id}")) })
    }
}

/// Another run like this one, for the program with this digest.
pub(super) fn again<'run>(run: &Run<'run>, digest: &'run str) -> Result<Run<'run>> {
    let own = Run::new(run.instance, run.policy, Program { name: PROGRAM, digest })?;
    Ok(Run { clock: run.clock, waiting: run.waiting, pace: run.pace, ..own })
}
