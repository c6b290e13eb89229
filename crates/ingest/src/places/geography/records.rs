//! The rows of a table or the features of a file of shapes, as texts.

use std::collections::BTreeSet;
use std::path::Path;

use error::{Code, Error, Result};

use crate::readers::infer::open;
use crate::readers::rows::{each_as_texts, text_of};
use crate::readers::shapes::{Feature, Features};
use crate::record::characters::as_heading;
use crate::store::Stores;

/// 10 million corners, 200 MB: every command reads them.
pub const CORNERS_MAX: usize = 10_000_000;

/// Calls `take` with the names of the columns and the values of each record, and with its feature if it has a shape.
pub fn each(
    path: &Path,
    mut take: impl FnMut(&[String], &[&str], Option<&Feature>) -> Result<()>,
) -> Result<()> {
    if Features::is_named_so(path) {
        let features = Features::read_with_points(path, CORNERS_MAX)?;
        let names: BTreeSet<&String> =
            features.all.iter().flat_map(|it| it.fields.keys()).collect();
        let names: Vec<String> = names.into_iter().cloned().collect();
        return features.all.iter().try_for_each(|feature| {
            let values: Vec<&str> =
                names.iter().map(|it| feature.field(it).unwrap_or_default()).collect();
            take(&names, &values, Some(feature))
        });
    }
    let stores = Stores::new()?;
    each_as_texts(&open(&stores, path)?, |names, columns, rows| {
        for (row, number, refusal) in rows {
            if *refusal == Some(crate::record::rejection::Reason::MalformedRow) {
                return Err(Error::input(
                    Code::I58,
                    format!("row {number} does not have the columns of the header"),
                )
                .remedy("download the file again"));
            }
            let values: Vec<&str> =
                columns.iter().map(|it| text_of(it, *row).map_or("", str::trim)).collect();
            take(names, &values, None)?;
        }
        Ok(())
    })
}

/// The position of the first column that has one of these names, in any case.
pub fn called(names: &[String], any: &[&str]) -> Option<usize> {
    any.iter().find_map(|own| names.iter().position(|it| as_heading(it) == as_heading(own)))
}

/// The positions of the columns of longitude and latitude.
pub fn degrees(names: &[String]) -> Option<(usize, usize)> {
    called(names, &["lon", "long", "longitude", "lng"]).zip(called(names, &["lat", "latitude"]))
}

/// The positions of all columns, those of the latest year first: `LSOA21CD` comes before `LSOA11CD`.
pub fn newest_first(names: &[String]) -> Vec<usize> {
    let year = |name: &String| {
        let digits: String = name.chars().filter(char::is_ascii_digit).collect();
        digits.parse::<u32>().ok().map(|it| it % 100)
    };
    let mut all: Vec<usize> = (0..names.len()).collect();
    all.sort_by_key(|at| std::cmp::Reverse(year(&names[*at])));
    all
}
