//! Finds and dates the files of a delivery that say who may be counted, whatever is wrong with its other files.

use std::path::PathBuf;
use std::sync::Arc;

use error::{Code, Result};
use jiff::civil::Date;
use jiff::{SignedDuration, Timestamp};
use publication::Period;
use vault::Vault;
use vault::exclusions::{Contract, Day, day_number};
use vault::instance::Instance;

use crate::load::file_choice::with_rows;
use crate::mapping::Mapping;
use crate::record::schema::Class;
use crate::sources::discovery::{self, Claimed, SourceFile};
use crate::sources::load_options::IngestOptions;
use crate::sources::side_files::SideFiles;
use crate::store::Stores;
use crate::store::name_dates::dates;

/// One hour: in a folder without a marker, a file that has rested so long is taken to be complete.
const AT_REST: SignedDuration = SignedDuration::from_hours(1);

/// What a caller has of a delivery.
#[derive(Clone, Copy)]
pub struct Source<'caller> {
    pub paths: &'caller [PathBuf],
    pub options: IngestOptions,
    /// Whether its files may still be written to, although it has a marker.
    pub is_growing: bool,
    /// Whether it is a delivery of the nightly run, which is expected to say who objects.
    pub is_unattended: bool,
}

/// The lists of objections and the customer files of a delivery.
pub struct Found {
    /// The month that the delivery is loaded into, as far as names tell.
    pub month: Period,
    /// The days that the operator gave, or else the last day of the delivery's records.
    days: Option<Contract>,
    pub claimed: Vec<Claimed>,
    /// When the delivery's records were written, if it also has a file that no mapping matches: that may be a renamed list.
    pub with_unknown_file: Option<Timestamp>,
}

/// When a customer file speaks.
#[derive(Clone, Copy)]
pub struct Dating {
    /// The days that it is the list of.
    pub days: Contract,
    /// Whether names or the operator give these; otherwise it follows the last loaded day.
    pub is_stated: bool,
    /// When it was written, by its name if that has a date.
    pub written: Timestamp,
    /// When its bytes were last changed, in microseconds since 1970.
    pub modified: i64,
}

/// Finds the files.
pub fn find(
    stores: &Stores,
    source: Source<'_>,
    mappings: &[Arc<Mapping>],
    vault: &Vault,
    now: Timestamp,
) -> Result<Found> {
    let (mut claimed, refusal) = match discovery::discover(stores, source.paths, mappings) {
        Ok(claimed) => (claimed, None),
        Err(cause) => {
            (discovery::discover_leniently(stores, source.paths, mappings), Some(cause.code()))
        }
    };
    let is_complete = !source.is_growing && refusal != Some(Code::I20);
    let IngestOptions { period, days, replace, .. } = source.options;
    let given = replace.or(days);
    let of_records = named_dates(&claimed, Class::is_of_days);
    let last_named = of_records.iter().max().copied();
    let last_named = last_named.or(named_dates(&claimed, is_of_people).into_iter().max());
    let month = period.or(given.map(|days| days.first).or(last_named).map(Period::of));
    let today = jiff::tz::TimeZone::UTC.to_datetime(now).date();
    let month = month.or(vault.periods()?.pop()).unwrap_or(Period::of(today));
    let last_day = of_records.into_iter().filter(|day| month.contains(*day)).max();
    let days = given.map(|days| span(days.first, days.last)).or(last_day.map(|day| span(day, day)));

    let records = claimed.iter().filter(|(_, mapping)| mapping.class.is_of_days());
    let with_unknown_file = records.map(|(file, _)| file.object.modified).max();
    let with_unknown_file = with_unknown_file
        .filter(|_| source.is_unattended && is_complete && refusal == Some(Code::I21));
    let as_of = vault.objections_as_of();
    claimed.retain(|(file, mapping)| {
        let written = file.object.modified;
        let is_new_and_at_rest = Some(written) > as_of && now.duration_since(written) >= AT_REST;
        is_of_people(mapping.class) && (is_complete || is_new_and_at_rest)
    });
    Ok(Found { month, days, claimed, with_unknown_file })
}

fn is_of_people(class: Class) -> bool {
    matches!(class, Class::OptOut | Class::Customers)
}

fn named_dates(claimed: &[Claimed], is_wanted: fn(Class) -> bool) -> Vec<Date> {
    let wanted = claimed.iter().filter(|(_, mapping)| is_wanted(mapping.class));
    wanted.flat_map(|(file, _)| dates(&file.label)).collect()
}

fn span(first: Date, last: Date) -> Contract {
    Contract { first_day: day_number(first), last_day: day_number(last) }
}

/// A claimed file, ready to be read; `None` if it is one of several parts and has no row.
pub fn opened(instance: &Instance, file: Claimed) -> Result<Option<SourceFile>> {
    let mut side_files = SideFiles::default();
    let others = [file.clone()];
    let files =
        discovery::digested(vec![file], instance.config.memory, &mut side_files, &mut |_, _| ())?;
    Ok(with_rows(files, &others, &mut side_files)?.0.pop())
}

impl Found {
    /// Dates a customer file as a load does (`list_versions.rs`).
    pub fn dating(&self, file: &SourceFile, vault: &Vault) -> Dating {
        let named = dates(&file.label).into_iter().max().map(|day| span(day, day));
        let stated = named.or(self.days);
        let next_day = || {
            let day = self.day_after_loaded(vault);
            Contract { first_day: day, last_day: day }
        };
        Dating {
            days: stated.unwrap_or_else(next_day),
            is_stated: stated.is_some(),
            written: file.written(),
            modified: file.modified.as_microsecond(),
        }
    }

    /// The day after the month's last loaded one, or else its last day.
    fn day_after_loaded(&self, vault: &Vault) -> Day {
        let (record, first_day) = (vault.record(self.month), self.month.first_day());
        let loaded = self.month.days().filter(|day| record.has_day(&day.to_string())).last();
        let next = loaded.map_or(day_number(first_day), |last| day_number(last) + 1);
        next.min(day_number(first_day.last_of_month()))
    }
}
