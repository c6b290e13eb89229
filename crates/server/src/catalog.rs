//! The metadata that clients read before they query a database: `pg_catalog` and `information_schema`.
//!
//! It contains the names, types and comments of tables, but no personal data. No table of people is reachable from it,
//! so catalog queries are free and need no planner. It exists only in workers ([`crate::worker`]). Source:
//! interfaces §9.

mod functions;
mod nothing;
mod relations;
mod rewrite;
mod settings;
mod views;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use arrow::array::RecordBatch;
use arrow::datatypes::{DataType, Schema, SchemaRef};
use async_trait::async_trait;
use datafusion::catalog::{
    CatalogProvider, MemoryCatalogProvider, MemorySchemaProvider, SchemaProvider, TableProvider,
};
use datafusion::common::DataFusionError;
use datafusion::datasource::MemTable;
use datafusion::execution::disk_manager::{DiskManagerBuilder, DiskManagerMode};
use datafusion::execution::runtime_env::RuntimeEnvBuilder;
use datafusion::logical_expr::LogicalPlan;
use datafusion::prelude::{SQLOptions, SessionConfig, SessionContext};
use datafusion_pg_catalog::pg_catalog::context::EmptyContextProvider;
use datafusion_pg_catalog::pg_catalog::setup_pg_catalog;
use datafusion_pg_catalog::sql::PostgresCompatibilityParser;
use error::{Code, Error, Result};
use futures::StreamExt;
use query::rule::unknown;
use query::{Database, Names, Taking, allowed, as_postgresql, parameter_types};

use self::relations::Relations;
pub use self::relations::Shown;
pub use self::rewrite::Surroundings;
pub use self::settings::{FRESH, INTERVALS, PERIOD, RANGES, SETTINGS, WEIGHTED, WITHIN, flag};

/// 16: the version that the protocol and the catalog follow.
pub const SERVER_VERSION: &str = "16.6";

/// 64 MB: the memory limit for one catalog query.
const MEMORY: usize = 64_000_000;

/// The catalog of one database.
pub struct Catalog {
    database: Database,
    context: SessionContext,
    relations: Relations,
    parser: PostgresCompatibilityParser,
}

/// A planned catalog query.
struct Planned {
    plan: LogicalPlan,
    names: Names,
}

impl Catalog {
    /// An empty catalog.
    ///
    /// # Errors
    /// A fault when it cannot be set up.
    pub async fn new(database: Database) -> Result<Self> {
        Self::set_up(database).await.map_err(|cause| wrong(&cause))
    }

    async fn set_up(database: Database) -> datafusion::common::Result<Self> {
        let mut config = SessionConfig::new()
            .with_create_default_catalog_and_schema(false)
            .with_default_catalog_and_schema(database.name(), database.default_schema())
            .with_information_schema(false)
            .with_target_partitions(1);
        config.options_mut().sql_parser.dialect = datafusion::config::Dialect::PostgreSQL;
        // Statements never spill to disk: one that does not fit in memory is refused at once.
        let disk = DiskManagerBuilder::default().with_mode(DiskManagerMode::Disabled);
        let limited = RuntimeEnvBuilder::new()
            .with_memory_limit(MEMORY, 1.0)
            .with_disk_manager_builder(disk)
            .build_arc()?;
        let state = allowed::session().with_config(config).with_runtime_env(limited).build();
        let context = SessionContext::new_with_state(state);
        let relations = Relations::new()?;
        let catalog = Arc::new(MemoryCatalogProvider::new());
        let described = MemorySchemaProvider::new();
        let tables: Arc<dyn TableProvider> = Arc::<MemTable>::clone(&relations.tables);
        let columns: Arc<dyn TableProvider> = Arc::<MemTable>::clone(&relations.columns);
        described.register_table("relation".to_owned(), tables)?;
        described.register_table("field".to_owned(), columns)?;
        described.register_table("setting".to_owned(), Arc::new(settings::table()?))?;
        catalog.register_schema("described", Arc::new(described))?;
        let whole: Arc<dyn CatalogProvider> = Arc::<MemoryCatalogProvider>::clone(&catalog);
        context.register_catalog(database.name(), whole);
        setup_pg_catalog(&context, database.name(), EmptyContextProvider).map_err(|it| *it)?;
        for function in functions::all(database, &relations.known) {
            context.register_udf(function);
        }
        // The catalog library may register more functions than are allowed.
        let is_allowed =
            |name: &str| allowed::SCALAR.contains(&name) || allowed::OF_CATALOG.contains(&name);
        let state = context.state();
        let others = state.scalar_functions().iter().filter(|it| !is_allowed(it.1.name()));
        let others: BTreeSet<String> = others.map(|it| it.0.clone()).collect();
        for name in others {
            context.deregister_udf(&name);
        }
        let mut own: BTreeMap<(&str, String), Arc<dyn TableProvider>> = BTreeMap::new();
        for (schema, name, definition) in views::VIEWS {
            let view = context.sql(definition).await?.into_view();
            own.insert((schema, (*name).to_owned()), view);
        }
        for (schema, name, columns) in views::EMPTY {
            let columns = columns.split(", ").flat_map(|it| it.split(",\n")).map(|column| {
                let column = column.trim();
                let (name, kind) = column.split_once(' ').unwrap_or((column, "text"));
                format!("CAST(NULL AS {kind}) AS \"{name}\"")
            });
            let definition =
                format!("SELECT {} WHERE false", columns.collect::<Vec<_>>().join(", "));
            let view = context.sql(&definition).await?.into_view();
            own.insert((schema, (*name).to_owned()), view);
        }
        for name in ["pg_catalog", "information_schema"] {
            let known = own.iter().filter(|it| it.0.0 == name);
            let known = known.map(|((_, name), it)| (name.clone(), Arc::clone(it))).collect();
            let rest = catalog.schema(name);
            catalog.register_schema(name, Arc::new(Overlaid { known, rest }))?;
        }
        let parser = PostgresCompatibilityParser::new();
        Ok(Self { database, context, relations, parser })
    }

    /// Shows the tables that these rows describe, in the format of [`Shown`].
    pub async fn show(&self, relations: &RecordBatch, columns: &RecordBatch) {
        self.relations.show(self.database, relations, columns).await;
    }

    /// The columns of a catalog query, and its parameter types where it determines them.
    ///
    /// # Errors
    /// An error for any part that is not understood.
    pub async fn describe(
        &self,
        sql: &str,
        around: &(dyn Surroundings + Sync),
    ) -> Result<(SchemaRef, Vec<Option<DataType>>)> {
        let planned = self.plan(sql, around).await.map_err(|it| not_understood(&it))?;
        let parameters = parameter_types(&planned.plan).map_err(|it| not_understood(&it))?;
        Ok((planned.columns(), parameters))
    }

    /// Computes the rows of a catalog query, and returns the schema once more after the last batch.
    ///
    /// # Errors
    /// An error for any part that is not understood or cannot be computed; any error from `take`.
    pub async fn read(
        &self,
        sql: &str,
        around: &(dyn Surroundings + Sync),
        take: &mut Taking<'_>,
    ) -> Result<SchemaRef> {
        let wrong = |cause: DataFusionError| not_understood(&cause);
        let planned = self.plan(sql, around).await.map_err(wrong)?;
        let mut columns = planned.columns();
        let rows = self.context.execute_logical_plan(planned.plan).await.map_err(wrong)?;
        let mut rows = rows.execute_stream().await.map_err(wrong)?;
        let mut is_first = true;
        while let Some(batch) = rows.next().await {
            let batch = batch.map_err(wrong)?;
            // A text column may have another representation than was planned.
            if std::mem::take(&mut is_first) {
                columns = renamed(batch.schema_ref(), &columns);
            }
            let named = RecordBatch::try_new(Arc::clone(&columns), batch.columns().to_vec());
            take(&columns, named.map_err(|cause| wrong(cause.into()))?)?;
        }
        Ok(columns)
    }

    async fn plan(
        &self,
        sql: &str,
        around: &(dyn Surroundings + Sync),
    ) -> std::result::Result<Planned, DataFusionError> {
        let said = |cause| DataFusionError::SQL(Box::new(cause), None);
        let (sql, names) = rewrite::rewrite(sql, around)?;
        let mut statements = self.parser.parse(&sql).map_err(said)?;
        let statement = statements
            .pop()
            .filter(|_| statements.is_empty())
            .ok_or_else(|| DataFusionError::Plan("one statement at a time".to_owned()))?;
        let statement = datafusion::sql::parser::Statement::Statement(Box::new(statement));
        let plan = self.context.state().statement_to_plan(statement).await?;
        // The catalog is read-only: no statement creates a table from it.
        let looks = SQLOptions::new().with_allow_ddl(false).with_allow_dml(false);
        looks.with_allow_statements(false).verify_plan(&plan)?;
        let plan = as_postgresql(nothing::cut(plan)?)?;
        Ok(Planned { plan, names })
    }
}

impl Planned {
    /// Its columns, named as PostgreSQL names them.
    fn columns(&self) -> SchemaRef {
        let schema = self.plan.schema().as_arrow();
        let names = self.names.as_ref().filter(|it| it.len() == schema.fields().len());
        let fields = schema.fields().iter().enumerate().map(|(at, field)| {
            let name = names.and_then(|it| it.get(at).cloned().flatten());
            name.map_or_else(
                || Arc::clone(field),
                |it| Arc::new(field.as_ref().clone().with_name(it)),
            )
        });
        Arc::new(Schema::new(fields.collect::<Vec<_>>()))
    }
}

/// Columns of one schema under the names of another.
fn renamed(schema: &Schema, names: &Schema) -> SchemaRef {
    let fields = schema.fields().iter().zip(names.fields());
    let fields =
        fields.map(|(field, name)| Arc::new(field.as_ref().clone().with_name(name.name())));
    Arc::new(Schema::new(fields.collect::<Vec<_>>()))
}

/// The matching PostgreSQL type: its integers are signed.
pub fn signed(of: &DataType) -> DataType {
    match of {
        DataType::UInt64 => DataType::Int64,
        other => other.clone(),
    }
}

/// A schema whose own tables take precedence over those of another.
#[derive(Debug)]
struct Overlaid {
    known: BTreeMap<String, Arc<dyn TableProvider>>,
    rest: Option<Arc<dyn SchemaProvider>>,
}

#[async_trait]
impl SchemaProvider for Overlaid {
    fn table_names(&self) -> Vec<String> {
        self.known.keys().cloned().collect()
    }

    async fn table(
        &self,
        name: &str,
    ) -> datafusion::common::Result<Option<Arc<dyn TableProvider>>> {
        match (self.known.get(name), &self.rest) {
            (Some(own), _) => Ok(Some(Arc::clone(own))),
            (None, Some(rest)) => rest.table(name).await,
            (None, None) => Ok(None),
        }
    }

    fn table_exist(&self, name: &str) -> bool {
        self.known.contains_key(name) || self.rest.as_ref().is_some_and(|it| it.table_exist(name))
    }
}

/// The start of the refusal for text that does not parse as SQL.
pub const NO_SQL: &str = "the statement is not valid SQL";

/// Converts an error of the catalog into a planner refusal.
fn not_understood(cause: &DataFusionError) -> Error {
    let root = cause.find_root();
    let said = root.strip_backtrace();
    match root {
        DataFusionError::SQL(..) => Error::policy(Code::Q02, format!("{NO_SQL}: {said}")),
        DataFusionError::ResourcesExhausted(_) => Error::fault(Code::F15, said),
        DataFusionError::NotImplemented(_) => Error::policy(Code::Q01, said),
        _ => unknown::no_function(&said).unwrap_or_else(|| {
            Error::policy(Code::Q02, &said).with_condition(unknown::condition_of(&said))
        }),
    }
}

fn wrong(cause: &DataFusionError) -> Error {
    Error::fault(Code::F03, cause.to_string())
}
