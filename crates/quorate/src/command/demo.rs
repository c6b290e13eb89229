//! `quorate demo`: simulate, load, release, and open the portal.

use std::path::PathBuf;

use clap::{Args, value_parser};
use error::Result;

use crate::demo;
use crate::output::Output;

/// What to show.
#[derive(Args)]
pub struct Demo {
    /// The output folder; a second run resumes where the first stopped, with the same operator.
    #[arg(long, default_value = "quorate-demo", value_name = "DIR")]
    pub dir: PathBuf,
    /// Simulate so many SIMs from Stevenage outwards, instead of 97,000 in Luton.
    #[arg(long, value_name = "N")]
    pub subscribers: Option<u32>,
    /// Number of days of each month; the match is on 7 October [default: 11 in Luton, else 7].
    #[arg(long, value_name = "D", value_parser = value_parser!(u16).range(1..=31))]
    pub days: Option<u16>,
    /// 2 for September and October 2026, 1 for October alone [default: 2].
    #[arg(long, value_name = "M", value_parser = value_parser!(u8).range(1..=2))]
    pub months: Option<u8>,
    /// The same seed gives the same operator; the noise is new every time [default: 2 in Luton, else 1].
    #[arg(long, value_name = "S")]
    pub seed: Option<u64>,
    /// Release the three products of `init --fixed-prices`, instead of all.
    #[arg(long)]
    pub fixed_prices: bool,
    /// Simulate the West End of London instead, whose districts are smaller than the reach of an antenna.
    #[arg(long, hide = true)]
    pub west_end: bool,
    /// Port of the portal on loopback; by default, any free port.
    #[arg(long, default_value_t = 0, value_name = "PORT")]
    pub port: u16,
    /// Exit after printing the summary.
    #[arg(long)]
    pub no_serve: bool,
}

impl Demo {
    pub fn run(self, output: &Output) -> Result<()> {
        let Self { dir, subscribers, days, months, seed, fixed_prices, west_end, port, no_serve } =
            self;
        let shown = demo::prepare(&demo::Settings {
            dir,
            subscribers,
            days,
            months,
            seed,
            fixed_prices,
            west_end,
        })?;
        output.result(&shown.summary, || shown.summary.to_text(&shown.page))?;
        if no_serve { Ok(()) } else { demo::serve(shown, port, output) }
    }
}
