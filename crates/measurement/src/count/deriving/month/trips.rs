//! The rows of one person's trips. Proof: ../../bounding/tally.md. Source: products §10.
//!
//! A trip's row has no room for a weight. So a trip that stands for 2.4 has its own row, one copy, and a second copy with
//! the chance 0.4. Copies are marked, and are in the cells of the row that they copy.

use publication::dimension::bands::DISTANCES;
use publication::dimension::{Dimension as D, Role};
use reference::coin;
use stays::{Month, Trip};

use super::Spot;
use super::rows::{Life, row_on};
use crate::count::rows::derived_row::{DerivedRow, HOME_WORK};
use crate::count::weighting::whole;

/// Further positions in the code list of `purpose`.
const HOME_OTHER: u8 = 1;
const OTHER: u8 = 2;

/// Positions in the code lists of activities; [`OTHER`] is the third.
const HOME: u8 = 0;
const WORK: u8 = 1;

/// What the amount of a trip's row is.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum TripLength {
    Minutes,
    Kilometres,
}

/// A trip within the geography and the loaded days.
struct CountedTrip<'month> {
    trip: &'month Trip,
    row: DerivedRow,
    ends: [Spot; 2],
}

impl Life<'_> {
    /// Appends the packed rows of the trips; where a plan names zones, those for each zone at either end.
    pub fn append_trips(&self, length: TripLength, rows: &mut Vec<u64>) {
        let zones = self.zones;
        // Fractions of copies add up, from a random start.
        let mut owed =
            f32::from(u16::try_from(coin(self.token, 1 << 26) % 1_000).unwrap_or_default()) / 1e3;
        for CountedTrip { trip, row, ends: [from, to] } in self.counted_trips() {
            owed += trip.weight - 1.0;
            let copies = usize::try_from(whole(owed.floor().into())).unwrap_or_default();
            owed = owed.fract();
            let amount =
                if length == TripLength::Minutes { trip.minutes } else { trip.metres / 1e3 };
            let row = row.adding(u16::try_from(whole(amount.into()).max(1)).unwrap_or(u16::MAX));
            for &origin in zones.at(0, &from) {
                for &destination in zones.at(1, &to) {
                    let row = row.at(Role::Origin, origin).at(Role::Destination, destination);
                    rows.push(row.pack());
                    rows.extend(std::iter::repeat_n(row.as_copy().pack(), copies));
                }
            }
        }
    }

    /// The trips that the person is estimated to have made.
    pub(super) fn weighted_trips(&self) -> f32 {
        self.counted_trips().map(|counted| counted.trip.weight).sum()
    }

    fn counted_trips(&self) -> impl Iterator<Item = CountedTrip<'_>> {
        self.month.trips.iter().filter_map(|trip| self.counted(trip))
    }

    fn counted<'month>(&self, trip: &'month Trip) -> Option<CountedTrip<'month>> {
        let calendar = self.ground.calendar();
        let [from, to] = [trip.origin, trip.origin + 1].map(|stay| &self.month.stays[stay]);
        let (places, ends) =
            ([from.place, to.place], [from.place, to.place].map(|place| self.sectors[place]));
        let day = self.ground.days[calendar.day(from.end)];
        // No trip reaches over a day that is not loaded, or begins after the last.
        let [last_there, arrives] = [from.end - 1, to.start].map(|step| calendar.day(step));
        let dates_apart = self.ground.days[arrives].number - self.ground.days[last_there].number;
        let is_loaded = usize::from(dates_apart) == arrives - last_there
            && calendar.steps_of(calendar.day(from.end)).contains(&from.end);
        if !is_loaded || ends.contains(&Spot::NONE) {
            return None;
        }
        let activities = places.map(|place| match place {
            Month::HOME => HOME,
            _ if self.anchors.is_work(place) => WORK,
            _ => OTHER,
        });
        let purpose = match activities {
            [HOME, WORK] | [WORK, HOME] => HOME_WORK,
            [HOME, _] | [_, HOME] => HOME_OTHER,
            _ => OTHER,
        };
        let row = row_on(day, calendar.hour(from.end))
            .with(D::Purpose, purpose)
            .with(D::DistanceBand, DISTANCES.of(trip.metres.into())?)
            .with(D::OriginActivity, activities[0])
            .with(D::DestinationActivity, activities[1]);
        Some(CountedTrip { trip, row, ends })
    }
}
