//! An instance in a temporary folder, and the commands that an operator gives it.

use std::fs::{self, DirBuilder};
use std::io::{self, Write};
use std::os::unix::fs::DirBuilderExt;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use serde_json::Value;
use tempfile::TempDir;

use super::sheet::Sheet;
use crate::error::LabError;
use crate::number;
use crate::world::planted::{PERIOD, Town};

/// The exit codes of a refusal by the policy, and by the budget.
const REFUSED: [i32; 2] = [3, 4];

/// The file of a release from which its hidden cells follow.
const CODE_LISTS: &str = "codes.json";

/// A data folder with its keys; both are removed when it is dropped.
pub(crate) struct Instance {
    program: PathBuf,
    folder: TempDir,
}

impl Instance {
    /// A new instance that has loaded these raw files.
    pub fn load(program: &Path, raw: &[(String, String)]) -> Result<Self, LabError> {
        let own = Self::new(program)?;
        own.ingest(PERIOD, raw)?;
        Ok(own)
    }

    /// A new instance without records.
    pub fn new(program: &Path) -> Result<Self, LabError> {
        let own = Self::empty(program)?;
        own.run(&["init", "data", "--fixed-prices"], "")?;
        own.keep_keys()?;
        Ok(own)
    }

    /// A new instance with the policy that an operator starts from.
    pub fn with_defaults(program: &Path) -> Result<Self, LabError> {
        let own = Self::empty(program)?;
        own.run(&["init", "data"], "").and_then(|_| own.keep_keys())?;
        Ok(own)
    }

    /// Changes a file of TOML, and returns what it then says.
    pub fn edit(
        &self,
        name: &str,
        change: impl FnOnce(&mut toml::Table),
    ) -> Result<toml::Table, LabError> {
        let mut table = super::policy::parse(&self.read(name)?)?;
        change(&mut table);
        self.write(name, &table.to_string())?;
        Ok(table)
    }

    /// Loads the raw files of a month.
    pub fn ingest(&self, period: &str, raw: &[(String, String)]) -> Result<(), LabError> {
        for (name, text) in raw {
            self.write(&format!("../{period}/{name}"), text)?;
        }
        self.write(&format!("../{period}/_SUCCESS"), "")?;
        self.run(&["ingest", period, "--period", period], "").map(drop)
    }

    /// A copy with these policy files, which has its own ledger from here on.
    pub fn copy(&self, policy: &[(String, String)]) -> Result<Self, LabError> {
        let own = Self::empty(&self.program)?;
        for part in ["data", "keys"] {
            let (from, to) = (self.folder.path().join(part), own.folder.path().join(part));
            copy_folder(&from, &to).map_err(|cause| failed("copy", &from, &cause))?;
        }
        own.keep_keys()?;
        for (name, text) in policy {
            own.write(&format!("policy/{name}"), text)?;
        }
        Ok(own)
    }

    /// Releases a product, or with `--all` those of the month.
    pub fn release(&self, product: &str, town: &Town) -> Result<Vec<Sheet>, LabError> {
        let manifests = self.run(&["release", "run", product, "--period", PERIOD], "")?;
        let read = |manifest: &Value| {
            let id = manifest["id"].as_str().unwrap_or_default();
            let file = |name: &str| self.read(&format!("releases/{id}/{name}"));
            let code_lists = manifest["files"].get(CODE_LISTS).map(|_| file(CODE_LISTS));
            let sheet = Sheet::of_release(manifest, &file("data.csv")?, town)?;
            Ok(Sheet { code_lists: code_lists.transpose()?, ..sheet })
        };
        manifests.as_array().into_iter().flatten().map(read).collect()
    }

    /// Asks a question that counts `people`.
    pub fn ask(&self, sql: &str, town: &Town) -> Result<Sheet, LabError> {
        Sheet::of_answer(&self.run(&["query", sql], "")?, town)
    }

    /// The ρ that the ledger has charged each person for a month.
    pub fn spent(&self, period: &str) -> Result<f64, LabError> {
        let budgets = self.run(&["ledger", "budget"], "")?;
        let of_month = budgets.as_array().into_iter().flatten().find(|it| it["period"] == period);
        let rho = of_month.and_then(|budget| budget["spent"]["rho"].as_str()).unwrap_or("0");
        Ok(number::rho(rho.parse()?))
    }

    /// Runs a command with this standard input, and returns its result.
    pub fn run(&self, arguments: &[&str], input: &str) -> Result<Value, LabError> {
        let run = || {
            let mut command = self.command(arguments);
            command.arg("--json").stdin(Stdio::piped()).stdout(Stdio::piped());
            let mut child = command.spawn()?;
            child.stdin.take().map_or(Ok(()), |mut it| it.write_all(input.as_bytes()))?;
            child.wait_with_output()
        };
        let output = run().map_err(|cause| failed("run", &self.program, &cause))?;
        let result: Result<Value, _> = serde_json::from_slice(&output.stdout);
        let said = String::from_utf8_lossy(&output.stderr);
        match (output.status.code(), result) {
            (Some(0), Ok(result)) => Ok(result),
            (Some(code), Ok(result)) if REFUSED.contains(&code) => {
                Err(LabError::Refused(result["error"]["what"].as_str().unwrap_or(&said).to_owned()))
            }
            _ => Err(LabError::Engine(format!(
                "`quorate {}` ended with {}: {}",
                arguments.join(" "),
                output.status,
                said.trim()
            ))),
        }
    }

    /// A command on this instance, whose standard error is piped.
    pub fn command(&self, arguments: &[&str]) -> Command {
        let mut command = Command::new(&self.program);
        command.args(["--config", "data/quorate.toml"]).args(arguments).stderr(Stdio::piped());
        command.current_dir(self.folder.path()).env("XDG_STATE_HOME", self.folder.path());
        // Traces of a simulated instance do not belong among the operator's.
        command
            .env_remove("OTEL_EXPORTER_OTLP_ENDPOINT")
            .env_remove("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT");
        command
    }

    /// A file, by its path from the data folder.
    pub fn read(&self, name: &str) -> Result<String, LabError> {
        let path = self.folder.path().join("data").join(name);
        fs::read_to_string(&path).map_err(|cause| failed("read", &path, &cause))
    }

    /// Writes a file, by its path from the data folder.
    pub fn write(&self, name: &str, text: &str) -> Result<(), LabError> {
        let path = self.folder.path().join("data").join(name);
        let written =
            path.parent().map_or(Ok(()), make_folder).and_then(|()| fs::write(&path, text));
        written.map_err(|cause| failed("write", &path, &cause))
    }

    fn empty(program: &Path) -> Result<Self, LabError> {
        let folder = tempfile::Builder::new().prefix("quorate-lab-").tempdir();
        let folder = folder.map_err(|cause| failed("write in", &std::env::temp_dir(), &cause))?;
        Ok(Self { program: program.to_owned(), folder })
    }

    /// Keeps the keys next to the data folder, and marks the people as simulated.
    fn keep_keys(&self) -> Result<(), LabError> {
        let mut config = super::policy::parse(&self.read("quorate.toml")?)?;
        let keys = self.folder.path().join("keys");
        config.insert("keys_dir".to_owned(), keys.to_string_lossy().as_ref().into());
        config.insert("synthetic".to_owned(), true.into());
        // An attacker shapes the days at will, and none of them may be held back.
        config.insert(
            "run".to_owned(),
            toml::toml! { accept_days = ["2000-01-01..2999-12-31"] }.into(),
        );
        self.write("quorate.toml", &config.to_string())
    }
}

fn make_folder(path: &Path) -> io::Result<()> {
    DirBuilder::new().recursive(true).mode(0o700).create(path)
}

fn copy_folder(from: &Path, to: &Path) -> io::Result<()> {
    make_folder(to)?;
    for entry in fs::read_dir(from)? {
        let entry = entry?;
        if entry.file_type()?.is_dir() {
            copy_folder(&entry.path(), &to.join(entry.file_name()))?;
        } else {
            fs::copy(entry.path(), to.join(entry.file_name()))?;
        }
    }
    Ok(())
}

fn failed(act: &str, path: &Path, cause: &io::Error) -> LabError {
    LabError::Engine(format!("cannot {act} {}: {cause}", path.display()))
}
