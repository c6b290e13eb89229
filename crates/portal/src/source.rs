//! Where the pages that answer questions get their tables: the one place that decides it.

use std::sync::Arc;

use access::Act;
use engine::run::{Notice, Partner};
use error::Result;
use query::Current;

use crate::page::Answer;
use crate::twin;
use crate::visit::Visit;

/// What a reader may see.
pub struct Source {
    /// `zone_visitors` can be there twice: with the zones of everybody, and with the partner's own.
    pub products: Vec<Current>,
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
    visit: &Arc<Visit>,
    work: impl FnOnce(&Visit, &Source) -> Result<T> + Send + 'static,
) -> Answer<T> {
    let (reader, service, own) = (visit.reader()?, visit.portal.service, Arc::clone(visit));
    let reads = (visit.login()?, Act::Released);
    if visit.portal.options.twin.is_some()
        && let Some((products, partner)) =
            service.acting(reads, move |run| twin::on_trial(&own, run)).await?
    {
        let source = Source { products, partner, notices: Vec::new(), is_recorded: false };
        let visit = Arc::clone(visit);
        return Ok(service.acting(reads, move |_| work(&visit, &source)).await?);
    }
    let visit = Arc::clone(visit);
    let done = service.reading(&reader, move |session, partner| {
        let (mut products, notices) = (session.current(None)?, service.run().notices(partner)?);
        // A partner without public zones has its own among the products already.
        let is_new = |own: &Current| products.iter().all(|it| it.manifests != own.manifests);
        let own = session.own_zones()?.filter(is_new);
        products.extend(own);
        work(&visit, &Source { products, partner: partner.clone(), notices, is_recorded: true })
    });
    Ok(done.await?)
}
