//! Concurrency and memory limits, in total and per user, so that no user can starve the others.
//!
//! A statement holds a turn while it is answered (until its tick, if it has one), and a worker while it is computed.
//! Its rows hold memory until the client reads them. Everything else that a user sends or keeps open counts against the
//! same memory: requests until they are answered; prepared statements, portals and cursors until they are closed. See
//! also the limits on connections ([`places`]), failed logins ([`guesses`]) and open files ([`files`]).

pub mod guesses;
pub mod places;
pub mod process;

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};

use arrow::array::{Array, ArrayRef, RecordBatch, UInt64Array};
use arrow::compute::take_record_batch;
use error::{Code, Error, Result};
use tokio::sync::{OwnedSemaphorePermit, Semaphore};

use self::guesses::Guesses;

/// Statements that are answered at a time; more wait.
pub const STATEMENTS: usize = 64;

/// The same limit per user; also a user's number of sessions for statements that arrive over Flight SQL or HTTP.
pub const STATEMENTS_OF_ONE: usize = 16;

/// Statements that workers compute at a time; more wait.
pub const WORKERS: usize = 8;

/// The same limit per user, so that others still get workers whatever one user asks.
const WORKERS_OF_ONE: usize = 2;

/// Long-running statements that continue in addition to those.
const LONG: usize = 16;

/// 2 GB, in kB: the limit for unread rows and everything else that is kept for users; more is refused.
const MEMORY: usize = 2_000_000;

/// 1 GB, in kB: the same limit per user.
const MEMORY_OF_ONE: usize = 1_000_000;

/// 4 kB: the minimum that any object counts for, including its names and index entries.
const LEAST: usize = 4_000;

/// The limits of a service.
pub struct Limits {
    all: Own,
    of_one: Mutex<BTreeMap<String, Own>>,
    long: Arc<Semaphore>,
    /// Every statement that waits for a turn holds a clone.
    queue: Arc<()>,
    /// Every statement that a user's PostgreSQL runs holds a clone.
    relayed: Arc<()>,
    /// The failed logins.
    pub guesses: Guesses,
}

/// The global limits, or those of one user.
#[derive(Clone)]
struct Own {
    /// One permit, so that a user's texts are parsed one at a time.
    texts: Arc<Semaphore>,
    /// One permit, so that a user's downloads are recorded one at a time.
    downloads: Arc<Semaphore>,
    statements: Arc<Semaphore>,
    sessions: Arc<Semaphore>,
    workers: Arc<Semaphore>,
    memory: Arc<Semaphore>,
}

/// Held while a user's text is parsed.
pub type Reading = Option<OwnedSemaphorePermit>;

/// Held while a statement from another protocol has a session in its user's PostgreSQL.
pub type Session = Option<OwnedSemaphorePermit>;

/// One slot from the user's limit, and one from the global limit.
pub struct Turn {
    own: Mutex<Option<OwnedSemaphorePermit>>,
    of_all: Mutex<Option<OwnedSemaphorePermit>>,
    /// The slots for long-running statements.
    long: Arc<Semaphore>,
}

impl Turn {
    async fn wait(own: Arc<Semaphore>, all: &Arc<Semaphore>, long: &Arc<Semaphore>) -> Self {
        // Never closed, so there is always a permit to wait for.
        let own = Mutex::new(own.acquire_owned().await.ok());
        let of_all = Mutex::new(Arc::clone(all).acquire_owned().await.ok());
        Self { own, of_all, long: Arc::clone(long) }
    }

    /// Releases the slot to everybody, including the same user: a statement that waits for a lock or a client computes
    /// nothing.
    pub fn waits(&self) {
        drop(self.own.lock().unwrap_or_else(PoisonError::into_inner).take());
        drop(self.of_all.lock().unwrap_or_else(PoisonError::into_inner).take());
    }

    /// Releases the slot to others and continues as a long-running statement; `false` if there are too many of those.
    pub fn goes_on_beside(&self) -> bool {
        let Ok(beside) = Arc::clone(&self.long).try_acquire_owned() else { return false };
        *self.of_all.lock().unwrap_or_else(PoisonError::into_inner) = Some(beside);
        true
    }
}

/// Memory that is reserved for a user until this value is dropped.
#[derive(Debug)]
pub struct Held {
    /// From the user's limit, and from the global limit.
    memory: [OwnedSemaphorePermit; 2],
}

impl Held {
    /// Merges another reservation of the same user into this one.
    pub fn join(&mut self, more: Self) {
        for (memory, more) in self.memory.iter_mut().zip(more.memory) {
            memory.merge(more);
        }
    }

    /// Releases everything above this many bytes.
    pub fn shrink(&mut self, bytes: usize) {
        for memory in &mut self.memory {
            drop(memory.split(memory.num_permits().saturating_sub(kilobytes(bytes))));
        }
    }
}

impl Own {
    fn new(statements: usize, workers: usize, memory: usize) -> Self {
        let [texts, downloads, statements, sessions, workers, memory] =
            [1, 1, statements, statements, workers, memory].map(|it| Arc::new(Semaphore::new(it)));
        Self { texts, downloads, statements, sessions, workers, memory }
    }
}

impl Default for Limits {
    fn default() -> Self {
        let all = Own::new(STATEMENTS, WORKERS, MEMORY);
        let long = Arc::new(Semaphore::new(LONG));
        Self {
            all,
            of_one: Mutex::default(),
            long,
            queue: Arc::default(),
            relayed: Arc::default(),
            guesses: Guesses::default(),
        }
    }
}

impl Limits {
    fn of(&self, user: &str) -> Own {
        let mut all = self.of_one.lock().unwrap_or_else(PoisonError::into_inner);
        let new = || Own::new(STATEMENTS_OF_ONE, WORKERS_OF_ONE, MEMORY_OF_ONE);
        all.entry(user.to_owned()).or_insert_with(new).clone()
    }

    /// Waits until a user's text may be parsed, which takes the server's own processor time.
    pub async fn text(&self, user: &str) -> Reading {
        self.of(user).texts.acquire_owned().await.ok()
    }

    /// Waits until a user's download may be recorded, which blocks a thread for as long as a release has the ledger.
    pub async fn download(&self, user: &str) -> Option<OwnedSemaphorePermit> {
        self.of(user).downloads.acquire_owned().await.ok()
    }

    /// Waits until a statement of a user may be answered.
    pub async fn turn(&self, user: &str) -> Turn {
        let _queued = Arc::clone(&self.queue);
        Turn::wait(self.of(user).statements, &self.all.statements, &self.long).await
    }

    /// Waits until this server may open a session in a user's PostgreSQL, for a statement from another protocol. Its
    /// questions and its computation take their own turns.
    ///
    /// There is only a per-user limit: a session may sleep as long as its client wants, and would block other users.
    pub async fn session(&self, user: &str) -> Session {
        // Never closed, so there is always a permit to wait for.
        self.of(user).sessions.acquire_owned().await.ok()
    }

    /// No slot, for a statement that computes nothing.
    pub fn no_turn(&self) -> Turn {
        Turn { own: Mutex::default(), of_all: Mutex::default(), long: Arc::clone(&self.long) }
    }

    /// Waits until a worker may compute for a user.
    pub async fn worker(&self, user: &str) -> Turn {
        let _queued = Arc::clone(&self.queue);
        Turn::wait(self.of(user).workers, &self.all.workers, &self.long).await
    }

    /// The bytes that are currently reserved for users.
    pub fn kept(&self) -> i64 {
        let kept = MEMORY.saturating_sub(self.all.memory.available_permits());
        i64::try_from(kept).unwrap_or(i64::MAX).saturating_mul(1_000)
    }

    /// The number of statements that currently wait for a turn or for a worker.
    pub fn queued(&self) -> i64 {
        i64::try_from(Arc::strong_count(&self.queue) - 1).unwrap_or(i64::MAX)
    }

    /// Counts a statement that a user's PostgreSQL runs, until this value is dropped.
    pub fn relayed(&self) -> Arc<()> {
        Arc::clone(&self.relayed)
    }

    /// The number of statements that currently hold a turn, or run in a user's PostgreSQL.
    pub fn answering(&self) -> i64 {
        let answering = STATEMENTS.saturating_sub(self.all.statements.available_permits());
        i64::try_from(answering + Arc::strong_count(&self.relayed) - 1).unwrap_or(i64::MAX)
    }

    /// Reserves memory for a user's rows until they are read.
    ///
    /// # Errors
    /// `F15` when too much memory is reserved already.
    pub fn hold(&self, user: &str, rows: Vec<RecordBatch>) -> Result<(Vec<RecordBatch>, Held)> {
        let rows: Vec<RecordBatch> = rows.into_iter().map(alone).collect::<Result<_>>()?;
        let held = self.keep(user, rows.iter().map(bytes).sum::<usize>())?;
        Ok((rows, held))
    }

    /// Reserves memory for what a user sends or keeps open.
    ///
    /// # Errors
    /// `F15` when too much memory is reserved already.
    pub fn keep(&self, user: &str, bytes: usize) -> Result<Held> {
        let size = u32::try_from(kilobytes(bytes)).unwrap_or(u32::MAX);
        let take = |from: &Own| Arc::clone(&from.memory).try_acquire_many_owned(size);
        if let (Ok(own), Ok(all)) = (take(&self.of(user)), take(&self.all)) {
            return Ok(Held { memory: [own, all] });
        }
        let what = "the memory limit is reached, including undelivered answers and open statements";
        Err(Error::fault(Code::F15, what).allowed("1 GB for each user").remedy(
            "read or close earlier answers and statements, or ask for fewer rows; paid answers stay free",
        ))
    }
}

/// The kB that something takes.
fn kilobytes(bytes: usize) -> usize {
    bytes.max(LEAST).div_ceil(1_000)
}

/// The size of a batch's rows, without the larger buffers that they were sliced from.
fn bytes(rows: &RecordBatch) -> usize {
    // An array that cannot be sized counts as large as its buffers.
    let of = |it: &ArrayRef| {
        it.to_data().get_slice_memory_size().unwrap_or_else(|_| it.get_array_memory_size())
    };
    rows.columns().iter().map(of).sum()
}

/// Detaches rows from the buffers that they were sliced from: a few rows would keep all the others in memory.
fn alone(rows: RecordBatch) -> Result<RecordBatch> {
    if bytes(&rows).saturating_mul(2) >= rows.get_array_memory_size() {
        return Ok(rows);
    }
    let all: UInt64Array = (0_u64..).take(rows.num_rows()).collect();
    take_record_batch(&rows, &all).map_err(|cause| Error::fault_from(Code::F03, cause))
}

#[cfg(test)]
mod tests {
    use arrow::array::{Int64Array, ListArray};
    use arrow::datatypes::Int64Type;
    use futures::FutureExt;

    use super::*;

    fn batch(column: ArrayRef) -> RecordBatch {
        RecordBatch::try_from_iter([("n", column)]).unwrap()
    }

    #[test]
    fn rows_are_counted_without_what_they_were_cut_from() {
        let whole = batch(Arc::new(Int64Array::from(vec![1; 100_000])));
        let few = alone(whole.slice(500, 10)).unwrap();
        assert_eq!(few, whole.slice(500, 10));
        assert!(few.get_array_memory_size() < 1_000, "nothing of the rest is held");
        assert!((800_000..900_000).contains(&bytes(&whole)));
        let parts = (0..10).map(|at| bytes(&whole.slice(at * 10_000, 10_000))).sum::<usize>();
        assert_eq!(parts, bytes(&whole));
        let lists = (0..1_000).map(|it| Some(vec![Some(it); 100]));
        let lists = ListArray::from_iter_primitive::<Int64Type, _, _>(lists);
        assert!(bytes(&batch(Arc::new(lists))) >= 800_000);
    }

    #[test]
    fn nobody_keeps_others_from_a_session() {
        let limits = Limits::default();
        let session = |user: &str| limits.session(user).now_or_never();
        let users = ["ada", "ben", "cem", "dua", "eve"];
        let all: Vec<Session> = users
            .iter()
            .flat_map(|it| (0..STATEMENTS_OF_ONE).map(|_| session(it)))
            .flatten()
            .collect();
        assert_eq!(all.len(), users.len() * STATEMENTS_OF_ONE);
        assert!(session("ada").is_none() && session("fay").is_some());
    }

    #[test]
    fn the_downloads_of_a_user_block_one_thread() {
        let limits = Limits::default();
        let download = |user: &str| limits.download(user).now_or_never();
        let first = download("ada");
        assert!(first.is_some() && download("ada").is_none() && download("ben").is_some());
    }

    #[test]
    fn a_statement_is_queued_while_it_waits() {
        let limits = Limits::default();
        let _busy = [(); WORKERS_OF_ONE].map(|()| limits.worker("ada").now_or_never());
        let mut third = Box::pin(limits.worker("ada"));
        assert!((&mut third).now_or_never().is_none());
        assert_eq!(limits.queued(), 1);
        drop(third);
        assert_eq!(limits.queued(), 0);
    }

    #[test]
    fn whoever_takes_long_gives_his_place_to_others_and_too_many_end() {
        let limits = Limits::default();
        let turn = |user: &str| limits.worker(user).now_or_never();
        let four = ["ada", "ben", "cem", "dua"];
        let busy: Vec<Turn> = four.iter().flat_map(|it| [turn(it), turn(it)]).flatten().collect();
        assert_eq!(busy.len(), WORKERS);
        assert!(turn("eve").is_none());
        assert!(busy[0].goes_on_beside());
        let eve = turn("eve").unwrap();
        assert!(turn("ada").is_none(), "what is his own is taken still");
        assert!(
            (1..LONG).all(|_| limits
                .long
                .clone()
                .try_acquire_owned()
                .map(std::mem::forget)
                .is_ok())
        );
        assert!(!eve.goes_on_beside(), "sixteen go on beside already");
    }

    /// 100 MB each: one user may have ten of them waiting, and all users twenty.
    #[test]
    fn rows_that_nobody_takes_are_limited_for_one_and_for_all() {
        let limits = Limits::default();
        let rows = batch(Arc::new(Int64Array::from(vec![1; 12_400_000])));
        let hold = |user: &str| limits.hold(user, vec![rows.clone()]).map(|it| it.1);
        let mut ada: Vec<Held> = (0..10).map(|_| hold("ada").unwrap()).collect();
        assert_eq!(hold("ada").unwrap_err().code(), "F15");
        let ben: Vec<Held> = (0..10).map(|_| hold("ben").unwrap()).collect();
        assert_eq!(hold("cem").unwrap_err().code(), "F15");
        // Reading rows frees memory, and a refused request reserves none.
        drop((ada.pop(), ben));
        hold("ada").unwrap();
        hold("cem").unwrap();
    }

    /// Every object has a minimum cost, and releases the memory that it turns out not to need.
    #[test]
    fn what_is_open_counts_with_rows() {
        let limits = Limits::default();
        let mut body = limits.keep("ada", 1_000_000).unwrap();
        body.shrink(900);
        let small: Vec<Held> = (0..249_999).map(|_| limits.keep("ada", 1).unwrap()).collect();
        assert_eq!(limits.keep("ada", 1).unwrap_err().code(), "F15");
        drop(small);
        limits.keep("ada", 999_000_000).unwrap();
    }
}
