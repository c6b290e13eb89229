//! A witness and a monitor as their keepers start them, against an honest operator and against one who forks.

#![expect(clippy::unwrap_used, reason = "a test fails by panicking")]

use std::fs;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::sync::{Arc, Barrier, Mutex};
use std::thread;

use flate2::Compression;
use flate2::read::GzEncoder;
use ledger::{CheckpointSigner, Register};
use register::{Checkpoint, Files, Key, Role};
use serde_json::{Value, json};
use sha2::{Digest, Sha256};
use tempfile::TempDir;
use witness::{Address, collect};

/// A register with one charge for each letter; the charge `!` exceeds the caps.
fn register(letters: &str) -> Register {
    register_of("operator.example", 4, letters)
}

fn register_of(name: &str, seed: u8, letters: &str) -> Register {
    let entry = |(place, letter): (usize, char)| {
        let rho = if letter == '!' { "1" } else { "0.001" };
        let charge = json!({ "id": format!("c{place}"), "plan_hash": letter, "product": "question", "period": "2026-10",
            "snapshot": "", "partner": "", "rho": rho, "delta": "0", "cap_rho": "0.05", "cap_delta": "0" });
        serde_json::from_value(
            json!({ "place": place, "at": "2026-11-01", "record": { "charge": charge } }),
        )
        .unwrap()
    };
    let entries: Vec<_> = letters.chars().enumerate().map(entry).collect();
    Register::new(&entries, &CheckpointSigner::new(name, &[seed; 32]).unwrap()).unwrap()
}

fn command(folder: &Path, arguments: &[&str]) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_quorate-witness"));
    command.args(arguments).arg("--json").current_dir(folder);
    command
}

/// The JSON of a command, or its exit code and error code.
fn run(folder: &Path, arguments: &[&str]) -> Result<Value, String> {
    let output = command(folder, arguments).output().unwrap();
    let said: Value = serde_json::from_slice(&output.stdout).unwrap();
    match said["error"]["code"].as_str() {
        Some(code) => Err(format!("{} {code}", output.status.code().unwrap())),
        None => Ok(said),
    }
}

/// A running witness of `register`.
struct Witness {
    process: Child,
    url: String,
    key: Key,
}

impl Witness {
    fn start(folder: &Path) -> Self {
        let key = run(folder, &["key", "w", "--name", "witness.example"]).unwrap();
        let log = register("").key().to_string();
        let mut serve = command(folder, &["serve", "w", "--log", &log, "--listen", "127.0.0.1:0"]);
        let mut process = serve.stdout(Stdio::piped()).stderr(Stdio::null()).spawn().unwrap();
        let mut said = serde_json::Deserializer::from_reader(process.stdout.take().unwrap())
            .into_iter::<Value>();
        let url = said.next().unwrap().unwrap()["url"].as_str().unwrap().to_owned();
        Self { process, url, key: Key::parse(key["key"].as_str().unwrap(), Role::Witness).unwrap() }
    }

    fn cosign(&self, register: &Register) -> Result<Checkpoint, &'static str> {
        let (mut checkpoint, address) =
            (register.checkpoint().clone(), Address::parse(&self.url).unwrap());
        let collected =
            collect(&mut checkpoint, (&self.key, &address), &|old| register.growth(old));
        collected.map(|()| checkpoint).map_err(|it| it.code().as_str())
    }

    /// The whole response to a body.
    fn post(&self, body: &str) -> String {
        self.ask("POST /add-checkpoint", body)
    }

    fn ask(&self, request: &str, body: &str) -> String {
        let mut stream = TcpStream::connect(&self.url["http://".len()..]).unwrap();
        let head = format!("{request} HTTP/1.1\r\nHost: w\r\nConnection: close\r\nContent-Length:");
        write!(stream, "{head} {}\r\n\r\n{body}", body.len()).unwrap();
        let mut response = String::new();
        stream.read_to_string(&mut response).unwrap();
        response
    }

    fn status(&self, body: &str) -> u16 {
        self.post(body)[9..12].parse().unwrap()
    }
}

impl Drop for Witness {
    fn drop(&mut self) {
        self.process.kill().unwrap();
        self.process.wait().unwrap();
    }
}

#[test]
fn a_witness_cosigns_one_history_and_remembers_it_after_being_killed() {
    let root = TempDir::new().unwrap();
    let witness = Witness::start(root.path());
    for letters in ["", "a", "abc", "abc", "abcde"] {
        assert!(
            witness.cosign(&register(letters)).unwrap().cosigned_at(&witness.key).is_some(),
            "{letters}"
        );
    }
    let log = register("").key().to_string();
    assert_eq!(
        run(root.path(), &["serve", "w", "--log", &log]).unwrap_err(),
        "1 W01",
        "one process for a folder"
    );
    drop(witness);
    let mut witness = Witness::start(root.path());
    for letters in ["abc", "abcdX", "abXdefg"] {
        assert_eq!(witness.cosign(&register(letters)).unwrap_err(), "W03", "{letters}");
    }
    let kept = Files::read(&root.path().join("w")).unwrap();
    let fork = register("abcdX").checkpoint().note();
    assert!(
        kept.iter().any(|it| it.1 == fork.as_bytes()),
        "the second root of one size is evidence"
    );
    assert!(witness.cosign(&register("abcdefg")).is_ok());
    assert_eq!(witness.cosign(&register_of("other.example", 4, "a")).unwrap_err(), "W05");
    witness.key = register::Cosigner::new("witness.example", &[1; 32]).unwrap().key().clone();
    assert_eq!(
        witness.cosign(&register("abcdefg")).unwrap_err(),
        "W05",
        "a cosignature is verified"
    );
}

#[test]
fn a_witness_answers_with_the_statuses_of_the_specification() {
    let root = TempDir::new().unwrap();
    let (witness, growth) =
        (Witness::start(root.path()), |letters, old| register(letters).growth(old).unwrap());
    let signature = |it: Register| it.checkpoint().note().rsplit_once("\n\n").unwrap().1.to_owned();
    let origin = register("").key().name().to_owned();
    let hash: String = Sha256::digest(origin)
        .iter()
        .flat_map(|it| format!("{it:02x}").into_bytes())
        .map(char::from)
        .collect();
    let newest = || witness.ask(&format!("GET /{hash}/checkpoint"), "");
    assert!(newest().starts_with("HTTP/1.1 404"));
    for (body, status) in [
        (String::new(), 400),
        (growth("abc", 0).replace("old 0", "old 00"), 400),
        (growth("abc", 0).replace("old 0", "old 4"), 400),
        (register_of("other.example", 4, "abc").growth(0).unwrap(), 404),
        (register_of("operator.example", 5, "abc").growth(0).unwrap(), 403),
        (growth("abc", 1), 409),
        (growth("abc", 1).replace("old 1", "old 0"), 422),
        (growth("abc", 0), 200),
        (growth("abX", 0), 409),
        (growth("abX", 3), 422),
        (growth("abcde", 3) + &signature(register("ab")), 403),
        (growth("abXde", 3), 422),
        (growth("abcde", 2).replace("old 2", "old 3"), 422),
        (growth("abcde", 3) + &signature(register_of("operator.example", 5, "ab")), 200),
    ] {
        assert_eq!(witness.status(&body), status, "{body}");
    }
    let note = newest().split_once("\r\n\r\n").unwrap().1.to_owned();
    let served = Checkpoint::open(note.as_bytes(), register("").key()).unwrap();
    assert!(served.size() == 5 && served.cosigned_at(&witness.key).is_some(), "{note}");
    let response = witness.post(&growth("abcde", 0));
    assert!(
        response.contains("content-type: text/x.tlog.size\r\n")
            && response.ends_with("\r\n\r\n5\n"),
        "{response}"
    );
}

#[test]
fn of_eight_forks_at_the_same_moment_a_witness_cosigns_one() {
    let root = TempDir::new().unwrap();
    let (witness, start) = (Witness::start(root.path()), Barrier::new(8));
    let send = |size: usize| {
        let body = register(&size.to_string().repeat(size)).growth(0).unwrap();
        start.wait();
        witness.status(&body)
    };
    let mut statuses: Vec<u16> = thread::scope(|scope| {
        let all: Vec<_> = (1..=8).map(|size| scope.spawn(move || send(size))).collect();
        all.into_iter().map(|it| it.join().unwrap()).collect()
    });
    statuses.sort_unstable();
    assert_eq!(statuses, [200, 409, 409, 409, 409, 409, 409, 409]);
}

/// A web server with static files that compresses bundles, and a monitor of it.
struct Site {
    root: TempDir,
    url: String,
    files: Arc<Mutex<Files>>,
}

impl Site {
    fn new() -> Self {
        let (listener, files) =
            (TcpListener::bind("127.0.0.1:0").unwrap(), Arc::new(Mutex::new(Files::default())));
        let (url, served) =
            (format!("http://{}/register/", listener.local_addr().unwrap()), Arc::clone(&files));
        thread::spawn(move || {
            for mut stream in listener.incoming().flatten() {
                let head: Vec<String> = BufReader::new(&stream)
                    .lines()
                    .map_while(Result::ok)
                    .take_while(|it| !it.is_empty())
                    .collect();
                let path = head[0].split(' ').nth(1).unwrap().strip_prefix("/register/").unwrap();
                let found = served.lock().unwrap().get(path).map(<[u8]>::to_vec);
                let (status, mut body) = found.map_or((404, Vec::new()), |it| (200, it));
                let encoding = if path.starts_with("tile/entries") { "gzip" } else { "identity" };
                if encoding == "gzip" {
                    let plain = std::mem::take(&mut body);
                    GzEncoder::new(&plain[..], Compression::fast()).read_to_end(&mut body).unwrap();
                }
                write!(
                    stream,
                    "HTTP/1.1 {status} \r\nContent-Encoding: {encoding}\r\nConnection: close\r\nContent-Length: {}\r\n\r\n",
                    body.len()
                )
                .unwrap();
                stream.write_all(&body).unwrap();
            }
        });
        Self { root: TempDir::new().unwrap(), url, files }
    }

    fn monitor(&self, files: Files, more: &[&str]) -> Result<Value, String> {
        *self.files.lock().unwrap() = files;
        let key = register("").key().to_string();
        run(self.root.path(), &[&["monitor", &self.url, "copy", "--key", &key], more].concat())
    }
}

#[test]
fn a_monitor_follows_a_register_and_reports_what_is_wrong_with_it() {
    let site = Site::new();
    let monitor = |letters| site.monitor(register(letters).files(), &[]);
    assert_eq!(site.monitor(Files::default(), &[]).unwrap_err(), "1 W02");
    assert_eq!(monitor("abc").unwrap()["since"], Value::Null);
    let said = monitor("abcde").unwrap();
    for key in ["holds", "origin", "size", "root", "since", "witnesses", "new"] {
        assert!(said.get(key).is_some(), "{key}");
    }
    assert_eq!(
        (&said["since"], &said["size"], &said["new"][0]["index"]),
        (&json!(3), &json!(5), &json!(3))
    );
    assert_eq!(monitor("abc").unwrap_err(), "5 W04", "rolled back");
    assert_eq!(
        site.monitor(register_of("operator.example", 5, "abcde").files(), &[]).unwrap_err(),
        "5 W04"
    );
    let mut withheld = Files::default();
    withheld.insert("checkpoint", register("abcdef").checkpoint().note());
    assert_eq!(site.monitor(withheld, &[]).unwrap_err(), "5 W04");
    assert_eq!(monitor("abcde").unwrap()["new"], json!([]));
    assert_eq!(monitor("abcde!").unwrap_err(), "5 W04", "above the caps");
}

#[test]
fn a_fork_of_any_length_raises_an_alarm_that_lasts_and_leaves_evidence() {
    for fork in ["aX", "abX", "aXcde"] {
        let site = Site::new();
        site.monitor(register("abc").files(), &[]).unwrap();
        assert_eq!(site.monitor(register(fork).files(), &[]).unwrap_err(), "5 W03", "{fork}");
        assert_eq!(site.monitor(register("abcd").files(), &[]).unwrap_err(), "5 W03", "{fork}");
        for (name, letters) in
            [("checkpoint", "abc"), ("fork/earlier", "abc"), ("fork/served", fork)]
        {
            let kept = fs::read_to_string(site.root.path().join("copy").join(name)).unwrap();
            assert_eq!(kept, register(letters).checkpoint().note(), "{name}");
        }
    }
}

#[test]
fn a_new_monitor_notices_that_the_witness_saw_another_history() {
    let site = Site::new();
    let witness = Witness::start(site.root.path());
    let (note, key) = (witness.cosign(&register("abc")).unwrap().note(), witness.key.to_string());
    assert_eq!(site.monitor(register("").files(), &["--witness", &key]).unwrap_err(), "5 W05");
    let files = register("abcde").with_witnessed(note.as_bytes()).files();
    assert_eq!(site.monitor(files, &["--witness", &key]).unwrap()["witnesses"][0]["size"], 3);
    let mut forked = register("aXcde").files();
    forked.insert("witnessed", note);
    assert_eq!(Site::new().monitor(forked, &["--witness", &key]).unwrap_err(), "5 W03");
}
