//! Tables of plain text, for the terminal.

use std::fmt::{self, Display};

use comfy_table::CellAlignment;

/// Columns that are as wide as their longest cell, with two spaces between them and no lines.
pub struct Table {
    table: comfy_table::Table,
    indent: usize,
}

impl Table {
    /// A table with these headings. The columns at the positions `numbers` are aligned to the right.
    pub fn new(
        headings: impl IntoIterator<Item = impl Display>,
        numbers: impl IntoIterator<Item = usize>,
    ) -> Self {
        let mut table = comfy_table::Table::new();
        table
            .load_style(comfy_table::presets::NOTHING)
            .add_row(headings.into_iter().collect::<Vec<_>>());
        for column in table.column_iter_mut() {
            column.set_padding((0, 2));
        }
        for position in numbers {
            if let Some(column) = table.column_mut(position) {
                column.set_cell_alignment(CellAlignment::Right);
            }
        }
        Self { table, indent: 0 }
    }

    /// The same with two spaces before each line.
    #[must_use]
    pub fn indented(self) -> Self {
        Self { indent: 2, ..self }
    }

    /// Adds a row.
    pub fn row(&mut self, cells: impl IntoIterator<Item = impl Display>) {
        self.table.add_row(cells.into_iter().collect::<Vec<_>>());
    }
}

impl Display for Table {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let indent = " ".repeat(self.indent);
        self.table.lines().try_for_each(|line| writeln!(out, "{indent}{}", line.trim_end()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_or_wide_name_moves_the_columns_after_it() {
        let mut table = Table::new(["name", "rows", "state"], [1]);
        table.row(["zone_footfall", "7", "held"]);
        table.row(["東京", "1,200", ""]);
        let lines = [
            "name            rows  state",
            "zone_footfall      7  held",
            "東京           1,200",
            "",
        ];
        assert_eq!(table.to_string(), lines.join("\n"));
    }
}
