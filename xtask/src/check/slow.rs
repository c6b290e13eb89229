//! The checks that are too slow for every change. Run them before a change to kernel, ledger or release is called done.

use std::io::{BufRead, BufReader};
use std::path::Path;

use super::build::linting;
use super::summary::Summary;
use crate::Outcome;
use crate::cargo::cargo;

/// One step: its name, what it shows, and the arguments of cargo that show it.
struct Step {
    name: &'static str,
    title: &'static str,
    command: &'static str,
}

const STEPS: &[Step] = &[
    Step {
        name: "gate",
        title: "How often a cell at the floor is shown, over ten million draws",
        command: "run --locked --quiet --release --package quorate-privacy --features seeded-entropy --example gate_frequency",
    },
    Step {
        name: "large-groups",
        title: "Complementary suppression of the residents of the whole country",
        command: "test --workspace --bin xtask --lib -- --ignored large_groups_are_published",
    },
    Step {
        name: "cases",
        title: "All cases of the tests of which the check runs a sample",
        command: "--config env.QUORATE_ALL_CASES='1' xtask check",
    },
    Step {
        name: "sim",
        title: "Lives of ledger and program on a disk that dies, fails and fills up",
        command: "xtask sim --quiet --seeds 20000",
    },
    Step {
        name: "crash",
        title: "A load killed at any of its system calls",
        command: "xtask crash --points 100",
    },
    Step {
        name: "nightly",
        title: "A nightly run killed at each call that commits something",
        command: "test --workspace --bin xtask --test command_line -- --ignored --nocapture nightly::",
    },
    Step {
        name: "quarter",
        title: "A seeded quarter of nights, in which a person is needed only for decisions",
        command: "test --workspace --bin xtask --bin quorate -- --ignored --nocapture nightly::tests::quarter",
    },
    Step {
        name: "rehearsal",
        title: "An operator's life with the default settings, in each geography",
        command: "xtask rehearsal",
    },
    Step {
        name: "cluster",
        title: "A load, a release and a question on a cluster, under a hundred schedules of faults",
        command: "test --workspace --bin xtask --test command_line -- --ignored --nocapture cluster::",
    },
    Step {
        name: "roles",
        title: "Every role on every command, protocol and page, after generated decisions",
        command: "test --workspace --bin xtask --test command_line -- --ignored --nocapture roles::",
    },
    Step {
        name: "protocols",
        title: "Every file of statements over every protocol",
        command: "--config env.QUORATE_ALL_CASES='1' test --workspace --bin xtask --test wires -- files::",
    },
    Step {
        name: "month",
        title: "A month's reserve, asked for until it refuses",
        command: "test --workspace --bin xtask --test questions -- --ignored within::",
    },
    Step {
        name: "reuse",
        title: "Walks of questions over each view, in which different rows never share an answer",
        command: "test --workspace --bin xtask --test questions -- --ignored reuse::",
    },
    Step {
        name: "questions",
        title: "Statements that are asked or refused as they were made to be",
        command: "xtask questions --quiet",
    },
    Step {
        name: "attacks",
        title: "The mechanism games at full size, against the figures of independent implementations",
        command: "test --workspace --bin xtask --lib -- --ignored --nocapture acceptance:: query_search::",
    },
    Step {
        name: "manuals",
        title: "The commands of the manuals that build optimised programs or run all attacks",
        command: "test --workspace --bin xtask --test tutorials -- --ignored",
    },
    Step {
        name: "packages",
        title: "Packages that are reproduced, validated, installed, operated and removed",
        command: "xtask dist --check",
    },
    Step {
        name: "rustdoc",
        title: "The documentation of the code builds without warnings",
        command: "doc --locked --quiet --workspace --no-deps --keep-going --config build.rustdocflags=[\"-Dwarnings\"]",
    },
    Step {
        name: "recipes",
        title: "A product, a layout and a rule that are added by their recipes",
        command: "xtask recipes",
    },
    Step {
        name: "differential",
        title: "Statements beside a real PostgreSQL with the same rows",
        command: "xtask differential",
    },
    Step {
        name: "clients",
        title: "The programs that people use, against a served instance",
        command: "xtask clients",
    },
    Step {
        name: "browser",
        title: "The portal in Chromium, by role and at the size of Great Britain",
        command: "xtask browser",
    },
    Step {
        name: "hostile",
        title: "A hundred and fifty clients that are answered while fifty attack",
        command: "xtask hostile",
    },
    Step { name: "mutants", title: "Mistakes that a test must catch", command: "xtask mutants" },
];

/// Parts of the ordinary check that can be named as steps; they run only then.
const ORDINARY: &[Step] = &[Step {
    name: "postgresql",
    title: "The tests of the protocols with private PostgreSQL instances",
    command: "--config env.QUORATE_WIRES='postgresql' test --workspace --bin xtask --test wires",
}];

/// The names of all steps, in order.
pub(super) fn names() -> Vec<&'static str> {
    STEPS.iter().chain(ORDINARY).map(|it| it.name).collect()
}

/// Runs every step, or `only` one of them.
pub(super) fn run(root: &Path, only: Option<&str>, summary: &mut Summary) {
    let slow = STEPS.iter().filter(|it| only.is_none_or(|only| only == it.name));
    for step in slow.chain(ORDINARY.iter().filter(|it| only == Some(it.name))) {
        summary.stage(&format!("{}: {}", step.name, step.title), |it| step.run(root, it));
    }
}

impl Step {
    #[expect(clippy::print_stdout, reason = "a task tells what it does")]
    fn run(&self, root: &Path, summary: &mut Summary) -> Outcome {
        let (output, input) = std::io::pipe()?;
        // Tests come from the check's build; `targets.rs` says why each command names xtask.
        let is_test = self.command.split(' ').any(|word| word == "test");
        let mut child = if is_test { linting(root) } else { cargo(root) }
            .args(self.command.split(' '))
            .stderr(input.try_clone()?)
            .stdout(input)
            .spawn()?;
        for line in BufReader::new(output).split(b'\n') {
            let line = String::from_utf8_lossy(&line?).into_owned();
            println!("{line}");
            summary.read(self.name, &line);
        }
        let failed = || format!("`cargo {}` failed", self.command).into();
        child.wait()?.success().then_some(()).ok_or_else(failed)
    }
}
