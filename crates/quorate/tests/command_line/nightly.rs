//! `quorate run`, `status` and `config` as a scheduler starts them: logs, traces, the schema, and kills.

#![expect(clippy::print_stdout, reason = "a test says what it found")]

#[path = "site.rs"]
mod site;

use std::collections::BTreeMap;
use std::fs;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpListener;
use std::os::unix::process::ExitStatusExt;
use std::process::Command;

use jiff::{Timestamp, ToSpan};
use serde_json::{Value, json};
use site::Site;

use super::World;

const RUN: [&str; 3] = ["--config", "data/quorate.toml", "run"];

/// An instance with an expired month, and two deliveries that complete a month that is due and bring objections.
///
/// The program reads the machine's clock, so the months are counted back from it.
fn before_a_full_night() -> World {
    let (world, now) = (World::new(), Timestamp::now());
    let month = now.in_tz("Europe/London").unwrap().date().first_of_month();
    let [expired, due] = [6, 2].map(|it| month - it.months());
    let run = format!(
        "release_from = \"{}\"\nskip_days = [\"2000-01-01..2999-12-31\"]",
        due.strftime("%Y-%m")
    );
    let site = Site::new(world.root.path(), &run);
    site.deliver("old", now, &[expired], 0);
    world.data(&["ingest", "incoming/old"]);
    fs::remove_dir_all(world.path("incoming/old")).unwrap();
    site.deliver("first", now - 1.hour(), &[due], 0);
    site.deliver("second", now, &[due + 1.day()], 3);
    world.data(&["doctor", "--mend"]);
    world
}

#[test]
fn the_first_question_of_the_morning_reads_what_the_night_has_prepared() {
    let world = World::new();
    let day = Timestamp::now().in_tz("Europe/London").unwrap().date() - 2.days();
    let town =
        format!("simulate --dir town --first-day {day} --days 1 --subscribers 1000 --pages 0");
    for words in [&town, "init data --source town/raw", &RUN.join(" ")] {
        let output = world.run(&words.split(' ').collect::<Vec<_>>());
        assert!(output.status.success(), "{output:?}");
    }
    let shelf = world.path(&format!("data/vault/{}/derived/stay", day.strftime("%Y-%m")));
    let tables = || -> BTreeMap<_, _> {
        let files = fs::read_dir(&shelf).unwrap().map(|it| it.unwrap().path());
        files.map(|file| (file.clone(), fs::read(file).unwrap())).collect()
    };
    let prepared = tables();
    // The first sum of a month without releases would let the model learn, and so find other trips.
    world.data(&["query", "SELECT COUNT(DISTINCT subscriber_id) FROM trip"]);
    assert!(!prepared.is_empty() && tables() == prepared, "trips were derived again");
}

/// Answers OTLP requests until one holds the span of the run, and returns their bodies.
fn collect(listener: &TcpListener) -> Vec<u8> {
    let mut all = Vec::new();
    while !all.windows(5).any(|it| it == b"\x2a\x03run") {
        let mut stream = BufReader::new(listener.accept().unwrap().0);
        let head: Vec<String> =
            (&mut stream).lines().map(Result::unwrap).take_while(|it| !it.is_empty()).collect();
        assert_eq!(head[0], "POST /v1/traces HTTP/1.1");
        assert!(head.iter().any(|it| it == "authorization: Bearer x"), "{head:?}");
        let length = head.iter().find_map(|it| it.strip_prefix("content-length: ")).unwrap();
        (&mut stream).take(length.parse().unwrap()).read_to_end(&mut all).unwrap();
        stream
            .get_mut()
            .write_all(b"HTTP/1.1 200 OK\r\nconnection: close\r\ncontent-length: 0\r\n\r\n")
            .unwrap();
    }
    all
}

#[test]
fn logs_and_traces_of_a_night_name_no_file_and_no_person() {
    let world = before_a_full_night();
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let mut command = world.command(&[&RUN[..], &["--log"]].concat());
    command
        .env("OTEL_EXPORTER_OTLP_ENDPOINT", format!("http://{}", listener.local_addr().unwrap()));
    command.env("OTEL_EXPORTER_OTLP_HEADERS", "authorization=Bearer%20x").env("NO_PROXY", "*");
    let collector = std::thread::spawn(move || collect(&listener));
    let output = command.output().unwrap();
    let [text, log] = [output.stdout, output.stderr].map(|it| String::from_utf8(it).unwrap());
    assert!(output.status.success() && text.contains("nothing waits for anybody"), "{text}{log}");

    let words = |line: &str| {
        let mut line: BTreeMap<String, Value> = serde_json::from_str(line).unwrap();
        assert!(line.remove("timestamp").is_some() && line.remove("level").is_some());
        line.values().map(ToString::to_string).collect::<Vec<_>>().join(" ").replace('"', "")
    };
    let steps = ["load", "load", "release", "purge", "keys"].map(|it| format!("step done {it}"));
    assert_eq!(
        log.lines().map(words).collect::<Vec<_>>(),
        [&steps[..], &["0 run done".to_owned()]].concat()
    );
    let traces = String::from_utf8_lossy(&collector.join().unwrap()).into_owned();
    assert!(traces.contains("quorate.product") && traces.contains("presence"), "{traces}");
    assert!(["incoming", "test-0", ".csv"].iter().all(|it| !traces.contains(it)), "{traces}");

    let status = world.data(&["status"]);
    assert_eq!(status["last_run"]["state"], "done");
    assert_eq!(status["releases"][0]["state"], "published");
    // The default reserve of 0.0045 pays for nine questions of 0.0005.
    let budget = &status["budgets"][0];
    assert_eq!(
        json!([budget["rho_spent"], budget["questions_left"], budget["within"]]),
        json!(["0.012", 9, 62])
    );
}

#[test]
fn config_check_reads_everything_that_is_written_by_hand() {
    let world = World::new();
    let site = Site::new(world.root.path(), "");
    assert_eq!(world.data(&["config", "check"])["products"], 1);
    for (file, right, wrong, exit, code) in [
        ("quorate.toml", "threads", "threats", 1, "I10"),
        ("quorate.toml", "../incoming", "../nowhere", 1, "I20"),
        ("quorate.toml", "[run]", "[run]\nmirror = \"nowhere\"", 1, "I10"),
        ("mapping/web.toml", "[columns]", "[colums]", 1, "I30"),
        ("policy/policy.toml", "floor = 50", "floor = 49", 3, "P01"),
    ] {
        site.edit(file, right, wrong);
        world.refused(&["config", "check"], exit, code);
        site.edit(file, wrong, right);
    }
    // A release that would be refused is a warning until it is scheduled.
    site.edit("policy/policy.toml", "presence = \"presence", "zone_visitors = \"zone_visitors");
    assert!(world.data(&["config", "check"])["warnings"].to_string().contains("needs a zone"));
    site.edit("quorate.toml", "[run]", "[run]\nrelease_from = \"2026-10\"");
    world.refused(&["config", "check"], 1, "I53");
}

#[test]
fn the_schema_and_the_manual_have_every_key() {
    let schema = World::new().json(&["config", "schema"]);
    let manual = include_str!("../../../../docs/configuration.md");
    let tables = schema["$defs"].as_object().unwrap().values().chain([&schema]);
    for (key, about) in tables.filter_map(|it| it["properties"].as_object()).flatten() {
        let is_table = about["$ref"].is_string();
        assert!(is_table || about["description"].is_string(), "{key} has no doc comment");
        assert!(
            is_table || manual.contains(&format!("{key}` |")),
            "docs/configuration.md lacks {key}"
        );
    }
}

#[test]
fn another_validator_judges_settings_by_the_schema_as_the_program_does() {
    const JUDGE: &str = "import json, sys, tomllib\nfrom jsonschema import Draft202012Validator as V\n\
                         schema = json.loads(sys.argv[1]); V.check_schema(schema)\n\
                         print(json.dumps([V(schema).is_valid(tomllib.loads(it)) for it in sys.argv[2:]]))";
    let Some(python) = testkit::python() else { return };
    let world = World::new();
    world.json(&["init", "data", "--fixed-prices"]);
    let path = world.path("data/quorate.toml");
    let first = fs::read_to_string(&path).unwrap();
    let right = ["", "late_days = 31", "[run]\ndelivers = \"daily\"\nrelease_from = \"2026-10\""];
    let wrong = [
        "late_days = 32",
        "threads = 0",
        "colour = 1",
        "synthetic = \"yes\"",
        "[objections]\nmax_unknown_share = 1.5",
        "[run]\nsource = []",
        "[run]\ndelivers = \"weekly\"",
        "[run]\nrelease_from = \"2026-13\"",
    ];
    let texts: Vec<String> =
        right.iter().chain(&wrong).map(|it| format!("{first}\n{it}\n")).collect();
    let expected: Vec<bool> = (0..texts.len()).map(|it| it < right.len()).collect();
    let opens = |text: &String| {
        fs::write(&path, text).unwrap();
        vault::instance::Instance::open(&world.path("data")).is_ok()
    };
    assert_eq!(texts.iter().map(opens).collect::<Vec<_>>(), expected);
    let schema = world.json(&["config", "schema"]).to_string();
    let judged = Command::new(python).args(["-c", JUDGE, &schema]).args(&texts).output().unwrap();
    let told = serde_json::from_slice::<Vec<bool>>(&judged.stdout);
    assert_eq!(told.ok(), Some(expected), "{}", String::from_utf8_lossy(&judged.stderr));
}

/// The calls by which a run makes something durable, visible or absent.
const CALLS: [&str; 7] = ["fsync", "fdatasync", "rename", "linkat", "unlink", "unlinkat", "rmdir"];

impl World {
    /// A copy of the instance and its keys, at another path.
    fn copy(&self) -> Self {
        let copy = Self::new();
        let mut command = Command::new("cp");
        assert!(
            command.arg("-a").arg(self.path(".")).arg(copy.root.path()).status().unwrap().success()
        );
        copy
    }

    /// Runs under strace with an expression; returns the signal that ended the run, and the trace.
    fn traced(&self, expression: &str) -> (Option<i32>, String) {
        let mut command = Command::new("strace");
        command.args([
            "-e",
            &format!("trace={}", CALLS.join(",")),
            "-e",
            expression,
            "-o",
            "trace",
        ]);
        let output = command
            .arg(env!("CARGO_BIN_EXE_quorate"))
            .args(RUN)
            .current_dir(self.root.path())
            .output();
        (output.unwrap().status.signal(), fs::read_to_string(self.path("trace")).unwrap())
    }

    /// What a night leaves, without the names that are drawn at random, and how many charges and releases there are.
    fn outcome(&self) -> (Value, [usize; 2]) {
        let mut instance = vault::instance::Instance::open(&self.path("data")).unwrap();
        instance.config.keys_dir = self.path("keys");
        let vault = vault::Vault::open(&instance).unwrap();
        vault.check().unwrap();
        engine::run::verify_ledger(&instance).unwrap();
        assert_eq!(engine::run::lost(&instance).unwrap(), []);
        let names = |folder: &str| {
            let all = fs::read_dir(self.path(folder))
                .unwrap()
                .map(|it| it.unwrap().file_name().into_string().unwrap());
            all.collect::<std::collections::BTreeSet<_>>()
        };
        // Objections join a month as a batch without a report, whose name is 32 random digits.
        let batches = vault.manifest().periods.values().flat_map(|it| &it.batches);
        let batches: Vec<_> = batches.filter(|name| name.len() != 32).collect();
        let reports = names("data/reports");
        let has_report = |batch: &&String| reports.contains(&format!("ingest-{batch}.html"));
        assert!(batches.iter().all(has_report), "{batches:?} have {reports:?}");
        // Beside what the manifest names there are only derived tables, whose names begin with the month's one state.
        let (derived, stored): (Vec<_>, Vec<_>) = super::contents(&instance.vault_dir())
            .into_iter()
            .map(|(path, _)| path.to_string_lossy().into_owned())
            .partition(|path| path.contains("/derived/stay/"));
        assert_eq!(stored.len(), vault.manifest().files().count() + 1, "{stored:#?}");
        let states: std::collections::BTreeSet<_> =
            derived.iter().map(|path| path.rsplit('/').next().unwrap().split('-').next()).collect();
        assert!(states.len() <= 1, "{derived:#?}");
        let keys: Vec<_> =
            names("keys").into_iter().filter(|it| it.starts_with("pseudonym-")).collect();
        let charges = engine::run::read_ledger(&instance).unwrap().charges().len();
        (json!([vault.holdings().unwrap(), batches, keys]), [charges, names("data/releases").len()])
    }
}

#[test]
#[ignore = "kills a run over 200 times, and needs strace: cargo xtask check --slow --step nightly"]
fn a_run_that_is_killed_anywhere_is_continued_and_pays_once() {
    let before = before_a_full_night();
    let whole = before.copy();
    let (_, trace) = whole.traced("signal=none");
    let (expected, counts) = whole.outcome();
    assert_eq!(counts, [1, 1]);
    let (mut killed, mut abandoned, mut wrong) = (0, 0, Vec::new());
    for call in CALLS {
        for point in 1..=trace.lines().filter(|it| it.starts_with(&format!("{call}("))).count() {
            let (world, at) = (before.copy(), format!("{call} number {point}"));
            assert_eq!(
                world.traced(&format!("inject={call}:signal=KILL:when={point}")).0,
                Some(9),
                "{at}"
            );
            let next = world.run(&RUN);
            let text = String::from_utf8(next.stdout).unwrap();
            let (found, [charges, releases]) = world.outcome();
            if (&found, charges) != (&expected, 1) {
                wrong.push(format!("{at}: {charges} charges, {found}\n{text}"));
            }
            killed += 1;
            if releases == 1 {
                assert_eq!(next.status.code(), Some(0), "{at}: {text}");
                continue;
            }
            // The noise of a charge is never stored, so only the operator may decide to pay again.
            assert!(
                next.status.code() == Some(5) && text.contains("but not published"),
                "{at}: {text}"
            );
            abandoned += 1;
            let world = before.copy();
            assert_eq!(
                world.traced(&format!("inject={call}:signal=TERM:when={point}")).0,
                Some(15),
                "{at}"
            );
            assert!(world.run(&RUN).status.success(), "{at}");
            assert_eq!(world.outcome(), (expected.clone(), [1, 1]), "{at}");
        }
    }
    assert!(wrong.is_empty(), "expected {expected}\n{}", wrong.join("\n"));
    assert!(abandoned > 0, "no kill fell between a charge and its publication");
    println!(
        "killed {killed} times: each next run ended in the same vault and keys, with one charge. {abandoned} kills fell \
         between the charge and its publication, and were reported; SIGTERM at those points lost nothing."
    );
}
