//! Names of months: those of English are always read, and a mapping may name its own.

use std::borrow::Cow;
use std::sync::Arc;

use crate::record::characters::bare;
use error::Code;
use error::{Error, Result};

/// As patterns read them.
const ENGLISH: [&str; 12] =
    ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];

/// A source's month names, from January on: in full or as prefixes, in any case. Empty if the mapping gives none.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MonthNames(Arc<[String]>);

impl MonthNames {
    /// The months of a mapping's `months`.
    ///
    /// # Errors
    /// `I30` when they are not twelve, or two are equal.
    pub fn new(names: &[String]) -> Result<Self> {
        let own: Vec<String> =
            names.iter().map(|it| bare(it.trim().trim_end_matches('.'))).collect();
        let is_apart =
            own.iter().enumerate().all(|(at, it)| !it.is_empty() && !own[..at].contains(it));
        if own.len() == ENGLISH.len() && is_apart {
            return Ok(Self(own.into()));
        }
        Err(Error::input(Code::I30, "months cannot be used").allowed(
            "the twelve months in order, as written in the file or by their first letters: [\"ENE\", \"FEB\", …]",
        ))
    }

    /// A text with the months that it names as patterns read them.
    #[must_use]
    pub fn in_english<'text>(&self, text: &'text str) -> Cow<'text, str> {
        let mut words = text.split(|it: char| !it.is_alphabetic()).filter(|it| !it.is_empty());
        let known = words.find_map(|word| Some((word, self.number(word)?)));
        let Some((word, month)) = known.and_then(|(word, at)| Some((word, ENGLISH.get(at)?)))
        else {
            return Cow::Borrowed(text);
        };
        let (before, behind) = text.split_once(word).unwrap_or((text, ""));
        // Short names end with a full stop in some languages, and `déc.` is the same as `déc`.
        let behind = behind.strip_prefix('.').unwrap_or(behind);
        Cow::Owned([before, month, behind].concat())
    }

    /// The number of a month, from 0, by how a word begins; where another month has the same prefix, only the whole
    /// name counts: June and July are `červen` and `červenec`, and `července` is neither.
    #[must_use]
    pub fn number(&self, word: &str) -> Option<usize> {
        let word = bare(word);
        let begins_other =
            |name: &String| self.0.iter().any(|it| it != name && it.starts_with(name));
        let is_named =
            |name: &String| word == *name || (word.starts_with(name) && !begins_other(name));
        let own = self.0.iter().position(is_named);
        own.or_else(|| {
            ENGLISH.iter().position(|it| word.len() >= 3 && word.starts_with(&it.to_lowercase()))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn months_are_read_in_any_language_and_length() {
        let check = |names: &str, text: &str, expected: &str| {
            let names: Vec<String> = names.split_whitespace().map(str::to_owned).collect();
            let months = if names.is_empty() {
                MonthNames::default()
            } else {
                MonthNames::new(&names).unwrap()
            };
            assert_eq!(months.in_english(text), expected, "{text}");
        };
        let spanish = "ENE FEB MAR ABR MAY JUN JUL AGO SEP OCT NOV DIC";
        check(spanish, "01-DIC-26 08.05.10", "01-Dec-26 08.05.10");
        check(spanish, "1 diciembre 2026", "1 Dec 2026");
        let french = "janv févr mars avr mai juin juil août sept oct nov déc";
        check(french, "01 déc. 2026", "01 Dec 2026");
        check(french, "01 AOUT 2026", "01 Aug 2026");
        let czech = "led úno bře dub kvě červen červenec srp zář říj lis pro";
        check(czech, "5. července 2026", "5. července 2026");
        check(czech, "5 červenec 2026", "5 Jul 2026");
        check("", "30 Sept 2026", "30 Sep 2026");
        check("", "30 September 2026", "30 Sep 2026");
        check("", "30/09/2026", "30/09/2026");
        assert!(MonthNames::new(&["a".to_owned()]).is_err());
    }
}
