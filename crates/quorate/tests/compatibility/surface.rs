//! No name that a released version offered to programs is ever taken away.
//!
//! Each file in `tests/surface` lists those that one version added. To add one, run this test at that version with
//! `QUORATE_SURFACE` set to the new file; `QUORATE_PROGRAM` may name its program. A new release has some keys only with
//! some noise, so each further run takes out of the file what it does not find. Take out the rest of these by hand, such
//! as `left_alone`, those below `quality`, and most of `metrics.csv`.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::{env, fs};

use serde_json::Value;

use super::{World, below};

/// Names, by what has them.
type Surface = BTreeMap<String, BTreeSet<String>>;

/// The stories of `surface.sh`, each with the archive in which it starts.
const STORIES: &[(&str, &str)] = &[
    ("upgraded", "684ce8d6"),
    ("operated", "deb6cd6b"),
    ("governed", "deb6cd6b"),
    ("unattended", "deb6cd6b"),
    ("clustered", "deb6cd6b"),
    ("listed", "968d546e"),
    ("estimated", "fc7147c7"),
];

/// The commands that no story runs.
const UNRECORDED: [&str; 13] = [
    // These print no JSON, or a schema that is recorded as `settings`.
    "completion",
    "config-schema",
    "man",
    "mapping-columns",
    "serve",
    "worker",
    "zones-export",
    // These need a setting that their own tests have, which check the keys.
    "check-law",
    "mirror-check",
    "witness-monitor",
    // This needs a day with silent places, and prints what `days accept` does.
    "days-mark",
    // These need a run of every attack.
    "lab-evidence",
    "lab-status",
];

/// The one command that is run for its error.
const FAILING: &str = "release show none";

/// Keys whose own keys are data: what a simulation happens to contain.
const TALLIES: [&str; 7] =
    ["dropped", "examples", "planted", "quarantined", "sims_excluded", "sorted_out", "visitors"];

/// The documented programs in Rust. Other tests compile and run them, so their code must stay as it is.
const EXAMPLES: [&str; 3] = [
    "quorate/examples/one_release.rs",
    "quorate/examples/one_question.rs",
    "verifier/examples/verify_ledger.rs",
];

/// The paths of all keys in a document.
pub fn keys(value: &Value) -> BTreeSet<String> {
    let within = |(key, value): (&String, &Value)| {
        keys(value)
            .into_iter()
            .map(|it| format!("{key}.{it}"))
            .chain([key.clone()])
            .collect::<Vec<_>>()
    };
    match value {
        Value::Object(all) => all.iter().flat_map(within).collect(),
        Value::Array(all) => all.iter().flat_map(keys).collect(),
        _ => BTreeSet::new(),
    }
}

/// The properties that a JSON Schema describes, each with its type.
fn properties(schema: &Value) -> BTreeSet<String> {
    let all = keys(schema).into_iter().filter(|it| it.rsplit('.').nth(1) == Some("properties"));
    all.map(|it| it.replace("properties.", "").replace("$defs.", "")).collect()
}

fn program(world: &World) -> Command {
    let released = env::var_os("QUORATE_SURFACE").and(env::var_os("QUORATE_PROGRAM"));
    let mut command = Command::new(released.unwrap_or(env!("CARGO_BIN_EXE_quorate").into()));
    command.current_dir(world.path("data")).env("XDG_STATE_HOME", world.path("state"));
    command
}

fn open_api(world: &World) -> Value {
    let arguments = ["serve", "--postgres", "off", "--flight", "off", "--http", "127.0.0.1:0"];
    let mut server = program(world).args(arguments).stderr(Stdio::piped()).spawn().unwrap();
    let mut said = BufReader::new(server.stderr.take().unwrap()).lines().map_while(Result::ok);
    let line = said.find(|it| it.starts_with("Portal")).unwrap();
    let (address, mut reply) = (line.split('/').nth(2).unwrap(), String::new());
    let mut socket = TcpStream::connect(address).unwrap();
    write!(socket, "GET /openapi.json HTTP/1.0\r\nHost: {address}\r\n\r\n").unwrap();
    socket.read_to_string(&mut reply).unwrap();
    server.kill().unwrap();
    server.wait().unwrap();
    serde_json::from_str(reply.split_once("\r\n\r\n").unwrap().1).unwrap()
}

/// The keys of each command's result in a story, and the names in the releases that it writes.
fn of_story(story: &str, archive: &str) -> Surface {
    let world = World::older(archive);
    let mut bash = Command::new("bash");
    bash.arg(Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/compatibility/surface.sh"));
    bash.arg(program(&world).get_program()).arg(story).current_dir(world.root.path());
    let output = bash.output().unwrap();
    assert!(output.status.success(), "{story}: {}", String::from_utf8_lossy(&output.stderr));
    let printed = String::from_utf8(output.stdout).unwrap();
    let mut all = Surface::new();
    for [command, json] in printed.split('\0').collect::<Vec<_>>().as_chunks().0 {
        let keys = keys(&serde_json::from_str(json).unwrap_or_default());
        let is_expected = !keys.is_empty() && keys.contains("error") == (*command == FAILING);
        assert!(is_expected, "`{command}` shows no result: {json}");
        all.entry(format!("JSON of {command}")).or_default().extend(keys);
    }
    if story == "operated" {
        for release in ["new/releases", "whole/releases"]
            .into_iter()
            .flat_map(|it| fs::read_dir(world.path(it)).unwrap())
        {
            of_folder(&release.unwrap().path(), &mut all);
        }
        of_folder(&world.path("export"), &mut all);
        // A product has this column only if noise lets a marked cell be published. One function writes it for all.
        if all.values().any(|names| names.contains("outage")) {
            let tables = all.iter_mut().filter(|(what, _)| what.ends_with("/data.csv"));
            tables.for_each(|(_, columns)| columns.extend(["outage".to_owned()]));
        }
    }
    all
}

/// The files of a release or an export, their columns, and the keys of its manifest.
fn of_folder(folder: &Path, all: &mut Surface) {
    let name_of = |path: &Path| path.file_name().unwrap().to_str().unwrap().to_owned();
    let product = name_of(folder).split('-').next().unwrap().to_owned();
    for file in fs::read_dir(folder).unwrap().map(|it| it.unwrap().path()) {
        let name = name_of(&file);
        if name == "manifest.json" {
            let manifest = serde_json::from_slice(&fs::read(&file).unwrap()).unwrap();
            all.entry("keys of manifest.json".to_owned()).or_default().extend(keys(&manifest));
        } else if file.extension().is_some_and(|it| it == "csv") {
            let mut table = csv::Reader::from_path(&file).unwrap();
            let columns = all.entry(format!("columns of {product}/{name}")).or_default();
            columns.extend(table.headers().unwrap().iter().map(str::to_owned));
        }
        all.entry(format!("files of {product}")).or_default().insert(name);
    }
}

fn json(world: &World, arguments: &[&str]) -> Value {
    let output = program(world).arg("--json").args(arguments).output().unwrap();
    assert!(output.status.success(), "{arguments:?}: {output:?}");
    serde_json::from_slice(&output.stdout).unwrap()
}

fn of_program(all: &mut Surface) {
    let worlds = ["684ce8d6", "deb6cd6b", "968d546e", "fc7147c7"].map(World::older);
    let sql = "SELECT table_schema || '.' || table_name AS t, column_name AS c FROM information_schema.columns";
    for world in &worlds {
        json(world, &["upgrade"]);
        for row in json(world, &["query", sql])["rows"].as_array().unwrap() {
            let [table, column] = ["t", "c"].map(|it| row[it].as_str().unwrap());
            all.entry(format!("columns of {table}")).or_default().insert(column.to_owned());
        }
    }
    let [world, ..] = worlds;
    json(&world, &["user", "add", "ada", "--role", "engineer"]);
    all.insert("settings".to_owned(), properties(&json(&world, &["config", "schema"])));
    assert!(program(&world).args(["man", "../man"]).output().unwrap().status.success());
    for page in &below(&world.path("man"))[1..] {
        let text = fs::read_to_string(page).unwrap().replace("\\-", "-");
        let flags = text
            .split("\\fB")
            .filter_map(|it| it.split('\\').next())
            .filter(|it| it.starts_with('-'));
        all.insert(
            format!("flags of {}", page.file_stem().unwrap().display()),
            flags.map(str::to_owned).collect(),
        );
    }
    let api = open_api(&world);
    all.insert("JSON of the API".to_owned(), properties(&api["components"]["schemas"]));
    for (path, methods) in api["paths"].as_object().unwrap() {
        all.insert(
            format!("methods of {path}"),
            methods.as_object().unwrap().keys().cloned().collect(),
        );
    }
}

fn of_source(all: &mut Surface) {
    let crates = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    for file in ["portal/src", "server/src"].into_iter().flat_map(|it| below(&crates.join(it))) {
        let source = fs::read_to_string(file).unwrap_or_default();
        let routes = source
            .split(".route(")
            .skip(1)
            .filter_map(|it| it.split_once(',')?.0.split('"').nth(1));
        all.entry("routes".to_owned()).or_default().extend(routes.map(str::to_owned));
    }
    for example in EXAMPLES {
        let source = fs::read_to_string(crates.join(example)).unwrap();
        let code = source.lines().filter(|it| !it.trim_start().starts_with("//"));
        let code: String = code.flat_map(str::split_whitespace).collect();
        all.insert(
            format!("code of {example}"),
            [blake3::hash(code.as_bytes()).to_string()].into(),
        );
    }
}

/// The names in these records.
fn recorded<'path>(files: impl Iterator<Item = &'path PathBuf>) -> Surface {
    let mut all = Surface::new();
    for text in files.map(|file| fs::read_to_string(file).unwrap()) {
        for (what, names) in text.lines().filter_map(|line| line.split_once('\t')) {
            all.entry(what.to_owned()).or_default().extend(names.split('\t').map(str::to_owned));
        }
    }
    all
}

fn records() -> Vec<PathBuf> {
    below(&Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/surface")).split_off(1)
}

fn has(surface: &Surface, what: &str, name: &str) -> bool {
    surface.get(what).is_some_and(|names| names.contains(name))
}

/// Writes the names that no other record has, unless the JSON of a command is missing.
fn record(all: &Surface, file: &Path) {
    let named = |prefix| all.keys().filter_map(move |it| it.strip_prefix::<&str>(prefix));
    for command in named("flags of quorate-").filter(|it| !UNRECORDED.contains(it)) {
        let is_run =
            |line: &str| format!("{}-", line.replace(' ', "-")).starts_with(&format!("{command}-"));
        let is_group = named("flags of quorate-").any(|it| it.starts_with(&format!("{command}-")));
        assert!(is_group || named("JSON of ").any(is_run), "surface.sh does not run `{command}`");
    }
    let is_data = |path: &str| path.rsplit('.').skip(1).any(|it| TALLIES.contains(&it));
    let (own, others): (Vec<_>, Vec<_>) =
        records().into_iter().partition(|record| record.file_name() == file.file_name());
    let (of_last_run, of_others) = (recorded(own.iter()), recorded(others.iter()));
    let mut text = String::new();
    for (what, names) in all {
        let added: Vec<&str> = names
            .iter()
            .map(String::as_str)
            .filter(|name| !is_data(name) && !has(&of_others, what, name))
            .filter(|name| own.is_empty() || has(&of_last_run, what, name))
            .collect();
        if !added.is_empty() {
            text.extend([what, "\t", &added.join("\t"), "\n"]);
        }
    }
    fs::write(file, text).unwrap();
}

#[test]
fn every_name_of_a_released_version_is_still_there() {
    let mut now = Surface::new();
    std::thread::scope(|scope| {
        let stories =
            STORIES.iter().map(|(story, archive)| scope.spawn(|| of_story(story, archive)));
        let stories: Vec<_> = stories.collect();
        of_program(&mut now);
        for (what, names) in stories.into_iter().flat_map(|it| it.join().unwrap()) {
            now.entry(what).or_default().extend(names);
        }
    });
    of_source(&mut now);
    if let Some(file) = env::var_os("QUORATE_SURFACE") {
        record(&now, Path::new(&file));
    }
    let (mut held, mut lost) = (0, Vec::new());
    for (what, names) in recorded(records().iter()) {
        held += names.len();
        let gone = names.iter().filter(|name| !has(&now, &what, name));
        lost.extend(gone.map(|name| format!("{what}: {name}")));
    }
    assert!(held > 1_000 && lost.is_empty(), "of {held} names these are gone: {lost:#?}");
}
