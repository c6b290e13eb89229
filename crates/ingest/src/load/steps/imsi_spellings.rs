//! Refuses one SIM under two ids, `imsi-234150000000001` and its digits, where an unknown id becomes a person.
//!
//! That phone would count twice, so 25 people could make a group of 50. An objection in either spelling holds for both.

use error::{Code, Error, Result};
use hashbrown::HashSet;

use super::Load;
use crate::people::register::Status;
use crate::record::subscriber_id::SubscriberId;
use crate::sources::discovery::SourceFile;

/// The new ids of a batch that have the prefix.
#[derive(Default)]
pub(super) struct PrefixedIds {
    /// The pseudonyms that their digits alone would have.
    as_digits: HashSet<u128>,
    /// The file of the first.
    place: String,
}

/// What the other spelling of an unknown id says about it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum OtherSpelling {
    /// Nothing: the id may become a person.
    Unknown,
    /// It has this pseudonym, which is on a list of objections and was not seen yet.
    Listed(u128),
    /// It objected before.
    Objects,
}

impl PrefixedIds {
    /// Checks the pseudonyms of all new people.
    ///
    /// # Errors
    /// `I33` when one of them also came with the prefix.
    pub(super) fn check(&self, mut new: impl Iterator<Item = u128>) -> Result<()> {
        if new.any(|pseudonym| self.as_digits.contains(&pseudonym)) {
            return Err(two_spellings("in this batch").at(&self.place));
        }
        Ok(())
    }
}

impl Load<'_> {
    /// Looks up the other spelling of an id that the month does not know, and notes the id if it has the prefix.
    ///
    /// # Errors
    /// `I33` when the month has that spelling.
    pub(super) fn other_spelling(
        &self,
        id: &SubscriberId<'_>,
        file: &SourceFile,
        prefixed: &mut PrefixedIds,
    ) -> Result<OtherSpelling> {
        let Some(other) = id.other_imsi_spelling() else { return Ok(OtherSpelling::Unknown) };
        let pseudonym = self.pseudonymiser.subscriber(&other);
        let has_prefix = other.as_bytes().len() < id.as_bytes().len();
        match self.people.register.find(pseudonym).first() {
            Some((_, Status::FORETOLD)) => Ok(OtherSpelling::Listed(pseudonym)),
            _ if self.permissions.objects(&other) => Ok(OtherSpelling::Objects),
            Some(_) => {
                let known = if has_prefix { "without" } else { "with" };
                let scope = format!("in {}, which has them {known} the prefix", self.period);
                Err(two_spellings(&scope).at(file.path.display()))
            }
            None => {
                if has_prefix {
                    if prefixed.as_digits.is_empty() {
                        prefixed.place = file.path.display().to_string();
                    }
                    prefixed.as_digits.insert(pseudonym);
                }
                Ok(OtherSpelling::Unknown)
            }
        }
    }
}

fn two_spellings(scope: &str) -> Error {
    let what = format!(
        "the same SIMs are written as `imsi-DIGITS` and as digits alone {scope}, so each would count as two people"
    );
    Error::input(Code::I33, what).allowed("one spelling in all files of a month").remedy(
        "remove `imsi-` from the ids, or add it to the others if the month is loaded with it; nothing of this batch was loaded",
    )
}
