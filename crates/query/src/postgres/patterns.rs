//! Rewrites PostgreSQL's forms that the planner lacks: `LIKE ANY`, `substring` with a pattern, and multiples of an interval.

use std::ops::ControlFlow;

use datafusion::sql::sqlparser::ast::{BinaryOperator, Expr, Statement, Value, VisitorMut};
use datafusion::sql::sqlparser::dialect::PostgreSqlDialect;
use datafusion::sql::sqlparser::parser::Parser;

use crate::postgres::walk::walk_mut;

/// The most patterns of one `LIKE ANY`, and the longest text that is repeated for each.
const PATTERNS_MAX: usize = 32;
const OPERAND_MAX: usize = 100;

/// Rewrites a statement whose columns have their names; what exceeds the limits is left for the planner to refuse.
pub fn rewrite(statement: &mut Statement) {
    let _ = walk_mut(
        statement,
        &mut Replacing(&|it| {
            like_any(it).or_else(|| substring(it)).or_else(|| intervals_later(it))
        }),
    );
}

/// Replaces expressions, the innermost first.
struct Replacing<'own>(&'own dyn Fn(&Expr) -> Option<Expr>);

impl VisitorMut for Replacing<'_> {
    type Break = ();

    fn post_visit_expr(&mut self, expression: &mut Expr) -> ControlFlow<()> {
        if let Some(own) = (self.0)(expression) {
            *expression = own;
        }
        ControlFlow::Continue(())
    }
}

fn like_any(expression: &Expr) -> Option<Expr> {
    let (Expr::Like { any: true, expr, pattern, .. }
    | Expr::ILike { any: true, expr, pattern, .. }) = expression
    else {
        return None;
    };
    let Expr::Nested(inner) = pattern.as_ref() else { return None };
    let Expr::Array(all) = inner.as_ref() else { return None };
    if all.elem.len() > PATTERNS_MAX || expr.to_string().len() > OPERAND_MAX {
        return None;
    }
    let each = all.elem.iter().map(|it| {
        let mut own = expression.clone();
        if let Expr::Like { any, pattern, .. } | Expr::ILike { any, pattern, .. } = &mut own {
            *any = false;
            **pattern = it.clone();
        }
        own
    });
    let either = |left: Expr, right: Expr| Expr::BinaryOp {
        left: Box::new(left),
        op: BinaryOperator::Or,
        right: Box::new(right),
    };
    each.reduce(either).map(|it| Expr::Nested(Box::new(it)))
}

/// Both return the first group of the match, or else the whole match.
fn substring(expression: &Expr) -> Option<Expr> {
    let Expr::Substring {
        expr,
        substring_from: Some(pattern),
        substring_for: None,
        shorthand: false,
        ..
    } = expression
    else {
        return None;
    };
    if !matches!(pattern.as_ref(), Expr::Value(it) if matches!(it.value, Value::SingleQuotedString(_)))
    {
        return None;
    }
    filled("(regexp_match(x, y))[1]", expr, pattern)
}

/// `day + hour * INTERVAL '1 hour'` becomes a time plus the interval that the text `13 hour` stands for.
fn intervals_later(expression: &Expr) -> Option<Expr> {
    let Expr::BinaryOp {
        left: time,
        op: sign @ (BinaryOperator::Plus | BinaryOperator::Minus),
        right,
    } = expression
    else {
        return None;
    };
    let product = if let Expr::Nested(inner) = right.as_ref() { inner } else { right };
    let Expr::BinaryOp { left, op: BinaryOperator::Multiply, right } = product.as_ref() else {
        return None;
    };
    let ((Expr::Interval(step), times) | (times, Expr::Interval(step))) =
        (left.as_ref(), right.as_ref())
    else {
        return None;
    };
    let step = step.to_string().replace('\'', "");
    let [_, length, unit] = step.split_whitespace().collect::<Vec<_>>()[..] else { return None };
    let length = length.parse::<u32>().ok().filter(|_| unit.chars().all(char::is_alphabetic))?;
    filled(
        &format!("(x)::timestamp {sign} (((y) * {length})::text || ' {unit}')::interval"),
        time,
        times,
    )
}

/// An expression with others in place of its `x` and `y`.
fn filled(template: &str, first: &Expr, second: &Expr) -> Option<Expr> {
    let mut filled =
        Parser::new(&PostgreSqlDialect {}).try_with_sql(template).ok()?.parse_expr().ok()?;
    let argument = |part: &Expr| match part {
        Expr::Identifier(name) => Some(if name.value == "x" { first } else { second }.clone()),
        _ => None,
    };
    let _ = walk_mut(&mut filled, &mut Replacing(&argument));
    Some(filled)
}
