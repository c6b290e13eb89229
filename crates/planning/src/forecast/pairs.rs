//! Forecasts the people of each pair of places: a gravity model, fitted to what the table published before.
//!
//! A pair grows with the residents of one end and the visitors of the other, and falls with their distance. If three partners
//! get 100, 200 and 300 in this way, and their pool was published with 900, their forecasts are 150, 300 and 450.
//! A wrong forecast costs detail or hides a cell. It is never published.

use std::collections::BTreeMap;

use publication::dimension::Dimension;
use publication::pools::Pools;
use publication::{ALL, Publication, View};
use support::float;

use super::cell::visitors_each;
use super::habits::{WORKING, nearness};
use super::published::hidden_at_most;

/// The forecasts of one table.
pub struct Pairs<'own> {
    view: View,
    plain: &'own Pools,
    /// By the position of a place.
    residents: Vec<f64>,
    visitors: Vec<f64>,
    /// The places that have anybody.
    inhabited: Vec<usize>,
    /// The share of a pair's people who are in its busiest cell.
    in_busiest: f64,
    earlier: Option<EarlierTable<'own>>,
}

/// What the same table published in an earlier month.
pub struct EarlierTable<'own> {
    pools: &'own Pools,
    /// The people in the busiest cell of each published slot, by its labels.
    people: BTreeMap<Vec<&'own str>, f64>,
    hidden_at_most: f64,
}

impl<'own> Pairs<'own> {
    /// For a table with the places of `plain`, and so many cells for each pair.
    pub fn new(
        view: View,
        plain: &'own Pools,
        of_residents: Option<&Publication>,
        of_visitors: Option<&Publication>,
        earlier: Option<EarlierTable<'own>>,
        cells: f64,
    ) -> Self {
        let mut residents = people_by_place(of_residents, Dimension::District, plain);
        let mut visitors = people_by_place(of_visitors, Dimension::PresentIn, plain);
        if of_residents.is_none() {
            // All places count alike then, and only the table's own figures give them a size.
            residents.fill(1.0);
        }
        let lacks_residents =
            of_visitors.is_some_and(|it| it.manifest.properties().counts_non_residents());
        for (stayed, residents) in visitors.iter_mut().zip(&residents) {
            if *stayed <= 0.0 {
                *stayed = visitors_each() * residents;
            } else if !lacks_residents {
                *stayed = (*stayed - residents).max(*stayed / 10.0);
            }
        }
        let inhabited = (0..visitors.len()).filter(|at| visitors[*at] > 0.0).collect();
        Self {
            view,
            plain,
            residents,
            visitors,
            inhabited,
            in_busiest: 1.0 / cells.sqrt(),
            earlier,
        }
    }

    /// The other places that have anybody, each with the people of its pair with `near`.
    pub fn partners_of(&self, near: usize) -> Vec<(usize, f64)> {
        let (places, residents, visitors) =
            (self.plain.places(), self.residents[near], self.visitors[near]);
        // People come from the partner's homes, or go there from their own.
        let (coming, going) = match self.view {
            View::Routine => (0.0, WORKING * residents),
            View::Trip => (visitors, visitors_each() * residents),
            _ => (visitors, 0.0),
        };
        if coming + going <= 0.0 {
            return Vec::new();
        }
        let others = self.inhabited.iter().copied().filter(|far| *far != near);
        let mut partners: Vec<_> =
            others.map(|far| (far, nearness(places[near].bearing_of(&places[far]).km))).collect();
        let [homes, goals] = [&self.residents, &self.visitors].map(|sizes| {
            partners
                .iter()
                .map(|(far, nearness)| sizes[*far] * nearness)
                .sum::<f64>()
                .max(f64::EPSILON)
        });
        for (far, people) in &mut partners {
            *people *= self.in_busiest
                * (coming * self.residents[*far] / homes + going * self.visitors[*far] / goals);
        }
        if let Some(earlier) = &self.earlier {
            earlier.fit(near, &mut partners);
        }
        partners
    }
}

impl<'own> EarlierTable<'own> {
    pub fn read(release: &'own Publication, table: &'own str, pools: &'own Pools) -> Option<Self> {
        let mut people = BTreeMap::new();
        for (labels, row) in release.sheet.level(table, &[pools.near, pools.far]) {
            let most = people.entry(labels).or_default();
            *most = row.people.map_or(0.0, |figure| float(figure.value)).max(*most);
        }
        let record = release.manifest.marginals.iter().find(|record| record.name == table)?;
        Some(Self { pools, people, hidden_at_most: hidden_at_most(record) })
    }

    /// Scales the partners of each slot so that they add up to what it had.
    fn fit(&self, near: usize, partners: &mut [(usize, f64)]) {
        let mut by_slot = BTreeMap::<Option<usize>, Vec<&mut f64>>::new();
        for (far, people) in partners {
            by_slot.entry(self.pools.slot(near, *far)).or_default().push(people);
        }
        for (slot, members) in by_slot {
            let Some([place, partner]) = slot.and_then(|slot| self.pools.labels(slot)) else {
                continue;
            };
            let forecast = members.iter().map(|people| **people).sum::<f64>().max(f64::EPSILON);
            let published = self.people.get(&vec![place.as_str(), partner.as_str()]).copied();
            let factor = published.unwrap_or(forecast.min(self.hidden_at_most)) / forecast;
            for people in members {
                *people *= factor;
            }
        }
    }
}

/// The published people of each place, in a table by that level alone; 0 where there are none.
fn people_by_place(release: Option<&Publication>, level: Dimension, places: &Pools) -> Vec<f64> {
    let (positions, mut people) = (places.positions(), vec![0.0; places.places().len()]);
    let Some(sheet) = release.map(|it| &it.sheet) else { return people };
    for row in &sheet.rows {
        let mut named =
            sheet.keys.iter().zip(&row.labels).filter(|(_, label)| label.as_str() != ALL);
        if let (Some(figure), Some((key, code)), None) = (row.people, named.next(), named.next())
            && let Some(at) = positions.get(code.as_str()).filter(|_| *key == level)
        {
            people[*at] = float(figure.value);
        }
    }
    people
}
