//! What a country decides, as `cargo xtask refdata --countries` derived it. Manual: docs/countries.md.

use std::sync::LazyLock;

use jiff::ToSpan;
use jiff::civil::{Date, date};
use serde::{Deserialize, Serialize};

use crate::calendar::{Calendar, Week, WeekNames};
use crate::pack;
use crate::search::searchable;

/// A country or territory of ISO 3166.
#[derive(Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Country {
    /// Two capital letters.
    pub code: &'static str,
    /// In English.
    pub name: &'static str,
    /// Its weekend and first day of the week.
    pub week: Week,
    /// The mobile country codes of its networks.
    pub home_mcc: Vec<u16>,
    /// Whose data protection law holds there.
    pub law: Law,
    other_names: Vec<&'static str>,
}

/// The profile of legal checks and texts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Law {
    /// The United Kingdom's.
    Uk,
    /// The European Union's.
    Eu,
    /// The same safeguards, without citing any law.
    Other,
}

impl Law {
    /// As settings write it.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Uk => "uk",
            Self::Eu => "eu",
            Self::Other => "other",
        }
    }
}

static COUNTRIES: LazyLock<Vec<Country>> =
    LazyLock::new(|| pack::COUNTRIES.lines().filter_map(Country::parse).collect());

impl Country {
    fn parse(line: &'static str) -> Option<Self> {
        let fields: Vec<&str> = line.split(';').collect();
        let [code, weekend, first_day, networks, law, name, ref other_names @ ..] = fields[..]
        else {
            return None;
        };
        let week = WeekNames { weekend: weekend.to_owned(), first_day: first_day.to_owned() };
        Some(Self {
            code,
            name,
            week: week.try_into().ok()?,
            home_mcc: networks.split(' ').filter_map(|mcc| mcc.parse().ok()).collect(),
            law: [Law::Uk, Law::Eu, Law::Other].into_iter().find(|known| known.name() == law)?,
            other_names: other_names.to_vec(),
        })
    }

    /// All, by their codes.
    #[must_use]
    pub fn all() -> &'static [Self] {
        &COUNTRIES
    }

    /// The country with a code of two or three letters, or a name in English or in one of its languages.
    #[must_use]
    pub fn named(text: &str) -> Option<&'static Self> {
        COUNTRIES.iter().find(|country| country.code.eq_ignore_ascii_case(text)).or_else(|| {
            let wanted = searchable(text);
            let is_wanted = |name: &&str| searchable(name) == wanted;
            let in_english = COUNTRIES.iter().find(|country| is_wanted(&country.name));
            in_english.or_else(|| {
                COUNTRIES.iter().find(|country| country.other_names.iter().any(is_wanted))
            })
        })
    }

    /// Whether British sites and ages suit it: the United Kingdom and the Crown Dependencies.
    #[must_use]
    pub fn is_british(&self) -> bool {
        ["GB", "GG", "IM", "JE"].contains(&self.code)
    }

    /// Its week with its holidays.
    #[must_use]
    pub fn calendar(&self) -> Calendar {
        HolidayList::of(self.code).unwrap_or_default().calendar(self.week)
    }
}

/// The public holidays of a country, or of one of its subdivisions.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct HolidayList {
    /// Such as `GB` or `GB-SCT`.
    pub place: String,
    /// The year with which it ends.
    pub last_year: i16,
    holidays: Vec<Date>,
    working_days: Vec<Date>,
}

impl HolidayList {
    /// That of a place such as `GB` or `GB-SCT`.
    #[must_use]
    pub fn of(place: &str) -> Option<Self> {
        let start = format!("{place};");
        let line = pack::lines(pack::HOLIDAYS).find(|line| line.starts_with(&start))?;
        let [_, last_year, holidays, working_days] = line.split(';').collect::<Vec<_>>()[..] else {
            return None;
        };
        // Each day is written as its distance from the one before.
        let dates = |gaps: &str| {
            let step = |day: &mut Date, gap: &str| {
                *day = day.saturating_add(gap.parse::<i16>().ok()?.days());
                Some(*day)
            };
            gaps.split_whitespace().scan(date(2000, 1, 1), step).collect()
        };
        Some(Self {
            place: place.to_owned(),
            last_year: last_year.parse().ok()?,
            holidays: dates(holidays),
            working_days: dates(working_days),
        })
    }

    /// The places of a country that have a list.
    #[must_use]
    pub fn places_in(country: &str) -> Vec<String> {
        let of_country = pack::lines(pack::HOLIDAYS).filter(|line| line.starts_with(country));
        of_country.filter_map(|line| Some(line.split_once(';')?.0.to_owned())).collect()
    }

    /// A week with these holidays.
    #[must_use]
    pub fn calendar(&self, week: Week) -> Calendar {
        Calendar::of(week)
            .with_working_days(self.working_days.iter().copied())
            .with_holidays(self.holidays.iter().copied())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_line_of_the_pack_is_a_country_that_its_code_and_name_find() {
        let lines = pack::COUNTRIES.lines().filter(|line| !line.starts_with('#'));
        assert_eq!(Country::all().len(), lines.count());
        for country in Country::all() {
            assert_eq!([country.code, country.name].map(Country::named), [Some(country); 2]);
        }
        let code = |name| Country::named(name).map(|country| country.code);
        assert_eq!(
            ["espana", "BGD", "UK", "Leeds", ""].map(code),
            [Some("ES"), Some("BD"), Some("GB"), None, None]
        );
    }

    /// What the lines of one kind at the end of the pack's list say of a key.
    fn stated(kind: &str, key: &str) -> Option<&'static str> {
        let start = format!("# {kind};{key};");
        pack::COUNTRIES.lines().find_map(|line| line.strip_prefix(&start)?.split(';').next())
    }

    #[test]
    fn every_weekend_is_that_of_cldr_or_a_stated_exception() {
        let week = |country: &Country, weekend: &str| {
            let names = WeekNames { weekend: weekend.to_owned(), ..country.week.into() };
            Week::try_from(names).ok()
        };
        for country in Country::all() {
            let weekend = stated("other weekend", country.code)
                .or_else(|| stated("weekend in CLDR", country.code))
                .or_else(|| stated("weekend in CLDR", "001"));
            assert_eq!(Some(country.week), week(country, weekend.unwrap()), "{}", country.name);
        }
        for (code, weekend) in [("LY", "friday saturday"), ("MR", "saturday sunday")] {
            let country = Country::named(code).unwrap();
            assert_eq!(Some(country.week), week(country, weekend), "{code}");
        }
    }

    #[test]
    fn every_network_code_has_one_country_unless_it_is_stated_as_shared() {
        let holders = |mcc: u16| {
            let all = Country::all().iter().filter(|country| country.home_mcc.contains(&mcc));
            all.map(|country| country.code).collect::<Vec<_>>().join(" ")
        };
        for country in Country::all() {
            for mcc in &country.home_mcc {
                let expected = stated("shared code", &mcc.to_string()).unwrap_or(country.code);
                assert_eq!(holders(*mcc), expected, "{mcc}");
            }
        }
        assert_eq!([206, 255, 259, 270, 338].map(holders), ["BE", "UA", "MD", "LU", "JM"]);
    }

    #[test]
    fn hong_kong_and_macao_rest_on_good_friday() {
        for code in ["HK", "MO"] {
            assert!(Country::named(code).unwrap().calendar().is_free(date(2026, 4, 3)), "{code}");
        }
    }

    #[test]
    fn britain_has_the_eight_bank_holidays_of_england_and_wales() {
        let calendar = Country::named("GB").unwrap().calendar();
        let days_off = calendar
            .holidays()
            .iter()
            .filter(|day| day.year() == 2026 && !calendar.is_weekend(**day));
        let days_off: Vec<String> = days_off.map(|day| day.strftime("%m-%d").to_string()).collect();
        assert_eq!(
            days_off,
            ["01-01", "04-03", "04-06", "05-04", "05-25", "08-31", "12-25", "12-28"]
        );
        let scotland = HolidayList::of("GB-SCT").unwrap().calendar(Week::default());
        assert!(scotland.is_free(date(2026, 1, 2)) && !scotland.is_free(date(2026, 4, 6)));
    }

    #[test]
    fn other_countries_have_their_own_free_days() {
        let free_in_december = |code| {
            let calendar = Country::named(code).unwrap().calendar();
            (7..=16).filter(|day| calendar.is_free(date(2026, 12, *day))).collect::<Vec<_>>()
        };
        assert_eq!(free_in_december("BD"), [11, 12, 16]);
        assert_eq!(free_in_december("IT"), [8, 12, 13]);
        // China worked on this Saturday, for the days off after its National Day.
        assert!(!Country::named("CN").unwrap().calendar().is_free(date(2025, 10, 11)));
    }
}
