//! Reads comparisons of a column with literals, and refuses a literal that is not on the column's list by rule Q06.
//!
//! A condition that is made of such comparisons of one column is evaluated here, in SQL's three-valued logic. It needs
//! no planning and has no limit on its size, unlike the expressions of `expression.rs`.

use std::collections::BTreeSet;
use std::rc::Rc;

use arrow::datatypes::DataType;
use datafusion::common::ScalarValue;
use datafusion::common::tree_node::{TreeNode, TreeNodeRecursion};
use datafusion::logical_expr::{BinaryExpr, Cast, Expr, Operator, lit};
use jiff::civil::{Date, Time};
use jiff::tz::TimeZone;
use publication::dimension::Dimension;

use super::expression::Public;
use crate::analyse::expression::effort::needle;
use crate::analyse::statement_inputs::Asking;
use crate::error::{Error, Result};
use crate::refusal::remedy;
use crate::refusal::rule::period;
use crate::refusal::rule::predicate::RULE;
use crate::refusal::{carry, mark, refuse, uncarry};
use crate::schema::bins::{Bins, Coded, Value};
use crate::schema::dates;
use crate::schema::view::column;

/// A condition over the values of one column.
enum Test {
    Compare(Operator, Value),
    In(Vec<Value>, bool),
    IsNull,
    Unknown,
    And(Box<Test>, Box<Test>),
    Or(Box<Test>, Box<Test>),
    Not(Box<Test>),
}

/// The operands of an AND.
#[must_use]
pub fn conjuncts(expression: &Expr) -> Vec<&Expr> {
    match expression {
        Expr::BinaryExpr(BinaryExpr { left, op: Operator::And, right }) => {
            let mut all = conjuncts(left);
            all.extend(conjuncts(right));
            all
        }
        Expr::Alias(alias) => conjuncts(&alias.expr),
        other => vec![other],
    }
}

/// Checks every literal that an expression compares with a column.
///
/// # Errors
/// `Q06` for one that is not on the column's list; `Q13` for a day outside the loaded months.
pub fn check(expression: &Public, asking: &Asking<'_>) -> Result<()> {
    let mut reader = Reader { expression, asking, lists: Vec::new() };
    let visited = expression
        .expression
        .apply(|it| reader.comparison(it).map(|_| TreeNodeRecursion::Continue).map_err(carry));
    visited.map(drop).map_err(|cause| uncarry(&cause))
}

/// The bins for which a condition holds, if it only compares one column with literals.
///
/// # Errors
/// As [`check`].
pub fn choose(
    condition: &Public,
    asking: &Asking<'_>,
) -> Result<Option<(Dimension, BTreeSet<String>)>> {
    let mut reader = Reader { expression: condition, asking, lists: Vec::new() };
    let (Some(test), [(_, bins)]) = (reader.test(&condition.expression)?, &reader.lists[..]) else {
        return Ok(None);
    };
    let chosen = bins.all.iter().filter(|it| test.of(&it.1) == Some(true));
    Ok(Some((bins.dimension, chosen.map(|it| it.0.clone()).collect())))
}

struct Reader<'ask> {
    expression: &'ask Public,
    asking: &'ask Asking<'ask>,
    /// The bins of the columns that were compared.
    lists: Vec<(Coded, Rc<Bins>)>,
}

impl Reader<'_> {
    /// The test of a condition; `None` if it calculates anything.
    fn test(&mut self, expression: &Expr) -> Result<Option<Test>> {
        Ok(match expression {
            Expr::Not(inner) => self.test(inner)?.map(|it| Test::Not(it.into())),
            Expr::BinaryExpr(BinaryExpr {
                left,
                op: op @ (Operator::And | Operator::Or),
                right,
            }) => {
                let both = if *op == Operator::And { Test::And } else { Test::Or };
                self.test(left)?.zip(self.test(right)?).map(|it| both(it.0.into(), it.1.into()))
            }
            other => self.comparison(other)?,
        })
    }

    fn comparison(&mut self, expression: &Expr) -> Result<Option<Test>> {
        let not = |test: Test| Test::Not(test.into());
        Ok(match expression {
            Expr::IsNull(inner) => self.bins_of(inner).map(|_| Test::IsNull),
            Expr::IsNotNull(inner) => self.bins_of(inner).map(|_| not(Test::IsNull)),
            Expr::BinaryExpr(BinaryExpr { left, op, right }) if is_literal(left) => {
                self.compare(right, op.swap().unwrap_or(*op), left)?
            }
            Expr::BinaryExpr(BinaryExpr { left, op, right }) => self.compare(left, *op, right)?,
            Expr::Between(between) => {
                let low = self.compare(&between.expr, Operator::GtEq, &between.low)?;
                let high = self.compare(&between.expr, Operator::LtEq, &between.high)?;
                let both = low.zip(high).map(|it| Test::And(it.0.into(), it.1.into()));
                if between.negated { both.map(not) } else { both }
            }
            Expr::InList(list) if list.list.iter().all(is_literal) => {
                let Some(bins) = self.bins_of(&list.expr) else { return Ok(None) };
                let values = list.list.iter().map(|it| self.bin(&bins, it));
                Some(Test::In(values.collect::<Result<_>>()?, list.negated))
            }
            Expr::Placeholder(parameter) if !self.asking.is_open => {
                let error = refuse(&RULE, format!("the parameter `{}` has no value", parameter.id));
                let error = error.remedy("bind a value, or write it into the statement");
                return Err(self.at(error.allowed("a value of the public list"), expression));
            }
            _ => None,
        })
    }

    fn compare(&mut self, left: &Expr, operator: Operator, literal: &Expr) -> Result<Option<Test>> {
        use Operator::{Eq, Gt, GtEq, Lt, LtEq, NotEq};
        let compares =
            matches!(operator, Eq | NotEq | Lt | LtEq | Gt | GtEq) && is_literal(literal);
        let Some(bins) = compares.then(|| self.bins_of(left)).flatten() else { return Ok(None) };
        let value = match (operator, bins.dimension) {
            _ if is_null(literal) => return Ok(Some(Test::Unknown)),
            (Eq | NotEq, _) => self.bin(&bins, literal)?,
            (LtEq, Dimension::Day) => self.edge(ended_day(literal).as_ref().unwrap_or(literal))?,
            (_, Dimension::Day) => self.edge(literal)?,
            // The end of the last hour is a valid bound, but not an hour.
            (_, Dimension::Hour) => match self.literal(literal, Dimension::Hour)? {
                Value::Number(24) => Value::Number(24),
                _ => self.bin(&bins, literal)?,
            },
            (_, other) => self.literal(literal, other)?,
        };
        Ok(Some(Test::Compare(operator, value)))
    }

    /// The bins of an expression that is a column.
    fn bins_of(&mut self, expression: &Expr) -> Option<Rc<Bins>> {
        let coded =
            *self.expression.columns.get(expression.try_as_col()?).filter(|it| !it.is_amount())?;
        if !self.lists.iter().any(|it| it.0 == coded) {
            self.lists.push((coded, Rc::new(self.asking.lists.of(coded))));
        }
        self.lists.iter().find(|it| it.0 == coded).map(|it| Rc::clone(&it.1))
    }

    /// A literal that is a bin.
    fn bin(&self, bins: &Bins, literal: &Expr) -> Result<Value> {
        if is_null(literal) {
            return Ok(Value::Unknown);
        }
        let value = self.literal(literal, bins.dimension)?;
        if bins.all.iter().any(|it| it.1 == value) {
            return Ok(value);
        }
        let error =
            refuse(&RULE, format!("{value} is not a value of `{}`", column(bins.dimension)));
        Err(match &value {
            Value::Text(text) => {
                let way = remedy::bin_of(self.asking.sql, text, bins, self.asking.lists);
                self.at(error.allowed(remedy::nearest_bins(text, bins)).remedy(way), literal)
            }
            Value::Day(_) => {
                self.at(period::outside(&value.to_string(), &self.asking.lists.held), literal)
            }
            _ => self.at(error.allowed(self.expected(bins.dimension)), literal),
        })
    }

    /// A bound of a range of days: a day of a month in the vault, or the day after. A total over a wider range would
    /// lack days without showing it.
    fn edge(&self, literal: &Expr) -> Result<Value> {
        let value = self.literal(literal, Dimension::Day)?;
        let held = &self.asking.lists.held;
        let first = held.first().map(|it| it.first_day());
        let last = held.last().and_then(|it| it.days().last()).and_then(|it| it.tomorrow().ok());
        match (&value, first, last) {
            (_, Some(_), _) if self.asking.is_by_day.get() => Ok(value),
            (Value::Day(day), Some(first), Some(last)) if (first..=last).contains(day) => Ok(value),
            _ => Err(self.at(period::outside(&value.to_string(), held), literal)),
        }
    }

    fn literal(&self, literal: &Expr, dimension: Dimension) -> Result<Value> {
        // `DATE '…'` is a cast of text, and programs cast a parameter once more.
        let mut inner = literal;
        while let Expr::Cast(cast) = inner
            && casts_to_bins(cast, dimension)
        {
            inner = &cast.expr;
        }
        let text = needle(literal);
        let wrong = || self.no_bin(text.trim_matches('\''), literal, dimension);
        let scalar = inner.as_literal().ok_or_else(wrong)?;
        let value = match (scalar, dimension) {
            (ScalarValue::Utf8(Some(text)) | ScalarValue::Utf8View(Some(text)), Dimension::Day) => {
                whole_day(text, self.asking.zone).map(Value::Day)
            }
            (
                ScalarValue::Utf8(Some(text)) | ScalarValue::Utf8View(Some(text)),
                Dimension::Hour,
            ) => text.parse().ok().map(Value::Number),
            (ScalarValue::Utf8(Some(text)) | ScalarValue::Utf8View(Some(text)), _) => {
                Some(Value::Text(text.clone()))
            }
            (ScalarValue::Int64(Some(number)), Dimension::Hour) => Some(Value::Number(*number)),
            (ScalarValue::Float64(Some(number)), Dimension::Hour) => {
                number.to_string().parse().ok().map(Value::Number)
            }
            (ScalarValue::Date32(Some(days)), Dimension::Day) => dates::date(*days).map(Value::Day),
            _ => None,
        };
        value.ok_or_else(wrong)
    }

    /// The refusal for a literal that cannot be a bin of any list.
    fn no_bin(&self, text: &str, literal: &Expr, dimension: Dimension) -> Error {
        let error = refuse(&RULE, format!("`{text}` is not a value of `{}`", column(dimension)));
        let hour = (dimension == Dimension::Hour).then(|| remedy::hour(self.asking.sql, text));
        let error = match hour.flatten() {
            Some(way) => error.remedy(way),
            None => error.remedy(format!("write {}", self.expected(dimension))),
        };
        self.at(error.allowed(self.expected(dimension)), literal)
    }

    /// Shows by an example how the bins of a dimension are written.
    fn expected(&self, dimension: Dimension) -> String {
        let bins = self.asking.lists.bins(dimension).all;
        let example = bins.into_iter().map(|it| it.1).find(|it| *it != Value::Unknown);
        let example = example.map_or_default(|it| format!(", e.g. {it}"));
        match dimension {
            Dimension::Day => format!("whole days{example}"),
            Dimension::Hour => "whole hours, 0 to 23".to_owned(),
            _ => format!("a value of the public list{example}"),
        }
    }

    fn at(&self, error: Error, expression: &Expr) -> Error {
        mark(error, self.asking.sql, &needle(expression))
    }
}

impl Test {
    /// Evaluates the condition for a value.
    fn of(&self, value: &Value) -> Option<bool> {
        match self {
            Self::Unknown => None,
            Self::IsNull => Some(*value == Value::Unknown),
            Self::Not(inner) => inner.of(value).map(|it| !it),
            Self::And(one, other) => match (one.of(value), other.of(value)) {
                (Some(false), _) | (_, Some(false)) => Some(false),
                (Some(true), Some(true)) => Some(true),
                _ => None,
            },
            Self::Or(one, other) => match (one.of(value), other.of(value)) {
                (Some(true), _) | (_, Some(true)) => Some(true),
                (Some(false), Some(false)) => Some(false),
                _ => None,
            },
            Self::Compare(..) | Self::In(..) if *value == Value::Unknown => None,
            Self::Compare(operator, bin) => Some(holds(*operator, value.cmp(bin))),
            Self::In(values, negated) => {
                let found = values.contains(value);
                let unknown = !found && values.contains(&Value::Unknown);
                if unknown { None } else { Some(found != *negated) }
            }
        }
    }
}

/// Whether a comparison holds for two values in this order.
pub fn holds(operator: Operator, order: std::cmp::Ordering) -> bool {
    match operator {
        Operator::Eq => order.is_eq(),
        Operator::NotEq => order.is_ne(),
        Operator::Lt => order.is_lt(),
        Operator::LtEq => order.is_le(),
        Operator::Gt => order.is_gt(),
        Operator::GtEq => order.is_ge(),
        _ => false,
    }
}

/// The expression without its aliases.
pub fn bare(expression: &Expr) -> &Expr {
    match expression {
        Expr::Alias(alias) => bare(&alias.expr),
        other => other,
    }
}

/// A day written as a date or, as drivers send a datetime, as its midnight; not as an instant within it.
///
/// That is midnight as it is written, in any zone, or the instant at which a day begins in the operator's `zone`.
fn whole_day(text: &str, zone: Option<&TimeZone>) -> Option<Date> {
    let date = dates::date_part_of(text)?;
    let time = text[date.len()..].split(['+', '-', 'Z']).next()?;
    if time.chars().all(|letter| "T 0:.".contains(letter)) {
        return date.parse().ok();
    }
    let local = zone?.to_datetime(text.parse().ok()?);
    (local.time() == Time::midnight()).then(|| local.date())
}

/// The date of a literal that is the last second of its day, with which programs end a range.
fn ended_day(literal: &Expr) -> Option<Expr> {
    let (date, _) = below_casts(literal)?.try_as_str()??.split_once("23:59:59")?;
    Some(lit(date.strip_suffix(['T', ' '])?))
}

/// Whether a literal is still a bin after a cast, that is, the cast is to the column's type.
fn casts_to_bins(cast: &Cast, dimension: Dimension) -> bool {
    let to = cast.field.data_type();
    match dimension {
        Dimension::Day => matches!(to, DataType::Date32 | DataType::Timestamp(..)),
        Dimension::Hour => to.is_signed_integer(),
        _ => matches!(to, DataType::Utf8 | DataType::Utf8View),
    }
}

/// The literal below any casts.
fn below_casts(expression: &Expr) -> Option<&ScalarValue> {
    match bare(expression) {
        Expr::Cast(cast) => below_casts(&cast.expr),
        other => other.as_literal(),
    }
}

/// Whether an expression is a written value. The time that stands for `now()` is calculated, and need be on no list.
fn is_literal(expression: &Expr) -> bool {
    below_casts(expression)
        .is_some_and(|it| !matches!(it, ScalarValue::TimestampMicrosecond(Some(_), _)))
}

/// Whether an expression is the literal NULL, of any type.
pub fn is_null(expression: &Expr) -> bool {
    below_casts(expression).is_some_and(ScalarValue::is_null)
}
