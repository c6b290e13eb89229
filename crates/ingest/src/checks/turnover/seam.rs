//! Seams: hours at which all ids of a group turn over.
//!
//! Thirty phones get new ids at midnight. Of the ids known before 00:00, 30 are absent in the next 24 hours and none is
//! carried over, while 30 strangers appear: the turnover is 30. In call records where people ring on one day in ten,
//! 900 of 1,000 are absent too, and 900 strangers appear; but 100 are carried over, so there is no seam.
//!
//! The hour itself belongs to neither side, since a key may change in the middle of it.

use std::ops::Range;

use super::trace::{DAY, Feed, Finding, Trace};

/// At a seam, 50 ids or more turn over for each that is carried over.
const TURNOVER_PER_CARRIED: usize = 50;

/// An id that is seen often vanishes less easily by chance, so it weighs up to 5: one for each hour after the second,
/// less one for each day on which it was silent.
const WEIGHT_MAX: u32 = 5;

/// The weight of 24 such ids holds a feed. People who have become 50 ids have turned over 25 at least.
const EVIDENCE_MIN: u32 = 24 * WEIGHT_MAX;

/// The ids among which a seam is looked for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Group {
    /// A whole feed.
    All,
    /// The same with a week between the two sides, for ids that each expire at a time of their own.
    AllOverAWeek,
    /// A whole feed of the customers of one file.
    Listed,
    /// Visitors from abroad.
    Visitors,
    /// Those first seen in one district, which may have an export of its own.
    District,
    /// Those that last half a day at most: passers-by overlap, and the ids of successive keys do not.
    Brief,
}

impl Group {
    /// Where all may really leave, the hours on each side within which ids must vanish and appear. People on a day trip
    /// leave a place empty for longer.
    const fn handover_hours(self) -> Option<usize> {
        match self {
            Self::All | Self::AllOverAWeek | Self::Listed => None,
            Self::Visitors | Self::District => Some(6),
            Self::Brief => Some(3),
        }
    }

    const fn hours_between_sides(self) -> usize {
        if matches!(self, Self::AllOverAWeek) { 7 * DAY } else { 0 }
    }

    /// The hours in which an id must have been seen to count as turnover.
    fn hours_seen_min(self, feed: &Feed<'_>) -> u32 {
        match self {
            Self::Listed | Self::District | Self::Brief => 3,
            // On a single day, it may be that nobody comes twice.
            _ if feed.hours.len() <= DAY => 2,
            _ => 1,
        }
    }

    const fn described(self) -> &'static str {
        match self {
            Self::All | Self::Listed => "nearly all known ids",
            Self::AllOverAWeek => "nearly all ids of a week earlier",
            Self::Visitors => "nearly all ids of visitors from abroad",
            Self::District => "nearly all ids of one district",
            Self::Brief => "nearly all ids that last only hours",
        }
    }
}

/// The first seam among `ids`, which are in the feed's order, if there is enough evidence.
///
/// Keys change by the clock, so the seams of all days at one time of day add up: that finds a few phones too.
pub fn find(feed: &Feed<'_>, ids: &[&Trace], group: Group) -> Option<Finding> {
    let search = Search::new(feed, ids, group);
    let at_time_of_day = |clock: usize| {
        let is_open = |hour: &usize| !feed.is_accepted(search.known_before(*hour));
        let hours = feed.hours.clone().filter(|hour| hour % DAY == clock).filter(is_open);
        let seams: Vec<usize> = hours.clone().filter(|hour| search.is_seam(*hour)).collect();
        let weight = |hour: usize| search.turnover(hour).weight;
        let plain = seams.iter().find(|hour| weight(**hour) >= EVIDENCE_MIN);
        let evidence: u32 = seams.iter().copied().map(weight).sum();
        // A few travellers all leave on the same day now and then, but not as a rule.
        let is_rule = || 2 * evidence > hours.clone().map(weight).sum();
        let together = seams.first().filter(|_| evidence >= EVIDENCE_MIN);
        let hour = match group {
            Group::All | Group::Listed => plain.or(together),
            // Its seams on successive days are about the same ids.
            Group::AllOverAWeek => plain,
            Group::Visitors => plain.or_else(|| together.filter(|_| is_rule())),
            // One crowd may follow another once.
            Group::District | Group::Brief => together.filter(|_| seams.len() > 1 && is_rule()),
        }?;
        search.strangers(*hour).map(|id| id.first.max(*hour)).next()
    };
    // Passers-by need not overlap at night.
    let times_of_day = if group == Group::Brief { 5..20 } else { 0..DAY };
    let hour = times_of_day.filter_map(at_time_of_day).min()?;
    Some(Finding { day: hour / DAY, vanished: group.described().to_owned() })
}

/// Some ids, as evidence.
#[derive(Default)]
struct Evidence {
    ids: usize,
    weight: u32,
}

struct Search<'feed> {
    ids: &'feed [&'feed Trace],
    group: Group,
    hours_seen_min: u32,
    /// Where the loaded hours begin or end, a few ids on one side may all be missing on the other by chance.
    turnover_min: usize,
}

impl<'feed> Search<'feed> {
    fn new(feed: &Feed<'_>, ids: &'feed [&'feed Trace], group: Group) -> Self {
        let hours_seen_min = group.hours_seen_min(feed);
        let counted = ids.iter().filter(|id| id.hours_seen >= hours_seen_min);
        let id_days: u32 = counted.map(|id| id.days.count_ones()).sum();
        let ids_a_day = usize::try_from(id_days / feed.days.count_ones()).unwrap_or_default();
        // A third of a day's ids; a tenth where each side has only some hours.
        let parts = if group.handover_hours().is_some() { 10 } else { 3 };
        Self { ids, group, hours_seen_min, turnover_min: (ids_a_day / parts).max(1) }
    }

    fn is_seam(&self, hour: usize) -> bool {
        let carries_few = |turnover: usize| {
            let mut carried = self.known(hour).iter().filter(|id| self.is_seen_after(id, hour));
            turnover >= self.turnover_min && carried.nth(turnover / TURNOVER_PER_CARRIED).is_none()
        };
        // The first test only saves time: no more can turn over than first appear.
        carries_few(self.unknown(hour).len()) && carries_few(self.turnover(hour).ids)
    }

    fn turnover(&self, hour: usize) -> Evidence {
        let before = self.group.handover_hours().map(|hours| hour - hours..hour);
        let absent = self.known(hour).iter().copied().filter(|id| {
            before.as_ref().is_none_or(|hours| id.during(hours) != 0)
                && !self.is_seen_after(id, hour)
        });
        let (absent, strangers) = (self.weigh(absent), self.weigh(self.strangers(hour)));
        Evidence { ids: absent.ids.min(strangers.ids), weight: absent.weight.min(strangers.weight) }
    }

    fn weigh<'id>(&self, ids: impl Iterator<Item = &'id Trace>) -> Evidence {
        let mut evidence = Evidence::default();
        for id in ids.filter(|id| id.hours_seen >= self.hours_seen_min) {
            let days_alive = id.days.ilog2() + 1 - id.days.trailing_zeros();
            let silent_days = days_alive - id.days.count_ones();
            evidence.ids += 1;
            evidence.weight += id.hours_seen.saturating_sub(2 + silent_days).clamp(1, WEIGHT_MAX);
        }
        evidence
    }

    const fn known_before(&self, hour: usize) -> usize {
        hour.saturating_sub(self.group.hours_between_sides())
    }

    fn known(&self, hour: usize) -> &[&Trace] {
        &self.ids[..self.ids.partition_point(|id| id.first < self.known_before(hour))]
    }

    /// The ids that are not known, and appear by the end of the second side.
    fn unknown(&self, hour: usize) -> &[&Trace] {
        let later = &self.ids[self.known(hour).len()..];
        &later[..later.partition_point(|id| id.first < self.after(hour).end)]
    }

    fn strangers(&self, hour: usize) -> impl Iterator<Item = &Trace> {
        self.unknown(hour).iter().copied().filter(move |id| self.is_seen_after(id, hour))
    }

    fn is_seen_after(&self, id: &Trace, hour: usize) -> bool {
        id.last > hour && id.during(&self.after(hour)) != 0
    }

    fn after(&self, hour: usize) -> Range<usize> {
        let next = hour + 1;
        next..next + self.group.handover_hours().unwrap_or(DAY)
    }
}
