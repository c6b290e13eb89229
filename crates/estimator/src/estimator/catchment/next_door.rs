//! The visitors of neighbouring districts who are counted in a district, because its masts serve them or they pass by.
//!
//! 500 people from one home were seen in a district, and 3,000 from there in the districts around it. With 4 in 100 of
//! those counted here, 380 remain. So a home that only sends many to the town centre next door is no main home.

use std::collections::{BTreeMap, BTreeSet};

use error::Result;
use publication::dimension::Dimension;

use crate::estimator::neighbours::DistrictMap;
use crate::estimator::{Estimator, Layout};
use crate::request::Request;

/// The customers who were seen in some districts and around them.
pub(super) struct NextDoor<'map> {
    map: &'map DistrictMap,
    /// By district and home.
    customers: BTreeMap<String, BTreeMap<String, f64>>,
}

impl<'map> NextDoor<'map> {
    /// Around the places that a request names, or everywhere; none unless the table is of districts by home district.
    pub fn read(
        estimator: &'map Estimator<'_>,
        layout: &Layout<'_>,
        of_places: &Request,
    ) -> Result<Option<Self>> {
        let home_position = match layout.keys() {
            [Dimension::District, Dimension::PresentIn] => 0,
            [Dimension::PresentIn, Dimension::District] => 1,
            _ => return Ok(None),
        };
        let map = estimator.district_map();
        let places =
            match of_places.filters.iter().find(|filter| filter.key == Dimension::PresentIn) {
                Some(filter) => filter.labels.clone(),
                None => layout.labels(Dimension::PresentIn)?,
            };
        let around =
            places.iter().flat_map(|place| map.neighbours(place)).map(|neighbour| neighbour.code);
        let wanted: BTreeSet<&str> = around.chain(places.iter().map(String::as_str)).collect();
        let mut customers = BTreeMap::<String, BTreeMap<String, f64>>::new();
        for mut cell in estimator.whole_cells(layout, "people", &Vec::from_iter(wanted))? {
            cell.labels.swap(1, home_position);
            if let (Ok([place, home]), Some(measured)) =
                (<[String; 2]>::try_from(cell.labels), cell.measured)
            {
                customers.entry(place).or_default().insert(home, measured.interval.value);
            }
        }
        Ok(Some(Self { map, customers }))
    }

    /// For each single home of a place, its visitors next door over those in the place.
    pub fn ratios(&self, place: &str) -> BTreeMap<&str, f64> {
        let neighbours = self.map.neighbours(place);
        let homes = self
            .customers
            .get(place)
            .into_iter()
            .flatten()
            .filter(|(home, _)| !publication::pools::is_pool(home));
        let ratio = |home: &str, here: f64| {
            // Residents are counted at their address, whichever mast serves them.
            let visited = neighbours.iter().filter(|neighbour| neighbour.code != home);
            visited
                .filter_map(|neighbour| {
                    Some(neighbour.nearness * self.customers.get(neighbour.code)?.get(home)?)
                })
                .sum::<f64>()
                / here
        };
        homes.map(|(home, here)| (home.as_str(), ratio(home, *here))).collect()
    }

    /// The metres from a place to the nearest of some homes, and a kilometre at least.
    pub fn distance_m(&self, place: &str, homes: &[String]) -> Option<f64> {
        homes
            .iter()
            .filter_map(|home| self.map.distance_m(place, home))
            .reduce(f64::min)
            .map(|metres| metres.max(1e3))
    }
}
