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
use estimator::Basis;
use pages::terminal::Table;

/// Scores the estimator on worlds of bench/worlds/make.py, or fits its error model to them.
#[derive(Parser)]
struct Arguments {
    task: Task,
    /// The folders of the worlds.
    #[arg(required_if_eq_any = [("task", "score"), ("task", "cells"), ("task", "statements"), ("task", "fit")])]
    worlds: Vec<PathBuf>,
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
    /// Fit the error model, test it on each family of worlds that was left out, and write `bench/error-model.json`.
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
    let worlds: Vec<World> =
        arguments.worlds.iter().map(|folder| World::read(folder)).collect::<Result<_>>()?;
    match arguments.task {
        Task::Score => score(&worlds, arguments.figures),
        Task::Cells => write_cells(&cells_of(&worlds)?, std::io::stdout().lock()),
        Task::Statements => score_statements(&worlds),
        Task::Fit => fit_to(&worlds),
        Task::Page => write_page(&worlds),
    }
}

fn write_page(worlds: &[World]) -> Result<()> {
    let root = repository();
    let record = root.join("bench/accuracy.json");
    if !worlds.is_empty() {
        let scores = Record::of(worlds)?;
        std::fs::write(&record, serde_json::to_string_pretty(&scores)? + "\n")?;
    }
    let record = serde_json::from_slice(&std::fs::read(record)?)?;
    let traces = std::fs::read_to_string(root.join("bench/traces.json"))?;
    let fit = serde_json::from_slice(&std::fs::read(root.join("bench/error-model.json"))?)?;
    Ok(std::fs::write(root.join("docs/accuracy.md"), page::render(&record, &fit, &traces)?)?)
}

fn fit_to(worlds: &[World]) -> Result<()> {
    let fit = fit::fit(worlds)?;
    std::fs::write(
        repository().join("bench/error-model.json"),
        serde_json::to_string_pretty(&fit)? + "\n",
    )?;
    for (family, left_out) in &fit.left_out {
        println!(
            "{family:<36}{:>7} cells, coverage {:.3}, relative width {:.2}, score {:.2}",
            left_out.cells, left_out.hold, left_out.width, left_out.score
        );
    }
    println!("`ErrorModel::BUILT_IN` should be {:?}", fit.model.0);
    Ok(())
}

fn repository() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

fn cells_of(worlds: &[World]) -> Result<Vec<ScoredCell>> {
    let mut cells = Vec::new();
    for world in worlds {
        cells.extend(scored_cells(world)?);
    }
    Ok(cells)
}

fn score(worlds: &[World], by_figure: bool) -> Result<()> {
    let cells = cells_of(worlds)?;
    let headline = || cells.iter().filter(|cell| cell.is_of_headline());
    println!("{:<52}{:>7}   released: score, coverage, width, bias   estimated", "", "cells");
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

fn score_statements(worlds: &[World]) -> Result<()> {
    let mut tallies = Tallies::new();
    for world in worlds {
        statements::score(world, &mut tallies)?;
    }
    let mut table = Table::new(["", "stated", "right", "share"], 1..4);
    for (kind, tally) in tallies {
        let share = format!("{} %", 100 * tally.right / tally.stated);
        table.row([kind, tally.stated.to_string(), tally.right.to_string(), share]);
    }
    print!("{table}");
    Ok(())
}
