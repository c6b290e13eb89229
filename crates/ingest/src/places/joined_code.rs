//! Finds the code of a zone that a table has in several columns.
//!
//! Example: Spain's register has the province `28` and the municipality `079` for Madrid, whose code is `28079`. A
//! spreadsheet makes that `28` and `79`.

use std::collections::BTreeSet;

use error::Result;
use reference::Geography;

use crate::places::zone_codes::ZoneCodes;
use crate::readers::rows::{each_as_texts, text_of};
use crate::sources::discovery::SourceFile;

/// Of so many columns, the first ones, all choices of two to four are tried.
const COLUMNS_MAX: usize = 7;
/// So many rows, spread over the file, decide.
const SAMPLE: usize = 2_000;

#[derive(Clone, Copy)]
struct Piece {
    column: usize,
    /// With its leading zeros.
    digits: usize,
}

/// The columns of a code, the largest place first.
pub struct JoinedCode(Vec<Piece>);

impl JoinedCode {
    /// Whether the column at a position has a part of the code.
    pub fn has_column(&self, column: usize) -> bool {
        self.0.iter().any(|piece| piece.column == column)
    }

    /// The choice among some columns of a file that names most zones, if it names clearly more than any one column.
    pub fn find(
        file: &SourceFile,
        candidates: &[usize],
        land: &Geography,
        forms: &ZoneCodes,
    ) -> Result<Option<Self>> {
        let candidates = &candidates[..candidates.len().min(COLUMNS_MAX)];
        if candidates.len() < 2 || land.is_built_in() {
            return Ok(None);
        }
        let mut rows = BTreeSet::<Vec<String>>::new();
        each_as_texts(&SourceFile { only: None, ..file.clone() }, |_, columns, numbered| {
            for (row, ..) in numbered.iter().take(reference::SECTORS_MAX.saturating_sub(rows.len()))
            {
                let field = |at: &usize| {
                    text_of(&columns[*at], *row).map(str::trim).filter(|text| is_piece(text))
                };
                rows.insert(
                    candidates.iter().map(|at| field(at).unwrap_or_default().to_owned()).collect(),
                );
            }
            Ok(())
        })?;
        let sample: Vec<&Vec<String>> = rows.iter().step_by(rows.len() / SAMPLE + 1).collect();
        let zones_named = |code: &Self| {
            let codes = sample.iter().map(|row| forms.code_in(&code.in_row(&|at| &row[at]), land));
            codes.filter(|code| land.find(code).is_some()).collect::<BTreeSet<_>>().len()
        };
        let widest =
            |column: usize| rows.iter().map(|row| row[column].len()).max().unwrap_or_default();
        let pieces: Vec<Piece> =
            (0..candidates.len()).map(|column| Piece { column, digits: widest(column) }).collect();
        let by_one = pieces
            .iter()
            .map(|piece| zones_named(&Self(vec![Piece { digits: 0, ..*piece }])))
            .max();
        let (mut most, mut best) = (by_one.unwrap_or_default() * 3 / 2, None);
        for choice in
            (0_u32..1 << pieces.len()).filter(|choice| (2..=4).contains(&choice.count_ones()))
        {
            // In an extract, even the largest number of the last piece may have lost zeros.
            for (is_reversed, lost_zeros) in [false, true]
                .into_iter()
                .flat_map(|is_reversed| (0..=2).map(move |zeros| (is_reversed, zeros)))
            {
                let mut code = Self(
                    pieces
                        .iter()
                        .copied()
                        .filter(|piece| choice >> piece.column & 1 == 1)
                        .collect(),
                );
                if is_reversed {
                    code.0.reverse();
                }
                if let Some(last) = code.0.last_mut() {
                    last.digits += lost_zeros;
                }
                let named = if most < sample.len() { zones_named(&code) } else { 0 };
                if named > most {
                    (most, best) = (named, Some(code));
                }
            }
        }
        let in_file = |piece: Piece| Piece { column: candidates[piece.column], ..piece };
        Ok(best.map(|Self(pieces)| Self(pieces.into_iter().map(in_file).collect())))
    }

    /// The code of a row. One of a larger place leaves its last columns empty.
    pub fn in_row<'row>(&self, field: &dyn Fn(usize) -> &'row str) -> String {
        let mut code = String::new();
        for Piece { column, digits } in
            self.0.iter().take_while(|piece| !field(piece.column).is_empty())
        {
            code += &format!("{:0>digits$}", field(*column));
        }
        code
    }
}

/// Whether a field can be a part of a code.
pub fn is_piece(field: &str) -> bool {
    field.len() <= 12
        && field.bytes().all(|byte| byte.is_ascii_alphanumeric())
        && field.bytes().any(|byte| byte.is_ascii_digit())
}
