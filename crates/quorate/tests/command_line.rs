//! The command line as a user starts it: the whole way, and every wrong turn.

#![expect(clippy::unwrap_used, reason = "a test fails by panicking")]

#[path = "command_line/catalogue.rs"]
mod catalogue;
#[cfg(feature = "cluster")]
#[path = "command_line/cluster.rs"]
mod cluster;
#[path = "command_line/counted.rs"]
mod counted;
#[path = "command_line/countries.rs"]
mod countries;
#[path = "command_line/first_trial.rs"]
mod first_trial;
#[path = "command_line/geography.rs"]
mod geography;
#[path = "command_line/lake.rs"]
mod lake;
#[path = "command_line/law.rs"]
mod law;
#[path = "command_line/mock.rs"]
mod mock;
#[path = "command_line/nightly.rs"]
mod nightly;
#[path = "command_line/object_store.rs"]
mod object_store;
#[path = "command_line/officers.rs"]
mod officers;
#[path = "command_line/permissions.rs"]
mod permissions;
#[path = "command_line/place.rs"]
mod place;
#[path = "command_line/population.rs"]
mod population;
#[path = "command_line/roles.rs"]
mod roles;
#[path = "command_line/sign_in.rs"]
mod sign_in;

use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};

use serde_json::Value;
use tempfile::TempDir;

/// A folder of its own for keys, operator files and data.
struct World {
    root: TempDir,
}

impl World {
    fn new() -> Self {
        Self { root: TempDir::new().unwrap() }
    }

    fn path(&self, name: &str) -> PathBuf {
        self.root.path().join(name)
    }

    fn command(&self, arguments: &[&str]) -> Command {
        let mut command = Command::new(env!("CARGO_BIN_EXE_quorate"));
        command.args(arguments).current_dir(self.root.path());
        command.env("XDG_STATE_HOME", self.path("state"));
        command
    }

    fn run(&self, arguments: &[&str]) -> Output {
        self.command(arguments).output().unwrap()
    }

    /// Runs a command that must end well and returns its JSON.
    fn json(&self, arguments: &[&str]) -> Value {
        let output = self.run(&[arguments, &["--json"]].concat());
        let error = String::from_utf8_lossy(&output.stderr).into_owned();
        assert_eq!(output.status.code(), Some(0), "{arguments:?}: {error}");
        serde_json::from_slice(&output.stdout).unwrap()
    }

    /// Runs a command on the data folder.
    fn data(&self, arguments: &[&str]) -> Value {
        self.json(&[&["--config", "data/quorate.toml"], arguments].concat())
    }

    /// Runs a command that must end with this code, and returns its one error.
    fn refused(&self, arguments: &[&str], exit: i32, code: &str) -> String {
        let output = self.run(&[&["--config", "data/quorate.toml"], arguments].concat());
        let error = String::from_utf8(output.stderr).unwrap();
        assert_eq!(output.status.code(), Some(exit), "{arguments:?}: {error}");
        assert_eq!(error.matches(&format!("[{code}]")).count(), 1, "{arguments:?}: {error}");
        assert!(output.stdout.is_empty(), "an error is no data");
        error
    }

    /// A small operator's files, and an empty data folder.
    fn operator() -> Self {
        let world = Self::new();
        let size = ["--subscribers", "3000", "--days", "2", "--seed", "7"];
        world.json(&[&["simulate", "--dir", "operator"][..], &size].concat());
        world.json(&["init", "data", "--fixed-prices"]);
        world
    }

    /// [`Self::operator`], loaded.
    fn loaded() -> Self {
        let world = Self::operator();
        world.keep_everything();
        world.data(&["ingest", "operator/raw"]);
        world
    }

    /// Lets nothing expire: the month of the tests is a fixed one, and the commands read the real clock.
    fn keep_everything(&self) {
        let long = "rows = 36500, stays = 36500, people = 36500";
        self.edit("data/quorate.toml", "rows = 92, stays = 40, people = 92", long);
    }

    /// Runs a command that an officer confirms: exit code, and its data or error.
    fn decide(&self, arguments: &[&str], password: &str) -> (Option<i32>, String) {
        let arguments = [&["--config", "data/quorate.toml", "--json"], arguments].concat();
        let mut command = self.command(&arguments);
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut child = command.spawn().unwrap();
        child.stdin.take().unwrap().write_all(format!("{password}\n").as_bytes()).unwrap();
        let output = child.wait_with_output().unwrap();
        (output.status.code(), String::from_utf8(output.stdout).unwrap())
    }

    /// Writes the agreement of a partner, for media research.
    fn agree(&self, partner: &str, more: &str) {
        let folder = self.path("data/agreements");
        fs::create_dir_all(&folder).unwrap();
        let text = "purposes = [\"media research\"]\nproducts = []\nareas = []\nexpires = 2099-12-31\n\
                    periods = { from = \"2026-10\" }";
        fs::write(folder.join(format!("{partner}.toml")), format!("{text}\n{more}\n")).unwrap();
    }

    fn edit(&self, file: &str, from: &str, to: &str) {
        let path = self.path(file);
        let text = fs::read_to_string(&path).unwrap();
        assert!(text.contains(from), "{file} has no `{from}`");
        fs::write(&path, text.replace(from, to)).unwrap();
    }
}

/// Every file below a folder with its bytes.
fn contents(folder: &Path) -> Vec<(PathBuf, Vec<u8>)> {
    let mut found = Vec::new();
    let mut folders = vec![folder.to_owned()];
    while let Some(folder) = folders.pop() {
        for entry in fs::read_dir(folder).into_iter().flatten() {
            let path = entry.unwrap().path();
            if path.is_dir() {
                folders.push(path);
            } else {
                found.push((path.clone(), fs::read(path).unwrap()));
            }
        }
    }
    found.sort();
    found
}

#[test]
fn raw_files_become_a_release_that_anybody_can_check() {
    let world = World::loaded();
    let released = world.data(&["release", "run", "--all", "--period", "2026-10"]);
    assert_eq!(released.as_array().unwrap().len(), 3);
    let id = released[0]["id"].as_str().unwrap();
    let folder = world.path("data/releases").join(id);
    for name in
        ["data.csv", "data.csv-metadata.json", "data.parquet", "manifest.json", "report.html"]
    {
        assert!(folder.join(name).is_file(), "{name}");
    }
    for (name, digest) in released[0]["files"].as_object().unwrap() {
        let found = blake3::hash(&fs::read(folder.join(name)).unwrap()).to_hex().to_string();
        assert_eq!(digest, &found, "{name}");
    }
    let table = fs::read_to_string(folder.join("data.csv")).unwrap();
    assert!(
        table.starts_with("level,sector,district,area,gender_plus,age_band,region,lad,people,")
    );
    for row in table.lines().skip(1) {
        let people = row.split(',').nth(8).unwrap();
        assert!(people == "[c]" || people.parse::<u32>().unwrap() >= 50, "{row}");
    }
    check_registered(&world, &released);
    let charges = world.data(&["ledger", "list"]);
    assert_eq!(charges.as_array().unwrap().len(), 3);
    assert!(charges.as_array().unwrap().iter().all(|it| it["state"] == "published"));
    assert_eq!(world.data(&["ledger", "verify"])["holds"], true);
    assert_eq!(world.data(&["ledger", "budget"])[0]["spent"]["rho"], "0.04536");
    let shown = world.data(&["ledger", "show", "c000001"]);
    assert_eq!(shown["release"], id);
    // Somebody with the public key and a text knows that the charge is there.
    let key = world.data(&["ledger", "key"])["key"].as_str().unwrap().to_owned();
    let key = ledger::CheckpointVerifier::parse(&key).unwrap();
    let proof = world.data(&["ledger", "prove", "c000001"])["proof"].as_str().unwrap().to_owned();
    let (entry, under) = ledger::InclusionProof::check(&proof, &key).unwrap();
    assert_eq!((entry.place, under.size()), (1, 7));
    let kept = world.path("data/ledger/checkpoint");
    let grown = world.data(&["ledger", "prove", "--since", kept.to_str().unwrap()]);
    let grown = grown["proof"].as_str().unwrap();
    assert_eq!(ledger::ConsistencyProof::check(grown, &under, &key).unwrap(), under);
    world.refused(&["ledger", "prove", "c000009"], 1, "I61");
    world.refused(&["ledger", "prove", "--since", "/dev/null"], 1, "I63");
}

/// Every release passes the public's checks against the exported register, and a lost proof is written again.
fn check_registered(world: &World, released: &Value) {
    let key = world.data(&["register", "key"]);
    let key = register::Key::parse(key["key"].as_str().unwrap(), register::Role::Log).unwrap();
    assert_eq!(world.data(&["register", "export", "public"])["size"], 7);
    assert_eq!(world.data(&["register", "export", "public"])["written"], 0);
    world.refused(&["register", "export", "data/ledger"], 1, "W01");
    let copy = register::Files::read(&world.path("public")).unwrap();
    for id in released.as_array().unwrap().iter().map(|it| it["id"].as_str().unwrap()) {
        let folder = world.path("data/releases").join(id);
        let files = register::Files::read(&folder).unwrap();
        let trust = register::Trust { key: &key, witnesses: &[], register: Some(&copy) };
        let report = register::check_release(&files, trust);
        assert!(report.holds() && report.uncovered.is_empty(), "{report}");
        fs::remove_file(folder.join(register::PROOF)).unwrap();
        assert_eq!(world.data(&["register", "prove"])["written"][0], id);
        assert_eq!(
            fs::read(folder.join(register::PROOF)).ok().as_deref(),
            files.get(register::PROOF)
        );
    }
}

#[test]
fn a_release_is_exported_whole_or_not_at_all() {
    let world = World::loaded();
    // One postcode area: a country has two hundred times the cells.
    let policy = world.path("data/policy/policy.toml");
    let text = fs::read_to_string(&policy).unwrap();
    fs::write(&policy, text.replace("coverage = []", "coverage = [\"BL\"]")).unwrap();
    let released = world.data(&["release", "run", "--all", "--period", "2026-10"]);
    let licence = ["--licence", "A licence", "--licence-url", "https://example.org/licence"];
    let export = |id: &str, to: &str| -> Vec<String> {
        let own = ["release", "export", id, "--to", to];
        own.iter().chain(&licence).map(|it| (*it).to_owned()).collect()
    };
    for release in released.as_array().unwrap() {
        let id = release["id"].as_str().unwrap();
        let to = world.path(&format!("out-{id}"));
        let arguments = export(id, to.to_str().unwrap());
        let arguments: Vec<&str> = arguments.iter().map(String::as_str).collect();
        let exported = world.data(&arguments);
        let files: Vec<&str> =
            exported["files"].as_array().unwrap().iter().map(|it| it.as_str().unwrap()).collect();
        for name in ["data.csv", "data.xlsx", "data.gpkg", "datapackage.json", "dcat.jsonld"] {
            assert!(files.contains(&name), "{files:?}");
        }
        assert!(files.iter().all(|it| to.join(it).is_file()), "{files:?}");
        // What is hidden in data.csv is hidden everywhere, and nothing else is.
        let rows = fs::read_to_string(to.join("data.csv")).unwrap();
        let hidden = rows.lines().filter(|it| it.ends_with("[c]")).count();
        let sdmx =
            files.iter().filter(|it| it.starts_with("sdmx/") && **it != "sdmx/structure.xml");
        let confidential: usize = sdmx
            .map(|it| fs::read_to_string(to.join(it)).unwrap())
            .map(|it| it.lines().filter(|it| it.ends_with(",people,2026-10,NaN,Q,C")).count())
            .sum();
        assert_eq!(confidential, hidden, "{id}");
        let key = world.data(&["register", "key"]);
        let key = register::Key::parse(key["key"].as_str().unwrap(), register::Role::Log).unwrap();
        let trust = register::Trust { key: &key, witnesses: &[], register: None };
        let report = register::check_release(&register::Files::read(&to).unwrap(), trust);
        assert!(report.holds() && files.contains(&"data.parquet.tlog-proof"), "{report}");
        world.refused(&arguments, 1, "I65");
    }
    let id = released[0]["id"].as_str().unwrap();
    let unnamed = ["release", "export", id, "--to", "x", "--licence", " ", "--licence-url", "y"];
    let unnamed = world.run(&[&["--config", "data/quorate.toml"], &unnamed[..]].concat());
    assert_eq!(unnamed.status.code(), Some(2), "a licence without a name");
    let nothing = export("residents-1999", "nowhere");
    world.refused(&nothing.iter().map(String::as_str).collect::<Vec<_>>(), 1, "I64");
    assert!(!world.path("nowhere").exists());
}

#[test]
fn a_plan_predicts_what_will_show_from_what_is_public_alone() {
    // Without the census of its one area, the operator is taken to serve the whole country.
    let world = World::operator();
    fs::remove_file(world.path("operator/raw/population.csv")).unwrap();
    world.keep_everything();
    world.data(&["ingest", "operator/raw"]);
    let shown = |plan: &Value, table: &str| -> (f64, String) {
        let products = plan["products"].as_array().unwrap();
        let mut tables = products.iter().flat_map(|it| it["tables"].as_array().unwrap());
        let line = tables.find(|it| it["table"] == table).unwrap();
        (line["will_show"].as_f64().unwrap_or(f64::NAN), line["by"].to_string())
    };
    let first = world.data(&["release", "plan", "--period", "2026-10"]);
    assert_eq!(first["products"].as_array().unwrap().len(), 3);
    assert!(first["fits"].as_bool().unwrap() && shown(&first, "area").0.is_nan());

    // Twenty million people are in every area and in nearly every sector.
    world.edit("data/policy/policy.toml", "# people = 27_000_000", "people = 20_000_000");
    let national = world.data(&["release", "plan", "--period", "2026-10"]);
    assert_eq!(shown(&national, "area"), (1.0, "\"population\"".to_owned()));
    let sectors = shown(&national, "sector").0;
    assert!((0.9..1.0).contains(&sectors), "{sectors}");
    assert!(shown(&national, "site").0.is_nan(), "no census tells of sites");

    // This month's release predicts the next month.
    let released = world.data(&["release", "run", "residents", "--period", "2026-10"]);
    let of = &released[0];
    let next = world.data(&["release", "plan", "residents", "--period", "2026-11"]);
    let (share, by) = shown(&next, "area");
    assert_eq!(by, of["id"].to_string());
    assert!((0.0..0.5).contains(&share), "few areas of all: {share}");
    let text =
        world.run(&["--config", "data/quorate.toml", "release", "plan", "--period", "2027-01"]);
    let text = String::from_utf8(text.stdout).unwrap();
    assert!(
        text.contains("will show") && text.contains("earlier releases") && text.contains("it fits"),
        "{text}"
    );
}

#[test]
fn a_key_is_destroyed_when_somebody_means_it() {
    let world = World::loaded();
    assert_eq!(world.data(&["keys", "list"])[0]["state"], "live");
    world.refused(&["keys", "destroy", "2026-10"], 1, "I49");
    let gone = world.data(&["keys", "destroy", "2026-10", "--yes", "--early", "--clock-is-right"]);
    assert_eq!(gone["state"], "destroyed");
    assert_eq!(world.data(&["keys", "list"])[0]["state"], "destroyed");
    // What is loaded can still be released.
    world.data(&["release", "run", "residents", "--period", "2026-10"]);
}

#[test]
fn a_person_receives_all_data_and_then_objects() {
    let world = World::new();
    let size = ["--subscribers", "1000", "--days", "1", "--seed", "7", "--format", "csv"];
    world.json(&[&["simulate", "--dir", "operator"][..], &size].concat());
    world.json(&["init", "data", "--fixed-prices"]);
    world.keep_everything();
    world.data(&["ingest", "operator/raw"]);
    let ask = |id: &str, what: &str| -> Value {
        let arguments = ["--config", "data/quorate.toml", "subject", what, "--json"];
        let mut command = world.command(&arguments);
        let mut child = command.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
        child.stdin.take().unwrap().write_all(id.as_bytes()).unwrap();
        let output = child.wait_with_output().unwrap();
        assert!(output.status.success(), "{what}");
        serde_json::from_slice(&output.stdout).unwrap()
    };
    let events = fs::read_to_string(world.path("operator/raw/events/2026-10-01.csv")).unwrap();
    let ids = events.lines().skip(1).flat_map(|row| row.split(',').take(2));
    let mut ids = ids.filter(|it| it.starts_with("00101"));
    let counted = |id: &&str| ask(id, "status")["periods"][0][1] == "counted";
    let id = ids.find(counted).unwrap();
    let copy = ask(id, "export");
    assert!(!copy["periods"][0][1]["presence"].as_array().unwrap().is_empty(), "{copy}");
    let receipt = ask(id, "object");
    assert_eq!(receipt["periods"], serde_json::json!(["2026-10"]));
    assert_eq!(ask(id, "status")["periods"][0][1], "left_out");
    let root = world.data(&["subject", "seal"])["sealed"]["root"].clone();
    let found = world.data(&["subject", "receipt", receipt["receipt"].as_str().unwrap()]);
    assert!(root.is_string() && found["proof"]["root"] == root, "{found}");
    let dry = world.data(&["purge", "--dry-run"]);
    assert!(dry["rows"]["2026-10"].as_u64().unwrap() > 0);
    assert_eq!(world.data(&["purge", "--clock-is-right"]), dry);
    assert_eq!(ask(id, "export")["periods"], serde_json::json!([]));
    world.data(&["release", "run", "residents", "--period", "2026-10"]);
}

#[test]
fn a_release_asked_for_again_is_the_same_bytes_and_costs_nothing() {
    let world = World::loaded();
    let run = ["release", "run", "residents", "--period", "2026-10"];
    let first = world.data(&run);
    let before = contents(&world.path("data/releases"));
    assert_eq!(world.data(&run), first);
    assert_eq!(contents(&world.path("data/releases")), before);
    assert_eq!(world.data(&["ledger", "list"]).as_array().unwrap().len(), 1);
}

#[test]
fn a_question_is_asked_once_and_answered_for_nothing_afterwards() {
    const WOMEN: &str =
        "SELECT COUNT(DISTINCT subscriber_id) AS n FROM subscriber WHERE gender = 'F'";
    let world = World::loaded();
    let dry = world.data(&["query", "--dry-run", WOMEN]);
    assert_eq!((dry["rho"].as_str(), dry["rho_due"].as_str()), (Some("0.0005"), Some("0.0005")));
    world.agree("north-media", "questions = true\nshare = \"1\"");
    let rough = world.data(&["query", "--dry-run", "--within", "2% of 25000", WOMEN]);
    assert_eq!(rough["rho"], "0.000007684");
    let first = world.data(&["query", WOMEN, "--as", "north-media", "--purpose", "media research"]);
    assert_eq!(first["questions"][0]["rho"], "0.0005");
    let women = first["rows"][0]["n"].as_i64().unwrap();
    assert!((800..2_200).contains(&women), "{first}");
    assert_eq!(first["columns"], serde_json::json!(["n", "n_lo", "n_hi"]));
    let by_gender = "SELECT gender, COUNT(DISTINCT id) AS n FROM subscriber WHERE gender IN ('F') GROUP BY gender";
    let again = world.data(&["query", by_gender]);
    assert_eq!(
        (&again["rows"][0]["n"], &again["questions"][0]["rho"]),
        (&women.into(), &"0".into())
    );
    let charges = world.data(&["ledger", "list"]);
    let own: Vec<_> = charges
        .as_array()
        .unwrap()
        .iter()
        .filter(|it| it["charge"]["product"] == "question")
        .collect();
    assert_eq!((own.len(), &own[0]["charge"]["partner"]), (1, &"north-media".into()));
    let config = ["--config", "data/quorate.toml"];
    let csv = world.run(&[&config[..], &["query", "--csv", WOMEN]].concat());
    let csv = String::from_utf8(csv.stdout).unwrap();
    assert!(csv.starts_with(&format!("n,n_lo,n_hi\n{women},")), "{csv}");
    let refused = world.refused(&["query", "SELECT * FROM visit"], 3, "Q03");
    assert!(refused.contains("^^^^^"), "{refused}");
    world.refused(&["query", "--released", WOMEN], 3, "Q02");
    world.refused(&["query", WOMEN, "--as", "north media"], 1, "A02");
}

/// What an agreement forbids is forbidden on the command line too, also of an answer that is stored.
#[test]
fn a_partner_is_asked_for_within_its_agreement_alone() {
    const MEN: &str =
        "SELECT COUNT(DISTINCT subscriber_id) AS n FROM subscriber WHERE gender = 'M'";
    let world = World::loaded();
    let asked = ["query", MEN, "--as", "quiet", "--purpose", "media research"];
    world.refused(&asked, 3, "A07");
    world.agree("quiet", "questions = false");
    world.agree("poor", "questions = true");
    for stored in [false, true] {
        let reply = world.refused(&asked, 3, "A07");
        assert!(reply.contains("does not include charged questions"), "{reply}");
        world.refused(&["query", MEN, "--as", "poor"], 3, "A07");
        assert_eq!(world.data(&["ledger", "list"]).as_array().unwrap().len(), usize::from(stored));
        world.data(&["query", MEN]);
    }
    let spent = "SELECT COUNT(DISTINCT subscriber_id) FROM subscriber";
    let poor = ["query", spent, "--as", "poor", "--purpose", "media research"];
    world.refused(&poor, 4, "L07");
}

#[test]
fn a_batch_loaded_again_changes_nothing() {
    let world = World::loaded();
    let before = contents(&world.path("data/vault"));
    let report = world.data(&["ingest", "operator/raw"]);
    assert!(report["files_loaded"].as_array().unwrap().is_empty());
    assert_eq!(contents(&world.path("data/vault")), before);
}

#[test]
fn a_spent_budget_refuses_before_anything_is_read() {
    let world = World::loaded();
    let residents = ["release", "run", "residents", "--period", "2026-10"];
    world.data(&residents);
    world.data(&["release", "run", "web_audience", "--period", "2026-10"]);
    // The policy's wording is not part of the question: the same question costs nothing again.
    world.edit("data/policy/policy.toml", "DPIA-2026-001", "DPIA-2026-002");
    world.data(&residents);
    assert_eq!(world.data(&["ledger", "list"]).as_array().unwrap().len(), 2);
    // Nor does another split of the same month measure it again, unless that is asked for: then it does not fit in
    // addition to the first.
    world.edit("data/policy/residents.toml", "rho = \"0.0075\"", "rho = \"0.007\"");
    let before = contents(&world.path("data/ledger"));
    world.data(&residents);
    let error = world.refused(
        &[&residents[..], &["--correct", "--reason", "late rows"]].concat(),
        4,
        "L01",
    );
    // What is reserved for questions is not left for releases.
    assert!(error.contains("left 0.0121"), "{error}");
    assert_eq!(contents(&world.path("data/ledger")), before);
    assert!(
        contents(&world.path("data/releases")).iter().all(|it| !it
            .0
            .to_str()
            .unwrap()
            .contains(".draft"))
    );
}

#[test]
fn a_second_month_is_clipped_by_the_first_and_costs_the_same() {
    let world = World::loaded();
    let run = |period| world.data(&["release", "run", "presence", "--period", period])[0].clone();
    let first = run("2026-10");
    let size = ["--subscribers", "3000", "--days", "2", "--seed", "7"];
    let november = ["simulate", "--dir", "november", "--first-day", "2026-11-01"];
    world.json(&[&november[..], &size].concat());
    world.data(&["ingest", "november/raw", "--period", "2026-11"]);
    let plan = world.data(&["release", "plan", "presence", "--period", "2026-11"]);
    assert_eq!(plan["products"][0]["tables"][0]["table"], "district_hour_day_type", "{plan}");
    let second = run("2026-11");
    assert_eq!((&first["rho"], &first["delta"]), (&second["rho"], &second["delta"]));
    let of = |it: &Value, at: usize, key: &str| it["quality"][at][key].clone();
    assert_eq!((of(&first, 0, "kept"), of(&second, 0, "kept")), (1_024.into(), 1_024.into()));
    assert_eq!(of(&first, 0, "weighed_by"), Value::Null);
    assert_eq!(of(&second, 0, "weighed_by"), first["id"]);
    // The same again is the same release.
    assert_eq!(run("2026-11")["id"], second["id"]);
}

#[test]
fn a_first_month_may_pay_for_coarse_totals_out_of_the_same_price() {
    let world = World::loaded();
    let cost = || world.data(&["release", "plan", "presence", "--period", "2026-10"]);
    let plain = cost();
    world.edit("data/policy/presence.toml", "coarse_totals = false", "coarse_totals = true");
    let coarse = cost();
    assert_eq!(coarse["products"][0]["rho"], plain["products"][0]["rho"]);
    assert!(coarse.to_string().contains("coarse totals that weight the cells"), "{coarse}");
    let run = || world.data(&["release", "run", "presence", "--period", "2026-10"])[0].clone();
    let first = run();
    assert_eq!(first["rho"], "0.012");
    assert_eq!(first["quality"][0]["coarse_totals_rho"], "0.0011");
    assert_eq!(first["marginals"][0]["rho"], "0.00477");
    assert_eq!(run()["id"], first["id"]);
    world.data(&["ledger", "verify"]);
}

#[test]
fn a_policy_that_does_not_hold_is_refused_with_its_rule() {
    let world = World::operator();
    let check = ["policy", "check"];
    let with = |file: &str, from: &str, to: &str, code: &str| {
        world.edit(file, from, to);
        let error = world.refused(&check, 3, code);
        world.edit(file, to, from);
        error
    };
    let policy = "data/policy/policy.toml";
    let error = with(policy, "floor = 50", "floor = 49", "P01");
    assert!(error.contains("nothing lowers the quorum"), "{error}");
    with(policy, "rho = \"0.05\"", "rho = \"0.04\"", "P02");
    with(policy, "presence = ", "people_by_shoe = ", "P03");
    with(policy, "dpia", "dpa", "P06");
    let error = with(policy, "\"DPIA-2026-001\"", "\" \"", "P06");
    assert!(error.contains("dpia is empty"), "{error}");
    let purpose =
        "purpose = \"Media research: who uses which sites, in groups of fifty people or more\"";
    with("data/policy/web_audience.toml", purpose, "purpose = \"\"", "P06");
    with("data/policy/residents.toml", "name = \"lad\"", "name = \"\"", "P06");
    with(policy, "coverage = []", "coverage = [\"QQ\"]", "P06");
    with("data/policy/residents.toml", "rho = \"0.0075\"", "rho = 0.0075", "P06");
    with("data/policy/residents.toml", "\"0.0005\" }", "\"0\" }", "P05");
    with("data/policy/presence.toml", "contribution_bound = 64", "contribution_bound = 0", "P03");
    with("data/policy/presence.toml", "clip_cells = 16", "clip_cells = 129", "P03");
    with("data/policy/presence.toml", "quality_rho", "# quality_rho", "P03");
    with("data/policy/web_audience.toml", "by = [\"gender_plus\"]", "by = [\"hour\"]", "P03");
    let text = world.data(&["policy", "explain"])["text"].as_str().unwrap().to_owned();
    assert!(text.contains("50 people or more") && text.contains("epsilon"), "{text}");
    // Four times the price buys half the interval.
    let menu = world.data(&["policy", "menu", "residents"]);
    let steps = &menu["products"][0]["tables"][0]["steps"];
    let half = |at: usize| steps[at]["half_width"].as_f64().unwrap();
    assert!((half(2) / half(4) - 2.0).abs() < 1e-6 && (half(0) / half(2) - 2.0).abs() < 1e-6);
    assert_eq!(steps[2]["rho"], "0.0075");
}

#[test]
fn agreements_are_checked_and_each_says_what_is_wrong_with_it() {
    let world = World::new();
    world.json(&["init", "data", "--fixed-prices"]);
    let check = ["agreement", "check"];
    assert!(world.data(&check).as_array().unwrap().is_empty());
    let folder = world.path("data/agreements");
    fs::create_dir_all(&folder).unwrap();
    let right = "purposes = [\"transport\"]\nproducts = [\"presence\"]\nquestions = false\nareas = []\n\
                 expires = 2099-12-31\n[periods]\nfrom = \"2026-10\"\n";
    fs::write(folder.join("leeds.toml"), right).unwrap();
    assert_eq!(world.data(&check)[0]["expires"], "2099-12-31");
    for (name, from, to) in [
        ("york.toml", "areas = []", "areas = [\"nowhere\"]"),
        ("bath.toml", "\"presence\"", "\"presents\""),
        ("hull.toml", "questions = false", "questions = maybe"),
        ("deal.toml", "2099-12-31", "2020-12-31"),
    ] {
        fs::write(folder.join(name), right.replace(from, to)).unwrap();
    }
    let reply = world.run(&[&["--config", "data/quorate.toml"][..], &check].concat());
    let error = String::from_utf8(reply.stderr).unwrap();
    assert_eq!(reply.status.code(), Some(5), "{error}");
    for part in [
        "4 of 5",
        "deal.toml",
        "has expired",
        "york.toml",
        "`nowhere`",
        "bath.toml",
        "`presents`",
        "hull.toml",
        "line 3",
    ] {
        assert!(error.contains(part), "{part} is not told: {error}");
    }
}

/// Two officers, and what each has to do with releases, policies, public authorities and a freeze.
#[test]
fn officers_approve_what_leaves_and_what_is_allowed() {
    const AREAS: &str = "SELECT COUNT(*) AS n FROM released.residents WHERE area <> 'all'";
    const SECTORS: &str = "SELECT COUNT(*) AS n FROM released.residents WHERE sector <> 'all'";
    const PEOPLE: &str = "SELECT COUNT(DISTINCT subscriber_id) AS n FROM subscriber";
    let world = World::loaded();
    world.edit("data/policy/policy.toml", "coverage = []", "coverage = [\"BL\"]");
    let add = ["user", "add", "dan", "--role", "officer"];
    let ada = world.data(&["user", "add", "ada", "--role", "officer"])["password"].clone();
    let ada = ada.as_str().unwrap();
    world.refused(&add, 3, "A08");
    let (code, dan) = world.decide(&[&add[..], &["--by", "ada"]].concat(), ada);
    assert_eq!(code, Some(0), "{dan}");
    let dan: Value = serde_json::from_str(&dan).unwrap();
    let officers = [("ada", ada), ("dan", dan["password"].as_str().unwrap())];
    let approve = |what: &[&str], (name, password): (&str, &str)| {
        let arguments = [what, &["--by", name, "--reason", "as agreed"]].concat();
        world.decide(&arguments, password)
    };
    let residents = ["release", "run", "residents", "--period", "2026-10"];

    // The first release of a product takes two.
    world.edit("data/policy/policy.toml", "approval = \"none\"", "approval = \"officers\"");
    let reply = world.refused(&residents, 3, "P11");
    assert!(reply.contains("0 of 2 officers"), "{reply}");
    let proposal = world.data(&["release", "propose", "residents", "--period", "2026-10"]);
    let proposal = ["release", "approve", proposal["id"].as_str().unwrap()];
    assert_eq!(approve(&proposal, ("ada", "wrong password")).0, Some(3));
    assert_eq!(approve(&proposal, officers[0]).0, Some(0));
    assert_eq!(approve(&proposal, officers[0]).0, Some(1), "one officer counts once");
    world.refused(&residents, 3, "P11");
    assert_eq!(approve(&proposal, officers[1]).0, Some(0));
    let held = &world.data(&residents)[0];
    assert_eq!(held.as_object().unwrap().len(), 4, "whoever runs it sees no values: {held}");
    let release = held["id"].as_str().unwrap().to_owned();
    assert_eq!(world.data(&["release", "inbox"])["held"][0]["id"], release);
    let (_, seen) = world.decide(&["release", "review", &release, "--by", "ada"], ada);
    assert!(seen.contains("\"people\"") && contents(&world.path("data/releases")).is_empty());
    assert_eq!(approve(&["release", "publish", &release], officers[0]).0, Some(0));
    assert!(world.path("data/releases").join(&release).join(register::PROOF).is_file());
    let presence = ["release", "propose", "presence", "--period", "2026-10"];
    world.edit("data/policy/presence.toml", "purpose = ", "days_at_least = 31\npurpose = ");
    world.refused(&presence, 1, "I53");
    assert_eq!(world.data(&[&presence[..], &["--partial"]].concat())["days"], "2 of 31 days (1-2)");

    // A shell is no way round the officers.
    world.refused(&["query", PEOPLE], 3, "A08");

    // A public authority reads coarse tables, once two officers approved its agreement.
    world.agree("police", "questions = false\nauthority = true");
    assert!(approve(&["agreement", "approve", "police"], officers[0]).1.contains("twin"));
    world.agree("police", "questions = false\nauthority = true\ntwin_evaluated = 2020-01-01");
    let file = world.path("data/agreements/police.toml");
    let text = fs::read_to_string(&file).unwrap();
    fs::write(&file, text.replace("products = []", "products = [\"residents\"]")).unwrap();
    let read = |sql: &'static str| ["query", sql, "--as", "police", "--purpose", "media research"];
    for officer in officers {
        let reply = world.refused(&read(AREAS), 3, "A07");
        assert!(reply.contains("two officers"), "{reply}");
        assert_eq!(approve(&["agreement", "approve", "police"], officer).0, Some(0));
    }
    let counted = |asked: &[&str]| world.data(asked)["rows"][0]["n"].as_i64().unwrap();
    assert!(counted(&read(AREAS)) > 0 && counted(&["query", SECTORS]) > 0);
    assert_eq!(counted(&read(SECTORS)), 0);
    world.refused(&read(PEOPLE), 3, "A08");

    // A policy that allows more waits for an officer, and for two above the usual caps.
    let policy = "data/policy/policy.toml";
    world.edit(policy, "approval = \"officers\"", "approval = \"none\"");
    let reply = world.refused(&["query", PEOPLE], 3, "P12");
    assert!(reply.contains("two officers"), "one alone cannot end approvals: {reply}");
    world.edit(policy, "rho = \"0.05\"", "rho = \"0.06\"");
    let diff = world.data(&["policy", "diff"]);
    assert_eq!(diff["approvals_missing"], 2, "{diff}");
    assert!(diff["changes"].to_string().contains("caps rho is 0.06, was 0.05"), "{diff}");
    for officer in officers {
        world.refused(&["query", PEOPLE], 3, "P12");
        assert_eq!(approve(&["policy", "approve"], officer).0, Some(0));
    }
    world.data(&["query", PEOPLE]);
    assert_eq!(world.data(&["policy", "diff"])["approvals_missing"], 0);

    // Everything stops at once, and goes on by two.
    world.data(&["freeze", "--reason", "an incident"]);
    for officer in officers {
        world.refused(&["query", PEOPLE], 3, "P14");
        world.refused(&residents, 3, "P14");
        assert_eq!(approve(&["thaw"], officer).0, Some(0));
    }
    world.data(&["query", PEOPLE]);
    let folder = world.path("data/releases").join(&release);
    assert!(folder.exists());
    assert_eq!(approve(&["release", "withdraw", &release], officers[0]).0, Some(0));
    assert!(!folder.exists());
    assert_eq!(world.data(&["ledger", "verify"])["holds"], true);
    assert_eq!(world.data(&["ledger", "list"])[0]["charge"]["product"], "residents");
}

#[test]
fn what_does_not_exist_is_named_with_what_does() {
    let world = World::loaded();
    let error = world.refused(&["release", "plan", "shoes"], 3, "P03");
    assert!(error.contains("residents, presence, web_audience"), "{error}");
    let run = |period| ["release", "run", "residents", "--period", period];
    let error = world.refused(&run("2026-11"), 1, "I50");
    assert!(error.contains("2026-10"), "{error}");
    world.refused(&run("October"), 1, "I01");
    world.refused(&["ledger", "show", "c000009"], 1, "I61");
    let simulate = ["simulate", "--dir", "elsewhere", "--origin", "QQ"];
    world.refused(&simulate, 1, "I60");
    world.refused(&["simulate", "--dir", "elsewhere", "--subscribers", "10"], 1, "I60");
}

#[test]
fn wrong_files_are_refused_whole_before_a_row_is_stored() {
    let world = World::operator();
    let raw = world.path("operator/raw");
    let refused = |code: &str| {
        let error = world.refused(&["ingest", "operator/raw"], 1, code);
        let stored = contents(&world.path("data/vault"));
        assert!(stored.is_empty(), "{error}");
        error
    };
    let mapping = "data/mapping/events.toml";
    world.edit(mapping, "\"cell_id\"\n", "\"cel_id\"\n");
    let error = refused("I32");
    assert!(error.contains("cel_id") && error.contains("cell_id"), "{error}");
    world.edit(mapping, "\"cel_id\"\n", "\"cell_id\"\n");
    world.edit(mapping, "time = \"event_time\"", "time = \"type\"");
    refused("I33");
    world.edit(mapping, "time = \"type\"", "time = \"event_time\"");
    fs::write(raw.join("notes.xyz"), "what is this").unwrap();
    let error = refused("I21");
    assert!(error.contains("notes.xyz"), "{error}");
    fs::remove_file(raw.join("notes.xyz")).unwrap();
    let events = raw.join("events/2026-10-01.parquet");
    let whole = fs::read(&events).unwrap();
    fs::write(&events, &whole[..whole.len() / 2]).unwrap();
    refused("I24");
    fs::write(&events, b"").unwrap();
    refused("I23");
    fs::write(&events, whole).unwrap();
    fs::remove_file(raw.join("_SUCCESS")).unwrap();
    refused("I20");
    fs::write(raw.join("_SUCCESS"), b"").unwrap();
    world.data(&["ingest", "operator/raw"]);
}

#[test]
fn a_plan_says_first_whether_the_load_would_be_taken_and_exits_as_it_would() {
    let world = World::operator();
    let plan = |more: &[&str]| {
        let plan = ["--config", "data/quorate.toml", "ingest", "--plan", "operator/raw"];
        let output = world.run(&[&plan[..], more].concat());
        (output.status.code(), String::from_utf8(output.stdout).unwrap())
    };
    let (code, text) = plan(&[]);
    assert_eq!(code, Some(0));
    assert!(text.starts_with("the load would be accepted: "), "{text}");
    // Every event names the kind of its record as its cell.
    world.edit("data/mapping/events.toml", "cell_id = \"cell_id\"", "cell_id = \"type\"");
    let (code, text) = plan(&[]);
    assert_eq!(code, Some(1));
    assert!(text.starts_with("the whole load would be refused:\nerror[I41]"), "{text}");
    let (code, text) = plan(&["--json"]);
    let report: Value = serde_json::from_str(&text).unwrap();
    assert_eq!(
        (code, report["refused"].as_str().map(|it| &it[..10])),
        (Some(1), Some("error[I41]"))
    );
    world.refused(&["ingest", "operator/raw"], 1, "I41");
}

#[test]
fn the_vault_shows_which_days_are_loaded_of_what() {
    let world = World::operator();
    let show = ["--config", "data/quorate.toml", "vault", "show"];
    let text = |output: Output| String::from_utf8(output.stdout).unwrap();
    assert!(text(world.run(&show)).starts_with("the vault is empty"));
    world.data(&["ingest", "operator/raw"]);
    let shown = text(world.run(&show));
    let missing = "2 of 31 days loaded; missing 2026-10-03..2026-10-31";
    assert!(shown.starts_with("2026-10: ") && shown.matches(missing).count() == 2, "{shown}");
    let october = &world.data(&["vault", "show", "2026-10"])[0];
    assert_eq!(october["classes"][1]["days"][0]["day"], "2026-10-01");
    assert!(october["classes"][1]["days"][0]["rows"].as_u64().unwrap() > 50);
    world.refused(&["vault", "show", "2026-11"], 1, "I50");
}

#[test]
fn a_load_that_is_killed_at_any_moment_is_done_by_the_next() {
    let world = World::operator();
    for _ in 0..3 {
        let ingest = ["--config", "data/quorate.toml", "ingest", "operator/raw"];
        let mut child = world.command(&ingest).spawn().unwrap();
        child.kill().unwrap();
        child.wait().unwrap();
    }
    let report = world.data(&["ingest", "operator/raw"]);
    assert_eq!(report["files_already_loaded"].as_array().unwrap().len(), 0);
    world.data(&["release", "run", "residents", "--period", "2026-10"]);
}

#[test]
fn a_folder_that_cannot_be_written_costs_nothing() {
    let world = World::loaded();
    fs::remove_dir_all(world.path("data/releases")).unwrap();
    fs::write(world.path("data/releases"), "in the way").unwrap();
    let run = ["release", "run", "residents", "--period", "2026-10"];
    world.refused(&run, 1, "F01");
    assert!(world.data(&["ledger", "list"]).as_array().unwrap().is_empty());
    fs::write(world.path("a-file"), "").unwrap();
    let output = world.run(&["init", "a-file/data"]);
    assert_eq!(output.status.code(), Some(1));
    assert!(String::from_utf8(output.stderr).unwrap().contains("[F01]"));
}

#[test]
fn a_folder_made_again_where_keys_were_left_is_reported() {
    let world = World::loaded();
    world.data(&["release", "run", "residents", "--period", "2026-10"]);
    fs::remove_dir_all(world.path("data")).unwrap();
    let error = world.refused(&["init", "data", "--fixed-prices"], 1, "I11");
    assert!(error.contains("state/quorate/data-"), "{error}");
    assert!(!world.path("data/quorate.toml").exists());
}

#[test]
fn a_ledger_that_was_touched_is_found_and_stops_every_release() {
    let world = World::loaded();
    world.data(&["release", "run", "residents", "--period", "2026-10"]);
    world.edit("data/ledger/entries.log", "\"rho\":\"0.0179\"", "\"rho\":\"0.0079\"");
    let error = world.refused(&["ledger", "verify"], 5, "L12");
    assert!(error.contains("line 2"), "{error}");
    world.refused(&["release", "run", "presence", "--period", "2026-10"], 5, "L12");
}

/// The processes that another has started.
fn children(of: u32) -> Vec<u32> {
    let all = fs::read_dir("/proc").unwrap().filter_map(|it| {
        let number: u32 = it.unwrap().file_name().to_str()?.parse().ok()?;
        let state = fs::read_to_string(format!("/proc/{number}/stat")).ok()?;
        // Behind its name: how it is, and who started it.
        let parent = state.rsplit_once(") ")?.1.split(' ').nth(1)?.parse::<u32>().ok()?;
        (parent == of).then_some(number)
    });
    all.collect()
}

/// Statements are computed where nothing of the operator's is open, and not without a server.
#[test]
fn a_server_has_workers_that_know_nothing_and_end_with_it() {
    use std::io::{BufRead, BufReader};
    use std::time::{Duration, Instant};
    let world = World::operator();
    let wires = ["--postgres", "off", "--flight", "off", "--http", "127.0.0.1:0"];
    let serve = [&["--config", "data/quorate.toml", "serve"][..], &wires].concat();
    let mut command = world.command(&serve);
    let mut server = command.stdout(Stdio::null()).stderr(Stdio::piped()).spawn().unwrap();
    let lines = BufReader::new(server.stderr.take().unwrap()).lines();
    assert!(lines.map(Result::unwrap).any(|it| it.contains("answering")));
    let workers = children(server.id());
    assert!(!workers.is_empty());
    for worker in &workers {
        assert!(fs::read(format!("/proc/{worker}/environ")).unwrap().is_empty());
        assert_eq!(fs::read_link(format!("/proc/{worker}/cwd")).unwrap(), Path::new("/"));
        for open in fs::read_dir(format!("/proc/{worker}/fd")).unwrap() {
            let Ok(file) = fs::read_link(open.unwrap().path()) else { continue };
            assert!(!file.starts_with(world.root.path()), "{}", file.display());
        }
    }
    // Whatever ends it, nobody is left behind.
    server.kill().unwrap();
    server.wait().unwrap();
    let begun = Instant::now();
    while workers.iter().any(|it| Path::new(&format!("/proc/{it}/fd/0")).exists()) {
        assert!(begun.elapsed() < Duration::from_secs(20), "{workers:?}");
        std::thread::yield_now();
    }
    let alone = world.command(&["compute"]).stdin(Stdio::null()).output().unwrap();
    assert_eq!(alone.status.code(), Some(1));
    assert!(String::from_utf8(alone.stderr).unwrap().contains("[F17]"));
}

#[test]
fn the_program_has_a_manual_and_says_what_it_does_not_understand_to_machines_too() {
    let world = World::new();
    let folder = world.path("man");
    let run = |arguments: &[&str]| {
        Command::new(env!("CARGO_BIN_EXE_quorate")).args(arguments).output().unwrap()
    };
    assert!(run(&["man", folder.to_str().unwrap()]).status.success());
    let page = fs::read_to_string(folder.join("quorate-release-run.1")).unwrap();
    assert!(page.contains("quorate\\-release\\-run") || page.contains("quorate-release-run"));
    assert!(!folder.join("quorate-compute.1").exists(), "nobody calls it");
    let reply = run(&["--json", "release", "rnu"]);
    assert_eq!(reply.status.code(), Some(2));
    let reply: Value = serde_json::from_slice(&reply.stdout).unwrap();
    assert_eq!(reply["error"]["code"], "I85");
    assert!(reply["error"]["what"].as_str().unwrap().contains("rnu"), "{reply}");
    assert!(run(&["release", "rnu"]).stdout.is_empty());
}

/// An instance that covers one area, with the customers of some months.
fn with_customers_of(months: &[&str]) -> World {
    let world = World::operator();
    world.edit("data/policy/policy.toml", "coverage = []", "coverage = [\"BL\"]");
    world.edit(
        "data/policy/policy.toml",
        "presence = \"presence.toml\"\nweb_audience = \"web_audience.toml\"",
        "",
    );
    fs::write(world.path("opt_out.csv"), "subscriber_id\n").unwrap();
    for month in months {
        world.data(&["ingest", "operator/raw/customers.parquet", "opt_out.csv", "--period", month]);
    }
    world
}

#[test]
fn a_quarterly_product_is_released_once_a_quarter_and_made_up_for_if_it_missed_its_month() {
    let world = with_customers_of(&["2026-11", "2026-12"]);
    let released = |period| {
        world.data(&["release", "run", "--all", "--period", period]).as_array().unwrap().len()
    };
    assert_eq!(["2026-11", "2026-12", "2026-11"].map(released), [1, 0, 1]);
    assert_eq!(world.data(&["ledger", "list"]).as_array().unwrap().len(), 1);
    assert_eq!(world.data(&["release", "plan", "--period", "2026-12"])["cost"]["rho"], "0");
    world.data(&["release", "run", "residents", "--period", "2026-12"]);
}

#[test]
fn products_of_different_months_share_the_caps_and_none_takes_the_budget_of_another() {
    let world = World::loaded();
    world.edit("data/policy/policy.toml", "rho = \"0.05\"", "rho = \"0.04\"");
    assert!(world.refused(&["policy", "check"], 3, "P02").contains("January"));
    world.edit(
        "data/policy/residents.toml",
        "every = \"quarter\"",
        "every = \"quarter\"\nstarts = 2",
    );
    world.edit("data/policy/web_audience.toml", "purpose =", "every = \"quarter\"\npurpose =");
    let calendar = world.data(&["policy", "calendar"]);
    assert_eq!(calendar["months"][10]["products"], serde_json::json!(["residents", "presence"]));
    // Twelve times presence and the reserve, four times each of the others.
    assert_eq!(calendar["twelve_months"]["rho"], "0.332");
    assert_eq!([&calendar["five_years"]["rho"], &calendar["ten_years"]["rho"]], ["1.66", "3.32"]);
    let [converted, tighter] = ["", "_by_distribution"]
        .map(|it| calendar["twelve_months"][format!("epsilon_of_products{it}")].as_f64().unwrap());
    assert!(tighter < converted && tighter > 0.9 * converted);
    world.refused(&["release", "run", "residents", "--period", "2026-10"], 3, "P15");
    world.edit(
        "data/policy/policy.toml",
        "# [caps_year]\n# rho = \"0.5\"\n# delta",
        "[caps_year]\nrho = \"0.33\"\ndelta",
    );
    assert!(world.refused(&["policy", "check"], 3, "P02").contains("caps_year"));
}

#[test]
fn yearly_caps_limit_epsilon_and_the_ledger_says_what_they_and_the_reserve_leave() {
    let world = World::loaded();
    let a_year = || {
        let text = world.run(&["--config", "data/quorate.toml", "policy", "explain"]).stdout;
        let text = String::from_utf8(text).unwrap();
        let epsilon = text.split_once("over 12 months: epsilon ").unwrap().1;
        epsilon.split(' ').next().unwrap().parse::<f64>().unwrap()
    };
    let before = a_year();
    let (off, on) =
        ("# [caps_year]\n# rho = \"0.5\"\n# delta", "[caps_year]\nrho = \"0.5\"\ndelta");
    world.edit("data/policy/policy.toml", off, on);
    // ρ 0.5 in place of 0.6; ε grows a little faster than √ρ.
    assert!((0.89..0.92).contains(&(a_year() / before)), "{before}");
    world.data(&["query", "SELECT COUNT(*) FROM subscriber"]);
    let month = world.data(&["ledger", "budget"])[0].clone();
    assert_eq!(month["left_for_questions"]["rho"], "0.004");
    assert_eq!(month["left_of_twelve_months"], "0.4995");
}

#[test]
fn the_wide_preset_has_four_times_the_budget() {
    let world = World::new();
    let reply = String::from_utf8(
        world.run(&["init", "data", "--fixed-prices", "--preset", "wide"]).stdout,
    )
    .unwrap();
    assert!(reply.contains("at most rho 0.2 ") && reply.contains("2,342 of ± 500"), "{reply}");
    assert_eq!(world.data(&["policy", "check"])["month"]["rho"], "0.182");
}

#[test]
fn wishes_become_prices_or_the_nearest_plan_that_fits() {
    let world = World::new();
    world.json(&["init", "data", "--fixed-prices"]);
    let wish = |tables: &[(&str, u32)]| {
        let one = |it: &(&str, u32)| {
            format!("[[want]]\ntable = \"residents.{}\"\nwithin = {}\n", it.0, it.1)
        };
        fs::write(world.path("wants.toml"), tables.iter().map(one).collect::<String>()).unwrap();
    };
    let before = fs::read_to_string(world.path("data/policy/residents.toml")).unwrap();
    wish(&[("sector_age", 8), ("sector", 16)]);
    let refused =
        world.run(&["--config", "data/quorate.toml", "policy", "fit", "wants.toml", "--write"]);
    assert_eq!(refused.status.code(), Some(3));
    assert_eq!(fs::read_to_string(world.path("data/policy/residents.toml")).unwrap(), before);
    // Both have 0.01 together, and share it as the roots of their needs: two to one.
    let nearest = world.data(&["policy", "fit", "wants.toml", "--nearest"]);
    let rho = |at: usize| nearest["tables"][at]["rho"].as_str().unwrap().parse::<f64>().unwrap();
    assert!(
        (rho(0) + rho(1) - 0.01).abs() < 1e-6 && (rho(0) / rho(1) - 2.0).abs() < 1e-3,
        "{nearest}"
    );
    // 1.96²/2w².
    wish(&[("sector_age", 28), ("sector", 21)]);
    world.data(&["policy", "fit", "wants.toml", "--write"]);
    let after = fs::read_to_string(world.path("data/policy/residents.toml")).unwrap();
    let changed: Vec<&str> = after.lines().filter(|it| !before.contains(it)).collect();
    assert!(
        changed.len() == 2
            && changed[0].contains("\"0.00245")
            && changed[1].contains("\"0.004355556\""),
        "{changed:?}"
    );
    world.data(&["policy", "check"]);
    wish(&[("sectr", 20)]);
    assert!(world.refused(&["policy", "fit", "wants.toml"], 3, "P03").contains("residents.sector"));
}

#[cfg(feature = "jemalloc")]
#[test]
fn the_allocator_has_its_settings_however_the_program_was_built() {
    let output = World::new()
        .command(&["--version"])
        .env("_RJEM_MALLOC_CONF", "confirm_conf:true")
        .output()
        .unwrap();
    let said = String::from_utf8(output.stderr).unwrap();
    let own = said.lines().find(|it| it.contains("global variable malloc_conf)"));
    assert!(own.is_some_and(|it| it.contains("decay_ms")), "{said}");
}
