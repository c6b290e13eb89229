//! One person's totals in each kept cell.
//! Proof: tally.md.

use publication::Measure;

use super::row_map::{OTHER_DAY, RowMap, amount};

/// The sums of a person's rows in one cell, before any cap.
#[derive(Clone, Copy, Default)]
pub struct Amounts {
    rows: u64,
    /// The sum of the one measure that the rows carry.
    carried: u64,
    /// The rows that weighting adds.
    unseen: u32,
    /// A bit for each day with a row, where rows are read in detail.
    days: u32,
}

impl Amounts {
    /// Replaces `out` by the amounts of the `kept` cells (ascending), one each.
    ///
    /// Guarantee: each is at least one unit, since a cell is kept for a row in it.
    pub fn of(map: &RowMap, rows: impl Iterator<Item = u64>, kept: &[u64], out: &mut Vec<Self>) {
        out.clear();
        out.resize(kept.len(), Self::default());
        for row in rows {
            let at = map.cell(row).and_then(|it| kept.binary_search(&it).ok());
            if let Some(own) = at.and_then(|it| out.get_mut(it)) {
                own.add(map, row);
            }
        }
    }

    /// Adds a row: at least one unit of each measure.
    fn add(&mut self, map: &RowMap, row: u64) {
        self.rows += 1;
        self.days |= map.day(row);
        self.carried += amount(row, Measure::Minutes);
    }

    /// Adds rows that were not seen, and their lengths.
    pub fn add_unseen(&mut self, [rows, carried]: [u64; 2]) {
        self.unseen = rows.try_into().unwrap_or(u32::MAX);
        self.carried += carried;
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
            Measure::Rows => self.rows + u64::from(self.unseen),
            _ => self.carried,
        }
    }
}

/// 64: the most row cells that a family can have and still use the fast path for few cells.
pub const FEW: u64 = 64;

/// A person's rows in a family with few cells: the cells and their totals, found in one pass.
pub struct Few {
    amounts: Box<[Amounts]>,
    /// The cells that have rows, as a bit set.
    set: u64,
}

impl Few {
    /// No rows.
    #[must_use]
    pub fn new() -> Self {
        let amounts = (0..FEW).map(|_| Amounts::default()).collect();
        Self { amounts, set: 0 }
    }

    /// Appends to `kept` the cells of `rows`, each once and ascending, and adds up their amounts if `measured`.
    pub fn gather(
        &mut self,
        map: &RowMap,
        rows: impl Iterator<Item = u64>,
        measured: bool,
        kept: &mut Vec<u64>,
    ) {
        let mut set = 0;
        for row in rows {
            let Some(cell) = map.cell(row).filter(|it| *it < FEW) else { continue };
            set |= 1 << cell;
            if measured && let Some(own) = self.at(cell) {
                own.add(map, row);
            }
        }
        self.set = set;
        kept.extend(cells(set));
    }

    /// Replaces `out` by the gathered amounts of the `kept` cells, and resets the state.
    pub fn take(&mut self, kept: &[u64], out: &mut Vec<Amounts>) {
        out.clear();
        out.extend(kept.iter().map(|&it| self.at(it).copied().unwrap_or_default()));
        for cell in cells(std::mem::take(&mut self.set)) {
            self.at(cell).into_iter().for_each(|it| *it = Amounts::default());
        }
    }

    fn at(&mut self, cell: u64) -> Option<&mut Amounts> {
        usize::try_from(cell).ok().and_then(|it| self.amounts.get_mut(it))
    }
}

/// The bits that are set, ascending.
fn cells(set: u64) -> impl Iterator<Item = u64> {
    let rest = |it: &u64| Some(it & (it - 1)).filter(|it| *it != 0);
    let left = std::iter::successors(Some(set).filter(|it| *it != 0), rest);
    left.map(|it| it.trailing_zeros().into())
}
