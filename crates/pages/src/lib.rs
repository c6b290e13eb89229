//! Pages for people to read.

pub mod assets;
mod renderer;
pub mod report;
#[doc(hidden)]
pub mod terminal;

pub use renderer::renderer;
