//! A sample of the evaluation twin: synthetic people, for trying formats and tools before an agreement is signed.

use axum::Extension;
use axum::response::Response;
use error::Result;
use serde_json::json;

use crate::page::{Answer, CSV, Page, Refusal, attachment};
use crate::page_request::RequestExtension;
use crate::twin;

/// The rows of a file that the page shows.
const ROWS: usize = 8;

pub async fn show(Extension(page_request): RequestExtension) -> Answer {
    let twin = twin::with(&page_request, |twin, kept| {
        let shown = |name: &str| {
            let text = twin.sample(kept, name)?;
            let mut reader =
                csv::ReaderBuilder::new().has_headers(false).from_reader(text.as_bytes());
            let rows = reader.deserialize().filter_map(Result::ok).take(1 + ROWS);
            Ok(json!({ "name": name, "rows": rows.collect::<Vec<Vec<String>>>() }))
        };
        let files = twin.files().map(shown).collect::<Result<Vec<_>>>()?;
        Ok(Some(
            json!({ "period": twin.period, "people": twin.people, "files": files, "rows": twin.sampled() }),
        ))
    });
    Ok(Page::new("twin.html", json!({ "twin": twin.await? })))
}

pub async fn download(Extension(page_request): RequestExtension) -> Answer<Response> {
    let name = page_request.field("file").to_owned();
    let file = twin::with(&page_request, move |twin, kept| {
        let text = twin.files().find(|it| *it == name).map(|it| twin.sample(kept, it));
        Ok(text
            .transpose()?
            .map(|it| attachment(&format!("synthetic-{name}"), CSV, it.to_string())))
    });
    file.await?.ok_or_else(Refusal::not_found)
}
