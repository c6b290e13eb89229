//! Takes a file that comes after its day was sealed as a part of that day, which is then read again from all its files.
//!
//! Thursday's file of 09:00 comes on Saturday, in Friday's folder. Thursday has other hourly files, so this one adds to them.
//! It is recorded among them, and Thursday is outdated; `load/reread.rs` then stores what a timely feed would have given.
//! A file with the name of a recorded part takes its place in the same way.
//!
//! Any other file of a sealed day may replace it or add to it, and is left to the operator.

use error::Result;
use jiff::civil::Date;
use vault::day_checks::Decision;
use vault::list_history::{DayFile, DaySources, dates_in};

use super::Load;
use crate::checks::usual_parts::Parts;
use crate::readers::tally::Tally;
use crate::record::calendar::DaySet;
use crate::record::schema::Class;
use crate::seal::intake::SealedSet;
use crate::sources::discovery::SourceFile;
use crate::sources::months::local_days;
use crate::store::name_marks::unmarked;
use crate::store::name_parts::PartName;

/// A new version has at least so many tenths of the earlier one's bytes. One that overwrote it must only not be cut off,
/// but a smaller one in another folder may be an addition under the same name.
const TENTHS_IN_PLACE: u64 = 5;
const TENTHS_ELSEWHERE: u64 = 9;

impl Load<'_> {
    /// The recorded files of a class in this month and in the one before.
    pub(super) fn parts(&self, class: Class) -> Result<Parts> {
        let before = self.manifest.lists.get(&self.period.before()?.to_string());
        let months = before.into_iter().chain([&self.lists.history]);
        Ok(Parts::of(months.flat_map(|lists| &lists.of_class(class.name()).files)))
    }

    /// Records the late and the corrected parts among `files`, and outdates their days. Their rows wait in no quarantine.
    pub(super) fn take_late_parts(
        &mut self,
        class: Class,
        sealed: SealedSet,
        files: &[SourceFile],
        tallies: &mut [Tally],
    ) -> Result<()> {
        if sealed.replaced.is_some() {
            return Ok(());
        }
        let parts = self.parts(class)?;
        let arriving = Parts::named(files.iter().map(|file| file.label.as_str()));
        for (file, tally) in files.iter().zip(tallies).filter(|(file, _)| file.only.is_none()) {
            let Some((date, part)) = PartName::of(&file.label) else { continue };
            let late = self.days_with_late_rows(file, date, tally);
            let sources = self.lists.sources(class);
            // A day whose files are not all recorded cannot be read again.
            if late == 0 || late & !sources.traced != 0 {
                continue;
            }
            let days = match versions_of(sources, file)[..] {
                [] if parts.is_completed_by(date, &part, &arriving) => late,
                [earlier] if parts.is_divided(date) && replaces(file, &sources.files[earlier]) => {
                    late | sources.files.remove(earlier).days
                }
                _ => continue,
            };
            let (origin, mapping_digest) = (file.origin(), file.mapping_digest());
            sources.add_file(DayFile { origin, mapping_digest, bytes: file.bytes, days });
            self.outdate_by_parts(class, days);
            tally.pass_over_late_rows();
        }
        Ok(())
    }

    /// Has some days read again before anything counts them.
    pub(super) fn outdate_by_parts(&mut self, class: Class, days: DaySet) {
        let (period, sources) = (self.period, self.lists.sources(class));
        sources.outdated |= days;
        sources.held_back |= days;
        for day in dates_in(period, days) {
            if let Some(check) = sources.checks.get_mut(&day) {
                check.has_new_parts = true;
                check.decision.take_if(|decision| *decision == Decision::Skip);
            }
        }
    }

    /// The sealed days that would have got rows of a file, had it come on its `date`. Stragglers of earlier days would not.
    fn days_with_late_rows(&self, file: &SourceFile, date: Date, tally: &Tally) -> DaySet {
        let [first, _] = local_days(date, &file.mapping);
        let is_late = |day: Date| {
            self.calendar.number(day).is_some_and(|number| tally.late.contains_key(&number))
        };
        self.calendar.set(|day| self.period.contains(day) && day >= first && is_late(day))
    }
}

/// The positions of the recorded files that have a file's name, but for a mark such as `_v2`. One that was given by itself
/// has no folders in its label.
fn versions_of(sources: &DaySources, file: &SourceFile) -> Vec<usize> {
    let (words, name) = (unmarked(&file.label), name_of(&file.label));
    let is_version = |position: &usize| {
        let origin = &sources.files[*position].origin;
        let earlier = unmarked(&origin.label);
        origin.mapping == file.mapping.name
            && name_of(&origin.label) == name
            && (earlier.ends_with(&words) || words.ends_with(&earlier))
    };
    (0..sources.files.len()).filter(is_version).collect()
}

/// The words of a label without its folders and marks.
fn name_of(label: &str) -> Vec<String> {
    unmarked(label.rsplit('/').next().unwrap_or(label))
}

fn replaces(file: &SourceFile, earlier: &DayFile) -> bool {
    let is_in_place = earlier.origin.path == file.address();
    10 * file.bytes >= earlier.bytes * if is_in_place { TENTHS_IN_PLACE } else { TENTHS_ELSEWHERE }
}

#[cfg(test)]
mod tests {
    use super::name_of;

    #[test]
    fn a_marked_file_has_the_name_of_its_hour_and_of_no_other_probe() {
        let name = name_of("s1/PRB02_20261027T1400Z.csv.gz");
        assert_eq!(name_of("PRB02_20261027T1400Z_v2.csv.gz"), name);
        assert_ne!(name_of("s1/NORTH_PRB02_20261027T1400Z.csv.gz"), name);
    }
}
