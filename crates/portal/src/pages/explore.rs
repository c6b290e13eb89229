//! The explorer: any measure of any places or sites, in a period and by up to two breakdowns.
//!
//! 1. The address is read as a query, and `fit` keeps as much of it as the reader's tables can answer.
//! 2. `table` lays the estimates out, `difference` compares any two, and `offers` lists what could be chosen next.
//! 3. For what is hidden or in no table, `nearest` finds coarser figures, and `question` a charged question.
//!
//! An address never spends budget: only the form under a question's prices does.

mod difference;
mod fit;
#[cfg(test)]
mod manual_page;
mod nearest;
mod offers;
mod question;
mod table;

use access::Act;
use axum::Extension;
use axum::http::Method;
use axum::response::{IntoResponse, Redirect, Response};
use error::Result;
use estimator::When;
use publication::dimension::Dimension;
use serde_json::{Value, json};

use self::question::Question;
use self::table::Display;
use super::audience::question::{Outcome, Statement};
use crate::brief::query::{FAMILIES, Query, family_of};
use crate::brief::tables::Tables;
use crate::brief::{self, Brief, PageContext, Panel};
use crate::page::{Answer, Page};
use crate::page_request::{PageRequest, RequestExtension, address};
use crate::source;
use crate::subjects::{Names, SUBJECTS_MAX};

/// The names of the coarser views beside an answer.
const NEAREST: [&str; 2] = ["nearest", "nearest_whole"];

const EACH_PLACE: brief::Axis = brief::Axis::Key(Dimension::PresentIn);

/// A page before its question is priced.
struct Draft {
    brief: Brief,
    question: Option<(Query, Statement)>,
}

pub async fn show(Extension(page_request): RequestExtension, method: Method) -> Answer<Response> {
    let Draft { mut brief, question } = source::reading(&page_request, |page_request, source| {
        draft(&PageContext::new(page_request, source)?)
    })
    .await?;
    // A file has no prices, and only an analyst's can have an answer. Pricing takes longer than all else.
    let is_priced = match page_request.field("csv") {
        "" => {
            !brief::wants_document(&page_request)
                || page_request.login()?.user.role.may(Act::Questions)
        }
        panel => panel == "question",
    };
    let Some((query, statement)) = question.filter(|_| is_priced) else {
        return brief::answer(&page_request, |_| Ok(Some(brief))).await;
    };
    if method == Method::POST {
        statement.pay(&page_request).await?;
        return Ok(Redirect::to(&address("/explore", choices(&page_request))).into_response());
    }
    let Outcome { offer, counts } = statement.look_up(&page_request).await?;
    brief::answer(&page_request, move |context| {
        let Some(question) = Question::of(context, &query) else { return Ok(Some(brief)) };
        let dropped = question.dropped(&query);
        let mut panel = table::panel(
            context,
            &question.answered(context, counts.as_ref())?,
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
fn choices(page_request: &PageRequest) -> impl Iterator<Item = (&str, &str)> {
    page_request.fields().filter(|(name, value)| {
        !value.is_empty() && !["token", "within"].contains(name) && !difference::is_field(name)
    })
}

/// The first view lists all places, and that of one place its dates. Nobody chose that breakdown, so it goes once it no
/// longer fits.
fn start_with_a_chart(tables: &Tables<'_, '_>, query: &mut Query) -> Result<()> {
    let page_request = tables.context.page_request;
    if choices(page_request).next().is_none() && tables.answers(&query.by(EACH_PLACE))? {
        query.axes.push(EACH_PLACE);
    } else if page_request.field("of_all") == "yes"
        && query.axes.iter().all(|axis| *axis == EACH_PLACE)
        && (!query.subjects.is_empty() || !tables.answers(query)?)
    {
        query.axes.clear();
        let by_date = query.by(brief::Axis::Key(Dimension::Day));
        if query.subjects.len() == 1 && tables.answers(&by_date)? {
            *query = by_date;
        }
    }
    Ok(())
}

/// A question has what the view assumed too, such as its kind of day.
fn add_assumptions(query: &mut Query, view: &brief::View<'_>) {
    for (key, first) in view.lines.iter().take(1).flat_map(|line| line.at.clone()) {
        let is_other = |condition: &brief::query::Condition| {
            !first.starts_with(&condition.first) && condition.key != key
        };
        if query.conditions.iter().all(is_other) {
            query.conditions.push(brief::query::Condition { key, first, last: String::new() });
        }
    }
}

fn draft(context: &PageContext<'_>) -> Result<Draft> {
    let (page_request, names) = (context.page_request, Names::new(context)?);
    let tables = Tables::new(context, &names);
    let (mut query, found) = Query::read(&names, &|name| page_request.field(name));
    // The form says which measure it showed. One that was just chosen stays, and loses what does not fit it.
    let is_measure_new =
        !["", page_request.field("measure")].contains(&page_request.field("shown"));
    let has_no_subject = query.subjects.is_empty() && !page_request.field("of").trim().is_empty();
    start_with_a_chart(&tables, &mut query)?;
    let may_ask = context.source.is_recorded
        && !has_no_subject
        && page_request
            .agreement()
            .is_some_and(|agreement| agreement.questions && !agreement.authority);
    // No sum of days gives different people. Whoever chose them keeps that measure, and is offered the question.
    let is_question = may_ask
        && question::COUNTED.contains(&query.measure)
        && matches!(query.when, When::Days(ref days) if days.len() > 1)
        && !tables.answers(&query)?
        && Question::of(context, &query).is_some();
    let may_change_measure = !is_measure_new && !is_question;
    let is_measure_new = is_measure_new && !is_question;
    let asked = query.clone();
    let mut fitted =
        if has_no_subject { None } else { fit::fit(&tables, &query, may_change_measure)? };
    if let Some(fitted) = &mut fitted {
        fitted.dropped.retain(|dropped| {
            dropped.section != "estimate" || !page_request.field("measure").is_empty()
        });
        query = if is_measure_new { fitted.query.clone() } else { query.of(fitted.query.measure) };
        if query.when == When::Newest {
            query.when = fitted.query.when.clone();
        }
    }
    let typed = typed_fields(page_request, &names, found.is_too_long);
    let saved = names.lists.iter().map(|list| &list.name);
    let values = json!({
        "choices": offers::form(&tables, &query, fitted.as_ref(), may_ask)?, "typed": typed,
        "form": { "path": "/explore", "fields": choices(page_request).collect::<Vec<_>>() },
        "subjects": query.subjects.iter().map(|subject| &subject.label).collect::<Vec<_>>(),
        "list": names.lists.iter().find(|list| !list.is_territory && list.is_called(page_request.field("of").trim())).map(|list| &list.name),
        "is_of_all": query.subjects.is_empty() && query.axes == [EACH_PLACE],
        "unknown": found.unknown, "wrong_periods": found.wrong_periods, "is_too_long": found.is_too_long,
        "suggested": saved.chain(names.zones.iter().map(|zone| &zone.name)).take(200).collect::<Vec<_>>(),
    });
    let mut brief =
        Brief { template: "explore.html", values, figures: Vec::new(), panels: Vec::new() };
    let mut is_lacking = true;
    if let Some(fitted) = &fitted {
        let display =
            Display { order: page_request.field("order"), show: page_request.field("show") };
        brief.panels.push(Panel {
            explorer: Vec::new(),
            ..table::panel(context, fitted, "view", display)?
        });
        brief.values["difference"] = difference::describe(context, &fitted.view, &brief.panels[0])?;
        brief.figures = table::totals(context, fitted)?;
        let is_changed = fitted
            .dropped
            .iter()
            .any(|dropped| dropped.section == "key" || dropped.code == "these_days");
        let unmet = (is_changed && !is_measure_new).then_some(&query);
        for (coarser, id) in nearest::nearest(&tables, fitted, unmet)?.iter().zip(NEAREST) {
            brief.panels.push(table::panel(context, coarser, id, Display::default())?);
        }
        // Figures of another kind are no answer, so those of the larger place stand beside them.
        let is_of_other_kind =
            family_of(asked.measure).name != family_of(fitted.query.measure).name;
        if is_of_other_kind
            && brief.panels.len() == 1
            && let Some(larger) = nearest::of_larger_place(&tables, &asked)?
        {
            brief.panels.push(table::panel(context, &larger, NEAREST[0], Display::default())?);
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
            add_assumptions(&mut query, &fitted.view);
        }
    } else {
        let is_chosen = |zone: &&reference::OwnZone| {
            query.subjects.iter().any(|subject| subject.label.code == zone.name)
        };
        brief.values["awaited"] = json!(
            names
                .zones
                .iter()
                .find(is_chosen)
                .and_then(|zone| brief::Coming::of_zone(context, zone))
        );
        if let Some(larger) = nearest::of_larger_place(&tables, &query)? {
            brief.panels.push(table::panel(context, &larger, NEAREST[0], Display::default())?);
        }
    }
    let statement = Question::of(context, &query)
        .filter(|_| may_ask && is_lacking)
        .map(|question| question.statement());
    Ok(Draft { brief, question: statement.map(|statement| (query, statement)) })
}

/// The fields of the form as the reader typed them.
fn typed_fields(page_request: &PageRequest, names: &Names<'_, '_>, is_too_long: bool) -> Value {
    let mut typed: Value = ["period", "against", "rival", "direction", "order", "show"]
        .map(|name| (name, page_request.field(name)))
        .into_iter()
        .collect();
    // A link names its subjects by kind and code, and the form shows them as a reader would type them.
    let parts = page_request.field("of").split(';').map(str::trim);
    let texts: Vec<String> = parts.take(SUBJECTS_MAX).map(|part| names.text_for(part)).collect();
    typed["of"] =
        if is_too_long { page_request.field("of").into() } else { texts.join("; ").into() };
    typed
}

/// For a panel with hidden figures, the nearest view that hides none, or else one that hides less.
pub fn nearest_to(
    tables: &Tables<'_, '_>,
    panel: &Panel,
    id: &'static str,
) -> Result<Option<Panel>> {
    let field = |name: &str| {
        let found = panel.explorer.iter().find(|(field, _)| *field == name);
        found.map_or("", |(_, value)| value.as_str())
    };
    let fitted = fit::estimated(tables, Query::read(tables.names, &field).0)?;
    let coarser = nearest::nearest(tables, &fitted, None)?.pop();
    coarser.map(|view| table::panel(tables.context, &view, id, Display::default())).transpose()
}

/// What each measure counts, and when its next figures come.
pub async fn definitions(Extension(page_request): RequestExtension) -> Answer {
    let families = source::reading(&page_request, |page_request, source| {
        let context = PageContext::new(page_request, source)?;
        let described = |measure: &&estimator::Measure| {
            let newest =
                measure.measured_by().into_iter().find_map(|product| context.newest(product));
            json!({ "name": measure.name, "is_published": newest.is_some(), "coming": newest.and_then(|release| brief::Coming::of(&context, &release.product)) })
        };
        let family = |family: &brief::query::Family| json!({ "name": family.name, "measures": family.measures.iter().map(described).collect::<Vec<_>>() });
        Ok(FAMILIES.iter().map(family).collect::<Vec<_>>())
    });
    Ok(Page::new("definitions.html", json!({ "families": families.await? })))
}
