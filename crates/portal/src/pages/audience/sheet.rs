//! All rows of an audience's page as a CSV file, which says whom and what it counts.

use axum::response::Response;
use error::{Code, Error};
use reference::for_sheet;
use serde_json::Value;

use super::Row;
use crate::brief::{Form, Label, Panel, Series};
use crate::page::{Answer, CSV, attachment};
use crate::page_request::PageRequest;

/// The column of each figure, and its decimals.
const FIGURES: [(&str, usize); 5] = [
    ("people", 0),
    ("reach_percent", 1),
    ("index", 0),
    ("minutes_per_user", 1),
    ("visits_per_user", 1),
];

/// `page` has the values that the template would get.
pub fn download(page_request: &PageRequest, page: &Value, rows: &[Row]) -> Answer<Response> {
    let file = written(page, rows).map_err(|cause| Error::fault_from(Code::F20, cause))?;
    Ok(attachment(
        "audience.csv",
        CSV,
        page_request.portal.service.delivered(&page_request.reader()?, file)?,
    ))
}

fn written(page: &Value, rows: &[Row]) -> csv::Result<Vec<u8>> {
    let text = |path: &str, usual: &str| {
        page.pointer(path).and_then(Value::as_str).unwrap_or(usual).to_owned()
    };
    let list = |path: &str| page.pointer(path).and_then(Value::as_array).into_iter().flatten();
    let ages: Vec<&str> = list("/target/ages").filter_map(Value::as_str).collect();
    let question = (page["is_answered"] == true).then_some("question");
    let sources: Vec<&str> = question
        .into_iter()
        .chain(list("/page/sources").filter_map(|it| it["id"].as_str()))
        .collect();
    let (names, shared): (Vec<&str>, Vec<String>) = [
        ("month", text("/page/month", "")),
        ("age_bands", if ages.is_empty() { "all".to_owned() } else { ages.join(" ") }),
        ("gender", text("/target/gender", "all")),
        ("home", text("/target/home/code", "all")),
        ("counts", text("/page/whom", "customers").replace("_web", "")),
        (
            "time_spent_by",
            if page["has_own_time"] == true { "this audience" } else { "all users" }.to_owned(),
        ),
        ("sources", sources.join(" ")),
    ]
    .into_iter()
    .unzip();
    let mut writer = csv::Writer::from_writer(Vec::new());
    let figures = FIGURES
        .iter()
        .flat_map(|(name, _)| ["", "_low", "_high"].map(|end| format!("{name}{end}")));
    let head =
        [text("/by", ""), "name".to_owned(), "in_category".to_owned()].into_iter().chain(figures);
    writer.write_record(head.chain(names.into_iter().map(str::to_owned)))?;
    for row in rows {
        let mut line = vec![row.code.clone(), row.name.clone(), row.category.clone()];
        for (cell, (_, decimals)) in
            [&row.people, &row.reach, &row.index, &row.minutes, &row.visits]
                .into_iter()
                .zip(FIGURES)
        {
            let numbers = cell.as_ref().map_or([None; 3], |it| {
                let (least, most) = it.ends();
                [it.value, Some(least), most]
            });
            line.extend(numbers.map(|it| it.map_or_default(|it| format!("{it:.decimals$}"))));
        }
        writer.write_record(line.iter().chain(&shared).map(|it| for_sheet(it).into_owned()))?;
    }
    Ok(writer.into_inner().map_err(csv::IntoInnerError::into_error)?)
}

/// A panel for each figure that any row has, for a workbook, slides or a PDF. `sources` name the releases.
pub fn panels(sources: &[Panel], rows: &[Row]) -> Vec<Panel> {
    let mut origins: Vec<_> = sources.iter().flat_map(Panel::origins).cloned().collect();
    let also_from = origins.split_off(origins.len().min(1));
    let measures = [
        ("audience", "count"),
        ("reach", "count"),
        ("audience", "index"),
        ("minutes_per_user", "count"),
        ("visits_per_user", "count"),
    ];
    let panel = |(position, (measure, expressed_as)): (usize, (&'static str, &'static str))| {
        let by = if rows.iter().all(|row| row.category.is_empty()) { "category" } else { "site" };
        let figure = |row: &Row| {
            [&row.people, &row.reach, &row.index, &row.minutes, &row.visits][position].clone()
        };
        let (rows, cells) =
            rows.iter().filter_map(|row| Some((Label::plain(by, &row.code), figure(row)?))).unzip();
        Panel {
            id: measure,
            form: Form::Ranked,
            by,
            measure,
            defined_by: measure,
            words: "estimate",
            expressed_as,
            rows,
            series: vec![Series { origins: origins.clone(), cells, ..Series::default() }],
            also_from: also_from.clone(),
            ..Panel::default()
        }
    };
    measures.into_iter().enumerate().map(panel).filter(|panel| !panel.rows.is_empty()).collect()
}
