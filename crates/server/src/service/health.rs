//! What the operator watches: whether answers can be given, and how the service fares.

use std::time::Instant;

use engine::Result;
use engine::run::{Partner, of_access};
use engine::vault::Vault;
use query::Database;

use super::{CATALOG_AGE, Service};

impl Service {
    /// Whether everything is there that answers are made from (vault, ledger, releases, answers, accounts), and the
    /// trail can be written.
    ///
    /// # Errors
    /// A fault that says what cannot.
    pub async fn ready(&'static self) -> Result<()> {
        // Anybody may ask, so it is looked at no more often than a catalog is.
        let mut seen = self.ready.lock().await;
        if seen.is_none_or(|it| it.elapsed() > CATALOG_AGE) {
            self.in_session(Database::Released, Partner::nobody(), |_| {
                self.run.ready()?;
                self.accounts.users().and_then(|_| self.accounts.trail().flush()).map_err(of_access)
            })
            .await?;
            *seen = Some(Instant::now());
        }
        Ok(())
    }

    /// What the operator watches, as OpenMetrics text.
    ///
    /// # Errors
    /// `F10` when the vault is damaged.
    pub fn watched(&self) -> Result<String> {
        let vault = Vault::open(self.run.instance)?;
        self.metrics.objections_known.set(vault.objections_known());
        self.metrics.kept.set(self.limits.kept());
        self.metrics.answering.set(self.limits.answering());
        Ok(self.metrics.text())
    }
}
