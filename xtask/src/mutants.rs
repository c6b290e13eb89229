//! `cargo xtask mutants`: switches each protection off in turn; a test of `cargo xtask check` must then fail.
//!
//! (1) Copy the source, with every mutant behind a switch, and build it once. (2) For each mutant, switch it on and run
//! its tests until one fails. (3) That test must pass in the same build with the switch off, or it shows nothing.
//! A mutant that no test catches is a failure. The shipped source has no switch.

mod copy;
mod switch;

use std::collections::BTreeSet;
use std::error::Error;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use serde::Deserialize;

use self::copy::{Mutated, Verdict};
use crate::Outcome;

/// What to run.
#[derive(clap::Args)]
pub(crate) struct Arguments {
    /// Mutants by name; all when absent.
    names: Vec<String>,
    /// Print the names and what each breaks.
    #[arg(long)]
    list: bool,
}

#[derive(Deserialize)]
struct List {
    mutant: Vec<Mutant>,
}

/// One mistake.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Mutant {
    name: String,
    breaks: String,
    /// The folder of the package whose tests must catch it.
    package: String,
    file: PathBuf,
    from: String,
    to: String,
    /// The tests to run, by a part of their name; all of the package when absent.
    #[serde(default)]
    tests: String,
    /// The attacks of the laboratory that must each catch it alone; when absent, its test plays all together.
    #[serde(default)]
    attacks: Vec<String>,
}

#[expect(clippy::print_stdout, reason = "a task tells what it does")]
pub(crate) fn run(arguments: &Arguments, root: &Path) -> Outcome {
    let (all, names) = (list(root)?, &arguments.names);
    if let Some(unknown) = names.iter().find(|it| all.iter().all(|own| own.name != **it)) {
        return Err(format!("no mutant is called `{unknown}`; --list prints their names").into());
    }
    let chosen: Vec<&Mutant> =
        all.iter().filter(|it| names.is_empty() || names.contains(&it.name)).collect();
    if arguments.list {
        for it in chosen {
            println!("{:<32} {:<8} {}", it.name, it.package, it.breaks);
        }
        return Ok(());
    }
    let copy = Mutated::build(root, &all)?;
    let (mut green, mut missed) = (BTreeSet::new(), 0);
    for mutant in &chosen {
        match killer(&copy, mutant, &mut green) {
            Ok(test) => println!("caught  {:<32} by {test}", mutant.name),
            Err(why) => {
                missed += 1;
                println!("MISSED  {:<32} {why}", mutant.name);
            }
        }
    }
    println!("{} caught, {missed} missed", chosen.len() - missed);
    if missed == 0 { Ok(()) } else { Err("a mistake that no test catches".into()) }
}

/// The names of the mutants in some files.
pub(crate) fn in_files(root: &Path, files: &[PathBuf]) -> Result<Vec<String>, Box<dyn Error>> {
    let mutants = list(root)?.into_iter().filter(|mutant| files.contains(&mutant.file));
    Ok(mutants.map(|mutant| mutant.name).collect())
}

/// The test that fails with a mutant and passes without; `green` has the tests that were seen to pass.
fn killer(
    copy: &Mutated,
    mutant: &Mutant,
    green: &mut BTreeSet<(String, String)>,
) -> Result<String, Box<dyn Error>> {
    let package = &mutant.package;
    let failed = |attack: Option<&str>| -> Result<String, Box<dyn Error>> {
        match copy.test((package, &mutant.tests), (&mutant.name, attack))? {
            Verdict::Failed(test) => Ok(test),
            Verdict::Passed(tests) => {
                let own = attack.map_or_else(|| format!("{tests} tests"), str::to_owned);
                Err(format!("it survived {own}").into())
            }
        }
    };
    let mut attacks = mutant.attacks.iter().map(String::as_str);
    let test = failed(attacks.next())?;
    attacks.try_for_each(|it| failed(Some(it)).map(drop))?;
    let key = (package.clone(), test.clone());
    if !green.contains(&key)
        && !matches!(copy.test((package, &test), ("", None))?, Verdict::Passed(1..))
    {
        return Err(format!("{test} fails without it too").into());
    }
    green.insert(key);
    Ok(test)
}

fn list(root: &Path) -> Result<Vec<Mutant>, Box<dyn Error>> {
    Ok(toml::from_str::<List>(&fs::read_to_string(root.join("xtask/src/mutants.toml"))?)?.mutant)
}

/// The names of the files that git tracks.
fn tracked(root: &Path) -> Result<Vec<String>, Box<dyn Error>> {
    let listed = Command::new("git").args(["ls-files", "-z"]).current_dir(root).output()?;
    let names = String::from_utf8(listed.stdout)?;
    Ok(names.split('\0').filter(|it| root.join(it).is_file()).map(str::to_owned).collect())
}

/// Copies the files that git tracks.
pub(crate) fn copy_source(root: &Path, copy: &Path) -> Outcome {
    for name in tracked(root)? {
        let to = copy.join(&name);
        fs::create_dir_all(to.parent().ok_or("a file without a folder")?)?;
        let from = root.join(&name);
        fs::copy(&from, &to)?;
        // Cargo would take new patches for changed, and build DataFusion again.
        if name.starts_with("patches/") {
            fs::File::open(to)?.set_modified(fs::metadata(from)?.modified()?)?;
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_mutant_still_has_its_place() {
        let all = list(&crate::root()).unwrap();
        let problem = |mutant: &Mutant| {
            let text = fs::read_to_string(crate::root().join(&mutant.file)).unwrap();
            switch::with_switches(&text, &[mutant]).err()
        };
        assert_eq!(all.iter().filter_map(problem).collect::<Vec<_>>(), [""; 0]);
        let names: BTreeSet<_> = all.iter().map(|it| &it.name).collect();
        assert_eq!(names.len(), all.len(), "each has a name of its own");
    }

    /// A test that is moved or renamed would otherwise leave its mutant without tests until the slow check.
    #[test]
    fn every_mutant_still_has_its_tests() {
        let root = crate::root();
        let files = tracked(&root).unwrap();
        let sources = files.iter().filter_map(|file| file.strip_suffix(".rs"));
        let tests: Vec<String> = sources.flat_map(|module| test_names(&root, module)).collect();
        for mutant in list(&root).unwrap() {
            let package = format!("crates::{}::", mutant.package);
            let mut of_package = tests.iter().filter_map(|test| test.strip_prefix(&package));
            assert!(of_package.any(|test| test.contains(&mutant.tests)), "{}", mutant.name);
        }
    }

    /// The paths that the tests of a file have, in its module or in a module `tests` inside it.
    fn test_names(root: &Path, module: &str) -> Vec<String> {
        let source = fs::read_to_string(root.join(format!("{module}.rs"))).unwrap();
        let module = module.replace('/', "::");
        let after_attributes = source.split("#[test]").skip(1);
        let functions =
            after_attributes.filter_map(|rest| rest.split_once("fn ")?.1.split('(').next());
        functions
            .flat_map(|name| [format!("{module}::{name}"), format!("{module}::tests::{name}")])
            .collect()
    }
}
