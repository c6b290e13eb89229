//! The cell of a typical person in a month that is yet to come, from the operator's size and the lengths of the public lists.

use publication::View;
use publication::dimension::{Dimension, Field, Role};

use super::cell::{Cell, Leg};
use super::habits::{HOURS_AWAY, PLACES_WITH_JOBS, Share};

/// A dimension that spreads rows over so many equal values. A second place has only those near the first.
pub struct Split {
    pub dimension: Dimension,
    pub values: f64,
}

/// A place's own residents count there if the table `has_residents`.
pub fn people(view: View, has_residents: bool, customers: f64, splits: &[Split]) -> f64 {
    let mut cell = Cell::of_everybody(view, customers);
    let is_place = |split: &&Split| split.dimension.level().is_some() || split.dimension.is_zone();
    let places: Vec<&Split> = splits.iter().filter(is_place).collect();
    if let Some(first) = places.first() {
        let of_place = customers / first.values;
        let of_pair = places.get(1).map(|second| 1.0 / second.values);
        if of_pair.is_some() || matches!(first.dimension.role(), Some(Role::Home | Role::NightHome))
        {
            cell = Cell::of_everybody(view, of_place);
        } else {
            (cell.living_there, cell.going_there) = (of_place, of_place);
            cell.legs = [
                Leg { residents: of_place, of_outings: 1.0 },
                Leg { residents: customers, of_outings: 1.0 / first.values },
            ];
        }
        if let Some(of_outings) = of_pair {
            (cell.living_there, cell.going_there) = (of_place * of_outings, of_place * of_outings);
            cell.legs = [Leg { residents: of_place, of_outings }; 2];
        }
        if !has_residents {
            cell.living_there = 0.0;
        }
        let has_work = places.iter().any(|place| place.dimension.role() == Some(Role::Workplace));
        cell.going_to_work = has_work.then_some(cell.going_there / PLACES_WITH_JOBS);
    }
    for Split { dimension, values } in splits.iter().filter(|split| !is_place(split)) {
        let share = Share::all(1.0 / values);
        match dimension {
            _ if matches!(dimension.field(), Field::Day | Field::Weekend) => cell.days /= values,
            // Footfall has a visitor in each hour of a stay.
            Dimension::Hour if !has_residents => {
                cell.rows = cell.rows.times(Share::all(HOURS_AWAY / values));
            }
            _ if dimension.is_of_sites() => cell.visits_a_day /= values,
            _ if dimension.partitions_people() || dimension.divides_districts() => {
                cell.of_people /= values;
            }
            _ => cell.rows = cell.rows.times(share),
        }
    }
    cell.people()
}
