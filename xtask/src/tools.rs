//! Third-party programs that the check needs: a Python that opens exported files, a PostgreSQL, and linters.
//!
//! 1. A variable names one: it is used as it is.
//! 2. Otherwise one is made beside the build folder by a script. Its name holds a digest of what is to be in it, so it is made
//!    once and again when that changes.
//! 3. Where it cannot be made, the reason is returned; tests skip and say so.

use std::ffi::OsStr;
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::bench::said;

/// A program whose location is passed to the tests.
pub(crate) struct Tool {
    /// What a skip says is missing.
    pub(crate) need: &'static str,
    /// The variable that names it, for the tests.
    pub(crate) name: &'static str,
    /// Makes the folder that it is given.
    script: &'static str,
    /// The file whose text says what is in it.
    list: &'static str,
    /// The program that starts if the installation is complete, and the path that the tests receive.
    program: &'static str,
    told: &'static str,
}

/// The Python whose libraries open what is exported.
pub(crate) const PYTHON: Tool = Tool {
    need: "python",
    name: "QUORATE_TOOLS",
    script: "crates/formats/tests/tools.sh",
    list: "crates/formats/tests/outside/requirements.txt",
    program: "bin/python",
    told: "bin/python",
};

pub(crate) const POSTGRESQL: Tool = Tool {
    need: "postgresql",
    name: "QUORATE_POSTGRESQL",
    script: "crates/quorate/tests/postgresql.sh",
    list: "crates/quorate/tests/postgresql.sh",
    program: "bin/postgres",
    told: "bin",
};

pub(crate) const PYTHON_LINTERS: Tool = Tool {
    need: "python",
    name: "QUORATE_PYTHON_LINTERS",
    script: "xtask/lint/python.sh",
    list: "xtask/lint/python.sh",
    program: "bin/ruff",
    told: "bin",
};

pub(crate) const ESLINT: Tool = Tool {
    need: "node",
    name: "QUORATE_ESLINT",
    script: "xtask/lint/eslint.sh",
    list: "xtask/lint/eslint.sh",
    program: "node_modules/.bin/eslint",
    told: "node_modules",
};

/// The file that marks a folder as complete.
const WHOLE: &str = "whole";

impl Tool {
    /// Its location; installs it if necessary.
    ///
    /// # Errors
    /// A one-line reason why it is unavailable.
    pub(crate) fn get(&self, root: &Path) -> Result<PathBuf, String> {
        if let Some(given) = std::env::var_os(self.name) {
            return Ok(given.into());
        }
        let list =
            fs::read(root.join(self.list)).map_err(|cause| format!("{}: {cause}", self.list))?;
        let folder = folder(root, std::env::var_os("CARGO_TARGET_DIR").as_deref(), &list);
        let made = made(&root.join(self.script), &folder, self.program).map_err(|cause| {
            let text = cause.to_string();
            let last = text.lines().rfind(|it| !it.trim().is_empty()).unwrap_or("no reason given");
            format!("{} {}: {}", self.script, folder.display(), last.trim())
        });
        made.map(|()| folder.join(self.told))
    }
}

/// Where one is: beside the build folder, named after what is in it.
fn folder(root: &Path, target: Option<&OsStr>, packages: &[u8]) -> PathBuf {
    let target = root.join(target.unwrap_or(OsStr::new("target")));
    let digest = blake3::hash(packages).to_hex();
    target.with_file_name(format!("quorate-tools-{}", digest.get(..16).unwrap_or_default()))
}

/// Makes `folder` by `script`, unless it is there whole and its program starts.
#[expect(clippy::print_stderr, reason = "a task tells what it does")]
fn made(script: &Path, folder: &Path, program: &str) -> Result<(), Box<dyn std::error::Error>> {
    fs::create_dir_all(folder.parent().ok_or("no folder to make them in")?)?;
    // Of two checks with one build folder, one makes them and the other waits.
    let lock = File::create(folder.with_extension("lock"))?;
    lock.lock()?;
    let program = folder.join(program);
    let starts =
        || Command::new(&program).arg("--version").output().is_ok_and(|it| it.status.success());
    if folder.join(WHOLE).exists() && starts() {
        return Ok(());
    }
    eprintln!("installing programs for the tests in {}", folder.display());
    if folder.exists() {
        fs::remove_dir_all(folder)?;
    }
    let outcome = said(Command::new("bash").arg(script).arg(folder).output()?);
    if outcome.is_err() && folder.exists() {
        fs::remove_dir_all(folder)?;
    }
    outcome?;
    fs::write(folder.join(WHOLE), "")?;
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A script that makes a folder as `tools.sh` does, and says how often it ran.
    const MAKES: &str = "#!/bin/sh\nset -e\necho run >> \"$0.runs\"\nmkdir -p \"$1/bin\"\n\
                         printf '#!/bin/sh\\nexit 0\\n' > \"$1/bin/python\"\nchmod +x \"$1/bin/python\"\n";

    fn script(scratch: &Path, text: &str) -> PathBuf {
        let path = scratch.join("script");
        fs::write(&path, text).unwrap();
        path
    }

    fn runs(script: &Path) -> usize {
        fs::read_to_string(script.with_extension("runs")).unwrap_or_default().lines().count()
    }

    #[test]
    fn they_stand_beside_the_build_folder_and_another_list_has_another_folder() {
        let of = |target: Option<&str>, list: &[u8]| {
            folder(Path::new("/clone"), target.map(OsStr::new), list)
        };
        assert_eq!(of(None, b"a").parent(), Some(Path::new("/clone")));
        assert_eq!(of(Some("/cache/target"), b"a").parent(), Some(Path::new("/cache")));
        assert_ne!(of(None, b"a"), of(None, b"b"));
        assert_eq!(of(None, b"a"), of(Some("target"), b"a"));
    }

    #[test]
    fn a_whole_folder_is_used_again_and_a_part_of_one_is_made_anew() {
        let scratch = tempfile::tempdir().unwrap();
        let (script, folder) = (script(scratch.path(), MAKES), scratch.path().join("tools"));
        let (python, made) = (folder.join("bin/python"), || made(&script, &folder, "bin/python"));
        made().unwrap();
        assert_eq!((python.exists(), runs(&script)), (true, 1));
        made().unwrap();
        assert_eq!(runs(&script), 1);
        fs::remove_file(folder.join(WHOLE)).unwrap();
        made().unwrap();
        assert_eq!(runs(&script), 2);
        fs::remove_file(python).unwrap();
        made().unwrap();
        assert_eq!(runs(&script), 3);
    }

    #[test]
    fn a_failure_says_why_and_leaves_nothing() {
        let scratch = tempfile::tempdir().unwrap();
        let text = "#!/bin/sh\nmkdir -p \"$1/bin\"\necho no packages >&2\nexit 1\n";
        let (script, folder) = (script(scratch.path(), text), scratch.path().join("tools"));
        assert_eq!(made(&script, &folder, "bin/python").unwrap_err().to_string(), "no packages\n");
        assert!(!folder.exists());
    }
}
