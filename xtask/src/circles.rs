//! No source files import each other in a circle, or against the order of their crate's stages.
//!
//! A module and its own submodules are one family, and a re-export stands for the file that defines its item.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use proc_macro2::{Delimiter, Spacing, TokenStream, TokenTree};

type Module = Vec<String>;

/// The paths that a file names, and whether it only offers each to others.
type Paths = Vec<(Vec<String>, bool)>;

fn paths(tokens: TokenStream, prefix: &[String], mut offered: bool, found: &mut Paths) {
    let (mut path, mut last, mut goes_on) = (prefix.to_vec(), String::new(), !prefix.is_empty());
    for token in tokens.into_iter().chain("end".parse::<TokenStream>().unwrap()) {
        let word = if let TokenTree::Group(_) = token { String::new() } else { token.to_string() };
        offered |= last == "pub" && word == "use";
        match token {
            TokenTree::Punct(it)
                if word == ":" && (it.spacing() == Spacing::Joint || last == ":") =>
            {
                goes_on = true;
            }
            TokenTree::Group(it) if goes_on && it.delimiter() == Delimiter::Brace => {
                paths(it.stream(), &std::mem::take(&mut path), offered, found);
            }
            TokenTree::Ident(_) if goes_on => {
                path.push(word.clone());
                goes_on = false;
            }
            other => {
                found.push((std::mem::replace(&mut path, prefix.to_vec()), offered));
                goes_on = !prefix.is_empty();
                match other {
                    TokenTree::Group(it) => paths(it.stream(), &[], false, found),
                    TokenTree::Ident(_) => path = vec![word.clone()],
                    _ => offered &= word != ";",
                }
            }
        }
        if !word.is_empty() {
            last = word;
        }
    }
}

fn read(folder: &Path, above: &[String], files: &mut BTreeMap<Module, Paths>) {
    for path in std::fs::read_dir(folder).unwrap().map(|it| it.unwrap().path()) {
        let name = path.file_stem().unwrap().to_string_lossy().into_owned();
        let is_root = above.is_empty() && ["lib", "main"].contains(&name.as_str());
        let module =
            if is_root { Vec::new() } else { [above, std::slice::from_ref(&name)].concat() };
        if name.contains("tests") {
            continue;
        }
        if path.is_dir() {
            read(&path, &module, files);
        } else if path.extension().is_some_and(|it| it == "rs") {
            let text = std::fs::read_to_string(&path).unwrap();
            let shipped = text.split("#[cfg(test)]\nmod tests {").next().unwrap();
            paths(shipped.parse().unwrap(), &[], false, files.entry(module).or_default());
        }
    }
}

/// The file that defines what a path names, if it is of the same crate.
fn home(files: &BTreeMap<Module, Paths>, from: &Module, path: &[String]) -> Option<Module> {
    let (mut module, mut rest) = (from.clone(), path);
    while let [first, others @ ..] = rest {
        let child = [&module[..], std::slice::from_ref(first)].concat();
        match first.as_str() {
            "crate" => module.clear(),
            "super" => drop(module.pop()),
            "self" => {}
            _ if files.contains_key(&child) && path.len() > 1 => module = child,
            _ if rest.len() == path.len() => return None,
            _ => {
                let offer =
                    files.get(&module)?.iter().find(|it| it.1 && it.0.last() == Some(first));
                let offer = offer.filter(|it| module != *from || it.0 != path);
                let Some((offered, _)) = offer else { return Some(module) };
                // What is offered may be a module, in which the rest of the path goes on.
                return home(files, &module, &[offered, others].concat());
            }
        }
        rest = others;
    }
    Some(module)
}

/// The files that lead back to themselves.
fn circled(files: &BTreeMap<Module, Paths>) -> Vec<String> {
    let imports = |from: &Module| -> BTreeSet<Module> {
        let named = files[from].iter().filter(|it| !it.1).filter_map(|it| home(files, from, &it.0));
        named.filter(|it| !it.starts_with(from) && !from.starts_with(it)).collect()
    };
    let mut left: BTreeMap<&Module, _> = files.keys().map(|it| (it, imports(it))).collect();
    // What imports nothing that is left, or is imported by nothing, is in no circle.
    while let Some(free) = left.keys().copied().find(|own| {
        !left[own].iter().any(|it| left.contains_key(it))
            || !left.values().any(|it| it.contains(*own))
    }) {
        left.remove(free);
    }
    left.keys().map(|it| it.join("/")).collect()
}

#[test]
fn a_circle_is_found_through_groups_and_reexports() {
    let circle = |second: &str| {
        let sources =
            [("", "pub use one::One;"), ("one", "use crate::{two::Two, x};"), ("two", second)];
        let files = sources.map(|(name, text)| {
            let mut found = Paths::new();
            paths(text.parse().unwrap(), &[], false, &mut found);
            (name.split_terminator('/').map(str::to_owned).collect(), found)
        });
        circled(&files.into())
    };
    assert_eq!(circle("fn two(one: super::One) {}"), ["one", "two"]);
    assert!(circle("use std::fs;").is_empty());
}

#[test]
fn no_files_import_each_other_in_a_circle() {
    let mut wrong = BTreeMap::new();
    for folder in std::fs::read_dir(crate::root().join("crates")).unwrap() {
        let (source, mut files) = (folder.unwrap().path().join("src"), BTreeMap::new());
        read(&source, &[], &mut files);
        wrong.extend(Some((source, circled(&files))).filter(|it| !it.1.is_empty()));
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

/// The imports that lead from a stage to a later one.
fn against_order(files: &BTreeMap<Module, Paths>, stages: &[&str]) -> BTreeSet<String> {
    let rank = |module: &Module| {
        stages.iter().position(|stage| module.first().is_some_and(|top| top == stage))
    };
    let mut wrong = BTreeSet::new();
    for (from, paths) in files.iter().filter(|(from, _)| rank(from).is_some()) {
        // `crate` alone is a visibility.
        for (path, _) in paths.iter().filter(|(path, _)| path.len() > 1) {
            let Some(to) = home(files, from, path) else { continue };
            // The root offers the last stage's items, so a path through it leads forward too.
            if to.is_empty() || rank(&to) > rank(from) {
                wrong.insert(format!("{} imports {}", from.join("/"), path.join("::")));
            }
        }
    }
    wrong
}

#[test]
fn an_import_of_a_later_stage_is_found() {
    let sources = [("", ""), ("read", "use crate::seal::Day;"), ("seal", "use crate::read::Row;")];
    let files = sources.map(|(name, text)| {
        let mut found = Paths::new();
        paths(text.parse().unwrap(), &[], false, &mut found);
        (name.split_terminator('/').map(str::to_owned).collect(), found)
    });
    let wrong = against_order(&files.into(), &["read", "seal"]);
    assert_eq!(wrong, ["read imports crate::seal::Day".to_owned()].into());
}

#[test]
fn stages_import_in_the_order_of_the_architecture() {
    let architecture = std::fs::read_to_string(crate::root().join("ARCHITECTURE.md")).unwrap();
    for (name, heading) in [("ingest", "### A record"), ("query", "### A statement")] {
        let section = architecture.split(heading).nth(1).unwrap().split("\n#").next().unwrap();
        let stages: Vec<&str> =
            section.lines().filter_map(|row| row.strip_prefix("| `")?.split('`').next()).collect();
        let mut files = BTreeMap::new();
        read(&crate::root().join("crates").join(name).join("src"), &[], &mut files);
        let folders: BTreeSet<&str> =
            files.keys().filter_map(|module| Some(module.first()?.as_str())).collect();
        assert_eq!(folders, stages.iter().copied().chain(["interface"]).collect(), "{name}");
        // `query` names the crate of errors through its root.
        for paths in files.values_mut() {
            paths.retain(|(path, _)| path.get(1).is_none_or(|second| second != "error"));
        }
        assert_eq!(against_order(&files, &stages), BTreeSet::new(), "{name}");
    }
}
