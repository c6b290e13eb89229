//! Statements, as far as the server's shared process reads them: their size, their syntax, their questions, the commands
//! of a session, bound parameters, and every rewriting of their text or tree before they are planned.

#![no_main]

// The readers name the crates of errors, of statements and of public facts.
extern crate self as error;
extern crate self as query;
extern crate self as reference;

use std::sync::Arc;

use arrow::datatypes::{DataType, Field, Schema};
use datafusion::common::ScalarValue;
use datafusion::sql::sqlparser::ast::Statement;
use datafusion::sql::sqlparser::dialect::PostgreSqlDialect;
use datafusion::sql::sqlparser::parser::Parser;
use datafusion::sql::sqlparser::tokenizer::{Token, Tokenizer};
use libfuzzer_sys::fuzz_target;
use serde_json::value::RawValue;

/// What the readers say, without the words of the product.
#[derive(Debug)]
pub struct Error;

/// The codes that the readers name.
pub enum Code {
    I68,
    Q02,
}

impl Error {
    pub fn policy(_code: Code, _what: String) -> Self {
        Self
    }

    pub fn input(_code: Code, _what: String) -> Self {
        Self
    }

    pub fn allowed(self, _allowed: &str) -> Self {
        self
    }

    pub fn remedy(self, _remedy: &str) -> Self {
        self
    }
}

/// The levels of postcodes, which need no other names.
#[derive(Default)]
pub struct Levels {}

impl Levels {
    pub fn plain<'text>(&self, name: &'text str) -> std::borrow::Cow<'text, str> {
        name.into()
    }
}

pub type Result<T> = std::result::Result<T, Error>;

#[path = "../../crates/query/src/postgres"]
mod postgres {
    pub mod column_names;
    pub mod dialect;
    pub mod differing_syntax;
    pub mod patterns;
    pub mod walk;
}

#[path = "../../crates/query/src/parse"]
mod parse {
    pub mod district_alias;
    pub mod percentiles;
    pub mod size_limits;
    pub mod table_names;
    pub mod tokens;

    pub mod statement {
        pub fn is_person(name: &str) -> bool {
            name == "subscriber_id"
        }
    }
}

#[path = "../../crates/query/src/split"]
mod split {
    pub mod around;
    mod interval_bounds;
    pub mod order;
    mod outer_days;
    mod selects;
    pub mod statements;
    pub mod time_labels;

    pub use crate::parse::tokens::pieces;
}

#[path = "../../crates/server/src/literal.rs"]
mod literal;

#[path = "../../crates/server/src/postgres"]
mod wire {
    pub mod statement;

    /// Stands in for the options of COPY, whose file also writes rows.
    mod copy {
        #[derive(Clone, Debug, Default, PartialEq)]
        pub struct Layout {
            pub kind: Kind,
            pub header: bool,
            pub delimiter: Option<char>,
            pub null: Option<String>,
            pub quote: Option<char>,
            pub escape: Option<char>,
        }

        #[derive(Clone, Copy, Debug, Default, PartialEq)]
        pub enum Kind {
            #[default]
            Text,
            Csv,
            Binary,
        }
    }

    mod session {
        pub fn is_setting(name: &str) -> bool {
            name == "timezone"
        }
    }

    mod wrong {
        pub enum Wrong {
            Syntax(String),
            Unsupported(String),
        }
    }
}

mod plan {
    pub mod catalog {
        pub fn may_be_table(name: &str) -> bool {
            crate::schema::view::named(name).is_some()
        }

        pub fn text_columns(
            _table: &crate::parse::table_names::TableName,
        ) -> &'static [&'static str] {
            &["period", "day"]
        }
    }
}

mod refusal {
    pub mod rule {
        pub mod size {
            pub fn too_much(_what: &str, _most: impl std::fmt::Display) -> crate::Error {
                crate::Error
            }
        }
    }
}

#[path = "../../crates/query/src/schema"]
mod schema {
    pub mod time_texts;

    pub mod dates {
        pub fn date_part_of(text: &str) -> Option<&str> {
            text.get(.."2026-10-05".len())
        }
    }

    pub mod table_description {
        pub const ESTIMATES: &str = "estimates";
        pub const FIGURES: &str = "figures";
    }

    /// Names of the views of people, without the lists that their values come from.
    pub mod view {
        pub struct Named<T: 'static> {
            pub name: &'static str,
            pub columns: T,
        }

        type Columns = &'static [Named<()>];

        const fn column(name: &'static str) -> Named<()> {
            Named { name, columns: () }
        }

        const ID: Named<()> = column("subscriber_id");
        pub const ALL: [Named<Columns>; 3] = [
            Named { name: "subscriber", columns: &[ID, column("gender"), column("age_band")] },
            Named {
                name: "visit",
                columns: &[ID, column("site"), column("hour"), column("minutes")],
            },
            Named { name: "presence", columns: &[ID, column("area"), column("hour")] },
        ];

        pub fn named(name: &str) -> Option<&'static Named<Columns>> {
            ALL.iter().find(|view| view.name == name)
        }
    }
}

pub use parse::size_limits::check_length;
use parse::{district_alias, percentiles, size_limits};
use postgres::{column_names, dialect, differing_syntax, patterns};
use split::{around, order, statements, time_labels};

fuzz_target!(|data: &[u8]| {
    let Ok(sql) = std::str::from_utf8(data) else { return };
    cut_out_questions(sql);
    rewrite_text(sql);
    bind_parameters(sql);
    as_parameter(sql);
    drop(wire::statement::command(sql));
    for mut statement in read(sql).unwrap_or_default() {
        if matches!(statement, Statement::Query(_)) {
            column_names::name_all(&mut statement);
            patterns::rewrite(&mut statement);
            percentiles::rewrite(&mut statement);
        }
        // It is written down again for whoever plans it.
        drop(statement.to_string());
    }
});

/// Stands in for `read` of `parse/statement.rs`, which needs DataFusion's planner: the same steps in the same order.
pub fn read(sql: &str) -> Result<Vec<Statement>> {
    size_limits::check_text(sql)?;
    let dialect = dialect::Postgres::new();
    let parser = Parser::new(&dialect).with_recursion_limit(100).try_with_sql(sql);
    let parsed = parser.and_then(|mut parser| parser.parse_statements());
    let mut statements = parsed.ok().filter(|_| !dialect.is_exhausted()).ok_or(Error)?;
    statements.iter().try_for_each(size_limits::check)?;
    let unsupported = statements.iter_mut().find_map(differing_syntax::spell);
    if unsupported.is_some() { Err(Error) } else { Ok(statements) }
}

fn cut_out_questions(sql: &str) {
    drop(statements::question_in(sql));
    for statement in statements::statements(sql).unwrap_or_default() {
        assert!(sql.contains(&statement));
    }
    for has_intervals in [false, true] {
        let Some(around) = around::Around::of(sql, has_intervals, &Levels {}) else { continue };
        let answers = vec!["SELECT 1".to_owned(); around.questions.len()];
        // What PostgreSQL is given is written of what was asked, and not many times as long.
        assert!(around.with(&answers).len() <= 1_000 + 40 * sql.len());
    }
}

fn rewrite_text(sql: &str) {
    drop(time_labels::with_time_labels(sql));
    if let Some(sorted) = order::with_hidden_last(sql) {
        assert_eq!(order::with_hidden_last(&sorted), None, "an order was left out");
    }
    let columns_of = |table: &str| {
        let place = || Field::new("present_in", DataType::Utf8, true);
        (table == "visitors").then(|| Arc::new(Schema::new(vec![place()])))
    };
    drop(district_alias::with_districts(sql, &["district".to_owned()], &columns_of));
}

fn bind_parameters(sql: &str) {
    if sql.contains(['$', '?']) {
        let numbered = literal::numbered(sql);
        drop(literal::typed(&numbered, &|_| Some("bigint")));
        drop(literal::written_into(&numbered, &[ScalarValue::from(-1), ScalarValue::from("a'b")]));
    }
}

/// The input as the value of a parameter: a list as PostgreSQL writes it, JSON, or a text.
fn as_parameter(value: &str) {
    drop(differing_syntax::elements(value));
    if let Ok(json) = serde_json::from_str::<Box<RawValue>>(value) {
        drop(literal::written_into("SELECT $1", &[json]));
    }
    let Ok(sql) = literal::written_into("$1", &[ScalarValue::from(value)]) else { return };
    let mut tokens = Tokenizer::new(&PostgreSqlDialect {}, &sql).tokenize().unwrap_or_default();
    tokens.retain(|token| !matches!(token, Token::Whitespace(_)));
    assert_eq!(tokens, [Token::SingleQuotedString(value.to_owned())], "a value became SQL");
}
