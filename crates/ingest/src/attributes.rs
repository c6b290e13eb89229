//! The attributes that the vault stores for a person: gender, age band and home sector.

use reference::Gender;

/// What is known of a person; 255 and 65,535 stand for unknown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Attributes {
    /// Position of the gender.
    pub gender: u8,
    /// Position of the age band.
    pub age_band: u8,
    /// Number of the home sector.
    pub sector: u16,
}

impl Attributes {
    /// Nothing is known: gender X, as for a person who states none, and no age band and home.
    pub const UNKNOWN: Self =
        Self { gender: Gender::X.index(), age_band: u8::MAX, sector: u16::MAX };
}
