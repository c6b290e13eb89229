//! Page views among a person's calls, and links that were only looked up. Proof: ../burst.md.
//!
//! Where a mapping does not say what its log is, the day's hosts do. People open over nine in ten of the known hosts in a
//! log of page views, and under a quarter of those in a probe's flows.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use super::{FOLLOWS_MS, HEAVY_BYTES, QUIET_MS, distinct};
use crate::mapping::LogKind;
use crate::web::call::{Call, Role};

/// A day of page views has at least so many opened hosts for each that nobody is known to open.
const OPENED_FOR_ANOTHER: usize = 4;

/// So many pages would have loaded many other hosts. A site that quickly follows one is then a redirect, and not embedded.
const SURE_FROM: usize = 10;

/// So many calls of one instant are compared, which keeps the work linear in a log of whole hours.
const PEERS_MAX: usize = 16;

/// Nobody opens three sites within a second.
const AT_ONCE_MS: u32 = 1_000;
const SITES_AT_ONCE: usize = 3;

/// Replaces `verdicts` by the position of each page view, with whether it counts.
pub(super) fn judge(calls: &[Call], verdicts: &mut Vec<(usize, bool)>) {
    verdicts.clear();
    let (seem_pages, mut last_page) = (seem_pages(calls), None);
    let is_sure =
        seem_pages && distinct(calls).filter(|call| call.role == Role::Entry).count() >= SURE_FROM;
    for (position, call) in calls.iter().enumerate() {
        if call.log == Some(LogKind::PageViews) {
            verdicts.push((position, call.qualifies));
        } else if seem_pages && call.log.is_none() {
            let is_embedded =
                (!is_sure || is_light(call)) && looks_embedded(call, last_page, &calls[position..]);
            if call.role.is_opened() {
                verdicts.push((position, call.qualifies && !is_embedded));
            }
            if !is_embedded && (call.role <= Role::Own || call.role == Role::Unreadable) {
                last_page = Some(call);
            }
        }
    }
}

/// No list knows whether people open a host of an unlisted site, so such hosts say nothing.
fn seem_pages(calls: &[Call]) -> bool {
    let (mut opened, mut others, mut unknown) = (0, 0, 0);
    for call in distinct(calls).filter(|call| call.role != Role::Unreadable) {
        match call.role {
            role if role.is_opened() => opened += 1,
            Role::Own if !call.party.is_listed() => unknown += 1,
            _ => others += 1,
        }
    }
    opened >= OPENED_FOR_ANOTHER * usize::max(others, unknown.min(1))
}

fn is_light(call: &Call) -> bool {
    (1..HEAVY_BYTES).contains(&call.bytes.into())
}

/// Only a much embedded host can: by its size, or by how soon it follows another site. `later` begins with the call.
fn looks_embedded(call: &Call, last_page: Option<&Call>, later: &[Call]) -> bool {
    if !matches!(call.role, Role::Dual | Role::PlatformDual) {
        return false;
    }
    let is_light = is_light(call);
    let follows = |page: &Call| {
        let after = call.millisecond - page.millisecond;
        // Equal times may be rounded ones, and say nothing.
        (1..=FOLLOWS_MS).contains(&after)
            || (is_light && after <= QUIET_MS && call.bytes < page.bytes / 10)
    };
    // An app or an unreadable page of the same instant is sorted after what it loads.
    let at_once =
        later.iter().take(PEERS_MAX).take_while(|other| other.millisecond == call.millisecond);
    is_light && call.role == Role::PlatformDual
        || last_page
            .into_iter()
            .chain(at_once)
            .any(|page| page.party != call.party && follows(page))
}

/// A browser looks up the links of a page as it opens it, and without bytes they look like pages. Of the sites of one
/// second only the first counts, or else the one with most calls; none does if the log cannot tell them apart.
pub(super) fn drop_prefetched(calls: &mut [Call]) {
    if calls.iter().all(|call| call.millisecond % 60_000 == 0) {
        return;
    }
    let is_lookup = |call: &Call| {
        call.role == Role::Entry && call.bytes == 0 && call.log != Some(LogKind::PageViews)
    };
    let mut rest = calls;
    while let Some(start) = rest.iter().position(is_lookup) {
        let opening = rest[start];
        let within = |span: u32| {
            rest[start..]
                .iter()
                .take_while(move |call| call.millisecond - opening.millisecond < span)
        };
        let (end, mut sites) = (start + within(AT_ONCE_MS).count(), BTreeMap::new());
        for call in within(AT_ONCE_MS).filter(|call| is_lookup(call)) {
            sites.entry(call.party).or_insert(Claim { began: Reverse(call.millisecond), calls: 0 });
        }
        if sites.len() >= SITES_AT_ONCE {
            for call in within(QUIET_MS) {
                sites.entry(call.party).and_modify(|claim| claim.calls += 1);
            }
            let best = sites.values().max();
            let is_alone = sites.values().filter(|claim| Some(*claim) == best).count() == 1;
            for call in rest[start..end].iter_mut().filter(|call| is_lookup(call)) {
                call.qualifies &= is_alone && sites.get(&call.party) == best;
            }
        }
        rest = &mut rest[end..];
    }
}

/// Why a site may be the page among its links; the greatest is.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Claim {
    began: Reverse<u32>,
    calls: u32,
}
