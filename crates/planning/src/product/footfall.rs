//! Footfall: the people who stay in a place and do not live there. Source: products §11.

use publication::View;
use publication::dimension::Dimension::{
    Day, DayType, Daypart, Dwell, Hour, PresentIn, PresentLad, VisitFrequency, Zone,
};

use super::Product;

/// Non-residents by district and time.
pub const FOOTFALL: Product = Product {
    name: "footfall",
    summary: "non-residents of each district by month, date and hour, with those whose phones were silent",
    view: View::Stay,
    rows: &[
        &[PresentIn],
        &[PresentIn, DayType],
        &[PresentIn, Day],
        &[PresentIn, Hour, DayType],
        &[PresentLad],
        &[PresentLad, Day],
        &[PresentLad, Hour, DayType],
        &[PresentIn, Daypart, DayType],
    ],
    template: include_str!("../../templates/policy/footfall.toml"),
    catalogue: include_str!("../../templates/catalogue/footfall.toml"),
};

/// Who they are. It is a product of its own, since whoever has no known age is in none of its tables.
pub const FOOTFALL_PROFILES: Product = Product {
    name: "footfall_profiles",
    summary: "non-residents of each district by age, gender, frequency and length of stay",
    view: View::Stay,
    rows: &[
        &[PresentIn],
        &[PresentIn, VisitFrequency],
        &[PresentIn, Dwell],
        &[PresentLad],
        &[PresentLad, Dwell],
    ],
    template: include_str!("../../templates/policy/footfall_profiles.toml"),
    catalogue: include_str!("../../templates/catalogue/footfall_profiles.toml"),
};

/// Non-residents by own zone and time.
pub const ZONE_FOOTFALL: Product = Product {
    name: "zone_footfall",
    summary: "non-residents of each own zone by month, date and hour, with those whose phones were silent",
    view: View::ZonePresence,
    rows: &[&[Zone], &[Zone, DayType], &[Zone, Day], &[Zone, Hour, DayType], &[Zone, Dwell]],
    template: include_str!("../../templates/policy/zone_footfall.toml"),
    catalogue: include_str!("../../templates/catalogue/zone_footfall.toml"),
};

publication::without_additions! {
    /// The products by the day of the week.
    pub const ADDED: &[Product] = &[];
}

publication::with_additions! {
    use publication::dimension::Dimension::DayOfWeek;

    /// The products by the day of the week. They stand apart, so that a program without that dimension can read all others.
    pub const ADDED: &[Product] = &[
        Product {
            name: "footfall_week",
            summary: "non-residents of each district by the day of the week and the part of the day",
            view: View::Stay,
            rows: &[&[PresentIn, DayOfWeek, Daypart], &[PresentLad, DayOfWeek, Daypart]],
            template: include_str!("../../templates/policy/footfall_week.toml"),
            catalogue: include_str!("../../templates/catalogue/footfall_week.toml"),
        },
        Product {
            name: "zone_footfall_week",
            summary: "non-residents of each own zone by the day of the week and the part of the day",
            view: View::ZonePresence,
            rows: &[&[Zone, DayOfWeek, Daypart]],
            template: include_str!("../../templates/policy/zone_footfall_week.toml"),
            catalogue: include_str!("../../templates/catalogue/zone_footfall_week.toml"),
        },
    ];
}
