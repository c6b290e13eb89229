//! Terms: map the values of a person or row to a cell, one dimension at a time.
//!
//! Each dimension has a public code list that gives the position of every stored value; an unlisted value is in no
//! cell. A filter is a term that does not change the cell and accepts only the requested bins.
//! Proof: ../bounding/tally.md.

use std::collections::BTreeMap;

use error::Code;
use publication::Filter;
use publication::dimension::{Dimension, NOWHERE};
use serde::{Deserialize, Serialize};

use error::{Error, Result};
use planning::plan::PrivatePlan;

/// One dimension: the positions of its stored values, and its stride.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Term {
    dimension: Dimension,
    positions: Vec<u32>,
    stride: u64,
}

impl Term {
    /// The terms of cells by these dimensions, the slowest first, and how many cells there are.
    ///
    /// # Errors
    /// [`Error`] `P05` for more cells than can be numbered.
    pub fn by(plan: &PrivatePlan, dimensions: &[Dimension]) -> Result<(Vec<Self>, u64)> {
        let mut width = 1_u64;
        let mut terms = Vec::with_capacity(dimensions.len());
        for &dimension in dimensions.iter().rev() {
            let list = plan.codes.list(dimension);
            terms.push(Self { dimension, positions: list.positions().to_vec(), stride: width });
            let values = u64::try_from(list.labels().len()).ok();
            width = values.and_then(|it| width.checked_mul(it)).ok_or_else(|| {
                Error::policy(Code::P05, "a marginal has more cells than can be numbered")
            })?;
        }
        Ok((terms, width))
    }

    /// A term that accepts every value on a dimension's list, without changing the cell.
    #[must_use]
    pub fn listed(plan: &PrivatePlan, dimension: Dimension) -> Self {
        let positions = plan.codes.list(dimension).positions().to_vec();
        Self { dimension, positions, stride: 0 }
    }

    /// A term that accepts the bins of a filter, without changing the cell.
    ///
    /// # Errors
    /// [`Error`] `P03` for a bin that is not on the list.
    pub fn confined(plan: &PrivatePlan, filter: &Filter) -> Result<Self> {
        let list = plan.codes.list(filter.dimension);
        let known: BTreeMap<&str, usize> =
            list.labels().iter().enumerate().map(|(at, it)| (it.as_str(), at)).collect();
        let mut wanted = vec![false; list.labels().len()];
        for bin in plan.labels_of(filter) {
            let at = known.get(bin.as_str()).and_then(|at| wanted.get_mut(*at));
            *at.ok_or_else(|| {
                let name = filter.dimension;
                Error::policy(Code::P03, format!("`{bin}` is not a value of {name}"))
                    .allowed(format!("values of the public list of {name}"))
            })? = true;
        }
        let inside = |at: &u32| {
            let at = usize::try_from(*at).unwrap_or(usize::MAX);
            wanted.get(at).copied().unwrap_or(false)
        };
        let positions = list.positions().iter();
        let positions = positions.map(|at| if inside(at) { *at } else { NOWHERE }).collect();
        Ok(Self { dimension: filter.dimension, positions, stride: 0 })
    }

    /// The dimension.
    pub const fn dimension(&self) -> Dimension {
        self.dimension
    }

    /// How many cells lie between two of its positions.
    pub const fn stride(&self) -> u64 {
        self.stride
    }

    /// The position of a stored value; `None` when it is not listed.
    #[inline]
    pub fn position(&self, value: usize) -> Option<u64> {
        self.positions.get(value).filter(|&&it| it != NOWHERE).map(|it| u64::from(*it))
    }

    /// The cell for these stored values; `None` when one of them is not listed.
    #[inline]
    pub fn cell(terms: &[Self], stored: impl Fn(Dimension) -> usize) -> Option<u64> {
        let add = |cell, it: &Self| Some(cell + it.position(stored(it.dimension))? * it.stride);
        terms.iter().try_fold(0, add)
    }
}
