//! Caches released tables by the digests of their releases, and evicts the least recently used.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

use engine::publish;
use engine::run::Places;
use ledger::disk::Machine;

use super::Listed;
use crate::error::Result;
use crate::fixed::Fixed;

/// 1 GB: the size of the released tables that are cached in addition to the newest.
const TABLES_MOST: usize = 1_000_000_000;

/// Released tables, the newest first; and the levels of each release, by its digest.
#[derive(Debug, Default)]
pub struct Tables(Mutex<Vec<Kept>>, Mutex<BTreeMap<String, Vec<String>>>);

#[derive(Debug)]
struct Kept {
    of: Of,
    table: Fixed,
    bytes: usize,
}

/// The cache key: the releases, the places that they are restricted to, and whether only coarse tables are included.
pub type Of = (Vec<Listed>, Option<Places>, bool);

impl Tables {
    /// The levels of a release; none if its manifest cannot be read, which reading the product's table reports.
    pub fn levels(&self, release: &Listed) -> Vec<String> {
        let mut known = self.1.lock().unwrap_or_else(PoisonError::into_inner);
        if !known.contains_key(&release.digest)
            && let Ok(own) = publish::read_manifest(&Machine, &release.folder, &release.digest)
        {
            known.insert(
                release.digest.clone(),
                own.marginals.into_iter().map(|it| it.name).collect(),
            );
        }
        known.get(&release.digest).cloned().unwrap_or_default()
    }

    /// The table for these folders, built if it is not cached.
    ///
    /// # Errors
    /// Any error from `make`.
    pub fn table(&self, of: Of, make: impl FnOnce(&Of) -> Result<(Fixed, usize)>) -> Result<Fixed> {
        let found = |all: &mut Vec<Kept>| {
            let at = all.iter().position(|it| it.of == of)?;
            let own = all.remove(at);
            let table = own.table.clone();
            all.insert(0, own);
            Some(table)
        };
        if let Some(table) = found(&mut self.0.lock().unwrap_or_else(PoisonError::into_inner)) {
            return Ok(table);
        }
        // Two callers may read the same table at once, so that neither waits for the other.
        let (table, bytes) = make(&of)?;
        let mut all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        all.insert(0, Kept { of, table: table.clone(), bytes });
        let mut sum = 0_usize;
        let few = all.iter().position(|it| {
            sum = sum.saturating_add(it.bytes);
            sum > TABLES_MOST
        });
        if let Some(few) = few {
            all.truncate(few.max(1));
        }
        Ok(table)
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use arrow::array::RecordBatch;
    use arrow::datatypes::Schema;

    use super::*;

    #[test]
    fn a_table_is_read_once_and_let_go_when_there_are_others() {
        let tables = Tables::default();
        let mut read = Vec::new();
        let half = TABLES_MOST / 2;
        for (name, bytes) in [
            ("a", half),
            ("b", half),
            ("a", half),
            ("c", half),
            ("a", half),
            ("b", half),
            ("d", 2 * TABLES_MOST),
            ("d", 1),
        ] {
            let of = (vec![Listed::named(name)], None, false);
            let table = tables.table(of, |_| {
                read.push(name);
                let none = RecordBatch::new_empty(Arc::new(Schema::empty()));
                Ok((Fixed::new(none), bytes))
            });
            table.unwrap();
        }
        assert_eq!(read, ["a", "b", "c", "b", "d"]);
    }
}
