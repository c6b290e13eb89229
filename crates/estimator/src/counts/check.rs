//! How far the ranges must widen or may narrow, by the error that independent counts show.
//!
//! 1. An estimate's variance, in logarithms, is a + f²·b. The part b is the method's, and the factor f is 1 by default.
//!    A count that lies far from all others of its kind is an outlier, such as that of a blocked sensor, and has no say.
//! 2. With ten counts of a kind or more, f is set so that the squared errors over their variances average 1.
//! 3. It is then raised by Student's t over 1.96, since few counts measure an error only roughly.
//! 4. The days of one place share its error. So counts of fewer than ten places narrow a range only in proportion.
//!
//! No value moves. Example: ten districts have ranges of ± 30 %, nearly all of it the method's, and their counts differ from
//! the estimates by 7 % in root mean square. Then f is 0.07 / 0.13 × 2.23 / 1.96 = 0.6, and the ranges become ± 17 %.

use std::collections::BTreeSet;

use error::Result;
use publication::uncertainty::Family;
use serde::{Deserialize, Serialize};
use support::float;

use super::{Calibration, Count};
use crate::Z95;
use crate::estimate::Figure;
use crate::estimator::Estimator;
use crate::published::{Published, Restricted};
use crate::quantity::Quantity;

/// Fewer counts of a kind change no range.
pub const COUNTS_MIN: usize = 10;

/// Counts have errors of their own, so no agreement shows that the method is better than this.
const FACTOR_MIN: f64 = 0.25;

/// Beyond this a range says nothing, and the counts are probably of something else.
const FACTOR_MAX: f64 = 8.0;

/// An outlier's error differs from the median one by so many standard deviations: those of its default range, or those
/// that the counts show if these are larger. A place that the method gets badly wrong stays within it.
const OUTLIER_DEVIATIONS: f64 = 6.0;

/// A normal distribution's standard deviation over its median absolute deviation.
const DEVIATIONS_OF_MEDIAN: f64 = 1.4826;

/// The kinds of figures that counts can measure, by their names.
const KINDS: [(&str, Family); 3] =
    [("visitors", Family::Stays), ("present", Family::Present), ("trips", Family::Trips)];

/// All counts beside their estimates.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Check {
    /// In the order of the counts.
    pub comparisons: Vec<Comparison>,
    /// One for each kind that has a count with an estimate.
    pub kinds: Vec<KindSummary>,
    /// What they do to the ranges.
    pub calibration: Calibration,
}

/// One count beside its estimate.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Comparison {
    /// As it was loaded.
    #[serde(flatten)]
    pub count: Count,
    /// The adults or trips that it stands for.
    pub counted: f64,
    /// With the range that it has after the calibration; none unless the releases have it whole.
    pub estimate: Option<Figure>,
    /// Whether that range contains the count.
    pub is_in_range: Option<bool>,
    /// Whether it lies so far from the others of its kind that it has no say in the ranges.
    pub is_outlier: bool,
}

/// What the counts of one kind show.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct KindSummary {
    /// `visitors`, `present` or `trips`.
    pub kind: String,
    /// Those that have an estimate, and are no outliers.
    pub counts: usize,
    /// Their different places.
    pub places: usize,
    /// The geometric mean of estimate over count.
    pub estimate_over_count: f64,
    /// How many lay in their ranges before any calibration.
    pub in_default_range: usize,
    /// On the method's error; 1 with too few counts.
    pub factor: f64,
}

/// A count that has an estimate, in logarithms.
#[derive(Clone, Copy)]
struct Sample<'count> {
    /// Among all counts.
    position: usize,
    place: &'count str,
    error: f64,
    /// The variance of noise, weights and all else that counts do not rescale.
    fixed_variance: f64,
    method_variance: f64,
}

impl Check {
    /// For a reader who sees all releases.
    ///
    /// # Errors
    /// A fault when a release cannot be read.
    pub fn of(published: &dyn Published, counts: &[Count]) -> Result<Self> {
        let without_method = estimates(published, Calibration::uniform(0.0), counts)?;
        let by_default = estimates(published, Calibration::default(), counts)?;
        let mut samples = Vec::new();
        for (position, (count, estimates)) in
            counts.iter().zip(without_method.iter().zip(&by_default)).enumerate()
        {
            if let (Some(fixed), Some(whole)) = estimates {
                samples.push(Sample::of(position, count, fixed, whole));
            }
        }
        let (mut kinds, mut outliers) = (Vec::new(), BTreeSet::new());
        let [visitors, present, trips] = KINDS.map(|(kind, family)| {
            let is_of_kind = |sample: &&Sample<'_>| counts[sample.position].what.family() == family;
            let mut of_kind: Vec<Sample<'_>> = samples.iter().filter(is_of_kind).copied().collect();
            outliers.extend(outliers_of(&of_kind));
            of_kind.retain(|sample| !outliers.contains(&sample.position));
            let summary = KindSummary::of(kind, &of_kind);
            let factor = summary.factor;
            kinds.extend((!of_kind.is_empty()).then_some(summary));
            factor
        });
        let calibration = Calibration { visitors, present, trips };
        let calibrated = estimates(published, calibration, counts)?;
        let mut comparisons: Vec<Comparison> =
            counts.iter().zip(calibrated).map(Comparison::of).collect();
        for position in outliers {
            comparisons[position].is_outlier = true;
        }
        Ok(Self { comparisons, kinds, calibration })
    }
}

/// The positions of the outliers among the counts of a kind, by Hampel's rule. Counts that are all off alike are none.
fn outliers_of(samples: &[Sample<'_>]) -> Vec<usize> {
    let middle = median(samples.iter().map(|sample| sample.error));
    let distance = |sample: &Sample<'_>| (sample.error - middle).abs();
    let spread = DEVIATIONS_OF_MEDIAN * median(samples.iter().map(distance));
    let is_outlier = |sample: &&Sample<'_>| {
        let by_default = (sample.fixed_variance + sample.method_variance).sqrt();
        distance(sample) > OUTLIER_DEVIATIONS * spread.max(by_default)
    };
    samples.iter().filter(is_outlier).map(|sample| sample.position).collect()
}

/// Zero of no numbers.
fn median(numbers: impl Iterator<Item = f64>) -> f64 {
    let mut sorted: Vec<f64> = numbers.collect();
    sorted.sort_by(f64::total_cmp);
    let middle = [sorted.len().saturating_sub(1) / 2, sorted.len() / 2];
    middle.iter().filter_map(|position| sorted.get(*position)).sum::<f64>() / 2.0
}

fn estimates(
    published: &dyn Published,
    calibration: Calibration,
    counts: &[Count],
) -> Result<Vec<Option<Quantity>>> {
    let published = Restricted { published, calibration, created_until: None };
    let estimator = Estimator::new(&published)?;
    counts.iter().map(|count| estimator.estimate_for(count)).collect()
}

impl Comparison {
    fn of((count, estimate): (&Count, Option<Quantity>)) -> Self {
        let counted = count.people().round();
        let estimate =
            estimate.map(|estimate| Figure::rounded(estimate.value(), estimate.range(), 0));
        let is_in_range =
            estimate.map(|figure| figure.low <= counted && figure.high >= Some(counted));
        Self { count: count.clone(), counted, estimate, is_in_range, is_outlier: false }
    }
}

impl<'count> Sample<'count> {
    fn of(
        position: usize,
        count: &'count Count,
        without_method: &Quantity,
        whole: &Quantity,
    ) -> Self {
        let variance = |estimate: &Quantity| {
            let [low, high] = estimate.range();
            ((high / low).ln() / (2.0 * Z95)).powi(2)
        };
        Self {
            position,
            place: &count.place,
            error: (whole.value() / count.people()).ln(),
            fixed_variance: variance(without_method),
            method_variance: (variance(whole) - variance(without_method)).max(0.0),
        }
    }

    /// Its squared error over its variance.
    fn surprise(&self, factor: f64) -> f64 {
        self.error.powi(2) / (self.fixed_variance + factor.powi(2) * self.method_variance)
    }
}

impl KindSummary {
    fn of(kind: &str, samples: &[Sample<'_>]) -> Self {
        let places = samples.iter().map(|sample| sample.place).collect::<BTreeSet<_>>().len();
        let mean_error =
            samples.iter().map(|sample| sample.error).sum::<f64>() / float(samples.len().max(1));
        // Releases of earlier methods have no part that could be rescaled.
        let usable: Vec<&Sample<'_>> =
            samples.iter().filter(|sample| sample.method_variance > 0.0).collect();
        Self {
            kind: kind.to_owned(),
            counts: samples.len(),
            places,
            estimate_over_count: (100.0 * mean_error.exp()).round() / 100.0,
            in_default_range: samples
                .iter()
                .filter(|sample| sample.surprise(1.0) <= Z95 * Z95)
                .count(),
            factor: if usable.len() < COUNTS_MIN {
                1.0
            } else {
                (100.0 * factor_of(&usable, places)).round() / 100.0
            },
        }
    }
}

fn factor_of(samples: &[&Sample<'_>], places: usize) -> f64 {
    let size = float(samples.len());
    // The mean surprise falls as the factor grows, so the interval is halved.
    let (mut low, mut high) = (FACTOR_MIN, FACTOR_MAX);
    for _ in 0..30 {
        let middle = (low * high).sqrt();
        let is_too_narrow =
            samples.iter().map(|sample| sample.surprise(middle)).sum::<f64>() > size;
        (low, high) = if is_too_narrow { (middle, high) } else { (low, middle) };
    }
    // The first terms of Student's t in powers of 1 / n; at ten they give 2.23.
    let student = Z95 + 2.372 / size + 2.823 / size.powi(2);
    let measured = (high * student / Z95).min(FACTOR_MAX);
    let trusted = (float(places) / float(COUNTS_MIN)).min(1.0);
    (trusted * measured.powi(2) + (1.0 - trusted) * measured.max(1.0).powi(2)).sqrt()
}
