//! Takes lists of customers and cells that come in deliveries of their own to the month before, and reads the days
//! again that corrected lists have outdated.
//!
//! Records arrive after their day, so a list that is written on 1 January serves December's last days, or mends December.

use error::{Code, Result};
use ingest::{Brings, Delivery, IngestReport};
use jiff::civil::Date;
use publication::Period;
use vault::Vault;

use super::{Night, Step};

impl Night<'_> {
    /// Loads the lists that the months of a delivery lack, from the next month's deliveries that have only lists.
    pub(super) fn borrow_lists(
        &self,
        brings: &Brings,
        all: &[Delivery],
        reports: &mut Vec<IngestReport>,
    ) -> Result<()> {
        let retention = &self.instance.config.retention;
        for &month in &brings.months {
            if self.date(self.clock.now())
                > month.days_after(retention.rows.min(retention.people))?
            {
                continue;
            }
            let record = Vault::open(self.instance)?.record(month);
            let mut lacks_customers = !brings.customers && record.persons == 0;
            let mut lacks_cells = !brings.cells && record.cells.is_empty();
            for other in all {
                let marked = Period::of(self.date(other.marked));
                if !(lacks_customers || lacks_cells) || ![marked, marked.before()?].contains(&month)
                {
                    continue;
                }
                let lists = other.brings(self.instance);
                let is_wanted = lacks_customers && lists.customers || lacks_cells && lists.cells;
                // A list of the month itself is loaded in its turn. So is a refused one, which is reported then.
                if is_wanted
                    && lists.months.is_empty()
                    && (marked == month || self.lend(other, month, reports).is_ok())
                {
                    lacks_customers &= !lists.customers;
                    lacks_cells &= !lists.cells;
                }
            }
        }
        Ok(())
    }

    /// Loads a delivery that has only lists into the month before, until that month is due and the next has begun.
    pub(super) fn mend_month_before(
        &self,
        delivery: &Delivery,
        brings: &Brings,
        reports: &mut Vec<IngestReport>,
    ) -> Result<()> {
        let (marked, vault) = (self.date(delivery.marked), Vault::open(self.instance)?);
        let month = Period::of(marked).before()?;
        let has_days = |month| {
            let record = vault.record(month);
            !(record.presence.days.is_empty() && record.visit.days.is_empty())
        };
        let is_open =
            marked <= self.instance.config.run.release_day(month)? || !has_days(Period::of(marked));
        if brings.months.is_empty()
            && (brings.customers || brings.cells)
            && has_days(month)
            && is_open
        {
            self.lend(delivery, month, reports)?;
        }
        Ok(())
    }

    fn lend(&self, lists: &Delivery, month: Period, reports: &mut Vec<IngestReport>) -> Result<()> {
        match self.ingest(std::slice::from_ref(&lists.folder), Some(month), &[], reports) {
            // The month's key is destroyed.
            Err(cause) if cause.code() == Code::I48 => Ok(()),
            loaded => loaded,
        }
    }

    /// Reads outdated days again. The status names those that cannot be read and that a release waits for.
    pub(super) fn reread(&mut self) {
        // The other steps report a vault that cannot be read.
        let Ok(vault) = Vault::open(self.instance) else { return };
        for month in vault.periods().unwrap_or_default() {
            self.step("correction", |night| {
                let reread = ingest::reread(night.instance, month, night.clock)?;
                if !reread.done.is_empty() {
                    let mut notes = [reread.changes, reread.left].concat();
                    notes.push("figures that are already published stay as they are".to_owned());
                    reread.days.into_iter().for_each(|(class, day)| night.note_change(class, day));
                    return Ok(Some(Step { notes, ..night.did(reread.done.join("; ")) }));
                }
                let mut waiting = vault.outdated_days().into_iter();
                let is_awaited = waiting
                    .any(|(class, day)| month.contains(day) && !vault.is_decided(class, day));
                Ok(is_awaited.then(|| Step {
                    notes: reread.left,
                    ..Step::waiting(format!("{month} has outdated days"))
                }))
            });
        }
    }

    fn date(&self, instant: jiff::Timestamp) -> Date {
        self.instance.zone().to_datetime(instant).date()
    }
}
