//! Writes proposals among the mappings of a data folder.
//!
//! Guarantee: only a mapping that is still as `init` wrote it, and with which no month was loaded, is replaced.
//! Files that a mapping already matches get no second one, since a load would refuse them.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use error::{Result, io_error};
use vault::Vault;
use vault::instance::Instance;

use super::file_patterns::{claims, first_claimed, name};
use super::{Proposal, with_files};

/// The classes whose mappings find the columns of a file by its header.
const READ_BY_HEADER: [&str; 2] = ["population", "postcodes"];

/// What became of a proposal.
#[derive(Debug, PartialEq, Eq)]
pub enum Adoption {
    /// It is now this file.
    Written(PathBuf),
    /// This mapping already matches its files, and stays.
    Kept(PathBuf),
    /// No class fits its files.
    Unknown,
}

/// A mapping that stays. It may still have open points, so only its class and patterns are read.
struct Existing {
    path: PathBuf,
    class: String,
    patterns: Vec<String>,
}

/// Proposes mappings for files and folders, and writes those that are needed.
///
/// # Errors
/// `I20` when a file is not there, `I24` when it cannot be read; a fault when a mapping cannot be written.
pub fn adopt_mappings(instance: &Instance, paths: &[PathBuf]) -> Result<Vec<(Proposal, Adoption)>> {
    let proposals = with_files(paths, &instance.zone(), instance.country_settings()?.country)?;
    let vault = Vault::open(instance)?;
    let loaded = vault.manifest().periods.values().flat_map(|period| &period.loaded);
    let in_use: BTreeSet<&str> = loaded.map(|file| file.mapping.as_str()).collect();
    let mut replaceable = BTreeSet::new();
    for class in proposals.iter().filter_map(|(proposal, _)| proposal.class) {
        // A deleted mapping hands its name on, since the vault knows loaded files by it.
        let is_deleted = !instance.mapping_dir().join(format!("{class}.toml")).exists();
        if is_deleted || !in_use.contains(class) && instance.has_room_for_mapping(class)? {
            replaceable.insert(class);
        }
    }
    let existing = existing(&instance.mapping_dir(), &replaceable)?;
    let mut adopted = Vec::new();
    for (mut proposal, files) in proposals {
        let matching = existing.iter().find(|mapping| {
            (proposal.class.is_some() || READ_BY_HEADER.contains(&mapping.class.as_str()))
                && files.iter().all(|file| claims(&mapping.patterns, file))
        });
        let adoption = match (matching, proposal.class) {
            (Some(mapping), _) => Adoption::Kept(mapping.path.clone()),
            (None, None) => Adoption::Unknown,
            (None, Some(class)) => {
                if let Some(question) = overlap(&existing, &files) {
                    proposal.ask(question);
                }
                Adoption::Written(if replaceable.remove(class) {
                    instance.put_mapping(class, &proposal.text)?
                } else {
                    instance.add_mapping(class, &proposal.text)?
                })
            }
        };
        adopted.push((proposal, adoption));
    }
    Ok(adopted)
}

/// The question to ask if another mapping matches some of the files.
fn overlap(existing: &[Existing], files: &[PathBuf]) -> Option<String> {
    existing.iter().find_map(|mapping| {
        let file = name(first_claimed(&mapping.patterns, files)?);
        let other = name(&mapping.path);
        Some(format!("which mapping reads {file}: {other} matches it too; narrow `files` in one"))
    })
}

/// The mappings of a folder, without those that have a name in `replaceable`.
fn existing(folder: &Path, replaceable: &BTreeSet<&str>) -> Result<Vec<Existing>> {
    let listed = fs::read_dir(folder).map_err(|cause| io_error("list", folder, &cause))?;
    let paths: BTreeSet<PathBuf> = listed.flatten().map(|entry| entry.path()).collect();
    let read = |path: PathBuf| {
        if replaceable.contains(name(&path).strip_suffix(".toml")?) {
            return None;
        }
        let keys: toml::Table = fs::read_to_string(&path).ok()?.parse().ok()?;
        let patterns = keys.get("files")?.clone().try_into().ok()?;
        Some(Existing { class: keys.get("class")?.as_str()?.to_owned(), patterns, path })
    };
    Ok(paths.into_iter().filter_map(read).collect())
}
