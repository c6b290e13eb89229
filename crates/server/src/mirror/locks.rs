//! Changes a copy without waiting for its readers.
//!
//! A reader's open transaction holds a lock on each table that it has read. Dropping, truncating and altering wait for
//! that lock, so they are only attempted; deleting rows and revoking privileges do not wait. Source: PostgreSQL 15, 13.3.

use error::Result;
use tokio_postgres::error::SqlState;
use tokio_postgres::{Client, Transaction};

use super::{quoted, refused, run};

/// How long any statement waits for a lock that no reader can hold, such as that of another run.
const PATIENT: &str = "SET LOCAL lock_timeout = '20s'";

/// How long an attempt waits once a reader is known to stay, and in an emergency.
pub(super) const AT_ONCE: &str = "20ms";

/// Begins a transaction whose attempts wait so long.
pub(super) async fn begin<'db>(client: &'db mut Client, wait: &str) -> Result<Transaction<'db>> {
    let work = client.transaction().await.map_err(|it| refused(&it))?;
    run(&work, &format!("{PATIENT}; SET LOCAL quorate.wait = '{wait}'")).await?;
    Ok(work)
}

/// Runs statements; false, with nothing changed, if a reader or a dependent object is in their way.
pub(super) async fn attempt(work: &Transaction<'_>, sql: &str) -> Result<bool> {
    let hurried = "SELECT set_config('lock_timeout', current_setting('quorate.wait'), true)";
    let all = format!("SAVEPOINT attempt; {hurried}; {sql}; {PATIENT}; RELEASE attempt");
    let Err(cause) = work.batch_execute(&all).await else { return Ok(true) };
    let then = match cause.code() {
        Some(&SqlState::LOCK_NOT_AVAILABLE | &SqlState::T_R_DEADLOCK_DETECTED) => {
            format!("SET LOCAL quorate.wait = '{AT_ONCE}'")
        }
        // The second is a foreign key of a table that is truncated.
        Some(&SqlState::DEPENDENT_OBJECTS_STILL_EXIST | &SqlState::FEATURE_NOT_SUPPORTED) => {
            String::new()
        }
        _ => return Err(refused(&cause)),
    };
    run(work, &format!("ROLLBACK TO attempt; RELEASE attempt; {then}")).await.map(|()| false)
}

/// Takes all rows out of a table, and out of its replicas, which a `DROP` does not reach; returns their number.
pub(super) async fn empty(work: &Transaction<'_>, table: &str) -> Result<u64> {
    let count = work.query_one(&format!("SELECT count(*) FROM {table}"), &[]).await;
    let count: i64 = count.map_err(|it| refused(&it))?.get(0);
    // A replica may search its whole table for each deleted row.
    if count > 0 && !attempt(work, &format!("TRUNCATE {table}")).await? {
        run(work, &format!("DELETE FROM {table}")).await?;
    }
    Ok(count.unsigned_abs())
}

/// Lets whole rows identify themselves in the tables of a schema that have no primary key. Otherwise PostgreSQL refuses
/// to delete from them once they are replicated. Source: PostgreSQL 15, 31.1.
pub(super) async fn identify(work: &Transaction<'_>, schema: &str) -> Result<()> {
    let lacking = "SELECT relname::text FROM pg_class c WHERE relnamespace = to_regnamespace($1) AND relkind = 'r' \
                   AND relreplident = 'd' AND pg_has_role(relowner, 'USAGE') \
                   AND NOT EXISTS (SELECT FROM pg_index WHERE indrelid = c.oid AND indisprimary)";
    let schema = quoted(schema);
    for row in work.query(lacking, &[&schema]).await.map_err(|it| refused(&it))? {
        let table = quoted(row.get(0));
        attempt(work, &format!("ALTER TABLE {schema}.{table} REPLICA IDENTITY FULL")).await?;
    }
    Ok(())
}
