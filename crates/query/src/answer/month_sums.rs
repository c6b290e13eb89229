//! Adds up the rows that one group has in several months, after each month was guarded by itself.
//!
//! A week with 9,000 visits in November and 40,000 in December has 49,000. If November's are hidden, the week's are NULL
//! and never 40,000. The ends of intervals are added too, since clipping errs alike in each month. Proof: ../analyse/parts.md.

use std::collections::{BTreeSet, HashMap, HashSet};

use datafusion::common::ScalarValue;

use super::{NULL, with_interval};
use crate::analyse::question::Output;

/// What the rows of single months do not show.
#[derive(Default)]
pub struct MonthSums {
    /// The columns of the aggregate; none unless it adds up months.
    pub outputs: Vec<Output>,
    /// The groups and columns of which a month's part is hidden.
    pub incomplete: HashSet<(Vec<ScalarValue>, usize)>,
    /// The columns of people and medians, which a group has only if it lies in one month.
    pub of_one_month: BTreeSet<usize>,
    /// The number of rows behind each average, by its row and column.
    pub weights: HashMap<(usize, usize), f64>,
}

impl MonthSums {
    /// The keys of a row.
    pub fn group(&self, columns: &[Vec<ScalarValue>], row: usize) -> Vec<ScalarValue> {
        let keys = self.outputs.iter().zip(columns).filter(|(output, _)| !output.is_number());
        keys.map(|(_, column)| column[row].clone()).collect()
    }

    /// Puts the numbers of each group into its first row, and adds its other rows to `dropped`.
    pub fn add_up(&self, columns: &mut [Vec<ScalarValue>], dropped: &mut BTreeSet<usize>) {
        if self.outputs.is_empty() {
            return;
        }
        let (mut positions, mut groups) = (HashMap::new(), Vec::<Vec<usize>>::new());
        for row in (0..columns[0].len()).filter(|it| !dropped.contains(it)) {
            let at = *positions.entry(self.group(columns, row)).or_insert(groups.len());
            groups.resize(groups.len().max(at + 1), Vec::new());
            groups[at].push(row);
        }
        for rows in groups {
            for number in (0..self.outputs.len()).filter(|at| self.outputs[*at].is_number()) {
                let is_whole = !self.incomplete.contains(&(self.group(columns, rows[0]), number));
                // A month in which a FILTER has no day adds nothing.
                let parts: Vec<usize> = rows
                    .iter()
                    .copied()
                    .filter(|row| is_whole && !columns[number][*row].is_null())
                    .collect();
                for column in with_interval(&self.outputs, number) {
                    columns[column][rows[0]] =
                        self.together(&columns[column], &parts, number).unwrap_or(NULL);
                }
            }
            dropped.extend(&rows[1..]);
        }
    }

    /// The sum of some rows of a column, or their weighted mean if it belongs to an average.
    fn together(
        &self,
        column: &[ScalarValue],
        rows: &[usize],
        number: usize,
    ) -> Option<ScalarValue> {
        let (first, rest) = rows.split_first()?;
        if !rest.is_empty() && self.of_one_month.contains(&number) {
            return None;
        }
        if rest.is_empty() || !self.weights.contains_key(&(*first, number)) {
            return rest
                .iter()
                .try_fold(column[*first].clone(), |sum, row| sum.add_checked(&column[*row]).ok());
        }
        let (mut sum, mut all) = (0.0, 0.0);
        for row in rows {
            let ScalarValue::Float64(Some(average)) = column[*row] else { return None };
            let weight = self.weights.get(&(*row, number))?;
            sum += weight * average;
            all += weight;
        }
        Some((sum / all).into())
    }
}
