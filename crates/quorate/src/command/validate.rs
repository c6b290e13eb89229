//! `quorate release validate`: a month's published trips and commuting, checked as transport modellers check them.

use std::path::PathBuf;

use clap::Args;
use engine::run::{Life, Stage, check_open, lives, read_ledger};
use error::{Result, io_error};
use pages::report;
use planning::policy::Policy;
use publication::Period;
use serde::Serialize;
use validation::{CensusFile, Inputs, Report, validate};
use vault::Vault;
use vault::instance::Instance;

use crate::command::decide::with_run;
use crate::output::Output;

/// What to check, and against what.
#[derive(Args)]
pub struct Validate {
    /// The period, e.g. 2026-12.
    #[arg(long)]
    period: String,
    /// A census of commuters by home and workplace: CSV, as a list of pairs or as a matrix.
    #[arg(long, value_name = "FILE")]
    commuting: Option<PathBuf>,
    /// Its columns, by name or by number from 1, if they are not recognised.
    #[arg(long, value_name = "HOME,WORK,PEOPLE", requires = "commuting", value_parser = columns)]
    columns: Option<[String; 3]>,
    /// A table that says in which of the release's places each of its zones lies, if they are smaller or older.
    #[arg(long, value_name = "FILE", requires = "commuting")]
    lookup: Option<PathBuf>,
    /// The page to write; by default reports/validation-PERIOD.html in the data folder.
    #[arg(long, value_name = "FILE")]
    to: Option<PathBuf>,
}

fn columns(given: &str) -> std::result::Result<[String; 3], &'static str> {
    let names: Vec<String> = given.split(',').map(|it| it.trim().to_owned()).collect();
    names.try_into().map_err(|_| "it needs three columns, with commas between them")
}

#[derive(Serialize)]
struct Validation {
    page: PathBuf,
    #[serde(flatten)]
    report: Report,
}

impl Validate {
    pub fn run(self, instance: &Instance, policy: &Policy, output: &Output) -> Result<()> {
        let period: Period = self.period.parse()?;
        let history = read_ledger(instance)?;
        check_open(instance, &history, "operator")?;
        let (lives, month) = (lives(&history), period.to_string());
        let of = |product: &'static str| {
            lives.iter().filter(move |it| it.stage == Stage::Published && it.product == product)
        };
        let own = |product| of(product).rfind(|it| it.period == month);
        // Residents are measured in other months than trips.
        let before = of("residents").filter(|it| it.period <= month).max_by_key(|it| &it.period);
        let residents = before.or_else(|| of("residents").min_by_key(|it| &it.period));
        let [trips, commuting, residents] = with_run(instance, policy, |run| {
            let read = |life: Option<&Life>| life.map(|it| run.published(&it.id)).transpose();
            Ok([read(own("trips"))?, read(own("commuting"))?, read(residents)?])
        })?;
        let adults = Vault::open(instance)?.population()?.map(|it| it.by_sector(&policy.geography));
        let (columns, lookup) = (self.columns.as_ref(), self.lookup.as_deref());
        let report = validate(Inputs {
            period,
            trips: trips.as_ref(),
            commuting: commuting.as_ref(),
            residents: residents.as_ref(),
            adults: adults.as_deref(),
            census: self.commuting.as_deref().map(|path| CensusFile { path, columns, lookup }),
            geography: &policy.geography,
        })?;
        let usual = || instance.reports_dir().join(format!("validation-{period}.html"));
        let page = self.to.unwrap_or_else(usual);
        std::fs::write(&page, report.page(report::PALETTE)?)
            .map_err(|cause| io_error("write", &page, &cause))?;
        let told = Validation { page, report };
        output.result(&told, || format!("{}\nThe page: {}", told.report, told.page.display()))
    }
}
