//! The files that come with data and are none: checksums, manifests, markers, and what an upload or a file browser leaves.

use std::collections::BTreeMap;
use std::fmt::Write;
use std::path::Path;

use error::{Code, Error, Result, io_error};
use sha2::digest::DynDigest;

use crate::store::name_parts::PartName;
use crate::store::{Listed, Object};

/// The endings of a file that describes the one with the rest of its name. The first three are verified.
const DESCRIBING: [&str; 7] = ["md5", "sha256", "sha512", "sha1", "crc", "ok", "done"];

/// Those of a file that is still being uploaded, or was given up.
const UNFINISHED: [&str; 4] = ["filepart", "crdownload", "partial", "_copying_"];

/// A checksum's file has one line.
const CHECKSUM_BYTES_MAX: u64 = 4_096;

fn name_of(label: &str) -> String {
    label.rsplit('/').next().unwrap_or(label).to_lowercase()
}

fn has_ending(label: &str, endings: &[&str]) -> bool {
    name_of(label).rsplit_once('.').is_some_and(|(_, ending)| endings.contains(&ending))
}

/// Leaves out what is never data, and gives each file its checksum.
pub fn without_companions(files: Vec<Listed>) -> Vec<Listed> {
    let objects: BTreeMap<String, Object> =
        files.iter().map(|file| (file.label.to_lowercase(), file.object.clone())).collect();
    let is_companion = |file: &Listed| {
        let label = file.label.to_lowercase();
        let describes = label.rsplit_once('.').is_some_and(|(data, _)| objects.contains_key(data));
        describes && has_ending(&label, &DESCRIBING)
            || has_ending(&label, &UNFINISHED)
            || ["thumbs.db", "desktop.ini"].contains(&name_of(&label).as_str())
    };
    let mut data: Vec<Listed> = files.into_iter().filter(|file| !is_companion(file)).collect();
    for file in &mut data {
        let mut names =
            DESCRIBING[..3].iter().map(|ending| format!("{}.{ending}", file.label.to_lowercase()));
        file.beside.checksum = names.find_map(|name| objects.get(&name).cloned());
    }
    data
}

/// Whether a file that no mapping claims is about its delivery, and need not be claimed.
#[must_use]
pub fn is_about_delivery(label: &str) -> bool {
    let name = name_of(label);
    // The checksum of an hour may come before its file, whose day then waits. Any other lone one shows that a file was lost.
    has_ending(label, &DESCRIBING) && PartName::has_interval(label)
        || has_ending(label, &["part", "tmp", "temp", "ctl", "fin", "trg", "ok", "done"])
        || has_ending(label, &["log"])
            && ["transfer", "upload", "ftp", "rsync", "delivery"]
                .iter()
                .any(|word| name.contains(word))
        || ["readme", "manifest", "checksum", "md5sum", "sha1sum", "sha256sum", "sha512sum"]
            .iter()
            .any(|word| name.contains(word))
}

/// What a file's bytes must give.
pub struct Checksum {
    stated: String,
    hasher: Box<dyn DynDigest>,
}

impl Checksum {
    /// The first MD5, SHA-256 or SHA-512 in hexadecimal, as `md5sum`, BSD and PowerShell write it; none if there is none.
    ///
    /// # Errors
    /// A fault when it cannot be read.
    pub fn read(file: &Object, of: &Path) -> Result<Option<Self>> {
        if file.bytes == 0 {
            return Ok(None);
        }
        let bytes = file.range(0..file.bytes.min(CHECKSUM_BYTES_MAX));
        let bytes = bytes.map_err(|cause| io_error("read the checksum of", of, &cause))?;
        let text = String::from_utf8_lossy(&bytes).replace('\0', "").to_lowercase();
        // The file's name may have a random id, which is joined to the rest of that name.
        let mut words = text.split(|character: char| {
            character.is_whitespace() || "=\u{feff}\u{fffd}".contains(character)
        });
        Ok(words.find_map(|word| {
            let hasher: Box<dyn DynDigest> = match word.len() {
                _ if !word.bytes().all(|byte| byte.is_ascii_hexdigit()) => return None,
                32 => Box::new(md5::Md5::default()),
                64 => Box::new(sha2::Sha256::default()),
                128 => Box::new(sha2::Sha512::default()),
                _ => return None,
            };
            Some(Self { stated: word.to_owned(), hasher })
        }))
    }

    /// Takes the next bytes.
    pub fn update(&mut self, bytes: &[u8]) {
        self.hasher.update(bytes);
    }

    /// Compares it with all bytes that it took.
    ///
    /// # Errors
    /// `I24` if they differ.
    pub fn verify(mut self, path: &Path) -> Result<()> {
        let mut digest = vec![0; self.hasher.output_size()];
        self.hasher
            .finalize_into_reset(&mut digest)
            .map_err(|cause| Error::fault(Code::F20, cause.to_string()))?;
        let found = digest.iter().fold(String::new(), |mut text, byte| {
            let _ = write!(text, "{byte:02x}");
            text
        });
        if found == self.stated {
            return Ok(());
        }
        Err(Error::input(Code::I24, "the file does not have the checksum that came with it, so it is cut or damaged")
            .at(path.display())
            .remedy("deliver both again; if the checksum is of something else, such as the unpacked file, remove it"))
    }
}
