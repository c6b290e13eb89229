//! Up to format 7 an event was asked as separate questions. One whose answers are stored keeps its figures, for nothing.

use error::Result;
use estimator::crowd::{Groups, HomeWeights, excess, too_small};
use planning::plan::crowd::build_up;
use planning::policy::{Policy, Within};
use privacy::Budget;
use publication::Ratio;
use publication::crowd::{OrdinaryUse, Sightings};
use serde_json::Value;

use super::counts::{EventCounts, LOST_SHARE_HIDING, clock};
use super::request::EventRequest;
use super::statements::{AGES, GENDERS, HOMES, HOURS, anywhere, at_venue, decide};
use crate::session::QuerySession;

/// A group is published from the floor and about four times the accuracy.
const THRESHOLD_ACCURACIES: u32 = 4;

/// The whole network was counted to within one in so many of its customers.
const NETWORK_PARTS: f64 = 400.0;

/// The groups of one answer, and what it says in public of why others are hidden.
struct Answered {
    groups: Groups,
    /// Whether it may hide a group that passed its threshold.
    suppresses: bool,
    /// The largest share of a group's time in which masts had failed, were shut or were withheld.
    lost_share: f64,
}

/// Reads stored answers. Each step gives `None` if an answer that it needs is not stored, or withholds a group.
struct Reader<'session, 'run> {
    event: &'session EventRequest,
    policy: &'session Policy,
    session: &'session mut QuerySession<'run>,
    counts: EventCounts,
    /// Why an answer that is stored could not be read.
    fault: Result<()>,
}

/// The counts of an event, if all the answers that its attendance needs are stored.
pub fn stored_counts(
    event: &EventRequest,
    policy: &Policy,
    session: &mut QuerySession<'_>,
) -> Result<Option<EventCounts>> {
    let mut reader =
        Reader { event, policy, session, counts: EventCounts::default(), fault: Ok(()) };
    let is_stored = reader.attendance().is_some();
    reader.fault.map(|()| is_stored.then_some(reader.counts))
}

impl Reader<'_, '_> {
    /// The questions stopped once there was no crowd to describe.
    fn attendance(&mut self) -> Option<()> {
        let (event, hours) = (self.event, self.event.each_hour());
        self.counts.seen = self.excess(None, &hours, event.within)?.remove("");
        self.read_weights()?;
        let floor = f64::from(self.policy.floor.people());
        let Some(seen) = self.counts.seen.filter(|seen| seen.lo >= floor) else { return Some(()) };
        self.counts.by_hour = self.excess(Some(HOURS), &hours, event.within)?;
        let sightings = |people: Ratio, by_hour: &Groups| {
            (by_hour.len() == hours.len())
                .then(|| Sightings { people, person_hours: Ratio::sum(by_hour.values().copied()) })
        };
        let Some(at_venue) = sightings(seen, &self.counts.by_hour) else { return Some(()) };
        let customers = self.network(None, &[], event.coarser())?.remove("")?;
        let within = network_accuracy(customers, event.within);
        let people = self.network(None, &hours, within)?.remove("")?;
        self.counts.anywhere_by_hour = self.network(Some(HOURS), &hours, within)?;
        let sightings = sightings(people, &self.counts.anywhere_by_hour)?;
        self.counts.customers =
            OrdinaryUse { hours: event.hours.end - event.hours.start, customers, sightings }
                .crowd(at_venue);
        self.details(customers);
        Some(())
    }

    fn details(&mut self, customers: Ratio) {
        let (event, hours, coarser) = (self.event, self.event.each_hour(), self.event.coarser());
        self.counts.homes = self.excess(Some(HOMES), &hours, event.within).unwrap_or_default();
        let around: Vec<u8> = build_up(&event.hours).filter(|hour| !hours.contains(hour)).collect();
        if let Some(by_hour) = self.excess(Some(HOURS), &around, coarser) {
            let anywhere = self.network(Some(HOURS), &around, network_accuracy(customers, coarser));
            self.counts.by_hour.extend(by_hour);
            self.counts.anywhere_by_hour.extend(anywhere.unwrap_or_default());
        }
        if event.has_profile {
            self.counts.ages = self.excess(Some(AGES), &hours, coarser).unwrap_or_default();
            self.counts.genders = self.excess(Some(GENDERS), &hours, coarser).unwrap_or_default();
        }
    }

    fn excess(&mut self, by: Option<&str>, hours: &[u8], within: Within) -> Option<Groups> {
        let event = self.answer(by, &at_venue(self.event, self.event.day, hours), within)?;
        if event.groups.is_empty() {
            return (!event.suppresses).then_some(event.groups);
        }
        let ordinary =
            self.answer(by, &at_venue(self.event, self.event.ordinary_day, hours), within)?;
        self.counts.has_outage |= by.is_none() && event.lost_share + ordinary.lost_share > 0.0;
        // A stored answer keeps the districts that it lacked, even after its day is loaded again.
        let hides_only_small =
            !ordinary.suppresses && ordinary.lost_share < event.lost_share + LOST_SHARE_HIDING;
        let threshold =
            f64::from(self.policy.floor.people() + THRESHOLD_ACCURACIES * within.people());
        let hidden = hides_only_small.then(|| too_small(threshold, threshold));
        let beyond_usual = |(label, people): (String, Ratio)| {
            let usual = ordinary.groups.get(&label).copied().or(hidden)?;
            Some((label, excess(people, usual)))
        };
        event.groups.into_iter().map(beyond_usual).collect()
    }

    fn network(&mut self, by: Option<&str>, hours: &[u8], within: Within) -> Option<Groups> {
        Some(
            self.answer(by, &anywhere(self.policy, self.event.ordinary_day, hours), within)?.groups,
        )
    }

    /// One answer is read with weights and without.
    fn read_weights(&mut self) -> Option<()> {
        self.counts.weights = if self.event.is_weighted {
            let on_the_day = [format!("p.day = DATE '{}'", self.event.day)];
            let [adults, customers] = [true, false].map(|is_weighted| {
                self.session.weighted = is_weighted;
                self.answer(Some(HOMES), &on_the_day, self.event.coarser())
            });
            HomeWeights::new(&adults?.groups, &customers?.groups)
        } else {
            Some(HomeWeights::of_customers())
        };
        Some(())
    }

    fn answer(
        &mut self,
        by: Option<&str>,
        conditions: &[String],
        within: Within,
    ) -> Option<Answered> {
        self.read(by, conditions, within).map_err(|cause| self.fault = Err(cause)).ok()?
    }

    fn read(
        &mut self,
        by: Option<&str>,
        conditions: &[String],
        within: Within,
    ) -> Result<Option<Answered>> {
        let Ok(decision) = decide(self.session, by, conditions, within) else { return Ok(None) };
        if self.session.cost(&decision)?.due != Budget::ZERO {
            return Ok(None);
        }
        let group = |row: &Value| {
            let label = match &row["label"] {
                Value::Null if by.is_some() => return None,
                Value::Number(hour) => clock(hour.as_u64()?),
                text => text.as_str().unwrap_or_default().to_owned(),
            };
            let [value, lo, hi] =
                ["people", "people_lo", "people_hi"].map(|column| row[column].as_f64());
            Some((label, Ratio { value: value?, lo: lo?, hi: hi? }))
        };
        let rows = self.session.answer(&decision)?.to_json()?;
        let groups = rows.as_array().into_iter().flatten().filter_map(group).collect();
        let mut answered = Answered { groups, suppresses: false, lost_share: 0.0 };
        for (stored, _) in decision.paid_questions().filter_map(|planned| planned.stands.get()) {
            self.counts.answers.insert(stored.manifest.id.clone());
            answered.suppresses |= stored.manifest.cells_withdrawn > 0;
            let shares = stored.sheet.rows.iter().map(|row| stored.sheet.outage(row));
            answered.lost_share = shares.fold(answered.lost_share, f64::max);
        }
        Ok(Some(answered))
    }
}

fn network_accuracy(customers: Ratio, finest: Within) -> Within {
    let enough =
        Within::all().filter(|step| f64::from(step.people()) * NETWORK_PARTS <= customers.value);
    enough.fold(finest, Within::max)
}
