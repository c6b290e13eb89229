//! Makes the built-in engine compare days and months as PostgreSQL compares dates.
//!
//! In `period >= '2026-09-01'` the literal becomes the label `'2026-09'`; in `period >= DATE '2026-09-01'` the column
//! becomes the date of its first day. Beside a real date, a written time counts as its day, whatever its zone.

use std::sync::{Arc, LazyLock};

use arrow::array::{ArrayRef, AsArray, StringArray};
use arrow::compute::cast;
use arrow::datatypes::{DataType, TimeUnit};
use datafusion::common::tree_node::{Transformed, TreeNode};
use datafusion::common::{Column, DFSchema, Result, exec_datafusion_err, plan_err};
use datafusion::functions::core::expr_fn::nullif;
use datafusion::functions::utils::make_scalar_function;
use datafusion::logical_expr::expr_rewriter::NamePreserver;
use datafusion::logical_expr::{
    Expr, ExprSchemable, LogicalPlan, Operator, ScalarUDF, Signature, SimpleScalarUDF, Volatility,
    binary_expr, cast as cast_to, lit,
};

use crate::schema::dates::date_part_of;
use crate::schema::time_texts::TimeText;

/// A plan with these comparisons rewritten, in its subqueries too.
///
/// # Errors
/// A planning error where a date is compared with periods of several lengths.
pub fn with_dates_compared(plan: LogicalPlan) -> Result<LogicalPlan> {
    plan.transform_up_with_subqueries(rewritten_node).map(|plan| plan.data)
}

fn rewritten_node(node: LogicalPlan) -> Result<Transformed<LogicalPlan>> {
    let inputs: Vec<LogicalPlan> = node.inputs().into_iter().cloned().collect();
    let mut schema = DFSchema::empty();
    for input in &inputs {
        schema.merge(input.schema());
    }
    let (scope, names) = (Scope { inputs: &inputs, schema }, NamePreserver::new(&node));
    node.map_expressions(|expression| {
        let name = names.save(&expression);
        let rewritten = expression.transform_up(|part| scope.rewritten(part))?;
        Ok(rewritten.update_data(|expression| name.restore(expression)))
    })
}

/// What the expressions of a node read.
struct Scope<'plan> {
    inputs: &'plan [LogicalPlan],
    schema: DFSchema,
}

impl Scope<'_> {
    fn rewritten(&self, mut expression: Expr) -> Result<Transformed<Expr>> {
        use Operator::{Eq, Gt, GtEq, IsDistinctFrom, IsNotDistinctFrom, Lt, LtEq, NotEq};
        let is_changed = match &mut expression {
            Expr::BinaryExpr(both) => {
                let operands = &mut [&mut *both.left, &mut *both.right];
                match both.op {
                    Lt | LtEq | Gt | GtEq => self.compare(operands, true)?,
                    Eq | NotEq | IsDistinctFrom | IsNotDistinctFrom => {
                        self.compare(operands, false)?
                    }
                    _ => false,
                }
            }
            Expr::Between(range) => {
                self.compare(&mut [&mut *range.expr, &mut *range.low, &mut *range.high], true)?
            }
            Expr::InList(list) => {
                let operands = std::iter::once(&mut *list.expr).chain(&mut list.list);
                self.compare(&mut operands.collect::<Vec<_>>(), false)?
            }
            Expr::ScalarFunction(call)
                if ["to_char", "date_trunc", "date_part"].contains(&call.name()) =>
            {
                self.as_times(&mut call.args)?
            }
            _ => false,
        };
        Ok(Transformed::new_transformed(expression, is_changed))
    }

    /// Rewrites the operands of one comparison; whether any has changed.
    fn compare(&self, operands: &mut [&mut Expr], is_ordered: bool) -> Result<bool> {
        let has_time = operands.iter().any(|operand| self.data_type(operand).is_temporal());
        let kind_of = |operand: &Expr| {
            if has_time { self.beside_a_time(operand) } else { time_text(operand, self.inputs) }
        };
        let kind = operands.iter().find_map(|operand| kind_of(operand));
        let Some(kind) = kind else { return Ok(self.cut_written_times(operands)) };
        for operand in operands {
            let written = std::mem::take(&mut **operand);
            **operand = match kind_of(&written) {
                Some(own) if has_time => as_date(written, own)?,
                // The rows that are not by day lie in no range of days.
                Some(TimeText::Day) if is_ordered && kind == TimeText::Day => {
                    nullif(written, lit(publication::ALL))
                }
                Some(own) if own == kind => written,
                _ if self.data_type(&written).is_string() => {
                    labelled(written, if has_time { TimeText::Day } else { kind })
                }
                _ => written,
            };
        }
        Ok(true)
    }

    /// Beside a date, leaves only the date of each literal: the engine would first convert its time to UTC.
    fn cut_written_times(&self, operands: &mut [&mut Expr]) -> bool {
        if !operands.iter().any(|operand| self.data_type(operand) == DataType::Date32) {
            return false;
        }
        for operand in operands {
            let text = operand.as_literal().and_then(|literal| literal.try_as_str().flatten());
            if let Some(date) = text.and_then(date_part_of) {
                **operand = lit(date);
            }
        }
        true
    }

    /// Gives a function of times the day or the month as one.
    fn as_times(&self, arguments: &mut [Expr]) -> Result<bool> {
        let mut is_changed = false;
        for argument in arguments {
            if let Some(kind) = self.beside_a_time(argument) {
                let date = as_date(argument.clone(), kind)?;
                *argument = cast_to(date, DataType::Timestamp(TimeUnit::Nanosecond, None));
                is_changed = true;
            }
        }
        Ok(is_changed)
    }

    /// Where a time is expected, any text with the name `day` is a day, whatever table it comes from.
    fn beside_a_time(&self, expression: &Expr) -> Option<TimeText> {
        let is_day = matches!(expression, Expr::Column(column) if column.name == "day")
            && self.data_type(expression).is_string();
        time_text(expression, self.inputs).or(is_day.then_some(TimeText::Day))
    }

    fn data_type(&self, expression: &Expr) -> DataType {
        expression.get_type(&self.schema).unwrap_or(DataType::Null)
    }
}

/// What an expression holds, if it is a text of time under any name, or the least or greatest of them.
fn time_text(expression: &Expr, inputs: &[LogicalPlan]) -> Option<TimeText> {
    match expression {
        Expr::Alias(alias) => time_text(&alias.expr, inputs),
        Expr::Column(column) => inputs.iter().find_map(|input| of_column(input, column)),
        Expr::AggregateFunction(call) if ["min", "max"].contains(&call.func.name()) => {
            time_text(call.params.args.first()?, inputs)
        }
        _ => None,
    }
}

fn of_column(plan: &LogicalPlan, column: &Column) -> Option<TimeText> {
    of_position(plan, plan.schema().maybe_index_of_column(column)?)
}

fn of_position(plan: &LogicalPlan, position: usize) -> Option<TimeText> {
    let field = plan.schema().fields().get(position).filter(|it| it.data_type().is_string())?;
    match plan {
        LogicalPlan::TableScan(scan) => TimeText::of(scan.table_name.table(), field.name()),
        LogicalPlan::Projection(node) => {
            time_text(node.expr.get(position)?, std::slice::from_ref(&*node.input))
        }
        LogicalPlan::Aggregate(node) => {
            let expression = node.group_expr.iter().chain(&node.aggr_expr).nth(position);
            let by_name =
                || of_column(&node.input, &plan.schema().qualified_field(position).into());
            by_name().or_else(|| time_text(expression?, std::slice::from_ref(&*node.input)))
        }
        LogicalPlan::Join(_) => {
            let column = plan.schema().qualified_field(position).into();
            plan.inputs().into_iter().find_map(|input| of_column(input, &column))
        }
        _ => of_position(plan.inputs().first()?, position),
    }
}

fn as_date(text: Expr, kind: TimeText) -> Result<Expr> {
    let day = match kind {
        TimeText::Day => nullif(text, lit(publication::ALL)),
        TimeText::Month => binary_expr(text, Operator::StringConcat, lit("-01")),
        TimeText::Span => {
            return plan_err!("{text} holds periods of several lengths, and is no date");
        }
    };
    Ok(cast_to(day, DataType::Date32))
}

fn labelled(text: Expr, kind: TimeText) -> Expr {
    static FUNCTIONS: LazyLock<[ScalarUDF; 3]> = LazyLock::new(|| TimeText::ALL.map(labelling));
    let position = TimeText::ALL.partition_point(|other| *other < kind);
    // A parameter has no value yet, and must keep the type of the column beside it.
    if matches!(text, Expr::Placeholder(_)) { text } else { FUNCTIONS[position].call(vec![text]) }
}

fn labelling(kind: TimeText) -> ScalarUDF {
    let function = make_scalar_function(move |texts: &[ArrayRef]| labels(texts, kind), Vec::new());
    let (name, signature) =
        (format!("{}_label", kind.name()), Signature::any(1, Volatility::Immutable));
    SimpleScalarUDF::new_with_signature(name, signature, DataType::Utf8, Arc::new(function)).into()
}

fn labels(arguments: &[ArrayRef], kind: TimeText) -> Result<ArrayRef> {
    let texts = cast(&arguments[0], &DataType::Utf8)?;
    let example = if kind == TimeText::Span { "'2026-W41'" } else { "'2026-10-05'" };
    let labels = texts.as_string::<i32>().iter().map(|text| {
        let Some(text) = text else { return Ok(None) };
        kind.label(text).map(Some).ok_or_else(|| {
            exec_datafusion_err!(
                "'{text}' cannot be compared with this column: write it like {example}"
            )
        })
    });
    Ok(Arc::new(labels.collect::<Result<StringArray>>()?))
}
