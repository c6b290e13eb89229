//! `quorate ingest SOURCE...`: raw files through the door into the vault.

use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::Args;
use error::Result;
use ingest::{FileReport, IngestOptions, IngestReport, Progress, Purpose, Terms};
use support::thousands;
use vault::clock::SystemClock;
use vault::instance::{Config, Instance};

use crate::output::Output;
use crate::progress::Bar;

/// What to load.
#[derive(Args)]
pub struct Ingest {
    /// Folders of raw files (complete when they contain `_SUCCESS`), single files, or s3://bucket/prefix.
    #[arg(required = true)]
    sources: Vec<PathBuf>,
    /// The period to load into, e.g. 2026-10. Default: the month of the dates in the file names.
    #[arg(long, value_name = "MONTH")]
    period: Option<String>,
    /// The days that the events and web records cover, e.g. 2026-10-01..2026-10-07. Default: the dates in the file
    /// names, or else the whole period. These days are sealed. With lists alone: the days that they are for.
    #[arg(long, value_name = "DAYS")]
    days: Option<String>,
    /// Loaded days whose files were wrong, e.g. 2026-10-01: their rows are read only from these files and replace the
    /// stored rows.
    #[arg(long, value_name = "DAYS", conflicts_with = "days")]
    replace: Option<String>,
    /// Load although a change waits for a decision, such as a list that leaves out many people. The reason is recorded.
    #[arg(long, value_name = "REASON", value_parser = clap::builder::NonEmptyStringValueParser::new())]
    accept_changes: Option<String>,
    /// The memory limit, e.g. "1 GB"; the rest is spilled to disk. Default: `memory` in quorate.toml.
    #[arg(long, value_name = "AMOUNT")]
    memory: Option<String>,
    /// Read and check everything, show what a load would do, and store nothing.
    #[arg(long)]
    plan: bool,
}

impl Ingest {
    pub fn run(self, folder: &Path, output: &Output) -> Result<ExitCode> {
        let mut instance = Instance::open(folder)?;
        if let Some(amount) = &self.memory {
            instance.config.memory = Config::memory(amount)?;
        }
        let period = self.period.map(|it| it.parse()).transpose()?;
        let days = self.days.map(|it| it.parse()).transpose()?;
        let replace = self.replace.map(|it| it.parse()).transpose()?;
        let purpose = if self.plan { Purpose::Plan } else { Purpose::Load };
        let options = IngestOptions { period, days, replace, purpose };
        let (bar, mut code) = (bar(purpose), ExitCode::SUCCESS);
        let (mut at, clock) = (progress(&bar), &SystemClock);
        let terms = Terms { accepted: self.accept_changes.as_deref(), ..options.into() };
        ingest::ingest_on_terms(
            &instance,
            &self.sources,
            terms,
            clock,
            &mut at,
            &mut |mut report| {
                if purpose == Purpose::Load {
                    let month: publication::Period = report.period.parse()?;
                    // The first files of a month may complete the last day of the one before.
                    report.warnings.extend(ingest::reread(&instance, month.before()?, clock)?.done);
                    let reread = ingest::reread(&instance, month, clock)?;
                    report.warnings.extend(reread.done.into_iter().chain(reread.left));
                }
                if report.refused.is_some() {
                    code = ExitCode::FAILURE;
                }
                output.result(&report, || match purpose {
                    Purpose::Load => describe(&report),
                    Purpose::Plan => describe_plan(&report),
                })
            },
        )?;
        Ok(code)
    }
}

fn bar(purpose: Purpose) -> Bar {
    Bar::new(match purpose {
        Purpose::Load => "loading",
        Purpose::Plan => "planning",
    })
}

fn progress(bar: &Bar) -> impl FnMut(Progress<'_>) {
    |it| {
        bar.at(it.bytes_done, it.bytes_total);
        bar.rows(it.stage, it.rows);
    }
}

/// A plan of a load that would be refused exits as that load would.
pub fn outcome(report: &IngestReport) -> ExitCode {
    if report.refused.is_some() { ExitCode::FAILURE } else { ExitCode::SUCCESS }
}

/// Loads with a bar.
pub fn ingest(
    instance: &Instance,
    sources: &[PathBuf],
    options: IngestOptions,
) -> Result<IngestReport> {
    let bar = bar(options.purpose);
    ingest::ingest(instance, sources, &options, &SystemClock, &mut progress(&bar))
}

/// 20 files are shown with where their rows went; the quality report has all.
const FILES_SHOWN: usize = 20;

/// 5 cells are shown that events name in vain; the quality report has more.
const CELLS_SHOWN: usize = 5;

/// What a load did, for the operator.
pub fn describe(report: &IngestReport) -> String {
    if report.nothing_changed() {
        return format!(
            "{}all {} files were loaded before; nothing changed",
            report.warnings.iter().flat_map(|it| ["warning: ", it, "\n"]).collect::<String>(),
            report.files_already_loaded.len()
        );
    }
    let files = match report.replay {
        0 => format!(
            "{} files loaded, {} loaded before",
            report.files_loaded.len(),
            report.files_already_loaded.len()
        ),
        _ => format!("quarantined rows of {} files read again", report.files_loaded.len()),
    };
    let mut text = describe_warnings(report);
    text += &format!(
        "batch {} of {}: {files}, {:.0} s\n{} people, {} of them new\n",
        report.batch,
        report.period,
        report.seconds,
        thousands(report.people.counted()),
        thousands(report.people.new)
    );
    for (class, rows) in &report.rows {
        let _ = writeln!(text, "{class}: {}", rows.sum());
    }
    text += &describe_people(report);
    text += &describe_files(report);
    text += &describe_missed(report);
    for (reason, count) in &report.sims_excluded {
        let _ = writeln!(text, "SIMs left out, {reason}: {}", thousands(*count));
    }
    for (table, days) in report.days_sealed.iter().filter(|it| !it.1.is_empty()) {
        let _ = writeln!(text, "{table}: {} days sealed", days.len());
    }
    text += &describe_waiting(report);
    let quality = &report.quality;
    for (what, share) in [
        ("events placed on the map", quality.placed),
        ("web records that show a host", quality.visible),
    ] {
        if let Some(share) = share {
            let _ = writeln!(text, "{what}: {:.1} %", share * 100.0);
        }
    }
    let _ = write!(text, "quality report: reports/ingest-{}.html", report.name());
    text
}

/// Whether objections found their customers, and whom a record corrects.
fn describe_people(report: &IngestReport) -> String {
    let mut text = String::new();
    if let Some(known) = &report.objections_known {
        let (part, of) = (thousands(known.part), thousands(known.of));
        let _ = writeln!(text, "objections that match a customer, known: {part} of {of}");
    }
    if report.people.corrected > 0 {
        let _ = writeln!(
            text,
            "{} people now have a different gender, age or home: this applies from the next scan; published numbers \
             do not change",
            thousands(report.people.corrected)
        );
    }
    if report.older_record {
        text.push_str("the customer record is older than the one already loaded: it adds people but corrects nobody\n");
    }
    text
}

/// What the owner of the files must know, though they were taken.
fn describe_warnings(report: &IngestReport) -> String {
    let mut text: String = report.warnings.iter().flat_map(|it| ["warning: ", it, "\n"]).collect();
    if !report.files_of_other_months.is_empty() {
        let (files, month) = (report.files_of_other_months.join(", "), &report.period);
        let _ = writeln!(text, "files skipped because they are not for {month}: {files}");
    }
    if !report.files_empty.is_empty() {
        let _ = writeln!(text, "empty files skipped: {}", report.files_empty.join(", "));
    }
    text
}

/// Of each file with rows that are out, where its rows went.
fn describe_files(report: &IngestReport) -> String {
    let mut text = String::new();
    let is_whole = |it: &&FileReport| it.rows.read == it.rows.kept;
    let (whole, parted): (Vec<_>, Vec<_>) = report.files.iter().partition(is_whole);
    for file in parted.iter().take(FILES_SHOWN) {
        let _ = writeln!(text, "  {}: {}", file.file, file.rows.sum());
    }
    let more = parted.len().saturating_sub(FILES_SHOWN);
    if more > 0 {
        let _ = writeln!(text, "  and {more} more files with removed rows: see the quality report");
    }
    if !whole.is_empty() {
        let rows = whole.iter().map(|it| it.rows.read).sum::<u64>();
        let _ =
            writeln!(text, "  {} files kept in full: {} read = kept", whole.len(), thousands(rows));
    }
    for (class, rows) in &report.rows {
        for (reason, count) in &rows.sorted_out {
            let _ = writeln!(
                text,
                "  {class}, after sorting all files: {} {reason}",
                thousands(*count)
            );
        }
    }
    text
}

/// The cells that events name in vain.
fn describe_missed(report: &IngestReport) -> String {
    let mut text = String::new();
    let missed = &report.cells_missed;
    for cell in missed.cells.iter().take(CELLS_SHOWN) {
        let name = cell.cell.as_deref().unwrap_or("not shown");
        let _ = writeln!(
            text,
            "cell {name} ({}): {} events without a location, {} to {}, first in {}",
            cell.reason,
            thousands(cell.events),
            cell.first_day,
            cell.last_day,
            cell.first_row
        );
    }
    let beyond = missed.cells.iter().skip(CELLS_SHOWN).map(|it| it.events).sum::<u64>();
    if beyond + missed.others > 0 {
        let _ = writeln!(
            text,
            "other cells: {} events without a location",
            thousands(beyond + missed.others)
        );
    }
    text
}

/// What was sealed anew, what waits, and where nobody is counted.
fn describe_waiting(report: &IngestReport) -> String {
    let mut text = String::new();
    for (table, days) in report.days_sealed_anew.iter().filter(|it| !it.1.is_empty()) {
        let _ = writeln!(
            text,
            "{table}: sealed again with the replayed rows: {}; published numbers do not change, and new \
             measurements are charged",
            days.join(" ")
        );
    }
    for (table, day) in report
        .days_replaced
        .iter()
        .flat_map(|(table, days)| days.iter().map(move |day| (table, day)))
    {
        let _ = writeln!(
            text,
            "{table}: {} has {} rows, and had {}; published numbers do not change, and new measurements are \
             charged",
            day.day,
            thousands(day.rows),
            thousands(day.rows_before)
        );
    }
    for (table, rows) in report.rows_held.iter().filter(|it| *it.1 > 0) {
        let _ = writeln!(
            text,
            "{table}: {} rows are held back until the batch for their day is loaded",
            thousands(*rows)
        );
    }
    if !report.areas_left_out.is_empty() {
        let areas = report.areas_left_out.join(" ");
        let _ = writeln!(text, "nobody is counted in {areas}: most cells cover sensitive places");
    }
    text
}

/// What a load would do: every file with its mapping, and where to look for wrong rows.
pub fn describe_plan(report: &IngestReport) -> String {
    let mut text = match &report.refused {
        Some(why) => format!("the whole load would be refused:\n{why}\n"),
        None if report.files.is_empty() => {
            "nothing would change: all files were loaded before\n".to_owned()
        }
        None => format!(
            "the load would be accepted: {} people, {} of them new\n",
            thousands(report.people.counted()),
            thousands(report.people.new)
        ),
    };
    text += "dry run: nothing was stored\n";
    text += &describe_warnings(report);
    for file in &report.files_already_loaded {
        let _ = writeln!(text, "{file}: loaded before, would be skipped");
    }
    for file in &report.files {
        let columns = file.columns.iter().map(|(name, column)| format!("{name} <- {column}"));
        let columns = columns.collect::<Vec<_>>().join(", ");
        let (read, kept) = (thousands(file.rows.read), thousands(file.rows.kept));
        let _ = writeln!(
            text,
            "{}: {} by mapping {}, {read} rows read, {kept} would be kept\n  {columns}",
            file.file, file.class, file.mapping
        );
        for (reason, count) in &file.rows.dropped {
            let _ = writeln!(text, "  would drop {reason}: {}", thousands(*count));
        }
        for (reason, count) in &file.rows.quarantined {
            let rows = file.examples.get(reason).map_or_else(String::new, |it| {
                let rows = it.rows.iter().map(u64::to_string).collect::<Vec<_>>().join(", ");
                let column = if it.column.is_empty() { "" } else { ", column " };
                format!(" (row {rows}{column}{})", it.column)
            });
            let _ = writeln!(text, "  would quarantine {reason}: {}{rows}", thousands(*count));
        }
    }
    text += &describe_people(report);
    for (reason, count) in &report.sims_excluded {
        let _ = writeln!(text, "SIMs that would be left out, {reason}: {}", thousands(*count));
    }
    for (table, days) in report.days_sealed.iter().filter(|it| !it.1.is_empty()) {
        let _ = writeln!(text, "{table}: {} days would be sealed: {}", days.len(), days.join(" "));
    }
    text + &describe_missed(report) + &describe_waiting(report)
}
