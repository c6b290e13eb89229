//! Reads a list of postcodes that its mapping does not describe, by its header, as the ONS publishes its directory.
//!
//! A row's sector is its newest code that the geography has, or else that of its latitude and longitude. A code of
//! a nation that the geography lacks gives none, however near the point is: Ulster's coast is 20 km from Kintyre.
//! Another code that it lacks may be of another year, so it gives a sector if the point lies plainly in one.

use std::collections::BTreeSet;

use arrow::array::StringArray;
use error::{Code, Error, Result};
use reference::{Atlas, Geography, Level, Margin, Territory};

use super::{ELSEWHERE, Postcodes, sector_of_code};
use crate::places::census::kind_of;
use crate::places::geography::records::{called, degrees, newest_first};
use crate::places::zone_codes::ZoneCodes;
use crate::readers::header::FirstLines;
use crate::readers::rows::{each_as_texts, text_of};
use crate::readers::tally::Tally;
use crate::sources::discovery::SourceFile;

/// What the column of postcodes may be called.
const NAMES: [&str; 7] = ["postcode", "pcds", "pcd", "pcd7", "pcd8", "postal_code", "zip"];

/// The file with the first line that names postcodes and something else as its header.
pub fn find_table(file: &SourceFile) -> Option<SourceFile> {
    let is_header = |names: &Vec<String>| names.len() > 1 && called(names, &NAMES).is_some();
    FirstLines::of(file)
        .iter()
        .find_map(|it| it.with_header(file, it.fields.iter().position(is_header)?))
}

struct Layout {
    territory: Territory,
    postcode: usize,
    codes: Vec<usize>,
    point: Option<((usize, usize), Atlas)>,
    /// The nations of the geography's sectors, if they have British codes.
    nations: BTreeSet<char>,
}

impl Postcodes {
    /// Takes the rows of a file by its header.
    ///
    /// # Errors
    /// `I32` when it has no postcodes, or does not say where they are; `I24` when it is damaged.
    pub fn take_by_header(&mut self, file: &SourceFile, codes: &ZoneCodes) -> Result<Tally> {
        let (mut tally, mut layout) = (Tally::default(), None);
        each_as_texts(file, |names, columns, rows| {
            let layout = match &mut layout {
                Some(layout) => layout,
                none => none.insert(
                    Layout::of(names, columns, &self.geography)
                        .map_err(|it| it.at(file.path.display()))?,
                ),
            };
            for (row, number, refusal) in rows {
                if let Some(reason) = refusal {
                    tally.add::<()>(*number, Err(*reason));
                    continue;
                }
                let text = |at: usize| text_of(&columns[at], *row).map(str::trim);
                let coded = || {
                    layout
                        .codes
                        .iter()
                        .filter_map(|at| sector_of_code(text(*at)?, codes, &self.geography))
                };
                let sector = match coded().min_by_key(|it| *it == ELSEWHERE) {
                    Some(ELSEWHERE) => layout.placed(&text, Margin::NONE).or(Some(ELSEWHERE)),
                    None => layout.placed(&text, Margin::HOME),
                    known => known,
                };
                self.add(*number, text(layout.postcode), sector, &mut tally);
            }
            Ok(())
        })?;
        Ok(tally)
    }
}

impl Layout {
    /// The sector of a row that has no code of the geography.
    fn placed<'row>(
        &self,
        text: &impl Fn(usize) -> Option<&'row str>,
        margin: Margin,
    ) -> Option<usize> {
        let mut own = self.codes.iter().filter_map(|at| nation(text(*at)?));
        if !self.nations.is_empty() && own.any(|it| !self.nations.contains(&it)) {
            return Some(ELSEWHERE);
        }
        let ((lon, lat), atlas) = self.point.as_ref()?;
        let degrees = |at: usize, most: f64| {
            let own = text(at).and_then(|it| it.replace(',', ".").parse::<f64>().ok());
            own.filter(|it| it.abs() <= most)
        };
        self.territory
            .position(atlas, degrees(*lat, 90.0)?, degrees(*lon, 180.0)?, margin)
            .or(Some(ELSEWHERE))
    }

    fn of(names: &[String], columns: &[StringArray], land: &Geography) -> Result<Self> {
        let postcode = called(names, &NAMES);
        // The first rows of a national list may all lie elsewhere.
        let kinds: BTreeSet<&str> = land.codes(Level::Sector).filter_map(kind_of).collect();
        let own = land.levels().name(Level::Sector);
        let has_codes = |at: &usize| {
            names[*at].to_lowercase().starts_with(own)
                || Some(*at) != postcode
                    && columns[*at].iter().flatten().any(|it| {
                        land.position(Level::Sector, it).is_some()
                            || kind_of(it).is_some_and(|it| kinds.contains(it))
                    })
        };
        let codes: Vec<usize> = newest_first(names).into_iter().filter(has_codes).collect();
        let point = degrees(names).map(|it| (it, Atlas::new(land)));
        let nations = land.sectors.iter().filter_map(|it| nation(&it.code)).collect();
        match postcode.filter(|_| !codes.is_empty() || point.is_some()) {
            Some(postcode) => Ok(Self { territory: Territory::of(land), postcode, codes, point, nations }),
            None => Err(Error::input(Code::I32, "the list does not say where each postcode is")
                .allowed(format!("a column `postcode` or `pcds`, and `{own}` or `latitude` and `longitude`"))
                .remedy("name the columns under [columns] of the mapping; nothing of this batch was loaded")),
        }
    }
}

/// The nation of a British code: `E` of `E01000001`.
fn nation(code: &str) -> Option<char> {
    kind_of(code)?.chars().next()
}
