//! Turns the questions of a page into requests to the estimator, and its answers into panels.
//!
//! A question names several measures and keys, so that a page works with whichever tables a policy has.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use error::Result;
use estimator::measure::{COMMUTERS, PEOPLE, REACH, VISITORS};
use estimator::{Answer, Estimate, Estimator, Layout, Measure, Published, Request, When};
use publication::dimension::{Dimension, dayparts};
use publication::{MISSING, Manifest, Period};
use reference::Level;

use super::panel::{Form, Label, Origin, Panel, Series};
use crate::cells::Cell;
use crate::pages::shown;
use crate::source::Source;
use crate::time::Time;
use crate::visit::{Visit, address};

/// What a page asks about each of its subjects.
#[derive(Clone, Copy)]
pub struct Question<'list> {
    pub id: &'static str,
    pub form: Form,
    /// The newest month wins, and in it the first of them that is published.
    pub measures: &'list [&'static Measure],
    /// Whether its rows are shown as shares with their indexes, wherever those are known.
    pub prefers_shares: bool,
    /// The keys of which any gives its rows, the best first; none for a single number.
    pub by: &'list [Dimension],
    /// A key that the table must have.
    pub needs: Option<Dimension>,
    /// Keys that it may have, and that take their values from the request.
    pub at: &'list [Dimension],
    /// The key whose values get a series each, on a page with one subject.
    pub split: Option<Dimension>,
    /// Whether the numbers of something larger may stand in.
    pub may_widen: bool,
}

impl Question<'_> {
    /// A single number of people; other questions differ from it.
    pub const PEOPLE: Self = Self {
        id: "",
        form: Form::Figure,
        measures: &[&PEOPLE],
        prefers_shares: false,
        by: &[],
        needs: None,
        at: &[],
        split: None,
        may_widen: false,
    };
}

/// What a page is about.
pub struct Subject {
    pub label: Label,
    /// How tables may name it, and then what it lies in; none for everybody.
    pub anchors: Vec<Anchor>,
}

impl Subject {
    pub fn everybody() -> Self {
        Self { label: Label::default(), anchors: Vec::new() }
    }
}

/// A value of a key that stands for a subject.
pub struct Anchor {
    pub key: Dimension,
    pub code: String,
    pub is_wider: bool,
}

/// The estimates that answer a question about one subject.
#[derive(Clone)]
pub struct Cut<'page> {
    /// What was asked, with the month that answered.
    pub request: Request,
    pub release: &'page Manifest,
    pub by: Option<Dimension>,
    /// The word for its numbers in texts and files.
    pub measure: &'static str,
    /// The section of the texts that has that word.
    pub words: &'static str,
    pub anchor: Option<&'page Anchor>,
    /// The values of the keys besides the anchor and `by`.
    pub at: Vec<(Dimension, String)>,
    pub estimates: Vec<Estimate>,
}

/// The estimator over a source, for one request.
pub struct Shelf<'page> {
    pub visit: &'page Visit,
    pub source: &'page Source,
    pub estimator: Estimator<'page>,
    /// The month that the request names.
    pub month: Option<String>,
    pub time: Time,
}

impl<'page> Cut<'page> {
    pub fn of(request: Request, answer: Answer<'page>) -> Self {
        let release = answer.releases[0];
        let (measure, words) = match request.measure {
            measure if *measure == REACH => ("reach", "measure"),
            measure if *measure == VISITORS => ("rows", "non_residents"),
            measure if *measure == COMMUTERS => ("rows", "commuters"),
            _ => (answer.column, shown::words(&release.product)),
        };
        let by = answer.by.first().copied();
        Self {
            request,
            release,
            by,
            measure,
            words,
            anchor: None,
            at: Vec::new(),
            estimates: answer.estimates,
        }
    }

    pub fn cells(&self) -> Vec<Cell> {
        self.estimates.iter().map(Cell::of).collect()
    }

    pub fn has_figure(&self) -> bool {
        self.estimates.iter().any(|estimate| estimate.value().is_some())
    }
}

impl<'page> Shelf<'page> {
    pub fn new(visit: &'page Visit, source: &'page Source) -> Result<Self> {
        let month = visit.field("month").parse::<Period>().ok().map(|it| it.to_string());
        Ok(Self {
            visit,
            source,
            estimator: Estimator::new(&source.readable)?,
            month,
            time: Time::of(visit),
        })
    }

    /// The months up to that of the request.
    pub fn when(&self) -> When {
        self.month.as_ref().and_then(|month| month.parse().ok()).map_or(When::Newest, When::UpTo)
    }

    /// The newest release of a product up to the month of the request.
    pub fn newest(&self, product: &str) -> Option<&'page Manifest> {
        let is_due =
            |release: &&Manifest| self.month.as_ref().is_none_or(|month| release.period <= *month);
        self.source
            .readable
            .releases(product)
            .into_iter()
            .filter(is_due)
            .max_by_key(|release| &release.period)
    }

    /// The cut of a request, if any table answers it.
    pub fn run(&self, request: Request) -> Result<Option<Cut<'page>>> {
        Ok(self.estimator.estimate(&request)?.map(|answer| Cut::of(request, answer)))
    }

    /// The single estimate of a request.
    pub fn figure(&self, request: &Request) -> Result<Option<Estimate>> {
        Ok(self.estimator.estimate(request)?.and_then(|mut answer| answer.estimates.pop()))
    }

    /// The best estimates about a subject: of its first anchor and key with a published number, or else the first with any row.
    pub fn cut<'cut>(
        &'cut self,
        question: &Question<'_>,
        subject: &'cut Subject,
    ) -> Result<Option<Cut<'cut>>> {
        let allowed = subject.anchors.iter().filter(|it| question.may_widen || !it.is_wider);
        let anchors = allowed.map(Some).chain(subject.anchors.is_empty().then_some(None));
        let keys = question.by.iter().copied().map(Some);
        let keys = keys.chain(question.by.is_empty().then_some(None));
        let mut offered: Vec<(&'static Measure, Layout<'_>)> = Vec::new();
        for measure in question.measures {
            let layouts =
                self.estimator.layouts(measure, &self.when(), estimator::Basis::Adults)?;
            offered.extend(layouts.into_iter().map(|layout| (*measure, layout)));
        }
        offered.sort_by_key(|(_, layout)| Reverse(&layout.release.period));
        let mut hidden = None;
        for (anchor, by) in anchors.flat_map(|anchor| keys.clone().map(move |by| (anchor, by))) {
            match self.first(question, &offered, anchor, by)? {
                Some(cut) if cut.has_figure() => return Ok(Some(cut)),
                cut => hidden = hidden.or(cut),
            }
        }
        Ok(hidden)
    }

    /// The estimates of the first offer with these keys that has any row about the anchor.
    fn first<'cut>(
        &'cut self,
        question: &Question<'_>,
        offered: &[(&'static Measure, Layout<'_>)],
        anchor: Option<&'cut Anchor>,
        by: Option<Dimension>,
    ) -> Result<Option<Cut<'cut>>> {
        let named: Vec<Dimension> = anchor.map(|it| it.key).into_iter().chain(by).collect();
        if matches!(named[..], [first, second] if first == second) {
            return Ok(None);
        }
        for (measure, layout) in offered {
            let others = || layout.keys().iter().filter(|key| !named.contains(key));
            if !named.iter().chain(&question.needs).all(|key| layout.keys().contains(key))
                || !others().all(|key| question.at.contains(key))
            {
                continue;
            }
            let at: Vec<(Dimension, String)> =
                others().map(|key| Ok((*key, self.value(layout, *key)?))).collect::<Result<_>>()?;
            let fixed = anchor
                .map(|it| (it.key, &it.code))
                .into_iter()
                .chain(at.iter().map(|(key, code)| (*key, code)));
            let request = Request::new(measure).during(When::Month(layout.release.period.parse()?));
            let request = by.into_iter().fold(
                fixed.fold(request, |request, (key, code)| request.only(key, [code])),
                Request::by,
            );
            if let Some(cut) = self.run(request)?.filter(|cut| !cut.estimates.is_empty()) {
                return Ok(Some(Cut { anchor, at, ..cut }));
            }
        }
        Ok(None)
    }

    /// The value of a key that is not a question's own: the time of the request, or else the visitors.
    fn value(&self, layout: &Layout<'_>, key: Dimension) -> Result<String> {
        let parts = if key == Dimension::Daypart { layout.labels(key)? } else { Vec::new() };
        Ok(self.time.value(key, &parts).unwrap_or_else(|| "visitor".to_owned()))
    }

    /// The cuts of those subjects that have one, each with its position. All have the same key and measure.
    pub fn cuts<'cut>(
        &'cut self,
        question: &Question<'_>,
        subjects: &'cut [Subject],
    ) -> Result<Vec<(usize, Cut<'cut>)>> {
        let mut cuts: Vec<(usize, Cut<'_>)> = Vec::new();
        for (position, subject) in subjects.iter().enumerate() {
            let cut = match cuts.first() {
                Some((_, first)) => self.cut(
                    &Question {
                        by: first.by.as_slice(),
                        measures: &[first.request.measure],
                        ..*question
                    },
                    subject,
                )?,
                None => self.cut(question, subject)?,
            };
            cuts.extend(cut.map(|cut| (position, cut)));
        }
        Ok(cuts)
    }

    /// The answer to a question; `None` if no table that the reader may see has it.
    pub fn ask(&self, question: &Question<'_>, subjects: &[Subject]) -> Result<Option<Panel>> {
        let mut cuts = self.cuts(question, subjects)?;
        // Two subjects may lie in the same larger one.
        let mut wider = BTreeSet::new();
        cuts.retain(|(_, cut)| {
            cut.anchor.filter(|it| it.is_wider).is_none_or(|anchor| wider.insert(&anchor.code))
        });
        let Some((_, first)) = cuts.first() else { return Ok(None) };
        let mut panel = self.panel((question.id, question.form), first);
        let split = question
            .split
            .filter(|key| subjects.len() == 1 && first.at.iter().any(|(fixed, _)| fixed == key));
        let mut all: Vec<Series> = match split {
            Some(key) => self.split(first, key)?,
            None => cuts.iter().map(|(subject, cut)| self.series(*subject, cut)).collect(),
        };
        if question.prefers_shares
            && let Some(shares) = cuts
                .iter()
                .map(|(subject, cut)| self.shares(*subject, cut))
                .collect::<Result<Option<_>>>()?
        {
            (all, panel.measure) = (
                shares,
                if panel.words == "non_residents" { "visitor_share" } else { "composition" },
            );
        }
        for series in all {
            self.add(&mut panel, first.by, series);
        }
        if question.form != Form::Figure {
            panel.retain(|it| it.status != MISSING);
        }
        if question.form == Form::Ranked {
            panel.retain(|it| it.value.is_some());
        }
        if matches!(question.form, Form::Ranked | Form::Map) {
            panel.rank();
        }
        Ok(Some(panel))
    }

    /// A series for each measured value of a key that a cut has fixed.
    fn split(&self, cut: &Cut<'_>, key: Dimension) -> Result<Vec<Series>> {
        let Some(whole) = self.run(cut.request.without(|other| other == key).by(key))? else {
            return Ok(Vec::new());
        };
        let mut codes: Vec<&String> = Vec::new();
        for code in whole.estimates.iter().filter_map(|estimate| estimate.labels.last()) {
            codes.extend((!codes.contains(&code)).then_some(code));
        }
        let mut part = cut.clone();
        part.at.retain(|(fixed, _)| *fixed != key);
        let series = codes.into_iter().map(|code| {
            part.estimates = whole
                .estimates
                .iter()
                .filter(|estimate| estimate.labels.last() == Some(code))
                .cloned()
                .collect();
            Series { part: Some(self.label(key, code)), ..self.series(0, &part) }
        });
        Ok(series.filter(|series| series.cells.iter().any(|cell| cell.status != MISSING)).collect())
    }

    /// A cut as shares with their indexes; `None` if a published count would lose its number.
    fn shares(&self, subject: usize, cut: &Cut<'_>) -> Result<Option<Series>> {
        let in_form = |form| {
            let request = cut.request.clone().in_form(form);
            if request.check().is_ok() { self.estimator.estimate(&request) } else { Ok(None) }
        };
        let Some(shares) = in_form(estimator::Form::Share)? else { return Ok(None) };
        let published =
            |estimates: &[Estimate]| estimates.iter().filter_map(Estimate::value).count();
        if published(&shares.estimates) < published(&cut.estimates) {
            return Ok(None);
        }
        let mut series = self.series(subject, &Cut { estimates: shares.estimates, ..cut.clone() });
        // A home's index would only say that it is near.
        let has_index = cut.by.is_some_and(|key| !key.is_home())
            || cut.anchor.is_some_and(|anchor| anchor.key.level().is_none());
        if let Some(indexes) = if has_index { in_form(estimator::Form::Index)? } else { None } {
            for cell in series.cells.iter_mut().filter(|cell| cell.value.is_some()) {
                cell.add_index(indexes.find(&[&cell.code]));
            }
        }
        Ok(Some(series))
    }

    /// An empty panel for cuts like this one.
    pub fn panel(&self, (id, form): (&'static str, Form), cut: &Cut<'_>) -> Panel {
        let level = cut.by.and_then(Dimension::level);
        Panel {
            id,
            form,
            by: cut.by.map_or("", Dimension::name),
            level: level.map(|it| self.visit.portal.gazetteer.level(it)).into(),
            measure: cut.measure,
            words: cut.words,
            ..Panel::default()
        }
    }

    pub fn add(&self, panel: &mut Panel, by: Option<Dimension>, series: Series) {
        let plain = |code: &str| Label { code: code.to_owned(), ..Label::default() };
        panel.add(series, |code| by.map_or_else(|| plain(code), |by| self.label(by, code)));
    }

    pub fn series(&self, subject: usize, cut: &Cut<'_>) -> Series {
        let is_instant = shown::is_instant(&cut.release.product);
        // The present population of a part of the day is that of the hour in its middle.
        let label = |(key, code): &(Dimension, String)| match dayparts::middle(code) {
            Some(hour) if is_instant && *key == Dimension::Daypart => {
                self.label(Dimension::Hour, &hour.to_string())
            }
            _ => self.label(*key, code),
        };
        let mut at: Vec<Label> = cut.at.iter().map(label).collect();
        let mut keys = cut.at.iter().map(|(key, _)| *key).chain(cut.by);
        if is_instant && !keys.any(|key| [Dimension::Hour, Dimension::Daypart].contains(&key)) {
            // And that of a whole day is counted at 13:00.
            at.push(self.label(Dimension::Hour, "13"));
        }
        Series {
            subject,
            about: cut.anchor.map(|it| self.label(it.key, &it.code)),
            is_wider: cut.anchor.is_some_and(|it| it.is_wider),
            at,
            origins: vec![origin(cut.release)],
            cells: cut.cells(),
            estimates: if cut.estimates.len() <= Series::ESTIMATES_MAX {
                cut.estimates.clone()
            } else {
                Vec::new()
            },
            ..Series::default()
        }
    }

    /// A value with its name, and the address of its page if it has one.
    pub fn label(&self, key: Dimension, code: &str) -> Label {
        let key = if key.is_second_site() { Dimension::Site } else { key };
        let name = self.visit.portal.gazetteer.name(key, code).map(str::to_owned);
        let page = match (key, key.level()) {
            (Dimension::Site, _) => Some(("/site", "domain")),
            (Dimension::Zone, _) => Some(("/place", "zone")),
            (_, Some(Level::District)) if name.is_some() => Some(("/place", "code")),
            (_, Some(Level::Lad)) if name.is_some() => Some(("/place", "lad")),
            _ => None,
        };
        let link = page.map(|(path, field)| self.link(path, (field, code)));
        Label { key: key.name(), code: code.to_owned(), name, link, to: None }
    }

    /// The address of another page at the time of this one.
    pub fn link(&self, path: &str, own: (&str, &str)) -> String {
        let kept = ["month", "day_type", "hour"].map(|it| (it, self.visit.field(it)));
        address(path, kept.into_iter().filter(|it| !it.1.is_empty()).chain([own]))
    }
}

pub fn origin(release: &Manifest) -> Origin {
    let Manifest { id, product, period, .. } = release;
    let whom = shown::whom(release, "people");
    Origin { id: id.clone(), product: product.clone(), month: period.clone(), whom }
}
