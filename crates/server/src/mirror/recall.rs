//! Takes out of a copy what may no longer be read, after a freeze, a withdrawal, or the end or narrowing of an agreement.
//!
//! It needs no policy, and waits for no reader: it takes out rows and privileges, ends the sessions of the partners
//! concerned, and drops nothing. The next copy restores what may be read.
//!
//! No list of the kinds of tables is kept. A period of a table stays only while all releases that the copy recorded for it
//! are visible: `2026-Q4` of `footfall_combined` goes with November's release. Source: governance §6.

use std::collections::BTreeMap;
use std::fs::File;
use std::time::Duration;

use access::{Accounts, Agreement, Agreements, Use, User};
use engine::run::{Frozen, Partner, of_access, read_ledger};
use engine::visibility::{has_areas, releases_under, visible_releases};
use error::{Code, Error, Result};
use query::{ESTIMATES, FIGURES, PeriodSources, product_of};
use tokio_postgres::{Client, Transaction};
use vault::Vault;
use vault::clock::{Clock, SystemClock};
use vault::instance::Instance;

use super::locks::{AT_ONCE, begin, empty, identify};
use super::{
    EVERYTHING, MARK, connect, quoted, reader_of, refused, sessions, shut, sources, spelt,
};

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
    let _paused = pause_watch(instance);
    take_out_of(instance, address)
}

/// Keeps a server from recalling rows until the value is dropped: it would judge a command's new rows by the old record.
/// Commands do not wait for each other.
#[doc(hidden)]
#[must_use]
pub fn pause_watch(instance: &Instance) -> Option<File> {
    lock_file(instance).filter(|file| file.lock_shared().is_ok())
}

/// The settings serve as the lock, because a freeze must work on a full disk.
pub(super) fn lock_file(instance: &Instance) -> Option<File> {
    File::open(instance.root.join("quorate.toml")).ok()
}

pub(super) fn take_out_of(instance: &Instance, address: &str) -> Result<u64> {
    let open = open_schemas(instance).unwrap_or_default();
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
    let runtime = runtime.map_err(|cause| Error::fault_from(Code::F06, cause))?;
    let work = async {
        let mut client = connect(address).await.map_err(still_shown)?;
        let recalled = take_out(&mut client, instance, &open).await;
        let dismissed = dismiss_disabled_users(&client, instance).await;
        recalled.and_then(|rows| dismissed.map(|()| rows))
    };
    let late =
        |_| still_shown(Error::input(Code::I69, "the database did not answer in 30 seconds"));
    runtime.block_on(async { tokio::time::timeout(PATIENCE, work).await }).map_err(late)?
}

fn still_shown(cause: Error) -> Error {
    cause.remedy(
        "the copy in PostgreSQL may still show what is frozen, withdrawn or no longer agreed: correct the cause and run \
         `quorate mirror ADDRESS`, or stop that database",
    )
}

/// What may stay in a schema.
struct OpenSchema {
    /// The ids of the releases.
    releases: Vec<String>,
    /// None for the operator's schema.
    agreement: Option<Agreement>,
}

impl OpenSchema {
    /// Whether the places that its rows were chosen for are still agreed, and as finely.
    fn has_places(&self, instance: &Instance, written: &PeriodSources) -> bool {
        let geography = || Vault::open(instance).ok()?.geography().ok();
        self.agreement.as_ref().is_none_or(|agreement| {
            (written.is_coarse || !agreement.authority)
                && has_areas(agreement, &written.areas, geography)
        })
    }
}

fn schema_of(partner: &access::Name) -> String {
    format!("{EVERYTHING}_{}", spelt(partner.as_str()))
}

/// The schemas that are not frozen, and whose agreements hold today. A changed agreement narrows before it is approved.
fn open_schemas(instance: &Instance) -> Result<BTreeMap<String, OpenSchema>> {
    let (frozen, history) = (Frozen::read(instance)?, read_ledger(instance)?);
    let today = instance.zone().to_datetime(SystemClock.now()).date();
    let mut open = BTreeMap::new();
    if !frozen.stops("operator") {
        let all = visible_releases(&history, &Partner::operator());
        let releases = all.iter().map(|visible| visible.release.release.clone()).collect();
        open.insert(EVERYTHING.to_owned(), OpenSchema { releases, agreement: None });
    }
    for (_, agreement) in Agreements::of(&instance.root).all().map_err(of_access)? {
        if let Ok(agreement) = agreement
            && agreement.check(&Use::default(), today).is_ok()
            && !frozen.stops(agreement.partner.as_str())
        {
            let releases = releases_under(&history, &agreement)?;
            open.insert(
                schema_of(&agreement.partner),
                OpenSchema { releases, agreement: Some(agreement) },
            );
        }
    }
    Ok(open)
}

/// A login of the copy that has the name of a disabled user loses the role of that user's partner.
async fn dismiss_disabled_users(client: &Client, instance: &Instance) -> Result<()> {
    let users = Accounts::users_in(&instance.root, &instance.config.keys_dir).map_err(of_access)?;
    let mut outcome = Ok(());
    for User { name, partner, .. } in users.iter().filter(|user| user.disabled.is_some()) {
        if let Some(role) = partner.as_ref().and_then(|partner| reader_of(&schema_of(partner))) {
            outcome = outcome.and(sessions::dismiss(client, &role, &name.to_string()).await);
        }
    }
    outcome
}

/// A table that a copy wrote.
struct WrittenTable {
    /// With its schema, and quoted.
    name: String,
    columns: Vec<String>,
    /// None in a copy that an earlier version wrote.
    sources: Vec<PeriodSources>,
}

impl WrittenTable {
    fn has(&self, column: &str) -> bool {
        self.columns.iter().any(|it| it == column)
    }

    /// The periods that were made from any other release than the `visible` ones.
    fn stale_periods(&self, visible: &[String]) -> Vec<&String> {
        let is_stale =
            |sources: &&PeriodSources| sources.releases.iter().any(|id| !visible.contains(id));
        self.sources.iter().filter(is_stale).map(|sources| &sources.period).collect()
    }
}

/// The tables of one schema, by product; a table of places counts as a product of its own.
type Products = BTreeMap<String, Vec<WrittenTable>>;

/// The tables of each schema that a copy created.
async fn written(client: &Client) -> Result<BTreeMap<String, Products>> {
    let ours = "SELECT nspname::text, relname::text, array(SELECT attname::text FROM pg_attribute WHERE attrelid = c.oid) \
                FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace \
                WHERE relkind = 'r' AND obj_description(n.oid, 'pg_namespace') LIKE $1 || '%'";
    let (mut schemas, mut recorded) =
        (BTreeMap::<String, Products>::new(), sources::read(client).await?);
    for row in client.query(ours, &[&MARK]).await.map_err(|it| refused(&it))? {
        let (schema, table): (String, &str) = (row.get(0), row.get(1));
        let name = format!("{}.{}", quoted(&schema), quoted(table));
        let sources =
            recorded.get_mut(&schema).and_then(|tables| tables.remove(table)).unwrap_or_default();
        let of_product = schemas.entry(schema).or_default().entry(product_of(table).to_owned());
        of_product.or_default().push(WrittenTable { name, columns: row.get(2), sources });
    }
    Ok(schemas)
}

/// Each step is committed by itself, and one that fails does not stop the others.
async fn take_out(
    client: &mut Client,
    instance: &Instance,
    open: &BTreeMap<String, OpenSchema>,
) -> Result<u64> {
    let (mut all, mut sessions_ended) = (Vec::new(), Ok(()));
    let mut schemas = Vec::from_iter(written(client).await.map_err(still_shown)?);
    schemas.sort_by_key(|(schema, _)| reader_of(schema));
    let (mut schemas, mut has_lost_rows) = (schemas.into_iter().peekable(), false);
    while let Some((schema, products)) = schemas.next() {
        let mut done =
            vec![step(client, async |work| identify(work, &schema).await.map(|()| 0)).await];
        // One transaction wrote all tables of a schema, for the same places.
        let written_for = products.values().flatten().find_map(|table| table.sources.first());
        let partner_of_estimates =
            [ESTIMATES, FIGURES].into_iter().find_map(|it| schema.strip_prefix(it));
        // Estimates stay as long as the releases beside them do.
        let released = partner_of_estimates
            .map_or_else(|| schema.clone(), |partner| format!("{EVERYTHING}{partner}"));
        if let Some(open) = open.get(&released)
            && written_for.is_none_or(|written| open.has_places(instance, written))
        {
            for (product, tables) in &products {
                let visible = &open.releases;
                if partner_of_estimates.is_some() {
                    done.push(
                        step(client, async |work| keep_estimates(work, tables, visible).await)
                            .await,
                    );
                } else if planning::product::named(product).is_ok() {
                    done.push(
                        step(client, async |work| keep_only(work, product, tables, visible).await)
                            .await,
                    );
                }
            }
        } else {
            done.push(step(client, async |work| shut(work, &schema).await.map(|_| 0)).await);
            for table in products.values().flatten() {
                done.push(step(client, async |work| empty(work, &table.name).await).await);
            }
        }
        // After the rows are gone from all its schemas, so that no new session of the reader can take them.
        has_lost_rows |= done.iter().flatten().any(|rows| *rows > 0);
        let reader = reader_of(&schema);
        if schemas.peek().is_none_or(|(next, _)| reader_of(next) != reader)
            && std::mem::take(&mut has_lost_rows)
            && let Some(role) = reader
        {
            sessions_ended = sessions_ended.and(sessions::end_all(client, &role).await);
        }
        all.extend(done);
    }
    let rows = all.into_iter().sum::<Result<u64>>().map_err(still_shown)?;
    sessions_ended.map(|()| rows)
}

async fn step(
    client: &mut Client,
    change: impl AsyncFnOnce(&Transaction<'_>) -> Result<u64>,
) -> Result<u64> {
    let work = begin(client, AT_ONCE).await?;
    let rows = change(&work).await?;
    work.commit().await.map(|()| rows).map_err(|it| refused(&it))
}

/// Deletes the months of estimates that were made from any other release than the `visible` ones.
///
/// A row's `release` names only one of them: it also rests on the month before, and on other products.
async fn keep_estimates(
    work: &Transaction<'_>,
    tables: &[WrittenTable],
    visible: &[String],
) -> Result<u64> {
    let mut deleted = 0;
    // A public list has no `release`, and stays.
    for table in tables.iter().filter(|table| table.has("release")) {
        let stale = table.stale_periods(visible);
        if table.sources.is_empty() {
            deleted += empty(work, &table.name).await?;
        } else if !stale.is_empty() {
            let period =
                if table.has("period") { "period::text" } else { "to_char(month, 'YYYY-MM')" };
            let delete = format!("DELETE FROM {} WHERE {period} = ANY ($1)", table.name);
            deleted += work.execute(&delete, &[&stale]).await.map_err(|cause| refused(&cause))?;
        }
    }
    Ok(deleted)
}

/// Deletes from all tables of one product the rows that were made from any other release than the `visible` ones.
async fn keep_only(
    work: &Transaction<'_>,
    product: &str,
    tables: &[WrittenTable],
    visible: &[String],
) -> Result<u64> {
    let by_release = tables.iter().find(|table| table.has("release"));
    let mut deleted = 0;
    if let Some(WrittenTable { name, .. }) = by_release {
        let delete = format!("DELETE FROM {name} WHERE release <> ALL ($1)");
        deleted += work.execute(&delete, &[&visible]).await.map_err(|cause| refused(&cause))?;
    }
    let has_lost_release = deleted > 0;
    for table in tables.iter().filter(|table| !table.has("release")) {
        let stale = table.stale_periods(visible);
        if table.sources.is_empty() && has_lost_release {
            // Without a record, any of its rows may come from any release.
            deleted += empty(work, &table.name).await?;
        } else if !stale.is_empty() {
            let mut delete = format!("DELETE FROM {} t WHERE period::text = ANY ($1)", table.name);
            let declared =
                planning::product::named(product).map(planning::product::Product::properties);
            let has_own_releases = declared.is_ok_and(|properties| properties.has_own_releases);
            // A partner's own release shares its month with the public one, which has other zones.
            if let Some(all) = by_release.filter(|_| has_own_releases && table.has("zone")) {
                delete += &format!(
                    " AND NOT EXISTS (SELECT FROM {} a WHERE (a.period, a.zone) = (t.period, t.zone) \
                     AND a.zone <> 'all' AND NOT a.superseded)",
                    all.name
                );
            }
            deleted += work.execute(&delete, &[&stale]).await.map_err(|cause| refused(&cause))?;
        }
    }
    Ok(deleted)
}
