//! Adds the phones that had made no event yet when a date of the daily series was drawn (`publication::first_days`).

use publication::dimension::Dimension;
use publication::first_days;

use super::Origin;
use crate::published::Cell;
use crate::quantity::{Quantity, Source};

/// Leaves a cell of any other release as it is.
pub(super) fn corrected(quantity: Quantity, origin: &Origin<'_>, cell: &Cell) -> Quantity {
    let column = origin.keys.iter().position(|key| *key == Dimension::Day);
    let date = column.and_then(|column| cell.labels[column].parse().ok());
    let Some(date) = date.filter(|_| origin.release.series.is_some()) else { return quantity };
    let factor = first_days::factor(origin.release, date, cell.weight.is_some());
    let added = (factor - 1.0).abs() * quantity.value();
    // Where a network asks idle phones for their place every few hours, nobody was lacking.
    let [below, above] =
        if factor > 1.0 { [1.0, first_days::ERROR] } else { [first_days::ERROR, 1.0] };
    quantity.times(factor).with_error(Source::named("first days"), below * added, above * added)
}
