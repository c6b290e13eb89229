//! The derived figures of a release: one metric at a time, with its intervals and its base.

use error::Result;
use publication::dimension;
use publication::{Manifest, Metric};
use query::Current;
use serde_json::{Value, json};

use super::shown::{chosen, paged};
use crate::page_request::{PageRequest, address};

/// The rows of the metric that a request names; with `q`, those that have this code or name.
///
/// # Errors
/// A fault when the file differs from what was published.
pub fn shown(page_request: &PageRequest, product: &Current, release: &Manifest) -> Result<Value> {
    let all = product.metrics(&release.period)?;
    let mut names: Vec<&str> = Vec::new();
    for it in &all {
        if !names.contains(&it.name.as_str()) {
            names.push(it.name.as_str());
        }
    }
    let (metric, q) =
        (chosen(&names, page_request.field("metric"), ""), page_request.field("q").trim());
    let name = |key: &str, code: &str| {
        let key = dimension::Dimension::named(key)?;
        page_request.portal.gazetteer.name(key, code)
    };
    let is_wanted = |of: &&Metric| {
        let mut texts = of.labels.iter().flat_map(|it| [Some(it.1.as_str()), name(&it.0, &it.1)]);
        q.is_empty() || texts.any(|it| it.is_some_and(|it| it.eq_ignore_ascii_case(q)))
    };
    let own = all.iter().filter(|it| it.name == metric).filter(is_wanted);
    let (published, hidden): (Vec<&Metric>, Vec<_>) = own.partition(|it| it.value.is_some());
    let page = paged(page_request, &published);
    let row = |of: &&Metric| {
        let labels = of.labels.iter().map(|(key, code)| {
            json!({ "key": key.as_str(), "code": code.as_str(), "name": name(key, code) })
        });
        let ratio = of.value?;
        let decimals = [1.0, 10.0, 100.0].iter().filter(|it| ratio.value < **it).count();
        Some(json!({
            "labels": labels.collect::<Vec<_>>(), "value": ratio.value, "lo": ratio.lo, "hi": ratio.hi,
            "decimals": decimals, "is_partial": of.is_partial, "status": of.status(), "base": of.base.as_str(),
        }))
    };
    let query = [("month", release.period.as_str()), ("metric", metric), ("q", q)];
    Ok(json!({
        "names": names, "metric": metric, "q": q, "hidden": hidden.len(), "page": page.page, "pages": page.pages,
        "rows": page.rows.iter().filter_map(row).collect::<Vec<_>>(),
        "address": address(&format!("/products/{}", release.product), query),
    }))
}
