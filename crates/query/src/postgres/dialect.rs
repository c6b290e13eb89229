//! PostgreSQL's SQL dialect, with a limit on parser steps that fits the maximum statement length.
//!
//! The parser backtracks when a bracket turns out to start another construct. Each level of nesting doubles its work,
//! so a hundred characters could take years to parse. The parsing thread also serves other users, so it stops at the
//! limit.

use std::cell::Cell;

use datafusion::sql::sqlparser::ast::Expr;
use datafusion::sql::sqlparser::dialect::{Dialect, PostgreSqlDialect, Precedence};
use datafusion::sql::sqlparser::keywords::Keyword;
use datafusion::sql::sqlparser::parser::{Parser, ParserError};

/// The parser reads at most 40,000 expressions: more than fit in a statement, unless it backtracks repeatedly.
const STEPS: u32 = 40_000;

/// PostgreSQL's dialect, for one statement.
#[derive(Debug)]
pub struct Postgres {
    left: Cell<u32>,
}

impl Postgres {
    /// A dialect that has taken no steps yet.
    pub const fn new() -> Self {
        Self { left: Cell::new(STEPS) }
    }

    /// Whether the parser was stopped.
    pub const fn is_exhausted(&self) -> bool {
        self.left.get() == 0
    }

    /// Takes a step, if there is one left.
    fn step(&self) -> bool {
        self.left.set(self.left.get().saturating_sub(1));
        !self.is_exhausted()
    }
}

/// Delegates to PostgreSQL's dialect.
macro_rules! as_postgres {
    ($($name:ident($($value:ident: $of:ty),*) -> $result:ty;)*) => {
        $(fn $name(&self, $($value: $of),*) -> $result { PostgreSqlDialect {}.$name($($value),*) })*
    };
}

impl Dialect for Postgres {
    fn dialect(&self) -> std::any::TypeId {
        std::any::TypeId::of::<PostgreSqlDialect>()
    }

    /// Every expression begins here. The recursion limit is the only error on which the parser does not backtrack.
    fn parse_prefix(&self, _: &mut Parser<'_>) -> Option<Result<Expr, ParserError>> {
        (!self.step()).then_some(Err(ParserError::RecursionLimitExceeded))
    }

    /// A query without an expression also counts as a step: once the steps are used up, it needs an expression.
    fn supports_empty_projections(&self) -> bool {
        self.step()
    }

    /// `f(a => 1)` is accepted, `f('a' => 1)` is not: to recognise it, each argument would be parsed twice.
    fn supports_named_fn_args_with_expr_name(&self) -> bool {
        false
    }

    as_postgres! {
        identifier_quote_style(identifier: &str) -> Option<char>;
        is_delimited_identifier_start(letter: char) -> bool;
        is_identifier_start(letter: char) -> bool;
        is_identifier_part(letter: char) -> bool;
        is_custom_operator_part(letter: char) -> bool;
        is_reserved_for_identifier(word: Keyword) -> bool;
        get_next_precedence(parser: &Parser<'_>) -> Option<Result<u8, ParserError>>;
        prec_value(of: Precedence) -> u8;
        supports_unicode_string_literal() -> bool;
        supports_filter_during_aggregation() -> bool;
        supports_group_by_expr() -> bool;
        allow_extract_custom() -> bool;
        allow_extract_single_quotes() -> bool;
        supports_create_index_with_clause() -> bool;
        supports_explain_with_utility_options() -> bool;
        supports_listen_notify() -> bool;
        supports_factorial_operator() -> bool;
        supports_bitwise_shift_operators() -> bool;
        supports_comment_on() -> bool;
        supports_load_extension() -> bool;
        supports_named_fn_args_with_colon_operator() -> bool;
        supports_nested_comments() -> bool;
        supports_string_escape_constant() -> bool;
        supports_numeric_literal_underscores() -> bool;
        supports_array_typedef_with_brackets() -> bool;
        supports_geometric_types() -> bool;
        supports_set_names() -> bool;
        supports_alter_column_type_using() -> bool;
        supports_notnull_operator() -> bool;
        supports_interval_options() -> bool;
        supports_insert_table_alias() -> bool;
        supports_create_table_like_parenthesized() -> bool;
        supports_select_wildcard_with_alias() -> bool;
        supports_comma_separated_trim() -> bool;
        supports_xml_expressions() -> bool;
        supports_comment_optimizer_hint() -> bool;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::parse::statement::read;

    /// Nests `each` in itself this many times, at the position of `#`.
    fn nested(each: &str, times: usize) -> String {
        (0..times).fold("1".to_owned(), |inner, _| each.replace('#', &inner))
    }

    #[test]
    fn what_would_be_read_again_and_again_is_refused() {
        // The server's threads have the same stack size.
        let serving = std::thread::Builder::new().stack_size(64 << 20);
        serving.spawn(check_nested).unwrap().join().unwrap();
    }

    fn check_nested() {
        for (each, times, is_read) in [
            ("replace(#, 'a', 'b')", 12, true),
            ("replace(#, 'a', 'b')", 13, false),
            ("coalesce(#, 1)", 12, true),
            ("(# + 1)", 45, true),
            ("position(#)", 13, false),
            ("(SELECT 1 FROM ((SELECT # FROM c) CROSS JOIN b))", 16, false),
            ("(SELECT 1 FROM ((SELECT FROM c WHERE #) CROSS JOIN b))", 16, false),
        ] {
            let told = read(&format!("SELECT {}", nested(each, times))).err();
            let code = told.as_ref().map(|it| it.code().as_str());
            assert_eq!(code, (!is_read).then_some("Q15"), "{each}: {told:?}");
            read(&format!("SELECT {}", nested(each, 6))).unwrap();
        }
    }

    #[test]
    fn a_statement_is_read_as_postgresql_has_it() {
        for sql in [
            "SELECT a::text, b->>'c', d @> e, U&'x', E'\\n', 1_000, $1 FROM \"T\" AS t",
            "SELECT EXISTS (SELECT FROM pg_class WHERE a ~ 'b' AND c NOTNULL)",
            "SELECT extract('year' FROM a), trim(a, 'b'), interval '1 day', b COLLATE \"C\", a[1]",
            "SELECT count(*) FILTER (WHERE a) FROM b GROUP BY ROLLUP (c), 2 ORDER BY 1 DESC NULLS LAST",
            "SET NAMES 'utf8'",
            "EXPLAIN (FORMAT json) SELECT 1",
            "COPY (SELECT 1) TO STDOUT WITH (FORMAT csv, HEADER)",
            "SELECT make_interval(days => 10), a IS NOT DISTINCT FROM b, 2 ^ 3, |/ 4, @ -5 /* /* */ */",
        ] {
            let own = Parser::parse_sql(&Postgres::new(), sql).unwrap();
            let known = Parser::parse_sql(&PostgreSqlDialect {}, sql).unwrap();
            assert_eq!(own[0].to_string(), known[0].to_string());
        }
    }
}
