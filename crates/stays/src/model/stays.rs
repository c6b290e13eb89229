//! Draws the length of each run, which makes it a stay or a pass, and weights each stay for those that were not seen.
//!
//! A stay of d minutes that begins in a silence of G minutes is seen with the chance min(1, d/G). So a stay of an hour
//! between silences of three hours stands for three, and two of them are unseen. With dense events every weight is one,
//! and a quiet Sunday has longer silences and so greater weights than a busy Monday.
//! Source: Horvitz and Thompson 1952, for weights that are inverse chances.

use crate::calendar::step_of;
use crate::lengths::{Censoring, Lengths};
use crate::model::runs::{Pass, Run};
use crate::model::{Context, Month};
use crate::network::Antenna;
use crate::numbers::{Decision, Dice, GOLDEN_RATIO, draw as choose, float};
use crate::parameters::{STAY_MINUTES_MIN, WEIGHT_MAX, WORK_MINUTES_MIN};

/// The proposals among which a stay's times are drawn.
const PROPOSALS: usize = 6;

/// A time of 15 minutes or more at one place.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Stay {
    /// Its position among the month's places.
    pub place: usize,
    /// Its first step.
    pub start: usize,
    /// The step after its last; it may lie beyond the last day.
    pub end: usize,
    /// How many like stays fell into silences, before [`crate::UnseenScale`] is applied.
    pub unseen: f32,
    /// The minutes of its start and its end as they were drawn; none for a night, which lasts as long as the stays around it
    /// allow, and for stays that were joined.
    pub(crate) drawn: Option<[f32; 2]>,
    /// Its chance of being as long as a day at work, and that chance times its weight then.
    pub(crate) as_work: [f32; 2],
    /// The minutes of its run in which the person was still crossing the area of its antennas.
    pub(crate) crossing: f32,
    /// The positions of its first run and its last.
    pub(crate) runs: [usize; 2],
}

/// Replaces the stays and passes of a month by those that are drawn from its runs. The stays have no times yet.
pub fn draw(month: &mut Month, context: &Context, dice: Dice) {
    month.stays.clear();
    month.passes.clear();
    for (position, run) in month.runs.iter().enumerate() {
        let (start, end) = (step_of(run.first), step_of(run.last) + 1);
        let antenna = context.network.antenna(month.places[run.place].antenna);
        let night = Stay {
            as_work: [0.0; 2],
            crossing: crossing_minutes(antenna, context),
            place: run.place,
            start,
            end,
            unseen: 0.0,
            drawn: None,
            runs: [position; 2],
        };
        if run.is_night {
            month.stays.push(night);
        } else if let Some(stay) = drawn_stay(run, antenna, night, (context, dice)) {
            month.stays.push(stay);
        } else {
            month.passes.push(Pass { place: run.place, start, end });
        }
    }
}

/// The minutes that crossing the area of a place's antennas takes.
fn crossing_minutes(antenna: &Antenna, context: &Context) -> f32 {
    context.crossing * (antenna.spacing_m / 1e3).sqrt()
}

/// The posterior length of a run.
#[inline]
fn lengths_of(run: &Run, context: &Context) -> Lengths {
    let censoring = Censoring { span: run.span(), slack: [run.slack_before, run.slack_after] };
    Lengths::new(&context.densities.posterior(run.kind, &censoring), &censoring)
}

/// The chance that a run at an antenna is a stay, by its length alone.
pub fn chance_of_stay(run: &Run, antenna: &Antenna, context: &Context) -> f32 {
    let shortest = STAY_MINUTES_MIN + crossing_minutes(antenna, context);
    1.0 - lengths_of(run, context).share_below(shortest)
}

/// Completes a `stay` with a length that is drawn for its run; none if that makes it a pass.
fn drawn_stay(
    run: &Run,
    antenna: &Antenna,
    stay: Stay,
    (context, dice): (&Context, Dice),
) -> Option<Stay> {
    let about = stay.start << 8 | run.place & 0xFF;
    let [for_length, ..] = dice.uniforms(Decision::Length, about);
    let lengths = lengths_of(run, context);
    let of_passes = lengths.share_below(STAY_MINUTES_MIN + stay.crossing);
    // Where many people only pass, fewer of the runs that may be passes are stays.
    let is_in_doubt = !run.kind.is_familiar() && run.span() < STAY_MINUTES_MIN + stay.crossing;
    let stopping = if is_in_doubt { context.learned.stopping_at(antenna) } else { 1.0 };
    if 1.0 - for_length >= stopping * (1.0 - of_passes) {
        return None;
    }

    let uniforms = dice.uniforms(Decision::Start, about);
    Some(with_times(stay, run, (&lengths, of_passes), (context, uniforms)))
}

/// Completes a `stay` with its weight and its times, by importance sampling.
///
/// Proposals are spread evenly over the lengths above the share `of_passes`, and over their possible starts. Each counts
/// by the pace of outings at both of its ends, since few stays begin or end at night. The stay gets their mean weight, and
/// the times of one that is drawn in proportion to its weight too. So weighted sums by hour and by length have no bias,
/// although a short stay stands for more than a long one.
fn with_times(
    stay: Stay,
    run: &Run,
    (lengths, of_passes): (&Lengths, f32),
    (context, [for_lengths, for_starts, for_choice]): (&Context, [f32; 3]),
) -> Stay {
    let Context { outings, phone_use, .. } = context;
    let silences = [[run.seen_before, run.first], [run.last, run.seen_after]]
        .map(|silence| phone_use.elapsed(silence));
    let (mut times, mut chances) = ([[0.0; 2]; PROPOSALS], [0.0; PROPOSALS]);
    let (mut paces, mut unseen, mut as_work) = (0.0, 0.0, [0.0; 2]);
    for proposal in 0..PROPOSALS {
        let quantile = (float(proposal) + for_lengths) / float(PROPOSALS);
        let minutes = lengths.quantile(of_passes + quantile * (1.0 - of_passes));
        let [start, end] =
            placed(run, minutes, (for_starts + GOLDEN_RATIO * float(proposal)).fract());
        let [begins, ends] = [start, end].map(|minute| outings.moment(minute));
        let pace = outings.pace_at(begins) * outings.pace_at(ends);
        let added =
            weight(silences, phone_use.reading_at(ends) - phone_use.reading_at(begins)) - 1.0;
        times[proposal] = [start, end];
        chances[proposal] = pace * (1.0 + context.learned.unseen_scale.visits * added);
        paces += pace;
        unseen += pace * added;
        if minutes >= WORK_MINUTES_MIN + stay.crossing {
            as_work = [as_work[0] + pace, as_work[1] + pace * (1.0 + added)];
        }
    }
    Stay {
        unseen: unseen / paces,
        as_work: as_work.map(|sum| sum / paces),
        drawn: Some(times[choose(&chances, for_choice)]),
        ..stay
    }
}

/// The start and the end of a stay of so many minutes around a run; `earliness` is from 0 to 1.
fn placed(run: &Run, minutes: f32, earliness: f32) -> [f32; 2] {
    let added = (minutes - run.span()).max(0.0);
    let most = added.min(run.slack_before);
    let least = (added - run.slack_after).max(0.0).min(most);
    let start = run.first - least - earliness * (most - least);
    [start, (start + minutes).max(run.last)]
}

/// The inverse chance that a stay was seen: the mean of two estimates, by the silence before it and by that after it.
///
/// The silences and its `length` are read on a clock that runs as phones are used, and on which events come evenly.
fn weight(silences: [f32; 2], length: f32) -> f32 {
    let [by_start, by_end] = silences.map(|silence| (silence / length).clamp(1.0, WEIGHT_MAX));
    by_start.midpoint(by_end)
}
