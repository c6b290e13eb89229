//! The workspace's test programs, and how Cargo builds some of them as a part of the one build of all.

use std::error::Error;
use std::path::{Path, PathBuf};

use serde::Deserialize;

use crate::bench::said;
use crate::cargo::cargo;

/// What a test program is made from.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Kind {
    /// The unit tests of a library.
    Library,
    /// The unit tests of a program.
    Program,
    /// A file in `tests/`.
    Integration,
}

/// A test program that can be built.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Target {
    pub kind: Kind,
    /// The folder of its package below the root, such as `crates/server`.
    pub folder: PathBuf,
    pub package: String,
    pub name: String,
}

impl Target {
    /// Its name in a summary, such as `server/protocols`.
    pub fn label(&self) -> String {
        format!("{}/{}", self.folder.file_name().unwrap_or_default().display(), self.name)
    }
}

pub(super) struct Workspace {
    pub targets: Vec<Target>,
    /// The packages without a library, among them `quorate-features`, whose manifest says why they are selected.
    without_library: Vec<String>,
}

#[derive(Deserialize)]
struct Metadata {
    workspace_root: PathBuf,
    packages: Vec<Package>,
}

#[derive(Deserialize)]
struct Package {
    name: String,
    manifest_path: PathBuf,
    targets: Vec<CargoTarget>,
}

#[derive(Deserialize)]
struct CargoTarget {
    name: String,
    kind: Vec<String>,
    test: bool,
}

impl CargoTarget {
    fn kind(&self) -> Option<Kind> {
        self.kind.iter().find_map(|kind| match kind.as_str() {
            "lib" | "rlib" => Some(Kind::Library),
            "bin" => Some(Kind::Program),
            "test" => Some(Kind::Integration),
            _ => None,
        })
    }
}

impl Workspace {
    pub fn read(root: &Path) -> Result<Self, Box<dyn Error>> {
        let printed = cargo(root).args(["metadata", "--no-deps", "--format-version=1"]).output()?;
        let Metadata { workspace_root, packages } = serde_json::from_str(&said(printed)?)?;
        let mut workspace = Self { targets: Vec::new(), without_library: Vec::new() };
        for package in packages {
            let folder = package.manifest_path.strip_prefix(&workspace_root)?.with_file_name("");
            if package.targets.iter().all(|target| target.kind() != Some(Kind::Library)) {
                workspace.without_library.push(package.name.clone());
            }
            for target in package.targets.into_iter().filter(|target| target.test) {
                let Some(kind) = target.kind() else { continue };
                let (folder, package) = (folder.clone(), package.name.clone());
                workspace.targets.push(Target { kind, folder, package, name: target.name });
            }
        }
        Ok(workspace)
    }

    /// The arguments of the cargo commands that build these targets, with the features that the whole workspace has.
    pub fn builds(&self, targets: &[&Target]) -> Vec<Vec<String>> {
        let (mut libraries, mut others) = (Vec::new(), Vec::new());
        for target in targets {
            match target.kind {
                Kind::Library => libraries.push(format!("--package={}", target.package)),
                Kind::Program => others.push(format!("--bin={}", target.name)),
                Kind::Integration => others.push(format!("--test={}", target.name)),
            }
        }
        if !libraries.is_empty() {
            libraries.extend(self.without_library.iter().map(|name| format!("--package={name}")));
        }
        let command = |(scope, selected): (&str, Vec<String>)| {
            // A library that macros use is compiled in another way if a program of the same build uses it too. Only
            // xtask does so with `unicode-ident`, on which nearly everything depends.
            let start = ["test", "--no-run", "--bin=xtask", scope].map(str::to_owned);
            (!selected.is_empty()).then(|| start.into_iter().chain(selected).collect())
        };
        [("--lib", libraries), ("--workspace", others)].into_iter().filter_map(command).collect()
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn the_unit_tests_of_one_library_get_the_features_of_the_whole_workspace() {
        let root = crate::root();
        let features = |selection: &[String]| -> BTreeSet<String> {
            let tree = ["tree", "--locked", "--prefix=none", "--format={p} {f}"];
            let tree = said(cargo(&root).args(tree).args(selection).output().unwrap()).unwrap();
            tree.lines().map(|line| line.trim_end_matches("(*)").trim().to_owned()).collect()
        };
        let packages = Workspace::read(&root).unwrap().without_library;
        let selected =
            features(&packages.iter().map(|name| format!("--package={name}")).collect::<Vec<_>>());
        let lacking = &features(&["--workspace".to_owned()]) - &selected;
        assert!(lacking.is_empty(), "make xtask/features/Cargo.toml ask for {lacking:#?}");
    }
}
