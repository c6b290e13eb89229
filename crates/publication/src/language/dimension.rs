//! The dimensions of cells and their public code lists; what follows from the table in `model.rs`.
//!
//! A cell's key is always a member of a code list that exists before any data is read: keys are
//! data (privacy model §12). A value outside the list belongs to no cell.

pub mod bands;
mod code_list;
mod codes;
pub mod dayparts;
#[doc(hidden)]
pub mod days_of_week;
pub mod lists;
mod web;
mod zones;

use std::fmt;

use reference::Level;

pub use crate::model::{Dimension, Field, Role};
use crate::model::{Holds, Values, View};
pub use bands::{DAY_TYPES, GENDERS_PLUS};
pub use code_list::{CodeList, NOWHERE, UNKNOWN};
pub use codes::Codes;

/// Every dimension, in the order in which hashes and files name them.
pub const ALL: [Dimension; Dimension::ALL.len()] = Dimension::ALL;

/// How many attributes of a person are stored, each in a byte.
pub const ATTRIBUTES: usize = {
    let (mut found, mut at) = (0, 0);
    while at < ALL.len() {
        if let Field::Attribute(position) = ALL[at].facts().field {
            assert!(position == found, "attributes are numbered in the order of their lines");
            found += 1;
        }
        at += 1;
    }
    found
};

/// The label that a cell has in a dimension, if it has one.
pub type Bin<'cell> = &'cell dyn Fn(Dimension) -> Option<&'cell str>;

impl Dimension {
    /// The stored attributes of a person, in the order of their bytes.
    pub fn attributes() -> impl Iterator<Item = Self> {
        ALL.into_iter().filter(|it| matches!(it.facts().field, Field::Attribute(_)))
    }

    /// The labels of an attribute, by the value that is stored.
    #[must_use]
    pub fn words(self) -> Vec<&'static str> {
        match self.facts().values {
            Values::Words(words) => words.to_vec(),
            Values::Listed(words) => words(),
            _ => Vec::new(),
        }
    }

    /// The places of the home, from small to large.
    #[must_use]
    pub fn homes() -> Vec<Self> {
        let mut homes: Vec<Self> = ALL.into_iter().filter(|it| it.is_home()).collect();
        homes.sort_by_key(|it| it.facts().size);
        homes
    }

    /// The places of a level in a role, if they are a dimension.
    #[must_use]
    pub fn place(role: Role, level: Level) -> Option<Self> {
        ALL.into_iter().find(|it| (it.role(), it.level()) == (Some(role), Some(level)))
    }

    /// The dimension whose stored value it reads; most often itself.
    #[inline]
    #[must_use]
    pub const fn stored(self) -> Self {
        if let Field::Of(other) = self.facts().field { other } else { self }
    }

    /// Where that value is.
    #[inline]
    #[must_use]
    pub const fn field(self) -> Field {
        self.stored().facts().field
    }

    /// The role of its places or own zones.
    #[must_use]
    #[inline]
    pub const fn role(self) -> Option<Role> {
        if let Field::Place(role) = self.field() { Some(role) } else { None }
    }

    /// The level of the places that its values are, if they are places.
    #[must_use]
    pub const fn level(self) -> Option<Level> {
        if let Values::Places(level) = self.facts().values { Some(level) } else { None }
    }

    /// Whether its values are own zones.
    #[must_use]
    pub const fn is_zone(self) -> bool {
        matches!(self.facts().values, Values::Zones)
    }

    /// Whether values are places of the home; places of two dimensions need not cross.
    #[must_use]
    #[inline]
    pub const fn is_home(self) -> bool {
        matches!(self.role(), Some(Role::Home))
    }

    /// Whether its list is indexed by the number of a district.
    #[must_use]
    pub const fn is_by_district(self) -> bool {
        !self.is_home() && matches!(self.level(), Some(Level::District))
    }

    /// Whether each value lies inside one value of `other`: itself, or a place in the same role at a level around it.
    #[must_use]
    pub fn is_within(self, other: Self) -> bool {
        let levels = self.level().zip(other.level());
        self == other
            || self.role() == other.role() && levels.is_some_and(|it| it.0.is_within(it.1))
    }

    /// Whether both are places in one role, of which neither lies inside the other.
    #[must_use]
    pub fn cuts(self, other: Self) -> bool {
        let are_places = self.role().is_some() && self.role() == other.role();
        are_places && !self.is_within(other) && !other.is_within(self)
    }

    /// Whether every person has exactly one value in a period (privacy model §6).
    #[must_use]
    pub const fn partitions_people(self) -> bool {
        matches!(self.field(), Field::Attribute(_) | Field::Place(Role::Home))
    }

    /// Whether a person has exactly one value in each district of their stays: it is a band of that district.
    #[must_use]
    pub const fn divides_districts(self) -> bool {
        self.facts().divides_districts
    }

    /// Whether its values divide the people of a district, or nearly divide those of an own zone.
    #[must_use]
    pub const fn is_band_of_place(self) -> bool {
        self.stored().divides_districts()
    }

    /// Whether a public authority may not read tables by it: single sites and brands, places up to a district, times.
    #[must_use]
    pub const fn is_fine(self) -> bool {
        self.facts().is_fine
    }

    /// Whether it is a column of the view `routine`, in which a person has at most one row.
    #[must_use]
    pub const fn is_of_routine(self) -> bool {
        View::Routine.has(Holds::Bin(self))
    }

    /// Whether its values are sites, or groups of sites.
    #[must_use]
    pub const fn is_of_sites(self) -> bool {
        matches!(self.field(), Field::Site)
    }

    /// Sites, and each way of grouping them.
    #[doc(hidden)]
    pub fn of_sites() -> impl Iterator<Item = Self> + Clone {
        Self::AUDIENCES.iter().copied().filter(|key| key.is_of_sites())
    }

    /// Whether it groups sites by who runs them. That cuts across categories, and can change on any day.
    #[doc(hidden)]
    #[must_use]
    pub fn is_of_brands(self) -> bool {
        self == Self::Brand || Some(self) == Self::OWNER
    }

    /// Whether it is the second site of a pair.
    #[doc(hidden)]
    #[must_use]
    pub fn is_second_site(self) -> bool {
        Some(self) == Self::ALSO_SITE
    }

    /// The name that a number of a list has in it, if it names sites or who runs them.
    #[doc(hidden)]
    #[must_use]
    pub fn name_of_site(self, list: &reference::SiteList, number: u32) -> Option<&str> {
        match self {
            Self::Brand => list.brand_of(number),
            _ if self.is_of_brands() => list.owner_of(number),
            _ if self == Self::Site || self.is_second_site() => Some(&list.site(number)?.domain),
            _ => None,
        }
    }

    /// Whether its values are sets of people that follow from a product's named lists of sites.
    #[must_use]
    pub const fn is_of_lists(self) -> bool {
        matches!(self.field(), Field::Lists)
    }

    /// Whether only questions about stays can have it. Its list is constant, or follows from those of the home.
    #[must_use]
    pub fn is_of_stays(self) -> bool {
        !(self.facts().is_hashed
            || self.partitions_people()
            || self.is_of_sites()
            || self.is_of_lists())
    }
}

impl fmt::Display for Dimension {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(self.name())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn names(is_in: fn(Dimension) -> bool) -> String {
        ALL.into_iter().filter(|it| is_in(*it)).map(Dimension::name).collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn what_guards_and_readers_rely_on_follows_from_the_table() {
        assert_eq!(
            names(Dimension::is_fine)
                .replace(" day_of_week", "")
                .trim_end_matches(" owner also_site"),
            "list combination sector district zone origin_zone destination_zone present_in also_in origin destination \
             night_home workplace day hour daypart site brand"
        );
        assert_eq!(names(Dimension::divides_districts), "segment visit_frequency home_distance");
        assert_eq!(names(|it| Dimension::District.is_within(it)), "district area");
        assert_eq!(names(|it| Dimension::Lad.cuts(it)), "district area region");
        assert_eq!(names(|it| Dimension::PresentIn.is_within(it)), "present_in");
        assert!(
            View::Subscriber.dimensions().eq(ALL.into_iter().filter(|it| it.partitions_people()))
        );
    }
}
