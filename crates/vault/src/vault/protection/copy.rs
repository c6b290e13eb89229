//! Everything that the vault holds about one person, for that person.

use std::collections::BTreeMap;
use std::sync::Arc;

use arrow::array::{UInt8Array, UInt16Array, UInt32Array};
use publication::Period;
use publication::dimension::Dimension;
use reference::{AgeBand, Antenna, Antennas, Geography, MastAntennas};
use serde::Serialize;

use super::closures::MonthMasts;
use crate::keys::RetentionClass;
use crate::vault::sighting::Sighting;
use crate::vault::stay::{LocalDay, STEP_MINUTES, Segment, SegmentKind, Stays};
use crate::vault::table;
use crate::vault::table::column;
use crate::vault::visit::Records;
use crate::vault::{Vault, homes, people};
use error::Result;

/// What is stored about a person in one period.
#[derive(Clone, Debug, Default, Serialize)]
pub struct PersonCopy {
    /// The code of the country (ITU-T E.212) of a visitor from abroad.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub visitor_from: Option<u16>,
    /// Gender, age band and home sector, as far as they are known.
    pub people: Vec<Attributes>,
    /// District, day and hour.
    pub presence: Vec<Presence>,
    /// Site, day, hour and minutes.
    pub visit: Vec<Visit>,
    /// How many further web records each day had, of which neither host nor time is stored.
    pub other_web_records: BTreeMap<String, Records>,
    /// Day, time, length, mast and antenna.
    pub stay: Vec<Stay>,
    /// The sectors of the night home, by how many months earlier it was.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub earlier_homes: BTreeMap<u8, Vec<String>>,
}

impl PersonCopy {
    /// Keeps the rows of some days, which `is_kept` gets as ISO dates; returns whether any others went.
    pub fn retain_days(&mut self, is_kept: impl Fn(&str) -> bool) -> bool {
        let rows = |it: &Self| {
            it.presence.len() + it.visit.len() + it.stay.len() + it.other_web_records.len()
        };
        let before = rows(self);
        self.presence.retain(|it| is_kept(&it.day));
        self.visit.retain(|it| is_kept(&it.day));
        self.stay.retain(|it| is_kept(&it.day));
        self.other_web_records.retain(|day, _| is_kept(day));
        rows(self) < before
    }

    /// Whether a later copy has the same attributes; in a later year the age band may be the next one.
    #[must_use]
    pub fn may_become(&self, later: &Self, is_later_year: bool) -> bool {
        let band = |it: &Attributes| {
            AgeBand::ALL.iter().position(|band| Some(band.label()) == it.bins[&Dimension::AgeBand])
        };
        let agree = |(own, next): (&Attributes, &Attributes)| {
            let has_aged = is_later_year && band(own).map(|it| it + 1) == band(next);
            own.bins[&Dimension::Gender] == next.bins[&Dimension::Gender]
                && own.sector == next.sector
                && (band(own) == band(next) || has_aged)
        };
        (self.visitor_from, self.people.len()) == (later.visitor_from, later.people.len())
            && self.people.iter().zip(&later.people).all(agree)
    }
}

/// Where the person was seen.
#[derive(Clone, Debug, Serialize)]
pub struct Stay {
    day: String,
    /// Local time, `07:35`.
    from: String,
    minutes: u32,
    kind: SegmentKind,
    /// Latitude and longitude of the mast, degrees.
    mast: Option<(f64, f64)>,
    /// The antenna, where the row names one, and not the whole mast.
    #[serde(skip_serializing_if = "Option::is_none")]
    antenna: Option<AntennaCopy>,
    /// The code of the country (ITU-T E.212), for time abroad.
    #[serde(skip_serializing_if = "Option::is_none")]
    country: Option<u16>,
    /// Whether the time was spent in the country, but outside the geography. Where is not stored.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    outside_the_geography: bool,
}

/// What an antenna says of where a person was.
#[derive(Clone, Debug, Serialize)]
struct AntennaCopy {
    /// Its number at the mast.
    number: u8,
    /// Latitude and longitude, degrees.
    position: (f64, f64),
    /// Degrees clockwise from north; none if it serves all around.
    azimuth: Option<f64>,
    /// Degrees.
    beam_width: Option<f64>,
    small_cell: bool,
    /// The sectors of its coverage map.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    sectors: Vec<String>,
}

impl AntennaCopy {
    fn of(number: u8, antenna: &Antenna, geography: &Geography) -> Self {
        let sectors = antenna.sectors().filter_map(|(sector, _)| geography.sectors.get(sector));
        Self {
            number,
            position: (antenna.lat, antenna.lon),
            azimuth: antenna.azimuth,
            beam_width: antenna.beam_width,
            small_cell: antenna.is_small,
            sectors: sectors.map(|sector| sector.code.clone()).collect(),
        }
    }
}

/// Attributes of the customer record.
#[derive(Clone, Debug, Serialize)]
pub struct Attributes {
    #[serde(flatten)]
    bins: BTreeMap<Dimension, Option<&'static str>>,
    sector: Option<String>,
}

/// Where the person was.
#[derive(Clone, Debug, Serialize)]
pub struct Presence {
    day: String,
    hour: u8,
    district: String,
    /// Calls, texts and kilobytes, where they are stored.
    #[serde(flatten)]
    activity: BTreeMap<String, u32>,
}

/// What the person visited.
#[derive(Clone, Debug, Serialize)]
pub struct Visit {
    day: String,
    hour: u8,
    minutes: u16,
    site: String,
}

impl Vault {
    /// Everything about the persons of these ordinals in `period`.
    ///
    /// # Errors
    /// `I50` when nothing is stored of the period; `F10` when the vault is damaged.
    pub fn copy_of(&self, period: Period, ordinals: &[u32]) -> Result<PersonCopy> {
        self.keys(period, &RetentionClass::ALL)?;
        let snapshot = self.snapshot_of_all_days(period)?;
        let land = Arc::clone(&snapshot.geography);
        let stay = stays_of(&snapshot.stays, ordinals, &land)?;
        let guest = snapshot.stays.guests.iter().find(|it| ordinals.contains(&it.0));
        let mut copy =
            PersonCopy { stay, visitor_from: guest.map(|it| it.1), ..PersonCopy::default() };
        for home in homes::of_persons(&snapshot.stays, ordinals)? {
            let sector = land.code(land.short_level(), home.sector.into()).map(str::to_owned);
            copy.earlier_homes.entry(home.months_ago).or_default().extend(sector);
        }
        for path in &snapshot.people {
            table::read(snapshot.table(path), |batch| {
                let person: &UInt32Array = column(batch, 0, path)?;
                let all = person.values().iter().zip(people::Attributes::of(batch, path)?);
                copy.people.extend(all.filter(|it| ordinals.contains(it.0)).map(|(_, own)| {
                    let label =
                        |it: Dimension| (it, it.words().get(usize::from(own.get(it))).copied());
                    let sector = land
                        .sectors
                        .get(crate::vault::sectors::position(own.sector))
                        .map(|it| it.code.clone());
                    Attributes { bins: Dimension::attributes().map(label).collect(), sector }
                }));
                Ok(())
            })?;
        }
        for (day, path) in &snapshot.presence {
            table::read(snapshot.table(path), |batch| {
                let (person, district): (&UInt32Array, &UInt16Array) =
                    (column(batch, 0, path)?, column(batch, 1, path)?);
                let hour: &UInt8Array = column(batch, 2, path)?;
                let schema = batch.schema();
                let used = (3..batch.num_columns())
                    .map(|at| Ok((schema.field(at).name(), column(batch, at, path)?)));
                let used: Vec<(&String, &UInt32Array)> = used.collect::<Result<_>>()?;
                let own = (0..person.len()).filter(|row| ordinals.contains(&person.value(*row)));
                copy.presence.extend(own.map(|row| {
                    let district = land.districts.get(usize::from(district.value(row)));
                    let district = district.map_or_else(String::new, |it| it.code.clone());
                    let activity = used.iter().map(|it| (it.0.clone(), it.1.value(row))).collect();
                    Presence { day: day.to_string(), hour: hour.value(row), district, activity }
                }));
                Ok(())
            })?;
        }
        for (day, path) in &snapshot.visit {
            table::read(snapshot.table(path), |batch| {
                let (person, site): (&UInt32Array, &UInt32Array) =
                    (column(batch, 0, path)?, column(batch, 1, path)?);
                let (hour, minutes): (&UInt8Array, &UInt16Array) =
                    (column(batch, 2, path)?, column(batch, 3, path)?);
                let own = (0..person.len()).filter(|row| ordinals.contains(&person.value(*row)));
                for row in own {
                    let (day, number) = (day.to_string(), site.value(row));
                    if let Some(site) = snapshot.sites.site(number).map(|it| it.domain.clone()) {
                        let (hour, minutes) = (hour.value(row), minutes.value(row));
                        copy.visit.push(Visit { day, hour, minutes, site });
                    } else if let Some(more) =
                        Records::of_row(number, snapshot.sites.number_count())
                    {
                        let records = copy.other_web_records.entry(day).or_default();
                        *records = records.and(more);
                    }
                }
                Ok(())
            })?;
        }
        Ok(copy)
    }
}

fn stays_of(stays: &Stays, ordinals: &[u32], geography: &Geography) -> Result<Vec<Stay>> {
    let masts = MonthMasts::read(stays.masts.as_deref())?;
    // A person sees all that is stored, also of an antenna that was shut later.
    let antennas =
        Antennas::new(masts.antennas.values().flat_map(MastAntennas::open).cloned().collect());
    let mut all = Vec::new();
    for (date, path) in &stays.days {
        let day = LocalDay::new(*date, &stays.zone)?;
        table::read(stays.table(path), |batch| {
            let rows = 0..batch.num_rows();
            let rows =
                Segment::rows(batch, rows.clone(), path)?.zip(Sighting::rows(batch, rows, path)?);
            all.extend(rows.filter(|(row, _)| ordinals.contains(&row.person)).map(
                |(it, sighting)| {
                    let antenna =
                        antennas.get(it.mast, sighting.antenna).filter(|_| sighting.antenna != 0);
                    let hour = day.hour(it.start);
                    let minute = (it.start - day.span(hour..hour).start) * STEP_MINUTES % 60;
                    Stay {
                        day: date.to_string(),
                        from: format!("{hour:02}:{minute:02}"),
                        minutes: u32::from(it.steps) * u32::from(STEP_MINUTES),
                        kind: it.kind,
                        mast: masts.open.mast(it.mast).map(|mast| (mast.lat, mast.lon)),
                        antenna: antenna
                            .map(|antenna| AntennaCopy::of(sighting.antenna, antenna, geography)),
                        country: it.country(),
                        outside_the_geography: it.mast == crate::vault::stay::OUTSIDE,
                    }
                },
            ));
            Ok(())
        })?;
    }
    Ok(all)
}
