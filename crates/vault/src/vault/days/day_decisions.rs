//! Records what the operator chooses for days that are doubtful or missing. No row changes, so each choice can be undone.

use std::ops::Range;

use error::{Code, Error, Result};
use jiff::civil::Date;
use jiff::{Timestamp, ToSpan};
use publication::Period;
use reference::Level;
use serde::Serialize;

use super::day_checks::{Decision, DeclaredOutage};
use super::doubts::CLASSES;
use crate::clock::DayRange;
use crate::instance::{Instance, add_skip_days};
use crate::vault::lock::VaultLock;
use crate::vault::outages::Outage;
use crate::vault::{Vault, spans};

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
    decide(instance, days, class, decision, &DeclaredOutage::new())
}

/// Counts some days of events, and declares that the masts of `districts` were out of service in these local `hours` of each.
///
/// # Errors
/// `I52` for an unknown district, or hours outside a day; as [`decide_days`].
#[doc(hidden)]
pub fn declare_outage(
    instance: &Instance,
    days: DayRange,
    districts: &[String],
    hours: Range<u8>,
) -> Result<Decided> {
    if hours.is_empty() || hours.end > 24 {
        return Err(Error::input(Code::I52, "the hours of the outage are not within one day")
            .remedy(
                "write them as 9..12, for 09:00 to 12:00; mark the next day in a second command",
            ));
    }
    let geography = Vault::open(instance)?.geography()?;
    let is_unknown = |code: &&String| geography.position(Level::District, code).is_none();
    if let Some(unknown) = districts.iter().find(is_unknown) {
        let word = geography.word(Level::District);
        return Err(Error::input(Code::I52, format!("there is no {word} `{unknown}`"))
            .remedy("name the places by their codes, with commas between them"));
    }
    let bits: u32 = hours.map(|hour| 1 << hour).sum();
    let outage = districts.iter().map(|code| (code.clone(), bits)).collect();
    decide(instance, days, Some("events"), Decision::Mark, &outage)
}

fn decide(
    instance: &Instance,
    days: DayRange,
    class: Option<&str>,
    decision: Decision,
    outage: &DeclaredOutage,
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
            if !vault.is_sealed(class, day) {
                missing.extend((decision == Decision::Skip).then_some(day));
            } else if decision != Decision::Mark || class == "events" {
                if decision == Decision::Mark && outage.is_empty() {
                    vault.check_has_outage(day)?;
                }
                let lists = manifest.lists.entry(Period::of(day).to_string()).or_default();
                let check = lists.of_class_mut(class).checks.entry(day).or_default();
                // Marks add up, since places fail at different hours. Any other decision takes them back.
                if check.decision != Some(Decision::Mark) || decision != Decision::Mark {
                    check.outage.clear();
                }
                for (district, hours) in outage {
                    *check.outage.entry(district.clone()).or_default() |= hours;
                }
                check.decision = Some(decision);
                if class == "web" { &mut web } else { &mut events }.push(day);
            }
        }
    }
    missing.dedup();
    if events.is_empty() && web.is_empty() && missing.is_empty() {
        let what = if decision == Decision::Mark {
            "none of these days has loaded events"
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
    /// Refuses a day of which the operator has neither listed nor declared an outage.
    fn check_has_outage(&self, day: Date) -> Result<()> {
        let date_of = |time: i64| {
            Timestamp::from_millisecond(time).ok().map(|time| self.zone.to_datetime(time).date())
        };
        let touches_day = |outage: &Outage| {
            date_of(outage.start) <= Some(day)
                && outage.end.is_none_or(|end| end > outage.start && date_of(end - 1) >= Some(day))
        };
        if self.marked_places(day).is_some_and(|places| !places.is_empty())
            || self.outages()?.iter().any(touches_day)
        {
            return Ok(());
        }
        Err(Error::input(Code::I52, format!("no outage is listed for {day}")).remedy(format!(
            "name it from your network's fault records: `quorate days mark {day} --places DISTRICTS --hours 9..12`, or load \
             outages.csv first. It is not taken from the events, where one person could change it"
        )))
    }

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
