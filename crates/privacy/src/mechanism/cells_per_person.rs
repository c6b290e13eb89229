//! How many cells people have, so that L follows from what is released and not from a guess.
//!
//! Takes the exact people of each class of [`NormClass`]; draws N_Z(0, 1/2ρ) for every class, once the gate of the
//! total has opened. It releases three things: the L that errs least where clipping takes a stated share of people's
//! cells at most, the share that it takes, and the histogram in bins of many people each. An eighth of ρ is set aside
//! for [`Rescaling`].
//! Guarantee: ρ-zCDP, no further δ. Proof: cells_per_person.md. Source: privacy model §3 (quantiles), §14.

use super::clipping::{Clipping, display};
use super::quorum::Shown;
use super::rescaling::Rescaling;
use crate::clip::NormClass;
use crate::noise::{DiscreteGaussian, Entropy, EntropyFailed, Variance};
use crate::unit::{CellLimit, Floor, OutOfRange, Rho};

/// The measurement of one family.
///
/// Nothing is measured, and so no L follows and nothing is put back, before a gate has shown everybody:
///
/// ```compile_fail,E0451
/// let nobody_showed_them = privacy::Shown { people: 49 };
/// ```
#[derive(Clone, Copy, Debug)]
pub struct CellsPerPerson {
    kept: CellLimit,
    noise: DiscreteGaussian,
    /// What is set aside for rescaling.
    aside: Rho,
}

/// How the cells of people are spread: no way to the number of a class.
#[derive(Clone)]
pub struct Spread {
    kept: CellLimit,
    aside: Rho,
    /// Noisy people of each class, as they were drawn.
    drawn: Vec<f64>,
    /// Noisy people of each class; nobody where noise alone may be what is seen.
    people: Vec<f64>,
    sigma: f64,
    /// Cells of the heaviest class that is sure to have people.
    sure: f64,
}

/// A bin of the published histogram.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct HistogramBin {
    /// The fewest cells that a person in it has; the bin ends where the next begins.
    pub from: u32,
    /// Its share of all people who have a cell, 0 to 1.
    pub share: f64,
    /// Half of the 95 % interval of that share.
    pub half_width: f64,
}

/// One part of ρ in eight pays for rescaling.
const RESCALED: u64 = 8;

/// ln(300/β) for β = 10⁻⁹, rounded up: 24 classes can be joined to 300 different bins.
const LN_BINS_BY_BETA: f64 = 26.43;

/// A class of fewer people than 3.5 standard deviations may be noise alone: one in 4,300 is.
const SEEN: f64 = 3.5;

/// A class of more people than 5 standard deviations is taken to be real: noise alone reaches that once in 3.5 million draws.
const SURE: f64 = 5.0;

/// The normal quantile of a two-sided 95 % interval.
pub(super) const Z95: f64 = 1.959_964;

impl CellsPerPerson {
    /// The measurement of a family that keeps at most K = `kept` cells a person, for `rho`.
    ///
    /// # Errors
    /// [`OutOfRange`] when ρ is zero.
    pub fn new(kept: CellLimit, rho: Rho) -> Result<Self, OutOfRange> {
        let aside = Rho::from_nano(rho.nano() / RESCALED)?;
        let own = Rho::from_nano(rho.nano() - aside.nano())?;
        let noise = DiscreteGaussian::new(Variance::of_people(CellLimit::ONE, own)?);
        Ok(Self { kept, noise, aside })
    }

    /// Draws every class, given the shown total; `people` holds the people of each class, the lightest first.
    ///
    /// # Errors
    /// [`EntropyFailed`] when there is no randomness; nothing is released then.
    pub fn release(
        &self,
        _total: &Shown,
        people: &[u32],
        entropy: &mut dyn Entropy,
    ) -> Result<Spread, EntropyFailed> {
        let mut noisy = Vec::new();
        for class in NormClass::all(self.kept) {
            let exact = people.get(class.index()).copied().map_or(0, i64::from);
            let noise = self.noise.sample_for(exact.into(), entropy)?;
            noisy.push(display(exact.saturating_add(noise)));
        }
        Ok(self.spread(noisy))
    }

    /// Tells the classes that have people from those that may be noise alone.
    fn spread(&self, drawn: Vec<f64>) -> Spread {
        let Self { kept, aside, .. } = *self;
        let sigma = self.noise.variance().to_f64().sqrt();
        let mut spread = Spread { kept, aside, people: drawn.clone(), drawn, sigma, sure: 1.0 };
        let sure = spread.classes().filter(|(_, people)| *people >= SURE * sigma).last();
        spread.sure = sure.map_or(1.0, |(class, _)| cells_of(class));
        let seen = spread.classes().map(|(class, drawn)| {
            if spread.stands_out(class) && !spread.is_stray(class) { drawn } else { 0.0 }
        });
        spread.people = seen.collect();
        spread
    }
}

impl Spread {
    /// The L among the edges of classes that errs least in the cell that somebody is in, of those at which clipping takes at
    /// most the share `most` of people's cells.
    ///
    /// `sigma` is the noise of a cell at L = 1, in people; `cells` are those that people's cells spread over. Cells are taken
    /// to be as unlike as by Zipf's law: most people are in large ones, where noise is little and what clipping takes is not.
    #[must_use]
    pub fn limit(&self, most: f64, sigma: f64, cells: f64) -> CellLimit {
        let all: f64 = self.classes().map(|it| cells_of(it.0) * it.1).sum();
        let cell = all * share_of_a_cell(cells);
        let error = |limit: CellLimit, taken: f64| {
            Z95 * sigma * f64::from(limit.cells()).sqrt() + taken * cell
        };
        let edges = self.classes().map(|it| it.0.edge());
        let allowed = edges.map(|it| (it, self.clipping(it).value)).filter(|it| it.1 <= most);
        let least =
            allowed.min_by(|one, other| error(one.0, one.1).total_cmp(&error(other.0, other.1)));
        least.map_or(CellLimit::ONE, |it| it.0)
    }

    /// The smallest L among the edges of classes at which clipping takes at most the share `most` of people's cells.
    #[must_use]
    pub fn least_limit(&self, most: f64) -> CellLimit {
        let mut edges = self.classes().map(|it| it.0.edge());
        edges.find(|it| self.clipping(*it).value <= most).unwrap_or(self.kept)
    }

    /// What clipping takes of people's cells where L = `limit`; a person of a class is taken to have its edge.
    #[must_use]
    pub fn clipping(&self, limit: CellLimit) -> Clipping {
        let parts = || {
            self.classes().map(|(class, people)| {
                let lost = 1.0 - f64::from(class.scale(limit).units()) / f64::from(1 << 20);
                (cells_of(class), lost, people)
            })
        };
        let hidden = || NormClass::all(self.kept).map(|class| self.may_hide(class) / (SEEN - 1.0));
        let unseen = parts().zip(hidden()).map(|(it, more)| (it.1 * more).powi(2)).sum::<f64>();
        let unseen = (SEEN - 1.0) * self.sigma * unseen.sqrt();
        let all: f64 = parts().map(|(cells, _, people)| cells * people).sum();
        if all <= 0.0 {
            return Clipping { value: 0.0, low: 0.0, high: 1.0, people: unseen };
        }
        let value = parts().map(|(cells, lost, people)| cells * lost * people).sum::<f64>() / all;
        // To first order; a class that was not seen may hold people too.
        let spread = parts().zip(hidden());
        let spread = spread.map(|((cells, lost, _), more)| (cells * (lost - value) * more).powi(2));
        let spread = spread.sum::<f64>();
        let half = Z95 * self.sigma * spread.sqrt() / all;
        Clipping {
            value,
            low: (value - half).max(0.0),
            high: (value + half).min(1.0),
            people: unseen,
        }
    }

    /// The measurement of what clipping at L = `limit` removes from each of so many `tables`; `None` when it removes nothing
    /// from any class that was seen.
    #[must_use]
    pub fn rescaling(&self, limit: CellLimit, tables: usize) -> Option<Rescaling> {
        let (heaviest, _) = self.classes().filter(|it| it.1 > 0.0).last()?;
        let rho = self.aside.nano().checked_div(u64::try_from(tables).ok()?)?;
        Rescaling::new((limit, heaviest), self.clipping(limit), Rho::from_nano(rho).ok()?)
    }

    /// The histogram as it is published: neighbouring classes are joined until each bin has many people.
    ///
    /// Guarantee: a bin of fewer than `floor` people is published with probability 10⁻⁹ at most. Empty when there are not two bins.
    #[must_use]
    pub fn histogram(&self, floor: Floor) -> Vec<HistogramBin> {
        let count = |of: &[f64]| of.iter().map(|_| 1.0).sum::<f64>();
        let is_of_many = |of: &[f64]| {
            let margin = self.sigma * (2.0 * count(of) * LN_BINS_BY_BETA).sqrt();
            of.iter().sum::<f64>() >= f64::from(floor.people()) + margin
        };
        let mut starts = vec![0];
        for end in 1..self.drawn.len() {
            let (before, rest) = self.drawn.split_at(end);
            if is_of_many(&before[starts[starts.len() - 1]..]) && is_of_many(rest) {
                starts.push(end);
            }
        }
        let (all, classes) = (self.drawn.iter().sum::<f64>(), count(&self.drawn));
        let ends = starts.iter().skip(1).copied().chain([self.drawn.len()]);
        let bins = starts.iter().zip(ends).map(|(&start, end)| {
            let own = &self.drawn[start..end];
            let share = own.iter().sum::<f64>() / all;
            let squares =
                count(own) * (1.0 - share).powi(2) + (classes - count(own)) * share.powi(2);
            let before = NormClass::all(self.kept).take(start).last();
            let from = before.map_or(1, |it| it.edge().cells() + 1);
            HistogramBin { from, share, half_width: Z95 * self.sigma * squares.sqrt() / all }
        });
        bins.filter(|_| starts.len() > 1).collect()
    }

    /// From how many standard deviations on a class is taken to have people.
    ///
    /// A spurious class would make L, and with it all noise, as large as that class's number of cells. So the more
    /// cells a class has compared with the sure classes, the smaller the accepted probability that it is noise:
    /// e^(−t²/2) falls as they grow.
    fn seen_from(&self, class: NormClass) -> f64 {
        let larger = (cells_of(class) / self.sure).max(1.0);
        2.0_f64.mul_add(larger.ln(), SEEN * SEEN).sqrt()
    }

    fn stands_out(&self, class: NormClass) -> bool {
        self.drawn[class.index()] >= self.seen_from(class) * self.sigma
    }

    /// Whether a class stands out all alone above the sure ones, and is not sure itself.
    ///
    /// A month draws some hundred empty classes, so now and then one reaches 4σ. If people have up to 24 cells, such a
    /// draw at 96 would double the noise of a table, and could hide all of it. Real people spread over neighbouring classes.
    fn is_stray(&self, class: NormClass) -> bool {
        let is_next = |other: &NormClass| other.index().abs_diff(class.index()) == 1;
        self.stands_out(class)
            && cells_of(class) > self.sure
            && self.drawn.iter().any(|people| *people >= SURE * self.sigma)
            && !NormClass::all(self.kept).filter(is_next).any(|other| self.stands_out(other))
    }

    /// The people whom intervals allow for in a class that is taken for empty, in standard deviations.
    fn may_hide(&self, class: NormClass) -> f64 {
        if self.is_stray(class) {
            self.drawn[class.index()] / self.sigma + 1.0
        } else {
            // One standard deviation less than what is seen is mostly not seen.
            self.seen_from(class) - 1.0
        }
    }

    fn classes(&self) -> impl Iterator<Item = (NormClass, f64)> + '_ {
        NormClass::all(self.kept).zip(self.people.iter().copied())
    }
}

/// The most cells that somebody of a class has.
fn cells_of(class: NormClass) -> f64 {
    class.edge().cells().into()
}

/// The share that a cell has of all, on average over whoever is in one, where C = `cells` are as unlike as by Zipf's law:
/// Σk⁻² / (Σk⁻¹)² over k = 1 to C, nearly.
pub(super) fn share_of_a_cell(cells: f64) -> f64 {
    const SQUARES: f64 = std::f64::consts::PI * std::f64::consts::PI / 6.0;
    let harmonic = cells.max(1.0).ln() + std::f64::consts::EULER_GAMMA;
    (SQUARES / (harmonic * harmonic)).min(1.0)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::consistency::Interval;
    use crate::mechanism::Quorum;
    use crate::noise::SeededEntropy;
    use crate::unit::Floor;

    fn spread(people: &[(u32, u32)], rho: &str) -> Spread {
        let (one, delta) = (CellLimit::ONE, "1e-12".parse().unwrap());
        let quorum = Quorum::new(Floor::QUORUM, one, "1".parse().unwrap(), delta).unwrap();
        let mut entropy = SeededEntropy::new(8412);
        let total = quorum.release(1_000_000, &mut entropy).unwrap().unwrap();
        let kept = CellLimit::new(512).unwrap();
        let mut classes = vec![0; NormClass::all(kept).len()];
        for (cells, people) in people {
            classes[NormClass::of(u64::from(*cells) << 24).index()] += people;
        }
        let measured = CellsPerPerson::new(kept, rho.parse().unwrap()).unwrap();
        measured.release(&total, &classes, &mut entropy).unwrap()
    }

    #[test]
    fn the_limit_is_the_least_that_takes_no_more_than_is_allowed() {
        let ordinary = spread(&[(6, 50_000), (12, 80_000), (24, 20_000), (32, 600)], "0.0001");
        let limit = |most: f64, sigma: f64| ordinary.limit(most, sigma, 200.0).cells();
        assert_eq!((limit(0.005, 140.0), limit(0.25, 14_000.0)), (24, 8));
        // Where noise is little, next to nothing is taken.
        assert_eq!(limit(0.005, 14.0), 32);
        assert!(ordinary.clipping(CellLimit::new(24).unwrap()).value < 0.005);
        // One in a hundred has 430 cells, and more than an eighth of all.
        let heavy = spread(&[(30, 198_000), (430, 2_000)], "0.0001");
        let limit = heavy.limit(0.005, 14.0, 500.0).cells();
        assert!(limit >= 384, "{limit}");
        let clipped = heavy.clipping(CellLimit::new(32).unwrap());
        assert!((0.08..0.14).contains(&clipped.value), "{clipped:?}");
    }

    #[test]
    fn intervals_hold_what_people_lose_who_are_too_few_to_be_seen() {
        // σ = 50 people a class; 150 people have 64 cells and are all in one with 2,000 others.
        let few = spread(&[(8, 60_000), (64, 150)], "0.0002");
        let limit = few.limit(0.005, 14.0, 200.0);
        let taken = few.clipping(limit);
        assert_eq!((limit.cells(), taken.value.abs() < 1e-9), (8, true));
        let counted = 2_000 + 53; // √(8/64) of each
        let alone = Interval { low: counted - 30, high: counted + 30 };
        let (printed, interval) = taken.stretch().sum(counted, 15.3, 0, 1);
        // All 5 % that may miss are at the lower end: 1.645σ.
        assert_eq!((printed, interval.low), (counted, counted - 25));
        assert!(!alone.contains(2_150) && interval.contains(2_150), "{interval:?}");
        // A large cell lacks no more people than a small one: there are no more of them.
        let most = taken.stretch().sum(1_000_000, 1.0, 0, 1).1.high - 1_000_000;
        assert!((100..500).contains(&most), "{most}");
    }

    #[test]
    fn every_class_has_the_noise_that_is_paid_for() {
        // σ = 1/√(2·0.0002·7/8) = 53.5 people, whatever is there.
        let (one, delta) = (CellLimit::ONE, "1e-12".parse().unwrap());
        let quorum = Quorum::new(Floor::QUORUM, one, "1".parse().unwrap(), delta).unwrap();
        let mut entropy = SeededEntropy::new(3);
        let total = quorum.release(100_000, &mut entropy).unwrap().unwrap();
        let measured = CellsPerPerson::new(one, "0.0002".parse().unwrap()).unwrap();
        let errors = (0..2_000).map(|_| {
            let drawn = measured.release(&total, &[100_000], &mut entropy).unwrap();
            drawn.people[0] - 100_000.0
        });
        let sigma = (errors.map(|it| it * it).sum::<f64>() / 2_000.0).sqrt();
        assert!((sigma - 53.5).abs() < 2.5, "{sigma}");
    }

    #[test]
    fn the_histogram_has_no_bin_of_few_people() {
        let people = [(1, 30), (6, 50_000), (12, 80_000), (24, 20_000), (300, 49)];
        let bins = spread(&people, "0.0001").histogram(Floor::QUORUM);
        assert_eq!(bins.iter().map(|it| it.from).collect::<Vec<_>>(), [1, 7, 13]);
        for (bin, truth) in bins.iter().zip([50_030.0, 80_000.0, 20_049.0]) {
            let off = (bin.share - truth / 150_079.0).abs();
            assert!(off < 1.5 * bin.half_width && bin.half_width < 0.005, "{bin:?}");
        }
        // Without noise, 49 people still have no bin, and 60 have one.
        let exact = |few| spread(&[(2, 9_000), (24, few)], "100").histogram(Floor::QUORUM).len();
        assert_eq!((exact(49), exact(60)), (0, 2));
    }

    #[test]
    fn classes_without_people_are_not_taken_for_some() {
        for limit in [spread(&[(3, 100_000)], "0.0001"), spread(&[(3, 100_000)], "0.1")] {
            assert_eq!(limit.limit(0.005, 14.0, 500.0).cells(), 3);
        }
        let nobody = spread(&[], "0.0001");
        assert_eq!(nobody.limit(0.005, 14.0, 500.0), CellLimit::ONE);
        assert!(nobody.clipping(CellLimit::ONE).high >= 1.0, "nothing is known then");
    }

    #[test]
    fn a_stray_class_widens_the_allowance_and_leaves_the_limit() {
        let kept = CellLimit::new(1_024).unwrap();
        // σ = 53.5 people.
        let measured = CellsPerPerson::new(kept, "0.0002".parse().unwrap()).unwrap();
        let with = |heavy: &[(u64, f64)]| {
            let mut drawn = vec![0.0; NormClass::all(kept).len()];
            for (cells, people) in [(12, 9_000.0), (24, 3_000.0)].iter().chain(heavy) {
                drawn[NormClass::of(cells << 24).index()] = *people;
            }
            let spread = measured.spread(drawn);
            let limit = spread.least_limit(0.005);
            (limit.cells(), spread.clipping(limit).people)
        };
        let ((_, usual), (limit, allowed)) = (with(&[]), with(&[(96, 250.0)]));
        assert!(limit == 24 && allowed > usual + 10.0, "{limit} {usual} {allowed}");
        assert_eq!(with(&[(96, 280.0)]).0, 96, "it is sure");
        assert_eq!(with(&[(64, 250.0), (96, 250.0)]).0, 96, "it has a neighbour");
        assert_eq!(with(&[(32, 250.0)]).0, 32, "it adjoins the others");
    }

    #[test]
    fn noise_alone_seldom_makes_the_noise_of_everything_larger() {
        let (one, delta) = (CellLimit::ONE, "1e-12".parse().unwrap());
        let quorum = Quorum::new(Floor::QUORUM, one, "1".parse().unwrap(), delta).unwrap();
        let mut entropy = SeededEntropy::new(5);
        let total = quorum.release(9_000, &mut entropy).unwrap().unwrap();
        let kept = CellLimit::new(1_024).unwrap();
        let measured = CellsPerPerson::new(kept, "0.00005".parse().unwrap()).unwrap();
        // Everybody has one cell: L should be 1, and variance grows as L does.
        let limits = (0..20_000).map(|_| {
            let drawn = measured.release(&total, &[9_000], &mut entropy).unwrap();
            drawn.limit(0.005, 34.0, 500.0).cells()
        });
        // An L of 100 or more is expected in one run of ten; with one threshold for all classes there would be 30.
        let (large, usual): (Vec<u32>, Vec<u32>) = limits.partition(|it| *it >= 100);
        let variance = f64::from(usual.iter().sum::<u32>()) / 20_000.0;
        assert!(variance < 1.01 && large.len() <= 2, "{variance} {large:?}");
    }
}
