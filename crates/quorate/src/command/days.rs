//! `quorate days accept | mark | skip`: decides on days that are doubtful or missing.

use std::ops::Range;
use std::path::Path;

use clap::{Args, Subcommand};
use error::Result;
use vault::clock::DayRange;
use vault::day_checks::Decision;
use vault::instance::Instance;
use vault::{Decided, decide_days, declare_outage};

use crate::output::Output;

/// What to do with some days.
#[derive(Subcommand)]
pub enum Days {
    /// Count days as they are loaded. The days that directly follow them count too, if they are alike.
    Accept(Named),
    /// Count days of events, and declare an outage, which marks the figures of its places.
    Mark(Marked),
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

/// The days, places and hours of an outage.
#[derive(Args)]
pub struct Marked {
    #[command(flatten)]
    named: Named,
    /// The districts whose masts were out of service, from your fault records; without them, outages.csv must list it.
    #[arg(long, value_name = "DISTRICTS", value_delimiter = ',')]
    places: Vec<String>,
    /// The local hours of the outage on each day, such as 9..12 for 09:00 to 12:00; by default, the whole day.
    #[arg(long, value_name = "FROM..TO", requires = "places", value_parser = hours)]
    hours: Option<Range<u8>>,
}

fn hours(text: &str) -> std::result::Result<Range<u8>, &'static str> {
    let parsed =
        text.split_once("..").and_then(|(from, to)| Some(from.parse().ok()?..to.parse().ok()?));
    parsed.ok_or("write whole hours, such as 9..12")
}

impl Days {
    pub fn run(self, folder: &Path, output: &Output) -> Result<()> {
        let (named, decision, effect) = match &self {
            Self::Accept(named) => (named, Decision::Accept, "counted as loaded"),
            Self::Mark(marked) => (&marked.named, Decision::Mark, "counted, with an outage"),
            Self::Skip(named) => (named, Decision::Skip, "left out"),
        };
        let ranges: Vec<DayRange> =
            named.days.iter().map(|days| days.parse()).collect::<Result<_>>()?;
        let mut all = Decided::default();
        for days in ranges {
            let instance = Instance::open(folder)?;
            let Decided { events, web, missing } = match &self {
                Self::Mark(Marked { places, hours, .. })
                    if !places.is_empty() && named.class.as_deref() != Some("web") =>
                {
                    declare_outage(&instance, days, places, hours.clone().unwrap_or(0..24))?
                }
                _ => decide_days(&instance, days, named.class.as_deref(), decision)?,
            };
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
