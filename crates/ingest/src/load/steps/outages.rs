//! Lists of outages: each is stored with the place of its cell, for the releases of all months.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::Load;
use crate::places::cells::Cells;
use crate::readers::rows::{Chunk, text_of, value_of, without_nought};
use crate::record::fields::outages::{CELL_ID, END, START};
use crate::record::rejection::Reason;
use crate::sources::discovery::SourceFile;
use error::Result;
use vault::facts;
use vault::outages::Outage;

/// From 1971 to 2098: warehouses write the first or the last day of their calendar for an open end.
const REAL_ENDS_MS: std::ops::Range<i64> = 31_536_000_000..4_070_908_800_000;

impl Load<'_> {
    /// Lists add up; a row replaces an earlier one of the same cell and start, which is how an open outage ends.
    pub(super) fn outages<'file>(
        &mut self,
        files: impl Iterator<Item = &'file SourceFile>,
        cells: &Cells,
    ) -> Result<()> {
        let mut files = files.peekable();
        if files.peek().is_none() {
            return Ok(());
        }
        let keyed = |it: Outage| ((it.cell.clone(), it.start), it);
        let mut all: BTreeMap<_, _> = self.vault.outages()?.into_iter().map(keyed).collect();
        let (masts, siblings, calendar) =
            (cells.mast_sites().1, cells.by_mast(), Arc::clone(&self.calendar));
        let outage = |chunk: &Chunk, row: usize| {
            let cell =
                text_of(chunk.text(CELL_ID), row).map(without_nought).ok_or(Reason::UnknownCell)?;
            let end = value_of(chunk.integer(END), row).filter(|it| REAL_ENDS_MS.contains(it));
            let start =
                value_of(chunk.integer(START), row).filter(|it| end.is_none_or(|end| *it <= end));
            let start = start.ok_or(Reason::BadTime)?;
            let number = cells.deployment_near(cell, calendar.locate(start).map(|it| it.day));
            let number = number.ok_or(Reason::UnknownCell)?;
            let (own, mast) = (cells.deployments()[number], masts[number]);
            let siblings = mast.and_then(|it| u32::try_from(siblings.get(&it)?.len()).ok());
            let (latitude, longitude) = (own.lat, own.lon);
            Ok(Outage {
                cell: cell.to_owned(),
                start,
                end,
                latitude,
                longitude,
                cells: siblings.unwrap_or(1),
            })
        };
        for file in files {
            let tally = self.read("outages", file, |_, chunk, tally| {
                let rows = chunk
                    .numbered()
                    .filter_map(|(row, number)| tally.add(number, outage(chunk, row)));
                all.extend(rows.map(keyed));
                Ok(())
            })?;
            self.book.add(file, tally);
        }
        self.manifest.reference.outages = Some(facts::write(self.batch, "outages", all.values())?);
        Ok(())
    }
}
