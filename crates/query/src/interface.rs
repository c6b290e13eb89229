//! What other crates use, at its released path: a file can move without breaking a program.

pub use crate::answer::free_part::{Named, Taking, Work};
pub use crate::answer::question_cost::Paid;
pub use crate::parse::size_limits::{check_length, check_text};
pub use crate::parse::statement::{Parsed, Text, parse, read};
pub use crate::plan::catalog::{Database, Free, PROTECTED, may_be_table, sql_type};
pub use crate::plan::functions::Values;
pub use crate::plan::intervals::NO_INTERVALS;
pub use crate::plan::parameters::parameter_types;
pub use crate::plan::snapshot_cache::{QueryContext, SnapshotCache};
pub use crate::postgres::arithmetic::{as_postgresql, times_as_text};
pub use crate::postgres::column_names::{Names, headed, heading, name_all, names};
pub use crate::postgres::differing_syntax::{Unsupported, elements, spell};
pub use crate::postgres::walk::{walk, walk_mut};
pub use crate::refusal::{allowed_functions as allowed, rule};
pub use crate::released::{
    Current, Outlook, Prospect, Released, Table, TwinTable, Wanted, outlook, product_of,
};
pub use crate::schema::fixed_table::Fixed;
pub use crate::schema::table_description::{Described, RELEASED};
pub use crate::schema::view;
pub use crate::session::answer_text::for_sheets;
pub use crate::session::planner::{Decision, Planner};
pub use crate::session::{Answer, Cost, Paying, Price, QuerySession, Quote, Remaining};

// For our own programs.
#[doc(hidden)]
pub use publication::scan::Cells;

#[doc(hidden)]
pub use crate::answer::notices::Notices;
#[doc(hidden)]
pub use crate::parse::table_names::{TableName, table_names};
#[doc(hidden)]
pub use crate::plan::catalog::FreeCatalog;
#[doc(hidden)]
pub use crate::released::{
    Estimated, FreeTable, PeriodSources, Readable, Slice, StoredCounts, TableMonth,
    estimates_named_in, measures,
};
#[doc(hidden)]
pub use crate::schema::table_description::{ESTIMATES, FIGURES};
#[doc(hidden)]
pub use crate::schema::time_texts::{DAYS_IN_WORDS, TimeText};
