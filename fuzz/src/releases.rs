//! A release folder as its recipients' programs read it: the manifest, the tables, and the lists of codes.
//!
//! The first part of an input is the manifest; then follow the name and the content of each file.

#![no_main]

use std::io;
use std::path::Path;

use libfuzzer_sys::fuzz_target;
use publication::grid::Grid;
use publication::{Manifest, Metrics, Period, Publication, Read, Row, Sheet, Weighted};

#[path = "shared/digests.rs"]
mod digests;
#[path = "shared/parts.rs"]
mod parts;

/// A few short lists of codes span millions of cells, as in a real release. Making them is slow, and is no finding.
const CELLS_MAX: usize = 10_000;

fuzz_target!(|data: &[u8]| {
    let Some(parts) = parts::texts(data) else { return };
    let files = digests::named_files(&parts[1..]);
    let manifest = digests::fill_in(parts[0], &files);
    let read = |path: &Path| {
        let mut all =
            [("manifest.json", manifest.as_str())].into_iter().chain(files.iter().copied());
        let (_, content) = all.find(|(name, _)| path == *name).ok_or(io::ErrorKind::NotFound)?;
        Ok(content.as_bytes().to_vec())
    };
    // The tables are also read alone, so that a change to one is not lost with a broken manifest.
    if let Ok(bytes) = read(Path::new("data.csv")) {
        sheet(&bytes);
    }
    if let Ok(bytes) = read(Path::new(Weighted::FILE)) {
        drop(Weighted::from_csv(&bytes));
    }
    folder(&read);
});

fn sheet(bytes: &[u8]) -> Option<()> {
    let sheet = Sheet::from_csv(bytes).ok()?;
    // A file with columns out of order may give a sheet that no release has, and that cannot be written and read.
    let again = Sheet::from_csv(&sheet.to_csv().ok()?).ok()?;
    let cell = |row: &Row| {
        let people = row.people.map(|people| [people.value, people.lo, people.hi]);
        (row.level.clone(), row.labels.clone(), people)
    };
    assert!(sheet.rows.iter().map(cell).eq(again.rows.iter().map(cell)), "{sheet:?} {again:?}");
    Some(())
}

fn folder(read: Read<'_>) -> Option<()> {
    let path = Path::new("");
    let manifest = Manifest::read(read, path, None).ok()?;
    if let Ok(month) = manifest.period.parse::<Period>() {
        assert_eq!(month.to_string().parse::<Period>().ok(), Some(month));
    }
    drop(manifest.days().map(|days| days.to_string()));
    drop(Weighted::read(read, path, &manifest));
    drop(Metrics::read(read, path, &manifest).and_then(|metrics| metrics.to_csv()));

    if let Some(grid) = Grid::read(read, path, &manifest).ok()? {
        let table = manifest.plain(manifest.file(read, path, "data.csv").ok()?);
        let keys = Sheet::from_csv(&table).ok()?.keys;
        let lengths = keys.iter().map(|key| grid.codes(*key).len().max(1));
        if lengths.fold(manifest.marginals.len().max(1), usize::saturating_mul) > CELLS_MAX {
            return None;
        }
    }
    let release = Publication::read_on(read, path, None).ok()?;
    // Writing computes the ranges of the figures, from what the manifest says.
    release.sheet.to_csv().ok().map(drop)
}
