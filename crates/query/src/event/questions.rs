//! The questions about an event, all of the view `presence`: who was seen at the venue, and who anywhere.

use std::collections::BTreeSet;

use access::{Happened, Trail};
use engine::publish;
use engine::run::{Partner, Run, of_access};
use error::{Code, Error, Result};
use estimator::crowd::{self, Counts, Groups, HomeWeights};
use jiff::civil::Date;
use ledger::disk::Machine;
use planning::policy::{Policy, Within};
use privacy::Budget;
use publication::{Period, Publication, Ratio};
use serde_json::Value;

use super::request::EventRequest;
use crate::answer::notices::{Caution, Notices};
use crate::answer::question_cost::Paid;
use crate::plan::catalog::Database;
use crate::plan::snapshot_cache::SnapshotCache;
use crate::session::QuerySession;
use crate::session::planner::Decision;

/// What questions group by. Age has three bands, since a crowd seldom fills all seven.
pub const HOURS: &str = "p.hour";
pub const HOMES: &str = "s.lad";
pub const GENDERS: &str = "s.gender";
pub const AGES: &str = "CASE WHEN s.age_band IN ('18-24', '25-34') THEN '18-34' WHEN s.age_band IN ('35-44', '45-54') THEN '35-54' \
    WHEN s.age_band IN ('55-64', '65-74', '75+') THEN '55+' END";

/// A group is published from the floor and about four times the accuracy.
const THRESHOLD_ACCURACIES: u32 = 4;

/// A tenth: if the ordinary day lacks so much more of its masts' time than the event does, that may be why a group is hidden.
const LOST_SHARE_HIDING: f64 = 0.1;

/// The groups of one answer, and what it says in public of why others are hidden.
struct Answered {
    groups: Groups,
    /// Whether it may hide a group that passed its threshold.
    suppresses: bool,
    /// The largest share of a group's time in which masts had failed, were shut or were withheld.
    lost_share: f64,
}

/// The people beyond those of the ordinary day, in each group that has a figure.
pub struct Excess {
    pub groups: Groups,
    /// A day on which a group is hidden that may be large.
    withheld_on: Option<Date>,
}

impl Excess {
    /// The groups, for a figure that needs all of them.
    pub fn complete(self, event: &EventRequest) -> Result<Groups> {
        let Some(day) = self.withheld_on else { return Ok(self.groups) };
        let what = format!(
            "the count at the venue on {day} is withheld and may be large, so no crowd can be told from the ordinary day"
        );
        Err(Error::input(Code::I52, what).remedy(if day == event.day {
            "name other hours or districts"
        } else {
            "name another ordinary day (--ordinary-day)"
        }))
    }
}

/// An event, and the session in which it is asked about.
pub struct EventQuestions<'run> {
    pub request: &'run EventRequest,
    pub policy: &'run Policy,
    run: &'run Run<'run>,
    session: QuerySession<'run>,
    trail: Trail,
    /// Whom the trail names for each charge.
    pub user: Option<&'run str>,
    /// What all questions have cost so far.
    pub charged: Budget,
    /// The ids of their answers.
    pub answers: BTreeSet<String>,
    /// Whether masts had failed, or were shut, in the places and hours of any of them.
    pub has_outage: bool,
}

impl<'run> EventQuestions<'run> {
    pub fn open(
        request: &'run EventRequest,
        run: &'run Run<'run>,
        partner: &Partner,
    ) -> Result<Self> {
        request.check(run.instance)?;
        let database = (Database::Protected, Some(Period::of(request.ordinary_day)));
        Ok(Self {
            request,
            policy: run.policy,
            run,
            session: QuerySession::open(run, &SnapshotCache::default(), database, partner.clone())?,
            trail: Trail::of(&run.instance.root),
            user: None,
            charged: Budget::ZERO,
            answers: BTreeSet::new(),
            has_outage: false,
        })
    }

    /// What is still to pay if every question is asked. A large network is counted more coarsely, and costs less.
    ///
    /// A question that the attendance needs is refused here, before any other is charged.
    pub fn cost_at_most(&mut self) -> Result<Budget> {
        let event = self.request;
        let (hours, around) = (event.each_hour(), event.hours_around());
        let mut needed = vec![self.decide(None, &self.anywhere(&[]), event.coarser())?];
        if event.is_weighted {
            needed.push(self.decide(Some(HOMES), &self.seen_on_the_day(), event.coarser())?);
        }
        let mut details = vec![(HOURS, self.anywhere(&around))];
        for by in [None, Some(HOURS)] {
            needed.push(self.decide(by, &self.anywhere(&hours), event.within)?);
        }
        for day in [event.day, event.ordinary_day] {
            for by in [None, Some(HOURS)] {
                needed.push(self.decide(by, &self.at_venue(day, &hours), event.within)?);
            }
            needed.extend(self.decide(Some(HOMES), &self.at_venue(day, &hours), event.within).ok());
            let profile = [AGES, GENDERS].into_iter().filter(|_| event.has_profile);
            details.extend(profile.map(|by| (by, self.at_venue(day, &hours))));
            details.push((HOURS, self.at_venue(day, &around)));
        }
        needed.extend(details.iter().filter_map(|(by, conditions)| {
            self.decide(Some(by), conditions, event.coarser()).ok()
        }));
        needed
            .iter()
            .try_fold(Budget::ZERO, |sum, it| Ok(sum.saturating_add(self.session.cost(it)?.due)))
    }

    /// How many more people were seen at the venue than on the ordinary day.
    pub fn excess(&mut self, by: Option<&str>, hours: &[u8], within: Within) -> Result<Excess> {
        let (day, ordinary_day) = (self.request.day, self.request.ordinary_day);
        let event = self.answer(by, &self.at_venue(day, hours), within)?;
        let suppressed_on = event.suppresses.then_some(day);
        if event.groups.is_empty() {
            return Ok(Excess { groups: event.groups, withheld_on: suppressed_on });
        }
        let ordinary = self.answer(by, &self.at_venue(ordinary_day, hours), within)?;
        // A stored answer keeps the districts that it lacked, even after its day is loaded again.
        let hides_only_small =
            !ordinary.suppresses && ordinary.lost_share < event.lost_share + LOST_SHARE_HIDING;
        let threshold = f64::from(self.policy.floor.people())
            + f64::from(THRESHOLD_ACCURACIES * within.people());
        let ordinary = Counts::new(ordinary.groups, hides_only_small.then_some(threshold));
        let lacks_a_group = event.groups.keys().any(|label| !ordinary.knows(label));
        let withheld_on = lacks_a_group.then_some(ordinary_day).or(suppressed_on);
        Ok(Excess { groups: crowd::excess(&event.groups, &ordinary), withheld_on })
    }

    /// Who was seen anywhere in these hours of the ordinary day; without hours, in its whole month.
    pub fn network(&mut self, by: Option<&str>, hours: &[u8], within: Within) -> Result<Groups> {
        self.people(by, &self.anywhere(hours), within)
    }

    /// The weight of each home authority; none if all have too few customers. One answer is read twice, and paid once.
    pub fn weights(&mut self) -> Result<Option<HomeWeights>> {
        if !self.request.is_weighted {
            return Ok(Some(HomeWeights::of_customers()));
        }
        let (conditions, within) = (self.seen_on_the_day(), self.request.coarser());
        self.session.weighted = true;
        let adults = self.people(Some(HOMES), &conditions, within)?;
        self.session.weighted = false;
        Ok(HomeWeights::new(&adults, &self.people(Some(HOMES), &conditions, within)?))
    }

    fn seen_on_the_day(&self) -> Vec<String> {
        vec![format!("p.day = DATE '{}'", self.request.day)]
    }

    /// Nobody counts in the district where they live. Residents are seen there on any day, so a spectator from the next
    /// district would else be no excess.
    fn at_venue(&self, day: Date, hours: &[u8]) -> Vec<String> {
        let visiting = self.request.districts.iter().map(|district| {
            let code = literals([district]);
            format!("p.district = {code} AND (s.district <> {code} OR s.district IS NULL)")
        });
        vec![during(day, hours), format!("({})", visiting.collect::<Vec<_>>().join(" OR "))]
    }

    fn anywhere(&self, hours: &[u8]) -> Vec<String> {
        // People from beyond the coverage are mostly elsewhere, and would pass for silent.
        let coverage = &self.policy.coverage;
        let homes = (!coverage.is_empty()).then(|| format!("s.area IN ({})", literals(coverage)));
        let time = (!hours.is_empty()).then(|| during(self.request.ordinary_day, hours));
        homes.into_iter().chain(time).collect()
    }

    fn decide(
        &mut self,
        by: Option<&str>,
        conditions: &[String],
        within: Within,
    ) -> Result<Decision> {
        let (label, grouping) =
            by.map(|column| (format!("{column} AS label,"), "GROUP BY 1")).unwrap_or_default();
        let filter = if conditions.is_empty() {
            String::new()
        } else {
            format!("WHERE {}", conditions.join(" AND "))
        };
        self.session.planner.within = Some(within);
        self.session.decide(&format!(
            "SELECT {label} COUNT(DISTINCT subscriber_id) AS people FROM presence p JOIN subscriber s USING (subscriber_id) {filter} {grouping}"
        ))
    }

    fn people(
        &mut self,
        by: Option<&str>,
        conditions: &[String],
        within: Within,
    ) -> Result<Groups> {
        Ok(self.answer(by, conditions, within)?.groups)
    }

    fn answer(
        &mut self,
        by: Option<&str>,
        conditions: &[String],
        within: Within,
    ) -> Result<Answered> {
        let decision = self.decide(by, conditions, within)?;
        let mut notices = Notices::default();
        let answer = self.session.answer_and_tell(&decision, &mut notices)?;
        self.has_outage |= notices.cautions.iter().any(|(kind, _)| *kind == Caution::Outage);
        for paid in &answer.paid {
            self.answers.insert(paid.id.clone());
            self.charged = self.charged.saturating_add(paid.charged);
            if paid.charged != Budget::ZERO {
                self.trail
                    .note(Happened::Charged, self.user, None, Some(&paid.id))
                    .map_err(of_access)?;
            }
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
        let groups = answer.to_json()?.as_array().into_iter().flatten().filter_map(group).collect();
        let mut answered = Answered { groups, suppresses: false, lost_share: 0.0 };
        for paid in &answer.paid {
            let stored = self.stored(&decision, paid)?;
            answered.suppresses |=
                stored.as_ref().is_none_or(|stored| stored.manifest.cells_withdrawn > 0);
            let shares = stored
                .iter()
                .flat_map(|stored| stored.sheet.rows.iter().map(|row| stored.sheet.outage(row)));
            answered.lost_share = shares.fold(answered.lost_share, f64::max);
        }
        Ok(answered)
    }

    /// The answer that a question was read from.
    fn stored(&self, decision: &Decision, paid: &Paid) -> Result<Option<Publication>> {
        for planned in decision.paid_questions() {
            if let Some((stored, _)) = planned.stands.get() {
                return Ok(Some(stored.clone()));
            }
            let answers = self.run.shared_answers(&planned.priced.plan)?;
            if let Some((_, (path, digest))) =
                answers.iter().find(|(answer, _)| answer.id == paid.id)
            {
                return publish::read(&Machine, path, digest).map(Some);
            }
        }
        Ok(None)
    }
}

/// The label of an hour.
pub fn clock(hour: impl Into<u64>) -> String {
    format!("{:02}:00", hour.into())
}

fn during(day: Date, hours: &[u8]) -> String {
    let hours: Vec<String> = hours.iter().map(u8::to_string).collect();
    format!("p.day = DATE '{day}' AND p.hour IN ({})", hours.join(", "))
}

fn literals<'code>(codes: impl IntoIterator<Item = &'code String>) -> String {
    let quoted = codes.into_iter().map(|code| format!("'{}'", code.replace('\'', "''")));
    quoted.collect::<Vec<_>>().join(", ")
}
