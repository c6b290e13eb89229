//! `quorate scheduler`, `quorate worker`, and `quorate cluster certificate | revoke | check | compare | sync`.

use std::fmt::Write as _;
use std::io::Write as _;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};

use clap::{Args, Subcommand, ValueEnum};
use cluster::{Identity, Role};
use error::{Code, Error, Result, io_error};
use jiff::ToSpan;
use planning::policy::Policy;
use publication::Period;
use serde_json::json;
use support::thousands;
use vault::instance::{Config, Instance};
use vault::ranges;
use vault::workers::{Done, Job, Workers};

use crate::command::{code_hash, local_day};
use crate::output::Output;
use crate::telemetry::{Logs, Telemetry};

/// Sends a job to the workers that run this same program.
pub fn dispatch(job: &Job<'_>, done: &mut Done<'_>) -> Result<()> {
    cluster::dispatch(&code_hash()?, job, done)
}

/// How the scheduler runs.
#[derive(Args)]
pub struct Scheduler {
    /// The file that `quorate cluster certificate scheduler` wrote.
    #[arg(long, value_name = "FILE")]
    certificate: PathBuf,
    /// Where coordinators and workers connect, e.g. 0.0.0.0:50050.
    #[arg(long, value_name = "ADDRESS", default_value = "127.0.0.1:50050")]
    listen: SocketAddr,
}

impl Scheduler {
    pub fn run(self, output: &Output) -> Result<()> {
        let identity = Identity::read(&self.certificate, Role::Scheduler)?;
        let _logs = Telemetry::start(Logs::Json)?;
        let scheduler = cluster::Scheduler { listen: self.listen, identity, program: code_hash()? };
        let said = |at| {
            output.result(&json!({ "listening": at }), || format!("the scheduler listens on {at}"))
        };
        match scheduler.run(said)? {}
    }
}

/// How a worker runs.
#[derive(Args)]
pub struct Worker {
    /// The file that `quorate cluster certificate worker` wrote.
    #[arg(long, value_name = "FILE")]
    certificate: PathBuf,
    /// Host and port of the scheduler.
    #[arg(long, value_name = "ADDRESS", default_value = "127.0.0.1:50050")]
    scheduler: String,
    /// How many tasks run at once; by default one for each core.
    #[arg(long, value_parser = clap::value_parser!(u16).range(1..=1_024))]
    threads: Option<u16>,
    /// What all tasks may hold while they sort, e.g. "8 GB"; by default 512 MB for each.
    #[arg(long, value_name = "AMOUNT")]
    memory: Option<String>,
    /// Where the rest goes, encrypted, in files without a name; by default the folder for temporary files.
    #[arg(long, value_name = "FOLDER")]
    spill: Option<PathBuf>,
    /// What logs and errors call this worker; by default the machine's name.
    #[arg(long)]
    name: Option<String>,
}

impl Worker {
    pub fn run(self) -> Result<()> {
        let cores = || std::thread::available_parallelism().ok()?.get().try_into().ok();
        let threads = self.threads.or_else(cores).unwrap_or(1);
        let host = || Some(std::fs::read_to_string("/etc/hostname").ok()?.trim().to_owned());
        let worker = cluster::Worker {
            scheduler: self.scheduler,
            identity: Identity::read(&self.certificate, Role::Worker)?,
            program: code_hash()?,
            name: self.name.or_else(host).unwrap_or_else(|| "worker".to_owned()),
            threads,
            memory: self
                .memory
                .map_or(Ok(512_000_000 * u64::from(threads)), |it| Config::memory(&it))?,
            spill: self.spill.unwrap_or_else(std::env::temp_dir),
        };
        let _logs = Telemetry::start(Logs::Json)?;
        worker.run()
    }
}

/// A node that needs a certificate.
#[derive(Clone, Copy, ValueEnum)]
pub enum Node {
    Scheduler,
    Worker,
}

/// What to do with the cluster.
#[derive(Subcommand)]
pub enum Cluster {
    /// Write the key and the certificate of a scheduler or a worker to a new file.
    Certificate {
        /// Whom it is for.
        node: Node,
        /// The file; copy it to that machine, and delete it here.
        file: PathBuf,
        /// How long it is valid.
        #[arg(long, default_value_t = 365, value_parser = clap::value_parser!(i32).range(2..=3_650))]
        days: i32,
    },
    /// Stop accepting all certificates that were issued so far, e.g. after a machine was lost.
    Revoke {
        /// Confirm it: nothing runs on the cluster until scheduler and workers have new certificates.
        #[arg(long)]
        yes: bool,
    },
    /// Check that the scheduler answers, and that every worker can read and write the storage.
    Check,
    /// Count products here and on the workers, and say whether all exact counts are equal; nothing is charged or shown.
    Compare {
        /// The products.
        #[arg(required = true, value_name = "PRODUCT")]
        products: Vec<String>,
        /// The period, e.g. 2026-10.
        #[arg(long)]
        period: String,
    },
    /// Write to the storage what it lacks of the vault, and remove what is no longer needed.
    Sync {
        /// Remove everything first, e.g. after an object was damaged.
        #[arg(long)]
        all: bool,
    },
}

impl Cluster {
    pub fn run(self, folder: &Path, output: &Output) -> Result<()> {
        let instance = Instance::open(folder)?;
        let workers = || {
            Workers::of(&instance)?.ok_or_else(|| {
                Error::input(
                    Code::C01,
                    "quorate.toml has no [cluster], so everything runs on this machine",
                )
                .remedy("add [cluster] with `scheduler` and `storage` (docs/cluster.md)")
            })
        };
        match self {
            Self::Certificate { node, file, days } => certificate(&instance, node, (&file, days), output),
            Self::Revoke { yes: false } => Err(Error::input(
                Code::I85,
                "after this, nothing runs on the cluster until scheduler and workers have new certificates",
            )
            .remedy("confirm with --yes")),
            Self::Revoke { yes: true } => {
                vault::keys::end_cluster_authority(&instance)?;
                output.result(&json!({ "revoked": true }), || {
                    "revoked: issue new certificates for the scheduler and every worker, and start them again".to_owned()
                })
            }
            Self::Check => check(&instance, &workers()?, output),
            Self::Compare { products, period } => compare(&instance, &workers()?, (&products, period.parse()?), output),
            Self::Sync { all } => {
                let workers = workers()?;
                let (objects, bytes) = ranges::synchronise(&instance, all)?;
                output.result(&json!({ "objects": objects, "bytes": bytes }), || {
                    let (objects, bytes) = (thousands(objects), thousands(bytes));
                    format!("{} holds the vault in {objects} objects of {bytes} bytes", workers.storage.address())
                })
            }
        }
    }
}

fn certificate(
    instance: &Instance,
    node: Node,
    (path, days): (&Path, i32),
    output: &Output,
) -> Result<()> {
    let role = match node {
        Node::Scheduler => Role::Scheduler,
        Node::Worker => Role::Worker,
    };
    if path.exists() {
        return Err(Error::input(Code::C01, "the file exists already")
            .at(path.display())
            .remedy("name a new file"));
    }
    let until = local_day(instance).saturating_add(days.days());
    let pem = cluster::issue(instance, role, until)?;
    let written = std::fs::File::create_new(path).and_then(|mut it| it.write_all(pem.as_bytes()));
    written.map_err(|cause| io_error("write", path, &cause))?;
    engine::status::note_certificate(
        instance,
        &role.to_string(),
        until.saturating_sub(1.day()),
        local_day(instance),
    )?;
    output.result(&json!({ "file": path, "role": role.to_string(), "expires": until }), || {
        format!("wrote {}, which expires on {until}\nnext: copy it to the {role}'s machine, and run there: quorate {role} --certificate FILE", path.display())
    })
}

fn check(instance: &Instance, workers: &Workers<'_>, output: &Output) -> Result<()> {
    let checked = cluster::check(&code_hash()?, instance, workers)?;
    let silent: Vec<&str> = checked
        .workers
        .iter()
        .filter(|it| !checked.answered.contains(*it))
        .map(String::as_str)
        .collect();
    output.result(&checked, || {
        let mut text = format!(
            "scheduler  {}\nstorage    {}",
            workers.cluster.scheduler,
            workers.storage.address()
        );
        for worker in &checked.workers {
            let state = if silent.contains(&worker.as_str()) { "finished no task" } else { "ok" };
            let _ = write!(text, "\nworker     {worker}: {state}");
        }
        text
    })?;
    if silent.is_empty() {
        return Ok(());
    }
    Err(Error::fault(
        Code::C04,
        format!("no task of the check was finished by {}", silent.join(", ")),
    )
    .remedy("look at the log there: the worker is busy, has just gone, or cannot use the storage"))
}

fn compare(
    instance: &Instance,
    workers: &Workers<'_>,
    (products, period): (&[String], Period),
    output: &Output,
) -> Result<()> {
    let policy = Policy::read(instance)?;
    let products: Vec<&str> = products.iter().map(String::as_str).collect();
    let all = engine::run::compare_all((instance, &policy), workers, (&products, period))?;
    output.result(&all, || {
        let line = |it: &engine::run::Comparison| {
            let found = if it.equal { "equal" } else { "NOT EQUAL" };
            format!(
                "{:<20} {found:<9}  {:.1} s here, {:.1} s on the workers",
                it.product, it.seconds_here, it.seconds_on_workers
            )
        };
        all.iter().map(line).collect::<Vec<_>>().join("\n")
    })?;
    all.iter().find(|it| !it.equal).map_or(Ok(()), |it| {
        Err(Error::fault(Code::C04, format!("the workers count {} differently from this machine", it.product))
            .remedy("release nothing on this cluster; run `quorate cluster sync --all`, compare again, and report it if it stays"))
    })
}
