//! The tables of each product's newest public release, for what is said about a question before it is charged.

use std::collections::HashMap;

use engine::publish;
use ledger::disk::Machine;
use planning::product;
use publication::dimension::Dimension;
use publication::pools::ReleasePools;
use publication::product::Properties;
use publication::scan::{Cells, Column};
use publication::{Manifest, MarginalRecord, Period, Publication, View};

use super::Released;
use super::part::Part;
use crate::error::Result;

/// One table of a release, as far as the reader may see it.
pub struct NewestTable {
    pub view: View,
    /// The dimensions that it is split by.
    pub by: Vec<Dimension>,
    pub record: MarginalRecord,
    part: Part,
}

/// Whether a product counts the rows that a question about its view does. Footfall leaves out the stays of residents.
pub fn counts_its_whole_view(product: &str) -> bool {
    !Properties::of(product).counts_non_residents()
}

impl Released {
    /// The tables with published cells of each readable product: those of `period`, or else of its newest month.
    /// A damaged release is reported to whoever reads it, and blocks no question.
    pub(crate) fn newest_tables(&self, period: Period) -> Vec<NewestTable> {
        let (month, mut tables) = (period.to_string(), Vec::new());
        for product in
            product::all().filter(|it| self.is_open(it.name) && counts_its_whole_view(it.name))
        {
            let public = self.months(product.name).filter_map(<[_]>::last).filter(|it| !it.is_own);
            let Some(newest) = public.max_by_key(|it| (it.period == month, &it.period)) else {
                continue;
            };
            for part in self.parts(std::slice::from_ref(newest)).unwrap_or_default() {
                let Ok(pools) = ReleasePools::read(&part.files.folder, &part.files.manifest) else {
                    continue;
                };
                for (name, by) in part.files.tables().unwrap_or_default() {
                    // Denominators, remainders, pools, series and named lists are not counted as a question's groups are.
                    let is_plain = !name.ends_with("_clipped")
                        && !name.contains("_other_in_")
                        && !pools.tables.contains_key(name)
                        && by.iter().all(|it| *it != Dimension::Day && !it.is_of_lists());
                    let record = part
                        .files
                        .manifest
                        .marginals
                        .iter()
                        .find(|it| it.name == name && it.cells_released > 0);
                    if let Some(record) = record.filter(|_| is_plain).cloned() {
                        tables.push(NewestTable {
                            view: product.view,
                            by,
                            record,
                            part: part.clone(),
                        });
                    }
                }
            }
        }
        tables
    }
}

impl NewestTable {
    pub fn manifest(&self) -> &Manifest {
        &self.part.files.manifest
    }

    /// Whether the reader's agreement leaves out none of its rows.
    pub const fn is_whole(&self) -> bool {
        self.part.sight.has_all_cells()
    }

    /// The published values of a column, by the labels of [`Self::by`]; none if the release is damaged.
    pub fn figures(&self, column: &str) -> HashMap<Vec<String>, f64> {
        let names = std::iter::once(column).chain(self.by.iter().map(|it| it.name()));
        let columns: Vec<Column<'_>> = names.map(|it| Column::Named(it.to_owned())).collect();
        let mut figures = HashMap::new();
        let scanned =
            self.part.scan(Some(&self.record.name), Cells::Published, columns, &mut |row| {
                let labels = row[1..].iter().map(|it| it.unwrap_or_default().to_owned()).collect();
                figures.extend(row[0].and_then(|it| it.parse().ok()).map(|it: f64| (labels, it)));
                Ok(())
            });
        scanned.map(|()| figures).unwrap_or_default()
    }

    /// Its release with all rows; `None` unless the reader may see them all.
    ///
    /// # Errors
    /// A fault when it differs from what was published.
    pub fn publication(&self) -> Result<Option<Publication>> {
        let listed = &self.part.listed;
        self.is_whole().then(|| publish::read(&Machine, &listed.folder, &listed.digest)).transpose()
    }
}
