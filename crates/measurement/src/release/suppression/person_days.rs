//! The guard of person-days: an average day adds up with the tables of other families, although their people overlap.
//!
//! If a place has 400 people on the average of three days, and 600 and 580 on two of them, the hidden day had 20. In the
//! same way, the people of an hour less those from the published home areas are those from the hidden ones. Such a
//! difference needs the floor as its standard error, or several hidden cells that hold a quorum. Otherwise the smallest
//! published part is hidden too. Proof: audit.md. Source: privacy model §6.

use std::collections::BTreeMap;

use error::Result;
use planning::plan::{Family, Marginal, PrivatePlan, snapshot_hours_in};
use privacy::residual::CellId;
use publication::dimension::Dimension::{self, Day, DayType, Daypart, Hour};
use publication::{Measure, View};

use super::guard::{self, Draw, Drawn, Guard, Stays};
use crate::release::structure::cell_index::narrow;
use crate::release::structure::heads;

/// A table whose cells count person-days: it has an average day, or is by date.
#[derive(Clone)]
struct DaysTable {
    position: usize,
    dimensions: Vec<Dimension>,
    /// Its family's rows without those of time, over which person-days add up or are aligned.
    place: Vec<Dimension>,
    attributes: Vec<Dimension>,
    /// The loaded days of each kind; all are of the first unless it is by kind of day. None by date.
    loaded: Option<[u32; 2]>,
}

/// What the cells of two tables have in common that add up to the same person-days.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Key {
    /// The place, and the attributes that both tables are by.
    values: Vec<Option<u64>>,
    /// The hour at which present people were counted.
    hour: Option<u8>,
    kind: Option<usize>,
}

/// A cell that passed its gate, and the days that it covers.
struct Part {
    draw: Draw,
    days: u32,
}

/// The cells of one table under one key.
#[derive(Default)]
struct Division {
    passed: Vec<Part>,
    /// The days of all its cells together, hidden ones included.
    days: u64,
    /// The most days of one cell.
    days_of_cell: u32,
}

/// Each total of person-days, as two tables divide it.
pub(in crate::release) struct PersonDays<'all> {
    drawn: &'all Drawn<'all>,
    totals: Vec<[Division; 2]>,
}

/// Whether the person-days of two families of a plan add up.
pub(in crate::release) fn add_up_in(plan: &PrivatePlan) -> bool {
    !pairs(plan).is_empty()
}

/// The tables of different families that divide the person-days of the same places.
fn pairs(plan: &PrivatePlan) -> Vec<[DaysTable; 2]> {
    let (mut earlier, mut pairs) = (Vec::<(&Family, DaysTable)>::new(), Vec::new());
    for (position, (family, marginal)) in plan.marginals().enumerate() {
        let Some(table) = DaysTable::of(plan.view, position, family, marginal) else { continue };
        let alike = earlier.iter().filter(|(of, other)| {
            of.rows != family.rows
                && other.place == table.place
                && other.loaded.or(table.loaded).is_some()
        });
        pairs.extend(alike.map(|(_, other)| [other.clone(), table.clone()]));
        earlier.push((family, table));
    }
    pairs
}

impl DaysTable {
    fn of(view: View, position: usize, family: &Family, table: &Marginal) -> Option<Self> {
        let is_dated = family.rows.contains(&Day);
        let average = table.sums.iter().find(|sum| sum.measure == Measure::AverageDay);
        // Present people are counted at one hour of each part of the day.
        let is_time = |row: &Dimension| {
            matches!(row, Day | DayType) || view == View::Present && matches!(row, Hour | Daypart)
        };
        (family.is_on_rows(table) && (is_dated || average.is_some())).then(|| Self {
            position,
            dimensions: PrivatePlan::dimensions(family, table),
            place: family.rows.iter().copied().filter(|row| !is_time(row)).collect(),
            attributes: table.by.clone(),
            loaded: average.filter(|_| !is_dated).and_then(|sum| sum.days),
        })
    }

    fn knows_kind_of_day(&self) -> bool {
        self.dimensions.iter().any(|dimension| matches!(dimension, Day | DayType))
    }

    /// Its cells that passed their gates, by what they have in common with those of `other`.
    fn divisions(&self, other: &Self, drawn: &Drawn<'_>) -> BTreeMap<Key, Division> {
        let (plan, mut divisions) = (drawn.index.plan, BTreeMap::<Key, Division>::new());
        let (shared, dividing): (Vec<Dimension>, Vec<Dimension>) =
            self.attributes.iter().partition(|attribute| other.attributes.contains(attribute));
        let mut common = [self.place.clone(), shared].concat();
        common.sort_unstable();
        let hours = snapshot_hours_in(&self.dimensions, &plan.codes.dayparts());
        let is_by_kind = self.knows_kind_of_day() && other.knows_kind_of_day();
        let loaded @ [weekdays, weekend] = self.loaded.or(other.loaded).unwrap_or_default();
        for &(cell, _) in &drawn.tables[self.position].cells {
            let value = |dimension| plan.position(&self.dimensions, dimension, cell);
            let of_date = || {
                let date = plan.period.days().nth(narrow(value(Day)?))?;
                Some(usize::from(plan.codes.calendar().is_free(date)))
            };
            let kind = value(DayType).map(narrow).or_else(of_date).unwrap_or_default();
            let hour = hours.get(value(Hour).or_else(|| value(Daypart)).map_or(0, narrow));
            let key = Key {
                values: common.iter().copied().map(value).collect(),
                hour: hour.copied().filter(|_| plan.view == View::Present),
                kind: is_by_kind.then_some(kind),
            };
            let of_kind = loaded.get(kind).copied().unwrap_or_default();
            let (all, longest) = if is_by_kind {
                (of_kind, of_kind)
            } else {
                (weekdays + weekend, weekdays.max(weekend))
            };
            let unless_dated = |days: u32| if self.loaded.is_some() { days } else { 1 };
            let division = divisions.entry(key).or_default();
            division.days = u64::from(all) * plan.cells_of(&dividing);
            division.days_of_cell = unless_dated(longest);
            division
                .passed
                .push(Part { draw: drawn.draw(self.position, cell), days: unless_dated(of_kind) });
        }
        divisions
    }
}

impl Division {
    fn shown<'cells>(
        &'cells self,
        stays: Stays<'cells>,
    ) -> impl Iterator<Item = &'cells Part> + Clone {
        self.passed.iter().filter(move |part| stays(&part.draw.id))
    }

    fn hidden_days(&self, stays: Stays<'_>) -> u64 {
        self.days.saturating_sub(self.shown(stays).map(|part| u64::from(part.days)).sum())
    }
}

impl<'all> PersonDays<'all> {
    pub(in crate::release) fn new(drawn: &'all Drawn<'all>) -> Self {
        let mut totals = Vec::new();
        for [one, other] in pairs(drawn.index.plan) {
            let mut of_other = other.divisions(&one, drawn);
            let of_one = one.divisions(&other, drawn).into_iter();
            totals.extend(
                of_one.filter_map(|(key, division)| Some([division, of_other.remove(&key)?])),
            );
        }
        Self { drawn, totals }
    }

    /// The part that must go, if `whole` is all published and would give the hidden `parts` away.
    fn must_go(&self, whole: &Division, parts: &Division, stays: Stays<'_>) -> Option<CellId> {
        let hidden_days = parts.hidden_days(stays);
        if hidden_days == 0 || whole.hidden_days(stays) > 0 {
            return None;
        }
        let smallest = guard::smallest(parts.passed.iter().map(|part| &part.draw), stays)?;
        let days = u32::try_from(hidden_days).unwrap_or(u32::MAX).min(parts.days_of_cell);
        let are_several = hidden_days > u64::from(days);
        let is_safe = are_several && self.hides_a_quorum(whole, parts, stays)
            || self.is_noisy(whole.shown(stays).chain(parts.shown(stays)), days);
        (!is_safe).then_some(smallest)
    }

    /// Whether a hidden part passed its gate, or a cell of the whole has a quorum more than all shown parts.
    fn hides_a_quorum(&self, whole: &Division, parts: &Division, stays: Stays<'_>) -> bool {
        let shown = parts.shown(stays).map(|part| &part.draw);
        // Two families clip the same people differently: a quarter more does not distinguish them.
        let taken = shown
            .clone()
            .filter_map(|draw| draw.people)
            .map(|people| people + people.div_ceil(4))
            .sum();
        shown.clone().count() < parts.passed.len()
            || whole.passed.iter().any(|Part { draw, .. }| {
                let margin = guard::margin(shown.clone().chain([draw]));
                self.drawn.judge.leaves(draw.people.unwrap_or_default(), taken, margin)
            })
    }

    /// Whether a difference of these cells has the floor as its noise, as people of a cell of so many `days`.
    fn is_noisy<'cells>(&self, terms: impl Iterator<Item = &'cells Part>, days: u32) -> bool {
        let Drawn { index, tables, judge, .. } = self.drawn;
        let variance_of = |part: &Part| {
            let share = f64::from(part.days.min(days)) / f64::from(days);
            share.powi(2) * heads::variance(index, tables, part.draw.id, days)
        };
        let variance: f64 = terms.map(variance_of).sum();
        let is_noisy = variance >= f64::from(judge.floor.people()).powi(2);
        if let Some(audit) = judge.audit.filter(|_| is_noisy) {
            audit.least.set(audit.least.get().min(variance));
        }
        is_noisy
    }
}

impl Guard for PersonDays<'_> {
    fn further(&self, stays: Stays<'_>) -> Result<Vec<CellId>> {
        let must_go = |[one, other]: &[Division; 2]| {
            self.must_go(one, other, stays).or_else(|| self.must_go(other, one, stays))
        };
        Ok(self.totals.iter().filter_map(must_go).collect())
    }
}
