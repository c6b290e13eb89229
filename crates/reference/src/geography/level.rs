//! The graph of levels: each is declared once here, with its names and the levels that contain it.
//!
//! A level is a role, which every geography fills with zones of its own ([`super::Levels`]). Plans and their hashes
//! name the role. A new level stands under `#[cfg(feature = "additions")]` (docs/recipes.md).

use std::fmt;
use std::str::FromStr;

/// How fine a zone is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[cfg_attr(feature = "additions", non_exhaustive)]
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

struct Declared {
    level: Level,
    name: &'static str,
    label: &'static str,
    plural: &'static str,
    parents: &'static [Level],
    above: Option<Level>,
    /// The code of its zone in the built-in geography, from those of a sector, its authority, region and country.
    built_in: fn([&str; 4]) -> &str,
}

/// In the order of the variants. A postcode area may cross regions, so `above` says less than `parents`.
const GRAPH: &[Declared] = &[
    Declared {
        level: Level::Sector,
        name: "sector",
        label: "sector",
        plural: "sectors",
        parents: &[Level::District, Level::Lad, Level::Region],
        above: Some(Level::District),
        built_in: |[sector, ..]| sector,
    },
    Declared {
        level: Level::District,
        name: "district",
        label: "district",
        plural: "districts",
        parents: &[Level::Area],
        above: Some(Level::Area),
        built_in: |[sector, ..]| sector.split(' ').next().unwrap_or_default(),
    },
    Declared {
        level: Level::Area,
        name: "area",
        label: "area",
        plural: "areas",
        parents: &[],
        above: Some(Level::Region),
        built_in: |[sector, ..]| sector.split(char::is_numeric).next().unwrap_or_default(),
    },
    Declared {
        level: Level::Region,
        name: "region",
        label: "region",
        plural: "regions",
        parents: &[Level::Country],
        above: Some(Level::Country),
        built_in: |[_, _, region, _]| region,
    },
    Declared {
        level: Level::Country,
        name: "country",
        label: "country",
        plural: "countries",
        parents: &[],
        above: None,
        built_in: |[.., country]| country,
    },
    Declared {
        level: Level::Lad,
        name: "lad",
        label: "local authority",
        plural: "local authorities",
        parents: &[],
        above: Some(Level::Region),
        built_in: |[_, lad, ..]| lad,
    },
];

impl Level {
    /// All, the finest first.
    pub const ALL: [Self; GRAPH.len()] = {
        let (mut all, mut at) = ([Self::Sector; GRAPH.len()], 0);
        while at < all.len() {
            all[at] = GRAPH[at].level;
            assert!(all[at].position() == at);
            at += 1;
        }
        all
    };

    /// Its position in [`Self::ALL`].
    #[expect(clippy::as_conversions, reason = "the number of a variant")]
    pub(super) const fn position(self) -> usize {
        self as usize
    }

    /// Its name in plans, and in the files of a geography that gives it no other.
    #[must_use]
    pub const fn name(self) -> &'static str {
        GRAPH[self.position()].name
    }

    /// What people call one of its zones, and several, in such a geography.
    pub(super) const fn words(self) -> [&'static str; 2] {
        [GRAPH[self.position()].label, GRAPH[self.position()].plural]
    }

    /// The code of its built-in zone that has a sector, from those of the sector, its authority, region and country.
    pub(super) fn built_in(self, codes: [&str; 4]) -> &str {
        (GRAPH[self.position()].built_in)(codes)
    }

    /// The nearest levels of which one zone contains each of its zones, in every geography.
    #[must_use]
    pub const fn parents(self) -> &'static [Self] {
        GRAPH[self.position()].parents
    }

    /// The next coarser level, of which one zone contains most of each of its zones.
    #[must_use]
    pub const fn parent(self) -> Option<Self> {
        GRAPH[self.position()].above
    }

    /// Whether each of its zones lies within one zone of `other`, in every geography; true of itself.
    #[must_use]
    pub const fn is_within(self, other: Self) -> bool {
        let (parents, mut at) = (self.parents(), 0);
        while at < parents.len() && !parents[at].is_within(other) {
            at += 1;
        }
        at < parents.len() || self.position() == other.position()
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
