//! The sector of a postcode: by the rule of the built-in geography, or by the operator's list.

mod directory;

use std::collections::HashMap;
use std::path::Path;
use std::sync::Arc;

use reference::{Geography, Level};
use serde::{Deserialize, Serialize};

use crate::places::zone_codes::ZoneCodes;
use crate::readers::rows::{Chunk, text_of};
use crate::readers::tally::Tally;
use crate::record::characters::{as_name, in_plain_letters};
use crate::record::fields::postcodes;
use crate::record::rejection::Reason;
use error::Result;
use vault::batch::Batch;
use vault::facts;
use vault::manifest::Stored;
use vault::population::WIDER_POSTCODES;

pub use directory::find_table;

/// In place of the sector of a postcode that lies outside the geography, and of one that is listed in two.
const ELSEWHERE: usize = usize::MAX - 1;
const IN_TWO: usize = usize::MAX;

/// The stored sector of a postcode that several share.
const SHARED: &str = "*";

/// A postcode as the vault keeps it; one that lies elsewhere has an empty sector.
#[derive(Serialize, Deserialize)]
struct StoredPostcode {
    postcode: String,
    sector: String,
}

/// Finds the sector of a postcode.
pub struct Postcodes {
    geography: Arc<Geography>,
    list: Option<HashMap<Box<str>, usize>>,
    /// The sectors of an operator's own zones by their codes without blanks; none where two would be the same.
    bare: HashMap<String, Option<usize>>,
    /// How many digits all of those codes have, if they are numbers of one length: longer postcodes begin with one.
    digits: Option<usize>,
    /// The prefixes that a postcode may have for the operator's own country, as in `HR-10000`.
    signs: Vec<String>,
}

/// The signs of countries on vehicles (UN Convention on Road Traffic, 1968), where they are not their codes of two letters.
const SIGNS: [(&str, &str); 24] = [
    ("AT", "A"),
    ("BA", "BIH"),
    ("BE", "B"),
    ("DE", "D"),
    ("EE", "EST"),
    ("ES", "E"),
    ("FI", "FIN"),
    ("FR", "F"),
    ("GB", "UK"),
    ("HU", "H"),
    ("IE", "IRL"),
    ("IT", "I"),
    ("LI", "FL"),
    ("LU", "L"),
    ("ME", "MNE"),
    ("MK", "NMK"),
    ("NO", "N"),
    ("PT", "P"),
    ("RS", "SRB"),
    ("RU", "RUS"),
    ("SE", "S"),
    ("SI", "SLO"),
    ("SM", "RSM"),
    ("UA", "UKR"),
];

impl Postcodes {
    /// By the rule that a sector is the start of its postcodes, as in Great Britain, or the postcode itself.
    #[must_use]
    pub fn by_rule(geography: Arc<Geography>) -> Self {
        let mut bare = HashMap::new();
        if !geography.is_built_in() {
            for (at, sector) in geography.sectors.iter().enumerate() {
                bare.entry(compact(&sector.code)).and_modify(|it| *it = None).or_insert(Some(at));
            }
        }
        let is_number = |it: &String| it.bytes().all(|it| it.is_ascii_digit());
        let digits = bare.keys().next().map(String::len);
        let digits = digits.filter(|all| bare.keys().all(|it| is_number(it) && it.len() == *all));
        Self { geography, list: None, bare, digits, signs: Vec::new() }
    }

    /// By a list without a postcode yet.
    #[must_use]
    pub fn listed(geography: Arc<Geography>) -> Self {
        let (list, bare) = (Some(HashMap::new()), HashMap::new());
        Self { geography, list, bare, digits: None, signs: Vec::new() }
    }

    /// The same for customers of a country: a postcode may have its country prefix, and has no sector with a foreign
    /// one.
    #[must_use]
    pub fn of_country(self, country: Option<&str>) -> Self {
        let sign = SIGNS.iter().find(|it| Some(it.0) == country).map(|it| it.1);
        Self { signs: country.into_iter().chain(sign).map(str::to_owned).collect(), ..self }
    }

    /// By a stored list; a postcode whose sector the geography does not know is in none.
    ///
    /// # Errors
    /// `F10` when the file is damaged.
    pub fn read(geography: Arc<Geography>, path: &Path) -> Result<Self> {
        let mut list = HashMap::new();
        for StoredPostcode { postcode, sector } in facts::read(path)? {
            if let Some(sector) = geography
                .position(Level::Sector, &sector)
                .or(sector.is_empty().then_some(ELSEWHERE))
                .or((sector == SHARED).then_some(IN_TWO))
            {
                list.insert(postcode.into(), sector);
            }
        }
        Ok(Self { list: Some(list), ..Self::listed(geography) })
    }

    /// Takes the rows of a list.
    pub fn take(&mut self, chunk: &Chunk, codes: &ZoneCodes, tally: &mut Tally) {
        for (row, number) in chunk.numbered() {
            let sector = text_of(chunk.text(postcodes::SECTOR), row);
            let sector = sector.and_then(|it| sector_of_code(it, codes, &self.geography));
            self.add(number, text_of(chunk.text(postcodes::POSTCODE), row), sector, tally);
        }
    }

    /// Takes a row; a postcode in two sectors is in neither, so its customers live where they spend their nights.
    fn add(
        &mut self,
        number: u64,
        postcode: Option<&str>,
        sector: Option<usize>,
        tally: &mut Tally,
    ) {
        let found = postcode.map(compact).filter(|it| !it.is_empty());
        let known = found.zip(sector).ok_or(Reason::UnknownZone);
        let list = self.list.get_or_insert_default();
        let known = known.and_then(|(postcode, sector)| match list.get(postcode.as_str()) {
            _ if sector == ELSEWHERE => {
                list.entry(postcode.into()).or_insert(ELSEWHERE);
                Err(Reason::PostcodeElsewhere)
            }
            Some(other) if ![sector, ELSEWHERE].contains(other) => {
                list.insert(postcode.into(), IN_TWO);
                Err(Reason::TwoZones)
            }
            _ => Ok((postcode, sector)),
        });
        if let Some((postcode, sector)) = tally.add(number, known) {
            list.insert(postcode.into(), sector);
        }
    }

    /// Each postcode of the list with the position of its sector, in no order.
    pub fn listed_ones(&self) -> impl Iterator<Item = (&str, usize)> {
        let known = self.list.iter().flatten().filter(|it| *it.1 < ELSEWHERE);
        known.map(|it| (&**it.0, *it.1))
    }

    /// Writes the list into a batch.
    ///
    /// # Errors
    /// A fault when the file cannot be written.
    pub fn seal(&self, batch: &Batch) -> Result<Stored> {
        let mut sorted: Vec<_> = self.list.iter().flatten().collect();
        sorted.sort_unstable();
        // A list for Great Britain has a few of Northern Ireland, and is no wider for that.
        let is_wider =
            10 * sorted.iter().filter(|(_, sector)| **sector == ELSEWHERE).count() > sorted.len();
        let kept = sorted.into_iter().map(|(postcode, sector)| {
            let shared = (*sector == IN_TWO).then(|| SHARED.to_owned());
            let sector = self.geography.sectors.get(*sector).map(|it| it.code.clone()).or(shared);
            StoredPostcode { postcode: postcode.to_string(), sector: sector.unwrap_or_default() }
        });
        facts::write(batch, if is_wider { WIDER_POSTCODES } else { "postcodes" }, kept)
    }

    /// The number of the sector of a postcode in any spacing and case.
    #[must_use]
    pub fn sector(&self, postcode: &str) -> Option<usize> {
        match &self.list {
            None => {
                let postcode = in_plain_letters(postcode);
                let postcode = self.whole(&postcode);
                let own = || self.geography.position(Level::Sector, postcode);
                let bare = |text: &str| self.bare.get(&compact(text)).copied().flatten();
                // The name of a town or the number of a street may follow it.
                let first = || bare(postcode.split([' ', '-']).next()?);
                self.geography
                    .position_of_postcode(postcode)
                    .or_else(own)
                    .or_else(|| bare(postcode))
                    .or_else(first)
                    .or_else(|| self.begun(postcode))
                    .or_else(|| self.geography.position_of_postcode(&compact(postcode)))
            }
            Some(_) => self.entry(postcode).filter(|it| *it < ELSEWHERE),
        }
    }

    /// Whether the list has a postcode, so that nothing is wrong with it even if it is shared or lies elsewhere.
    #[must_use]
    pub fn is_listed(&self, postcode: &str) -> bool {
        self.entry(postcode).is_some()
    }

    /// Whether the list has postcodes outside the geography, and none in it.
    #[must_use]
    pub fn lies_elsewhere(&self) -> bool {
        self.list
            .as_ref()
            .is_some_and(|all| !all.is_empty() && all.values().all(|it| *it == ELSEWHERE))
    }

    /// What the list says of a postcode; the list may have lost its leading zeros.
    fn entry(&self, postcode: &str) -> Option<usize> {
        let list = self.list.as_ref()?;
        let listed = |text: &str| {
            let postcode = compact(text);
            list.get(postcode.as_str())
                .or_else(|| list.get(postcode.trim_start_matches('0')))
                .copied()
        };
        let plain = in_plain_letters(postcode);
        let whole = self.whole(&plain);
        // A finer part may follow a hyphen, as in `87501-2345`.
        listed(whole).or_else(|| {
            listed(whole.split_once('-').map(|(start, _)| start).filter(|start| start.len() >= 4)?)
        })
    }

    /// The sector whose number a longer one begins with.
    fn begun(&self, postcode: &str) -> Option<usize> {
        let is_number = postcode.bytes().all(|it| it.is_ascii_digit());
        let start = postcode.get(..self.digits?).filter(|_| is_number)?;
        self.bare.get(start).copied().flatten()
    }

    /// The sector of a postcode with the given number of digits, which may have lost leading zeros; a longer number is
    /// foreign and has no sector.
    #[must_use]
    pub fn sector_of_digits(&self, postcode: &str, digits: usize) -> Option<usize> {
        let postcode = in_plain_letters(postcode);
        let postcode = self.whole(&postcode);
        let is_longer = postcode.len() > digits && postcode.bytes().all(|it| it.is_ascii_digit());
        if is_longer { None } else { self.sector(&format!("{postcode:0>digits$}")) }
    }

    /// How many digits a postcode has, where sectors are numbers that postcodes begin with.
    #[must_use]
    pub fn length_of(&self, postcode: &str) -> Option<usize> {
        let digits = self.whole(postcode);
        let is_long_enough = self.digits.is_some_and(|it| digits.len() >= it);
        (is_long_enough && digits.bytes().all(|it| it.is_ascii_digit())).then_some(digits.len())
    }

    /// How many digits an unmatched postcode would have with its leading zeros restored; `None` if that would not help.
    #[must_use]
    pub fn digits_of(&self, postcode: &str) -> Option<usize> {
        let digits = self.whole(postcode);
        let is_number = !digits.is_empty() && digits.bytes().all(|it| it.is_ascii_digit());
        let mut longer = (digits.len() + 1..=digits.len() + 3).filter(|_| is_number);
        longer.find(|it| self.sector(&format!("{digits:0>it$}")).is_some())
    }

    /// A postcode without blanks around it, its country in front and the fraction that a program gave it.
    fn whole<'text>(&self, postcode: &'text str) -> &'text str {
        let postcode = postcode.trim();
        let parts = postcode.split_once(['-', ' ']);
        let is_own = |it: &&(&str, &str)| {
            it.1.starts_with(|it: char| it.is_ascii_digit())
                && self.signs.iter().any(|sign| sign.eq_ignore_ascii_case(it.0))
        };
        let postcode = parts.as_ref().filter(is_own).map_or(postcode, |it| it.1);
        let bare = postcode.strip_suffix(".0").unwrap_or(postcode);
        if bare.bytes().all(|it| it.is_ascii_digit()) { bare } else { postcode }
    }
}

/// The sector that a field names; [`ELSEWHERE`] for one of another region.
fn sector_of_code(field: &str, codes: &ZoneCodes, land: &Geography) -> Option<usize> {
    land.position(Level::Sector, field).or_else(|| {
        let code = codes.code_in(field, land);
        let is_elsewhere =
            !land.is_built_in() && land.find(&code).is_none() && codes.resembles(&code);
        land.position(Level::Sector, &code).or(is_elsewhere.then_some(ELSEWHERE))
    })
}

/// Without spaces and hyphens, in capitals.
fn compact(postcode: &str) -> String {
    let name = as_name(&in_plain_letters(postcode));
    let letters = name.chars().filter(|it| *it != ' ' && *it != '-');
    letters.flat_map(char::to_uppercase).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn zones(codes: [&str; 3]) -> Postcodes {
        let bare = (0..).zip(codes).map(|(at, code)| (compact(code), Some(at))).collect();
        let mut own = Postcodes::by_rule(Arc::clone(Geography::built_in()));
        own.digits = Some(4);
        own.bare = bare;
        own
    }

    #[test]
    fn a_postcode_of_an_own_zone_is_found_as_files_write_it() {
        let own = zones(["15 00", "0150", "1200"]);
        for (written, sector) in [
            ("1500", Some(0)),
            ("1500.0", Some(0)),
            ("15 00", Some(0)),
            ("1500-123", Some(0)),
            ("1500 Town", Some(0)),
            ("15001", Some(0)),
            ("150", None),
            ("15x01", None),
        ] {
            assert_eq!(own.sector(written), sector, "{written}");
        }
        let own = own.of_country(Some("AT"));
        for (written, sector) in
            [("AT-1500", Some(0)), ("A 1500", Some(0)), ("a-1500.0", Some(0)), ("D-1500", None)]
        {
            assert_eq!(own.sector(written), sector, "{written}");
        }
        assert_eq!((own.digits_of("150"), own.digits_of("77")), (Some(4), None));
        let lengths = ["150", "1500", "15001", "15000 Town"].map(|it| own.length_of(it));
        assert_eq!(lengths, [None, Some(4), Some(5), None]);
        let of_four = ["150", "1500.0", "15001"].map(|it| own.sector_of_digits(it, 4));
        assert_eq!(of_four, [Some(1), Some(0), None]);
    }
}
