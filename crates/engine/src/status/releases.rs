//! Which releases `quorate run` owes, and what each of them waits for.
//!
//! Guarantee: a release is due only if (1) the calendar has its product in a month from `[run] release_from` on,
//! (2) the ledger has no charge for the product in that month or in the rest of its calendar span, (3) the month ended
//! `[run] release_after_days` ago, (4) each of its days is loaded or skipped, (5) no delivery is refused, and
//! (6) nothing is frozen, the approvals are there and the budget allows it. None of these tests reads a row.
//! A series needs neither (3) nor (4), and its own charge does not count in (2): it is due whenever a day is loaded and not drawn.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use error::Code;
use jiff::civil::Date;
use ledger::{History, Record, State};
use privacy::Budget;
use publication::{Period, View};
use serde::Serialize;

use super::days::Timetable;
use crate::error::{Error, Kind, Result};
use crate::policy::ProductPolicy;
use crate::run::{Run, Series, Standing, check_open, left_for_products};
use crate::vault::{Vault, spans};

/// A product in a month of its calendar.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Release {
    /// The product.
    pub product: &'static str,
    /// The month, `2026-10`.
    pub period: String,
    /// The most that it costs each person in ρ.
    pub rho: String,
    /// How far it is.
    #[serde(flatten)]
    pub state: ReleaseState,
}

/// How far a release is.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "state", rename_all = "snake_case")]
pub enum ReleaseState {
    /// Its month has not ended, or not long enough ago.
    NotYet {
        /// The first day on which it may be released.
        from: Date,
    },
    /// Some of its days are neither loaded nor skipped.
    Incomplete {
        /// These days, as ranges.
        days: Vec<String>,
        /// Whether the files of any of them are overdue.
        overdue: bool,
    },
    /// A delivery is refused, which may hold corrections or objections.
    Postponed,
    /// Answers and releases are frozen.
    Frozen,
    /// The policy has changed, and officers have yet to approve it.
    Policy,
    /// The next run proposes it to the officers.
    Propose,
    /// Officers have yet to approve it.
    Proposed {
        /// The proposal.
        id: String,
        /// How many approvals are missing.
        missing: usize,
    },
    /// The next run charges for it.
    Due,
    /// The policy or the budget does not allow it.
    Refused {
        /// Why.
        #[serde(serialize_with = "code_of")]
        code: Error,
    },
    /// Another release is held, and has to be decided first.
    Blocked {
        /// That release.
        by: String,
    },
    /// Its values wait for an officer.
    Held {
        /// The release.
        id: String,
    },
    /// It is published.
    Published {
        /// The release.
        id: String,
    },
    /// It was withdrawn, or its files are lost; it is never repeated automatically.
    Withdrawn,
    /// It was charged and not published: its command was killed, or is still running.
    Abandoned {
        /// The charge.
        charge: String,
    },
    /// The last instalment of a series was recorded and not published; its days stay missing.
    Interrupted {
        /// These days, as ranges.
        days: Vec<String>,
    },
    /// The ledger was restored, and the entries that were lost may have paid for it.
    Restored,
}

fn code_of<S: serde::Serializer>(cause: &Error, out: S) -> Result<S::Ok, S::Error> {
    out.serialize_str(cause.code().as_str())
}

impl fmt::Display for ReleaseState {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NotYet { from } => write!(out, "not before {from}"),
            Self::Incomplete { days, .. } => write!(out, "waits for the days {}", days.join(", ")),
            Self::Postponed => write!(out, "postponed while a delivery is refused"),
            Self::Frozen => write!(out, "waits for the freeze to end"),
            Self::Policy => write!(out, "waits for the approval of the policy"),
            Self::Propose => write!(out, "due to be proposed"),
            Self::Proposed { id, missing } => {
                let approvals = if *missing == 1 { "approval" } else { "approvals" };
                write!(out, "proposed as {id}, and waits for {missing} {approvals}")
            }
            Self::Due => write!(out, "due"),
            Self::Refused { code } => {
                write!(out, "{}", code.to_string().lines().next().unwrap_or_default())
            }
            Self::Blocked { by } => write!(out, "waits for the decision on {by}"),
            Self::Held { id } => write!(out, "held for an officer as {id}"),
            Self::Published { id } => write!(out, "published as {id}"),
            Self::Withdrawn => write!(out, "withdrawn or lost, and not repeated"),
            Self::Abandoned { charge } => write!(out, "charged as {charge}, but not published"),
            Self::Interrupted { days } => {
                write!(
                    out,
                    "its last run did not end, and these days stay missing: {}",
                    days.join(", ")
                )
            }
            Self::Restored => write!(out, "may have been charged before the ledger was restored"),
        }
    }
}

/// What the loads of a run leave, or would leave.
#[derive(Clone, Debug, Default)]
pub struct Loads {
    /// Days that are not loaded yet and would be, by class.
    pub coming: BTreeMap<&'static str, BTreeSet<Date>>,
    /// Whether a delivery is refused.
    pub is_refused: bool,
}

/// The releases of the calendar in the months that have data, oldest first; none without `[run] release_from`.
///
/// # Errors
/// A fault when the vault or the ledger cannot be read.
pub fn releases(run: &Run<'_>, loads: &Loads) -> Result<Vec<Release>> {
    let Some(first) = run.instance.config.run.release_from else { return Ok(Vec::new()) };
    let (vault, history) = (Vault::open(run.instance)?, run.history()?);
    let coming = loads.coming.values().flatten().map(|it| Period::of(*it));
    let periods: BTreeSet<Period> = vault.periods()?.into_iter().chain(coming).collect();
    let timetable = Timetable::of(run, &vault);
    let judge = Judge { run, vault: &vault, history: &history, timetable, loads };
    let mut all = Vec::new();
    for &period in periods.range(first..) {
        let mut left = left_for_products(&history, period, run.policy);
        for own in run.policy.due(period.month()) {
            let is_paid =
                Series::of(&history, own.product.name, period).is_some_and(|it| it.is_open);
            let cost = if is_paid { Budget::ZERO } else { own.cost().unwrap_or(Budget::MAX) };
            let mut state = judge.state(own, period)?;
            if matches!(state, ReleaseState::Due | ReleaseState::Propose) {
                match left.checked_sub(cost) {
                    Some(rest) => left = rest,
                    None => state = unaffordable(cost, left),
                }
            }
            let (period, rho) = (period.to_string(), cost.rho.to_string());
            all.push(Release { product: own.product.name, period, rho, state });
        }
    }
    Ok(all)
}

fn unaffordable(cost: Budget, left: Budget) -> ReleaseState {
    let what = format!(
        "it costs rho {} and delta {}, and rho {} and delta {} are left for releases",
        cost.rho, cost.delta, left.rho, left.delta
    );
    let remedy = "nothing was charged; see `quorate ledger budget`";
    ReleaseState::Refused { code: Error::budget(Code::L01, what).remedy(remedy) }
}

/// What the state of a release follows from.
struct Judge<'own> {
    run: &'own Run<'own>,
    vault: &'own Vault,
    history: &'own History,
    timetable: Timetable<'own>,
    loads: &'own Loads,
}

impl Judge<'_> {
    fn state(&self, own: &ProductPolicy, period: Period) -> Result<ReleaseState> {
        if own.product.is_series() {
            return self.of_series(own, period);
        }
        if let Some(state) = paid(self.history, own, period) {
            return Ok(state);
        }
        let settings = self.timetable.settings;
        let from = period.days_after(settings.release_after_days + 1)?;
        if self.timetable.today < from {
            return Ok(ReleaseState::NotYet { from });
        }
        let (view, record) = (own.product.view, self.vault.record(period));
        let (web, stays) = (("web", &record.visit), ("events", &record.stay));
        let tables = match view {
            View::Visit => vec![web],
            View::LocatedVisit | View::StaySite => vec![stays, web],
            view if view.is_of_stays() => vec![stays],
            _ => vec![("events", &record.presence)],
        };
        let absent =
            |day: Date| tables.iter().filter(move |it| !it.1.days.contains_key(&day.to_string()));
        let is_coming = |day: &Date| {
            absent(*day).all(|of| self.loads.coming.get(of.0).is_some_and(|it| it.contains(day)))
        };
        let days = period.days().filter(|_| view != View::Subscriber);
        let (coming, lacking): (Vec<Date>, Vec<Date>) =
            days.filter(|it| absent(*it).next().is_some()).partition(is_coming);
        let lacking: Vec<Date> = lacking.into_iter().filter(|it| !settings.skips(*it)).collect();
        if !lacking.is_empty() {
            let overdue = lacking.iter().any(|it| self.timetable.is_overdue(*it));
            return Ok(ReleaseState::Incomplete { days: spans(lacking.into_iter()), overdue });
        }
        self.ready(own, period, !coming.is_empty() || record.batches.is_empty())
    }

    /// The state of a series, which waits for no day.
    fn of_series(&self, own: &ProductPolicy, period: Period) -> Result<ReleaseState> {
        let (record, today) = (self.vault.record(period), self.timetable.today);
        let is_loaded = |day: &Date| record.stay.days.contains_key(&day.to_string());
        let is_coming =
            |day: &Date| self.loads.coming.get("events").is_some_and(|it| it.contains(day));
        let sealed = period.days().filter(|it| *it != today && (is_loaded(it) || is_coming(it)));
        let paid = paid(self.history, own, period);
        let Some(series) = Series::of(self.history, own.product.name, period) else {
            let days: Vec<Date> = sealed.collect();
            return match paid {
                Some(state) => Ok(state),
                None if days.is_empty() => Ok(ReleaseState::NotYet {
                    from: today.max(period.first_day()).tomorrow().unwrap_or(today),
                }),
                None => self.ready(own, period, !days.iter().any(is_loaded)),
            };
        };
        let undrawn = series.undrawn(sealed);
        let last = series.instalments.last().filter(|it| it.state == State::Abandoned);
        let interrupted = last.filter(|it| self.history.is_open(&it.charge.id));
        Ok(match (paid, interrupted.and_then(|it| it.charge.instalment.as_ref())) {
            (Some(held @ ReleaseState::Held { .. }), _) => held,
            _ if !undrawn.is_empty() && !series.is_open => ReleaseState::Restored,
            _ if !undrawn.is_empty() => self.ready(own, period, false)?,
            (_, Some(lost)) => {
                let days = period.days().filter(|it| lost.days.contains(&it.day().unsigned_abs()));
                ReleaseState::Interrupted { days: spans(days) }
            }
            (paid, None) => paid.unwrap_or(ReleaseState::Withdrawn),
        })
    }

    /// The state of a release that has its days, or will have them after the loads that are `coming`.
    fn ready(&self, own: &ProductPolicy, period: Period, is_coming: bool) -> Result<ReleaseState> {
        Ok(if self.loads.is_refused {
            ReleaseState::Postponed
        } else if check_open(self.run.instance, self.history, "operator").is_err() {
            ReleaseState::Frozen
        } else if is_coming {
            // Its plan depends on the days, so nobody can have approved it yet.
            let is_free = self.run.policy.approval == crate::policy::Approval::None;
            if is_free { ReleaseState::Due } else { ReleaseState::Propose }
        } else {
            self.approved(own.product.name, period)?
        })
    }

    /// The state of a release whose month is complete.
    fn approved(&self, product: &str, period: Period) -> Result<ReleaseState> {
        Ok(match self.run.standing(product, period) {
            Ok(Standing::Propose) => ReleaseState::Propose,
            Ok(Standing::Waits { id, missing }) => ReleaseState::Proposed { id, missing },
            Ok(Standing::Blocked { by }) => ReleaseState::Blocked { by },
            Ok(Standing::Run) => ReleaseState::Due,
            Err(cause) if cause.code() == Code::P12 => ReleaseState::Policy,
            Err(cause) if cause.kind() == Kind::Fault => return Err(cause),
            Err(code) => ReleaseState::Refused { code },
        })
    }
}

/// What became of the newest charge for a product in the calendar span that begins with `period`, if there may be one.
fn paid(history: &History, own: &ProductPolicy, period: Period) -> Option<ReleaseState> {
    let is_in_span = |it: &str| it.parse().is_ok_and(|it| own.schedule.since(it) == period);
    let mut charges = history.charges();
    charges.retain(|it| it.charge.subject == own.product.name && is_in_span(&it.charge.period));
    let published = charges.iter().rev().find_map(|it| match &it.state {
        State::Published(it) => Some(ReleaseState::Published { id: it.release.clone() }),
        State::Held(it) => Some(ReleaseState::Held { id: it.release.clone() }),
        State::Abandoned => None,
    });
    let unpublished = charges.last().map(|it| {
        if history.is_open(&it.charge.id) {
            ReleaseState::Abandoned { charge: it.charge.id.to_string() }
        } else {
            ReleaseState::Withdrawn
        }
    });
    let is_unknown = history.entries().iter().any(|it| match &it.record {
        Record::Restoration(it) => {
            it.lost.keys().any(|it| is_in_span(it))
                || it.closed.as_ref().is_some_and(|it| period.to_string() <= *it)
        }
        _ => false,
    });
    published.or(unpublished).or(is_unknown.then_some(ReleaseState::Restored))
}
