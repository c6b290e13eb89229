//! Checks that everything the project's texts refer to exists: sections, pages, links and paths.
//!
//! Code and documents cite the specification by page and section, as "privacy model §4". A § of somebody else's work
//! follows a year or a number, as in "RFC 6962 §2.1". Documents refer to files by links, or by paths from the root.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

/// The pages below `docs/spec`, by the names under which they are cited.
const SPECIFICATION: [(&str, &str); 5] = [
    ("privacy model", "privacy-model.md"),
    ("interfaces", "interfaces.md"),
    ("products", "products.md"),
    ("inputs", "inputs.md"),
    ("governance", "governance.md"),
];

/// How the names of folders begin that hold what others wrote or a run made, or nothing to read.
const PASSED_OVER: [&str; 8] = [
    ".",
    "target",
    "patches",
    "fixtures",
    "corpus",
    "node_modules",
    "quorate-tools-",
    "quorate-demo",
];

/// Every file of the project with one of these endings, and its text.
fn texts(endings: &[&str]) -> BTreeMap<PathBuf, String> {
    let mut folders = vec![crate::root()];
    let mut found = BTreeMap::new();
    while let Some(folder) = folders.pop() {
        for entry in std::fs::read_dir(folder).unwrap() {
            let path = entry.unwrap().path();
            let name = path.file_name().unwrap().to_string_lossy();
            if path.is_dir() {
                if !PASSED_OVER.iter().any(|it| name.starts_with(it)) {
                    folders.push(path);
                }
            } else if path.extension().is_some_and(|it| endings.iter().any(|of| it == *of)) {
                let text = std::fs::read_to_string(&path).unwrap();
                found.insert(path, text);
            }
        }
    }
    assert!(found.len() > 10, "the project is not below {}", crate::root().display());
    found
}

/// The text on one line, without marks of comments.
fn prose(text: &str) -> String {
    let words = |line: &str| line.trim().trim_start_matches(['/', '!', '#', '*']).trim().to_owned();
    text.lines().map(words).collect::<Vec<_>>().join(" ")
}

/// Whose section a § names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Work {
    /// That of a page of the specification.
    Ours(&'static str),
    /// Somebody else's.
    Theirs,
    /// Nothing says whose.
    Unknown,
}

/// The sections that a text cites; a § without a name is of `own` page.
fn cited(prose: &str, own: Work) -> Vec<(Work, &str)> {
    let mut found: Vec<(Work, &str)> = Vec::new();
    let mut end = 0;
    for (at, sign) in prose.match_indices('§') {
        let number = prose[at + sign.len()..].trim_start();
        let is_number = |it: char| it.is_ascii_digit() || it == '.';
        let number = number.split(|it| !is_number(it)).next().unwrap().trim_end_matches('.');
        let before = prose[..at].trim_end_matches([' ', ',']);
        let ends_with = |name: &str| {
            let from = before.len().checked_sub(name.len());
            from.and_then(|it| before.get(it..)).is_some_and(|it| it.eq_ignore_ascii_case(name))
        };
        let ours = SPECIFICATION.iter().find(|it| ends_with(it.0));
        let work = match (ours, found.last()) {
            (Some((_, page)), _) => Work::Ours(page),
            (None, Some((last, _))) if is_list(&prose[end..at]) => *last,
            _ if before.ends_with(|it: char| it.is_ascii_digit()) => Work::Theirs,
            _ => own,
        };
        found.push((work, number));
        end = at + prose[at..].find(number).unwrap() + number.len();
    }
    found
}

/// Whether nothing but remarks in parentheses and signs of a list come between two sections.
fn is_list(between: &str) -> bool {
    let mut parts = between.split('(');
    let first = parts.next().unwrap();
    let behind = parts.map(|it| it.split_once(')').map_or("…", |it| it.1));
    let mut words = std::iter::once(first).chain(behind).flat_map(|it| it.split([' ', ',']));
    words.all(|it| ["", "and", "to"].contains(&it))
}

/// The numbers of the sections of each page of the specification.
fn sections() -> BTreeMap<&'static str, BTreeSet<String>> {
    let folder = crate::root().join("docs/spec");
    let numbers = |page: &str| {
        let text = std::fs::read_to_string(folder.join(page)).unwrap();
        let headings = text.lines().filter_map(|it| it.strip_prefix("## "));
        headings.filter_map(|it| it.split(' ').next()).map(str::to_owned).collect()
    };
    SPECIFICATION.iter().map(|(_, page)| (*page, numbers(page))).collect()
}

#[test]
fn every_section_that_is_cited_exists() {
    let (sections, mut wrong) = (sections(), String::new());
    for (path, text) in texts(&["rs", "md", "py", "toml", "html", "sql", "slt"]) {
        let own = SPECIFICATION.iter().find(|it| path.ends_with(Path::new("docs/spec").join(it.1)));
        let own = own.map_or(Work::Unknown, |it| Work::Ours(it.1));
        if path.ends_with(file!()) {
            continue;
        }
        for (work, number) in cited(&prose(&text), own) {
            let exists = match work {
                Work::Ours(page) => sections[page].contains(number),
                Work::Theirs => true,
                Work::Unknown => false,
            };
            if !exists {
                wrong += &format!("\n{}: §{number} of {work:?}", path.display());
            }
        }
    }
    assert!(wrong.is_empty(), "sections that do not exist, or do not say of what they are:{wrong}");
}

#[test]
fn every_source_is_cited_by_its_section() {
    let mut wrong = String::new();
    for (path, text) in texts(&["rs", "md"]) {
        let header: String = if path.extension().is_some_and(|it| it == "rs") {
            text.lines().take_while(|it| it.starts_with("//!")).collect::<Vec<_>>().join("\n")
        } else {
            text
        };
        let header = prose(&header);
        let Some((_, source)) = header.split_once("Source: ").or(header.split_once("**Source.**"))
        else {
            continue;
        };
        for (name, _) in SPECIFICATION {
            let source = source.to_lowercase();
            let mut others = source.split(name).skip(1);
            if others.any(|it| !it.trim_start_matches([',', ' ']).starts_with('§')) {
                wrong += &format!("\n{}: {name}", path.display());
            }
        }
    }
    assert!(wrong.is_empty(), "sources without a section:{wrong}");
}

#[test]
fn every_page_that_is_named_exists() {
    let pages = texts(&["md"]);
    let pages: BTreeSet<_> = pages.keys().filter_map(|it| it.file_name()?.to_str()).collect();
    let mut wrong = String::new();
    for (path, text) in texts(&["rs", "md", "py", "toml", "html"]) {
        let is_name = |it: char| it.is_ascii_alphanumeric() || "_-./".contains(it);
        let names = text.split(|it| !is_name(it)).map(|it| it.trim_end_matches('.'));
        for name in names.filter_map(|it| it.strip_suffix(".md")?.rsplit('/').next()) {
            // One letter stands for any name.
            if name.len() > 1 && !pages.contains(format!("{name}.md").as_str()) {
                wrong += &format!("\n{}: {name}.md", path.display());
            }
        }
    }
    assert!(wrong.is_empty(), "pages that do not exist:{wrong}");
}

/// Folders at the root: a path in a document that begins with one of them is a file of the project.
const ROOTS: [&str; 8] =
    ["bench", "clients", "crates", "docs", "examples", "fuzz", "patches", "xtask"];

/// What a document refers to: relative paths and paths from the root, and labels that lead nowhere.
fn references(text: &str) -> (Vec<&str>, Vec<&str>, Vec<&str>) {
    let mut is_code = false;
    let lines = text.lines().filter(|line| {
        let fence = line.trim_start().starts_with("```");
        is_code ^= fence;
        !is_code && !fence
    });
    let (mut beside, mut from_root, mut labels) = (Vec::new(), Vec::new(), BTreeSet::new());
    let mut used = Vec::new();
    for line in lines {
        if let Some((label, target)) = line.strip_prefix('[').and_then(|it| it.split_once("]: ")) {
            labels.insert(label);
            beside.push(target);
            continue;
        }
        beside.extend(line.split("](").skip(1).filter_map(|it| it.split(')').next()));
        let spans = line.split('`').skip(1).step_by(2).filter_map(|it| it.split(' ').next());
        from_root
            .extend(spans.filter(|it| it.split_once('/').is_some_and(|it| ROOTS.contains(&it.0))));
        let bracketed = line.split('[').skip(1).filter_map(|it| it.split_once(']'));
        let is_file = |it: &str| [".rs", ".md", ".toml"].iter().any(|end| it.ends_with(end));
        used.extend(bracketed.filter(|it| is_file(it.0) && !it.1.starts_with('(')).map(|it| it.0));
    }
    let is_web = |it: &&str| it.contains("://") || it.starts_with('#');
    beside.retain(|it| !is_web(it));
    used.retain(|it| !labels.contains(it));
    (beside, from_root, used)
}

/// Whether a path exists; of a pattern, as `crates/planning/src/product/<name>.rs`, the folder that it begins with.
fn exists(folder: &Path, path: &str) -> bool {
    let path = path.split(['#', ':']).next().unwrap();
    let known = path.split('/').take_while(|it| !it.contains(['<', '*', '…', '{']));
    folder.join(known.collect::<Vec<_>>().join("/")).exists()
}

#[test]
fn every_file_that_a_document_refers_to_exists() {
    let root = crate::root();
    let everything = texts(&["rs", "md", "toml"]);
    let mut wrong = String::new();
    for (page, text) in texts(&["md"]) {
        if page.ends_with("CHANGELOG.md") {
            continue;
        }
        let (beside, from_root, undefined) = references(&text);
        let beside = beside.into_iter().filter(|it| !exists(page.parent().unwrap(), it));
        let from_root = from_root.into_iter().filter(|it| !exists(&root, it));
        for path in beside.chain(from_root).chain(undefined) {
            let name = Path::new(path).file_name();
            let moved = everything.keys().filter(|it| it.file_name() == name);
            let moved: Vec<_> = moved.filter_map(|it| it.strip_prefix(&root).ok()).collect();
            wrong += &format!("\n{}: {path}; now one of {moved:?}?", page.display());
        }
    }
    assert!(wrong.is_empty(), "files that do not exist:{wrong}");
}

#[test]
fn every_page_is_in_the_index() {
    let folder = crate::root().join("docs");
    let index = std::fs::read_to_string(folder.join("README.md")).unwrap();
    for page in texts(&["md"]).keys().filter_map(|it| it.strip_prefix(&folder).ok()) {
        let link = format!("({})", page.display());
        assert!(
            page == Path::new("README.md") || index.contains(&link),
            "docs/README.md lacks {link}"
        );
    }
}

#[test]
fn every_heading_that_a_link_names_exists() {
    let anchor = |heading: &str| {
        let words = heading.trim_start_matches('#').trim().to_lowercase().replace(' ', "-");
        words.replace(|it: char| !it.is_alphanumeric() && !"-_".contains(it), "")
    };
    let mut wrong = String::new();
    for (page, text) in texts(&["md"]) {
        let links = text.split("](").skip(1).filter_map(|it| it.split(')').next()?.split_once('#'));
        for (file, name) in links.filter(|it| !it.0.contains("://")) {
            let target = if file.is_empty() { page.clone() } else { page.with_file_name(file) };
            let target = std::fs::read_to_string(target).unwrap_or_default();
            if !target.lines().any(|it| it.starts_with('#') && anchor(it) == name) {
                wrong += &format!("\n{}: {file}#{name}", page.display());
            }
        }
    }
    assert!(wrong.is_empty(), "headings that do not exist:{wrong}");
}

#[test]
fn a_section_belongs_to_the_work_that_is_named_before_it() {
    let check = |text: &str, expected: &[(Work, &str)]| {
        assert_eq!(cited(text, Work::Unknown), expected, "{text}");
    };
    let model = Work::Ours("privacy-model.md");
    check(
        "Privacy model §3 (quorum, sums), §4 and §12.",
        &[(model, "3"), (model, "4"), (model, "12")],
    );
    check(
        "(interfaces §1); RFC 6962 §2.1.1 and §2.1.2",
        &[(Work::Ours("interfaces.md"), "1"), (Work::Theirs, "2.1.1"), (Work::Theirs, "2.1.2")],
    );
    check("as §10 has it", &[(Work::Unknown, "10")]);
    check("privacy model §2. Another matter is §3", &[(model, "2"), (Work::Unknown, "3")]);
    let (beside, from_root, undefined) = references(
        "[a](b.md) `crates/x/y.rs` `x/y` [z.rs] [w.rs]\n\n[w.rs]: ../w.rs\n```\n[c](d)\n```",
    );
    assert_eq!(
        (beside, from_root, undefined),
        (vec!["b.md", "../w.rs"], vec!["crates/x/y.rs"], vec!["z.rs"])
    );
}

#[test]
fn the_changelog_has_the_next_version_and_each_released_commit() {
    let read = |page: &str| std::fs::read_to_string(crate::root().join(page)).unwrap();
    let (changelog, promises) = (read("CHANGELOG.md"), read("docs/compatibility.md"));
    let (_, list) = promises.split_once("| commit | data format |\n|---|---|\n").unwrap();
    let rows =
        list.lines().map_while(|row| row.strip_prefix("| ")?.strip_suffix(" |")?.split_once(" | "));
    let released: Vec<_> =
        rows.map(|(commit, format)| format!("{commit} (data format {format})")).collect();
    let headings: Vec<_> = changelog.lines().filter_map(|line| line.strip_prefix("## ")).collect();
    assert!(headings[0].starts_with(env!("CARGO_PKG_VERSION")), "{}", headings[0]);
    assert_eq!(headings[1..], released);
    assert!(read("docs/releasing.md").contains(concat!("--sign v", env!("CARGO_PKG_VERSION"))));
}
