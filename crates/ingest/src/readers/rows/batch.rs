//! Rows as a file has them, before they are read as canonical columns.

use arrow::array::RecordBatch;
use arrow::compute::concat_batches;
use arrow::error::ArrowError;

/// Rows of a file.
pub struct Batch {
    /// The columns that were asked for.
    pub rows: RecordBatch,
    /// Malformed rows, by position, ascending: with the wrong number of fields, or not an object.
    pub malformed: Vec<usize>,
    /// Those without any value, by position, ascending, as spreadsheets leave them after the last row.
    pub empty: Vec<usize>,
    /// The key of the mapping that skips these lines, such as `footer`; `None` for rows that are to be read.
    pub passed: Option<&'static str>,
}

impl From<RecordBatch> for Batch {
    fn from(rows: RecordBatch) -> Self {
        Self { rows, malformed: Vec::new(), empty: Vec::new(), passed: None }
    }
}

impl Batch {
    /// These rows appended to those `before`.
    ///
    /// # Errors
    /// Arrow's error for columns that are too long together.
    pub fn behind(self, before: Option<Self>) -> Result<Self, ArrowError> {
        let Some(before) = before else { return Ok(self) };
        let first = before.rows.num_rows();
        let rows = concat_batches(&self.rows.schema(), [&before.rows, &self.rows])?;
        let both = |before: Vec<usize>, own: Vec<usize>| {
            before.into_iter().chain(own.into_iter().map(|it| it + first)).collect()
        };
        let malformed = both(before.malformed, self.malformed);
        Ok(Self { rows, malformed, empty: both(before.empty, self.empty), passed: None })
    }

    /// The rows without the `last` ones, and these.
    #[must_use]
    pub fn split(self, last: usize) -> (Self, Self) {
        let all = self.rows.num_rows();
        let at = all.saturating_sub(last);
        let parted = |of: Vec<usize>| -> (Vec<usize>, Vec<usize>) {
            let (first, rest): (Vec<_>, Vec<_>) = of.into_iter().partition(|it| *it < at);
            (first, rest.into_iter().map(|it| it - at).collect())
        };
        let (malformed, malformed_last) = parted(self.malformed);
        let (empty, empty_last) = parted(self.empty);
        let last = self.rows.slice(at, all - at);
        let held = Self { rows: last, malformed: malformed_last, empty: empty_last, passed: None };
        (Self { rows: self.rows.slice(0, at), malformed, empty, passed: None }, held)
    }
}
