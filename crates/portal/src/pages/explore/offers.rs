//! The choices of the explorer's form. Each is offered only if it can be answered beside those that were made.

use std::collections::BTreeSet;

use error::Result;
use estimator::{Against, Form, Measure, Published, Request, When, measured_days};
use jiff::civil::Date;
use publication::dimension::{self, Dimension};
use serde::Serialize;
use serde_json::{Value, json};

use super::fit::{Fitted, first_answered};
use super::nearest::{STAND_INS, is_of_people};
use super::question::Question;
use crate::brief::query::form_name;
use crate::brief::query::{Condition, End, FAMILIES, FORMS, Query, USUAL};
use crate::brief::tables::{Tables, direction_of};
use crate::brief::{Axis, Label, Line, View, dates_of, is_end, week_from, whole_weeks};

/// A key with more labels than this is typed, and not chosen from a list.
const LISTED_MAX: usize = 130;

/// A breakdown that can be chosen.
#[derive(Serialize)]
struct Breakdown {
    code: &'static str,
    /// Its text, in the section of keys.
    word: &'static str,
    /// The related measure that has it, if the chosen one does not.
    measure: Option<&'static str>,
    is_priced: bool,
    /// Whether only the place around the subject has it, which is then shown as the nearest.
    is_of_larger: bool,
}

/// A key to which the view can be confined.
#[derive(Serialize)]
struct Narrowing {
    key: &'static str,
    word: &'static str,
    first: String,
    last: String,
    /// None if it is typed.
    labels: Option<Vec<Label>>,
    /// Whether no table has all its labels together.
    is_needed: bool,
    /// Whether nobody chose `first`. The form does not send it then, or it would outlast the table that needed it.
    is_assumed: bool,
    /// Whether a span of labels can be added up.
    has_span: bool,
}

/// `asked` is what the address said, and `fitted` what is shown.
pub fn form(
    tables: &Tables<'_, '_>,
    asked: &Query,
    fitted: Option<&Fitted<'_>>,
    may_ask: bool,
) -> Result<Value> {
    let query = fitted.map_or(asked, |fitted| &fitted.query);
    let (usual, families) = measures(tables, query)?;
    // A choice that is only a question stays chosen, so that its price stays on the page.
    let is_priced =
        may_ask && Question::of(tables.context, asked).is_some() && asked.measure == query.measure;
    let chosen = if is_priced { &asked.axes } else { &query.axes };
    let when =
        if is_priced && matches!(asked.when, When::Days(_)) { &asked.when } else { &query.when };
    let mut breakdowns = Vec::new();
    for position in 0..=chosen.len().min(1) {
        let before = Query {
            axes: chosen[..position].to_vec(),
            conditions: Vec::new(),
            when: when.clone(),
            ..query.clone()
        };
        breakdowns.push(json!({
            "chosen": chosen.get(position).map(|axis| code_of(query, *axis).name()),
            "offered": breakdowns_after(tables, &before, may_ask)?,
        }));
    }
    let (mut days, mut months) =
        (days_of(tables, query.measure), tables.context.estimator.months(query.measure));
    // A zone has no figures of the months before it was added.
    if query.subjects.iter().flat_map(|subject| &subject.anchors).any(|anchor| anchor.key.is_zone())
        && fitted.is_some()
    {
        months.retain(|month| {
            tables.answers(&Query { when: When::Month(*month), ..query.bare() }).unwrap_or(true)
        });
        days.retain(|day| months.iter().any(|month| month.contains(*day)));
    }
    let months: Vec<String> = months.iter().map(ToString::to_string).collect();
    let weeks: Vec<When> = whole_weeks(&days, tables.context.calendar())
        .into_iter()
        .map(|start| When::Days(week_from(start).collect()))
        .collect();
    let on_a_day = Query {
        when: When::Days(days.last().copied().into_iter().collect()),
        conditions: Vec::new(),
        ..query.clone()
    };
    let has_dates = matches!(when, When::Days(_))
        || is_priced
        || first_answered(tables, on_a_day.and_related().into_iter())?.is_some();
    let other = if let Some(Against::When(other)) = &query.against { other } else { when };
    let ends = |when: &When| {
        let measured: Vec<String> =
            dates_of(when).iter().filter(|day| days.contains(day)).map(Date::to_string).collect();
        json!({ "code": when.to_string(), "first": measured.first(), "last": measured.last() })
    };
    let mut form = json!({
        "measure": query.measure.name, "usual": usual, "families": families, "breakdowns": breakdowns, "months": months,
        "weeks": weeks.iter().filter(|_| has_dates).map(When::to_string).collect::<Vec<_>>(),
        "days": days.iter().rev().filter(|_| has_dates).map(Date::to_string).collect::<Vec<_>>(),
        "period": ends(when), "other": ends(other), "is_of_days": matches!(when, When::Days(_)),
        "directions": query.is_of_flows().then(|| [End::From, End::To].map(|end| direction_of(query.measure, end))),
        "form": form_name(query.form), "narrowings": [], "forms": [], "comparisons": [],
    });
    if let Some(fitted) = fitted {
        let mut narrowings = narrowings(tables, query)?;
        if is_priced {
            add_priced_narrowings(tables, asked, &mut narrowings);
        }
        form["narrowings"] = json!(narrowings);
        (form["forms"], form["comparisons"]) =
            (json!(forms(tables, fitted)?), json!(comparisons(tables, fitted)?));
    }
    Ok(form)
}

/// The usual measures that the subjects have, with the chosen one; and the others by their families.
fn measures(tables: &Tables<'_, '_>, query: &Query) -> Result<(Vec<&'static str>, Vec<Value>)> {
    let anytime = Query { when: When::Newest, ..query.bare() };
    let (mut usual, mut families) = (Vec::new(), Vec::new());
    for family in &FAMILIES {
        let mut others = Vec::new();
        for measure in family.measures {
            let is_chosen = *measure == query.measure;
            if is_chosen || tables.answers(&anytime.of(measure))? {
                let list =
                    if is_chosen || USUAL.contains(measure) { &mut usual } else { &mut others };
                list.push(measure.name);
            }
        }
        families.extend(
            (!others.is_empty()).then(|| json!({ "name": family.name, "measures": others })),
        );
    }
    Ok((usual, families))
}

fn days_of(tables: &Tables<'_, '_>, measure: &Measure) -> BTreeSet<Date> {
    let releases = measure
        .measured_by()
        .into_iter()
        .flat_map(|product| tables.context.source.readable.releases(product));
    releases.flat_map(measured_days).collect()
}

/// The one axis that the form has for several keys which mean the same to a reader.
fn code_of(query: &Query, axis: Axis) -> Axis {
    Axis::Key(match axis.key() {
        Some(key) if query.is_of_flows() && is_end(key) => Dimension::Destination,
        Some(Dimension::Gender) => Dimension::GenderPlus,
        Some(Dimension::ZoneSegment) => Dimension::Segment,
        _ => return axis.plain(),
    })
}

fn word_of(query: &Query, axis: Axis) -> &'static str {
    if query.is_of_flows() && axis == Axis::Key(Dimension::Destination) {
        "other_end"
    } else {
        axis.name()
    }
}

fn axes(query: &Query) -> impl Iterator<Item = Axis> {
    let mut all: Vec<Axis> =
        Axis::DERIVED.into_iter().chain(dimension::ALL.map(Axis::Key)).collect();
    all.sort_by_key(|axis| (!axis.is_of_time(), axis.is_of_names()));
    // A single place is not broken down by places of its kind.
    let is_subject = |axis: &Axis| {
        let is_single = |subject: &crate::brief::Subject| {
            let mut anchors = subject.anchors.iter().filter_map(|anchor| {
                crate::brief::tables::filter_of(query.measure, anchor, End::From)
            });
            anchors.any(|filter| Some(filter.key) == axis.key() && filter.labels.len() == 1)
        };
        !query.subjects.is_empty() && !query.is_of_flows() && query.subjects.iter().all(is_single)
    };
    all.into_iter().filter(move |axis| {
        code_of(query, *axis) == *axis
            && query.axes.iter().all(|other| code_of(query, *other) != *axis)
            && !is_subject(axis)
    })
}

fn breakdowns_after(
    tables: &Tables<'_, '_>,
    query: &Query,
    may_ask: bool,
) -> Result<Vec<Breakdown>> {
    let (mut offered, has_weeks) = (
        Vec::new(),
        !whole_weeks(&days_of(tables, query.measure), tables.context.calendar()).is_empty(),
    );
    let larger =
        super::nearest::with_larger_subjects(tables, query).filter(|_| is_of_people(query.measure));
    for axis in axes(query).filter(|axis| *axis != Axis::Week || has_weeks) {
        let longer = query.by(axis);
        let found = first_answered(tables, longer.and_related().into_iter())?
            .map(|answered| answered.measure.name);
        let is_priced = found.is_none()
            && may_ask
            && axis.key().is_some()
            && Question::of(tables.context, &longer).is_some();
        let measure = found.filter(|name| *name != query.measure.name);
        let of_larger = larger
            .iter()
            .flat_map(|larger| larger.by(axis).and_related())
            .filter(|other| STAND_INS.contains(&other.measure));
        let is_of_larger = found.is_none()
            && !is_priced
            && !axis.is_of_names()
            && first_answered(tables, of_larger)?.is_some();
        offered.extend((found.is_some() || is_priced || is_of_larger).then(|| Breakdown {
            code: axis.name(),
            word: word_of(query, axis),
            measure,
            is_priced,
            is_of_larger,
        }));
    }
    Ok(offered)
}

fn narrowings(tables: &Tables<'_, '_>, query: &Query) -> Result<Vec<Narrowing>> {
    let mut all = Vec::new();
    let shown = tables.lead(query)?.map_or_default(|served| served.line.at);
    let is_free =
        |key: &Dimension| *key != Dimension::Day && query.axes.iter().all(|axis| !axis.spans(*key));
    let keys = Dimension::DAY_OF_WEEK.into_iter().chain(axes(query).filter_map(Axis::key));
    for key in keys.filter(is_free) {
        let is_key = |other: Dimension| code_of(query, Axis::Key(other)) == Axis::Key(key).plain();
        let (chosen, others): (Vec<Condition>, Vec<Condition>) =
            query.conditions.iter().cloned().partition(|condition| is_key(condition.key));
        let mut confined = Query { conditions: others, ..query.clone() };
        let is_needed = tables
            .lead(&confined)?
            .is_none_or(|served| served.line.at.iter().any(|(fixed, _)| is_key(*fixed)));
        confined.conditions.push(Condition { key, first: String::new(), last: String::new() });
        let Some(served) = tables.lead(&confined)? else { continue };
        let Some(&(in_table, _)) = served.line.at.iter().find(|(fixed, _)| is_key(*fixed)) else {
            continue;
        };
        // Places and sites are typed into the first field.
        if chosen.is_empty()
            && !query.is_of_flows()
            && (query.measure.subjects.contains(&key) || is_end(key))
        {
            continue;
        }
        let (labels, is_of_names) =
            (Tables::labels(&served.layout, in_table)?, Axis::Key(key).is_of_names());
        let current = shown.iter().find(|(fixed, _)| is_key(*fixed)).map_or("", |(_, code)| code);
        let (first, last) = current.split_once("..").unwrap_or((current, ""));
        let is_listed = labels.len() <= LISTED_MAX
            && !is_end(key)
            && !first.trim_end_matches('+').contains('+');
        all.push(Narrowing {
            key: key.name(),
            word: word_of(query, Axis::Key(key)),
            first: chosen
                .first()
                .filter(|_| !is_listed)
                .map_or(first, |condition| &condition.first)
                .to_owned(),
            last: last.to_owned(),
            has_span: query.measure.adds_over(in_table) && !is_of_names && labels.len() > 3,
            labels: is_listed.then(|| {
                labels.iter().map(|label| tables.context.label(in_table, label)).collect()
            }),
            is_needed,
            is_assumed: is_needed && chosen.is_empty(),
        });
    }
    Ok(all)
}

/// Where only a question answers, its form has the conditions of questions, and none that the nearest table assumes.
/// Dates get them too, since hardly any table divides a date.
fn add_priced_narrowings(tables: &Tables<'_, '_>, asked: &Query, narrowings: &mut Vec<Narrowing>) {
    let is_released = tables.answers(asked).unwrap_or(true);
    if is_released && !matches!(asked.when, When::Days(_)) {
        return;
    }
    for key in [Dimension::DayType, Dimension::Hour, Dimension::AgeBand, Dimension::Gender] {
        let axis = code_of(asked, Axis::Key(key));
        if is_released && narrowings.iter().any(|narrowing| narrowing.key == axis.name()) {
            continue;
        }
        narrowings.retain(|narrowing| narrowing.key != axis.name());
        if asked.axes.iter().any(|other| code_of(asked, *other) == axis)
            || key == Dimension::DayType && matches!(asked.when, When::Days(_))
        {
            continue;
        }
        let labels = super::question::listed(key).unwrap_or_default();
        let chosen = asked
            .conditions
            .iter()
            .find(|condition| code_of(asked, Axis::Key(condition.key)) == axis);
        let (_, shown) =
            chosen.and_then(|condition| condition.among(key, &labels)).unwrap_or_default();
        let (first, last) = shown.split_once("..").unwrap_or((&shown, ""));
        narrowings.push(Narrowing {
            key: axis.name(),
            word: axis.name(),
            first: first.to_owned(),
            last: last.to_owned(),
            has_span: labels.len() > 3,
            labels: Some(labels.iter().map(|label| tables.context.label(key, label)).collect()),
            is_needed: false,
            is_assumed: false,
        });
    }
}

/// The view's first line, confined to the places and sites of its largest number, with a changed request.
fn sample<'page>(
    tables: &Tables<'_, 'page>,
    view: &View<'_>,
    change: impl Fn(Request) -> Request,
) -> Result<View<'page>> {
    let size = |value: Option<f64>| value.unwrap_or_default();
    let single = view.published().filter(|entry| {
        !entry.estimate.labels.iter().any(|label| publication::pools::is_pool(label))
    });
    let largest = single.max_by(|first, second| {
        size(first.estimate.value()).total_cmp(&size(second.estimate.value()))
    });
    let line = largest.map(|entry| {
        let line = &view.lines[entry.line];
        let mut request = line.request.clone();
        request.against = None;
        for (axis, label) in
            line.axes.iter().zip(&entry.estimate.labels).filter(|_| view.entries.len() > 2_000)
        {
            if let Some(key) = axis.key().filter(|_| axis.is_of_names()) {
                request = request.only(key, [label]);
            }
        }
        Line { request: change(request), ..line.clone() }
    });
    View::of(tables.context, line)
}

fn forms(tables: &Tables<'_, '_>, fitted: &Fitted<'_>) -> Result<Vec<&'static str>> {
    let mut offered = Vec::new();
    for (name, form) in FORMS {
        let is_offered = [Form::Count, fitted.query.form].contains(&form)
            || sample(tables, &fitted.view, |request| request.in_form(form))?
                .published()
                .next()
                .is_some();
        offered.extend(is_offered.then_some(name));
    }
    Ok(offered)
}

fn comparisons(tables: &Tables<'_, '_>, fitted: &Fitted<'_>) -> Result<Vec<&'static str>> {
    let mut offered = Vec::new();
    for (name, against) in [("before", Against::Before), ("year_before", Against::YearBefore)] {
        let compared = sample(tables, &fitted.view, |request| request.against(against.clone()))?;
        offered.extend(compared.against.is_some().then_some(name));
    }
    offered.extend((!fitted.query.subjects.is_empty()).then_some("place"));
    Ok(offered)
}
