//! Derives the rows of a view from one person's stored rows.

pub(super) mod crossing;
pub(super) mod crowd_cells;
pub(super) mod list_cells;
pub(super) mod month;
pub(super) mod pooled_cells;
pub(super) mod site_uses;
