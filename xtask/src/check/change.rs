//! The files of a change, which choose the tests of `check --quick` and the steps of `check --slow --changed`.

use std::error::Error;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::bench::said;

/// The files of a change, below the root.
pub(super) struct Change {
    pub files: Vec<PathBuf>,
}

impl Change {
    /// What differs from the commit `since`. By default that is what is not committed, or else the last commit.
    pub fn read(root: &Path, since: Option<&str>) -> Result<Self, Box<dyn Error>> {
        let git = |arguments: &[&str]| -> Result<String, Box<dyn Error>> {
            said(Command::new("git").args(arguments).current_dir(root).output()?)
        };
        let changed_since =
            |commit| git(&["diff", "-z", "--name-only", "--no-renames", commit, "--"]);
        let mut names = changed_since(since.unwrap_or("HEAD"))?;
        names += &git(&["ls-files", "-z", "--others", "--exclude-standard"])?;
        if names.is_empty() && since.is_none() {
            names = changed_since("HEAD~")?;
        }
        Ok(Self { files: names.split_terminator('\0').map(PathBuf::from).collect() })
    }

    /// Whether a file with one of these endings has changed.
    pub fn has_any(&self, endings: &[&str]) -> bool {
        self.files
            .iter()
            .filter_map(|file| file.extension()?.to_str())
            .any(|ending| endings.contains(&ending))
    }

    /// Whether the path of a changed file begins with this text: `src/seal` stands for `seal.rs` and its folder.
    pub fn has_below(&self, start: &str) -> bool {
        self.files.iter().any(|file| file.to_string_lossy().starts_with(start))
    }
}
