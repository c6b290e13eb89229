//! Internal migration: whether a person's home of the last six months is another place than that of the six before.
//!
//! (1) A month's home is the home sector of the customer record, if the night home is there; otherwise it is the three largest
//! sectors of its mast's tile. (2) Two homes are one place if their Dice overlap is a half or more. (3) The home of a
//! half-year is the latest of those that are one place with most of its months, of which three need a home. (4) A person
//! whose two homes are two places, in two local authorities, has one row.
//! In a wide geography, districts take the place of sectors.
//! Guarantee: a person who is missing in any of the twelve months has no row. So adding a person to one month adds one row at
//! most, and changes no other. Proof: ../../bounding/tally.md. Source: products §11; Eurostat multimno, internal migration.

use std::cmp::Reverse;

use publication::dimension::Role;

use reference::Mast;

use super::Ground;
use super::anchors::Residence;
use crate::count::rows::derived_row::{DerivedRow, NO_SECTOR};
use vault::homes::{EarlierHome, MONTHS, TILE_SECTORS};

/// Three months of a half-year need a night home.
const MONTHS_WITH_HOME_MIN: usize = 3;

/// The sectors of a month's home, the person's own first; [`NO_SECTOR`] fills the rest.
pub type Home = [u16; TILE_SECTORS];

const NO_HOME: Home = [NO_SECTOR; TILE_SECTORS];

/// The home of a month.
pub(super) fn home(residence: &Residence, ground: &Ground) -> Home {
    let mut home = NO_HOME;
    let Some(sector) = residence.firm_sector() else { return home };
    home[0] = sector.short;
    if sector != residence.address {
        let antenna = ground.antenna(residence.home.antenna);
        let mast = antenna.and_then(|antenna| ground.network.mast(antenna.mast));
        let mut shares: Vec<_> = mast.into_iter().flat_map(Mast::sectors).collect();
        shares.sort_by_key(|it| (Reverse(it.1), it.0));
        for short in shares.into_iter().map(|it| ground.spot(it.0).short) {
            if !home.contains(&short)
                && let Some(free) = home.iter_mut().find(|it| **it == NO_SECTOR)
            {
                *free = short;
            }
        }
    }
    home
}

/// The packed row of a person with this month's home and those of earlier months, if the person moved.
pub(super) fn row(
    now: Home,
    earlier: impl Iterator<Item = EarlierHome>,
    ground: &Ground,
) -> Option<u64> {
    let mut months = [None; MONTHS];
    months[0] = Some(now);
    for EarlierHome { months_ago, rank, sector } in earlier {
        *months
            .get_mut(usize::from(months_ago))?
            .get_or_insert(NO_HOME)
            .get_mut(usize::from(rank))? = sector;
    }
    let months: Vec<Home> = months.into_iter().collect::<Option<_>>()?;
    let (after, before) = months.split_at(MONTHS / 2);
    let (before, after) = (usual(before)?, usual(after)?);
    let lad = |home: Home| ground.geography.of_short(home[0]).map(|it| it.lad);
    let has_moved = !are_one_place(&before, &after) && lad(before) != lad(after);
    has_moved.then(|| {
        DerivedRow::default().at(Role::Origin, before[0]).at(Role::Destination, after[0]).pack()
    })
}

/// The home of some months, the latest first.
fn usual(months: &[Home]) -> Option<Home> {
    // A home whose first sector is withheld for a sensitive place is none.
    let known = || months.iter().filter(|it| it[0] != NO_SECTOR);
    let best =
        known().min_by_key(|own| Reverse(known().filter(|it| are_one_place(*own, *it)).count()));
    best.copied().filter(|_| known().count() >= MONTHS_WITH_HOME_MIN)
}

/// Whether 2·|A ∩ B| / (|A| + |B|) is a half or more.
fn are_one_place(one: &[u16], other: &[u16]) -> bool {
    let size = |all: &[u16]| all.iter().filter(|it| **it != NO_SECTOR).count();
    let both = one.iter().filter(|it| **it != NO_SECTOR && other.contains(it)).count();
    4 * both >= size(one) + size(other)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The two cases of multimno's internal migration.
    #[test]
    fn an_overlap_of_8_in_15_stays_and_one_of_4_in_9_moves() {
        assert!(are_one_place(&[1, 2, 3, 4, 5, 6, 7], &[4, 5, 6, 7, 8, 9, 10, 11]));
        assert!(!are_one_place(&[1, 2, 3, 4], &[3, 4, 5, 6, 7]));
    }

    #[test]
    fn every_move_changes_the_home_of_exactly_one_half_year() {
        let [old, new] = [1, 2].map(|it| [it, NO_SECTOR, NO_SECTOR]);
        for months_since in 1..=12 {
            let months: Vec<Home> =
                (0..24).map(|ago| if ago < months_since + 6 { new } else { old }).collect();
            let halves: Vec<_> = months.chunks(6).map(usual).collect();
            assert_eq!(halves.windows(2).filter(|it| it[0] != it[1]).count(), 1, "{months_since}");
        }
        assert_eq!(usual(&[new, NO_HOME, old, NO_HOME, NO_HOME, NO_HOME]), None);
    }
}
