//! Lists and arrays with PostgreSQL's semantics: a test stays unknown if they contain NULL.
//!
//! No expression is copied here. Copies of copies would double with each level of a statement.
//! Source: PostgreSQL 16, 9.19 (array functions), 9.24 (row and array comparisons).

use std::sync::{Arc, LazyLock};

use arrow::array::{Array, ArrayRef, AsArray, BooleanArray};
use arrow::compute::nullif;
use arrow::datatypes::DataType;
use datafusion::common::tree_node::Transformed;
use datafusion::common::{Result, not_impl_err};
use datafusion::logical_expr::expr::ScalarFunction;
use datafusion::logical_expr::{
    ColumnarValue, Expr, Operator, ScalarFunctionArgs, ScalarUDF, ScalarUDFImpl, Signature,
    Volatility,
};

/// A test against a list or an array that is unknown whenever it is in PostgreSQL.
pub(crate) fn with_null(expression: Expr) -> Transformed<Expr> {
    let is_equality = |it: &Expr| matches!(it, Expr::BinaryExpr(it) if it.op == Operator::Eq && it.left.as_literal().or(it.right.as_literal()).is_some());
    Transformed::yes(match expression {
        Expr::ScalarFunction(call) if call.name() == "array_has" => {
            corrected(call, Correction::Unknown)
        }
        Expr::InList(mut list) => {
            let own = |it: Expr| if it.any_column_refs() { opaque(it) } else { it };
            list.list = list.list.into_iter().map(own).collect();
            opaque(Expr::InList(list))
        }
        Expr::BinaryExpr(ref it)
            if it.op == Operator::Or && is_equality(&it.left) && is_equality(&it.right) =>
        {
            opaque(expression)
        }
        other => return Transformed::no(other),
    })
}

/// A call of `array_ndims` that is NULL for an array without values.
pub(crate) fn dimensions(call: ScalarFunction) -> Expr {
    corrected(call, Correction::Empty)
}

fn corrected(ScalarFunction { func, args }: ScalarFunction, correction: Correction) -> Expr {
    ScalarUDF::from(Corrected { inner: func, correction }).call(args)
}

fn opaque(expression: Expr) -> Expr {
    static OPAQUE: LazyLock<ScalarUDF> =
        LazyLock::new(|| Opaque(Signature::any(1, Volatility::Immutable)).into());
    OPAQUE.call(vec![expression])
}

/// Returns its argument, row by row, and hides it from the optimiser.
///
/// The optimiser merges two lists of one column as if it were never NULL, and takes a `CASE` in a list for a constant.
#[derive(Debug, PartialEq, Eq, Hash)]
struct Opaque(Signature);

impl ScalarUDFImpl for Opaque {
    fn name(&self) -> &'static str {
        "opaque"
    }

    fn signature(&self) -> &Signature {
        &self.0
    }

    fn return_type(&self, kinds: &[DataType]) -> Result<DataType> {
        Ok(kinds.first().cloned().unwrap_or(DataType::Null))
    }

    fn invoke_with_args(&self, call: ScalarFunctionArgs) -> Result<ColumnarValue> {
        let [value] = &call.args[..] else { return not_impl_err!("expected one value") };
        value.to_array(call.number_rows).map(ColumnarValue::Array)
    }
}

/// A function of an array whose result is corrected by that array.
#[derive(Debug, PartialEq, Eq, Hash)]
struct Corrected {
    inner: Arc<ScalarUDF>,
    correction: Correction,
}

#[derive(Debug, PartialEq, Eq, Hash)]
enum Correction {
    /// A value that was not found is unknown if the array contains NULL, and nothing is in an empty array.
    Unknown,
    /// The result is NULL for an array without values.
    Empty,
}

impl ScalarUDFImpl for Corrected {
    fn name(&self) -> &str {
        match self.correction {
            Correction::Unknown => "found",
            Correction::Empty => "dimensions",
        }
    }

    fn signature(&self) -> &Signature {
        self.inner.signature()
    }

    fn return_type(&self, kinds: &[DataType]) -> Result<DataType> {
        self.inner.return_type(kinds)
    }

    fn invoke_with_args(&self, call: ScalarFunctionArgs) -> Result<ColumnarValue> {
        let Some(arrays) = call.args.first() else { return not_impl_err!("an array is needed") };
        let (rows, arrays) = (call.number_rows, arrays.to_array(call.number_rows)?);
        let result = self.inner.invoke_with_args(call)?.into_array(rows)?;
        let Some(arrays) = arrays.as_list_opt::<i32>() else { return Ok(result.into()) };
        let result: ArrayRef = match (&self.correction, result.as_boolean_opt()) {
            (Correction::Unknown, Some(found)) => {
                let known = found.iter().zip(arrays.iter()).map(|(found, array)| match array? {
                    array if array.is_empty() => Some(false),
                    array => found.filter(|it| *it || array.logical_null_count() == 0),
                });
                Arc::new(known.collect::<BooleanArray>())
            }
            (Correction::Unknown, None) => result,
            (Correction::Empty, _) => {
                let empty = arrays.iter().map(|it| Some(it.is_none_or(|it| is_empty(&it))));
                nullif(&result, &empty.collect())?
            }
        };
        Ok(result.into())
    }
}

/// Whether an array has no value in any dimension.
fn is_empty(array: &dyn Array) -> bool {
    match array.as_list_opt::<i32>() {
        Some(inner) => inner.iter().flatten().all(|it| is_empty(&it)),
        None => array.is_empty(),
    }
}

#[cfg(test)]
mod tests {
    use datafusion::common::tree_node::{TreeNode, TreeNodeRecursion};
    use datafusion::functions_nested::expr_fn::{array_has, array_ndims, make_array};
    use datafusion::logical_expr::{col, lit};

    use super::*;

    fn size(expression: &Expr) -> usize {
        let mut size = 0;
        let counted = expression.apply(|_| {
            size += 1;
            Ok(TreeNodeRecursion::Continue)
        });
        counted.map(|_| size).unwrap()
    }

    #[test]
    fn tests_in_each_other_grow_no_faster_than_they_were_written() {
        let levels: [fn(Expr) -> Expr; 3] = [
            |it| it.in_list(vec![col("a"), col("b"), lit(true)], false),
            |it| array_has(make_array(vec![it]), col("a")),
            |it| match array_ndims(make_array(vec![it])) {
                Expr::ScalarFunction(call) => dimensions(call),
                other => other,
            },
        ];
        for level in levels {
            let written = (0..12).fold(col("a"), |it, _| level(it));
            let read = written.transform_up(|it| Ok(with_null(it))).unwrap().data;
            assert!(size(&read) < 100, "{}", size(&read));
        }
    }
}
