//! Lists of sectors in numbers of 16 bits, for geographies with more sectors than that.
//!
//! A list ascends. The number 65,535 is no sector: it adds 65,535 to all that follow. So a list of a smaller geography
//! is just its numbers, in memory, in the vault and in hashes.

/// The number that turns the page.
const TURN: u16 = u16::MAX;

/// The list of ascending positions, each with a value; a turn has the default value.
pub fn write<T: Default>(all: impl IntoIterator<Item = (usize, T)>) -> Vec<(u16, T)> {
    let (mut list, mut page) = (Vec::new(), 0);
    for (position, value) in all {
        while page < position / usize::from(TURN) {
            list.push((TURN, T::default()));
            page += 1;
        }
        list.push((u16::try_from(position % usize::from(TURN)).unwrap_or(TURN), value));
    }
    list
}

/// The positions of a list, each with its value.
pub fn read<T>(list: impl IntoIterator<Item = (u16, T)>) -> impl Iterator<Item = (usize, T)> {
    let mut first = 0;
    list.into_iter().filter_map(move |(number, value)| {
        first += if number == TURN { usize::from(TURN) } else { 0 };
        (number != TURN).then_some((first + usize::from(number), value))
    })
}

#[cfg(test)]
mod tests {
    #[test]
    fn positions_come_back_and_small_ones_are_themselves() {
        let all = [0, 65_534, 65_535, 65_536, 400_000].map(|it| (it, 1_u8));
        let list = super::write(all);
        assert_eq!(list[..4], [(0, 1), (65_534, 1), (65_535, 0), (0, 1)]);
        assert_eq!(super::read(list).collect::<Vec<_>>(), all);
    }
}
