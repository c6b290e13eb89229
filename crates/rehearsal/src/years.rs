//! A long life without mishaps: the same people, month after month. Each month comes whole, in the night when it is due.

use std::collections::{BTreeMap, BTreeSet};
use std::fs::{self, File};
use std::path::Path;

use jiff::ToSpan;
use jiff::civil::{Date, date};
use serde::Deserialize;
use simulator::World;

use crate::Result;
use crate::feed::{INBOX, written_for};
use crate::partner::Partner;
use crate::program::{DATA, Program};
use crate::script::{Settings, period_of};
use crate::status::{RunReport, Status};

const FIRST_MONTH: Date = date(2026, 10, 1);

/// A sound feed may ask for so many decisions in a year.
const DECISIONS_A_YEAR: usize = 2;

/// Takes `program` through so many months in the new folder `dir`, and tells `progress` of each. Returns what went wrong.
///
/// # Errors
/// As [`crate::rehearse`].
#[doc(hidden)]
pub fn rehearse_months(
    program: &Path,
    months: usize,
    settings: &Settings,
    dir: &Path,
    progress: &dyn Fn(&str),
) -> Result<Vec<String>> {
    let mut program = Program::new(program, dir)?;
    program.clock.set(FIRST_MONTH)?;
    program
        .run(&format!("init {DATA} --source {INBOX} --release-from {}", period_of(FIRST_MONTH)))?;
    Partner::add(&program)?;
    let (mut wrong, mut decisions, mut announced, mut tables_before) =
        (Vec::new(), 0, BTreeSet::new(), BTreeMap::new());
    for (age, first_day) in FIRST_MONTH.series(1.month()).take(months).enumerate() {
        let (period, night) = (period_of(first_day), first_day + 1.month() + 3.days());
        let world = World {
            first_day,
            days: first_day.days_in_month().try_into()?,
            ..settings.worlds().swap_remove(0)
        };
        deliver(&program.dir, &world, night)?;
        program.clock.set(night)?;
        let run = || -> Result<RunReport> {
            Ok(serde_json::from_str(&program.attempt("--json run")?.stdout)?)
        };
        let mut report = run()?;
        while let Some(words) = offer_to_accept(&report.status) {
            progress(&format!("{period}: quorate {words}"));
            program.run(words)?;
            (decisions, report) = (decisions + 1, run()?);
        }
        wrong.extend(
            report
                .steps
                .iter()
                .filter(|step| step.error.is_some())
                .map(|step| format!("{period}: {}", step.what)),
        );
        let tables = tables_of(&program.dir, &report.status, &period)?;
        let changed: BTreeSet<&str> = tables
            .keys()
            .chain(tables_before.keys())
            .map(String::as_str)
            .filter(|product| tables.get(*product) != tables_before.get(*product))
            .collect();
        let endings: Vec<String> = report.endings.into_iter().map(|ending| ending.kind).collect();
        progress(&format!(
            "{period}: {} products, of which {} have other tables; to renew: {endings:?}",
            tables.len(),
            changed.len()
        ));
        // The first month is planned blind, and the second from what it published.
        if tables.is_empty() || age > 1 && !changed.is_empty() {
            wrong.push(format!("{period} has other tables than the month before: {changed:?}"));
        }
        announced.extend(endings);
        tables_before = tables;
    }
    wrong.extend(
        (decisions > DECISIONS_A_YEAR * (months / 12).max(1))
            .then(|| format!("a sound feed needed {decisions} decisions")),
    );
    wrong.extend(
        (months > 12 && !announced.contains("agreement"))
            .then(|| "the partner's agreement ended unannounced".to_owned()),
    );
    program.run("ledger verify")?;
    Ok(wrong)
}

/// Replaces all deliveries by one with a whole month.
fn deliver(dir: &Path, world: &World, night: Date) -> Result<()> {
    let (simulated, inbox) = (dir.join("simulated"), dir.join(INBOX));
    if inbox.exists() {
        fs::remove_dir_all(&inbox)?;
    }
    fs::create_dir(&inbox)?;
    simulator::simulate_with_addresses(world, &simulated)?;
    let delivery = inbox.join(night.to_string());
    fs::rename(simulated.join("raw"), &delivery)?;
    for folder in ["", "events", "web"] {
        for entry in fs::read_dir(delivery.join(folder))? {
            File::open(entry?.path())?.set_modified(written_for(night)?)?;
        }
    }
    Ok(fs::remove_dir_all(simulated)?)
}

fn offer_to_accept(status: &Status) -> Option<&str> {
    let offered = status.waiting.iter().flat_map(|matter| matter.remedy.split('`'));
    offered
        .filter_map(|command| command.strip_prefix("quorate "))
        .find(|words| words.starts_with("days accept"))
}

/// The tables of each product that a month has published.
fn tables_of(dir: &Path, status: &Status, period: &str) -> Result<BTreeMap<String, Vec<String>>> {
    #[derive(Deserialize)]
    struct Manifest {
        marginals: Vec<Table>,
    }
    #[derive(Deserialize)]
    struct Table {
        name: String,
    }
    let mut tables = BTreeMap::new();
    for release in status.releases.iter().filter(|release| release.period == period) {
        let Some(id) = release.published_id() else { continue };
        let manifest: Manifest = serde_json::from_slice(&fs::read(
            dir.join(DATA).join("releases").join(id).join("manifest.json"),
        )?)?;
        tables.insert(
            release.product.clone(),
            manifest.marginals.into_iter().map(|table| table.name).collect(),
        );
    }
    Ok(tables)
}
