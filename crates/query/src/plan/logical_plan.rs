//! Sets up DataFusion and turns a parsed statement into an unoptimised plan.
//!
//! The planner and the worker processes both use this module, so they derive the same plan from the same statement.

use std::collections::BTreeMap;
use std::sync::{Arc, OnceLock};

use datafusion::catalog::{CatalogProvider, CatalogProviderList, MemoryCatalogProviderList};
use datafusion::common::DataFusionError;
use datafusion::execution::FunctionRegistry;
use datafusion::execution::disk_manager::{DiskManagerBuilder, DiskManagerMode};
use datafusion::execution::runtime_env::RuntimeEnvBuilder;
use datafusion::execution::session_state::SessionState;
use datafusion::logical_expr::LogicalPlan;
use datafusion::prelude::SessionConfig;
use datafusion::sql::parser::Statement;
use error::Code;

use super::catalog::Database;
use super::{ambiguity, functions, synonyms};
use crate::error::{Error, Result};
use crate::parse::district_alias::with_districts;
use crate::parse::statement::parse;
use crate::refusal::allowed_functions;
use crate::refusal::rule::unknown;
use crate::refusal::uncarry;
use crate::schema::view;
use crate::schema::view::Precedence;

/// 512 MiB: the memory limit for computing one statement.
const MEMORY: usize = 512 << 20;

/// DataFusion's state over the tables of a database, with the functions that may be called.
///
/// # Errors
/// DataFusion's error when it cannot be set up.
pub fn session_state(
    database: Database,
    tables: Arc<dyn CatalogProvider>,
) -> datafusion::common::Result<SessionState> {
    let mut config = SessionConfig::new()
        .with_create_default_catalog_and_schema(false)
        .with_default_catalog_and_schema(database.name(), database.default_schema())
        .with_information_schema(false)
        .with_target_partitions(1);
    config.options_mut().sql_parser.dialect = datafusion::config::Dialect::PostgreSQL;
    // A hidden figure is NULL, and must not head a list of the largest (`split/order.rs`).
    "nulls_last".clone_into(&mut config.options_mut().sql_parser.default_null_ordering);
    let catalogs = MemoryCatalogProviderList::new();
    catalogs.register_catalog(database.name().to_owned(), tables);
    // Statements never spill to disk: one that does not fit in memory is refused at once.
    let disk = DiskManagerBuilder::default().with_mode(DiskManagerMode::Disabled);
    let limited = RuntimeEnvBuilder::new()
        .with_memory_limit(MEMORY, 1.0)
        .with_disk_manager_builder(disk)
        .build_arc()?;
    let mut state = allowed_functions::session()
        .with_config(config)
        .with_runtime_env(limited)
        .with_catalog_list(Arc::new(catalogs))
        .build();
    for function in functions::known() {
        state.register_udf(Arc::new(function))?;
    }
    Ok(state)
}

/// The unoptimised plan of a statement as it was written, over tables with these names.
///
/// # Errors
/// `Q02` for an unknown name or construct; the error of a table that cannot be read.
pub async fn planned(
    state: &SessionState,
    statement: Statement,
    (sql, tables): (&str, &[String]),
) -> Result<LogicalPlan> {
    let wrong = |cause: DataFusionError| match uncarry(&cause) {
        own if own.code() != Code::F03 => own,
        _ => unknown::not_understood(&cause, sql, tables),
    };
    let endings = synonyms::endings(state).await;
    let names_district = endings.iter().any(|it| sql.to_ascii_lowercase().contains(it));
    let (mut reads_stays, mut columns) = (false, BTreeMap::new());
    for reference in state.resolve_table_references(&statement).map_err(wrong)? {
        reads_stays |= view::named(reference.table()).is_some_and(|it| it.view.is_of_stays());
        let known = state.schema_for_ref(reference.clone());
        if !known.as_ref().is_ok_and(|it| it.table_exist(reference.table())) {
            return Err(unknown::no_table(&reference.to_string(), sql, tables));
        }
        if names_district
            && let Some(table) =
                known.map_err(wrong)?.table(reference.table()).await.map_err(wrong)?
        {
            columns.insert(reference.table().to_owned(), table.schema());
        }
    }

    let statement = match with_districts(sql, &endings, &|table| columns.get(table).cloned()) {
        Some(rewritten) => parse(&rewritten)?.query,
        None => statement,
    };
    let times = ["day_type", "daypart"].map(str::to_owned);
    let yielding = [&endings[..], &times].concat();
    // Each attempt has the views up to some columns, and is made only if the statement may name one of the next.
    let without_districts = reads_stays.then_some((Precedence::Always, &endings, &yielding[..]));
    let without_times = (Precedence::District, &times, &times[..]);
    for (columns, next, lacking) in without_districts.into_iter().chain([without_times]) {
        let Some(tables) = synonyms::without(state, sql, next, columns) else { continue };
        let own = session_state(Database::Protected, tables).map_err(wrong)?;
        let plan = unambiguous(&own, statement.clone()).await;
        if let Some(plan) = plan.ok().filter(|it| !synonyms::reaches_out(it, lacking)) {
            return Ok(plan);
        }
    }
    unambiguous(state, statement).await.map_err(wrong)
}

/// The plan of a statement, after the person and the site are qualified where they need to be.
async fn unambiguous(
    state: &SessionState,
    mut statement: Statement,
) -> datafusion::common::Result<LogicalPlan> {
    loop {
        let cause = match state.statement_to_plan(statement.clone()).await {
            Ok(plan) => return Ok(plan),
            Err(cause) => cause,
        };
        statement =
            ambiguity::resolved(&statement, &cause).filter(|it| *it != statement).ok_or(cause)?;
    }
}

/// The runtime that all planners of this process share. Planning spawns no task: each caller polls its own future on
/// its own thread.
///
/// # Errors
/// As [`runtime`].
pub fn shared_runtime() -> Result<&'static tokio::runtime::Runtime> {
    static SHARED: OnceLock<tokio::runtime::Runtime> = OnceLock::new();
    if let Some(shared) = SHARED.get() {
        return Ok(shared);
    }
    let new = runtime()?;
    Ok(SHARED.get_or_init(|| new))
}

/// A runtime on the calling thread. Each computation has its own, so that its tasks end with it.
///
/// # Errors
/// A fault when the system cannot provide one.
pub fn runtime() -> Result<tokio::runtime::Runtime> {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_time().build();
    runtime.map_err(|cause| Error::fault_from(Code::F06, cause))
}
