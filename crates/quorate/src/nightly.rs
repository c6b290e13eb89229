//! The nightly run: does what is due, and nothing twice.
//!
//! (1) Take the lock. (2) Finish what a killed release left. (3) Load new deliveries, which seals their days and writes
//! their reports; apply corrections. Stop if the clock may be wrong. (4) Propose or run the releases that are due, and record the root of receipts. (5) Update the copy in PostgreSQL. (6) Purge, and
//! rotate the keys. (7) Derive stays and trips for the morning's questions. (8) Record the outcome.
//!
//! Guarantee: each step finds its work in the vault, the ledger and the keys, and is atomic, so a run that is killed
//! anywhere is continued by the next. A step that fails does not stop the later ones: retention does not depend on a
//! database or on the policy. Manual: docs/nightly.md.

mod corrections;
mod interim_notes;
mod lists;
mod load;
mod release;
mod step;
#[cfg(test)]
mod tests;
mod upkeep;

use engine::run::{Program, Run, check_not_behind};
use engine::status::{DayState, Ending, Journal, LastRun, RunLock, RunState, Status, Who, endings};
use error::Code;
use error::Result;
use planning::policy::Policy;
use serde::Serialize;
use tracing::field::Empty;
use vault::clock::Clock;
use vault::instance::Instance;
use vault::keys::Today;

use crate::command::{PROGRAM, code_hash, code_hash_for, waiting};
pub use step::Step;

/// The exit code of a run after which something waits for an engineer: that of a failed check.
const ATTENTION: u8 = 5;

/// Whether a run changes anything.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mode {
    /// It does what is due.
    Act,
    /// It only says what is due.
    Plan,
}

/// What a run did, or would do.
#[derive(Debug, Serialize)]
pub struct Report {
    /// Whether it is only a plan.
    pub plan: bool,
    /// The steps that had something to do or to say, in their order.
    pub steps: Vec<Step>,
    /// The state of the instance afterwards; none for a plan, or if it cannot be read.
    pub status: Option<Status>,
    /// What must be renewed within a month.
    pub endings: Vec<Ending>,
    /// That of the first step that failed; else 5 if something waits for an engineer; else 0.
    pub exit_code: u8,
}

/// A run in progress.
struct Night<'own> {
    instance: &'own Instance,
    clock: &'own dyn Clock,
    mode: Mode,
    lock: RunLock,
    journal: Journal,
    steps: Vec<Step>,
    changed: std::collections::BTreeMap<publication::Period, corrections::Changed>,
}

/// Does what is due at the time of `clock`, or says what that is.
///
/// # Errors
/// `I95` while another run is in progress; what keeps the journal from being read or written. The failure of a step is
/// part of the report.
pub fn run(instance: &Instance, clock: &dyn Clock, mode: Mode) -> Result<Report> {
    let span = tracing::info_span!("run", outcome = Empty).entered();
    let report = Night::begin(instance, clock, mode).and_then(Night::finish);
    match &report {
        Ok(Report { steps, exit_code, .. }) => {
            let outcome =
                if mode == Mode::Plan { "planned" } else { state(steps, *exit_code).name() };
            span.record("outcome", outcome);
            tracing::info!(outcome, exit_code, "run");
        }
        Err(cause) => {
            span.record("outcome", "failed");
            let (code, exit_code) = (cause.code().as_str(), cause.exit_code());
            tracing::error!(outcome = "failed", code, exit_code, "run");
        }
    }
    report
}

fn state(steps: &[Step], exit_code: u8) -> RunState {
    match exit_code {
        _ if steps.iter().any(|it| it.error.is_some()) => RunState::Failed,
        0 => RunState::Done,
        _ => RunState::Attention,
    }
}

impl<'own> Night<'own> {
    fn begin(instance: &'own Instance, clock: &'own dyn Clock, mode: Mode) -> Result<Self> {
        let lock = RunLock::take(instance)?;
        let mut journal = Journal::read(instance)?;
        let is_interrupted = journal.last_run.is_some_and(|it| it.state == RunState::Running);
        let started = clock.now();
        journal.last_run = Some(LastRun { started, finished: None, state: RunState::Running });
        let (steps, changed) = Default::default();
        let mut night = Self { instance, clock, mode, lock, journal, steps, changed };
        night.save()?;
        if is_interrupted {
            night.step("resume", |night| Ok(Some(night.did("the last run was interrupted"))));
        }
        Ok(night)
    }

    fn finish(mut self) -> Result<Report> {
        let (instance, clock) = (self.instance, self.clock);
        if self.distrusts(check_not_behind(instance, clock).err()) {
            return self.close(None);
        }
        let loads = self.load()?;
        // After the loads, which may bring a newer month, and the geography and the sites that the policy names.
        let today = Today::of(instance, clock).map_err(Today::for_unattended);
        if self.distrusts(today.clone().err()) {
            return self.close(None);
        }
        let policy = Policy::read(instance).and_then(|it| Ok((code_hash_for(&it)?, it)));
        let run = policy.as_ref().map_err(Clone::clone).and_then(|(digest, policy)| {
            let run = Run::new(instance, policy, Program { name: PROGRAM, digest })?;
            Ok(Run { clock, waiting: &waiting, pace: &server::pace, ..run })
        });
        match &run {
            Ok(run) => {
                self.release(run, &loads);
                self.receipts(run);
                if self.mode == Mode::Act {
                    self.step("counts", |_| {
                        query::StoredCounts::of(instance).compare_again(run).map(|_| None)
                    });
                }
                self.mirror(run);
            }
            Err(cause) => self.step("release", |_| Err(cause.clone())),
        }
        self.purge(today);
        let (mut status, mut to_renew) = (None, Vec::new());
        if let (Mode::Act, Ok(run)) = (self.mode, &run) {
            // A question reads only what was prepared under its own program's digest.
            self.step("questions", |_| {
                release::again(run, &code_hash()?)?.prepare_questions().map(|()| None)
            });
            self.step("status", |night| {
                status = Some(Status::with(run, &night.journal)?);
                to_renew = endings(run)?;
                run.keep_outlines()?;
                Ok(None)
            });
        }
        Ok(Report { endings: to_renew, ..self.close(status)? })
    }

    /// Reports a check of the clock that failed; other faults are left to the steps that meet them.
    fn distrusts(&mut self, cause: Option<error::Error>) -> bool {
        let Some(cause) = cause.filter(|it| it.code() == Code::I82) else { return false };
        self.step("clock", |_| Ok(Some(Step::failed("not trusted, so the run stops here", cause))));
        true
    }

    /// Records how the run ended.
    fn close(mut self, mut status: Option<Status>) -> Result<Report> {
        let failure = self.steps.iter().find_map(|it| it.error.as_ref());
        let is_waiting = status.iter().flat_map(|it| &it.waiting).any(|it| it.who == Who::Engineer);
        let exit_code =
            failure.map_or(if is_waiting { ATTENTION } else { 0 }, error::Error::exit_code);
        let (finished, state) = (Some(self.clock.now()), state(&self.steps, exit_code));
        let journal = &mut self.journal;
        journal.last_run = journal.last_run.map(|it| LastRun { finished, state, ..it });
        if state != RunState::Failed {
            journal.last_success = finished;
        }
        if let Some(status) = &mut status {
            (status.last_run, status.last_success) = (journal.last_run, journal.last_success);
            for class in &status.classes {
                let missed = journal.missed.entry(class.class.to_owned()).or_default();
                missed.retain(|day| class.days.first().is_some_and(|it| it.day <= *day));
                missed.extend(class.with(DayState::Missing));
            }
        }
        self.save()?;
        Ok(Report {
            plan: self.mode == Mode::Plan,
            steps: self.steps,
            status,
            endings: Vec::new(),
            exit_code,
        })
    }

    fn save(&self) -> Result<()> {
        match self.mode {
            Mode::Act => self.journal.write(self.instance, &self.lock),
            Mode::Plan => Ok(()),
        }
    }
}
