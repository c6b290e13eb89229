//! `quorate release list | plan | propose | approve | run | publish | withdraw | export | validate`: what can be released, what it would cost, who
//! approved it, doing it, taking it back, and the files
//! that other programs open.

mod attempts;
mod lifecycle;
mod notes;
mod partners;
mod summary;

use std::fmt::Write;
use std::path::{Path, PathBuf};

use access::{Happened, Name, Trail};
use clap::{Args, Subcommand};
use engine::run::{
    Batch, Outcome, Partner, Party, Program, Run, check_open, of_access, read_ledger,
};
use engine::status::acknowledge;
use error::{Code, Error, Result};
use formats::Licence;
use ledger::State;
use planning::policy::{Approval, Policy};
use planning::product;
use privacy::Budget;
use publication::baselines::BaselineDays;
use publication::grid::Grid;
use publication::pools::ReleasePools;
use publication::{Manifest, Period, about};
use query::{Database, QuerySession, SnapshotCache};
use serde_json::json;
use vault::instance::Instance;
use vault::{Vault, spans};

use self::lifecycle::Review;
use crate::command::decide::{Named, Propose, owed, with_run};
use crate::command::plan::{PlanArguments, on_calendar};
use crate::command::validate::Validate;
use crate::command::{PROGRAM, code_hash, waiting};
use crate::output::Output;
use crate::progress::Bar;
use attempts::Attempts;
use notes::Notes;

/// What to do about releases.
#[derive(Subcommand)]
pub enum Release {
    /// List the products of the policy and their published releases.
    List,
    /// Show what a period's releases would measure and cost, and how much would be published.
    Plan(PlanArguments),
    /// Record a plan for officers to approve; nobody is counted.
    Propose(Propose),
    /// Approve a proposal, or what was released, as an officer.
    Approve(Named),
    /// Show what waits for officers: proposals, held releases, agreements, the policy and freezes.
    Inbox,
    /// Count, charge the budget, add noise and publish; where officers approve, hold the release for them.
    #[command(override_usage = "quorate release run [OPTIONS] --period <PERIOD> <PRODUCT|--all>")]
    Run(RunArguments),
    /// Do without a release that was abandoned, has expired or is not wanted: `quorate run` neither reports nor charges it.
    Acknowledge(Acknowledge),
    /// Show the values of a held release to an officer who approved it, next to those of the previous one.
    Review(Review),
    /// Publish a held release, as an officer who approved it.
    Publish(Named),
    /// Withdraw a published or held release, and those that it superseded, as an officer: files are removed, charges stay.
    Withdraw(Named),
    /// Show every step of a release: who, when and why.
    Show {
        /// The release, or a proposal that has not been run.
        id: String,
    },
    /// List superseded and withdrawn releases, and the recipients who are owed a notice.
    Notices,
    /// Write a published release as XLSX, GeoPackage, GeoParquet, SDMX-CSV, JSON-stat, a data package, and
    /// entries for catalogues.
    Export(ExportArguments),
    /// Check a month's published trips and commuting as transport modellers do, and write a page with plots; it costs nothing.
    Validate(Validate),
}

/// Which release to do without.
#[derive(Args)]
pub struct Acknowledge {
    /// The product.
    product: String,
    /// The period, e.g. 2026-10.
    #[arg(long)]
    period: String,
    /// The reason; it is kept in the data folder. Do not name people.
    #[arg(long, value_name = "TEXT")]
    reason: String,
}

impl Acknowledge {
    fn run(self, instance: &Instance, policy: &Policy, output: &Output) -> Result<()> {
        let (product, period): (_, Period) = (&self.product, self.period.parse()?);
        let decision =
            with_run(instance, policy, |run| acknowledge(&run, product, period, &self.reason))?;
        output.result(&decision, || {
            format!(
                "{product} {period} is acknowledged: nothing was charged, and earlier charges stay"
            )
        })
    }
}

/// What to export.
#[derive(Args)]
pub struct ExportArguments {
    /// The release, as `quorate release list` shows it.
    id: String,
    /// The folder to write; it must not exist yet.
    #[arg(long, value_name = "DIR")]
    to: PathBuf,
    /// The licence under which the files may be used.
    #[arg(long, value_name = "NAME", value_parser = text)]
    licence: String,
    /// Where the licence can be read.
    #[arg(long, value_name = "URL", value_parser = text)]
    licence_url: String,
    /// The partner who receives the files: its agreement must cover them, and the ledger records its download.
    #[arg(long = "for", value_name = "PARTNER")]
    partner: Option<String>,
}

/// A text that says something.
fn text(given: &str) -> std::result::Result<String, String> {
    match given.trim() {
        "" => Err("it is empty".to_owned()),
        given => Ok(given.to_owned()),
    }
}

/// What to release.
#[derive(Args)]
pub struct RunArguments {
    /// The product.
    #[arg(required_unless_present = "all", conflicts_with = "all")]
    product: Option<String>,
    /// Every product that the policy's calendar has in the period, or that missed its month; and the zones of each partner.
    #[arg(long)]
    all: bool,
    /// The period, e.g. 2026-10.
    #[arg(long)]
    period: String,
    /// With `zone_visitors`: release this partner's own zones, from its share of the budget and for it alone.
    #[arg(long = "for", value_name = "PARTNER", conflicts_with = "all")]
    partner: Option<String>,
    /// Measure again, as a new charge, even if a release for the same days exists.
    #[arg(long, requires = "reason")]
    correct: bool,
    /// Why it is measured again; recipients read it in their notice. Do not name people.
    #[arg(long, value_name = "TEXT", requires = "correct")]
    reason: Option<String>,
    /// Accept a month with fewer days than the policy asks for, or without its doubtful days; and in a series, days that have further files.
    #[arg(long)]
    partial: bool,
}

impl Release {
    pub fn run(self, folder: &Path, output: &Output) -> Result<()> {
        let instance = Instance::open(folder)?;
        let policy = Policy::read(&instance)?;
        policy.warnings().for_each(|it| Output::note(&it));
        match self {
            Self::List => list(&instance, &policy, output),
            Self::Plan(arguments) => arguments.run(&instance, &policy, output),
            Self::Export(arguments) => arguments.run(&instance, &policy, output),
            Self::Validate(arguments) => arguments.run(&instance, &policy, output),
            Self::Propose(arguments) => arguments.run(&instance, &policy, output),
            Self::Approve(named) => named.approve(&instance, &policy, output),
            Self::Acknowledge(own) => own.run(&instance, &policy, output),
            Self::Inbox => lifecycle::inbox(&instance, &policy, output),
            Self::Review(review) => review.run(&instance, &policy, output),
            Self::Publish(named) => named.publish(&instance, &policy, output),
            Self::Show { id } => lifecycle::show(&instance, &id, output),
            Self::Notices => lifecycle::list_notices(&instance, &policy, output),
            Self::Withdraw(named) => {
                named.withdraw(&instance, &policy, output)?;
                super::counts::compare_again(&instance, &policy)
            }
            Self::Run(arguments) => {
                let period: Period = arguments.period.parse()?;
                let products: Vec<&str> = match &arguments.product {
                    Some(product) => vec![product],
                    None => on_calendar(&*read_ledger(&instance)?, &policy, period),
                };
                let how = How {
                    correction: arguments.reason.as_deref(),
                    partial: arguments.partial,
                    is_quiet: false,
                    drops_rows: true,
                };
                let partner = arguments.partner.as_deref();
                let mut attempts = Attempts::default();
                if partner.is_none() {
                    attempts = attempt(&instance, &policy, &products, period, how)?;
                }
                if arguments.all || partner.is_some() {
                    let named = partner.zip(arguments.product.as_deref());
                    match partners::run(&instance, &policy, named, (period, how)) {
                        Ok(outcomes) => attempts.outcomes.extend(outcomes),
                        Err(cause) => attempts.failed("the zones of partners", cause),
                    }
                }
                let outcomes = attempts.finish()?;
                super::counts::compare_again(&instance, &policy)?;
                let manifests: Vec<_> = outcomes.iter().map(ReleaseResult::of).collect();
                output.result(&manifests, || match &outcomes[..] {
                    [] => format!("the calendar has no product in {period}"),
                    all => summary::of(all),
                })
            }
        }
    }
}

/// The most that a month can cost each person: its caps, or what was spent before they were lowered.
fn month_budget(
    history: &ledger::History,
    policy: &Policy,
    month: &str,
) -> Option<formats::MonthBudget> {
    let accountant = history.accountant(month, policy.caps, None);
    let most = accountant.caps().greatest(accountant.spent());
    let mut budget = formats::MonthBudget::default();
    budget.rho = most.rho.to_string();
    budget.delta = most.delta.to_string();
    budget.epsilon_delta = planning::policy::at(most);
    let epsilon = privacy::conversion::epsilon(most, budget.epsilon_delta).ok()?;
    budget.epsilon = (epsilon * 100.0).ceil() / 100.0;
    budget.reserve_rho = policy.reserve.rho.to_string();
    Some(budget)
}

impl ExportArguments {
    fn run(self, instance: &Instance, policy: &Policy, output: &Output) -> Result<()> {
        let history = read_ledger(instance)?;
        check_open(instance, &history, "operator")?;
        let id = self.id.as_str();
        let publication = with_run(instance, policy, |run| run.published(id))?;
        if self.to.exists() {
            return Err(Error::input(Code::I65, "the folder already exists")
                .at(self.to.display())
                .allowed("a folder that does not exist yet; nothing is overwritten"));
        }
        engine::run::write_proofs(instance)?;
        let geography = Vault::open(instance)?.geography()?;
        let licence = Licence { name: self.licence, url: self.licence_url };
        let about = formats::About {
            publisher: &instance.config.name,
            summary: summary(&publication.manifest.product)?,
        };
        let partner = match &self.partner {
            Some(name) => {
                Partner::of(instance, policy, Party::buyer(Name::new(name).map_err(of_access)?))?
            }
            None => Partner::operator(),
        };
        let withheld = with_run(instance, policy, |run| run.withheld_files(&partner, id))?;
        let budget = month_budget(&history, policy, &publication.manifest.period);
        let estimates = with_run(instance, policy, |run| {
            let cache = SnapshotCache::default();
            let session =
                QuerySession::open(&run, &cache, (Database::Released, None), partner.clone())?;
            session.estimates_of(&publication.manifest)
        })?;
        let mut sources = estimates.releases();
        sources.remove(id);
        let sources: Vec<String> = sources.into_iter().map(str::to_owned).collect();
        let export = formats::Export::new(&publication, about, licence, geography);
        let files = export.with_estimates(estimates).files(&withheld, budget)?;
        if !withheld.is_empty() {
            Output::note(
                "files with figures from a withdrawn release, or from a month outside the agreement, are left out",
            );
        }
        if self.partner.is_some() {
            with_run(instance, policy, |run| {
                run.download_file(&partner, id, "export")?;
                // If one of these is withdrawn, the partner must learn of it too.
                sources.iter().try_for_each(|source| run.download_rows(&partner, source))
            })?;
        }
        // Written under a temporary name, then renamed, so that nobody sees a partial export.
        let draft = self.to.with_extension("draft");
        let written = write_all(&draft, &files).and_then(|()| std::fs::rename(&draft, &self.to));
        written.map_err(|cause| {
            drop(std::fs::remove_dir_all(&draft));
            Error::fault(Code::F01, format!("cannot write: {cause}")).at(self.to.display())
        })?;
        let names: Vec<&str> = files.iter().map(|it| it.path.as_str()).collect();
        let value = json!({ "release": id, "folder": self.to, "files": names });
        output.result(&value, || {
            let lines = files.iter().map(|it| format!("{:<44} {}\n", it.path, title(it)));
            format!("{}: {} files\n{}", self.to.display(), files.len(), lines.collect::<String>())
        })
    }
}

/// What an exported file is. Code lists and pools share the manifest's kind, since a released enum gains no variant.
fn title(file: &formats::File) -> &'static str {
    match file.path.as_str() {
        Grid::FILE => "Code lists, from which the hidden cells follow (JSON)",
        ReleasePools::FILE => "Which pairs of places are counted together in pools (JSON)",
        BaselineDays::FILE => "The days that each baseline is made of (JSON)",
        _ => file.kind.title(),
    }
}

/// What a product is, or an answer.
fn summary(product: &str) -> Result<&'static str> {
    match product.into() {
        ledger::Subject::Question => {
            Ok("The answer to a question about a month of a mobile operator's customers.")
        }
        other => Ok(product::named(other.name())?.summary),
    }
}

fn write_all(folder: &Path, files: &[formats::File]) -> std::io::Result<()> {
    std::fs::create_dir_all(folder)?;
    for file in files {
        let path = folder.join(&file.path);
        path.parent().map_or(Ok(()), std::fs::create_dir_all)?;
        std::fs::write(path, &file.bytes)?;
    }
    Ok(())
}

fn list(instance: &Instance, policy: &Policy, output: &Output) -> Result<()> {
    let charges = read_ledger(instance)?.charges();
    let published = |product: &str| -> Vec<String> {
        let own = charges.iter().filter(|it| it.charge.subject == product);
        let releases = own.filter_map(|it| match &it.state {
            State::Published(it) => Some(it.release.clone()),
            State::Held(_) | State::Abandoned => None,
        });
        releases.collect()
    };
    let of_partners = engine::run::releases_of_partners(&*read_ledger(instance)?);
    let value: Vec<_> = policy
        .products
        .iter()
        .map(|it| {
            json!({
                "product": it.product.name,
                "summary": it.product.summary,
                "purpose": it.purpose,
                "rho": it.cost().map(|it| it.rho.to_string()),
                "published": published(it.product.name),
            })
        })
        .collect();
    output.result(&value, || {
        let mut text = String::new();
        for it in &policy.products {
            let cost = it.cost().unwrap_or_default();
            let name = it.product.name;
            let _ =
                writeln!(text, "{name:<14} rho {:<8} {}", cost.rho.to_string(), it.product.summary);
            let releases = published(name);
            if releases.is_empty() {
                let _ = writeln!(text, "               nothing published yet");
            }
            for release in releases {
                let path = instance.releases_dir().join(release);
                let _ = writeln!(text, "               {}", path.display());
            }
        }
        for (charge, it) in &of_partners {
            let _ = writeln!(
                text,
                "for {:<10} {}",
                charge.partner,
                instance.answers_dir().join(&it.release).display()
            );
        }
        text
    })
}

/// How products are released.
#[derive(Clone, Copy, Default)]
pub struct How<'how> {
    /// Why they are measured again, if they are.
    correction: Option<&'how str>,
    /// Whether a month may have fewer days than the policy asks for.
    partial: bool,
    /// Whether notes are left unsaid; the pages of each release have its caveats.
    is_quiet: bool,
    /// Whether outcomes are returned without their rows, of which a month has gigabytes.
    drops_rows: bool,
}

impl How<'_> {
    /// As usual, without notes.
    pub const QUIETLY: Self =
        Self { correction: None, partial: false, is_quiet: true, drops_rows: false };
}

/// What whoever ran a release is told: of a held one, nothing that was measured.
#[derive(serde::Serialize)]
#[serde(untagged)]
enum ReleaseResult<'own> {
    Published(&'own Manifest),
    Held { id: &'own str, held: bool, rho: &'own str, delta: &'own str },
}

impl<'own> ReleaseResult<'own> {
    fn of(outcome: &'own Outcome) -> Self {
        let own = &outcome.publication.manifest;
        if outcome.held {
            Self::Held { id: &own.id, held: true, rho: &own.rho, delta: &own.delta }
        } else {
            Self::Published(own)
        }
    }
}

/// Releases `products` one after the other.
pub fn run(
    instance: &Instance,
    policy: &Policy,
    products: &[&str],
    (period, how): (Period, How<'_>),
) -> Result<Vec<Outcome>> {
    attempt(instance, policy, products, period, how)?.finish()
}

/// Tries each product, whatever became of those before it.
fn attempt(
    instance: &Instance,
    policy: &Policy,
    products: &[&str],
    period: Period,
    how: How<'_>,
) -> Result<Attempts> {
    let say = |text: &str| {
        if !how.is_quiet {
            Output::note(text);
        }
    };
    if policy.approval == Approval::None {
        say("no officer has to approve releases: approval = \"none\" in policy.toml");
    }
    let code_hash = code_hash()?;
    let bar = Bar::new("releasing");
    let run = Run {
        waiting: &waiting,
        pace: &server::pace,
        partial: how.partial,
        ..Run::new(instance, policy, Program { name: PROGRAM, digest: &code_hash })?
    };
    let products = &match products {
        [one] => vec![*one],
        all => super::plan::present((instance, policy, &*run.history()?), all, period)?,
    };
    let total = u64::try_from(products.len()).unwrap_or(u64::MAX);
    let progress = |done, total| bar.step("counting", done, total);
    let batch = Batch::of(products.iter().map(|it| (*it, period)), &progress);
    let mut attempts = Attempts::default();
    let mut notes = Notes::for_products(products.len());
    for (done, product) in (0..).zip(products) {
        bar.at(done, total);
        // A product that the policy lacks is refused below.
        let shortfall = run.shortfall(product, period).ok().flatten();
        let outcome = match how.correction {
            Some(reason) => run.correct(product, period, reason),
            None => run.product_in(&batch, product, period),
        };
        let mut outcome = match outcome {
            Ok(outcome) => outcome,
            Err(cause) if cause.code() == Code::P16 && done > 0 => {
                say(&format!("{product} was not run: {cause}"));
                continue;
            }
            Err(cause) => {
                attempts.failed(product, cause);
                continue;
            }
        };
        if !outcome.existed() {
            let manifest = &outcome.publication.manifest;
            if let (None, Some(earlier)) = (&manifest.series, of_other_days(instance, manifest)?) {
                say(&format!(
                    "{earlier} covers different days of the month; this release is a new measurement, and was charged"
                ));
            }
            if let Some(shortfall) = shortfall.filter(|_| outcome.charged != Some(Budget::ZERO)) {
                say(&format!("warning: this measurement of {product} {shortfall}"));
            }
            let id = &manifest.id;
            Trail::of(&instance.root)
                .note(Happened::Charged, None, None, Some(id))
                .map_err(of_access)?;
            owed(instance, policy, id)?;
        }
        if outcome.publication.manifest.series.is_some() {
            for days in spans(run.left_out(product, period)?.into_iter()) {
                say(&format!(
                    "{product}: {days} is partial or has further files, and is left out; `quorate days accept {days}` counts it"
                ));
            }
        }
        notes.add(&outcome, policy.product(product)?);
        if how.drops_rows {
            outcome.publication.sheet.rows = Vec::new();
        }
        attempts.outcomes.push(outcome);
    }
    notes.lines().for_each(|line| say(&line));
    if policy.products.is_empty() {
        return Err(Error::policy(Code::P03, "the policy has no product"));
    }
    Ok(attempts)
}

/// What the release of a series adds and lacks; nothing for another release.
pub fn series_notes(manifest: &Manifest) -> Vec<String> {
    let (Some(series), Some(days)) = (&manifest.series, manifest.days()) else { return Vec::new() };
    let listed = |days: &[u8]| days.iter().map(u8::to_string).collect::<Vec<_>>().join(", ");
    let mut notes = vec![format!(
        "new days: {}; the release covers {days}, and charge {} paid rho {} for the whole month",
        listed(&series.added),
        series.charge,
        series.rho
    )];
    if !series.lost.is_empty() {
        notes.push(format!(
            "these days were drawn and not published, and stay missing: {}",
            listed(&series.lost)
        ));
    }
    notes
}

/// The newest release of the same month and product that is of other days.
fn of_other_days(instance: &Instance, own: &Manifest) -> Result<Option<String>> {
    let charges = read_ledger(instance)?.charges();
    let same = charges.iter().rev().filter(|it| {
        it.charge.subject == own.product.as_str()
            && it.charge.period == own.period
            && about(&it.charge.snapshot) != about(&own.snapshot)
    });
    let mut published = same.filter_map(|it| match &it.state {
        State::Published(it) => Some(it.release.clone()),
        State::Held(_) | State::Abandoned => None,
    });
    Ok(published.next())
}
