//! `cargo xtask fuzz`: coverage-guided fuzzing of the parsers of untrusted input.
//!
//! libFuzzer needs g++ and a stable toolchain. The parsers and their decoders are built apart from the workspace
//! (`fuzz/`), without DataFusion's engine. Inputs that reach something new stay beside the build; a crash ends the
//! task, and its input is named.

use std::fs::{self, DirEntry};
use std::io;
use std::path::{Path, PathBuf};

use crate::Outcome;
use crate::cargo::{cargo, plain, target_folder};

/// What may be fuzzed, and whether its inputs are text.
const TARGETS: [(&str, bool); 5] = [
    ("packets", false),
    ("bodies", false),
    ("statements", true),
    ("shapes", false),
    ("tables", false),
];

/// Coverage instrumentation, as cargo-fuzz sets it up without a sanitizer.
const COVERAGE: &str = "--cfg fuzzing -Cpasses=sancov-module -Ccodegen-units=4 \
    -Cllvm-args=-sanitizer-coverage-level=4 -Cllvm-args=-sanitizer-coverage-inline-8bit-counters \
    -Cllvm-args=-sanitizer-coverage-pc-table -Cllvm-args=-sanitizer-coverage-trace-compares";

/// 300 inputs of a kind go with the project: the smallest, from which the others are soon found again.
const KEPT_MOST: usize = 300;

#[derive(clap::Args)]
pub(crate) struct Arguments {
    /// Only these: packets, bodies, statements, shapes, tables.
    targets: Vec<String>,
    /// For how long each.
    #[arg(long, default_value_t = 60)]
    minutes: u64,
    /// Puts the smallest inputs that reach as much into `fuzz/corpus`.
    #[arg(long)]
    keep: bool,
}

pub(crate) fn run(arguments: &Arguments, root: &Path) -> Outcome {
    let target = target_folder(root).join("fuzz");
    // Named, so that build scripts are built without it.
    let host = "x86_64-unknown-linux-gnu";
    if let Some(unknown) =
        arguments.targets.iter().find(|it| TARGETS.iter().all(|own| own.0 != **it))
    {
        return Err(format!(
            "nothing to fuzz is called `{unknown}`: packets, bodies, statements, shapes, tables are"
        )
        .into());
    }
    for (name, is_text) in TARGETS {
        if !arguments.targets.is_empty() && !arguments.targets.iter().any(|it| it == name) {
            continue;
        }
        let build = ["build", "--quiet", "--release", "--manifest-path", "fuzz/Cargo.toml"];
        let mut build_one = cargo(root);
        build_one.args(build).args(["--target", host, "--features", name, "--bin", name]);
        build_one.env("CARGO_TARGET_DIR", &target).env("RUSTFLAGS", COVERAGE);
        if !build_one.status()?.success() {
            return Err(format!("{name}: the reader cannot be built").into());
        }
        let program = target.join(host).join("release").join(name);
        let (found, kept) = (target.join("corpus").join(name), root.join("fuzz/corpus").join(name));
        fs::create_dir_all(&found)?;
        fs::create_dir_all(&kept)?;
        let mut fuzzer = plain(&program);
        fuzzer.arg(&found).arg(&kept).arg(format!("-max_total_time={}", arguments.minutes * 60));
        // A message that takes a second or 300 MB to read is a finding; a busy machine is not.
        fuzzer.args([
            "-timeout=10",
            "-rss_limit_mb=1000",
            "-malloc_limit_mb=300",
            "-print_final_stats=1",
        ]);
        fuzzer.arg(format!("-artifact_prefix={}/", target.display()));
        if is_text {
            fuzzer.args(["-only_ascii=1", "-max_len=4096"]);
            fuzzer.arg(format!("-dict={}", root.join("fuzz/statements.dict").display()));
        }
        if !fuzzer.status()?.success() {
            return Err(format!("{name}: an input ended the reader; it stands above").into());
        }
        if arguments.keep {
            let smallest = target.join("smallest").join(name);
            if smallest.exists() {
                fs::remove_dir_all(&smallest)?;
            }
            fs::create_dir_all(&smallest)?;
            let merged = plain(&program)
                .args(["-merge=1", "-timeout=10"])
                .args([&smallest, &kept, &found])
                .status()?;
            if !merged.success() {
                return Err(format!("{name}: inputs cannot be put together").into());
            }
            fs::remove_dir_all(&kept)?;
            fs::create_dir_all(&kept)?;
            let files =
                fs::read_dir(&smallest)?.map(|it| Ok((it.as_ref().map_or(0, size), it?.path())));
            let mut files = files.collect::<io::Result<Vec<(u64, PathBuf)>>>()?;
            files.sort();
            for (_, path) in files.into_iter().take(KEPT_MOST) {
                fs::copy(&path, kept.join(path.file_name().unwrap_or_default()))?;
            }
        }
    }
    Ok(())
}

/// The targets whose own file, or a file that they are built from, `is_changed` by the start of its path.
pub(crate) fn targets_of(
    root: &Path,
    is_changed: &dyn Fn(&str) -> bool,
) -> io::Result<Vec<String>> {
    let mut names = Vec::new();
    for (name, _) in TARGETS {
        let file = format!("fuzz/src/{name}.rs");
        let source = fs::read_to_string(root.join(&file))?;
        let mut included = source
            .lines()
            .filter_map(|line| line.split("#[path = \"../../").nth(1)?.split('"').next());
        if is_changed(&file) || included.any(is_changed) {
            names.push(name.to_owned());
        }
    }
    Ok(names)
}

fn size(file: &DirEntry) -> u64 {
    file.metadata().map_or(0, |it| it.len())
}
