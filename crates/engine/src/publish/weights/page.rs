//! The report page of the population: the same page, drawn from weighted figures.

use std::collections::BTreeMap;
use std::mem::swap;
use std::slice::from_ref;

use publication::{ALL, Metric, Metrics, Publication, Ratio, Weighted};

use super::homes::Mass;
use crate::publish::{Account, overview};
use pages::report::Report;

/// The metrics that are amounts; the others are quotients, which weighting leaves as they are.
const AMOUNTS: &str = "audience average_day baseline duplication exclusive incremental net_reach stacked_incremental \
                       stacked_reach unique unique_visitors visits";

/// As [`overview`], of the adult population if each release has its weighted figures beside it; else of customers.
#[must_use]
pub fn overview_weighted(
    title: &str,
    releases: &[Publication],
    weighted: &[Option<Weighted>],
    account: Account<'_>,
) -> Report {
    let own = releases.iter().zip(weighted).map(|it| Some(of_population(it.0, it.1.as_ref()?)));
    let Some(own) = own.collect::<Option<Vec<_>>>().filter(|it| it.len() == releases.len()) else {
        return overview(title, releases, account);
    };
    of_adults(overview(title, &own, account))
}

/// The same of one release, without a copy of its sheet: it holds the adults meanwhile.
pub(crate) fn page_of(
    title: &str,
    (release, weighted): (&mut Publication, Option<&Weighted>),
    account: Account<'_>,
) -> Report {
    let Some(weighted) = weighted else { return overview(title, from_ref(release), account) };
    let mut metrics = metrics_of(release, weighted);
    let mut rows: Vec<_> = weighted.published(&release.sheet).collect();
    let mut exchange = |release: &mut Publication| {
        swap(&mut release.metrics, &mut metrics);
        for (at, row) in &mut rows {
            swap(&mut release.sheet.rows[*at], row);
        }
    };
    exchange(release);
    let report = of_adults(overview(title, from_ref(release), account));
    exchange(release);
    report
}

fn of_adults(mut report: Report) -> Report {
    report.weighted = true;
    if let Some((_, files)) = &mut report.source {
        files.insert(0, Weighted::FILE);
    }
    report
}

fn of_population(release: &Publication, weighted: &Weighted) -> Publication {
    let (sheet, metrics) = (weighted.applied_to(&release.sheet), metrics_of(release, weighted));
    Publication { path: release.path.clone(), manifest: release.manifest.clone(), sheet, metrics }
}

fn metrics_of(release: &Publication, weighted: &Weighted) -> Metrics {
    let Publication { sheet, metrics, .. } = release;
    let (mut metrics, mut known) = (metrics.clone(), BTreeMap::new());
    for metric in
        metrics.rows.iter_mut().filter(|it| AMOUNTS.split(' ').any(|name| it.name == name))
    {
        let keys = sheet.keys.iter().enumerate().map(|it| (it.0, metric.label(it.1.name())));
        let (by, labels): (Vec<usize>, Vec<&str>) = keys.filter(|it| it.1 != ALL).unzip();
        let cells = known.entry((metric.level.to_string(), by));
        let cells = cells.or_insert_with_key(|it| cells_of((release, weighted), metric, &it.1));
        // A label that no cell has stands for several of them.
        let mass = cells.get(&labels.join("\n")).or(cells.get(ALL));
        metric.value = metric.value.zip(mass).map(|it| it.0.times(it.1.weight()).rounded(0));
    }
    metrics
}

/// The customers and adults of the table of a metric, by the labels of some keys; those of all cells under [`ALL`].
fn cells_of(
    (release, weighted): (&Publication, &Weighted),
    metric: &Metric,
    by: &[usize],
) -> BTreeMap<String, Mass> {
    let mut cells = BTreeMap::<String, Mass>::new();
    for (at, own) in &weighted.rows {
        let row = release.sheet.rows.get(*at).filter(|it| it.level == metric.level);
        let Some((row, (customers, adults))) =
            row.and_then(|it| Some((it, it.people.zip(own.people)?)))
        else {
            continue;
        };
        let labels: Vec<&str> = by.iter().map(|it| row.labels[*it].as_str()).collect();
        let mass = Mass::of(Ratio::from(customers).value, Ratio::from(adults).value);
        for key in [labels.join("\n"), ALL.to_owned()] {
            *cells.entry(key).or_default() += mass;
        }
    }
    cells
}
