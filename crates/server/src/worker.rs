//! A process that computes statements in isolation, so that the worst statement can end only this process.
//!
//! It has no vault, ledger or key open, no folder and no environment. It knows only what it receives on its standard
//! input, a socket of `workers.rs`. The system ends it when it exceeds a statement's limit on memory or processor time.

mod catalogs;
pub(crate) mod message;

use std::collections::BTreeMap;
use std::io::{BufWriter, Write};
use std::os::fd::AsFd;
use std::os::unix::net::UnixStream;
use std::thread;

use arrow::datatypes::{Schema, SchemaRef};
use arrow::error::ArrowError;
use arrow::ipc::writer::StreamWriter;
use error::{Code, Error, Result};
use nix::errno::Errno;
use nix::poll::{PollFd, PollFlags, PollTimeout, poll};
use nix::sys::resource::{Resource, UsageWho, getrlimit, getrusage, setrlimit};
use query::{Fixed, Named, Work};

use self::catalogs::Catalogs;
use self::message::{Asked, Free, Head, Kind, receive, send, written_error};
use crate::limits::process;

/// 1.5 GB: the memory limit of the process, including its cached tables.
const MEMORY: u64 = 1_500_000_000;

/// 256 MB: the memory limit for planning a statement.
const PLANNING: u64 = 256_000_000;

/// A minute: the processor time of a statement; planning has two seconds.
const SECONDS: u64 = 60;
const SECONDS_TO_PLAN: u64 = 2;

/// 64 MB: the stack that statements are planned on.
const STACK: usize = 64 << 20;

/// Computes requests until its input ends.
///
/// # Errors
/// A fault when it was not started by a server.
pub fn run() -> Result<()> {
    let wrong = |cause: std::io::Error| {
        Error::fault(Code::F17, format!("invalid environment for a worker: {cause}"))
            .caused_by(cause)
            .remedy("`quorate serve` starts its workers itself")
    };
    limit().map_err(wrong)?;
    let socket = std::io::stdin().as_fd().try_clone_to_owned().map_err(wrong)?;
    let socket = UnixStream::from(socket);
    let server = socket.try_clone().map_err(wrong)?;
    thread::spawn(move || end_with(&server));
    let serving = thread::Builder::new().stack_size(STACK).spawn(move || serve(&socket));
    // Whatever stopped the thread has ended the statement: the server sees that no reply follows.
    serving.map_err(wrong)?.join().unwrap_or(Ok(())).map_err(wrong)
}

/// Sets the resource limits of the process, before it receives anything.
fn limit() -> std::io::Result<()> {
    setrlimit(Resource::RLIMIT_DATA, MEMORY, MEMORY)?;
    setrlimit(Resource::RLIMIT_FSIZE, 0, 0)?;
    setrlimit(Resource::RLIMIT_CORE, 0, 0)?;
    Ok(())
}

/// Ends the process when the server is gone or wants nothing more, whatever is being computed.
fn end_with(server: &UnixStream) {
    let mut socket = [PollFd::new(server.as_fd(), PollFlags::POLLHUP)];
    while poll(&mut socket, PollTimeout::NONE) == Err(Errno::EINTR) {}
    std::process::exit(0);
}

fn serve(mut socket: &UnixStream) -> std::io::Result<()> {
    let mut catalogs = Catalogs::new().map_err(std::io::Error::other)?;
    let mut tables = BTreeMap::<String, Fixed>::new();
    let mut out = BufWriter::new(socket);
    send(&mut out, Kind::Done, b"")?;
    out.flush()?;
    while let Some(head) = receive(&mut socket)? {
        let head: Head = serde_json::from_slice(&head)?;
        for digest in &head.old {
            tables.remove(digest);
        }
        let mut next = || -> std::io::Result<Fixed> {
            let table = receive(&mut socket)?.ok_or(std::io::ErrorKind::UnexpectedEof)?;
            Fixed::read(&table).map_err(std::io::Error::other)
        };
        for digest in head.new {
            tables.insert(digest, next()?);
        }
        let answers = (0..head.answers).map(|_| next()).collect::<std::io::Result<Vec<_>>>()?;
        let is_plan = matches!(head.asked, Asked::Plan(_));
        let allowed = held().filter(|_| is_plan).map_or(MEMORY, |it| (it + PLANNING).min(MEMORY));
        setrlimit(Resource::RLIMIT_DATA, allowed, MEMORY)?;
        spend(if is_plan { SECONDS_TO_PLAN } else { SECONDS })?;
        let answered = answer(&head.asked, &tables, &answers, &mut catalogs, &mut out);
        match answered {
            Ok(()) => send(&mut out, Kind::Done, if is_full() { b"full" } else { b"" })?,
            Err(cause) => send(&mut out, Kind::Refused, &written_error(&cause))?,
        }
        out.flush()?;
    }
    Ok(())
}

fn answer(
    asked: &Asked,
    tables: &BTreeMap<String, Fixed>,
    answers: &[Fixed],
    catalogs: &mut Catalogs,
    out: &mut BufWriter<&UnixStream>,
) -> Result<()> {
    let mut rows = Rows { out: &mut *out, stream: None };
    match asked {
        Asked::Plan(free) => work(free, tables, answers)?.plan(),
        Asked::Compute(free) => {
            let work = work(free, tables, answers)?;
            let columns = work.compute(&mut |columns, batch| rows.write(columns, &batch))?;
            rows.end(&columns)
        }
        Asked::Describe(asked) => {
            let (columns, parameters) = catalogs.describe(asked, tables)?;
            rows.end(&columns)?;
            let parameters = message::written_types(&parameters).map_err(unwritten)?;
            send(out, Kind::Types, &parameters).map_err(unwritten)
        }
        Asked::Read(asked) => {
            let columns =
                catalogs.read(asked, tables, &mut |columns, batch| rows.write(columns, &batch))?;
            rows.end(&columns)
        }
    }
}

/// The work that was described, with the tables that are here.
fn work(free: &Free, tables: &BTreeMap<String, Fixed>, answers: &[Fixed]) -> Result<Work> {
    let named = free.tables.iter().map(|message::TableDigest { schema, name, digest }| {
        let rows = tables.get(digest).cloned().ok_or_else(message::unknown_table)?;
        Ok(Named { schema: schema.clone(), name: name.clone(), rows })
    });
    Ok(Work {
        sql: free.sql.clone(),
        database: free.database,
        intervals: free.intervals,
        tables: named.collect::<Result<_>>()?,
        names: free.names.clone(),
        answers: answers.iter().map(|it| it.rows().clone()).collect(),
        told: free.told.clone(),
        levels: free.levels.clone().into(),
    })
}

/// Rows on their way to the server, as an Arrow stream.
struct Rows<'out, 'socket> {
    out: &'out mut BufWriter<&'socket UnixStream>,
    stream: Option<StreamWriter<Vec<u8>>>,
}

impl Rows<'_, '_> {
    fn write(&mut self, columns: &SchemaRef, batch: &arrow::array::RecordBatch) -> Result<()> {
        let stream = self.stream(columns).map_err(unwritten)?;
        stream.write(batch).map_err(unwritten)?;
        let part = std::mem::take(stream.get_mut());
        send(self.out, Kind::Part, &part).map_err(unwritten)
    }

    fn end(&mut self, columns: &Schema) -> Result<()> {
        self.stream(columns).map_err(unwritten)?;
        let Some(stream) = self.stream.take() else { return Ok(()) };
        let last = stream.into_inner().map_err(unwritten)?;
        send(self.out, Kind::Part, &last).map_err(unwritten)
    }

    fn stream(
        &mut self,
        columns: &Schema,
    ) -> std::result::Result<&mut StreamWriter<Vec<u8>>, ArrowError> {
        match &mut self.stream {
            Some(stream) => Ok(stream),
            none => Ok(none.insert(StreamWriter::try_new(Vec::new(), columns)?)),
        }
    }
}

fn unwritten(cause: impl std::fmt::Display) -> Error {
    Error::fault(Code::F03, format!("rows cannot be transferred: {cause}"))
}

/// Allows the process so many more seconds of processor time.
fn spend(seconds: u64) -> std::io::Result<()> {
    let used = getrusage(UsageWho::RUSAGE_SELF)?;
    let used = used.user_time().tv_sec() + used.system_time().tv_sec();
    let (_, most) = getrlimit(Resource::RLIMIT_CPU)?;
    // The limit counts whole seconds, and the current one has already begun.
    let limit = u64::try_from(used).unwrap_or_default() + seconds + 2;
    Ok(setrlimit(Resource::RLIMIT_CPU, limit.min(most), most)?)
}

/// The bytes that count against the memory limit, where the system reports them.
fn held() -> Option<u64> {
    process::asked_for(std::process::id())
}

/// Whether the process holds so much memory between statements that the next one would get less than its limit.
fn is_full() -> bool {
    held().is_some_and(|it| it > MEMORY / 2)
}
