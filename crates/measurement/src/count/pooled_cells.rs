//! Sends a row's cell to that of its pair or pool, before a person's distinct cells are found. Proof: tally.md.

use std::sync::Arc;

use planning::plan::{Family, PrivatePlan};
use publication::dimension::Dimension;
use publication::pools::Pools;
use serde::{Deserialize, Serialize};

use super::blocks::shared;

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

    /// The table's cell for a cell of its rows; `attribute` gives the person's position on the list of an attribute.
    #[inline]
    pub fn cell(&self, of_rows: u64, attribute: impl Fn(usize) -> u64) -> Option<u64> {
        let (pair, places) =
            (usize::try_from(of_rows / self.cells_of_slot).ok()?, self.pools.places().len());
        let (near, far) = match self.home {
            Some(home) => (pair, usize::try_from(attribute(home)).ok()?),
            None => (pair.checked_div(places)?, pair % places),
        };
        let slot = self.pools.counted_in(*self.near_places.get(near)?, far)?;
        Some(u64::try_from(slot).ok()? * self.cells_of_slot + of_rows % self.cells_of_slot)
    }
}
