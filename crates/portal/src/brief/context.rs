//! What a page reads from: the estimator over its reader's releases, and the subjects that it can be about.

use std::collections::BTreeSet;

use error::Result;
use estimator::{Break, Estimate, Estimator, Measure, Published, Request, When, measured_days};
use jiff::civil::Date;
use publication::dimension::Dimension;
use publication::{Manifest, Period};
use reference::Level;

use super::panel::{Label, Origin};
use crate::page_request::{PageRequest, address};
use crate::pages::shown;
use crate::source::Source;
use crate::subjects::Kind;
use crate::time::Time;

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

    /// What it lies in: the district of a zone, the authority of a district, or the category of a site.
    pub fn wider(&self) -> Option<&Anchor> {
        self.anchors.iter().find(|anchor| anchor.is_wider)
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
    pub fn new(context: &PageContext<'_>, key: Dimension, code: &str) -> Self {
        let typed = Kind::of(key).map(|kind| kind.reference(code));
        let label = Label { typed, ..context.label(key, code) };
        Self { key, codes: vec![code.to_owned()], label, is_wider: false }
    }
}

/// The estimator over a source, for one request.
pub struct PageContext<'page> {
    pub page_request: &'page PageRequest,
    pub source: &'page Source,
    pub estimator: Estimator<'page>,
    /// The month that the request names.
    pub month: Option<String>,
    pub time: Time,
}

impl<'page> PageContext<'page> {
    pub fn new(page_request: &'page PageRequest, source: &'page Source) -> Result<Self> {
        let month = page_request.field("month").parse::<Period>().ok().map(|it| it.to_string());
        Ok(Self {
            page_request,
            source,
            estimator: Estimator::new(&source.readable)?,
            month,
            time: Time::of(page_request),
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

    /// The single estimate of a request.
    pub fn figure(&self, request: &Request) -> Result<Option<Estimate>> {
        Ok(self.estimator.estimate(request)?.and_then(|mut answer| answer.estimates.pop()))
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
        let name = self.page_request.portal.gazetteer.name(key, code).map(str::to_owned);
        let page = match (key, key.level()) {
            (Dimension::Site, _) => Some(("/site", "domain")),
            (Dimension::Zone, _) => Some(("/place", "zone")),
            (_, Some(Level::District)) if name.is_some() => Some(("/place", "code")),
            (_, Some(Level::Lad)) if name.is_some() => Some(("/place", "lad")),
            _ => None,
        };
        let link = page.map(|(path, field)| self.link(path, (field, code)));
        Label { key: Label::name_of(key), code: code.to_owned(), name, link, ..Label::default() }
    }

    pub fn calendar(&self) -> &reference::Calendar {
        self.estimator.published.calendar()
    }

    /// The address of another page at the time of this one.
    pub fn link(&self, path: &str, own: (&str, &str)) -> String {
        let kept = ["month", "day_type", "hour"].map(|it| (it, self.page_request.field(it)));
        address(path, kept.into_iter().filter(|it| !it.1.is_empty()).chain([own]))
    }
}

pub fn origin(release: &Manifest) -> Origin {
    let Manifest { id, product, period, .. } = release;
    let whom = shown::whom(release, "people");
    Origin { id: id.clone(), product: product.clone(), month: period.clone(), whom }
}
