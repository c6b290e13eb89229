//! Submits the tasks of a job, and takes exactly one result for each, whatever happens to workers and scheduler.
//!
//! Each task is a Ballista job of its own. Ballista repeats it when its worker is lost; this module repeats it when it fails,
//! when the scheduler forgets it, and when it straggles (Dean and Ghemawat 2004, §3.6). A repeated task has the same inputs
//! and the same bounding key, so which attempt wins changes nothing.

use std::collections::{BTreeSet, VecDeque};
use std::time::{Duration, Instant};

use ballista_core::serde::protobuf::scheduler_grpc_client::SchedulerGrpcClient;
use ballista_core::serde::protobuf::{ExecuteQueryParams, execute_query_params, job_status};
use error::{Code, Error, Kind, Result};
use serde::Serialize;
use tokio::runtime::Runtime;
use tokio::sync::mpsc;
use tonic::Status;
use tower::ServiceExt;
use vault::instance::Instance;
use vault::storage::{Item, decode};
use vault::workers::{Done, Job, Work, Workers};

use crate::certificate::Identity;
use crate::link::{self, AGAIN, Link, PROGRAM, WORKER, WORKERS};
use crate::operator::{self, Order, Outcome, QUOTES};

/// How many tasks wait at the scheduler or run at once.
pub const WINDOW: usize = 4_096;

/// How often a task may fail before its error is the job's.
const FAULTS: u8 = 4;

/// How often open tasks are doubled, each time after twice the wait: Ballista repeats without end a task that kills its workers.
const DOUBLINGS: u32 = 5;

/// Runs a job on the workers of the program with this digest, and passes on one result for each task.
///
/// # Errors
/// `C01` when the scheduler refuses this node, `C02` when it or every worker stays out of reach, `C04` when no result comes;
/// wrong input that a task found; the fault of a task that failed four times; the error of `done`.
pub fn dispatch(program: &str, job: &Job<'_>, done: &mut Done<'_>) -> Result<()> {
    // The caller may be a thread of another runtime, which must not wait for this one.
    let (results, taken) = std::sync::mpsc::sync_channel(2);
    std::thread::scope(|scope| {
        let running = scope.spawn(move || {
            let runtime = crate::runtime()?;
            let link = connect(&runtime, job.instance, &job.cluster.scheduler, program)?;
            let ended = runtime.block_on(Progress::new(job, link)?.run(&results));
            runtime.shutdown_background();
            ended
        });
        let passed =
            taken.into_iter().try_for_each(|(at, bytes): (usize, Vec<u8>)| done(at, &bytes));
        passed.and(running.join().unwrap_or_else(|it| std::panic::resume_unwind(it)))
    })
}

fn connect(runtime: &Runtime, instance: &Instance, scheduler: &str, program: &str) -> Result<Link> {
    let _within = runtime.enter();
    link::open(scheduler, Identity::of_coordinator(instance)?, &[(PROGRAM, program)])
}

/// What became of one attempt at a task.
enum Event {
    /// The scheduler has queued it.
    Accepted,
    /// It did not reach the scheduler, or the scheduler went away with it.
    Unreached(usize, Status),
    /// A worker ended it; the number says how often the task had failed before.
    Ended(usize, u8, Result<(), String>),
}

/// A task without a result yet.
struct Open {
    result: Item,
    faults: u8,
}

struct Progress<'job> {
    job: &'job Job<'job>,
    link: Link,
    tasks: Vec<Option<Open>>,
    /// The tasks to submit.
    queue: VecDeque<usize>,
    /// Attempts under way.
    attempts: usize,
    /// The time of the last result, and the longest wait for one so far.
    last: (Instant, Option<Duration>),
    /// How often open tasks were doubled since then.
    doubled: u32,
    /// Since when no attempt has reached a scheduler with workers.
    unreached: Option<Instant>,
}

impl<'job> Progress<'job> {
    fn new(job: &'job Job<'job>, link: Link) -> Result<Self> {
        let open = |_| Ok(Some(Open { result: Item::new_in(job.folder)?, faults: 0 }));
        Ok(Self {
            job,
            link,
            tasks: job.tasks.iter().map(open).collect::<Result<_>>()?,
            queue: (0..job.tasks.len()).collect(),
            attempts: 0,
            last: (Instant::now(), None),
            doubled: 0,
            unreached: None,
        })
    }

    async fn run(mut self, results: &std::sync::mpsc::SyncSender<(usize, Vec<u8>)>) -> Result<()> {
        let (report, mut events) = mpsc::unbounded_channel();
        let mut left = self.tasks.len();
        while left > 0 {
            self.double_stragglers()?;
            self.submit(&report)?;
            let Ok(Some(event)) = tokio::time::timeout(AGAIN, events.recv()).await else {
                continue;
            };
            if let Some(result) = self.take(event)? {
                left -= 1;
                if results.send(result).is_err() {
                    // The caller has an error of its own.
                    break;
                }
                self.last.0 = Instant::now();
            }
        }
        Ok(())
    }

    fn submit(&mut self, report: &mpsc::UnboundedSender<Event>) -> Result<()> {
        while self.attempts < WINDOW
            && let Some(at) = self.queue.pop_front()
        {
            let Some(open) = &self.tasks[at] else { continue };
            let order = Order {
                work: self.job.work,
                storage: self.job.storage.address().to_owned(),
                folder: self.job.folder.to_owned(),
                common: self.job.common.clone(),
                own: self.job.tasks[at].clone(),
                result: open.result.clone(),
            };
            let plan =
                operator::plan(order).map_err(|cause| Error::fault_from(Code::F03, cause))?;
            self.attempts += 1;
            let (link, report, faults) = (self.link.clone(), report.clone(), open.faults);
            tokio::spawn(async move {
                let event = match attempt(link, plan, &report).await {
                    Ok(ended) => Event::Ended(at, faults, ended),
                    Err(status) => {
                        tokio::time::sleep(AGAIN).await;
                        Event::Unreached(at, status)
                    }
                };
                report.send(event).is_ok()
            });
        }
        Ok(())
    }

    /// Gives open tasks to other workers too, when no result has come for much longer than any before took.
    fn double_stragglers(&mut self) -> Result<()> {
        let (patience, waited) = (self.job.cluster.patience, self.last.0.elapsed());
        let wait = self.last.1.map_or(10 * patience, |longest| patience.max(3 * longest));
        if waited <= wait.saturating_mul(1 << self.doubled) {
            return Ok(());
        }
        if self.doubled == DOUBLINGS {
            return Err(Error::fault(Code::C04, format!("no task has finished for {} s", waited.as_secs()))
                .remedy("look at the workers' logs: they may be busy, or run out of memory; lower `range`, or raise `patience_seconds`"));
        }
        self.doubled += 1;
        self.queue = (0..self.tasks.len()).filter(|it| self.tasks[*it].is_some()).collect();
        Ok(())
    }

    /// The result that an event brings, if it is the first of its task.
    fn take(&mut self, event: Event) -> Result<Option<(usize, Vec<u8>)>> {
        let (Event::Unreached(at, _) | Event::Ended(at, ..)) = event else {
            self.unreached = None;
            return Ok(None);
        };
        self.attempts -= 1;
        let Some(open) = &mut self.tasks[at] else { return Ok(None) };
        let ended = match event {
            Event::Ended(_, faults, ended) if faults == open.faults => ended,
            Event::Unreached(_, status) => {
                let since = self.unreached.get_or_insert_with(Instant::now);
                if link::is_final(&status) || since.elapsed() > self.job.cluster.patience {
                    return Err(link::error(&self.job.cluster.scheduler, &status));
                }
                self.queue.push_back(at);
                return Ok(None);
            }
            // An attempt from before the last fault; a newer one is under way.
            _ => return Ok(None),
        };
        match outcome(self.job, &open.result, ended) {
            Ok(bytes) => {
                self.last.1 = self.last.1.max(Some(self.last.0.elapsed()));
                (self.tasks[at], self.doubled) = (None, 0);
                Ok(Some((at, bytes)))
            }
            // A file that one worker failed to read looks damaged too, so wrong input must be found twice.
            Err(cause) if cause.kind() == Kind::Input && open.faults > 0 => Err(cause),
            Err(cause) if cause.code() == Code::F04 || open.faults + 1 == FAULTS => Err(cause),
            Err(_) => {
                (open.result, open.faults) = (Item::new_in(self.job.folder)?, open.faults + 1);
                self.queue.push_back(at);
                Ok(None)
            }
        }
    }
}

/// Submits a plan and waits for its end; the inner error is why its worker stored no outcome.
async fn attempt(
    link: Link,
    plan: Vec<u8>,
    report: &mpsc::UnboundedSender<Event>,
) -> Result<Result<(), String>, Status> {
    let mut request = tonic::Request::new(ExecuteQueryParams {
        query: Some(execute_query_params::Query::PhysicalPlan(plan)),
        session_id: "quorate".to_owned(),
        ..ExecuteQueryParams::default()
    });
    ballista_core::version::insert_version_header(request.metadata_mut());
    let mut states = SchedulerGrpcClient::new(link).execute_query_push(request).await?.into_inner();
    let _ = report.send(Event::Accepted);
    let gone = || Status::unavailable("the scheduler went away");
    loop {
        let state = states.message().await.ok().flatten().ok_or_else(gone)?;
        match state.status.and_then(|it| it.status) {
            Some(job_status::Status::Successful(_)) => return Ok(Ok(())),
            Some(job_status::Status::Failed(failed)) => {
                // Without our words, it is Ballista that gave up: it has lost its workers.
                let own = failed.error.split(QUOTES).nth(1).map(str::to_owned);
                return own.map(Err).ok_or_else(|| Status::unavailable(failed.error));
            }
            _ => {}
        }
    }
}

/// What an attempt left in the storage.
fn outcome(job: &Job<'_>, result: &Item, ended: Result<(), String>) -> Result<Vec<u8>> {
    let failed = |what: String| {
        Error::fault(Code::C04, format!("a task failed {FAULTS} times: {what}"))
            .remedy("look at that worker's log, and at its access to the storage; `quorate cluster check` tries it")
    };
    ended.map_err(failed)?;
    let (worker, outcome): (String, Outcome) = decode(&job.storage.get(result)?)?;
    outcome.map_err(|json| match Error::from_json(&json) {
        Some(cause) if cause.kind() == Kind::Input || cause.code() == Code::F04 => cause,
        Some(cause) => cause.within(format_args!("on worker {worker}")),
        None => failed(json),
    })
}

/// What a check of the cluster found.
#[derive(Serialize)]
pub struct Checked {
    /// The workers that the scheduler knows.
    pub workers: Vec<String>,
    /// Those that took a task of the check, and could read and write the storage.
    pub answered: BTreeSet<String>,
}

/// Asks the scheduler for its workers, and lets them read and write the storage.
///
/// # Errors
/// As [`dispatch`], but at once when the scheduler does not answer.
pub fn check(program: &str, instance: &Instance, workers: &Workers<'_>) -> Result<Checked> {
    let (runtime, scheduler) = (crate::runtime()?, &workers.cluster.scheduler);
    let request = http::Request::post(WORKERS).body(tonic::body::Body::empty());
    let request = request.map_err(|cause| Error::fault_from(Code::F03, cause))?;
    let answer =
        runtime.block_on(connect(&runtime, instance, scheduler, program)?.oneshot(request));
    let answer = answer.map_err(|status| link::error(scheduler, &status))?;
    let names = answer.headers().get_all(WORKER).into_iter().filter_map(|it| it.to_str().ok());
    let mut checked =
        Checked { workers: names.map(str::to_owned).collect(), answered: BTreeSet::new() };
    // The scheduler chooses the workers, so more tasks are sent until each has had one.
    for tasks in [1, 4, 16].map(|it| vec![(); it * checked.workers.len()]) {
        if checked.answered.len() < checked.workers.len() {
            workers.run(Work::Check, &(), &tasks, |name| {
                checked.answered.insert(name);
                Ok(())
            })?;
        }
    }
    Ok(checked)
}
