//! Classes of people by the norm of their cells, so that people can be counted before L is known.
//!
//! (1) Cells have weights relative to each other, 1 at most: N = Σα² over a person's kept cells, where a full cell
//! takes 2^24. (2) The person is of the first class whose edge E has N ≤ E·2^24. (3) Once L is known, a cell's weight
//! is ⌊√⌊α²/L⌋⌋, and everybody of a class adds the same φ = min(2^20, ⌊√⌊2^40·L/E⌋⌋).
//! Guarantee: Σ(a·f)² ≤ 1 for everybody and every L, identically. Integers only. Proof: ../clip.md.
//! Source: privacy model §2 (weighted L2 clipping), §14.

use std::num::NonZeroU64;

use num_integer::Roots;

use super::{CellWeight, LATTICE_BITS, Scale, WEIGHT_BITS};
use crate::unit::{CellLimit, OutOfRange};

/// The edges of the classes, in full cells: each is a third or a half above the one before.
const EDGES: [u32; 24] = [
    1, 2, 3, 4, 6, 8, 12, 16, 24, 32, 48, 64, 96, 128, 192, 256, 384, 512, 768, 1024, 1536, 2048,
    3072, 4096,
];

/// People whose kept cells take about as much of a norm.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct NormClass(usize);

impl NormClass {
    /// The classes of people who have at most `kept` cells, the lightest first.
    pub fn all(kept: CellLimit) -> impl ExactSizeIterator<Item = Self> {
        let classes = Self::holding(kept.cells()).0 + 1;
        (0..classes).map(Self)
    }

    /// The class of a person whose kept cells have the squares of weights `norm` = Σα² in all.
    #[must_use]
    #[inline]
    pub fn of(norm: u64) -> Self {
        Self::holding(u32::try_from(norm.div_ceil(1 << (2 * WEIGHT_BITS))).unwrap_or(u32::MAX))
    }

    #[inline]
    fn holding(cells: u32) -> Self {
        Self(EDGES.partition_point(|it| *it < cells).min(EDGES.len() - 1))
    }

    /// Its place among all classes, from 0.
    #[must_use]
    pub const fn index(self) -> usize {
        self.0
    }

    /// E: the most that a person of the class takes, in full cells.
    #[must_use]
    pub fn edge(self) -> CellLimit {
        CellLimit::new(EDGES[self.0]).unwrap_or(CellLimit::ONE)
    }

    /// φ of everybody in the class where L = `limit` full cells fill a norm.
    #[must_use]
    pub fn scale(self, limit: CellLimit) -> Scale {
        let whole = 1_u64 << LATTICE_BITS;
        let square =
            (u64::from(limit.cells()) << (2 * LATTICE_BITS)) / u64::from(self.edge().cells());
        Scale(u32::try_from(square.sqrt().min(whole)).unwrap_or_default())
    }
}

/// The weight of a cell relative to a full one: α/2^12, from 1/64 to 1. A public constant of the plan.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RelativeWeight(u16);

impl RelativeWeight {
    /// The weight of an ordinary cell.
    pub const FULL: Self = Self(1 << WEIGHT_BITS);

    /// The least weight: its part of a norm that 4096 full cells fill is still a whole number.
    const LEAST: u16 = 64;

    /// The weight α/2^12.
    ///
    /// # Errors
    /// [`OutOfRange`] below 64 or above 4096.
    pub fn new(alpha: u16) -> Result<Self, OutOfRange> {
        if (Self::LEAST..=Self::FULL.0).contains(&alpha) {
            return Ok(Self(alpha));
        }
        Err(OutOfRange {
            unit: "relative cell weight",
            found: alpha.to_string(),
            allowed: "64 to 4096",
        })
    }

    /// A lighter weight for a cell of many people, as [`CellWeight::of_prior`] has it.
    #[must_use]
    pub fn of_prior(people: u64, ordinary: NonZeroU64) -> Self {
        let alpha = CellWeight::of_prior(CellLimit::ONE, people, ordinary).alpha();
        Self(alpha.max(Self::LEAST))
    }

    /// α.
    #[must_use]
    pub const fn alpha(self) -> u16 {
        self.0
    }

    /// α²: what the cell adds to the norm of a person.
    #[must_use]
    #[inline]
    pub fn square(self) -> u64 {
        u64::from(self.0) * u64::from(self.0)
    }

    /// The weight of the cell where L = `limit` full cells fill a norm: ⌊√⌊α²/L⌋⌋, 1 at least as α is 64 or more.
    #[must_use]
    pub fn within(self, limit: CellLimit) -> CellWeight {
        let alpha = (self.square() / u64::from(limit.cells())).sqrt();
        CellWeight(
            u16::try_from(alpha)
                .ok()
                .and_then(|it| it.try_into().ok())
                .unwrap_or(std::num::NonZeroU16::MIN),
        )
    }
}
