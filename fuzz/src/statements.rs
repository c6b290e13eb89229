//! Statements, as far as they are read by who serves others too: up to their size, to the parser, and to what of them is a
//! question.

#![no_main]

// The readers name the crates of errors and of public facts.
extern crate self as error;
extern crate self as reference;

use datafusion::sql::sqlparser::parser::Parser;
use libfuzzer_sys::fuzz_target;

/// What the readers say, without the words of the product.
#[derive(Debug)]
pub struct Error;

/// The codes that the readers name.
pub enum Code {
    Q02,
}

impl Error {
    pub fn policy(_code: Code, _what: String) -> Self {
        Self
    }
}

/// The levels of postcodes, which need no other names.
#[derive(Default)]
pub struct Levels;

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
    pub mod walk;
}

#[path = "../../crates/query/src/parse"]
mod parse {
    pub mod size_limits;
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

mod schema {
    /// Names of the views of people, without the lists that their values come from.
    pub mod view {
        pub struct Named<T: 'static> {
            pub name: &'static str,
            pub columns: T,
        }

        type Columns = &'static [Named<()>];

        const fn named(name: &'static str) -> Named<()> {
            Named { name, columns: () }
        }

        const ID: Named<()> = named("subscriber_id");
        pub const ALL: [Named<Columns>; 3] = [
            Named { name: "subscriber", columns: &[ID, named("gender"), named("age_band")] },
            Named { name: "visit", columns: &[ID, named("site"), named("hour"), named("minutes")] },
            Named { name: "presence", columns: &[ID, named("area"), named("hour")] },
        ];
    }
}

use parse::size_limits;
use postgres::dialect;
use split::around;

fuzz_target!(|data: &[u8]| {
    let Ok(sql) = std::str::from_utf8(data) else { return };
    // With intervals behind its numbers, and without.
    for around in [false, true].into_iter().filter_map(|it| around::Around::of(sql, it, &Levels)) {
        let answers = vec!["SELECT 1".to_owned(); around.questions.len()];
        // What PostgreSQL is given is written of what was asked, and not many times as long.
        assert!(around.with(&answers).len() <= 1_000 + 40 * sql.len());
    }
    if size_limits::check_text(sql).is_err() {
        return;
    }
    let dialect = dialect::Postgres::new();
    let parser = Parser::new(&dialect).with_recursion_limit(100).try_with_sql(sql);
    let Ok(statements) = parser.and_then(|mut it| it.parse_statements()) else { return };
    if statements.iter().all(|it| size_limits::check(it).is_ok()) && !dialect.is_exhausted() {
        // It is written down again for whoever plans it.
        drop(statements.iter().map(ToString::to_string).collect::<Vec<_>>());
    }
});
