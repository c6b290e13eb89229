//! Where the pages that answer questions get their tables: the one place that decides it.

use std::sync::Arc;

use engine::Result;
use engine::run::{Notice, Partner};
use query::Current;

use crate::page::Answer;
use crate::visit::Visit;

/// What a reader may see.
pub struct Source {
    pub products: Vec<Current>,
    pub partner: Partner,
    /// Corrections and withdrawals.
    pub notices: Vec<Notice>,
    /// Whether its releases are in the ledger, which then records each download.
    pub is_recorded: bool,
}

/// Does work on the tables of the visitor.
///
/// # Errors
/// The refusal of the service, or any error of `work`.
pub async fn reading<T: Send + 'static>(
    visit: &Arc<Visit>,
    work: impl FnOnce(&Visit, &Source) -> Result<T> + Send + 'static,
) -> Answer<T> {
    let (reader, service, visit) = (visit.reader()?, visit.portal.service, Arc::clone(visit));
    let done = service.reading(&reader, move |session, partner| {
        let (products, notices) = (session.current(None)?, service.run().notices(partner)?);
        work(&visit, &Source { products, partner: partner.clone(), notices, is_recorded: true })
    });
    Ok(done.await?)
}
