//! Pages for people to read.

pub mod report;
