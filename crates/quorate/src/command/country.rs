//! What a folder's country decides, as `init` and `config check` print it.

use std::collections::BTreeSet;
use std::fmt;

use error::Result;
use reference::{Law, WeekNames};
use serde::Serialize;
use vault::Vault;
use vault::instance::Instance;

/// The values for new months, each under the key that overrides it.
#[derive(Serialize)]
pub struct Decided {
    code: Option<&'static str>,
    name: Option<&'static str>,
    weekend: Vec<String>,
    week_begins: String,
    holidays_of: Option<String>,
    holidays_until: Option<i16>,
    timezone: String,
    other_timezones: Vec<&'static str>,
    numbers: Option<String>,
    home_mcc: BTreeSet<i64>,
    /// The three largest.
    towns: Vec<&'static str>,
    law: Law,
    adult_share: Option<f64>,
    /// Whether British sites and ages are left out.
    is_abroad: bool,
}

impl Decided {
    pub fn of(instance: &Instance) -> Result<Self> {
        let (settings, geography) =
            (instance.country_settings()?, Vault::open(instance)?.geography()?);
        let week = WeekNames::from(settings.week);
        Ok(Self {
            code: settings.country.map(|country| country.code),
            name: settings.country.map(|country| country.name),
            weekend: week.weekend.split(' ').map(str::to_owned).collect(),
            week_begins: week.first_day,
            holidays_of: settings.holiday_list.as_ref().map(|list| list.place.clone()),
            holidays_until: settings.holiday_list.as_ref().map(|list| list.last_year),
            timezone: instance.zone().iana_name().unwrap_or_default().to_owned(),
            other_timezones: geography.other_clocks().into_iter().collect(),
            numbers: instance
                .config
                .numbering
                .as_ref()
                .map(|numbering| numbering.country().to_owned()),
            home_mcc: ingest::home_networks(instance)?,
            towns: geography.town_centres().into_iter().take(3).map(|(name, _)| name).collect(),
            law: settings.law,
            adult_share: settings.adult_share,
            is_abroad: settings.abroad().is_some(),
        })
    }
}

impl fmt::Display for Decided {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let country = self
            .name
            .zip(self.code)
            .map_or_else(|| "none".to_owned(), |(name, code)| format!("{name} ({code})"));
        writeln!(
            out,
            "country: {country}; these keys of quorate.toml override what it decides (docs/countries.md)"
        )?;
        let mut line = |key: &str, value: &str| {
            writeln!(out, "  {key:<12} {}", if value.is_empty() { "none" } else { value })
        };
        line("weekend", &self.weekend.join(", "))?;
        line("week_begins", &self.week_begins)?;
        let holidays = self.holidays_of.as_ref().zip(self.holidays_until);
        line(
            "holidays_of",
            &holidays.map_or_default(|(place, year)| format!("{place}, until {year}")),
        )?;
        let elsewhere = match self.other_timezones[..] {
            [] => String::new(),
            [other] => format!(", also for places in {other}"),
            _ => ", also for the places in other time zones".to_owned(),
        };
        line("timezone", &(self.timezone.clone() + &elsewhere))?;
        line("numbers", self.numbers.as_deref().unwrap_or_default())?;
        line(
            "home_mcc",
            &format!("{:?}, in the mappings of events", Vec::from_iter(&self.home_mcc)),
        )?;
        line("towns", &(self.towns.join(", ") + if self.towns.len() == 3 { ", …" } else { "" }))?;
        line("law", self.law.name())?;
        if self.is_abroad {
            line(
                "adult_share",
                &self.adult_share.map_or_else(
                    || "not set; a census without ages needs it".to_owned(),
                    |share| share.to_string(),
                ),
            )?;
            writeln!(
                out,
                "sites: worldwide ones; `quorate sites draft` proposes the country's own"
            )?;
        }
        Ok(())
    }
}
