//! Dependency boundaries between crates: what each compiles, and what it never imports.

use crate::cargo::cargo;

/// These crates compile without DataFusion, including their tests, so the first failing test takes seconds.
const QUICK: [&str; 19] = [
    "access",
    "backup",
    "engine",
    "error",
    "formats",
    "ingest",
    "lab",
    "ledger",
    "measurement",
    "privacy",
    "publication",
    "reference",
    "register",
    "simulator",
    "stays",
    "twin",
    "validation",
    "verifier",
    "witness",
];

/// What a crate never depends on: our crates, then libraries.
const NEVER: [(&str, &str); 27] = [
    ("error", "quorate- arrow datafusion tokio"),
    ("privacy", "quorate- arrow datafusion tokio jiff"),
    ("reference", "quorate- arrow datafusion tokio"),
    ("stays", "quorate-vault quorate-privacy quorate-publication quorate-simulator arrow tokio"),
    ("register", "quorate- tlog_tiles signed_note tokio"),
    ("verifier", "quorate-engine quorate-witness tokio"),
    ("witness", "quorate-ledger quorate-privacy quorate-engine arrow datafusion"),
    ("ledger", "quorate-publication quorate-engine arrow datafusion tokio"),
    ("publication", "quorate-privacy quorate-ledger quorate-engine arrow datafusion tokio"),
    (
        "access",
        "quorate-privacy quorate-ledger quorate-publication quorate-engine arrow datafusion tokio",
    ),
    ("formats", "quorate-privacy quorate-ledger quorate-engine datafusion tokio"),
    ("twin", "quorate-privacy quorate-ledger quorate-engine datafusion tokio"),
    ("validation", "quorate-privacy quorate-ledger quorate-engine arrow datafusion tokio"),
    (
        "simulator",
        "quorate-publication quorate-engine quorate-ledger quorate-privacy datafusion tokio",
    ),
    (
        "estimator",
        "quorate-privacy quorate-ledger quorate-vault quorate-engine arrow datafusion tokio",
    ),
    ("accuracy", "quorate-vault quorate-privacy quorate-simulator datafusion tokio"),
    ("rehearsal", "quorate-vault quorate-privacy datafusion tokio"),
    ("pages", "quorate-vault quorate-ledger quorate-privacy arrow tokio"),
    ("vault", "quorate-planning quorate-measurement quorate-engine datafusion"),
    ("planning", "quorate-measurement quorate-engine datafusion"),
    (
        "engine",
        "quorate-ingest quorate-query quorate-server quorate-simulator quorate-formats axum pgwire tonic",
    ),
    (
        "ingest",
        "quorate-engine quorate-query quorate-server quorate-simulator quorate-formats axum pgwire tonic",
    ),
    ("query", "quorate-ingest quorate-server quorate-simulator quorate-formats axum pgwire tonic"),
    ("cluster", "quorate-query quorate-server quorate-portal quorate-simulator"),
    ("portal", "quorate-ingest quorate-simulator"),
    ("backup", "quorate-ingest quorate-query quorate-server quorate-simulator axum pgwire tonic"),
    ("server", "quorate-backup quorate-ingest quorate-simulator quorate-formats quorate-twin"),
];

/// The dependencies of some of our packages, without these themselves.
fn below(packages: &[&str], edges: &str) -> Vec<String> {
    let packages: Vec<String> = packages.iter().map(|name| format!("quorate-{name}")).collect();
    let tree = cargo(&crate::root())
        .args(["tree", "--edges", edges, "--prefix", "none", "--format", "{p}"])
        .args(packages.iter().flat_map(|package| ["--package", package]))
        .output()
        .unwrap();
    let text = String::from_utf8(tree.stdout).unwrap();
    assert!(
        tree.status.success() && text.starts_with("quorate-"),
        "`cargo tree` of {packages:?} failed"
    );
    let names = text.lines().filter_map(|it| it.split(' ').next());
    names.map(str::to_owned).filter(|name| !packages.contains(name)).collect()
}

#[test]
fn who_works_on_a_quick_crate_compiles_no_datafusion() {
    let all = below(&QUICK, "normal,build,dev");
    let heavy = all.iter().find(|name| name.starts_with("datafusion"));
    assert_eq!(heavy, None, "`cargo tree --invert` shows which of {QUICK:?} needs it");
}

#[test]
fn no_crate_stands_on_what_it_must_never_import() {
    for (package, never) in NEVER {
        let all = below(&[package], "normal");
        for wall in never.split(' ') {
            let is = |it: &&String| *it == wall || wall.ends_with('-') && it.starts_with(wall);
            assert_eq!(all.iter().find(is), None, "below {package}");
        }
    }
}

#[test]
fn only_the_crate_cluster_knows_ballista() {
    let crates =
        std::fs::read_dir(crate::root().join("crates")).unwrap().map(|it| it.unwrap().path());
    let knows = |it: &std::path::PathBuf| {
        std::fs::read_to_string(it.join("Cargo.toml")).unwrap().contains("ballista")
    };
    assert_eq!(crates.filter(knows).collect::<Vec<_>>(), [crate::root().join("crates/cluster")]);
}
