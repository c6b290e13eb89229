//! The homes that a month hands to the next, for the load of its customer record. Nothing here leaves the vault.

use std::sync::Arc;

use datafusion::execution::TaskContext;
use publication::View;

use super::bound_and_count::each_person;
use super::derived_row::NO_SECTOR;
use super::month::{Ground, Month};
use super::sorted_rows::{PeopleCursor, RowCursor};
use super::{inputs, runtime, scans, stopped};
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
    let (inputs, everybody) = (inputs::of_stays(snapshot, true), 0..snapshot.persons);
    let scans = scans(snapshot, &inputs, std::slice::from_ref(&everybody))?;
    let mut month = Month::new(Arc::new(Ground::without_zones(snapshot)?), View::Migration);
    let read = async {
        let context = Arc::new(TaskContext::default());
        let mut streams = scans.iter().map(|it| it.execute(0, Arc::clone(&context)));
        let Some(people) = streams.next().transpose()? else { return Ok(()) };
        let rows = streams.zip(&inputs).map(|(rows, input)| Ok(RowCursor::new(rows?, input.kind)));
        let cursors = (PeopleCursor::new(people), rows.collect::<datafusion::error::Result<_>>()?);
        each_person(cursors, &everybody, |ordinal, person, days, earlier| {
            if snapshot.excluded.binary_search(&ordinal).is_ok() {
                return;
            }
            let own = (0..).zip(month.home(person, days.iter().map(|it| it.0)));
            let own = own.filter(|it| it.0 == 0 || it.1 != NO_SECTOR);
            let own = own.map(|(rank, sector)| EarlierHome { months_ago: 0, rank, sector });
            let all = own.chain(earlier.iter().copied().map(EarlierHome::unpack));
            let older = all.map(|it| EarlierHome { months_ago: it.months_ago + 1, ..it });
            older.filter(|it| usize::from(it.months_ago) < MONTHS).for_each(|it| each(ordinal, it));
        })
        .await
    };
    runtime(1)?.block_on(read).map_err(|cause| stopped(&cause))
}
