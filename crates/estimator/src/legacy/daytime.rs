//! How many of the people present in a place came since the night, or left. Silent phones are taken to be at home, so
//! just this part of a figure is too small: the model raises a gain, and is less sure of a gain or a loss.
//!
//! Example: a centre has 6,000 people at 03:00 and 10,000 at 13:00, so 0.4 of these are its gain. A suburb that falls
//! from 6,000 to 5,000 has −0.2.
//!
//! A date has no more gain than like dates usually have at that hour. The rest is a crowd (`silent_crowds`).

use std::collections::{BTreeMap, BTreeSet};

use error::Result;
use jiff::civil::Date;
use publication::dimension::{DAY_TYPES, Dimension};
use publication::{Ratio, View};
use reference::DayKind;
use support::float;

use crate::calendar::hour_of;
use crate::model::Origin;
use crate::published::{Cell, Table, hides_only_small_cells};

/// The hour at which nearly everybody is at home; the night's part of the day is counted at it too.
const NIGHT_HOUR: u8 = 3;

/// The cell of each place, day or kind of day, and time.
type Instants<'cell> = BTreeMap<[&'cell str; 3], &'cell Cell>;

/// Gives some cells of a table their shares of gain, if it has the people present by place, day and time.
pub(crate) fn note_gains(origin: &Origin<'_>, table: &dyn Table, cells: &mut [Cell]) -> Result<()> {
    let is_of_instants = origin.is_legacy
        && origin
            .release
            .inference
            .as_ref()
            .is_some_and(|inference| inference.view == View::Present);
    let position = |keys: [Dimension; 2]| origin.keys.iter().position(|key| keys.contains(key));
    let (true, 3, Some(place), Some(day), Some(time)) = (
        is_of_instants,
        origin.keys.len(),
        position([Dimension::PresentIn, Dimension::PresentLad]),
        position([Dimension::Day, Dimension::DayType]),
        position([Dimension::Hour, Dimension::Daypart]),
    ) else {
        return Ok(());
    };
    let times = table.labels(origin.keys[time])?;
    let from_night =
        |label: &&String| hour_of(label).map_or(u8::MAX, |hour| hour.abs_diff(NIGHT_HOUR));
    let Some(night) = times.iter().min_by_key(from_night).filter(|label| from_night(label) <= 2)
    else {
        return Ok(());
    };
    let published = || cells.iter().filter(|cell| cell.measured.is_some());
    let labels = |position: usize| published().map(move |cell| cell.labels[position].as_str());
    let places = Vec::from_iter(labels(place).collect::<BTreeSet<_>>());
    let times = Vec::from_iter(labels(time).chain([night.as_str()]).collect::<BTreeSet<_>>());
    let selection = [(origin.keys[place], &places[..]), (origin.keys[time], &times[..])];
    let around = table.cells(origin.column, &selection)?;

    let instants: Instants<'_> =
        around.iter().map(|cell| (labels_at(cell, [place, day, time]), cell)).collect();
    let gain = |[place, day, time]: [&str; 3]| {
        let (later, at_night) =
            (instants.get(&[place, day, time])?, instants.get(&[place, day, night])?);
        // A hidden cell has no weight. It takes that of the other, which is the same whatever else was asked for.
        let weight = later.weight.or(at_night.weight).unwrap_or(1.0);
        Some(people_of(origin, later, weight)? - people_of(origin, at_night, weight)?)
    };
    let week = origin.release.facts().week().unwrap_or_default();
    // A date is like those of its part of the week, and an average day like itself alone.
    let kind_of = |day: &str| match day.parse::<Date>() {
        Ok(date) => week.kind(date.weekday()),
        Err(_) if day == DAY_TYPES[0] => DayKind::Working,
        Err(_) => DayKind::LateWeekend,
    };
    let mut like_days = BTreeMap::<_, Vec<f64>>::new();
    for key @ [place, day, time] in instants.keys() {
        like_days.entry((*place, kind_of(day), *time)).or_default().extend(gain(*key));
    }
    for gains in like_days.values_mut() {
        gains.sort_by(f64::total_cmp);
    }
    for cell in cells {
        let key @ [place, day, time] = labels_at(cell, [place, day, time]);
        let gains = like_days.get(&(place, kind_of(day), time));
        let share = gain(key).zip(gains).zip(cell.measured).map(|((of_day, gains), measured)| {
            let usual = usual_gain(gains, measured.interval);
            usual.clamp(of_day.min(0.0), of_day.max(0.0)) / measured.interval.value.max(1.0)
        });
        cell.share_of_gain = share.unwrap_or_default().max(-1.0);
    }
    Ok(())
}

/// The middle one of some ascending gains, less what may be the noise of two figures like `people`. A gain that is twice
/// that noise keeps three quarters of itself.
fn usual_gain(gains: &[f64], people: Ratio) -> f64 {
    let Some(middle) = gains.get(gains.len().saturating_sub(1) / 2) else { return 0.0 };
    let noise = (people.value - people.lo).min(people.hi - people.value);
    let variance = 2.0 * noise.powi(2) / float(gains.len());
    middle * (1.0 - variance / middle.powi(2).max(1.0)).max(0.0)
}

fn labels_at(cell: &Cell, positions: [usize; 3]) -> [&str; 3] {
    positions.map(|position| cell.labels[position].as_str())
}

/// A city's centre may have too few residents to publish. Its hidden night is taken for the most that can be hidden.
fn people_of(origin: &Origin<'_>, cell: &Cell, weight: f64) -> Option<f64> {
    let when_hidden = || {
        let record = origin.release.marginals.iter().find(|record| record.name == origin.table)?;
        let is_small =
            !cell.is_missing && cell.people.is_none() && hides_only_small_cells(origin.release);
        is_small.then(|| record.hidden_at_most() * weight)
    };
    cell.measured.map(|measured| measured.interval.value).or_else(when_hidden)
}
