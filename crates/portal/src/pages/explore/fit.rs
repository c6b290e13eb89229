//! The part of a wish that is published. Whatever has to go is named on the page.

use error::Result;
use estimator::{Form, When};
use publication::dimension::Dimension;
use serde::Serialize;

use super::tables::{Lines, Tables};
use super::wish::{FAMILIES, Wish, family_of};
use crate::brief::{Axis, View};

pub struct Fitted<'page> {
    pub wish: Wish,
    pub view: View<'page>,
    /// What became of its subjects; the lines themselves are in the view.
    pub subjects: Lines,
    pub dropped: Vec<Dropped>,
}

impl Fitted<'_> {
    /// Whether it lists dates that nobody asked for, since their people cannot be added up.
    pub fn is_split_by_date(&self) -> bool {
        let by_date = Axis::Key(Dimension::Day);
        !self.wish.axes.contains(&by_date)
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
/// With `may_change_measure`, a related measure that has the whole wish stands in. None if nothing has the subjects.
pub fn fit<'page>(
    tables: &Tables<'_, 'page>,
    wish: &Wish,
    may_change_measure: bool,
) -> Result<Option<Fitted<'page>>> {
    let mut dropped = Vec::new();
    let mut note = |section, code| dropped.push(Dropped { section, code });
    let or_related = |wish: &Wish| {
        wish.and_related().into_iter().take(if may_change_measure { usize::MAX } else { 1 })
    };
    let kept = if let Some(whole) = first_answered(tables, or_related(wish))? {
        whole
    } else {
        let newest = Wish { when: When::Newest, ..wish.bare() };
        let with_breakdown =
            wish.axes.iter().take(1).flat_map(|axis| or_related(&wish.bare().by(*axis)));
        let others = [family_of(wish.measure)]
            .into_iter()
            .chain(&FAMILIES)
            .flat_map(|family| family.measures)
            .copied();
        let others = [wish.measure]
            .into_iter()
            .chain(others)
            .flat_map(|measure| [wish.bare().of(measure), newest.of(measure)]);
        let Some(kept) = first_answered(tables, with_breakdown.chain(others))? else {
            return Ok(None);
        };
        let mut kept = kept.bare();
        let mut try_with = |section, code, change: &dyn Fn(&Wish) -> Wish| -> Result<()> {
            let longer = change(&kept);
            if tables.answers(&longer)? {
                kept = longer;
            } else {
                note(section, code);
            }
            Ok(())
        };
        for axis in wish.axes.iter().take(1) {
            try_with("key", axis.name(), &|kept| kept.by(*axis))?;
        }
        try_with("explore", "these_days", &|kept| Wish {
            when: wish.when.clone(),
            ..kept.clone()
        })?;
        for axis in wish.axes.iter().skip(1) {
            try_with("key", axis.name(), &|kept| kept.by(*axis))?;
        }
        for condition in &wish.conditions {
            try_with("key", condition.key.name(), &|kept| Wish {
                conditions: kept.conditions.iter().chain([condition]).cloned().collect(),
                ..kept.clone()
            })?;
        }
        Wish { form: wish.form, against: wish.against.clone(), rival: wish.rival.clone(), ..kept }
    };
    if kept.measure != wish.measure {
        note("estimate", wish.measure.name);
    }
    let mut fitted = estimated(tables, kept)?;
    if fitted.wish.form != Form::Count && fitted.view.published().next().is_none() {
        note("form", super::wish::form_name(wish.form));
        fitted = estimated(tables, Wish { form: Form::Count, ..fitted.wish })?;
    }
    if (wish.against.is_some() || wish.rival.is_some()) && fitted.view.against.is_none() {
        note("explore", "this_comparison");
    }
    Ok(Some(Fitted { dropped, ..fitted }))
}

pub fn first_answered(
    tables: &Tables<'_, '_>,
    wishes: impl Iterator<Item = Wish>,
) -> Result<Option<Wish>> {
    for wish in wishes {
        if tables.answers(&wish)? {
            return Ok(Some(wish));
        }
    }
    Ok(None)
}

/// The numbers of a wish as it is; none if no table answers it.
pub fn estimated<'page>(tables: &Tables<'_, 'page>, mut wish: Wish) -> Result<Fitted<'page>> {
    let mut subjects = tables.lines(&wish)?;
    if let Some(line) = subjects.served.first() {
        wish.when = line.request.when.clone();
    }
    let view = View::of(tables.shelf, std::mem::take(&mut subjects.served))?;
    Ok(Fitted { wish, view, subjects, dropped: Vec::new() })
}
