//! Which files a load is about: their mappings and formats, and the month and the days that they bring.

pub(crate) mod companions;
pub(crate) mod declaration;
pub(crate) mod deliveries;
pub(crate) mod delta;
pub(crate) mod discovery;
pub(crate) mod file_format;
pub(crate) mod load_options;
pub(crate) mod months;
pub(crate) mod row_offsets;
pub(crate) mod side_files;
