//! The rules of questions: each refuses one kind of statement, in one file.
//!
//! A refusal depends on the statement, schema, policy and ledger, never on rows. It states the rule, the position, what
//! was found, what is allowed and what to write instead. docs/questions.md is generated from [`ALL`]. Source:
//! privacy model §9.

pub mod aggregate;
pub mod cells;
pub mod computation;
pub mod grouping;
pub mod identity;
pub mod join;
pub mod keys_alone;
pub mod period;
pub mod predicate;
pub mod rows;
pub mod set_operation;
pub mod size;
pub mod statement;
pub mod subquery;
pub mod unknown;

pub use crate::refusal::Rule;

/// Every rule, by code.
pub const ALL: [&Rule; 15] = [
    &statement::RULE,
    &unknown::RULE,
    &rows::RULE,
    &identity::RULE,
    &computation::RULE,
    &predicate::RULE,
    &subquery::RULE,
    &set_operation::RULE,
    &join::RULE,
    &aggregate::RULE,
    &keys_alone::RULE,
    &grouping::RULE,
    &period::RULE,
    &cells::RULE,
    &size::RULE,
];

#[cfg(test)]
mod tests {
    use super::ALL;

    #[test]
    fn codes_are_in_order_and_every_rule_says_everything() {
        assert!(ALL.is_sorted_by(|one, next| one.code < next.code));
        for rule in ALL {
            // Q16 reports days that are not loaded, which no statement rule checks.
            assert_ne!(rule.code, "Q16");
            let texts = [rule.title, rule.why, rule.refused, rule.instead, rule.way];
            assert!(texts.iter().all(|it| !it.is_empty()), "{}", rule.code);
        }
    }
}
