//! The words of a header or a label.

use crate::record::characters::in_plain_letters;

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

/// All words, numbers and signs of a text in lower case.
pub fn all_words(text: &str) -> Vec<String> {
    let (mut all, mut before) = (Vec::<String>::new(), None);
    for letter in in_plain_letters(text).to_lowercase().replace('≥', ">").chars() {
        let kinds = [letter.is_alphabetic(), letter.is_ascii_digit(), "+<>".contains(letter)];
        let kind = kinds.iter().position(|it| *it);
        match all.last_mut().filter(|_| kind == before) {
            _ if kind.is_none() => {}
            Some(word) => word.push(letter),
            None => all.push(letter.into()),
        }
        before = kind;
    }
    all
}

/// Whether any of some words is among those of a text.
pub fn has_any(words: &[String], any: &[&str]) -> bool {
    words.iter().any(|it| any.contains(&it.as_str()))
}
