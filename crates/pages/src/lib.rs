//! Pages for people to read.

pub mod assets;
mod renderer;
pub mod report;

pub use renderer::renderer;
