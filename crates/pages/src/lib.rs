//! Pages for people to read.

pub mod assets;
pub mod report;
