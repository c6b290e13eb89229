//! Rewrites PostgreSQL's forms of pattern matching that the planner lacks: `LIKE ANY`, and `substring` with a pattern.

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
    let _ = walk_mut(statement, &mut Replacing(&|it| like_any(it).or_else(|| substring(it))));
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
    let parser = Parser::new(&PostgreSqlDialect {}).try_with_sql("(regexp_match(x, y))[1]");
    let mut own = parser.ok()?.parse_expr().ok()?;
    let argument = |it: &Expr| match it {
        Expr::Identifier(name) if name.value == "x" => Some(expr.as_ref().clone()),
        Expr::Identifier(_) => Some(pattern.as_ref().clone()),
        _ => None,
    };
    let _ = walk_mut(&mut own, &mut Replacing(&argument));
    Some(own)
}
