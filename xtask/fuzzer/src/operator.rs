//! A new data folder and one right delivery, whose files an input replaces for a while.

use std::fs;
use std::path::{Path, PathBuf};

use ingest::{IngestOptions, Purpose};
use jiff::Timestamp;
use planning::policy::Policy;
use vault::clock::Clock;
use vault::instance::Instance;

use crate::Outcome;

const AGREEMENT: &str = include_str!("../agreement.toml");

/// The longest path of an input's file; file systems refuse a name of 256 bytes.
const PATH_BYTES_MAX: usize = 200;

pub(crate) struct Operator {
    /// It holds `data`, `keys` and `raw`.
    pub root: PathBuf,
    pub instance: Instance,
    pub policy: Policy,
}

/// One file of an input.
pub(crate) struct File<'input> {
    /// Below the operator's root.
    pub path: &'input str,
    content: &'input [u8],
}

impl<'input> File<'input> {
    /// From a path and a content; none unless the path is plain, and stays in one of some folders.
    pub fn below(folders: &[&str], path_and_content: &[&'input [u8]]) -> Option<Self> {
        let &[path, content] = path_and_content else { return None };
        let path = str::from_utf8(path).ok().filter(|path| path.len() <= PATH_BYTES_MAX)?;
        let is_plain = |name: &str| {
            !["", ".", ".."].contains(&name)
                && name.chars().all(|sign| sign.is_ascii_alphanumeric() || "_-.=%".contains(sign))
        };
        (folders.iter().any(|folder| path.starts_with(folder)) && path.split('/').all(is_plain))
            .then_some(Self { path, content })
    }
}

/// A morning after the delivery's day, so that it never grows too old to be loaded.
struct NextWeek;

impl Clock for NextWeek {
    fn now(&self) -> Timestamp {
        Timestamp::constant(1_791_532_800, 0)
    }
}

impl Operator {
    pub fn new(root: &Path) -> Outcome<Self> {
        fs::create_dir_all(root)?;
        let instance = Instance::init_with_keys(&root.join("data"), Some(&root.join("keys")))?;
        planning::product::write_templates(&instance.policy_dir())?;
        write(&instance.root.join("agreements/buses.toml"), AGREEMENT.as_bytes())?;
        let delivery = Path::new(env!("CARGO_MANIFEST_DIR")).join("delivery");
        for path in files_below(&delivery)? {
            write(&root.join("raw").join(&path), &fs::read(delivery.join(&path))?)?;
        }
        Ok(Self { root: root.to_owned(), policy: Policy::read(&instance)?, instance })
    }

    /// The paths of all its files below the root.
    pub fn files(&self) -> Outcome<Vec<String>> {
        files_below(&self.root)
    }

    pub fn load(&self, purpose: Purpose) -> error::Result<()> {
        let period = Some("2026-10".parse()?);
        let options = IngestOptions { period, purpose, ..IngestOptions::default() };
        ingest::ingest(&self.instance, &[self.root.join("raw")], &options, &NextWeek, &mut |_| ())?;
        Ok(())
    }

    /// Reads while some files are there, and then puts back what they replaced.
    pub fn with_files(&self, files: &[File<'_>], read: impl FnOnce() -> Outcome) -> Outcome {
        let Some((file, others)) = files.split_first() else { return read() };
        let path = self.root.join(file.path);
        let replaced = fs::read(&path).ok();
        let new_folder = path.ancestors().skip(1).take_while(|folder| !folder.exists()).last();
        // The path is that of a folder, or leads through a file.
        if write(&path, file.content).is_err() {
            return Ok(());
        }
        let outcome = self.with_files(others, read);
        match (replaced, new_folder) {
            (Some(content), _) => fs::write(&path, content)?,
            (None, Some(folder)) => fs::remove_dir_all(folder)?,
            (None, None) => fs::remove_file(&path)?,
        }
        outcome
    }
}

fn write(path: &Path, content: &[u8]) -> std::io::Result<()> {
    path.parent().map_or(Ok(()), fs::create_dir_all)?;
    fs::write(path, content)
}

fn files_below(folder: &Path) -> Outcome<Vec<String>> {
    let (mut files, mut unvisited) = (Vec::new(), vec![folder.to_owned()]);
    while let Some(path) = unvisited.pop() {
        if path.is_dir() {
            for entry in path.read_dir()? {
                unvisited.push(entry?.path());
            }
        } else {
            files.push(path.strip_prefix(folder)?.to_string_lossy().into_owned());
        }
    }
    Ok(files)
}
