//! Resuming from a restored copy of the ledger: what was paid after the copy was made stays paid.
//!
//! The anchor, outside the data folder, holds what every person has paid of each period; it is moved before any
//! receipt is given. So what it holds beyond the copy is all that can have been drawn for since. Where the anchor is
//! missing, or was restored as well, nobody knows that: everything of every period up to now counts as paid.
//! An entry says so, with the reason. Proof: charge.md.

#[cfg(test)]
mod crash;

use std::path::Path;
use std::sync::Arc;

use privacy::{Budget, Spending};

use crate::anchor::Anchor;
use crate::books::Sums;
use crate::charge::Ledger;
use crate::checkpoint::CheckpointSigner;
use crate::disk::{Disk, Patience};
use crate::entry::{Paid, Record, Restoration};
use crate::error::LedgerError;
use crate::storage::Storage;
use crate::verify::{Verified, check, check_copy};

/// How far numbers of charges are moved on where nobody knows which were given.
const UNKNOWN_NUMBERS: u64 = 1_000_000;

/// What the operator says of a copy that was restored.
#[derive(Clone, Copy, Debug)]
pub struct Restored<'a> {
    /// Why it was.
    pub reason: &'a str,
    /// The present month.
    pub month: &'a str,
    /// Whether everything of every month up to now may count as paid: needed where the anchor is lost, or was restored
    /// as well, so that it does not know what was paid since.
    pub count_all: bool,
}

impl Ledger {
    /// Opens a restored copy of the ledger in `dir` and records that it is gone on from.
    ///
    /// Guarantee: no period has more left than it had when the anchor was moved last, whatever copy this is.
    ///
    /// # Errors
    /// [`LedgerError::Newest`] when nothing was restored; [`LedgerError::Unbounded`] when only counting all would be
    /// safe and may not be done; [`LedgerError::Lie`] when the copy does not hold in itself.
    pub fn restore_on(
        disk: Arc<dyn Disk>,
        (dir, anchor): (&Path, &Path),
        signer: CheckpointSigner,
        restored: Restored<'_>,
        at: &str,
    ) -> Result<Self, LedgerError> {
        let storage = Storage::open(disk, dir, anchor, Patience::None)?;
        let (image, key) = (storage.read()?, signer.verifier());
        if !restored.count_all && check(&image, storage.place(), &key).is_ok() {
            return Err(LedgerError::Newest(dir.to_owned()));
        }
        let copy = check_copy(&image, storage.place(), &key)?;
        let is_bounded =
            !restored.count_all && image.anchor.as_ref().is_some_and(|it| bounds(it, &copy));
        if !is_bounded && !restored.count_all {
            return Err(LedgerError::Unbounded(dir.to_owned()));
        }
        let month = (!is_bounded).then(|| restored.month.to_owned());
        let record = restoration(image.anchor.as_ref(), &copy, month, restored.reason);
        let mut ledger = Self::over(storage, signer, &image, copy)?;
        ledger.append(Record::Restoration(record), at)?;
        Ok(ledger)
    }
}

/// Whether the anchor is newer than the copy and knows what was paid since.
///
/// The number of the next charge tells which is newer: every entry raises it, and no restoration lowers it. Length
/// does not: after a copy of 1 entry was restored by mistake, the anchor has seen 2, and still bounds the copy of 17.
/// A copy that has come as far as the anchor shows that the anchor is not the newest; but for a restoration under this
/// very anchor, which was cut short before the anchor moved.
fn bounds(seen: &Anchor, copy: &Verified) -> bool {
    let root = tlog_tiles::Hash(seen.head.root).to_string();
    let is_begun = match copy.entries.last().map(|it| &it.record) {
        Some(Record::Restoration(it)) => it.root == Some(root),
        _ => false,
    };
    let next_of_copy = copy.books.sums(copy.tree.size()).next;
    seen.sums
        .as_ref()
        .is_some_and(|sums| sums.is_readable() && (is_begun || next_of_copy < sums.next))
}

/// What the anchor has beyond the copy; `closed` is the last month of which nobody knows what was paid.
fn restoration(
    seen: Option<&Anchor>,
    copy: &Verified,
    closed: Option<String>,
    reason: &str,
) -> Restoration {
    let found = copy.books.sums(copy.tree.size());
    let sums = seen.and_then(|it| it.sums.clone()).filter(Sums::is_readable).unwrap_or_default();
    let unknown = if closed.is_some() { UNKNOWN_NUMBERS } else { 0 };
    let lost = sums.paid.into_iter().filter_map(|(period, paid)| {
        let of_all = copy.books.spending(&period).map(Spending::by_everybody);
        let lost = beyond(&paid, found.paid.get(&period), of_all.unwrap_or_default())?;
        Some((period, lost))
    });
    Restoration {
        reason: reason.to_owned(),
        seen: seen.map(|it| it.head.size),
        root: seen.map(|it| tlog_tiles::Hash(it.head.root).to_string()),
        lost: lost.collect(),
        // One more for the entry that says so.
        next: sums.next.max(found.next).saturating_add(1).saturating_add(unknown),
        closed: closed.max(sums.closed),
    }
}

/// What `paid` has beyond what the copy has, in which everybody paid `of_all`; `None` when that is nothing.
fn beyond(paid: &Paid, copy: Option<&Paid>, of_all: Budget) -> Option<Paid> {
    // Nobody knows which strata paid the charges that are lost.
    let known = copy.filter(|it| it.confined == paid.confined).and_then(Paid::cost);
    let lost = paid.cost()?.saturating_sub(known.unwrap_or(of_all));
    let lower = copy.is_some_and(|it| it.caps() != paid.caps());
    let (rho, delta) = (lost.rho.to_string(), lost.delta.to_string());
    // The loss then includes what the copy's own strata paid, and the mark keeps that from counting twice.
    let has_strata = copy.is_some_and(|it| it.confined.is_some());
    let confined = paid.confined.clone().filter(|_| known.is_none() && has_strata);
    (lost != Budget::ZERO || lower).then(|| Paid { rho, delta, confined, ..paid.clone() })
}
