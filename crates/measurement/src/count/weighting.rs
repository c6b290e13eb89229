//! Weights of stays and trips: a row that was found also stands for those that its person's silences hide.
//!
//! What it stands for follows from its [`Trace`]. A glimpse weighs 1 + c·u: the constant c is that of the row's group, and
//! is public when people are counted; u falls with the person's spells a day. Beyond that, a row stands only for its share of
//! the person's own silent days (`silence`).
//! Weights change amounts before they are bounded, and never who is in a cell.
//! Proof: tally.md. Source: products §10.

use publication::dimension::Dimension;
use publication::dimension::bands::DAYPARTS;
use publication::{Calibration, Measure, View};
use reference::coin;
use serde::{Deserialize, Serialize};

use super::derived_row::{NO_HOUR, PASSER, RESIDENT, bits, take};
use super::person::Person;
pub(super) use super::silence::CONSTANT_UNITS;
pub use super::silence::UNSEEN_UNITS;
pub(crate) use super::silence::whole;
use super::silence::{Silence, Trace};

/// The groups of trips: by daypart those under 10 km, and then the longer ones.
pub const TRIP_GROUPS: usize = 10;

/// Those and the groups of stays, by length.
pub const GROUPS: usize = TRIP_GROUPS + 6;

/// The units of a weight in one: those of u times those of c.
pub const WEIGHT_UNITS: u64 = 409_600;

/// No constant is above 50.
const CONSTANT_MAX: f64 = 50.0;

/// The constant of each group, in hundredths.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Constants([u16; GROUPS]);

impl Constants {
    /// Those that give the true totals of real travel diaries (docs/place-accuracy.md); a calibration starts from them.
    pub const PRIOR: Self = Self([
        2_200, 440, 1_050, 760, 160, 2_900, 130, 610, 360, 60, 3_100, 2_350, 1_250, 440, 350, 350,
    ]);

    /// Those of a published calibration.
    #[must_use]
    pub fn of(calibration: &Calibration) -> Self {
        let mut all = calibration.trips.iter().chain(&calibration.stays).copied();
        Self(Self::PRIOR.0.map(|prior| all.next().map_or(prior, Self::units)))
    }

    /// The constant of a group.
    #[must_use]
    pub fn get(&self, group: usize) -> f64 {
        f64::from(self.0[group]) / f64::from(CONSTANT_UNITS)
    }

    /// The same in hundredths.
    pub(crate) fn hundredths(&self, group: usize) -> u64 {
        self.0[group].into()
    }

    /// The nearest constant that there can be.
    #[must_use]
    pub fn nearest(constant: f64) -> f64 {
        f64::from(Self::units(constant)) / f64::from(CONSTANT_UNITS)
    }

    fn units(constant: f64) -> u16 {
        let units = whole(constant.clamp(0.0, CONSTANT_MAX) * f64::from(CONSTANT_UNITS));
        u16::try_from(units).unwrap_or_default()
    }
}

/// The group of a packed trip or stay; a pass has none, and nor has a morning at home.
#[must_use]
#[inline]
pub fn group(row: u64, is_trip: bool) -> Option<usize> {
    let of = |dimension| take(row, &bits(dimension));
    if is_trip {
        let daypart = DAYPARTS.of(u32::try_from(of(Dimension::Hour)).ok()?.into())?;
        Some(usize::from(daypart) + usize::from(of(Dimension::DistanceBand) >= 2) * TRIP_GROUPS / 2)
    } else {
        let own = TRIP_GROUPS + of(Dimension::Dwell);
        // A day begins at home whether or not the phone is seen.
        let was_at_home = of(Dimension::Segment) == usize::from(RESIDENT)
            && of(Dimension::Hour) == usize::from(NO_HOUR);
        (of(Dimension::Segment) != usize::from(PASSER) && !was_at_home && own < GROUPS)
            .then_some(own)
    }
}

/// What a trip weighs before any calibration.
pub fn prior_weight_of_trip(trip: u64, silence: Silence) -> f64 {
    in_rows(Weighting { constants: Constants::PRIOR, of_trips: true }.weight(silence, trip))
}

/// A weight in its units, as so many rows.
pub fn in_rows(weight: u64) -> f64 {
    f64::from(u32::try_from(weight).unwrap_or(u32::MAX))
        / f64::from(UNSEEN_UNITS)
        / f64::from(CONSTANT_UNITS)
}

/// How the rows of a view are weighted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Weighting {
    constants: Constants,
    of_trips: bool,
}

impl Weighting {
    /// None for a view without weights.
    #[must_use]
    pub fn of(view: View, constants: Constants) -> Option<Self> {
        view.is_weighted().then_some(Self { constants, of_trips: view == View::Trip })
    }

    /// The weight of a person's row, in its units.
    #[inline]
    pub fn weight(&self, silence: Silence, row: u64) -> u64 {
        let added = |group: usize| {
            silence.added(Trace::of(row, self.of_trips), self.constants.hundredths(group))
        };
        WEIGHT_UNITS + group(row, self.of_trips).map_or(0, added)
    }

    /// Whether weights raise a measure: rows, and the lengths of trips. The stays that were found fill the day already.
    pub const fn raises(&self, measure: Measure) -> bool {
        match measure {
            Measure::Rows => true,
            Measure::AverageDay | Measure::Observed => false,
            _ => self.of_trips,
        }
    }

    /// The person's coin that rounds a weighted total in a cell: less than one, in the units of a weight.
    #[inline]
    pub fn coin(person: Person, cell: u64) -> u64 {
        // The bit keeps these coins apart from those of sectors and departures.
        let of = u32::try_from(cell % (1 << 29)).unwrap_or_default() | 1 << 29;
        coin(person.token, of) % WEIGHT_UNITS
    }
}
