//! A place in the form in which map programs take it.

/// A place with its geometry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DrawnPlace {
    /// Its code, as in released tables.
    pub code: String,
    /// What people call it.
    pub name: String,
    /// Its point or outline as well-known binary, in WGS 84.
    pub wkb: Vec<u8>,
}
