//! A page's charts as PowerPoint slides (ECMA-376), under the reader's brand if it has one.
//!
//! `slides.html` lays out the page's [`Document`]. It writes all parts of the file in a row, each after a mark with its
//! name. Templates escape `<`, so no name of a place or a brand can forge a mark.
//! Guarantee: slides have numbers of the page and no others, and each names its releases.

use error::{Code, Error, Result};
use formats::logo_media_type;
use serde_json::{Value, json};

use super::document::{Document, Row, Section};
use crate::archive::zipped;
use crate::pages::resale::brand;
use crate::visit::Visit;

pub const MEDIA_TYPE: &str =
    "application/vnd.openxmlformats-officedocument.presentationml.presentation";

const DECLARATION: &str = r#"<?xml version="1.0" encoding="UTF-8" standalone="yes"?>"#;

/// The rows of one slide's table, and the series beside each other.
const ROWS: usize = 10;
const SERIES: usize = 5;

/// The slides of a section. A chart over time has all its rows, and the table of its changes follows it.
fn slides_of(section: &Section) -> Vec<Value> {
    let all: Vec<usize> = (0..section.heads.len().saturating_sub(1)).collect();
    let slide = |rows: &[Row], series: &[usize], has_chart: bool, has_table: bool| {
        json!({
            "title": section.title, "finding": section.finding, "scope": section.scope, "heads": section.heads, "rows": rows,
            "citations": section.citations, "series": series, "has_chart": has_chart, "has_table": has_table, "axis_end": section.axis_end(),
        })
    };
    let mut slides =
        Vec::from_iter(section.is_of_time.then(|| slide(&section.rows, &all, true, false)));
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
pub fn write(visit: &Visit, document: &Document) -> Result<Vec<u8>> {
    let brand = brand::of(visit).unwrap_or_default();
    let ending =
        brand.logo.as_deref().and_then(logo_media_type).and_then(|it| it.strip_prefix("image/"));
    let frame = json!({
        "brand": brand.name,
        "slides": document.sections.iter().filter(|section| !section.rows.is_empty()).flat_map(slides_of).collect::<Vec<_>>(),
        "logo": ending.map(|ending| json!({ "ending": ending, "aspect_ratio": brand.logo_aspect_ratio() })),
    });
    let text = visit.language.render("slides.html", &frame, &json!(document))?;
    let parts = text.split("<?part ").filter_map(|part| part.split_once("?>"));
    let parts =
        parts.map(|(name, xml)| (name.to_owned(), format!("{DECLARATION}{xml}").into_bytes()));
    let logo = ending.map(|ending| format!("ppt/media/logo.{ending}")).zip(brand.logo);
    zipped(parts.chain(logo).map(Ok)).map_err(|cause| Error::fault_from(Code::F13, cause))
}
