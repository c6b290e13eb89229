//! Where a postcode, or the start of one, lies in any geography.
//!
//! The first that knows a text decides: the operator's list of postcodes, the geography's own codes, and the centres of
//! British postcode sectors. The blank matters: `SG1 1` is a sector of SG1, and `SG11` is another district.

use std::fs;

use error::{Result, io_error};
use reference::{Geography, Level};
use vault::Vault;

use super::plain;

/// The shortest start of a foreign postcode that is looked up.
const START_LEAST: usize = 3;

pub struct Postcodes {
    /// The position of the sector around the centre of each British postcode sector.
    british: Vec<Option<usize>>,
    /// Lines such as `SG11AA,E01023758`, ascending. A national list has millions, so it stays one text.
    listed: String,
}

/// A British postcode, sector or district.
struct British {
    outward: String,
    /// `1AA`, `1` or nothing.
    inward: String,
}

impl British {
    fn read(text: &str) -> Option<Self> {
        let compact = plain(text).to_ascii_uppercase();
        let is_district = |it: &str| Geography::built_in().position(Level::District, it).is_some();
        let split = |outward_length: usize| {
            let (outward, inward) = compact.split_at_checked(outward_length)?;
            let is_inward = inward.len() <= 3
                && inward.char_indices().all(|(at, it)| (at == 0) == it.is_ascii_digit());
            (is_district(outward) && is_inward)
                .then(|| Self { outward: outward.to_owned(), inward: inward.to_owned() })
        };
        let first_word = text.split(|it: char| !it.is_alphanumeric()).find(|it| !it.is_empty())?;
        split(first_word.len())
            .or_else(|| (0..=3).find_map(|inward| split(compact.len().checked_sub(inward)?)))
    }
}

/// The postcode district of a British postcode or sector.
pub fn outward_part(text: &str) -> Option<String> {
    British::read(text).filter(|it| !it.inward.is_empty()).map(|it| it.outward)
}

impl Postcodes {
    pub const fn new(british: Vec<Option<usize>>) -> Self {
        Self { british, listed: String::new() }
    }

    /// Takes the list that was loaded last, if there is one.
    pub fn read_list(&mut self, vault: &Vault) -> Result<()> {
        if let Some(stored) = &vault.manifest().reference.postcodes {
            let path = vault.whole(stored)?;
            self.take_list(
                &fs::read_to_string(&path).map_err(|cause| io_error("read", &path, &cause))?,
            );
        }
        Ok(())
    }

    pub(super) fn take_list(&mut self, file: &str) {
        // A postcode outside the geography has no sector, and quotes would spoil the order.
        let lines = file.split_inclusive('\n').skip(1);
        self.listed = lines.filter(|it| !it.ends_with(",\n") && !it.starts_with('"')).collect();
    }

    /// The positions of the sectors that a text names, once for each of its postcodes that is known.
    pub fn sectors(&self, geography: &Geography, text: &str) -> Vec<usize> {
        let compact = plain(text).to_uppercase();
        let position = |code: &str| geography.position(Level::Sector, code);
        let listed = |start: &str, length: Option<usize>| {
            let own = self
                .starting_with(start)
                .filter(|(postcode, _)| length.is_none_or(|it| it == postcode.len()));
            Some(own.filter_map(|(_, sector)| position(sector)).collect::<Vec<_>>())
                .filter(|it| !it.is_empty())
        };
        let whole = |postcode: &str| {
            let (first, sector) = self.starting_with(postcode).next()?;
            position(sector).filter(|_| first == postcode)
        };
        let by_code =
            || [text.trim(), &compact, &compact.to_lowercase()].into_iter().find_map(position);
        // A spreadsheet may have dropped the list's leading zeros.
        if let Some(sector) =
            whole(&compact).or_else(|| whole(compact.trim_start_matches('0'))).or_else(by_code)
        {
            return vec![sector];
        }
        let of_britain = British::read(text).and_then(|British { outward, inward }| {
            let digit = inward.get(..1).unwrap_or_default();
            listed(&format!("{outward}{digit}"), Some(outward.len() + 3))
                .or_else(|| self.centres(&format!("{outward} {digit}")))
        });
        let is_foreign_start =
            compact.len() >= START_LEAST && self.british.iter().all(Option::is_none);
        let by_start = || is_foreign_start.then(|| listed(&compact, None)).flatten();
        // Without a list, sectors are the first digits of postcodes: 1012 has 1012 AB.
        let by_digits = || {
            let digits = compact.bytes().take_while(u8::is_ascii_digit).count().min(10);
            let sector = (2..=digits).rev().find_map(|length| position(&compact[..length]));
            sector.filter(|_| self.listed.is_empty()).map(|it| vec![it])
        };
        of_britain.or_else(by_start).or_else(by_digits).unwrap_or_default()
    }

    /// The sectors around the centres of the British postcode sectors whose codes start so.
    fn centres(&self, start: &str) -> Option<Vec<usize>> {
        let all = Geography::built_in().sectors.iter().zip(&self.british);
        let own = all
            .filter(|(postal, _)| postal.code.starts_with(start))
            .filter_map(|(_, around)| *around);
        Some(own.collect::<Vec<_>>()).filter(|it| !it.is_empty())
    }

    /// The listed postcodes that start so, each with the code of its sector.
    fn starting_with<'own>(
        &'own self,
        start: &'own str,
    ) -> impl Iterator<Item = (&'own str, &'own str)> {
        let bytes = self.listed.as_bytes();
        let line_around =
            |at: usize| bytes[..at].iter().rposition(|it| *it == b'\n').map_or(0, |it| it + 1);
        let (mut low, mut high) = (0, bytes.len());
        while low < high {
            let middle = low.midpoint(high);
            if bytes[line_around(middle)..] < *start.as_bytes() {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        let lines =
            self.listed[line_around(low)..].lines().take_while(move |it| it.starts_with(start));
        lines
            .filter_map(|it| it.split_once(','))
            .map(|(postcode, sector)| (postcode, sector.trim_matches('"')))
    }
}
