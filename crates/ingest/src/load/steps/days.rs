//! The tables of activity (presence, stays and visits): read, sort, hold back, seal by day.

use std::collections::BTreeMap;
use std::sync::Arc;

use error::{Code, Error, Result};
use jiff::civil::Date;

use super::Load;
use crate::checks::mixed_conventions::{check_clock, doubtful_nights};
use crate::readers::tally::Tally;
use crate::record::calendar::DaySet;
use crate::record::rejection::Reason;
use crate::record::schema::Class;
use crate::reports::load_report::IngestReport;
use crate::seal::held_rows::{self, Held};
use crate::seal::intake::{Intake, SealedSet};
use crate::seal::sort::{PERSON_ROWS_MAX, SortLimits};
use crate::seal::table_pipeline::{self, Take};
use crate::seal::{
    DayTable, DayWriter, Masts, Of, Places, PresenceTable, SealedDays, Sealer, StayGround,
    StayTable, VisitTable,
};
use crate::sources::declaration::doubtful_days;
use crate::sources::discovery::SourceFile;
use crate::sources::load_options::{Progress, Purpose};
use crate::sources::months::dates_of_files;
use crate::store::name_dates::dates;
use crate::store::name_parts::PartName;
use vault::manifest::{Further, TableRecord};
use vault::table::row_count;
use vault::visit::NO_HOUR;
use vault::workers::Workers;

/// 48 MB: the program and its tables of reference.
const PROGRAM_BYTES: u64 = 48_000_000;

/// A day with a twentieth of another's rows may be the first minutes after it, and not a day of the file.
const FEW_ROWS: u64 = 20;

impl Load<'_> {
    /// Seals the presence of people from event files, and their stays if there are `masts`.
    pub(super) fn presence(
        &mut self,
        files: &[SourceFile],
        (intake, masts): (&Intake, Option<Masts>),
        report: &mut IngestReport,
    ) -> Result<()> {
        let record = std::mem::take(&mut self.record.presence);
        let declared = self.declared(files, Class::Events, intake.presence)?;
        // Replayed rows alone give a day neither the stays nor the activity that it lacks.
        let with_stays =
            declared | self.calendar.set(|it| self.record.stay.days.contains_key(&it.to_string()));
        let mut events = files.iter().filter(|it| it.mapping.class == Class::Events);
        let is_active = events.any(|it| it.mapping.has_activity());
        let was_active = self.calendar.set(|it| self.record.activity.contains(&it.to_string()));
        let active = was_active & !declared | if is_active { declared } else { 0 };
        let mut writer =
            self.writer::<PresenceTable>(intake, declared, &record)?.with_activity(active);
        let stays =
            masts.as_ref().map(|_| self.writer::<StayTable>(intake, declared, &self.record.stay));
        let mut stays = stays.transpose()?;
        let days = with_stays & self.calendar.set(|date| self.period.contains(date));
        let ground = masts.map(|masts| StayGround { masts, days });
        let of = Of::Events(Box::new(Places::new(
            intake.cells.deployments(),
            &intake.shut,
            intake.guests.clone(),
            ground,
        )));
        let sealer = Sealer {
            calendar: Arc::clone(&intake.calendar),
            taken: declared | intake.presence.days,
            of,
        };
        let table = Table { class: Class::Events, name: PresenceTable::NAME, sealer, record };
        let mut record = self.sort(table, files, intake, report, &mut |rows| {
            rows.presence.into_iter().try_for_each(|it| writer.push(rows.day, it))?;
            let Some(stays) = &mut stays else { return Ok(()) };
            rows.stays.into_iter().try_for_each(|it| stays.push(rows.day, it))
        })?;
        let (sealed, stays) =
            (writer.finish()?, stays.map(DayWriter::finish).transpose()?.unwrap_or_default());
        self.record.activity = self
            .calendar
            .days()
            .filter(|it| active >> it.0 & 1 == 1)
            .map(|it| it.1.to_string())
            .collect();
        self.note_stays(&sealed, stays, report);
        self.check_days(files, Class::Events, &sealed, report)?;
        self.note(&mut record, sealed, PresenceTable::NAME, report)?;
        let mut anew = report.days_sealed_anew.get(PresenceTable::NAME).into_iter().flatten();
        if anew.any(|it| self.record.activity.contains(it)) {
            report.warnings.push(
                "calls, texts and data that arrived later are not added to those of the same person, district and hour; \
                 to include them, load all files of the day with --replace"
                    .to_owned(),
            );
        }
        self.record.presence = record;
        Ok(())
    }

    /// Records the days of stays that were sealed with those of `presence`.
    fn note_stays(&mut self, presence: &SealedDays, stays: SealedDays, report: &mut IngestReport) {
        if self.declaration.replaces {
            self.record.stay.days.retain(|day, _| !presence.days.contains_key(day));
        }
        if stays.known > 0 {
            report.warnings.push(
                "events that arrived later belong to people who already have stays on that day: they count as presence, \
                 but the stays remain as they were; to include them, load all files of the day with --replace"
                    .to_owned(),
            );
        }
        self.record.stay.days.extend(stays.days);
    }

    /// Seals the visits of people from web files.
    pub(super) fn visit(
        &mut self,
        files: &[SourceFile],
        intake: &Intake,
        report: &mut IngestReport,
    ) -> Result<()> {
        let record = std::mem::take(&mut self.record.visit);
        let declared = self.declared(files, Class::Web, intake.visit)?;
        self.record_logs(files, intake, declared)?;
        let mut writer = self.writer::<VisitTable>(intake, declared, &record)?;
        let (calendar, of) = (Arc::clone(&intake.calendar), Of::Web(Arc::clone(&intake.sites)));
        let sealer = Sealer { calendar, taken: declared | intake.visit.days, of };
        let table = Table { class: Class::Web, name: VisitTable::NAME, sealer, record };
        let (mut with_records, mut with_visits): (DaySet, DaySet) = (0, 0);
        let mut record = self.sort(table, files, intake, report, &mut |rows| {
            with_records |= u64::from(!rows.visits.is_empty()) << rows.day;
            with_visits |= u64::from(rows.visits.iter().any(|it| it.hour != NO_HOUR)) << rows.day;
            rows.visits.into_iter().try_for_each(|it| writer.push(rows.day, it))
        })?;
        let without =
            self.calendar.days().filter(|it| (with_records & !with_visits) >> it.0 & 1 == 1);
        let (sealed, without_visits) =
            (writer.finish()?, without.map(|it| it.1).collect::<Vec<Date>>());
        self.check_days(files, Class::Web, &sealed, report)?;
        if let Some(first) = without_visits.first() {
            report.warnings.push(format!(
                "web: {} days, the first of them {first}, got records but no visit: see why rows were dropped, and \
                 check the list of sites and [visits] in the mapping",
                without_visits.len()
            ));
        }
        if sealed.known > 0 {
            report.warnings.push(format!(
                "{} visits in rows that arrived later are to a site that the person had already visited in that \
                 hour: each is merged with the stored visit and gets the longer of the two durations; deliver whole \
                 days to get the full durations",
                sealed.known
            ));
        }
        self.note(&mut record, sealed, VisitTable::NAME, report)?;
        self.record.visit = record;
        Ok(())
    }

    /// The days that this batch seals: those declared and not sealed yet; none without a file.
    ///
    /// Where files are cut at midnight of another zone, a day is sealed once every file that holds part of it is
    /// loaded. The first month has none of the month before.
    fn declared(
        &mut self,
        files: &[SourceFile],
        class: Class,
        sealed: SealedSet,
    ) -> Result<DaySet> {
        let own: Vec<&SourceFile> = files.iter().filter(|it| it.mapping.class == class).collect();
        let Some(first) = own.first() else { return Ok(0) };
        if let Some(replaced) = sealed.replaced {
            return Ok(replaced);
        }
        let mut days = self.declaration.days(files, class);
        if first.mapping.cut.is_none() || self.declaration.days.is_some() {
            return Ok(self.calendar.set(|it| days.contains(&it)) & !sealed.days);
        }
        let before = self.record.loaded.iter();
        let before = before.filter(|it| own.iter().any(|own| own.mapping.name == it.mapping));
        days.extend(own.iter().flat_map(|it| dates(&it.label)));
        days.extend(before.flat_map(|it| dates(&it.file)));
        let has_before = !self.vault.record(self.period.before()?).loaded.is_empty();
        let is_there =
            |it: &Date| days.contains(it) || (!has_before && *it < self.period.first_day());
        let parts = |it: Date| dates_of_files(it, &first.mapping);
        let open = |it: Date| {
            let is_sealed = self.calendar.number(it).is_some_and(|it| sealed.days >> it & 1 == 1);
            self.period.contains(it) && !is_sealed
        };
        // For a day at the edge of the month, one file belongs to the adjacent month.
        let edges = self.period.days().filter(|it| open(*it)).filter_map(|day| {
            let (there, missing): (Vec<Date>, Vec<Date>) = parts(day).into_iter().partition(is_there);
            let other = missing.first().filter(|it| !there.is_empty() && !self.period.contains(**it))?;
            Some(format!(
                "{}: {day} is waiting for the file of {other}, which has some of its hours; if that file has \
                 already arrived, load it into this month too: --period {}",
                class.name(),
                self.period
            ))
        });
        let mut edges: Vec<String> = edges.collect();
        // The first day of a feed lacks the files of the date before, unless those are delivered too.
        let begins_late = |day: &Date| {
            let [earlier, later] = parts(*day);
            open(*day) && self.period.contains(earlier) && !is_there(&earlier) && is_there(&later)
        };
        let first_day =
            self.period.days().find(begins_late).filter(|_| sealed.days == 0 && !has_before);
        edges.extend(first_day.filter(|day| days.contains(day)).map(|day| {
            format!("{}: {day} is not loaded, since its first hours are in files of {}, which have not come", class.name(), parts(day)[0])
        }));
        let whole = self.calendar.set(|it| open(it) && parts(it).iter().all(is_there));
        self.book.note(edges);
        Ok(whole)
    }

    fn writer<'door, T: DayTable>(
        &self,
        intake: &'door Intake,
        declared: DaySet,
        record: &TableRecord,
    ) -> Result<DayWriter<'door, T>>
    where
        Self: 'door,
    {
        let before = record.days.iter().map(|(day, stored)| {
            // Nothing is carried over from a day that is replaced.
            let path =
                (!self.declaration.replaces).then(|| self.vault.table(stored)).transpose()?;
            Ok((day.clone(), (stored.clone(), path.map(|it| it.to_path_buf()))))
        });
        let (before, number) = (before.collect::<Result<_>>()?, self.record.batches.len());
        let month = (self.period, &*intake.calendar);
        Ok(DayWriter::new(self.batch, month, declared, before, (number, self.keys.clone())))
    }

    /// Hands the sealed rows of a table to `take` in order; returns its record with the rows held back.
    fn sort(
        &mut self,
        table: Table,
        files: &[SourceFile],
        intake: &Intake,
        report: &mut IngestReport,
        take: &mut Take<'_>,
    ) -> Result<TableRecord> {
        let Table { class, name, sealer, mut record } = table;
        let files: Vec<SourceFile> =
            files.iter().filter(|it| it.mapping.class == class).cloned().collect();
        if files.is_empty() {
            return Ok(record);
        }
        let stage = class.name();
        let bytes_total = files.iter().map(|it| it.bytes).sum();
        let waiting = record.held.take().map(|it| self.vault.table(&it)).transpose()?;
        if let Some(path) = &waiting {
            self.book.readmit(class, held_rows::count(path, class, &intake.sites)?);
        }
        let table = table_pipeline::Table {
            files: &files,
            waiting,
            intake,
            sealer: &sealer,
            persons: self.record.persons,
        };
        // The register is in memory all the while, and a quarter is for readers and writers; sorting gets the
        // rest, and never less than an eighth.
        let (all, spill) = (self.instance.config.memory, self.batch.spill_dir());
        let memory =
            all.saturating_sub(intake.register.bytes() + PROGRAM_BYTES + all / 4).max(all / 8);
        let (mut rows, mut bytes_done, progress) = (0, 0, &mut *self.progress);
        let mut hear = |more_rows, more_bytes| {
            (rows, bytes_done) = (rows + more_rows, bytes_done + more_bytes);
            progress(Progress { stage, rows, bytes_done, bytes_total });
        };
        let stem = format!("{}/held-{name}-{}", self.period, self.record.batches.len());
        let (mut kept_back, mut dropped) = (Held::new(self.batch, stem, self.keys.clone()), [0; 4]);
        let mut of_machines = 0;
        let mut take = |sealed: crate::seal::SealedRows| {
            of_machines += sealed.of_machines;
            let own = [
                sealed.dropped.duplicates,
                sealed.dropped.elsewhere,
                sealed.dropped.jumps,
                sealed.not_used,
            ];
            dropped = [0, 1, 2, 3].map(|at| dropped[at] + own[at]);
            kept_back.hold(&sealed.held)?;
            take(sealed)
        };
        let on_workers = self.instance.config.cluster.as_ref().is_some_and(|it| it.loads);
        let mut by_file =
            match on_workers.then(|| Workers::of(self.instance)).transpose()?.flatten() {
                Some(workers) => table.seal_on((&workers, memory), &mut hear, &mut take)?,
                None => table.seal_here(
                    SortLimits { memory, threads: self.instance.config.threads, spill: &spill },
                    &mut hear,
                    &mut take,
                )?,
            };
        progress(Progress { stage, rows, bytes_done: bytes_total, bytes_total });
        self.check_names(&files, &by_file, &record, report)?;
        self.book.note(doubtful_nights(files.iter().zip(&by_file)));
        self.book.note(super::sites::unstated_minutes(&files, &by_file).into_iter().collect());
        let sealed = if class == Class::Web { intake.visit } else { intake.presence };
        if let Some(replaced) = sealed.replaced.filter(|_| !self.lists.is_rereading) {
            self.supersede_versions(class, replaced, &files);
        }
        self.take_late_parts(class, sealed, &files, &mut by_file)?;
        self.trace_days(class, sealed, sealer.taken, files.iter().zip(&by_file));
        self.count_rows_of_days(class, sealed, sealer.taken, &by_file);
        self.complete_by_late_rows(class, &files, &by_file)?;
        for (file, tally) in files.iter().zip(by_file) {
            // Replayed rows cannot be merged with stored stays, so their day is read again from all its files.
            if file.only.is_some()
                && record.further.iter().any(|further| further.hash == file.bytes_hash())
            {
                let traced = self.lists.sources(class).traced;
                self.outdate_by_parts(class, tally.days() & sealed.days & traced);
            }
            note_further(&mut record, (file, &tally), &report.batch);
            self.book.add(file, tally);
        }
        for (reason, rows) in
            [Reason::Duplicate, Reason::SameTimeElsewhere, Reason::SuspiciousJump, Reason::NotUsed]
                .into_iter()
                .zip(dropped)
        {
            self.book.take_back(class, reason, rows);
        }
        if of_machines > 0 {
            self.book.take_back(class, Reason::ExcludedSubscriber, of_machines);
            report.warnings.push(format!("{stage}: subscribers with over {PERSON_ROWS_MAX} rows on a day are taken for machines, and left out of that day"));
        }
        report.rows_held.insert(name, kept_back.rows);
        record.held = kept_back.finish()?;
        Ok(record)
    }

    /// Refuses a file whose name says the day on which it was delivered: that day would be sealed without a row.
    ///
    /// # Errors
    /// `I52` when no file that names a day has a row of it, and its rows belong to other days; `I33` as
    /// [`check_clock`].
    fn check_names(
        &self,
        files: &[SourceFile],
        tallies: &[Tally],
        before: &TableRecord,
        report: &mut IngestReport,
    ) -> Result<()> {
        let is_named = |it: &SourceFile| it.only.is_none() && it.mapping.cut.is_none();
        if self.declaration.days.is_some() || !files.iter().all(is_named) {
            return Ok(());
        }
        let mut seen = BTreeMap::<Date, DaySet>::new();
        for (file, tally) in files.iter().zip(tallies) {
            for date in dates(&file.label) {
                *seen.entry(date).or_default() |= tally.days();
            }
        }
        for (file, tally) in files.iter().zip(tallies) {
            if let Err(refusal) = check_clock(file, tally, &self.calendar) {
                return self.refuse(refusal, report);
            }
        }
        for (file, tally) in files.iter().zip(tallies) {
            let Some((first, last)) = self.span_of(file, tally) else { continue };
            let what = format!(
                "`{}` has two dates in its name, and rows for the days between them",
                file.label
            );
            let error = Error::input(Code::I52, what)
                .at(file.path.display())
                .allowed("names with the date of their rows, or with two dots (..) between the first and the last date")
                .remedy(format!("state the whole range: --days {first}..{last}; nothing was sealed"));
            return self.refuse(error, report);
        }
        let is_there = |date: &Date| {
            let days = seen.get(date).copied().unwrap_or_default();
            before.days.contains_key(&date.to_string())
                || self.calendar.number(*date).is_some_and(|it| days >> it & 1 == 1)
        };
        let is_of_others = |file: &SourceFile, tally: &Tally| {
            let named = dates(&file.label);
            !tally.by_day.is_empty() && !named.is_empty() && !named.iter().any(is_there)
        };
        let mut all = files.iter().zip(tallies);
        let Some((file, tally)) = all.find(|it| is_of_others(it.0, it.1)) else { return Ok(()) };
        let first = tally.by_day.keys().next().and_then(|it| self.calendar.date(*it));
        let first = first.map_or_else(String::new, |it| it.to_string());
        let what = format!(
            "no row of `{}` has the date in its name; the first date is {first}",
            file.label
        );
        // Read as UTC, a clock's evening or morning is another day.
        let remedy = if tally.without_zone > 0 {
            "set the time zone in the mapping, e.g. zone = \"local\": the times have none, and were read as UTC"
                .to_owned()
        } else if PartName::has_interval(&file.label) {
            format!(
                "add cut = \"UTC\" to the mapping if files are named in UTC, or else state the days of the rows, e.g. --days {first}"
            )
        } else {
            format!("state the days of the rows, e.g. --days {first}")
        };
        let error = Error::input(Code::I52, what)
            .at(file.path.display())
            .allowed("names with the days of their rows, or --days")
            .remedy(format!("{remedy}; nothing was sealed"));
        self.refuse(error, report)
    }

    /// The first and the last day in a name that has two, where rows belong to days between them.
    fn span_of(&self, file: &SourceFile, tally: &Tally) -> Option<(Date, Date)> {
        let named = dates(&file.label);
        let [first, last] = named[..] else { return None };
        let is_between =
            |day: &u8| self.calendar.date(*day).is_some_and(|it| first < it && it < last);
        tally.by_day.keys().any(is_between).then_some((first, last))
    }

    /// Fails a load; a plan continues and reports the error.
    pub(super) fn refuse(&self, error: Error, report: &mut IngestReport) -> Result<()> {
        if self.purpose == Purpose::Load {
            return Err(error);
        }
        report.refused.get_or_insert(error.to_string());
        Ok(())
    }

    /// Reports days that are sealed without a row.
    ///
    /// # Errors
    /// `I52` when a day with no or few rows comes from a name with several dates, of which one may be that of the export.
    fn check_days(
        &self,
        files: &[SourceFile],
        class: Class,
        sealed: &SealedDays,
        report: &mut IngestReport,
    ) -> Result<()> {
        let most = sealed.rows.iter().map(|it| it.1).max().unwrap_or_default();
        let few = |day: &str| {
            sealed
                .rows
                .iter()
                .find(|it| it.0 == day && FEW_ROWS * it.1 < most.max(1))
                .map(|it| it.1)
        };
        let doubtful = doubtful_days(files, class);
        let mut doubt = doubtful.iter().filter_map(|it| Some((it, few(&it.0.to_string())?)));
        if let Some(((day, name), rows)) = doubt.next().filter(|_| self.declaration.days.is_none())
        {
            let rows = if rows == 0 {
                "none of its rows is".to_owned()
            } else {
                format!("{rows} of its rows are")
            };
            let what = format!("`{name}` has several dates in its name, and {rows} dated {day}");
            let error = Error::input(Code::I52, what)
                .allowed("names with only the days of their rows, or --days")
                .remedy("state the days of the rows, e.g. --days 2026-10-05; nothing was sealed");
            self.refuse(error, report)?;
        }
        let empty = sealed.rows.iter().filter(|it| it.1 == 0).map(|it| it.0.as_str());
        let empty: Vec<&str> = empty.collect();
        if empty.is_empty() || self.declaration.replaces {
            return Ok(());
        }
        let (first, last, count) = (empty[0], empty[empty.len() - 1], empty.len());
        report.warnings.push(match count {
            1 => format!("{}: {first} is sealed without any rows", class.name()),
            _ => format!(
                "{}: {count} days from {first} to {last} are sealed without any rows",
                class.name()
            ),
        });
        Ok(())
    }

    /// Records the newly sealed days in addition to the existing ones.
    fn note(
        &mut self,
        record: &mut TableRecord,
        sealed: SealedDays,
        name: &'static str,
        report: &mut IngestReport,
    ) -> Result<()> {
        if self.declaration.replaces {
            self.note_replaced(record, &sealed, name, report)?;
            // Late rows and further files still wait for a day that was only read again.
            if !self.lists.is_rereading {
                let batch = report.name();
                record.further.retain(|it| !sealed.days.contains_key(&it.day.to_string()));
                record.replaced.extend(sealed.days.keys().map(|it| (it.clone(), batch.clone())));
            }
        } else {
            let (anew, now) =
                sealed.days.keys().cloned().partition(|it| record.days.contains_key(it));
            report.days_sealed.insert(name, now);
            report.days_sealed_anew.insert(name, anew);
        }
        let mut rows = sealed.rows;
        for (day, stored) in record.days.iter().filter(|it| !sealed.days.contains_key(it.0)) {
            rows.push((day.clone(), row_count(&self.vault.table(stored)?)?));
        }
        rows.sort();
        self.day_rows.insert(name, rows);
        record.days.extend(sealed.days);
        Ok(())
    }
}

/// Records a file that names a sealed day and brings late rows, and forgets one whose rows were read again. Late rows in
/// the file of a later day are a matter of `late_rows.rs`.
fn note_further(record: &mut TableRecord, (file, tally): (&SourceFile, &Tally), batch: &str) {
    if file.only.is_some() {
        record.further.retain(|it| it.hash != file.bytes_hash());
    } else if tally.count(Reason::LateRow) > 0 {
        let source = file.address();
        let mut days = dates(&file.label);
        days.sort();
        days.dedup();
        days.retain(|it| record.days.contains_key(&it.to_string()));
        record.further.extend(days.into_iter().map(|day| Further {
            day,
            batch: batch.to_owned(),
            source: source.clone(),
            hash: file.hash.clone(),
        }));
    }
}

/// A table that is being loaded.
struct Table {
    class: Class,
    name: &'static str,
    sealer: Sealer,
    record: TableRecord,
}
