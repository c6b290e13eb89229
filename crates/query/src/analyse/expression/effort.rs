//! Bounds the time and memory of a statement's expressions from their text, because the server itself evaluates them.

use std::cell::Cell;

use arrow::datatypes::DataType;
use datafusion::common::ScalarValue;
use datafusion::common::tree_node::{TreeNode, TreeNodeRecursion};
use datafusion::logical_expr::{Expr, Operator, Volatility};

use crate::error::Result;
use crate::refusal::rule::computation;
use crate::refusal::{carry, uncarry};

/// The bytes that all expressions of a statement may read and write: about a second.
const BYTES_MAX: usize = 4_000_000_000;

/// Preparing an expression counts as this many rows, and at least as [`PREPARATION`] bytes.
const ROWS_MIN: usize = 4_096;
const PREPARATION: usize = 4_000_000;

/// The text of a number, a truth value or a time.
const WORD: usize = 32;

/// Functions whose result or time may be the product of the lengths of their arguments.
const MULTIPLYING: [&str; 9] = [
    "array_replace_all",
    "array_replace_n",
    "array_to_string",
    "concat_ws",
    "levenshtein",
    "regexp_match",
    "regexp_replace",
    "replace",
    "to_char",
];

/// Functions whose second argument says how long their result is.
const SIZED: [&str; 4] = ["array_repeat", "lpad", "repeat", "rpad"];

/// Functions that are rewritten to name an argument twice.
const DOUBLING: [&str; 3] = ["coalesce", "nvl", "nvl2"];

/// What the expressions of one statement have taken so far.
#[derive(Default)]
pub struct Effort(Cell<usize>);

/// Upper bounds for one row, in bytes.
#[derive(Clone, Copy)]
struct Size {
    value: usize,
    /// The value, and all that it is made from.
    work: usize,
}

impl Effort {
    /// Takes what an expression needs for some rows whose columns are this long; returns the bytes of one row.
    ///
    /// # Errors
    /// `Q05` if it is not deterministic, has no bound, or takes more than is left.
    pub fn spend(
        &self,
        expression: &Expr,
        (rows, longest): (usize, usize),
        sql: &str,
    ) -> Result<usize> {
        let work = size(expression, longest, sql)?.work;
        self.take(work.saturating_mul(rows.max(ROWS_MIN)).max(PREPARATION)).map(|()| work)
    }

    /// Takes what a copy of an expression needs.
    ///
    /// # Errors
    /// `Q05` if that is more than is left.
    pub fn copy(&self, expression: &Expr) -> Result<Expr> {
        let counted = expression.apply(|it| {
            let bytes = WORD + it.as_literal().map_or(0, ScalarValue::size);
            self.take(bytes * 1_000).map(|()| TreeNodeRecursion::Continue).map_err(carry)
        });
        counted.map(|_| expression.clone()).map_err(|cause| uncarry(&cause))
    }

    fn take(&self, bytes: usize) -> Result<()> {
        self.0.update(|it| it.saturating_add(bytes));
        if self.0.get() > BYTES_MAX { Err(computation::too_much()) } else { Ok(()) }
    }
}

fn size(expression: &Expr, longest: usize, sql: &str) -> Result<Size> {
    let mut parts = Vec::new();
    let visited = expression.apply_children(|it| {
        parts.push(size(it, longest, sql).map_err(carry)?);
        Ok(TreeNodeRecursion::Continue)
    });
    visited.map_err(|cause| uncarry(&cause))?;
    let sum = |parts: &[Size]| parts.iter().map(|it| it.value).fold(0, usize::saturating_add);
    let mut work = parts.iter().map(|it| it.work).fold(0, usize::saturating_add);
    let (first, rest) = parts.split_at(parts.len().min(1));
    let product = sum(first).saturating_add(1).saturating_mul(sum(rest).saturating_add(1));
    let refused = |why: &str| computation::not_evaluated(&needle(expression), why, sql);
    let matching = |pattern: Option<&Expr>| {
        let pattern = pattern.and_then(constant).and_then(ScalarValue::try_as_str);
        let states = pattern.map(|it| states(it.unwrap_or_default()));
        let steps = states.map(|it| it.saturating_mul(sum(first).max(WORD)));
        steps.ok_or_else(|| refused("needs a constant pattern"))
    };
    let (value, more) = match expression {
        Expr::Column(_) => (longest, 0),
        Expr::Literal(it, _) => (it.try_as_str().flatten().map_or(WORD, |it| it.len() + 1), 0),
        Expr::Cast(it) if it.field.data_type().is_nested() && !is_list(it.field.data_type()) => {
            return Err(refused("is cast to a type that no column has"));
        }
        Expr::TryCast(it) if it.field.data_type().is_nested() => {
            return Err(refused("is cast to a type that no column has"));
        }
        Expr::Alias(_) | Expr::Case(_) | Expr::Cast(_) | Expr::TryCast(_) | Expr::Negative(_) => {
            (parts.iter().map(|it| it.value).fold(WORD, usize::max), 0)
        }
        // A pattern that differs from row to row is compiled for each.
        Expr::Like(it) if it.pattern.any_column_refs() => (1, product.saturating_mul(WORD)),
        Expr::Like(_) => (1, product),
        Expr::SimilarTo(it) => (1, matching(Some(&it.pattern))?),
        Expr::Between(_) => (1, work),
        Expr::BinaryExpr(it) => match it.op {
            Operator::RegexMatch
            | Operator::RegexIMatch
            | Operator::RegexNotMatch
            | Operator::RegexNotIMatch => (1, matching(Some(&it.right))?),
            Operator::StringConcat => (sum(&parts), 0),
            _ => (WORD, 0),
        },
        Expr::ScalarFunction(call) if call.func.signature().volatility != Volatility::Immutable => {
            return Err(refused("may have another value each time"));
        }
        Expr::ScalarFunction(call) => {
            let (name, second) = (call.name(), call.args.get(1));
            if DOUBLING.contains(&name) {
                work = work.saturating_mul(2);
            }
            let value = if SIZED.contains(&name) {
                let times = second.and_then(constant).and_then(|it| it.to_string().parse().ok());
                sum(&parts).saturating_mul(times.ok_or_else(|| refused("needs a constant length"))?)
            } else if MULTIPLYING.contains(&name) {
                product
            } else {
                sum(&parts).max(WORD)
            };
            (value, if name.starts_with("regexp_") { matching(second)? } else { 0 })
        }
        Expr::InList(_)
        | Expr::Not(_)
        | Expr::IsNull(_)
        | Expr::IsNotNull(_)
        | Expr::IsTrue(_)
        | Expr::IsNotTrue(_)
        | Expr::IsFalse(_)
        | Expr::IsNotFalse(_)
        | Expr::IsUnknown(_)
        | Expr::IsNotUnknown(_) => (1, 0),
        _ => return Err(refused("has no value before rows are read")),
    };
    Ok(Size { value, work: work.saturating_add(value).saturating_add(more) })
}

/// Whether a type is a list of plain values that is only as long as what is cast to it.
fn is_list(of: &DataType) -> bool {
    matches!(of, DataType::List(it) if !it.data_type().is_nested())
}

/// A literal, as it is or as programs cast a parameter.
fn constant(expression: &Expr) -> Option<&ScalarValue> {
    match expression {
        Expr::Cast(cast) => cast.expr.as_literal(),
        other => other.as_literal(),
    }
}

/// The most states of a regular expression: each `{m,n}` may repeat all of it.
fn states(pattern: &str) -> usize {
    let times = pattern.split('{').skip(1).map(|it| {
        let bounds =
            it.split('}').next().unwrap_or_default().split(|it: char| !it.is_ascii_digit());
        bounds.filter_map(|it| it.parse().ok()).fold(1, usize::max)
    });
    times.fold(pattern.len(), usize::saturating_mul)
}

/// The text that an expression begins with, to mark its position in the statement.
#[must_use]
pub fn needle(expression: &Expr) -> String {
    match expression {
        Expr::Column(column) => column.name.clone(),
        Expr::Alias(alias) => needle(&alias.expr),
        Expr::ScalarFunction(call) => call.func.name().to_owned(),
        Expr::AggregateFunction(call) => call.func.name().to_owned(),
        Expr::Cast(cast) => needle(&cast.expr),
        Expr::TryCast(cast) => needle(&cast.expr),
        Expr::Case(_) => "case".to_owned(),
        Expr::Like(like) => if like.case_insensitive { "ilike" } else { "like" }.to_owned(),
        Expr::SimilarTo(_) => "similar".to_owned(),
        Expr::BinaryExpr(binary) => needle(&binary.left),
        Expr::Not(inner) | Expr::Negative(inner) | Expr::IsNull(inner) | Expr::IsNotNull(inner) => {
            needle(inner)
        }
        Expr::Between(between) => needle(&between.expr),
        Expr::InList(list) => needle(&list.expr),
        Expr::Literal(ScalarValue::Utf8(Some(text)), _) => format!("'{text}'"),
        Expr::Literal(scalar, _) => scalar.to_string(),
        other => other.human_display().to_string(),
    }
}
