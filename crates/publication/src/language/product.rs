//! What each product declares of itself, for all code that treats products differently.
//!
//! Code may ask for a product by its name, but never tests a name to decide what to do: it reads these properties.
//! They are kept here, and not with the product's tables in `planning`, because a reader of a release has only the name
//! in its manifest. No property is stored or hashed, so a release of any age has those of its product.

/// The product that is the [base of weights](Properties::is_base_of_weights), for code that fetches its releases.
pub const RESIDENTS: &str = "residents";

/// The product that [has releases for single partners](Properties::has_own_releases).
pub const ZONE_VISITORS: &str = "zone_visitors";

/// The properties of a product.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
#[expect(clippy::struct_excessive_bools, reason = "a product may have any of them")]
pub struct Properties {
    /// What its column `people` counts.
    pub people: People,
    /// What its column `rows` counts.
    pub rows: Rows,
    /// It counts customers by their home. Weights compare these counts with the census, and they give the operator's
    /// size and the share of consent.
    pub is_base_of_weights: bool,
    /// A partner can have it released for its own zones, beside the public release of the month.
    pub has_own_releases: bool,
    /// Its tables by home give the shares of a catchment.
    pub gives_catchment: bool,
    /// Its total of a district is the number of unique visitors.
    pub gives_unique_visitors: bool,
    /// It measures the share of web records whose host is readable.
    pub gives_visibility: bool,
    /// Its tables may sum the visits, minutes and days of sites.
    pub sums_visits: bool,
    /// It sums calls, texts and data, which are recorded and not inferred.
    pub sums_services: bool,
}

/// What the column `people` counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum People {
    /// The operator's customers.
    Customers,
    /// Those who used the network, which is not everybody who was there.
    ActivePhones,
    /// SIMs of foreign operators.
    SimsFromAbroad,
}

/// What the column `rows` counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Rows {
    /// The rows of a view, which have no better name.
    Records,
    /// Visits to sites.
    Visits,
    /// Stays in places.
    Stays,
    /// Trips from a stay to the next.
    Trips,
    /// Overnight trips and same-day visits, within the country or across its border.
    Journeys,
    /// Different people by home and place of work, with an estimate of those who left no trace.
    Commuters,
    /// Footfall: different people who do not live in the place, with the same estimate.
    NonResidents,
}

impl Rows {
    /// Their name in titles and units.
    #[must_use]
    pub const fn plural(self) -> &'static str {
        match self {
            Self::Records => "records",
            Self::Visits => "visits",
            Self::Stays => "stays",
            Self::Trips => "trips",
            Self::Journeys => "journeys",
            Self::Commuters => "commuters",
            Self::NonResidents => "non-residents",
        }
    }
}

const PLAIN: Properties = Properties {
    people: People::Customers,
    rows: Rows::Records,
    is_base_of_weights: false,
    has_own_releases: false,
    gives_catchment: false,
    gives_unique_visitors: false,
    gives_visibility: false,
    sums_visits: false,
    sums_services: false,
};
const OF_VISITS: Properties = Properties { rows: Rows::Visits, ..PLAIN };
const OF_STAYS: Properties = Properties { rows: Rows::Stays, ..PLAIN };
const OF_JOURNEYS: Properties = Properties { rows: Rows::Journeys, ..PLAIN };
const OF_FOOTFALL: Properties = Properties { rows: Rows::NonResidents, ..PLAIN };

/// Every product that was ever released keeps its line, since its folders can still be read.
pub const DECLARED: &[(&str, Properties)] = &[
    (RESIDENTS, Properties { is_base_of_weights: true, ..PLAIN }),
    ("presence", Properties { people: People::ActivePhones, ..PLAIN }),
    ("web_audience", Properties { gives_visibility: true, ..OF_VISITS }),
    ("footfall", OF_FOOTFALL),
    ("visitors", Properties { gives_catchment: true, gives_unique_visitors: true, ..OF_STAYS }),
    ("catchment", Properties { gives_catchment: true, ..OF_STAYS }),
    ("trips", Properties { rows: Rows::Trips, ..PLAIN }),
    ("commuting", Properties { rows: Rows::Commuters, ..PLAIN }),
    ("mobility", PLAIN),
    ("cross_visit", PLAIN),
    ("present_population", PLAIN),
    ("daily_presence", PLAIN),
    ("inbound", Properties { people: People::SimsFromAbroad, ..OF_JOURNEYS }),
    ("outbound", OF_JOURNEYS),
    ("home_agreement", PLAIN),
    ("migration", PLAIN),
    ("activity", Properties { sums_services: true, ..PLAIN }),
    (ZONE_VISITORS, Properties { has_own_releases: true, ..OF_STAYS }),
    ("web_usage", Properties { sums_visits: true, ..OF_VISITS }),
    ("web_reach", OF_VISITS),
    ("web_overlap", OF_VISITS),
    ("place_web", OF_VISITS),
    ("profiles", OF_STAYS),
    ("footfall_profiles", OF_FOOTFALL),
    ("zone_footfall", OF_FOOTFALL),
    ("web_profiles", OF_VISITS),
    ("web_cross_visit", OF_VISITS),
    ("tourism", OF_JOURNEYS),
    ("displacement", PLAIN),
    ("footfall_week", OF_FOOTFALL),
    ("zone_footfall_week", OF_FOOTFALL),
];

impl Properties {
    /// Those of a product. Anything else, such as the answer to a question, counts customers and has no other property.
    #[must_use]
    pub fn of(product: &str) -> Self {
        let line = DECLARED.iter().find(|(name, _)| *name == product);
        line.map_or(PLAIN, |(_, properties)| *properties)
    }

    /// Whether it leaves out the people who live in a place.
    #[must_use]
    pub const fn counts_non_residents(self) -> bool {
        matches!(self.rows, Rows::NonResidents)
    }

    /// Whether its column `rows` counts different people, seen or not.
    #[must_use]
    pub const fn rows_are_people(self) -> bool {
        matches!(self.rows, Rows::Commuters | Rows::NonResidents)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn having(property: fn(Properties) -> bool) -> Vec<&'static str> {
        DECLARED
            .iter()
            .map(|(name, _)| *name)
            .filter(|name| property(Properties::of(name)))
            .collect()
    }

    #[test]
    fn a_product_that_is_fetched_for_a_property_is_the_only_one_that_has_it() {
        assert_eq!(having(|product| product.is_base_of_weights), [RESIDENTS]);
        assert_eq!(having(|product| product.has_own_releases), [ZONE_VISITORS]);
    }

    #[test]
    fn a_property_follows_from_a_declaration_and_not_from_the_words_of_a_name() {
        assert_eq!(
            having(Properties::counts_non_residents),
            [
                "footfall",
                "footfall_profiles",
                "zone_footfall",
                "footfall_week",
                "zone_footfall_week"
            ]
        );
        for undeclared in ["question", "cobweb", "footfall_2", ""] {
            assert_eq!(Properties::of(undeclared), PLAIN, "{undeclared}");
        }
    }
}
