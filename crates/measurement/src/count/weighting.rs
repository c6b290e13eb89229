//! Weights of stays and trips: a row that was found also stands for those that its person's silences hide.
//!
//! A row weighs 1 + c·u. The constant c is that of the row's group, and is public when people are counted; u falls with
//! the person's spells a day. Weights change amounts before they are bounded, and never who is in a cell.
//! Proof: tally.md. Source: products §10.

use publication::dimension::Dimension;
use publication::dimension::bands::DAYPARTS;
use publication::{Calibration, Measure, View};
use reference::coin;
use serde::{Deserialize, Serialize};

use super::derived_row::{HOME_WORK, PASSER, bits, take};
use super::person::Person;
use vault::stay::SPELLS_MAX;

/// The groups of trips: by daypart those under 10 km, and then the longer ones.
pub const TRIP_GROUPS: usize = 10;

/// The daypart from 06:00 to 10:00, whose groups have all commutes.
const MORNING: u8 = 1;

/// Those and the groups of stays, by length.
pub const GROUPS: usize = TRIP_GROUPS + 6;

/// The units of u in one.
pub const UNSEEN_UNITS: u16 = 4_096;

/// The units of c in one.
const CONSTANT_UNITS: u16 = 100;

/// The units of a weight in one: those of u times those of c.
pub const WEIGHT_UNITS: u64 = 409_600;

/// No constant is above 20.
const CONSTANT_MAX: f64 = 20.0;

/// The constant of each group, in hundredths.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Constants([u16; GROUPS]);

impl Constants {
    /// What thinning measured on real travel diaries (docs/place-accuracy.md); a calibration starts from them.
    pub const PRIOR: Self =
        Self([210, 310, 760, 520, 200, 120, 130, 400, 240, 70, 1_290, 1_810, 1_080, 340, 80, 20]);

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

/// u = 1/n − 1/30 of somebody with n spells a day, taken as a half at least; in its units.
#[must_use]
pub fn unseen(spells: f64) -> u16 {
    let own = 1.0 / spells.max(0.5) - 1.0 / f64::from(SPELLS_MAX);
    u16::try_from(whole(own * f64::from(UNSEEN_UNITS))).unwrap_or_default()
}

/// The nearest integer.
#[expect(clippy::as_conversions, clippy::cast_possible_truncation, reason = "it saturates")]
pub(crate) fn whole(value: f64) -> i32 {
    value.round() as i32
}

/// The group of a packed trip or stay; a pass has none.
#[must_use]
#[inline]
pub fn group(row: u64, is_trip: bool) -> Option<usize> {
    let of = |dimension| take(row, &bits(dimension));
    if is_trip {
        let daypart = DAYPARTS.of(u32::try_from(of(Dimension::Hour)).ok()?.into())?;
        // A commute is missed with its whole working day, so the way back weighs what the way there does.
        let daypart =
            if of(Dimension::Purpose) == usize::from(HOME_WORK) { MORNING } else { daypart };
        Some(usize::from(daypart) + usize::from(of(Dimension::DistanceBand) >= 2) * TRIP_GROUPS / 2)
    } else {
        let own = TRIP_GROUPS + of(Dimension::Dwell);
        (of(Dimension::Segment) != usize::from(PASSER) && own < GROUPS).then_some(own)
    }
}

/// What a trip of somebody with so many spells a day weighs before any calibration.
pub fn prior_weight_of_trip(trip: u64, spells: f64) -> f64 {
    let constant = group(trip, true).map_or(0.0, |group| Constants::PRIOR.get(group));
    1.0 + constant * f64::from(unseen(spells)) / f64::from(UNSEEN_UNITS)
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
    pub fn weight(&self, person: Person, row: u64) -> u64 {
        let constant = group(row, self.of_trips).map_or(0, |it| self.constants.0[it]);
        WEIGHT_UNITS + u64::from(constant) * u64::from(person.unseen)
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
