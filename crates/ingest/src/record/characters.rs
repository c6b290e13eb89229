//! Normalises characters, whatever keyboard, telephone or spreadsheet wrote them.

use std::borrow::Cow;

use unicode_normalization::UnicodeNormalization;
use unicode_normalization::char::is_combining_mark;

/// The normal form of a character: all kinds of blanks become one, as do hyphens and digits; none for an invisible
/// character.
#[must_use]
pub fn plain(letter: char) -> Option<char> {
    let digit = |zero: u32| {
        let value = u32::from(letter).checked_sub(zero).filter(|it| *it < 10);
        value.and_then(|it| char::from_digit(it, 10))
    };
    match letter {
        // Direction marks, joiners and byte order marks, which telephones and editors leave in what is copied.
        '\u{ad}'
        | '\u{200b}'..='\u{200f}'
        | '\u{202a}'..='\u{202e}'
        | '\u{2060}'..='\u{206f}'
        | '\u{feff}' => None,
        '\u{2010}'..='\u{2015}' | '\u{2212}' | '\u{ff0d}' => Some('-'),
        '\u{ff0b}' => Some('+'),
        '\u{66b}' => Some('.'),
        '\u{66c}' | '\u{2019}' => Some('\''),
        it if it.is_whitespace() || it.is_control() => Some(' '),
        it if it.is_ascii() => Some(it),
        // Arabic, Persian, Devanagari, Bengali and wide digits.
        it => [0x660, 0x6f0, 0x966, 0x9e6, 0xff10].into_iter().find_map(digit).or(Some(it)),
    }
}

/// A text with normalised characters.
#[must_use]
pub fn in_plain_letters(text: &str) -> Cow<'_, str> {
    if text.is_ascii() {
        return Cow::Borrowed(text);
    }
    let plain: String = text.chars().filter_map(plain).collect();
    Cow::Owned(plain.trim().to_owned())
}

/// Whether two texts have the same letters: é may be one character, or an e followed by a combining accent, as macOS
/// writes it.
#[must_use]
pub fn is_same(one: &str, other: &str) -> bool {
    one == other || (!one.is_ascii() && !other.is_ascii() && one.nfc().eq(other.nfc()))
}

/// Whether two words are equal when case is ignored: KADIN is Kadın, whatever language reads them.
#[must_use]
pub fn is_same_word(one: &str, other: &str) -> bool {
    let folded = |text: &str| -> String {
        // İ becomes an i with a dot above it, and I one without.
        let small = text.to_lowercase();
        small
            .nfc()
            .filter(|it| *it != '\u{307}')
            .map(|it| if it == 'ı' { 'i' } else { it })
            .collect()
    };
    let is_ascii = one.is_ascii() && other.is_ascii();
    one.eq_ignore_ascii_case(other) || (!is_ascii && folded(one) == folded(other))
}

/// A word in lower case and without accents, as names of months are compared.
#[must_use]
pub fn bare(word: &str) -> String {
    word.to_lowercase().nfd().filter(|it| !is_combining_mark(*it)).collect()
}

/// The name of a place as it is compared: with normalised accents, single blanks of one kind, and no invisible
/// characters.
#[must_use]
pub fn as_name(text: &str) -> String {
    let seen = text.nfc().filter_map(|it| if plain(it)? == ' ' { Some(' ') } else { Some(it) });
    let seen: String = seen.collect();
    seen.split(' ').filter(|it| !it.is_empty()).collect::<Vec<_>>().join(" ")
}

/// The name of a column as it is compared: `Cell ID` is `cell_id`.
#[must_use]
pub fn as_heading(name: &str) -> String {
    let letters = name.nfc().filter_map(plain).filter(|it| !" _-".contains(*it));
    letters.flat_map(char::to_lowercase).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_is_one_however_its_accents_and_blanks_are_written() {
        for text in
            ["San José", "San Jose\u{301}", " San  José", "San\u{a0}José", "San\u{200b} José"]
        {
            assert_eq!(as_name(text), "San José", "{text:?}");
        }
        assert_eq!(as_name("L’Hospitalet"), "L’Hospitalet");
    }

    #[test]
    fn capitals_are_those_of_any_language() {
        for (one, other) in [("KADIN", "Kadın"), ("İş", "iş"), ("ЖЕНА", "жена"), ("M2M", "m2m")]
        {
            assert!(is_same_word(one, other), "{one} {other}");
        }
        assert!(!is_same_word("Kadın", "Kadir") && !is_same_word("é", "e"));
    }

    #[test]
    fn an_accent_is_one_however_it_is_written() {
        assert!(is_same("opção", "opc\u{327}a\u{303}o") && !is_same("opção", "opcao"));
    }

    #[test]
    fn a_value_is_the_same_in_all_digits_blanks_and_signs() {
        let check = |text: &str, plain: &str| assert_eq!(in_plain_letters(text), plain, "{text:?}");
        check("2026-10-05", "2026-10-05");
        check("\u{200e}05/\u{200e}10/\u{200e}2026", "05/10/2026");
        check("3:15\u{202f}PM", "3:15 PM");
        check("\u{2212}1,5479", "-1,5479");
        check("٢٠٢٦-١٠-٠٥", "2026-10-05");
        check("१२३", "123");
        check("1\u{a0}234", "1 234");
    }
}
