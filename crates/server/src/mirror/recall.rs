//! Takes out of a copy what may no longer be read: everything of whoever is frozen, and the rows of withdrawn releases.
//!
//! It needs no policy, and waits for no reader: it takes out rows and a frozen partner's privileges, and drops nothing.
//! The next copy restores both.
//!
//! The database itself says what was written: every table of ours that has months belongs to a product, and the product's
//! table of all releases names the release behind each month. No list of the kinds of tables is kept. Source: governance §6.

use std::collections::BTreeMap;
use std::time::Duration;

use access::Agreements;
use engine::run::{Frozen, Life, all_lives, of_access, read_ledger};
use error::{Code, Error, Result};
use query::product_of;
use tokio_postgres::{Client, Transaction};
use vault::instance::Instance;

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
    let (open, releases) = readable(instance).unwrap_or_default();
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
    let runtime = runtime.map_err(|cause| Error::fault_from(Code::F06, cause))?;
    let done = runtime.block_on(async {
        let work = async { take_out(&mut connect(address).await?, &open, &releases).await };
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

/// The schemas that are not frozen, and what has become of each release.
fn readable(instance: &Instance) -> Result<(Vec<String>, Vec<Life>)> {
    let frozen = Frozen::read(instance)?;
    let agreements = Agreements::of(&instance.root).all().map_err(of_access)?;
    let partners = agreements.into_iter().filter_map(|it| Some(it.1.ok()?.partner.to_string()));
    let open =
        partners.filter(|it| !frozen.stops(it)).map(|it| format!("{EVERYTHING}_{}", spelt(&it)));
    let own = (!frozen.stops("operator")).then(|| EVERYTHING.to_owned());
    Ok((open.chain(own).collect(), all_lives(&*read_ledger(instance)?)))
}

/// A table that a copy wrote.
struct WrittenTable {
    /// With its schema, and quoted.
    name: String,
    columns: Vec<String>,
}

impl WrittenTable {
    fn has(&self, column: &str) -> bool {
        self.columns.iter().any(|it| it == column)
    }
}

/// The tables of one schema, by product; a table of places counts as a product of its own.
type Products = BTreeMap<String, Vec<WrittenTable>>;

/// The tables of each schema that a copy created.
async fn written(client: &Client) -> Result<BTreeMap<String, Products>> {
    let ours = "SELECT nspname::text, relname::text, array(SELECT attname::text FROM pg_attribute WHERE attrelid = c.oid) \
                FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace \
                WHERE relkind = 'r' AND obj_description(n.oid, 'pg_namespace') LIKE $1 || '%'";
    let mut schemas = BTreeMap::<String, Products>::new();
    for row in client.query(ours, &[&MARK]).await.map_err(|it| refused(&it))? {
        let (schema, table): (String, &str) = (row.get(0), row.get(1));
        let name = format!("{}.{}", quoted(&schema), quoted(table));
        let of_product = schemas.entry(schema).or_default().entry(product_of(table).to_owned());
        of_product.or_default().push(WrittenTable { name, columns: row.get(2) });
    }
    Ok(schemas)
}

/// Each step is committed by itself, and one that fails does not stop the others.
async fn take_out(client: &mut Client, open: &[String], releases: &[Life]) -> Result<u64> {
    let mut done = Vec::new();
    for (schema, products) in written(client).await? {
        done.push(step(client, async |work| identify(work, &schema).await.map(|()| 0)).await);
        if open.contains(&schema) {
            for (product, tables) in &products {
                let own: Vec<&Life> = releases.iter().filter(|it| it.product == *product).collect();
                if planning::product::named(product).is_ok() {
                    done.push(step(client, async |work| withdrawn(work, tables, &own).await).await);
                }
            }
        } else {
            done.push(step(client, async |work| shut(work, &schema).await.map(|_| 0)).await);
            for table in products.values().flatten() {
                done.push(step(client, async |work| empty(work, &table.name).await).await);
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

/// Deletes from all tables of one product the rows that are not of its readable `releases`.
async fn withdrawn(
    work: &Transaction<'_>,
    tables: &[WrittenTable],
    releases: &[&Life],
) -> Result<u64> {
    let (readable, gone): (Vec<&Life>, Vec<&Life>) =
        releases.iter().copied().partition(|it| it.is_readable());
    let readable: Vec<&str> = readable.iter().map(|it| it.id.as_str()).collect();
    let gone = gone.iter().filter(|it| it.step("published").is_some());
    let mut months: Vec<String> = gone.map(|it| it.period.clone()).collect();
    let mut deleted = 0;
    let all = tables.iter().find(|it| it.has("release"));
    if let Some(WrittenTable { name: all, .. }) = all {
        // The months that lost a release, by the copy or by the ledger, unless all their current rows are still readable.
        let stale = format!(
            "SELECT array(SELECT period FROM {all} WHERE release <> ALL ($1) UNION SELECT unnest($2::text[]) \
             EXCEPT SELECT period FROM {all} WHERE NOT superseded GROUP BY 1 HAVING bool_and(release = ANY ($1)))"
        );
        months =
            work.query_one(&stale, &[&readable, &months]).await.map_err(|it| refused(&it))?.get(0);
        let delete = format!("DELETE FROM {all} WHERE release <> ALL ($1)");
        deleted += work.execute(&delete, &[&readable]).await.map_err(|it| refused(&it))?;
    }
    if months.is_empty() {
        return Ok(deleted);
    }
    for table in tables.iter().filter(|it| it.has("period") && !it.has("release")) {
        let mut delete = format!("DELETE FROM {} t WHERE period = ANY ($1)", table.name);
        // A partner's own release shares its month with the public one, which has other zones.
        if let Some(all) = all.filter(|it| it.has("zone") && table.has("zone")) {
            delete += &format!(
                " AND NOT EXISTS (SELECT FROM {} a WHERE (a.period, a.zone) = (t.period, t.zone) \
                 AND a.zone <> 'all' AND NOT a.superseded)",
                all.name
            );
        }
        deleted += work.execute(&delete, &[&months]).await.map_err(|it| refused(&it))?;
    }
    Ok(deleted)
}
