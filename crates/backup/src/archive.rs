//! One encrypted tar archive: files and folders with their times, readable by their owner alone.

use std::collections::BTreeSet;
use std::fs::{File, OpenOptions};
use std::io::{self, BufReader, ErrorKind, Read};
use std::os::unix::fs::{MetadataExt, OpenOptionsExt};
use std::path::{Component, Path, PathBuf};
use std::time::{Duration, UNIX_EPOCH};

use error::{Code, Error, Result, io_error};
use tar::{EntryType, Header};
use vault::instance::private_folder;

use crate::age::{self, Decrypted, Encrypted, Secret};
use crate::place::sync;

/// An archive that is being written.
pub struct Writer {
    tar: tar::Builder<Encrypted<File>>,
    path: PathBuf,
}

impl Writer {
    /// Starts the archive at `path`.
    pub fn create(path: &Path, secret: Secret<'_>) -> Result<Self> {
        let mut options = OpenOptions::new();
        let file = options.create(true).write(true).truncate(true).mode(0o600).open(path);
        let out = file.and_then(|it| age::encrypt(it, secret));
        let out = out.map_err(|cause| io_error("write", path, &cause))?;
        Ok(Self { tar: tar::Builder::new(out), path: path.to_owned() })
    }

    /// Adds a folder.
    pub fn folder(&mut self, name: &Path) -> Result<()> {
        self.append(name, header(EntryType::Directory, 0, 0), io::empty())
    }

    /// Adds a file with these bytes, last changed at a second of Unix time.
    pub fn bytes(&mut self, name: &Path, bytes: &[u8], changed: i64) -> Result<()> {
        let length = u64::try_from(bytes.len()).unwrap_or(u64::MAX);
        self.append(name, header(EntryType::Regular, length, changed), bytes)
    }

    /// Adds as much of an open file as it has now, and returns the BLAKE3 digest of that; `None` if the file shrank
    /// meanwhile, which spoils the archive.
    pub fn file(&mut self, name: &Path, file: &File) -> Result<Option<blake3::Hash>> {
        let about = file.metadata().map_err(|cause| io_error("read", name, &cause))?;
        let mut hashed = Hashed { input: file.take(about.len()), hasher: blake3::Hasher::new() };
        self.append(name, header(EntryType::Regular, about.len(), about.mtime()), &mut hashed)?;
        Ok((hashed.hasher.count() == about.len()).then(|| hashed.hasher.finalize()))
    }

    /// Completes the archive, durably, and returns its size in bytes.
    pub fn finish(self) -> Result<u64> {
        let Self { tar, path } = self;
        let finish = || {
            let file = tar.into_inner()?.finish()?;
            file.sync_all()?;
            file.metadata().map(|it| it.len())
        };
        finish().map_err(|cause| io_error("write", &path, &cause))
    }

    fn append(&mut self, name: &Path, mut header: Header, bytes: impl Read) -> Result<()> {
        let appended = self.tar.append_data(&mut header, name, bytes);
        appended.map_err(|cause| io_error(&format!("copy {}", name.display()), &self.path, &cause))
    }
}

fn header(kind: EntryType, length: u64, changed: i64) -> Header {
    let mut header = Header::new_gnu();
    header.set_entry_type(kind);
    header.set_mode(if kind.is_dir() { 0o700 } else { 0o600 });
    header.set_size(length);
    header.set_mtime(changed.try_into().unwrap_or_default());
    header
}

/// Hashes what is read through it.
struct Hashed<R> {
    input: R,
    hasher: blake3::Hasher,
}

impl<R: Read> Read for Hashed<R> {
    fn read(&mut self, into: &mut [u8]) -> io::Result<usize> {
        let count = self.input.read(into)?;
        self.hasher.update(&into[..count]);
        Ok(count)
    }
}

/// An archive that is being read.
pub struct Reader {
    tar: tar::Archive<Decrypted<BufReader<File>>>,
    path: PathBuf,
}

/// A file or folder of an archive.
pub struct Entry<'entry> {
    /// Its path: relative, without `..`.
    pub name: &'entry Path,
    /// Whether it is a folder.
    pub is_folder: bool,
    /// When it was last changed, in seconds of Unix time.
    pub changed: u64,
    /// Its bytes.
    pub bytes: &'entry mut dyn Read,
}

impl Reader {
    /// Opens the archive at `path`; `None` when `secret` does not open it.
    pub fn open(path: &Path, secret: Secret<'_>) -> Result<Option<Self>> {
        let opened = File::open(path).and_then(|it| age::decrypt(BufReader::new(it), secret));
        let opened = opened.map_err(|cause| match cause.kind() {
            ErrorKind::NotFound | ErrorKind::NotADirectory => damaged(path, "a file is missing"),
            _ => failure("read", path, &cause),
        })?;
        Ok(opened.map(|it| Self { tar: tar::Archive::new(it), path: path.to_owned() }))
    }

    /// The bytes of the first file.
    pub fn first(mut self) -> Result<Vec<u8>> {
        let mut bytes = Vec::new();
        let first = self.tar.entries().and_then(|mut it| it.next().transpose());
        let read = first.and_then(|it| it.map(|mut it| it.read_to_end(&mut bytes)).transpose());
        read.map_err(|cause| failure("read", &self.path, &cause))?;
        Ok(bytes)
    }

    /// Visits every entry, then reads to the end, which proves that the archive is complete.
    pub fn each(self, mut visit: impl FnMut(Entry<'_>) -> io::Result<()>) -> Result<()> {
        let Self { mut tar, path } = self;
        let read = || {
            for entry in tar.entries()? {
                let mut entry = entry?;
                let (name, kind) = (entry.path()?.into_owned(), entry.header().entry_type());
                let is_inside = name.components().all(|it| matches!(it, Component::Normal(_)));
                if !(is_inside && (kind.is_file() || kind.is_dir())) {
                    return Err(io::Error::new(ErrorKind::InvalidData, "it has a foreign entry"));
                }
                let changed = entry.header().mtime()?;
                visit(Entry { name: &name, is_folder: kind.is_dir(), changed, bytes: &mut entry })?;
            }
            io::copy(&mut tar.into_inner(), &mut io::sink()).map(drop)
        };
        read().map_err(|cause| failure("unpack", &path, &cause))
    }

    /// Writes every entry below `root`, durably. Files keep their times, because retention counts from them.
    pub fn unpack(self, root: &Path) -> Result<()> {
        let mut folders = BTreeSet::from([root.to_owned()]);
        self.each(|entry| {
            let path = root.join(entry.name);
            let folder = if entry.is_folder { &path } else { path.parent().unwrap_or(root) };
            if !folders.contains(folder) {
                private_folder(folder).map_err(io::Error::other)?;
                folders.extend(folder.ancestors().take_while(|it| *it != root).map(Path::to_owned));
            }
            if entry.is_folder {
                return Ok(());
            }
            let mut file =
                OpenOptions::new().write(true).create_new(true).mode(0o600).open(&path)?;
            io::copy(entry.bytes, &mut file)?;
            file.set_modified(UNIX_EPOCH + Duration::from_secs(entry.changed))?;
            file.sync_all()
        })?;
        folders.iter().try_for_each(|it| sync(it))
    }
}

/// Tells a damaged archive from a failure of the machine.
fn failure(act: &str, path: &Path, cause: &io::Error) -> Error {
    match cause.kind() {
        ErrorKind::InvalidData | ErrorKind::UnexpectedEof => {
            damaged(path, &format!("it is incomplete or was changed ({cause})"))
        }
        _ => io_error(act, path, cause),
    }
}

/// A backup that cannot be used.
pub fn damaged(path: &Path, why: &str) -> Error {
    Error::check(Code::B02, format!("the backup cannot be read: {why}"))
        .at(path.display())
        .remedy("check the path, or use another backup")
}
