//! A page's charts as one workbook, under the reader's brand if it has one.
//!
//! Guarantee: a sheet has the numbers of its chart's CSV file and no others, below the citation of their releases.

use error::{Code, Error, Result};
use formats::{BriefSheet, BriefWorkbook};
use publication::Manifest;
use publication::dimension::Dimension;
use serde_json::Value;

use super::document::Document;
use super::panel::Panel;
use crate::page_request::PageRequest;
use crate::pages::resale::brand;

/// The workbook of a document, whose sections are these charts.
///
/// # Errors
/// A fault when it cannot be written.
pub fn write(
    page_request: &PageRequest,
    document: &Document,
    charts: &[&Panel],
) -> Result<Vec<u8>> {
    let word = |key: &str| page_request.language.word("workbook", key);
    let mut book = BriefWorkbook::default();
    book.title.clone_from(&document.title);
    (book.brand, book.created) = (brand::of(page_request), page_request.now());
    let parts = [
        ("basis", &document.basis),
        ("finding", &document.findings),
        ("cite", &document.citations),
        ("note", &document.notes),
    ];
    for (heading, texts) in parts {
        book.cover.extend(texts.iter().map(|text| (word(heading), text.clone())));
    }
    book.cover.push((word("note"), word("columns")));
    book.cover.extend(document.annex.iter().map(|[heading, text]| (heading.clone(), text.clone())));
    for (chart, section) in
        charts.iter().zip(&document.sections).filter(|(chart, _)| !chart.rows.is_empty())
    {
        let mut sheet = sheet(page_request, chart, &chart.csv()?)
            .map_err(|cause| Error::fault_from(Code::F20, cause))?;
        (sheet.title, sheet.citation) = (section.title.clone(), section.citations.join(" "));
        book.sheets.extend((!sheet.rows.is_empty()).then_some(sheet));
    }
    book.to_xlsx().map_err(|cause| Error::fault_from(Code::F13, cause))
}

/// How a release is cited, with the operator as its author whoever hands it on.
pub fn citation(page_request: &PageRequest, release: &Manifest) -> String {
    let language = page_request.language;
    let values = [
        ("{year}", release.measured_on().get(..4).unwrap_or_default()),
        ("{product}", &language.word("product_name", &release.product)),
        ("{month}", &release.period),
        ("{id}", &release.id),
        ("{operator}", &page_request.portal.service.run().instance.config.name),
    ];
    let mut text =
        values.iter().fold(language.word("release", "citation"), |text, (name, value)| {
            text.replace(name, value)
        });
    // Every sheet and slide has its citation, and so names its clock.
    if let Some(zone) =
        page_request.portal.gazetteer.clock.as_ref().filter(|_| release.days().is_some())
    {
        text += &format!(" {}", language.word("frame", "clock").replace("{zone}", zone));
    }
    // A twin's tables have no files.
    if release.synthetic || release.files.is_empty() {
        return format!("{text} {}.", language.word("frame", "simulated"));
    }
    text
}

fn sheet(page_request: &PageRequest, chart: &Panel, file: &[u8]) -> csv::Result<BriefSheet> {
    let counted = page_request
        .language
        .word(if chart.words == "measure" { "counted" } else { chart.words }, chart.measure);
    let known = |section: &str, code: &str| {
        Some(page_request.language.word(section, code))
            .filter(|it| *it != code.replace('_', " ") && !it.contains('{'))
    };
    let mut reader = csv::Reader::from_reader(file);
    let columns = reader.headers()?.clone();
    // The figure stands just before its range. Codes come before it, and stay text even if they are digits.
    let figure =
        columns.iter().position(|it| it == "range_low").unwrap_or_default().saturating_sub(1);
    let is_number = |at: usize| {
        (figure..figure + 5).contains(&at)
            || ["index", "outage", "change_percent", "change_low", "change_high", "difference"]
                .contains(&&columns[at])
    };
    let head = |(at, name): (usize, &str)| match name {
        _ if at == figure && !["", "count"].contains(&chart.expressed_as) => {
            format!("{counted}: {}", page_request.language.word("form", chart.expressed_as))
        }
        _ if at == figure && name.ends_with("_percent") => format!("{counted} (%)"),
        _ if at == figure => counted.clone(),
        _ if name.ends_with("_name") => page_request.language.word("workbook", "name"),
        _ => known("workbook", name).unwrap_or_else(|| page_request.language.word("key", name)),
    };
    let in_words = |column: &str, code: &str| {
        let words = match column {
            "weekday" | "direction" | "against" => known(column, code),
            "change" => known("place", code),
            "other_end" | "territory" => None,
            "gender_plus" => known(column, code.trim_end_matches('+')),
            // A place's code may look like another value: M is Manchester.
            _ if Dimension::named(column)
                .is_some_and(|it| it.level().is_some() || it.is_zone()) =>
            {
                None
            }
            _ if column == "status" || column.ends_with("_name") => None,
            _ => known("value", code),
        };
        words.unwrap_or_else(|| code.to_owned())
    };
    let mut sheet = BriefSheet::default();
    sheet.header = columns.iter().enumerate().map(head).collect();
    for record in reader.records() {
        let cell = |(at, text): (usize, &str)| {
            let number = text.parse::<f64>().ok().filter(|_| is_number(at));
            number.map_or_else(|| in_words(&columns[at], text).into(), Value::from)
        };
        sheet.rows.push(record?.iter().enumerate().map(cell).collect());
    }
    Ok(sheet)
}
