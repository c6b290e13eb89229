//! Smooths the hourly curves of an average day. It reads published figures alone, and so costs nothing.
//!
//! Each hour has its own noise, although few people move at night. So an hour becomes the mean of its curve, in which another
//! hour weighs 1 / (its noise² + the likely change between both hours²). With noise of 150, a night of 1,000, 1,300 and
//! 900 people becomes about 1,070 throughout; with noise of 5, or by day, little changes. Intervals stay, and hold the new value.

use std::collections::BTreeMap;

use publication::dimension::Dimension;
use publication::{Estimate, Measure, Ratio, Sheet};

use crate::count::weighting::whole;

/// The share by which the people of a place are likely to change from an hour to the next.
const fn drift(hour: u8) -> f64 {
    match hour {
        1..=3 => 0.02,
        0 | 4 => 0.05,
        _ => 0.5,
    }
}

/// Smooths the average day of each table by hour.
pub(super) fn smooth(sheet: &mut Sheet) {
    let hour_at = sheet.keys.iter().position(|key| *key == Dimension::Hour);
    let sum_at = sheet.measures.iter().position(|measure| *measure == Measure::AverageDay);
    let Some((hour_at, sum_at)) = hour_at.zip(sum_at) else { return };
    let mut curves = BTreeMap::<Vec<&str>, Vec<(u8, &mut Estimate)>>::new();
    for row in &mut sheet.rows {
        if let (Ok(hour), Some(Some(figure))) =
            (row.labels[hour_at].parse(), row.sums.get_mut(sum_at))
        {
            let mut key: Vec<&str> = row.labels.iter().map(publication::Word::as_str).collect();
            key[hour_at] = row.level.as_str();
            curves.entry(key).or_default().push((hour, figure));
        }
    }
    for curve in curves.into_values() {
        let drawn: Vec<(u8, Ratio)> =
            curve.iter().map(|(hour, figure)| (*hour, Ratio::from(**figure))).collect();
        for (hour, figure) in curve {
            let mean = mean_around(hour, Ratio::from(*figure).value, &drawn);
            figure.value = i64::from(whole(mean)).max(figure.lo).min(figure.hi);
        }
    }
}

fn mean_around(hour: u8, people: f64, curve: &[(u8, Ratio)]) -> f64 {
    let (mut sum, mut weights) = (0.0, 0.0);
    for &(other, figure) in curve {
        // The upper end allows for clipping too, so the lower one tells the noise.
        let noise = ((figure.value - figure.lo) / 2.0).max(1.0);
        let change =
            people.max(figure.value) * (hour.min(other)..hour.max(other)).map(drift).sum::<f64>();
        let weight = 1.0 / (noise.powi(2) + change.powi(2));
        sum += weight * figure.value;
        weights += weight;
    }
    sum / weights
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The smoothed values of some hours of some districts, each drawn to within `half` an interval.
    fn smoothed(half: i64, cells: &[(&str, u8, i64)]) -> Vec<i64> {
        let mut lines = vec!["level,present_in,hour,people,people_lo,people_hi,average_day,average_day_lo,average_day_hi,status".to_owned()];
        lines.extend(cells.iter().map(|(place, hour, value)| {
            format!("t,{place},{hour},9000,8000,9900,{value},{},{},A", value - half, value + half)
        }));
        let mut sheet = Sheet::from_csv(lines.join("\n").as_bytes()).unwrap();
        smooth(&mut sheet);
        sheet.rows.iter().map(|row| row.sums[0].unwrap().value).collect()
    }

    #[test]
    fn a_noisy_night_is_level_and_a_rush_hour_stays() {
        let night = [("A1", 2, 1_000), ("A1", 3, 1_300), ("A1", 4, 900), ("A2", 3, 5_000)];
        let level = smoothed(300, &night);
        assert!(level[..3].iter().all(|people| (1_055..1_080).contains(people)), "{level:?}");
        assert_eq!(level[3], 5_000, "another district");
        assert!(smoothed(10, &night)[1] >= 1_290, "what is well measured stays");
        let morning = smoothed(300, &[("A1", 7, 1_000), ("A1", 8, 3_000)]);
        assert!(morning[0] < 1_030 && morning[1] > 2_970, "{morning:?}");
    }
}
