//! Security advisories for the dependencies: `cargo deny check advisories`, with the newest database if it is
//! reachable.
//!
//! Otherwise the check uses the last packed database (advisories.toml): ids, packages and versions of every advisory of
//! RustSec, without their texts. deny.toml lists the accepted advisories, each with its reason. The same program checks
//! the licences, duplicates and sources that deny.toml allows.

use std::fmt::Write as _;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use serde::{Deserialize, Serialize};

use crate::Outcome;
use crate::cargo::{cargo, plain};
use crate::check::Skip;

/// Where RustSec publishes it; as `cargo deny` has it by default.
const URL: &str = "https://github.com/RustSec/advisory-db";

/// Where it is packed.
const PACKED: &str = "xtask/src/advisories.toml";

#[derive(clap::Args)]
pub(crate) struct Arguments {
    /// A copy of the database, in place of the newest.
    #[arg(long)]
    from: Option<PathBuf>,
}

/// The database, packed.
#[derive(Deserialize, Serialize)]
struct Packed {
    /// The newest date in it.
    newest: String,
    advisories: Vec<Advisory>,
}

/// One advisory of RustSec, without its text.
#[derive(Deserialize, Serialize)]
struct Advisory {
    advisory: Subject,
    versions: Versions,
}

#[derive(Deserialize, Serialize)]
struct Subject {
    id: String,
    package: String,
    date: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    informational: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    withdrawn: Option<String>,
}

#[derive(Deserialize, Serialize)]
struct Versions {
    patched: Vec<String>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    unaffected: Vec<String>,
}

/// Packs the database again.
pub(crate) fn run(arguments: &Arguments, root: &Path) -> Outcome {
    let folder = tempfile::tempdir()?;
    let from = if let Some(from) = &arguments.from {
        from
    } else {
        let clone = ["clone", "--quiet", "--depth", "1", URL, "."];
        done(plain("git").args(clone).current_dir(folder.path()))?;
        folder.path()
    };
    let mut advisories = Vec::new();
    for package in fs::read_dir(from.join("crates"))? {
        for file in fs::read_dir(package?.path())? {
            let text = fs::read_to_string(file?.path())?;
            let (_, text) = text.split_once("```toml").ok_or("an advisory without its facts")?;
            let (facts, _) = text.split_once("```").ok_or("an advisory without its facts")?;
            advisories.push(toml::from_str::<Advisory>(facts)?);
        }
    }
    advisories.sort_by(|left, right| left.advisory.id.cmp(&right.advisory.id));
    let dates = advisories.iter().map(|it| it.advisory.date.clone());
    let packed = Packed { newest: dates.max().unwrap_or_default(), advisories };
    Ok(fs::write(root.join(PACKED), toml::to_string(&packed)?)?)
}

/// Checks Cargo.lock against the newest database, or the packed one; returns the reason if it could use neither, or not
/// the newest.
pub(crate) fn check(root: &Path) -> Result<Option<Skip>, Box<dyn std::error::Error>> {
    if done(cargo(root).args(["deny", "--version"])).is_err() {
        let what = "advisories, licences and duplicates of dependencies".into();
        return Ok(Some(Skip { need: "cargo-deny".into(), what }));
    }
    let rules = ["deny", "--locked", "check", "--disable-fetch", "licenses", "bans", "sources"];
    done(cargo(root).args(rules))?;
    if done(cargo(root).args(["deny", "fetch", "db"])).is_ok() {
        done(cargo(root).args(["deny", "--locked", "check", "--disable-fetch", "advisories"]))?;
        return Ok(None);
    }
    let newest = packed(root, &fs::read_to_string(root.join("deny.toml"))?)?;
    let what = format!("advisories since {newest}, whose database cannot be reached");
    Ok(Some(Skip { need: "newest-advisories".into(), what }))
}

/// Checks Cargo.lock against the packed database, under the rules of a deny.toml; returns the date of the database.
fn packed(root: &Path, rules: &str) -> Result<String, Box<dyn std::error::Error>> {
    let folder = tempfile::tempdir()?;
    let packed: Packed = toml::from_str(&fs::read_to_string(root.join(PACKED))?)?;
    let database = folder.path().join("database");
    unpack(&packed, &database)?;
    let config = folder.path().join("deny.toml");
    let fetched = folder.path().join("fetched").display().to_string();
    let place = format!("[advisories]\ndb-path = {fetched:?}\ngit-fetch-with-cli = true");
    fs::write(&config, rules.replacen("[advisories]", &place, 1))?;
    // Git takes the folder for the address that `cargo deny` knows.
    let deny = |arguments: &[&str]| {
        let mut deny = cargo(root);
        deny.env("GIT_CONFIG_COUNT", "1").env("GIT_CONFIG_VALUE_0", URL);
        deny.env("GIT_CONFIG_KEY_0", format!("url.file://{}.insteadOf", database.display()));
        deny.args(["deny", "--locked"]).args(arguments).arg("--config").arg(&config);
        deny
    };
    done(&mut deny(&["fetch", "db"]))?;
    done(deny(&["check", "--disable-fetch"]).arg("advisories"))?;
    Ok(packed.newest)
}

/// Writes the database in the layout of RustSec.
fn unpack(packed: &Packed, folder: &Path) -> Outcome {
    for advisory in &packed.advisories {
        let Subject { id, package, .. } = &advisory.advisory;
        let folder = folder.join("crates").join(package);
        fs::create_dir_all(&folder)?;
        let mut text = format!("```toml\n{}```\n", toml::to_string(advisory)?);
        write!(text, "\n# {id}\n\nSee <https://rustsec.org/advisories/{id}.html>.\n")?;
        fs::write(folder.join(format!("{id}.md")), text)?;
    }
    let author = ["-c", "user.name=packed", "-c", "user.email=packed@localhost"];
    for arguments in
        [&["init", "--quiet"][..], &["add", "."], &["commit", "--quiet", "--message", "packed"]]
    {
        done(plain("git").args(author).args(arguments).current_dir(folder))?;
    }
    Ok(())
}

/// Runs a program; if it fails, its output is the error.
fn done(command: &mut Command) -> Outcome {
    let output = command.stdin(Stdio::null()).output()?;
    let said = String::from_utf8_lossy(&output.stderr);
    if output.status.success() { Ok(()) } else { Err(said.trim().to_owned().into()) }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Where there is no `cargo-deny`, `cargo xtask check` says so.
    #[test]
    fn a_fault_that_nobody_accepted_is_found() {
        let root = crate::root();
        if done(cargo(&root).args(["deny", "--version"])).is_ok() {
            let refused = packed(&root, "[advisories]\nunsound = \"all\"\n").unwrap_err();
            assert!(refused.to_string().contains("RUSTSEC-2021-0070"), "{refused}");
        }
    }
}
