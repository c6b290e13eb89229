//! What the range of the daily series adds for a crowd, whose silent phones are counted at home.
//!
//! Only earlier rows are read, so a later date changes no published range. The estimator gives a crowd's likely size.
//!
//! Example: 6,000 ± 200 are counted at 22:00, and 5,000 on the days before. With 40 % of trips unseen, the 800 who are
//! surely more may stand for 6 × 0.4 / 0.6 × 800 = 3,200 others.

use super::{Allowance, METHOD_WITH_ABSENCES};
use crate::dimension::Dimension;
use crate::files::sheet::{Row, Sheet};
use crate::language::view::View;

/// The most silent people for each one who is seen, over the odds of missing a trip: docs/place-accuracy.md.
const SILENT_AT_MOST: f64 = 6.0;

/// How many earlier dates say what is usual.
const DATES: usize = 7;

impl Allowance {
    /// The people who may be missing from a row of `sheet` because it is a crowd; none for any other row.
    pub(crate) fn silent_crowd(self, sheet: &Sheet, row: &Row) -> Option<i64> {
        let people = row
            .people
            .filter(|_| self.view == View::Present && self.method >= METHOD_WITH_ABSENCES)?;
        let is_by = |key: Dimension| {
            sheet
                .keys
                .iter()
                .zip(&row.labels)
                .any(|(other, label)| *other == key && label.as_str() != crate::ALL)
        };
        if !is_by(Dimension::Day) || is_by(Dimension::Segment) {
            return None;
        }
        let differs_only_in = |other: &Row, keys: &[Dimension]| {
            let mut labels = sheet.keys.iter().zip(row.labels.iter().zip(&other.labels));
            other.level == row.level
                && labels.all(|(key, (label, other))| label == other || keys.contains(key))
        };
        let before = sheet.rows[..sheet.rows.element_offset(row)?].iter().rev();
        let of_place = before.take_while(|other| {
            differs_only_in(other, &[Dimension::Day, Dimension::Daypart, Dimension::Hour])
        });
        let counted = |other: &Row| Some(other.people?.value);
        let mut earlier: Vec<i64> = of_place
            .clone()
            .filter(|other| differs_only_in(other, &[Dimension::Day]))
            .filter_map(counted)
            .take(DATES)
            .collect();
        earlier.sort_unstable();
        // The first date has only its own earlier hours.
        let usual = earlier
            .get(earlier.len().saturating_sub(1) / 2)
            .copied()
            .or_else(|| of_place.filter_map(counted).max())?;
        let (excess, unseen) = (u32::try_from(people.lo - usual).ok()?, self.unseen.min(0.7));
        #[expect(clippy::as_conversions, clippy::cast_possible_truncation, reason = "below 2^53")]
        Some((SILENT_AT_MOST * unseen / (1.0 - unseen) * f64::from(excess)).round() as i64)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_crowd_has_its_silent_part_in_its_range_and_no_later_date_changes_one() {
        let counts =
            [("A", 5, 900), ("B", 5, 5_000), ("B", 6, 5_100), ("B", 7, 6_000), ("B", 8, 5_050)];
        let lines = counts.map(|(place, day, people)| {
            format!("t,{place},2026-10-0{day},20-24,{people},{},{},A\n", people - 200, people + 200)
        });
        let upper_ends = |method, lines: &[String]| {
            let text = format!(
                "level,present_in,day,daypart,people,people_lo,people_hi,status\n{}",
                lines.concat()
            );
            let allowance = Some(Allowance { method, ..Allowance::of_view(View::Present, 0.4) });
            let sheet = Sheet { allowance, ..Sheet::from_csv(text.as_bytes()).unwrap() };
            sheet.rows.iter().map(|row| sheet.range(row, None)[1].unwrap()).collect::<Vec<_>>()
        };
        let (current, released) = (upper_ends(4, &lines), upper_ends(3, &lines));
        let added: Vec<i64> =
            current.iter().zip(released).map(|(current, released)| current - released).collect();
        assert_eq!(added, [0, 0, 0, 3_200, 0]);
        assert_eq!(upper_ends(4, &lines[..4]), current[..4]);
    }
}
