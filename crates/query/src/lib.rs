//! Turns a SQL statement into a free part and paid questions, or refuses it.
//!
//! statement → (unoptimised) plan → split → price → stored answer, or charge, count, draw → free part.
//! One function decides for every caller ([`QuerySession::decide_parsed`]). Its result depends only on the statement,
//! the schema, the policy and the ledger. Questions and products both become a `PrivatePlan`; there is no other way to a release.
//! Source: privacy model §8, §9.

mod aggregate;
pub mod allowed;
mod ambiguity;
mod amounts;
mod answer;
mod asking;
mod bins;
mod canonical;
mod catalog;
mod counted;
mod cube;
mod dates;
mod described;
mod dialect;
mod earlier_sites;
#[doc(hidden)]
pub mod event;
mod explain;
mod expression;
mod facts;
mod fixed;
mod forecast;
mod functions;
mod groups;
mod heading;
mod hidden;
mod hint;
mod interval;
mod layout;
mod lists;
mod months;
mod notices;
mod numbers;
mod paid;
mod parameters;
mod parts;
mod patterns;
mod percentiles;
mod places;
mod planned;
mod planner;
mod planning;
mod predicate;
mod price;
mod question;
mod reach;
mod refusal;
mod relation;
mod released;
mod rewrite;
pub mod rule;
mod session;
mod show;
mod size;
mod snapshot_cache;
mod spelling;
pub mod split;
mod statement;
mod subtraction;
mod synonyms;
mod tables;
mod total;
mod unlike;
pub mod view;
mod walk;
mod work;
mod zones;

#[cfg(test)]
mod tests;

// Makes `crate::error` refer to the error crate in every module.
use ::error;

pub use catalog::{Database, Free, PROTECTED, may_be_table, sql_type};
pub use described::{Described, RELEASED};
pub use fixed::Fixed;
pub use functions::Values;
pub use heading::{Names, headed, heading, name_all, names};
pub use interval::NO_INTERVALS;
pub use numbers::{as_postgresql, times_as_text};
pub use paid::Paid;
pub use parameters::parameter_types;
pub use planner::{Decision, Planner};
pub use released::{
    Current, Outlook, Prospect, Released, Table, TwinTable, Wanted, outlook, product_of,
};
pub use session::{Answer, Cost, Paying, Price, QuerySession, Quote, Remaining};
pub use show::for_sheets;
pub use size::{check_length, check_text};
pub use snapshot_cache::{QueryContext, SnapshotCache};
pub use spelling::{Unsupported, elements, spell};
pub use statement::{Parsed, Text, parse, read};
pub use walk::{walk, walk_mut};
pub use work::{Named, Taking, Work};
#[doc(hidden)]
pub use {
    catalog::FreeCatalog,
    notices::Notices,
    publication::scan::Cells,
    released::{FreeTable, PeriodSources, Slice, TableMonth},
};
