//! What README and the manuals say to type works as written, and shows what the tutorials show.

#![expect(clippy::unwrap_used, reason = "a test fails by panicking")]

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

#[path = "postgresql/database.rs"]
#[expect(dead_code, reason = "the tests of PostgreSQL use the rest")]
mod database;

/// Pages that begin in an empty folder, and show what is printed.
const TUTORIALS: [&str; 2] = ["docs/tutorial-operator.md", "docs/tutorial.md"];

/// The page whose simulation is made smaller for the test.
const AUDIENCE: &str = "docs/audience.md";

/// The page that starts a scheduler and a worker.
const CLUSTER: &str = "docs/cluster.md";

/// The page that `packaging/walk.sh` runs.
const WALK: &str = "docs/operating.md";

/// Pages that work on one instance, in this order; `tutorials/reader.sh` does for each what it asks for in prose.
const MANUALS: [&str; 13] = [
    "README.md",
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

fn check_tutorial(page: &str, before: &str) {
    let said = run(&format!("{before}\n{}", commands(page)));
    for shown in lines(page).iter().filter(|it| !it.starts_with("$ ")) {
        // `…` replaces what differs between machines.
        let shown = shown.trim_start_matches('…');
        assert!(said.contains(shown), "{page} shows `{shown}`, and it is not there: {said}");
    }
}

#[test]
fn the_first_day_of_an_operator() {
    check_tutorial(TUTORIALS[0], "");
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
fn a_public_file_becomes_a_release() {
    if let Some(real) = testkit::public_data("real") {
        return check_tutorial(TUTORIALS[1], &format!("cp '{}'/msweb_* .", real.display()));
    }
    let generated = "(echo user,vroot; seq -f %.0f,1000 10001 12000) | gzip > msweb_visits.csv.gz\n\
                     printf 'vroot,label\\n1000,Home\\n1001,Support\\n' > msweb_vroots.csv";
    check_tutorial(TUTORIALS[1], generated);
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
        ("/srv/export", "../operator/raw"),
        (" ID ", " \"$(last_id)\" "),
        (" KEY ", " \"$(quorate ledger key)\" "),
        (" URL ", " https://example.org/licence "),
        ("postgres://quorate@localhost/statistics", &database.address()),
    ];
    let script =
        placeholders.iter().fold(MANUALS.map(page).concat(), |text, it| text.replace(it.0, it.1));
    let reader = include_str!("tutorials/reader.sh");
    run(&format!("PATH=\"$PATH:{}\"\n{reader}\n{script}", database.programs.display()));
}

/// README's first command serves until it is stopped, and `cargo xtask` runs this test.
#[test]
#[ignore = "builds the optimised programs: cargo xtask check --slow --step manuals"]
fn the_commands_that_build_or_attack_work() {
    let demo = commands_that("README.md", |it| it.starts_with("cargo demo"));
    let install = ["README.md", "docs/audit.md"]
        .map(|page| commands_that(page, |it| it.starts_with("cargo install")))
        .join("\n");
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
            let is_run = TUTORIALS
                .iter()
                .chain(&MANUALS)
                .chain(&[AUDIENCE, CLUSTER, WALK])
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
