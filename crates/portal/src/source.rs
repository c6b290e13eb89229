//! Where the pages that answer questions get their tables: the one place that decides it.

use std::sync::Arc;

use access::Act;
use engine::run::{Notice, Partner};
use error::Result;
use query::Readable;

use crate::page::Answer;
use crate::page_request::PageRequest;
use crate::twin;

/// What a reader may see.
pub struct Source {
    /// `zone_visitors` can be there twice: with the zones of everybody, and with the partner's own.
    pub readable: Readable,
    pub partner: Partner,
    /// Corrections and withdrawals.
    pub notices: Vec<Notice>,
    /// Whether its releases are in the ledger, which then records each download.
    pub is_recorded: bool,
}

/// Does work on the tables of the visitor: those of releases, or those of the twin before a first agreement.
///
/// # Errors
/// The refusal of the service, or any error of `work`.
pub async fn reading<T: Send + 'static>(
    page_request: &Arc<PageRequest>,
    work: impl FnOnce(&PageRequest, &Source) -> Result<T> + Send + 'static,
) -> Answer<T> {
    let (reader, service, own) =
        (page_request.reader()?, page_request.portal.service, Arc::clone(page_request));
    let reads = (page_request.login()?, Act::Released);
    if page_request.portal.options.twin.is_some()
        && let Some((products, partner)) =
            service.acting(reads, move |run| twin::on_trial(&own, run)).await?
    {
        let page_request = Arc::clone(page_request);
        let done = service.acting(reads, move |run| {
            let readable = Readable::new(products, run, &partner)?;
            work(
                &page_request,
                &Source { readable, partner, notices: Vec::new(), is_recorded: false },
            )
        });
        return Ok(done.await?);
    }
    let page_request = Arc::clone(page_request);
    let done = service.reading(&reader, move |session, partner| {
        let (readable, notices) = (session.published()?, service.run().notices(partner)?);
        work(
            &page_request,
            &Source { readable, partner: partner.clone(), notices, is_recorded: true },
        )
    });
    Ok(done.await?)
}
