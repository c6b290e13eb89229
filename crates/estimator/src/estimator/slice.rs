//! The cells of a table that have one label of a key, as a table without that key.
//!
//! Overnight visitors and day visitors are two measures, and a release has both in one table by kind of journey.

use std::rc::Rc;

use error::Result;
use publication::dimension::Dimension;

use crate::measure::Slice;
use crate::published::{Cell, Selection, Table};

struct SlicedTable {
    whole: Rc<dyn Table>,
    slice: Slice,
    /// That of the slice's key among those of the whole.
    position: usize,
    keys: Vec<Dimension>,
}

/// The table itself if it lacks the key.
pub(super) fn sliced(whole: Rc<dyn Table>, slice: Option<Slice>) -> Rc<dyn Table> {
    let position = |(key, _): Slice| whole.keys().iter().position(|other| *other == key);
    let Some((slice, position)) = slice.zip(slice.and_then(position)) else { return whole };
    let keys = whole.keys().iter().copied().filter(|key| *key != slice.0).collect();
    Rc::new(SlicedTable { whole, slice, position, keys })
}

impl Table for SlicedTable {
    fn name(&self) -> &str {
        self.whole.name()
    }

    fn keys(&self) -> &[Dimension] {
        &self.keys
    }

    fn publishes(&self, column: &str) -> Result<bool> {
        Ok(self.cells(column, &[])?.iter().any(|cell| cell.measured.is_some()))
    }

    fn labels(&self, key: Dimension) -> Result<Vec<String>> {
        self.whole.labels(key)
    }

    fn cells(&self, column: &str, selection: &Selection<'_>) -> Result<Vec<Cell>> {
        let (key, label) = (self.slice.0, [self.slice.1]);
        let mut cells = self.whole.cells(column, &[selection, &[(key, &label[..])]].concat())?;
        for cell in &mut cells {
            cell.labels.remove(self.position);
        }
        Ok(cells)
    }
}
