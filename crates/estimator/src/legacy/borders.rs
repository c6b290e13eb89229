//! Which districts have borders that follow towns. Few people are served by a mast across such a border.
//!
//! Britain's postcode districts do, except in the middle of a city. An operator's own districts may be any grid.

use std::collections::HashSet;
use std::sync::LazyLock;

use reference::{District, Geography, Point};

/// A district is in the middle of a city if the middles of so many others are this near.
const CROWDED_FROM: usize = 3;
const NEAR_M: f64 = 2_500.0;

/// No two places that near are further apart in latitude.
const NEAR_DEGREES: f64 = NEAR_M / 110_000.0;

pub(super) fn follows_towns(district: &str) -> bool {
    static SPACIOUS: LazyLock<HashSet<&str>> = LazyLock::new(|| {
        let mut districts: Vec<&District> = Geography::built_in().districts.iter().collect();
        districts.sort_by(|first, second| first.lat.total_cmp(&second.lat));
        let middles: Vec<Point> =
            districts.iter().map(|district| Point::new(district.lat, district.lon)).collect();
        let is_spacious = |(district, middle): &(&&District, &Point)| {
            let [south, north] = [-NEAR_DEGREES, NEAR_DEGREES].map(|degrees| {
                districts.partition_point(|other| other.lat < district.lat + degrees)
            });
            // It is near to itself.
            middles[south..north].iter().filter(|other| middle.distance_m(**other) < NEAR_M).count()
                <= CROWDED_FROM
        };
        districts
            .iter()
            .zip(&middles)
            .filter(is_spacious)
            .map(|(district, _)| district.code.as_str())
            .collect()
    });
    SPACIOUS.contains(district)
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_middle_of_a_city_and_an_unknown_district_do_not() {
        assert_eq!(
            ["LU1", "LS17", "LS1", "EC1A", "D0505"].map(super::follows_towns),
            [true, true, false, false, false]
        );
    }
}
