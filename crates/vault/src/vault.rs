//! The vault: sealed days of pseudonymised data, and the one manifest that lists what exists.
//!
//! `manifest.json` names every file with its digest; what it does not name does not exist. A file
//! never changes. Layout: docs/vault.md. A reader opens a [`Snapshot`] of one period.

mod files;

mod lists;

mod rows;

mod days;

mod protection;

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::str::FromStr;
use std::sync::Arc;

use error::Code;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use publication::dimension::{DAY_TYPES, Dimension};
use publication::model::Reads;
use publication::{Measure, Missing, Period, PlaceErrors, View};
use reference::{Antennas, Geography, OwnZone, SiteList};

use crate::clock::DayRange;
use crate::instance::{CountrySettings, Instance, Nightly};
use crate::keys::{TableKeys, life};
use error::{Error, Result};
use pages::report::Grounds;

#[doc(hidden)]
pub use days::day_checks;
#[doc(hidden)]
pub use days::day_decisions::{Decided, decide_days, declare_outage};
#[doc(hidden)]
pub use days::doubts::{LeftOut, WhyLeftOut, is_partial_by};
pub use days::doubts::{is_free, is_partial};
pub use days::holdings::{ClassDays, DayHeld, Holding, spans};
pub use files::batch;
pub use files::cipher;
pub use files::encrypted::{encrypt_months, encrypt_objectors};
pub use files::lock;
pub use files::manifest;
pub use files::ranges;
pub use files::scratch;
pub use files::shelf;
pub use files::storage;
pub use files::table;
pub use lists::facts;
#[doc(hidden)]
pub use lists::home_source;
#[doc(hidden)]
pub use lists::list_history;
pub use lists::masts;
pub use lists::names;
pub use lists::outages;
pub use lists::own_zones;
pub use lists::places;
pub use lists::population;
#[doc(hidden)]
pub use lists::topology;
pub use lists::zones;
use manifest::{Manifest, PeriodRecord, Stored};
use population::Population;
#[doc(hidden)]
pub use protection::closures;
pub use protection::compact;
pub use protection::copy::PersonCopy;
#[doc(hidden)]
pub use protection::exclusions;
#[doc(hidden)]
pub use protection::markings;
#[doc(hidden)]
pub use protection::sensitive;
#[doc(hidden)]
pub use protection::uncounted;
pub use rows::guests;
pub use rows::homes;
#[doc(hidden)]
pub use rows::movers;
pub use rows::people;
pub use rows::sectors;
#[doc(hidden)]
pub use rows::sighting;
pub use rows::stay;
pub use rows::visit;
use stay::Stays;
use table::Source;
use uncounted::Uncounted;

/// 100: the visits of a person in a day that a sum allows for.
pub const VISITS_A_DAY_MAX: u64 = View::Visit.most_a_day(Measure::Rows);

/// 26 hours: the cap on one person's minutes in a day.
pub const MINUTES_A_DAY_MAX: u64 = View::Visit.most_a_day(Measure::Minutes);

/// The most calls, texts and megabytes of a person for each loaded day that a sum allows for.
pub const SERVICES_A_DAY_MAX: [u64; 3] = {
    let (view, [calls, texts, data]) = (View::Activity, Measure::SERVICES);
    [view.most_a_day(calls), view.most_a_day(texts), view.most_a_day(data)]
};

/// An opened vault: what its manifest said at that moment.
#[derive(Debug, PartialEq, Eq)]
pub struct Vault {
    folder: PathBuf,
    keys: PathBuf,
    manifest: Manifest,
    /// The first line of the list of exclusions.
    list: Option<exclusions::Header>,
    zone: TimeZone,
    country: String,
    settings: Arc<CountrySettings>,
    /// `accept_days` and `skip_days` of the settings.
    accept_days: Vec<DayRange>,
    skip_days: Vec<DayRange>,
}

/// Everything that a scan of one period reads.
#[derive(Clone, Debug)]
pub struct Snapshot {
    /// The name of this state of the vault: 128 random bits drawn when its last batch came, in hexadecimal. A digest of
    /// the rows would reveal whether a person's rows are present to an attacker who knows all other rows.
    pub id: String,
    /// The version of people's homes: nobody has two homes under one name.
    pub homes: String,
    /// The period.
    pub period: Period,
    /// People files; together sorted by person.
    pub people: Vec<PathBuf>,
    /// Sealed days of web visits, ascending.
    pub visit: Vec<(Date, PathBuf)>,
    /// Sealed days of presence, ascending.
    pub presence: Vec<(Date, PathBuf)>,
    /// The days of presence that also have calls, texts and data.
    pub activity: BTreeSet<Date>,
    /// Sealed days of stays; none for days that an earlier version loaded.
    pub stays: Stays,
    /// People who objected after they were loaded, and visitors from abroad, ascending: a scan of customers drops them.
    pub excluded: Vec<u32>,
    /// All persons are below it.
    pub persons: u32,
    /// The frozen list that site numbers point into.
    pub sites: SiteList,
    /// The geography that sector and district numbers point into.
    pub geography: Arc<Geography>,
    /// The own zones of all partners.
    pub zones: Vec<OwnZone>,
    /// Days that count as weekend, whatever weekday they are.
    pub holidays: BTreeSet<Date>,
    /// The location error of each place; none if no cells were loaded.
    pub places: PlaceErrors,
}

impl Snapshot {
    /// Any of its tables, to be read.
    #[must_use]
    pub const fn table<'table>(&'table self, path: &'table Path) -> Source<'table> {
        self.stays.table(path)
    }

    /// The persons whose stored visits no count reads, because they have withdrawn their consent; ascending.
    #[doc(hidden)]
    #[must_use]
    pub fn without_visits(&self) -> &[u32] {
        self.stays.key.as_ref().map_or(&[], TableKeys::withheld_visits)
    }

    /// The antennas that its sightings name. In a month that an earlier release stored, each mast has antenna 0 alone.
    ///
    /// # Errors
    /// `F10` when the file of masts is damaged.
    #[doc(hidden)]
    pub fn antennas(&self) -> Result<Antennas> {
        Ok(closures::MonthMasts::read(self.stays.masts.as_deref())?.counted_antennas())
    }

    /// The sealed days of a view in the period; none for the view of people, which has no days.
    #[must_use]
    pub fn days(&self, view: View) -> BTreeSet<Date> {
        let days = match view.facts().reads {
            Reads::People => &[][..],
            Reads::Web => &self.visit,
            Reads::Presence => &self.presence,
            Reads::Stays => &self.stays.days,
            Reads::Activity => return &self.days(View::Presence) & &self.activity,
            Reads::StaysAndWeb => return &self.days(View::Stay) & &self.days(View::Visit),
        };
        days.iter().map(|it| it.0).filter(|it| self.period.contains(*it)).collect()
    }

    /// What a measurement of `view` is about: the days that are sealed, of those `asked` for where a question names some.
    ///
    /// Guarantee: it follows from the declared days that are whole (inputs §9), so that no objection changes it, and a
    /// day that comes later changes nothing of a question about earlier ones. An existing publication of the same days
    /// remains valid, also one of stays, whose homes and places of work follow from the days that were loaded then.
    #[must_use]
    pub fn about(&self, view: View, asked: Option<&BTreeSet<String>>) -> String {
        // The sites of a stay are those of all days.
        let asked = asked.filter(|_| view != View::StaySite);
        let is_asked = |it: &Date| asked.is_none_or(|all| all.contains(&it.to_string()));
        about_days(view, self.days(view).into_iter().filter(is_asked))
    }
}

/// What a measurement of `view` on some ascending days of a month is about, e.g. `stays 1-7 9`.
pub fn about_days(view: View, days: impl Iterator<Item = Date>) -> String {
    let mut text = String::from(match view.facts().reads {
        Reads::People => return "people".to_owned(),
        Reads::Web => "web",
        Reads::Presence => "presence",
        Reads::Activity => "activity",
        Reads::Stays => "stays",
        Reads::StaysAndWeb => "stays+web",
    });
    let mut days = days.map(Date::day).peekable();
    while let Some(first) = days.next() {
        let mut last = first;
        while let Some(next) = days.next_if(|it| *it == last + 1) {
            last = next;
        }
        text += &if first == last { format!(" {first}") } else { format!(" {first}-{last}") };
    }
    text
}

impl Snapshot {
    /// How many days of a view are loaded: weekdays, and days of the weekend or holidays.
    #[must_use]
    pub fn days_of_each_kind(&self, view: View) -> [u32; 2] {
        let own = self.days(view);
        let free = own.iter().filter(|it| self.is_free(**it)).count();
        [own.len() - free, free].map(|it| u32::try_from(it).unwrap_or(u32::MAX))
    }

    /// The values of the code lists that were never loaded for a view.
    #[must_use]
    pub fn missing(&self, view: View) -> Missing {
        if view == View::Subscriber {
            return Missing::default();
        }
        let loaded = self.days(view);
        let days = self.period.days().filter(|it| !loaded.contains(it));
        let kinds = DAY_TYPES.into_iter().zip([false, true]);
        let kinds = kinds.filter(|of| !loaded.iter().any(|it| self.is_free(*it) == of.1));
        Missing(BTreeMap::from([
            (Dimension::Day, days.map(|it| it.to_string()).collect()),
            (Dimension::DayType, kinds.map(|it| it.0.to_owned()).collect()),
        ]))
    }

    /// What to do about days that have events but no stays, if `view` needs stays and there are such days.
    #[must_use]
    pub fn without_stays(&self, view: View) -> Option<&'static str> {
        (view.is_of_stays() && self.stays.days.len() < self.presence.len()).then_some(
            "loaded days have no stays if an earlier version loaded them, or if `[retention] stays` is 0 or has passed: \
             the operator can load their events again with `quorate ingest --replace DAYS`; nothing was charged",
        )
    }

    /// The location error of each place, if the rows of a view have places.
    #[must_use]
    pub fn places(&self, view: View) -> PlaceErrors {
        if view.is_of_presence() { self.places.clone() } else { PlaceErrors::default() }
    }

    /// Whether a day counts as one of the weekend.
    #[must_use]
    pub fn is_free(&self, day: Date) -> bool {
        self.geography.calendar().is_free(day) || self.holidays.contains(&day)
    }
}

impl Vault {
    /// Opens the vault of an instance; one that was never written to is empty.
    ///
    /// # Errors
    /// `F10` when the manifest is damaged; a fault when it cannot be read.
    pub fn open(instance: &Instance) -> Result<Self> {
        let folder = instance.vault_dir();
        // A change writes the list last, so reading it first never shows one that is ahead of the manifest.
        let list = exclusions::Header::read(instance);
        let (mut manifest, country) = (Manifest::read(&folder)?, instance.country_of_customers()?);
        let settings = instance.country_settings()?;
        // No plan names its sites yet. The first load freezes them.
        if manifest.periods.is_empty() && manifest.sites.is_none() {
            manifest.web.take_sites_for(&country, settings.abroad());
        }
        let keys = instance.config.keys_dir.clone();
        let Nightly { accept_days, skip_days, .. } = instance.config.run.clone();
        Ok(Self {
            folder,
            keys,
            manifest,
            list,
            zone: instance.zone(),
            country,
            settings,
            accept_days,
            skip_days,
        })
    }

    /// The periods that hold anything, ascending.
    ///
    /// # Errors
    /// `F10` when the manifest names an invalid period.
    pub fn periods(&self) -> Result<Vec<Period>> {
        self.manifest.periods.keys().map(|it| Period::from_str(it)).collect()
    }

    /// What is sealed of `period` now, without the days that are not whole.
    ///
    /// # Errors
    /// `I50` when nothing is; `I45` when the vault was filled under another geography; `F10` when
    /// a file that the manifest names is absent or damaged.
    pub fn snapshot(&self, period: Period) -> Result<Snapshot> {
        let mut snapshot = self.snapshot_of_all_days(period)?;
        for (class, days) in [
            ("events", &mut snapshot.presence),
            ("events", &mut snapshot.stays.days),
            ("web", &mut snapshot.visit),
        ] {
            days.retain(|(day, _)| self.why_left_out(class, *day).is_none());
        }
        Ok(snapshot)
    }

    fn snapshot_of_all_days(&self, period: Period) -> Result<Snapshot> {
        let record = self.manifest.periods.get(&period.to_string()).ok_or_else(|| {
            let known: Vec<&str> = self.manifest.periods.keys().map(String::as_str).collect();
            let known = if known.is_empty() { "none".to_owned() } else { known.join(", ") };
            Error::input(Code::I50, format!("no data are loaded for {period}"))
                .at(self.folder.display())
                .allowed(format!("months with data: {known}"))
                .remedy("load the month with `quorate ingest`")
        })?;
        let geography = self.geography()?;
        self.manifest.check_geography(geography.hash())?;
        let Uncounted { dropped: mut excluded, without_visits, .. } =
            self.uncounted(period, record)?;
        let guests = record.guests.iter().map(|it| guests::of(&self.whole_table(it)?));
        let mut guests = guests.collect::<Result<Vec<_>>>()?.concat();
        guests.retain(|it| excluded.binary_search(&it.0).is_err());
        excluded.extend(guests.iter().map(|it| it.0));
        excluded.sort_unstable();
        Ok(Snapshot {
            id: record.snapshot.clone(),
            homes: record.homes.clone(),
            period,
            people: record.people.iter().map(|it| self.present(it)).collect::<Result<_>>()?,
            visit: self.days(&record.visit)?,
            presence: self.days(&record.presence)?,
            activity: record.activity.iter().filter_map(|it| it.parse().ok()).collect(),
            stays: Stays {
                earlier_homes: self
                    .record(period)
                    .earlier_homes
                    .days
                    .values()
                    .map(|it| self.present(it))
                    .collect::<Result<_>>()?,
                months_linked: record.months_linked,
                days: self.days(&self.record(period).stay)?,
                guests,
                key: Some(TableKeys::read(&self.keys, period)?.withholding(without_visits)),
                masts: record.masts.as_ref().map(|it| self.whole(it)).transpose()?,
                zone: self.zone.clone(),
            },
            excluded,
            persons: record.persons,
            sites: self.with_markings(period, self.sites_of(period)?),
            holidays: geography.calendar().month_of(period.first_day()).holidays().clone(),
            geography,
            zones: self.own_zones()?.into_iter().map(|it| it.zone).collect(),
            places: match &record.places {
                Some(stored) => places::read(&self.whole(stored)?)?,
                None => PlaceErrors::default(),
            },
        })
    }

    /// The share of the newest list of objections that some customer has, in whole tenths; 1 without a list, and for
    /// one with fewer than a quorum, whose share would disclose individuals.
    #[must_use]
    pub fn objections_known(&self) -> f64 {
        let mut lists = self.manifest.periods.values().rev();
        let share = lists.find_map(|it| it.objections_known);
        let share = share.filter(|it| it.of >= privacy::QUORUM.into());
        share.map_or(1.0, |it| (it.ratio() * 10.0).round() / 10.0)
    }

    /// Who and what was left out of a period.
    #[must_use]
    pub fn grounds(&self, period: Period) -> Grounds {
        let record = self.record(period);
        let by_consent = record.loaded.iter().any(|it| it.basis.is_consent());
        Grounds { by_consent, keeps_out: self.manifest.sensitive.is_some() }
    }

    /// The attributes of people that the files of a period have; `None` where an earlier version loaded one without
    /// recording them.
    #[must_use]
    pub fn attributes(&self, period: Period) -> Option<BTreeSet<String>> {
        let each: Option<Vec<_>> =
            self.record(period).loaded.into_iter().map(|it| it.attributes).collect();
        each.map(|it| it.into_iter().flatten().collect())
    }

    /// The census that the operator brought.
    ///
    /// # Errors
    /// `F10` when the stored table is damaged.
    pub fn population(&self) -> Result<Option<Population>> {
        let stored = self.manifest.reference.population.as_ref();
        let census = stored.map(|it| Population::read(&self.whole(it)?, &it.hash)).transpose()?;
        Ok(census.map(|it| it.beside(self.manifest.reference.postcodes.as_ref())))
    }

    /// The record of `period`, empty when there is none. It has no stays once the period's keys are destroyed.
    #[must_use]
    pub fn record(&self, period: Period) -> PeriodRecord {
        let mut record =
            self.manifest.periods.get(&period.to_string()).cloned().unwrap_or_default();
        if life::destroyed_on(&self.keys, period).is_ok_and(|it| it.is_some()) {
            record.stay = manifest::TableRecord::default();
            record.earlier_homes = manifest::TableRecord::default();
        }
        record
    }

    /// What the manifest says.
    #[must_use]
    pub const fn manifest(&self) -> &Manifest {
        &self.manifest
    }

    /// The path of a stored file that is there.
    ///
    /// # Errors
    /// `F10` when it is missing.
    pub fn present(&self, stored: &Stored) -> Result<PathBuf> {
        let path = self.folder.join(&stored.file);
        if path.is_file() {
            return Ok(path);
        }
        Err(manifest::damaged(&path, "a file listed in the manifest is missing"))
    }

    /// The path of a stored file that is there, and is what was stored.
    ///
    /// # Errors
    /// `F10` when it is missing or was changed.
    pub fn whole(&self, stored: &Stored) -> Result<PathBuf> {
        let path = self.present(stored)?;
        files::whole::check(&path, stored)?;
        Ok(path)
    }

    /// Where a file is, in `batch` or else in the vault.
    fn staged(&self, batch: &batch::Batch, stored: &Stored) -> Result<PathBuf> {
        let staged = batch.path(&stored.file)?;
        if staged.is_file() { Ok(staged) } else { self.whole(stored) }
    }

    /// Verifies every file of the vault: this reads all of them.
    ///
    /// # Errors
    /// `F10` naming the first that is not as it was stored.
    pub fn check(&self) -> Result<()> {
        for period in self.periods()? {
            self.snapshot(period)?;
            self.record(period)
                .of_people_mut()
                .try_for_each(|it| self.whole_table(it).map(drop))?;
        }
        Ok(())
    }

    /// Refuses to count damaged data: verifies the people of a period, the tables at these `paths`, and their keys.
    ///
    /// # Errors
    /// `F10` or `F19` naming the first of them.
    pub fn check_whole(&self, period: Period, paths: &[&Path]) -> Result<()> {
        let record = self.record(period);
        let tables = [&record.visit, &record.presence, &record.stay, &record.earlier_homes];
        let days = tables.into_iter().flat_map(|it| it.days.values());
        let days = days.filter(|own| paths.iter().any(|it| it.ends_with(&own.file)));
        record.people.iter().chain(days).try_for_each(|it| self.whole_table(it).map(drop))
    }

    /// Sealed days, ascending.
    fn days(&self, table: &manifest::TableRecord) -> Result<Vec<(Date, PathBuf)>> {
        let days = table.days.iter().map(|(day, stored)| {
            let path = self.present(stored)?;
            let day = day.parse().map_err(|_| manifest::damaged(&path, "not a day"))?;
            Ok((day, path))
        });
        let mut days = days.collect::<Result<Vec<_>>>()?;
        days.sort();
        Ok(days)
    }
}
