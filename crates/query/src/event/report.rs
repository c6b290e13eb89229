//! What the answers about an event come to. A figure is `[value, low, high]`, and none is under the floor.

use std::collections::{BTreeMap, BTreeSet};

use engine::run::{Partner, Run};
use error::Result;
use estimator::crowd::{Crowd, Groups, Seen, fit_to};
use jiff::civil::Date;
use planning::plan::crowd::AGES;
use planning::policy::Policy;
use privacy::Budget;
use publication::Ratio;
use reference::Level;
use serde::Serialize;

use super::counts::{EventCounts, clock};
use super::purchase::Purchase;
use super::request::EventRequest;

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
    /// Whether masts around the venue had failed, or are shut, on either day.
    has_outage: bool,
    /// The active phones of each hour.
    build_up: Groups,
    /// The people of each hour that was asked about, seen or not; none where no crowd stands out.
    crowd_by_hour: BTreeMap<String, Option<Ratio>>,
    /// By the code of the home authority.
    pub(super) origins: Groups,
    ages: Groups,
    genders: Groups,
    /// Of the origins.
    pub(super) names: BTreeMap<String, String>,
    /// What was charged for it now.
    #[serde(skip)]
    pub charged: Budget,
    /// Which details could not be asked for, and why.
    #[serde(skip)]
    pub left_out: Vec<String>,
    #[serde(skip)]
    pub(super) answers: BTreeSet<String>,
}

impl EventRequest {
    /// The most that [`Self::ask`] would charge now; this charges nothing.
    ///
    /// # Errors
    /// `I52` or `I53` for hours or days that cannot be compared; the refusal of a question that the attendance needs.
    pub fn cost_at_most(&self, run: &Run<'_>, partner: &Partner) -> Result<Budget> {
        Purchase::open(self, run, partner)?.due()
    }

    /// Measures the event for a partner's user, unless its answer is stored.
    ///
    /// # Errors
    /// As [`Self::cost_at_most`]; `L…` when the budget does not pay for it, and `I52` when an answer withholds a count that
    /// the attendance needs.
    pub fn ask(&self, run: &Run<'_>, partner: &Partner, user: Option<&str>) -> Result<EventReport> {
        let mut purchase = Purchase::open(self, run, partner)?;
        let counts = purchase.pay(user).map_err(|cause| match purchase.charged {
            Budget::ZERO => cause,
            charged => cause.within(format!("after rho {} was charged for the event", charged.rho)),
        })?;
        let mut report = EventReport {
            day: self.day,
            ordinary_day: self.ordinary_day,
            hours: [self.hours.start, self.hours.end],
            districts: self.districts.clone(),
            counts: if self.is_weighted { "adults" } else { "customers" },
            has_outage: counts.has_outage,
            answers: counts.answers.clone(),
            charged: purchase.charged,
            left_out: purchase.left_out,
            ..EventReport::default()
        };
        report.estimate(self, counts, run.policy);
        Ok(report)
    }
}

impl EventReport {
    /// Fills in the figures, as far as there is a crowd to describe.
    fn estimate(&mut self, event: &EventRequest, counts: EventCounts, policy: &Policy) {
        let floor = f64::from(policy.floor.people());
        let seen = counts
            .seen
            .zip(counts.weights)
            .and_then(|(people, weights)| Seen::new(people, weights, floor));
        self.seen = seen.as_ref().map(Seen::people);
        let Some((seen, customers)) = seen.zip(counts.customers) else { return };
        let (mut at_venue, mut anywhere) = (0.0, 0.0);
        for hour in event.hours.clone().map(clock) {
            if let Some((crowd, network)) =
                counts.by_hour.get(&hour).zip(counts.anywhere_by_hour.get(&hour))
            {
                at_venue += crowd.value;
                anywhere += network.value;
            }
        }
        let mut crowd = Crowd::new(seen, customers, at_venue / anywhere).with_origins(counts.homes);
        if let Some(counted_at_home) = &counts.counted_at_home {
            crowd = crowd.with_neighbours(counted_at_home);
        }
        let attendance = crowd.attendance();
        (self.seen, self.attendance, self.origins) =
            (Some(crowd.seen()), Some(attendance), crowd.origins());
        if event.has_profile {
            (self.ages, self.genders) = (crowd.parts(&counts.ages), crowd.parts(&counts.genders));
        }
        // Hours can be compared only if one of the event's own has a figure.
        for (hour, network) in counts.anywhere_by_hour.into_iter().filter(|_| at_venue > 0.0) {
            let people =
                counts.by_hour.get(&hour).and_then(|phones| crowd.in_hour(*phones, network));
            self.crowd_by_hour.insert(hour, people);
        }
        self.build_up = crowd.active_phones(&counts.by_hour);
        // The figures of format 7 stay as they were.
        if counts.counted_at_home.is_some() {
            self.reconcile(event, attendance, floor);
        }
        let name = |code: &String| {
            Some((code.clone(), policy.geography.label_of(Level::Lad, code)?.to_owned()))
        };
        self.names = self.origins.keys().filter_map(name).collect();
    }

    /// Gives the crowd one size in all its parts.
    fn reconcile(&mut self, event: &EventRequest, attendance: Ratio, floor: f64) {
        let (has_all_ages, has_both_genders) =
            (self.ages.len() == AGES.len(), self.genders.len() >= 2);
        for (parts, are_all) in [
            (&mut self.origins, false),
            (&mut self.ages, has_all_ages),
            (&mut self.genders, has_both_genders),
        ] {
            fit_to(parts, attendance, are_all);
            parts.retain(|_, people| people.lo >= floor);
        }
        // The request says that the crowd was there throughout, so only a clear difference is one.
        for hour in event.hours.clone().map(clock) {
            let people = self.crowd_by_hour.entry(hour).or_default();
            if people.is_none_or(|people| (people.lo..=people.hi).contains(&attendance.value)) {
                *people = Some(attendance);
            }
        }
        for people in self.crowd_by_hour.values_mut().flatten() {
            if (people.lo..=people.value).contains(&attendance.value) {
                people.value = attendance.value;
            }
        }
    }

    /// The report for a terminal.
    #[must_use]
    pub fn text(&self) -> String {
        let Self { day, ordinary_day, hours: [from, to], counts, .. } = self;
        let venue = self.districts.iter().cloned().collect::<Vec<_>>().join(", ");
        let mut lines = vec![format!(
            "{venue} on {day}, {from:02}:00 to {to:02}:00: {counts} beyond those of {ordinary_day}\n"
        )];
        lines.extend(self.attendance.map(|people| line("Attendance", people)));
        lines.extend(self.seen.map(|people| line("Seen by the network", people)));
        lines.extend(self.seen.map(|_| {
            "Nobody counts in the district where they live, so local spectators are left out."
                .to_owned()
        }));
        lines.extend(self.has_outage.then(|| {
            "Some masts there had failed, or are shut: whoever used only those is missing."
                .to_owned()
        }));
        if self.seen.is_none() {
            lines.push("No crowd stands out from the ordinary day and the noise.".to_owned());
        } else if self.attendance.is_none() {
            lines.push("Too few were seen in each hour to tell how many were missed. Name only hours throughout which the crowd was there, or a smaller --within.".to_owned());
        }
        let crowd: Groups = self
            .crowd_by_hour
            .iter()
            .filter_map(|(hour, people)| Some((hour.clone(), (*people)?)))
            .collect();
        let parts = [
            ("The crowd, in the hour from", &crowd),
            ("Active phones, in the hour from", &self.build_up),
            ("Home", &self.origins),
            ("Age", &self.ages),
            ("Gender", &self.genders),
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
        [people.value, people.lo, people.hi].map(|it| pages::report::thousands(it as i64));
    format!("{label:<32}{value:>9}  ({low} to {high})")
}
