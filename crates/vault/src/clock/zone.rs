//! Time zones by name. The system's rules go first: they are updated when a country changes its clocks.

use std::env;
use std::path::PathBuf;

use jiff::tz::TimeZone;

/// Where systems keep the IANA database, unless `TZDIR` names another folder.
const SYSTEM: &str = "/usr/share/zoneinfo";

/// The zone with this IANA name, in either case; with the program's own rules if the system has none for it.
///
/// # Errors
/// When neither knows the name.
pub fn time_zone(name: &str) -> Result<TimeZone, jiff::Error> {
    let built_in = TimeZone::get(name);
    let name = built_in.as_ref().ok().and_then(TimeZone::iana_name).unwrap_or(name);
    // The folder also holds `localtime` and the zones below `right`, which count leap seconds.
    let is_name = name.split('/').all(|it| it.starts_with(|it: char| it.is_ascii_uppercase()));
    let file = database().join(name);
    let rules = (is_name && name != "UTC").then(|| std::fs::read(file).ok()).flatten();
    rules.and_then(|it| TimeZone::tzif(name, &it).ok()).map_or(built_in, Ok)
}

/// The code of the country that a zone lies in, if the system knows it.
pub(crate) fn country_of(zone: &TimeZone) -> Option<String> {
    // Each line has a country's code, the position of a city, and its zone.
    let (table, name) =
        (std::fs::read_to_string(database().join("zone.tab")).ok()?, zone.iana_name()?);
    let line = table.lines().find(|line| line.split('\t').nth(2) == Some(name))?;
    line.split('\t').next().map(str::to_owned)
}

fn database() -> PathBuf {
    env::var_os("TZDIR")
        .filter(|folder| !folder.is_empty())
        .map_or_else(|| SYSTEM.into(), PathBuf::from)
}
