//! Partitions rows by the leading bits of a pseudonym, and spills them to disk to bound memory.
//!
//! Pseudonyms are uniform, so the partitions are about equal in size. The caller sorts each in memory; in sequence
//! they are fully ordered. Rows that exceed the memory limit go to one [`Scratch`] file per partition.
//! Guarantee: the rows of a partition and their order do not depend on the limit.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};

use error::{Result, io_error};
use vault::cipher::Plain;
use vault::scratch::Scratch;

/// 64 partitions: one of twenty-seven million SIMs takes 20 MB.
pub const PARTITIONS: usize = 1 << PARTITION_BITS;

const PARTITION_BITS: u32 = 6;

/// A row of fixed size.
pub trait Row: Sized {
    /// Its bytes in a file.
    const BYTES: usize;

    /// Appends its bytes.
    fn write(&self, out: &mut Vec<u8>);

    /// Reads it from its bytes.
    fn read(bytes: &[u8]) -> Self;
}

/// Rows by the first bits of a pseudonym.
pub struct SpillPartitions<R> {
    folder: PathBuf,
    rows_held_max: usize,
    rows_held: usize,
    all: Vec<Partition<R>>,
}

struct Partition<R> {
    rows: Vec<R>,
    file: Option<Scratch>,
    /// What the file holds, each with its number of rows.
    pieces: Vec<(Plain, usize)>,
}

impl<R: Row> SpillPartitions<R> {
    /// Empty partitions that hold at most `memory` bytes; the rest goes to files in the folder `name` below `folder`.
    #[must_use]
    pub fn new(folder: &Path, name: &str, memory: u64) -> Self {
        // A list that grows has room for up to twice its rows.
        let row = 2 * size_of::<R>().max(1);
        let rows_held_max = usize::try_from(memory).unwrap_or(usize::MAX) / row;
        let all = (0..PARTITIONS)
            .map(|_| Partition { rows: Vec::new(), file: None, pieces: Vec::new() })
            .collect();
        Self { folder: folder.join(name), rows_held_max, rows_held: 0, all }
    }

    /// The number of the partition of `pseudonym`.
    #[must_use]
    pub fn of(pseudonym: u128) -> usize {
        usize::try_from(pseudonym >> (u128::BITS - PARTITION_BITS)).unwrap_or_default()
    }

    /// Puts a row in the partition of `pseudonym`.
    ///
    /// # Errors
    /// A fault when the disk is full.
    pub fn put(&mut self, pseudonym: u128, row: R) -> Result<()> {
        if let Some(partition) = self.all.get_mut(Self::of(pseudonym)) {
            partition.rows.push(row);
        }
        self.rows_held += 1;
        if self.rows_held > self.rows_held_max {
            self.spill().map_err(|cause| io_error("write in", &self.folder, &cause))?;
        }
        Ok(())
    }

    /// Takes all rows out of a partition, in the order in which they came.
    ///
    /// # Errors
    /// A fault when its file cannot be read.
    pub fn take(&mut self, partition: usize) -> Result<Vec<R>> {
        let Some(partition) = self.all.get_mut(partition) else { return Ok(Vec::new()) };
        let held = std::mem::take(&mut partition.rows);
        self.rows_held -= held.len();
        if partition.file.take().is_none() {
            return Ok(held);
        }
        let spilled: usize = partition.pieces.iter().map(|it| it.1).sum();
        let mut rows = Vec::with_capacity(spilled + held.len());
        for (piece, count) in std::mem::take(&mut partition.pieces) {
            let bytes = piece.range(0, count * R::BYTES);
            let bytes = bytes.map_err(|cause| io_error("read in", &self.folder, &cause))?;
            rows.extend(bytes.chunks_exact(R::BYTES).map(R::read));
        }
        rows.extend(held);
        Ok(rows)
    }

    fn spill(&mut self) -> io::Result<()> {
        fs::create_dir_all(&self.folder)?;
        let mut bytes = Vec::new();
        for partition in self.all.iter_mut().filter(|it| !it.rows.is_empty()) {
            let file = match &mut partition.file {
                Some(open) => open,
                none => none.insert(Scratch::new(&self.folder)?),
            };
            bytes.clear();
            partition.rows.iter().for_each(|row| row.write(&mut bytes));
            partition.pieces.push((file.append(&bytes)?, partition.rows.len()));
            partition.rows.clear();
        }
        self.rows_held = 0;
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    impl Row for u64 {
        const BYTES: usize = 8;

        fn write(&self, out: &mut Vec<u8>) {
            out.extend(self.to_be_bytes());
        }

        fn read(bytes: &[u8]) -> Self {
            Self::from_be_bytes(bytes.try_into().unwrap())
        }
    }

    #[test]
    fn partitions_are_the_same_whatever_memory_holds() {
        let folder = tempfile::tempdir().unwrap();
        let taken = |name: &str, memory: u64| {
            let mut partitions = SpillPartitions::<u64>::new(folder.path(), name, memory);
            let mut seeded = fastrand::Rng::with_seed(7);
            for number in 0..5_000 {
                partitions.put(seeded.u128(..), number).unwrap();
            }
            let spilled = folder.path().join(name).exists();
            let rows = (0..PARTITIONS).map(|it| partitions.take(it).unwrap()).collect::<Vec<_>>();
            (rows, spilled)
        };
        let (whole, spilled) = taken("whole", 1 << 20);
        assert!(!spilled && whole.iter().all(|it| it.is_sorted() && !it.is_empty()));
        assert_eq!(whole.iter().map(Vec::len).sum::<usize>(), 5_000);
        for memory in [0, 8, 800, 39_992] {
            let (rows, spilled) = taken(&memory.to_string(), memory);
            assert!(spilled && rows == whole, "{memory}");
            let left = fs::read_dir(folder.path().join(memory.to_string())).unwrap().count();
            assert_eq!(left, 0, "the files have no names");
        }
    }
}
