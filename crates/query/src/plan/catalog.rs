//! The catalog of a session: views, public lists, released tables, estimates, and their descriptions.
//!
//! There are three databases. `figures` has only estimates and lists; `quorate` adds the released tables. Both are free.
//! `protected` adds the views, on which questions are charged. All catalog metadata is public.

use std::sync::Arc;

use arrow::array::{ArrayRef, Int64Array, RecordBatch, StringArray};
use arrow::datatypes::{DataType, Field, Schema};
use async_trait::async_trait;
use datafusion::catalog::{
    CatalogProvider, MemoryCatalogProvider, MemorySchemaProvider, SchemaProvider, TableProvider,
};
use datafusion::common::Result;
use estimator::tidy::TidyTable;
use planning::product;
use serde::{Deserialize, Serialize};

use crate::parse::table_names::TableName;
use crate::refusal::carry;
use crate::released::{FreeTable, Released, product_of};
use crate::schema::bins::Lists;
use crate::schema::figure_lists::FigureList;
use crate::schema::fixed_table::Fixed;
use crate::schema::table_description::{Described, ESTIMATES, FIGURES, RELEASED};
use crate::schema::table_providers::{ListTable, PublicList, View};
use crate::schema::view::{self, ViewSpec};

/// Which statements a session may make.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "additions", non_exhaustive)]
pub enum Database {
    /// Released tables and estimates.
    Released,
    /// Also the views of people, on which questions are charged.
    Protected,
    /// Only estimates, and the lists of places, sites and days.
    #[cfg(feature = "additions")]
    Figures,
}

impl Database {
    /// All of them.
    pub const ALL: &[Self] = &[
        Self::Released,
        Self::Protected,
        #[cfg(feature = "additions")]
        Self::Figures,
    ];

    /// The database of a name; `quorate` for an empty one.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|database| name.is_empty() || database.name() == name)
    }

    /// The names of all, for a message.
    #[doc(hidden)]
    #[must_use]
    pub fn names() -> String {
        Self::ALL.iter().map(|database| database.name()).collect::<Vec<_>>().join(", ")
    }

    /// What it holds.
    #[must_use]
    pub const fn summary(self) -> &'static str {
        match self {
            Self::Released => "released tables: free",
            Self::Protected => "views of people: questions are charged",
            #[cfg(feature = "additions")]
            Self::Figures => "estimates, places, sites and days: free",
        }
    }

    /// Its schemas.
    #[must_use]
    pub const fn schemas(self) -> &'static [&'static str] {
        match self {
            Self::Released => &[RELEASED, ESTIMATES, FIGURES],
            Self::Protected => &[RELEASED, ESTIMATES, FIGURES, PROTECTED],
            #[cfg(feature = "additions")]
            Self::Figures => &[FIGURES],
        }
    }

    /// The schemas in which unqualified names are looked for, as PostgreSQL lists them.
    #[must_use]
    pub const fn search_path(self) -> &'static str {
        if matches!(self, Self::Protected) { "protected, released" } else { self.default_schema() }
    }

    /// Whether it has the released tables.
    #[must_use]
    pub fn has_releases(self) -> bool {
        self.schemas().contains(&RELEASED)
    }

    /// Its name in every protocol.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Released => "quorate",
            Self::Protected => "protected",
            #[cfg(feature = "additions")]
            Self::Figures => "figures",
        }
    }

    /// The schema for unqualified names.
    #[must_use]
    pub const fn default_schema(self) -> &'static str {
        match self {
            Self::Released => RELEASED,
            Self::Protected => PROTECTED,
            #[cfg(feature = "additions")]
            Self::Figures => FIGURES,
        }
    }
}

/// The schema of views and public lists.
pub const PROTECTED: &str = "protected";
const INFORMATION: &str = "information_schema";

/// The catalog of one session.
///
/// # Errors
/// An Arrow error if a list does not form a table, which never happens with ours.
pub fn catalog(
    database: Database,
    lists: &Lists,
    released: &Arc<Released>,
) -> Result<Arc<dyn CatalogProvider>> {
    let catalog = MemoryCatalogProvider::new();
    for &name in database.schemas() {
        let released = Arc::clone(released);
        let schema: Arc<dyn SchemaProvider> = match name {
            ESTIMATES | FIGURES => Arc::new(EstimatesSchema { name, released }),
            _ if name == database.default_schema() => Arc::new(SearchPath {
                schema: views_and_lists(database, lists)?,
                tables: ReleasedSchema { released },
                lists_tables: name == RELEASED,
            }),
            _ => Arc::new(ReleasedSchema { released }),
        };
        catalog.register_schema(name, schema)?;
    }
    let (views, released) = (Arc::new(views(database, lists)), Arc::clone(released));
    let about = About { database, catalog: Arc::new(catalog), released, views };
    let whole = MemoryCatalogProvider::new();
    for name in about.catalog.schema_names() {
        if let Some(schema) = about.catalog.schema(&name) {
            whole.register_schema(&name, schema)?;
        }
    }
    whole.register_schema(INFORMATION, Arc::new(about))?;
    Ok(Arc::new(whole))
}

fn views_and_lists(database: Database, lists: &Lists) -> Result<MemorySchemaProvider> {
    let schema = MemorySchemaProvider::new();
    for spec in view::ALL.into_iter().filter(|_| database == Database::Protected) {
        schema.register_table(
            spec.name.to_owned(),
            Arc::new(View::new(spec.view, lists.codes.levels())),
        )?;
    }
    for list in PublicList::ALL {
        schema.register_table(list.name().to_owned(), Arc::new(ListTable::new(list, lists)?))?;
    }
    Ok(schema)
}

/// Released tables without their rows: planning needs only columns, and PostgreSQL may compute the statement.
#[derive(Debug)]
struct ReleasedSchema {
    released: Arc<Released>,
}

#[async_trait]
impl SchemaProvider for ReleasedSchema {
    fn table_names(&self) -> Vec<String> {
        self.released.names()
    }

    async fn table(&self, name: &str) -> Result<Option<Arc<dyn TableProvider>>> {
        let table = self.released.free_table(name).map_err(carry)?;
        let table = table.map(|it| Fixed::new(RecordBatch::new_empty(it.about.columns)));
        Ok(table.map(|it| -> Arc<dyn TableProvider> { Arc::new(it) }))
    }

    fn table_exist(&self, name: &str) -> bool {
        self.released.names().iter().any(|it| it == name)
    }
}

/// The tables of `figures` or of `estimates`, without their rows too.
#[derive(Debug)]
struct EstimatesSchema {
    name: &'static str,
    released: Arc<Released>,
}

#[async_trait]
impl SchemaProvider for EstimatesSchema {
    fn table_names(&self) -> Vec<String> {
        let tables = self.released.tidy_tables().filter(|table| table.schema == self.name);
        let lists = FigureList::ALL.into_iter().filter(|_| self.name == FIGURES);
        tables.map(|table| table.name.clone()).chain(lists.map(|it| it.name().to_owned())).collect()
    }

    async fn table(&self, name: &str) -> Result<Option<Arc<dyn TableProvider>>> {
        let about = TidyTable::named(self.name, name).map(Described::of_estimates);
        let about = about.or_else(|| FigureList::named(name).map(Described::of_list));
        Ok(about.filter(|_| self.table_exist(name)).map(|about| -> Arc<dyn TableProvider> {
            Arc::new(Fixed::new(RecordBatch::new_empty(about.columns)))
        }))
    }

    fn table_exist(&self, name: &str) -> bool {
        self.table_names().iter().any(|known| known == name)
    }
}

/// Views and public lists; any other name resolves to a released table, as on PostgreSQL's search path.
#[derive(Debug)]
struct SearchPath {
    schema: MemorySchemaProvider,
    tables: ReleasedSchema,
    /// Whether it is the schema of these tables, too.
    lists_tables: bool,
}

#[async_trait]
impl SchemaProvider for SearchPath {
    fn table_names(&self) -> Vec<String> {
        let tables = self.lists_tables.then(|| self.tables.table_names());
        [tables.unwrap_or_default(), self.schema.table_names()].concat()
    }

    async fn table(&self, name: &str) -> Result<Option<Arc<dyn TableProvider>>> {
        match self.schema.table(name).await? {
            Some(table) => Ok(Some(table)),
            None => self.tables.table(name).await,
        }
    }

    fn table_exist(&self, name: &str) -> bool {
        self.schema.table_exist(name) || self.tables.table_exist(name)
    }
}

/// Metadata for browsing the catalog, built when a statement reads it.
#[derive(Debug)]
struct About {
    database: Database,
    catalog: Arc<MemoryCatalogProvider>,
    released: Arc<Released>,
    views: Arc<Vec<Described>>,
}

/// The part of a database that can be read at no cost.
pub struct Free {
    /// Released tables and public lists, with their rows.
    pub tables: Vec<(Described, Fixed)>,
    /// Views of people, which accept questions but cannot be read.
    pub views: Vec<Described>,
    /// The releases behind these tables.
    pub released: Arc<Released>,
}

/// [`Free`] without any row in memory.
pub struct FreeCatalog {
    /// Released tables, tables of estimates and public lists.
    pub tables: Vec<FreeTable>,
    /// Views of people.
    pub views: Vec<Described>,
}

#[async_trait]
impl SchemaProvider for About {
    fn table_names(&self) -> Vec<String> {
        ["tables", "columns"].map(str::to_owned).to_vec()
    }

    async fn table(&self, name: &str) -> Result<Option<Arc<dyn TableProvider>>> {
        let described = described(self.database, &self.views, &self.released)?;
        Ok(match name {
            "tables" => Some(self.tables(&described)?),
            "columns" => Some(self.columns(&described)?),
            _ => None,
        })
    }

    fn table_exist(&self, name: &str) -> bool {
        ["tables", "columns"].contains(&name)
    }
}

/// Whether a name without a schema may be a table: a product, a view, estimates or a public list.
#[must_use]
pub fn may_be_table(name: &str) -> bool {
    product::named(product_of(name)).is_ok()
        || view::ALL.iter().any(|it| it.name == name)
        || PublicList::ALL.iter().any(|it| it.name() == name)
        || FigureList::named(name).is_some()
        || TidyTable::named(FIGURES, name).is_some()
}

/// The columns with texts of days or periods that a table may have.
pub fn text_columns(table: &TableName) -> &'static [&'static str] {
    match table.schema.as_deref() {
        Some(ESTIMATES) => &["period", "against"],
        Some(RELEASED) | None if product::named(product_of(&table.name)).is_ok() => {
            &["period", "day"]
        }
        None if TidyTable::named(ESTIMATES, &table.name).is_some() => &["period"],
        _ => &[],
    }
}

/// The rows of the public list with this name, if there is one.
///
/// # Errors
/// As [`ListTable::new`].
pub fn list(name: &str, lists: &Lists) -> Result<Option<Fixed>> {
    let list = PublicList::ALL.into_iter().find(|it| it.name() == name);
    list.map(|it| Ok(ListTable::new(it, lists)?.rows().clone())).transpose()
}

/// The views and public lists of a database.
#[must_use]
pub fn views(database: Database, lists: &Lists) -> Vec<Described> {
    let views = view::ALL.into_iter().filter(|_| database == Database::Protected);
    let public = PublicList::ALL.into_iter().filter(|_| database.has_releases());
    let public = public.map(|list| of_list(list, database.default_schema()));
    views.map(|spec| of_view(spec, lists)).chain(public).collect()
}

/// Every table: released ones, those of estimates, then these `views`.
///
/// # Errors
/// A wrapped fault when a release differs from what was published.
pub fn described(
    database: Database,
    views: &[Described],
    released: &Released,
) -> Result<Vec<Described>> {
    let tables = released.free_tables(|_| database.has_releases()).map_err(carry)?;
    let estimates =
        released.described_estimates().filter(|it| database.schemas().contains(&it.schema));
    Ok(tables
        .into_iter()
        .map(|it| it.about)
        .chain(estimates)
        .chain(views.iter().cloned())
        .collect())
}

/// The SQL name of a type.
#[must_use]
pub const fn sql_type(of: &DataType) -> &'static str {
    match of {
        DataType::Boolean => "boolean",
        DataType::Int8 | DataType::Int16 | DataType::UInt8 => "smallint",
        DataType::Int32 | DataType::UInt16 => "integer",
        DataType::Int64 | DataType::UInt32 | DataType::UInt64 => "bigint",
        DataType::Float16 | DataType::Float32 => "real",
        DataType::Float64 => "double precision",
        DataType::Decimal32(..) | DataType::Decimal64(..) | DataType::Decimal128(..) => "numeric",
        DataType::Date32 | DataType::Date64 => "date",
        DataType::Timestamp(_, Some(_)) => "timestamp with time zone",
        DataType::Timestamp(_, None) => "timestamp without time zone",
        _ => "text",
    }
}

impl About {
    fn tables(&self, all: &[Described]) -> Result<Arc<Fixed>> {
        let text = |of: &dyn Fn(&Described) -> String| texts(all.iter().map(of));
        let kind = |it: &Described| if it.is_released() { "BASE TABLE" } else { "VIEW" };
        table(vec![
            ("table_catalog", text(&|_| self.database.name().to_owned())),
            ("table_schema", text(&|it| it.schema.to_owned())),
            ("table_name", text(&|it| it.name.clone())),
            ("table_type", text(&|it| kind(it).to_owned())),
            ("comment", text(&|it| it.summary.clone())),
        ])
    }

    fn columns(&self, all: &[Described]) -> Result<Arc<Fixed>> {
        let own = |it: &Described| {
            let fields = it.columns.fields().iter().zip(&it.comments).zip(1_i64..);
            let own = fields.map(|((field, comment), at)| (Arc::clone(field), comment.clone(), at));
            own.collect::<Vec<_>>()
        };
        let each =
            || all.iter().flat_map(move |it| own(it).into_iter().map(move |column| (it, column)));
        let places: ArrayRef = Arc::new(Int64Array::from_iter_values(each().map(|it| it.1.2)));
        table(vec![
            ("table_catalog", texts(each().map(|_| self.database.name().to_owned()))),
            ("table_schema", texts(each().map(|it| it.0.schema.to_owned()))),
            ("table_name", texts(each().map(|it| it.0.name.clone()))),
            ("column_name", texts(each().map(|it| it.1.0.name().clone()))),
            ("ordinal_position", places),
            ("data_type", texts(each().map(|it| sql_type(it.1.0.data_type()).to_owned()))),
            ("comment", texts(each().map(|it| it.1.1))),
        ])
    }
}

/// Describes a view; the alias of the person column is accepted but not listed.
fn of_view(spec: &ViewSpec, lists: &Lists) -> Described {
    let shown = || spec.columns.iter().filter(|it| it.name != "id");
    let fields = shown()
        .map(|it| Field::new(it.name_in(lists.codes.levels()), it.meaning.data_type(), true));
    Described {
        schema: PROTECTED,
        name: spec.name.to_owned(),
        summary: spec.summary.to_owned(),
        columns: Arc::new(Schema::new(fields.collect::<Vec<_>>())),
        comments: shown().map(|it| lists.describe(it)).collect(),
    }
}

fn of_list(list: PublicList, schema: &'static str) -> Described {
    let fields = list.columns().iter().map(|(name, _)| Field::new(*name, DataType::Utf8, true));
    let (summary, comments): (_, &[&str]) = match list {
        PublicList::Area => (
            "places and their names, free; join any column of places with its `area`",
            &[
                "code of the place, at any level",
                "its level, as the columns of `subscriber` name them, or country",
                "its name, or its code if it has no name",
                "code of the place that contains it, or most of it",
                "code of its region",
            ],
        ),
        PublicList::Site => (
            "listed sites, free; join `visit` with it on `site`",
            &[
                "registrable domain",
                "its category",
                "id of the category in the IAB Content Taxonomy",
                "its brands, each with its first day",
            ],
        ),
    };
    Described {
        schema,
        name: list.name().to_owned(),
        summary: summary.to_owned(),
        columns: Arc::new(Schema::new(fields.collect::<Vec<_>>())),
        comments: comments.iter().map(|&it| it.to_owned()).collect(),
    }
}

fn texts(values: impl Iterator<Item = String>) -> ArrayRef {
    Arc::new(values.map(Some).collect::<StringArray>())
}

fn table(columns: Vec<(&str, ArrayRef)>) -> Result<Arc<Fixed>> {
    Ok(Arc::new(Fixed::new(RecordBatch::try_from_iter(columns)?)))
}
