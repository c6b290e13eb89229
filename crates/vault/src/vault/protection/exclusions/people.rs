//! The one record of who may be counted: objections, withdrawals of consent, and the mass changes that wait for an officer.
//!
//! Proof: ../exclusions.md.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use error::{Code, Error, Result};
use serde::{Deserialize, Serialize};

use super::mass_change::{Decision, PendingChange, is_mass};
use super::restrictions::{Day, MonthRestrictions, Restrictions};

/// Everything that is known of people's permissions.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct PeopleRecord {
    /// The restrictions that are final, so that a purge deletes the rows.
    pub settled: Restrictions,
    /// By month, the pseudonyms that led to people who objected by request, and that give no lasting name by themselves.
    /// A load that meets such a number or account gives it one.
    pub other_names: BTreeMap<String, BTreeSet<u128>>,
    /// The newest month that has a list of objections.
    pub newest_list: Option<Day>,
    /// The mass changes on which an officer has not decided, or whose files are not loaded yet.
    pub pending: Vec<PendingChange>,
    /// The times in which the files of rejected changes were written, in microseconds since 1970. They may be loaded again.
    pub overruled: Vec<Range<i64>>,
}

impl PeopleRecord {
    /// The settled restrictions, and then those of each pending change.
    pub fn all_restrictions(&self) -> impl Iterator<Item = &Restrictions> {
        let pending = self.pending.iter().map(|change| &change.restrictions);
        std::iter::once(&self.settled).chain(pending)
    }

    /// The same, to be changed.
    pub fn all_restrictions_mut(&mut self) -> impl Iterator<Item = &mut Restrictions> {
        let pending = self.pending.iter_mut().map(|change| &mut change.restrictions);
        std::iter::once(&mut self.settled).chain(pending)
    }

    /// Whether any name is in it that means nothing without the key of the objectors.
    #[must_use]
    pub fn has_lasting_names(&self) -> bool {
        self.all_restrictions().any(|all| !(all.objectors.is_empty() && all.withdrawals.is_empty()))
    }

    /// Adds all that another record has, where it is not known which of the two is newer.
    pub(super) fn join(&mut self, other: Self) {
        self.join_requests(&other);
        self.settled.join(other.settled);
        self.newest_list = self.newest_list.max(other.newest_list);
        self.overruled.retain(|times| !other.overruled.contains(times));
        self.overruled.extend(other.overruled);
        for change in other.pending {
            match self.pending.iter_mut().find(|known| known.change.id == change.change.id) {
                Some(known) => known.restrictions.join(change.restrictions),
                None => self.pending.push(change),
            }
        }
    }

    /// Adds the requests of an older record. They never end, so this brings back nothing that was lifted since.
    pub(super) fn join_requests(&mut self, older: &Self) {
        let requests = older.settled.objectors.iter().filter(|(_, objector)| objector.is_request);
        for (name, objector) in requests {
            self.settled.add_objector(*name, *objector);
        }
        for (month, names) in &older.other_names {
            self.other_names.entry(month.clone()).or_default().extend(names);
        }
    }

    /// Drops the pseudonyms of the months that are not kept.
    pub(super) fn forget_months(&mut self, is_kept: impl Fn(&String) -> bool) {
        self.other_names.retain(|month, names| !names.is_empty() && is_kept(month));
        for restrictions in self.all_restrictions_mut() {
            restrictions
                .months
                .retain(|month, names| *names != MonthRestrictions::default() && is_kept(month));
        }
    }

    /// Carries out an officer's decision.
    ///
    /// # Errors
    /// `I86` when no such change waits, or when one is rejected that the newest files still state in full.
    pub fn decide(&mut self, id: &str, decision: Decision) -> Result<()> {
        let waits = |pending: &PendingChange| {
            pending.change.id == id
                && !(pending.change.is_confirmed && decision == Decision::Confirm)
        };
        let position = self.pending.iter().position(waits).ok_or_else(|| {
            Error::input(Code::I86, format!("no mass change `{id}` waits for a decision"))
                .remedy("`quorate exclusions show` lists those that do")
        })?;
        let change = &mut self.pending[position].change;
        match (decision, change.kind.counts_fewer()) {
            (Decision::Confirm, true) => {
                let confirmed = self.pending.remove(position);
                self.settled.join(confirmed.restrictions);
            }
            (Decision::Confirm, false) => change.is_confirmed = true,
            (Decision::Reject, true) if change.retracted == 0 => {
                return Err(Error::input(
                    Code::I86,
                    "the newest files still state the whole change",
                )
                .remedy(
                    "load the right files first: they show who has really objected or withdrawn",
                ));
            }
            (Decision::Reject, true) => self.drop_retracted(position),
            (Decision::Reject, false) => drop(self.pending.remove(position)),
        }
        Ok(())
    }

    /// Lifts what the newest files no longer state. The rest is settled, unless it is still a mass change.
    fn drop_retracted(&mut self, position: usize) {
        let mut rest = self.pending.remove(position);
        let mut restrictions = std::mem::take(&mut rest.restrictions);
        restrictions.retain(|name| rest.is_stated(name));
        let written = rest.on_list.written.max(rest.in_column.written);
        self.overruled.push(rest.first_written..written);
        rest.change.people = rest.change.people.saturating_sub(rest.change.retracted);
        rest.change.retracted = 0;
        if is_mass(rest.change.people, rest.change.among) {
            rest.restrictions = restrictions;
            self.pending.insert(position, rest);
        } else {
            self.settled.join(restrictions);
        }
    }
}
