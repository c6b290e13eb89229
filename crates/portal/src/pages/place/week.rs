//! The footfall of a chosen week, against the week before and the same week of the year before.
//!
//! A week may lie in two releases. Weeks are compared on the days that both publish, so a hidden Sunday is no fall.

use std::collections::BTreeSet;

use error::Result;
use estimator::{Against, Break, Comparison, Published, Request, When, finding, measured_days};
use jiff::ToSpan;
use jiff::civil::{Date, Weekday};
use publication::MISSING;
use publication::dimension::Dimension;
use serde_json::{Value, json};

use super::footfall::DAYS;
use crate::brief::{Change, Cut, Form, Label, Panel, Series, Shelf, Subject, hidden, origin};
use crate::cells::Cell;

/// The days of the week of each subject, or of one subject in two weeks; `None` without seven days in a row.
pub fn panel(shelf: &Shelf<'_>, subjects: &[Subject]) -> Result<Option<Panel>> {
    let cuts = shelf.cuts(&DAYS, subjects)?;
    let Some((_, first)) = cuts.first() else { return Ok(None) };
    let offered = whole_weeks(&calendar(shelf, first));
    let asked = shelf.visit.field("week").parse().ok().filter(|it| offered.contains(it));
    let Some(start) = asked.or(offered.first().copied()) else { return Ok(None) };
    let mut panel = Panel { by: "weekday", ..shelf.panel(("week", Form::Columns), first) };
    let weekday = |day: Date| label("weekday", day.weekday().to_monday_one_offset().to_string());
    panel.rows = days_from(start).map(weekday).collect();
    let mut totals = Vec::new();
    for (subject, cut) in &cuts {
        let calendar = calendar(shelf, cut);
        // 52 weeks, and not a year, so that each day meets the same day of the week.
        let [now, before, last_year] = [0, 1, 52].map(|back: i32| {
            read(shelf, *subject, cut, &calendar, start.saturating_sub(back.weeks()))
        });
        let (now, before, last_year) = (now?, before?, last_year?);
        let week = sum_of(cut, days_from(start));
        let total = shelf.figure(&week)?;
        totals.push(json!({
            "subject": subject, "total": total.as_ref().map(Cell::of), "days": now.cells.iter().filter_map(|it| it.value).count(),
            "is_whole": total.is_some_and(|total| !total.lacks_parts),
            "before": compare(shelf, &week, Against::Before)?, "last_year": compare(shelf, &week, Against::YearBefore)?,
            "standout": if subjects.len() == 1 { standout(shelf, &week)? } else { Value::Null },
            "top": finding::busiest_day(&shelf.estimator, &week)?.as_ref().map(Cell::of),
        }));
        panel.series.push(now);
        panel.series.extend(
            [before, last_year]
                .into_iter()
                .filter(|it| subjects.len() == 1 && !it.origins.is_empty()),
        );
    }
    let offered: Vec<String> = offered.iter().map(Date::to_string).collect();
    panel.more = json!({ "start": start.to_string(), "offered": offered, "totals": totals });
    Ok(Some(panel))
}

/// The visits of a [`panel`]'s week from Monday to Friday, and at its weekend.
pub fn by_kind_of_day(shelf: &Shelf<'_>, week: &Panel, subjects: &[Subject]) -> Result<Panel> {
    let days: Vec<Date> =
        week.series[0].cells.iter().filter_map(|cell| cell.code.parse().ok()).collect();
    let (weekend, weekdays): (Vec<Date>, Vec<Date>) =
        days.into_iter().partition(|day| day.weekday().to_monday_one_offset() > 5);
    let mut panel = Panel {
        id: "day_types",
        form: Form::Bars,
        by: "day_type",
        measure: "visits",
        words: week.words,
        ..Panel::default()
    };
    for (subject, cut) in shelf.cuts(&DAYS, subjects)? {
        let Some(series) = week.series.iter().find(|series| series.subject == subject) else {
            continue;
        };
        let mut cells = Vec::new();
        for (code, days) in [("monday_to_friday", &weekdays), ("saturday_and_sunday", &weekend)] {
            let sum = shelf.figure(&sum_of(&cut, days.iter().copied()))?;
            cells.push(sum.map_or_else(
                || hidden(code),
                |sum| Cell { code: code.to_owned(), ..Cell::of(&sum) },
            ));
        }
        let (at, origins) = (
            series.part.iter().cloned().collect(),
            series.origins.iter().take(1).cloned().collect(),
        );
        shelf.add(
            &mut panel,
            Some(Dimension::DayType),
            Series { part: None, at, origins, cells, ..series.clone() },
        );
    }
    Ok(panel)
}

/// The request for the sum of a cut over some days.
fn sum_of(cut: &Cut<'_>, days: impl Iterator<Item = Date>) -> Request {
    cut.request.without(|key| key == Dimension::Day).during(When::Days(days.collect()))
}

fn label(key: &'static str, code: String) -> Label {
    Label { key, code, ..Label::default() }
}

fn days_from(start: Date) -> impl Iterator<Item = Date> {
    start.series(1.day()).take(7)
}

/// The days that were measured as those of a cut were. Single days compare, however many of them a month has.
fn calendar(shelf: &Shelf<'_>, cut: &Cut<'_>) -> BTreeSet<Date> {
    let releases = shelf.source.readable.releases(&cut.release.product).into_iter();
    let alike = releases.filter(|release| {
        release.period <= cut.release.period
            && Break::between(cut.release, release, cut.request.basis).is_none()
    });
    alike.flat_map(measured_days).collect()
}

/// The first days of the whole weeks, the newest first. They are Mondays, unless only other weeks were measured.
fn whole_weeks(days: &BTreeSet<Date>) -> Vec<Date> {
    let is_whole = |start: &Date| days_from(*start).all(|it| days.contains(&it));
    let starts: BTreeSet<Date> = days.iter().copied().filter(is_whole).collect();
    let is_monday = |day: &Date| day.weekday() == Weekday::Monday;
    let is_offered = |start: &Date| {
        let around = start.saturating_sub(6.days())..=start.saturating_add(6.days());
        let is_last = !starts.contains(&start.saturating_add(1.day()));
        is_monday(start) || is_last && !starts.range(around).any(is_monday)
    };
    starts.iter().rev().copied().filter(is_offered).collect()
}

/// Seven days of a subject.
fn read(
    shelf: &Shelf<'_>,
    subject: usize,
    cut: &Cut<'_>,
    calendar: &BTreeSet<Date>,
    start: Date,
) -> Result<Series> {
    let measured =
        sum_of(cut, days_from(start).filter(|day| calendar.contains(day))).by(Dimension::Day);
    let (releases, estimates) = shelf
        .estimator
        .estimate(&measured)?
        .map(|answer| (answer.releases, answer.estimates))
        .unwrap_or_default();
    let cell = |day: String| {
        let estimate = estimates.iter().find(|estimate| estimate.labels[0] == day);
        estimate.map_or_else(|| Cell { status: MISSING.to_owned(), ..hidden(&day) }, Cell::of)
    };
    Ok(Series {
        part: Some(label("week", start.to_string())),
        origins: releases.into_iter().map(origin).collect(),
        cells: days_from(start).map(|day| cell(day.to_string())).collect(),
        estimates,
        ..shelf.series(subject, cut)
    })
}

/// How a week differs from an earlier one, or why that cannot be said; null if the two have no published day in common.
fn compare(shelf: &Shelf<'_>, week: &Request, against: Against) -> Result<Value> {
    let comparison = shelf.figure(&week.clone().against(against))?.and_then(|week| week.comparison);
    Ok(match comparison {
        None | Some(Comparison::Break(Break::OneHidden)) => Value::Null,
        Some(comparison) => Change::or_why_not(Some(&comparison)),
    })
}

/// The day with the largest clear change against the week before, and that change.
fn standout(shelf: &Shelf<'_>, week: &Request) -> Result<Value> {
    let by_day =
        shelf.estimator.estimate(&week.clone().by(Dimension::Day).against(Against::Before))?;
    let days = by_day.map(|answer| answer.estimates).unwrap_or_default();
    let day = finding::standout(&days).map(|position| &days[position]);
    Ok(json!(
        day.and_then(|day| Some((&day.labels[0], Change::of(day.comparison.as_ref()?.change()?))))
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn weeks_run_across_months_and_begin_on_monday_where_they_can() {
        let offered = |first: &str, days| {
            let days = first.parse::<Date>().unwrap().series(1.day()).take(days).collect();
            whole_weeks(&days).iter().map(Date::to_string).collect::<Vec<_>>()
        };
        assert_eq!(offered("2026-09-20", 25), ["2026-10-05", "2026-09-28", "2026-09-21"]);
        assert_eq!(offered("2026-10-01", 8), ["2026-10-02"]);
        assert!(offered("2026-10-05", 6).is_empty());
    }
}
