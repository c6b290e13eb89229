//! How each country writes its mobile numbers: nationally, from abroad, and in full.
//!
//! The pack holds one row a country, derived from libphonenumber's data by `cargo xtask refdata`; and where numbers have
//! several lengths, the digits that those of each begin with.

use crate::pack;

/// A whole mobile number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MobileNumber<'digits> {
    /// The calling code of its country.
    pub code: &'digits str,
    /// The digits after the calling code.
    pub rest: &'digits str,
}

/// An obsolete prefix that is still written between the calling code and a mobile number, or before a national number:
/// used in Mexico until 2019, in Lithuania until 2024.
const FORMER: [(&str, &[&str]); 2] = [("MX", &["1", "01", "044", "045"]), ("LT", &["8"])];

/// Whether `rest`, without calling code and prefix of home, is a mobile number as this country wrote it once, or writes it
/// at home alone: with 15 between area and number, or in place of the area, in Argentina; without the 9 behind the area in
/// Brazil, until 2016; of eight digits in Benin, until 2024.
fn is_former(country: &str, rest: &str) -> bool {
    let has_15_at = |at: usize| rest.get(at..).is_some_and(|it| it.starts_with("15"));
    match country {
        "AR" if rest.len() == 12 => {
            (rest.starts_with("11") && has_15_at(2))
                || (rest.starts_with(['2', '3']) && (has_15_at(3) || has_15_at(4)))
        }
        "AR" => (8..=10).contains(&rest.len()) && has_15_at(0),
        // 01 precedes all of them since November 2024.
        "BJ" => rest.len() == 8,
        "BR" => rest.len() == 10 && rest.get(2..).is_some_and(|it| it.starts_with(['6', '8', '9'])),
        _ => false,
    }
}

/// No spelling of a number has 48 digits.
const SPELLING_MOST: usize = 48;

/// How one country writes its mobile numbers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Numbering {
    row: String,
    /// The calling code.
    code: String,
    /// The national prefix, which precedes a number within the country.
    home: String,
    /// By the length of a spelling, what may precede the number in it: the calling code, or something in its place.
    prefixes: Vec<Vec<String>>,
    /// What else may precede a number, there and after the calling code.
    former: &'static [&'static str],
    /// How many digits a number has behind its calling code, bit by bit.
    lengths: u32,
    /// The digits that it can begin with there, bit by bit.
    first: u16,
    /// Where there are several lengths, what numbers of each begin with.
    given: Vec<(usize, Vec<&'static str>)>,
}

impl Numbering {
    /// The numbering of a country by its ISO 3166 code of two letters, such as `GB`.
    #[must_use]
    pub fn of(country: &str) -> Option<Self> {
        let own = |it: &&str| it.split_once(';').is_some_and(|it| it.0 == country);
        pack::NUMBERING.lines().filter(|it| !it.starts_with('#')).find(own).and_then(Self::parse)
    }

    /// Reads a row of the pack; `None` when the row is invalid.
    #[must_use]
    pub fn parse(row: &str) -> Option<Self> {
        let fields: Vec<&str> = row.split(';').collect();
        let [country, code, home, abroad, lengths, first] = fields[..] else { return None };
        let former = FORMER.iter().find(|it| it.0 == country).map_or(&[][..], |it| it.1);
        // `00` is written for the way abroad everywhere, whatever is dialled there; and many write the prefix of
        // home behind the calling code too.
        let mut prefixes = vec![
            code.to_owned(),
            home.to_owned(),
            String::new(),
            format!("00{code}"),
            format!("{abroad}{code}"),
            format!("{code}{home}"),
            format!("00{code}{home}"),
        ];
        for own in former {
            prefixes.extend([(*own).to_owned(), format!("{code}{own}"), format!("00{code}{own}")]);
        }
        prefixes.dedup();
        let lengths = bits(lengths.split_whitespace().map(|it| it.parse().ok()))?;
        let fits = |prefix: &str, all: usize| {
            all.checked_sub(prefix.len()).is_some_and(|it| it < 32 && lengths >> it & 1 == 1)
        };
        let of_length = |all| prefixes.iter().filter(|it| fits(it, all)).cloned().collect();
        let prefixes = (0..SPELLING_MOST).map(of_length).collect();
        let first = bits(first.chars().map(|it| it.to_digit(10)))?;
        Some(Self {
            row: row.to_owned(),
            code: code.to_owned(),
            home: home.to_owned(),
            prefixes,
            former,
            lengths,
            first: u16::try_from(first).ok()?,
            given: given(country),
        })
    }

    /// The row that [`Self::parse`] reads.
    #[must_use]
    pub fn row(&self) -> &str {
        &self.row
    }

    /// The country, as [`Self::of`] takes it.
    #[must_use]
    pub fn country(&self) -> &str {
        self.row.split(';').next().unwrap_or_default()
    }

    /// The mobile number of this country that `digits` spell; `None` when they spell none.
    #[must_use]
    pub fn mobile<'digits>(&'digits self, digits: &'digits str) -> Option<MobileNumber<'digits>> {
        let before = self.prefixes.get(digits.len())?.iter();
        let mut rests = before.filter_map(|it| behind(it, digits));
        rests.find(|it| self.begins_mobile(it)).map(|rest| MobileNumber { code: &self.code, rest })
    }

    /// The same for `digits` that begin with a calling code, of whichever country.
    #[must_use]
    pub fn mobile_from_abroad<'digits>(
        &'digits self,
        digits: &'digits str,
    ) -> Option<MobileNumber<'digits>> {
        let rest = digits.strip_prefix(&self.code)?;
        let before = [self.home.as_str()].into_iter().chain(self.former.iter().copied());
        let mut bare = before.filter_map(|it| rest.strip_prefix(it));
        let rest = bare.find(|it| self.is_mobile(it)).unwrap_or(rest);
        self.is_mobile(rest).then_some(MobileNumber { code: &self.code, rest })
    }

    /// Whether `digits` are a mobile number as this country wrote it once, or writes it at home alone, in a way that no
    /// rule makes whole.
    #[must_use]
    pub fn is_former(&self, digits: &str) -> bool {
        let rest = digits.strip_prefix(&self.code).unwrap_or(digits);
        [digits, rest]
            .iter()
            .any(|it| is_former(self.country(), it.strip_prefix('0').unwrap_or(it)))
    }

    /// Whether `digits`, which are not a complete number, are one of this country with a digit too few or too many,
    /// with the calling code twice or missing after a plus, with the national prefix where it belongs, with up to three
    /// digits in front that say of which type it is (19 or 91, 3GPP TS 29.002), or as it was written once.
    #[must_use]
    pub fn is_misspelt(&self, digits: &str) -> bool {
        if self.is_former(digits) {
            return true;
        }
        let rest = digits.strip_prefix(&self.code);
        if rest.is_some_and(|it| self.is_mobile(it)) {
            return false;
        }
        let is_own = |it: &str| it.strip_prefix(&self.code).is_some_and(|it| self.is_mobile(it));
        let is_twice = rest.is_some_and(is_own);
        let has_type = (1..=3).any(|it| digits.get(it..).is_some_and(is_own));
        if is_twice || has_type || self.mobile(digits).is_some() || self.has_lost(digits) {
            return true;
        }
        let is_short =
            digits.len() < usize::try_from(self.lengths.trailing_zeros()).unwrap_or_default();
        let begins = |it: &str| it.is_empty() || self.begins_mobile(it);
        let at_home = digits.strip_prefix(&self.home).filter(|_| !self.home.is_empty());
        is_short || rest.is_some_and(begins) || at_home.is_some_and(begins)
    }

    /// Whether a digit of the calling code, or one of the first behind it, is gone from a whole number: in Brazil the third one
    /// came later.
    fn has_lost(&self, digits: &str) -> bool {
        let whole = |at: usize, digit: char| {
            let (before, behind) = digits.split_at_checked(at)?;
            let whole = format!("{before}{digit}{behind}");
            whole.strip_prefix(&self.code).map(|it| self.is_mobile(it))
        };
        let mut places =
            (0..=self.code.len() + 2).flat_map(|at| ('0'..='9').map(move |it| (at, it)));
        places.any(|(at, digit)| whole(at, digit) == Some(true))
    }

    /// Whether a number that has the length and the first digit of a mobile one is given to nobody, and would be with a digit
    /// more or less.
    #[must_use]
    pub fn has_slipped(&self, digits: &str) -> bool {
        let Some(rest) = digits.strip_prefix(&self.code) else { return false };
        let is_given = |rest: &str, length: usize| {
            let mut own = self.given.iter().filter(|it| it.0 == length);
            own.any(|it| it.1.iter().any(|it| rest.starts_with(it)))
        };
        let length = rest.len();
        if self.given.is_empty() || is_given(rest, length) {
            return false;
        }
        // Numbers are recognised by their first four digits.
        let parts = (0..=4).filter_map(|at| rest.split_at_checked(at));
        parts.clone().any(|(before, behind)| {
            let less =
                behind.get(1..).is_some_and(|it| is_given(&[before, it].concat(), length - 1));
            less || ('0'..='9').any(|it| is_given(&format!("{before}{it}{behind}"), length + 1))
        })
    }

    /// Whether `digits` are written as a number at home that begins as no mobile number does: a landline.
    #[must_use]
    pub fn is_landline(&self, digits: &str) -> bool {
        let rest = digits.strip_prefix(&self.home).filter(|_| !self.home.is_empty());
        let longest = usize::try_from(self.lengths.ilog2()).unwrap_or_default();
        rest.is_some_and(|it| (5..=longest).contains(&it.len()) && !self.begins_mobile(it))
    }

    /// Whether `digits` are a number of another country, with its calling code.
    #[must_use]
    pub fn is_of_abroad(&self, digits: &str) -> bool {
        let codes = pack::NUMBERING.lines().filter_map(|it| it.split(';').nth(1));
        let mut codes = codes.filter(|it| !it.is_empty() && *it != self.code);
        // The fewest digits that a mobile number has with its code, and the most (ITU-T E.164).
        (9..=15).contains(&digits.len())
            && !digits.starts_with(&self.code)
            && codes.any(|it| digits.starts_with(it))
    }

    fn begins_mobile(&self, digits: &str) -> bool {
        let first = digits.bytes().next().map_or(u8::MAX, |it| it.wrapping_sub(b'0'));
        first < 10 && self.first >> first & 1 == 1
    }

    fn is_mobile(&self, digits: &str) -> bool {
        self.has_length(digits.len()) && self.begins_mobile(digits)
    }

    const fn has_length(&self, digits: usize) -> bool {
        digits < 32 && self.lengths >> digits & 1 == 1
    }
}

/// What follows a prefix of a few digits; quicker than `strip_prefix`, which calls the C library for each row.
fn behind<'digits>(prefix: &str, digits: &'digits str) -> Option<&'digits str> {
    digits.get(prefix.len()..).filter(|_| prefix.bytes().zip(digits.bytes()).all(|it| it.0 == it.1))
}

/// What mobile numbers of a country begin with, by their length; nothing where all have one.
fn given(country: &str) -> Vec<(usize, Vec<&'static str>)> {
    let own = pack::MOBILE.lines().filter_map(|it| it.split_once(';')).find(|it| it.0 == country);
    let of_length = |text: &'static str| {
        let (length, begins) = text.split_once(' ')?;
        Some((length.parse().ok()?, begins.split(' ').collect()))
    };
    own.into_iter().flat_map(|it| it.1.split(';')).filter_map(of_length).collect()
}

/// A set of small numbers, bit by bit; `None` when one is invalid.
fn bits(mut of: impl Iterator<Item = Option<u32>>) -> Option<u32> {
    of.try_fold(0_u32, |all, it| it.map(|it| all | 1 << it.min(31)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_number_is_whole_however_its_country_writes_it() {
        let check = |country: &str, digits: &str, whole: Option<(&str, &str)>| {
            let numbering = Numbering::of(country).unwrap();
            assert_eq!(
                numbering.mobile(digits).map(|it| (it.code, it.rest)),
                whole,
                "{country} {digits}"
            );
            assert_eq!(numbering.country(), country);
            assert_eq!(Numbering::parse(numbering.row()), Some(numbering));
        };
        let number = Some(("44", "7700900001"));
        for digits in
            ["447700900001", "07700900001", "7700900001", "00447700900001", "4407700900001"]
        {
            check("GB", digits, number);
        }
        for digits in ["0033612345678", "234150000000001", "0000012345", "77009", ""] {
            check("GB", digits, None);
        }
        check("US", "011447700900001", None);
        check("US", "2015550123", Some(("1", "2015550123")));
        check("RU", "89123456789", Some(("7", "9123456789")));
        for digits in ["5512345678", "5215512345678", "0445512345678", "015512345678"] {
            check("MX", digits, Some(("52", "5512345678")));
        }
        check("AD", "312345", None);
        assert_eq!(Numbering::of("UK"), None);
    }

    #[test]
    fn behind_a_plus_only_the_own_country_has_its_prefix_taken_out() {
        let numbering = Numbering::of("GB").unwrap();
        let number = Some(MobileNumber { code: "44", rest: "7700900001" });
        assert_eq!(numbering.mobile_from_abroad("4407700900001"), number);
        assert_eq!(numbering.mobile_from_abroad("447700900001"), number);
        assert_eq!(numbering.mobile_from_abroad("7700900001"), None);
    }

    #[test]
    fn a_number_with_a_digit_too_few_is_distinguished_from_those_of_other_countries() {
        let check = |country: &str, digits: &str, expected: bool| {
            let numbering = Numbering::of(country).unwrap();
            assert_eq!(numbering.is_misspelt(digits), expected, "{country} {digits}");
        };
        // Benin's of eight digits, until 2024, and one of today.
        for (digits, expected) in
            [("22997444444", true), ("97444444", true), ("2290197444444", false)]
        {
            check("BJ", digits, expected);
        }
        for digits in ["4860110316", "48601071", "60107127", "486010712711", "48", "4"] {
            check("PL", digits, true);
        }
        check("PL", "48601071271", false);
        check("PL", "447700900001", false);
        // After a plus, 8 is not a calling code.
        check("RU", "89121007919", true);
        check("RU", "79121007919", false);
        check("GB", "442079460000", false);
        for (country, digits) in
            [("GB", "19447700910666"), ("TH", "1966810142542"), ("PL", "1948601100666")]
        {
            check(country, digits, true);
        }
    }

    #[test]
    fn a_digit_that_is_gone_shows_where_numbers_have_several_lengths_too() {
        let check = |country: &str, digits: &str, expected: bool| {
            let numbering = Numbering::of(country).unwrap();
            assert_eq!(numbering.has_slipped(digits), expected, "{country} {digits}");
        };
        // Croatia's have nine digits, and those of 098 eight as well.
        check("HR", "38597700005", true);
        check("HR", "385977000050", false);
        check("HR", "38598234567", false);
        check("DE", "491701234567", false);
        check("DE", "49170123456", true);
        check("GB", "447700900001", false);
    }

    #[test]
    fn a_number_of_a_former_plan_is_none_that_customers_have_now() {
        let check = |country: &str, digits: &str, expected: bool| {
            let numbering = Numbering::of(country).unwrap();
            assert_eq!(numbering.is_former(digits), expected, "{country} {digits}");
        };
        for digits in [
            "1512345678",
            "15123456",
            "111512345678",
            "0111512345678",
            "295415123456",
            "54341151234567",
        ] {
            check("AR", digits, true);
        }
        for digits in ["5491112345678", "91112345678", "1112345678", "441512345678"] {
            check("AR", digits, false);
        }
        check("BR", "1187654321", true);
        check("BR", "551187654321", true);
        check("BR", "5511987654321", false);
        check("BR", "551177654321", false);
        check("GB", "1512345678", false);
    }
}
