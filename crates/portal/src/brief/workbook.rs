//! A page's charts as one workbook, under the reader's brand if it has one.
//!
//! Guarantee: a sheet has the numbers of its chart's CSV file and no others, below the citation of their releases.

use std::collections::BTreeMap;

use error::{Code, Error, Result};
use formats::{BriefSheet, BriefWorkbook};
use publication::Manifest;
use publication::dimension::Dimension;
use serde_json::Value;

use super::panel::Panel;
use crate::pages::resale::brand;
use crate::visit::Visit;

/// The workbook of some charts from these releases, with the texts of these caveats.
///
/// # Errors
/// A fault when it cannot be written.
pub fn write(
    visit: &Visit,
    charts: &[&Panel],
    releases: &[&Manifest],
    notes: &[&str],
) -> Result<Vec<u8>> {
    let (run, word) =
        (visit.portal.service.run(), |key: &str| visit.language.word("workbook", key));
    let mut book = BriefWorkbook::default();
    book.title = subjects(charts).unwrap_or_else(|| run.instance.config.name.clone());
    (book.brand, book.created) = (brand::of(visit), visit.now());
    book.cover.extend(releases.iter().map(|it| (word("cite"), citation(visit, it))));
    let licence = visit.agreement().and_then(|it| it.terms.licence);
    book.cover.extend(licence.map(|it| (word("licence"), format!("{} ({})", it.name, it.url))));
    let floor = run.policy.floor.people().to_string();
    let notes = notes.iter().map(|it| visit.language.word("note", it).replace("{floor}", &floor));
    book.cover.extend(notes.chain([word("columns")]).map(|it| (word("note"), it)));
    for chart in charts.iter().filter(|it| !it.rows.is_empty()) {
        let mut sheet = sheet(visit, chart, &chart.csv()?)
            .map_err(|cause| Error::fault_from(Code::F20, cause))?;
        let own = releases.iter().filter(|release| chart.origins().any(|it| it.id == release.id));
        sheet.citation = own.map(|it| citation(visit, it)).collect::<Vec<_>>().join(" ");
        book.sheets.extend((!sheet.rows.is_empty()).then_some(sheet));
    }
    book.to_xlsx().map_err(|cause| Error::fault_from(Code::F13, cause))
}

/// How a release is cited, with the operator as its author whoever hands it on.
pub fn citation(visit: &Visit, release: &Manifest) -> String {
    let language = visit.language;
    let values = [
        ("{year}", release.measured_on().get(..4).unwrap_or_default()),
        ("{product}", &language.word("product_name", &release.product)),
        ("{month}", &release.period),
        ("{id}", &release.id),
        ("{operator}", &visit.portal.service.run().instance.config.name),
    ];
    let text = values.iter().fold(language.word("release", "citation"), |text, (name, value)| {
        text.replace(name, value)
    });
    // A twin's tables have no files.
    if release.synthetic || release.files.is_empty() {
        return format!("{text} {}.", language.word("frame", "simulated"));
    }
    text
}

/// The places or sites that the charts are about.
pub fn subjects(charts: &[&Panel]) -> Option<String> {
    let mut names = BTreeMap::new();
    for series in charts.iter().flat_map(|it| &it.series).filter(|it| !it.is_wider) {
        let Some(about) = &series.about else { continue };
        // People know a postcode district by its code, but no hexagon or census area.
        let name = match &about.name {
            Some(name) if about.code.len() > 6 => name.clone(),
            Some(name) => format!("{name} ({})", about.code),
            None => about.code.clone(),
        };
        names.entry(series.subject).or_insert(name);
    }
    names.into_values().reduce(|all, name| format!("{all}, {name}"))
}

fn sheet(visit: &Visit, chart: &Panel, file: &[u8]) -> csv::Result<BriefSheet> {
    let counted = visit
        .language
        .word(if chart.words == "measure" { "counted" } else { chart.words }, chart.measure);
    let known = |section: &str, code: &str| {
        Some(visit.language.word(section, code))
            .filter(|it| *it != code.replace('_', " ") && !it.contains('{'))
    };
    let mut reader = csv::Reader::from_reader(file);
    let columns = reader.headers()?.clone();
    // The figure stands just before its range. Codes come before it, and stay text even if they are digits.
    let figure =
        columns.iter().position(|it| it == "range_low").unwrap_or_default().saturating_sub(1);
    let is_number = |at: usize| {
        (figure..figure + 5).contains(&at) || ["index", "outage"].contains(&&columns[at])
    };
    let head = |(at, name): (usize, &str)| match name {
        _ if at == figure && name.ends_with("_percent") => format!("{counted} (%)"),
        _ if at == figure => counted.clone(),
        _ if name.ends_with("_name") => visit.language.word("workbook", "name"),
        _ => known("workbook", name).unwrap_or_else(|| visit.language.word("key", name)),
    };
    let in_words = |column: &str, code: &str| {
        let words = match column {
            "weekday" => known("weekday", code),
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
    let title = ["ask", "tile", "answer"].into_iter().find_map(|section| known(section, chart.id));
    sheet.title = title.unwrap_or_else(|| counted.clone());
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
