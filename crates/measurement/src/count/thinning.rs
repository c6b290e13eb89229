//! What a calibration counts: how many trips and stays well-seen people lose with half of their spells, against what
//! the prior weights put back. Each person adds two vectors, in rows a day, and each is clipped.
//!
//! Guarantee: a person's vectors depend on that person's rows alone. Proof: tally.md. Source: products §10.

use privacy::ClippedVector;
use publication::dimension::{Dimension, Role};

use super::counters::{Counters, Counts};
use super::derived_row::{DerivedRow, bits, take};
use super::layout::place;
use super::month::Lived;
use super::silence::{Silence, Trace};
use super::weighting::{Constants, GROUPS, TRIP_GROUPS, group, in_rows, whole};
use vault::stay::SPELLS_MAX;

/// The units of a coordinate in one.
pub const UNITS: u32 = 1_024;

/// 5 spells a day: half of them still show a person's home and habits.
const SPELLS_MIN: f64 = 5.0;

/// The trips a day that count as one in the vector of density, so that its coordinates are of one size.
const TRIPS_SCALE: f64 = 4.0;

/// 85 %: on real diaries, thinning shows only so much of the constants that give the true trips. Half of a busy phone's
/// spells are spread more evenly than a quiet phone's.
const SHOWN_BY_THINNING: u64 = 85;

/// The norms of the two vectors, in units; about one well-seen person in a hundred has more.
pub const NORMS: [u32; 2] = [2 * UNITS, 2 * UNITS];

/// The sums of people's two vectors.
#[derive(Clone, Copy)]
pub struct Thinning<T> {
    /// For each group, the weighted rows of all spells less those of half of them; and then what the weights put back.
    pub losses: [T; 2 * GROUPS],
    /// One, the share of [`SPELLS_MAX`] that a day has, the trips of 2 km or more, and what the weights add to these.
    pub density: [T; 4],
}

const COORDINATES: usize = 2 * GROUPS + 4;

/// Counters at zero: one table without people, whose two sums have what is above zero and what is below.
pub(super) fn counters() -> Counters {
    Counters { tables: vec![Counts::zero(0, &[COORDINATES; 2], 0)], quality: Vec::new() }
}

impl Thinning<i64> {
    /// The exact sums that were counted; `None` for other counters.
    pub(crate) fn of(counters: &Counters) -> Option<Self> {
        let [above, below] = counters.tables.first()?.sums.as_slice() else { return None };
        let sums = (0..above.len()).map(|it| above.get(it).checked_signed_diff(below.get(it)));
        let sums: Vec<i64> = sums.collect::<Option<_>>()?;
        let (losses, density) = sums.split_at_checked(2 * GROUPS)?;
        Some(Self { losses: losses.try_into().ok()?, density: density.try_into().ok()? })
    }
}

/// One person's rows of a group, and what weights add to them.
#[derive(Clone, Copy, Default)]
struct Group {
    found: f64,
    on_silent_days: f64,
    by_prior_constant: f64,
}

impl Group {
    fn added(self) -> f64 {
        self.on_silent_days + self.by_prior_constant
    }
}

/// Trips under 2 km are mostly missed, and left out. The others are weighted with a percentage of their constants.
fn by_group(
    [trips, stays]: [&[u64]; 2],
    silence: Silence,
    percent_of_trips: u64,
) -> [Group; GROUPS] {
    let trips = trips.iter().filter(|trip| take(**trip, &bits(Dimension::DistanceBand)) > 0);
    let mut groups = [Group::default(); GROUPS];
    for (row, is_trip) in
        trips.map(|trip| (*trip, true)).chain(stays.iter().map(|stay| (*stay, false)))
    {
        let Some(position) = group(row, is_trip) else { continue };
        let (group, trace) = (&mut groups[position], Trace::of(row, is_trip));
        group.found += 1.0;
        let prior = Constants::PRIOR.hundredths(position)
            * if is_trip { percent_of_trips } else { 100 }
            / 100;
        let [on_silent_days, in_all] =
            [0, prior].map(|constant| in_rows(silence.added(trace, constant)));
        group.on_silent_days += on_silent_days;
        group.by_prior_constant += in_all - on_silent_days;
    }
    groups
}

/// The two clipped vectors of a person, one after the other; none for somebody who was not seen.
pub(super) fn vectors(month: &mut Lived<'_>) -> Option<impl Iterator<Item = i32> + Clone + use<>> {
    let (rows, seen) = month.trips_and_stays(false);
    if seen.days == 0 {
        return None;
    }
    let (all, filled) = (by_group(rows, seen.silence, 100), f64::from(seen.days));
    let trips = |part: fn(Group) -> f64| {
        all[..TRIP_GROUPS].iter().copied().map(part).sum::<f64>() / filled / TRIPS_SCALE
    };
    let (found, added) = (trips(|group| group.found), trips(Group::added));
    let density = [1.0, seen.spells / f64::from(SPELLS_MAX), found, added];
    let mut losses = [0.0; 2 * GROUPS];
    if seen.spells >= SPELLS_MIN && !seen.lacks_spells {
        let all = by_group(rows, seen.silence, SHOWN_BY_THINNING);
        let (rows, thinned) = month.trips_and_stays(true);
        for (at, (all, half)) in
            all.iter().zip(by_group(rows, thinned.silence, SHOWN_BY_THINNING)).enumerate()
        {
            losses[at] = (all.found + all.added() - half.found - half.added()) / filled;
            losses[GROUPS + at] = (half.by_prior_constant - all.by_prior_constant) / filled;
        }
    }
    let units = |it: f64| whole(it * f64::from(UNITS));
    let (mut losses, mut density) = (losses.map(units), density.map(units));
    ClippedVector::clip(&mut losses, NORMS[0]);
    ClippedVector::clip(&mut density, NORMS[1]);
    Some(losses.into_iter().chain(density))
}

/// Adds the vectors of a person to the counters.
pub(super) fn add(vectors: impl Iterator<Item = i32>, counters: &mut Counters) {
    for (cell, value) in (0..).zip(vectors).filter(|(_, value)| *value != 0) {
        counters.tables[0].add_amount((value < 0).into(), cell, value.unsigned_abs().into());
    }
}

/// Where a row on the shelf has the number of a coordinate, and its value; no value exceeds its vector's norm.
const NUMBER: Role = Role::Origin;
const VALUE: Role = Role::Destination;
const _: () = assert!(NORMS[0] < 1 << 15 && NORMS[1] < 1 << 15);

/// Appends a packed row of `day` for each coordinate of a person's vectors that is not zero.
pub(super) fn append_rows(month: &mut Lived<'_>, day: u8, rows: &mut Vec<u64>) {
    let coordinates = (0_u16..).zip(vectors(month).into_iter().flatten());
    for (number, value) in coordinates.filter(|(_, value)| *value != 0) {
        let value = i16::try_from(value).unwrap_or_default().cast_unsigned();
        let row = DerivedRow::default().with(Dimension::Day, day);
        rows.push(row.at(NUMBER, number).at(VALUE, value).pack());
    }
}

/// The vectors that [`append_rows`] made these rows of.
pub(super) fn of_rows(rows: &[u64]) -> impl Iterator<Item = i32> {
    let mut coordinates = [0; COORDINATES];
    for &row in rows {
        let value = u16::try_from(take(row, &place(VALUE))).unwrap_or_default();
        if let Some(coordinate) = coordinates.get_mut(take(row, &place(NUMBER))) {
            *coordinate = value.cast_signed().into();
        }
    }
    coordinates.into_iter()
}
