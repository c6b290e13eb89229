//! `quorate days accept | mark | skip`: decides on days that are doubtful or missing.

use std::path::Path;

use clap::{Args, Subcommand};
use error::Result;
use vault::clock::DayRange;
use vault::day_checks::Decision;
use vault::instance::Instance;
use vault::{Decided, decide_days};

use crate::output::Output;

/// What to do with some days.
#[derive(Subcommand)]
pub enum Days {
    /// Count days as they are loaded. The days that directly follow them count too, if they are alike.
    Accept(Named),
    /// Count days, and declare their silent places as an outage, which marks the figures of these places.
    Mark(Named),
    /// Leave days out of all new figures, and wait for no missing one. No row is deleted.
    Skip(Named),
}

/// The days of a decision.
#[derive(Args)]
pub struct Named {
    /// Days such as 2026-10-08, or 2026-10-08..2026-10-09.
    #[arg(required = true)]
    days: Vec<String>,
    /// By default, the classes in which a day is doubtful or missing, or else both.
    #[arg(long, value_parser = ["events", "web"])]
    class: Option<String>,
}

impl Days {
    pub fn run(self, folder: &Path, output: &Output) -> Result<()> {
        let (named, decision, effect) = match self {
            Self::Accept(named) => (named, Decision::Accept, "counted as loaded"),
            Self::Mark(named) => {
                (named, Decision::Mark, "counted, with an outage in the silent places")
            }
            Self::Skip(named) => (named, Decision::Skip, "left out"),
        };
        let ranges: Vec<DayRange> =
            named.days.iter().map(|days| days.parse()).collect::<Result<_>>()?;
        let mut all = Decided::default();
        for days in ranges {
            let Decided { events, web, missing } =
                decide_days(&Instance::open(folder)?, days, named.class.as_deref(), decision)?;
            all.events.extend(events);
            all.web.extend(web);
            all.missing.extend(missing);
        }
        output.result(&all, || {
            let lines = [
                ("events", &all.events, effect),
                ("web", &all.web, effect),
                ("not loaded", &all.missing, "in `skip_days`"),
            ];
            let lines = lines.into_iter().filter(|(_, days, _)| !days.is_empty());
            let lines: Vec<String> = lines
                .map(|(what, days, effect)| format!("{what}: {}: {effect}\n", days.join(", ")))
                .collect();
            lines.concat() + "figures that are already published stay as they are"
        })
    }
}
