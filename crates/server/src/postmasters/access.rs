//! How a statement reads the tables that it names, so that each can get a layout that suits it.
//!
//! In `SELECT (SELECT max(people) FROM trips t WHERE t.origin = r.district) FROM residents r`, PostgreSQL scans
//! `residents` once, and `trips` again for each of its rows: the subquery uses `r`, which it does not define.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::ControlFlow;

use arrow::datatypes::SchemaRef;
use datafusion::sql::sqlparser::ast::{
    Expr, Ident, Query, Select, SelectItem, TableFactor, Visitor,
};

/// Words after which any table may be read many times: in a loop, a function or a recursion.
const REPEATING: [&str; 4] = ["do", "function", "procedure", "recursive"];

/// How a table is read, from the least demanding to the most.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Access {
    /// Once, which a stream serves well.
    Scan,
    /// In a way that our parser cannot tell, perhaps because the text is wrong.
    Unknown,
    /// For each row of something else. A stream gives the right rows, but slowly.
    Rescan,
    /// By `TABLESAMPLE`, which PostgreSQL ignores on a stream.
    Sample,
}

/// The tables that a text names, of those whose columns `columns_of` knows.
pub(super) fn accesses(
    text: &str,
    columns_of: &dyn Fn(&str) -> Option<SchemaRef>,
) -> BTreeMap<String, Access> {
    let lower = text.to_ascii_lowercase();
    let everywhere: Vec<&str> = words(&lower).collect();
    let has_sample = everywhere.contains(&"tablesample");
    // Programs that browse the catalog name tables in literals.
    let unquoted: Vec<&str> = lower.split('\'').step_by(2).flat_map(words).collect();
    let all = |access: Access| -> BTreeMap<String, Access> {
        let names = if access < Access::Rescan { &unquoted } else { &everywhere };
        let known = names.iter().filter(|name| columns_of(name).is_some());
        known.map(|name| ((*name).to_owned(), access)).collect()
    };
    // A sample must never be overlooked, so it does not depend on what our parser understands.
    if has_sample {
        return all(Access::Sample);
    }
    if unquoted.iter().any(|word| REPEATING.contains(word)) {
        return all(Access::Rescan);
    }
    let mut tables = all(Access::Scan);
    if tables.is_empty() || unquoted.iter().filter(|word| **word == "select").count() < 2 {
        return tables;
    }
    let Ok(statements) = query::read(text) else { return all(Access::Unknown) };
    let mut scopes = Scopes { columns_of, open: Vec::new(), rescanned: BTreeSet::new() };
    for statement in &statements {
        let _ = query::walk(statement, &mut scopes);
    }
    tables.extend(scopes.rescanned.into_iter().map(|name| (name, Access::Rescan)));
    tables
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|it: char| !it.is_alphanumeric() && it != '_')
}

/// The names within one query, its subqueries included.
#[derive(Default)]
struct Scope {
    /// Its tables or their aliases, their columns, and the aliases of its results.
    defined: BTreeSet<String>,
    /// The columns that it names without a table.
    used: BTreeSet<String>,
    /// The tables that it names before a column.
    qualifiers: BTreeSet<String>,
    tables: BTreeSet<String>,
    /// Whether it reads something whose columns are unknown, to which any bare column may belong.
    has_other_source: bool,
}

/// Finds the tables of correlated subqueries.
struct Scopes<'own> {
    columns_of: &'own dyn Fn(&str) -> Option<SchemaRef>,
    /// The queries around the current node, the outermost first.
    open: Vec<Scope>,
    rescanned: BTreeSet<String>,
}

fn folded(name: &Ident) -> String {
    name.value.to_ascii_lowercase()
}

impl Visitor for Scopes<'_> {
    type Break = ();

    fn pre_visit_query(&mut self, _: &Query) -> ControlFlow<()> {
        self.open.push(Scope::default());
        ControlFlow::Continue(())
    }

    fn post_visit_query(&mut self, _: &Query) -> ControlFlow<()> {
        let mut inner = self.open.pop().unwrap_or_default();
        let Some(outer) = self.open.last_mut() else { return ControlFlow::Continue(()) };
        inner.qualifiers.retain(|name| !inner.defined.contains(name));
        inner.used.retain(|name| !inner.has_other_source && !inner.defined.contains(name));
        if !inner.qualifiers.is_empty() || !inner.used.is_empty() {
            self.rescanned.extend(inner.tables.iter().cloned());
        }
        outer.qualifiers.extend(inner.qualifiers);
        outer.used.extend(inner.used);
        outer.tables.extend(inner.tables);
        ControlFlow::Continue(())
    }

    fn pre_visit_select(&mut self, select: &Select) -> ControlFlow<()> {
        for item in &select.projection {
            if let (SelectItem::ExprWithAlias { alias, .. }, Some(scope)) =
                (item, self.open.last_mut())
            {
                scope.defined.insert(folded(alias));
            }
        }
        ControlFlow::Continue(())
    }

    fn pre_visit_table_factor(&mut self, factor: &TableFactor) -> ControlFlow<()> {
        let Some(scope) = self.open.last_mut() else { return ControlFlow::Continue(()) };
        let (name, alias) = match factor {
            TableFactor::Table { name, alias, .. } => {
                (name.0.last().and_then(|part| part.as_ident()).map(folded), alias)
            }
            TableFactor::Derived { alias, .. } | TableFactor::UNNEST { alias, .. } => (None, alias),
            _ => (None, &None),
        };
        scope.defined.extend(alias.as_ref().map(|it| folded(&it.name)).or_else(|| name.clone()));
        match name.as_deref().and_then(self.columns_of) {
            Some(columns) => {
                scope.defined.extend(columns.fields().iter().map(|it| it.name().clone()));
                scope.tables.extend(name);
            }
            None => scope.has_other_source = true,
        }
        ControlFlow::Continue(())
    }

    fn pre_visit_expr(&mut self, expression: &Expr) -> ControlFlow<()> {
        match (expression, self.open.last_mut()) {
            (Expr::Identifier(column), Some(scope)) => scope.used.extend([folded(column)]),
            (Expr::CompoundIdentifier(parts), Some(scope)) => {
                scope.qualifiers.extend(parts.iter().nth_back(1).map(folded));
            }
            _ => {}
        }
        ControlFlow::Continue(())
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use arrow::datatypes::{DataType, Field, Schema};

    use super::Access::{Rescan, Sample, Scan};
    use super::*;

    #[test]
    fn a_table_is_rescanned_where_a_subquery_uses_what_it_does_not_define() {
        let columns_of = |table: &str| {
            let key = [("homes", "district"), ("trips", "origin")]
                .into_iter()
                .find(|it| it.0 == table)?
                .1;
            Some(Arc::new(Schema::new(
                [key, "people"].map(|it| Field::new(it, DataType::Utf8, true)).to_vec(),
            )))
        };
        for (text, homes, trips) in [
            ("SELECT 'trips' FROM released.homes", Some(Scan), None),
            (
                "SELECT 1 FROM homes WHERE people = (SELECT max(people) FROM homes)",
                Some(Scan),
                None,
            ),
            (
                "WITH a AS (SELECT t.origin AS o FROM trips t ORDER BY o), b AS (SELECT o FROM a, homes) SELECT * FROM b",
                Some(Scan),
                Some(Scan),
            ),
            (
                "SELECT (SELECT 1 FROM trips t WHERE t.origin = h.district) FROM homes h",
                Some(Scan),
                Some(Rescan),
            ),
            (
                "SELECT (SELECT 1 FROM trips WHERE origin = district) FROM homes",
                Some(Scan),
                Some(Rescan),
            ),
            (
                "SELECT (SELECT 1 FROM homes b WHERE b.people > homes.people) FROM homes",
                Some(Rescan),
                None,
            ),
            (
                "SELECT 1 FROM homes h, LATERAL (SELECT * FROM (SELECT * FROM trips) t WHERE origin = h.district) l",
                Some(Scan),
                Some(Rescan),
            ),
            (
                "CREATE FUNCTION pg_temp.n() RETURNS bigint LANGUAGE sql AS 'SELECT count(*) FROM trips'",
                None,
                Some(Rescan),
            ),
            ("SELECT 1 FROM trips TABLESAMPLE SYSTEM (1)", None, Some(Sample)),
        ] {
            let found = accesses(text, &columns_of);
            assert_eq!(
                [found.get("homes").copied(), found.get("trips").copied()],
                [homes, trips],
                "{text}"
            );
        }
    }
}
