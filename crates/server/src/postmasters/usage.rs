//! What the scans of one stream have cost, and whether a copy of it would have been cheaper.
//!
//! Nobody knows whether a slice will be read again. So it is copied once its scans have cost as much as the copy will,
//! and a user never waits much over twice as long as with the better choice (the rule for renting or buying skis).
//!
//! A slice of 100,000 rows costs 408,000 to copy. A sum over it costs 104,000, so the fifth sum reads a copy.
//! `LIMIT 10` costs only the start of 4,000, so a first look, or twenty, copy nothing.

/// Costs are in rows of a scan. Starting a stream takes three processes.
const COST_OF_A_START: u64 = 4_000;

/// A copy is written, indexed and analysed.
const COST_OF_A_COPIED_ROW: u64 = 4;
const COST_OF_AN_EMPTY_COPY: u64 = 2 * COST_OF_A_START;

/// How a stream was read.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Usage {
    starts: u64,
    whole_scans: u64,
    rows: Option<u64>,
}

impl Usage {
    pub const fn note_start(&mut self) {
        self.starts += 1;
    }

    pub const fn note_whole_scan(&mut self, rows: u64) {
        self.whole_scans += 1;
        self.rows = Some(rows);
    }

    pub const fn reset(&mut self) {
        (self.starts, self.whole_scans) = (0, 0);
    }

    /// The rows of its last whole scan, which are only those that its user may read.
    pub const fn rows(self) -> Option<u64> {
        self.rows
    }

    /// Whether its scans have cost as much as a copy of so many rows.
    pub const fn repays_a_copy(self, rows: u64) -> bool {
        let spent = self.starts * COST_OF_A_START + self.whole_scans * rows;
        spent >= COST_OF_AN_EMPTY_COPY + COST_OF_A_COPIED_ROW * rows
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_stream_is_copied_once_its_scans_have_cost_as_much() {
        let scans_before_a_copy = |rows: u64, is_whole: bool| {
            let mut usage = Usage::default();
            (1..1_000).find(|_| {
                usage.note_start();
                if is_whole {
                    usage.note_whole_scan(rows);
                }
                usage.repays_a_copy(rows)
            })
        };
        assert_eq!(scans_before_a_copy(0, true), Some(2));
        assert_eq!(scans_before_a_copy(1_000, true), Some(3));
        assert_eq!(scans_before_a_copy(100_000, true), Some(4));
        assert_eq!(scans_before_a_copy(2_000_000, true), Some(4));
        assert_eq!(scans_before_a_copy(100_000, false), Some(102));
    }
}
