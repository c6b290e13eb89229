//! Visitors from abroad on all networks: each published figure, divided once by the operator's public market share.
//!
//! Source: products §11; Eurostat multimno, inbound tourism.

use publication::dimension::Dimension;
use publication::{ALL, Measure, Metric, Metrics, Ratio, Sheet};

use planning::policy::MarketShares;

/// Adds the estimate of each published figure that has a share.
pub fn on_all_networks(shares: &MarketShares, sheet: &Sheet, out: &mut Metrics) {
    let country = sheet.keys.iter().position(|it| *it == Dimension::Mcc);
    for row in &sheet.rows {
        let own = country.and_then(|at| shares.by_country.get(row.labels[at].as_str()));
        let Some(share) = own.copied().or(shares.all) else { continue };
        let sums = sheet.measures.iter().zip(&row.sums).map(|(measure, sum)| {
            (if *measure == Measure::Nights { "nights" } else { "journeys" }, sum.map(Ratio::from))
        });
        for (name, value) in sums.chain([("sims", row.people.map(Ratio::from))]) {
            let Some(value) = value.map(|it| it.times(1.0 / share).rounded(0)) else { continue };
            let labels = sheet.keys.iter().zip(&row.labels).map(|it| (it.0.name(), it.1.as_str()));
            let (name, base) =
                (format!("{name}_on_all_networks"), format!("a market share of {share}"));
            out.push(Metric::new(
                &name,
                &row.level,
                labels.filter(|it| it.1 != ALL),
                Some(value),
                &base,
            ));
        }
    }
    out.columns = out.keys().into_iter().map(Into::into).collect();
}
