//! The model: every dimension, measure and view, declared once.
//!
//! Code lists, the layout of rows, the columns of SQL, the canonical form of a question, the checks of a policy and the
//! reference pages derive from these three tables. A new line takes the next free number and stands under
//! `#[cfg(feature = "additions")]`. Existing lines keep their numbers and their order, because the hashes of stored plans
//! depend on both. Recipes: docs/recipes.md.

mod declare;
mod facts;

use reference::{AgeBand, Gender, Level};

use crate::dimension::bands::{self as b, DAY_TYPES, GENDERS_PLUS, PASSER, STAYERS};
use Dimension as D;
use Holds::{Amount, Bin};
use declare::declare;
pub use facts::{Column, Field, Holds, OfDimension, OfMeasure, OfView, Reads, Role, Values};
use facts::{bands, bin, carried, counted, home, of, place, sum, view, words, zone};

const SEGMENTS: [&str; 4] = [STAYERS[0], STAYERS[1], STAYERS[2], PASSER];

declare! {
    /// Something that people are grouped by.
    Dimension: OfDimension {
        /// A named list of sites, as one audience.
        List = 14, "list", of(Field::Lists, Values::Given).fine();
        /// Which members of a named list a person visited, and no others of it.
        Combination = 15, "combination", of(Field::Lists, Values::Given).fine();
        /// The least number of visits that a person made.
        VisitsAtLeast = 17, "visits_at_least", of(Field::Lists, Values::Given);
        /// A single day, or the loaded days of the month up to it.
        Span = 16, "span", of(Field::Lists, Values::Given);
        /// Home sector.
        Sector = 3, "sector", home(Level::Sector, 0).hashed();
        /// Home district.
        District = 4, "district", home(Level::District, 10).hashed();
        /// Home area.
        Area = 5, "area", home(Level::Area, 30).hashed();
        /// Own zone in which a person was seen.
        Zone = 28, "zone", zone(Role::Present);
        /// Own zone in which a trip began.
        OriginZone = 29, "origin_zone", zone(Role::Origin);
        /// Own zone in which a trip ended.
        DestinationZone = 30, "destination_zone", zone(Role::Destination);
        /// District where a person was present.
        PresentIn = 8, "present_in", place(Role::Present, Level::District).hashed();
        /// Local authority where a person stayed.
        PresentLad = 19, "present_lad", place(Role::Present, Level::Lad);
        /// A second district where the same person stayed.
        AlsoIn = 45, "also_in", place(Role::AlsoIn, Level::District);
        /// A second local authority where the same person stayed.
        AlsoInLad = 46, "also_in_lad", place(Role::AlsoIn, Level::Lad);
        /// Mobile country code (ITU-T E.212) of a visitor's SIM, or of the main destination of a journey abroad.
        Mcc = 47, "mcc", of(Field::Band, Values::Numbers(200, 800));
        /// Whether a journey has a night.
        Journey = 48, "journey", words(&b::JOURNEYS);
        /// Nights of an overnight journey, in bands.
        #[cfg(feature = "additions")]
        LengthOfStay = 52, "length_of_stay", bands(b::LENGTHS_OF_STAY);
        /// District in which a trip began.
        Origin = 20, "origin", place(Role::Origin, Level::District);
        /// Local authority in which a trip began.
        OriginLad = 21, "origin_lad", place(Role::Origin, Level::Lad);
        /// District in which a trip ended.
        Destination = 22, "destination", place(Role::Destination, Level::District);
        /// Local authority in which a trip ended.
        DestinationLad = 23, "destination_lad", place(Role::Destination, Level::Lad);
        /// District in which a person spent most nights.
        NightHome = 24, "night_home", place(Role::NightHome, Level::District);
        /// Local authority in which a person spent most nights.
        NightHomeLad = 25, "night_home_lad", place(Role::NightHome, Level::Lad);
        /// District in which a person worked or studied.
        Workplace = 26, "workplace", place(Role::Workplace, Level::District);
        /// Local authority in which a person worked or studied.
        WorkplaceLad = 27, "workplace_lad", place(Role::Workplace, Level::Lad);
        /// Local civil day of the period.
        Day = 18, "day", of(Field::Day, Values::Given).fine().hashed();
        /// Local hour, 0 to 23.
        Hour = 9, "hour", of(Field::Hour, Values::Numbers(0, 24)).fine().hashed();
        /// Part of the local day.
        Daypart = 32, "daypart", of(Field::Hour, Values::Bands(b::DAYPARTS)).fine();
                /// Day of the week, from 1 for Monday to 7 for Sunday; a public holiday counts on its own day.
        #[cfg(feature = "additions")]
        DayOfWeek = 53, "day_of_week", of(Field::Day, Values::Given).fine();
        /// Weekday, or weekend and public holidays.

        DayType = 10, "day_type", of(Field::Weekend, Values::Words(&DAY_TYPES)).hashed();
        /// What a person was on one occasion in an own zone: resident, worker, visitor or passer-through.
        ZoneSegment = 31, "zone_segment", of(Field::Of(D::Segment), Values::Words(&SEGMENTS));
        /// What a place is to a person: resident, worker, visitor or passer-through.
        Segment = 33, "segment", words(&SEGMENTS).dividing();
        /// Whether most of a stay lay between 20:00 and 08:00.
        Night = 34, "night", words(&["no", "yes"]);
        /// Length of a stay, in bands.
        Dwell = 35, "dwell", bands(b::DWELL);
        /// On how many days of the month a person stayed in a district, in bands.
        VisitFrequency = 41, "visit_frequency", bands(b::VISIT_FREQUENCIES).dividing();
        /// Distance from the home sector of the customer record to the middle of a district, in bands.
        HomeDistance = 42, "home_distance", bands(b::RINGS).dividing();
        /// Whether a trip had the home, and the place of work, at its ends.
        Purpose = 36, "purpose", words(&b::PURPOSES);
        /// Whether a trip began at home, at the place of work or study, or elsewhere.
        OriginActivity = 43, "origin_activity", words(&b::ACTIVITIES);
        /// The same of its end.
        DestinationActivity = 44, "destination_activity", words(&b::ACTIVITIES);
        /// Distance between the masts at the ends of a trip, in bands.
        DistanceBand = 37, "distance_band", bands(b::DISTANCES);
        /// Days with a stay away from home, in bands.
        DaysAway = 38, "days_away", bands(b::DAYS_AWAY);
        /// Trips on an average day on which the person was seen.
        TripsADay = 39, "trips_a_day", bands(b::TRIPS_A_DAY);
        /// Radius of gyration of a person's stays, in bands.
        Radius = 40, "radius", bands(b::RADII);
        /// The smallest place that has both the night home and the home of the customer record.
        HomeAgreement = 49, "home_agreement", words(&b::AGREEMENTS);
        /// Registrable domain on the public site list.
        Site = 11, "site", of(Field::Site, Values::Given).fine().hashed();
        /// Brand of a site on the day of a visit.
        Brand = 13, "brand", of(Field::Site, Values::Given).fine();
        /// Owner of that brand.
        #[cfg(feature = "additions")]
        Owner = 50, "owner", of(Field::Site, Values::Given).fine();
        /// A second site that the same person used.
        #[cfg(feature = "additions")]
        AlsoSite = 51, "also_site", of(Field::Lists, Values::Given).fine();
        /// Category of a site on the public site list.
        Category = 12, "category", of(Field::Site, Values::Given).hashed();
        /// Gender of the customer record: F, M, X.
        Gender = 0, "gender", of(Field::Attribute(0), Values::Listed(|| Gender::ALL.map(Gender::code).into())).hashed();
        /// Gender with everybody who is neither F nor M distributed over the two by the person's coin: F+, M+.
        GenderPlus = 1, "gender_plus", of(Field::Of(D::Gender), Values::Groups(&GENDERS_PLUS, &[0, 1, 0, 1])).hashed();
        /// Age band of the customer record: 18-24 to 75+.
        AgeBand = 2, "age_band", of(Field::Attribute(1), Values::Listed(|| AgeBand::ALL.map(AgeBand::label).into())).hashed();
        /// Home region.
        Region = 6, "region", home(Level::Region, 40).hashed();
        /// Home local authority: whole sectors, across districts.
        Lad = 7, "lad", home(Level::Lad, 20).hashed();
    }
}

declare! {
    /// Something of a person that is summed in a cell; at least one unit of whoever is in the cell.
    Measure: OfMeasure {
        /// Rows of the view; stays and trips are weighted for those that left no trace.
        Rows = 0, "rows", counted("rows", "the number of stays, trips or visits, with noise; in footfall and commuting, different people, seen or not; NULL where one person could account for a fiftieth");
        /// Minutes of the rows; 26 hours a day at most.
        Minutes = 1, "minutes", carried("minutes", 1_560, "the minutes of visits, with noise; NULL where one person could account for a fiftieth");
        /// People of an average day: days on which a person was there, divided by the days that were loaded.
        AverageDay = 2, "average_day", counted("people", "people or, in trips, trips on an average day, over the loaded days, with noise");
        /// Kilometres of trips, in a straight line from mast to mast, each at least one.
        Kilometres = 3, "kilometres", carried("km", 400, "kilometres of the trips, in a straight line from mast to mast, with noise");
        /// Nights of journeys that have any.
        Nights = 4, "nights", carried("nights", 1, "nights of the journeys, with noise");
        /// Calls of the people who made or took any.
        Calls = 5, "calls", carried("calls", 50, "calls of the people who made or took any, with noise");
        /// Texts of the people who sent or got any.
        Texts = 6, "texts", carried("texts", 100, "texts of the people who sent or got any, with noise");
        /// Megabytes of the people who used half of one or more in an hour and district.
        Megabytes = 7, "megabytes", carried("MB", 5_000, "megabytes of the people who used data, with noise");
        /// Stays or trips that events show, without weights.
        Observed = 8, "observed", counted("rows", "the stays or trips that events show, without weights, with noise");
    }
}

const PERSON: Column = (
    "subscriber_id",
    Holds::Person,
    "the person; for COUNT(DISTINCT subscriber_id), or as the key of a join",
);
const AREA: Column = ("area", Bin(D::PresentIn), "where the person stayed");
const DISTRICT: Column =
    ("district", Bin(D::PresentIn), "where the person stayed; the same as area");
const LAD: Column = ("lad", Bin(D::PresentLad), "where the person stayed");
const ZONE: Column = bin(D::Zone, "own zone of the stay; using it leaves out stays elsewhere");
const DAY: Column = bin(D::Day, "calendar day in local time");
const DAY_TYPE: Column = bin(D::DayType, "weekday or weekend; a public holiday is weekend");
const DAYPART: Column = bin(D::Daypart, "when it began:");
const HOUR: Column = bin(D::Hour, "local hour in which it began, 0 to 23");
const ARRIVAL: Column = bin(
    D::Hour,
    "local hour of the arrival, 0 to 23; using it or daypart leaves out whoever was there since the day began",
);
const VISIT_HOUR: Column = bin(D::Hour, "local hour in which the visit began, 0 to 23");
const DWELL: Column = bin(D::Dwell, "length:");
const SEGMENT: Column = bin(D::Segment, "what the person is in that district or zone:");
const SITE: Column = bin(D::Site, "registrable domain on the public site list");
const BRAND: Column = bin(D::Brand, "brand of the site on the day of the visit");
#[cfg(feature = "additions")]
const OWNER: Column = bin(D::Owner, "company that owns the brand");
const CATEGORY: Column = bin(D::Category, "category of the site");
const OBSERVED: Column = sum(
    Measure::Observed,
    "SUM(observed) counts the rows that events show; COUNT(*) adds an estimate of those that left no trace",
);

/// The most stays or trips of a person, and the most visits, for each loaded day. The interval of a sum grows with them.
const STAYS: u64 = 12;
const VISITS: u64 = 100;

declare! {
    /// A registered private view: rows that depend on one person's records alone.
    View: OfView {
        /// One row a person: home and attributes of the customer record.
        Subscriber = 0, "subscriber", view(Reads::People, 1, &[]).in_sql(
            "one row per person, with attributes and home location from the customer file",
            &const { [
                PERSON,
                bin(D::Gender, "F, M or X; X includes people of unknown gender"),
                bin(D::AgeBand, "18-24 to 75+; NULL if unknown"),
                bin(D::Sector, "of the home"),
                bin(D::District, "of the home"),
                bin(D::Area, "of the home"),
                bin(D::Region, "of the home"),
                bin(D::Lad, "of the home"),
                ("id", Holds::Person, "an alias of subscriber_id"),
                bin(D::GenderPlus, "F+ or M+, as in releases: each person of gender X is in one of the two. Use it beside a total"),
            ] });
        /// One row for each visit of a person to a site.
        Visit = 2, "visit", view(Reads::Web, VISITS, &[]).in_sql(
            "one row per visit of a person to a listed site; a visit ends after 30 minutes without activity, and at midnight",
            &const { [
                PERSON, SITE, CATEGORY, DAY, VISIT_HOUR,
                sum(Measure::Minutes, "whole minutes of use, without those at other sites; conditions take a briefer visit as 1; \
                    SUM and AVG count at most 26 hours per person and day"),
                BRAND, DAY_TYPE, DAYPART,
                #[cfg(feature = "additions")] OWNER,
            ] });
        /// One row for each district, day and hour in which a person was seen; masts of two districts may take turns in each hour.
        Presence = 1, "presence", view(Reads::Presence, 48, &[]).in_sql(
            "one row for each district, day and hour in which a person was seen",
            &const { [
                PERSON,
                ("area", Bin(D::PresentIn), "where the person was seen"),
                DAY,
                bin(D::Hour, "local hour, 0 to 23"),
                ("district", Bin(D::PresentIn), "where the person was seen; the same as area"),
                DAY_TYPE, DAYPART,
            ] });
        /// One row for each stay of 15 minutes or more in a district, cut at midnight.
        Stay = 3, "stay", view(Reads::Stays, STAYS, &[Bin(D::HomeDistance), #[cfg(feature = "additions")] Bin(D::DayOfWeek)]).in_sql(
            "one row per stay in a district, from the inferred arrival to the inferred departure; a stay ends after 30 minutes elsewhere, and at midnight",
            &const { [
                PERSON, AREA, LAD, DAY, DAY_TYPE, DAYPART, ARRIVAL,
                sum(Measure::Minutes, "length, in steps of 5 minutes"),
                DWELL,
                bin(D::Segment, "what the person is in that district:"),
                bin(D::Night, "yes if most of the stay lay between 20:00 and 08:00, else no"),
                bin(D::VisitFrequency, "the person's days with a stay in that district, and at a regular place its probable silent days; new is one day:"),
                DISTRICT, OBSERVED,
            ] });
        /// One row for each way from a stay to the next.
        Trip = 4, "trip", view(Reads::Stays, STAYS, &[Bin(D::OriginActivity), Bin(D::DestinationActivity), Amount(Measure::Kilometres)]).in_sql(
            "one row per trip from a stay to the next; most trips under 2 km are missed, so their number is a lower bound",
            &const { [
                PERSON,
                ("from_lad", Bin(D::OriginLad), "in which the trip began"),
                ("to_lad", Bin(D::DestinationLad), "in which the trip ended"),
                ("from_area", Bin(D::Origin), "in which the trip began"),
                ("to_area", Bin(D::Destination), "in which the trip ended"),
                ("from_zone", Bin(D::OriginZone), "own zone in which the trip began; using it leaves out trips from elsewhere"),
                ("to_zone", Bin(D::DestinationZone), "own zone in which the trip ended; using it leaves out trips to elsewhere"),
                DAY, DAY_TYPE, DAYPART, HOUR,
                bin(D::Purpose, "home_work or home_other, in either direction; else other"),
                bin(D::DistanceBand, "between masts:"),
                sum(Measure::Minutes, "travel time, modelled from the distance and never longer than the silence between both stays"),
                ("from_district", Bin(D::Origin), "in which the trip began; the same as from_area"),
                ("to_district", Bin(D::Destination), "in which the trip ended; the same as to_area"),
                OBSERVED,
            ] });
        /// One row for each person with a stay: night home, place of work and mobility in the month.
        Routine = 5, "routine", view(Reads::Stays, 1, &[Bin(D::HomeAgreement)]).in_sql(
            "one row per person with a stay: night home, place of work or study, and mobility over the loaded days",
            &const { [
                PERSON,
                ("home_area", Bin(D::NightHome), "in which the person spent most nights"),
                ("home_lad", Bin(D::NightHomeLad), "in which the person spent most nights"),
                ("work_area", Bin(D::Workplace), "of work or study, 1 km or more from home"),
                ("work_lad", Bin(D::WorkplaceLad), "of work or study, 1 km or more from home"),
                bin(D::DaysAway, "days with a stay away from home:"),
                bin(D::TripsADay, "the same as trips_a_day_at_least"),
                bin(D::Radius, "radius of gyration:"),
                ("home_district", Bin(D::NightHome), "of most nights; the same as home_area"),
                ("work_district", Bin(D::Workplace), "of work or study; the same as work_area"),
                ("trips_a_day_at_least", Bin(D::TripsADay), "rounded mean, with an estimate of the trips that left no trace, and so no lower bound:"),
            ] });
        /// One row for each time that a person was seen in an own zone, staying or passing, cut at midnight.
        ZonePresence = 10, "zone_presence", view(Reads::Stays, STAYS, &[#[cfg(feature = "additions")] Bin(D::DayOfWeek)]).in_sql(
            "one row for each time that a person was seen in an own zone, staying or passing; it ends after 30 minutes without the person, and at midnight",
            &const { [
                PERSON,
                bin(D::Zone, "name of an own zone; zones may overlap, and count as one place unless you group by them"),
                DAY, DAY_TYPE, DAYPART, ARRIVAL,
                sum(Measure::Minutes, "length, in steps of 5 minutes"),
                DWELL,
                ("segment", Bin(D::ZoneSegment), "resident or worker of the zone; else visitor with a stay of 15 minutes or more, or passer without one"),
                bin(D::Night, "yes if most of the time lay between 20:00 and 08:00, else no"),
                OBSERVED,
            ] });
        /// One row for each visit to a site that began in an hour which the person spent mostly in one stay.
        LocatedVisit = 11, "located_visit", view(Reads::StaysAndWeb, VISITS, &[]).in_sql(
            "one row per visit to a listed site that began in an hour of which one stay covers half or more; other visits have no row",
            &const { [
                PERSON, AREA, LAD, ZONE, SEGMENT,
                bin(D::Day, "calendar day of the visit in local time"),
                VISIT_HOUR, SITE, CATEGORY, BRAND,
                sum(Measure::Minutes, "length of the visit, as in the view visit"),
                DISTRICT, DAY_TYPE, DAYPART,
                #[cfg(feature = "additions")] OWNER,
            ] });
        /// One row for each stay and each site that its person visited on any loaded day.
        StaySite = 12, "stay_site", view(Reads::StaysAndWeb, 1, &[Bin(D::Hour)]).in_sql(
            "one row per stay and per listed site that its person visited on any loaded day; only people can be counted",
            &const { [
                PERSON, AREA, LAD, ZONE, SEGMENT,
                bin(D::Day, "calendar day of the stay in local time"),
                bin(D::Daypart, "when the stay began:"),
                SITE, CATEGORY, BRAND, DISTRICT,
                #[cfg(feature = "additions")] OWNER,
            ] });
        /// One row for each full hour at which a person's place is known: a person is in one place at a time.
        Present = 6, "present", view(Reads::Stays, 24, &[Bin(D::PresentIn), Bin(D::PresentLad), Bin(D::Day), Bin(D::Hour), Bin(D::Daypart), Bin(D::DayType), Bin(D::Segment)]);
        /// One row for each ordered pair of places in which a person stayed; a place also pairs with itself.
        Pair = 7, "pair", view(Reads::Stays, 1, &[Bin(D::PresentIn), Bin(D::PresentLad), Bin(D::AlsoIn), Bin(D::AlsoInLad)]);
        /// One row for each journey of a SIM from abroad; no other view has these SIMs.
        Inbound = 8, "inbound", view(Reads::Stays, 1, &[Bin(D::PresentIn), Bin(D::PresentLad), Bin(D::Mcc), Bin(D::Journey), Amount(Measure::Nights)]);
        /// One row for each journey of a customer abroad.
        Outbound = 9, "outbound", view(Reads::Stays, 1, &[Bin(D::Mcc), Bin(D::Journey), Amount(Measure::Nights)]);
        /// One row for each district, day and hour in which a person made calls, one for texts, and one for data.
        Activity = 13, "activity", view(Reads::Activity, 48, &[Bin(D::PresentIn), Bin(D::Day), Bin(D::Hour), Bin(D::Daypart), Bin(D::DayType),
            Amount(Measure::Calls), Amount(Measure::Texts), Amount(Measure::Megabytes)]);
        /// One row for each person whose home of the last six months lies in another authority than that of the six before.
        Migration = 14, "migration", OfView { earlier_months: 11, ..view(Reads::Stays, 1, &[Bin(D::OriginLad), Bin(D::DestinationLad)]) };
        /// One row for each overnight trip or same-day visit of a customer, at its main destination in the country or abroad;
        /// in a table by day, one for each of its nights. `outbound` is its part abroad, and `inbound` the same for foreign SIMs.
        #[cfg(feature = "additions")]
        Journey = 15, "journey", view(Reads::Stays, 1, &[Bin(D::PresentIn), Bin(D::PresentLad), Bin(D::Mcc), Bin(D::Journey), Bin(D::LengthOfStay), Bin(D::Day),
            Amount(Measure::Nights)]);
        /// One row for each night that a person spends outside the district of their home: a person is in one place at 03:00.
        #[cfg(feature = "additions")]
        NightAway = 16, "night_away", view(Reads::Stays, 1, &[Bin(D::PresentIn), Bin(D::PresentLad), Bin(D::Day)]);
    }
}
