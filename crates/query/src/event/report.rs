//! What the answers about an event come to. A figure is `[value, low, high]`, and none is under the floor.

use std::collections::{BTreeMap, BTreeSet};

use engine::run::{Partner, Run};
use error::{Error, Result};
use jiff::civil::Date;
use planning::policy::Within;
use privacy::Budget;
use publication::Ratio;
use publication::crowd::{OrdinaryUse, Sightings};
use reference::Level;
use serde::Serialize;

use super::questions::{AGES, EventQuestions, GENDERS, Groups, HOMES, HOURS, clock};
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
    /// As [`Self::cost_at_most`]; `L…` when the budget ends before the attendance is known.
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
        let is_clear = |people: &Ratio| people.lo >= floor;
        let Some(weights) = questions.weights()? else { return Ok(()) };
        let Some(seen) = questions.excess(None, &hours, event.within)?.remove("").filter(is_clear)
        else {
            return Ok(());
        };
        self.has_outage = questions.has_outage;
        self.seen = Some(seen.times(weights.of_crowd(seen.value, &Groups::new())).rounded(0));
        let mut active = questions.excess(Some(HOURS), &hours, event.within)?;
        let Some(at_venue) = sightings(event, seen, &active) else { return Ok(()) };
        let Some((usual, mut active_anywhere)) = ordinary_use(questions)? else { return Ok(()) };
        let Some(crowd) = usual.crowd(at_venue) else { return Ok(()) };

        // An attendance that was paid for is told, even if the budget or the customer record allows nothing more.
        let mut left_out = |name: &str, cause: Error| {
            let why = if cause.is_for_clients() { cause.what() } else { cause.code().as_str() };
            self.left_out.push(format!("{name} are left out: {why}"));
        };
        let origins = questions.excess(Some(HOMES), &hours, event.within);
        let mut origins = origins.map_err(|cause| left_out("origins", cause)).unwrap_or_default();
        origins.retain(|_, people| is_clear(people));
        let weight = weights.of_crowd(seen.value, &origins);
        [self.seen, self.attendance] = [seen, crowd].map(|it| Some(it.times(weight).rounded(0)));
        let (coarser, for_each_seen) = (event.coarser(), crowd.times(1.0 / seen.value));
        if !around.is_empty() {
            let within = network_accuracy(usual.customers, coarser);
            let asked = questions.excess(Some(HOURS), &around, coarser).and_then(|more| {
                active.extend(more);
                questions.network(Some(HOURS), &around, within)
            });
            match asked {
                Ok(more) => active_anywhere.extend(more),
                Err(cause) => left_out("the hours before and after", cause),
            }
        }
        let scaled = |people: Ratio, factor: Ratio| {
            let product = Ratio::of([people, factor], |[people, factor]| people * factor * weight);
            product.filter(|_| is_clear(&people)).map(|it| it.rounded(0))
        };
        let all_scaled = |groups: Groups, factor: Ratio| -> Groups {
            groups
                .into_iter()
                .filter_map(|(label, people)| Some((label, scaled(people, factor)?)))
                .collect()
        };
        let mut detail = |name: &str, by: &str| {
            let groups =
                questions.excess(Some(by), &hours, coarser).map_err(|cause| left_out(name, cause));
            all_scaled(groups.unwrap_or_default(), for_each_seen)
        };
        for (home, people) in origins {
            let adults = scaled(people, for_each_seen.times(weights.of_home(&home) / weight));
            self.origins.extend(adults.map(|it| (home, it)));
        }
        if event.has_profile {
            (self.ages, self.genders) = (detail("ages", AGES), detail("genders", GENDERS));
        }
        // Phones fall silent at night, in a crowd as elsewhere. So an hour's crowd follows its share of the network's
        // active phones: if that is 10 % during the event and 5 % an hour before, half of the crowd had come.
        let share_of_event = at_venue.person_hours.value / usual.sightings.person_hours.value;
        for label in hours.into_iter().chain(around).map(clock) {
            let Some(anywhere) = active_anywhere.get(&label) else { continue };
            let for_each_phone = crowd.over(anywhere.times(share_of_event));
            let people = active
                .get(&label)
                .zip(for_each_phone)
                .and_then(|(phones, each)| scaled(*phones, each.at_least(1.0)));
            self.crowd_by_hour.insert(label, people);
        }
        self.build_up = all_scaled(active, Ratio::exact(1.0));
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
    let seen = people.and_then(|people| sightings(event, people, &by_hour));
    Ok(seen.map(|sightings| (OrdinaryUse { hours, customers, sightings }, by_hour)))
}

fn network_accuracy(customers: Ratio, finest: Within) -> Within {
    let enough =
        Within::all().filter(|step| f64::from(step.people()) * NETWORK_PARTS <= customers.value);
    enough.fold(finest, Within::max)
}

/// None unless each hour of the event is published.
fn sightings(event: &EventRequest, people: Ratio, by_hour: &Groups) -> Option<Sightings> {
    (by_hour.len() == event.hours.len())
        .then(|| Sightings { people, person_hours: Ratio::sum(by_hour.values().copied()) })
}
