//! The laboratory against the program, a release and a running server, started as a user starts it.

#![expect(clippy::unwrap_used, reason = "a test fails by panicking")]

use std::collections::{BTreeMap, BTreeSet};
use std::io::{BufRead, BufReader};
use std::path::Path;
use std::process::{Command, Output, Stdio};

use serde_json::Value;
use tempfile::TempDir;

fn command(folder: &Path, arguments: &[&str]) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_quorate"));
    command.args(arguments).current_dir(folder).env("XDG_STATE_HOME", folder.join("state"));
    command
}

fn run(folder: &Path, arguments: &[&str]) -> Output {
    command(folder, arguments).output().unwrap()
}

/// The first JSON value of the output: an error may follow a report.
fn printed(output: &Output) -> Value {
    let mut all = serde_json::Deserializer::from_slice(&output.stdout).into_iter();
    all.next().unwrap().unwrap()
}

/// Writes the true people into the release, as if it had been made without noise.
fn take_the_noise_away(folder: &Path) {
    let mut truth = BTreeMap::<(String, String), u64>::new();
    let mut reader = csv::Reader::from_path(folder.join("operator/truth/residents.csv")).unwrap();
    for row in reader.records().map(Result::unwrap) {
        for band in [&row[2], "all"] {
            *truth.entry((row[0].to_owned(), band.to_owned())).or_default() +=
                row[3].parse::<u64>().unwrap();
        }
    }
    let data = folder.join("data/releases/residents-2026-10-c000001/data.csv");
    let mut reader = csv::Reader::from_path(&data).unwrap();
    let names = reader.headers().unwrap().clone();
    let at = |name: &str| names.iter().position(|it| it == name).unwrap();
    let rows: Vec<csv::StringRecord> = reader.records().map(Result::unwrap).collect();
    let mut writer = csv::Writer::from_path(&data).unwrap();
    writer.write_record(&names).unwrap();
    for row in rows {
        let cell = (row[at("sector")].to_owned(), row[at("age_band")].to_owned());
        let exact = truth.get(&cell).filter(|_| &row[at("people")] != "[c]").map(u64::to_string);
        let value = |(column, value): (usize, &str)| match &exact {
            Some(exact) if column == at("people") => exact.clone(),
            _ => value.to_owned(),
        };
        writer.write_record(row.iter().enumerate().map(value)).unwrap();
    }
}

#[test]
fn a_release_without_noise_is_distinguished_from_one_with_it() {
    let folder = TempDir::new().unwrap();
    let size = ["--subscribers", "20000", "--days", "1", "--months", "1", "--fixed-prices"];
    let demo = run(folder.path(), &[&["demo", "--no-serve", "--dir", "demo"], &size[..]].concat());
    assert!(demo.status.success(), "{}", String::from_utf8_lossy(&demo.stderr));
    let attack = ["lab", "run", "--against", "demo", "--json"];
    let played = printed(&run(folder.path(), &attack));
    let rows = &played["attacks"][0]["games"][0]["rows"];
    assert_eq!(rows[0]["verdict"], "breaks");
    assert!(rows[2]["reached"]["value"].as_f64().unwrap() < 0.95, "{rows}");
    attack_its_server(&folder.path().join("demo"));

    take_the_noise_away(&folder.path().join("demo"));
    let broken = run(folder.path(), &attack[..4]);
    assert_eq!(broken.status.code(), Some(5));
    assert!(String::from_utf8(broken.stdout).unwrap().contains("BOUND EXCEEDED"));
    assert!(String::from_utf8(broken.stderr).unwrap().contains("[F24]"));
}

/// Serves the demo to one partner, who attacks it without paying, and then pays.
fn attack_its_server(demo: &Path) {
    let data = demo.join("data");
    let agreement = "purposes = [\"audit\"]\nquestions = true\nareas = []\nshare = \"1\"\nexpires = 2999-12-31\n\
                     periods.from = \"2026-01\"\nproducts = [\"residents\"]\n";
    std::fs::create_dir_all(data.join("agreements")).unwrap();
    std::fs::write(data.join("agreements/red.toml"), agreement).unwrap();
    // At the default price, so few people leave too few cells.
    let policy = data.join("policy/policy.toml");
    let text = std::fs::read_to_string(&policy).unwrap();
    std::fs::write(policy, text.replace("rho = \"0.0005\"", "rho = \"0.002\"")).unwrap();
    let own = |arguments: &[&str]| {
        let mut command = command(demo.parent().unwrap(), arguments);
        command.current_dir(&data);
        command
    };
    own(&["user", "add", "red", "--role", "analyst", "--partner", "red"]).output().unwrap();
    let token = printed(&own(&["token", "add", "red", "--questions", "--json"]).output().unwrap());
    let serve = ["serve", "--postgres", "off", "--flight", "off", "--http", "127.0.0.1:0"];
    let mut server = own(&serve).stderr(Stdio::piped()).spawn().unwrap();
    let mut said = BufReader::new(server.stderr.take().unwrap()).lines().map(Result::unwrap);
    let line = said.find(|it| it.starts_with("HTTP")).unwrap();
    let address = format!("http://{}", line.split('/').nth(2).unwrap());
    let attack = |token: &str, more: &[&str]| {
        let mut command =
            own(&["lab", "run", "--json", "--purpose", "audit", "--against", &address]);
        printed(&command.args(more).env("QUORATE_TOKEN", token).output().unwrap())
    };
    let token = token["token"].as_str().unwrap();
    let budget = || printed(&own(&["ledger", "budget", "--json"]).output().unwrap());
    let before = budget();
    let (free, wrong) = (attack(token, &[]), attack("wrong", &[]));
    let after = budget();
    let paid = attack(token, &["--pay", "--attack", "averaging"]);
    server.kill().unwrap();
    server.wait().unwrap();
    assert_eq!(before, after, "nothing is charged without --pay");
    assert_eq!(names(&free), ["differencing", "hidden-cells"], "{free}");
    assert!(free["left_out"].to_string().contains("--pay allows"), "{free}");
    assert_eq!(wrong["error"]["code"], "I70", "{wrong}");
    assert_eq!(names(&paid), ["averaging"], "{paid}");
    // These rows are about what is refused, hidden or stored: noise cannot make them exceed a bound.
    assert!(!format!("{free}{paid}").contains("bound_passed"), "{free}{paid}");
}

fn all<'json>(of: &'json Value, key: &str) -> impl Iterator<Item = &'json Value> {
    of[key].as_array().into_iter().flatten()
}

fn names(report: &Value) -> Vec<&str> {
    all(report, "attacks").map(|it| it["attack"].as_str().unwrap()).collect()
}

/// Whether a lower limit is as far above its bound as it is below its value: six standard errors, once in 10⁹ runs.
fn is_beyond_chance(row: &Value) -> bool {
    let [value, low] = ["value", "low"].map(|it| row["reached"][it].as_f64().unwrap());
    row["wanted"]["at_most"].as_f64().is_some_and(|bound| low - bound > value - low)
}

/// The rows that are not as they must be, each as its attack, question and release; one beyond chance fails at once.
fn failures(report: &Value) -> BTreeSet<[String; 3]> {
    let mut failed = BTreeSet::new();
    for attack in all(report, "attacks") {
        // `canaries` is the engine game of `one-run`.
        let meets_program = all(attack, "games").any(|it| it["layer"] != "mechanism");
        assert!(meets_program || attack["attack"] == "one-run", "{attack}");
        for game in all(attack, "games") {
            let good = ["breaks", "holds", "nothing_found"];
            for row in all(game, "rows").filter(|row| !good.iter().any(|it| row["verdict"] == *it))
            {
                let place = format!("{} {}", game["layer"], game["question"]);
                let name = attack["attack"].as_str().unwrap().to_owned();
                assert!(game["layer"] != "policy" || !is_beyond_chance(row), "{name}: {row}");
                failed.insert([name, place, format!("{} {}", row["release"], row["verdict"])]);
            }
        }
    }
    failed
}

/// Plays the quick set of these attacks, and fails if the same row fails under four seeds in turn.
///
/// The program's noise has no seed, and each limit is wrong once in 1,000 runs. Even if it were once in 200, one of 300
/// rows would fail four independent runs less than twice in ten million. A fault fails every time.
/// `QUORATE_ATTACK` names the only attack to play.
fn check(attacks: &[lab::Attack]) {
    let folder = TempDir::new().unwrap();
    let mut asked: BTreeSet<String> = attacks.iter().map(|it| it.name.to_owned()).collect();
    asked.retain(|name| std::env::var("QUORATE_ATTACK").ok().is_none_or(|it| it == *name));
    let mut always: Option<BTreeSet<[String; 3]>> = None;
    for seed in ["1", "2", "3", "4"] {
        let mut command =
            command(folder.path(), &["lab", "run", "--quick", "--json", "--seed", seed]);
        command.args(asked.iter().flat_map(|it| ["--attack", it]));
        let mut report = printed(&command.output().unwrap());
        if report["attacks"].is_null() {
            // Noise could hide too many cells of a game, or leave a linear program without precision.
            report = printed(&command.output().unwrap());
        }
        assert_eq!(names(&report).len(), asked.len(), "{report}");
        let mut left_out = all(&report, "left_out");
        assert!(left_out.all(|it| it.to_string().contains("no true counts")), "{report}");
        let mut failed = failures(&report);
        failed.retain(|row| always.as_ref().is_none_or(|it| it.contains(row)));
        if failed.is_empty() {
            return;
        }
        asked = failed.iter().map(|it| it[0].clone()).collect();
        always = Some(failed);
    }
    assert_eq!(always, None);
}

#[test]
fn no_attack_on_the_program_exceeds_its_bound() {
    check(lab::OF_ENGINE);
}

#[test]
fn no_attack_at_stated_prices_exceeds_its_bound() {
    check(lab::OF_NOISE);
}
