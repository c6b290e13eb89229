//! The bytes of a workbook, with each part checked when the library first reads it: other sheets cost nothing.

use std::cell::Cell;
use std::collections::BTreeMap;
use std::io::{self, Cursor, Read, Seek, SeekFrom};
use std::rc::Rc;

use zip::ZipArchive;

use super::BYTES_MOST;

/// A workbook that refuses to yield a part beyond the limits.
pub struct CheckedParts<'bytes> {
    bytes: Cursor<&'bytes [u8]>,
    archive: ZipArchive<Cursor<&'bytes [u8]>>,
    /// The number of each part that is not checked yet, by where its data begin.
    unchecked: BTreeMap<u64, usize>,
    /// Set when a part was refused for its size, since the library's errors are not shown.
    pub is_too_large: Rc<Cell<bool>>,
}

impl<'bytes> CheckedParts<'bytes> {
    pub fn new(bytes: &'bytes [u8]) -> io::Result<Self> {
        let (mut archive, mut unchecked) = (ZipArchive::new(Cursor::new(bytes))?, BTreeMap::new());
        for number in 0..archive.len() {
            let start =
                archive.by_index_raw(number)?.data_start().ok_or(io::ErrorKind::InvalidData)?;
            if unchecked.insert(start, number).is_some() {
                return Err(io::ErrorKind::InvalidData.into());
            }
        }
        Ok(Self { bytes: Cursor::new(bytes), archive, unchecked, is_too_large: Rc::default() })
    }

    fn check(&mut self, number: usize) -> io::Result<()> {
        let entry = self.archive.by_index(number)?;
        let (size, mut part) = (entry.size(), Vec::new());
        if !usize::try_from(size).is_ok_and(|it| it <= BYTES_MOST) {
            self.is_too_large.set(true);
            return Err(io::ErrorKind::FileTooLarge.into());
        }
        // A part may be longer than it says, but then no more of it is read.
        entry.take(size + 1).read_to_end(&mut part)?;
        if u64::try_from(part.len()) != Ok(size) {
            return Err(io::ErrorKind::InvalidData.into());
        }
        Ok(())
    }
}

impl Read for CheckedParts<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let position = self.bytes.position();
        if let Some(number) = self.unchecked.get(&position) {
            self.check(*number)?;
            self.unchecked.remove(&position);
        }
        self.bytes.read(buffer)
    }
}

impl Seek for CheckedParts<'_> {
    fn seek(&mut self, to: SeekFrom) -> io::Result<u64> {
        self.bytes.seek(to)
    }
}
