//! Inputs that failed for users of the loader; the tests run if their folder exists.

use std::fs;
use std::path::Path;

use engine::Result;
use ingest::IngestReport;

use super::fixture::{World, shared};

/// Loads a case: its mappings added to those of a new instance, and its files.
fn load(case: &Path) -> Result<IngestReport> {
    let world = World::new();
    copy(&case.join("mapping"), &world.instance.mapping_dir());
    copy(&case.join("src"), &world.raw);
    world.ingest_from(std::slice::from_ref(&world.raw))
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
    let cases = shared("cases");
    if !cases.is_dir() {
        eprintln!("skipped: no {}", cases.display());
        return;
    }
    for name in ["opt-out-plus", "opt-out-excel", "opt-out-float", "opt-out-blank-behind"] {
        let report = load(&cases.join(name)).unwrap();
        assert_eq!((report.people.new, report.sims_excluded["opt_out"]), (39, 1), "{name}");
    }
    let refused = load(&cases.join("opt-out-scientific")).unwrap_err().to_string();
    assert!(refused.contains("rounded_id 1, of 1") && !refused.contains("4.477"), "{refused}");
    assert_eq!(load(&cases.join("placeholder-account")).unwrap().people.new, 40);
}
