//! `quorate sensitive`: the places where nobody is counted.

use std::path::Path;

use clap::Subcommand;
use error::Result;
use serde_json::json;
use vault::Vault;
use vault::instance::Instance;
use vault::markings::Concerned;
use vault::sensitive::describe;

use crate::output::Output;

/// What to do with the list of sensitive places.
#[derive(Subcommand)]
pub enum Sensitive {
    /// List the places, and how much of each month's network they shut.
    List,
    /// Add one place, for all retained months. A file of places is loaded with `quorate ingest`.
    Add {
        /// Its centre, e.g. 53.8016,-1.5519.
        #[arg(value_name = "LAT,LON", allow_hyphen_values = true, value_parser = centre)]
        centre: (f64, f64),
        /// How far it reaches; by default, 300.
        #[arg(long, value_name = "METRES")]
        radius: Option<f64>,
    },
    /// Remove a place. Take it out of your file of places too, or the next load of that file lists it again.
    Remove {
        /// Its centre, as `list` shows it.
        #[arg(value_name = "LAT,LON", allow_hyphen_values = true, value_parser = centre)]
        centre: (f64, f64),
    },
}

impl Sensitive {
    pub fn run(self, folder: &Path, output: &Output) -> Result<()> {
        let instance = Instance::open(folder)?;
        let markings_before = Vault::open(&instance)?.manifest().exclusions.markings();
        let (done, months) = match self {
            Self::List => return list(&Vault::open(&instance)?, output),
            Self::Add { centre, radius } => {
                ("the place is listed", ingest::sensitive::add(&instance, centre, radius)?)
            }
            Self::Remove { centre } => (
                "the place is removed; events that were dropped there return only with `quorate ingest --replace`",
                ingest::sensitive::remove(&instance, centre)?,
            ),
        };
        let concerned = Concerned::since(&instance, markings_before)?;
        output.result(&json!({ "months": months, "concerned": concerned }), || {
            [&[done.to_owned()], &months[..], concerned.notice().as_slice()].concat().join("\n")
        })
    }
}

fn list(vault: &Vault, output: &Output) -> Result<()> {
    let (places, geography, mut months) =
        (vault.sensitive_places()?, vault.geography()?, Vec::new());
    for period in vault.periods()? {
        let record = vault.record(period);
        if record.masts.is_some() {
            months.extend(describe(&vault.month_masts(period)?, period, &record, &geography));
        }
    }
    output.result(&json!({ "places": places, "months": months }), || {
        if places.is_empty() {
            return "no sensitive place is listed: load sensitive_places.csv, or use `quorate sensitive add`".to_owned();
        }
        let lines = places.iter().map(|it| format!("{},{}  radius {} m", it.latitude, it.longitude, it.radius_m));
        lines.chain(months.iter().cloned()).collect::<Vec<_>>().join("\n")
    })
}

fn centre(text: &str) -> std::result::Result<(f64, f64), &'static str> {
    let number = |it: &str| it.trim().parse().ok().filter(|it: &f64| it.is_finite());
    let both = text
        .split_once(',')
        .and_then(|(latitude, longitude)| number(latitude).zip(number(longitude)));
    both.ok_or("write two numbers: latitude,longitude")
}
