//! Which releases `quorate run` owes, and what each of them waits for.
//!
//! Guarantee: a release is due only if (1) the calendar has its product in a month from `[run] release_from` on, and had
//! it while that month was open, (2) the ledger has no charge for the product in that month or in the rest of its calendar
//! span, and the operator does not do without it, (3) the month ended `[run] release_after_days` ago, (4) each of its days
//! is loaded, skipped or before the first delivery, and none is doubtful or has further files, (5) no delivery is refused, and (6) nothing is frozen, the approvals
//! are there and the budget allows it. A series needs neither (3) nor (4), and its own charge does not count in (2): it is
//! due whenever a day is loaded, not doubtful and not drawn. The charge of a withdrawn release counts in (2) even if a
//! restore has lost it.

use std::borrow::Cow;
use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use error::Code;
use jiff::civil::Date;
use ledger::{Charge, History, Paid, Record, State};
use privacy::Budget;
use publication::{Period, View};
use serde::Serialize;

use super::days::Timetable;
use crate::governance::own_releases::is_own;
use crate::governance::rights::kept_withdrawals;
use crate::run::{
    Acknowledged, OWN_PRODUCT, Partner, Run, Series, Standing, absence_in, charges_in_span,
    check_open, kept_until, left_for_products, priced,
};
use error::{Error, Kind, Result};
use planning::policy::ProductPolicy;
use vault::lock::Reading;
use vault::{Vault, WhyLeftOut, spans};

/// A product in a month of its calendar.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Release {
    /// The product.
    pub product: &'static str,
    /// The month, `2026-10`.
    pub period: String,
    /// The most that it costs each person in ρ, if it is the next release.
    pub rho: String,
    /// The last day on which its data are kept; none once it needs them no more.
    pub deadline: Option<Date>,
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
    /// Some of its days are doubtful, have further files or, in a series, are partial.
    Undecided {
        /// These days, as ranges.
        days: Vec<String>,
    },
    /// Its data were deleted while it waited.
    Expired {
        /// The last day on which they were kept.
        kept_until: Date,
    },
    /// The operator does without it.
    Acknowledged,
    /// Its product came onto the calendar when the month was no longer open.
    Unscheduled,
    /// The month has no data or no budget for a product whose prices are allocated.
    LeftOut {
        /// What is missing.
        why: String,
    },
}

impl ReleaseState {
    /// Whether nobody has anything left to do about it.
    #[must_use]
    pub const fn is_settled(&self) -> bool {
        matches!(
            self,
            Self::Published { .. }
                | Self::Withdrawn
                | Self::Acknowledged
                | Self::Unscheduled
                | Self::LeftOut { .. }
        )
    }
}

impl Release {
    /// Its state in words, with its deadline.
    #[must_use]
    pub fn standing(&self) -> String {
        match self.deadline {
            Some(day) => format!("{}; its {} expire after {day}", self.state, self.data()),
            None => self.state.to_string(),
        }
    }

    /// The key under `[retention]` that limits what it reads.
    pub(super) fn data(&self) -> &'static str {
        match planning::product::named(self.product).map(|it| it.view) {
            Ok(View::Subscriber) => "people",
            Ok(view) if view.is_of_stays() => "stays",
            _ => "rows",
        }
    }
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
            Self::Undecided { days } => {
                write!(out, "waits for a decision on the days {}", days.join(", "))
            }
            Self::Expired { kept_until } => {
                write!(out, "can no longer be measured: its data expired after {kept_until}")
            }
            Self::Acknowledged => write!(out, "acknowledged, and left as it is"),
            Self::LeftOut { why } => write!(out, "left out: {why}"),
            Self::Unscheduled => write!(out, "left out: the product starts with a later month"),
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
    /// Sealed days whose files were written again, and wait for their marker.
    pub unmarked: BTreeSet<Date>,
}

/// The releases of the calendar in the months that have data, oldest first; none without `[run] release_from`.
///
/// # Errors
/// A fault when the vault or the ledger cannot be read.
pub fn releases(run: &Run<'_>, loads: &Loads) -> Result<Vec<Release>> {
    let Some(first) = run.instance.config.run.release_from else { return Ok(Vec::new()) };
    let _reading = Reading::begin(run.instance)?;
    let (vault, history) = (Vault::open(run.instance)?, run.history()?);
    let coming = loads.coming.values().flatten().map(|it| Period::of(*it));
    let periods: BTreeSet<Period> = vault.periods()?.into_iter().chain(coming).collect();
    let judge = Judge::new(run, &vault, &history, loads)?;
    let mut all = Vec::new();
    for &period in periods.range(first..) {
        let mut left = left_for_products(&history, period, run.policy);
        let states = run.policy.due(period.month()).map(|it| judge.state(it, period));
        let states = states.collect::<Result<Vec<_>>>()?;
        // An allocation reads earlier releases, and a month that is settled needs none.
        let policy = if states.iter().all(ReleaseState::is_settled) {
            Cow::Borrowed(run.policy)
        } else {
            priced((run.instance, run.policy, &history), period, None)?
        };
        for (own, mut state) in policy.due(period.month()).zip(states) {
            let is_paid =
                Series::of(&history, own.product.name, period).is_some_and(|it| it.is_open);
            let cost = if is_paid {
                Budget::ZERO
            } else if own.is_allocated() && state.is_settled() {
                charges_in_span(&history, own, period)
                    .last()
                    .and_then(|it| it.charge.cost())
                    .unwrap_or_default()
            } else {
                own.cost().unwrap_or(Budget::MAX)
            };
            if matches!(state, ReleaseState::Due | ReleaseState::Propose) {
                match left.checked_sub(cost) {
                    Some(rest) => left = rest,
                    None => state = unaffordable(cost, left),
                }
            }
            let is_over = state.is_settled()
                || matches!(state, ReleaseState::Held { .. } | ReleaseState::Expired { .. });
            let deadline =
                (!is_over).then_some(kept_until(run.instance, own.product.view, period)?);
            let (period, rho) = (period.to_string(), cost.rho.to_string());
            all.push(Release { product: own.product.name, period, rho, deadline, state });
        }
    }
    Ok(all)
}

/// The partners whose own zones are due, each with the month: (3) to (5) hold, and it was never charged for one.
///
/// # Errors
/// A fault when the vault or the ledger cannot be read.
pub fn partners_due(run: &Run<'_>, loads: &Loads) -> Result<Vec<(Partner, Period)>> {
    let first = run.instance.config.run.release_from.filter(|_| !loads.is_refused);
    let Some(first) = first.filter(|_| run.policy.zones.iter().any(|it| it.partner.is_some()))
    else {
        return Ok(Vec::new());
    };
    let _reading = Reading::begin(run.instance)?;
    let (vault, history) = (Vault::open(run.instance)?, run.history()?);
    let judge = Judge::new(run, &vault, &history, loads)?;
    let mut due = Vec::new();
    for period in vault.periods()?.into_iter().filter(|it| *it >= first) {
        for partner in run.partners_with_zones(period) {
            let policy = run.own_policy()?;
            let state =
                judge.of_days(policy.product(OWN_PRODUCT)?, period, &|_| Ok(ReleaseState::Due))?;
            let was_withdrawn = judge.withdrawn.iter().any(|(charge, release)| {
                is_own(charge, release)
                    && charge.partner == partner.name
                    && charge.period == period.to_string()
            });
            if state == ReleaseState::Due && !was_withdrawn && !run.has_charged(&partner, period)? {
                due.push((partner, period));
            }
        }
    }
    Ok(due)
}

/// Records that the operator does without a release that `quorate run` owes: it is neither reported nor charged from now
/// on. A series whose run was interrupted goes on with later days.
///
/// # Errors
/// `I64` when there is no such release; `I86` when it is settled or held, or a series that goes on; `I80` for an invalid
/// reason; a fault when the decision cannot be written.
pub fn acknowledge(
    run: &Run<'_>,
    product: &str,
    period: Period,
    reason: &str,
) -> Result<Acknowledged> {
    run.policy.product(product)?;
    let mut all = releases(run, &Loads::default())?.into_iter();
    let Some(own) = all.find(|it| it.product == product && it.period == period.to_string()) else {
        return Err(Error::input(
            Code::I64,
            format!("`quorate run` owes no release of {product} for {period}"),
        )
        .remedy("`quorate status` lists those that it owes"));
    };
    let goes_on = Series::of(&*run.history()?, product, period).is_some_and(|it| it.is_open)
        && !matches!(own.state, ReleaseState::Interrupted { .. } | ReleaseState::Refused { .. });
    if goes_on || own.state.is_settled() || matches!(own.state, ReleaseState::Held { .. }) {
        let what = format!("{product} {period} needs no acknowledgement: {}", own.state);
        return Err(
            Error::input(Code::I86, what).remedy("`quorate status` shows what waits for whom")
        );
    }
    run.do_without(product, period, reason)
}

fn unaffordable(cost: Budget, left: Budget) -> ReleaseState {
    let what = format!(
        "it costs rho {} and delta {}, and rho {} and delta {} are left for releases",
        cost.rho, cost.delta, left.rho, left.delta
    );
    let remedy = "nothing was charged; see `quorate ledger budget`";
    ReleaseState::Refused { code: Error::budget(Code::L01, what).remedy(remedy) }
}

fn without_stays(days: impl fmt::Display) -> ReleaseState {
    let code = Error::input(Code::I53, format!("these days are loaded, but have no stays: {days}")).remedy(
        "with `stays` under [retention] above 0, load their events again with `quorate ingest --replace DAYS`; nothing \
         was charged",
    );
    ReleaseState::Refused { code }
}

/// What the state of a release follows from.
struct Judge<'own> {
    run: &'own Run<'own>,
    vault: &'own Vault,
    history: &'own History,
    timetable: Timetable<'own>,
    loads: &'own Loads,
    snapshots: BTreeMap<Period, OnceCell<Result<vault::Snapshot>>>,
    /// The charge and the id of each release that was withdrawn, once the ledger has been restored.
    withdrawn: Vec<(Charge, String)>,
}

impl<'own> Judge<'own> {
    fn new(
        run: &'own Run<'own>,
        vault: &'own Vault,
        history: &'own History,
        loads: &'own Loads,
    ) -> Result<Self> {
        let snapshots =
            vault.periods()?.into_iter().map(|period| (period, OnceCell::new())).collect();
        let withdrawn = kept_withdrawals(run.instance, history)?
            .into_iter()
            .filter_map(|kept| Some((kept.circumstances?.charge, kept.withdrawal.release)))
            .collect();
        let timetable = Timetable::of(run, vault);
        Ok(Self { run, vault, history, timetable, loads, snapshots, withdrawn })
    }

    /// As [`paid`], but it also knows a withdrawn release whose charge a restore has lost.
    fn paid(&self, own: &ProductPolicy, period: Period) -> Option<ReleaseState> {
        let was_withdrawn = self.withdrawn.iter().any(|(charge, _)| {
            charge.subject == own.product.name
                && charge.period.parse().is_ok_and(|month| own.schedule.since(month) == period)
        });
        match paid(self.run, self.history, own, period) {
            // The operator decides whether a series begins again, for the sake of its later days.
            None | Some(ReleaseState::Restored) if was_withdrawn => {
                Some(if own.product.is_series() {
                    ReleaseState::Restored
                } else {
                    ReleaseState::Withdrawn
                })
            }
            state => state,
        }
    }

    /// The state of a product that its month goes without. Days that are still coming may bring what it lacks.
    fn left_out(&self, own: &ProductPolicy, period: Period) -> Result<Option<ReleaseState>> {
        let is_coming = self.loads.coming.values().flatten().any(|day| period.contains(*day));
        let Some(snapshot) = self.snapshots.get(&period).filter(|_| !is_coming) else {
            return Ok(None);
        };
        let books = (self.run.instance, self.run.policy, self.history);
        Ok(absence_in(books, self.vault, snapshot, own.product.name, period)?
            .map(|why| ReleaseState::LeftOut { why }))
    }
    fn state(&self, own: &ProductPolicy, period: Period) -> Result<ReleaseState> {
        let (run, history) = (self.run, self.history);
        if charges_in_span(history, own, period).is_empty()
            && !run.is_scheduled(history, own, period)?
        {
            return Ok(ReleaseState::Unscheduled);
        }
        let is_series = own.product.is_series();
        let state =
            if is_series { self.of_series(own, period)? } else { self.of_month(own, period)? };
        if !state.is_settled()
            && !matches!(state, ReleaseState::NotYet { .. })
            && let Some(left_out) = self.left_out(own, period)?
        {
            return Ok(left_out);
        }
        let is_paid = Series::of(history, own.product.name, period).is_some_and(|it| it.is_open);
        let is_ended = match state {
            ReleaseState::Held { .. } => false,
            ReleaseState::Interrupted { .. } | ReleaseState::Refused { .. } => true,
            // The further days of a series cost nothing.
            _ => !state.is_settled() && !is_paid,
        };
        Ok(if is_ended && run.is_acknowledged(history, own, period) {
            ReleaseState::Acknowledged
        } else {
            state
        })
    }

    /// The state of a product that is measured once for its month.
    fn of_month(&self, own: &ProductPolicy, period: Period) -> Result<ReleaseState> {
        if let Some(state) = self.paid(own, period) {
            return Ok(state);
        }
        self.of_days(own, period, &|is_coming| self.ready(own, period, is_coming))
    }

    /// What the days of a month keep a product waiting for; else `ready`, which is told whether some are still coming.
    fn of_days(
        &self,
        own: &ProductPolicy,
        period: Period,
        ready: &dyn Fn(bool) -> Result<ReleaseState>,
    ) -> Result<ReleaseState> {
        let settings = self.timetable.settings;
        let from = settings.release_day(period)?;
        if self.timetable.today < from {
            return Ok(ReleaseState::NotYet { from });
        }
        let (view, record) = (own.product.view, self.vault.record(period));
        let (web, stays) = (("web", &record.visit), ("events", &record.stay));
        let tables = match view {
            View::Subscriber => Vec::new(),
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
        let (coming, mut lacking): (Vec<Date>, Vec<Date>) =
            period.days().filter(|it| absent(*it).next().is_some()).partition(is_coming);
        // Nobody can deliver a day that is loaded and has no stays.
        let is_loaded = |day: &Date| record.presence.days.contains_key(&day.to_string());
        let is_lost = |day: &Date| is_loaded(day) && absent(*day).any(|it| it.0 == "events");
        let is_purged = lacking.iter().any(is_lost) || lacking.len() == period.days().count();
        let starts: BTreeMap<&str, Option<Date>> = tables
            .iter()
            .map(|(class, _)| (*class, self.start_within(own, period, class)))
            .collect();
        let is_awaited = |day: Date| absent(day).any(|(class, _)| Some(day) >= starts[class]);
        lacking.retain(|it| !settings.skips(*it) && is_awaited(*it));
        if let Some(expired) =
            self.expired(own, period)?.filter(|_| is_purged || !lacking.is_empty())
        {
            return Ok(expired);
        }
        if lacking.iter().any(is_lost) {
            return Ok(without_stays(spans(lacking.into_iter().filter(is_lost)).join(", ")));
        }
        if !lacking.is_empty() {
            let overdue = lacking.iter().any(|it| self.timetable.is_overdue(*it));
            return Ok(ReleaseState::Incomplete { days: spans(lacking.into_iter()), overdue });
        }
        let classes: Vec<&str> = tables.iter().map(|(class, _)| *class).collect();
        self.of_sealed_days(&classes, period)
            .map_or_else(|| ready(!coming.is_empty() || record.batches.is_empty()), Ok)
    }

    /// What the sealed days of some classes keep a month waiting for, if anything.
    fn of_sealed_days(&self, classes: &[&str], period: Period) -> Option<ReleaseState> {
        let left_out = self.vault.days_left_out().map(|left| (left.class, left.day));
        let (arriving, undecided): (Vec<_>, Vec<_>) = left_out
            .chain(self.vault.unsettled_days())
            .filter(|(class, day)| {
                classes.contains(class)
                    && period.contains(*day)
                    && !self.vault.is_decided(class, *day)
            })
            .partition(|(class, day)| {
                self.vault.why_left_out(class, *day) == Some(WhyLeftOut::Arriving)
            });
        let unmarked = self.loads.unmarked.iter().copied().filter(|day| {
            !classes.is_empty() && period.contains(*day) && !self.timetable.settings.accepts(*day)
        });
        let undecided: BTreeSet<Date> =
            undecided.into_iter().map(|(_, day)| day).chain(unmarked).collect();
        if !undecided.is_empty() {
            return Some(ReleaseState::Undecided { days: spans(undecided.into_iter()) });
        }
        // If the files that complete it are overdue, their own day is missing.
        let (_, day) = arriving.first()?;
        Some(ReleaseState::Incomplete { days: vec![day.to_string()], overdue: false })
    }

    /// The first day that was ever delivered of a class, if it lies in this month: no earlier day is waited for.
    fn start_within(&self, own: &ProductPolicy, period: Period, class: &str) -> Option<Date> {
        let records = self.vault.manifest().periods.values();
        let tables = records.map(|it| if class == "web" { &it.visit } else { &it.presence });
        let loaded = tables.filter_map(|it| it.days.keys().next()?.parse::<Date>().ok());
        let coming = self.loads.coming.get(class).and_then(|days| days.first().copied());
        let first = loaded.chain(coming).min().filter(|day| period.contains(*day))?;
        // The ledger remembers months that were purged from the vault.
        let (charges, month) = (self.history.charged(), period.to_string());
        let mut earlier = charges.iter().filter(|it| it.charge.period < month);
        (!earlier.any(|it| it.charge.subject == own.product.name)).then_some(first)
    }

    /// The state of a series, which waits for no day that is missing.
    fn of_series(&self, own: &ProductPolicy, period: Period) -> Result<ReleaseState> {
        let (record, today) = (self.vault.record(period), self.timetable.today);
        let is_loaded = |day: &Date| record.stay.days.contains_key(&day.to_string());
        let is_coming =
            |day: &Date| self.loads.coming.get("events").is_some_and(|it| it.contains(day));
        let sealed = period.days().filter(|it| *it != today && (is_loaded(it) || is_coming(it)));
        let (paid, series) =
            (self.paid(own, period), Series::of(self.history, own.product.name, period));
        let undrawn = match &series {
            Some(series) => series.undrawn(sealed),
            None => sealed.collect(),
        };
        let doubtful =
            if undrawn.is_empty() { BTreeSet::new() } else { self.run.undecided(self.vault)? };
        let (mut undecided, undrawn): (Vec<Date>, Vec<Date>) =
            undrawn.into_iter().partition(|it| doubtful.contains(it));
        undecided.retain(|day| {
            !self.timetable.settings.skips(*day)
                && !matches!(
                    self.vault.why_left_out("events", *day),
                    Some(WhyLeftOut::Arriving | WhyLeftOut::Skipped)
                )
        });
        let undecided = (!undecided.is_empty())
            .then(|| ReleaseState::Undecided { days: spans(undecided.into_iter()) });
        let Some(series) = series else {
            let from = today.max(period.first_day()).tomorrow().unwrap_or(today);
            return match paid {
                Some(state) => Ok(state),
                None if undrawn.is_empty() => Ok(undecided
                    .or(self.expired(own, period)?)
                    .unwrap_or(ReleaseState::NotYet { from })),
                None => self.ready(own, period, !undrawn.iter().any(is_loaded)),
            };
        };
        let last = series.instalments.last().filter(|it| it.state == State::Abandoned);
        let interrupted = last.filter(|it| self.history.is_open(&it.charge.id));
        Ok(match (paid, interrupted.and_then(|it| it.charge.instalment.as_ref())) {
            (Some(held @ ReleaseState::Held { .. }), _) => held,
            _ if !undrawn.is_empty() && !series.is_open => ReleaseState::Restored,
            _ if !undrawn.is_empty() => self.ready(own, period, false)?,
            (_, Some(lost)) if undecided.is_none() => {
                let days = period.days().filter(|it| lost.days.contains(&it.day().unsigned_abs()));
                ReleaseState::Interrupted { days: spans(days) }
            }
            (paid, _) => undecided.or(paid).unwrap_or(ReleaseState::Withdrawn),
        })
    }

    /// The state of a release that lacks data, if their time is over.
    fn expired(&self, own: &ProductPolicy, period: Period) -> Result<Option<ReleaseState>> {
        let kept_until = kept_until(self.run.instance, own.product.view, period)?;
        Ok((self.timetable.today > kept_until).then_some(ReleaseState::Expired { kept_until }))
    }

    /// The state of a release that has its days, or will have them after the loads that are `coming`.
    fn ready(&self, own: &ProductPolicy, period: Period, is_coming: bool) -> Result<ReleaseState> {
        Ok(if self.loads.is_refused {
            ReleaseState::Postponed
        } else if check_open(self.run.instance, self.history, "operator").is_err() {
            ReleaseState::Frozen
        } else if is_coming {
            // Its plan depends on the days, so nobody can have approved it yet.
            let is_free = self.run.policy.approval == planning::policy::Approval::None;
            if is_free { ReleaseState::Due } else { ReleaseState::Propose }
        } else if let Some(left_out) = self.left_out(own, period)? {
            left_out
        } else if let Err(code) = self.vault.check_mass_changes(period, own.product.view) {
            ReleaseState::Refused { code }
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
fn paid(
    run: &Run<'_>,
    history: &History,
    own: &ProductPolicy,
    period: Period,
) -> Option<ReleaseState> {
    let is_in_span = |it: &str| it.parse().is_ok_and(|it| own.schedule.since(it) == period);
    let charges = charges_in_span(history, own, period);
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
    // Lost entries that cost less than the product, such as a question, did not pay for it. An allocated product
    // need not wait either: what was lost counts as spent, and it takes only its share of the rest.
    let covers = |lost: &Paid| {
        !own.is_allocated() && lost.cost().is_none_or(|it| it.rho >= own.fixed_cost().rho)
    };
    // Nor did a run pay for a product before it was due.
    let due = run.instance.config.run.release_day(period).ok().filter(|_| !own.product.is_series());
    let was_early = |at: &str| {
        at.parse().is_ok_and(|at| Some(run.instance.zone().to_datetime(at).date()) < due)
    };
    let is_unknown = history.entries().iter().any(|entry| match &entry.record {
        Record::Restoration(it) => {
            !was_early(&entry.at)
                && it.lost.iter().any(|(month, lost)| is_in_span(month) && covers(lost))
                || it.closed.as_ref().is_some_and(|it| period.to_string() <= *it)
        }
        _ => false,
    });
    published.or(unpublished).or(is_unknown.then_some(ReleaseState::Restored))
}
