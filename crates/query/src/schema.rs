//! What a statement can name: views of people, public lists and tables of fixed rows.

pub(crate) mod bins;
pub(crate) mod dates;
pub(crate) mod dim_area;
pub(crate) mod figure_lists;
pub(crate) mod fixed_table;
pub(crate) mod interval_names;
pub(crate) mod table_description;
pub(crate) mod table_providers;
pub(crate) mod time_texts;
pub mod view;
