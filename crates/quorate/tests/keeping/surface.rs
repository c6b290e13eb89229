//! No name that a released version offered to programs is ever taken away.
//!
//! Each file in `tests/surface` lists those of one version. To add one, run this test at that version with
//! `QUORATE_SURFACE` set to the new file; `QUORATE_PROGRAM` may name its program.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::path::Path;
use std::process::{Command, Stdio};
use std::{env, fs};

use serde_json::Value;

use super::{World, below};

/// Names, by what has them.
type Surface = BTreeMap<String, BTreeSet<String>>;

/// Commands whose JSON is held.
const COMMANDS: &str = "upgrade; config check; vault show; zones list; quarantine list; release list; release inbox; \
    release plan --all --period 2026-10; release run --all --period 2026-10; release show presence-2026-10-c000003; \
    release notices; user add ada --role engineer; user list; officer list; token list; agreement list; ledger budget; \
    ledger list; ledger key; ledger verify; ledger show 1; register key; register list; keys list; subject requests; \
    policy check; policy explain; policy calendar; doctor; status; trail; backup ../copy; init ../new; \
    simulate --dir ../operator --subscribers 200 --days 1; mapping infer ../operator/raw/customers.csv; \
    --config ../new/quorate.toml ingest ../operator/raw; release show none";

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

fn of_program(all: &mut Surface) {
    let world = World::older("684ce8d6");
    let json = |arguments: &[&str]| -> Value {
        let output = program(&world).arg("--json").args(arguments).output().unwrap();
        let read = serde_json::from_slice(&output.stdout)
            .or_else(|_| serde_json::from_slice(&output.stderr));
        assert!(read.is_ok(), "{arguments:?}: {output:?}");
        read.unwrap()
    };
    for command in COMMANDS.split("; ") {
        all.insert(
            format!("JSON of {command}"),
            keys(&json(&command.split(' ').collect::<Vec<_>>())),
        );
    }
    all.insert("settings".to_owned(), properties(&json(&["config", "schema"])));
    let sql = "SELECT table_schema || '.' || table_name AS t, column_name AS c FROM information_schema.columns";
    for row in json(&["query", sql])["rows"].as_array().unwrap() {
        let [table, column] = ["t", "c"].map(|it| row[it].as_str().unwrap());
        all.entry(format!("columns of {table}")).or_default().insert(column.to_owned());
    }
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

#[test]
fn every_name_of_a_released_version_is_still_there() {
    let mut now = Surface::new();
    of_program(&mut now);
    of_source(&mut now);
    if let Some(file) = env::var_os("QUORATE_SURFACE") {
        let line = |(what, names): (&String, &BTreeSet<String>)| {
            names.iter().fold(what.clone(), |line, it| line + "\t" + it) + "\n"
        };
        fs::write(file, now.iter().map(line).collect::<String>()).unwrap();
    }
    let (mut held, mut lost) = (0, Vec::new());
    for file in &below(&Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/surface"))[1..] {
        for (what, names) in
            fs::read_to_string(file).unwrap().lines().filter_map(|it| it.split_once('\t'))
        {
            held += names.split('\t').count();
            let gone =
                names.split('\t').filter(|name| now.get(what).is_none_or(|it| !it.contains(*name)));
            lost.extend(gone.map(|it| format!("{what}: {it}")));
        }
    }
    assert!(held > 1_000 && lost.is_empty(), "of {held} names these are gone: {lost:#?}");
}
