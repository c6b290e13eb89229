//! Generates docs/functions.md from the functions that statements may call.
//!
//! `QUORATE_BLESS=1 cargo test -p quorate-query --test questions` writes it again.

use std::path::Path;

use datafusion::logical_expr::Documentation;
use query::allowed::{self, OF_CATALOG, TABLE};

const INTRODUCTION: &str = "\
# Functions

<!-- Made by QUORATE_BLESS=1 cargo test -p quorate-query --test questions; do not edit. -->

What a statement may call over released tables, answers and the catalog, on the command line, and over every wire of a server without a
PostgreSQL. Any other function is refused by name, with `Q02`. Where one is installed each user has a PostgreSQL of his own with all functions of
PostgreSQL ([serving.md](serving.md)); this list holds for whom none is left. Over people only the aggregates of
[questions.md](questions.md) are asked.

A statement is computed in a process of its own, which may take a gigabyte and a minute: a function that is asked for more
ends its statement with `F15`, and nobody else's.
";

/// The first sentence of what a function is.
fn said(documentation: Option<&Documentation>) -> String {
    let text = documentation.map_or("", |it| it.description.as_str());
    let line = text.split_whitespace().collect::<Vec<_>>().join(" ");
    line.split(". ").next().unwrap_or_default().trim_end_matches('.').replace('|', "\\|")
}

fn table(title: &str, rows: impl Iterator<Item = (String, Vec<String>, String)>) -> String {
    let mut rows: Vec<_> = rows.collect();
    rows.sort();
    let names = |name: &str, others: &[String]| {
        let all = std::iter::once(name).chain(others.iter().map(String::as_str));
        all.map(|it| format!("`{it}`")).collect::<Vec<_>>().join(", ")
    };
    let rows =
        rows.iter().map(|(name, others, what)| format!("| {} | {what} |\n", names(name, others)));
    format!("\n## {title}\n\n| function | what it is |\n|---|---|\n{}", rows.collect::<String>())
}

#[test]
fn the_page_of_functions_lists_what_may_be_called() {
    let scalar = allowed::scalar().into_iter();
    let aggregate = allowed::aggregate().into_iter();
    let window = allowed::window().into_iter();
    let page = [
        INTRODUCTION.to_owned(),
        table(
            "Of the values of a row",
            scalar.map(|it| (it.name().to_owned(), it.aliases().to_vec(), said(it.documentation()))),
        ),
        table(
            "Of many rows",
            aggregate.map(|it| (it.name().to_owned(), it.aliases().to_vec(), said(it.documentation()))),
        ),
        table(
            "Of a row and those around it, with OVER",
            window.map(|it| (it.name().to_owned(), it.aliases().to_vec(), said(it.documentation()))),
        ),
        format!("\n## In the place of a table\n\n{}.\n", listed(TABLE)),
        format!(
            "\n## Of the catalog\n\nStatements that read `pg_catalog` and `information_schema` alone, or no table, may \
             call what clients ask of a PostgreSQL:\n{}.\n",
            listed(OF_CATALOG)
        ),
    ]
    .concat();
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../docs/functions.md");
    let again = "QUORATE_BLESS=1 cargo test -p quorate-query --test questions";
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
