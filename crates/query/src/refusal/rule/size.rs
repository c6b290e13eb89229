//! Q15: a statement must be small enough to plan.

use super::Rule;
use crate::error::Error;
use crate::refusal::refuse;
use error::Code;

/// See the head of this file.
pub const RULE: Rule = Rule {
    code: Code::Q15,
    title: "Statements are limited in size.",
    why: "A statement that takes minutes to plan would delay everybody else. The tables in a common table \
          expression count towards the limit each time it is referenced.",
    refused: "WITH a AS (SELECT v.site FROM visit v, visit w, visit x, visit y, visit z),\n     \
              b AS (SELECT a.site FROM a, a c, a d, a e, a f)\nSELECT COUNT(*) FROM b, b c, b d, b e, b f",
    instead: "SELECT COUNT(*) FROM visit",
    way: "split the statement into smaller ones",
};

/// Says which limit a statement exceeds, and what the limit is.
#[must_use]
pub fn too_much(what: &str, most: impl std::fmt::Display) -> Error {
    refuse(&RULE, format!("the statement has too many {what}")).allowed(format!("at most {most}"))
}
