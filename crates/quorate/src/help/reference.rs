//! Test only: `docs/commands.md` is generated from the help of the commands.

#![cfg(feature = "cluster")]

use std::fmt::Write;
use std::path::Path;

use clap::{Arg, Command};

use super::{groups, with_examples};

const AGAIN: &str = "QUORATE_BLESS=1 cargo xtask test --in quorate/quorate help::";

const INTRODUCTION: &str = "\
This page has what `quorate help COMMAND` prints. [The tutorial](tutorial.md) shows the main commands at work.

Commands work on the data folder that you are in; `--config DIR/quorate.toml` names another. With `--json`, the result is
JSON whose keys [stay in later versions](compatibility.md). Notes and [errors](errors.md) go to standard error.";

fn page() -> String {
    let mut program = with_examples().disable_help_subcommand(true);
    program.build();
    let mut page = format!(
        "# Commands\n\n<!-- generated: {AGAIN} -->\n\n{INTRODUCTION}\n\n| for | commands |\n|---|---|\n"
    );
    for (heading, commands) in groups(&program) {
        let link = |it: &&Command| format!("[{0}](#quorate-{0})", it.get_name());
        let links: Vec<_> = commands.iter().map(link).collect();
        writeln!(page, "| {heading} | {} |", links.join(", ")).unwrap();
    }
    for (heading, commands) in groups(&program) {
        writeln!(page, "\n## {heading}").unwrap();
        page.extend(commands.into_iter().map(|command| section(command, "###")));
    }
    page
}

fn section(command: &Command, level: &str) -> String {
    let about = command.get_long_about().or(command.get_about()).unwrap().to_string();
    let name = command.get_bin_name().unwrap();
    let mut text = format!("\n{level} {name}\n\n{}.\n", about.trim_end_matches('.'));
    // A command that only holds others leaves usage and examples to them.
    if !command.is_subcommand_required_set() {
        let after = command.get_after_help().map_or_default(|it| format!("\n\n{it}"));
        writeln!(text, "\n```text\n{}{after}\n```", command.clone().render_usage()).unwrap();
    }
    let is_own = |it: &&Arg| {
        !it.is_hide_set() && !["config", "json", "help"].contains(&it.get_id().as_str())
    };
    let rows: String = command.get_arguments().filter(is_own).map(row).collect();
    if !rows.is_empty() {
        write!(text, "\n| argument | meaning |\n|---|---|\n{rows}").unwrap();
    }
    let inner = command.get_subcommands().filter(|it| !it.is_hide_set());
    text.extend(inner.map(|it| section(it, "####")));
    text
}

fn row(argument: &Arg) -> String {
    let help = argument.get_long_help().or(argument.get_help());
    let mut sentences: Vec<String> = help.iter().map(ToString::to_string).collect();
    if argument.get_action().takes_values() {
        sentences.extend(argument.get_possible_values().iter().map(|value| {
            let help = value.get_help().map_or_default(|it| format!(": {it}"));
            format!("`{}`{help}", value.get_name())
        }));
        let defaults = argument.get_default_values().iter().map(|it| it.to_string_lossy());
        let default = defaults.collect::<Vec<_>>().join(",");
        if !default.is_empty() {
            sentences.push(format!("Default: `{default}`"));
        }
    }
    format!(
        "| `{argument}` | {} |\n",
        sentences.join("<br>").replace('\n', " ").replace('|', r"\|")
    )
}

#[test]
fn the_page_of_commands_is_what_the_help_says() {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../docs/commands.md");
    if std::env::var_os("QUORATE_BLESS").is_some() {
        std::fs::write(&path, page()).unwrap();
    }
    let is_current = std::fs::read_to_string(&path).is_ok_and(|held| held == page());
    assert!(is_current, "docs/commands.md is out of date; run  {AGAIN}");
}
