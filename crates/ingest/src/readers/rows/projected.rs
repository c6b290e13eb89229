//! Converts the coordinates of a chunk to degrees, so that no class of input knows of other systems.

use std::sync::Arc;

use arrow::array::{ArrayRef, AsArray, Float64Array, StringArray};
use arrow::datatypes::Float64Type;

use crate::mapping::Mapping;

/// Converts the canonical columns of a mapping, and returns the rows whose coordinates no place has.
pub(super) fn to_degrees(mapping: &Mapping, columns: &mut [ArrayRef]) -> Vec<usize> {
    let (crs, mut nowhere) = (&mapping.crs, Vec::new());
    if crs.is_degrees() {
        return nowhere;
    }
    let at = |name| mapping.class.columns().iter().position(|it| it.name == name);
    if let (Some(east), Some(north)) = (at("longitude"), at("latitude")) {
        let [xs, ys] = [east, north].map(|it| columns[it].as_primitive::<Float64Type>());
        let places = xs.iter().zip(ys).enumerate().map(|(row, (x, y))| {
            // Zeros stand for an unknown place in any system, and each class reports them.
            let own = x.zip(y)?;
            let place = if own == (0.0, 0.0) { Some(own) } else { crs.degrees(own) };
            nowhere.extend(place.is_none().then_some(row));
            place
        });
        let places: Vec<_> = places.collect();
        columns[east] =
            Arc::new(places.iter().map(|it| it.map(|it| it.0)).collect::<Float64Array>());
        columns[north] =
            Arc::new(places.iter().map(|it| it.map(|it| it.1)).collect::<Float64Array>());
    }
    if let Some(at) = at("geometry") {
        let texts = columns[at].as_string::<i32>().iter().enumerate().map(|(row, text)| {
            let text = crs.text_in_degrees(text.filter(|it| !it.is_empty())?);
            nowhere.extend(text.is_none().then_some(row));
            text
        });
        columns[at] = Arc::new(texts.collect::<StringArray>());
    }
    nowhere
}
