//! One person's month: from the sealed segments of each day to the rows of `stay`, `trip` and `routine`.
//!
//! (1) Segments on both sides of midnight are joined, by the rule that joins events within a day. (2) The night home
//! and the workplace are found (`anchors`). (3) Each mast gets a sector: the person's coin draws one from its shares,
//! unless the person stays there at night and it serves the home sector of the customer record. (4) The rows of the
//! view follow (`rows`).
//! Guarantee: the rows depend on this person's segments and attributes, the public network and the list of loaded days,
//! and on nothing else. Proof: tally.md. Source: products §10.

mod anchors;
mod journeys;
mod migration;
mod present;
mod rows;
#[cfg(test)]
mod tests;
mod zones;

use std::ops::Range;
use std::sync::Arc;

use jiff::civil::Date;
use publication::View;
use reference::{Geography, Network};
use serde::{Deserialize, Serialize};

use super::derived_row::NO_SECTOR;
use super::person::Person;
use crate::error::Result;
use crate::plan::PrivatePlan;
use crate::vault::homes::EarlierHome;
use crate::vault::stay::{
    DAYTIME, GAP_STEPS_MAX, LocalDay, NIGHT_GAP_STEPS_MAX, STAY_STEPS_MIN, Segment, SegmentKind,
};
use crate::vault::{Snapshot, masts};
use anchors::Anchors;
use zones::Zones;

/// The local hours that are not night, for homes and stays by night.
const WAKING: Range<u8> = 8..20;

/// The public facts that stays are read with.
#[derive(Serialize, Deserialize)]
pub struct Ground {
    network: Network,
    geography: Arc<Geography>,
    /// The loaded days, ascending.
    days: Vec<Day>,
    zones: Zones,
}

/// A loaded day.
#[derive(Clone, Copy, Serialize, Deserialize)]
struct Day {
    /// Its position in the period.
    number: u8,
    is_free: bool,
    local: LocalDay,
}

impl Ground {
    /// The ground of a snapshot, with the own zones that a plan names.
    ///
    /// # Errors
    /// `F10` when its masts cannot be read.
    pub fn of(snapshot: &Snapshot, plan: &PrivatePlan) -> Result<Self> {
        Ok(Self { zones: Zones::of(plan), ..Self::without_zones(snapshot)? })
    }

    /// The ground of a snapshot.
    ///
    /// # Errors
    /// As [`Self::of`].
    pub fn without_zones(snapshot: &Snapshot) -> Result<Self> {
        let stays = &snapshot.stays;
        let network = stays.masts.as_deref().map(masts::read).transpose()?.unwrap_or_default();
        let day = |date: Date| {
            let number = u8::try_from(date.day() - 1).unwrap_or_default();
            let local = LocalDay::new(date, &stays.zone)?;
            Ok(Day { number, is_free: snapshot.is_free(date), local })
        };
        let days = stays.days.iter().map(|it| day(it.0)).collect::<Result<_>>()?;
        Ok(Self {
            network,
            geography: Arc::clone(&snapshot.geography),
            days,
            zones: Zones::default(),
        })
    }

    fn district(&self, sector: u16) -> Option<u16> {
        self.geography.sectors.get(usize::from(sector)).map(|it| it.district)
    }
}

/// A segment with its day and its sector.
#[derive(Clone, Copy)]
struct Piece {
    day: Day,
    start: u16,
    end: u16,
    mast: u32,
    sector: u16,
    kind: SegmentKind,
}

impl Piece {
    const fn steps(&self) -> u16 {
        self.end.saturating_sub(self.start)
    }

    fn is_stay(&self) -> bool {
        self.kind == SegmentKind::Stay
    }

    /// Whether the tile of its mast reaches a sector.
    fn serves(&self, sector: u16, network: &Network) -> bool {
        network.mast(self.mast).is_some_and(|it| it.shares.iter().any(|it| it.sector == sector))
    }

    /// How many of its steps lie in some local hours.
    fn within(&self, hours: Range<u8>) -> u16 {
        self.day.local.within(self.start..self.end, hours)
    }

    /// Whether most of it lies at night.
    fn is_at_night(&self) -> bool {
        2 * u32::from(self.within(WAKING)) < u32::from(self.steps())
    }

    /// The steps from its end to the start of a later piece; `None` if a whole day lies between them.
    fn gap_to(&self, next: &Self) -> Option<u16> {
        match next.day.number.checked_sub(self.day.number)? {
            0 => Some(next.start.saturating_sub(self.end)),
            1 => Some(self.day.local.steps().saturating_sub(self.end).saturating_add(next.start)),
            _ => None,
        }
    }
}

/// Derives the rows of one person after another; its lists are only room, and are emptied for each.
pub struct Month {
    ground: Arc<Ground>,
    view: View,
    in_kilometres: bool,
    pieces: Vec<Piece>,
    /// Masts or districts, each with a number of steps.
    tally: Vec<(u32, u32)>,
    rows: Vec<u64>,
}

impl Month {
    /// Ready to derive rows of `view`.
    #[must_use]
    pub const fn new(ground: Arc<Ground>, view: View) -> Self {
        Self {
            ground,
            view,
            in_kilometres: false,
            pieces: Vec::new(),
            tally: Vec::new(),
            rows: Vec::new(),
        }
    }

    /// The same, with the length of a trip in kilometres or in minutes.
    #[must_use]
    pub fn in_kilometres(self, in_kilometres: bool) -> Self {
        Self { in_kilometres, ..self }
    }

    /// The night home of a person; `days` has the person's segments of each loaded day.
    pub fn home<'day>(
        &mut self,
        person: Person,
        days: impl Iterator<Item = &'day [Segment]>,
    ) -> migration::Home {
        self.locate(person, days);
        migration::home(&self.settle(person), &self.ground)
    }

    /// The packed row of a person who moved, given the packed homes of `earlier` months.
    pub fn migration<'day>(
        &mut self,
        person: Person,
        days: impl Iterator<Item = &'day [Segment]>,
        earlier: &[u64],
    ) -> &[u64] {
        let (now, earlier) =
            (self.home(person, days), earlier.iter().copied().map(EarlierHome::unpack));
        self.rows.clear();
        self.rows.extend(migration::row(now, earlier, &self.ground));
        &self.rows
    }

    /// Replaces the pieces by a person's segments, each in its sector.
    fn locate<'day>(&mut self, person: Person, days: impl Iterator<Item = &'day [Segment]>) {
        self.pieces.clear();
        for (&day, segments) in self.ground.days.iter().zip(days) {
            // A mast that a later list of sensitive places shut has no sector, and nor has a country abroad. People who
            // are there are present nowhere else.
            self.pieces.extend(segments.iter().filter_map(|it| {
                let sector = self.ground.network.sector(it.mast, person.token);
                let sector = sector.or((self.view == View::Present).then_some(NO_SECTOR))?;
                Some(Piece {
                    day,
                    start: it.start,
                    end: it.end(),
                    mast: it.mast,
                    sector,
                    kind: it.kind,
                })
            }));
        }
    }

    /// Joins the pieces over midnight and places those at home; returns the person's home and workplace.
    fn settle(&mut self, person: Person) -> Anchors {
        let ground = &*self.ground;
        join_over_midnight(&mut self.pieces, &ground.network);
        place_at_home(&mut self.pieces, person.sector, &ground.network, &mut self.tally);
        Anchors::of(&self.pieces, person.sector, ground, &mut self.tally)
    }

    /// The packed rows of a person; `days` has the person's segments of each loaded day.
    pub fn rows<'day>(
        &mut self,
        person: Person,
        days: impl Iterator<Item = &'day [Segment]>,
    ) -> &[u64] {
        self.rows.clear();
        if self.view == View::Outbound {
            journeys::outbound(
                self.ground.days.iter().copied().zip(days),
                &mut self.tally,
                &mut self.rows,
            );
            return &self.rows;
        }
        self.locate(person, days);
        if self.view == View::Present {
            let ground = &*self.ground;
            for day in self.pieces.chunk_by_mut(|one, other| one.day.number == other.day.number) {
                present::rest_at_home(day, person.sector, &ground.network);
                place_at_home(day, person.sector, &ground.network, &mut self.tally);
                self.rows.extend(present::snapshots(day));
            }
            return &self.rows;
        }
        let (anchors, ground) = (self.settle(person), &*self.ground);
        let life = rows::Life { pieces: &self.pieces, anchors, ground };
        match self.view {
            View::StaySite if ground.zones.are_named() => {
                life.in_zones(&mut self.tally, &mut self.rows);
            }
            View::Stay | View::StaySite => life.stays(&mut self.tally, &mut self.rows),
            View::LocatedVisit => life.hours_of_stays(&mut self.rows),
            View::Inbound => journeys::inbound(life.pieces, &mut self.tally, &mut self.rows),
            View::Pair => life.pairs(&mut self.tally, &mut self.rows),
            View::Trip if self.in_kilometres => self.rows.extend(life.trips_in_kilometres()),
            View::Trip => life.trips().for_each(|it| ground.zones.append_trip(it, &mut self.rows)),
            View::ZonePresence => life.in_zones(&mut self.tally, &mut self.rows),
            _ => self.rows.extend(life.routine().map(super::derived_row::DerivedRow::pack)),
        }
        &self.rows
    }
}

/// Extends the last piece of a day and the first of the next to midnight, if they are one stay.
fn join_over_midnight(pieces: &mut [Piece], network: &Network) {
    for at in 1..pieces.len() {
        let (last, first) = (pieces[at - 1], pieces[at]);
        let Some(gap) = last.gap_to(&first).filter(|_| last.day.number != first.day.number) else {
            continue;
        };
        let midnight = last.day.local.steps();
        let by_day = last.day.local.within(last.end..midnight, DAYTIME)
            + first.day.local.within(0..first.start, DAYTIME);
        let is_short = gap <= NIGHT_GAP_STEPS_MAX && by_day <= GAP_STEPS_MAX;
        let is_long =
            || last.steps().saturating_add(gap).saturating_add(first.steps()) >= STAY_STEPS_MIN;
        if is_short && is_long() && network.are_near(last.mast, first.mast) {
            pieces[at - 1] = Piece { end: midnight, kind: SegmentKind::Stay, ..last };
            pieces[at] = Piece { start: 0, kind: SegmentKind::Stay, ..first };
        }
    }
}

/// Gives the home sector to every piece at a mast that serves it and at which the person stays at night.
fn place_at_home(pieces: &mut [Piece], home: u16, network: &Network, masts: &mut Vec<(u32, u32)>) {
    let serves_home = |it: &&Piece| it.serves(home, network);
    let by_night = pieces.iter().filter(|it| it.is_stay() && it.is_at_night());
    add_up(masts, by_night.filter(serves_home).map(|it| (it.mast, 0)));
    for piece in pieces.iter_mut().filter(|it| has(masts, it.mast)) {
        piece.sector = home;
    }
}

/// Replaces `tally` by the sum of steps for each key, ascending.
fn add_up(tally: &mut Vec<(u32, u32)>, steps: impl Iterator<Item = (u32, u16)>) {
    tally.clear();
    tally.extend(steps.map(|it| (it.0, it.1.into())));
    tally.sort_unstable();
    tally.dedup_by(|next, kept| {
        let is_same = next.0 == kept.0;
        kept.1 += if is_same { next.1 } else { 0 };
        is_same
    });
}

fn has(tally: &[(u32, u32)], key: u32) -> bool {
    tally.binary_search_by_key(&key, |it| it.0).is_ok()
}
