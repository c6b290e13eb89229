//! The views that pair a person's stays with the same person's web visits. Definitions: products §13.

use publication::dimension::Dimension;
use publication::{Measure, View};

use super::{ColumnSpec, DISTRICT, Meaning, VISIT, ViewSpec, bin, unit};

const AREA: ColumnSpec = bin("area", Dimension::PresentIn, "where the person stayed");
const LAD: ColumnSpec = bin("lad", Dimension::PresentLad, "where the person stayed");
const ZONE: ColumnSpec =
    bin("zone", Dimension::Zone, "own zone of the stay; using it leaves out stays elsewhere");
const SEGMENT: ColumnSpec = bin(
    "segment",
    Dimension::Segment,
    "what the person is in that district or zone: resident, worker or visitor",
);
const SITE: ColumnSpec = bin("site", Dimension::Site, "registrable domain on the public site list");
const BRAND: ColumnSpec =
    bin("brand", Dimension::Brand, "brand of the site on the day of the visit");
const CATEGORY: ColumnSpec = bin("category", Dimension::Category, "category of the site");

pub(super) const LOCATED_VISIT: ViewSpec = ViewSpec {
    name: "located_visit",
    view: View::LocatedVisit,
    summary: "one row per visit to a listed site that began in an hour of which one stay covers half or more; other \
              visits have no row",
    columns: &[
        unit(),
        AREA,
        LAD,
        ZONE,
        SEGMENT,
        bin("day", Dimension::Day, "calendar day of the visit in local time"),
        bin("hour", Dimension::Hour, "local hour in which the visit began, 0 to 23"),
        SITE,
        CATEGORY,
        BRAND,
        ColumnSpec {
            name: "minutes",
            meaning: Meaning::Amount(Measure::Minutes),
            summary: "length of the visit, as in the view visit",
        },
        DISTRICT,
    ],
    ..VISIT
};

pub(super) const STAY_SITE: ViewSpec = ViewSpec {
    name: "stay_site",
    view: View::StaySite,
    summary: "one row per stay and per listed site that its person visited on any loaded day; only people can be counted",
    columns: &[
        unit(),
        AREA,
        LAD,
        ZONE,
        SEGMENT,
        bin("day", Dimension::Day, "calendar day of the stay in local time"),
        bin(
            "daypart",
            Dimension::Daypart,
            "when the stay began: 00-06, 06-10, 10-16, 16-20 or 20-24",
        ),
        SITE,
        CATEGORY,
        BRAND,
        DISTRICT,
    ],
    most_a_day: [1, 0],
    minutes_edges: &[],
};
