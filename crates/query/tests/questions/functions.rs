//! Generates docs/functions.md from the functions that statements may call.
//!
//! `QUORATE_BLESS=1 cargo xtask test --in query/questions` writes it again.

use std::path::Path;

use query::allowed::{self, OF_CATALOG, TABLE};

const INTRODUCTION: &str = "\
# Functions

<!-- Made by QUORATE_BLESS=1 cargo xtask test --in query/questions; do not edit. -->

Quorate's own functions are `lo`, `hi`, `dp_cost`, `dp_budget`, and `to_char` of a date.
Any other function that is not listed here is refused with `Q02`. The list holds for released tables, answers and the catalog, on the command line and
on every protocol. A user who has a PostgreSQL of their own ([serving.md](serving.md)) has all its functions instead. Views of people have
only the aggregates of [questions.md](questions.md).

The functions are those of [Apache DataFusion](https://datafusion.apache.org/user-guide/sql/), which describes them; a slash separates the names of one function.
A statement runs in its own process, with a gigabyte and a minute; one that needs more ends with `F15`, and no other does.
";

/// A section that names functions, each with its aliases.
fn section<'all>(title: &str, all: impl Iterator<Item = (&'all str, &'all [String])>) -> String {
    let mut all: Vec<_> = all.collect();
    all.sort_unstable();
    let names = all.iter().map(|it| [&[it.0.to_owned()][..], it.1].concat().join("`/`"));
    let names: Vec<String> = names.collect();
    format!("\n## {title}\n\n{}.\n", listed(&names.iter().map(String::as_str).collect::<Vec<_>>()))
}

#[test]
fn the_page_of_functions_lists_what_may_be_called() {
    let page = [
        INTRODUCTION.to_owned(),
        section("Scalar functions", allowed::scalar().iter().map(|it| (it.name(), it.aliases()))),
        section("Aggregates", allowed::aggregate().iter().map(|it| (it.name(), it.aliases()))),
        section("Window functions", allowed::window().iter().map(|it| (it.name(), it.aliases()))),
        format!("\n## Table functions\n\n{}.\n", listed(TABLE)),
        format!(
            "\n## Catalog functions\n\nStatements that read `pg_catalog` and `information_schema` alone, or no table, may \
             call what clients ask of a PostgreSQL:\n{}.\n",
            listed(OF_CATALOG)
        ),
    ]
    .concat();
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../docs/functions.md");
    let again = "QUORATE_BLESS=1 cargo xtask test --in query/questions";
    if std::env::var_os("QUORATE_BLESS").is_some() {
        std::fs::write(&path, &page).unwrap();
    }
    let held = std::fs::read_to_string(&path).unwrap_or_default();
    assert!(held == page, "docs/functions.md is not what may be called; run  {again}");
}

/// Names in lines of a readable length.
fn listed(names: &[&str]) -> String {
    let mut lines = vec![String::new()];
    for (at, name) in names.iter().enumerate() {
        let end = if at + 1 < names.len() { ", " } else { "" };
        let word = format!("`{name}`{end}");
        if let Some(line) = lines.last_mut().filter(|it| it.len() + word.len() < 110) {
            line.push_str(&word);
        } else {
            lines.push(word);
        }
    }
    lines.iter().map(|it| it.trim_end()).collect::<Vec<_>>().join("\n")
}
