//! Files of shapes as editors leave them: read as GDAL reads them, or refused with their cause.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use error::Result;
use ingest::shapes::{Crs, Features, shape};
use reference::Point;
use tempfile::TempDir;

/// Latitude and longitude of the centres of three cities.
const MANCHESTER: (f64, f64) = (53.48, -2.24);
const LEEDS: (f64, f64) = (53.8, -1.55);
const SHEFFIELD: (f64, f64) = (53.38, -1.47);

const RING: &str = "<LinearRing><coordinates>0,0 0,2 2,2 2,0 0,0</coordinates></LinearRing>";

fn file(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/shapes").join(name)
}

/// For each name, which of the points its shape holds.
fn held(path: &Path, points: &[(f64, f64)]) -> Result<BTreeMap<String, Vec<bool>>> {
    let features = Features::read(path, None)?;
    let holds = |(name, parts): (&str, Vec<_>)| {
        let shape = shape(name, parts)?;
        Ok((name.to_owned(), points.iter().map(|it| shape.holds(*it)).collect()))
    };
    features.by("name")?.into_iter().map(holds).collect()
}

/// The error for a copy of the Greek towns in which one file is changed, or missing if it becomes empty.
fn refusal(ending: &str, change: impl Fn(&mut Vec<u8>)) -> String {
    let folder = TempDir::new().unwrap();
    for own in ["shp", "shx", "dbf", "cpg"] {
        let mut bytes = fs::read(file("greek").with_extension(own)).unwrap();
        if own == ending {
            change(&mut bytes);
        }
        if !bytes.is_empty() {
            fs::write(folder.path().join("z").with_extension(own), bytes).unwrap();
        }
    }
    held(&folder.path().join("z.shp"), &[]).unwrap_err().to_string()
}

fn of_kml(text: &str) -> Result<BTreeMap<String, Vec<bool>>> {
    let folder = TempDir::new().unwrap();
    fs::write(folder.path().join("z.kml"), text).unwrap();
    held(&folder.path().join("z.kml"), &[(1.0, 1.0), (3.0, 1.0)])
}

#[test]
fn seeded_shapefiles_and_kml_are_read_as_gdal_reads_them() {
    let Some(python) = testkit::python() else { return };
    let folder = TempDir::new().unwrap();
    let run =
        Command::new(python).arg(file("against_gdal.py")).arg(folder.path()).output().unwrap();
    assert!(run.status.success(), "{}", String::from_utf8_lossy(&run.stderr));
    let all: BTreeMap<String, Vec<(String, Vec<bool>)>> =
        serde_json::from_slice(&run.stdout).unwrap();
    assert_eq!(all.len(), 48);
    let grid: Vec<(f64, f64)> = (0..40).map(|it| (5.25, f64::from(it) + 0.5)).collect();
    for (name, expected) in all {
        let found = held(&folder.path().join(&name), &grid).unwrap();
        assert_eq!(found, expected.into_iter().collect(), "{name}");
    }
}

#[test]
fn projected_files_lie_within_five_metres_of_gdal_or_are_refused_by_name() {
    let Some(python) = testkit::python() else { return };
    let folder = TempDir::new().unwrap();
    let run = Command::new(python).arg(file("projected.py")).arg(folder.path()).output().unwrap();
    assert!(run.status.success(), "{}", String::from_utf8_lossy(&run.stderr));
    let all: BTreeMap<String, Vec<(f64, f64)>> = serde_json::from_slice(&run.stdout).unwrap();
    assert_eq!(all.len(), 72);
    let mut wrong = Vec::new();
    for (name, places) in all {
        match Features::read(&folder.path().join(&name), None) {
            Ok(read) if read.all.len() == places.len() => {
                for (square, place) in read.all.iter().zip(places) {
                    let (lon, lat) = shape("a", [square]).unwrap().middle().unwrap();
                    let off = Point::new(lat, lon).distance_m(Point::new(place.1, place.0));
                    wrong.extend((off > 5.0).then(|| format!("{name}: {off:.1} m")));
                }
            }
            Err(it) if places.is_empty() && it.to_string().contains("the coordinate system `") => {}
            other => wrong.push(format!("{name}: {:?}", other.map(drop))),
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn a_system_is_read_from_its_code_or_its_description() {
    // Caister water tower, in ETRS89 and on the National Grid.
    let tower = Point::new(52.658_007_8, 1.716_074);
    for name in ["EPSG:27700", "27700", "urn:ogc:def:crs:EPSG::27700"] {
        let (lon, lat) = name.parse::<Crs>().unwrap().degrees((651_409.8, 313_177.45)).unwrap();
        assert!(Point::new(lat, lon).distance_m(tower) < 5.0, "{name}: {lat} {lon}");
    }
    for name in ["EPSG:4326", "EPSG:4258", "urn:ogc:def:crs:OGC:1.3:CRS84"] {
        assert!(name.parse::<Crs>().unwrap().is_degrees(), "{name}");
    }
    let deep = "A[".repeat(100_000);
    for (name, told) in [
        ("EPSG:99999", "`EPSG:99999`"),
        ("EPSG:23030", "`EPSG:23030`"),
        ("ESRI:54009", "`ESRI:54009`"),
        ("LOCAL_CS[\"Site grid\",UNIT[\"metre\",1]]", "`Site grid`"),
        (&deep, "`A[A["),
    ] {
        assert!(name.parse::<Crs>().unwrap_err().to_string().contains(told), "{told}");
    }
}

#[test]
fn deleted_records_the_order_of_rings_and_code_pages_change_nothing() {
    let found = |name| held(&file(name), &[MANCHESTER, LEEDS, SHEFFIELD]).unwrap();
    let cities = found("deleted.shp");
    assert_eq!(cities.keys().collect::<Vec<_>>(), ["Manchester", "Sheffield"]);
    assert_eq!(cities["Sheffield"], [false, false, true]);
    assert_eq!(found("rings.shp")["Ring"], [false, true, false]);
    let towns = held(&file("greek.shp"), &[(38.0, 23.7)]).unwrap();
    assert_eq!((towns.len(), &towns["Αθήνα"]), (3, &vec![true]));
}

#[test]
fn files_of_a_shapefile_that_do_not_fit_together_are_refused() {
    for (error, cause) in [
        (refusal("cpg", Vec::clear), "into a .cpg"),
        (refusal("cpg", |it| *it = b"Klingon".into()), "cannot be decoded"),
        (refusal("dbf", |it| it[4] = 2), "3 shapes and the .dbf 2 records"),
        (refusal("dbf", |it| it.truncate(150)), "the .dbf is cut off"),
        (refusal("dbf", |it| it[7] = 100), "more than 1000000 features"),
        (refusal("shp", |it| it.truncate(400)), "the .shp is cut off"),
        (refusal("shp", |it| it[146] = 1), "more than 50000 rings"),
        (refusal("shx", |it| it.truncate(116)), "the .shx is cut off"),
    ] {
        assert!(error.contains("[I90]") && error.contains(cause), "{cause}: {error}");
    }
}

#[test]
fn kml_is_whole_or_refused() {
    let mark = format!(
        "<Placemark><name>a</name><Polygon><outerBoundaryIs>{RING}</outerBoundaryIs></Polygon></Placemark>"
    );
    let whole = format!("<kml><Document>{mark}{mark}</Document></kml>");
    let prefixed = whole.replace('<', "<k:").replace("<k:/", "</k:");
    for text in [&whole, &whole.replace(',', " , "), &prefixed] {
        assert_eq!(of_kml(text).unwrap()["a"], [true, false], "{text}");
    }
    for length in 0..whole.len() {
        assert_eq!(of_kml(&whole[..length]).unwrap_err().code(), "I90", "{length}");
    }
    for (text, cause) in [
        (format!("<kml><Document>{mark}"), "incomplete: <Document> never closes"),
        (format!("<kml>{}{mark}", "<Folder>".repeat(200_000)), "nested more than 100 deep"),
        (whole.replace(' ', ","), "with spaces between corners"),
        (whole.replace("outerB", "innerB"), "one outer boundary"),
    ] {
        let error = of_kml(&text).unwrap_err().to_string();
        assert!(error.contains(cause), "{error}");
    }
}

#[test]
fn deep_curved_and_huge_files_are_refused() {
    let folder = TempDir::new().unwrap();
    let error =
        |name: &str| Features::read(&folder.path().join(name), None).unwrap_err().to_string();
    let collection = [1, 7, 0, 0, 0, 1, 0, 0, 0];
    for (geometry, cause) in [
        (collection.repeat(100_000), "nested more than 100"),
        (vec![1, 10, 0, 0, 0, 0, 0, 0, 0], "curved"),
    ] {
        let path = folder.path().join("z.gpkg");
        drop(fs::remove_file(&path));
        let base = rusqlite::Connection::open(path).unwrap();
        base.execute_batch(
            "CREATE TABLE gpkg_geometry_columns AS SELECT 'z' table_name, 'g' column_name",
        )
        .unwrap();
        let blob = [b"GP\0\x01\0\0\0\0", &geometry[..]].concat();
        base.execute("CREATE TABLE z AS SELECT ?1 g", [blob]).unwrap();
        assert!(error("z.gpkg").contains(cause), "{}", error("z.gpkg"));
    }
    fs::write(folder.path().join("z.json"), "{\"geometries\":[".repeat(100_000)).unwrap();
    assert!(error("z.json").contains("nested more than 128"));
    let pasted = Features::of_text(&"{\"geometries\":[".repeat(100_000));
    assert!(pasted.unwrap_err().to_string().contains("nested more than 128"));
    fs::File::create(folder.path().join("z.kml")).unwrap().set_len(1_000_000_001).unwrap();
    assert!(error("z.kml").contains("larger than 1 GB"));
}

#[test]
fn another_program_fills_features_through_geozero() {
    use geozero::GeozeroDatasource;

    let text = r#"{"type": "Feature", "properties": {"name": "square"},
        "geometry": {"type": "Polygon", "coordinates": [[[0, 0], [2, 0], [2, 2], [0, 2], [0, 0]]]}}"#;
    let mut features = Features::default();
    geozero::geojson::GeoJson(text).process(&mut features).unwrap();
    let square = shape("square", features.by("name").unwrap()["square"].clone()).unwrap();
    assert!(square.holds((1.0, 1.0)) && !square.holds((1.0, 3.0)));
}
