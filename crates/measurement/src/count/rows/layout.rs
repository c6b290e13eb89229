//! Where a packed row has the value of each dimension; it follows from the model. Proof: ../bounding/tally.md.
//!
//! A row has an amount, a time and two places at fixed bits. Each band takes the first bits that no other dimension of
//! any of its views has, so the dimensions of one view never share a bit unless they read the same field.

use std::ops::Range;

use publication::View;
use publication::dimension::{ALL, Dimension, Field, Role};
use publication::model::{Holds, Values};

/// What a row adds to the one measure that it carries: minutes, kilometres, nights, calls, texts or megabytes.
pub const AMOUNT: Range<u32> = 0..11;
pub const HOUR: Range<u32> = 11..16;
pub const DAY: Range<u32> = 16..21;
pub const WEEKEND: Range<u32> = 21..22;
/// The site or the first place, and the second place.
pub const PLACES: [Range<u32>; 2] = [22..38, 38..54];

/// The bits that one table of cells is indexed by, in the order in which bands fill them.
pub const PARTS: [Range<u32>; 4] =
    [54..64, HOUR.start..WEEKEND.end, place(Role::Destination), place(Role::Origin)];

/// Where a stay and a routine have the unseen ones that they stand for, and where a trip is marked as a copy.
pub const UNSEEN_OF_STAY: Range<u32> = 46..54;
pub const UNSEEN_OF_ROUTINE: Range<u32> = AMOUNT;
pub const COPY_OF_TRIP: Range<u32> = 63..64;
const _: () = {
    assert!(
        beside(Dimension::Dwell, BITS) & mask(&UNSEEN_OF_STAY) << UNSEEN_OF_STAY.start == 0,
        "a band has the bits of a stay's weight"
    );
    assert!(
        beside(Dimension::Purpose, BITS) >> COPY_OF_TRIP.start == 0,
        "a band has the bit of a trip's copy"
    );
};

/// The bits of a place.
#[inline]
pub const fn place(role: Role) -> Range<u32> {
    let at = if matches!(role, Role::AlsoIn | Role::Destination | Role::Workplace) { 1 } else { 0 };
    PLACES[at].start..PLACES[at].end
}

/// The bits of a dimension; none for one that rows do not have.
#[inline]
pub const fn bits(dimension: Dimension) -> Range<u32> {
    let (start, end) = BITS[dimension.number()];
    start..end
}

/// The value in some bits of a packed row.
#[inline]
pub fn take(row: u64, bits: &Range<u32>) -> usize {
    usize::try_from(row >> bits.start & mask(bits)).unwrap_or(usize::MAX)
}

/// The value of a dimension in a packed row, as its field stores it.
#[inline]
pub fn part(row: u64, dimension: Dimension) -> usize {
    take(row, &bits(dimension))
}

/// Writes the position and the cell of each packed row that has one, without a branch; returns how many have.
#[inline]
pub fn find(rows: &[u64], room: &mut [(usize, u64)], cell: impl Fn(u64) -> Option<u64>) -> usize {
    let mut found = 0;
    for (at, row) in rows.iter().enumerate() {
        let cell = cell(*row);
        room[found] = (at, cell.unwrap_or_default());
        found += usize::from(cell.is_some());
    }
    found
}

/// The largest value that fits in some bits.
#[inline]
pub const fn mask(bits: &Range<u32>) -> u64 {
    (1 << (bits.end - bits.start)) - 1
}

/// The first bit and the end of each dimension, by its number.
const BITS: &[(u32, u32); ALL.len()] = &{
    let (mut all, mut at) = ([(0, 0); ALL.len()], 0);
    // Three rounds: the fixed fields, the bands, and the dimensions that read the band of another.
    while at < 3 * ALL.len() {
        let own = ALL[at % ALL.len()];
        let stored = all[own.stored().number()];
        let found = match (at / ALL.len(), own.facts().field) {
            (0, Field::Hour) => HOUR,
            (0, Field::Day) => DAY,
            (0, Field::Weekend) => WEEKEND,
            (0, Field::Site) => place(Role::Present),
            (0, Field::Place(role)) if !own.is_home() => place(role),
            (1, Field::Band) => free(width(own), beside(own, &all)),
            _ => stored.0..stored.1,
        };
        all[own.number()] = (found.start, found.end);
        at += 1;
    }
    all
};

/// How many bits the values of a band need.
const fn width(band: Dimension) -> u32 {
    let values = match band.facts().values {
        Values::Bands(bands) => bands.edges().len(),
        Values::Words(words) => words.len(),
        Values::Numbers(_, end) => end,
        _ => 0,
    };
    assert!(values > 0, "a band has bands, words or numbers");
    values.next_power_of_two().ilog2()
}

/// The bits that are given so far in the views that read a band.
const fn beside(band: Dimension, given: &[(u32, u32); ALL.len()]) -> u64 {
    let (mut taken, mut at) = (0, 0);
    while at < View::ALL.len() {
        let (view, mut own, mut has_band, mut of) = (View::ALL[at], 0, false, 0);
        while of < ALL.len() {
            if view.has(Holds::Bin(ALL[of])) {
                let (start, end) = given[ALL[of].stored().number()];
                own |= mask(&(start..end)) << start;
                has_band |= ALL[of].stored().number() == band.number();
            }
            of += 1;
        }
        taken |= if has_band { own } else { 0 };
        at += 1;
    }
    taken
}

/// The first `width` bits within one part that are not `taken`.
const fn free(width: u32, taken: u64) -> Range<u32> {
    let (mut part, mut start) = (0, PARTS[0].start);
    while start + width > PARTS[part].end || taken >> start & mask(&(0..width)) != 0 {
        start += 1;
        if start + width > PARTS[part].end {
            part += 1;
            assert!(part < PARTS.len(), "the rows of a view have no room for another band");
            start = PARTS[part].start;
        }
    }
    start..start + width
}

#[cfg(test)]
mod tests {
    use publication::dimension::Codes;
    use reference::{Geography, SiteList};

    use super::*;

    #[test]
    fn the_fields_of_a_view_share_no_bit_and_hold_their_lists() {
        let codes = Codes::new(Geography::built_in(), SiteList::built_in(), &[]);
        for view in View::ALL.into_iter().filter(|it| it.is_of_stays()) {
            let of_stays = || view.dimensions().filter(|it| !it.is_of_sites());
            for one in of_stays() {
                let own = bits(one);
                assert!(PARTS.iter().any(|it| it.start <= own.start && own.end <= it.end), "{one}");
                assert!(codes.list(one).positions().len() <= 1 << own.len(), "{one}");
                for other in of_stays() {
                    let is_same = one.field() == other.field()
                        && (one.field() != Field::Band || one.stored() == other.stored());
                    assert_eq!(
                        own.clone().any(|it| bits(other).contains(&it)),
                        is_same,
                        "{one}, {other}"
                    );
                }
            }
        }
    }
}
