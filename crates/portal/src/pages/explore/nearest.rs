//! Where a view has hidden figures, the nearest views that hide less.
//!
//! Example: a small town's visitors on Sundays are hidden. Its weekend as a whole is nearest, and if that is hidden too,
//! everybody who is there on each day of the week.

use error::Result;
use estimator::measure::{DAILY_TRIPS, DAILY_VISITORS, PEOPLE, PRESENT, TRIPS, VISITORS};
use estimator::{Form, Measure, State};
use publication::dimension::{Dimension, bands, dayparts};

use super::fit::{Fitted, estimated, fit};
use super::tables::Tables;
use super::wish::{Condition, Wish, family_of};
use crate::brief::{Axis, View};

pub const STAND_INS: [&Measure; 4] = [&DAILY_VISITORS, &VISITORS, &PRESENT, &PEOPLE];

/// People stand in for people, but kilometres do not for trips.
pub fn is_of_people(measure: &Measure) -> bool {
    ["footfall", "everybody"].contains(&family_of(measure).name)
}

/// How much of a view is hidden, or is a sum that lacks hidden parts. A long list of names always lacks its smallest, which
/// counts only if it has none.
pub fn hidden_share(view: &View<'_>) -> f64 {
    let float = |count: usize| u32::try_from(count).map_or(f64::MAX, f64::from);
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
/// `asked` is the wish, if no table has it and `fitted` lacks some of its choices.
pub fn nearest<'page>(
    tables: &Tables<'_, 'page>,
    fitted: &Fitted<'_>,
    asked: Option<&Wish>,
) -> Result<Vec<Fitted<'page>>> {
    let (hidden, mut found) = (hidden_share(&fitted.view), Vec::new());
    let mut candidates: Vec<(Wish, f64)> = asked
        .into_iter()
        .flat_map(|asked| coarser(tables, asked))
        .map(|wish| (wish, 1.0))
        .collect();
    if hidden > 0.0 {
        candidates.extend(
            coarser(tables, &fitted.wish)
                .into_iter()
                .chain(shorter(&fitted.wish))
                .map(|wish| (wish, hidden)),
        );
    }
    for (wish, to_beat) in candidates {
        let coarser = estimated(tables, Wish { form: Form::Count, rival: None, ..wish })?;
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

/// Wishes with all its breakdowns, the nearest first: with coarser labels, of related measures, and of the larger place.
fn coarser(tables: &Tables<'_, '_>, wish: &Wish) -> Vec<Wish> {
    let mut by_part_of_day = wish.clone();
    for condition in
        by_part_of_day.conditions.iter_mut().filter(|condition| condition.key == Dimension::Hour)
    {
        let hour = condition.first.parse().unwrap_or_default();
        let part = bands::DAYPARTS.edges().iter().find(|(part, _)| dayparts::holds(part, hour));
        let first = part.map(|(part, _)| (*part).to_owned()).unwrap_or_default();
        *condition = Condition { key: Dimension::Daypart, first, last: String::new() };
    }
    let mut wishes = vec![wish.clone(), by_part_of_day.clone()];
    for position in (0..wish.axes.len()).rev() {
        by_part_of_day.axes[position] = coarser_axis(wish.axes[position]);
        wishes.push(by_part_of_day.clone());
    }
    let larger = with_larger_subjects(tables, wish);
    let related = |wish: &Wish| {
        wish.and_related()
            .into_iter()
            .filter(|other| is_of_people(wish.measure) && STAND_INS.contains(&other.measure))
    };
    let mut all = wishes.clone();
    all.extend(wishes.iter().flat_map(related));
    all.extend(larger.iter().cloned().chain(larger.iter().flat_map(related)));
    all
}

/// The same of what its subjects lie in, such as the district of a town centre.
pub fn with_larger_subjects(tables: &Tables<'_, '_>, wish: &Wish) -> Option<Wish> {
    let anchors = wish
        .subjects
        .iter()
        .filter_map(|subject| subject.anchors.iter().find(|anchor| anchor.is_wider));
    let larger = tables
        .names
        .read(&anchors.map(|anchor| anchor.label.token()).collect::<Vec<_>>().join(";"))
        .subjects;
    (!larger.is_empty()).then(|| Wish { subjects: larger, ..wish.clone() })
}

/// For subjects that no table has: the nearest view with a figure of what they lie in.
pub fn of_larger_place<'page>(
    tables: &Tables<'_, 'page>,
    wish: &Wish,
) -> Result<Option<Fitted<'page>>> {
    let Some(larger) = with_larger_subjects(tables, wish) else { return Ok(None) };
    match fit(tables, &larger, true)? {
        Some(hidden) if hidden.view.published().next().is_none() => {
            Ok(nearest(tables, &hidden, None)?.pop())
        }
        fitted => Ok(fitted),
    }
}

/// The same with a condition or a breakdown less, and with none.
fn shorter(wish: &Wish) -> Vec<Wish> {
    let mut all = Vec::new();
    for position in (0..wish.conditions.len())
        .filter(|position| !Axis::Key(wish.conditions[*position].key).is_of_names())
    {
        let mut fewer = wish.clone();
        fewer.conditions.remove(position);
        all.push(fewer);
    }
    // Tables of all days together are coarser than those of an average day.
    all.extend(
        (*wish.measure == DAILY_TRIPS)
            .then(|| Wish { axes: wish.axes.clone(), ..wish.bare().of(&TRIPS) }),
    );
    for position in (0..wish.axes.len()).rev() {
        let mut fewer = wish.clone();
        fewer.axes.remove(position);
        all.push(fewer);
    }
    all.push(wish.bare());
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
