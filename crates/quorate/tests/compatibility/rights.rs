//! A restore widens no access, whichever right was taken away, and whichever copy comes back.

use std::fs;

use access::Accounts;
use serde_json::{Value, json};
use vault::clock::{Clock, SystemClock};

use super::{NEWEST, PASSPHRASE, World, copy, restore};

const RELEASE: &str = "residents-2026-10-c000001";
const READ: &str = "SELECT people FROM released.residents LIMIT 1";

impl World {
    /// The working folder with these partners, who read `residents`.
    fn with_partners(names: &[&str]) -> Self {
        let world = Self::working();
        for name in names {
            world.partner(name, "");
        }
        world
    }

    fn partner(&self, name: &str, more: &str) {
        self.done(&format!(
            "partner add {name} --kind research --purpose study --products residents,presence --from 2026-10 \
             --contact {name}@example.org {more}"
        ));
    }

    /// Runs a line of words with the common password on standard input, twice where an officer sets one.
    fn attempt(&self, line: &str) -> std::process::Output {
        let words: Vec<&str> = line.split_whitespace().chain(["--json"]).collect();
        let times = if line.contains("--password-stdin --by") { 2 } else { 1 };
        self.with_input(&vec![PASSPHRASE; times].join("\n"), &words)
    }

    fn done(&self, line: &str) -> Value {
        let output = self.attempt(line);
        assert!(output.status.success(), "{line}: {}", String::from_utf8_lossy(&output.stderr));
        serde_json::from_slice(&output.stdout).unwrap()
    }

    pub fn add_officers(&self) {
        self.done("user add olga --role officer --password-stdin");
        self.done("user add dan --role officer --password-stdin --by olga");
    }

    /// Both officers lift the oldest freeze of everything.
    pub fn thaw(&self) {
        self.done("thaw --by olga --reason checked");
        self.done("thaw --by dan --reason checked");
    }

    fn edit(&self, file: &str, old: &str, new: &str) {
        let text = fs::read_to_string(self.path(file)).unwrap();
        assert!(text.contains(old), "{text}");
        fs::write(self.path(file), text.replace(old, new)).unwrap();
    }

    fn reads(&self, partner: &str) -> bool {
        self.run(&["query", "--as", partner, READ]).status.success()
    }

    /// Loses the data folder, restores a backup, and returns what that did about rights.
    fn restored(&self, backup: &str, flags: &[&str]) -> Value {
        self.lose(&["data"]);
        self.data(&restore(backup, flags))["rights"].take()
    }

    fn accounts(&self) -> Accounts {
        Accounts::open(&self.path("data"), &self.path("keys")).unwrap()
    }

    /// Who is owed the notice about a release or an answer, each with the address.
    fn owed(&self, release: &str) -> Value {
        let notices = self.data(&["release", "notices"]);
        let mut all = notices.as_array().unwrap().iter();
        all.find(|owed| owed["notice"]["release"] == release).unwrap()["to"].clone()
    }
}

fn addressed(partners: &[&str]) -> Value {
    let address = |name| json!({ "partner": name, "contact": format!("{name}@example.org") });
    partners.iter().map(address).collect()
}

#[test]
fn every_kind_of_revocation_survives_restores_in_any_order() {
    let world = World::with_partners(&["ended", "narrowed", "frozen", "widened", "thawed"]);
    world.add_officers();
    let token = world.done("token add widened");
    world.done("backup older");
    fs::remove_file(world.path("data/agreements/ended.toml")).unwrap();
    world.edit("data/agreements/narrowed.toml", "\"residents\", ", "");
    world.edit("data/agreements/widened.toml", "2026-10", "2026-09");
    world.partner("later", "");
    world.done("backup newer");
    world.edit("data/policy/policy.toml", "floor = 50", "floor = 60");
    world.done("freeze --partner frozen --reason leak");
    world.done("freeze --partner thawed --reason mistake");
    for officer in ["olga", "dan"] {
        world.done(&format!("thaw --partner thawed --by {officer} --reason mistake"));
    }
    world.done("user disable ada");
    world.done(&format!("token revoke {}", token["id"].as_str().unwrap()));
    world.done("user password widened --password-stdin");
    world.done("officer remove dan --by olga --reason left");

    for backup in ["older", "newer", "older"] {
        assert_eq!(world.restored(backup, NEWEST)["frozen_because"], Value::Null, "{backup}");
        let partners = ["ended", "narrowed", "frozen", "widened", "thawed", "later"];
        let expected = [false, false, false, true, true, backup == "newer"];
        assert_eq!(partners.map(|name| world.reads(name)), expected, "{backup}");
        let accounts = world.accounts();
        assert!(accounts.user("ada").unwrap().disabled.is_some());
        assert!(accounts.check_password("widened", PASSPHRASE).unwrap().is_some());
        let bearer = accounts.check_token(token["token"].as_str().unwrap(), SystemClock.now());
        assert!(bearer.unwrap().is_none());
        let policy = fs::read_to_string(world.path("data/policy/policy.toml")).unwrap();
        assert!(policy.contains("floor = 60"));
        let withdrawal = world.attempt(&format!("release withdraw {RELEASE} --by dan --reason no"));
        assert!(String::from_utf8_lossy(&withdrawal.stderr).contains("[A08]"));
    }
    let trail = world.done("trail");
    for happened in [
        "restored",
        "frozen",
        "officer_removed",
        "user_disabled",
        "password_changed",
        "token_revoked",
        "rule_changed",
        "rule_removed",
    ] {
        let mut lines = trail.as_array().unwrap().iter();
        assert!(lines.any(|line| line["happened"] == happened), "{happened}: {trail}");
    }
    world.done("ledger verify");
}

#[test]
fn a_lost_correction_takes_back_what_it_replaced_and_later_officers_return() {
    let world = World::with_partners(&["shop"]);
    world.done("backup before");
    world.add_officers();
    world.done("release run residents --period 2026-10 --correct --reason wrong");
    assert!(world.done("trail").to_string().contains("\"superseded\""));
    world.restored("before", NEWEST);
    assert_eq!(world.done(&format!("release show {RELEASE}"))["stage"], "withdrawn");
    assert!(!world.path("data/releases").join(RELEASE).exists());
    assert_eq!(world.owed(RELEASE), addressed(&["shop"]));
    // The backup has no officers, and yet nobody can make the first one.
    assert_eq!(world.attempt("user add eve --role officer").status.code(), Some(3));
    world.done("freeze --reason drill");
    world.thaw();
}

#[test]
fn a_folder_that_another_tool_copied_back_has_the_later_revocations() {
    let world = World::with_partners(&["ended", "current"]);
    copy(&world.path("data"), &world.path("copy"));
    let copy_back = || {
        world.lose(&["data"]);
        copy(&world.path("copy"), &world.path("data"));
    };
    fs::remove_file(world.path("data/agreements/ended.toml")).unwrap();
    world.done("agreement list");
    // The ledger has not grown, so nothing asks for `ledger resume`.
    copy_back();
    assert_eq!(["ended", "current"].map(|name| world.reads(name)), [false, true]);
    world.done("freeze --reason leak");
    copy_back();
    let resumed = world.done("ledger resume --reason drill");
    assert_eq!(resumed["rights"]["frozen_because"], Value::Null);
    world.refused(&["query", "--as", "current", READ], 3, "P14");
}

#[test]
fn a_restore_that_cannot_know_starts_frozen_and_lists_what_to_check() {
    let world = World::with_partners(&["shop"]);
    let record = world.path("keys/rights.json");
    let older_than_backup = fs::read(&record).unwrap();
    world.add_officers();
    world.done("backup before");
    let older_than_anchor = fs::read(&record).unwrap();
    assert_eq!(
        world.restored("before", NEWEST),
        json!({ "repeated": [], "frozen_because": null, "check": [] })
    );
    assert!(world.reads("shop"));
    for (left, cause) in [
        (Some(older_than_anchor), "older than the anchor"),
        (Some(older_than_backup), "older than the data folder"),
        (Some(b"damaged".to_vec()), "no readable record"),
        (None, "no readable record"),
    ] {
        left.map_or_else(|| fs::remove_file(&record), |bytes| fs::write(&record, bytes)).unwrap();
        let rights = world.restored("before", NEWEST);
        assert!(rights["frozen_because"].as_str().unwrap().contains(cause), "{rights}");
        assert!(rights["check"].to_string().contains("quorate token list"), "{rights}");
        world.refused(&["query", "--as", "shop", READ], 3, "P14");
    }
    world.thaw();
    assert!(world.reads("shop"));
    // The new record vouches for later backups only.
    world.done("backup after");
    assert_eq!(world.restored("after", NEWEST)["frozen_because"], Value::Null);
    assert!(world.restored("after", &["--count-all"])["frozen_because"].is_string());
    assert!(world.restored("before", NEWEST)["frozen_because"].is_string());
}

#[test]
fn a_backup_from_before_the_record_has_what_was_revoked_before_the_record_began() {
    let world = World::with_partners(&["ended", "current"]);
    world.add_officers();
    // Earlier versions kept neither file.
    let files = ["keys/rights.json", "data/rights-seen.json"].map(|file| world.path(file));
    copy(&world.path("data"), &world.path("copy"));
    fs::remove_file(world.path("copy/rights-seen.json")).unwrap();
    fs::remove_file(world.path("data/agreements/ended.toml")).unwrap();
    world.done("user disable ada");
    world.done("officer remove dan --by olga --reason left");
    files.iter().try_for_each(fs::remove_file).unwrap();
    world.done("upgrade");

    world.lose(&["data"]);
    copy(&world.path("copy"), &world.path("data"));
    assert_eq!(world.done("ledger resume --reason drill")["rights"]["frozen_because"], Value::Null);
    assert_eq!(["ended", "current"].map(|name| world.reads(name)), [false, true]);
    assert!(world.accounts().user("ada").unwrap().disabled.is_some());
    let withdrawal = world.attempt(&format!("release withdraw {RELEASE} --by dan --reason no"));
    assert_eq!(withdrawal.status.code(), Some(3));
    world.done(&format!("release withdraw {RELEASE} --by olga --reason wrong"));
    assert_eq!(world.owed(RELEASE), addressed(&["current", "ended"]));
}

#[test]
fn notices_go_to_whoever_could_read_at_any_time() {
    let world = World::with_partners(&["ended", "gone-before", "narrowed"]);
    world.add_officers();
    world.partner("analysts", "--questions 0.5");
    fs::remove_file(world.path("data/agreements/gone-before.toml")).unwrap();
    let release = world.release("presence");
    // None of them has read anything, so the ledger has none of their agreements.
    fs::remove_file(world.path("data/agreements/ended.toml")).unwrap();
    world.edit("data/agreements/narrowed.toml", ", \"presence\"", "");
    world.edit("data/agreements/analysts.toml", "questions = true", "questions = false");
    let answer = "question-2026-10-c000003";
    for id in [release.as_str(), answer] {
        world.done(&format!("release withdraw {id} --by olga --reason wrong"));
    }
    world.partner("came-after", "--questions 0.5");
    assert_eq!(world.owed(&release), addressed(&["analysts", "ended", "narrowed"]));
    assert_eq!(world.owed(answer), addressed(&["analysts"]));
}

#[test]
fn a_restore_keeps_the_notices_with_their_recipients_and_newest_addresses() {
    let world = World::with_partners(&["moved"]);
    world.add_officers();
    world.done("backup before");
    world.edit("data/agreements/moved.toml", "moved@", "new@");
    world.partner("unsaved", "");
    let lost = world.release("presence");
    for id in [RELEASE, lost.as_str()] {
        world.done(&format!("release withdraw {id} --by olga --reason leak"));
    }
    world.partner("came-after", "");
    let mut expected = addressed(&["moved", "unsaved"]);
    expected[0]["contact"] = json!("new@example.org");
    for restores in 0..3 {
        assert_eq!(world.done("release notices").as_array().unwrap().len(), 2, "{restores}");
        assert_eq!(world.owed(RELEASE), expected, "{restores}");
        assert_eq!(world.owed(&lost), expected, "{restores}");
        world.restored("before", NEWEST);
    }
}

#[test]
fn the_nightly_run_does_not_make_again_a_withdrawn_release_that_a_restore_lost() {
    let world = World::with_partners(&[]);
    world.add_officers();
    let settings = fs::read_to_string(world.path("data/quorate.toml")).unwrap();
    let schedule = "[run]\nrelease_from = \"2026-10\"\n";
    fs::write(world.path("data/quorate.toml"), format!("{settings}\n{schedule}")).unwrap();
    let is_withdrawn = |product: &str| {
        let status: Value = serde_json::from_slice(&world.attempt("status").stdout).unwrap();
        let mut releases = status["releases"].as_array().unwrap().iter();
        releases.find(|release| release["product"] == product).unwrap()["state"] == "withdrawn"
    };
    world.done("backup before");
    let lost = world.release("presence");
    assert!(!is_withdrawn("presence"));
    world.done(&format!("release withdraw {lost} --by olga --reason leak"));
    let repeated = world.restored("before", NEWEST)["repeated"].take();
    assert_eq!(repeated, json!([format!("{lost}, which the backup lacks, stays withdrawn: leak")]));
    assert_eq!(["presence", "residents"].map(is_withdrawn), [true, false]);
    // The operator may still measure it, and a later backup has nothing to be told.
    world.release("presence");
    assert!(!is_withdrawn("presence"));
    world.done("backup after");
    assert_eq!(world.restored("after", NEWEST)["repeated"], json!([]));
}

#[test]
fn an_officer_confirms_a_token_for_an_officer_and_the_check_says_what_partners_may_ask() {
    let world = World::with_partners(&["reader"]);
    world.add_officers();
    world.refused(&["token", "add", "dan"], 3, "A08");
    world.done("token add dan --by olga");
    world.partner("any", "--questions 0.1");
    world.partner("buses", "--questions 0.1 --ask-about location");
    let checked = world.done("agreement check");
    let kinds: Vec<&Value> =
        checked.as_array().unwrap().iter().map(|it| &it["ask_about"]).collect();
    assert_eq!(
        json!(kinds),
        json!([["customers", "location", "browsing"], ["customers", "location"], []])
    );
}
