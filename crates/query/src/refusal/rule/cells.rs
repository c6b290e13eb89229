//! Q14: a question has a bounded number of cells.

use error::Code;
use planning::plan::QUESTION_CELLS_MAX;

use super::Rule;
use crate::error::Error;
use crate::refusal::refuse;

/// See the head of this file.
pub const RULE: Rule = Rule {
    code: Code::Q14,
    title: "A question has at most 500,000 cells.",
    why: "Memory and time grow with the number of cells, and nearly all cells of such a table would be hidden. A question by site may have 600,000.",
    refused: "SELECT area, day, hour, COUNT(*) FROM presence GROUP BY area, day, hour",
    instead: "SELECT area, hour, COUNT(*) FROM presence GROUP BY area, hour",
    way: "group by fewer or coarser columns, or restrict them in WHERE",
};

/// Refuses a question with too many cells.
#[must_use]
pub fn too_many(cells: u64) -> Error {
    refuse(&RULE, format!("the question has {cells} cells"))
        .allowed(format!("{QUESTION_CELLS_MAX} cells"))
}
