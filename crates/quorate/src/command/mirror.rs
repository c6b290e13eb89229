//! `quorate mirror`: what was published, in a PostgreSQL of the operator's own.
//!
//! `released` has everything, and each partner a schema with what its agreement lets it read; `figures` and `estimates` stand beside each.
//! A run is one transaction: whoever
//! reads sees the tables of before or those of now. Nothing there can charge, and nothing leads from there to people.

use std::collections::BTreeSet;
use std::path::Path;

use clap::{Args, Subcommand};
use engine::run::{Partner, Party, Program, Run, agreements};
use error::{Code, Error, Result};
use formats::{Level, drawn, geometry_type};
use planning::policy::Policy;
use query::{Database, ESTIMATES, FIGURES, FreeTable, QuerySession, RELEASED, SnapshotCache};
use serde_json::json;
use server::mirror::{
    Copied, EVERYTHING, RowSources, Schema, State, Table, connect, copy_from, estimates_beside,
    foreign_estimates, pause_watch, places, reader_of, recall_from, spelt,
};
use vault::Vault;
use vault::instance::Instance;

use crate::command::{PROGRAM, code_hash, waiting};
use crate::output::Output;

/// Keep a copy of what was published in a PostgreSQL of your own, for programs that need all of one.
#[derive(Args)]
#[command(args_conflicts_with_subcommands = true)]
pub struct Mirror {
    /// The database and the user who owns the copy: postgres://quorate@host/database. The password can be set in PGPASSWORD; sslmode, sslrootcert, sslcert and sslkey are those of psql.
    #[arg(required = true)]
    address: Option<String>,
    #[command(subcommand)]
    check: Option<Check>,
}

/// What else to do with a copy.
#[derive(Subcommand)]
enum Check {
    /// Show where the copy differs from what was published; nothing is changed.
    Check {
        /// The database that holds the copy.
        address: String,
    },
}

impl Mirror {
    pub fn run(self, folder: &Path, output: &Output) -> Result<()> {
        let (address, is_check) = match (self.address, self.check) {
            (_, Some(Check::Check { address })) => (address, true),
            (address, None) => (address.unwrap_or_default(), false),
        };
        let instance = Instance::open(folder)?;
        let policy = Policy::read(&instance);
        if policy.is_err() && !is_check {
            // What is frozen or withdrawn leaves the copy whatever the policy says.
            recall_from(&instance, &address)?;
        }
        let policy = policy?;
        if !is_check && instance.config.run.mirror.is_none() {
            Output::note(
                "a freeze, a withdrawal or the end of an agreement reaches this copy at once only if `[run] mirror` names it",
            );
        }
        let code_hash = code_hash()?;
        let run = Run {
            waiting: &waiting,
            ..Run::new(&instance, &policy, Program { name: PROGRAM, digest: &code_hash })?
        };
        let (copied, left_out) = update(&run, &address, is_check)?;
        let other: Vec<&Copied> = copied.iter().filter(|it| it.differs).collect();
        let name = |it: &&Copied| {
            if it.state == State::Granted {
                format!("privileges on {}", it.name)
            } else {
                it.name.clone()
            }
        };
        let names: Vec<String> = other.iter().map(name).collect();
        if is_check && !other.is_empty() {
            let what = format!("the copy differs from what was published: {}", names.join(", "));
            return Err(
                Error::check(Code::M01, what).remedy("copy it again: quorate mirror ADDRESS")
            );
        }
        let value: Vec<_> = copied
            .iter()
            .map(|it| json!({ "table": it.name, "rows": it.rows, "written": it.differs, "state": it.state }))
            .collect();
        output.result(&value, || {
            let line = |it: &Copied| {
                let done = match it.state {
                    State::Published if it.differs => &format!("{} rows, written", it.rows),
                    State::Published => &format!("{} rows, as it was published", it.rows),
                    State::Removed => "removed",
                    State::Emptied => "emptied, and kept because other objects depend on it or an open transaction has read it",
                    State::Granted => "privileges set as agreed",
                };
                format!("{}: {done}", it.name)
            };
            let lines: Vec<String> = copied.iter().map(line).collect();
            if lines.is_empty() { "nothing is published yet".to_owned() } else { lines.join("\n") }
        })?;
        left_out.map_or(Ok(()), |cause| {
            Output::note("a partner has no tables in the copy, for this reason:");
            Err(cause)
        })
    }
}

/// Brings the copy up to date, or only compares it; also returns why a partner gets nothing, if one does not.
pub fn update(
    run: &Run<'_>,
    address: &str,
    is_check: bool,
) -> Result<(Vec<Copied>, Option<Error>)> {
    let _paused = (!is_check).then(|| pause_watch(run.instance));
    // Access ends first: a copy takes minutes, may fail, and ends no session.
    let recalled = if is_check { Ok(0) } else { recall_from(run.instance, address) };
    let mut sources = RowSources::new();
    let (mut schemas, left_out) = schemas(run, &mut sources)?;
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
    let runtime = runtime.map_err(|cause| Error::fault_from(Code::F06, cause))?;
    let copied = runtime.block_on(async {
        let mut client = connect(address).await?;
        // A database that has its own schema of that name still gets its released tables.
        for name in foreign_estimates(&client).await? {
            if sources.remove(&name).is_some() {
                schemas.retain(|schema| schema.name != name);
                Output::note(&format!(
                    "some estimates are left out, because the database has a schema {name} that \
                     Quorate did not create; rename it to get them"
                ));
            }
        }
        copy_from(&mut client, &schemas, &sources, is_check).await
    })?;
    if !is_check {
        // A freeze or a withdrawal may have come while the tables were written.
        recall_from(run.instance, address)?;
    }
    recalled.map(|_| (copied, left_out))
}

/// What is to be there: everything, and for each partner what its agreement gives today; and why a partner gets nothing.
///
/// One invalid agreement does not stop the run: withdrawn releases must leave the copy.
fn schemas(run: &Run<'_>, sources: &mut RowSources) -> Result<(Vec<Schema>, Option<Error>)> {
    let (instance, policy, cache) = (run.instance, run.policy, SnapshotCache::default());
    let mut schemas_of = |name: String, partner: Partner| -> Result<Vec<Schema>> {
        let session = QuerySession::open(run, &cache, (Database::Released, None), partner)?;
        let readable = session.free_catalog()?.tables.into_iter();
        let (mut others, released): (Vec<_>, Vec<_>) =
            readable.partition(|table| table.about.schema != RELEASED);
        let mut schemas = vec![schema_with(name.clone(), released, sources)];
        for schema in [ESTIMATES, FIGURES] {
            let tables: Vec<FreeTable> =
                others.extract_if(.., |table| table.about.schema == schema).collect();
            // Lists alone are worth no schema.
            if tables.iter().any(|table| !table.sources().is_empty()) {
                schemas.push(schema_with(estimates_beside(&name, schema), tables, sources));
            }
        }
        Ok(schemas)
    };
    let mut schemas = match schemas_of(EVERYTHING.to_owned(), Partner::operator()) {
        // A freeze empties the copy.
        Err(cause) if cause.code() == Code::P14 => return Ok((Vec::new(), Some(cause))),
        all => all?,
    };
    let geography = Vault::open(instance)?.geography()?;
    for (level, name) in [(Level::Sector, "sector"), (Level::District, "district")] {
        let Some(kind) = geometry_type(level) else { continue };
        let table = places(&geography.levels().own(name), kind, &drawn(&geography, level));
        schemas[0].tables.push(table.map_err(|cause| Error::fault_from(Code::F20, cause))?);
    }
    let today = instance.zone().to_datetime(jiff::Timestamp::now()).date();
    let mut left_out = None;
    for checked in agreements(instance, policy)? {
        let schema = checked.agreement.and_then(|agreement| {
            if agreement.expires < today {
                return Ok(Vec::new());
            }
            let name = format!("{EVERYTHING}_{}", spelt(agreement.partner.as_str()));
            let party = Party::buyer(agreement.partner);
            schemas_of(name, Partner::of(instance, policy, party)?)
        });
        match schema {
            Ok(schema) => schemas.extend(schema),
            Err(cause) => left_out = left_out.or(Some(cause)),
        }
    }
    let mut names = BTreeSet::new();
    match schemas.iter().find(|it| !names.insert(it.name.clone())) {
        Some(twice) => {
            let what = format!("two partners would share the schema {}", twice.name);
            Err(Error::input(Code::A02, what).remedy("rename one of their agreements"))
        }
        None => Ok((schemas, left_out)),
    }
}

/// A schema of tables whose rows are read from `sources` when their turn comes.
fn schema_with(name: String, readable: Vec<FreeTable>, sources: &mut RowSources) -> Schema {
    let unread = |table: &FreeTable| Table { about: table.about.clone(), rows: Vec::new() };
    let tables = readable.iter().map(unread).collect();
    let by_name = readable.into_iter().map(|table| (table.about.name.clone(), table));
    sources.insert(name.clone(), by_name.collect());
    Schema { reader: reader_of(&name), name, tables }
}
