//! Whether a part of a statement reaches people's rows.

use datafusion::common::tree_node::TreeNodeRecursion;
use datafusion::logical_expr::{Expr, LogicalPlan};

use crate::parse::statement;
use crate::schema::table_providers::view;
use crate::schema::view as views;

/// The name of a view of people that a plan reads anywhere, subqueries included.
#[must_use]
pub fn people(plan: &LogicalPlan) -> Option<&'static str> {
    let mut found = None;
    let visited = plan.apply_with_subqueries(|node| {
        if let LogicalPlan::TableScan(scan) = node
            && let Some(table) = view(&scan.source)
        {
            found = Some(views::of(table.view).name);
            return Ok(TreeNodeRecursion::Stop);
        }
        Ok(TreeNodeRecursion::Continue)
    });
    // A plan that cannot be traversed is not free.
    if visited.is_err() { found.or(Some("a view")) } else { found }
}

/// The view whose rows reach the top of a plan without passing through an aggregate.
pub fn reaches_rows(plan: &LogicalPlan) -> Option<&'static str> {
    match plan {
        LogicalPlan::TableScan(scan) => view(&scan.source).map(|it| views::of(it.view).name),
        LogicalPlan::Aggregate(aggregate) => {
            // Rows grouped by person still describe individuals.
            let grouped = aggregate.group_expr.iter().any(has_person);
            grouped.then(|| reaches_rows(&aggregate.input)).flatten()
        }
        other => other.inputs().into_iter().find_map(reaches_rows),
    }
}

fn has_person(expression: &Expr) -> bool {
    let columns = expression.column_refs();
    columns.iter().any(|it| statement::is_person(&it.name))
}
