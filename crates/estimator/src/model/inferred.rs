//! A cell of stays or trips, with the errors that its release recorded (`publication::uncertainty`).
//!
//! The error has parts, and each part has a source that says which other cells share it. So what two days of one place
//! have in common cancels in their change, and what two places have in common cancels in their ranks.

use jiff::civil::{Date, Weekday};
use publication::Measure;
use publication::dimension::{Dimension, Field};
use publication::uncertainty::{Part, ReleaseErrors, Traits, is_band, noise_deviations};

use super::{Origin, is_place};
use crate::Z95;
use crate::correction::Correction;
use crate::published::{Cell, Measured};
use crate::quantity::{Quantity, Source};

impl Origin<'_> {
    /// What decides the error of a cell; none unless it is of stays or trips, and of this program's method.
    #[must_use]
    pub fn traits(&self, cell: &Cell) -> Option<Traits> {
        Some(self.traits_with(&self.errors?, cell))
    }

    fn traits_with(&self, errors: &ReleaseErrors, cell: &Cell) -> Traits {
        let customers =
            cell.people.map_or(f64::INFINITY, |people| people.value / cell.weight.unwrap_or(1.0));
        errors.traits(Measure::named(self.column), customers, &|key| self.label(cell, key))
    }

    fn weekday(&self, cell: &Cell) -> Option<Weekday> {
        match self.label(cell, Dimension::Day) {
            Some(date) => date.parse().ok().map(Date::weekday),
            None => Weekday::from_monday_one_offset(
                self.label(cell, Dimension::DAY_OF_WEEK?)?.parse().ok()?,
            )
            .ok(),
        }
    }

    /// That of one part of a cell's error, within the `method` of its family.
    fn source_of_part(&self, method: Source, part: Part, cell: &Cell) -> Source {
        match part {
            Part::Method => method,
            Part::Place => {
                self.source(method.of("place"), cell, |key| is_place(key) && !key.is_home())
            }
            Part::Band => self.source(method.of("band"), cell, |key| {
                is_band(key) || matches!(key, Dimension::Hour | Dimension::Daypart)
            }),
            Part::Cell => {
                // Like days of the week share it, whether a cell is of one date or of all Mondays.
                let week = self.release.facts().week().unwrap_or_default();
                let kind = self.weekday(cell).map(|weekday| week.kind(weekday));
                let of_kind = method.of(&format!("{kind:?}"));
                self.source(of_kind, cell, |key| key.field() != Field::Day && !is_group(key))
            }
            Part::Date => self.source(method.of("date").of(&self.release.period), cell, |_| true),
        }
    }
}

/// Whether a key is an age or a gender.
fn is_group(key: Dimension) -> bool {
    key.partitions_people() && !key.is_home()
}

/// None for a cell of anything else than stays or trips.
pub(super) fn estimate(origin: &Origin<'_>, cell: &Cell, measured: Measured) -> Option<Quantity> {
    let (errors, seen) = (origin.errors?, measured.interval.value);
    let traits = origin.traits_with(&errors, cell);
    // The released range of different people ends at the adults that there are.
    let value = (seen * traits.unseen_people).min(measured.range_high.unwrap_or(f64::INFINITY));
    let [below, above] = noise_deviations(measured.interval).map(|deviation| Z95 * deviation);
    let mut quantity = Quantity::exact(value)
        .corrected_from(seen, Correction::UnseenPeople)
        .with_error(origin.noise(cell), -(-below).exp_m1() * value, above.exp_m1() * value)
        .with_error(Source::named("unmeasured silence"), 0.0, traits.unmeasured.exp_m1() * value);

    let method = Source::named("method").of(&format!("{:?}", traits.family));
    let model = errors.model.calibrated(origin.calibration.factor(traits.family));
    for (part, mut deviation) in Part::ALL.into_iter().zip(model.deviations(&traits)) {
        // Ages and genders use their phones differently, so half of the method's variance is each group's own.
        if part == Part::Method && origin.keys.iter().copied().any(is_group) {
            deviation *= std::f64::consts::FRAC_1_SQRT_2;
            let of_group = origin.source(method.of("group"), cell, is_group);
            quantity = quantity.with_factor_error(of_group, Z95 * deviation);
        }
        quantity =
            quantity.with_factor_error(origin.source_of_part(method, part, cell), Z95 * deviation);
    }
    // Two releases measure their shares of unseen trips with noise, which must not read as a change.
    if let Some(basis) = origin.compared_with {
        let restated = origin.traits_with(&errors.on_basis(basis), cell);
        let logarithm = (restated.unseen_people / traits.unseen_people).ln().abs();
        quantity =
            quantity.with_factor_error(Source::named("silence").of(&origin.release.id), logarithm);
    }
    Some(quantity)
}
