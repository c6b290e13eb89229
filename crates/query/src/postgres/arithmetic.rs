//! Arithmetic on answers and released tables with PostgreSQL's semantics: it never returns a different number.
//!
//! In PostgreSQL a sum of integers is `numeric`, so a division that involves one is not truncated. A cast to an integer
//! rounds. Overflow and division by zero are errors. Here such a quotient is `double precision`, which has 15 digits.
//! Source: PostgreSQL 16, 9.3 (operators), 9.21 (types of aggregates).
//!
//! `DataFusion` would truncate the quotient, and Arrow's decimals would add only four digits.

use std::collections::HashMap;
use std::sync::{Arc, LazyLock};

use arrow::array::{Array, ArrayRef, AsArray, Datum, Float64Array, StringArray};
use arrow::compute::cast;
use arrow::compute::kernels::numeric;
use arrow::datatypes::{DataType, Float64Type, Int64Type, TimeUnit, TimestampMicrosecondType};
use arrow::error::ArrowError;
use datafusion::common::config::ConfigOptions;
use datafusion::common::tree_node::{Transformed, TreeNode, TreeNodeRecursion};
use datafusion::common::{
    Column, DFSchema, ExprSchema, JoinConstraint, Result, ScalarValue, exec_datafusion_err,
    not_impl_err,
};
use datafusion::functions::core::expr_fn::nullif;
use datafusion::functions::math::expr_fn::ln;
use datafusion::functions::string::expr_fn::replace;
use datafusion::functions::utils::make_scalar_function;
use datafusion::logical_expr::expr::{Cast, Exists, InSubquery, ScalarFunction, SetComparison};
use datafusion::logical_expr::expr_rewriter::NamePreserver;
use datafusion::logical_expr::{
    Between, BinaryExpr, Expr, ExprSchemable, LogicalPlan, LogicalPlanBuilder, Operator, ScalarUDF,
    Signature, SimpleScalarUDF, Subquery, Volatility, WindowFunctionDefinition, binary_expr,
    create_udf, lit,
};
use datafusion::optimizer::Analyzer;
use jiff::Timestamp;
use jiff::tz::TimeZone;

use crate::postgres::checked_sum::TOTAL;
use crate::postgres::differing_plans::{
    check_alike, check_bound, check_null, check_pattern, exact_percentile,
};
use crate::postgres::null_lists::{dimensions, with_null};
use crate::postgres::time_comparisons::with_dates_compared;

/// Marks a column whose integers come from a sum: `numeric` in PostgreSQL.
const SUM: &str = "sum";

/// The mark of such a column, in the metadata of its field.
#[must_use]
pub fn mark_of_sum() -> HashMap<String, String> {
    HashMap::from([(SUM.to_owned(), String::new())])
}

/// Rewrites a plan to use PostgreSQL's arithmetic.
///
/// # Errors
/// The planner's error when a node cannot be rebuilt; an error for unsupported constructs.
pub fn as_postgresql(plan: LogicalPlan) -> Result<LogicalPlan> {
    let plan = rewritten(with_dates_compared(plan)?)?.data;
    // Columns get their final types now: clients decode values by the announced type.
    let plan = Analyzer::new().execute_and_check(plan, &ConfigOptions::default(), |_, _| {})?;
    written(plan).map(|it| it.data)
}

fn rewritten(plan: LogicalPlan) -> Result<Transformed<LogicalPlan>> {
    let plan = plan.map_children(rewritten)?;
    if let LogicalPlan::Join(join) = &plan.data {
        let [left, right] =
            [&join.left, &join.right].map(|it| Below { schema: (**it.schema()).clone() });
        for (one, other) in &join.on {
            let kinds = (left.kind(one), right.kind(other));
            check_alike((&kinds.0, &kinds.1), join.join_constraint == JoinConstraint::Using)?;
        }
    }
    match &plan.data {
        LogicalPlan::Subquery(own) => check_bound(own, true)?,
        LogicalPlan::Filter(own) => check_null(&own.predicate)?,
        _ => {}
    }
    let mut schema = DFSchema::empty();
    plan.data.inputs().into_iter().for_each(|it| schema.merge(it.schema()));
    let below = Below { schema };
    let names = NamePreserver::new(&plan.data);
    let has_columns = matches!(
        plan.data,
        LogicalPlan::Projection(_) | LogicalPlan::Aggregate(_) | LogicalPlan::Window(_)
    );
    let is_other = plan.transformed;
    let own = |expression: Expr| {
        let name = names.save(&expression);
        expression.apply(|it| {
            if let Expr::ScalarFunction(call) = it {
                check_pattern(call)?;
            }
            Ok(TreeNodeRecursion::Continue)
        })?;
        let own = expression
            .transform_up(|it| below.other(it)?.transform_data(|it| Ok(with_null(it))))?;
        let own = own.update_data(|it| name.restore(it));
        if !has_columns || matches!(own.data, Expr::Column(_)) || !below.is_sum(&own.data) {
            return Ok(own);
        }
        let (table, name) = own.data.qualified_name();
        let mark = Some(mark_of_sum().into());
        Ok(Transformed::yes(own.data.unalias().alias_qualified_with_metadata(table, name, mark)))
    };
    let plan = plan.data.map_expressions(own)?;
    if !is_other && !plan.transformed {
        return Ok(plan);
    }
    let plan = plan.data.recompute_schema()?;
    if !matches!(plan, LogicalPlan::Union(_)) {
        return Ok(Transformed::yes(plan));
    }
    // A union drops the mark that a column has on one side.
    let is_marked = |at: usize| {
        plan.inputs().iter().any(|it| it.schema().field(at).metadata().contains_key(SUM))
    };
    let columns = plan.schema().iter().enumerate().map(|(at, (table, field))| {
        let column = Expr::Column(Column::new(table.cloned(), field.name()));
        let mark = is_marked(at).then(|| mark_of_sum().into());
        column.alias_qualified_with_metadata(table.cloned(), field.name(), mark)
    });
    let columns: Vec<Expr> = columns.collect();
    LogicalPlanBuilder::from(plan).project(columns)?.build().map(Transformed::yes)
}

/// What the expressions of a node read.
struct Below {
    schema: DFSchema,
}

impl Below {
    /// Whether an integer expression is `numeric` in PostgreSQL.
    fn is_sum(&self, expression: &Expr) -> bool {
        let any = |all: &[Expr]| all.iter().any(|it| self.is_sum(it));
        let of_rows = |name: &str, arguments: &[Expr]| match name {
            "sum" => {
                arguments.first().is_some_and(|it| self.kind(it).is_integer() && self.is_long(it))
            }
            "count" | "grouping" | "row_number" | "rank" | "dense_rank" | "ntile" => false,
            _ => any(arguments),
        };
        match expression {
            Expr::Column(column) => {
                let field = self.schema.field_from_column(column);
                field.is_ok_and(|it| it.metadata().contains_key(SUM))
            }
            Expr::Alias(it) => self.is_sum(&it.expr),
            Expr::Negative(it) => self.is_sum(it),
            Expr::BinaryExpr(it) => self.is_sum(&it.left) || self.is_sum(&it.right),
            Expr::Case(it) => {
                let otherwise = it.else_expr.as_ref().is_some_and(|it| self.is_sum(it));
                otherwise || it.when_then_expr.iter().any(|it| self.is_sum(&it.1))
            }
            Expr::ScalarFunction(it) if SHORT.contains(&it.func.name()) => false,
            Expr::ScalarFunction(it) => NUMERIC.contains(&it.func.name()) || any(&it.args),
            Expr::AggregateFunction(it) => of_rows(it.func.name(), &it.params.args),
            Expr::WindowFunction(it) => of_rows(it.fun.name(), &it.params.args),
            Expr::ScalarSubquery(it) => {
                let field = it.subquery.schema().fields().first();
                field.is_some_and(|it| it.metadata().contains_key(SUM))
            }
            _ => false,
        }
    }

    /// Whether an integer expression has 64 bits in PostgreSQL: literals have 32 if they fit.
    fn is_long(&self, expression: &Expr) -> bool {
        let is_long = |it: &Expr| match it {
            Expr::Column(_) | Expr::Cast(_) => self.kind(it) == DataType::Int64,
            Expr::Literal(ScalarValue::Int64(Some(it)), _) => i32::try_from(*it).is_err(),
            Expr::AggregateFunction(_) | Expr::WindowFunction(_) | Expr::ScalarSubquery(_) => true,
            _ => false,
        };
        // The result has 32 bits, whatever the arguments are.
        let is_short = |it: &Expr| match it {
            Expr::ScalarFunction(call) => SHORT.contains(&call.func.name()),
            Expr::BinaryExpr(it) => self.kind(&it.left) == DataType::Date32,
            _ => false,
        };
        let mut found = false;
        let looked = expression.apply(|it| {
            let own = if let Expr::Cast(cast) = it { &*cast.expr } else { it };
            if is_short(own) {
                return Ok(TreeNodeRecursion::Jump);
            }
            // The type of the cast or result counts, not that of the operands.
            if let Expr::Cast(cast) = it
                && cast.field.data_type().is_integer()
            {
                found |= *cast.field.data_type() == DataType::Int64;
                return Ok(TreeNodeRecursion::Jump);
            }
            if let Expr::Case(case) = it {
                let otherwise = case.else_expr.as_ref().is_some_and(|it| self.is_long(it));
                found |= otherwise || case.when_then_expr.iter().any(|it| self.is_long(&it.1));
                return Ok(TreeNodeRecursion::Jump);
            }
            found |= is_long(it);
            Ok(if found { TreeNodeRecursion::Stop } else { TreeNodeRecursion::Continue })
        });
        looked.is_err() || found
    }

    /// Whether a fractional number is `double precision` in PostgreSQL, and not `numeric` like a literal.
    fn is_double(&self, expression: &Expr) -> bool {
        let is_double = |it: &Expr| match it {
            Expr::Column(_) => self.kind(it).is_floating() && !self.is_sum(it),
            Expr::Cast(cast) => cast.field.data_type().is_floating(),
            _ => false,
        };
        expression.exists(|it| Ok(is_double(it))).unwrap_or(true)
    }

    fn kind(&self, expression: &Expr) -> DataType {
        expression.get_type(&self.schema).unwrap_or(DataType::Null)
    }

    /// Rounds a fractional number to the nearest integer.
    fn nearest(&self, of: Expr) -> Expr {
        let func = Arc::clone(if self.is_double(&of) { &EVEN } else { &NEAREST });
        Expr::ScalarFunction(ScalarFunction { func, args: vec![of] })
    }

    /// Operands of a comparison: values that are `numeric` in PostgreSQL compare by their decimal digits, so that 0.1 +
    /// 0.2 is 0.3.
    fn compared<const N: usize>(&self, all: [Expr; N]) -> Transformed<[Expr; N]> {
        let is_computed = |it: &Expr| {
            self.kind(it).is_floating() && !matches!(it, Expr::Literal(..) | Expr::Column(_))
        };
        let is_numeric = |it: &Expr| self.kind(it).is_numeric() && !self.is_double(it);
        if !all.iter().any(is_computed) || !all.iter().all(is_numeric) {
            return Transformed::no(all);
        }
        Transformed::yes(all.map(|it| {
            if !is_computed(&it) {
                return it;
            }
            let (func, args) = (Arc::clone(&DIGITS), vec![it]);
            Expr::ScalarFunction(ScalarFunction { func, args })
        }))
    }

    /// Gives a binary operator PostgreSQL's semantics; its operands already have them.
    fn beside(&self, own: BinaryExpr) -> Result<Transformed<Expr>> {
        let BinaryExpr { left, op, right } = own;
        let kinds = (self.kind(&left), self.kind(&right));
        let is_length = |it: &DataType| matches!(it, DataType::Interval(_));
        let is_any_length = |it: &DataType| is_length(it) || matches!(it, DataType::Duration(_));
        let again = |left, right| Expr::BinaryExpr(BinaryExpr { left, op, right });
        // A date plus an interval is a timestamp.
        if kinds.0 == DataType::Date32 && is_length(&kinds.1) {
            return Ok(Transformed::yes(again(Box::new(Expr::Cast(Cast::new(left, TIME))), right)));
        }
        // The engine compares intervals field by field: a month would be more than 31 days.
        if is_any_length(&kinds.0)
            && is_any_length(&kinds.1)
            && (is_length(&kinds.0) || is_length(&kinds.1))
        {
            return not_impl_err!(
                "operations between two intervals: compare dates, or numbers of days"
            );
        }
        if op.supports_propagation() {
            // A quoted literal takes the type of the other operand.
            if ![&left, &right].iter().any(|it| matches!(***it, Expr::Literal(..))) {
                check_alike((&kinds.0, &kinds.1), false)?;
            }
            let both = self.compared([*left, *right]);
            return Ok(both.update_data(|[left, right]| again(Box::new(left), Box::new(right))));
        }
        let are_whole =
            [&kinds.0, &kinds.1].iter().all(|it| it.is_integer() && **it != DataType::UInt64);
        let has_point = |it: &DataType| it.is_floating() || it.is_decimal();
        let has_sum = || self.is_sum(&left) || self.is_sum(&right);
        let function = match op {
            Operator::Divide if are_whole && has_sum() => &QUOTIENT,
            Operator::Divide if has_point(&kinds.0) || has_point(&kinds.1) => &QUOTIENT,
            Operator::Plus if are_whole => &PLUS,
            Operator::Minus if are_whole => &MINUS,
            Operator::Multiply if are_whole => &TIMES,
            _ => return Ok(Transformed::no(again(left, right))),
        };
        let (func, args) = (Arc::clone(function), vec![*left, *right]);
        Ok(Transformed::yes(Expr::ScalarFunction(ScalarFunction { func, args })))
    }

    /// Gives an expression PostgreSQL's semantics; its parts already have them.
    fn other(&self, expression: Expr) -> Result<Transformed<Expr>> {
        Ok(match expression {
            // Ranks are unsigned here.
            Expr::Column(_) if self.kind(&expression) == DataType::UInt64 => {
                Transformed::yes(Expr::Cast(Cast::new(Box::new(expression), DataType::Int64)))
            }
            Expr::BinaryExpr(own) => self.beside(own)?,
            Expr::Between(Between { expr, negated, low, high }) => {
                self.compared([*expr, *low, *high]).update_data(|all| {
                    let [expr, low, high] = all.map(Box::new);
                    Expr::Between(Between { expr, negated, low, high })
                })
            }
            Expr::AggregateFunction(mut own)
                if own.func.name() == "sum"
                    && own.params.args.first().is_some_and(|it| self.kind(it).is_integer()) =>
            {
                own.func = Arc::clone(&TOTAL);
                Transformed::yes(Expr::AggregateFunction(own))
            }
            Expr::AggregateFunction(own) if own.func.name() == "percentile_cont" => {
                Transformed::yes(Expr::AggregateFunction(exact_percentile(own)?))
            }
            Expr::WindowFunction(mut own)
                if own.fun.name() == "sum"
                    && own.params.args.first().is_some_and(|it| self.kind(it).is_integer()) =>
            {
                own.fun = WindowFunctionDefinition::AggregateUDF(Arc::clone(&TOTAL));
                Transformed::yes(Expr::WindowFunction(own))
            }
            Expr::Cast(cast) if cast.field.data_type().is_integer() => {
                let rounded = match self.kind(&cast.expr) {
                    from if from.is_floating() => self.nearest(*cast.expr),
                    DataType::Decimal128(..) => {
                        Expr::Cast(Cast::new(cast.expr, DataType::Decimal128(38, 0)))
                    }
                    _ => return Ok(Transformed::no(Expr::Cast(cast))),
                };
                Transformed::yes(Expr::Cast(Cast { expr: Box::new(rounded), field: cast.field }))
            }
            Expr::ScalarFunction(ScalarFunction { func, mut args })
                if func.name() == "round"
                    && args.len() == 1
                    && self.kind(&args[0]).is_floating() =>
            {
                Transformed::yes(self.nearest(args.remove(0)))
            }
            Expr::ScalarFunction(call) if OTHERWISE.contains(&call.func.name()) => {
                self.called(call)?
            }
            Expr::ScalarFunction(ScalarFunction { func, args })
                if ["round", "trunc"].contains(&func.name())
                    && args.len() == 2
                    && self.kind(&args[0]).is_floating() =>
            {
                let func = Arc::clone(if func.name() == "round" { &TO_PLACES } else { &CUT });
                Transformed::yes(Expr::ScalarFunction(ScalarFunction { func, args }))
            }
            // A logarithm to any base is a quotient of two logarithms, and neither argument may be zero.
            Expr::ScalarFunction(ScalarFunction { func, args })
                if func.name() == "log" && args.len() == 2 =>
            {
                let own = |of| {
                    let (func, args) = (Arc::clone(&LOGARITHM), vec![ln(of)]);
                    Expr::ScalarFunction(ScalarFunction { func, args })
                };
                let args = args.into_iter().rev().map(own).collect();
                let func = Arc::clone(&QUOTIENT);
                Transformed::yes(Expr::ScalarFunction(ScalarFunction { func, args }))
            }
            // The logarithm of zero and the root of a negative number are undefined.
            Expr::ScalarFunction(call) if LIMITED.contains(&call.func.name()) => {
                let is_logarithm = call.func.name().starts_with('l');
                let func = Arc::clone(if is_logarithm { &LOGARITHM } else { &FINITE });
                let args = vec![Expr::ScalarFunction(call)];
                Transformed::yes(Expr::ScalarFunction(ScalarFunction { func, args }))
            }
            Expr::ScalarFunction(call) if SHORT.contains(&call.func.name()) => {
                let call = Box::new(Expr::ScalarFunction(call));
                Transformed::yes(Expr::Cast(Cast::new(call, DataType::Int64)))
            }
            Expr::ScalarSubquery(own) => {
                Transformed::yes(Expr::ScalarSubquery(subquery(own, true)?))
            }
            Expr::Exists(Exists { subquery: own, negated }) => {
                Transformed::yes(Expr::Exists(Exists { subquery: subquery(own, false)?, negated }))
            }
            Expr::InSubquery(InSubquery { expr, subquery: own, negated }) => {
                Transformed::yes(Expr::InSubquery(InSubquery {
                    expr,
                    subquery: subquery(own, false)?,
                    negated,
                }))
            }
            Expr::SetComparison(own) => {
                let inner = subquery(own.subquery, false)?;
                Transformed::yes(Expr::SetComparison(SetComparison { subquery: inner, ..own }))
            }
            other => Transformed::no(other),
        })
    }
}

/// A length of time.
const MICROSECONDS: DataType = DataType::Duration(TimeUnit::Microsecond);

/// A time without a zone.
const TIME: DataType = DataType::Timestamp(TimeUnit::Microsecond, None);

/// Functions that behave differently in PostgreSQL.
const OTHERWISE: [&str; 7] = [
    "array_length",
    "array_ndims",
    "date_part",
    "date_trunc",
    "regexp_replace",
    "to_hex",
    "to_timestamp",
];

/// Functions that return a fractional type in PostgreSQL, even for whole numbers.
const NUMERIC: [&str; 6] = ["ceil", "date_part", "factorial", "floor", "round", "trunc"];

/// Functions that return 32-bit integers in PostgreSQL, whatever their arguments.
const SHORT: [&str; 11] = [
    "array_length",
    "array_ndims",
    "array_position",
    "ascii",
    "bit_length",
    "cardinality",
    "character_length",
    "octet_length",
    "regexp_count",
    "regexp_instr",
    "strpos",
];

impl Below {
    /// Rewrites a call of one of [`OTHERWISE`] to return what PostgreSQL returns.
    fn called(&self, call: ScalarFunction) -> Result<Transformed<Expr>> {
        let ScalarFunction { func, mut args } = call;
        let kinds: Vec<DataType> = args.iter().map(|it| self.kind(it)).collect();
        let part = match args.first() {
            Some(Expr::Literal(part, _)) => {
                part.try_as_str().flatten().unwrap_or_default().to_ascii_lowercase()
            }
            _ => String::new(),
        };
        match func.name() {
            // An empty array has no length.
            "array_length" => {
                let length = Box::new(Expr::ScalarFunction(ScalarFunction { func, args }));
                let length = Expr::Cast(Cast::new(length, DataType::Int64));
                return Ok(Transformed::yes(nullif(length, lit(0_i64))));
            }
            // It has no dimensions either.
            "array_ndims" => {
                let all = Box::new(dimensions(ScalarFunction { func, args }));
                return Ok(Transformed::yes(Expr::Cast(Cast::new(all, DataType::Int64))));
            }
            // A 32-bit integer has at most eight digits, even if it is negative.
            "to_hex" if args.first().is_some_and(|it| !self.is_long(it)) => {
                if let Some(number) = args.first_mut() {
                    let short = std::mem::take(number);
                    *number = binary_expr(short, Operator::BitwiseAnd, lit(0xffff_ffff_i64));
                }
            }
            // The result has a time zone.
            "to_timestamp" if kinds.first().is_some_and(DataType::is_numeric) => {
                let time = Box::new(Expr::ScalarFunction(ScalarFunction { func, args }));
                let of = DataType::Timestamp(TimeUnit::Microsecond, Some("+00:00".into()));
                return Ok(Transformed::yes(Expr::Cast(Cast::new(time, of))));
            }
            // The difference of two timestamps consists of days and a remainder.
            "date_part"
                if matches!(kinds.get(1), Some(DataType::Duration(_))) && part != "epoch" =>
            {
                let all = Expr::Cast(Cast::new(Box::new(args.remove(1)), MICROSECONDS));
                let all = Expr::Cast(Cast::new(Box::new(all), DataType::Int64));
                let below = |all, longer: i64| binary_expr(all, Operator::Modulo, lit(longer));
                let second = 1_000_000;
                let (rest, unit) = match part.trim_end_matches('s') {
                    "day" => (all, 86_400 * second),
                    "hour" => (below(all, 86_400 * second), 3_600 * second),
                    "minute" => (below(all, 3_600 * second), 60 * second),
                    "second" => {
                        let rest = below(all, 60 * second);
                        let rest = Expr::Cast(Cast::new(Box::new(rest), DataType::Float64));
                        return Ok(Transformed::yes(binary_expr(rest, Operator::Divide, lit(1e6))));
                    }
                    other => return not_impl_err!("extracting {other} from an interval"),
                };
                return Ok(Transformed::yes(binary_expr(rest, Operator::Divide, lit(unit))));
            }
            // Seconds include fractions.
            "date_part" if ["second", "seconds"].contains(&part.as_str()) => {
                if let Some(first) = args.first_mut() {
                    *first = lit("microsecond");
                }
                let all = Expr::ScalarFunction(ScalarFunction { func, args });
                let all = Expr::Cast(Cast::new(Box::new(all), DataType::Float64));
                let (func, args) = (Arc::clone(&QUOTIENT), vec![all, lit(1e6)]);
                return Ok(Transformed::yes(Expr::ScalarFunction(ScalarFunction { func, args })));
            }
            "date_trunc" if kinds.get(1) == Some(&DataType::Date32) => {
                if let Some(day) = args.get_mut(1) {
                    let of = DataType::Timestamp(TimeUnit::Microsecond, Some("+00:00".into()));
                    *day = Expr::Cast(Cast::new(Box::new(std::mem::take(day)), of));
                }
            }
            // `$` is a literal character, and `\&` is the match.
            "regexp_replace" => {
                if let Some(by) = args.get_mut(2) {
                    let letters = replace(std::mem::take(by), lit("$"), lit("$$"));
                    *by = replace(letters, lit("\\&"), lit("${0}"));
                }
            }
            _ => return Ok(Transformed::no(Expr::ScalarFunction(ScalarFunction { func, args }))),
        }
        Ok(Transformed::yes(Expr::ScalarFunction(ScalarFunction { func, args })))
    }
}

/// A plan in which numbers and times become text as PostgreSQL writes them.
fn written(plan: LogicalPlan) -> Result<Transformed<LogicalPlan>> {
    let plan = plan.map_children(written)?;
    let mut schema = DFSchema::empty();
    plan.data.inputs().into_iter().for_each(|it| schema.merge(it.schema()));
    let below = Below { schema };
    let names = NamePreserver::new(&plan.data);
    let own = |expression: Expr| {
        let name = names.save(&expression);
        let own = expression.transform_up(|it| {
            let Expr::Cast(cast) = it else { return Ok(Transformed::no(it)) };
            let is_text = matches!(
                cast.field.data_type(),
                DataType::Utf8 | DataType::LargeUtf8 | DataType::Utf8View
            );
            let func = match below.kind(&cast.expr) {
                DataType::Float32 | DataType::Float64 if is_text => &NUMBER_TEXT,
                DataType::Timestamp(..) if is_text => &TIME_TEXT,
                _ => return Ok(Transformed::no(Expr::Cast(cast))),
            };
            let (func, args) = (Arc::clone(func), vec![*cast.expr]);
            let expr = Box::new(Expr::ScalarFunction(ScalarFunction { func, args }));
            Ok(Transformed::yes(Expr::Cast(Cast { expr, field: cast.field })))
        })?;
        Ok(own.update_data(|it| name.restore(it)))
    };
    let plan = plan.data.map_expressions(own)?;
    if plan.transformed { plan.map_data(LogicalPlan::recompute_schema) } else { Ok(plan) }
}

/// Formats fractional numbers as text.
static NUMBER_TEXT: Function = LazyLock::new(|| {
    let text = |all: &[ArrayRef]| -> Result<ArrayRef> {
        let [numbers] = all else { return not_impl_err!("expected one number to format") };
        let numbers = numbers.as_primitive::<Float64Type>().iter();
        Ok(Arc::new(numbers.map(|it| it.map(written_number)).collect::<StringArray>()))
    };
    let text = make_scalar_function(text, Vec::new());
    let of = vec![DataType::Float64];
    let (returns, pure) = (DataType::Utf8, Volatility::Immutable);
    Arc::new(create_udf("number_text", of, returns, pure, Arc::new(text)))
});

/// Times, as text.
static TIME_TEXT: Function = LazyLock::new(|| {
    let text = |all: &[ArrayRef]| -> Result<ArrayRef> {
        let [times] = all else { return not_impl_err!("expected one time to format") };
        Ok(Arc::new(times_as_text(times)?))
    };
    let text = make_scalar_function(text, Vec::new());
    let signature = Signature::any(1, Volatility::Immutable);
    Arc::new(ScalarUDF::new_from_impl(SimpleScalarUDF::new_with_signature(
        "time_text",
        signature,
        DataType::Utf8,
        Arc::new(text),
    )))
});

/// Formats a fractional number as PostgreSQL does: with the fewest digits that identify it.
fn written_number(number: f64) -> String {
    if !number.is_finite() {
        let name = if number.is_nan() { "NaN" } else { "Infinity" };
        return format!("{}{name}", if number < 0.0 { "-" } else { "" });
    }
    let text = format!("{number:e}");
    let (digits, power) = text.split_once('e').unwrap_or((&text, "0"));
    match power.parse::<i32>() {
        Ok(power) if !(-4..15).contains(&power) => {
            format!("{digits}e{}{:02}", if power < 0 { '-' } else { '+' }, power.abs())
        }
        _ => format!("{number}"),
    }
}

/// Times as PostgreSQL writes them.
///
/// # Errors
/// An Arrow error for values that are not times; an overflow beyond the year 9999.
pub fn times_as_text(times: &dyn Array) -> Result<StringArray> {
    let has_zone = matches!(times.data_type(), DataType::Timestamp(_, Some(_)));
    let micros = cast(times, &TIME)?;
    let written = |micros: i64| {
        let time = TimeZone::UTC.to_datetime(Timestamp::from_microsecond(micros).ok()?);
        let (text, part) = (time.strftime("%Y-%m-%d %H:%M:%S"), time.subsec_nanosecond() / 1_000);
        let part = format!(".{part:06}");
        let part = part.trim_end_matches('0').trim_end_matches('.');
        Some(format!("{text}{part}{}", if has_zone { "+00" } else { "" }))
    };
    let times = micros.as_primitive::<TimestampMicrosecondType>().iter();
    let beyond =
        || exec_datafusion_err!("overflow: a time is not between the years -9999 and 9999");
    times.map(|it| it.map(|it| written(it).ok_or_else(beyond)).transpose()).collect()
}

fn subquery(own: Subquery, is_value: bool) -> Result<Subquery> {
    check_bound(&own, is_value)?;
    let plan = rewritten(own.subquery.as_ref().clone())?.data;
    Ok(Subquery { subquery: Arc::new(plan), ..own })
}

type Function = LazyLock<Arc<ScalarUDF>>;

/// Floating-point division, which fails on a zero divisor.
static QUOTIENT: Function = LazyLock::new(|| {
    function("divided", 2, DataType::Float64, |all| {
        let [one, other] = all else { return not_impl_err!("division needs two arguments") };
        let (over, under) =
            (one.as_primitive::<Float64Type>(), other.as_primitive::<Float64Type>());
        if over.iter().zip(under).any(|it| it.0.is_some() && it.1 == Some(0.0)) {
            return Err(ArrowError::DivideByZero.into());
        }
        Ok(numeric::div(one, other)?)
    })
});

/// Integer operators that fail on overflow.
static PLUS: Function = LazyLock::new(|| whole("plus", numeric::add));
static MINUS: Function = LazyLock::new(|| whole("minus", numeric::sub));
static TIMES: Function = LazyLock::new(|| whole("times", numeric::mul));

/// Rounds to the nearest integer: ties away from zero for `numeric`, to even for `double precision`.
static NEAREST: Function = LazyLock::new(|| rounded("nearest", f64::round));
static EVEN: Function = LazyLock::new(|| rounded("nearest_even", f64::round_ties_even));

fn rounded(name: &str, by: fn(f64) -> f64) -> Arc<ScalarUDF> {
    function(name, 1, DataType::Float64, move |all| {
        let [one] = all else { return not_impl_err!("expected one number to round") };
        Ok(Arc::new(one.as_primitive::<Float64Type>().unary::<_, Float64Type>(by)))
    })
}

/// Rounds to a number of decimal places, by decimal digits: 1.005 becomes 1.01, as for `numeric`.
static TO_PLACES: Function = LazyLock::new(|| places("to_places", f64::round));
/// The same, but truncating.
static CUT: Function = LazyLock::new(|| places("cut", f64::trunc));

fn places(name: &str, by: fn(f64) -> f64) -> Arc<ScalarUDF> {
    let rounded = move |all: &[ArrayRef]| -> Result<ArrayRef> {
        let [numbers, places] = all else {
            return not_impl_err!("expected a number and its decimal places");
        };
        let both = numbers.as_primitive::<Float64Type>().iter();
        let both = both.zip(places.as_primitive::<Int64Type>());
        let rounded =
            both.map(|it| it.0.zip(it.1).map(|(number, places)| to_places(number, places, by)));
        Ok(Arc::new(rounded.collect::<Float64Array>()))
    };
    let rounded = make_scalar_function(rounded, Vec::new());
    let kinds = vec![DataType::Float64, DataType::Int64];
    let (returns, pure) = (DataType::Float64, Volatility::Immutable);
    Arc::new(create_udf(name, kinds, returns, pure, Arc::new(rounded)))
}

/// Reduces a number to `places` decimal places; `by` rounds the shifted number to an integer.
fn to_places(number: f64, places: i64, by: fn(f64) -> f64) -> f64 {
    // A computed value has 15 significant digits.
    let text = format!("{number:.14e}");
    let Some((digits, power)) = text.split_once('e') else { return number };
    let (Ok(power), Ok(places)) = (power.parse::<i32>(), i32::try_from(places.clamp(-400, 400)))
    else {
        return number;
    };
    // Decimal text is an exact decimal fraction, and stays one when it is shifted, rounded and shifted back.
    let moved = by(format!("{digits}e{}", power + places).parse::<f64>().unwrap_or(number));
    format!("{moved:e}")
        .split_once('e')
        .and_then(|(digits, power)| {
            format!("{digits}e{}", power.parse::<i32>().ok()? - places).parse().ok()
        })
        .unwrap_or(number)
}

/// Functions that are undefined for some numbers.
const LIMITED: [&str; 10] =
    ["acos", "acosh", "asin", "atanh", "exp", "ln", "log", "log10", "power", "sqrt"];

/// Checks that a number is finite.
static FINITE: Function = LazyLock::new(|| {
    valued("finite", f64::is_finite, "a function overflows, or is undefined for this argument")
});
static LOGARITHM: Function = LazyLock::new(|| {
    let is_one = |it| it > f64::NEG_INFINITY;
    valued("logarithm", is_one, "cannot take the logarithm of zero or a negative number")
});

fn valued(name: &str, is_one: fn(f64) -> bool, otherwise: &'static str) -> Arc<ScalarUDF> {
    function(name, 1, DataType::Float64, move |all| {
        let [one] = all else { return not_impl_err!("expected one number") };
        if one.as_primitive::<Float64Type>().iter().flatten().all(is_one) {
            return Ok(Arc::clone(one));
        }
        Err(ArrowError::ArithmeticOverflow(otherwise.to_owned()).into())
    })
}

/// Rounds to the 15 reliable digits, so that a value computed from literals equals its decimal result.
static DIGITS: Function =
    LazyLock::new(|| rounded("digits", |it| format!("{it:.14e}").parse().unwrap_or(it)));

type Kernel = fn(&dyn Datum, &dyn Datum) -> std::result::Result<ArrayRef, ArrowError>;

fn whole(name: &str, kernel: Kernel) -> Arc<ScalarUDF> {
    function(name, 2, DataType::Int64, move |all| {
        let [one, other] = all else { return not_impl_err!("an operator needs two arguments") };
        Ok(kernel(one, other)?)
    })
}

fn function(
    name: &str,
    arguments: usize,
    of: DataType,
    computed: impl Fn(&[ArrayRef]) -> Result<ArrayRef> + Send + Sync + 'static,
) -> Arc<ScalarUDF> {
    let computed = make_scalar_function(computed, Vec::new());
    let kinds = vec![of.clone(); arguments];
    Arc::new(create_udf(name, kinds, of, Volatility::Immutable, Arc::new(computed)))
}

#[cfg(test)]
mod tests {
    use arrow::array::TimestampMicrosecondArray;

    use super::*;

    #[test]
    fn numbers_and_times_are_written_as_postgresql_writes_them() {
        for (number, text) in [
            (188.0, "188"),
            (-0.5, "-0.5"),
            (0.1 + 0.2, "0.30000000000000004"),
            (1e14, "100000000000000"),
            (1e15, "1e+15"),
            (1e20, "1e+20"),
            (1.5e-5, "1.5e-05"),
            (0.0001, "0.0001"),
            (f64::NEG_INFINITY, "-Infinity"),
            (f64::NAN, "NaN"),
        ] {
            assert_eq!(written_number(number), text);
        }
        let micros = [0, 1_500_000, -1];
        let times = TimestampMicrosecondArray::from(micros.to_vec());
        let plain = times_as_text(&times).unwrap();
        let plain: Vec<&str> = plain.iter().flatten().collect();
        let first = ["1970-01-01 00:00:00", "1970-01-01 00:00:01.5", "1969-12-31 23:59:59.999999"];
        assert_eq!(plain, first);
        let zoned = times_as_text(&times.with_timezone("+00:00")).unwrap();
        assert_eq!(zoned.value(1), "1970-01-01 00:00:01.5+00");
    }

    #[test]
    fn what_is_written_is_rounded_and_not_what_is_near_it() {
        for (number, places, rounded) in [
            (1.005, 2, 1.01),
            (-1.005, 2, -1.01),
            (2.675, 2, 2.68),
            (1234.567, -2, 1200.0),
            (0.5, 0, 1.0),
            (1e300, 5, 1e300),
            (0.0, 3, 0.0),
        ] {
            let own = to_places(number, places, f64::round);
            assert!((own - rounded).abs() < 1e-12 * rounded.abs().max(1.0));
        }
        assert!((to_places(1.005, 3, f64::trunc) - 1.005).abs() < 1e-12);
        assert!((to_places(-1.009, 2, f64::trunc) + 1.0).abs() < 1e-12);
    }
}
