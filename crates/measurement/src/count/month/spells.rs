//! How well one person was seen: the spells of an average day. Proof: ../tally.md. Source: products §10.

use super::{Day, Days, Ground};
use vault::stay::{HOUR_STEPS, SPELL_HOURS, SPELLS_MAX, StayRow};

/// The mean spells of the days on which a person was seen.
pub(super) fn of_days_seen(ground: &Ground, days: Days<'_>) -> f64 {
    let seen = ground.days.iter().zip(days).filter(|(_, rows)| !rows.is_empty());
    let spells = seen.map(|(day, rows)| of_day(*day, rows.iter().filter(|row| !row.is_thinned)));
    let (all, count) = spells.fold((0.0, 0.0), |(all, count), spells| (all + spells, count + 1.0));
    all / f64::max(count, 1.0)
}

/// The spells of a day. Days of format 5 and before lack their number, so it is estimated from the segments: each opens
/// one, and so does every so many minutes within it, which are fewer if segments cover more of the day.
pub(super) fn of_day<'day>(day: Day, rows: impl Iterator<Item = &'day StayRow> + Clone) -> f64 {
    if let Some(stored) = rows.clone().find_map(|it| it.spells) {
        return stored.into();
    }
    let (hours, mut covered, mut opened, mut free) = (day.local.span(SPELL_HOURS), 0, 0_u16, 0);
    for segment in rows.map(|it| it.segment) {
        let within = day.local.within(segment.start..segment.end(), SPELL_HOURS);
        covered += if segment.steps > 2 { within } else { 0 };
        if hours.contains(&segment.start) && segment.start >= free {
            opened += 1;
            free = segment.end().max(segment.start + HOUR_STEPS / 2);
        }
    }
    let share = f64::from(covered) / f64::from(hours.end - hours.start);
    (f64::from(opened) + share * (12.0 + 12.0 * share.powi(3))).min(SPELLS_MAX.into())
}
