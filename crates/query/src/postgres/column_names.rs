//! Names unnamed result columns as PostgreSQL does.
//!
//! `COUNT(*)` is `count`, `1 + 1` is `?column?`. The statement can use such a name, for example in ORDER BY or in an
//! outer query. PostgreSQL allows duplicate column names. Here the second gets a numeric suffix and keeps its heading
//! as metadata, for the PostgreSQL protocol. Source: PostgreSQL 16, `FigureColname`.

use std::collections::{BTreeSet, HashMap};
use std::ops::ControlFlow;
use std::sync::Arc;

use arrow::datatypes::{Field, Schema, SchemaRef};
use datafusion::sql::sqlparser::ast::{
    DataType, Expr, Ident, ObjectName, Query, Select, SelectItem, SetExpr, Statement,
    TrimWhereField, VisitorMut,
};

/// The metadata key for a field's heading, if that differs from its name.
const HEADING: &str = "heading";

/// The name of each column, where known; `None` if one item expands to several columns.
pub type Names = Option<Vec<Option<String>>>;

/// The column names of a statement; `None` for plain column references, which keep their own.
#[must_use]
pub fn names(statement: &Statement) -> Names {
    let Statement::Query(query) = statement else { return None };
    let name = |item: &SelectItem| match item {
        SelectItem::UnnamedExpr(Expr::Identifier(_) | Expr::CompoundIdentifier(_)) => Some(None),
        SelectItem::UnnamedExpr(expression) => Some(Some(unnamed(expression))),
        SelectItem::ExprWithAlias { alias, .. } => Some(Some(plain(alias))),
        _ => None,
    };
    first(&query.body)?.projection.iter().map(name).collect()
}

/// Applies these names to the columns; duplicates get a numeric suffix.
#[must_use]
pub fn headed(schema: &Schema, names: &Names) -> SchemaRef {
    let mut taken = BTreeSet::new();
    let fields = schema.fields().iter().enumerate().map(|(at, field)| {
        let known = names.as_ref().and_then(|it| it.get(at).cloned().flatten());
        let heading = known.unwrap_or_else(|| field.name().clone());
        let mut name = heading.clone();
        let mut number = 2_u32;
        while !taken.insert(name.clone()) {
            name = format!("{heading}_{number}");
            number += 1;
        }
        let own = field.as_ref().clone().with_metadata(HashMap::new());
        if name == heading {
            return own.with_name(name);
        }
        own.with_name(name).with_metadata([(HEADING.to_owned(), heading)].into())
    });
    Arc::new(Schema::new(fields.collect::<Vec<_>>()))
}

/// The heading of a column, for outputs that allow duplicate names.
#[must_use]
pub fn heading(field: &Field) -> &str {
    field.metadata().get(HEADING).map_or_else(|| field.name().as_str(), String::as_str)
}

/// Names the columns of every SELECT, unless another of its columns has the same name.
pub fn name_all(statement: &mut Statement) {
    let _: ControlFlow<()> = crate::postgres::walk::walk_mut(statement, &mut Named);
}

struct Named;

impl VisitorMut for Named {
    type Break = ();

    fn pre_visit_query(&mut self, query: &mut Query) -> ControlFlow<()> {
        each(&mut query.body);
        ControlFlow::Continue(())
    }
}

fn each(body: &mut SetExpr) {
    match body {
        SetExpr::Select(select) => named(select),
        SetExpr::SetOperation { left, right, .. } => {
            each(left);
            each(right);
        }
        _ => {}
    }
}

fn named(select: &mut Select) {
    let name = |item: &SelectItem| match item {
        SelectItem::UnnamedExpr(expression) => Some(unnamed(expression)),
        SelectItem::ExprWithAlias { alias, .. } => Some(plain(alias)),
        _ => None,
    };
    let names: Vec<Option<String>> = select.projection.iter().map(name).collect();
    for (at, (item, name)) in select.projection.iter_mut().zip(&names).enumerate() {
        let (SelectItem::UnnamedExpr(expression), Some(name)) = (&item, name) else { continue };
        if matches!(expression, Expr::Identifier(_) | Expr::CompoundIdentifier(_)) {
            continue;
        }
        // The same expression twice would be one column of the plan.
        let alone = names.iter().flatten().filter(|it| *it == name).count() == 1;
        let alias = if alone { name.clone() } else { format!("{name} {at}") };
        let alias = Ident::with_quote('"', alias);
        *item = SelectItem::ExprWithAlias { expr: expression.clone(), alias };
    }
}

/// A name as PostgreSQL folds it: lower case unless it is quoted.
fn plain(name: &Ident) -> String {
    if name.quote_style.is_some() { name.value.clone() } else { name.value.to_lowercase() }
}

/// The SELECT that determines the columns of a query body.
fn first(body: &SetExpr) -> Option<&Select> {
    match body {
        SetExpr::Select(select) => Some(select),
        SetExpr::SetOperation { left, .. } => first(left),
        SetExpr::Query(query) => first(&query.body),
        _ => None,
    }
}

fn unnamed(expression: &Expr) -> String {
    found(expression).map_or_else(|| "?column?".to_owned(), |it| it.0)
}

/// A name, and whether it is strong: a strong name overrides a type name or `case`.
fn found(expression: &Expr) -> Option<(String, bool)> {
    let strong = |name: &str| Some((name.to_owned(), true));
    match expression {
        Expr::Identifier(name) => strong(&name.value),
        Expr::CompoundIdentifier(names) => strong(&names.last()?.value),
        Expr::Function(it) => strong(&last(&it.name)?),
        Expr::Nested(inner) | Expr::Collate { expr: inner, .. } => found(inner),
        Expr::CompoundFieldAccess { root, .. } => found(root),
        Expr::Cast { expr, data_type, .. } => {
            found(expr).filter(|it| it.1).or_else(|| Some((type_name(data_type), false)))
        }
        Expr::TypedString(it) => Some((type_name(&it.data_type), false)),
        Expr::Interval(_) => Some(("interval".to_owned(), false)),
        Expr::Case { else_result, .. } => {
            let other = else_result.as_ref().and_then(|it| found(it)).filter(|it| it.1);
            other.or_else(|| Some(("case".to_owned(), false)))
        }
        Expr::Subquery(query) => match first(&query.body)?.projection.first()? {
            SelectItem::ExprWithAlias { alias, .. } => strong(&alias.value),
            SelectItem::UnnamedExpr(inner) => found(inner),
            _ => None,
        },
        Expr::Exists { .. } => strong("exists"),
        Expr::Array(_) => strong("array"),
        Expr::Tuple(_) => strong("row"),
        Expr::Extract { .. } => strong("extract"),
        Expr::Ceil { .. } => strong("ceil"),
        Expr::Floor { .. } => strong("floor"),
        Expr::Position { .. } => strong("position"),
        Expr::Substring { shorthand: true, .. } => strong("substr"),
        Expr::Substring { .. } => strong("substring"),
        Expr::Overlay { .. } => strong("overlay"),
        Expr::AtTimeZone { .. } => strong("timezone"),
        Expr::Trim { trim_where, .. } => strong(match trim_where {
            Some(TrimWhereField::Leading) => "ltrim",
            Some(TrimWhereField::Trailing) => "rtrim",
            _ => "btrim",
        }),
        _ => None,
    }
}

fn last(name: &ObjectName) -> Option<String> {
    Some(name.0.last()?.as_ident()?.value.to_ascii_lowercase())
}

/// The name that PostgreSQL has for a type.
fn type_name(of: &DataType) -> String {
    let text = of.to_string().to_ascii_lowercase();
    let base = text.split('(').next().unwrap_or_default().trim();
    match base {
        "int" | "integer" | "int4" => "int4",
        "bigint" | "int8" => "int8",
        "smallint" | "int2" => "int2",
        "boolean" => "bool",
        "real" | "float4" => "float4",
        "double precision" | "double" | "float" | "float8" => "float8",
        "decimal" | "dec" => "numeric",
        "character varying" => "varchar",
        "char" | "character" => "bpchar",
        "timestamp without time zone" => "timestamp",
        "timestamp with time zone" => "timestamptz",
        other => other,
    }
    .to_owned()
}

#[cfg(test)]
mod tests {
    use arrow::datatypes::DataType as Kind;
    use datafusion::sql::sqlparser::dialect::PostgreSqlDialect;
    use datafusion::sql::sqlparser::parser::Parser;

    use super::*;

    fn parsed(sql: &str) -> Statement {
        Parser::parse_sql(&PostgreSqlDialect {}, sql).unwrap().remove(0)
    }

    /// As PostgreSQL 16 answers these.
    #[test]
    fn columns_are_called_as_postgresql_calls_them() {
        for (item, name) in [
            ("COUNT(*)", "count"),
            ("COUNT(DISTINCT s.id)", "count"),
            ("1 + 1", "?column?"),
            ("'a'", "?column?"),
            ("TRUE", "?column?"),
            ("a IS NULL", "?column?"),
            ("'1'::int", "int4"),
            ("SUM(x)::numeric(9, 2)", "sum"),
            ("CAST(1.5 AS double precision)", "float8"),
            ("a::text", "a"),
            ("DATE '2026-10-01'", "date"),
            ("CASE WHEN a THEN 1 ELSE 2 END", "case"),
            ("CASE WHEN a THEN 1 ELSE b END", "b"),
            ("COALESCE(a, 0)", "coalesce"),
            ("ROUND(AVG(x))", "round"),
            ("EXTRACT(year FROM d)", "extract"),
            ("trim(a)", "btrim"),
            ("(SELECT MAX(b) FROM t)", "max"),
            ("EXISTS (SELECT 1)", "exists"),
            ("percentile_cont(0.9) WITHIN GROUP (ORDER BY x)", "percentile_cont"),
        ] {
            let sql = format!("SELECT {item} FROM t UNION ALL SELECT 1 AS other");
            assert_eq!(names(&parsed(&sql)), Some(vec![Some(name.to_owned())]), "{item}");
        }
        assert_eq!(
            names(&parsed("SELECT a, t.b, 1 AS c FROM t")),
            Some(vec![None, None, Some("c".into())])
        );
        assert_eq!(names(&parsed("SELECT *, 1 FROM t")), None);
    }

    #[test]
    fn two_columns_of_one_heading_are_told_apart() {
        let fields = ["a", "b", "n"].map(|it| Field::new(it, Kind::Int64, true));
        let schema = Schema::new(fields.to_vec());
        let names = Some(vec![Some("count".to_owned()), Some("count".to_owned()), None]);
        let headed = headed(&schema, &names);
        let told = |of: fn(&Field) -> &str| -> Vec<&str> {
            headed.fields().iter().map(|it| of(it)).collect()
        };
        assert_eq!(told(|it| it.name()), ["count", "count_2", "n"]);
        assert_eq!(told(heading), ["count", "count", "n"]);
    }
}
