//! The explorer: any measure of any places or sites, in a period and by up to two breakdowns.
//!
//! 1. `wish` reads the address, and `fit` keeps as much of it as `tables` can answer.
//! 2. `table` lays the estimates out, and `offers` lists what could be chosen next.
//! 3. For what is hidden or in no table, `nearest` finds coarser figures, and `question` a charged question.
//!
//! An address never spends budget: only the form under a question's prices does.

mod fit;
#[cfg(test)]
mod manual_page;
mod nearest;
mod offers;
mod question;
mod table;
mod tables;
mod wish;

use access::Act;
use axum::Extension;
use axum::http::Method;
use axum::response::{IntoResponse, Redirect, Response};
use error::Result;
use estimator::When;
use serde_json::{Value, json};

use self::question::Question;
use self::table::Display;
use self::tables::Tables;
use self::wish::{FAMILIES, Wish};
use super::audience::question::{Outcome, Statement};
use crate::brief::{self, Brief, Form, Panel, Shelf};
use crate::page::{Answer, Page};
use crate::source;
use crate::subjects::{Names, SUBJECTS_MAX};
use crate::visit::{Visit, Visiting, address};

/// The names of the coarser views beside an answer.
const NEAREST: [&str; 2] = ["nearest", "nearest_whole"];

const EACH_PLACE: brief::Axis = brief::Axis::Key(publication::dimension::Dimension::PresentIn);

/// A page before its question is priced.
struct Draft {
    brief: Brief,
    question: Option<(Wish, Statement)>,
}

pub async fn show(Extension(visit): Visiting, method: Method) -> Answer<Response> {
    let Draft { mut brief, question } =
        source::reading(&visit, |visit, source| draft(&Shelf::new(visit, source)?)).await?;
    // A file has no prices, and only an analyst's can have an answer. Pricing takes longer than all else.
    let is_priced = match visit.field("csv") {
        "" => !brief::wants_document(&visit) || visit.login()?.user.role.may(Act::Questions),
        panel => panel == "question",
    };
    let Some((wish, statement)) = question.filter(|_| is_priced) else {
        return brief::answer(&visit, |_| Ok(Some(brief))).await;
    };
    if method == Method::POST {
        statement.pay(&visit).await?;
        return Ok(Redirect::to(&address("/explore", choices(&visit))).into_response());
    }
    let Outcome { offer, counts } = statement.look_up(&visit).await?;
    brief::answer(&visit, move |shelf| {
        let Some(question) = Question::of(shelf, &wish) else { return Ok(Some(brief)) };
        let dropped = question.dropped(&wish);
        let mut panel = table::panel(
            shelf,
            &question.answered(shelf, counts.as_ref())?,
            "question",
            Display::default(),
        )?;
        panel.explorer.clear();
        // Its numbers are in no release.
        panel
            .series
            .iter_mut()
            .flat_map(|series| &mut series.origins)
            .for_each(|origin| "question".clone_into(&mut origin.id));
        panel
            .series
            .iter_mut()
            .flat_map(|series| &mut series.cells)
            .for_each(|cell| cell.releases.clear());
        (brief.values["offer"], brief.values["question"]) = (offer, json!(panel));
        brief.values["is_answered"] = counts.is_some().into();
        if counts.is_some() && !panel.rows.is_empty() {
            brief.panels.insert(0, panel);
            brief.values["fitted"] = json!({ "dropped": dropped });
        }
        Ok(Some(brief))
    })
    .await
}

/// The fields that say what is shown.
fn choices(visit: &Visit) -> impl Iterator<Item = (&str, &str)> {
    visit.fields().filter(|(name, value)| !value.is_empty() && !["token", "within"].contains(name))
}

/// The first view lists all places. Nobody chose that breakdown, so it goes once it no longer fits.
fn list_places_at_first(tables: &Tables<'_, '_>, wish: &mut Wish) -> Result<()> {
    let visit = tables.shelf.visit;
    if choices(visit).next().is_none() && tables.answers(&wish.by(EACH_PLACE))? {
        wish.axes.push(EACH_PLACE);
    } else if visit.field("of_all") == "yes"
        && wish.axes == [EACH_PLACE]
        && (!wish.subjects.is_empty() || !tables.answers(wish)?)
    {
        wish.axes.clear();
    }
    Ok(())
}

/// A question has what the view assumed too, such as its kind of day.
fn add_assumptions(wish: &mut Wish, view: &brief::View<'_>) {
    for (key, first) in view.lines.iter().take(1).flat_map(|line| line.at.clone()) {
        let is_other = |condition: &wish::Condition| {
            !first.starts_with(&condition.first) && condition.key != key
        };
        if wish.conditions.iter().all(is_other) {
            wish.conditions.push(wish::Condition { key, first, last: String::new() });
        }
    }
}

fn draft(shelf: &Shelf<'_>) -> Result<Draft> {
    let (visit, names) = (shelf.visit, Names::new(shelf)?);
    let tables = Tables::new(shelf, &names);
    let (mut wish, found) = Wish::read(&names, &|name| visit.field(name));
    // The form says which measure it showed. One that was just chosen stays, and loses what does not fit it.
    let is_measure_new = !["", visit.field("measure")].contains(&visit.field("shown"));
    let has_no_subject = wish.subjects.is_empty() && !visit.field("of").trim().is_empty();
    list_places_at_first(&tables, &mut wish)?;
    let may_ask = shelf.source.is_recorded
        && !has_no_subject
        && visit.agreement().is_some_and(|agreement| agreement.questions && !agreement.authority);
    // No sum of days gives different people. Whoever chose them keeps that measure, and is offered the question.
    let is_question = may_ask
        && question::COUNTED.contains(&wish.measure)
        && matches!(wish.when, When::Days(ref days) if days.len() > 1)
        && !tables.answers(&wish)?
        && Question::of(shelf, &wish).is_some();
    let may_change_measure = !is_measure_new && !is_question;
    let is_measure_new = is_measure_new && !is_question;
    let mut fitted =
        if has_no_subject { None } else { fit::fit(&tables, &wish, may_change_measure)? };
    if let Some(fitted) = &mut fitted {
        fitted
            .dropped
            .retain(|dropped| dropped.section != "estimate" || !visit.field("measure").is_empty());
        wish = if is_measure_new { fitted.wish.clone() } else { wish.of(fitted.wish.measure) };
        if wish.when == When::Newest {
            wish.when = fitted.wish.when.clone();
        }
    }
    let mut typed: Value = ["period", "against", "rival", "direction", "order", "show"]
        .map(|name| (name, visit.field(name)))
        .into_iter()
        .collect();
    // A link names its subjects by kind and code, and the form shows them as a reader would type them.
    let parts = visit.field("of").split(';').map(str::trim);
    let texts: Vec<String> = parts.take(SUBJECTS_MAX).map(|part| names.text_for(part)).collect();
    typed["of"] =
        if found.is_too_long { visit.field("of").into() } else { texts.join("; ").into() };
    let saved = names.lists.iter().map(|list| &list.name);
    let values = json!({
        "choices": offers::form(&tables, &wish, fitted.as_ref(), may_ask)?, "typed": typed,
        "form": { "path": "/explore", "fields": choices(visit).collect::<Vec<_>>() },
        "subjects": wish.subjects.iter().map(|subject| &subject.label).collect::<Vec<_>>(),
        "list": names.lists.iter().find(|list| !list.is_territory && list.is_called(visit.field("of").trim())).map(|list| &list.name),
        "is_of_all": wish.subjects.is_empty() && wish.axes == [EACH_PLACE],
        "unknown": found.unknown, "wrong_periods": found.wrong_periods, "is_too_long": found.is_too_long,
        "suggested": saved.chain(names.zones.iter().map(|zone| &zone.name)).take(200).collect::<Vec<_>>(),
    });
    let mut brief =
        Brief { template: "explore.html", values, figures: Vec::new(), panels: Vec::new() };
    let mut is_lacking = true;
    if let Some(fitted) = &fitted {
        let display = Display { order: visit.field("order"), show: visit.field("show") };
        brief
            .panels
            .push(Panel { explorer: Vec::new(), ..table::panel(shelf, fitted, "view", display)? });
        brief.figures = table::totals(shelf, fitted)?;
        let is_changed = fitted
            .dropped
            .iter()
            .any(|dropped| dropped.section == "key" || dropped.code == "these_days");
        let unmet = (is_changed && !is_measure_new).then_some(&wish);
        for (coarser, id) in nearest::nearest(&tables, fitted, unmet)?.iter().zip(NEAREST) {
            brief.panels.push(table::panel(shelf, coarser, id, Display::default())?);
        }
        let subjects = &fitted.subjects;
        brief.values["fitted"] = json!({ "dropped": fitted.dropped, "unserved": subjects.unserved, "is_taken_apart": subjects.is_taken_apart,
            "is_shortened": subjects.is_shortened });
        is_lacking = unmet.is_some()
            || subjects.is_taken_apart
            || fitted.is_split_by_date()
            || !subjects.unserved.is_empty()
            || nearest::hidden_share(&fitted.view) > 0.0;
        if !is_changed {
            add_assumptions(&mut wish, &fitted.view);
        }
    } else {
        let is_chosen = |zone: &&reference::OwnZone| {
            wish.subjects.iter().any(|subject| subject.label.code == zone.name)
        };
        brief.values["awaited"] = json!(
            names.zones.iter().find(is_chosen).and_then(|zone| brief::Coming::of_zone(shelf, zone))
        );
        if let Some(larger) = nearest::of_larger_place(&tables, &wish)? {
            brief.panels.push(table::panel(shelf, &larger, NEAREST[0], Display::default())?);
        }
    }
    let statement = Question::of(shelf, &wish)
        .filter(|_| may_ask && is_lacking)
        .map(|question| question.statement());
    Ok(Draft { brief, question: statement.map(|statement| (wish, statement)) })
}

/// For a preset with hidden figures, the nearest view that hides none, or else one that hides less.
pub fn nearest_to(shelf: &Shelf<'_>, preset: &Panel, id: &'static str) -> Result<Option<Panel>> {
    if preset
        .series
        .iter()
        .flat_map(|series| &series.cells)
        .all(|cell| cell.status != publication::HIDDEN)
    {
        return Ok(None);
    }
    let names = Names::new(shelf)?;
    let tables = Tables::new(shelf, &names);
    let field = |name: &str| {
        preset
            .explorer
            .iter()
            .find(|(field, _)| *field == name)
            .map_or("", |(_, value)| value.as_str())
    };
    let fitted = fit::estimated(&tables, Wish::read(&names, &field).0)?;
    let nearest = nearest::nearest(&tables, &fitted, None)?
        .pop()
        .map(|coarser| table::panel(shelf, &coarser, id, Display::default()));
    // The page has its single numbers already.
    Ok(nearest.transpose()?.filter(|panel| panel.form != Form::Figure))
}

/// What each measure counts, and when its next figures come.
pub async fn definitions(Extension(visit): Visiting) -> Answer {
    let families = source::reading(&visit, |visit, source| {
        let shelf = Shelf::new(visit, source)?;
        let described = |measure: &&estimator::Measure| {
            let newest =
                measure.measured_by().into_iter().find_map(|product| shelf.newest(product));
            json!({ "name": measure.name, "is_published": newest.is_some(), "coming": newest.and_then(|release| brief::Coming::of(&shelf, &release.product)) })
        };
        let family = |family: &wish::Family| json!({ "name": family.name, "measures": family.measures.iter().map(described).collect::<Vec<_>>() });
        Ok(FAMILIES.iter().map(family).collect::<Vec<_>>())
    });
    Ok(Page::new("definitions.html", json!({ "families": families.await? })))
}
