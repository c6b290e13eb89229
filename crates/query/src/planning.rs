//! Sets up DataFusion and turns a parsed statement into an unoptimised plan.
//!
//! The planner and the worker processes both use this module, so they derive the same plan from the same statement.

use std::sync::{Arc, OnceLock};

use datafusion::catalog::{CatalogProvider, CatalogProviderList, MemoryCatalogProviderList};
use datafusion::common::{DataFusionError, SchemaError};
use datafusion::execution::FunctionRegistry;
use datafusion::execution::disk_manager::{DiskManagerBuilder, DiskManagerMode};
use datafusion::execution::runtime_env::RuntimeEnvBuilder;
use datafusion::execution::session_state::SessionState;
use datafusion::logical_expr::LogicalPlan;
use datafusion::prelude::SessionConfig;
use datafusion::sql::parser::Statement;
use error::Code;

use super::catalog::Database;
use super::refusal::uncarry;
use super::rule::unknown;
use super::statement::{is_person, of_first_table};
use super::{allowed, functions};
use crate::error::{Error, Result};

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
    let catalogs = MemoryCatalogProviderList::new();
    catalogs.register_catalog(database.name().to_owned(), tables);
    // Statements never spill to disk: one that does not fit in memory is refused at once.
    let disk = DiskManagerBuilder::default().with_mode(DiskManagerMode::Disabled);
    let limited = RuntimeEnvBuilder::new()
        .with_memory_limit(MEMORY, 1.0)
        .with_disk_manager_builder(disk)
        .build_arc()?;
    let mut state = allowed::session()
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
    for reference in state.resolve_table_references(&statement).map_err(wrong)? {
        let known = state.schema_for_ref(reference.clone());
        if !known.is_ok_and(|it| it.table_exist(reference.table())) {
            return Err(unknown::no_table(&reference.to_string(), sql, tables));
        }
    }
    let named = statement.clone();
    match state.statement_to_plan(statement).await {
        Err(cause) => match ambiguous(&cause).and_then(|it| of_first_table(&named, it)) {
            Some(again) => state.statement_to_plan(again).await.map_err(wrong),
            None => Err(wrong(cause)),
        },
        planned => planned.map_err(wrong),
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

/// An ambiguous column for which the table does not matter: the person, or the site that two tables are joined on.
fn ambiguous(cause: &DataFusionError) -> Option<&str> {
    let DataFusionError::SchemaError(cause, _) = cause.find_root() else { return None };
    match cause.as_ref() {
        SchemaError::AmbiguousReference { field } => {
            Some(field.name.as_str()).filter(|it| is_person(it) || *it == "site")
        }
        _ => None,
    }
}
