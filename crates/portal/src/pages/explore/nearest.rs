//! Where a view has hidden figures, the nearest views that hide less.
//!
//! Example: a small town's visitors on Sundays are hidden. Its weekend as a whole is nearest, and if that is hidden too,
//! everybody who is there on each day of the week.

use error::Result;
use estimator::measure::{DAILY_VISITORS, PRESENT};
use estimator::{Form, State};
use publication::dimension::{Dimension, bands, dayparts};

use super::fit::{Fitted, estimated};
use super::tables::Tables;
use super::wish::{Condition, Wish, family_of};
use crate::brief::{Axis, View};

/// How much of a view is hidden. A long list of names always lacks its smallest, which counts only if it has none.
pub fn hidden_share(view: &View<'_>) -> f64 {
    let float = |count: usize| u32::try_from(count).map_or(f64::MAX, f64::from);
    let measured =
        view.entries.iter().filter(|entry| entry.estimate.state != State::NotMeasured).count();
    match view.published().count() {
        0 => 1.0,
        _ if super::table::is_long_list(view) => 0.0,
        published => 1.0 - float(published) / float(measured),
    }
}

/// The first coarser view that hides less and, unless that hides nothing, the first that does.
pub fn nearest<'page>(
    tables: &Tables<'_, 'page>,
    fitted: &Fitted<'_>,
) -> Result<Vec<Fitted<'page>>> {
    let (hidden, mut found) = (hidden_share(&fitted.view), Vec::new());
    if hidden <= 0.0 {
        return Ok(found);
    }
    for wish in coarser(tables, &fitted.wish) {
        let coarser = estimated(tables, wish)?;
        let share = hidden_share(&coarser.view);
        if share <= 0.0 {
            found.push(coarser);
            break;
        }
        found.extend((found.is_empty() && share < hidden).then_some(coarser));
    }
    Ok(found)
}

/// Other wishes, the nearest first: coarser labels, all who are there, fewer breakdowns, and the larger place.
fn coarser(tables: &Tables<'_, '_>, wish: &Wish) -> Vec<Wish> {
    let wish = Wish { form: Form::Count, against: None, rival: None, ..wish.clone() };
    let is_of_visitors = family_of(wish.measure).measures.contains(&&DAILY_VISITORS);
    let mut all = Vec::new();

    let mut wider_labels = if is_of_visitors { wish.of(&DAILY_VISITORS) } else { wish.clone() };
    wider_labels.axes = wish.axes.iter().map(|axis| coarser_axis(*axis)).collect();
    for condition in
        wider_labels.conditions.iter_mut().filter(|condition| condition.key == Dimension::Hour)
    {
        let hour = condition.first.parse().unwrap_or_default();
        let part = bands::DAYPARTS.edges().iter().find(|(part, _)| dayparts::holds(part, hour));
        let first = part.map(|(part, _)| (*part).to_owned()).unwrap_or_default();
        *condition = Condition { key: Dimension::Daypart, first, last: String::new() };
    }
    all.extend([wider_labels.of(wish.measure), wider_labels]);
    all.extend(is_of_visitors.then(|| wish.of(&PRESENT)));
    for position in (0..wish.conditions.len()).rev() {
        let mut fewer = wish.clone();
        fewer.conditions.remove(position);
        all.push(fewer);
    }
    for position in (0..wish.axes.len()).rev() {
        let mut fewer = wish.clone();
        fewer.axes.remove(position);
        all.push(fewer);
    }
    let anchors =
        wish.subjects.iter().flat_map(|subject| &subject.anchors).filter(|anchor| anchor.is_wider);
    let larger = tables
        .names
        .read(&anchors.map(|anchor| anchor.label.token()).collect::<Vec<_>>().join(";"))
        .subjects;
    all.push(wish.bare());
    all.extend((!larger.is_empty()).then(|| Wish { subjects: larger, ..wish.clone() }));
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
