//! `cargo xtask estimates`: scores the estimator on worlds whose truth is known, or fits its error model to them.

use std::path::Path;

use crate::cargo::{plain, succeeds};
use crate::{Outcome, check};

/// What the crate `accuracy` is told.
#[derive(clap::Args)]
pub(crate) struct Arguments {
    /// `score`, `cells`, `statements`, `fit` or `page`, and the folders of worlds; see docs/estimates.md.
    #[arg(allow_hyphen_values = true)]
    words: Vec<String>,
}

pub(crate) fn run(arguments: &Arguments, root: &Path) -> Outcome {
    let mut accuracy = plain(check::program(root, "quorate-accuracy")?);
    succeeds(accuracy.args(&arguments.words))
}
