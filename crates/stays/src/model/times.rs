//! Gives each stay its start and its end within the silences around its sightings.
//!
//! 1. Two drawn stays that leave no time for the way between them are shortened.
//! 2. A night's stay takes all the time that the stays and ways around it leave.
//! 3. Two stays at one place become one, unless the person was seen elsewhere for half an hour between them.

use crate::calendar::step_of;
use crate::model::runs::Run;
use crate::model::stays::Stay;
use crate::model::{Context, Month};
use crate::numbers::{Decision, Dice};
use crate::parameters::{STAY_MINUTES_MIN, STEP_MINUTES, STOP_MINUTES};

/// The usual minutes of a trip of so many metres.
pub fn travel_minutes(metres: f32, context: &Context) -> f32 {
    context.learned.slowness * (metres / 1e3).sqrt()
}

/// Sets the start and the end of all stays of a month.
pub fn settle(month: &mut Month, context: &Context, dice: Dice) {
    let sighted = |stay: &Stay| [month.runs[stay.runs[0]].first, month.runs[stay.runs[1]].last];
    let mut intervals: Vec<[f32; 2]> =
        month.stays.iter().map(|stay| stay.drawn.unwrap_or_else(|| sighted(stay))).collect();
    for next in 1..intervals.len() {
        let ([_, end], [start, _]) = (intervals[next - 1], intervals[next]);
        [intervals[next - 1][1], intervals[next][0]] =
            boundary(month, next, [end, start], (context, dice));
    }
    let nearest_step = |minute: f32| step_of(minute + f32::from(STEP_MINUTES) / 2.0);
    let mut free = 0;
    let last_runs: Vec<usize> = month.stays.iter().map(|stay| stay.runs[1]).collect();
    for (position, (stay, [start, end])) in month.stays.iter_mut().zip(intervals).enumerate() {
        // Runs between two stays are passes.
        let has_passes = |stays: &[usize]| matches!(stays, [from, to, ..] if from + 1 < *to);
        let moves = [
            position > 0 && has_passes(&last_runs[position - 1..]),
            has_passes(&last_runs[position..]),
        ];
        let [start, end] = without_crossing(stay, [start, end], moves);
        let opens_month = stay.runs[0] == 0 && stay.drawn.is_none();
        stay.start = if opens_month { 0 } else { nearest_step(start).max(free) };
        stay.end = nearest_step(end).max(stay.start + 1);
        free = stay.end;
    }
    join_returns(month);
}

/// The start and the end of a stay, from those of its run. Where the person was seen on the move just before or after, the
/// run includes the part of that way within the reach of its own antennas.
fn without_crossing(stay: &Stay, [start, end]: [f32; 2], moves: [bool; 2]) -> [f32; 2] {
    let spare = (end - start - STAY_MINUTES_MIN).max(0.0);
    let [arriving, leaving] =
        moves.map(
            |moves| {
                if moves && stay.drawn.is_some() { stay.crossing.min(spare) / 2.0 } else { 0.0 }
            },
        );
    [start + arriving, end - leaving]
}

/// The end of the stay before the one at position `next`, and the start of that one, from what each would have by itself.
fn boundary(
    month: &Month,
    next: usize,
    [end, start]: [f32; 2],
    (context, dice): (&Context, Dice),
) -> [f32; 2] {
    let (from, to) = (&month.stays[next - 1], &month.stays[next]);
    let (left, reached) = (&month.runs[from.runs[1]], &month.runs[to.runs[0]]);
    let way = |from: &Run, to: &Run| {
        let metres = month.places[from.place].distance_m(&month.places[to.place], &context.network);
        travel_minutes(metres, context)
    };
    let travel = way(left, reached);
    // The person has left in time for the first pass, and has not arrived before the last.
    let (first_pass, last_pass) = (&month.runs[from.runs[1] + 1], &month.runs[to.runs[0] - 1]);
    let has_passes = from.runs[1] + 1 < to.runs[0];
    let share_of_way = |run: &Run, other: &Run| {
        if !has_passes {
            return travel;
        }
        let parts = way(left, other).powi(2) + way(other, reached).powi(2);
        if parts > 0.0 { way(run, other).powi(2) / parts.sqrt() } else { travel }
    };
    let latest_end = (first_pass.first - share_of_way(left, first_pass)).max(left.last);
    let earliest_start = (last_pass.last + share_of_way(reached, last_pass)).min(reached.first);
    let [end, start] = match (from.drawn, to.drawn) {
        (None, None) if has_passes => [latest_end, earliest_start],
        (None, None) => {
            let [share, ..] = dice.uniforms(Decision::Departure, from.start);
            let departure = context.outings.between(left.last, latest_end, share);
            [departure, departure + travel]
        }
        (None, Some(_)) => [start - travel, start],
        (Some(_), None) => [end, end + travel],
        (Some(_), Some(_)) => {
            let lacking = (end + travel - start).max(0.0) / 2.0;
            [end - lacking, start + lacking]
        }
    };
    [end.min(latest_end).max(left.last), start.max(earliest_start).min(reached.first)]
}

/// Joins each stay to the one before it, if that is at the same place and no long way was seen between them.
fn join_returns(month: &mut Month) {
    let runs = &month.runs;
    month.stays.dedup_by(|next, stay| {
        let seen_away = runs[next.runs[0] - 1].last - runs[stay.runs[1] + 1].first;
        let is_same = next.place == stay.place && seen_away < STOP_MINUTES;
        if is_same {
            *stay = Stay {
                end: next.end,
                unseen: stay.unseen.min(next.unseen),
                drawn: None,
                runs: [stay.runs[0], next.runs[1]],
                ..*stay
            };
        }
        is_same
    });
}
