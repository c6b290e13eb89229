//! `data.csv-metadata.json`: the table described for programs (W3C CSV on the Web, 2015).

use publication::{ALL, BIAS, HIDDEN, MISSING, Manifest, Measure, OTHER, PLACE_ERROR, Sheet};
use serde_json::{Value, json};

/// The note on every file that a spreadsheet opens.
const GUARDED: &str = "Texts that a spreadsheet would read as a formula begin with an apostrophe.";

/// The metadata of `data.csv`.
pub(super) fn metadata(sheet: &Sheet, manifest: &Manifest) -> Value {
    let mark = if manifest.synthetic { " (synthetic people)" } else { "" };
    let days = manifest.days().map_or_default(|it| format!(", {it}"));
    let levels = manifest.level_names();
    let columns: Vec<Value> = sheet.header().iter().map(|name| column(&levels.own(name))).collect();
    json!({
        "@context": "http://www.w3.org/ns/csvw",
        "url": "data.csv",
        "dc:title": format!("{} {}{days}{mark}", manifest.product, manifest.period),
        "dc:identifier": manifest.id,
        "dc:description": format!(
            "Every published cell contains {} people or more, with noise. {HIDDEN} is a cell that is not published, \
             {MISSING} a cell without loaded data, {ALL} a dimension that the table does not use. {GUARDED}{}{}",
            manifest.floor,
            manifest.covers().map_or_default(|it| format!(" {it}")),
            manifest.caveat().map_or_default(|it| format!(" {it}"))
        ),
        "tableSchema": { "columns": columns }
    })
}

fn column(name: &str) -> Value {
    let told = name.strip_suffix("_lo").or_else(|| name.strip_suffix("_hi")).unwrap_or(name);
    let told = told.strip_suffix("_range").unwrap_or(told);
    let (datatype, marks) = match told {
        publication::OUTAGE => ("number", &[HIDDEN, MISSING][..]),
        "hour" => ("integer", &[ALL, OTHER][..]),
        "people" | "reach_of" | "composition_of" => ("integer", &[HIDDEN, MISSING][..]),
        "reach" | "composition" | "index" | BIAS | PLACE_ERROR => {
            ("number", &[HIDDEN, MISSING][..])
        }
        _ if Measure::ALL.iter().any(|it| it.name() == told) => ("integer", &[HIDDEN, MISSING][..]),
        _ => return json!({ "name": name, "titles": name, "datatype": "string" }),
    };
    json!({ "name": name, "titles": name, "datatype": datatype, "null": marks })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_described_as_numbers_and_marks_as_none() {
        for (names, datatype) in [
            (
                &["people", "people_lo", "average_day", "average_day_hi", "reach_of", "hour"][..],
                "integer",
            ),
            (&["reach", "composition_lo", "index_hi", "bias", "place_error"], "number"),
            (&["level", "site", "present_in", "status"], "string"),
        ] {
            for name in names {
                let own = column(name);
                assert_eq!(own["datatype"], datatype, "{name}");
                assert_eq!(own.get("null").is_some(), datatype != "string", "{name}");
            }
        }
    }
}
