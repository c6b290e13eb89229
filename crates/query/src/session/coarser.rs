//! Finds a coarser question that is likely to return a figure, for one that is expected to return none.
//!
//! Visitors of LS1 by hour and age are first tried by hour alone, by age alone, and for all of Leeds. If none of these is likely,
//! the search goes on from the first. Each is decided and priced as the caller's own statement would be. Reads public figures alone.

use std::collections::BTreeSet;

use planning::forecast::PublicFigures;
use publication::View;
use publication::dimension::{Codes, Dimension, Role};
use vault::Snapshot;

use super::QuerySession;
use super::accuracy::LIKELY;
use crate::error::Result;
use crate::parse::statement::parse;
use crate::price::priced_question::Planned;
use crate::schema::bins::Filters;
use crate::schema::view::{self, Meaning};

/// A refusal is to come quickly.
const ATTEMPTS_MAX: usize = 40;

/// A longer list of values is no advice.
const VALUES_MAX: usize = 31;

/// A count of people, without cohorts and calculations.
#[derive(Clone)]
struct Count {
    view: View,
    by: Vec<Dimension>,
    filters: Filters,
}

impl QuerySession<'_> {
    /// Its SQL, if there is one.
    pub(super) fn coarser(&self, planned: &Planned) -> Result<Option<String>> {
        let question = &planned.canonical;
        let (Some(figures), Some(snapshot)) =
            (self.figures(question.period)?, self.context.snapshots.get(&question.period))
        else {
            return Ok(None);
        };
        let names_month = self.planner.asking("").month()? != question.period;
        let mut count = Count {
            view: question.view,
            by: question.sets.first().cloned().unwrap_or_default(),
            filters: question.filters.clone(),
        };
        count.filters.retain(|_, bins| bins.len() <= VALUES_MAX);
        let codes = &self.context.lists_of(question.period).codes;
        let rounds = std::iter::successors(Some(vec![count]), |round| {
            Some(round.first()?.coarsenings(snapshot, codes))
        });
        let mut statements = rounds
            .flatten()
            .take(ATTEMPTS_MAX)
            .filter_map(|count| count.sql(snapshot, names_month));
        Ok(statements.find(|sql| self.is_likely(sql, &figures).unwrap_or(false)))
    }

    fn is_likely(&self, sql: &str, figures: &PublicFigures<'_>) -> Result<bool> {
        let mut decision = self.planner.decide_parsed(&parse(sql)?)?;
        if let Some(places) = &self.partner.places {
            decision.check_places(places, &self.context.lists)?;
        }
        let [planned] = &mut decision.questions[..] else { return Ok(false) };
        let forecast = self.price_by_forecast(planned, figures, self.default_allowance())?;
        Ok(!planned.asked.question.nothing && planned.headroom(&forecast)? >= LIKELY)
    }
}

impl Count {
    /// The counts that are one step coarser. A place is given up last, since it is what most questions are about.
    fn coarsenings(&self, snapshot: &Snapshot, codes: &Codes) -> Vec<Self> {
        let without_key = |key: &Dimension| Self {
            by: self.by.iter().copied().filter(|other| other != key).collect(),
            ..self.clone()
        };
        let without_filter = |dimension: &Dimension| {
            let mut count = self.clone();
            count.filters.remove(dimension);
            count
        };
        let (places, others): (Vec<Dimension>, Vec<_>) =
            self.filters.keys().partition(|key| key.level().is_some() || key.is_zone());
        let mut steps: Vec<Self> =
            self.by.iter().map(without_key).chain(others.iter().map(without_filter)).collect();
        steps.extend(places.iter().filter_map(|place| self.around(*place, snapshot, codes)));
        if steps.is_empty() {
            steps.extend(places.iter().map(without_filter));
        }
        steps
    }

    /// The same count in the smallest places that hold more than those of a condition.
    fn around(&self, place: Dimension, snapshot: &Snapshot, codes: &Codes) -> Option<Self> {
        let (land, mut count) = (&snapshot.geography, self.clone());
        let named = count.filters.remove(&place)?;
        let sectors: BTreeSet<usize> = if let Some(level) = place.level() {
            let members = land.members(level);
            named
                .iter()
                .filter_map(|code| members.get(land.position(level, code)?))
                .flatten()
                .copied()
                .collect()
        } else {
            snapshot
                .zones
                .iter()
                .filter(|zone| named.contains(&zone.name))
                .flat_map(reference::OwnZone::members)
                .collect()
        };
        if count.view == View::ZonePresence && place.is_zone() {
            count.view = View::Stay;
        }
        let table = if place.role() == Some(Role::Home) { View::Subscriber } else { count.view };
        let wider = view::of(table).columns.iter().filter_map(|column| {
            let Meaning::Bin(dimension) = column.meaning else { return None };
            let level = dimension.level().filter(|_| dimension.role() == place.role())?;
            let (members, mut size, mut bins) = (land.members(level), 0, BTreeSet::new());
            for code in codes.list(dimension).labels() {
                if let Some(its) = land.position(level, code).and_then(|at| members.get(at))
                    && its.iter().any(|sector| sectors.contains(sector))
                {
                    size += its.len();
                    bins.insert(code.clone());
                }
            }
            (size > sectors.len()).then_some((size, dimension, bins))
        });
        let (_, dimension, bins) = wider.min()?;
        count.filters.insert(dimension, bins);
        count.by.retain(|key| *key != place);
        Some(count)
    }

    /// `None` if its view lacks a column.
    fn sql(&self, snapshot: &Snapshot, names_month: bool) -> Option<String> {
        let name_in = |table: View, dimension: Dimension| {
            let column = view::of(table)
                .columns
                .iter()
                .find(|column| column.meaning == Meaning::Bin(dimension))?;
            Some(snapshot.geography.levels().own(column.name).into_owned())
        };
        let joins =
            self.by.iter().chain(self.filters.keys()).any(|key| name_in(self.view, *key).is_none());
        let column = |dimension: &Dimension| match name_in(self.view, *dimension) {
            Some(name) => Some(if joins { format!("r.{name}") } else { name }),
            None => Some(format!("s.{}", name_in(View::Subscriber, *dimension)?)),
        };
        let keys = self.by.iter().map(column).collect::<Option<Vec<_>>>()?.join(", ");
        let mut conditions = Vec::new();
        for (dimension, bins) in &self.filters {
            let values: Vec<String> =
                bins.iter().map(|bin| format!("'{}'", bin.replace('\'', "''"))).collect();
            conditions.push(format!("{} IN ({})", column(dimension)?, values.join(", ")));
        }
        if names_month && !self.filters.contains_key(&Dimension::Day) {
            conditions.push(format!(
                "to_char({}, 'YYYY-MM') = '{}'",
                column(&Dimension::Day)?,
                snapshot.period
            ));
        }
        let clause = |before: &str, text: &str, after: &str| {
            if text.is_empty() { String::new() } else { format!("{before}{text}{after}") }
        };
        Some(format!(
            "SELECT {}COUNT(DISTINCT subscriber_id) AS people FROM {}{}{}{}",
            clause("", &keys, ", "),
            view::of(self.view).name,
            if joins { " r JOIN subscriber s USING (subscriber_id)" } else { "" },
            clause(" WHERE ", &conditions.join(" AND "), ""),
            clause(" GROUP BY ", &keys, "")
        ))
    }
}
