//! Turns the questions of a page into requests to the estimator.
//!
//! A question names several measures and keys, so that a page works with whichever tables a policy has.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use error::Result;
use estimator::measure::{COMMUTERS, PEOPLE, REACH, VISITORS};
use estimator::{
    Answer, Break, Estimate, Estimator, Filter, Layout, Measure, Published, Request, When,
    measured_days,
};
use jiff::civil::Date;
use publication::dimension::Dimension;
use publication::product::Rows;
use publication::{Manifest, Period};
use reference::Level;

use super::panel::{Form, Label, Origin, Panel};
use crate::pages::shown;
use crate::source::Source;
use crate::subjects::Kind;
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
#[derive(Clone)]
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

/// The values of a key that together stand for a subject.
#[derive(Clone)]
pub struct Anchor {
    pub key: Dimension,
    pub codes: Vec<String>,
    /// What its figures are said to be about.
    pub label: Label,
    pub is_wider: bool,
}

impl Anchor {
    pub fn new(shelf: &Shelf<'_>, key: Dimension, code: &str) -> Self {
        let typed = Kind::of(key).map(|kind| kind.reference(code));
        let label = Label { typed, ..shelf.label(key, code) };
        Self { key, codes: vec![code.to_owned()], label, is_wider: false }
    }

    /// Its one value; none for a territory of several.
    pub fn code(&self) -> Option<&str> {
        if let [code] = &self.codes[..] { Some(code) } else { None }
    }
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
            measure if release.properties().rows == Rows::Journeys => (measure.name, "journeys"),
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

    /// An empty panel for cuts like this one.
    pub fn blank(&self, id: &'static str, form: Form) -> Panel {
        Panel { id, form, measure: self.measure, words: self.words, ..Panel::default() }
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
            // A place's dates give its month, and are nearer to it than the sum of its parts is.
            let is_by_date_alone = by.is_none() && layout.keys().len() == 2 && anchor.is_some();
            let is_other = |key: &&Dimension| {
                !(named.contains(key) || is_by_date_alone && **key == Dimension::Day)
            };
            let others = || layout.keys().iter().filter(is_other);
            if !named.iter().chain(&question.needs).all(|key| layout.keys().contains(key))
                || !others().all(|key| question.at.contains(key))
            {
                continue;
            }
            let at: Vec<(Dimension, String)> =
                others().map(|key| Ok((*key, self.value(layout, *key)?))).collect::<Result<_>>()?;
            let mut request =
                Request::new(measure).during(When::Month(layout.release.period.parse()?));
            request.filters.extend(anchor.map(|anchor| Filter::new(anchor.key, &anchor.codes)));
            request.filters.extend(at.iter().map(|(key, code)| Filter::new(*key, [code])));
            request.by.extend(by);
            // Different people cannot be added up over a territory.
            if request.check().is_err() {
                continue;
            }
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

    /// The days up to a month that were measured as its own were. Single days compare, however many a month has.
    pub fn days_alike(&self, measure: &Measure, month: Period) -> BTreeSet<Date> {
        let mut days = BTreeSet::new();
        for product in measure.measured_by() {
            let mut releases = self.source.readable.releases(product);
            releases.retain(|release| release.period <= month.to_string());
            let Some(newest) = releases.iter().copied().max_by_key(|release| &release.period)
            else {
                continue;
            };
            releases.retain(|release| {
                Break::between(newest, release, estimator::Basis::Adults).is_none()
            });
            days.extend(releases.into_iter().flat_map(measured_days));
        }
        days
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
        Label { key: key.name(), code: code.to_owned(), name, link, ..Label::default() }
    }

    pub fn calendar(&self) -> &reference::Calendar {
        self.estimator.published.calendar()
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
