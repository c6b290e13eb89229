//! What the answers about an event come to. A figure is `[value, low, high]`, and none is under the floor.

use std::collections::{BTreeMap, BTreeSet};

use error::Result;
use jiff::civil::Date;
use publication::Ratio;
use reference::Level;
use serde::Serialize;

use super::questions::{EventQuestions, Groups};
use crate::output::Output;

/// The build-up has so many hours before the event, and one after it.
const HOURS_BEFORE: u8 = 2;

/// Three bands of age, since a crowd seldom fills all seven.
const AGES: &str = "CASE WHEN s.age_band IN ('18-24', '25-34') THEN '18-34' WHEN s.age_band IN ('35-44', '45-54') THEN '35-54' \
    WHEN s.age_band IN ('55-64', '65-74', '75+') THEN '55+' END";

/// The people at a venue beyond those of an ordinary day.
#[derive(Default, Serialize)]
pub struct EventReport {
    day: Date,
    ordinary_day: Date,
    hours: [u8; 2],
    districts: BTreeSet<String>,
    /// `customers` or `adults`.
    counts: &'static str,
    /// Those whose phones were seen.
    seen: Option<Ratio>,
    attendance: Option<Ratio>,
    /// The active phones of each hour.
    build_up: Groups,
    /// By the code of the home authority.
    origins: Groups,
    ages: Groups,
    /// Of the origins.
    names: BTreeMap<String, String>,
}

impl EventReport {
    /// Asks one question after another, and stops paying once there is no crowd to describe.
    pub fn ask(event: &mut EventQuestions<'_>) -> Result<Self> {
        let (span, within, coarser) = (event.hours.clone(), event.within, event.coarser());
        let mut report = Self {
            day: event.day,
            ordinary_day: event.ordinary_day,
            hours: [span.start, span.end],
            districts: event.districts.clone(),
            counts: if event.is_weighted { "adults" } else { "customers" },
            ..Self::default()
        };
        let (hours, floor) = (event.each_hour(), f64::from(event.policy.floor.people()));
        let is_clear = |people: &Ratio| people.lo >= floor;
        let Some(weight) = event.weight()? else { return Ok(report) };
        let Some(seen) = event.excess(None, &hours, within)?.remove("").filter(is_clear) else {
            return Ok(report);
        };
        report.seen = Some(seen.times(weight).rounded(0));
        let mut by_hour = event.excess(Some("p.hour"), &hours, within)?;
        let Some(sightings) = event.sightings(seen, &by_hour) else { return Ok(report) };
        let Some(crowd) = event.ordinary_use()?.and_then(|usual| usual.crowd(sightings)) else {
            return Ok(report);
        };
        report.attendance = Some(crowd.times(weight).rounded(0));

        // An attendance that was paid for is told, even if the budget or the customer record allows nothing more.
        let mut detail = |name: &str, by: &str, hours: &[u8]| {
            event.excess(Some(by), hours, coarser).unwrap_or_else(|cause| {
                Output::note(&format!("{name} left out: {cause}"));
                Groups::new()
            })
        };
        let scaled = |groups: Groups, factor: Ratio| -> Groups {
            let clear = groups.into_iter().filter(|(_, people)| is_clear(people));
            let times =
                |people| Ratio::of([people, factor], |[people, factor]| people * factor * weight);
            clear.filter_map(|(label, people)| Some((label, times(people)?.rounded(0)))).collect()
        };
        let around = span.start.saturating_sub(HOURS_BEFORE)..(span.end + 1).min(24);
        let around: Vec<u8> = around.filter(|hour| !span.contains(hour)).collect();
        if !around.is_empty() {
            by_hour.extend(detail("the hours before and after are", "p.hour", &around));
        }
        report.build_up = scaled(by_hour, Ratio::exact(1.0));
        let for_each_seen = crowd.times(1.0 / seen.value);
        report.origins = scaled(detail("origins are", "s.lad", &hours), for_each_seen);
        report.ages = scaled(detail("ages are", AGES, &hours), for_each_seen);
        let name = |code: &String| {
            Some((code.clone(), event.policy.geography.name_of(Level::Lad, code)?.to_owned()))
        };
        report.names = report.origins.keys().filter_map(name).collect();
        Ok(report)
    }

    pub fn text(&self) -> String {
        let Self { day, ordinary_day, hours: [from, to], counts, .. } = self;
        let venue = self.districts.iter().cloned().collect::<Vec<_>>().join(", ");
        let mut lines = vec![format!(
            "{venue} on {day}, {from:02}:00 to {to:02}:00: {counts} beyond those of {ordinary_day}\n"
        )];
        lines.extend(self.attendance.map(|people| line("Attendance", people)));
        lines.extend(self.seen.map(|people| line("Seen by the network", people)));
        if self.seen.is_none() {
            lines.push("No crowd stands out from the ordinary day and the noise.".to_owned());
        } else if self.attendance.is_none() {
            lines.push("Too few were seen in each hour to tell how many were missed. Name only hours throughout which the crowd was there, or a smaller --within.".to_owned());
        }
        let parts = [
            ("Active phones, in the hour from", &self.build_up),
            ("Home", &self.origins),
            ("Age", &self.ages),
        ];
        for (title, groups) in parts.into_iter().filter(|_| self.attendance.is_some()) {
            lines.push(format!(
                "\n{title}{}",
                if groups.is_empty() { ": no group is large enough" } else { "" }
            ));
            for (label, people) in groups {
                lines.push(line(&format!("  {}", self.names.get(label).unwrap_or(label)), *people));
            }
        }
        lines.join("\n")
    }
}

#[expect(clippy::as_conversions, clippy::cast_possible_truncation, reason = "whole people")]
fn line(label: &str, people: Ratio) -> String {
    let [value, low, high] =
        [people.value, people.lo, people.hi].map(|it| crate::command::thousands(it as i64));
    format!("{label:<32}{value:>9}  ({low} to {high})")
}
