//! What README and the manuals say to type works as written, and shows what the tutorials show.

#![expect(clippy::unwrap_used, reason = "a test fails by panicking")]

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

#[path = "postgresql/database.rs"]
#[expect(dead_code, reason = "the tests of PostgreSQL use the rest")]
mod database;

/// The page that goes from a town's files to a partner's answer.
const TUTORIAL: &str = "docs/tutorial.md";

/// The page that maps the files of `examples/first-day`.
const OWN_FILES: &str = "docs/tutorial-operator.md";

/// The page whose commands make the instance on which the manuals work.
const README: &str = "README.md";

/// The page whose simulation is made smaller for the test.
const AUDIENCE: &str = "docs/audience.md";

/// The page that starts a scheduler and a worker.
const CLUSTER: &str = "docs/cluster.md";

/// The page that `packaging/walk.sh` runs.
const WALK: &str = "docs/operating.md";

/// Pages that work on one instance, in this order; `tutorials/reader.sh` does for each what it asks for in prose.
const MANUALS: [&str; 12] = [
    "docs/serving.md",
    "docs/clients.md",
    "docs/configuration.md",
    "docs/requests.md",
    "docs/lab.md",
    "docs/register.md",
    "docs/audit.md",
    "docs/policy.md",
    "docs/approvals.md",
    "docs/incident.md",
    "docs/nightly.md",
    "docs/monitoring.md",
];

fn project() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").canonicalize().unwrap()
}

/// The folder of the built programs.
fn programs() -> &'static Path {
    Path::new(env!("CARGO_BIN_EXE_quorate")).parent().unwrap()
}

/// The lines of the console blocks of a page.
fn lines(page: &str) -> Vec<String> {
    let text = fs::read_to_string(project().join(page)).unwrap();
    let blocks = text.split("```console\n").skip(1).filter_map(|it| it.split_once("```"));
    blocks.flat_map(|it| it.0.lines()).map(|it| it.trim().to_owned()).collect()
}

/// The commands of a page that `is_wanted`, one a line.
fn commands_that(page: &str, is_wanted: impl Fn(&str) -> bool) -> String {
    let lines = lines(page);
    let all = lines.iter().filter_map(|it| it.strip_prefix("$ "));
    all.filter(|it| is_wanted(it)).collect::<Vec<_>>().join("\n")
}

/// The commands of a page without those of `cargo`, which build for half an hour and have a test of their own.
fn commands(page: &str) -> String {
    commands_that(page, |it| !it.starts_with("cargo "))
}

/// Runs a script in an empty folder with the examples of the project, and returns what it printed.
fn run(script: &str) -> String {
    let folder = tempfile::tempdir().unwrap();
    std::os::unix::fs::symlink(project().join("examples"), folder.path().join("examples")).unwrap();
    let run = Command::new("bash")
        .args(["-e", "-o", "pipefail", "-c", script])
        .current_dir(folder.path())
        .env("PATH", format!("{}:{}", programs().display(), std::env::var("PATH").unwrap()))
        .env("PROJECT", project())
        .env("XDG_STATE_HOME", folder.path().join("state"))
        .output()
        .unwrap();
    let [said, wrong] = [&run.stdout, &run.stderr].map(|it| String::from_utf8_lossy(it));
    let last: Vec<&str> = said.lines().skip(said.lines().count().saturating_sub(30)).collect();
    assert!(run.status.success(), "{}\n{wrong}", last.join("\n"));
    said.into_owned()
}

/// Types the commands of a page and nothing else, and finds each line that it shows in the output of its command.
fn check_tutorial(page: &str) {
    const NEXT: &str = "next-command";
    let script = commands(page).replace('\n', &format!("\necho {NEXT}\n"));
    let said = run(&format!("exec 2>&1\n{script}"));
    let mut outputs = said.split(NEXT);
    let mut output = "";
    for shown in lines(page).iter().filter(|it| !it.is_empty()) {
        if shown.starts_with("$ ") {
            output = outputs.next().unwrap();
        } else {
            let is_printed = output.lines().any(|printed| stands_for(shown, printed));
            assert!(is_printed, "{page} shows `{shown}`, and it is not there: {output}");
        }
    }
}

/// Whether a page's line is a printed one, apart from noise and from what `…` leaves out.
fn stands_for(shown: &str, printed: &str) -> bool {
    let words = || shown.split_whitespace().zip(printed.split_whitespace());
    let is_as_long = shown.split_whitespace().count() == printed.split_whitespace().count();
    let is_alike = |tolerance: f64| {
        is_as_long
            && words().all(|(shown, printed)| {
                match (shown.parse::<f64>(), printed.parse::<f64>()) {
                    (Ok(shown), Ok(printed)) => (shown - printed).abs() <= tolerance * shown,
                    _ => shown == printed,
                }
            })
    };
    if shown.starts_with("| ") {
        // Over five standard deviations of the smallest figure in an answer.
        is_alike(0.35)
    } else if shown.contains("  published  ") || shown.starts_with("total  ") {
        // Noise decides which cells pass their threshold, and through `residents` the prices.
        is_alike(f64::INFINITY)
    } else {
        shown.split('…').all(|part| printed.contains(part))
    }
}

#[test]
fn a_town_goes_from_raw_files_to_a_partners_answer() {
    check_tutorial(TUTORIAL);
}

#[test]
fn the_first_day_of_an_operator() {
    check_tutorial(OWN_FILES);
}

#[test]
fn the_named_questions_about_audiences_are_answered() {
    run(&commands(AUDIENCE).replace("--subscribers 100000", "--subscribers 1000"));
}

#[test]
#[cfg(feature = "cluster")]
fn a_cluster_starts_on_one_machine() {
    let free = std::net::TcpListener::bind("127.0.0.1:0").unwrap().local_addr().unwrap();
    let script = commands(CLUSTER).replace("127.0.0.1:50050", &free.to_string());
    let said = run(&format!("trap 'kill $(jobs -p) 2> /dev/null || true' EXIT\n{script}"));
    assert!(said.contains("residents            equal"), "{said}");
}

/// The commands that need root and packages run in `cargo xtask check --slow --step packages`.
#[test]
fn an_instance_is_operated_from_its_first_night_to_a_restore() {
    run(&format!("bash \"$PROJECT/packaging/walk.sh\" part \"$PROJECT/{WALK}\""));
}

#[test]
fn the_commands_of_readme_and_manuals_work() {
    let are_built = ["quorate-twin", "quorate-verify", "quorate-witness"]
        .iter()
        .all(|it| programs().join(it).exists());
    if !are_built {
        return testkit::skip("--workspace");
    }
    let are_installed = ["curl", "openssl", "python3"].into_iter().all(testkit::has);
    let Some(database) = database::Postgres::start().filter(|_| are_installed) else { return };
    let page = |it: &str| format!("before {it}\n{}\n", commands(it));
    let placeholders = [
        (" ID ", " \"$(last_id)\" "),
        (" KEY ", " \"$(quorate ledger key)\" "),
        ("postgres://quorate@localhost/statistics", &database.address()),
    ];
    let script =
        placeholders.iter().fold(MANUALS.map(page).concat(), |text, it| text.replace(it.0, it.1));
    let reader = include_str!("tutorials/reader.sh");
    // README comes before the reader's functions exist, so nothing helps it.
    let readme = commands(README);
    run(&format!("{readme}\nPATH=\"$PATH:{}\"\n{reader}\n{script}", database.programs.display()));
}

/// README's demo serves until it is stopped, and `cargo xtask` runs this test.
#[test]
#[ignore = "builds the optimised programs: cargo xtask check --slow --step manuals"]
fn the_commands_that_build_or_attack_work() {
    let demo = commands_that(README, |it| it.starts_with("cargo demo"));
    let install = [README, "docs/audit.md"]
        .map(|page| commands_that(page, |it| it.starts_with("cargo install")))
        .join("\n")
        .replace(" && quorate demo", "");
    let script = format!(
        "demo() {{ exec {demo}; }}\ninstall() {{\n{install}\n}}\nattack() {{\n{}\n}}\n{}",
        commands("docs/lab.md"),
        include_str!("tutorials/builder.sh"),
    );
    run(&script);
}

#[test]
fn no_page_has_commands_that_are_not_run() {
    for folder in ["", "docs/", "docs/spec/", "docs/design/"] {
        let files = fs::read_dir(project().join(folder)).unwrap().map(|it| it.unwrap().path());
        for file in files.filter(|it| it.extension().is_some_and(|it| it == "md")) {
            let page = format!("{folder}{}", file.file_name().unwrap().display());
            let is_run = MANUALS
                .iter()
                .chain(&[README, TUTORIAL, OWN_FILES, AUDIENCE, CLUSTER, WALK])
                .any(|it| *it == page);
            // A test must not sign and push a version.
            assert_eq!(
                is_run || page == "docs/releasing.md",
                !commands(&page).is_empty(),
                "{page}"
            );
        }
    }
}
