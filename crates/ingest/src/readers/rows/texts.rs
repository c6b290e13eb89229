//! Reads every column of a file as text, for a table whose own header says what its columns are.

use arrow::array::StringArray;
use arrow::error::ArrowError;
use error::Result;

use super::{CHUNK_ROWS, column, damaged, format, guarded};
use crate::record::rejection::Reason;
use crate::sources::discovery::SourceFile;

/// A row to take: its position in the columns, its number in the file, and why it cannot be read.
pub type Numbered = (usize, u64, Option<Reason>);

/// Calls `take` with the names of the columns, and with the columns and rows of one chunk after another.
///
/// # Errors
/// `I24` when the file is damaged; any error of `take`.
pub fn each_as_texts(
    file: &SourceFile,
    mut take: impl FnMut(&[String], &[StringArray], &[Numbered]) -> Result<()>,
) -> Result<()> {
    let stored = guarded(&file.path, || format::columns(file))?;
    let names: Vec<String> = stored.names().map(|it| it.trim().to_owned()).collect();
    let all = (0..names.len()).collect();
    let (mut batches, _) = guarded(&file.path, || format::batches(file, stored, all, CHUNK_ROWS))?;
    let wrong = |cause: ArrowError| damaged(&file.path, &cause.to_string());
    let mut first = 1;
    while let Some(batch) = guarded(&file.path, || Ok(batches.next()))? {
        let batch = batch.map_err(wrong)?;
        if batch.passed.is_some() || batch.rows.num_rows() == 0 {
            continue;
        }
        let columns = batch.rows.columns().iter().map(|it| match it.data_type() {
            nested if nested.is_nested() => Ok(StringArray::new_null(it.len())),
            _ => column::as_texts(it, '.').map_err(wrong),
        });
        let is_chosen = |number: u64| {
            file.only.as_ref().is_none_or(|it| it.contains(number))
                && file.deleted.as_ref().is_none_or(|it| !it.contains(number))
        };
        let refusal = |row: &usize| {
            let empty = batch.empty.binary_search(row).ok().map(|_| Reason::EmptyRow);
            empty.or(batch.malformed.binary_search(row).ok().map(|_| Reason::MalformedRow))
        };
        let rows = (0..batch.rows.num_rows()).zip(first..).filter(|it| is_chosen(it.1));
        let rows: Vec<Numbered> = rows.map(|(row, number)| (row, number, refusal(&row))).collect();
        first += u64::try_from(batch.rows.num_rows()).unwrap_or_default();
        take(&names, &columns.collect::<Result<Vec<_>>>()?, &rows)?;
    }
    Ok(())
}
