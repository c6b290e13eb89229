//! One PostgreSQL instance for each user who reads released tables over its protocol. It contains only what that user
//! may read.
//!
//! A statement there can affect only its own user. A spare instance waits for the next user; an instance that stays
//! unused for a while ends. Each has its own supervising process (`supervisor.rs`). docs/design/sql.md.

mod access;
mod database;
mod feed;
mod table;
mod usage;

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::fs;
use std::hash::{BuildHasher, RandomState};
use std::io::ErrorKind::NotFound;
use std::io::Read;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use error::{Code, Error, Result};
use query::{Database, Released};
use tokio::sync::{OnceCell, Semaphore, SemaphorePermit};

pub use self::database::{LedgerProgress, Readable, Reading};
use self::database::{PrivateDatabase, connect, failed};
use crate::mirror::quoted;
use crate::supervisor::{READY, Share, children};
use crate::workers::Launch;

/// The oldest version that supports all the start-up settings.
const OLDEST: u32 = 13;

/// 30 s: for one to start, unless its user waits longer.
const START: Duration = Duration::from_secs(30);

/// 20 s: how long a user waits for an instance when many connect at once; two cores set up about thirty meanwhile.
const PATIENCE: Duration = Duration::from_secs(20);

/// 20 ms: how often it is polled while it starts.
const ASK: Duration = Duration::from_millis(20);

/// 5 min: how long an unused instance is kept for a returning user.
const LINGER: Duration = Duration::from_mins(5);

/// 30 s: how long an instance stays reserved for a user who has left. Otherwise, with more users than instances, each
/// would take the instance of another who returns a moment later.
const RETURN: Duration = Duration::from_secs(30);

/// 30 s: how often unused instances are looked for.
const SWEEP: Duration = Duration::from_secs(30);

/// The maximum number of users with an instance; this server answers the others itself.
pub const MOST: usize = 64;

/// The number of spare instances for new users.
const SPARES: usize = 2;

/// The maximum number of instances, including the template that the others are copied from.
pub const ALL: usize = MOST + SPARES + 1;

/// 2 GB: the memory limit for the sessions of all instances together.
const TOGETHER: u64 = 2_000_000_000;

/// A second: how often their memory is checked.
const LOOK: Duration = Duration::from_secs(1);

/// The number of instances that start at a time, until their user can read. If many started at once, each would take as
/// long as all together, and they would starve other work.
const STARTS: usize = 2;

/// The templates that instances are copied from, by the folder of their programs. They never run, so all servers of a
/// process share them.
static TEMPLATES: tokio::sync::Mutex<BTreeMap<PathBuf, (PathBuf, Supervisor)>> =
    tokio::sync::Mutex::const_new(BTreeMap::new());

/// The programs of a PostgreSQL.
#[derive(Clone, Debug)]
pub struct Programs {
    /// Where they are.
    pub folder: PathBuf,
    /// The version, as it reports it.
    pub version: String,
}

impl Programs {
    /// The newest installed version: on the path, or in Debian's location.
    #[must_use]
    pub fn find() -> Option<Self> {
        let of_debian = fs::read_dir("/usr/lib/postgresql").into_iter().flatten().flatten();
        let path = std::env::var_os("PATH").unwrap_or_default();
        let all = std::env::split_paths(&path).chain(of_debian.map(|it| it.path().join("bin")));
        all.filter_map(|it| Self::of(&it)).max_by_key(Self::major)
    }

    /// The programs in a folder, if they exist and are new enough. Links are resolved: they may be in a folder that the
    /// user who runs them for root cannot read.
    #[must_use]
    pub fn of(folder: &Path) -> Option<Self> {
        let program = folder.join("postgres").canonicalize().ok()?;
        let folder = program.parent().filter(|it| it.join("initdb").exists())?;
        let told = Command::new(folder.join("postgres")).arg("--version").output().ok()?;
        let told = String::from_utf8(told.stdout).ok()?;
        let version = told.trim().strip_prefix("postgres (PostgreSQL) ")?.to_owned();
        Some(Self { folder: folder.to_owned(), version }).filter(|it| it.major() >= OLDEST)
    }

    fn major(&self) -> u32 {
        let digits = self.version.split(|it: char| !it.is_ascii_digit()).next();
        digits.and_then(|it| it.parse().ok()).unwrap_or(0)
    }
}

/// A user's instance, once it has started; holding this value marks it as in use.
pub type StartedInstance = Arc<OnceCell<Postmaster>>;

/// All instances are in use by others.
#[derive(Clone, Copy, Debug)]
pub struct Crowded;

/// All instances of a server.
pub struct Postmasters {
    launch: Launch,
    /// What they are started with.
    pub programs: Programs,
    of_users: Mutex<BTreeMap<String, StartedInstance>>,
    /// Spare instances for new users.
    spares: Mutex<Vec<Postmaster>>,
    filling: tokio::sync::Mutex<()>,
    starts: Semaphore,
    patience: Mutex<Duration>,
}

impl Postmasters {
    /// An empty pool; `launch` starts the supervising processes.
    #[must_use]
    pub fn new(launch: Launch, programs: Programs) -> Self {
        // Others are let in meanwhile.
        std::thread::spawn(clear);
        let (filling, patience) = (tokio::sync::Mutex::default(), Mutex::new(PATIENCE));
        let starts = Semaphore::new(STARTS);
        let (of_users, spares) = (Mutex::default(), Mutex::default());
        Self { launch, programs, of_users, spares, filling, starts, patience }
    }

    /// How long a user waits for an instance, before this server answers instead.
    pub fn patience(&self) -> Duration {
        *self.patience.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Changes that time.
    pub fn set_patience(&self, patience: Duration) {
        *self.patience.lock().unwrap_or_else(PoisonError::into_inner) = patience;
    }

    /// Ends all instances, each after its last session; for a process that outlives its server.
    pub fn close(&self) {
        self.lock().clear();
        self.spares().clear();
    }

    /// Starts the spare instances, for which a starting server waits 5 s, and ends instances that nobody uses.
    pub async fn run(&'static self) {
        let filled = tokio::spawn(self.fill());
        // A user who connects earlier waits for an instance.
        drop(tokio::time::timeout(Duration::from_secs(5), filled).await);
        tokio::spawn(async move {
            loop {
                tokio::time::sleep(SWEEP).await;
                self.sweep();
            }
        });
        std::thread::spawn(|| {
            let mut share = Share::default();
            loop {
                std::thread::sleep(LOOK);
                share.look(self.processes(), TOGETHER);
            }
        });
    }

    /// The processes of the instances that are assigned to users.
    fn processes(&self) -> Vec<u32> {
        self.lock().values().filter_map(|it| it.get()?.process()).collect()
    }

    fn lock(&self) -> std::sync::MutexGuard<'_, BTreeMap<String, StartedInstance>> {
        self.of_users.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn sweep(&self) {
        let mut all = self.lock();
        all.retain(|_, it| {
            Arc::strong_count(it) > 1 || it.get().is_some_and(|it| it.idle() < LINGER)
        });
    }

    /// A user's instance; `None` if all are in use by others, or if none starts.
    pub async fn of(&'static self, user: &str) -> Option<StartedInstance> {
        let kept = {
            let mut all = self.lock();
            // An instance that has ended belongs to nobody.
            all.retain(|_, it| it.get().is_none_or(Postmaster::lives));
            if !all.contains_key(user) && all.len() >= MOST {
                // Evict the instance that has been idle longest.
                let idle = all.iter().filter(|it| !is_taken(it.1));
                let idle = idle.max_by_key(|it| it.1.get().map(Postmaster::idle));
                if let Some(user) = idle.map(|it| it.0.clone()) {
                    all.remove(&user);
                }
            }
            if !all.contains_key(user) && all.len() >= MOST {
                return None;
            }
            Arc::clone(all.entry(user.to_owned()).or_default())
        };
        match kept.get_or_try_init(|| self.started(user)).await {
            Ok(_) => Some(kept),
            Err(cause) => {
                tracing::error!(code = cause.code().as_str(), what = %cause, "postgresql");
                None
            }
        }
    }

    /// Waits for a user's turn to start an instance; a user who has one, or waits on another connection, needs no turn.
    ///
    /// # Errors
    /// At once when all are in use.
    pub async fn turn(
        &'static self,
        user: &str,
    ) -> std::result::Result<Option<SemaphorePermit<'static>>, Crowded> {
        let begins = || {
            let all = self.lock();
            match all.get(user) {
                Some(own) => Ok(own.get().map_or(Arc::strong_count(own) > 1, Postmaster::lives)),
                None if all.len() >= MOST && all.values().all(is_taken) => Err(Crowded),
                None => Ok(false),
            }
        };
        if begins()? {
            return Ok(None);
        }
        let turn = self.starts.acquire().await.ok();
        Ok(if begins()? { None } else { turn })
    }

    /// An instance that admits a user.
    async fn started(&'static self, user: &str) -> Result<Postmaster> {
        let spare = self.spares().pop();
        let own = match spare.filter(Postmaster::lives) {
            Some(own) => own,
            None => self.start().await?,
        };
        own.let_in(user).await?;
        tokio::spawn(self.fill());
        Ok(own)
    }

    fn spares(&self) -> std::sync::MutexGuard<'_, Vec<Postmaster>> {
        self.spares.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Starts the missing spare instances.
    async fn fill(&'static self) {
        // The task that holds the lock sees what is missing.
        let Ok(_filling) = self.filling.try_lock() else { return };
        while self.spares().len() < SPARES {
            let turn = self.starts.acquire().await;
            let started = self.start().await;
            drop(turn);
            match started {
                Ok(own) => self.spares().push(own),
                Err(cause) => {
                    tracing::error!(code = cause.code().as_str(), what = %cause, "postgresql");
                    return;
                }
            }
        }
    }

    /// A process that keeps a folder, and the folder.
    fn supervisor(&self, first: Option<&Path>) -> Result<(PathBuf, Supervisor)> {
        // No other user of the machine can have created a folder of this name, with their own database in it.
        let name =
            format!("{PREFIX}{}-{:016x}", std::process::id(), RandomState::new().hash_one(0_u8));
        let folder = std::env::temp_dir().join(name);
        let mut supervisor = Command::new(&self.launch.program);
        supervisor.arg("keeper").args([&self.programs.folder, &folder]);
        if let Some(first) = first {
            supervisor.arg("--first").arg(first);
        }
        supervisor.env_clear().current_dir("/");
        supervisor.stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::piped());
        Ok((folder, Supervisor(Some(supervisor.spawn().map_err(|cause| unstarted(&cause))?))))
    }

    /// Waits until a process that keeps a folder has something there.
    async fn until<T, F: Future<Output = Option<T>>>(
        &self,
        (folder, supervisor): (&Path, &mut Supervisor),
        is_there: fn(PathBuf) -> F,
    ) -> Result<T> {
        let found = tokio::time::timeout(START.max(self.patience()), async {
            loop {
                match is_there(folder.to_owned()).await {
                    Some(it) => return Ok(it),
                    None if supervisor.lives() => tokio::time::sleep(ASK).await,
                    None => return Err(unstarted(&supervisor.said())),
                }
            }
        });
        found.await.map_err(|_| unstarted(&"it does not answer"))?
    }

    /// The folder of the template.
    async fn first(&self) -> Result<PathBuf> {
        let mut all = TEMPLATES.lock().await;
        if let Some((folder, supervisor)) = all.get_mut(&self.programs.folder)
            && supervisor.lives()
        {
            return Ok(folder.clone());
        }
        let (folder, mut supervisor) = self.supervisor(None)?;
        let is_ready = |it: PathBuf| async move { it.join(READY).exists().then_some(()) };
        self.until((&folder, &mut supervisor), is_ready).await?;
        all.insert(self.programs.folder.clone(), (folder.clone(), supervisor));
        Ok(folder)
    }

    async fn start(&self) -> Result<Postmaster> {
        let first = self.first().await?;
        let (folder, mut supervisor) = self.supervisor(Some(&first))?;
        let own = |it: PathBuf| async move { connect(&it, Database::Released).await.ok() };
        let own = match self.until((&folder, &mut supervisor), own).await {
            Ok(own) => own,
            Err(cause) => {
                // The template may be at fault.
                TEMPLATES.lock().await.remove(&self.programs.folder);
                return Err(cause);
            }
        };
        let own = PrivateDatabase::new(own, &folder, Database::Released).await?;
        Ok(Postmaster {
            folder,
            supervisor: Mutex::new(supervisor),
            own: Arc::new(tokio::sync::Mutex::new([(Database::Released.name(), own)].into())),
            used: Mutex::new(Instant::now()),
        })
    }
}

/// Whether its user is connected, or left a moment ago.
fn is_taken(own: &StartedInstance) -> bool {
    Arc::strong_count(own) > 1 || own.get().is_some_and(|it| it.idle() < RETURN)
}

/// The prefix of all instance folders, before the server's process id.
const PREFIX: &str = "quorate-postgresql-";

/// Removes the leftovers of servers that were killed with all their processes.
fn clear() {
    for entry in fs::read_dir(std::env::temp_dir()).into_iter().flatten().flatten() {
        let name = entry.file_name();
        let of = name
            .to_str()
            .and_then(|it| it.strip_prefix(PREFIX)?.split('-').next()?.parse::<u32>().ok());
        // A process that has ended has no executable, even before it is reaped.
        let has_ended =
            |it| fs::read_link(format!("/proc/{it}/exe")).is_err_and(|it| it.kind() == NotFound);
        if of.is_some_and(has_ended) {
            // Another user's folder is left for that user to remove.
            drop(fs::remove_dir_all(entry.path()));
        }
    }
}

fn unstarted(cause: &dyn std::fmt::Display) -> Error {
    Error::fault(Code::F18, format!("no PostgreSQL starts: {cause}"))
        .remedy("see its message, or run without PostgreSQL: --postgres-programs off")
}

/// The process that supervises an instance; both end when this value is dropped.
struct Supervisor(Option<Child>);

impl Supervisor {
    fn lives(&mut self) -> bool {
        self.0.as_mut().is_some_and(|it| matches!(it.try_wait(), Ok(None)))
    }

    /// Its output when it ended.
    fn said(&mut self) -> String {
        let mut said = String::new();
        if let Some(told) = self.0.as_mut().and_then(|it| it.stderr.as_mut()) {
            // Unreadable output is ignored.
            drop(told.read_to_string(&mut said));
        }
        said.trim().to_owned()
    }
}

impl Drop for Supervisor {
    fn drop(&mut self) {
        let Some(mut process) = self.0.take() else { return };
        // This signals it to exit.
        drop(process.stdin.take());
        std::thread::spawn(move || process.wait());
    }
}

/// A PostgreSQL that runs.
pub struct Postmaster {
    folder: PathBuf,
    supervisor: Mutex<Supervisor>,
    /// By database name; each entry is created on the first read.
    own: Arc<tokio::sync::Mutex<BTreeMap<&'static str, PrivateDatabase>>>,
    used: Mutex<Instant>,
}

/// The name of a user's role; PostgreSQL reserves some names.
#[must_use]
pub fn role(user: &str) -> String {
    let is_taken = ["public", "none"].contains(&user) || user.starts_with("pg_");
    if is_taken { format!("_{user}") } else { user.to_owned() }
}

impl Postmaster {
    /// Where its socket is.
    #[must_use]
    pub fn socket(&self) -> PathBuf {
        self.folder.join(".s.PGSQL.5432")
    }

    /// Whether it is running: its supervisor may be busy removing its folder.
    pub fn lives(&self) -> bool {
        let is_closed =
            self.own.try_lock().is_ok_and(|it| it.values().any(|it| it.client.is_closed()));
        !is_closed && self.supervisor.lock().unwrap_or_else(PoisonError::into_inner).lives()
    }

    /// Its main process, whose children are its sessions.
    fn process(&self) -> Option<u32> {
        let supervisor =
            self.supervisor.lock().unwrap_or_else(PoisonError::into_inner).0.as_ref()?.id();
        children(supervisor).first().copied()
    }

    /// Notes that its user is there, or was until now.
    pub fn touch(&self) {
        *self.used.lock().unwrap_or_else(PoisonError::into_inner) = Instant::now();
    }

    /// How long it has been unused.
    fn idle(&self) -> Duration {
        self.used.lock().unwrap_or_else(PoisonError::into_inner).elapsed()
    }

    /// Lets a user in, who may read and have temporary tables.
    async fn let_in(&self, user: &str) -> Result<()> {
        let role = quoted(&role(user));
        let made = format!(
            "CREATE ROLE {role} LOGIN; GRANT CONNECT, TEMPORARY ON DATABASE {} TO {role}",
            Database::names()
        );
        let own = self.own.lock().await;
        let ended = || unstarted(&"it has ended");
        let any = own.values().next().ok_or_else(ended)?;
        any.client.batch_execute(&made).await.map_err(|cause| unstarted(&cause))
    }

    /// Updates a database to what its user may read now, as `read` returns it, and returns the releases behind that.
    ///
    /// # Errors
    /// Any error from `read`; `F18` when PostgreSQL refuses.
    pub async fn follow<F: Future<Output = Result<Readable>> + Send>(
        &self,
        database: Database,
        reading: Reading,
        read: impl FnOnce(Option<Arc<Released>>) -> F + Send + 'static,
    ) -> Result<Arc<Released>> {
        self.touch();
        let (mut all, folder) = (Arc::clone(&self.own).lock_owned().await, self.folder.clone());
        to_the_end(async move {
            let own = match all.entry(database.name()) {
                Entry::Occupied(own) => own.into_mut(),
                Entry::Vacant(none) => {
                    let client = connect(&folder, database).await.map_err(failed)?;
                    none.insert(PrivateDatabase::new(client, &folder, database).await?)
                }
            };
            let released = own.follow(&reading, read).await?;
            own.copy_what_is_read_often().await?;
            Ok(released)
        })
        .await
    }

    /// Whether a table got other children while a session's transaction had read it, since the last call.
    pub async fn take_outdated_plans(&self, database: Database, session: i32) -> bool {
        let mut all = self.own.lock().await;
        all.get_mut(database.name()).is_some_and(|own| own.outdated_sessions.remove(&session))
    }

    /// Whether a session's transaction has read a table.
    ///
    /// # Errors
    /// `F18` when PostgreSQL refuses.
    pub async fn holds_tables(&self, database: Database, session: i32) -> Result<bool> {
        let all = self.own.lock().await;
        let Some(own) = all.get(database.name()) else { return Ok(false) };
        Ok(own.sessions_that_hold_tables().await?.contains(&session))
    }

    /// Gets the tables ready that a statement names, and says why it must fail if it must.
    ///
    /// # Errors
    /// None known.
    pub async fn prepare(&self, database: Database, text: String) -> Result<Option<String>> {
        let mut all = Arc::clone(&self.own).lock_owned().await;
        to_the_end(async move {
            match all.get_mut(database.name()) {
                Some(own) => own.prepare(&text).await,
                None => Ok(None),
            }
        })
        .await
    }
}

/// Finishes a change even if its client leaves: otherwise a database would differ from what is noted of it.
async fn to_the_end<T: Send + 'static>(
    change: impl Future<Output = Result<T>> + Send + 'static,
) -> Result<T> {
    tokio::spawn(change).await.map_err(|cause| Error::fault_from(Code::F03, cause))?
}
