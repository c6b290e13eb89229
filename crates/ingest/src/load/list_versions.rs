//! Dates the lists of customers and cells that a batch brings, and decides which of their files are read.
//!
//! A list is *of* the days that come with it, and *governs* these and the following ones, up to the next list's. The
//! earliest also governs the days before. With lists of the 3rd and the 10th, one of the 7th governs the 7th to the 9th,
//! whenever it is loaded. Only names, digests and times of files decide this, never a row. Manual: docs/lists.md.

use std::path::PathBuf;
use std::sync::Arc;

use jiff::Timestamp;
use publication::Period;
use vault::Vault;
use vault::list_history::{Dating, DaySources, Effect, FileOrigin, ListHistory, ListVersion};
use vault::manifest::PeriodRecord;

use crate::mapping::Mapping;
use crate::record::calendar::{DaySet, days_where, sealed_days};
use crate::record::schema::Class;
use crate::record::sort_key::FIRST_DAY;
use crate::sources::declaration::Declaration;
use crate::sources::discovery::SourceFile;
use crate::store::name_dates::dates;

/// The lists of a month while a batch adds to them.
#[derive(Clone)]
pub struct Lists {
    pub history: ListHistory,
    /// What the batch's customer list may change.
    pub customers: Standing,
    /// What its list of cells may change.
    pub cells: Standing,
    /// Whether the batch reads loaded days again from their recorded files.
    pub is_rereading: bool,
}

/// A list's place among the others of its month. The default is that of quarantined rows, which govern no day.
#[derive(Clone, Copy, Default)]
pub struct Standing {
    /// What dated it, if it is a new version: the last of its class in the history.
    pub dating: Option<Dating>,
    /// The days that it is of.
    pub days: DaySet,
    /// The days that it governs.
    pub governed: DaySet,
    /// Whether a newer list is loaded.
    pub is_older: bool,
    /// Whether that one is whole.
    pub is_overtaken: bool,
    /// Whether other lists can serve its days, should it be refused.
    pub is_dispensable: bool,
}

/// How a batch's lists arrive.
pub struct Arrival<'batch> {
    pub declaration: &'batch Declaration,
    pub record: &'batch PeriodRecord,
    /// The lists, and the other files that the batch reads.
    pub files: &'batch [SourceFile],
    /// Whether the source has no events or web records, not even loaded ones.
    pub is_alone: bool,
    /// Whether the nightly run found them, and no operator named them.
    pub is_unattended: bool,
    /// Whether the month before has cells.
    pub follows_cells: bool,
}

impl Lists {
    /// Those that the vault has for a month. What formats up to 7 loaded counts as one list of each class.
    pub fn of(vault: &Vault, period: Period, mappings: &[Arc<Mapping>]) -> Self {
        let mut history =
            vault.manifest().lists.get(&period.to_string()).cloned().unwrap_or_default();
        let record = vault.record(period);
        for (class, versions) in
            [(Class::Customers, &mut history.customers), (Class::Cells, &mut history.cells)]
        {
            if versions.is_empty() {
                versions.extend(unrecorded_version(class, period, &record, mappings));
            }
        }
        let (customers, cells) = Default::default();
        Self { history, customers, cells, is_rereading: false }
    }

    /// Records the files of a class as a version, unless it is known; returns those that need not be read.
    pub fn add(&mut self, class: Class, arrival: &Arrival<'_>) -> Vec<PathBuf> {
        let files: Vec<&SourceFile> = arrival
            .files
            .iter()
            .filter(|file| file.is_list() && file.mapping.class == class)
            .collect();
        let without_list = self.days_without_customers();
        let (versions, standing) = self.of_class(class);
        let Some(mut new) = arrival.version(class, &files, versions) else {
            return files.iter().map(|file| file.path.clone()).collect();
        };
        // Who names a list of cells means it to hold, however old its file is.
        let is_ordered = class == Class::Cells
            && (new.dating == Dating::Stated || arrival.is_alone && !arrival.is_unattended);
        let newer: Vec<&ListVersion> =
            versions.iter().filter(|other| !is_ordered && is_newer(other, &new)).collect();
        let is_overtaken = newer.iter().any(|other| other.effect == Effect::Whole);
        if is_overtaken {
            new.effect = Effect::Overtaken;
            if matches!(new.dating, Dating::Onward | Dating::Correction) {
                new.days = 0;
            }
        }
        let governors_before = governors(versions);
        // A later list alone does not show where cells were before it.
        let is_enclosed = arrival.follows_cells
            || newer.iter().any(|other| other.dating == Dating::Correction)
            || versions.iter().any(|other| {
                other.effect != Effect::SetAside
                    && other.days.trailing_zeros() <= new.days.trailing_zeros()
            });
        *standing = Standing {
            dating: Some(new.dating),
            days: new.days,
            governed: 0,
            is_older: !newer.is_empty(),
            is_overtaken,
            is_dispensable: is_overtaken
                && (class == Class::Customers || is_enclosed)
                && (arrival.is_unattended || !arrival.is_alone),
        };
        let position = versions.len();
        versions.push(new);
        // A file is in force if every list has it, from the first whose days this one takes.
        let mut since = if standing.dating == Some(Dating::Correction) { 0 } else { position };
        for (day, governor) in governors(versions).into_iter().enumerate() {
            if governor == Some(position) {
                standing.governed |= 1 << day;
                since = since.min(governors_before[day].unwrap_or(position));
            }
        }
        let (earlier, is_single) = (&versions[since..position], files.len() == 1);
        let applied = earlier.iter().filter(|other| other.effect != Effect::SetAside);
        let is_in_force = |file: &&&SourceFile| {
            applied.clone().all(|other| has_file(other, file, is_single))
                && applied.clone().any(|other| is_overtaken || other.effect != Effect::Overtaken)
        };
        let in_force: Vec<PathBuf> =
            files.iter().filter(is_in_force).map(|file| file.path.clone()).collect();
        if in_force.len() == files.len()
            && !is_overtaken
            && applied.clone().any(|other| other.effect == Effect::Part)
        {
            self.note_effect(class, Effect::Part);
        }
        // A day without a list of its own took only those who consented both before and after.
        self.history.web.outdated |= without_list & !self.days_without_customers();
        in_force
    }

    /// Records how far the batch's list of a class is applied.
    pub fn note_effect(&mut self, class: Class, effect: Effect) {
        let (versions, standing) = self.of_class(class);
        if let Some(version) = versions.last_mut().filter(|_| standing.dating.is_some()) {
            version.effect = effect;
        }
    }

    /// The versions of customers or of cells, and the standing of the batch's.
    pub fn of_class(&mut self, class: Class) -> (&mut Vec<ListVersion>, &mut Standing) {
        if class == Class::Cells {
            (&mut self.history.cells, &mut self.cells)
        } else {
            (&mut self.history.customers, &mut self.customers)
        }
    }

    /// The sources of the days of events or of web records.
    pub fn sources(&mut self, class: Class) -> &mut DaySources {
        if class == Class::Web { &mut self.history.web } else { &mut self.history.events }
    }

    /// Notes where loaded files of days are now.
    pub fn relocate(&mut self, files: &[SourceFile]) {
        for file in files {
            for known in &mut self.sources(file.mapping.class).files {
                if known.origin.hash == file.hash && known.origin.mapping == file.mapping.name {
                    known.origin.path = file.address();
                }
            }
        }
    }

    /// The days whose only customer lists were set aside.
    #[must_use]
    pub fn days_without_customers(&self) -> DaySet {
        let days = |set_aside: bool| {
            let versions = self.history.customers.iter();
            let chosen =
                versions.filter(|version| (version.effect == Effect::SetAside) == set_aside);
            chosen.fold(0, |days, version| days | version.days)
        };
        days(true) & !days(false)
    }
}

impl Arrival<'_> {
    /// The version that files make; `None` if they say nothing new.
    fn version(
        &self,
        class: Class,
        files: &[&SourceFile],
        versions: &[ListVersion],
    ) -> Option<ListVersion> {
        let written = files.iter().map(|file| file.written()).max()?;
        let origins: Vec<FileOrigin> = files.iter().map(|file| file.origin()).collect();
        let is_here = |version: &ListVersion| {
            version.files.iter().any(|known| origins.iter().any(|file| file.path == known.path))
        };
        // The version that was last read from the same place, and those that were loaded after it.
        let since_last = &versions[versions.iter().rposition(is_here).unwrap_or(versions.len())..];
        let last = since_last.first();
        let is_known = |file: &FileOrigin| {
            last.iter()
                .flat_map(|last| &last.files)
                .any(|known| known.path == file.path && known.hash == file.hash)
        };
        let is_unchanged = origins.iter().all(is_known);
        let is_untouched = is_unchanged && last.is_some_and(|last| last.written == written);
        let Declaration { period, days: range, replaces } = *self.declaration;
        let named: Vec<_> = origins
            .iter()
            .filter(|file| !is_known(file))
            .flat_map(|file| dates(&file.label))
            .collect();
        let delivered = self.new_days(class) | days_where(period, |date| named.contains(&date));
        let has_dated_name = origins.iter().any(|file| !dates(&file.label).is_empty());

        let (dating, days) = if let Some(range) = range.filter(|_| replaces || self.is_alone) {
            let is_corrected =
                since_last.iter().skip(1).any(|later| later.dating != Dating::Delivered);
            if replaces && is_untouched && (is_corrected || has_dated_name) {
                return None;
            }
            (Dating::Stated, days_where(period, |date| range.contains(date)))
        } else if is_untouched && (!self.is_alone || self.is_unattended || has_dated_name) {
            return None;
        } else if delivered != 0 {
            (Dating::Delivered, delivered)
        } else if self.is_alone {
            // Where lists always come in deliveries of their own, each is simply the next.
            let is_habit = self.is_unattended
                && versions.first().is_some_and(|first| first.dating == Dating::Onward);
            let corrects =
                class == Class::Cells && !versions.is_empty() && !is_habit && !has_dated_name;
            (if corrects { Dating::Correction } else { Dating::Onward }, self.next_day(class))
        } else if is_unchanged && (class == Class::Cells || since_last.len() == 1) {
            return None;
        } else if let Some(last) = last.filter(|_| class == Class::Cells || self.is_unattended) {
            // It was corrected in its folder, and takes the days of the wrong file.
            let wrong = versions.iter().filter(|version| version.files == last.files);
            (Dating::Delivered, wrong.fold(0, |days, version| days | version.days))
        } else {
            (Dating::Onward, self.next_day(class))
        };
        Some(ListVersion { files: origins, days, dating, written, effect: Effect::Whole })
    }

    /// The days that the batch brings. Cells concern events alone, and consent concerns web records first.
    fn new_days(&self, class: Class) -> DaySet {
        let period = self.declaration.period;
        let of = |records: Class, table| {
            self.files.iter().any(|file| file.mapping.class == records).then(|| {
                let declared = self.declaration.days(self.files, records);
                days_where(period, |date| declared.contains(&date)) & !sealed_days(period, table)
            })
        };
        let web = of(Class::Web, &self.record.visit)
            .filter(|days| class == Class::Customers && *days != 0);
        web.or_else(|| of(Class::Events, &self.record.presence)).unwrap_or_default()
    }

    /// The day after the last loaded one; after a month of 31 days, that is the set's highest number.
    fn next_day(&self, class: Class) -> DaySet {
        let by_web = class == Class::Customers && !self.record.visit.days.is_empty();
        let table = if by_web { &self.record.visit } else { &self.record.presence };
        let last = sealed_days(self.declaration.period, table).checked_ilog2();
        1 << last.map_or(FIRST_DAY.into(), |last| last + 1)
    }
}

/// The position of the version that governs each day.
fn governors(versions: &[ListVersion]) -> [Option<usize>; 64] {
    let of_day = |day: usize| {
        versions
            .iter()
            .rposition(|version| version.effect != Effect::SetAside && version.days >> day & 1 == 1)
    };
    let mut current = (0..64).find_map(of_day);
    std::array::from_fn(|day| {
        current = of_day(day).or(current);
        current
    })
}

/// Whether a loaded list of the same source is newer: by its days if both have some, since copying renews a file's time.
fn is_newer(loaded: &ListVersion, new: &ListVersion) -> bool {
    let has_mapping =
        |file: &FileOrigin| loaded.files.iter().any(|known| known.mapping == file.mapping);
    let by_days = loaded.dating == Dating::Delivered && new.dating == Dating::Delivered;
    let age = |version: &ListVersion| {
        let named = version.files.iter().flat_map(|file| dates(&file.label)).max();
        let are_named = [loaded, new]
            .iter()
            .all(|of| of.files.iter().any(|file| !dates(&file.label).is_empty()));
        (
            named.filter(|_| are_named),
            version.days.checked_ilog2().filter(|_| by_days),
            version.written,
        )
    };
    matches!(loaded.effect, Effect::Whole | Effect::Part)
        && new.files.iter().all(has_mapping)
        && age(loaded) > age(new)
}

/// Whether a version has a file. Among several files a name may carry a date, so there the name must be the same too.
fn has_file(version: &ListVersion, file: &SourceFile, is_single: bool) -> bool {
    version.files.iter().any(|known| {
        (&known.mapping, &known.hash) == (&file.mapping.name, &file.hash)
            && (is_single && version.files.len() == 1 || dates(&known.label) == dates(&file.label))
    })
}

/// The newest file of each name that a month loaded before its lists were recorded.
fn unrecorded_version(
    class: Class,
    period: Period,
    record: &PeriodRecord,
    mappings: &[Arc<Mapping>],
) -> Option<ListVersion> {
    let mut files = Vec::<FileOrigin>::new();
    for file in record.loaded.iter().rev() {
        let is_of_class =
            mappings.iter().any(|mapping| mapping.name == file.mapping && mapping.class == class);
        if is_of_class && files.iter().all(|newer| newer.label != file.file) {
            let (mapping, hash, label) =
                (file.mapping.clone(), file.hash.clone(), file.file.clone());
            files.push(FileOrigin { mapping, hash, label, path: String::new() });
        }
    }
    (!files.is_empty()).then(|| ListVersion {
        files,
        days: days_where(period, |date| record.has_day(&date.to_string())) | 1 << FIRST_DAY,
        dating: Dating::Delivered,
        written: record.customers_as_of.unwrap_or(Timestamp::MIN),
        effect: Effect::Whole,
    })
}
