//! The people of own zones: who they are, where they live, when they come and how long they stay. Source: products §10.

use publication::View;
use publication::dimension::Dimension::{Day, DayType, Daypart, Dwell, Hour, Zone, ZoneSegment};

use super::Product;

/// People and their visits by zone.
pub const ZONE_VISITORS: Product = Product {
    name: "zone_visitors",
    summary: "people seen in each own zone: residents, workers, visitors and passers, from where, when and for how long",
    view: View::ZonePresence,
    rows: &[
        &[Zone],
        &[Zone, ZoneSegment],
        &[Zone, ZoneSegment, Dwell],
        &[Zone, Daypart, DayType],
        &[Zone, Hour, DayType],
        &[Zone, Day],
    ],
    template: include_str!("../../templates/policy/zone_visitors.toml"),
    catalogue: include_str!("../../templates/catalogue/zone_visitors.toml"),
};
