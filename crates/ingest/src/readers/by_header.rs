//! Tells whether a public table is read by its own header, because its mapping does not describe it.

use error::Result;

use crate::mapping::{Mapping, Piece};
use crate::readers::rows::column_names;
use crate::record::characters::as_heading;
use crate::record::schema::Class;
use crate::sources::discovery::SourceFile;

/// Whether the mapping of a census or a list of postcodes renames no column.
pub fn has_plain_mapping(file: &SourceFile) -> bool {
    let Mapping { class, columns, constants, .. } = &*file.mapping;
    let is_plain = |(name, own): (&String, &Vec<Piece>)| matches!(&own[..], [Piece::Column(it)] if as_heading(it) == as_heading(name));
    [Class::Population, Class::Postcodes].contains(class)
        && columns.iter().all(is_plain)
        && constants.keys().all(|it| it == "level")
}

/// Whether a census or a list of postcodes is read by its own header: its mapping renames no column, and does not describe the file.
///
/// # Errors
/// `I24` when the file is damaged.
pub fn is_by_header(file: &SourceFile) -> Result<bool> {
    if !has_plain_mapping(file) {
        return Ok(false);
    }
    let Mapping { class, columns, .. } = &*file.mapping;
    let names: Vec<String> = column_names(file)?.iter().map(|it| as_heading(it)).collect();
    Ok(class
        .columns()
        .iter()
        .any(|it| names.contains(&as_heading(it.name)) != columns.contains_key(it.name)))
}
