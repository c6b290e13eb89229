//! Single values of delivered files and of settings: ids, times, numbers, census headings, file names, lists of sites
//! and budgets. The first part of an input names the reader.

#![no_main]

// The readers name the vault, which would bring Parquet with it.
extern crate self as vault;

use jiff::tz::TimeZone;
use libfuzzer_sys::fuzz_target;
use privacy::unit::{Delta, Rho};
use reference::{AgeBand, Gender, Geography, Numbering, SiteList, for_sheet, from_sheet};
use serde::Deserialize;
use serde::de::value::{Error as ValueError, StrDeserializer};

#[path = "shared/parts.rs"]
mod parts;

#[path = "../../crates/ingest/src/record"]
mod record {
    pub mod characters;
    pub mod coordinate_pair;
    pub mod rejection;
    pub mod schema;
    pub mod subscriber_id;
}

#[path = "../../crates/ingest/src/store"]
mod store {
    pub mod name_dates;
}

#[path = "../../crates/ingest/src/mapping"]
mod mapping {
    mod cell_numbers;
    mod month_names;
    pub mod pattern;
    pub mod spelling;
    mod time_format;

    pub use cell_numbers::CellNumbers;
    pub use spelling::Spelling;
    pub use time_format::{TimeFormat, Written};
}

#[path = "../../crates/ingest/src/readers/rows"]
mod rows {
    pub mod reading;

    /// Stands in for the function of `rows.rs`, which opens files.
    fn without_nought(text: &str) -> &str {
        text.strip_suffix(".0").unwrap_or(text)
    }
}

#[path = "../../crates/ingest/src/places/census"]
mod census {
    mod ages;
    mod heading;
    mod words;

    use ages::Ages;

    /// Stands in for a number of a census, which `ages.rs` names.
    struct Figure {
        key: Key,
        people: f64,
        file: usize,
    }

    #[derive(Clone, Copy)]
    struct Key {
        gender: Option<reference::Gender>,
        ages: Ages,
    }

    /// Reads each text as a label of ages, and all as a header.
    pub fn read(texts: &[&str]) {
        let names: Vec<String> = texts.iter().copied().map(str::to_owned).collect();
        let counts = heading::Count::all(&names);
        assert!(counts.iter().all(|count| count.at < names.len()));
        for name in &names {
            heading::names_lost_ages(name, &counts);
            if let Some(ages) = Ages::of(name) {
                assert_eq!(Ages::of(&ages.to_string()), Some(ages));
            }
        }
    }
}

/// Stands in for the settings of a data folder. No reader is made from them here.
pub mod instance {
    pub struct Instance {
        pub root: std::path::PathBuf,
        pub config: Config,
    }

    pub struct Config {
        pub numbering: Option<reference::Numbering>,
    }
}

/// The same for the manifest of a vault.
pub mod manifest {
    pub struct Manifest {
        pub numbering: Option<String>,
    }
}

/// Stands in for the zones of the machine, with those that are built in.
pub mod clock {
    pub fn time_zone(name: &str) -> Result<jiff::tz::TimeZone, jiff::Error> {
        jiff::tz::TimeZone::get(name)
    }
}

use mapping::pattern::Pattern;
use mapping::spelling::{DurationUnit, OneOrMore, SpellingKeys};
use mapping::{TimeFormat, Written};
use record::characters::{as_heading, as_name, in_plain_letters, is_same_word};
use record::coordinate_pair;
use record::schema::{Class, Column, Kind};
use record::subscriber_id::IdReader;
use rows::reading::Reading;
use store::name_dates;

fuzz_target!(|data: &[u8]| {
    match parts::texts(data).as_deref() {
        Some(["id", country, text]) => subscriber_id(country, text),
        Some(["time", format, zone, text, months @ ..]) => time(format, zone, text, months),
        Some(["number", text]) => number(text),
        Some(["label", text]) => label(text),
        Some(["census", texts @ ..]) => census::read(texts),
        Some(["file", name]) => file_name(name),
        Some(["sites", table]) => sites(table),
        Some(["budget", text]) => budget(text),
        _ => {}
    }
});

/// An id as an operator in a country reads it; an unknown country has no rules for numbers.
fn subscriber_id(country: &str, text: &str) {
    let numbering = Numbering::of(country);
    let reader = IdReader::from(numbering.map(|rules| rules.row().to_owned()).unwrap_or_default());
    drop(reader.account(Some(text)));
    let Ok(id) = reader.read(Some(text)) else { return };
    assert!(id.variants().all(|variant| variant != id));
    let _ = (id.is_round(), reader.is_doubtful(&id), reader.is_landline(&id));
    let _ = (reader.has_slipped(&id), reader.is_of_abroad(&id), reader.is_reachable(&id));
    if reader.is_whole_number(&id) {
        // Otherwise an objection in full form would miss the customer whose number a file spells in another way.
        let full_form = str::from_utf8(id.as_bytes()).ok();
        assert_eq!(reader.read(full_form).as_ref(), Ok(&id));
    }
}

/// The keys of a mapping that sets nothing.
fn default_keys() -> SpellingKeys {
    SpellingKeys {
        time: None,
        zone: None,
        date: None,
        birth_date: None,
        cell_numbers: None,
        months: Vec::new(),
        decimal: None,
        thousands: None,
        duration: None,
        has_seconds: false,
        values: Default::default(),
    }
}

/// An instant or a date, in the format, the zone and the names of months that a mapping gives.
fn time(format: &str, zone: &str, text: &str, months: &[&str]) {
    let Ok(format) = TimeFormat::deserialize(StrDeserializer::<ValueError>::new(format)) else {
        return;
    };
    if let Some(Written::Instant(instant)) = format.read(text, '.') {
        let again = TimeFormat::Rfc3339.read(&instant.to_string(), '.');
        assert_eq!(again, Some(Written::Instant(instant)));
    }
    let keys = SpellingKeys {
        time: Some(OneOrMore::One(format.clone())),
        date: Some(OneOrMore::One(format)),
        zone: Some(zone.to_owned()),
        months: months.iter().copied().map(str::to_owned).collect(),
        ..default_keys()
    };
    let Ok(spelling) = keys.read(Class::Events, &TimeZone::UTC) else { return };
    let column = Column { name: "time", kind: Kind::Time, mandatory: true };
    let reading = Reading::new(&column, &spelling).beside([text].into_iter());
    let _ = (reading.value(text, Reading::time), reading.value(text, Reading::day));
    let _ = (reading.value(text, Reading::birth_year), reading.was_left_out(text));
}

/// A number, a duration, a flag or a pair of coordinates, with the marks of three regions.
fn number(text: &str) {
    for (decimal, thousands, duration) in [
        (None, None, None),
        (Some(','), Some('.'), Some(DurationUnit::MinutesAndSeconds)),
        (Some('.'), Some(' '), Some(DurationUnit::Milliseconds)),
    ] {
        let keys = SpellingKeys { decimal, thousands, duration, ..default_keys() };
        let spelling = keys.read(Class::Events, &TimeZone::UTC).expect("these marks are allowed");
        let column = Column { name: "flag", kind: Kind::Flag, mandatory: true };
        let reading = Reading::new(&column, &spelling);
        let _ = (reading.text(text), reading.integer(text));
        assert!(reading.length(text).is_none_or(f64::is_finite));
        assert!(reading.duration(text).is_none_or(|seconds| (0..=86_400).contains(&seconds)));
        let pair = coordinate_pair::split(text, reading.decimal());
        assert!(pair.is_none_or(|coordinates| !coordinates.contains(&"")));
    }
}

/// A name, a heading, a code or a postcode.
fn label(text: &str) {
    let plain = in_plain_letters(text);
    assert_eq!(in_plain_letters(&plain), plain);
    assert!(!as_name(text).contains(char::is_control));
    assert!(!as_heading(text).contains(' '));
    assert_eq!(is_same_word(text, &plain), is_same_word(&plain, text));
    assert_eq!(from_sheet(&for_sheet(text)), text);
    let _ = (Gender::parse(text), AgeBand::parse(text), DurationUnit::of_name(text));
    let geography = Geography::built_in();
    let _ = (geography.sector_of_postcode(text), geography.zone(text));
}

fn file_name(name: &str) {
    let dates = name_dates::dates(name);
    assert!(dates.iter().all(|date| (1990..=2100).contains(&date.year())));
    let _ = (name_dates::has_date_backwards(name), name_dates::has_id(name));
    // The time of a pattern grows with a power of the name's length, and file systems end a name at 255 bytes.
    if name.len() <= 255 {
        assert_eq!(Pattern::new("*").claims(name), !name.contains('/'));
        let _ = Pattern::new("events/*-??*.csv").claims_end_of(name);
    }
}

fn sites(table: &str) {
    let Ok(list) = SiteList::from_csv(table) else { return };
    // The vault keeps the list as this text, and the workers of a cluster receive it.
    let written = list.to_csv();
    assert_eq!(SiteList::from_csv(&written).map(|again| again.to_csv()), Ok(written));
}

fn budget(text: &str) {
    if let Ok(rho) = text.parse::<Rho>() {
        assert_eq!(rho.to_string().parse::<Rho>().ok(), Some(rho));
    }
    if let Ok(delta) = text.parse::<Delta>() {
        assert_eq!(delta.to_string().parse::<Delta>().ok(), Some(delta));
    }
}
