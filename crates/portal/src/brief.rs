//! A brief: a page that answers questions about a place, a website or flows.
//!
//! Each [`Panel`] is a [`View`] of the estimator, for a query of the explorer or a page's stored one. This file adds what all
//! briefs have: each caveat once, the sources, and their files, at the page's address with `csv`, `workbook`, `slides` or `pdf`;
//! `annex` gives its method.

mod annex;
mod axis;
mod coming;
mod context;
mod document;
mod panel;
mod pdf;
mod pivot;
mod preset;
pub mod query;
mod slides;
pub mod tables;
mod view;
mod workbook;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use axum::response::{IntoResponse, Response};
use error::Result;
use publication::{MISSING, Manifest};
use serde_json::{Value, json};

pub use self::axis::{Axis, dates_of, other_period, week_from, whole_weeks};
pub use self::coming::Coming;
pub use self::context::{Anchor, PageContext, Subject, origin};
use self::document::Document;
pub use self::panel::{Form, Label, Panel, Series, is_end};
pub use self::pivot::{DRAWN, Pivot};
pub use self::preset::Preset;
pub use self::tables::Tables;
pub use self::view::{Entry, Line, View};
use crate::page::{Answer, CSV, Page, Refusal, attachment};
use crate::page_request::PageRequest;
use crate::pages::resale::brand;
use crate::pages::shown;
use crate::source;

/// What a number takes while its page or file is written.
const CELL_BYTES: usize = 8_000;

/// What a page has to say.
pub struct Brief {
    pub template: &'static str,
    pub values: Value,
    /// Single numbers, the answer first.
    pub figures: Vec<Panel>,
    pub panels: Vec<Panel>,
}

enum Made {
    Page(Page),
    File { name: String, media_type: &'static str, content: Vec<u8> },
}

/// Whether a request is for the whole page as a file.
pub fn wants_document(page_request: &PageRequest) -> bool {
    ["workbook", "slides", "pdf"].iter().any(|name| !page_request.field(name).is_empty())
}

/// Whether a request is for a file that has all numbers, and not only those that fit a page.
pub fn wants_all_numbers(page_request: &PageRequest) -> bool {
    ["workbook", "csv"].iter().any(|name| !page_request.field(name).is_empty())
}

/// The page that `make` describes, or the table of one of its panels.
///
/// # Errors
/// The refusal of the service; "not found" if `make` gives nothing, or the page has no such panel.
pub async fn answer(
    page_request: &Arc<PageRequest>,
    make: impl FnOnce(&PageContext<'_>) -> Result<Option<Brief>> + Send + 'static,
) -> Answer<Response> {
    let made = source::reading(page_request, move |page_request, source| {
        let context = PageContext::new(page_request, source)?;
        let Some(brief) = make(&context)? else { return Ok(None) };
        let cells: usize = brief.all().map(|panel| panel.rows.len() * panel.series.len()).sum();
        page_request.reserve_for_answer(cells * CELL_BYTES)?;
        if wants_document(page_request) {
            return brief.document(&context).map(Some);
        }
        if !page_request.field("annex").is_empty() {
            let mut page = brief.page(&context);
            page.values["annex"] = annex::facts(&context, &brief.releases(source))?;
            return Ok(Some(Made::Page(Page::new("annex.html", page.values))));
        }
        if page_request.field("csv").is_empty() {
            let mut page = brief.page(&context);
            page.values["page"]["unprintable"] = json!(brief.unprintable(page_request)?);
            page.values["has_workbook"] = true.into();
            return Ok(Some(Made::Page(page)));
        }
        let Some(panel) = brief.all().find(|it| it.id == page_request.field("csv")) else {
            return Ok(None);
        };
        let releases = brief.releases(source).into_iter().filter(|_| source.is_recorded);
        for release in
            releases.filter(|release| panel.origins().any(|origin| origin.id == release.id))
        {
            page_request.portal.service.run().download_rows(&source.partner, &release.id)?;
        }
        Ok(Some(Made::File { name: panel.file_name(), media_type: CSV, content: panel.csv()? }))
    });
    Ok(match made.await?.ok_or_else(Refusal::not_found)? {
        Made::Page(page) => page.into_response(),
        Made::File { name, media_type, content } => attachment(
            &name,
            media_type,
            page_request.portal.service.delivered(&page_request.reader()?, content)?,
        ),
    })
}

impl Brief {
    /// Whether it has the table that a request names.
    pub fn has(&self, id: &str) -> bool {
        self.all().any(|it| it.id == id)
    }

    fn all(&self) -> impl Iterator<Item = &Panel> {
        self.figures.iter().chain(&self.panels)
    }

    /// The releases behind its numbers, that of the answer first.
    fn releases<'all>(&self, source: &'all source::Source) -> Vec<&'all Manifest> {
        let mut releases: Vec<&Manifest> = Vec::new();
        for origin in self.all().flat_map(Panel::origins) {
            let mut all = source.readable.products.iter().flat_map(|it| &it.manifests);
            let is_new = releases.iter().all(|it| it.id != origin.id);
            releases.extend(all.find(|it| it.id == origin.id).filter(|_| is_new));
        }
        releases
    }

    /// The whole page as a workbook, slides or a PDF. The ledger records a download of each of its releases.
    fn document(&self, context: &PageContext<'_>) -> Result<Made> {
        let (page_request, source) = (context.page_request, context.source);
        let (charts, releases) = (self.all().collect::<Vec<_>>(), self.releases(source));
        for release in releases.iter().filter(|_| source.is_recorded) {
            page_request.portal.service.run().download_rows(&source.partner, &release.id)?;
        }
        let mut page = self.page(context).values;
        page["annex"] = annex::facts(context, &releases)?;
        let document = Document::of(page_request, &page, &charts)?;
        let (ending, media_type, content) = if !page_request.field("slides").is_empty() {
            ("pptx", slides::MEDIA_TYPE, slides::write(page_request, &document)?)
        } else if !page_request.field("pdf").is_empty() {
            ("pdf", pdf::MEDIA_TYPE, pdf::write(page_request, &document)?)
        } else {
            (
                "xlsx",
                formats::Kind::Xlsx.media_type(),
                workbook::write(page_request, &document, &charts)?,
            )
        };
        let period = self
            .panels
            .first()
            .and_then(|panel| panel.period.as_ref())
            .map(|period| period.code.as_str());
        let name = document
            .file_name(period.or(page["page"]["month"].as_str()).unwrap_or_default(), ending);
        Ok(Made::File { name, media_type, content })
    }

    /// A name on the page that its PDF could not print.
    fn unprintable(&self, page_request: &PageRequest) -> Result<Option<String>> {
        let labels = self.all().flat_map(|panel| {
            panel.series.iter().filter_map(|series| series.about.as_ref()).chain(&panel.rows)
        });
        let names =
            labels.flat_map(Label::links).map(|label| label.name.as_ref().unwrap_or(&label.code));
        let (brand, font) = (brand::of(page_request), pdf::Font::new()?);
        let mut names = brand.iter().map(|brand| &brand.name).chain(names);
        Ok(names.find(|name| !font.prints(name)).cloned())
    }

    /// The territories whose figures it shows, each once.
    fn territories(&self) -> Vec<&Label> {
        let labels = self.all().flat_map(|panel| {
            panel.series.iter().filter_map(|series| series.about.as_ref()).chain(&panel.rows)
        });
        let by_code: BTreeMap<&str, &Label> = labels
            .filter(|label| label.key == Label::TERRITORY)
            .map(|label| (label.code.as_str(), label))
            .collect();
        by_code.into_values().collect()
    }

    pub fn page(&self, context: &PageContext<'_>) -> Page {
        let (page_request, source) = (context.page_request, context.source);
        let releases = self.releases(source);
        let first = self.all().flat_map(Panel::origins).next();
        let month = first.map(|it| it.month.as_str());
        // What happened to the months from that of the answer up to the one that was asked for.
        let answered = month.filter(|_| !self.figures.is_empty());
        let notices = source.notices.iter().filter(|it| {
            answered.is_none_or(|own| own <= it.period.as_str())
                && context.month.as_ref().is_none_or(|own| it.period <= *own)
        });
        let used = |product: &str| releases.iter().any(|it| it.product == product);
        let products =
            source.readable.products.iter().filter(|it| releases.is_empty() || used(it.product));
        let months: BTreeSet<&str> =
            products.flat_map(|it| &it.manifests).map(|it| it.period.as_str()).collect();
        let sources = releases
            .iter()
            .map(|it| json!({ "product": it.product, "month": it.period, "id": it.id, "days": shown::days(it) }));
        // What the page chose by itself, and its files must be told.
        let implied = self.values["implied"].as_str().unwrap_or_default();
        let page = json!({
            "month": month, "asked": context.month, "months": months.iter().rev().collect::<Vec<_>>(),
            "whom": first.and_then(|it| it.whom), "notes": self.notes(&releases),
            "sources": sources.collect::<Vec<_>>(), "notices": notices.collect::<Vec<_>>(),
            "release": releases.first().map(|it| shown::release(page_request, &source.partner, it)),
            "citations": releases.iter().map(|it| workbook::citation(page_request, it)).collect::<Vec<_>>(),
            "coming": releases.first().and_then(|release| Coming::of(context, &release.product)), "territories": self.territories(),
            "measures": self.all().map(|panel| panel.defined_by).filter(|name| !name.is_empty()).collect::<BTreeSet<_>>(),
            "is_authority": source.partner.authority.is_some(),
            "shows_releases": page_request.login.as_ref().is_some_and(|login| login.user.role != access::Role::Buyer),
            "csv": format!("{}{}{implied}csv=", page_request.address, if page_request.address.contains('?') { '&' } else { '?' }),
        });
        let (Self { template, figures, panels, .. }, mut values) = (self, self.values.clone());
        (values["page"], values["numbers"], values["panels"]) =
            (page, json!(figures), json!(panels));
        Page::new(template, values)
    }

    /// The texts of the caveats that apply to anything on the page.
    fn notes(&self, releases: &[&Manifest]) -> Vec<&'static str> {
        let cells = || self.all().flat_map(|it| &it.series).flat_map(|it| &it.cells);
        let counts = |whom| self.all().flat_map(Panel::origins).any(|it| it.whom == Some(whom));
        let measures = |what| releases.iter().any(|it| it.snapshot.contains(what));
        let notes = [
            ("phones", self.all().any(|it| it.words == "phones")),
            ("visitors", self.all().any(|it| it.words == "non_residents")),
            ("range", cells().any(|it| it.value.is_some())),
            ("at_least", cells().any(|cell| cell.value.is_some() && cell.ends().1.is_none())),
            ("inferred", measures("stays")),
            ("web", measures("web")),
            ("consent", counts("population_web")),
            (
                if self.all().any(|it| it.measure == "visitor_share") {
                    "visitor_index"
                } else {
                    "index"
                },
                cells().any(|it| it.index.is_some())
                    || self.all().any(|panel| panel.expressed_as == "index"),
            ),
            ("gender", self.all().any(|it| it.by == "gender_plus")),
            ("hidden", cells().any(|it| it.value.is_none() && it.status != MISSING)),
            ("outage", cells().any(|it| it.outage.is_some())),
            ("near_threshold", cells().any(|it| it.status == "near_threshold")),
        ];
        notes.into_iter().filter(|it| it.1).map(|it| it.0).collect()
    }
}
