//! Computes the free part of a statement. It needs no vault, ledger or key, so another process can run it.
//!
//! That process receives the SQL text and plans it again: the same text over the same tables gives the same plan, and
//! the answers replace the questions. We cannot send the plan itself, because `datafusion-proto` does not serialise
//! EXISTS, IN and correlated subqueries before optimisation.
//!
//! Optimising evaluates constants, so the server plans a statement only after a worker has done so within its limits.

use std::sync::Arc;
use std::time::Duration;

use arrow::array::{RecordBatch, RecordBatchOptions};
use arrow::datatypes::SchemaRef;
use datafusion::catalog::{
    CatalogProvider, MemoryCatalogProvider, MemorySchemaProvider, SchemaProvider,
};
use datafusion::common::DataFusionError;
use datafusion::execution::session_state::SessionState;
use datafusion::logical_expr::LogicalPlan;
use datafusion::physical_plan::{ExecutionPlan, execute_stream};
use error::Code;
use futures::StreamExt;

use crate::error::{Error, Result};
use crate::parse::statement::parse;
use crate::plan::catalog::{Database, PROTECTED};
use crate::plan::functions::{self, Values};
use crate::plan::intervals::with_intervals;
use crate::plan::logical_plan::{planned, runtime, session_state};
use crate::postgres::arithmetic::as_postgresql;
use crate::postgres::column_names::{Names, headed};
use crate::refusal::rule::unknown;
use crate::refusal::uncarry;
use crate::schema::fixed_table::Fixed;

use crate::schema::table_providers::{Slot, View};
use crate::schema::view;
use crate::split::split;

/// A minute: the time limit for the free part of a statement.
const TIME: Duration = Duration::from_mins(1);

/// Receives the rows of a statement as they are produced, each batch with its schema.
pub type Taking<'own> = dyn FnMut(&SchemaRef, RecordBatch) -> Result<()> + 'own;

/// A statement, and the free data that it reads.
#[derive(Clone, Debug)]
pub struct Work {
    /// The SQL text of the statement.
    pub sql: String,
    /// The database that it runs on.
    pub database: Database,
    /// Whether intervals are added to numbers without an explicit request.
    pub intervals: bool,
    /// The tables that it names, except views of people.
    pub tables: Vec<Named>,
    /// The names of all tables, for the hint after an unknown name.
    pub names: Vec<String>,
    /// The answers of its questions, in the order in which they are planned.
    pub answers: Vec<RecordBatch>,
    /// The costs and budget that it reads from the ledger.
    pub told: Values,
    /// The names of the levels of places.
    pub levels: Arc<reference::Levels>,
}

/// A table by its name.
#[derive(Clone, Debug)]
pub struct Named {
    /// Its schema.
    pub schema: String,
    /// Its name.
    pub name: String,
    /// Its rows.
    pub rows: Fixed,
}

impl Work {
    /// Plans the statement without computing it; if that does not crash, it is safe to plan again. With answers, it is
    /// planned as it would be computed over them.
    ///
    /// # Errors
    /// `Q…` as the statement would be refused.
    pub fn plan(&self) -> Result<()> {
        let state = self.session()?;
        let planned = async {
            let (plan, _) = self.planned(&state).await?;
            if self.answers.is_empty() {
                // The server does the same with the free part, and reports any error itself.
                drop(as_postgresql(plan));
                return Ok(());
            }
            self.over(&state, plan).await.map(drop)
        };
        runtime()?.block_on(planned)
    }

    /// Computes the rows, and returns the schema once more after the last batch.
    ///
    /// # Errors
    /// `Q02` when a value cannot be computed; `F15` for too much memory or time; any error from `take`.
    pub fn compute(&self, take: &mut Taking<'_>) -> Result<SchemaRef> {
        let late = || {
            Error::fault(Code::F15, "the calculation on the answers takes more than a minute")
                .remedy("ask for fewer rows, or aggregate them")
        };
        let in_time = async { tokio::time::timeout(TIME, self.run(take)).await };
        runtime()?.block_on(in_time).map_err(|_| late())?
    }

    async fn run(&self, take: &mut Taking<'_>) -> Result<SchemaRef> {
        let state = self.session()?;
        let (plan, names) = self.planned(&state).await?;
        let physical = self.over(&state, plan).await?;
        let wrong = |cause: DataFusionError| self.wrong(&cause);
        let columns = headed(&physical.schema(), &names);
        let mut rows = execute_stream(physical, state.task_ctx()).map_err(wrong)?;
        while let Some(batch) = rows.next().await {
            let batch = batch.map_err(wrong)?;
            let headed = RecordBatch::try_new_with_options(
                SchemaRef::clone(&columns),
                batch.columns().to_vec(),
                &RecordBatchOptions::new().with_row_count(Some(batch.num_rows())),
            );
            take(&columns, headed.map_err(|cause| Error::fault_from(Code::F03, cause))?)?;
        }
        Ok(columns)
    }

    /// The free part of a plan, over the answers to its questions.
    async fn over(
        &self,
        state: &SessionState,
        plan: LogicalPlan,
    ) -> Result<Arc<dyn ExecutionPlan>> {
        let mut answers = self.answers.iter();
        let free = split(plan, &self.sql, &mut |_| {
            let missing = || Error::fault(Code::F03, "a question of the statement has no answer");
            Ok(Arc::new(Slot::filled(answers.next().ok_or_else(missing)?.clone())))
        })?;
        let free = with_intervals(free, self.intervals).map_err(|cause| uncarry(&cause))?;
        let free = functions::filled(free, &self.told)?;
        let wrong = |cause: DataFusionError| self.wrong(&cause);
        let free = as_postgresql(free).map_err(wrong)?;
        state.create_physical_plan(&free).await.map_err(wrong)
    }

    async fn planned(&self, state: &SessionState) -> Result<(LogicalPlan, Names)> {
        let parsed = parse(&self.sql)?;
        Ok((planned(state, parsed.query, (&self.sql, &self.names)).await?, parsed.names))
    }

    fn wrong(&self, cause: &DataFusionError) -> Error {
        match cause.find_root() {
            DataFusionError::ResourcesExhausted(_) => {
                Error::fault(Code::F15, "the calculation on the answers needs too much memory")
                    .remedy("ask for fewer rows, or aggregate them")
            }
            _ => unknown::not_understood(cause, &self.sql, &self.names),
        }
    }

    fn session(&self) -> Result<SessionState> {
        let state = self.catalog().and_then(|it| session_state(self.database, it));
        let mut state = state.map_err(|cause| uncarry(&cause))?;
        // `current_date` and `now()` have no value before this.
        state.mark_start_execution();
        Ok(state)
    }

    /// The tables, and the views of people, which have no rows here either.
    fn catalog(&self) -> datafusion::common::Result<Arc<dyn CatalogProvider>> {
        let catalog = MemoryCatalogProvider::new();
        let mut schemas = self.database.schemas().to_vec();
        schemas.extend(self.tables.iter().map(|it| it.schema.as_str()));
        schemas.sort_unstable();
        schemas.dedup();
        for name in schemas {
            let schema = MemorySchemaProvider::new();
            for table in self.tables.iter().filter(|it| it.schema == name) {
                schema.register_table(table.name.clone(), Arc::new(table.rows.clone()))?;
            }
            if name == PROTECTED {
                for spec in view::ALL {
                    schema.register_table(
                        spec.name.to_owned(),
                        Arc::new(View::new(spec.view, &self.levels)),
                    )?;
                }
            }
            catalog.register_schema(name, Arc::new(schema))?;
        }
        Ok(Arc::new(catalog))
    }
}
