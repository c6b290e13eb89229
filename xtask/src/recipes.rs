//! `cargo xtask recipes`: follows recipes of docs/recipes.md, to show that their lists of files are complete.
//!
//! Each file in `xtask/recipes` is a worked example of one recipe. A quick test checks that it applies and that it changes
//! exactly the files that the recipe lists. This task applies the examples to a copy of the source, and compiles the record
//! of released Rust items with them. Then it builds the program, and runs what they add.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Stdio;

use serde::Deserialize;

use crate::Outcome;
use crate::cargo::{cargo, plain, succeeds};
use crate::compatibility::compile_record;
use crate::mutants::copy_source;

/// A worked example.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Example {
    /// The heading of its recipe.
    recipe: String,
    /// A shell script that runs in the changed copy, and fails unless the addition works; `$quorate` is its program.
    check: String,
    edit: Vec<Edit>,
}

/// An addition to one file.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Edit {
    file: String,
    /// The text to replace, which must occur once. Without it, `to` is appended to the file, which may be new.
    from: Option<String>,
    to: String,
}

#[expect(clippy::print_stdout, reason = "a task tells what it does")]
pub(crate) fn run(root: &Path) -> Outcome {
    let (examples, copy) = (examples(root)?, tempfile::tempdir()?);
    copy_source(root, copy.path())?;
    // In a shared build folder, cargo would take the changed crates for those of the clone.
    let target = std::env::var_os("CARGO_TARGET_DIR").unwrap_or_else(|| "target".into());
    let target = root.join(target).join("recipes");
    for example in &examples {
        example.apply(copy.path())?;
    }
    // Examples only add, so none can hide what another breaks.
    compile_record(copy.path(), Some(&target))
        .map_err(|cause| format!("a recipe breaks a released item: {cause}"))?;
    println!("compatible: {} recipes", examples.len());
    // With a test and with xtask, as in the checks: other targets would build the libraries again.
    let build = ["build", "--locked", "--workspace", "--bins", "--test", "loading"];
    succeeds(cargo(copy.path()).args(build).env("CARGO_TARGET_DIR", &target))?;
    for Example { recipe, check, .. } in &examples {
        let mut shell = plain("bash");
        shell.args(["-euo", "pipefail", "-c", check]).current_dir(copy.path());
        shell.env("CARGO_TARGET_DIR", &target).env("XDG_STATE_HOME", copy.path().join("state"));
        shell.env("quorate", target.join("debug/quorate"));
        if !shell.stdin(Stdio::null()).stdout(std::io::stderr()).status()?.success() {
            return Err(format!("the example of the recipe \"{recipe}\" does not work").into());
        }
        println!("works: {recipe}");
    }
    Ok(())
}

fn examples(root: &Path) -> Result<Vec<Example>, Box<dyn std::error::Error>> {
    let files = fs::read_dir(root.join("xtask/recipes"))?.map(|it| it.map(|it| it.path()));
    let mut files: Vec<PathBuf> = files.collect::<Result<_, _>>()?;
    files.sort();
    files.iter().map(|it| Ok(toml::from_str(&fs::read_to_string(it)?)?)).collect()
}

impl Example {
    fn apply(&self, folder: &Path) -> Outcome {
        for Edit { file, from, to } in &self.edit {
            let path = folder.join(file);
            let text = if path.exists() { fs::read_to_string(&path)? } else { String::new() };
            let text = match from {
                None => text + to,
                Some(from) if text.matches(from).count() == 1 => text.replace(from, to),
                Some(from) => {
                    let what = format!("{file} does not contain {from:?} exactly once");
                    return Err(format!("xtask/recipes, \"{}\": {what}", self.recipe).into());
                }
            };
            fs::write(path, text)?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    fn page(name: &str) -> String {
        fs::read_to_string(crate::root().join(name)).unwrap()
    }

    /// The files in the first column of a recipe's table.
    fn listed(recipe: &str) -> BTreeSet<String> {
        let page = page("docs/recipes.md");
        let section = page.split("\n## ").find(|it| it.lines().next() == Some(recipe));
        let rows = section.expect(recipe).lines().filter_map(|it| it.split('|').nth(1));
        rows.flat_map(|it| it.split('`').skip(1).step_by(2)).map(str::to_owned).collect()
    }

    /// Whether `file` is new and fits a pattern such as `folder/<name>.rs`.
    fn is_new_file_of(pattern: &str, file: &str) -> bool {
        let Some((start, rest)) = pattern.split_once('<') else { return false };
        let fits = file.starts_with(start) && file.ends_with(rest.split_once('>').unwrap().1);
        fits && !crate::root().join(file).exists()
    }

    #[test]
    fn each_example_changes_exactly_the_files_of_its_recipe() {
        let examples = examples(&crate::root()).unwrap();
        assert!(examples.len() >= 6);
        for example in examples {
            let listed = listed(&example.recipe);
            let as_listed = |edit: &Edit| {
                let pattern = listed.iter().find(|it| is_new_file_of(it, &edit.file));
                pattern.unwrap_or(&edit.file).clone()
            };
            let changed: BTreeSet<String> = example.edit.iter().map(as_listed).collect();
            assert_eq!(changed, listed, "{}", example.recipe);
            let most = match example.recipe.as_str() {
                "A band" | "A level of places" | "An attribute of a person" => 2,
                "A product" => 3,
                _ => 5,
            };
            let sources = changed.iter().filter(|it| it.contains("/src/"));
            assert!(sources.count() <= most, "{}", example.recipe);
        }
    }

    #[test]
    fn all_examples_apply_to_one_copy() {
        let (root, copy) = (crate::root(), tempfile::tempdir().unwrap());
        let examples = examples(&root).unwrap();
        for edit in examples.iter().flat_map(|it| &it.edit) {
            let (from, to) = (root.join(&edit.file), copy.path().join(&edit.file));
            fs::create_dir_all(to.parent().unwrap()).unwrap();
            if from.exists() {
                fs::copy(from, to).unwrap();
            }
        }
        for example in &examples {
            example.apply(copy.path()).unwrap();
        }
    }

    #[test]
    fn every_test_that_a_command_names_is_in_the_package_that_it_names() {
        for name in ["docs/recipes.md", "CONTRIBUTING.md"] {
            let text = page(name);
            let scopes =
                text.split("test --in ").skip(1).filter_map(|rest| rest.split([' ', '`']).next());
            let scopes: Vec<&str> = scopes.flat_map(|list| list.split(',')).collect();
            assert!(!scopes.is_empty(), "{name}");
            for scope in scopes.into_iter().filter(|scope| *scope != "xtask") {
                let path = crate::root().join("crates").join(scope.replace('/', "/tests/"));
                assert!(path.exists() || path.with_extension("rs").exists(), "{name}: `{scope}`");
            }
        }
    }
}
