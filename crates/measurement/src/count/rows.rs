//! People and their rows as the count holds them, and the cell that each row is in.

pub(super) mod derived_row;
pub(super) mod joint;
pub(super) mod layout;
pub(super) mod legacy;
pub(super) mod night_home_row;
pub(super) mod person;
pub(super) mod row_map;
pub(super) mod stage;
pub(super) mod terms;
pub(crate) mod weighting;
