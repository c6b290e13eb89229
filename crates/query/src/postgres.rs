//! PostgreSQL's grammar, names and arithmetic, where DataFusion's differ.

pub(crate) mod arithmetic;
pub(crate) mod checked_sum;
pub(crate) mod column_names;
pub(crate) mod dialect;
pub(crate) mod differing_plans;
pub(crate) mod differing_syntax;
pub(crate) mod null_lists;
pub(crate) mod patterns;
mod time_comparisons;
pub(crate) mod walk;
