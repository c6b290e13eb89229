//! Defines the canonical columns of each input class: their names, their types and which of them are mandatory.
//!
//! Code reads a column through its constant in [`crate::record::fields`].

use serde::{Deserialize, Serialize};

/// What a source holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Class {
    /// Subscribers who object, by id.
    OptOut,
    /// The customer record.
    Customers,
    /// Places of cells and the days on which they were deployed there.
    Cells,
    /// Places where nobody is to be counted.
    SensitivePlaces,
    /// Network events with a cell.
    Events,
    /// Web records with a host name.
    Web,
    /// Where people live: zones in place of the built-in ones.
    Zones,
    /// The sector of each postcode.
    Postcodes,
    /// Public holidays.
    Holidays,
    /// Countries by the code that their networks send.
    Countries,
    /// Residents by zone, as a census counted them.
    Population,
    /// Public names of roads and places.
    Names,
    /// Times in which cells were out of service.
    Outages,
    /// Where the people are whom each cell serves.
    Coverage,
}

/// What the values of a column are.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A short text: an id, a name, a code of the operator's own.
    Text,
    /// Well-known text of a place, which may be long.
    Geometry,
    /// An instant.
    Time,
    /// A whole number.
    Integer,
    /// A decimal number.
    Real,
    /// A length, in metres.
    Length,
    /// True or false.
    Flag,
    /// A civil date.
    Day,
    /// A length of time, in whole seconds.
    Duration,
    /// The year of a birth.
    BirthYear,
    /// One of a few codes.
    Code(&'static [Code]),
}

/// A code, and the words that are always read as it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Code {
    /// The code itself.
    pub name: &'static str,
    /// Other words for it, in lower case.
    pub words: &'static [&'static str],
}

/// A canonical column.
#[derive(Clone, Copy, Debug)]
pub struct Column {
    /// Its name in mappings.
    pub name: &'static str,
    /// What its values are.
    pub kind: Kind,
    /// Whether a mapping must name a column or a constant for it.
    pub mandatory: bool,
}

const fn must(name: &'static str, kind: Kind) -> Column {
    Column { name, kind, mandatory: true }
}

const fn may(name: &'static str, kind: Kind) -> Column {
    Column { name, kind, mandatory: false }
}

const GENDERS: Kind = Kind::Code(&[
    Code { name: "F", words: &["female", "woman"] },
    Code { name: "M", words: &["male", "man"] },
    Code { name: "X", words: &["other", "diverse", "non-binary"] },
]);

const GENDERS_AND_ALL: Kind = Kind::Code(&[
    Code { name: "F", words: &["female", "females", "woman", "women"] },
    Code { name: "M", words: &["male", "males", "man", "men"] },
    Code { name: "X", words: &["other", "diverse", "non-binary"] },
    Code { name: "total", words: &["all", "persons", "all persons", "t"] },
]);

const SIM_ROLES: Kind = Kind::Code(&[
    Code { name: "phone", words: &["handset", "smartphone", "mobile"] },
    Code { name: "tablet", words: &[] },
    Code { name: "m2m", words: &["iot", "machine"] },
    Code { name: "business", words: &["fleet"] },
    Code { name: "other", words: &["watch", "smartwatch", "wearable", "router", "dongle"] },
]);

const EVENT_TYPES: Kind = Kind::Code(&[
    Code { name: "call", words: &["call_mo", "call_mt", "voice", "moc", "mtc"] },
    Code { name: "text", words: &["sms", "sms_mo", "sms_mt", "mms"] },
    Code {
        name: "other",
        words: &["data", "data_start", "data_end", "gprs", "lu", "handover", "attach", "detach"],
    },
]);

const CELL_TYPES: Kind = Kind::Code(&[
    Code { name: "macrocell", words: &["macro", "macro cell"] },
    Code { name: "microcell", words: &["micro", "micro cell", "small", "small cell", "smallcell"] },
    Code { name: "picocell", words: &["pico", "pico cell"] },
    Code { name: "femtocell", words: &["femto", "femto cell"] },
]);

/// The columns of a list of cells that tell the antennas of a mast apart; their names are those of Eurostat's multimno.
pub const ANTENNA_COLUMNS: [&str; 3] = ["azimuth_angle", "horizontal_beam_width", "cell_type"];

const OPT_OUT: &[Column] = &[must("subscriber_id", Kind::Text), may("opt_out", Kind::Flag)];

const CUSTOMERS: &[Column] = &[
    must("subscriber_id", Kind::Text),
    must("account_id", Kind::Text),
    must("user_is_holder", Kind::Flag),
    must("sim_role", SIM_ROLES),
    must("birth_year", Kind::BirthYear),
    must("opt_out", Kind::Flag),
    may("gender", GENDERS),
    may("postcode", Kind::Text),
    may("consent_vas", Kind::Flag),
    may("start_date", Kind::Day),
    may("end_date", Kind::Day),
];

const CELLS: &[Column] = &[
    must("cell_id", Kind::Text),
    must("latitude", Kind::Real),
    must("longitude", Kind::Real),
    may("valid_date_start", Kind::Day),
    may("valid_date_end", Kind::Day),
    may("azimuth_angle", Kind::Real),
    may("horizontal_beam_width", Kind::Real),
    may("cell_type", CELL_TYPES),
];

const SENSITIVE_PLACES: &[Column] =
    &[must("latitude", Kind::Real), must("longitude", Kind::Real), may("radius_m", Kind::Length)];

const EVENTS: &[Column] = &[
    must("subscriber_id", Kind::Text),
    must("time", Kind::Time),
    must("cell_id", Kind::Text),
    may("mcc", Kind::Integer),
    may("type", EVENT_TYPES),
    may("bytes", Kind::Integer),
    may("latitude", Kind::Real),
    may("longitude", Kind::Real),
];

const WEB: &[Column] = &[
    must("subscriber_id", Kind::Text),
    must("time", Kind::Time),
    must("host", Kind::Text),
    may("duration_s", Kind::Duration),
    may("bytes", Kind::Integer),
];

const ZONES: &[Column] = &[
    must("id", Kind::Text),
    must("level", Kind::Text),
    may("name", Kind::Text),
    may("parent", Kind::Text),
    may("lad", Kind::Text),
    may("latitude", Kind::Real),
    may("longitude", Kind::Real),
    may("geometry", Kind::Geometry),
    may("district", Kind::Text),
    may("area", Kind::Text),
    may("region", Kind::Text),
    may("country", Kind::Text),
];

const POSTCODES: &[Column] = &[must("postcode", Kind::Text), must("sector", Kind::Text)];

const HOLIDAYS: &[Column] = &[must("date", Kind::Day)];

const COUNTRIES: &[Column] =
    &[must("mcc", Kind::Integer), must("iso", Kind::Text), may("timezone", Kind::Text)];

const POPULATION: &[Column] = &[
    must("zone", Kind::Text),
    must("people", Kind::Integer),
    may("gender", GENDERS_AND_ALL),
    may("age", Kind::Integer),
    may("age_band", Kind::Text),
    may("year", Kind::Text),
    may("part", Kind::Text),
    may("level", Kind::Text),
];

const NAMES: &[Column] = &[
    must("name", Kind::Text),
    may("zone", Kind::Text),
    may("latitude", Kind::Real),
    may("longitude", Kind::Real),
];

const OUTAGES: &[Column] =
    &[must("cell_id", Kind::Text), must("start", Kind::Time), may("end", Kind::Time)];

const COVERAGE: &[Column] = &[
    must("cell_id", Kind::Text),
    may("zone", Kind::Text),
    may("geometry", Kind::Geometry),
    may("latitude", Kind::Real),
    may("longitude", Kind::Real),
    may("share", Kind::Real),
    may("level", Kind::Text),
];

impl Class {
    /// All, in the order in which they are documented.
    pub const ALL: [Self; 14] = [
        Self::OptOut,
        Self::Customers,
        Self::Cells,
        Self::SensitivePlaces,
        Self::Events,
        Self::Web,
        Self::Zones,
        Self::Postcodes,
        Self::Holidays,
        Self::Countries,
        Self::Population,
        Self::Names,
        Self::Outages,
        Self::Coverage,
    ];

    /// The canonical columns, in the order in which every chunk of rows holds them.
    #[must_use]
    pub const fn columns(self) -> &'static [Column] {
        match self {
            Self::OptOut => OPT_OUT,
            Self::Customers => CUSTOMERS,
            Self::Cells => CELLS,
            Self::SensitivePlaces => SENSITIVE_PLACES,
            Self::Events => EVENTS,
            Self::Web => WEB,
            Self::Zones => ZONES,
            Self::Postcodes => POSTCODES,
            Self::Holidays => HOLIDAYS,
            Self::Countries => COUNTRIES,
            Self::Population => POPULATION,
            Self::Names => NAMES,
            Self::Outages => OUTAGES,
            Self::Coverage => COVERAGE,
        }
    }

    /// A canonical column by its name.
    #[must_use]
    pub fn column(self, name: &str) -> Option<&'static Column> {
        self.columns().iter().find(|it| it.name == name)
    }

    /// Whether its rows belong to days, which are sealed.
    #[must_use]
    pub const fn is_of_days(self) -> bool {
        matches!(self, Self::Events | Self::Web)
    }

    /// Whether its rows are public facts that no scan of people reads.
    #[must_use]
    pub const fn is_reference(self) -> bool {
        matches!(
            self,
            Self::Zones
                | Self::Postcodes
                | Self::Holidays
                | Self::Countries
                | Self::Population
                | Self::Names
                | Self::Outages
        )
    }

    /// Whether days can be loaded without it: it decides nothing about who is stored, or where.
    #[must_use]
    pub const fn is_side_file(self) -> bool {
        matches!(
            self,
            Self::Outages | Self::Coverage | Self::Population | Self::Names | Self::Holidays
        )
    }

    /// Its name in mappings and reports.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::OptOut => "opt_out",
            Self::Customers => "customers",
            Self::Cells => "cells",
            Self::SensitivePlaces => "sensitive_places",
            Self::Events => "events",
            Self::Web => "web",
            Self::Zones => "zones",
            Self::Postcodes => "postcodes",
            Self::Holidays => "holidays",
            Self::Countries => "countries",
            Self::Population => "population",
            Self::Names => "names",
            Self::Outages => "outages",
            Self::Coverage => "coverage",
        }
    }
}

impl Kind {
    /// What is read in such a column, for documents and for someone whose column holds something else.
    #[must_use]
    pub fn accepts(self) -> String {
        match self {
            Self::Text => "a text of at most 256 bytes".to_owned(),
            Self::Geometry => "POINT, POLYGON or MULTIPOLYGON as well-known text, in degrees or in the system of `crs`".to_owned(),
            Self::Time => "timestamps in the format set by `time`: whole milliseconds since 1970 (`epoch_ms`) by \
                           default, or `epoch_s`, `epoch_us`, `epoch_ns`, `rfc3339` (2026-10-01T08:30:00Z) or a \
                           pattern (`%d/%m/%Y %H:%M:%S`)"
                .to_owned(),
            Self::Integer => "whole numbers; 1200.0 is accepted".to_owned(),
            Self::Real => "numbers, with a decimal comma if `decimal = \",\"`".to_owned(),
            Self::Flag => "true, yes, t, y, 1; false, no, f, n, 0; others by `[values]`".to_owned(),
            Self::Day => "dates such as 2026-10-01 or 20261001; others by `date` (`%d/%m/%Y`)".to_owned(),
            Self::Length => "metres; 1.200 only if `decimal` or `thousands` defines the dot".to_owned(),
            Self::Duration => "at most a day, in seconds (or the unit set by `duration`), as 00:20:00 or PT20M, or \
                               as 05:30 if `duration` is `mm:ss` or `hh:mm`; 1.200 only if `decimal` or `thousands` \
                               defines the dot"
                .to_owned(),
            Self::BirthYear => "a year such as 1985, or a date of birth in the format set by `date`".to_owned(),
            Self::Code(codes) => {
                let code = |it: &Code| match it.words {
                    [] => it.name.to_owned(),
                    words => format!("{} ({})", it.name, words.join(", ")),
                };
                let codes: Vec<String> = codes.iter().map(code).collect();
                format!("{}; in upper or lower case, others by `[values]`", codes.join(", "))
            }
        }
    }
}

/// The columns of all classes and their accepted values, as a table in Markdown.
#[must_use]
pub fn accepted_values() -> String {
    let mut text =
        "| class | column | must be mapped | what is read |\n|---|---|---|---|\n".to_owned();
    for class in Class::ALL {
        for column in class.columns() {
            let must = if column.mandatory { "yes" } else { "" };
            let (class, name, accepts) = (class.name(), column.name, column.kind.accepts());
            text += &format!("| {class} | {name} | {must} | {accepts} |\n");
        }
    }
    text
}
