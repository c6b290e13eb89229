//! Reads the lists of objections and the customer files of a delivery, row by row, into the record of people.

use error::Result;
use jiff::Timestamp;
use vault::Vault;
use vault::exclusions::FilesRead;
use vault::instance::Instance;

use super::consents::Consents;
use super::crossed_accounts::CrossedAccounts;
use super::files::{self, Found};
use super::known_month::{Known, KnownMonth};
use super::new_ids::NewIds;
use super::objections::Objections;
use crate::people::customer_row::CustomerRow;
use crate::people::permissions::Permissions;
use crate::readers::rows::{SourceRows, flag_of, text_of};
use crate::record::fields::{customers, opt_out};
use crate::record::schema::Class;
use crate::record::subscriber_id::IdReader;
use crate::sources::discovery::{Claimed, SourceFile};
use vault::manifest::Share;

/// One pass over these files.
pub struct Reading<'pass> {
    pub instance: &'pass Instance,
    pub vault: &'pass Vault,
    pub ids: &'pass IdReader,
    pub known_months: &'pass [KnownMonth],
    pub permissions: &'pass mut Permissions,
    pub objections: Objections<'pass>,
    /// `None` if no records need consent.
    pub consents: Option<Consents<'pass>>,
    pub new_ids: NewIds,
    pub accounts: CrossedAccounts,
    /// The digest of the month and its customer files, which names what they change.
    pub digest: blake3::Hasher,
    /// Whether a customer file is no older than the loaded ones.
    pub has_newest_list: bool,
}

impl Reading<'_> {
    /// Reads the lists of objections. Every line that can be read counts, whatever is wrong with the others.
    pub fn lists(&mut self, claimed: &[Claimed]) -> Option<FilesRead> {
        let lists = of_class(claimed, Class::OptOut);
        let written = newest(&lists)?;
        self.objections.begin_lists(self.permissions, written.as_microsecond());
        let mut is_refused = false;
        for list in lists {
            is_refused |= self.list(list, written).is_err();
        }
        Some(FilesRead { class: Class::OptOut.name(), written, is_refused })
    }

    fn list(&mut self, list: &Claimed, written: Timestamp) -> Result<()> {
        let Some(file) = files::opened(self.instance, list.clone())? else { return Ok(()) };
        let mut rows = SourceRows::open(&file)?;
        while let Some(chunk) = rows.next_chunk()? {
            for (row, _) in chunk.numbered() {
                if flag_of(chunk.flag(opt_out::OPT_OUT), row) != Some(false)
                    && let Ok(number) =
                        self.ids.read(text_of(chunk.text(opt_out::SUBSCRIBER_ID), row))
                {
                    self.objections.take_listed(
                        self.permissions,
                        &number,
                        written.as_microsecond(),
                    );
                }
            }
        }
        Ok(())
    }

    /// Reads the customer files, and of those of `later` deliveries only the new objections.
    pub fn customers(&mut self, found: &Found, later: &[Claimed]) -> Option<FilesRead> {
        let (mut is_refused, mut has_rows) = (false, false);
        let mut own = of_class(&found.claimed, Class::Customers);
        own.sort_by_key(|(file, _)| file.object.modified);
        let later = of_class(later, Class::Customers);
        let all = own
            .iter()
            .map(|file| (*file, Some(found)))
            .chain(later.iter().map(|file| (*file, None)));
        let mut with_objections = Vec::new();
        for (claimed @ (_, mapping), delivery) in all {
            let is_read = files::opened(self.instance, claimed.clone())
                .and_then(|file| file.map(|file| self.customer_file(&file, delivery)).transpose());
            // A constant for all rows is not anybody's answer.
            if mapping.columns.contains_key("opt_out") {
                is_refused |= matches!(is_read, Err(_) | Ok(Some(false)));
                has_rows |= matches!(is_read, Ok(Some(_)));
                with_objections.push(claimed);
            }
        }
        let written = newest(&with_objections)?;
        // One of several parts may be empty, but an export without any customer was cut off.
        is_refused |= !has_rows;
        Some(FilesRead { class: Class::Customers.name(), written, is_refused })
    }

    /// Returns whether enough of its rows could be read to know who objects.
    fn customer_file(&mut self, file: &SourceFile, delivery: Option<&Found>) -> Result<bool> {
        if delivery.is_some_and(|found| self.is_outdated(file, found)) {
            return Ok(true);
        }
        let dating = delivery.map(|found| found.dating(file, self.vault));
        if let Some(dating) = dating {
            self.digest.update(file.hash.as_bytes());
            let newest = self.known_months.first();
            self.has_newest_list |= newest.is_none_or(|month| !month.is_newer_than(dating));
        }
        // An old export that comes again knows nothing of the objections since.
        let is_current =
            self.known_months.first().is_none_or(|month| month.written <= Some(file.written()));
        let (mut rows, mut unread) = (SourceRows::open(file)?, Share::default());
        let (written, mut known) = (file.modified.as_microsecond(), Vec::<Known>::new());
        while let Some(chunk) = rows.next_chunk()? {
            let sound = chunk.numbered().map(|(row, _)| (row, true));
            for (row, is_sound) in sound.chain(chunk.refused().map(|row| (row, false))) {
                let objects = flag_of(chunk.flag(customers::OPT_OUT), row);
                let may_object = objects.unwrap_or(!is_sound);
                let row = CustomerRow::read(&chunk, row, self.ids, &file.mapping);
                let row = row.filter(|_| is_sound || objects.is_some());
                unread.of += 1;
                unread.part += u64::from(row.is_none() && may_object);
                let Some(row) = row.filter(|row| dating.is_some() || row.objects == Some(true))
                else {
                    continue;
                };
                known.clear();
                known.extend(self.known_months.iter().map(|month| month.find(&row)));
                self.objections.take_row(self.permissions, &row, &known, written);
                self.objections.weigh_ending(self.permissions, &row, is_current);
                let Some(dating) = dating else { continue };
                if let Some(consents) = &mut self.consents {
                    consents.take_row(self.permissions, &row, &known, dating);
                }
                if let Some((month, known)) = self.known_months.iter().zip(&known).next() {
                    let objects = || {
                        row.objects == Some(true)
                            || self.objections.is_listed(self.permissions, &row.number)
                    };
                    self.new_ids.take_row(&row, *known, objects);
                    let has_objected = || objects() || self.permissions.objects(&row.number);
                    self.accounts.take_row(&row, month, *known, has_objected);
                }
            }
        }
        Ok(unread.part == 0 || unread.ratio() <= file.mapping.bad_share_max)
    }

    /// Whether the month has loaded this very file from the same place, and a newer one since. A load passes over it too.
    fn is_outdated(&self, file: &SourceFile, found: &Found) -> bool {
        let Some(lists) = self.vault.manifest().lists.get(&found.month.to_string()) else {
            return false;
        };
        let (origin, written) = (file.origin(), file.written());
        Some(written) < self.vault.record(found.month).customers_as_of
            && lists.customers.iter().any(|list| list.files.contains(&origin))
    }
}

fn of_class(claimed: &[Claimed], class: Class) -> Vec<&Claimed> {
    claimed.iter().filter(|(_, mapping)| mapping.class == class).collect()
}

/// When the newest of some files was written.
fn newest(files: &[&Claimed]) -> Option<Timestamp> {
    files.iter().map(|(file, _)| file.object.modified).max()
}
