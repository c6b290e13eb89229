//! Records what the operator chooses for days that are doubtful or missing. No row changes, so each choice can be undone.

use error::{Code, Error, Result};
use jiff::ToSpan;
use jiff::civil::Date;
use publication::Period;
use serde::Serialize;

use super::day_checks::{Decision, Doubt};
use super::doubts::CLASSES;
use super::lock::VaultLock;
use super::{Vault, spans};
use crate::clock::DayRange;
use crate::instance::{Instance, add_skip_days};

/// One command decides on a year at most, so a slip in a date is noticed.
const DAYS_MAX: i32 = 366;

/// The days that a decision reached, as ranges.
#[doc(hidden)]
#[derive(Debug, Default, Serialize)]
pub struct Decided {
    pub events: Vec<String>,
    pub web: Vec<String>,
    /// Those that were added to `skip_days`.
    pub missing: Vec<String>,
}

/// Decides on some days of a class. Without one, it is those in which a day is doubtful or missing, or else both.
///
/// # Errors
/// `I52` when the decision fits none of the days; `I43` while a load runs; a fault when it cannot be written.
#[doc(hidden)]
pub fn decide_days(
    instance: &Instance,
    days: DayRange,
    class: Option<&str>,
    decision: Decision,
) -> Result<Decided> {
    if (days.last - days.first).get_days() >= DAYS_MAX {
        return Err(Error::input(Code::I52, "the range of days is longer than a year")
            .remedy("name fewer days"));
    }
    let _lock = VaultLock::take(instance)?;
    let vault = Vault::open(instance)?;
    let (mut manifest, mut events, mut web, mut missing) =
        (vault.manifest.clone(), Vec::new(), Vec::new(), Vec::new());
    for day in days.first.series(1.day()).take_while(|day| *day <= days.last) {
        for class in class.map_or_else(|| vault.classes_meant(day, decision), |class| vec![class]) {
            let doubt = vault.check_of(class, day).and_then(|check| check.doubt.as_ref());
            if !vault.is_sealed(class, day) {
                missing.extend((decision == Decision::Skip).then_some(day));
            } else if decision != Decision::Mark
                || class == "events" && matches!(doubt, Some(Doubt::Places(_)))
            {
                let lists = manifest.lists.entry(Period::of(day).to_string()).or_default();
                lists.of_class_mut(class).checks.entry(day).or_default().decision = Some(decision);
                if class == "web" { &mut web } else { &mut events }.push(day);
            }
        }
    }
    missing.dedup();
    if events.is_empty() && web.is_empty() && missing.is_empty() {
        let what = if decision == Decision::Mark {
            "none of these days has silent places"
        } else {
            "none of these days is loaded"
        };
        return Err(Error::input(Code::I52, what)
            .remedy("`quorate status` names the doubtful days and their choices"));
    }
    let unlisted = spans(missing.iter().copied().filter(|day| !instance.config.run.skips(*day)));
    if !unlisted.is_empty() {
        add_skip_days(&instance.root, &unlisted)?;
    }
    if manifest != vault.manifest {
        manifest.replace(&vault.folder)?;
    }
    let [events, web, missing] = [events, web, missing].map(|days| spans(days.into_iter()));
    Ok(Decided { events, web, missing })
}

impl Vault {
    fn classes_meant(&self, day: Date, decision: Decision) -> Vec<&'static str> {
        let is_delivered = |class: &str| {
            self.manifest.periods.values().any(|record| !record.days_of_class(class).is_empty())
        };
        let is_troubled = |class: &str| {
            self.check_of(class, day)
                .is_some_and(|check| check.doubt.is_some() || check.decision.is_some())
                || decision == Decision::Skip && is_delivered(class) && !self.is_sealed(class, day)
        };
        let those = |is_meant: &dyn Fn(&str) -> bool| {
            Some(CLASSES.into_iter().filter(|class| is_meant(class)).collect::<Vec<_>>())
                .filter(|classes| !classes.is_empty())
        };
        those(&is_troubled).or_else(|| those(&is_delivered)).unwrap_or(CLASSES.into())
    }
}
