//! One person's distinct cells, and their totals in each.
//! Proof: tally.md.

use publication::Measure;

use super::row_map::{OTHER_DAY, RowMap, amount};

/// The sums of a person's rows in one cell, before any cap.
#[derive(Clone, Copy, Default)]
pub struct Amounts {
    rows: u64,
    /// The sum of the one measure that the rows carry.
    carried: u64,
    /// The rows that weighting adds, and their lengths; in its own units until they are rounded.
    pub unseen: [u64; 2],
    /// A bit for each day with a row, where rows are read in detail.
    days: u32,
}

impl Amounts {
    /// Adds a row: at least one unit of each measure.
    #[inline]
    pub fn add(&mut self, map: &RowMap, row: u64) {
        self.rows += 1;
        self.days |= map.day(row);
        self.carried += amount(row, Measure::Minutes);
    }

    /// The amount of one measure.
    #[must_use]
    pub fn of_measure(&self, measure: Measure) -> u64 {
        match measure {
            Measure::AverageDay if self.days != 0 => {
                (self.days & !(1 << OTHER_DAY)).count_ones().max(1).into()
            }
            // A person has one row a day, place and hour.
            Measure::AverageDay | Measure::Observed => self.rows,
            Measure::Rows => self.rows + self.unseen[0],
            _ => self.carried + self.unseen[1],
        }
    }
}

/// A hash table of one person's cells; it is only room, and is emptied for each.
#[derive(Default)]
pub struct Gathered {
    /// One more than the position of a cell, or zero; at least half of them are zero.
    slots: Vec<usize>,
    cells: Vec<(u64, Amounts)>,
}

impl Gathered {
    /// Appends to `kept` the cells of `rows`, each once, and lets `add` add each row to the amounts of its cell.
    #[inline]
    pub fn gather(
        &mut self,
        (map, rows): (&RowMap, impl ExactSizeIterator<Item = u64>),
        kept: &mut Vec<u64>,
        add: impl Fn(&mut Amounts, u64),
    ) {
        self.cells.clear();
        self.slots.clear();
        self.slots.resize((2 * rows.len()).next_power_of_two().max(16), 0);
        for row in rows {
            let Some(cell) = map.cell(row) else { continue };
            let slot = self.slot(cell);
            if self.slots[slot] == 0 {
                self.cells.push((cell, Amounts::default()));
                self.slots[slot] = self.cells.len();
            }
            add(&mut self.cells[self.slots[slot] - 1].1, row);
        }
        kept.extend(self.cells.iter().map(|it| it.0));
    }

    /// The amounts of a cell; zero unless it was gathered.
    #[inline]
    pub fn of(&self, cell: u64) -> Amounts {
        let at = self.slots[self.slot(cell)].checked_sub(1);
        at.map_or_else(Amounts::default, |it| self.cells[it].1)
    }

    /// The slot that has a cell, or the free one that will.
    #[inline]
    fn slot(&self, cell: u64) -> usize {
        let (hash, mask) = (cell.wrapping_mul(0x9E37_79B9_7F4A_7C15), self.slots.len() - 1);
        let mut slot = usize::try_from(hash >> (64 - mask.count_ones())).unwrap_or_default();
        while self.slots[slot].checked_sub(1).is_some_and(|it| self.cells[it].0 != cell) {
            slot = (slot + 1) & mask;
        }
        slot
    }
}
