//! What the homes of a month come from. The name of their version says it, since another source gives other homes.

use crate::vault::Snapshot;
use crate::vault::manifest::PeriodRecord;

/// Where people's homes come from. It follows from mappings and declared days, never from a row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum HomeSource {
    /// The postcodes of a customer record, if there are any.
    Addresses,
    /// Where people spend their nights, because the customer record has no postcodes.
    Nights,
    /// The same without any customer record, so that nobody has an age or a gender either.
    NightsAlone,
    /// The postcodes of a customer record without years of birth, whose adults the operator attests.
    AddressesAlone,
}

impl HomeSource {
    /// That of a month with these files and days.
    #[must_use]
    pub fn of(record: &PeriodRecord) -> Self {
        // An earlier version did not record the columns of its files.
        let may_have = |column: &str| {
            record
                .loaded
                .iter()
                .any(|file| file.attributes.as_ref().is_none_or(|all| all.contains(column)))
        };
        if may_have("postcode") && !may_have("birth_year") {
            Self::AddressesAlone
        } else if may_have("postcode") || record.stay.days.is_empty() {
            Self::Addresses
        } else if may_have("birth_year") {
            Self::Nights
        } else {
            Self::NightsAlone
        }
    }

    /// How the name of a version of such homes begins.
    #[must_use]
    pub const fn prefix(self) -> &'static str {
        match self {
            Self::Addresses => "",
            Self::Nights => "nights-",
            Self::NightsAlone => "events-",
            Self::AddressesAlone => "ageless-",
        }
    }

    /// Whether nobody has an address.
    #[must_use]
    pub const fn is_of_nights(self) -> bool {
        matches!(self, Self::Nights | Self::NightsAlone)
    }

    /// Whether nobody has an age.
    #[must_use]
    pub const fn lacks_ages(self) -> bool {
        matches!(self, Self::NightsAlone | Self::AddressesAlone)
    }
}

impl Snapshot {
    /// What its homes come from. Night homes go when the stays do.
    #[doc(hidden)]
    #[must_use]
    pub fn home_source(&self) -> HomeSource {
        let is_named = |source: &HomeSource| {
            self.homes.starts_with(source.prefix())
                && !(source.is_of_nights() && self.stays.days.is_empty())
        };
        [HomeSource::Nights, HomeSource::NightsAlone, HomeSource::AddressesAlone]
            .into_iter()
            .find(is_named)
            .unwrap_or(HomeSource::Addresses)
    }

    /// Whether night homes take the place of addresses.
    #[doc(hidden)]
    #[must_use]
    pub fn has_night_homes(&self) -> bool {
        self.home_source().is_of_nights()
    }
}
