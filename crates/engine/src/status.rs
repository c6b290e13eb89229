//! The state of an instance, for the operator: days, last run, releases, budget, disk, keys, and what waits for whom.
//!
//! `quorate status`, the server's metrics and `quorate run` all read it here. Guarantee: it holds no count of people
//! or of rows. Its sizes are whole megabytes, and the only other fact that depends on rows is whether a day is partial, and why.
//! Source: governance §7.

mod days;
mod endings;
mod journal;
mod releases;
mod side_files;
mod waiting;

use jiff::Timestamp;
use ledger::History;
use privacy::CellLimit;
use publication::Period;
use serde::Serialize;

use crate::run::{Partner, Run};
use days::Timetable;
pub use days::{Class, Day, DayState};
#[doc(hidden)]
pub use endings::note_certificate;
pub use endings::{Ending, endings};
use error::Result;
pub use journal::{Journal, LastRun, Loaded, Refused, RunLock, RunState};
use planning::policy::{Policy, Within, questions};
pub use releases::{Loads, Release, ReleaseState, acknowledge, partners_due, releases};
#[doc(hidden)]
pub use side_files::note_refused_side_files;
use vault::Vault;
use vault::instance::{Instance, free, size};
use vault::keys::life::{self, KeyRecord};
pub use waiting::{Waiting, Who};

const MEGABYTE: u64 = 1_000_000;

/// The state of an instance at one moment.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Status {
    /// The name of the instance.
    pub name: String,
    /// The moment.
    pub at: Timestamp,
    /// The days of each class of data.
    pub classes: Vec<Class>,
    /// The newest list of objections; none before the first.
    pub objections: Option<Objections>,
    /// The newest `quorate run`; none before the first.
    pub last_run: Option<LastRun>,
    /// When the newest run ended in which no step failed.
    pub last_success: Option<Timestamp>,
    /// What the newest run could not load.
    pub refused: Vec<Refused>,
    /// Folders whose files the newest run found without a completeness marker.
    pub incomplete: Vec<String>,
    /// The releases that `quorate run` is responsible for.
    pub releases: Vec<Release>,
    /// The budget of each month that has data.
    pub budgets: Vec<PeriodBudget>,
    /// The disk of the vault.
    pub disk: Disk,
    /// The pseudonym keys.
    pub keys: Vec<KeyRecord>,
    /// What is frozen: `everything`, or `partner NAME`.
    pub frozen: Vec<String>,
    /// What waits for whom.
    pub waiting: Vec<Waiting>,
}

/// The age of the newest loaded list of objections: whoever objected since then may still be counted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Objections {
    /// When it was written.
    pub as_of: Timestamp,
    /// Seconds since then.
    pub lag_seconds: i64,
}

/// The privacy budget of a month; it follows from the ledger and the policy.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct PeriodBudget {
    /// The month, `2026-10`.
    pub period: String,
    /// The most that any person has paid in ρ.
    pub rho_spent: String,
    /// The most that a person may pay in ρ.
    pub rho_cap: String,
    /// How many more counts of people the reserve pays for, at the policy's default accuracy.
    pub questions_left: u64,
    /// That accuracy: half of the 95 % interval, in people.
    pub within: u32,
}

/// Disk space, in bytes that are whole megabytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Disk {
    /// What is free, rounded down.
    pub free_bytes: u64,
    /// What the disk holds in all, rounded down.
    pub size_bytes: u64,
    /// What the vault takes, rounded up.
    pub vault_bytes: u64,
}

impl Status {
    /// The state of the instance of `run` now; changes nothing, and waits for no load or release.
    ///
    /// # Errors
    /// `I96` for a damaged journal; a fault when the vault, the ledger or the keys cannot be read.
    pub fn read(run: &Run<'_>) -> Result<Self> {
        Self::with(run, &Journal::observed(run.instance)?)
    }

    /// [`Self::read`] with a journal that may not be written yet.
    ///
    /// # Errors
    /// A fault when the vault, the ledger or the keys cannot be read.
    pub fn with(run: &Run<'_>, journal: &Journal) -> Result<Self> {
        let (instance, at) = (run.instance, run.clock.now());
        let (vault, history) = (Vault::open(instance)?, run.history()?);
        let as_of = vault.opt_out_list_as_of();
        let age =
            |as_of| Objections { as_of, lag_seconds: at.duration_since(as_of).as_secs().max(0) };
        let loads = Loads {
            is_refused: side_files::refusal_delays_releases(instance, journal),
            unmarked: journal.unmarked.keys().copied().collect(),
            ..Loads::default()
        };
        let budgets = vault.periods()?.into_iter().map(|it| budget(run, &history, it));
        let inbox = run.inbox()?;
        let mut status = Self {
            name: instance.config.name.clone(),
            at,
            classes: days::classes(instance, &Timetable::of(run, &vault), journal)?,
            objections: as_of.map(age),
            last_run: journal.last_run,
            last_success: journal.last_success,
            refused: journal.refused.clone(),
            incomplete: journal.incomplete.clone(),
            releases: releases(run, &loads)?,
            budgets: budgets.collect::<Result<_>>()?,
            disk: disk(instance, &vault),
            keys: life::list(instance)?,
            frozen: inbox.frozen.iter().map(|it| it.of.clone()).collect(),
            waiting: Vec::new(),
        };
        status.waiting = waiting::of(&status, &inbox, (run, &vault, journal))?;
        Ok(status)
    }
}

fn budget(run: &Run<'_>, history: &History, period: Period) -> Result<PeriodBudget> {
    let (policy, month) = (run.policy, period.to_string());
    let price = usual_price(policy, crate::run::public_customers(run, history, period)?)?;
    let accountant = history.accountant(&month, policy.caps, None);
    let left = run.left((period, None), &Partner::operator())?.least(accountant.left());
    let caps = accountant.caps();
    Ok(PeriodBudget {
        period: month,
        rho_spent: accountant.spent().least(caps).rho.to_string(),
        rho_cap: caps.rho.to_string(),
        questions_left: questions(left, price),
        within: policy
            .questions
            .within
            .map_or_else(|| half_width(price.rho.nano()), Within::people),
    })
}

/// What a count pays if it states no accuracy. Where that follows the size of its groups, it is about a 32nd of the full
/// price from a million customers on (`bench/questions.py`). Half as many need half the noise, at four times the price.
fn usual_price(policy: &Policy, customers: Option<f64>) -> Result<privacy::Budget> {
    let own = &policy.questions;
    let full = own.price(own.within, CellLimit::ONE, policy.reserve)?;
    let millions = customers
        .filter(|_| own.within.is_none() && own.within_percent.is_some())
        .unwrap_or_default()
        / 1e6;
    let parts = (1..=32_u8)
        .rfind(|parts| f64::from(*parts) <= 32.0 * millions * millions)
        .map_or(1, u64::from);
    let allowed = own.default_at_most(policy.reserve).map_or(u64::MAX, |rho| rho.nano().max(1));
    let parts = parts.max(full.rho.nano().div_ceil(allowed).next_power_of_two());
    Ok(privacy::Budget {
        rho: privacy::Rho::from_nano(full.rho.nano().div_ceil(parts)).unwrap_or(full.rho),
        delta: privacy::Delta::from_atto(full.delta.atto().div_ceil(parts)).unwrap_or(full.delta),
    })
}

/// Half of the 95 % interval of a count that costs so many billionths of ρ: 1.96 / √(2ρ), to the nearest person.
fn half_width(nano: u64) -> u32 {
    // Twice the half-width is √(4 · 1.96² / 2ρ).
    let twice = (7_683_200_000 / nano.max(1)).isqrt();
    u32::try_from(twice.div_ceil(2)).unwrap_or(u32::MAX)
}

fn disk(instance: &Instance, vault: &Vault) -> Disk {
    let folder = instance.vault_dir();
    // A file that a purge has just removed takes no space.
    let files = vault.manifest().files().filter_map(|it| folder.join(it).metadata().ok());
    Disk {
        free_bytes: free(&folder) / MEGABYTE * MEGABYTE,
        size_bytes: size(&folder) / MEGABYTE * MEGABYTE,
        vault_bytes: files.map(|it| it.len()).sum::<u64>().next_multiple_of(MEGABYTE),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_accuracy_of_a_price_is_the_one_that_it_was_made_for() {
        assert_eq!(half_width(500_000), 62);
        for within in Within::all().filter(|it| it.people() <= 500) {
            assert_eq!(half_width(within.rho(CellLimit::ONE).nano()), within.people());
        }
    }
}
