//! The time zone and the country of a geography outside Great Britain, from the tables of the system's tz database.

use std::fs;

use reference::{Atlas, Geography, Numbering, Point};

/// Each line has a country's code, the position of a city, and the time zone that is named after it.
const ZONES: &str = "/usr/share/zoneinfo/zone.tab";
/// Each line has a country's code and its English name.
const COUNTRIES: &str = "/usr/share/zoneinfo/iso3166.tab";

/// Where an operator is.
pub struct Locale {
    pub timezone: String,
    /// The code of its country, if that was named.
    pub country: Option<String>,
}

impl Locale {
    /// That of a geography in the country with this name or code; `None` in Great Britain.
    pub fn of(land: &Geography, country: Option<&str>) -> Option<Self> {
        let median = |of: fn(&reference::Sector) -> f64| {
            let mut all: Vec<f64> = land.sectors.iter().map(of).collect();
            all.sort_by(f64::total_cmp);
            all.get(all.len() / 2).copied()
        };
        let (lat, lon) = (median(|it| it.lat)?, median(|it| it.lon)?);
        let [zones, countries] =
            [ZONES, COUNTRIES].map(|it| fs::read_to_string(it).unwrap_or_default());
        let code = country.and_then(|name| code_of(name, &countries));
        if code.is_none() && Atlas::new(Geography::built_in()).position(lat, lon).is_some() {
            return None;
        }
        Some(Self {
            timezone: zone_at(lat, lon, code, &zones),
            country: code.filter(|it| Numbering::of(it).is_some()).map(str::to_owned),
        })
    }
}

fn code_of<'table>(name: &str, countries: &'table str) -> Option<&'table str> {
    let is_meant = |own: &str| own.eq_ignore_ascii_case(name.trim());
    let mut rows = countries.lines().filter_map(|line| line.split_once('\t'));
    rows.find(|(code, own)| is_meant(code) || is_meant(own)).map(|(code, _)| code)
}

/// The zone of the nearest city, within the country if that is known; without a table, that of the longitude.
fn zone_at(lat: f64, lon: f64, country: Option<&str>, zones: &str) -> String {
    let cities = zones.lines().filter_map(|line| {
        let mut fields = line.split('\t');
        fields.next().filter(|code| country.is_none_or(|it| it == *code))?;
        let position = fields.next()?;
        let (north, east) = position.split_at(position.rfind(['+', '-'])?);
        let city = Point::new(degrees(north, 2)?, degrees(east, 3)?);
        let zone = fields.next().filter(|it| vault::clock::time_zone(it).is_ok())?;
        Some((city.distance_m(Point::new(lat, lon)), zone))
    });
    let nearest = cities.min_by(|(one, _), (other, _)| one.total_cmp(other));
    // These names count hours to the west.
    nearest.map_or_else(|| format!("Etc/GMT{:+.0}", -lon / 15.0), |(_, zone)| zone.to_owned())
}

/// Reads a sign, so many digits of degrees, and two of minutes: `-00341` is 3° 41′ west.
fn degrees(text: &str, digits: usize) -> Option<f64> {
    let (whole, rest) = text.split_at_checked(digits + 1)?;
    let (whole, minutes): (f64, f64) = (whole.parse().ok()?, rest.get(..2)?.parse().ok()?);
    Some(whole + (minutes / 60.0).copysign(whole))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_place_has_the_time_of_its_country_or_else_of_the_nearest_city() {
        let zones = "# cities\nES\t+4024-00341\tEurope/Madrid\nES\t+2806-01524\tAtlantic/Canary\nPT\t+3843-00908\tEurope/Lisbon";
        let spain = code_of("spain", "ES\tSpain\nPT\tPortugal");
        assert_eq!(zone_at(42.2, -8.7, spain, zones), "Europe/Madrid");
        assert_eq!(zone_at(28.5, -16.3, spain, zones), "Atlantic/Canary");
        assert_eq!(zone_at(41.1, -8.6, None, zones), "Europe/Lisbon");
        assert_eq!(zone_at(30.2, 120.1, None, ""), "Etc/GMT-8");
    }
}
