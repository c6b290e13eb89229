//! Adds the kept cells of some people to the counters of one table: the people, their sums and their bins.
//! Proof: tally.md.

use error::Result;
use planning::plan::{Family, Marginal, PrivatePlan, Sum};
use privacy::{AmountClass, RelativeWeight};
use publication::Measure;
use publication::dimension::Dimension;
use serde::{Deserialize, Serialize};

use super::counters::Counts;
use super::distinct_cells::{DistinctCells, Entry, bin};
use crate::count::reading::blocks::shared;
use crate::count::rows::terms::Term;

/// How one table follows from the kept cells of its family.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MarginalSpec {
    /// Whether it is by the family's rows; else a person is in a single cell for all rows.
    pub rows: bool,
    /// Its dimensions of people, by their positions among the plan's attributes, each with its stride.
    attributes: Vec<(usize, u64)>,
    /// Cells of these dimensions alone.
    pub width: u64,
    /// What each combination of the family's bands adds to a cell, or `None` for no cell; empty without bands.
    of_bands: Vec<Option<u64>>,
    cells: u64,
    /// α² of each cell where people are clipped by it; none where all cells are full.
    clip: Option<Vec<u32>>,
    /// Whether people are clipped by the same weights in its sums.
    weighs_sums: bool,
    /// Whether people are counted by their class.
    by_class: bool,
    /// What is summed, by its position among the family's measures, and one person's cap in a cell of each kind of day.
    /// There are no caps if people are clipped by amounts; the last number then limits a person's total.
    sums: Vec<(usize, Vec<u64>, u64)>,
    /// The stride between cells of two kinds of day.
    kind_stride: u64,
    /// The measure whose quantiles are requested, and the greatest amount of each bin.
    quantiles: Option<(usize, Vec<u64>)>,
    /// For quantiles of rows instead: the greatest length of each bin, and the limit on a person's rows.
    lengths: Option<(Vec<u64>, u64)>,
}

/// The people whose cells are added to one table.
#[derive(Clone, Copy)]
pub struct Owners<'own> {
    /// The cell of each among the table's dimensions of people.
    pub places: &'own [u64],
    /// The class of each.
    pub classes: &'own [u64],
}

impl MarginalSpec {
    /// That of a table; what it is by and what it sums are added to `attributes` and `measures` if they are new.
    pub fn of(
        (plan, family, marginal): (&PrivatePlan, &Family, &Marginal),
        attributes: &mut Vec<Dimension>,
        measures: &mut Vec<Measure>,
    ) -> Result<Self> {
        // The kept cells of a pooled table are its own cells already.
        let by: &[Dimension] = if plan.pools_of(marginal).is_some() { &[] } else { &marginal.by };
        let (terms, width) = Term::by(plan, by)?;
        let terms = terms.iter().filter(|it| it.dimension().partitions_people());
        let attributes =
            terms.map(|it| (shared(attributes, it.dimension()), it.stride())).collect();
        let bands = family.bands();
        let of_bands = |it: u64| match marginal.band() {
            Some(Dimension::Segment) => plan.position(&bands, Dimension::Segment, it),
            _ if plan.is_of_passers(&bands, it) => None,
            Some(band) => plan.position(&bands, band, it),
            None => Some(0),
        };
        let combinations = if bands.is_empty() { 0 } else { plan.cells_of(&bands) };
        let of_bands = (0..combinations).map(of_bands).collect();
        Term::by(plan, &PrivatePlan::dimensions(family, marginal))?;
        let cells = plan.cells(family, marginal);
        let square = |it: &RelativeWeight| u32::try_from(it.square()).unwrap_or(u32::MAX);
        // A person in any row cell is in exactly one cell of people, which takes no more of the norm.
        let on_rows = marginal.weights.as_ref().filter(|_| family.is_on_rows(marginal));
        let clip = on_rows.map(|it| it.cells.iter().map(square).collect());
        let by_class = marginal.weights.is_some();
        let (kind_stride, kinds) = plan.kinds_of_day(family, marginal);
        let kinds = usize::try_from(kinds).unwrap_or(1);
        let caps = |it: &Sum| match it.cap {
            Some(_) => (0..kinds).map(|kind| it.cap_on(kind)).collect(),
            None => Vec::new(),
        };
        let sum = |it: &Sum| (shared(measures, it.measure), caps(it), it.most.unwrap_or(u64::MAX));
        let sums = marginal.sums.iter().map(sum).collect();
        let quantiles = marginal.quantiles.as_ref().filter(|it| !it.are_of_rows());
        let lengths = marginal.quantiles.as_ref().filter(|it| it.are_of_rows()).map(|it| {
            // Rows get their weights only in a family that has a measure.
            shared(measures, Measure::Rows);
            (it.edges.to_vec(), plan.rows_in_bins(it).most.unwrap_or(u64::MAX))
        });
        Ok(Self {
            rows: marginal.rows,
            attributes,
            width,
            of_bands,
            cells,
            clip,
            weighs_sums: family.weights_of_sums(marginal).is_some(),
            by_class,
            sums,
            kind_stride,
            lengths,
            quantiles: quantiles.map(|it| (shared(measures, it.measure), it.edges.to_vec())),
        })
    }

    /// The greatest length of each bin, if it has quantiles of rows.
    pub fn edges_of_lengths(&self) -> Option<&[u64]> {
        self.lengths.as_ref().map(|(edges, _)| &edges[..])
    }

    /// Its counters at zero; `None` for more cells than memory can address.
    pub fn zero(&self, classes: usize) -> Option<Counts> {
        let classes = if self.by_class { classes } else { 1 };
        let cells = usize::try_from(self.cells).ok()?.checked_mul(classes)?;
        let bins = self.quantiles.as_ref().map_or(0, |it| it.1.len());
        let by_amount = usize::try_from(self.cells).ok()?.checked_add(1)?;
        let by_amount = by_amount.checked_mul(AmountClass::COUNT)?;
        let sums = self.sums.iter().map(|it| if it.1.is_empty() { by_amount } else { cells });
        let sums = sums.chain(self.edges_of_lengths().into_iter().flatten().map(|_| by_amount));
        Some(Counts::zero(cells, &sums.collect::<Vec<_>>(), bins))
    }

    /// The cell of the first group of people in a kept cell; `None` if the marginal does not count it.
    #[inline]
    pub fn first_cell(&self, kept: u64) -> Option<u64> {
        let Some(bands) = u64::try_from(self.of_bands.len()).ok().filter(|it| *it > 0) else {
            return Some(kept * self.width);
        };
        let own = (*self.of_bands.get(usize::try_from(kept % bands).ok()?)?)?;
        Some(kept / bands * self.width + own)
    }

    /// Replaces `places` by the cell of each of so many people, who have these positions in the list of each attribute.
    pub fn place(&self, (positions, people): (&[Vec<u64>], usize), places: &mut Vec<u64>) {
        places.clear();
        places.resize(people, 0);
        for &(attribute, stride) in &self.attributes {
            places.iter_mut().zip(&positions[attribute]).for_each(|it| *it.0 += it.1 * stride);
        }
    }

    /// Replaces `norms` by Σα² of each person's kept cells; by none if the table clips nobody.
    pub fn norms(&self, kept: &DistinctCells, places: &[u64], norms: &mut Vec<u64>) {
        norms.clear();
        let Some(squares) = &self.clip else { return };
        if squares.is_empty() {
            let cells = kept.spans().map(|it| u64::try_from(it.len()).unwrap_or(u64::MAX));
            return norms.extend(cells.map(|it| it.saturating_mul(RelativeWeight::FULL.square())));
        }
        norms.resize(places.len(), 0);
        for entry in &kept.entries {
            let cell = self.first_cell(entry.cell()).map(|it| it + places[entry.owner()]);
            let square = cell.and_then(|it| squares.get(usize::try_from(it).ok()?));
            norms[entry.owner()] += square.map_or(0, |it| u64::from(*it));
        }
    }

    /// Counts each person in each of their cells, with their sums and bins; two kept cells lie `width` cells apart.
    pub fn add(
        &self,
        counts: &mut Counts,
        (kept, width): (&DistinctCells, u64),
        owners: Owners<'_>,
        room: &mut Vec<usize>,
    ) {
        let of_class = if self.by_class { self.cells } else { 0 };
        let own = |it: &Entry| it.cell() * width + owners.places[it.owner()];
        let cells =
            || kept.entries.iter().map(|it| owners.classes[it.owner()] * of_class + own(it));
        counts.count(cells(), room);
        for (which, (measure, caps, most)) in self.sums.iter().enumerate() {
            let amounts = &kept.amounts[*measure];
            if caps.is_empty() {
                self.add_clipped(counts, (which, *most), (kept, amounts), own, room);
                continue;
            }
            let capped =
                cells().zip(amounts).map(|(cell, amount)| self.cap(caps, cell).min(*amount));
            counts.add_amounts(which, cells(), capped, room);
        }
        self.add_rows_by_length(counts, kept, own);
        if let Some((measure, edges)) = &self.quantiles {
            let own = &kept.amounts[*measure];
            cells().zip(own).for_each(|it| counts.add_bin(bin(edges, *it.1), it.0));
        }
    }

    /// Adds each person's rows to one further sum for each bin of lengths. A person has one class for all of them, and is
    /// counted in that class of the first.
    fn add_rows_by_length(
        &self,
        counts: &mut Counts,
        kept: &DistinctCells,
        cell: impl Fn(&Entry) -> u64,
    ) {
        let Some((edges, most)) = &self.lengths else { return };
        let bins = &kept.amounts[kept.amounts.len() - edges.len()..];
        for own in kept.spans().filter(|it| !it.is_empty()) {
            let amounts = bins.iter().flat_map(|rows| rows[own.clone()].iter().copied());
            let (class, most) = AmountClass::of(amounts, AmountClass::holding(*most));
            let of_class = u64::try_from(class.index()).unwrap_or_default() * (self.cells + 1);
            counts.add_amount(self.sums.len(), of_class + self.cells, 1);
            for (which, rows) in (self.sums.len()..).zip(bins) {
                for at in own.clone().filter(|at| rows[*at] > 0) {
                    counts.add_amount(
                        which,
                        of_class + cell(&kept.entries[at]),
                        most.min(rows[at]),
                    );
                }
            }
        }
    }

    /// The cap in a cell: that of its kind of day.
    #[inline]
    fn cap(&self, caps: &[u64], cell: u64) -> u64 {
        if let [only] = caps {
            return *only;
        }
        caps[usize::try_from(cell / self.kind_stride).unwrap_or_default() % caps.len()]
    }

    /// Adds each person's amounts to the sums of the class that their total puts them in, and counts the person in that
    /// class.
    fn add_clipped(
        &self,
        counts: &mut Counts,
        (which, most): (usize, u64),
        (kept, amounts): (&DistinctCells, &[u64]),
        cell: impl Fn(&Entry) -> u64,
        room: &mut Vec<usize>,
    ) {
        let squares = self.clip.as_ref().filter(|it| self.weighs_sums && !it.is_empty());
        let square = |entry: &Entry| {
            let own = squares.and_then(|it| it.get(usize::try_from(cell(entry)).ok()?));
            own.map_or(RelativeWeight::FULL.square(), |it| u64::from(*it))
        };
        let last = AmountClass::holding(most);
        let limit = |own: std::ops::Range<usize>| {
            if own.is_empty() {
                return (0, 0);
            }
            let own = amounts[own.clone()].iter().zip(&kept.entries[own]);
            let (class, most) = AmountClass::weighted(own.map(|it| (*it.0, square(it.1))), last);
            let first = u64::try_from(class.index()).unwrap_or_default() * (self.cells + 1);
            counts.add_amount(which, first + self.cells, 1);
            (first, most)
        };
        let (firsts, limits): (Vec<u64>, Vec<u64>) = kept.spans().map(limit).unzip();
        let cells = kept.entries.iter().map(|entry| firsts[entry.owner()] + cell(entry));
        let cut = kept
            .entries
            .iter()
            .zip(amounts)
            .map(|(entry, amount)| limits[entry.owner()].min(*amount));
        counts.add_amounts(which, cells, cut, room);
    }
}
