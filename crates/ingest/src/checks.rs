//! Refuses or holds files and days that can be read, but would give wrong figures.

pub(crate) mod column_contract;
pub(crate) mod day_windows;
pub(crate) mod disk_space;
pub(crate) mod file_versions;
pub(crate) mod iceberg;
pub(crate) mod mixed_conventions;
pub(crate) mod objection_age;
pub(crate) mod objection_matches;
pub(crate) mod replacement;
pub(crate) mod subscriber_column;
pub(crate) mod turnover;
pub(crate) mod usual_days;
pub(crate) mod usual_parts;
