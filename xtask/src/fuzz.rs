//! `cargo xtask fuzz`: coverage-guided fuzzing of the parsers of untrusted input.
//!
//! libFuzzer needs g++ and a stable toolchain. Inputs that reach something new stay beside the build; a crash ends the
//! task, and its input is named.

use std::collections::BTreeSet;
use std::error::Error;
use std::fs::{self, DirEntry};
use std::io;
use std::path::{Path, PathBuf};
use std::process::Command;

use toml::{Table, Value};

use crate::cargo::{cargo, plain, succeeds, target_folder};
use crate::{Outcome, check};

/// What may be fuzzed. `docs/design/testing.md` says what each reads.
const TARGETS: [Target; 11] = [
    Target::apart("packets"),
    Target::apart("bodies"),
    Target { is_sql: true, ..Target::apart("statements") },
    Target::apart("shapes"),
    Target::apart("tables"),
    Target::apart("values"),
    Target::apart("releases"),
    Target::apart("proofs"),
    Target::whole("deliveries", &["crates/ingest/src/", "crates/vault/templates/mapping/"]),
    Target::whole(
        "settings",
        &["crates/access/src/agreement", "crates/planning/src/policy", "crates/vault/src/instance"],
    ),
    Target { is_sql: true, ..Target::whole("questions", &["crates/query/src/"]) },
];

struct Target {
    name: &'static str,
    is_sql: bool,
    build: Build,
}

enum Build {
    /// A program of `fuzz/`, instrumented with all its libraries.
    Apart,
    /// A part of `xtask/fuzzer`, which has our whole crates. Its readers' paths start with these.
    Whole(&'static [&'static str]),
}

impl Target {
    const fn apart(name: &'static str) -> Self {
        Self { name, is_sql: false, build: Build::Apart }
    }

    const fn whole(name: &'static str, readers: &'static [&'static str]) -> Self {
        Self { name, is_sql: false, build: Build::Whole(readers) }
    }

    /// Builds its program.
    fn built(&self, root: &Path) -> Result<PathBuf, Box<dyn Error>> {
        let (name, folder) = (self.name, target_folder(root));
        if let Build::Whole(_) = self.build {
            // With a wrapper of its own, Cargo keeps our crates apart from the check's, and shares all others.
            let mut build = check::linting(root);
            build.env("RUSTC_WORKSPACE_WRAPPER", root.join("xtask/fuzzer/instrument"));
            // libFuzzer sees every comparison, and unoptimised it takes over half of the time.
            build.env("CXXFLAGS", "-O2");
            build.args(["build", "--workspace", "--example=fuzzer"]);
            succeeds(build.arg("--features=quorate-fuzzer/libfuzzer"))?;
            return Ok(folder.join("debug/examples/fuzzer"));
        }
        // Named, so that build scripts are built without coverage.
        let host = "x86_64-unknown-linux-gnu";
        let mut build = cargo(root);
        build.args(["build", "--quiet", "--release", "--manifest-path", "fuzz/Cargo.toml"]);
        build.args(["--target", host, "--features", name, "--bin", name]);
        succeeds(build.env("CARGO_TARGET_DIR", folder.join("fuzz")).env("RUSTFLAGS", COVERAGE))?;
        Ok(folder.join("fuzz").join(host).join("release").join(name))
    }

    /// Its program, which may work in a new folder.
    fn command(&self, program: &Path, scratch: &Path) -> Command {
        let mut fuzzer = plain(program);
        fuzzer.env("QUORATE_FUZZ", self.name).env("QUORATE_FUZZ_FOLDER", scratch);
        fuzzer
    }
}

/// Coverage instrumentation, as cargo-fuzz sets it up without a sanitizer.
const COVERAGE: &str = "--cfg fuzzing -Cpasses=sancov-module -Ccodegen-units=4 \
    -Cllvm-args=-sanitizer-coverage-level=4 -Cllvm-args=-sanitizer-coverage-inline-8bit-counters \
    -Cllvm-args=-sanitizer-coverage-pc-table -Cllvm-args=-sanitizer-coverage-trace-compares";

/// 300 inputs of a kind go with the project: the smallest, from which the others are soon found again.
const KEPT_MOST: usize = 300;

#[derive(clap::Args)]
pub(crate) struct Arguments {
    /// Only these: packets, bodies, statements, shapes, tables, values, releases, proofs, deliveries, settings, questions.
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
    let names = TARGETS.map(|target| target.name);
    if let Some(unknown) = arguments.targets.iter().find(|name| !names.contains(&name.as_str())) {
        return Err(format!("`{unknown}` is not a target; allowed: {}", names.join(", ")).into());
    }
    for chosen @ Target { name, is_sql, .. } in TARGETS {
        if !arguments.targets.is_empty() && !arguments.targets.iter().any(|it| it == name) {
            continue;
        }
        let program = chosen.built(root)?;
        let (found, kept) = (target.join("corpus").join(name), root.join("fuzz/corpus").join(name));
        let scratch = tempfile::tempdir()?;
        let seeds = scratch.path().join("seeds");
        for folder in [&found, &kept, &seeds] {
            fs::create_dir_all(folder)?;
        }
        let mut fuzzer = chosen.command(&program, scratch.path());
        fuzzer
            .args([&found, &kept, &seeds])
            .arg(format!("-max_total_time={}", arguments.minutes * 60));
        // A message that takes a second or 300 MB to read is a finding; a busy machine is not.
        fuzzer.args([
            "-timeout=10",
            "-rss_limit_mb=1000",
            "-malloc_limit_mb=300",
            "-print_final_stats=1",
        ]);
        fuzzer.arg(format!("-artifact_prefix={}/", target.display()));
        if is_sql {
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
            let scratch = tempfile::tempdir()?;
            let merged = chosen
                .command(&program, scratch.path())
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

/// The targets that are built from something that `is_changed`, by the start of its path.
pub(crate) fn targets_of(
    root: &Path,
    is_changed: &dyn Fn(&str) -> bool,
) -> io::Result<Vec<String>> {
    let mut names = Vec::new();
    for Target { name, build, .. } in TARGETS {
        let starts = match build {
            Build::Apart => sources(root, name)?,
            Build::Whole(readers) => {
                readers.iter().chain(&["xtask/fuzzer/"]).map(|start| (*start).to_owned()).collect()
            }
        };
        if starts.iter().any(|start| is_changed(start)) {
            names.push(name.to_owned());
        }
    }
    Ok(names)
}

/// The starts of the paths that a target is built from: its file, the modules that it includes, and our crates.
fn sources(root: &Path, target: &str) -> io::Result<Vec<String>> {
    let file = format!("fuzz/src/{target}.rs");
    let mut starts = included_modules(&fs::read_to_string(root.join(&file))?);
    starts.extend(crates_of(root, target)?.iter().map(|name| format!("crates/{name}/src/")));
    starts.push(file);
    Ok(starts)
}

/// The modules that a target includes by `#[path]`: a file, or those that it declares inside a folder.
///
/// Each is named without `.rs`, so that it is also the start of the paths of its submodules.
fn included_modules(source: &str) -> Vec<String> {
    let (mut modules, mut folder) = (Vec::new(), None);
    for line in source.lines() {
        if let Some(path) =
            line.strip_prefix("#[path = \"").and_then(|rest| rest.strip_suffix("\"]"))
        {
            let path = path
                .strip_prefix("../../")
                .map_or_else(|| format!("fuzz/src/{path}"), str::to_owned);
            match path.strip_suffix(".rs") {
                Some(module) => modules.push(module.to_owned()),
                None => folder = Some(path),
            }
        } else if line == "}" {
            folder = None;
        } else if let Some(folder) = &folder {
            let declared = line.trim().trim_start_matches("pub ").strip_prefix("mod ");
            let name = declared.and_then(|rest| rest.strip_suffix(';'));
            modules.extend(name.map(|name| format!("{folder}/{name}")));
        }
    }
    modules
}

/// The crates of `crates/` that a target's feature turns on, and those that they depend on.
///
/// Every manifest calls such a dependency by the name of its folder.
fn crates_of(root: &Path, target: &str) -> io::Result<BTreeSet<String>> {
    let fuzz = manifest(&root.join("fuzz"))?;
    let feature = fuzz.get("features").and_then(|features| features.get(target)?.as_array());
    let turned_on =
        feature.into_iter().flatten().filter_map(|entry| entry.as_str()?.strip_prefix("dep:"));
    let mut unvisited: Vec<String> = turned_on.map(str::to_owned).collect();
    let mut crates = BTreeSet::new();
    while let Some(name) = unvisited.pop() {
        let folder = root.join("crates").join(&name);
        if folder.is_dir() && crates.insert(name) {
            let manifest = manifest(&folder)?;
            let dependencies = manifest.get("dependencies").and_then(Value::as_table);
            unvisited.extend(dependencies.into_iter().flat_map(Table::keys).cloned());
        }
    }
    Ok(crates)
}

fn manifest(folder: &Path) -> io::Result<Table> {
    fs::read_to_string(folder.join("Cargo.toml"))?.parse().map_err(io::Error::other)
}

fn size(file: &DirEntry) -> u64 {
    file.metadata().map_or(0, |it| it.len())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::root;

    /// The value of `key` in each table of an array, such as `[[bin]]`.
    fn each(manifest: &Table, array: &str, key: &str) -> Vec<String> {
        let tables = manifest[array].as_array().unwrap();
        tables.iter().map(|table| table[key].as_str().unwrap().to_owned()).collect()
    }

    #[test]
    fn every_target_is_run_compiled_by_the_check_seeded_and_described() {
        let fuzz = manifest(&root().join("fuzz")).unwrap();
        let names = each(&fuzz, "bin", "name");
        let apart = TARGETS.iter().filter(|target| matches!(target.build, Build::Apart));
        assert!(apart.map(|target| target.name).eq(&names), "fuzz/Cargo.toml against TARGETS");

        let compiled =
            each(&manifest(&root().join("xtask/standalone")).unwrap(), "example", "path");
        let page = fs::read_to_string(root().join("docs/design/testing.md")).unwrap();
        for (name, path) in names.iter().zip(each(&fuzz, "bin", "path")) {
            assert_eq!(path, format!("src/{name}.rs"));
            assert!(
                compiled.contains(&format!("../../fuzz/{path}")),
                "xtask/standalone lacks {name}"
            );
        }
        for Target { name, build, .. } in TARGETS {
            if let Build::Whole(readers) = build {
                assert!(readers.iter().all(|start| root().join(start).exists()), "{name}");
            }
            assert!(page.contains(&format!("| `{name}` |")), "testing.md lacks {name}");
            let seeds = fs::read_dir(root().join("fuzz/corpus").join(name));
            assert!(seeds.is_ok_and(|seeds| seeds.count() > 0), "fuzz/corpus lacks {name}");
        }
    }

    #[test]
    fn a_change_needs_the_targets_that_are_built_from_it() {
        let needed = |file: &str| targets_of(&root(), &|start| file.starts_with(start)).unwrap();
        for (file, targets) in [
            ("fuzz/src/packets.rs", &["packets"][..]),
            ("fuzz/src/shared/digests.rs", &["releases", "proofs"]),
            ("crates/server/src/postgres/messages.rs", &["packets"]),
            // Of a folder, only the modules that a target declares, with their submodules.
            ("crates/ingest/src/record/crs.rs", &["shapes", "deliveries"]),
            ("crates/ingest/src/record/calendar.rs", &["deliveries"]),
            ("crates/ingest/src/readers/rows/workbook/parts.rs", &["tables", "deliveries"]),
            ("crates/register/src/release/floor.rs", &["proofs"]),
            // `releases` has this crate only through `publication`.
            ("crates/reference/src/label.rs", &["values", "releases"]),
            ("crates/ledger/src/lib.rs", &[]),
        ] {
            assert_eq!(needed(file), targets, "{file}");
        }
    }

    /// The lock file of `fuzz/` is apart, so a library could be fuzzed in another version than is shipped.
    #[test]
    fn the_targets_have_the_versions_of_the_workspace() {
        let packages = |path: &str| -> BTreeSet<(String, String)> {
            let lock: Table = fs::read_to_string(root().join(path)).unwrap().parse().unwrap();
            each(&lock, "package", "name")
                .into_iter()
                .zip(each(&lock, "package", "version"))
                .collect()
        };
        let shipped = packages("Cargo.lock");
        for (name, version) in packages("fuzz/Cargo.lock").difference(&shipped) {
            // `fuzz/datafusion` stands in for the library of that name.
            let is_shipped = name != "datafusion" && shipped.iter().any(|(other, _)| other == name);
            assert!(
                !is_shipped,
                "fuzz/Cargo.lock has {name} {version}; copy Cargo.lock over it, and run `cargo fetch` in fuzz/"
            );
        }
    }
}
