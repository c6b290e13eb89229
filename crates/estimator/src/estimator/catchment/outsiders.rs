//! The visitors who have no home in the geography. A table by home lacks them, and footfall does not.
//!
//! Footfall saw 5,000 customers in a district, and its catchment has 4,000 from other districts. So the homes in the
//! catchment share 80 % of the visitors. The others are never stated; they only belong to the whole.

use std::collections::BTreeMap;

use error::Result;
use publication::dimension::Dimension;

use crate::estimate::{Estimate, State, Support};
use crate::estimator::{Estimator, Layout};
use crate::measure::{Unit, VISITORS};
use crate::quantity::{Quantity, Source};
use crate::request::Request;

/// All non-residents who were seen, by district; empty if the table by home lacks nobody.
pub(super) struct Outsiders(BTreeMap<String, Support>);

impl Outsiders {
    /// `of_places` asks for districts in the month of the table by home.
    pub fn read(
        estimator: &Estimator<'_>,
        by_home: &Layout<'_>,
        of_places: &Request,
    ) -> Result<Self> {
        let mut seen = BTreeMap::new();
        if by_home.release.quality.iter().all(|record| record.outside.is_none()) {
            return Ok(Self(seen));
        }
        for footfall in estimator.choose(&of_places.clone().of(&VISITORS), None)? {
            let is_of_everybody = footfall.release.properties().counts_non_residents()
                && footfall.keys() == [Dimension::PresentIn]
                && footfall.release.days() == by_home.release.days();
            if is_of_everybody {
                let totals = estimator.read(&footfall, &of_places.filters, Unit::People)?;
                let published = totals.into_iter().filter(|total| total.state == State::Published);
                seen.extend(
                    published.map(|mut total| (total.labels.swap_remove(0), total.support)),
                );
            }
        }
        Ok(Self(seen))
    }

    /// Those of a place, whose published `homes` are a part of its `housed` visitors.
    pub fn of(&self, place: &str, homes: &[Estimate], housed: Option<Support>) -> Option<Quantity> {
        let (all, published) =
            (self.0.get(place)?, Support::sum(homes.iter().map(|home| &home.support)));
        let housed = housed.unwrap_or(published);
        let [more, noise] =
            [all.customers - housed.customers, all.customers_noise.hypot(housed.customers_noise)]
                .map(|customers| customers.max(0.0) / published.customers.max(1.0));
        // A difference within the noise would give every place some outsiders, since none has fewer than none.
        let clear = if more > noise { more } else { 0.0 };
        let times_published = Quantity::exact(clear).with_error(
            Source::noise().of("outsiders"),
            noise.min(clear),
            noise + more - clear,
        );
        let estimated = Quantity::sum(homes.iter().filter_map(Estimate::published));
        Some(estimated.combine(&times_published, |published, times| published * times))
    }
}
