//! Journeys across the border: those of visitors from abroad, and those of customers abroad.
//!
//! (1) A journey ends after a long silence, and one abroad also with a segment at home. (2) A long stay has a night for each
//! 04:00 within it. (3) A journey without a night is an excursion if a stay lasts 3 hours, and otherwise a transit, which has no
//! row. (4) All its nights count at its main destination. Proof: ../tally.md. Source: products §10; Eurostat multimno, tourism.

use std::cmp::Reverse;

use publication::dimension::{Dimension, Role};
use reference::Network;

use super::{Day, Ground, Piece};
use crate::count::derived_row::DerivedRow;
use vault::stay::{
    DAYTIME, GAP_STEPS_MAX, HOUR_STEPS, NIGHT_GAP_STEPS_MAX, STAY_STEPS_MIN, STEP_MINUTES, Segment,
    SegmentKind,
};

const DAY_STEPS: u16 = 24 * HOUR_STEPS;

/// 04:00: the midnight of tourism statistics.
const NIGHT_STEP: u16 = 4 * HOUR_STEPS;

/// 3 hours: the shortest stay of an excursion.
const EXCURSION_STEPS_MIN: u16 = 3 * HOUR_STEPS;

/// The limits of one direction, in steps.
struct Rule {
    /// The longest silence within a journey.
    gap: u16,
    /// The longest silence within one of its stays.
    stay_gap: u16,
    /// The shortest stay that has a night.
    night: u16,
}

const INBOUND: Rule = Rule { gap: DAY_STEPS, stay_gap: 0, night: 300 / STEP_MINUTES };

/// Networks abroad report few events, so the whole journey is one stay.
const OUTBOUND: Rule =
    Rule { gap: 3 * DAY_STEPS, stay_gap: 3 * DAY_STEPS, night: 200 / STEP_MINUTES };

/// A segment in steps since the month began, by the clock.
#[derive(Clone, Copy)]
struct Span {
    start: u16,
    end: u16,
    /// Its sector or country; none if it is no part of a journey.
    place: Option<u16>,
    is_stay: bool,
}

impl Span {
    fn new(day: Day, [start, end]: [u16; 2], place: Option<u16>, is_stay: bool) -> Self {
        let by_clock = |step: u16| {
            let hour = day.local.hour(step);
            let within = step.saturating_sub(day.local.span(hour..hour).start).min(HOUR_STEPS);
            u16::from(day.number) * DAY_STEPS + u16::from(hour) * HOUR_STEPS + within
        };
        Self { start: by_clock(start), end: by_clock(end), place, is_stay }
    }
}

/// Appends a packed row for each journey of a visitor, with its main sector; its country is left at zero.
///
/// A visitor has no home here, so only the night between two sightings at one place is filled.
pub(super) fn inbound(
    segments: impl Iterator<Item = (Day, Segment)>,
    (ground, token): (&Ground, u32),
    tally: &mut Vec<(u32, u32)>,
    rows: &mut Vec<u64>,
) {
    let piece = |(day, it): (Day, Segment)| {
        let (sector, Segment { start, mast, kind, .. }) = (ground.drawn(it.mast, token)?, it);
        Some(Piece { day, start, end: it.end(), mast, sector, kind, is_arrival: false })
    };
    let mut pieces: Vec<Piece> = segments.filter_map(piece).collect();
    join_over_midnight(&mut pieces, &ground.network);
    let span =
        |it: &Piece| Span::new(it.day, [it.start, it.end], Some(it.sector.short), it.is_stay());
    let spans: Vec<Span> = pieces.iter().map(span).collect();
    rows.extend(
        journeys(&spans, &INBOUND, tally)
            .map(|(place, nights)| row(nights).at(Role::Present, place).pack()),
    );
}

/// Appends a packed row for each journey of a customer abroad, with its main country.
pub(super) fn outbound(
    segments: impl Iterator<Item = (Day, Segment)>,
    tally: &mut Vec<(u32, u32)>,
    rows: &mut Vec<u64>,
) {
    let span = |(day, it): (Day, Segment)| {
        Span::new(day, [it.start, it.end()], it.country(), it.country().is_some())
    };
    let spans: Vec<Span> = segments.map(span).collect();
    rows.extend(
        journeys(&spans, &OUTBOUND, tally)
            .map(|(place, nights)| row(nights).with(Dimension::Mcc, place).pack()),
    );
}

/// The main destination and the nights of each journey that is no transit.
fn journeys(
    spans: &[Span],
    rule: &Rule,
    tally: &mut Vec<(u32, u32)>,
) -> impl Iterator<Item = (u16, u16)> {
    let gap = |one: &Span, other: &Span| other.start.saturating_sub(one.end);
    let all = spans.chunk_by(move |one, other| {
        one.place.and(other.place).is_some() && gap(one, other) <= rule.gap
    });
    all.filter_map(move |journey| {
        let stays = journey.chunk_by(|one, other| {
            one.is_stay && other.is_stay && gap(one, other) <= rule.stay_gap
        });
        let (mut nights, mut longest) = (0, 0);
        for stay in stays.filter(|it| it[0].is_stay) {
            let (start, end) = (stay[0].start, stay.iter().map(|it| it.end).max()?);
            let passed = |step: u16| (step + DAY_STEPS - NIGHT_STEP) / DAY_STEPS;
            longest = longest.max(end.saturating_sub(start));
            nights += if end >= start + rule.night { passed(end) - passed(start) } else { 0 };
        }
        let stays = journey.iter().filter(|it| it.is_stay);
        add_up(
            tally,
            stays.filter_map(|it| Some((it.place?.into(), it.end.saturating_sub(it.start)))),
        );
        let main = tally.iter().min_by_key(|it| (Reverse(it.1), it.0))?.0;
        (longest >= EXCURSION_STEPS_MIN).then_some((u16::try_from(main).ok()?, nights))
    })
}

fn row(nights: u16) -> DerivedRow {
    DerivedRow::default().adding(nights).with(Dimension::Journey, nights > 0)
}

/// Extends the last piece of a day and the first of the next to midnight, if they are one stay.
fn join_over_midnight(pieces: &mut [Piece], network: &Network) {
    for at in 1..pieces.len() {
        let (last, first) = (pieces[at - 1], pieces[at]);
        let Some(gap) = last.gap_to(&first).filter(|_| last.day.number != first.day.number) else {
            continue;
        };
        let midnight = last.day.local.steps();
        let by_day = last.day.local.within(last.end..midnight, DAYTIME)
            + first.day.local.within(0..first.start, DAYTIME);
        let is_short = gap <= NIGHT_GAP_STEPS_MAX && by_day <= GAP_STEPS_MAX;
        let is_long =
            || last.steps().saturating_add(gap).saturating_add(first.steps()) >= STAY_STEPS_MIN;
        if is_short && is_long() && network.are_near(last.mast, first.mast) {
            pieces[at - 1] = Piece { end: midnight, kind: SegmentKind::Stay, ..last };
            pieces[at] = Piece { start: 0, kind: SegmentKind::Stay, ..first };
        }
    }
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
