//! Where a view has hidden figures, the nearest views that hide less.
//!
//! Example: a small town's visitors on Sundays are hidden. Its weekend as a whole is nearest, and if that is hidden too,
//! everybody who is there on each day of the week.

use error::Result;
use estimator::measure::{DAILY_TRIPS, DAILY_VISITORS, PEOPLE, PRESENT, TRIPS, VISITORS};
use estimator::{Form, Measure, State};
use publication::dimension::Dimension;
use support::float;

use super::fit::{Fitted, estimated, fit};
use crate::brief::query::{Query, family_of};
use crate::brief::tables::Tables;
use crate::brief::{Axis, View};

pub const STAND_INS: [&Measure; 4] = [&DAILY_VISITORS, &VISITORS, &PRESENT, &PEOPLE];

/// People stand in for people, but kilometres do not for trips.
pub fn is_of_people(measure: &Measure) -> bool {
    ["footfall", "everybody"].contains(&family_of(measure).name)
}

/// How much of a view is hidden, or is a sum that lacks hidden parts. A long list of names always lacks its smallest, which
/// counts only if it has none.
pub fn hidden_share(view: &View<'_>) -> f64 {
    let measured =
        view.entries.iter().filter(|entry| entry.estimate.state != State::NotMeasured).count();
    match view.published().filter(|entry| !entry.estimate.lacks_parts).count() {
        0 => 1.0,
        _ if super::table::is_long_list(view) => 0.0,
        whole => 1.0 - float(whole) / float(measured),
    }
}

/// The first coarser view that hides less and, unless that hides nothing, the first that does.
///
/// `asked` is the query, if no table has it and `fitted` lacks some of its choices.
pub fn nearest<'page>(
    tables: &Tables<'_, 'page>,
    fitted: &Fitted<'_>,
    asked: Option<&Query>,
) -> Result<Vec<Fitted<'page>>> {
    let (hidden, mut found) = (hidden_share(&fitted.view), Vec::new());
    let mut candidates: Vec<(Query, f64)> = asked
        .into_iter()
        .flat_map(|asked| coarser(tables, asked))
        .map(|query| (query, 1.0))
        .collect();
    if hidden > 0.0 {
        candidates.extend(
            coarser(tables, &fitted.query)
                .into_iter()
                .chain(shorter(&fitted.query))
                .map(|query| (query, hidden)),
        );
    }
    for (query, to_beat) in candidates {
        let coarser = estimated(tables, Query { form: Form::Count, rival: None, ..query })?;
        let share = if coarser.view.fields() == fitted.view.fields() {
            1.0
        } else {
            hidden_share(&coarser.view)
        };
        if share <= 0.0 {
            found.push(coarser);
            break;
        }
        found.extend((found.is_empty() && share < to_beat).then_some(coarser));
    }
    Ok(found)
}

/// Queries with all its breakdowns, the nearest first: with coarser labels, of related measures, and of the larger place.
fn coarser(tables: &Tables<'_, '_>, query: &Query) -> Vec<Query> {
    let mut by_part_of_day = query.clone();
    for condition in
        by_part_of_day.conditions.iter_mut().filter(|condition| condition.key == Dimension::Hour)
    {
        condition.key = Dimension::Daypart;
        condition.last.clear();
    }
    let mut queries = vec![query.clone(), by_part_of_day.clone()];
    for position in (0..query.axes.len()).rev() {
        by_part_of_day.axes[position] = coarser_axis(query.axes[position]);
        queries.push(by_part_of_day.clone());
    }
    let larger = with_larger_subjects(tables, query);
    let related = |query: &Query| {
        query
            .and_related()
            .into_iter()
            .filter(|other| is_of_people(query.measure) && STAND_INS.contains(&other.measure))
    };
    let mut all = queries.clone();
    all.extend(queries.iter().flat_map(related));
    all.extend(larger.iter().cloned().chain(larger.iter().flat_map(related)));
    all
}

/// The same of what its subjects lie in, such as the district of a town centre.
pub fn with_larger_subjects(tables: &Tables<'_, '_>, query: &Query) -> Option<Query> {
    let larger = tables.names.larger(&query.subjects);
    (!larger.is_empty()).then(|| Query { subjects: larger, ..query.clone() })
}

/// For subjects that no table has: the nearest view with a figure of what they lie in.
pub fn of_larger_place<'page>(
    tables: &Tables<'_, 'page>,
    query: &Query,
) -> Result<Option<Fitted<'page>>> {
    let Some(larger) = with_larger_subjects(tables, query) else { return Ok(None) };
    match fit(tables, &larger, true)? {
        Some(hidden) if hidden.view.published().next().is_none() => {
            Ok(nearest(tables, &hidden, None)?.pop())
        }
        fitted => Ok(fitted),
    }
}

/// The same with a condition or a breakdown less, and with none.
fn shorter(query: &Query) -> Vec<Query> {
    let mut all = Vec::new();
    for position in (0..query.conditions.len())
        .filter(|position| !Axis::Key(query.conditions[*position].key).is_of_names())
    {
        let mut fewer = query.clone();
        fewer.conditions.remove(position);
        all.push(fewer);
    }
    // Tables of all days together are coarser than those of an average day.
    all.extend(
        (*query.measure == DAILY_TRIPS)
            .then(|| Query { axes: query.axes.clone(), ..query.bare().of(&TRIPS) }),
    );
    for position in (0..query.axes.len()).rev() {
        let mut fewer = query.clone();
        fewer.axes.remove(position);
        all.push(fewer);
    }
    all.push(query.bare());
    all
}

fn coarser_axis(axis: Axis) -> Axis {
    use Dimension as D;
    Axis::Key(match axis {
        Axis::Key(D::Hour) => D::Daypart,
        Axis::Key(D::Day) | Axis::Weekday => D::DayType,
        Axis::Key(D::Site) => D::Category,
        Axis::Key(D::Sector) => D::District,
        Axis::Key(D::District) => D::Lad,
        Axis::Key(D::Origin) => D::OriginLad,
        Axis::Key(D::Destination) => D::DestinationLad,
        _ => return axis,
    })
}
