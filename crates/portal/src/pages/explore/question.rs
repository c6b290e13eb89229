//! What no release has of a wish, as a charged question. A question counts different people, whatever the measure was.

use std::collections::BTreeSet;

use error::Result;
use estimator::measure::{
    AUDIENCE, COMMUTERS, LOCAL_AUDIENCE, PEOPLE, SHARED_AUDIENCE, SHARED_PEOPLE, TRAVELLERS,
    VISITORS,
};
use estimator::{Measure, Request, When, measured_days};
use jiff::civil::Date;
use publication::dimension::{Codes, Dimension};
use publication::{Manifest, View as SqlView};
use query::view::Meaning;

use super::fit::Fitted;
use super::tables::{Lines, SIDE_BY_SIDE, direction_of, filter_of, key_among};
use super::wish::{End, Wish, family_of};
use crate::brief::{Axis, Entry, Label, Line, Shelf, Subject, View, dates_of};
use crate::pages::audience::question::{Counts, Statement, one_of};
use crate::pages::shown;
use crate::subjects::Names;

pub struct Question<'page> {
    /// With the measure and the breakdowns of the question.
    wish: Wish,
    /// One for each `SELECT`.
    lines: Vec<Line>,
    /// The code of a row, and the text from `FROM` on.
    selects: Vec<[String; 2]>,
    /// A release of the same month, whose days and basis the question takes.
    release: &'page Manifest,
}

impl<'page> Question<'page> {
    /// None if SQL has no such view or column, or the days lie in two months.
    pub fn of(shelf: &Shelf<'page>, wish: &Wish) -> Option<Self> {
        if [&COMMUTERS, &LOCAL_AUDIENCE, &SHARED_AUDIENCE, &SHARED_PEOPLE].contains(&wish.measure) {
            return None;
        }
        let measure: &Measure = [&VISITORS, &PEOPLE, &TRAVELLERS, &AUDIENCE]
            .into_iter()
            .find(|of_people| family_of(wish.measure).measures.contains(of_people))?;
        let wanted = dates_of(&wish.when);
        let (releases, products) = (
            shelf.source.readable.products.iter().flat_map(|product| &product.manifests),
            measure.products(),
        );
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
        if days.is_empty() || wish.subjects.len() > SIDE_BY_SIDE {
            return None;
        }
        let when = if wanted.is_empty() {
            When::Month(release.period.parse().ok()?)
        } else {
            wish.when.clone()
        };
        let by_date =
            |axis: &Axis| if *axis == Axis::Weekday { Axis::Key(Dimension::Day) } else { *axis };
        let wish = Wish {
            when,
            axes: wish.axes.iter().map(by_date).collect(),
            conditions: wish.conditions.clone(),
            ..wish.bare().of(measure)
        };
        let mut question =
            Self { wish: wish.clone(), lines: Vec::new(), selects: Vec::new(), release };
        let subjects =
            wish.subjects.iter().map(Some).chain(wish.subjects.is_empty().then_some(None));
        for (position, subject) in subjects.enumerate() {
            for end in if wish.is_of_flows() { wish.ends } else { &[End::From] } {
                question.add(shelf, position, subject, *end, &days)?;
            }
        }
        Some(question)
    }

    fn add(
        &mut self,
        shelf: &Shelf<'_>,
        position: usize,
        subject: Option<&Subject>,
        end: End,
        days: &BTreeSet<Date>,
    ) -> Option<()> {
        let (wish, measure) = (&self.wish, self.wish.measure);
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
        let near_end = filter.as_ref().map(|filter| filter.key).filter(|_| wish.is_of_flows());
        let in_view =
            |key: Dimension| key_among(&keys, key, near_end).filter(|key| is_asked_for(*key));

        let by: Vec<Dimension> =
            wish.axes.iter().map(|axis| in_view(axis.key()?)).collect::<Option<_>>()?;
        let mut line = Line::new(
            Request::new(measure).during(wish.when.clone()),
            by.iter().copied().map(Axis::Key),
        );
        (line.series.subject, line.series.about) =
            (position, anchor.map(|anchor| anchor.label.clone()));
        line.series.part =
            wish.is_of_flows().then(|| Label::plain("direction", direction_of(measure, end)));
        let dates: Vec<String> = days.iter().map(|day| format!("DATE '{day}'")).collect();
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
        for condition in &wish.conditions {
            let key = in_view(condition.key).filter(|_| condition.last.is_empty())?;
            if key.level().is_some() || key == Dimension::Site {
                let codes = Names::new(shelf).ok()?.codes_of(key, &condition.first)?;
                let labels: Vec<&str> = codes.iter().map(String::as_str).collect();
                conditions.push(one_of(&column(key)?, &labels));
                line.at.push((key, codes.join("+")));
                continue;
            }
            let label = if key == Dimension::Gender {
                condition.first.trim_end_matches('+')
            } else {
                &condition.first
            };
            conditions.push(if key == Dimension::Hour {
                format!("r.hour = {}", label.parse::<u8>().ok()?)
            } else {
                one_of(&column(key)?, &[label])
            });
            line.at.push((key, label.to_owned()));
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
        Statement::of_people(&self.selects, shown::is_weighted(self.release))
    }

    /// Its view, with the numbers of its answer if there is one.
    pub fn answered(self, shelf: &Shelf<'_>, counts: Option<&Counts>) -> Result<Fitted<'page>> {
        let outages: Vec<Option<f64>> =
            self.lines.iter().map(|line| self.outage_of(shelf, line)).collect::<Result<_>>()?;
        let estimates = counts.into_iter().flat_map(|counts| counts.people(shelf.visit));
        let entries = estimates.filter_map(|(code, mut estimate)| {
            let mut parts = code.split('|');
            let line: usize = parts.next()?.parse().ok()?;
            estimate.outage = *outages.get(line)?;
            estimate.labels = parts.map(str::to_owned).collect();
            Some(Entry { line, estimate, index: None, releases: vec![self.release] })
        });
        let mut entries: Vec<Entry<'page>> = entries.collect();
        let policy = shelf.visit.portal.service.run().policy;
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
        Ok(Fitted { wish: self.wish, view, subjects: Lines::default(), dropped: Vec::new() })
    }

    /// The share of the month in which the masts of a line's place were out, as its releases say of hidden figures too.
    fn outage_of(&self, shelf: &Shelf<'_>, line: &Line) -> Result<Option<f64>> {
        let subject = self.wish.subjects.get(line.series.subject);
        let anchor = subject.and_then(|subject| subject.anchors.first());
        let mut outage = None;
        for measure in [&VISITORS, &PEOPLE] {
            let Some(place) = anchor.and_then(|anchor| filter_of(measure, anchor, End::From))
            else {
                continue;
            };
            let mut request =
                Request::new(measure).during(When::Month(self.release.period.parse()?));
            request.filters.push(place);
            let released = View::of(shelf, [Line::new(request, [])])?;
            outage = outage.or(released.entries.iter().find_map(|entry| entry.estimate.outage));
        }
        Ok(outage)
    }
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
