//! A person's night home and place of work or study, from the stays of the loaded days.
//!
//! A place is a mast and the masts near it. The night home is at the mast with most time from 20:00 to 08:00, if that
//! place has half of all such time and 10 nights. The workplace is at the mast with most time from 09:00 to 18:00 on
//! working days, if that place has 6 days and is not near the home. While few days are loaded, half of them are enough.
//! Proof: ../tally.md. Source: products §10.

use std::cmp::Reverse;
use std::ops::Range;

use super::{Ground, Piece, WAKING, add_up};

const NIGHTS_MIN: usize = 10;
const WORKING_DAYS_MIN: usize = 6;
const WORKING_HOURS: Range<u8> = 9..18;

/// A place that a person returns to.
#[derive(Clone, Copy)]
pub struct Anchor {
    pub(super) mast: u32,
    /// The person's sector at its mast.
    pub sector: u16,
}

/// Where a person lives and works, as far as stays show it.
#[derive(Clone, Copy)]
pub struct Anchors {
    /// The night home.
    pub home: Option<Anchor>,
    /// The place of work or study.
    pub work: Option<Anchor>,
    /// The home sector of the customer record, which counts as the home while there is no night home.
    pub(super) address: u16,
}

impl Anchors {
    /// The anchors of a person with these pieces and this home sector; `tally` is room to work in.
    pub(super) fn of(
        pieces: &[Piece],
        address: u16,
        ground: &Ground,
        tally: &mut Vec<(u32, u32)>,
    ) -> Self {
        let stays = || pieces.iter().filter(|it| it.is_stay());
        let around = |anchor: Anchor| {
            stays().filter(move |it| ground.network.are_near(anchor.mast, it.mast))
        };
        let mut longest = |steps: fn(&Piece) -> u16| {
            add_up(tally, stays().map(|it| (it.mast, steps(it))).filter(|it| it.1 > 0));
            let mast = tally.iter().min_by_key(|it| (Reverse(it.1), it.0))?.0;
            stays().find(|it| it.mast == mast).map(|it| Anchor { mast, sector: it.sector })
        };
        let home = longest(by_night).filter(|it| {
            let nights = around(*it).fold(0, |all, it| all | nights(it));
            let own: u32 = around(*it).map(|it| u32::from(by_night(it))).sum();
            let all: u32 = stays().map(|it| u32::from(by_night(it))).sum();
            2 * own >= all && are_enough(nights, NIGHTS_MIN, ground.days.len())
        });
        let at_home = Self { home, work: None, address };
        let work = longest(at_work).filter(|it| {
            let days = around(*it)
                .filter(|it| at_work(it) > 0)
                .fold(0, |all, it| all | 1 << it.day.number);
            let loaded = ground.days.iter().filter(|it| !it.is_free).count();
            are_enough(days, WORKING_DAYS_MIN, loaded) && !at_home.is_near_home(*it, ground)
        });
        Self { work, ..at_home }
    }

    /// The sector of the night home, or else of the customer record.
    pub(super) fn home_sector(&self) -> u16 {
        self.home.map_or(self.address, |it| it.sector)
    }

    /// The position of the person in the code list of `home_agreement`.
    pub(super) fn agreement(&self, ground: &Ground) -> u8 {
        let sector = |number: u16| ground.geography.sectors.get(usize::from(number));
        match (self.home.and_then(|it| sector(it.sector)), sector(self.address)) {
            (None, _) => 0,
            (_, None) => 1,
            (Some(night), Some(address)) if night.code == address.code => 2,
            (Some(night), Some(address)) if night.district == address.district => 3,
            (Some(night), Some(address)) if night.lad == address.lad => 4,
            _ => 5,
        }
    }

    /// Whether a piece is at the home.
    pub(super) fn is_home(&self, piece: &Piece, ground: &Ground) -> bool {
        self.is_near_home(Anchor { mast: piece.mast, sector: piece.sector }, ground)
    }

    /// Whether a piece is at the workplace.
    pub(super) fn is_work(&self, piece: &Piece, ground: &Ground) -> bool {
        self.work.is_some_and(|it| ground.network.are_near(it.mast, piece.mast))
    }

    fn is_near_home(&self, place: Anchor, ground: &Ground) -> bool {
        self.home
            .map_or(place.sector == self.address, |it| ground.network.are_near(it.mast, place.mast))
    }
}

fn by_night(piece: &Piece) -> u16 {
    piece.steps() - piece.within(WAKING)
}

fn at_work(piece: &Piece) -> u16 {
    if piece.day.is_free { 0 } else { piece.within(WORKING_HOURS) }
}

/// The nights that a piece touches, as bits: a night has the number of the day on which it ends.
fn nights(piece: &Piece) -> u64 {
    let (morning, evening) = (piece.within(0..WAKING.start) > 0, piece.within(WAKING.end..24) > 0);
    (u64::from(morning) | u64::from(evening) << 1) << piece.day.number
}

/// Whether a set of days has `least`, or half of those that are loaded.
fn are_enough(days: u64, least: usize, loaded: usize) -> bool {
    usize::try_from(days.count_ones()).is_ok_and(|it| it >= least.min(loaded.div_ceil(2)))
}
