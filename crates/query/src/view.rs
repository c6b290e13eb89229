//! Defines the views that questions read: their columns, bins and units.
//!
//! A view contains rows of people as the vault stores them. A statement never reads one of these rows; it reads
//! only released aggregates (privacy model §9). Names and columns: interfaces §4.

mod crossed;
mod stays;

use std::sync::Arc;

use arrow::datatypes::{DataType, Field, Schema, SchemaRef};
use engine::vault::{MINUTES_A_DAY_MAX as MINUTES_A_DAY, VISITS_A_DAY_MAX};
use publication::dimension::Dimension;
use publication::{Measure, View};

/// A view as the catalog describes it.
#[derive(Debug)]
pub struct ViewSpec {
    /// Its name in SQL.
    pub name: &'static str,
    /// The rows behind it.
    pub view: View,
    /// One sentence for catalogs.
    pub summary: &'static str,
    /// Its columns, in order.
    pub columns: &'static [ColumnSpec],
    /// The maximum number of rows and of minutes that one person can have in a day.
    pub most_a_day: [u64; 2],
    /// The upper edge, in minutes, of each bin in which quantiles are reported.
    pub minutes_edges: &'static [u64],
}

/// Bins for a person's minutes in a cell, as wide as durations are commonly rounded; the last edge is the maximum.
const MINUTES_EDGES: [u64; 22] = [
    1,
    2,
    5,
    10,
    15,
    20,
    30,
    45,
    60,
    90,
    120,
    180,
    240,
    300,
    420,
    600,
    900,
    1_500,
    3_000,
    6_000,
    15_000,
    31 * MINUTES_A_DAY,
];

/// A column of a view.
#[derive(Debug)]
pub struct ColumnSpec {
    /// Its name in SQL.
    pub name: &'static str,
    /// What it may be used for.
    pub meaning: Meaning,
    /// Bins or unit, for catalogs; the catalog adds an example for places and days.
    pub summary: &'static str,
}

/// What a column of a view is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Meaning {
    /// The person: may only be counted with `COUNT(DISTINCT …)` or joined on.
    Unit,
    /// A dimension, whose values are bins of a public list.
    Bin(Dimension),
    /// An amount that is summed with a cap.
    Amount(Measure),
}

/// Where a column of rows comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Source {
    /// A column of a view.
    Column(Meaning),
    /// A column of a public list, which follows from its key.
    Attribute(Attribute),
}

/// An attribute of a place or a site in a public list.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Attribute {
    /// The geographic level of a place.
    Level,
    /// The name of a place.
    Name,
    /// The parent of a place.
    Parent,
    /// The region in which most of a place's sectors lie.
    Region,
    /// The category of a site.
    Category,
    /// The id of that category in the IAB Content Taxonomy.
    IabCode,
    /// The brands of a site, each with its first day.
    Brands,
}

impl Attribute {
    /// The dimension that it describes.
    #[must_use]
    pub const fn key(self) -> Dimension {
        match self {
            Self::Level | Self::Name | Self::Parent | Self::Region => Dimension::PresentIn,
            Self::Category | Self::IabCode | Self::Brands => Dimension::Site,
        }
    }
}

const fn unit() -> ColumnSpec {
    ColumnSpec {
        name: "subscriber_id",
        meaning: Meaning::Unit,
        summary: "the person; for COUNT(DISTINCT subscriber_id), or as the key of a join",
    }
}

/// The alias of the person column.
const fn alias() -> ColumnSpec {
    ColumnSpec { name: "id", meaning: Meaning::Unit, summary: "an alias of subscriber_id" }
}

const fn bin(name: &'static str, dimension: Dimension, summary: &'static str) -> ColumnSpec {
    ColumnSpec { name, meaning: Meaning::Bin(dimension), summary }
}

const DAY: ColumnSpec = bin("day", Dimension::Day, "calendar day in local time");

const DISTRICT: ColumnSpec =
    bin("district", Dimension::PresentIn, "where the person stayed; the same as area");

const SUBSCRIBER: ViewSpec = ViewSpec {
    name: "subscriber",
    view: View::Subscriber,
    summary: "one row per person, with attributes and home location from the customer file",
    columns: &[
        unit(),
        bin("gender", Dimension::Gender, "F, M or X; X includes people of unknown gender"),
        bin("age_band", Dimension::AgeBand, "18-24 to 75+; NULL if unknown"),
        bin("sector", Dimension::Sector, "of the home"),
        bin("district", Dimension::District, "of the home"),
        bin("area", Dimension::Area, "of the home"),
        bin("region", Dimension::Region, "of the home"),
        bin("lad", Dimension::Lad, "of the home"),
        alias(),
    ],
    most_a_day: [1, 0],
    minutes_edges: &[],
};

const VISIT: ViewSpec = ViewSpec {
    name: "visit",
    view: View::Visit,
    summary: "one row per visit of a person to a listed site; a visit ends after 30 minutes without activity, and at \
              midnight",
    columns: &[
        unit(),
        bin("site", Dimension::Site, "registrable domain on the public site list"),
        bin("category", Dimension::Category, "category of the site"),
        DAY,
        bin("hour", Dimension::Hour, "local hour in which the visit began, 0 to 23"),
        ColumnSpec {
            name: "minutes",
            meaning: Meaning::Amount(Measure::Minutes),
            summary: "length of the visit in whole minutes, at least 1, with 30 seconds for a last record without a duration; SUM and AVG are over visits, with at most 26 \
                      hours per person and day; MEDIAN is the median of each person's total minutes",
        },
        bin("brand", Dimension::Brand, "brand of the site on the day of the visit"),
    ],
    most_a_day: [VISITS_A_DAY_MAX, MINUTES_A_DAY],
    minutes_edges: &MINUTES_EDGES,
};

const PRESENCE: ViewSpec = ViewSpec {
    name: "presence",
    view: View::Presence,
    summary: "one row for each district, day and hour in which a person was seen",
    columns: &[
        unit(),
        bin("area", Dimension::PresentIn, "where the person was seen"),
        DAY,
        bin("hour", Dimension::Hour, "local hour, 0 to 23"),
        bin("district", Dimension::PresentIn, "where the person was seen; the same as area"),
    ],
    // Masts of two districts may take turns in each hour.
    most_a_day: [48, 0],
    minutes_edges: &[],
};

/// Every view, in catalog order.
pub const ALL: [&ViewSpec; 9] = [
    &SUBSCRIBER,
    &VISIT,
    &PRESENCE,
    &stays::STAY,
    &stays::TRIP,
    &stays::ROUTINE,
    &stays::ZONE_PRESENCE,
    &crossed::LOCATED_VISIT,
    &crossed::STAY_SITE,
];

/// The view of that name.
#[must_use]
pub fn named(name: &str) -> Option<&'static ViewSpec> {
    ALL.into_iter().find(|it| it.name == name)
}

/// The specification of a view.
#[must_use]
pub const fn of(view: View) -> &'static ViewSpec {
    match view {
        View::Subscriber => &SUBSCRIBER,
        View::Visit => &VISIT,
        View::Presence | View::Activity => &PRESENCE,
        // Only products read the others, which are made of stays.
        View::Stay
        | View::Present
        | View::Pair
        | View::Inbound
        | View::Outbound
        | View::Migration => &stays::STAY,
        View::Trip => &stays::TRIP,
        View::Routine => &stays::ROUTINE,
        View::ZonePresence => &stays::ZONE_PRESENCE,
        View::LocatedVisit => &crossed::LOCATED_VISIT,
        View::StaySite => &crossed::STAY_SITE,
    }
}

/// The column of a dimension, as statements name it.
#[must_use]
pub fn column(dimension: Dimension) -> &'static str {
    let columns = ALL.into_iter().flat_map(|it| it.columns);
    let mut of = columns.filter(|it| matches!(it.meaning, Meaning::Bin(own) if own == dimension));
    of.next().map_or(dimension.name(), |it| it.name)
}

impl ViewSpec {
    /// Its columns with their types in SQL.
    #[must_use]
    pub fn schema(&self) -> SchemaRef {
        let fields = self.columns.iter().map(|it| {
            let nullable = it.meaning != Meaning::Unit;
            Field::new(it.name, it.meaning.data_type(), nullable)
        });
        Arc::new(Schema::new(fields.collect::<Vec<_>>()))
    }

    /// Whether a column is a second name that yields to any other meaning (`synonyms.rs`).
    pub(crate) fn is_synonym(&self, column: &str) -> bool {
        self.view.is_of_stays() && column.ends_with("district")
    }

    /// The most that one person can contribute in this many days.
    #[must_use]
    pub fn most(&self, measure: Measure, days: usize) -> u64 {
        let [rows, minutes] = self.most_a_day;
        let a_day = if measure == Measure::Minutes { minutes } else { rows };
        a_day * u64::try_from(days.max(1)).unwrap_or(u64::MAX)
    }

    /// The bins in which quantiles of a measure are reported; empty if it has no quantiles.
    #[must_use]
    pub const fn edges(&self, measure: Measure) -> &'static [u64] {
        if matches!(measure, Measure::Minutes) { self.minutes_edges } else { &[] }
    }
}

impl Meaning {
    /// The type in SQL.
    #[must_use]
    pub const fn data_type(self) -> DataType {
        match self {
            Self::Unit | Self::Amount(_) | Self::Bin(Dimension::Hour) => DataType::Int64,
            Self::Bin(Dimension::Day) => DataType::Date32,
            Self::Bin(_) => DataType::Utf8,
        }
    }
}
