//! Notices that a list has customers on each other's accounts, as when its columns were sorted apart.
//!
//! An objection follows the account, so such a list would pass objections on to strangers, and have their rows deleted.

use super::extent::Extent;
use super::known_month::{Known, KnownMonth};
use crate::people::customer_row::CustomerRow;
use crate::people::register::Status;

/// A list against the newest month.
#[derive(Default)]
pub struct CrossedAccounts {
    /// The rows with a known number on another person's account, among those with a known number and a known account.
    crossed: Extent,
    /// Whether an objector's number is on the account of somebody else who is counted.
    has_objector: bool,
}

impl CrossedAccounts {
    /// Takes a row, with what the month has of its person; `objects` if the record or the delivery says so.
    pub fn take_row(
        &mut self,
        row: &CustomerRow<'_>,
        month: &KnownMonth,
        known: Known,
        objects: impl FnOnce() -> bool,
    ) {
        let Some(of_number) = known.status else { return };
        let Some(account_holder) = month.of_account(row).and_then(Status::ordinal) else { return };
        let is_crossed = of_number.ordinal() != Some(account_holder);
        // A number that is not counted, such as a meter's, may be on anybody's account.
        if of_number.ordinal().is_some() {
            self.crossed.among += 1;
            self.crossed.people += u64::from(is_crossed);
        }
        self.has_objector = self.has_objector || is_crossed && objects();
    }

    /// The crossed rows, if they are a mass change that would pass an objection on.
    pub fn mass_change(&self) -> Option<Extent> {
        Some(self.crossed).filter(|crossed| self.has_objector && crossed.is_mass())
    }
}
