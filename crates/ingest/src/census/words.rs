//! The words of a header or a label.

use crate::letters::in_plain_letters;

/// The words, numbers and signs of a name or label in lower case, without what stands in brackets.
pub fn words(text: &str) -> Vec<String> {
    let (mut all, mut before, mut is_aside) = (Vec::<String>::new(), None, false);
    for letter in in_plain_letters(text).to_lowercase().chars() {
        is_aside = letter == '(' || is_aside && letter != ')';
        let kinds = [letter.is_alphabetic(), letter.is_ascii_digit(), "+<>".contains(letter)];
        let kind = kinds.iter().position(|it| *it && !is_aside);
        match all.last_mut().filter(|_| kind == before) {
            _ if kind.is_none() => {}
            Some(word) => word.push(letter),
            None => all.push(letter.into()),
        }
        before = kind;
    }
    all
}
