//! A register of 700 entries as static files: checked by `quorate-verify`, and by the Go project's implementation.

use std::fs;
use std::path::Path;
use std::process::Command;

use ledger::Register;
use register::Growth;
use serde_json::json;
use tempfile::TempDir;

use super::operator::{Operator, TABLE, beside, signer, verify, witness, write};

/// Where Debian's golang-golang-x-mod-dev installs golang.org/x/mod.
const GOPATH: &str = "/usr/share/gocode";

/// Two full tiles, a partial one and a second level; the release is entry 601.
fn operator() -> Operator {
    let mut operator = Operator::default();
    while operator.entries.len() < 700 {
        if operator.entries.len() == 600 {
            operator.publish(TABLE, "0.01", &json!({}));
        }
        operator.charge("question", "0.00001");
    }
    operator
}

#[test]
fn a_copy_holds_only_if_every_file_is_there_and_unchanged() {
    let (root, operator) = (TempDir::new().unwrap(), operator());
    let (register, disclosure) = (operator.witnessed(), root.path().join("disclosure"));
    let (copy, key) =
        (write(&register.files(), &root.path().join("copy")), register.key().to_string());
    fs::write(&disclosure, Register::disclosure(&operator.entries, &signer())).unwrap();
    let check = |more: &[&str]| {
        verify(&[&["--key", &key, "register", copy.to_str().unwrap()], more].concat())
    };
    let (code, said) = check(&["--disclosure", disclosure.to_str().unwrap()]);
    assert_eq!(
        (code, &said["size"], &said["entries"][601]["kind"]),
        (0, &json!(700), &json!("release"))
    );
    // 698 questions and one release.
    assert!((said["spent"]["2026-10"]["rho"].as_f64().unwrap() - 0.016_98).abs() < 1e-12);
    for name in [
        "tile/entries/001",
        "tile/entries/002.p/188",
        "tile/0/000",
        "tile/0/002.p/188",
        "tile/1/000.p/2",
    ] {
        let (path, bytes) = (copy.join(name), register.resource(name).unwrap().bytes);
        let mut changed = bytes.clone();
        changed[40] ^= 1;
        fs::write(&path, changed).unwrap();
        assert_eq!(check(&[]).0, 5, "{name}");
        fs::remove_file(&path).unwrap();
        assert_eq!(check(&[]).1["summary"], format!("{name} is missing"));
        fs::write(&path, bytes).unwrap();
    }
    for name in [
        "tile/0/002",
        "tile/0/002.p/189",
        "tile/entries/003.p/1",
        "tile/1/000.p/3",
        "tile/7/000",
        "../key",
    ] {
        assert_eq!(register.resource(name), None, "{name}");
    }
}

#[test]
fn a_witness_connects_any_earlier_size_and_no_other_history() {
    let operator = operator();
    let mut other = operator.clone();
    other.entries[0].at = "2026-11-02T00:00:00Z".to_owned();
    let register = operator.register();
    for old in [1, 2, 3, 255, 256, 257, 512, 513, 699, 700] {
        let body = register.growth(u64::try_from(old).unwrap()).unwrap();
        let connects = |it: &Operator| {
            let earlier = Register::new(&it.entries[..old], &signer()).unwrap();
            Growth::parse(body.as_bytes())
                .unwrap()
                .connects(Some(earlier.checkpoint()), register.checkpoint())
        };
        assert!(connects(&operator) && !connects(&other), "{old}");
    }
}

#[test]
fn the_go_implementation_accepts_the_files_and_refuses_a_changed_tile() {
    if !Path::new(GOPATH).join("src/golang.org/x/mod/sumdb/tlog").exists() {
        return testkit::skip("golang-golang-x-mod-dev");
    }
    if !testkit::has("go") {
        return;
    }
    let (root, operator) = (TempDir::new().unwrap(), operator());
    let (register, id) = (operator.witnessed(), "residents-2026-10-c000600");
    let mut files = register.files();
    files.insert("cosigned.tlog-proof", register.proof(id).unwrap());
    files.insert("file.tlog-proof", register.proof_of_files(id, b"{\n}").unwrap());
    files.insert("first.tlog-proof", operator.register().proof(id).unwrap());
    files.insert("growth", register.growth(602).unwrap());
    let (folder, program) = (write(&files, &root.path().join("copy")), root.path().join("peer"));
    let mut build = Command::new("go");
    build.args(["build", "-o"]).arg(&program).arg(beside("peer.go"));
    let built = build.env("GOPATH", GOPATH).env("GO111MODULE", "off").output().unwrap();
    assert!(built.status.success(), "{}", String::from_utf8_lossy(&built.stderr));
    let keys = [register.key().to_string(), witness().key().to_string()];
    let run = || Command::new(&program).args(&keys).current_dir(&folder).output().unwrap();
    let output = run();
    let said = String::from_utf8_lossy(&output.stdout) + String::from_utf8_lossy(&output.stderr);
    assert_eq!(
        said,
        "700 entries, cosigned; entry 601 of 602; entry 601 of 700; entry 601 of 700; grew from 602\n"
    );
    fs::write(folder.join("tile/0/001"), files.get("tile/0/000").unwrap()).unwrap();
    assert!(!run().status.success());
}
