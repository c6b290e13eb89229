//! The key `country`, and the keys that override what it decides. Manual: docs/countries.md.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};

use error::{Result, nearest};
use jiff::ToSpan;
use jiff::civil::Date;
use reference::{Calendar, Country, HolidayList, Law, TownCentre, Week, WeekNames};

use super::{Written, wrong};
use crate::clock::DayRange;

/// The value of `country` and of `holidays_of` that takes nothing from the pack.
const NONE: &str = "none";

/// What a folder's country decides, after the overrides.
#[derive(Debug, PartialEq)]
#[non_exhaustive]
pub struct CountrySettings {
    /// Whether the folder has the key `country`. One without it behaves as those of format 7 did.
    pub is_stated: bool,
    /// None without the key, and for `none`.
    pub country: Option<&'static Country>,
    /// The week of new months.
    pub week: Week,
    /// The built-in holidays of new months.
    pub holiday_list: Option<HolidayList>,
    /// The operator's further holidays.
    pub holidays: BTreeSet<Date>,
    /// The days that the operator takes out of weekends and holidays.
    pub working_days: BTreeSet<Date>,
    /// The operator's own towns.
    pub towns: &'static [TownCentre],
    /// The profile of legal checks and texts.
    pub law: Law,
    /// Whom customers can complain to, if the operator says.
    pub regulator: Option<String>,
    /// The share of all residents who are 18 or older.
    pub adult_share: Option<f64>,
}

/// No number in it is NaN.
impl Eq for CountrySettings {}

/// Those of each folder as it was last opened. They are kept here because `Config` is released, and can gain no field.
static OPENED: Mutex<BTreeMap<PathBuf, Arc<CountrySettings>>> = Mutex::new(BTreeMap::new());

impl CountrySettings {
    pub(super) fn read(written: &Written) -> Result<Self> {
        let country = written
            .country
            .as_deref()
            .filter(|name| *name != NONE)
            .map(country_named)
            .transpose()?;
        let usual = WeekNames::from(country.map_or_default(|country| country.week));
        let week = Week::try_from(WeekNames {
            weekend: written.weekend.as_ref().map_or(usual.weekend, |days| days.join(" ")),
            first_day: written.week_begins.clone().unwrap_or(usual.first_day),
        })
        .map_err(|cause| {
            wrong(cause).allowed("one to three days, as in weekend = [\"friday\", \"saturday\"], and week_begins = \"sunday\"")
        })?;
        let holidays_of = written.holidays_of.as_deref().or(country.map(|country| country.code));
        if let Some(share) = written.adult_share.filter(|share| !Self::is_adult_share(*share)) {
            return Err(wrong(format!("adult_share = {share} is out of range"))
                .allowed("0.3 to 1, such as 0.69 for 69 %"));
        }
        let is_stated = written.country.is_some();
        let usual_law =
            country.map_or(if is_stated { Law::Other } else { Law::Uk }, |country| country.law);
        Ok(Self {
            is_stated,
            country,
            week,
            holiday_list: holidays_of
                .filter(|place| *place != NONE)
                .map(holiday_list)
                .transpose()?,
            holidays: days("holidays", &written.holidays)?,
            working_days: days("working_days", &written.working_days)?,
            towns: written.towns.iter().map(town).collect::<Result<Vec<_>>>()?.leak(),
            law: written.law.unwrap_or(usual_law),
            regulator: written.regulator.clone().filter(|name| !name.trim().is_empty()),
            adult_share: written.adult_share,
        })
    }

    /// Whether a number can be a country's share of adults.
    #[must_use]
    pub fn is_adult_share(share: f64) -> bool {
        (0.3..=1.0).contains(&share)
    }

    pub(super) fn keep_for(self, root: &Path) {
        OPENED
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .insert(root.to_owned(), Arc::new(self));
    }

    pub(in crate::instance) fn kept_for(root: &Path) -> Option<Arc<Self>> {
        OPENED.lock().unwrap_or_else(PoisonError::into_inner).get(root).cloned()
    }

    /// Those of a folder without any of these keys.
    pub(in crate::instance) fn unstated() -> Result<Self> {
        Self::read(&Written::default())
    }

    /// The code of the country, if British sites and ages do not suit it; empty for `none`.
    #[must_use]
    pub fn abroad(&self) -> Option<&'static str> {
        let is_abroad = self.is_stated && !self.country.is_some_and(Country::is_british);
        is_abroad.then(|| self.country.map_or("", |country| country.code))
    }

    /// The calendar of new months, before the operator's own days.
    pub(crate) fn built_in_calendar(&self) -> Calendar {
        self.holiday_list
            .as_ref()
            .map_or_else(|| Calendar::of(self.week), |list| list.calendar(self.week))
    }
}

/// A town on maps.
#[derive(serde::Deserialize, utoipa::ToSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct WrittenTown {
    /// What maps call it.
    name: String,
    /// Of its centre, in degrees.
    latitude: f64,
    /// Of its centre, in degrees.
    longitude: f64,
}

fn town(written: &WrittenTown) -> Result<TownCentre> {
    if written.latitude.abs() <= 90.0 && written.longitude.abs() <= 180.0 {
        return Ok(TownCentre {
            name: written.name.clone().leak(),
            lat: written.latitude,
            lon: written.longitude,
        });
    }
    Err(wrong(format!("towns: the position of {} is not in degrees", written.name))
        .allowed("a latitude of -90 to 90, and a longitude of -180 to 180"))
}

/// The country of a name or code.
///
/// # Errors
/// `I10` with the nearest name, when there is none.
pub fn country_named(name: &str) -> Result<&'static Country> {
    Country::named(name).ok_or_else(|| {
        let names: Vec<&str> = Country::all().iter().map(|country| country.name).collect();
        let guess = nearest(name, &names).map(|name| format!("; did you mean `{name}`?"));
        wrong(format!("the country `{name}` is not known")).allowed(format!(
            "a name, or a code of ISO 3166 such as ES{}",
            guess.unwrap_or_default()
        ))
    })
}

fn holiday_list(place: &str) -> Result<HolidayList> {
    HolidayList::of(place).ok_or_else(|| {
        let mut places = HolidayList::places_in(&format!("{place:2.2}").to_uppercase());
        places.push(NONE.to_owned());
        wrong(format!("holidays_of = \"{place}\" is not known"))
            .allowed(format!("the code of a country or of its subdivision: {}", places.join(", ")))
    })
}

/// The days of entries such as `2026-12-24` and `2026-03-19..2026-03-23`.
fn days(key: &str, entries: &[toml::Value]) -> Result<BTreeSet<Date>> {
    let mut days = BTreeSet::new();
    for entry in entries {
        // TOML has dates without quotes too.
        let text = match entry {
            toml::Value::String(text) => text.clone(),
            toml::Value::Datetime(day) => day.to_string(),
            other => other.to_string(),
        };
        let range = text
            .parse::<DayRange>()
            .ok()
            .filter(|range| (range.last - range.first).get_days() < 31);
        let range = range.ok_or_else(|| {
            wrong(format!("{key}: `{text}` is no day, and no range of up to 31 days"))
                .allowed("entries such as \"2026-12-24\" and \"2026-03-19..2026-03-23\"")
        })?;
        days.extend(range.first.series(1.day()).take_while(|day| *day <= range.last));
    }
    Ok(days)
}
