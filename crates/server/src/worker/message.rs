//! The protocol between a server and its workers: length-prefixed frames.
//!
//! A request is a head, then the tables that the worker lacks, then answers. A reply is a sequence of Arrow stream
//! parts that ends with success or a refusal.

use std::collections::BTreeMap;
use std::io::{ErrorKind, Read, Write};

use arrow::datatypes::{DataType, Field, Schema};
use arrow::error::ArrowError;
use arrow::ipc::reader::StreamReader;
use arrow::ipc::writer::StreamWriter;
use error::{Code, Condition, Error, Reason};
use query::{Database, Values, rule};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use crate::catalog::{SETTINGS, Surroundings};

/// 1 GB: the maximum size of a frame.
pub const LONGEST: usize = 1_000_000_000;

/// The head of a request.
#[derive(Serialize, Deserialize)]
pub struct Head {
    /// What is asked.
    pub asked: Asked,
    /// Digests of tables that are needed no more.
    pub old: Vec<String>,
    /// Digests of tables that follow, to be kept.
    pub new: Vec<String>,
    /// How many answers follow.
    pub answers: usize,
}

/// What is asked of a worker.
#[derive(Clone, Serialize, Deserialize)]
pub enum Asked {
    /// Whether a statement can be planned.
    Plan(Free),
    /// The rows of a statement's free part.
    Compute(Free),
    /// The columns and parameters of a statement about the catalog.
    Describe(OfCatalog),
    /// Its rows.
    Read(OfCatalog),
}

impl Asked {
    /// How many tables it needs.
    pub fn tables(&self) -> usize {
        match self {
            Self::Plan(free) | Self::Compute(free) => free.tables.len(),
            Self::Describe(_) | Self::Read(_) => 2,
        }
    }
}

/// The free part of a statement: `query::Work` with digests for tables.
#[derive(Clone, Serialize, Deserialize)]
pub struct Free {
    /// The SQL text of the statement.
    pub sql: String,
    /// The database that it runs on.
    pub database: Database,
    /// Whether intervals are added to numbers without an explicit request.
    pub intervals: bool,
    /// The tables that it names.
    pub tables: Vec<TableDigest>,
    /// The names of all tables.
    pub names: Vec<String>,
    /// The costs and budget that it reads from the ledger.
    pub told: Values,
    /// The names of the levels of places.
    pub levels: Box<reference::Levels>,
}

/// A table of a statement, identified by the digest of its rows.
#[derive(Clone, Serialize, Deserialize)]
pub struct TableDigest {
    /// Its schema.
    pub schema: String,
    /// Its name.
    pub name: String,
    /// The digest of its rows.
    pub digest: String,
}

/// A statement about the catalog.
#[derive(Clone, Serialize, Deserialize)]
pub struct OfCatalog {
    /// The SQL text of the statement.
    pub sql: String,
    /// The database that it runs on.
    pub database: Database,
    /// Digests of the two tables that describe the visible relations and their columns.
    pub shown: [String; 2],
    /// The session that it is made in.
    pub around: Around,
}

/// What a statement can read from its session.
#[derive(Clone, Serialize, Deserialize)]
pub struct Around {
    user: String,
    settings: BTreeMap<String, String>,
}

impl Around {
    /// Collects everything that a statement can read from a session.
    pub fn of(session: &dyn Surroundings) -> Self {
        let names = SETTINGS.iter().map(|it| it.0);
        let settings = names.filter_map(|it| Some((it.to_owned(), session.setting(it)?)));
        Self { user: session.user(), settings: settings.collect() }
    }
}

impl Surroundings for Around {
    fn user(&self) -> String {
        self.user.clone()
    }

    fn setting(&self, name: &str) -> Option<String> {
        self.settings.get(&name.to_ascii_lowercase()).cloned()
    }
}

/// The kind of a reply frame.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A part of the rows, an Arrow stream.
    Part,
    /// The types of parameters.
    Types,
    /// The end; `full` from a worker that is not to be asked again.
    Done,
    /// The end: an error in JSON.
    Refused,
}

impl Kind {
    /// The kind of a frame, by its first byte.
    pub fn of(frame: &[u8]) -> Option<Self> {
        let all = [Self::Part, Self::Types, Self::Done, Self::Refused];
        all.into_iter().find(|it| frame.first() == Some(&it.byte()))
    }

    const fn byte(self) -> u8 {
        match self {
            Self::Part => b'p',
            Self::Types => b't',
            Self::Done => b'd',
            Self::Refused => b'r',
        }
    }
}

/// Writes a frame of a reply.
///
/// # Errors
/// An I/O error; a frame that is too long.
pub fn send(to: &mut impl Write, kind: Kind, body: &[u8]) -> std::io::Result<()> {
    let length = Some(body.len() + 1).filter(|it| *it <= LONGEST);
    let length = length.and_then(|it| u32::try_from(it).ok()).ok_or(ErrorKind::FileTooLarge)?;
    to.write_all(&length.to_be_bytes())?;
    to.write_all(&[kind.byte()])?;
    to.write_all(body)
}

/// Reads a frame of a request; none when there are no more.
///
/// # Errors
/// An I/O error.
pub fn receive(from: &mut impl Read) -> std::io::Result<Option<Vec<u8>>> {
    let mut length = [0; 4];
    match from.read_exact(&mut length) {
        Err(cause) if cause.kind() == ErrorKind::UnexpectedEof => return Ok(None),
        read => read?,
    }
    let length = u64::from(u32::from_be_bytes(length));
    let mut frame = Vec::new();
    from.take(length).read_to_end(&mut frame)?;
    if u64::try_from(frame.len()).ok() == Some(length) {
        Ok(Some(frame))
    } else {
        Err(ErrorKind::UnexpectedEof.into())
    }
}

/// The error for a table that should have been cached here.
pub fn unknown_table() -> Error {
    Error::fault(Code::F03, "a worker was not given a table that it needs")
}

/// Encodes parameter types as columns; unknown types become nullable columns.
///
/// # Errors
/// An Arrow error for a type that cannot be serialised.
pub fn written_types(types: &[Option<DataType>]) -> Result<Vec<u8>, ArrowError> {
    let field =
        |it: &Option<DataType>| Field::new("", it.clone().unwrap_or(DataType::Null), it.is_none());
    let columns = Schema::new(types.iter().map(field).collect::<Vec<_>>());
    StreamWriter::try_new(Vec::new(), &columns)?.into_inner()
}

/// Types as [`written_types`] wrote them.
///
/// # Errors
/// An Arrow error for any other input.
pub fn read_types(written: &[u8]) -> Result<Vec<Option<DataType>>, ArrowError> {
    let columns = StreamReader::try_new(written, None)?.schema();
    let known = |it: &Field| (!it.is_nullable()).then(|| it.data_type().clone());
    Ok(columns.fields().iter().map(|it| known(it)).collect())
}

/// An error as JSON: the parts that clients see, and its condition.
pub fn written_error(error: &Error) -> Vec<u8> {
    let mut value = error.to_json();
    value["condition"] = json!(error.condition());
    value.to_string().into_bytes()
}

/// An error as [`written_error`] wrote it.
pub fn read_error(text: &[u8]) -> Error {
    let value: Value = serde_json::from_slice(text).unwrap_or_default();
    let part = |name: &str| value["error"][name].as_str();
    let (code, what) = (part("code").unwrap_or_default(), part("what").unwrap_or_default());
    let error = match rule::ALL.iter().find(|it| it.code == code) {
        Some(rule) => Error::policy(rule.code, what),
        None if Code::F15 == code => Error::fault(Code::F15, what),
        None => Error::fault(Code::F03, what),
    };
    let error = error.with_condition(Condition::deserialize(&value["condition"]).ok());
    let error = error.with_reason(part("reason").and_then(Reason::named));
    let error = part("place").into_iter().fold(error, Error::excerpt);
    let error = part("where").into_iter().fold(error, Error::at);
    let error = part("allowed").into_iter().fold(error, Error::allowed);
    part("do").into_iter().fold(error, Error::remedy)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn errors_and_types_arrive_as_they_were_sent() {
        let refused = Error::policy(::error::Code::Q02, "there is no table `x`")
            .with_condition(Condition::UndefinedTable)
            .with_reason(Reason::NotLoaded)
            .excerpt(" 1 | x")
            .at("here")
            .allowed("y")
            .remedy("write y");
        let late = Error::fault(::error::Code::F15, "over a minute");
        for error in [refused, late] {
            assert_eq!(read_error(&written_error(&error)), error);
        }
        let types = [Some(DataType::Int64), None, Some(DataType::Null)];
        assert_eq!(read_types(&written_types(&types).unwrap()).unwrap(), types);
    }

    #[test]
    fn frames_are_read_whole_or_not_at_all() {
        let mut sent = Vec::new();
        send(&mut sent, Kind::Part, b"rows").unwrap();
        let frame = receive(&mut &sent[..]).unwrap().unwrap();
        assert_eq!((Kind::of(&frame), &frame[1..]), (Some(Kind::Part), &b"rows"[..]));
        assert_eq!(receive(&mut &sent[..0]).unwrap(), None);
        assert!(receive(&mut &sent[..6]).is_err());
    }
}
