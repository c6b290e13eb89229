//! The tables that an analyst's statements can name, with their columns.

use axum::Extension;
use query::{Current, Described, sql_type};
use serde_json::json;

use crate::page::{Answer, Page};
use crate::page_request::RequestExtension;

pub async fn show(Extension(page_request): RequestExtension) -> Answer {
    let (asker, service) = (super::console::asker(&page_request)?, page_request.portal.service);
    let tables = service.reading(&asker, |session, _| {
        let released = session.current(None)?;
        let released =
            released.iter().map(Current::described).collect::<error::Result<Vec<_>>>()?;
        Ok([session.planner.estimate_tables()?, released, session.planner.views()].concat())
    });
    let tables = tables.await?;
    let shown = |of: &Described| {
        let columns = of.columns.fields().iter().zip(&of.comments);
        let columns = columns.map(|(it, comment)| (it.name(), sql_type(it.data_type()), comment));
        let is_charged = query::view::ALL.iter().any(|it| !of.is_released() && it.name == of.name);
        let name =
            if of.is_released() { format!("{}.{}", of.schema, of.name) } else { of.name.clone() };
        json!({
            "name": name, "summary": of.summary, "is_charged": is_charged, "columns": columns.collect::<Vec<_>>(),
        })
    };
    Ok(Page::new(
        "catalogue.html",
        json!({ "tables": tables.iter().map(shown).collect::<Vec<_>>() }),
    ))
}
