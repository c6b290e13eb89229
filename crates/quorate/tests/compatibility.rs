//! What an instance keeps, and what becomes of it when something is lost, as an operator meets it.

#![expect(clippy::unwrap_used, reason = "a test fails by panicking")]

#[path = "compatibility/backups.rs"]
mod backups;
#[path = "compatibility/released.rs"]
mod released;
#[path = "compatibility/sensitive.rs"]
mod sensitive;
#[path = "compatibility/sightings.rs"]
mod sightings;
#[path = "compatibility/surface.rs"]
mod surface;
#[path = "compatibility/upgrades.rs"]
mod upgrades;

use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use serde_json::Value;
use tempfile::TempDir;

/// A folder of its own for keys, operator files and data.
struct World {
    root: TempDir,
}

impl World {
    fn path(&self, name: &str) -> PathBuf {
        self.root.path().join(name)
    }

    /// Runs a command on the data folder, with the rights for new files that most systems give.
    fn run(&self, arguments: &[&str]) -> Output {
        let quorate = env!("CARGO_BIN_EXE_quorate");
        let mut command = Command::new("sh");
        command.args(["-c", "umask 022; exec \"$@\"", "sh", quorate]).args(arguments);
        command.args(["--config", "data/quorate.toml"]).current_dir(self.root.path());
        command.env("XDG_STATE_HOME", self.path("state")).output().unwrap()
    }

    /// Runs a command that must end well and returns its JSON.
    fn data(&self, arguments: &[&str]) -> Value {
        let output = self.run(&[arguments, &["--json"]].concat());
        let error = String::from_utf8_lossy(&output.stderr).into_owned();
        assert_eq!(output.status.code(), Some(0), "{arguments:?}: {error}");
        serde_json::from_slice(&output.stdout).unwrap()
    }

    /// Runs a command that must end with this code, and returns its error.
    fn refused(&self, arguments: &[&str], exit: i32, code: &str) -> String {
        let output = self.run(arguments);
        let error = String::from_utf8(output.stderr).unwrap();
        assert_eq!(output.status.code(), Some(exit), "{arguments:?}: {error}");
        assert!(error.contains(&format!("[{code}]")), "{arguments:?}: {error}");
        error
    }

    fn loaded() -> Self {
        let world = Self { root: TempDir::new().unwrap() };
        world.data(&[
            "simulate",
            "--dir",
            "operator",
            "--subscribers",
            "3000",
            "--days",
            "2",
            "--seed",
            "7",
        ]);
        world.data(&["init", "data", "--fixed-prices"]);
        let policy = world.path("data/policy/policy.toml");
        let text = fs::read_to_string(&policy).unwrap();
        fs::write(policy, text.replace("coverage = []", "coverage = [\"BL\"]")).unwrap();
        world.data(&["ingest", "operator/raw"]);
        world
    }

    /// An instance of generated people as an earlier version left it, with its keys in `keys`.
    fn older(archive: &str) -> Self {
        let world = Self { root: TempDir::new().unwrap() };
        let older = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/older");
        let mut tar = Command::new("tar");
        let packed = ["gz", "xz"].map(|it| older.join(format!("{archive}.tar.{it}")));
        tar.args(["--no-same-owner", "-xf"]).arg(packed.iter().find(|it| it.exists()).unwrap());
        assert!(tar.current_dir(world.root.path()).status().unwrap().success());
        world
    }

    fn release(&self, product: &str) -> String {
        let released = self.data(&["release", "run", product, "--period", "2026-10"]);
        released[0]["id"].as_str().unwrap().to_owned()
    }

    fn spent(&self) -> String {
        self.data(&["ledger", "budget"])[0]["spent"]["rho"].as_str().unwrap().to_owned()
    }

    /// The instance's folder of keys.
    fn keys(&self) -> PathBuf {
        fs::read_dir(self.path("state/quorate")).unwrap().next().unwrap().unwrap().path()
    }
}

/// Every file and folder below one, and itself.
fn below(folder: &Path) -> Vec<PathBuf> {
    let mut found = vec![folder.to_owned()];
    let mut at = 0;
    while let Some(path) = found.get(at).cloned() {
        if path.is_dir() {
            found.extend(fs::read_dir(path).unwrap().map(|it| it.unwrap().path()));
        }
        at += 1;
    }
    found
}

/// Copies a folder with the rights that it has, as backups do.
fn copy(from: &Path, to: &Path) {
    for path in below(from) {
        let own = to.join(path.strip_prefix(from).unwrap());
        if path.is_dir() {
            fs::create_dir(&own).unwrap();
            fs::set_permissions(own, fs::metadata(path).unwrap().permissions()).unwrap();
        } else {
            fs::copy(path, own).map(drop).unwrap();
        }
    }
}

fn rights(path: &Path) -> u32 {
    fs::metadata(path).unwrap().permissions().mode() & 0o777
}

const RUN: [&str; 5] = ["release", "run", "residents", "--period", "2026-10"];

#[test]
fn everything_that_an_instance_makes_is_the_operators_alone_and_an_open_one_is_reported_and_closed()
{
    let world = World::loaded();
    world.release("residents");
    world.data(&["query", "SELECT count(DISTINCT subscriber_id) FROM subscriber"]);
    world.data(&["user", "add", "ada", "--role", "officer"]);
    for path in below(&world.path("data")).iter().chain(&below(&world.path("state"))) {
        assert_eq!(rights(path) & 0o077, 0, "{}", path.display());
    }
    assert!(world.run(&["ledger", "list"]).stderr.is_empty());
    // As an earlier version left it.
    for path in below(&world.path("data")) {
        fs::set_permissions(
            &path,
            Permissions::from_mode(if path.is_dir() { 0o755 } else { 0o644 }),
        )
        .unwrap();
    }
    let reply = String::from_utf8(world.run(&["ledger", "list"]).stderr).unwrap();
    assert!(reply.contains("quorate doctor --mend"), "{reply}");
    let reply = world.refused(&["doctor"], 1, "F23");
    assert!(reply.contains("data/vault"), "{reply}");
    world.data(&["doctor", "--mend"]);
    assert!(below(&world.path("data/vault")).iter().all(|it| rights(it).trailing_zeros() >= 6));
    assert!(world.run(&["ledger", "list"]).stderr.is_empty());
    // What is given away has the rights of the user's other files.
    let id = world.release("residents");
    let licence = ["--licence", "none", "--licence-url", "https://example.org"];
    world.data(&[&["release", "export", &id, "--to", "given"][..], &licence].concat());
    assert_eq!(rights(&world.path("given/data.csv")), 0o644);
}

#[test]
fn a_restored_backup_is_gone_on_from_and_gives_no_budget_back() {
    let world = World::loaded();
    world.release("residents");
    copy(&world.path("data"), &world.path("backup"));
    let lost = world.release("presence");
    let spent = world.spent();
    fs::remove_dir_all(world.path("data")).unwrap();
    fs::rename(world.path("backup"), world.path("data")).unwrap();
    let reply = world.refused(&["release", "run", "web_audience", "--period", "2026-10"], 5, "L13");
    assert!(reply.contains("quorate ledger resume"), "{reply}");
    world.refused(&["ledger", "resume", "--reason", " "], 1, "I80");
    let reply = world.data(&["ledger", "resume", "--reason", "the disk broke"]);
    assert_eq!(reply["reason"], "the disk broke");
    assert_eq!(world.spent(), spent);
    world.refused(&["ledger", "resume", "--reason", "again"], 5, "L18");
    // The release that was lost is drawn anew, for a new charge and under a new name.
    assert_ne!(world.release("presence"), lost);
    assert_ne!(world.spent(), spent);
    let found = world.data(&["doctor"]);
    assert_eq!(found["wrong"], serde_json::json!([]));
    assert!(found["machine"]["last_entry"].is_string(), "{found}");
}

#[test]
fn the_doctor_reports_versions_and_warns_about_too_few_open_files() {
    let world = World { root: TempDir::new().unwrap() };
    world.data(&["init", "data", "--fixed-prices"]);
    let machine = &world.data(&["doctor"])["machine"];
    assert_eq!(machine["program"], concat!("quorate ", env!("CARGO_PKG_VERSION")));
    assert!(machine["vault_format"].is_u64() && machine["free_bytes"].is_u64(), "{machine}");
    assert!(machine["clock"].is_string() && machine["last_entry"].is_null(), "{machine}");
    let mut limited = Command::new("sh");
    limited.args(["-c", "ulimit -n 256; exec \"$0\" doctor", env!("CARGO_BIN_EXE_quorate")]);
    limited.current_dir(world.path("data")).env("XDG_STATE_HOME", world.path("state"));
    let output = limited.output().unwrap();
    let text = String::from_utf8(output.stdout).unwrap();
    assert!(output.status.success() && text.contains("open files: 256\n"), "{text}");
    assert!(text.contains("warning: ") && text.contains("LimitNOFILE="), "{text}");
}

#[test]
fn the_usage_of_a_release_without_a_product_names_all() {
    let world = World { root: TempDir::new().unwrap() };
    let output = world.run(&["release", "run", "--period", "2026-10"]);
    let text = String::from_utf8(output.stderr).unwrap();
    assert!(output.status.code() == Some(2) && text.contains("<PRODUCT|--all>"), "{text}");
}

#[test]
fn a_ledger_that_is_gone_after_a_publication_begins_no_new_budget() {
    let world = World::loaded();
    world.release("residents");
    fs::remove_dir_all(world.path("data/ledger")).unwrap();
    world.refused(&RUN, 5, "L13");
    fs::remove_file(world.keys().join("anchor")).unwrap();
    let reply = world.refused(&RUN, 5, "L20");
    assert!(reply.contains("--count-all"), "{reply}");
    world.refused(&["ledger", "list"], 5, "L20");
    assert_eq!(
        fs::read_dir(world.path("data/releases")).unwrap().count(),
        1,
        "nothing is swept away"
    );
    world.data(&["ledger", "resume", "--count-all", "--reason", "ledger and keys are lost"]);
    world.add_officers();
    world.thaw();
    world.refused(&RUN, 4, "L01");
}

#[test]
fn a_lost_release_is_reported_and_never_drawn_again_in_silence() {
    let world = World::loaded();
    let id = world.release("residents");
    let folder = world.path("data/releases").join(&id);
    // A kill cut the last rename off: whoever reads finishes it.
    fs::rename(&folder, folder.with_file_name(format!(".draft-{id}"))).unwrap();
    world.data(&["query", "--released", "SELECT people FROM released.residents LIMIT 1"]);
    assert!(folder.join("data.csv").exists());
    fs::remove_dir_all(&folder).unwrap();
    let reply = world.refused(&RUN, 1, "F21");
    assert!(reply.contains(&format!("quorate ledger lost {id}")), "{reply}");
    world.refused(&["doctor"], 1, "F21");
    assert_eq!(world.data(&["ledger", "list"]).as_array().unwrap().len(), 1);
    world.data(&["ledger", "lost", &id, "--reason", "there is no backup"]);
    let again = world.release("residents");
    assert_ne!(again, id);
    world.refused(&["ledger", "lost", &again, "--reason", "it is there"], 1, "I81");
    assert_eq!(world.data(&["ledger", "list"]).as_array().unwrap().len(), 2);
}

#[test]
fn an_answer_that_is_lost_is_reported_to_whoever_asks_for_it_and_holds_up_no_other() {
    let world = World::loaded();
    let ask = |by: &str| {
        let sql =
            format!("SELECT {by}, count(DISTINCT subscriber_id) FROM subscriber GROUP BY {by}");
        vec!["query".to_owned(), sql]
    };
    let (one, other) = (ask("gender"), ask("age_band"));
    let one: Vec<&str> = one.iter().map(String::as_str).collect();
    let other: Vec<&str> = other.iter().map(String::as_str).collect();
    world.data(&one);
    let answer = fs::read_dir(world.path("data/answers")).unwrap().next().unwrap().unwrap().path();
    fs::remove_dir_all(answer).unwrap();
    world.refused(&one, 1, "F21");
    world.data(&other);
    assert_eq!(world.data(&["ledger", "list"]).as_array().unwrap().len(), 2);
}

#[test]
fn nothing_is_destroyed_on_the_word_of_a_clock_that_jumped() {
    let world = World { root: TempDir::new().unwrap() };
    world.data(&["init", "data", "--fixed-prices"]);
    world.data(&["keys", "rotate"]);
    // The newest month that is known is one of long ago.
    for entry in fs::read_dir(world.keys()).unwrap() {
        let path = entry.unwrap().path();
        if path.file_name().unwrap().to_string_lossy().starts_with("pseudonym-") {
            fs::rename(&path, path.with_file_name("pseudonym-2020-01.key")).unwrap();
        }
    }
    fs::remove_dir_all(world.path("data/key-marks")).unwrap();
    for command in [&["keys", "rotate"][..], &["purge"], &["keys", "destroy", "2020-01", "--yes"]] {
        let reply = world.refused(command, 1, "I82");
        assert!(reply.contains("2020-01") && reply.contains("--clock-is-right"), "{reply}");
    }
    assert!(world.keys().join("pseudonym-2020-01.key").exists());
    let gone = world.data(&["keys", "rotate", "--clock-is-right"]);
    assert_eq!(gone["destroyed"], serde_json::json!(["2020-01"]));
}

#[test]
fn the_trail_says_who_changed_what_and_for_whom_people_were_charged() {
    let world = World::loaded();
    world.data(&["user", "add", "ada", "--role", "analyst", "--partner", "uni"]);
    world.data(&["token", "add", "ada", "--label", "a-secret-label"]);
    let id = world.release("residents");
    let secret = "SELECT count(DISTINCT subscriber_id) FROM subscriber WHERE age_band = '25-34'";
    world.data(&["query", secret]);
    fs::write(world.path("data/policy/extra.toml.off"), "").unwrap();
    let policy = world.path("data/policy/policy.toml");
    let text = fs::read_to_string(&policy).unwrap();
    fs::write(&policy, format!("{text}\n# a note\n")).unwrap();
    world.data(&["user", "disable", "ada"]);
    let events = world.data(&["trail"]);
    let happened: Vec<&str> =
        events.as_array().unwrap().iter().map(|it| it["happened"].as_str().unwrap()).collect();
    let rest: Vec<&str> = happened.iter().copied().filter(|it| *it != "rule_added").collect();
    let expected =
        ["user_added", "token_issued", "charged", "charged", "rule_changed", "user_disabled"];
    assert_eq!(rest, expected);
    assert_eq!(happened[0], "rule_added", "the rules of the beginning stand first");
    let text = events.to_string();
    assert!(text.contains(&id) && text.contains("policy/policy.toml"), "{text}");
    for hidden in ["a-secret-label", "25-34", "SELECT"] {
        assert!(!text.contains(hidden), "{text}");
    }
}

#[test]
fn a_changed_manifest_and_a_lost_key_are_faults_and_no_other_numbers() {
    let world = World::loaded();
    world.release("residents");
    let manifest = world.path("data/vault/manifest.json");
    let text = fs::read_to_string(&manifest).unwrap();
    fs::write(&manifest, text.replacen("2026-10-0", "2026-10-1", 1)).unwrap();
    world.refused(&["doctor"], 1, "F10");
    fs::write(&manifest, text).unwrap();
    let (key, anchor) = (world.keys().join("checkpoint.key"), world.keys().join("anchor"));
    fs::remove_file(&key).unwrap();
    let reply = world.refused(&["ledger", "list"], 1, "F19");
    assert!(reply.contains("that signs the ledger"), "{reply}");
    assert!(!key.exists(), "nothing signs in its place");
    // Whoever has lost it for good goes on with another, and with no budget.
    fs::remove_file(&anchor).unwrap();
    world.data(&["ledger", "resume", "--count-all", "--reason", "the keys are lost"]);
    world.add_officers();
    world.thaw();
    world.refused(&["release", "run", "presence", "--period", "2026-10"], 4, "L01");
}
