//! A day that is loaded and whose files were wrong, or who was who by then: its rows are read again, whole, in place of those
//! that are there.
//!
//! Guarantee: the day is sealed anew at once with the batch or stays as it was; what was published stands, and what is
//! measured from then on is charged as ever. Rows that waited for the day since before do not come back.

use std::collections::BTreeSet;

use error::Code;
use jiff::civil::Date;

use crate::declare::Declaration;
use crate::months::dates_of_files;
use crate::name_dates::dates;
use crate::schema::Class;
use crate::source::SourceFile;
use engine::vault::manifest::{Days, PeriodRecord};
use error::{Error, Result};

/// Refuses to replace days that are not loaded, and days of which some file is missing.
///
/// # Errors
/// `I52` then.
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
                "no day from {} to {} is loaded of {}",
                range.first,
                range.last,
                class.name()
            );
            return Err(Error::input(Code::I52, what)
                .at(first.path.display())
                .allowed("days that `quorate vault show` lists")
                .remedy("load the files without --replace"));
        }
        // Of a day that stands in two files one alone would take the other's hours away.
        let named: BTreeSet<Date> = own.iter().flat_map(|it| dates(&it.label)).collect();
        let is_there = |it: &Date| named.is_empty() || named.contains(it);
        let missing = days.iter().find_map(|day| {
            let other =
                dates_of_files(*day, &first.mapping).into_iter().find(|it| !is_there(it))?;
            Some((day, other))
        });
        if let Some((day, other)) = missing {
            let what = format!("the file of {other} is missing, which has some hours of {day}");
            return Err(Error::input(Code::I52, what)
                .at(first.path.display())
                .allowed("all files with rows of the days that are replaced")
                .remedy("name that file as well; nothing was replaced"));
        }
    }
    if has_any {
        return Ok(());
    }
    Err(Error::input(Code::I52, "no file has rows of the days to replace")
        .allowed("files of events or web records"))
}

/// The days of a table.
fn days_of(days: &Days) -> impl Iterator<Item = Date> {
    days.keys().filter_map(|it| it.parse().ok())
}
