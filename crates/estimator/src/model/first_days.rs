//! Adds the phones that had made no event yet when the people present were counted (`publication::first_days`).

use publication::dimension::Dimension;
use publication::first_days;

use super::Origin;
use crate::correction::Correction;
use crate::published::Cell;
use crate::quantity::{Quantity, Source};

/// Leaves a cell of any other release as it is.
pub(super) fn corrected(quantity: &Quantity, origin: &Origin<'_>, cell: &Cell) -> Quantity {
    let is_weighted = cell.weight.is_some();
    let factor = match origin.label(cell, Dimension::Day).and_then(|day| day.parse().ok()) {
        _ if origin.release.series.is_none() => {
            first_days::factor_of_month(origin.release, is_weighted)
        }
        Some(date) => first_days::factor(origin.release, date, is_weighted),
        None => 1.0,
    };
    let added = (factor - 1.0).abs() * quantity.value();
    // Where a network asks idle phones for their place every few hours, nobody was lacking.
    let [below, above] =
        if factor > 1.0 { [1.0, first_days::ERROR] } else { [first_days::ERROR, 1.0] };
    quantity.corrected_by(factor, Correction::FirstDays).with_error(
        Source::named("first days"),
        below * added,
        above * added,
    )
}
