//! How many people a hidden cell of an earlier release probably had, from the margins of its published cells.
//!
//! A cell is taken to be the product of one effect for each of its labels, fitted to the published cells by iterative
//! proportional fitting. Uses published numbers alone. Source: privacy model §14; Bishop, Fienberg & Holland 1975,
//! section 5.2 (quasi-independence).

use std::collections::BTreeMap;

/// Ten rounds: a weight changes with the cube root of the estimate, so that more precision is of no use.
const ROUNDS: usize = 10;

/// The fitted margins of one table.
pub(super) struct Margins<'table> {
    /// The effect of each label that has a published cell, by dimension, and the least of these.
    effects: Vec<(BTreeMap<&'table str, f64>, f64)>,
    /// The smallest published number: a hidden cell probably had fewer people.
    smallest: f64,
}

impl<'table> Margins<'table> {
    /// Fits the published `cells` of a table: people by labels, one label per dimension.
    pub(super) fn of(cells: &BTreeMap<Vec<&'table str>, u32>) -> Self {
        let dimensions = cells.keys().next().map_or(0, Vec::len);
        let smallest = cells.values().min().copied().map_or(0.0, f64::from);
        let mut own = Self { effects: vec![(BTreeMap::new(), 1.0); dimensions], smallest };
        for at in (0..dimensions).cycle().take(ROUNDS * dimensions) {
            own.effects[at] = (BTreeMap::new(), 1.0);
            let mut sums = BTreeMap::<&str, (f64, f64)>::new();
            for (labels, people) in cells {
                let (published, fitted) = sums.entry(labels[at]).or_default();
                *published += f64::from(*people);
                *fitted += own.product(labels);
            }
            let effects: BTreeMap<_, _> =
                sums.iter().map(|(it, sum)| (*it, sum.0 / sum.1)).collect();
            let least = effects.values().copied().fold(f64::INFINITY, f64::min);
            own.effects[at] = (effects, least);
        }
        own
    }

    /// The estimated people of a hidden cell.
    pub(super) fn people(&self, labels: &[&str]) -> u32 {
        whole(self.product(labels).min(self.smallest))
    }

    /// A label without a published cell has the least effect of its dimension.
    fn product(&self, labels: &[&str]) -> f64 {
        let each = self.effects.iter().zip(labels);
        each.map(|((effects, least), label)| *effects.get(label).unwrap_or(least)).product()
    }
}

/// An expected number of people as the nearest whole one.
#[expect(
    clippy::as_conversions,
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "saturates, as it should"
)]
pub(super) const fn whole(people: f64) -> u32 {
    people.round() as u32
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_hidden_cell_is_its_row_times_its_column_and_no_larger_than_a_published_one() {
        let cells = [("a", "x", 8_000), ("a", "y", 2_000), ("a", "z", 900), ("b", "x", 1_600)];
        let cells = cells.map(|(row, column, people)| (vec![row, column], people)).into();
        let margins = Margins::of(&cells);
        let near = |labels, people: u32| margins.people(labels).abs_diff(people) <= people / 50;
        assert!(near(&["b", "y"], 400) && near(&["b", "z"], 180));
        assert!(near(&["c", "y"], 400) && near(&["c", "x"], 900));
        assert_eq!(Margins::of(&BTreeMap::new()).people(&["a", "x"]), 0);
    }
}
