//! Scores the sums over a table's cells, which go wrong by leaving some out although each cell is right.

use std::collections::BTreeSet;

use estimator::When;
use estimator::measure::{COMMUTERS, KILOMETRES, STAYS, TRIPS, WEB_MINUTES, WEB_VISITS};

use super::{Judge, holds};
use crate::Result;
use crate::world::Figure;

impl Judge<'_> {
    /// The total of each measure that adds up, and its sums by each single key.
    pub(super) fn sums(&mut self) -> Result<()> {
        for measure in [&TRIPS, &KILOMETRES, &COMMUTERS, &STAYS, &WEB_VISITS, &WEB_MINUTES] {
            let layouts = self.estimator.layouts(measure, &When::Newest, self.basis)?;
            let keys: BTreeSet<_> = layouts
                .iter()
                .flat_map(estimator::Layout::keys)
                .copied()
                .map(Some)
                .chain([None])
                .collect();
            for key in keys {
                let request = key.into_iter().fold(self.request(measure), estimator::Request::by);
                let Some(answer) = self.estimator.estimate(&request)? else { continue };
                for estimate in &answer.estimates {
                    let truth =
                        self.world.true_sum(&Figure::of(&answer), key.zip(estimate.labels.first()));
                    if let Some((figure, truth)) = estimate.figure().zip(truth) {
                        self.note(
                            if figure.high.is_some() { "a sum" } else { "a sum, as a lower bound" },
                            holds(figure, truth),
                        );
                    }
                }
            }
        }
        Ok(())
    }
}
