//! Sums of amounts, where each person is clipped by the norm of all of the person's amounts.
//!
//! Takes S_E, the sums over the people of each class by norm, counted before any bound is known. (1) Given an open
//! gate, it draws how many people each class has, and takes from that the norm B that errs least. (2) It releases
//! ΣφS_E + N_Z(0, 4^16·B²/2ρ) for each cell, where everybody of a class counts with φ = min(1, B/E) of all amounts.
//! (3) Intervals hold what that takes from the classes that were seen, and in a cell of heavy people from all classes.
//! Guarantee: ρ-zCDP for all sums of a table and the choice of B together, no further δ. Proof: clipped_sum.md.
//! Source: privacy model §3 (sums), §14.

use num_bigint::BigUint;

use super::cells_per_person::{Z95, share_of_a_cell};
use super::clipping::display;
use super::open_gate::OpenGate;
use super::weighted_quorum::WeightedSumError;
use crate::clip::RelativeWeight;
use crate::consistency::of_sum;
use crate::derived::{least_of_many, margin_of_sum};
use crate::noise::{DiscreteGaussian, Entropy, EntropyFailed, Variance};
use crate::unit::{CellLimit, Floor, OutOfRange, Rho};

/// The edges of the classes, in units of the measure: each is a third or a half above the one before.
const EDGES: [u64; 32] = [
    1, 2, 3, 4, 6, 8, 12, 16, 24, 32, 48, 64, 96, 128, 192, 256, 384, 512, 768, 1_024, 1_536,
    2_048, 3_072, 4_096, 6_144, 8_192, 12_288, 16_384, 24_576, 32_768, 49_152, 65_536,
];

/// Fractional bits of sums: the least φ, of the heaviest class where the lightest is the bound, is one unit.
const AMOUNT_BITS: u32 = 16;

/// People whose amounts in the cells of a table have about the same norm √Σv².
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct AmountClass(usize);

impl AmountClass {
    /// How many classes there are.
    pub const COUNT: usize = EDGES.len() + 1;

    /// People who have more than a table allows for. They are cut down to its last class, and counted apart to show that loss.
    const BEYOND: Self = Self(EDGES.len());

    /// Every class, the lightest first.
    pub fn all() -> impl ExactSizeIterator<Item = Self> {
        (0..Self::COUNT).map(Self)
    }

    /// The class of whoever has `most` in all.
    #[must_use]
    pub fn holding(most: u64) -> Self {
        Self(EDGES.partition_point(|it| *it < most).min(EDGES.len() - 1))
    }

    /// The class of a person, and the most that counts of each amount: no less than any, unless the edge of `last` is passed.
    ///
    /// `amounts` are those of the person in each cell of one table, whatever is kept of the person. Beyond that edge the largest
    /// amounts are cut, as little as brings the norm down to it.
    #[must_use]
    pub fn of(amounts: impl Iterator<Item = u64> + Clone, last: Self) -> (Self, u64) {
        Self::weighted(amounts.map(|it| (it, RelativeWeight::FULL.square())), last)
    }

    /// The same where each amount comes with α², the square of its cell's public weight, and counts with α/2^12 in the norm.
    #[must_use]
    pub fn weighted(amounts: impl Iterator<Item = (u64, u64)> + Clone, last: Self) -> (Self, u64) {
        let weighed = |amount: u64, square: u64| {
            (u128::from(amount) * u128::from(amount)).saturating_mul(square.into())
        };
        let square = |it: u64| weighed(it, RelativeWeight::FULL.square());
        let norm = move |most: u64| {
            amounts
                .clone()
                .fold(0_u128, |all, it| all.saturating_add(weighed(it.0.min(most), it.1)))
        };
        let whole = norm(u64::MAX);
        // The square of an edge has 56 bits at most.
        let short = u64::try_from(whole).unwrap_or(u64::MAX);
        let own = EDGES.partition_point(|it| it * it * RelativeWeight::FULL.square() < short);
        if own <= last.0 {
            return (Self(own), u64::MAX);
        }
        let bits = (0..=AMOUNT_BITS).rev().map(|it| 1 << it);
        let fits = |most: &u64| norm(*most) <= square(last.edge());
        (Self::BEYOND, bits.fold(0, |most, bit| Some(most | bit).filter(fits).unwrap_or(most)))
    }

    /// Its place among all classes, from 0.
    #[must_use]
    pub const fn index(self) -> usize {
        self.0
    }

    /// E: the greatest norm of a person of the class, in units of the measure.
    #[must_use]
    pub const fn edge(self) -> u64 {
        EDGES[if self.0 < EDGES.len() { self.0 } else { EDGES.len() - 1 }]
    }

    /// φ of everybody in the class where norms are cut down to that of `bound`, in units of 2^−16.
    const fn scale(self, bound: Self) -> u64 {
        let share = (bound.edge() << AMOUNT_BITS) / self.edge();
        if share < 1 << AMOUNT_BITS { share } else { 1 << AMOUNT_BITS }
    }
}

/// The sums of one measure in one table.
#[derive(Clone, Copy, Debug)]
pub struct ClippedSum {
    /// Of the people of each class.
    classes: DiscreteGaussian,
    /// What is left for the sums themselves.
    rho: Rho,
    /// The class of whoever has as much as the table allows for.
    last: AmountClass,
    /// The share of all amounts that clipping is to take, where the bound is the smallest that allows it.
    loss: Option<f64>,
    /// The least variance of a sum, in squares of units of the measure, however small the bound is.
    least_variance: u64,
    /// The share of all people in the smallest published cell, if a little loss is accepted to publish its sum.
    smallest_share: Option<f64>,
}

/// The loss by clipping concentrates in the few cells where heavy contributors are: up to four times the overall share.
const GATHERED: f64 = 4.0;

/// Classes that are too small to be seen are allowed a twenty-fifth of an ordinary cell, where their noise has room for that.
const UNSEEN: f64 = 0.04;

/// A class of fewer people than four standard deviations may be noise alone: one in 32,000 is.
const SEEN: f64 = 4.0;

/// Two classes above the heaviest one that is seen have people too, where amounts have a tail.
const TAIL: usize = 2;

/// A bound may clip most people only if what it takes is known to a tenth of the sum.
const UNSURE_MOST: f64 = 0.1;

/// People beyond the last class may have three times its edge: intervals allow for two edges that were cut.
const CUT: f64 = 2.0;

/// Half of ρ measures how much people contribute: that minimises the error among some ten thousand people with a few heavy ones.
const MEASURED: u64 = 2;

/// An eighth is enough for the smallest bound, which depends on many people and not on the few heaviest.
const MEASURED_TIGHT: u64 = 8;

/// Amounts have a longer tail than cells, so the smallest bound may take twice the share of them.
const OF_AMOUNTS: f64 = 2.0;

/// What a bound may take of all amounts, so that a small cell gets its sum.
const FOR_A_SMALL_CELL: f64 = 0.05;

/// The norm that people are clipped to, and what that takes.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct AmountBound {
    /// B: the most that one person adds to one cell, and to all of them in squares.
    pub class: AmountClass,
    /// The likely loss of all amounts, for each unit that remains. Norms are a proxy for amounts: a person with twice
    /// the norm has about twice the amount.
    likely: f64,
    /// What it takes from the classes that were seen, as they were drawn, likewise.
    seen: f64,
    /// How much more the noise of those classes may hide, likewise.
    unsure: f64,
    /// What it takes at most, likewise, if every class that seems empty is as full as its noise allows.
    most: f64,
    /// The norms that remain of all people, in published cells or not.
    kept: f64,
}

/// The noisy sum of a cell, which is never published in this form.
#[derive(Clone, Copy, Debug)]
pub struct NoisySum {
    /// In units of the measure.
    value: f64,
    /// How many times the noise of a full cell it has.
    wider: f64,
    is_of_many: bool,
}

/// A sum with its 95 % interval, in units of the measure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SumFigure {
    /// The sum, with what clipping took put back as it is taken on average.
    pub value: u64,
    /// The interval; none where one person may hold a fiftieth of the sum (privacy model §4, dominance).
    pub edges: Option<(u64, u64)>,
}

impl ClippedSum {
    /// The sums of a table that cost `rho`, what people have included; whoever has more than `most` in all is cut down to about that.
    ///
    /// # Errors
    /// [`OutOfRange`] when ρ is below two billionths, which leaves nothing to measure with.
    pub fn new(rho: Rho, most: u64) -> Result<Self, OutOfRange> {
        Self::measuring((rho, MEASURED), most, None)
    }

    /// The same with the smallest bound that takes little; `bias` is the share that clipping may take of people's cells.
    ///
    /// # Errors
    /// [`OutOfRange`] when ρ is below eight billionths.
    pub fn tight(rho: Rho, most: u64, bias: f64) -> Result<Self, OutOfRange> {
        Self::measuring((rho, MEASURED_TIGHT), most, Some(OF_AMOUNTS * bias))
    }

    fn measuring(
        (rho, parts): (Rho, u64),
        most: u64,
        loss: Option<f64>,
    ) -> Result<Self, OutOfRange> {
        let measured = Rho::from_nano(rho.nano() / parts)?;
        let classes = DiscreteGaussian::new(Variance::of_people(CellLimit::ONE, measured)?);
        let rho = Rho::from_nano(rho.nano() - measured.nano())?;
        let own = Self {
            classes,
            rho,
            last: AmountClass::holding(most),
            loss,
            least_variance: 0,
            smallest_share: None,
        };
        own.variance(AmountClass(EDGES.len() - 1)).map(|_| own)
    }

    /// The same with a variance of at least so many squared units of the measure. The price stays.
    #[doc(hidden)]
    #[must_use]
    pub const fn with_variance_at_least(self, least_variance: u64) -> Self {
        Self { least_variance, ..self }
    }

    /// The same with a bound that may take a twentieth, if a cell with this share of the released people needs that.
    #[doc(hidden)]
    #[must_use]
    pub const fn with_smallest_share(self, share: f64) -> Self {
        Self { smallest_share: Some(share), ..self }
    }

    /// The share that a typical person's cell has of a table with so many cells, if these are as unlike as by Zipf's law.
    #[must_use]
    pub fn typical_share(cells: f64) -> f64 {
        share_of_a_cell(cells)
    }

    /// Draws the number of people in each class, given a gate of the same table, and chooses the norm with the least
    /// error in a typical person's cell.
    ///
    /// `people` are those of each class; `part` is the share of such a cell, from public or released numbers.
    ///
    /// # Errors
    /// [`EntropyFailed`] when there is no randomness; nothing is released then.
    pub fn bound(
        &self,
        _gate: &dyn OpenGate,
        people: &[u64],
        part: f64,
        entropy: &mut dyn Entropy,
    ) -> Result<AmountBound, EntropyFailed> {
        let mut noisy = Vec::with_capacity(self.last.0 + 2);
        for class in (0..=self.last.0).chain([AmountClass::BEYOND.0]) {
            let exact = people.get(class).and_then(|it| i64::try_from(*it).ok());
            let exact = exact.unwrap_or_default();
            let drawn = self.classes.sample_for(exact.into(), entropy)?;
            noisy.push(display(exact.saturating_add(drawn)));
        }
        let sigma = self.classes.variance().to_f64().sqrt();
        let beyond = noisy.pop().filter(|it| *it > SEEN * sigma).unwrap_or_default();
        noisy[self.last.0] += beyond;
        let bound = self.least_error(&noisy, part);
        let cut = CUT * beyond * whole(self.last.edge()) / bound.kept.max(1.0);
        Ok(AmountBound { seen: bound.seen + cut, most: bound.most + cut, ..bound })
    }

    /// The bound that gives the narrowest interval in a cell that somebody is in, of those at which such a cell is published.
    ///
    /// Classes far above the heaviest one that is seen count only in the upper ends of heavy cells. Their noise would else decide
    /// the bound and move every estimate.
    fn least_error(&self, people: &[f64], part: f64) -> AmountBound {
        let sigma = self.classes.variance().to_f64().sqrt();
        let noise = self.sigma(AmountClass(0)).map_or(0.0, |it| Z95 * it);
        // Whoever is in a class has somewhat less than its edge.
        let amount = |it: usize| 0.85 * whole(EDGES[it]);
        // Where noise hides what people have, any smaller bound might take nearly all of it.
        let bulk = end_of_bulk(people, sigma).unwrap_or(self.last.0);
        let heaviest =
            people.iter().rposition(|it| *it > SEEN * sigma).unwrap_or_default().max(bulk);
        let seen = || people.iter().enumerate().take(heaviest + 1 + TAIL);
        let amounts = seen().map(|it| (it.1 - sigma).max(0.0) * amount(it.0)).sum::<f64>();
        let bounds = (0..=self.last.0).filter_map(|at| {
            let class = AmountClass(at);
            // Everybody in a class is scaled alike, so those below its edge end below the bound.
            let left = |it: usize| amount(it.min(at));
            let lost = |it: usize| amount(it) - left(it);
            let deviation = |classes: usize| {
                sigma * (0..classes).map(|it| lost(it).powi(2)).sum::<f64>().sqrt()
            };
            let taken = seen().map(|it| it.1 * lost(it.0)).sum::<f64>().max(0.0);
            let kept = seen().map(|it| it.1 * left(it.0));
            let kept = kept.sum::<f64>().max(1.0);
            let of_all = people.iter().enumerate().map(|it| it.1 * lost(it.0)).sum::<f64>();
            let (unsure, of_any) = (deviation(seen().count()), deviation(people.len()));
            let most = of_all.max(taken) + Z95 * of_any;
            // As much less as it may be noise.
            let likely = taken.powi(3) / (taken * taken + unsure * unsure).max(1.0);
            let error = noise * whole(class.edge()) + part.sqrt() * (taken + unsure);
            let least = self.least(class).map_or(f64::INFINITY, whole);
            // The people of a small cell may have half as much each.
            let lacking = self.smallest_share.map_or(0.0, |share| {
                if taken > FOR_A_SMALL_CELL * kept {
                    f64::INFINITY
                } else {
                    (least - share * amounts / 2.0).max(0.0)
                }
            });
            let rank = match self.loss {
                // What may be noise does not raise the bound.
                Some(loss) => [f64::from(likely > loss * kept), 0.0, whole(class.edge())],
                None => [f64::from(least > part * amounts), lacking, error],
            };
            let bound = AmountBound {
                class,
                likely: likely / kept,
                seen: taken / kept,
                unsure: Z95 * unsure / kept,
                most: most / kept,
                kept,
            };
            (at >= bulk || unsure < UNSURE_MOST * (kept + taken)).then_some((rank, bound))
        });
        let least = bounds.min_by(|(one, _), (other, _)| {
            one.partial_cmp(other).unwrap_or(std::cmp::Ordering::Equal)
        });
        least.map_or(AmountBound::without_loss(self.last), |it| it.1)
    }

    /// Draws the sum of a cell whose gate has opened; `sums` are those of the people of each class in it.
    ///
    /// # Errors
    /// [`WeightedSumError`] when there is no randomness; nothing is released then.
    pub fn release(
        &self,
        gate: &dyn OpenGate,
        bound: AmountBound,
        sums: impl Iterator<Item = u64>,
        entropy: &mut dyn Entropy,
    ) -> Result<NoisySum, WeightedSumError> {
        self.release_weighted(gate, (bound, RelativeWeight::FULL), sums, entropy)
    }

    /// The same for a cell of `weight`, where people were put into classes by [`AmountClass::weighted`].
    ///
    /// # Errors
    /// As [`Self::release`].
    pub fn release_weighted(
        &self,
        _gate: &dyn OpenGate,
        (bound, weight): (AmountBound, RelativeWeight),
        sums: impl Iterator<Item = u64>,
        entropy: &mut dyn Entropy,
    ) -> Result<NoisySum, WeightedSumError> {
        let variance = self.variance(bound.class)?;
        let wider = f64::from(RelativeWeight::FULL.alpha()) / f64::from(weight.alpha());
        let noisy = self.draw(bound, weight, sums, entropy)?.max(0).unsigned_abs();
        Ok(NoisySum {
            value: wider * float(noisy) / whole(1 << AMOUNT_BITS),
            wider,
            is_of_many: BigUint::from(noisy) >= least_of_many(units(bound.class), variance),
        })
    }

    /// Draws a cell that is divided into bins, each with its sums by class; a person's class is that of all bins of all cells.
    /// Returns noisy amounts, which may be negative; `None` where fewer than `floor` people may hold them all.
    ///
    /// # Errors
    /// As [`Self::release`].
    #[doc(hidden)]
    pub fn release_bins(
        &self,
        _gate: &dyn OpenGate,
        bound: AmountBound,
        bins: &[Vec<u64>],
        floor: Floor,
        entropy: &mut dyn Entropy,
    ) -> Result<Option<Vec<f64>>, WeightedSumError> {
        let draw =
            |sums: &Vec<u64>| self.draw(bound, RelativeWeight::FULL, sums.iter().copied(), entropy);
        let noisy = bins.iter().map(draw).collect::<Result<Vec<i128>, _>>()?;
        // A vector of norm B adds up to √bins·B at most.
        let most_of_one = units(bound.class) * (bins.len().isqrt() + 1);
        let least =
            most_of_one * floor.people() + margin_of_sum(bins.len(), self.variance(bound.class)?);
        let is_of_many = BigUint::from(noisy.iter().sum::<i128>().max(0).unsigned_abs()) >= least;
        let amount = |units: &i128| {
            let size = float(units.unsigned_abs()) / whole(1 << AMOUNT_BITS);
            if *units < 0 { -size } else { size }
        };
        Ok(is_of_many.then(|| noisy.iter().map(amount).collect()))
    }

    /// The clipped sum over all classes with its noise, in units of 2^−16.
    fn draw(
        &self,
        bound: AmountBound,
        weight: RelativeWeight,
        sums: impl Iterator<Item = u64>,
        entropy: &mut dyn Entropy,
    ) -> Result<i128, WeightedSumError> {
        let variance = self.variance(bound.class)?;
        let (alpha, full) = (u64::from(weight.alpha()), u64::from(RelativeWeight::FULL.alpha()));
        let clipped = AmountClass::all().zip(sums).map(|(class, sum)| {
            i128::from(sum) * i128::from(class.min(self.last).scale(bound.class) * alpha / full)
        });
        let clipped: i128 = clipped.sum();
        let noise = DiscreteGaussian::new(variance).sample_for(clipped, entropy)?;
        Ok(clipped.saturating_add(i128::from(noise)))
    }

    /// What is printed of the sums of a table, in their order; each comes with the released people of its cell.
    ///
    /// What clipping is likely to take is put back, as a share of all. No cell loses more than all cells together.
    #[must_use]
    pub fn figures(&self, bound: AmountBound, sums: &[(NoisySum, u64)]) -> Vec<SumFigure> {
        let all = sums.iter().map(|it| it.0.value).sum::<f64>().max(bound.kept);
        let usual = usual_amount(sums);
        let sigma = self.sigma(bound.class).unwrap_or(f64::INFINITY);
        let least = self.least(bound.class).unwrap_or(u64::MAX);
        let figure = |own @ (sum, _): &(NoisySum, u64)| {
            let loss = bound.loss_of_cell(amount_each(own) / usual, amount_each(own) / sum.wider);
            let value = sum.value * (1.0 + bound.likely);
            let lost = (loss * sum.value).min(bound.most * all);
            let (sigma, least) = (sum.wider * sigma, rounded(sum.wider * whole(least)));
            let around = of_sum(rounded(sum.value), sigma, least, lost.max(value - sum.value));
            let edges = (around.low, around.high.max(rounded(value)));
            SumFigure { value: rounded(value), edges: sum.is_of_many.then_some(edges) }
        };
        sums.iter().map(figure).collect()
    }

    /// The smallest sum that is published at a bound, in units of the measure (privacy model §4, dominance).
    ///
    /// # Errors
    /// None for a mechanism that could be made.
    pub fn least(&self, bound: AmountClass) -> Result<u64, OutOfRange> {
        let least = least_of_many(units(bound), self.variance(bound)?);
        Ok(u64::try_from(least >> AMOUNT_BITS).unwrap_or(u64::MAX).saturating_add(1))
    }

    /// σ in units of the measure at a bound, for display.
    ///
    /// # Errors
    /// None for a mechanism that could be made.
    pub fn sigma(&self, bound: AmountClass) -> Result<f64, OutOfRange> {
        Ok(self.variance(bound)?.to_f64().sqrt() / whole(1 << AMOUNT_BITS))
    }

    /// σ² of each sum, in squares of 2^−16 units of the measure.
    fn variance(&self, bound: AmountClass) -> Result<Variance, OutOfRange> {
        let paid = Variance::of_sum(bound.edge() << AMOUNT_BITS, CellLimit::ONE, self.rho)?;
        let least = u128::from(self.least_variance) << (2 * AMOUNT_BITS);
        if paid.numerator() / paid.denominator() < least {
            Variance::new(least, 1)
        } else {
            Ok(paid)
        }
    }
}

impl AmountBound {
    const fn without_loss(class: AmountClass) -> Self {
        Self { class, likely: 0.0, seen: 0.0, unsure: 0.0, most: 0.0, kept: 0.0 }
    }

    /// The most that a cell has lost, for each unit that remains. Its people have `times_usual` as much each as those of
    /// the median person's cell, and `norm_each` in the units of the bound.
    ///
    /// Example: 1 % of all amounts was seen to be taken, give or take 3 %. An ordinary cell may have lost
    /// √((4 × 1)² + 3² + 4²) = 6.4 %, however many people the noise of the empty classes might hide.
    fn loss_of_cell(&self, times_usual: f64, norm_each: f64) -> f64 {
        let heaviness = times_usual.powi(2).max(1.0);
        let gathered = heaviness.max(GATHERED);
        // People who are all near the bound may have been clipped from any height.
        if heaviness > GATHERED && norm_each > whole(self.class.edge()) / 2.0 {
            return gathered * self.most;
        }
        (gathered * self.seen)
            .hypot(heaviness * self.unsure.hypot(UNSEEN))
            .min(gathered * self.most)
    }

    /// The share of all amounts that clipping takes at most.
    #[must_use]
    pub fn taken_at_most(&self) -> f64 {
        self.most / (1.0 + self.most)
    }

    /// The share of all amounts whose loss the intervals allow for.
    #[doc(hidden)]
    #[must_use]
    pub fn allowed_loss(&self) -> f64 {
        let loss = (self.seen + self.unsure.hypot(UNSEEN)).min(self.most);
        loss / (1.0 + loss)
    }
}

/// The amount of each person of a cell, on average; everybody has one unit or more.
fn amount_each((sum, people): &(NoisySum, u64)) -> f64 {
    (sum.value / whole(*people).max(1.0)).max(1.0)
}

/// That of the median person's cell.
fn usual_amount(sums: &[(NoisySum, u64)]) -> f64 {
    let mut cells: Vec<(f64, f64)> = sums.iter().map(|it| (amount_each(it), whole(it.1))).collect();
    cells.sort_by(|one, other| one.0.total_cmp(&other.0));
    let mut left = cells.iter().map(|it| it.1).sum::<f64>() / 2.0;
    let median = cells.into_iter().find(|it| {
        left -= it.1;
        left <= 0.0
    });
    median.map_or(1.0, |it| it.0)
}

/// B in units of 2^−16.
fn units(bound: AmountClass) -> BigUint {
    BigUint::from(bound.edge() << AMOUNT_BITS)
}

/// An edge or a sum as a floating-point number, for display and choice: never for a draw.
#[expect(clippy::as_conversions, clippy::cast_precision_loss, reason = "display only")]
const fn float(amount: u128) -> f64 {
    amount as f64
}

fn whole(amount: u64) -> f64 {
    float(amount.into())
}

/// A sum that is not below zero, as whole units.
#[expect(
    clippy::as_conversions,
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "cut to what fits"
)]
fn rounded(amount: f64) -> u64 {
    amount.round().max(0.0) as u64
}

/// The lightest class up to which people are seen, and above which no more than a fifth of them are.
///
/// Classes are taken together, since each alone may drown in noise: with σ = 100, six classes of 300 people show
/// nobody, but their 1,800 are seven standard deviations of the sum.
fn end_of_bulk(people: &[f64], sigma: f64) -> Option<usize> {
    let sum = |classes: &[f64]| classes.iter().sum::<f64>();
    let noise = |classes: &[f64]| SEEN * classes.iter().map(|_| sigma * sigma).sum::<f64>().sqrt();
    (0..people.len()).find(|at| {
        let (below, above) = people.split_at(at + 1);
        let is_seen = (0..=*at).any(|first| sum(&below[first..]) > noise(&below[first..]));
        let is_few = |next: &[f64]| sum(next) <= sum(below).max(0.0) / 4.0 + noise(next);
        is_seen && (1..=above.len()).all(|classes| is_few(&above[..classes]))
    })
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::mechanism::{Quorum, Shown};
    use crate::noise::SeededEntropy;

    fn gate() -> Shown {
        let delta = "1e-12".parse().unwrap();
        let quorum = Quorum::new(Floor::QUORUM, CellLimit::ONE, "1".parse().unwrap(), delta);
        quorum.unwrap().release(1_000_000, &mut SeededEntropy::new(8412)).unwrap().unwrap()
    }

    fn sums(rho: &str) -> ClippedSum {
        ClippedSum::new(rho.parse().unwrap(), 10_080).unwrap()
    }

    proptest! {
        #![proptest_config(ProptestConfig {
            failure_persistence: None,
            rng_seed: proptest::test_runner::RngSeed::Fixed(8412),
            ..ProptestConfig::default()
        })]

        #[test]
        fn one_person_adds_no_more_than_the_bound_in_squares(
            amounts in prop::collection::vec(1_u64..200_000, 1..40), bound in 0..EDGES.len(),
            last in 0..EDGES.len(),
        ) {
            let last = AmountClass(last);
            let (class, most) = AmountClass::of(amounts.iter().copied(), last);
            prop_assert!(class <= last || class == AmountClass::BEYOND);
            let bound = AmountClass(bound);
            let scale = class.min(last).scale(bound);
            prop_assert!(scale > 0, "whoever is counted adds something");
            let norm: u128 = amounts.iter().map(|it| u128::from(*it.min(&most) * scale).pow(2)).sum();
            prop_assert!(norm <= u128::from(bound.edge() << AMOUNT_BITS).pow(2));
        }

        #[test]
        fn one_person_moves_weighted_sums_by_no_more_than_the_bound(
            cells in prop::collection::vec((1_u64..200_000, 64_u16..=4_096), 1..20), bound in 0..EDGES.len(),
        ) {
            let (own, gate) = (sums("0.001"), gate());
            let cells: Vec<_> = cells.iter().map(|it| (it.0, RelativeWeight::new(it.1).unwrap())).collect();
            let (class, most) = AmountClass::weighted(cells.iter().map(|it| (it.0, it.1.square())), own.last);
            let bound = AmountBound::without_loss(AmountClass(bound));
            let moved = cells.iter().map(|(amount, weight)| {
                // Others have so much that no noisy sum is cut at zero.
                let drawn = |amount: u64| {
                    let sums = AmountClass::all().map(|it| (1 << 30) * u64::from(it.0 == 0) + amount * u64::from(it == class));
                    let sum = own.release_weighted(&gate, (bound, *weight), sums, &mut SeededEntropy::new(1)).unwrap();
                    sum.value / sum.wider
                };
                (drawn(*amount.min(&most)) - drawn(0)).powi(2)
            });
            prop_assert!(moved.sum::<f64>().sqrt() <= whole(bound.class.edge()) + 1e-4);
        }
    }

    /// People by class, and sums by class of 60 sites: a person has ten sites, and as much of each as a lognormal number says;
    /// one in fifty has hours of the first three.
    struct World {
        people: Vec<u64>,
        by_class: Vec<Vec<u64>>,
        truth: Vec<u64>,
        in_cells: Vec<u64>,
    }

    fn world(people: usize, spread: f64, are_heavy: bool) -> World {
        let normal = DiscreteGaussian::new(Variance::new(1_000_000_000_000, 1).unwrap());
        let mut entropy = SeededEntropy::new(11);
        let mut normal = || display(normal.sample(&mut entropy).unwrap()) / 1e6;
        let mut all = World {
            people: vec![0; AmountClass::COUNT],
            by_class: vec![vec![0; AmountClass::COUNT]; 60],
            truth: vec![0; 60],
            in_cells: vec![0; 60],
        };
        for someone in 0..people {
            let active = spread * normal();
            let sites = (0..10).map(|it| (someone * 7 + it * it) % 60 * ((someone + it) % 3) / 2);
            let sites: std::collections::BTreeSet<usize> = sites.collect();
            let own =
                sites.into_iter().map(|it| (it, 1 + rounded(15.0 * (active + normal()).exp())));
            let mut own: Vec<(usize, u64)> = own.collect();
            if are_heavy && someone % 50 == 0 {
                let hours =
                    |it: usize| (it, 600 + u64::try_from(someone * (it + 3) % 1_500).unwrap());
                own.retain(|it| it.0 > 2);
                own.extend((0..3).map(hours));
            }
            let (class, most) =
                AmountClass::of(own.iter().map(|it| it.1), AmountClass::holding(10_080));
            all.people[class.index()] += 1;
            for (site, amount) in own {
                all.by_class[site][class.index()] += amount.min(most);
                all.truth[site] += amount;
                all.in_cells[site] += 1;
            }
        }
        all
    }

    /// The share of published sums whose interval contains the true amount, and the number of published sums.
    fn held(world: &World, reports_loss: bool) -> (f64, usize) {
        let (gate, sums, mut entropy) = (gate(), sums("0.002"), SeededEntropy::new(5));
        let (mut held, mut published) = (0, 0);
        for _ in 0..30 {
            let bound =
                sums.bound(&gate, &world.people, share_of_a_cell(60.0), &mut entropy).unwrap();
            let draw = |own: &Vec<u64>| {
                sums.release(&gate, bound, own.iter().copied(), &mut entropy).unwrap()
            };
            let drawn: Vec<_> =
                world.by_class.iter().map(draw).zip(world.in_cells.clone()).collect();
            let bound = if reports_loss { bound } else { AmountBound::without_loss(bound.class) };
            for (own, truth) in sums.figures(bound, &drawn).iter().zip(&world.truth) {
                let Some((low, high)) = own.edges else { continue };
                published += 1;
                held += usize::from((low..=high).contains(truth));
            }
        }
        (whole(held.try_into().unwrap()) / whole(published.try_into().unwrap()), published)
    }

    #[test]
    fn intervals_hold_what_people_had_before_anybody_was_clipped() {
        for (people, spread, are_heavy) in
            [(20_000, 0.6, false), (30_000, 0.8, true), (60_000, 1.0, false), (120_000, 0.8, true)]
        {
            let world = world(people, spread, are_heavy);
            let (share, published) = held(&world, true);
            assert!(published > 60 && share > 0.93, "{people} {are_heavy}: {share} of {published}");
        }
        // The control: where heavy users are too few to set the bound, intervals that ignore their loss must miss.
        let (untold, _) = held(&world(30_000, 0.8, true), false);
        assert!(untold < 0.5, "{untold}");
    }

    #[test]
    fn the_interval_of_a_cell_of_heavy_people_holds_what_they_lose() {
        // 900 people make 240 trips each within one cell. Everybody else makes 6 or 12, and most of their cells are not published.
        let in_class = |amount: u64, all: u64| {
            let own = move |it| if it == AmountClass::holding(amount) { all } else { 0 };
            AmountClass::all().map(own)
        };
        let mut far_too_low = 0;
        for others in [20_000, 200_000, 5_000_000] {
            let (sums, mut entropy) =
                (ClippedSum::new("0.001".parse().unwrap(), 8_928).unwrap(), SeededEntropy::new(3));
            let light = in_class(6, others).zip(in_class(12, others));
            let people: Vec<u64> =
                light.zip(in_class(240, 900)).map(|it| it.0.0 + it.0.1 + it.1).collect();
            for _ in 0..20 {
                let bound =
                    sums.bound(&gate(), &people, share_of_a_cell(5_000.0), &mut entropy).unwrap();
                let cells = [(240, 900), (6, 4_000), (12, 3_000)].map(|(each, all)| {
                    (
                        sums.release(&gate(), bound, in_class(each, each * all), &mut entropy)
                            .unwrap(),
                        all,
                    )
                });
                let figure = sums.figures(bound, &cells)[0];
                far_too_low += usize::from(figure.value < 150_000);
                assert!(
                    figure.edges.is_some_and(|it| it.1 >= 216_000),
                    "{others}: {figure:?} {bound:?}"
                );
            }
        }
        assert!(far_too_low >= 10, "only {far_too_low} of 60 estimates need a long interval");
    }

    #[test]
    fn the_interval_of_a_cell_of_heavy_people_grows_with_the_square_of_their_amount() {
        // The average loss is 1 %. The first cell has about ten times the usual amount each, so it may have lost about as much as it has.
        let sums = ClippedSum::new("0.001".parse().unwrap(), 8_928).unwrap();
        let class = AmountClass::holding(64);
        let bound =
            AmountBound { seen: 0.01, most: 0.01, kept: 1e8, ..AmountBound::without_loss(class) };
        let cells = [(54e4, 9_000), (24e5, 400_000), (18e5, 300_000)]
            .map(|(value, people)| (NoisySum { wider: 1.0, value, is_of_many: true }, people));
        let highs: Vec<_> =
            sums.figures(bound, &cells).iter().map(|it| it.edges.unwrap().1).collect();
        assert!((950_000..1_100_000).contains(&highs[0]), "{highs:?}");
        assert!((2_496_000..2_510_000).contains(&highs[1]), "{highs:?}");
    }

    #[test]
    fn people_beyond_the_last_class_lose_little_and_their_loss_is_said() {
        let last = AmountClass::holding(64);
        assert_eq!(AmountClass::of([70, 1, 1, 1].into_iter(), last), (AmountClass::BEYOND, 63));
        // 2,000 people make 90 trips, where the table allows for 64.
        let (sums, mut entropy) =
            (ClippedSum::new("0.01".parse().unwrap(), 64).unwrap(), SeededEntropy::new(7));
        let (class, most) = AmountClass::of([90].into_iter(), last);
        let of_class =
            |all: u64| AmountClass::all().map(move |it| if it == class { all } else { 0 });
        let bound =
            sums.bound(&gate(), &of_class(2_000).collect::<Vec<_>>(), 1.0, &mut entropy).unwrap();
        let drawn = sums.release(&gate(), bound, of_class(2_000 * most), &mut entropy).unwrap();
        let figure = sums.figures(bound, &[(drawn, 2_000)])[0];
        assert!(figure.value.abs_diff(128_000) < 3_000, "{figure:?}");
        assert!(figure.edges.unwrap().1 > 180_000 && bound.taken_at_most() > 0.29, "{figure:?}");
    }

    #[test]
    fn bins_have_the_noise_of_sums_and_are_withheld_where_few_people_could_fill_them() {
        let (own, class, mut entropy) =
            (sums("0.002"), AmountClass::holding(8), SeededEntropy::new(7));
        let bound = AmountBound::without_loss(class);
        let bins = |rows: u64| {
            vec![AmountClass::all().map(|it| rows * u64::from(it == class)).collect(); 16]
        };
        let mut squares = 0.0;
        for _ in 0..100 {
            let drawn = own
                .release_bins(&gate(), bound, &bins(10_000), Floor::QUORUM, &mut entropy)
                .unwrap()
                .unwrap();
            squares += drawn.iter().map(|it| (it - 10_000.0).powi(2)).sum::<f64>();
        }
        assert!(((squares / 1_600.0).sqrt() / (8.0 * 22.361) - 1.0).abs() < 0.06, "{squares}");
        // People of norm 8 with two rows in each bin, and almost no noise.
        for (people, floor, is_shown) in [(49, 50, false), (99, 50, true), (99, 100, false)] {
            let floor = Floor::new(floor).unwrap();
            let drawn =
                sums("10").release_bins(&gate(), bound, &bins(2 * people), floor, &mut entropy);
            assert_eq!(drawn.unwrap().is_some(), is_shown, "{people}");
        }
        // Noise alone fills no bins.
        for _ in 0..100 {
            let drawn =
                sums("0.00001").release_bins(&gate(), bound, &bins(0), Floor::QUORUM, &mut entropy);
            assert!(drawn.unwrap().is_none());
        }
    }

    #[test]
    fn sums_have_the_noise_that_is_paid_for() {
        // σ = B/√(2·0.001) of one unit and 64.
        let (own, bound) = (sums("0.002"), AmountClass::holding(64));
        let near = |found: f64, expected: f64| (found / expected - 1.0).abs() < 1e-3;
        assert!(near(own.sigma(AmountClass(0)).unwrap(), 22.361));
        assert!(near(own.sigma(bound).unwrap(), 64.0 * 22.361));
        // 50·64 + σ·√(2·ln 10⁹).
        assert_eq!(own.least(bound).unwrap(), 12_414);
        assert!(ClippedSum::new("0.000000001".parse().unwrap(), 1).is_err());
    }

    #[test]
    fn noise_of_empty_classes_neither_raises_the_bound_nor_moves_the_sum() {
        // Ten million people have one minute each, and anybody could have 44,640.
        let sums = ClippedSum::new("0.0005".parse().unwrap(), 44_640).unwrap();
        let mut entropy = SeededEntropy::new(7);
        for _ in 0..200 {
            let bound = sums.bound(&gate(), &[10_000_000], 1.0, &mut entropy).unwrap();
            let drawn = sums.release(&gate(), bound, [4_000_000].into_iter(), &mut entropy);
            let figure = sums.figures(bound, &[(drawn.unwrap(), 4_000_000)])[0];
            assert!(bound.class.edge() <= 4 && figure.edges.is_some(), "{bound:?}");
            assert!(figure.value.abs_diff(4_000_000) < 1_000, "{figure:?}");
        }
    }

    #[test]
    fn an_interval_does_not_grow_with_what_anybody_could_have() {
        // 30,000 people have one to three visits each, and a tenth of them are in the cell.
        let mut entropy = SeededEntropy::new(7);
        for most in [48, 1_488, 44_640].repeat(20) {
            let sums = ClippedSum::new("0.0005".parse().unwrap(), most).unwrap();
            let bound = sums.bound(&gate(), &[10_000; 3], 0.1, &mut entropy).unwrap();
            let drawn =
                sums.release(&gate(), bound, [1_000, 2_000, 3_000].into_iter(), &mut entropy);
            let (_, high) = sums.figures(bound, &[(drawn.unwrap(), 3_000)])[0].edges.unwrap();
            assert!((6_000..7_500).contains(&high), "{most}: {high} {bound:?}");
        }
    }

    #[test]
    fn what_clipping_takes_of_equal_people_is_put_back() {
        // 1,500 people have 200 each in one of many cells, and so lie low in the class that ends at 256.
        let (sums, mut entropy) = (sums("0.024"), SeededEntropy::new(7));
        let of_class = |all: u64| {
            AmountClass::all().map(move |it| if it == AmountClass::holding(200) { all } else { 0 })
        };
        let people: Vec<u64> = of_class(1_500).collect();
        let bound = sums.bound(&gate(), &people, share_of_a_cell(1_000.0), &mut entropy).unwrap();
        let drawn = sums.release(&gate(), bound, of_class(300_000), &mut entropy).unwrap();
        let figure = sums.figures(bound, &[(drawn, 1_500)])[0];
        assert!(bound.class.edge() < 200, "{bound:?}");
        assert!(figure.value.abs_diff(300_000) < 15_000, "{figure:?}");
    }

    #[test]
    fn a_sum_is_near_the_truth_or_hidden_although_no_class_stands_out_of_the_noise() {
        // Equally many people have about 40, 55, 80, 110, 160 and 220 minutes; the noise of a class is 350 or 700.
        let (rho, mut entropy) = ("0.000008".parse().unwrap(), SeededEntropy::new(7));
        let mut published = 0;
        for sums in
            [ClippedSum::new(rho, 44_640).unwrap(), ClippedSum::tight(rho, 44_640, 0.02).unwrap()]
        {
            for each in [300, 700, 1_500, 3_000, 10_000].repeat(20) {
                let people =
                    AmountClass::all().map(|it| each * u64::from((48..=256).contains(&it.edge())));
                let people: Vec<u64> = people.collect();
                let amounts = || {
                    AmountClass::all()
                        .zip(&people)
                        .map(|(class, people)| people * class.edge() * 85 / 100)
                };
                let bound = sums.bound(&gate(), &people, 1.0, &mut entropy).unwrap();
                let drawn = sums.release(&gate(), bound, amounts(), &mut entropy).unwrap();
                let figure = sums.figures(bound, &[(drawn, 6 * each)])[0];
                let ratio = whole(figure.value) / whole(amounts().sum());
                published += usize::from(figure.edges.is_some());
                assert!(
                    figure.edges.is_none() || (0.5..2.0).contains(&ratio),
                    "{each}: {ratio} {bound:?}"
                );
            }
        }
        assert!(published > 80, "{published}");
    }

    #[test]
    fn where_nobody_can_have_more_nobody_is_clipped() {
        let (sums, mut entropy) =
            (ClippedSum::new("0.0005".parse().unwrap(), 1), SeededEntropy::new(7));
        let bound = sums.unwrap().bound(&gate(), &[900], 0.2, &mut entropy).unwrap();
        assert_eq!((bound.class.edge(), bound.likely, bound.most), (1, 0.0, 0.0));
    }
}
