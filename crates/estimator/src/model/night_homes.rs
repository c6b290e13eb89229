//! The error of counting customers without an address where they spend their nights.
//!
//! It concerns counts of resident customers alone: their population figures are held to the census in each place.
//! Example: three quarters of a district's 2,000 customers are at night homes, after 30 days. Masts may have moved about
//! 2,000 × 0.75 × 0.22 = 330 across its border, and up to 2,000 × 0.75 × (0.04 + 0.3 / 30) = 75 have shown no home.
//! Those cannot be told from outsiders, so the range allows for them. An earlier method added half of them.
//! The constants were chosen on the rehearsal with `--abroad` in postcodes.

use publication::customers::{CustomerKind, Standing};
use reference::Level;

use super::Origin;
use crate::correction::Correction;
use crate::published::Cell;
use crate::quantity::{Quantity, Source};

/// The share of these customers who may show no home however many days are loaded, and the further share after one day.
const NEVER_FOUND: f64 = 0.04;
const NOT_FOUND_IN_A_DAY: f64 = 0.3;

/// By what share of them a place may be off, because a mast serves both sides of its border.
pub(crate) const fn misplaced(level: Level) -> f64 {
    match level {
        Level::Sector => 0.45,
        Level::District => 0.22,
        Level::Lad => 0.12,
        Level::Area => 0.08,
        _ => 0.0,
    }
}

pub(super) fn corrected(quantity: Quantity, origin: &Origin<'_>, cell: &Cell) -> Quantity {
    let Some(days) = origin.release.facts().days_of_night_homes().filter(|_| cell.weight.is_none())
    else {
        return quantity;
    };
    // Only a release of residents has these records.
    let kind = CustomerKind::new(Standing::AtNightHome, true);
    let (in_a_district, elsewhere) = (kind.rows(Some("")), kind.rows(None));
    let records = origin
        .release
        .quality
        .iter()
        .filter(|record| record.rows.starts_with(&in_a_district) || record.rows == elsewhere);
    let share = records.filter_map(|record| Some(record.coverage?.value)).sum::<f64>().min(1.0);
    let not_found =
        NEVER_FOUND + NOT_FOUND_IN_A_DAY / f64::from(u8::try_from(days.max(1)).unwrap_or(u8::MAX));
    let (cause, added) = (Source::named("night homes"), share * not_found / 2.0);
    let error = quantity.value() * added;
    let of_place =
        origin.keys.iter().filter_map(|key| key.level()).map(misplaced).fold(0.0, f64::max);
    let quantity = if origin.is_legacy {
        quantity
            .corrected_by(1.0 + added, Correction::EarlierMethod)
            .with_error(cause, error, error)
    } else {
        quantity.with_error(cause, 0.0, 2.0 * error)
    };
    quantity.with_factor_error(
        origin.source(cause.of("place"), cell, |key| key.level().is_some()),
        share * of_place,
    )
}
