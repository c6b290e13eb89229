//! The names of an interval's bounds: as columns of an answer, and as functions of a statement.

/// The suffix of a lower bound's name.
pub const LOW: &str = "_lo";
/// The suffix of an upper bound's name.
pub const HIGH: &str = "_hi";

/// The lower bound of a number's interval.
pub const LO: &str = "lo";
/// The upper bound of a number's interval.
pub const HI: &str = "hi";
