//! `percentile_disc` of the minutes of a view, which the planner lacks.
//!
//! A measured quantile of rows is always a length that rows can have, so `percentile_cont` gives the same answer.

use std::ops::ControlFlow;

use datafusion::sql::sqlparser::ast::{
    Expr, Ident, ObjectName, Query, Statement, TableFactor, VisitorMut,
};

use crate::postgres::walk::walk_mut;
use crate::schema::view;

/// Renames the function in each query that reads the rows of a view.
pub fn rewrite(statement: &mut Statement) {
    let _ = walk_mut(statement, &mut Renamer::default());
}

#[derive(Default)]
struct Renamer {
    /// The tables of each WITH so far, which may hide views.
    hiding: Vec<String>,
    /// For each query around the visited expression, whether it reads the rows of a view.
    reads_views: Vec<bool>,
}

impl Renamer {
    fn is_view(&self, table: &TableFactor) -> bool {
        let TableFactor::Table { name, .. } = table else { return false };
        let name = name.to_string().to_lowercase();
        view::named(name.trim_start_matches("protected.")).is_some() && !self.hiding.contains(&name)
    }
}

impl VisitorMut for Renamer {
    type Break = ();

    fn pre_visit_query(&mut self, query: &mut Query) -> ControlFlow<()> {
        let tables = query.with.iter().flat_map(|it| &it.cte_tables);
        self.hiding.extend(tables.map(|it| it.alias.name.value.to_lowercase()));
        let first = query.body.as_select().and_then(|it| it.from.first());
        self.reads_views.push(first.is_some_and(|it| self.is_view(&it.relation)));
        ControlFlow::Continue(())
    }

    fn post_visit_query(&mut self, _: &mut Query) -> ControlFlow<()> {
        self.reads_views.pop();
        ControlFlow::Continue(())
    }

    fn pre_visit_expr(&mut self, expression: &mut Expr) -> ControlFlow<()> {
        if let Expr::Function(call) = expression
            && self.reads_views.last() == Some(&true)
            && call.over.is_none()
            && call.name.to_string().eq_ignore_ascii_case("percentile_disc")
            && call.within_group.iter().all(|it| it.to_string().to_lowercase().contains("minutes"))
        {
            call.name = ObjectName::from(vec![Ident::new("percentile_cont")]);
        }
        ControlFlow::Continue(())
    }
}
