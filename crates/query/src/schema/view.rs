//! The views that questions read, with their columns as `publication::model` declares them.
//!
//! A view contains rows of people as the vault stores them. A statement never reads one of these rows; it reads
//! only released aggregates (privacy model §9). Names and columns: interfaces §4.

use std::sync::Arc;

use arrow::datatypes::{DataType, Field, Schema, SchemaRef};
use publication::dimension::Dimension;
use publication::model::Holds;
use publication::{Measure, View};

/// A view as the catalog describes it.
#[derive(Clone, Copy, Debug)]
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
#[rustfmt::skip]
const MINUTES_EDGES: [u64; 22] = [
    1, 2, 5, 10, 15, 20, 30, 45, 60, 90, 120, 180, 240, 300, 420, 600, 900, 1_500, 3_000, 6_000, 15_000,
    31 * View::Visit.most_a_day(Measure::Minutes),
];

/// Bins for the length of one visit, one trip and one stay; many stays last a whole day.
const VISIT_EDGES: [u64; 16] = [1, 2, 3, 4, 5, 7, 10, 15, 20, 30, 45, 60, 90, 150, 300, 1_500];
const TRIP_EDGES: [u64; 14] = [1, 5, 10, 15, 20, 25, 30, 40, 50, 60, 90, 150, 300, 1_500];
#[rustfmt::skip]
const STAY_EDGES: [u64; 20] = [
    5, 15, 30, 45, 60, 90, 120, 180, 240, 300, 360, 420, 480, 540, 600, 720, 900, 1_140, 1_435, 1_440,
];

/// The bins of a question's quantiles: of the lengths of its rows, or of its people's totals.
pub(crate) const fn quantile_edges(view: View, measure: Measure) -> &'static [u64] {
    match (measure, view) {
        (Measure::Rows, View::Visit | View::LocatedVisit) => &VISIT_EDGES,
        (Measure::Rows, View::Trip) => &TRIP_EDGES,
        (Measure::Rows, _) => &STAY_EDGES,
        _ => of(view).edges(measure),
    }
}

/// The order in which the columns of views are offered to a statement, until it can be planned (`plan/synonyms.rs`).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Precedence {
    Always,
    /// The second names of districts.
    District,
    /// `day_type` and `daypart` of visits and sightings.
    KindOfTime,
}

/// A column of a view.
#[derive(Clone, Copy, Debug)]
pub struct ColumnSpec {
    /// Its name in SQL.
    pub name: &'static str,
    /// What it may be used for.
    pub meaning: Meaning,
    /// Bins or unit, for catalogs; the catalog adds an example for places and days, and the bins after a colon.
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

/// The columns of each view by its number, in room for 32.
const COLUMNS: &[[ColumnSpec; 32]] = &{
    let blank = ColumnSpec { name: "", meaning: Meaning::Unit, summary: "" };
    let (mut all, mut at) = ([[blank; 32]; View::ALL.len()], 0);
    while at < View::ALL.len() * 32 {
        let (view, column) = (View::ALL[at / 32], at % 32);
        if column < view.facts().columns.len() {
            let (name, holds, summary) = view.facts().columns[column];
            let meaning = match holds {
                Holds::Person => Meaning::Unit,
                Holds::Bin(dimension) => Meaning::Bin(dimension),
                Holds::Amount(measure) => Meaning::Amount(measure),
            };
            all[view.number()][column] = ColumnSpec { name, meaning, summary };
        }
        at += 1;
    }
    all
};

const fn spec(view: View) -> ViewSpec {
    let minutes = view.most_a_day(Measure::Minutes);
    ViewSpec {
        name: view.name(),
        view,
        summary: view.facts().summary,
        columns: COLUMNS[view.number()].split_at(view.facts().columns.len()).0,
        most_a_day: [view.most_a_day(Measure::Rows), minutes],
        minutes_edges: if minutes > 0 { &MINUTES_EDGES } else { &[] },
    }
}

/// Each view by its number, and how many have columns.
const SPECS: &([ViewSpec; View::ALL.len()], usize) = &{
    let (mut all, mut in_sql, mut at) = ([spec(View::Subscriber); View::ALL.len()], 0, 0);
    while at < all.len() {
        all[View::ALL[at].number()] = spec(View::ALL[at]);
        in_sql += if View::ALL[at].facts().columns.is_empty() { 0 } else { 1 };
        at += 1;
    }
    (all, in_sql)
};

/// Every view that SQL has, in catalog order.
pub const ALL: [&ViewSpec; SPECS.1] = {
    let (mut all, mut at) = ([of(View::Subscriber); SPECS.1], 0);
    while at < all.len() {
        assert!(!View::ALL[at].facts().columns.is_empty(), "the views of SQL are declared first");
        all[at] = of(View::ALL[at]);
        at += 1;
    }
    all
};

/// The view of that name.
#[must_use]
pub fn named(name: &str) -> Option<&'static ViewSpec> {
    ALL.into_iter().find(|it| it.name == name)
}

/// The specification of a view; for one that only products read, that of the view which it is made of.
#[must_use]
pub const fn of(view: View) -> &'static ViewSpec {
    let like = if view.is_of_stays() { View::Stay } else { View::Presence };
    &SPECS.0[if view.facts().columns.is_empty() { like } else { view }.number()]
}

/// The column of a dimension, as statements name it.
#[must_use]
pub fn column(dimension: Dimension) -> &'static str {
    if dimension == publication::amounts::LENGTH {
        return Measure::Minutes.name();
    }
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

    /// How readily the name of a column yields to another meaning.
    pub(crate) fn precedence(&self, column: &str) -> Precedence {
        match (self.view, column) {
            (View::Visit | View::Presence | View::LocatedVisit, "day_type" | "daypart") => {
                Precedence::KindOfTime
            }
            _ if self.view.is_of_stays() && column.ends_with("district") => Precedence::District,
            _ => Precedence::Always,
        }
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

impl ColumnSpec {
    /// Its name in a geography: with the name of its level in place of the role. The `area` of a stay is no area.
    #[must_use]
    pub fn name_in(&self, levels: &reference::Levels) -> std::borrow::Cow<'static, str> {
        let level = if let Meaning::Bin(it) = self.meaning { it.level() } else { None };
        if level.is_some_and(|it| self.name.contains(it.name())) {
            levels.own(self.name)
        } else {
            self.name.into()
        }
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
