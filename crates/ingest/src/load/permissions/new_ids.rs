//! Notices that a list has customers under new ids, as after the operator has changed the key with which it hashes them.
//!
//! The record cannot find an objector whose number and account have both changed, and only totals show that it happened.

use roaring::RoaringBitmap;
use vault::exclusions::is_mass;

use super::extent::Extent;
use super::known_month::{Known, KnownMonth};
use crate::people::customer_row::CustomerRow;
use crate::people::permissions::Permissions;
use crate::people::register::Status;

/// A list against the newest month.
#[derive(Default)]
pub struct NewIds {
    rows: u64,
    /// The rows of which the month knows neither number nor account.
    unknown_rows: u64,
    /// The ids of those of them that object in the delivery's own files.
    unknown_objecting_ids: u64,
    /// The persons of the month whom the list has.
    met: RoaringBitmap,
    /// The ids of the month's objectors that it has.
    objectors_met: u64,
}

impl NewIds {
    /// Takes a row, with what the month has of its person; `objects` if the delivery says so.
    pub fn take_row(
        &mut self,
        row: &CustomerRow<'_>,
        known: Known,
        objects: impl FnOnce() -> bool,
    ) {
        self.rows += 1;
        self.met.extend(known.person);
        let ids = 1 + u64::from(row.account.is_some());
        if known.status.is_none() {
            self.unknown_rows += 1;
            self.unknown_objecting_ids += if objects() { ids } else { 0 };
        } else if known.person.is_none() && known.status.is_some_and(Status::objected) {
            self.objectors_met += ids;
        }
    }

    /// The ids of objectors that the list lacks, if it may have these people under other ones.
    pub fn unmatched(&self, month: &KnownMonth, permissions: &Permissions) -> Option<Extent> {
        let missing = month.counted.saturating_sub(month.counted_among(&self.met));
        // A short list has only changes, and so lacks most people anyway.
        let is_whole = 2 * self.rows >= month.counted;
        if !(is_whole
            && is_mass(missing, month.counted)
            && is_mass(self.unknown_rows, month.counted))
        {
            return None;
        }
        let objected = month.register.entries().filter(|(_, _, status)| *status == Status::OUT);
        let among = u64::try_from(objected.count()).unwrap_or(u64::MAX);
        let unmatched = Extent { people: among.saturating_sub(self.objectors_met), among };
        // Files state their objections again under the new ids. Nobody does that for a request, so one is enough.
        let not_restated =
            Extent { people: unmatched.people.saturating_sub(self.unknown_objecting_ids), among };
        let has_requests =
            permissions.record.settled.objectors.values().any(|objector| objector.is_request);
        (unmatched.people > 0 && (has_requests || not_restated.is_mass())).then_some(unmatched)
    }
}
