//! Tables that have the same cells as another, because two levels of a geography have the same places.
//!
//! In census geography the areas are the authorities. `lad_age` then repeats the figures of `area_age`, and is not drawn.

use publication::dimension::Codes;

use super::{Family, Marginal};

/// The table whose figures another one repeats.
#[derive(Debug)]
#[non_exhaustive]
pub struct Original {
    /// Its position in the family.
    pub table: usize,
    /// For each of its places, the position of that place in the table that repeats it.
    pub places: Vec<u32>,
}

impl Family {
    /// The first table with the cells of this one, which stands outside the lattice.
    #[doc(hidden)]
    #[must_use]
    pub fn original_of(&self, table: &Marginal, codes: &Codes) -> Option<Original> {
        let (level, attributes) = table.by.split_first()?;
        if !(self.rows.is_empty() && level.is_home() && self.is_non_nested(table)) {
            return None;
        }
        let earlier = self.marginals.iter().take_while(|other| other.name != table.name);
        earlier.enumerate().find_map(|(at, other)| {
            let (own, _) = other
                .by
                .split_first()
                .filter(|(own, rest)| own.is_home() && *rest == attributes)?;
            Some(Original { table: at, places: codes.same_places(*own, *level)? })
        })
    }
}
