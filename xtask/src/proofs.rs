//! `cargo xtask proofs`: each proof carries a digest of the code that it is about.
//!
//! A source names its proof in its header (`Proof: x.md`). Line 1 of the proof holds the digest of the tokens of all
//! sources that name it. When the code has changed, read the proof again, correct it, and renew the digest with `--renew`.

mod tokens;

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use crate::Outcome;

/// What to do with proofs whose code has changed.
#[derive(clap::Args)]
pub(crate) struct Arguments {
    /// Write the new digests: you state that you have read these proofs against their code.
    #[arg(long)]
    renew: bool,
    /// Proofs by the name of their file, e.g. `gaussian`; all when absent.
    names: Vec<String>,
}

/// How line 1 of a proof begins.
const MARK: &str = "<!-- code: ";

/// The line that each proof must begin with, by the path of the proof.
type Lines = BTreeMap<PathBuf, String>;

#[expect(clippy::print_stdout, reason = "a task tells what it does")]
pub(crate) fn run(arguments: &Arguments, root: &Path) -> Outcome {
    let mut lines = first_lines(root)?;
    let is_named = |path: &Path, name: &str| path.file_stem().is_some_and(|it| it == name);
    let names = &arguments.names;
    if let Some(unknown) = names.iter().find(|name| !lines.keys().any(|it| is_named(it, name))) {
        return Err(format!("there is no proof `{unknown}`").into());
    }
    lines.retain(|path, _| names.is_empty() || names.iter().any(|name| is_named(path, name)));
    let stale = stale(lines);
    for (path, line) in &stale {
        if arguments.renew {
            fs::write(path, renewed(&fs::read_to_string(path)?, line))?;
        }
        println!("{} {}", if arguments.renew { "renewed" } else { "changed" }, path.display());
    }
    if arguments.renew || stale.is_empty() {
        return Ok(());
    }
    Err("read these proofs against their code, then run `cargo xtask proofs --renew`".into())
}

/// The proofs that do not begin with their line.
fn stale(mut lines: Lines) -> Lines {
    lines.retain(|path, line| {
        fs::read_to_string(path).unwrap_or_default().lines().next() != Some(line.as_str())
    });
    lines
}

/// `proof` with `line` in place of its old digest, or before a proof that has none.
fn renewed(proof: &str, line: &str) -> String {
    let old = proof.split_once('\n').filter(|it| it.0.starts_with(MARK));
    format!("{line}\n{}", old.map_or(proof, |it| it.1))
}

fn first_lines(root: &Path) -> Result<Lines, Box<dyn std::error::Error>> {
    let mut files = Vec::new();
    sources(&root.join("crates"), &mut files)?;
    files.sort();
    let mut hashers = BTreeMap::<PathBuf, blake3::Hasher>::new();
    for file in files {
        let text = fs::read_to_string(&file)?;
        if let Some(proof) = named(&text) {
            let path = file.with_file_name(proof);
            let path = path.canonicalize().unwrap_or(path);
            let code = tokens::code(&text).map_err(|it| format!("{}: {it}", file.display()))?;
            hashers.entry(path).or_default().update(code.as_bytes());
        }
    }
    let line = |it: blake3::Hasher| format!("{MARK}{} -->", &it.finalize().to_hex()[..16]);
    Ok(hashers.into_iter().map(|(path, hasher)| (path, line(hasher))).collect())
}

fn sources(folder: &Path, found: &mut Vec<PathBuf>) -> Outcome {
    for entry in fs::read_dir(folder)? {
        let path = entry?.path();
        if path.is_dir() {
            sources(&path, found)?;
        } else if path.extension().is_some_and(|it| it == "rs") {
            found.push(path);
        }
    }
    Ok(())
}

/// The proof that a source's header names.
fn named(source: &str) -> Option<&str> {
    let mut header = source.lines().take_while(|line| line.starts_with("//!"));
    let (_, after) = header.find_map(|line| line.split_once("Proof: "))?;
    after.split_inclusive(".md").next()
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn every_proof_has_been_read_since_its_code_changed() {
        let lines = first_lines(&crate::root()).unwrap();
        let stale: Vec<_> = stale(lines.clone()).into_keys().collect();
        assert!(stale.is_empty(), "read again, then run `cargo xtask proofs --renew`: {stale:#?}");
        let names = lines.keys().filter_map(|path| path.file_stem()?.to_str());
        let all = "accounting audit rights clients crowd event_briefs exclusions subtraction strata binned_quantile bounding burst cells_per_person clamped_sum clip clipped_sum clipped_vector consistency conversion derived accountant normal \
               parts pools proportion quorum rescaling residual weighted_quorum gaussian tail charge sensitive steps tally release round usual_days within";
        assert_eq!(names.collect::<BTreeSet<_>>(), all.split(' ').collect());
    }

    #[test]
    fn every_proof_says_what_it_must() {
        for path in first_lines(&crate::root()).unwrap().keys() {
            let proof = fs::read_to_string(path).unwrap();
            let parts =
                ["Claim", "The compiler checks", "The caller must ensure", "Argument", "Source"];
            for part in parts {
                assert!(proof.contains(&format!("**{part}.**")), "{}: {part}", path.display());
            }
        }
    }

    #[test]
    fn a_header_names_its_proof_and_renewing_changes_only_the_digest() {
        assert_eq!(named("//! Guarantee. Proof: ../a/b.md.\n//! Source: x"), Some("../a/b.md"));
        assert_eq!(renewed("<!-- code: 1 -->\n# A\n", "new"), "new\n# A\n");
        assert_eq!(renewed("# A\n", "new"), "new\n# A\n");
    }
}
