//! Hands a private PostgreSQL the rows that a statement scans, straight from the files of releases.
//!
//! 1. `file_fdw` runs a script, which makes a named pipe and writes its name and a stream's number to our request pipe.
//! 2. A thread writes the stream's rows into the named pipe, and the script prints them.
//! 3. The thread removes the pipe before it closes it. If the pipe is still there, rows are lacking, and the script
//!    fails the statement. If it was made executable, the session holds too many streams, and the script ends it.
//!
//! PostgreSQL never opens a release, and a feed knows only the tables of its own user. Source: PostgreSQL 15, F.16.

use std::collections::{BTreeMap, BTreeSet};
use std::fs::{self, File, Permissions};
use std::io::{self, BufRead, BufReader, Write};
use std::os::unix::fs::{FileTypeExt, PermissionsExt};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::thread;
use std::time::{Duration, Instant};

use arrow::datatypes::SchemaRef;
use error::Code;
use query::{FreeTable, Slice};
use rustix::fs::{Mode, OFlags};

use super::usage::Usage;

const SCRIPT: &str = "read-released-rows.sh";

/// The streams that one database reads at a time; a statement opens about twenty for each table of a year.
const STREAMS_MOST: usize = 512;

/// How long a script may take to open its pipe, and how often that is looked at.
const OPENING: Duration = Duration::from_secs(20);
const RETRY: Duration = Duration::from_micros(500);

/// Scans yield to logins and pages, as the sessions that ask for them do.
const NICENESS: i32 = 5;

/// The feed of one database; it ends when this value is dropped.
pub(super) struct Feed {
    database: &'static str,
    offer: Arc<Mutex<Offer>>,
    requests: File,
}

#[derive(Default)]
struct Offer {
    /// What the user may read now, by name.
    tables: BTreeMap<String, Arc<FreeTable>>,
    /// By number.
    streams: Vec<Stream>,
    /// Of each stream that was read, by number.
    usage: BTreeMap<usize, Usage>,
    /// The tables that were read since [`Feed::take_scanned_tables`].
    scanned_tables: BTreeSet<String>,
}

/// What a foreign table reads. Its table is looked up at each scan, so a stream never has stale rows.
#[derive(Clone)]
pub(super) struct Stream {
    pub table: String,
    pub columns: SchemaRef,
    pub slice: Slice,
}

impl Feed {
    /// Starts the feed in the folder of an instance, which only that instance's owner can enter.
    pub fn start(folder: &Path, database: &'static str) -> io::Result<Self> {
        match File::create_new(folder.join(SCRIPT)) {
            Err(cause) if cause.kind() == io::ErrorKind::AlreadyExists => {}
            script => {
                let mut script = script?;
                script.write_all(include_bytes!("read-released-rows.sh"))?;
                script.set_permissions(Permissions::from_mode(0o444))?;
            }
        }
        let path = folder.join(format!("requests-{database}"));
        nix::unistd::mkfifo(&path, nix::sys::stat::Mode::S_IRWXU)?;
        // With our own writing end, it does not close after each script.
        let requests = open_pipe(&path, OFlags::RDWR)?;
        requests.set_permissions(Permissions::from_mode(0o622))?;
        let feed = Self { database, offer: Arc::default(), requests: requests.try_clone()? };
        let (folder, offer) = (folder.to_owned(), Arc::clone(&feed.offer));
        thread::Builder::new().spawn(move || serve(requests, &folder, &offer))?;
        Ok(feed)
    }

    /// Replaces what the user may read.
    pub fn offer(&self, tables: BTreeMap<String, Arc<FreeTable>>) {
        locked(&self.offer).tables = tables;
    }

    pub fn table(&self, name: &str) -> Option<Arc<FreeTable>> {
        locked(&self.offer).tables.get(name).cloned()
    }

    /// Adds a stream, and returns its number.
    pub fn add(&self, stream: Stream) -> usize {
        let streams = &mut locked(&self.offer).streams;
        streams.push(stream);
        streams.len() - 1
    }

    /// The tables of which a stream was read since the last call.
    pub fn take_scanned_tables(&self) -> BTreeSet<String> {
        std::mem::take(&mut locked(&self.offer).scanned_tables)
    }

    pub fn usage(&self, stream: usize) -> Usage {
        locked(&self.offer).usage.get(&stream).copied().unwrap_or_default()
    }

    /// Forgets how often a stream was read.
    pub fn reset_usage(&self, stream: usize) {
        locked(&self.offer).usage.entry(stream).or_default().reset();
    }

    /// The command that prints a stream, as a literal; it runs in the instance's data folder.
    pub fn program(&self, stream: usize) -> String {
        format!("'set {} {stream}; . ../{SCRIPT}'", self.database)
    }
}

impl Drop for Feed {
    fn drop(&mut self) {
        // An empty line ends its thread.
        drop(self.requests.write_all(b"\n"));
    }
}

fn serve(requests: File, folder: &Path, offer: &Arc<Mutex<Offer>>) {
    let running = Arc::new(());
    for line in
        BufReader::new(requests).lines().map_while(Result::ok).take_while(|it| !it.is_empty())
    {
        let numbers: Vec<usize> = line.split(' ').filter_map(|it| it.parse().ok()).collect();
        let [script, number] = numbers[..] else { continue };
        let pipe = folder.join(format!("rows-{script}"));
        let request = {
            let mut offer = locked(offer);
            let Some(stream) = offer.streams.get(number).cloned() else { continue };
            offer.usage.entry(number).or_default().note_start();
            offer.scanned_tables.insert(stream.table.clone());
            Request { pipe: pipe.clone(), table: offer.tables.get(&stream.table).cloned(), stream }
        };
        let (place, offer) = (Arc::clone(&running), Arc::clone(offer));
        let answer = move || {
            request.answer(|rows| {
                locked(&offer).usage.entry(number).or_default().note_whole_scan(rows);
            });
            drop(place);
        };
        if Arc::strong_count(&running) > STREAMS_MOST
            || thread::Builder::new().spawn(answer).is_err()
        {
            tracing::warn!("ending a session that reads too many released tables at once");
            // A script that is gone needs no answer.
            drop(
                open_when_read(&pipe, Duration::from_secs(1))
                    .and_then(|it| it.set_permissions(Permissions::from_mode(0o700))),
            );
        }
    }
}

struct Request {
    pipe: PathBuf,
    /// `None` if the user may no longer read it.
    table: Option<Arc<FreeTable>>,
    stream: Stream,
}

impl Request {
    /// Writes the rows. If the statement takes them all, `note_rows` hears their number before the statement sees their end.
    fn answer(&self, note_rows: impl FnOnce(u64)) {
        // On Linux this holds for the calling thread alone.
        rustix::process::nice(NICENESS).unwrap_or_default();
        let mut pipe = open_when_read(&self.pipe, OPENING);
        if let (Ok(pipe), Some(table)) = (&mut pipe, &self.table) {
            let mut counted = LineCounter { pipe, lines: 0 };
            match table.write_csv(&self.stream.slice, &self.stream.columns, &mut counted) {
                Ok(()) => note_rows(counted.lines),
                // The pipe breaks when a statement has read enough.
                Err(cause) if cause.code() == Code::F20 => {}
                Err(cause) => {
                    tracing::error!(code = cause.code().as_str(), what = %cause, "released table");
                    return;
                }
            }
        }
        // If this fails, so does the statement.
        drop(fs::remove_file(&self.pipe));
    }
}

struct LineCounter<'pipe> {
    pipe: &'pipe mut File,
    lines: u64,
}

impl Write for LineCounter<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let written = self.pipe.write(bytes)?;
        self.lines += bytes[..written].iter().map(|byte| u64::from(*byte == b'\n')).sum::<u64>();
        Ok(written)
    }

    fn flush(&mut self) -> io::Result<()> {
        self.pipe.flush()
    }
}

/// Opens a pipe once its script reads it. A plain `open` would wait forever for a script that was cancelled.
fn open_when_read(path: &Path, patience: Duration) -> io::Result<File> {
    let begun = Instant::now();
    loop {
        match open_pipe(path, OFlags::WRONLY) {
            Err(cause)
                if cause.raw_os_error() == Some(rustix::io::Errno::NXIO.raw_os_error())
                    && begun.elapsed() < patience =>
            {
                thread::sleep(RETRY.max(begun.elapsed() / 4));
            }
            opened => return opened,
        }
    }
}

/// The folder is PostgreSQL's, so nothing in it is trusted to be what its name says.
fn open_pipe(path: &Path, access: OFlags) -> io::Result<File> {
    let flags = access | OFlags::NONBLOCK | OFlags::NOFOLLOW | OFlags::CLOEXEC;
    let pipe = File::from(rustix::fs::open(path, flags, Mode::empty())?);
    if !pipe.metadata()?.file_type().is_fifo() {
        return Err(io::Error::other("it is not a pipe"));
    }
    rustix::fs::fcntl_setfl(&pipe, OFlags::empty())?;
    Ok(pipe)
}

fn locked(offer: &Mutex<Offer>) -> MutexGuard<'_, Offer> {
    offer.lock().unwrap_or_else(PoisonError::into_inner)
}
