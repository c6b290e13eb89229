//! A function of bins as a table, with one smallest form however it was written.

use std::collections::{BTreeMap, HashMap};

use publication::dimension::Dimension;
use publication::{JointFilter, Partition};

use crate::schema::bins::Filters;

/// A number for each combination of groups of bins; the first axis is the slowest.
#[derive(Clone, Debug)]
pub struct Grid {
    pub axes: Vec<Partition>,
    pub cells: Vec<u32>,
}

impl Grid {
    /// The same function with the fewest groups, and without the axes that it does not depend on.
    #[must_use]
    pub fn reduced(mut self) -> Self {
        if !self.cells.is_empty() {
            (0..self.axes.len()).for_each(|at| self.regroup(at, |_| true));
            self.axes.retain(|it| it.groups.len() > 1);
        }
        self
    }

    /// The cells that are not 0: the bins that any of them has, and their combinations unless these are all. `None` if
    /// there is no such cell.
    pub fn into_conditions(mut self) -> Option<(Filters, Option<JointFilter>)> {
        let has_any = |cells: &[u32]| cells.iter().any(|it| *it != 0);
        if !has_any(&self.cells) {
            return None;
        }
        (0..self.axes.len()).for_each(|at| self.regroup(at, has_any));
        let bins = |it: &Partition| (it.dimension, it.groups.concat().into_iter().collect());
        let filters = self.axes.iter().map(bins).collect();
        self.axes.retain(|it| it.groups.len() > 1);
        let before = std::iter::once(&0).chain(&self.cells);
        let changes = (0..).zip(before.zip(&self.cells)).filter(|(_, it)| it.0 != it.1);
        let edges = changes.map(|it| it.0).collect();
        Some((filters, (!self.axes.is_empty()).then_some(JointFilter { axes: self.axes, edges })))
    }

    /// Merges the groups of an axis that have the same cells, and drops those whose cells are not `wanted`.
    fn regroup(&mut self, at: usize, wanted: impl Fn(&[u32]) -> bool) {
        let stride: usize = self.axes[at + 1..].iter().map(|it| it.groups.len()).product();
        let old = std::mem::take(&mut self.axes[at].groups);
        let (block, groups) = (stride * old.len(), &mut self.axes[at].groups);
        let (mut seen, mut firsts) = (HashMap::new(), Vec::new());
        for (number, bins) in old.into_iter().enumerate() {
            let own = self.cells.chunks(block).flat_map(|it| &it[number * stride..][..stride]);
            let own: Vec<u32> = own.copied().collect();
            if wanted(&own) {
                let group = *seen.entry(own).or_insert_with(|| {
                    firsts.push(number * stride);
                    groups.push(Vec::new());
                    groups.len() - 1
                });
                groups[group].extend(bins);
            }
        }
        // The first bin orders the groups; the order of the others must not depend on how they came together.
        for group in groups {
            group[1..].sort();
        }
        if firsts.len() * stride == block {
            return;
        }
        let kept = self
            .cells
            .chunks(block)
            .flat_map(|cells| firsts.iter().flat_map(move |first| &cells[*first..][..stride]));
        self.cells = kept.copied().collect();
    }

    /// A function from one bin of each axis to its cell.
    pub fn finder(&self) -> impl Fn(&BTreeMap<Dimension, &str>) -> Option<u32> {
        let groups: Vec<BTreeMap<&str, usize>> =
            self.axes.iter().map(|it| it.members().collect()).collect();
        move |bins| {
            let at = self.axes.iter().zip(&groups).try_fold(0, |before, (axis, groups)| {
                Some(before * axis.groups.len() + groups.get(*bins.get(&axis.dimension)?)?)
            });
            self.cells.get(at?).copied()
        }
    }
}

/// The largest groups of `bins` that none of `partitions` tells apart.
pub fn common(dimension: Dimension, bins: Vec<String>, partitions: &[&Partition]) -> Partition {
    let members: Vec<BTreeMap<&str, usize>> =
        partitions.iter().map(|it| it.members().collect()).collect();
    let (mut seen, mut groups) = (HashMap::new(), Vec::<Vec<String>>::new());
    for bin in bins {
        let own: Vec<_> = members.iter().map(|it| it.get(bin.as_str()).copied()).collect();
        let at = *seen.entry(own).or_insert(groups.len());
        match groups.get_mut(at) {
            Some(group) => group.push(bin),
            None => groups.push(vec![bin]),
        }
    }
    Partition { dimension, groups }
}
