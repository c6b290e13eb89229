//! What attacks are played with: people from a seed, noise from the kernel.
//!
//! A protected release of a mechanism game is every count plus a draw of the kernel's discrete Gaussian, without the gate
//! that hides cells: theory is tight there, and a small world would hide everything else.

use std::path::Path;

use fastrand::Rng;
use privacy::{
    CellLimit, ClippedVector, DiscreteGaussian, Entropy, Floor, OutOfRange, Quorum, Rho, Variance,
};
use support::float;

use crate::engine::{Engine, Sheet, Source};
pub use crate::error::LabError;
use crate::guarantee::Guarantee;
use crate::number::rho;

/// The laboratory as attacks see it.
pub struct Lab<'entropy> {
    seed: u64,
    quick: bool,
    entropy: &'entropy mut dyn Entropy,
    engine: Option<&'entropy Engine>,
    /// The program that plays engine games; without one, only mechanism games are played.
    pub(crate) program: Option<&'entropy Path>,
    /// How many times the stated ρ releases spend: 1 unless a fault is planted.
    pub(crate) overspent: u64,
    /// The games that the policy does not allow, a sentence each.
    pub(crate) left_out: Vec<String>,
}

/// The noise of one table: what one person changes in it, and what it costs.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Noise {
    limit: CellLimit,
    rho: Rho,
}

impl Noise {
    /// Noise of a table in which a person has `cells` cells at most, at this ρ.
    pub fn new(cells: u32, rho: &str) -> Result<Self, OutOfRange> {
        Ok(Self { limit: CellLimit::new(cells)?, rho: rho.parse()? })
    }

    /// What theory allows where the two worlds of a game differ by one in `changed` counts: μ = √changed / σ.
    pub fn guarantee(self, changed: u32) -> Guarantee {
        Guarantee::Gaussian { mu: (f64::from(changed)).sqrt() / self.sigma() }
    }

    /// In how many cells a person is at most.
    pub const fn cells(self) -> u32 {
        self.limit.cells()
    }

    /// σ², exactly.
    pub fn variance(self) -> Result<Variance, OutOfRange> {
        Variance::of_people(self.limit, self.rho)
    }

    /// σ in people.
    pub fn sigma(self) -> f64 {
        (f64::from(self.limit.cells()) / (2.0 * rho(self.rho))).sqrt()
    }
}

impl<'entropy> Lab<'entropy> {
    /// A laboratory whose people follow from `seed`; `quick` plays fewer rounds.
    #[must_use]
    pub fn new(seed: u64, quick: bool, entropy: &'entropy mut dyn Entropy) -> Self {
        Self {
            seed,
            quick,
            entropy,
            engine: None,
            program: None,
            overspent: 1,
            left_out: Vec::new(),
        }
    }

    /// The same with a program to attack.
    #[must_use]
    pub fn with_engine(self, engine: Option<&'entropy Engine>) -> Self {
        Self { engine, ..self }
    }

    /// The program to attack.
    pub(crate) fn engine(&self) -> Result<&'entropy Engine, LabError> {
        self.engine.ok_or_else(|| LabError::Engine("no program was given".to_owned()))
    }

    /// Notes that a game is not played, and why.
    pub(crate) fn leave_out(&mut self, game: &str, why: &str) {
        self.left_out.push(format!("Not played against the program: {game}, because {why}."));
    }

    /// The first answer to a question under the policy; without one, `game` is noted as not played.
    pub(crate) fn answer(&mut self, game: &str) -> Result<Option<&'entropy Sheet>, LabError> {
        let found = self.engine()?.first(&Source::Question);
        if found.is_none() {
            self.leave_out(game, "no question can be attacked under this policy");
        }
        Ok(found)
    }

    /// Chance for the world of one attack: the same whatever else is played.
    pub(crate) fn rng(&self, attack: &str) -> Rng {
        let mix = |mut rng: Rng, byte| Rng::with_seed(rng.u64(..) ^ u64::from(byte));
        attack.bytes().fold(Rng::with_seed(self.seed), mix)
    }

    /// How many rounds to play: `all`, or `few` for a quick look.
    pub(crate) fn rounds(&self, all: usize, few: usize) -> usize {
        if self.quick { few } else { all }
    }

    /// Whether games that need many rounds are left out.
    pub(crate) const fn is_quick(&self) -> bool {
        self.quick
    }

    /// What an attack's lower limit must reach without protection: `all`, or `few` where fewer rounds widen the limits.
    pub(crate) fn at_least(&self, all: f64, few: f64) -> f64 {
        if self.quick { few } else { all }
    }

    /// Each count with noise of its own.
    pub(crate) fn noisy(&mut self, noise: Noise, counts: &[u32]) -> Result<Vec<f64>, LabError> {
        let noise = DiscreteGaussian::new(self.spent(noise)?.variance()?);
        let draw = |count: &u32| Ok(f64::from(*count) + float(noise.sample(self.entropy)?));
        counts.iter().map(draw).collect()
    }

    /// A sum of vectors with the noise that a price buys for vectors of a norm.
    pub(crate) fn noisy_sum(
        &mut self,
        sum: &[i32],
        (norm, rho): (u32, Rho),
    ) -> Result<Vec<f64>, LabError> {
        let mechanism = ClippedVector::new(norm, self.really_spent(rho)?)?;
        let sum: Vec<i64> = sum.iter().copied().map(i64::from).collect();
        Ok(mechanism.release(&sum, self.entropy)?.into_iter().map(float).collect())
    }

    /// Each count as the kernel's gate lets it pass, at δ = 10⁻¹², or not.
    pub(crate) fn shown(
        &mut self,
        noise: Noise,
        counts: &[u32],
    ) -> Result<Vec<Option<u64>>, LabError> {
        let Noise { limit, rho } = self.spent(noise)?;
        let gate = Quorum::new(Floor::QUORUM, limit, rho, "1e-12".parse()?)?;
        let draw = |count: &u32| {
            Ok(gate.release(u64::from(*count), self.entropy)?.map(|shown| shown.people()))
        };
        counts.iter().map(draw).collect()
    }

    fn spent(&self, noise: Noise) -> Result<Noise, OutOfRange> {
        Ok(Noise { rho: self.really_spent(noise.rho)?, ..noise })
    }

    fn really_spent(&self, stated: Rho) -> Result<Rho, OutOfRange> {
        Rho::from_nano(stated.nano().saturating_mul(self.overspent).min(Rho::MAX.nano()))
    }
}
