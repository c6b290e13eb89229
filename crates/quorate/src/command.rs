//! The subcommands.

pub mod agreement;
pub mod backup;
pub mod calendar;
pub mod check;
#[cfg(feature = "cluster")]
pub mod cluster;
pub mod config;
mod country;
pub mod counts;
pub mod custody;
pub mod days;
pub mod decide;
pub mod demo;
pub mod doctor;
pub mod estimate;
pub mod event;
pub mod exclusions;
pub mod fit;
pub mod freeze;
pub mod ingest;
pub mod init;
pub mod keys;
pub mod lab;
pub mod ledger;
pub mod loss;
pub mod man;
pub mod mapping;
pub mod menu;
pub mod mirror;
pub mod officer;
pub mod partner;
pub mod plan;
pub mod policy;
pub mod purge;
pub mod quarantine;
pub mod query;
pub mod register;
pub mod release;
pub mod restore;
pub mod run;
pub mod sensitive;
pub mod serve;
pub mod shares;
pub mod simulate;
pub mod sites;
pub mod status;
pub mod subject;
pub mod text;
pub mod token;
pub mod trail;
pub mod upgrade;
pub mod user;
pub mod validate;
pub mod vault;
pub mod zones;

use std::io::{BufRead, IsTerminal};

use ::vault::clock::Clock;
use ::vault::clock::SystemClock;
use ::vault::instance::Instance;
use ::vault::keys::Today;
use error::Code;
use error::Error;
use error::Result;
use publication::Period;

use crate::output::Output;

/// Program and version, for pages and manifests.
pub const PROGRAM: &str = concat!("quorate ", env!("CARGO_PKG_VERSION"));

/// The file of the program that runs.
pub fn program_path() -> Result<std::path::PathBuf> {
    std::env::current_exe().map_err(|cause| {
        Error::fault(Code::F06, format!("cannot find the path of this program: {cause}"))
            .caused_by(cause)
    })
}

/// The digest of the program that runs.
pub fn code_hash() -> Result<String> {
    static HASH: std::sync::OnceLock<String> = std::sync::OnceLock::new();
    if let Some(known) = HASH.get() {
        return Ok(known.clone());
    }
    let path = program_path()?;
    let mut hasher = blake3::Hasher::new();
    let read = std::fs::File::open(&path).and_then(|file| hasher.update_reader(file).map(drop));
    read.map_err(|cause| error::io_error("read", &path, &cause))?;
    Ok(HASH.get_or_init(|| hasher.finalize().to_hex().to_string()).clone())
}

/// The program's digest for a command that charges nothing. It takes a while, and only evidence is checked against it.
///
/// # Errors
/// As [`code_hash`].
pub fn code_hash_for(policy: &planning::policy::Policy) -> Result<String> {
    let is_needed = policy.evidence == planning::policy::EvidenceRule::Required;
    if is_needed { code_hash() } else { Ok(String::new()) }
}

/// The day on which something is to be destroyed: the clock's, if the newest month is near it or the operator vouches for it.
///
/// # Errors
/// `I82` when neither is so.
pub fn today(instance: &Instance, clock_is_right: bool) -> Result<Today> {
    let said = Today::said(instance.zone().to_datetime(SystemClock.now()).date());
    if clock_is_right {
        return Ok(said);
    }
    let refused = match Today::of(instance, &SystemClock) {
        Err(cause) if cause.code() == Code::I82 => cause,
        today => return today,
    };
    let input = std::io::stdin();
    if !input.is_terminal() || !std::io::stderr().is_terminal() {
        return Err(refused);
    }
    Output::note(&format!("{refused}\nIs the clock right? Type yes, then Enter:"));
    let mut answer = String::new();
    match input.lock().read_line(&mut answer) {
        Ok(_) if answer.trim().eq_ignore_ascii_case("yes") => Ok(said),
        _ => Err(refused),
    }
}

/// The current day in the operator's time zone.
pub fn local_day(instance: &Instance) -> jiff::civil::Date {
    instance.zone().to_datetime(SystemClock.now()).date()
}

/// The current month in the operator's time zone.
pub fn current_period(instance: &Instance) -> Period {
    Period::of(local_day(instance))
}

/// Says that another command is waited for.
pub fn waiting() {
    Output::note("waiting for another command that is writing to the ledger");
}
