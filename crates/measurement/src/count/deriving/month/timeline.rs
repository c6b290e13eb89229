//! One person's stored sightings as the model takes them, and its stays and passes as pieces of days.
//! Proof: ../../bounding/tally.md. Source: products §10.

use std::ops::Range;

use stays::{Month, Sighting};

use super::present::SeenHours;
use super::{Day, Days, Ground, Spot};

/// The local hours that are not night, for stays by night.
const WAKING: Range<u8> = 8..20;

/// What a person did during a piece.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Activity {
    Stay,
    Pass,
    /// A stay outside the geography or abroad, which has no row.
    Elsewhere,
}

/// One day's part of a stay, or a pass.
#[derive(Clone, Copy)]
pub struct Piece {
    pub day: Day,
    /// Steps since its day began.
    pub start: u16,
    pub end: u16,
    /// Its position among the month's places.
    pub place: usize,
    pub sector: Spot,
    pub activity: Activity,
    /// Whether its stay began with it, and not on an earlier day or before the first.
    pub is_arrival: bool,
    /// How many like stays fell into silences.
    pub unseen: f32,
}

impl Piece {
    pub const fn steps(&self) -> u16 {
        self.end.saturating_sub(self.start)
    }

    /// Extends it over a later piece. Both together are missed no more often than the one that is better seen.
    pub fn join(&mut self, next: &Self) {
        self.end = self.end.max(next.end);
        if !next.is_pass() {
            self.unseen = if self.is_pass() { next.unseen } else { self.unseen.min(next.unseen) };
            self.activity = next.activity;
        }
    }

    pub fn is_stay(&self) -> bool {
        self.activity == Activity::Stay
    }

    pub fn is_pass(&self) -> bool {
        self.activity == Activity::Pass
    }

    /// How many of its steps lie in some local hours.
    pub fn within(&self, hours: Range<u8>) -> u16 {
        self.day.local.within(self.start..self.end, hours)
    }

    /// Whether most of it lies at night.
    pub fn is_at_night(&self) -> bool {
        2 * u32::from(self.within(WAKING)) < u32::from(self.steps())
    }
}

/// Replaces `sightings` by a person's stored ones of each loaded day, on one line of steps and without the shut antennas.
pub fn read(days: Days<'_>, ground: &Ground, sightings: &mut Vec<Sighting>) {
    sightings.clear();
    for (position, stored) in days.iter().enumerate() {
        let day = ground.calendar().steps_of(position);
        // The model relies on the order of time, which a day of an earlier format may break by a step.
        let mut earliest = day.start;
        for sighting in *stored {
            let Some(antenna) = ground.antenna_of(sighting) else { continue };
            let on_line = |step: u16| (day.start + usize::from(step)).clamp(earliest, day.end - 1);
            let (first, last) = (on_line(sighting.first), on_line(sighting.last));
            sightings.push(Sighting { first, last, antenna });
            earliest = last;
        }
    }
}

/// The full hours within an hour of a sighting.
pub fn seen_hours(sightings: &[Sighting], ground: &Ground) -> SeenHours {
    let (calendar, mut seen) = (ground.calendar(), SeenHours::default());
    for sighting in sightings {
        let day = ground.days[calendar.day(sighting.first)];
        let (first, last) = (calendar.hour(sighting.first), calendar.hour(sighting.last) + 1);
        seen[usize::from(day.number)] |= (2 << last) - (1 << first);
    }
    seen
}

/// Replaces `pieces` by those of a month whose places have these `sectors`, ascending by their start.
pub fn cut_into_days(month: &Month, sectors: &[Spot], ground: &Ground, pieces: &mut Vec<Piece>) {
    pieces.clear();
    let mut unseen_before = 0.0_f32;
    for stay in &month.stays {
        // Each outing that is missed hides a return home too.
        let mut unseen =
            if stay.place == Month::HOME { stay.unseen.max(unseen_before) } else { stay.unseen };
        let sector = sectors[stay.place];
        let activity = if sector == Spot::NONE { Activity::Elsewhere } else { Activity::Stay };
        let mut is_arrival = stay.start > 0;
        for (day, start, end) in parts_of_days(stay.start..stay.end, ground) {
            pieces.push(Piece {
                day,
                start,
                end,
                place: stay.place,
                sector,
                activity,
                is_arrival,
                unseen,
            });
            (is_arrival, unseen) = (false, stay.unseen);
        }
        unseen_before = stay.unseen;
    }
    for pass in month.passes.iter().filter(|pass| sectors[pass.place] != Spot::NONE) {
        pieces.extend(parts_of_days(pass.start..pass.end, ground).map(|(day, start, end)| Piece {
            day,
            start,
            end,
            place: pass.place,
            sector: sectors[pass.place],
            activity: Activity::Pass,
            is_arrival: true,
            unseen: 0.0,
        }));
    }
    pieces.sort_by_key(|piece| (piece.day.number, piece.start));
}

/// Each loaded day that some steps touch, with the first of them and the one after the last, counted from its start.
fn parts_of_days(steps: Range<usize>, ground: &Ground) -> impl Iterator<Item = (Day, u16, u16)> {
    let calendar = ground.calendar();
    (calendar.day(steps.start)..=calendar.day(steps.end - 1)).filter_map(move |position| {
        let day = calendar.steps_of(position);
        let within = |step: usize| u16::try_from(step.clamp(day.start, day.end) - day.start).ok();
        let (start, end) = (within(steps.start)?, within(steps.end)?);
        (start < end).then_some((ground.days[position], start, end))
    })
}
