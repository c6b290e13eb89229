//! Event uplift: how far the people of a place and hour lie above those of the same weekday in earlier weeks.
//!
//! The baseline is the median of the last 4 ordinary weeks that were loaded, within 8 weeks. Its interval, and that of the
//! uplift, cover the noise of all five figures; they do not cover how ordinary weeks differ. A function of published
//! cells, holidays and the policy. A month's first days lack the phones that were still silent, so each week is put on the
//! footing of the day that it is compared with. Source: products §11.

use std::collections::{BTreeMap, BTreeSet};
use std::num::NonZeroU32;

use jiff::ToSpan;
use jiff::civil::Date;
use publication::baselines::{BaselineDays, days_searched};
use publication::dimension::Dimension;
use publication::{
    ALL, Estimate, Manifest, Metric, Metrics, Publication, Ratio, Row, Sheet, Word, first_days,
};

/// The names of its metrics.
pub(super) const NAMES: [&str; 2] = ["baseline", "uplift"];

/// 4 weeks make a baseline.
const WEEKS: usize = 4;

/// What the days of a series are compared with, beyond its own month.
#[derive(Default)]
pub struct Baselines {
    /// The series in the two months before, and its earlier days of this month.
    pub months: Vec<Publication>,
    /// Holidays and days of known events, which are in no baseline.
    pub unusual: BTreeSet<Date>,
}

/// A table, and the labels of a cell other than its day.
type Slot<'sheet> = (&'sheet str, Vec<&'sheet str>);

impl Baselines {
    /// Adds the baseline and the uplift of each published cell of a dated sheet that has four published weeks before it.
    pub fn add(&self, sheet: &Sheet, out: &mut Metrics) {
        self.add_from(|_| true, None, sheet, out);
    }

    /// The same from the months of one version of the method: against others, its change would show as an uplift.
    pub fn add_of_method(&self, method: NonZeroU32, sheet: &Sheet, out: &mut Metrics) {
        self.add_from(|month| month.manifest.method == method, None, sheet, out);
    }

    /// The same for the release of a manifest, which returns the days that the baselines are made of.
    pub(crate) fn add_with_days(
        &self,
        manifest: &Manifest,
        sheet: &Sheet,
        out: &mut Metrics,
    ) -> BaselineDays {
        self.add_from(|month| month.manifest.method == manifest.method, Some(manifest), sheet, out)
    }

    fn add_from(
        &self,
        is_alike: impl Fn(&&Publication) -> bool,
        manifest: Option<&Manifest>,
        sheet: &Sheet,
        out: &mut Metrics,
    ) -> BaselineDays {
        let mut used = BaselineDays::default();
        let mut known = BTreeMap::<Slot<'_>, BTreeMap<Date, Estimate>>::new();
        let mut loaded = BTreeSet::<Date>::new();
        let mut factors = BTreeMap::<Date, f64>::new();
        let months = self.months.iter().filter(is_alike);
        let months = months.map(|month| (&month.sheet, Some(&month.manifest)));
        for (sheet, manifest) in months.chain([(sheet, manifest)]) {
            let days = loaded_days(sheet);
            let factor =
                |day| manifest.map_or(1.0, |manifest| first_days::factor(manifest, day, false));
            factors.extend(days.iter().map(|day| (*day, factor(*day))));
            loaded.extend(days.difference(&self.unusual));
            for (slot, day, row) in published(sheet) {
                known.entry(slot).or_default().extend(row.people.map(|it| (day, it)));
            }
        }
        for (slot, day, row) in published(sheet) {
            let Some((people, days)) = row.people.zip(known.get(&slot)) else { continue };
            let earlier: Vec<Date> =
                days_searched(day).filter(|day| loaded.contains(day)).take(WEEKS).collect();
            // A hidden week is not skipped, since that would raise the baseline.
            let on_this_footing = |week: &Date| {
                Some(Ratio::from(*days.get(week)?).times(factors.get(week)? / factors.get(&day)?))
            };
            let weeks: Option<Vec<Ratio>> = earlier.iter().map(on_this_footing).collect();
            let Some(Ok(weeks)) = weeks.map(<[Ratio; WEEKS]>::try_from) else { continue };
            let Some((baseline, uplift)) = uplift(people, weeks) else { continue };
            used.insert(day, earlier);
            let labels =
                || sheet.keys.iter().map(|it| it.name()).zip(row.labels.iter().map(Word::as_str));
            let figures =
                [(baseline, "people, median of 4 weeks"), (uplift, "per cent of the baseline")];
            for (name, (value, base)) in NAMES.into_iter().zip(figures) {
                out.push(Metric::new(
                    name,
                    &row.level,
                    labels().filter(|it| it.1 != ALL),
                    Some(value),
                    base,
                ));
            }
        }
        used
    }
}

/// The labels of a row other than its day.
fn slot_of<'sheet>(sheet: &Sheet, row: &'sheet Row) -> impl Iterator<Item = &'sheet str> {
    let labels = sheet.keys.iter().zip(&row.labels);
    labels.filter(|it| *it.0 != Dimension::Day && *it.1 != ALL).map(|it| it.1.as_str())
}

/// The days that a sheet has measured. A day may have no row, if only published cells are listed.
fn loaded_days(sheet: &Sheet) -> BTreeSet<Date> {
    let at = sheet.keys.iter().position(|it| *it == Dimension::Day);
    let listed: BTreeSet<&str> =
        sheet.rows.iter().filter_map(|row| Some(row.labels.get(at?)?.as_str())).collect();
    let mut days: BTreeSet<Date> = listed.into_iter().filter_map(|it| it.parse().ok()).collect();
    if let Some(missing) = sheet.missing.0.get(&Dimension::Day) {
        let missing: BTreeSet<Date> = missing.iter().filter_map(|it| it.parse().ok()).collect();
        if sheet.rows.iter().all(|row| row.people.is_some())
            && let Some(&any) = days.first().or(missing.first())
        {
            days.extend(
                any.first_of_month().series(1.day()).take_while(|it| it.month() == any.month()),
            );
        }
        days.retain(|it| !missing.contains(it));
    }
    days
}

/// The published rows, with their days.
fn published(sheet: &Sheet) -> impl Iterator<Item = (Slot<'_>, Date, &Row)> {
    let day = sheet.keys.iter().position(|it| *it == Dimension::Day);
    let rows = sheet.rows.iter().filter(|it| it.people.is_some());
    rows.filter_map(move |row| {
        let slot = (row.level.as_str(), slot_of(sheet, row).collect());
        Some((slot, row.labels.get(day?)?.parse().ok()?, row))
    })
}

/// The median of the weeks, and by how many per cent `people` exceed it; `None` if that has no upper limit.
fn uplift(people: Estimate, mut weeks: [Ratio; WEEKS]) -> Option<(Ratio, Ratio)> {
    weeks.sort_unstable_by(|one, other| one.value.total_cmp(&other.value));
    let baseline = Ratio::sum([weeks[1], weeks[2]]).times(0.5);
    let Ratio { value, lo, hi } = Ratio::from(people).over(baseline)?.times(100.0);
    Some((
        baseline.rounded(0),
        Ratio { value: value - 100.0, lo: lo - 100.0, hi: hi - 100.0 }.rounded(1),
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The metrics of one place on the Thursdays of October 2026, and on the Friday that ends them.
    fn derived(people: [&str; 6], unusual: &[&str]) -> Vec<String> {
        let row = |(day, people): (&str, &str)| match people.parse::<i64>() {
            Ok(it) => format!("t,M16,2026-10-{day},{it},{},{},A\n", it - 100, it + 100),
            Err(_) => format!("t,M16,2026-10-{day},{people},{people},{people},{people}\n"),
        };
        let rows: String =
            ["01", "08", "15", "22", "29", "30"].into_iter().zip(people).map(row).collect();
        let data = format!("level,present_in,day,people,people_lo,people_hi,status\n{rows}");
        let unusual = unusual.iter().map(|it| it.parse().unwrap()).collect();
        let mut out = Metrics::default();
        Baselines { months: Vec::new(), unusual }
            .add(&Sheet::from_csv(data.as_bytes()).unwrap(), &mut out);
        let line = |it: &Metric| {
            format!(
                "{} {} {:?}",
                it.name,
                it.label("day"),
                it.value.map(|it| [it.value, it.lo, it.hi]).unwrap()
            )
        };
        out.rows.iter().map(line).collect()
    }

    #[test]
    fn a_day_is_compared_with_the_median_of_four_of_its_weekday() {
        let weeks = ["1900", "9000", "2100", "1000", "5000", "7000"];
        // 2,000 ± 100/√2; the ratio 2.5 has the relative errors of both.
        let expected = [
            "baseline 2026-10-29 [2000.0, 1929.0, 2071.0]",
            "uplift 2026-10-29 [150.0, 140.2, 160.5]",
        ];
        assert_eq!(derived(weeks, &[]), expected);
        assert_eq!(derived(weeks, &["2026-10-29"]), expected, "an event has a baseline");
        assert!(derived(weeks, &["2026-10-08"]).is_empty(), "and is in none");
        for gap in ["[c]", "[x]"] {
            assert!(derived(["1900", gap, "2100", "1000", "5000", "7000"], &[]).is_empty());
        }
    }

    fn sheet(days: &[&str]) -> Sheet {
        let rows = days.iter().map(|it| ["t,M16,2026-", it, ",900,800,1000,A\n"].concat());
        let header = "level,present_in,day,people,people_lo,people_hi,status\n".to_owned();
        Sheet::from_csv((header + &rows.collect::<String>()).as_bytes()).unwrap()
    }

    /// Four Thursdays with 900 people each.
    fn october() -> Publication {
        // It names no method, and so has the first.
        let manifest = serde_json::json!({
            "id": "", "product": "", "period": "", "snapshot": "", "unit": "", "floor": 50, "rho": "", "delta": "",
            "epsilon": 1.0, "epsilon_delta": 0.0, "marginals": [], "cells_released": 0, "cells_in_code_list": 0,
            "plan_hash": "", "policy_hash": "", "code_hash": "", "ledger_entry": "", "created": "", "files": {},
        });
        Publication {
            path: std::path::PathBuf::new(),
            manifest: serde_json::from_value(manifest).unwrap(),
            sheet: sheet(&["10-08", "10-15", "10-22", "10-29"]),
            metrics: Metrics::default(),
        }
    }

    #[test]
    fn a_baseline_lacks_as_many_silent_phones_as_its_day() {
        let (mut november, mut out) = (october().manifest, Metrics::default());
        first_days::record(&mut november, ["2026-11-05".parse().unwrap()].into_iter(), 1);
        let baselines = Baselines { months: vec![october()], ..Baselines::default() };
        baselines.add_with_days(&november, &sheet(&["11-05"]), &mut out);
        // With 4 spells a day, a first day lacks 30 people for each 100, so its 900 are as many as 1,170.
        let [baseline, uplift] = [0, 1].map(|row| out.rows[row].value.unwrap().value);
        assert!(
            (baseline - 691.0).abs() < 1.0 && (uplift - 30.2).abs() < 0.2,
            "{baseline} {uplift}"
        );
    }

    #[test]
    fn a_month_of_another_method_is_in_no_baseline() {
        let baselines = Baselines { months: vec![october()], ..Baselines::default() };
        let figures = [1, 2].map(|method| {
            let mut out = Metrics::default();
            baselines.add_of_method(NonZeroU32::new(method).unwrap(), &sheet(&["11-05"]), &mut out);
            out.rows.len()
        });
        assert_eq!(figures, [2, 0]);
    }

    #[test]
    fn the_interval_of_an_uplift_holds_the_true_one_nineteen_times_in_twenty() {
        let mut chance = fastrand::Rng::with_seed(1);
        // The sum of 300 uniform numbers from -8 to 8 has σ = 84.9.
        let mut noisy = |people: i64| {
            let value = people + (0..300).map(|_| chance.i64(-8..=8)).sum::<i64>();
            Estimate { value, lo: value - 166, hi: value + 166, near_threshold: false }
        };
        // Equal weeks, weeks that differ by much, and one week with another event.
        for weeks in [[1_000; 4], [600, 800, 1_200, 2_000], [1_000, 1_000, 1_000, 5_000]] {
            for (people, true_uplift) in [(1_000, 0.0), (3_000, 200.0)] {
                let mut holds = || {
                    let found =
                        uplift(noisy(people), weeks.map(&mut noisy).map(Ratio::from)).unwrap().1;
                    (found.lo..=found.hi).contains(&true_uplift)
                };
                let held = (0..500).filter(|_| holds()).count();
                assert!((455..=498).contains(&held), "{weeks:?}, {people}: {held} of 500");
            }
        }
    }
}
