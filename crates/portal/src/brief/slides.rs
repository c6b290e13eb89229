//! A page's charts as PowerPoint slides (ECMA-376), under the reader's brand if it has one.
//!
//! `slides.html` lays out the page's [`Document`]. It writes all parts of the file in a row, each after a mark with its
//! name. Templates escape `<`, so no name of a place or a brand can forge a mark.
//! Guarantee: slides have numbers of the page and no others, and each names its releases.

mod chart_data;

use error::{Code, Error, Result};
use formats::{chart_data_xlsx, logo_media_type};
use serde::Serialize;
use serde_json::json;

use self::chart_data::ChartData;
use super::document::{Document, Row, Scale, Section};
use crate::archive::zipped;
use crate::map::drawing::Drawing;
use crate::page_request::PageRequest;
use crate::pages::resale::brand;

pub const MEDIA_TYPE: &str =
    "application/vnd.openxmlformats-officedocument.presentationml.presentation";

const DECLARATION: &str = r#"<?xml version="1.0" encoding="UTF-8" standalone="yes"?>"#;

/// The rows of one slide's table, and the series beside each other.
const ROWS: usize = 10;
const SERIES: usize = 5;

/// One slide of a section, with a chart, a table, both of them, or a map.
#[derive(Serialize)]
struct Slide<'section> {
    title: &'section str,
    finding: &'section str,
    scope: &'section str,
    heads: &'section [String],
    citations: &'section [String],
    rows: &'section [Row],
    series: Vec<usize>,
    has_table: bool,
    chart: Option<ChartData>,
    scale: Scale,
    map: Option<&'section Drawing>,
    legend: Vec<(&'static str, &'section str)>,
    credit: &'section str,
}

/// The slides of a section. A chart over time has all its rows, and the table of its changes follows it.
fn slides_of<'section>(section: &'section Section) -> Vec<Slide<'section>> {
    let all: Vec<usize> = (0..section.heads.len().saturating_sub(1)).collect();
    let slide = |rows: &'section [Row], series: &[usize], has_chart: bool, has_table: bool| Slide {
        title: &section.title,
        finding: &section.finding,
        scope: &section.scope,
        heads: &section.heads,
        citations: &section.citations,
        rows,
        series: series.to_vec(),
        has_table,
        chart: has_chart.then(|| ChartData::of(section, rows, series, has_table)),
        scale: section.scale(),
        map: None,
        legend: section.coloured_legend(),
        credit: &section.credit,
    };
    let map =
        section.map.as_ref().map(|map| Slide { map: Some(map), ..slide(&[], &[], false, false) });
    let mut slides = Vec::from_iter(map);
    slides.extend(section.is_of_time.then(|| slide(&section.rows, &all, true, false)));
    let has_changes =
        section.rows.iter().flat_map(|row| &row.cells).any(|cell| !cell.comparison.is_null());
    if !section.is_of_time || has_changes {
        let has_chart = !section.is_of_time && all.len() <= if has_changes { 1 } else { 2 };
        // Longer texts take two lines.
        let rows = if has_changes || all.len() > 1 { ROWS - 3 } else { ROWS };
        for series in all.chunks(SERIES) {
            slides
                .extend(section.rows.chunks(rows).map(|rows| slide(rows, series, has_chart, true)));
        }
    }
    slides
}

/// # Errors
/// A fault when they cannot be written.
pub fn write(page_request: &PageRequest, document: &Document) -> Result<Vec<u8>> {
    let brand = brand::of(page_request).unwrap_or_default();
    let ending =
        brand.logo.as_deref().and_then(logo_media_type).and_then(|it| it.strip_prefix("image/"));
    let sections = document.sections.iter().filter(|section| section.has_content());
    let slides: Vec<Slide<'_>> = sections.flat_map(slides_of).collect();
    let mut workbooks = Vec::new();
    for (position, slide) in slides.iter().enumerate() {
        let Some(chart) = &slide.chart else { continue };
        let workbook =
            chart_data_xlsx(&chart.sheet()).map_err(|cause| Error::fault_from(Code::F13, cause))?;
        workbooks.push((format!("ppt/embeddings/data{position}.xlsx"), workbook));
    }
    let frame = json!({
        "brand": brand.name,
        "slides": slides,
        "logo": ending.map(|ending| json!({ "ending": ending, "aspect_ratio": brand.logo_aspect_ratio() })),
    });
    let text = page_request.language.render("slides.html", &frame, &json!(document))?;
    let parts = text.split("<?part ").filter_map(|part| part.split_once("?>"));
    let parts =
        parts.map(|(name, xml)| (name.to_owned(), format!("{DECLARATION}{xml}").into_bytes()));
    let logo = ending.map(|ending| format!("ppt/media/logo.{ending}")).zip(brand.logo);
    zipped(parts.chain(logo).chain(workbooks).map(Ok))
        .map_err(|cause| Error::fault_from(Code::F13, cause))
}
