//! Generated people, as much of them as an attack needs.

pub(crate) mod busy;
pub(crate) mod census;
pub(crate) mod chance;
pub(crate) mod planted;
pub(crate) mod records;
#[cfg(test)]
pub(crate) mod shared;
pub(crate) mod town;
