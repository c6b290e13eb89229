//! A canonical column may be spread over several columns of a file: date and time, or the parts of a cell's id.

use std::fmt;

use crate::store::Beside;

/// A part of a canonical column.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Piece {
    /// A column of the file.
    Column(String),
    /// A value that all rows of the file have.
    Value(String),
}

impl Piece {
    /// Columns by their names.
    #[must_use]
    pub fn columns(names: Vec<String>) -> Vec<Self> {
        names.into_iter().map(Self::Column).collect()
    }

    /// The name of a column.
    #[must_use]
    pub fn column(&self) -> Option<&str> {
        match self {
            Self::Column(name) => Some(name),
            Self::Value(_) => None,
        }
    }

    /// The piece in a file of a table that keeps names and values of columns outside of its files.
    #[must_use]
    pub fn beside(&self, beside: &Beside) -> Self {
        let Self::Column(name) = self else { return self.clone() };
        let name = beside.names.get(name).unwrap_or(name);
        match beside.constants.get(name) {
            Some(value) => Self::Value(value.clone()),
            None => Self::Column(name.clone()),
        }
    }
}

impl fmt::Display for Piece {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Column(name) => out.write_str(name),
            Self::Value(value) => write!(out, "\"{value}\""),
        }
    }
}

/// The pieces of a column as people read them.
#[must_use]
pub fn together(pieces: &[Piece]) -> String {
    pieces.iter().map(Piece::to_string).collect::<Vec<_>>().join(" + ")
}
