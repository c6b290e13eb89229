//! The nights that a person spends outside the district of their home.
//!
//! The model takes most silent nights for nights at home. But somebody who is seen at a refuge on Monday and on Thursday,
//! has slept there, and is not seen at home in between, has spent the other nights there too.
//!
//! Guarantee: a person has at most one row for each date, whichever days are read. Proof: ../../bounding/tally.md. Source: products §10.

use publication::dimension::bands::DAYPART_HOURS;
use publication::dimension::{Dimension, Role};
use stays::{Month, Sighting, Stay};

use super::Spot;
use super::rows::Life;
use crate::count::rows::derived_row::DerivedRow;

impl Life<'_> {
    /// Appends a packed row for each date on which the person is at 03:00 in another district than that of `home`, outside
    /// the geography, or abroad.
    pub fn nights_away(&self, home: Spot, sightings: &[Sighting], rows: &mut Vec<u64>) {
        for day in self.pieces.chunk_by(|one, other| one.day.number == other.day.number) {
            let (date, local) = (day[0].day.number, day[0].day.local);
            let night = local.span(DAYPART_HOURS[0]..DAYPART_HOURS[0]).start;
            let stays = || day.iter().filter(|piece| !piece.is_pass());
            let stay = stays().find(|stay| stay.end > night).or_else(|| stays().next_back());
            let away = stay.map(|stay| stay.place).filter(|place| !self.is_near_home(*place, home));
            let place = away.or_else(|| self.refuge_around(date, home, sightings));
            let row = DerivedRow::default().with(Dimension::Day, date);
            rows.extend(place.map(|place| row.at(Role::Present, self.sectors[place]).pack()));
        }
    }

    /// A place that may be the address is at home, even if its antenna serves the next district too.
    fn is_near_home(&self, place: usize, home: Spot) -> bool {
        self.sectors[place].district == home.district
            || place == Month::HOME && self.anchors.residence.home.is_at_address
    }

    /// A place with stays before and after the night of a date, one of them over a night, and no sighting at home between.
    fn refuge_around(&self, date: u8, home: Spot, sightings: &[Sighting]) -> Option<usize> {
        let nights = self.ground.calendar().nights();
        let night = nights[self.ground.days.iter().position(|day| day.number == date)?];
        let is_absent =
            |stay: &&Stay| !(self.is_near_home(stay.place, home) && is_seen(stay, sightings));
        let stays = &self.month.stays;
        let (earlier, later) = stays.split_at(stays.partition_point(|stay| stay.end <= night));
        let before = earlier.iter().rev().take_while(is_absent);
        let after = later.iter().take_while(is_absent);
        let has_night =
            |stay: &&Stay| nights.iter().any(|night| (stay.start..stay.end).contains(night));
        let slept_at = before.clone().chain(after.clone()).filter(has_night).map(|stay| stay.place);
        slept_at.filter(|place| !self.is_near_home(*place, home)).find(|place| {
            let is_there =
                |stay: &Stay| self.sectors[stay.place].district == self.sectors[*place].district;
            before.clone().any(is_there) && after.clone().any(is_there)
        })
    }
}

/// Whether a stay has a sighting. Its first and last steps may be those of its neighbours' sightings.
fn is_seen(stay: &Stay, sightings: &[Sighting]) -> bool {
    let next = sightings.partition_point(|sighting| sighting.last <= stay.start);
    sightings.get(next).is_some_and(|sighting| sighting.first + 1 < stay.end)
}
