//! What defines an attack: its name, aim, source and games.

use crate::game::Game;
use crate::noise::{Lab, LabError};

/// A published attack.
#[derive(Clone, Copy, Debug)]
pub struct Attack {
    /// Its name on the command line.
    pub name: &'static str,
    /// What it is after, in a sentence.
    pub about: &'static str,
    /// Who published it.
    pub source: &'static str,
    pub(crate) play: fn(&mut Lab<'_>) -> Result<Vec<Game>, LabError>,
}
