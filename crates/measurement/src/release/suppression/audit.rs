//! The audit of noise: how well any sum or difference of cells can be estimated from all published cells and declared sums.
//!
//! With the variances V of the cells and the sums C·n = 0, the best linear unbiased estimate of gᵀn has the variance
//! gᵀVg − bᵀ(CVCᵀ)⁻¹b, where b = CVg. A hidden cell counts as published with much noise, which can only lower that.
//! Reads no count, true or noisy. Proof: audit.md. Source: privacy model §6.

use std::cell::Cell;
use std::collections::BTreeMap;

use clarabel::algebra::CscMatrix;
use clarabel::qdldl::QDLDLFactorisation;
use error::Result;
use privacy::Floor;
use privacy::residual::CellId;

use crate::release::structure::declared::{Sums, no_sums};

/// 10⁶: the variance with which a reader is supposed to know each hidden cell.
const HIDDEN: f64 = 1e6;

/// The variance by which each sum may miss: sums that follow from others would make the system singular.
const SLACK: f64 = 0.05;

/// A hundredth of each variance is given up for that slack, and for rounding.
const SURE: f64 = 0.99;

/// A cell and its coefficient.
pub(in crate::release) type Term = (CellId, f64);

/// The noise of one pattern of published cells.
pub(in crate::release) struct Audit<'all> {
    sums: &'all Sums,
    /// The cells of the sums, and then their remainders.
    unknowns: Vec<Unknown>,
    /// The position there of the remainder of each sum that has hidden parts.
    remainders: Vec<Option<usize>>,
    /// L and 1/D of CVCᵀ = LDLᵀ.
    lower: CscMatrix<f64>,
    pivots: Vec<f64>,
    /// The square of the floor: what has this variance may be left alone.
    pub(in crate::release) enough: f64,
    /// The least variance of a difference that was.
    pub(in crate::release) least: Cell<f64>,
}

struct Unknown {
    variance: f64,
    /// Its equations, and its sign in each.
    rows: Vec<(usize, f64)>,
}

impl<'all> Audit<'all> {
    /// `cells` are the variances of the cells of `sums` that are published, and `others` those of measured remainders, by sum.
    pub(in crate::release) fn new(
        sums: &'all Sums,
        (cells, others): (&[Option<f64>], &BTreeMap<usize, f64>),
        floor: Floor,
    ) -> Result<Self> {
        let unknown = |it: Option<f64>, rows| Unknown { variance: it.unwrap_or(HIDDEN), rows };
        let mut unknowns: Vec<Unknown> = cells.iter().map(|it| unknown(*it, Vec::new())).collect();
        let (mut remainders, mut rows) = (Vec::new(), 0);
        for (at, sum) in sums.all.iter().enumerate() {
            // The total is its published parts and the remainder, and that is its hidden parts.
            unknowns[sums.at(sum.relation.parent)].rows.push((rows, -1.0));
            let mut has_hidden = false;
            for part in sum.relation.children.iter().map(|it| sums.at(*it)) {
                unknowns[part].rows.push((rows + usize::from(cells[part].is_none()), 1.0));
                has_hidden |= cells[part].is_none();
            }
            remainders.push(has_hidden.then_some(unknowns.len()));
            if has_hidden {
                unknowns
                    .push(unknown(others.get(&at).copied(), vec![(rows, 1.0), (rows + 1, -1.0)]));
            }
            rows += 1 + usize::from(has_hidden);
        }
        // One row more, since an empty matrix has no factors.
        let mut upper: BTreeMap<_, _> = (0..=rows).map(|it| ((it, it), SLACK)).collect();
        for it in &unknowns {
            for (one, other) in it.pairs().filter(|it| it.0.0 <= it.1.0) {
                *upper.entry((other.0, one.0)).or_default() += one.1 * other.1 * it.variance;
            }
        }
        let starts = (0..=rows + 1).scan(0, |start, column| {
            let own = upper.range((column, 0)..(column + 1, 0)).count();
            Some(std::mem::replace(start, *start + own))
        });
        let (positions, values) = upper.iter().map(|it| (it.0.1, *it.1)).unzip();
        let matrix = CscMatrix::new(rows + 1, rows + 1, starts.collect(), positions, values);
        let factors = QDLDLFactorisation::new(&matrix, None).map_err(no_sums)?;
        let mut moved = vec![0; rows + 1];
        factors.perm.iter().enumerate().for_each(|(to, from)| moved[*from] = to);
        unknowns.iter_mut().flat_map(|it| &mut it.rows).for_each(|it| it.0 = moved[it.0]);
        let (enough, least) = (f64::from(floor.people()).powi(2), Cell::new(f64::INFINITY));
        Ok(Self {
            sums,
            unknowns,
            remainders,
            lower: factors.L,
            pivots: factors.Dinv,
            enough,
            least,
        })
    }

    /// Whether a combination of cells has enough noise to be left alone.
    pub(in crate::release) fn leaves_alone(&self, terms: &[Term]) -> bool {
        let variance = self.variance(terms, self.enough);
        if variance >= self.enough {
            self.least.set(self.least.get().min(variance));
        }
        variance >= self.enough
    }

    /// The least variance of an estimate of a combination of cells; any number below `from` if it is below that.
    pub(in crate::release) fn variance(&self, terms: &[Term], from: f64) -> f64 {
        let (mut cells, mut right) = (BTreeMap::new(), BTreeMap::<usize, f64>::new());
        for (cell, times) in terms {
            *cells.entry(cell).or_insert(0.0) += times;
        }
        let mut variance = 0.0;
        for (cell, times) in cells {
            // A cell that is not listed is hidden, and in no sum with a shown one.
            let own = self.sums.cells.binary_search(cell).ok().map(|at| &self.unknowns[at]);
            let spread = times * own.map_or(HIDDEN, |it| it.variance);
            variance += times * spread;
            for (row, sign) in own.into_iter().flat_map(|it| &it.rows) {
                *right.entry(*row).or_default() += sign * spread;
            }
        }
        while let Some((row, value)) = right.pop_first().filter(|_| SURE * variance >= from) {
            variance -= value * value * self.pivots[row];
            for at in self.column(row) {
                *right.entry(self.lower.rowval[at]).or_default() -= self.lower.nzval[at] * value;
            }
        }
        SURE * variance
    }

    /// The same for each cell of the sums, and for the remainder of each sum that has one.
    ///
    /// The inverse is needed only where L has entries (Takahashi, Fagan & Chin 1973).
    pub(in crate::release) fn variances(&self) -> (Vec<f64>, Vec<Option<f64>>) {
        let (rows, factors) = (&self.lower.rowval, &self.lower.nzval);
        let (mut diagonal, mut below) = (self.pivots.clone(), vec![0.0; factors.len()]);
        let mut places = vec![None; diagonal.len()];
        for column in (0..diagonal.len()).rev() {
            self.column(column).for_each(|at| places[rows[at]] = Some(at));
            for one in self.column(column) {
                below[one] -= diagonal[rows[one]] * factors[one];
                for known in self.column(rows[one]) {
                    let Some(other) = places[rows[known]] else { continue };
                    below[one] -= below[known] * factors[other];
                    below[other] -= below[known] * factors[one];
                }
            }
            for at in self.column(column) {
                diagonal[column] -= factors[at] * below[at];
                places[rows[at]] = None;
            }
        }
        let inverse = |one: usize, other: usize| {
            let column = self.column(one.min(other));
            let at = rows[column.clone()].binary_search(&one.max(other));
            at.map_or(diagonal[one], |at| below[column.start + at])
        };
        let of = |it: &Unknown| {
            let told = it.pairs().map(|(one, other)| one.1 * other.1 * inverse(one.0, other.0));
            SURE * it.variance * (1.0 - it.variance * told.sum::<f64>())
        };
        let remainders = self.remainders.iter().map(|at| at.map(|at| of(&self.unknowns[at])));
        (self.unknowns[..self.sums.cells.len()].iter().map(of).collect(), remainders.collect())
    }

    fn column(&self, at: usize) -> std::ops::Range<usize> {
        self.lower.colptr[at]..self.lower.colptr[at + 1]
    }
}

impl Unknown {
    fn pairs(&self) -> impl Iterator<Item = ((usize, f64), (usize, f64))> {
        self.rows.iter().flat_map(|one| self.rows.iter().map(move |other| (*one, *other)))
    }
}
