//! Adds the customers of unknown age, whom a release with ages leaves out of all its tables. Weights allow for them by
//! themselves.
//!
//! Example: a fifth have no year of birth, which is 25 for each 100 who are counted. An audience of 10,000 is one of 12,500.

use publication::dimension::Dimension;

use super::Origin;
use crate::correction::Correction;
use crate::published::Cell;
use crate::quantity::{Quantity, Source};
use crate::unknown_age::{self, UNEVEN};

/// Leaves a cell of adults, of residents or of an answer as it is.
pub(super) fn corrected(quantity: Quantity, origin: &Origin<'_>, cell: &Cell) -> Quantity {
    let release = origin.release;
    let lacks_them = cell.weight.is_none()
        && release.question.is_none()
        && !release.properties().is_base_of_weights
        && release.codes_hash.contains_key(Dimension::AgeBand.name());
    let Some(odds) = lacks_them.then(|| unknown_age::odds_in(release)).flatten() else {
        return quantity;
    };
    let error = UNEVEN * odds * quantity.value();
    quantity.corrected_by(1.0 + odds, Correction::UnknownAge).with_error(
        Source::named("unknown age"),
        error,
        error,
    )
}
