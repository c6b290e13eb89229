//! Adds the adults of unknown age to counts of resident customers, by their share of each place (`unknown_age`). Weights
//! allow for them by themselves.
//!
//! Example: a district's table has 4,000 customers, and a third of its customers have no age. It has 6,000.

use publication::Share;
use publication::dimension::Dimension;

use super::{Estimator, Layout};
use crate::correction::Correction;
use crate::estimate::Estimate;
use crate::model::night_homes::misplaced;
use crate::published::Basis;
use crate::quantity::Source;
use crate::unknown_age::{Among, Shares, UNEVEN};

impl Estimator<'_> {
    pub(super) fn add_residents_without_age(
        &self,
        layout: &Layout<'_>,
        estimates: &mut [Estimate],
    ) {
        if layout.basis != Basis::Customers || !layout.release.properties().is_base_of_weights {
            return;
        }
        let Some(shares) = Shares::of(layout.release) else { return };
        let keys = layout.keys();
        let place_column = keys.iter().position(|key| key.level().is_some());
        // Nobody knows in which sector, or of which gender, a place's customers of unknown age are.
        let is_part_of_place =
            keys.contains(&Dimension::Sector) || keys.iter().any(|key| key.level().is_none());
        for estimate in estimates {
            let share = match place_column {
                Some(column) => self.share_in(&shares, keys[column], &estimate.labels[column]),
                None => shares.among(Among::Everybody),
            };
            let Some(Share { value, lo, hi }) = share else { continue };
            let [added, least, most] = [value, lo, hi].map(|share| share / (1.0 - share));
            // Nor have most of them an address, so masts may have put them across the place's border.
            let level = place_column.and_then(|column| keys[column].level());
            let uneven =
                added * if is_part_of_place { UNEVEN } else { level.map_or(0.0, misplaced) };
            let (below, above) = (uneven.max(added - least), uneven.max(most - added));
            let labels = estimate.labels.iter();
            let source =
                labels.fold(Source::named("unknown age"), |source, label| source.of(label));
            estimate.quantity = estimate.quantity.take().map(|quantity| {
                let in_tables = quantity.value();
                quantity.corrected_by(1.0 + added, Correction::UnknownAge).with_error(
                    source,
                    below * in_tables,
                    above * in_tables,
                )
            });
        }
    }

    fn share_in(&self, shares: &Shares<'_>, level: Dimension, code: &str) -> Option<Share> {
        let geography = self.published.geography();
        let place = if level == Dimension::Sector {
            let sector = &geography.sectors[geography.position(reference::Level::Sector, code)?];
            let district = &geography.districts[usize::from(sector.district)];
            Among::Place(Dimension::District, &district.code)
        } else {
            Among::Place(level, code)
        };
        shares.among(place).or_else(|| shares.among(Among::OtherPlaces))
    }
}
