//! `cargo xtask dist`: everything that a version ships, from the committed source.
//!
//! The programs are built with the profile `dist`, and no path of the machine enters them. Every time in every file is
//! that of the commit, or `SOURCE_DATE_EPOCH`. `QUORATE_PROGRAM` names a built `quorate` instead, with the other programs
//! beside it. Source: reproducible-builds.org; docs/design/operations.md.

mod build;
mod crates;
mod debian;
mod sbom;
mod wheel;

use std::env;
use std::error::Error;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use clap::Args;
use sha2::{Digest, Sha256};

use crate::Outcome;
use crate::bench::said;
use crates::Crates;

const VERSION: &str = env!("CARGO_PKG_VERSION");

/// The notice that goes with the built-in geography.
const ATTRIBUTION: &str = "crates/reference/pack/ATTRIBUTION.txt";

/// A shipped program, and the crate that builds it.
#[derive(Clone, Copy)]
struct Program {
    name: &'static str,
    package: &'static str,
}

/// A Debian package; `packaging/debian/<name>` has its control files.
struct Package {
    name: &'static str,
    programs: &'static [Program],
}

const PACKAGES: [Package; 2] = [
    Package {
        name: "quorate",
        programs: &[
            Program { name: "quorate", package: "quorate" },
            Program { name: "quorate-twin", package: "quorate-twin" },
        ],
    },
    Package {
        name: "quorate-verify",
        programs: &[
            Program { name: "quorate-verify", package: "quorate-verifier" },
            Program { name: "quorate-witness", package: "quorate-witness" },
        ],
    },
];

#[derive(Args)]
pub(crate) struct Arguments {
    /// The folder to write; new or empty.
    #[arg(long, value_name = "FOLDER", default_value = "dist")]
    to: PathBuf,
    /// The releaser's SSH key, which signs the checksums.
    #[arg(long, value_name = "KEY")]
    sign: Option<PathBuf>,
    /// Build one program and no packages, to compare it with a published one.
    #[arg(long, value_name = "PROGRAM")]
    only: Option<String>,
    /// Compress quickly, for trying the packages.
    #[arg(long)]
    fast: bool,
    /// Check the packages instead, on a clean Debian root (needs root): all parts of packaging/check.sh, or those named.
    #[arg(long, value_name = "PART", num_args = 0.., exclusive = true)]
    check: Option<Vec<String>>,
}

/// One run: where its input and output are.
struct Dist<'dist> {
    root: &'dist Path,
    /// The folder of the built programs.
    programs: PathBuf,
    to: PathBuf,
    /// The time of every file, in seconds of Unix time.
    epoch: i64,
    is_fast: bool,
}

impl Dist<'_> {
    /// Who must be named for the reference pack: its maps, and the first line of its taxonomy.
    fn attribution(&self) -> std::io::Result<String> {
        let taxonomy = fs::read_to_string(self.root.join("crates/reference/pack/iab.tsv"))?;
        let notice = taxonomy.lines().next().unwrap_or_default().trim_start_matches("# ");
        Ok(format!("{}\n{notice}\n", fs::read_to_string(self.root.join(ATTRIBUTION))?))
    }
}

pub(crate) fn run(arguments: &Arguments, root: &Path) -> Outcome {
    let all = PACKAGES.iter().flat_map(|it| it.programs).copied();
    if let Some(parts) = &arguments.check {
        return check(root, &all.collect::<Vec<_>>(), parts);
    }
    let is_wanted = |it: &Program| arguments.only.as_ref().is_none_or(|only| only == it.name);
    let programs: Vec<Program> = all.clone().filter(is_wanted).collect();
    if programs.is_empty() {
        let names: Vec<&str> = all.map(|it| it.name).collect();
        return Err(format!("--only takes one of {}", names.join(", ")).into());
    }
    let to = std::path::absolute(&arguments.to)?;
    fs::create_dir_all(&to)?;
    if fs::read_dir(&to)?.next().is_some() {
        return Err(format!("{} is not empty: remove it, or use --to", to.display()).into());
    }
    let epoch = epoch(root)?;
    let built = build::reproducibly(root, &programs, epoch)?;
    let dist = Dist { root, programs: built, to, epoch, is_fast: arguments.fast };
    for Program { name, .. } in programs {
        let (from, file) = (dist.programs.join(name), dist.to.join(download(name)));
        fs::copy(&from, file).map_err(|cause| format!("{}: {cause}", from.display()))?;
    }
    if arguments.only.is_none() {
        for package in &PACKAGES {
            let crates = Crates::of(root, package)?;
            sbom::write(&dist, package, &crates)?;
            debian::write(&dist, package, &crates)?;
            if package.name == "quorate" {
                wheel::write(&dist, package, &crates)?;
            }
        }
    }
    seal(&dist.to, arguments.sign.as_deref())
}

/// The name under which a program is published by itself.
fn download(program: &str) -> String {
    format!("{program}-{VERSION}-{}-linux", env::consts::ARCH)
}

fn epoch(root: &Path) -> Result<i64, Box<dyn Error>> {
    let of_commit =
        || output(Command::new("git").args(["log", "-1", "--format=%ct"]).current_dir(root));
    Ok(env::var("SOURCE_DATE_EPOCH").or_else(|_| of_commit())?.trim().parse()?)
}

/// Writes and signs the checksums, and lists the files.
#[expect(clippy::print_stdout, reason = "a task tells what it does")]
fn seal(folder: &Path, key: Option<&Path>) -> Outcome {
    let mut sums = String::new();
    for path in below(folder)? {
        let (name, size) = (path.strip_prefix(folder)?.display(), path.metadata()?.len());
        sums += &format!("{}  {name}\n", hex(&Sha256::digest(fs::read(&path)?)));
        println!("{name}: {}.{} MB", size / 1_000_000, size / 100_000 % 10);
    }
    let path = folder.join("SHA256SUMS");
    fs::write(&path, sums)?;
    let Some(key) = key else {
        println!("SHA256SUMS: NOT SIGNED; give the releaser's key with --sign");
        return Ok(());
    };
    output(Command::new("ssh-keygen").args(["-Y", "sign", "-n", "file", "-f"]).arg(key).arg(path))?;
    println!("SHA256SUMS: signed in SHA256SUMS.sig");
    Ok(())
}

/// Runs `packaging/check.sh` on programs of the profile that the other slow checks use.
fn check(root: &Path, programs: &[Program], parts: &[String]) -> Outcome {
    let built = build::for_checks(root, programs)?;
    let mut check = crate::cargo::plain("bash");
    check.arg(root.join("packaging/check.sh")).args(parts).env("XTASK", env::current_exe()?);
    check.env("QUORATE_PROGRAM", built.join("quorate"));
    check.env("CARGO_MANIFEST_DIR", root.join("xtask"));
    if check.status()?.success() { Ok(()) } else { Err("a check of the packages failed".into()) }
}

/// What a program prints; an error that names it if it is missing or fails.
fn output(command: &mut Command) -> Result<String, Box<dyn Error>> {
    let name = command.get_program().display().to_string();
    let done = command.output().map_err(Into::into).and_then(said);
    done.map_err(|cause| format!("{name}: {cause}").into())
}

/// Every file and folder below one, ascending.
fn below(folder: &Path) -> std::io::Result<Vec<PathBuf>> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder)? {
        let path = entry?.path();
        if path.is_dir() {
            found.extend(below(&path)?);
        }
        found.push(path);
    }
    found.sort();
    Ok(found)
}

fn hex(bytes: &[u8]) -> String {
    bytes.iter().fold(String::new(), |text, byte| text + &format!("{byte:02x}"))
}
