//! The released interface of `privacy`. Generated; never edit it.

use crate::{any, typed};

use privacy::Accountant as _;
const _: () = {
    const fn calls(a0: privacy::Budget, a1: privacy::Budget) -> privacy::Accountant {
        <privacy::Accountant>::new(a0, a1)
    }
};
const _: () = {
    fn calls(a0: privacy::Accountant, a1: privacy::Budget) -> privacy::Accountant {
        <privacy::Accountant>::under(a0, a1)
    }
};
const _: () = {
    const fn calls(a0: &privacy::Accountant) -> privacy::Budget {
        <privacy::Accountant>::caps(a0)
    }
};
const _: () = {
    fn calls(a0: &mut privacy::Accountant, a1: privacy::Budget) -> Result<(), privacy::Overspent> {
        <privacy::Accountant>::charge(a0, a1)
    }
};
const _: () = {
    const fn calls(a0: &privacy::Accountant) -> privacy::Budget {
        <privacy::Accountant>::spent(a0)
    }
};
const _: () = {
    fn calls(a0: &privacy::Accountant) -> privacy::Budget {
        <privacy::Accountant>::left(a0)
    }
};
const _: () = {
    fn implements(
        it: privacy::Accountant,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use privacy::AmountBound as _;
const _: () = {
    fn fields(it: &privacy::AmountBound) {
        let _: &[privacy::AmountClass] = typed(&it.class);
    }
};
const _: () = {
    fn calls(a0: &privacy::AmountBound) -> f64 {
        <privacy::AmountBound>::taken_at_most(a0)
    }
};
const _: () = {
    fn implements(
        it: privacy::AmountBound,
    ) -> impl Clone + Copy + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use privacy::AmountClass as _;
const _: () = {
    fn reads() {
        let _: &[usize] = typed(&<privacy::AmountClass>::COUNT);
    }
};
const _: () = {
    fn calls() -> impl std::iter::ExactSizeIterator<Item = privacy::AmountClass> {
        <privacy::AmountClass>::all()
    }
};
const _: () = {
    fn calls(a0: u64) -> privacy::AmountClass {
        <privacy::AmountClass>::holding(a0)
    }
};
const _: () = {
    fn calls(
        a0: impl Iterator<Item = u64> + Clone,
        a1: privacy::AmountClass,
    ) -> (privacy::AmountClass, u64) {
        <privacy::AmountClass>::of(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: impl Iterator<Item = (u64, u64)> + Clone,
        a1: privacy::AmountClass,
    ) -> (privacy::AmountClass, u64) {
        <privacy::AmountClass>::weighted(a0, a1)
    }
};
const _: () = {
    const fn calls(a0: privacy::AmountClass) -> usize {
        <privacy::AmountClass>::index(a0)
    }
};
const _: () = {
    const fn calls(a0: privacy::AmountClass) -> u64 {
        <privacy::AmountClass>::edge(a0)
    }
};
const _: () = {
    fn implements(
        it: privacy::AmountClass,
    ) -> impl Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {
        it
    }
};

use privacy::BinnedQuantile as _;
const _: () = {
    fn reads() {
        let _: &[usize] = typed(&<privacy::BinnedQuantile>::BINS_MAX);
    }
};
const _: () = {
    fn calls(
        a0: usize,
        a1: privacy::CellLimit,
        a2: privacy::Rho,
    ) -> Result<privacy::BinnedQuantile, privacy::OutOfRange> {
        <privacy::BinnedQuantile>::new(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: &privacy::BinnedQuantile,
        a1: &dyn privacy::OpenGate,
        a2: &[u64],
        a3: &mut dyn privacy::Entropy,
    ) -> Result<privacy::Histogram, privacy::EntropyFailed> {
        <privacy::BinnedQuantile>::draw(a0, a1, a2, a3)
    }
};
const _: () = {
    fn calls(
        a0: &privacy::BinnedQuantile,
        a1: &dyn privacy::OpenGate,
        a2: privacy::CellWeight,
        a3: &[u64],
        a4: &mut dyn privacy::Entropy,
    ) -> Result<privacy::Histogram, privacy::WeightedSumError> {
        <privacy::BinnedQuantile>::draw_clipped(a0, a1, a2, a3, a4)
    }
};
const _: () = {
    fn calls(a0: &privacy::BinnedQuantile) -> i64 {
        <privacy::BinnedQuantile>::half_width(a0)
    }
};
const _: () = {
    const fn calls(a0: &privacy::BinnedQuantile) -> privacy::Rho {
        <privacy::BinnedQuantile>::rho(a0)
    }
};
const _: () = {
    const fn calls(a0: &privacy::BinnedQuantile) -> usize {
        <privacy::BinnedQuantile>::bins(a0)
    }
};
const _: () = {
    const fn calls(a0: &privacy::BinnedQuantile) -> privacy::Variance {
        <privacy::BinnedQuantile>::variance(a0)
    }
};
const _: () = {
    fn calls(a0: &privacy::BinnedQuantile) -> f64 {
        <privacy::BinnedQuantile>::sigma(a0)
    }
};
const _: () = {
    fn implements(
        it: privacy::BinnedQuantile,
    ) -> impl Clone + Copy + Send + Sync + std::fmt::Debug {
        it
    }
};

use privacy::BoundingKey as _;
const _: () = {
    const fn calls(a0: [u8; 16]) -> privacy::BoundingKey {
        <privacy::BoundingKey>::from_bytes(a0)
    }
};
const _: () = {
    fn calls(a0: &privacy::BoundingKey, a1: u32, a2: u64) -> u64 {
        <privacy::BoundingKey>::rank(a0, a1, a2)
    }
};
const _: () = {
    fn implements(it: privacy::BoundingKey) -> impl Clone + Copy + Send + Sync {
        it
    }
};

use privacy::Budget as _;
const _: () = {
    fn fields(it: &privacy::Budget) {
        let _: &[privacy::Rho] = typed(&it.rho);
        let _: &[privacy::Delta] = typed(&it.delta);
    }
};
const _: () = {
    fn literal() -> privacy::Budget {
        privacy::Budget { rho: any(), delta: any() }
    }
};
const _: () = {
    fn reads() {
        let _: &[privacy::Budget] = typed(&<privacy::Budget>::ZERO);
    }
};
const _: () = {
    fn reads() {
        let _: &[privacy::Budget] = typed(&<privacy::Budget>::CEILING);
    }
};
const _: () = {
    fn reads() {
        let _: &[privacy::Budget] = typed(&<privacy::Budget>::USUAL);
    }
};
const _: () = {
    fn reads() {
        let _: &[privacy::Budget] = typed(&<privacy::Budget>::MAX);
    }
};
const _: () = {
    fn calls(a0: privacy::Budget, a1: privacy::Budget) -> Option<privacy::Budget> {
        <privacy::Budget>::checked_add(a0, a1)
    }
};
const _: () = {
    fn calls(a0: privacy::Budget, a1: privacy::Budget) -> privacy::Budget {
        <privacy::Budget>::saturating_add(a0, a1)
    }
};
const _: () = {
    fn calls(a0: privacy::Budget, a1: privacy::Budget) -> privacy::Budget {
        <privacy::Budget>::saturating_sub(a0, a1)
    }
};
const _: () = {
    fn calls(a0: privacy::Budget, a1: privacy::Budget) -> privacy::Budget {
        <privacy::Budget>::greatest(a0, a1)
    }
};
const _: () = {
    fn calls(a0: privacy::Budget, a1: privacy::Budget) -> privacy::Budget {
        <privacy::Budget>::least(a0, a1)
    }
};
const _: () = {
    fn calls(a0: privacy::Budget, a1: privacy::Budget) -> Option<privacy::Budget> {
        <privacy::Budget>::checked_sub(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: privacy::Budget,
    ) -> impl Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash
    {
        it
    }
};

use privacy::CellLimit as _;
const _: () = {
    fn reads() {
        let _: &[privacy::CellLimit] = typed(&<privacy::CellLimit>::ONE);
    }
};
const _: () = {
    fn reads() {
        let _: &[privacy::CellLimit] = typed(&<privacy::CellLimit>::MAX);
    }
};
const _: () = {
    fn calls(a0: u32) -> Result<privacy::CellLimit, privacy::OutOfRange> {
        <privacy::CellLimit>::new(a0)
    }
};
const _: () = {
    const fn calls(a0: privacy::CellLimit) -> u32 {
        <privacy::CellLimit>::cells(a0)
    }
};
const _: () = {
    fn implements(
        it: privacy::CellLimit,
    ) -> impl Clone
    + Copy
    + Eq
    + Ord
    + PartialEq
    + PartialOrd
    + Send
    + Sync
    + std::fmt::Debug
    + std::hash::Hash {
        it
    }
};

use privacy::CellWeight as _;
const _: () = {
    fn calls(a0: privacy::CellLimit) -> privacy::CellWeight {
        <privacy::CellWeight>::full(a0)
    }
};
const _: () = {
    fn calls(a0: u16, a1: privacy::CellLimit) -> Result<privacy::CellWeight, privacy::OutOfRange> {
        <privacy::CellWeight>::new(a0, a1)
    }
};
const _: () = {
    fn calls(a0: privacy::CellLimit, a1: u64, a2: std::num::NonZeroU64) -> privacy::CellWeight {
        <privacy::CellWeight>::of_prior(a0, a1, a2)
    }
};
const _: () = {
    const fn calls(a0: privacy::CellWeight) -> u16 {
        <privacy::CellWeight>::alpha(a0)
    }
};
const _: () = {
    fn calls(a0: privacy::CellWeight) -> u64 {
        <privacy::CellWeight>::square(a0)
    }
};
const _: () = {
    fn implements(
        it: privacy::CellWeight,
    ) -> impl Clone
    + Copy
    + Eq
    + Ord
    + PartialEq
    + PartialOrd
    + Send
    + Sync
    + std::fmt::Debug
    + std::hash::Hash {
        it
    }
};

use privacy::CellsPerPerson as _;
const _: () = {
    fn calls(
        a0: privacy::CellLimit,
        a1: privacy::Rho,
    ) -> Result<privacy::CellsPerPerson, privacy::OutOfRange> {
        <privacy::CellsPerPerson>::new(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: &privacy::CellsPerPerson,
        a1: &privacy::Shown,
        a2: &[u32],
        a3: &mut dyn privacy::Entropy,
    ) -> Result<privacy::Spread, privacy::EntropyFailed> {
        <privacy::CellsPerPerson>::release(a0, a1, a2, a3)
    }
};
const _: () = {
    fn implements(
        it: privacy::CellsPerPerson,
    ) -> impl Clone + Copy + Send + Sync + std::fmt::Debug {
        it
    }
};

use privacy::ClampedSum as _;
const _: () = {
    fn calls(
        a0: u64,
        a1: privacy::CellLimit,
        a2: privacy::Rho,
    ) -> Result<privacy::ClampedSum, privacy::OutOfRange> {
        <privacy::ClampedSum>::new(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &privacy::ClampedSum, a1: i64) -> u64 {
        <privacy::ClampedSum>::clamp(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: &privacy::ClampedSum,
        a1: &privacy::Shown,
        a2: i128,
        a3: &mut dyn privacy::Entropy,
    ) -> Result<i128, privacy::EntropyFailed> {
        <privacy::ClampedSum>::release(a0, a1, a2, a3)
    }
};
const _: () = {
    fn calls(a0: &privacy::ClampedSum, a1: u64) -> bool {
        <privacy::ClampedSum>::is_of_many(a0, a1)
    }
};
const _: () = {
    const fn calls(a0: &privacy::ClampedSum) -> privacy::Rho {
        <privacy::ClampedSum>::rho(a0)
    }
};
const _: () = {
    const fn calls(a0: &privacy::ClampedSum) -> privacy::Variance {
        <privacy::ClampedSum>::variance(a0)
    }
};
const _: () = {
    fn calls(a0: &privacy::ClampedSum) -> f64 {
        <privacy::ClampedSum>::sigma(a0)
    }
};
const _: () = {
    fn implements(it: privacy::ClampedSum) -> impl Clone + Copy + Send + Sync + std::fmt::Debug {
        it
    }
};

use privacy::ClipFamily as _;
const _: () = {
    const fn calls<M>(a0: privacy::CellLimit, a1: Vec<M>) -> privacy::ClipFamily<M>
    where
        M: privacy::clip::Member,
    {
        <privacy::ClipFamily<M>>::new(a0, a1)
    }
};
const _: () = {
    fn calls<M>(
        a0: &privacy::ClipFamily<M>,
        a1: Vec<u64>,
        a2: &privacy::BoundingKey,
        a3: u32,
    ) -> privacy::Clipped
    where
        M: privacy::clip::Member,
    {
        <privacy::ClipFamily<M>>::clip(a0, a1, a2, a3)
    }
};
const _: () = {
    fn implements<M>(it: privacy::ClipFamily<M>) -> impl Send
    where
        M: Send,
    {
        it
    }
};
const _: () = {
    fn implements<M>(it: privacy::ClipFamily<M>) -> impl Sync
    where
        M: Sync,
    {
        it
    }
};
const _: () = {
    fn implements<M>(it: privacy::ClipFamily<M>) -> impl Clone
    where
        M: Clone,
    {
        it
    }
};
const _: () = {
    fn implements<M>(it: privacy::ClipFamily<M>) -> impl std::fmt::Debug
    where
        M: std::fmt::Debug,
    {
        it
    }
};

use privacy::Clipped as _;
const _: () = {
    fn fields(it: &privacy::Clipped) {
        let _: &[privacy::Scale] = typed(&it.scale);
        let _: &[Vec<Vec<u64>>] = typed(&it.cells);
    }
};
const _: () = {
    fn literal() -> privacy::Clipped {
        privacy::Clipped { scale: any(), cells: any() }
    }
};
const _: () = {
    fn implements(it: privacy::Clipped) -> impl Send + Sync + std::fmt::Debug {
        it
    }
};

use privacy::ClippedCount as _;
const _: () = {
    fn calls(a0: &mut privacy::ClippedCount, a1: privacy::Scale) {
        <privacy::ClippedCount>::add(a0, a1)
    }
};
const _: () = {
    const fn calls(a0: u64) -> privacy::ClippedCount {
        <privacy::ClippedCount>::whole(a0)
    }
};
const _: () = {
    const fn calls(a0: u64, a1: u64) -> privacy::ClippedCount {
        <privacy::ClippedCount>::of_counters(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &mut privacy::ClippedCount, a1: privacy::ClippedCount) {
        <privacy::ClippedCount>::merge(a0, a1)
    }
};
const _: () = {
    const fn calls(a0: &privacy::ClippedCount) -> u64 {
        <privacy::ClippedCount>::people(a0)
    }
};
const _: () = {
    const fn calls(a0: &privacy::ClippedCount) -> u64 {
        <privacy::ClippedCount>::units(a0)
    }
};
const _: () = {
    fn implements(it: privacy::ClippedCount) -> impl Clone + Copy + Default + Send + Sync {
        it
    }
};

use privacy::ClippedSum as _;
const _: () = {
    fn calls(a0: privacy::Rho, a1: u64) -> Result<privacy::ClippedSum, privacy::OutOfRange> {
        <privacy::ClippedSum>::new(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: privacy::Rho,
        a1: u64,
        a2: f64,
    ) -> Result<privacy::ClippedSum, privacy::OutOfRange> {
        <privacy::ClippedSum>::tight(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: f64) -> f64 {
        <privacy::ClippedSum>::typical_share(a0)
    }
};
const _: () = {
    fn calls(
        a0: &privacy::ClippedSum,
        a1: &dyn privacy::OpenGate,
        a2: &[u64],
        a3: f64,
        a4: &mut dyn privacy::Entropy,
    ) -> Result<privacy::AmountBound, privacy::EntropyFailed> {
        <privacy::ClippedSum>::bound(a0, a1, a2, a3, a4)
    }
};
const _: () = {
    fn calls(
        a0: &privacy::ClippedSum,
        a1: &dyn privacy::OpenGate,
        a2: privacy::AmountBound,
        a3: impl Iterator<Item = u64>,
        a4: &mut dyn privacy::Entropy,
    ) -> Result<privacy::NoisySum, privacy::WeightedSumError> {
        <privacy::ClippedSum>::release(a0, a1, a2, a3, a4)
    }
};
const _: () = {
    fn calls(
        a0: &privacy::ClippedSum,
        a1: &dyn privacy::OpenGate,
        a2: (privacy::AmountBound, privacy::RelativeWeight),
        a3: impl Iterator<Item = u64>,
        a4: &mut dyn privacy::Entropy,
    ) -> Result<privacy::NoisySum, privacy::WeightedSumError> {
        <privacy::ClippedSum>::release_weighted(a0, a1, a2, a3, a4)
    }
};
const _: () = {
    fn calls(
        a0: &privacy::ClippedSum,
        a1: privacy::AmountBound,
        a2: &[(privacy::NoisySum, u64)],
    ) -> Vec<privacy::SumFigure> {
        <privacy::ClippedSum>::figures(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: &privacy::ClippedSum,
        a1: privacy::AmountClass,
    ) -> Result<u64, privacy::OutOfRange> {
        <privacy::ClippedSum>::least(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: &privacy::ClippedSum,
        a1: privacy::AmountClass,
    ) -> Result<f64, privacy::OutOfRange> {
        <privacy::ClippedSum>::sigma(a0, a1)
    }
};
const _: () = {
    fn implements(it: privacy::ClippedSum) -> impl Clone + Copy + Send + Sync + std::fmt::Debug {
        it
    }
};

use privacy::ClippedVector as _;
const _: () = {
    fn calls(a0: u32, a1: privacy::Rho) -> Result<privacy::ClippedVector, privacy::OutOfRange> {
        <privacy::ClippedVector>::new(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &mut [i32], a1: u32) {
        <privacy::ClippedVector>::clip(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: &privacy::ClippedVector,
        a1: &[i64],
        a2: &mut dyn privacy::Entropy,
    ) -> Result<Vec<i64>, privacy::EntropyFailed> {
        <privacy::ClippedVector>::release(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &privacy::ClippedVector) -> f64 {
        <privacy::ClippedVector>::sigma(a0)
    }
};
const _: () = {
    fn implements(it: privacy::ClippedVector) -> impl Clone + Copy + Send + Sync + std::fmt::Debug {
        it
    }
};

use privacy::Clipping as _;
const _: () = {
    fn fields(it: &privacy::Clipping) {
        let _: &[f64] = typed(&it.value);
        let _: &[f64] = typed(&it.low);
        let _: &[f64] = typed(&it.high);
        let _: &[f64] = typed(&it.people);
    }
};
const _: () = {
    fn literal() -> privacy::Clipping {
        privacy::Clipping { value: any(), low: any(), high: any(), people: any() }
    }
};
const _: () = {
    fn calls(a0: &privacy::Clipping) -> privacy::consistency::Stretch {
        <privacy::Clipping>::stretch(a0)
    }
};
const _: () = {
    fn implements(
        it: privacy::Clipping,
    ) -> impl Clone + Copy + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use privacy::Delta as _;
const _: () = {
    fn reads() {
        let _: &[privacy::Delta] = typed(&<privacy::Delta>::ZERO);
    }
};
const _: () = {
    fn reads() {
        let _: &[privacy::Delta] = typed(&<privacy::Delta>::ONE);
    }
};
const _: () = {
    fn calls(a0: u64) -> Result<privacy::Delta, privacy::OutOfRange> {
        <privacy::Delta>::from_atto(a0)
    }
};
const _: () = {
    const fn calls(a0: privacy::Delta) -> u64 {
        <privacy::Delta>::atto(a0)
    }
};
const _: () = {
    fn calls(a0: privacy::Delta, a1: privacy::Delta) -> Option<privacy::Delta> {
        <privacy::Delta>::checked_add(a0, a1)
    }
};
const _: () = {
    fn calls(a0: privacy::Delta, a1: privacy::Delta) -> Option<privacy::Delta> {
        <privacy::Delta>::checked_sub(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: privacy::Delta,
    ) -> impl Clone
    + Copy
    + Default
    + Eq
    + Ord
    + PartialEq
    + PartialOrd
    + Send
    + Sync
    + std::fmt::Debug
    + std::fmt::Display
    + std::hash::Hash
    + std::str::FromStr<Err = privacy::OutOfRange> {
        it
    }
};

use privacy::DiscreteGaussian as _;
const _: () = {
    fn calls(a0: privacy::Variance) -> privacy::DiscreteGaussian {
        <privacy::DiscreteGaussian>::new(a0)
    }
};
const _: () = {
    fn calls(
        a0: &privacy::DiscreteGaussian,
        a1: &mut dyn privacy::Entropy,
    ) -> Result<i64, privacy::EntropyFailed> {
        <privacy::DiscreteGaussian>::sample(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: &privacy::DiscreteGaussian,
        a1: i128,
        a2: &mut dyn privacy::Entropy,
    ) -> Result<i64, privacy::EntropyFailed> {
        <privacy::DiscreteGaussian>::sample_for(a0, a1, a2)
    }
};
const _: () = {
    const fn calls(a0: &privacy::DiscreteGaussian) -> privacy::Variance {
        <privacy::DiscreteGaussian>::variance(a0)
    }
};
const _: () = {
    fn implements(
        it: privacy::DiscreteGaussian,
    ) -> impl Clone + Copy + Send + Sync + std::fmt::Debug {
        it
    }
};

use privacy::Entropy as _;
const _: () = {
    fn calls<This>(a0: &mut This) -> Result<u64, privacy::EntropyFailed>
    where
        This: privacy::Entropy,
    {
        <This as privacy::Entropy>::next_u64(a0)
    }
};
const _: () = {
    fn is_object(_: &dyn privacy::Entropy) {}
};
const _: () = {
    fn implements(it: privacy::SystemEntropy) -> impl privacy::Entropy {
        it
    }
};
const _: () = {
    struct Outside<T>(T);
    impl<This> privacy::Entropy for Outside<This>
    where
        This: privacy::Entropy,
    {
        fn next_u64(self: &mut Self) -> Result<u64, privacy::EntropyFailed> {
            any()
        }
    }
};

use privacy::EntropyFailed as _;
const _: () = {
    fn implements(
        it: privacy::EntropyFailed,
    ) -> impl Clone
    + Eq
    + PartialEq
    + Send
    + Sync
    + std::error::Error
    + std::fmt::Debug
    + std::fmt::Display {
        it
    }
};
const _: () = {
    fn implements(it: privacy::WeightedSumError) -> impl From<privacy::EntropyFailed> {
        it
    }
};

use privacy::Floor as _;
const _: () = {
    fn reads() {
        let _: &[privacy::Floor] = typed(&<privacy::Floor>::QUORUM);
    }
};
const _: () = {
    fn calls(a0: u32) -> Result<privacy::Floor, privacy::OutOfRange> {
        <privacy::Floor>::new(a0)
    }
};
const _: () = {
    const fn calls(a0: privacy::Floor) -> u32 {
        <privacy::Floor>::people(a0)
    }
};
const _: () = {
    fn implements(
        it: privacy::Floor,
    ) -> impl Clone
    + Copy
    + Eq
    + Ord
    + PartialEq
    + PartialOrd
    + Send
    + Sync
    + std::fmt::Debug
    + std::hash::Hash {
        it
    }
};

use privacy::Histogram as _;
const _: () = {
    fn calls(a0: &privacy::Histogram, a1: privacy::Floor) -> bool {
        <privacy::Histogram>::is_of_many(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &privacy::Histogram, a1: privacy::Percent) -> privacy::QuantileBins {
        <privacy::Histogram>::quantile(a0, a1)
    }
};
const _: () = {
    fn implements(it: privacy::Histogram) -> impl Send + Sync {
        it
    }
};

use privacy::HistogramBin as _;
const _: () = {
    fn fields(it: &privacy::HistogramBin) {
        let _: &[u32] = typed(&it.from);
        let _: &[f64] = typed(&it.share);
        let _: &[f64] = typed(&it.half_width);
    }
};
const _: () = {
    fn literal() -> privacy::HistogramBin {
        privacy::HistogramBin { from: any(), share: any(), half_width: any() }
    }
};
const _: () = {
    fn implements(
        it: privacy::HistogramBin,
    ) -> impl Clone + Copy + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use privacy::MechanismError as _;
const _: () = {
    fn literal() -> privacy::MechanismError {
        privacy::MechanismError::Noise(any())
    }
};
const _: () = {
    fn literal() -> privacy::MechanismError {
        privacy::MechanismError::Threshold(any())
    }
};
const _: () = {
    fn matches(it: &privacy::MechanismError) {
        match it {
            privacy::MechanismError::Noise { 0: a0, .. } => {
                let _: &[privacy::OutOfRange] = typed(a0);
            }
            privacy::MechanismError::Threshold { 0: a0, .. } => {
                let _: &[privacy::noise::TailError] = typed(a0);
            }
        }
    }
};
const _: () = {
    fn implements(
        it: privacy::MechanismError,
    ) -> impl Clone
    + Eq
    + From<privacy::OutOfRange>
    + From<privacy::noise::TailError>
    + PartialEq
    + Send
    + Sync
    + std::error::Error
    + std::fmt::Debug
    + std::fmt::Display {
        it
    }
};

use privacy::NoisyParts as _;
const _: () = {
    fn calls(a0: &privacy::NoisyParts) -> Option<privacy::ShareLost> {
        <privacy::NoisyParts>::share_lost(a0)
    }
};
const _: () = {
    fn implements(
        it: privacy::NoisyParts,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use privacy::NoisySum as _;
const _: () = {
    fn implements(it: privacy::NoisySum) -> impl Clone + Copy + Send + Sync + std::fmt::Debug {
        it
    }
};

use privacy::NormClass as _;
const _: () = {
    fn calls(
        a0: privacy::CellLimit,
    ) -> impl std::iter::ExactSizeIterator<Item = privacy::NormClass> {
        <privacy::NormClass>::all(a0)
    }
};
const _: () = {
    fn calls(a0: u64) -> privacy::NormClass {
        <privacy::NormClass>::of(a0)
    }
};
const _: () = {
    const fn calls(a0: privacy::NormClass) -> usize {
        <privacy::NormClass>::index(a0)
    }
};
const _: () = {
    fn calls(a0: privacy::NormClass) -> privacy::CellLimit {
        <privacy::NormClass>::edge(a0)
    }
};
const _: () = {
    fn calls(a0: privacy::NormClass, a1: privacy::CellLimit) -> privacy::Scale {
        <privacy::NormClass>::scale(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: privacy::NormClass,
    ) -> impl Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {
        it
    }
};

use privacy::OpenGate as _;
const _: () = {
    fn is_object(_: &dyn privacy::OpenGate) {}
};
const _: () = {
    fn implements(it: privacy::Shown) -> impl privacy::OpenGate {
        it
    }
};
const _: () = {
    fn implements(it: privacy::ShownClipped) -> impl privacy::OpenGate {
        it
    }
};
const _: () = {
    fn implements(it: privacy::ShownBefore) -> impl privacy::OpenGate {
        it
    }
};

use privacy::OutOfRange as _;
const _: () = {
    fn fields(it: &privacy::OutOfRange) {
        let _: &[&'static str] = typed(&it.unit);
        let _: &[String] = typed(&it.found);
        let _: &[&'static str] = typed(&it.allowed);
    }
};
const _: () = {
    fn literal() -> privacy::OutOfRange {
        privacy::OutOfRange { unit: any(), found: any(), allowed: any() }
    }
};
const _: () = {
    fn implements(
        it: privacy::OutOfRange,
    ) -> impl Clone
    + Eq
    + PartialEq
    + Send
    + Sync
    + std::error::Error
    + std::fmt::Debug
    + std::fmt::Display {
        it
    }
};
const _: () = {
    fn implements(it: privacy::MechanismError) -> impl From<privacy::OutOfRange> {
        it
    }
};
const _: () = {
    fn implements(it: privacy::WeightedSumError) -> impl From<privacy::OutOfRange> {
        it
    }
};

use privacy::Overspent as _;
const _: () = {
    fn fields(it: &privacy::Overspent) {
        let _: &[&'static str] = typed(&it.currency);
        let _: &[String] = typed(&it.cap);
        let _: &[String] = typed(&it.spent);
        let _: &[String] = typed(&it.cost);
        let _: &[String] = typed(&it.left);
    }
};
const _: () = {
    fn literal() -> privacy::Overspent {
        privacy::Overspent { currency: any(), cap: any(), spent: any(), cost: any(), left: any() }
    }
};
const _: () = {
    fn implements(
        it: privacy::Overspent,
    ) -> impl Clone
    + Eq
    + PartialEq
    + Send
    + Sync
    + std::error::Error
    + std::fmt::Debug
    + std::fmt::Display {
        it
    }
};

use privacy::PartSums as _;
const _: () = {
    fn calls(a0: &mut privacy::PartSums, a1: privacy::CellLimit, a2: u64, a3: u64) {
        <privacy::PartSums>::add_rows(a0, a1, a2, a3)
    }
};
const _: () = {
    fn calls(a0: &mut privacy::PartSums, a1: bool) {
        <privacy::PartSums>::count(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &mut privacy::PartSums, a1: privacy::PartSums) {
        <privacy::PartSums>::merge(a0, a1)
    }
};
const _: () = {
    const fn calls(a0: privacy::PartSums) -> [u64; 2] {
        <privacy::PartSums>::parts(a0)
    }
};
const _: () = {
    const fn calls(a0: [u64; 2]) -> privacy::PartSums {
        <privacy::PartSums>::of_parts(a0)
    }
};
const _: () = {
    fn implements(it: privacy::PartSums) -> impl Clone + Copy + Default + Send + Sync {
        it
    }
};

use privacy::Percent as _;
const _: () = {
    fn reads() {
        let _: &[privacy::Percent] = typed(&<privacy::Percent>::HALF);
    }
};
const _: () = {
    fn reads() {
        let _: &[u8] = typed(&<privacy::Percent>::STEP);
    }
};
const _: () = {
    fn reads() {
        let _: &[[privacy::Percent; 19]] = typed(&<privacy::Percent>::GRID);
    }
};
const _: () = {
    fn calls(a0: u8) -> Result<privacy::Percent, privacy::OutOfRange> {
        <privacy::Percent>::new(a0)
    }
};
const _: () = {
    const fn calls(a0: privacy::Percent) -> u8 {
        <privacy::Percent>::get(a0)
    }
};
const _: () = {
    fn implements(
        it: privacy::Percent,
    ) -> impl Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {
        it
    }
};

use privacy::Proportion as _;
const _: () = {
    fn calls(
        a0: privacy::CellLimit,
        a1: privacy::Rho,
    ) -> Result<privacy::Proportion, privacy::OutOfRange> {
        <privacy::Proportion>::new(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: &privacy::Proportion,
        a1: Option<&privacy::Shown>,
        a2: privacy::PartSums,
        a3: &mut dyn privacy::Entropy,
    ) -> Result<privacy::NoisyParts, privacy::EntropyFailed> {
        <privacy::Proportion>::release(a0, a1, a2, a3)
    }
};
const _: () = {
    fn implements(it: privacy::Proportion) -> impl Clone + Copy + Send + Sync + std::fmt::Debug {
        it
    }
};

use privacy::QUORUM as _;
const _: () = {
    fn reads() {
        let _: &[u32] = typed(&privacy::QUORUM);
    }
};

use privacy::QuantileBins as _;
const _: () = {
    fn fields(it: &privacy::QuantileBins) {
        let _: &[usize] = typed(&it.value);
        let _: &[usize] = typed(&it.low);
        let _: &[usize] = typed(&it.high);
    }
};
const _: () = {
    fn literal() -> privacy::QuantileBins {
        privacy::QuantileBins { value: any(), low: any(), high: any() }
    }
};
const _: () = {
    fn implements(
        it: privacy::QuantileBins,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use privacy::Quorum as _;
const _: () = {
    fn calls(
        a0: privacy::Floor,
        a1: privacy::CellLimit,
        a2: privacy::Rho,
        a3: privacy::Delta,
    ) -> Result<privacy::Quorum, privacy::MechanismError> {
        <privacy::Quorum>::new(a0, a1, a2, a3)
    }
};
const _: () = {
    fn calls(
        a0: &privacy::Quorum,
        a1: u64,
        a2: &mut dyn privacy::Entropy,
    ) -> Result<Option<privacy::Shown>, privacy::EntropyFailed> {
        <privacy::Quorum>::release(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &privacy::Quorum) -> u64 {
        <privacy::Quorum>::threshold(a0)
    }
};
const _: () = {
    const fn calls(a0: &privacy::Quorum) -> privacy::Floor {
        <privacy::Quorum>::floor(a0)
    }
};
const _: () = {
    const fn calls(a0: &privacy::Quorum) -> privacy::CellLimit {
        <privacy::Quorum>::limit(a0)
    }
};
const _: () = {
    const fn calls(a0: &privacy::Quorum) -> privacy::Budget {
        <privacy::Quorum>::cost(a0)
    }
};
const _: () = {
    const fn calls(a0: &privacy::Quorum) -> privacy::Variance {
        <privacy::Quorum>::variance(a0)
    }
};
const _: () = {
    fn calls(a0: &privacy::Quorum) -> f64 {
        <privacy::Quorum>::sigma(a0)
    }
};
const _: () = {
    fn calls(a0: &privacy::Quorum) -> f64 {
        <privacy::Quorum>::half_width_95(a0)
    }
};
const _: () = {
    fn calls(
        a0: &privacy::Quorum,
        a1: u64,
    ) -> Result<privacy::noise::Probability, privacy::noise::TailError> {
        <privacy::Quorum>::shown_probability(a0, a1)
    }
};
const _: () = {
    fn implements(it: privacy::Quorum) -> impl Clone + Copy + Send + Sync + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements(it: privacy::consistency::Gate) -> impl From<&'static privacy::Quorum> {
        it
    }
};

use privacy::RelativeWeight as _;
const _: () = {
    fn reads() {
        let _: &[privacy::RelativeWeight] = typed(&<privacy::RelativeWeight>::FULL);
    }
};
const _: () = {
    fn calls(a0: u16) -> Result<privacy::RelativeWeight, privacy::OutOfRange> {
        <privacy::RelativeWeight>::new(a0)
    }
};
const _: () = {
    fn calls(a0: u64, a1: std::num::NonZeroU64) -> privacy::RelativeWeight {
        <privacy::RelativeWeight>::of_prior(a0, a1)
    }
};
const _: () = {
    const fn calls(a0: privacy::RelativeWeight) -> u16 {
        <privacy::RelativeWeight>::alpha(a0)
    }
};
const _: () = {
    fn calls(a0: privacy::RelativeWeight) -> u64 {
        <privacy::RelativeWeight>::square(a0)
    }
};
const _: () = {
    fn calls(a0: privacy::RelativeWeight, a1: privacy::CellLimit) -> privacy::CellWeight {
        <privacy::RelativeWeight>::within(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: privacy::RelativeWeight,
    ) -> impl Clone
    + Copy
    + Eq
    + Ord
    + PartialEq
    + PartialOrd
    + Send
    + Sync
    + std::fmt::Debug
    + std::hash::Hash {
        it
    }
};

use privacy::RescaledCell as _;
const _: () = {
    fn fields(it: &privacy::RescaledCell) {
        let _: &[u64] = typed(&it.group);
        let _: &[u64] = typed(&it.noisy);
        let _: &[privacy::RelativeWeight] = typed(&it.weight);
        let _: &[Vec<u32>] = typed(&it.people);
    }
};
const _: () = {
    fn literal() -> privacy::RescaledCell {
        privacy::RescaledCell { group: any(), noisy: any(), weight: any(), people: any() }
    }
};
const _: () = {
    fn implements(it: privacy::RescaledCell) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use privacy::Rescaling as _;
const _: () = {
    fn calls(
        a0: &privacy::Rescaling,
        a1: impl Iterator<Item = privacy::RescaledCell>,
        a2: &mut dyn privacy::Entropy,
    ) -> Result<Vec<privacy::consistency::Stretch>, privacy::EntropyFailed> {
        <privacy::Rescaling>::release(a0, a1, a2)
    }
};
const _: () = {
    fn implements(it: privacy::Rescaling) -> impl Clone + Copy + Send + Sync + std::fmt::Debug {
        it
    }
};

use privacy::Rho as _;
const _: () = {
    fn reads() {
        let _: &[u64] = typed(&<privacy::Rho>::NANO);
    }
};
const _: () = {
    fn reads() {
        let _: &[privacy::Rho] = typed(&<privacy::Rho>::ZERO);
    }
};
const _: () = {
    fn reads() {
        let _: &[privacy::Rho] = typed(&<privacy::Rho>::MAX);
    }
};
const _: () = {
    fn calls(a0: u64) -> Result<privacy::Rho, privacy::OutOfRange> {
        <privacy::Rho>::from_nano(a0)
    }
};
const _: () = {
    const fn calls(a0: privacy::Rho) -> u64 {
        <privacy::Rho>::nano(a0)
    }
};
const _: () = {
    fn calls(a0: privacy::Rho, a1: privacy::Rho) -> Option<privacy::Rho> {
        <privacy::Rho>::checked_add(a0, a1)
    }
};
const _: () = {
    fn calls(a0: privacy::Rho, a1: privacy::Rho) -> Option<privacy::Rho> {
        <privacy::Rho>::checked_sub(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: privacy::Rho,
    ) -> impl Clone
    + Copy
    + Default
    + Eq
    + Ord
    + PartialEq
    + PartialOrd
    + Send
    + Sync
    + std::fmt::Debug
    + std::fmt::Display
    + std::hash::Hash
    + std::str::FromStr<Err = privacy::OutOfRange> {
        it
    }
};

use privacy::SUM_BITS as _;
const _: () = {
    fn reads() {
        let _: &[u32] = typed(&privacy::SUM_BITS);
    }
};

use privacy::Scale as _;
const _: () = {
    fn reads() {
        let _: &[privacy::Scale] = typed(&<privacy::Scale>::WHOLE);
    }
};
const _: () = {
    fn calls(a0: impl IntoIterator<Item = privacy::CellWeight>) -> privacy::Scale {
        <privacy::Scale>::of(a0)
    }
};
const _: () = {
    fn calls(a0: privacy::Scale, a1: privacy::Scale) -> privacy::Scale {
        <privacy::Scale>::min(a0, a1)
    }
};
const _: () = {
    const fn calls(a0: privacy::Scale) -> u32 {
        <privacy::Scale>::units(a0)
    }
};
const _: () = {
    fn implements(
        it: privacy::Scale,
    ) -> impl Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {
        it
    }
};

use privacy::ShareLost as _;
const _: () = {
    fn fields(it: &privacy::ShareLost) {
        let _: &[f64] = typed(&it.value);
        let _: &[f64] = typed(&it.low);
        let _: &[f64] = typed(&it.high);
    }
};
const _: () = {
    fn literal() -> privacy::ShareLost {
        privacy::ShareLost { value: any(), low: any(), high: any() }
    }
};
const _: () = {
    fn implements(
        it: privacy::ShareLost,
    ) -> impl Clone + Copy + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use privacy::Shown as _;
const _: () = {
    const fn calls(a0: &privacy::Shown) -> u64 {
        <privacy::Shown>::people(a0)
    }
};
const _: () = {
    fn implements(
        it: privacy::Shown,
    ) -> impl Eq + PartialEq + Send + Sync + privacy::OpenGate + std::fmt::Debug {
        it
    }
};

use privacy::ShownBefore as _;
const _: () = {
    fn calls(a0: u64, a1: privacy::Floor) -> Option<privacy::ShownBefore> {
        <privacy::ShownBefore>::new(a0, a1)
    }
};
const _: () = {
    const fn calls(a0: &privacy::ShownBefore) -> u64 {
        <privacy::ShownBefore>::people(a0)
    }
};
const _: () = {
    fn implements(
        it: privacy::ShownBefore,
    ) -> impl Send + Sync + privacy::OpenGate + std::fmt::Debug {
        it
    }
};

use privacy::ShownClipped as _;
const _: () = {
    const fn calls(a0: &privacy::ShownClipped) -> u64 {
        <privacy::ShownClipped>::units(a0)
    }
};
const _: () = {
    const fn calls(a0: &privacy::ShownClipped) -> u64 {
        <privacy::ShownClipped>::people(a0)
    }
};
const _: () = {
    fn implements(
        it: privacy::ShownClipped,
    ) -> impl Eq + PartialEq + Send + Sync + privacy::OpenGate + std::fmt::Debug {
        it
    }
};

use privacy::Spending as _;
const _: () = {
    fn calls(a0: &mut privacy::Spending, a1: privacy::Budget, a2: Option<&privacy::Strata>) {
        <privacy::Spending>::add(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &privacy::Spending, a1: Option<&privacy::Strata>) -> privacy::Budget {
        <privacy::Spending>::most(a0, a1)
    }
};
const _: () = {
    const fn calls(a0: &privacy::Spending) -> privacy::Budget {
        <privacy::Spending>::by_everybody(a0)
    }
};
const _: () = {
    fn calls<'own>(
        a0: &'own privacy::Spending,
        a1: &'own str,
    ) -> impl Iterator<Item = (&'own str, privacy::Budget)> {
        <privacy::Spending>::by_stratum(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: privacy::Spending,
    ) -> impl Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use privacy::Spread as _;
const _: () = {
    fn calls(a0: &privacy::Spread, a1: f64, a2: f64, a3: f64) -> privacy::CellLimit {
        <privacy::Spread>::limit(a0, a1, a2, a3)
    }
};
const _: () = {
    fn calls(a0: &privacy::Spread, a1: f64) -> privacy::CellLimit {
        <privacy::Spread>::least_limit(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &privacy::Spread, a1: privacy::CellLimit) -> privacy::Clipping {
        <privacy::Spread>::clipping(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: &privacy::Spread,
        a1: privacy::CellLimit,
        a2: usize,
    ) -> Option<privacy::Rescaling> {
        <privacy::Spread>::rescaling(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &privacy::Spread, a1: privacy::Floor) -> Vec<privacy::HistogramBin> {
        <privacy::Spread>::histogram(a0, a1)
    }
};
const _: () = {
    fn implements(it: privacy::Spread) -> impl Clone + Send + Sync {
        it
    }
};

use privacy::Strata as _;
const _: () = {
    fn fields(it: &privacy::Strata) {
        let _: &[String] = typed(&it.homes);
        let _: &[std::collections::BTreeSet<String>] = typed(&it.codes);
    }
};
const _: () = {
    fn literal() -> privacy::Strata {
        privacy::Strata { homes: any(), codes: any() }
    }
};
const _: () = {
    fn implements(
        it: privacy::Strata,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use privacy::SumFigure as _;
const _: () = {
    fn fields(it: &privacy::SumFigure) {
        let _: &[u64] = typed(&it.value);
        let _: &[Option<(u64, u64)>] = typed(&it.edges);
    }
};
const _: () = {
    fn literal() -> privacy::SumFigure {
        privacy::SumFigure { value: any(), edges: any() }
    }
};
const _: () = {
    fn implements(
        it: privacy::SumFigure,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use privacy::SystemEntropy as _;
const _: () = {
    fn calls() -> Result<privacy::SystemEntropy, privacy::EntropyFailed> {
        <privacy::SystemEntropy>::new()
    }
};
const _: () = {
    fn implements(it: privacy::SystemEntropy) -> impl Send + Sync + privacy::Entropy {
        it
    }
};

use privacy::Variance as _;
const _: () = {
    fn calls(a0: u128, a1: u128) -> Result<privacy::Variance, privacy::OutOfRange> {
        <privacy::Variance>::new(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: privacy::CellLimit,
        a1: privacy::Rho,
    ) -> Result<privacy::Variance, privacy::OutOfRange> {
        <privacy::Variance>::of_people(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: u64,
        a1: privacy::CellLimit,
        a2: privacy::Rho,
    ) -> Result<privacy::Variance, privacy::OutOfRange> {
        <privacy::Variance>::of_sum(a0, a1, a2)
    }
};
const _: () = {
    const fn calls(a0: privacy::Variance) -> u128 {
        <privacy::Variance>::numerator(a0)
    }
};
const _: () = {
    const fn calls(a0: privacy::Variance) -> u128 {
        <privacy::Variance>::denominator(a0)
    }
};
const _: () = {
    fn calls(a0: privacy::Variance) -> f64 {
        <privacy::Variance>::to_f64(a0)
    }
};
const _: () = {
    fn implements(
        it: privacy::Variance,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use privacy::WeightedGate as _;
const _: () = {
    fn calls(
        a0: &privacy::WeightedGate,
        a1: privacy::ClippedCount,
        a2: &mut dyn privacy::Entropy,
    ) -> Result<Option<privacy::ShownClipped>, privacy::EntropyFailed> {
        <privacy::WeightedGate>::release(a0, a1, a2)
    }
};
const _: () = {
    const fn calls(a0: &privacy::WeightedGate) -> u64 {
        <privacy::WeightedGate>::threshold(a0)
    }
};
const _: () = {
    const fn calls(a0: &privacy::WeightedGate) -> privacy::Variance {
        <privacy::WeightedGate>::variance(a0)
    }
};
const _: () = {
    const fn calls(a0: &privacy::WeightedGate) -> privacy::Variance {
        <privacy::WeightedGate>::variance_in_people(a0)
    }
};
const _: () = {
    const fn calls(a0: &privacy::WeightedGate) -> privacy::Floor {
        <privacy::WeightedGate>::floor(a0)
    }
};
const _: () = {
    fn calls(a0: &privacy::WeightedGate) -> f64 {
        <privacy::WeightedGate>::sigma(a0)
    }
};
const _: () = {
    fn implements(it: privacy::WeightedGate) -> impl Clone + Copy + Send + Sync + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements(it: privacy::consistency::Gate) -> impl From<&'static privacy::WeightedGate> {
        it
    }
};

use privacy::WeightedQuorum as _;
const _: () = {
    fn calls(
        a0: privacy::Floor,
        a1: privacy::CellLimit,
        a2: privacy::Rho,
        a3: privacy::Delta,
    ) -> Result<privacy::WeightedQuorum, privacy::MechanismError> {
        <privacy::WeightedQuorum>::new(a0, a1, a2, a3)
    }
};
const _: () = {
    fn calls(
        a0: &privacy::WeightedQuorum,
        a1: privacy::CellWeight,
    ) -> Result<privacy::WeightedGate, privacy::OutOfRange> {
        <privacy::WeightedQuorum>::gate(a0, a1)
    }
};
const _: () = {
    const fn calls(a0: &privacy::WeightedQuorum) -> privacy::Budget {
        <privacy::WeightedQuorum>::cost(a0)
    }
};
const _: () = {
    fn implements(
        it: privacy::WeightedQuorum,
    ) -> impl Clone + Copy + Send + Sync + std::fmt::Debug {
        it
    }
};

use privacy::WeightedSum as _;
const _: () = {
    const fn calls(a0: u64, a1: privacy::Rho) -> privacy::WeightedSum {
        <privacy::WeightedSum>::new(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: &privacy::WeightedSum,
        a1: privacy::CellWeight,
    ) -> Result<privacy::Variance, privacy::OutOfRange> {
        <privacy::WeightedSum>::variance(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: &privacy::WeightedSum,
        a1: &privacy::ShownClipped,
        a2: privacy::CellWeight,
        a3: i128,
        a4: &mut dyn privacy::Entropy,
    ) -> Result<i128, privacy::WeightedSumError> {
        <privacy::WeightedSum>::release(a0, a1, a2, a3, a4)
    }
};
const _: () = {
    const fn calls(a0: &privacy::WeightedSum) -> privacy::Rho {
        <privacy::WeightedSum>::rho(a0)
    }
};
const _: () = {
    fn implements(it: privacy::WeightedSum) -> impl Clone + Copy + Send + Sync + std::fmt::Debug {
        it
    }
};

use privacy::WeightedSumError as _;
const _: () = {
    fn literal() -> privacy::WeightedSumError {
        privacy::WeightedSumError::Noise(any())
    }
};
const _: () = {
    fn literal() -> privacy::WeightedSumError {
        privacy::WeightedSumError::Entropy(any())
    }
};
const _: () = {
    fn matches(it: &privacy::WeightedSumError) {
        match it {
            privacy::WeightedSumError::Noise { 0: a0, .. } => {
                let _: &[privacy::OutOfRange] = typed(a0);
            }
            privacy::WeightedSumError::Entropy { 0: a0, .. } => {
                let _: &[privacy::EntropyFailed] = typed(a0);
            }
        }
    }
};
const _: () = {
    fn implements(
        it: privacy::WeightedSumError,
    ) -> impl Clone
    + Eq
    + From<privacy::EntropyFailed>
    + From<privacy::OutOfRange>
    + PartialEq
    + Send
    + Sync
    + std::error::Error
    + std::fmt::Debug
    + std::fmt::Display {
        it
    }
};

use privacy::accountant as _;

use privacy::accountant::Accountant as _;
const _: () = {
    fn is_same(_: &privacy::accountant::Accountant) {
        let _: std::marker::PhantomData<privacy::Accountant> =
            std::marker::PhantomData::<privacy::accountant::Accountant>;
    }
};

use privacy::accountant::Overspent as _;
const _: () = {
    fn is_same(_: &privacy::accountant::Overspent) {
        let _: std::marker::PhantomData<privacy::Overspent> =
            std::marker::PhantomData::<privacy::accountant::Overspent>;
    }
};

use privacy::accounting as _;

use privacy::accounting::epsilon as _;
const _: () = {
    fn calls(a0: impl IntoIterator<Item = privacy::Budget>, a1: f64) -> Option<f64> {
        privacy::accounting::epsilon(a0, a1)
    }
};

use privacy::bounding as _;

use privacy::bounding::BoundingKey as _;
const _: () = {
    fn is_same(_: &privacy::bounding::BoundingKey) {
        let _: std::marker::PhantomData<privacy::BoundingKey> =
            std::marker::PhantomData::<privacy::bounding::BoundingKey>;
    }
};

use privacy::bounding::keep as _;
const _: () = {
    fn calls(
        a0: &mut Vec<u64>,
        a1: privacy::CellLimit,
        a2: &privacy::BoundingKey,
        a3: u32,
    ) -> usize {
        privacy::bounding::keep(a0, a1, a2, a3)
    }
};

use privacy::clip as _;

use privacy::clip::CellWeight as _;
const _: () = {
    fn is_same(_: &privacy::clip::CellWeight) {
        let _: std::marker::PhantomData<privacy::CellWeight> =
            std::marker::PhantomData::<privacy::clip::CellWeight>;
    }
};

use privacy::clip::ClipFamily as _;
const _: () = {
    fn is_same<M>(_: &privacy::clip::ClipFamily<M>) {
        let _: std::marker::PhantomData<privacy::ClipFamily<M>> =
            std::marker::PhantomData::<privacy::clip::ClipFamily<M>>;
    }
};

use privacy::clip::Clipped as _;
const _: () = {
    fn is_same(_: &privacy::clip::Clipped) {
        let _: std::marker::PhantomData<privacy::Clipped> =
            std::marker::PhantomData::<privacy::clip::Clipped>;
    }
};

use privacy::clip::ClippedCount as _;
const _: () = {
    fn is_same(_: &privacy::clip::ClippedCount) {
        let _: std::marker::PhantomData<privacy::ClippedCount> =
            std::marker::PhantomData::<privacy::clip::ClippedCount>;
    }
};

use privacy::clip::LATTICE_BITS as _;
const _: () = {
    fn reads() {
        let _: &[u32] = typed(&privacy::clip::LATTICE_BITS);
    }
};

use privacy::clip::Member as _;
const _: () = {
    fn calls<This>(a0: &This, a1: u64) -> u64
    where
        This: privacy::clip::Member,
    {
        <This as privacy::clip::Member>::project(a0, a1)
    }
};
const _: () = {
    fn calls<This>(a0: &This, a1: u64) -> privacy::CellWeight
    where
        This: privacy::clip::Member,
    {
        <This as privacy::clip::Member>::weight(a0, a1)
    }
};
const _: () = {
    fn is_object(_: &dyn privacy::clip::Member) {}
};
const _: () = {
    struct Outside<T>(T);
    impl<This> privacy::clip::Member for Outside<This>
    where
        This: privacy::clip::Member,
    {
        fn project(self: &Self, finest: u64) -> u64 {
            any()
        }
        fn weight(self: &Self, cell: u64) -> privacy::CellWeight {
            any()
        }
    }
};

use privacy::clip::NormClass as _;
const _: () = {
    fn is_same(_: &privacy::clip::NormClass) {
        let _: std::marker::PhantomData<privacy::NormClass> =
            std::marker::PhantomData::<privacy::clip::NormClass>;
    }
};

use privacy::clip::RelativeWeight as _;
const _: () = {
    fn is_same(_: &privacy::clip::RelativeWeight) {
        let _: std::marker::PhantomData<privacy::RelativeWeight> =
            std::marker::PhantomData::<privacy::clip::RelativeWeight>;
    }
};

use privacy::clip::Scale as _;
const _: () = {
    fn is_same(_: &privacy::clip::Scale) {
        let _: std::marker::PhantomData<privacy::Scale> =
            std::marker::PhantomData::<privacy::clip::Scale>;
    }
};

use privacy::consistency as _;

use privacy::consistency::ConsistencyError as _;
const _: () = {
    fn literal() -> privacy::consistency::ConsistencyError {
        privacy::consistency::ConsistencyError::Answers { answers: any(), cells: any() }
    }
};
const _: () = {
    fn literal() -> privacy::consistency::ConsistencyError {
        privacy::consistency::ConsistencyError::UnderThreshold(any())
    }
};
const _: () = {
    fn literal() -> privacy::consistency::ConsistencyError {
        privacy::consistency::ConsistencyError::TooMany(any())
    }
};
const _: () = {
    fn matches(it: &privacy::consistency::ConsistencyError) {
        match it {
            privacy::consistency::ConsistencyError::Answers { answers: a0, cells: a1, .. } => {
                let _: &[usize] = typed(a0);
                let _: &[usize] = typed(a1);
            }
            privacy::consistency::ConsistencyError::UnderThreshold { 0: a0, .. } => {
                let _: &[privacy::residual::CellId] = typed(a0);
            }
            privacy::consistency::ConsistencyError::TooMany { 0: a0, .. } => {
                let _: &[privacy::residual::CellId] = typed(a0);
            }
        }
    }
};
const _: () = {
    fn implements(
        it: privacy::consistency::ConsistencyError,
    ) -> impl Clone
    + Copy
    + Eq
    + PartialEq
    + Send
    + Sync
    + std::error::Error
    + std::fmt::Debug
    + std::fmt::Display {
        it
    }
};

use privacy::consistency::Figure as _;
const _: () = {
    fn fields(it: &privacy::consistency::Figure) {
        let _: &[u64] = typed(&it.people);
        let _: &[f64] = typed(&it.estimate);
        let _: &[f64] = typed(&it.variance);
        let _: &[privacy::consistency::Interval] = typed(&it.interval);
        let _: &[privacy::consistency::Reliability] = typed(&it.reliability);
        let _: &[f64] = typed(&it.bias);
    }
};
const _: () = {
    fn literal() -> privacy::consistency::Figure {
        privacy::consistency::Figure {
            people: any(),
            estimate: any(),
            variance: any(),
            interval: any(),
            reliability: any(),
            bias: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: privacy::consistency::Figure,
    ) -> impl Clone + Copy + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use privacy::consistency::Fit as _;
const _: () = {
    fn matches(it: &privacy::consistency::Fit) {
        match it {
            privacy::consistency::Fit::Nothing => {}
            privacy::consistency::Fit::AddsUp => {}
            privacy::consistency::Fit::Within => {}
            privacy::consistency::Fit::Apart => {}
        }
    }
};
const _: () = {
    fn implements(
        it: privacy::consistency::Fit,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use privacy::consistency::Gate as _;
const _: () = {
    fn fields(it: &privacy::consistency::Gate) {
        let _: &[privacy::Variance] = typed(&it.variance);
        let _: &[u64] = typed(&it.threshold);
        let _: &[privacy::Floor] = typed(&it.floor);
    }
};
const _: () = {
    fn literal() -> privacy::consistency::Gate {
        privacy::consistency::Gate { variance: any(), threshold: any(), floor: any() }
    }
};
const _: () = {
    fn implements(
        it: privacy::consistency::Gate,
    ) -> impl Clone
    + Copy
    + Eq
    + From<&'static privacy::Quorum>
    + From<&'static privacy::WeightedGate>
    + PartialEq
    + Send
    + Sync
    + std::fmt::Debug {
        it
    }
};

use privacy::consistency::Interval as _;
const _: () = {
    fn fields(it: &privacy::consistency::Interval) {
        let _: &[u64] = typed(&it.low);
        let _: &[u64] = typed(&it.high);
    }
};
const _: () = {
    fn literal() -> privacy::consistency::Interval {
        privacy::consistency::Interval { low: any(), high: any() }
    }
};
const _: () = {
    const fn calls(a0: privacy::consistency::Interval, a1: u64) -> bool {
        <privacy::consistency::Interval>::contains(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: privacy::consistency::Interval,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use privacy::consistency::Measured as _;
const _: () = {
    fn fields(it: &privacy::consistency::Measured) {
        let _: &[u64] = typed(&it.noisy);
        let _: &[privacy::consistency::Gate] = typed(&it.gate);
    }
};
const _: () = {
    fn literal() -> privacy::consistency::Measured {
        privacy::consistency::Measured { noisy: any(), gate: any() }
    }
};
const _: () = {
    fn implements(
        it: privacy::consistency::Measured,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use privacy::consistency::Reconciled as _;
const _: () = {
    fn fields(it: &privacy::consistency::Reconciled) {
        let _: &[Vec<Option<privacy::consistency::Figure>>] = typed(&it.cells);
        let _: &[Vec<privacy::consistency::Fit>] = typed(&it.fits);
    }
};
const _: () = {
    fn literal() -> privacy::consistency::Reconciled {
        privacy::consistency::Reconciled { cells: any(), fits: any() }
    }
};
const _: () = {
    fn implements(
        it: privacy::consistency::Reconciled,
    ) -> impl Clone + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use privacy::consistency::Reliability as _;
const _: () = {
    fn matches(it: &privacy::consistency::Reliability) {
        match it {
            privacy::consistency::Reliability::Reliable => {}
            privacy::consistency::Reliability::NearThreshold => {}
        }
    }
};
const _: () = {
    fn implements(
        it: privacy::consistency::Reliability,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use privacy::consistency::Stretch as _;
const _: () = {
    fn fields(it: &privacy::consistency::Stretch) {
        let _: &[f64] = typed(&it.factor);
        let _: &[f64] = typed(&it.error);
        let _: &[privacy::consistency::Unseen] = typed(&it.unseen);
    }
};
const _: () = {
    fn literal() -> privacy::consistency::Stretch {
        privacy::consistency::Stretch { factor: any(), error: any(), unseen: any() }
    }
};
const _: () = {
    fn reads() {
        let _: &[privacy::consistency::Stretch] = typed(&<privacy::consistency::Stretch>::NONE);
    }
};
const _: () = {
    fn calls(
        a0: privacy::consistency::Stretch,
        a1: u64,
        a2: f64,
        a3: u64,
        a4: u64,
    ) -> (u64, privacy::consistency::Interval) {
        <privacy::consistency::Stretch>::sum(a0, a1, a2, a3, a4)
    }
};
const _: () = {
    fn implements(
        it: privacy::consistency::Stretch,
    ) -> impl Clone + Copy + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use privacy::consistency::Unseen as _;
const _: () = {
    fn fields(it: &privacy::consistency::Unseen) {
        let _: &[f64] = typed(&it.share);
        let _: &[f64] = typed(&it.people);
    }
};
const _: () = {
    fn literal() -> privacy::consistency::Unseen {
        privacy::consistency::Unseen { share: any(), people: any() }
    }
};
const _: () = {
    fn reads() {
        let _: &[privacy::consistency::Unseen] = typed(&<privacy::consistency::Unseen>::NOBODY);
    }
};
const _: () = {
    fn implements(
        it: privacy::consistency::Unseen,
    ) -> impl Clone + Copy + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use privacy::consistency::of_sum as _;
const _: () = {
    fn calls(a0: u64, a1: f64, a2: u64, a3: f64) -> privacy::consistency::Interval {
        privacy::consistency::of_sum(a0, a1, a2, a3)
    }
};

use privacy::consistency::pool as _;
const _: () = {
    fn calls(a0: &[privacy::consistency::Measured]) -> Option<privacy::consistency::Figure> {
        privacy::consistency::pool(a0)
    }
};

use privacy::consistency::reconcile as _;
const _: () = {
    fn calls(
        a0: &privacy::residual::Lattice,
        a1: &[Option<privacy::consistency::Measured>],
    ) -> Result<privacy::consistency::Reconciled, privacy::consistency::ConsistencyError> {
        privacy::consistency::reconcile(a0, a1)
    }
};

use privacy::consistency::reconcile_stretched as _;
const _: () = {
    fn calls(
        a0: &privacy::residual::Lattice,
        a1: &[Option<privacy::consistency::Measured>],
        a2: impl Fn(usize) -> privacy::consistency::Stretch,
    ) -> Result<privacy::consistency::Reconciled, privacy::consistency::ConsistencyError> {
        privacy::consistency::reconcile_stretched(a0, a1, a2)
    }
};

use privacy::conversion as _;

use privacy::conversion::DeltaTooSmall as _;
const _: () = {
    fn fields(it: &privacy::conversion::DeltaTooSmall) {
        let _: &[f64] = typed(&it.asked);
        let _: &[f64] = typed(&it.spent);
    }
};
const _: () = {
    fn literal() -> privacy::conversion::DeltaTooSmall {
        privacy::conversion::DeltaTooSmall { asked: any(), spent: any() }
    }
};
const _: () = {
    fn implements(
        it: privacy::conversion::DeltaTooSmall,
    ) -> impl Clone
    + Copy
    + PartialEq
    + Send
    + Sync
    + std::error::Error
    + std::fmt::Debug
    + std::fmt::Display {
        it
    }
};

use privacy::conversion::delta_of as _;
const _: () = {
    fn calls(a0: privacy::Rho, a1: f64) -> f64 {
        privacy::conversion::delta_of(a0, a1)
    }
};

use privacy::conversion::delta_total as _;
const _: () = {
    fn calls(a0: privacy::Budget, a1: f64) -> f64 {
        privacy::conversion::delta_total(a0, a1)
    }
};

use privacy::conversion::epsilon as _;
const _: () = {
    fn calls(a0: privacy::Budget, a1: f64) -> Result<f64, privacy::conversion::DeltaTooSmall> {
        privacy::conversion::epsilon(a0, a1)
    }
};

use privacy::derived as _;

use privacy::derived::clipped_share as _;
const _: () = {
    fn calls(a0: &privacy::ShownClipped, a1: &privacy::ShownClipped) -> f64 {
        privacy::derived::clipped_share(a0, a1)
    }
};

use privacy::derived::clipped_share_allowed as _;
const _: () = {
    fn calls(
        a0: &privacy::ShownClipped,
        a1: &privacy::ShownClipped,
        a2: privacy::Floor,
        a3: u64,
    ) -> bool {
        privacy::derived::clipped_share_allowed(a0, a1, a2, a3)
    }
};

use privacy::derived::least_of_many as _;
const _: () = {
    fn calls(a0: num_bigint::BigUint, a1: privacy::Variance) -> num_bigint::BigUint {
        privacy::derived::least_of_many(a0, a1)
    }
};

use privacy::derived::margin as _;
const _: () = {
    fn calls(a0: privacy::Variance, a1: privacy::Variance) -> u64 {
        privacy::derived::margin(a0, a1)
    }
};

use privacy::derived::share_allowed as _;
const _: () = {
    fn calls(a0: u64, a1: u64, a2: privacy::Floor, a3: u64) -> bool {
        privacy::derived::share_allowed(a0, a1, a2, a3)
    }
};

use privacy::derived::sum_is_of_many as _;
const _: () = {
    fn calls(a0: &num_bigint::BigUint, a1: num_bigint::BigUint, a2: privacy::Variance) -> bool {
        privacy::derived::sum_is_of_many(a0, a1, a2)
    }
};

use privacy::keep as _;
const _: () = {
    fn calls(
        a0: &mut Vec<u64>,
        a1: privacy::CellLimit,
        a2: &privacy::BoundingKey,
        a3: u32,
    ) -> usize {
        privacy::keep(a0, a1, a2, a3)
    }
};

use privacy::mechanism as _;

use privacy::mechanism::AmountBound as _;
const _: () = {
    fn is_same(_: &privacy::mechanism::AmountBound) {
        let _: std::marker::PhantomData<privacy::AmountBound> =
            std::marker::PhantomData::<privacy::mechanism::AmountBound>;
    }
};

use privacy::mechanism::AmountClass as _;
const _: () = {
    fn is_same(_: &privacy::mechanism::AmountClass) {
        let _: std::marker::PhantomData<privacy::AmountClass> =
            std::marker::PhantomData::<privacy::mechanism::AmountClass>;
    }
};

use privacy::mechanism::BinnedQuantile as _;
const _: () = {
    fn is_same(_: &privacy::mechanism::BinnedQuantile) {
        let _: std::marker::PhantomData<privacy::BinnedQuantile> =
            std::marker::PhantomData::<privacy::mechanism::BinnedQuantile>;
    }
};

use privacy::mechanism::CellsPerPerson as _;
const _: () = {
    fn is_same(_: &privacy::mechanism::CellsPerPerson) {
        let _: std::marker::PhantomData<privacy::CellsPerPerson> =
            std::marker::PhantomData::<privacy::mechanism::CellsPerPerson>;
    }
};

use privacy::mechanism::ClampedSum as _;
const _: () = {
    fn is_same(_: &privacy::mechanism::ClampedSum) {
        let _: std::marker::PhantomData<privacy::ClampedSum> =
            std::marker::PhantomData::<privacy::mechanism::ClampedSum>;
    }
};

use privacy::mechanism::ClippedSum as _;
const _: () = {
    fn is_same(_: &privacy::mechanism::ClippedSum) {
        let _: std::marker::PhantomData<privacy::ClippedSum> =
            std::marker::PhantomData::<privacy::mechanism::ClippedSum>;
    }
};

use privacy::mechanism::ClippedVector as _;
const _: () = {
    fn is_same(_: &privacy::mechanism::ClippedVector) {
        let _: std::marker::PhantomData<privacy::ClippedVector> =
            std::marker::PhantomData::<privacy::mechanism::ClippedVector>;
    }
};

use privacy::mechanism::Clipping as _;
const _: () = {
    fn is_same(_: &privacy::mechanism::Clipping) {
        let _: std::marker::PhantomData<privacy::Clipping> =
            std::marker::PhantomData::<privacy::mechanism::Clipping>;
    }
};

use privacy::mechanism::Histogram as _;
const _: () = {
    fn is_same(_: &privacy::mechanism::Histogram) {
        let _: std::marker::PhantomData<privacy::Histogram> =
            std::marker::PhantomData::<privacy::mechanism::Histogram>;
    }
};

use privacy::mechanism::HistogramBin as _;
const _: () = {
    fn is_same(_: &privacy::mechanism::HistogramBin) {
        let _: std::marker::PhantomData<privacy::HistogramBin> =
            std::marker::PhantomData::<privacy::mechanism::HistogramBin>;
    }
};

use privacy::mechanism::MechanismError as _;
const _: () = {
    fn is_same(_: &privacy::mechanism::MechanismError) {
        let _: std::marker::PhantomData<privacy::MechanismError> =
            std::marker::PhantomData::<privacy::mechanism::MechanismError>;
    }
};

use privacy::mechanism::NoisyParts as _;
const _: () = {
    fn is_same(_: &privacy::mechanism::NoisyParts) {
        let _: std::marker::PhantomData<privacy::NoisyParts> =
            std::marker::PhantomData::<privacy::mechanism::NoisyParts>;
    }
};

use privacy::mechanism::NoisySum as _;
const _: () = {
    fn is_same(_: &privacy::mechanism::NoisySum) {
        let _: std::marker::PhantomData<privacy::NoisySum> =
            std::marker::PhantomData::<privacy::mechanism::NoisySum>;
    }
};

use privacy::mechanism::OpenGate as _;

use privacy::mechanism::PartSums as _;
const _: () = {
    fn is_same(_: &privacy::mechanism::PartSums) {
        let _: std::marker::PhantomData<privacy::PartSums> =
            std::marker::PhantomData::<privacy::mechanism::PartSums>;
    }
};

use privacy::mechanism::Percent as _;
const _: () = {
    fn is_same(_: &privacy::mechanism::Percent) {
        let _: std::marker::PhantomData<privacy::Percent> =
            std::marker::PhantomData::<privacy::mechanism::Percent>;
    }
};

use privacy::mechanism::Proportion as _;
const _: () = {
    fn is_same(_: &privacy::mechanism::Proportion) {
        let _: std::marker::PhantomData<privacy::Proportion> =
            std::marker::PhantomData::<privacy::mechanism::Proportion>;
    }
};

use privacy::mechanism::QuantileBins as _;
const _: () = {
    fn is_same(_: &privacy::mechanism::QuantileBins) {
        let _: std::marker::PhantomData<privacy::QuantileBins> =
            std::marker::PhantomData::<privacy::mechanism::QuantileBins>;
    }
};

use privacy::mechanism::Quorum as _;
const _: () = {
    fn is_same(_: &privacy::mechanism::Quorum) {
        let _: std::marker::PhantomData<privacy::Quorum> =
            std::marker::PhantomData::<privacy::mechanism::Quorum>;
    }
};

use privacy::mechanism::RescaledCell as _;
const _: () = {
    fn is_same(_: &privacy::mechanism::RescaledCell) {
        let _: std::marker::PhantomData<privacy::RescaledCell> =
            std::marker::PhantomData::<privacy::mechanism::RescaledCell>;
    }
};

use privacy::mechanism::Rescaling as _;
const _: () = {
    fn is_same(_: &privacy::mechanism::Rescaling) {
        let _: std::marker::PhantomData<privacy::Rescaling> =
            std::marker::PhantomData::<privacy::mechanism::Rescaling>;
    }
};

use privacy::mechanism::SUM_BITS as _;
const _: () = {
    fn reads() {
        let _: &[u32] = typed(&privacy::mechanism::SUM_BITS);
    }
};

use privacy::mechanism::ShareLost as _;
const _: () = {
    fn is_same(_: &privacy::mechanism::ShareLost) {
        let _: std::marker::PhantomData<privacy::ShareLost> =
            std::marker::PhantomData::<privacy::mechanism::ShareLost>;
    }
};

use privacy::mechanism::Shown as _;
const _: () = {
    fn is_same(_: &privacy::mechanism::Shown) {
        let _: std::marker::PhantomData<privacy::Shown> =
            std::marker::PhantomData::<privacy::mechanism::Shown>;
    }
};

use privacy::mechanism::ShownBefore as _;
const _: () = {
    fn is_same(_: &privacy::mechanism::ShownBefore) {
        let _: std::marker::PhantomData<privacy::ShownBefore> =
            std::marker::PhantomData::<privacy::mechanism::ShownBefore>;
    }
};

use privacy::mechanism::ShownClipped as _;
const _: () = {
    fn is_same(_: &privacy::mechanism::ShownClipped) {
        let _: std::marker::PhantomData<privacy::ShownClipped> =
            std::marker::PhantomData::<privacy::mechanism::ShownClipped>;
    }
};

use privacy::mechanism::Spread as _;
const _: () = {
    fn is_same(_: &privacy::mechanism::Spread) {
        let _: std::marker::PhantomData<privacy::Spread> =
            std::marker::PhantomData::<privacy::mechanism::Spread>;
    }
};

use privacy::mechanism::SumFigure as _;
const _: () = {
    fn is_same(_: &privacy::mechanism::SumFigure) {
        let _: std::marker::PhantomData<privacy::SumFigure> =
            std::marker::PhantomData::<privacy::mechanism::SumFigure>;
    }
};

use privacy::mechanism::WeightedGate as _;
const _: () = {
    fn is_same(_: &privacy::mechanism::WeightedGate) {
        let _: std::marker::PhantomData<privacy::WeightedGate> =
            std::marker::PhantomData::<privacy::mechanism::WeightedGate>;
    }
};

use privacy::mechanism::WeightedQuorum as _;
const _: () = {
    fn is_same(_: &privacy::mechanism::WeightedQuorum) {
        let _: std::marker::PhantomData<privacy::WeightedQuorum> =
            std::marker::PhantomData::<privacy::mechanism::WeightedQuorum>;
    }
};

use privacy::mechanism::WeightedSum as _;
const _: () = {
    fn is_same(_: &privacy::mechanism::WeightedSum) {
        let _: std::marker::PhantomData<privacy::WeightedSum> =
            std::marker::PhantomData::<privacy::mechanism::WeightedSum>;
    }
};

use privacy::mechanism::WeightedSumError as _;
const _: () = {
    fn is_same(_: &privacy::mechanism::WeightedSumError) {
        let _: std::marker::PhantomData<privacy::WeightedSumError> =
            std::marker::PhantomData::<privacy::mechanism::WeightedSumError>;
    }
};

use privacy::noise as _;

use privacy::noise::DiscreteGaussian as _;
const _: () = {
    fn is_same(_: &privacy::noise::DiscreteGaussian) {
        let _: std::marker::PhantomData<privacy::DiscreteGaussian> =
            std::marker::PhantomData::<privacy::noise::DiscreteGaussian>;
    }
};

use privacy::noise::Entropy as _;

use privacy::noise::EntropyFailed as _;
const _: () = {
    fn is_same(_: &privacy::noise::EntropyFailed) {
        let _: std::marker::PhantomData<privacy::EntropyFailed> =
            std::marker::PhantomData::<privacy::noise::EntropyFailed>;
    }
};

use privacy::noise::NormalQuantile as _;
const _: () = {
    fn calls(
        a0: privacy::CellLimit,
        a1: privacy::Delta,
    ) -> Result<privacy::noise::NormalQuantile, privacy::noise::TailError> {
        <privacy::noise::NormalQuantile>::new(a0, a1)
    }
};
const _: () = {
    fn calls(a0: privacy::noise::NormalQuantile, a1: privacy::Variance) -> u64 {
        <privacy::noise::NormalQuantile>::excess(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: privacy::noise::NormalQuantile,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use privacy::noise::Probability as _;
const _: () = {
    fn fields(it: &privacy::noise::Probability) {
        let _: &[f64] = typed(&it.low);
        let _: &[f64] = typed(&it.high);
    }
};
const _: () = {
    fn literal() -> privacy::noise::Probability {
        privacy::noise::Probability { low: any(), high: any() }
    }
};
const _: () = {
    fn reads() {
        let _: &[privacy::noise::Probability] = typed(&<privacy::noise::Probability>::ZERO);
    }
};
const _: () = {
    fn implements(
        it: privacy::noise::Probability,
    ) -> impl Clone + Copy + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use privacy::noise::SystemEntropy as _;
const _: () = {
    fn is_same(_: &privacy::noise::SystemEntropy) {
        let _: std::marker::PhantomData<privacy::SystemEntropy> =
            std::marker::PhantomData::<privacy::noise::SystemEntropy>;
    }
};

use privacy::noise::TailError as _;
const _: () = {
    fn literal() -> privacy::noise::TailError {
        privacy::noise::TailError::TooWide(any())
    }
};
const _: () = {
    fn matches(it: &privacy::noise::TailError) {
        match it {
            privacy::noise::TailError::NoDelta => {}
            privacy::noise::TailError::TooWide { 0: a0, .. } => {
                let _: &[u128] = typed(a0);
            }
        }
    }
};
const _: () = {
    fn implements(
        it: privacy::noise::TailError,
    ) -> impl Clone
    + Eq
    + PartialEq
    + Send
    + Sync
    + std::error::Error
    + std::fmt::Debug
    + std::fmt::Display {
        it
    }
};
const _: () = {
    fn implements(it: privacy::MechanismError) -> impl From<privacy::noise::TailError> {
        it
    }
};

use privacy::noise::Variance as _;
const _: () = {
    fn is_same(_: &privacy::noise::Variance) {
        let _: std::marker::PhantomData<privacy::Variance> =
            std::marker::PhantomData::<privacy::noise::Variance>;
    }
};

use privacy::noise::least_excess as _;
const _: () = {
    fn calls(
        a0: privacy::Variance,
        a1: privacy::CellLimit,
        a2: privacy::Delta,
    ) -> Result<u64, privacy::noise::TailError> {
        privacy::noise::least_excess(a0, a1, a2)
    }
};

use privacy::noise::tail_probability as _;
const _: () = {
    fn calls(
        a0: privacy::Variance,
        a1: i64,
    ) -> Result<privacy::noise::Probability, privacy::noise::TailError> {
        privacy::noise::tail_probability(a0, a1)
    }
};

use privacy::residual as _;

use privacy::residual::CellId as _;
const _: () = {
    fn fields(it: &privacy::residual::CellId) {
        let _: &[usize] = typed(&it.0);
    }
};
const _: () = {
    fn literal() -> privacy::residual::CellId {
        privacy::residual::CellId(any())
    }
};
const _: () = {
    fn implements(
        it: privacy::residual::CellId,
    ) -> impl Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {
        it
    }
};

use privacy::residual::Lattice as _;
const _: () = {
    fn calls(
        a0: usize,
        a1: &[privacy::residual::Relation],
    ) -> Result<privacy::residual::Lattice, privacy::residual::LatticeError> {
        <privacy::residual::Lattice>::new(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &privacy::residual::Lattice) -> usize {
        <privacy::residual::Lattice>::cells(a0)
    }
};
const _: () = {
    fn calls(a0: &privacy::residual::Lattice) -> usize {
        <privacy::residual::Lattice>::relations(a0)
    }
};
const _: () = {
    fn implements(it: privacy::residual::Lattice) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use privacy::residual::LatticeError as _;
const _: () = {
    fn literal() -> privacy::residual::LatticeError {
        privacy::residual::LatticeError::UnknownCell(any(), any())
    }
};
const _: () = {
    fn literal() -> privacy::residual::LatticeError {
        privacy::residual::LatticeError::UnknownRelation(any(), any())
    }
};
const _: () = {
    fn literal() -> privacy::residual::LatticeError {
        privacy::residual::LatticeError::NoChildren(any())
    }
};
const _: () = {
    fn literal() -> privacy::residual::LatticeError {
        privacy::residual::LatticeError::Twice(any(), any())
    }
};
const _: () = {
    fn literal() -> privacy::residual::LatticeError {
        privacy::residual::LatticeError::Cycle(any())
    }
};
const _: () = {
    fn literal() -> privacy::residual::LatticeError {
        privacy::residual::LatticeError::Answers(any(), any())
    }
};
const _: () = {
    fn literal() -> privacy::residual::LatticeError {
        privacy::residual::LatticeError::Remainder(any())
    }
};
const _: () = {
    fn literal() -> privacy::residual::LatticeError {
        privacy::residual::LatticeError::Hidden(any())
    }
};
const _: () = {
    fn matches(it: &privacy::residual::LatticeError) {
        match it {
            privacy::residual::LatticeError::UnknownCell { 0: a0, 1: a1, .. } => {
                let _: &[usize] = typed(a0);
                let _: &[usize] = typed(a1);
            }
            privacy::residual::LatticeError::UnknownRelation { 0: a0, 1: a1, .. } => {
                let _: &[usize] = typed(a0);
                let _: &[usize] = typed(a1);
            }
            privacy::residual::LatticeError::NoChildren { 0: a0, .. } => {
                let _: &[usize] = typed(a0);
            }
            privacy::residual::LatticeError::Twice { 0: a0, 1: a1, .. } => {
                let _: &[usize] = typed(a0);
                let _: &[usize] = typed(a1);
            }
            privacy::residual::LatticeError::Cycle { 0: a0, .. } => {
                let _: &[usize] = typed(a0);
            }
            privacy::residual::LatticeError::Answers { 0: a0, 1: a1, .. } => {
                let _: &[usize] = typed(a0);
                let _: &[usize] = typed(a1);
            }
            privacy::residual::LatticeError::Remainder { 0: a0, .. } => {
                let _: &[usize] = typed(a0);
            }
            privacy::residual::LatticeError::Hidden { 0: a0, .. } => {
                let _: &[usize] = typed(a0);
            }
        }
    }
};
const _: () = {
    fn implements(
        it: privacy::residual::LatticeError,
    ) -> impl Clone
    + Eq
    + PartialEq
    + Send
    + Sync
    + std::error::Error
    + std::fmt::Debug
    + std::fmt::Display {
        it
    }
};

use privacy::residual::Other as _;
const _: () = {
    fn fields(it: &privacy::residual::Other) {
        let _: &[privacy::residual::Remainder] = typed(&it.remainder);
        let _: &[Option<u64>] = typed(&it.noisy);
    }
};
const _: () = {
    fn literal() -> privacy::residual::Other {
        privacy::residual::Other { remainder: any(), noisy: any() }
    }
};
const _: () = {
    fn implements(
        it: privacy::residual::Other,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use privacy::residual::Part as _;
const _: () = {
    fn fields(it: &privacy::residual::Part) {
        let _: &[privacy::residual::CellId] = typed(&it.cell);
        let _: &[u64] = typed(&it.noisy);
        let _: &[privacy::Variance] = typed(&it.variance);
    }
};
const _: () = {
    fn literal() -> privacy::residual::Part {
        privacy::residual::Part { cell: any(), noisy: any(), variance: any() }
    }
};
const _: () = {
    fn implements(
        it: privacy::residual::Part,
    ) -> impl Clone + Copy + Send + Sync + std::fmt::Debug {
        it
    }
};

use privacy::residual::Relation as _;
const _: () = {
    fn fields(it: &privacy::residual::Relation) {
        let _: &[privacy::residual::CellId] = typed(&it.parent);
        let _: &[Vec<privacy::residual::CellId>] = typed(&it.children);
        let _: &[usize] = typed(&it.over);
    }
};
const _: () = {
    fn literal() -> privacy::residual::Relation {
        privacy::residual::Relation { parent: any(), children: any(), over: any() }
    }
};
const _: () = {
    fn implements(
        it: privacy::residual::Relation,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use privacy::residual::RelationId as _;
const _: () = {
    fn fields(it: &privacy::residual::RelationId) {
        let _: &[usize] = typed(&it.0);
    }
};
const _: () = {
    fn literal() -> privacy::residual::RelationId {
        privacy::residual::RelationId(any())
    }
};
const _: () = {
    fn implements(
        it: privacy::residual::RelationId,
    ) -> impl Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {
        it
    }
};

use privacy::residual::Remainder as _;
const _: () = {
    fn fields(it: &privacy::residual::Remainder) {
        let _: &[privacy::residual::RelationId] = typed(&it.relation);
        let _: &[Vec<privacy::residual::CellId>] = typed(&it.hidden);
    }
};
const _: () = {
    fn literal() -> privacy::residual::Remainder {
        privacy::residual::Remainder { relation: any(), hidden: any() }
    }
};
const _: () = {
    fn implements(
        it: privacy::residual::Remainder,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use privacy::residual::Rest as _;
const _: () = {
    fn matches(it: &privacy::residual::Rest) {
        match it {
            privacy::residual::Rest::NoWhole => {}
            privacy::residual::Rest::Nothing => {}
            privacy::residual::Rest::OnlyWhole => {}
            privacy::residual::Rest::Measured => {}
            privacy::residual::Rest::Difference => {}
        }
    }
};
const _: () = {
    fn implements(
        it: privacy::residual::Rest,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use privacy::residual::Suppression as _;
const _: () = {
    fn fields(it: &privacy::residual::Suppression) {
        let _: &[Vec<privacy::residual::CellId>] = typed(&it.suppressed);
        let _: &[Vec<privacy::residual::RelationId>] = typed(&it.others_suppressed);
        let _: &[Vec<privacy::residual::Rest>] = typed(&it.rests);
    }
};
const _: () = {
    fn literal() -> privacy::residual::Suppression {
        privacy::residual::Suppression { suppressed: any(), others_suppressed: any(), rests: any() }
    }
};
const _: () = {
    fn implements(
        it: privacy::residual::Suppression,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use privacy::residual::parts_to_suppress as _;
const _: () = {
    fn calls(
        a0: impl IntoIterator<Item = (privacy::residual::Part, privacy::residual::Part)>,
        a1: privacy::Floor,
    ) -> Vec<privacy::residual::CellId> {
        privacy::residual::parts_to_suppress(a0, a1)
    }
};

use privacy::residual::remainders as _;
const _: () = {
    fn calls(
        a0: &privacy::residual::Lattice,
        a1: &[Option<u64>],
    ) -> Result<Vec<privacy::residual::Remainder>, privacy::residual::LatticeError> {
        privacy::residual::remainders(a0, a1)
    }
};

use privacy::residual::suppress as _;
const _: () = {
    fn calls(
        a0: &privacy::residual::Lattice,
        a1: &[Option<u64>],
        a2: &[privacy::residual::Other],
        a3: &[privacy::residual::CellId],
    ) -> Result<privacy::residual::Suppression, privacy::residual::LatticeError> {
        privacy::residual::suppress(a0, a1, a2, a3)
    }
};

use privacy::strata as _;

use privacy::strata::Spending as _;
const _: () = {
    fn is_same(_: &privacy::strata::Spending) {
        let _: std::marker::PhantomData<privacy::Spending> =
            std::marker::PhantomData::<privacy::strata::Spending>;
    }
};

use privacy::strata::Strata as _;
const _: () = {
    fn is_same(_: &privacy::strata::Strata) {
        let _: std::marker::PhantomData<privacy::Strata> =
            std::marker::PhantomData::<privacy::strata::Strata>;
    }
};

use privacy::subtraction as _;

use privacy::subtraction::least_standard_error as _;
const _: () = {
    fn calls(a0: privacy::Budget) -> f64 {
        privacy::subtraction::least_standard_error(a0)
    }
};

use privacy::unit as _;

use privacy::unit::Budget as _;
const _: () = {
    fn is_same(_: &privacy::unit::Budget) {
        let _: std::marker::PhantomData<privacy::Budget> =
            std::marker::PhantomData::<privacy::unit::Budget>;
    }
};

use privacy::unit::CellLimit as _;
const _: () = {
    fn is_same(_: &privacy::unit::CellLimit) {
        let _: std::marker::PhantomData<privacy::CellLimit> =
            std::marker::PhantomData::<privacy::unit::CellLimit>;
    }
};

use privacy::unit::Delta as _;
const _: () = {
    fn is_same(_: &privacy::unit::Delta) {
        let _: std::marker::PhantomData<privacy::Delta> =
            std::marker::PhantomData::<privacy::unit::Delta>;
    }
};

use privacy::unit::Floor as _;
const _: () = {
    fn is_same(_: &privacy::unit::Floor) {
        let _: std::marker::PhantomData<privacy::Floor> =
            std::marker::PhantomData::<privacy::unit::Floor>;
    }
};

use privacy::unit::OutOfRange as _;
const _: () = {
    fn is_same(_: &privacy::unit::OutOfRange) {
        let _: std::marker::PhantomData<privacy::OutOfRange> =
            std::marker::PhantomData::<privacy::unit::OutOfRange>;
    }
};

use privacy::unit::QUORUM as _;
const _: () = {
    fn reads() {
        let _: &[u32] = typed(&privacy::unit::QUORUM);
    }
};

use privacy::unit::Rho as _;
const _: () = {
    fn is_same(_: &privacy::unit::Rho) {
        let _: std::marker::PhantomData<privacy::Rho> =
            std::marker::PhantomData::<privacy::unit::Rho>;
    }
};
