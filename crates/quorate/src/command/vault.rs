//! `quorate vault show`: which days of what are loaded, and which are missing.

use std::fmt::Write;
use std::path::Path;

use clap::Subcommand;
use error::Result;
use pages::terminal::Table;
use publication::Period;
use support::thousands;
use vault::instance::Instance;
use vault::{ClassDays, Holding, Vault as Held};

use crate::output::Output;

/// What to do with the vault.
#[derive(Subcommand)]
pub enum Vault {
    /// Show the loaded days of each class, with rows and hours, and the missing days. Figures about fewer than 50 people are hidden.
    Show {
        /// One period, e.g. 2026-10; by default, all.
        period: Option<String>,
    },
}

impl Vault {
    pub fn run(self, folder: &Path, output: &Output) -> Result<()> {
        let Self::Show { period } = self;
        let vault = Held::open(&Instance::open(folder)?)?;
        let mut holdings = vault.holdings()?;
        if let Some(period) = period {
            let period = period.parse::<Period>()?;
            // Says which periods there are when this one is not.
            vault.snapshot(period)?;
            holdings.retain(|it| it.period == period.to_string());
        }
        output.result(&holdings, || match holdings.as_slice() {
            [] => "the vault is empty: load files with `quorate ingest SOURCE`".to_owned(),
            all => all.iter().map(describe).collect::<Vec<_>>().join("\n"),
        })
    }
}

fn describe(holding: &Holding) -> String {
    let files = holding.files.iter().map(|(mapping, files)| format!("{files} {mapping}"));
    let files = files.collect::<Vec<_>>().join(", ");
    let people = count(holding.people);
    let mut text = format!("{}: {people} people; files loaded: {files}\n", holding.period);
    holding.classes.iter().for_each(|it| text += &describe_class(it));
    if !holding.without_stays.is_empty() {
        let _ =
            writeln!(text, "\ndays with events but no stays: {}", holding.without_stays.join(", "));
    }
    text
}

fn describe_class(class: &ClassDays) -> String {
    let (loaded, all) = (class.days.len(), class.days_in_period);
    let mut text = format!("\n{}: {loaded} of {all} days loaded", class.class);
    if !class.missing.is_empty() {
        let _ = write!(text, "; missing {}", class.missing.join(", "));
    }
    text.push('\n');
    let mut table = Table::new(["day", "rows", "hours with people"], [1]).indented();
    for day in &class.days {
        let hours = day.first_hour.zip(day.last_hour);
        let hours = hours
            .map_or_else(|| "-".to_owned(), |(first, last)| format!("{first:02} to {last:02}"));
        table.row([&day.day, &count(day.rows), &hours]);
    }
    if !class.days.is_empty() {
        text += &table.to_string();
    }
    if let Some(rows) = class.waiting {
        let _ = writeln!(text, "  {} rows are waiting for their day to be loaded", thousands(rows));
    }
    text
}

fn count(count: Option<u64>) -> String {
    count.map_or_else(|| "fewer than 50".to_owned(), thousands)
}
