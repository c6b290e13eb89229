//! How well masts tell the people in a shape from those around it.
//!
//! A phone is taken to be at its nearest mast, and is counted in a zone with the share that the zone's sectors have of
//! that mast. Everything here follows from the topology, never from anybody's rows.

use std::collections::{BTreeMap, BTreeSet};

use rstar::RTree;
use rstar::primitives::GeomWithData;

use super::atlas::DEGREE_KM;
use super::network::{Mast, Network};
use super::point::Point;
use super::shape::Fit;
use super::tiles::area_km2;

/// What a zone counts of the people in its shape.
#[derive(Clone, Debug)]
pub struct Resolution {
    /// How many masts serve the shape.
    pub masts: usize,
    /// The share that is counted of a crowd that fills the shape, with nobody around it.
    pub of_crowd: f64,
    /// The count over the people in the shape, where people are spread evenly in and around it.
    pub of_even: f64,
    /// The share of that count that each mast gives.
    parts: BTreeMap<usize, f64>,
    index: RTree<GeomWithData<[f64; 3], usize>>,
}

impl Resolution {
    /// Of a zone of these ascending sectors, drawn as `fit`; `None` without masts.
    #[must_use]
    pub fn of(fit: &Fit<usize>, sectors: &[usize], network: &Network) -> Option<Self> {
        let masts = network.masts();
        let share = |mast: &Mast| {
            let own = mast.sectors().filter(|it| sectors.binary_search(&it.0).is_ok());
            let all: f64 = mast.shares.iter().map(|it| f64::from(it.weight)).sum();
            own.map(|it| f64::from(it.1)).sum::<f64>() / all.max(1.0)
        };
        let shares: Vec<f64> = masts.iter().map(share).collect();
        let points = masts.iter().map(|it| Point::new(it.lat, it.lon).metres());
        let index =
            RTree::bulk_load(points.enumerate().map(|it| GeomWithData::new(it.1, it.0)).collect());
        let (mut serving, mut caught, mut area) = (BTreeSet::new(), 0.0, 0.0);
        for sample in &fit.samples {
            let mast = index.nearest_neighbor(sample.point.metres())?.data;
            serving.insert(mast);
            caught += sample.area * shares[mast];
            area += sample.area;
        }
        let own = masts.iter().zip(shares).enumerate().filter(|it| it.1.1 > 0.0);
        let mut parts: BTreeMap<usize, f64> =
            own.map(|(at, (mast, share))| (at, share * area_km2(mast, network))).collect();
        // `sum` gives -0 for no masts.
        let counted = parts.values().fold(0.0, |sum, part| sum + part);
        for part in parts.values_mut() {
            *part /= counted;
        }
        let (of_crowd, of_even) = (caught / area, counted / area / DEGREE_KM.powi(2));
        (area > 0.0).then_some(Self { masts: serving.len(), of_crowd, of_even, parts, index })
    }

    /// The share of the zone's count that comes from the masts which serve some places.
    #[must_use]
    pub fn share_from(&self, places: impl IntoIterator<Item = Point>) -> f64 {
        let nearest = |it: Point| Some(self.index.nearest_neighbor(it.metres())?.data);
        let masts: BTreeSet<usize> = places.into_iter().filter_map(nearest).collect();
        masts.iter().filter_map(|it| self.parts.get(it)).sum()
    }
}
