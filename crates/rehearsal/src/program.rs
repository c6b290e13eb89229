//! The program that is rehearsed, with its own folder, keys and clock.

use std::fs::{self, File};
use std::io::{BufRead, BufReader, Write};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use serde::de::DeserializeOwned;

use crate::Result;
use crate::clock::{self, Clock};
use crate::meter::{self, Finished};

/// The data folder, within the rehearsal's.
pub(crate) const DATA: &str = "data";
pub(crate) const CONFIG: &str = "data/quorate.toml";

pub(crate) struct Program {
    path: PathBuf,
    /// The rehearsal's folder, in which every command starts.
    pub dir: PathBuf,
    pub clock: Clock,
    /// Each command, with all that it printed.
    log: File,
}

impl Program {
    pub fn new(path: &Path, dir: &Path) -> Result<Self> {
        for needed in [path, "faketime".as_ref(), "psql".as_ref(), "curl".as_ref()] {
            Command::new(needed).arg("--version").output().map_err(|cause| {
                let needed = needed.display();
                format!("cannot start {needed}: {cause}; the rehearsal needs a built quorate, faketime, psql and curl")
            })?;
        }
        if dir.exists() {
            return Err(
                format!("{} exists; remove it, or choose another folder", dir.display()).into()
            );
        }
        fs::create_dir_all(dir)?;
        let dir = dir.canonicalize()?;
        Ok(Self {
            // A bare name is found on the PATH.
            path: if path.components().count() > 1 {
                path.canonicalize()?
            } else {
                path.to_owned()
            },
            clock: Clock::new(&dir)?,
            log: File::create(dir.join("commands.log"))?,
            dir,
        })
    }

    /// The command with these words, which are separated by spaces.
    pub fn command(&self, words: &str) -> Command {
        let mut command = Command::new(&self.path);
        command.args(["--config", CONFIG]).args(words.split_whitespace());
        command.current_dir(&self.dir).env("XDG_STATE_HOME", self.dir.join("state"));
        self.clock.apply(&mut command);
        command
    }

    /// Runs a command that may fail.
    pub fn attempt(&self, words: &str) -> Result<Finished> {
        let finished = meter::run(&mut self.command(words))?;
        writeln!(&self.log, "$ quorate {words}\n{}{}", finished.stderr, finished.stdout)?;
        Ok(finished)
    }

    /// Runs a command without which the life cannot go on.
    pub fn run(&self, words: &str) -> Result<Finished> {
        let finished = self.attempt(words)?;
        if !finished.succeeded {
            return Err(format!("`quorate {words}` failed: {}", finished.complaint()).into());
        }
        Ok(finished)
    }

    /// The result of such a command.
    pub fn json<T: DeserializeOwned>(&self, words: &str) -> Result<T> {
        serde_json::from_str(&self.run(&format!("--json {words}"))?.stdout).map_err(|cause| {
            format!("`quorate --json {words}` printed something unexpected: {cause}").into()
        })
    }

    /// Starts the nightly run, and sends it SIGKILL as soon as it reports its first load.
    pub fn kill_during_run(&self) -> Result<()> {
        let mut child =
            self.command("run --log").stdout(Stdio::null()).stderr(Stdio::piped()).spawn()?;
        let mut lines = BufReader::new(child.stderr.take().ok_or("the run has no log")?).lines();
        let has_loaded =
            lines.any(|line| line.is_ok_and(|line| line.contains("\"step\":\"load\"")));
        child.kill()?;
        writeln!(&self.log, "$ quorate run --log\n{}\n", child.wait()?)?;
        clock::clean_up_after(child.id());
        if has_loaded { Ok(()) } else { Err("the run that was to be killed logged no load".into()) }
    }
}
