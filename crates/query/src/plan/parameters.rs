//! Infers the types of the parameters `$1`, `$2` and so on from the expressions next to them.
//!
//! Clients encode a value according to its type, so `LIMIT $1` must be a number and `site = ANY($1)` a list of texts.
//! Source: PostgreSQL 16, 10.3 (functions), 10.5 (UNION, CASE).

use std::collections::HashMap;
use std::sync::Arc;

use arrow::datatypes::{DataType, Field};
use datafusion::common::tree_node::{TreeNode, TreeNodeRecursion};
use datafusion::common::{DFSchema, Result};
use datafusion::logical_expr::expr::{Cast, Placeholder};
use datafusion::logical_expr::{BinaryExpr, Expr, ExprSchemable, LogicalPlan};

type Types = HashMap<String, Option<DataType>>;

/// The parameter types of a plan, in order; `None` where no type can be inferred.
///
/// # Errors
/// The planner's error for a parameter that would have two types.
pub fn parameter_types(plan: &LogicalPlan) -> Result<Vec<Option<DataType>>> {
    let mut types = plan.get_parameter_types()?;
    plan.apply_with_subqueries(|node| {
        if let LogicalPlan::Limit(limit) = node {
            for number in limit.skip.iter().chain(&limit.fetch) {
                note(&mut types, number, &DataType::Int64);
            }
        }
        let mut schema = DFSchema::empty();
        node.inputs().into_iter().for_each(|it| schema.merge(it.schema()));
        node.apply_expressions(|expression| {
            expression.apply(|it| {
                beside(&mut types, it, &schema);
                Ok(TreeNodeRecursion::Continue)
            })
        })
    })?;
    let number = |name: &String| name.strip_prefix('$').and_then(|it| it.parse::<usize>().ok());
    let most = types.keys().filter_map(number).max().unwrap_or(0);
    Ok((1..=most).map(|at| types.get(&format!("${at}")).cloned().flatten()).collect())
}

/// Whether an expression has a parameter in it.
#[must_use]
pub fn has_parameter(expression: &Expr) -> bool {
    expression.exists(|it| Ok(matches!(it, Expr::Placeholder(_)))).unwrap_or(false)
}

/// Records the types that an expression implies for its parameters.
fn beside(types: &mut Types, expression: &Expr, schema: &DFSchema) {
    let kind = |it: &Expr| it.get_type(schema).ok().filter(|it| !it.is_null());
    let alike = |types: &mut Types, all: &[&Expr]| {
        let known = all.iter().filter(|it| !has_parameter(it)).find_map(|it| kind(it));
        if let Some(known) = known {
            for it in all {
                note(types, it, &known);
            }
        }
    };
    match expression {
        Expr::Cast(Cast { expr, field }) => note(types, expr, field.data_type()),
        Expr::BinaryExpr(BinaryExpr { left, right, .. }) => alike(types, &[left, right]),
        Expr::ScalarFunction(call) => match (call.func.name(), &call.args[..]) {
            ("array_has", [list, one]) => {
                let list_of = |it| DataType::List(Arc::new(Field::new_list_field(it, true)));
                if let Some(one) = kind(one) {
                    note(types, list, &list_of(one));
                }
            }
            ("coalesce" | "nullif" | "greatest" | "least", all) => {
                alike(types, &all.iter().collect::<Vec<_>>());
            }
            _ => {}
        },
        Expr::Case(case) => {
            let then = case.when_then_expr.iter().map(|it| it.1.as_ref());
            alike(types, &then.chain(case.else_expr.as_deref()).collect::<Vec<_>>());
        }
        _ => {}
    }
}

fn note(types: &mut Types, expression: &Expr, kind: &DataType) {
    if let Expr::Placeholder(Placeholder { id, .. }) = expression
        && let Some(open @ None) = types.get_mut(id)
    {
        *open = Some(kind.clone());
    }
}
