//! Normalises subscriber ids, however a file, a list or a person writes them.
//!
//! One number has many spellings: `447700900001`, `+44 (0)7700 900001`, `07700 900001`, `'447700900001` and
//! `447700900001.0` of a spreadsheet. All of them become the first, so that an objection finds its customer. Ids that
//! are not such a number stay as they are, except for blanks and quotes around them.
//!
//! Guarantee: two ids become one only when they spell one mobile number of the operator's country, or differ in nothing
//! but a plus before digits, blanks among them, a fraction of zeros, quotes around, invisible characters, and the case
//! of a hexadecimal number of 64 bits or more, which is a hash or a UUID and means the same in either. *Proof.*
//! Whatever else is changed becomes the number that it spells, as [`Numbering`] says; that number's full form stays as
//! it is, and no other id becomes it. ∎ So hashes, numbers of SIMs (IMSI, ICCID), names and customer numbers with
//! leading zeros are never joined (`ids_that_are_no_phone_numbers_are_never_joined`). An account that is a number is
//! read without leading zeros: files pad them to one length, so that no two differ by those alone; one with letters as
//! well as digits is the same in upper and lower case, with points or without.
//!
//! Speed: an id that is already in full form is scanned once, byte by byte, and not copied.

use std::borrow::Cow;

use error::{Code, Error, Result};
use reference::{MobileNumber, Numbering};
use serde::{Deserialize, Serialize};

use crate::record::characters::plain;
use crate::record::rejection::Reason;
use vault::instance::Instance;
use vault::manifest::Manifest;

/// A subscriber id in the one form in which it may be compared.
#[derive(Debug, PartialEq, Eq)]
pub struct SubscriberId<'text>(Cow<'text, str>);

impl SubscriberId<'_> {
    /// The id itself, for the one function that makes pseudonyms.
    #[must_use]
    pub fn as_bytes(&self) -> &[u8] {
        self.0.as_bytes()
    }

    /// Whether it may be a phone number of any country: those have fewer digits than SIMs.
    #[must_use]
    pub fn is_phone_number(&self) -> bool {
        is_number(&self.0) && self.0.len() < 15
    }

    /// What else may mean the same id, as another program writes it: with fewer or more leading zeros, in another
    /// case, or as [`Self::other_imsi_spelling`].
    pub fn variants(&self) -> impl Iterator<Item = SubscriberId<'static>> + '_ {
        let bare = self.0.trim_start_matches('0');
        let is_number = !bare.is_empty() && self.0.bytes().all(|it| it.is_ascii_digit());
        let padded =
            (0..if is_number { NOUGHTS + 1 } else { 0 }).map(move |it| "0".repeat(it) + bare);
        let cased = [self.0.to_lowercase(), self.0.to_uppercase()];
        let all = padded.chain(cased).filter(|it| *it != self.0);
        all.map(|it| SubscriberId(Cow::Owned(it))).chain(self.other_imsi_spelling())
    }

    /// The digits of an IMSI that is written as a 5G core does, `imsi-234150000000001`, and the reverse.
    ///
    /// The two are not read as one id, because that would change the pseudonyms of stored people and objectors.
    #[must_use]
    pub fn other_imsi_spelling(&self) -> Option<SubscriberId<'static>> {
        let is_imsi = |digits: &str| IMSI_DIGITS.contains(&digits.len()) && is_number(digits);
        let other = match self.0.split_at_checked(SUPI_PREFIX.len()) {
            Some((prefix, digits)) if prefix.eq_ignore_ascii_case(SUPI_PREFIX) => {
                is_imsi(digits).then(|| digits.to_owned())
            }
            _ => is_imsi(&self.0).then(|| format!("{SUPI_PREFIX}{}", self.0)),
        };
        other.map(|text| SubscriberId(Cow::Owned(text)))
    }

    /// Whether a spreadsheet may have rounded many ids to this one: it keeps six digits where it writes powers of ten,
    /// and fifteen of any number; the remaining digits are zero.
    #[must_use]
    pub fn is_round(&self) -> bool {
        let kept = self.0.trim_end_matches('0').len();
        let most = if self.0.len() > 15 { 15 } else { 6 };
        self.0.len() >= 10 && kept <= most && self.0.bytes().all(|it| it.is_ascii_digit())
    }
}

/// Reads subscriber ids and the ids of accounts.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(from = "String", into = "String")]
pub struct IdReader {
    /// How the operator's country writes its numbers; none when ids are not phone numbers.
    numbering: Option<Numbering>,
}

impl From<String> for IdReader {
    fn from(frozen: String) -> Self {
        Self { numbering: Numbering::parse(&frozen) }
    }
}

impl From<IdReader> for String {
    fn from(reader: IdReader) -> Self {
        reader.frozen()
    }
}

impl IdReader {
    /// The reader of an instance. The first load freezes it: reading ids differently would change them.
    ///
    /// # Errors
    /// `I45` when `[numbers] country` is not that of the vault.
    pub fn of(instance: &Instance, manifest: &Manifest) -> Result<Self> {
        let wanted = instance.config.numbering.clone();
        let Some(frozen) = &manifest.numbering else { return Ok(Self { numbering: wanted }) };
        let frozen = Numbering::parse(frozen);
        let country = |it: &Option<Numbering>| {
            it.as_ref().map_or_else(|| "none".to_owned(), |it| it.country().to_owned())
        };
        if country(&frozen) == country(&wanted) {
            return Ok(Self { numbering: frozen });
        }
        let what = format!(
            "[numbers] country is {}, but earlier ids were read with another setting",
            country(&wanted)
        );
        Err(Error::input(Code::I45, what)
            .at(instance.root.join("quorate.toml").display())
            .allowed(format!("{}, as when the vault was first filled", country(&frozen)))
            .remedy(
                "restore the setting, or load into a new instance; otherwise one person would count as two",
            ))
    }

    /// What a manifest says of this reader, so that the next one is the same.
    #[must_use]
    pub fn frozen(&self) -> String {
        self.numbering.as_ref().map_or_else(String::new, |it| it.row().to_owned())
    }

    /// The subscriber id that `text` writes.
    ///
    /// # Errors
    /// [`Reason::NullId`] when it writes none, [`Reason::RoundedId`] when digits were lost.
    pub fn read<'text>(
        &self,
        text: Option<&'text str>,
    ) -> std::result::Result<SubscriberId<'text>, Reason> {
        let text = text.ok_or(Reason::NullId)?;
        match text.bytes().fold(0, |all, it| all | CLASSES[usize::from(it)]) {
            DIGIT => Ok(SubscriberId(self.whole(text))),
            // Letters, digits and hyphens, and longer than any word for "nothing".
            seen if seen & (LETTER | ODD) == LETTER && text.len() > NOTHING_LONGEST => {
                Ok(SubscriberId(in_one_case(text)))
            }
            _ => match text.strip_prefix('+').filter(|it| is_number(it)) {
                Some(digits) => Ok(SubscriberId(self.whole_from_abroad(digits))),
                None => self.odd(text).map(|it| SubscriberId(Cow::Owned(it))),
            },
        }
    }

    /// The id of the account that `text` writes, a number without leading zeros; `None` when it writes none, as `0`
    /// does.
    ///
    /// # Errors
    /// [`Reason::RoundedId`] when digits were lost.
    pub fn account<'text>(
        &self,
        text: Option<&'text str>,
    ) -> std::result::Result<Option<SubscriberId<'text>>, Reason> {
        match self.read(text) {
            Err(Reason::NullId) => Ok(None),
            Ok(zero) if zero.as_bytes().iter().all(|it| *it == b'0') => Ok(None),
            // One file pads them with zeros, and the next, which a spreadsheet wrote, does not.
            Ok(padded)
                if padded.0.starts_with('0') && padded.0.bytes().all(|it| it.is_ascii_digit()) =>
            {
                Ok(Some(SubscriberId(Cow::Owned(padded.0.trim_start_matches('0').to_owned()))))
            }
            // 16.327.485-K is 16327485-k, whoever wrote it.
            Ok(other) if other.0.bytes().any(|it| it.is_ascii_digit()) => {
                let plain = without_thousands(&other.0);
                // An id in mixed case is case-sensitive.
                let is_mixed = plain.bytes().any(|it| it.is_ascii_uppercase())
                    && plain.bytes().any(|it| it.is_ascii_lowercase());
                let plain = if is_mixed { plain } else { plain.to_lowercase() };
                Ok(Some(SubscriberId(Cow::Owned(plain))))
            }
            account => account.map(Some),
        }
    }

    /// Whether an id is a complete mobile number of the operator's country.
    #[must_use]
    pub fn is_whole_number(&self, id: &SubscriberId<'_>) -> bool {
        let own = self.numbering.as_ref().and_then(|it| it.mobile_from_abroad(&id.0));
        let is_digits = id.0.bytes().all(|it| it.is_ascii_digit());
        let is_former = || self.numbering.as_ref().is_some_and(|it| it.is_former(&id.0));
        is_digits
            && own.is_some_and(|MobileNumber { code, rest }| id.0.strip_suffix(rest) == Some(code))
            && !is_former()
    }

    /// Whether a phone number is a mobile one of the operator's country; `None` when ids are read for no country, or
    /// this one is not a phone number.
    #[must_use]
    pub fn is_of_country(&self, id: &SubscriberId<'_>) -> Option<bool> {
        (self.numbering.is_some() && id.is_phone_number()).then(|| self.is_whole_number(id))
    }

    /// The country that ids are read for, as `GB`.
    #[must_use]
    pub fn country(&self) -> Option<&str> {
        self.numbering.as_ref().map(Numbering::country)
    }

    /// Whether an id is a phone number of another country.
    #[must_use]
    pub fn is_of_abroad(&self, id: &SubscriberId<'_>) -> bool {
        id.is_phone_number() && self.numbering.as_ref().is_some_and(|it| it.is_of_abroad(&id.0))
    }

    /// Whether a stranger may have a message sent to an id: a mobile number of that country, since any other may cost
    /// any amount; or, where ids are not phone numbers, letters, digits and inner hyphens, which no program reads as more.
    #[must_use]
    pub fn is_reachable(&self, id: &SubscriberId<'_>) -> bool {
        if self.numbering.is_some() {
            return self.is_whole_number(id);
        }
        !id.0.starts_with('-') && id.0.bytes().all(|it| it.is_ascii_alphanumeric() || it == b'-')
    }

    /// Whether an id is a landline of that country, as it is written there: `01/4567-890`.
    #[must_use]
    pub fn is_landline(&self, id: &SubscriberId<'_>) -> bool {
        let digits: String = id.0.chars().filter(|it| !SEPARATORS.contains(it)).collect();
        let is_digits = digits.bytes().all(|it| it.is_ascii_digit());
        is_digits && self.numbering.as_ref().is_some_and(|it| it.is_landline(&digits))
    }

    /// Whether a whole number is unassigned, but would be valid with a digit more or less.
    #[must_use]
    pub fn has_slipped(&self, id: &SubscriberId<'_>) -> bool {
        self.numbering.as_ref().is_some_and(|it| it.has_slipped(&id.0))
    }

    /// Whether an unmatched id may be invalid or incomplete: a name next to it, two in one line, a missing digit.
    #[must_use]
    pub fn is_doubtful(&self, id: &SubscriberId<'_>) -> bool {
        let text = &*id.0;
        if self.is_whole_number(id) {
            return false;
        }
        // As in `sip:+447700900001@ims.example`, or with the filler F of a switch; hashes have digits by chance.
        let is_hash =
            text.len() >= 32 && text.chars().all(|it| it.is_ascii_hexdigit() || it == '-');
        let mut runs = text.split(|it: char| !it.is_ascii_digit());
        let wraps_number =
            runs.any(|it| self.read(Some(it)).is_ok_and(|it| self.is_whole_number(&it)));
        (wraps_number && !is_hash)
            || text.contains([' ', ',', ';', '\t'])
            || !text.contains(|it: char| it.is_ascii_digit())
            || (text.len() >= DIGITS_LEAST && self.is_misspelt(id))
    }

    /// Whether an id is such a number with a digit too few or too many.
    #[must_use]
    pub fn is_misspelt(&self, id: &SubscriberId<'_>) -> bool {
        let is_digits = id.0.bytes().all(|it| it.is_ascii_digit());
        is_digits && self.numbering.as_ref().is_some_and(|it| it.is_misspelt(&id.0))
    }

    /// The whole number that some digits write; the digits themselves when they are not a number of the country.
    fn whole<'digits>(&self, digits: &'digits str) -> Cow<'digits, str> {
        joined(digits, self.numbering.as_ref().and_then(|it| it.mobile(digits)))
    }

    /// The same for digits after a plus.
    fn whole_from_abroad<'digits>(&self, digits: &'digits str) -> Cow<'digits, str> {
        joined(digits, self.numbering.as_ref().and_then(|it| it.mobile_from_abroad(digits)))
    }

    /// Reads an id that holds more than letters and digits, or may be a word for "nothing".
    fn odd(&self, text: &str) -> std::result::Result<String, Reason> {
        let plain: String = text.chars().filter_map(plain).collect();
        let wrapping = |it: char| it == ' ' || QUOTES.contains(&it);
        // A formula such as ="447700900001".
        let bare = plain.trim_matches(wrapping);
        let bare = bare.strip_prefix('=').map_or(bare, |it| it.trim_matches(wrapping));
        if writes_nothing(bare) {
            Err(Reason::NullId)
        } else if bare.starts_with('[') || (bare.starts_with('{') && bare.contains(':')) {
            // A list or an object of JSON, with an id somewhere in it.
            Err(Reason::UnreadableValue)
        } else if let Some(digits) = whole_power(bare) {
            Ok(self.whole(&digits).into_owned())
        } else if is_scientific(bare) {
            Err(Reason::RoundedId)
        } else {
            Ok(self.number(bare).unwrap_or_else(|| in_one_case(bare).into_owned()))
        }
    }

    /// The number that a text writes with blanks, separators, a plus or a fraction of zeros.
    fn number(&self, text: &str) -> Option<String> {
        let text = text.strip_prefix("tel:").unwrap_or(text);
        // A plus comes before all digits, and may be in brackets with its code.
        let (has_plus, text) = match text.split_once('+') {
            Some((before, behind)) if before.chars().all(|it| SEPARATORS.contains(&it)) => {
                (true, behind)
            }
            _ => (false, text),
        };
        let text = without_fraction(text);
        let is_one = text.split_whitespace().filter(|it| is_number(it)).count() < 2;
        if !is_one || !text.chars().all(|it| it.is_ascii_digit() || SEPARATORS.contains(&it)) {
            return None;
        }
        if has_plus {
            let digits: String =
                text.replace("(0)", "").chars().filter(char::is_ascii_digit).collect();
            return is_number(&digits).then(|| self.whole_from_abroad(&digits).into_owned());
        }
        let digits: String = text.chars().filter(char::is_ascii_digit).collect();
        let blanks_alone = text.chars().all(|it| it.is_ascii_digit() || it == ' ');
        // Other separators may separate a customer number from its line: 1234-5 is not 123-45.
        let own = self.numbering.as_ref().and_then(|it| it.mobile(&digits));
        let own = own.map(|MobileNumber { code, rest }| [code, rest].concat());
        own.or_else(|| blanks_alone.then_some(digits))
    }
}

/// What a 5G core writes before an IMSI.
const SUPI_PREFIX: &str = "imsi-";

/// An IMSI has 15 digits, and in a few networks 14.
const IMSI_DIGITS: std::ops::RangeInclusive<usize> = 14..=15;

/// 8 leading zeros: no customer number has more.
const NOUGHTS: usize = 8;

/// 7 digits: the fewest that a phone number has.
const DIGITS_LEAST: usize = 7;

/// Whether a text after a plus is a phone number.
fn is_number(text: &str) -> bool {
    text.len() >= DIGITS_LEAST && text.bytes().all(|it| it.is_ascii_digit())
}

/// The calling code and the rest in one, or `digits`, copied only where they are not that already.
fn joined<'digits>(digits: &'digits str, number: Option<MobileNumber<'_>>) -> Cow<'digits, str> {
    match number {
        Some(MobileNumber { code, rest }) if digits.strip_suffix(rest) != Some(code) => {
            Cow::Owned([code, rest].concat())
        }
        _ => Cow::Borrowed(digits),
    }
}

/// 16 hexadecimal digits, 64 bits: the shortest hash that tells an operator's customers apart.
const HASH_LEAST: usize = 16;

/// An id with a hash or a UUID in lower case: programs write either case for the same bytes.
fn in_one_case(text: &str) -> Cow<'_, str> {
    let is_hash = text.len() >= HASH_LEAST
        && text.bytes().all(|it| it.is_ascii_hexdigit() || it == b'-')
        && text.bytes().any(|it| it.is_ascii_uppercase());
    if is_hash { Cow::Owned(text.to_ascii_lowercase()) } else { Cow::Borrowed(text) }
}

const DIGIT: u8 = 1;
const LETTER: u8 = 2;
const JOINT: u8 = 4;
const ODD: u8 = 8;

/// What each byte is to an id.
const CLASSES: [u8; 256] = {
    let mut classes = [ODD; 256];
    let mut byte = 0_u8;
    while byte < 128 {
        if byte.is_ascii_digit() {
            classes[index(byte)] = DIGIT;
        } else if byte.is_ascii_alphabetic() {
            classes[index(byte)] = LETTER;
        } else if matches!(byte, b'-' | b'_' | b'/') {
            classes[index(byte)] = JOINT;
        }
        byte += 1;
    }
    classes
};

#[expect(clippy::as_conversions, reason = "no other conversion is constant")]
const fn index(byte: u8) -> usize {
    byte as usize
}

const QUOTES: [char; 9] = ['\'', '"', '`', '´', '‘', '’', '“', '”', '„'];

const SEPARATORS: [char; 9] = [' ', '-', '.', ',', '/', '(', ')', '\'', '’'];

/// What programs write where nothing is known, in lower case and without surrounding characters.
const NOTHING: [&str; 11] = [
    "n/a",
    "n.a",
    "na",
    "nan",
    "nil",
    "none",
    "null",
    "missing",
    "unknown",
    "undefined",
    "anonymous",
];

/// The longest of them.
const NOTHING_LONGEST: usize = 9;

/// A whole number without the fraction of zeros that a program has given it; 7.000 may be seven thousand.
fn without_fraction(text: &str) -> &str {
    let Some((whole, fraction)) = text.rsplit_once(['.', ',']) else { return text };
    let zeros = !fraction.is_empty() && fraction.bytes().all(|it| it == b'0');
    let digits = !whole.is_empty() && whole.bytes().all(|it| it.is_ascii_digit());
    if zeros && digits && (fraction.len() != 3 || whole.len() > 3) { whole } else { text }
}

fn writes_nothing(text: &str) -> bool {
    let word = text.trim_matches(|it: char| !it.is_alphanumeric());
    word.is_empty()
        || text == r"\N"
        || NOTHING.contains(&word.to_lowercase().as_str())
        || is_formula_error(text)
}

/// Whether a text is the error of a spreadsheet's formula, in any language: `#REF!`, `#NOM?`, `#NV`, `#DIV/0!`, `Err:502`.
fn is_formula_error(text: &str) -> bool {
    let Some(word) = text.strip_prefix('#') else {
        return text.strip_prefix("Err:").is_some_and(|it| it.parse::<u16>().is_ok());
    };
    word.ends_with(['!', '?']) || !word.contains(|it: char| it.is_ascii_digit())
}

/// An id without the points or blanks that separate its thousands: 5.11.2 has none.
fn without_thousands(id: &str) -> String {
    let is_mark = |it: char| matches!(it, '.' | ' ');
    let end = id.find(|it: char| !it.is_ascii_digit() && !is_mark(it)).unwrap_or(id.len());
    let (number, rest) = id.split_at(end);
    let mut groups = number.split(is_mark);
    let first = groups.next().unwrap_or_default();
    let is_parted = (1..=3).contains(&first.len()) && groups.all(|it| it.len() == 3);
    if is_parted { number.replace(is_mark, "") + rest } else { id.to_owned() }
}

/// 9 digits: more than a spreadsheet leaves of a number that it writes as a power of ten. Programs write all of them.
const POWER_DIGITS: usize = 9;

/// The whole number of a text such as 3.4600100037E10, which has all of its digits.
fn whole_power(text: &str) -> Option<String> {
    let (mantissa, exponent) = text.split_once(['e', 'E']).filter(|_| is_scientific(text))?;
    let (whole, fraction) = mantissa.split_once(['.', ','])?;
    let noughts = exponent.parse::<usize>().ok()?.checked_sub(fraction.len())?;
    let is_whole = whole.len() == 1 && fraction.len() >= POWER_DIGITS - 1 && noughts <= NOUGHTS;
    is_whole.then(|| [whole, fraction, &"0".repeat(noughts)].concat())
}

/// Whether a text is a number such as 4.477E+11, whose digits are lost. A hash such as 12e45 is not one: a program
/// writes a point or a sign.
fn is_scientific(text: &str) -> bool {
    let Some((mantissa, exponent)) = text.split_once(['e', 'E']) else { return false };
    let digits = |it: &str| !it.is_empty() && it.bytes().all(|it| it.is_ascii_digit());
    let unsigned = exponent.strip_prefix(['+', '-']);
    let parts = mantissa.split_once(['.', ',']);
    let is_number = match parts {
        Some((whole, fraction)) => digits(whole) && (fraction.is_empty() || digits(fraction)),
        None => digits(mantissa),
    };
    let power = unsigned.unwrap_or(exponent);
    is_number && digits(power) && power.len() <= 3 && (parts.is_some() || unsigned.is_some())
}

#[cfg(test)]
mod tests;
