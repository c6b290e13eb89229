//! The program as the town's operator runs it, on the 25th of a month.

use std::fs;
use std::io::Write;
use std::path::PathBuf;
use std::process::{Command, Output, Stdio};
use std::time::{Duration, UNIX_EPOCH};

use serde_json::Value;
use tempfile::TempDir;

use super::files::File;
use super::step::{MONTHS, NOVEMBER, PRODUCTS};
use crate::{Postgres, program};

/// Of both officers, `olga` and `omar`.
const PASSWORD: &str = "an officer's long password\n";

/// On the 25th, the month before is still there, and the one before that is not.
const RETENTION: &str = "retention = { rows = 35, stays = 35, people = 35, reports = 366 }";

/// The folder that the nightly run reads.
pub const EXPORT: &str = "export";

pub const SHOP_AGREEMENT: &str = "data/agreements/shop.toml";

/// The JSON of a command that ended well, or else its error.
pub type Reply = Result<Value, Value>;

pub struct Town {
    folder: TempDir,
    pub mirror: Postgres,
    /// By how many seconds the program's clock is ahead of the machine's.
    clock_offset: i64,
}

impl Town {
    /// A data folder with the default policy, two officers, a mirror and three partners. The shop reads releases and
    /// asks, `buses` only asks, and the council only reads `residents`.
    pub fn new(mirror: Postgres) -> Self {
        let folder = TempDir::new().unwrap();
        let mut town = Self { folder, mirror, clock_offset: 0 };
        town.set_clock(NOVEMBER);
        town.run("init data --keys keys").unwrap();
        town.edit("data/policy/policy.toml", |policy| {
            policy.replace("coverage = []", "coverage = [\"LU\"]")
        });
        fs::create_dir(town.path(EXPORT)).unwrap();
        town.edit("data/quorate.toml", |settings| {
            let retention = settings.lines().find(|line| line.starts_with("retention")).unwrap();
            // A day on which a band is missing would be doubtful.
            format!(
                "{}\n[run]\nmirror = \"{}\"\nsources = [\"../{EXPORT}\"]\naccept_days = [\"2026-01-01..2027-12-31\"]\n",
                settings.replace(retention, RETENTION),
                town.mirror.address()
            )
        });
        town.run("user add olga --role officer --password-stdin").unwrap();
        town.run_with(
            "user add omar --role officer --password-stdin --by olga",
            &PASSWORD.repeat(2),
        )
        .unwrap();
        for terms in [
            &format!("shop --products {} --questions 1", PRODUCTS.join(",")),
            "buses --products trips --questions 1",
            "council --products residents",
        ] {
            town.run(&format!(
                "partner add {terms} --kind commercial --purpose planning --from 2026-10"
            ))
            .unwrap();
        }
        town
    }

    pub fn set_clock(&mut self, month: usize) {
        let morning: jiff::Timestamp = format!("{}-25T06:00:00Z", MONTHS[month]).parse().unwrap();
        self.clock_offset = morning.as_second() - machine_time();
    }

    pub fn path(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    pub fn edit(&self, name: &str, change: impl Fn(&str) -> String) {
        fs::write(self.path(name), change(&fs::read_to_string(self.path(name)).unwrap())).unwrap();
    }

    /// Writes a delivery with its marker, dated by the program's clock.
    pub fn write(&self, folder: &str, files: Vec<File>) {
        for (name, lines) in files.into_iter().chain([("_SUCCESS".to_owned(), Vec::new())]) {
            let path = self.path(folder).join(name);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            let text: String = lines.iter().flat_map(|line| [line, "\n"]).collect();
            let mut file = fs::File::create(path).unwrap();
            file.write_all(text.as_bytes()).unwrap();
            let now = (machine_time() + self.clock_offset).unsigned_abs();
            file.set_modified(UNIX_EPOCH + Duration::from_secs(now)).unwrap();
        }
    }

    fn start(&self, arguments: &[&str], input: &str) -> Output {
        let mut command = Command::new("faketime");
        command
            .args(["-f", &format!("{:+}", self.clock_offset)])
            .arg(program())
            .args(["--json", "--config", "data/quorate.toml"])
            .args(arguments)
            .envs([("NO_FAKE_STAT", "1"), ("FAKETIME_DONT_FAKE_MONOTONIC", "1")])
            .current_dir(self.folder.path());
        let mut child = command
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()
            .unwrap();
        // Most commands read nothing, and may have ended.
        drop(child.stdin.take().unwrap().write_all(input.as_bytes()));
        child.wait_with_output().unwrap()
    }

    fn reply(&self, arguments: &[&str], input: &str) -> Reply {
        let output = self.start(arguments, input);
        let said = || String::from_utf8_lossy(&output.stderr).into();
        let json: Value = serde_json::from_slice(&output.stdout).unwrap_or_default();
        if output.status.success() {
            return Ok(json);
        }
        Err(json.get("error").cloned().unwrap_or_else(said))
    }

    pub fn run_with(&self, line: &str, input: &str) -> Reply {
        self.reply(&line.split(' ').collect::<Vec<_>>(), input)
    }

    /// The same, with an officer's password for a command that asks.
    pub fn run(&self, line: &str) -> Reply {
        self.run_with(line, PASSWORD)
    }

    pub fn ask(&self, flags: &str, sql: &str) -> Reply {
        self.reply(&["query", sql].into_iter().chain(flags.split(' ')).collect::<Vec<_>>(), "")
    }
}

/// In seconds since 1970.
fn machine_time() -> i64 {
    UNIX_EPOCH.elapsed().unwrap().as_secs().try_into().unwrap()
}
