//! Lints Python with ruff and, unless it is a test, mypy; and JavaScript with ESLint.
//!
//! `xtask/lint` has their versions and rules, and the list of the scripts that are exempt.

use std::fs;
use std::path::Path;
use std::process::Command;

use super::summary::Summary;
use crate::Outcome;
use crate::bench::said;
use crate::cargo::succeeds;
use crate::tools::{ESLINT, PYTHON_LINTERS};

const EXEMPT: &str = "xtask/lint/exempt.txt";

pub(super) fn lint(root: &Path, summary: &mut Summary) -> Outcome {
    let in_root = |program: &Path| {
        let mut command = Command::new(program);
        command.current_dir(root);
        command
    };
    let list = ["ls-files", "-z", "--cached", "--others", "--exclude-standard"];
    let files = said(in_root(Path::new("git")).args(list).output()?)?;
    let files: Vec<&str> = files.split('\0').filter(|it| root.join(it).is_file()).collect();
    let exempt = fs::read_to_string(root.join(EXEMPT))?;
    let Scripts { python, typed, javascript } = Scripts::of(&files, &exempt)?;
    if !python.is_empty()
        && let Some(linters) = summary.tool(&PYTHON_LINTERS, root)
    {
        for task in [&["check"][..], &["format", "--check"]] {
            let mut ruff = in_root(&linters.join("ruff"));
            ruff.args(task).args(["--no-cache", "--quiet", "--config", "xtask/lint/ruff.toml"]);
            succeeds(ruff.args(&python))?;
        }
        // One at a time, because scripts in different folders may have the same name.
        for script in typed {
            let mut mypy = in_root(&linters.join("mypy"));
            succeeds(mypy.args(["--config-file", "xtask/lint/mypy.ini", script]))?;
        }
    }
    if !javascript.is_empty()
        && let Some(modules) = summary.tool(&ESLINT, root)
    {
        let mut eslint = in_root(&modules.join(".bin/eslint"));
        eslint.env("NODE_PATH", modules).args(["--config", "xtask/lint/eslint.config.cjs"]);
        succeeds(eslint.arg("--max-warnings=0").args(javascript))?;
    }
    Ok(())
}

/// The files for each linter.
#[derive(Debug, PartialEq, Eq)]
struct Scripts<'all> {
    python: Vec<&'all str>,
    typed: Vec<&'all str>,
    javascript: Vec<&'all str>,
}

impl<'all> Scripts<'all> {
    fn of(files: &[&'all str], exempt: &str) -> Result<Self, String> {
        let exempt: Vec<&str> = exempt.lines().filter(|it| !it.starts_with('#')).collect();
        if let Some(gone) = exempt.iter().find(|it| !files.contains(it)) {
            return Err(format!("{gone} does not exist: remove it from {EXEMPT}"));
        }
        let ending = |endings: &[&str]| -> Vec<&'all str> {
            let fits = |it: &&str| it.rsplit_once('.').is_some_and(|it| endings.contains(&it.1));
            files.iter().copied().filter(fits).filter(|it| !exempt.contains(it)).collect()
        };
        let python = ending(&["py"]);
        let typed = python.iter().copied().filter(|it| !it.contains("/tests/")).collect();
        Ok(Self { python, typed, javascript: ending(&["js", "mjs", "cjs"]) })
    }
}

#[cfg(test)]
mod tests {
    use super::Scripts;

    #[test]
    fn every_script_is_linted_unless_it_is_exempt_and_tests_need_no_types() {
        let files = ["old.py", "new.py", "a/tests/new.py", "old.js", "new.mjs", "lib.rs"];
        let expected = Scripts {
            python: vec!["new.py", "a/tests/new.py"],
            typed: vec!["new.py"],
            javascript: vec!["new.mjs"],
        };
        assert_eq!(Scripts::of(&files, "# why\nold.py\nold.js\n"), Ok(expected));
        assert!(Scripts::of(&files, "gone.py").unwrap_err().contains("gone.py"));
    }
}
