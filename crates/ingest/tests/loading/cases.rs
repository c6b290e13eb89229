//! Inputs that failed for users of the loader: each folder of `tests/cases` has 40 customers.

use std::fs;
use std::path::{Path, PathBuf};

use error::{Code, Result};
use ingest::IngestReport;

use super::fixture::World;

fn folder(case: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/cases").join(case)
}

/// Loads a case: its mappings added to those of a new instance, and its files.
fn load_into(world: &World, case: &str) -> Result<IngestReport> {
    copy(&folder(case).join("mapping"), &world.instance.mapping_dir());
    copy(&folder(case).join("src"), &world.raw);
    world.ingest_from(std::slice::from_ref(&world.raw))
}

fn load(case: &str) -> Result<IngestReport> {
    let mut world = World::new();
    world.instance.config.memory = 2_000_000_000;
    load_into(&world, case)
}

/// Copies a folder, as written now.
fn copy(from: &Path, to: &Path) {
    fs::create_dir_all(to).unwrap();
    for entry in fs::read_dir(from).unwrap().map(std::result::Result::unwrap) {
        let (path, to) = (entry.path(), to.join(entry.file_name()));
        if path.is_dir() {
            copy(&path, &to);
        } else {
            fs::write(to, fs::read(path).unwrap()).unwrap();
        }
    }
}

#[test]
fn ids_accounts_and_objections_that_went_wrong_are_read_as_they_were_meant() {
    for name in ["opt-out-plus", "opt-out-excel", "opt-out-float", "opt-out-blank-behind"] {
        let report = load(name).unwrap();
        assert_eq!((report.people.new, report.sims_excluded["opt_out"]), (39, 1), "{name}");
    }
    let refused = load("opt-out-scientific").unwrap_err().to_string();
    assert!(refused.contains("rounded_id 1, of 1") && !refused.contains("4.477"), "{refused}");
    assert_eq!(load("placeholder-account").unwrap().people.new, 40);
}

#[test]
fn files_as_systems_write_them_lose_no_row() {
    for name in [
        "empty-part",
        "gender-words",
        "int96-9999",
        "jsonl-bom",
        "latin1",
        "ragged-row",
        "semicolon",
        "upper-case-gz",
    ] {
        let report = load(name).unwrap();
        assert_eq!((report.people.new, report.rows["events"].kept), (40, 40), "{name}");
    }
    let world = World::new();
    load_into(&world, "duration-float").unwrap();
    assert_eq!(
        world.visits().iter().map(|it| it.4).collect::<Vec<_>>(),
        [20; 40],
        "1200.0 seconds"
    );
}

#[test]
fn files_that_would_be_misread_are_refused_with_the_cause() {
    for (name, code, cause) in [
        ("cell-valid-end-uk", Code::I33, "99/99/9999"),
        ("end-date-uk", Code::I33, "99/99/9999"),
        ("same-ci-two-lacs", Code::I47, "ambiguous_cell"),
        ("sensitive-radius-unit", Code::I33, "radius_m"),
        ("swapped-coordinates", Code::I47, "swapped_coordinates"),
        ("two-dates-in-name", Code::I52, "several dates"),
        ("unclosed-quote-events", Code::I24, "never closes in row 6"),
        ("unclosed-quote-opt-out", Code::I24, "never closes in row 2"),
        ("zst-long-window", Code::I24, "too much memory"),
    ] {
        let refused = load(name).unwrap_err();
        assert!(
            refused.code() == code && format!("{refused:?}").contains(cause),
            "{name}: {refused}"
        );
    }
    let world = World::new();
    load_into(&world, "contract-empty-name").unwrap();
    copy(&folder("contract-empty-name").join("src2"), &world.raw);
    let refused = world.ingest_from(std::slice::from_ref(&world.raw)).unwrap_err();
    assert_eq!(refused.code(), Code::I36);
}
