//! The rows that a question is about: two questions may share an answer only if these are the same.

use planning::plan::PrivatePlan;
use publication::dimension::Dimension;
use publication::{Days, Filter, Manifest, Period, Selection, View};

/// All of a plan that decides which answers are about its rows.
#[derive(Debug, PartialEq)]
pub(crate) struct WantedRows {
    period: Period,
    snapshot: String,
    view: View,
    selection: Selection,
    day_filter: Option<Filter>,
    /// `None` where the coverage decides nothing.
    coverage: Option<Vec<String>>,
}

impl WantedRows {
    pub fn of(plan: &PrivatePlan) -> Self {
        Self {
            period: plan.period,
            snapshot: plan.snapshot.clone(),
            view: plan.view,
            selection: plan.selection().clone(),
            day_filter: day_filter(&plan.filters).cloned(),
            coverage: reads_places(plan).then(|| plan.codes.coverage().to_vec()),
        }
    }

    /// All rows of a view in some month.
    #[cfg(test)]
    pub fn of_view(view: View, period: Period) -> Self {
        let (snapshot, selection) = (String::new(), Selection::default());
        Self { period, snapshot, view, selection, day_filter: None, coverage: None }
    }

    /// Whether an answer that was measured on the `loaded` days has this view, these days and this selection.
    pub fn are_in(&self, answer: &Manifest, loaded: &str) -> bool {
        let days = |loaded: &str, named: Option<&Filter>| -> Vec<String> {
            let loaded = Days::of(loaded, &answer.period);
            let all = loaded.iter().flat_map(Days::positions);
            let all = all.map(|at| format!("{}-{:02}", answer.period, at + 1));
            all.filter(|day| named.is_none_or(|it| it.bins.contains(day))).collect()
        };
        answer.question.as_ref().is_some_and(|asked| {
            let (theirs, own) = (day_filter(&asked.filters), self.day_filter.as_ref());
            let is_plainly_same = loaded == self.snapshot && theirs == own;
            asked.view == self.view
                && asked.selection == self.selection
                && (is_plainly_same || days(loaded, theirs) == days(&self.snapshot, own))
        })
    }

    /// Whether an answer was measured under the same coverage, where that matters.
    pub fn have_the_coverage_of(&self, answer: &Manifest) -> bool {
        self.coverage.as_ref().is_none_or(|coverage| answer.coverage == *coverage)
    }
}

fn day_filter(filters: &[Filter]) -> Option<&Filter> {
    filters.iter().find(|it| it.dimension == Dimension::Day)
}

/// Whether the coverage decides which rows a plan counts, or in which cells.
fn reads_places(plan: &PrivatePlan) -> bool {
    plan.passes().iter().any(|pass| {
        let grouped = pass.marginals().flat_map(|it| it.1.by.iter().copied());
        !matches!(pass.view, View::Subscriber | View::Visit)
            || pass.filtered().chain(grouped).any(Dimension::is_home)
    })
}
