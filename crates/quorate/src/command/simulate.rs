//! `quorate simulate`: raw files of an operator that does not exist, with its true counts.

use std::path::{Path, PathBuf};

use clap::{Args, ValueEnum};
use error::{Code, Error, Result};
use jiff::civil::Date;
use simulator::{Rates, Summary, World};
use support::thousands;

use crate::output::Output;
use crate::progress::Bar;

/// What to simulate.
#[derive(Args)]
pub struct Simulate {
    /// Where to write `raw` and `truth`.
    #[arg(long, value_name = "DIR")]
    dir: PathBuf,
    /// Number of SIMs in the customer file.
    #[arg(long, default_value_t = 400_000, value_name = "N")]
    subscribers: u32,
    /// Number of days, in local time.
    #[arg(long, default_value_t = 7, value_name = "D")]
    days: u16,
    /// Mean calls, texts and data sessions per SIM and day, up to 1,000 [default: 12].
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(..=1000))]
    events: Option<u16>,
    /// Mean web pages per SIM and day [default: 8].
    #[arg(long, value_name = "N")]
    pages: Option<u8>,
    /// Mean records per SIM and day that apps send to listed sites while nobody looks; by default, a quarter of the pages.
    #[arg(long, value_name = "N")]
    idle: Option<u8>,
    /// Add heavy and light users, shift workers, students, long commutes, journeys abroad and events on the way.
    #[arg(long)]
    varied: bool,
    /// The first day; all days must be in the same month. Another month with the same seed has the same people.
    #[arg(long, default_value = "2026-10-01", value_name = "DATE")]
    first_day: Date,
    /// The same seed gives the same world.
    #[arg(long, default_value_t = 1, value_name = "S")]
    seed: u64,
    /// Format of the raw files; cells are always CSV.
    #[arg(long, value_enum, default_value_t = Format::Parquet)]
    format: Format,
    /// Postcode area to begin with.
    #[arg(long, default_value = "BL", value_name = "AREA")]
    origin: String,
    /// Make something rarer or more frequent, e.g. --rate duplicate=10 --rate visitor=0; see
    /// docs/simulator.md.
    #[arg(long, value_name = "NAME=FACTOR")]
    rate: Vec<String>,
    /// Whole areas outwards from the origin, or thinly all over Great Britain.
    #[arg(long, value_enum, default_value_t = Spread::Outwards)]
    spread: Spread,
}

#[derive(Clone, Copy, ValueEnum)]
enum Format {
    Parquet,
    Csv,
}

#[derive(Clone, Copy, ValueEnum)]
enum Spread {
    Outwards,
    Gb,
}

impl Simulate {
    pub fn run(self, output: &Output) -> Result<()> {
        let mut rates = Rates::default();
        for asked in &self.rate {
            let (name, factor) = asked.split_once('=').unwrap_or((asked, ""));
            let factor = factor.parse().unwrap_or(f64::NAN);
            rates.scale(name, factor).map_err(|it| Error::input(Code::I60, it.to_string()))?;
        }
        let usual = World::default();
        let web_per_day = self.pages.map_or(usual.web_per_day, f64::from);
        let world = World {
            rates,
            subscribers: self.subscribers,
            days: self.days,
            first_day: self.first_day,
            seed: self.seed,
            format: match self.format {
                Format::Parquet => simulator::Format::Parquet,
                Format::Csv => simulator::Format::Csv,
            },
            origin: self.origin,
            spread: match self.spread {
                Spread::Outwards => simulator::Spread::Outwards,
                Spread::Gb => simulator::Spread::GreatBritain,
            },
            events_per_day: self.events.map_or(usual.events_per_day, f64::from),
            web_per_day,
            idle_per_day: self.idle.map_or(web_per_day / 4.0, f64::from),
            is_varied: self.varied,
        };
        let summary = simulate(&world, &self.dir)?;
        output.result(&summary, || {
            format!(
                "{} customers, {} of them people to count, in {}\n{} events and {} web records\n\
                 raw files: {}\nthe truth: {}",
                thousands(summary.customers),
                thousands(summary.people),
                summary.areas.join(" "),
                thousands(summary.events),
                thousands(summary.web_records),
                self.dir.join("raw").display(),
                self.dir.join("truth").display()
            )
        })
    }
}

/// Simulates with a bar.
pub fn simulate(world: &World, dir: &Path) -> Result<Summary> {
    let bar = Bar::new("simulating");
    simulator::simulate(world, dir, &|it| bar.at(it.done, it.total)).map_err(|cause| match &cause {
        simulator::SimulateError::Write { path, .. } => {
            Error::fault(Code::F01, cause.to_string()).at(path.display())
        }
        _ => Error::input(Code::I60, cause.to_string()),
    })
}
