//! A copy of the source with every mutant in it, built once, and its tests.

use std::collections::BTreeMap;
use std::error::Error;
use std::fs;
use std::io::{BufRead, BufReader};
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use super::switch::{VARIABLE, with_switches};
use super::{Mutant, tracked};
use crate::cargo::{TestProgram, cargo, plain};

/// The seconds after which tests count as never ending, which is no verdict.
const PATIENCE: &str = "900";

/// The test programs of the copy.
pub(super) struct Mutated {
    /// Unit tests come first.
    programs: Vec<TestProgram>,
    /// Where other people's data is.
    shared: PathBuf,
}

/// What tests said.
pub(super) enum Verdict {
    /// This test failed first.
    Failed(String),
    /// So many passed, and none failed.
    Passed(usize),
}

impl Mutated {
    /// Copies the source below the build folder and builds its tests, as `cargo xtask check` does.
    pub fn build(root: &Path, mutants: &[Mutant]) -> Result<Self, Box<dyn Error>> {
        let folder =
            |name, default| std::env::var_os(name).map_or(root.join(default), PathBuf::from);
        let target = std::path::absolute(folder("CARGO_TARGET_DIR", "target").join("mutants"))?;
        let source = target.join("source");
        write(root, &source, mutants)?;
        let arguments = ["--locked", "--workspace", "--bins", "--tests"];
        let mut build = cargo(&source);
        build.arg("build").args(arguments).arg("--message-format=json-render-diagnostics");
        let built = build.env("CARGO_TARGET_DIR", &target).stderr(Stdio::inherit()).output()?;
        if !built.status.success() {
            return Err("the copy with the mutants does not compile".into());
        }
        let mut programs: Vec<TestProgram> =
            String::from_utf8(built.stdout)?.lines().filter_map(TestProgram::of).collect();
        programs.sort();
        Ok(Self { programs, shared: std::path::absolute(folder("QUORATE_SHARED", "../shared"))? })
    }

    /// Runs the tests of a package whose names contain `tests`, until one fails. Ignored tests do not run.
    ///
    /// `mutant` is the one to switch on, or empty; `attack` is the only one that a test of the laboratory plays.
    pub fn test(
        &self,
        (package, tests): (&str, &str),
        (mutant, attack): (&str, Option<&str>),
    ) -> Result<Verdict, Box<dyn Error>> {
        let mut passed = 0;
        for own in self.programs.iter().filter(|it| it.package.ends_with(package)) {
            let (program, folder) = (&own.path, &own.package);
            let mut command = plain("timeout");
            command.arg(PATIENCE).arg(program).arg(tests).current_dir(folder).process_group(0);
            command.env("CARGO_MANIFEST_DIR", folder).env("QUORATE_SHARED", &self.shared);
            command.env(VARIABLE, mutant).envs(attack.map(|it| ("QUORATE_ATTACK", it)));
            match first_failure(&mut command)? {
                Verdict::Passed(more) => passed += more,
                failed @ Verdict::Failed(_) => return Ok(failed),
            }
        }
        Ok(Verdict::Passed(passed))
    }
}

/// Writes only the files that differ, so that a second run compiles only those.
fn write(root: &Path, copy: &Path, mutants: &[Mutant]) -> Result<(), Box<dyn Error>> {
    let mut by_file = BTreeMap::<&Path, Vec<&Mutant>>::new();
    for mutant in mutants {
        by_file.entry(&mutant.file).or_default().push(mutant);
    }
    let (names, list) = (tracked(root)?, copy.with_extension("txt"));
    let before = fs::read_to_string(&list).unwrap_or_default();
    for gone in before.lines().filter(|it| !names.iter().any(|name| name == it)) {
        fs::remove_file(copy.join(gone))?;
    }
    for name in &names {
        let (from, to) = (root.join(name), copy.join(name));
        let mut bytes = fs::read(&from)?;
        if let Some(own) = by_file.get(Path::new(name)) {
            bytes = with_switches(&String::from_utf8(bytes)?, own)?.into_bytes();
        }
        if fs::read(&to).ok().as_ref() != Some(&bytes) {
            fs::create_dir_all(to.parent().ok_or("a file without a folder")?)?;
            fs::write(&to, bytes)?;
            fs::set_permissions(&to, fs::metadata(from)?.permissions())?;
        }
    }
    Ok(fs::write(list, names.join("\n"))?)
}

/// Runs a test program in a process group of its own, and ends the group at the first failure.
fn first_failure(command: &mut Command) -> Result<Verdict, Box<dyn Error>> {
    let mut child =
        command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::null()).spawn()?;
    let mut passed = 0;
    for line in BufReader::new(child.stdout.take().ok_or("no output")?).split(b'\n') {
        let line = String::from_utf8_lossy(&line?).into_owned();
        match line.strip_prefix("test ").and_then(|it| it.split_once(" ... ")) {
            Some((_, "ok")) => passed += 1,
            Some((test, "FAILED")) => {
                // `timeout` passes the signal on to its group.
                let end = format!("kill {}", child.id());
                Command::new("sh").args(["-c", &end]).stderr(Stdio::null()).status()?;
                child.wait()?;
                return Ok(Verdict::Failed(test.to_owned()));
            }
            _ => {}
        }
    }
    match child.wait()? {
        status if status.success() => Ok(Verdict::Passed(passed)),
        status => Err(format!("the tests ended with {status}, and none of them failed").into()),
    }
}
