//! Visits: hits of one person at one site on one day, no more than half an hour apart.
//!
//! A visit has the seconds of its hits (`attention`), and the hour of its start. Nothing crosses local midnight.
//!
//! Minutes are rounded with what the visits before left over. So three visits of 20 seconds have one minute together,
//! where rounding each would give none or three.

use reference::VISIT_GAP_SECONDS;
use serde::{Deserialize, Serialize};

use super::attention::Hit;
use crate::record::calendar::Calendar;

/// One visit as stored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Visit {
    /// The person.
    pub person: u32,
    /// The site.
    pub site: u32,
    /// Local hour of the start.
    pub hour: u8,
    /// Whole minutes; a glance may have none.
    pub minutes: u16,
}

/// Appends the visits of one person's day, by site and time.
pub(super) fn append_visits(
    hits: &mut [Hit],
    person: u32,
    day: u8,
    calendar: &Calendar,
    visits: &mut Vec<Visit>,
) {
    // The second of the first hit is as good as a coin, so that a day of one glance is not always rounded down.
    let mut left_over = hits.first().map_or(0, |first| (first.second + 30) % 60);
    hits.sort_unstable_by_key(|hit| (hit.site, hit.second));
    let mut hits = hits.iter().peekable();
    while let Some(first) = hits.next() {
        let (mut end, mut seconds) = (first.second + first.lasted, left_over + first.attention);
        while let Some(hit) =
            hits.next_if(|hit| hit.site == first.site && hit.second <= end + VISIT_GAP_SECONDS)
        {
            end = end.max(hit.second + hit.lasted);
            seconds += hit.attention;
        }
        left_over = seconds % 60;
        let minutes = u16::try_from(seconds / 60).unwrap_or(u16::MAX);
        visits.push(Visit {
            person,
            site: first.site,
            hour: calendar.hour(day, first.second),
            minutes,
        });
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::seal::attention::Attention;
    use jiff::tz::TimeZone;

    /// Hits as second, site and duration, to visits as (hour, minutes).
    fn visits(records: &[[u32; 3]]) -> Vec<(u8, u16)> {
        let calendar = Calendar::new("2026-10".parse().unwrap(), &TimeZone::UTC).unwrap();
        let hits = records.iter().map(|&[second, site, lasted]| Hit {
            second,
            site,
            lasted,
            attention: 0,
        });
        let (mut hits, mut visits): (Vec<Hit>, _) = (hits.collect(), Vec::new());
        Attention::default().share_out(&mut hits, 86_400);
        append_visits(&mut hits, 7, 35, &calendar, &mut visits);
        visits.iter().map(|visit| (visit.hour, visit.minutes)).collect()
    }

    #[test]
    fn half_an_hour_of_silence_ends_a_visit_and_a_shorter_one_adds_no_minutes() {
        assert_eq!(visits(&[[3_600, 2, 89]]), [(1, 1)]);
        assert_eq!(visits(&[[3_600, 2, 90]]), [(1, 2)]);
        assert_eq!(visits(&[[3_600, 2, 60], [5_460, 2, 60]]), [(1, 2)]);
        assert_eq!(visits(&[[3_600, 2, 60], [5_461, 2, 60]]), [(1, 1), (1, 1)]);
        assert_eq!(visits(&[[3_600, 2, 600], [3_700, 2, 0]]), [(1, 10)]);
    }

    #[test]
    fn glances_have_their_true_minutes_together_and_on_average() {
        let minutes =
            |records: &[[u32; 3]]| visits(records).iter().map(|(_, minutes)| minutes).sum::<u16>();
        let glances: Vec<[u32; 3]> = (0..60).map(|site| [10 * site, site, 10]).collect();
        assert_eq!(minutes(&glances), 10);
        assert_eq!((0..60).map(|second| minutes(&[[second, 2, 10]])).sum::<u16>(), 10);
    }
}
