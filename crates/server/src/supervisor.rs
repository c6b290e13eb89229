//! A process that supervises one user's PostgreSQL. It creates the data folder and starts the database, and removes
//! both when the server is gone or when the database uses too much disk space.
//!
//! The folder contains nothing that this user may not read. Source: PostgreSQL 15, chapters 19 and 20.

use std::fs::{self, DirBuilder};
use std::io::{self, Write};
use std::os::fd::AsFd;
use std::os::unix::fs::{DirBuilderExt, chown};
use std::os::unix::process::CommandExt;
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use error::{Code, Error, Result};
use nix::errno::Errno;
use nix::poll::{PollFd, PollFlags, PollTimeout, poll};
use nix::sys::resource::{Resource, setrlimit};
use nix::unistd::{User, geteuid};
use query::Database;
use rustix::process::{Pid, Signal, kill_process, set_parent_process_death_signal};

use crate::limits::process::{held, yields};
use crate::time_texts;

/// The role that owns the database and acts for the server; no user may have this name.
pub const OWNER: &str = "_quorate";

/// 512 MB: the memory limit for one of its processes; each session has one process.
const MEMORY: u64 = 512_000_000;

/// 1 GB: the memory limit for all its processes together.
const TOGETHER: u64 = 1_000_000_000;

/// 1 GiB: the maximum size of one file. PostgreSQL begins another file there, and takes a lower limit for a damaged disk.
const FILE: u64 = 1 << 30;

/// 2 GB: the maximum size of its folder, which starts at about 25 MB.
const FOLDER: u64 = 2_000_000_000;

/// 1 GB stays free on the disk: a database that has grown over 200 MB is stopped first.
const FREE: u64 = 1_000_000_000;
const GROWN: u64 = 200_000_000;

/// 100 MB: free disk space must shrink by at least this much before the folder is measured again.
const STEP: u64 = 100_000_000;

/// A quarter of a second: the interval between checks; and the number of checks at shutdown before it is killed.
const LOOK: u16 = 250;
const PATIENCE: usize = 12;

/// Its user has been admitted by the second check.
const BEGUN: u32 = 2;

/// Its folder is measured every minute in any case: many small files take little space.
const MINUTE: u32 = 240;

/// The maximum number of files; it starts with seven hundred.
const FILES: u64 = 20_000;

/// Its start-up settings: one socket, no network, no crash recovery, and no processes other than those of sessions.
const SETTINGS: [&str; 24] = [
    "listen_addresses=",
    "unix_socket_permissions=0700",
    "max_connections=130",
    "shared_buffers=16MB",
    "work_mem=16MB",
    "temp_file_limit=1GB",
    "dynamic_shared_memory_type=mmap",
    "huge_pages=off",
    "fsync=off",
    "synchronous_commit=off",
    "full_page_writes=off",
    "wal_level=minimal",
    "max_wal_senders=0",
    "min_wal_size=2MB",
    "max_wal_size=64MB",
    "autovacuum=off",
    "jit=off",
    "max_worker_processes=0",
    "max_parallel_workers=0",
    "max_parallel_workers_per_gather=0",
    "max_logical_replication_workers=0",
    "log_min_messages=fatal",
    "timezone=UTC",
    "log_timezone=UTC",
];

/// The scripts that set up a new instance, each with the database that it runs in. They leave the databases that only
/// admitted users may enter, and no others, because everything is copied for each user.
fn scripts() -> [(&'static str, String); 2] {
    let (mut first, mut second) =
        (time_texts::of_instance(), vec!["DROP DATABASE template1".to_owned()]);
    for database in Database::ALL {
        let name = database.name();
        first.push(format!("CREATE DATABASE {name}"));
        second.extend([
            format!("REVOKE ALL ON DATABASE {name} FROM PUBLIC"),
            format!("ALTER DATABASE {name} SET search_path = {}, public", database.search_path()),
            format!("COMMENT ON DATABASE {name} IS '{}'", database.summary()),
        ]);
    }
    let removals = [
        "UPDATE pg_database SET datistemplate = false",
        "DROP DATABASE template0",
        "DROP DATABASE postgres",
    ];
    first.extend(removals.map(str::to_owned));
    for (settings, value) in [
        (&["purpose", "period", "within"][..], "''"),
        (&["fresh", "intervals", "ranges", "weighted"], "off"),
    ] {
        second.extend(
            settings.iter().map(|name| format!("ALTER ROLE ALL SET quorate.{name} = {value}")),
        );
    }
    [("template1", first.join("\n") + "\n"), (Database::Protected.name(), second.join("\n") + "\n")]
}

/// Objects from this OID on belong to users: pgAdmin and others hide databases with lower OIDs. Source: PostgreSQL 15,
/// `FirstNormalObjectId`.
const FIRST_OF_USERS: &str = "16384";

/// The file that marks the template's folder as complete.
pub const READY: &str = "ready";

/// Keeps an unused PostgreSQL in a new `folder` until standard input ends, as the template that others are copied from.
///
/// # Errors
/// `F18` when it cannot be made.
pub fn first(programs: &Path, folder: &Path) -> Result<()> {
    let unstarted = unstarted(programs);
    limit().map_err(|cause| unstarted(&cause))?;
    let kept = TemporaryFolder::new(folder).map_err(|cause| unstarted(&cause))?;
    let told = kept
        .command(&programs.join("initdb"))
        .args(["--pgdata=data", "--auth=trust", "--encoding=UTF8", "--locale=C.UTF-8"])
        .args(["--username", OWNER, "--no-sync", "--wal-segsize=1"])
        .output()
        .map_err(|cause| unstarted(&cause))?;
    if !told.status.success() {
        let said = String::from_utf8_lossy(&told.stderr);
        return Err(unstarted(&said.lines().next().unwrap_or("initdb failed without a message")));
    }
    let mut numbered = kept.command(&programs.join("pg_resetwal"));
    let numbered = numbered.args(["-o", FIRST_OF_USERS, "-D", "data"]).status();
    if !numbered.map_err(|cause| unstarted(&cause))?.success() {
        return Err(unstarted(&"its databases cannot be numbered"));
    }
    for (database, lines) in scripts() {
        let mut alone = kept.command(&programs.join("postgres"));
        // This leaves little of its log to be copied.
        let settings = ["fsync=off", "min_wal_size=2MB", "max_wal_size=2MB", "exit_on_error=on"];
        alone.args(["--single", "-D", "data"]).args(settings.iter().flat_map(|it| ["-c", it]));
        let made = (|| {
            let mut alone = alone.arg(database).stdin(Stdio::piped()).spawn()?;
            alone.stdin.take().map_or(Ok(()), |mut it| it.write_all(lines.as_bytes()))?;
            alone.wait()
        })();
        let made = made.map_err(|cause| unstarted(&cause))?;
        if !made.success() {
            return Err(unstarted(&format!("its databases cannot be created: {made}")));
        }
    }
    fs::write(folder.join(READY), "").map_err(|cause| unstarted(&cause))?;
    wanted(None).map_err(|cause| unstarted(&cause)).map(drop)
}

fn unstarted(programs: &Path) -> impl Fn(&dyn std::fmt::Display) -> Error + Copy {
    move |cause| {
        Error::fault(Code::F18, format!("no PostgreSQL starts: {cause}")).at(programs.display())
    }
}

/// Keeps the PostgreSQL of `programs` in a new `folder` until standard input ends; it begins as a copy of `first`.
///
/// # Errors
/// `F18` when it does not start.
pub fn run(programs: &Path, folder: &Path, first: &Path) -> Result<()> {
    let unstarted = unstarted(programs);
    limit().map_err(|cause| unstarted(&cause))?;
    let kept = TemporaryFolder::new(folder).map_err(|cause| unstarted(&cause))?;
    let mut copy = kept.command(Path::new("cp"));
    let copied = copy.args(["-r", "--reflink=auto"]).arg(first.join("data")).arg("data").status();
    if !copied.map_err(|cause| unstarted(&cause))?.success() {
        return Err(unstarted(&"its initial data folder cannot be copied"));
    }
    // It must end with this process, however that ends; only the child process itself can request that.
    let mut own = kept.command(Path::new("/proc/self/exe"));
    let own = own.arg("keeper").args([programs, folder]).arg("--started").spawn();
    let mut postgres = own.map_err(|cause| unstarted(&cause))?;
    let watched = watch(folder, &mut postgres);
    end(&mut postgres);
    watched.map_err(|cause| unstarted(&cause))
}

/// Replaces this process with the PostgreSQL of a folder, which ends with the parent process.
///
/// # Errors
/// `F18` when it does not start.
pub fn start(programs: &Path, folder: &Path) -> Result<()> {
    let unstarted = |cause: io::Error| unstarted(programs)(&cause);
    set_parent_process_death_signal(Some(Signal::QUIT)).map_err(|it| unstarted(it.into()))?;
    let mut postgres = Command::new(programs.join("postgres"));
    postgres.arg("-D").arg(folder.join("data")).arg("-k").arg(folder);
    postgres.args(SETTINGS.iter().flat_map(|it| ["-c", it]));
    Err(unstarted(postgres.exec()))
}

/// Stops it at once, because nothing in it needs to be kept, and kills any process that does not respond.
fn end(postgres: &mut Child) {
    let process = postgres.id();
    let all = children(process);
    signal(process, Signal::QUIT);
    for _ in 0..PATIENCE {
        if !matches!(postgres.try_wait(), Ok(None)) {
            return;
        }
        std::thread::sleep(Duration::from_millis(LOOK.into()));
    }
    all.into_iter().chain([process]).for_each(|it| signal(it, Signal::KILL));
    drop(postgres.wait());
}

/// The children of a process: for PostgreSQL, its sessions and auxiliary processes.
#[must_use]
pub fn children(process: u32) -> Vec<u32> {
    let told = fs::read_to_string(format!("/proc/{process}/task/{process}/children"));
    told.unwrap_or_default().split_whitespace().filter_map(|it| it.parse().ok()).collect()
}

fn signal(process: u32, signal: Signal) {
    if let Some(process) = i32::try_from(process).ok().and_then(Pid::from_raw) {
        // A process that has ended needs no signal.
        kill_process(process, signal).unwrap_or_default();
    }
}

/// The session that was asked to end, and how often.
#[derive(Default)]
pub struct Share(u32, usize);

impl Share {
    /// Ends the largest session when the sessions of these instances together hold more than `most` bytes; kills it
    /// after repeated requests.
    pub fn look(&mut self, postgres: impl IntoIterator<Item = u32>, most: u64) {
        let held = |it: u32| Some((held(it)?, it));
        let all: Vec<(u64, u32)> =
            postgres.into_iter().flat_map(children).filter_map(held).collect();
        if all.iter().map(|it| it.0).sum::<u64>() > most
            && let Some((_, largest)) = all.into_iter().max()
        {
            *self = if self.0 == largest { Self(largest, self.1 + 1) } else { Self(largest, 0) };
            signal(largest, if self.1 < 4 { Signal::TERM } else { Signal::KILL });
        }
    }
}

/// Sets the resource limits for each of its processes.
fn limit() -> io::Result<()> {
    setrlimit(Resource::RLIMIT_DATA, MEMORY, MEMORY)?;
    setrlimit(Resource::RLIMIT_FSIZE, FILE, FILE)?;
    setrlimit(Resource::RLIMIT_CORE, 0, 0)?;
    // Be the first to be killed when the machine runs out of memory; if that cannot be set, the default applies.
    drop(fs::write("/proc/self/oom_score_adj", "800"));
    Ok(())
}

/// A folder that is removed when this value is dropped.
struct TemporaryFolder<'folder> {
    folder: &'folder Path,
    /// Its owner, if this process is root: PostgreSQL does not run as root.
    owner: Option<User>,
}

impl<'folder> TemporaryFolder<'folder> {
    fn new(folder: &'folder Path) -> io::Result<Self> {
        let known = |name| User::from_name(name).ok().flatten();
        let owner = if geteuid().is_root() {
            let owner = known("postgres").or_else(|| known("nobody"));
            Some(owner.ok_or_else(|| io::Error::other("there is no user postgres or nobody"))?)
        } else {
            None
        };
        DirBuilder::new().mode(0o700).create(folder)?;
        let kept = Self { folder, owner };
        if let Some(owner) = &kept.owner {
            chown(folder, Some(owner.uid.as_raw()), Some(owner.gid.as_raw()))?;
        }
        Ok(kept)
    }

    /// A program that runs in the folder as its owner.
    fn command(&self, program: &Path) -> Command {
        let mut command = Command::new(program);
        command.current_dir(self.folder).stdin(Stdio::null()).stdout(Stdio::null());
        command.stderr(Stdio::null());
        if let Some(owner) = &self.owner {
            command.uid(owner.uid.as_raw()).gid(owner.gid.as_raw());
        }
        command
    }
}

impl Drop for TemporaryFolder<'_> {
    fn drop(&mut self) {
        // A starting server cleans up any leftovers.
        drop(fs::remove_dir_all(self.folder));
    }
}

/// Whether the server still needs this instance after so many milliseconds; without a timeout, waits until it does not.
fn wanted(within: Option<u16>) -> io::Result<bool> {
    loop {
        let stdin = io::stdin();
        let mut server = [PollFd::new(stdin.as_fd(), PollFlags::POLLHUP)];
        match poll(&mut server, within.map_or(PollTimeout::NONE, PollTimeout::from)) {
            Err(Errno::EINTR) if within.is_none() => {}
            Ok(0) | Err(Errno::EINTR) => return Ok(true),
            Ok(_) => return Ok(false),
            Err(cause) => return Err(cause.into()),
        }
    }
}

/// Waits until the instance is no longer needed, has ended, or exceeds a limit.
fn watch(folder: &Path, postgres: &mut Child) -> io::Result<()> {
    let (mut free_then, mut bytes, mut share) = (free(folder), 0, Share::default());
    for look in 1_u32.. {
        if !wanted(Some(LOOK))? {
            return Ok(());
        }
        if look == BEGUN {
            // Until now a user was waiting for it. Its future sessions run at a lower priority.
            yields(postgres.id());
        }
        if let Some(ended) = postgres.try_wait()? {
            return Err(io::Error::other(format!("it has ended: {ended}")));
        }
        share.look([postgres.id()], TOGETHER);
        let now = free(folder);
        // The disk may be the one that the ledger is written to.
        let most = if now < FREE { GROWN } else { FOLDER };
        // It cannot have grown by more than the free space has shrunk; if others write a lot, every supervisor would
        // measure in vain.
        let room = most.saturating_sub(bytes).max(STEP);
        if now.saturating_add(room) < free_then || look.is_multiple_of(MINUTE) {
            let files;
            (files, bytes) = size(folder);
            if bytes > most || files > FILES {
                return Err(io::Error::other("it uses too much disk space"));
            }
            free_then = now;
        }
        free_then = free_then.max(now);
    }
    Ok(())
}

/// The free bytes on the folder's file system.
fn free(folder: &Path) -> u64 {
    rustix::fs::statvfs(folder).map_or(0, |it| it.f_bavail.saturating_mul(it.f_frsize))
}

/// The number and total size of the files below a folder; files that vanish during the scan do not count.
fn size(folder: &Path) -> (u64, u64) {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    let of = |it: fs::DirEntry| match it.metadata() {
        Ok(about) if about.is_dir() => size(&it.path()),
        Ok(about) => (1, about.len()),
        Err(_) => (0, 0),
    };
    entries.map(of).fold((0, 0), |all, it| (all.0 + it.0, all.1.saturating_add(it.1)))
}
