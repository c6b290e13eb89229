//! The SQL console: a statement without questions runs at once; a question first shows its price at each accuracy.
//!
//! Only the button under the prices spends budget. It sends the statement that was priced, not what the editor holds.

use arrow::util::display::{ArrayFormatter, FormatOptions};
use axum::Extension;
use axum::response::{IntoResponse, Response};
use error::{Code, Error};
use query::{Database, QuerySession};
use serde_json::{Value, json};
use server::{Answered, Asker};

use crate::page::{Answer, Page, saved};
use crate::page_request::{PageRequest, RequestExtension};

/// The rows of an answer that a page shows, the columns, and the letters of a value; the CSV file has all.
const SHOWN: (usize, usize, usize) = (100, 40, 200);

/// What a sent form leads to.
enum Outcome {
    /// The prices, or the answer.
    Shown(&'static str, Value),
    File(Response),
}

/// The user as somebody who asks, for the purpose in the form, or else the first of the agreement.
pub fn asker(page_request: &PageRequest) -> Answer<Asker> {
    let login = page_request.login()?;
    let purpose = match page_request.field("purpose") {
        "" => purposes(page_request).into_iter().next().unwrap_or_default(),
        given => given.to_owned(),
    };
    Ok(Asker { intervals: true, ..login.clone().asker(Database::Protected, purpose) })
}

pub fn purposes(page_request: &PageRequest) -> Vec<String> {
    let agreement =
        page_request.login.as_ref().and_then(|it| page_request.portal.service.agreement(&it.user));
    agreement.map_or_default(|it| it.purposes)
}

/// The editor; a statement in the address is filled in and never run. It offers estimates, and not measurements.
pub async fn show(Extension(page_request): RequestExtension) -> Answer {
    let mut values = editor(&page_request).await?;
    // Somebody who may not read releases yet still gets the form, which says why.
    let has_census = page_request
        .portal
        .service
        .reading(&asker(&page_request)?, |session, _| Ok(has_census(session).unwrap_or(false)))
        .await?;
    values["options"] = json!({ "weighted": has_census, "ranges": true });
    Ok(Page::new("console.html", values))
}

/// Whether the newest release of any of the reader's products has population figures, so that questions can have them.
pub fn has_census(session: &QuerySession<'_>) -> error::Result<bool> {
    let released = session.current(None)?;
    Ok(released
        .iter()
        .filter_map(|product| product.manifests.last())
        .any(super::shown::is_weighted))
}

pub async fn run(Extension(page_request): RequestExtension) -> Answer<Response> {
    let page = match outcome(&page_request).await {
        Ok(Outcome::File(file)) => return Ok(saved("answer.csv", file)),
        Ok(Outcome::Shown(name, shown)) => {
            let mut values = editor(&page_request).await?;
            values[name] = shown;
            Page::new("console.html", values)
        }
        Err(refusal) => {
            Page::new("console.html", editor(&page_request).await?).refusing(refusal)?
        }
    };
    Ok(page.into_response())
}

async fn editor(page_request: &PageRequest) -> Answer<Value> {
    let (asker, service) = (asker(page_request)?, page_request.portal.service);
    // Somebody who may not ask questions learns why, and can still read released tables.
    let remaining = service.reading(&asker, |session, _| Ok(session.remaining())).await?;
    let remaining = match remaining {
        Ok(remaining) => json!(remaining),
        Err(cause) => json!({ "refusal": server::http::Problem::from(cause).into_told() }),
    };
    Ok(json!({
        "sql": page_request.field("sql"), "purpose": asker.purpose, "purposes": purposes(page_request),
        "within": page_request.field("within"), "remaining": remaining,
        "options": { "weighted": page_request.field("weighted"), "ranges": page_request.field("ranges") },
    }))
}

async fn outcome(page_request: &PageRequest) -> Answer<Outcome> {
    let (service, sql, step) =
        (page_request.portal.service, page_request.field("sql"), page_request.field("step"));
    let within = Some(page_request.field("within")).filter(|it| !it.is_empty());
    let [weighted, ranges] = ["weighted", "ranges"].map(|it| !page_request.field(it).is_empty());
    let asker = Asker {
        within: within.map(str::parse).transpose()?,
        weighted,
        ranges,
        ..asker(page_request)?
    };
    if step != "ask" {
        let quote = service.quote(&asker, sql.to_owned()).await?;
        let people = asker.within.map(planning::policy::Within::people);
        let is_stored = quote.prices.iter().any(|it| it.within == people && it.rho.is_none());
        // A download is free only while its answer is stored.
        let is_free = quote.prices.is_empty() || step == "download" && is_stored;
        if !is_free {
            // Where a person counts in many groups, the interval is wider than the accuracy that is paid for.
            let sql = sql.to_owned();
            let widths = service
                .reading(&asker, move |session, _| session.expected_half_widths(&sql))
                .await?;
            let mut quote = json!(quote);
            quote["widths"] =
                widths.into_iter().map(|(within, width)| (within.to_string(), width)).collect();
            return Ok(Outcome::Shown("quote", quote));
        }
    }
    let answered = service.answered(&asker, sql.to_owned()).await?;
    if step == "download" {
        return Ok(Outcome::File(server::http::csv(answered)?));
    }
    Ok(Outcome::Shown("answer", table(answered)?))
}

fn table(Answered { rows, notices }: Answered) -> error::Result<Value> {
    let schema = rows.schema.clone();
    let columns = schema.fields().iter().take(SHOWN.1);
    let columns =
        columns.map(|it| json!({ "name": it.name(), "is_number": it.data_type().is_numeric() }));
    let (options, mut shown, mut count) =
        (FormatOptions::default().with_null("NULL"), Vec::new(), 0);
    let mut is_cut = schema.fields().len() > SHOWN.1;
    for batch in rows {
        let batch = batch?;
        let texts =
            batch.columns().iter().take(SHOWN.1).map(|it| ArrayFormatter::try_new(it, &options));
        let texts =
            texts.collect::<Result<Vec<_>, _>>().map_err(|it| Error::fault_from(Code::F20, it))?;
        for row in 0..batch.num_rows().min(SHOWN.0 - shown.len()) {
            let values = texts.iter().map(|it| {
                let mut value = it.value(row).to_string();
                if let Some((end, _)) = value.char_indices().nth(SHOWN.2) {
                    value.replace_range(end.., "…");
                    is_cut = true;
                }
                value
            });
            shown.push(values.collect::<Vec<_>>());
        }
        count += batch.num_rows();
    }
    Ok(json!({
        "columns": columns.collect::<Vec<_>>(), "is_cut": is_cut || count > shown.len(), "rows": shown,
        "count": count, "notices": notices,
    }))
}
