//! The levels of a geography, from sectors to countries.

use std::fmt;
use std::str::FromStr;

/// How fine a zone is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Level {
    /// The finest: where people live.
    Sector,
    /// Sectors together: where people are seen.
    District,
    /// Districts together: what a policy covers.
    Area,
    /// Areas together.
    Region,
    /// Regions together.
    Country,
    /// Sectors together, by who governs them.
    Lad,
}

impl Level {
    /// All, the finest first.
    pub const ALL: [Self; 6] =
        [Self::Sector, Self::District, Self::Area, Self::Region, Self::Country, Self::Lad];

    /// Its name in files.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Sector => "sector",
            Self::District => "district",
            Self::Area => "area",
            Self::Region => "region",
            Self::Country => "country",
            Self::Lad => "lad",
        }
    }
}

impl FromStr for Level {
    type Err = ();

    fn from_str(text: &str) -> Result<Self, ()> {
        Self::ALL.into_iter().find(|it| it.name() == text).ok_or(())
    }
}

impl fmt::Display for Level {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(self.name())
    }
}
