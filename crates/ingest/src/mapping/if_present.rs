//! Columns that a mapping reads only in those files that have them: `columns_if_present` and `bytes_if_present`.

use std::sync::Arc;

use super::Mapping;
use crate::record::characters::as_heading;

impl Mapping {
    /// The same mapping for a file with these columns, if it has any that are read where they are present.
    #[must_use]
    pub fn with_present_columns(&self, columns: &[String]) -> Option<Arc<Self>> {
        let bytes = self.bytes_if_present.iter().map(|name| ("bytes", name));
        let others = self.columns_if_present.iter().map(|name| (name.as_str(), name));
        let is_open = |canonical: &str| {
            !self.columns.contains_key(canonical) && !self.constants.contains_key(canonical)
        };
        let present: Vec<(String, toml::Value)> = bytes
            .chain(others)
            .filter(|(canonical, _)| is_open(canonical))
            .filter_map(|(canonical, name)| {
                Some((canonical.to_owned(), self.spelling_among(name, columns)?.into()))
            })
            .collect();
        if present.is_empty() {
            return None;
        }
        let name_them = |keys: &mut toml::Table| {
            if let Some(mapped) = keys.get_mut("columns").and_then(toml::Value::as_table_mut) {
                mapped.extend(present);
            }
        };
        self.edited(name_them).ok()
    }

    /// How a mapping must name a column to read it in a file with these columns, if the file has it.
    fn spelling_among<'name>(
        &self,
        name: &'name str,
        columns: &'name [String],
    ) -> Option<&'name str> {
        // The files of a table may call a column otherwise than the table does.
        let [_, names_in_files] = &self.origin.beside;
        let in_file = names_in_files.get(name).map_or(name, String::as_str);
        let found = columns.iter().find(|column| as_heading(column) == as_heading(in_file))?;
        Some(if in_file == name { found } else { name })
    }
}
