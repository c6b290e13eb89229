//! The last columns of `released.<product>`: the numbers of `weighted.csv`, NULL in a month that has none.

use std::sync::Arc;

use arrow::array::{ArrayRef, Float64Array, Int64Array};
use arrow::datatypes::{DataType, Field};
use publication::{Measure, Publication, Weighted};

use super::IsOpen;
use crate::error::Result;

/// The columns of people and these measures.
pub(super) fn fields(measures: &[Measure]) -> impl Iterator<Item = Field> {
    let whole = Weighted::columns(measures).map(|it| Field::new(it, DataType::Int64, true));
    whole.chain(Weighted::WEIGHT.map(|it| Field::new(it, DataType::Float64, true)))
}

/// The columns for the open rows of some releases; none if no release has population figures.
///
/// # Errors
/// A fault when a file differs from what was published.
pub(super) fn columns<'own>(
    releases: impl Iterator<Item = &'own Publication>,
    is_open: IsOpen<'_>,
) -> Result<Vec<(String, ArrayRef)>> {
    let read = |it: &'own Publication| {
        Ok((it, Weighted::read(&|it| std::fs::read(it), &it.path, &it.manifest)?))
    };
    let all = releases.map(read).collect::<Result<Vec<_>>>()?;
    let known = || all.iter().filter_map(|it| it.1.as_ref());
    if known().next().is_none() {
        return Ok(Vec::new());
    }
    let is_known = |it: &Measure| known().any(|own| own.measures.contains(it));
    let measures: Vec<Measure> = Measure::ALL.into_iter().filter(is_known).collect();
    let mut whole: Vec<_> = Weighted::columns(&measures).map(|_| Int64Array::builder(0)).collect();
    let mut shares = Weighted::WEIGHT.map(|_| Float64Array::builder(0));
    let none = Weighted::default();
    for (release, own) in &all {
        let own = own.as_ref().unwrap_or(&none);
        for (at, _) in release.sheet.rows.iter().enumerate().filter(|it| is_open(release, it.1)) {
            for (column, value) in whole.iter_mut().zip(own.values(at, &measures)) {
                column.append_option(value);
            }
            for (which, column) in shares.iter_mut().enumerate() {
                column.append_option(own.weight(at).map(|it| it[which]));
            }
        }
    }
    let whole = whole.iter_mut().map(|it| -> ArrayRef { Arc::new(it.finish()) });
    let shares = shares.iter_mut().map(|it| -> ArrayRef { Arc::new(it.finish()) });
    Ok(fields(&measures).map(|it| it.name().clone()).zip(whole.chain(shares)).collect())
}
