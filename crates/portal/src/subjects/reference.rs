//! A place or a site by its kind and its code, such as `zone:Dunstable` or `town:Dunstable`.
//!
//! Links and saved lists hold these. A text is looked up once, when it is typed, and keeps its meaning whatever is named later.

use publication::dimension::Dimension;
use reference::Level;

/// What a code is the code of.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    District,
    Authority,
    Zone,
    Town,
    Site,
    Category,
    /// A territory that the reader's organisation saved.
    List,
}

const WORDS: [(Kind, &str); 7] = [
    (Kind::District, "district"),
    (Kind::Authority, "lad"),
    (Kind::Zone, "zone"),
    (Kind::Town, "town"),
    (Kind::Site, "site"),
    (Kind::Category, "category"),
    (Kind::List, "list"),
];

/// The characters that separate subjects, as a code writes them.
const ESCAPES: [(&str, &str); 5] =
    [("%", "%25"), (";", "%3B"), (",", "%2C"), ("+", "%2B"), ("\"", "%22")];

impl Kind {
    /// None for a key whose labels have no page.
    pub fn of(key: Dimension) -> Option<Self> {
        match (key, key.level()) {
            (_, Some(Level::District)) => Some(Self::District),
            (_, Some(Level::Lad)) => Some(Self::Authority),
            (Dimension::Zone, _) => Some(Self::Zone),
            (Dimension::Site, _) => Some(Self::Site),
            (Dimension::Category, _) => Some(Self::Category),
            _ => None,
        }
    }

    pub fn reference(self, code: &str) -> String {
        let word = WORDS.iter().find(|(kind, _)| *kind == self).map_or("", |(_, word)| word);
        let escape = |code: String, (plain, escaped): &(&str, &str)| code.replace(plain, escaped);
        format!("{word}:{}", ESCAPES.iter().fold(code.to_owned(), escape))
    }
}

/// The kind and the code of one reference; none for any other text.
pub fn parse(text: &str) -> Option<(Kind, String)> {
    let (word, code) = text.split_once(':').filter(|(_, code)| !code.contains(['+', ',']))?;
    let (kind, _) = WORDS.iter().find(|(_, known)| *known == word)?;
    let unescape = |code: String, (plain, escaped): &(&str, &str)| code.replace(escaped, plain);
    Some((*kind, ESCAPES.iter().rev().fold(code.to_owned(), unescape)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn any_code_is_read_back_and_has_no_separator() {
        for code in ["LU1", "High St, Luton", "a+b;c", "100%2C", "\"Unit\": 1"] {
            let reference = Kind::Zone.reference(code);
            assert!(!reference.contains([';', ',', '+', '"']), "{reference}");
            assert_eq!(parse(&reference), Some((Kind::Zone, code.to_owned())));
        }
        assert_eq!(parse("https://example.org"), None);
        assert_eq!(parse("district:LU1+district:LU2"), None);
    }
}
