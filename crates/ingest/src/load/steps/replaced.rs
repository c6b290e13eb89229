//! Days whose rows take the place of others.

use super::Load;
use crate::reports::load_report::{IngestReport, ReplacedDay};
use crate::seal::SealedDays;
use error::{Code, Error, Result};
use vault::manifest::TableRecord;
use vault::table::row_count;

impl Load<'_> {
    /// Records which days of a table hold other rows now, and how many.
    ///
    /// # Errors
    /// `I52` when one would be emptied.
    pub(super) fn note_replaced(
        &self,
        record: &TableRecord,
        sealed: &SealedDays,
        name: &'static str,
        report: &mut IngestReport,
    ) -> Result<()> {
        let mut all = Vec::new();
        for (day, rows) in sealed.rows.iter().cloned() {
            if rows == 0 {
                let what = format!("the files have no rows for {day}, which would be emptied");
                let error = Error::input(Code::I52, what)
                    .allowed("files with rows for every day that is replaced")
                    .remedy("check the days and the files; nothing was replaced");
                self.refuse(error, report)?;
            }
            let before = record.days.get(&day).map(|it| self.vault.table(it)).transpose()?;
            let rows_before = before.map_or(Ok(0), |it| row_count(&it))?;
            if 2 * rows < rows_before {
                report.warnings.push(format!(
                    "{name}: {day} has {rows} rows now, and had {rows_before}: check that no file of that day is \
                     missing"
                ));
            }
            all.push(ReplacedDay { day, rows_before, rows });
        }
        report.days_replaced.insert(name, all);
        Ok(())
    }
}
