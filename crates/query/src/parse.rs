//! From the text of a statement to its syntax tree, within the limits of size.

pub(crate) mod district_alias;
pub(crate) mod percentiles;
pub(crate) mod size_limits;
pub(crate) mod statement;
pub(crate) mod table_names;
pub(crate) mod tokens;
mod written_lists;
