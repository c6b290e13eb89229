//! Takes out of a copy what may no longer be read: everything of whoever is frozen, and the rows of withdrawn releases.
//!
//! It needs no policy, and waits for no reader: it takes out rows and a frozen partner's privileges, and drops nothing.
//! The next copy restores both. Source: governance §6.

use std::time::Duration;

use access::Agreements;
use engine::run::{Frozen, lives, of_access, read_ledger};
use engine::{Error, Instance, Result};
use error::Code;
use tokio_postgres::{Client, Transaction};

use super::locks::{AT_ONCE, begin, empty, identify};
use super::{EVERYTHING, MARK, connect, quoted, refused, shut, spelt};

/// 30 s: how long an emergency stop waits for the database.
const PATIENCE: Duration = Duration::from_secs(30);

/// Recalls rows from the copy that `[run] mirror` names; returns how many, or `None` when it names none. It blocks.
///
/// # Errors
/// `I69` when the database does not answer in time; as [`recall_from`].
pub fn recall(instance: &Instance) -> Result<Option<u64>> {
    instance.config.run.mirror.as_deref().map(|it| recall_from(instance, it)).transpose()
}

/// The same for the copy at an address. If the ledger cannot be read, nothing may be, and every table is emptied.
///
/// # Errors
/// `I69` when the database does not answer in time; `M02` when it refuses.
pub fn recall_from(instance: &Instance, address: &str) -> Result<u64> {
    let (open, published) = readable(instance).unwrap_or_default();
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
    let runtime = runtime.map_err(|cause| Error::fault_from(Code::F06, cause))?;
    let done = runtime.block_on(async {
        let work = async { take_out(&mut connect(address).await?, &open, &published).await };
        let late = |_| Error::input(Code::I69, "the database did not answer in 30 seconds");
        tokio::time::timeout(PATIENCE, work).await.map_err(late)?
    });
    done.map_err(|cause| {
        cause.remedy(
            "the copy in PostgreSQL may still show what is frozen or withdrawn: correct the cause and run `quorate mirror \
             ADDRESS`, or stop that database",
        )
    })
}

/// The schemas that are not frozen, and the releases that are published.
fn readable(instance: &Instance) -> Result<(Vec<String>, Vec<String>)> {
    let frozen = Frozen::read(instance)?;
    let agreements = Agreements::of(&instance.root).all().map_err(of_access)?;
    let partners = agreements.into_iter().filter_map(|it| Some(it.1.ok()?.partner.to_string()));
    let open =
        partners.filter(|it| !frozen.stops(it)).map(|it| format!("{EVERYTHING}_{}", spelt(&it)));
    let own = (!frozen.stops("operator")).then(|| EVERYTHING.to_owned());
    let history = read_ledger(instance)?;
    let published =
        lives(&history).into_iter().filter(engine::run::Life::is_readable).map(|it| it.id);
    let of_partners =
        engine::run::releases_of_partners(&history).into_iter().map(|it| it.1.release);
    Ok((open.chain(own).collect(), published.chain(of_partners).collect()))
}

/// Each step is committed by itself, and one that fails does not stop the others.
async fn take_out(client: &mut Client, open: &[String], published: &[String]) -> Result<u64> {
    let ours = "SELECT nspname::text, array_agg(relname::text) FROM pg_class JOIN pg_namespace n ON n.oid = relnamespace \
                WHERE relkind = 'r' AND obj_description(n.oid, 'pg_namespace') LIKE $1 || '%' GROUP BY 1";
    let mut done = Vec::new();
    for row in client.query(ours, &[&MARK]).await.map_err(|it| refused(&it))? {
        let (schema, tables): (String, Vec<String>) = (row.get(0), row.get(1));
        let named = |table: &str| format!("{}.{}", quoted(&schema), quoted(table));
        let is_open = open.contains(&schema);
        done.push(step(client, async |work| identify(work, &schema).await.map(|()| 0)).await);
        if !is_open {
            done.push(step(client, async |work| shut(work, &schema).await.map(|_| 0)).await);
        }
        for table in &tables {
            let current =
                table.strip_suffix("_all").filter(|name| tables.iter().any(|it| it == name));
            let all = named(table);
            if !is_open {
                done.push(step(client, async |work| empty(work, &all).await).await);
            } else if let Some(current) = current.map(named) {
                done.push(
                    step(client, async |work| withdrawn(work, (&current, &all), published).await)
                        .await,
                );
            }
        }
    }
    done.into_iter().sum()
}

async fn step(
    client: &mut Client,
    change: impl AsyncFnOnce(&Transaction<'_>) -> Result<u64>,
) -> Result<u64> {
    let work = begin(client, AT_ONCE).await?;
    let rows = change(&work).await?;
    work.commit().await.map(|()| rows).map_err(|it| refused(&it))
}

/// Deletes the rows of releases that are not `published`, from a product's current table and that of all its releases.
async fn withdrawn(
    work: &Transaction<'_>,
    (current, all): (&str, &str),
    published: &[String],
) -> Result<u64> {
    // Only the table of all releases says which release the rows of a month are from.
    let of_current = format!(
        "DELETE FROM {current} WHERE period IN (SELECT period FROM {all} WHERE NOT superseded AND release <> ALL ($1))"
    );
    let mut deleted = 0;
    for statement in [of_current, format!("DELETE FROM {all} WHERE release <> ALL ($1)")] {
        deleted += work.execute(&statement, &[&published]).await.map_err(|it| refused(&it))?;
    }
    Ok(deleted)
}
