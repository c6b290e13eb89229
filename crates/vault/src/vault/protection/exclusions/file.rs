//! The file `exclusions` of the key folder: a line of JSON that names its edition, and then its entries in postcard.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::{BufRead, BufReader, ErrorKind, Read};

use error::{Code, Error, Result, io_error};
use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use super::Entries;
use super::legacy::EntriesOfFormat8;
use crate::instance::Instance;
use crate::vault::manifest::Edition;

const NAME: &str = "exclusions";

/// The format of the data folder that last changed the layout of the entries.
pub(super) const FORMAT: u32 = 9;

/// No header is as long, so a damaged file is not searched for the end of one.
const HEADER_BYTES_MAX: u64 = 1_024;

/// The first line, which is all that a count reads.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Header {
    pub edition: Edition,
    /// Whether entries may be missing, because the file was made anew or may be an older copy.
    pub awaits_officer: bool,
    /// The layout of the entries; format 8 did not say.
    #[serde(default)]
    pub format: u32,
    /// By class, when the newest file with objections was written, if it could not be loaded.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub refused_files: BTreeMap<String, Timestamp>,
}

/// The whole file.
#[derive(Default)]
pub(super) struct ListFile {
    pub header: Header,
    pub entries: Vec<u8>,
}

impl Header {
    /// `None` if it cannot be read, whatever the cause: commands that count nobody go on without it.
    pub fn read(instance: &Instance) -> Option<Self> {
        let file = File::open(instance.config.keys_dir.join(NAME)).ok()?;
        let mut line = String::new();
        BufReader::new(file.take(HEADER_BYTES_MAX)).read_line(&mut line).ok()?;
        serde_json::from_str(&line).ok()
    }
}

impl ListFile {
    /// `None` if it is missing or damaged.
    pub fn read(instance: &Instance) -> Result<Option<Self>> {
        let path = instance.config.keys_dir.join(NAME);
        let mut bytes = match fs::read(&path) {
            Err(cause) if cause.kind() == ErrorKind::NotFound => return Ok(None),
            bytes => bytes.map_err(|cause| io_error("read", &path, &cause))?,
        };
        let Some(line_end) = bytes.iter().position(|byte| *byte == b'\n') else { return Ok(None) };
        let entries = bytes.split_off(line_end + 1);
        let header = serde_json::from_slice::<Header>(&bytes).ok();
        let header = header.filter(|header| header.edition.digest == digest(&entries));
        Ok(header.map(|header| Self { header, entries }))
    }

    /// Its entries.
    pub fn decode(&self) -> Result<Entries> {
        let entries = if self.entries.is_empty() {
            Ok(Entries::default())
        } else if self.header.format < FORMAT {
            postcard::from_bytes::<EntriesOfFormat8>(&self.entries).map(Entries::from)
        } else {
            postcard::from_bytes(&self.entries)
        };
        entries.map_err(|cause| Error::fault_from(Code::F10, cause))
    }

    /// Replaces the file, atomically and durably.
    pub fn write(&self, instance: &Instance) -> Result<()> {
        let line = serde_json::to_vec(&self.header)
            .map_err(|cause| Error::fault_from(Code::F20, cause))?;
        instance.replace_beside_anchor(NAME, &[&line, b"\n", &self.entries])
    }
}

/// The digest that an edition has of these entries; empty for a list that was never written to.
pub(super) fn digest(entries: &[u8]) -> String {
    if entries.is_empty() { String::new() } else { blake3::hash(entries).to_hex().to_string() }
}
