//! `quorate worker`: a Ballista executor that fetches tasks from the scheduler, and opens no port.
//!
//! It has no data folder and no key of its own but that of its certificate. What does not fit in memory while it sorts goes to
//! files without a name, which end with the task.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use ballista_core::serde::protobuf::scheduler_grpc_client::SchedulerGrpcClient;
use ballista_core::serde::protobuf::{ExecutorRegistration, ExecutorStoppedParams};
use ballista_core::serde::scheduler::{
    ExecutorOperatingSystemSpecification, ExecutorSpecification,
};
use ballista_core::utils::default_config_producer;
use ballista_executor::execution_loop::poll_loop;
use ballista_executor::executor::Executor;
use ballista_executor::health::ExecutorHealth;
use datafusion::execution::runtime_env::RuntimeEnv;
use error::{Code, Error, Result, io_error};
use tokio::signal::unix::{SignalKind, signal};
use tokio::sync::mpsc;
use tonic::Status;
use tower::ServiceExt;
use vault::storage::Storage;
use vault::workers::{Shared, Task, Work};

use crate::certificate::Identity;
use crate::link::{self, AGAIN, Link, PROGRAM, SILENCE, WORKER};
use crate::operator::{self, Order, Outcome, Run};

/// 10 s after its last task, a worker forgets the keys of that job.
const IDLE: Duration = Duration::from_secs(10);

/// A worker that is not started yet.
pub struct Worker {
    /// Host and port of the scheduler.
    pub scheduler: String,
    /// A worker's certificate.
    pub identity: Identity,
    /// The digest of this program.
    pub program: String,
    /// What logs and errors call it.
    pub name: String,
    /// How many tasks run at once, each on one core.
    pub threads: u16,
    /// Bytes that they may hold together while they sort.
    pub memory: u64,
    /// Where the rest goes.
    pub spill: PathBuf,
}

impl Worker {
    /// Runs tasks until SIGTERM or SIGINT; it waits for a scheduler that does not answer.
    ///
    /// # Errors
    /// `C01` when the scheduler refuses its certificate or program; a fault when `spill` cannot be written.
    pub fn run(self) -> Result<()> {
        let Self { scheduler, identity, program, name, threads, memory, spill } = self;
        let own = tempfile::Builder::new().prefix("quorate-worker-").tempdir_in(&spill);
        let own = own.map_err(|cause| io_error("write to", &spill, &cause))?;
        let id = format!("{name}-{}", vault::keys::random_name()?.get(..6).unwrap_or_default());
        let tasks = Arc::new(Tasks {
            id: id.clone(),
            memory: memory / u64::from(threads),
            spill: own.path().to_owned(),
            shared: Shared::default(),
            storages: Mutex::default(),
            last: Mutex::new(Instant::now()),
            faults: AtomicU32::new(0),
        });
        let runtime = crate::runtime()?;
        let ended = runtime.block_on(async {
            let link = link::open(&scheduler, identity, &[(PROGRAM, &program), (WORKER, &id)])?;
            let (link, answers) = watched(link);
            let mut client = SchedulerGrpcClient::new(link).max_decoding_message_size(1 << 30);
            let codec = operator::codec(Some(starter(Arc::clone(&tasks))));
            let executor = executor(&tasks, threads);
            let polling = poll_loop(client.clone(), executor, codec, None, None, ExecutorHealth::new());
            tokio::select! {
                ended = polling => ended.map_err(|cause| Error::fault(Code::F03, cause.to_string()))?,
                ended = watch(&scheduler, &tasks, answers) => ended?,
            }
            // The scheduler gives this worker's tasks to others at once, or else when it misses the worker.
            let stopped = ExecutorStoppedParams { executor_id: id, reason: "stopped".to_owned() };
            let _ = tokio::time::timeout(SILENCE, client.executor_stopped(stopped)).await;
            Ok(())
        });
        runtime.shutdown_background();
        ended
    }
}

/// Starts tasks from this runtime: Ballista's threads have a low priority, which theirs would inherit.
fn starter(tasks: Arc<Tasks>) -> Run {
    let runtime = tokio::runtime::Handle::current();
    Arc::new(move |order| {
        let tasks = Arc::clone(&tasks);
        runtime.spawn(async move {
            let ended = tokio::task::spawn_blocking(move || tasks.run(&order)).await;
            ended.unwrap_or_else(|it| Err(it.to_string()))
        })
    })
}

fn executor(tasks: &Tasks, threads: u16) -> Arc<Executor> {
    let registration = ExecutorRegistration {
        id: tasks.id.clone(),
        // Nothing can connect to port 0.
        host: Some("127.0.0.1".to_owned()),
        port: 0,
        grpc_port: 0,
        specification: Some(ExecutorSpecification::default().with_vcores(threads.into()).into()),
        os_info: Some(ExecutorOperatingSystemSpecification::default().into()),
        ballista_protocol_version: ballista_core::BALLISTA_PROTOCOL_VERSION,
    };
    let (folder, environment) = (tasks.spill.to_string_lossy(), Arc::new(RuntimeEnv::default()));
    let environment = Arc::new(move |_: &_| Ok(Arc::clone(&environment)));
    let settings = Arc::new(default_config_producer);
    Arc::new(Executor::new_basic(registration, &folder, environment, settings, threads.into()))
}

/// The link, and why each of its requests failed if it did: Ballista's loop tries again without a word.
fn watched(link: Link) -> (Link, mpsc::UnboundedReceiver<Option<Status>>) {
    let (report, answers) = mpsc::unbounded_channel();
    let watched = tower::service_fn(move |request| {
        let (answer, report) = (link.clone().oneshot(request), report.clone());
        async move {
            let answer = answer.await;
            if report.send(answer.as_ref().err().cloned()).is_ok() && answer.is_err() {
                tokio::time::sleep(AGAIN).await;
            }
            answer
        }
    });
    (Link::new(watched), answers)
}

/// Logs when the scheduler comes and goes, until a signal or a final refusal.
async fn watch(
    scheduler: &str,
    tasks: &Tasks,
    mut answers: mpsc::UnboundedReceiver<Option<Status>>,
) -> Result<()> {
    let listen = |kind| signal(kind).map_err(|cause| Error::fault_from(Code::F03, cause));
    let (mut terminate, mut interrupt) =
        (listen(SignalKind::terminate())?, listen(SignalKind::interrupt())?);
    let mut was_reached = None;
    loop {
        let failed = tokio::select! {
            _ = terminate.recv() => return Ok(()),
            _ = interrupt.recv() => return Ok(()),
            failed = answers.recv() => failed.flatten(),
        };
        match &failed {
            Some(status) if link::is_final(status) => return Err(link::error(scheduler, status)),
            _ if was_reached == Some(failed.is_none()) => {}
            Some(status) => {
                tracing::warn!(scheduler, cause = status.message(), "waiting for the scheduler");
            }
            None => tracing::info!(scheduler, worker = tasks.id, "connected"),
        }
        was_reached = Some(failed.is_none());
        if tasks.last.lock().unwrap_or_else(PoisonError::into_inner).elapsed() > IDLE {
            tasks.shared.forget();
        }
    }
}

/// What the tasks of a worker have in common.
struct Tasks {
    id: String,
    /// Bytes for each.
    memory: u64,
    spill: PathBuf,
    shared: Shared,
    /// By address; each keeps its connections.
    storages: Mutex<BTreeMap<String, Storage>>,
    /// When a task last began or ended.
    last: Mutex<Instant>,
    /// How many tasks in a row have failed.
    faults: AtomicU32,
}

impl Tasks {
    fn run(&self, order: &Order) -> Result<(), String> {
        let touch = || *self.last.lock().unwrap_or_else(PoisonError::into_inner) = Instant::now();
        let (began, work) = (Instant::now(), format!("{:?}", order.work).to_lowercase());
        touch();
        let stored = self.store_outcome(order, &work);
        touch();
        let (milliseconds, failed) = (began.elapsed().as_millis(), |it: &Error| it.code().as_str());
        match &stored {
            Ok(None) => tracing::info!(work, "skipped a task that is no longer needed"),
            Ok(Some(Ok(bytes))) => {
                self.faults.store(0, Ordering::Relaxed);
                tracing::info!(
                    work,
                    milliseconds = u64::try_from(milliseconds).ok(),
                    bytes,
                    "finished a task"
                );
            }
            Ok(Some(Err(cause))) | Err(cause) => {
                tracing::warn!(work, code = failed(cause), "a task failed");
                // A worker that fails at once would otherwise take, and fail, more tasks than all others.
                std::thread::sleep(
                    AGAIN * (1 << self.faults.fetch_add(1, Ordering::Relaxed).min(4)),
                );
            }
        }
        stored.map(drop).map_err(|cause| format!("on worker {}, {}", self.id, cause.what()))
    }

    /// Runs a task unless its job is over or another worker was faster; returns the bytes of its result, or its error.
    fn store_outcome(&self, order: &Order, work: &str) -> Result<Option<Result<usize>>> {
        let storage = &self.storage(&order.storage)?;
        let is_open = || storage.has(&order.common);
        if !is_open()? || storage.has(&order.result)? {
            return Ok(None);
        }
        tracing::info!(work, "began a task");
        let Order { folder, common, own, .. } = order;
        let (shared, memory, spill) = (&self.shared, self.memory, &self.spill);
        let task = Task { storage, folder, common, shared, own, memory, spill };
        let result = match order.work {
            Work::Count => measurement::count::count_range(&task),
            Work::Read => ingest::read_part(&task),
            Work::Seal => ingest::seal_range(&task),
            Work::Check => task.run(|(): &(), ()| {
                // Long enough for the other workers to take a task too.
                std::thread::sleep(AGAIN);
                Ok(self.id.clone())
            }),
        };
        if !is_open()? {
            return Ok(None);
        }
        let bytes = result.as_ref().map(Vec::len).map_err(Error::clone);
        let outcome: Outcome = result.map_err(|cause| cause.to_json().to_string());
        storage.put(&order.result, &vault::storage::encode(&(&self.id, outcome))?)?;
        Ok(Some(bytes))
    }

    fn storage(&self, address: &str) -> Result<Storage> {
        let mut storages = self.storages.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(known) = storages.get(address) {
            return Ok(known.clone());
        }
        Ok(storages.entry(address.to_owned()).or_insert(Storage::open(address)?).clone())
    }
}
