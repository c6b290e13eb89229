//! The rows of one cell in a coverage map, and what an empty share among them means.
//!
//! If no row has a share, all count alike. Beside fractions of the cell's people, empty shares have what is left of 1:
//! `0.6, 0.3, empty` ends with 0.1. Beside any other shares they are nothing, as in a raster.

use reference::Footprint;

/// The rows of one cell.
#[derive(Default)]
pub struct CellMap {
    /// The people of the rows with a share, and of the others as if theirs were 1.
    stated: Footprint,
    unstated: Footprint,
    /// The sum of the shares of the rows that were placed, if any has one.
    placed: Option<f64>,
    /// That of the rows that could not be placed.
    lost: f64,
    /// Whether its rows name zones, so that a share is a part of its people.
    pub is_by_zone: bool,
}

impl CellMap {
    /// Adds a row with the people whom a share of 1 would mean, if it has a place.
    pub fn add(&mut self, people: Option<Footprint>, share: Option<f64>) {
        let Some(people) = people else {
            self.lost += share.unwrap_or_default();
            return;
        };
        if let Some(share) = share {
            *self.placed.get_or_insert_default() += share;
        }
        let sum = if share.is_some() { &mut self.stated } else { &mut self.unstated };
        for (sector, own) in people {
            *sum.entry(sector).or_default() += own * share.unwrap_or(1.0);
        }
    }

    /// The cell's footprint; empty if most of its people are in unknown zones, since its fringe would get them all.
    pub fn footprint(mut self) -> Footprint {
        let Some(placed) = self.placed else { return self.unstated };
        if self.is_by_zone {
            if self.lost > placed {
                return Footprint::new();
            }
            let rest = Some(1.0 - placed - self.lost).filter(|it| *it > 1e-9).unwrap_or_default();
            let rows: f64 = self.unstated.values().sum();
            for (sector, own) in self.unstated {
                *self.stated.entry(sector).or_default() += rest * own / rows;
            }
        }
        self.stated.retain(|_, people| *people > 0.0);
        self.stated
    }
}
