//! The rows of one person's journeys: within the country, abroad, or as a visitor from abroad. `stays::Journey` defines them.
//!
//! All nights of a journey count at its main destination. A journey that stands for unseen ones has copies of its rows.
//! Proof: ../../bounding/tally.md. Source: products §10.

use publication::dimension::{Dimension, Role};
use stays::{Journey, Model, Position, Sighting, Traveller};

use super::anchors::Residence;
use super::{Days, Ground, Spot};
use crate::count::rows::derived_row::{DerivedRow, NO_DAY, NO_LENGTH, NO_SECTOR};

/// Zones are the numbers of local authorities, then one for all outside the geography, then the codes of countries.
const OUTSIDE_ZONE: u32 = 1 << 16;
const FIRST_COUNTRY_ZONE: u32 = 1 << 17;

/// Where a person lives, which decides what is a journey.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Origin {
    /// In a sector of the geography. The network may have no masts there.
    Sector { sector: Spot, is_in_sight: bool },
    /// In the country, outside the geography.
    Outside,
    /// Somewhere in the country, so that only a time abroad is known to be a journey.
    Unknown,
    /// In another country.
    Abroad,
}

impl Origin {
    /// That of a customer.
    pub fn of(residence: &Residence, sightings: &[Sighting], ground: &Ground) -> Self {
        let outside = ground.radio().outside();
        match residence.sector.filter(|sector| *sector != Spot::NONE) {
            Some(sector) => Self::Sector { sector, is_in_sight: true },
            None if sightings.iter().any(|sighting| sighting.antenna == outside) => Self::Outside,
            // Where masts serve the address, a phone that is never seen there does not live there.
            None if residence.address == Spot::NONE
                || ground.serves(residence.address.district) =>
            {
                Self::Unknown
            }
            None => Self::Sector { sector: residence.address, is_in_sight: false },
        }
    }
}

/// One person's month, as far as journeys need it.
pub struct Itinerary<'month> {
    pub origin: Origin,
    pub sightings: &'month [Sighting],
    /// The stored rows of these sightings, which name the countries.
    pub days: Days<'month>,
    pub token: u32,
    pub ground: &'month Ground,
}

impl Itinerary<'_> {
    /// Appends a packed row for each journey, and if `with_nights` one for each of its nights. The country of a visitor
    /// from abroad is left at zero.
    pub fn append(&self, model: &Model, with_nights: bool, rows: &mut Vec<u64>) {
        let countries = self.countries();
        let country = |number: usize| countries.get(number).copied().flatten();
        let home = match self.origin {
            Origin::Sector { sector, .. } => self.ground.sector(sector),
            _ => None,
        };
        let journeys = model.journeys(Traveller {
            sightings: self.sightings,
            zone_of: &|number| self.zone(number, country(number)),
            home: home.map(|sector| Position::new(sector.lat, sector.lon)),
            is_home_in_sight: !matches!(
                self.origin,
                Origin::Abroad | Origin::Sector { is_in_sight: false, .. }
            ),
            token: self.token,
        });
        for journey in journeys {
            let row = self.row(&journey, country(journey.destination));
            rows.extend(std::iter::repeat_n(row.pack(), journey.count));
            // A night has the date on which it begins.
            let evenings =
                journey.nights.filter_map(|morning| self.ground.days.get(morning.checked_sub(1)?));
            for evening in evenings.filter(|_| with_nights) {
                let night = Dimension::LENGTH_OF_STAY.map_or(row, |key| row.with(key, NO_LENGTH));
                let night = night.with(Dimension::Day, evening.number).adding(1);
                rows.extend(std::iter::repeat_n(night.pack(), journey.count));
            }
        }
    }

    /// The country of each sighting abroad; empty if there is none.
    fn countries(&self) -> Vec<Option<u16>> {
        let abroad = self.ground.radio().abroad();
        if self.sightings.iter().all(|sighting| sighting.antenna != abroad) {
            return Vec::new();
        }
        let stored = self.days.iter().copied().flatten();
        let read = stored.filter(|sighting| self.ground.antenna_of(sighting).is_some());
        read.map(vault::sighting::Sighting::country).collect()
    }

    fn sector(&self, number: usize) -> Spot {
        self.ground.sector_of(self.sightings[number].antenna, None, self.token)
    }

    /// The zone of a sighting; none where the person is at home.
    fn zone(&self, number: usize, country: Option<u16>) -> Option<u32> {
        if let Some(country) = country {
            return (self.origin != Origin::Abroad)
                .then_some(FIRST_COUNTRY_ZONE + u32::from(country));
        }
        let authority = |sector| self.ground.sector(sector).map(|sector| u32::from(sector.lad));
        let there = authority(self.sector(number));
        match self.origin {
            Origin::Sector { sector, .. } => {
                (there != authority(sector)).then(|| there.unwrap_or(OUTSIDE_ZONE))
            }
            Origin::Outside | Origin::Abroad => there,
            Origin::Unknown => None,
        }
    }

    fn row(&self, journey: &Journey, country: Option<u16>) -> DerivedRow {
        let nights = u16::try_from(journey.nights.len()).unwrap_or(u16::MAX);
        let row = match country {
            Some(country) => {
                DerivedRow::default().with(Dimension::Mcc, country).at(Role::Present, NO_SECTOR)
            }
            None => DerivedRow::default().at(Role::Present, self.sector(journey.destination)),
        };
        let row =
            row.adding(nights).with(Dimension::Journey, nights > 0).with(Dimension::Day, NO_DAY);
        Dimension::LENGTH_OF_STAY.map_or(row, |key| row.banded(key, nights))
    }
}
