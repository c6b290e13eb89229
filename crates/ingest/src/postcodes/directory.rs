//! Reads a list of postcodes that its mapping does not describe, by its header, as the ONS publishes its directory.
//!
//! A row's sector is its newest code that the geography has, or else that of its latitude and longitude.

use arrow::array::StringArray;
use error::{Code, Error, Result};
use reference::{Atlas, Geography, Level};

use super::Postcodes;
use crate::geography::records::{called, degrees, newest_first};
use crate::rows::{each_as_texts, text_of};
use crate::source::SourceFile;
use crate::tally::Tally;

struct Layout {
    postcode: usize,
    codes: Vec<usize>,
    point: Option<((usize, usize), Atlas)>,
}

impl Postcodes {
    /// Takes the rows of a file by its header.
    ///
    /// # Errors
    /// `I32` when it has no postcodes, or does not say where they are; `I24` when it is damaged.
    pub fn take_by_header(&mut self, file: &SourceFile) -> Result<Tally> {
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
                let placed = || {
                    let ((lon, lat), atlas) = layout.point.as_ref()?;
                    atlas.position(text(*lat)?.parse().ok()?, text(*lon)?.parse().ok()?)
                };
                let coded = layout
                    .codes
                    .iter()
                    .find_map(|at| self.geography.position(Level::Sector, text(*at)?));
                self.add(*number, text(layout.postcode), coded.or_else(placed), &mut tally);
            }
            Ok(())
        })?;
        Ok(tally)
    }
}

impl Layout {
    fn of(names: &[String], columns: &[StringArray], land: &Geography) -> Result<Self> {
        let postcode =
            called(names, &["postcode", "pcds", "pcd", "pcd7", "pcd8", "postal_code", "zip"]);
        let own = land.levels().name(Level::Sector);
        let has_codes = |at: &usize| {
            names[*at].to_lowercase().starts_with(own)
                || Some(*at) != postcode
                    && columns[*at]
                        .iter()
                        .flatten()
                        .any(|it| land.position(Level::Sector, it).is_some())
        };
        let codes: Vec<usize> = newest_first(names).into_iter().filter(has_codes).collect();
        let point = degrees(names).map(|it| (it, Atlas::new(land)));
        match postcode.filter(|_| !codes.is_empty() || point.is_some()) {
            Some(postcode) => Ok(Self { postcode, codes, point }),
            None => Err(Error::input(Code::I32, "the list does not say where each postcode is")
                .allowed(format!("a column `postcode` or `pcds`, and `{own}` or `latitude` and `longitude`"))
                .remedy("name the columns under [columns] of the mapping; nothing of this batch was loaded")),
        }
    }
}
