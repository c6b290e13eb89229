//! Refuses plans that the engine would answer differently from PostgreSQL. `differing_syntax.rs` refuses the cases that the
//! syntax alone reveals.

use arrow::datatypes::DataType;
use datafusion::common::tree_node::{TreeNode, TreeNodeRecursion};
use datafusion::common::{Result, ScalarValue, not_impl_err, plan_err};
use datafusion::logical_expr::expr::{AggregateFunction, ScalarFunction};
use datafusion::logical_expr::{BinaryExpr, Expr, LogicalPlan, Operator, Subquery};

use crate::schema::interval_names::{HI, LO};

/// Operators that compare.
const COMPARES: [Operator; 8] = [
    Operator::Eq,
    Operator::NotEq,
    Operator::Lt,
    Operator::LtEq,
    Operator::Gt,
    Operator::GtEq,
    Operator::IsDistinctFrom,
    Operator::IsNotDistinctFrom,
];

/// Whether a plan computes with its input, beyond selecting, sorting, counting and comparing it.
pub fn computes(plan: &LogicalPlan) -> bool {
    let is_other = |it: &Expr| match it {
        Expr::BinaryExpr(it) => !COMPARES.contains(&it.op) && !it.op.is_logic_operator(),
        Expr::ScalarFunction(call) => {
            ![HI, LO].contains(&call.func.name()) && !call.func.name().starts_with("dp_")
        }
        Expr::AggregateFunction(call) => {
            !["count", "sum", "min", "max"].contains(&call.func.name())
        }
        Expr::Case(_)
        | Expr::Cast(_)
        | Expr::TryCast(_)
        | Expr::Negative(_)
        | Expr::Like(_)
        | Expr::SimilarTo(_)
        | Expr::WindowFunction(_) => true,
        _ => false,
    };
    let mut found = false;
    let walked = plan.apply_with_subqueries(|node| {
        node.apply_expressions(|it| {
            // A numeric literal has another type here, and may lose digits.
            let is_column = matches!(node, LogicalPlan::Projection(_) | LogicalPlan::Values(_));
            found |= is_column
                && it.clone().unalias().as_literal().is_some_and(|it| it.data_type().is_numeric());
            found |= it.exists(|it| Ok(is_other(it)))?;
            Ok(TreeNodeRecursion::Continue)
        })
    });
    // A plan that cannot be traversed may do anything.
    found || walked.is_err()
}

/// Whether a condition tests for absence from a subquery's rows, in a position where an unknown result matters.
fn loses_null(condition: &Expr, is_alone: bool) -> bool {
    let is_in = |it: &Expr| Ok(matches!(it, Expr::InSubquery(_)));
    match condition {
        Expr::BinaryExpr(BinaryExpr { left, op: op @ (Operator::And | Operator::Or), right }) => {
            let is_alone = is_alone && *op == Operator::And;
            loses_null(left, is_alone) || loses_null(right, is_alone)
        }
        Expr::InSubquery(it) => it.negated && !is_alone,
        Expr::Not(it) if matches!(**it, Expr::InSubquery(_)) => !is_alone,
        other => other.exists(is_in).unwrap_or(true),
    }
}

/// Refuses `IN (SELECT …)` where it matters that it may be neither true nor false.
pub fn check_null(condition: &Expr) -> Result<()> {
    if loses_null(condition, true) {
        return not_impl_err!(
            "IN (SELECT …) within OR, NOT or a value, where it may be NULL: write EXISTS (SELECT …)"
        );
    }
    Ok(())
}

/// Refuses a correlated subquery with a window, a total or an offset, which the engine would apply to the wrong rows.
pub fn check_bound(own: &Subquery, is_value: bool) -> Result<()> {
    if own.outer_ref_columns.is_empty() {
        return Ok(());
    }
    let is_other = |it: &LogicalPlan| match it {
        LogicalPlan::Window(_) => true,
        LogicalPlan::Aggregate(it) => !is_value && it.group_expr.is_empty(),
        LogicalPlan::Limit(it) => !is_value && it.skip.is_some(),
        _ => false,
    };
    if own.subquery.exists(|it| Ok(is_other(it)))? {
        return not_impl_err!(
            "a window function, a total or OFFSET in a correlated subquery: join a subquery with GROUP BY instead"
        );
    }
    Ok(())
}

/// Refuses to compare a text with a number, which PostgreSQL has no operator for.
pub fn check_alike((one, other): (&DataType, &DataType), is_using: bool) -> Result<()> {
    let is_text = |it: &DataType| it.is_string();
    if !(is_text(one) && other.is_numeric() || one.is_numeric() && is_text(other)) {
        return Ok(());
    }
    let name = |it: &DataType| match it {
        it if is_text(it) => "text",
        it if it.is_integer() => "bigint",
        _ => "double precision",
    };
    let (one, other) = (name(one), name(other));
    if is_using {
        return plan_err!("JOIN/USING types {one} and {other} cannot be matched: cast one of them");
    }
    plan_err!("there is no operator for {one} and {other}: cast one of them")
}

/// Refuses to take the text that one of several alternatives matches: PostgreSQL takes the longest, and the engine the first.
pub fn check_pattern(call: &ScalarFunction) -> Result<()> {
    let takes_text = ["regexp_count", "regexp_instr", "regexp_match", "regexp_replace"];
    let Some(pattern) = call.args.get(1).filter(|_| takes_text.contains(&call.name())) else {
        return Ok(());
    };
    let text = pattern.as_literal().and_then(|it| it.try_as_str().flatten());
    if text.is_some_and(|it| it.replace("\\\\", "").replace("\\|", "").contains('|')) {
        return not_impl_err!(
            "{} with | in its pattern: use one call for each alternative",
            call.name()
        );
    }
    Ok(())
}

/// The call of `percentile_cont` that interpolates exactly; a fraction of more than six decimals is refused.
///
/// The engine cuts the weight between two rows after six decimals, so that 0.29999999999999993 becomes 0.299999. A fraction that is
/// larger by 10⁻¹⁴ has the right weight in up to 10⁸ rows.
pub fn exact_percentile(mut call: AggregateFunction) -> Result<AggregateFunction> {
    let is_ascending = call.params.order_by.first().is_none_or(|it| it.asc);
    if let Some(Expr::Literal(ScalarValue::Float64(Some(fraction)), _)) =
        call.params.args.get_mut(1)
    {
        let millionths = *fraction * 1e6;
        if (millionths - millionths.round()).abs() < 1e-7 {
            if 0.0 < *fraction && *fraction < 1.0 {
                *fraction += if is_ascending { 1e-14 } else { -1e-14 };
            }
            return Ok(call);
        }
    }
    not_impl_err!("percentile_cont of this fraction: write a number with one to six decimals")
}
