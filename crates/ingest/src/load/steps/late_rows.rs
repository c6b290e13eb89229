//! Notes how many rows each day got, and has a day read again when many of its rows come in later files.
//!
//! A log that is rotated at 06:25 has three quarters of Monday in Tuesday's file. That file is then recorded as one of Monday's,
//! and Monday is outdated; `load/reread.rs` replaces it from both. A few stragglers only go into quarantine.

use error::Result;
use publication::Period;
use vault::day_checks::{DayCheck, Delivery};
use vault::list_history::DayFile;

use super::Load;
use crate::readers::tally::{RowsOfPeople, Tally};
use crate::record::calendar::{DaySet, days_where};
use crate::record::schema::Class;
use crate::seal::intake::SealedSet;
use crate::sources::discovery::SourceFile;
use crate::store::name_dates::dates;

/// Three late rows for a hundred that came in time complete a day.
const LATE_PERCENT: u64 = 3;

impl Load<'_> {
    /// Records the kept and the unplaced rows of the `taken` days.
    pub(super) fn count_rows_of_days(
        &mut self,
        class: Class,
        sealed: SealedSet,
        taken: DaySet,
        tallies: &[Tally],
    ) {
        let anew = sealed.replaced.unwrap_or(taken & !sealed.days);
        for (number, day) in self.calendar.days() {
            let kept: u64 = tallies.iter().filter_map(|tally| tally.by_day.get(&number)).sum();
            let is_anew = anew >> number & 1 == 1;
            if !is_anew && (kept == 0 || sealed.days >> number & 1 == 0) {
                continue;
            }
            let check =
                self.lists.history.of_class_mut(class.name()).checks.entry(day).or_default();
            // What was decided of other files does not hold for these.
            if is_anew && !self.lists.is_rereading {
                *check = DayCheck::default();
            }
            check.has_new_parts &= !is_anew;
            check.hundreds_of_rows = kept / 100 + if is_anew { 0 } else { check.hundreds_of_rows };
            let unplaced = RowsOfPeople::of_a_quorum(
                tallies.iter().filter_map(|tally| tally.unplaced.get(&number)),
            );
            check.unplaced_permille =
                1_000 * unplaced / (100 * check.hundreds_of_rows + unplaced).max(1);
        }
    }

    /// Outdates each sealed day of which the files of other days bring many rows, in this month or the one before.
    pub(super) fn complete_by_late_rows(
        &mut self,
        class: Class,
        files: &[SourceFile],
        tallies: &[Tally],
    ) -> Result<()> {
        for day in self.period.before()?.days().chain(self.period.days()) {
            let (Some(number), month) = (self.calendar.number(day), Period::of(day)) else {
                continue;
            };
            // A file that names the day may as well replace it, which only the operator knows.
            let is_of_other_days = |file: &SourceFile| {
                let named = dates(&file.label);
                !named.is_empty() && !named.contains(&day)
            };
            let late = files
                .iter()
                .zip(tallies)
                .filter_map(|(file, tally)| Some((file, tally.late.get(&number)?)));
            let late: Vec<_> = late.filter(|(file, _)| is_of_other_days(file)).collect();
            let lists = if month == self.period {
                Some(&mut self.lists.history)
            } else {
                self.manifest.lists.get_mut(&month.to_string())
            };
            let Some(sources) = lists.map(|lists| lists.of_class_mut(class.name())) else {
                continue;
            };
            let rows = RowsOfPeople::of_a_quorum(late.iter().map(|(_, rows)| *rows));
            let Some(check) = sources
                .checks
                .get_mut(&day)
                .filter(|check| rows > LATE_PERCENT * check.hundreds_of_rows)
            else {
                continue;
            };
            check.delivery = Delivery::CompletedLate;
            let days = days_where(month, |date| date == day);
            sources.outdated |= days;
            sources.held_back |= days;
            for (file, _) in late {
                sources.add_file(DayFile {
                    origin: file.origin(),
                    mapping_digest: file.mapping_digest(),
                    bytes: file.bytes,
                    days,
                });
            }
        }
        Ok(())
    }
}
