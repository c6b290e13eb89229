//! The mechanism of one table: the thresholded discrete Gaussian, over unclipped or clipped people.
//!
//! If people are clipped, each cell uses the gate (floor, noise and threshold) of its public weight. Results are
//! rounded down to whole people and are at least the floor. The kernel proves the guarantees.
//! Source: privacy model §2, §3.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use privacy::consistency::Gate;
use privacy::{
    Budget, CellLimit, CellWeight, ClippedCount, Entropy, EntropyFailed, Floor, MechanismError,
    OpenGate, Quorum, RelativeWeight, Shown, ShownBefore, ShownClipped, WeightedGate,
    WeightedQuorum,
};

use super::Weights;

/// The mechanism of one table.
#[derive(Clone, Debug)]
pub enum Mechanism {
    /// Each kept person counts as one.
    Whole(Quorum),
    /// Each person counts with their clipped weight.
    Clipped(Clipped),
}

/// The gates of a table whose people are clipped.
#[derive(Clone, Debug)]
pub struct Clipped {
    kept: CellLimit,
    weights: Weights,
    gates: Arc<BTreeMap<CellWeight, WeightedGate>>,
    /// The gate of a full weight, which has the least noise.
    ordinary: WeightedGate,
}

/// A cell that passed its gate.
#[derive(Debug)]
pub enum Opened {
    /// Of unclipped people: their sums may be released.
    Whole(Shown),
    /// Of clipped people.
    Clipped(ShownClipped),
    /// In the answer that a plan extends.
    Before(ShownBefore),
}

impl Opened {
    /// The gate itself, for callers that accept either kind.
    #[must_use]
    pub const fn gate(&self) -> &dyn OpenGate {
        match self {
            Self::Whole(shown) => shown,
            Self::Clipped(shown) => shown,
            Self::Before(shown) => shown,
        }
    }

    /// The noisy people of the cell, rounded down to an integer.
    #[must_use]
    pub fn people(&self) -> u64 {
        match self {
            Self::Whole(shown) => shown.people(),
            Self::Clipped(shown) => shown.people(),
            Self::Before(shown) => shown.people(),
        }
    }
}

impl Mechanism {
    /// The mechanism of a table that costs `cost` and in which one person changes `limit` cells at most.
    ///
    /// # Errors
    /// [`MechanismError`] when ρ or δ is zero, or the noise too wide.
    pub fn new(
        floor: Floor,
        limit: CellLimit,
        cost: Budget,
        weights: Option<&Weights>,
    ) -> Result<Self, MechanismError> {
        let Some(weights) = weights else {
            return Quorum::new(floor, limit, cost.rho, cost.delta).map(Self::Whole);
        };
        let quorum = WeightedQuorum::new(floor, limit, weights.used_of(cost.rho), cost.delta)?;
        let full = RelativeWeight::FULL.within(weights.limit);
        let mut gates = BTreeMap::from([(full, quorum.gate(full)?)]);
        // Nearly all of a table of pairs has the full weight.
        let own: BTreeSet<RelativeWeight> =
            weights.cells.chunk_by(|a, b| a == b).map(|it| it[0]).collect();
        for &weight in &own {
            let weight = weight.within(weights.limit);
            if let std::collections::btree_map::Entry::Vacant(free) = gates.entry(weight) {
                free.insert(quorum.gate(weight)?);
            }
        }
        let heaviest = own.last().map_or(full, |it| it.within(weights.limit));
        let ordinary = gates.get(&heaviest).copied();
        let ordinary = ordinary.map_or_else(|| quorum.gate(heaviest), Ok)?;
        let (weights, gates) = (weights.clone(), Arc::new(gates));
        Ok(Self::Clipped(Clipped { kept: limit, weights, gates, ordinary }))
    }

    /// Whether its weights are still unknown, because coarse totals give them after the charge.
    #[must_use]
    pub fn awaits_weights(&self) -> bool {
        matches!(self, Self::Clipped(it) if it.weights.coarse_totals.is_some() && it.weights.cells.is_empty())
    }

    /// Whether people are clipped.
    #[must_use]
    pub const fn is_clipped(&self) -> bool {
        matches!(self, Self::Clipped(_))
    }

    /// The parameters of a cell's gate, in people.
    #[must_use]
    pub fn gate(&self, cell: u64) -> Gate {
        match self {
            Self::Whole(quorum) => quorum.into(),
            Self::Clipped(clipped) => clipped.gate(cell).into(),
        }
    }

    /// The parameters of the gate of a cell of ordinary size: no other is narrower.
    #[must_use]
    pub fn ordinary(&self) -> Gate {
        match self {
            Self::Whole(quorum) => quorum.into(),
            Self::Clipped(clipped) => (&clipped.ordinary).into(),
        }
    }

    /// The parameters of the gate with the most noise: that of the cells that take least of a person.
    #[must_use]
    pub fn widest(&self) -> Gate {
        match self {
            Self::Whole(quorum) => quorum.into(),
            Self::Clipped(clipped) => {
                let gates = clipped.gates.values().map(Gate::from);
                let wider = |one: &Gate, other: &Gate| {
                    one.variance.to_f64().total_cmp(&other.variance.to_f64())
                };
                gates.max_by(wider).unwrap_or_else(|| self.ordinary())
            }
        }
    }

    /// The most cells that one person changes.
    #[must_use]
    pub const fn limit(&self) -> CellLimit {
        match self {
            Self::Whole(quorum) => quorum.limit(),
            Self::Clipped(clipped) => clipped.kept,
        }
    }

    /// The smallest group that can be shown.
    #[must_use]
    pub const fn floor(&self) -> Floor {
        match self {
            Self::Whole(quorum) => quorum.floor(),
            Self::Clipped(clipped) => clipped.ordinary.floor(),
        }
    }

    /// Draws one cell; nothing when its gate does not open.
    ///
    /// Call once per cell and charge.
    ///
    /// # Errors
    /// [`EntropyFailed`] when there is no randomness; nothing is released in that case.
    pub fn release(
        &self,
        cell: u64,
        count: ClippedCount,
        entropy: &mut dyn Entropy,
    ) -> Result<Option<Opened>, EntropyFailed> {
        match self {
            Self::Whole(quorum) => Ok(quorum.release(count.people(), entropy)?.map(Opened::Whole)),
            Self::Clipped(clipped) => {
                Ok(clipped.gate(cell).release(count, entropy)?.map(Opened::Clipped))
            }
        }
    }

    /// How much of a person's norm a cell takes.
    #[must_use]
    pub fn weight(&self, cell: u64) -> CellWeight {
        match self {
            Self::Whole(_) => CellWeight::full(CellLimit::ONE),
            Self::Clipped(clipped) => clipped.weights.of(cell),
        }
    }

    /// The most that rounding down can remove from a number; the remainder without it may be smaller by as much.
    #[must_use]
    pub const fn cut(&self) -> u64 {
        match self {
            Self::Whole(_) => 0,
            Self::Clipped(_) => 1,
        }
    }
}

impl Clipped {
    fn gate(&self, cell: u64) -> &WeightedGate {
        self.gates.get(&self.weights.of(cell)).unwrap_or(&self.ordinary)
    }
}
