//! What no release has of a query, as a charged question. A question counts different people, whatever the measure was.

use std::collections::BTreeSet;

use error::Result;
use estimator::measure::{
    AUDIENCE, COMMUTERS, LOCAL_AUDIENCE, PEOPLE, SHARED_AUDIENCE, SHARED_PEOPLE, TRAVELLERS,
    VISITORS,
};
use estimator::{Against, Basis, Break, Form, Measure, Request, When, measured_days};
use jiff::civil::Date;
use publication::dimension::{Codes, Dimension};
use publication::{Manifest, View as SqlView};
use query::view::Meaning;

use super::fit::{Dropped, Fitted};
use crate::brief::query::{Condition, End, Query, family_of, form_name};
use crate::brief::tables::{Lines, SIDE_BY_SIDE, direction_of, filter_of, key_among};
use crate::brief::{Axis, Entry, Label, Line, PageContext, Subject, View, dates_of, other_period};
use crate::pages::audience::question::{Counts, Statement, one_of};
use crate::pages::shown;
use crate::subjects::Names;

pub struct Question<'page> {
    /// With the measure and the breakdowns of the question.
    query: Query,
    /// One for each `SELECT`.
    lines: Vec<Line>,
    /// The code of a row, and the text from `FROM` on.
    selects: Vec<[String; 2]>,
    /// The period of the query, and perhaps the one that it is compared with.
    periods: Vec<CountedDays<'page>>,
}

/// The days of one month that a question counts.
#[derive(Clone)]
struct CountedDays<'page> {
    when: When,
    days: BTreeSet<Date>,
    /// A release of the same month, whose days and basis the question takes.
    release: &'page Manifest,
}

/// What questions count: different people.
pub const COUNTED: [&Measure; 4] = [&VISITORS, &PEOPLE, &TRAVELLERS, &AUDIENCE];

impl<'page> CountedDays<'page> {
    /// None if no day of the period was measured, or its days lie in two months.
    fn of(context: &PageContext<'page>, measure: &Measure, when: &When) -> Option<Self> {
        let (wanted, products) = (dates_of(when), measure.products());
        let releases =
            context.source.readable.products.iter().flat_map(|product| &product.manifests);
        let release = releases
            .filter(|release| {
                release.days().is_some()
                    && wanted.iter().all(|day| day.to_string().starts_with(&release.period))
            })
            .max_by_key(|release| {
                (products.contains(&release.product.as_str()), &release.period)
            })?;
        let mut days: BTreeSet<Date> = measured_days(release).into_iter().collect();
        days.retain(|day| wanted.is_empty() || wanted.contains(day));
        let when = if wanted.is_empty() {
            When::Month(release.period.parse().ok()?)
        } else {
            when.clone()
        };
        (!days.is_empty()).then_some(Self { when, days, release })
    }

    /// The period to stand beside it. More days have more different people, so it must have as many, within a tenth.
    fn other(
        &self,
        context: &PageContext<'page>,
        measure: &Measure,
        against: &Against,
    ) -> Option<Self> {
        let other = Self::of(context, measure, &other_period(&self.when, against)?)?;
        let is_alike = 10 * self.days.len().abs_diff(other.days.len()) <= self.days.len()
            && Break::between(self.release, other.release, Basis::Adults).is_none();
        (is_alike && other.days != self.days).then_some(other)
    }
}

impl<'page> Question<'page> {
    /// None if SQL has no such view or column, or the days lie in two months.
    pub fn of(context: &PageContext<'page>, query: &Query) -> Option<Self> {
        if [&COMMUTERS, &LOCAL_AUDIENCE, &SHARED_AUDIENCE, &SHARED_PEOPLE].contains(&query.measure)
        {
            return None;
        }
        let measure = COUNTED
            .into_iter()
            .find(|of_people| family_of(query.measure).measures.contains(of_people))?;
        if query.subjects.len() > SIDE_BY_SIDE {
            return None;
        }
        let period = CountedDays::of(context, measure, &query.when)?;
        let other =
            query.against.as_ref().and_then(|against| period.other(context, measure, against));
        let by_date =
            |axis: &Axis| if *axis == Axis::Weekday { Axis::Key(Dimension::Day) } else { *axis };
        // The form sends the kind of day that a month's table needed. Chosen dates have their own kinds.
        let is_meant = |condition: &&Condition| {
            condition.key != Dimension::DayType || !matches!(query.when, When::Days(_))
        };
        let query = Query {
            when: period.when.clone(),
            subjects: query.subjects.iter().chain(&query.rival).cloned().collect(),
            axes: query.axes.iter().map(by_date).collect(),
            conditions: query.conditions.iter().filter(is_meant).cloned().collect(),
            ..query.bare().of(measure)
        };
        // Two periods have no date in common.
        let other = other.filter(|_| !query.axes.contains(&Axis::Key(Dimension::Day)));
        let periods: Vec<CountedDays<'page>> = [period].into_iter().chain(other).collect();
        let mut question = Self {
            query: query.clone(),
            lines: Vec::new(),
            selects: Vec::new(),
            periods: periods.clone(),
        };
        let subjects =
            query.subjects.iter().map(Some).chain(query.subjects.is_empty().then_some(None));
        for (position, subject) in subjects.enumerate() {
            for end in if query.is_of_flows() { query.ends } else { &[End::From] } {
                for period in &periods {
                    question.add(context, position, subject, *end, period)?;
                }
            }
        }
        Some(question)
    }

    /// The choices of a query that its answer lacks.
    pub fn dropped(&self, query: &Query) -> Vec<Dropped> {
        let comparison = (query.against.is_some() && self.periods.len() == 1)
            .then_some(Dropped { section: "explore", code: "this_comparison" });
        let form = (query.form != Form::Count)
            .then(|| Dropped { section: "form", code: form_name(query.form) });
        comparison.into_iter().chain(form).collect()
    }

    fn release_of(&self, line: &Line) -> &'page Manifest {
        self.periods
            .iter()
            .find(|period| period.when == line.request.when)
            .unwrap_or(&self.periods[0])
            .release
    }

    fn add(
        &mut self,
        context: &PageContext<'_>,
        position: usize,
        subject: Option<&Subject>,
        end: End,
        period: &CountedDays<'_>,
    ) -> Option<()> {
        let (query, measure) = (&self.query, self.query.measure);
        let anchor = subject.and_then(|subject| subject.anchors.first());
        let filter = match anchor {
            Some(anchor) => Some(filter_of(measure, anchor, end)?),
            None => None,
        };
        let view = match &filter {
            _ if *measure == AUDIENCE => SqlView::Visit,
            _ if *measure == TRAVELLERS => SqlView::Trip,
            Some(filter) if filter.key.is_zone() => SqlView::ZonePresence,
            _ => SqlView::Stay,
        };
        // Of two names for a column, the first always works.
        let columns =
            [("r", view), ("s", SqlView::Subscriber)].into_iter().flat_map(|(alias, view)| {
                query::view::of(view).columns.iter().filter_map(move |column| {
                    match column.meaning {
                        Meaning::Bin(key) => Some((key, format!("{alias}.{}", column.name))),
                        _ => None,
                    }
                })
            });
        let (keys, names): (Vec<Dimension>, Vec<String>) = columns.unzip();
        let column =
            |key: Dimension| Some(names[keys.iter().position(|other| *other == key)?].clone());
        let near_end = filter.as_ref().map(|filter| filter.key).filter(|_| query.is_of_flows());
        let in_view =
            |key: Dimension| key_among(&keys, key, near_end).filter(|key| is_asked_for(*key));

        let by: Vec<Dimension> =
            query.axes.iter().map(|axis| in_view(axis.key()?)).collect::<Option<_>>()?;
        let mut line = Line::new(
            Request::new(measure).during(period.when.clone()),
            by.iter().copied().map(Axis::Key),
        );
        (line.series.subject, line.series.about) =
            (position, anchor.map(|anchor| anchor.label.clone()));
        let direction =
            query.is_of_flows().then(|| Label::plain("direction", direction_of(measure, end)));
        let named_period =
            (self.periods.len() > 1).then(|| Label::plain("period", &period.when.to_string()));
        line.series.part = Label::chain(direction.into_iter().chain(named_period));
        let dates: Vec<String> = period.days.iter().map(|day| format!("DATE '{day}'")).collect();
        let mut conditions = vec![format!("r.day IN ({})", dates.join(", "))];
        if let Some(filter) = &filter {
            conditions.push(one_of(
                &column(filter.key)?,
                &filter.labels.iter().map(String::as_str).collect::<Vec<_>>(),
            ));
        }
        if *measure == VISITORS {
            conditions.push(one_of("r.segment", &["worker", "visitor"]));
        } else if view == SqlView::ZonePresence {
            conditions.push(one_of("r.segment", &publication::dimension::bands::STAYERS));
        }
        for condition in &query.conditions {
            let key = in_view(condition.key)
                .filter(|key| condition.last.is_empty() || listed(*key).is_some())?;
            let (labels, shown) = labels_of(context, key, condition)?;
            conditions.push(if key == Dimension::Hour {
                format!("r.hour IN ({})", labels.join(", "))
            } else {
                one_of(&column(key)?, &labels.iter().map(String::as_str).collect::<Vec<_>>())
            });
            line.at.push((key, shown));
        }
        let groups: Vec<String> = by.into_iter().map(column).collect::<Option<_>>()?;
        let is_joined = conditions.iter().chain(&groups).any(|text| text.starts_with("s."));
        let join = if is_joined { " JOIN subscriber s USING (subscriber_id)" } else { "" };
        let grouping = if groups.is_empty() {
            String::new()
        } else {
            format!("\nGROUP BY {}", groups.join(", "))
        };
        let code = groups.iter().fold(format!("'{}'", self.lines.len()), |code, group| {
            format!("{code} || '|' || CAST({group} AS TEXT)")
        });
        self.selects.push([
            code,
            format!("FROM {} r{join}\nWHERE {}{grouping}", view.name(), conditions.join(" AND ")),
        ]);
        self.lines.push(line);
        Some(())
    }

    pub fn statement(&self) -> Statement {
        Statement::of_people(&self.selects, shown::is_weighted(self.periods[0].release))
    }

    /// Its view, with the numbers of its answer if there is one.
    pub fn answered(
        self,
        context: &PageContext<'_>,
        counts: Option<&Counts>,
    ) -> Result<Fitted<'page>> {
        let outages: Vec<Option<f64>> =
            self.lines.iter().map(|line| self.outage_of(context, line)).collect::<Result<_>>()?;
        let estimates = counts.into_iter().flat_map(|counts| counts.people(context.page_request));
        let entries = estimates.filter_map(|(code, mut estimate)| {
            let mut parts = code.split('|');
            let line: usize = parts.next()?.parse().ok()?;
            estimate.outage = *outages.get(line)?;
            estimate.labels = parts.map(str::to_owned).collect();
            Some(Entry {
                line,
                estimate,
                index: None,
                releases: vec![self.release_of(&self.lines[line])],
            })
        });
        let mut entries: Vec<Entry<'page>> = entries.collect();
        let policy = context.page_request.portal.service.run().policy;
        let codes = Codes::new(&policy.geography, &policy.sites, &policy.coverage);
        // An answer has no order. Bands have that of their lists, hours that of their numbers, and dates that of their text.
        entries.sort_by_cached_key(|entry| {
            let labelled = self.lines[entry.line]
                .axes
                .iter()
                .filter_map(|axis| axis.key())
                .zip(&entry.estimate.labels);
            let rank = |(key, label): (Dimension, &String)| {
                label
                    .parse()
                    .ok()
                    .or_else(|| codes.list(key).labels().iter().position(|word| word == label))
            };
            labelled.map(|(key, label)| (rank((key, label)), label.clone())).collect::<Vec<_>>()
        });
        let view = View { lines: self.lines, entries, ..View::default() };
        Ok(Fitted { query: self.query, view, subjects: Lines::default(), dropped: Vec::new() })
    }

    /// The share of the month in which the masts of a line's place were out, as its releases say of hidden figures too.
    fn outage_of(&self, context: &PageContext<'_>, line: &Line) -> Result<Option<f64>> {
        let subject = self.query.subjects.get(line.series.subject);
        let anchor = subject.and_then(|subject| subject.anchors.first());
        let mut outage = None;
        for measure in [&VISITORS, &PEOPLE] {
            let Some(place) = anchor.and_then(|anchor| filter_of(measure, anchor, End::From))
            else {
                continue;
            };
            let mut request =
                Request::new(measure).during(When::Month(self.release_of(line).period.parse()?));
            request.filters.push(place);
            let released = View::of(context, [Line::new(request, [])])?;
            outage = outage.or(released.entries.iter().find_map(|entry| entry.estimate.outage));
        }
        Ok(outage)
    }
}

/// The labels of a key of SQL that a condition stands for, and their code on the page.
fn labels_of(
    context: &PageContext<'_>,
    key: Dimension,
    condition: &Condition,
) -> Option<(Vec<String>, String)> {
    if key.level().is_some() || key == Dimension::Site {
        let codes = Names::new(context).ok()?.codes_of(key, &condition.first)?;
        return Some((codes.clone(), codes.join("+")));
    }
    condition.among(key, &listed(key).unwrap_or_else(|| vec![condition.first.clone()]))
}

/// The labels of the keys to which any question can be confined, whichever tables are released.
pub fn listed(key: Dimension) -> Option<Vec<String>> {
    Some(match key {
        Dimension::Hour => (0..24).map(|hour| hour.to_string()).collect(),
        Dimension::AgeBand => reference::AgeBand::ALL.map(|band| band.label().to_owned()).into(),
        Dimension::Gender => ["F", "M"].map(str::to_owned).into(),
        Dimension::DayType => publication::dimension::DAY_TYPES.map(str::to_owned).into(),
        _ => return None,
    })
}

/// The keys that a buyer's question may have. The others of SQL need an analyst's knowledge.
fn is_asked_for(key: Dimension) -> bool {
    use Dimension as D;
    crate::brief::is_end(key)
        || matches!(
            key,
            D::Day
                | D::DayType
                | D::Daypart
                | D::Hour
                | D::AgeBand
                | D::Gender
                | D::District
                | D::Lad
                | D::Dwell
                | D::Segment
                | D::ZoneSegment
                | D::Purpose
                | D::DistanceBand
                | D::Site
                | D::Category
                | D::PresentIn
        )
}
