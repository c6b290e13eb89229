//! The laboratory: published attacks, played against releases with and without protection.
//!
//! Read in this order: `attack` (the list), `game` (what one has to show before it counts), `curve` and `interval`
//! (what was reached, and how sure that is), `guarantee` (what theory lets anybody reach), `noise` (how a protected
//! release is made here: by the kernel), `engine` (or by the program itself), `against` (a release or a server that
//! exists), `evidence` (what an officer reads).
//! People are generated, from a seed; nobody in them exists.
//! Guarantee: none. An attack that fails proves nothing; one that exceeds its bound refutes the proofs.

#[cfg(test)]
mod acceptance;
mod against;
mod attack;
mod curve;
mod engine;
mod error;
mod evidence;
mod game;
mod guarantee;
mod interval;
mod linear;
#[cfg(test)]
mod mutants;
mod noise;
mod number;
mod program;
mod report;
mod session;
mod world;

pub use against::{Endpoint, Response, Target};
pub use attack::{Attack, OF_ENGINE, OF_NOISE};
pub use curve::Curve;
pub use engine::Engine;
pub use engine::PolicyFiles;
pub use evidence::Facts;
pub use game::{Bounds, Game, Layer, Measure, Row, Verdict, Wanted};
pub use guarantee::Guarantee;
pub use interval::{Interval, TAIL};
pub use noise::{Lab, LabError};
pub use report::{Played, Report};
pub use session::Session;
