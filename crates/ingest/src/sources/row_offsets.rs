//! Records where rows begin in a plain CSV file while the file is hashed, so that it can be read in parallel parts.
//!
//! As in the CSV reader, a row ends with `\n`, `\r` or both, and an empty line is not a row. A file that contains a
//! quote gets no marks, because a quoted field may contain a line break.

use serde::{Deserialize, Serialize};

/// 1 MiB between marks: any sizeable file gets several parts, at a few bytes each.
const STEP_BYTES: u64 = 1 << 20;

/// The first byte of a row.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Mark {
    /// Where it is in the file.
    pub offset: u64,
    /// Rows before it, the header among them.
    pub rows_before: u64,
}

/// Marks of the bytes so far.
#[derive(Debug)]
pub struct LineMarks {
    step: u64,
    marks: Vec<Mark>,
    quoted: bool,
    /// Bytes and rows so far; whether the last byte ended a row.
    bytes: u64,
    rows: u64,
    between: bool,
    /// The last byte so far.
    last: u8,
    /// Whether one was zero.
    empty: bool,
}

impl Default for LineMarks {
    fn default() -> Self {
        Self {
            step: STEP_BYTES,
            marks: Vec::new(),
            quoted: false,
            bytes: 0,
            rows: 0,
            between: true,
            last: b'\n',
            empty: false,
        }
    }
}

impl LineMarks {
    /// Continues with the next bytes of the file.
    pub fn take(&mut self, bytes: &[u8]) {
        self.quoted |= memchr::memchr(b'"', bytes).is_some();
        self.empty |= memchr::memchr(0, bytes).is_some();
        self.last = bytes.last().copied().unwrap_or(self.last);
        let mut rest = bytes;
        while !self.quoted && !rest.is_empty() {
            let due = self.marks.last().map_or(self.step, |it| it.offset + self.step);
            rest = if self.bytes < due {
                let until = usize::try_from(due - self.bytes).unwrap_or(usize::MAX);
                let (now, later) = rest.split_at(until.min(rest.len()));
                self.rows += self.starts(now);
                self.pass(now);
                later
            } else {
                self.mark(rest)
            };
        }
    }

    /// Whether the last line is terminated: an unterminated one may be cut off.
    #[must_use]
    pub const fn has_end(&self) -> bool {
        ends_row(self.last)
    }

    /// Whether any byte is zero: text has none, but a file has them where space was allocated and never written.
    #[must_use]
    pub const fn has_empty(&self) -> bool {
        self.empty
    }

    /// The marks; none when a quote was seen.
    #[must_use]
    pub fn finish(self) -> Vec<Mark> {
        if self.quoted { Vec::new() } else { self.marks }
    }

    /// Marks the first row that begins in `bytes`; returns the bytes after it.
    fn mark<'bytes>(&mut self, bytes: &'bytes [u8]) -> &'bytes [u8] {
        let mut between = self.between;
        let start = bytes.iter().position(|byte| {
            let starts = between && !ends_row(*byte);
            between = ends_row(*byte);
            starts
        });
        let (passed, rest) = bytes.split_at(start.map_or(bytes.len(), |it| it + 1));
        self.pass(passed);
        if start.is_some() {
            self.marks.push(Mark { offset: self.bytes - 1, rows_before: self.rows });
            self.rows += 1;
        }
        rest
    }

    fn pass(&mut self, bytes: &[u8]) {
        self.bytes += u64::try_from(bytes.len()).unwrap_or_default();
        self.between = bytes.last().map_or(self.between, |it| ends_row(*it));
    }

    /// How many rows begin in `bytes`.
    fn starts(&self, bytes: &[u8]) -> u64 {
        let first = bytes.first().is_some_and(|it| self.between && !ends_row(*it));
        let ends = memchr::memchr2_iter(b'\n', b'\r', bytes);
        let inside = ends.filter(|at| bytes.get(at + 1).is_some_and(|it| !ends_row(*it))).count();
        u64::from(first) + u64::try_from(inside).unwrap_or_default()
    }
}

const fn ends_row(byte: u8) -> bool {
    matches!(byte, b'\n' | b'\r')
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The marks of `text` at every `step` bytes, whatever pieces it comes in, compared with those of a slow reader.
    fn check(text: &str, step: u64) -> Vec<Mark> {
        let bytes = text.as_bytes();
        let whole = || LineMarks { step, ..LineMarks::default() };
        let mut once = whole();
        once.take(bytes);
        let marks = once.finish();
        for size in 1..=bytes.len() {
            let mut pieces = whole();
            bytes.chunks(size).for_each(|it| pieces.take(it));
            assert_eq!(pieces.finish(), marks, "{text:?} in pieces of {size}");
        }
        for mark in &marks {
            let (before, rest) = text.split_at(usize::try_from(mark.offset).unwrap());
            let rows = before.split(['\n', '\r']).filter(|it| !it.is_empty()).count();
            assert_eq!(mark.rows_before, u64::try_from(rows).unwrap(), "{text:?}");
            assert!(before.ends_with(['\n', '\r']) && !rest.starts_with(['\n', '\r']), "{text:?}");
        }
        marks
    }

    #[test]
    fn marks_are_where_rows_begin() {
        assert_eq!(check("id\na\nb\nc\n", 4), [Mark { offset: 5, rows_before: 2 }]);
        assert_eq!(check("id\r\n\r\n\na\r\n\nb", 3).len(), 2);
        assert_eq!(check("one row of some length", 4), []);
        assert_eq!(check("\n\n\n\n", 1), []);
        let rows: Vec<String> =
            (0..40).map(|it| format!("{it},{}\n", "x".repeat(it % 7))).collect();
        let rows = rows.concat();
        assert!(check(&rows, 16).len() > 8);
    }

    #[test]
    fn a_quote_anywhere_means_no_marks() {
        assert_eq!(check("id\na\n\"b\nb\"\nc\n", 4), []);
        assert_eq!(check("id\na\nb\nc\nd\ne\"", 4), []);
    }
}
