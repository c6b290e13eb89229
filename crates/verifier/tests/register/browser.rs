//! The committed WebAssembly says what the command line says, and the page shows it in a real browser.

use std::fs::{self, File};
use std::io::Write;
use std::path::Path;
use std::process::Command;

use serde_json::{Value, json};
use tempfile::TempDir;
use zip::CompressionMethod;
use zip::write::SimpleFileOptions;

use super::cases;
use super::operator::{beside, verify};

/// Runs a script with `input` in a file; it prints only what is wrong.
fn node(script: &str, root: &Path, input: &Value) {
    fs::write(root.join("input.json"), input.to_string()).unwrap();
    let output =
        Command::new("node").arg(beside(script)).arg(root.join("input.json")).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
}

#[test]
fn the_committed_module_gives_the_report_of_the_command_line_in_every_case() {
    if testkit::has("node") {
        let root = TempDir::new().unwrap();
        let all: Vec<Value> = cases::all().iter().map(|it| it.run(root.path())).collect();
        node("module.mjs", root.path(), &json!(all));
    }
}

#[test]
fn the_page_checks_folders_files_and_archives_in_chromium_without_a_request() {
    if !["node", "chromium"].into_iter().all(testkit::has) {
        return;
    }
    let (root, all) = (TempDir::new().unwrap(), cases::all());
    let (page, archive) = (root.path().join("verify.html"), root.path().join("release.zip"));
    fs::write(&page, verify(&["page"]).1["html"].as_str().unwrap()).unwrap();
    let mut zip = zip::ZipWriter::new(File::create(&archive).unwrap());
    let methods = [CompressionMethod::Deflated, CompressionMethod::Stored].into_iter().cycle();
    for ((name, bytes), method) in all[0].release.iter().zip(methods) {
        zip.start_file(
            format!("release/{name}"),
            SimpleFileOptions::default().compression_method(method),
        )
        .unwrap();
        zip.write_all(bytes).unwrap();
    }
    zip.finish().unwrap();
    let shown = all.iter().filter(|it| {
        ["honest", "49 people", "other file", "cosigned", "withdrawn", "one file"]
            .contains(&it.name)
    });
    let shown: Vec<Value> = shown.map(|it| it.run(root.path())).collect();
    node("page.mjs", root.path(), &json!({ "page": page, "zip": archive, "cases": shown }));
}

#[test]
fn the_policy_of_the_page_admits_no_inline_code_and_no_request() {
    let key = cases::all().swap_remove(0).key;
    let (_, page) = verify(&["page", "--key", &key]);
    let [html, policy] = ["html", "content_security_policy"].map(|it| page[it].as_str().unwrap());
    assert!(
        policy.starts_with("default-src 'none';")
            && !policy.contains("'unsafe-")
            && !policy.contains("connect")
    );
    assert!(html.contains(&format!("value=\"{key}\"")) && html.len() < 1_000_000);
}
