//! Replaces a loaded day whose files, or whose assignment of numbers to people, were wrong: all its rows are read
//! again.
//!
//! Guarantee: the day is sealed again atomically with the batch, or stays as it was. Existing publications remain
//! valid, and later measurements are charged as usual. Rows that were already waiting for the day are discarded.

use std::collections::BTreeSet;

use error::{Code, Error, Result};
use jiff::civil::Date;

use crate::record::schema::Class;
use crate::sources::declaration::Declaration;
use crate::sources::discovery::SourceFile;
use crate::sources::months::dates_of_files;
use crate::store::name_dates::dates;
use vault::manifest::{Days, PeriodRecord};

/// Refuses to replace days that are not loaded, and days of which some file is missing.
///
/// # Errors
/// `I52` in that case.
pub fn check(declaration: &Declaration, files: &[SourceFile], record: &PeriodRecord) -> Result<()> {
    let Some(range) = declaration.days.filter(|_| declaration.replaces) else { return Ok(()) };
    let wanted = |day: &Date| (range.first..=range.last).contains(day);
    let mut has_any = false;
    for (class, loaded) in
        [(Class::Events, &record.presence.days), (Class::Web, &record.visit.days)]
    {
        let own: Vec<&SourceFile> = files.iter().filter(|it| it.mapping.class == class).collect();
        let Some(first) = own.first() else { continue };
        has_any = true;
        let days: BTreeSet<Date> = days_of(loaded).filter(wanted).collect();
        if days.is_empty() {
            let what = format!(
                "no day from {} to {} is loaded for {}",
                range.first,
                range.last,
                class.name()
            );
            return Err(Error::input(Code::I52, what)
                .at(first.path.display())
                .allowed("days that `quorate vault show` lists")
                .remedy("load the files without --replace"));
        }
        // If a day spans two files, replacing it from one would lose the other's hours.
        let named: BTreeSet<Date> = own.iter().flat_map(|it| dates(&it.label)).collect();
        let is_there = |it: &Date| named.is_empty() || named.contains(it);
        let missing = days.iter().find_map(|day| {
            let other =
                dates_of_files(*day, &first.mapping).into_iter().find(|it| !is_there(it))?;
            Some((day, other))
        });
        if let Some((day, other)) = missing {
            let what = format!("the file of {other}, which has some hours of {day}, is missing");
            return Err(Error::input(Code::I52, what)
                .at(first.path.display())
                .allowed("all files with rows of the days that are replaced")
                .remedy("name that file as well; nothing was replaced"));
        }
    }
    if has_any {
        return Ok(());
    }
    Err(Error::input(Code::I52, "no file has rows for the days to replace")
        .allowed("files of events or web records"))
}

/// The days of a table.
fn days_of(days: &Days) -> impl Iterator<Item = Date> {
    days.keys().filter_map(|it| it.parse().ok())
}
