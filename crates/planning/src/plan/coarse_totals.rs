//! Coarse totals: what a first release measures beforehand, to weigh its cells as an earlier release would.
//!
//! (1) Each person is counted in the district of one of their cells, which gives each district's share. (2) Each is
//! counted at every hour and kind of day at which they were seen. (3) A cell is expected to have the people of its hour
//! times the share of its district. The plan's cost includes the totals. No file contains them, but the widths of
//! intervals show the weights.
//! Proof: ../../../measurement/src/release.md. Source: privacy model §14.

use std::collections::BTreeMap;
use std::sync::Arc;

use privacy::{Budget, CellLimit, Delta, RelativeWeight, Rho};
use publication::dimension::Dimension;

use super::{Family, Marginal, PrivatePlan, Weights};

/// The rows of a table that coarse totals can weigh: a place, then the dimensions of time.
pub const ROWS: [Dimension; 3] = [Dimension::PresentIn, Dimension::Hour, Dimension::DayType];

/// Noisy people, 0 where a total is hidden.
pub struct CoarseTotals {
    /// By district; each person is in one.
    pub places: Vec<u64>,
    /// By hour and kind of day.
    pub times: Vec<u64>,
}

impl CoarseTotals {
    /// The weight of each cell of a table that has `groups` cells of people for each row cell.
    fn weights(&self, groups: u64) -> Arc<[RelativeWeight]> {
        // The sum lacks the people of hidden districts; the busiest hour may know more of them.
        let all = self.times.iter().copied().fold(self.places.iter().sum(), u64::max);
        let all = all.saturating_mul(groups).max(1);
        let (mut known, mut weights) = (BTreeMap::new(), Vec::new());
        for place in &self.places {
            for time in &self.times {
                let people = place.saturating_mul(*time) / all;
                let weight = *known.entry(people).or_insert_with(|| Weights::of_people(people));
                weights.extend((0..groups).map(|_| weight));
            }
        }
        weights.into()
    }
}

impl PrivatePlan {
    /// The plan that counts the coarse totals, districts first; `None` when no table is weighed by them.
    #[must_use]
    pub fn coarse_totals(&self) -> Option<Self> {
        let costs = self.families.iter().filter_map(Family::coarse_totals);
        let cost = costs.reduce(Budget::saturating_add)?;
        let family = |name: &str, rows: &[Dimension], limit| Family {
            rows: rows.to_vec(),
            limit,
            quality: None,
            marginals: vec![Marginal {
                name: name.to_owned(),
                rows: true,
                by: Vec::new(),
                weights: None,
                rho: Rho::from_nano(cost.rho.nano() / 2).unwrap_or_default(),
                delta: Delta::from_atto(cost.delta.atto() / 2).unwrap_or_default(),
                sums: Vec::new(),
                quantiles: None,
            }],
            remainders: Vec::new(),
        };
        let times = CellLimit::new(u32::try_from(self.cells_of(&ROWS[1..])).ok()?).ok()?;
        let families = vec![
            family("coarse totals by district", &ROWS, CellLimit::ONE),
            family("coarse totals by hour", &ROWS[1..], times),
        ];
        Some(Self { families, ..self.clone() })
    }

    /// The plan with the weights that follow from its coarse totals; its digest and its cost stay the same.
    #[must_use]
    pub fn weighed_by(&self, totals: &CoarseTotals) -> Self {
        let mut plan = self.clone();
        for table in plan.families.iter_mut().flat_map(|it| &mut it.marginals) {
            if let Some(weights) = table.weights.as_mut().filter(|it| it.coarse_totals.is_some()) {
                weights.cells = totals.weights(self.cells_of(&table.by));
            }
        }
        plan
    }

    /// The plan with the lightest weight that any totals can give, in its first cell: it has the widest noise.
    pub(super) fn weighed_lightest(&self) -> Self {
        let most = vec![u64::from(u32::MAX)];
        self.weighed_by(&CoarseTotals { places: most.clone(), times: most })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_cell_is_expected_to_have_its_districts_share_of_its_hour() {
        let totals = CoarseTotals { places: vec![6_000, 0, 2_000], times: vec![8_000, 400] };
        let expected = [6_000, 300, 0, 0, 2_000, 100].map(Weights::of_people);
        assert_eq!(*totals.weights(1), expected);
        assert_eq!(totals.weights(2)[..4], [3_000, 3_000, 150, 150].map(Weights::of_people));
        let mostly_hidden = CoarseTotals { places: vec![300, 0], times: vec![30_000] };
        assert_eq!(*mostly_hidden.weights(1), [300, 0].map(Weights::of_people));
        let hidden = CoarseTotals { places: vec![0, 0], times: vec![8_000] };
        assert_eq!(*hidden.weights(1), [RelativeWeight::FULL; 2]);
    }
}
