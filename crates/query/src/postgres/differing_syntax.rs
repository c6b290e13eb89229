//! Rewrites or refuses syntax that PostgreSQL and the planner interpret differently.
//!
//! `-2 ^ 2` is 4, and `'{a,b}'` is an array where one is expected. A construct without an equivalent is never computed
//! as something else. Source: PostgreSQL 16, 4.1.6 (precedence), 8.15.2 (arrays).

use std::collections::BTreeSet;
use std::ops::ControlFlow;

use datafusion::sql::sqlparser::ast::{
    Array, ArrayElemTypeDef, BinaryOperator, CastKind, CharacterLength, DataType, ExactNumberInfo,
    Expr, Fetch, Join, JoinConstraint, JoinOperator, LimitClause, OrderByKind, Query, SelectItem,
    SetExpr, SetOperator, SetQuantifier, Statement, UnaryOperator, Value, Visitor, VisitorMut,
};

/// A construct that the planner does not support.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Unsupported {
    /// The construct.
    pub what: &'static str,
    /// What to write instead.
    pub instead: &'static str,
}

/// Rewrites a statement for the planner; reports any construct that cannot be rewritten, and what to write instead.
#[must_use]
pub fn spell(statement: &mut Statement) -> Option<Unsupported> {
    match crate::postgres::walk::walk_mut(statement, &mut Spelled) {
        ControlFlow::Break(wrong) => Some(wrong),
        ControlFlow::Continue(()) => None,
    }
}

struct Spelled;

impl VisitorMut for Spelled {
    type Break = Unsupported;

    fn pre_visit_query(&mut self, query: &mut Query) -> ControlFlow<Self::Break> {
        if matches!(query.body.as_ref(), SetExpr::Select(select) if select.into.is_some()) {
            return ControlFlow::Break(Unsupported {
                what: "SELECT with INTO",
                instead: "CREATE TEMP TABLE name AS SELECT",
            });
        }
        if has_all(&query.body) {
            return ControlFlow::Break(Unsupported {
                what: "EXCEPT ALL and INTERSECT ALL",
                instead: "EXCEPT and INTERSECT, or count the rows of each",
            });
        }
        if computes_of_alias(query) {
            return ControlFlow::Break(Unsupported {
                what: "ORDER BY with an alias from the SELECT list inside an expression",
                instead: "the name alone, the expression itself, or another alias",
            });
        }
        // Here its columns come from one side; in PostgreSQL they come from either.
        if joins(&query.body).any(|it| is_outer_by_name(&it.join_operator)) {
            return ControlFlow::Break(Unsupported {
                what: "RIGHT and FULL JOIN with USING",
                instead: "ON a.x = b.x, and coalesce(a.x, b.x) for the column",
            });
        }
        if let Some(Fetch { with_ties: false, percent: false, quantity }) = &mut query.fetch {
            let most = quantity.take().unwrap_or_else(|| *number("1"));
            match &mut query.limit_clause {
                Some(LimitClause::LimitOffset { limit: limit @ None, .. }) => *limit = Some(most),
                _ => {
                    query.limit_clause = Some(LimitClause::LimitOffset {
                        limit: Some(most),
                        offset: None,
                        limit_by: Vec::new(),
                    });
                }
            }
            query.fetch = None;
        }
        ControlFlow::Continue(())
    }

    fn post_visit_expr(&mut self, expression: &mut Expr) -> ControlFlow<Self::Break> {
        match expression {
            Expr::SimilarTo { .. } => {
                return ControlFlow::Break(SIMILAR_TO);
            }
            Expr::AtTimeZone { time_zone, .. }
                if !text(time_zone).is_some_and(|it| it.eq_ignore_ascii_case("utc")) =>
            {
                return ControlFlow::Break(OTHER_ZONE);
            }
            Expr::AnyOp { compare_op: op, right, .. }
                if *op != BinaryOperator::Eq && may_have_null(right) =>
            {
                return ControlFlow::Break(WITH_NULL);
            }
            _ if orders_rows(expression) => {
                return ControlFlow::Break(ROW_VALUES);
            }
            Expr::UnaryOp { op: UnaryOperator::Minus, expr: power } if is_power(power) => {
                let mut power = std::mem::replace(power.as_mut(), Expr::value(Value::Null));
                negate(&mut power);
                *expression = power;
            }
            Expr::Cast {
                kind: CastKind::Cast | CastKind::DoubleColon, expr, data_type, ..
            } => {
                name_type(expr, data_type);
                if is_padded(data_type) {
                    return ControlFlow::Break(PADDED_TEXT);
                }
                if matches!(data_type, DataType::Float(ExactNumberInfo::None)) {
                    *data_type = DataType::DoublePrecision;
                }
                if let Some(length) = length(data_type) {
                    // A longer text is cut.
                    let (start, length) = (number("1"), number(&length.to_string()));
                    let expr = std::mem::replace(expr, Box::new(Expr::value(Value::Null)));
                    let data_type = DataType::Text;
                    let kind = CastKind::Cast;
                    let expr =
                        Box::new(Expr::Cast { kind, expr, data_type, array: false, format: None });
                    *expression = Expr::Substring {
                        expr,
                        substring_from: Some(start),
                        substring_for: Some(length),
                        special: true,
                        shorthand: false,
                    };
                } else if let (Some(text), Some(kind)) = (text(expr), element(data_type)) {
                    let Some(array) = array(text, Some(kind)) else {
                        return ControlFlow::Break(NESTED);
                    };
                    *expression = array;
                }
            }
            Expr::AnyOp { left, compare_op, right, .. }
            | Expr::AllOp { left, compare_op, right } => {
                if let Some(text) = text(right) {
                    let Some(array) = array(text, None) else { return ControlFlow::Break(NESTED) };
                    **right = array;
                }
                let (left, op) = (left.clone(), compare_op.clone());
                if let Expr::Cast { expr, data_type, .. } = right.as_mut()
                    && let (Expr::Array(own), Some(kind)) = (expr.as_mut(), element(data_type))
                {
                    let typed = |it: Expr| cast_to(it, kind);
                    let elem = std::mem::take(&mut own.elem).into_iter().map(typed).collect();
                    **right = Expr::Array(Array { elem, named: true });
                }
                let list = match right.as_mut() {
                    Expr::Array(array) => std::mem::take(&mut array.elem),
                    _ => return ControlFlow::Continue(()),
                };
                let is_any = matches!(expression, Expr::AnyOp { .. });
                if list.is_empty() {
                    // Over an empty array ANY is false and ALL is true, whatever the other operand is.
                    *expression = Expr::value(Value::Boolean(!is_any));
                    return ControlFlow::Continue(());
                }
                match (is_any, op) {
                    (true, BinaryOperator::Eq) => {
                        *expression = Expr::InList { expr: left, list, negated: false }
                    }
                    (false, BinaryOperator::NotEq) => {
                        *expression = Expr::InList { expr: left, list, negated: true }
                    }
                    _ => {
                        if let Expr::AnyOp { right, .. } | Expr::AllOp { right, .. } = expression {
                            **right = Expr::Array(Array { elem: list, named: true });
                        }
                    }
                }
            }
            _ => {}
        }
        ControlFlow::Continue(())
    }
}

const SIMILAR_TO: Unsupported =
    Unsupported { what: "SIMILAR TO", instead: "LIKE, or ~ with a regular expression" };

const OTHER_ZONE: Unsupported =
    Unsupported { what: "AT TIME ZONE with a zone other than UTC", instead: "an interval" };

const ROW_VALUES: Unsupported = Unsupported {
    what: "row values with <, >, NOT IN or IS NULL",
    instead: "a < 1 OR a = 1 AND b < 2",
};

const PADDED_TEXT: Unsupported = Unsupported { what: "char(n)", instead: "varchar(n)" };

/// The engine ignores NULL in the array.
const WITH_NULL: Unsupported = Unsupported {
    what: "ANY with <, > or <> of an array that may contain NULL",
    instead: "comparisons joined by OR",
};

const NESTED: Unsupported =
    Unsupported { what: "a text that is not a one-dimensional array", instead: "ARRAY['a', 'b']" };

/// Whether an array is computed, or written with a NULL.
fn may_have_null(array: &Expr) -> bool {
    match array {
        Expr::Subquery(_) => false,
        Expr::Value(it) => it.to_string().to_ascii_lowercase().contains("null"),
        Expr::Array(it) => it.elem.iter().any(may_have_null),
        Expr::Cast { expr, .. } | Expr::Nested(expr) | Expr::UnaryOp { expr, .. } => {
            may_have_null(expr)
        }
        _ => true,
    }
}

/// Whether row constructors are compared in a way that PostgreSQL evaluates value by value.
fn orders_rows(expression: &Expr) -> bool {
    let is_row = |it: &Expr| matches!(it, Expr::Tuple(_));
    match expression {
        Expr::BinaryOp { left, op, .. } => {
            use BinaryOperator::{Gt, GtEq, Lt, LtEq};
            is_row(left) && matches!(op, Lt | LtEq | Gt | GtEq)
        }
        Expr::InList { expr, negated: true, .. } => is_row(expr),
        Expr::IsNull(row) | Expr::IsNotNull(row) => is_row(row),
        _ => false,
    }
}

/// Whether an ORDER BY expression uses a name that the SELECT list redefines: PostgreSQL takes the input column.
fn computes_of_alias(query: &Query) -> bool {
    let (SetExpr::Select(select), Some(order)) = (&*query.body, &query.order_by) else {
        return false;
    };
    let OrderByKind::Expressions(order) = &order.kind else { return false };
    let is_other = |own: &Expr, name: &str| match own {
        Expr::Identifier(it) => it.value != name,
        Expr::CompoundIdentifier(all) => all.last().is_none_or(|it| it.value != name),
        _ => true,
    };
    let names: BTreeSet<&str> = select
        .projection
        .iter()
        .filter_map(|it| match it {
            SelectItem::ExprWithAlias { expr, alias } if is_other(expr, &alias.value) => {
                Some(alias.value.as_str())
            }
            _ => None,
        })
        .collect();
    let is_name =
        |it: &Expr| matches!(it, Expr::Identifier(it) if names.contains(it.value.as_str()));
    let mut others = order.iter().filter(|it| !is_name(&it.expr));
    others.any(|it| crate::postgres::walk::walk(&it.expr, &mut Any(&is_name)).is_break())
}

/// Breaks at the first expression that passes a test.
struct Any<'test>(&'test dyn Fn(&Expr) -> bool);

impl Visitor for Any<'_> {
    type Break = ();

    fn pre_visit_expr(&mut self, expression: &Expr) -> ControlFlow<()> {
        if self.0(expression) { ControlFlow::Break(()) } else { ControlFlow::Continue(()) }
    }
}

/// Whether a set operation depends on the number of duplicate rows.
fn has_all(body: &SetExpr) -> bool {
    let SetExpr::SetOperation { op, set_quantifier, left, right } = body else { return false };
    let is_all = matches!(set_quantifier, SetQuantifier::All | SetQuantifier::AllByName);
    *op != SetOperator::Union && is_all || has_all(left) || has_all(right)
}

/// The joins of a body's SELECTs, except those in brackets.
fn joins(body: &SetExpr) -> Box<dyn Iterator<Item = &Join> + '_> {
    match body {
        SetExpr::Select(select) => Box::new(select.from.iter().flat_map(|it| &it.joins)),
        SetExpr::SetOperation { left, right, .. } => Box::new(joins(left).chain(joins(right))),
        _ => Box::new(std::iter::empty()),
    }
}

/// Whether a join keeps unmatched rows of its right side, and joins on shared column names.
const fn is_outer_by_name(join: &JoinOperator) -> bool {
    matches!(
        join,
        JoinOperator::Right(JoinConstraint::Using(_) | JoinConstraint::Natural)
            | JoinOperator::RightOuter(JoinConstraint::Using(_) | JoinConstraint::Natural)
            | JoinOperator::FullOuter(JoinConstraint::Using(_) | JoinConstraint::Natural)
    )
}

const fn is_power(expression: &Expr) -> bool {
    matches!(expression, Expr::BinaryOp { op: BinaryOperator::PGExp, .. })
}

/// Applies a minus to the base of a power, because it binds more tightly.
fn negate(expression: &mut Expr) {
    if let Expr::BinaryOp { op: BinaryOperator::PGExp, left, .. } = expression {
        return negate(left);
    }
    let inner = std::mem::replace(expression, Expr::value(Value::Null));
    *expression = Expr::UnaryOp { op: UnaryOperator::Minus, expr: Box::new(inner) };
}

fn text(expression: &Expr) -> Option<&str> {
    match expression {
        Expr::Value(value) => match &value.value {
            Value::SingleQuotedString(text) => Some(text),
            _ => None,
        },
        _ => None,
    }
}

fn number(text: &str) -> Box<Expr> {
    Box::new(Expr::value(Value::Number(text.to_owned(), false)))
}

/// The maximum length of a character type, if it declares one.
const fn length(of: &DataType) -> Option<u64> {
    match of {
        DataType::Varchar(Some(CharacterLength::IntegerLength { length, .. }))
        | DataType::CharacterVarying(Some(CharacterLength::IntegerLength { length, .. })) => {
            Some(*length)
        }
        _ => None,
    }
}

/// Whether shorter texts are padded.
const fn is_padded(of: &DataType) -> bool {
    matches!(of, DataType::Char(Some(_)) | DataType::Character(Some(_)))
}

/// The type of the elements of an array.
fn element(of: &DataType) -> Option<&DataType> {
    match of {
        DataType::Array(
            ArrayElemTypeDef::SquareBracket(own, _)
            | ArrayElemTypeDef::AngleBracket(own)
            | ArrayElemTypeDef::Parenthesis(own),
        ) => Some(own),
        _ => None,
    }
}

/// Gives a type in a cast to `regtype` its name in the catalog, which has `int4` for `int`.
fn name_type(value: &mut Expr, kind: &DataType) {
    let name = match text(value).filter(|_| kind.to_string().to_lowercase().ends_with("regtype")) {
        Some("smallint") => "int2",
        Some("int" | "integer") => "int4",
        Some("bigint") => "int8",
        Some("real") => "float4",
        Some("float" | "double precision") => "float8",
        Some("decimal") => "numeric",
        Some("boolean") => "bool",
        Some("character varying") => "varchar",
        _ => return,
    };
    *value = Expr::value(Value::SingleQuotedString(name.to_owned()));
}

fn cast_to(mut value: Expr, kind: &DataType) -> Expr {
    name_type(&mut value, kind);
    let (expr, data_type) = (Box::new(value), kind.clone());
    Expr::Cast { kind: CastKind::Cast, expr, data_type, array: false, format: None }
}

/// The array that a text like `{a,"b c",NULL}` denotes; `None` if it denotes something else.
fn array(text: &str, kind: Option<&DataType>) -> Option<Expr> {
    let value = |text: Option<String>| {
        let value = Expr::value(text.map_or(Value::Null, Value::SingleQuotedString));
        kind.map_or_else(|| value.clone(), |kind| cast_to(value.clone(), kind))
    };
    let elem = elements(text)?.into_iter().map(value).collect();
    Some(Expr::Array(Array { elem, named: true }))
}

/// The values of a one-dimensional array in PostgreSQL's text form, `{a,"b, c",NULL}`; `None` for any other text.
#[must_use]
pub fn elements(text: &str) -> Option<Vec<Option<String>>> {
    let text = text.trim().strip_prefix('{')?.strip_suffix('}')?;
    if text.trim().is_empty() {
        return Some(Vec::new());
    }
    let (mut all, mut own, mut was_quoted, mut in_quotes) =
        (Vec::new(), String::new(), false, false);
    let mut letters = text.chars();
    while let Some(letter) = letters.next() {
        match letter {
            '\\' => own.push(letters.next()?),
            '"' => {
                // Around quotes there may be spaces.
                own.truncate(if was_quoted { own.len() } else { 0 });
                (in_quotes, was_quoted) = (!in_quotes, true);
            }
            _ if in_quotes => own.push(letter),
            ',' => all.push((std::mem::take(&mut own), std::mem::take(&mut was_quoted))),
            '{' | '}' => return None,
            it if was_quoted && it.is_whitespace() => {}
            _ => own.push(letter),
        }
    }
    all.push((own, was_quoted));
    let value = |(own, is_quoted): (String, bool)| {
        let own = if is_quoted { own } else { own.trim().to_owned() };
        let is_there = is_quoted || !own.is_empty();
        is_there.then(|| Some(own).filter(|it| is_quoted || !it.eq_ignore_ascii_case("null")))
    };
    all.into_iter().map(value).collect::<Option<Vec<_>>>().filter(|_| !in_quotes)
}

#[cfg(test)]
mod tests {
    use datafusion::sql::sqlparser::dialect::PostgreSqlDialect;
    use datafusion::sql::sqlparser::parser::Parser;

    use super::*;

    #[test]
    fn words_that_are_read_otherwise_are_put_otherwise() {
        for (sql, other) in [
            ("SELECT -a ^ 2 ^ b", "SELECT -a ^ 2 ^ b"),
            ("SELECT 'x' = ANY('{a, \"b,c\" , NULL}')", "SELECT 'x' IN ('a', 'b,c', NULL)"),
            ("SELECT x <> ALL(ARRAY[1, 2])", "SELECT x NOT IN (1, 2)"),
            ("SELECT x > ANY('{1}')", "SELECT x > ANY(ARRAY['1'])"),
            ("SELECT '{1,2}'::bigint[]", "SELECT ARRAY[CAST('1' AS BIGINT), CAST('2' AS BIGINT)]"),
            ("SELECT a <> ALL('{}'::text[])", "SELECT true"),
            ("SELECT a::float", "SELECT a::DOUBLE PRECISION"),
            (
                "SELECT b.a AS a, -c AS d ORDER BY a + 0, d",
                "SELECT b.a AS a, -c AS d ORDER BY a + 0, d",
            ),
        ] {
            let mut statement = Parser::parse_sql(&PostgreSqlDialect {}, sql).unwrap().remove(0);
            assert_eq!(spell(&mut statement), None, "{sql}");
            assert_eq!(statement.to_string(), other);
        }
        let mut power =
            Parser::parse_sql(&PostgreSqlDialect {}, "SELECT -a ^ 2").unwrap().remove(0);
        assert_eq!(spell(&mut power), None);
        assert!(format!("{power:?}").contains("BinaryOp { left: UnaryOp"), "{power:?}");
    }

    #[test]
    fn what_has_no_other_words_is_refused() {
        for sql in [
            "SELECT a SIMILAR TO 'b'",
            "SELECT a INTO b FROM c",
            "SELECT 1 UNION (SELECT 1 EXCEPT ALL SELECT 2)",
            "SELECT 1 INTERSECT ALL SELECT 2",
            "SELECT a = ANY('{{1,2},{3,4}}')",
            "SELECT 'a,b'::text[]",
            "SELECT * FROM a FULL JOIN b USING (c)",
            "SELECT 1 UNION SELECT d FROM a NATURAL RIGHT JOIN b",
            "SELECT (a, b) < (1, 2)",
            "SELECT (a, NULL) IS NULL",
            "SELECT a AT TIME ZONE 'Europe/London'",
            "SELECT a::char(2)",
            "SELECT -a AS a FROM b ORDER BY a + 0",
        ] {
            let mut statement = Parser::parse_sql(&PostgreSqlDialect {}, sql).unwrap().remove(0);
            assert!(spell(&mut statement).is_some(), "{sql}");
        }
    }
}
