//! `cargo xtask check --quick`: lints and tests what a change touches.
//!
//! It builds the changed crates, their tests and the program, and always runs (1) their unit tests, (2) the modules of
//! their other tests that were changed, or are named like a changed file, (3) the checks of links, proofs and imports, and
//! (4) the tutorial, as one walk through the program. Their other modules follow while there is time, and the rest is named.
//!
//! Example: a change to `crates/ingest/src/removal/rights/copy.rs` runs `ingest/ingest`, and `rights::` of `ingest/loading` first.

use std::collections::{BTreeMap, BTreeSet};
use std::error::Error;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use super::change::Change;
use super::runner::{Job, run_jobs};
use super::summary::{Skip, Summary};
use super::targets::{Kind, Target};
use crate::Outcome;
use crate::bench::said;
use crate::cargo::{TestProgram, plain};

/// No further module begins after this, so that the check ends within about five minutes.
const TIME_FOR_MODULES: Duration = Duration::from_mins(4);

const WALK_PROGRAM: &str = "quorate/tutorials";
const WALK: &str = "a_town_goes_from_raw_files_to_a_partners_answer";

/// Reads every source and page, so any change concerns it.
const PROJECT_CHECKS: &str = "xtask/xtask";

impl Change {
    /// Whether a target is built.
    pub fn needs(&self, target: &Target) -> bool {
        self.touches(target) || [WALK_PROGRAM, PROJECT_CHECKS].contains(&target.label().as_str())
    }

    /// The changed files that a target is made from, below its package.
    fn files_of(&self, target: &Target) -> impl Iterator<Item = &Path> {
        let of_package =
            self.files.iter().filter_map(|file| file.strip_prefix(&target.folder).ok());
        of_package.filter(|file| match file.strip_prefix("tests") {
            Ok(_) if target.kind != Kind::Integration => false,
            Ok(test) if test.extension().is_some_and(|ending| ending == "rs") => {
                test.with_extension("").starts_with(&target.name)
            }
            _ => true,
        })
    }

    /// Whether a target is made from a changed file.
    pub fn touches(&self, target: &Target) -> bool {
        self.files_of(target).next().is_some()
    }

    /// Whether a module of a target's tests has the name of a changed file, or of one of its folders.
    fn names(&self, target: &Target, module: &str) -> bool {
        let singular = |name: &str| name.trim_end_matches('s').to_owned();
        let mut names = self
            .files_of(target)
            .flat_map(Path::ancestors)
            .filter_map(|path| path.file_stem()?.to_str());
        names.any(|name| singular(name) == singular(module))
    }

    /// Runs the tests of the built `programs`, for a check that began at `started`.
    pub fn test(
        &self,
        targets: &[&Target],
        programs: &[TestProgram],
        tools: &[(&str, PathBuf)],
        started: Instant,
        summary: &mut Summary,
    ) -> Outcome {
        let (mut always, mut in_time) = (Vec::new(), Vec::new());
        for program in programs {
            let is_its = |target: &&&Target| {
                target.label() == program.name
                    && (target.kind == Kind::Integration) == program.is_integration
            };
            let Some(target) = targets.iter().find(is_its) else { continue };
            if target.kind != Kind::Integration {
                always.push(Job::of(program, tools));
                continue;
            }
            for (module, tests) in modules(program)? {
                let mut job = Job::of(program, tools);
                job.name = format!("{} {module}", job.name);
                job.command.arg("--exact").args(tests);
                if module == WALK || self.names(target, &module) {
                    always.push(job);
                } else if self.touches(target) {
                    in_time.push(job);
                }
            }
        }
        if !always.iter().any(|job| job.name.ends_with(WALK)) {
            return Err(format!("{WALK_PROGRAM} has no test {WALK}").into());
        }
        let mut in_time = in_time.into_iter();
        let while_time_is_left = std::iter::from_fn(|| {
            (started.elapsed() < TIME_FOR_MODULES).then(|| in_time.next())?
        });
        run_jobs(always.into_iter().chain(while_time_is_left), summary)?;
        summary.skips.extend(in_time.map(|job| Skip { need: "time".to_owned(), what: job.name }));
        Ok(())
    }
}

/// The tests of a program by their outermost module; one outside any module stands for itself.
fn modules(program: &TestProgram) -> Result<BTreeMap<String, BTreeSet<String>>, Box<dyn Error>> {
    let listed = said(plain(&program.path).arg("--list").output()?)?;
    let mut modules = BTreeMap::<String, BTreeSet<String>>::new();
    let root = format!("{}::", program.name.rsplit('/').next().unwrap_or_default());
    for test in listed.lines().filter_map(|line| line.strip_suffix(": test")) {
        // Some programs have all their modules inside one of their own name.
        let module = test.trim_start_matches(&root).split("::").next().unwrap_or(test);
        modules.entry(module.to_owned()).or_default().insert(test.to_owned());
    }
    Ok(modules)
}

#[cfg(test)]
mod tests {
    use super::super::targets::Workspace;
    use super::*;

    #[test]
    fn a_change_builds_the_tests_that_it_touches_and_names_its_modules() {
        let targets = Workspace::read(&crate::root()).unwrap().targets;
        let change = |file: &str| Change { files: vec![file.into()] };
        let check = |file: &str, expected: &[&str]| {
            let built =
                targets.iter().filter(|target| change(file).needs(target)).map(Target::label);
            let expected =
                expected.iter().chain(&[WALK_PROGRAM, PROJECT_CHECKS]).map(ToString::to_string);
            assert_eq!(built.collect::<BTreeSet<_>>(), expected.collect(), "{file}");
        };
        check("docs/web.md", &[]);
        check("crates/ingest/src/removal/rights/copy.rs", &["ingest/ingest", "ingest/loading"]);
        check("crates/quorate/tests/compatibility/backups.rs", &["quorate/compatibility"]);
        check("crates/query/tests/slt/new.slt", &["query/questions"]);

        let door = targets.iter().find(|target| target.label() == "ingest/loading").unwrap();
        let is_named =
            |module| change("crates/ingest/src/removal/rights/copy.rs").names(door, module);
        assert_eq!(["rights", "census"].map(is_named), [true, false]);
    }
}
