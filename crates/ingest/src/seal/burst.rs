//! Decides which of one person's calls of a day were use, and which were made by another page, an app or the phone.
//!
//! (1) Erase sensitive sites, with all that they loaded. (2) The day is cut into bursts, and only the calls to a burst's
//! owners count. (3) In a log of page views, each page counts (`pages`). (4) Links that a browser looked up ahead do not.
//!
//! ```text
//!  0.0 s  www.argos.co.uk       900 kB   entry: it opens the burst, and owns it
//!  0.4 s  connect.facebook.net   90 kB   third party
//!  0.9 s  www.facebook.com        4 kB   dual, but not the owner: no visit
//! 60.0 s  www.facebook.com      900 kB   dual: it opens the next burst, and owns it
//! ```
//!
//! Proof: burst.md. The rule in words: docs/web.md.

mod pages;

use std::ops::Range;

use crate::web::call::{Call, Party, Role};

/// Five seconds without a call end a burst.
pub(super) const QUIET_MS: u32 = 5_000;

/// A burst within ten seconds of the last is *late*: the same page may still be loading.
const LATE_MS: u32 = 10_000;

/// Nobody opens a second page within two seconds.
const FOLLOWS_MS: u32 = 2_000;

/// A party with 50 kB is *heavy*: it sent content, and more than a pixel or a token.
const HEAVY_BYTES: u64 = 50_000;

/// Under 10 kB, a call to an unknown service is an app that keeps in touch.
const CHATTER_BYTES: u32 = 10_000;

/// Under 3 kB, hardly a handshake took place.
const OWNER_BYTES: u64 = 3_000;

/// Decides one day after another, and keeps its lists between them.
#[derive(Default)]
pub struct Attribution {
    parties: Vec<Traffic>,
    /// The positions of the calls that are page views, each with whether it counts.
    page_views: Vec<(usize, bool)>,
}

/// What one party has in a burst.
#[derive(Clone, Copy)]
struct Traffic {
    party: Party,
    /// Its bytes; without bytes, its calls.
    weight: u64,
    /// Whether it has a call that other sites would hardly make.
    has_own_call: bool,
    /// When an entry of it was first called.
    entered_at: Option<u32>,
    is_owner: bool,
}

impl Attribution {
    /// Takes one person's calls of a day in order. Removes those of which nothing may be stored; of the others, only
    /// those that were use still qualify.
    pub fn decide(&mut self, calls: &mut Vec<Call>) {
        if calls.iter().any(|call| call.role == Role::Sensitive) {
            erase_sensitive(calls);
        }
        pages::judge(calls, &mut self.page_views);
        if self.page_views.len() < calls.len() {
            self.keep_owners(calls);
        }
        for &(position, counts) in &self.page_views {
            calls[position].qualifies = counts;
        }
        pages::drop_prefetched(calls);
    }

    fn keep_owners(&mut self, calls: &mut [Call]) {
        let (mut next, mut last_end) = (0, None);
        while let Some(burst) = burst_from(calls, next) {
            next = burst.end;
            let follows_hidden_page = follows_hidden_page(calls, burst.start);
            let burst = &mut calls[burst];
            let is_late = last_end.is_some_and(|end| burst[0].millisecond - end <= LATE_MS);
            last_end = burst.last().map(|call| call.millisecond);
            if is_plain(burst) {
                continue;
            }
            self.weigh(burst);
            self.find_owners(burst, is_late || follows_hidden_page);
            if follows_hidden_page && burst[0].bytes > 0 {
                self.parties.retain(|traffic| traffic.weight >= HEAVY_BYTES);
            }
            for call in burst.iter_mut().filter(|call| call.qualifies) {
                call.qualifies = self.traffic(call.party).is_some_and(|own| own.is_owner);
            }
        }
    }

    fn weigh(&mut self, burst: &[Call]) {
        self.parties.clear();
        self.parties.extend(distinct(burst).filter(|call| call.role.has_party()).map(|call| {
            Traffic {
                party: call.party,
                weight: weight(call),
                has_own_call: matches!(call.role, Role::Entry | Role::Own) && is_active(call),
                entered_at: (call.role == Role::Entry).then_some(call.millisecond),
                is_owner: false,
            }
        }));
        self.parties.sort_by_key(|traffic| traffic.party);
        self.parties.dedup_by(|next, sum| {
            if next.party == sum.party {
                sum.weight += next.weight;
                sum.has_own_call |= next.has_own_call;
                sum.entered_at = sum.entered_at.or(next.entered_at);
            }
            next.party == sum.party
        });
    }

    fn traffic(&self, party: Party) -> Option<Traffic> {
        let at = self.parties.binary_search_by_key(&party, |traffic| traffic.party).ok()?;
        self.parties.get(at).copied()
    }

    fn find_owners(&mut self, burst: &[Call], is_late: bool) {
        let opening = burst[0];
        let has_bytes = burst.iter().any(|call| call.role.has_party() && call.bytes > 0);
        let of_parties: u64 = self.parties.iter().map(|traffic| traffic.weight).sum();
        let third_parties = distinct(burst).filter(|call| call.role == Role::ThirdParty);
        let of_all = of_parties + third_parties.map(weight).sum::<u64>();
        let is_heavy = |own: &Traffic| has_bytes && own.weight >= HEAVY_BYTES;
        let has_a_fiftieth = |own: &Traffic| 50 * own.weight >= of_parties;
        let has_a_fifth = |own: &Traffic| 5 * own.weight >= of_all;
        // Without bytes, a page differs from a pixel in that it loads further hosts.
        let may_be_light_page = || {
            if has_bytes {
                opening.role == Role::Dual
            } else {
                let is_further =
                    |call: &Call| !matches!(call.role, Role::Dual | Role::PlatformDual);
                burst.iter().any(|call| is_further(call) && is_active(call))
            }
        };
        let opener = self.traffic(opening.party);
        let page = opener.filter(|own| match opening.role {
            Role::Entry => has_a_fiftieth(own),
            Role::Dual | Role::PlatformDual => {
                2 * own.weight >= of_parties && (is_heavy(own) || (!is_late && may_be_light_page()))
            }
            _ => false,
        });
        let app = || {
            let candidates = self.parties.iter().filter(|own| own.has_own_call);
            let largest = candidates.max_by_key(|own| (own.weight, own.party == opening.party));
            largest.copied().filter(|own| {
                has_a_fiftieth(own) && (!is_late || is_heavy(own) || has_a_fifth(own))
            })
        };
        let app_with_embedded_hosts = || {
            let is_platform = matches!(opening.role, Role::PlatformDual | Role::PlatformSupport);
            let is_largest =
                |own: &Traffic| self.parties.iter().all(|other| other.weight <= own.weight);
            opener.filter(|own| !is_platform && is_heavy(own) && is_largest(own))
        };
        let owner = page.or_else(app).or_else(app_with_embedded_hosts).map(|own| own.party);
        for own in &mut self.parties {
            // Rounded times let several pages open one burst, and a quick click adds a further page to it.
            let is_further_page = own.entered_at.is_some_and(|at| {
                (at == opening.millisecond && has_a_fiftieth(own))
                    || (is_heavy(own) && has_a_fifth(own))
            });
            own.is_owner = (owner == Some(own.party) || is_further_page)
                && (!has_bytes || own.weight >= OWNER_BYTES);
        }
    }
}

/// Whether a burst needs no weighing, as most do not: no call could count, or only that of a heavy opener that outweighs all others.
fn is_plain(burst: &[Call]) -> bool {
    let (opening, mut others) = (&burst[0], 0);
    for call in distinct(burst).skip(1) {
        if call.qualifies {
            return false;
        }
        others += weight(call);
    }
    !opening.qualifies
        || (opening.role <= Role::Own && weight(opening) >= HEAVY_BYTES.max(others + 1))
}

/// Each of equal calls once: a probe may write a connection once for each of its workers.
fn distinct(calls: &[Call]) -> impl Iterator<Item = &Call> {
    calls.chunk_by(PartialEq::eq).map(|equal| &equal[0])
}

/// Whether the call at a position may have been made by a page whose name the probe could not read.
fn follows_hidden_page(calls: &[Call], position: usize) -> bool {
    let instant = calls[position].millisecond;
    let earlier =
        calls[..position].iter().rev().take_while(|call| instant - call.millisecond <= QUIET_MS);
    let at_once = calls[position..].iter().take_while(|call| call.millisecond == instant);
    earlier.chain(at_once).filter(|call| call.role == Role::Unreadable).any(|call| {
        match call.bytes {
            0 => (1..=FOLLOWS_MS).contains(&(instant - call.millisecond)),
            bytes => u64::from(bytes) >= HEAVY_BYTES,
        }
    })
}

fn weight(call: &Call) -> u64 {
    call.bytes.max(1).into()
}

/// Whether a call opens or prolongs a burst. A phone is never quiet, so background traffic and chatter do neither.
const fn is_active(call: &Call) -> bool {
    match call.role {
        Role::Background | Role::Unreadable => false,
        Role::Own => call.party.is_listed() || call.bytes >= CHATTER_BYTES,
        _ => true,
    }
}

/// The positions of the first burst from `from` on; it begins and ends with an active call.
fn burst_from(calls: &[Call], from: usize) -> Option<Range<usize>> {
    let mut active = (from..calls.len()).filter(|at| is_active(&calls[*at]));
    let first = active.next()?;
    let mut last = first;
    for at in active {
        if calls[at].millisecond - calls[last].millisecond > QUIET_MS {
            break;
        }
        last = at;
    }
    Some(first..last + 1)
}

/// Whether nothing among these calls shows that the log has embedded or background traffic.
fn are_pages(calls: &[Call]) -> bool {
    calls.iter().all(|call| {
        call.role.is_opened() || matches!(call.role, Role::Sensitive | Role::Unreadable)
    })
}

/// Removes each burst with a sensitive call, and the late bursts after it until somebody opens another page.
fn erase_sensitive(calls: &mut Vec<Call>) {
    let mut is_erased = vec![false; calls.len()];
    let (mut next, mut erased_until) = (0, None);
    while let Some(burst) = burst_from(calls, next) {
        next = burst.end;
        let own = &calls[burst.clone()];
        let is_tail =
            erased_until.is_some_and(|end| own[0].millisecond <= end) && own[0].role != Role::Entry;
        let first_erased = match own.iter().position(|call| call.role == Role::Sensitive) {
            _ if is_tail => 0,
            // The page that led there, such as a search, was used in any case.
            Some(at) if own[0].role.is_opened() => at,
            Some(_) => 0,
            None => {
                erased_until = None;
                continue;
            }
        };
        let end = calls[burst.end - 1].millisecond + LATE_MS;
        erased_until = Some(end);
        let chatter = calls[burst.end..]
            .iter()
            .take_while(|call| !is_active(call) && call.millisecond <= end);
        let has_only_pages = are_pages(own);
        for at in burst.start + first_erased..burst.end + chatter.count() {
            // Page views of one rounded instant did not load each other.
            is_erased[at] = !(has_only_pages
                && calls[at].role == Role::Entry
                && calls[at].millisecond == own[0].millisecond);
        }
    }
    let mut is_erased = is_erased.into_iter();
    calls.retain(|_| is_erased.next() == Some(false));
}
