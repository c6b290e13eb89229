//! The record, in the copy itself, of what each period of each table was made from. No partner can read it.

use std::collections::BTreeMap;

use error::Result;
use query::PeriodSources;
use tokio_postgres::{Client, Transaction};

use super::{RowSources, refused, run};

const TABLE: &str = "quorate_mirror.sources";

/// By schema, and then by table.
pub(super) type RecordedSources = BTreeMap<String, BTreeMap<String, Vec<PeriodSources>>>;

/// Replaces the record, in the transaction that writes the tables.
pub(super) async fn record(work: &Transaction<'_>, schemas: &RowSources) -> Result<()> {
    let prepare = format!(
        "CREATE SCHEMA IF NOT EXISTS quorate_mirror; \
         CREATE TABLE IF NOT EXISTS {TABLE} (schema_name text, table_name text, period text, releases text[] NOT NULL, \
         areas text[] NOT NULL, is_coarse boolean NOT NULL, PRIMARY KEY (schema_name, table_name, period)); \
         DELETE FROM {TABLE}"
    );
    run(work, &prepare).await?;
    let insert = format!(
        "INSERT INTO {TABLE} SELECT * FROM json_populate_recordset(NULL::{TABLE}, $1::text::json)"
    );
    for (schema, tables) in schemas {
        let mut rows = Vec::new();
        for (name, table) in tables {
            rows.extend(table.sources().into_iter().map(|sources| {
                serde_json::json!({
                    "schema_name": schema, "table_name": name, "period": sources.period,
                    "releases": sources.releases, "areas": sources.areas, "is_coarse": sources.is_coarse,
                })
            }));
        }
        let rows = serde_json::Value::from(rows).to_string();
        work.execute(&insert, &[&rows]).await.map_err(|cause| refused(&cause))?;
    }
    Ok(())
}

/// The record; it is empty in a copy that an earlier version wrote.
pub(super) async fn read(client: &Client) -> Result<RecordedSources> {
    let mut recorded = RecordedSources::new();
    let exists = client.query_one("SELECT to_regclass($1) IS NOT NULL", &[&TABLE]).await;
    if !exists.map_err(|cause| refused(&cause))?.get::<_, bool>(0) {
        return Ok(recorded);
    }
    for row in
        client.query(&format!("TABLE {TABLE}"), &[]).await.map_err(|cause| refused(&cause))?
    {
        let tables = recorded.entry(row.get("schema_name")).or_default();
        tables.entry(row.get("table_name")).or_default().push(PeriodSources {
            period: row.get("period"),
            releases: row.get("releases"),
            areas: row.get("areas"),
            is_coarse: row.get("is_coarse"),
        });
    }
    Ok(recorded)
}
