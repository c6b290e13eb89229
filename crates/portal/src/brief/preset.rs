//! The presets of pages: each is a view that the explorer can show, made from whichever tables a policy has.

use std::collections::BTreeSet;

use error::Result;
use estimator::Against;
use publication::MISSING;
use serde_json::{Value, json};

use super::axis::Axis;
use super::panel::{Form, Panel};
use super::shelf::{Cut, Question, Shelf, Subject};
use super::view::{Line, View};
use crate::cells::Change;

impl Shelf<'_> {
    /// The answer to a question; `None` if no table that the reader may see has it.
    pub fn ask(&self, question: &Question<'_>, subjects: &[Subject]) -> Result<Option<Panel>> {
        let mut cuts = self.cuts(question, subjects)?;
        // Two subjects may lie in the same larger one.
        let mut wider = BTreeSet::new();
        cuts.retain(|(_, cut)| {
            cut.anchor
                .filter(|anchor| anchor.is_wider)
                .is_none_or(|anchor| wider.insert(&anchor.codes))
        });
        let Some((_, first)) = cuts.first() else { return Ok(None) };
        let split = question
            .split
            .filter(|key| subjects.len() == 1 && first.at.iter().any(|(fixed, _)| fixed == key));
        let lines = cuts.iter().map(|(subject, cut)| {
            split.map(Axis::Key).into_iter().fold(Line::of(*subject, cut), Line::by)
        });
        let (mut view, mut blank) =
            (View::of(self, lines)?, first.blank(question.id, question.form));
        if question.prefers_shares {
            // A home's index would only say that it is near.
            let has_indexes = first.by.is_some_and(|key| !key.is_home())
                || first.anchor.is_some_and(|anchor| anchor.key.level().is_none());
            let as_shares = |line: &Line| Line {
                request: line.request.clone().in_form(estimator::Form::Share),
                has_indexes,
                ..line.clone()
            };
            let shares = View::of(self, view.lines.iter().map(as_shares))?;
            // No published count may lose its number.
            if !shares.entries.is_empty() && shares.published().count() >= view.published().count()
            {
                (view, blank.measure) = (
                    shares,
                    if blank.words == "non_residents" { "visitor_share" } else { "composition" },
                );
            }
        }
        let mut panel = view.panel(self, blank);
        panel.series.retain(|series| {
            split.is_none() || series.cells.iter().any(|cell| cell.status != MISSING)
        });
        if question.form != Form::Figure {
            panel.retain(|cell| cell.status != MISSING);
        }
        if question.form == Form::Ranked {
            panel.retain(|cell| cell.value.is_some());
        }
        if matches!(question.form, Form::Ranked | Form::Map) {
            panel.rank();
        }
        Ok(Some(panel))
    }

    /// How a figure differs from that of the month before, or why that cannot be said; null without such a month.
    pub fn change(&self, cut: &Cut<'_>) -> Result<Value> {
        let answer = self.estimator.estimate(&cut.request.clone().against(Against::Before))?;
        let Some(answer) = answer.filter(|answer| answer.against.is_some()) else {
            return Ok(Value::Null);
        };
        let mut change = Change::or_why_not(
            answer.estimates.first().and_then(|estimate| estimate.comparison.as_ref()),
        );
        change["month"] = json!(answer.against);
        Ok(change)
    }

    /// Figures month by month; `None` if there is only one month.
    pub fn trend(&self, cuts: &[(usize, Cut<'_>)]) -> Result<Option<Panel>> {
        let Some((_, first)) = cuts.first() else { return Ok(None) };
        let mut view = View::of(
            self,
            cuts.iter().map(|(subject, cut)| Line::of(*subject, cut).by(Axis::Month)),
        )?;
        view.entries.sort_by_key(|entry| entry.estimate.labels.clone());
        let mut panel = view.panel(self, first.blank("trend", Form::Columns));
        panel.series.sort_by_key(|series| series.subject);
        Ok((panel.rows.len() > 1).then_some(panel))
    }

    /// A cut along places, for some of them and in their order.
    pub fn among(&self, cut: &Cut<'_>, codes: &[&str], blank: Panel) -> Result<Panel> {
        let mut line = Line::of(0, cut);
        line.request = cut
            .by
            .into_iter()
            .fold(line.request, |request, key| request.only(key, codes.iter().copied()));
        let mut view = View::of(self, [line])?;
        view.keep_in_order(codes.iter().copied());
        Ok(view.panel(self, blank))
    }
}
