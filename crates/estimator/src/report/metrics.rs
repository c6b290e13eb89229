//! The metrics of a report page. One that a request can name is the estimator's; the other quotients are those of
//! `metrics.csv`, and the page says that they are of customers.

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, HashMap};

use error::Result;
use publication::dimension::Dimension;
use publication::{ALL, Metric, Metrics, Ratio, Sheet};

use super::{Meaning, Reporter, labels, ratio};
use crate::calendar::measured_days;
use crate::in_memory::HeldRelease;
use crate::measure::{self, Measure};
use crate::published::Table;
use crate::released_columns::counts_by;
use crate::request::{Form, When};
use crate::sheet::SheetTable;

/// The measure and the form of a metric.
fn request_for(metric: &str, is_of_web: bool) -> Option<(&'static Measure, Form)> {
    Some(match metric {
        "unique_visitors" => (&measure::PEOPLE, Form::Count),
        "visits" => (&measure::STAYS, Form::Count),
        "kilometres_per_trip" => (&measure::TRIP_LENGTH, Form::Count),
        "visits_per_person" if is_of_web => (&measure::VISITS_PER_USER, Form::Count),
        "minutes_per_person" => (&measure::MINUTES_PER_USER, Form::Count),
        "daypart_share" => (&measure::WEB_VISITS, Form::Share),
        _ => return None,
    })
}

/// Whether a metric of two sites counts the people who used the first or not, and the second or not.
fn counts_of_pair(metric: &str) -> Option<fn(bool, bool) -> bool> {
    Some(match metric {
        "duplication" => |first, second| first && second,
        "exclusive" => |first, second| first && !second,
        "incremental" => |first, second| second && !first,
        "net_reach" => |first, second| first || second,
        _ => return None,
    })
}

/// No picture shows these, and the estimator has other numbers for them.
const LEFT_OUT: [&str; 3] = ["weekly_footfall", "catchment_share", "dwell_share"];

impl Reporter<'_> {
    pub(super) fn metrics(&self, held: &HeldRelease, released: &Metrics) -> Result<Metrics> {
        let mut metrics = released.clone();
        metrics.rows.retain(|metric| !LEFT_OUT.contains(&metric.name.as_str()));
        let is_of_web = held.sheet.keys.iter().any(|key| key.is_of_sites() || key.is_of_lists());
        let mut answered = BTreeMap::new();
        for metric in metrics.rows.iter_mut().filter(|metric| metric.value.is_some()) {
            if let Some(counts) =
                counts_of_pair(&metric.name).filter(|_| metric.label("other") != ALL)
            {
                metric.value = self.audience_of_pair(held, metric, counts)?;
            }
            let Some((measure, form)) = request_for(&metric.name, is_of_web) else { continue };
            let mut keys = held.sheet.keys.clone();
            keys.retain(|key| metric.label(key.name()) != ALL);
            keys.sort_by_key(|key| !measure.subjects.contains(key));
            let labels: Vec<String> =
                keys.iter().map(|key| metric.label(key.name()).to_owned()).collect();
            let figures = match answered.entry((measure.name, keys.clone())) {
                Entry::Occupied(known) => known.into_mut(),
                Entry::Vacant(new) => new.insert(
                    self.figures(&counts_by(&held.manifest, measure, &keys)?.in_form(form))?,
                ),
            };
            let scale = if form == Form::Share { 0.01 } else { 1.0 };
            metric.value =
                figures.get(&labels).copied().flatten().map(|figure| ratio(figure).times(scale));
        }
        Ok(metrics)
    }

    /// The people of some combinations, whose labels read `news: bbc.co.uk + sky.com`.
    fn audience_of_pair(
        &self,
        held: &HeldRelease,
        metric: &Metric,
        counts: fn(bool, bool) -> bool,
    ) -> Result<Option<Ratio>> {
        let is_counted = |combination: &&str| {
            let (list, members) = combination.split_once(": ").unwrap_or_default();
            let has = |key: &str| members.split(" + ").any(|member| member == metric.label(key));
            list == metric.label(Dimension::List.name()) && counts(has("member"), has("other"))
        };
        let rows = held.sheet.level(&metric.level, &[Dimension::Combination]);
        let combinations = rows.map(|(labels, _)| labels[0]).filter(is_counted);
        let sum = counts_by(&held.manifest, &measure::AUDIENCE, &[])?
            .only(Dimension::Combination, combinations);
        Ok(self.figures(&sum)?.into_values().flatten().next().map(ratio))
    }

    /// For a table by date: puts each `baseline` on the basis of its cell, and adds the `weekday_mean` of each day of
    /// the week under the first of its dates.
    pub(super) fn add_dated_metrics(
        &self,
        held: &HeldRelease,
        table: &SheetTable,
        restated: &Sheet,
        columns: &BTreeMap<&'static str, Meaning>,
        metrics: &mut Metrics,
    ) -> Result<()> {
        if !table.keys().contains(&Dimension::Day) {
            return Ok(());
        }
        restate_baselines(held, table, restated, metrics);
        let of_means = columns.values().find_map(|meaning| match meaning {
            Meaning::Measure(dated) if **dated == measure::PRESENT => Some(&measure::PRESENT),
            Meaning::Measure(dated) if **dated == measure::VISITORS => {
                Some(&measure::DAILY_VISITORS)
            }
            _ => None,
        });
        let Some(of_means) = of_means.filter(|_| !table.keys().contains(&Dimension::Segment))
        else {
            return Ok(());
        };
        let keys: Vec<Dimension> =
            table.keys().iter().copied().filter(|key| *key != Dimension::Day).collect();
        let mut days = measured_days(&held.manifest);
        days.sort_by_key(|day| day.weekday().to_monday_zero_offset());
        for dates in days.chunk_by(|first, second| first.weekday() == second.weekday()) {
            let means = self.estimator.estimate(
                &counts_by(&held.manifest, of_means, &keys)?.during(When::Days(dates.to_vec())),
            )?;
            let first = dates[0].to_string();
            for mean in means.iter().flat_map(|answer| &answer.estimates) {
                let Some(figure) = mean.figure() else { continue };
                let labels =
                    keys.iter().map(|key| key.name()).zip(mean.labels.iter().map(String::as_str));
                let labels = labels.chain([(Dimension::Day.name(), first.as_str())]);
                metrics.push(Metric::new(
                    "weekday_mean",
                    table.name(),
                    labels,
                    Some(ratio(figure)),
                    "people",
                ));
            }
        }
        Ok(())
    }
}

/// A baseline counts customers, and gets the weight and the correction of the cell that it is drawn beside.
fn restate_baselines(
    held: &HeldRelease,
    table: &SheetTable,
    restated: &Sheet,
    metrics: &mut Metrics,
) {
    let is_baseline =
        |metric: &&mut Metric| metric.name == *"baseline" && metric.level == *table.name();
    let mut baselines = metrics.rows.iter_mut().filter(is_baseline).peekable();
    if baselines.peek().is_none() {
        return;
    }
    let factor = |row: &usize| {
        let [estimate, customers] =
            [restated, &held.sheet].map(|sheet| sheet.rows[*row].people.map(Ratio::from));
        Some((labels(&restated.rows[*row], table), estimate?.value / customers?.value))
    };
    let factors: HashMap<Vec<String>, f64> = table.rows.iter().filter_map(factor).collect();
    for baseline in baselines {
        let labels: Vec<String> =
            table.keys().iter().map(|key| baseline.label(key.name()).to_owned()).collect();
        baseline.value = baseline
            .value
            .zip(factors.get(&labels))
            .map(|(customers, factor)| customers.times(*factor).rounded(0));
    }
}
