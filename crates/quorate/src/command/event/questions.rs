//! The questions about an event, all of the view `presence`: who was seen at the venue, and who anywhere.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use access::Trail;
use error::Result;
use jiff::civil::Date;
use planning::policy::{Policy, Within};
use privacy::Budget;
use publication::Ratio;
use publication::crowd::{OrdinaryUse, Sightings};
use query::QuerySession;
use serde_json::Value;

use crate::ask::note_charges;

/// The published people of each group, by its label; a total has the empty label.
pub type Groups = BTreeMap<String, Ratio>;

/// A group is published from the floor and about four times the accuracy.
const THRESHOLD_ACCURACIES: u32 = 4;

/// The whole network is counted to within one in so many of its customers.
const NETWORK_PARTS: f64 = 400.0;

/// An event, and the session in which it is asked about.
pub struct EventQuestions<'run> {
    pub session: QuerySession<'run>,
    pub trail: Trail,
    pub policy: &'run Policy,
    pub districts: BTreeSet<String>,
    pub day: Date,
    pub ordinary_day: Date,
    pub hours: Range<u8>,
    pub within: Within,
    pub is_weighted: bool,
    /// What all questions have cost so far.
    pub charged: Budget,
}

impl EventQuestions<'_> {
    pub fn each_hour(&self) -> Vec<u8> {
        self.hours.clone().collect()
    }

    /// The accuracy of everything but the attendance, at a quarter of the price or less.
    pub fn coarser(&self) -> Within {
        Within::all().find(|step| *step > self.within).unwrap_or(self.within)
    }

    /// How many more people were seen at the venue than on the ordinary day, in each group that the day of the event publishes.
    pub fn excess(&mut self, by: Option<&str>, hours: &[u8], within: Within) -> Result<Groups> {
        let mut groups = self.people(by, &self.at_venue(self.day, hours), within)?;
        if groups.is_empty() {
            return Ok(groups);
        }
        let ordinary = self.people(by, &self.at_venue(self.ordinary_day, hours), within)?;
        let threshold = f64::from(self.policy.floor.people())
            + f64::from(THRESHOLD_ACCURACIES * within.people());
        let hidden = Ratio { value: threshold / 2.0, lo: 0.0, hi: threshold };
        for (label, people) in &mut groups {
            let usual = ordinary.get(label).unwrap_or(&hidden);
            *people =
                Ratio::sum([*people, Ratio { value: -usual.value, lo: -usual.hi, hi: -usual.lo }]);
        }
        Ok(groups)
    }

    /// How all phones were seen in the event's hours of the ordinary day; none if any of it is hidden.
    pub fn ordinary_use(&mut self) -> Result<Option<OrdinaryUse>> {
        // People from beyond the coverage are mostly elsewhere, and would pass for silent.
        let coverage = &self.policy.coverage;
        let mut conditions = Vec::from_iter(
            (!coverage.is_empty()).then(|| format!("s.area IN ({})", literals(coverage))),
        );
        let Some(customers) = self.people(None, &conditions, self.coarser())?.remove("") else {
            return Ok(None);
        };
        let enough = Within::all()
            .filter(|step| f64::from(step.people()) * NETWORK_PARTS <= customers.value);
        let within = enough.fold(self.within, Within::max);
        conditions.push(during(self.ordinary_day, &self.each_hour()));
        let people = self.people(None, &conditions, within)?.remove("");
        let by_hour = self.people(Some("p.hour"), &conditions, within)?;
        let hours = self.hours.end - self.hours.start;
        Ok(people.and_then(|it| self.sightings(it, &by_hour)).map(|sightings| OrdinaryUse {
            hours,
            customers,
            sightings,
        }))
    }

    /// None unless each hour of the event is published.
    pub fn sightings(&self, people: Ratio, by_hour: &Groups) -> Option<Sightings> {
        (by_hour.len() == self.hours.len())
            .then(|| Sightings { people, person_hours: Ratio::sum(by_hour.values().copied()) })
    }

    /// The adults for whom a customer at the event stands, or 1 without weights. One answer is read twice, and paid once.
    pub fn weight(&mut self) -> Result<Option<f64>> {
        if !self.is_weighted {
            return Ok(Some(1.0));
        }
        let conditions = self.at_venue(self.day, &self.each_hour());
        self.session.weighted = true;
        let adults = self.people(None, &conditions, self.within)?.remove("");
        self.session.weighted = false;
        let customers = self.people(None, &conditions, self.within)?.remove("");
        Ok(adults.zip(customers).map(|(adults, customers)| adults.value / customers.value))
    }

    fn at_venue(&self, day: Date, hours: &[u8]) -> [String; 2] {
        [during(day, hours), format!("p.district IN ({})", literals(&self.districts))]
    }

    fn people(
        &mut self,
        by: Option<&str>,
        conditions: &[String],
        within: Within,
    ) -> Result<Groups> {
        let (label, grouping) =
            by.map(|column| (format!("{column} AS label,"), "GROUP BY 1")).unwrap_or_default();
        let filter = if conditions.is_empty() {
            String::new()
        } else {
            format!("WHERE {}", conditions.join(" AND "))
        };
        let sql = format!(
            "SELECT {label} COUNT(DISTINCT subscriber_id) AS people FROM presence p JOIN subscriber s USING (subscriber_id) {filter} {grouping}"
        );
        self.session.planner.within = Some(within);
        let answer = self.session.answer(&self.session.decide(&sql)?)?;
        note_charges(&answer, &self.trail)?;
        self.charged =
            answer.paid.iter().map(|it| it.charged).fold(self.charged, Budget::saturating_add);
        let group = |row: &Value| {
            let label = match &row["label"] {
                Value::Null if by.is_some() => return None,
                Value::Number(hour) => format!("{:02}:00", hour.as_u64()?),
                text => text.as_str().unwrap_or_default().to_owned(),
            };
            let [value, lo, hi] =
                ["people", "people_lo", "people_hi"].map(|column| row[column].as_f64());
            Some((label, Ratio { value: value?, lo: lo?, hi: hi? }))
        };
        Ok(answer.to_json()?.as_array().into_iter().flatten().filter_map(group).collect())
    }
}

fn during(day: Date, hours: &[u8]) -> String {
    let hours: Vec<String> = hours.iter().map(u8::to_string).collect();
    format!("p.day = DATE '{day}' AND p.hour IN ({})", hours.join(", "))
}

fn literals<'code>(codes: impl IntoIterator<Item = &'code String>) -> String {
    let quoted = codes.into_iter().map(|code| format!("'{}'", code.replace('\'', "''")));
    quoted.collect::<Vec<_>>().join(", ")
}
