//! Gives each second of a person's use to one site: that of the latest record which is still open.
//!
//! ```text
//!   0 s  film.example  lasts 600 s    gets 540 s, since it goes on after the message
//! 100 s  chat.example  lasts  60 s    gets  60 s
//! 900 s  news.example  no duration    gets 120 s, until the next record
//! 1020 s shop.example  no duration    gets  30 s, since nothing follows within five minutes
//! ```
//!
//! Guarantee: the seconds of a day's records add up to no more than the time that they span. Source: products §4.

use reference::VISIT_TAIL_SECONDS;

use crate::mapping::LogKind;
use crate::web::call::{Call, Role};

/// Five minutes: a page without a duration is read until the next, if that comes so soon. Browsing panels cut there too.
const PAGE_SECONDS_MAX: u32 = 300;

/// A connection may close while its page is still read, so it lasts until a next use within this pause.
const PAUSE_SECONDS_MAX: u32 = 60;

/// A record of a site that was used.
#[derive(Clone, Copy, Debug)]
pub(super) struct Hit {
    /// Since the local day began.
    pub second: u32,
    pub site: u32,
    /// Zero where the log does not say.
    pub lasted: u32,
    /// The seconds that belong to it.
    pub attention: u32,
}

/// Sets how long each used call lasted, by what only calls know: the kind of their log, and the pages of unlisted sites.
pub(super) fn settle_durations(calls: &mut [Call]) {
    let (mut next_use, mut next_unlisted) = (None::<u32>, None::<u32>);
    for position in (0..calls.len()).rev() {
        let (earlier, rest) = calls.split_at_mut(position);
        let (second, call) = (rest[0].millisecond / 1_000, &mut rest[0]);
        if call.qualifies {
            let until = |next: Option<u32>| Some(next? - second).filter(|seconds| *seconds > 0);
            let reach = match call.lasted {
                0 => PAGE_SECONDS_MAX,
                lasted if call.log == Some(LogKind::PageViews) => lasted,
                lasted => lasted + PAUSE_SECONDS_MAX,
            };
            let read = until(next_use).filter(|seconds| *seconds <= reach).unwrap_or_default();
            call.lasted = call.lasted.max(read).min(until(next_unlisted).unwrap_or(u32::MAX));
            next_use = Some(second);
        } else if is_unlisted_page(call, earlier.last()) {
            (next_use, next_unlisted) = (Some(second), Some(second));
        }
    }
}

/// Among flows, only a front page that nothing else just loaded: any other host may deliver a listed site's film.
fn is_unlisted_page(call: &Call, before: Option<&Call>) -> bool {
    let opens_burst =
        before.is_none_or(|before| call.millisecond - before.millisecond > super::burst::QUIET_MS);
    !call.party.is_listed()
        && (call.log == Some(LogKind::PageViews) || call.role == Role::Entry && opens_burst)
}

/// A hit that may still be in use.
struct Open {
    position: usize,
    until: u32,
}

/// Shares out one day after another, and keeps its room between them.
#[derive(Default)]
pub(super) struct Attention {
    /// The latest last.
    open: Vec<Open>,
    /// The first second that is not given out yet.
    now: u32,
}

impl Attention {
    /// Sets the attention of a day's hits. They ascend in time, and a site has one in a second at most.
    pub fn share_out(&mut self, hits: &mut [Hit], midnight: u32) {
        self.open.clear();
        self.now = 0;
        let mut first = 0;
        while let Some(&Hit { second, .. }) = hits.get(first) {
            let end = first + hits[first..].iter().take_while(|hit| hit.second == second).count();
            let next = hits.get(end).map(|hit| hit.second - second);
            // Rounded times put several sites into one second. They take turns in the time until the next.
            let sites = u32::try_from(end - first).unwrap_or(u32::MAX);
            let turn = next.unwrap_or_else(|| midnight.saturating_sub(second)) / sites;
            let unstated = if next.is_some_and(|next| next <= PAGE_SECONDS_MAX) {
                turn
            } else {
                VISIT_TAIL_SECONDS
            };
            let lasted = |hit: &Hit| if hit.lasted == 0 { unstated } else { hit.lasted };
            // Where all are open at once, as the flows of two tabs are, each has its part of the longest.
            let longest = hits[first..end].iter().map(lasted).max().unwrap_or_default();
            let (turn, mut start) = (turn.min(longest.max(60) / sites), second);
            for position in first..end {
                self.pass(start, hits);
                let seconds = lasted(&hits[position]);
                self.open.push(Open {
                    position,
                    until: (start + seconds).min(second + longest.max(60)),
                });
                start += seconds.min(turn);
            }
            first = end;
        }
        self.pass(midnight, hits);
    }

    /// Gives out the seconds before `end`.
    fn pass(&mut self, end: u32, hits: &mut [Hit]) {
        while self.now < end
            && let Some(&Open { position, until }) = self.open.last()
        {
            let seconds = until.min(end).saturating_sub(self.now);
            hits[position].attention += seconds;
            self.now += seconds;
            self.open.pop_if(|_| until <= end);
        }
        self.now = self.now.max(end);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn attention(records: &[[u32; 2]]) -> Vec<u32> {
        let hit = |(site, &[second, lasted]): (u32, &[u32; 2])| Hit {
            second,
            site,
            lasted,
            attention: 0,
        };
        let mut hits: Vec<Hit> = (0..).zip(records).map(hit).collect();
        Attention::default().share_out(&mut hits, 86_400);
        hits.iter().map(|hit| hit.attention).collect()
    }

    #[test]
    fn the_latest_open_record_has_each_second() {
        assert_eq!(attention(&[[0, 600], [100, 60], [900, 0], [1_020, 0]]), [540, 60, 120, 30]);
        assert_eq!(attention(&[[0, 0], [0, 0], [0, 0], [60, 5]]), [20, 20, 20, 5]);
        assert_eq!(attention(&[[0, 600], [0, 600]]), [300, 300]);
        assert_eq!(attention(&[[86_390, 600]]), [10]);
    }

    #[test]
    fn each_covered_second_is_given_out_once_and_no_other() {
        let mut rng = fastrand::Rng::with_seed(1);
        for _ in 0..200 {
            let starts: std::collections::BTreeSet<u32> =
                (0..rng.u8(1..30)).map(|_| rng.u32(..3_000)).collect();
            let records: Vec<[u32; 2]> =
                starts.into_iter().map(|start| [start, rng.u32(1..400)]).collect();
            let mut expected = vec![0; records.len()];
            for second in 0..3_400 {
                let latest = records
                    .iter()
                    .rposition(|[start, lasted]| (*start..start + lasted).contains(&second));
                latest.inspect(|position| expected[*position] += 1);
            }
            assert_eq!(attention(&records), expected, "{records:?}");
        }
    }
}
