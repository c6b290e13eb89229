//! An even sample of the cells of a table, the same each time, so that a forecast takes little time at any size.

/// A prime above the cells of any table: steps of this length meet no cell twice.
const STRIDE: u128 = 2_654_435_761;

/// All combinations of a position on each axis, or `most` of them; each with its number, the first axis slowest.
pub fn combinations(lengths: &[usize], most: usize) -> impl Iterator<Item = (usize, Vec<usize>)> {
    let all = lengths.iter().copied().fold(1, usize::saturating_mul);
    let numbers = (0_u128..).take(all.min(most));
    numbers.filter_map(move |at| {
        let number = usize::try_from(at * STRIDE % u128::try_from(all).ok()?).ok()?;
        let (mut rest, mut positions) = (number, vec![0; lengths.len()]);
        for (position, length) in positions.iter_mut().zip(lengths).rev() {
            (*position, rest) = (rest % length, rest / length);
        }
        Some((number, positions))
    })
}
