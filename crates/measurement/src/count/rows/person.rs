//! The attributes of one person, as the count reads them. Proof: ../bounding/tally.md.

use publication::customers::Standing;
use publication::dimension::{ATTRIBUTES, Dimension, Field};
use reference::Gender;
use vault::people::Attributes;

/// The position of the first attribute after gender and age band.
const FIRST_ADDED: usize = 2;

/// A person's attributes, as the vault stores them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Person {
    /// The person's own draw token: the first 32 bits of the pseudonym, independent of everybody else.
    pub token: u32,
    /// Index of the gender, 255 when unknown.
    pub gender: u8,
    /// Index of the age band, 255 when unknown.
    pub age_band: u8,
    /// The same of each further attribute that the model declares.
    pub added: [u8; ATTRIBUTES - FIRST_ADDED],
    /// Index of the home sector, or one beyond all sectors when none.
    pub sector: u32,
    /// What the events say of the home, where a plan reads night homes.
    pub standing: Standing,
    /// Whether another stratum may have paid for the person earlier.
    pub has_moved: bool,
}

impl Person {
    /// Somebody in the first bin of every attribute, of whom a test changes what it is about.
    #[cfg(test)]
    pub const FIRST: Self = Self {
        token: 0,
        gender: 0,
        age_band: 0,
        added: [0; _],
        sector: 0,
        standing: Standing::AtAddress,
        has_moved: false,
    };

    pub(in crate::count) const fn new(token: u32, known: Attributes) -> Self {
        let [gender, age_band, added @ ..] = known.bins;
        Self {
            token,
            gender,
            age_band,
            added,
            sector: known.sector,
            standing: Standing::AtAddress,
            has_moved: false,
        }
    }

    /// The person's position in the code list of `gender_plus`; gender X is assigned by the token's last bit.
    pub(in crate::count) fn gender_plus(self) -> usize {
        let coin = if self.gender == Gender::X.index() { self.token & 1 } else { 0 };
        usize::from(self.gender) + usize::try_from(coin).unwrap_or_default()
    }

    /// The stored value of a dimension that partitions people; of any other, one that is on no list.
    #[inline]
    pub(in crate::count) fn stored(self, dimension: Dimension) -> usize {
        match dimension {
            Dimension::Gender => usize::from(self.gender),
            Dimension::GenderPlus => self.gender_plus(),
            Dimension::AgeBand => usize::from(self.age_band),
            home if home.is_home() => vault::sectors::position(self.sector),
            other => self.added_attribute(other).map_or(usize::MAX, usize::from),
        }
    }

    fn added_attribute(self, dimension: Dimension) -> Option<u8> {
        let Field::Attribute(position) = dimension.field() else { return None };
        self.added.get(position.checked_sub(FIRST_ADDED)?).copied()
    }
}
