//! The words of a header or a label.

use std::collections::HashMap;
use std::sync::LazyLock;

use reference::searchable;

use crate::record::characters::{as_name, in_plain_letters};

/// The English word for each of other languages.
static GLOSSARY: LazyLock<HashMap<String, &str>> = LazyLock::new(|| {
    let entries = include_str!("glossary.txt").lines().filter_map(|line| line.split_once(": "));
    entries
        .flat_map(|(english, others)| {
            others.split(' ').map(move |other| (searchable(other), english))
        })
        .collect()
});

/// The words, numbers and signs of a name or label in lower case, without notes and what stands in brackets.
pub fn words(text: &str) -> Vec<String> {
    let outside: Vec<&str> = text.split(['(', ')', '[', ']']).step_by(2).collect();
    let mut all = all_words(&outside.join(" "));
    all.truncate(
        all.iter()
            .position(|it| ["note", "notes", "footnote"].contains(&it.as_str()))
            .unwrap_or(all.len()),
    );
    all
}

/// The words within each pair of brackets.
pub fn asides(text: &str) -> impl Iterator<Item = Vec<String>> {
    text.split(['(', ')', '[', ']']).skip(1).step_by(2).map(all_words)
}

/// All words, numbers and signs of a text in lower case, in English where the glossary has them.
pub fn all_words(text: &str) -> Vec<String> {
    let (mut all, mut before) = (Vec::<String>::new(), None);
    for letter in
        in_plain_letters(&as_name(text)).replace('İ', "i").to_lowercase().replace('≥', ">").chars()
    {
        let kinds = [letter.is_alphabetic(), letter.is_ascii_digit(), "+<>".contains(letter)];
        let kind = kinds.iter().position(|it| *it);
        match all.last_mut().filter(|_| kind == before) {
            _ if kind.is_none() => {}
            Some(word) => word.push(letter),
            None => all.push(letter.into()),
        }
        before = kind;
    }
    all.into_iter().flat_map(in_english).collect()
}

/// Chinese, Japanese and Korean put no blank between words, so `歳以上` is `years over`.
fn in_english(word: String) -> Vec<String> {
    /// The first letter of those scripts.
    const WITHOUT_BLANKS: char = '\u{1100}';
    if !word.starts_with(char::is_alphabetic) {
        return vec![word];
    }
    let typed = searchable(&word);
    let english = |part: &str| GLOSSARY.get(part).map(|english| (*english).to_owned());
    let as_two = || {
        let mut cuts = typed.char_indices().filter(|(_, letter)| *letter >= WITHOUT_BLANKS);
        cuts.find_map(|(cut, _)| Some(vec![english(&typed[..cut])?, english(&typed[cut..])?]))
    };
    english(&typed).map(|word| vec![word]).or_else(as_two).unwrap_or_else(|| vec![typed.clone()])
}

/// Whether any of some words is among those of a text.
pub fn has_any(words: &[String], any: &[&str]) -> bool {
    words.iter().any(|it| any.contains(&it.as_str()))
}
