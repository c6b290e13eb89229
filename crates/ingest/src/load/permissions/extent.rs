//! The size of a change of permissions.

use vault::exclusions::{MassChange, is_mass};

/// How many people a change concerns, among those to whom it could apply.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Extent {
    pub people: u64,
    pub among: u64,
}

impl Extent {
    pub const fn is_mass(self) -> bool {
        is_mass(self.people, self.among)
    }

    /// Makes it that of a change.
    pub const fn describe(self, change: &mut MassChange) {
        change.people = self.people;
        change.among = self.among;
    }
}
