//! Small functions that many crates need, and that the standard library lacks. Not a supported interface.

mod file;
mod number;

pub use file::replace_file;
pub use number::{Integer, float, thousands};
