//! The tables of each product's newest release, public or the partner's own, for what is said about a question before it is charged.

use std::collections::HashMap;

use engine::publish;
use ledger::disk::Machine;
use planning::forecast::{PublishedTable, ReadableRelease};
use planning::product;
use publication::dimension::Dimension;
use publication::pools::ReleasePools;
use publication::product::Properties;
use publication::scan::{Cells, Column};
use publication::{Manifest, Period, Publication};

use super::Released;
use super::part::Part;
use crate::error::Result;

/// Whether a product counts the rows that a question about its view does. Footfall leaves out the stays of residents.
pub fn counts_its_whole_view(product: &str) -> bool {
    !Properties::of(product).counts_non_residents()
}

impl Released {
    /// The tables with published cells of each readable product: those of `period`, or else of its newest month.
    /// A damaged release is reported to whoever reads it, and blocks no question.
    pub(crate) fn newest_tables(&self, period: Period) -> Vec<PublishedTable> {
        let (month, mut tables) = (period.to_string(), Vec::new());
        for product in product::all().filter(|product| self.is_open(product.name)) {
            let newest = |is_own: bool| {
                let releases = self
                    .months(product.name)
                    .filter_map(<[_]>::last)
                    .filter(|release| release.is_own == is_own);
                self.parts(std::slice::from_ref(
                    releases.max_by_key(|release| (release.period == month, &release.period))?,
                ))
                .ok()
            };
            for part in [false, true].into_iter().filter_map(newest).flatten() {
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
                        tables.push(PublishedTable {
                            view: product.view,
                            by,
                            record,
                            release: Box::new(part.clone()),
                        });
                    }
                }
            }
        }
        tables
    }
}

impl ReadableRelease for Part {
    fn manifest(&self) -> &Manifest {
        &self.files.manifest
    }

    fn is_whole(&self) -> bool {
        self.sight.has_all_cells()
    }

    fn figures(&self, table: &str, by: &[Dimension], column: &str) -> HashMap<Vec<String>, f64> {
        let names = std::iter::once(column).chain(by.iter().map(|key| key.name()));
        let columns: Vec<Column<'_>> = names.map(|name| Column::Named(name.to_owned())).collect();
        let mut figures = HashMap::new();
        let scanned = self.scan(Some(table), Cells::Published, columns, &mut |row| {
            let labels =
                row[1..].iter().map(|label| label.unwrap_or_default().to_owned()).collect();
            figures.extend(
                row[0].and_then(|text| text.parse().ok()).map(|value: f64| (labels, value)),
            );
            Ok(())
        });
        scanned.map_or_default(|()| figures)
    }

    fn publication(&self) -> Result<Option<Publication>> {
        self.sight
            .has_all_cells()
            .then(|| publish::read(&Machine, &self.listed.folder, &self.listed.digest))
            .transpose()
    }
}
