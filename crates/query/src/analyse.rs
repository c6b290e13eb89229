//! Reads an aggregate over people as questions: which rows count, in which groups, and what is measured.

pub(crate) mod aggregate;
pub(crate) mod amounts;
pub(crate) mod answer_layout;
pub(crate) mod calendar_facts;
pub(crate) mod canonical;
pub(crate) mod counted_rows;
mod day_numbers;
pub(crate) mod earlier_sites;
pub(crate) mod expression;
pub(crate) mod group_by;
pub(crate) mod months;
pub mod own_zones;
pub(crate) mod parts;
pub(crate) mod predicate;
pub(crate) mod question;
pub(crate) mod reaches_people;
pub(crate) mod relation;
pub(crate) mod shares_and_filters;
pub(crate) mod statement_inputs;
