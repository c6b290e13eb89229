//! `cargo xtask proofs` as a reviewer uses it.

use std::fs;
use std::process::Command;

#[test]
fn a_changed_proof_is_listed_until_it_is_renewed() {
    let root = tempfile::tempdir().unwrap();
    let crates = root.path().join("crates");
    fs::create_dir(&crates).unwrap();
    for name in ["a", "b"] {
        let source = format!("//! Proof: {name}.md.\nfn f() {{}}");
        fs::write(crates.join(format!("{name}.rs")), source).unwrap();
        fs::write(crates.join(format!("{name}.md")), "# Claim\n").unwrap();
    }
    let passes = |arguments: &[&str]| {
        let mut xtask = Command::new(env!("CARGO_BIN_EXE_xtask"));
        xtask.arg("proofs").args(arguments).env("CARGO_MANIFEST_DIR", root.path().join("xtask"));
        xtask.output().unwrap().status.success()
    };
    assert!(!passes(&[]) && !passes(&["--renew", "unknown"]));
    assert!(passes(&["--renew", "a"]) && passes(&["a"]) && !passes(&["b"]));
    assert!(passes(&["--renew"]) && passes(&[]));
    fs::write(crates.join("a.rs"), "//! Proof: a.md.\nfn g() {}").unwrap();
    assert!(!passes(&[]));
}
