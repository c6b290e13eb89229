//! Copies released tables and estimates into a PostgreSQL, with places on the map where it has PostGIS.

mod address;
mod client_certificate;
mod dates;
mod host_name;
mod locks;
mod maps;
mod password_file;
mod recall;
mod sessions;
mod sources;
mod tls_settings;
mod trust;
mod variables;
mod watch;

use std::collections::{BTreeMap, BTreeSet};
use std::io::Cursor;

use arrow::array::RecordBatch;
use arrow::csv::WriterBuilder;
use error::{Code, Error, Result};
use futures::SinkExt;
use query::{Cells, Described, ESTIMATES, FIGURES, FreeTable, Slice};
use tokio_postgres::{Client, Transaction};

pub use self::address::{check_address, connect};
use self::locks::{attempt, empty, identify};
pub use self::maps::places;
use self::maps::{draw, is_drawn, is_there, kind, views, with_geometry};
pub use self::recall::{pause_watch, recall, recall_from};
pub(crate) use self::watch::watch;
pub use query::split::quoted;

/// The schema that has everything that was published.
pub const EVERYTHING: &str = "released";

/// The comment prefix of each schema that a copy created; other schemas are never touched.
const MARK: &str = "Published by Quorate";

/// NULL in the transferred data; no label is spelt like this.
const NULL: &str = r"\N";

/// The desired state of a schema.
pub struct Schema {
    /// Its name.
    pub name: String,
    /// The role that may read it; only its owner when absent.
    pub reader: Option<String>,
    /// Its tables.
    pub tables: Vec<Table>,
}

/// The desired state of a table.
pub struct Table {
    /// Its name, columns and comments.
    pub about: Described,
    /// Its rows.
    pub rows: Vec<RecordBatch>,
}

/// The outcome for a table.
pub struct Copied {
    /// Its schema and name.
    pub name: String,
    /// Its rows.
    pub rows: u64,
    /// Whether it differed from what was published.
    pub differs: bool,
    /// Its current state.
    pub state: State,
}

/// The state of a table after a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize)]
#[serde(rename_all = "snake_case")]
pub enum State {
    /// It has the published rows.
    Published,
    /// It is dropped.
    Removed,
    /// It has no rows and no partner may read it; it stays while a view or an open transaction of another user needs it.
    Emptied,
    /// It is a schema whose privileges were set to those of the agreements.
    Granted,
}

/// The name of a partner in the names of its schema and its role.
#[must_use]
pub fn spelt(partner: &str) -> String {
    partner.replace('-', "_")
}

/// The role that reads a partner's schema.
#[must_use]
pub fn reader_of(schema: &str) -> Option<String> {
    let partner =
        [EVERYTHING, ESTIMATES, FIGURES].into_iter().find_map(|it| schema.strip_prefix(it))?;
    Some(format!("quorate_{}", partner.strip_prefix('_')?))
}

/// The name of a schema of estimates beside one of released tables: `figures_shop` for `figures` and `released_shop`.
#[doc(hidden)]
#[must_use]
pub fn estimates_beside(released: &str, estimates: &str) -> String {
    released.replacen(EVERYTHING, estimates, 1)
}

/// The schemas of the database that no copy created, and whose names begin as those of estimates do.
///
/// # Errors
/// `M02` when the database refuses.
#[doc(hidden)]
pub async fn foreign_estimates(client: &Client) -> Result<Vec<String>> {
    let foreign = "SELECT nspname::text FROM pg_namespace WHERE split_part(nspname::text, '_', 1) = ANY ($1) \
                   AND NOT starts_with(coalesce(obj_description(oid, 'pg_namespace'), ''), $2)";
    let foreign = client.query(foreign, &[&[ESTIMATES, FIGURES].as_slice(), &MARK]).await;
    Ok(foreign.map_err(|cause| refused(&cause))?.iter().map(|row| row.get(0)).collect())
}

/// Makes the database contain `schemas`, and removes whatever else earlier copies left there; a check changes nothing.
///
/// # Errors
/// `M02` when somebody else's schema has the same name, or the database refuses.
pub async fn copy(client: &mut Client, schemas: &[Schema], is_check: bool) -> Result<Vec<Copied>> {
    copy_from(client, schemas, &RowSources::new(), is_check).await
}

/// The tables whose rows are read only when their turn comes, by the names of their schema and their own.
#[doc(hidden)]
pub type RowSources = BTreeMap<String, BTreeMap<String, FreeTable>>;

/// As [`copy`], but with the rows of only one table in memory at a time.
///
/// # Errors
/// As [`copy`]; a fault when a release differs from what was published.
#[doc(hidden)]
pub async fn copy_from(
    client: &mut Client,
    schemas: &[Schema],
    sources: &RowSources,
    is_check: bool,
) -> Result<Vec<Copied>> {
    let listed = Slice { cells: Cells::Listed, ..Slice::default() };
    let work = locks::begin(client, "1s").await?;
    dates::prepare(&work).await?;
    let has_maps = is_there(&work).await?;
    let is_land = |it: &Table| it.about.columns.fields().iter().any(|it| is_drawn(it));
    let is_held = |it: &&Table| has_maps || !is_land(it);
    let land = schemas.iter().find(|it| has_maps && it.tables.iter().any(is_land));
    let (mut copied, mut number) = (Vec::new(), 0);
    for schema in schemas {
        begin(&work, schema).await?;
        dates::equip(&work, &schema.name).await?;
        identify(&work, &schema.name).await?;
        let mut whole = Vec::new();
        for table in schema.tables.iter().filter(is_held) {
            let rows = match sources.get(&schema.name).and_then(|it| it.get(&table.about.name)) {
                Some(source) => vec![source.batch(&listed, &table.about.columns)?],
                None => table.rows.clone(),
            };
            let about = if has_maps { with_geometry(&table.about) } else { table.about.clone() };
            let filled = Table { about, rows };
            let done = table_into(&work, schema, (number, &filled)).await?;
            whole.extend((done.state == State::Published).then_some(table));
            copied.push(done);
            number += 1;
        }
        copied.extend(withdraw(&work, schema).await?);
        if let Some(land) = land {
            draw(&work, (&schema.name, &whole), land).await?;
        }
        copied.extend(grant(&work, (schema, &whole), schemas).await?);
    }
    let names: Vec<&str> = schemas.iter().map(|it| it.name.as_str()).collect();
    let gone = "SELECT nspname::text FROM pg_namespace WHERE nspname <> ALL ($1) \
                AND obj_description(oid, 'pg_namespace') LIKE $2 || '%'";
    for row in work.query(gone, &[&names, &MARK]).await.map_err(|it| refused(&it))? {
        let schema = Schema { name: row.get(0), reader: None, tables: Vec::new() };
        identify(&work, &schema.name).await?;
        copied.extend(withdraw(&work, &schema).await?);
        let removal = format!(
            "{}DROP SCHEMA {}",
            dates::without_operators(&schema.name),
            quoted(&schema.name)
        );
        let state = if attempt(&work, &removal).await? {
            Some(State::Removed)
        } else {
            shut(&work, &schema.name).await?.then_some(State::Granted)
        };
        copied.extend(state.map(|state| Copied {
            name: schema.name,
            rows: 0,
            differs: true,
            state,
        }));
    }
    if !is_check {
        sources::record(&work, sources).await?;
    }
    let end = if is_check { work.rollback().await } else { work.commit().await };
    end.map_err(|it| refused(&it))?;
    Ok(copied)
}

/// Creates a schema, or verifies that it is one of ours.
async fn begin(work: &Transaction<'_>, schema: &Schema) -> Result<()> {
    let known = "SELECT coalesce(obj_description(oid, 'pg_namespace'), '') FROM pg_namespace WHERE nspname = $1";
    let known = work.query_opt(known, &[&schema.name]).await.map_err(|it| refused(&it))?;
    let name = quoted(&schema.name);
    match known.map(|it| it.get::<_, String>(0)) {
        Some(comment) if comment.starts_with(MARK) => Ok(()),
        Some(_) => Err(Error::input(
            Code::M02,
            format!("the database has a schema {name} that Quorate did not create"),
        )
        .allowed("a database of its own, or one without schemas called released")
        .remedy("create one: CREATE DATABASE quorate")),
        None => {
            run(work, &format!("CREATE SCHEMA {name}")).await?;
            let about =
                format!("{MARK}: statistics about groups, copied from its register; do not edit");
            run(work, &format!("COMMENT ON SCHEMA {name} IS {}", literal(&about))).await
        }
    }
}

/// Makes a table match what was published; a table that already matches is left alone.
async fn table_into(
    work: &Transaction<'_>,
    schema: &Schema,
    (number, table): (usize, &Table),
) -> Result<Copied> {
    let Described { name, columns, comments, summary, .. } = &table.about;
    let whole = format!("{}.{}", quoted(&schema.name), quoted(name));
    let list: Vec<String> =
        columns.fields().iter().map(|it| format!("{} {}", quoted(it.name()), kind(it))).collect();
    // PostgreSQL's names are too short to include the schema name.
    let fresh = format!("fresh_{number}");
    run(
        work,
        &format!("CREATE TEMP TABLE {} ({}) ON COMMIT DROP", quoted(&fresh), list.join(", ")),
    )
    .await?;
    let rows = send(work, &fresh, &table.rows).await?;
    let fresh = quoted(&fresh);
    // Key columns come before measures; a key is null in levels that lack its dimension.
    let keys = table.about.key_columns().take_while(|it| !is_drawn(it));
    let keys: Vec<&str> = keys.map(|it| it.name().as_str()).collect();
    let is_null =
        |it: &RecordBatch| it.columns().iter().take(keys.len()).any(|it| it.null_count() > 0);
    let are_whole = !table.rows.iter().any(is_null);
    let wanted = columns.fields().iter().enumerate().map(|(at, it)| {
        let known = if are_whole && at < keys.len() { " NOT NULL" } else { "" };
        format!("{} {}{known}", it.name(), kind(it))
    });
    let wanted: Vec<String> = wanted.collect();
    let stored = stored_columns(work, &whole, &wanted, &list).await?;
    let copied = |differs| Copied {
        name: format!("{}.{name}", schema.name),
        rows,
        differs,
        state: State::Published,
    };
    if stored.as_ref() == Some(&wanted) {
        dates::convert(work, &schema.name, &table.about).await?;
        let other = format!(
            "SELECT EXISTS ((TABLE {fresh} EXCEPT ALL TABLE {whole}) UNION ALL (TABLE {whole} EXCEPT ALL TABLE {fresh}))"
        );
        let other = work.query_one(&other, &[]).await.map_err(|it| refused(&it))?;
        if !other.get::<_, bool>(0) {
            return Ok(copied(false));
        }
        run(work, &format!("DELETE FROM {whole}")).await?;
    } else {
        if stored.is_some() && remove(work, &schema.name, name).await?.state == State::Emptied {
            let id = work.query_one("SELECT to_regclass($1)::oid", &[&whole]).await;
            let aside = format!("{name}_old_{}", id.map_err(|it| refused(&it))?.get::<_, u32>(0));
            if !attempt(work, &format!("ALTER TABLE {whole} RENAME TO {}", quoted(&aside))).await? {
                return Ok(Copied { rows: 0, state: State::Emptied, ..copied(true) });
            }
        }
        let keys: Vec<String> = keys.iter().map(|it| quoted(it)).collect();
        let declared = columns.fields().iter().map(|column| {
            let kind = dates::domain_of(name, column).unwrap_or_else(|| kind(column));
            format!("{} {kind}", quoted(column.name()))
        });
        let (list, keys) = (declared.collect::<Vec<_>>().join(", "), keys.join(", "));
        let key = if are_whole { "PRIMARY KEY" } else { "UNIQUE" };
        run(work, &format!("CREATE TABLE {whole} ({list}, {key} ({keys}))")).await?;
        identify(work, &schema.name).await?;
        run(work, &format!("COMMENT ON TABLE {whole} IS {}", literal(summary))).await?;
        for (field, comment) in columns.fields().iter().zip(comments) {
            let column = format!("{whole}.{}", quoted(field.name()));
            run(work, &format!("COMMENT ON COLUMN {column} IS {}", literal(comment))).await?;
            if is_drawn(field) {
                let (index, column) = (format!("CREATE INDEX ON {whole} USING gist"), field.name());
                run(work, &format!("{index} ({})", quoted(column))).await?;
            }
        }
    }
    run(work, &format!("INSERT INTO {whole} TABLE {fresh}")).await?;
    Ok(copied(true))
}

/// The columns of a stored table, written as the `wanted` ones are; `None` if there is no such table.
///
/// If it lacks only the last ones, it gets them from their `definitions`, so that the views of its readers stay.
async fn stored_columns(
    work: &Transaction<'_>,
    table: &str,
    wanted: &[String],
    definitions: &[String],
) -> Result<Option<Vec<String>>> {
    let listed = "SELECT array_agg(attname || ' ' || format_type(coalesce(nullif(typbasetype, 0), atttypid), atttypmod) \
                  || CASE WHEN attnotnull THEN ' NOT NULL' ELSE '' END ORDER BY attnum) \
                  FROM pg_attribute JOIN pg_type t ON t.oid = atttypid \
                  WHERE attrelid = to_regclass($1) AND attnum > 0 AND NOT attisdropped";
    let stored: Option<Vec<String>> =
        work.query_one(listed, &[&table]).await.map_err(|it| refused(&it))?.get(0);
    if let Some(first) =
        stored.as_ref().filter(|it| it.len() < wanted.len() && wanted.starts_with(it))
    {
        let additions = definitions[first.len()..].join(", ADD ");
        if attempt(work, &format!("ALTER TABLE {table} ADD {additions}")).await? {
            return Ok(Some(wanted.to_vec()));
        }
    }
    Ok(stored)
}

/// Sends rows into an empty table, and returns their number.
async fn send(work: &Transaction<'_>, table: &str, rows: &[RecordBatch]) -> Result<u64> {
    let into = format!("COPY {} FROM STDIN (FORMAT csv, NULL '{NULL}')", quoted(table));
    let sink = work.copy_in::<_, Cursor<Vec<u8>>>(&into).await.map_err(|it| refused(&it))?;
    let mut sink = std::pin::pin!(sink);
    for batch in rows {
        let mut text = Vec::new();
        let mut writer =
            WriterBuilder::new().with_header(false).with_null(NULL.to_owned()).build(&mut text);
        writer.write(batch).map_err(|cause| Error::fault_from(Code::F20, cause))?;
        drop(writer);
        sink.send(Cursor::new(text)).await.map_err(|it: tokio_postgres::Error| refused(&it))?;
    }
    sink.as_mut().finish().await.map_err(|it| refused(&it))
}

/// The tables of a schema other than these.
async fn others(work: &Transaction<'_>, schema: &str, tables: &[&Table]) -> Result<Vec<String>> {
    let names: Vec<&str> = tables.iter().map(|it| it.about.name.as_str()).collect();
    let others = "SELECT relname::text FROM pg_class WHERE relnamespace = to_regnamespace($1) \
                  AND relkind = 'r' AND relname <> ALL ($2)";
    let others = work.query(others, &[&quoted(schema), &names]).await;
    Ok(others.map_err(|it| refused(&it))?.iter().map(|it| it.get(0)).collect())
}

/// Removes tables that are not published, or that a partner may no longer read.
async fn withdraw(work: &Transaction<'_>, schema: &Schema) -> Result<Vec<Copied>> {
    let mut gone = Vec::new();
    for table in others(work, &schema.name, &schema.tables.iter().collect::<Vec<_>>()).await? {
        gone.push(remove(work, &schema.name, &table).await?);
    }
    Ok(gone)
}

/// Empties a table, and drops it if nobody needs it: a view of another user must neither keep withdrawn rows readable
/// nor be lost.
async fn remove(work: &Transaction<'_>, schema: &str, table: &str) -> Result<Copied> {
    let (name, whole) =
        (format!("{schema}.{table}"), format!("{}.{}", quoted(schema), quoted(table)));
    let deleted = empty(work, &whole).await?;
    let maps = views(work, schema, table).await?.into_iter().map(|it| format!("DROP VIEW {it}; "));
    if attempt(work, &format!("{}DROP TABLE {whole}", maps.collect::<String>())).await? {
        return Ok(Copied { name, rows: 0, differs: true, state: State::Removed });
    }
    Ok(Copied { name, rows: 0, differs: deleted > 0, state: State::Emptied })
}

/// Takes a partner's schema from its role, even in an open transaction that still sees deleted rows; says whether that
/// is a change.
async fn shut(work: &Transaction<'_>, schema: &str) -> Result<bool> {
    let Some(reader) = reader_of(schema) else { return Ok(false) };
    let may = "SELECT FROM pg_namespace, aclexplode(nspacl) a WHERE nspname = $1 AND pg_get_userbyid(a.grantee) = $2";
    if work.query(may, &[&schema, &reader]).await.map_err(|it| refused(&it))?.is_empty() {
        return Ok(false);
    }
    for of in ["SCHEMA", "ALL TABLES IN SCHEMA"] {
        let (schema, reader) = (quoted(schema), quoted(&reader));
        run(work, &format!("REVOKE ALL ON {of} {schema} FROM {reader} CASCADE")).await?;
    }
    Ok(true)
}

/// Lets the role of a partner read the `whole` tables of its schema, and the roles of `all` partners do nothing else
/// there; says so if that is a change.
async fn grant(
    work: &Transaction<'_>,
    (schema, whole): (&Schema, &[&Table]),
    all: &[Schema],
) -> Result<Option<Copied>> {
    let readers: BTreeSet<&str> = all.iter().filter_map(|it| it.reader.as_deref()).collect();
    let readers: Vec<&str> = readers.into_iter().collect();
    let name = quoted(&schema.name);
    let privileges = async || {
        let listed = "SELECT array(SELECT concat_ws(' ', o.oid, a.grantee, a.privilege_type, a.is_grantable) FROM \
                      (SELECT oid, relacl FROM pg_class WHERE relnamespace = to_regnamespace($1) UNION ALL \
                       SELECT attrelid, attacl FROM pg_attribute JOIN pg_class c ON c.oid = attrelid WHERE relnamespace = to_regnamespace($1) \
                       UNION ALL SELECT oid, nspacl FROM pg_namespace WHERE oid = to_regnamespace($1)) o, aclexplode(o.relacl) a \
                      WHERE pg_get_userbyid(a.grantee) = ANY ($2) ORDER BY 1)";
        let listed = work.query_one(listed, &[&name, &readers]).await;
        listed.map(|it| it.get::<_, Vec<String>>(0)).map_err(|it| refused(&it))
    };
    let before = privileges().await?;
    for reader in &readers {
        let known = work.query_opt("SELECT 1 FROM pg_roles WHERE rolname = $1", &[reader]).await;
        let role = quoted(reader);
        if known.map_err(|it| refused(&it))?.is_none() {
            run(work, &format!("CREATE ROLE {role} NOLOGIN")).await?;
        }
        for (right, of) in [("USAGE", "SCHEMA"), ("SELECT", "ALL TABLES IN SCHEMA")] {
            run(work, &format!("REVOKE ALL ON {of} {name} FROM {role} CASCADE")).await?;
            if schema.reader.as_deref() == Some(reader) {
                run(work, &format!("GRANT {right} ON {of} {name} TO {role}")).await?;
            }
        }
    }
    if let Some(role) = schema.reader.as_deref().map(quoted) {
        for table in others(work, &schema.name, whole).await? {
            let mut emptied = views(work, &schema.name, &table).await?;
            emptied.push(format!("{name}.{}", quoted(&table)));
            run(work, &format!("REVOKE ALL ON {} FROM {role}", emptied.join(", "))).await?;
        }
    }
    let changed =
        Copied { name: schema.name.clone(), rows: 0, differs: true, state: State::Granted };
    Ok((privileges().await? != before).then_some(changed))
}

async fn run(work: &Transaction<'_>, sql: &str) -> Result<()> {
    work.batch_execute(sql).await.map_err(|it| refused(&it))
}

fn refused(cause: &tokio_postgres::Error) -> Error {
    Error::input(Code::M02, format!("the database reports an error: {}", chain(cause)))
        .allowed("an owner who may create schemas, and also roles if partners have agreements")
        .remedy("nothing was changed; correct what it reports, and copy again")
}

/// An error with its chain of causes.
fn chain(cause: &dyn std::error::Error) -> String {
    let all = std::iter::successors(Some(cause), |it| it.source());
    all.map(ToString::to_string).collect::<Vec<_>>().join(": ")
}

/// A text as a literal.
#[must_use]
pub fn literal(text: &str) -> String {
    format!("'{}'", text.replace('\'', "''"))
}
