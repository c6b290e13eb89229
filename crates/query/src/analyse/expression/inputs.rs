//! The columns that an expression reads, for a range of combinations of bins.
//!
//! Pairs of places are millions. A comparison of two columns is therefore made on the ranks of their values, and is a
//! column itself: no text is copied for it.

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;

use arrow::array::{Array, ArrayRef, AsArray, BooleanArray, UInt64Array};
use arrow::buffer::BooleanBuffer;
use arrow::compute::take;
use arrow::datatypes::{DataType, Field};
use datafusion::common::tree_node::{Transformed, TreeNode};
use datafusion::common::{Column, DFSchema, Result};
use datafusion::logical_expr::{Expr, Operator};

use crate::analyse::predicate::holds;

/// A column. Each of its values stands for `stride` combinations in a row.
pub enum Input {
    Values { values: ArrayRef, stride: usize },
    Comparison(Operator, [Ranks; 2]),
}

pub struct Ranks {
    ranks: Vec<Option<usize>>,
    stride: usize,
}

impl Ranks {
    fn at(&self, row: usize) -> Option<usize> {
        self.ranks[row / self.stride % self.ranks.len()]
    }
}

impl Input {
    pub fn rows(&self, rows: Range<usize>) -> Result<ArrayRef> {
        match self {
            Self::Values { values, stride } => {
                let groups = values.len();
                let at = rows.map(|it| u64::try_from(it / stride % groups).unwrap_or(0));
                Ok(take(values, &UInt64Array::from_iter_values(at), None)?)
            }
            Self::Comparison(operator, [left, right]) => {
                let truth = |row| Some(holds(*operator, left.at(row)?.cmp(&right.at(row)?)));
                let all: Vec<Option<bool>> = rows.map(truth).collect();
                let truths = BooleanBuffer::collect_bool(all.len(), |at| all[at] == Some(true));
                let known = BooleanBuffer::collect_bool(all.len(), |at| all[at].is_some());
                Ok(Arc::new(BooleanArray::new(truths, Some(known.into()))))
            }
        }
    }
}

/// The expression with a column for each comparison of two columns of text, and the schema of the inputs that it reads.
pub fn compared(
    expression: Expr,
    inputs: &mut BTreeMap<Column, Input>,
) -> Result<(Expr, DFSchema)> {
    let own = expression.transform_down(|it| {
        let Some(input) = comparison(&it, inputs) else { return Ok(Transformed::no(it)) };
        let column = Column::new_unqualified(format!("comparison {}", inputs.len()));
        inputs.insert(column.clone(), input);
        Ok(Transformed::yes(Expr::Column(column)))
    })?;
    let read = own.data.column_refs();
    inputs.retain(|it, _| read.contains(it));
    let fields = inputs.iter().map(|(column, input)| {
        let own = match input {
            Input::Values { values, .. } => values.data_type().clone(),
            Input::Comparison(..) => DataType::Boolean,
        };
        (column.relation.clone(), Arc::new(Field::new(&column.name, own, true)))
    });
    Ok((own.data, DFSchema::new_with_metadata(fields.collect(), [].into())?))
}

fn comparison(expression: &Expr, inputs: &BTreeMap<Column, Input>) -> Option<Input> {
    use Operator::{Eq, Gt, GtEq, Lt, LtEq, NotEq};
    let Expr::BinaryExpr(own) = expression else { return None };
    let side = |it: &Expr| match inputs.get(it.try_as_col()?)? {
        Input::Values { values, stride } => Some((values.as_string_opt::<i32>()?, *stride)),
        Input::Comparison(..) => None,
    };
    let sides = [side(&own.left)?, side(&own.right)?];
    let mut all: Vec<&str> = sides.iter().flat_map(|it| it.0).flatten().collect();
    all.sort_unstable();
    let rank = |text: &str| all.partition_point(|it| *it < text);
    let sides = sides.map(|(values, stride)| Ranks {
        ranks: values.iter().map(|it| it.map(rank)).collect(),
        stride,
    });
    matches!(own.op, Eq | NotEq | Lt | LtEq | Gt | GtEq).then_some(Input::Comparison(own.op, sides))
}
