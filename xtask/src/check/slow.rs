//! The checks that are too slow for every change, and which of them a change concerns.
//!
//! Example: after a change to `crates/cluster/src/lib.rs`, `check --slow --changed` runs all cases of that crate's tests,
//! the schedules of faults on a cluster, and rustdoc.

use std::error::Error;
use std::io::{BufRead, BufReader};
use std::path::Path;

use super::build::linting;
use super::change::Change;
use super::summary::Summary;
use super::targets::{Target, Workspace};
use crate::cargo::cargo;
use crate::{Outcome, fuzz, mutants};

/// One step: its name, what it shows, when a change needs it, and the arguments of cargo that show it.
struct Step {
    name: &'static str,
    title: &'static str,
    follows: Follows,
    command: &'static str,
}

/// Which changes need a step.
enum Follows {
    /// Those of a file whose path begins with one of these.
    Paths(&'static [&'static str]),
    /// Those of any crate; only the changed crates' tests then run.
    Crates,
    /// Those of a file that has mutants; only these then run.
    MutatedFiles,
    /// Those of a file that a fuzz target reads with; only these targets then run.
    FuzzedFiles,
}

const STEPS: &[Step] = &[
    Step {
        name: "gate",
        title: "How often a cell at the floor is shown, over ten million draws",
        follows: Follows::Paths(&["crates/privacy/src/mechanism", "crates/privacy/src/noise"]),
        command: "run --locked --quiet --release --package quorate-privacy --features seeded-entropy --example gate_frequency",
    },
    Step {
        name: "large-groups",
        title: "Complementary suppression of the residents of the whole country",
        follows: Follows::Paths(&["crates/measurement/src/release/suppression/suppress"]),
        command: "test --workspace --bin xtask --lib -- --ignored large_groups_are_published",
    },
    Step {
        name: "cases",
        title: "All cases of the tests of which the check runs a sample",
        follows: Follows::Crates,
        command: "--config env.QUORATE_ALL_CASES='1' xtask check",
    },
    Step {
        name: "sim",
        title: "Lives of ledger and program on a disk that dies, fails and fills up",
        follows: Follows::Paths(&["crates/ledger/src", "crates/engine/src/run"]),
        command: "xtask sim --seeds 20000",
    },
    Step {
        name: "crash",
        title: "A load killed at any of its system calls",
        follows: Follows::Paths(&[
            "crates/ingest/src/load",
            "crates/vault/src/vault/files/batch",
            "crates/vault/src/vault/files/storage",
        ]),
        command: "xtask crash --points 100",
    },
    Step {
        name: "nightly",
        title: "A nightly run killed at each call that commits something",
        follows: Follows::Paths(&[
            "crates/quorate/src/nightly",
            "crates/vault/src/vault/files/batch",
            "crates/engine/src/run/execution/recovery",
            "crates/engine/src/publish",
        ]),
        command: "test --workspace --bin xtask --test command_line -- --ignored --nocapture nightly::",
    },
    Step {
        name: "quarter",
        title: "A seeded quarter of nights, in which a person is needed only for decisions",
        follows: Follows::Paths(&["crates/quorate/src/nightly", "crates/ingest/src/checks"]),
        command: "test --workspace --bin xtask --bin quorate -- --ignored --nocapture nightly::tests::quarter",
    },
    Step {
        name: "rehearsal",
        title: "An operator's life with the default settings, in each geography",
        follows: Follows::Paths(&[
            "crates/rehearsal",
            "crates/planning/src",
            "crates/measurement/src",
            "crates/ingest/src/seal",
            "crates/simulator/src",
        ]),
        command: "xtask rehearsal",
    },
    Step {
        name: "years",
        title: "Fourteen months of a small operator: the same tables, and no needless decision",
        follows: Follows::Paths(&[
            "crates/rehearsal",
            "crates/planning/src/policy",
            "crates/ingest/src/checks",
        ]),
        command: "xtask rehearsal --months 14 --sims 6000 --events 6 --pages 1",
    },
    Step {
        name: "cluster",
        title: "A load, a release and a question on a cluster, under a hundred schedules of faults",
        follows: Follows::Paths(&["crates/cluster", "crates/ingest/src/seal/on_cluster"]),
        command: "test --workspace --bin xtask --test command_line -- --ignored --nocapture cluster::",
    },
    Step {
        name: "roles",
        title: "Every role on every command, protocol and page, after generated decisions",
        follows: Follows::Paths(&["crates/access", "crates/engine/src/governance"]),
        command: "test --workspace --bin xtask --test command_line -- --ignored --nocapture roles::",
    },
    Step {
        name: "month",
        title: "A month's reserve, asked for until it refuses",
        follows: Follows::Paths(&[
            "crates/query/src/price",
            "crates/query/src/session/accuracy",
            "crates/planning/src/policy",
        ]),
        command: "test --workspace --bin xtask --test questions -- --ignored within::",
    },
    Step {
        name: "reuse",
        title: "Walks of questions over each view, in which different rows never share an answer",
        follows: Follows::Paths(&[
            "crates/query/src/answer/reuse",
            "crates/query/src/analyse/canonical",
            "crates/query/src/session/repeats",
        ]),
        command: "test --workspace --bin xtask --test questions -- --ignored reuse::",
    },
    Step {
        name: "questions",
        title: "Statements that are asked or refused as they were made to be",
        follows: Follows::Paths(&[
            "crates/query/src/parse",
            "crates/query/src/analyse",
            "crates/query/src/split",
            "crates/query/src/refusal",
        ]),
        command: "xtask questions --quiet",
    },
    Step {
        name: "estimates",
        title: "Every table of estimates and every report of the whole demo, asked for in every way",
        follows: Follows::Paths(&["crates/estimator", "crates/query/src/released/estimates"]),
        command: "test --workspace --bin xtask --test postgresql -- --ignored estimates::",
    },
    Step {
        name: "attacks",
        title: "The mechanism games at full size, against the figures of independent implementations",
        follows: Follows::Paths(&["crates/lab", "crates/privacy/src"]),
        command: "test --workspace --bin xtask --lib -- --ignored --nocapture acceptance:: query_search::",
    },
    Step {
        name: "manuals",
        title: "The commands of the manuals that build optimised programs or run all attacks",
        follows: Follows::Paths(&[
            "README.md",
            "docs/lab.md",
            "docs/audit.md",
            "crates/quorate/tests/tutorials",
        ]),
        command: "test --workspace --bin xtask --test tutorials -- --ignored",
    },
    Step {
        name: "packages",
        title: "Packages that are reproduced, validated, installed, operated and removed",
        follows: Follows::Paths(&["packaging", "xtask/src/dist"]),
        command: "xtask dist --check",
    },
    Step {
        name: "rustdoc",
        title: "The documentation of the code builds without warnings",
        follows: Follows::Paths(&["crates"]),
        command: "doc --locked --quiet --workspace --no-deps --keep-going --config build.rustdocflags=[\"-Dwarnings\"]",
    },
    Step {
        name: "compatibility",
        title: "Released Rust items, in libraries without the feature `additions`",
        follows: Follows::Paths(&[
            "crates/publication/src",
            "crates/reference/src/geography/level",
            "crates/planning/src/product",
        ]),
        command: "xtask compatibility",
    },
    Step {
        name: "recipes",
        title: "A product, a layout and a rule that are added by their recipes",
        follows: Follows::Paths(&[
            "xtask/recipes",
            "docs/recipes.md",
            "crates/publication/src/language/additions",
            "crates/publication/src/language/model",
            "crates/error/src",
        ]),
        command: "xtask recipes",
    },
    Step {
        name: "differential",
        title: "Statements beside a real PostgreSQL with the same rows",
        follows: Follows::Paths(&[
            "crates/query/src/postgres",
            "crates/query/src/split",
            "crates/server/src/postgres",
        ]),
        command: "xtask differential",
    },
    Step {
        name: "clients",
        title: "The programs that people use, against a served instance",
        follows: Follows::Paths(&[
            "clients",
            "crates/server/src/postgres",
            "crates/server/src/flight",
            "crates/server/src/catalog",
        ]),
        command: "xtask clients",
    },
    Step {
        name: "browser",
        title: "The portal in Chromium, by role and at the size of Great Britain",
        follows: Follows::Paths(&["crates/portal", "crates/pages"]),
        command: "xtask browser",
    },
    Step {
        name: "hostile",
        title: "A hundred and fifty clients that are answered while fifty attack",
        follows: Follows::Paths(&[
            "crates/hostile",
            "crates/server/src/limits",
            "crates/server/src/listen",
            "crates/server/src/guarded",
        ]),
        command: "xtask hostile",
    },
    Step {
        name: "fuzz",
        title: "Each reader of strangers' bytes, fuzzed for ten minutes",
        follows: Follows::FuzzedFiles,
        command: "xtask fuzz --minutes 10",
    },
    Step {
        name: "mutants",
        title: "Mistakes that a test must catch",
        follows: Follows::MutatedFiles,
        command: "xtask mutants",
    },
];

/// Parts of other checks, which run by themselves only when they are named.
const PARTS: &[Step] = &[
    Step {
        name: "protocols",
        title: "Every file of statements over every protocol",
        follows: Follows::Paths(&[]),
        command: "--config env.QUORATE_ALL_CASES='1' test --workspace --bin xtask --test protocols -- files::",
    },
    Step {
        name: "postgresql",
        title: "The tests of the protocols with private PostgreSQL instances",
        follows: Follows::Paths(&[]),
        command: "--config env.QUORATE_WIRES='postgresql' test --workspace --bin xtask --test protocols",
    },
];

/// The names of all steps, in order.
pub(super) fn names() -> Vec<&'static str> {
    STEPS.iter().chain(PARTS).map(|it| it.name).collect()
}

/// A step with the arguments of cargo that run it, or the part of it that is wanted.
pub(super) struct Chosen {
    step: &'static Step,
    command: String,
}

/// Every step, or `only` one of them; of those, all that a `change` needs.
pub(super) fn choose(
    root: &Path,
    only: Option<&str>,
    change: Option<&Change>,
) -> Result<Vec<Chosen>, Box<dyn Error>> {
    let slow = STEPS.iter().filter(|step| only.is_none_or(|only| only == step.name));
    let mut chosen = Vec::new();
    for step in slow.chain(PARTS.iter().filter(|step| only == Some(step.name))) {
        let command = match change {
            Some(change) => step.command_after(change, root)?,
            None => Some(step.command.to_owned()),
        };
        chosen.extend(command.map(|command| Chosen { step, command }));
    }
    Ok(chosen)
}

/// Names the steps, and runs them unless they are only to be listed.
#[expect(clippy::print_stdout, reason = "a task tells what it does")]
pub(super) fn run(root: &Path, steps: &[Chosen], only_lists: bool, summary: &mut Summary) {
    if steps.is_empty() {
        println!("The change concerns no slow step.");
    }
    for Chosen { step, command } in steps {
        println!("{:<13} cargo {command}", step.name);
    }
    for chosen in steps.iter().filter(|_| !only_lists) {
        let Step { name, title, .. } = chosen.step;
        summary.stage(&format!("{name}: {title}"), |summary| chosen.run(root, summary));
    }
}

impl Step {
    /// The arguments of cargo for the part of this step that a change needs, if there is one.
    fn command_after(
        &self,
        change: &Change,
        root: &Path,
    ) -> Result<Option<String>, Box<dyn Error>> {
        let with = |command: &str, names: Vec<String>, separator: &str| {
            (!names.is_empty()).then(|| format!("{command} {}", names.join(separator)))
        };
        let is_changed = |start: &str| change.has_below(start);
        Ok(match self.follows {
            Follows::Paths(starts) => {
                starts.iter().copied().any(is_changed).then(|| self.command.to_owned())
            }
            Follows::Crates => {
                let targets = Workspace::read(root)?.targets;
                let touched = targets.iter().filter(|target| change.touches(target));
                let command = self.command.replace("xtask check", "xtask test --in");
                with(&command, touched.map(Target::label).collect(), ",")
            }
            Follows::MutatedFiles => {
                with(self.command, mutants::in_files(root, &change.files)?, " ")
            }
            Follows::FuzzedFiles => with(self.command, fuzz::targets_of(root, &is_changed)?, " "),
        })
    }
}

impl Chosen {
    #[expect(clippy::print_stdout, reason = "a task tells what it does")]
    fn run(&self, root: &Path, summary: &mut Summary) -> Outcome {
        let (output, input) = std::io::pipe()?;
        // Tests come from the check's build; `targets.rs` says why each command names xtask.
        let is_test =
            self.command.split(' ').find(|word| ["test", "xtask"].contains(word)) == Some("test");
        let mut child = if is_test { linting(root) } else { cargo(root) }
            .args(self.command.split(' '))
            .stderr(input.try_clone()?)
            .stdout(input)
            .spawn()?;
        for line in BufReader::new(output).split(b'\n') {
            let line = String::from_utf8_lossy(&line?).into_owned();
            println!("{line}");
            summary.read(self.step.name, &line);
        }
        let failed = || format!("`cargo {}` failed", self.command).into();
        child.wait()?.success().then_some(()).ok_or_else(failed)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn commands_after(file: &str) -> Vec<String> {
        let change = Change { files: vec![file.into()] };
        let chosen = choose(&crate::root(), None, Some(&change)).unwrap();
        chosen.iter().map(|chosen| format!("{}: {}", chosen.step.name, chosen.command)).collect()
    }

    #[test]
    fn a_change_gets_the_steps_of_its_paths_and_only_its_own_mutants_and_targets() {
        assert_eq!(commands_after("docs/web.md"), [""; 0]);
        assert_eq!(commands_after("packaging/check.sh"), ["packages: xtask dist --check"]);

        let commands = commands_after("crates/ingest/src/readers/rows/delimited.rs");
        let names: Vec<_> = commands.iter().map(|line| line.split(':').next().unwrap()).collect();
        assert_eq!(names, ["cases", "rustdoc", "fuzz", "mutants"]);
        assert!(
            commands[0].ends_with("xtask test --in ingest/ingest,ingest/loading"),
            "{commands:?}"
        );
        assert!(commands[2].contains(" tables") && !commands[2].contains(" packets"));
        assert!(
            commands[3].contains(" quotes-take-rows-in")
                && !commands[3].contains(" half-the-noise")
        );
    }

    /// A file that moves would otherwise lose its step in silence.
    #[test]
    fn every_path_that_a_step_follows_exists() {
        for step in STEPS {
            let Follows::Paths(starts) = step.follows else { continue };
            assert!(!starts.is_empty(), "no change starts {}", step.name);
            for path in starts.iter().map(|start| crate::root().join(start)) {
                assert!(path.exists() || path.with_extension("rs").exists(), "{}", path.display());
            }
        }
    }
}
