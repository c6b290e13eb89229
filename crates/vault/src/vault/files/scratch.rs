//! Room on a disk for rows that memory does not hold.
//!
//! Guarantee: the file has no name and is encrypted with a key that exists only in this process. So neither a killed
//! load nor the blocks that it leaves on the disk yield a row.

use std::fs::{self, File};
use std::io::{self, BufWriter, Seek, Write};
use std::path::Path;
use std::sync::Arc;

use super::cipher::{Encrypting, Plain};
use crate::keys::{fresh, random_name};

/// 4 KiB: a sort reads a few kilobytes of a piece at a time, and decrypts whole chunks.
const CHUNK: usize = 1 << 12;

/// 256 KiB are written at once.
const BUFFER: usize = 1 << 18;

/// A file of pieces; it is gone when it and all its pieces are dropped.
pub struct Scratch {
    file: Arc<File>,
    key: [u8; 32],
}

impl Scratch {
    /// An empty file on the disk of `folder`.
    ///
    /// # Errors
    /// When it cannot be made.
    pub fn new(folder: &Path) -> io::Result<Self> {
        let path = folder.join(random_name().map_err(io::Error::other)?);
        let file = Arc::new(File::create_new(&path)?);
        fs::remove_file(&path)?;
        Ok(Self { file, key: fresh().map_err(io::Error::other)? })
    }

    /// Appends a piece of at least one byte; any range of it can be read from the result.
    ///
    /// # Errors
    /// When the disk is full.
    pub fn append(&mut self, bytes: &[u8]) -> io::Result<Plain> {
        let start = self.file.stream_position()?;
        let out = BufWriter::with_capacity(BUFFER, &*self.file);
        let mut out = Encrypting::in_chunks(out, Path::new(""), Some(&self.key), CHUNK)?;
        out.write_all(bytes)?;
        out.finish()?.flush()?;
        let stored = start..self.file.stream_position()?;
        Plain::of_piece(Arc::clone(&self.file), stored, &self.key, CHUNK)
    }
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::FileExt;

    use super::*;

    #[test]
    fn pieces_are_read_back_and_the_disk_shows_none() {
        let folder = tempfile::tempdir().unwrap();
        let mut scratch = Scratch::new(folder.path()).unwrap();
        let row = b"a row in the clear";
        let pieces = [1, CHUNK, CHUNK + 1, 5 * CHUNK + 7].map(|length| {
            let bytes: Vec<u8> = row.iter().copied().cycle().take(length).collect();
            (scratch.append(&bytes).unwrap(), bytes)
        });
        for (piece, bytes) in &pieces {
            let from = bytes.len() / 3;
            assert_eq!(piece.range(0, bytes.len()).unwrap(), bytes);
            assert_eq!(piece.range(from, bytes.len() - from).unwrap(), bytes[from..]);
        }
        let mut stored = vec![0; 7 * CHUNK];
        scratch.file.read_exact_at(&mut stored, 0).unwrap();
        assert!(!stored.windows(row.len()).any(|it| it == row));
        assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 0);
    }
}
