//! `quorate man`: the manual, made of what the commands say of themselves.

use std::path::Path;

use clap::Command;
use clap_mangen::{Man, generate_to};
use error::{Code, Error, Result};

use crate::output::Output;

/// Prints the first page, or writes one for each command into a folder.
pub fn run(command: Command, into: Option<&Path>) -> Result<()> {
    let wrong = |cause: std::io::Error| {
        let error = Error::fault(Code::F01, format!("the manual cannot be written: {cause}"));
        match into {
            Some(folder) => error.at(folder.display()),
            None => error,
        }
    };
    let Some(folder) = into else {
        let mut page = Vec::new();
        Man::new(command).render(&mut page).map_err(wrong)?;
        return Output::raw(&String::from_utf8_lossy(&page));
    };
    std::fs::create_dir_all(folder).map_err(wrong)?;
    generate_to(command, folder).map_err(wrong)
}
