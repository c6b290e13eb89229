//! `cargo xtask browser`: the portal in headless Chromium, by role, with every product, and its pages at the size of Great Britain.
//!
//! It needs Node.js 26 or later with npm, and Chromium on `PATH`. The tests are in `crates/portal/browser`.

use std::fs;
use std::path::Path;
use std::process::{Command, ExitStatus, Stdio};

use crate::cargo::{optimised, target_folder};
use crate::{Outcome, check};

/// Installs the tests' packages in the build folder, and runs the tests there.
#[expect(clippy::print_stdout, reason = "a task tells what it does")]
pub(crate) fn run(root: &Path) -> Outcome {
    let scratch = target_folder(root).join("browser");
    fs::create_dir_all(&scratch)?;
    for entry in fs::read_dir(root.join("crates/portal/browser"))? {
        let entry = entry?;
        if entry.file_type()?.is_file() {
            fs::copy(entry.path(), scratch.join(entry.file_name()))?;
        }
    }
    let mut install = Command::new("npm");
    install
        .args(["ci", "--silent", "--ignore-scripts"])
        .current_dir(&scratch)
        .stdout(Stdio::null());
    if !install.status()?.success() {
        return Err("the tests' packages cannot be installed".into());
    }
    let twin = check::program(root, "quorate-twin")?;
    let program = optimised(root)?;
    let node = |script: &str| {
        let mut node = Command::new("node");
        node.current_dir(&scratch).arg(script).args([root, &program]);
        node
    };
    println!("| step | result |\n|---|---|");
    let walks = node("walks.mjs").args([twin, scratch.join("leeds")]).status()?;
    let products = node("products.mjs").arg(scratch.join("products")).status()?;
    let answers = node("answers.mjs").arg(scratch.join("products")).status()?;
    let demo = node("demo.mjs").arg(scratch.join("demo")).status()?;
    // The questions spend budget and add clients, so each run needs a new demo.
    let town = scratch.join("town");
    if town.exists() {
        fs::remove_dir_all(&town)?;
    }
    let questions = node("questions.mjs").arg(town).status()?;
    let streets = node("streets.mjs").arg(scratch.join("streets")).status()?;
    let national = node("national.mjs").arg(scratch.join("national")).status()?;
    if [walks, products, answers, demo, questions, streets, national]
        .iter()
        .all(ExitStatus::success)
    {
        Ok(())
    } else {
        Err("a step failed".into())
    }
}
