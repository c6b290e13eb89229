//! `cargo xtask book`: renders the manual as a site with search, and follows every link of the result. It needs mdBook.
//!
//! The index `docs/README.md` gives the parts and the order of their pages. Whatever these pages link to comes along under
//! its path in the repository, so a link works both there and on the site.

use std::collections::{BTreeMap, BTreeSet};
use std::error::Error;
use std::fmt::Write;
use std::fs;
use std::path::{Component, Path, PathBuf};
use std::process::Command;

use crate::Outcome;
use crate::bench::said;
use crate::cargo::target_folder;

const INDEX: &str = "docs/README.md";

/// The part of the pages that the index does not list.
const OTHERS: &str = "Rules and proofs beside the code";

/// The default preprocessors would rename each README, and so break the links to it.
const SETTINGS: &str = r#"[book]
title = "Quorate"

[build]
build-dir = "site"
create-missing = false
use-default-preprocessors = false

[output.html]
no-section-label = true
print.enable = false
smart-punctuation = false
"#;

#[expect(clippy::print_stdout, reason = "a task tells what it does")]
pub(crate) fn run(root: &Path) -> Outcome {
    let site = render(root, &target_folder(root).join("book"))?;
    println!("open {}", site.join("index.html").display());
    Ok(())
}

/// Replaces `folder` by the book's sources and its site; returns the folder of the site.
fn render(root: &Path, folder: &Path) -> Result<PathBuf, Box<dyn Error>> {
    if folder.exists() {
        fs::remove_dir_all(folder)?;
    }
    let files = linked_files(root)?;
    for file in &files {
        let copy = folder.join("src").join(file);
        fs::create_dir_all(copy.with_file_name(""))?;
        fs::copy(root.join(file), copy)?;
    }
    fs::write(folder.join("src/SUMMARY").with_extension("md"), summary(root, &files)?)?;
    fs::write(folder.join("book.toml"), SETTINGS)?;
    let built = Command::new("mdbook").arg("build").arg(folder).output();
    said(built.map_err(|cause| {
        format!("mdBook does not start ({cause}); run `cargo install mdbook`")
    })?)?;

    let site = folder.join("site");
    let pages = files.iter().filter(|file| is_page(file)).map(|page| page.with_extension("html"));
    let broken = broken_links(&site, &pages.collect::<Vec<_>>())?;
    if !broken.is_empty() {
        return Err(format!("links that lead nowhere:\n{}", broken.join("\n")).into());
    }
    Ok(site)
}

fn is_page(file: &Path) -> bool {
    file.extension().is_some_and(|ending| ending == "md")
}

/// The index and every file that can be reached from it, by their paths from the root.
pub(crate) fn linked_files(root: &Path) -> Result<BTreeSet<PathBuf>, Box<dyn Error>> {
    let mut found = BTreeSet::new();
    let mut waiting = vec![PathBuf::from(INDEX), PathBuf::from("README.md")];
    while let Some(file) = waiting.pop() {
        if root.join(&file).is_file() && found.insert(file.clone()) && is_page(&file) {
            let text = fs::read_to_string(root.join(&file))?;
            waiting.extend(targets(&text).map(|target| resolve(&file, target).0));
        }
    }
    Ok(found)
}

/// The local targets of a page's links and pictures.
fn targets(markdown: &str) -> impl Iterator<Item = &str> {
    let definitions =
        markdown.lines().filter_map(|line| Some(line.strip_prefix('[')?.split_once("]: ")?.1));
    let all =
        enclosed(markdown, "](", ')').chain(enclosed(markdown, " src=\"", '"')).chain(definitions);
    all.filter(|target| !target.contains(':'))
}

/// What stands between each `start` and the next `end`.
fn enclosed<'text>(
    text: &'text str,
    start: &'text str,
    end: char,
) -> impl Iterator<Item = &'text str> {
    text.split(start).skip(1).filter_map(move |rest| rest.split(end).next())
}

/// The file and the anchor that a link on a page names: `../a.md#b` on `docs/c.md` gives `a.md` and `b`.
fn resolve<'link>(page: &Path, link: &'link str) -> (PathBuf, &'link str) {
    let (relative, anchor) = link.split_once('#').unwrap_or((link, ""));
    let mut file = page.to_owned();
    if !relative.is_empty() {
        file.pop();
    }
    for component in Path::new(relative).components() {
        match component {
            Component::ParentDir => drop(file.pop()),
            Component::Normal(name) => file.push(name),
            _ => {}
        }
    }
    (file, anchor)
}

/// The table of contents. The text before the first heading of the index only recommends pages, so it places none.
fn summary(root: &Path, files: &BTreeSet<PathBuf>) -> Result<String, Box<dyn Error>> {
    let mut text = format!("[Quorate](README.md)\n[The manual]({INDEX})\n");
    let mut placed = BTreeSet::from([PathBuf::from("README.md"), PathBuf::from(INDEX)]);
    let index = fs::read_to_string(root.join(INDEX))?;
    let mut parts: Vec<(&str, Vec<PathBuf>)> = Vec::new();
    for (heading, body) in index.split("\n## ").skip(1).filter_map(|part| part.split_once('\n')) {
        let links = enclosed(body, "](", ')');
        parts.push((heading, links.map(|link| resolve(Path::new(INDEX), link).0).collect()));
    }
    parts.push((OTHERS, files.iter().cloned().collect()));
    for (heading, pages) in parts {
        writeln!(text, "\n# {heading}\n")?;
        for page in pages.into_iter().filter(|page| is_page(page) && placed.insert(page.clone())) {
            let content = fs::read_to_string(root.join(&page))?;
            let title = content.lines().find_map(|line| line.strip_prefix("# "));
            writeln!(text, "- [{}]({})", title.unwrap_or("Notes"), page.display())?;
        }
    }
    Ok(text)
}

/// The links and pictures in the text of these pages whose file or anchor the site lacks.
fn broken_links(site: &Path, pages: &[PathBuf]) -> Result<Vec<String>, Box<dyn Error>> {
    let mut contents = BTreeMap::new();
    for page in pages {
        contents.insert(page, fs::read_to_string(site.join(page))?);
    }
    let mut broken = Vec::new();
    for (page, html) in &contents {
        let text = html.split_once("<main>").and_then(|(_, rest)| rest.split_once("</main>"));
        let (text, _) = text.ok_or_else(|| format!("{} has no text", page.display()))?;
        let links = enclosed(text, "<a href=\"", '"').chain(enclosed(text, "<img src=\"", '"'));
        for link in links.filter(|link| !link.contains(':')) {
            let (file, anchor) = resolve(page, link);
            let lacks_anchor = !anchor.is_empty()
                && contents
                    .get(&file)
                    .is_some_and(|html| !html.contains(&format!("id=\"{anchor}\"")));
            if lacks_anchor || !site.join(&file).is_file() {
                broken.push(format!("{}: {link}", page.display()));
            }
        }
    }
    Ok(broken)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_manual_becomes_a_site_with_search_whose_links_lead_somewhere() {
        if !testkit::has("mdbook") {
            return;
        }
        let folder = tempfile::tempdir().unwrap();
        let site =
            render(&crate::root(), &folder.path().join("book")).map_err(|cause| cause.to_string());
        let names = fs::read_dir(site.unwrap_or_else(|cause| panic!("{cause}"))).unwrap();
        let mut names = names.map(|entry| entry.unwrap().file_name());
        assert!(names.any(|name| name.to_string_lossy().starts_with("searchindex")));
    }

    #[test]
    fn a_missing_page_picture_or_heading_is_found() {
        let site = tempfile::tempdir().unwrap();
        let links = ["#top", "a.html#top", "https://example.org/", "#gone", "b.html"];
        let links = links.map(|link| format!("<a href=\"{link}\">")).concat();
        let page = format!("<main><h1 id=\"top\">{links}<img src=\"c.png\"></main>");
        fs::write(site.path().join("a.html"), page).unwrap();
        let broken = broken_links(site.path(), &["a.html".into()]).unwrap();
        assert_eq!(broken, ["a.html: #gone", "a.html: b.html", "a.html: c.png"]);
    }

    #[test]
    fn the_users_manual_stays_near_fifty_thousand_words() {
        let root = crate::root();
        let index = fs::read_to_string(root.join(INDEX)).unwrap();
        let (_, parts) = index.split_once("\n## ").unwrap();
        let (for_users, _) = parts.split_once("\n## Reference").unwrap();
        let pages: BTreeSet<_> =
            targets(for_users).map(|link| resolve(Path::new(INDEX), link).0).collect();
        // The bars of a table are no words.
        let words = |page: &PathBuf| {
            let text = fs::read_to_string(root.join(page)).unwrap();
            text.split_whitespace().filter(|word| word.contains(char::is_alphanumeric)).count()
        };
        let total: usize = pages.iter().map(words).sum();
        assert!(
            (40_000..=53_000).contains(&total),
            "{total} words; move rules for rare cases beside their code"
        );
    }
}
