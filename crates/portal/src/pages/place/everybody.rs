//! Everybody in a place, with its residents: how many at an hour, who they are, and their websites.

use error::Result;
use estimator::Measure;
use estimator::measure::{
    self, ACTIVE_ON_ANY_DAY, ACTIVE_PHONES, LOCAL_AUDIENCE, PEOPLE, PRESENT_ON_ANY_DAY,
};
use publication::dimension::Dimension;
use reference::{Level, OwnZone};
use serde_json::json;

use super::{changes, figures};
use crate::brief::{Brief, Cut, Form, Panel, Question, Shelf, Subject};
use crate::map::{self, Map};
use crate::pages::area::around;

/// The most rows of a ranking, in its file; the page shows the first few.
const RANKED: usize = 200;

/// Those who are in a place at an hour, the most telling first.
const AT_AN_HOUR: &[&Measure] =
    &[&measure::PRESENT, &PRESENT_ON_ANY_DAY, &ACTIVE_PHONES, &ACTIVE_ON_ANY_DAY];

pub const PRESENT: Question<'_> = Question {
    id: "present",
    measures: AT_AN_HOUR,
    needs: Some(Dimension::Hour),
    at: &[Dimension::Hour, Dimension::DayType],
    ..Question::PEOPLE
};

/// The same of a table that is by part of the day.
pub const PRESENT_IN_PART: Question<'_> = Question {
    needs: Some(Dimension::Daypart),
    at: &[Dimension::Daypart, Dimension::DayType],
    ..PRESENT
};

pub const MONTHLY: Question<'_> = Question { id: "monthly", ..Question::PEOPLE };
pub const RESIDENTS: Question<'_> =
    Question { id: "residents", measures: &[&measure::RESIDENTS], ..Question::PEOPLE };

pub const HOURS: Question<'_> = Question {
    id: "hours",
    form: Form::Lines,
    by: &[Dimension::Hour],
    split: Some(Dimension::DayType),
    ..PRESENT
};

const PARTS: Question<'_> = Question {
    form: Form::Columns,
    by: &[Dimension::Daypart],
    needs: None,
    may_widen: true,
    ..HOURS
};

const ARRIVALS: Question<'_> = Question { id: "arrivals", measures: &[&PEOPLE], ..PARTS };

const BARS: Question<'_> = Question { form: Form::Bars, may_widen: true, ..Question::PEOPLE };
const PROFILE: Question<'_> = Question { prefers_shares: true, ..BARS };

const HOMES: Question<'_> = Question {
    id: "homes",
    form: Form::Ranked,
    by: &[Dimension::District, Dimension::NightHome, Dimension::Lad, Dimension::Area],
    measures: &[&PEOPLE, &measure::PRESENT, &PRESENT_ON_ANY_DAY],
    at: &[Dimension::Daypart],
    ..BARS
};

const DAYS: Question<'_> = Question {
    id: "days",
    form: Form::Columns,
    measures: &[&measure::PRESENT],
    by: &[Dimension::Day],
    at: &[Dimension::Daypart],
    ..BARS
};

const WEB: Question<'_> = Question { form: Form::Ranked, measures: &[&LOCAL_AUDIENCE], ..BARS };

/// The panels between the map and the trend.
const PANELS: [Question<'_>; 11] = [
    HOMES,
    Question { id: "age", by: &[Dimension::AgeBand], ..PROFILE },
    Question { id: "segment", by: &[Dimension::Segment, Dimension::ZoneSegment], ..BARS },
    Question { id: "gender", by: &[Dimension::GenderPlus, Dimension::Gender], ..PROFILE },
    Question { id: "dwell", by: &[Dimension::Dwell], at: &[Dimension::ZoneSegment], ..BARS },
    Question { id: "frequency", by: &[Dimension::VisitFrequency], ..BARS },
    Question { id: "sites", by: &[Dimension::Site], ..WEB },
    Question { id: "categories", by: &[Dimension::Category], ..WEB },
    Question { id: "distance", by: &[Dimension::HomeDistance], ..BARS },
    DAYS,
    Question {
        id: "days_by_segment",
        form: Form::Lines,
        needs: Some(Dimension::Segment),
        at: &[Dimension::Daypart, Dimension::Segment],
        split: Some(Dimension::Segment),
        ..DAYS
    },
];

/// `zone` is the first subject, if that is an own zone.
pub fn describe(shelf: &Shelf<'_>, subjects: &[Subject], zone: Option<&OwnZone>) -> Result<Brief> {
    let (figures, cuts) =
        figures(shelf, &[PRESENT, PRESENT_IN_PART, MONTHLY, RESIDENTS], subjects)?;
    let hours = shelf.ask(&HOURS, subjects)?;
    let hours = if hours.is_some() { hours } else { shelf.ask(&PARTS, subjects)? };
    let mut panels: Vec<Panel> = hours.into_iter().chain(shelf.ask(&ARRIVALS, subjects)?).collect();
    panels.extend(match zone {
        Some(zone) => Some(zone_map(shelf, zone, &subjects[..1])?),
        None => cuts.first().map(|(_, cut)| nearby(shelf, cut, subjects)).transpose()?.flatten(),
    });
    if let Some(zone) = zone.filter(|_| figures.is_empty()) {
        panels.extend(around::panels(shelf, zone, 1)?.pop().map(|it| Panel { id: "around", ..it }));
    }
    let mut lacking = Vec::new();
    for question in PANELS.iter().filter(|it| it.split.is_none() || subjects.len() == 1) {
        match shelf.ask(question, subjects)? {
            Some(panel) => panels.push(panel),
            None => lacking.push(question.id),
        }
    }
    panels.iter_mut().filter(|it| it.form == Form::Ranked).for_each(|it| it.truncate(RANKED));
    panels.extend(shelf.trend(&cuts)?);
    let has = |id: &str| panels.iter().any(|it| it.id == id);
    lacking.retain(|it| *it != "days_by_segment" && !(*it == "days" && has("days_by_segment")));
    let is_timed = |it: &Panel| {
        it.series.iter().flat_map(|it| &it.at).any(|it| ["hour", "daypart"].contains(&it.key))
    };
    let values = json!({
        "lacking": lacking, "changes": changes(shelf, &cuts)?, "hour": shelf.time.hour.to_string(), "day_type": shelf.time.day_type,
        "is_timed": figures.iter().chain(&panels).any(is_timed),
    });
    Ok(Brief { template: "place_everybody.html", values, figures, panels })
}

/// The answer for the places around the first subject. The classes of the map are the same at every hour.
fn nearby(shelf: &Shelf<'_>, answer: &Cut<'_>, subjects: &[Subject]) -> Result<Option<Panel>> {
    let gazetteer = &shelf.visit.portal.gazetteer;
    let Some((anchor, level)) = answer.anchor.and_then(|it| Some((it, it.key.level()?))) else {
        return Ok(None);
    };
    let Some(centre) = gazetteer.centre(level, &anchor.codes[0]) else { return Ok(None) };
    let near = map::nearest(gazetteer, centre).into_iter().filter_map(|it| it.1.within(level));
    let codes: Vec<&str> = near.collect();
    let around = answer.request.clone().only(anchor.key, codes.iter().copied()).by(anchor.key);
    let Some(cut) = shelf.run(around.clone())? else { return Ok(None) };
    let cut = Cut { at: answer.at.clone(), ..cut };
    let at_any_time = answer
        .at
        .iter()
        .fold(around, |request, (key, _)| request.without(|other| other == *key).by(*key));
    let amounts = shelf
        .run(at_any_time)?
        .into_iter()
        .flat_map(|cut| cut.estimates)
        .filter_map(|estimate| estimate.value());
    let mut panel = shelf.among(&cut, &codes, cut.blank("nearby", Form::Map))?;
    panel.rank();
    let mut map =
        Map::of(level, panel.series.first().map_or(&[], |series| &series.cells), amounts.collect());
    map.around = Some(centre);
    map.chosen = subjects.iter().map(|it| it.label.code.clone()).collect();
    map = map.leading_to(Some(
        shelf.link("/place", (if level == Level::Lad { "lad" } else { "code" }, "")),
    ));
    panel.show_map(map, gazetteer);
    Ok(Some(panel))
}

/// An own zone on the map of its people's homes.
fn zone_map(shelf: &Shelf<'_>, zone: &OwnZone, subject: &[Subject]) -> Result<Panel> {
    let gazetteer = &shelf.visit.portal.gazetteer;
    let homes = Question { id: "zone_map", by: &[Dimension::District], ..HOMES };
    let mut panel = shelf.ask(&homes, subject)?.unwrap_or_default();
    (panel.id, panel.form) = (homes.id, Form::Map);
    let mut map = Map::of_panel(Level::District, &panel);
    map = map.leading_to(Some(shelf.link("/place", ("code", ""))));
    map.add_zone(gazetteer, zone, None);
    panel.show_map(map, gazetteer);
    Ok(panel)
}
