//! `cargo xtask hostile`: 150 ordinary clients and 50 hostile ones at the same time, against a served instance.
//!
//! The clients are a program of their own (`crates/hostile`); the instance is the one of `quorate demo`, freshly
//! created.

use std::fs;
use std::path::Path;
use std::process::{Command, Stdio};

use crate::cargo::{optimised, target_folder};
use crate::{Outcome, check};

#[derive(clap::Args)]
pub(crate) struct Arguments {
    /// Only these kinds of hostile clients, by name; all when none is given.
    kinds: Vec<String>,
    /// For how long.
    #[arg(long, default_value_t = 10)]
    minutes: u64,
    /// Honest clients, beside 50 that are not.
    #[arg(long, default_value_t = 150)]
    honest: usize,
    /// Builds without optimisation: they are made sooner, and answer a hundred times later; take fewer honest clients.
    #[arg(long)]
    debug: bool,
}

pub(crate) fn run(arguments: &Arguments, root: &Path) -> Outcome {
    let quorate = if arguments.debug { check::program(root, "quorate")? } else { optimised(root)? };
    let clients = check::program(root, "quorate-hostile")?;
    let scratch = target_folder(root).with_file_name("quorate-hostile");
    if scratch.exists() {
        fs::remove_dir_all(&scratch)?;
    }
    let (instance, state) = (scratch.join("instance"), scratch.join("state"));
    let mut demo = Command::new(&quorate);
    demo.arg("demo").arg("--dir").arg(&instance).args([
        "--subscribers",
        "20000",
        "--months",
        "1",
        "--fixed-prices",
        "--no-serve",
    ]);
    if !demo.env("XDG_STATE_HOME", &state).stdout(Stdio::null()).status()?.success() {
        return Err("the instance cannot be made".into());
    }
    let mut clients = Command::new(clients);
    clients.arg(&quorate).arg(instance.join("data")).arg((arguments.minutes * 60).to_string());
    clients.arg(arguments.honest.to_string());
    let held = clients.args(&arguments.kinds).env("XDG_STATE_HOME", &state).status()?.success();
    fs::remove_dir_all(&scratch)?;
    if held { Ok(()) } else { Err("somebody was not answered as they should be".into()) }
}
