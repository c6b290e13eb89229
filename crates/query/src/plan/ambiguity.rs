//! Qualifies a column that several tables of a SELECT have, where the table does not matter: the person, and the site
//! on which a view is joined with its list.

use std::ops::ControlFlow;

use datafusion::common::{DataFusionError, SchemaError};
use datafusion::sql::parser::Statement;
use datafusion::sql::sqlparser::ast::{Expr, Ident, Query, Select, TableFactor, VisitorMut};

use crate::parse::statement::is_person;
use crate::postgres::walk::walk_mut;
use crate::schema::table_providers::PublicList;

/// The statement with the column qualified that made planning fail, if that is such a column.
pub fn resolved(statement: &Statement, cause: &DataFusionError) -> Option<Statement> {
    let DataFusionError::SchemaError(cause, _) = cause.find_root() else { return None };
    let SchemaError::AmbiguousReference { field } = cause.as_ref() else { return None };
    let Statement::Statement(own) = statement else { return None };
    (is_person(&field.name) || field.name == "site").then(|| {
        let mut own = own.clone();
        let _ = walk_mut(own.as_mut(), &mut Qualifier { column: &field.name, tables: Vec::new() });
        Statement::Statement(own)
    })
}

struct Qualifier<'column> {
    column: &'column str,
    /// For each query around the visited expression, the table that the column is taken from.
    tables: Vec<Option<Ident>>,
}

impl Qualifier<'_> {
    fn table(&self, select: &Select) -> Option<Ident> {
        let all = select.from.iter().flat_map(|it| {
            std::iter::once(&it.relation).chain(it.joins.iter().map(|it| &it.relation))
        });
        let all: Vec<&TableFactor> = all.collect();
        let is_site = !is_person(self.column);
        let mut own = all.iter().filter_map(|it| match it {
            TableFactor::Table { name, alias, .. } => {
                let name = name.0.last()?.as_ident()?;
                let is = |other: &str| name.value.eq_ignore_ascii_case(other);
                let is_other =
                    PublicList::ALL.iter().any(|it| is(it.name())) || is_site && is("subscriber");
                (!is_other).then(|| alias.as_ref().map_or(name, |it| &it.name))
            }
            TableFactor::Derived { alias, .. } => alias.as_ref().map(|it| &it.name),
            _ => None,
        });
        own.next().filter(|_| all.len() > 1 && !(is_site && own.next().is_some())).cloned()
    }
}

impl VisitorMut for Qualifier<'_> {
    type Break = ();

    /// ORDER BY lies outside its SELECT.
    fn pre_visit_query(&mut self, query: &mut Query) -> ControlFlow<()> {
        self.tables.push(query.body.as_select().and_then(|it| self.table(it)));
        ControlFlow::Continue(())
    }

    fn post_visit_query(&mut self, _: &mut Query) -> ControlFlow<()> {
        self.tables.pop();
        ControlFlow::Continue(())
    }

    fn pre_visit_select(&mut self, select: &mut Select) -> ControlFlow<()> {
        self.tables.push(self.table(select));
        ControlFlow::Continue(())
    }

    fn post_visit_select(&mut self, _: &mut Select) -> ControlFlow<()> {
        self.tables.pop();
        ControlFlow::Continue(())
    }

    fn pre_visit_expr(&mut self, expression: &mut Expr) -> ControlFlow<()> {
        if let (Expr::Identifier(name), Some(Some(table))) = (&*expression, self.tables.last())
            && name.value.eq_ignore_ascii_case(self.column)
        {
            *expression = Expr::CompoundIdentifier(vec![table.clone(), name.clone()]);
        }
        ControlFlow::Continue(())
    }
}
