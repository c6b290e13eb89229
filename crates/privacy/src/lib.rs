//! The privacy kernel: integers in, integers out; no files, clock or network.
//!
//! Read in this order: `unit` (what things cost), `noise` (exact draws and their tails), `bounding` (what one person
//! can change), `mechanism` (what may be released), `accountant`, `strata`, `conversion` and `accounting` (what it
//! added up to), `residual` and `subtraction` (what subtraction gives), `consistency` (how released numbers are made to add up, and how
//! sure they are). Each claim has its proof in the `.md` next to the code.

pub mod accountant;
pub mod accounting;
pub mod bounding;
pub mod clip;
pub mod consistency;
pub mod conversion;
pub mod derived;
pub mod mechanism;
pub mod noise;
pub mod residual;
pub mod strata;
pub mod subtraction;
pub mod unit;

pub use accountant::{Accountant, Overspent};
pub use bounding::{BoundingKey, keep};
pub use clip::{CellWeight, ClipFamily, Clipped, ClippedCount, NormClass, RelativeWeight, Scale};
#[doc(hidden)]
pub use mechanism::NoisyGroups;
pub use mechanism::{
    AmountBound, AmountClass, BinnedQuantile, CellsPerPerson, ClampedSum, ClippedSum,
    ClippedVector, Clipping, Histogram, HistogramBin, MechanismError, NoisyParts, NoisySum,
    OpenGate, PartSums, Percent, Proportion, QuantileBins, Quorum, RescaledCell, Rescaling,
    SUM_BITS, ShareLost, Shown, ShownBefore, ShownClipped, Spread, SumFigure, WeightedGate,
    WeightedQuorum, WeightedSum, WeightedSumError,
};
pub use noise::{DiscreteGaussian, Entropy, EntropyFailed, SystemEntropy, Variance};
#[cfg(any(test, feature = "seeded-entropy"))]
pub use noise::{Draw, SeededEntropy};
pub use strata::{Spending, Strata};
pub use unit::{Budget, CellLimit, Delta, Floor, OutOfRange, QUORUM, Rho};
