//! The kinds of customer whom some tables count and others do not. A release of residents publishes their shares, so that
//! each table is weighted by the people whom it counts. Source: docs/population.md.

/// How the `rows` of a quality record about a kind of customer begin.
pub const PREFIX: &str = "customers ";

/// What the events say of a customer with a home.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Standing {
    /// The phone was seen, and the home is the address.
    AtAddress,
    /// There is an address, and no event.
    Dormant,
    /// There is no address, and the home is where the nights are spent.
    AtNightHome,
}

/// One of six groups that divide the customers with a home.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct CustomerKind {
    /// What the events say.
    pub standing: Standing,
    /// Whether the tables of residents have the customer: they lack those of unknown age, if any is by age.
    pub is_in_tables: bool,
}

impl CustomerKind {
    /// The first is the ordinary customer, whose share is not published.
    pub const ALL: [Self; 6] = [
        Self::new(Standing::AtAddress, true),
        Self::new(Standing::Dormant, true),
        Self::new(Standing::AtNightHome, true),
        Self::new(Standing::AtAddress, false),
        Self::new(Standing::Dormant, false),
        Self::new(Standing::AtNightHome, false),
    ];

    /// The kind with these traits.
    #[must_use]
    pub const fn new(standing: Standing, is_in_tables: bool) -> Self {
        Self { standing, is_in_tables }
    }

    /// The `rows` of the record whose `coverage` is the share of all customers with a home who are of this kind, and
    /// live in this district: `customers dormant in LS6`. Without one, they live in a district that has no such record.
    #[must_use]
    pub fn rows(self, district: Option<&str>) -> String {
        let standing = match self.standing {
            Standing::AtAddress => "at_address",
            Standing::Dormant => "dormant",
            Standing::AtNightHome => "at_night_home",
        };
        let age = if self.is_in_tables { "" } else { "_without_age" };
        let place = district.map_or_else(|| " elsewhere".to_owned(), |code| format!(" in {code}"));
        format!("{PREFIX}{standing}{age}{place}")
    }

    /// The kind that a record with these `rows` is about.
    #[doc(hidden)]
    #[must_use]
    pub fn of_record(rows: &str) -> Option<Self> {
        Self::ALL
            .into_iter()
            .find(|kind| rows.starts_with(&kind.rows(Some(""))) || rows == kind.rows(None))
    }
}
