//! What the answers about an event come to. A figure is `[value, low, high]`, and none is under the floor.

use std::collections::{BTreeMap, BTreeSet};

use engine::run::{Partner, Run};
use error::{Error, Result};
use estimator::crowd::{Crowd, Groups, Seen, sightings};
use jiff::civil::Date;
use planning::policy::Within;
use privacy::Budget;
use publication::Ratio;
use publication::crowd::OrdinaryUse;
use reference::Level;
use serde::Serialize;

use super::questions::{AGES, EventQuestions, GENDERS, HOMES, HOURS, clock};
use super::request::EventRequest;

/// The whole network is counted to within one in so many of its customers.
const NETWORK_PARTS: f64 = 400.0;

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
        EventQuestions::open(self, run, partner)?.cost_at_most()
    }

    /// Asks one question after another for a partner's user, and stops paying once there is no crowd to describe.
    ///
    /// # Errors
    /// As [`Self::cost_at_most`]; `L…` when the budget ends before the attendance is known, and `I52` when an answer
    /// withholds a count that the attendance needs.
    pub fn ask(&self, run: &Run<'_>, partner: &Partner, user: Option<&str>) -> Result<EventReport> {
        let mut questions = EventQuestions::open(self, run, partner)?;
        questions.cost_at_most()?;
        questions.user = user;
        let mut report = EventReport {
            day: self.day,
            ordinary_day: self.ordinary_day,
            hours: [self.hours.start, self.hours.end],
            districts: self.districts.clone(),
            counts: if self.is_weighted { "adults" } else { "customers" },
            ..EventReport::default()
        };
        match (report.measure(&mut questions), questions.charged) {
            (Ok(()), charged) => Ok(EventReport { charged, answers: questions.answers, ..report }),
            (Err(cause), Budget::ZERO) => Err(cause),
            (Err(cause), charged) => Err(cause.within(format!(
                "after rho {} was charged for the event's first answers",
                charged.rho
            ))),
        }
    }
}

impl EventReport {
    fn measure(&mut self, questions: &mut EventQuestions<'_>) -> Result<()> {
        let (event, policy) = (questions.request, questions.policy);
        let (hours, around, floor) =
            (event.each_hour(), event.hours_around(), f64::from(policy.floor.people()));
        let Some(weights) = questions.weights()? else { return Ok(()) };
        let everybody = questions.excess(None, &hours, event.within)?.complete(event)?.remove("");
        self.has_outage = questions.has_outage;
        let Some(seen) = everybody.and_then(|people| Seen::new(people, weights, floor)) else {
            return Ok(());
        };
        self.seen = Some(seen.people());
        let mut active = questions.excess(Some(HOURS), &hours, event.within)?.complete(event)?;
        let Some(at_venue) = seen.sightings(&active, hours.len()) else { return Ok(()) };
        let Some((usual, mut active_anywhere)) = ordinary_use(questions)? else { return Ok(()) };
        let Some(crowd) = Crowd::new(seen, at_venue, &usual) else { return Ok(()) };

        // An attendance that was paid for is told, even if the budget or the customer record allows nothing more.
        let mut left_out = |name: &str, cause: Error| {
            let why = if cause.is_for_clients() { cause.what() } else { cause.code().as_str() };
            self.left_out.push(format!("{name} are left out: {why}"));
        };
        let homes = questions.excess(Some(HOMES), &hours, event.within).map(|excess| excess.groups);
        let crowd = crowd
            .with_origins(homes.map_err(|cause| left_out("origins", cause)).unwrap_or_default());
        (self.seen, self.attendance) = (Some(crowd.seen()), Some(crowd.attendance()));
        self.origins = crowd.origins();
        let coarser = event.coarser();
        if !around.is_empty() {
            let within = network_accuracy(usual.customers, coarser);
            let asked = questions.excess(Some(HOURS), &around, coarser).and_then(|more| {
                active.extend(more.groups);
                questions.network(Some(HOURS), &around, within)
            });
            match asked {
                Ok(more) => active_anywhere.extend(more),
                Err(cause) => left_out("the hours before and after", cause),
            }
        }
        let mut detail = |name: &str, by: &str| {
            let parts = questions
                .excess(Some(by), &hours, coarser)
                .map(|excess| crowd.parts(&excess.groups));
            parts.map_err(|cause| left_out(name, cause)).unwrap_or_default()
        };
        if event.has_profile {
            (self.ages, self.genders) = (detail("ages", AGES), detail("genders", GENDERS));
        }
        for label in hours.into_iter().chain(around).map(clock) {
            let Some(anywhere) = active_anywhere.get(&label) else { continue };
            let people = active.get(&label).and_then(|phones| crowd.in_hour(*phones, *anywhere));
            self.crowd_by_hour.insert(label, people);
        }
        self.build_up = crowd.active_phones(&active);
        let name = |code: &String| {
            Some((code.clone(), policy.geography.label_of(Level::Lad, code)?.to_owned()))
        };
        self.names = self.origins.keys().filter_map(name).collect();
        Ok(())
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

/// How all phones were seen in the event's hours of the ordinary day, and in each of them; none if any of it is hidden.
fn ordinary_use(questions: &mut EventQuestions<'_>) -> Result<Option<(OrdinaryUse, Groups)>> {
    let event = questions.request;
    let Some(customers) = questions.network(None, &[], event.coarser())?.remove("") else {
        return Ok(None);
    };
    let within = network_accuracy(customers, event.within);
    let people = questions.network(None, &event.each_hour(), within)?.remove("");
    let by_hour = questions.network(Some(HOURS), &event.each_hour(), within)?;
    let hours = event.hours.end - event.hours.start;
    let seen = people.and_then(|people| sightings(people, &by_hour, event.hours.len()));
    Ok(seen.map(|sightings| (OrdinaryUse { hours, customers, sightings }, by_hour)))
}

fn network_accuracy(customers: Ratio, finest: Within) -> Within {
    let enough =
        Within::all().filter(|step| f64::from(step.people()) * NETWORK_PARTS <= customers.value);
    enough.fold(finest, Within::max)
}
