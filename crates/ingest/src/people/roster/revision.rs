//! Merges what a source says of a pseudonym with what the register has.
//!
//! The newest list says whose a number is, for the whole month. Consent is dated instead: a list decides it only for
//! the days that it governs. Somebody who consents in the list of the 10th has no web record of the 9th, however late
//! that day is loaded, or read again.

use roaring::RoaringBitmap;

use super::excluded::Excluded;
use crate::people::reassigned_numbers::Moved;
use crate::people::register::{
    Entry, FORMERLY, Holding, Register, Status, is_note, overlap, status_on,
};
use crate::record::calendar::{DaySet, runs};

/// How far a source may change what is known.
#[derive(Clone, Copy)]
pub struct Authority {
    /// The days whose consent it decides.
    pub days: DaySet,
    /// Whether a newer list is loaded; this one then adds only objections, and what that one lacks.
    pub is_overtaken: bool,
}

impl Authority {
    /// That of objections, and of people who come without a list.
    pub const WITHOUT_LIST: Self = Self { days: 0, is_overtaken: false };
}

/// One source's revision of the register.
pub struct Revision<'people> {
    pub authority: Authority,
    pub excluded: &'people mut Excluded,
    /// The persons from whom the source takes a number.
    pub displaced: &'people RoaringBitmap,
    pub moved: &'people mut Moved,
}

impl Revision<'_> {
    /// The new entries of the pseudonyms that change, sorted. Of two statements about the same days the last holds.
    pub fn entries(&mut self, mut run: Vec<Entry>, register: &Register) -> Vec<Entry> {
        run.reverse();
        run.sort_by_key(|&(pseudonym, tenure, _)| (pseudonym, tenure));
        run.dedup_by_key(|&mut (pseudonym, tenure, _)| (pseudonym, tenure));
        let (mut all, mut stated, mut now) =
            (Vec::with_capacity(run.len()), Vec::new(), Vec::new());
        for entries in run.chunk_by(|left, right| left.0 == right.0) {
            let Some(&(pseudonym, ..)) = entries.first() else { continue };
            let known = register.with_notes(pseudonym);
            stated.clear();
            stated.extend(entries.iter().map(|&(_, tenure, status)| (tenure, status)));
            if stated == known {
                continue;
            }
            now.clone_from(&stated);
            if !known.is_empty() {
                self.merge_holders(&known, &mut now);
                self.date_consent(&known, &stated, &mut now);
                self.link_former_holders(&known, &mut now);
            }
            if now != known {
                self.moved.note(&known, &now, |person| self.excluded.contains(person));
                all.extend(now.iter().map(|&(tenure, status)| (pseudonym, tenure, status)));
            }
        }
        all
    }

    fn merge_holders(&self, known: &[Holding], now: &mut Vec<Holding>) {
        let known = known.iter().copied().filter(|holding| !is_note(*holding));
        if self.authority.is_overtaken {
            let others: Vec<Holding> =
                now.extract_if(.., |(_, status)| !status.objected()).collect();
            for (tenure, status) in known.chain(others) {
                if now.iter().all(|&(taken, _)| taken != tenure && !overlap(taken, tenure)) {
                    now.push((tenure, status));
                }
            }
        } else {
            // Before the first day of the new entries the previous holder remains: earlier rows are theirs.
            let starts = now.iter().filter_map(|&((from, to), _)| (from <= to).then_some(from));
            if let Some(last) = starts.min().and_then(|first| first.checked_sub(1)) {
                let earlier = known.filter(|&((from, to), _)| from <= last.min(to));
                now.extend(earlier.map(|((from, to), status)| ((from, to.min(last)), status)));
            }
        }
        now.sort_by_key(|&(tenure, _)| tenure);
    }

    /// Notes the days on which consent is not that of the newest list.
    fn date_consent(&self, known: &[Holding], stated: &[Holding], now: &mut Vec<Holding>) {
        let differs = |day: &u8| {
            let consent = |holdings| {
                let status = status_on(holdings, *day);
                status.ordinal().map(|_| status.consents())
            };
            let governed = consent(stated).filter(|_| self.authority.days >> day & 1 == 1);
            governed
                .or(consent(known))
                .zip(consent(now))
                .is_some_and(|(then, newest)| then != newest)
        };
        let days = (0..64).filter(differs).fold(0, |days, day| days | 1 << day);
        now.extend(runs(days).map(|tenure| (tenure, Status::OTHER_CONSENT)));
    }

    /// Keeps the way to rows that were stored under this pseudonym, so that an objection or a right list finds them.
    fn link_former_holders(&mut self, known: &[Holding], now: &mut Vec<Holding>) {
        let is_vacant =
            |holdings: &[Holding]| holdings.iter().all(|(_, status)| status.ordinal().is_none());
        for &(tenure, status) in known {
            let former = if tenure == FORMERLY { status.holder() } else { status.ordinal() };
            let is_lost =
                |person: &u32| now.iter().all(|(_, status)| status.holder() != Some(*person));
            let Some(person) = former.filter(is_lost) else { continue };
            let is_uncounted = self.excluded.contains(person) || self.displaced.contains(person);
            if now.iter().any(|(_, status)| status.objected()) {
                if is_uncounted || is_vacant(known) {
                    self.excluded.objected.insert(person);
                }
            } else if (is_uncounted || is_vacant(now)) && !self.excluded.children.contains(person) {
                now.push((FORMERLY, Status::beside(person)));
            }
        }
    }
}
