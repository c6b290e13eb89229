//! Which days of a growing table a load takes. A commit says that its files are whole, and nothing about their day.
//!
//! Unless the caller names days or a month, these are left out: a day that is still being written, a month past its
//! retention, an earlier month for which no customers came, and files without a day beside files with one. Only
//! partitions and the times of files decide this, never a row.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use error::Result;
use jiff::civil::Date;
use jiff::{SignedDuration, Timestamp};
use publication::Period;
use vault::instance::Instance;
use vault::{Vault, spans};

use crate::mapping::Mapping;
use crate::record::schema::Class;
use crate::sources::discovery::Claimed;
use crate::sources::load_options::IngestOptions;
use crate::sources::months::{self, Months, dates_of_files};
use crate::store::name_dates::dates;

/// An hour after midnight, a writer has caught up with the day before.
const LAG: SignedDuration = SignedDuration::from_hours(1);

/// What a load takes.
pub struct Due {
    /// The files to go on with.
    pub files: Vec<Claimed>,
    /// What was left out, and why.
    pub notes: Vec<String>,
    /// The month of the load, if a table has days and there is only one.
    pub period: Option<Period>,
}

/// Leaves out the files of tables whose days are not to be loaded now.
///
/// # Errors
/// A fault when the keys cannot be listed.
pub fn due(
    mut files: Vec<Claimed>,
    options: &IngestOptions,
    (instance, vault): (&Instance, &Vault),
    now: Timestamp,
) -> Result<Due> {
    let by_day: BTreeSet<String> =
        files.iter().filter(|it| day_of(it).is_some()).map(|it| it.1.name.clone()).collect();
    let mut notes = Vec::new();
    if by_day.is_empty() {
        return Ok(Due { files, notes, period: None });
    }
    if let Some(days) = options.replace.or(options.days) {
        // The file of another day would count as loaded, and its day would never be sealed.
        files.retain(|it| {
            let (first, last) =
                (dates_of_files(days.first, &it.1), dates_of_files(days.last, &it.1));
            day_of(it).is_none()
                || dates(&it.0.label).iter().any(|it| (first[0]..=last[1]).contains(it))
        });
        return Ok(Due { files, notes, period: Some(Period::of(days.first)) });
    }
    let is_undated = |it: &mut Claimed| {
        it.0.beside.logged.is_some() && by_day.contains(&it.1.name) && day_of(it).is_none()
    };
    if let Some((file, _)) = files.extract_if(.., is_undated).last() {
        notes.push(format!(
            "files such as {} have no day, and are read only with --days",
            file.label
        ));
    }
    let (open, mut left) = (open_days(&files, now), BTreeMap::<_, BTreeSet<Date>>::new());
    let closed = match options.period {
        Some(_) => BTreeMap::new(),
        None => closed_months(&files, (instance, vault), now)?,
    };
    files.retain(|it| {
        let Some(day) = day_of(it) else { return true };
        if options.period.is_some_and(|own| !Months::of(&it.1, &it.0.label).may_hold(own, false)) {
            return false;
        }
        let why = closed.get(&Period::of(day)).copied();
        let why = why.or(open.contains(&(it.1.class, day)).then_some(OPEN));
        why.map(|why| left.entry((it.1.class, why)).or_default().insert(day)).is_none()
    });
    notes.extend(left.into_iter().map(|((class, why), days)| {
        format!("{}: left out {}: {why}", class.name(), spans(days.into_iter()).join(", "))
    }));
    let period = match months::of_all(&files, |_| false)[..] {
        [] => Some(Period::of(instance.zone().to_datetime(now).date())),
        [only] => Some(only),
        _ => None,
    };
    Ok(Due { files, notes, period: options.period.or(period) })
}

const OPEN: &str =
    "the table may still get rows of that day; if it will not, load the day with --days";
const EXPIRED: &str = "the month is past its retention";
const WITHOUT_PEOPLE: &str = "no customers are loaded for that month";

/// The day of a table's file of events or web records.
pub(super) fn day_of((file, mapping): &Claimed) -> Option<Date> {
    file.beside.logged.as_ref().filter(|_| mapping.class.is_of_days())?;
    dates(&file.label).into_iter().max()
}

/// The days whose first file was written before they ended, until a later day gets one [`LAG`] after that end.
fn open_days(files: &[Claimed], now: Timestamp) -> BTreeSet<(Class, Date)> {
    let mut tables = BTreeMap::<(&Path, &str), (&Mapping, BTreeMap<Date, [Timestamp; 2]>)>::new();
    for it in files {
        let (Some(day), Some(logged)) = (day_of(it), &it.0.beside.logged) else { continue };
        let table = tables.entry((&logged.history.table, &it.1.name));
        let written = it.0.object.modified.min(now);
        let own = table.or_insert((&it.1, BTreeMap::new())).1.entry(day).or_insert([written; 2]);
        *own = [own[0].min(written), own[1].max(written)];
    }
    let mut open = BTreeSet::new();
    for (mapping, days) in tables.values() {
        let zone = mapping.cut.as_ref().unwrap_or(&mapping.spelling.home);
        let mut later = Timestamp::MIN;
        for (day, [first, last]) in days.iter().rev() {
            let end =
                day.tomorrow().and_then(|it| zone.to_ambiguous_timestamp(it.into()).compatible());
            if end.is_ok_and(|end| *first < end && later.duration_since(end) < LAG) {
                open.insert((mapping.class, *day));
            }
            later = later.max(*last);
        }
    }
    open
}

/// The months of tables that cannot be loaded and must not keep later ones out, each with the reason.
fn closed_months(
    files: &[Claimed],
    (instance, vault): (&Instance, &Vault),
    now: Timestamp,
) -> Result<BTreeMap<Period, &'static str>> {
    let (today, retention) = (instance.zone().to_datetime(now).date(), &instance.config.retention);
    let brings_people =
        files.iter().any(|it| it.1.class == Class::Customers || it.1.people_from_rows);
    let mut peopled = vault.periods()?;
    peopled.retain(|it| vault.record(*it).persons > 0);
    let mut closed = BTreeMap::new();
    for month in files.iter().filter_map(day_of).map(Period::of).collect::<BTreeSet<_>>() {
        let is_over = today > month.days_after(retention.rows.min(retention.people))?;
        if is_over || months::is_destroyed(instance, month)? {
            closed.insert(month, EXPIRED);
        } else if !brings_people
            && !peopled.contains(&month)
            && peopled.iter().any(|it| *it > month)
        {
            closed.insert(month, WITHOUT_PEOPLE);
        }
    }
    Ok(closed)
}
