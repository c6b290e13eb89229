//! Hands the rows of an answer to a client in parts, and checks before each part that the client may still read them.

use std::collections::VecDeque;
use std::sync::Arc;

use arrow::array::{ArrayRef, RecordBatch};
use arrow::datatypes::SchemaRef;
use error::Result;

use super::{Reader, StatementResult};
use crate::limits::Held;

/// Rows that are written at a time.
const PART: usize = 8_192;

/// 4 MB: the most of a part that has several rows. Its copy in a client's format is not counted as the user's memory.
const PART_BYTES: usize = 4 << 20;

/// An answer that is about to be read.
pub struct Answer {
    /// Its rows.
    pub rows: Rows,
    /// Notices about its cost and its suppressed groups.
    pub notices: Vec<String>,
}

impl Answer {
    /// Prepares an answer for a reader.
    pub fn new(told: StatementResult, reader: Reader) -> Self {
        let StatementResult { schema, rows, notices, held, .. } = told;
        let schema = rows.first().map_or(schema, RecordBatch::schema);
        Self { rows: Rows { schema, left: rows.into(), held: Arc::new(held), reader }, notices }
    }
}

/// The unread rows, and their memory until the last one is read.
pub struct Rows {
    /// Their columns.
    pub schema: SchemaRef,
    left: VecDeque<RecordBatch>,
    held: Arc<Held>,
    reader: Reader,
}

impl Rows {
    /// Whether there are none.
    pub fn is_empty(&self) -> bool {
        self.left.iter().all(|it| it.num_rows() == 0)
    }

    /// Splits off this many rows from the front, to be read separately.
    ///
    /// # Errors
    /// As [`Reader::check`].
    pub fn first(&mut self, most: usize) -> Result<Self> {
        self.reader.check()?;
        let (schema, reader) = (SchemaRef::clone(&self.schema), self.reader.clone());
        let left = first(&mut self.left, most);
        Ok(Self { schema, left, held: Arc::clone(&self.held), reader })
    }
}

/// Takes so many rows from the front of batches.
fn first(batches: &mut VecDeque<RecordBatch>, most: usize) -> VecDeque<RecordBatch> {
    let (mut taken, mut left) = (VecDeque::new(), most);
    while left > 0 {
        let Some(batch) = batches.pop_front() else { break };
        if batch.num_rows() > left {
            batches.push_front(batch.slice(left, batch.num_rows() - left));
            taken.push_back(batch.slice(0, left));
            break;
        }
        left -= batch.num_rows();
        taken.push_back(batch);
    }
    taken
}

impl Iterator for Rows {
    type Item = Result<RecordBatch>;

    /// The next part; the last item is the error that ended the rows, if there was one.
    fn next(&mut self) -> Option<Result<RecordBatch>> {
        let batch = self.left.pop_front()?;
        if let Err(cause) = self.reader.check() {
            self.left.clear();
            return Some(Err(cause));
        }
        let rows = part(&batch);
        if batch.num_rows() > rows {
            self.left.push_front(batch.slice(rows, batch.num_rows() - rows));
            return Some(Ok(batch.slice(0, rows)));
        }
        Some(Ok(batch))
    }
}

/// How many of its first rows make a part.
fn part(batch: &RecordBatch) -> usize {
    let bytes = |rows: usize| {
        let size = |it: &ArrayRef| it.slice(0, rows).to_data().get_slice_memory_size();
        batch.columns().iter().map(|it| size(it).unwrap_or_default()).sum::<usize>()
    };
    let mut rows = batch.num_rows().min(PART);
    while rows > 1 && bytes(rows) > PART_BYTES {
        rows /= 2;
    }
    rows
}

#[cfg(test)]
mod tests {
    use arrow::array::{Int64Array, StringArray};

    use super::*;

    #[test]
    fn a_part_of_long_rows_has_few_of_them() {
        let rows = |rows: usize, letters: usize| {
            let column: ArrayRef = Arc::new(StringArray::from(vec!["x".repeat(letters); rows]));
            part(&RecordBatch::try_from_iter([("text", column)]).unwrap())
        };
        assert_eq!([rows(10_000, 10), rows(64, 400_000), rows(2, 5 << 20)], [PART, 8, 1]);
    }

    #[test]
    fn a_cursor_gives_each_row_once_in_order() {
        let batch = |values: &[i64]| {
            let column: ArrayRef = Arc::new(Int64Array::from(values.to_vec()));
            RecordBatch::try_from_iter([("n", column)]).unwrap()
        };
        let mut batches: VecDeque<_> = [batch(&[1, 2, 3]), batch(&[]), batch(&[4, 5])].into();
        let mut counts = Vec::new();
        for wanted in [2, 2, 0, 9, 1] {
            let taken = first(&mut batches, wanted);
            counts.push(taken.iter().map(RecordBatch::num_rows).sum::<usize>());
        }
        assert_eq!(counts, [2, 2, 0, 1, 0]);
    }
}
