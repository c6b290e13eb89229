//! The drill: back up under load, lose the machine, restore, and get the same answers for the same spent budget.

#[path = "rights.rs"]
mod rights;

use std::fs;
use std::io::Write;
use std::process::{Command, Output, Stdio};
use std::sync::Once;
use std::time::{Duration, UNIX_EPOCH};

use jiff::Timestamp;
use serde_json::{Value, json};
use vault::clock::{Clock, SystemClock};
use vault::instance::Instance;

use super::upgrades::BY_GENDER;
use super::{World, below, copy};

const PASSPHRASE: &str = "six plain words make a passphrase";
const BY_AGE: &str = "SELECT age_band, COUNT(*) AS n FROM subscriber GROUP BY 1 ORDER BY 1";
const EVERYBODY: &str = "SELECT COUNT(*) AS n FROM subscriber";
const ON_THE_WEB: &str = "SELECT COUNT(DISTINCT subscriber_id) AS n FROM visit";

impl World {
    /// 4,000 SIMs and one day, with a release, an answer, an objection and a user.
    fn working() -> Self {
        let world = Self::older("last-of-format-3");
        world.data(&["upgrade"]);
        world
    }

    /// Writes the files of the same people for another day, into `operator/raw`.
    fn simulate(&self, day: &str) {
        let small = ["--subscribers", "4000", "--events", "1", "--pages", "1", "--seed", "7"];
        let day = ["simulate", "--dir", "operator", "--days", "1", "--first-day", day];
        self.data(&[&day[..], &small].concat());
        // The simulator's cells have directions, which the mapping of an earlier version does not name.
        let mapping = self.path("data/mapping/cells.toml");
        let columns =
            r#"columns_if_present = ["azimuth_angle", "horizontal_beam_width", "cell_type"]"#;
        let text = fs::read_to_string(&mapping).unwrap();
        if !text.contains(columns) {
            fs::write(mapping, format!("{columns}\n{text}")).unwrap();
        }
    }

    /// Runs `quorate keys …` with a passphrase.
    fn keys_with(&self, passphrase: &str, arguments: &[&str]) -> Output {
        self.with_input(passphrase, &[&["keys"], arguments].concat())
    }

    fn with_input(&self, line: &str, arguments: &[&str]) -> Output {
        let mut command = Command::new(env!("CARGO_BIN_EXE_quorate"));
        command.args(["--config", "data/quorate.toml"]).args(arguments);
        command.current_dir(self.root.path()).stdout(Stdio::piped()).stderr(Stdio::piped());
        command.env("XDG_STATE_HOME", self.path("state"));
        let mut child = command.stdin(Stdio::piped()).spawn().unwrap();
        // A command that needs no input may have ended already.
        drop(writeln!(child.stdin.take().unwrap(), "{line}"));
        child.wait_with_output().unwrap()
    }

    fn keys_ok(&self, arguments: &[&str]) {
        let done = self.keys_with(PASSPHRASE, arguments);
        assert!(done.status.success(), "{}", String::from_utf8_lossy(&done.stderr));
    }

    fn lose(&self, folders: &[&str]) {
        for folder in folders {
            fs::remove_dir_all(self.path(folder)).unwrap();
        }
    }

    fn rows(&self, sql: &str) -> Value {
        self.data(&["query", sql])["rows"].take()
    }

    fn warnings(&self, arguments: &[&str]) -> String {
        let done = self.run(arguments);
        assert!(done.status.success(), "{done:?}");
        String::from_utf8(done.stderr).unwrap()
    }
}

/// The command that restores `backup` into `data` with the keys in `keys`.
fn restore<'word>(backup: &'word str, more: &[&'word str]) -> Vec<&'word str> {
    [&["restore", backup, "data", "--keys", "keys", "--reason", "a drill"], more].concat()
}

fn check(backup: &str) -> [&str; 5] {
    ["restore", backup, "--keys", "keys", "--check"]
}

const NEWEST: &[&str] = &["--anchor-is-newest"];

#[test]
fn a_backup_under_load_gives_the_same_answers_on_another_machine_and_no_budget_back() {
    let world = World::working();
    world.simulate("2026-10-02");
    assert!(world.warnings(&["backup", "first"]).contains("the keys have no backup"));
    world.keys_ok(&["backup", "keys.age"]);
    std::thread::scope(|scope| {
        scope.spawn(|| world.data(&["ingest", "operator/raw"]));
        scope.spawn(|| world.release("web_audience"));
        scope.spawn(|| [BY_AGE, EVERYBODY].map(|it| world.rows(it)));
        scope.spawn(|| world.data(&["user", "add", "grace", "--role", "engineer"]));
        for name in ["busy-1", "busy-2"] {
            assert!(!world.warnings(&["backup", name]).contains("warning"));
        }
    });
    let released = || world.data(&["query", "--released", "SELECT * FROM released.web_audience"]);
    let state = || {
        let answers = [BY_GENDER, BY_AGE, EVERYBODY].map(|it| world.rows(it));
        (answers, released(), world.data(&["user", "list"]), world.data(&["vault", "show"]))
    };
    let before = state();
    world.data(&["backup", "last"]);
    world.rows(ON_THE_WEB);
    let spent = world.spent();
    let rescued = ["keys/anchor", "keys/rights.json"].map(|file| world.path(file));
    let rescued = rescued.map(|path| (fs::read(&path).unwrap(), path));

    world.lose(&["data", "keys"]);
    world.keys_ok(&["restore", "keys.age", "saved"]);
    copy(&world.path("saved"), &world.path("keys"));
    assert!(world.refused(&restore("last", NEWEST), 5, "B04").contains("--count-all"));
    rescued.iter().try_for_each(|(bytes, path)| fs::write(path, bytes)).unwrap();
    // Each restore moves the anchor to a history that is shorter than the next backup's.
    for backup in ["first", "busy-1", "busy-2", "last"] {
        let restored = world.data(&restore(backup, NEWEST));
        assert_eq!(restored["missing"], json!([]), "{backup}");
        world.data(&["doctor"]);
        assert_eq!(world.spent(), spent, "{backup}");
        if backup != "last" {
            world.lose(&["data"]);
        }
    }
    assert_eq!(state(), before);
    assert_eq!(world.spent(), spent, "stored answers are free");
    // The list of exclusions went with the machine.
    assert!(world.refused(&["query", ON_THE_WEB], 3, "P14").contains("exclusions confirm"));
    let confirm = ["exclusions", "confirm", "--by", "olga", "--reason", "recorded again"];
    let add = ["user", "add", "olga", "--role", "officer", "--password-stdin"];
    let ends_well =
        [add, confirm, confirm].map(|words| world.with_input(PASSPHRASE, &words).status.success());
    assert_eq!(ends_well, [true, true, false]);
    world.data(&["ledger", "verify"]);
    world.rows(ON_THE_WEB);
    assert_ne!(world.spent(), spent, "the lost answer is paid for again");

    // Without the anchor, stored answers return with a thaw, and nothing new is answered.
    world.lose(&["data", "keys"]);
    copy(&world.path("saved"), &world.path("keys"));
    world.data(&restore("last", &["--count-all"]));
    world.refused(&["query", BY_AGE], 3, "P14");
    world.add_officers();
    world.thaw();
    assert_eq!(world.rows(BY_AGE), before.0[1]);
    assert_eq!(world.run(&["query", ON_THE_WEB]).status.code(), Some(4));
}

/// A clock that runs a command when it is first read.
struct Meddling<'world>(&'world World, &'world [&'world str], Once);

impl Clock for Meddling<'_> {
    fn now(&self) -> Timestamp {
        self.2.call_once(|| drop(self.0.data(self.1)));
        SystemClock.now()
    }
}

#[test]
fn without_the_key_of_a_table_neither_keys_are_saved_nor_its_month_restored() {
    let world = World::working();
    world.keys_ok(&["backup", "keys.age"]);
    let saved = fs::read(world.path("keys.age")).unwrap();
    world.data(&["backup", "copy"]);
    fs::remove_file(world.path("keys/rows-2026-10.key")).unwrap();
    let refused = world.keys_with("other words of a sufficient length", &["backup", "keys.age"]);
    assert!(String::from_utf8(refused.stderr).unwrap().contains("[F19]"));
    assert!(fs::read(world.path("keys.age")).unwrap() == saved);
    world.lose(&["data"]);
    assert!(world.refused(&restore("copy", NEWEST), 1, "F19").contains("--without 2026-10"));
    world.data(&restore("copy", &["--anchor-is-newest", "--without", "2026-10"]));
    world.simulate("2026-10-01");
    world.data(&["ingest", "operator/raw"]);
    world.data(&["doctor"]);
}

#[test]
fn a_month_that_is_loaded_amid_a_backup_is_in_it_and_ends_with_its_key() {
    let world = World::working();
    world.keys_ok(&["backup", "keys.age"]);
    world.simulate("2026-11-01");
    // A backup reads the clock after the vault's manifest, and before the other files.
    let clock = Meddling(&world, &["ingest", "operator/raw"], Once::new());
    let instance = Instance::open(&world.path("data")).unwrap();
    let made = backup::make(&instance, &world.path("before"), &clock, &|| {}).unwrap();
    assert_eq!(made.months, ["2026-10", "2026-11"]);
    assert!(world.warnings(&["keys", "list"]).contains("lacks backup-2026-11.key"));
    check_with_other_programs(&world, "before");
    copy(&world.path("keys"), &world.path("old-keys"));

    let destroy = ["keys", "destroy", "2026-10", "--yes", "--early", "--clock-is-right"];
    let warned = world.warnings(&destroy);
    assert!(
        warned.contains("destroyed backup-2026-10.key, pseudonym-2026-10.key, stays-2026-10.key"),
        "{warned}"
    );
    assert!(world.refused(&check("before"), 1, "B03").contains("were destroyed on"));
    // The month's rows are still in the vault, and later backups hold them under a new key.
    world.data(&["backup", "after"]);
    world.data(&check("after"));
    world.refused(&check("before"), 1, "B03");
    let wrong = world.keys_with("other words of a sufficient length", &["backup", "keys.age"]);
    assert!(String::from_utf8(wrong.stderr).unwrap().contains("[B06]"));
    world.keys_ok(&["backup", "keys.age"]);
    assert_eq!(world.warnings(&["keys", "list"]), "");

    let spent = world.spent();
    world.lose(&["data"]);
    world.data(&restore("before", &["--anchor-is-newest", "--without", "2026-10"]));
    assert!(!world.path("data/vault/2026-10").exists());
    world.data(&["doctor"]);
    assert_eq!(world.spent(), spent);

    // Keys from before the destruction do not undo it, if the backup knows of it.
    world.lose(&["data", "keys"]);
    fs::rename(world.path("old-keys"), world.path("keys")).unwrap();
    world.data(&restore("after", &["--count-all", "--without", "2026-10"]));
    assert!(!world.path("keys/pseudonym-2026-10.key").exists());
    assert!(!world.path("keys/backup-2026-10.key").exists());
}

/// `age` and `tar` open a backup; only a month's own key yields its rows, and no archive holds a key.
fn check_with_other_programs(world: &World, backup: &str) {
    if !testkit::has("age") {
        return;
    }
    let open = |key: &str, archive: &str| {
        let line = format!("age -d -i keys/{key}.key {backup}/{archive}.tar.age | tar -xC opened");
        let mut shell = Command::new("bash");
        shell.args(["-o", "pipefail", "-c", &line]).current_dir(world.root.path());
        shell.output().unwrap().status.success()
    };
    fs::create_dir(world.path("opened")).unwrap();
    assert!(open("backup", "data") && !world.path("opened/vault/2026-10").exists());
    assert!(!open("backup", "2026-10") && !open("backup-2026-11", "2026-10"));
    assert!(open("backup-2026-10", "2026-10") && open("backup-2026-11", "2026-11"));
    let read = |folder: &str| -> Vec<Vec<u8>> {
        below(&world.path(folder)).iter().filter_map(|it| fs::read(it).ok()).collect()
    };
    let copied = read("opened");
    let manifest = Instance::open(&world.path("data")).map(|it| vault::Vault::open(&it));
    for file in manifest.unwrap().unwrap().manifest().files() {
        assert!(copied.contains(&fs::read(world.path("data/vault").join(file)).unwrap()), "{file}");
    }
    assert!(read("keys").iter().all(|it| it.is_empty() || !copied.contains(it)));
}

#[test]
fn a_restore_refuses_what_could_return_budget_or_harm_other_data() {
    let world = World::working();
    let stale = fs::read(world.path("keys/anchor")).unwrap();
    world.rows(EVERYBODY);
    // Whatever else the folder holds is copied, with its time.
    fs::create_dir_all(world.path("data/notes/empty")).unwrap();
    let long_ago = UNIX_EPOCH + Duration::from_secs(1_000_000_000);
    fs::File::create(world.path("data/notes/old")).unwrap().set_modified(long_ago).unwrap();
    world.data(&["backup", "backup"]);
    for taken in ["backup", "data/backup", "keys/backup"] {
        world.refused(&["backup", taken], 1, "B01");
    }
    std::os::unix::fs::symlink("../keys", world.path("data/link")).unwrap();
    world.refused(&["backup", "linked"], 1, "B01");
    assert!(!world.path("linked").exists() && !world.path("linked.partial").exists());
    assert_eq!(world.run(&restore("backup", &[])).status.code(), Some(2), "there is no default");
    world.refused(&restore("backup", NEWEST), 1, "B07");

    fs::remove_file(world.path("data/quorate.toml")).unwrap();
    world.refused(&restore("backup", NEWEST), 1, "B01");
    world.lose(&["data"]);
    let newest = fs::read(world.path("keys/anchor")).unwrap();
    fs::write(world.path("keys/anchor"), stale).unwrap();
    world.refused(&restore("backup", NEWEST), 5, "B04");
    fs::write(world.path("keys/anchor"), &newest).unwrap();

    copy(&world.path("backup"), &world.path("cut"));
    let month = fs::File::options().write(true).open(world.path("cut/2026-10.tar.age")).unwrap();
    month.set_len(month.metadata().unwrap().len() - 1).unwrap();
    world.refused(&check("cut"), 5, "B02");
    world.refused(&restore("cut", NEWEST), 5, "B02");
    assert_eq!(below(&world.path("data")).len(), 1, "nothing is left");

    // What a killed restore leaves.
    fs::create_dir_all(world.path("data/.restoring/ledger")).unwrap();
    fs::create_dir(world.path("data/answers")).unwrap();
    assert_eq!(world.data(&restore("backup", NEWEST))["restoration"], Value::Null);
    assert_eq!(fs::read(world.path("keys/anchor")).unwrap(), newest);
    assert!(world.path("data/notes/empty").is_dir());
    assert_eq!(world.path("data/notes/old").metadata().unwrap().modified().unwrap(), long_ago);

    // A purge of a month's rows ends them in backups too.
    let config = fs::read_to_string(world.path("data/quorate.toml")).unwrap();
    fs::write(world.path("data/quorate.toml"), config.replace("rows = 92", "rows = 0")).unwrap();
    world.data(&["purge", "--clock-is-right"]);
    world.refused(&check("backup"), 1, "B03");
}

#[test]
fn a_restore_brings_no_withdrawn_release_back_and_forgets_no_sensitive_place() {
    let world = World::working();
    let as_officer = |arguments: &[&str]| {
        let done = world.with_input(PASSPHRASE, arguments);
        assert!(done.status.success(), "{done:?}");
    };
    as_officer(&["user", "add", "olga", "--role", "officer", "--password-stdin"]);
    world.data(&["backup", "before"]);
    let folder = fs::read_dir(world.path("data/releases")).unwrap().next().unwrap().unwrap();
    let id = folder.file_name().into_string().unwrap();
    as_officer(&["release", "withdraw", &id, "--by", "olga", "--reason", "wrong"]);
    world.data(&["sensitive", "add", "53.578,-2.429"]);
    let places = world.data(&["sensitive", "list"]);

    world.lose(&["data"]);
    assert_eq!(world.data(&restore("before", NEWEST))["missing"], json!([]));
    assert!(!folder.path().exists());
    assert_eq!(world.data(&["sensitive", "list"]), places);
    world.data(&["ledger", "verify"]);
}
