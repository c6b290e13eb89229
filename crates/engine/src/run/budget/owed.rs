//! Which products a month still owes, and until when it can deliver them.
//!
//! A month keeps the calendar under which it was finished. The ledger says when each calendar began: `quorate run`
//! records a changed one on its first night. Reads settings, policies and the ledger alone.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

use jiff::Timestamp;
use jiff::civil::Date;
use ledger::{Charged, Entry, History, Record, Subject};
use privacy::Budget;
use publication::{Period, View};

use crate::run::{Run, left_for_products};
use error::Result;
use planning::policy::{Calendar, ProductPolicy, calendar_of, kept};
use planning::product;
use vault::instance::{Instance, Retention};

/// The calendars of kept policies, by their digest: each product asks for them once for every other.
static CALENDARS: Mutex<BTreeMap<String, Option<Calendar>>> = Mutex::new(BTreeMap::new());

/// How a product came onto the calendar of a month.
struct Arrival<'history> {
    day: Date,
    /// The entries before it.
    entries: &'history [Entry],
    /// The calendar before it.
    calendar: Calendar,
}

impl Run<'_> {
    /// Records the policy if its calendar is not the one in the ledger, and says whether that replaced another. The first
    /// policy is recorded when the first month is due; one that lacks approvals waits for them.
    ///
    /// # Errors
    /// As [`vault::books::ledger_error`].
    pub fn record_calendar(&self) -> Result<bool> {
        let settings = &self.instance.config.run;
        let Some(first) = settings.release_from else { return Ok(false) };
        let mut ledger = self.open_ledger()?;
        let before = ledger.history().decisions().policy().map(str::to_owned);
        let is_due = match &before {
            Some(hash) => self.kept_calendar(hash) != calendar_of(&self.policy.files),
            None => settings.release_day(first)? <= self.today(),
        };
        if is_due {
            self.adopt(&mut ledger)?;
        }
        Ok(before.is_some_and(|it| ledger.history().decisions().policy() != Some(&it)))
    }

    /// The products of the month's calendar that have not been charged, and still will be.
    pub(crate) fn outstanding(
        &self,
        history: &History,
        period: Period,
    ) -> Result<Vec<&ProductPolicy>> {
        let mut all = Vec::new();
        for own in self.unpaid(history, period) {
            if self.today() <= kept_until(self.instance, own.product.view, period)?
                && !self.is_acknowledged(history, own, period)
                && self.is_scheduled(history, own, period)?
            {
                all.push(own);
            }
        }
        Ok(all)
    }

    /// Whether the month was still open when a product of its calendar came onto it, and can pay for the change.
    pub(crate) fn is_scheduled(
        &self,
        history: &History,
        own: &ProductPolicy,
        period: Period,
    ) -> Result<bool> {
        let Some(Arrival { day, entries, calendar }) = self.arrival(history, own, period) else {
            return Ok(true);
        };
        let month = period.to_string();
        let charges = entries.iter().filter_map(|it| match &it.record {
            Record::Charge(it)
                if it.period == month && matches!(it.subject, Subject::Product(_)) =>
            {
                Some(it)
            }
            _ => None,
        });
        let monthly = calendar.iter().filter(|(name, schedule)| {
            schedule.is_due(period.month()) && product::named(name).is_ok_and(|it| !it.is_series())
        });
        let is_settled = |name: &String| {
            charges.clone().any(|it| it.subject == name.as_str())
                || self.acknowledgement(name, period).exists()
        };
        let settled: Vec<bool> = monthly.map(|it| is_settled(it.0)).collect();
        let release_day = self.instance.config.run.release_day(period)?;
        let is_finished = if settled.is_empty() {
            day > release_day
        } else {
            day >= release_day && settled.contains(&true)
        };
        // A series that left the list in the middle of the month has spent its part.
        let costs = self.unpaid(history, period).map(ProductPolicy::fixed_cost);
        let needed = costs.fold(Budget::ZERO, Budget::saturating_add);
        let fits = left_for_products(history, period, self.policy).checked_sub(needed).is_some();
        Ok(!is_finished && (fits || charges.count() == 0))
    }

    fn unpaid<'own>(
        &'own self,
        history: &History,
        period: Period,
    ) -> std::vec::IntoIter<&'own ProductPolicy> {
        let due = self.policy.due(period.month());
        due.filter(|it| charges_in_span(history, it, period).is_empty())
            .collect::<Vec<_>>()
            .into_iter()
    }

    /// `None` if every known policy had the product in that month of the year.
    fn arrival<'history>(
        &self,
        history: &'history History,
        own: &ProductPolicy,
        period: Period,
    ) -> Option<Arrival<'history>> {
        let all = history.entries();
        let (mut day, mut entries) = (self.today(), all);
        for (place, entry) in all.iter().enumerate().rev() {
            let Record::Rules(rules) = &entry.record else { continue };
            let calendar = self.kept_calendar(&rules.hash)?;
            if !calendar.get(own.product.name).is_some_and(|it| it.is_due(period.month())) {
                return Some(Arrival { day, entries, calendar });
            }
            day = self.instance.zone().to_datetime(entry.at.parse::<Timestamp>().ok()?).date();
            entries = &all[..place];
        }
        None
    }

    fn kept_calendar(&self, hash: &str) -> Option<Calendar> {
        let files = kept(self.instance, hash)?;
        let mut known = CALENDARS.lock().unwrap_or_else(PoisonError::into_inner);
        known.entry(hash.to_owned()).or_insert_with(|| calendar_of(&files)).clone()
    }
}

/// The charges for a product in the calendar span that begins with `period`, the oldest first.
pub fn charges_in_span(history: &History, own: &ProductPolicy, period: Period) -> Vec<Charged> {
    let is_in_span = |it: &str| it.parse().is_ok_and(|it| own.schedule.since(it) == period);
    // Months sort as their texts do, which spares parsing the earlier ones.
    let first = period.to_string();
    history.charges_where(|Charged { charge, .. }| {
        charge.period >= first && charge.subject == own.product.name && is_in_span(&charge.period)
    })
}

/// The last day on which the vault has what a view reads of a month.
///
/// # Errors
/// A fault when it lies beyond the calendar.
pub fn kept_until(instance: &Instance, view: View, period: Period) -> Result<Date> {
    let Retention { rows, stays, people, .. } = instance.config.retention;
    period.days_after(match view {
        View::Subscriber => people,
        view if view.is_of_stays() => stays.min(rows).min(people),
        _ => rows.min(people),
    })
}
