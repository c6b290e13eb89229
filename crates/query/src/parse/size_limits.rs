//! Size limits for statements, checked before parsing and before planning.
//!
//! The planner expands a common table expression at every reference. This module only adds up its size there, so a
//! chain of tables that double each time is refused after one walk over the statement as written.

use std::collections::BTreeMap;
use std::ops::ControlFlow;

use datafusion::sql::sqlparser::ast::{Expr, ObjectName, Query, Select, Statement, Visitor};
use datafusion::sql::sqlparser::dialect::PostgreSqlDialect;
use datafusion::sql::sqlparser::keywords::Keyword;
use datafusion::sql::sqlparser::tokenizer::{Token, Tokenizer};

use crate::error::Result;
use crate::refusal::rule::size::too_much;

/// 64 KB: the maximum length of a statement.
pub const LONGEST: usize = 65_536;

/// The maximum number of parameters: no more fit in a statement, but a placeholder can claim any number.
const PARAMETERS: u64 = 10_000;

/// The maximum number of operators and keywords: each may deepen the tree by a level, and a thread's stack is limited.
const OPERATORS: usize = 4_000;

/// The maximum nesting depth of expressions and queries.
const DEPTH: usize = 1_000;

/// The maximum number of expressions; those of a common table count at every reference.
const EXPRESSIONS: u64 = 20_000;

/// The maximum number of tables in joins, unions and subqueries; those of a common table count at every reference.
const TABLES: u64 = 100;

/// The maximum nesting depth of function calls: some parsers backtrack at each level, which doubles the time.
const CALLS: usize = 12;

/// The maximum number of parts in a dotted name: a catalog, a schema, a table, a column, and its fields.
const PARTS: usize = 8;

/// Statements in one text.
const STATEMENTS: usize = 2_000;

/// The maximum number of comma-separated values and columns.
const LISTED: usize = 10_000;

/// Keywords before a bracket that are not function calls.
const NO_CALLS: [Keyword; 20] = [
    Keyword::IN,
    Keyword::AND,
    Keyword::OR,
    Keyword::NOT,
    Keyword::AS,
    Keyword::FROM,
    Keyword::JOIN,
    Keyword::ON,
    Keyword::WHERE,
    Keyword::SELECT,
    Keyword::VALUES,
    Keyword::BY,
    Keyword::UNION,
    Keyword::ALL,
    Keyword::THEN,
    Keyword::ELSE,
    Keyword::WHEN,
    Keyword::USING,
    Keyword::HAVING,
    Keyword::EXISTS,
];

/// Keywords that repeat without nesting.
const FLAT: [Keyword; 9] = [
    Keyword::NoKeyword,
    Keyword::CASE,
    Keyword::WHEN,
    Keyword::THEN,
    Keyword::ELSE,
    Keyword::END,
    Keyword::AS,
    Keyword::NULL,
    Keyword::CAST,
];

/// Refuses a text that is too long to be read.
///
/// # Errors
/// `Q15`.
pub fn check_length(sql: &str) -> Result<()> {
    if sql.len() > LONGEST { Err(too_much("bytes", LONGEST)) } else { Ok(()) }
}

/// Refuses a text that is too long, claims too many parameters, or could nest deeper than a thread's stack allows.
///
/// # Errors
/// `Q15`.
pub fn check_text(sql: &str) -> Result<()> {
    check_length(sql)?;
    // The parser reports invalid SQL with its own message.
    let Ok(tokens) = Tokenizer::new(&PostgreSqlDialect {}, sql).tokenize() else { return Ok(()) };
    if tokens.iter().filter(|it| is_operator(it)).count() > OPERATORS {
        return Err(too_much("operators", OPERATORS));
    }
    if tokens.iter().any(claims_too_many) {
        return Err(too_much("parameters", PARAMETERS));
    }
    for (token, most, what) in
        [(Token::SemiColon, STATEMENTS, "statements"), (Token::Comma, LISTED, "values and columns")]
    {
        if tokens.iter().filter(|it| **it == token).count() > most {
            return Err(too_much(what, most));
        }
    }
    check_names(&tokens)
}

/// Refuses unreasonably deep function calls, and names with unreasonably many parts.
fn check_names(tokens: &[Token]) -> Result<()> {
    let (mut open, mut calls, mut points) = (Vec::new(), 0_usize, 0_usize);
    let mut before: Option<&Token> = None;
    for token in tokens.iter().filter(|it| !matches!(it, Token::Whitespace(_))) {
        match token {
            Token::LParen => {
                let is_call =
                    matches!(before, Some(Token::Word(word)) if !NO_CALLS.contains(&word.keyword));
                calls += usize::from(is_call);
                open.push(is_call);
            }
            Token::RParen => calls -= usize::from(open.pop().unwrap_or_default()),
            Token::Period => points += 1,
            Token::Word(_) if before == Some(&Token::Period) => {}
            _ => points = 0,
        }
        if calls > CALLS {
            return Err(too_much("nested functions", CALLS));
        }
        if points >= PARTS {
            return Err(too_much("parts in a name", PARTS));
        }
        before = Some(token);
    }
    Ok(())
}

/// Whether a token is a parameter with a number above the limit.
fn claims_too_many(token: &Token) -> bool {
    let Token::Placeholder(name) = token else { return false };
    let number = name.trim_start_matches('$');
    let is_number = !number.is_empty() && number.bytes().all(|it| it.is_ascii_digit());
    is_number && number.parse::<u64>().ok().is_none_or(|it| it > PARAMETERS)
}

/// Whether a token may nest its neighbours one level deeper; the parser counts brackets itself.
fn is_operator(token: &Token) -> bool {
    match token {
        Token::Word(word) => !FLAT.contains(&word.keyword),
        Token::Whitespace(_)
        | Token::Number(..)
        | Token::Char(_)
        | Token::SingleQuotedString(_)
        | Token::DoubleQuotedString(_)
        | Token::DollarQuotedString(_)
        | Token::EscapedStringLiteral(_)
        | Token::NationalStringLiteral(_)
        | Token::UnicodeStringLiteral(_)
        | Token::HexStringLiteral(_)
        | Token::Placeholder(_)
        | Token::Comma
        | Token::Period
        | Token::SemiColon
        | Token::LParen
        | Token::RParen
        | Token::LBracket
        | Token::RBracket
        | Token::EOF => false,
        _ => true,
    }
}

/// Refuses a statement that is too deep or too large to be planned.
///
/// # Errors
/// `Q15`.
pub fn check(statement: &Statement) -> Result<()> {
    let mut measure = Measure::default();
    match crate::postgres::walk::walk(statement, &mut measure) {
        ControlFlow::Break(Above::Depth) => Err(too_much("nested expressions", DEPTH)),
        ControlFlow::Break(Above::Expressions) => Err(too_much("expressions", EXPRESSIONS)),
        ControlFlow::Break(Above::Tables) => Err(too_much("tables", TABLES)),
        ControlFlow::Continue(()) => Ok(()),
    }
}

/// The limit that a statement exceeds.
enum Above {
    Depth,
    Expressions,
    Tables,
}

#[derive(Clone, Copy, Default)]
struct Size {
    expressions: u64,
    tables: u64,
}

/// A query, and the common tables that it gives names to.
#[derive(Default)]
struct Scope {
    own: Size,
    /// The name of each nested query, by its address.
    names: BTreeMap<*const Query, String>,
    sizes: BTreeMap<String, Size>,
}

#[derive(Default)]
struct Measure {
    depth: usize,
    scopes: Vec<Scope>,
}

impl Measure {
    fn deeper(&mut self) -> ControlFlow<Above> {
        self.depth += 1;
        if self.depth > DEPTH {
            ControlFlow::Break(Above::Depth)
        } else {
            ControlFlow::Continue(())
        }
    }

    fn add(&mut self, more: Size) -> ControlFlow<Above> {
        let Some(scope) = self.scopes.last_mut() else { return ControlFlow::Continue(()) };
        scope.own.expressions = scope.own.expressions.saturating_add(more.expressions);
        scope.own.tables = scope.own.tables.saturating_add(more.tables);
        if scope.own.tables > TABLES {
            return ControlFlow::Break(Above::Tables);
        }
        if scope.own.expressions > EXPRESSIONS {
            return ControlFlow::Break(Above::Expressions);
        }
        ControlFlow::Continue(())
    }
}

impl Visitor for Measure {
    type Break = Above;

    fn pre_visit_query(&mut self, query: &Query) -> ControlFlow<Above> {
        let given = query.with.iter().flat_map(|it| &it.cte_tables);
        let name = |it: &str| it.to_ascii_lowercase();
        let names = given.map(|it| (std::ptr::from_ref(&*it.query), name(&it.alias.name.value)));
        self.scopes.push(Scope { names: names.collect(), ..Scope::default() });
        self.deeper()
    }

    fn post_visit_query(&mut self, query: &Query) -> ControlFlow<Above> {
        self.depth = self.depth.saturating_sub(1);
        let Some(done) = self.scopes.pop() else { return ControlFlow::Continue(()) };
        if let Some(outer) = self.scopes.last_mut()
            && let Some(name) = outer.names.remove(&std::ptr::from_ref(query))
        {
            // It counts where it is referenced.
            outer.sizes.insert(name, done.own);
            return ControlFlow::Continue(());
        }
        self.add(done.own)
    }

    fn pre_visit_select(&mut self, select: &Select) -> ControlFlow<Above> {
        let columns = u64::try_from(select.projection.len()).unwrap_or(u64::MAX);
        self.add(Size { expressions: columns, tables: 0 })
    }

    fn pre_visit_relation(&mut self, relation: &ObjectName) -> ControlFlow<Above> {
        let name = match relation.0.as_slice() {
            [name] => name.as_ident().map(|it| it.value.to_ascii_lowercase()),
            _ => None,
        };
        let mut scopes = self.scopes.iter().rev();
        let known = name.and_then(|name| scopes.find_map(|it| it.sizes.get(&name)));
        let known = known.copied().unwrap_or_default();
        // An unknown name counts as one table, and so does a common table that reads none.
        self.add(Size { expressions: known.expressions, tables: known.tables.max(1) })
    }

    fn pre_visit_expr(&mut self, _: &Expr) -> ControlFlow<Above> {
        self.deeper()?;
        self.add(Size { expressions: 1, tables: 0 })
    }

    fn post_visit_expr(&mut self, _: &Expr) -> ControlFlow<Above> {
        self.depth = self.depth.saturating_sub(1);
        ControlFlow::Continue(())
    }
}

#[cfg(test)]
mod tests {
    use super::super::statement::read;
    use super::check_text;

    fn refused(sql: &str) -> Option<String> {
        read(sql)
            .err()
            .map(|it| format!("{} {}", it.code().as_str(), it.to_json()["error"]["what"]))
    }

    #[test]
    fn what_would_take_long_to_plan_is_refused_and_no_more() {
        let many = |word: &str, times: usize| vec![word; times].join(" + ");
        let chain = |each: &str, times: usize| {
            let tables = (1..times).map(|at| {
                let before = at - 1;
                format!(", t{at} AS ({})", each.replace('#', &format!("t{before}")))
            });
            let tables = tables.collect::<String>();
            format!("WITH t0 AS (SELECT 1 AS n){tables} SELECT * FROM t{}", times - 1)
        };
        for (sql, what) in [
            (format!("SELECT '{}'", "x".repeat(70_000)), "bytes"),
            (format!("SELECT {}", many("1", 16_000)), "operators"),
            (format!("SELECT {}", many("1", 2_000)), "nested expressions"),
            (format!("SELECT a{}", " IS NULL".repeat(1_900)), "nested expressions"),
            (chain("SELECT a.n FROM # a, # b", 20), "tables"),
            (chain("SELECT # .n + # .n AS n FROM #", 20).replace(" .", "."), ""),
            (chain("SELECT n FROM # UNION ALL SELECT n FROM #", 20), "tables"),
            (chain("SELECT n FROM # WHERE n IN (SELECT n FROM #)", 20), "tables"),
            (format!("SELECT 1 FROM {}", vec!["t"; 101].join(", ")), "tables"),
            (format!("SELECT 1 FROM {}", vec!["t"; 100].join(", ")), ""),
            (format!("SELECT 1 WHERE a IN ({})", vec!["1"; 9_000].join(",")), ""),
            (
                format!("SELECT 1 WHERE a IN ({})", vec!["1"; 15_000].join(",")),
                "values and columns",
            ),
            (format!("SELECT {}", vec!["a"; 30_000].join(".")), "parts in a name"),
            (format!("SELECT {}", ["a"; 8].join(".")), ""),
            (format!("SELECT {}1{}", "abs(".repeat(13), ")".repeat(13)), "nested functions"),
            (format!("SELECT {}1{}", "abs(".repeat(12), ")".repeat(12)), ""),
            // Found by the fuzzer: brackets that never close, each read twice.
            (format!("SELECT {}", "CAST(overlay(".repeat(7)), "nested functions"),
            ("SELECT 1;".repeat(2_500), "statements"),
            (format!("SELECT {}", many("1", 900)), ""),
            (format!("SELECT CASE {} END", "WHEN a = 1 THEN 2 ".repeat(3_000)), ""),
        ] {
            let found = refused(&sql);
            let start = &sql[..sql.len().min(60)];
            if what.is_empty() {
                assert_eq!(found, None, "{start}");
            } else {
                let expected = format!("Q15 \"the statement has too many {what}\"");
                assert_eq!(found, Some(expected), "{start}");
            }
        }
    }

    #[test]
    fn a_statement_claims_no_more_parameters_than_it_has_room_for() {
        for few in [
            "SELECT $1",
            "SELECT $10000, '$99999999999'",
            "SELECT '$99999999999",
            "SELECT $$99999999$$",
        ] {
            check_text(few).unwrap();
        }
        for many in ["SELECT $10001", "SELECT $4000000000", "SELECT $99999999999999999999999"] {
            let told = check_text(many).unwrap_err();
            assert!(told.code() == "Q15" && told.to_string().contains("10000"), "{told}");
        }
    }

    /// A name is visible only in the scope of its query.
    #[test]
    fn common_tables_count_where_they_are_named() {
        let nine = ["t"; 9].join(", ");
        let inner = format!("(WITH t AS (SELECT 1 FROM {nine}) SELECT 1 FROM {nine}) a");
        assert_eq!(refused(&format!("SELECT 1 FROM {inner}")), None);
        let twice = format!("WITH t AS (SELECT 1 FROM {nine}) SELECT 1 FROM {inner}");
        assert!(refused(&twice).is_some());
    }
}
