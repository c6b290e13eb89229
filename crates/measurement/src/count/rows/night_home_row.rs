//! A person's home as a derived row, where the stays say more of it than the customer record does. Proof: ../bounding/tally.md.
//!
//! Somebody who was seen and has an address has no row. So the list is short, and a later count that takes it from the
//! shelf reads no stays.

use publication::customers::Standing;

use super::layout::{AMOUNT, PLACES, take};
use super::person::Person;

const STANDINGS: [Standing; 3] = [Standing::AtAddress, Standing::Dormant, Standing::AtNightHome];

/// The position of a sector takes the bits of both places.
const SECTOR: std::ops::Range<u32> = PLACES[0].start..PLACES[1].end;
const _: () = assert!(SECTOR.end - SECTOR.start == u32::BITS);

/// The row that turns the `stored` person into the `housed` one; none if they are the same.
pub fn of(stored: Person, housed: Person) -> Option<u64> {
    let standing = (0_u64..).zip(STANDINGS).find(|(_, standing)| *standing == housed.standing)?.0;
    (housed != stored).then(|| u64::from(housed.sector) << SECTOR.start | standing << AMOUNT.start)
}

/// The person of whom [`of`] made these rows.
#[inline]
pub fn housed(stored: Person, rows: &[u64]) -> Person {
    let Some(&row) = rows.first() else { return stored };
    Person {
        sector: u32::try_from(take(row, &SECTOR)).unwrap_or(vault::sectors::NONE),
        standing: STANDINGS.get(take(row, &AMOUNT)).copied().unwrap_or(stored.standing),
        ..stored
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_row_gives_back_any_sector_and_standing() {
        let stored = Person { sector: 7, ..Person::FIRST };
        for sector in [0, 7, 65_535, 65_536, 3_000_000, vault::sectors::NONE] {
            for standing in STANDINGS {
                let person = Person { sector, standing, ..stored };
                let row = of(stored, person);
                assert_eq!(housed(stored, row.as_slice()), person);
                assert_eq!(row.is_some(), person != stored);
            }
        }
    }
}
