//! Presence: distinct people seen in a district at an hour of day, on weekdays or at weekends.
//!
//! One person is in many cells; at most L of them are kept. A count is of people seen at least
//! once in that hour on any such day of the period, not of people present at one moment.
//! Source: products §3; privacy model §2.

use publication::View;
use publication::dimension::Dimension;

use super::Product;

/// People by district of presence, hour and kind of day.
pub const PRESENCE: Product = Product {
    name: "presence",
    summary: "active phones: distinct people who used the network in a district, by hour of day, weekday or weekend",
    view: View::Presence,
    rows: &[
        &[Dimension::PresentIn, Dimension::Hour, Dimension::DayType],
        &[Dimension::PresentIn, Dimension::Daypart, Dimension::DayType],
    ],
    template: include_str!("../../templates/policy/presence.toml"),
    catalogue: include_str!("../../templates/catalogue/presence.toml"),
};
