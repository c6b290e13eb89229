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
use crate::brief::Axis::Key;
use crate::brief::{Brief, Form, Line, PageContext, Panel, Preset, Subject, Tables, View};
use crate::map::{self, Map};
use crate::pages::area::around;

/// The most rows of a ranking, in its file; the page shows the first few.
const RANKED: usize = 200;

/// Those who are in a place at an hour, the most telling first.
const AT_AN_HOUR: &[&Measure] =
    &[&measure::PRESENT, &PRESENT_ON_ANY_DAY, &ACTIVE_PHONES, &ACTIVE_ON_ANY_DAY];

pub const PRESENT: Preset<'_> = Preset {
    id: "present",
    measures: AT_AN_HOUR,
    only: Some(Dimension::Hour),
    assumes: &[Dimension::DayType],
    ..Preset::PEOPLE
};

/// The same of a table that is by part of the day.
pub const PRESENT_IN_PART: Preset<'_> = Preset { only: Some(Dimension::Daypart), ..PRESENT };

pub const MONTHLY: Preset<'_> = Preset { id: "monthly", ..Preset::PEOPLE };
pub const RESIDENTS: Preset<'_> =
    Preset { id: "residents", measures: &[&measure::RESIDENTS], ..Preset::PEOPLE };

pub const HOURS: Preset<'_> = Preset {
    id: "hours",
    form: Form::Lines,
    by: &[Key(Dimension::Hour)],
    and: Some(Key(Dimension::DayType)),
    only: None,
    ..PRESENT
};

const PARTS: Preset<'_> = Preset { form: Form::Columns, by: &[Key(Dimension::Daypart)], ..HOURS };

const ARRIVALS: Preset<'_> = Preset { id: "arrivals", measures: &[&PEOPLE], ..PARTS };

const BARS: Preset<'_> = Preset { form: Form::Bars, ..Preset::PEOPLE };
const PROFILE: Preset<'_> = Preset { prefers_shares: true, ..BARS };

pub const AGE: Preset<'_> = Preset { id: "age", by: &[Key(Dimension::AgeBand)], ..PROFILE };
pub const GENDER: Preset<'_> =
    Preset { id: "gender", by: &[Key(Dimension::GenderPlus)], ..PROFILE };
pub const SEGMENT: Preset<'_> = Preset { id: "segment", by: &[Key(Dimension::Segment)], ..BARS };

const HOMES: Preset<'_> = Preset {
    id: "homes",
    form: Form::Ranked,
    by: &[
        Key(Dimension::District),
        Key(Dimension::NightHome),
        Key(Dimension::Lad),
        Key(Dimension::Area),
    ],
    measures: &[&PEOPLE, &measure::PRESENT, &PRESENT_ON_ANY_DAY],
    assumes: &[Dimension::Daypart],
    ..BARS
};

const DAYS: Preset<'_> = Preset {
    id: "days",
    form: Form::Columns,
    measures: &[&measure::PRESENT],
    by: &[Key(Dimension::Day)],
    assumes: &[Dimension::Daypart],
    ..BARS
};

const WEB: Preset<'_> = Preset { form: Form::Ranked, measures: &[&LOCAL_AUDIENCE], ..BARS };

/// The panels between the map and the trend.
const PANELS: [Preset<'_>; 11] = [
    HOMES,
    AGE,
    SEGMENT,
    GENDER,
    Preset {
        id: "dwell",
        by: &[Key(Dimension::Dwell)],
        assumes: &[Dimension::ZoneSegment],
        ..BARS
    },
    Preset { id: "frequency", by: &[Key(Dimension::VisitFrequency)], ..BARS },
    Preset { id: "sites", by: &[Key(Dimension::Site)], ..WEB },
    Preset { id: "categories", by: &[Key(Dimension::Category)], ..WEB },
    Preset { id: "distance", by: &[Key(Dimension::HomeDistance)], ..BARS },
    DAYS,
    Preset { id: "days_by_segment", form: Form::Lines, and: Some(Key(Dimension::Segment)), ..DAYS },
];

/// `zone` is the first subject, if that is an own zone.
pub fn describe(
    tables: &Tables<'_, '_>,
    subjects: &[Subject],
    zone: Option<&OwnZone>,
) -> Result<Brief> {
    let context = tables.context;
    let (figures, main) =
        figures(tables, &[PRESENT, PRESENT_IN_PART, MONTHLY, RESIDENTS], subjects)?;
    let hours = tables.panel(&HOURS, subjects)?;
    let hours = if hours.is_some() { hours } else { tables.panel(&PARTS, subjects)? };
    let mut panels: Vec<Panel> =
        hours.into_iter().chain(tables.panel(&ARRIVALS, subjects)?).collect();
    panels.extend(match zone {
        Some(zone) => Some(zone_map(tables, zone, &subjects[..1])?),
        None => nearby(context, &main, subjects)?,
    });
    if let Some(zone) = zone.filter(|_| figures.is_empty()) {
        panels
            .extend(around::panels(tables, zone, 1)?.pop().map(|it| Panel { id: "around", ..it }));
    }
    let mut lacking = Vec::new();
    for preset in PANELS.iter().filter(|preset| preset.and.is_none() || subjects.len() == 1) {
        let has_series = |panel: &Panel| preset.and.is_none() || panel.series.len() > 1;
        match tables.panel(preset, subjects)?.filter(has_series) {
            Some(panel) => panels.push(panel),
            None => lacking.push(preset.id),
        }
    }
    panels.iter_mut().filter(|it| it.form == Form::Ranked).for_each(|it| it.truncate(RANKED));
    panels.extend(context.trend(&main)?);
    let has = |id: &str| panels.iter().any(|it| it.id == id);
    lacking.retain(|it| *it != "days_by_segment" && !(*it == "days" && has("days_by_segment")));
    let is_timed = |it: &Panel| {
        it.series.iter().flat_map(|it| &it.at).any(|it| ["hour", "daypart"].contains(&it.key))
    };
    let values = json!({
        "lacking": lacking, "changes": changes(context, &main)?, "hour": context.time.hour.to_string(), "day_type": context.time.day_type,
        "is_timed": figures.iter().chain(&panels).any(is_timed),
    });
    Ok(Brief { template: "place_everybody.html", values, figures, panels })
}

/// The answer for the places around the first subject. The classes of the map are the same at every hour.
fn nearby(
    context: &PageContext<'_>,
    answer: &View<'_>,
    subjects: &[Subject],
) -> Result<Option<Panel>> {
    let (gazetteer, line) = (&context.page_request.portal.gazetteer, answer.lines.first());
    let Some((place, line)) = line.and_then(|line| line.subject().zip(line.among_its_kind()))
    else {
        return Ok(None);
    };
    let Some(level) = place.key.level() else { return Ok(None) };
    let Some(centre) = gazetteer.centre(level, &place.labels[0]) else { return Ok(None) };
    let near = map::nearest(gazetteer, centre).into_iter().filter_map(|it| it.1.within(level));
    let codes: Vec<&str> = near.collect();
    let around = Line {
        request: line.request.clone().only(place.key, codes.iter().copied()),
        ..line.clone()
    };
    let at_any_time = line.at.iter().fold(around, |around, (key, _)| around.by(Key(*key)));
    let at_any_time = View::of(context, [at_any_time])?;
    let amounts = at_any_time.entries.iter().filter_map(|entry| entry.estimate.value());
    let mut panel = context.among(&line, &codes, answer.blank("nearby", Form::Map))?;
    panel.rank();
    let mut map =
        Map::of(level, panel.series.first().map_or(&[], |series| &series.cells), amounts.collect());
    map.around = Some(centre);
    map.chosen = subjects.iter().map(|it| it.label.code.clone()).collect();
    map = map.leading_to(Some(
        context.link("/place", (if level == Level::Lad { "lad" } else { "code" }, "")),
    ));
    panel.show_map(map, gazetteer);
    Ok(Some(panel))
}

/// An own zone on the map of its people's homes.
pub fn zone_map(tables: &Tables<'_, '_>, zone: &OwnZone, subject: &[Subject]) -> Result<Panel> {
    let context = tables.context;
    let gazetteer = &context.page_request.portal.gazetteer;
    let homes = Preset { id: "zone_map", by: &[Key(Dimension::District)], ..HOMES };
    let mut panel = tables.panel(&homes, subject)?.unwrap_or_default();
    (panel.id, panel.form) = (homes.id, Form::Map);
    let mut map = Map::of_panel(Level::District, &panel);
    map = map.leading_to(Some(context.link("/place", ("code", ""))));
    map.add_zone(gazetteer, zone, None);
    panel.show_map(map, gazetteer);
    Ok(panel)
}
