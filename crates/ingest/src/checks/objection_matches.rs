//! Checks that lists of objections match their customers.
//!
//! An unmatched id may belong to somebody who left long ago, or be spelt differently from all other files: in that case
//! people who objected would be counted. A list with too many unknown ids therefore fails its batch. The check needs
//! customers, so it is deferred to the batch that brings the first ones.

use std::collections::BTreeSet;

use error::{Code, Error, Result};
use publication::Period;

use crate::record::subscriber_id::{IdReader, SubscriberId};
use vault::manifest::Share;

/// The pseudonyms on the lists of a batch, and whether any record has each.
#[derive(Default)]
pub struct Listed {
    /// By pseudonym, each once, after [`Self::settle`].
    all: Vec<(u128, bool)>,
    /// The file that an error names.
    pub place: String,
    /// Whether the batch brings a list: one without a line is a list too.
    pub is_there: bool,
    /// Lines that write a number as no other file would, with their rows.
    odd: Vec<(u128, u64)>,
    /// Lines with a number of the country that has a digit too few or too many.
    misspelt: Vec<(u128, u64)>,
    /// Lines with a landline.
    landlines: Vec<(u128, u64)>,
    /// Lines with something other than a phone number, such as an account, a SIM or a span of numbers.
    foreign: Vec<(u128, u64)>,
    /// Lines with a phone number of another country, or of any when ids are read for none.
    elsewhere: Vec<Foreign>,
    /// Lines with a whole number of the country, and those with any id.
    numbers: Share,
    /// The row of each, by pseudonym after [`Self::settle`].
    rows: Vec<(u128, u64)>,
    /// Other ways to write ids that are not phone numbers.
    variants: Vec<Variant>,
}

/// A million ways to write ids, 48 MB: the first 100,000 lines of a list show how it writes them.
const VARIANTS_MOST: usize = 1_000_000;

/// Another way to write an id on a list.
struct Variant {
    pseudonym: u128,
    /// Of the id as the list writes it.
    own: u128,
    is_known: bool,
}

/// Whether a line of a list may be a number mixed with something else: a trailing name, two numbers in one field, a
/// letter for a digit, a prefix that no country has.
fn is_odd(text: &str) -> bool {
    let digits = text.chars().filter(char::is_ascii_digit).count();
    let is_hash = |it: char| it.is_ascii_hexdigit() || it == '-';
    digits >= 9 && (text.starts_with('0') || !text.chars().all(is_hash))
}

/// A phone number that does not belong to the operator's country, by its length and first digits.
struct Foreign {
    pseudonym: u128,
    row: u64,
    digits: usize,
    first: [u8; 2],
}

impl Listed {
    /// Records somebody on a list.
    pub fn add(&mut self, pseudonym: u128, is_known: bool) {
        self.all.push((pseudonym, is_known));
    }

    /// Records how a line spells an id, as it was read.
    pub fn written(&mut self, pseudonym: u128, id: &SubscriberId<'_>, row: u64, ids: &IdReader) {
        self.numbers.of += 1;
        self.rows.push((pseudonym, row));
        let text = String::from_utf8_lossy(id.as_bytes());
        if ids.is_whole_number(id) {
            self.numbers.part += 1;
            self.misspelt.extend(ids.has_slipped(id).then_some((pseudonym, row)));
            return;
        }
        if let ([one, other, ..], true) = (id.as_bytes(), id.is_phone_number()) {
            let (digits, first) = (text.len(), [*one, *other]);
            self.elsewhere.push(Foreign { pseudonym, row, digits, first });
        }
        if ids.is_landline(id) {
            self.landlines.push((pseudonym, row));
        } else if is_odd(&text) {
            self.odd.push((pseudonym, row));
        } else if ids.is_misspelt(id) {
            self.misspelt.push((pseudonym, row));
        } else if !id.is_phone_number() {
            self.foreign.push((pseudonym, row));
        }
    }

    /// Records another way to write the id that has the pseudonym `own`.
    pub fn may_be(&mut self, pseudonym: u128, own: u128, is_known: bool) {
        if self.variants.len() < VARIANTS_MOST {
            self.variants.push(Variant { pseudonym, own, is_known });
        }
    }

    /// Puts them in order, ready for [`Self::meet`].
    pub fn settle(&mut self) {
        self.variants.sort_unstable_by_key(|it| it.pseudonym);
        self.rows.sort_unstable();
        self.all.sort_unstable();
        // Known takes precedence over unknown.
        self.all.reverse();
        self.all.dedup_by_key(|it| it.0);
        self.all.reverse();
    }

    /// Marks `pseudonym` as found in a record; returns whether somebody objected under it.
    pub fn meet(&mut self, pseudonym: u128) -> bool {
        let from = self.variants.partition_point(|it| it.pseudonym < pseudonym);
        let variants = self.variants.iter_mut().skip(from);
        variants.take_while(|it| it.pseudonym == pseudonym).for_each(|it| it.is_known = true);
        let at = self.all.binary_search_by_key(&pseudonym, |it| it.0).ok();
        let own = at.and_then(|it| self.all.get_mut(it));
        own.is_some_and(|it| {
            it.1 = true;
            true
        })
    }

    /// How many of them some record has; `None` without a list.
    #[must_use]
    pub fn known(&self) -> Option<Share> {
        let number = |it: usize| u64::try_from(it).unwrap_or(u64::MAX);
        let known = self.all.iter().filter(|it| it.1).count();
        (!self.all.is_empty()).then(|| Share { part: number(known), of: number(self.all.len()) })
    }

    fn row_of(&self, id: u128) -> Option<u64> {
        let at = self.rows.partition_point(|it| it.0 < id);
        self.rows.get(at).filter(|it| it.0 == id).map(|it| it.1)
    }

    /// Whether somebody on a list is in no record.
    fn is_unknown(&self, id: u128) -> bool {
        let at = self.all.binary_search_by_key(&id, |it| it.0).ok();
        at.and_then(|it| self.all.get(it)).is_some_and(|it| !it.1)
    }

    /// The warning about listed ids that are in no record; nothing when all are matched.
    #[must_use]
    pub fn unknown(&self) -> Option<String> {
        let Share { part, of } = self.known()?;
        let rows = self.rows.iter().filter(|it| self.is_unknown(it.0)).map(|it| it.1);
        let rows = first_of(&rows.collect());
        let place = if rows.is_empty() { String::new() } else { format!(" (rows {rows})") };
        (part < of).then(|| {
            format!(
                "{} of {of} entries in the list of objections match no customer record{place}; former customers do \
                 not matter, but a person whose id is written differently in the customer record is still counted",
                of - part
            )
        })
    }

    /// Refuses rows of people in a month without a list of objections, where the month before had one.
    ///
    /// # Errors
    /// `I59` in that case.
    pub fn missing(month: Period) -> Error {
        Error::input(Code::I59, format!("there is no list of objections for {month}, but there was one for the month \
                                     before"))
            .allowed("a list for each month, even if empty; or [objections] min_share_of_last_month = 0 in \
                      quorate.toml, if lists are no longer delivered")
            .remedy("deliver the list with this batch, otherwise people who objected would be counted. Nothing of \
                     this batch was loaded")
    }

    /// Accepts a list if at most the share `unknown_max` of it matches nobody.
    ///
    /// # Errors
    /// `I59` when more are unknown.
    pub fn check(&self, unknown_max: f64) -> Result<()> {
        let Some(Share { part, of }) = self.known() else { return Ok(()) };
        if (Share { part: of - part, of }).ratio() <= unknown_max {
            return self.check_odd();
        }
        let what =
            format!("the list of objections matches too few customers: known: {part} of {of}");
        Err(Error::input(Code::I59, what)
            .at(&self.place)
            .allowed(format!("[objections] max_unknown_share = {unknown_max} in quorate.toml"))
            .remedy(
                "check that the list writes ids like the customer record ([numbers] country, the mapped column) and \
                 that this month's customers are loaded; raise the share if most people on the list are former \
                 customers. Nothing of this batch was loaded",
            ))
    }

    /// Refuses the first list of a month that is much shorter than that of the month before: the missing people would
    /// be counted again.
    ///
    /// # Errors
    /// `I59` when it has less than the share `least` of those `before`.
    pub fn check_length(&self, before: u64, least: f64) -> Result<()> {
        let now = self.known().map_or(0, |it| it.of);
        if !self.is_there || before == 0 || (Share { part: now, of: before }).ratio() >= least {
            return Ok(());
        }
        let what = format!(
            "the list of objections has {now} ids, but those of the month before had {before}"
        );
        Err(Error::input(Code::I59, what)
            .at(&self.place)
            .allowed(format!("[objections] min_share_of_last_month = {least} in quorate.toml"))
            .remedy(
                "deliver the complete list and not only the changes, otherwise missing people would be counted \
                 again. Lower the share if so many objections were withdrawn. Nothing of this batch was loaded",
            ))
    }

    /// Refuses a list with misspelt numbers while nobody is loaded whom it could match.
    ///
    /// # Errors
    /// `I59` in that case.
    pub fn check_spelling(&self) -> Result<()> {
        self.refuse(&self.misspelt().map(|it| it.1).collect())
    }

    /// Lines with a misspelt number or none; in a list of customer numbers, one of eight digits is not a phone number.
    fn misspelt(&self) -> impl Iterator<Item = &(u128, u64)> {
        let is_of_numbers = 2 * self.numbers.part >= self.numbers.of && self.numbers.part > 0;
        let plain = self.misspelt.iter().chain(&self.foreign).filter(move |_| is_of_numbers);
        // A person who objects with a landline has no SIM under that number. But a list without any mobile number of
        // the country is from another country, where what looks like a landline here is a mobile number.
        plain.chain(self.landlines.iter().filter(|_| self.numbers.part == 0))
    }

    /// Refuses lines that match nobody and are not plain ids: the people they refer to would be counted.
    fn check_odd(&self) -> Result<()> {
        let is_unknown = |id: &u128| self.is_unknown(*id);
        let otherwise = self.variants.iter().filter(|it| it.is_known && is_unknown(&it.own));
        let otherwise: BTreeSet<u64> = otherwise.filter_map(|it| self.row_of(it.own)).collect();
        if !otherwise.is_empty() {
            let what = format!(
                "{} lines of the list of objections would match a customer with or without `imsi-`, with different \
                 leading zeros or in a different case: rows {}",
                otherwise.len(),
                first_of(&otherwise)
            );
            return Err(Error::input(Code::I59, what)
                .at(&self.place)
                .allowed("ids in the same format as in the customer record")
                .remedy("write them in that format, otherwise these people would be counted. Nothing of this batch \
                         was loaded"));
        }
        let unknown = self.odd.iter().chain(self.misspelt()).filter(|it| is_unknown(&it.0));
        let at_home = self.without_code(is_unknown);
        self.refuse(&unknown.map(|it| it.1).chain(at_home).collect())
    }

    /// Lines that match nobody and have one to three digits less than all that match, which begin with the same two: those
    /// have a calling code in front, and these are written as they are dialled at home.
    fn without_code(&self, is_unknown: impl Fn(&u128) -> bool) -> Vec<u64> {
        let (unknown, known): (Vec<&Foreign>, Vec<&Foreign>) =
            self.elsewhere.iter().partition(|it| is_unknown(&it.pseudonym));
        let Some(one) = known.first() else { return Vec::new() };
        if known.iter().any(|it| (it.digits, it.first) != (one.digits, one.first)) {
            return Vec::new();
        }
        let is_short = |it: &&&Foreign| (1..=3).contains(&one.digits.saturating_sub(it.digits));
        unknown.iter().filter(is_short).map(|it| it.row).collect()
    }

    /// Refuses a list for these rows, if there are any.
    fn refuse(&self, odd: &BTreeSet<u64>) -> Result<()> {
        if !odd.is_empty() {
            let rows = first_of(odd);
            let what = format!(
                "{} lines of the list of objections match nobody and are not valid phone numbers, such as numbers \
                 with a digit too few or too many: rows {rows}",
                odd.len()
            );
            return Err(Error::input(Code::I59, what)
                .at(&self.place)
                .allowed("one number per line, in any of the formats in docs/mapping.md")
                .remedy("correct these lines, otherwise these people would be counted. Nothing of this batch was \
                         loaded"));
        }
        Ok(())
    }
}

/// The first ten rows, for a message.
fn first_of(rows: &BTreeSet<u64>) -> String {
    rows.iter().take(10).map(u64::to_string).collect::<Vec<_>>().join(", ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn half_a_list_may_be_unknown_and_not_more() {
        let mut listed = Listed::default();
        listed.check(0.0).unwrap();
        for id in [5, 3, 9, 3, 7] {
            listed.add(id, false);
        }
        listed.add(9, true);
        listed.settle();
        assert_eq!(listed.known(), Some(Share { part: 1, of: 4 }));
        let refused = listed.check(0.5).unwrap_err();
        assert!(
            refused.code() == "I59" && refused.to_string().contains("known: 1 of 4"),
            "{refused}"
        );
        assert!(listed.meet(3) && !listed.meet(4));
        assert_eq!(listed.known(), Some(Share { part: 2, of: 4 }));
        listed.check(0.5).unwrap();
        assert!(listed.check(0.4).is_err());
    }
}
