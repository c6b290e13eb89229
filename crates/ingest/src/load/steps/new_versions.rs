//! Takes a replaced file's rows out of the other days that they went to.
//!
//! Monday's file has a clock that is two hours late, so some of its rows are stored under Tuesday. Its new version replaces
//! Monday. It also takes the old one's place among Tuesday's files, and Tuesday is outdated; `load/reread.rs` reads it again.

use publication::Period;
use vault::day_checks::Delivery;
use vault::list_history::{DayFile, DaySources, dates_in};
use vault::spans;

use super::Load;
use crate::record::calendar::{DaySet, days_where};
use crate::record::schema::Class;
use crate::sources::discovery::SourceFile;
use crate::store::name_dates::dates;

impl Load<'_> {
    /// Outdates the days beyond the `replaced` ones that were read from an earlier version of one of `files`.
    pub(super) fn supersede_versions(
        &mut self,
        class: Class,
        replaced: DaySet,
        files: &[SourceFile],
    ) {
        let replaced_dates: Vec<_> = dates_in(self.period, replaced).collect();
        let checks = &self.lists.history.of_class(class.name()).checks;
        let was_doubted = replaced_dates
            .iter()
            .any(|day| checks.get(day).is_some_and(|check| check.doubt.is_some()));
        // A file of a whole week stays the source of the days that are not replaced.
        let is_replaced_whole =
            |file: &&SourceFile| dates(&file.label).iter().all(|day| replaced_dates.contains(day));
        let versions: Vec<&SourceFile> = files.iter().filter(is_replaced_whole).collect();
        let period = self.period;
        let other_months = self.manifest.lists.iter_mut().filter_map(|(month, lists)| {
            Some((month.parse::<Period>().ok().filter(|month| *month != period)?, lists))
        });
        for (month, lists) in other_months.chain([(period, &mut self.lists.history)]) {
            let sources = lists.of_class_mut(class.name());
            let kept = days_where(month, |day| !replaced_dates.contains(&day));
            let outdated = hand_over(sources, kept, &versions);
            // A few stragglers around midnight change no figure, so they hold no release back.
            let was_completed = days_where(month, |day| {
                sources
                    .checks
                    .get(&day)
                    .is_some_and(|check| check.delivery == Delivery::CompletedLate)
            });
            sources.outdated |= outdated;
            sources.held_back |= outdated & if was_doubted { DaySet::MAX } else { was_completed };
            if outdated != 0 {
                self.book.note(vec![format!(
                    "{}: {} had rows of an earlier version of these files, and is read again",
                    class.name(),
                    spans(dates_in(month, outdated)).join(", ")
                )]);
            }
        }
    }
}

/// Records `versions` in place of their earlier ones as sources of the `kept` days; returns the days that this changed.
///
/// Several probes may write files of one name into folders of their own. So a file that comes again unchanged stays, and
/// any other gives way to all files of its name: a day takes only its own rows from them.
fn hand_over(sources: &mut DaySources, kept: DaySet, versions: &[&SourceFile]) -> DaySet {
    let mut successors = Vec::new();
    for earlier in sources.files.iter_mut().filter(|earlier| earlier.days & kept != 0) {
        let of_same_name = versions
            .iter()
            .filter(|file| file.is_version_of(&earlier.origin.mapping, &earlier.origin.label));
        let is_unchanged = of_same_name.clone().any(|file| {
            file.origin().hash == earlier.origin.hash
                && file.has_mapping_digest(&earlier.mapping_digest)
        });
        let recorded = of_same_name.map(|file| DayFile {
            origin: file.origin(),
            mapping_digest: file.mapping_digest(),
            bytes: file.bytes,
            days: earlier.days & kept,
        });
        let recorded: Vec<DayFile> = recorded.collect();
        if !recorded.is_empty() && !is_unchanged {
            earlier.days &= !kept;
            successors.extend(recorded);
        }
    }
    let changed = successors.iter().fold(0, |days, file| days | file.days);
    for file in successors {
        sources.add_file(file);
    }
    sources.files.retain(|file| file.days != 0);
    changed
}
