//! A wrong side file does not hold up the days or the objections that come with it: it is set aside with a warning.
//!
//! What was loaded of its class before stays, and the file does not count as loaded, so it can be given again. Without
//! days or objections nothing waits for it, and it is refused like any other file.

use error::{Error, Kind, Result};

use crate::record::schema::Class;

/// What becomes of the side files of one batch.
#[derive(Clone, Default)]
pub struct SideFiles {
    has_urgent_files: bool,
    /// One for each file that was set aside.
    pub warnings: Vec<String>,
}

impl SideFiles {
    /// For a batch with files of these classes.
    pub fn among(mut classes: impl Iterator<Item = Class>) -> Self {
        Self {
            has_urgent_files: classes.any(|it| it.is_of_days() || it == Class::OptOut),
            warnings: Vec::new(),
        }
    }

    /// Whether a wrong file of this class would be set aside.
    pub const fn tolerates(&self, class: Class) -> bool {
        self.has_urgent_files && class.is_side_file()
    }

    /// Sets a file aside because of an error.
    ///
    /// # Errors
    /// That error, if the file is needed or the fault is the machine's.
    pub fn set_aside(&mut self, class: Class, label: &str, cause: Error) -> Result<()> {
        if !self.tolerates(class) || cause.kind() == Kind::Fault {
            return Err(cause);
        }
        let whole = cause.to_string().replace("of this batch", "of this file");
        let lines: Vec<&str> = whole.lines().map(str::trim).collect();
        self.warnings.push(format!(
            "{label} was set aside, and the rest is loaded without it: {}",
            lines.join("; ")
        ));
        Ok(())
    }
}
