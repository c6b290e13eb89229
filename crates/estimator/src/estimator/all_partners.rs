//! Whether a sum over one end of a table of pairs has every place. Hidden pairs have no row, so the places are counted.
//!
//! Example: a release covers seven districts. The trips from one have five rows of their own, and a pool of two: that is all.

use std::collections::BTreeSet;
use std::sync::Arc;

use error::Result;
use publication::dimension::Dimension;
use publication::pools::Pools;
use reference::Level;

use super::{Estimator, Layout};
use crate::model::is_place;
use crate::{Estimate, Request};

pub(super) struct AllPartners {
    /// The positions among a cell's labels of the end that is added up, and of the other one.
    added: usize,
    named: usize,
    /// The places that the parts of one whole sum stand for.
    places: usize,
    /// Those of the table, if they are of the end that is added up.
    pools: Option<Arc<Pools>>,
}

impl AllPartners {
    /// None unless the request adds up exactly one end.
    pub fn of(
        estimator: &Estimator<'_>,
        request: &Request,
        layout: &Layout<'_>,
    ) -> Result<Option<Self>> {
        let (keys, to_add) = (layout.keys(), layout.keys_to_add(request));
        let end = |is_added: bool| {
            keys.iter().position(|key| is_place(*key) && to_add.contains(key) == is_added)
        };
        let Some((added, named)) = end(true).zip(end(false)) else { return Ok(None) };
        let Some(level @ (Level::District | Level::Lad)) = keys[added].level() else {
            return Ok(None);
        };
        let (geography, coverage) = (estimator.published.geography(), &layout.release.coverage);
        let covered = geography.sectors.iter().filter(|sector| {
            coverage.is_empty()
                || geography
                    .areas
                    .get(usize::from(sector.area))
                    .is_some_and(|area| coverage.contains(&area.code))
        });
        let covered: BTreeSet<u16> = covered
            .map(|sector| if level == Level::Lad { sector.lad } else { sector.district })
            .collect();
        let mut places = covered.len();
        for key in to_add.iter().filter(|key| !is_place(**key)) {
            places *= if *key == Dimension::DayType { 2 } else { layout.labels(*key)?.len() };
        }
        let summed = request.filters.iter().filter(|filter| !request.by.contains(&filter.key));
        places *= summed.map(|filter| filter.labels.len()).product::<usize>();
        let pools = estimator.published.pools(layout.release)?.tables.remove(layout.table.name());
        Ok(Some(Self {
            added,
            named,
            places,
            pools: pools.filter(|pools| pools.far == keys[added]),
        }))
    }

    /// For the parts of each sum, whether they are all.
    pub fn are_whole<'sums>(&self, sums: impl Iterator<Item = &'sums [Estimate]>) -> Vec<bool> {
        let positions = self.pools.as_deref().map_or_default(Pools::positions);
        let places_in = |parts: &[Estimate]| -> usize {
            let position = positions.get(parts[0].labels[self.named].as_str());
            let members: Vec<_> = self
                .pools
                .iter()
                .zip(position)
                .flat_map(|(pools, position)| pools.members(*position))
                .collect();
            let size = |part: &Estimate| {
                let label = &part.labels[self.added];
                let pool = members.iter().find(|(pool, _)| pool == label);
                pool.map_or(usize::from(!publication::pools::is_pool(label)), |(_, places)| {
                    places.len()
                })
            };
            parts.iter().map(size).sum()
        };
        let is_whole = |parts: &[Estimate]| {
            let of_each_place = parts
                .chunk_by(|first, second| first.labels[self.named] == second.labels[self.named]);
            of_each_place.map(places_in).sum::<usize>() == self.places
        };
        sums.map(is_whole).collect()
    }
}
