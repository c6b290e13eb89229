//! Moves the program's clock from night to night with libfaketime, since the program has no setting for its date.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use jiff::Timestamp;
use jiff::civil::Date;
use support::replace_file;

use crate::Result;

pub(crate) struct Clock {
    library: String,
    /// Seconds from the real time, with a sign. The clock keeps running.
    offset: String,
    /// Has the offset too, for the server, which lives through many nights.
    file: PathBuf,
}

impl Clock {
    pub fn new(dir: &Path) -> Result<Self> {
        // The wrapper knows where its library is. It cannot start the program itself, as it passes on no signal.
        let asked =
            Command::new("faketime").args(["-m", "-f", "+0", "printenv", "LD_PRELOAD"]).output()?;
        let library = String::from_utf8(asked.stdout)?.trim().to_owned();
        if library.is_empty() {
            return Err("faketime names no library to preload; the rehearsal needs Linux".into());
        }
        Ok(Self { library, offset: "+0".to_owned(), file: dir.join("clock") })
    }

    /// Sets it to 03:30 of a day.
    pub fn set(&mut self, day: Date) -> Result<()> {
        let then = day.at(3, 30, 0, 0).in_tz("UTC")?.timestamp();
        self.offset = format!("{:+}", then.as_second() - Timestamp::now().as_second());
        // The server must never read a file that is half written.
        Ok(replace_file(&self.file, &self.offset)?)
    }

    /// Gives a command the present offset.
    pub fn apply(&self, command: &mut Command) {
        command.env("LD_PRELOAD", &self.library).env("FAKETIME", &self.offset);
        // Time limits and the times of files stay real.
        command.env("FAKETIME_DONT_FAKE_MONOTONIC", "1").env("NO_FAKE_STAT", "1");
    }

    /// Lets such a command follow later changes too.
    pub fn follow(&self, command: &mut Command) {
        command.env_remove("FAKETIME");
        command.env("FAKETIME_TIMESTAMP_FILE", &self.file).env("FAKETIME_NO_CACHE", "1");
    }
}

/// Removes the shared memory that the library leaves of a killed process, if there is any.
pub(crate) fn clean_up_after(pid: u32) {
    for name in ["faketime_shm", "sem.faketime_sem"] {
        drop(fs::remove_file(format!("/dev/shm/{name}_{pid}")));
    }
}
