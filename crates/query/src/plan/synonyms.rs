//! `district` and its kin are second names of columns, and never take a name that means something else in a statement.
//!
//! In `stay JOIN subscriber`, `district` is the home; in `SELECT area AS district … GROUP BY district`, the alias. So a
//! statement is planned without the second names first. `day_type` and `daypart` of visits yield likewise.

use std::sync::Arc;

use async_trait::async_trait;
use datafusion::catalog::{CatalogProvider, MemoryCatalogProvider, SchemaProvider, TableProvider};
use datafusion::common::Result;
use datafusion::common::tree_node::TreeNodeRecursion;
use datafusion::execution::session_state::SessionState;
use datafusion::logical_expr::LogicalPlan;

use super::catalog::Database;
use crate::schema::table_providers::View;
use crate::schema::view::Precedence;

/// What every second name ends with.
const DISTRICT: &str = "district";

/// That, and what the geography calls a district.
pub async fn endings(state: &SessionState) -> [String; 2] {
    let whole = state.catalog_list().catalog(Database::Protected.name());
    let table = match whole.and_then(|it| it.schema(super::catalog::PROTECTED)) {
        Some(schema) => schema.table("subscriber").await.ok().flatten(),
        None => None,
    };
    let own =
        table.as_ref().and_then(|it| it.downcast_ref::<View>()).map(|it| it.levels.own(DISTRICT));
    [DISTRICT.to_owned(), own.unwrap_or(DISTRICT.into()).into_owned()]
}

/// The tables of `state` with views that have no more than these `columns`, if a statement may mention one of the next, by its `endings`.
pub fn without(
    state: &SessionState,
    sql: &str,
    endings: &[String],
    columns: Precedence,
) -> Option<Arc<dyn CatalogProvider>> {
    let whole = state.catalog_list().catalog(Database::Protected.name())?;
    let own = has_any(&sql.to_ascii_lowercase(), endings).then(MemoryCatalogProvider::new)?;
    for name in whole.schema_names() {
        own.register_schema(&name, Arc::new(Without { whole: whole.schema(&name)?, columns }))
            .ok()?;
    }
    Some(Arc::new(own))
}

/// Whether a subquery took such a column from the query around it, which its own view would have had.
pub fn reaches_out(plan: &LogicalPlan, endings: &[String]) -> bool {
    let visited = plan.apply_with_subqueries(|node| {
        let is_outer = matches!(node, LogicalPlan::Subquery(it)
            if it.outer_ref_columns.iter().any(|it| has_any(&it.to_string(), endings)));
        Ok(if is_outer { TreeNodeRecursion::Stop } else { TreeNodeRecursion::Continue })
    });
    !matches!(visited, Ok(TreeNodeRecursion::Continue))
}

fn has_any(text: &str, endings: &[String]) -> bool {
    endings.iter().any(|it| text.contains(it))
}

#[derive(Debug)]
struct Without {
    whole: Arc<dyn SchemaProvider>,
    columns: Precedence,
}

#[async_trait]
impl SchemaProvider for Without {
    fn table_names(&self) -> Vec<String> {
        self.whole.table_names()
    }

    async fn table(&self, name: &str) -> Result<Option<Arc<dyn TableProvider>>> {
        let table = self.whole.table(name).await?;
        Ok(match table.as_ref().and_then(|it| it.downcast_ref::<View>()) {
            Some(view) => Some(Arc::new(View { columns: self.columns, ..view.clone() })),
            None => table,
        })
    }

    fn table_exist(&self, name: &str) -> bool {
        self.whole.table_exist(name)
    }
}
