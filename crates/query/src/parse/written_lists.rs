//! Writes out `unnest` and `generate_series` as `VALUES`, in a statement about people.
//!
//! A question may be joined with a list only if all its entries are known before any row is read. So
//! `generate_series(0, 20, 10) AS h` becomes `(VALUES (0), (10), (20)) AS h (h)`. Any other call stays as it is.

use std::ops::ControlFlow;

use datafusion::sql::sqlparser::ast::{
    DataType, Expr, FunctionArg, FunctionArgExpr, FunctionArguments, Ident, ObjectName, Query,
    Select, SelectItem, Statement, TableAlias, TableAliasColumnDef, TableFactor, TableWithJoins,
    VisitorMut,
};
use datafusion::sql::sqlparser::dialect::PostgreSqlDialect;
use datafusion::sql::sqlparser::parser::Parser;
use jiff::Span;
use jiff::civil::Date;

use super::table_names::table_names;
use crate::postgres::walk::walk_mut;
use crate::schema::dates::date_part_of;
use crate::schema::view;

/// The most entries of a series, and of all lists of a statement.
const ENTRIES_MAX: usize = 3_000;

pub fn rewrite(statement: &mut Statement, sql: &str) {
    let lower = sql.to_ascii_lowercase();
    let has_list = lower.contains("unnest") || lower.contains("generate_series");
    if has_list && table_names(sql).iter().any(|table| view::named(&table.name).is_some()) {
        let mut words = lower.split(|letter: char| !letter.is_alphanumeric() && letter != '_');
        let names_value = words.any(|word| word == "value");
        let _ = walk_mut(statement, &mut Lists { room: ENTRIES_MAX, names_value });
    }
}

struct Lists {
    room: usize,
    /// The built-in engine calls the column of a series `value`, and a statement may rely on that.
    names_value: bool,
}

impl Lists {
    /// The query for one call of `unnest` or `generate_series`.
    fn query(
        &mut self,
        function: &str,
        arguments: &[&Expr],
        is_numbered: bool,
    ) -> Option<Box<Query>> {
        let mut columns = match function {
            "unnest" => {
                arguments.iter().map(|array| elements(array)).collect::<Option<Vec<_>>>()?
            }
            "generate_series" => vec![series(arguments)?],
            _ => return None,
        };
        let length = columns.iter().map(Vec::len).max().filter(|length| *length > 0)?;
        self.room = self.room.checked_sub(length)?;
        columns.extend(is_numbered.then(|| (1..=length).map(|it| it.to_string()).collect()));
        let row = |at: usize| {
            let values = columns.iter().map(|column| column.get(at).map_or("NULL", String::as_str));
            values.collect::<Vec<_>>().join(", ")
        };
        // `VALUES` would not tell the type of a parameter.
        let sql = match length {
            1 => format!("SELECT {}", row(0)),
            _ => format!("VALUES ({})", (0..length).map(row).collect::<Vec<_>>().join("), (")),
        };
        Parser::new(&PostgreSqlDialect {}).try_with_sql(&sql).ok()?.parse_query().ok()
    }

    fn table(&mut self, factor: &TableFactor) -> Option<TableFactor> {
        let (function, arguments, alias, is_numbered) = match factor {
            TableFactor::UNNEST { array_exprs, alias, with_ordinality, .. } => {
                ("unnest".to_owned(), array_exprs.iter().collect(), alias, *with_ordinality)
            }
            TableFactor::Table { name, args: Some(given), alias, with_ordinality, .. } => {
                (function_name(name), unnamed(&given.args)?, alias, *with_ordinality)
            }
            _ => return None,
        };
        let mut alias = alias.clone()?;
        if alias.columns.is_empty() {
            if self.names_value {
                return None;
            }
            alias.columns.push(column(alias.name.clone()));
            alias.columns.extend(is_numbered.then(|| column(Ident::new("ordinality"))));
        }
        Some(derived(self.query(&function, &arguments, is_numbered)?, alias))
    }

    /// Moves the only call of `SELECT unnest(…)` into a FROM.
    fn move_into_from(&mut self, select: &mut Select) -> Option<()> {
        let [SelectItem::UnnamedExpr(value) | SelectItem::ExprWithAlias { expr: value, .. }] =
            &mut select.projection[..]
        else {
            return None;
        };
        let call = if let Expr::Cast { expr, .. } = value { &mut **expr } else { value };
        let Expr::Function(function) = &*call else { return None };
        let FunctionArguments::List(given) = &function.args else { return None };
        let name = Ident::new(function_name(&function.name));
        let query = self.query(&name.value, &unnamed(&given.args)?, false)?;
        let columns = vec![column(name.clone())];
        let alias = TableAlias { explicit: true, name: name.clone(), columns, at: None };
        *call = Expr::Identifier(name);
        select.from.push(TableWithJoins { relation: derived(query, alias), joins: Vec::new() });
        Some(())
    }
}

impl VisitorMut for Lists {
    type Break = ();

    fn post_visit_table_factor(&mut self, factor: &mut TableFactor) -> ControlFlow<()> {
        if let Some(written) = self.table(factor) {
            *factor = written;
        }
        ControlFlow::Continue(())
    }

    fn post_visit_select(&mut self, select: &mut Select) -> ControlFlow<()> {
        if select.from.is_empty() {
            self.move_into_from(select);
        }
        ControlFlow::Continue(())
    }
}

fn function_name(name: &ObjectName) -> String {
    name.to_string().to_ascii_lowercase()
}

fn unnamed(arguments: &[FunctionArg]) -> Option<Vec<&Expr>> {
    let values = arguments.iter().map(|argument| match argument {
        FunctionArg::Unnamed(FunctionArgExpr::Expr(value)) => Some(value),
        _ => None,
    });
    values.collect()
}

const fn column(name: Ident) -> TableAliasColumnDef {
    TableAliasColumnDef { name, data_type: None }
}

const fn derived(subquery: Box<Query>, alias: TableAlias) -> TableFactor {
    TableFactor::Derived { lateral: false, subquery, alias: Some(alias), sample: None }
}

/// A value without its brackets and casts.
fn bare(value: &Expr) -> &Expr {
    match value {
        Expr::Nested(inner) | Expr::Cast { expr: inner, .. } => bare(inner),
        other => other,
    }
}

fn is_parameter(value: &Expr) -> bool {
    bare(value).to_string().starts_with('$')
}

/// The elements of a written array, as SQL. While a parameter has no value, its first element gives the column its type.
fn elements(array: &Expr) -> Option<Vec<String>> {
    match array {
        Expr::Value(_) if is_parameter(array) => {
            Some(vec![format!("(CAST({array} AS text[]))[1]")])
        }
        _ if is_parameter(array) => Some(vec![format!("({array})[1]")]),
        Expr::Array(written) => Some(written.elem.iter().map(ToString::to_string).collect()),
        Expr::Nested(inner) => elements(inner),
        Expr::Cast { expr, data_type: kind @ DataType::Array(_), .. } => {
            let kind = kind.to_string();
            let cast = |value: String| format!("CAST({value} AS {})", kind.trim_end_matches("[]"));
            Some(elements(expr)?.into_iter().map(cast).collect())
        }
        _ => None,
    }
}

/// The values of a series of whole numbers or of days, as SQL.
fn series(arguments: &[&Expr]) -> Option<Vec<String>> {
    let ([first, last] | [first, last, _]) = arguments else { return None };
    if is_parameter(first) || is_parameter(last) {
        return Some(vec![format!("coalesce({first}, {last})")]);
    }
    let step = arguments.get(2).copied();
    let values: Vec<String> = if let Some(first) = whole(first) {
        let (last, step) = (whole(last)?, step.map_or(Some(1), whole).filter(|step| *step > 0)?);
        let numbers = std::iter::successors(Some(first), |number| number.checked_add(step));
        let numbers = numbers.take_while(|number| *number <= last);
        numbers.take(ENTRIES_MAX + 1).map(|number| number.to_string()).collect()
    } else {
        let (last, step) = (day(last)?, days(step?)?);
        let all = std::iter::successors(day(first), |day| day.checked_add(step).ok());
        let all = all.take_while(|day| *day <= last);
        all.take(ENTRIES_MAX + 1).map(|day| format!("TIMESTAMP '{day} 00:00:00'")).collect()
    };
    Some(values)
}

fn whole(value: &Expr) -> Option<i64> {
    bare(value).to_string().parse().ok()
}

/// The text of a literal of any type.
fn text(value: &Expr) -> Option<String> {
    match bare(value) {
        Expr::Value(written) => written.clone().into_string(),
        Expr::TypedString(written) => written.value.clone().into_string(),
        Expr::Interval(interval) => {
            let unit = interval.leading_field.as_ref().map_or_default(ToString::to_string);
            Some(format!("{} {unit}", text(&interval.value)?))
        }
        _ => None,
    }
}

/// A day, or its midnight.
fn day(value: &Expr) -> Option<Date> {
    let text = text(value)?;
    let date = date_part_of(&text)?;
    let is_midnight = text[date.len()..].chars().all(|letter| "T 0:.".contains(letter));
    date.parse().ok().filter(|_| is_midnight)
}

/// A step of whole days, weeks or months.
fn days(value: &Expr) -> Option<Span> {
    let step: Span = text(value)?.trim().to_ascii_lowercase().parse().ok()?;
    let has_days = step.get_months() > 0 || step.get_weeks() > 0 || step.get_days() > 0;
    (has_days && step.get_hours() == 0 && step.get_minutes() == 0).then_some(step)
}
