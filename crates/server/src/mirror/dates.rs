//! Makes the texts of days and months in a copy compare as dates do.
//!
//! Such a column has a domain over `text`, so clients still see a text. PostgreSQL takes an untyped literal for a value of
//! that domain, and then finds our operator before its own. `day >= '2026-10-05 00:00:00'` so becomes
//! `day >= day_label('2026-10-05 00:00:00')`, which an index can serve. Source: PostgreSQL 15, 10.2.
//!
//! An operator is found only on the search path, so each schema of a copy has them, and `public` too if we may write there.
//! None takes a `varchar`: PostgreSQL would choose it for any two columns of that type.
//! The catalogue's type `"char"` would fit ours and PostgreSQL's own equally well, and so gets plain operators of its own.

use arrow::datatypes::{DataType, Field};
use error::Result;
use query::{Described, TimeText};
use tokio_postgres::Transaction;

use super::locks::attempt;
use super::maps::views;
use super::{quoted, refused, run};
use crate::time_texts::{COMPARISONS, label_function};

/// The schema of the domains and their functions, which everybody may use.
const SCHEMA: &str = "quorate_dates";

/// Clients compare the catalogue's letters with texts, as in `relkind = ANY (ARRAY['r', 'p'])`.
const LETTERS: [[&str; 2]; 2] = [["\"char\"", "text"], ["text", "\"char\""]];

/// The domain of a table's column, if it holds such texts.
pub(super) fn domain_of(table: &str, column: &Field) -> Option<String> {
    let kind =
        TimeText::of(table, column.name()).filter(|_| *column.data_type() == DataType::Utf8)?;
    Some(domain(kind))
}

fn domain(kind: TimeText) -> String {
    format!("{SCHEMA}.{}_text", kind.name())
}

/// Gives these columns their domains in a table that an earlier version wrote, unless somebody's view depends on them.
pub(super) async fn convert(work: &Transaction<'_>, schema: &str, table: &Described) -> Result<()> {
    let whole = format!("{}.{}", quoted(schema), quoted(&table.name));
    let plain = "SELECT attname::text FROM pg_attribute WHERE attrelid = to_regclass($1) AND atttypid = 'text'::regtype";
    let mut changes = Vec::new();
    for row in work.query(plain, &[&whole]).await.map_err(|cause| refused(&cause))? {
        let Ok(column) = table.columns.field_with_name(row.get(0)) else { continue };
        let domain = domain_of(&table.name, column);
        changes
            .extend(domain.map(|domain| format!("ALTER {} TYPE {domain}", quoted(column.name()))));
    }
    if !changes.is_empty() {
        let maps = views(work, schema, &table.name).await?.into_iter();
        let without_maps: String = maps.map(|map| ["DROP VIEW ", &map, "; "].concat()).collect();
        attempt(work, &format!("{without_maps}ALTER TABLE {whole} {}", changes.join(", "))).await?;
    }
    Ok(())
}

/// The types on the two sides of each operator.
fn operands(kind: TimeText) -> [[String; 2]; 3] {
    [
        [domain(kind), domain(kind)],
        [domain(kind), "text".to_owned()],
        ["text".to_owned(), domain(kind)],
    ]
}

/// Creates the domains and their functions, unless the database has them.
pub(super) async fn prepare(work: &Transaction<'_>) -> Result<()> {
    let known = work.query_opt("SELECT FROM pg_namespace WHERE nspname = $1", &[&SCHEMA]).await;
    if known.map_err(|cause| refused(&cause))?.is_some() {
        return Ok(());
    }
    let mut all = vec![
        format!("CREATE SCHEMA {SCHEMA}; GRANT USAGE ON SCHEMA {SCHEMA} TO PUBLIC"),
        format!(
            "CREATE FUNCTION {SCHEMA}.refuse(text) RETURNS boolean LANGUAGE plpgsql IMMUTABLE STRICT PARALLEL SAFE AS \
             $f$BEGIN RAISE invalid_datetime_format USING MESSAGE = \
             format('%L is not written as the values of this column are: put it on the right of the comparison', $1); END$f$"
        ),
    ];
    let function = |name: &str, [left, right]: [&str; 2], body: String| {
        format!(
            "CREATE FUNCTION {SCHEMA}.{name}({left}, {right}) RETURNS boolean LANGUAGE sql IMMUTABLE \
             PARALLEL SAFE AS $f$SELECT {body}$f$"
        )
    };
    for kind in TimeText::ALL {
        all.push(format!("CREATE DOMAIN {} AS text", domain(kind)));
        all.push(label_function(SCHEMA, kind));
        for (name, sign) in COMPARISONS {
            all.extend(operands(kind).into_iter().map(|[left, right]| {
                function(name, [&left, &right], comparison(kind, sign, left == "text"))
            }));
        }
    }
    for (name, sign) in COMPARISONS {
        let as_texts = format!("$1::text OPERATOR(pg_catalog.{sign}) $2::text");
        all.extend(LETTERS.map(|operands| function(name, operands, as_texts.clone())));
    }
    let may_write =
        "SELECT FROM pg_namespace WHERE nspname = 'public' AND has_schema_privilege(oid, 'CREATE')";
    if work.query_opt(may_write, &[]).await.map_err(|cause| refused(&cause))?.is_some() {
        all.push(operators("public"));
    }
    run(work, &all.join(";")).await
}

/// The column is taken to be on the left, unless that side is a plain text.
fn comparison(kind: TimeText, sign: &str, is_column_on_right: bool) -> String {
    let label = |value: &str| format!("{SCHEMA}.{}_label({value}::text)", kind.name());
    let mut sides = if is_column_on_right {
        [label("$1"), "$2::text".to_owned()]
    } else {
        ["$1::text".to_owned(), label("$2")]
    };
    // The rows that are not by day lie in no range of days.
    if kind == TimeText::Day && !["=", "<>"].contains(&sign) {
        sides = sides.map(|side| format!("nullif({side}, 'all')"));
    }
    let compared = sides.join(&format!(" OPERATOR(pg_catalog.{sign}) "));
    if is_column_on_right {
        return compared;
    }
    // An untyped literal on the left looks like a column here. It is refused while the statement is planned, unless it is a
    // label. The first condition is cheap, and holds for every value of a column.
    let is_plain = match kind {
        TimeText::Day => "$1::text LIKE '____-__-__'",
        TimeText::Month => "$1::text LIKE '____-__'",
        _ => "$1::text NOT LIKE '____-__-__%'",
    };
    format!(
        "{compared} AND ({is_plain} OR $1::text OPERATOR(pg_catalog.=) {} OR {SCHEMA}.refuse($1::text))",
        label("$1")
    )
}

/// The statements that give a schema the operators.
fn operators(schema: &str) -> String {
    let create = |(name, sign): (&str, &str), [left, right]: [String; 2]| {
        format!(
            "CREATE OPERATOR {}.{sign} (LEFTARG = {left}, RIGHTARG = {right}, FUNCTION = {SCHEMA}.{name});",
            quoted(schema)
        )
    };
    every_operator().map(|(comparison, operands)| create(comparison, operands)).collect()
}

/// The statements that take them away, so that the schema can be dropped.
pub(super) fn without_operators(schema: &str) -> String {
    let drop = |sign: &str, [left, right]: [String; 2]| {
        format!("DROP OPERATOR IF EXISTS {}.{sign} ({left}, {right});", quoted(schema))
    };
    every_operator().map(|((_, sign), operands)| drop(sign, operands)).collect()
}

fn every_operator() -> impl Iterator<Item = ((&'static str, &'static str), [String; 2])> {
    let letters = || LETTERS.map(|operands| operands.map(str::to_owned));
    let all_operands = move || TimeText::ALL.into_iter().flat_map(operands).chain(letters());
    COMPARISONS
        .into_iter()
        .flat_map(move |sign| all_operands().map(move |operands| (sign, operands)))
}

/// Gives a schema of a copy the operators, unless it has them.
pub(super) async fn equip(work: &Transaction<'_>, schema: &str) -> Result<()> {
    let known = "SELECT FROM pg_operator WHERE oprnamespace = to_regnamespace($1) AND oprleft = to_regtype($2) LIMIT 1";
    let known = work.query_opt(known, &[&quoted(schema), &domain(TimeText::Day)]).await;
    if known.map_err(|cause| refused(&cause))?.is_none() {
        run(work, &operators(schema)).await?;
    }
    Ok(())
}
