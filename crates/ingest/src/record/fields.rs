//! Names the columns of each input class, so that code reads a row by name: `chunk.day(cells::VALID_DATE_END)`.
//!
//! The compiler looks each name up in the schema. A misspelt name or a wrong type does not compile, and reading a
//! column costs no lookup at run time. The caller must use the fields of the class that the chunk holds.

use crate::record::schema::{Class, Kind};

/// Defines the type of the fields whose columns have one of `$kinds`.
macro_rules! field_type {
    ($(#[$doc:meta])* $name:ident: $kinds:pat) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug)]
        pub struct $name(usize);

        impl $name {
            const fn of(class: Class, name: &str) -> Self {
                let position = position(class, name);
                let kind = class.columns()[position].kind;
                assert!(matches!(kind, $kinds), "the column has another type");
                Self(position)
            }

            /// The position of the column in a chunk.
            pub const fn position(self) -> usize {
                self.0
            }
        }
    };
}

field_type! {
    /// A column of texts.
    TextField: Kind::Text | Kind::Geometry | Kind::Code(_)
}
field_type! {
    /// A column of whole numbers or instants.
    IntegerField: Kind::Time | Kind::Integer | Kind::Duration | Kind::BirthYear
}
field_type! {
    /// A column of decimal numbers.
    RealField: Kind::Real | Kind::Length
}
field_type! {
    /// A column of flags.
    FlagField: Kind::Flag
}
field_type! {
    /// A column of dates.
    DayField: Kind::Day
}

impl TextField {
    /// The column of codes that has this name, if a class has one.
    pub fn of_codes(class: Class, name: &str) -> Option<Self> {
        let mut columns = class.columns().iter();
        columns.position(|it| it.name == name && matches!(it.kind, Kind::Code(_))).map(Self)
    }
}

/// The position of the column `name` in a class. Only constants call this, so a failure is a compile error.
const fn position(class: Class, name: &str) -> usize {
    let columns = class.columns();
    let mut at = 0;
    while at < columns.len() && !columns[at].name.as_bytes().eq_ignore_ascii_case(name.as_bytes()) {
        at += 1;
    }
    assert!(at < columns.len(), "the class has no column of this name");
    at
}

/// The columns of [`Class::OptOut`].
pub mod opt_out {
    use super::{Class, FlagField, TextField};

    pub const SUBSCRIBER_ID: TextField = TextField::of(Class::OptOut, "subscriber_id");
    pub const OPT_OUT: FlagField = FlagField::of(Class::OptOut, "opt_out");
}

/// The columns of [`Class::Customers`].
pub mod customers {
    use super::{Class, DayField, FlagField, IntegerField, TextField};

    pub const SUBSCRIBER_ID: TextField = TextField::of(Class::Customers, "subscriber_id");
    pub const ACCOUNT_ID: TextField = TextField::of(Class::Customers, "account_id");
    pub const USER_IS_HOLDER: FlagField = FlagField::of(Class::Customers, "user_is_holder");
    pub const SIM_ROLE: TextField = TextField::of(Class::Customers, "sim_role");
    pub const BIRTH_YEAR: IntegerField = IntegerField::of(Class::Customers, "birth_year");
    pub const OPT_OUT: FlagField = FlagField::of(Class::Customers, "opt_out");
    pub const POSTCODE: TextField = TextField::of(Class::Customers, "postcode");
    pub const CONSENT_VAS: FlagField = FlagField::of(Class::Customers, "consent_vas");
    pub const START_DATE: DayField = DayField::of(Class::Customers, "start_date");
    pub const END_DATE: DayField = DayField::of(Class::Customers, "end_date");
}

/// The columns of [`Class::Cells`].
pub mod cells {
    use super::{Class, DayField, RealField, TextField};

    pub const CELL_ID: TextField = TextField::of(Class::Cells, "cell_id");
    pub const LATITUDE: RealField = RealField::of(Class::Cells, "latitude");
    pub const LONGITUDE: RealField = RealField::of(Class::Cells, "longitude");
    pub const VALID_DATE_START: DayField = DayField::of(Class::Cells, "valid_date_start");
    pub const VALID_DATE_END: DayField = DayField::of(Class::Cells, "valid_date_end");
    pub const AZIMUTH_ANGLE: RealField = RealField::of(Class::Cells, "azimuth_angle");
    pub const HORIZONTAL_BEAM_WIDTH: RealField =
        RealField::of(Class::Cells, "horizontal_beam_width");
    pub const CELL_TYPE: TextField = TextField::of(Class::Cells, "cell_type");
}

/// The columns of [`Class::SensitivePlaces`].
pub mod sensitive_places {
    use super::{Class, RealField};

    pub const LATITUDE: RealField = RealField::of(Class::SensitivePlaces, "latitude");
    pub const LONGITUDE: RealField = RealField::of(Class::SensitivePlaces, "longitude");
    pub const RADIUS_M: RealField = RealField::of(Class::SensitivePlaces, "radius_m");
}

/// The columns of [`Class::Events`].
pub mod events {
    use super::{Class, IntegerField, RealField, TextField};

    pub const SUBSCRIBER_ID: TextField = TextField::of(Class::Events, "subscriber_id");
    pub const TIME: IntegerField = IntegerField::of(Class::Events, "time");
    pub const CELL_ID: TextField = TextField::of(Class::Events, "cell_id");
    pub const MCC: IntegerField = IntegerField::of(Class::Events, "mcc");
    pub const TYPE: TextField = TextField::of(Class::Events, "type");
    pub const BYTES: IntegerField = IntegerField::of(Class::Events, "bytes");
    pub const LATITUDE: RealField = RealField::of(Class::Events, "latitude");
    pub const LONGITUDE: RealField = RealField::of(Class::Events, "longitude");
}

/// The columns of [`Class::Web`].
pub mod web {
    use super::{Class, IntegerField, TextField};

    pub const SUBSCRIBER_ID: TextField = TextField::of(Class::Web, "subscriber_id");
    pub const TIME: IntegerField = IntegerField::of(Class::Web, "time");
    pub const HOST: TextField = TextField::of(Class::Web, "host");
    pub const DURATION_S: IntegerField = IntegerField::of(Class::Web, "duration_s");
    pub const BYTES: IntegerField = IntegerField::of(Class::Web, "bytes");
}

/// The columns of [`Class::Zones`].
pub mod zones {
    use super::{Class, RealField, TextField};

    pub const ID: TextField = TextField::of(Class::Zones, "id");
    pub const LEVEL: TextField = TextField::of(Class::Zones, "level");
    pub const NAME: TextField = TextField::of(Class::Zones, "name");
    pub const PARENT: TextField = TextField::of(Class::Zones, "parent");
    pub const LAD: TextField = TextField::of(Class::Zones, "lad");
    pub const LATITUDE: RealField = RealField::of(Class::Zones, "latitude");
    pub const LONGITUDE: RealField = RealField::of(Class::Zones, "longitude");
    pub const GEOMETRY: TextField = TextField::of(Class::Zones, "geometry");
    pub const DISTRICT: TextField = TextField::of(Class::Zones, "district");
    pub const AREA: TextField = TextField::of(Class::Zones, "area");
    pub const REGION: TextField = TextField::of(Class::Zones, "region");
    pub const COUNTRY: TextField = TextField::of(Class::Zones, "country");
}

/// The columns of [`Class::Postcodes`].
pub mod postcodes {
    use super::{Class, TextField};

    pub const POSTCODE: TextField = TextField::of(Class::Postcodes, "postcode");
    pub const SECTOR: TextField = TextField::of(Class::Postcodes, "sector");
}

/// The columns of [`Class::Holidays`].
pub mod holidays {
    use super::{Class, DayField};

    pub const DATE: DayField = DayField::of(Class::Holidays, "date");
}

/// The columns of [`Class::Countries`].
pub mod countries {
    use super::{Class, IntegerField, TextField};

    pub const MCC: IntegerField = IntegerField::of(Class::Countries, "mcc");
    pub const ISO: TextField = TextField::of(Class::Countries, "iso");
    pub const TIMEZONE: TextField = TextField::of(Class::Countries, "timezone");
}

/// The columns of [`Class::Population`].
pub mod population {
    use super::{Class, IntegerField, TextField};

    pub const ZONE: TextField = TextField::of(Class::Population, "zone");
    pub const PEOPLE: IntegerField = IntegerField::of(Class::Population, "people");
    pub const GENDER: TextField = TextField::of(Class::Population, "gender");
    pub const AGE: IntegerField = IntegerField::of(Class::Population, "age");
    pub const AGE_BAND: TextField = TextField::of(Class::Population, "age_band");
    pub const YEAR: TextField = TextField::of(Class::Population, "year");
    pub const PART: TextField = TextField::of(Class::Population, "part");
    pub const LEVEL: TextField = TextField::of(Class::Population, "level");
}

/// The columns of [`Class::Names`].
pub mod names {
    use super::{Class, RealField, TextField};

    pub const NAME: TextField = TextField::of(Class::Names, "name");
    pub const ZONE: TextField = TextField::of(Class::Names, "zone");
    pub const LATITUDE: RealField = RealField::of(Class::Names, "latitude");
    pub const LONGITUDE: RealField = RealField::of(Class::Names, "longitude");
}

/// The columns of [`Class::Outages`].
pub mod outages {
    use super::{Class, IntegerField, TextField};

    pub const CELL_ID: TextField = TextField::of(Class::Outages, "cell_id");
    pub const START: IntegerField = IntegerField::of(Class::Outages, "start");
    pub const END: IntegerField = IntegerField::of(Class::Outages, "end");
}

/// The columns of [`Class::Coverage`].
pub mod coverage {
    use super::{Class, RealField, TextField};

    pub const CELL_ID: TextField = TextField::of(Class::Coverage, "cell_id");
    pub const ZONE: TextField = TextField::of(Class::Coverage, "zone");
    pub const GEOMETRY: TextField = TextField::of(Class::Coverage, "geometry");
    pub const LATITUDE: RealField = RealField::of(Class::Coverage, "latitude");
    pub const LONGITUDE: RealField = RealField::of(Class::Coverage, "longitude");
    pub const SHARE: RealField = RealField::of(Class::Coverage, "share");
    pub const LEVEL: TextField = TextField::of(Class::Coverage, "level");
}
