//! What can go wrong in the laboratory itself.

use std::path::PathBuf;

use privacy::residual::LatticeError;
use privacy::{EntropyFailed, MechanismError, OutOfRange};

/// Why an attack could not be played.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum LabError {
    /// There was no randomness for noise.
    #[error(transparent)]
    Entropy(#[from] EntropyFailed),
    /// A game asks for noise that the kernel does not have.
    #[error(transparent)]
    Noise(#[from] OutOfRange),
    /// A game asks for a gate that the kernel does not have.
    #[error(transparent)]
    Gate(#[from] MechanismError),
    /// A game asks about a table that does not add up.
    #[error(transparent)]
    Table(#[from] LatticeError),
    /// A release that is to be attacked cannot be read.
    #[error("cannot read {}: {cause}", path.display())]
    Read {
        /// The file or folder.
        path: PathBuf,
        /// What is wrong with it.
        cause: String,
    },
    /// What publishes next to nothing resists every attack.
    #[error(
        "only {published} cells are published where {large} hold 50 people or more: the result would be meaningless"
    )]
    Empty {
        /// Cells that are published.
        published: usize,
        /// Cells of 50 people and more.
        large: usize,
    },
    /// A linear program had no answer.
    #[error("a linear program has no solution: {0}")]
    Program(String),
    /// The program under attack failed, or could not be run.
    #[error("the simulated instance failed: {0}")]
    Engine(String),
    /// A running server cannot be reached, or refuses an ordinary request.
    #[error("the server cannot be attacked: {0}")]
    Endpoint(String),
    /// The policy or the budget of the simulated instance refused a command.
    #[error("the simulated instance refused a command: {0}")]
    Refused(String),
}
