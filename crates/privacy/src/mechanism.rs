//! The mechanisms: counts of people by the thresholded discrete Gaussian (the quorum mechanism), sums and quantiles for
//! cells whose gate has opened, and the loss by clipping.

mod binned_quantile;
mod cells_per_person;
mod clamped_sum;
mod clipped_sum;
mod clipped_vector;
mod clipping;
#[cfg(test)]
mod hockey_stick;
mod open_gate;
mod proportion;
mod quorum;
mod rescaling;
mod weighted_quorum;

pub use binned_quantile::{BinnedQuantile, Histogram, Percent, QuantileBins};
pub use cells_per_person::{CellsPerPerson, HistogramBin, Spread};
pub use clamped_sum::ClampedSum;
pub use clipped_sum::{AmountBound, AmountClass, ClippedSum, NoisySum, SumFigure};
pub use clipped_vector::ClippedVector;
pub use clipping::Clipping;
pub use open_gate::{OpenGate, ShownBefore};
pub use proportion::{NoisyGroups, NoisyParts, PartSums, Proportion, ShareLost};
pub use quorum::{MechanismError, Quorum, Shown};
pub use rescaling::{RescaledCell, Rescaling};
pub use weighted_quorum::{
    SUM_BITS, ShownClipped, WeightedGate, WeightedQuorum, WeightedSum, WeightedSumError,
};
