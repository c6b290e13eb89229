//! Evaluates an expression on the public lists of its columns, before any row is read.
//!
//! The result is a grid of values by bins. The count gets only bins and groups of bins, so the value, the time and the
//! errors of an expression depend on no record. Source: privacy model §9.

pub(crate) mod effort;
mod grid;
mod inputs;

use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;

use arrow::array::{Array, AsArray, RecordBatch, RecordBatchOptions};
use arrow::datatypes::{DataType, Field, Int64Type};
use datafusion::common::tree_node::{TreeNode, TreeNodeRecursion};
use datafusion::common::{Column, DFSchema, DataFusionError, ScalarValue};
use datafusion::logical_expr::simplify::SimplifyContext;
use datafusion::logical_expr::{EmptyRelation, Expr, LogicalPlan, Projection};
use datafusion::optimizer::simplify_expressions::ExprSimplifier;
use publication::Partition;
use publication::dimension::Dimension;

pub use self::effort::Effort;
pub use self::grid::{Grid, common};
use self::inputs::Input;
use crate::analyse::statement_inputs::Asking;
use crate::error::{Error, Result};
use crate::postgres::arithmetic::as_postgresql;
use crate::refusal::rule::{computation, unknown};
use crate::schema::bins::{Coded, Filters, array};

/// The most combinations of bins that one expression is evaluated on: pairs of Great Britain's districts fit twice.
const COMBINATIONS_MAX: usize = 16_000_000;

/// 64 MB: the most that the values of an expression take, while it is evaluated and afterwards.
const BYTES_MAX: usize = 64_000_000;

/// An expression whose columns all have public lists.
#[derive(Clone, Debug)]
pub struct Public {
    pub expression: Expr,
    pub columns: BTreeMap<Column, Coded>,
}

/// The value of an expression for every combination of bins.
#[derive(Clone, Debug)]
pub struct Tabulated {
    /// Each cell is the position of a value.
    pub grid: Grid,
    pub values: Vec<ScalarValue>,
}

impl Public {
    /// An expression without columns.
    pub const fn constant(expression: Expr) -> Self {
        Self { expression, columns: BTreeMap::new() }
    }

    /// The dimensions that it reads, ascending and each once.
    pub fn dimensions(&self) -> Vec<Dimension> {
        let mut all: Vec<Dimension> = self.columns.values().map(|it| it.dimension).collect();
        all.sort();
        all.dedup();
        all
    }

    /// Whether it reads the length of a row or the total of a person.
    pub fn reads_amount(&self) -> bool {
        self.columns.values().any(|it| it.is_amount())
    }

    /// The column, if it is nothing else.
    pub fn column(&self) -> Option<Coded> {
        self.columns.get(self.expression.try_as_col()?).copied()
    }

    /// The condition that both hold.
    pub fn and(mut self, other: Self) -> Self {
        self.columns.extend(other.columns);
        Self { expression: self.expression.and(other.expression), columns: self.columns }
    }

    /// Its type, as PostgreSQL would compute it.
    ///
    /// # Errors
    /// `Q02` if its types do not fit.
    pub fn data_type(&self, asking: &Asking<'_>) -> Result<DataType> {
        let typed = self.typed().map_err(|cause| failed(&cause, asking))?;
        let own = typed.schema().field(0).data_type();
        Ok(if own.is_string() || own.is_null() { DataType::Utf8 } else { own.clone() })
    }

    /// Where it is true (1) and where not (0), on the bins that `filters` leave.
    ///
    /// # Errors
    /// As [`Self::tabulated`].
    pub fn holds(&self, filters: &Filters, asking: &Asking<'_>) -> Result<Grid> {
        let own = self.part(self.expression.clone().is_true());
        let (axes, mut cells) = (own.axes(filters, asking)?, Vec::new());
        own.evaluate(&axes, asking, &mut |truths| {
            cells.extend(truths.as_boolean().values().iter().map(u32::from));
            Ok(())
        })?;
        Ok(Grid { axes, cells })
    }

    /// Its values on the bins that `filters` leave.
    ///
    /// # Errors
    /// `Q05` if it is not deterministic or takes too much; `Q02` if it fails for a bin.
    pub fn tabulated(&self, filters: &Filters, asking: &Asking<'_>) -> Result<Tabulated> {
        let axes = self.axes(filters, asking)?;
        let (mut cells, mut values, mut bytes) = (Vec::new(), Vec::new(), 0);
        let mut numbers = HashMap::new();
        self.evaluate(&axes, asking, &mut |found| {
            for (row, is_repeated) in repeats(found).into_iter().enumerate() {
                if let Some(last) = cells.last().copied().filter(|_| is_repeated) {
                    cells.push(last);
                    continue;
                }
                let value = ScalarValue::try_from_array(found, row);
                let value = value.map_err(|cause| failed(&cause, asking))?;
                cells.push(*numbers.entry(value).or_insert_with_key(|value| {
                    bytes += value.size();
                    values.push(value.clone());
                    u32::try_from(values.len() - 1).unwrap_or(u32::MAX)
                }));
            }
            if bytes > BYTES_MAX { Err(computation::too_much()) } else { Ok(()) }
        })?;
        Ok(Tabulated { grid: Grid { axes, cells }.reduced(), values })
    }

    /// Another expression over some of its columns.
    fn part(&self, expression: Expr) -> Self {
        let own = expression.column_refs();
        let columns = self.columns.iter().filter(|it| own.contains(it.0));
        Self { columns: columns.map(|it| (it.0.clone(), *it.1)).collect(), expression }
    }

    /// For each dimension, groups of bins for which it certainly has the same value: those that none of its parts over
    /// that dimension alone tells apart.
    fn axes(&self, filters: &Filters, asking: &Asking<'_>) -> Result<Vec<Partition>> {
        let dimensions = self.dimensions();
        let mut parts = Vec::new();
        if dimensions.len() > 1 {
            let visited = self.expression.apply(|it| {
                let mut own = it.column_refs().into_iter().filter_map(|it| self.columns.get(it));
                let Some(first) = own.next() else { return Ok(TreeNodeRecursion::Jump) };
                if own.any(|it| it.dimension != first.dimension) {
                    return Ok(TreeNodeRecursion::Continue);
                }
                parts.push((first.dimension, it));
                Ok(TreeNodeRecursion::Jump)
            });
            visited.map_err(|cause| failed(&cause, asking))?;
        }
        let axis = |dimension: Dimension| {
            let bins = asking.lists.labels(dimension, filters);
            let own = parts.iter().filter(|it| it.0 == dimension);
            let own = own.map(|it| self.part(it.1.clone()).tabulated(filters, asking));
            // A part may fail for a bin for which the whole does not need it.
            match own.collect::<Result<Vec<_>>>() {
                Ok(own) if !own.is_empty() => {
                    let own: Vec<&Partition> = own.iter().flat_map(|it| &it.grid.axes).collect();
                    common(dimension, bins, &own)
                }
                _ => Partition { dimension, groups: bins.into_iter().map(|it| vec![it]).collect() },
            }
        };
        Ok(dimensions.into_iter().map(axis).collect())
    }

    fn schema(&self) -> datafusion::common::Result<Arc<DFSchema>> {
        let field = |(column, coded): (&Column, &Coded)| {
            (column.relation.clone(), Arc::new(Field::new(&column.name, coded.data_type(), true)))
        };
        let fields = self.columns.iter().map(field).collect();
        DFSchema::new_with_metadata(fields, HashMap::new()).map(Arc::new)
    }

    /// A plan whose only column is the expression, with PostgreSQL's arithmetic and its final types.
    fn typed(&self) -> datafusion::common::Result<LogicalPlan> {
        let bins = EmptyRelation { produce_one_row: false, schema: self.schema()? };
        let column = vec![self.expression.clone().alias("value")];
        let plan = Projection::try_new(column, LogicalPlan::EmptyRelation(bins).into())?;
        as_postgresql(LogicalPlan::Projection(plan))
    }

    /// Gives `each` its values for the first bins of all combinations of groups, in order and some at a time.
    fn evaluate(
        &self,
        axes: &[Partition],
        asking: &Asking<'_>,
        each: &mut dyn FnMut(&dyn Array) -> Result<()>,
    ) -> Result<()> {
        let wrong = |cause: DataFusionError| failed(&cause, asking);
        let product = |axes: &[Partition]| {
            axes.iter().map(|it| it.groups.len()).fold(1, usize::saturating_mul)
        };
        let rows = product(axes);
        if rows > COMBINATIONS_MAX {
            return Err(computation::too_much());
        }
        let (mut columns, mut longest) = (BTreeMap::new(), 0);
        for (column, coded) in &self.columns {
            let at = axes.partition_point(|it| it.dimension < coded.dimension);
            let firsts = axes[at].groups.iter().filter_map(|it| it.first());
            let values = asking.lists.values(*coded, firsts);
            longest = values.iter().map(|it| it.to_string().len()).fold(longest, usize::max);
            let values = array(values.into_iter().map(Into::into).collect(), &coded.data_type())?;
            columns
                .insert(column.clone(), Input::Values { values, stride: product(&axes[at + 1..]) });
        }
        let bytes = asking.effort.spend(&self.expression, (rows, longest), asking.sql)?;
        let schema = self.schema().map_err(wrong)?;
        let typed = self.typed().map_err(wrong)?.expressions().pop().unwrap_or_default().unalias();
        let context = SimplifyContext::builder().with_schema(Arc::clone(&schema)).build();
        let simple = ExprSimplifier::new(context).simplify(typed).map_err(wrong)?;
        let (simple, schema) = inputs::compared(simple, &mut columns).map_err(wrong)?;
        let physical = asking.state.create_physical_expr(simple, &schema).map_err(wrong)?;
        let step = (BYTES_MAX / bytes.max(1)).clamp(1, 1 << 16);
        for own in (0..rows).step_by(step).map(|first| first..rows.min(first + step)) {
            let values = || {
                let columns = columns
                    .values()
                    .map(|it| it.rows(own.clone()))
                    .collect::<std::result::Result<_, _>>()?;
                let options = RecordBatchOptions::new().with_row_count(Some(own.len()));
                let bins = RecordBatch::try_new_with_options(
                    Arc::clone(schema.inner()),
                    columns,
                    &options,
                )?;
                physical.evaluate(&bins)?.into_array(own.len())
            };
            each(&values().map_err(wrong)?)?;
        }
        Ok(())
    }
}

/// For each row, whether it is known to have the value of the one before, as most do.
fn repeats(values: &dyn Array) -> Vec<bool> {
    fn of<T: PartialEq + Copy>(values: impl IntoIterator<Item = T>) -> Vec<bool> {
        let mut before = None;
        values.into_iter().map(|it| before.replace(it) == Some(it)).collect()
    }
    match values.data_type() {
        DataType::Boolean => of(values.as_boolean()),
        DataType::Int64 => of(values.as_primitive::<Int64Type>()),
        DataType::Utf8 => of(values.as_string::<i32>()),
        _ => vec![false; values.len()],
    }
}

fn failed(cause: &DataFusionError, asking: &Asking<'_>) -> Error {
    unknown::not_understood(cause, asking.sql, &[])
        .allowed("an expression that has a value for every entry of its columns' public lists")
}
