//! The table providers of the catalog: views that are never scanned, public lists, and slots for answers.

use std::fmt;
use std::sync::Arc;

use arrow::array::RecordBatch;
use arrow::datatypes::{DataType, Field, Schema, SchemaRef};
use async_trait::async_trait;
use datafusion::catalog::Session;
use datafusion::common::{DataFusionError, Result};
use datafusion::datasource::{TableProvider, TableType, source_as_provider};
use datafusion::logical_expr::{Expr, TableSource};
use datafusion::physical_plan::ExecutionPlan;
use publication::dimension::Dimension;
use reference::Levels;

use super::bins::Lists;
use super::view::{self, Attribute, Meaning, Precedence, Source};
use crate::schema::fixed_table::{Fixed, in_memory};

/// A view of people in the catalog: it has names and types, but no access to rows.
#[derive(Clone, Debug)]
#[expect(clippy::struct_field_names, reason = "it wraps the model's view")]
pub struct View {
    /// The rows behind it.
    pub view: publication::View,
    /// The last of the columns that it has.
    pub(crate) columns: Precedence,
    /// The geography's names: a column of places has its level's, beside that of its role.
    pub levels: Arc<Levels>,
}

impl View {
    /// A view with all its columns.
    #[must_use]
    pub fn new(view: publication::View, levels: &Levels) -> Self {
        Self { view, columns: Precedence::KindOfTime, levels: Arc::new(levels.clone()) }
    }
}

#[async_trait]
impl TableProvider for View {
    fn schema(&self) -> SchemaRef {
        let spec = view::of(self.view);
        let (whole, mut fields) = (spec.schema(), Vec::new());
        for (field, column) in whole.fields().iter().zip(spec.columns) {
            if spec.precedence(column.name) <= self.columns {
                let own = column.name_in(&self.levels);
                fields.extend((own != column.name).then(|| Field::clone(field).with_name(own)));
                fields.push(Field::clone(field));
            }
        }
        Arc::new(Schema::new(fields))
    }

    fn table_type(&self) -> TableType {
        TableType::View
    }

    async fn scan(
        &self,
        _state: &dyn Session,
        _projection: Option<&Vec<usize>>,
        _filters: &[Expr],
        _limit: Option<usize>,
    ) -> Result<Arc<dyn ExecutionPlan>> {
        Err(DataFusionError::Internal(
            "a view of people can only be aggregated, not scanned".to_owned(),
        ))
    }
}

/// The view behind a scan, if it is one.
#[must_use]
pub fn view(source: &Arc<dyn TableSource>) -> Option<View> {
    source_as_provider(source).ok()?.downcast_ref::<View>().cloned()
}

/// A public list that views are joined with.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PublicList {
    /// Places of all levels.
    Area,
    /// Sites.
    Site,
}

impl PublicList {
    /// Both.
    pub const ALL: [Self; 2] = [Self::Area, Self::Site];

    /// Its name in SQL.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Area => "dim_area",
            Self::Site => "dim_site",
        }
    }

    /// The dimension of its key; each value occurs once.
    #[must_use]
    pub const fn key(self) -> Dimension {
        match self {
            Self::Area => Dimension::PresentIn,
            Self::Site => Dimension::Site,
        }
    }

    /// Whether it has a row for each code of a dimension.
    #[must_use]
    pub fn describes(self, dimension: Dimension) -> bool {
        dimension == self.key() || self == Self::Area && dimension.level().is_some()
    }

    /// Its columns, the key first.
    #[must_use]
    pub const fn columns(self) -> &'static [(&'static str, Source)] {
        match self {
            Self::Area => &[
                ("area", Source::Column(Meaning::Bin(Dimension::PresentIn))),
                ("level", Source::Attribute(Attribute::Level)),
                ("name", Source::Attribute(Attribute::Name)),
                ("parent", Source::Attribute(Attribute::Parent)),
                ("region", Source::Attribute(Attribute::Region)),
            ],
            Self::Site => &[
                ("site", Source::Column(Meaning::Bin(Dimension::Site))),
                ("category", Source::Attribute(Attribute::Category)),
                ("iab_code", Source::Attribute(Attribute::IabCode)),
                ("brands", Source::Attribute(Attribute::Brands)),
            ],
        }
    }

    /// Where a column comes from.
    #[must_use]
    pub fn source(self, name: &str) -> Option<Source> {
        self.columns().iter().find(|it| it.0 == name).map(|it| it.1)
    }
}

/// A public list in the catalog.
#[derive(Debug)]
pub struct ListTable {
    list: PublicList,
    rows: Fixed,
}

impl ListTable {
    /// The list as it is in `lists`.
    ///
    /// # Errors
    /// An Arrow error when columns differ in length, which no list causes.
    pub fn new(list: PublicList, lists: &Lists) -> Result<Self> {
        let columns = list.columns().iter().map(|(name, source)| {
            let values = match source {
                Source::Column(_) => lists.column(list.key(), None),
                Source::Attribute(it) => lists.column(list.key(), Some(*it)),
            };
            (Field::new(*name, DataType::Utf8, true), values)
        });
        let (fields, arrays): (Vec<_>, Vec<_>) = columns.unzip();
        let rows = RecordBatch::try_new(Arc::new(Schema::new(fields)), arrays)?;
        Ok(Self { list, rows: Fixed::new(rows) })
    }

    /// Its rows, without the kind of list.
    #[must_use]
    pub const fn rows(&self) -> &Fixed {
        &self.rows
    }
}

/// The rows of a table of the catalog, if they are fixed.
#[must_use]
pub fn fixed_rows(table: &Arc<dyn TableProvider>) -> Option<Fixed> {
    let list = || table.downcast_ref::<ListTable>().map(ListTable::rows);
    table.downcast_ref::<Fixed>().or_else(list).cloned()
}

/// The public list behind a scan, if it is one.
#[must_use]
pub fn public_list(source: &Arc<dyn TableSource>) -> Option<PublicList> {
    Some(source_as_provider(source).ok()?.downcast_ref::<ListTable>()?.list)
}

#[async_trait]
impl TableProvider for ListTable {
    fn schema(&self) -> SchemaRef {
        self.rows.schema()
    }

    fn table_type(&self) -> TableType {
        TableType::Base
    }

    async fn scan(
        &self,
        _state: &dyn Session,
        projection: Option<&Vec<usize>>,
        _filters: &[Expr],
        _limit: Option<usize>,
    ) -> Result<Arc<dyn ExecutionPlan>> {
        in_memory(self.rows.rows(), projection)
    }
}

/// The placeholder for the answer to a question: a leaf of the free part.
pub struct Slot {
    schema: SchemaRef,
    answer: Option<RecordBatch>,
}

impl Slot {
    /// An empty slot for rows of `schema`.
    #[must_use]
    pub const fn open(schema: SchemaRef) -> Self {
        Self { schema, answer: None }
    }

    /// A slot with the answer in it.
    #[must_use]
    pub fn filled(answer: RecordBatch) -> Self {
        Self { schema: answer.schema(), answer: Some(answer) }
    }
}

impl fmt::Debug for Slot {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("Slot")
    }
}

#[async_trait]
impl TableProvider for Slot {
    fn schema(&self) -> SchemaRef {
        Arc::clone(&self.schema)
    }

    fn table_type(&self) -> TableType {
        TableType::Temporary
    }

    async fn scan(
        &self,
        _state: &dyn Session,
        projection: Option<&Vec<usize>>,
        _filters: &[Expr],
        _limit: Option<usize>,
    ) -> Result<Arc<dyn ExecutionPlan>> {
        let unpaid =
            || DataFusionError::Internal("an answer was read before it was computed".to_owned());
        in_memory(self.answer.as_ref().ok_or_else(unpaid)?, projection)
    }
}

/// Whether a scan is of a [`Slot`].
#[must_use]
pub fn is_slot(source: &Arc<dyn TableSource>) -> bool {
    source_as_provider(source).is_ok_and(|it| it.downcast_ref::<Slot>().is_some())
}
