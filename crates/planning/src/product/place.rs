//! Products of place beyond the hourly profile: visitors, catchment, trips, commuting, mobility and present population.
//!
//! Source: products §11.

use publication::View;
use publication::dimension::Dimension::{
    AlsoIn, AlsoInLad, Day, DayType, Daypart, DaysAway, Destination, DestinationActivity,
    DestinationLad, DistanceBand, Dwell, HomeAgreement, HomeDistance, Hour, Journey, Mcc, Night,
    NightHome, NightHomeLad, Origin, OriginActivity, OriginLad, PresentIn, PresentLad, Purpose,
    Radius, Segment, TripsADay, VisitFrequency, Workplace, WorkplaceLad,
};

use super::Product;

/// People and their stays by place, segment and length.
pub const VISITORS: Product = Product {
    name: "visitors",
    summary: "residents, workers, visitors and passers of each district, with how long and how often they stay",
    view: View::Stay,
    rows: &[
        &[PresentIn],
        &[PresentIn, Segment],
        &[PresentIn, Dwell],
        &[PresentIn, VisitFrequency],
        &[PresentIn, HomeDistance],
        &[PresentIn, Segment, VisitFrequency],
        &[PresentIn, Segment, Night],
        &[PresentLad, Segment],
        &[PresentLad, Dwell],
        &[PresentLad, Segment, Night],
    ],
    template: include_str!("../../templates/policy/visitors.toml"),
    catalogue: include_str!("../../templates/catalogue/visitors.toml"),
};

/// People who stayed in a place, by where they live.
pub const CATCHMENT: Product = Product {
    name: "catchment",
    summary: "people who stayed in a district or local authority, by where they live",
    view: View::Stay,
    rows: &[&[PresentIn], &[PresentLad], &[PresentIn, HomeDistance]],
    template: include_str!("../../templates/policy/catchment.toml"),
    catalogue: include_str!("../../templates/catalogue/catchment.toml"),
};

/// Trips and the people who made them.
pub const TRIPS: Product = Product {
    name: "trips",
    summary: "trips between districts and local authorities by kind and part of the day, with outflow, inflow, purpose, ends and kilometres",
    view: View::Trip,
    rows: &[
        &[OriginLad, DestinationLad],
        &[OriginLad, DestinationLad, Daypart],
        &[OriginLad, DestinationLad, DayType],
        &[Origin, Destination],
        &[Origin, Destination, DayType],
        &[OriginLad, DestinationLad, DistanceBand],
        &[OriginLad, Daypart],
        &[DestinationLad, Daypart],
        &[Origin, Daypart],
        &[Destination, Daypart],
        &[OriginActivity, DestinationActivity, DistanceBand],
        &[Purpose, DistanceBand],
        &[OriginActivity, DestinationActivity],
        &[OriginLad, DestinationLad, OriginActivity, DestinationActivity],
        &[Daypart, DayType, Purpose],
        &[Origin, Destination, Daypart, DayType],
        &[Origin, Destination, DayType, Purpose],
        &[OriginLad, DestinationLad, Daypart, DayType, Purpose],
    ],
    template: include_str!("../../templates/policy/trips.toml"),
    catalogue: include_str!("../../templates/catalogue/trips.toml"),
};

/// People by night home and workplace.
pub const COMMUTING: Product = Product {
    name: "commuting",
    summary: "people by the districts or local authorities of their night home and their place of work or study",
    view: View::Routine,
    rows: &[
        &[NightHomeLad, WorkplaceLad],
        &[NightHome, WorkplaceLad],
        &[NightHomeLad, Workplace],
        &[NightHome, Workplace],
    ],
    template: include_str!("../../templates/policy/commuting.toml"),
    catalogue: include_str!("../../templates/catalogue/commuting.toml"),
};

/// People by how much they move.
pub const MOBILITY: Product = Product {
    name: "mobility",
    summary: "people by home and by how far or how often they move",
    view: View::Routine,
    rows: &[&[TripsADay, Radius], &[Radius], &[TripsADay], &[DaysAway]],
    template: include_str!("../../templates/policy/mobility.toml"),
    catalogue: include_str!("../../templates/catalogue/mobility.toml"),
};

/// People who stayed in both of two places.
pub const CROSS_VISIT: Product = Product {
    name: "cross_visit",
    summary: "people who stayed in both of two places",
    view: View::Pair,
    rows: &[&[PresentLad, AlsoInLad], &[PresentIn, AlsoIn]],
    template: include_str!("../../templates/policy/cross_visit.toml"),
    catalogue: include_str!("../../templates/catalogue/cross_visit.toml"),
};

/// People who are in a place at a full hour.
pub const PRESENT_POPULATION: Product = Product {
    name: "present_population",
    summary: "people in each district at each full hour of an average day, and where they live",
    view: View::Present,
    rows: &[
        &[PresentIn, Hour, DayType],
        &[PresentIn, Daypart],
        &[PresentIn, Daypart, DayType],
        &[PresentLad, Hour, DayType],
        &[PresentLad, Daypart],
        &[PresentLad, Daypart, DayType],
    ],
    template: include_str!("../../templates/policy/present_population.toml"),
    catalogue: include_str!("../../templates/catalogue/present_population.toml"),
};

/// People who are in a place at a full hour of each date.
pub const DAILY_PRESENCE: Product = Product {
    name: "daily_presence",
    summary: "people in each place on each date, by hour or part of the day; it grows day by day",
    view: View::Present,
    rows: &[
        &[PresentIn, Day, Daypart],
        &[PresentIn, Day, Hour],
        &[PresentIn, Day],
        &[PresentIn, Day, Segment],
        &[PresentLad, Day, Daypart],
        &[PresentLad, Day, Hour],
    ],
    template: include_str!("../../templates/policy/daily_presence.toml"),
    catalogue: include_str!("../../templates/catalogue/daily_presence.toml"),
};

/// SIMs from abroad, with their journeys and nights.
pub const INBOUND: Product = Product {
    name: "inbound",
    summary: "SIMs from abroad by country and main destination, with their excursions, overnight journeys and nights",
    view: View::Inbound,
    rows: &[
        &[Mcc, Journey],
        &[Mcc],
        &[PresentLad],
        &[PresentLad, Journey],
        &[PresentLad, Mcc],
        &[PresentIn],
    ],
    template: include_str!("../../templates/policy/inbound.toml"),
    catalogue: include_str!("../../templates/catalogue/inbound.toml"),
};

/// Customers abroad, with their journeys and nights.
pub const OUTBOUND: Product = Product {
    name: "outbound",
    summary: "customers abroad by main destination, with their excursions, overnight journeys and nights",
    view: View::Outbound,
    rows: &[&[Mcc, Journey], &[Mcc]],
    template: include_str!("../../templates/policy/outbound.toml"),
    catalogue: include_str!("../../templates/catalogue/outbound.toml"),
};

/// People by how far their night home agrees with their customer record.
pub const HOME_AGREEMENT: Product = Product {
    name: "home_agreement",
    summary: "people by whether their night home lies in the sector, district or authority of their address",
    view: View::Routine,
    rows: &[&[HomeAgreement]],
    template: include_str!("../../templates/policy/home_agreement.toml"),
    catalogue: include_str!("../../templates/catalogue/home_agreement.toml"),
};

/// People who moved house between two half-years.
pub const MIGRATION: Product = Product {
    name: "migration",
    summary: "people whose night home moved from one local authority to another between two half-years",
    view: View::Migration,
    rows: &[&[OriginLad, DestinationLad]],
    template: include_str!("../../templates/policy/migration.toml"),
    catalogue: include_str!("../../templates/policy/migration.toml"),
};

/// Calls, texts and data, with the people who used each.
pub const ACTIVITY: Product = Product {
    name: "activity",
    summary: "calls, texts and megabytes by district and hour, with the people who used each service",
    view: View::Activity,
    rows: &[
        &[PresentIn, Hour],
        &[PresentIn, Hour, DayType],
        &[PresentIn, Daypart],
        &[PresentIn, Daypart, DayType],
        &[PresentIn],
        &[Hour, DayType],
    ],
    template: include_str!("../../templates/policy/activity.toml"),
    catalogue: include_str!("../../templates/catalogue/activity.toml"),
};
