//! The command line of the rehearsal, which `cargo xtask rehearsal` starts.

#![expect(clippy::print_stdout, clippy::print_stderr, reason = "it prints its findings")]

use std::fs;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::Parser;
use rehearsal::{Geography, Result, Scoreboard, Settings, rehearse, rehearse_months, render};

/// Takes a built quorate through an operator's life, and prints one scoreboard.
#[derive(Parser)]
struct Arguments {
    /// The program.
    program: PathBuf,
    /// The geographies, each of which gets a life of its own.
    #[arg(long, value_enum, value_delimiter = ',', default_value = "postcodes,census,h3")]
    geography: Vec<Geography>,
    #[command(flatten)]
    settings: Settings,
    /// Also write the scoreboard to this file, with the scores of every table.
    #[arg(long, value_name = "FILE")]
    json: Option<PathBuf>,
    /// Show in brackets where an earlier scoreboard, written by --json, had other figures.
    #[arg(long, value_name = "FILE")]
    beside: Option<PathBuf>,
    /// Instead, let so many whole months pass without a mishap, in the geography of postcodes.
    #[arg(long, conflicts_with_all = ["geography", "json", "beside", "few_nights", "abroad"])]
    months: Option<usize>,
    /// Work in this new folder, and keep it.
    #[arg(long, value_name = "DIR")]
    keep: Option<PathBuf>,
}

fn main() -> ExitCode {
    match run(&Arguments::parse()) {
        Ok(()) => ExitCode::SUCCESS,
        Err(cause) => {
            eprintln!("error: {cause}");
            ExitCode::FAILURE
        }
    }
}

fn run(arguments: &Arguments) -> Result<()> {
    if let Some(months) = arguments.months {
        let temporary = tempfile::tempdir()?;
        let dir = arguments.keep.as_deref().unwrap_or(temporary.path()).join("months");
        let wrong =
            rehearse_months(&arguments.program, months, &arguments.settings, &dir, &|line| {
                println!("{line}");
            })?;
        return if wrong.is_empty() { Ok(()) } else { Err(wrong.join("\n").into()) };
    }
    let earlier = arguments.beside.as_deref().map(read).transpose()?.unwrap_or_default();
    if let Some(other) = earlier.iter().find(|board| {
        Settings {
            abroad: arguments.settings.abroad,
            whole_days: arguments.settings.whole_days,
            ..board.settings
        } != arguments.settings
    }) {
        let flags = &other.settings;
        return Err(format!("the scoreboard of --beside is of another world; give {flags}").into());
    }
    let mut boards = Vec::new();
    for &geography in &arguments.geography {
        let temporary = tempfile::tempdir()?;
        let dir = arguments.keep.as_deref().unwrap_or(temporary.path()).join(geography.name());
        let progress = |step: &str| eprintln!("{}: {step}", geography.name());
        let board = rehearse(&arguments.program, geography, &arguments.settings, &dir, &progress)?;
        println!("{}", render(&board, earlier.iter().find(|old| old.geography == geography)));
        boards.push(board);
        if let Some(path) = &arguments.json {
            fs::write(path, serde_json::to_string_pretty(&boards)?)
                .map_err(|cause| format!("cannot write {}: {cause}", path.display()))?;
        }
    }
    let broken: Vec<String> = boards.iter().flat_map(Scoreboard::broken_promises).collect();
    if broken.is_empty() { Ok(()) } else { Err(broken.join("\n").into()) }
}

fn read(path: &Path) -> Result<Vec<Scoreboard>> {
    let parse = || -> Result<_> { Ok(serde_json::from_slice(&fs::read(path)?)?) };
    parse().map_err(|cause| {
        format!("cannot read {}: {cause}; give a file that --json wrote", path.display()).into()
    })
}
