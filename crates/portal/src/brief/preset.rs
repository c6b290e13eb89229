//! The panels of pages are presets: stored queries of the explorer, which `tables` answers as it does any other.
//!
//! A preset names several measures and breakdowns, so that a page works with whichever tables a policy has.
//! Example: "How old are they?" is the measure `people` by `age_band`, as shares.

use std::cmp::Reverse;

use error::Result;
use estimator::measure::{COMMUTERS, PEOPLE, REACH, VISITORS};
use estimator::{Against, Measure};
use publication::MISSING;
use publication::dimension::Dimension;
use publication::product::Rows;
use serde_json::{Value, json};

use super::axis::{Axis, dates_of};
use super::context::{PageContext, Subject};
use super::panel::{Form, Panel};
use super::query::{Condition, Query};
use super::tables::Tables;
use super::view::{Line, View};
use crate::cells::Change;
use crate::pages::shown;

/// A stored query, without its subjects and its month.
#[derive(Clone, Copy)]
pub struct Preset<'list> {
    pub id: &'static str,
    pub form: Form,
    /// The newest month wins, and in it the first of them that has a figure.
    pub measures: &'list [&'static Measure],
    /// The breakdowns of which any gives its rows, the best first; none for a single number.
    pub by: &'list [Axis],
    /// The breakdown that gives its series on a page with one subject, if a table has it.
    pub and: Option<Axis>,
    /// The hour or the part of the day, if it is confined to that of the page.
    pub only: Option<Dimension>,
    /// The keys that may get a usual label, such as the page's kind of day.
    pub assumes: &'list [Dimension],
    /// Whether its rows are shown as shares with their indexes, wherever those are known.
    pub prefers_shares: bool,
}

impl Preset<'_> {
    /// A single number of people; other presets differ from it.
    pub const PEOPLE: Self = Self {
        id: "",
        form: Form::Figure,
        measures: &[&PEOPLE],
        by: &[],
        and: None,
        only: None,
        assumes: &[],
        prefers_shares: false,
    };

    /// Its lists of breakdowns, the best first.
    fn breakdowns(&self, subjects: usize) -> Vec<Vec<Axis>> {
        let with_series = |first: &Axis| {
            let both = self.and.filter(|_| subjects == 1).map(|second| vec![*first, second]);
            both.into_iter().chain([vec![*first]])
        };
        if self.by.is_empty() {
            vec![Vec::new()]
        } else {
            self.by.iter().flat_map(with_series).collect()
        }
    }

    fn query(&self, context: &PageContext<'_>, measure: &'static Measure, axes: &[Axis]) -> Query {
        let at_hour =
            |key| Condition { key, first: context.time.hour.to_string(), last: String::new() };
        Query {
            when: context.when(),
            axes: axes.to_vec(),
            conditions: self.only.map(at_hour).into_iter().collect(),
            ..Query::new(measure)
        }
    }
}

impl<'page> Tables<'_, 'page> {
    /// The view of a preset, with a line for each subject that has any row; none if no table answers it.
    ///
    /// The first such subject decides the measure and the breakdowns of all.
    pub fn view(&self, preset: &Preset<'_>, subjects: &[Subject]) -> Result<Option<View<'page>>> {
        for (position, subject) in subjects.iter().enumerate() {
            let Some((query, mut view)) = self.best(preset, subject, subjects.len())? else {
                continue;
            };
            view.lines[0].series.subject = position;
            for (position, other) in subjects.iter().enumerate().skip(position + 1) {
                if let Some(mut line) = self.plain_line(preset, &query, other)? {
                    line.series.subject = position;
                    view.extend(self.context, line)?;
                }
            }
            return Ok(Some(view));
        }
        Ok(None)
    }

    /// The first query of a preset that gives a subject a figure, or else the first that gives it any row.
    fn best(
        &self,
        preset: &Preset<'_>,
        subject: &Subject,
        subjects: usize,
    ) -> Result<Option<(Query, View<'page>)>> {
        let mut hidden = None;
        for axes in preset.breakdowns(subjects) {
            let mut served = Vec::new();
            for measure in preset.measures {
                let query = preset.query(self.context, measure, &axes);
                served.extend(self.plain_line(preset, &query, subject)?.map(|line| (query, line)));
            }
            served.sort_by_key(|(_, line)| Reverse(dates_of(&line.request.when).pop()));
            for (query, line) in served {
                let view = View::of(self.context, [line])?;
                if view.published().next().is_some() {
                    return Ok(Some((query, view)));
                }
                // What the newest month hides is not taken from an older one.
                if !view.entries.is_empty() {
                    hidden = hidden.or(Some((query, view)));
                    break;
                }
            }
        }
        Ok(hidden)
    }

    /// The explorer's line, unless that has breakdowns or conditions which the preset's title does not name.
    fn plain_line(
        &self,
        preset: &Preset<'_>,
        query: &Query,
        subject: &Subject,
    ) -> Result<Option<Line>> {
        let subjects = Vec::from_iter((!subject.anchors.is_empty()).then(|| subject.clone()));
        let is_plain = |line: &Line| {
            let is_named =
                |key: Dimension| preset.only == Some(key) || preset.assumes.contains(&key);
            line.axes.len() == query.axes.len() && line.at.iter().all(|(key, _)| is_named(*key))
        };
        let served = self.lead(&Query { subjects, ..query.clone() })?;
        Ok(served.map(|served| served.line).filter(is_plain))
    }

    /// The panel of a preset; none if no table that the reader may see has it.
    pub fn panel(&self, preset: &Preset<'_>, subjects: &[Subject]) -> Result<Option<Panel>> {
        let Some(mut view) = self.view(preset, subjects)? else { return Ok(None) };
        let mut blank = view.blank(preset.id, preset.form);
        if preset.prefers_shares {
            let shares = View::of(self.context, view.lines.iter().map(as_shares))?;
            // No published count may lose its number.
            if !shares.entries.is_empty() && shares.published().count() >= view.published().count()
            {
                view = shares;
                blank.measure =
                    if blank.words == "non_residents" { "visitor_share" } else { "composition" };
            }
        }
        let mut panel = view.panel(self.context, blank);
        panel.series.retain(|series| {
            series.part.is_none() || series.cells.iter().any(|cell| cell.status != MISSING)
        });
        if preset.form != Form::Figure {
            panel.retain(|cell| cell.status != MISSING);
        }
        if preset.form == Form::Ranked {
            panel.retain(|cell| cell.value.is_some());
        }
        if matches!(preset.form, Form::Ranked | Form::Map) {
            panel.rank();
        }
        Ok(Some(panel))
    }
}

fn as_shares(line: &Line) -> Line {
    // Among a place's people, a home's index would only say that it is near.
    let is_by_home = line.axes.iter().filter_map(|axis| axis.key()).any(Dimension::is_home);
    let is_of_place = line.subject().is_some_and(|subject| subject.key.level().is_some());
    Line {
        request: line.request.clone().in_form(estimator::Form::Share),
        has_indexes: !(is_by_home && is_of_place),
        ..line.clone()
    }
}

impl View<'_> {
    /// An empty panel for a preset with these numbers. Its words name the columns of its file too.
    pub fn blank(&self, id: &'static str, form: Form) -> Panel {
        let Some(entry) = self.entries.first() else {
            return Panel { id, form, ..Panel::default() };
        };
        let release = entry.releases[0];
        let (measure, words) = match self.lines[entry.line].request.measure {
            measure if *measure == REACH => ("reach", "measure"),
            measure if *measure == VISITORS => ("rows", "non_residents"),
            measure if *measure == COMMUTERS => ("rows", "commuters"),
            measure if release.properties().rows == Rows::Journeys => (measure.name, "journeys"),
            _ => (self.column, shown::words(&release.product)),
        };
        Panel { id, form, measure, words, ..Panel::default() }
    }
}

impl PageContext<'_> {
    /// How a single figure differs from that of the month before, or why that cannot be said; null without such a month.
    pub fn change(&self, line: &Line) -> Result<Value> {
        let answer = self.estimator.estimate(&line.request.clone().against(Against::Before))?;
        let Some(answer) = answer.filter(|answer| answer.against.is_some()) else {
            return Ok(Value::Null);
        };
        let mut change = Change::or_why_not(
            answer.estimates.first().and_then(|estimate| estimate.comparison.as_ref()),
        );
        change["month"] = json!(answer.against);
        Ok(change)
    }

    /// Single figures month by month; none if there is only one month.
    pub fn trend(&self, figures: &View<'_>) -> Result<Option<Panel>> {
        let lines = figures.lines.iter().map(|line| line.clone().by(Axis::Month));
        let mut view = View::of(self, lines)?;
        view.entries.sort_by_key(|entry| entry.estimate.labels.clone());
        let mut panel = view.panel(self, figures.blank("trend", Form::Columns));
        panel.series.sort_by_key(|series| series.subject);
        Ok((panel.rows.len() > 1).then_some(panel))
    }

    /// A line by place, for some of the places and in their order.
    pub fn among(&self, line: &Line, codes: &[&str], blank: Panel) -> Result<Panel> {
        let keys = line.axes.iter().filter_map(|axis| axis.key());
        let request = keys
            .fold(line.request.clone(), |request, key| request.only(key, codes.iter().copied()));
        let mut view = View::of(self, [Line { request, ..line.clone() }])?;
        view.keep_in_order(codes.iter().copied());
        Ok(view.panel(self, blank))
    }
}
