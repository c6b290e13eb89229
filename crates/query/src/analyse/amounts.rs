//! The length of a row and the total of a person as columns with a public list: the whole numbers up to a limit.
//!
//! So `minutes >= 60` is evaluated on that list like any other expression, and the count gets only the range `60-`.
//! Proof: parts.md.

use datafusion::common::tree_node::{TreeNode, TreeNodeRecursion};
use datafusion::logical_expr::{BinaryExpr, Expr, Operator};
use publication::JointFilter;
use publication::amounts::{LENGTH, LENGTH_MAX, Ranges, TOTAL_MAX, with_lengths};

use crate::schema::bins::Filters;

/// Moves the lengths that conditions leave from the filters into the joint filter, as ranges.
pub fn lengths_into_joint(
    filters: &mut Filters,
    joint: Option<JointFilter>,
) -> Option<JointFilter> {
    let Some(lengths) = filters.remove(&LENGTH) else { return joint };
    let are_all = lengths.len().try_into() == Ok(LENGTH_MAX);
    let mut joint =
        if are_all { joint? } else { with_lengths(joint, lengths.into_iter().collect()) };
    let axes = joint.axes.iter_mut().filter(|it| it.dimension == LENGTH);
    for group in axes.flat_map(|it| &mut it.groups) {
        *group = Ranges::of(&*group, LENGTH_MAX).labels();
    }
    Some(joint)
}

/// Whether an expression over a total has one value for all totals from [`TOTAL_MAX`] on, where the list ends.
/// `n >= 5` and `least(n, 10)` have; `n % 2` has not.
pub fn is_settled_on_the_list(expression: &Expr) -> bool {
    let are_plain = |operands: Vec<&Expr>| operands.into_iter().all(is_total_or_small);
    let visited = expression.apply(|part| {
        let is_settled = match part {
            Expr::Column(_) => return Ok(TreeNodeRecursion::Stop),
            Expr::BinaryExpr(BinaryExpr { left, op, right }) => {
                op.negate().is_some() && are_plain(vec![left, right])
            }
            Expr::Between(it) => are_plain(vec![&it.expr, &it.low, &it.high]),
            Expr::InList(it) => are_plain(it.list.iter().chain([&*it.expr]).collect()),
            Expr::IsNull(it) | Expr::IsNotNull(it) => is_total_or_small(it),
            Expr::ScalarFunction(it) if it.name() == "least" => {
                it.args.iter().any(is_small) && are_plain(it.args.iter().collect())
            }
            _ => false,
        };
        Ok(if is_settled { TreeNodeRecursion::Jump } else { TreeNodeRecursion::Continue })
    });
    visited.is_ok_and(|it| it != TreeNodeRecursion::Stop)
}

/// Whether a condition such as `n <= 10` keeps a total on the list.
pub fn is_upper_bound(condition: &Expr, total: &Expr) -> bool {
    match condition {
        Expr::BinaryExpr(BinaryExpr { left, op: Operator::Lt | Operator::LtEq, right }) => {
            **left == *total && is_small(right)
        }
        Expr::Between(it) => !it.negated && *it.expr == *total && is_small(&it.high),
        _ => false,
    }
}

fn is_total_or_small(operand: &Expr) -> bool {
    match operand {
        Expr::Column(_) => true,
        Expr::ScalarFunction(it) if it.name() == "coalesce" => {
            it.args.iter().all(is_total_or_small)
        }
        other => is_small(other),
    }
}

/// Whether an expression is a number on the list, as it is written or as programs cast a parameter.
fn is_small(operand: &Expr) -> bool {
    match operand {
        Expr::Cast(cast) => cast.field.data_type().is_numeric() && is_small(&cast.expr),
        Expr::Literal(number, _) => {
            number.to_string().parse().is_ok_and(|it: f64| it <= f64::from(TOTAL_MAX - 1))
        }
        _ => false,
    }
}
