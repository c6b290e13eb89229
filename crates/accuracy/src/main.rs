//! The command line that `cargo xtask estimates` starts.

#![expect(clippy::print_stdout, clippy::print_stderr, reason = "a task tells what it found")]

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use accuracy::record::Record;
use accuracy::score::{Score, ScoredCell, Scores, scored_cells, write_cells};
use accuracy::statements::{self, Tallies};
use accuracy::{Result, World, fit, page};
use clap::{Parser, ValueEnum};
use estimator::{Basis, Model};

/// Scores the estimator on worlds of bench/worlds/make.py, or fits its constants to them.
#[derive(Parser)]
struct Arguments {
    task: Task,
    /// The folders of the worlds.
    #[arg(required_if_eq_any = [("task", "score"), ("task", "cells"), ("task", "statements"), ("task", "fit")])]
    worlds: Vec<PathBuf>,
    /// The file of constants, which `fit` rewrites.
    #[arg(long, default_value = "crates/estimator/src/constants.toml")]
    constants: PathBuf,
    /// Score each table and column too.
    #[arg(long)]
    figures: bool,
}

#[derive(Clone, Copy, ValueEnum)]
enum Task {
    /// The ranges of all cells, as released and as estimated.
    Score,
    /// Each of those cells with its truth, as CSV.
    Cells,
    /// Findings, changes, ranks and comparisons.
    Statements,
    /// Choose the constants.
    Fit,
    /// Record the scores of measures, ranges and findings, and write docs/accuracy.md; without worlds, from the last record.
    Page,
}

fn main() -> ExitCode {
    match run(&Arguments::parse()) {
        Ok(()) => ExitCode::SUCCESS,
        Err(cause) => {
            eprintln!("{cause}");
            ExitCode::FAILURE
        }
    }
}

fn run(arguments: &Arguments) -> Result<()> {
    let text = std::fs::read_to_string(&arguments.constants)
        .map_err(|cause| format!("{}: {cause}", arguments.constants.display()))?;
    let worlds: Vec<World> =
        arguments.worlds.iter().map(|folder| World::read(folder)).collect::<Result<_>>()?;
    match arguments.task {
        Task::Score => score(&worlds, &Model::parse(&text)?, arguments.figures),
        Task::Cells => {
            write_cells(&cells_of(&worlds, &Model::parse(&text)?)?, std::io::stdout().lock())
        }
        Task::Statements => score_statements(&worlds, &Model::parse(&text)?),
        Task::Fit => fit_to(&worlds, &text, &arguments.constants),
        Task::Page => write_page(&worlds, &Model::parse(&text)?),
    }
}

fn write_page(worlds: &[World], model: &Model) -> Result<()> {
    if let Some(world) = worlds.iter().find(|world| world.name.starts_with("fit-")) {
        return Err(format!("constants were fitted to {}; name other worlds", world.name).into());
    }
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let record = root.join("bench/accuracy.json");
    if !worlds.is_empty() {
        let scores = Record::of(worlds, model)?;
        std::fs::write(&record, serde_json::to_string_pretty(&scores)? + "\n")?;
    }
    let record = serde_json::from_slice(&std::fs::read(record)?)?;
    let traces = std::fs::read_to_string(root.join("bench/traces.json"))?;
    Ok(std::fs::write(root.join("docs/accuracy.md"), page::render(&record, &traces)?)?)
}

fn fit_to(worlds: &[World], text: &str, constants: &Path) -> Result<()> {
    if let Some(world) = worlds.iter().find(|world| !world.name.starts_with("fit-")) {
        return Err(format!(
            "{} is kept for checking; only worlds named fit-… decide constants",
            world.name
        )
        .into());
    }
    std::fs::write(constants, fit::fit(worlds, text)?)?;
    println!("{} is fitted to {} worlds", constants.display(), worlds.len());
    Ok(())
}

fn cells_of(worlds: &[World], model: &Model) -> Result<Vec<ScoredCell>> {
    let mut cells = Vec::new();
    for world in worlds {
        cells.extend(scored_cells(world, model)?);
    }
    Ok(cells)
}

fn score(worlds: &[World], model: &Model, by_figure: bool) -> Result<()> {
    let cells = cells_of(worlds, model)?;
    let headline = || cells.iter().filter(|cell| cell.is_of_headline());
    println!("{:<52}{:>7}   released: score, hold, width, found/true   estimated", "", "cells");
    board(headline(), |_| "customers, products of place".to_owned());
    board(headline(), |cell| format!("  {}", cell.world));
    board(headline(), |cell| format!("  {}", cell.kind));
    board(cells.iter().filter(|cell| cell.basis == Basis::Adults), |_| {
        "adults, all products".to_owned()
    });
    board(cells.iter().filter(|cell| cell.basis == Basis::Adults), |cell| {
        if by_figure {
            format!("  {} {}", cell.product, cell.figure)
        } else {
            format!("  {}", cell.product)
        }
    });
    Ok(())
}

/// A line for each name that the cells have.
fn board<'all>(
    cells: impl Iterator<Item = &'all ScoredCell>,
    name: impl Fn(&ScoredCell) -> String,
) {
    let mut groups = BTreeMap::<String, Vec<&ScoredCell>>::new();
    for cell in cells {
        groups.entry(name(cell)).or_default().push(cell);
    }
    let text = |Score { score, hold, width, found_over_true, .. }: Score| {
        format!("{score:>8.2}{:>5.0} %{:>5.0} %{found_over_true:>6.2}", 100.0 * hold, 100.0 * width)
    };
    for (name, scores) in
        groups.into_iter().filter_map(|(name, cells)| Some((name, Scores::of(cells)?)))
    {
        println!(
            "{name:<52}{:>7}{}        {}",
            scores.estimated.cells,
            text(scores.released),
            text(scores.estimated)
        );
    }
}

fn score_statements(worlds: &[World], model: &Model) -> Result<()> {
    let mut tallies = Tallies::new();
    for world in worlds {
        statements::score(world, model, &mut tallies)?;
    }
    println!("{:<64}{:>8}{:>8}", "", "stated", "right");
    for (kind, tally) in tallies {
        println!(
            "{kind:<64}{:>8}{:>8}{:>6} %",
            tally.stated,
            tally.right,
            100 * tally.right / tally.stated
        );
    }
    Ok(())
}
