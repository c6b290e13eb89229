//! One person's month: from the sealed segments of each day to the rows of `stay`, `trip` and `routine`.
//!
//! (1) The masts at which the person was seen become places (`places`). (2) The night home and the workplace are found
//! (`anchors`). (3) Visits fill the silences (`visits`). (4) Each place gets a sector: the person's coin draws one from
//! its mast's shares, unless it is the home and serves the address. (5) The rows of the view follow (`rows`).
//! Guarantee: the rows depend on this person's segments and attributes, the public network and the list of loaded days,
//! and on nothing else. Proof: tally.md. Source: products §10.

mod anchors;
mod clock;
mod journeys;
mod migration;
mod places;
mod present;
mod rows;
mod spells;
#[cfg(test)]
mod tests;
mod timeline;
mod visits;
mod zones;

use std::ops::Range;
use std::sync::Arc;

use jiff::civil::Date;
use publication::View;
use reference::{Geography, Network};
use serde::{Deserialize, Serialize};

use super::person::Person;
use error::Result;
use planning::plan::PrivatePlan;
pub(super) use rows::PASSER;
pub(super) use timeline::Seen;
use timeline::{Sighting, Timeline};
use vault::homes::EarlierHome;
use vault::stay::{LocalDay, SegmentKind, StayRow};
use vault::{Snapshot, masts};
use zones::Zones;

/// The local hours that are not night, for stays by night.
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

/// One day's part of a visit, or a brief sighting that is no part of one.
#[derive(Clone, Copy)]
struct Piece {
    day: Day,
    start: u16,
    end: u16,
    mast: u32,
    sector: u16,
    kind: SegmentKind,
    /// Whether a trip from the stay before ends at its start.
    is_arrival: bool,
}

impl Piece {
    const fn steps(&self) -> u16 {
        self.end.saturating_sub(self.start)
    }

    fn is_stay(&self) -> bool {
        self.kind == SegmentKind::Stay
    }

    const fn is_pass(&self) -> bool {
        matches!(self.kind, SegmentKind::Move | SegmentKind::Undetermined)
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

/// Whether the tile of a mast reaches a sector.
fn serves(mast: u32, sector: u16, network: &Network) -> bool {
    network.mast(mast).is_some_and(|it| it.shares.iter().any(|it| it.sector == sector))
}

/// A person's stored rows of each loaded day.
pub trait Days<'day>: Iterator<Item = &'day [StayRow]> {}

impl<'day, T: Iterator<Item = &'day [StayRow]>> Days<'day> for T {}

/// Derives the rows of one person after another; its lists are only room, and are emptied for each.
pub struct Month {
    ground: Arc<Ground>,
    view: View,
    in_kilometres: bool,
    timeline: Timeline,
    /// Masts or districts, each with a number of steps.
    tally: Vec<(u32, u32)>,
    rows: Vec<u64>,
}

impl Month {
    /// Ready to derive rows of `view`.
    #[must_use]
    pub fn new(ground: Arc<Ground>, view: View) -> Self {
        let (timeline, tally, rows) = (Timeline::new(&ground), Vec::new(), Vec::new());
        Self { ground, view, in_kilometres: false, timeline, tally, rows }
    }

    /// The same, with the length of a trip in kilometres or in minutes.
    #[must_use]
    pub fn in_kilometres(self, in_kilometres: bool) -> Self {
        Self { in_kilometres, ..self }
    }

    /// The night home of a person.
    pub fn home<'day>(&mut self, person: Person, days: impl Days<'day>) -> migration::Home {
        let (anchors, _) = self.timeline.infer(person, (days, false), &self.ground);
        migration::home(&anchors, &self.ground)
    }

    /// The packed row of a person who moved, given the packed homes of `earlier` months.
    pub fn migration<'day>(
        &mut self,
        person: Person,
        days: impl Days<'day>,
        earlier: &[u64],
    ) -> &[u64] {
        let (now, earlier) =
            (self.home(person, days), earlier.iter().copied().map(EarlierHome::unpack));
        self.rows.clear();
        self.rows.extend(migration::row(now, earlier, &self.ground));
        &self.rows
    }

    /// The packed trips and the packed stays of a person, from all spells or from the thinned half.
    pub fn trips_and_stays<'day>(
        &mut self,
        person: Person,
        days: (impl Days<'day>, bool),
    ) -> ([&[u64]; 2], Seen) {
        let (anchors, seen) = self.timeline.infer(person, days, &self.ground);
        let life = rows::Life { pieces: &self.timeline.pieces, anchors, ground: &self.ground };
        self.rows.clear();
        self.rows.extend(life.trips().map(super::derived_row::DerivedRow::pack));
        let trips = self.rows.len();
        life.stays(&mut self.tally, &mut self.rows);
        (self.rows.split_at(trips).into(), seen)
    }

    /// The packed rows of a person, and how well the person was seen.
    pub fn rows<'day>(&mut self, person: Person, days: impl Days<'day>) -> (&[u64], Seen) {
        self.rows.clear();
        let (ground, tally, rows) = (&*self.ground, &mut self.tally, &mut self.rows);
        if self.view.is_of_journeys() {
            let segments = ground.days.iter().zip(days).flat_map(|(day, own)| {
                own.iter().filter(|it| !it.is_thinned).map(|it| (*day, it.segment))
            });
            if self.view == View::Inbound {
                journeys::inbound(segments, (ground, person.token), tally, rows);
            } else {
                journeys::outbound(segments, tally, rows);
            }
            return (rows, Seen::default());
        }
        let (anchors, seen) = self.timeline.infer(person, (days, false), ground);
        let life = rows::Life { pieces: &self.timeline.pieces, anchors, ground };
        match self.view {
            View::Present => {
                let days = life.pieces.chunk_by(|one, other| one.day.number == other.day.number);
                rows.extend(days.flat_map(present::snapshots));
            }
            View::StaySite if ground.zones.are_named() => life.in_zones(tally, rows),
            View::Stay | View::StaySite => life.stays(tally, rows),
            View::LocatedVisit => life.hours_of_stays(rows),
            View::Pair => life.pairs(tally, rows),
            View::Trip if self.in_kilometres => rows.extend(life.trips_in_kilometres()),
            View::Trip => life.trips().for_each(|it| ground.zones.append_trip(it, rows)),
            View::ZonePresence => life.in_zones(tally, rows),
            _ => rows.extend(life.routine().map(super::derived_row::DerivedRow::pack)),
        }
        (rows, seen)
    }
}
