//! The facts behind a page's method annex: its sample, its weights, the checks against counts, and its revisions.
//!
//! All come from what the reader may see anyway, or are summaries of the operator's counts without any place.

use error::Result;
use estimator::measure::RESIDENTS;
use estimator::{Basis, Request, When};
use publication::Manifest;
use query::StoredCounts;
use serde_json::{Value, json};

use super::context::PageContext;

pub fn facts(context: &PageContext<'_>, releases: &[&Manifest]) -> Result<Value> {
    let Some(first) = releases.first() else { return Ok(Value::Null) };
    let month = When::UpTo(first.period.parse()?);
    let residents = |basis: Basis| -> Result<Option<f64>> {
        let mut request = Request::new(&RESIDENTS).during(month.clone());
        request.basis = basis;
        let answer = context.estimator.estimate(&request)?.filter(|answer| answer.basis == basis);
        Ok(answer.and_then(|answer| answer.estimates.first()?.value()).map(to_three_digits))
    };
    let is_used = |product: &str| releases.iter().any(|release| release.product == product);
    let revisions = context.source.notices.iter().filter(|notice| is_used(&notice.product));
    let methods = releases.iter().map(|release| release.method);
    Ok(json!({
        "customers": residents(Basis::Customers)?, "adults": residents(Basis::Adults)?,
        "weight_max": releases.iter().filter_map(|release| Some(release.weights.as_ref()?.w_max)).max(),
        "method": methods.max(),
        "checks": StoredCounts::of(context.page_request.portal.service.run().instance).check()?.kinds,
        "revisions": revisions.collect::<Vec<_>>(),
    }))
}

fn to_three_digits(people: f64) -> f64 {
    let unit = 10_f64.powf((people.max(1.0).log10().floor() - 2.0).max(0.0));
    (people / unit).round() * unit
}
