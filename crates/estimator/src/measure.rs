//! Every measure, declared once: a buyer's name, its definition, its tables in SQL, the published columns that give it, and what it adds over.

use publication::dimension::Dimension as D;
use publication::dimension::Dimension;
use publication::dimension::bands::JOURNEYS;
use serde::Serialize;

use crate::split::{Split, WEEKLY, WHOLE, by, groups};

/// Something that can be estimated.
#[derive(Debug)]
#[non_exhaustive]
pub struct Measure {
    /// Its name in requests, and that of its column in SQL.
    pub name: &'static str,
    /// What it counts, in a sentence.
    pub definition: &'static str,
    /// What its numbers are.
    pub unit: Unit,
    /// The keys that name what it is about: a place at any level, or a site.
    pub subjects: &'static [Dimension],
    /// One for each of its tables in SQL. The first table has the measure's name.
    pub(crate) splits: &'static [Split],
    pub(crate) formula: Formula,
}

/// What numbers are, which decides their digits and limits.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Unit {
    /// Different people, who are never fewer than the floor.
    People,
    /// Any other amount.
    Count,
    /// From 0 to 100.
    Percent,
    /// 100 is as among everybody.
    Index,
    /// An amount for each person or trip.
    Mean,
}

impl Unit {
    /// The digits after the point.
    #[must_use]
    pub const fn decimals(self) -> u8 {
        match self {
            Self::People | Self::Count | Self::Index => 0,
            Self::Percent | Self::Mean => 2,
        }
    }
}

#[derive(Debug)]
pub(crate) enum Formula {
    Counted(Counted),
    Quotient(Quotient),
}

/// A measure that is a published cell, or a sum of them.
#[derive(Debug)]
pub(crate) struct Counted {
    /// The best first.
    pub readings: &'static [Reading],
    pub over_days: OverDays,
    /// The keys whose cells have nothing in common. Each divides a whole, so it has shares.
    pub parts: &'static [Dimension],
    /// Further keys that it adds over.
    pub also_adds_over: &'static [Dimension],
    /// The people on whom an index rests, the best first.
    pub index_bases: &'static [&'static Measure],
    /// The measure whose rise on a date gives the size of a crowd.
    pub sizes_crowds_by: Option<&'static Measure>,
    pub residents: Residents,
    /// A measure of more people, which is measured at least as well. This one never exceeds it.
    pub within: Option<&'static Measure>,
    /// A measure of fewer people, which is measured better. This one never falls below it.
    pub contains: Option<&'static Measure>,
}

/// One measure divided by another.
#[derive(Debug)]
#[non_exhaustive]
pub struct Quotient {
    /// The dividend.
    pub of: &'static Measure,
    /// The divisor.
    pub over: &'static Measure,
    /// Whether the divisor is that of all sites together.
    pub over_all_sites: bool,
    /// Whether it is divided by the measured days too.
    pub is_daily: bool,
}

/// How the days of a period make its figure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum OverDays {
    Sum,
    Mean,
    /// Different people: a person of several days counts once, so days cannot be put together.
    Distinct,
}

/// How a measure treats the people who live in the place that it is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Residents {
    /// Its cells are taken as they are.
    NotToldApart,
    /// Where a table tells them from the others, those others are [`VISITORS`], and get that measure's total.
    Included,
    /// The same without their rows.
    LeftOut,
}

/// A published column.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Reading {
    pub product: &'static str,
    pub column: &'static str,
    /// Its table must have one of these keys, if there are any.
    pub needs: &'static [Dimension],
    /// Its table must have none of these.
    pub refuses: &'static [Dimension],
    /// Whether it is of an average day, and the measure is of all days.
    pub times_days: bool,
    /// In a table with this key, only the cells with this label are read.
    pub slice: Option<Slice>,
    /// Whether each person adds one or more, so that the people are a lower bound where the sum is hidden.
    pub is_at_least_people: bool,
}

/// A key and one of its labels.
pub(crate) type Slice = (Dimension, &'static str);

const fn read(product: &'static str, column: &'static str) -> Reading {
    Reading {
        product,
        column,
        needs: &[],
        refuses: &[],
        times_days: false,
        slice: None,
        is_at_least_people: false,
    }
}

impl Reading {
    /// Whether it can be made in a table with these keys.
    pub fn fits(&self, keys: &[Dimension]) -> bool {
        let has_any = |wanted: &[Dimension]| wanted.iter().any(|key| keys.contains(key));
        (self.needs.is_empty() || has_any(self.needs)) && !has_any(self.refuses)
    }

    const fn by(self, needs: &'static [Dimension]) -> Self {
        Self { needs, ..self }
    }

    const fn of_overnight_journeys(self) -> Self {
        Self { slice: Some((D::Journey, JOURNEYS[1])), ..self }
    }

    const fn of_day_trips(self) -> Self {
        Self { slice: Some((D::Journey, JOURNEYS[0])), needs: &[D::Journey], ..self }
    }

    const fn at_least_people(self) -> Self {
        Self { is_at_least_people: true, ..self }
    }

    const fn undated(self) -> Self {
        Self { refuses: DAY, ..self }
    }

    const fn for_all_days(self) -> Self {
        Self { times_days: true, refuses: &[D::Hour, D::Daypart, D::DayType], ..self }
    }
}

const PEOPLE_COLUMN: &str = "people";
const ROWS: &str = "rows";
const AVERAGE_DAY: &str = "average_day";

const HOMES: &[Dimension] = &[D::District, D::Lad, D::Sector, D::Area, D::Region];
const PLACES: &[Dimension] = &[D::PresentIn, D::PresentLad, D::Zone];
const SITES: &[Dimension] = D::AUDIENCES;
const ORIGINS: &[Dimension] = &[D::Origin, D::OriginLad];
const DAY: &[Dimension] = &[D::Day];
const SEGMENTS: &[Dimension] = &[D::Segment, D::ZoneSegment];

/// What each person has one value of.
const GROUPS: &[Dimension] =
    &[D::AgeBand, D::GenderPlus, D::Gender, D::Sector, D::District, D::Area, D::Lad, D::Region];

/// The same, and what each person has one value of in a place.
const GROUPS_IN_A_PLACE: &[Dimension] = &[
    D::AgeBand,
    D::GenderPlus,
    D::Gender,
    D::District,
    D::Area,
    D::Lad,
    D::HomeDistance,
    D::Segment,
    D::ZoneSegment,
    D::VisitFrequency,
];

const PARTS_OF_TRIPS: &[Dimension] = &[
    D::Origin,
    D::OriginLad,
    D::Destination,
    D::DestinationLad,
    D::Daypart,
    D::Purpose,
    D::DistanceBand,
    D::OriginActivity,
    D::DestinationActivity,
];

/// Local authorities come first, since the default tables of journeys are by them.
const DESTINATIONS: &[Dimension] = &[D::PresentLad, D::PresentIn];

/// What each journey within the country has one value of; an overnight one has a length too.
const PARTS_OF_JOURNEYS: &[Dimension] = &[
    D::PresentLad,
    D::PresentIn,
    D::Region,
    D::Area,
    D::Lad,
    D::AgeBand,
    D::GenderPlus,
    D::Gender,
];
const PARTS_OF_OVERNIGHT_JOURNEYS: &[Dimension] = &{
    // A build without that key repeats the first of the others.
    let length = if let Some(length) = D::LENGTH_OF_STAY { length } else { PARTS_OF_JOURNEYS[0] };
    let mut parts = [length; PARTS_OF_JOURNEYS.len() + 1];
    parts.split_at_mut(PARTS_OF_JOURNEYS.len()).0.copy_from_slice(PARTS_OF_JOURNEYS);
    parts
};

const DAY_TYPE: &[Dimension] = &[D::DayType];
const HOURS: &[Dimension] = &[D::DayType, D::Hour];
const DAYPARTS: &[Dimension] = &[D::DayType, D::Daypart];
const GENDER_AND_AGE: &[Dimension] = &[D::Gender, D::AgeBand];
const PROFILE_OF_SITES: &[Dimension] = &[D::AgeBand, D::Gender, D::Region, D::Area];
const PROFILE_OF_TRIPS: &[Dimension] = &[D::Daypart, D::Purpose, D::DistanceBand];
const PROFILE_IN_A_PLACE: &[Dimension] =
    &[D::AgeBand, D::Gender, D::Segment, D::VisitFrequency, D::District, D::Lad, D::HomeDistance];

publication::with_additions! {
    const REGION_AND_LENGTH: &[Dimension] = &[D::Region, D::LengthOfStay];
    const TIMES_OF_VISITORS: [Split; 4] = [WHOLE, by(HOURS), by(DAYPARTS), by(&[D::DayOfWeek, D::Daypart])];
}

publication::without_additions! {
    const REGION_AND_LENGTH: &[Dimension] = &[D::Region];
    const TIMES_OF_VISITORS: [Split; 3] = [WHOLE, by(HOURS), by(DAYPARTS)];
}

const DIFFERENT: Counted = Counted {
    readings: &[],
    over_days: OverDays::Distinct,
    parts: &[],
    also_adds_over: &[],
    index_bases: &[],
    sizes_crowds_by: None,
    residents: Residents::NotToldApart,
    within: None,
    contains: None,
};
const ADDED: Counted = Counted { over_days: OverDays::Sum, ..DIFFERENT };
const DAILY: Counted = Counted { over_days: OverDays::Mean, ..DIFFERENT };

/// Declares each measure as a static with its definition as its documentation, and lists them all.
macro_rules! measures {
    ($($item:ident $name:literal, $unit:ident, $subjects:expr, $splits:expr, $definition:literal => $formula:ident $declared:expr;)*) => {
        $(
            #[doc = $definition]
            pub static $item: Measure = Measure {
                name: $name,
                definition: $definition,
                unit: Unit::$unit,
                subjects: $subjects,
                splits: &$splits,
                formula: Formula::$formula($declared),
            };
        )*

        /// All measures.
        pub static ALL: &[&Measure] = &[$(&$item),*];
    };
}

measures! {
    RESIDENTS "residents", People, HOMES,
    [WHOLE, groups(&[D::AgeBand, D::Gender]), by(GENDER_AND_AGE)],
    "Adults who live in a place."
    => Counted Counted { readings: &[read("residents", PEOPLE_COLUMN)], parts: GROUPS, ..DIFFERENT };

    PRESENT "present", Count, PLACES,
    [by(HOURS), by(DAYPARTS), by(&[D::Daypart]).daily()],
    "People who are in a place at one instant, residents included: at an hour of an average day, or of a date."
    => Counted Counted {
        readings: &[read("present_population", AVERAGE_DAY), read("daily_presence", PEOPLE_COLUMN)],
        also_adds_over: &[D::PresentIn, D::PresentLad],
        sizes_crowds_by: Some(&VISITS),
        ..DAILY
    };

    PRESENT_ON_ANY_DAY "present_on_any_day", People, PLACES,
    [by(HOURS)],
    "Different people who were in a place at an hour on at least one day."
    => Counted Counted { readings: &[read("present_population", PEOPLE_COLUMN)], contains: Some(&PRESENT), ..DIFFERENT };

    ACTIVE_PHONES "active_phones", Count, PLACES,
    [by(HOURS), by(DAYPARTS)],
    "Phones that use the network in a place during an hour or a part of an average day; more people are there."
    => Counted Counted { readings: &[read("presence", AVERAGE_DAY)], within: Some(&ACTIVE_ON_ANY_DAY), ..DAILY };

    ACTIVE_ON_ANY_DAY "active_on_any_day", People, PLACES,
    [by(HOURS)],
    "Different phones that used the network in a place during an hour or a part of the day, on at least one day."
    => Counted Counted { readings: &[read("presence", PEOPLE_COLUMN)], ..DIFFERENT };

    PEOPLE "people", People, PLACES,
    [WHOLE, groups(PROFILE_IN_A_PLACE)],
    "Different people who stayed in a place for 15 minutes or more, residents included."
    => Counted Counted {
        readings: &[
            read("visitors", PEOPLE_COLUMN),
            read("zone_visitors", PEOPLE_COLUMN),
            read("profiles", PEOPLE_COLUMN),
            read("catchment", PEOPLE_COLUMN),
        ],
        parts: GROUPS_IN_A_PLACE,
        index_bases: &[&PEOPLE, &RESIDENTS],
        residents: Residents::Included,
        contains: Some(&VISITORS),
        ..DIFFERENT
    };

    STAYS "stays", Count, PLACES,
    [WHOLE, groups(&[D::Dwell, D::Segment])],
    "Stays of 15 minutes or more in a place, those at home included; a stay ends at midnight."
    => Counted Counted {
        readings: &[read("visitors", ROWS), read("zone_visitors", ROWS)],
        parts: &[D::Dwell, D::Segment],
        also_adds_over: &[D::PresentIn],
        ..ADDED
    };

    VISITORS "visitors", People, PLACES,
    [WHOLE, groups(PROFILE_IN_A_PLACE)],
    "Different people who stayed in a place and live elsewhere, those who work there included."
    => Counted Counted {
        readings: &[
            read("footfall", ROWS),
            read("zone_footfall", ROWS),
            read("footfall_profiles", ROWS),
            read("footfall", PEOPLE_COLUMN),
            read("zone_footfall", PEOPLE_COLUMN),
            read("footfall_profiles", PEOPLE_COLUMN),
            read("visitors", PEOPLE_COLUMN).by(SEGMENTS),
            read("zone_visitors", PEOPLE_COLUMN).by(SEGMENTS),
            read("catchment", PEOPLE_COLUMN).by(&[D::District]),
            Reading { refuses: &[D::PresentIn], ..read("catchment", PEOPLE_COLUMN).by(&[D::Lad]) },
        ],
        parts: GROUPS_IN_A_PLACE,
        index_bases: &[&PEOPLE, &RESIDENTS],
        residents: Residents::LeftOut,
        ..DIFFERENT
    };

    VISITS "visits", Count, PLACES,
    [WHOLE, WEEKLY, WHOLE.daily(), groups(&[D::Dwell])],
    "The visitors of each day, added up: a person makes one visit a day at most, and to each of several places."
    => Counted Counted {
        readings: &[
            read("footfall", AVERAGE_DAY).for_all_days(),
            read("zone_footfall", AVERAGE_DAY).for_all_days(),
            read("footfall_profiles", AVERAGE_DAY).for_all_days(),
            read("footfall", ROWS).by(DAY),
            read("zone_footfall", ROWS).by(DAY),
        ],
        parts: &[D::Dwell],
        also_adds_over: &[D::PresentIn, D::Zone],
        within: Some(&VISITORS),
        ..ADDED
    };

    DAILY_VISITORS "daily_visitors", Count, PLACES,
    TIMES_OF_VISITORS,
    "Visitors on an average day; by hour or part of the day, those who are there then. Of several places, a person counts in each."
    => Counted Counted {
        readings: &[
            read("footfall", AVERAGE_DAY),
            read("zone_footfall", AVERAGE_DAY),
            read("footfall_profiles", AVERAGE_DAY),
            read("footfall_week", AVERAGE_DAY),
            read("zone_footfall_week", AVERAGE_DAY),
            read("footfall", ROWS).by(DAY),
            read("zone_footfall", ROWS).by(DAY),
        ],
        parts: &[D::Dwell],
        also_adds_over: &[D::PresentIn],
        within: Some(&VISITORS),
        ..DAILY
    };

    VISITOR_HOURS "visitor_hours", Count, PLACES,
    [by(DAY_TYPE)],
    "The hours that visitors spend in a place on an average day."
    => Counted Counted {
        readings: &[read("footfall", AVERAGE_DAY).by(&[D::Hour]), read("zone_footfall", AVERAGE_DAY).by(&[D::Hour])],
        parts: &[D::Hour],
        also_adds_over: &[D::PresentIn],
        ..DAILY
    };

    SHARED_PEOPLE "shared_people", People, &[D::PresentIn, D::PresentLad],
    [groups(&[D::AlsoIn, D::AlsoInLad])],
    "Different people who were seen to stay both in a place and in another one, residents included."
    => Counted Counted { readings: &[read("cross_visit", PEOPLE_COLUMN)], within: Some(&PEOPLE), ..DIFFERENT };

    OVERNIGHT_VISITORS "overnight_visitors", Count, DESTINATIONS,
    [WHOLE, groups(REGION_AND_LENGTH)],
    "Residents of the country who stay a night or more outside their usual environment, at their main destination; each trip counts."
    => Counted Counted {
        readings: &[
            read("tourism", ROWS).of_overnight_journeys().at_least_people().undated(),
            read("tourism", PEOPLE_COLUMN).of_overnight_journeys().at_least_people().undated(),
        ],
        parts: PARTS_OF_OVERNIGHT_JOURNEYS,
        ..ADDED
    };

    NIGHTS "nights", Count, DESTINATIONS,
    [WHOLE, WHOLE.daily(), groups(REGION_AND_LENGTH)],
    "The nights of those overnight visitors; by date, the people who spend the night that begins on it."
    => Counted Counted {
        readings: &[
            read("tourism", "nights").of_overnight_journeys(),
            read("tourism", ROWS).by(DAY),
            read("tourism", PEOPLE_COLUMN).by(DAY),
        ],
        parts: PARTS_OF_OVERNIGHT_JOURNEYS,
        contains: Some(&OVERNIGHT_VISITORS),
        ..ADDED
    };

    NIGHTS_PER_VISITOR "nights_per_visitor", Mean, DESTINATIONS,
    [WHOLE],
    "The average length of stay of overnight visitors, in nights."
    => Quotient Quotient { of: &NIGHTS, over: &OVERNIGHT_VISITORS, over_all_sites: false, is_daily: false };

    DAY_VISITORS "day_visitors", Count, DESTINATIONS,
    [WHOLE, groups(&[D::Region])],
    "Residents of the country who spend three hours or more, and no night, outside their usual environment; each day out counts."
    => Counted Counted {
        readings: &[read("tourism", ROWS).of_day_trips().at_least_people(), read("tourism", PEOPLE_COLUMN).of_day_trips().at_least_people()],
        parts: PARTS_OF_JOURNEYS,
        ..ADDED
    };

    TRIPS_ABROAD "trips_abroad", Count, &[],
    [WHOLE],
    "Trips abroad with a night or more, by the country of their main destination."
    => Counted Counted {
        readings: &[read("outbound", ROWS).of_overnight_journeys().at_least_people(), read("outbound", PEOPLE_COLUMN).of_overnight_journeys().at_least_people()],
        parts: &[D::Mcc],
        ..ADDED
    };

    NIGHTS_ABROAD "nights_abroad", Count, &[],
    [WHOLE],
    "The nights of those trips abroad."
    => Counted Counted {
        readings: &[read("outbound", "nights").of_overnight_journeys()],
        parts: &[D::Mcc],
        contains: Some(&TRIPS_ABROAD),
        ..ADDED
    };

    DAY_TRIPS_ABROAD "day_trips_abroad", Count, &[],
    [WHOLE],
    "Visits to another country of three hours or more, without a night."
    => Counted Counted {
        readings: &[read("outbound", ROWS).of_day_trips().at_least_people(), read("outbound", PEOPLE_COLUMN).of_day_trips().at_least_people()],
        parts: &[D::Mcc],
        ..ADDED
    };

    SLEEPING_ELSEWHERE "sleeping_elsewhere", Count, &[D::District],
    [WHOLE.daily(), groups(&[D::PresentLad, D::PresentIn]).daily()],
    "Residents of a district who are outside it at 03:00 of a date, or of an average date; there are more than these."
    => Counted Counted {
        readings: &[read("displacement", PEOPLE_COLUMN)],
        parts: &[D::District, D::PresentLad, D::PresentIn],
        ..DAILY
    };

    MOVERS "movers", People, &[D::OriginLad],
    [WHOLE, WHOLE.arriving(), WHOLE.in_pairs()],
    "People whose home of one half-year lies in another local authority than that of the half-year before; there are more than these."
    => Counted Counted { readings: &[read("migration", PEOPLE_COLUMN)], parts: &[D::OriginLad, D::DestinationLad], ..DIFFERENT };

    FOREIGN_VISITORS "foreign_visitors", People, &[D::PresentIn, D::PresentLad],
    [WHOLE, groups(&[D::Mcc])],
    "Phones from abroad on this network alone, by their main destination; unless day trips are chosen, those that stayed a night."
    => Counted Counted { readings: &[read("inbound", PEOPLE_COLUMN)], parts: &[D::Mcc], ..DIFFERENT };

    FOREIGN_NIGHTS "foreign_nights", Count, &[D::PresentIn, D::PresentLad],
    [WHOLE, groups(&[D::Mcc])],
    "The nights that phones from abroad spent on this network, by their main destination."
    => Counted Counted { readings: &[read("inbound", "nights")], parts: &[D::Mcc, D::PresentIn, D::PresentLad], ..ADDED };

    TRIPS "trips", Count, ORIGINS,
    [WHOLE, WHOLE.arriving(), WHOLE.in_pairs(), groups(PROFILE_OF_TRIPS)],
    "Ways from one stay to the next, 500 m or more away; most of those under 2 km are missed."
    => Counted Counted {
        readings: &[read("trips", ROWS)],
        parts: PARTS_OF_TRIPS,
        also_adds_over: &[D::DayType],
        ..ADDED
    };

    DAILY_TRIPS "daily_trips", Count, ORIGINS,
    [by(DAY_TYPE), by(DAY_TYPE).arriving(), by(DAY_TYPE).in_pairs(), by(DAYPARTS).in_pairs(), by(&[D::DayType, D::Purpose]).in_pairs()],
    "The trips of a kind of day, divided by its measured days."
    => Counted Counted { readings: &[read("trips", AVERAGE_DAY)], parts: PARTS_OF_TRIPS, ..DAILY };

    TRAVELLERS "travellers", People, ORIGINS,
    [WHOLE.in_pairs()],
    "Different people who made a trip."
    => Counted Counted { readings: &[read("trips", PEOPLE_COLUMN)], ..DIFFERENT };

    KILOMETRES "kilometres", Count, ORIGINS,
    [WHOLE, groups(PROFILE_OF_TRIPS)],
    "The length of all trips, in a straight line."
    => Counted Counted { readings: &[read("trips", "kilometres")], parts: PARTS_OF_TRIPS, ..ADDED };

    TRIP_LENGTH "trip_length", Mean, ORIGINS,
    [WHOLE, groups(PROFILE_OF_TRIPS)],
    "The kilometres of an average trip, in a straight line."
    => Quotient Quotient { of: &KILOMETRES, over: &TRIPS, over_all_sites: false, is_daily: false };

    TRIP_RATE "trip_rate", Mean, &[],
    [WHOLE],
    "Trips for each resident and day."
    => Quotient Quotient { of: &TRIPS, over: &RESIDENTS, over_all_sites: false, is_daily: true };

    COMMUTERS "commuters", People, &[D::NightHome, D::NightHomeLad],
    [WHOLE, WHOLE.arriving(), WHOLE.in_pairs()],
    "People who live in one place, and work or study in another or elsewhere in the same, 1 km or more from home."
    => Counted Counted {
        readings: &[read("commuting", ROWS), read("commuting", PEOPLE_COLUMN)],
        parts: &[D::NightHome, D::NightHomeLad, D::Workplace, D::WorkplaceLad],
        ..DIFFERENT
    };

    AUDIENCE "audience", People, SITES,
    [WHOLE, groups(PROFILE_OF_SITES), by(GENDER_AND_AGE)],
    "Different people who used a site over the mobile network; without a site, those who used any."
    => Counted Counted {
        readings: &[
            read("web_audience", PEOPLE_COLUMN),
            read("web_usage", PEOPLE_COLUMN),
            read("web_reach", PEOPLE_COLUMN),
            read("web_overlap", PEOPLE_COLUMN),
            read("web_profiles", PEOPLE_COLUMN),
        ],
        parts: GROUPS,
        also_adds_over: &[D::Combination],
        index_bases: &[&AUDIENCE],
        ..DIFFERENT
    };

    SHARED_AUDIENCE "shared_audience", People, &[D::Site],
    [groups(D::ALSO_SITE.as_slice())],
    "Different people who used both a site and another one; a share is of the first site's audience."
    => Counted Counted { readings: &[read("web_cross_visit", PEOPLE_COLUMN)], within: Some(&AUDIENCE), ..DIFFERENT };

    DAILY_AUDIENCE "daily_audience", Count, SITES,
    [WHOLE],
    "The audience of an average day."
    => Counted Counted { readings: &[read("web_usage", AVERAGE_DAY)], within: Some(&AUDIENCE), ..DAILY };

    LOCAL_AUDIENCE "local_audience", People, PLACES,
    [groups(&[D::Site, D::Category])],
    "Different people who were seen to stay in a place, and used a site anywhere."
    => Counted Counted { readings: &[read("place_web", PEOPLE_COLUMN)], within: Some(&PEOPLE), ..DIFFERENT };

    REACH "reach", Percent, SITES,
    [WHOLE, groups(PROFILE_OF_SITES)],
    "The audience of a site, as a share of all who used any site."
    => Quotient Quotient { of: &AUDIENCE, over: &AUDIENCE, over_all_sites: true, is_daily: false };

    WEB_VISITS "web_visits", Count, SITES,
    [WHOLE, groups(&[D::Daypart])],
    "Visits to a site; a visit ends after 30 minutes without use, and at midnight."
    => Counted Counted {
        readings: &[read("web_usage", ROWS), read("web_reach", ROWS)],
        parts: &[D::Daypart],
        also_adds_over: &[D::Site, D::Category],
        ..ADDED
    };

    WEB_MINUTES "web_minutes", Count, SITES,
    [WHOLE],
    "The minutes of use in those visits; each second belongs to one site."
    => Counted Counted {
        readings: &[read("web_usage", "minutes")],
        also_adds_over: &[D::Site, D::Category],
        ..ADDED
    };

    VISITS_PER_USER "visits_per_user", Mean, SITES,
    [WHOLE],
    "Visits to a site for each person of its audience, on all measured days together."
    => Quotient Quotient { of: &WEB_VISITS, over: &AUDIENCE, over_all_sites: false, is_daily: false };

    MINUTES_PER_USER "minutes_per_user", Mean, SITES,
    [WHOLE],
    "Minutes on a site for each person of its audience, on all measured days together."
    => Quotient Quotient { of: &WEB_MINUTES, over: &AUDIENCE, over_all_sites: false, is_daily: false };
}

impl Measure {
    /// The measure of a name.
    #[must_use]
    pub fn named(name: &str) -> Option<&'static Self> {
        ALL.iter().copied().find(|measure| measure.name == name)
    }

    /// The products that have its own cells, the best first. A reader needs one of them.
    #[must_use]
    pub fn measured_by(&self) -> Vec<&'static str> {
        let mut products = Vec::new();
        for reading in self.counted().readings {
            if !products.contains(&reading.product) {
                products.push(reading.product);
            }
        }
        products
    }

    /// The products that any of its figures may come from, comparisons and indexes included.
    #[must_use]
    pub fn products(&self) -> Vec<&'static str> {
        let read_by = |measure: &Self| {
            measure.counted().readings.iter().map(|reading| reading.product).collect()
        };
        let mut products: Vec<&'static str> = read_by(self);
        match &self.formula {
            Formula::Counted(counted) => {
                let scaled_to = (counted.residents == Residents::Included).then_some(&VISITORS);
                products.extend(
                    counted
                        .index_bases
                        .iter()
                        .copied()
                        .chain(scaled_to)
                        .chain(counted.sizes_crowds_by)
                        .chain(self.bounding_measures())
                        .flat_map::<Vec<_>, _>(read_by),
                );
            }
            Formula::Quotient(quotient) => products.extend::<Vec<_>>(read_by(quotient.over)),
        }
        products.sort_unstable();
        products.dedup();
        products
    }

    /// The measures that may bound its figures, directly or through each other.
    fn bounding_measures(&self) -> Vec<&'static Self> {
        let counted = self.counted();
        let nearest = [counted.within, counted.contains].into_iter().flatten();
        let mut measures: Vec<&Self> =
            nearest.flat_map(|other| [vec![other], other.bounding_measures()].concat()).collect();
        // People by their home are among its residents.
        measures.extend(
            (self.unit == Unit::People && counted.parts.contains(&D::District))
                .then_some(&RESIDENTS),
        );
        measures
    }

    /// Whether its figures may be put together over the labels of a key.
    #[must_use]
    pub fn adds_over(&self, key: Dimension) -> bool {
        self.counted().adds_over(key)
    }

    /// Whether it is of an average day, so that periods of any length compare.
    #[must_use]
    pub fn is_of_average_day(&self) -> bool {
        self.counted().over_days == OverDays::Mean
    }

    /// What it divides, unless it is counted.
    #[must_use]
    pub const fn quotient(&self) -> Option<&Quotient> {
        match &self.formula {
            Formula::Counted(_) => None,
            Formula::Quotient(quotient) => Some(quotient),
        }
    }

    /// Whether it takes cells from a column of a table with these keys, and prefers no other column of that product.
    #[must_use]
    pub fn is_best_read_from(&self, product: &str, column: &str, keys: &[Dimension]) -> bool {
        let readings = self.counted().readings.iter();
        let best =
            readings.clone().find(|reading| reading.product == product && reading.fits(keys));
        // A date has no average day, and its column comes after that one.
        let of_date = readings
            .filter(|_| keys.contains(&D::Day))
            .find(|reading| reading.product == product && reading.needs == DAY);
        of_date.or(best).is_some_and(|reading| reading.column == column)
    }

    /// Its cells, or those of its dividend.
    pub(crate) fn counted(&self) -> &Counted {
        match &self.formula {
            Formula::Counted(counted) => counted,
            Formula::Quotient(quotient) => quotient.of.counted(),
        }
    }
}

impl PartialEq for Measure {
    fn eq(&self, other: &Self) -> bool {
        self.name == other.name
    }
}

impl Counted {
    /// Whether cells that differ in a key may be put together.
    pub fn adds_over(&self, key: Dimension) -> bool {
        // A day's visitor may have stays of several lengths, and is then in each of these bands.
        let counts_twice =
            key == D::Dwell && self.readings.iter().any(|reading| reading.column == AVERAGE_DAY);
        self.parts.contains(&key) && !counts_twice
            || self.also_adds_over.contains(&key)
            || key == D::Day && self.over_days != OverDays::Distinct
    }
}
