//! Text in a cell: its maximum length and the height of a line.

/// The most UTF-16 units that a cell holds.
const CELL_UNITS: usize = 32_767;

/// A line of text, in points.
pub(super) const LINE: f64 = 15.0;

/// `it`, cut to what a cell holds.
pub(crate) fn text(it: &str) -> String {
    if it.encode_utf16().count() <= CELL_UNITS {
        return it.to_owned();
    }
    let mut units = 1;
    let fits = |letter: &char| {
        units += letter.len_utf16();
        units <= CELL_UNITS
    };
    it.chars().take_while(fits).chain(['…']).collect()
}
