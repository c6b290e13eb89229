//! Journeys across the border: those of visitors from abroad, and those of customers abroad.
//!
//! (1) A journey ends after a long silence, and with a sighting at home or outside the geography. (2) It has a night for each
//! 04:00 within it, whether or not the phone was used then. (3) A journey without a night is an excursion if 3 hours are
//! spent at one place, and otherwise a transit, which has no row. (4) All its nights count at its main destination.
//! Proof: ../tally.md. Source: products §10; Eurostat multimno, tourism.

use std::cmp::Reverse;

use publication::dimension::{Dimension, Role};
use reference::coin;

use super::{Day, Days, Ground, Spot};
use crate::count::derived_row::DerivedRow;
use vault::sighting::Sighting;
use vault::stay::{DAYTIME, HOUR_STEPS, STEP_MINUTES};

const DAY_STEPS: u16 = 24 * HOUR_STEPS;

/// 04:00: the midnight of tourism statistics.
const NIGHT_STEP: u16 = 4 * HOUR_STEPS;

/// 3 hours: the shortest stay of an excursion.
const EXCURSION_STEPS_MIN: u16 = 3 * HOUR_STEPS;

/// Three days: the longest silence within a journey. Roaming is dear, and a phone abroad changes between networks.
const SILENCE_STEPS_MAX: u16 = 3 * DAY_STEPS;

/// A phone that is used in so many half-hours a day is not silent for a night and five hours of daytime: its owner slept
/// across the border.
const BUSY_HALF_HOURS: u32 = 12;
const BUSY_SILENCE_STEPS_MAX: usize = 60;

/// The shortest journey that has a night, of a visitor and of a customer abroad.
const INBOUND_NIGHT_STEPS: u16 = 300 / STEP_MINUTES;
const OUTBOUND_NIGHT_STEPS: u16 = 200 / STEP_MINUTES;

/// A sighting in steps since the month began, by the clock.
#[derive(Clone, Copy)]
struct Span {
    start: u16,
    end: u16,
    mast: u32,
    /// Its sector or country; none if it is no part of a journey.
    place: Option<u16>,
}

impl Span {
    fn new(day: Day, sighting: &Sighting, place: Option<u16>) -> Self {
        let by_clock = |step: u16| {
            let hour = day.local.hour(step);
            let within = step.saturating_sub(day.local.span(hour..hour).start).min(HOUR_STEPS);
            u16::from(day.number) * DAY_STEPS + u16::from(hour) * HOUR_STEPS + within
        };
        Self {
            start: by_clock(sighting.first),
            end: by_clock(sighting.last + 1),
            mast: sighting.mast,
            place,
        }
    }

    /// Whether the next one is of the same journey.
    fn goes_on_to(&self, next: &Self) -> bool {
        self.place.and(next.place).is_some()
            && next.start.saturating_sub(self.end) <= SILENCE_STEPS_MAX
    }

    /// Whether a night and much daytime lie before the next one.
    fn sleeps_long_before(&self, next: &Self) -> bool {
        let is_by_day = |step: &u16| {
            u8::try_from(step % DAY_STEPS / HOUR_STEPS).is_ok_and(|hour| DAYTIME.contains(&hour))
        };
        nights_before(next.start) > nights_before(self.end)
            && (self.end..next.start).filter(is_by_day).count() > BUSY_SILENCE_STEPS_MAX
    }
}

const fn nights_before(step: u16) -> u16 {
    (step + DAY_STEPS - NIGHT_STEP) / DAY_STEPS
}

/// The steps from the start of the first to the end of the last.
fn length(spans: &[Span]) -> u16 {
    spans.first().zip(spans.last()).map_or(0, |(first, last)| last.end.saturating_sub(first.start))
}

/// The nights between the first sighting of a journey and its last, if it lasts so many steps.
fn nights(journey: &[Span], steps_min: u16) -> u16 {
    let (start, length) = (journey[0].start, length(journey));
    if length < steps_min { 0 } else { nights_before(start + length) - nights_before(start) }
}

/// The nights before the first sighting of a journey and after its last, as far as such days are loaded.
///
/// Its first and last days are silent as often as those between: with one of four silent, each end hides a quarter of a night.
fn unseen_nights(journey: &[Span], ground: &Ground, token: u32) -> u16 {
    let seen = journey.iter().fold(0_u64, |all, span| all | 1 << (span.start / DAY_STEPS));
    let (first, last) = (seen.trailing_zeros(), seen.ilog2());
    let (between, silent) =
        ((last - first).saturating_sub(1), last - first + 1 - seen.count_ones());
    let is_hidden = |day: &u32| {
        ground.days.iter().any(|loaded| u32::from(loaded.number) == *day)
            && coin(token, 1 << 27 | day)
                .checked_rem(between.into())
                .is_some_and(|drawn| drawn < silent.into())
    };
    first.checked_sub(1).into_iter().chain([last + 1]).filter(is_hidden).map(|_| 1).sum()
}

/// A person's sightings at open antennas and abroad, each with its day.
fn with_days<'all>(
    days: Days<'all>,
    ground: &'all Ground,
) -> impl Iterator<Item = (Day, &'all Sighting)> {
    let all = ground
        .days
        .iter()
        .zip(days)
        .flat_map(|(day, sightings)| sightings.iter().map(|it| (*day, it)));
    all.filter(|(_, sighting)| ground.antenna_of(sighting).is_some())
}

/// Whether a phone is busy on the days on which it is seen.
fn is_busy(spans: &[Span]) -> bool {
    let (mut days_seen, mut half_hours) = (0, 0);
    for day in spans.chunk_by(|one, next| one.start / DAY_STEPS == next.start / DAY_STEPS) {
        let bit = |step: u16| 1_u64 << (step % DAY_STEPS / (HOUR_STEPS / 2));
        let used = day.iter().map(|span| {
            (2 * bit(span.end.max(span.start + 1) - 1)).saturating_sub(bit(span.start))
        });
        half_hours += used.fold(0, |all, used| all | used).count_ones();
        days_seen += 1;
    }
    half_hours >= BUSY_HALF_HOURS * days_seen
}

/// Appends a packed row for each journey of a visitor, with its main sector; its country is left at zero.
pub(super) fn inbound(
    days: Days<'_>,
    (ground, token): (&Ground, u32),
    tally: &mut Vec<(u32, u32)>,
    rows: &mut Vec<u64>,
) {
    let span = |(day, sighting): (Day, &Sighting)| {
        let sector = ground.sector_of_sighting(sighting, token)?;
        Some(Span::new(day, sighting, (sector != Spot::NONE).then_some(sector.short)))
    };
    let spans: Vec<Span> = with_days(days, ground).filter_map(span).collect();
    let is_busy = is_busy(&spans);
    let goes_on = |last: &Span, next: &Span| {
        last.goes_on_to(next) && !(is_busy && last.sleeps_long_before(next))
    };
    for journey in spans.chunk_by(goes_on) {
        let nights = nights(journey, INBOUND_NIGHT_STEPS) + unseen_nights(journey, ground, token);
        let mut stays =
            journey.chunk_by(|last, next| ground.network.are_near(last.mast, next.mast));
        if nights > 0 || stays.any(|stay| length(stay) >= EXCURSION_STEPS_MIN) {
            rows.extend(
                main_place(journey, tally)
                    .map(|sector| row(nights).at(Role::Present, sector).pack()),
            );
        }
    }
}

/// Appends a packed row for each journey of a customer abroad, with its main country.
pub(super) fn outbound(
    days: Days<'_>,
    ground: &Ground,
    tally: &mut Vec<(u32, u32)>,
    rows: &mut Vec<u64>,
) {
    if days.iter().copied().flatten().all(|sighting| sighting.country().is_none()) {
        return;
    }
    let span = |(day, sighting): (Day, &Sighting)| Span::new(day, sighting, sighting.country());
    let spans: Vec<Span> = with_days(days, ground).map(span).collect();
    for journey in
        spans.chunk_by(Span::goes_on_to).filter(|journey| length(journey) >= EXCURSION_STEPS_MIN)
    {
        let row = row(nights(journey, OUTBOUND_NIGHT_STEPS));
        rows.extend(
            main_place(journey, tally).map(|country| row.with(Dimension::Mcc, country).pack()),
        );
    }
}

/// Where most of a journey's time was seen to be spent.
fn main_place(journey: &[Span], tally: &mut Vec<(u32, u32)>) -> Option<u16> {
    add_up(
        tally,
        journey
            .iter()
            .filter_map(|span| Some((span.place?.into(), span.end.saturating_sub(span.start)))),
    );
    let (place, _) = tally.iter().min_by_key(|(place, steps)| (Reverse(steps), place))?;
    u16::try_from(*place).ok()
}

fn row(nights: u16) -> DerivedRow {
    DerivedRow::default().adding(nights).with(Dimension::Journey, nights > 0)
}

/// Replaces `tally` by the sum of steps for each key, ascending.
fn add_up(tally: &mut Vec<(u32, u32)>, steps: impl Iterator<Item = (u32, u16)>) {
    tally.clear();
    tally.extend(steps.map(|it| (it.0, it.1.into())));
    tally.sort_unstable();
    tally.dedup_by(|next, kept| {
        let is_same = next.0 == kept.0;
        kept.1 += if is_same { next.1 } else { 0 };
        is_same
    });
}
