//! The rules of questions: each refuses one kind of statement, in one file.
//!
//! A refusal depends on the statement, schema, policy and ledger, never on rows. It states the rule, the position, what
//! was found, what is allowed and what to write instead. docs/questions.md is generated from [`all`]. Source:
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
#[must_use]
pub fn all() -> Vec<&'static Rule> {
    let mut all = [&ALL, ADDED].concat();
    all.sort_by_key(|rule| rule.code);
    all
}

/// The rules that have no code of their own. Each takes the nearest, and refuses with a reason.
const ADDED: &[&Rule] = &[];

/// The first rule of each code. Its length is part of the released interface, so it gains none.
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
    use super::{ALL, all};

    #[test]
    fn codes_are_in_order_and_every_rule_says_everything() {
        assert!(ALL.is_sorted_by(|one, next| one.code < next.code));
        for rule in all() {
            // Q16 is about the data that a question meets, and not about its statement.
            assert_ne!(rule.code, "Q16");
            let texts = [rule.title, rule.why, rule.refused, rule.instead, rule.way];
            assert!(texts.iter().all(|it| !it.is_empty()), "{}", rule.code);
        }
    }
}
