//! The rehearsal: takes a built `quorate` through an operator's life, and scores what it publishes.
//!
//! It uses the program as its users do, through commands, psql and the portal, and links none of the code that makes
//! releases. `life` is the story, and `simulator::score` knows the truth. Manual: docs/rehearsal.md.

mod clock;
mod engineer;
mod feed;
mod geography;
mod life;
mod meter;
mod partner;
mod probes;
mod program;
mod scoreboard;
mod script;
mod server;
mod status;
mod text;
mod years;

pub use geography::Geography;
pub use life::rehearse;
pub use meter::Timing;
pub use scoreboard::{Intervention, Month, Scoreboard};
pub use script::Settings;
pub use text::render;
#[doc(hidden)]
pub use years::rehearse_months;

/// An error ends the rehearsal. What an operator would live with goes on the scoreboard instead.
pub type Result<T> = std::result::Result<T, Box<dyn std::error::Error>>;
