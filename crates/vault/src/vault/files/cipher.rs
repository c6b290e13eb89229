//! Encrypted tables: any range of bytes can be read and authenticated without the rest.
//!
//! The construction is STREAM (Hoang, Reyhanitabar, Rogaway and Vizár, 2015) over XChaCha20-Poly1305, as the crate
//! `aead-stream` implements it. A file is `MAGIC`, a random nonce, and the chunks, each with its tag. The chunk's
//! number, whether it is the last, and the table's name are authenticated: a file that was cut, reordered or put in the
//! place of another does not decrypt. Source: docs/vault.md.

use std::fmt;
use std::fs::File;
use std::io::{self, Read, Write};
use std::ops::Range;
use std::os::unix::fs::FileExt;
use std::path::Path;
use std::sync::Arc;

use aead_stream::{NewStream, StreamBE32, StreamPrimitive};
use bytes::{Buf, Bytes};
use chacha20poly1305::XChaCha20Poly1305;
use parquet::file::reader::{ChunkReader, Length};

use crate::keys::{RetentionClass, TableKeys};

/// What follows `.parquet` in the name of an encrypted table.
pub const SUFFIX: &str = ".enc";

const MAGIC: &[u8; 5] = b"QENC1";
const NONCE: usize = 19;
const HEADER: usize = MAGIC.len() + NONCE;
const TAG: usize = 16;

/// 16 KiB: about one page of a column. Tags add a thousandth.
const CHUNK: usize = 1 << 14;

/// Whether the table at `path` is encrypted.
#[must_use]
pub fn is_encrypted(path: &Path) -> bool {
    path.to_string_lossy().ends_with(SUFFIX)
}

/// The cipher of one file.
struct Cipher {
    stream: StreamBE32<XChaCha20Poly1305>,
    /// The file's name up to its first dot, which a rewritten table keeps.
    name: Vec<u8>,
    /// The plain bytes of a chunk.
    chunk: usize,
}

impl Cipher {
    fn new(key: &[u8; 32], nonce: [u8; NONCE], path: &Path, chunk: usize) -> Self {
        let name = path.file_name().unwrap_or_default().as_encoded_bytes();
        let name = name.iter().copied().take_while(|it| *it != b'.').collect();
        Self { stream: StreamBE32::new(&(*key).into(), &nonce.into()), name, chunk }
    }
}

/// Passes bytes on, encrypted if it was given a key.
pub(crate) struct Encrypting<W> {
    cipher: Option<Cipher>,
    chunk: Vec<u8>,
    number: u32,
    inner: W,
}

impl<W: Write> Encrypting<W> {
    /// Starts the file at `path`.
    pub(crate) fn new(inner: W, path: &Path, key: Option<&[u8; 32]>) -> io::Result<Self> {
        Self::in_chunks(inner, path, key, CHUNK)
    }

    /// The same with chunks of another size.
    pub(crate) fn in_chunks(
        mut inner: W,
        path: &Path,
        key: Option<&[u8; 32]>,
        chunk: usize,
    ) -> io::Result<Self> {
        let mut cipher = None;
        if let Some(key) = key {
            let mut nonce = [0; NONCE];
            crate::keys::fresh().map_err(io::Error::other)?.as_slice().read_exact(&mut nonce)?;
            inner.write_all(MAGIC)?;
            inner.write_all(&nonce)?;
            cipher = Some(Cipher::new(key, nonce, path, chunk));
        }
        Ok(Self { cipher, chunk: Vec::new(), number: 0, inner })
    }

    /// Writes the last chunk.
    pub(crate) fn finish(mut self) -> io::Result<W> {
        self.write_chunk(true)?;
        Ok(self.inner)
    }

    fn write_chunk(&mut self, is_last: bool) -> io::Result<()> {
        let Some(Cipher { stream, name, .. }) = &self.cipher else { return Ok(()) };
        let too_long = || io::Error::from(io::ErrorKind::FileTooLarge);
        stream
            .encrypt_in_place(self.number, is_last, name, &mut self.chunk)
            .map_err(|_| too_long())?;
        self.number = self.number.checked_add(1).ok_or_else(too_long)?;
        self.inner.write_all(&self.chunk)?;
        self.chunk.clear();
        Ok(())
    }
}

impl<W: Write> Write for Encrypting<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let Some(Cipher { chunk: full, .. }) = self.cipher else { return self.inner.write(bytes) };
        // A full chunk waits until it is known not to be the last.
        if self.chunk.len() == full && !bytes.is_empty() {
            self.write_chunk(false)?;
        }
        let taken = bytes.len().min(full - self.chunk.len());
        self.chunk.extend_from_slice(&bytes[..taken]);
        Ok(taken)
    }

    fn flush(&mut self) -> io::Result<()> {
        self.inner.flush()
    }
}

/// Where stored bytes are.
#[derive(Clone)]
enum Body {
    /// In a file, from this offset on.
    File(Arc<File>, u64),
    Memory(Bytes),
}

impl Body {
    fn read_at(&self, at: usize, into: &mut [u8]) -> io::Result<()> {
        match self {
            Self::File(file, offset) => {
                file.read_exact_at(into, offset + u64::try_from(at).map_err(io::Error::other)?)
            }
            Self::Memory(bytes) => bytes.get(at..).unwrap_or_default().read_exact(into),
        }
    }
}

/// The plain bytes of a table, whether it is stored so or encrypted.
#[derive(Clone)]
pub struct Plain {
    body: Body,
    cipher: Option<Arc<Cipher>>,
    length: usize,
}

impl Plain {
    /// Opens the table at `path`; `key` is needed if it is encrypted.
    ///
    /// # Errors
    /// When it cannot be read, or has no valid header.
    pub fn open(path: &Path, key: Option<&TableKeys>) -> io::Result<Self> {
        let file = File::open(path)?;
        let stored = usize::try_from(file.metadata()?.len()).map_err(io::Error::other)?;
        let body = Body::File(Arc::new(file), 0);
        if !is_encrypted(path) {
            return Ok(Self { body, cipher: None, length: stored });
        }
        let key = key.and_then(|it| it.bytes(RetentionClass::of(path)));
        let key = key.ok_or_else(|| invalid("it is encrypted, and its key is missing"))?;
        Self::encrypted((body, stored), path, key, CHUNK)
    }

    /// Opens a part of a file, which was encrypted for no name.
    pub(crate) fn of_piece(
        file: Arc<File>,
        stored: Range<u64>,
        key: &[u8; 32],
        chunk: usize,
    ) -> io::Result<Self> {
        let length = usize::try_from(stored.end - stored.start).map_err(io::Error::other)?;
        Self::encrypted((Body::File(file, stored.start), length), Path::new(""), key, chunk)
    }

    /// Opens the bytes that were encrypted for the name `path`.
    pub(crate) fn of_bytes(bytes: Bytes, path: &Path, key: &[u8; 32]) -> io::Result<Self> {
        let stored = bytes.len();
        Self::encrypted((Body::Memory(bytes), stored), path, key, CHUNK)
    }

    fn encrypted(
        (body, stored): (Body, usize),
        path: &Path,
        key: &[u8; 32],
        chunk: usize,
    ) -> io::Result<Self> {
        let (mut magic, mut nonce) = ([0; MAGIC.len()], [0; NONCE]);
        body.read_at(0, &mut magic)?;
        body.read_at(MAGIC.len(), &mut nonce)?;
        let chunks = stored.saturating_sub(HEADER);
        let length = chunks.checked_sub(TAG * chunks.div_ceil(chunk + TAG));
        let length = length.filter(|it| *it > 0 && magic == *MAGIC);
        let length = length.ok_or_else(|| invalid("it is not an encrypted table"))?;
        Ok(Self { body, cipher: Some(Arc::new(Cipher::new(key, nonce, path, chunk))), length })
    }

    /// Authenticates every byte.
    ///
    /// # Errors
    /// When one was changed.
    pub fn check(&self) -> io::Result<()> {
        io::copy(&mut self.reader(0), &mut io::sink()).map(drop)
    }

    /// `length` bytes from `start` on.
    ///
    /// # Errors
    /// When they lie beyond the end, or fail authentication.
    pub fn range(&self, start: usize, length: usize) -> io::Result<Bytes> {
        let end = start.checked_add(length).filter(|it| *it <= self.length);
        let end = end.ok_or(io::ErrorKind::UnexpectedEof)?;
        let Some(cipher) = &self.cipher else {
            let mut bytes = vec![0; length];
            return self.body.read_at(start, &mut bytes).map(|()| bytes.into());
        };
        let full = cipher.chunk;
        let (mut bytes, mut chunk) = (Vec::with_capacity(length + 2 * full), Vec::new());
        for number in start / full..end.div_ceil(full) {
            let left = self.length - number * full;
            chunk.resize(left.min(full) + TAG, 0);
            self.body.read_at(HEADER + number * (full + TAG), &mut chunk)?;
            let number = u32::try_from(number).map_err(io::Error::other)?;
            let opened =
                cipher.stream.decrypt_in_place(number, left <= full, &cipher.name, &mut chunk);
            opened.map_err(|_| invalid("it was changed, or encrypted with another key"))?;
            bytes.extend_from_slice(&chunk);
        }
        Ok(Bytes::from(bytes).slice(start % full..start % full + length))
    }

    /// A reader of the bytes from `start` on.
    #[must_use]
    pub fn reader(&self, start: usize) -> Reader {
        Reader { plain: self.clone(), next: start, waiting: Bytes::new() }
    }
}

impl fmt::Debug for Plain {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{} bytes", self.length)
    }
}

impl Length for Plain {
    fn len(&self) -> u64 {
        u64::try_from(self.length).unwrap_or_default()
    }
}

impl ChunkReader for Plain {
    type T = Reader;

    fn get_read(&self, start: u64) -> parquet::errors::Result<Reader> {
        Ok(self.reader(start.try_into()?))
    }

    fn get_bytes(&self, start: u64, length: usize) -> parquet::errors::Result<Bytes> {
        Ok(self.range(start.try_into()?, length)?)
    }
}

/// Reads the plain bytes of a table in order.
pub struct Reader {
    plain: Plain,
    next: usize,
    waiting: Bytes,
}

impl Read for Reader {
    fn read(&mut self, into: &mut [u8]) -> io::Result<usize> {
        if self.waiting.is_empty() && self.next < self.plain.length {
            let length = (CHUNK - self.next % CHUNK).min(self.plain.length - self.next);
            self.waiting = self.plain.range(self.next, length)?;
            self.next += length;
        }
        (&mut self.waiting).reader().read(into)
    }
}

fn invalid(why: &'static str) -> io::Error {
    io::Error::new(io::ErrorKind::InvalidData, why)
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;

    const KEY: TableKeys = TableKeys::from_bytes([7; 32]);
    const NAME: &str = "2026-10-01.parquet.enc";

    fn encrypted(plain: &[u8]) -> Vec<u8> {
        let mut out =
            Encrypting::new(Vec::new(), Path::new(NAME), KEY.bytes(RetentionClass::Rows)).unwrap();
        plain.chunks(5_000).for_each(|it| out.write_all(it).unwrap());
        out.finish().unwrap()
    }

    fn open(name: &str, stored: &[u8], key: &TableKeys) -> io::Result<Plain> {
        let folder = tempfile::tempdir().unwrap();
        fs::write(folder.path().join(name), stored).unwrap();
        Plain::open(&folder.path().join(name), Some(key))
    }

    fn whole(name: &str, stored: &[u8], key: &TableKeys) -> io::Result<Vec<u8>> {
        let mut all = Vec::new();
        open(name, stored, key)?.reader(0).read_to_end(&mut all).map(|_| all)
    }

    #[test]
    fn every_range_is_read_as_it_was_written() {
        let mut rng = fastrand::Rng::with_seed(1);
        for length in [1, CHUNK - 1, CHUNK, CHUNK + 1, 2 * CHUNK, 3 * CHUNK + 7] {
            let plain: Vec<u8> = (0..length).map(|_| rng.u8(..)).collect();
            let stored = encrypted(&plain);
            assert_ne!(stored, encrypted(&plain), "each file has its own nonce");
            assert_eq!(whole(NAME, &stored, &KEY).unwrap(), plain);
            let file = open(NAME, &stored, &KEY).unwrap();
            for _ in 0..5 {
                let start = rng.usize(..=length);
                let end = rng.usize(start..=length);
                assert_eq!(file.range(start, end - start).unwrap(), plain[start..end]);
            }
            assert!(file.range(length, 1).is_err());
        }
    }

    #[test]
    fn a_changed_cut_reordered_or_misplaced_file_does_not_decrypt() {
        let stored = encrypted(&vec![0; 3 * CHUNK]);
        let chunk = |at: usize| &stored[HEADER + at * (CHUNK + TAG)..][..CHUNK + TAG];
        let flipped = |at: usize| {
            let mut own = stored.clone();
            own[at] ^= 1;
            own
        };
        let swapped = [&stored[..HEADER], chunk(1), chunk(0), chunk(2)].concat();
        let cut = [0, HEADER, HEADER + 3, HEADER + 2 * (CHUNK + TAG), stored.len() - 1];
        let cut = cut.map(|it| stored[..it].to_vec());
        let changed = [0, HEADER - 1, HEADER, stored.len() - 1].map(flipped);
        for wrong in changed.into_iter().chain(cut).chain([swapped]) {
            assert!(whole(NAME, &wrong, &KEY).is_err());
        }
        assert!(whole("2026-10-02.parquet.enc", &stored, &KEY).is_err());
        assert!(whole(NAME, &stored, &TableKeys::from_bytes([8; 32])).is_err());
        assert!(whole("2026-10-01.rewritten.parquet.enc", &stored, &KEY).is_ok());
    }
}
