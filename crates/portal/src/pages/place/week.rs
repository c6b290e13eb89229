//! The presets of a chosen week, and its totals against the week before and the same week of the year before.
//!
//! A week may lie in two releases. Weeks are compared on the days that both publish, so a hidden Sunday is no fall.

use error::Result;
use estimator::{Against, Break, Comparison, Estimate, Request, State, When, finding};
use jiff::ToSpan;
use jiff::civil::Date;
use publication::Period;
use publication::dimension::Dimension;
use serde_json::{Value, json};

use super::footfall::DAYS;
use crate::brief::{
    Axis, Form, Label, Line, PageContext, Panel, Subject, Tables, View, week_from, whole_weeks,
};
use crate::cells::{Cell, Change};

/// Its days, and its two parts; none without seven days in a row that reach into the month.
pub fn panels(tables: &Tables<'_, '_>, subjects: &[Subject]) -> Result<Vec<Panel>> {
    let context = tables.context;
    let Some(dated) = tables.view(&DAYS, subjects)? else { return Ok(Vec::new()) };
    let month: Period = dated.entries[0].releases[0].period.parse()?;
    let measured = context.days_alike(dated.lines[0].request.measure, month);
    let offered = whole_weeks(&measured, context.calendar());
    let asked =
        context.page_request.field("week").parse().ok().filter(|start| offered.contains(start));
    let newest =
        offered.first().copied().filter(|start| week_from(*start).any(|day| month.contains(day)));
    let Some(start) = asked.or(newest) else { return Ok(Vec::new()) };
    // 52 weeks, and not a year, so that each day meets the same day of the week.
    let weeks_back: &[i32] = if subjects.len() == 1 { &[0, 1, 52] } else { &[0] };

    let (mut by_day, mut by_part, mut totals) = (Vec::new(), Vec::new(), Vec::new());
    for of_month in &dated.lines {
        let line = |start: Date, axis| {
            let days = week_from(start).filter(|day| measured.contains(day)).collect();
            let request = of_month.request.clone().during(When::Days(days));
            let mut line = Line { request, ..of_month.clone().by(axis) };
            line.series.part = Some(Label::plain("week", &start.to_string()));
            line
        };
        by_day.extend(
            weeks_back.iter().map(|back| line(start.saturating_sub(back.weeks()), Axis::Weekday)),
        );
        let mut parts = line(start, Axis::PartOfWeek);
        parts.series.at.extend(parts.series.part.take());
        totals.push(headline(context, of_month.series.subject, &parts.request)?);
        by_part.push(parts);
    }
    let offered: Vec<String> = offered.iter().map(Date::to_string).collect();
    let more = json!({ "start": start.to_string(), "offered": offered, "totals": totals });
    Ok(vec![
        View::of(context, by_day)?
            .panel(context, Panel { more, ..dated.blank("week", Form::Columns) }),
        View::of(context, by_part)?
            .panel(context, Panel { measure: "visits", ..dated.blank("day_types", Form::Bars) }),
    ])
}

/// The visits of a week, their changes, its busiest day, and the day with the largest clear change.
fn headline(context: &PageContext<'_>, subject: usize, week: &Request) -> Result<Value> {
    let by_day =
        context.estimator.estimate(&week.clone().by(Dimension::Day).against(Against::Before))?;
    let (days, total) = (by_day.map_or_default(|answer| answer.estimates), context.figure(week)?);
    let standout = finding::standout(&days).map(|position| &days[position]);
    let fell_below = fall_below_threshold(context, week, &days)?;
    Ok(json!({
        "fell_below": fell_below, "subject": subject, "total": total.as_ref().map(Cell::of), "is_whole": total.is_some_and(|total| !total.lacks_parts),
        "days": days.iter().filter_map(Estimate::value).count(),
        "before": compare(context, week, Against::Before)?, "last_year": compare(context, week, Against::YearBefore)?,
        "standout": standout.and_then(|day| Some((&day.labels[0], Change::of(day.comparison.as_ref()?.change()?)))),
        "top": finding::busiest_day(&context.estimator, week)?.as_ref().map(Cell::of),
    }))
}

/// The day that is too small to publish after a large figure a week before, with that figure.
fn fall_below_threshold(
    context: &PageContext<'_>,
    week: &Request,
    days: &[Estimate],
) -> Result<Option<(String, Cell)>> {
    let mut before = Vec::new();
    for day in days {
        let date = day.labels[0].parse::<Date>().ok().filter(|_| day.state == State::TooSmall);
        let earlier =
            date.map(|date| week.clone().during(When::Days(vec![date.saturating_sub(1.week())])));
        let earlier = earlier.map(|request| context.figure(&request)).transpose()?.flatten();
        before.push(
            earlier.unwrap_or_else(|| Estimate::absent(Vec::new(), State::NotMeasured, day.unit)),
        );
    }
    let position = finding::fall_below_threshold(days, &before);
    Ok(position.map(|position| (days[position].labels[0].clone(), Cell::of(&before[position]))))
}

/// How a week differs from an earlier one, or why that cannot be said; null if the two have no published day in common.
fn compare(context: &PageContext<'_>, week: &Request, against: Against) -> Result<Value> {
    let comparison =
        context.figure(&week.clone().against(against))?.and_then(|week| week.comparison);
    Ok(match comparison {
        None | Some(Comparison::Break(Break::OneHidden)) => Value::Null,
        Some(comparison) => Change::or_why_not(Some(&comparison)),
    })
}
