//! The operator's independent counts beside the estimates, as they were last compared.

use access::Act;
use axum::Extension;
use estimator::counts::COUNTS_MIN;
use query::StoredCounts;
use serde_json::json;

use super::shown::paged;
use crate::page::{Answer, Page};
use crate::visit::Visiting;

pub async fn show(Extension(visit): Visiting) -> Answer {
    let values = visit.acting(Act::Health, |visit, run| {
        let check = StoredCounts::of(run.instance).check()?;
        let shown = paged(visit, &check.comparisons);
        Ok(json!({
            "kinds": check.kinds, "counts_min": COUNTS_MIN,
            "comparisons": shown.rows, "page": shown.page, "pages": shown.pages,
        }))
    });
    Ok(Page::new("counts.html", values.await?))
}
