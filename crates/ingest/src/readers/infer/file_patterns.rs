//! The patterns of a proposal: they match its files at any depth, those of later days and further probes, and no others.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use crate::mapping::Pattern;
use crate::store::name_dates::dates;

/// The words by which the names of a whole list and of its changes differ.
const EXTENTS: [&str; 6] = ["full", "delta", "incr", "incremental", "changes", "snapshot"];

/// With fewer letters, a pattern with stars matches other files too: `p*.csv` matches `population.csv`.
const LETTERS_LEAST: usize = 3;

/// The widest patterns for `paths` that match none of `others`, or else the widest.
pub fn choose(paths: &[PathBuf], others: &[PathBuf]) -> Vec<String> {
    let names = |pattern: fn(&Path) -> String| -> BTreeSet<String> {
        paths.iter().map(|path| pattern(path)).collect()
    };
    let below = |start: &str, names: &BTreeSet<String>| -> Vec<String> {
        names.iter().map(|name| format!("{start}/{name}")).collect()
    };
    let broad_names = names(broad);
    let folder = separate_folder(paths, others).map(|folder| format!("**/{folder}/**"));
    let mut widest = below("**", &broad_names);
    if let (Some(folder), Some(ending)) = (&folder, common_ending(&broad_names)) {
        widest.push(format!("{folder}/*_{ending}"));
    }
    let in_folder = folder.map(|folder| below(&folder, &broad_names));
    let mut choices = [widest.clone(), below("**", &names(narrow))].into_iter().chain(in_folder);
    choices.find(|patterns| first_claimed(patterns, others).is_none()).unwrap_or(widest)
}

/// The first of `paths` that one of the patterns matches.
pub fn first_claimed<'path>(patterns: &[String], paths: &'path [PathBuf]) -> Option<&'path Path> {
    paths.iter().map(PathBuf::as_path).find(|path| claims(patterns, path))
}

/// Whether one of the patterns matches a file, wherever its source folder begins.
pub fn claims(patterns: &[String], path: &Path) -> bool {
    let mut parts = folders(path);
    parts.push(name(path));
    let whole = parts.join("/");
    parts.retain(|part| !part.contains('='));
    let unpartitioned = parts.join("/");
    let mut patterns = patterns.iter().map(|text| Pattern::new(text));
    patterns.any(|pattern| pattern.claims_end_of(&whole) || pattern.claims_end_of(&unpartitioned))
}

/// The last part of a path.
pub fn name(path: &Path) -> String {
    path.file_name().unwrap_or_default().to_string_lossy().into_owned()
}

/// The folders above a file, the outermost first.
pub fn folders(path: &Path) -> Vec<String> {
    let whole = std::path::absolute(path).unwrap_or_else(|_| path.to_owned());
    let above = whole.ancestors().skip(1).map(name);
    let mut folders: Vec<String> = above.filter(|folder| !folder.is_empty()).collect();
    folders.reverse();
    folders
}

/// The name of a file with a star for each number of three digits or more.
pub fn narrow(path: &Path) -> String {
    pattern(path, &starred(&name(path), 3))
}

/// The name of a file with a star for each number, such as that of a probe, and for `full` or `delta`.
pub fn broad(path: &Path) -> String {
    let marks = ['_', '-', '.'];
    let name = starred(&name(path), 1);
    let words = name.split_inclusive(marks).map(|piece| {
        let word = piece.trim_end_matches(marks);
        let is_extent = EXTENTS.iter().any(|extent| extent.eq_ignore_ascii_case(word));
        if is_extent { piece.replacen(word, "*", 1) } else { piece.to_owned() }
    });
    pattern(path, &words.collect::<String>())
}

/// A name with stars, unless too little is left of it. The parts of a table are known by its folder.
fn pattern(path: &Path, with_stars: &str) -> String {
    let name = name(path);
    if let Some((_, extensions)) = name.split_once('.').filter(|_| name.starts_with("part-")) {
        let table = folders(path).into_iter().rfind(|folder| is_lasting(folder));
        let start = table.map_or_default(|table| format!("{table}/**/"));
        return format!("{start}part-*.{extensions}");
    }
    let stem = with_stars.chars().take_while(|character| *character != '.');
    if stem.filter(|character| character.is_alphabetic()).count() >= LETTERS_LEAST {
        return with_stars.to_owned();
    }
    // The century stays, since `????????.csv` matches `holidays.csv`.
    let (century, rest) = name.strip_prefix("20").map_or(("", name.as_str()), |rest| ("20", rest));
    format!("{century}{}", rest.replace(|character: char| character.is_ascii_digit(), "?"))
}

/// A name with a star for each number of at least so many characters; a date with hyphens is one number.
fn starred(name: &str, least: usize) -> String {
    let (mut pattern, mut digits) = (String::new(), String::new());
    for character in name.chars().chain(['\0']) {
        if character.is_ascii_digit() || (!digits.is_empty() && character == '-') {
            digits.push(character);
            continue;
        }
        if digits.len() >= least {
            pattern.push('*');
        } else {
            pattern += &digits;
        }
        digits.clear();
        pattern.extend((character != '\0').then_some(character));
    }
    pattern
}

/// Whether later deliveries will have a folder too: it is no date and no partition.
fn is_lasting(folder: &str) -> bool {
    folder.contains(char::is_alphabetic) && !folder.contains('=') && dates(folder).is_empty()
}

/// The outermost folder that has all of `paths` and none of `others`. Without others it might be the delivery itself.
fn separate_folder(paths: &[PathBuf], others: &[PathBuf]) -> Option<String> {
    let taken: BTreeSet<String> = others.iter().flat_map(|path| folders(path)).collect();
    let first = paths.first().filter(|_| !others.is_empty())?;
    folders(first).into_iter().find(|folder| {
        is_lasting(folder)
            && !taken.contains(folder)
            && paths.iter().all(|path| folders(path).contains(folder))
    })
}

/// What follows the first word in each of several names, if that word is all that differs.
fn common_ending(names: &BTreeSet<String>) -> Option<&str> {
    let mut endings = names.iter().map(|name| name.split_once('_').map(|(_, ending)| ending));
    let first = endings.next()??;
    (names.len() > 1 && endings.all(|ending| ending == Some(first))).then_some(first)
}
