//! The part of a query that is published. Whatever has to go is named on the page.

use error::Result;
use estimator::{Form, When};
use publication::dimension::Dimension;
use serde::Serialize;

use crate::brief::query::{FAMILIES, Query, family_of};
use crate::brief::tables::{Lines, Tables};
use crate::brief::{Axis, View};

pub struct Fitted<'page> {
    pub query: Query,
    pub view: View<'page>,
    /// What became of its subjects; the lines themselves are in the view.
    pub subjects: Lines,
    pub dropped: Vec<Dropped>,
}

impl Fitted<'_> {
    /// Whether it lists dates that nobody asked for, since their people cannot be added up.
    pub fn is_split_by_date(&self) -> bool {
        let by_date = Axis::Key(Dimension::Day);
        !self.query.axes.contains(&by_date)
            && self.view.lines.iter().any(|line| line.axes.contains(&by_date))
    }
}

/// A choice that no table has, by the section and the code of its text.
#[derive(Clone, Copy, Serialize)]
pub struct Dropped {
    pub section: &'static str,
    pub code: &'static str,
}

/// Keeps each choice that fits those before it: the measure, the first breakdown, the days, the second, and the conditions.
///
/// With `may_change_measure`, a related measure that has the whole query stands in. None if nothing has the subjects.
pub fn fit<'page>(
    tables: &Tables<'_, 'page>,
    query: &Query,
    may_change_measure: bool,
) -> Result<Option<Fitted<'page>>> {
    let mut dropped = Vec::new();
    let mut note = |section, code| dropped.push(Dropped { section, code });
    let or_related = |query: &Query| {
        query.and_related().into_iter().take(if may_change_measure { usize::MAX } else { 1 })
    };
    let kept = if let Some(whole) = first_answered(tables, or_related(query))? {
        whole
    } else {
        let newest = Query { when: When::Newest, ..query.bare() };
        let with_breakdown =
            query.axes.iter().take(1).flat_map(|axis| or_related(&query.bare().by(*axis)));
        let others = [family_of(query.measure)]
            .into_iter()
            .chain(&FAMILIES)
            .flat_map(|family| family.measures)
            .copied();
        let others = [query.measure]
            .into_iter()
            .chain(others)
            .flat_map(|measure| [query.bare().of(measure), newest.of(measure)]);
        let Some(kept) = first_answered(tables, with_breakdown.chain(others))? else {
            return Ok(None);
        };
        let mut kept = kept.bare();
        let mut try_with = |section, code, change: &dyn Fn(&Query) -> Query| -> Result<()> {
            let longer = change(&kept);
            if tables.answers(&longer)? {
                kept = longer;
            } else {
                note(section, code);
            }
            Ok(())
        };
        for axis in query.axes.iter().take(1) {
            try_with("key", axis.name(), &|kept| kept.by(*axis))?;
        }
        try_with("explore", "these_days", &|kept| Query {
            when: query.when.clone(),
            ..kept.clone()
        })?;
        for axis in query.axes.iter().skip(1) {
            try_with("key", axis.name(), &|kept| kept.by(*axis))?;
        }
        for condition in &query.conditions {
            try_with("key", condition.key.name(), &|kept| Query {
                conditions: kept.conditions.iter().chain([condition]).cloned().collect(),
                ..kept.clone()
            })?;
        }
        Query {
            form: query.form,
            against: query.against.clone(),
            rival: query.rival.clone(),
            ..kept
        }
    };
    if kept.measure != query.measure {
        note("estimate", query.measure.name);
    }
    let mut fitted = estimated(tables, kept)?;
    if fitted.query.form != Form::Count && fitted.view.published().next().is_none() {
        note("form", crate::brief::query::form_name(query.form));
        fitted = estimated(tables, Query { form: Form::Count, ..fitted.query })?;
    }
    if (query.against.is_some() || query.rival.is_some()) && fitted.view.against.is_none() {
        note("explore", "this_comparison");
    }
    Ok(Some(Fitted { dropped, ..fitted }))
}

pub fn first_answered(
    tables: &Tables<'_, '_>,
    queries: impl Iterator<Item = Query>,
) -> Result<Option<Query>> {
    for query in queries {
        if tables.answers(&query)? {
            return Ok(Some(query));
        }
    }
    Ok(None)
}

/// The numbers of a query as it is; none if no table answers it.
pub fn estimated<'page>(tables: &Tables<'_, 'page>, mut query: Query) -> Result<Fitted<'page>> {
    let mut subjects = tables.lines(&query)?;
    if let Some(line) = subjects.served.first() {
        query.when = line.request.when.clone();
    }
    let view = View::of(tables.context, std::mem::take(&mut subjects.served))?;
    Ok(Fitted { query, view, subjects, dropped: Vec::new() })
}
