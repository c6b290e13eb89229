//! A place, or two side by side: how many people, when, who, from where, how long, how often, and their websites.

use axum::Extension;
use axum::response::Response;
use error::Result;
use publication::dimension::Dimension;
use reference::{Level, OwnZone};
use serde_json::{Value, json};

pub use crate::brief::are_comparable;
use crate::brief::{self, Anchor, Brief, Cut, Form, Panel, Question, Shelf, Subject};
use crate::cells;
use crate::find;
use crate::map::{self, Map};
use crate::page::Answer;
use crate::visit::Visiting;

/// The most rows of a ranking, in its file; the page shows the first few.
const RANKED: usize = 200;

const DAILY: &[&str] = &["average_day", "people"];
const STAYS: &[&str] = &["visitors", "zone_visitors", "profiles", "catchment"];

const PRESENT: Question<'_> = Question {
    id: "present",
    products: &["present_population", "presence"],
    measures: DAILY,
    needs: Some(Dimension::Hour),
    at: &[Dimension::Hour, Dimension::DayType],
    ..Question::PEOPLE
};

/// The same of a table that is by part of the day.
const PRESENT_IN_PART: Question<'_> = Question {
    needs: Some(Dimension::Daypart),
    at: &[Dimension::Daypart, Dimension::DayType],
    ..PRESENT
};

const FOOTFALL: Question<'_> = Question {
    id: "footfall",
    products: &["footfall", "zone_footfall"],
    measures: &["average_day"],
    ..Question::PEOPLE
};

/// The numbers at the top. The first that all subjects have is the answer.
pub const FIGURES: [Question<'_>; 6] = [
    PRESENT,
    PRESENT_IN_PART,
    FOOTFALL,
    Question { id: "non_residents", measures: &["rows"], ..FOOTFALL },
    Question { id: "monthly", products: STAYS, ..Question::PEOPLE },
    Question { id: "residents", products: &["residents"], ..Question::PEOPLE },
];

const HOURS: Question<'_> = Question {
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

const ARRIVALS: Question<'_> = Question { id: "arrivals", products: &["zone_visitors"], ..PARTS };

const BARS: Question<'_> =
    Question { form: Form::Bars, products: STAYS, may_widen: true, ..Question::PEOPLE };
const PROFILE: Question<'_> = Question { measures: &["composition", "people"], ..BARS };

const HOMES: Question<'_> = Question {
    id: "homes",
    form: Form::Ranked,
    products: &["catchment", "visitors", "zone_visitors", "profiles", "present_population"],
    by: &[Dimension::District, Dimension::NightHome, Dimension::Lad, Dimension::Area],
    measures: DAILY,
    at: &[Dimension::Daypart],
    ..BARS
};

const DAYS: Question<'_> = Question {
    id: "days",
    form: Form::Columns,
    products: &["daily_presence"],
    by: &[Dimension::Day],
    at: &[Dimension::Daypart],
    ..BARS
};

const WEB: Question<'_> = Question { form: Form::Ranked, products: &["place_web"], ..BARS };

const VISITING: Question<'_> = Question {
    products: &["footfall", "zone_footfall", "footfall_profiles"],
    measures: &["rows", "average_day", "people"],
    ..BARS
};

/// The panels about those who do not live there; a page does not say that it lacks them.
const FOOTFALL_PANELS: [Question<'_>; 6] = [
    Question { id: "footfall_days", form: Form::Columns, by: &[Dimension::Day], ..VISITING },
    Question { id: "footfall_hours", products: FOOTFALL.products, ..HOURS },
    Question { id: "footfall_age", by: &[Dimension::AgeBand], ..VISITING },
    Question { id: "footfall_gender", by: &[Dimension::GenderPlus, Dimension::Gender], ..VISITING },
    Question { id: "footfall_dwell", by: &[Dimension::Dwell], ..VISITING },
    Question { id: "footfall_frequency", by: &[Dimension::VisitFrequency], ..VISITING },
];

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

pub async fn show(Extension(visit): Visiting) -> Answer<Response> {
    brief::answer(&visit, describe).await
}

/// A district, a local authority or an own zone, by the key of its people.
fn subject(shelf: &Shelf<'_>, key: Dimension, code: &str) -> Subject {
    let anchor = |key, code: &str, is_wider| Anchor { key, code: code.to_owned(), is_wider };
    let mut anchors = vec![anchor(key, code, false)];
    if key == Dimension::PresentIn {
        let lad = shelf.visit.portal.gazetteer.district(code).and_then(|it| it.within(Level::Lad));
        anchors.push(anchor(Dimension::District, code, false));
        anchors.extend(lad.map(|it| anchor(Dimension::PresentLad, it, true)));
    } else if key == Dimension::PresentLad {
        anchors.push(anchor(Dimension::Lad, code, false));
    }
    Subject { label: shelf.label(key, code), anchors }
}

fn describe(shelf: &Shelf<'_>) -> Result<Option<Brief>> {
    let (visit, gazetteer) = (shelf.visit, &shelf.visit.portal.gazetteer);
    let zones = find::zones(visit, &shelf.source.partner)?;
    let is_known = |&(field, key): &(&str, Dimension)| match key.level() {
        Some(level) => gazetteer.geography.position(level, visit.field(field)).is_some(),
        None => zones.iter().any(|it| it.name == visit.field(field)),
    };
    let fields =
        [("code", Dimension::PresentIn), ("lad", Dimension::PresentLad), ("zone", Dimension::Zone)];
    let Some((field, key)) = fields.into_iter().find(is_known) else { return Ok(None) };
    let (code, typed) = (visit.field(field), visit.field("vs").trim());
    // Of several places with a name, one of the same kind.
    let mut found = find::places(shelf, &zones, typed);
    found.sort_by_key(|it| it.0 != key);
    let other = found.first().map(|it| subject(shelf, it.0, &it.1));
    let subjects: Vec<Subject> = [subject(shelf, key, code)].into_iter().chain(other).collect();

    let (figures, cuts) = figures(shelf, &FIGURES, &subjects)?;
    let hours = shelf.ask(&HOURS, &subjects)?;
    let hours = if hours.is_some() { hours } else { shelf.ask(&PARTS, &subjects)? };
    let mut panels: Vec<Panel> =
        hours.into_iter().chain(shelf.ask(&ARRIVALS, &subjects)?).collect();
    panels.extend(match zones.iter().find(|it| key.is_zone() && it.name == code) {
        Some(zone) => Some(zone_map(shelf, zone, &subjects[..1])?),
        None => cuts.first().map(|it| nearby(shelf, &it.1, &subjects)).transpose()?.flatten(),
    });
    if key == Dimension::PresentIn {
        panels.extend(catchment_map(shelf, &subjects[0])?);
    }
    for question in &FOOTFALL_PANELS {
        panels.extend(shelf.ask(question, &subjects)?);
    }
    let mut lacking = Vec::new();
    for question in PANELS.iter().filter(|it| it.split.is_none() || subjects.len() == 1) {
        match shelf.ask(question, &subjects)? {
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
        "kind": "place", "path": "/place", "own": [field, code], "vs": typed, "lacking": lacking,
        "subjects": subjects.iter().map(|it| &it.label).collect::<Vec<_>>(), "changes": changes(shelf, &cuts)?,
        "footfall_changes": changes(shelf, &shelf.cuts(&FOOTFALL, &subjects)?)?,
        "level": key.level().map(|it| gazetteer.level(it)), "hour": shelf.time.hour.to_string(), "day_type": shelf.time.day_type,
        "area": gazetteer.district(code).filter(|_| field == "code").map(|it| &it.area),
        "is_timed": figures.iter().chain(&panels).any(is_timed),
        "flows": (!key.is_zone()).then(|| shelf.link("/flows", ("place", code))),
    });
    Ok(Some(Brief { template: "brief.html", values, figures, panels }))
}

/// The cuts of a page's answer, each with the position of its subject.
type Cuts<'page> = Vec<(usize, Cut<'page>)>;

/// The single numbers of a page, with the first that most subjects have in front; and its cuts.
pub fn figures<'page>(
    shelf: &'page Shelf<'_>,
    questions: &[Question<'_>],
    subjects: &'page [Subject],
) -> Result<(Vec<Panel>, Cuts<'page>)> {
    let mut all = Vec::new();
    for question in questions {
        all.extend(shelf.ask(question, subjects)?.map(|it| (question, it)));
    }
    all.sort_by_key(|it| subjects.len() - it.1.series.len());
    let cuts = all.first().map_or(Ok(Vec::new()), |it| shelf.cuts(it.0, subjects))?;
    Ok((all.into_iter().map(|it| it.1).collect(), cuts))
}

/// How each subject's answer has changed.
pub fn changes(shelf: &Shelf<'_>, cuts: &[(usize, Cut<'_>)]) -> Result<Vec<Value>> {
    let mut changes = vec![Value::Null; 2];
    for (subject, cut) in cuts {
        changes[*subject] = shelf.change(cut)?;
    }
    Ok(changes)
}

/// The answer for the places around the first subject. The classes of the map are the same at every hour.
fn nearby(shelf: &Shelf<'_>, answer: &Cut<'_>, subjects: &[Subject]) -> Result<Option<Panel>> {
    let gazetteer = &shelf.visit.portal.gazetteer;
    let Some((anchor, level)) = answer.anchor.and_then(|it| Some((it, it.key.level()?))) else {
        return Ok(None);
    };
    let Some(centre) = gazetteer.centre(level, &anchor.code) else { return Ok(None) };
    let near = map::nearest(gazetteer, centre).into_iter().filter_map(|it| it.1.within(level));
    let codes: Vec<&str> = near.collect();
    let around = [(anchor.key, &codes[..])];
    let mut cut = Cut { by: Some(anchor.key), anchor: None, ..answer.clone() };
    let fixed = answer.fixed();
    let wanted = [&around[..], &cells::wanted(&fixed)].concat();
    cut.cells = cells::cut(&cut.table, (cut.by, cut.measure), &wanted)?;
    let mut panel = shelf.panel(("nearby", Form::Map), &cut);
    shelf.add(&mut panel, cut.by, shelf.series(0, &cut));
    panel.rank();
    let mut map = Map::of(level, &cut.cells, cells::amounts(&cut.table, cut.measure, &around)?);
    map.around = Some(centre);
    map.chosen = subjects.iter().map(|it| it.label.code.clone()).collect();
    map = map.leading_to(Some(
        shelf.link("/place", (if level == Level::Lad { "lad" } else { "code" }, "")),
    ));
    panel.more = map.shown(gazetteer);
    Ok(Some(panel))
}

/// The homes of a district's people, if pools let the map show nearly all of them.
fn catchment_map(shelf: &Shelf<'_>, subject: &Subject) -> Result<Option<Panel>> {
    let homes = Question {
        products: &["catchment"],
        by: &[Dimension::District],
        may_widen: false,
        ..HOMES
    };
    let Some(cut) = shelf.cut(&homes, subject)? else { return Ok(None) };
    let pools = shelf.pools(&cut, &subject.label.code)?;
    if pools.is_empty() || cut.cells.len() < 3 {
        return Ok(None);
    }
    let mut panel = shelf.panel(("catchment_map", Form::Map), &cut);
    shelf.add(&mut panel, cut.by, shelf.series(0, &cut));
    panel.rank();
    let mut map =
        Map::of_partners(&cut.cells, pools).leading_to(Some(shelf.link("/place", ("code", ""))));
    map.chosen = vec![subject.label.code.clone()];
    panel.more = map.shown(&shelf.visit.portal.gazetteer);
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
    panel.more = map.shown(gazetteer);
    Ok(panel)
}
