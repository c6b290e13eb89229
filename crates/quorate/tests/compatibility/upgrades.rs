//! Data folders of earlier versions are upgraded, whenever the upgrade is killed; those of later versions are refused.
//!
//! Raise the format's number whenever the previous program would misread or reject a folder that the new one has
//! written. (1) Before the change, let the previous program write a small folder (`archive.sh`). Add it to
//! `crates/quorate/tests/older`, and to the list in this file; a test fails while a format has none. (2) Raise
//! `CURRENT` in `crates/vault/src/instance/format.rs`, and `format` in `crates/vault/templates/quorate.toml`. (3) Add
//! its steps to `crates/engine/src/run/upgrade.rs`, and a row to docs/upgrading.md.

use std::collections::BTreeMap;
use std::fs;
use std::io::Read;
use std::path::{Path, PathBuf};
use std::process::Command;

use vault::Vault;
use vault::cipher::Plain;
use vault::instance::Instance;
use vault::instance::format::CURRENT;
use vault::keys::TableKeys;

use super::released::ARCHIVES;
use super::{World, below};

/// Each archive in `older/`, its format, and its stored count of women. None is ever changed.
const OLDER: [(&str, u32, u64); 3] =
    [("before-schemas", 3, 1_300), ("last-of-format-3", 3, 1_775), ("last-of-format-4", 4, 2_681)];

pub const BY_GENDER: &str =
    "SELECT gender, COUNT(DISTINCT subscriber_id) AS n FROM subscriber GROUP BY 1 ORDER BY 1";

/// The bytes of every file of the data folder and the key folder.
fn files(world: &World) -> BTreeMap<PathBuf, Vec<u8>> {
    let all = ["data", "keys"].into_iter().flat_map(|it| below(&world.path(it)));
    let name = |it: &Path| it.strip_prefix(world.root.path()).unwrap().to_owned();
    all.filter(|it| it.is_file()).map(|it| (name(&it), fs::read(it).unwrap())).collect()
}

/// The Parquet bytes of every table that the manifest names, by its plain name.
fn tables(world: &World) -> BTreeMap<String, Vec<u8>> {
    let instance = Instance::open_older(&world.path("data")).unwrap();
    let vault = Vault::open(&instance).unwrap();
    let all = vault.manifest().stored().filter(|it| it.file.contains(".parquet"));
    all.map(|stored| {
        let keys = match stored.file.split_once('/') {
            Some((month, _)) => vault.keys(month.parse().unwrap(), &[]),
            None => TableKeys::of_objectors(&instance),
        };
        let (path, mut bytes) = (vault.whole(stored).unwrap(), Vec::new());
        Plain::open(&path, Some(&keys.unwrap()))
            .unwrap()
            .reader(0)
            .read_to_end(&mut bytes)
            .unwrap();
        (stored.file.trim_end_matches(".enc").to_owned(), bytes)
    })
    .collect()
}

/// The files and tables of an upgraded folder, without what is random in it: new keys, nonces and the digests of these.
fn opened(world: &World) -> (BTreeMap<PathBuf, Vec<u8>>, BTreeMap<String, Vec<u8>>) {
    let mut all = files(world);
    let is_new_key = |it: &str| {
        ["people-", "rows-", "stays-"].iter().any(|own| it.starts_with(&format!("keys/{own}")))
    };
    // A killed command may leave the draft of a key.
    all.retain(|name, _| !is_new_key(name.to_str().unwrap()));
    // The record of rights and the audit log have the time of day.
    all.retain(|name, _| !name.starts_with("data/trail"));
    for (name, bytes) in &mut all {
        let is_of_rights = name.ends_with("rights.json") || name.ends_with("rights-seen.json");
        if is_of_rights || name.extension().is_some_and(|it| it == "enc") {
            bytes.clear();
        } else if name.ends_with("vault/manifest.json") {
            let lines = str::from_utf8(bytes).unwrap().lines();
            let fixed = lines.filter(|it| !it.contains("\"hash\"") && !it.contains("\"digest\""));
            *bytes = fixed.collect::<String>().into_bytes();
        }
    }
    (all, tables(world))
}

#[test]
fn every_format_before_this_one_has_an_instance_to_test_with() {
    let older = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/older");
    // One more is that of `sensitive.rs`.
    assert_eq!(fs::read_dir(older).unwrap().count(), OLDER.len() + ARCHIVES.len() + 1);
    let released = ARCHIVES.map(|it| World::older(it).data(&["upgrade", "--plan"])["from"].clone());
    assert!(
        (3..CURRENT).all(
            |format| released.contains(&format.into()) || OLDER.iter().any(|it| it.1 == format)
        )
    );
}

#[test]
fn instances_of_earlier_versions_are_upgraded_and_still_verify_and_answer() {
    for (archive, format, women) in OLDER {
        let world = World::older(archive);
        let before = files(&world);
        world.refused(&["query", BY_GENDER], 1, "U01");
        let plan = world.data(&["upgrade", "--plan"]);
        assert!(plan["from"] == format && plan["to"] == CURRENT, "{plan}");
        assert!(files(&world) == before, "{archive}: a plan changes nothing");
        assert_eq!(world.data(&["upgrade"]), plan);
        assert_eq!(world.data(&["upgrade"])["from"], CURRENT);
        let after = files(&world);
        let stays = ["data/releases", "data/answers", "data/policy", "data/ledger/entries.log"];
        for name in before.keys().filter(|it| stays.iter().any(|own| it.starts_with(own))) {
            assert!(after[name] == before[name], "{archive}: {}", name.display());
        }
        let proof = Path::new("data/releases/residents-2026-10-c000001").join(register::PROOF);
        assert!(after.contains_key(&proof), "{archive}");
        world.data(&["doctor"]);
        let warned = String::from_utf8(world.run(&["policy", "check"]).stderr).unwrap();
        assert_eq!(warned.contains("to `contribution_bound`"), archive == "before-schemas");
        let spent = world.spent();
        assert_eq!(world.data(&["query", BY_GENDER])["rows"][0]["n"], women);
        assert_eq!(world.release("residents"), "residents-2026-10-c000001");
        let released =
            world.data(&["query", "--released", "SELECT people FROM released.residents"]);
        assert!(!released["rows"].as_array().unwrap().is_empty());
        assert_eq!(world.spent(), spent);
        // Its vault is counted, and its ledger goes on.
        let new = world.data(&["query", "SELECT COUNT(DISTINCT subscriber_id) AS n FROM presence"]);
        assert!(new["rows"][0]["n"].as_u64().is_some_and(|it| it > 1_000), "{new}");
        assert_ne!(world.spent(), spent);
        world.data(&["ledger", "verify"]);
    }
}

#[test]
fn an_upgrade_that_is_killed_at_any_write_ends_as_one_that_was_not() {
    if !testkit::has("strace") {
        return;
    }
    let (renames, mut kills) = ("rename,renameat,renameat2", 0);
    // The second folder has a list of objectors, and the third has plain stays.
    for (archive, calls) in
        [(OLDER[0].0, "write"), (OLDER[1].0, renames), (OLDER[2].0, "unlink,unlinkat")]
    {
        let whole = World::older(archive);
        whole.data(&["upgrade"]);
        let whole = opened(&whole);
        for number in (1..).step_by(testkit::cases(3, 1)) {
            let world = World::older(archive);
            let mut killed = Command::new("strace");
            killed.args(["-e", &format!("trace={calls}")]);
            killed.args(["-e", &format!("inject={calls}:signal=KILL:when={number}")]);
            killed.args([env!("CARGO_BIN_EXE_quorate"), "upgrade"]).current_dir(world.path("data"));
            if killed.output().unwrap().status.success() {
                break;
            }
            kills += 1;
            world.data(&["upgrade"]);
            assert!(opened(&world) == whole, "{archive}: killed at {calls} {number}");
        }
    }
    assert!(kills >= testkit::cases(10, 30), "{kills}");
}

#[test]
fn every_table_of_an_earlier_version_is_encrypted_whole_and_no_plain_one_is_left() {
    for archive in OLDER.map(|it| it.0).into_iter().chain(ARCHIVES) {
        let world = World::older(archive);
        // The table of objectors becomes the copy of a larger record.
        let of_months = || {
            let mut all = tables(&world);
            all.retain(|name, _| !name.starts_with("objectors-"));
            all
        };
        let before = of_months();
        world.data(&["upgrade"]);
        assert!(before.len() >= 5 && of_months() == before, "{archive}");
        for file in below(&world.path("data/vault")).iter().filter(|it| it.is_file()) {
            assert!(!fs::read(file).unwrap().starts_with(b"PAR1"), "{}", file.display());
        }
        // Some archives have wider permissions than a data folder may.
        world.data(&["doctor", "--mend"]);
    }
}

#[test]
fn an_upgrade_without_the_keys_of_the_folder_changes_no_table() {
    let world = World::older(ARCHIVES[1]);
    let before = below(&world.path("data/vault"));
    fs::remove_file(world.path("keys/pseudonym-2026-10.key")).unwrap();
    world.refused(&["upgrade"], 1, "F19");
    assert_eq!(below(&world.path("data/vault")), before);
}

#[test]
fn plain_stays_are_encrypted_by_the_upgrade_and_still_counted() {
    let world = World::older(OLDER[2].0);
    let stays = || {
        let files = below(&world.path("data/vault/2026-10/stay"));
        files[1..].iter().map(|it| fs::read(it).unwrap()[..4].to_vec()).collect::<Vec<_>>()
    };
    assert_eq!(stays(), [b"PAR1"; 2]);
    world.data(&["upgrade"]);
    assert_eq!(stays(), [b"QENC"; 2]);
    let sql = "SELECT COUNT(DISTINCT subscriber_id) AS n FROM stay";
    let (key, spent) = (world.path("keys/stays-2026-10.key"), world.spent());
    fs::rename(&key, world.path("key")).unwrap();
    assert!(!world.run(&["query", sql]).status.success() && world.spent() == spent);
    fs::rename(world.path("key"), &key).unwrap();
    let people = world.data(&["query", sql])["rows"][0]["n"].as_u64().unwrap();
    assert!((4_000..6_000).contains(&people), "{people}");
}

#[test]
fn a_newer_folder_and_one_too_old_are_refused_in_words() {
    let world = World::older(OLDER[1].0);
    let edit = |name: &str, edit: &dyn Fn(&str) -> String| {
        let text = fs::read_to_string(world.path(name)).unwrap();
        fs::write(world.path(name), edit(&text)).unwrap();
    };
    edit("data/vault/manifest.json", &|it| it.replacen("\"format\": 3", "\"format\": 2", 1));
    assert!(world.refused(&["upgrade"], 1, "U03").contains("has format 2"));
    edit("data/quorate.toml", &|it| format!("format = {}\nnew_key = true\n{it}", CURRENT + 1));
    let before = files(&world);
    for command in [&["upgrade"][..], &["ledger", "verify"], &["purge"], &["backup", "copy"]] {
        assert!(world.refused(command, 1, "U02").contains("a newer version of Quorate wrote"));
    }
    assert_eq!(files(&world), before);
}
