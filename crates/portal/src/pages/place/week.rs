//! The footfall of a chosen week, against the week before and the same week of the year before.
//!
//! A week may lie in two releases. Weeks are compared on the days that both publish, so a hidden Sunday is no fall.

use std::collections::{BTreeMap, BTreeSet};

use error::Result;
use jiff::ToSpan;
use jiff::civil::{Date, Weekday};
use publication::dimension::Dimension;
use publication::{MISSING, Manifest, Period};
use serde::Serialize;
use serde_json::json;

use super::footfall::DAYS;
use crate::brief::{Cut, Form, Label, Panel, Series, Shelf, Subject, hidden, obstacle, origin};
use crate::cells::Cell;
use crate::change::Change;

/// The release that measured each day.
type Calendar<'page> = BTreeMap<Date, &'page Manifest>;

/// How a week differs from an earlier one.
#[derive(Serialize)]
struct Comparison {
    change: Change,
    /// How many days both weeks publish.
    days: usize,
    /// The day with the largest clear change, and that change.
    standout: Option<(String, Change)>,
}

/// The days of the week of each subject, or of one subject in two weeks; `None` without seven days in a row.
pub fn panel(shelf: &Shelf<'_>, subjects: &[Subject]) -> Result<Option<Panel>> {
    let cuts = shelf.cuts(&DAYS, subjects)?;
    let Some((_, first)) = cuts.first() else { return Ok(None) };
    let offered = whole_weeks(&calendar(shelf, first).into_keys().collect());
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
        totals.push(json!({
            "subject": subject, "total": Cell::sum("", &now.cells), "days": now.cells.iter().filter_map(|it| it.value).count(),
            "before": compare(&before.cells, &now.cells), "last_year": compare(&last_year.cells, &now.cells),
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
pub fn by_kind_of_day(shelf: &Shelf<'_>, week: &Panel) -> Panel {
    let is_weekend = |it: &&Cell| {
        it.code.parse::<Date>().is_ok_and(|day| day.weekday().to_monday_one_offset() > 5)
    };
    let mut panel = Panel {
        id: "day_types",
        form: Form::Bars,
        by: "day_type",
        measure: "visits",
        words: week.words,
        ..Panel::default()
    };
    for series in week.series.iter().filter(|it| it.cells[0].code == week.series[0].cells[0].code) {
        let (weekend, weekdays): (Vec<&Cell>, Vec<&Cell>) =
            series.cells.iter().partition(is_weekend);
        let cells = vec![
            Cell::sum("monday_to_friday", weekdays),
            Cell::sum("saturday_and_sunday", weekend),
        ];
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
    panel
}

fn label(key: &'static str, code: String) -> Label {
    Label { key, code, ..Label::default() }
}

fn days_from(start: Date) -> impl Iterator<Item = Date> {
    start.series(1.day()).take(7)
}

/// The days that were measured as those of a cut were. Single days compare, however many of them a month has.
fn calendar<'page>(shelf: &Shelf<'page>, cut: &Cut<'_>) -> Calendar<'page> {
    let mut calendar = Calendar::new();
    for release in shelf.history(cut.release) {
        if obstacle(cut.release, release).is_none_or(|why| why == "uneven") {
            let loaded = release.days();
            let month =
                release.period.parse::<Period>().into_iter().flat_map(Period::days).enumerate();
            let days = month.filter(|(at, _)| {
                loaded.as_ref().is_none_or(|it| it.positions().any(|own| own == *at))
            });
            calendar.extend(days.map(|(_, day)| (day, release)));
        }
    }
    calendar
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
    calendar: &Calendar<'_>,
    start: Date,
) -> Result<Series> {
    let mut releases: Vec<&Manifest> =
        days_from(start).filter_map(|it| calendar.get(&it).copied()).collect();
    releases.dedup_by(|one, other| one.id == other.id);
    let mut measured = Vec::new();
    for release in &releases {
        if let Some(table) = shelf.tables(release)?.iter().find(|it| it.keys == cut.table.keys) {
            measured.extend(cut.read(table)?);
        }
    }
    let cell = |day: String| {
        let own = measured.iter().find(|it| it.code == day).cloned();
        own.unwrap_or_else(|| Cell { status: MISSING.to_owned(), ..hidden(&day) })
    };
    Ok(Series {
        part: Some(label("week", start.to_string())),
        origins: releases.iter().rev().map(|it| origin(it, cut.measure)).collect(),
        cells: days_from(start).map(|day| cell(day.to_string())).collect(),
        ..shelf.series(subject, cut)
    })
}

fn compare(before: &[Cell], now: &[Cell]) -> Option<Comparison> {
    let both = || before.iter().zip(now).filter(|(old, new)| old.value.and(new.value).is_some());
    let (old, new): (Vec<&Cell>, Vec<&Cell>) = both().unzip();
    let daily =
        both().filter_map(|(old, new)| Some((new.code.clone(), Change::between(old, new)?)));
    // The largest of seven changes passes its own range by chance too often, so its range must keep a quarter of it.
    let clear = daily.filter(|(_, it)| it.lo.max(-it.hi) > it.value.abs() / 4.0);
    Some(Comparison {
        days: old.len(),
        change: Change::between(&Cell::sum("", old), &Cell::sum("", new))?,
        standout: clear
            .max_by(|(_, one), (_, other)| one.value.abs().total_cmp(&other.value.abs())),
    })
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

    #[test]
    fn a_hidden_day_is_no_fall_and_a_crowd_stands_out() {
        let week = |days: [f64; 3]| days.map(|it| Cell::example(&it.to_string(), it));
        let quiet = compare(&week([900.0, 900.0, 500.0]), &week([910.0, 890.0, 0.0])).unwrap();
        assert!(
            quiet.days == 2
                && quiet.change.lo < 0.0
                && quiet.change.hi > 0.0
                && quiet.standout.is_none()
        );
        let busy = compare(&week([900.0; 3]), &week([1_000.0, 2_000.0, 900.0])).unwrap();
        assert_eq!(busy.standout.unwrap().0, "2000");
        assert!(compare(&week([0.0; 3]), &week([900.0; 3])).is_none());
    }
}
