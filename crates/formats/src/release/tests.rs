//! A release is one table in every form: each cell of each file says what `data.csv` says.

use std::io::Cursor;

use calamine::{Data, Reader, Xlsx};
use serde_json::Value as Json;

use super::*;

const WEB: &str = "level,site,age_band,people,people_lo,people_hi,reach_of,reach,reach_lo,reach_hi,composition_of,\
composition,composition_lo,composition_hi,index,index_lo,index_hi,status
site_age,a.example,18-24,1234,1200,1268,50000,0.02468,0.02400,0.02536,9000,0.13711,0.13300,0.14122,104.3,101.2,107.4,A
site_age,a.example,25-34,[c],[c],[c],[c],[c],[c],[c],[c],[c],[c],[c],[c],[c],[c],[c]
site_age,b.example,18-24,310,280,351,[c],[c],[c],[c],[c],[c],[c],[c],[c],[c],[c],near_threshold
site_age,b.example,25-34,7000,6966,7034,50000,0.14000,0.13932,0.14068,[c],[c],[c],[c],[c],[c],[c],A
";

const PRESENCE: &str = "level,present_in,hour,day_type,people,people_lo,people_hi,status
district_hour_day_type,AB10,8,weekday,900,800,1000,A
district_hour_day_type,AB10,8,weekend,[x],[x],[x],[x]
district_hour_day_type,AB10,9,weekday,[c],[c],[c],[c]
district_hour_day_type,AB10,9,weekend,[x],[x],[x],[x]
";

/// The release whose `data.csv` this is.
fn release(product: &str, snapshot: &str, data: &str) -> (tempfile::TempDir, Publication) {
    let folder = tempfile::tempdir().unwrap();
    for name in ["data.csv-metadata.json", "data.parquet", "manifest.json", "report.html"] {
        std::fs::write(folder.path().join(name), "{}").unwrap();
    }
    std::fs::write(folder.path().join("data.csv"), data).unwrap();
    let manifest = serde_json::json!({
        "id": format!("{product}-2026-10-c0"), "product": product, "period": "2026-10", "snapshot": snapshot,
        "unit": "person-month", "floor": 50, "rho": "0.01", "delta": "1e-12", "epsilon": 0.9, "epsilon_delta": 1e-9,
        "marginals": [], "cells_released": 3, "cells_in_code_list": 4, "plan_hash": "1", "policy_hash": "2",
        "code_hash": "3", "ledger_entry": "c0", "created": "2026-11-01T09:00:00Z", "files": {},
    });
    let manifest = serde_json::from_value(manifest).unwrap();
    let sheet = Sheet::from_csv(data.as_bytes()).unwrap();
    assert_eq!(
        String::from_utf8(sheet.to_csv().unwrap()).unwrap(),
        data,
        "it is read as it was written"
    );
    let publication = Publication {
        path: folder.path().to_owned(),
        manifest,
        sheet,
        metrics: publication::Metrics::default(),
    };
    (folder, publication)
}

/// A number in a form that all formats can be compared in, or the marker in its place.
fn plain(text: &str) -> String {
    text.parse::<f64>().map_or_else(|_| text.to_owned(), |it| it.to_string())
}

/// The measures of each row of `data.csv`, after `level` and so many keys.
fn written(data: &str, keys: usize) -> Vec<Vec<String>> {
    let mut rows = csv::Reader::from_reader(data.as_bytes());
    let measures = |row: csv::StringRecord| -> Vec<String> {
        row.iter().skip(1 + keys).take(row.len() - keys - 2).map(plain).collect()
    };
    rows.records().map(|it| measures(it.unwrap())).collect()
}

fn check(product: &str, snapshot: &str, data: &str, keys: usize) {
    let (_folder, publication) = release(product, snapshot, data);
    let licence = Licence { name: "CC BY 4.0".to_owned(), url: "https://example.org".to_owned() };
    let geography = Arc::clone(Geography::built_in());
    let about = About { publisher: "North", summary: "Who was there." };
    let files = files(&publication, about, licence, geography).unwrap();
    let bytes = |end: &str| &files.iter().find(|it| it.path.ends_with(end)).unwrap().bytes;
    let expected = written(data, keys);
    let width = expected[0].len();

    let mut book: Xlsx<_> =
        calamine::open_workbook_from_rs(Cursor::new(bytes("data.xlsx").clone())).unwrap();
    let name = book.sheet_names().pop().unwrap();
    let range = book.worksheet_range(&name).unwrap();
    let text = |it: &Data| plain(&it.to_string());
    let rows: Vec<Vec<String>> = range
        .rows()
        .skip(range.height() - expected.len())
        .map(|row| row[row.len() - 1 - width..row.len() - 1].iter().map(text).collect())
        .collect();
    assert_eq!(rows, expected, "XLSX");

    let level = data.lines().nth(1).unwrap().split(',').next().unwrap();
    let dataset: Json = serde_json::from_slice(bytes(&format!("json-stat/{level}.json"))).unwrap();
    let value = |at: usize| match &dataset["value"][at] {
        Json::Null => dataset["status"][at.to_string()].as_str().unwrap().to_owned(),
        number => plain(&number.to_string()),
    };
    let all: Vec<String> = (0..width * expected.len()).map(value).collect();
    assert_eq!(all, expected.concat(), "JSON-stat");

    let mut sdmx = csv::Reader::from_reader(bytes(&format!("sdmx/{level}.csv")).as_slice());
    let observed = |row: csv::StringRecord| {
        let [value, status] = [3, 2].map(|back| row[row.len() - back].to_owned());
        match (value.as_str(), status.as_str()) {
            ("NaN", "Q") => "[c]".to_owned(),
            ("NaN", "L") => "[x]".to_owned(),
            (value, _) => plain(value),
        }
    };
    let all: Vec<String> = sdmx.records().map(|it| observed(it.unwrap())).collect();
    assert_eq!(all, expected.concat(), "SDMX");
    if snapshot != "people" {
        for file in ["data.xlsx", "dcat.jsonld", "datapackage.json", "dp_registry.yaml"] {
            // A workbook is packed: its titles are looked at below.
            let text = String::from_utf8_lossy(bytes(file)).into_owned();
            assert!(file == "data.xlsx" || text.contains("3 of 31 days"), "{file}: {text}");
        }
        assert!(range.rows().next().unwrap()[0].to_string().contains("3 of 31 days"));
    }
}

#[test]
fn every_form_of_a_release_says_what_data_csv_says_cell_by_cell() {
    check("web_audience", "web 5-7", WEB, 2);
    check("presence", "presence 5-7", PRESENCE, 3);
}

#[test]
fn trips_are_also_written_in_the_columns_of_the_spanish_ministry() {
    let data = "level,origin_lad,destination_lad,daypart,origin_activity,people,people_lo,people_hi,rows,rows_lo,rows_hi,status
flow,E08000003,E08000006,06-10,work,900,800,1000,4000,3500,4600,A
flow,E08000006,E08000003,06-10,work,[c],[c],[c],[c],[c],[c],[c]
outflow,E08000003,all,06-10,all,900,800,1000,4000,3500,4600,A
";
    let file = crate::spain::viajes(
        &release("trips", "stays 1", data).1,
        None,
        &ReleaseEstimates::default(),
    )
    .unwrap()
    .unwrap();
    let text = String::from_utf8(file.bytes).unwrap();
    let lines: Vec<&str> = text.lines().collect();
    assert!(
        lines[0].starts_with("fecha|periodo|origen|destino|")
            && lines[0].contains("|viajes|viajes_km|level|")
    );
    let row = "202610|06-10|E08000003|E08000006|NA|trabajo_estudio|NA|NA|NA|NA|NA|NA|NA|4000|NA|flow|900|800|1000|3500|4600|NA|NA|A";
    assert_eq!(lines[1..], [row]);
    assert!(
        crate::spain::viajes(
            &release("presence", "presence 1", PRESENCE).1,
            None,
            &ReleaseEstimates::default()
        )
        .unwrap()
        .is_none()
    );
}

/// One pair is not listed, one is hidden, and one has people and no trips.
const FLOWS: &str = "level,origin_lad,destination_lad,daypart,people,people_lo,people_hi,rows,rows_lo,rows_hi,status
flow,E08000003,E08000003,07-10,900,800,1000,4000,3900,4100,A
flow,E08000003,E08000006,07-10,300,200,400,1200,1100,1300,A
flow,E08000006,E08000003,07-10,[c],[c],[c],[c],[c],[c],[c]
flow,E08000006,E08000003,16-19,200,150,250,[c],[c],[c],A
outflow,E08000003,all,07-10,1300,1200,1400,5300,5200,5400,A
";

#[test]
fn a_matrix_has_the_published_pairs_with_their_names_and_no_zero() {
    let (folder, publication) = release("trips", "stays 1-7", FLOWS);
    let licence = Licence { name: "CC BY 4.0".to_owned(), url: "https://example.org".to_owned() };
    let about = About { publisher: "North", summary: "Who went where." };
    let files =
        matrices(&publication, about, (licence, Arc::clone(Geography::built_in()))).unwrap();
    let bytes = |path: &str| files.iter().find(|it| it.path == path).unwrap().bytes.clone();
    let expected = "origin_lad,destination_lad,E08000003,E08000006\ncode,name,Manchester,Salford\n\
                    E08000003,Manchester,4000,1200\nE08000006,Salford,[c],[c]\n";
    assert_eq!(String::from_utf8(bytes("flows/flow/trips_07_10.csv")).unwrap(), expected);
    assert_eq!(files.len(), 7, "{files:?}");
    let mut book = Xlsx::new(Cursor::new(bytes("flows/flow.xlsx"))).unwrap();
    let sheet = book.worksheet_range("trips_07_10").unwrap();
    let line = |row: &[Data]| row.iter().map(Data::to_string).collect::<Vec<_>>().join(",") + "\n";
    assert_eq!(sheet.rows().map(line).collect::<String>(), expected);

    let Some(python) = testkit::python() else { return };
    let path = folder.path().join("flow.omx");
    std::fs::write(&path, bytes("flows/flow.omx")).unwrap();
    let script = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/outside/matrices.py");
    let run = std::process::Command::new(python).args(["-B", script]).arg(path).output().unwrap();
    assert!(run.status.success(), "{}", String::from_utf8_lossy(&run.stderr));
    let matrices = serde_json::json!({
        "trips_07_10": [[4000, 1200], [null, null]], "trips_16_19": [[null, null], [null, null]],
        "people_07_10": [[900, 300], [null, null]], "people_16_19": [[null, null], [200, null]],
    });
    let found: Json = serde_json::from_slice(&run.stdout).unwrap();
    assert_eq!(found, serde_json::json!([matrices, ["Manchester", "Salford"]]));
}
