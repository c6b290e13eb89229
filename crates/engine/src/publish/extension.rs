//! An answer that extends another repeats every number of it, so that an aggregate has one value in all answers.

use publication::{Manifest, Measure, Publication, Row, Sheet};

/// Adds the numbers of `earlier` to the sheet and the manifest of the answer that extends it. The rows of both are in the same
/// order, but `earlier` was read with its hidden cells, which the new sheet may leave out.
pub fn repeat(earlier: &Publication, sheet: &mut Sheet, manifest: &mut Manifest) {
    let (before, added) = (&earlier.sheet, std::mem::take(&mut sheet.measures));
    let is_summed = |it: &Measure| before.measures.contains(it) || added.contains(it);
    sheet.measures = Measure::ALL.into_iter().filter(is_summed).collect();
    let sum = |row: &Row, of: &[Measure], measure: &Measure| {
        *row.sums.get(of.iter().position(|it| it == measure)?)?
    };
    let mut old_rows = before.rows.iter();
    for row in &mut sheet.rows {
        let Some(old) = old_rows.find(|it| it.level == row.level && it.labels == row.labels) else {
            break;
        };
        let sums = sheet.measures.iter();
        let sums = sums.map(|it| sum(old, &before.measures, it).or_else(|| sum(row, &added, it)));
        row.sums = sums.collect();
        (row.people, row.bias) = (old.people, old.bias);
        if sheet.quantiles.is_none() {
            row.quantiles.clone_from(&old.quantiles);
        }
    }
    sheet.quantiles = sheet.quantiles.or(before.quantiles);
    for (table, old) in manifest.marginals.iter_mut().zip(&earlier.manifest.marginals) {
        table.sums.extend(old.sums.iter().cloned());
        table.sums.sort_by_key(|it| it.measure);
        table.quantiles = table.quantiles.take().or_else(|| old.quantiles.clone());
        // Its people are those of the earlier gates.
        (table.sigma, table.threshold, table.left_out) = (old.sigma, old.threshold, old.left_out);
        table.delta.clone_from(&old.delta);
    }
    manifest.quality.clone_from(&earlier.manifest.quality);
    manifest.cells_withdrawn = earlier.manifest.cells_withdrawn;
}
