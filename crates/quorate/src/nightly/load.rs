//! Loads the deliveries that are new or changed, in the order of their markers.
//!
//! A delivery is skipped only if the journal has its listing and the vault has its batches. Anything else goes to the
//! door, which recognises loaded files by their content. Objections and withdrawals are also taken from the folders that
//! never get there, because they are refused by their names or are not complete.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use engine::status::{Loaded, Loads, Refused, note_refused_side_files};
use error::{Code, Error, Result};
use ingest::{Contents, Delivery, IngestOptions, IngestReport, Terms};
use jiff::Timestamp;
use publication::Period;
use vault::keys::life::{self, KeyState};
use vault::{Vault, spans};

use super::{Mode, Night, Step};
use crate::command::status::UNMARKED;

/// The newest opt-out list among the deliveries of a run.
struct List {
    written: Timestamp,
    files: Vec<PathBuf>,
}

impl Night<'_> {
    /// Loads what is due; a delivery that is refused is a step of the report.
    ///
    /// # Errors
    /// A fault when the journal cannot be written.
    pub(super) fn load(&mut self) -> Result<Loads> {
        let (mut loads, before) = (Loads::default(), Vault::open(self.instance).ok());
        let (all, mut refused) = self.find();
        let list = self.newest_list(&all);
        let mut due: Vec<&Delivery> = all.iter().filter(|it| !self.is_loaded(it)).collect();
        // An earlier delivery may lack what a later one brings: the customers, the cells or a fresh opt-out list,
        // or the right list in place of its wrong one.
        let newest = due.last().copied();
        for is_last_try in [false, true] {
            for delivery in std::mem::take(&mut due) {
                let may_pass_later = |code| {
                    [Code::I42, Code::I47, Code::I51].contains(&code)
                        || [Code::I27, Code::I33, Code::I41].contains(&code)
                            && Some(delivery) != newest
                };
                self.step("load", |night| {
                    match night.deliver(delivery, &all, list.as_ref(), &mut loads) {
                        Err(it) if !is_last_try && may_pass_later(it.code()) => {
                            due.push(delivery);
                            Ok(None)
                        }
                        Err(cause) => Ok(Some(refuse(&delivery.folder, cause, &mut refused))),
                        Ok(step) => Ok(Some(step)),
                    }
                });
                self.save()?;
            }
        }
        if self.mode == Mode::Act {
            for folder in self.journal.incomplete.clone() {
                self.step("opt-out", |night| {
                    let notes = night.take_permissions(Path::new(&folder), true)?;
                    let what =
                        format!("{folder}: took its objections, although it is not complete");
                    Ok((!notes.is_empty()).then(|| Step { notes, ..night.did(what) }))
                });
            }
        }
        let lists = list.map_or_default(|it| it.files);
        self.journal.newest_list = lists.iter().map(|it| name(it)).collect();
        if self.mode == Mode::Act {
            self.correct(&all, &lists);
            self.reread();
            self.renew_notes(before.as_ref());
        }
        loads.unmarked = self.journal.unmarked.keys().copied().collect();
        let is_dispensable = |own: &&Refused| {
            all.iter()
                .any(|it| name(&it.folder) == own.folder && it.has_only_side_files(self.instance))
        };
        let dispensable: Vec<&str> =
            refused.iter().filter(is_dispensable).map(|it| it.folder.as_str()).collect();
        loads.is_refused = dispensable.len() < refused.len();
        if self.mode == Mode::Act {
            note_refused_side_files(self.instance, &dispensable, &self.lock)?;
        }
        self.journal.refused = refused;
        self.save()?;
        Ok(loads)
    }

    /// The complete deliveries of all sources, oldest first, and the sources that cannot be listed.
    fn find(&mut self) -> (Vec<Delivery>, Vec<Refused>) {
        let (mut all, mut incomplete, mut refused) = (Vec::new(), Vec::new(), Vec::new());
        for source in &self.instance.config.run.sources {
            match ingest::deliveries(source) {
                Ok(found) => {
                    all.extend(found.deliveries);
                    incomplete.extend(found.incomplete.iter().map(|it| name(it)));
                }
                Err(cause) => self.step("load", |_| Ok(Some(refuse(source, cause, &mut refused)))),
            }
        }
        // The marker of a folder that was loaded before says nothing about files that were added since.
        let is_growing = |it: &mut Delivery| {
            let before = self.journal.loaded.get(&name(&it.folder));
            it.has_newer_files
                && before.is_some_and(|before| before.listing != it.listing)
                && !it.has_only_late_parts(self.clock.now())
        };
        let growing: Vec<Delivery> = all.extract_if(.., is_growing).collect();
        self.journal.unmarked.clear();
        for it in growing {
            // Its load reports files that cannot be matched.
            let days = ingest::rewritten_days(self.instance, &it).unwrap_or_default();
            self.journal.unmarked.extend(days.into_iter().map(|day| (day, name(&it.folder))));
            incomplete.push(name(&it.folder));
        }
        if self.mode == Mode::Plan {
            for folder in &incomplete {
                self.step("load", |_| Ok(Some(Step::waiting(format!("{folder}: {UNMARKED}")))));
            }
        }
        self.journal.incomplete = incomplete;
        all.sort_by(|one, other| (one.marked, &one.folder).cmp(&(other.marked, &other.folder)));
        (all, refused)
    }

    fn is_loaded(&self, delivery: &Delivery) -> bool {
        self.has(self.journal.loaded.get(&name(&delivery.folder)), &delivery.listing)
    }

    /// Whether a record is of this listing, and the vault has its batches or has purged their month.
    fn has(&self, record: Option<&Loaded>, listing: &str) -> bool {
        let Some(record) = record.filter(|it| it.listing == listing) else { return false };
        // The load reports a vault or keys that cannot be read.
        let (Ok(vault), Ok(keys)) = (Vault::open(self.instance), life::list(self.instance)) else {
            return false;
        };
        record.batches.iter().all(|(period, batch)| {
            vault.manifest().periods.get(period).is_some_and(|it| it.batches.contains(batch))
                || keys.iter().any(|it| it.period == *period && it.state == KeyState::Destroyed)
        })
    }

    /// Loads one delivery, or notes in `loads` the days that it would bring.
    fn deliver(
        &mut self,
        delivery: &Delivery,
        all: &[Delivery],
        list: Option<&List>,
        loads: &mut Loads,
    ) -> Result<Step> {
        let folder = name(&delivery.folder);
        let contents =
            self.dated_contents(delivery).or_else(|cause| self.refuse_early(delivery, cause))?;
        if self.mode == Mode::Plan {
            let mut notes = Vec::new();
            for (class, days) in contents.days {
                notes.push(format!("{class}: {}", spans(days.iter().copied()).join(", ")));
                loads.coming.entry(class).or_default().extend(days);
            }
            return Ok(Step {
                notes,
                ..self.did(format!("{folder}: would load {} files", contents.files))
            });
        }
        let (brings, mut reports) = (delivery.brings(self.instance), Vec::new());
        self.borrow_lists(&brings, all, &mut reports)
            .or_else(|cause| self.refuse_early(delivery, cause))?;
        let month_before = self.mend_month_before(delivery, &brings, &mut reports);
        let mut sources = vec![delivery.folder.clone()];
        // Where files are cut at midnight of another zone, a month begins in a file that came before the month's lists.
        if let Some(first) = contents.days.values().flatten().find(|day| day.day() == 1) {
            let earlier = all.iter().filter(|other| *other != delivery && self.is_loaded(other));
            sources.extend(earlier.flat_map(|other| other.files_before(self.instance, *first)));
        }
        let fails =
            |loaded: &Result<()>, code: Code| loaded.as_ref().is_err_and(|it| it.code() == code);
        let mut loaded = self.ingest(&sources, None, &[], &mut reports);
        // No name has a date.
        if fails(&loaded, Code::I40) && contents.days.is_empty() {
            loaded =
                self.ingest(&sources, Some(self.month_of(delivery, &contents)), &[], &mut reports);
        }
        // Its own objections are too old by now. The newest are in an opt-out list, or in a customer file.
        if let Some(list) = list.filter(|_| fails(&loaded, Code::I51)) {
            sources
                .extend(list.files.iter().filter(|it| !it.starts_with(&delivery.folder)).cloned());
            loaded = self.ingest(&sources, None, &[], &mut reports);
        }
        let mut customers = all
            .iter()
            .rev()
            .take_while(|it| self.clock.now().duration_since(it.marked).as_hours() <= 24);
        while fails(&loaded, Code::I51)
            && let Some(newer) = customers.next()
        {
            let files = newer.brings(self.instance).objections;
            if !files.is_empty() && newer != delivery {
                loaded = self.ingest(&sources, None, &files, &mut reports);
            }
        }
        month_before.and(loaded)?;
        let record = self.record(&delivery.listing, reports.iter().map(|it| it.period.as_str()))?;
        self.journal.loaded.insert(folder.clone(), record);
        self.note_origins(&folder, &reports);
        let files: BTreeSet<&String> = reports.iter().flat_map(|it| &it.files_loaded).collect();
        let what = match files.len() {
            0 => format!("{folder}: all its files were loaded before"),
            files => format!("{folder}: loaded {files} files"),
        };
        Ok(Step {
            notes: reports.iter().flat_map(|it| notes(it, &folder)).collect(),
            ..self.did(what)
        })
    }

    /// What the names of a delivery's files say, if they give the days of its records.
    fn dated_contents(&self, delivery: &Delivery) -> Result<Contents> {
        let contents = delivery.contents(self.instance)?;
        if contents.days.values().any(BTreeSet::is_empty) {
            return Err(Error::input(
                Code::I40,
                "files of events or web records have no date in their names",
            )
            .allowed("a date such as 2026-10-01 in each name, or in a folder inside the delivery")
            .remedy(
                "rename them; or load them with `quorate ingest --days`, and remove the folder",
            ));
        }
        Ok(contents)
    }

    /// Refuses a delivery before it has come to the door, but takes its objections.
    fn refuse_early<T>(&self, delivery: &Delivery, cause: Error) -> Result<T> {
        if self.mode == Mode::Act {
            self.take_permissions(&delivery.folder, false)?;
        }
        Err(cause)
    }

    /// Takes the objections and withdrawals of a folder, and returns warnings.
    fn take_permissions(&self, folder: &Path, is_growing: bool) -> Result<Vec<String>> {
        let warnings = ingest::take_permissions(self.instance, folder, is_growing, self.clock)?;
        Ok(warnings.into_iter().map(|warning| format!("warning: {warning}")).collect())
    }

    /// Loads sources, with the objections of the customer files `objections_from`.
    pub(super) fn ingest(
        &self,
        sources: &[PathBuf],
        period: Option<Period>,
        objections_from: &[PathBuf],
        reports: &mut Vec<IngestReport>,
    ) -> Result<()> {
        let options = IngestOptions { period, ..IngestOptions::default() };
        ingest::ingest_on_terms(
            self.instance,
            sources,
            Terms { options, accepted: None, is_unattended: true, objections_from },
            self.clock,
            &mut |_| (),
            &mut |it| {
                reports.push(it);
                Ok(())
            },
        )
    }

    /// The record of a listing that is now loaded into these months.
    fn record<'a>(&self, listing: &str, periods: impl Iterator<Item = &'a str>) -> Result<Loaded> {
        let vault = Vault::open(self.instance)?;
        let newest = |it: &str| {
            Some((it.to_owned(), vault.manifest().periods.get(it)?.batches.last()?.clone()))
        };
        Ok(Loaded { listing: listing.to_owned(), batches: periods.filter_map(newest).collect() })
    }

    /// The month of a delivery's first day; without days, that of its marker.
    fn month_of(&self, delivery: &Delivery, contents: &Contents) -> Period {
        let marked = self.instance.zone().to_datetime(delivery.marked).date();
        Period::of(contents.days.values().flatten().min().copied().unwrap_or(marked))
    }

    /// The list that was written last: a folder that was corrected has a new marker, and may have an old list.
    fn newest_list(&self, oldest_first: &[Delivery]) -> Option<List> {
        let mut newest: Option<List> = None;
        for delivery in oldest_first.iter().rev() {
            let written = newest.as_ref().map(|it| it.written);
            if written >= Some(delivery.marked) {
                break;
            }
            newest = self.list_of(delivery).filter(|it| Some(it.written) > written).or(newest);
        }
        newest
    }

    /// The opt-out list of a delivery; the load reports one whose files cannot be matched.
    fn list_of(&self, delivery: &Delivery) -> Option<List> {
        let objections = delivery.contents(self.instance).ok()?.objections;
        Some(List {
            written: objections.iter().map(|it| it.0).max()?,
            files: objections.into_iter().map(|it| it.1).collect(),
        })
    }
}

pub(super) fn name(folder: &Path) -> String {
    folder.display().to_string()
}

fn refuse(folder: &Path, cause: Error, refused: &mut Vec<Refused>) -> Step {
    refused.push(Refused { folder: name(folder), code: cause.code().to_string() });
    Step::failed(format!("{}: not loaded", name(folder)), cause)
}

/// What the operator must know of a batch; its quality report has the counts.
fn notes(report: &IngestReport, folder: &str) -> Vec<String> {
    if report.nothing_changed() {
        return report.warnings.iter().map(|it| format!("warning: {it}")).collect();
    }
    let mut notes = Vec::new();
    for (table, days) in report.days_sealed.iter().filter(|it| !it.1.is_empty()) {
        let days = spans(days.iter().filter_map(|it| it.parse().ok()));
        notes.push(format!("{table}: sealed {}", days.join(", ")));
    }
    notes.extend(report.warnings.iter().map(|it| format!("warning: {it}")));
    let reasons = report.rows.values().flat_map(|it| &it.quarantined).filter(|it| *it.1 > 0);
    let reasons: BTreeSet<&str> = reasons.map(|it| *it.0).collect();
    if !reasons.is_empty() {
        notes.push(format!("rows in quarantine: {}", Vec::from_iter(reasons).join(", ")));
    }
    if report.rows.values().any(|it| it.dropped.get("late_row").is_some_and(|it| *it > 0)) {
        notes.push(format!(
            "to add the late rows to their days: quorate quarantine replay {} {folder}",
            report.batch
        ));
    }
    notes.push(format!("quality report: reports/ingest-{}.html", report.name()));
    notes
}
