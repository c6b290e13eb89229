//! Keeps one database of a private PostgreSQL at what its user may read.

mod layouts;

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::{Duration, Instant};

use error::{Code, Error, Result};
use query::{Database, Described, FreeCatalog, FreeTable, Released, sql_type};
use tokio_postgres::{Client, Config, Error as DatabaseError, NoTls};

use super::feed::Feed;
use super::table::{Layout, PrivateTable, STREAMS, feed_name};
use crate::agreed::Agreed;
use crate::mirror::{literal, quoted};
use crate::supervisor::OWNER;

/// 2 s: the maximum age of a database's contents.
const AGE: Duration = Duration::from_secs(2);

/// How long a session may take to end.
const LEAVING: Duration = Duration::from_secs(1);

/// The sessions that can still see old rows: in a running statement, in an open cursor or under `REPEATABLE READ`.
const WITH_SNAPSHOT: &str = "backend_xmin IS NOT NULL AND datname = current_database()";

/// Who is about to read.
pub struct Reading {
    /// The user's role in PostgreSQL.
    pub role: String,
    pub agreed: Agreed,
    /// The process of the session that reads; 0 before there is one.
    pub session: i32,
    pub ledger: LedgerProgress,
}

/// How many entries the ledger has, and how many of them withdraw a release.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct LedgerProgress {
    pub entries: usize,
    pub withdrawals: usize,
}

/// The releases that a user may read now, and their tables unless those are unchanged.
pub struct Readable {
    pub released: Arc<Released>,
    pub catalog: Option<FreeCatalog>,
}

/// What a database was last brought up to.
struct Followed {
    at: Instant,
    released: Arc<Released>,
    agreed: Agreed,
    ledger: LedgerProgress,
    /// Whether no session kept a table from being dropped.
    is_complete: bool,
}

/// What the server has in one database.
pub(super) struct PrivateDatabase {
    pub client: Client,
    folder: PathBuf,
    database: Database,
    feed: Feed,
    schemas: String,
    /// The layout of new tables.
    first_layout: Layout,
    tables: BTreeMap<String, PrivateTable>,
    followed: Option<Followed>,
    /// The sessions that must discard their plans before their next statement; see [`Self::note_outdated_plans`].
    pub outdated_sessions: BTreeSet<i32>,
}

pub(super) async fn connect(folder: &Path, database: Database) -> Result<Client, DatabaseError> {
    let mut config = Config::new();
    config.host_path(folder).user(OWNER).dbname(database.name()).application_name("quorate");
    // Do not wait long for a session of its user.
    config.options("-c lock_timeout=1s");
    let (client, connection) = config.connect(NoTls).await?;
    tokio::spawn(connection);
    Ok(client)
}

pub(super) fn failed(cause: DatabaseError) -> Error {
    let what = cause.as_db_error().map_or_else(|| cause.to_string(), ToString::to_string);
    Error::fault(Code::F18, format!("a private PostgreSQL failed: {what}"))
        .remedy("connect again")
        .caused_by(cause)
}

impl PrivateDatabase {
    pub async fn new(client: Client, folder: &Path, database: Database) -> Result<Self> {
        let schemas = database.schemas();
        let mut sql = "REVOKE CREATE ON SCHEMA public FROM PUBLIC;".to_owned();
        for schema in schemas {
            sql += &format!(
                "CREATE SCHEMA {schema}; COMMENT ON SCHEMA {schema} IS 'Published by Quorate: statistics about groups';"
            );
        }
        client.batch_execute(&sql).await.map_err(failed)?;
        let streams = format!(
            "CREATE SCHEMA {STREAMS}; CREATE EXTENSION file_fdw SCHEMA {STREAMS}; CREATE SERVER {STREAMS} FOREIGN DATA WRAPPER file_fdw"
        );
        let first_layout = if client.batch_execute(&streams).await.is_ok() {
            Layout::OneStream
        } else {
            tracing::warn!(
                "this PostgreSQL lacks file_fdw, so each user gets a copy of all rows; install its contrib package"
            );
            Layout::Copied
        };
        let feed = Feed::start(folder, database.name())
            .map_err(|cause| Error::fault_from(Code::F18, cause))?;
        Ok(Self {
            client,
            folder: folder.to_owned(),
            database,
            feed,
            schemas: schemas.join(", "),
            first_layout,
            tables: BTreeMap::new(),
            followed: None,
            outdated_sessions: BTreeSet::new(),
        })
    }

    /// Updates it to what `read` returns, given the releases that it has. After a release, a withdrawal or a change of the agreement
    /// that happens at once, and every session ends that could still read withdrawn rows.
    pub async fn follow<F: Future<Output = Result<Readable>>>(
        &mut self,
        reading: &Reading,
        read: impl FnOnce(Option<Arc<Released>>) -> F,
    ) -> Result<Arc<Released>> {
        let last = self.followed.as_ref();
        let has_withdrawal =
            last.is_some_and(|it| it.ledger.withdrawals != reading.ledger.withdrawals);
        let last = last.filter(|it| it.agreed == reading.agreed);
        if let Some(last) = last.filter(|it| it.at.elapsed() < AGE && it.ledger == reading.ledger) {
            return Ok(Arc::clone(&last.released));
        }
        let Readable { released, catalog } =
            read(last.filter(|it| it.is_complete).map(|it| Arc::clone(&it.released))).await?;
        let mut is_complete = true;
        if let Some(FreeCatalog { tables, views }) = catalog {
            is_complete = self.update(tables.clone(), reading).await?;
            if has_withdrawal {
                self.end_sessions(&reading.role, WITH_SNAPSHOT).await.map_err(failed)?;
                // One of them may have held a table that has to go.
                is_complete = is_complete || self.update(tables, reading).await?;
            }
            if !views.is_empty() {
                self.show(&views, &reading.role).await.map_err(failed)?;
            }
            // The process that has made all tables would keep 12 MB of their descriptions.
            if self.followed.is_none() {
                self.client = connect(&self.folder, self.database).await.map_err(failed)?;
            }
        }
        self.followed = Some(Followed {
            at: Instant::now(),
            released: Arc::clone(&released),
            agreed: reading.agreed.clone(),
            ledger: reading.ledger,
            is_complete,
        });
        Ok(released)
    }

    /// Gives it these tables and no others; false if the reading session holds one that has to go.
    async fn update(&mut self, sources: Vec<FreeTable>, reading: &Reading) -> Result<bool> {
        let sources: BTreeMap<_, _> = sources
            .into_iter()
            .map(|it| (feed_name(it.about.schema, &it.about.name), Arc::new(it)))
            .collect();
        self.feed.offer(sources.clone());
        let is_complete = self.drop_outdated(&sources, reading).await?;
        let (mut tables, mut sql) = (self.tables.clone(), String::new());
        for (name, source) in &sources {
            tables.entry(name.clone()).or_insert_with(|| {
                PrivateTable::create(source, self.first_layout, &self.feed, &mut sql)
            });
        }
        let (role, schemas, mut replaced) = (quoted(&reading.role), &self.schemas, Vec::new());
        sql += &format!(
            "GRANT USAGE ON SCHEMA {schemas} TO {role}; GRANT SELECT ON ALL TABLES IN SCHEMA {schemas} TO {role};"
        );
        for (name, table) in &mut tables {
            let source = sources.get(name).map(Arc::as_ref);
            let refresh = table.refresh(source, &self.feed, false)?;
            sql += &refresh.sql;
            replaced.extend(
                refresh.replaces_rows.then(|| format!("{}::regclass", literal(&table.sql_name))),
            );
            if source.is_none() {
                sql += &format!("REVOKE ALL ON {} FROM {role};", table.sql_name);
            }
        }
        self.client.batch_execute(&sql).await.map_err(failed)?;
        self.tables = tables;
        self.note_outdated_plans().await?;
        if !replaced.is_empty() {
            // Streams have no snapshots, so such a session would mix the rows of two releases.
            let readers = format!(
                "{WITH_SNAPSHOT} AND pid IN (SELECT pid FROM pg_locks WHERE relation IN ({}))",
                replaced.join(", ")
            );
            self.end_sessions(&reading.role, &readers).await.map_err(failed)?;
        }
        Ok(is_complete)
    }

    /// Notes the sessions whose plans may list a table's former children, after a new month or a copy.
    ///
    /// PostgreSQL learns that a plan is outdated when a transaction begins or takes a new lock (`LockRelationOid`). A prepared
    /// statement that is repeated in one transaction does neither, and many drivers never end theirs.
    /// A transaction without a lock has read nothing, and is left alone: it may still want to set its isolation level.
    async fn note_outdated_plans(&mut self) -> Result<()> {
        self.outdated_sessions = self.sessions_that_hold_tables().await?;
        Ok(())
    }

    pub async fn sessions_that_hold_tables(&self) -> Result<BTreeSet<i32>> {
        let readers = "SELECT DISTINCT pid FROM pg_locks JOIN pg_database ON pg_database.oid = database \
                       WHERE datname = current_database() AND locktype = 'relation' AND pid <> pg_backend_pid()";
        let readers = self.client.query(readers, &[]).await.map_err(failed)?;
        Ok(readers.iter().map(|reader| reader.get("pid")).collect())
    }

    /// Drops the tables that are gone or have other columns now, and ends the sessions that are in the way.
    async fn drop_outdated(
        &mut self,
        sources: &BTreeMap<String, Arc<FreeTable>>,
        reading: &Reading,
    ) -> Result<bool> {
        let outdated = self
            .tables
            .iter()
            .filter(|(name, table)| sources.get(*name).is_none_or(|it| !table.fits(it)));
        let outdated: Vec<(String, String)> =
            outdated.map(|(name, table)| (name.clone(), table.drop_sql())).collect();
        let (mut is_alone, mut is_complete) = (false, true);
        for (name, sql) in outdated {
            let mut is_dropped = !is_alone && self.client.batch_execute(&sql).await.is_ok();
            if !is_dropped {
                if !std::mem::replace(&mut is_alone, true) {
                    // An open transaction, or a view of somebody's own.
                    tracing::warn!(
                        "ending sessions that block the update of a user's released tables"
                    );
                    self.end_sessions(&reading.role, &format!("pid <> {}", reading.session))
                        .await
                        .map_err(failed)?;
                }
                is_dropped = self
                    .client
                    .batch_execute(&format!("SET LOCAL lock_timeout = '20ms'; {sql}"))
                    .await
                    .is_ok();
            }
            if is_dropped {
                self.tables.remove(&name);
            }
            is_complete &= is_dropped;
        }
        Ok(is_complete)
    }

    /// Ends the sessions of a role that meet a condition on `pg_stat_activity`, and gives them a second to go.
    async fn end_sessions(&self, role: &str, condition: &str) -> Result<(), DatabaseError> {
        // Only from version 14 on can the function itself wait.
        let others = format!(
            "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = $1 AND {condition} \
                      AND backend_start < $2::text::timestamptz"
        );
        let now: String = self.client.query_one("SELECT now()::text", &[]).await?.get(0);
        let begun = Instant::now();
        while self.client.execute(&others, &[&role, &now]).await? > 0 && begun.elapsed() < LEAVING {
            tokio::time::sleep(LEAVING / 50).await;
        }
        Ok(())
    }

    /// Creates the views of people, whose rows nobody reads: questions on them never reach this database.
    async fn show(&self, views: &[Described], reader: &str) -> Result<(), DatabaseError> {
        let mut made = PEOPLE.to_owned();
        for view in views {
            let name = format!("{}.{}", quoted(view.schema), quoted(&view.name));
            let fields = || view.columns.fields().iter();
            let columns: Vec<String> = fields()
                .map(|it| format!("{} {}", quoted(it.name()), sql_type(it.data_type())))
                .collect();
            let rows = format!("people.{}", quoted(&view.name));
            let comments = fields().zip(&view.comments).map(|(it, of)| {
                let column = quoted(it.name());
                format!("COMMENT ON COLUMN {name}.{column} IS {};", literal(of))
            });
            let comments: String = comments.collect();
            let about = literal(&view.summary);
            made += &format!(
                "CREATE OR REPLACE FUNCTION {rows}() RETURNS TABLE ({}) LANGUAGE plpgsql AS $$ \
                 BEGIN PERFORM people.rows(); END $$; CREATE OR REPLACE VIEW {name} AS SELECT * FROM {rows}(); \
                 COMMENT ON VIEW {name} IS {about}; {comments} GRANT SELECT ON {name} TO {};",
                columns.join(", "),
                quoted(reader)
            );
        }
        self.client.batch_execute(&made).await
    }
}

/// A function that raises an error when rows of people are read.
const PEOPLE: &str = "CREATE SCHEMA IF NOT EXISTS people; GRANT USAGE ON SCHEMA people TO PUBLIC;
CREATE OR REPLACE FUNCTION people.rows() RETURNS SETOF integer LANGUAGE plpgsql AS $$
BEGIN
    RAISE EXCEPTION USING ERRCODE = '42501', MESSAGE = 'rows of people cannot be returned',
        HINT = 'ask for a count, and name the view directly: SELECT COUNT(DISTINCT subscriber_id) FROM visit; a question \
     has at most 65536 bytes';
END $$;";
