//! From a syntax tree to DataFusion's unoptimised plan, against the catalog of one snapshot.

pub(crate) mod ambiguity;
pub(crate) mod catalog;
pub(crate) mod functions;
pub(crate) mod intervals;
pub(crate) mod logical_plan;
pub(crate) mod parameters;
pub(crate) mod snapshot_cache;
pub(crate) mod synonyms;
