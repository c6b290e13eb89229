//! Holds a batch after which people would have several ids in the month; `checks/turnover.rs` has the rule.

use std::collections::BTreeSet;
use std::ops::Range;

use error::{Code, Error, Result};
use roaring::RoaringBitmap;
use vault::list_history::FIRST_DAY;
use vault::manifest::Days;
use vault::table::{Table, row_count};

use super::Load;
use crate::checks::turnover::{self, Finding, Layout, MonthDays, Origin, Sample};
use crate::record::calendar::DaySet;
use crate::record::schema::Class;
use crate::reports::load_report::IngestReport;
use crate::sources::discovery::SourceFile;

impl Load<'_> {
    /// Judges the month's events and web records, with the days that the batch has staged.
    pub(super) fn check_ids_last(
        &mut self,
        files: &[SourceFile],
        guests: &RoaringBitmap,
        report: &mut IngestReport,
    ) -> Result<()> {
        // Files that are read again have passed, and the next delivery has the whole month judged.
        if self.lists.is_rereading || self.waiting.is_some() {
            return Ok(());
        }
        let replaced = self.replaced_days(files);
        for (class, replaced) in [(Class::Events, replaced.events), (Class::Web, replaced.web)] {
            let feed: Vec<&SourceFile> =
                files.iter().filter(|file| file.mapping.class == class).collect();
            if feed.is_empty() {
                continue;
            }
            let mut accepted = self.lists.sources(class).ids_accepted & !replaced;
            if let Some(finding) = self.turnover_in(&feed, guests, accepted)? {
                self.hold_feed(&feed, &finding, report)?;
                let sealed = self.record.days_of_class(class.name());
                accepted = self.calendar.set(|date| sealed.contains_key(&date.to_string()));
            }
            self.lists.sources(class).ids_accepted = accepted;
        }
        Ok(())
    }

    /// Judges a customer list that has been taken in, and that `named` some of the persons before it.
    pub(super) fn check_customer_ids_last(
        &mut self,
        list: &SourceFile,
        named: &RoaringBitmap,
        report: &mut IngestReport,
    ) -> Result<()> {
        let first_new = self.vault.record(self.period).persons;
        let (mut known, mut new) = (RoaringBitmap::new(), RoaringBitmap::new());
        known.insert_range(..first_new);
        new.insert_range(first_new..self.record.persons);
        // A twentieth is more than a night's churn, for which no table need be read.
        if known.is_empty() || 20 * new.len() < u64::from(self.record.customers()) {
            return Ok(());
        }
        let missing = known - named - self.people.excluded.all() - self.guest_ordinals()?;
        if !turnover::renamed_customers(&self.tables_of_people()?, &missing, &new)? {
            return Ok(());
        }
        let evidence = format!(
            "the list lacks {} known customers, and has {} new ones of the same genders, ages and homes",
            missing.len(),
            new.len()
        );
        self.hold(refusal(Class::Customers, &evidence).at(list.path.display()), report)
    }

    fn hold_feed(
        &mut self,
        feed: &[&SourceFile],
        finding: &Finding,
        report: &mut IngestReport,
    ) -> Result<()> {
        let evidence = format!(
            "on {}-{:02}, {} vanish, and new ones take their place",
            self.period, finding.day, finding.vanished
        );
        let unattested = feed.iter().find(|file| file.mapping.ids_are_people.is_none());
        let mapping = &unattested.unwrap_or(&feed[0]).mapping;
        if let Some(attester) = &mapping.ids_are_people {
            let class = mapping.class.name();
            report.warnings.push(format!("{class}: {evidence}; attested as people by {attester}"));
            return Ok(());
        }
        let place = format!("{}, [columns] subscriber_id", mapping.path.display());
        self.hold(refusal(mapping.class, &evidence).at(place), report)
    }

    /// The turnover in the tables that some files of one class go into.
    fn turnover_in(
        &self,
        feed: &[&SourceFile],
        guests: &RoaringBitmap,
        accepted: DaySet,
    ) -> Result<Option<Finding>> {
        let accepted = MonthDays::try_from(accepted >> (FIRST_DAY - 1)).unwrap_or_default();
        let judge = |batches: &[Range<u32>], days: &Days, layout, origin| -> Result<_> {
            let mut sample = Sample::of(batches, &self.people.excluded.all());
            for (day, date) in (1..).zip(self.period.days()) {
                if let Some(stored) = days.get(&date.to_string()) {
                    sample.read(day, &self.staged_or_stored(stored)?, layout)?;
                }
            }
            Ok(turnover::find(&sample.traces, origin, accepted))
        };
        let (visitors, subscribers): (Vec<_>, Vec<_>) =
            self.batches_of_persons()?.into_iter().partition(|batch| guests.contains(batch.start));
        let lists = self.lists.history.customers.iter().flat_map(|version| &version.files);
        let has_one_list = subscribers.len() == 1
            && lists.map(|file| &file.hash).collect::<BTreeSet<_>>().len() <= 1
            && feed.iter().all(|file| !file.mapping.people_from_rows);
        let origin = if has_one_list { Origin::OneList } else { Origin::Open };
        let class = feed[0].mapping.class;
        let layout = if class == Class::Web { Layout::Visits } else { Layout::Presence };
        match judge(&subscribers, self.record.days_of_class(class.name()), layout, origin)? {
            // Of visitors, only stays are stored.
            None if !visitors.is_empty() && feed.iter().any(|file| file.mapping.keeps_visitors) => {
                judge(&visitors, &self.record.stay.days, Layout::Stays, Origin::Abroad)
            }
            finding => Ok(finding),
        }
    }

    /// The persons of each table of people; a table has only visitors, or none.
    fn batches_of_persons(&self) -> Result<Vec<Range<u32>>> {
        let mut batches: Vec<Range<u32>> = Vec::new();
        for table in self.tables_of_people()? {
            let first = batches.last().map_or(0, |batch| batch.end);
            batches.push(first..first + u32::try_from(row_count(&table)?).unwrap_or_default());
        }
        Ok(batches)
    }

    fn tables_of_people(&self) -> Result<Vec<Table>> {
        self.record.people.iter().map(|stored| self.staged_or_stored(stored)).collect()
    }
}

fn refusal(class: Class, evidence: &str) -> Error {
    let what = format!(
        "{}: people do not come back: {evidence}. The export may hash ids with a key that changes, so that one person \
         would count as several",
        class.name()
    );
    Error::input(Code::I33, what).allowed("ids that stay the same for a calendar month").remedy(
        "export again with one key for the whole month, that of its first loaded day, and --replace any loaded day that has \
         another; if these really are other people: `quorate ingest --accept-changes REASON SOURCE`. Until then only the \
         objections of this batch are loaded, so keep its files",
    )
}
