//! Sends a row's cell to that of its pair or pool, before a person's distinct cells are found. Proof: ../bounding/tally.md.

use std::sync::Arc;

use planning::plan::{Family, PrivatePlan};
use publication::dimension::Dimension;
use publication::pools::Pools;
use serde::{Deserialize, Serialize};

use crate::count::reading::blocks::shared;

/// The cells of a family with pools.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PooledCells {
    pools: Arc<Pools>,
    /// The position among all places of each one that has pools.
    near_places: Vec<usize>,
    /// If the partner is the person's home, the position of that among the plan's attributes.
    home: Option<usize>,
    cells_of_slot: u64,
}

impl PooledCells {
    /// Those of a family, if it has pools; a home that it needs is added to `attributes`.
    pub fn of(
        plan: &PrivatePlan,
        family: &Family,
        attributes: &mut Vec<Dimension>,
    ) -> Option<Self> {
        let pools = plan.pools_of(family.marginals.first()?)?;
        let positions = pools.positions();
        let near = plan.codes.list(pools.near).labels().iter();
        Some(Self {
            near_places: near
                .map(|code| positions.get(code.as_str()).copied().unwrap_or(usize::MAX))
                .collect(),
            home: pools.far.is_home().then(|| shared(attributes, pools.far)),
            cells_of_slot: plan.cells_of_slot(family),
            pools: Arc::clone(pools),
        })
    }

    /// A function from an owner and a cell of the rows to the table's cell. `positions` has each owner's position on the list
    /// of each attribute.
    pub fn mover(&self, positions: &[Vec<u64>]) -> impl FnMut(usize, u64) -> Option<u64> {
        // People go the same ways again and again, and the slot of a pair is public. So the latest are remembered.
        let mut recent = [([usize::MAX; 2], None); 256];
        move |owner, of_rows| {
            let (pair, places) =
                (usize::try_from(of_rows / self.cells_of_slot).ok()?, self.pools.places().len());
            let ends @ [near, far] = match self.home {
                Some(home) => [pair, usize::try_from(positions[home][owner]).ok()?],
                None => [pair.checked_div(places)?, pair % places],
            };
            let (known_ends, slot) = &mut recent[near.wrapping_mul(37).wrapping_add(far) % 256];
            if *known_ends != ends {
                *slot =
                    self.near_places.get(near).and_then(|near| self.pools.counted_in(*near, far));
                *known_ends = ends;
            }
            Some(u64::try_from((*slot)?).ok()? * self.cells_of_slot + of_rows % self.cells_of_slot)
        }
    }
}
