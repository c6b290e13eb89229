//! Q12: groups lie in the registered lattice.

use super::Rule;
use crate::error::Error;
use crate::refusal::{mark, refuse};
use error::Code;

/// See the head of this file.
pub const RULE: Rule = Rule {
    code: Code::Q12,
    title: "Grouping sets must form one hierarchy.",
    why: "Small groups could be computed from the totals of sets that overlap in several ways. Each grouping set \
          becomes one table, named after its columns, and may use only one geography for the home address \
          (one place of residence).",
    refused: "SELECT sector, lad, COUNT(*) FROM subscriber GROUP BY GROUPING SETS ((sector, lad), (lad))",
    instead: "SELECT district, age_band, COUNT(*) FROM subscriber GROUP BY ROLLUP (district, age_band)",
    way: "group by fewer columns, or ask two questions",
};

/// Groups that are not registered; `found` says why.
#[must_use]
pub fn not_registered(found: impl Into<String>, allowed: &str, sql: &str) -> Error {
    let error = refuse(&RULE, found).allowed(allowed);
    mark(error, sql, "group by")
}
