//! A place, or up to five side by side. It leads with its visitors; a second view has everybody, with its residents.

mod catchment;
mod everybody;
mod footfall;
mod peers;
mod profile;
mod tourism;
mod visitors;
mod week;

use axum::Extension;
use axum::response::Response;
use error::Result;
use publication::dimension::Dimension;
use serde_json::{Value, json};

use crate::brief::{self, Brief, Cut, Label, Panel, Question, Shelf, Subject};
use crate::find;
use crate::page::Answer;
use crate::subjects::Names;
use crate::visit::Visiting;

/// The fields that name the other places.
const RIVALS: [&str; 4] = ["vs", "vs2", "vs3", "vs4"];

/// The numbers that describe a place, the most telling first.
pub const FIGURES: [Question<'_>; 5] = [
    footfall::FOOTFALL,
    everybody::PRESENT,
    everybody::PRESENT_IN_PART,
    everybody::MONTHLY,
    everybody::RESIDENTS,
];

pub async fn show(Extension(visit): Visiting) -> Answer<Response> {
    brief::answer(&visit, describe).await
}

fn describe(shelf: &Shelf<'_>) -> Result<Option<Brief>> {
    let (visit, gazetteer) = (shelf.visit, &shelf.visit.portal.gazetteer);
    let names = Names::new(shelf)?;
    let zones = &names.zones;
    let is_known = |&(field, key): &(&str, Dimension)| match key.level() {
        Some(level) => gazetteer.geography.position(level, visit.field(field)).is_some(),
        None => zones.iter().any(|it| it.name == visit.field(field)),
    };
    let fields =
        [("code", Dimension::PresentIn), ("lad", Dimension::PresentLad), ("zone", Dimension::Zone)];
    let by_code = fields
        .into_iter()
        .find(is_known)
        .map(|(field, key)| (field, names.place(key, visit.field(field))));
    let by_name =
        || Some(("of", names.read(visit.field("of")).subjects.into_iter().find(is_place)?));
    let Some((field, first)) = by_code.or_else(by_name) else { return Ok(None) };
    let (key, code, mut subjects) = (first.anchors[0].key, visit.field(field), vec![first]);
    let unknown = add_rivals(shelf, &names, key, &mut subjects);
    let zone = zones.iter().find(|it| key.is_zone() && it.name == code);

    let footfall = shelf.cuts(&footfall::FOOTFALL, &subjects)?;
    let leads_with_visitors = match visit.field("view") {
        "" => visit.field("hour").is_empty() && footfall.iter().any(|(_, cut)| cut.has_figure()),
        view => view == "visitors",
    };
    let view = |of_visitors| {
        let describe = if of_visitors { visitors::describe } else { everybody::describe };
        let mut brief = describe(shelf, &subjects, zone)?;
        brief.panels.extend(tourism::panels(shelf, &subjects)?);
        Ok::<_, error::Error>(brief)
    };
    let mut brief = view(leads_with_visitors)?;
    // The address of a table need not name its view.
    if !visit.field("csv").is_empty() && !brief.has(visit.field("csv")) {
        brief = view(!leads_with_visitors)?;
    }
    let release = footfall.iter().find(|(subject, _)| *subject == 0).map(|(_, cut)| cut.release);
    let unresolved =
        release.and_then(|release| shelf.estimator.unresolved_place(release, key, code));
    let larger = unresolved.as_ref().and_then(|place| place.larger_place.as_ref());
    brief.values["place"] = json!({
        "is_unresolved": unresolved.is_some(), "larger": larger.map(|code| shelf.label(Dimension::PresentLad, code)),
        "field": field, "code": code, "rival_fields": RIVALS, "unknown": unknown,
        "subjects": subjects.iter().map(|it| &it.label).collect::<Vec<_>>(),
        "view": if leads_with_visitors { "visitors" } else { "everybody" },
        "has_visitors": shelf.cut(&Question { may_widen: true, ..footfall::FOOTFALL }, &subjects[0])?.is_some() || !footfall.is_empty(),
        "level": key.level().map(|it| gazetteer.level(it)),
        "area": gazetteer.district(code).filter(|_| field == "code").map(|it| &it.area),
        "flows": (!key.is_zone() && field != "of").then(|| shelf.link("/flows", ("place", code))),
        "awaited": zone.filter(|_| brief.figures.is_empty()).and_then(|zone| brief::Coming::of_zone(shelf, zone)),
    });
    Ok(Some(brief))
}

fn is_place(subject: &Subject) -> bool {
    subject.anchors.iter().all(|anchor| !anchor.key.is_of_sites())
}

/// Adds the other places that a request names, each once; returns the texts that name none.
fn add_rivals<'page>(
    shelf: &Shelf<'page>,
    names: &Names<'_, '_>,
    kind: Dimension,
    subjects: &mut Vec<Subject>,
) -> Vec<&'page str> {
    let mut unknown = Vec::new();
    for typed in
        RIVALS.map(|it| shelf.visit.field(it).trim()).into_iter().filter(|it| !it.is_empty())
    {
        // Of several places, that with this code, or else one of the page's kind.
        let found = find::places(shelf, &names.zones, typed)
            .into_iter()
            .min_by_key(|(key, code)| (code != typed, *key != kind));
        let by_name = names.read(typed).subjects.into_iter().find(is_place);
        let single = found.map(|(key, code)| names.place(key, &code));
        match if subjects[0].label.key == Label::TERRITORY || names.referenced(typed).is_some() {
            by_name.or(single)
        } else {
            single.or(by_name)
        } {
            Some(rival) if subjects.iter().any(|it| it.label.token() == rival.label.token()) => {}
            Some(rival) => subjects.push(rival),
            None => unknown.push(typed),
        }
    }
    unknown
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
    let mut changes = vec![Value::Null; 1 + RIVALS.len()];
    for (subject, cut) in cuts {
        changes[*subject] = shelf.change(cut)?;
    }
    Ok(changes)
}
