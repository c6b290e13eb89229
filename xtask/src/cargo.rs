//! Cargo, called from a task as a user calls it.

use std::env;
use std::ffi::OsStr;
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::Value;

use crate::Outcome;

/// `cargo` in `root`.
pub(crate) fn cargo(root: &Path) -> Command {
    let mut cargo = plain("cargo");
    cargo.current_dir(root);
    cargo
}

/// The folder that cargo builds in.
pub(crate) fn target_folder(root: &Path) -> PathBuf {
    root.join(env::var_os("CARGO_TARGET_DIR").unwrap_or_else(|| "target".into()))
}

/// A program without what `cargo xtask` says to its own.
///
/// Build scripts watch some of those variables (ring: `CARGO_MANIFEST_DIR`, `CARGO_PKG_NAME`): with them,
/// every task would compile again what was built by hand, and the other way round.
pub(crate) fn plain(program: impl AsRef<OsStr>) -> Command {
    let mut command = Command::new(program);
    let of_the_task = |it: &str| it.starts_with("CARGO_PKG_") || it.starts_with("CARGO_MANIFEST_");
    for (name, _) in env::vars_os().filter(|it| it.0.to_str().is_some_and(of_the_task)) {
        command.env_remove(name);
    }
    command
}

/// Runs a command that prints its own findings.
pub(crate) fn succeeds(command: &mut Command) -> Outcome {
    let status = command.status()?;
    let program = command.get_program().display();
    if status.success() { Ok(()) } else { Err(format!("{program} ended with {status}").into()) }
}

/// A built program of tests; those of unit tests sort first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct TestProgram {
    pub(crate) is_integration: bool,
    pub(crate) path: PathBuf,
    /// The folder of its package.
    pub(crate) package: PathBuf,
    /// That folder's name and the target's, such as `server/protocols`.
    pub(crate) name: String,
}

impl TestProgram {
    /// The one that a line of cargo's JSON announces.
    pub(crate) fn of(line: &str) -> Option<Self> {
        let it: Value = serde_json::from_str(line).ok()?;
        it["profile"]["test"].as_bool().filter(|it| *it)?;
        let package = Path::new(it["manifest_path"].as_str()?).parent()?.to_owned();
        Some(Self {
            is_integration: it["target"]["kind"][0] == "test",
            path: it["executable"].as_str()?.into(),
            name: format!("{}/{}", package.file_name()?.display(), it["target"]["name"].as_str()?),
            package,
        })
    }
}

/// The optimised `quorate`: the one that `QUORATE_PROGRAM` names, or else one that is built now.
pub(crate) fn optimised(root: &Path) -> Result<PathBuf, Box<dyn std::error::Error>> {
    if let Some(named) = std::env::var_os("QUORATE_PROGRAM") {
        return Ok(std::path::absolute(named)?);
    }
    let profile = profile();
    let build = ["build", "--quiet", "--profile", &profile, "--package", "quorate"];
    if !cargo(root).args(build).status()?.success() {
        return Err(format!("`cargo build --profile {profile}` failed").into());
    }
    Ok(target_folder(root).join(profile).join("quorate"))
}

/// An optimised example, ready for its arguments: the one that was built with `QUORATE_PROGRAM`, or else `cargo run` of it.
pub(crate) fn example(root: &Path, package: &str, name: &str) -> Command {
    let built = env::var_os("QUORATE_PROGRAM")
        .map(|it| Path::new(&it).with_file_name("examples").join(name));
    if let Some(built) = built.filter(|it| it.exists()) {
        return Command::new(built);
    }
    let mut run = cargo(root);
    run.args(["run", "--quiet", "--profile", &profile(), "--package", package]);
    run.args(["--example", name, "--"]);
    run
}

/// The variable that names the build profile of optimised programs.
pub(crate) const PROFILE: &str = "QUORATE_PROFILE";

/// The build profile of optimised programs.
pub(crate) fn profile() -> String {
    env::var(PROFILE).unwrap_or_else(|_| "release".to_owned())
}
