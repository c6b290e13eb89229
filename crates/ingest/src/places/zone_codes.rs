//! Finds the code of a zone in a field, as offices and spreadsheets write it.

use std::collections::{BTreeSet, HashMap};

use reference::{Geography, Level};

use crate::record::characters::as_name;

/// Shorter codes have no check digit.
const CHECKED_DIGITS_MIN: usize = 5;

/// The codes of a geography.
pub struct ZoneCodes {
    /// Each code that is a number with leading zeros, by that number without them; `None` where two have the same.
    padded: HashMap<String, Option<String>>,
    patterns: BTreeSet<String>,
    drops_check_digits: bool,
}

impl ZoneCodes {
    /// Those of some levels.
    pub fn new(land: &Geography, levels: &[Level]) -> Self {
        let (mut padded, mut patterns) = (HashMap::new(), BTreeSet::new());
        for code in levels.iter().flat_map(|it| land.codes(*it)) {
            patterns.insert(pattern(code));
            if code.starts_with('0') && code.bytes().all(|it| it.is_ascii_digit()) {
                let known = padded
                    .entry(code.trim_start_matches('0').to_owned())
                    .or_insert_with(|| Some(code.to_owned()));
                known.take_if(|it| it != code);
            }
        }
        Self { padded, patterns, drops_check_digits: false }
    }

    /// The same for a statistical office's table. Elsewhere a longer number may well be a postcode.
    pub fn with_check_digits(self) -> Self {
        Self { drops_check_digits: true, ..self }
    }

    /// The code that a field means, or else its own text: `1001`, `01001.0`, `01001 Alegría` and `Alegría (01001)`
    /// all mean `01001`.
    pub fn code_in(&self, field: &str, land: &Geography) -> String {
        let text = as_name(field);
        let is_known = |code: &str| land.find(code).is_some();
        if is_known(&text) {
            return text;
        }
        let number = text.strip_suffix(".0").unwrap_or(&text);
        if let Some(Some(code)) = self.padded.get(number) {
            return code.clone();
        }
        if let Some(code) =
            [number.to_uppercase(), number.to_lowercase()].into_iter().find(|it| is_known(it))
        {
            return code;
        }
        // Japan and Brazil append a check digit, which makes the code longer than any of the geography.
        if let Some(code) = number.strip_suffix(|last: char| last.is_ascii_digit())
            && self.drops_check_digits
            && code.len() >= CHECKED_DIGITS_MIN
            && code.bytes().all(|byte| byte.is_ascii_digit())
            && self.resembles(code)
            && self.patterns.iter().all(|pattern| pattern.len() < number.len())
        {
            return code.to_owned();
        }
        // A mapping joins columns with a hyphen, and without their leading zeros: `35-1` is `35001`.
        if let Some((larger, smaller)) =
            text.split_once('-').filter(|_| !text.contains(char::is_alphabetic))
        {
            let joined = (0..=4).map(|zeros| [larger, &"0".repeat(zeros), smaller].concat());
            let known = joined.filter_map(|code| {
                if is_known(&code) { Some(code) } else { self.padded.get(&code)?.clone() }
            });
            // Only the zone's own parent tells how many digits the first column has.
            let mut within = known.filter(|code| {
                let parent = &code[..code.find(larger).unwrap_or_default() + larger.len()];
                is_known(parent)
            });
            if let Some(code) = within.next_back() {
                return code;
            }
        }
        let parts = beside_name(&text);
        let code = parts
            .iter()
            .find(|it| is_known(it))
            .or_else(|| parts.iter().find(|it| self.resembles(it)));
        code.map_or(text.as_str(), |it| it).to_owned()
    }

    /// Whether a code has digits and letters where one of the geography has, as that of another region would.
    pub fn resembles(&self, code: &str) -> bool {
        code.contains(|it: char| it.is_ascii_digit()) && self.patterns.contains(&pattern(code))
    }
}

/// The parts of a text that may be a code before a name, the longest first, or a code after one.
fn beside_name(text: &str) -> Vec<&str> {
    let is_name = |it: &str| it.matches(char::is_alphabetic).count() > 2;
    let cuts = text.rmatch_indices([' ', ':', '-', '_', ',']).map(|(at, _)| text.split_at(at));
    let before = cuts.filter(|(_, name)| is_name(name)).map(|(code, _)| code);
    // A number after a mere blank is a part of the name, as in `Ward 3`.
    let after = ["(", "[", ":", " - "].into_iter().filter_map(|it| text.rsplit_once(it));
    let after = after.filter(|(name, _)| is_name(name)).map(|(_, code)| code);
    let parts = before.chain(after).map(|it| it.trim_matches([' ', '(', ')', '[', ']']));
    parts.filter(|it| it.contains(|it: char| it.is_ascii_digit())).collect()
}

/// `a99` for `E01`. The index of a hexagon has digits and letters anywhere.
fn pattern(code: &str) -> String {
    let is_index = code.len() == 15 && code.bytes().all(|it| it.is_ascii_hexdigit());
    let kind = |it: char| match it {
        _ if is_index || it.is_ascii_digit() => '9',
        _ if it.is_alphabetic() => 'a',
        sign => sign,
    };
    code.chars().map(kind).collect()
}
