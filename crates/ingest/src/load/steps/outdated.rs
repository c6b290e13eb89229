//! Keeps track of the files that each day was read from, and of the days that a new list outdates.

use vault::list_history::{DayFile, dates_in};
use vault::spans;

use super::Load;
use crate::places::cells::CellChanges;
use crate::readers::tally::Tally;
use crate::record::calendar::{DaySet, sealed_days};
use crate::record::schema::Class;
use crate::seal::intake::SealedSet;
use crate::sources::discovery::SourceFile;

impl Load<'_> {
    /// Records the files of a class; `sealed` are its days before the batch, and `taken` those after it.
    pub(super) fn trace_days<'file>(
        &mut self,
        class: Class,
        sealed: SealedSet,
        taken: DaySet,
        files: impl Iterator<Item = (&'file SourceFile, &'file Tally)>,
    ) {
        let (sources, replaced) = (self.lists.sources(class), sealed.replaced.unwrap_or_default());
        sources.traced |= replaced | taken & !sealed.days;
        let flags = [
            &mut sources.outdated,
            &mut sources.held_back,
            &mut sources.with_unknown_numbers,
            &mut sources.with_unknown_cells,
        ];
        for days in sources.files.iter_mut().map(|file| &mut file.days).chain(flags) {
            *days &= !replaced;
        }
        for (file, tally) in files {
            sources.with_unknown_numbers |= tally.lost.by_number;
            sources.with_unknown_cells |= tally.lost.by_cell;
            let (origin, mapping_digest) = (file.origin(), file.mapping_digest());
            sources.add_file(DayFile {
                origin,
                mapping_digest,
                bytes: file.bytes,
                days: tally.days() | tally.lost.any,
            });
        }
        sources.files.retain(|file| file.days != 0);
    }

    /// Marks the days whose rows the batch's customer list would store otherwise.
    pub(super) fn outdate_by_customers(&mut self) {
        let moved = &self.people.moved;
        let (reassigned, arrived, other_consent) =
            (moved.reassigned, moved.arrived, moved.other_consent);
        for class in [Class::Events, Class::Web] {
            let sources = self.lists.sources(class).clone();
            let by_consent = self.record.loaded.iter().any(|loaded| {
                loaded.basis.is_consent()
                    && sources.files.iter().any(|file| file.origin.mapping == loaded.mapping)
            });
            for (change, among) in [
                (reassigned, DaySet::MAX),
                (arrived, sources.with_unknown_numbers),
                (other_consent, if by_consent { DaySet::MAX } else { 0 }),
            ] {
                self.outdate(class, change.days & among, self.are_many_people(change.numbers));
            }
        }
    }

    /// The same for its list of cells. One misplaced cell makes the figures of two places wrong.
    pub(super) fn outdate_by_cells(&mut self, changes: &CellChanges) {
        let filled = changes.days_filled & self.lists.history.events.with_unknown_cells;
        self.outdate(Class::Events, changes.days_changed, false);
        self.outdate(Class::Events, changes.days_moved, true);
        self.outdate(
            Class::Events,
            filled,
            super::hold::are_many_cells(changes.filled, changes.listed),
        );
    }

    fn outdate(&mut self, class: Class, days: DaySet, holds_back: bool) {
        let sealed = self.sealed(class);
        let sources = self.lists.sources(class);
        // Rows that wait for their day were read under the old list too.
        let days = days & sources.files.iter().fold(sealed, |read, file| read | file.days);
        sources.outdated |= days;
        sources.held_back |= if holds_back { days & sealed } else { 0 };
    }

    fn sealed(&self, class: Class) -> DaySet {
        sealed_days(
            self.period,
            if class == Class::Web { &self.record.visit } else { &self.record.presence },
        )
    }

    /// The first and the last of some days of the month, as `--days` takes them.
    pub(super) fn range(&self, days: DaySet) -> Option<String> {
        let range = dates_in(self.period, days).next()?..=dates_in(self.period, days).last()?;
        spans(self.period.days().filter(|date| range.contains(date))).pop()
    }
}
