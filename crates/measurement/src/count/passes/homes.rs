//! The homes that a month hands to the next, for the load of its customer record. Nothing here leaves the vault.

use std::sync::Arc;

use crate::count::deriving::month::{Ground, Month};
use crate::count::reading::blocks::Sources;
use crate::count::reading::inputs;
use crate::count::reading::withheld;
use crate::count::rows::derived_row::NO_SECTOR;
use error::Result;
use vault::Snapshot;
use vault::homes::{EarlierHome, MONTHS};

/// Calls `each` with the ordinal of every person of a month who is counted, and with each sector of the person's homes as
/// the next month sees them.
///
/// # Errors
/// A fault when the vault cannot be read.
pub fn homes_for_next_month(
    snapshot: &Snapshot,
    mut each: impl FnMut(u32, EarlierHome),
) -> Result<()> {
    if snapshot.persons == 0 {
        return Ok(());
    }
    let mut sources = Sources::default();
    let earlier =
        sources.add(&inputs::of_stays(snapshot, true), &withheld::of_earlier_homes(snapshot)?);
    let mut month = Month::new(Arc::new(Ground::of(snapshot)?));
    sources.read((&sources.open(snapshot)?, true), &(0..snapshot.persons), &[], |block| {
        block.each_month(|(at, ordinal), person, days| {
            if snapshot.excluded.binary_search(&ordinal).is_ok() {
                return Ok(());
            }
            let own = (0..).zip(month.of(person, days).home());
            let own = own.filter(|it| it.0 == 0 || it.1 != NO_SECTOR);
            let own = own.map(|(rank, sector)| EarlierHome { months_ago: 0, rank, sector });
            let earlier = block.lists[earlier].of(at).iter().copied().map(EarlierHome::unpack);
            let older = own.chain(earlier);
            let older = older.map(|it| EarlierHome { months_ago: it.months_ago + 1, ..it });
            older.filter(|it| usize::from(it.months_ago) < MONTHS).for_each(|it| each(ordinal, it));
            Ok(())
        })
    })
}
