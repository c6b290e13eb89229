//! The command line: one subcommand, one file. Data on standard output, progress on standard error.
//!
//! The program sets its own umask, which also covers what libraries write; exports and simulated files keep the user's.

mod ask;
mod certificate;
mod command;
mod demo;
#[cfg(test)]
mod examples;
mod help;
mod nightly;
mod output;
mod progress;
mod prompt;
mod signals;
mod stops;
mod telemetry;

use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::{CommandFactory, FromArgMatches, Parser, Subcommand};
use error::Code;
use nix::sys::stat::{Mode, umask};

use output::Output;

// Naming the crate links it.
#[cfg(feature = "jemalloc")]
use allocator as _;

/// Statistics about groups of fifty people or more, and nothing about anyone.
#[derive(Parser)]
#[command(name = "quorate", version = env!("QUORATE_VERSION"), max_term_width = 100)]
struct Arguments {
    /// Configuration of the data folder to work in.
    #[arg(long, global = true, default_value = "quorate.toml", value_name = "FILE", value_parser = configuration)]
    config: PathBuf,
    /// Print machine-readable JSON.
    #[arg(long, global = true)]
    json: bool,
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    /// Simulate an operator, load it, release its products, and open the portal.
    Demo(command::demo::Demo),
    /// Write the raw files of a simulated operator, together with the true values.
    Simulate(command::simulate::Simulate),
    /// Create a data folder.
    Init(command::init::Init),
    /// Check the settings, or print their JSON Schema.
    #[command(subcommand)]
    Config(command::config::Config),
    /// Do the nightly work: load new deliveries, release, update the mirror, purge.
    Run(command::run::Run),
    /// Show loaded days, the last run, budget, disk and keys, and what waits for whom.
    Status,
    /// Load raw files into the vault.
    Ingest(command::ingest::Ingest),
    /// Propose mapping files from samples of raw files.
    #[command(subcommand)]
    Mapping(command::mapping::Mapping),
    /// Show which days are loaded for each class of data.
    #[command(subcommand)]
    Vault(command::vault::Vault),
    /// Add, list and remove own zones: circles and polygons to ask about.
    #[command(subcommand)]
    Zones(command::zones::Zones),
    /// List, add and remove sensitive places, where nobody is counted.
    #[command(subcommand)]
    Sensitive(command::sensitive::Sensitive),
    /// Show the list of people, places and sites that are never counted, or recover it.
    #[command(subcommand)]
    Exclusions(command::exclusions::Exclusions),
    /// List the sites and apps that are counted, add some, or take a newer list.
    #[command(subcommand)]
    Sites(command::sites::Sites),
    /// Count, mark or leave out days that are doubtful or missing.
    #[command(subcommand)]
    Days(command::days::Days),
    /// List rejected rows, and read them again.
    #[command(subcommand)]
    Quarantine(command::quarantine::Quarantine),
    /// List, plan, approve, run, publish and withdraw releases.
    #[command(subcommand)]
    Release(command::release::Release),
    /// Run SQL, or open a prompt: questions are charged, released tables are free.
    Query(command::query::Query),
    /// Estimate a measure from the published figures, with its range; free.
    Estimate(command::estimate::Estimate),
    /// Load independent counts, such as door counters, and compare the estimates with them.
    #[command(subcommand)]
    Counts(command::counts::Counts),
    /// Estimate an event's attendance, build-up, origins and ages; charged as questions.
    Event(command::event::Event),
    /// Serve the portal, and partners' queries over PostgreSQL, Flight SQL and HTTP.
    Serve(command::serve::Serve),
    /// Queue the tasks of a cluster; needs no data folder.
    #[cfg(feature = "cluster")]
    Scheduler(command::cluster::Scheduler),
    /// Load and count for a cluster; needs no data folder.
    #[cfg(feature = "cluster")]
    Worker(command::cluster::Worker),
    /// Issue the certificates of a cluster, check it, and fill its storage.
    #[cfg(feature = "cluster")]
    #[command(subcommand)]
    Cluster(command::cluster::Cluster),
    /// Execute statements for a server; started by the server.
    #[command(hide = true)]
    Compute,
    /// Supervise PostgreSQL for a server; started by the server.
    #[command(hide = true)]
    Keeper {
        /// The folder of the PostgreSQL programs.
        programs: PathBuf,
        /// Its working folder.
        folder: PathBuf,
        /// The folder of the first PostgreSQL, which this one starts as a copy of; omit it for the first.
        #[arg(long)]
        first: Option<PathBuf>,
        /// The folder is ready: execute PostgreSQL.
        #[arg(long)]
        started: bool,
    },
    /// Keep a copy of what was published in your own PostgreSQL database.
    Mirror(command::mirror::Mirror),
    /// Manage users: who may log in, and in which role.
    User(command::user::User),
    /// List, nominate, approve and remove the officers whose approvals count.
    #[command(subcommand)]
    Officer(command::officer::Officer),
    /// Manage tokens, which programs use to log in instead of a password.
    #[command(subcommand)]
    Token(command::token::Token),
    /// Set up a partner: its agreement, its first user and how it connects.
    #[command(subcommand)]
    Partner(command::partner::Partner),
    /// List, check and approve agreements with partners.
    #[command(subcommand)]
    Agreement(command::agreement::Agreement),
    /// Read and check what was charged and published.
    #[command(subcommand)]
    Ledger(command::ledger::Ledger),
    /// Publish the public register, and collect the cosignatures of its witnesses.
    #[command(subcommand)]
    Register(command::register::Register),
    /// Witness or monitor another operator's register; needs no data folder.
    #[command(subcommand)]
    Witness(witness::Command),
    /// List, rotate, destroy, back up and restore keys.
    #[command(subcommand)]
    Keys(command::keys::Keys),
    /// Handle data subject requests: objection, erasure, export, status and receipts.
    #[command(subcommand)]
    Subject(command::subject::Subject),
    /// Run published attacks against releases, to test the protection.
    #[command(subcommand)]
    Lab(command::lab::Lab),
    /// Check the data folder, keys, limit of open files, clock and disk, and show versions.
    Doctor(command::doctor::Doctor),
    /// Show who logged in, what was charged for whom, and who changed access rights.
    Trail(command::trail::Trail),
    /// Write an encrypted copy of the data folder, without its keys, even while it is in use.
    Backup(command::backup::Backup),
    /// Make a data folder from a backup; what was charged since still counts.
    Restore(command::restore::Restore),
    /// Bring a data folder of an earlier version to this version's format.
    Upgrade(command::upgrade::Upgrade),
    /// Remove data past its retention period, and the rows of people who objected.
    Purge(command::purge::Purge),
    /// Immediately stop all answers and releases, or one partner's access.
    Freeze(command::freeze::Freeze),
    /// Lift a freeze; needs two officers.
    Thaw(command::freeze::Thaw),
    /// Check legal duties.
    #[command(subcommand)]
    Check(command::check::Check),
    /// Write a legal text to start from, filled in from policy and ledger.
    Text(command::text::Text),
    /// Check, compare, explain and approve the policy.
    #[command(subcommand)]
    Policy(command::policy::Policy),
    /// Print the manual, or write a page for each command into a folder.
    Man {
        /// The folder, e.g. /usr/local/share/man/man1.
        #[arg(value_name = "FOLDER")]
        into: Option<PathBuf>,
    },
    /// Print the completion script of a shell.
    Completion {
        /// The shell.
        shell: clap_complete::Shell,
    },
}

impl Command {
    /// Whether what it writes is to be given away: with the rights that the user's other files have.
    const fn is_for_others(&self) -> bool {
        use command::release::Release;
        matches!(
            self,
            Self::Simulate(_)
                | Self::Release(Release::Export(_))
                | Self::Register(command::register::Register::Export { .. })
                | Self::Witness(witness::Command::Monitor(_))
                | Self::Completion { .. }
                | Self::Man { .. }
        )
    }
}

/// A data folder has one configuration, so another name would silently stand for it.
fn configuration(text: &str) -> Result<PathBuf, &'static str> {
    let path = Some(PathBuf::from(text)).filter(|it| it.ends_with("quorate.toml"));
    path.ok_or("name the file quorate.toml of a data folder, such as data/quorate.toml")
}

/// The data folder of a file of settings.
fn folder_of(config: &Path) -> PathBuf {
    config.parent().filter(|folder| !folder.as_os_str().is_empty()).unwrap_or(Path::new(".")).into()
}

fn main() -> ExitCode {
    let matches = help::with_groups(help::with_examples()).try_get_matches();
    let arguments = match matches.and_then(|it| Arguments::from_arg_matches(&it)) {
        Ok(arguments) => arguments,
        Err(cause) => return misread(&cause),
    };
    let output = Output::new(arguments.json);
    let folder = folder_of(&arguments.config);
    if !arguments.command.is_for_others() {
        // Whatever is made of an instance, by whichever library, is the operator's alone.
        umask(Mode::from_bits_truncate(0o077));
    }
    if !matches!(arguments.command, Command::Doctor(_) | Command::Compute | Command::Keeper { .. })
    {
        command::doctor::warn(&folder);
    }
    #[cfg(feature = "cluster")]
    vault::workers::provide(command::cluster::dispatch);
    let is_helper = matches!(arguments.command, Command::Compute | Command::Keeper { .. });
    // A freeze waits for nothing.
    if !is_helper && !matches!(arguments.command, Command::Freeze(_)) {
        record_rights(&folder);
    }
    let exit_code = run(arguments.command, &folder, &output);
    if !is_helper {
        record_rights(&folder);
    }
    exit_code
}

/// Lets the record of rights see what people edited before a command, and what the command changed.
fn record_rights(folder: &Path) {
    // The command itself says if it needs a data folder.
    let Ok(instance) = vault::instance::Instance::open(folder) else { return };
    if let Err(cause) = engine::run::record_rights(&instance) {
        Output::note(&format!(
            "warning: a restore could undo the latest changes of rights, because the key folder has not recorded them\n{cause}"
        ));
    }
}

fn run(command: Command, folder: &Path, output: &Output) -> ExitCode {
    let outcome = match command {
        Command::Demo(demo) => demo.run(output),
        Command::Simulate(simulate) => simulate.run(output),
        Command::Init(init) => init.run(output),
        Command::Config(config) => config.run(folder, output),
        Command::Run(run) => match run.run(folder, output) {
            Ok(outcome) => return outcome,
            Err(cause) => Err(cause),
        },
        Command::Status => command::status::run(folder, output),
        Command::Ingest(ingest) => match ingest.run(folder, output) {
            Ok(outcome) => return outcome,
            Err(cause) => Err(cause),
        },
        Command::Mapping(mapping) => mapping.run(folder, output),
        Command::Vault(vault) => vault.run(folder, output),
        Command::Days(days) => days.run(folder, output),
        Command::Sensitive(sensitive) => sensitive.run(folder, output),
        Command::Exclusions(exclusions) => exclusions.run(folder, output),
        Command::Counts(counts) => counts.run(folder, output),
        Command::Sites(sites) => sites.run(folder, output),
        Command::Zones(zones) => zones.run(folder, output),
        Command::Quarantine(quarantine) => match quarantine.run(folder, output) {
            Ok(outcome) => return outcome,
            Err(cause) => Err(cause),
        },
        Command::Release(release) => release.run(folder, output),
        Command::Query(query) => query.run(folder, output),
        Command::Estimate(estimate) => estimate.run(folder, output),
        Command::Event(event) => event.run(folder, output),
        Command::Serve(serve) => serve.run(folder, output),
        Command::Mirror(mirror) => mirror.run(folder, output),
        #[cfg(feature = "cluster")]
        Command::Scheduler(scheduler) => scheduler.run(output),
        #[cfg(feature = "cluster")]
        Command::Worker(worker) => worker.run(),
        #[cfg(feature = "cluster")]
        Command::Cluster(cluster) => cluster.run(folder, output),
        Command::Compute => server::worker::run(),
        Command::Keeper { programs, folder, started: true, .. } => {
            server::supervisor::start(&programs, &folder)
        }
        Command::Keeper { programs, folder, first: Some(first), .. } => {
            server::supervisor::run(&programs, &folder, &first)
        }
        Command::Keeper { programs, folder, .. } => server::supervisor::first(&programs, &folder),
        Command::User(user) => user.run(folder, output),
        Command::Officer(officer) => officer.run(folder, output),
        Command::Token(token) => token.run(folder, output),
        Command::Partner(partner) => partner.run(folder, output),
        Command::Agreement(agreement) => agreement.run(folder, output),
        Command::Ledger(ledger) => ledger.run(folder, output),
        Command::Register(register) => register.run(folder, output),
        Command::Witness(witness) => witness.run(&|value, text| output.result(value, || text)),
        Command::Keys(keys) => keys.run(folder, output),
        Command::Subject(subject) => subject.run(folder, output),
        Command::Lab(lab) => lab.run(folder, output),
        Command::Doctor(doctor) => doctor.run(folder, output),
        Command::Trail(trail) => trail.run(folder, output),
        Command::Backup(backup) => backup.run(folder, output),
        Command::Restore(restore) => restore.run(output),
        Command::Upgrade(upgrade) => upgrade.run(folder, output),
        Command::Purge(purge) => purge.run(folder, output),
        Command::Freeze(freeze) => match freeze.run(folder, output) {
            Ok(outcome) => return outcome,
            Err(cause) => Err(cause),
        },
        Command::Thaw(thaw) => thaw.run(folder, output),
        Command::Check(check) => check.run(folder, output),
        Command::Text(text) => text.run(folder, output),
        Command::Policy(policy) => policy.run(folder, output),
        Command::Man { into } => command::man::run(help::with_examples(), into.as_deref()),
        Command::Completion { shell } => {
            let mut command = Arguments::command();
            clap_complete::generate(shell, &mut command, "quorate", &mut std::io::stdout());
            Ok(())
        }
    };
    match outcome {
        Ok(()) => ExitCode::SUCCESS,
        Err(cause) => {
            output.error(&cause);
            ExitCode::from(cause.exit_code())
        }
    }
}

/// Reports why a command line is invalid, also as JSON if that is requested.
fn misread(cause: &clap::Error) -> ExitCode {
    if cause.use_stderr() && std::env::args_os().any(|it| it == "--json") {
        let text = cause.to_string();
        let mut lines = text.lines().map(str::trim).filter(|it| !it.is_empty());
        let what = lines.next().unwrap_or_default().trim_start_matches("error: ").to_owned();
        let invalid =
            error::Error::input(Code::I85, what).remedy(lines.collect::<Vec<_>>().join("; "));
        Output::new(true).error(&invalid);
    } else {
        // Whoever does not read it any more has left.
        drop(cause.print());
    }
    ExitCode::from(u8::try_from(cause.exit_code()).unwrap_or(2))
}
