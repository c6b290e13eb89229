//! The code lists and the version that the structure file and the data files share.

use std::collections::BTreeMap;

use super::id;
use crate::tables::{Measure, Table, Tables};

/// The version of every structure: they follow from the release and change with it.
pub(super) const VERSION: &str = "1.0";

/// A code list of the release, with a valid identifier for each code.
pub(super) struct List<'release> {
    pub(super) id: String,
    /// The column that it was made for; empty for measures.
    pub(super) column: &'release str,
    pub(super) title: &'release str,
    pub(super) codes: Vec<(String, &'release str)>,
}

/// The code lists of a release, and which one a column has.
pub(super) struct Lists<'release> {
    pub(super) lists: Vec<List<'release>>,
    /// By table, then by column: the list's position; the measures' under an empty name.
    of: BTreeMap<(&'release str, &'release str), usize>,
}

impl<'release> Lists<'release> {
    /// Tables whose keys or measures have the same name and codes share a list.
    pub(super) fn of(tables: &'release Tables) -> Self {
        let mut all = Self { lists: Vec::new(), of: BTreeMap::new() };
        for table in tables.tables() {
            for key in &table.keys {
                let codes = id::codes(key.codes.iter().map(|it| (it.code.as_str(), &*it.label)));
                all.put(table, &key.name, &key.title, codes);
            }
            let names = |it: &'release Measure| (it.name.as_str(), it.title.as_str());
            all.put(table, "", "Indicator", id::codes(table.measures.iter().map(names)));
        }
        all
    }

    fn put(
        &mut self,
        table: &'release Table,
        column: &'release str,
        title: &'release str,
        codes: Vec<(String, &'release str)>,
    ) {
        let plain = if column.is_empty() { "CL_INDICATOR".to_owned() } else { id::list(column) };
        let known = self.lists.iter().position(|it| it.column == column && it.codes == codes);
        let at = known.unwrap_or_else(|| {
            let taken = |id: &str| self.lists.iter().any(|it| it.id == id);
            let id = if taken(&plain) { format!("{plain}-{}", self.lists.len()) } else { plain };
            self.lists.push(List { id, column, title, codes });
            self.lists.len() - 1
        });
        self.of.insert((&table.name, column), at);
    }

    pub(super) fn get(&self, table: &Table, column: &str) -> Option<&List<'release>> {
        self.lists.get(*self.of.get(&(table.name.as_str(), column))?)
    }
}
