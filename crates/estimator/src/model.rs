//! From one published cell to an estimate: its first [corrections](crate::correction), and its sources of error.
//!
//! A cell of stays or trips has the errors that its release recorded (`inferred`), or those of an earlier program
//! (`legacy`). Any other cell keeps the allowance that it was released with.

mod first_days;
mod inferred;
mod left_out;
pub(crate) mod night_homes;
mod origin;

use std::sync::LazyLock;

use error::{Code, Error, Result};
use publication::Ratio;
use publication::dimension::{Dimension, Field};
use publication::uncertainty::{DEVIATIONS_OF_INTERVAL, NOISE_MAX, sampling_deviation};
use serde::Deserialize;

pub use self::origin::Origin;
pub(crate) use self::origin::is_place;
use crate::Z95;
use crate::legacy::LegacyModel;
use crate::published::{Cell, Measured};
use crate::quantity::{Quantity, Source};

/// The corrections and errors of all figures.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Model {
    /// Estimates name it.
    pub version: u32,
    pub(crate) chosen: Chosen,
    pub(crate) legacy: LegacyModel,
}

/// The file `constants.toml`, which explains each field.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Constants {
    version: u32,
    chosen: Chosen,
}

/// The table `chosen`.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Chosen {
    pub drift: f64,
    pub size_of_change: f64,
    pub picked_change: f64,
    pub picked_core: f64,
    pub spill: f64,
    pub unseen_spill: f64,
    pub ordinary_day: f64,
    pub ordinary_instant: f64,
    pub crowd_by_length: f64,
    pub crowd_by_footfall: f64,
    pub kind_of_day: f64,
    pub growth_with_days: f64,
    pub clipping: f64,
    pub misplaced: f64,
    pub tilt: f64,
    pub tilt_at_most: f64,
}

impl Model {
    /// The constants that the program was built with.
    ///
    /// # Errors
    /// A fault if they were edited into something else than constants.
    pub fn built_in() -> Result<&'static Self> {
        static MODEL: LazyLock<Option<Model>> = LazyLock::new(|| {
            let Constants { version, chosen } =
                toml::from_str(include_str!("constants.toml")).ok()?;
            Some(Model { version, chosen, legacy: LegacyModel::read().ok()? })
        });
        MODEL
            .as_ref()
            .ok_or_else(|| Error::fault(Code::F20, "the estimator's constants cannot be read"))
    }

    /// The estimate of a cell; none if it is not published.
    #[must_use]
    pub fn estimate(&self, origin: &Origin<'_>, cell: &Cell) -> Option<Quantity> {
        let measured = cell.measured?;
        let of_stays = if origin.is_legacy {
            self.legacy.estimate(origin, cell, measured)
        } else {
            inferred::estimate(origin, cell, measured)
        };
        let quantity = of_stays.unwrap_or_else(|| {
            night_homes::corrected(self.as_released(origin, cell, measured), origin, cell)
        });
        let quantity = first_days::corrected(&quantity, origin, cell);
        Some(with_error_of_weights(left_out::corrected(quantity, origin, cell), origin, cell))
    }

    /// The released range is the interval and the method's allowance in quadrature, so the allowance can be taken out again.
    fn as_released(&self, origin: &Origin<'_>, cell: &Cell, measured: Measured) -> Quantity {
        let Ratio { value, lo, hi } = measured.interval;
        let (below, above) = (value - lo, hi - value);
        let allowance = |range: f64, interval: f64| {
            (range.powi(2) - interval.powi(2) - (cell.weight_error * value).powi(2)).max(0.0).sqrt()
        };
        let mut quantity = Quantity::exact(value);
        // Everybody with any site is found whatever the rule for visits is.
        let is_base = origin.release.snapshot.starts_with("web")
            && origin.column == "people"
            && !has_site(origin, cell);
        if !is_base {
            // The method errs alike in all ages and hours of one site or place.
            let is_subject =
                |key: Dimension| is_place(key) || (is_site(key) && key != Dimension::Combination);
            let method =
                origin.source(Source::named("allowance").of(origin.column), cell, is_subject);
            let method_above =
                measured.range_high.map_or(0.0, |high| allowance(high - value, above));
            let method_below = allowance(value - measured.range_low, below);
            quantity = quantity.with_error(method, method_below, method_above);
            if origin.keys.iter().any(|key| key.is_second_site())
                && cell.labels[0] != cell.labels[1]
            {
                let of_second =
                    origin.source(Source::named("allowance"), cell, Dimension::is_second_site);
                quantity = quantity.with_error(of_second, method_below, method_above);
            }
        }
        if origin.column == "people" {
            return quantity.with_error(origin.noise(cell), below, above);
        }
        // The interval of a sum also allows for very active people of whom none was seen, which says nothing of this cell.
        let clipping = origin
            .source(Source::named("clipping").of(origin.column), cell, |key| key != Dimension::Day);
        let below = below.min(-(-Z95 * NOISE_MAX[0]).exp_m1() * value);
        quantity
            .with_error(origin.noise(cell), below, above.min(below * Z95 / DEVIATIONS_OF_INTERVAL))
            .with_error(clipping, 0.0, self.chosen.clipping * value)
    }
}

/// Adds what a weight may be off, and that customers are a sample of the adults. Both last as long as the customers do.
fn with_error_of_weights(quantity: Quantity, origin: &Origin<'_>, cell: &Cell) -> Quantity {
    let Some(weight) = cell.weight else { return quantity };
    let is_subject =
        |key: Dimension| is_place(key) || is_site(key) && key != Dimension::Combination;
    let quantity = quantity.with_factor_error(
        origin.source(Source::named("weight"), cell, is_subject),
        cell.weight_error,
    );
    // Residents are held to the census, so neither their noise nor their sample is left.
    if origin.release.properties().is_base_of_weights {
        return quantity;
    }
    let customers = cell.people.map_or(f64::INFINITY, |adults| adults.value / weight);
    let sampling = Z95 * sampling_deviation(customers, weight);
    quantity
        .with_factor_error(
            origin.source(Source::noise().of(&origin.release.period), cell, is_place),
            cell.weight_noise,
        )
        .with_factor_error(
            origin.source(Source::named("sample"), cell, |key| key.field() != Field::Day),
            sampling,
        )
}

pub(crate) fn is_site(key: Dimension) -> bool {
    Dimension::AUDIENCES.contains(&key) || key == Dimension::Combination
}

fn has_site(origin: &Origin<'_>, cell: &Cell) -> bool {
    let is_filtered = origin.release.question.as_ref().is_some_and(|question| {
        !question.selection.is_empty()
            || question.filters.iter().any(|filter| is_site(filter.dimension))
    });
    is_filtered
        || origin
            .keys
            .iter()
            .zip(&cell.labels)
            .any(|(key, label)| is_site(*key) && label != publication::ANY)
}
