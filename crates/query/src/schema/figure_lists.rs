//! The public lists of the schema `figures`: their names and columns.
//!
//! Each is joined with the estimates by `USING`. No other column has the name of an estimate's, so none is ambiguous.

use arrow::datatypes::DataType::{self, Boolean, Date32, Float64, Utf8};

/// One of them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FigureList {
    Places,
    Outlines,
    Sites,
    Days,
}

/// The name, the type and the description of a column.
pub type ListColumn = (&'static str, DataType, &'static str);

const KIND: ListColumn = ("kind", Utf8, "the level of the place, or zone");
const PLACE: ListColumn = ("place", Utf8, "the code of the place");

impl FigureList {
    pub const ALL: [Self; 4] = [Self::Places, Self::Outlines, Self::Sites, Self::Days];

    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|list| list.name() == name)
    }

    pub const fn name(self) -> &'static str {
        match self {
            Self::Places => "places",
            Self::Outlines => "outlines",
            Self::Sites => "sites",
            Self::Days => "days",
        }
    }

    pub const fn summary(self) -> &'static str {
        match self {
            Self::Places => {
                "places and zones; join it USING (kind, place), and `outlines` for a map"
            }
            Self::Outlines => "the geometry of places and zones; join it USING (kind, place)",
            Self::Sites => "listed sites; join it USING (site)",
            Self::Days => "the days of the published months; join it USING (day)",
        }
    }

    pub fn columns(self) -> Vec<ListColumn> {
        match self {
            Self::Places => vec![
                KIND,
                PLACE,
                ("name", Utf8, "what people call it"),
                ("parent", Utf8, "the code of the place that contains it, or most of it"),
                ("region", Utf8, "the code of its region"),
                ("latitude", Float64, "of its middle, in degrees"),
                ("longitude", Float64, "of its middle, in degrees"),
            ],
            Self::Outlines => {
                vec![KIND, PLACE, ("geom", Utf8, "a multipolygon in WGS 84, as hexadecimal EWKB")]
            }
            Self::Sites => vec![
                ("site", Utf8, "the domain"),
                ("name", Utf8, "what people call it"),
                ("category", Utf8, "its category"),
                ("iab_code", Utf8, "the id of the category in the IAB Content Taxonomy"),
                ("brands", Utf8, "its brands, each with its first day"),
            ],
            Self::Days => vec![
                ("day", Date32, "the date"),
                ("week", Date32, "the Monday of its week"),
                ("weekday", Utf8, "Monday to Sunday"),
                ("day_type", Utf8, "weekday, or weekend with public holidays"),
                ("is_holiday", Boolean, "whether it is a public holiday"),
            ],
        }
    }

    /// The column that follows the key of a list.
    pub fn first_fact(name: &str) -> &'static str {
        match Self::named(name) {
            Some(Self::Outlines) => "geom",
            Some(Self::Days) => "week",
            _ => "name",
        }
    }
}
