//! The operator's independent counts beside the estimates, as they were last compared.

use access::Act;
use axum::Extension;
use estimator::counts::COUNTS_MIN;
use query::StoredCounts;
use serde_json::json;

use super::shown::paged;
use crate::page::{Answer, Page};
use crate::page_request::RequestExtension;

pub async fn show(Extension(page_request): RequestExtension) -> Answer {
    let values = page_request.acting(Act::Health, |page_request, run| {
        let check = StoredCounts::of(run.instance).check()?;
        let shown = paged(page_request, &check.comparisons);
        Ok(json!({
            "kinds": check.kinds, "counts_min": COUNTS_MIN,
            "comparisons": shown.rows, "page": shown.page, "pages": shown.pages,
        }))
    });
    Ok(Page::new("counts.html", values.await?))
}
