//! A view: one measure of some subjects, broken down. `tables` makes its lines from a query. They are estimated here, and
//! laid out by `pivot`.

use std::collections::HashMap;
use std::sync::Arc;

use error::Result;
use estimator::{Break, Comparison, Estimate, Filter, Form, Request, When};
use publication::Manifest;
use publication::dimension::Dimension;

use super::axis::Axis;
use super::context::PageContext;
use super::panel::{Label, Series};

/// What an entry takes, with the cell and the row that a panel makes of it.
const ENTRY_BYTES: usize = 2_000;

/// What a view asks about one subject.
#[derive(Clone)]
pub struct Line {
    /// What its numbers are about, without any cell.
    pub series: Series,
    /// Its breakdowns are those of `axes`, and not its own.
    pub request: Request,
    /// All lines of a view have as many. Their keys may differ, as those of a zone and of a district do.
    pub axes: Vec<Axis>,
    /// The labels of the keys that it is confined to, beside its subject.
    pub at: Vec<(Dimension, String)>,
    /// Whether each share gets its index.
    pub has_indexes: bool,
}

/// One number of a view.
#[derive(Clone)]
pub struct Entry<'page> {
    /// The position of its line.
    pub line: usize,
    /// It has a label for each axis.
    pub estimate: Estimate,
    pub index: Option<Estimate>,
    /// Those of its cells, the newest first; one unless it spans months.
    pub releases: Vec<&'page Manifest>,
}

/// A view with its numbers.
#[derive(Clone, Default)]
pub struct View<'page> {
    pub lines: Vec<Line>,
    pub entries: Vec<Entry<'page>>,
    /// All that were read, those of divisors and comparisons too.
    pub releases: Vec<&'page Manifest>,
    /// The table of the first line, and its column.
    pub table: String,
    pub column: &'static str,
    /// The period or place that the first line was compared with.
    pub against: Option<String>,
    /// The months that a trend leaves out, since they were measured differently.
    pub unlike_months: Vec<String>,
    /// The part of its user's memory that it takes.
    pub memory: Vec<Arc<server::Held>>,
}

impl Line {
    /// Of no subject.
    pub fn new(request: Request, axes: impl IntoIterator<Item = Axis>) -> Self {
        Self {
            series: Series::default(),
            request,
            axes: axes.into_iter().collect(),
            at: Vec::new(),
            has_indexes: false,
        }
    }

    /// The key and the codes of its subject.
    pub fn subject(&self) -> Option<&Filter> {
        self.request.filters.first().filter(|_| self.series.about.is_some())
    }

    /// The same of all places or sites of its subject's kind, each by itself.
    pub fn among_its_kind(&self) -> Option<Self> {
        Some(Self { series: Series::default(), ..self.clone().by(Axis::Key(self.subject()?.key)) })
    }

    /// The same with a further breakdown, to whose keys it is no longer confined.
    pub fn by(mut self, axis: Axis) -> Self {
        let freed = axis.needs();
        self.at.retain(|(key, _)| !freed.contains(key));
        self.request.filters.retain(|filter| !freed.contains(&filter.key));
        self.axes.retain(|other| other.key().is_none_or(|key| !freed.contains(&key)));
        self.axes.push(axis);
        self
    }

    /// Its request by its keys. A share is of the first key that divides the measure; none if the estimator refuses it.
    pub fn broken_down(&self, mut request: Request) -> Option<Request> {
        let keys: Vec<Dimension> = self.axes.iter().filter_map(|axis| axis.key()).collect();
        for last in 0..keys.len().max(1) {
            request.by.clone_from(&keys);
            if request.form == Form::Share && !keys.is_empty() {
                request.by[last..].rotate_left(1);
            }
            if request.check().is_ok() {
                return Some(request);
            }
        }
        None
    }
}

impl<'page> View<'page> {
    /// Asks the estimator for all lines.
    pub fn of(context: &PageContext<'page>, lines: impl IntoIterator<Item = Line>) -> Result<Self> {
        let mut view = Self::default();
        for line in lines {
            view.push(context, line)?;
        }
        Ok(view)
    }

    /// Adds a line, unless it has no row at all.
    pub fn extend(&mut self, context: &PageContext<'page>, line: Line) -> Result<()> {
        let before = self.entries.len();
        self.push(context, line)?;
        if self.entries.len() == before {
            self.lines.pop();
        }
        Ok(())
    }

    fn push(&mut self, context: &PageContext<'page>, line: Line) -> Result<()> {
        let first = self.entries.len();
        // Weeks and months are cut first, so that days of the week are cut from each.
        let mut derived: Vec<usize> =
            (0..line.axes.len()).filter(|axis| line.axes[*axis].key().is_none()).collect();
        derived.sort_by_key(|axis| !line.axes[*axis].is_of_periods());
        let mut codes = vec![String::new(); line.axes.len()];
        self.add(context, &line, line.request.clone(), &derived, &mut codes)?;
        if line.axes.contains(&Axis::Month) {
            self.leave_out_unlike_months(context, &line.request, first);
        }
        self.lines.push(line);
        Ok(())
    }

    /// Adds the entries of a request, which is still to be cut along the axes at the positions `derived`.
    fn add(
        &mut self,
        context: &PageContext<'page>,
        line: &Line,
        request: Request,
        derived: &[usize],
        codes: &mut [String],
    ) -> Result<()> {
        if let [position, rest @ ..] = derived {
            for slice in line.axes[*position].slices(context, &request) {
                codes[*position] = slice.code;
                self.add(context, line, slice.request, rest, codes)?;
            }
            return Ok(());
        }
        let Some(request) = line.broken_down(request) else { return Ok(()) };
        let Some(answer) = context.estimator.estimate(&request)? else { return Ok(()) };
        self.memory.extend(
            context.page_request.reserve(answer.estimates.len() * ENTRY_BYTES)?.map(Arc::new),
        );
        let of_indexes = Some(request.clone().in_form(Form::Index))
            .filter(|indexes| line.has_indexes && indexes.check().is_ok());
        let indexes =
            of_indexes.map(|request| context.estimator.estimate(&request)).transpose()?.flatten();
        let mut indexes: HashMap<Vec<String>, Estimate> = indexes
            .into_iter()
            .flat_map(|indexes| indexes.estimates)
            .map(|index| (index.labels.clone(), index))
            .collect();
        if self.entries.is_empty() {
            (self.table, self.column) = (answer.table, answer.column);
        }
        self.against = self.against.take().or(answer.against);
        for release in &answer.releases {
            self.releases.extend(
                self.releases.iter().all(|known| known.id != release.id).then_some(release),
            );
        }

        let (newest, dates) = (answer.releases[0], super::axis::dates_of(&request.when));
        let is_of_cells = |release: &&Manifest| {
            release.product == newest.product
                && (release.period == newest.period
                    || dates.iter().any(|day| day.to_string().starts_with(&release.period)))
        };
        let of_cells: Vec<&Manifest> = answer.releases.into_iter().filter(is_of_cells).collect();
        let position_of = |key: Dimension| request.by.iter().position(|other| *other == key);
        for mut estimate in answer.estimates {
            let (index, mut releases) = (indexes.remove(&estimate.labels), of_cells.clone());
            if let Some(day) = position_of(Dimension::Day) {
                releases.retain(|release| estimate.labels[day].starts_with(&release.period));
            }
            // A page says on how many days a change rests only where these are fewer than were asked for.
            if let Some(Comparison::Change(change)) = &mut estimate.comparison {
                let is_of_days =
                    matches!(request.when, When::Days(_)) && position_of(Dimension::Day).is_none();
                change.days = change.days.filter(|days| is_of_days && *days < dates.len());
            }
            let code = |(axis, code): (&Axis, &String)| {
                axis.key()
                    .and_then(position_of)
                    .map_or(code, |position| &estimate.labels[position])
                    .clone()
            };
            estimate.labels = line.axes.iter().zip(&*codes).map(code).collect();
            self.entries.extend((!releases.is_empty()).then_some(Entry {
                line: self.lines.len(),
                estimate,
                index,
                releases,
            }));
        }
        Ok(())
    }

    /// Months that were measured differently are never put side by side. The entries from `first` on are of one line.
    fn leave_out_unlike_months(
        &mut self,
        context: &PageContext<'_>,
        request: &Request,
        first: usize,
    ) {
        let of_line = self.entries.split_off(first);
        let Some(newest) = of_line.last().map(|entry| entry.releases[0]) else { return };
        for entry in of_line {
            let release = entry.releases[0];
            if Break::between(newest, release, request.basis).is_none()
                && context.estimator.have_like_calendars(request, newest, release)
            {
                self.entries.push(entry);
            } else if !self.unlike_months.contains(&release.period) {
                self.unlike_months.push(release.period.clone());
            }
        }
    }

    /// Keeps the entries with these labels on the first axis, in their order.
    pub fn keep_in_order<'code>(&mut self, codes: impl IntoIterator<Item = &'code str>) {
        let ranks: HashMap<&str, usize> = codes.into_iter().zip(0..).collect();
        let rank = |entry: &Entry<'_>| ranks.get(entry.estimate.labels[0].as_str()).copied();
        self.entries.retain(|entry| rank(entry).is_some());
        self.entries.sort_by_key(rank);
    }

    pub fn published(&self) -> impl Iterator<Item = &Entry<'page>> + Clone {
        self.entries.iter().filter(|entry| entry.estimate.value().is_some())
    }

    /// The fields of the explorer's address that shows the same.
    pub fn fields(&self) -> Vec<(&'static str, String)> {
        let Some(Line { request, axes, at, .. }) = self.lines.first() else { return Vec::new() };
        let abouts = self.lines.iter().filter_map(|line| line.series.about.as_ref());
        let mut subjects: Vec<&str> = abouts.map(Label::token).collect();
        subjects.dedup();
        let mut fields = vec![
            ("measure", request.measure.name.to_owned()),
            ("of", subjects.join("; ")),
            ("period", request.when.to_string()),
            ("form", if request.form == Form::Share { "share" } else { "" }.to_owned()),
        ];
        fields
            .extend(["by", "and"].into_iter().zip(axes.iter().map(|axis| axis.name().to_owned())));
        fields.extend(at.iter().map(|(key, code)| (key.name(), code.clone())));
        fields.retain(|(_, value)| !value.is_empty());
        fields
    }
}
