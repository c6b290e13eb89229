//! The worker pool of a server: a few processes that compute the statements of all protocols.
//!
//! A statement has a worker to itself while it is computed. If its client leaves or cancels, or if it times out or
//! exceeds a resource limit, the worker is ended and replaced.

mod together;

use std::collections::BTreeMap;
use std::io;
use std::os::fd::OwnedFd;
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use arrow::array::RecordBatch;
use arrow::buffer::Buffer;
use arrow::datatypes::{DataType, SchemaRef};
use arrow::error::ArrowError;
use arrow::ipc::reader::StreamDecoder;
use error::{Code, Error, Result};
use futures::{SinkExt, StreamExt};
use prometheus_client::metrics::counter::Counter;
use query::{Database, Fixed, Work};
use tokio::net::UnixStream;
use tokio_util::bytes::Bytes;
use tokio_util::codec::{Framed, LengthDelimitedCodec};

use self::together::{Part, Together};
use crate::catalog::{Shown, Surroundings};
use crate::limits::{Turn, WORKERS};
use crate::worker::message::{
    Around, Asked, Free, Head, Kind, LONGEST, OfCatalog, TableDigest, read_error, read_types,
};

/// Workers that wait for statements, so that few statements wait for a worker to start.
const READY: usize = 2;

/// A minute: for a worker to start.
const START: Duration = Duration::from_mins(1);

/// Wall-clock limits for a statement, including its own sleeps and a busy machine: 30 s for planning, 90 s for
/// computing.
const TIME_TO_PLAN: Duration = Duration::from_secs(30);
const TIME: Duration = Duration::from_secs(90);

/// 256 MB: tables that a worker keeps from one statement to the next.
const KEPT: usize = 256_000_000;

/// How a worker is started.
#[derive(Clone, Debug)]
pub struct Launch {
    /// The program.
    pub program: PathBuf,
    /// The arguments that make it a worker: it has to call [`crate::worker::run`].
    pub arguments: Vec<String>,
}

/// The workers of a server.
pub struct Workers {
    launch: Launch,
    ready: Arc<Mutex<Vec<Worker>>>,
    together: Together,
    /// Counts the workers that a statement terminated.
    ended: Counter,
}

/// Ends the idle workers when the runtime that communicates with them ends.
struct Ending(Arc<Mutex<Vec<Worker>>>);

impl Drop for Ending {
    fn drop(&mut self) {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).clear();
    }
}

/// What a worker is to do.
pub enum Task {
    /// Say whether a statement can be planned.
    Plan(Work),
    /// Compute the free part of a statement.
    Compute(Work),
    /// Describe a statement about the catalog.
    Describe(Look),
    /// Compute one.
    Read(Look),
}

/// A statement about the catalog.
pub struct Look {
    /// The SQL text of the statement.
    pub sql: String,
    /// The database that it runs on.
    pub database: Database,
    /// The visible relations.
    pub shown: Shown,
    around: Around,
}

impl Look {
    /// A statement that is made in a session.
    pub fn new(sql: String, database: Database, shown: Shown, around: &dyn Surroundings) -> Self {
        Self { sql, database, shown, around: Around::of(around) }
    }
}

/// A worker's reply: the schema of the rows that it sent, and the parameter types of a described statement.
pub struct Said {
    /// `None` for a statement that was only planned.
    pub columns: Option<SchemaRef>,
    /// See above.
    pub parameters: Vec<Option<DataType>>,
}

/// Why a task was not done.
enum Undone {
    /// The statement is refused, and the worker is as before.
    Refused(Error),
    /// The worker has ended, or is in the middle of something that nobody wants.
    Ended(Error),
}

impl From<io::Error> for Undone {
    fn from(_: io::Error) -> Self {
        Self::Ended(spent())
    }
}

impl From<ArrowError> for Undone {
    fn from(cause: ArrowError) -> Self {
        Self::Ended(Error::fault(Code::F03, format!("rows cannot be transferred: {cause}")))
    }
}

/// A process, and what it was given.
struct Worker {
    socket: Framed<UnixStream, LengthDelimitedCodec>,
    /// Digests and sizes of its cached tables, the most recently used first.
    tables: Vec<(String, usize)>,
    has_started: bool,
    /// Its share of the workers' common memory limit.
    part: Arc<Part>,
    process: Process,
}

/// A process that ends when this value is dropped.
struct Process(Option<Child>);

impl Process {
    fn lives(&mut self) -> bool {
        self.0.as_mut().is_some_and(|it| matches!(it.try_wait(), Ok(None)))
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        let Some(mut process) = self.0.take() else { return };
        // It may have ended already; the system frees its memory without anybody waiting for that.
        drop(process.kill());
        std::thread::spawn(move || process.wait());
    }
}

/// A worker with a task: if this value is dropped before the task is done, the worker ends.
struct Busy<'workers> {
    workers: &'workers Workers,
    worker: Option<Worker>,
    _turn: Arc<Turn>,
}

impl Drop for Busy<'_> {
    fn drop(&mut self) {
        // Before another is started in its place.
        drop(self.worker.take());
        self.workers.fill();
    }
}

impl Workers {
    /// Workers that are started by `launch`, the first of them now.
    ///
    /// # Errors
    /// `F17` when one does not start.
    pub async fn start(launch: Launch, ended: Counter) -> Result<Self> {
        let ready = Arc::default();
        let ending = Ending(Arc::clone(&ready));
        tokio::spawn(async move {
            let _ending = ending;
            std::future::pending::<()>().await;
        });
        let workers = Self { launch, ready, together: Together::default(), ended };
        let mut first = workers.launch().map_err(|cause| workers.unstarted(&cause.to_string()))?;
        let started = tokio::time::timeout(START, first.started()).await;
        if !matches!(started, Ok(Ok(()))) {
            return Err(workers.unstarted("it exited immediately"));
        }
        workers.ready().push(first);
        workers.fill();
        Ok(workers)
    }

    fn unstarted(&self, cause: &str) -> Error {
        Error::fault(Code::F17, format!("no worker process can be started: {cause}"))
            .at(self.launch.program.display())
            .remedy("allow this user more processes, or memory")
    }

    /// Runs a task in the [turn](crate::limits::Limits::worker) of a user, and passes on rows as they arrive. Dropping
    /// the future ends the task.
    ///
    /// # Errors
    /// The worker's refusal, or any error from `take`; `F15` when the task exceeded a limit.
    pub async fn ask(
        &self,
        turn: Turn,
        task: &Task,
        take: &mut (dyn FnMut(RecordBatch) -> Result<()> + Send),
    ) -> Result<Said> {
        let worker = self.waiting().map_or_else(|| self.launch(), Ok);
        let worker = worker.map_err(|cause| self.unstarted(&cause.to_string()))?;
        let turn = Arc::new(turn);
        let mut busy = Busy { workers: self, worker: Some(worker), _turn: Arc::clone(&turn) };
        let Some(worker) = busy.worker.as_mut() else { return Err(spent()) };
        let started = tokio::time::timeout(START, worker.started()).await;
        if !matches!(started, Ok(Ok(()))) {
            return Err(self.unstarted("it exited immediately"));
        }
        let time = if matches!(task, Task::Plan(_)) { TIME_TO_PLAN } else { TIME };
        let part = Arc::clone(&worker.part);
        let done = tokio::select! {
            done = tokio::time::timeout(time, worker.does(task, take)) => done,
            () = part.is_too_much(|| self.ready().clear(), || turn.goes_on_beside()) => Ok(Err(Undone::Ended(spent()))),
        };
        let (said, is_full) = match done {
            Ok(Ok((said, is_full))) => (Ok(said), is_full),
            Ok(Err(Undone::Refused(cause))) => (Err(cause), false),
            Ok(Err(Undone::Ended(cause))) => return Err(ended(&self.ended, cause)),
            Err(_) => return Err(ended(&self.ended, spent())),
        };
        if !is_full && !part.has_yielded() {
            let mut ready = self.ready();
            let room = WORKERS.saturating_sub(ready.len());
            ready.extend(busy.worker.take_if(|_| room > 0));
        }
        said
    }

    fn ready(&self) -> std::sync::MutexGuard<'_, Vec<Worker>> {
        self.ready.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// An idle worker that has not been killed meanwhile.
    fn waiting(&self) -> Option<Worker> {
        let mut ready = self.ready();
        std::iter::from_fn(|| ready.pop()).find_map(|mut it| it.process.lives().then_some(it))
    }

    /// Starts workers until enough are idle.
    fn fill(&self) {
        // A server that stops needs none.
        if tokio::runtime::Handle::try_current().is_err() {
            return;
        }
        let mut ready = self.ready();
        while ready.len() < READY {
            match self.launch() {
                // It is used after those that have finished starting.
                Ok(worker) => ready.insert(0, worker),
                // The next caller tries again, and gets the error.
                Err(_) => return,
            }
        }
    }

    fn launch(&self) -> io::Result<Worker> {
        let (own, its) = std::os::unix::net::UnixStream::pair()?;
        own.set_nonblocking(true)?;
        let process = Command::new(&self.launch.program)
            .args(&self.launch.arguments)
            .env_clear()
            .current_dir("/")
            .stdin(Stdio::from(OwnedFd::from(its)))
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .spawn()?;
        let frames = LengthDelimitedCodec::builder().max_frame_length(LONGEST).new_codec();
        let socket = Framed::new(UnixStream::from_std(own)?, frames);
        let part = Arc::new(self.together.part(process.id()));
        Ok(Worker {
            socket,
            tables: Vec::new(),
            has_started: false,
            part,
            process: Process(Some(process)),
        })
    }
}

/// Tells the operator that a worker was ended.
fn ended(count: &Counter, cause: Error) -> Error {
    count.inc();
    tracing::warn!(code = cause.code().as_str(), "a statement terminated its worker");
    cause
}

/// The error for a statement that ended its worker.
fn spent() -> Error {
    Error::fault(Code::F15, "the statement needed too much memory or time")
        .allowed("1.5 GB, one minute of processor time, 90 s")
        .remedy("ask for fewer rows or shorter texts, or aggregate them")
}

impl Worker {
    /// Waits until the worker is ready.
    async fn started(&mut self) -> Result<(), Undone> {
        if !self.has_started {
            self.frame().await?;
            self.has_started = true;
        }
        Ok(())
    }

    async fn frame(&mut self) -> Result<Bytes, Undone> {
        let ended = || io::Error::from(io::ErrorKind::UnexpectedEof);
        Ok(self.socket.next().await.ok_or_else(ended)??.freeze())
    }

    /// Runs a task; returns whether it is the last that this worker can run.
    async fn does(
        &mut self,
        task: &Task,
        take: &mut (dyn FnMut(RecordBatch) -> Result<()> + Send),
    ) -> Result<(Said, bool), Undone> {
        self.tell(task).await?;
        let (mut rows, mut parameters) = (StreamDecoder::new(), Vec::new());
        loop {
            let frame = self.frame().await?;
            let body = frame.slice(1.min(frame.len())..);
            match Kind::of(&frame) {
                Some(Kind::Part) => {
                    let mut part = Buffer::from(body);
                    while !part.is_empty() {
                        if let Some(batch) = rows.decode(&mut part)? {
                            take(batch).map_err(Undone::Ended)?;
                        }
                    }
                }
                Some(Kind::Types) => parameters = read_types(&body)?,
                Some(Kind::Done) => {
                    return Ok((Said { columns: rows.schema(), parameters }, &*body == b"full"));
                }
                Some(Kind::Refused) => return Err(Undone::Refused(read_error(&body))),
                None => return Err(io::Error::from(io::ErrorKind::InvalidData).into()),
            }
        }
    }

    /// Sends it a task, with the tables that it lacks.
    async fn tell(&mut self, task: &Task) -> Result<(), Undone> {
        let (asked, tables, answers) = task.parts()?;
        let mut new = Vec::new();
        for table in tables {
            let digest = table.digest()?.to_owned();
            let known = self.tables.iter().position(|it| it.0 == digest);
            let own = if let Some(at) = known {
                self.tables.remove(at)
            } else {
                let written = tokio::task::spawn_blocking(move || table.for_worker()).await;
                let written = written.map_err(io::Error::other)??;
                new.push((digest.clone(), written));
                (digest, new.last().map_or(0, |it| it.1.len()))
            };
            self.tables.insert(0, own);
        }
        let mut sum = 0_usize;
        let kept = self.tables.iter().take_while(|it| {
            sum = sum.saturating_add(it.1);
            sum <= KEPT
        });
        let kept = kept.count().max(asked.tables()).min(self.tables.len());
        let old = self.tables.split_off(kept);
        let head = Head {
            asked,
            old: old.into_iter().map(|it| it.0).collect(),
            new: new.iter().map(|it| it.0.clone()).collect(),
            answers: answers.len(),
        };
        let mut frames = vec![serde_json::to_vec(&head).map_err(io::Error::from)?];
        frames.extend(new.into_iter().map(|it| it.1));
        for answer in answers {
            frames.push(answer.written()?);
        }
        for frame in frames {
            self.socket.feed(Bytes::from(frame)).await?;
        }
        Ok(SinkExt::<Bytes>::flush(&mut self.socket).await?)
    }
}

impl Task {
    /// What is asked, the tables that it needs, each once, and the answers that go with it.
    fn parts(&self) -> Result<(Asked, Vec<Fixed>, Vec<Fixed>), ArrowError> {
        let look = |of: &Look| -> Result<_, ArrowError> {
            let tables = vec![of.shown.relations.clone(), of.shown.columns.clone()];
            let shown = [tables[0].digest()?.to_owned(), tables[1].digest()?.to_owned()];
            let (sql, database, around) = (of.sql.clone(), of.database, of.around.clone());
            Ok((OfCatalog { sql, database, shown, around }, tables, Vec::new()))
        };
        Ok(match self {
            Self::Plan(work) => {
                let (free, tables) = free(work)?;
                let answers = work.answers.iter().cloned().map(Fixed::new).collect();
                (Asked::Plan(free), tables, answers)
            }
            Self::Compute(work) => {
                let (free, tables) = free(work)?;
                let answers = work.answers.iter().cloned().map(Fixed::new).collect();
                (Asked::Compute(free), tables, answers)
            }
            Self::Describe(of) => {
                let (look, tables, none) = look(of)?;
                (Asked::Describe(look), tables, none)
            }
            Self::Read(of) => {
                let (look, tables, none) = look(of)?;
                (Asked::Read(look), tables, none)
            }
        })
    }
}

fn free(work: &Work) -> Result<(Free, Vec<Fixed>), ArrowError> {
    let mut named = Vec::new();
    let mut tables = BTreeMap::new();
    for it in &work.tables {
        let digest = it.rows.digest()?.to_owned();
        tables.insert(digest.clone(), it.rows.clone());
        named.push(TableDigest { schema: it.schema.clone(), name: it.name.clone(), digest });
    }
    let free = Free {
        sql: work.sql.clone(),
        database: work.database,
        intervals: work.intervals,
        tables: named,
        names: work.names.clone(),
        told: work.told.clone(),
        levels: Box::new(reference::Levels::clone(&work.levels)),
    };
    Ok((free, tables.into_values().collect()))
}
